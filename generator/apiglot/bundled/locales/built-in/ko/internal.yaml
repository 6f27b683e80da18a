# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion:
- b70660953afe7dcc A1AAA106: API 서버 인스턴스는 오브젝트를 백엔드에 저장할 때 인코딩에 사용하는 버전과 자신이 디코딩할 수 있는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/apiServerID:
- e664117629b190b1 3A5AA5AA14AAA6: 버전을 보고하는 API 서버의 ID이다.
- 70c46d369f241883 A2AA14AAA6: 버전을 보고하는 API 서버의 ID이다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/decodableVersions:
- 36df772bda29c295 9A32AAA23: API 서버가 디코딩할 수 있는 인코딩 버전이다.
  e6660408531b6af2 fe2b3ff4f194ce64 A2AAA44: API 서버는 이 버전으로 인코딩된 오브젝트를 디코딩할 수 있다.
  e2fa955d4012893c ac7e90e5696a75d6 A10A34A7: encodingVersion은 decodableVersions에 포함되어야 한다.
- fe2b3ff4f194ce64 A2AAA44: API 서버는 이 버전으로 인코딩된 오브젝트를 디코딩할 수 있다.
  ff03e28fe21c459b ac7e90e5696a75d6 A10A34A7: encodingVersion은 decodableVersions에 포함되어야 한다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/encodingVersion:
- 6b0de98e9c6c9fb9 8A9AAA58: 'API 서버가 오브젝트를 백엔드(예: etcd)에 저장할 때 인코딩에 사용하는 버전이다.'
- 0226c4c8af65a888 A2AAA69: 'API 서버는 오브젝트를 백엔드(예: etcd)에 저장할 때 이 버전으로 인코딩한다.'
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/servedVersions:
- fd7a6a7cf71a5f2c 6A26AAA14: API 서버가 제공할 수 있는 모든 버전을 나열한다.
  784adcc7ea7f04aa 79c7a51e7684d4a5 A8A21A5A7: DecodableVersions는 모든 ServedVersions를 포함해야 한다.
- 6555d0e6d65dc5a2 A2AAA27: API 서버는 이 버전을 제공할 수 있다.
  69ffc2463f37f30c 79c7a51e7684d4a5 A8A21A5A7: DecodableVersions는 모든 ServedVersions를 포함해야 한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion:
- 234b787c01b50135 A32: 스토리지버전(StorageVersion)은 특정 리소스의 스토리지 버전을 나타낸다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/metadata:
- 86f3d6eaae99da3b A21: 이름은 <group>.<resource>이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/spec:
- d665fd224c71434e 17: 빈 명세이다.
  553ea49bacb0232e 479e7dc85e55b0e4 A19A9AAA5: 쿠버네티스 API 스타일을 따르기 위해 둔 필드이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/status:
- ab2672dd68675541 21AAA78: API 서버 인스턴스가 오브젝트를 백엔드에 저장할 때 인코딩에 사용하는 버전과 이 인스턴스가 디코딩할 수 있는 버전을 나타내는 상태이다.
- ee1633b5508daa65 AAA109: API 서버 인스턴스는 오브젝트를 백엔드에 저장할 때 인코딩에 사용하는 버전과 자신이 디코딩할 수 있는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition:
- aad94ba55f9a2003 A28A21: 특정 시점의 스토리지버전 상태를 나타낸다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/message:
- 1c0e51e7b10c6840 64: 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 문자열이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/observedGeneration:
- a9bb86a7412036b2 8A83: 값이 있으면, 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
- c02a9111b16ac064 A70: 값이 있으면, 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/reason:
- 049266505b67a228 36: 컨디션의 상태가 마지막으로 바뀐 사유이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/type:
- 030ac03b86d74132 18: 컨디션의 타입이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList:
- 857554b518b9b50f A6A6A7: 스토리지버전 목록이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList/items:
- ff7ea1642df5e13a A16A6A6: 스토리지버전 목록이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionSpec:
- b8f33bb139ba2cde A6A6A16: 빈 명세이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus:
- 4241fc7f36a8ca2e AAA110: API 서버 인스턴스는 오브젝트를 백엔드에 저장할 때 인코딩에 사용하는 버전과 자신이 디코딩할 수 있는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/commonEncodingVersion:
- 0a35ae746f2c3adc 6A7A42AAA35: 모든 API 서버 인스턴스가 같은 인코딩 스토리지 버전을 사용하면 그 버전으로 설정된다.
  fabb10a9a82bb14e 86bb67f405c93159 A51: 스토리지 버전이 서로 같지 않으면 이 필드는 빈 채로 남는다.
  32d50b33c2e940fd 66fc7798917c6e06 AAA37A6A79: 이 필드가 실제 상태와 일치하도록, API 서버는 쓰기 작업을 처리하기 전에 자신의 storageVersionStatus 항목 업데이트를 마쳐야 한다.
- 63977f2d8710398d A4AAA82: 모든 API 서버 인스턴스의 인코딩 스토리지 버전이 같으면 이 필드는 그 버전으로 설정된다.
  2ced39c354549e01 20e3145661a5fc8f A28: 그렇지 않으면 이 필드는 빈 채로 남는다.
  7ca05bb69fa40565 66fc7798917c6e06 AAA37A6A79: 이 필드가 실제 상태와 일치하도록, API 서버는 쓰기 작업을 처리하기 전에 자신의 storageVersionStatus 항목 업데이트를 마쳐야 한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/conditions:
- 3b78a61d2c05ad35 57A12: 스토리지버전의 상태를 가장 최근에 관측한 결과이다.
- f5e97dd00d6afe17 A41A12: 스토리지버전의 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/storageVersions:
- 77e4c2fa90c5479b 7A34AAA14: API 서버 인스턴스별로 보고된 버전이다.
- 4269dff2cb5f8107 A21AAA14: API 서버 인스턴스별로 보고된 버전이다.
