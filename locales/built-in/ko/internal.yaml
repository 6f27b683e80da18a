# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion:
- 113d29dc206c1821: API 서버 인스턴스는 자신이 디코딩할 수 있는 버전과 오브젝트를 백엔드에 저장할 때 인코딩하는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/apiServerID:
- 5e5b1004c2dea3bc: apiServerID는 보고하는 API 서버의 ID이다.
- ab64ed1a5533d997: 보고하는 API 서버의 ID이다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/decodableVersions:
- 62f29a481789dd18: decodableVersions는 API 서버가 디코딩할 수 있는 인코딩 버전이다.
  e383a229181ab047: API 서버는 이 버전으로 인코딩된 오브젝트를 디코딩할 수 있다.
  f8e919bdf62de761: encodingVersion은 decodableVersions에 포함되어야 한다.
- 7a047ff1fc832928: API 서버는 이 버전으로 인코딩된 오브젝트를 디코딩할 수 있다.
  a0221a71be94e8ca: encodingVersion은 decodableVersions에 포함되어야 한다.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/encodingVersion:
- 15562a49061f3352: 'encodingVersion은 API 서버가 오브젝트를 백엔드(예: etcd)에 저장할 때 인코딩하는 버전이다.'
- 23ae009baa38e631: 'API 서버는 오브젝트를 백엔드(예: etcd)에 저장할 때 이 버전으로 인코딩한다.'
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/servedVersions:
- 06ed6eb3d5217daa: servedVersions는 API 서버가 제공할 수 있는 모든 버전을 나열한다.
  3d296a9bbb0eff6d: DecodableVersions는 모든 ServedVersions를 포함해야 한다.
- 06a3f9435df9e202: API 서버는 이 버전을 제공할 수 있다.
  cc967e8b2e0bc8a8: DecodableVersions는 모든 ServedVersions를 포함해야 한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion:
- 43d8883dc06fe096: 특정 리소스의 스토리지 버전이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/metadata:
- b08c145e21a91581: 이름은 <group>.<resource>이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/spec:
- d665fd224c71434e: spec은 빈 명세이다.
  4fba15826269079e: 쿠버네티스 API 스타일을 따르기 위해 존재한다.
- ed8feea917524b60: Spec은 빈 명세이다.
  4eba9cbf716aeff1: 쿠버네티스 API 스타일을 따르기 위해 존재한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/status:
- 5ffa9c8b5a486567: API 서버 인스턴스가 디코딩할 수 있는 버전과 오브젝트를 백엔드에 저장할 때 인코딩하는 버전에 대한 상태이다.
- 3a9a90d62d17b083: API 서버 인스턴스는 자신이 디코딩할 수 있는 버전과 오브젝트를 백엔드에 저장할 때 인코딩하는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition:
- 3c4e66f6c8c3b936: 특정 시점의 storageVersion 상태를 기술한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/message:
- 1c0e51e7b10c6840: message는 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 문자열이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/observedGeneration:
- 1d10ce1bfdd9f7f9: observedGeneration은 필드가 설정된 경우, 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
- 966d6ac455270b0b: 설정된 경우, 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/reason:
- 049266505b67a228: 컨디션의 마지막 전환 사유이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/type:
- 030ac03b86d74132: 컨디션의 유형이다.
- 1e13cdece418eb58: 컨디션의 유형이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList:
- 5c4768f49da3bc73: StorageVersion 오브젝트의 목록이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList/items:
- 8defabaff98f1d20: Items는 StorageVersion 오브젝트의 목록을 담는다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionSpec:
- edba5ce16706cf80: StorageVersionSpec은 빈 명세이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus:
- 130a3c01bd4bff56: API 서버 인스턴스는 자신이 디코딩할 수 있는 버전과 오브젝트를 백엔드에 저장할 때 인코딩하는 버전을 보고한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/commonEncodingVersion:
- d307e9700fa15dd4: commonEncodingVersion은 모든 API 서버 인스턴스가 같은 인코딩 스토리지 버전을 공유하면 그 버전으로 설정된다.
  8b961190f96849ec: 하나의 스토리지 버전을 공유하지 않으면 이 필드는 빈 채로 남는다.
  3d0fdf37066f3a05: 이 필드가 실제 상황과 동기화되도록, API 서버는 쓰기 작업을 처리하기 전에 자신의 storageVersionStatus 항목 업데이트를 마쳐야 한다.
- fc865bcfd69d2405: 모든 API 서버 인스턴스가 같은 인코딩 스토리지 버전에 합의하면 이 필드는 그 버전으로 설정된다.
  f88bb28fdc099cb8: 그렇지 않으면 이 필드는 빈 채로 남는다.
  85903206d0129cf1: 이 필드가 실제 상황과 동기화되도록, API 서버는 쓰기 작업을 처리하기 전에 자신의 storageVersionStatus 항목 업데이트를 마쳐야 한다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/conditions:
- 9086915d49ea7121: conditions는 storageVersion의 상태에 대해 확인할 수 있는 최신 관측 결과를 나열한다.
- 0a4e7727fc489e9e: storageVersion의 상태에 대해 확인할 수 있는 최신 관측 결과이다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/storageVersions:
- 940a184fa71a32e6: storageVersions는 API 서버 인스턴스별로 보고된 버전을 나열한다.
- bd38f73657e91b6c: API 서버 인스턴스별로 보고된 버전이다.
