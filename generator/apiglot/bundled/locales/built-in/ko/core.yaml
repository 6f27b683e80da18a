# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource:
- 86081875546f5672 A10A9A13AAA: AWS의 퍼시스턴트 디스크 리소스를 나타낸다.
- 43f70154c47db07a A1AAAAAA39: AWS EBS 디스크를 컨테이너에 마운트하려면 디스크가 미리 생성되어 있어야 한다.
  9381194d4a6d0f80 9c8c7ed699761187 A25AAA16: 또한 디스크는 Kubelet과 같은 AWS 영역에 있어야 한다.
  7a92605e6802d954 d8287e093d7b3a41 A1AAAAAA35: AWS EBS 디스크는 읽기/쓰기 모드로는 한 곳에만 마운트할 수 있다.
  6655763af4a67a60 c1edf9e0c60c2e04 AAAAAA36AAA14: AWS EBS 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/fsType:
- 444d6f5026354051 2A51: 마운트할 볼륨의 파일시스템 타입이다.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: '팁: 호스트 운영 체제가 해당 파일시스템 타입을 지원하는지 확인한다.'
  accba40caf0eabec d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  7aa7ec59ba3c40b0 5144efc71a5c633b A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/partition:
- 7495278d4b9b90aa 52: 볼륨에서 마운트할 파티션이다.
  4e2050a77ddafb08 f88c19697c357007 A39: 생략하면 기본적으로 볼륨 이름으로 마운트한다.
  62cf387073fa2e2d fd74dff392b89d63 A7A38: 예를 들어 /dev/sda1 볼륨은 파티션을 "1"로 지정한다.
  a0f3902848f1f279 19e2b469f45ca7c2 A66: 마찬가지로 /dev/sda 볼륨의 파티션은 "0"이다(이 필드를 비워 두어도 된다).
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/readOnly:
- fd0096eb7e14544e 4A28A12A5A5: true이면 VolumeMounts에도 readOnly 설정이 강제로 적용된다.
  c47b75a0943f5eb6 5144efc71a5c633b A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/volumeID:
- 654ae26dc2435219 6AA8AA29AAAA5AAA6: AWS에 있는 퍼시스턴트 디스크 리소스(Amazon EBS 볼륨)의 고유 ID이다.
  40ada8f51b8f1aa5 5144efc71a5c633b A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.Affinity:
- b4916df593fc25f4 A40: 어피니티 스케줄링 규칙의 모음이다.
io.k8s.api.core.v1.Affinity/nodeAffinity:
- c01f3cb9fc8f9c62 A44: 파드의 노드 어피니티 스케줄링 규칙이다.
- 4f86626758a9a691 4A52: 파드의 노드 어피니티 스케줄링 규칙이다.
io.k8s.api.core.v1.Affinity/podAffinity:
- 1a712ff0fc1429cc A86: '파드 어피니티 스케줄링 규칙이다(예: 이 파드를 다른 파드와 같은 노드, 영역 등에 함께 배치).'
- f807b55d69899ee1 3A94: '파드 어피니티 스케줄링 규칙이다(예: 이 파드를 다른 파드와 같은 노드, 영역 등에 함께 배치).'
io.k8s.api.core.v1.Affinity/podAntiAffinity:
- 3b7348af2696c825 A94: '파드 안티-어피니티 스케줄링 규칙이다(예: 이 파드를 다른 파드와 같은 노드, 영역 등에 배치하지 않음).'
- a838a60852224bf0 3A3A102: '파드 안티-어피니티 스케줄링 규칙이다(예: 이 파드를 다른 파드와 같은 노드, 영역 등에 배치하지 않음).'
io.k8s.api.core.v1.AppArmorProfile:
- a0db022322b54928 A2A4A29A2A12: 파드나 컨테이너의 AppArmor 설정을 정의한다.
io.k8s.api.core.v1.AppArmorProfile/localhostProfile:
- 26beb54ff4148f8e 9A54: 노드에 로드된 프로파일 중 사용할 프로파일이다.
  d59ee9e79dbf9e92 40b2c9d5ba3d4f0c A43: 프로파일이 동작하려면 노드에 미리 구성되어 있어야 한다.
  e2f4ceb6d64ea43d 7c7b4defe4b69db0 A33: 로드된 프로파일의 이름과 일치해야 한다.
  e658011203152187 0caf4f8e6f26baa1 A25A8: type이 "Localhost"이면 설정해야 하며, 그 외에는 설정해서는 안 된다.
io.k8s.api.core.v1.AppArmorProfile/type:
- e3a20d9f42d0e84e 24A2A24: 적용할 AppArmor 프로파일의 종류이다.
  a2d36fa6f4fda423 3e8dd211b401f9ad A14: 허용 값은 다음과 같다.
- bd9853cf7fad59d4 A34: Localhost - 노드에 미리 로드된 프로파일이다.
- d48a925952d8f85f A6A40: RuntimeDefault - 컨테이너 런타임의 기본 프로파일이다.
- 6f6b28d7c882df12 A11A2A15: Unconfined - AppArmor를 적용하지 않는다.
- 3c0e3f4ab008203c 51: 노드에 미리 로드된 프로파일을 사용한다.
- 9504b829b9b7180d 40A2A23: 컨테이너 런타임의 기본 AppArmor 프로파일을 사용한다.
- c0ac9905d11ffc2c 15A2A27: AppArmor 프로파일을 적용하지 않는다.
io.k8s.api.core.v1.AttachedVolume:
- 552bbef7f32d73d4 A7A36: 노드에 연결된 볼륨을 나타낸다.
io.k8s.api.core.v1.AttachedVolume/devicePath:
- d9c77d80034872b8 A5A57: 볼륨에 접근할 때 사용할 디바이스 경로이다.
- 45529559b1e81d83 6A62: 연결된 볼륨을 노드에서 사용할 수 있는 경로이다.
  d67f3aa3fc99cba0 3836a14bb8d58508 A1A45A43: '리눅스 노드에서는 Kubelet이 볼륨을 마운트하고 포맷하는 데 사용하는 호스트의 블록 디바이스 노드(예: /dev/xvdX)이다.'
  437abc3ef9f4d17d 754cae51e2958f6b A1A49AAAA5AA30AAA26: 윈도우 노드에는 /dev 디바이스 트리가 없으므로, 디바이스 경로 대신 CSI VolumeID(CSI 드라이버가 보고한 연결 식별자)가 담긴다.
io.k8s.api.core.v1.AttachedVolume/name:
- 82f5290d34b8175b A22: 연결된 볼륨의 이름이다.
io.k8s.api.core.v1.AzureDiskVolumeSource:
- ce80b44bce4c397a A4A15A4A3A37: 호스트에 마운트된 후 파드에 바인드 마운트되는 Azure Data Disk를 나타낸다.
io.k8s.api.core.v1.AzureDiskVolumeSource/cachingMode:
- 972f44557e6ed86c 7A8A3A10A3A3A3A3A4: 호스트 캐싱 모드이며 None, Read Only, Read Write 중 하나이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/diskName:
- 41d003fdb1147a7c 4A8A32: 블롭 스토리지에 있는 데이터 디스크의 이름이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/diskURI:
- dd6e9f7ebbf66233 4AAA5AAA26: 블롭 스토리지에 있는 데이터 디스크의 URI이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/fsType:
- c9a67ae71ef87b55 2A5A20A53A11A37: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 "ext4"로 간주한다.'
io.k8s.api.core.v1.AzureDiskVolumeSource/kind:
- a9978eed7eb58aa0 21A39A39A54: 허용 값은 Shared(스토리지 계정당 블롭 디스크 여러 개), Dedicated(스토리지 계정당 블롭 디스크 하나), Managed(Azure 관리형 데이터 디스크, 관리형 가용성 집합에서만 사용 가능)이다.
  f6dc763ead6052b4 d0467db0104ba5c7 16: 기본값은 shared이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/readOnly:
- 2500c29fcecbb91d 4A3A23: 기본값은 false(읽기/쓰기)이다.
  7712e5d4c4296854 f80df0f5d2668e13 A3A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource:
- 84d3a164d05d1232 A4A15A4A3A40: 호스트에 마운트된 후 파드에 바인드 마운트되는 Azure File Service를 나타낸다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretName:
- 144012fdb11a4fa2 6A32A4A6A6A6A2: Azure 스토리지 계정 이름과 키가 담긴 시크릿의 이름이다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretNamespace:
- 6e4be6246b4cb8f7 6A45A4A6A6A6A23A2: Azure 스토리지 계정 이름과 키가 담긴 시크릿의 네임스페이스이다. 기본값은 파드의 네임스페이스이다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/shareName:
- 66041ebfa09a84a1 5A13A4A3: Azure 공유 이름이다.
io.k8s.api.core.v1.Binding:
- 7f7d0e5238dad0cd A68: 바인딩(Binding)은 한 오브젝트를 다른 오브젝트에 연결한다. 예를 들어 스케줄러는 파드를 노드에 바인딩한다.
- 23da2c9092e35f07 A24: 바인딩(Binding)은 파드를 노드에 배정한다.
io.k8s.api.core.v1.Binding/target:
- 28d90183a304fa1b A50: 표준 오브젝트에 바인딩할 대상 오브젝트이다.
- c162fcb137141f50 40: 파드를 바인딩할 노드이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource:
- 9ac9b7dba36eebf9 A41AAA12: 외부 CSI 볼륨 드라이버가 관리하는 스토리지를 나타낸다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerExpandSecretRef:
- 93ebc008ce26cbdc 10A5A5A72AAA19AAAA9A5A9: CSI ControllerExpandVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  fa6c4ab83007dc24 e60dd0f0f254d165 A51: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비워 둘 수 있다.
  86f95726c8cdf7b8 98d5291e7ba321e2 A60: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerPublishSecretRef:
- 55c51d65b3f0e1af 10A6A5A72AAA19AAAA9A6A8A9A8A10: CSI ControllerPublishVolume 및 ControllerUnpublishVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  2eb44cc3a17c942a e60dd0f0f254d165 A51: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비워 둘 수 있다.
  5502046d2aa085c2 98d5291e7ba321e2 A60: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/driver:
- 058c9171f61de7c0 44: 이 볼륨에 사용할 드라이버의 이름이다.
  fddc3f95b181b284 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/fsType:
- fd1e5bccba20e87d 2A10A53A11: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs".'
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeExpandSecretRef:
- f8e63009337ab849 4A5A5A72AAA19AAAA3A5A9: CSI NodeExpandVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  ae8eda2834903240 de4d05d78f823018 A50: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 생략할 수 있다.
  9fb1a75a8a50beb7 98d5291e7ba321e2 A60: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodePublishSecretRef:
- 0669b8c64581b3c8 4A6A5A72AAA19AAAA3A6A8A3A8A10: CSI NodePublishVolume 및 NodeUnpublishVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  2636049288d66a4a e60dd0f0f254d165 A51: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비워 둘 수 있다.
  0dc9802a118e9ae6 98d5291e7ba321e2 A60: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeStageSecretRef:
- 4fe861e46717a6b6 4A4A5A72AAA19AAAA3A4A8A3A4A8A3A6A10: CSI NodeStageVolume 및 NodeUnstageVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  1924016846b9c9ff e60dd0f0f254d165 A51: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비워 둘 수 있다.
  ed6cd0ea4c16bbc1 98d5291e7ba321e2 A60: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/readOnly:
- 8a26e24a94a2f7a9 4A16A9A6A5A6: ControllerPublishVolumeRequest에 전달할 readOnly 값이다.
  59a3d39755f79ef0 0d08665a92668c89 A23: 기본값은 false(읽기/쓰기)이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeAttributes:
- d5acce78676f338d 6A29: 게시할 볼륨의 속성이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeHandle:
- d273b6afb50d670d 6A39AAA13A5A43: CSI 볼륨 플러그인의 CreateVolume이 반환하는 고유한 볼륨 이름이며, 이후의 모든 호출에서 이 이름으로 볼륨을 가리킨다.
  59a5cb726c0597e3 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.core.v1.CSIVolumeSource:
- b654582d5b47d933 A59AAA6: 마운트할 볼륨의 소스 위치를 나타내며, 이 볼륨은 외부 CSI 드라이버가 관리한다.
io.k8s.api.core.v1.CSIVolumeSource/driver:
- 00946202c3f3bf62 20AAA27: 이 볼륨을 처리하는 CSI 드라이버의 이름이다.
  6030a57821fbb0de 24fea434917c68d2 A60: 클러스터에 등록된 올바른 이름은 관리자에게 문의한다.
io.k8s.api.core.v1.CSIVolumeSource/fsType:
- ff22d42441643439 2A10A11A48AAA51: '마운트할 파일시스템 타입이다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 관련 CSI 드라이버에 빈 값이 전달되며, 적용할 기본 파일시스템은 이 드라이버가 결정한다.'
io.k8s.api.core.v1.CSIVolumeSource/nodePublishSecretRef:
- 0669b8c64581b3c8 4A6A5A72AAA19AAAA3A6A8A3A8A10: CSI NodePublishVolume 및 NodeUnpublishVolume 호출에 필요한 민감한 정보가 담긴 시크릿 오브젝트를 참조하며, 이 정보는 CSI 드라이버에 전달된다.
  2636049288d66a4a e60dd0f0f254d165 A51: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비워 둘 수 있다.
  8bb0ce13e9fe9446 b0e3301dad244ece A69: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿 참조가 전달된다.
io.k8s.api.core.v1.CSIVolumeSource/readOnly:
- 891c7f0575edc159 4A46: 볼륨을 읽기 전용으로 구성할지를 지정한다.
  68590e6babca9594 0d08665a92668c89 A23: 기본값은 false(읽기/쓰기)이다.
io.k8s.api.core.v1.CSIVolumeSource/volumeAttributes:
- 2211bc897b4c18cb 6A57AAA6: CSI 드라이버에 전달되는 드라이버별 프로퍼티를 저장한다.
  46f600d5bc580245 ca40a3bb009811d1 A48: 지원되는 값은 드라이버의 문서를 참고한다.
io.k8s.api.core.v1.Capabilities:
- de40dd4fd0c2f0c4 A13AAAAA33: 실행 중인 컨테이너에서 POSIX 캐퍼빌리티(capability)를 추가하거나 제거한다.
io.k8s.api.core.v1.Capabilities/add:
- feda8e73ecd746a3 A16: 추가할 캐퍼빌리티이다.
- 505610153a618aff 42: 컨테이너에 추가할 캐퍼빌리티 목록이다.
io.k8s.api.core.v1.Capabilities/add/items:
- e24a1935eb2f8220 A18AAAAA16: POSIX 캐퍼빌리티의 타입이다.
io.k8s.api.core.v1.Capabilities/drop:
- ffe2be76f9d8ce51 A18: 제거할 캐퍼빌리티이다.
- d16ef34ea5ae89ac 48: 컨테이너에서 제거할 캐퍼빌리티 목록이다.
io.k8s.api.core.v1.CephFSPersistentVolumeSource:
- 074d4d7f1f2b485a A10A3A40A45AAA14: 파드의 수명 동안 유지되는 Ceph 파일시스템 마운트를 나타낸다. Cephfs 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.CephFSPersistentVolumeSource/monitors:
- 0a1c02d252a99ec6 10A7A22A11A37AAAAAA12: '필수: Ceph 모니터의 모음이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/path:
- 75b654c865684cc3 6A7A36A16: '선택 사항: Ceph 트리 전체를 마운트하는 대신 마운트 루트로 삼을 경로이며 기본값은 /이다.'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: '선택 사항: 기본값은 false(읽기/쓰기)이다.'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  eaa1d78baa8ddc8d 82a1f7f67deea224 A37AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretFile:
- dbe63904b870734a 6A5A7A5A24A29A37AAAAAA12: '선택 사항: User의 키링 경로이며 기본값은 /etc/ceph/user.secret이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretRef:
- efdba97ecf40324e 6A4A7A5A41A17: '선택 사항: User의 인증 시크릿을 참조하며 기본적으로 비어 있다.'
  af21349ee8b672bd 82a1f7f67deea224 A37AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/user:
- e96ffa329b0653a3 6A7A35A37AAAAAA12: '선택 사항: rados 사용자 이름이며 기본값은 admin이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CgroupOptions:
- e4caad0135eedeb3 A5A45: cgroup 파일시스템 접근 옵션을 정의한다.
io.k8s.api.core.v1.CgroupOptions/mountMode:
- 422a3735bafe7c7b 5A56: cgroup 파일시스템을 컨테이너에 마운트하는 방식을 제어한다.
  7f152366a556d26b a845135b72d4595f A13A3A6A3A4: 허용 값은 "ReadOnly"와 "ReadWrite"이다.
  7439b69620d76c67 ad52012b6847f14f A55: 지정하지 않으면 컨테이너 런타임의 기본 마운트 모드가 사용된다.
  d1f32f596396dc8c 1f6f4cb5511be2d5 A57: Kubelet은 인식할 수 없는 값이 지정된 컨테이너의 생성을 거부한다.
  80ce514fb0ca3c11 d8ff874b53181178 A3A52: 컨테이너의 privileged 필드가 true이면 "ReadOnly"를 설정할 수 없다.
  a4bc6db540385cd3 869e835c3423a9e1 A3A27A23A11: spec.hostNetwork가 true이고 spec.hostUsers가 false이면 "ReadWrite"를 설정할 수 없다.
- 55d6020660d7588e 33: cgroup 파일시스템을 읽기 전용으로 마운트한다.
- c4ed384e74343bb2 34: cgroup 파일시스템을 읽기/쓰기로 마운트한다.
io.k8s.api.core.v1.CinderPersistentVolumeSource:
- 796eca6eacc089e6 A32A8: OpenStack의 cinder 볼륨 리소스를 나타낸다.
  7f983437a712a7e5 7555ba2491641542 AA46: Cinder 볼륨을 컨테이너에 마운트하려면 볼륨이 미리 생성되어 있어야 한다.
  bdaee5b7ca1cb912 d819ebc20cca8700 A45: 또한 볼륨은 Kubelet과 같은 리전에 있어야 한다.
  e115c737e37a91f1 cfff3b3b9d073461 A41AAA14: Cinder 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.CinderPersistentVolumeSource/fsType:
- 7d9b6cdaf5c3a72b 2A3A20: 마운트할 파일시스템 타입이다.
  92fe99bbbf0e5bab 8c32cd71649073d0 A53: 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다.
  5d2d765e1edede97 d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  b79cc1d0f93eab48 d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  b4a2e942fb6b7721 a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: '선택 사항: 기본값은 false(읽기/쓰기)이다.'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  38cea2e594dcf801 a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/secretRef:
- 24c642600a608988 6A4A63A3A4: '선택 사항: OpenStack에 접속하는 데 사용하는 파라미터가 담긴 시크릿 오브젝트를 가리킨다.'
io.k8s.api.core.v1.CinderPersistentVolumeSource/volumeID:
- 8971623c4dc71312 6AA31: cinder에서 볼륨을 식별하는 데 사용된다.
  b68f97c8a52e228d a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/fsType:
- 226bbed3ea32a55b 2A29: 마운트할 파일시스템 타입이다.
  f7242fe4343a2b2f 8c32cd71649073d0 A53: 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다.
  d512443f451236bd d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  9ba80020f7b37f02 d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  bc5c90a2793af3e9 a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/readOnly:
- 2500c29fcecbb91d 4A27: 기본값은 false(읽기/쓰기)이다.
  7712e5d4c4296854 f80df0f5d2668e13 A3A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  98b20b8b300f228e a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.ClientIPConfig:
- 7bd64d1dc5455ca0 A5AAA34A5AA20: 클라이언트 IP 기반 세션 어피니티의 구성이다.
io.k8s.api.core.v1.ClientIPConfig/timeoutSeconds:
- c122fb166e59774b 7A27A5AA21: ClientIP 타입의 세션 고정이 유지되는 시간을 초 단위로 지정한다.
  a4acf5eece42adb6 9f6a700efa4bf1fc A21A6A7A5AA: ServiceAffinity == "ClientIP"이면 값은 >0 && <=86400(1일)이어야 한다.
  7ac4154160d8ac7a f31c73c51244171a A21: 기본값은 10800(3시간)이다.
io.k8s.api.core.v1.ClusterTrustBundleProjection:
- 84f9483ebf4ae225 A6A4A5A35A6A4A55: 클러스터트러스트번들 오브젝트 집합을 선택하고 그 내용을 파드 파일시스템에 프로젝션하는 방법을 나타낸다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/labelSelector:
- 74a84bda3bfc5f16 A8A6A4A32: 이 레이블 셀렉터와 일치하는 모든 클러스터트러스트번들을 선택한다.
  e77c12dfd4076169 7f4e9c112f6cb3e6 A20A8: signerName을 설정한 경우에만 효과가 있다.
  3c6db8dcb85286b8 e8ca3f8c1746451d A24: name과 함께 사용할 수 없다.
  018e6c0f54a77248 84a9894212610c70 A31: 설정하지 않으면 "아무것과도 일치하지 않음"으로 해석된다.
  2a3b58f3370842dd 49822e6e56d11747 A40: 설정했지만 비어 있으면 "모든 것과 일치"로 해석된다.
- cbf8069487285e94 5A17A6A4A32: 이 레이블 셀렉터와 일치하는 모든 클러스터트러스트번들을 선택한다.
  546a7ba2be4755da 7f4e9c112f6cb3e6 A20A8: signerName을 설정한 경우에만 효과가 있다.
  c7b056f26c1211b6 e8ca3f8c1746451d A24: name과 함께 사용할 수 없다.
  e2066a1e77b4bf12 84a9894212610c70 A31: 설정하지 않으면 "아무것과도 일치하지 않음"으로 해석된다.
  558fd8842f71fdbe 49822e6e56d11747 A40: 설정했지만 비어 있으면 "모든 것과 일치"로 해석된다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/name:
- a530b605783cbf92 A12A6A4A17: 오브젝트 이름으로 클러스터트러스트번들 하나를 선택한다.
  5319591b5255a61f 6d9d637b3b7f4cc1 A26A11A7: signerName 및 labelSelector와 함께 사용할 수 없다.
- b999d5a8fefc998d 18A6A4A17: 오브젝트 이름으로 클러스터트러스트번들 하나를 선택한다.
  562d92a9ce8c0ec9 6d9d637b3b7f4cc1 A26A11A7: signerName 및 labelSelector와 함께 사용할 수 없다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/optional:
- 37d34fed1d5a3b64 A39A6A4A20: true이면 참조한 클러스터트러스트번들을 사용할 수 없어도 파드 시작을 막지 않는다.
  ef28a29ec90deeb3 c51e86f152ddd0e5 A22A6A4A24: name을 사용하는 경우 그 이름의 클러스터트러스트번들이 존재하지 않아도 된다.
  a58840497616c958 36acb78edc0f2ebf A12A29A11A27A6A4A6: signerName을 사용하는 경우 signerName과 labelSelector에 모두 일치하는 클러스터트러스트번들이 하나도 없어도 된다.
- cb6a042b1e0f752e 61A6A4A20: true이면 참조한 클러스터트러스트번들을 사용할 수 없어도 파드 시작을 막지 않는다.
  2240ca4fdab55fa7 c51e86f152ddd0e5 A22A6A4A24: name을 사용하는 경우 그 이름의 클러스터트러스트번들이 존재하지 않아도 된다.
  239f31d5f4146e05 36acb78edc0f2ebf A12A29A11A27A6A4A6: signerName을 사용하는 경우 signerName과 labelSelector에 모두 일치하는 클러스터트러스트번들이 하나도 없어도 된다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/path:
- c96dca151f2afc18 A44: 번들을 기록할 경로이며 볼륨 루트 기준의 상대 경로이다.
- 42bcd069b10c9bd0 54: 번들을 기록할 경로이며 볼륨 루트 기준의 상대 경로이다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/signerName:
- 7e7486c5af8b6b2b A8A6A4A29: 이 서명자 이름과 일치하는 모든 클러스터트러스트번들을 선택한다.
  696d7f2161a56887 e8ca3f8c1746451d A24: name과 함께 사용할 수 없다.
  15efb1ba659af42b 7947bf76b54d586b A23A6A4A34: 선택된 모든 클러스터트러스트번들의 내용을 합치고 중복을 제거한다.
- 316782ee1cb95e7c 6A13A6A4A29: 이 서명자 이름과 일치하는 모든 클러스터트러스트번들을 선택한다.
  99dcb68b632e7b01 e8ca3f8c1746451d A24: name과 함께 사용할 수 없다.
  640400796f8b8343 7947bf76b54d586b A23A6A4A34: 선택된 모든 클러스터트러스트번들의 내용을 합치고 중복을 제거한다.
io.k8s.api.core.v1.ComponentCondition:
- 2b19a485f107e3d4 A39: 컴포넌트의 컨디션 정보이다.
io.k8s.api.core.v1.ComponentCondition/error:
- 4cdc3afde591a480 A30: 컴포넌트 컨디션의 오류 코드이다.
  5c65d4356669c923 0a0d1bde314bff90 A30: 헬스 체크 오류 코드가 그 예이다.
- 3c0e90801d044998 41: 컴포넌트 컨디션의 오류 코드이다.
  a36a66ab6ce42220 0a0d1bde314bff90 A30: 헬스 체크 오류 코드가 그 예이다.
io.k8s.api.core.v1.ComponentCondition/message:
- 711cb9fddf8ade7a A36: 컴포넌트 컨디션을 설명하는 메시지이다.
  63182db37ea90a6f 02781c013a05a20d A37: 헬스 체크 정보가 그 예이다.
io.k8s.api.core.v1.ComponentCondition/status:
- 2dbd26d6c6691e41 A32: 컴포넌트 컨디션의 상태이다.
  5e2d4b09ebadc409 baebc68f7c8d345d A13A6A3A6A6: '"Healthy"의 허용 값은 "True", "False", "Unknown"이다.'
io.k8s.api.core.v1.ComponentCondition/type:
- fd8852801bc5381f A27: 컴포넌트 컨디션의 타입이다.
  c299dfcc223c436d 32af5993c505fd3a A9A6: 허용 값은 "Healthy"이다.
io.k8s.api.core.v1.ComponentStatus:
- 18dfa0a8f05b86b8 A8A8A8A5A32: 컴포넌트스테이터스(ComponentStatus)와 ComponentStatusList는 클러스터 검증 정보를 담는다.
  58fca38f94d969c3 0c5405d21d0a2de4 A9A3AAA15: '사용 중단: 이 API는 v1.19부터 사용 중단되었다.'
io.k8s.api.core.v1.ComponentStatus/conditions:
- 01fc0d528d57e247 A32: 관측된 컴포넌트 컨디션 목록이다.
io.k8s.api.core.v1.ComponentStatusList:
- 4e926647b40f5c1b A47A8A12: 컴포넌트의 모든 컨디션 상태를 담은 컴포넌트스테이터스 오브젝트 목록이다.
  05051b11b5ca53b7 0c5405d21d0a2de4 A9A3AAA15: '사용 중단: 이 API는 v1.19부터 사용 중단되었다.'
io.k8s.api.core.v1.ComponentStatusList/items:
- a79c2116e7e6244b A5A8A12: 컴포넌트스테이터스 오브젝트 목록이다.
io.k8s.api.core.v1.ConfigMap:
- 004744b2c9bd052d A5A40: 컨피그맵(ConfigMap)은 파드가 사용할 구성 데이터를 담는다.
io.k8s.api.core.v1.ConfigMap/binaryData:
- 6ad229e5db0bce93 A5A24: 바이너리 데이터이다.
  da4c7841665a1dd2 1487fcede1f05820 A43: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성해야 한다.
  d16a96fb52cbeb40 4220374a090c9357 A5A41AAA5: UTF-8 범위에 속하지 않는 바이트 시퀀스도 담을 수 있다.
  809e03efc88e9277 d50e4b77a71f4d84 A14A5A33A45: BinaryData에 저장된 키는 Data 필드의 키와 겹쳐서는 안 되며, 겹치는 키가 있는지는 검증 과정에서 검사한다.
  1962c6c41106adc3 bbe5dba9cf851dd9 A43: 이 필드를 사용하려면 버전 1.10 이상의 API 서버와 Kubelet이 필요하다.
- 6ad229e5db0bce93 A5A24: 바이너리 데이터이다.
  da4c7841665a1dd2 1487fcede1f05820 A43: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성해야 한다.
  d16a96fb52cbeb40 4220374a090c9357 A5A41AAA5: UTF-8 범위에 속하지 않는 바이트 시퀀스도 담을 수 있다.
  809e03efc88e9277 d50e4b77a71f4d84 A14A5A33A45: BinaryData에 저장된 키는 Data 필드의 키와 겹쳐서는 안 되며, 겹치는 키가 있는지는 검증 과정에서 검사한다.
  1962c6c41106adc3 bbe5dba9cf851dd9 A43: 이 필드를 사용하려면 버전 1.10 이상의 API 서버와 Kubelet이 필요하다.
  48a4b771b3ef60fc be9a0fe463ed7a19 A3A5A53A5A2A2A4A5A2A16A14: '참고: 현재 BinaryData의 키는 ConfigMapKeyRef나 ConfigMapRef 환경 변수 소스를 통해 컨테이너 환경 변수로 전달되지 않으며, Data의 키만 사용된다.'
io.k8s.api.core.v1.ConfigMap/data:
- d74e6704e157f9db A31: 구성 데이터이다.
  7b866fc2124b23cb 1487fcede1f05820 A43: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성해야 한다.
  60bc3b08c70312e4 9f51f10662636b75 A12AAA23A5A8: UTF-8이 아닌 바이트 시퀀스가 있는 값에는 BinaryData 필드를 사용해야 한다.
  cd89883fc662654b 79668cb1116843c2 A14A33A5A45: Data에 저장된 키는 BinaryData 필드의 키와 겹쳐서는 안 되며, 겹치는 키가 있는지는 검증 과정에서 검사한다.
io.k8s.api.core.v1.ConfigMap/immutable:
- ceee1c984e393e46 A45A5A48: true로 설정하면 컨피그맵에 저장된 데이터를 업데이트할 수 없다(오브젝트 메타데이터만 수정할 수 있다).
  31cf7454ee0519e9 27eea3eca28eda39 A43: true로 설정하지 않으면 언제든지 필드를 수정할 수 있다.
  949c297372f4ebda 7257d0d6ef7b8577 A13: 기본값은 nil이다.
- 5d53335b82ebb608 46A5A48: true로 설정하면 컨피그맵에 저장된 데이터를 업데이트할 수 없다(오브젝트 메타데이터만 수정할 수 있다).
  c3b7df03e713bbb4 27eea3eca28eda39 A43: true로 설정하지 않으면 언제든지 필드를 수정할 수 있다.
  5f4ee86ce7acfa30 7257d0d6ef7b8577 A13: 기본값은 nil이다.
io.k8s.api.core.v1.ConfigMapEnvSource:
- 7fa49581b1f5a255 A5A2A2A13A5A39: 환경 변수를 채우는 데 사용할 컨피그맵을 선택한다.
- cd64967815ca08b6 A21A5A3A59: 대상 컨피그맵의 Data 필드에 있는 키-값 쌍이 환경 변수가 된다.
- cd64967815ca08b6 A21A5A3A59: 대상 컨피그맵의 Data 필드에 있는 키-값 쌍이 환경 변수가 된다.
  5fdd5a66c3f5d2d9 69f4ed39271a5b0b A8A5A51: 현재 BinaryData 필드의 키는 컨테이너 환경 변수로 전달되지 않는다.
io.k8s.api.core.v1.ConfigMapEnvSource/optional:
- 2ff48a0018254884 A16A5A15: 컨피그맵이 정의되어 있어야 하는지를 지정한다.
- 8c3ca30455d6bb31 27A5A15: 컨피그맵이 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.ConfigMapKeySelector:
- 2888d97590de80d0 A15A5A2: 컨피그맵에서 키를 선택한다.
io.k8s.api.core.v1.ConfigMapKeySelector/key:
- 5d3197eb8a5df63f A13: 선택할 키이다.
- 2b2acae01aee80fd A20A5A3A8: 컨피그맵의 Data 필드에서 선택할 키이다.
  119eeac74b0909c5 69f4ed39271a5b0b A8A5A51: 현재 BinaryData 필드의 키는 컨테이너 환경 변수로 전달되지 않는다.
- 5cb5b4df7c15c546 26A5A3A8: 컨피그맵의 Data 필드에서 선택할 키이다.
  8fb8ebb4140f3fda 69f4ed39271a5b0b A8A5A51: 현재 BinaryData 필드의 키는 컨테이너 환경 변수로 전달되지 않는다.
io.k8s.api.core.v1.ConfigMapKeySelector/optional:
- c77356c3525e946a A16A5A23: 컨피그맵 또는 그 키가 정의되어 있어야 하는지를 지정한다.
- 88bd43034b2f965d 27A5A23: 컨피그맵 또는 그 키가 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.ConfigMapList/items:
- d2dfcb005c313757 A15A5A3: 컨피그맵 목록이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource:
- 8410d3aeb8691fd4 A5A2A3A5A39A5A23A3A3AAA79: 컨피그맵을 노드의 구성 소스로 참조하는 데 필요한 정보를 담는다. 이 API는 1.22부터 사용 중단되었다. https://git.k8s.io/enhancements/keps/sig-node/281-dynamic-kubelet-configuration
io.k8s.api.core.v1.ConfigMapNodeConfigSource/kubeletConfigKey:
- 13630de9df69119f A6A5A33A5A18A6A21A28: 참조한 컨피그맵에서 KubeletConfiguration 구조체에 해당하는 키를 선언한다. 이 필드는 항상 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/name:
- 26c5cdded4c57d6c A35A5A2: 참조한 컨피그맵의 metadata.name이다.
  5d9157f16865ec9a c81ddc9e805702b4 A28: 이 필드는 항상 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/namespace:
- 542669efe1ceaddd A45A5A2: 참조한 컨피그맵의 metadata.namespace이다.
  5bcdf5d9aca6187c c81ddc9e805702b4 A28: 이 필드는 항상 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/resourceVersion:
- bb929bac0d5ee89e A7A19A7A21A5A2: 참조한 컨피그맵의 metadata.ResourceVersion이다.
  3c9b41b44e49a443 806e7206688f5841 A21A3A16A3A5: 이 필드는 Node.Spec에서는 설정할 수 없으며 Node.Status에서는 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/uid:
- 141265f65d376290 AAA13AAA15A5A2: 참조한 컨피그맵의 metadata.UID이다.
  a2ea696cc21a5e77 806e7206688f5841 A21A3A16A3A5: 이 필드는 Node.Spec에서는 설정할 수 없으며 Node.Status에서는 필수이다.
io.k8s.api.core.v1.ConfigMapProjection:
- beee16880c6a8926 A6A5A22: 컨피그맵을 프로젝티드 볼륨으로 변환한다.
- fe915ef31a590b6d A21A5A3A65A87: items 요소에 키와 경로의 매핑을 따로 지정하지 않으면 대상 컨피그맵의 Data 필드 내용이 프로젝티드 볼륨에 파일로 제공되며, 각 키가 파일 이름이 된다.
  9c08f986d6f54e26 04ff1e156685f26b A67: 참고로 기본 모드가 없다는 점을 제외하면 컨피그맵 볼륨 소스와 동일하다.
io.k8s.api.core.v1.ConfigMapVolumeSource:
- 47ed0f78f7eb709f A6A5A13: 컨피그맵을 볼륨으로 변환한다.
- 8469765bf3d9ca38 A21A5A3A56A87: items 요소에 키와 경로의 매핑을 따로 지정하지 않으면 대상 컨피그맵의 Data 필드 내용이 볼륨에 파일로 제공되며, 각 키가 파일 이름이 된다.
  551507fe0de9bd61 156b41efa006a631 A5A38AAA14: 컨피그맵 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultMode:
- b2a80b64519dba6f 7A64: '선택 사항: 생성되는 파일의 기본 권한을 설정하는 모드 비트이다.'
  289ab58561e49a9e 35cc91b819e96597 A52: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  8bda56adc666fe8c 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  64e5a3098e195295 3dd51031ea17b6cb A9: 기본값은 0644이다.
  5a90c595dcf195fc c2fb94deb0e576b9 A50: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  2eccd226a41fb7d4 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultUser:
- 35af4895d8b0b2c6 7A5A7A7AAA26: '선택 사항: 생성되는 파일의 기본 소유자 UID이다.'
  5e085bcb67650ba5 7e8d50ae0af1a466 A9A61: defaultUser 필드는 항목 수준의 user 필드를 설정하지 않은 경우에만 대신 사용된다.
  de925028495f9986 f0ff3185a86708f8 A4A19A5A4A5A3A27: (알파) 이 필드를 사용하려면 AtomicWriteVolumeUserFields 기능 게이트를 활성화해야 한다.
- 35af4895d8b0b2c6 7A5A7A7AAA26: '선택 사항: 생성되는 파일의 기본 소유자 UID이다.'
  5e085bcb67650ba5 7e8d50ae0af1a466 A9A61: defaultUser 필드는 항목 수준의 user 필드를 설정하지 않은 경우에만 대신 사용된다.
  ffbe68670b2c0728 d2dc765a61274ee7 A3A19A5A4A5A3A27: (베타) 이 필드를 사용하려면 AtomicWriteVolumeUserFields 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.ConfigMapVolumeSource/items:
- 6bc182783ff46271 39A23A5A74: 지정하지 않으면 참조한 컨피그맵의 Data 필드에 있는 각 키-값 쌍이 볼륨에 파일로 프로젝션되며, 키는 파일 이름이 되고 값은 파일 내용이 된다.
  e46ec81fdfc1e215 9664de2f8066a08b A90: 지정하면 나열한 키는 지정한 경로에 프로젝션되고, 나열하지 않은 키는 제외된다.
  dd275b208b7650ff 1ce7476d94ccbad2 A38A5A49: 컨피그맵에 없는 키를 지정하면, 선택 사항으로 표시하지 않은 한 볼륨을 설정할 때 오류가 발생한다.
  501ddbb14f949270 b9fc8ab05939ac3d A52: 경로는 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.ConfigMapVolumeSource/name:
- a22bd279cbfa3500 A16: 참조 대상의 이름이다.
  7adb71daa92702bb f2c48dd460c59e83 A77: 이 필드는 사실상 필수이지만 하위 호환성 때문에 비워 둘 수 있다.
  57d2fd28b76432a1 9eeba7a339701688 A61: 이 타입의 인스턴스에서 이 값이 비어 있다면 잘못되었을 가능성이 매우 높다.
  737bbbd7d43b2897 3450d4a4f04a8abd A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ConfigMapVolumeSource/optional:
- b8c6a0181e374f62 25A5A24: 컨피그맵 또는 그 키가 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.Container:
- 07bde13cd7106d57 A52: 파드 안에서 실행할 단일 애플리케이션 컨테이너이다.
io.k8s.api.core.v1.Container/args:
- 255a55c9e1cb2304 A23: 진입점에 전달할 인자이다.
  3890780c831e7f6f c80a1c8a7c165654 A17AAA25: 지정하지 않으면 컨테이너 이미지의 CMD가 사용된다.
  17ee7f724bea2eee 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  e8569d281dfcc38e 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  478a1a1b205983cd 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  7dfd7d2905b1e418 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  049485a3a23efa7d d2ca280e92af802b A14: 업데이트할 수 없다.
  0b451b1b3d7188ce 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- d781088dbe15958f 34: 진입점에 전달할 인자이다.
  c28956a89e0be3de c80a1c8a7c165654 A17AAA25: 지정하지 않으면 컨테이너 이미지의 CMD가 사용된다.
  8534f3b9514ac2e5 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  76f0545f6dbae31e 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  411db93f16f632b8 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  00b517e5fd8a1aa4 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  e1b7372c254c6b46 d2ca280e92af802b A14: 업데이트할 수 없다.
  fcceb7ff854c865b 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/command:
- f0a358a49e22cba0 A14: 진입점 배열이다.
  9fa4ed78f5175d7c 1096136a63d9b09b A22: 셸 안에서 실행되지 않는다.
  0731d6059158b542 d3f4417a6a9d41c7 A17AAAAAAAAAA25: 지정하지 않으면 컨테이너 이미지의 ENTRYPOINT가 사용된다.
  d0bd4c5715901304 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  e8a97555b7497994 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  80f13fb249343ab3 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  0040d2156f526646 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  5268c857af34e4da d2ca280e92af802b A14: 업데이트할 수 없다.
  9f24a76e1261e778 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- 4586e61e9a48701f 27: 진입점 배열이다.
  4ea3d427c05d9b15 1096136a63d9b09b A22: 셸 안에서 실행되지 않는다.
  12efbc00694e8791 d3f4417a6a9d41c7 A17AAAAAAAAAA25: 지정하지 않으면 컨테이너 이미지의 ENTRYPOINT가 사용된다.
  90b151d84b5369e8 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  8c743e03fba56bf4 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  0d33bfc999c4e854 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  d764b69a94b7a92b 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  c8cebca7dc21e140 d2ca280e92af802b A14: 업데이트할 수 없다.
  aa1ba1378a6bd8ed 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/env:
- e3b1cba790c95c76 A44: 컨테이너에 설정할 환경 변수 목록이다.
  80604ce7e0743ccd d2ca280e92af802b A14: 업데이트할 수 없다.
- 450504068d0d6d4a 53: 컨테이너에 설정할 환경 변수 목록이다.
  0b2b265d4784beb7 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/envFrom:
- db32320309a5ab0f A56: 컨테이너의 환경 변수를 채울 소스 목록이다.
  631fffaddc37916c 4a0850a06c507322 A50AAAAA16: 소스에 정의하는 키에는 '='를 제외한 출력 가능한 ASCII 문자를 모두 사용할 수 있다.
  5b17d574f232cb8c f0584c6403d674b2 A83: 같은 키가 여러 소스에 있으면 마지막 소스의 값이 우선한다.
  7b805d0e9df94920 cfe8d13147565079 A16A37: Env에 같은 키가 정의되어 있으면 그 값이 우선한다.
  5b731ff9390f7e24 d2ca280e92af802b A14: 업데이트할 수 없다.
- db32320309a5ab0f A56: 컨테이너의 환경 변수를 채울 소스 목록이다.
  77e3963eec1986ce 74e70b9dd83bb641 A33AAAAAAAAAAA: 소스 안에 정의된 키는 C_IDENTIFIER여야 한다.
  0c49dccd8bbd1690 b3eb5075887a2abc A62: 유효하지 않은 키는 모두 컨테이너가 시작될 때 이벤트로 보고된다.
  df176942a3d819b4 f0584c6403d674b2 A83: 같은 키가 여러 소스에 있으면 마지막 소스의 값이 우선한다.
  ffcc49d9e8f7be35 cfe8d13147565079 A16A37: Env에 같은 키가 정의되어 있으면 그 값이 우선한다.
  1dc35379ce7b3dc8 d2ca280e92af802b A14: 업데이트할 수 없다.
- 3e6818d449afc0de 3A65: 컨테이너의 환경 변수를 채울 소스 목록이다.
  bbb2858f47569bc9 4a0850a06c507322 A50AAAAA16: 소스에 정의하는 키에는 '='를 제외한 출력 가능한 ASCII 문자를 모두 사용할 수 있다.
  17be5e9deea1d1fe f0584c6403d674b2 A83: 같은 키가 여러 소스에 있으면 마지막 소스의 값이 우선한다.
  501eb5b42ec670b0 cfe8d13147565079 A16A37: Env에 같은 키가 정의되어 있으면 그 값이 우선한다.
  b92fe9942d3bc5ea d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/hostCgroupNamespace:
- d78b1b8ea21c3446 4A5A63: 컨테이너가 호스트의 cgroup 네임스페이스를 사용할지 지정한다.
  da5c09bfe61f72ff 5dfe7e45345e91ca A116: true이면 컨테이너가 호스트와 cgroup 네임스페이스를 공유하므로, 컨테이너에서 자신의 cgroup이 아닌 다른 cgroup도 볼 수 있다.
  0b35d3d8c743bfa3 3f00995498762ace A79: false이면 컨테이너 자신의 cgroup을 루트로 하는 컨테이너용 cgroup 네임스페이스가 새로 생성된다.
  14389bd88f55f40e 013328caeaa2aace A43: 설정하지 않으면 컨테이너 런타임이 동작을 선택한다.
  654b78b3e312ef99 bcdce1a58d15e929 A53A11: 파드가 사용자 네임스페이스를 사용하면(spec.hostUsers가 false이면) true로 설정해서는 안 된다.
  9db0613fa0a4094f 042834ec615ffab9 A29A12A11A8A3A18A22: securityContext.privileged가 true인 경우가 아니면, securityContext.cgroupOptions.mountMode를 ReadWrite로 설정한 상태에서 true로 설정해서는 안 된다.
  4f6a9de7cc9c088e 18c5be83b51609f4 A34: spec.os.name이 windows이면 설정해서는 안 된다.
  b2625b1520971f78 ae19650d47189be2 A79: 런타임 핸들러가 cgroup 네임스페이스를 지원해야 하며, 그렇지 않으면 컨테이너 시작에 실패한다.
  a457c7f10fb8a5db d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/image:
- 047d09559619eeaf A17: 컨테이너 이미지 이름이다.
  7561f55e4eedc552 20ebef53ce2f2202 A52A111A13A7A3: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드가 선택 사항인 것은 디플로이먼트, 스테이트풀셋 같은 워크로드 컨트롤러의 컨테이너 이미지를 상위 수준의 구성 관리 도구가 기본값으로 채우거나 오버라이드할 수 있게 하기 위해서이다.'
- d66ecd1035fd26b5 28: 컨테이너 이미지 이름이다.
  13cfe649f805e731 20ebef53ce2f2202 A52A111A13A7A3: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드가 선택 사항인 것은 디플로이먼트, 스테이트풀셋 같은 워크로드 컨트롤러의 컨테이너 이미지를 상위 수준의 구성 관리 도구가 기본값으로 채우거나 오버라이드할 수 있게 하기 위해서이다.'
io.k8s.api.core.v1.Container/imagePullPolicy:
- 7934aedf9c01eab3 A14: 이미지 풀(Pull) 정책이다.
  126388b9a88df3bf 58f2ec11dbcc1067 A4A5A4A1A2A6: Always, Never, IfNotPresent 중 하나이다.
  48d7dcfcbd042b28 f22988417261ea89 A9A29A1A2A15: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
  5ed5646fbf34c44d d2ca280e92af802b A14: 업데이트할 수 없다.
  048246c36d5951cd 9c075bbb332c0d46 A66: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images#updating-images'
- de0b549d7a8312bd 50: Kubelet이 항상 최신 이미지를 가져오려고 시도한다.
  08a9103b617f0d20 3a7d24184ec8b898 A16A13: 가져오지 못하면 컨테이너는 실패한다.
- 5532dc1a80adccff 48: 이미지가 디스크에 없으면 Kubelet이 가져온다.
  f1867c30a33c5c12 8aaba3805f30955a A52: 이미지가 없는데 가져오지도 못하면 컨테이너는 실패한다.
- 84fd402f6cb59b6b 55: Kubelet이 이미지를 가져오지 않고 로컬 이미지만 사용한다.
  e04c8f512d1c82d7 84ce1c7fba258dc6 A37: 이미지가 없으면 컨테이너는 실패한다.
- eb00682a28336649 5A3A25: 이미지 풀(Pull) 정책이다.
  ca7da2a141b161ee 58f2ec11dbcc1067 A4A5A4A1A2A6: Always, Never, IfNotPresent 중 하나이다.
  d99e1e0a2035dd74 f22988417261ea89 A9A29A1A2A15: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
  f280e46506aa183f d2ca280e92af802b A14: 업데이트할 수 없다.
  3f5cc71563a674db 9c075bbb332c0d46 A66: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images#updating-images'
io.k8s.api.core.v1.Container/lifecycle:
- 9c2e14fca08ece1c A75: 컨테이너 라이프사이클 이벤트에 대응하여 관리 시스템이 수행해야 하는 액션이다.
  7a285efbe2323057 d2ca280e92af802b A14: 업데이트할 수 없다.
- da55c4dd647a0406 91: 컨테이너 라이프사이클 이벤트에 대응하여 관리 시스템이 수행해야 하는 액션이다.
  0e9bf9bb42944ef2 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/livenessProbe:
- db4c3359a7e2fa28 A31: 컨테이너의 활성 여부를 주기적으로 확인하는 프로브이다.
  1ec503e309b4d5bf cced1efb947d91a7 A38: 프로브가 실패하면 컨테이너가 재시작된다.
  07d64de4986dafa0 d2ca280e92af802b A14: 업데이트할 수 없다.
  d532d7423ddeb6a2 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 02d41dd29a8ce24e 8A41: 컨테이너의 활성 여부를 주기적으로 확인하는 프로브이다.
  437628f972f59d13 cced1efb947d91a7 A38: 프로브가 실패하면 컨테이너가 재시작된다.
  ec8b8f7fb419a498 d2ca280e92af802b A14: 업데이트할 수 없다.
  aa291e61b0c4e207 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/name:
- 794ea6e6c73824e8 A29AAAAAAAA: 컨테이너의 이름이며 DNS_LABEL 형식으로 지정한다.
  22a8f3f19418759f 1c115dd5a9fb1819 A37AAAAAAAA: 파드의 컨테이너마다 이름(DNS_LABEL)이 고유해야 한다.
  699cd6e1ae66e955 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/ports:
- 14a47cfb4ccc0315 A34: 컨테이너에서 노출할 포트 목록이다.
  49d5c12497460639 3d8f9842000953e3 A21AAAAAAA31: 여기에 지정하지 않은 포트라고 해서 노출되지 않는 것은 아니다.
  3435b540eee0c5e3 deede9fc128fa2aa A87: 컨테이너 안에서 기본 "0.0.0.0" 주소로 수신 대기하는 모든 포트는 네트워크에서 접근할 수 있다.
  4ec8beee79e7d14e 0a31fdfa11f1fcc7 A57: 전략적 병합 패치로 이 배열을 수정하면 데이터가 손상될 수 있다.
  ce96a1fe309c0af1 ea622add70062ab1 A17A42: 자세한 내용은 https://github.com/kubernetes/kubernetes/issues/108255 문서를 참고한다.
  3f8875a9dfccef93 d2ca280e92af802b A14: 업데이트할 수 없다.
- 051a662dfa0375a3 45: 컨테이너에서 노출할 포트 목록이다.
  c1dcfd02863e0ff4 3d8f9842000953e3 A21AAAAAAA31: 여기에 지정하지 않은 포트라고 해서 노출되지 않는 것은 아니다.
  806879b350ac157a deede9fc128fa2aa A87: 컨테이너 안에서 기본 "0.0.0.0" 주소로 수신 대기하는 모든 포트는 네트워크에서 접근할 수 있다.
  f37783c2872c53c9 0a31fdfa11f1fcc7 A57: 전략적 병합 패치로 이 배열을 수정하면 데이터가 손상될 수 있다.
  2d28e7d8fc5418be ea622add70062ab1 A17A42: 자세한 내용은 https://github.com/kubernetes/kubernetes/issues/108255 문서를 참고한다.
  8ee2de3d15a762cb d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/readinessProbe:
- 50101fbc3fc577c1 A39: 컨테이너가 서비스를 제공할 준비가 되었는지 주기적으로 확인하는 프로브이다.
  92be91604acc7430 11c3741e2f45225c A56: 프로브가 실패하면 컨테이너가 서비스 엔드포인트에서 제거된다.
  d35f71304b518b08 d2ca280e92af802b A14: 업데이트할 수 없다.
  f626ca34674f62a9 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 22fd4bcadc651f4f 9A49: 컨테이너가 서비스를 제공할 준비가 되었는지 주기적으로 확인하는 프로브이다.
  42291912d5ba1f72 11c3741e2f45225c A56: 프로브가 실패하면 컨테이너가 서비스 엔드포인트에서 제거된다.
  c19ee1e54c416352 d2ca280e92af802b A14: 업데이트할 수 없다.
  9664423fa012552e 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/resizePolicy:
- 63e0769a6561c420 A35: 컨테이너의 리소스 크기 조정 정책이다.
  28576929de4ec492 7823fcaf0a4a193d A40: 임시 컨테이너에는 이 필드를 설정할 수 없다.
- fc4e775ec4063444 6A37: 컨테이너의 크기 조정 정책이다.
  df9c1a7342529e95 7823fcaf0a4a193d A40: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.Container/resources:
- f41783c5fa644a77 A6A31: 이 컨테이너에 필요한 컴퓨트 리소스이다.
  48dba5061deb7e9e d2ca280e92af802b A14: 업데이트할 수 없다.
  5b784c23bfd7a509 ee4ae2d15ae53470 A74: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
- 950ae5bc6bbe22c8 21A31: 이 컨테이너에 필요한 컴퓨트 리소스이다.
  5c50484f323a14f1 d2ca280e92af802b A14: 업데이트할 수 없다.
  0dacf602551c7501 ee4ae2d15ae53470 A74: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.Container/restartPolicy:
- 63c9b57c557960c1 A6A58: 파드에 있는 개별 컨테이너의 재시작 동작을 정의한다.
  5e14055d59b284f7 a391ef90c329734a A36: 파드 수준의 재시작 정책보다 우선한다.
  d6d37ac20dd61e56 d32fd40c60aa26d2 A58A35: 이 필드를 지정하지 않으면 재시작 동작은 파드의 재시작 정책과 컨테이너 타입에 따라 정해진다.
  dd0e4b164eb95a13 3443a2d018ec0ebe A21A6A7A138: 또한 초기화 컨테이너의 RestartPolicy를 "Always"로 설정하면, 이 초기화 컨테이너는 일반 컨테이너가 모두 종료될 때까지 실행이 끝날 때마다 재시작된다.
  fa08b63065d659f7 f9d6e30a8fe1e3d6 A64A5A19: 모든 일반 컨테이너가 완료되면 restartPolicy가 "Always"인 모든 초기화 컨테이너가 종료된다.
  e61981c2e1a79825 cb2d01085930e85c A82: 이런 컨테이너는 보통의 초기화 컨테이너와 라이프사이클이 다르며, 흔히 "사이드카" 컨테이너라고 한다.
  5967bb829d44ae18 3f50769868ee7aee A137: 이 컨테이너도 다른 초기화 컨테이너처럼 순서대로 시작되지만, 다음 초기화 컨테이너는 이 컨테이너가 완료되기를 기다리지 않는다.
  3589540cb69a6330 5632adf1159be24e A91A28: 이 컨테이너가 시작되면(startupProbe가 있으면 그 프로브가 성공하면) 곧바로 다음 초기화 컨테이너가 시작된다.
- 63c9b57c557960c1 A6A58: 파드에 있는 개별 컨테이너의 재시작 동작을 정의한다.
  5cd0ec5023baa75e 3a01280d61ca781b A61A5: 이 필드는 초기화 컨테이너에만 설정할 수 있으며 허용 값은 "Always"뿐이다.
  3ea3e56cca2ca381 71cb9ffa48762933 A80A35: 초기화 컨테이너가 아니거나 이 필드를 지정하지 않으면 재시작 동작은 파드의 재시작 정책과 컨테이너 타입에 따라 정해진다.
  f640e793dce8f6a9 a67ed97191c49724 A9A6A7A138: 초기화 컨테이너의 RestartPolicy를 "Always"로 설정하면, 이 초기화 컨테이너는 일반 컨테이너가 모두 종료될 때까지 실행이 끝날 때마다 재시작된다.
  09b35b984c6d9881 f9d6e30a8fe1e3d6 A64A5A19: 모든 일반 컨테이너가 완료되면 restartPolicy가 "Always"인 모든 초기화 컨테이너가 종료된다.
  3b352e6c07cd6778 cb2d01085930e85c A82: 이런 컨테이너는 보통의 초기화 컨테이너와 라이프사이클이 다르며, 흔히 "사이드카" 컨테이너라고 한다.
  a7cce65834faa7c1 3f50769868ee7aee A137: 이 컨테이너도 다른 초기화 컨테이너처럼 순서대로 시작되지만, 다음 초기화 컨테이너는 이 컨테이너가 완료되기를 기다리지 않는다.
  dec352e7510a68a5 5632adf1159be24e A91A28: 이 컨테이너가 시작되면(startupProbe가 있으면 그 프로브가 성공하면) 곧바로 다음 초기화 컨테이너가 시작된다.
io.k8s.api.core.v1.Container/restartPolicyRules:
- 3dae59d6b3306f30 A80: 컨테이너가 종료되었을 때 재시작할지 판단하는 데 쓰는 규칙 목록이다.
  cc16b5a11ecc2372 0ef0e53718898971 A26: 규칙은 순서대로 평가된다.
  890febcf2ea7fb50 0ed7adece835d79a A65: 컨테이너 종료 조건과 일치하는 규칙을 찾으면 나머지 규칙은 무시된다.
  184f5db5acab6f1a 2470999d5924c5c2 A42A74: 컨테이너 종료 조건과 일치하는 규칙이 없으면 컨테이너 수준의 재시작 정책에 따라 재시작 여부가 결정된다.
  e9bb50d5648f1c89 6e04372b3e3d8854 A20: 규칙에는 다음 제약 조건이 적용된다.
- 090d35fa1305f233 A20: 규칙은 최대 20개까지 허용된다.
- b0a615c603f9e046 A24: 여러 규칙의 액션이 같아도 된다.
- 9fadb6c3a80c241f A41: 동일한 규칙이 있어도 검증에서 거부되지 않는다.
- 295de3c267cb2410 A29AAAA3A6A33A3A6A5: 규칙을 지정할 때는 파드의 RestartPolicy와 일치하는 값이라도 컨테이너에 RestartPolicy를 반드시 명시해야 한다.
- c83f7d4672041e15 7A5A85: 컨테이너가 종료되었을 때 재시작할지 판단하는 데 쓰는 규칙 목록이다.
  25ab91bb4f3bc066 0ef0e53718898971 A26: 규칙은 순서대로 평가된다.
  0afe2e31f8178acf 0ed7adece835d79a A65: 컨테이너 종료 조건과 일치하는 규칙을 찾으면 나머지 규칙은 무시된다.
  369d302e4b4f5c3a 2470999d5924c5c2 A42A74: 컨테이너 종료 조건과 일치하는 규칙이 없으면 컨테이너 수준의 재시작 정책에 따라 재시작 여부가 결정된다.
  1442cc0ec0d34363 6e04372b3e3d8854 A20: 규칙에는 다음 제약 조건이 적용된다.
io.k8s.api.core.v1.Container/securityContext:
- 1727ee0b1f779d3b A7A58: 컨테이너를 실행할 때 적용할 보안 옵션을 정의한다.
  c185d9f677ebe505 b78bc40dedfb7478 A15A7A35A2A7A6: 설정하면 SecurityContext의 필드가 PodSecurityContext의 해당 필드보다 우선한다.
  53863c045663217f 0bdae3bf83884c1c A69: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
io.k8s.api.core.v1.Container/startupProbe:
- a9e3c74f8e4dc2e2 A6A20A28: 파드가 초기화에 성공했는지 알려 주는 프로브이다.
  d1ce8767754e8522 18986b6f9ca392ee A64: 지정하면 이 프로브가 성공할 때까지 다른 프로브는 실행되지 않는다.
  7737b4cffeecb7b8 8e321f9b92ba063f A18A36A10: 이 프로브가 실패하면 livenessProbe가 실패했을 때와 마찬가지로 파드가 재시작된다.
  d8738a20940c979a f8be259b7207a84b A62A88: 파드 라이프사이클 초기에는 데이터 로드나 캐시 워밍에 시간이 오래 걸릴 수 있는데, 이 프로브를 사용하면 그동안 평상시와 다른 프로브 파라미터를 적용할 수 있다.
  4bf93346b0e519a6 ebbebdb3ee45c062 A18: 업데이트할 수 없다.
  ccfd0e72407e00f8 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/stdin:
- 754fd72850af3009 A69: 컨테이너 런타임에 이 컨테이너의 stdin 버퍼를 할당할지 여부이다.
  eceef577d7b425aa 84af7772eede7095 A59AAA: 설정하지 않으면 컨테이너에서 stdin을 읽을 때 항상 EOF가 반환된다.
  5f5167ba202ea14b cf7c9b1aedda547a A13: 기본값은 false이다.
- e67fbe89811fdb9f 84: 컨테이너 런타임에 이 컨테이너의 stdin 버퍼를 할당할지 여부이다.
  ccb1dc372f55a628 84af7772eede7095 A59AAA: 설정하지 않으면 컨테이너에서 stdin을 읽을 때 항상 EOF가 반환된다.
  1c895ee6eff00f91 cf7c9b1aedda547a A13: 기본값은 false이다.
io.k8s.api.core.v1.Container/stdinOnce:
- bb6384e746222258 A86A70A6A209A71AAAA13: 어태치가 한 번 끝나면 그때 열린 stdin 채널을 컨테이너 런타임이 닫을지 여부이다. stdin이 true이면 stdin 스트림은 어태치 세션이 여러 번 바뀌어도 계속 열려 있다. stdinOnce를 true로 설정하면 stdin은 컨테이너가 시작될 때 열려 첫 번째 클라이언트가 어태치할 때까지 비어 있다. 이후 열린 채로 데이터를 받다가 클라이언트가 연결을 끊으면 닫히며, 컨테이너가 재시작될 때까지 다시 열리지 않는다. 이 플래그가 false이면 stdin을 읽는 컨테이너 프로세스는 EOF를 받지 않는다. 기본값은 false이다.
- 124778ca2988914d 5A99A70A6A209A71AAAA13: 어태치가 한 번 끝나면 그때 열린 stdin 채널을 컨테이너 런타임이 닫을지 여부이다. stdin이 true이면 stdin 스트림은 어태치 세션이 여러 번 바뀌어도 계속 열려 있다. stdinOnce를 true로 설정하면 stdin은 컨테이너가 시작될 때 열려 첫 번째 클라이언트가 어태치할 때까지 비어 있다. 이후 열린 채로 데이터를 받다가 클라이언트가 연결을 끊으면 닫히며, 컨테이너가 재시작될 때까지 다시 열리지 않는다. 이 플래그가 false이면 stdin을 읽는 컨테이너 프로세스는 EOF를 받지 않는다. 기본값은 false이다.
io.k8s.api.core.v1.Container/terminationMessagePath:
- 4960b5bb1f21c922 A7A104: '선택 사항: 컨테이너의 종료 메시지를 기록할 파일의 경로이며, 파일은 컨테이너 파일시스템의 이 경로에 마운트된다.'
  36b01107fc02b7d6 3d987bdfc4aa50a3 A74: 이 메시지는 어서션 실패 메시지처럼 최종 상태를 간략히 알리는 용도이다.
  ff63240be5fa0b5b f393e813f6073481 A41: 4096바이트보다 크면 노드가 잘라 낸다.
  27e5628b60b5c5a9 dc1e5ba46761b52d A56: 모든 컨테이너의 메시지를 합한 길이는 12kb로 제한된다.
  7122bdaa21334ada 79fff2405e103bc0 A26: 기본값은 /dev/termination-log이다.
  bd6ceb8b4527a87d d2ca280e92af802b A14: 업데이트할 수 없다.
- 0c48d61309af91f3 11A6A121: '선택 사항: 컨테이너의 종료 메시지를 기록할 파일의 경로이며, 파일은 컨테이너 파일시스템의 이 경로에 마운트된다.'
  7e6d11e15384247a 3d987bdfc4aa50a3 A74: 이 메시지는 어서션 실패 메시지처럼 최종 상태를 간략히 알리는 용도이다.
  60b77288767d19fa f393e813f6073481 A41: 4096바이트보다 크면 노드가 잘라 낸다.
  5788e08460e23b23 dc1e5ba46761b52d A56: 모든 컨테이너의 메시지를 합한 길이는 12kb로 제한된다.
  bb2c5001d0b724b3 79fff2405e103bc0 A26: 기본값은 /dev/termination-log이다.
  3f0d63916675733d d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/terminationMessagePolicy:
- 96cbb816f95e0df2 A48: 종료 메시지를 채우는 방법을 나타낸다.
  d1337ed53dcf9030 e79ea9b04c8999a3 A34A6A61: File은 성공했을 때와 실패했을 때 모두 terminationMessagePath의 내용으로 컨테이너 상태 메시지를 채운다.
  3c547923023af87a f40960361a29b5af A7A1A3A1A109: FallbackToLogsOnError는 종료 메시지 파일이 비어 있고 컨테이너가 오류로 종료된 경우 컨테이너 로그 출력의 마지막 부분을 사용한다.
  56911ce67c446cd0 b4f2436ddb034167 A52: 로그 출력은 2048바이트와 80줄 중 더 작은 쪽으로 제한된다.
  58836f7761c84529 c531bbb112c4a528 A9A3: 기본값은 File이다.
  96c9f00338175ebd d2ca280e92af802b A14: 업데이트할 수 없다.
- 76483362c4527d60 124A6A16: 컨테이너가 오류로 종료되고 terminationMessagePath에 내용이 없으면 컨테이너 로그의 가장 최근 내용을 읽어 컨테이너 상태 메시지로 사용한다.
- 53671e19995a3e00 94A6A24: 기본 동작이며, 컨테이너가 종료될 때 그 컨테이너의 terminationMessagePath에 있는 내용을 컨테이너 상태 메시지로 사용한다.
- bb821a9b994c84f4 11A6A55: 종료 메시지를 채우는 방법을 나타낸다.
  e951e960b204e1eb e79ea9b04c8999a3 A34A6A61: File은 성공했을 때와 실패했을 때 모두 terminationMessagePath의 내용으로 컨테이너 상태 메시지를 채운다.
  1cd994420e3776c1 f40960361a29b5af A7A1A3A1A109: FallbackToLogsOnError는 종료 메시지 파일이 비어 있고 컨테이너가 오류로 종료된 경우 컨테이너 로그 출력의 마지막 부분을 사용한다.
  9465a50a2998c3a1 b4f2436ddb034167 A52: 로그 출력은 2048바이트와 80줄 중 더 작은 쪽으로 제한된다.
  fec4702b8bdda245 c531bbb112c4a528 A9A3: 기본값은 File이다.
  16e4ffc9ca08578e d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/tty:
- 2f9f254da1e0f7ba A34AAA34: 이 컨테이너에 TTY를 할당할지 여부이며, 할당하려면 'stdin'도 true여야 한다.
  c0b2dce0b1e1a97c cf7c9b1aedda547a A13: 기본값은 false이다.
- 2afdc99a4da2f1ed 47AAA34: 이 컨테이너에 TTY를 할당할지 여부이며, 할당하려면 'stdin'도 true여야 한다.
  017ace8fb6ca1f17 cf7c9b1aedda547a A13: 기본값은 false이다.
io.k8s.api.core.v1.Container/volumeDevices:
- 44a7381c1f20d69b 6A51: 컨테이너가 사용할 블록 디바이스 목록이다.
io.k8s.api.core.v1.Container/volumeMounts:
- 1432605d4d9afa88 A43: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  87cc794c1f43740e d2ca280e92af802b A14: 업데이트할 수 없다.
- 57c7767b2919a969 6A55: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  3f31c5361c421ea4 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/workingDir:
- d114f514cb704489 A25: 컨테이너의 작업 디렉터리이다.
  e04283b450358de2 f3073f35f0e705e7 A91: 지정하지 않으면 컨테이너 런타임의 기본값이 사용되며, 이 기본값은 컨테이너 이미지에 구성되어 있을 수 있다.
  3109dfdfdbad7098 d2ca280e92af802b A14: 업데이트할 수 없다.
- f8672268e4d66d56 7A7A25: 컨테이너의 작업 디렉터리이다.
  824037c8e0b34b8f f3073f35f0e705e7 A91: 지정하지 않으면 컨테이너 런타임의 기본값이 사용되며, 이 기본값은 컨테이너 이미지에 구성되어 있을 수 있다.
  6145589ec59670cc d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest:
- 2e200a4c33f3370a A8A7A7A76: 컨테이너 이름과 확장 리소스 이름을 디바이스 요청 이름에 매핑한다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/containerName:
- 44985ec836c313bd A39: 리소스를 요청하는 컨테이너의 이름이다.
- 7f3233b8d83672ef 9A45: 리소스를 요청하는 컨테이너의 이름이다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/requestName:
- e94089628461aa23 A30A7A41: 특수 리소스클레임에서 확장 리소스에 대응하는 요청의 이름이다.
- 6c49c50f6ab19b82 7A36A7A41: 특수 리소스클레임에서 확장 리소스에 대응하는 요청의 이름이다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/resourceName:
- f6c8c07dd393ed56 A59AAA: 해당 컨테이너에 있는 DRA 기반 확장 리소스의 이름이다.
- 41542bb460a1905b 8A65AAA: 해당 컨테이너에 있는 DRA 기반 확장 리소스의 이름이다.
io.k8s.api.core.v1.ContainerImage:
- 28954c060b43bbc1 A22: 컨테이너 이미지를 나타낸다.
io.k8s.api.core.v1.ContainerImage/names:
- 19820b186725dfbe A27: 이 이미지를 가리키는 이름이다.
  6559d4acf2f90a30 75189c29a552092a 76: '예: ["kubernetes.example/hyperkube:v1.0.7", "cloud-vendor.registry.example/cloud-vendor/hyperkube:v1.0.7"]'
io.k8s.api.core.v1.ContainerImage/sizeBytes:
- e1c77f3ae67c37a1 A23: 이미지의 크기(바이트)이다.
- 2f8fa05f8da1eacf 4A30: 이미지의 크기(바이트)이다.
io.k8s.api.core.v1.ContainerPort:
- e22880e1dce4068b A8A43: 단일 컨테이너의 네트워크 포트를 나타낸다.
io.k8s.api.core.v1.ContainerPort/containerPort:
- bf2184464d0e7426 A28AA7: 파드의 IP 주소에 노출할 포트 번호이다.
  97b3eddb1f7fee91 eb1ff3604f5961e2 A26: 유효한 포트 번호(0 < x < 65536)여야 한다.
- 0db034d66709233a 9A37AA7: 파드의 IP 주소에 노출할 포트 번호이다.
  17112c7511dc041d eb1ff3604f5961e2 A26: 유효한 포트 번호(0 < x < 65536)여야 한다.
io.k8s.api.core.v1.ContainerPort/hostIP:
- ef1ab58e011d859e A7AA23: 외부 포트를 바인딩할 호스트 IP이다.
- c204fce3ad43dcd0 4AA9AA23: 외부 포트를 바인딩할 호스트 IP이다.
io.k8s.api.core.v1.ContainerPort/hostPort:
- 5d5eaf1f43f849e3 A28: 호스트에 노출할 포트 번호이다.
  c0c36ecdc3168d6b 9f742ee0e69ca9a5 A37: 지정하는 경우 유효한 포트 번호(0 < x < 65536)여야 한다.
  3f6c6099c963e950 3b4c011d9558935f A1A3A30A8A3: HostNetwork를 지정하면 이 값은 ContainerPort와 일치해야 한다.
  dd438a78b5816398 afa7d338e6623d26 A26: 대부분의 컨테이너에는 필요하지 않다.
- 58a2b1faa3369069 4A37: 호스트에 노출할 포트 번호이다.
  52314be68415da31 9f742ee0e69ca9a5 A37: 지정하는 경우 유효한 포트 번호(0 < x < 65536)여야 한다.
  ca2af6abce2531c2 3b4c011d9558935f A1A3A30A8A3: HostNetwork를 지정하면 이 값은 ContainerPort와 일치해야 한다.
  75409ac0cddd3b90 afa7d338e6623d26 A26: 대부분의 컨테이너에는 필요하지 않다.
io.k8s.api.core.v1.ContainerPort/name:
- 5dfdd91b6efe41de A22AAAAAAAAAAA21: 지정하는 경우 IANA_SVC_NAME이어야 하며 파드 안에서 고유해야 한다.
  2b6bd00106602c35 ddac5bfcc6cecb3d A37: 한 파드의 여러 포트에 같은 이름을 붙일 수 없다.
  585a47090085b237 93cc1d3edde51d73 A42: 서비스에서 이 이름으로 포트를 참조할 수 있다.
- cd1f507508e0c306 22: 포트의 이름이다.
  1f8b4c69d16d423a 5dfdd91b6efe41de A22AAAAAAAAAAA21: 지정하는 경우 IANA_SVC_NAME이어야 하며 파드 안에서 고유해야 한다.
  0c733d6bc75b30e0 ddac5bfcc6cecb3d A37: 한 파드의 여러 포트에 같은 이름을 붙일 수 없다.
  d5814bcd6f2e13c2 93cc1d3edde51d73 A42: 서비스에서 이 이름으로 포트를 참조할 수 있다.
io.k8s.api.core.v1.ContainerPort/protocol:
- 0d9461f42d3c67b5 A14: 포트의 프로토콜이다.
  42136c4f92ee96da 7f89963190506dcb A5AAAAAA2AAAA: UDP, TCP 또는 SCTP여야 한다.
  8d9c63a1bdc7fb67 e089e658b4aec1fb A9AAA: 기본값은 "TCP"이다.
- 93557e81ccb2302e 28: 포트의 프로토콜이다.
  3ebbb13e57cb90ce 7f89963190506dcb A5AAAAAA2AAAA: UDP, TCP 또는 SCTP여야 한다.
  412ba8f817a24815 e089e658b4aec1fb A9AAA: 기본값은 "TCP"이다.
io.k8s.api.core.v1.ContainerResizePolicy:
- 7440a6f0773b2810 A8A5A50: 컨테이너의 리소스 크기 조정 정책을 나타낸다.
io.k8s.api.core.v1.ContainerResizePolicy/resourceName:
- 27f18b8d545546bd A54: 이 리소스 크기 조정 정책이 적용되는 리소스의 이름이다.
  60a0db4c43547110 e38c40e808aafbd7 A23: 지원되는 값은 cpu와 memory이다.
- e485c64c774dda19 8A63: 이 리소스 크기 조정 정책이 적용되는 리소스의 이름이다.
  9fc83c16652a1304 e38c40e808aafbd7 A23: 지원되는 값은 cpu와 memory이다.
io.k8s.api.core.v1.ContainerResizePolicy/restartPolicy:
- c40e04413e9e932f A49: 지정한 리소스의 크기가 조정될 때 적용할 재시작 정책이다.
  21d8444b56a751ad d1e0da80f195441c A25A2A7: 지정하지 않으면 기본값은 NotRequired이다.
- 4b6f681814d79971 7A60: 지정한 리소스의 크기가 조정될 때 적용할 재시작 정책이다.
  877d5f3039c61941 d1e0da80f195441c A25A2A7: 지정하지 않으면 기본값은 NotRequired이다.
io.k8s.api.core.v1.ContainerRestartRule:
- 7f87a565313d1f4c A8A6A38: 컨테이너 종료를 처리하는 방법을 나타낸다.
io.k8s.api.core.v1.ContainerRestartRule/action:
- 14df3a7550be22a7 A67: 컨테이너 종료 시 요구 사항이 충족되면 수행할 액션을 지정한다.
  2605614bfb2b2db0 e00c0c92dc624af7 A21A27: 허용 값은 컨테이너를 재시작하는 "Restart"뿐이다.
- d1138e2288957d61 74: 컨테이너 종료 시 요구 사항이 충족되면 수행할 액션을 지정한다.
  a01b75a5f1951a01 e00c0c92dc624af7 A21A27: 허용 값은 컨테이너를 재시작하는 "Restart"뿐이다.
io.k8s.api.core.v1.ContainerRestartRule/exitCodes:
- c2654200d8e1291a A44: 컨테이너 종료 시 확인할 종료 코드를 나타낸다.
- f9dc754dc733a80a 4A49: 컨테이너 종료 시 확인할 종료 코드를 나타낸다.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes:
- c44114d4809230b8 A8A6A3A1A3A72: 종료된 컨테이너를 종료 코드에 따라 처리하는 조건을 나타낸다.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/operator:
- 90d49ca62d118adb A73: 컨테이너 종료 코드와 지정한 값 사이의 관계를 나타낸다.
  9ad1fe081ce04dec 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
- e26b1c774af885c5 A75: 'In: 컨테이너 종료 코드가 지정한 값의 집합에 있으면 요구 사항이 충족된다.'
- 8ffbf180fa9936fd A2A78: 'NotIn: 컨테이너 종료 코드가 지정한 값의 집합에 없으면 요구 사항이 충족된다.'
- 4f26840e0a9c28c0 82: 컨테이너 종료 코드와 지정한 값 사이의 관계를 나타낸다.
  b2737b63961aefb0 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/values:
- 20310b1ed8fa40ea A50: 컨테이너 종료 코드와 대조할 값의 집합을 지정한다.
  a5a1494a7c56bad6 33d3cb1429805e8c A23: 요소는 최대 255개까지 허용된다.
- ba9a57e937fe58df 57: 컨테이너 종료 코드와 대조할 값의 집합을 지정한다.
  8763a7a7b9a53702 33d3cb1429805e8c A23: 요소는 최대 255개까지 허용된다.
io.k8s.api.core.v1.ContainerState:
- 5b093e9f97e5288b A8A34: 컨테이너의 여러 상태 중 하나를 나타낸다.
  0198d359120461d7 a46dd47496a6c10f A32: 멤버 중 하나만 지정할 수 있다.
  b310955209643f69 0a355b9dc1964f10 A37A8A4A6: 아무것도 지정하지 않으면 기본값은 ContainerStateWaiting이다.
io.k8s.api.core.v1.ContainerState/running:
- 26bbe482ef52799b A28: 실행 중인 컨테이너의 세부 정보이다.
- aa8f75b2bce5291c 38: 실행 중인 컨테이너의 세부 정보이다.
io.k8s.api.core.v1.ContainerState/terminated:
- ef0303613da6b0f2 A31: 종료된 컨테이너의 세부 정보이다.
- 23a296cb2ad28538 44: 종료된 컨테이너의 세부 정보이다.
io.k8s.api.core.v1.ContainerState/waiting:
- 865b0a44db2481cc A28: 대기 중인 컨테이너의 세부 정보이다.
- 50e3fc0971efaaad 38: 대기 중인 컨테이너의 세부 정보이다.
io.k8s.api.core.v1.ContainerStateRunning:
- 61938837e391a395 A8A4A33: 컨테이너가 실행 중인 상태이다.
io.k8s.api.core.v1.ContainerStateRunning/startedAt:
- 9fd18268298028ad A38: 컨테이너가 마지막으로 (재)시작된 시각이다.
- 38cc204e7a68042f 7A45: 컨테이너가 마지막으로 (재)시작된 시각이다.
io.k8s.api.core.v1.ContainerStateTerminated:
- b7aabdff12b2ec31 A8A4A39: 컨테이너가 종료된 상태이다.
io.k8s.api.core.v1.ContainerStateTerminated/containerID:
- fe1cee23993ea0db A9AA26: '''<type>://<container_id>'' 형식의 컨테이너 ID이다.'
- b0029cf8db129da2 9AA15AA26: '''<type>://<container_id>'' 형식의 컨테이너 ID이다.'
io.k8s.api.core.v1.ContainerStateTerminated/exitCode:
- a39a064082662a3f A45: 컨테이너가 마지막으로 종료되었을 때의 상태 코드이다.
- bce94228bff34557 4A54: 컨테이너가 마지막으로 종료되었을 때의 상태 코드이다.
io.k8s.api.core.v1.ContainerStateTerminated/finishedAt:
- 5cc6b181d02203ea A36: 컨테이너가 마지막으로 종료된 시각이다.
- 53f9920910fe9791 8A43: 컨테이너가 마지막으로 종료된 시각이다.
io.k8s.api.core.v1.ContainerStateTerminated/message:
- dfe24276456e3faf A47: 컨테이너의 마지막 종료에 관한 메시지이다.
io.k8s.api.core.v1.ContainerStateTerminated/reason:
- d0009c8b543f80b2 47: 컨테이너가 마지막으로 종료된 사유를 간략히 나타낸다.
- 660406791c455ff3 42: 컨테이너가 마지막으로 종료된 사유이다.
io.k8s.api.core.v1.ContainerStateTerminated/signal:
- 49710478d7ca95bb A41: 컨테이너가 마지막으로 종료되었을 때의 시그널이다.
io.k8s.api.core.v1.ContainerStateTerminated/startedAt:
- a646d3f92293af75 A48: 컨테이너가 이전에 실행을 시작한 시각이다.
- 4709a0cf8a9d3af4 7A55: 컨테이너가 이전에 실행을 시작한 시각이다.
io.k8s.api.core.v1.ContainerStateWaiting:
- b7d84e7e58800de1 A8A4A33: 컨테이너가 대기 중인 상태이다.
io.k8s.api.core.v1.ContainerStateWaiting/message:
- fce591f91d04ff48 A45: 컨테이너가 아직 실행되지 않은 이유를 설명하는 메시지이다.
io.k8s.api.core.v1.ContainerStateWaiting/reason:
- d762cc3a0bcbfe2a 38: 컨테이너가 아직 실행되지 않은 사유를 간략히 나타낸다.
- 7927eafec022a620 33: 컨테이너가 아직 실행되지 않은 사유이다.
io.k8s.api.core.v1.ContainerStatus:
- 59f63bf54803d828 A8A54: 이 컨테이너의 현재 상태에 관한 세부 정보이다.
io.k8s.api.core.v1.ContainerStatus/allocatedResources:
- 755cd5fd6fd5f73b A8A71: 노드가 이 컨테이너에 할당한 컴퓨트 리소스이다.
  cf0a1920a310ef24 d0f85087ddb66f14 A21A8A8A78: Kubelet은 파드 어드미션에 성공했을 때와 파드 크기 조정 요청을 수락한 후에 이 값을 Container.Resources.Requests 값으로 설정한다.
io.k8s.api.core.v1.ContainerStatus/allocatedResourcesStatus:
- 2961a6ca3b11efcc A8A8A58A2: 이 파드에 할당된 여러 리소스의 상태이다.
io.k8s.api.core.v1.ContainerStatus/containerID:
- 497c906becda3e6c A8AA5AA40: '''<type>://<container_id>'' 형식의 컨테이너 ID이다.'
  6e5002d5aeee00b8 3b79a52d40271a01 A49A12AAAAAA20: '여기서 type은 CRI API의 Version 호출이 반환하는 컨테이너 런타임 식별자이다(예: "containerd").'
io.k8s.api.core.v1.ContainerStatus/image:
- ffe4639a8eca4cb8 A54: 컨테이너에서 실행 중인 이미지의 이름이다.
  37c034752e7dcb42 25246db4a97834d5 A44A2A38: 런타임이 실제로 찾아낸 이미지가 표시되기도 하므로 PodSpec에 지정한 이미지와 일치하지 않을 수 있다.
  109855049933acc0 3b6cabd5b9bbe66c A52: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images.'
io.k8s.api.core.v1.ContainerStatus/imageID:
- 7e1e4fe5608020de A4AA10AA20: 컨테이너 이미지의 ID이다.
  91d7d183f6ffade3 7355cd2ea9c182f8 A7AA19AA19A2A38: 런타임이 실제로 찾아낸 이미지의 ID가 표시되기도 하므로 PodSpec에 지정한 이미지의 ID와 일치하지 않을 수 있다.
io.k8s.api.core.v1.ContainerStatus/lastState:
- 5a85db5315a2a95d A3A10A84: 컨테이너의 마지막 종료 상태로, 비정상 종료와 재시작을 디버깅하는 데 도움이 된다.
  e41f50f874896cf5 213fd16d5a68bbca A53A6A6: 컨테이너가 아직 실행 중이고 RestartCount가 0이면 이 필드는 채워지지 않는다.
- ad14d67aedc1876a 4A84: 컨테이너의 마지막 종료 상태로, 비정상 종료와 재시작을 디버깅하는 데 도움이 된다.
  5fd591f53b89b7b7 213fd16d5a68bbca A53A6A6: 컨테이너가 아직 실행 중이고 RestartCount가 0이면 이 필드는 채워지지 않는다.
io.k8s.api.core.v1.ContainerStatus/name:
- 60999ea7ba0615f4 A6AAAAAAAA39: 컨테이너의 고유한 이름을 나타내는 DNS_LABEL이다.
  205865c228b9d96e 755fca1cd390c4ce A60: 파드의 각 컨테이너 이름은 모든 컨테이너 타입을 통틀어 고유해야 한다.
  2a951aacdfeced78 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.ContainerStatus/ready:
- cee283e09c01083a A67: 컨테이너가 현재 준비성 검사를 통과하고 있는지를 나타낸다.
  371077a27d0b956c a9d3a1c855d11e7c A47: 준비성 프로브가 계속 실행되므로 값은 그 결과에 따라 바뀐다.
  2fc75797b0cdc17a ef9ebe4c82fa03bd A86A11: 준비성 프로브를 지정하지 않으면 컨테이너가 완전히 시작된 후 기본값인 true가 된다(Started 필드 참고).
- 91fdf12cfe575e58 A72: 보통 컨테이너가 트래픽을 받을 준비가 되었는지 판단하는 데 이 값을 사용한다.
io.k8s.api.core.v1.ContainerStatus/resources:
- 2f7d81a72ead5476 A154: 컨테이너가 시작되거나 크기 조정에 성공한 후, 실행 중인 컨테이너에 실제로 적용된 컴퓨트 리소스 요청량과 한도이다.
io.k8s.api.core.v1.ContainerStatus/restartCount:
- 77f884bed950a8d6 A6A53: 컨테이너가 재시작된 횟수이다.
  fbcf684aa951dd29 3cbd50b6e9b3efd1 A125: Kubelet은 이 값이 줄어들지 않고 계속 누적되도록 노력하지만, 노드가 재시작되어 상태가 유실되면 0으로 재설정될 수 있다.
  6f599635be80fee1 a297cba9f4bfe949 A22: 음수가 되는 일은 없다.
io.k8s.api.core.v1.ContainerStatus/started:
- c9aa6b50c3483827 A52A41: 컨테이너가 postStart 라이프사이클 훅을 마치고 스타트업 프로브를 통과했는지를 나타낸다.
  f646a89d7f78e269 6083d1a9b095df60 A40A26: 처음에는 false이며, startupProbe가 성공한 것으로 판정되면 true가 된다.
  aaf754635b8ff04c 8a049f9a6478657e A71: 컨테이너가 재시작되거나 Kubelet이 상태 정보를 일시적으로 잃으면 false로 재설정된다.
  77afe8a35540fecc c96b4a1462e94081 A35: 두 경우 모두 스타트업 프로브가 다시 실행된다.
  77f4d9f4157557c5 063d05c3fd029d6e A24A53A17: startupProbe가 정의되어 있지 않고 컨테이너가 실행 중이며 postStart 라이프사이클 훅을 통과했으면 항상 true이다.
  58710873502b011b 992fa29745de40b9 A38: null 값은 false와 동일하게 취급해야 한다.
io.k8s.api.core.v1.ContainerStatus/state:
- 18d41d4e22f55d37 A50: 컨테이너의 현재 상태에 관한 세부 정보이다.
io.k8s.api.core.v1.ContainerStatus/stopSignal:
- 1642026ebac4eed3 A3A50: 이 컨테이너에 실제로 적용되는 중지 시그널이다.
io.k8s.api.core.v1.ContainerStatus/user:
- bf3a2be3545c27d5 A84: 컨테이너의 첫 번째 프로세스에 처음 부여된 사용자 신원 정보이다.
io.k8s.api.core.v1.ContainerStatus/volumeMounts:
- 0e023f9a2765f67f A19: 볼륨 마운트의 상태이다.
- fa0d78c794cdaab1 6A38: 볼륨 마운트의 상태이다.
io.k8s.api.core.v1.ContainerUser:
- a0e62c6f54f8ca2f A8A36: 사용자 신원 정보이다.
io.k8s.api.core.v1.ContainerUser/linux:
- f651beaf06be70ad A83A4: 리눅스에서 컨테이너의 첫 번째 프로세스에 처음 부여된 사용자 신원 정보이다.
  2babd1df8a8f33d7 de507836a1e175b1 A79: 프로세스에 충분한 권한이 있으면 실행 도중에 실제 신원이 바뀔 수 있다.
io.k8s.api.core.v1.DaemonEndpoint:
- e9dd6bcd294ca0c1 A5A38A13: 데몬 엔드포인트 하나의 정보를 담는다.
io.k8s.api.core.v1.DaemonEndpoint/Port:
- 16ddb12b938051c0 A27: 해당 엔드포인트의 포트 번호이다.
io.k8s.api.core.v1.DownwardAPIProjection:
- 763a509badf0295a A17AAA37: 프로젝티드 볼륨에 프로젝션할 다운워드 API 정보를 나타낸다.
  b348680039bec4be 7e2d97d2ff49b6e1 A33AAA33: 참고로 기본 모드가 없다는 점을 제외하면 downwardAPI 볼륨 소스와 동일하다.
io.k8s.api.core.v1.DownwardAPIProjection/items:
- f6c07c761eed1547 A13A7AAAA9: DownwardAPIVolume 파일 목록이다.
io.k8s.api.core.v1.DownwardAPIVolumeFile:
- 6fb0790b711683e5 A7AAAA5A60: 파드 필드를 담는 파일을 생성하는 데 필요한 정보를 나타낸다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/fieldRef:
- 0f2400bc0e6fde2c A7A72: '필수: 파드의 필드를 선택한다. annotations, labels, name, namespace, uid만 지원된다.'
- 082e15bd42d89dff 5A75A7: 파드의 필드를 선택한다. annotations, labels, name, namespace, uid만 지원된다. 필수이다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/mode:
- e2931f2ed8d65bde A98: '선택 사항: 이 파일의 권한을 설정하는 모드 비트이며, 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.'
  dbb2812e3353fb95 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  44fa142e97bb32da f8714759f6e953c9 A29A13: 지정하지 않으면 볼륨의 defaultMode가 사용된다.
  8b3c1d9e19366cd1 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
- c98412434f06a210 105: '선택 사항: 이 파일의 권한을 설정하는 모드 비트이며, 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.'
  f92deca627a6fab7 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  1c13f6cc33a34eec f8714759f6e953c9 A29A13: 지정하지 않으면 볼륨의 defaultMode가 사용된다.
  5072174b3a022b50 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/path:
- f330fb1af91cc29c A7A44: '필수: 생성할 파일의 상대 경로 이름이다.'
  03331dabceff8658 a400544d8f608be0 A32: 절대 경로여서는 안 되며 '..' 경로를 포함해서도 안 된다.
  b3196d5f2c8176f3 e7d7b75e961601dd A15: utf-8로 인코딩되어야 한다.
  2c8596a41611c0f3 0ab6de17477410cf A44: 상대 경로의 첫 번째 항목은 '..'으로 시작해서는 안 된다.
- c1e7bf419b4edb9b 45: 생성할 파일의 상대 경로 이름이다.
  7d80156ac0125757 a400544d8f608be0 A32: 절대 경로여서는 안 되며 '..' 경로를 포함해서도 안 된다.
  dc1b91d9086856f3 e7d7b75e961601dd A15: utf-8로 인코딩되어야 한다.
  2016687e0c86dbcf 0ab6de17477410cf A44: 상대 경로의 첫 번째 항목은 '..'으로 시작해서는 안 된다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/resourceFieldRef:
- 8e86bf27c06d91b6 A129: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청량(limits.cpu, limits.memory, requests.cpu, requests.memory)만 지원된다.
- b72e07c267061089 8A4A132: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청량(limits.cpu, limits.memory, requests.cpu, requests.memory)만 지원된다.
io.k8s.api.core.v1.DownwardAPIVolumeSource:
- 48be30a1442ebe1c A7AAAA5A40AAA4: 다운워드 API 정보가 담긴 볼륨을 나타낸다.
  f34a80a5ac6f26c9 abccd6f531c68291 A7AAA36AAA14: 다운워드 API 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.DownwardAPIVolumeSource/defaultMode:
- 1eb67b7c5dcdb851 A43: '선택 사항: 생성되는 파일에 기본적으로 사용할 모드 비트이다.'
  db54e1f77aa9f02a 1406b591c1378b9a A6A58: 이 값으로 파일의 기본 권한을 설정한다.
  0ca083361b88158c 35cc91b819e96597 A52: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  d9953add3576092e 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  1cd57e8dafa59bf7 3dd51031ea17b6cb A9: 기본값은 0644이다.
  8e60990c9dcf6c0e c2fb94deb0e576b9 A50: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  c752749ef16bf10e cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
- fa4187df730777aa 7A41: 생성되는 파일에 기본적으로 사용할 모드 비트이다.
  6bf477b830ce6f2a 1406b591c1378b9a A6A58: '선택 사항: 생성되는 파일의 기본 권한을 설정하는 데 사용된다.'
  45b1acf5ba7d6046 35cc91b819e96597 A52: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  4faa082453b7b84e 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  3d307d6166fc23ab 3dd51031ea17b6cb A9: 기본값은 0644이다.
  6a28c350d78b77b2 c2fb94deb0e576b9 A50: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  15db87abdab119e6 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.DownwardAPIVolumeSource/items:
- 514b0e70f18874fa A21AAA10: 다운워드 API 볼륨 파일 목록이다.
io.k8s.api.core.v1.EmptyDirVolumeSource:
- ad5aa3dd3e81ce73 A32: 파드의 빈 디렉터리를 나타낸다.
  f07df8baf7640820 d989d40e75b34b8e A49AAA14: 빈 디렉터리 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.EmptyDirVolumeSource/medium:
- 21aae9ca3607ce98 62: 이 디렉터리에 사용할 스토리지 매체의 타입이다.
  09211f9913288bf0 75eaad761a0f2d6f A47: 기본값은 ""이며, 노드의 기본 매체를 사용한다는 의미이다.
  7767a9c41dffbf58 cd2c505c2e018dc4 A27A5: 빈 문자열(기본값) 또는 Memory여야 한다.
  84fef989f977c854 f5822aa409e101e3 A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EmptyDirVolumeSource/mode:
- 2db39ed7552fe954 41A30: 'emptyDir 디렉터리의 권한 비트를 숫자 표기법(예: 0755, 01777)으로 지정한다.'
  d2f1f68af9a7fac4 87bc6a0a78b06e8c A21: 0000에서 01777 사이의 값이어야 한다.
  134408a9cab581fb 9e1e56b984485503 A23: 지정하지 않으면 기본값은 0777이다.
  46ecfb8d200c3728 5c7de112f0bd69de A63A4: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있다.
  45a0c091feb767a7 544741baf80e94cf A3A20A47: fsGroup을 지정하면 fsGroup 권한이 여기에 지정한 모드보다 우선한다.
  5f5fea22f53716ec c07e0fe791a264c7 A21A6: 이 필드는 윈도우에서는 아무 효과가 없다.
  3af165600edd43a6 58cac66853ed10b3 A26A4A2A5A25: 알파 필드이며 EmptyDirVolumeMode 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.EmptyDirVolumeSource/sizeLimit:
- 6eed47d94bfba13b 4A49A4A8: 이 EmptyDir 볼륨에 필요한 로컬 스토리지의 총량이다.
  d5b2e7c741d64ab7 86fc6726a9c0cf4c A42: 크기 한도는 메모리 매체에도 적용된다.
  61ae24ce2d807973 df8193d6a04ccf93 A28A4A34A3A61: 메모리를 매체로 쓰는 EmptyDir의 최대 사용량은 여기에 지정한 SizeLimit과 파드에 있는 모든 컨테이너의 메모리 한도 합계 중 작은 값이다.
  59bd4a8ccd8182e4 9b8a87a9b544c86f A47: 기본값은 nil이며, 한도가 정의되지 않았다는 의미이다.
  fe67030f76c47d5f f5822aa409e101e3 A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EndpointAddress:
- 1416575c616966d0 A7A33AA7: IP 주소 하나를 나타내는 튜플이다.
  95bc262385c2d601 dd214636059ff1e2 A9A3AAA15: '사용 중단: 이 API는 v1.33부터 사용 중단되었다.'
- 1416575c616966d0 A7A33AA7: IP 주소 하나를 나타내는 튜플이다.
io.k8s.api.core.v1.EndpointAddress/hostname:
- e3ad8d889f2000cd A2A21: 이 엔드포인트의 호스트네임이다.
io.k8s.api.core.v1.EndpointAddress/ip:
- b78e47ba333b5e46 A2AA14: 이 엔드포인트의 IP이다.
  f0f1fcbb00c580be f323249f119cc290 A54: 루프백(127.0.0.0/8 또는 ::1), 링크 로컬(169.254.0.0/16 또는 fe80::/10), 링크 로컬 멀티캐스트(224.0.0.0/24 또는 ff02::/16) 주소는 사용할 수 없다.
io.k8s.api.core.v1.EndpointAddress/nodeName:
- 578b93460e871815 A7A22: '선택 사항: 이 엔드포인트를 호스팅하는 노드이다.'
  3ba8fe8abcd124a3 35c9c61f016f1d44 A44: 노드의 로컬 엔드포인트를 판별하는 데 사용할 수 있다.
io.k8s.api.core.v1.EndpointAddress/targetRef:
- 96cdff4953000448 A36: 엔드포인트를 제공하는 오브젝트를 참조한다.
io.k8s.api.core.v1.EndpointPort:
- c9387aa0e602c477 A7A35: 포트 하나를 나타내는 튜플이다.
  a94dda4fca399d68 dd214636059ff1e2 A9A3AAA15: '사용 중단: 이 API는 v1.33부터 사용 중단되었다.'
- c9387aa0e602c477 A7A35: 포트 하나를 나타내는 튜플이다.
io.k8s.api.core.v1.EndpointPort/name:
- 0854a9468234d97e A16: 이 포트의 이름이다.
  7300a7ebe4ca0f84 19dfe31571546ee1 A42A6A3: 대응하는 ServicePort의 'name' 필드와 일치해야 한다.
  a7624d7a409d015c df975193e4f69aaf A6AAAAAAAA: DNS_LABEL이어야 한다.
  91f29ee7376f3a66 b5f80c77bc759764 A29: 정의된 포트가 하나일 때만 생략할 수 있다.
io.k8s.api.core.v1.EndpointPort/port:
- dfecbf00ac62b5c7 A25: 엔드포인트의 포트 번호이다.
io.k8s.api.core.v1.EndpointPort/protocol:
- 1c6ae3a7598228eb A2AA19: 이 포트의 IP 프로토콜이다.
  0c59b93fe0ada01d 7f89963190506dcb A5AAAAAA2AAAA: UDP, TCP 또는 SCTP여야 한다.
  8918e654ea840914 9ffe818fc107bf8e A8AAA: 기본값은 TCP이다.
io.k8s.api.core.v1.EndpointSubset:
- a57aa7d011f5b6df A7A45: 포트 집합이 같은 주소의 그룹이다.
  1067377802b17148 c84eabf703890c32 A29A17A9A4: 이 그룹을 개별 엔드포인트로 펼치면 데카르트 곱 Addresses x Ports가 된다.
  a416f9c1c58ad4d7 0719f194e222929c A14: 예를 들어 다음과 같은 값이 있다고 하자.
- dfdc42d86f680b9a A38: 이때 엔드포인트 집합은 다음과 같이 볼 수 있다.
- dd214636059ff1e2 A9A3AAA15: '사용 중단: 이 API는 v1.33부터 사용 중단되었다.'
io.k8s.api.core.v1.EndpointSubset/addresses:
- 3fe75f3aa7d1ca50 AA54: 관련 포트를 제공하며 준비된 것으로 표시된 IP 주소이다.
  ca46e8a990f662e6 10feb42a2faa59a4 A70: 이 엔드포인트는 로드 밸런서와 클라이언트가 안전하게 사용할 수 있다고 보면 된다.
io.k8s.api.core.v1.EndpointSubset/notReadyAddresses:
- 21f155664d2390c6 AA169: 관련 포트를 제공하지만 현재 준비된 것으로 표시되지 않은 IP 주소로, 아직 시작이 끝나지 않았거나 최근에 준비성 검사 또는 활성 검사에 실패한 경우가 이에 해당한다.
io.k8s.api.core.v1.EndpointSubset/ports:
- 4c0160cf83a0b961 A31AA9: 관련 IP 주소에서 사용 가능한 포트 번호이다.
io.k8s.api.core.v1.Endpoints:
- 6637cd12b82d13bb A61: Endpoints는 실제 서비스를 구현하는 엔드포인트의 모음이다.
  77a805c97c03be7b 50d858e0985ecc7f A6: '예:'
- 5dd7ec193776996f A17AAA36A14: Endpoints는 레거시 API이며 서비스의 일부 기능에 관한 정보는 담지 않는다.
  54ae87c75214d051 c0db7f4aaaa08bbb A12A7A31A15: 서비스 엔드포인트의 전체 정보가 필요하면 discoveryv1.EndpointSlice를 사용한다.
- dd214636059ff1e2 A9A3AAA15: '사용 중단: 이 API는 v1.33부터 사용 중단되었다.'
  d4bd7ba405ad878f 775926acda65916c A12A7A4: discoveryv1.EndpointSlice를 사용한다.
io.k8s.api.core.v1.Endpoints/subsets:
- 056595513fea6f3e A41: 전체 엔드포인트 집합은 모든 부분 집합의 합집합이다.
  601c1dcc8ad0e418 1b198feaaa785405 A42AA10: 주소는 공유하는 IP를 기준으로 부분 집합에 나뉘어 들어간다.
  a800fc348bf32b2c a8e663be891da2b0 A181: 한 주소에 포트가 여러 개 있고 (서로 다른 컨테이너의 포트여서) 일부는 준비되고 일부는 준비되지 않았으면, 그 주소는 포트별로 서로 다른 부분 집합에 표시된다.
  fbe5211a29372ac5 b8697286fac81aaf A24A11A2A4A23: 한 주소가 같은 부분 집합의 Addresses와 NotReadyAddresses에 동시에 나타나는 일은 없다.
  2419298f97a915fb d23189876d2502d1 A42: 서비스를 구성하는 주소와 포트의 집합이다.
io.k8s.api.core.v1.EndpointsList:
- 0fd1a2570e5951f0 A8A21: Endpoints 목록이다.
  c2344b32231af4d3 dd214636059ff1e2 A9A3AAA15: '사용 중단: 이 API는 v1.33부터 사용 중단되었다.'
- 0fd1a2570e5951f0 A8A21: Endpoints 목록이다.
io.k8s.api.core.v1.EndpointsList/items:
- b55d3b75eb1405c8 A14: Endpoints 목록이다.
io.k8s.api.core.v1.EnvFromSource:
- 9dd57070614ccb07 A2A3A32A5A5A6: 컨피그맵 또는 시크릿 집합의 소스를 나타낸다.
- d9644e8e39be7428 A2A3A32A5A3: 컨피그맵 집합의 소스를 나타낸다.
io.k8s.api.core.v1.EnvFromSource/configMapRef:
- ee5e3c78b21e6e6a A2A5A14: 값을 가져올 컨피그맵이다.
- 33c6cacd186094f2 6A2A7A5A14: 값을 가져올 컨피그맵이다.
io.k8s.api.core.v1.EnvFromSource/prefix:
- a387d6f84a6c3974 A54: 각 환경 변수의 이름 앞에 붙일 텍스트이며 선택 사항이다.
  4830734b01effd40 8493505dcfc69dc2 A23AAAAA16: 출력 가능한 ASCII 문자는 '='를 제외하고 모두 사용할 수 있다.
- a387d6f84a6c3974 A54: 각 환경 변수의 이름 앞에 붙일 텍스트이며 선택 사항이다.
  15576ad89e25d9f0 b1ace7479ff9856d A6AAAAAAAAAAA: C_IDENTIFIER여야 한다.
- 3ce96f642122f213 A42A5A2: 컨피그맵의 각 키 앞에 붙일 식별자이며 선택 사항이다.
  db9e2203735c3242 b1ace7479ff9856d A6AAAAAAAAAAA: C_IDENTIFIER여야 한다.
- 2c50652e2217a566 58: 각 환경 변수의 이름 앞에 붙일 텍스트이다.
  5f40f1a9c5b9c14d 8493505dcfc69dc2 A23AAAAA16: 출력 가능한 ASCII 문자는 '='를 제외하고 모두 사용할 수 있다.
io.k8s.api.core.v1.EnvFromSource/secretRef:
- 056225030d5ba541 A2A17: 값을 가져올 시크릿이다.
- 879158e925b98670 6A7A17: 값을 가져올 시크릿이다.
io.k8s.api.core.v1.EnvVar:
- f8b4fa7208638665 A2A43A8: 컨테이너에 있는 환경 변수를 나타낸다.
io.k8s.api.core.v1.EnvVar/name:
- f4bdcd1ad6125a18 A27: 환경 변수의 이름이다.
  24202d7a3c5cf668 8493505dcfc69dc2 A23AAAAA16: 출력 가능한 ASCII 문자는 '='를 제외하고 모두 사용할 수 있다.
- f4bdcd1ad6125a18 A27: 환경 변수의 이름이다.
  768f2fb30d8cab1a b1ace7479ff9856d A6AAAAAAAAAAA: C_IDENTIFIER여야 한다.
- dcc49a19e5aad0e7 37: 환경 변수의 이름이다.
  1b4f9e926439ae12 8493505dcfc69dc2 A23AAAAA16: 출력 가능한 ASCII 문자는 '='를 제외하고 모두 사용할 수 있다.
io.k8s.api.core.v1.EnvVar/value:
- e393ca331fbfa5fa A17AAAAAAA103: 변수 참조 $(VAR_NAME)은 컨테이너에서 먼저 정의한 환경 변수나 서비스 환경 변수의 값으로 치환된다.
  f7a402d3b1e8063e 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  b62d9217313b7a40 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  4156eeb8faeaca2e 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  52d29f20bf2639d0 cc460d215555efdc A9: 기본값은 ""이다.
- f69145e581718681 39: 환경 변수의 값이다.
  f60f5fdad847842b e393ca331fbfa5fa A17AAAAAAA103: 변수 참조 $(VAR_NAME)은 컨테이너에서 먼저 정의한 환경 변수나 서비스 환경 변수의 값으로 치환된다.
  052503df6900d16e 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  669844e9ef28e411 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  cc3d38f69696fc1c 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  fd1e72b4798e4a3e cc460d215555efdc A9: 기본값은 ""이다.
io.k8s.api.core.v1.EnvVar/valueFrom:
- b5ff4f604e2bda40 A36: 환경 변수 값의 소스이다.
  15702df8cf7811ce 00d78d9617d95467 A28: value가 비어 있지 않으면 사용할 수 없다.
- 010e2e630a93ce60 5A45: 환경 변수 값의 소스이다.
  a4a90ce6ffc7a138 00d78d9617d95467 A28: value가 비어 있지 않으면 사용할 수 없다.
io.k8s.api.core.v1.EnvVarSource:
- 98d19997e32dac49 A2A2A37A2A2: EnvVar 값의 소스를 나타낸다.
io.k8s.api.core.v1.EnvVarSource/configMapKeyRef:
- 3cf6285425bca3ef A13A5A2: 컨피그맵의 키를 선택한다.
- f5edc3bba8c734eb 6A2A2A16A5A2: 컨피그맵의 키를 선택한다.
io.k8s.api.core.v1.EnvVarSource/fieldRef:
- 3da60572a8fa8753 A71AAA19AAA8A14A6A13AA9AA9AA1: 파드의 필드를 선택한다. metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs를 지원한다.
- fb02a216454b8d40 5A74AAA19AAA8A14A6A13AA9AA9AA1: 파드의 필드를 선택한다. metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs를 지원한다.
io.k8s.api.core.v1.EnvVarSource/fileKeyRef:
- f141d2a8c04833d6 A3A2A25: env 파일의 키를 선택한다.
  cb1bb2f4ddc5bb23 5f9586d1e2f5e59f A10A2A26: EnvFiles 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.EnvVarSource/resourceFieldRef:
- be13ea8e13824855 A175: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청량(limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory, requests.ephemeral-storage)만 지원된다.
- d5fdb27852513838 8A4A178: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청량(limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory, requests.ephemeral-storage)만 지원된다.
io.k8s.api.core.v1.EnvVarSource/secretKeyRef:
- fe6e277bd43fee92 A37: 파드의 네임스페이스에 있는 시크릿의 키를 선택한다.
- fcbcdafe889fc307 6A2A40: 파드의 네임스페이스에 있는 시크릿의 키를 선택한다.
io.k8s.api.core.v1.EphemeralContainer:
- 7fec7e8e884c410d A1A8A54A43: 사용자가 디버깅 같은 작업을 직접 수행하려 할 때 기존 파드에 일시적으로 추가할 수 있는 컨테이너이다.
  a666c18dbdffe411 c88cffd621354d65 A98A22: 임시 컨테이너는 리소스나 스케줄링을 보장받지 못하며, 실행이 끝나거나 파드가 제거 또는 재시작되어도 다시 시작되지 않는다.
  2dcadcd1f41d1072 9678d333b977ea7f A18A33A31: 임시 컨테이너 때문에 파드가 할당받은 리소스를 초과하면 Kubelet이 파드를 축출할 수 있다.
- 4b4c60ab2b20e5e3 A72A2: 임시 컨테이너를 추가하려면 기존 파드의 ephemeralcontainers 하위 리소스를 사용한다.
  296b389a73c91195 cbb5300402240ad4 A44: 임시 컨테이너는 제거하거나 재시작할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/args:
- 255a55c9e1cb2304 A23: 진입점에 전달할 인자이다.
  fed52c9353a6f76b 00e15c420dd7da32 A8AAA25: 지정하지 않으면 이미지의 CMD가 사용된다.
  3a1fdb821093498b 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  5808406d0efcfd72 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  e947fb197867b474 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  70eb2607fb7f2560 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  fcccbd0323afc4ce d2ca280e92af802b A14: 업데이트할 수 없다.
  1341d7c37439d8fe 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- d781088dbe15958f 34: 진입점에 전달할 인자이다.
  b5301b210512a871 00e15c420dd7da32 A8AAA25: 지정하지 않으면 이미지의 CMD가 사용된다.
  ec255fffd56e7806 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  6fb18042e1bfda06 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  93a89756906d2b0f 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  95ef7ad7544b4250 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  e49c8838cd790907 d2ca280e92af802b A14: 업데이트할 수 없다.
  61c2908864a0528e 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/command:
- f0a358a49e22cba0 A14: 진입점 배열이다.
  9fa4ed78f5175d7c 1096136a63d9b09b A22: 셸 안에서 실행되지 않는다.
  f10e33859caea55c 66dde5f777fb3b5c A8AAAAAAAAAA25: 지정하지 않으면 이미지의 ENTRYPOINT가 사용된다.
  187c4813be95b5f5 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  bad4b67f047d777d 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  394f96c81e4c38dd 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  e0c13a31201c0c47 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  a5f9c2d89030ac1c d2ca280e92af802b A14: 업데이트할 수 없다.
  2039b5481b46a06f 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- 4586e61e9a48701f 27: 진입점 배열이다.
  4ea3d427c05d9b15 1096136a63d9b09b A22: 셸 안에서 실행되지 않는다.
  48a8be5526d64328 66dde5f777fb3b5c A8AAAAAAAAAA25: 지정하지 않으면 이미지의 ENTRYPOINT가 사용된다.
  b633855f8c81327c 745cfe46bc49d925 A17AAAAAAA40: 변수 참조 $(VAR_NAME)은 컨테이너의 환경 변수 값으로 치환된다.
  6f337ad1fdd3adb7 20a433a2d5d47eb8 A69: 변수를 찾을 수 없으면 입력 문자열의 참조는 그대로 남는다.
  d2bd50a0da2d8c3f 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: $$는 $ 하나로 바뀌므로 $(VAR_NAME) 구문을 이스케이프할 수 있다(즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다).
  f89953cb77ffebf5 6856bfd02a9073fa A76: 이스케이프된 참조는 변수의 존재 여부와 관계없이 치환되지 않는다.
  1fcf1b42d8fcc1c5 d2ca280e92af802b A14: 업데이트할 수 없다.
  d47507bf69e13c7d 93484592f573b2d8 A107: '자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/hostCgroupNamespace:
- a817d10e0a5fe89b 4A5A42: 임시 컨테이너에는 hostCgroupNamespace를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/image:
- 047d09559619eeaf A17: 컨테이너 이미지 이름이다.
  e5f309fb2544143e 3b6cabd5b9bbe66c A52: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images'
- d66ecd1035fd26b5 28: 컨테이너 이미지 이름이다.
  3ffed7e6c46a9baf 3b6cabd5b9bbe66c A52: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images'
io.k8s.api.core.v1.EphemeralContainer/lifecycle:
- 590a5a3bd82b67d1 A42: 임시 컨테이너에는 라이프사이클을 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/livenessProbe:
- c9dfcc8b3facaffc A40: 임시 컨테이너에는 프로브를 설정할 수 없다.
- 1183bb686a6576a2 8A38: 임시 컨테이너에는 livenessProbe를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/name:
- ee57058433cfe2c0 A38AAAAAAAA: 임시 컨테이너의 이름이며 DNS_LABEL 형식으로 지정한다.
  d3852468ed3917f6 acac1c508d16b752 A73: 이 이름은 일반 컨테이너, 초기화 컨테이너, 임시 컨테이너를 통틀어 고유해야 한다.
io.k8s.api.core.v1.EphemeralContainer/ports:
- 562d73bbb1f63c42 A39: 임시 컨테이너에는 포트를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/readinessProbe:
- 8cfff41fad9032ce 9A38: 임시 컨테이너에는 readinessProbe를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/resizePolicy:
- 63e0769a6561c420 A35: 컨테이너의 리소스 크기 조정 정책이다.
- 0016e7ee3249c812 6A46: 컨테이너의 리소스 크기 조정 정책이다.
io.k8s.api.core.v1.EphemeralContainer/resources:
- 73deb3f7229a7ae6 A43: 임시 컨테이너에는 리소스를 설정할 수 없다.
  04cefeac366e1938 41aac8b07277203b A59: 임시 컨테이너는 파드에 이미 할당된 리소스 중 남는 것을 사용한다.
io.k8s.api.core.v1.EphemeralContainer/restartPolicy:
- e62285b3d7119879 A78: 파드 안에서 재시작 동작을 컨테이너별로 관리하는 정책이다.
  8ff3a25e82b7f5db 1db0c092a48cfaa9 A41: 임시 컨테이너에는 이 필드를 설정할 수 없다.
- e62285b3d7119879 A78: 파드 안에서 재시작 동작을 컨테이너별로 관리하는 정책이다.
  539f07691cd81180 90fe4c9f8580a5be A32: 초기화 컨테이너에만 설정할 수 있다.
  0ab40c1ddaa79b2f 1db0c092a48cfaa9 A41: 임시 컨테이너에는 이 필드를 설정할 수 없다.
- 0086b03672732aff 7A89: 파드 안에서 재시작 동작을 컨테이너별로 관리하는 정책이다.
  aae1ab82f06bac52 1db0c092a48cfaa9 A41: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/restartPolicyRules:
- 3dae59d6b3306f30 A80: 컨테이너가 종료되었을 때 재시작할지 판단하는 데 쓰는 규칙 목록이다.
  7dc97b9b6aed8edb 1db0c092a48cfaa9 A41: 임시 컨테이너에는 이 필드를 설정할 수 없다.
- c83f7d4672041e15 7A5A85: 컨테이너가 종료되었을 때 재시작할지 판단하는 데 쓰는 규칙 목록이다.
  f5e14e29e0d07cb3 1db0c092a48cfaa9 A41: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/securityContext:
- 6dbf49fa73997e90 A7A7A67: '선택 사항: 임시 컨테이너를 실행할 때 적용할 보안 옵션을 정의한다.'
  082bb3d1f68dbc5b b78bc40dedfb7478 A15A7A35A2A7A6: 설정하면 SecurityContext의 필드가 PodSecurityContext의 해당 필드보다 우선한다.
- de7f70f7c5e228e1 8A16A7A67: '선택 사항: 임시 컨테이너를 실행할 때 적용할 보안 옵션을 정의한다.'
  5058efbd47ed621d b78bc40dedfb7478 A15A7A35A2A7A6: 설정하면 SecurityContext의 필드가 PodSecurityContext의 해당 필드보다 우선한다.
io.k8s.api.core.v1.EphemeralContainer/startupProbe:
- 141f6e9becb476f3 7A38: 임시 컨테이너에는 startupProbe를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/targetContainerName:
- a82e5dd76ebc3ba5 A29A2A36: PodSpec의 컨테이너 중 이 임시 컨테이너가 대상으로 삼을 컨테이너의 이름이다.
  6f21f98ec9f6a8f8 3fb1684c09fcc3c5 A44AAAAAA18: 설정하면 임시 컨테이너는 대상 컨테이너의 네임스페이스(IPC, PID 등)에서 실행된다.
  bb09785e511aef24 e813b2941f6c827d A64A6: 설정하지 않으면 임시 컨테이너는 파드 명세에 구성된 네임스페이스를 사용한다.
- a858e3c19536e30d A52: 컨테이너 런타임이 이 기능을 지원해야 한다.
  339dc432f8231dc4 6dc0c8b1958cd7f7 A85: 대상 네임스페이스를 지정하는 기능이 없는 런타임에서 이 필드를 설정했을 때의 동작은 정의되어 있지 않다.
- 47fa4e81c6b346e2 6A8A33A2A36: PodSpec의 컨테이너 중 이 임시 컨테이너가 대상으로 삼을 컨테이너의 이름이다.
  f1bce5848fa83644 3fb1684c09fcc3c5 A44AAAAAA18: 설정하면 임시 컨테이너는 대상 컨테이너의 네임스페이스(IPC, PID 등)에서 실행된다.
  33a1fdad6005b126 e813b2941f6c827d A64A6: 설정하지 않으면 임시 컨테이너는 파드 명세에 구성된 네임스페이스를 사용한다.
io.k8s.api.core.v1.EphemeralContainer/volumeMounts:
- 1432605d4d9afa88 A43: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  d2d67150bf9445df 15655222e7f97614 A47: 임시 컨테이너에는 하위 경로 마운트가 허용되지 않는다.
  8076a700de14e138 d2ca280e92af802b A14: 업데이트할 수 없다.
- 57c7767b2919a969 6A55: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  6bb7681400ac9112 15655222e7f97614 A47: 임시 컨테이너에는 하위 경로 마운트가 허용되지 않는다.
  940b85958a9d452c d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/workingDir:
- f8672268e4d66d56 7A33: 컨테이너의 작업 디렉터리이다.
  824037c8e0b34b8f f3073f35f0e705e7 A91: 지정하지 않으면 컨테이너 런타임의 기본값이 사용되며, 이 기본값은 컨테이너 이미지에 구성되어 있을 수 있다.
  6145589ec59670cc d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.EphemeralVolumeSource:
- 5d3f11cb128b80ce A61: 일반 스토리지 드라이버가 처리하는 임시 볼륨을 나타낸다.
io.k8s.api.core.v1.EphemeralVolumeSource/volumeClaimTemplate:
- 8158e531e4261bd2 A28AAA20A16A8A5A34AAA5AAA31A11AAA54A2A3A16A63AAA17: '볼륨 프로비저닝에 필요한 별도의 PVC를 생성하는 데 사용된다. 이 EphemeralVolumeSource를 포함하는 파드가 PVC의 소유자가 된다. 즉, PVC는 파드와 함께 삭제된다. PVC의 이름은 `<pod name>-<volume name>`이 되며, 여기서 `<volume name>`은 `PodSpec.Volumes` 배열 항목의 이름이다. 이어 붙인 이름이 PVC 이름으로 유효하지 않으면(예: 너무 긴 경우) 검증 과정에서 파드가 거부된다.'
- bbe4d3d6d4770a95 A9AAA94: 관련 없는 볼륨을 실수로 사용하지 않도록, 같은 이름의 PVC가 이미 있더라도 파드의 소유가 아니면 파드에 사용하지 *않는다*.
  3508956407b0f646 309b12b41be247bb A43AAA9: 이 경우 관련 없는 PVC가 제거될 때까지 파드가 시작되지 않는다.
  b11c713fb412cd6a c52b387d333f1324 A16AAA26AAA56: 이렇게 미리 생성된 PVC를 파드가 사용하게 하려면, 파드가 생성된 후에 PVC를 업데이트하여 그 파드를 가리키는 소유자 참조를 추가해야 한다.
  5c5e7a00977a7ac0 98b1682f63abb50f A87: 보통은 이럴 필요가 없지만, 손상된 클러스터를 수동으로 재구성할 때 유용할 수 있다.
- 20809946ee95e3e2 A42A14AAA21: 이 필드는 읽기 전용이며, PVC가 생성된 후에는 쿠버네티스가 PVC를 변경하지 않는다.
- 5aa4a8dc38fd106b A19: 필수이며 nil이어서는 안 된다.
- 759c2da27dfeb213 6A4A36AAA20A16A8A5A34AAA5AAA31A11AAA54A2A3A16A63AAA17: '볼륨 프로비저닝에 필요한 별도의 PVC를 생성하는 데 사용된다. 이 EphemeralVolumeSource를 포함하는 파드가 PVC의 소유자가 된다. 즉, PVC는 파드와 함께 삭제된다. PVC의 이름은 `<pod name>-<volume name>`이 되며, 여기서 `<volume name>`은 `PodSpec.Volumes` 배열 항목의 이름이다. 이어 붙인 이름이 PVC 이름으로 유효하지 않으면(예: 너무 긴 경우) 검증 과정에서 파드가 거부된다.'
io.k8s.api.core.v1.Event:
- 7fad34821c256a52 A43: 이벤트(Event)는 클러스터 어딘가에서 일어난 일을 보고한다.
  0d270e8741abada0 a33aa2c963c6ecd2 A69: 이벤트는 보존 기간이 제한되어 있으며, 트리거와 메시지는 시간이 지나면서 달라질 수 있다.
  369e6316220002fd 2e07b6044c6f2d35 A56A82A5: 이벤트 소비자는 특정 Reason의 이벤트가 발생하는 시점이 늘 같은 트리거로 결정된다거나 그 Reason의 이벤트가 앞으로도 계속 존재한다고 가정해서는 안 된다.
  1768e4f34bb1b076 faad5dea342e56c6 A59: 이벤트는 가능한 범위에서 제공되는 참고용 보조 데이터로 취급해야 한다.
io.k8s.api.core.v1.Event/action:
- 2aa54fa79fe37008 A37A14: Regarding 오브젝트와 관련하여 수행했거나 실패한 액션이다.
- 85dc7f4842613eae 46A14: Regarding 오브젝트와 관련하여 수행했거나 실패한 액션이다.
io.k8s.api.core.v1.Event/count:
- f4b07ae65108eb1f A35: 이 이벤트가 발생한 횟수이다.
- bfcf60045fd6c12d 43: 이 이벤트가 발생한 횟수이다.
io.k8s.api.core.v1.Event/eventTime:
- 8e5ee2026ab43351 A11A20: 이 이벤트가 처음 관측된 시각이다.
io.k8s.api.core.v1.Event/firstTimestamp:
- d2c3bf007117fcf5 A37: 이벤트가 처음 기록된 시각이다.
  8d86c9964a933bf5 2997f86bb96046d0 A22A3A3: (서버가 수신한 시각은 TypeMeta에 있다.)
- 28978b027256e809 5A48: 이벤트가 처음 기록된 시각이다.
  70a73d1768fa1134 2997f86bb96046d0 A22A3A3: (서버가 수신한 시각은 TypeMeta에 있다.)
io.k8s.api.core.v1.Event/involvedObject:
- c5f254c423841209 A28: 이 이벤트의 대상 오브젝트이다.
- f153c5f57d897162 8A36: 이 이벤트의 대상 오브젝트이다.
io.k8s.api.core.v1.Event/lastTimestamp:
- 563a8776a7c750c0 A58: 이 이벤트가 발생했다고 마지막으로 기록한 시각이다.
- e3fea19618b4ac43 4A69: 이 이벤트가 발생했다고 마지막으로 기록한 시각이다.
io.k8s.api.core.v1.Event/message:
- 1ec4221015ac32a1 60: 이 작업의 상태를 사람이 읽을 수 있게 설명한 내용이다.
io.k8s.api.core.v1.Event/reason:
- cc69db500840ef87 A105: 오브젝트가 현재 상태로 바뀐 이유이며, 기계가 이해할 수 있는 짧은 문자열이어야 한다.
- 0033a25b93ad3b6d 102: 오브젝트가 현재 상태로 바뀐 사유이며, 기계가 이해할 수 있는 짧은 문자열이다.
io.k8s.api.core.v1.Event/related:
- 20ade2de2081587d A43: '선택 사항: 비교적 복잡한 액션에 사용하는 보조 오브젝트이다.'
- c296c26a7b8c61c4 55: '선택 사항: 비교적 복잡한 액션에 사용하는 보조 오브젝트이다.'
io.k8s.api.core.v1.Event/reportingComponent:
- 381b78658694b6dd A33A25: '이 이벤트를 내보낸 컨트롤러의 이름이다(예: `kubernetes.io/kubelet`).'
- 6f5eadf27cb4e079 9A47A25: '이 이벤트를 내보낸 컨트롤러의 이름이다(예: `kubernetes.io/kubelet`).'
io.k8s.api.core.v1.Event/reportingInstance:
- 169ad93e3c4900a0 AA36: '컨트롤러 인스턴스의 ID이다(예: `kubelet-xyzf`).'
io.k8s.api.core.v1.Event/series:
- ed2cf92e15f4ccd4 A11A49A4: 이 이벤트가 대표하는 이벤트 시리즈의 데이터이며, 단일 이벤트이면 nil이다.
io.k8s.api.core.v1.Event/source:
- b4ab37e49e27324c A29: 이 이벤트를 보고하는 컴포넌트이다.
  a8a738a7de39223b 93b71ac817669c03 A40: 기계가 이해할 수 있는 짧은 문자열이어야 한다.
- d27b75bae1ed2383 38: 이 이벤트를 보고하는 컴포넌트이다.
  b374b2e157197f11 93b71ac817669c03 A40: 기계가 이해할 수 있는 짧은 문자열이어야 한다.
io.k8s.api.core.v1.Event/type:
- 900113ffb5d31b8d A14A5A37: 이 이벤트의 타입(Normal, Warning)이며, 앞으로 새 타입이 추가될 수 있다.
io.k8s.api.core.v1.EventList:
- 4aa40e13ab0f4470 A4A18: 이벤트 목록이다.
io.k8s.api.core.v1.EventList/items:
- 07fc66bb7962f983 A11: 이벤트 목록이다.
io.k8s.api.core.v1.EventSeries:
- 8ceebe558bfd06f5 A4A87: 이벤트 시리즈, 즉 일정 시간 동안 계속 발생했거나 발생하고 있는 일에 관한 정보를 담는다.
io.k8s.api.core.v1.EventSeries/count:
- d5f67625879e4dfe A54: 마지막 하트비트 시각까지 이 시리즈에서 이벤트가 발생한 횟수이다.
io.k8s.api.core.v1.EventSeries/lastObservedTime:
- 98442a4669ddc70e A30: 이벤트 발생을 마지막으로 관측한 시각이다.
- bd6513467b7de88f 4A7A39: 이벤트 발생을 마지막으로 관측한 시각이다.
io.k8s.api.core.v1.EventSource:
- 3525a4779bf63709 A4A34: 이벤트의 정보를 담는다.
io.k8s.api.core.v1.EventSource/component:
- ea626bcf2eecd831 A36: 이벤트를 생성한 컴포넌트이다.
io.k8s.api.core.v1.EventSource/host:
- 2133b6cb499c5ef3 A33: 이벤트가 생성된 노드의 이름이다.
- 4b0b3004866809d9 34: 이벤트가 생성된 곳의 호스트네임이다.
io.k8s.api.core.v1.EvictionResponder:
- dae6eb08e6c41bcc A7A50A7: 이빅션을 처리할 응답자를 지정한다.
  6f2189d3234fe610 241b46b290f9fdcc A46A7A7AAA57: '응답자는 이빅션 리소스 API로 상황을 관찰하고 정보를 주고받으며 대상의 그레이스풀 축출(예: 파드 종료)을 도와야 한다.'
io.k8s.api.core.v1.EvictionResponder/name:
- ea393a755137c995 50A7: 이빅션을 처리하는 응답자를 식별하는 이름이다.
- 8e086771809ebc59 A45: '도메인 접두사가 있는 유효한 키(예: "acme.io/foo")여야 한다.'
  4a70b241a51559d2 f5a61e99133d8a5f A40: 도메인 이름 *.k8s.io와 *.kubernetes.io는 예약되어 있다.
  b9c8900279699db6 2c94503fe168faf6 A36: 이 필드는 응답자마다 고유해야 한다.
  ffb83e3038436b97 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.core.v1.EvictionResponder/priority:
- fbb58e46cbde1e5a A36: 최솟값은 0이고 최댓값은 100000이다.
  8cd87ad7dcf9e63c 8c42a3cf05a1d7c7 A47: 0-999 구간은 접미사가 *.k8s.io인 응답자용으로 예약되어 있다.
  487ea99afb449a55 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.core.v1.ExecAction:
- f36895fd973a5cff A3A35: '"컨테이너에서 실행" 액션을 나타낸다.'
io.k8s.api.core.v1.ExecAction/command:
- e54c39a7c7619cb4 A112: 컨테이너 안에서 실행할 커맨드라인이며, 명령의 작업 디렉터리는 컨테이너 파일시스템의 루트('/')이다.
  2fa93dd2cc056ba0 55c91c973bbaf3a4 A85: 명령은 셸을 거치지 않고 exec으로 바로 실행되므로, 일반적인 셸 구문('|' 등)은 동작하지 않는다.
  2f99b40c3205f0e0 94cc51d273a80ae4 A47: 셸을 사용하려면 해당 셸을 명시적으로 호출해야 한다.
  c376dde27d97ccd0 99ea651cb2055d66 A54: 종료 상태 0은 활성/정상으로, 0이 아닌 값은 비정상으로 취급된다.
io.k8s.api.core.v1.ExtraNodeAllocatableResource:
- 0afc1f8ec84cc6ec A4A3A10A94: 파드의 리소스나 그 파드에 속한 컨테이너 하나의 리소스에 더해지는 노드 할당 가능 리소스를 나타낸다.
- 23088ce43dc9bc51 A29: 비어 있지 않은 목록은 다음을 충족해야 한다.
- ea1895ee66fe17a4 A36A3: 파드 항목(containerName이 비어 있는 항목)이 정확히 하나 있다.
- d309de1ed1190b54 A46: 각 컨테이너 항목은 초기화 컨테이너나 일반 컨테이너의 이름을 지정한다.
- df8eb766a967763d A31A3: containerName이 서로 같은 항목이 없다.
- dc8d1c749a44c6e6 A64: 각 항목에서 요청량과 한도가 모두 있는 리소스는 요청량이 한도를 초과해서는 안 된다.
- ee7adf181f3c9bd2 A89: 일반 컨테이너 항목과 사이드카 컨테이너 항목의 요청량 합계는 파드 항목의 요청량을 초과해서는 안 된다.
- 62661c89ecb515ea A112: 파드 항목에 한도가 있는 리소스의 경우, 일반 컨테이너 항목과 사이드카 컨테이너 항목 각각의 한도는 파드 항목의 한도를 초과해서는 안 된다.
- 79cde38f9c4d5e60 A128: 재시작할 수 없는 초기화 컨테이너의 항목은 파드 항목과 비교하여 검사하지 않는다. 그 뒤에 실행되는 컨테이너의 명세로 이미 그 양이 충당될 수 있기 때문이다.
- 2ef9717efab048f8 A2AAA38A10A44: DRA의 경우 스케줄러는 파드의 클레임에 할당된 디바이스의 `nodeAllocatableResources`를 바탕으로 항목을 다음과 같이 채운다.
- 868ce4843bd8979e A68A39A13A16: '각 컨테이너 항목(컨테이너가 사용하는 디바이스 전체의 합계): 요청량은 `overhead.perContainer`이고, 한도는 `mapping` + `overhead.perPod` + `overhead.perContainer`이다.'
- 349f22ae1502c393 A28A95: '파드 항목: 모든 디바이스의 `mapping` + `overhead.perPod`를 합산하고, 컨테이너 항목의 요청량 때문에 명세의 요청량 및 한도의 최대치가 늘어나는 양을 더한 값이다.'
- 561e88fa12e8bc50 A107: 컨테이너는 자신이 쓰는 디바이스의 리소스를 모두 사용할 수 있고, 파드 항목은 여러 컨테이너가 사용하는 추가 리소스의 총량을 제한한다.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/containerName:
- 41ece2b986db717e 9A67: 이 리소스를 더할 초기화 컨테이너 또는 일반 컨테이너의 이름이다.
  2ff663d7b9fa1c2d 2b13d1de0675d6c1 A67: 이름이 비어 있으면 파드 항목을 뜻하며, 그 항목의 요청량과 한도는 파드 전체에 적용된다.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/limits:
- 12f53fcbe9598305 66A3: containerName에서 설명한 대로 파드 또는 컨테이너의 한도에 더해지는 한도이다.
  103d0eac5afc0cc5 d97aeacad4fedeed A29: Kubelet은 이 한도를 다음과 같이 적용한다.
- fc9dee9e688e3000 A144A60: '파드 cgroup: 컨테이너 명세에 한도가 설정되어 있으면 그 합계에 파드 항목의 한도를 더한다. 단, 파드 수준 리소스(`spec.resources`)에 해당 리소스가 설정되어 있으면 더하지 않는다. 이때는 파드 수준 리소스의 값을 그대로 사용하며, 그 값에 추가 리소스가 이미 포함되어 있어야 한다.'
- 478aed156d2e01f8 A75A134: '컨테이너 cgroup: 컨테이너 명세의 한도에 컨테이너 항목의 한도를 더한다. cpu와 memory는 컨테이너 명세에 한도가 설정된 경우에만 더한다. hugepages는 컨테이너 명세에 한도가 없어도 더하지만, 이때 파드 수준 리소스(`spec.resources`)에 hugepages 한도가 설정되어 있으면 더하지 않는다.'
- 1ed5b9255129e8ae A42: 임시 스토리지(ephemeral-storage)는 cgroup으로 강제되지 않는다.
  ab855f5e7b531913 514411860da5c6ca A88: 명세에 한도가 설정되어 있으면, Kubelet이 축출에 사용하는 컨테이너 한도와 파드 한도에 이 한도를 더한다.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/requests:
- d875283799fa48c9 70A3: containerName에서 설명한 대로 파드 또는 컨테이너의 요청량에 더해지는 요청량이다.
  1d34dd0319c52da2 d0f5f731c4936b07 A71: requests에 없는 리소스는 0으로 계산하며, limits의 값을 기본값으로 사용하지 않는다.
  0afad93fdced51c8 d97aeacad4fedeed A29: Kubelet은 이 요청량을 다음과 같이 적용한다.
- 3f6520702cc13b02 A134A60: '파드 cgroup: 컨테이너 명세의 요청량 합계에 파드 항목의 요청량을 더한다. 단, 파드 수준 리소스(`spec.resources`)에 해당 리소스가 설정되어 있으면 더하지 않는다. 이때는 파드 수준 리소스의 값을 그대로 사용하며, 그 값에 추가 리소스가 이미 포함되어 있어야 한다.'
- e5f5084e27f8ef29 A79: '컨테이너 cgroup: 컨테이너 명세의 요청량에 컨테이너 항목의 요청량을 더한다.'
io.k8s.api.core.v1.FCVolumeSource:
- bf75ea9dc90ca5e6 A10A4A12: 파이버 채널 볼륨을 나타낸다.
  b9def0dd08671974 690e53c933f0d619 A4A44: 파이버 채널 볼륨은 읽기/쓰기 모드로는 한 곳에만 마운트할 수 있다.
  875e007e90d64b5d 1e924b39c6f9f00b A4A42AAA14: 파이버 채널 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.FCVolumeSource/fsType:
- db40cec0e9694a84 2A29A53A11A37: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 "ext4"로 간주한다.'
io.k8s.api.core.v1.FCVolumeSource/lun:
- bfff6cc3dfdf34a0 5A7AA15: '선택 사항: FC 타깃 LUN 번호이다.'
io.k8s.api.core.v1.FCVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: '선택 사항: 기본값은 false(읽기/쓰기)이다.'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
io.k8s.api.core.v1.FCVolumeSource/targetWWNs:
- a86c0a5af6f0036e 6AAA3A7AA20AAA1: '선택 사항: FC 타깃의 월드 와이드 이름(WWN)이다.'
io.k8s.api.core.v1.FCVolumeSource/wwids:
- fd08d352228e044e 5A7AA31A31AAA40: '선택 사항: FC 볼륨의 월드 와이드 식별자(wwid)이다. wwids를 설정하거나 targetWWNs와 lun을 함께 설정해야 하며, 두 방식을 동시에 사용해서는 안 된다.'
io.k8s.api.core.v1.FileKeySelector:
- 7b07ee800d128a1a A3A2A30: env 파일의 키를 선택한다.
io.k8s.api.core.v1.FileKeySelector/key:
- ef7667d90a5fee40 A21: env 파일 안의 키이다.
  eec8f957c4688bc9 dd9af1a7cec9da60 A40: 키가 유효하지 않으면 파드가 시작되지 않는다.
  d7facbe2659cc9ef 4a0850a06c507322 A50AAAAA16: 소스에 정의하는 키에는 '='를 제외한 출력 가능한 ASCII 문자를 모두 사용할 수 있다.
  2a237dbdedc42236 8d7614afdcc76b2a A5A14A2A46: EnvFiles 기능 게이트의 알파 단계에서는 키 길이가 128자로 제한된다.
- 50da9acd0e4bc661 27: env 파일 안의 키이다.
  8a7b672c68d1c20b dd9af1a7cec9da60 A40: 키가 유효하지 않으면 파드가 시작되지 않는다.
  440fa70008a3f21f 4a0850a06c507322 A50AAAAA16: 소스에 정의하는 키에는 '='를 제외한 출력 가능한 ASCII 문자를 모두 사용할 수 있다.
  d4118f3c0c7ac6e1 8d7614afdcc76b2a A5A14A2A46: EnvFiles 기능 게이트의 알파 단계에서는 키 길이가 128자로 제한된다.
io.k8s.api.core.v1.FileKeySelector/optional:
- bbc0a343288007a7 A41: 파일 또는 그 키가 정의되어 있어야 하는지를 지정한다.
  3140b5b0be1dd9aa 239f8f1d81df7999 A52: 파일이나 키가 존재하지 않으면 환경 변수는 설정되지 않는다.
  a2862a19a060bddc fd017a73cd75c6cd A89A13: optional을 true로 설정했고 지정한 키가 존재하지 않으면 파드의 컨테이너에 환경 변수가 설정되지 않는다.
- 407ff2c53d8ead43 A78A10: optional을 false로 설정했고 지정한 키가 존재하지 않으면 파드 생성 중에 오류가 반환된다.
- 8ba0b193f2684e20 52: 파일 또는 그 키가 정의되어 있어야 하는지를 지정한다.
  7b7f974da243b14d 239f8f1d81df7999 A52: 파일이나 키가 존재하지 않으면 환경 변수는 설정되지 않는다.
  2aa1cd400d96edc5 fd017a73cd75c6cd A89A13: optional을 true로 설정했고 지정한 키가 존재하지 않으면 파드의 컨테이너에 환경 변수가 설정되지 않는다.
io.k8s.api.core.v1.FileKeySelector/path:
- 56202054250a06d4 A45: 볼륨 안에서 선택할 파일의 경로이다.
  0acacca531ad3d03 162c18ee6668908b A47: 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
- bad6c542d811bace 52: 볼륨 안에서 선택할 파일의 경로이다.
  fc6354e1bf77140e 162c18ee6668908b A47: 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.FileKeySelector/volumeName:
- 06a29618b0039ec0 A42: env 파일이 들어 있는 볼륨 마운트의 이름이다.
- 75d06caa5a1a0bd6 6A48: env 파일이 들어 있는 볼륨 마운트의 이름이다.
io.k8s.api.core.v1.FlexPersistentVolumeSource:
- 1699a0386b0fd656 A3A9A5A94: exec 기반 플러그인으로 프로비저닝하고 연결하는 범용 퍼시스턴트볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/driver:
- 058c9171f61de7c0 44: 이 볼륨에 사용할 드라이버의 이름이다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/fsType:
- 8104bcfb175f2708 2A8A20A53A11A28A3A11: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs". 기본 파일시스템은 FlexVolume 스크립트에 따라 다르다.'
io.k8s.api.core.v1.FlexPersistentVolumeSource/options:
- 661feb94515b5f99 9A45: '선택 사항: 추가 명령 옵션이 있으면 이 필드에 담는다.'
io.k8s.api.core.v1.FlexPersistentVolumeSource/secretRef:
- fee7245d9dd42200 6A4A7A5A84: '선택 사항: 플러그인 스크립트에 전달할 민감한 정보가 담긴 시크릿 오브젝트를 참조한다.'
  cd07f5a80defc961 bf275a26f82cad55 A40: 지정할 시크릿 오브젝트가 없으면 비워 둘 수 있다.
  1a71ef9ff9174c41 7b19896f243f267d A78: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 플러그인 스크립트에 전달된다.
io.k8s.api.core.v1.FlexVolumeSource:
- 11e2023c2e7f2cc1 A3A84: exec 기반 플러그인으로 프로비저닝하고 연결하는 범용 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.FlockerVolumeSource:
- 2ff8d16da6b8b890 A10A24A11: Flocker 에이전트가 마운트하는 Flocker 볼륨을 나타낸다.
  ebe890820b1b5262 eabb7f2ae77a2b07 A21A13AAAA11: datasetName과 datasetUUID 중 정확히 하나를 설정해야 한다.
  beaf2003e47c954b fa557796d5fa7bf9 A46AAA14: Flocker 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.FlockerVolumeSource/datasetName:
- e763efd970da84ac 7A5A50A36: Flocker 데이터셋의 metadata -> name에 저장된 데이터셋 이름이며, 사용 중단된 것으로 간주해야 한다.
io.k8s.api.core.v1.FlockerVolumeSource/datasetUUID:
- 30697cab9f75d720 7AAAA5AAAA12: 데이터셋의 UUID이다.
  75c4691fb82d6586 c1df51fe9c01744d A24A13: Flocker 데이터셋의 고유 식별자이다.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource:
- 735993ceb9ed0b93 A10A9A13A5A6A5: Google Compute Engine의 퍼시스턴트 디스크 리소스를 나타낸다.
- 79055eace229b558 AAAAAA35: GCE PD를 컨테이너에 마운트하려면 디스크가 미리 생성되어 있어야 한다.
  57c5733eaf5e6c95 b1cd3fca970b4463 A25AAA26: 또한 디스크는 Kubelet과 같은 GCE 프로젝트 및 영역에 있어야 한다.
  9e9870c559e1a6b0 7bb23d98d0fb5d12 AAAAAA50: GCE PD는 읽기/쓰기 모드로는 한 곳에만, 읽기 전용 모드로는 여러 곳에 마운트할 수 있다.
  caa11fc142b23c0c 532d3070e128277b AAAAA30AAA14: GCE PD는 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/fsType:
- 728a3e8643bdd21c 2A48: 마운트할 볼륨의 파일시스템 타입이다.
  569e1d2d43975b29 e5535bdefc3b5d08 A2A61: '팁: 호스트 운영 체제가 해당 파일시스템 타입을 지원하는지 확인한다.'
  aeb859cf9446f7d6 d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  2120382dd03a83fc d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  75035a3e782ded0b 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/partition:
- 7495278d4b9b90aa 52: 볼륨에서 마운트할 파티션이다.
  4e2050a77ddafb08 f88c19697c357007 A39: 생략하면 기본적으로 볼륨 이름으로 마운트한다.
  62cf387073fa2e2d fd74dff392b89d63 A7A38: 예를 들어 /dev/sda1 볼륨은 파티션을 "1"로 지정한다.
  a0f3902848f1f279 19e2b469f45ca7c2 A66: 마찬가지로 /dev/sda 볼륨의 파티션은 "0"이다(이 필드를 비워 두어도 된다).
  923cd515f2a4b4ff 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/pdName:
- 26c216b83584ec41 2A20AA10AAA: GCE에 있는 PD 리소스의 고유한 이름이다.
  454426c3848be9a2 0f9d6c4391d24e6a A22AAA: GCE에서 디스크를 식별하는 데 사용된다.
  1ebb9d0e6731ae46 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  79b69a92f00aa061 091922e67c5d0453 A14: 기본값은 false이다.
  38d763651a89bd6e 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GRPCAction:
- da0da5129b37e158 AAAAA32AAAA7: GRPC 서비스와 관련된 액션을 지정한다.
io.k8s.api.core.v1.GRPCAction/mode:
- 3db50a2c8a130221 37AAA11: gRPC 헬스 프로브의 연결 모드를 지정한다.
  68395ae4c21de251 f82dffad6acf016d A4AAA5AAA30: 인증서 검증 없이 TLS를 사용하려면 "TLS"로 설정한다.
  e64d09e4f3a5de36 1d5e5ff884a64ca3 A4A51: 평문(비보안) 연결을 명시적으로 사용하려면 "Plaintext"로 설정한다.
  8fc2404c71070f76 41dc606cda10533e A53: 지정하지 않으면 프로브는 평문(비보안) 연결을 사용한다.
- 3240143a0ac80743 49AAA10: 프로브가 평문(비보안) gRPC 연결을 사용한다.
- ea4a82106072f607 39AAA30: 프로브가 인증서 검증 없이 TLS로 접속한다.
io.k8s.api.core.v1.GRPCAction/port:
- 9932faf72ca2851a A15AAA7: gRPC 서비스의 포트 번호이다.
  1de53dffd067fc1c 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
- c5eabde21491fe34 21AAA7: gRPC 서비스의 포트 번호이다.
  76c6ab8c81d96520 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
io.k8s.api.core.v1.GRPCAction/service:
- 2647120f89ba59de A40AAAA5A4A60: gRPC HealthCheckRequest에 넣을 서비스의 이름이다(https://github.com/grpc/grpc/blob/master/doc/health-checking.md 참고).
- 87612fb1fea9595c A49AAA: 지정하지 않으면 gRPC가 정의한 기본 동작을 따른다.
io.k8s.api.core.v1.GitRepoVolumeSource:
- e1c357a2b2e54ea4 A62: git 리포지터리의 내용으로 채워지는 볼륨을 나타낸다.
  00d3a58e0b22664c 5d8bb71e64f67df0 A44: Git 리포지터리 볼륨은 소유권 관리를 지원하지 않는다.
  7cae288c45cbfac8 e79465e3fd0e6020 A20AAA14: Git 리포지터리 볼륨은 SELinux 레이블 재지정을 지원한다.
- 77fdf4ad3c14d832 AAAAAAAAAAA2A15: '사용 중단: GitRepo는 사용 중단되었다.'
  fe41b3bf48b40b39 608ba8fa4631a012 A39A4A8A3A45A4A9A12: 컨테이너에 git 리포지터리를 프로비저닝하려면 git으로 리포지터리를 복제하는 InitContainer에 EmptyDir을 마운트한 다음, 그 EmptyDir을 파드의 컨테이너에 마운트한다.
io.k8s.api.core.v1.GitRepoVolumeSource/directory:
- 92656b71c8dfc695 33: 대상 디렉터리 이름이다.
  5b7b182a904c5e02 a822efff7ede386b A24: '''..''을 포함하거나 ''..''으로 시작해서는 안 된다.'
  fb5707a89b1c226a 7a9decda780b413f A51: '''.''을 지정하면 볼륨 디렉터리가 git 리포지터리가 된다.'
  d5273058c4efa603 a17c829bb05e3665 A88: 그 밖의 값을 지정하면 볼륨 안에 있는 같은 이름의 하위 디렉터리에 git 리포지터리가 저장된다.
io.k8s.api.core.v1.GitRepoVolumeSource/repository:
- d66413fd9cdd9474 15AAA: 리포지터리의 URL이다.
io.k8s.api.core.v1.GitRepoVolumeSource/revision:
- 70e618413f1cdedc 46: 지정한 리비전의 커밋 해시이다.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource:
- a61f3db417da69be A10A39: 파드의 수명 동안 유지되는 Glusterfs 마운트를 나타낸다.
  5a83f06c09e56a8c 13b29d8c5ee61ce6 A48AAA14: Glusterfs 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpoints:
- 2091168594893f1b 37A16: Glusterfs 토폴로지의 세부 정보가 담긴 엔드포인트의 이름이다.
  40765972176d824e 004ec4c0d80b0a11 A40AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpointsNamespace:
- e8e157476d0e2dca 9A34A16: Glusterfs 엔드포인트가 있는 네임스페이스이다.
  a19d271241857037 75bc830422258ba5 A20A7A44AAA: 이 필드가 비어 있으면 기본적으로 바인딩된 PVC의 네임스페이스를 EndpointNamespace로 사용한다.
  efbe1f08adcaef03 004ec4c0d80b0a11 A40AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/path:
- cfa44c9d6560d4fb 9A18: Glusterfs 볼륨 경로이다.
  7f823bd500c2f903 004ec4c0d80b0a11 A40AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/readOnly:
- a620fd0aca3f8eca 4A19A48: true로 설정하면 Glusterfs 볼륨이 항상 읽기 전용으로 마운트된다.
  cfc58fe56f2c09f8 091922e67c5d0453 A14: 기본값은 false이다.
  d62a958bb4da7f92 004ec4c0d80b0a11 A40AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsVolumeSource/endpoints:
- 2091168594893f1b 37A16: Glusterfs 토폴로지의 세부 정보가 담긴 엔드포인트의 이름이다.
io.k8s.api.core.v1.HTTPGetAction:
- 3ed6c60f23e85950 AAAAA2A29AAAAA10: HTTP Get 요청을 기반으로 하는 액션을 나타낸다.
io.k8s.api.core.v1.HTTPGetAction/host:
- b748e6c3ecb51f81 A34AA: 접속할 호스트네임이며 기본값은 파드 IP이다.
  b0519081b2266825 2881158be942b9a4 A19A9A13: 대개는 이 필드 대신 httpHeaders에 "Host"를 설정하는 것이 좋다.
- 8e6eb069eebb01f1 44AA: 접속할 호스트네임이며 기본값은 파드 IP이다.
  95ccf3615b8a7986 2881158be942b9a4 A19A9A13: 대개는 이 필드 대신 httpHeaders에 "Host"를 설정하는 것이 좋다.
io.k8s.api.core.v1.HTTPGetAction/httpHeaders:
- 8e1db40ba9657d9e A29: 요청에 설정할 사용자 정의 헤더이다.
  8758adde460ec852 05bb6a6cb00ecaae AAAA21: HTTP에서는 같은 헤더를 여러 번 지정할 수 있다.
- 84af6e9d3544bfe8 4A42: 요청에 설정할 사용자 정의 헤더이다.
  7bf9ac4af265bf94 05bb6a6cb00ecaae AAAA21: HTTP에서는 같은 헤더를 여러 번 지정할 수 있다.
io.k8s.api.core.v1.HTTPGetAction/path:
- bc99637c0552338a A16AAAA6: 접근할 HTTP 서버의 경로이다.
- 230511c81c583efc 26AAAA6: 접근할 HTTP 서버의 경로이다.
io.k8s.api.core.v1.HTTPGetAction/port:
- f8dced64ba9a3347 A42: 접근할 컨테이너 포트의 이름 또는 번호이다.
  db53333c12cd1c5f 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  147f3ef4c74af625 beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
- 8946e7c97d30254e 52: 접근할 컨테이너 포트의 이름 또는 번호이다.
  5fedb0729b519025 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  4f0408aade5a3716 beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
io.k8s.api.core.v1.HTTPGetAction/protocol:
- 54fea6019888d482 A50: 프로브 연결에 사용할 통신 프로토콜을 선택한다.
  78290dd17773dcfc 58a63665d36dac3b A12AAAA: nil이면 기본값은 HTTP/1.1이다.
- 8ccf2d4e58085bd0 4AAAA18: HTTP/1.1을 사용한다(기존 기본값).
- b2c5acd51ce91060 4AAAA: HTTP/2를 사용한다.
  b5ad735295a9f453 1f86ae55f7df1d06 A75AAAA: 현재는 사전 지식(prior knowledge) 방식의 평문(h2c)만 지원되며, HTTP 스킴과 함께 사용해야 한다.
io.k8s.api.core.v1.HTTPGetAction/scheme:
- 179f5f2221d58586 A32: 호스트에 접속하는 데 사용할 스킴이다.
  0b95cb850d35c479 44da79d28b384b6c A9AAAA: 기본값은 HTTP이다.
- c6916b45bd5e70cf 32: http:// 스킴을 사용한다.
- 18142a04a6857b4e 33: https:// 스킴을 사용한다.
- e04b7d1933a07ca6 44: 호스트에 접속하는 데 사용할 스킴이다.
  3f86810508d899c8 44da79d28b384b6c A9AAAA: 기본값은 HTTP이다.
io.k8s.api.core.v1.HTTPHeader:
- b7b46f26f8dc64ee AAAAA37AAAA6: HTTP 프로브에 사용할 사용자 정의 헤더를 나타낸다.
io.k8s.api.core.v1.HTTPHeader/name:
- 46fa563211e4a03d A17: 헤더 필드 이름이다.
  ce130d4bf4784e20 23af7e028c8ea4da A81: 출력할 때 표준 형식으로 변환되므로, 대소문자만 다른 이름은 같은 헤더로 인식된다.
- c0b08e3e8cd44577 24: 헤더 필드 이름이다.
  30fcbdde2a6600f7 23af7e028c8ea4da A81: 출력할 때 표준 형식으로 변환되므로, 대소문자만 다른 이름은 같은 헤더로 인식된다.
io.k8s.api.core.v1.HTTPHeader/value:
- 2d472b0faafb10c0 A18: 헤더 필드 값이다.
- aaf7ccf9ebcb8a22 26: 헤더 필드 값이다.
io.k8s.api.core.v1.HostAlias:
- 98e9c3f350ec399a A3A26AA57: 파드의 hosts 파일에 항목으로 주입할 IP와 호스트네임의 매핑을 담는다.
io.k8s.api.core.v1.HostAlias/hostnames:
- 5e649ac3866996c1 A19AA7: 위 IP 주소의 호스트네임이다.
io.k8s.api.core.v1.HostAlias/ip:
- 86c8b53c1d4c547c AA25: hosts 파일 항목의 IP 주소이다.
io.k8s.api.core.v1.HostIP:
- 00569a7da08af9dd A3AA17AA25: 호스트에 할당된 IP 주소 하나를 나타낸다.
io.k8s.api.core.v1.HostIP/ip:
- 628511608b648b36 AA5AA24: 호스트에 할당된 IP 주소이다.
io.k8s.api.core.v1.HostPathVolumeSource:
- 2cdf099e83df8a17 A32: 파드에 매핑되는 호스트 경로를 나타낸다.
  7b5a0658b8189965 a59b582875429e35 A47AAA14: 호스트 경로 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.HostPathVolumeSource/path:
- b7418d3c8c3a1eb3 27: 호스트에 있는 디렉터리의 경로이다.
  ec781878fe9c9afa f59ba83471db213e A50: 경로가 심볼릭 링크이면 링크가 가리키는 실제 경로를 사용한다.
  41a20d694d3d32d6 2bdc2722e53a4a0d A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.HostPathVolumeSource/type:
- 1708a1a5b6625273 7A3A3A5A9A58: 'HostPath 볼륨의 타입이다. 기본값은 ""이다. 자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
- 11a925a259950d42 A40: 타입을 설정하지 않을 때는 하위 호환성을 위해 빈 값으로 둔다.
- 46e13b4a966e8664 A34: 지정한 경로에 블록 디바이스가 있어야 한다.
- ca60b1d1ad945725 A38: 지정한 경로에 문자 디바이스가 있어야 한다.
- bafc3868a0c586f5 A32: 지정한 경로에 디렉터리가 있어야 한다.
- 9e817744d4dafc09 A116A6: 지정한 경로에 아무것도 없으면 필요에 따라 그 경로에 빈 디렉터리가 생성되며, 파일 모드는 0755이고 소유자와 그룹은 Kubelet과 같다.
- 774381b71adc4975 A27: 지정한 경로에 파일이 있어야 한다.
- aaede2362c9e9e80 A111A6: 지정한 경로에 아무것도 없으면 필요에 따라 그 경로에 빈 파일이 생성되며, 파일 모드는 0644이고 소유자와 그룹은 Kubelet과 같다.
- 817c46ee5ca3a9db AAAAA29: 지정한 경로에 UNIX 소켓이 있어야 한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource:
- 03dd17fcef3a0f55 AAAAAA9A5A17AAAAA4: iSCSI 디스크를 나타낸다.
  71a7b06e19abade5 5208b026590a9638 AAAAA38: iSCSI 볼륨은 읽기/쓰기 모드로는 한 곳에만 마운트할 수 있다.
  948ee66726d350b7 5b228e516002b6b7 AAAAA36AAA14: iSCSI 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthDiscovery:
- fe4f620ce92d9b50 4A3A30AAAAA8AAAA14: iSCSI 디스커버리 CHAP 인증의 지원 여부를 정의한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthSession:
- 7e17120ef4185f3f 4A3A28AAAAA6AAAA14: iSCSI 세션 CHAP 인증의 지원 여부를 정의한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/fsType:
- 444d6f5026354051 2A51: 마운트할 볼륨의 파일시스템 타입이다.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: '팁: 호스트 운영 체제가 해당 파일시스템 타입을 지원하는지 확인한다.'
  accba40caf0eabec d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  4b7feaf39e8092a7 3bd52c833850b442 A55: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#iscsi'
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/initiatorName:
- 71cbb6b3ef354e79 9A15AAAAA8A3: 사용자 정의 iSCSI 이니시에이터 이름이다.
  b92de73479a140c9 25dc6eb2aa5340f9 A10A23A26AAAA60: initiatorName을 iscsiInterface와 동시에 지정하면 연결에 사용할 새 iSCSI 인터페이스 <target portal>:<volume name>이 생성된다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iqn:
- fde1164fbe2b1293 5A6AAAAA8A3: 타깃의 iSCSI 정규화 이름(IQN)이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iscsiInterface:
- 2ee59512528f5b31 5A22A14AAAA9: iSCSI 전송 방식을 사용하는 인터페이스의 이름이다.
  67326d3e33666d53 dffead60bc800654 A19: 기본값은 'default'(tcp)이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/lun:
- 23522e1b81facd4e 6AAAAA5A8: iSCSI 타깃 LUN 번호이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/portals:
- 61dac4de49c573bf 13AAAAA5A5A3: iSCSI 타깃 포털 목록이다.
  8a8e79af1bb4f33b c62d383be7686a96 A2A15AA48AAA8: 포털은 IP로 지정하며, 기본 포트(보통 TCP 포트 860과 3260)가 아니면 ip_addr:port로 지정한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  79b69a92f00aa061 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/secretRef:
- 3fd3920562f581f2 6A7AAAAA9AAAA32: iSCSI 타깃 및 이니시에이터 인증에 사용할 CHAP 시크릿이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/targetPortal:
- 348ef213b7651b32 6A8AAAAA5A5: iSCSI 타깃 포털이다.
  338e8f7161cb57c4 c62d383be7686a96 A2A15AA48AAA8: 포털은 IP로 지정하며, 기본 포트(보통 TCP 포트 860과 3260)가 아니면 ip_addr:port로 지정한다.
io.k8s.api.core.v1.ISCSIVolumeSource:
- 7a4154971b6fbf2e A11AAAAA4: iSCSI 디스크를 나타낸다.
  b1d60fc93c3c159f 5208b026590a9638 AAAAA38: iSCSI 볼륨은 읽기/쓰기 모드로는 한 곳에만 마운트할 수 있다.
  f608e015c6cf62e5 5b228e516002b6b7 AAAAA36AAA14: iSCSI 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ISCSIVolumeSource/iqn:
- 3fbb771f2725d51a 15AAAAA8A3: 타깃의 iSCSI 정규화 이름(IQN)이다.
io.k8s.api.core.v1.ISCSIVolumeSource/lun:
- 5382b06023611a8c 14AAAAA5A8: iSCSI 타깃 LUN 번호이다.
io.k8s.api.core.v1.ImageVolumeSource:
- ec07f9908b455a00 A4A5A35: 이미지 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.ImageVolumeSource/pullPolicy:
- 985c9a188614e3d7 A15AAA7A16A47A24A13A68A49A1A2A59A64A9A29A1A2A15: 'OCI 오브젝트의 풀(Pull) 정책이다. 허용 값은 다음과 같다. Always: Kubelet이 항상 참조 대상을 가져오려고 시도한다. 가져오지 못하면 컨테이너 생성이 실패한다. Never: Kubelet이 참조 대상을 가져오지 않고 로컬 이미지나 아티팩트만 사용한다. 참조 대상이 없으면 컨테이너 생성이 실패한다. IfNotPresent: 참조 대상이 아직 디스크에 없으면 Kubelet이 가져온다. 참조 대상이 없는데 가져오지도 못하면 컨테이너 생성이 실패한다. 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.'
- 6999a2dbfbb95901 A15AAA7: OCI 오브젝트의 풀(Pull) 정책이다.
  00c58f2d51d621d2 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
- f22988417261ea89 A9A29A1A2A15: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
- d6bc2f125d71bbbb 4A26AAA7A16A47A24A13A68A49A1A2A59A64A9A29A1A2A15: 'OCI 오브젝트의 풀(Pull) 정책이다. 허용 값은 다음과 같다. Always: Kubelet이 항상 참조 대상을 가져오려고 시도한다. 가져오지 못하면 컨테이너 생성이 실패한다. Never: Kubelet이 참조 대상을 가져오지 않고 로컬 이미지나 아티팩트만 사용한다. 참조 대상이 없으면 컨테이너 생성이 실패한다. IfNotPresent: 참조 대상이 아직 디스크에 없으면 Kubelet이 가져온다. 참조 대상이 없는데 가져오지도 못하면 컨테이너 생성이 실패한다. 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.'
io.k8s.api.core.v1.ImageVolumeSource/reference:
- 5e82f6590a860657 A7A31: '필수: 사용할 이미지 또는 아티팩트 참조이다.'
  c73fcd6474d2c29b 462f3df1b52b5f5a A42: pod.spec.containers[*].image와 같은 방식으로 동작한다.
  3e586cdc9b7a2627 b2e29944c0b9dc1e A85AA42: 풀(Pull) 시크릿은 컨테이너 이미지를 가져올 때와 마찬가지로 노드 자격증명, SA의 이미지 풀 시크릿, 파드 명세의 이미지 풀 시크릿을 조회하여 구성한다.
  59a02cebcda9b99a 20ebef53ce2f2202 A52A111A13A7A3: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드가 선택 사항인 것은 디플로이먼트, 스테이트풀셋 같은 워크로드 컨트롤러의 컨테이너 이미지를 상위 수준의 구성 관리 도구가 기본값으로 채우거나 오버라이드할 수 있게 하기 위해서이다.'
- acc252f32a3c2e9a 19A31: '필수: 사용할 이미지 또는 아티팩트 참조이다.'
  df1fe00f6dbb2286 462f3df1b52b5f5a A42: pod.spec.containers[*].image와 같은 방식으로 동작한다.
  cceae82a5dc14668 b2e29944c0b9dc1e A85AA42: 풀(Pull) 시크릿은 컨테이너 이미지를 가져올 때와 마찬가지로 노드 자격증명, SA의 이미지 풀 시크릿, 파드 명세의 이미지 풀 시크릿을 조회하여 구성한다.
  cd2816f59e7c6791 20ebef53ce2f2202 A52A111A13A7A3: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드가 선택 사항인 것은 디플로이먼트, 스테이트풀셋 같은 워크로드 컨트롤러의 컨테이너 이미지를 상위 수준의 구성 관리 도구가 기본값으로 채우거나 오버라이드할 수 있게 하기 위해서이다.'
io.k8s.api.core.v1.ImageVolumeStatus:
- 500883e02a591882 A4A5A40: 이미지 기반 볼륨의 상태이다.
io.k8s.api.core.v1.ImageVolumeStatus/imageRef:
- 51c49695a0cee4ae A4A40: 이 볼륨에 사용된 이미지의 다이제스트이다.
  e1c3d546e094764f 63efc907f83219af A53A13AA: 파드의 status.containerStatuses[i].imageID와 비슷한 값이어야 한다.
  a153b760d0a7b8d2 665d72389af9acde A2A4A33: ImageRef의 길이는 256자를 초과해서는 안 된다.
io.k8s.api.core.v1.KeyToPath:
- bd2ba390356ad155 A33: 문자열 키를 볼륨 안의 경로에 매핑한다.
io.k8s.api.core.v1.KeyToPath/key:
- cec37bc4f789f356 20: 프로젝션할 키이다.
io.k8s.api.core.v1.KeyToPath/mode:
- c8070101e7e29513 6A45: '선택 사항: 이 파일의 권한을 설정하는 모드 비트이다.'
  08ae45dbdf6a5ebc 35cc91b819e96597 A52: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  b47d142432e64f83 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  619a3101ef21a827 f8714759f6e953c9 A29A13: 지정하지 않으면 볼륨의 defaultMode가 사용된다.
  138e20632ac7aa48 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.KeyToPath/path:
- 64ce146976deb455 43: 키를 매핑할 파일의 상대 경로이다.
  80628aff81eb4c29 f1cc330155f90c50 A21: 절대 경로는 사용할 수 없다.
  31b7ab881f55ab87 9cdd3ec6e185aeb8 A26: 경로 요소 '..'을 포함할 수 없다.
  90b178aaca3214cb 3a57f6cbbdedb3a6 A23: 문자열 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.KeyToPath/user:
- a8ba6e6295942b58 6A7A7AAA16: '선택 사항: 생성되는 파일의 소유자 UID이다.'
  70667e070a6078d6 c4e57afd63cd13a5 A57A3: 지정하면 항목 수준의 user 필드가 defaultUser보다 우선한다.
  08d357129b4c0c0a f0ff3185a86708f8 A4A19A5A4A5A3A27: (알파) 이 필드를 사용하려면 AtomicWriteVolumeUserFields 기능 게이트를 활성화해야 한다.
- a8ba6e6295942b58 6A7A7AAA16: '선택 사항: 생성되는 파일의 소유자 UID이다.'
  70667e070a6078d6 c4e57afd63cd13a5 A57A3: 지정하면 항목 수준의 user 필드가 defaultUser보다 우선한다.
  66e71e6323cfa80b d2dc765a61274ee7 A3A19A5A4A5A3A27: (베타) 이 필드를 사용하려면 AtomicWriteVolumeUserFields 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.Lifecycle:
- 0e067c521aa7cfe7 A93: 컨테이너 라이프사이클 이벤트에 대응하여 관리 시스템이 수행해야 하는 액션을 나타낸다.
  6e32003f7ab4b1bf 6470551b3ab4938c A5A3A7A2A134: PostStart 및 PreStop 라이프사이클 핸들러의 경우 액션이 완료될 때까지 컨테이너 관리 작업이 대기하지만, 컨테이너 프로세스가 실패하면 대기하지 않고 핸들러가 도중에 중지된다.
io.k8s.api.core.v1.Lifecycle/postStart:
- 8217e6e095c51014 A3A47: 컨테이너가 생성된 직후에 호출된다.
  3ff2364bcac36eb4 b9d3cee75ef04aec A79: 핸들러가 실패하면 컨테이너는 종료되고 재시작 정책에 따라 재시작된다.
  12e1b09b619a0c60 f56805ce581165a5 A55: 그 밖의 컨테이너 관리 작업은 훅이 완료될 때까지 대기한다.
  c723c5913cf8f856 c6efcabbc881a944 A83: '자세한 정보: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/preStop:
- 543211d0f51db84c A2A57AAA88: API 요청 또는 관리 이벤트(활성/스타트업 프로브 실패, 선점, 리소스 경합 등)로 컨테이너가 종료되기 직전에 호출된다.
  f79f17e9f8d429e8 b71caef3dfe27807 A48: 컨테이너가 비정상 종료되거나 스스로 종료하면 핸들러는 호출되지 않는다.
  16764084d45b1c40 0b574f9f32ddba51 A2A49A2A17: 파드의 종료 유예 기간 카운트다운은 PreStop 훅이 실행되기 전에 시작된다.
  d9334fa7d2ed50d3 9d4ec3703c486c9a A77A50: 핸들러의 결과와 관계없이 컨테이너는 결국 파드의 종료 유예 기간 안에 종료된다(파이널라이저 때문에 지연되는 경우는 제외).
  9b4098a27cc3d3cc ac4493a9281fe9ec A96: 그 밖의 컨테이너 관리 작업은 훅이 완료되거나 종료 유예 기간이 끝날 때까지 대기한다.
  aed71457b42275b5 c6efcabbc881a944 A83: '자세한 정보: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/stopSignal:
- 1ea0d2fdc0cb5eea A3A65: 컨테이너를 중지할 때 보낼 시그널이다.
  a6fa0178cb7c1ebf 804081fbe78ebffc A58: 지정하지 않으면 사용 중인 컨테이너 런타임이 정의한 기본값을 사용한다.
  c07cb8b225071d0a 11128c7987650a75 A3A20A26: StopSignal은 .spec.os.name이 비어 있지 않은 파드에만 설정할 수 있다.
io.k8s.api.core.v1.LifecycleHandler:
- 19cbcccf9fe54f18 A8A61: 라이프사이클 훅에서 수행해야 하는 특정 액션을 정의한다.
  0496ef20ac59cbc2 38734a680e7c693a A29AAAA20: TCPSocket을 제외한 필드 중 정확히 하나를 지정해야 한다.
io.k8s.api.core.v1.LifecycleHandler/sleep:
- 0e4c280546d5cabe A50: 컨테이너가 대기할 기간이다.
io.k8s.api.core.v1.LifecycleHandler/tcpSocket:
- f5e65825147c4ee3 A9: 사용 중단되었다.
  99c6ddfe1337b8ed 8a9956f5f5cb4df7 AAAA7AAA12A8A37: TCPSocket은 LifecycleHandler로 지원되지 않으며 하위 호환성을 위해 유지된다.
  a59cd23791ef003e c881ce68a2d97f4c A80: 이 필드는 검증되지 않으며, 지정하면 라이프사이클 훅이 실행 시점에 실패한다.
- 8a9956f5f5cb4df7 3A7AAA12A8A37: tcpSocket은 LifecycleHandler로 절대 지원되지 않으며 하위 호환성을 위해 유지된다.
  8adb91de833c4619 c881ce68a2d97f4c A80: 이 필드는 검증되지 않으며, 지정하면 라이프사이클 훅이 실행 시점에 실패한다.
  3163c87ff9843e48 f5e65825147c4ee3 A9: 사용 중단되었다.
io.k8s.api.core.v1.LimitRange:
- ad10971473e811cc A4A51A8: 리밋레인지(LimitRange)는 네임스페이스에서 리소스 종류별로 리소스 사용 한도를 설정한다.
io.k8s.api.core.v1.LimitRange/spec:
- cf4dcb6dcd8741ed A27: 적용할 한도를 정의한다.
  048fb707392c4bf2 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.LimitRangeItem:
- af9be9db638f1a92 A4A4A58: 종류가 일치하는 모든 리소스의 최소/최대 사용 한도를 정의한다.
io.k8s.api.core.v1.LimitRangeItem/default:
- 0b7ff84cfe03bd1e A73: 리소스 한도를 생략했을 때 적용할 리소스 이름별 기본 한도이다.
- 78aee4d0df8c38de 49: 리소스 이름별로 리소스 한도 값을 지정한다.
  55c37f7604a045cd 13e96c6429d06ac2 A74: 이 값은 해당 리소스의 한도를 직접 지정하지 않은 컨테이너에 적용된다.
io.k8s.api.core.v1.LimitRangeItem/defaultRequest:
- fd4e21e6358f8351 A6A89: 리소스 요청량을 생략했을 때 적용할 리소스 이름별 기본 요청량이다.
- cd37c22cda25dbc2 7A50: 리소스 이름별로 리소스 요청량 값을 지정한다.
  db34240972fc5378 96315fdaa99f908c A76: 이 값은 해당 리소스의 요청량을 직접 지정하지 않은 컨테이너에 적용된다.
io.k8s.api.core.v1.LimitRangeItem/max:
- e6d4fd0219e8208f A42: 이 리소스 종류에 적용할 리소스 이름별 최대 사용량 제약 조건이다.
io.k8s.api.core.v1.LimitRangeItem/maxLimitRequestRatio:
- b83d7be255c383ab A2A4A6A180: 해당 리소스의 최대 버스트를 나타내며, 지정하면 그 리소스의 요청량과 한도가 모두 0이 아닌 값이어야 하고 한도를 요청량으로 나눈 값이 여기에 명시한 값 이하여야 한다.
io.k8s.api.core.v1.LimitRangeItem/min:
- 80ed1b74b068fd77 A42: 이 리소스 종류에 적용할 리소스 이름별 최소 사용량 제약 조건이다.
io.k8s.api.core.v1.LimitRangeItem/type:
- 35d6c10b5b4d1f35 A35: 이 한도가 적용되는 리소스의 타입이다.
io.k8s.api.core.v1.LimitRangeList:
- 00eace621d0855d8 22: '{kind|은는} {item} 항목 목록이다.'
io.k8s.api.core.v1.LimitRangeList/items:
- 368f28265a10e13b A13A4A11: 리밋레인지 오브젝트 목록이다.
  8ebacc88733e4430 ee4ae2d15ae53470 A74: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.LimitRangeSpec:
- ca7928422ba9fcb8 A4A4A54: 종류가 일치하는 리소스의 최소/최대 사용 한도를 정의한다.
io.k8s.api.core.v1.LimitRangeSpec/limits:
- 574a1807bd4a49a7 A16A4A4A25: 적용할 LimitRangeItem 오브젝트 목록이다.
io.k8s.api.core.v1.LinuxContainerUser:
- 09fe8b4af28996ad A4A8A38A14: 리눅스 컨테이너의 사용자 신원 정보이다.
io.k8s.api.core.v1.LinuxContainerUser/gid:
- 71224f8e0ed01332 AAA63: 컨테이너의 첫 번째 프로세스에 처음 부여된 기본 gid이다.
io.k8s.api.core.v1.LinuxContainerUser/supplementalGroups:
- 74ec0f83d97e936f A11A77: 컨테이너의 첫 번째 프로세스에 처음 부여된 보조 그룹이다.
io.k8s.api.core.v1.LinuxContainerUser/uid:
- 001b8ac999861323 AAA63: 컨테이너의 첫 번째 프로세스에 처음 부여된 기본 uid이다.
io.k8s.api.core.v1.LoadBalancerIngress:
- 1784fbcdf43dc531 A3A7A108: 로드 밸런서 인그레스 지점의 상태를 나타낸다. 서비스로 향하는 트래픽은 인그레스 지점으로 보내야 한다.
io.k8s.api.core.v1.LoadBalancerIngress/hostname:
- ce769a1ce8de7514 A47AAA14AAA13: DNS 기반 로드 밸런서 인그레스 지점(보통 AWS 로드 밸런서)에 설정되는 호스트네임이다.
io.k8s.api.core.v1.LoadBalancerIngress/ip:
- 58823eef3cabcb02 AA40AA14AAA2A3A17: IP 기반 로드 밸런서 인그레스 지점(보통 GCE 또는 OpenStack 로드 밸런서)에 설정되는 IP이다.
io.k8s.api.core.v1.LoadBalancerIngress/ipMode:
- 8df21d8779e9615d AAA30AA53: 로드 밸런서 IP의 동작 방식이며, ip 필드가 있을 때만 지정할 수 있다.
  b218c4d912a52126 1b2de7ed36123e6c A12AAA79AA7: '"VIP"로 설정하면 목적지가 로드 밸런서의 IP와 포트로 설정된 채 트래픽이 노드에 전달된다.'
  f84d6cc69a11cc9f 67cfb1e80e2377ad A12A80AA20AA7: '"Proxy"로 설정하면 목적지가 노드의 IP와 노드 포트 또는 파드의 IP와 포트로 설정된 채 트래픽이 노드나 파드에 전달된다.'
  fb890e51c2223e12 72721d542dc3580f A64: 서비스 구현체는 이 정보를 사용하여 트래픽 라우팅을 조정할 수 있다.
io.k8s.api.core.v1.LoadBalancerIngress/ports:
- 0a9534c124641fbf A34A54: 서비스 포트 레코드의 목록이다. 사용하는 경우 서비스에 정의된 모든 포트의 항목이 이 목록에 있어야 한다.
io.k8s.api.core.v1.LoadBalancerStatus:
- de1fe482c6d5fb28 A3A7A39: 로드 밸런서의 상태를 나타낸다.
io.k8s.api.core.v1.LoadBalancerStatus/ingress:
- 62db29d8d2245337 A54: 로드 밸런서의 인그레스 지점 목록이다.
  a6f9989d45607e76 581be40c1a9fdf8f A59: 서비스로 향하는 트래픽은 이 인그레스 지점으로 보내야 한다.
io.k8s.api.core.v1.LocalObjectReference:
- 9b2716ed2f6c4072 A4A5A88: 같은 네임스페이스에서 참조 대상 오브젝트를 찾는 데 필요한 정보를 담는다.
io.k8s.api.core.v1.LocalVolumeSource/fsType:
- 47982f3d5a6ab560 2A29A19A17A53A11A52: '마운트할 파일시스템 타입이다. Path가 블록 디바이스인 경우에만 적용된다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 기본적으로 파일시스템을 자동 선택한다.'
io.k8s.api.core.v1.LocalVolumeSource/path:
- 891acbaf200a369e 37: 노드에 있는 볼륨의 전체 경로이다.
  6b4bc992387d1c1c 8e8a2725b9192729 A48: 디렉터리나 블록 디바이스(디스크, 파티션 등)를 지정할 수 있다.
io.k8s.api.core.v1.ModifyVolumeStatus:
- 72ded84263be914d A5A5A32A9A5A14: ControllerModifyVolume 작업의 상태 오브젝트이다.
io.k8s.api.core.v1.ModifyVolumeStatus/status:
- 4dd79ad3e2973b79 22A9A5A14: ControllerModifyVolume 작업의 상태이다.
  4a3041555a038564 d27ba0ab04b14fc7 A28: 다음 상태 중 하나이다.
- 62a2fed3d6e08c44 A6: Pending
- 4fbf50b6f9de72d3 A22A9A5A60A5A9A15: Pending은 지정한 VolumeAttributesClass가 없는 등 요구 사항이 충족되지 않아 퍼시스턴트볼륨클레임을 수정할 수 없음을 나타낸다.
- 248280e95e63068a A1A7: InProgress
- 6569801c7d14b595 A1A44: InProgress는 볼륨을 수정하는 중임을 나타낸다.
- a02ed927842e73b8 A9: Infeasible
- d2f388671fc920c2 A61AAA6: Infeasible은 CSI 드라이버가 요청을 유효하지 않은 것으로 판단하여 거부했음을 나타낸다.
  64a6abe2e528de36 07570db95a9b508b A22A5A9A22: 오류를 해결하려면 유효한 VolumeAttributesClass를 지정해야 한다.
- 71cd54bea3a158e4 A3A31: '참고: 앞으로 새 상태가 추가될 수 있다.'
  dd1bb41713ea0f73 13045281d54c1b5a A57: 이 필드를 사용하는 쪽에서는 상태 값을 확인하여, 알 수 없는 값이면 적절히 실패로 처리해야 한다.
io.k8s.api.core.v1.ModifyVolumeStatus/targetVolumeAttributesClassName:
- d0dc1b065dac8391 6A5A9A4A17A5A9A7AAA24: 현재 진행 중인 조정으로 PVC에 적용하려는 VolumeAttributesClass의 이름이다.
io.k8s.api.core.v1.NFSVolumeSource:
- d5285a99b280cb97 A11AAA31: 파드의 수명 동안 유지되는 NFS 마운트를 나타낸다.
  ccd3ced541e5f221 d49c3fd947b618b9 AAA40AAA14: NFS 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.NFSVolumeSource/path:
- 0fa09cf37ca21fcb 23AAA6: NFS 서버가 익스포트하는 경로이다.
  6f78ddaafc04e03d 4ccefcb13b583c49 A53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/readOnly:
- 5e6b1b87e6c2e78d 4A19AAA40: true로 설정하면 NFS 익스포트가 항상 읽기 전용으로 마운트된다.
  d0fe9baeefa7d86a 091922e67c5d0453 A14: 기본값은 false이다.
  5f6da1e504b343a3 4ccefcb13b583c49 A53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/server:
- 6afd75e467587390 21AA12AAA6: NFS 서버의 호스트네임 또는 IP 주소이다.
  369fb8bc708ba458 4ccefcb13b583c49 A53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Namespace:
- 0e420026161aa0d9 A25A4: 네임스페이스(Namespace)는 이름의 적용 범위를 정한다.
  1f3e29ab33218018 c7e6eae0160bb00f A32: 네임스페이스를 꼭 여러 개 사용할 필요는 없다.
io.k8s.api.core.v1.Namespace/spec:
- 5c705aa918167cb5 A26A8: 네임스페이스의 동작을 정의한다.
  4edc6fd7e5114a14 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Namespace/status:
- 684d5bceb6e221b2 A33A8: 네임스페이스의 현재 상태이다.
  db8dd6dc4c59cb7d 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NamespaceCondition:
- a49dd26d71fc89d3 A8A44: 네임스페이스의 세부 상태 정보를 담는다.
io.k8s.api.core.v1.NamespaceCondition/reason:
- 93552c44ec2510ff 24A4A39: 컨디션의 상태가 마지막으로 바뀐 사유로, CamelCase로 쓴 고유한 한 단어이다.
io.k8s.api.core.v1.NamespaceCondition/type:
- e19eb499f07e9b6c A33: 네임스페이스 컨트롤러 컨디션의 타입이다.
io.k8s.api.core.v1.NamespaceList/items:
- aae2c2a1b9abe08d A15A24: 네임스페이스 오브젝트 목록이다.
  c9dad1a519e07d0d 50b79fed62f86b65 A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.NamespaceSpec:
- a5df459d058717f0 A8A28A8: 네임스페이스의 속성을 나타낸다.
io.k8s.api.core.v1.NamespaceSpec/finalizers:
- e4c5fcddc5e8b019 A82: 내부 구조를 해석하지 않고 그대로 다루는 값의 목록이며, 이 목록이 비어 있어야 스토리지에서 오브젝트를 영구적으로 제거할 수 있다.
  3db51d65b835644c 24e722b4663b0320 A60: '자세한 정보: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
io.k8s.api.core.v1.NamespaceStatus:
- 1f42db571300eb84 A8A42A8: 네임스페이스의 현재 상태 정보이다.
io.k8s.api.core.v1.NamespaceStatus/conditions:
- 3b820059b52514aa A64: 네임스페이스의 현재 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.core.v1.NamespaceStatus/phase:
- fbf5c61f491f59b5 A44: 네임스페이스의 현재 라이프사이클 단계이다.
  965de2f26771de79 24e722b4663b0320 A60: '자세한 정보: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
- e3cec960a0486747 45: 시스템에서 네임스페이스를 사용할 수 있다.
- c99fe481dbaff5dd 48: 네임스페이스가 그레이스풀하게 종료되는 중이다.
io.k8s.api.core.v1.Node:
- 37145a73f596ac3c A18A9: 노드(Node)는 쿠버네티스의 워커 노드이다.
  1bd73ec810da95e7 01ad591cdbf407c1 A50: 각 노드는 캐시(즉, etcd)에서 고유한 식별자로 구분된다.
io.k8s.api.core.v1.Node/spec:
- 4038cc1179e0172d A28: 노드의 동작을 정의한다.
  dd9114f6d89a49ef 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Node/status:
- f5bab69fed86efe7 A34: 가장 최근에 관측한 노드의 상태이다.
  10482668d1de0d5f f0fa8bd598cf121e A19: 시스템이 채운다.
  8ec0cd21e7f787ae 4fed3970dcc0d31d A7: 읽기 전용이다.
  387ced3979121b0b 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- a2925236b7bdd5bd 46: 가장 최근에 관측한 노드의 상태이다.
  2de85e26e864bf07 f0fa8bd598cf121e A19: 시스템이 채운다.
  44f90dbd85689c83 4fed3970dcc0d31d A7: 읽기 전용이다.
  fd4954c4caf3fa3e 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NodeAddress:
- a134377b74ad0dce A3A43: 노드의 주소 정보를 담는다.
io.k8s.api.core.v1.NodeAddress/address:
- b5f93260cfaf2994 A13: 노드 주소이다.
- 5a2bd122ebff1276 23: 노드 주소이다.
io.k8s.api.core.v1.NodeAddress/type:
- 31d9a6abe8410e97 A19A7A7AA2A7AA: 노드 주소 타입이며 Hostname, ExternalIP, InternalIP 중 하나이다.
- 024453693c077598 29A7A7AA2A7AA: 노드 주소 타입이며 Hostname, ExternalIP, InternalIP 중 하나이다.
io.k8s.api.core.v1.NodeAffinity:
- 5ef233f9bd19478b A48: 노드 어피니티 스케줄링 규칙의 모음이다.
io.k8s.api.core.v1.NodeAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 24c74bd6e59192d9 A151A135A5A142A54: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드가 해당 matchExpressions와 일치하면 합계에 "weight"를 더하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
- fc739ac4c65c1061 9A5A9A6A5A173A135A5A142A54: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드가 해당 matchExpressions와 일치하면 합계에 "weight"를 더하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
io.k8s.api.core.v1.NodeAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- a65d35106c0bfb24 A104: 스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다.
  b2e2d2ce39df96b8 717fde8b71440ae2 A157: '파드 실행 중에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 업데이트가 일어난 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다.'
- 8bf0bff0cbd44d1a 8A5A9A6A5A126: 스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다.
  1d9a5ac22697cc3a 717fde8b71440ae2 A157: '파드 실행 중에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 업데이트가 일어난 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다.'
io.k8s.api.core.v1.NodeAllocatableMappedResources:
- 9101d8e9f15e9fa7 A3A10A5A57: 노드 할당 가능 리소스 중 매핑된 리소스의 할당 내역이다.
io.k8s.api.core.v1.NodeAllocatableMappedResources/name:
- 5567f8384ff9b7e0 A36: '리소스의 이름이다(예: cpu, memory).'
io.k8s.api.core.v1.NodeAllocatableMappedResources/quantity:
- ee606660c2110b2a A68: 클레임에 할당된 노드 할당 가능 리소스의 총용량이다.
  8718cbeef087adf4 e426f89f755f0c22 A70: 이 클레임에 할당된 디바이스는 클레임을 참조하는 모든 컨테이너가 공유한다.
  a855fc19c0c0ce37 74adf87a557d6a17 A132: Kubelet은 이 값을 파드 수준 cgroup의 요청량과 한도에 모두 더하고, 클레임을 참조하는 컨테이너마다 컨테이너 수준 cgroup의 한도에도 더한다.
io.k8s.api.core.v1.NodeAllocatableOverheadResources:
- 13e44833726cd15d A3A10A7A53: 부가적인 오버헤드 리소스의 할당 내역이다.
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perContainer:
- 4e95fbaeab95ecb4 A2A79A38A10A7A4A17A55A7A2A2A2A8A2A9A38: 클레임을 참조하는 컨테이너마다 적용되는 가변 오버헤드 수량이다. 클레임을 참조하는 컨테이너는 `nodeAllocatableResourceClaimStatuses.containers`에 기록된다. 클레임에 할당되는 총 오버헤드 수량은 Quantity = PerPod + (PerContainer * NumReferences)로 계산한다. Kubelet은 이 오버헤드를 다음과 같이 cgroup에 반영한다.
- cf389992a196d3fd A103A2A13: 이렇게 하면 어느 컨테이너든 파드 수준 오버헤드를 사용할 수 있고, 상위 cgroup은 PerPod가 정확히 한 번만 반영되도록 총 사용량을 제한한다.
  ab859824b0b84e3e 9c7c02450f3dd522 A11A2A4A2A23: PerPod와 PerContainer 중 하나 이상을 지정해야 한다.
  8c00ab44c7a56599 3ea328ada2ac0e63 A40: 어느 것도 지정하지 않은 구성은 유효하지 않다.
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perPod:
- 8b1d7d565d221b8a A2A42: 파드마다 할당되는 고정 오버헤드 수량이다.
  9394602bfb29a0a4 1f5b4e3d83d289d1 A178: 이 값을 각 컨테이너의 한도에 더하므로 개별 컨테이너가 오버헤드를 사용할 수 있으며, 상위의 파드 수준 cgroup 한도에는 오버헤드가 정확히 한 번만 반영되어 파드 전체의 사용량이 제한된다.
  fa65211bfeba557f 9c7c02450f3dd522 A11A2A4A2A23: PerPod와 PerContainer 중 하나 이상을 지정해야 한다.
  5ada7b4c502cbe06 3ea328ada2ac0e63 A40: 어느 것도 지정하지 않은 구성은 유효하지 않다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus:
- 3a2c8df137e37680 A3A10A7A4A61AAA: 노드 할당 가능 리소스 중 DRA로 할당한 리소스의 상태이다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/containers:
- 0d59a5ed1994fba2 A67: 이 파드에서 클레임을 참조하는 모든 컨테이너의 이름 목록이다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/mapping:
- f23ed16d910dc78e A65A10A20: 디바이스 명세의 `nodeAllocatableResources[...].mapping` 필드에 매핑된 디바이스를 통해 할당한 내역이다.
  94499c1bc1554e27 8001488e03d1304f A63: Kubelet이 파드 수준과 컨테이너 수준의 cgroup 제한을 적용하는 데 사용한다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/overhead:
- f26d0ad2f249a3f3 A66A10A21: 디바이스 명세의 `nodeAllocatableResources[...].overhead` 필드에 매핑된 디바이스를 통해 할당한 내역이다.
  0a5ddbadf65c927a 8001488e03d1304f A63: Kubelet이 파드 수준과 컨테이너 수준의 cgroup 제한을 적용하는 데 사용한다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resourceClaimName:
- 9c79ba193fa98ff6 A7A4A90: 파드가 참조하는 리소스클레임으로, 해당 노드 할당 가능 리소스가 이 클레임을 통해 할당되었다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resources:
- edf8d18f8c48fd62 A87: 노드 할당 가능 리소스의 이름별로 클레임에 할당된 총량을 담은 맵이다.
io.k8s.api.core.v1.NodeCondition:
- 61893d84ed01b998 A3A44: 노드의 컨디션 정보를 담는다.
io.k8s.api.core.v1.NodeCondition/lastHeartbeatTime:
- 1a98d21f63984e66 A37: 해당 컨디션의 업데이트를 마지막으로 받은 시각이다.
- cb111967bbfdd553 4A8A46: 해당 컨디션의 업데이트를 마지막으로 받은 시각이다.
io.k8s.api.core.v1.NodeCondition/message:
- f3a7c3bbb297777d 66: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.core.v1.NodeCondition/reason:
- b49cfc1261f63806 52: 컨디션의 상태가 마지막으로 바뀐 사유를 간략히 나타낸다.
io.k8s.api.core.v1.NodeCondition/type:
- ae358695379e6d06 A18: 노드 컨디션의 타입이다.
- c912190281715dd1 28: 노드 컨디션의 타입이다.
io.k8s.api.core.v1.NodeConfigSource:
- 81b28110cdba6e33 A3A5A40: 노드 구성의 소스를 지정한다.
  3a990fb39b7d0f6a f7aa2ea9eb93a65f A46: 메타데이터를 제외한 하위 필드 중 정확히 하나가 nil이 아니어야 한다.
  d038e0dfa56b8058 8786136754e2a480 A3AAA17: 이 API는 1.22부터 사용 중단되었다.
io.k8s.api.core.v1.NodeConfigSource/configMap:
- 7b433f0d261a4c2a A5A17A4A5A2: 노드의 컨피그맵을 참조한다.
io.k8s.api.core.v1.NodeConfigStatus:
- 8422828c67947c0c A3A5A44A3A3A5A5: Node.Spec.ConfigSource로 지정한 구성의 상태를 나타낸다.
io.k8s.api.core.v1.NodeConfigStatus/active:
- 2d65993478dd524d A55: 노드가 실제로 사용 중인 구성 체크포인트이다.
  ef34700702d08a2d 74d8e0d4fa9cc029 A46A25A3A4A45A29: Assigned 구성을 적용하는 데 성공하면 Assigned 구성의 현재 버전을, 오류가 발생하면 현재의 LastKnownGood 구성을 나타낸다.
io.k8s.api.core.v1.NodeConfigStatus/assigned:
- bb94ad370e099336 A54: 노드가 사용하려는 구성 체크포인트이다.
  b63e090d142cc588 d733bad9479b55fd A3A3A3A5A109: Node.Spec.ConfigSource가 업데이트되면 노드는 해당 구성의 페이로드와 어느 구성을 사용할지 기록한 레코드를 로컬 디스크에 체크포인트로 저장한다.
  feaa5f232f6116df fd60688a73b11ad8 A73A7: 노드는 이 레코드를 참조하여 구성 체크포인트를 선택하고, 이 레코드를 Assigned에 보고한다.
  1f2c4ea5cb182759 f12baf96df207be0 A68: 상태의 Assigned는 레코드가 디스크에 체크포인트로 저장된 후에만 업데이트된다.
  d203070b1725d553 8e0f4869e9033ea1 A6A33A16A67A7: Kubelet은 재시작되면 Assigned가 가리키는 체크포인트의 페이로드를 로드하고 검증하여 Assigned 구성을 Active 구성으로 전환하려고 시도한다.
io.k8s.api.core.v1.NodeConfigStatus/error:
- 4ab862e4b64e4ac1 A38A3A5A10A11: Active 구성을 Spec.ConfigSource에 맞게 조정하는 중에 발생한 문제를 설명한다.
  f854e849bc9a5392 6a07d2e7030f6027 A45A3A5A15A59A3A5A34A16: 예를 들어 Spec.ConfigSource를 로컬 Assigned 레코드에 체크포인트로 저장할 때, Spec.ConfigSource와 연결된 페이로드를 체크포인트로 저장할 때, Assigned 구성을 로드하거나 검증할 때 오류가 발생할 수 있다.
  388eee25a352552d 1e9155b1f3baf61c A48: 오류는 구성을 동기화하는 여러 단계에서 발생할 수 있다.
  c032bef7b109a3c9 ed90e4bc35b8315f A69A3A4A22A13: '앞 단계에서 오류(예: 다운로드 또는 체크포인트 저장 오류)가 발생하면 LastKnownGood으로 롤백하지 않으며, Kubelet이 재시도하는 동안 오류가 해결될 수 있다.'
  04032aed405c22d8 1470bfa506ca6597 A73A3A4A3: '뒤 단계(예: 구성 체크포인트의 로드 또는 검증)에서 오류가 발생하면 LastKnownGood으로 롤백한다.'
  e84b1e4e0989d921 ee455190f23dc8d2 A77A3A5A5: 후자의 경우 보통 Spec.ConfigSource에 지정한 구성을 고치면 오류를 해결할 수 있다.
  0855e55c55494408 d0fd0d098b768d63 A73A9: Kubelet 로그에서 오류 메시지를 검색하면 디버깅에 필요한 추가 정보를 찾을 수 있다.
  e2d7d5a70cd57975 554cfe3d6454ac15 A74A46A14A14: Error는 오류 상태를 사람이 읽을 수 있게 설명한 내용이므로, 프로그램에서 Error가 비어 있는지 확인할 수는 있지만 Kubelet 버전이 바뀌어도 텍스트가 같다고 가정해서는 안 된다.
io.k8s.api.core.v1.NodeConfigStatus/lastKnownGood:
- ba32acaff7e58d45 A3A4A93A13: Assigned 구성을 적용하다 오류가 발생했을 때 노드가 대신 사용할 구성 체크포인트이다.
  bd3a3685f0d16562 901a00ae1a9ab32b A2A23A3A4A37A31: Assigned 구성이 안정적이고 올바르다고 노드가 판단하면 그 구성이 LastKnownGood 구성이 된다.
  f5e08d1cc505c79b 6194a5a34be4ab60 A72A22: 현재는 Assigned 구성의 로컬 레코드가 업데이트된 때부터 10분간 관찰 기간을 두는 방식으로 구현되어 있다.
  9712e365ab5af685 b1be51ca804c2e5c A4A15A37A3A4A3: 이 기간이 끝날 때 Assigned 구성이 Active이면 그 구성이 LastKnownGood이 된다.
  9304afbd99fcce9a 206196555de22587 A9A3A5A36A3A4A77: 참고로 로컬 기본 구성은 항상 문제가 없다고 간주하므로, Spec.ConfigSource를 nil(로컬 기본값 사용)로 재설정하면 LastKnownGood도 즉시 nil로 재설정된다.
  c97711bc8cd56337 cd66d6d2026f093c A133: 노드가 구성의 안정성과 정확성을 판단하는 방법은 앞으로 바뀌거나 설정으로 고를 수 있게 될 수도 있으므로, 특정 방법을 전제로 해서는 안 된다.
io.k8s.api.core.v1.NodeDaemonEndpoints:
- e5d33ac89c9423c4 A3A5A45A3: 노드에서 실행 중인 데몬이 연 포트를 나열한다.
io.k8s.api.core.v1.NodeDaemonEndpoints/kubeletEndpoint:
- b16fbfe2112448c0 A14A17: Kubelet이 수신 대기 중인 엔드포인트이다.
io.k8s.api.core.v1.NodeFeatures:
- f50193f1395fd212 A3A48AAA14: CRI 구현체가 제공하는 기능의 집합이다.
  101c0e9b0571d585 385fc12cb654ffae A24A3A73: NodeFeatures에 포함되는 기능은 런타임 핸들러와 무관하게 CRI 구현체에 따라서만 결정되어야 한다.
io.k8s.api.core.v1.NodeFeatures/supplementalGroupsPolicy:
- fcb230ca42ac95b7 A11A5A36A11A5A8A8A3: 런타임이 SupplementalGroupsPolicy와 ContainerUser를 지원하면 true로 설정된다.
io.k8s.api.core.v1.NodeList:
- 5632d3f66dc131f8 A3A22A37: 마스터에 등록된 전체 노드 목록이다.
io.k8s.api.core.v1.NodeList/items:
- 12cc05b3d67974a1 A10: 노드 목록이다.
io.k8s.api.core.v1.NodePodPreemptionPolicy:
- 1b2e868fe366b10d A3A2A9A68: 이 노드의 파드에 적용되는 노드 수준의 선점 정책을 정의한다.
io.k8s.api.core.v1.NodePodPreemptionPolicy/disableResizePreemption:
- 2cf3019410a3f401 A6A5A97A45: '이 노드에서 파드 크기를 인플레이스로 조정할 때 스케줄러와 Kubelet이 선점을 수행하지 않도록 요청한 소유자(예: 오토스케일러, 오퍼레이터, 관리자) 목록이다.'
  c7a70670c3a59753 9d1ed2d18a7992bf A62: 이 목록이 비어 있지 않으면 이 노드에서는 크기 조정에 따른 선점이 비활성화된다.
  d24a6fa25a89febc 19ccc4e1c82d61d7 A39A1A4A2A7A6A8A20: 알파 필드이며 InPlacePodVerticalScalingSchedulerPreemption 기능 게이트를 활성화해야 한다.
- 2cf3019410a3f401 7A5A97A45: '이 노드에서 파드 크기를 인플레이스로 조정할 때 스케줄러와 Kubelet이 선점을 수행하지 않도록 요청한 소유자(예: 오토스케일러, 오퍼레이터, 관리자) 목록이다.'
  c7a70670c3a59753 9d1ed2d18a7992bf A62: 이 목록이 비어 있지 않으면 이 노드에서는 크기 조정에 따른 선점이 비활성화된다.
  bf0ec322f4252c05 bff85555f64068ab A29A1A4A2A7A6A8A47: 베타 필드이며 InPlacePodVerticalScalingSchedulerPreemption 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.NodeRuntimeHandler:
- f9cc100ce07805cb A3A6A39: 런타임 핸들러 정보의 집합이다.
io.k8s.api.core.v1.NodeRuntimeHandler/features:
- 90d0456c3977991f A16: 지원되는 기능이다.
- 12a374b6cd204234 35: 지원되는 기능의 집합이다.
io.k8s.api.core.v1.NodeRuntimeHandler/name:
- cb46b24761d34768 A17: 런타임 핸들러 이름이다.
  695a553e56036364 1da6799119460bec A31: 기본 런타임 핸들러이면 비어 있다.
- 505e37cb88755d01 27: 런타임 핸들러 이름이다.
  66d18bfda5149f2a 1da6799119460bec A31: 기본 런타임 핸들러이면 비어 있다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures:
- 5a7ac277c0f8be49 A3A6A6A53: 런타임 핸들러가 구현한 기능의 집합이다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/cgroupNamespaces:
- ea984f4163560f9c 6A130: 런타임 핸들러가 특권 컨테이너와 비특권 컨테이너에 호스트 cgroup 네임스페이스를 사용할지 지정하는 기능을 지원하면 true로 설정된다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/recursiveReadOnlyMounts:
- d1330fad8af4271a A8A3A3A43A8A3A3A5: 런타임 핸들러가 RecursiveReadOnlyMounts를 지원하면 true로 설정된다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/userNamespaces:
- 6e04a18588e4e8cd A3A47A3A28: 런타임 핸들러가 UserNamespaces를 지원하면(볼륨 지원 포함) true로 설정된다.
io.k8s.api.core.v1.NodeSelector:
- dec0e7061188211b A101AA47: 노드 집합에 레이블 쿼리를 하나 이상 실행한 결과의 합집합, 즉 각 노드 셀렉터 조건이 나타내는 셀렉터를 OR로 결합한 것이다.
io.k8s.api.core.v1.NodeSelector/nodeSelectorTerms:
- d0a3630555bbec7f A7: 필수이다.
  5c7d35310a406ae0 ea0120b36a028d24 A23: 노드 셀렉터 조건의 목록이다.
  1d9755401a88e138 4149ad26bb71ca0a A10AA2: 조건은 OR로 결합된다.
- 9873c868cb01020d 4A7A30A10AA2A7A23A10AA2: 노드 셀렉터 조건의 목록이다. 조건은 OR로 결합된다. 필수이다.
io.k8s.api.core.v1.NodeSelectorRequirement:
- 3a867baf9e75b112 A95: 키와 값, 둘의 관계를 정하는 연산자로 이루어진 노드 셀렉터 요구 사항이다.
io.k8s.api.core.v1.NodeSelectorRequirement/operator:
- 855a3491e85039d9 A40A16A1A2A1A5A3A2A4A4A1: 키와 값 집합의 관계를 나타낸다. 유효한 연산자는 In, NotIn, Exists, DoesNotExist, Gt, Lt이다.
- 9cbdcce305e68bb7 49A16A1A2A1A5A3A2A4A4A1: 키와 값 집합의 관계를 나타낸다. 유효한 연산자는 In, NotIn, Exists, DoesNotExist, Gt, Lt이다.
io.k8s.api.core.v1.NodeSelectorRequirement/values:
- 4d9a587b42213e41 A20: 문자열 값의 배열이다.
  63088c90409527da bd8ddcfc17d8e0ca A14A3A2A29: 연산자가 In 또는 NotIn이면 values 배열은 비어 있어서는 안 된다.
  b10fba88862cd75a 4ba0705e74eb99cb A14A7A3A2A29: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  295e5d2718193038 b4a8bb20c16a5cd8 A14A3A70: 연산자가 Gt 또는 Lt이면 values 배열에는 요소가 하나만 있어야 하며, 이 요소는 정수로 해석된다.
  19a0faf48ad7e5f1 358b2386333545fc A44: 이 배열은 전략적 병합 패치를 적용할 때 교체된다.
- 5175ee352e5c1895 29: 문자열 값의 배열이다.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: 연산자가 In 또는 NotIn이면 values 배열은 비어 있어서는 안 된다.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  e237f1502977d284 b4a8bb20c16a5cd8 A14A3A70: 연산자가 Gt 또는 Lt이면 values 배열에는 요소가 하나만 있어야 하며, 이 요소는 정수로 해석된다.
  f02ff59649adbd4a 358b2386333545fc A44: 이 배열은 전략적 병합 패치를 적용할 때 교체된다.
io.k8s.api.core.v1.NodeSelectorTerm:
- 965e600883065175 A43: null이거나 비어 있는 노드 셀렉터 조건은 어떤 오브젝트와도 일치하지 않는다.
  9ddd6f4b6a3a891e cc146bf1a7be1951 A23AAA2: 조건의 요구 사항은 AND로 결합된다.
  c580be16484fb13e 7f0860ba8faa6e41 A2A7A7A29A3A7A3: TopologySelectorTerm 타입은 NodeSelectorTerm의 일부를 구현한다.
io.k8s.api.core.v1.NodeSelectorTerm/matchExpressions:
- 91821ebe5a36ab5c A43: 노드의 레이블을 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
- db3b5d66c0135257 5A56: 노드의 레이블을 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.NodeSelectorTerm/matchFields:
- ef961705c838ba36 A43: 노드의 필드를 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
- ccdd07a3349e205c 5A51: 노드의 필드를 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.NodeSpec:
- 1ffae8e3c5acccf9 A3A47: 노드를 생성할 때 부여하는 속성을 나타낸다.
io.k8s.api.core.v1.NodeSpec/configSource:
- d172da579f58231f A9A60A6A6A12: '사용 중단: 이전에는 DynamicKubeletConfig 기능에서 노드 구성의 소스를 지정하는 데 사용되었다.'
  2f9dd4996665311a 4402d51ec001115b A19: 이 기능은 제거되었다.
- d30495d345cad84e 6A66A6A6A12: 이전에는 DynamicKubeletConfig 기능에서 노드 구성의 소스를 지정하는 데 사용되었다.
  959fce8294e6e666 f5e65825147c4ee3 A9: 사용 중단되었다.
  dd9900344affc677 4402d51ec001115b A19: 이 기능은 제거되었다.
io.k8s.api.core.v1.NodeSpec/externalID:
- f5e65825147c4ee3 A9: 사용 중단되었다.
  15d3405b0b94cd7e a22ea12a13d939da A29: 모든 Kubelet이 이 필드를 설정하는 것은 아니다.
  2c0faaede3dc0552 4c22ad5dd7cd2fc4 A15: 이 필드는 1.13 이후에 제거할 예정이다.
  0ce76e3d108b9c67 728b2b6dd31e0286 18: '참고: https://issues.k8s.io/61966'
- 6ac3b5dbde8ab284 8AA12: 사용 중단되었다.
  6edea39251938f0e a22ea12a13d939da A29: 모든 Kubelet이 이 필드를 설정하는 것은 아니다.
  2a83637c29612788 4c22ad5dd7cd2fc4 A15: 이 필드는 1.13 이후에 제거할 예정이다.
  45017ee05c19b8db 728b2b6dd31e0286 18: '참고: https://issues.k8s.io/61966'
io.k8s.api.core.v1.NodeSpec/podCIDR:
- 8392869734a4668e A2AAAA16AA22: 노드에 할당된 파드 IP 범위이다.
io.k8s.api.core.v1.NodeSpec/podCIDRs:
- 1a523a62b1dbfe28 3AAAA14AA33A13: 노드에 할당된 IP 범위로, 그 노드의 파드가 사용한다.
  632f0a24a2cf244c c7d0ee1b2fb72f7e A46AAAA5: 이 필드를 지정하면 0번째 항목은 podCIDR 필드와 일치해야 한다.
  973f9009b290d828 d71b8721db6a6075 A31AA4AA1: IPv4와 IPv6 값을 각각 최대 1개 담을 수 있다.
io.k8s.api.core.v1.NodeSpec/podPreemptionPolicy:
- 5c47440c2d7a5e13 A2A9A61: 이 노드의 파드에 적용되는 노드 수준의 선점 동작을 제어한다.
  8fcad65dff73ede6 19ccc4e1c82d61d7 A39A1A4A2A7A6A8A20: 알파 필드이며 InPlacePodVerticalScalingSchedulerPreemption 기능 게이트를 활성화해야 한다.
- 5c47440c2d7a5e13 3A9A61: 이 노드의 파드에 적용되는 노드 수준의 선점 동작을 제어한다.
  aed20dd3f3f3b852 bff85555f64068ab A29A1A4A2A7A6A8A47: 베타 필드이며 InPlacePodVerticalScalingSchedulerPreemption 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.NodeSpec/providerID:
- 78bee9b12f46aff1 AA46A7A3A7A7A3AA: 클라우드 공급자가 지정한 노드 ID이며 형식은 <ProviderName>://<ProviderSpecificNodeID>이다.
- ccbd5e1bf416b08e 8AA5AA46A7A3A7A7A3AA: 클라우드 공급자가 지정한 노드 ID이며 형식은 <ProviderName>://<ProviderSpecificNodeID>이다.
io.k8s.api.core.v1.NodeSpec/taints:
- f2996cd6311303d7 A24: 지정하면 노드의 테인트로 적용된다.
- ea8ceab16f78f69c 33: 지정하면 노드의 테인트로 적용된다.
io.k8s.api.core.v1.NodeSpec/unschedulable:
- 897411f9db030dd8 A47: 노드에 새 파드를 스케줄링할 수 있는지를 제어한다.
  e682dd3ce6677efc 7f6282589ce8550b A25: 기본적으로 노드에는 파드를 스케줄링할 수 있다.
  4c8851556322778c 629736347c1a8bc3 A69: '자세한 정보: https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration'
io.k8s.api.core.v1.NodeStatus:
- d3f761fd69fc1602 A3A46: 노드의 현재 상태 정보이다.
io.k8s.api.core.v1.NodeStatus/addresses:
- b434dbab9b9dc6d7 A32: 노드에 접근할 때 사용할 수 있는 주소 목록이다.
  943e478e06a8b2eb 36a72fea195efac4 A34: 가능하면 클라우드 공급자에서 조회한다.
  1942498efb76b6d8 217e1ae8801a714f A60A3A107: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#addresses 참고: 이 필드는 병합 가능하다고 선언되어 있지만 병합 키의 고유성이 보장되지 않아 병합할 때 데이터가 손상될 수 있다.'
  fc1f946ce37cc7aa e084bf7bfec5dfd7 A43: 호출자는 대신 전체 교체 패치를 사용해야 한다.
  e833e6187fd3d357 1951b9288a2d573b A25: 예시는 https://pr.k8s.io/79391 문서를 참고한다.
  9a0b551e6c13ae82 9236ad9bcddcb5c0 A62A3: 이 필드를 사용하는 쪽에서는 노드가 존재하는 동안 주소가 바뀔 수 있다고 가정해야 한다.
  97a2410cfc143ca5 bdcdccc652a297a3 A59A15A49AAA10AA: 다만 파드가 노드의 주소를 자신의 상태에 그대로 가져오거나 다운워드 API(status.hostIP)를 사용하는 경우 등에는 예외적으로 주소 변경에 대응하지 못할 수 있다.
io.k8s.api.core.v1.NodeStatus/allocatable:
- 37fb75582ea46367 A68: 스케줄링에 사용할 수 있는 노드 리소스이다.
  125ed6e6f58d6b07 6afba82816eb9878 A9A7: 기본값은 Capacity이다.
io.k8s.api.core.v1.NodeStatus/capacity:
- 2c548ad4d37b86f4 A41: 노드의 전체 리소스이다.
  8d93473826a6dc77 bcb5f140faeb19a1 A59: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#capacity'
io.k8s.api.core.v1.NodeStatus/conditions:
- c378d9e996894184 A49: 현재 관측된 노드 컨디션의 배열이다.
  630db98f3fa12b01 2ddc024d79a32e31 A60: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#condition'
io.k8s.api.core.v1.NodeStatus/config:
- 1c8205f9528092d0 A46A19: 동적 Kubelet 구성 기능으로 노드에 지정된 구성의 상태이다.
io.k8s.api.core.v1.NodeStatus/daemonEndpoints:
- bcb1f6c639a86a81 A29A3: 노드에서 실행 중인 데몬의 엔드포인트이다.
io.k8s.api.core.v1.NodeStatus/declaredFeatures:
- 016b5371b32f2ac1 A7A73: 기능 게이트와 관련하여 노드가 선언한 기능이다.
io.k8s.api.core.v1.NodeStatus/features:
- 55061ed12967b02a A48AAA14: CRI 구현체가 구현한 기능의 집합이다.
io.k8s.api.core.v1.NodeStatus/images:
- 1676b7bacf509d3f A30: 이 노드에 있는 컨테이너 이미지 목록이다.
io.k8s.api.core.v1.NodeStatus/nodeInfo:
- e4daab170b7c8a37 A37: 노드를 고유하게 식별하는 ID/UUID의 집합이다.
  b06c8800715c0e93 57ff97c24b943be6 A55: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#info'
io.k8s.api.core.v1.NodeStatus/phase:
- 47438e1afd31ac5d A3A48: 최근에 관측한 노드의 라이프사이클 단계이다.
  3a5a63ff7def6e93 ffc72161457d0aa0 A50A41: '자세한 정보: https://kubernetes.io/docs/concepts/nodes/node/#phase 이 필드는 값이 채워지는 일이 없으며, 현재는 사용 중단되었다.'
- 652352eefa858ccf 58: 시스템이 노드를 생성하거나 추가했지만 노드가 구성되지는 않았다.
- 29cbc4865b43c689 35A26: 노드가 구성되었고 쿠버네티스 컴포넌트를 실행하고 있다.
- c1bd0d460bb58899 40: 노드가 클러스터에서 제거되었다.
io.k8s.api.core.v1.NodeStatus/runtimeHandlers:
- a5e9429544b26a03 A26: 사용 가능한 런타임 핸들러이다.
io.k8s.api.core.v1.NodeStatus/volumesAttached:
- f69b8012a3561dae A36: 노드에 연결된 볼륨 목록이다.
io.k8s.api.core.v1.NodeStatus/volumesInUse:
- a22c200bd6ea0dda A43: 연결 가능한 볼륨 가운데 노드가 마운트하여 사용 중인 볼륨의 목록이다.
io.k8s.api.core.v1.NodeSwapStatus:
- d7d70ce23a1a2a94 A3A3A36: 스왑 메모리 정보를 나타낸다.
io.k8s.api.core.v1.NodeSwapStatus/capacity:
- aba1f07016b12145 A29: 스왑 메모리의 총량(바이트)이다.
- e4f032c5eede4bfb 43: 스왑 메모리의 총량(바이트)이다.
io.k8s.api.core.v1.NodeSystemInfo:
- 2404ae417c95552f A3A5A44: 노드를 고유하게 식별하는 ID/UUID의 집합이다.
io.k8s.api.core.v1.NodeSystemInfo/architecture:
- a38524778075eafd A2A28: 노드가 보고한 아키텍처이다.
- b077056d1cf979e7 29: 노드가 보고한 아키텍처이다.
io.k8s.api.core.v1.NodeSystemInfo/bootID:
- 45fa1aa292a6ec8d A3AA17: 노드가 보고한 부트 ID이다.
- ec47c5cb908c2489 4AA17: 노드가 보고한 부트 ID이다.
io.k8s.api.core.v1.NodeSystemInfo/containerRuntimeVersion:
- 3eb7eca70b5141c3 A8A6A43AAA12: '노드가 런타임 원격 API를 통해 보고한 컨테이너 런타임 버전이다(예: containerd://1.4.2).'
- fc20b64e4c62076c 9A6A43AAA12: '노드가 런타임 원격 API를 통해 보고한 컨테이너 런타임 버전이다(예: containerd://1.4.2).'
io.k8s.api.core.v1.NodeSystemInfo/kernelVersion:
- 8fb1e0dfde8f5cb7 A5A41: '노드가 ''uname -r''에서 얻어 보고한 커널 버전이다(예: 3.16.0-0.bpo.4-amd64).'
- ed52d0868176b8ac 6A14A41: '노드가 ''uname -r''에서 얻어 보고한 커널 버전이다(예: 3.16.0-0.bpo.4-amd64).'
io.k8s.api.core.v1.NodeSystemInfo/kubeProxyVersion:
- 324de79a28ed01db A9A3A4A23: '사용 중단: 노드가 보고한 KubeProxy 버전이다.'
- 0e14b5f619bdcba5 4A4A33: 노드가 보고한 KubeProxy 버전이며 사용 중단되었다.
io.k8s.api.core.v1.NodeSystemInfo/kubeletVersion:
- 447a77eb8dc90b5d A6A23: 노드가 보고한 Kubelet 버전이다.
- ae1bd3e01678f5fd 7A23: 노드가 보고한 Kubelet 버전이다.
io.k8s.api.core.v1.NodeSystemInfo/machineID:
- 7862721184673b9b A6AA17A61A63: 노드가 보고한 MachineID이다. 클러스터에서 머신을 고유하게 식별하려면 이 필드를 사용하는 것이 좋다. 자세한 내용은 man(5) machine-id를 참고한다. http://man7.org/linux/man-pages/man5/machine-id.5.html
io.k8s.api.core.v1.NodeSystemInfo/operatingSystem:
- 1db2f099a25d73ad A2A8A22: 노드가 보고한 운영 체제이다.
- 42bb4a92016df22d 9A22: 노드가 보고한 운영 체제이다.
io.k8s.api.core.v1.NodeSystemInfo/osImage:
- 5ea1d21425fd8a38 AAA39A5AAAA10: '노드가 /etc/os-release에서 얻어 보고한 OS 이미지이다(예: Debian GNU/Linux 7 (wheezy)).'
- 3e5253728f021ae2 2A39A5AAAA10: '노드가 /etc/os-release에서 얻어 보고한 OS 이미지이다(예: Debian GNU/Linux 7 (wheezy)).'
io.k8s.api.core.v1.NodeSystemInfo/runningInUserNamespace:
- 5492b8eff4b0377e A38: 노드가 사용자 네임스페이스에서 실행 중인지 여부이다.
- 642b0c369790295d 7A1A3A56: 노드가 사용자 네임스페이스에서 실행 중인지 여부이다.
io.k8s.api.core.v1.NodeSystemInfo/swap:
- bb53ada7b25bb940 A3A20: 노드가 보고한 스왑 정보이다.
- 1228443023cb7290 21: 노드가 보고한 스왑 정보이다.
io.k8s.api.core.v1.NodeSystemInfo/systemUUID:
- 6eb2721999015ce3 A5AAAA17A29A6AA11A20A2A84: 노드가 보고한 SystemUUID이다. 머신을 고유하게 식별하려면 MachineID를 사용하는 것이 좋다. 이 필드는 Red Hat 호스트 전용이다. https://access.redhat.com/documentation/en-us/red_hat_subscription_management/1/html/rhsm/uuid
io.k8s.api.core.v1.ObjectFieldSelector:
- 5306a790d8745ce1 A5A4A16AAAA23: 특정 API 버전을 기준으로 오브젝트의 필드를 선택한다.
io.k8s.api.core.v1.ObjectFieldSelector/apiVersion:
- c6459141d3ef9952 A20A4A32: FieldPath를 작성할 때 기준으로 삼은 스키마의 버전이며 기본값은 "v1"이다.
- 32d4dc711fa0f6c4 3A32A4A32: FieldPath를 작성할 때 기준으로 삼은 스키마의 버전이며 기본값은 "v1"이다.
io.k8s.api.core.v1.ObjectFieldSelector/fieldPath:
- 72863a8cccfdb773 A35AAA7: 지정한 API 버전에서 선택할 필드의 경로이다.
- f2f6f08c13c2e981 5A44AAA7: 지정한 API 버전에서 선택할 필드의 경로이다.
io.k8s.api.core.v1.ObjectReference:
- af0a0d157acd1e3e A5A73: 참조 대상 오브젝트를 살펴보거나 수정하는 데 필요한 정보를 담는다.
io.k8s.api.core.v1.ObjectReference/fieldPath:
- 148af4be84f71bf0 A80AAAAA34A22: 오브젝트 전체가 아닌 일부를 참조하는 경우, 이 문자열은 desiredState.manifest.containers[2] 같은 유효한 JSON/Go 필드 접근 구문을 담아야 한다.
  5749d1e7dfdcfe48 3e166e86844ff9de A226: 예를 들어 오브젝트 참조가 파드 안의 컨테이너를 가리키면 "spec.containers{name}"("name"은 이벤트를 일으킨 컨테이너의 이름) 같은 값이 되고, 컨테이너 이름을 지정하지 않았으면 "spec.containers[2]"(이 파드에서 인덱스가 2인 컨테이너) 같은 값이 된다.
  cb445075c7ba8505 7fb3fdbeee31e94d A73: 이 구문은 단지 오브젝트의 일부를 참조하는 방법을 명확히 정해 두려고 선택한 것이다.
- 0607b9675f6af17e 5A84AAAAA34A22: 오브젝트 전체가 아닌 일부를 참조하는 경우, 이 문자열은 desiredState.manifest.containers[2] 같은 유효한 JSON/Go 필드 접근 구문을 담아야 한다.
  cbdf238f19cd6b7c 3e166e86844ff9de A226: 예를 들어 오브젝트 참조가 파드 안의 컨테이너를 가리키면 "spec.containers{name}"("name"은 이벤트를 일으킨 컨테이너의 이름) 같은 값이 되고, 컨테이너 이름을 지정하지 않았으면 "spec.containers[2]"(이 파드에서 인덱스가 2인 컨테이너) 같은 값이 된다.
  d814091849a66b10 7fb3fdbeee31e94d A73: 이 구문은 단지 오브젝트의 일부를 참조하는 방법을 명확히 정해 두려고 선택한 것이다.
io.k8s.api.core.v1.ObjectReference/name:
- a22bd279cbfa3500 A16: 참조 대상의 이름이다.
  aad3213665505503 3450d4a4f04a8abd A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ObjectReference/namespace:
- e602de034c17cecb A21: 참조 대상의 네임스페이스이다.
  dbaf50ee6615ebb8 50b79fed62f86b65 A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.ObjectReference/resourceVersion:
- 47805e62bd564324 A15A37: 특정 버전을 참조하는 경우 그 resourceVersion이다.
  47582cc10fa9ae86 0f908080681e18c3 A108: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
- 1fac2d458556a0f0 8A27A37: 특정 버전을 참조하는 경우 그 resourceVersion이다.
  0a9782697168025d 0f908080681e18c3 A108: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.api.core.v1.ObjectReference/uid:
- 190e73541192c7e4 AAA13: 참조 대상의 UID이다.
  53fd607018d1a804 c09b205d67d45bc4 A71: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#uids'
io.k8s.api.core.v1.PersistentVolume:
- 63a580ea70630a21 A9A5AA46: 퍼시스턴트볼륨(PersistentVolume, PV)은 관리자가 프로비저닝한 스토리지 리소스이다.
  e5194d077ecf5150 27ad67ccc979c95b A19: 노드와 유사하다.
  169d7b891aa41fc9 380272248e693ac8 A60: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/spec:
- a987d5286d2952ec 61: 클러스터가 소유한 퍼시스턴트볼륨의 명세를 정의한다.
  249f939f2e8c8fa8 7d2aa9c277e27dcd A27: 관리자가 프로비저닝한다.
  606934198f1b3a25 9d67924fe9ad4223 A77: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/status:
- e937d2c9d5d60a88 65: 퍼시스턴트볼륨의 현재 정보와 상태이다.
  dcea98519f26d541 f0fa8bd598cf121e A19: 시스템이 채운다.
  f2a1ead27859e4fc 4fed3970dcc0d31d A7: 읽기 전용이다.
  d22011089e0b7ded 9d67924fe9ad4223 A77: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeClaim:
- 7254edbc6c733d36 A9A5A49: 퍼시스턴트볼륨클레임(PersistentVolumeClaim)은 사용자가 퍼시스턴트볼륨을 요청하고 그 사용권을 확보하는 수단이다.
io.k8s.api.core.v1.PersistentVolumeClaim/spec:
- cb9f33f4b04a0597 66: 파드 작성자가 요청한 볼륨이 갖춰야 할 특성을 정의한다.
  5016de3fe9a4b0f9 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaim/status:
- c5a2a565b2f74d92 67: 퍼시스턴트볼륨클레임의 현재 정보와 상태이다.
  e94aafe4add112b0 4fed3970dcc0d31d A7: 읽기 전용이다.
  186990a2972298b7 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimCondition:
- 3cbb65c1e175e687 A9A5A4A38: PVC의 세부 상태 정보를 담는다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastProbeTime:
- 62a5059277223cc4 4A4A32: 컨디션을 점검한 시각이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastTransitionTime:
- 602af163eaf5fe88 4A9A58: 컨디션의 상태가 바뀐 시각이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/message:
- 2da96dd3a59d3158 68: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/reason:
- 5081425aa76c8699 105: 컨디션의 상태가 마지막으로 바뀐 사유이며, 기계가 이해할 수 있는 짧고 고유한 문자열이어야 한다.
  6b05fad78605d10f 94c2a7204292439d A10A59: '"Resizing"이면 바인딩된 퍼시스턴트볼륨의 크기를 조정하는 중이라는 뜻이다.'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/status:
- ab91e7c4ec505e4f A30: 컨디션의 상태이다.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: True, False, Unknown 중 하나이다.
  eb00ea06d96e79cf 43a31fdefc48a3e3 A133A8: '자세한 정보: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=state%20of%20pvc-,conditions.status,-(string)%2C%20required'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/type:
- 76455aad9d2e61c3 A26: 컨디션의 타입이다.
  36d33db7dea6a876 b0e0303245673dcd A106A5A6A9A5A4A28: '자세한 정보: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=set%20to%20%27ResizeStarted%27.-,PersistentVolumeClaimCondition,-contains%20details%20about'
io.k8s.api.core.v1.PersistentVolumeClaimList/items:
- 0757a86b0baf5fe4 36: 퍼시스턴트볼륨클레임 목록이다.
  72b2dd18fbb4e449 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimSpec:
- 66ab70dee70f0c0a A9A5A4A57A34: 스토리지 디바이스의 공통 속성을 나타내며, 공급자별 속성은 Source로 지정할 수 있다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/accessModes:
- 23f7886498f8212e 6A52: 볼륨이 갖춰야 할 접근 모드이다.
  d2241dc8a5818e3f a95268c2c120d92b A71: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSource:
- d3475e099547d504 4A34: 다음 중 하나를 지정할 수 있다.
- f139d68c223362c9 A9A5A32A5A7: 기존 VolumeSnapshot 오브젝트(snapshot.storage.k8s.io/VolumeSnapshot)
- 8eee43d5695ecb4b A9AAAA9A5A4: 기존 PVC(퍼시스턴트볼륨클레임)
- f862ab3371b5ba60 A133: 지정한 데이터 소스를 프로비저너나 외부 컨트롤러가 지원하면 그 데이터 소스의 내용을 바탕으로 새 볼륨을 생성한다.
  a4e78e2999ea4c4f a42e3c0ad66791e6 A6A2A5A3A29A31A5A9A5A28A13A5A25: AnyVolumeDataSource 기능 게이트가 활성화되어 있으면 dataSource의 내용이 dataSourceRef에 복사되고, dataSourceRef.namespace를 지정하지 않은 경우에는 dataSourceRef의 내용이 dataSource에 복사된다.
  9a3eb6fa61d52af7 df84325ba802f8b6 A32A5A23A5: 네임스페이스를 지정하면 dataSourceRef는 dataSource에 복사되지 않는다.
- f862ab3371b5ba60 A133: 지정한 데이터 소스를 프로비저너나 외부 컨트롤러가 지원하면 그 데이터 소스의 내용을 바탕으로 새 볼륨을 생성한다.
  473818d5042e64ad 2333381615077b36 4A31A5A9A5A28A13A5A25: dataSource의 내용이 dataSourceRef에 복사되고, dataSourceRef.namespace를 지정하지 않은 경우에는 dataSourceRef의 내용이 dataSource에 복사된다.
  963ea3d45cc8aeb5 df84325ba802f8b6 A32A5A23A5: 네임스페이스를 지정하면 dataSourceRef는 dataSource에 복사되지 않는다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSourceRef:
- 16e011ee79dfbd86 4A5A82: 데이터가 미리 채워진 볼륨이 필요할 때 그 데이터를 가져올 오브젝트를 지정한다.
  93eaaebcce0ae72b 0eed650e6ccd75e7 A30AAA21A9A5A10: API 그룹이 빈 값이 아닌 오브젝트(코어 그룹 외의 오브젝트)는 무엇이든 지정할 수 있고, 퍼시스턴트볼륨클레임 오브젝트도 지정할 수 있다.
  031885fad581243a b3c2a065207383b8 A135: 이 필드를 지정하면 설치된 볼륨 파퓰레이터나 동적 프로비저너 중에 해당 오브젝트의 타입에 맞는 것이 있을 때만 볼륨 바인딩이 성공한다.
  b7a6fae764f4ee52 44ffba9d46bfdba3 A44A66: 이 필드는 dataSource 필드의 기능을 대체할 예정이므로, 두 필드가 모두 비어 있지 않으면 값이 같아야 한다.
  a2c7b6a9511d0b90 ff14cc4904c67f42 A56A5A16A12A5A77: dataSourceRef에 네임스페이스를 지정하지 않았고 dataSource와 dataSourceRef 중 하나만 비어 있으면, 하위 호환성을 위해 빈 필드에도 같은 값이 자동으로 설정된다.
  1611e5b765d3ab0e ef0a63fc6e16a4c7 A29A5A6A40: dataSourceRef에 네임스페이스를 지정하면 dataSource는 같은 값으로 설정되지 않으며 비어 있어야 한다.
  243c6eb69e7b1f8d 3ea1c85eaab99301 A43A12A5A2: dataSource와 dataSourceRef에는 세 가지 중요한 차이가 있다.
- 19324fa29616f881 A8A44A5A32A9A5A11: dataSource는 정해진 두 가지 타입의 오브젝트만 허용하지만, dataSourceRef는 퍼시스턴트볼륨클레임 오브젝트뿐 아니라 코어 그룹 외의 오브젝트도 모두 허용한다.
- 9bdccb5e8eb17f7c A8A44A5A68: dataSource는 허용되지 않는 값을 무시하고 버리지만, dataSourceRef는 모든 값을 보존하며 허용되지 않는 값을 지정하면 오류를 발생시킨다.
- 6cc180fad357c5e6 A8A31A5A30: dataSource는 로컬 오브젝트만 허용하지만, dataSourceRef는 모든 네임스페이스의 오브젝트를 허용한다.
- 68845a7e789bf3fe A3A24A2A5A3A27: (베타) 이 필드를 사용하려면 AnyVolumeDataSource 기능 게이트를 활성화해야 한다.
  59f9d73a8d34cc58 2c6f756da67a8167 A4A27A5A13A4A8A5A3A27: (알파) dataSourceRef의 namespace 필드를 사용하려면 CrossNamespaceVolumeDataSource 기능 게이트를 활성화해야 한다.
- 2c6f756da67a8167 A4A27A5A13A4A8A5A3A27: (알파) dataSourceRef의 namespace 필드를 사용하려면 CrossNamespaceVolumeDataSource 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/resources:
- 5542a8cc6a62d39b 57: 볼륨이 갖춰야 할 최소 리소스이다.
  cca85dccf6dce5bc c6a0022675be040e A138: 사용자는 리소스 요구 사항을 이전 값보다 낮게 지정할 수 있지만, 그 값은 클레임의 status 필드에 기록된 용량보다 커야 한다.
  7bc7f7f3d01eb5d7 d4e694f98385db99 A69: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
- 5542a8cc6a62d39b 57: 볼륨이 갖춰야 할 최소 리소스이다.
  a3e14bdb48698063 b4d6eafaa1d454c7 A1A6A5A8A161: RecoverVolumeExpansionFailure 기능이 활성화되어 있으면 사용자는 리소스 요구 사항을 이전 값보다 낮게 지정할 수 있지만, 그 값은 클레임의 status 필드에 기록된 용량보다 커야 한다.
  7c45ef2cc33a54ef d4e694f98385db99 A69: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/selector:
- a203a8c92552a498 52: 바인딩 후보가 될 볼륨을 고르는 레이블 쿼리이다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/storageClassName:
- 9359ff9865fb8be8 7A4A17A6A22: 클레임에 필요한 스토리지클래스의 이름이다.
  09f96e81607b6bb7 e7fcc368f1db74fb A65: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#class-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeAttributesClassName:
- 7435c9be9513398a 6A9A4A20A5A9A19: 이 클레임이 사용하는 VolumeAttributesClass를 설정할 수 있다.
  b6f08049d2a0813e db25a2d57c7f3e1d A13AAA75A5A9A4: 지정하면 CSI 드라이버가 해당 VolumeAttributesClass에 정의된 속성으로 볼륨을 생성하거나 업데이트한다.
  225eb99a877d5aad e11703667f533dd1 A34A4A39: storageClassName과는 용도가 다르며, 클레임이 생성된 후에도 변경할 수 있다.
  195b6a3645141255 1ee7f30585836257 A37A5A9A27: 빈 문자열이나 nil이면 클레임에 VolumeAttributesClass가 적용되지 않는다.
  f21948a8390831fc 2d81b72872400eaa A17A91: 클레임이 Infeasible 오류 상태가 되면 이 필드를 이전 값(nil 포함)으로 재설정하여 수정을 취소할 수 있다.
  ad2a1c1fe6dae938 3c130f6571f4abbe A30A9A20A9A5A16A33A5A36: volumeAttributesClass가 가리키는 리소스가 없으면 해당 리소스가 생길 때까지 이 퍼시스턴트볼륨클레임은 Pending 상태로 설정되며 이는 modifyVolumeStatus 필드에 반영된다.
  5c447265f03f68cc fb294d463e5aaf4f A66: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/'
- 7435c9be9513398a 6A9A4A20A5A9A19: 이 클레임이 사용하는 VolumeAttributesClass를 설정할 수 있다.
  b6f08049d2a0813e db25a2d57c7f3e1d A13AAA75A5A9A4: 지정하면 CSI 드라이버가 해당 VolumeAttributesClass에 정의된 속성으로 볼륨을 생성하거나 업데이트한다.
  225eb99a877d5aad e11703667f533dd1 A34A4A39: storageClassName과는 용도가 다르며, 클레임이 생성된 후에도 변경할 수 있다.
  53e798c01ad93a31 b5034a975d01f84b A28A5A9A83: 빈 문자열이면 클레임에 VolumeAttributesClass가 적용되지 않지만, 한 번 설정한 뒤에는 이 필드를 빈 문자열로 재설정할 수 없다.
  67e11227348a6a8c 2896518a6d0c81cb A18A9A5A23A5A9A54: 이 필드를 지정하지 않았고 퍼시스턴트볼륨클레임이 바인딩되지 않았으면, 기본 VolumeAttributesClass가 있을 때 퍼시스턴트볼륨 컨트롤러가 그 클래스로 설정한다.
  95bcf5dae8f72c05 3c130f6571f4abbe A30A9A20A9A5A16A33A5A36: volumeAttributesClass가 가리키는 리소스가 없으면 해당 리소스가 생길 때까지 이 퍼시스턴트볼륨클레임은 Pending 상태로 설정되며 이는 modifyVolumeStatus 필드에 반영된다.
  95813c7819a36f59 363cabe8c8fa63f4 A66A3A24A5A9A38: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/ (베타) 이 필드를 사용하려면 VolumeAttributesClass 기능 게이트를 활성화해야 한다(기본적으로 비활성화됨).'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeMode:
- e8f7666e2f07f1ab 6A46: 클레임에 필요한 볼륨의 타입을 정의한다.
  c781907f94698051 242bc6a1cb3750db A6A44: 클레임 명세에 포함하지 않으면 Filesystem으로 간주한다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeName:
- 2c8306b434cf0ce6 6A29A9A21: 이 클레임에 스토리지를 제공하도록 바인딩되는 퍼시스턴트볼륨을 참조한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus:
- 81ae710c01a83798 A9A5A4A47: 퍼시스턴트볼륨클레임의 현재 상태이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/accessModes:
- 472847ca44f1ffac 6A51AAA3: PVC의 기반이 되는 볼륨의 실제 접근 모드이다.
  31e0e270595e7be5 a95268c2c120d92b A71: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResourceStatuses:
- bb99e4de9459de6d 9A7A52AAA: 해당 PVC에서 크기를 조정 중인 리소스의 상태를 저장한다.
  32de1fbe5c6b662f bcb2e3fc3288695c A21A20: 키 이름은 표준 쿠버네티스 레이블 구문을 따른다.
  0b9825261fb4f8ca b024a043b4926bca A19: 허용 값은 다음 중 하나이다.
- b1da4d680e040c39 A13: '접두사가 없는 키:'
- e6f0c10312b3fb00 29: storage - 볼륨의 용량이다.
- e0afeba721ff6a3a A87: 사용자 정의 리소스에는 "example.com/my-custom-resource"처럼 구현체가 접두사를 붙여 정의한 이름을 사용해야 한다.
- 3c05d64ae55378df A105: 위의 값을 제외하면, 접두사가 없거나 kubernetes.io 접두사가 있는 키는 예약된 것으로 간주되므로 사용할 수 없다.
- 73b2f09b5429da1c A4A7A32: ClaimResourceStatus는 다음 상태 중 하나이다.
- f81ed03184415560 A9A5A1A7A64: 'ControllerResizeInProgress: 크기 조정 컨트롤러가 컨트롤 플레인에서 볼륨의 크기 조정을 시작할 때 설정되는 상태이다.'
- 4418efa91c3c0a65 A9A5A5A62: 'ControllerResizeFailed: 크기 조정 컨트롤러에서 복구할 수 없는 오류로 크기 조정이 실패했을 때 설정되는 상태이다.'
- 6bc232f15343452b A3A5A6A98: 'NodeResizePending: 크기 조정 컨트롤러가 볼륨의 크기 조정을 마쳤지만 노드에서 볼륨의 크기를 추가로 조정해야 할 때 설정되는 상태이다.'
- c95e580face3710a A3A5A1A7A41: 'NodeResizeInProgress: Kubelet이 볼륨의 크기 조정을 시작할 때 설정되는 상태이다.'
- 3aaabbfe3153843d A3A5A5A55: 'NodeResizeFailed: Kubelet에서 복구할 수 없는 오류로 크기 조정이 실패했을 때 설정되는 상태이다.'
  13789afcff7adaef d2b8dbf4ebc687b4 A21A3A5A5: 일시적인 오류로는 NodeResizeFailed가 설정되지 않는다.
- 54c785e430672453 A21AAA52: 예를 들어 용량을 늘리려고 PVC를 확장하면 이 필드는 다음 상태 중 하나가 될 수 있다.
- 85c6c2dc9270f940 A36A6A5A8A13: 알파 필드이며 RecoverVolumeExpansionFailure 기능을 활성화해야 한다.
- ad6e1e97af9b9a4e 18A7A12A9A5A1A7: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeInProgress"
- a4b5ccfc8841ef20 18A7A12A9A5A5: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeFailed"
- b0d94757bd5d3c23 18A7A12A3A5A6: pvc.status.allocatedResourceStatus['storage'] = "NodeResizePending"
- c3bdd1eed64065f1 18A7A12A3A5A1A7: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeInProgress"
- 407ca7fa5a2ad6c6 18A7A12A3A5A5: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeFailed"
- c08bd0446ea91558 A71AAA: 이 필드가 설정되어 있지 않으면 해당 PVC에 진행 중인 크기 조정 작업이 없다는 뜻이다.
- 4b54540f41a0a145 A22AAA35A5A4A7A52: 컨트롤러는 자신이 모르는 resourceName이나 ClaimResourceStatus가 담긴 PVC 업데이트를 받으면, 본래 맡은 작업에 반영하지 말고 무시해야 한다.
  5b183758dfb5b792 564d056b61fbf58b A83AAA50AAA: 예를 들어 볼륨의 용량 조정만 담당하는 컨트롤러는 PVC의 유효한 리소스 중 용량 외의 것을 변경하는 업데이트를 무시해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResources:
- 7fe344ad33cf513d 9A38AAA20: PVC에 할당된 리소스(용량 포함)를 기록한다.
  f091da3195d69ff2 bcb2e3fc3288695c A21A20: 키 이름은 표준 쿠버네티스 레이블 구문을 따른다.
  223c885796af8260 b024a043b4926bca A19: 허용 값은 다음 중 하나이다.
- 38229fe4d790ac16 A91: 볼륨 확장 작업을 요청하면 여기에 보고되는 용량이 실제 용량보다 클 수 있다.
  21ac3e9e5a04daa2 afff41cae653b30d A41A11AAA19: 스토리지 쿼터에는 allocatedResources와 PVC.spec.resources 중 더 큰 값이 사용된다.
  9553b6bd53a63570 61ced446f2ed0734 A10A16AAA43: allocatedResources가 설정되어 있지 않으면 쿼터 계산에 PVC.spec.resources만 사용된다.
  8cc71e7b6f6ab3a0 873dba65472eb444 A50A128: 볼륨 확장을 위해 요청한 용량을 줄인 경우, 진행 중인 확장 작업이 없고 실제 볼륨 용량이 요청한 용량 이하일 때만 allocatedResources도 줄어든다.
- d64da507015c7ef2 A22AAA35A50: 컨트롤러는 자신이 모르는 resourceName이 담긴 PVC 업데이트를 받으면, 본래 맡은 작업에 반영하지 말고 무시해야 한다.
  577cee84c9d520c2 564d056b61fbf58b A83AAA50AAA: 예를 들어 볼륨의 용량 조정만 담당하는 컨트롤러는 PVC의 유효한 리소스 중 용량 외의 것을 변경하는 업데이트를 무시해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/capacity:
- 8ec3288d20bfef64 57: 바인딩된 볼륨의 실제 리소스이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/conditions:
- 041007dd4387a6a8 22A31: 퍼시스턴트볼륨클레임의 현재 컨디션이다.
  5178ecef00a3b131 c6418e468746c00e A48A19A7: 바인딩된 퍼시스턴트볼륨의 크기를 조정하는 중이면 컨디션은 'Resizing'으로 설정된다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/currentVolumeAttributesClassName:
- e9252ccc8202b03c 7A5A9A4A24A5A9A7AAA7: PVC가 현재 사용 중인 VolumeAttributesClass의 이름이다.
  91f634ed57de47f1 89af3800afb86c3f A17A5A8A17A9A5A4: 설정되어 있지 않으면 이 퍼시스턴트볼륨클레임에 적용된 VolumeAttributeClass가 없다는 뜻이다.
- d10a73e27423315d 7A5A9A4A24A5A9A7AAA7A17A5A8A17A9A5A4A34A5A9A23: PVC가 현재 사용 중인 VolumeAttributesClass의 이름이다. 설정되어 있지 않으면 이 퍼시스턴트볼륨클레임에 적용된 VolumeAttributeClass가 없다는 뜻이다. 베타 필드이며 VolumeAttributesClass 기능을 활성화해야 한다(기본적으로 비활성화됨).
io.k8s.api.core.v1.PersistentVolumeClaimStatus/healthStatus:
- afeb8979cb39fe26 6A85: 이 클레임에 바인딩된 볼륨의 최신 헬스 정보이며, 컨트롤러가 보고한다.
- afeb8979cb39fe26 6A85: 이 클레임에 바인딩된 볼륨의 최신 헬스 정보이며, 컨트롤러가 보고한다.
  adee787bd146c79d 74c29b0cca9b0367 A39AAAA5A16: 알파 필드이며 CSIVolumeHealth 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/modifyVolumeStatus:
- 72ded84263be914d A5A5A32A9A5A14: ControllerModifyVolume 작업의 상태 오브젝트이다.
  edf2108cb07f7200 cc7c95ee606bfa69 A23A5A28: 설정되어 있지 않으면 시도 중인 ModifyVolume 작업이 없다는 뜻이다.
- 72ded84263be914d A5A5A32A9A5A14: ControllerModifyVolume 작업의 상태 오브젝트이다.
  edf2108cb07f7200 cc7c95ee606bfa69 A23A5A28: 설정되어 있지 않으면 시도 중인 ModifyVolume 작업이 없다는 뜻이다.
  c5c808b2016a42d5 1b8af6773a3bf93a A34A5A9A23: 베타 필드이며 VolumeAttributesClass 기능을 활성화해야 한다(기본적으로 비활성화됨).
io.k8s.api.core.v1.PersistentVolumeClaimStatus/phase:
- 67394340dd6c34f3 32A9A5A4: 퍼시스턴트볼륨클레임의 현재 단계이다.
- 3b807ec38a12f8b3 7A9A5A17: 바인딩된 퍼시스턴트볼륨클레임에 사용된다.
- e4e0b7ba3810ca63 7A9A5A28A9A5: 사용하던 퍼시스턴트볼륨이 사라진 퍼시스턴트볼륨클레임에 사용된다.
  3e7c8f402075aee3 4ea13cf3c649a354 A18A9A60: 클레임이 바인딩되어 있던 퍼시스턴트볼륨이 더 이상 존재하지 않으며 그 볼륨의 데이터도 모두 손실된 상태이다.
- 7708ee50b1b76aaa 7A9A5A23: 아직 바인딩되지 않은 퍼시스턴트볼륨클레임에 사용된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate:
- a197b7ae1505689a A9A5A4A22A9A5A21A8A5A5: EphemeralVolumeSource의 일부이며, 퍼시스턴트볼륨클레임 오브젝트를 만드는 데 사용된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/metadata:
- 8cb2a0f1837b913e A52AAA14: PVC를 생성할 때 복사할 레이블과 어노테이션을 포함할 수 있다.
  978a02fb3f9d4c29 8041fe4efe093384 A55: 그 밖의 필드는 허용되지 않으며 검증 중에 거부된다.
- 6f7fcf7f6e9ca233 61AAA14: PVC를 생성할 때 그 PVC에 복사할 레이블과 어노테이션을 포함할 수 있다.
  0bc09171663c9186 8041fe4efe093384 A55: 그 밖의 필드는 허용되지 않으며 검증 중에 거부된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/spec:
- 4242dcfe9de5d08e A21A9A5A4: 퍼시스턴트볼륨클레임의 명세이다.
  c8c7cc66545ee29e 8201b2bc432274d5 A39AAA31: 이 템플릿으로 생성되는 PVC에 전체 내용이 그대로 복사된다.
  5740aa8200680df8 4c1252e72a21879f A17A9A5A20: 퍼시스턴트볼륨클레임의 필드를 여기에서도 사용할 수 있다.
- 3b33f9e5f6a9d0c3 28A9A5A4: 퍼시스턴트볼륨클레임의 명세이다.
  0f67e35ac6bbf4e0 8201b2bc432274d5 A39AAA31: 이 템플릿으로 생성되는 PVC에 전체 내용이 그대로 복사된다.
  87ae486743cdcb15 4c1252e72a21879f A17A9A5A20: 퍼시스턴트볼륨클레임의 필드를 여기에서도 사용할 수 있다.
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource:
- a4c9f4729580dbf7 A9A5A4A5A23AAA18: 같은 네임스페이스에 있는 사용자의 PVC를 참조한다.
  1e5ab78a0cfe446a 463294e4e4a7bae6 A22AA28: 이 볼륨은 바인딩된 PV를 찾아 파드에 마운트한다.
  6876ecb6195139b3 b5af2d36ca8fd39e AA9A5A4A5A84: PersistentVolumeClaimVolumeSource는 사실상 다른 타입의 볼륨을 감싸는 래퍼이며, 그 볼륨의 소유자는 따로 있다(시스템).
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/claimName:
- 519176b78a00da25 5A15A9A5A45: 이 볼륨을 사용하는 파드와 같은 네임스페이스에 있는 퍼시스턴트볼륨클레임의 이름이다.
  9d0c66ec7a35e60e 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/readOnly:
- c3f143c79ca61f0a 4A3A11A3A12A5A5: true로 설정하면 VolumeMounts에 ReadOnly 설정을 강제로 적용한다.
  0c2b326def1b7a0f 3fd74532dcf62b72 A11: 기본값은 false이다.
io.k8s.api.core.v1.PersistentVolumeList/items:
- a1d78130ea6fb538 31: 퍼시스턴트볼륨 목록이다.
  04397eddb0a169f5 380272248e693ac8 A60: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeSpec:
- d6d93792f00e8cc7 A9A5A40: 퍼시스턴트볼륨의 명세이다.
io.k8s.api.core.v1.PersistentVolumeSpec/accessModes:
- 866ffadc285fb153 6A40: 볼륨을 마운트할 수 있는 모든 방식을 나열한다.
  8da1ce0dd88d5cf1 ebab16b368d57c52 A71: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes'
io.k8s.api.core.v1.PersistentVolumeSpec/awsElasticBlockStore:
- 3d0bfb6b0b02a89c 3A6A4A16AAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 AWS 디스크 리소스이다.
  129331dbbad64fdb 9ea336820ed58805 A9AAAA6A4A16: '사용 중단: AWSElasticBlockStore는 사용 중단되었다.'
  fddbb918d031dce9 833336e68437d281 A27A6A4A38AAA6: 인트리 awsElasticBlockStore 타입의 모든 작업은 ebs.csi.aws.com CSI 드라이버로 리다이렉트된다.
  4a24c88a0ad03e84 5144efc71a5c633b A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
- 9ea336820ed58805 A9AAAA6A4A16: '사용 중단: AWSElasticBlockStore는 사용 중단되었다.'
  a5bacb38d41bfccf 833336e68437d281 A27A6A4A38AAA6: 인트리 awsElasticBlockStore 타입의 모든 작업은 ebs.csi.aws.com CSI 드라이버로 리다이렉트된다.
  9288678dae995dda 5144efc71a5c633b A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.PersistentVolumeSpec/azureDisk:
- ce80b44bce4c397a 5A15A4A3A37: 호스트에 마운트된 후 파드에 바인드 마운트되는 Azure Data Disk이다.
  66517055773bba45 9e3489e8922a34f3 A9A4A15: '사용 중단: AzureDisk는 사용 중단되었다.'
  b0224be3c26a366d 83bbb5dbc74f1107 A29A40AAA6: 인트리 azureDisk 타입의 모든 작업은 disk.csi.azure.com CSI 드라이버로 리다이렉트된다.
- 9e3489e8922a34f3 A9A4A15: '사용 중단: AzureDisk는 사용 중단되었다.'
  8dbf9f3c34d9a502 83bbb5dbc74f1107 A29A40AAA6: 인트리 azureDisk 타입의 모든 작업은 disk.csi.azure.com CSI 드라이버로 리다이렉트된다.
io.k8s.api.core.v1.PersistentVolumeSpec/azureFile:
- 84d3a164d05d1232 5A15A4A3A40: 호스트에 마운트된 후 파드에 바인드 마운트되는 Azure File Service이다.
  3682c5e53273ff7f 95b89597c1073fd9 A9A4A15: '사용 중단: AzureFile은 사용 중단되었다.'
  c6d4b77954d3144f 99c3281419b21b03 A29A40AAA6: 인트리 azureFile 타입의 모든 작업은 file.csi.azure.com CSI 드라이버로 리다이렉트된다.
- 95b89597c1073fd9 A9A4A15: '사용 중단: AzureFile은 사용 중단되었다.'
  6da4a716a5aebad5 99c3281419b21b03 A29A40AAA6: 인트리 azureFile 타입의 모든 작업은 file.csi.azure.com CSI 드라이버로 리다이렉트된다.
io.k8s.api.core.v1.PersistentVolumeSpec/capacity:
- cdd075e326ea5346 66: 퍼시스턴트볼륨의 리소스와 용량이다.
  891df08a545d9933 513d6024b61be47b A68: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#capacity'
io.k8s.api.core.v1.PersistentVolumeSpec/cephfs:
- bc9af3495c06fd81 4AA11A3AA37: 파드와 수명을 같이하는 호스트 측 Ceph FS 마운트이다.
  7b63e7903d0f59b3 d3f675403639343c A9A3AA53: '사용 중단: CephFS는 사용 중단되었으며 인트리 cephfs 타입은 더 이상 지원되지 않는다.'
- d3f675403639343c A9A3AA53: '사용 중단: CephFS는 사용 중단되었으며 인트리 cephfs 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/cinder:
- 477a59f14947a9f8 68: Kubelet의 호스트 머신에 연결되어 마운트된 cinder 볼륨이다.
  85edf1fa7fca9488 1de7f70a5c7c673f A9A17: '사용 중단: Cinder는 사용 중단되었다.'
  f68d10782bec3d83 1a1dffb154c2c4ab A73AAA6: 인트리 cinder 타입의 모든 작업은 cinder.csi.openstack.org CSI 드라이버로 리다이렉트된다.
  bbcb3287b062bb0c a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
- 1de7f70a5c7c673f A9A17: '사용 중단: Cinder는 사용 중단되었다.'
  7bfb46844c830f27 1a1dffb154c2c4ab A73AAA6: 인트리 cinder 타입의 모든 작업은 cinder.csi.openstack.org CSI 드라이버로 리다이렉트된다.
  6390098a911f3abd a4e1edb433da0425 A37AAAAAA2: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/claimRef:
- e68879f8d086e937 5A38A9A8A9A5A4: 퍼시스턴트볼륨과 퍼시스턴트볼륨클레임을 잇는 양방향 바인딩의 한쪽이다.
  7efeef9d457a4704 c55aa5a91fd1887a A26: 바인딩된 상태에서는 nil이 아니어야 한다.
  8770d018cab73188 760410a2e17bb1db 5A5A32AA3AAA: PV와 PVC의 바인딩은 claim.VolumeName을 기준으로 판단한다.
  a283a32049a8d271 dbbbb9c148d55cf7 A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#binding'
io.k8s.api.core.v1.PersistentVolumeSpec/csi:
- 78132530f3bf91f3 45AAA6: 외부 CSI 드라이버가 처리하는 스토리지이다.
io.k8s.api.core.v1.PersistentVolumeSpec/fc:
- 27f46bc74dbe8ee4 13A4A72: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 파이버 채널 리소스이다.
io.k8s.api.core.v1.PersistentVolumeSpec/flexVolume:
- 11e2023c2e7f2cc1 4A84: exec 기반 플러그인으로 프로비저닝하고 연결하는 범용 볼륨 리소스이다.
  6bc4e449eaa23e83 bf727a954007bfdc A9A3A17: '사용 중단: FlexVolume은 사용 중단되었다.'
  81aade89c64d136d 02a475fb0957419e A13AAAA12: 대신 CSI드라이버 사용을 고려하는 것이 좋다.
- bf727a954007bfdc A9A3A17: '사용 중단: FlexVolume은 사용 중단되었다.'
  7e2bfb6b45b8774d 02a475fb0957419e A13AAAA12: 대신 CSI드라이버 사용을 고려하는 것이 좋다.
io.k8s.api.core.v1.PersistentVolumeSpec/flocker:
- 86851a49647d4483 18A71: Kubelet의 호스트 머신에 연결된 후 파드에서 사용할 수 있게 노출되는 Flocker 볼륨이다.
  3b77707bbd84d350 a9866b3f23ff9aaa A15A32: Flocker 제어 서비스가 실행 중이어야 한다.
  adaa5a2e4731044b c182949010cf05fb A9A60: '사용 중단: Flocker는 사용 중단되었으며 인트리 flocker 타입은 더 이상 지원되지 않는다.'
- c182949010cf05fb A9A60: '사용 중단: Flocker는 사용 중단되었으며 인트리 flocker 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/gcePersistentDisk:
- 2091665afb7b9481 3A9A14AAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 GCE 디스크 리소스이다.
  f5d22fc57940a4e3 8fac1b7f0f49e27a A19: 관리자가 프로비저닝한다.
  8bf241394d049e3b 99bd0e43df77b2e0 A9AAAA9A15: '사용 중단: GCEPersistentDisk는 사용 중단되었다.'
  1573314d5220ab08 2eeebcdfe7abd652 A27A9A42AAA6: 인트리 gcePersistentDisk 타입의 모든 작업은 pd.csi.storage.gke.io CSI 드라이버로 리다이렉트된다.
  12240aa0c1918ebe 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
- 99bd0e43df77b2e0 A9AAAA9A15: '사용 중단: GCEPersistentDisk는 사용 중단되었다.'
  806bffa30c29d03b 2eeebcdfe7abd652 A27A9A42AAA6: 인트리 gcePersistentDisk 타입의 모든 작업은 pd.csi.storage.gke.io CSI 드라이버로 리다이렉트된다.
  d8e4ac7fe2a2d7b0 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.PersistentVolumeSpec/glusterfs:
- a6c0570c1c4b9404 20A53: 호스트에 연결된 후 파드에 노출되는 Glusterfs 볼륨이다.
  5cec0f7ff90ede31 8fac1b7f0f49e27a A19: 관리자가 프로비저닝한다.
  231ab46e3000cf88 519120f86ac5f5a3 A9A64: '사용 중단: Glusterfs는 사용 중단되었으며 인트리 glusterfs 타입은 더 이상 지원되지 않는다.'
  0cb7eaf6c48f4e6e 9e923b9eab3bc5b8 A40AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md'
- 519120f86ac5f5a3 A9A64: '사용 중단: Glusterfs는 사용 중단되었으며 인트리 glusterfs 타입은 더 이상 지원되지 않는다.'
  4429b14344ad90d8 9e923b9eab3bc5b8 A40AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/hostPath:
- 19b64fb698f50908 4A32: 호스트의 디렉터리이다.
  bcfb9b6a080b3735 919303f208bc8b69 A30: 개발자나 테스터가 프로비저닝한다.
  cedc525ea1517a96 edb37661e608a0a4 A49: 단일 노드에서 개발하고 테스트할 때만 유용하다.
  14b3ee21ebcb6924 c7f50e558d60f84d A37AAAAAAAAAAA19: 다중 노드 클러스터에서는 호스트의 스토리지가 전혀 지원되지 않으며 절대 동작하지 않는다.
  ad3ae10f15975fe4 2bdc2722e53a4a0d A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.PersistentVolumeSpec/iscsi:
- 6ff7211ad740515a 17AAAAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 iSCSI 디스크 리소스이다.
  17d081eed4cc379a 8fac1b7f0f49e27a A19: 관리자가 프로비저닝한다.
io.k8s.api.core.v1.PersistentVolumeSpec/local:
- dee377bf4b07a581 54: 노드 어피니티가 설정된 직접 연결 스토리지이다.
io.k8s.api.core.v1.PersistentVolumeSpec/mountOptions:
- bcdd74025e0af8d7 5A37: '마운트 옵션 목록이다(예: ["ro", "soft"]).'
  9818908849654088 b19adba9656166a3 A44: 옵션은 검증하지 않으므로 유효하지 않은 옵션이 있으면 마운트가 실패한다.
  08287c90ab45cc9a ae738f6117599724 A72: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#mount-options'
io.k8s.api.core.v1.PersistentVolumeSpec/nfs:
- c77f49e45069a2e1 15AAA14: 호스트의 NFS 마운트이다.
  dc04f9fc4125106a 8fac1b7f0f49e27a A19: 관리자가 프로비저닝한다.
  1279d26a4756329e 4ccefcb13b583c49 A53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.PersistentVolumeSpec/nodeAffinity:
- d965b32d8f16c46a 4A70: 제약 조건을 정의하여 이 볼륨에 접근할 수 있는 노드를 제한한다.
  7d09d8a4f7e6a478 c3133465b46414ba A54: 이 필드는 해당 볼륨을 사용하는 파드의 스케줄링에 영향을 준다.
  2b672554a610151f a5571f7f95181d2a A19A6AAA3A27: MutablePVNodeAffinity 기능 게이트가 활성화되어 있으면 이 필드를 변경할 수 있다.
- d965b32d8f16c46a 4A70: 제약 조건을 정의하여 이 볼륨에 접근할 수 있는 노드를 제한한다.
  7d09d8a4f7e6a478 c3133465b46414ba A54: 이 필드는 해당 볼륨을 사용하는 파드의 스케줄링에 영향을 준다.
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- 32fbf6b6aaab1569 10A5A6A66: 클레임에서 해제된 퍼시스턴트볼륨을 처리하는 방법을 정의한다.
  8acb530059cffbc0 c23bb5f477e7f075 A14A30A9A6A37A9A9A16: 허용 값은 Retain(수동으로 생성한 퍼시스턴트볼륨의 기본값), Delete(동적으로 프로비저닝된 퍼시스턴트볼륨의 기본값), Recycle(사용 중단)이다.
  b33fdcde3cbdafad d55e3db93cfa4983 A52A9A5: Recycle을 사용하려면 이 퍼시스턴트볼륨을 제공하는 볼륨 플러그인이 재활용을 지원해야 한다.
  29c5f1112cef3dbc 8772abd51e8890e6 A70: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#reclaiming'
io.k8s.api.core.v1.PersistentVolumeSpec/photonPersistentDisk:
- 732bda86cd00db8e 6A9A14A5A62: Kubelet의 호스트 머신에 연결되어 마운트된 PhotonController 퍼시스턴트 디스크이다.
  2137da68f2252c32 2f0e46d586974038 A9A5A9A33A9A26: '사용 중단: PhotonPersistentDisk는 사용 중단되었으며 인트리 photonPersistentDisk 타입은 더 이상 지원되지 않는다.'
- 2f0e46d586974038 A9A5A9A33A9A26: '사용 중단: PhotonPersistentDisk는 사용 중단되었으며 인트리 photonPersistentDisk 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/portworxVolume:
- 03e248dee989fda7 8A69: Kubelet의 호스트 머신에 연결되어 마운트된 portworx 볼륨이다.
  46aea65a0aa8bfcd db50a97dd8ef0eb7 A9A7A17: '사용 중단: PortworxVolume은 사용 중단되었다.'
  8f5ed35f71c038a4 00c23b94fe511417 A32A41AAA6: 인트리 portworxVolume 타입의 모든 작업은 pxd.portworx.com CSI 드라이버로 리다이렉트된다.
- 03e248dee989fda7 8A69: Kubelet의 호스트 머신에 연결되어 마운트된 portworx 볼륨이다.
  46aea65a0aa8bfcd db50a97dd8ef0eb7 A9A7A17: '사용 중단: PortworxVolume은 사용 중단되었다.'
  d0d2be7c01dfdedb 3ef1e6457f810a36 A32A41AAA13AAAA8A22: CSIMigrationPortworx 기능 게이트가 켜져 있으면 인트리 portworxVolume 타입의 모든 작업은 pxd.portworx.com CSI 드라이버로 리다이렉트된다.
- db50a97dd8ef0eb7 A9A7A17: '사용 중단: PortworxVolume은 사용 중단되었다.'
  8f867ba194c3d237 00c23b94fe511417 A32A41AAA6: 인트리 portworxVolume 타입의 모든 작업은 pxd.portworx.com CSI 드라이버로 리다이렉트된다.
io.k8s.api.core.v1.PersistentVolumeSpec/quobyte:
- f6accc7e070f78e5 18A43: 파드와 수명을 같이하는 호스트 측 Quobyte 마운트이다.
  39eb7da9be6b5311 07b1335df6d1b867 A9A60: '사용 중단: Quobyte는 사용 중단되었으며 인트리 quobyte 타입은 더 이상 지원되지 않는다.'
- 07b1335df6d1b867 A9A60: '사용 중단: Quobyte는 사용 중단되었으며 인트리 quobyte 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/rbd:
- 86dbec30ef1df298 14A4A4A42: 파드와 수명을 같이하는 호스트 측 Rados 블록 디바이스 마운트이다.
  aa5cefb0297ad265 79f79e0c3b0a7b50 A9AAA50: '사용 중단: RBD는 사용 중단되었으며 인트리 rbd 타입은 더 이상 지원되지 않는다.'
  8a75513304eb570d b3c4a5f7d8e2ed05 A34AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md'
- 79f79e0c3b0a7b50 A9AAA50: '사용 중단: RBD는 사용 중단되었으며 인트리 rbd 타입은 더 이상 지원되지 않는다.'
  4d6e8f97979be486 b3c4a5f7d8e2ed05 A34AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/scaleIO:
- 305138e3787917d6 5AA11A4AA36A14: 쿠버네티스 노드에 연결되어 마운트된 ScaleIO 퍼시스턴트볼륨이다.
  6050dcb87a43eb09 24a248d810c3be8c A9A4AA29AA23: '사용 중단: ScaleIO는 사용 중단되었으며 인트리 scaleIO 타입은 더 이상 지원되지 않는다.'
- 24a248d810c3be8c A9A4AA29AA23: '사용 중단: ScaleIO는 사용 중단되었으며 인트리 scaleIO 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/storageClassName:
- 50b7b10a368603be 7A4A14A6A38: 이 퍼시스턴트볼륨이 속한 스토리지클래스의 이름이다.
  c7262514a0d6cd16 848b1390c4e81737 A46A6A4: 비어 있으면 이 볼륨은 어떤 스토리지클래스에도 속하지 않는다.
io.k8s.api.core.v1.PersistentVolumeSpec/storageos:
- d0ddd38990284aa6 7AA11A6AA64: Kubelet의 호스트 머신에 연결된 후 파드에 마운트되는 StorageOS 볼륨이다.
  dd55acc3a18aaefe abd56a2ffadf5654 A9A6AA56: '사용 중단: StorageOS는 사용 중단되었으며 인트리 storageos 타입은 더 이상 지원되지 않는다.'
  99da569a19340220 f042ff0ce7e1a169 A40AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/storageos/README.md'
- abd56a2ffadf5654 A9A6AA56: '사용 중단: StorageOS는 사용 중단되었으며 인트리 storageos 타입은 더 이상 지원되지 않는다.'
  f2682096f672875d f042ff0ce7e1a169 A40AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/storageos/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/volumeAttributesClassName:
- 0f7f318b26d00e20 A5A5A9A38: 이 퍼시스턴트볼륨이 속한 VolumeAttributesClass의 이름이다.
  2c87356617913cd5 05a421e824b669cd A21: 빈 값은 허용되지 않는다.
  12f796bf3da67039 dd40b09625961866 A63A5A9A4: 이 필드를 설정하지 않으면 이 볼륨은 어떤 VolumeAttributesClass에도 속하지 않는다.
  905eac0143a949c3 f67974a72630759e A37AAA55: 이 필드는 변경할 수 있으며, 볼륨을 새 클래스로 업데이트하는 데 성공하면 CSI 드라이버가 값을 바꿀 수 있다.
  b5a73c17ee58675f dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: 아직 바인딩되지 않은 퍼시스턴트볼륨을 바인딩할 때는, 바인딩되지 않은 퍼시스턴트볼륨클레임 중 volumeAttributesClassName이 일치하는 것을 찾는다.
- 0f7f318b26d00e20 A5A5A9A38: 이 퍼시스턴트볼륨이 속한 VolumeAttributesClass의 이름이다.
  2c87356617913cd5 05a421e824b669cd A21: 빈 값은 허용되지 않는다.
  12f796bf3da67039 dd40b09625961866 A63A5A9A4: 이 필드를 설정하지 않으면 이 볼륨은 어떤 VolumeAttributesClass에도 속하지 않는다.
  905eac0143a949c3 f67974a72630759e A37AAA55: 이 필드는 변경할 수 있으며, 볼륨을 새 클래스로 업데이트하는 데 성공하면 CSI 드라이버가 값을 바꿀 수 있다.
  b5a73c17ee58675f dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: 아직 바인딩되지 않은 퍼시스턴트볼륨을 바인딩할 때는, 바인딩되지 않은 퍼시스턴트볼륨클레임 중 volumeAttributesClassName이 일치하는 것을 찾는다.
  188d445e85dc6e88 1b8af6773a3bf93a A34A5A9A23: 베타 필드이며 VolumeAttributesClass 기능을 활성화해야 한다(기본적으로 비활성화됨).
- 9b57317627803904 6A9A4A14A5A9A38: 이 퍼시스턴트볼륨이 속한 VolumeAttributesClass의 이름이다.
  354fbdad4fc351c0 05a421e824b669cd A21: 빈 값은 허용되지 않는다.
  64123886fdc8a7b5 dd40b09625961866 A63A5A9A4: 이 필드를 설정하지 않으면 이 볼륨은 어떤 VolumeAttributesClass에도 속하지 않는다.
  59b268440c97cee8 f67974a72630759e A37AAA55: 이 필드는 변경할 수 있으며, 볼륨을 새 클래스로 업데이트하는 데 성공하면 CSI 드라이버가 값을 바꿀 수 있다.
  e4b9f11b18a530ea dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: 아직 바인딩되지 않은 퍼시스턴트볼륨을 바인딩할 때는, 바인딩되지 않은 퍼시스턴트볼륨클레임 중 volumeAttributesClassName이 일치하는 것을 찾는다.
io.k8s.api.core.v1.PersistentVolumeSpec/volumeMode:
- 74f2b479b6e71adf 6A86: 볼륨을 파일시스템으로 포맷하여 사용할지, 원시 블록 상태로 둘지를 정의한다.
  11b8b5797f037622 5d5b1fe718a10fbe A6A39: 명세에 포함하지 않으면 Filesystem으로 간주한다.
- b11545e942d78c03 75: 볼륨을 파일시스템으로 포맷하지 않고 원시 블록 디바이스로 둔다.
- 87686dcba78b0092 48: 볼륨이 파일시스템으로 포맷될 예정이거나 이미 포맷되어 있다.
io.k8s.api.core.v1.PersistentVolumeSpec/vsphereVolume:
- f9d36fb4c04cfeeb 7A17A50: Kubelet의 호스트 머신에 연결되어 마운트된 vSphere 볼륨이다.
  bd9a14f5ebdd85df e6e48eb7d3bae075 A9A6A17: '사용 중단: VsphereVolume은 사용 중단되었다.'
  2a1afe4253f37f2d d0e939e636afae4b A31A46AAA6: 인트리 vsphereVolume 타입의 모든 작업은 csi.vsphere.vmware.com CSI 드라이버로 리다이렉트된다.
- e6e48eb7d3bae075 A9A6A17: '사용 중단: VsphereVolume은 사용 중단되었다.'
  8b2b76b1bb139e61 d0e939e636afae4b A31A46AAA6: 인트리 vsphereVolume 타입의 모든 작업은 csi.vsphere.vmware.com CSI 드라이버로 리다이렉트된다.
io.k8s.api.core.v1.PersistentVolumeStatus:
- 1d228ad832af37f1 A9A5A42: 퍼시스턴트볼륨의 현재 상태이다.
io.k8s.api.core.v1.PersistentVolumeStatus/lastPhaseTransitionTime:
- 00228f433a457c50 4A4A9A115: 볼륨의 단계가 바뀐 시각이며, 단계가 바뀔 때마다 현재 시각으로 자동 갱신된다.
io.k8s.api.core.v1.PersistentVolumeStatus/message:
- c1c3a14c7e30d7f3 77: 볼륨이 이 상태가 된 이유를 사람이 읽을 수 있게 자세히 설명한 메시지이다.
io.k8s.api.core.v1.PersistentVolumeStatus/phase:
- adda58b1d85f8d33 65: 볼륨이 사용 가능한지, 클레임에 바인딩되었는지, 클레임에서 해제되었는지를 나타낸다.
  44874ecd0a311706 a17dc2a3e2037cd7 A65: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#phase'
- c8c3d7cecc1d63b5 7A9A24A45A9A5A5: 아직 바인딩되지 않은 퍼시스턴트볼륨에 사용된다. 바인더는 Available 상태의 볼륨을 보유하고 있다가 퍼시스턴트볼륨클레임과 매칭한다.
- cdc3dfcf78c6cd8f 7A9A18: 바인딩된 퍼시스턴트볼륨에 사용된다.
- f87d4c4ab0696539 7A9A74: 클레임에서 해제된 후 재활용이나 삭제가 제대로 되지 않은 퍼시스턴트볼륨에 사용된다.
- d1fb91929f5f4269 7A9A25: 사용할 수 없는 퍼시스턴트볼륨에 사용된다.
- 8fb1d088b7a793df 7A9A19A9A5A162: 퍼시스턴트볼륨에 바인딩되어 있던 퍼시스턴트볼륨클레임이 삭제된 경우에 사용된다. 해제된 볼륨을 다시 사용할 수 있게 하려면 먼저 재활용해야 한다. 퍼시스턴트볼륨클레임 바인더는 볼륨을 이 단계로 설정하여, 리소스 반환 작업이 필요함을 다른 프로세스에 알린다.
io.k8s.api.core.v1.PersistentVolumeStatus/reason:
- 4788a8f4cb16313d 14A4A78AAA: 실패 내용을 나타내는 짧은 CamelCase 문자열이며, 기계가 파싱하거나 CLI에 간결하게 표시하는 용도로 쓰인다.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource:
- 01d604f9133e7912 A10A5A31: Photon Controller 퍼시스턴트 디스크 리소스를 나타낸다.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource/pdID:
- 015b9f9abbf3a675 2AA5AA14A5A23: Photon Controller 퍼시스턴트 디스크를 식별하는 ID이다.
io.k8s.api.core.v1.Pod:
- 13d8a7f9c8a5eb4c A44: 파드는 호스트에서 실행할 수 있는 컨테이너의 모음이다.
  3469965705891280 ccdc5ad9a664fe0f A50: 이 리소스는 클라이언트가 생성하며 호스트에 스케줄링된다.
io.k8s.api.core.v1.Pod/spec:
- d80a9cf4650503b2 A40: 파드의 의도한 동작을 정의한 명세이다.
  ba554bb5e7aa1a2b 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 12aa1885dbe48ea2 50: 파드의 의도한 동작을 정의한 명세이다.
  92dfe5187f3342a8 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Pod/status:
- 9b3a84457c1e1915 A33: 가장 최근에 관측한 파드의 상태이다.
  1a09aaa1f7932542 0685be9c3352b2f9 A23: 이 데이터는 최신이 아닐 수 있다.
  d2d34dfa32c51e42 f0fa8bd598cf121e A19: 시스템이 채운다.
  ff99f83d060cf0db 4fed3970dcc0d31d A7: 읽기 전용이다.
  fca7ba39e7e2ca2b 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- fc465975c2024a77 45: 가장 최근에 관측한 파드의 상태이다.
  9e938c718da535c3 0685be9c3352b2f9 A23: 이 데이터는 최신이 아닐 수 있다.
  5d936a3178fb19cd f0fa8bd598cf121e A19: 시스템이 채운다.
  6be34ceefe0ae2a9 4fed3970dcc0d31d A7: 읽기 전용이다.
  238e46e45a1ecce3 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.PodAffinity:
- 7a9f9657b5e9d012 A51: 파드 간 어피니티 스케줄링 규칙의 모음이다.
io.k8s.api.core.v1.PodAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- ab47e955cb6bcd8f A151A135A5A152A7A47: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에 "weight"를 더하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
- 7631eb79b4e586bd 9A5A9A6A5A173A135A5A152A7A47: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에 "weight"를 더하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
io.k8s.api.core.v1.PodAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 9883b4cc66d73786 A104A164A64A7A42: '스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블이 업데이트된 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
- b1c5ce002e478a82 8A5A9A6A5A126A164A64A7A42: '스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블이 업데이트된 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
io.k8s.api.core.v1.PodAffinityTerm:
- 989a0c5a0a1817bb A43A175A56: 이 파드와 함께 배치해야 하거나(어피니티) 함께 배치하지 않아야 하는(안티-어피니티) 파드 집합, 즉 지정한 네임스페이스에서 labelSelector와 일치하는 파드를 정의한다. 함께 배치한다는 것은 이 파드의 노드와 그 집합에 속한 파드 중 하나가 실행되는 노드에서 <topologyKey> 키의 레이블 값이 서로 같다는 뜻이다.
io.k8s.api.core.v1.PodAffinityTerm/labelSelector:
- 57e660a0f324c68f A43: 리소스 집합(여기서는 파드)을 선택하는 레이블 쿼리이다.
  8fc08d61b94a3432 2e03b46012673be6 A12A2A7A16A3: null이면 이 PodAffinityTerm은 어떤 파드와도 일치하지 않는다.
- 07d69dd7bb9fd2eb 5A53: 리소스 집합(여기서는 파드)을 선택하는 레이블 쿼리이다.
  3cf47f78a0d61c72 2e03b46012673be6 A12A2A7A16A3: null이면 이 PodAffinityTerm은 어떤 파드와도 일치하지 않는다.
io.k8s.api.core.v1.PodAffinityTerm/matchLabelKeys:
- 902a78cc88ae6024 A4A4A68: 어느 파드를 고려할지 정하는 파드 레이블 키의 집합이다.
  ddfe1b67dd31a1aa d0447aafe72cdbc6 A88A119: 새 파드의 레이블에서 이 키의 값을 조회한 뒤, 그 키-값 레이블을 `key in (value)` 형태로 `labelSelector`와 병합하여 해당 파드의 (안티-)어피니티에서 고려할 기존 파드 집합을 선택한다.
  937f43779a77ccd9 33f1d2086d5de3c2 A51: 새 파드의 레이블에 없는 키는 무시된다.
  b3f68e376095e216 f5df72c0d50bf0c3 A21: 기본값은 빈 값이다.
  a41691213bfefdb7 cc2b0f630cf17215 A38A4A11A7: 같은 키가 matchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  829322763dd194dc 6ed502bb2600322f A8A4A23A14: 또한 labelSelector를 설정하지 않으면 matchLabelKeys를 설정할 수 없다.
- 902a78cc88ae6024 A4A4A68: 어느 파드를 고려할지 정하는 파드 레이블 키의 집합이다.
  ddfe1b67dd31a1aa d0447aafe72cdbc6 A88A119: 새 파드의 레이블에서 이 키의 값을 조회한 뒤, 그 키-값 레이블을 `key in (value)` 형태로 `labelSelector`와 병합하여 해당 파드의 (안티-)어피니티에서 고려할 기존 파드 집합을 선택한다.
  937f43779a77ccd9 33f1d2086d5de3c2 A51: 새 파드의 레이블에 없는 키는 무시된다.
  b3f68e376095e216 f5df72c0d50bf0c3 A21: 기본값은 빈 값이다.
  a41691213bfefdb7 cc2b0f630cf17215 A38A4A11A7: 같은 키가 matchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  829322763dd194dc 6ed502bb2600322f A8A4A23A14: 또한 labelSelector를 설정하지 않으면 matchLabelKeys를 설정할 수 없다.
  66ab4319fae7deda 82127493319008fc A34A4A4A3A1A2A34: 베타 필드이며 MatchLabelKeysInPodAffinity 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.PodAffinityTerm/mismatchLabelKeys:
- f34062a5755332b1 A7A4A68: 어느 파드를 고려할지 정하는 파드 레이블 키의 집합이다.
  42b3fcdb1f075bc8 5c477995f55a3cde A88A122: 새 파드의 레이블에서 이 키의 값을 조회한 뒤, 그 키-값 레이블을 `key notin (value)` 형태로 `labelSelector`와 병합하여 해당 파드의 (안티-)어피니티에서 고려할 기존 파드 집합을 선택한다.
  f55e917f034b3ecc 33f1d2086d5de3c2 A51: 새 파드의 레이블에 없는 키는 무시된다.
  fc91a98641614175 f5df72c0d50bf0c3 A21: 기본값은 빈 값이다.
  001eee8e1d185f3c 37c336bec5a99a97 A41A4A11A7: 같은 키가 mismatchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  c834256b5b28689f 18a67626156dc655 A11A4A23A14: 또한 labelSelector를 설정하지 않으면 mismatchLabelKeys를 설정할 수 없다.
- f34062a5755332b1 A7A4A68: 어느 파드를 고려할지 정하는 파드 레이블 키의 집합이다.
  42b3fcdb1f075bc8 5c477995f55a3cde A88A122: 새 파드의 레이블에서 이 키의 값을 조회한 뒤, 그 키-값 레이블을 `key notin (value)` 형태로 `labelSelector`와 병합하여 해당 파드의 (안티-)어피니티에서 고려할 기존 파드 집합을 선택한다.
  f55e917f034b3ecc 33f1d2086d5de3c2 A51: 새 파드의 레이블에 없는 키는 무시된다.
  fc91a98641614175 f5df72c0d50bf0c3 A21: 기본값은 빈 값이다.
  001eee8e1d185f3c 37c336bec5a99a97 A41A4A11A7: 같은 키가 mismatchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  c834256b5b28689f 18a67626156dc655 A11A4A23A14: 또한 labelSelector를 설정하지 않으면 mismatchLabelKeys를 설정할 수 없다.
  bfdaebe5c665cba8 82127493319008fc A34A4A4A3A1A2A34: 베타 필드이며 MatchLabelKeysInPodAffinity 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.PodAffinityTerm/namespaceSelector:
- 1e845691348c27d0 A52: 이 조건이 적용되는 네임스페이스 집합을 선택하는 레이블 쿼리이다.
  c65019ac0e87c791 16ff141745425b4e A95: 조건은 이 필드로 선택한 네임스페이스와 namespaces 필드에 나열한 네임스페이스의 합집합에 적용된다.
  10c21c5c0bc46535 20d8c4e09cc0aa19 62: 셀렉터가 null이고 namespaces 목록이 null이거나 비어 있으면 "이 파드의 네임스페이스"를 의미한다.
  331e2d0a09f461af 87991f4f3c480614 A34: 빈 셀렉터({})는 모든 네임스페이스와 일치한다.
- cb550a7a9dfddf78 9A62: 이 조건이 적용되는 네임스페이스 집합을 선택하는 레이블 쿼리이다.
  0fb300d1a0e6d919 16ff141745425b4e A95: 조건은 이 필드로 선택한 네임스페이스와 namespaces 필드에 나열한 네임스페이스의 합집합에 적용된다.
  4954d7ef2259e535 20d8c4e09cc0aa19 62: 셀렉터가 null이고 namespaces 목록이 null이거나 비어 있으면 "이 파드의 네임스페이스"를 의미한다.
  16a97e5a37f77dc1 87991f4f3c480614 A34: 빈 셀렉터({})는 모든 네임스페이스와 일치한다.
io.k8s.api.core.v1.PodAffinityTerm/namespaces:
- 20a26af6a53ba21f 66: 이 조건이 적용되는 네임스페이스의 이름을 직접 나열한 목록이다.
  924dbd33c969747e ef5e3cb407302799 A86A7: 조건은 이 필드에 나열한 네임스페이스와 namespaceSelector로 선택한 네임스페이스의 합집합에 적용된다.
  4a2177a4b00306da c89e59e429fa7ce9 41A29: namespaces 목록이 null이거나 비어 있고 namespaceSelector가 null이면 "이 파드의 네임스페이스"를 의미한다.
io.k8s.api.core.v1.PodAffinityTerm/topologyKey:
- 89cfee65d47eb81c A84A105A58: 이 파드는 지정한 네임스페이스에서 labelSelector와 일치하는 파드와 함께 배치하거나(어피니티) 따로 배치해야 하며(안티-어피니티), 함께 배치한다는 것은 이 파드의 노드와 선택된 파드 중 하나가 실행되는 노드에서 topologyKey 키의 레이블 값이 서로 같다는 뜻이다.
  1501e8f8eab83598 7d0cd273a7a6138f A12A14: topologyKey는 비워 둘 수 없다.
- 11b61735d56a329a 8A68: 시스템이 토폴로지 도메인을 나타내는 데 사용하는 노드 레이블의 키이다.
  56f9793478c26fbe 89cfee65d47eb81c A84A105A58: 이 파드는 지정한 네임스페이스에서 labelSelector와 일치하는 파드와 함께 배치하거나(어피니티) 따로 배치해야 하며(안티-어피니티), 함께 배치한다는 것은 이 파드의 노드와 선택된 파드 중 하나가 실행되는 노드에서 topologyKey 키의 레이블 값이 서로 같다는 뜻이다.
  fb2b1c16b9ad1d5e 7d0cd273a7a6138f A12A14: topologyKey는 비워 둘 수 없다.
io.k8s.api.core.v1.PodAntiAffinity:
- 488e2aa00d571456 A59: 파드 간 안티-어피니티 스케줄링 규칙의 모음이다.
io.k8s.api.core.v1.PodAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- ce04223a66b08a7c A155A135A5A163A7A47: 스케줄러는 이 필드에 지정된 안티-어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 안티-어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에서 "weight"를 차감하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
- 442a0e4ec8023869 A155A135A5A156A7A47: 스케줄러는 이 필드에 지정된 안티-어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 안티-어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에 "weight"를 더하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
- a6240ec89379505b 9A5A9A6A5A177A135A5A163A7A47: 스케줄러는 이 필드에 지정된 안티-어피니티 표현식을 충족하는 노드에 파드를 우선 스케줄링하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가중치의 합이 가장 큰 노드를 가장 선호한다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 안티-어피니티 표현식 등)을 충족하는 노드마다 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에서 "weight"를 차감하고, 최종 합계가 가장 큰 노드를 가장 선호한다.
io.k8s.api.core.v1.PodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 27d47ab0a8e6f2da A108A168A64A7A42: '스케줄링 시점에 이 필드에 지정된 안티-어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중에 이 필드에 지정된 안티-어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블이 업데이트된 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
- 0ccabcebf6efca2e 8A5A9A6A5A130A168A64A7A42: '스케줄링 시점에 이 필드에 지정된 안티-어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중에 이 필드에 지정된 안티-어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블이 업데이트된 경우), 시스템은 이후 파드를 노드에서 축출하려고 시도할 수도 있고 그러지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
io.k8s.api.core.v1.PodCertificateProjection:
- cadbe782150231a7 A2A10A31A29: 파드 파일시스템에 개인 키와 X.509 인증서를 제공한다.
io.k8s.api.core.v1.PodCertificateProjection/certificateChainPath:
- e94897f4b317bd29 A53: 프로젝티드 볼륨의 이 경로에 인증서 체인을 기록한다.
- 35f47bd8eb4d219c A34A5A3: 대부분의 애플리케이션은 credentialBundlePath를 사용하는 것이 좋다.
  b754d564afbd4dc1 217829536d579e58 A11A17A4A115: keyPath와 certificateChainPath를 사용하면 교체 도중에 파일을 읽게 될 수 있으므로, 애플리케이션은 키와 리프 인증서가 서로 맞는지 확인해야 한다.
- b9b67cf088ec1365 11A4A68: 프로젝티드 볼륨에서 인증서 체인을 기록할 경로이다.
io.k8s.api.core.v1.PodCertificateProjection/credentialBundlePath:
- 47427daf82c43225 A53: 프로젝티드 볼륨의 이 경로에 자격증명 번들을 기록한다.
- 99a08a7ad9ef074f A51AAA6: 자격증명 번들은 여러 PEM 블록이 담긴 단일 파일이다.
  771b8e4d7c211506 931427ec0b0518f7 A7AAA8AAAAAAAAAA16AAAA10: 첫 번째 PEM 블록은 PKCS#8 개인 키가 담긴 PRIVATE KEY 블록이다.
- 2aaf2d9a118cb7cf A20AAAAAAAAAAA77: 나머지 블록은 서명자가 발급한 인증서 체인(리프 인증서와 모든 중간 인증서)이 담긴 CERTIFICATE 블록이다.
- 241a76677a5bba22 A14A5A11A85: credentialBundlePath를 사용하면 파드의 애플리케이션 코드가 서로 맞는 키와 인증서 체인을 한 번에 원자적으로 읽을 수 있다.
  9cd77b092a810ccf 8121297a64c88f53 A115: 별도의 파일로 프로젝션하면 애플리케이션 코드는 리프 인증서가 그 키의 인증서인지 추가로 확인해야 한다.
- 5fea20e8475bd5a1 10A5A60: 프로젝티드 볼륨에서 자격증명 번들을 기록할 경로이다.
io.k8s.api.core.v1.PodCertificateProjection/keyPath:
- 03a80392e7470dee A40: 프로젝티드 볼륨의 이 경로에 키를 기록한다.
- 01f44f86fac9d480 3A47: 프로젝티드 볼륨에서 키를 기록할 경로이다.
io.k8s.api.core.v1.PodCertificateProjection/keyType:
- 54c7fd56a31035fb A15A27: Kubelet이 파드용으로 생성할 키 쌍의 타입이다.
- f81a0a1b21a51a6d A13AAAAAAAAAAAAAAAAAAAAAAAA3AA: 허용 값은 "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"이다.
- 84cdb24a183efedc 3A21A27: Kubelet이 파드용으로 생성할 키 쌍의 타입이다.
- bbefbbccd28f7265 A13AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA3AAAAA: 허용 값은 "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519", "MLDSA44", "MLDSA65", "MLDSA87"이다.
- 0f548142a08117c8 AAAAA29A2A10AAAAA20: MLDSA 키 타입은 PodCertificateMLDSA 기능 게이트가 활성화된 경우에만 허용된다.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- 4b81d6514631dd11 A36A2A10A35: Kubelet은 이 프로젝션을 위해 생성하는 PodCertificateRequest에 이 값을 그대로 복사한다.
io.k8s.api.core.v1.PodCertificateProjection/signerName:
- 1994328cc32c4952 A16AAA28: Kubelet이 생성한 CSR을 받을 서명자이다.
- 9a142eac76838abd 6A23: 서명자의 이름이다.
  95ee6e470435a37f 1994328cc32c4952 A16AAA28: Kubelet이 생성한 CSR은 이 서명자 앞으로 보내진다.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- d1a226ad35f3d1c0 4A77: 파드 작성자가 서명자 구현체에 추가 정보를 전달하는 데 사용한다.
  f4aff0d66444ab16 2ada6e2af291a707 A54: 쿠버네티스는 이 메타데이터를 어떤 방식으로도 제한하거나 검증하지 않는다.
- bb53d16cccd1f51b A48A3A20A2A10A17A13: 이 값은 Kubelet이 생성하는 PodCertificateRequest 오브젝트의 `spec.unverifiedUserAnnotations` 필드에 그대로 복사된다.
io.k8s.api.core.v1.PodCondition:
- 55a872fa1c413a2f A2A54: 이 파드의 현재 컨디션에 관한 세부 정보이다.
io.k8s.api.core.v1.PodCondition/lastProbeTime:
- 3eefe96efc28681e A27: 컨디션을 마지막으로 프로브한 시각이다.
- 68f8dcac25f1566b 4A4A36: 컨디션을 마지막으로 프로브한 시각이다.
io.k8s.api.core.v1.PodCondition/observedGeneration:
- 7e35c7b421248759 A73: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
- 7e35c7b421248759 A73: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  423f64b9750b5410 7640363e55288e2a A2A2A7A9A45: 이 필드를 사용하려면 PodObservedGenerationTracking 기능 게이트를 활성화해야 한다.
- 7e35c7b421248759 A73: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  a0b460c05510a1a5 0abc4ae801489d3d A17: 알파 필드이다.
  758b484f137ca6f9 a9a110c05f334199 A5A2A7A9A29: 이 필드를 사용하려면 PodObservedGenerationTracking을 활성화해야 한다.
- 890432d4152c1963 8A83: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
io.k8s.api.core.v1.PodCondition/status:
- ab91e7c4ec505e4f A30: 컨디션의 상태이다.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: True, False, Unknown 중 하나이다.
  b0f28aad0b18f2b0 8d1112db3d7341f9 A74: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodCondition/type:
- 76455aad9d2e61c3 A26: 컨디션의 타입이다.
  17c7d4b0ce4b1421 8d1112db3d7341f9 A74: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodDNSConfig:
- 5982185ae78b12f2 A2AAAA15AAA46AAAA5: DNSPolicy에 따라 생성되는 파라미터 외에 파드에 추가할 DNS 파라미터를 정의한다.
io.k8s.api.core.v1.PodDNSConfig/nameservers:
- 72de9062aa7914af A6AAA10AA9: DNS 네임서버 IP 주소 목록이다.
  e66220ba68a26d11 bb24a765ba5e91b1 A50AAAA5: DNSPolicy에 따라 생성된 기본 네임서버 뒤에 추가된다.
  6d90dd4b2bbeef36 6a1ee38094dca16d A33: 중복된 네임서버는 제거된다.
- 9b6ba7ee163e7976 20AAA10AA9: DNS 네임서버 IP 주소 목록이다.
  a674a6ed40c02b5e bb24a765ba5e91b1 A50AAAA5: DNSPolicy에 따라 생성된 기본 네임서버 뒤에 추가된다.
  80b5ab0becf88b6c 6a1ee38094dca16d A33: 중복된 네임서버는 제거된다.
io.k8s.api.core.v1.PodDNSConfig/options:
- 787972f6a445353c A6AAA15: DNS 리졸버 옵션 목록이다.
  ff8bde8cde796bb9 2fc6277844edbab1 A46AAAA5: DNSPolicy에 따라 생성된 기본 옵션과 병합된다.
  19e2dbd48d16b9f8 9da1bb71c09065fb A29: 중복된 항목은 제거된다.
  1dcad22f7fef1179 8d34567ebe6f2846 A23A42AAAA5: Options에 지정한 이름 확인 옵션은 기본 DNSPolicy에 있는 옵션보다 우선한다.
- 7ef0e6c297b12efc 16AAA15: DNS 리졸버 옵션 목록이다.
  8e2ac04572b00071 2fc6277844edbab1 A46AAAA5: DNSPolicy에 따라 생성된 기본 옵션과 병합된다.
  d1bee4d5acb17458 9da1bb71c09065fb A29: 중복된 항목은 제거된다.
  ca048aab60f8bb5b 8d34567ebe6f2846 A23A42AAAA5: Options에 지정한 이름 확인 옵션은 기본 DNSPolicy에 있는 옵션보다 우선한다.
io.k8s.api.core.v1.PodDNSConfig/searches:
- b631004a6b5f177d A6AAA30: 호스트네임 조회에 사용할 DNS 검색 도메인 목록이다.
  b33fda9a78591387 c95de0dfbd2e0bcf A50AAAA5: DNSPolicy에 따라 생성된 기본 검색 경로 뒤에 추가된다.
  16532016114ef5b6 7ab1b532714a1b9f A33: 중복된 검색 경로는 제거된다.
- 6d58c8418dcb129e 17AAA30: 호스트네임 조회에 사용할 DNS 검색 도메인 목록이다.
  b4c01cd84ea63eeb c95de0dfbd2e0bcf A50AAAA5: DNSPolicy에 따라 생성된 기본 검색 경로 뒤에 추가된다.
  f263c5aec22e6658 7ab1b532714a1b9f A33: 중복된 검색 경로는 제거된다.
io.k8s.api.core.v1.PodDNSConfigOption:
- 3446670ccd60aa69 A2AAAA5A12AAA21: 파드의 DNS 리졸버 옵션을 정의한다.
io.k8s.api.core.v1.PodDNSConfigOption/name:
- 3d8321aebc768349 A9AAA19: 이 DNS 리졸버 옵션의 이름이다.
  1c08c649c30be4f0 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.core.v1.PodDNSConfigOption/value:
- 6b6891c1fa88c4df A10AAA20: 이 DNS 리졸버 옵션의 값이다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus:
- 4b44c3ff8de9f0a2 A2A7A7A4A18A2A43AAA: DRA 기반 확장 리소스 요청의 정보로, PodStatus에 저장된다.
  9c2fb47a9a5f7e9b 6fb50e12f85d5421 A49A7A25: 스케줄러가 이 요청용으로 만든 특수 리소스클레임에 자동으로 붙은 이름을 담는다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/requestMappings:
- f3e7a9549e895aec A6A62AAA29A7A4: 생성된 리소스클레임의 디바이스 요청에 <컨테이너, DRA 기반 확장 리소스> 쌍을 대응시키는 매핑이다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/resourceClaimName:
- c6cb7af9e6b76675 A7A4A17A7A26A21A2: 이 파드를 위해 파드의 네임스페이스에 생성된 리소스클레임의 이름이다.
io.k8s.api.core.v1.PodIP:
- 0a405a8edfb504fb A2AA17AA24: 파드에 할당된 IP 주소 하나를 나타낸다.
io.k8s.api.core.v1.PodIP/ip:
- 70b443c8093a9cba AA5AA23: 파드에 할당된 IP 주소이다.
io.k8s.api.core.v1.PodList/items:
- cb41f0d3962ebba2 A9: 파드 목록이다.
  4716709a26a8cf17 8fbb44305612f94f A76: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md'
io.k8s.api.core.v1.PodOS:
- 9b9ea26ed8c3fb33 A2AA10AA16: 파드의 OS 파라미터를 정의한다.
io.k8s.api.core.v1.PodOS/name:
- d0aa05e63bbc03e4 A32A44A133A87: '운영 체제의 이름이다. 현재 지원되는 값은 linux와 windows이다. 앞으로 https://github.com/opencontainers/runtime-spec/blob/master/config.md#platform-specific-configuration 문서에 있는 값이 추가로 정의될 수 있다. 클라이언트는 값이 추가될 것에 대비해야 하며, 이 필드에서 인식할 수 없는 값은 os: null로 취급해야 한다.'
io.k8s.api.core.v1.PodReadinessGate:
- 3d517a4733836cd6 A2A8A38: 파드 컨디션을 가리키는 참조를 담는다.
io.k8s.api.core.v1.PodReadinessGate/conditionType:
- 49a8886d584e4919 A8A59: 파드의 컨디션 목록에서 타입이 일치하는 컨디션을 가리킨다.
io.k8s.api.core.v1.PodResourceClaim:
- 62ec94639c1a417f A2A7A24A7A29A7A4A29A7A13: 리소스클레임을 정확히 하나 참조하며, 리소스클레임을 직접 지정할 수도 있고 리소스클레임템플릿의 이름을 지정하여 파드용 리소스클레임이 생성되게 할 수도 있다.
- 9096d18405f937a4 A39A7A13A2: 참조하는 리소스클레임에는 파드 안에서 고유한 식별용 이름을 붙인다.
  914435ad2e7e14a2 7bb922ba216d22ca A28A7A27: 컨테이너에서 이 리소스클레임에 접근하려면 이 이름으로 참조한다.
- d7431f428147f094 A6AAAA7A7A32A12A2A5A2A7A16A2A4A7A30A3A7A4A6A7A4A7A3: DRAWorkloadResourceClaims 기능 게이트가 활성화되어 있고 이 파드가 파드그룹에 속하는 경우, PodResourceClaim과 PodGroupResourceClaim은 모든 필드(Name, ResourceClaimName, ResourceClaimTemplateName)의 값이 서로 같으면 매칭된다.
  ed108d9c33daf17a d63642327b476676 A29A7A19A8A2A18A2A6A7A4A5A7A25A3: 매칭된 클레임은 파드그룹의 모든 파드가 공유하는 단일 리소스클레임을 참조하며, 이 리소스클레임은 ResourceClaimStatus.ReservedFor에서 개별 파드가 아닌 파드그룹용으로 예약된다.
io.k8s.api.core.v1.PodResourceClaim/name:
- c359b1ae647849cd A50: 파드 안에서 이 리소스클레임을 고유하게 식별한다.
  db4d3755db1ef287 56f4467b1a5a808e A10AAAAAAAA: DNS_LABEL이어야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- cd7731fd58319d29 A7A4A15A7A37: 이 파드와 같은 네임스페이스에 있는 리소스클레임 오브젝트의 이름이다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 7488f1c21a1b107f A7A4A7A15A7A4A40: 이 파드와 같은 네임스페이스에 있는 리소스클레임템플릿 오브젝트의 이름이다.
- 472ea34fd2523e01 A32A7A29: 이 템플릿으로 새 리소스클레임을 생성하여 이 파드에 바인딩한다.
  16992d539337b447 00d6d4142dc68938 A22A7A21: 이 파드가 삭제되면 리소스클레임도 삭제된다.
  e8646ca211309202 a47d7e681f7026e8 A85A7A42A4A7: 파드 이름과 리소스 이름에 자동 생성된 부분을 더해 리소스클레임의 고유한 이름을 만들며, 이 이름은 pod.status.resourceClaimStatuses에 기록된다.
- 90bd99e60519c096 A6AAAA7A7A44A2A16A2A4A7A15A6A7A4A7A7A2A7A17A7A19A2A4: DRAWorkloadResourceClaims 기능 게이트가 활성화되어 있고 파드가 속한 파드그룹의 PodGroupResourceClaim 중에 이 클레임과 Name도 같고 ResourceClaimTemplateName도 같은 것이 있으면, 이 PodResourceClaim은 그 파드그룹용으로 생성된 리소스클레임을 가리킨다.
  605a6188fc1a42f9 35d2f88b5de792e8 A38A2A7A15A2A4A7A5A6A7A4A7A24A7A4: 그룹 안에서 그 PodGroupResourceClaim의 Name과 ResourceClaimTemplateName을 그대로 사용해 PodResourceClaim을 정의한 파드는 모두 이렇게 생성된 리소스클레임 하나를 공유한다.
  9d59a2d6233ff506 d831976efe30cf18 A7A18A2A17A2A34A2A29: 파드그룹용으로 생성된 리소스클레임은 파드그룹이 소유하며, 그 라이프사이클은 개별 파드가 아닌 파드그룹을 따른다.
io.k8s.api.core.v1.PodResourceClaimStatus:
- 5baf0a1bbadf889d A2A7A4A18A2A12A2A7A20A7A4A7: 리소스클레임템플릿을 참조하는 PodResourceClaim마다 PodStatus에 저장되는 정보이다.
  214a1fb55873af7c 12adde30814e51c0 A42A7A4: 해당 리소스클레임에 자동으로 붙은 이름을 담는다.
io.k8s.api.core.v1.PodResourceClaimStatus/name:
- c359b1ae647849cd A50: 파드 안에서 이 리소스클레임을 고유하게 식별한다.
  1735a9f92602d776 d2bfa99c9da334dc A45A37AAAAAAAA: pod.spec.resourceClaims에 있는 항목의 이름과 일치해야 하므로 DNS_LABEL이어야 한다.
io.k8s.api.core.v1.PodResourceClaimStatus/resourceClaimName:
- 7288f355127702e4 A6AAAA7A7A40A2A7A12A2A4A7A13A3A2A26A7A30A2A4: DRAWorkloadResourceClaims 기능이 활성화되어 있고, 파드가 속한 파드그룹의 PodGroupResourceClaim과 해당 PodResourceClaim이 일치하면, 이 값은 파드그룹용으로 생성되어 예약된 리소스클레임의 이름이다.
- d8d349592e3b2455 A27A7A19: 설정되어 있지 않으면 리소스클레임을 생성할 필요가 없었던 것이다.
  67e51169c54153da 715287d1cf6069ad A17A32: 이 경우 pod.spec.resourceClaims 항목은 무시할 수 있다.
- c6cb7af9e6b76675 A7A4A17A7A26A21A2: 이 파드를 위해 파드의 네임스페이스에 생성된 리소스클레임의 이름이다.
  a8abe2e8721f283c d8d349592e3b2455 A27A7A19: 설정되어 있지 않으면 리소스클레임을 생성할 필요가 없었던 것이다.
  485377e7a2eef019 715287d1cf6069ad A17A32: 이 경우 pod.spec.resourceClaims 항목은 무시할 수 있다.
io.k8s.api.core.v1.PodSchedulingGate:
- 257e8461eafc7f2c A2A9A18A22: 파드에 연결되어 그 파드의 스케줄링을 통제하는 게이트이다.
io.k8s.api.core.v1.PodSchedulingGate/name:
- 689c8182c8dc2b96 A22: 스케줄링 게이트의 이름이다.
  70bbfcb058256065 c15e9d5f861ee8df A41: 스케줄링 게이트마다 name 필드가 고유해야 한다.
io.k8s.api.core.v1.PodSchedulingGroup:
- 1a64a04ff4bf7cd6 A2A9A52A11: 파드가 속한 스케줄링 그룹의 런타임 인스턴스를 식별한다.
  2760f300bd0c60f8 34e13452912d24e4 A69: 스케줄러는 이 정보를 바탕으로 워크로드 인식 스케줄링을 수행한다.
  4591126c3800c11f 1a7c7929f740071c A29: 필드를 정확히 하나 지정해야 한다.
io.k8s.api.core.v1.PodSchedulingGroup/podGroupName:
- f997538bdf0c08ac A2A4A34A2A53: 이 그룹의 런타임 인스턴스를 나타내는 독립적인 파드그룹 오브젝트의 이름을 지정한다.
  516f2ff28af95dc7 26189daf4a6334bf A6AAA9: DNS 서브도메인이어야 한다.
io.k8s.api.core.v1.PodSecurityContext:
- d4159b5b38b6d0ba A2A7A63: 파드 수준의 보안 속성과 공통 컨테이너 설정을 담는다.
  103c7564f2de2053 675c3d39bc774592 A42A6: 일부 필드는 container.securityContext에도 있다.
  7188c8fbc7b30c03 01dcd6fd5314d92b A29A37A2A7A6: container.securityContext의 필드 값이 PodSecurityContext의 필드 값보다 우선한다.
io.k8s.api.core.v1.PodSecurityContext/appArmorProfile:
- a24d9760fd145b68 3A4A11A2A40: 이 파드의 컨테이너가 사용할 AppArmor 옵션이다.
  b6ab8d5c656f29c4 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/fsGroup:
- c2654ae260cd9cb9 A56: 파드의 모든 컨테이너에 적용되는 특수한 보조 그룹이다.
  b62262df901f118a f55866920781c5b7 A22A55: 일부 볼륨 타입에서는 파드가 볼륨을 소유하도록 Kubelet이 소유권을 다음과 같이 변경할 수 있다.
- 54c72ded1465351d A8AAA9AAA4: 소유 그룹의 GID는 FSGroup이 된다.
- 395bf35c4d7d6a8a A55AAA4: setgid 비트가 설정된다(볼륨에 새로 생성되는 파일은 FSGroup이 소유한다).
- 6935137e14d8aee1 A19AA9: 권한 비트는 rw-rw---- 값과 OR 연산한 결과로 바뀐다.
- f10967f5a8cf4bbc A9A56: 설정하지 않으면 Kubelet은 어떤 볼륨의 소유권과 권한도 수정하지 않는다.
  4938ca9f97807140 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- ed653a17ba83d434 2A63: 파드의 모든 컨테이너에 적용되는 특수한 보조 그룹이다.
  329d4bba28307f1d f55866920781c5b7 A22A55: 일부 볼륨 타입에서는 파드가 볼륨을 소유하도록 Kubelet이 소유권을 다음과 같이 변경할 수 있다.
io.k8s.api.core.v1.PodSecurityContext/fsGroupChangePolicy:
- cf904a7c1260d17c 2A4A5A87A2: 볼륨을 파드 안에 노출하기 전에 그 소유권과 권한을 어떻게 변경할지 정의한다.
  756874d41bafd331 807e40f2213fc206 A48A32: 이 필드는 fsGroup 기반 소유권(및 권한)을 지원하는 볼륨 타입에만 적용된다.
  95bb8ecb1eeae98b 5c6c4a8a5b188e85 A72: secret, configMap, emptyDir 같은 임시 볼륨 타입에는 아무 효과가 없다.
  cc9a1fe2c931388c 1bc1cd7693ab5a74 A13A1A3A10A5: 허용 값은 "OnRootMismatch"와 "Always"이다.
  e60cc80ca0cd391a 07e9817b28305f52 A13A11: 지정하지 않으면 "Always"가 사용된다.
  721d78808d0e034d 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 39c8691ad0fcb648 94A2: 볼륨이 파드 안에 마운트될 때마다 볼륨의 소유권과 권한을 변경한다.
  842b99278d612c01 7a87597fd795ff35 A21: 기본 동작이다.
- d56a62694f9dc461 147: 루트 디렉터리의 권한과 소유권이 볼륨에 기대되는 권한과 일치하지 않을 때만 볼륨의 소유권과 권한을 변경한다.
  08d7238225d71e3e fca0c785070dee8e A71: 볼륨의 소유권과 권한을 변경하는 데 걸리는 시간을 줄일 수 있다.
io.k8s.api.core.v1.PodSecurityContext/runAsGroup:
- 6f48e049840e559d A2AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 GID이다.
  1cfb01d5c4983da9 582f9a7a8d39265c A24: 설정하지 않으면 런타임 기본값을 사용한다.
  2bb95a79c0fb03a1 eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  92ec12327e56e968 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  13b29f4c5bd980c8 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 3da6299609e2b741 3A1A9AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 GID이다.
  3b8e3c889cbe24f6 582f9a7a8d39265c A24: 설정하지 않으면 런타임 기본값을 사용한다.
  25b3a5da87de6943 eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  3b9ad50e2827659e ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  efcdfa17348bf441 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/runAsNonRoot:
- 92d1f40aceda4928 A45: 컨테이너를 root가 아닌 사용자로 실행해야 하는지를 나타낸다.
  592e5511062cb9d0 681b42b9e8b16f34 A8A61AAA38: true이면 Kubelet은 실행 시점에 이미지를 검증하여, UID 0(root)으로 실행되는 이미지이면 컨테이너를 시작하지 않고 실패로 처리한다.
  2f5bca854babe9b4 b2b0d6043c77fcb0 A44: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  0795c14ec01dbf4f eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  f2850e9f1803cdf8 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
- 9d1d4e79ef75018e 3A1A2A49: 컨테이너를 root가 아닌 사용자로 실행해야 하는지를 나타낸다.
  f721977b2ab10707 681b42b9e8b16f34 A8A61AAA38: true이면 Kubelet은 실행 시점에 이미지를 검증하여, UID 0(root)으로 실행되는 이미지이면 컨테이너를 시작하지 않고 실패로 처리한다.
  b0ddf92226f99cb8 b2b0d6043c77fcb0 A44: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  01881c802fada685 eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  5c9f93718f7f42d4 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.PodSecurityContext/runAsUser:
- 26ed8c84165f978b A2AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 UID이다.
  ba40a1e79409b230 82dce5a843f1d89c A50: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  e51b51000a47cc81 eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  9977fb629b0d75fd ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  7f12dbb087279944 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 5aa9ffb1fd4631f2 3A1A8AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 UID이다.
  c2314652338859f0 82dce5a843f1d89c A50: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  f2d70a6a995791dc eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  124504853f44ae02 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  1c56ffca1bee80a5 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seLinuxChangePolicy:
- 04e2fe834ff17fde 2A4A5A28AAA39A2: 파드가 사용하는 모든 볼륨에 컨테이너의 SELinux 레이블을 적용하는 방법을 정의한다.
  36605f4db6632a9a 2ac8308f0cb42ed5 A35AAA29AAA4: SELinux를 지원하지 않는 노드나 SELinux를 지원하지 않는 볼륨에는 아무 효과가 없다.
  576ff194e6a15701 51e106c31b8c83b9 A13A4A8A8: 허용 값은 "MountOption"과 "Recursive"이다.
- 2e0356507f4984f2 A38A30: '"Recursive"는 컨테이너 런타임이 파드의 모든 볼륨에 있는 모든 파일의 레이블을 다시 지정한다는 뜻이다.'
  a4d7310cfa93ff22 d47a5785abdcee04 A67A36: 큰 볼륨에서는 느릴 수 있지만, 같은 노드에서 특권 파드와 비특권 파드가 같은 볼륨을 공유할 수 있다.
- e8786603366a5137 A4A22A32: '"MountOption"은 파드의 볼륨 중 적용 대상인 볼륨을 모두 `-o context` 마운트 옵션으로 마운트한다.'
  8351664de0a5112d 27cc80d6cbcb07a4 A14A37AAA9: 이 경우 같은 볼륨을 공유하는 모든 파드가 같은 SELinux 레이블을 사용해야 한다.
  694a4ae5112c555f f1c611201ed42fa4 A64A3: 특권 파드와 비특권 파드는 같은 볼륨을 공유할 수 없다.
  4d1aff8bfb49e42a 4dea665fac4bd448 A23A4A10AAAA13AAA12AAA15AAA26A4A15AAAA13: '적용 대상은 인트리 FibreChannel 및 iSCSI 볼륨과, 드라이버가 SELinux 지원을 선언한(CSI드라이버 인스턴스에 spec.seLinuxMount: true 설정) 모든 CSI 볼륨이다.'
  857420770bd652e9 954b53632b8f1f4a A41: 그 밖의 볼륨은 항상 재귀적으로 레이블을 다시 지정한다.
  5c74527ad1ddffb2 0dc3d41cb81db2c4 A4A27AAA4A24: '"MountOption" 값은 SELinuxMount 기능 게이트가 활성화된 경우에만 허용된다.'
- e8786603366a5137 A4A22A32: '"MountOption"은 파드의 볼륨 중 적용 대상인 볼륨을 모두 `-o context` 마운트 옵션으로 마운트한다.'
  8351664de0a5112d 27cc80d6cbcb07a4 A14A37AAA9: 이 경우 같은 볼륨을 공유하는 모든 파드가 같은 SELinux 레이블을 사용해야 한다.
  694a4ae5112c555f f1c611201ed42fa4 A64A3: 특권 파드와 비특권 파드는 같은 볼륨을 공유할 수 없다.
  4d1aff8bfb49e42a 4dea665fac4bd448 A23A4A10AAAA13AAA12AAA15AAA26A4A15AAAA13: '적용 대상은 인트리 FibreChannel 및 iSCSI 볼륨과, 드라이버가 SELinux 지원을 선언한(CSI드라이버 인스턴스에 spec.seLinuxMount: true 설정) 모든 CSI 볼륨이다.'
  857420770bd652e9 954b53632b8f1f4a A41: 그 밖의 볼륨은 항상 재귀적으로 레이블을 다시 지정한다.
- 33251f512bfa6f94 A16AAA4A24A4A11: 이 필드를 지정하지 않았고 SELinuxMount 기능 게이트가 활성화되어 있으면 "MountOption"이 사용된다.
  d7593550fce0aa5e 6a45cb7e742cd5f9 A16AAA4A25A4A14A3A4A3A12A26: 지정하지 않았고 SELinuxMount 기능 게이트가 비활성화되어 있으면 ReadWriteOncePod 볼륨에는 "MountOption"이, 그 밖의 모든 볼륨에는 "Recursive"가 사용된다.
- 41589382bd2d91f9 A13A4A11: 지정하지 않으면 "MountOption"이 사용된다.
- c81764277861c7bf A19A11AAA20A2A7A10A7A21: 이 필드는 파드의 PodSecurityContext에 SELinux 레이블이 설정되어 있거나, 모든 컨테이너의 SecurityContext에 설정되어 있을 때만 적용된다.
- f0c59c7d5719853a A2A41A4A5A35A8A12: 같은 볼륨을 사용하는 모든 파드는 같은 seLinuxChangePolicy를 사용해야 하며, 그렇지 않으면 일부 파드가 ContainerCreating 상태에서 멈출 수 있다.
  e73f0a4f54edb33b 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seLinuxOptions:
- d08ef0735a64d4ef A2AAA37: 모든 컨테이너에 적용할 SELinux 컨텍스트이다.
  eea96faa6cc27925 90497c8ee4c0053e A50AAA27: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  a9b0890a8b2c9dcf eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  fd937b14a857f530 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  3336be237f88913a 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 04f502ac0d16a429 2A4A11AAA37: 모든 컨테이너에 적용할 SELinux 컨텍스트이다.
  a78cf5cde9d91cfe 90497c8ee4c0053e A50AAA27: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  3b38494cbc92f5da eed73b8c0a629553 A13A7A6: SecurityContext에도 설정할 수 있다.
  4e1c90313a16dbdc ee466e4ae562bd78 A10A7A9A2A7A25A7A37: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  6561cf0235952638 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seccompProfile:
- 6d1501634dcb9363 A45: 이 파드의 컨테이너가 사용할 seccomp 옵션이다.
  b3a798694eed7bd5 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- b63bd54ab4e69eec 7A54: 이 파드의 컨테이너가 사용할 seccomp 옵션이다.
  657cb928f138ce6e 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroups:
- 5aed4813b97a9896 A86AAA5A15: 각 컨테이너의 첫 번째 프로세스에 컨테이너의 기본 GID와 fsGroup(지정한 경우) 외에 추가로 적용할 그룹 목록이다.
  ac057154ae0ddac8 67bfdc4032c7e862 A4A11A5A36A5A103: SupplementalGroupsPolicy 기능이 활성화되어 있으면, 이 그룹을 컨테이너 이미지에 정의된 소속 그룹과 함께 사용할지 그 대신 사용할지가 supplementalGroupsPolicy 필드에 따라 정해진다.
  8e63340d37b81b7d b6758c687e323f16 A126A5A10: 지정하지 않으면 그룹이 추가되지 않지만, 컨테이너 이미지에 정의된 소속 그룹은 supplementalGroupsPolicy 필드에 따라 그대로 사용될 수 있다.
  61f862dfb1735c0a 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 9232a3ec3ccf6930 12A94AAA5A15: 각 컨테이너의 첫 번째 프로세스에 컨테이너의 기본 GID와 fsGroup(지정한 경우) 외에 추가로 적용할 그룹 목록이다.
  737a8bf41321db95 67bfdc4032c7e862 A4A11A5A36A5A103: SupplementalGroupsPolicy 기능이 활성화되어 있으면, 이 그룹을 컨테이너 이미지에 정의된 소속 그룹과 함께 사용할지 그 대신 사용할지가 supplementalGroupsPolicy 필드에 따라 정해진다.
  d7a523738aba688e b6758c687e323f16 A126A5A10: 지정하지 않으면 그룹이 추가되지 않지만, 컨테이너 이미지에 정의된 소속 그룹은 supplementalGroupsPolicy 필드에 따라 그대로 사용될 수 있다.
  f630b3b8191180b3 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroupsPolicy:
- 380b27b040e63f6d A68: 컨테이너의 첫 번째 프로세스에 적용할 보조 그룹을 계산하는 방법을 정의한다.
  6655a7c621aae3db dd12ccb491481ea0 A13A7A5: 허용 값은 "Merge"와 "Strict"이다.
  2b033843d9a20426 f61c6c1901e85f28 A13A10: 지정하지 않으면 "Merge"가 사용된다.
  700fbb7b8715765d 438ed1d8d7da234a A4A23A11A5A83: (알파) 이 필드를 사용하려면 SupplementalGroupsPolicy 기능 게이트를 활성화해야 하며 컨테이너 런타임이 이 기능을 지원해야 한다.
  6fe702d1286375f0 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- ef0a67e63f52fb98 30A11A8A1A15A7A81: SecurityContext로 컨테이너에 지정한 SupplementalGroups와 FsGroup을 컨테이너 이미지(/etc/group)에 정의된 기본 사용자의 그룹과 병합한다.
- d3ca429dcc5f0993 30A11A8A1A15A7A60: 컨테이너 이미지에 정의된 그룹 대신 SecurityContext로 컨테이너에 지정한 SupplementalGroups와 FsGroup을 사용한다.
- 4e931344766db333 12A5A74: 컨테이너의 첫 번째 프로세스에 적용할 보조 그룹을 계산하는 방법을 정의한다.
  da8ab265dd54db8f dd12ccb491481ea0 A13A7A5: 허용 값은 "Merge"와 "Strict"이다.
  cfabce88bcbf5c38 f61c6c1901e85f28 A13A10: 지정하지 않으면 "Merge"가 사용된다.
  df1eadb6d35377d1 a858e3c19536e30d A52: 컨테이너 런타임이 이 기능을 지원하도록 구현되어 있어야 한다.
  34f5732a97e96309 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/sysctls:
- f1eb839c89ad0446 A47: 파드에 사용할 네임스페이스 범위의 sysctl 목록이다.
  4ca971a6b6d5c8f6 1518055c2fd5025e A63: 컨테이너 런타임이 지원하지 않는 sysctl을 지정하면 파드가 시작되지 못할 수 있다.
  0375f9bebba20c20 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/windowsOptions:
- f4ed2b90fde413e3 A2A44: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  382a0f6ff38c0e1a 2fff237770baa70f A39A7A16: 지정하지 않으면 컨테이너의 SecurityContext에 있는 옵션이 사용된다.
  03d3c5ba2c475c8d 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  17c655d4e62b9413 326be444ef9ea8c8 A48: spec.os.name이 linux이면 이 필드를 설정할 수 없다.
- 5741750d64075106 7A11A44: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  7ddf2db7ddedd6f1 2fff237770baa70f A39A7A16: 지정하지 않으면 컨테이너의 SecurityContext에 있는 옵션이 사용된다.
  e8d7d884e9543241 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  3622cc93e2c5be12 326be444ef9ea8c8 A48: spec.os.name이 linux이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSpec:
- 0199af52284361e9 A2A23: 파드의 명세이다.
io.k8s.api.core.v1.PodSpec/activeDeadlineSeconds:
- 64289ce0eb861405 A60A4A74: '선택 사항: StartTime부터 파드가 노드에서 액티브 상태로 있을 수 있는 기간(초)이며, 이 기간이 지나면 시스템이 파드를 실패로 표시하고 파드의 컨테이너를 강제 종료하려고 시도한다.'
  fbd2a14ac6bacf2e a882ea892a043c85 A26: 값은 양의 정수여야 한다.
- 337044cccf0adc13 6A7A72A4A74: '선택 사항: StartTime부터 파드가 노드에서 액티브 상태로 있을 수 있는 기간(초)이며, 이 기간이 지나면 시스템이 파드를 실패로 표시하고 파드의 컨테이너를 강제 종료하려고 시도한다.'
  0194324366f956c5 a882ea892a043c85 A26: 값은 양의 정수여야 한다.
io.k8s.api.core.v1.PodSpec/affinity:
- c318169ef32fc42e A38: 지정하면 파드의 스케줄링 제약 조건으로 적용된다.
- 6db39a498647e308 45: 파드의 스케줄링 제약 조건을 지정한다.
io.k8s.api.core.v1.PodSpec/automountServiceAccountToken:
- 76a61582b2253975 A8A6A6A68: 서비스어카운트 토큰을 자동으로 마운트할지 여부이다.
io.k8s.api.core.v1.PodSpec/containers:
- 64d469172886ad21 A32: 파드에 속한 컨테이너 목록이다.
  9612847d2a8f5a40 ffcc89431cf6de76 A40: 현재는 컨테이너를 추가하거나 제거할 수 없다.
  57f782f9cc83337a bc5ba9b300388cb0 A32A2: 파드에는 컨테이너가 하나 이상 있어야 한다.
  2f6d12e25276c377 d2ca280e92af802b A14: 업데이트할 수 없다.
- 81e96ae875889b6c 48: 파드에 속한 컨테이너 목록이다.
  9808af46d1381587 ffcc89431cf6de76 A40: 현재는 컨테이너를 추가하거나 제거할 수 없다.
  383c60e4a5e586c8 bc5ba9b300388cb0 A32A2: 파드에는 컨테이너가 하나 이상 있어야 한다.
  01411de17dd2bb92 d2ca280e92af802b A14: 업데이트할 수 없다.
io.k8s.api.core.v1.PodSpec/dnsConfig:
- d72b888d62e2b441 A11AAA16: 파드의 DNS 파라미터를 지정한다.
  76269fc8be62bc3f 01eb30938ba16125 A48AAA20AAAA5: 여기에 지정한 파라미터는 DNSPolicy에 따라 생성된 DNS 구성에 병합된다.
- 2cd0ca6e4d852ec5 3A17AAA16: 파드의 DNS 파라미터를 지정한다.
  bf29f1aa857c9dd2 01eb30938ba16125 A48AAA20AAAA5: 여기에 지정한 파라미터는 DNSPolicy에 따라 생성된 DNS 구성에 병합된다.
io.k8s.api.core.v1.PodSpec/dnsPolicy:
- 5bf29e1539f38402 A2AAA15: 파드의 DNS 정책을 설정한다.
  93626d4d89d4b5e2 37da37be8af6bf19 A9A6A4: 기본값은 "ClusterFirst"이다.
  9092b8cf4bdca7ca 080c3625cb96666b A13A6A4A3A3A2A6A4A8A3: 허용 값은 'ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'이다.
  848a635c9da3326b 7a605040390ff2c4 AAA17AAAA42AAAA5: DNSConfig에 지정한 DNS 파라미터는 DNSPolicy로 선택한 정책과 병합된다.
  4bf9bdc3290e72bf f86e8fe63f58ffd5 A5AAA23A22AAA18A6A4A3A3A2: hostNetwork를 사용하면서 DNS 옵션도 설정하려면 DNS 정책을 'ClusterFirstWithHostNet'으로 명시해야 한다.
- b058d43938728c42 35AAA15A72AAA8: 파드는 hostNetwork가 true가 아니고 클러스터 DNS를 사용할 수 있으면 이를 먼저 사용하고, 그다음 대안으로 Kubelet이 정한 기본 DNS 설정을 사용한다.
- 2439fef776d98b4d 35AAA65AAA8: 파드는 클러스터 DNS를 사용할 수 있으면 이를 먼저 사용하고, 그다음 대안으로 Kubelet이 정한 기본 DNS 설정을 사용한다.
- 6eafd92771048b98 59AAA8: 파드는 Kubelet이 정한 기본 DNS 설정을 사용한다.
- 225ed23fd6c76c3c 33AAA8: 파드는 빈 DNS 설정을 사용한다.
  1aec4fa98b8b558d 9aa6fbb5fc31b355 AAA59AAAA5: 네임서버와 검색 경로 같은 DNS 파라미터는 DNSConfig로 정의해야 한다.
- f142384bc756ac97 3A12AAA15: 파드의 DNS 정책을 설정한다.
  9ddda34890b0b54d 37da37be8af6bf19 A9A6A4: 기본값은 "ClusterFirst"이다.
  defb1f8a319891a5 080c3625cb96666b A13A6A4A3A3A2A6A4A8A3: 허용 값은 'ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'이다.
  096b1e2eda9afb13 7a605040390ff2c4 AAA17AAAA42AAAA5: DNSConfig에 지정한 DNS 파라미터는 DNSPolicy로 선택한 정책과 병합된다.
  ff8ff4688e2386ab f86e8fe63f58ffd5 A5AAA23A22AAA18A6A4A3A3A2: hostNetwork를 사용하면서 DNS 옵션도 설정하려면 DNS 정책을 'ClusterFirstWithHostNet'으로 명시해야 한다.
io.k8s.api.core.v1.PodSpec/enableServiceLinks:
- 90e4c70668346a17 A5A6A107A10: 서비스 정보를 Docker 링크 구문에 맞춰 파드의 환경 변수에 주입할지 여부이다.
  5f5d73f26260380a b5cc62f82b1f409b A7A13: '선택 사항: 기본값은 true이다.'
io.k8s.api.core.v1.PodSpec/ephemeralContainers:
- c8b48b0d1119c2ed A36: 이 파드에서 실행되는 임시 컨테이너 목록이다.
  559cbe856c60c86e 43137bc4bb1273cb A85: 사용자가 디버깅 같은 작업을 직접 하려 할 때 기존 파드에서 임시 컨테이너를 실행할 수 있다.
  ba9df8fcbc8e4b20 e6aa56f34cfa7232 A81: 이 목록은 파드를 생성할 때 지정할 수 없으며, 파드 명세를 업데이트하여 수정할 수도 없다.
  46604340f7e08c7e 951ddb879cbe9789 A86: 기존 파드에 임시 컨테이너를 추가하려면 파드의 ephemeralcontainers 하위 리소스를 사용한다.
- 004e546573e77e7b 9A51: 이 파드에서 실행되는 임시 컨테이너 목록이다.
  da4a45d1afd127b7 43137bc4bb1273cb A85: 사용자가 디버깅 같은 작업을 직접 하려 할 때 기존 파드에서 임시 컨테이너를 실행할 수 있다.
  8367172438954057 e6aa56f34cfa7232 A81: 이 목록은 파드를 생성할 때 지정할 수 없으며, 파드 명세를 업데이트하여 수정할 수도 없다.
  7bab3845e251e8d3 951ddb879cbe9789 A86: 기존 파드에 임시 컨테이너를 추가하려면 파드의 ephemeralcontainers 하위 리소스를 사용한다.
io.k8s.api.core.v1.PodSpec/evictionResponders:
- 49799fa8ad154559 8A39A15A7A7: 이빅션리퀘스트로 생성된 이빅션을 처리할 응답자를 참조한다.
  f7e331b1c5df374e 93b3eeb98881f7be A46A7A7AAA38: 응답자는 이빅션 리소스 API로 상황을 관찰하고 정보를 주고받으며 파드의 그레이스풀 종료를 도와야 한다.
  53dfcc775fdc7e91 8c2301d9a7e13e4c A68: 응답자는 지정된 우선순위에 따라 차례로 선택된다.
- 3aa01102315f8412 A36: 목록에는 응답자를 최대 10개까지 지정할 수 있다.
  67a525eab2636f58 dee161b6bcbbcc11 A43A2A18A9: 파드가 파드그룹에 속하면(.spec.schedulingGroup이 설정된 경우) 응답자는 지원되지 않는다.
  e7e55398b8960d30 f2cd3d607fe8ec99 A54: 이 필드는 생성할 때만 설정할 수 있으며 이후에는 변경할 수 없다.
- 5ac0eccca8c806c8 A91A13A13: 응답자는 이빅션 오브젝트의 .status.responders[].heartbeatTime 필드를 업데이트하여 축출 진행 상황을 주기적으로 보고해야 한다.
  3203be21f7adfdf1 c89553828f01c9c7 A60A7AAA75: 축출 API가 정의한 하트비트 기한(현재 20분) 안에 이 필드가 업데이트되지 않으면 축출은 우선순위가 더 낮은 다음 응답자에게 넘어간다.
  3069ff58d6a893c9 e0da97fda25e91c9 A124A7AAA27: 다른 응답자가 없으면 마지막으로 우선순위가 100인 기본 응답자 imperative-eviction.k8s.io/evictor가 명령형 축출 API(pods/<name>/eviction 하위 리소스)로 파드를 축출한다.
io.k8s.api.core.v1.PodSpec/hostAliases:
- 6aa1ebda6f2b390e A3A32AA50: '선택 사항: 파드의 hosts 파일에 주입할 호스트와 IP의 목록이다.'
io.k8s.api.core.v1.PodSpec/hostIPC:
- 2e7ad85700712264 A22: 호스트의 ipc 네임스페이스를 사용할지 지정한다.
  7bd9eaeaebbf10ab 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
- 2d860c919a8fa53a 4AAA24: 호스트의 ipc 네임스페이스를 사용할지 지정한다.
  6cfabe1d26ccf929 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/hostNetwork:
- ea6368bd9b3bce30 A32: 이 파드에 호스트 네트워킹을 사용할지 지정한다.
  f9a2c99b362177c9 ef131f75450a9808 A26: true이면 호스트의 네트워크 네임스페이스를 사용한다.
  11e66284e99cd592 3503526086440102 A8A3A48: HostNetwork를 사용할 때는 사용할 포트를 지정하여 스케줄러에 알리는 것이 좋다.
  694550a1828fc280 4fd7cb4ca7119297 A7A25A44A21A54A3: '`hostNetwork`가 true이면 포트 정의에 지정한 `hostPort` 필드는 `containerPort`와 일치해야 하며, 지정하지 않은 `hostPort` 필드는 기본적으로 `containerPort`와 같은 값이 된다.'
  765ed6ad5644f0f6 b0da8922bf08d227 A13: 기본값은 false이다.
- ea6368bd9b3bce30 A32: 이 파드에 호스트 네트워킹을 사용할지 지정한다.
  f9a2c99b362177c9 ef131f75450a9808 A26: true이면 호스트의 네트워크 네임스페이스를 사용한다.
  41c3a5207602f4ed 3c99ebcbcd06ef77 A53: 이 옵션을 설정하면 사용할 포트를 지정해야 한다.
  8e20a3762d4880d3 b0da8922bf08d227 A13: 기본값은 false이다.
- 52dfe37432a50288 4A58: 파드가 호스트의 네트워크 네임스페이스를 사용하도록 지정한다.
  6470e4ef5bbc59d1 3503526086440102 A12A48: hostNetwork를 사용할 때는 포트를 지정하여 스케줄러에 알리는 것이 좋다.
  250b72f9ca9db6c8 4fd7cb4ca7119297 A7A25A44A21A54A3: '`hostNetwork`가 true이면 포트 정의에 지정한 `hostPort` 필드는 `containerPort`와 일치해야 하며, 포트 정의에 지정하지 않은 `hostPort` 필드는 기본적으로 `containerPort`와 같은 값이 된다.'
  c4bbf371052dd9e6 b0da8922bf08d227 A13: 기본값은 false이다.
  25c945407c43b875 0f6475a942fc9767 A10A52: true이면 파드에 자체 네트워크 네임스페이스가 없으므로 podNetwork를 설정할 수 없다.
io.k8s.api.core.v1.PodSpec/hostPID:
- b985874c473fd72b A22: 호스트의 pid 네임스페이스를 사용할지 지정한다.
  8d896b27f253215b 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
- 3ff6329aac0bf18a 4AAA24: 호스트의 pid 네임스페이스를 사용할지 지정한다.
  056553867869ac06 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/hostUsers:
- 0fe9e25fd0a488dd A23: 호스트의 사용자 네임스페이스를 사용할지 지정한다.
  cb92ce102e794f0e e3f685390c2d4529 A7A12: '선택 사항: 기본값은 true이다.'
  af74e092a6d1d20a 41d8642fb2672ac1 A156AAAAAAAAAAAA: 'true로 설정하거나 생략하면 파드는 호스트 사용자 네임스페이스에서 실행되는데, 이 설정은 그 네임스페이스에서만 쓸 수 있는 기능(예: CAP_SYS_MODULE로 커널 모듈 로드)이 파드에 필요할 때 유용하다.'
  7c2eb2e6e434048f a5ad6e1d94b42ff1 A41: false로 설정하면 파드용 사용자 네임스페이스가 새로 생성된다.
  d60d15d6dd88d4fc 75c4c9d22db58509 A151: 이렇게 하면 호스트의 root 권한을 실제로 주지 않고도 사용자가 컨테이너를 root로 실행할 수 있어 컨테이너 탈출 취약점을 완화하는 데 유용하다.
- 0fe9e25fd0a488dd A23: 호스트의 사용자 네임스페이스를 사용할지 지정한다.
  cb92ce102e794f0e e3f685390c2d4529 A7A12: '선택 사항: 기본값은 true이다.'
  af74e092a6d1d20a 41d8642fb2672ac1 A156AAAAAAAAAAAA: 'true로 설정하거나 생략하면 파드는 호스트 사용자 네임스페이스에서 실행되는데, 이 설정은 그 네임스페이스에서만 쓸 수 있는 기능(예: CAP_SYS_MODULE로 커널 모듈 로드)이 파드에 필요할 때 유용하다.'
  7c2eb2e6e434048f a5ad6e1d94b42ff1 A41: false로 설정하면 파드용 사용자 네임스페이스가 새로 생성된다.
  d60d15d6dd88d4fc 75c4c9d22db58509 A151: 이렇게 하면 호스트의 root 권한을 실제로 주지 않고도 사용자가 컨테이너를 root로 실행할 수 있어 컨테이너 탈출 취약점을 완화하는 데 유용하다.
  683b716656d04c65 3041769ed668bad1 A58A3A9A13: 알파 필드이며 UserNamespacesSupport 기능을 활성화한 서버에서만 적용된다.
- 47df2107f70f49ef 4A46: 호스트의 사용자 네임스페이스를 사용할지 지정한다.
  2c5bc50568a73434 e3f685390c2d4529 A7A12: '선택 사항: 기본값은 true이다.'
  25bc4069d7ddc995 41d8642fb2672ac1 A156AAAAAAAAAAAA: 'true로 설정하거나 생략하면 파드는 호스트 사용자 네임스페이스에서 실행되는데, 이 설정은 그 네임스페이스에서만 쓸 수 있는 기능(예: CAP_SYS_MODULE로 커널 모듈 로드)이 파드에 필요할 때 유용하다.'
  a365e42930443b8f a5ad6e1d94b42ff1 A41: false로 설정하면 파드용 사용자 네임스페이스가 새로 생성된다.
  372f7511713bffb8 75c4c9d22db58509 A151: 이렇게 하면 호스트의 root 권한을 실제로 주지 않고도 사용자가 컨테이너를 root로 실행할 수 있어 컨테이너 탈출 취약점을 완화하는 데 유용하다.
io.k8s.api.core.v1.PodSpec/hostname:
- 49fd6126c4fae1be A24A2A58: 파드의 호스트네임을 지정한다. 지정하지 않으면 파드의 호스트네임은 시스템이 정의한 값으로 설정된다.
- d93eebd6f4b294ec 33A2A58: 파드의 호스트네임을 지정한다. 지정하지 않으면 파드의 호스트네임은 시스템이 정의한 값으로 설정된다.
io.k8s.api.core.v1.PodSpec/hostnameOverride:
- b4d7be2bb296d06f A7A71: 파드 내부에서 보이는 호스트네임을 명시적으로 오버라이드한다.
  96d82da3ea79691a 1dde7ef869abd927 A55AAA7: 이 필드는 파드의 호스트네임만 지정하며 파드의 DNS 레코드에는 영향을 주지 않는다.
  1ad120ff7c1ade51 179e95fde5f91bc2 A34: 이 필드를 비어 있지 않은 문자열로 설정하면 다음 사항이 적용된다.
- 7d7872ffe595a47c A54: '`hostname`과 `subdomain`에 설정한 값보다 우선한다.'
- 27eb9b29f9c758e6 A2A31: 파드의 호스트네임이 이 값으로 설정된다.
- ef1973e523d81c8a 3A7A1AAAA21: '`setHostnameAsFQDN`은 nil 또는 false여야 한다.'
- d27c8b66058da18b 4A22: '`hostNetwork`는 false로 설정해야 한다.'
- 600efeb1fc25e6f8 A20AAA20AAA26: 이 필드는 RFC 1123에 정의된 유효한 DNS 서브도메인이어야 하며 64자 이하여야 한다.
  2085ca6a3dc6bc3e dddb543e4b6f6997 A10A7A29: HostnameOverride 기능 게이트를 활성화해야 한다.
- 600efeb1fc25e6f8 A20AAA20AAA26: 이 필드는 RFC 1123에 정의된 유효한 DNS 서브도메인이어야 하며 64자 이하여야 한다.
io.k8s.api.core.v1.PodSpec/imagePullSecrets:
- 21e8fc357c287eaa A4A3A100A2A3: '선택 사항: 이 PodSpec의 이미지를 가져올 때 사용할 시크릿의 참조 목록이며, 시크릿은 같은 네임스페이스에 있어야 한다.'
  97ab01adb843b6cd ecdd68197700bbed A79: 지정한 시크릿은 이미지를 가져오는 각 구현체에 전달되어 사용된다.
  c97715cca63fafe0 82bfda277e80628c A84: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.PodSpec/initContainers:
- 4c545b92265cf7eb A46: 파드에 속한 초기화 컨테이너 목록이다.
  29f4862f65d59250 7f30013ffd19a3c2 A60: 초기화 컨테이너는 일반 컨테이너가 시작되기 전에 순서대로 실행된다.
  6987d5fbfa337a65 411e34841fee47e2 A85A5: 초기화 컨테이너가 하나라도 실패하면 파드는 실패한 것으로 간주되며 파드의 restartPolicy에 따라 처리된다.
  a77a59716b4ec3ae 97b11b6139ac6ee7 A71: 컨테이너 이름은 초기화 컨테이너와 일반 컨테이너를 통틀어 고유해야 한다.
  9c75975150be3476 2b82a05ca9cba638 A23A15A14A15A12: 초기화 컨테이너에는 라이프사이클 액션, 준비성 프로브, 활성 프로브, 스타트업 프로브를 설정할 수 없다.
  f3360af92ea46a6c 640cc9cc24ab5d1b A10A171: 스케줄링할 때는 초기화 컨테이너의 resourceRequirements에서 리소스 타입별로 가장 큰 요청량/한도를 찾은 다음, 일반 컨테이너의 값을 모두 더한 것과 비교하여 더 큰 쪽을 사용한다.
  fa4096eb8e83b063 97214e4c8196116d A48: 한도도 비슷한 방식으로 초기화 컨테이너에 적용된다.
  dc3de3e912aa8e0d a1fb34f9831da86e A44: 현재는 초기화 컨테이너를 추가하거나 제거할 수 없다.
  027d8e68ccb9a054 d2ca280e92af802b A14: 업데이트할 수 없다.
  fa8e13af89fdbcf8 148bd24ded4183cd A63: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
- 4c545b92265cf7eb A46: 파드에 속한 초기화 컨테이너 목록이다.
  29f4862f65d59250 7f30013ffd19a3c2 A60: 초기화 컨테이너는 일반 컨테이너가 시작되기 전에 순서대로 실행된다.
  6987d5fbfa337a65 411e34841fee47e2 A85A5: 초기화 컨테이너가 하나라도 실패하면 파드는 실패한 것으로 간주되며 파드의 restartPolicy에 따라 처리된다.
  a77a59716b4ec3ae 97b11b6139ac6ee7 A71: 컨테이너 이름은 초기화 컨테이너와 일반 컨테이너를 통틀어 고유해야 한다.
  9c75975150be3476 2b82a05ca9cba638 A23A15A14A15A12: 초기화 컨테이너에는 라이프사이클 액션, 준비성 프로브, 활성 프로브, 스타트업 프로브를 설정할 수 없다.
  74a5def9e516e69c 1cbe0d40b0956487 A10A173: 스케줄링할 때는 초기화 컨테이너의 resourceRequirements에서 리소스 타입별로 가장 큰 요청량/한도를 찾은 다음, 일반 컨테이너의 값을 모두 더한 것과 비교하여 더 큰 쪽을 사용한다.
  6222447e9b84133f 97214e4c8196116d A48: 한도도 비슷한 방식으로 초기화 컨테이너에 적용된다.
  65242c441bf099b3 a1fb34f9831da86e A44: 현재는 초기화 컨테이너를 추가하거나 제거할 수 없다.
  b4487f8e0f21e796 d2ca280e92af802b A14: 업데이트할 수 없다.
  c3ec7dbd7d8ee3cd 148bd24ded4183cd A63: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
- 588e2b74626d0823 4A61: 파드에 속한 초기화 컨테이너 목록이다.
  d05852018636a808 7f30013ffd19a3c2 A60: 초기화 컨테이너는 일반 컨테이너가 시작되기 전에 순서대로 실행된다.
  bdb6c663d2b9ce7a 411e34841fee47e2 A85A5: 초기화 컨테이너가 하나라도 실패하면 파드는 실패한 것으로 간주되며 파드의 restartPolicy에 따라 처리된다.
  39e51d35aa703482 97b11b6139ac6ee7 A71: 컨테이너 이름은 초기화 컨테이너와 일반 컨테이너를 통틀어 고유해야 한다.
  cff943f8c1b2050a 2b82a05ca9cba638 A23A15A14A15A12: 초기화 컨테이너에는 라이프사이클 액션, 준비성 프로브, 활성 프로브, 스타트업 프로브를 설정할 수 없다.
  e5f69c369f256dcc 640cc9cc24ab5d1b A10A171: 스케줄링할 때는 초기화 컨테이너의 resourceRequirements에서 리소스 타입별로 가장 큰 요청량/한도를 찾은 다음, 일반 컨테이너의 값을 모두 더한 것과 비교하여 더 큰 쪽을 사용한다.
  d2755ed3446928b0 97214e4c8196116d A48: 한도도 비슷한 방식으로 초기화 컨테이너에 적용된다.
  89d826214410430a a1fb34f9831da86e A44: 현재는 초기화 컨테이너를 추가하거나 제거할 수 없다.
  071e07d57f596f0b d2ca280e92af802b A14: 업데이트할 수 없다.
  ec1754b4927f238f 148bd24ded4183cd A63: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
io.k8s.api.core.v1.PodSpec/nodeName:
- 45d3b263f993473f A3A41: 이 파드가 스케줄링된 노드이다.
  2b5d0bf19ea85a47 ed2b00f7e3a3375a A70A3: 비어 있으면 schedulerName에 지정한 스케줄러가 이 파드를 스케줄링 대상으로 삼는다.
  710d1a8074ffd93e cc5b1dfe46e5bf34 A80: 이 필드가 설정되면 해당 노드의 Kubelet이 이 파드의 라이프사이클을 담당한다.
  138f9df954702d01 2bad43e89cb380ce A76: 파드를 특정 노드에 스케줄링해 달라고 요청하는 용도로 이 필드를 사용해서는 안 된다.
  f6ef2ca8f6af2b03 334727788eed64e6 68: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename
io.k8s.api.core.v1.PodSpec/nodeSelector:
- 72deff31f9f27a6c A3A54: 파드를 배치할 노드가 충족해야 하는 셀렉터이다.
  4fd9a4b3f1831b0c e763838ae933affb A65: 파드가 노드에 스케줄링되려면 이 셀렉터가 그 노드의 레이블과 일치해야 한다.
  792a2298f8f5ba17 aa401186dfab09dc A62: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/assign-pod-node/'
io.k8s.api.core.v1.PodSpec/os:
- 1adfb793a6458125 A11AA23: 파드에 있는 컨테이너의 OS를 지정한다.
  3dbe1bc37855a839 2313cfb9008aa842 A48: 이 필드를 설정하면 파드와 컨테이너의 일부 필드는 사용이 제한된다.
- 7487b58fff23aeec A4AA54A13A6: OS 필드를 linux로 설정하면 다음 필드를 설정해서는 안 된다. -securityContext.windowsOptions
- 4084b967a6afd2bb A4AA45: OS 필드를 windows로 설정하면 다음 필드를 설정해서는 안 된다.
- 5ddeb7ad47f04376 8AAA: spec.hostPID
- ff5702e0bc0c4d60 8AAA: spec.hostIPC
- 92bc4a1ae81cdb73 8A4: spec.hostUsers
- 1377ac5ca7e16eeb 13: spec.resources
- c24ebc3ca1684b59 12A9A4A6: spec.securityContext.appArmorProfile
- c3193809d2c364a8 12A8A4A6: spec.securityContext.seLinuxOptions
- 437f304235f5b281 12A13A6: spec.securityContext.seccompProfile
- f8b8ddb8b07f4b24 12A8A4: spec.securityContext.fsGroup
- 05c85eadddc26a3e 12A8A4A5A5: spec.securityContext.fsGroupChangePolicy
- 9b8e020c234af583 12A13: spec.securityContext.sysctls
- 40b71bfdab779e81 9A6A8: spec.shareProcessNamespace
- 23767271bad2657a 12A9A1A3: spec.securityContext.runAsUser
- 5c9cac77ed1e4031 12A9A1A4: spec.securityContext.runAsGroup
- 9567d2e64119586a 12A18A5: spec.securityContext.supplementalGroups
- d95a683b036e534e 12A18A5A5: spec.securityContext.supplementalGroupsPolicy
- 579c0aa6e4c9d4d0 22A9A4A6: spec.containers[*].securityContext.appArmorProfile
- 457c82b183320fdd 22A8A4A6: spec.containers[*].securityContext.seLinuxOptions
- cebb4defcec0f30b 22A13A6: spec.containers[*].securityContext.seccompProfile
- ceb34087bf983a1c 22A18: spec.containers[*].securityContext.capabilities
- 6727cc87dcda5ba1 22A10A3A3A9: spec.containers[*].securityContext.readOnlyRootFilesystem
- 7ac62696ea3e994a 22A16: spec.containers[*].securityContext.privileged
- dd11e567e93fb699 22A11A8A9: spec.containers[*].securityContext.allowPrivilegeEscalation
- aea52e49e1f1bc2e 22A10A4: spec.containers[*].securityContext.procMount
- 351281974aa9cf80 22A9A1A3: spec.containers[*].securityContext.runAsUser
- 87b2601c26f1825e 22A9A1A4: spec.containers[*].securityContext.runAsGroup
- ade186b94b74f48e 14AA23: 파드에 있는 컨테이너의 OS를 지정한다.
  736f9923deec1ff2 2313cfb9008aa842 A48: 이 필드를 설정하면 파드와 컨테이너의 일부 필드는 사용이 제한된다.
- 97991a1fa48e37d8 22A12A6: spec.containers[*].securityContext.cgroupOptions
io.k8s.api.core.v1.PodSpec/overhead:
- 7cc499d218126c67 A70A6A4: 해당 런타임클래스로 파드를 실행할 때 발생하는 리소스 오버헤드이다.
  2fc9d4f43d415a05 12669a2c4ab936bb A47A6A23: 이 필드는 어드미션 시점에 런타임클래스 어드미션 컨트롤러가 자동으로 채운다.
  7d045423bb63a201 5aee8fbed62e7c2c A4A6A54A16: 런타임클래스 어드미션 컨트롤러가 활성화되어 있으면 파드 생성 요청에 overhead를 설정해서는 안 된다.
  c92c5e7309f1fd19 bc2a657854f978e9 A2A6A33A46: 런타임클래스 어드미션 컨트롤러는 overhead가 이미 설정된 파드 생성 요청을 거부한다.
  5af2db5e37eed124 30da4f300f1621eb A1A6A32A2A3A51A6A46: 런타임클래스를 구성하고 PodSpec에서 선택했으면 Overhead는 해당 런타임클래스에 정의된 값으로 설정되며, 그렇지 않으면 설정되지 않고 0으로 취급된다.
  e74ebd621ea6f619 0e2aa8d75e2ff435 A53AAAAAA2: '자세한 정보: https://git.k8s.io/enhancements/keps/sig-node/688-pod-overhead/README.md'
io.k8s.api.core.v1.PodSpec/podNetwork:
- c439f3232f86bb8f 3A28A34: hostNetwork를 사용하지 않는 파드를 파드 네트워크에 연결할지 선택한다.
  655e83b4ef82a5b2 8d977452a84328b6 A35: '"Default"는 파드를 파드 네트워크에 연결한다.'
  3c3b20e2a68d4900 be3633453e268daa A108: '"Isolated"는 루프백 인터페이스만 구성되어 있고 파드 네트워크에는 연결되지 않은, 격리된 네트워크 네임스페이스를 파드에 제공한다.'
  31e99ddfd473200c f62215f2fed6773d A25A12: hostNetwork가 true이면 이 필드를 설정해서는 안 된다.
  3d714b5ba5854cb7 01b801d20c540c31 A9A35A18: hostNetwork를 사용하지 않는 파드에서 이 필드를 설정하지 않으면 "Default"로 설정한 것처럼 동작한다.
  0d61fc18126caf60 0481fd3705d1772e A7A11A57: 파드가 "Isolated"이면 hostPort, 네트워크 기반 프로브, 네트워크 기반 라이프사이클 핸들러는 허용되지 않는다.
  fbd9ea403e057e45 569ba5cebe19fcb6 A21A3: 파드에서는 이 필드를 변경할 수 없다.
- 7f5a9d8173983dd5 43A46: 파드를 파드 네트워크(파드가 사용하지 않기로 선택하지 않는 한 쿠버네티스가 모든 파드를 접속시키는 네트워크)에 연결한다.
  7f8f754ac997611f 0cdbb300e57d72c5 A76AA1: 컨테이너 런타임은 구성된 대로 네트워크 설정 작업을 수행하며, 파드에는 파드 IP가 배정된다.
  b79daa069e6df6ef b9e51315c03fabf6 A36A10: hostNetwork를 사용하지 않는 파드의 기존 동작이다.
- afd1eb888a55ad9b 34: 파드를 파드 네트워크에 연결하지 않는다.
  f097d3ebadf8ffdc 6490cfac2303f01f A73: 파드에는 루프백 인터페이스만 구성된, 격리된 네트워크 네임스페이스가 제공된다.
  254583201d4eb116 775424fc35644107 A9AA41A7: 파드의 podIPs는 설정되지 않은 채로 남으며, 파드는 어떤 경우에도 서비스의 대상으로 선택되지 않는다.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- e666d22c981fd688 A9A10A39: 우선순위가 더 낮은 파드를 선점하는 정책이다.
  d11076fbadf395cd 63fc517f1016793e A4A4A6A4A7: Never, PreemptLowerPriority 중 하나이다.
  6e92cd81df46eedf 9e7e93dc5f95289f A9A6A4A14: 설정하지 않으면 기본값은 PreemptLowerPriority이다.
- e666d22c981fd688 A9A10A39: 우선순위가 더 낮은 파드를 선점하는 정책이다.
  d11076fbadf395cd 63fc517f1016793e A4A4A6A4A7: Never, PreemptLowerPriority 중 하나이다.
  d4ac4bd807152230 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  eed0efa4d8a16c60 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  80786ab780542efd 9e7e93dc5f95289f A9A6A4A14: 설정하지 않으면 기본값은 PreemptLowerPriority이다.
io.k8s.api.core.v1.PodSpec/priority:
- abfb5e75c0eed9e5 A15: 우선순위 값이다.
  53dd40b9dd77f968 d5cc501908b813f9 A59: 여러 시스템 컴포넌트가 이 필드로 파드의 우선순위를 확인한다.
  807cc594cf1bd41b 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  5241bcd1d3b2ad66 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  3227304088b2c259 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
- 6c70021670cd8758 33: 우선순위 값이다.
  9f8e1df11b6fe635 d5cc501908b813f9 A59: 여러 시스템 컴포넌트가 이 필드로 파드의 우선순위를 확인한다.
  cb74eeedc27d6a34 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  e71291a38a7c76a1 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  61e7565fdd59fa0d 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
io.k8s.api.core.v1.PodSpec/priorityClassName:
- 0d782e96d197ffbb A34: 지정하면 이 값에 따라 파드의 우선순위가 정해진다.
  225ff57f584879b4 312ef81593102c46 132: '"system-node-critical"과 "system-cluster-critical"은 최상위 우선순위를 나타내는 특수 키워드이며, 둘 중 전자의 우선순위가 더 높다.'
  e04c5d87495df57c fe9d93e8c21f85f6 A35A7A22: 그 밖의 이름은 해당 이름의 프라이어리티클래스 오브젝트를 생성하여 정의해야 한다.
  f25a102e1b88cfeb d835e20b77d63254 A64: 지정하지 않으면 파드 우선순위는 기본값이 되며, 기본값이 없으면 0이 된다.
- 5bf03f1b06b2769f 8A4A38: 지정하면 이 값에 따라 파드의 우선순위가 정해진다.
  d204cddb52eac5fe 312ef81593102c46 132: '"system-node-critical"과 "system-cluster-critical"은 최상위 우선순위를 나타내는 특수 키워드이며, 둘 중 전자의 우선순위가 더 높다.'
  a0675a0d06bba856 fe9d93e8c21f85f6 A35A7A22: 그 밖의 이름은 해당 이름의 프라이어리티클래스 오브젝트를 생성하여 정의해야 한다.
  4ddadd3944489774 d835e20b77d63254 A64: 지정하지 않으면 파드 우선순위는 기본값이 되며, 기본값이 없으면 0이 된다.
io.k8s.api.core.v1.PodSpec/readinessGates:
- a4cc320b045a6351 A57A38AAA58A3A62: '지정하면 파드의 준비성을 판단할 때 모든 준비성 게이트를 평가한다. 모든 컨테이너가 준비되고 준비성 게이트에 지정한 모든 컨디션의 상태도 "True"이면 파드가 준비된 것이다. 자세한 정보: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
- 711c8cebd2525784 9A62A38AAA58A3A62: '지정하면 파드의 준비성을 판단할 때 모든 준비성 게이트를 평가한다. 모든 컨테이너가 준비되고 준비성 게이트에 지정한 모든 컨디션의 상태도 "True"이면 파드가 준비된 것이다. 자세한 정보: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
io.k8s.api.core.v1.PodSpec/resourceClaims:
- 3b0a974900bf9a0b A7A17A7A40A18: 파드를 시작하기 전에 할당하고 예약해야 하는 리소스클레임을 정의한다.
  49ea5a2aed9ad7d6 4b545bf92ce12c70 A69: 각 리소스는 해당 리소스를 이름으로 참조하는 컨테이너에 제공된다.
- 3cbae1195f21f9b6 A35A6A7A29: 안정 단계의 필드이지만 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
- cb4a6c2e06710c50 A39A6A7A20: 알파 필드이며 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodSpec/resources:
- 22a0fb505233c2e7 A26AAA3A45: 파드의 모든 컨테이너에 필요한 CPU 및 메모리 리소스의 총량이다.
  d9965d953cf1bff1 8435f75e4c98fb14 A19A10A46: 요청량과 한도는 이름이 "cpu", "memory", "hugepages-"인 리소스에만 지정할 수 있다.
  5b75662c2fbc9d9c 6997f90d4142c1d8 A7A20: 리소스클레임은 지원되지 않는다.
- 22a0fb505233c2e7 A26AAA3A45: 파드의 모든 컨테이너에 필요한 CPU 및 메모리 리소스의 총량이다.
  a580c0ed45cff67d 79347bf212d941e0 A19A10A37: 요청량과 한도는 이름이 "cpu" 또는 "memory"인 리소스에만 지정할 수 있다.
  7e6605dc5b02e525 6997f90d4142c1d8 A7A20: 리소스클레임은 지원되지 않는다.
- 61f439f55461f541 A114: 이 필드로 파드 전체의 리소스 할당을 세밀하게 제어하여 파드의 컨테이너끼리 리소스를 공유하게 할 수 있다.
- 2e1e0f08190c2bfd A39A2A4A19: 알파 필드이며 PodLevelResources 기능 게이트를 활성화해야 한다.
- ee21d46af3f98c8d A83: 파드 수준에서 한도를 지정하지 않으면 파드는 컨테이너 한도의 합계로 제한된다.
- 189a303e00ca4346 A123: cpu와 memory는 모든 초기화 컨테이너와 일반 컨테이너가 한도를 지정한 경우에만 합계를 사용한다. 그렇지 않으면 파드는 해당 리소스의 제한을 받지 않는다.
- 866c4d752da12aa7 A70: hugepages는 컨테이너 한도를 합산하며, 지정하지 않은 값은 0으로 취급한다.
- 4ffac0ade1d88288 A77: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.PodSpec/restartPolicy:
- e0c752b683506fe3 A40: 파드 내 모든 컨테이너의 재시작 정책이다.
  be905767e24a53f9 b2c8c8d6a5c02ddf A4A5A1A6A4: Always, OnFailure, Never 중 하나이다.
  eda046b3ba2f6361 b918da77a2adea0f A51: 상황에 따라 이 중 일부만 허용될 수 있다.
  edadbe2731670df7 a8041d4b27ae1402 A8A5: 기본값은 Always이다.
  7e92aac4e0671c19 03199fc6fac946ca A74: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
- bbecb2c6968695a7 7A51: 파드 내 모든 컨테이너의 재시작 정책이다.
  fb98602e8f0ded15 b2c8c8d6a5c02ddf A4A5A1A6A4: Always, OnFailure, Never 중 하나이다.
  7e3d45c9f0a3212f b918da77a2adea0f A51: 상황에 따라 이 중 일부만 허용될 수 있다.
  7ea335fc24aec2a3 a8041d4b27ae1402 A8A5: 기본값은 Always이다.
  d7bedd403ccc1975 03199fc6fac946ca A74: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
io.k8s.api.core.v1.PodSpec/runtimeClassName:
- ae3998aee2b94cfb A6A4A12A6A57: 이 파드를 실행할 때 사용할 런타임클래스 오브젝트(node.k8s.io 그룹)를 가리킨다.
  f8159786af49d81b af3686aae2891406 A3A6A50: 이름이 일치하는 런타임클래스 리소스가 없으면 파드는 실행되지 않는다.
  1a4a2e5119b837fe bdf57ad67c8e1c78 A22A6A89: 설정하지 않거나 비어 있으면 "legacy" 런타임클래스가 사용되며, 이 클래스는 정의가 비어 있고 기본 런타임 핸들러를 사용하는 암시적 클래스이다.
  04e44a9285aaa3bd 3466960d417bafad A54: '자세한 정보: https://git.k8s.io/enhancements/keps/sig-node/585-runtime-class'
io.k8s.api.core.v1.PodSpec/schedulerName:
- 6a6c415b8c8eabb5 A52: 지정하면 해당 스케줄러가 파드를 배치한다.
  aa9c8868bedbcf22 95fbd30e8736b799 A53: 지정하지 않으면 기본 스케줄러가 파드를 배치한다.
- e9a24a96a0d53c8d 9A40: 파드를 배치할 스케줄러를 지정한다.
  6a203fcb5d93b34f 95fbd30e8736b799 A53: 지정하지 않으면 기본 스케줄러가 파드를 배치한다.
io.k8s.api.core.v1.PodSpec/schedulingGates:
- 5f4c564a66ba6600 A9A66: 내부 구조를 해석하지 않고 그대로 다루는 값의 목록이며, 지정하면 파드의 스케줄링이 차단된다.
  d585c06e26480043 3b9d668bff9e3189 A11A33A9A54: schedulingGates가 비어 있지 않으면 파드는 SchedulingGated 상태에 머물며 스케줄러는 파드의 스케줄링을 시도하지 않는다.
- 494b11f7556a7140 A9A59: SchedulingGates는 파드를 생성할 때만 설정할 수 있으며, 그 후에는 제거만 할 수 있다.
io.k8s.api.core.v1.PodSpec/schedulingGroup:
- 1e6578231639b867 A9A75A11: 이 파드가 직접 속한 그룹을 나타내는 스케줄링용 런타임 오브젝트를 참조한다.
  0ffac0781b48a675 4521bfac254207e5 A87: 스케줄러는 이 필드로 그룹을 식별하고 그에 맞는 그룹 스케줄링 정책을 적용한다.
  055ff8188c486f48 08ad7fee7ecabc43 A58A79: 그룹 소속 여부는 파드 라이프사이클의 다른 동작 중 넓은 의미에서 스케줄링과 관련된 동작(선점, 리소스 연결 등)에도 영향을 준다.
  f8368ec980221ec2 a951daee3ab7b7f9 A16A43: 지정하지 않으면 파드는 이러한 동작 모두에서 독립된 단위로 취급된다.
  f6b4c1533fa0b1b2 c4ea54ed0a568ec8 A57A11: 이 필드가 참조하는 그룹 오브젝트는 파드가 생성되는 시점에 아직 없을 수도 있다.
  59b3b0f52c8d01f7 088916d52c986899 A84: 이 필드는 변경할 수 없지만, 같은 이름의 그룹 오브젝트를 다른 정책으로 다시 생성할 수는 있다.
  19def76f6ec29d13 f8db8750b4875246 A84: 파드 스케줄링 도중에 그렇게 하면 배치 결과가 예상한 정책에 맞지 않을 수 있다.
- 1e6578231639b867 10A75A11: 이 파드가 직접 속한 그룹을 나타내는 스케줄링용 런타임 오브젝트를 참조한다.
  0ffac0781b48a675 4521bfac254207e5 A87: 스케줄러는 이 필드로 그룹을 식별하고 그에 맞는 그룹 스케줄링 정책을 적용한다.
  055ff8188c486f48 08ad7fee7ecabc43 A58A79: 그룹 소속 여부는 파드 라이프사이클의 다른 동작 중 넓은 의미에서 스케줄링과 관련된 동작(선점, 리소스 연결 등)에도 영향을 준다.
  f8368ec980221ec2 a951daee3ab7b7f9 A16A43: 지정하지 않으면 파드는 이러한 동작 모두에서 독립된 단위로 취급된다.
  f6b4c1533fa0b1b2 c4ea54ed0a568ec8 A57A11: 이 필드가 참조하는 그룹 오브젝트는 파드가 생성되는 시점에 아직 없을 수도 있다.
  98122151ea59fa8b b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  d3953bb8250a6bc6 0823fe35dd9ad8a2 A28A2A52: 스케줄러는 같은 네임스페이스와 이름을 재사용하는 파드그룹 런타임 인스턴스를 구별할 수 없다.
  51ce1251f08fcf56 666832d4fd96457c A23A2A30: 컨트롤러는 런타임 인스턴스마다 새 파드그룹 이름을 사용해야 한다.
  ebb8a34da6c98162 dc771a967aec7a5e A15A2A36A45: 정책이 다른 파드그룹에 이름을 재사용하면 파드 배치 결과가 예상한 정책에 맞지 않을 수 있다.
io.k8s.api.core.v1.PodSpec/securityContext:
- ba0096748d3f0348 A7A63: 파드 수준의 보안 속성과 공통 컨테이너 설정이다.
  0a0c73b6f9f64599 b00d5bb0ac4f8cc4 A7A14: '선택 사항: 기본값은 빈 값이다.'
  ded4b5314689374a 7b1a19ad806927af A44: 각 필드의 기본값은 타입 설명을 참고한다.
io.k8s.api.core.v1.PodSpec/serviceAccount:
- abc40c0e4f64571f A9A6A27A6A6A3: ServiceAccountName의 별칭이며 사용 중단되었다.
  f9daffbd2e761904 f5f2cea433e9b90e A9A9A6A10: '사용 중단: 대신 serviceAccountName을 사용한다.'
- 0932016ec5388ef9 7A27A6A6A3: ServiceAccountName의 별칭이며 사용 중단되었다.
- f5f2cea433e9b90e A9A9A6A10: '사용 중단: 대신 serviceAccountName을 사용한다.'
io.k8s.api.core.v1.PodSpec/serviceAccountName:
- 1d39c3aba3e0f5ed A6A6A17A6A23: 이 파드를 실행하는 데 사용할 서비스어카운트의 이름이다.
  b50451bbc71afcf7 13fdba67112387cb A77: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.PodSpec/setHostnameAsFQDN:
- 6cdff6da0f56ce32 A45AAAA31: true이면 파드의 호스트네임을 도메인 없는 짧은 이름(기본값) 대신 파드의 FQDN으로 설정한다.
  ea64618041af3403 40d5fdac689d7b16 A1A33AAAA60: 리눅스 컨테이너에서는 커널의 hostname 필드(struct utsname의 nodename 필드)에 FQDN을 설정한다는 의미이다.
  88b5deba3501b5b5 caf07e9f1b7c0bba A1A75AAAAAAAAAAAAAAAAAAAAAAA6A6A2A7A4A11AAAA: 윈도우 컨테이너에서는 레지스트리 키 HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters 아래의 hostname 레지스트리 값을 FQDN으로 설정한다는 의미이다.
  a65f373b2ae783ac 4841b42568f3ee42 A16AAAA15: 파드에 FQDN이 없으면 아무 효과가 없다.
  08266c8a95b26625 b0da8922bf08d227 A13: 기본값은 false이다.
- 899cee2c8e003afc 3A7A1AAAA46AAAA31: true이면 파드의 호스트네임을 도메인 없는 짧은 이름(기본값) 대신 파드의 FQDN으로 설정한다.
  716252ee04a9e93e 40d5fdac689d7b16 A1A33AAAA60: 리눅스 컨테이너에서는 커널의 hostname 필드(struct utsname의 nodename 필드)에 FQDN을 설정한다는 의미이다.
  8b7938d68c7408b3 caf07e9f1b7c0bba A1A75AAAAAAAAAAAAAAAAAAAAAAA6A6A2A7A4A11AAAA: 윈도우 컨테이너에서는 레지스트리 키 HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters 아래의 hostname 레지스트리 값을 FQDN으로 설정한다는 의미이다.
  c8cf355c2e6a856b 4841b42568f3ee42 A16AAAA15: 파드에 FQDN이 없으면 아무 효과가 없다.
  0573ddef762b9996 b0da8922bf08d227 A13: 기본값은 false이다.
io.k8s.api.core.v1.PodSpec/shareProcessNamespace:
- 7a3b924ec08440e4 A58: 파드의 모든 컨테이너가 프로세스 네임스페이스 하나를 공유할지 지정한다.
  322087e303072d8a 87b738378adbfcb9 A137AAA: 이 필드를 설정하면 컨테이너가 같은 파드에 있는 다른 컨테이너의 프로세스를 조회하고 그 프로세스에 시그널을 보낼 수 있으며, 각 컨테이너의 첫 번째 프로세스에 PID 1이 할당되지 않는다.
  f6096081d3d96463 51a8bf829817020a A3AAA3A4A6A23: HostPID와 ShareProcessNamespace를 둘 다 설정할 수는 없다.
  a45d851c715047f3 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
- f8e38c055de4beaf 5A6A85: 파드의 모든 컨테이너가 프로세스 네임스페이스 하나를 공유할지 지정한다.
  56015f669ef5e578 87b738378adbfcb9 A137AAA: 이 필드를 설정하면 컨테이너가 같은 파드에 있는 다른 컨테이너의 프로세스를 조회하고 그 프로세스에 시그널을 보낼 수 있으며, 각 컨테이너의 첫 번째 프로세스에 PID 1이 배정되지 않는다.
  a2720480dab891c2 51a8bf829817020a A3AAA3A4A6A23: HostPID와 ShareProcessNamespace를 둘 다 설정할 수는 없다.
  bff73ff8733ed859 8f5d2e916026ee8c A7A13: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/subdomain:
- d2e4d7f5d4fdde72 A27A61: 지정하면 파드의 전체 호스트네임(FQDN)은 "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>"이 된다.
  539256b1ccf08cee 0806bd275b684c28 A46: 지정하지 않으면 파드에는 도메인 이름이 없다.
- 0c7ca9422407a0fb 35A2: 파드의 서브도메인을 지정한다.
  f32685af694b4ce0 d2e4d7f5d4fdde72 A27A61: 지정하면 파드의 전체 호스트네임(FQDN)은 "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>"이 된다.
  3aaf77c1253c7eac 0806bd275b684c28 A46: 지정하지 않으면 파드에는 도메인 이름이 없다.
io.k8s.api.core.v1.PodSpec/terminationGracePeriodSeconds:
- 747251f293cc03b5 A56: '선택 사항: 파드가 그레이스풀하게 종료되는 데 필요한 기간(초)이다.'
  80817f77c026f2d7 6069fb2bbfbcbcd2 A28: 삭제를 요청할 때 이 기간을 줄일 수 있다.
  6aee03c5936655c9 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  19aa1df3aa57ab0e bf073d3e2e0128f3 A74: 0이면 kill 시그널로 즉시 중지한다(종료 절차를 수행할 기회가 없다).
  a14511cd5c46b364 a8a310e15a0f1fa7 A53: 이 값이 nil이면 기본 유예 기간이 대신 사용된다.
  1e9f8c82318ae066 4c7d8aeffaafaf04 A150: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  977c9816cedf4c3f afe8fd39e9c8959a A57: 이 값은 프로세스의 정리 작업에 걸릴 것으로 예상되는 시간보다 길게 설정한다.
  6c3c36ccfb4aca6b 4e11cdec1c3d7bb3 A16: 기본값은 30초이다.
- 02acdd5d647dbba3 11A4A5A68: '선택 사항: 파드가 그레이스풀하게 종료되는 데 필요한 기간(초)이다.'
  4110d64e7264e5d1 6069fb2bbfbcbcd2 A28: 삭제를 요청할 때 이 기간을 줄일 수 있다.
  b24f23a737b01429 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  6952a19259a7acae bf073d3e2e0128f3 A74: 0이면 kill 시그널로 즉시 중지한다(종료 절차를 수행할 기회가 없다).
  4ab72eb5f7360889 a8a310e15a0f1fa7 A53: 이 값이 nil이면 기본 유예 기간이 대신 사용된다.
  2be13adbd07b13b1 4c7d8aeffaafaf04 A150: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  cfd1d25875f6a102 afe8fd39e9c8959a A57: 이 값은 프로세스의 정리 작업에 걸릴 것으로 예상되는 시간보다 길게 설정한다.
  21b69be26c647e15 4e11cdec1c3d7bb3 A16: 기본값은 30초이다.
io.k8s.api.core.v1.PodSpec/tolerations:
- 0ba3ba04d69539ec A28: 지정하면 파드의 톨러레이션으로 적용된다.
- 593ff3aff5313766 38: 파드의 톨러레이션을 지정한다.
io.k8s.api.core.v1.PodSpec/topologySpreadConstraints:
- 0d060faba597351f A7A5A68: 파드 집합을 여러 토폴로지 도메인에 분배하는 방법을 나타낸다.
  bef8bd5642a793d1 ef03a89c0c57143c A57: 스케줄러는 제약 조건을 지키면서 파드를 스케줄링한다.
  59dc0a6be3104dc9 4b60322b889c6c15 A10A5A13AAA2: 모든 topologySpreadConstraints는 AND로 결합된다.
io.k8s.api.core.v1.PodSpec/volumes:
- b3dadc3870e226bb A57: 파드에 속한 컨테이너가 마운트할 수 있는 볼륨 목록이다.
  90e99f1a7b8b40be 6e582a9ac8278c4a A50: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes'
- f80b0481b4da4dba 70: 파드에 속한 컨테이너가 마운트할 수 있는 볼륨 목록이다.
  1d1fb67517a55b6b 6e582a9ac8278c4a A50: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes'
io.k8s.api.core.v1.PodSpec/workloadRef:
- a3ae2d6245eaeae1 A7A25A21A11: 이 파드가 속한 워크로드 오브젝트를 참조한다.
  71eab74872cd7bdb 52f65731cefec2ec A41A2A45: 스케줄러는 이 필드로 파드그룹을 식별하고 그에 맞는 그룹 스케줄링 정책을 적용한다.
  8722d694ace62560 b54dfd56b9be5332 A2A57A11: 이 필드가 참조하는 워크로드 오브젝트는 파드가 생성되는 시점에 아직 없을 수도 있다.
  a2e3b970b52e6e0e 6da91154611e74cc A23A63: 이 필드는 변경할 수 없지만, 같은 이름의 워크로드 오브젝트를 다른 정책으로 다시 생성할 수는 있다.
  7fb7e5763d404043 f8db8750b4875246 A84: 파드 스케줄링 도중에 그렇게 하면 배치 결과가 예상한 정책에 맞지 않을 수 있다.
io.k8s.api.core.v1.PodStatus:
- 5496c904ad95befc A2A46: 파드의 상태 정보를 나타낸다.
  4ae96c39cf61503c 0c23ad8a028dc0e3 A98: 이 정보에는 시스템의 실제 상태가 늦게 반영될 수 있으며, 특히 파드를 호스팅하는 노드가 컨트롤 플레인과 통신할 수 없을 때 그렇다.
io.k8s.api.core.v1.PodStatus/allocatedResources:
- 2436a178e28a8b01 A8A54: 노드가 이 파드에 할당한 총 요청량이다.
  b195361c2d71df78 62470fb244e42dd2 A86: 파드 수준 요청량을 설정하지 않으면 파드에 있는 컨테이너의 요청량을 모두 합한 값이 된다.
- 53833982d8ef111c A8A78: 노드가 이 파드에 할당한 총 요청량이며 pod.spec.overhead를 포함한다.
  10b4efc2377bd0b3 d23d12e78d2f29f4 A116: 파드 수준 요청량을 설정하지 않으면 파드에 있는 컨테이너의 요청량을 모두 합한 값이 되며, pod.spec.overhead를 지정했으면 그 값도 더한다.
io.k8s.api.core.v1.PodStatus/conditions:
- 3df3ed80fc6c0ea8 A23: 파드의 현재 가동 상태이다.
  6dbcb31d68a49fc2 8d1112db3d7341f9 A74: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodStatus/containerStatuses:
- 6b2f97362d9feff8 A28: 이 파드에 있는 컨테이너의 상태이다.
  d7afa1dc8982ae0c 8e55adb158b3d6e2 A98: 이 목록에는 파드에 속한 컨테이너의 상태만 있어야 하며, 컨테이너 하나당 상태는 최대 하나여야 한다.
  aba366d3d1375ed4 a54d8cc035cd0e42 A23: 다만 이 규칙이 강제되지는 않는다.
  619a7e73d908db96 8ea2e574fed24d4f A96A61: 존재하지 않는 컨테이너의 상태나 중복된 이름이 목록에 있을 때 여러 쿠버네티스 컴포넌트가 어떻게 동작하는지는 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  47ca38745b991fcb 825ac8215a60887a A82: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/ephemeralContainerStatuses:
- 213c8826ff29db8e A52: 이 파드에서 실행된 적이 있는 모든 임시 컨테이너의 상태이다.
  101b22622b54ac2f bb67e4941ea7c9b4 A107: 이 목록에는 파드에 속한 컨테이너의 상태만 있어야 하며, 임시 컨테이너 하나당 상태는 최대 하나여야 한다.
  3d90b6915e47d62d a54d8cc035cd0e42 A23: 다만 이 규칙이 강제되지는 않는다.
  ec5363de0d334c15 8ea2e574fed24d4f A96A61: 존재하지 않는 컨테이너의 상태나 중복된 이름이 목록에 있을 때 여러 쿠버네티스 컴포넌트가 어떻게 동작하는지는 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  a6e074244de9c798 825ac8215a60887a A82: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/extendedResourceClaimStatus:
- 0d86cbb2f3369a35 A36AAA: DRA 기반 확장 리소스 클레임의 상태이다.
io.k8s.api.core.v1.PodStatus/extraNodeAllocatableResources:
- 70afe29434196928 5A3A10A128AAA6A38A26A190: '파드와 그 컨테이너가 명세에 지정된 것 외에 추가로 사용하는 노드 할당 가능 리소스(예: 파드의 DRA 클레임에 할당된 디바이스에 쓰이는 리소스)의 목록이다. 스케줄러가 파드를 바인딩하기 전에 설정한다. 허용되는 리소스는 v1.Node가 `status.allocatable`에 보고하는 리소스 중 확장 리소스가 아닌 것이다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고). "cpu", "memory", "ephemeral-storage", "hugepages-<size>"가 그 예이다.'
- 4ff7071fe1e989ad A40A49: 목록에는 containerName이 비어 있는 파드 항목이 하나 있고, 초기화 컨테이너나 일반 컨테이너마다 항목이 최대 하나씩 있다.
  b57dff93e3f3a6f7 9b2c293de9234d9e A150: 파드의 총 점유량은 명세에 파드 항목을 더한 값이므로, 파드 항목은 초기화 컨테이너, 사이드카 컨테이너, 일반 컨테이너 전체에 걸친 명세의 최대치가 컨테이너 항목 때문에 늘어나는 양을 포함해야 한다.
  caeeb4e5086f8d08 c71286aef5043071 A112: 파드 수준 리소스(`spec.resources`)에 설정된 리소스는 그 값이 곧 점유량이며, 그 값에 추가 리소스가 이미 포함되어 있어야 한다.
io.k8s.api.core.v1.PodStatus/hostIP:
- bab9a7ea0f5e5c38 4AA8AA39: 파드가 배정된 호스트의 IP 주소이다.
  f55dbd1b25126109 522972b69bf1faa2 A28: 파드가 아직 시작되지 않았으면 비어 있다.
  b0c0982d52ec9741 44795dd4e400a433 A67A3AA49: Kubelet에 문제가 있는 노드에 파드가 배정될 수도 있으며, 이 경우 노드가 배정되었더라도 HostIP는 업데이트되지 않는다.
io.k8s.api.core.v1.PodStatus/hostIPs:
- 8e081260e136855d 4AA9AA27: 호스트에 할당된 IP 주소이다.
  d8f83e034f6473b3 23f3eb9a00ef6878 A50AA5: 이 필드를 지정하면 첫 번째 항목은 hostIP 필드와 일치해야 한다.
  391414bb2945613f d4c3d2010050d7ba A38: 파드가 아직 시작되지 않았으면 이 목록은 비어 있다.
  5ca03b0c3216b00f 25e104082ec1fa78 A68A3AA54: Kubelet에 문제가 있는 노드에 파드가 배정될 수도 있으며, 이 경우 노드가 배정되었더라도 HostIPs는 업데이트되지 않는다.
io.k8s.api.core.v1.PodStatus/initContainerStatuses:
- 69d18288a4854952 A32: 이 파드에 있는 초기화 컨테이너의 상태이다.
  df5267b59c58745d f01558009c40534b A110A6: 재시작할 수 없는 초기화 컨테이너 중 가장 최근에 성공한 컨테이너는 ready = true가 되고, 가장 최근에 시작된 컨테이너에는 startTime이 설정된다.
  4dbaf7ebb8666e0f 0c88d92d4cb61718 A102: 이 목록에는 파드에 속한 컨테이너의 상태만 있어야 하며, 초기화 컨테이너 하나당 상태는 최대 하나여야 한다.
  b622d074963e448c a54d8cc035cd0e42 A23: 다만 이 규칙이 강제되지는 않는다.
  6e97ee2c80087632 8ea2e574fed24d4f A96A61: 존재하지 않는 컨테이너의 상태나 중복된 이름이 목록에 있을 때 여러 쿠버네티스 컴포넌트가 어떻게 동작하는지는 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  56957c8fcc356947 323cde052e1a92bd A82: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/message:
- f503e35bfa67f5a2 A68: 파드가 이 상태가 된 이유를 사람이 읽을 수 있게 자세히 설명한 메시지이다.
io.k8s.api.core.v1.PodStatus/nodeAllocatableResourceClaimStatuses:
- ea16a48cda01353f A3A10A7A4A84AAA6: 노드 할당 가능 리소스 중 DRA 클레임을 통해 이 파드에 할당된 리소스의 상태이다.
  15d8b349ceeabac3 1c2436f19096535e A40A134: 여기에는 현재 v1.Node `status.allocatable`에 보고되는 리소스 중 확장 리소스가 아닌 것이 포함된다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고).
  3ebce6a7110fd1bd 9f0c49a37ca4c9e5 A51: '"cpu", "memory", "ephemeral-storage", hugepages가 그 예이다.'
io.k8s.api.core.v1.PodStatus/nominatedNodeName:
- d5b182ef470a09c9 9A3A137: 이 파드가 노드의 다른 파드를 선점했지만 선점된 파드의 그레이스풀 종료 기간이 끝나기를 기다리느라 바로 스케줄링되지 못할 때만 설정된다.
  090bf4cf6169bc40 5dc53e35ccc8a196 A59: 이 필드가 설정되어도 파드가 해당 노드에 스케줄링된다는 보장은 없다.
  ec3cad1610beba96 98f63fcec06279e8 A72: 다른 노드를 더 일찍 사용할 수 있게 되면 스케줄러가 파드를 그곳에 배치할 수 있다.
  c2d82608a370d38c 74be448c6266fa09 A97: 선점 이후에 우선순위가 더 높은 파드가 생성되면 스케줄러가 이 노드의 리소스를 그 파드에 줄 수도 있다.
  b107d5f960cdef5c af21a78713324044 A35A2A7A24: 따라서 파드가 스케줄링되었을 때 이 필드는 PodSpec.nodeName과 다를 수 있다.
io.k8s.api.core.v1.PodStatus/observedGeneration:
- 32676edc426304bb A70: 값이 있으면 파드 상태를 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  3a80ed9c5bda9836 7640363e55288e2a A2A2A7A9A45: 이 필드를 사용하려면 PodObservedGenerationTracking 기능 게이트를 활성화해야 한다.
- 32676edc426304bb A70: 값이 있으면 파드 상태를 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  d3da51c7c7587a78 0abc4ae801489d3d A17: 알파 필드이다.
  22358e9b8c67ffde a9a110c05f334199 A5A2A7A9A29: 이 필드를 사용하려면 PodObservedGenerationTracking을 활성화해야 한다.
io.k8s.api.core.v1.PodStatus/phase:
- eee83781b2e2f111 A10A37A18: 파드의 단계는 파드가 라이프사이클의 어느 지점에 있는지를 간단하고 개괄적으로 요약한 것이다.
  9b3ed8c598d2a944 397bbd36a952a621 A114: conditions 배열, reason 및 message 필드, 개별 컨테이너 상태 배열에는 더 자세한 파드 상태가 들어 있다.
  13e2438f363d1c35 e6fd5f9baf5d8ad3 A30: 단계의 값은 다음 다섯 가지이다.
- d58f3cb91f9fe3ad A6A25A64: 'Pending: 쿠버네티스 시스템이 파드를 수락했지만 아직 생성되지 않은 컨테이너 이미지가 하나 이상 있다.'
  da4c6b1d62078d91 a587abf6ff8f61ae A103: 스케줄링을 기다리는 시간과 네트워크로 이미지를 다운로드하는 시간도 이 단계에 포함되며, 다운로드는 다소 오래 걸릴 수 있다.
  50ae81abddf285e1 48f5e69ec41a3bb0 A6A60: 'Running: 파드가 노드에 바인딩되었고 모든 컨테이너가 생성되었다.'
  8c6da926f2f8f8db 990f2b1ad33a5402 A70: 하나 이상의 컨테이너가 아직 실행 중이거나 시작 또는 재시작하는 중이다.
  760ac064e4be8a74 19afe746d030a213 A8A64: 'Succeeded: 파드의 모든 컨테이너가 성공적으로 종료되었으며 재시작되지 않는다.'
  5dc17d52c94f789b a67df7d15339d155 A5A78: 'Failed: 파드의 모든 컨테이너가 종료되었고 하나 이상의 컨테이너가 실패로 종료되었다.'
  374164d8046f94f8 655d458e6fcc04c0 A66: 해당 컨테이너는 0이 아닌 상태 코드로 종료되었거나 시스템이 강제로 종료한 것이다.
  df9e2fd5a2fa230d cf7501f7180bec24 A6A101: 'Unknown: 파드의 상태를 가져오지 못한 경우이며, 대개 파드가 있는 호스트와 통신하다 생긴 오류가 원인이다.'
- 27702b35779b9dd5 A69: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-phase'
- e3b3a9159a722229 138: 파드의 모든 컨테이너가 종료되었고 그중 하나 이상이 실패로 종료되었다(종료 코드가 0이 아니거나 시스템이 컨테이너를 중지한 경우).
- 689d9b5d97df6dcd 81: 시스템이 파드를 수락했지만 아직 시작되지 않은 컨테이너가 하나 이상 있다.
  e5b2ed3ec6914cc7 c2f8700970a7147f A79: 노드에 바인딩되기를 기다리는 시간과 호스트로 이미지를 가져오는 시간도 이 단계에 포함된다.
- 582fdbb1bb82c310 66: 파드가 노드에 바인딩되었고 모든 컨테이너가 시작되었다.
  909f68a8849d954b ef9c69584694d059 A64: 하나 이상의 컨테이너가 아직 실행 중이거나 재시작되는 중이다.
- ffb27fe5b343c96f 130: 파드의 모든 컨테이너가 종료 코드 0으로 스스로 종료했으며, 시스템은 그중 어느 컨테이너도 재시작하지 않는다.
- 7e5ba2dcc16994d3 111: 파드의 상태를 가져오지 못한 경우이며, 대개 파드가 있는 호스트와 통신하다 생긴 오류가 원인이다.
  8e76589e5a72e123 317a982ba97d0456 A9A33: '사용 중단: 2015년 이후로 설정되지 않는다(74da3b14b0c0f658b3bb8d2def5094686d0e9095).'
io.k8s.api.core.v1.PodStatus/podIP:
- 0aacee06e52c2ed1 3AA24: 파드에 할당된 IP 주소이다.
  5bfdf1528c2436ae 7653858220f68045 A30: 적어도 클러스터 안에서는 라우팅할 수 있다.
  91df59cd06000ac0 ed0017deaa07e660 A21: 아직 할당되지 않았으면 비어 있다.
io.k8s.api.core.v1.PodStatus/podIPs:
- e2cea6049dc61d3c 3AA9AA26: 파드에 할당된 IP 주소이다.
  46cc533bce2fc6f1 198c204e3b7b56c2 A46AA5: 이 필드를 지정하면 0번째 항목은 podIP 필드와 일치해야 한다.
  b8047bd8bfc0013f 0b8c449ef4984c11 A37AA4AA1: 파드에는 IPv4와 IPv6 값을 각각 최대 1개 할당할 수 있다.
  cf337e4f608fbd06 ec1522a80b782f19 A18AA21: 아직 할당된 IP가 없으면 이 목록은 비어 있다.
io.k8s.api.core.v1.PodStatus/qosClass:
- 80f9044bfc3b5231 A2A8A6AAA57A2A2AAAA20AAA7A78: '리소스 요구 사항에 따라 파드에 지정된 서비스 품질(QoS) 분류이다. 사용 가능한 QoS 클래스는 PodQOSClass 타입을 참고한다. 자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#quality-of-service-classes'
- 1bce15b2bf2d0c9f 5A3A13: BestEffort QoS 클래스이다.
- 8da04213756552bd 5A16: Burstable QoS 클래스이다.
- 298b4dac95c0cd41 5A17: Guaranteed QoS 클래스이다.
io.k8s.api.core.v1.PodStatus/reason:
- 0cd81463bf81320b A5A4A54: 파드가 이 상태가 된 구체적인 이유를 나타내는 짧은 CamelCase 메시지이다.
  1af39498c8320b96 5f63b056514f61cd 2A6: '예: ''Evicted'''
io.k8s.api.core.v1.PodStatus/resize:
- d256c3f545affed0 A46A36A55A7A9A36A2A5A9A2A5A1A7A2A5A53A36A2A5A1A98: '파드의 컨테이너에 요청된 리소스 크기 조정의 상태이다. 대기 중인 리소스 크기 조정이 없으면 비어 있다. 컨테이너 리소스가 변경되면 이 값은 자동으로 "Proposed"로 설정된다. 사용 중단: 크기 조정 상태는 두 파드 컨디션 PodResizePending과 PodResizeInProgress로 옮겨졌다. PodResizePending은 명세에서는 크기가 조정되었지만 Kubelet이 아직 리소스를 할당하지 않은 상태를 나타낸다. PodResizeInProgress는 크기 조정이 진행 중임을 나타내며, 할당된 리소스와 반영이 확인된 리소스가 다른 동안에는 항상 설정되어 있어야 한다.'
- ebac47365eaf6533 A46: 파드의 컨테이너에 요청된 리소스 크기 조정의 상태이다.
  ed14c799ba33cfa3 70e3ae9ce424b68c A36: 대기 중인 리소스 크기 조정이 없으면 비어 있다.
  407414dc1c664464 add9574e978f0cc5 A55A7: 컨테이너 리소스가 변경되면 이 값은 자동으로 "Proposed"로 설정된다.
- fcdb45a86e461e06 A9A36A2A5A9A2A5A1A7: '사용 중단: 크기 조정 상태는 두 파드 컨디션 PodResizePending과 PodResizeInProgress로 옮겨졌다.'
  21c933beafc3665c 0029da6c446f2ed1 A2A5A53A36: PodResizePending은 명세에서는 크기가 조정되었지만 Kubelet이 아직 리소스를 할당하지 않은 상태를 나타낸다.
  36c213b4bddbb8d1 20599e4065d0c861 A2A5A1A98: PodResizeInProgress는 크기 조정이 진행 중임을 나타내며, 할당된 리소스와 반영이 확인된 리소스가 다른 동안에는 항상 설정되어 있어야 한다.
io.k8s.api.core.v1.PodStatus/resources:
- da6377025e610a61 A119A2A3A8: PodSpec.Resources에 파드 수준 요청량이나 한도를 설정한 경우, 파드 수준에서 적용된 컴퓨트 리소스 요청량과 한도이다.
- 8dd7f74a14faa2c2 A119A2A3A141A2A3A8: PodSpec.Resources에 파드 수준 요청량이나 한도를 설정한 경우 파드 수준에서 적용된 컴퓨트 리소스 요청량과 한도이며, pod.spec.overhead를 지정했으면 그 값을 더한 것이다(한도는 0이 아닌 한도에만 더한다. v1.38 미만의 Kubelet은 memory와 hugepages 요청량이 PodSpec.Resources에 설정되어 있으면 그 요청량에서 오버헤드를 누락할 수 있다).
io.k8s.api.core.v1.PodStatus/startTime:
- ebdc2aa62fb94cac AAA47A6: Kubelet이 오브젝트를 인지한 날짜와 시각이며 RFC 3339 형식이다.
  c47165acb3aab15c 3476f1874a148f65 A14A39: Kubelet이 파드의 컨테이너 이미지를 가져오기 전의 시점이다.
io.k8s.api.core.v1.PodStatus/volumeHealth:
- a386e3823bcf9ead 6A57: 파드가 사용 중인 각 볼륨의 헬스 상태이며, 노드가 보고한다.
  372ec331ccef3279 4c5c0999842f628f A33: 파드가 있는 노드의 Kubelet이 채운다.
io.k8s.api.core.v1.PodStatus/volumeStatuses:
- a26a19a6cd2de63f A5A56: 이 파드가 사용하는 개별 볼륨의 상태를 담는다.
  9b70a7296550aaec e84566241cb585a0 A39AAAA5A7A6A3A4A8A17: 알파 필드이며 CSIVolumeHealth 또는 DynamicNodeLocalEphemeralVolumes 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodTemplate:
- 61887949e47e7827 A2A58: 파드템플릿(PodTemplate)은 미리 정의한 파드의 복사본을 생성하는 데 사용하는 템플릿이다.
io.k8s.api.core.v1.PodTemplate/template:
- 1760e9166315bea5 A57: 이 파드템플릿으로 생성할 파드를 정의한다.
  19f372df06c301f9 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.PodTemplateList/items:
- 7cf6a48b6f81dea7 A17: 파드템플릿 목록이다.
io.k8s.api.core.v1.PodTemplateSpec:
- 3a85752c854f52fd A2A7A57: 템플릿으로 생성하는 파드에 들어가야 할 데이터를 정의한다.
io.k8s.api.core.v1.PodTemplateSpec/metadata:
- 58f15de311e2130c A22: 표준 오브젝트 메타데이터이다.
  37496b166afb351d 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
- c891b233fee76839 36: 표준 오브젝트 메타데이터이다.
  152dee380df2741a 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.core.v1.PodVolumeHealth:
- 04f6fb5746d1b9b5 A2A5A63AAA23: 파드가 사용하는 볼륨의 헬스 정보로, CSI 노드 플러그인이 Kubelet을 통해 보고한다.
io.k8s.api.core.v1.PodVolumeHealth/healthConditions:
- 14064a0e15f34ec8 50AAA33: CSI 노드 플러그인이 이 노드에서 해당 볼륨에 관해 보고한 비정상 컨디션의 집합이다.
  06d7139590ca46be 96af74948b026d28 A28: 컨디션은 최대 16개까지 보고할 수 있다.
io.k8s.api.core.v1.PodVolumeHealth/name:
- 0274dff6cfa49420 34: pod.spec.volumes의 항목 중 하나와 일치하는 이름이다.
io.k8s.api.core.v1.PodVolumeStatus:
- e363f3e8766d9861 A2A5A54: 파드가 사용하는 개별 볼륨의 상태를 나타낸다.
io.k8s.api.core.v1.PodVolumeStatus/healthStatus:
- 80ecb875a6c98ab5 6A32AAA36: 파드가 있는 노드에서 CSI 노드 플러그인이 보고한 이 볼륨의 헬스 상태를 담는다.
  66e969e050bda42c 27446f185bb47894 A20: Kubelet이 채운다.
  a48df6dc68c4ebfb 74c29b0cca9b0367 A39AAAA5A16: 알파 필드이며 CSIVolumeHealth 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodVolumeStatus/hostPhase:
- 0276cdb86418bca8 4A53A6A3A6A9: 볼륨의 호스트 수준 준비 단계(Pending, HostMounted, Unmounting)를 나타낸다.
  d52578b78645867d b7d60b6e77889f58 A85A22A10: 현재는 동적 업데이트가 지원되는 노드 로컬 임시 볼륨 타입(configMap, secret, projected, emptyDir, image)에만 채워진다.
  fe9baaa2ddeaec72 c6066c044fdaf98e A39A6A3A4A8A17: 알파 필드이며 DynamicNodeLocalEphemeralVolumes 기능 게이트를 활성화해야 한다.
- 33f7ffa9652edf0f 13A5A74A5A4A1A4: VolumeManager가 노드 호스트에서 볼륨을 성공적으로 준비하고 마운트했음을 나타낸다(ActualStateOfWorld에 준비된 것으로 표시됨).
- 640a5f4b671b2364 39A3A59A5A6: 볼륨이 pod.Spec.Volumes에 추가되었으며, 노드 할당이나 VolumeManager의 호스트 준비/마운트를 기다리고 있음을 나타낸다.
- 954f3119bc9099ff 55A9A95: Kubelet이 볼륨 제거를 받아들여 할당에 반영했으며, 볼륨을 참조하는 제거된 컨테이너가 모두 종료되기를 기다리고 호스트 마운트를 해제하는 중임을 나타낸다.
io.k8s.api.core.v1.PodVolumeStatus/name:
- bc36d5ffa2b3e1f1 100: pod.spec.volumes의 항목 중 하나와 일치하는 이름이거나, 동적으로 제거되었지만 노드에서 아직 마운트 해제 중인 볼륨의 이름이다.
io.k8s.api.core.v1.PortStatus:
- 621fad98fdd32446 A3A46: 서비스 포트의 오류 상태를 나타낸다.
io.k8s.api.core.v1.PortStatus/error:
- f0af9fc49ea3a687 A42A50: 서비스 포트의 문제를 기록한다. 오류 형식은 다음 규칙을 따라야 한다.
io.k8s.api.core.v1.PortStatus/port:
- 0417d5bbd79ad59c A61: 여기에 상태가 기록되는 서비스 포트의 번호이다.
io.k8s.api.core.v1.PortStatus/protocol:
- aa1b140f59a7a8d6 A63A20AAAAAAAAAA: 여기에 상태가 기록되는 서비스 포트의 프로토콜이다. 지원하는 값은 "TCP", "UDP", "SCTP"이다.
io.k8s.api.core.v1.PortworxVolumeSource:
- 5b5fdd3c548f93cb A7A5A16A21: Portworx 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.PortworxVolumeSource/fsType:
- f8ed008fdd3867a2 1AA37A53A7A37: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs". 지정하지 않으면 "ext4"로 간주한다.'
io.k8s.api.core.v1.PortworxVolumeSource/volumeID:
- 8a5c91b3b2a08fc6 6AA19A13: Portworx 볼륨을 고유하게 식별한다.
io.k8s.api.core.v1.PreferredSchedulingTerm:
- e377923b9cc3509c A74: 비어 있는 선호 스케줄링 조건은 모든 오브젝트와 일치하며 가중치는 0으로 간주된다(즉, 아무 효과가 없다).
  70fe01f77c5706fc aa5157332b5e5e08 A56: null인 선호 스케줄링 조건은 어떤 오브젝트와도 일치하지 않는다(즉, 역시 아무 효과가 없다).
io.k8s.api.core.v1.PreferredSchedulingTerm/preference:
- e2f7085998dff719 A52: 해당 가중치가 적용되는 노드 셀렉터 조건이다.
- ac2daa9c2cd8d016 65: 해당 가중치가 적용되는 노드 셀렉터 조건이다.
io.k8s.api.core.v1.PreferredSchedulingTerm/weight:
- b2e4282fed7373ba A47A7A13: 해당 nodeSelectorTerm과 일치할 때 부여되는 가중치이며, 범위는 1에서 100까지이다.
- 2e1e45a5d2edd502 59A7A13: 해당 nodeSelectorTerm과 일치할 때 부여되는 가중치이며, 범위는 1에서 100까지이다.
io.k8s.api.core.v1.Probe:
- 46231eb4a3f6d8fb A105: 컨테이너가 살아 있는지 또는 트래픽을 받을 준비가 되었는지 판단하기 위해 수행하는 헬스 체크를 나타낸다.
io.k8s.api.core.v1.Probe/exec:
- d5f083850adb7f1c A43: 컨테이너에서 실행할 명령을 지정한다.
io.k8s.api.core.v1.Probe/failureThreshold:
- 012c1ea498e1e4ee A76: 성공했던 프로브를 실패로 간주하는 데 필요한 최소 연속 실패 횟수이다.
  f59a7424424dcb26 61f3e9e5a73c5aae A9: 기본값은 3이다.
  12cc937833f2efea 61b0297dd70d2286 A13: 최솟값은 1이다.
- b44677fb69ea8fd2 7A90: 성공했던 프로브를 실패로 간주하는 데 필요한 최소 연속 실패 횟수이다.
  7153f735c2fda893 61f3e9e5a73c5aae A9: 기본값은 3이다.
  30f5f8ca1c75f21d 61b0297dd70d2286 A13: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/grpc:
- ae7d168a83983478 AAAA10AAAAA5A4A6: GRPC HealthCheckRequest를 지정한다.
io.k8s.api.core.v1.Probe/httpGet:
- ce925e6c512cc931 AAAAA13AAAAAAA16: 수행할 HTTP GET 요청을 지정한다.
io.k8s.api.core.v1.Probe/initialDelaySeconds:
- 37526ce7980f9208 A73: 컨테이너가 시작된 후 활성 프로브가 시작되기까지의 시간(초)이다.
  6e68ae876e819c97 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 62a916689c78171a 7A4A85: 컨테이너가 시작된 후 활성 프로브가 시작되기까지의 시간(초)이다.
  706fc6b2a2721a82 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Probe/periodSeconds:
- 251d7eb7539d8742 A33: 프로브를 수행하는 주기(초)이다.
  d93c52d265524d9a 4a875f55e8c1d148 A15: 기본값은 10초이다.
  ff70e37e0c624c9e 61b0297dd70d2286 A13: 최솟값은 1이다.
- 669b87cd1c77a035 6A42: 프로브를 수행하는 주기(초)이다.
  6afb577facb1cabd 4a875f55e8c1d148 A15: 기본값은 10초이다.
  996ab8f6daef8197 61b0297dd70d2286 A13: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/successThreshold:
- 79cc17fba70b0784 A78: 실패했던 프로브를 성공으로 간주하는 데 필요한 최소 연속 성공 횟수이다.
  73610c679d4a30f1 0b370f0837de1e0a A9: 기본값은 1이다.
  b1c5eb31c721aa19 d9ad30b2d09b1208 A26: 활성 프로브와 스타트업 프로브에서는 1이어야 한다.
  e46fb19218281f57 61b0297dd70d2286 A13: 최솟값은 1이다.
- c1532b947191a2ed 7A92: 실패했던 프로브를 성공으로 간주하는 데 필요한 최소 연속 성공 횟수이다.
  a57f3a80d3d80bfb 0b370f0837de1e0a A9: 기본값은 1이다.
  ba339e46f10ac509 d9ad30b2d09b1208 A26: 활성 프로브와 스타트업 프로브에서는 1이어야 한다.
  75e7c150c687076f 61b0297dd70d2286 A13: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/tcpSocket:
- 64ee5f6a9b2f549e AAAA28AAA4: TCP 포트 연결을 지정한다.
io.k8s.api.core.v1.Probe/terminationGracePeriodSeconds:
- fd0859d7f4b3543b A72: 프로브가 실패했을 때 파드가 그레이스풀하게 종료되는 데 필요한 기간(초)이며 선택 사항이다.
  5bd746e51910f28c 4c7d8aeffaafaf04 A150: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  6478276cff517d8d afe8fd39e9c8959a A57: 이 값은 프로세스의 정리 작업에 걸릴 것으로 예상되는 시간보다 길게 설정한다.
  456eac39ac26e500 3972ad94defb3b31 A33A4A5A16: 이 값이 nil이면 파드의 terminationGracePeriodSeconds가 사용된다.
  ba26712938f9ca67 998ff9da2b119353 A54: 그렇지 않으면 이 값이 파드 명세에 지정한 값보다 우선한다.
  8e40ccec37bb9834 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  7401f558ea022c55 bf073d3e2e0128f3 A74: 0이면 kill 시그널로 즉시 중지한다(종료 절차를 수행할 기회가 없다).
  24ff93260bacc79a 94cf8375d96ff73c A34A4A10A4A16: 베타 필드이며 ProbeTerminationGracePeriod 기능 게이트를 활성화해야 한다.
  01870b2da3621e0a 61b0297dd70d2286 A13: 최솟값은 1이다.
  bc2a59fc814f55f8 dce5845b64db6f4c 15A4A5A19: 설정하지 않으면 spec.terminationGracePeriodSeconds가 사용된다.
- 8efb214dbaa9672b 11A4A5A84: 프로브가 실패했을 때 파드가 그레이스풀하게 종료되는 데 필요한 기간(초)이며 선택 사항이다.
  c28ffd0abc68c519 4c7d8aeffaafaf04 A150: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  582ee7ea3840eeca afe8fd39e9c8959a A57: 이 값은 프로세스의 정리 작업에 걸릴 것으로 예상되는 시간보다 길게 설정한다.
  d2206ed151cddd30 3972ad94defb3b31 A33A4A5A16: 이 값이 nil이면 파드의 terminationGracePeriodSeconds가 사용된다.
  8eda47e59f38ec1f 998ff9da2b119353 A54: 그렇지 않으면 이 값이 파드 명세에 지정한 값보다 우선한다.
  612a8c785efb8137 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  bf2fab7bb835ef84 bf073d3e2e0128f3 A74: 0이면 kill 시그널로 즉시 중지한다(종료 절차를 수행할 기회가 없다).
  be2f0e4de18f319c 94cf8375d96ff73c A34A4A10A4A16: 베타 필드이며 ProbeTerminationGracePeriod 기능 게이트를 활성화해야 한다.
  943070e0a2408efd 61b0297dd70d2286 A13: 최솟값은 1이다.
  6fe7d40851f4ed7e dce5845b64db6f4c 15A4A5A19: 설정하지 않으면 spec.terminationGracePeriodSeconds가 사용된다.
io.k8s.api.core.v1.Probe/timeoutSeconds:
- 548c06f818529391 A40: 프로브가 타임아웃되기까지의 시간(초)이다.
  6d211f15225fa255 723330defc2f66d0 A15: 기본값은 1초이다.
  6b4d00513ec1605a 61b0297dd70d2286 A13: 최솟값은 1이다.
  8e7cd80bb91e6a88 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 80a706183e1d9626 7A52: 프로브가 타임아웃되기까지의 시간(초)이다.
  03b45057057aacee 723330defc2f66d0 A15: 기본값은 1초이다.
  da7c0427c5db04be 61b0297dd70d2286 A13: 최솟값은 1이다.
  f50db24cfd6a9408 33512e53f46ab66f A76: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.ProjectedVolumeSource:
- 286c5cd273f0313f A31: 프로젝티드 볼륨 소스를 나타낸다.
io.k8s.api.core.v1.ProjectedVolumeSource/defaultMode:
- 803f99943487b483 7A60: 생성되는 파일의 기본 권한을 설정하는 모드 비트이다.
  3ea836df1bce92db 35cc91b819e96597 A52: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  2a32192f8749eb9e 5273ea850a4581df AAAA32AAAA32: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  cd7edcc82650b60f c2fb94deb0e576b9 A50: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  9581fbffcd8d79c3 cf88f3d682df95c3 A63A37: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.ProjectedVolumeSource/sources:
- 89f9b14317146279 35: 볼륨 프로젝션 목록이다.
  530d275ef366ca8e 31354f1b84fa904e A34: 이 목록의 각 항목은 소스 하나를 처리한다.
io.k8s.api.core.v1.QuobyteVolumeSource:
- 6648d2b6d2399b5f A10A37: 파드의 수명 동안 유지되는 Quobyte 마운트를 나타낸다.
  ccb6b896d1e04651 7cd8d0636005612d A46AAA14: Quobyte 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.QuobyteVolumeSource/group:
- 079af5b801c5aab9 24A15: 볼륨 접근 권한을 매핑할 그룹이다. 기본적으로는 그룹이 없다.
io.k8s.api.core.v1.QuobyteVolumeSource/readOnly:
- 59862a04150f1bab 4A19A46: true로 설정하면 Quobyte 볼륨이 항상 읽기 전용으로 마운트된다.
  badf86a03e7a1bef 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.api.core.v1.QuobyteVolumeSource/registry:
- 639fdda25b3aed48 35A6A123: 볼륨의 중앙 레지스트리 역할을 하는 Quobyte 레지스트리 서비스이며, host:port 형식의 문자열로 하나 이상 지정한다(여러 개이면 쉼표로 구분한다).
io.k8s.api.core.v1.QuobyteVolumeSource/tenant:
- eca323db176e0dbb 20A17A6A29A34: 백엔드에서 해당 Quobyte 볼륨을 소유하는 테넌트이다. 동적으로 프로비저닝된 Quobyte 볼륨에 사용되며, 값은 플러그인이 설정한다.
io.k8s.api.core.v1.QuobyteVolumeSource/user:
- aa929b8697abb6e3 23A27: 볼륨 접근 권한을 매핑할 사용자이다. 기본값은 서비스어카운트 사용자이다.
io.k8s.api.core.v1.QuobyteVolumeSource/volume:
- b52133ad106a60f3 45A18: 이미 생성된 Quobyte 볼륨을 이름으로 참조하는 문자열이다.
io.k8s.api.core.v1.RBDPersistentVolumeSource:
- bb60fb501fe31de1 A10A4A4A36: 파드의 수명 동안 유지되는 Rados 블록 디바이스 마운트를 나타낸다.
  aaeb0925217e7deb 873daa73407809df AAA36AAA14: RBD 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.RBDPersistentVolumeSource/fsType:
- 444d6f5026354051 2A51: 마운트할 볼륨의 파일시스템 타입이다.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: '팁: 호스트 운영 체제가 해당 파일시스템 타입을 지원하는지 확인한다.'
  accba40caf0eabec d41e6e42b206d07b A17: '예: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: 지정하지 않으면 "ext4"로 간주한다.
  b0184e0e91179740 111c959632b3db73 A53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#rbd'
io.k8s.api.core.v1.RBDPersistentVolumeSource/image:
- f9e754b5ce6235f4 24: rados 이미지 이름이다.
  7b752dbcd5516fb0 b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/keyring:
- 0085db99d9971d65 28AAAA3: RBDUser의 키링 경로이다.
  0d59f903953625af 7abb3644d35e9fc2 A22: 기본값은 /etc/ceph/keyring이다.
  d347942d67176404 b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/monitors:
- 90012b587cae8077 23A11: Ceph 모니터의 모음이다.
  e46307fc0941e94c b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/pool:
- 61a937eaaf95b40b 22: rados 풀 이름이다.
  842cc0c9d9acafb8 932e4d79f361ffa6 A11: 기본값은 rbd이다.
  1bebded516d96014 b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: true로 설정하면 VolumeMounts에도 ReadOnly 설정이 강제로 적용된다.
  79b69a92f00aa061 091922e67c5d0453 A14: 기본값은 false이다.
  d317c070eaad0dff b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/secretRef:
- afab2cb35d3a66b0 6A36AAAA3: RBDUser의 인증 시크릿 이름이다.
  8199b691272b23da 02b5fa3e9b3ba1f3 A25: 지정하면 keyring보다 우선한다.
  c47396d1623a8d8a af584b723f7d30ba A11: 기본값은 nil이다.
  caa986b70688cc20 b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/user:
- b4a93cf914c446a0 22: rados 사용자 이름이다.
  872ee3f0669dae9b 228f484b0251ed95 A13: 기본값은 admin이다.
  586ddbaf9939b62b b8e68a98a6a47bc1 A34AAAAAA12: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.ReplicationController:
- cbffc65a8d08ed29 A10A59: 레플리케이션컨트롤러(ReplicationController)의 구성을 나타낸다.
io.k8s.api.core.v1.ReplicationController/metadata:
- 5e7d740297ee432f A4A8A10A49A38: 레플리케이션컨트롤러의 레이블이 비어 있으면, 관리하는 파드와 같은 레이블이 기본값으로 설정된다.
io.k8s.api.core.v1.ReplicationController/spec:
- 25a07ad089e20d4d A72: 레플리케이션컨트롤러의 의도한 동작을 정의한 명세이다.
  b8016bd7bb6bc3fa 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationController/status:
- 66b2aa1185d61216 A62: 가장 최근에 관측한 레플리케이션컨트롤러의 상태이다.
  d533afd044092d15 00ff8fa043eac153 A39: 이 데이터에는 최신 상태가 다소 늦게 반영될 수 있다.
  a46b9741e8eb5947 f0fa8bd598cf121e A19: 시스템이 채운다.
  292d119edcebb889 4fed3970dcc0d31d A7: 읽기 전용이다.
  81cdf8d778100a55 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationControllerCondition:
- 5e9bbf68b47ee0d1 A10A9A64: 특정 시점의 레플리케이션컨트롤러 상태를 나타낸다.
io.k8s.api.core.v1.ReplicationControllerCondition/type:
- c86240314fe438c6 A35: 레플리케이션컨트롤러 컨디션의 타입이다.
- 106478b6a6ee861c 45: 레플리케이션컨트롤러 컨디션의 타입이다.
io.k8s.api.core.v1.ReplicationControllerList:
- b0d2f9657bf5d609 A10A9A40: 레플리케이션컨트롤러 목록이다.
io.k8s.api.core.v1.ReplicationControllerList/items:
- 94f23bbb0cf2fdb2 A27: 레플리케이션컨트롤러 목록이다.
  4067f230c454bc7c 490dd5e4f94bf7d2 A77: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec:
- c217d3ec5e96210a A10A9A45: 레플리케이션컨트롤러의 명세이다.
io.k8s.api.core.v1.ReplicationControllerSpec/replicas:
- aa51cf8bab7b5fe9 A35: 의도한 레플리카 수이다.
  292af194a4e74207 55096383b11f2b16 A59: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  506396ffff13dbe2 0b370f0837de1e0a A9: 기본값은 1이다.
  2cfd19128bb6dbc1 753b5d4c264e7272 A105: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec/selector:
- c916edce833ea4bd A46A12: 파드를 선택하는 레이블 쿼리로, 선택된 파드 수가 Replicas와 일치해야 한다.
  684bc6da43749b1a bbdac7bfc9965cb9 A1A50A10: 비어 있으면 기본값은 파드 템플릿의 레이블이다.
  41b3f2e29edfb52a ed5a7b0b6bb76b6a A104A10: 레이블 키와 값이 여기에 지정한 것과 일치하는 파드만 이 레플리케이션컨트롤러의 제어를 받으며, 비어 있으면 파드 템플릿의 레이블이 기본값으로 설정된다.
  afa4126317a06c1a 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.core.v1.ReplicationControllerSpec/template:
- aa99eb8b66195488 A87: 레플리카 부족이 감지되면 생성할 파드를 정의하는 오브젝트이다.
  23390eb57e162a1b 56b0277a71f11c32 A23A7A2: TemplateRef보다 우선한다.
  9b527160011bd4b2 b1cf055c4386493a A32A12A5: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
  065457caad548708 40c763349b52f946 A88: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.core.v1.ReplicationControllerStatus:
- 3e7adb049b59377d A10A9A55: 레플리케이션컨트롤러의 현재 상태를 나타낸다.
io.k8s.api.core.v1.ReplicationControllerStatus/availableReplicas:
- f3a98a5e18b02f3b A45A4A34: 이 레플리케이션컨트롤러의 사용 가능한(minReadySeconds 이상 준비 상태인) 레플리카 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/conditions:
- 4435930e4a8ba2fc A76: 레플리케이션컨트롤러의 현재 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.core.v1.ReplicationControllerStatus/fullyLabeledReplicas:
- 876483a68a2c2c07 A87: 레이블이 레플리케이션컨트롤러의 파드 템플릿 레이블과 일치하는 파드 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/observedGeneration:
- 142a2847f917e095 A7A76: 가장 최근에 관측한 레플리케이션컨트롤러의 세대이다.
io.k8s.api.core.v1.ReplicationControllerStatus/readyReplicas:
- 821d31424f500045 A51: 이 레플리케이션컨트롤러의 준비된 레플리카 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/replicas:
- 8de7e31a18e9352f A48: 가장 최근에 관측한 레플리카 수이다.
  f6087b0188a21404 753b5d4c264e7272 A105: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ResourceClaim:
- 6068ec8a44ba9b81 A7A24A2A3A7A5: PodSpec.ResourceClaims의 항목 하나를 참조한다.
io.k8s.api.core.v1.ResourceClaim/name:
- 6d62ca31781d75f3 A46A10A22: 이 필드를 사용하는 파드의 pod.spec.resourceClaims 항목 중 하나와 이름이 일치해야 한다.
  8eea4a3f4add52f7 fb341f328d28225a A43: 해당 리소스를 컨테이너 안에서 사용할 수 있게 한다.
io.k8s.api.core.v1.ResourceClaim/request:
- 1c78eb73efa4098f A52: 참조하는 클레임에 정의된 요청의 이름이다.
  431618c3c20257c8 b5a13045e25f182d A78: 비어 있으면 클레임 전체를 사용할 수 있고, 그렇지 않으면 이 요청의 결과만 사용할 수 있다.
io.k8s.api.core.v1.ResourceFieldSelector:
- afbac55248c82991 A7A4A64: 컨테이너 리소스(cpu, memory)와 그 출력 형식을 나타낸다.
io.k8s.api.core.v1.ResourceFieldSelector/containerName:
- 851cf884eeca9f06 A48: 컨테이너 이름이며, 볼륨에는 필수이고 환경 변수에는 선택 사항이다.
- e7724a356494043e 9A62: 컨테이너 이름이며, 볼륨에는 필수이고 환경 변수에는 선택 사항이다.
io.k8s.api.core.v1.ResourceFieldSelector/divisor:
- 0160ca1d8308abd5 A54: 노출되는 리소스의 출력 형식을 지정하며 기본값은 "1"이다.
- 2dd2d763a613a399 70: 컨테이너의 리소스 값을 환산하는 방법을 나타내며 선택 사항이다.
  b718cf7ff07bce9b 57ad5fa9a4dea1bb A48: 설정하지 않거나 0이면 리소스 값을 환산하지 않는다(divisor를 1로 취급한다).
io.k8s.api.core.v1.ResourceFieldSelector/resource:
- 38885460c1657203 A23: '필수: 선택할 리소스이다.'
- d2e0f6cc0990c878 29: 선택할 리소스이다.
io.k8s.api.core.v1.ResourceHealth:
- d5f2e7519a6ad65a A7A35: 리소스의 헬스 상태를 나타낸다.
  c33db53934ae0ff4 87516598d13eb6bd A36: 최신 디바이스 헬스 정보를 담는다.
  9de1ab2fac5da754 1d93b1b718dee7ce A12AAA12: KEP(https://kep.k8s.io/4680)의 일부이다.
io.k8s.api.core.v1.ResourceHealth/health:
- 4ee5fa54538b0803 A18: 리소스의 헬스 상태이다.
  440dddae7b67c5d9 ab6bdbdb142b5b49 10: 다음 중 하나이다.
- f71963b0caea73cd A22: 'Healthy: 정상적으로 동작한다.'
- 4d4b4094a377f130 A25: 'Unhealthy: 비정상으로 보고되었다.'
  4da9898ec118d981 89351de65a27b58a A105: 아직 일시적인 문제와 영구적인 문제를 구분할 방법이 없으므로 일시적인 헬스 문제로 간주한다.
- 52ce1346a9eae116 A6A26: 'Unknown: 상태를 판단할 수 없다.'
  014e94b37c6776f4 ee166855a4fd441d A9A5A49: 예를 들어 디바이스 플러그인의 등록이 해제된 후 다시 등록되지 않은 경우이다.
- e309d8b34cfbbb15 A30A10A8A5: 앞으로 PermanentlyUnhealthy 상태를 도입할 수도 있다.
io.k8s.api.core.v1.ResourceHealth/message:
- 0d8184908f432658 A37A7AAA27: 'Health 값에 관한 부연 설명으로, 사람이 읽을 수 있는 형식이다(예: "ECC error count exceeded threshold").'
  f1f299536a9b4998 bfe41a9c23fafa67 A35A7A5A5A20AAA39: ResourceHealthStatusMessage가 활성화되어 있고 DRA 플러그인이 메시지를 반환하면 Kubelet이 채우며, 그렇지 않으면 null이다.
io.k8s.api.core.v1.ResourceHealth/resourceID:
- 20ce1bb328fc6013 A7AA34: 리소스의 고유 식별자이다.
  7c231cb64b10878f 7de54fffad5726e2 A5A7AA22: 자세한 내용은 ResourceID 타입을 참고한다.
io.k8s.api.core.v1.ResourceQuota:
- 4b33b74f7a080fcb A7A54: 리소스쿼터(ResourceQuota)는 네임스페이스별로 총사용량을 제한하는 쿼터를 설정한다.
io.k8s.api.core.v1.ResourceQuota/spec:
- 894844f4b5b1b868 A25: 의도한 쿼터를 정의한다.
  ef4b3576aa6fd6cb 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuota/status:
- 96dc3dbe9ebaa445 A52: 실제로 적용되는 쿼터와 현재 사용량을 나타낸다.
  f761f63da5ad5486 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuotaList/items:
- 9bb6b27875deeaeb A13A7A11: 리소스쿼터 오브젝트 목록이다.
  3db11d0fbd7b8fc4 2fef739e6f0a34bb A56: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec:
- a95cbc73b920eb1f A7A4A42A4: 쿼터에 적용하려는 하드 한도를 정의한다.
io.k8s.api.core.v1.ResourceQuotaSpec/hard:
- ddc78dc0420a424e 51: 이름으로 지정한 리소스별로 적용하려는 하드 한도의 집합이다.
  2a84aa1ffc776313 2fef739e6f0a34bb A56: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec/scopeSelector:
- d5db606b9cd6e317 5A98A4A7A38: scopes와 마찬가지로 쿼터의 추적 대상이 되려면 오브젝트가 충족해야 하는 필터의 모음이지만, ScopeSelectorOperator와 가능한 값을 조합하여 표현한다.
  a9815734671be351 fc87278709928d66 A28AAA5A37: scopes와 scopeSelector(명세에 지정한 경우)를 모두 충족하는 리소스만 일치하는 것으로 본다.
io.k8s.api.core.v1.ResourceQuotaSpec/scopes:
- cf223a74ce764ca9 A57: 쿼터의 추적 대상이 되려면 오브젝트가 충족해야 하는 필터의 모음이다.
  e4d31ad00294d0e8 c971f3aa3f8870dd A38: 지정하지 않으면 쿼터가 모든 오브젝트에 적용된다.
- 13289f42911efbe4 66: 쿼터의 추적 대상이 되려면 오브젝트가 충족해야 하는 필터의 모음이다.
  35bfdd2598b9b8af c971f3aa3f8870dd A38: 지정하지 않으면 쿼터가 모든 오브젝트에 적용된다.
io.k8s.api.core.v1.ResourceQuotaStatus:
- 435e348732a49e64 A7A4A47: 적용되는 하드 한도와 관측된 사용량을 나타낸다.
io.k8s.api.core.v1.ResourceQuotaStatus/hard:
- cc183578c5caab3f A51: 이름으로 지정한 리소스별로 적용 중인 하드 한도의 집합이다.
  eefba21f9d58e749 2fef739e6f0a34bb A56: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaStatus/used:
- 6449bfa260b3d617 A60: 네임스페이스에서 현재 관측된 리소스의 총사용량이다.
io.k8s.api.core.v1.ResourceRequirements:
- c6d22c3519756386 A7A50: 컴퓨트 리소스 요구 사항을 나타낸다.
io.k8s.api.core.v1.ResourceRequirements/claims:
- ee5bb33bef5a513d A50A31: spec.resourceClaims에 정의된 리소스 중 이 컨테이너가 사용하는 리소스의 이름을 나열한다.
- 19b9da9dafc7608c A20A6A7A20: 이 필드를 사용하려면 DynamicResourceAllocation 기능 게이트가 필요하다.
- b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  e722df32baf4c0e6 e57a41c991111284 A26: 컨테이너에만 설정할 수 있다.
io.k8s.api.core.v1.ResourceRequirements/limits:
- 7826ce06225a1189 56: 허용되는 컴퓨트 리소스의 최대량이다.
  cce138de8386aa1a b6668732f73c49b9 A26: Kubelet이 cgroup으로 한도를 강제하는 방식은 다음과 같다.
- 2dbbca250eff44ec 56: 'cpu와 memory: 한도가 0이면 한도를 지정하지 않은 것과 같게 취급한다.'
  97bc5cd2e408a901 6997d8e668d07511 A67: 컨테이너와 파드 어느 쪽에도 한도를 지정하지 않으면 해당 리소스는 제한되지 않는다.
- f386ef540c47e494 53: 'hugepages: 한도를 지정하지 않으면 한도가 0인 것과 같게 취급한다.'
  e195fa7c4ce7996e 4ffac0ade1d88288 A77: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.ResourceStatus:
- e3c6b1618f13f3ff A7A53A2: 파드에 할당된 리소스 하나의 상태이다.
io.k8s.api.core.v1.ResourceStatus/name:
- 3469eb449e9c65cd A16: 리소스의 이름이다.
  b95178a591cabce8 967bfe9fc62fe133 A37AAA44: 파드 안에서 고유해야 하며, DRA 리소스가 아닌 경우 파드 명세의 리소스 중 하나와 일치해야 한다.
  3e23b84150731ff2 cd52b5459e791f24 A2AAA44: DRA 리소스의 경우 값은 "claim:<claim_name>/<request>"여야 한다.
  e29d8ee3a2d0297d ee821f057f61510b A98: 컨테이너의 상태로 보고할 때는 "claim_name"과 "request"가 이 컨테이너의 클레임 중 하나와 일치해야 한다.
- 3469eb449e9c65cd A16: 리소스의 이름이다.
  b95178a591cabce8 967bfe9fc62fe133 A37AAA44: 파드 안에서 고유해야 하며, DRA 리소스가 아닌 경우 파드 명세의 리소스 중 하나와 일치해야 한다.
  ff920874e55186c1 67616174dabafe36 A2AAA142: DRA 리소스의 경우 값은 container.resources.claims[*].request가 설정되어 있으면 "claim:<claim_name>/<request>", container.resources.claims[*].request가 비어 있으면 "claim:<claim_name>"이어야 한다.
  5b62cf17de7ccf70 e9ff5c2a99fa77d5 A2AAA110A7A4A5: DRA 기반 확장 리소스의 경우 클레임 이름과 요청 이름이 pod.status.extendedResourceClaimStatus에 기록되어 있으면 "claim:<claim_name>/<request>"를 사용한다.
  4841595f5516d5df ee821f057f61510b A98: 컨테이너의 상태로 보고할 때는 "claim_name"과 "request"가 이 컨테이너의 클레임 중 하나와 일치해야 한다.
io.k8s.api.core.v1.ResourceStatus/resources:
- 49a0756e67e78792 A26: 리소스별 헬스 상태를 중복 없이 나열한 목록이다.
  a10613fb4ce03c02 5afe22a50c8019c4 A43AA12: 목록의 각 요소는 고유한 리소스 ID와 그 헬스 상태를 담는다.
  31cc1dee9dfeed48 50e813c27e0af258 A26A10AA45A7A3: 리소스 ID는 적어도 파드가 존재하는 동안에는 노드에서 파드에 할당된 리소스를 고유하게 식별해야 한다.
  3143a5d9debbb9d1 7f0e36f8eb605925 A6A11A38AA32: 같은 노드의 다른 파드가 같은 리소스 ID로 상태를 보고하면, 그 리소스는 두 파드가 공유하는 동일한 리소스여야 한다.
  8c63dbc239f5145f 6f7452ec817f2232 A2A7AA54: 유스케이스별 구체적인 형식은 ResourceID 타입 정의를 참고한다.
- 6bd7b9a5b5a700bf 41: 리소스별 헬스 상태를 중복 없이 나열한 목록이다.
  4c8a89cd45b1efb8 5afe22a50c8019c4 A43AA12: 목록의 각 요소는 고유한 리소스 ID와 그 헬스 상태를 담는다.
  e9739cf75822600e 50e813c27e0af258 A26A10AA45A7A3: 리소스 ID는 적어도 파드가 존재하는 동안에는 노드에서 파드에 할당된 리소스를 고유하게 식별해야 한다.
  3066648b11c69a01 7f0e36f8eb605925 A6A11A38AA32: 같은 노드의 다른 파드가 같은 리소스 ID로 상태를 보고하면, 그 리소스는 두 파드가 공유하는 동일한 리소스여야 한다.
  0ac7b21a6c832d29 6f7452ec817f2232 A2A7AA54: 유스케이스별 구체적인 형식은 ResourceID 타입 정의를 참고한다.
io.k8s.api.core.v1.SELinuxOptions:
- 45fc27b5d9ce13a6 AAA4A43: 컨테이너에 적용할 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/level:
- 1e65ed364f92693c A6AAA39: 컨테이너에 적용되는 SELinux 수준 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/role:
- 440937366b42975b A6AAA38: 컨테이너에 적용되는 SELinux 롤 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/type:
- be4924523474af6e A6AAA38: 컨테이너에 적용되는 SELinux 타입 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/user:
- f6900608d63a6c7c A6AAA38: 컨테이너에 적용되는 SELinux 사용자 레이블이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource:
- 15a0b6ba44a1f906 A4AAA9A5A26A4AA6: ScaleIO 퍼시스턴트볼륨을 나타낸다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/fsType:
- 45768ea90c6e56d6 2A29A53A11A11: '마운트할 파일시스템 타입이다. 호스트 운영 체제가 지원하는 파일시스템 타입이어야 한다. 예: "ext4", "xfs", "ntfs". 기본값은 "xfs"이다.'
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/gateway:
- a7eb9701293b6c8a 28A4AAAAAA6: ScaleIO API 게이트웨이의 호스트 주소이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/protectionDomain:
- 072e65ff2d412751 10A19A4AAA9A28: 구성한 스토리지가 속한 ScaleIO 보호 도메인 이름이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/secretRef:
- d2b61e666e1f66bb 6A26A4AA32: ScaleIO 사용자 정보 등 민감한 정보가 담긴 시크릿을 참조한다.
  93999e90d4826951 3f86857a3a4bfecc A18A21: 지정하지 않으면 로그인 작업이 실패한다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/sslEnabled:
- e94da605e4142e49 3A30AAA17A18: 게이트웨이와의 SSL 통신을 활성화하거나 비활성화하는 플래그이며 기본값은 false이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storageMode:
- ee67ee063bb455c3 7A47A4A12A3A10: 볼륨의 스토리지를 ThickProvisioned와 ThinProvisioned 중 어느 방식으로 프로비저닝할지를 나타낸다.
  d416e645a0cbf655 f4d28d3c4c68a7a6 A8A3A10: 기본값은 ThinProvisioned이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storagePool:
- d2220a960cf16f61 7A8A4AAA6A36: 보호 도메인과 연결된 ScaleIO 스토리지 풀이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/system:
- 06d94bef81f3899a 47A4AA: ScaleIO에 구성된 스토리지 시스템의 이름이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/volumeName:
- 40056150f4151fdb 6A40A4AA42: 이 볼륨 소스에 연결할 볼륨의 이름이며, ScaleIO 시스템에 이미 생성되어 있는 볼륨을 가리킨다.
io.k8s.api.core.v1.ScaleIOVolumeSource:
- afe83c3f51d5a504 A4AAA5A26A4AA6: 퍼시스턴트 ScaleIO 볼륨을 나타낸다.
io.k8s.api.core.v1.ScaleIOVolumeSource/sslEnabled:
- 5cec6d8bfe1ae5ca 3A6A16AAA17A18: 게이트웨이와의 SSL 통신을 활성화하거나 비활성화하는 플래그이며 기본값은 false이다.
io.k8s.api.core.v1.ScopeSelector:
- da64cd58becdc9b0 A26AAA64: 적용 범위별 리소스 셀렉터의 요구 사항을 모두 AND로 결합한 셀렉터이다.
io.k8s.api.core.v1.ScopeSelector/matchExpressions:
- 09b0a489926dbc15 A52: 리소스의 적용 범위별로 지정한 적용 범위 셀렉터 요구 사항의 목록이다.
- 0a5a5a153ac1034a 5A65: 리소스의 적용 범위별로 지정한 적용 범위 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement:
- f886184845af2d0c A117: 적용 범위 이름과 값, 그리고 이 둘의 관계를 정하는 연산자로 이루어진 셀렉터이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/operator:
- 17439a3bdce542f5 A42: 적용 범위와 값 집합의 관계를 나타낸다.
  bb06395b80ec3ffa 033cddc20727dc9b A16A1A2A1A5A3A2A4: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
- 8d85f389f6cd9378 51: 적용 범위와 값 집합의 관계를 나타낸다.
  a0ca56ab20d33fa7 033cddc20727dc9b A16A1A2A1A5A3A2A4: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/scopeName:
- a6dc9899dfaa3680 A40: 셀렉터가 대상으로 하는 적용 범위의 이름이다.
- 2f0639fb299a39b4 A51: 서비스 품질이 BestEffort인 모든 파드 오브젝트와 일치한다.
- 43995de3e8948725 A63: 네임스페이스 간 파드 (안티-)어피니티가 명시된 모든 파드 오브젝트와 일치한다.
- 0adbd39f1ac004f7 A56: 서비스 품질이 BestEffort가 아닌 모든 파드 오브젝트와 일치한다.
- 8448c9c12f590a45 A32A7A11: spec.activeDeadlineSeconds가 nil인 모든 파드 오브젝트와 일치한다.
- 09bbcee6ec1b0631 A47: 프라이어리티클래스가 명시된 모든 파드 오브젝트와 일치한다.
- da2f66d2d0e46382 A32A7A6: spec.activeDeadlineSeconds >=0인 모든 파드 오브젝트와 일치한다.
- 8313059d0abf20f3 A55: VolumeAttributesClass가 명시된 모든 PVC 오브젝트와 일치한다.
- 5602c4e30057409d 5A46: 셀렉터가 대상으로 하는 적용 범위의 이름이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/values:
- 4d9a587b42213e41 A20: 문자열 값의 배열이다.
  63088c90409527da bd8ddcfc17d8e0ca A14A3A2A29: 연산자가 In 또는 NotIn이면 values 배열은 비어 있어서는 안 된다.
  b10fba88862cd75a 4ba0705e74eb99cb A14A7A3A2A29: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  56d7a2a5c23410a1 358b2386333545fc A44: 이 배열은 전략적 병합 패치를 적용할 때 교체된다.
io.k8s.api.core.v1.SeccompProfile:
- 64485adade0ea65d A6A49: 파드/컨테이너의 seccomp 프로파일 설정을 정의한다.
  e8d1fb5c71c7be1c 386d3ab87925a3c9 A27: 프로파일 소스는 하나만 설정할 수 있다.
io.k8s.api.core.v1.SeccompProfile/localhostProfile:
- 238b78b1ebd5e01f 9A58: 노드의 파일에 정의된 프로파일을 사용하도록 지정한다.
  04d55ff34d54e154 40b2c9d5ba3d4f0c A43: 프로파일이 동작하려면 노드에 미리 구성되어 있어야 한다.
  b94b1d2f55abc5e5 6634eaf0e393d525 A73: Kubelet에 구성된 seccomp 프로파일 위치를 기준으로 그 하위를 가리키는 상대 경로여야 한다.
  c2002787f4766c4c 1499e47a9cbc6cbd A16A8: type이 "Localhost"이면 설정해야 한다.
  a8e701fc8359a0e8 b0ae6107a63894ad A3AAA20: 그 밖의 타입에는 절대 설정해서는 안 된다.
io.k8s.api.core.v1.SeccompProfile/oci:
- 616737d346bac3f5 49AAA8: OCI 레지스트리에 아티팩트로 저장된 seccomp 프로파일을 지정한다.
  ddd5ec619005e460 fb4c1e5098a499e6 A107: 컨테이너 런타임이 이 프로파일을 베이스 프로파일과 병합하므로, 실제로 적용되는 프로파일은 두 프로파일이 모두 허용하는 작업만 허용한다.
  c3b692fe69730798 89a4cead9a65b71f A16AAA: type이 "OCI"이면 설정해야 한다.
  cffddc704d26c78e b0ae6107a63894ad A3AAA20: 그 밖의 타입에는 절대 설정해서는 안 된다.
  e465db316f203cbc aa11557f4f35f450 A39A7A6AAA11: 알파 필드이며 SecurityProfileOCI 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.SeccompProfile/type:
- aa01fd915b96591c 51: 적용할 seccomp 프로파일의 종류이다.
  850ae624f38b8aac 3e8dd211b401f9ad A14: 허용 값은 다음과 같다.
- efbccd61aca05b1d A51: Localhost - 노드의 파일에 정의된 프로파일을 사용한다.
  df08705fdbad3544 941bea1554ae469b A6A51: RuntimeDefault - 컨테이너 런타임의 기본 프로파일을 사용한다.
  a06c8b59020ab22b 4c9b83ba0156b8bd A33: Unconfined - 프로파일을 적용하지 않는다.
- f2edbcfeba924354 52: 노드의 파일에 정의된 프로파일을 사용한다.
  a4e6bec945f551f7 775c517920525629 A46: 파일의 위치는 <kubelet-root-dir>/seccomp 기준의 상대 경로이다.
- a48b99dc9b0c807c 50: 컨테이너 런타임의 기본 seccomp 프로파일을 나타낸다.
- 450cb955a77a7acc 34AAA10: seccomp 프로파일을 적용하지 않는다(unconfined라고도 한다).
- 941bea1554ae469b A6A51: RuntimeDefault - 컨테이너 런타임의 기본 프로파일을 사용한다.
- 4c9b83ba0156b8bd A33: Unconfined - 프로파일을 적용하지 않는다.
- efbccd61aca05b1d A51: Localhost - 노드의 파일에 정의된 프로파일을 사용한다.
  df08705fdbad3544 941bea1554ae469b A6A51: RuntimeDefault - 컨테이너 런타임의 기본 프로파일을 사용한다.
  a06c8b59020ab22b 4c9b83ba0156b8bd A33: Unconfined - 프로파일을 적용하지 않는다.
  53cebb9cd7ce38cd 512c2573d3810c42 AAA20AAA52A6: OCI - OCI 레지스트리에서 가져온 프로파일을 베이스 프로파일과 병합하여 사용한다(oci.baseProfile 참고).
  1e39315acd9b82f9 96b6b17987b95eb9 A79: 컨테이너에 설정했든 파드에서 상속했든 특권 컨테이너는 이 값을 사용할 수 없다.
  df8a6a92ca696937 57d04c0237dcf816 A39A7A6AAA11: 알파 값이며 SecurityProfileOCI 기능 게이트를 활성화해야 한다.
- 6d1d0bfe9816e96e 29AAA20: OCI 레지스트리에서 가져온 프로파일을 사용한다.
io.k8s.api.core.v1.Secret:
- 426256f8fba426f5 A34: 시크릿(Secret)은 특정 타입의 시크릿 데이터를 담는다.
  fbe2521bf6954f2f f8427e06e58d233f A28A22A2A5A8: Data 필드에 있는 값의 총크기는 MaxSecretSize 바이트 미만이어야 한다.
io.k8s.api.core.v1.Secret/data:
- 3470cf0ec00b5e8f A24: 시크릿 데이터이다.
  891834fa95431026 1487fcede1f05820 A43: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성해야 한다.
  add41559fca913ae dab742de9436caf4 A105: 시크릿 데이터는 base64로 인코딩한 문자열로 직렬화되며, 이 문자열은 임의의 데이터 값(문자열이 아닐 수도 있다)을 나타낸다.
  f7206e622278a0c2 c79b0710a92a36d0 A41: https://tools.ietf.org/html/rfc4648#section-4 문서에 설명되어 있다.
io.k8s.api.core.v1.Secret/immutable:
- 318372d654a90467 A45A51: true로 설정하면 시크릿에 저장된 데이터를 업데이트할 수 없다(오브젝트 메타데이터만 수정할 수 있다).
  d478ac32db0e3d9b 27eea3eca28eda39 A43: true로 설정하지 않으면 언제든지 필드를 수정할 수 있다.
  02eef67448ee15b1 7257d0d6ef7b8577 A13: 기본값은 nil이다.
- 004a2fc9853481ee 46A51: true로 설정하면 시크릿에 저장된 데이터를 업데이트할 수 없다(오브젝트 메타데이터만 수정할 수 있다).
  9f2df9bba7e9cac7 27eea3eca28eda39 A43: true로 설정하지 않으면 언제든지 필드를 수정할 수 있다.
  9f83458f759fa8da 7257d0d6ef7b8577 A13: 기본값은 nil이다.
io.k8s.api.core.v1.Secret/stringData:
- e8087104b255dcfa 6A50: 바이너리가 아닌 시크릿 데이터를 문자열 형식으로 지정할 수 있다.
  a0641904afbe2a7e 8dc0b064269c2278 A47: 편의상 제공하는 쓰기 전용 입력 필드이다.
  421907668c454a1c 0182858b1dfc7286 A75: 오브젝트를 저장할 때 모든 키와 값이 data 필드에 병합되며 기존 값을 덮어쓴다.
  ee3de0eee83b84eb b583f8512f52c359 A8A39AAA: API에서 읽을 때는 stringData 필드가 출력되지 않는다.
io.k8s.api.core.v1.Secret/type:
- 5be34e1e0db4607f A47: 프로그램에서 시크릿 데이터를 쉽게 처리할 수 있게 해 준다.
  6033e2919060ff03 ebdabfc4d2e4910c A66: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
- 161afdc230e04dfc 54: 프로그램에서 시크릿 데이터를 쉽게 처리할 수 있게 해 준다.
  dc23f0bb11cbaf34 ebdabfc4d2e4910c A66: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
io.k8s.api.core.v1.SecretEnvSource:
- 4d858a8cac07d285 A5A2A13A42: 환경 변수를 채우는 데 사용할 시크릿을 선택한다.
- 6163bedd3730b9b1 A21A6A59: 대상 시크릿의 Data 필드에 있는 키-값 쌍이 환경 변수가 된다.
io.k8s.api.core.v1.SecretEnvSource/optional:
- 894cdfc877bd3425 A16A18: 시크릿이 정의되어 있어야 하는지를 지정한다.
- 537d836dc2ef5433 27A18: 시크릿이 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.SecretKeySelector:
- b65463bb035d04d5 A5A2A21A5: 시크릿의 키를 선택한다.
io.k8s.api.core.v1.SecretKeySelector/key:
- 6c2ccc21be9b181a A28: 시크릿에서 선택할 키이다.
  2219a24ae25117ae 6bc0654c51849864 A20: 유효한 시크릿 키여야 한다.
- 87047ab679702067 34: 시크릿에서 선택할 키이다.
  0edede31f14cf937 6bc0654c51849864 A20: 유효한 시크릿 키여야 한다.
io.k8s.api.core.v1.SecretKeySelector/optional:
- 03423bb112d1c392 A16A26: 시크릿 또는 그 키가 정의되어 있어야 하는지를 지정한다.
- bb9a6bb353cb03ba 27A26: 시크릿 또는 그 키가 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.SecretList/items:
- 072d507274af9f32 A26: 시크릿 오브젝트 목록이다.
  d577d80cb695dc5d efaba6f6fb4ee34b A55: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.SecretProjection:
- 4a45c0fc4dd9bfd0 A32: 시크릿을 프로젝티드 볼륨으로 변환한다.
- ae7209960d0c5cd8 A21A6A65A22: 대상 시크릿의 Data 필드 내용이 프로젝티드 볼륨에 파일로 제공되며, 각 키가 파일 이름이 된다.
  8acf20ce17c1d5c7 dfaa542e78ded32f A64: 참고로 기본 모드가 없다는 점을 제외하면 시크릿 볼륨 소스와 동일하다.
io.k8s.api.core.v1.SecretProjection/optional:
- 81cdcc2beaab308c 30A26: 시크릿 또는 그 키가 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.SecretReference:
- b7ddd772c627423b A5A19A5A8: 시크릿 참조를 나타낸다.
  f4da5715019575ea d1ea20488ecea293 A51: 이 정보만 있으면 어느 네임스페이스의 시크릿이든 가져올 수 있다.
io.k8s.api.core.v1.SecretReference/name:
- 892f6bf4bee49b30 54: 시크릿 리소스를 참조하는 이름이며 네임스페이스 안에서 고유하다.
io.k8s.api.core.v1.SecretReference/namespace:
- b0f1c0397b780b0e 60: 시크릿이 속한 네임스페이스이며, 시크릿 이름은 이 안에서 고유해야 한다.
io.k8s.api.core.v1.SecretVolumeSource:
- 2748fa6629734e56 A6A16: 시크릿을 볼륨으로 변환한다.
- ac91da682eadde57 A21A6A56A22: 대상 시크릿의 Data 필드 내용이 볼륨에 파일로 제공되며, 각 키가 파일 이름이 된다.
  33c226d00d900428 f6f7309ae9367323 A41AAA14: 시크릿 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.SecretVolumeSource/items:
- 9c429b886e6ce597 5A33A23A77: 지정하지 않으면 참조한 시크릿의 Data 필드에 있는 각 키-값 쌍이 볼륨에 파일로 프로젝션되며, 키는 파일 이름이 되고 값은 파일 내용이 된다.
  13848f7684e7e30f 9664de2f8066a08b A90: 지정하면 나열한 키는 지정한 경로에 프로젝션되고, 나열하지 않은 키는 제외된다.
  34fdbc6f89d5eb02 8ee9e1328fd08d75 A38A52: 시크릿에 없는 키를 지정하면, 선택 사항으로 표시하지 않은 한 볼륨을 설정할 때 오류가 발생한다.
  e54de559a4a32be6 b9fc8ab05939ac3d A52: 경로는 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.SecretVolumeSource/optional:
- 684babe1e0ff8fc6 30A27: 시크릿 또는 그 키가 정의되어 있어야 하는지를 지정한다.
io.k8s.api.core.v1.SecretVolumeSource/secretName:
- 4925a306b677b635 6A46: 사용할 시크릿의 이름이며, 파드와 같은 네임스페이스의 시크릿을 가리킨다.
  a5dbc7a14343ffc4 ba338c3839a7f576 A56: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.SecurityContext:
- 0623d0ac34bfdefd A7A61: 컨테이너에 적용할 보안 구성을 담는다.
  c11c42d5b1e53445 d3a0369e786085bd A25A7A9A2A7A6: 일부 필드는 SecurityContext와 PodSecurityContext에 모두 있다.
  a183ed5529fa5aa3 a3eecdbe4e6b8d19 A24A7A20: 둘 다 설정하면 SecurityContext의 값이 우선한다.
io.k8s.api.core.v1.SecurityContext/allowPrivilegeEscalation:
- bcff63df866bb824 A4A8A73: 프로세스가 부모 프로세스보다 더 많은 특권을 얻을 수 있는지를 제어한다.
  1cb17dc4ef8f3bf4 e1a7e649691640f5 A72: 이 불리언 값은 컨테이너 프로세스에 no_new_privs 플래그를 설정할지를 직접 제어한다.
  7838bdcf46e0f9c7 0d404e7f2ac66ea4 A4A8A39: 컨테이너가 다음에 해당하면 AllowPrivilegeEscalation은 항상 true이다.
- 1c7309e746c5016a 5A9: 특권 모드로 실행되는 경우
- e6b3edc1880617be 3AAAAAAAAAAA: CAP_SYS_ADMIN이 있는 경우
- 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/appArmorProfile:
- 3b47e01b1387d88e 3A4A11A2A31: 이 컨테이너가 사용할 AppArmor 옵션이다.
  6fbb6fa4914afe46 67033d37467b9d08 A34A4A6: 설정하면 이 프로파일이 파드의 appArmorProfile보다 우선한다.
  6707472641045d29 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/capabilities:
- feadc86cab08a928 A44: 컨테이너를 실행할 때 추가하거나 제거할 캐퍼빌리티이다.
  3c809d32995ca8a4 573bd7f67af3684d A64: 기본값은 컨테이너 런타임이 부여하는 기본 캐퍼빌리티 집합이다.
  89221eefff27e083 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 2e170f18b61f9d27 59: 컨테이너를 실행할 때 추가하거나 제거할 캐퍼빌리티이다.
  583d02be5ebe3cff 573bd7f67af3684d A64: 기본값은 컨테이너 런타임이 부여하는 기본 캐퍼빌리티 집합이다.
  6eb604c954deb368 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/cgroupOptions:
- 811084ee74cf398c 6A43: 이 컨테이너의 cgroup 옵션을 담는다.
  0c142935c93bb074 2d0da324479d859f A6A68A15A5A6: mountMode를 지정하면 스케줄러는 status.declaredFeatures에 CgroupOptions가 포함된 노드에만 파드를 배치한다.
  97fbe308554c086c 9f7c3c6e4e86b859 A4A19A5A28: (알파) 이 필드를 사용하려면 CgroupOptions 기능 게이트를 활성화해야 한다.
  16d0d6c0be5ac5c3 c4fbe6d9ff0e86d8 A66: 임시 컨테이너이거나 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/privileged:
- 2dafd080c09c28f8 A27: 컨테이너를 특권 모드로 실행할지 지정한다.
  77a63904ca47de33 14b91a77b28dde47 A69: 특권 컨테이너의 프로세스는 사실상 호스트의 root와 동등하다.
  ff8eafae874292b0 091922e67c5d0453 A14: 기본값은 false이다.
  d1fb4a0968d0dc61 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- eeb19093a7eb15e7 56: 컨테이너를 특권 모드로 실행할지 지정한다.
  331d4eeb87265c81 14b91a77b28dde47 A69: 특권 컨테이너의 프로세스는 사실상 호스트의 root와 동등하다.
  0f1d452b58755f98 091922e67c5d0453 A14: 기본값은 false이다.
  e4a1dff98f0570e4 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/procMount:
- ad77c3b3cf3eb252 4A50: 컨테이너에 사용할 proc 마운트의 타입이다.
  c9eb3e159d6be104 e72e17faea0f61c3 A16A72: 기본값은 Default이며, 이 경우 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  0548e56d21178f09 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- ad77c3b3cf3eb252 4A50: 컨테이너에 사용할 proc 마운트의 타입이다.
  c9eb3e159d6be104 e72e17faea0f61c3 A16A72: 기본값은 Default이며, 이 경우 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  57775eebda07c894 533c5ba98813d451 A14A3A4A25: ProcMountType 기능 플래그를 활성화해야 한다.
  a19f0d43240ace03 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 545aa0b83c267cba 63: /proc의 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  13345784975042ae eebdb373d0dd79bc A104: 대부분의 컨테이너 런타임은 특수 디바이스나 정보가 실수로 노출되어 보안 문제가 생기지 않도록 /proc의 특정 경로를 마스킹한다.
- 98062af4835b4b37 125: 컨테이너 런타임의 기본 마스킹 동작을 우회하고, 컨테이너에 새로 생성된 /proc을 수정 없이 그대로 유지한다.
io.k8s.api.core.v1.SecurityContext/readOnlyRootFilesystem:
- 63aaf3a181f5f0ed A45: 이 컨테이너의 루트 파일시스템이 읽기 전용인지 여부이다.
  8e8f8a2f8185b0b5 cf7c9b1aedda547a A13: 기본값은 false이다.
  169eb17e2475851e 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- c8d9fe1258252905 4A3A3A64: 이 컨테이너의 루트 파일시스템이 읽기 전용인지 여부이다.
  3c88d969beefb33f cf7c9b1aedda547a A13: 기본값은 false이다.
  525e79ab0a7a3fe9 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/runAsGroup:
- 6f48e049840e559d A2AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 GID이다.
  1cfb01d5c4983da9 582f9a7a8d39265c A24: 설정하지 않으면 런타임 기본값을 사용한다.
  cdef2621a3dd7ee8 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  bbc24fa333af68f4 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  b685245660c4a43e 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 3da6299609e2b741 3A1A9AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 GID이다.
  3b8e3c889cbe24f6 582f9a7a8d39265c A24: 설정하지 않으면 런타임 기본값을 사용한다.
  298df9dda458e80c ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  39371eb6fdf180d1 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  7ec7a88fc6bd909c 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/runAsNonRoot:
- 92d1f40aceda4928 A45: 컨테이너를 root가 아닌 사용자로 실행해야 하는지를 나타낸다.
  592e5511062cb9d0 681b42b9e8b16f34 A8A61AAA38: true이면 Kubelet은 실행 시점에 이미지를 검증하여, UID 0(root)으로 실행되는 이미지이면 컨테이너를 시작하지 않고 실패로 처리한다.
  2f5bca854babe9b4 b2b0d6043c77fcb0 A44: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  506a9348f5e8ec66 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  f93ac75616b553a9 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
- 9d1d4e79ef75018e 3A1A2A49: 컨테이너를 root가 아닌 사용자로 실행해야 하는지를 나타낸다.
  f721977b2ab10707 681b42b9e8b16f34 A8A61AAA38: true이면 Kubelet은 실행 시점에 이미지를 검증하여, UID 0(root)으로 실행되는 이미지이면 컨테이너를 시작하지 않고 실패로 처리한다.
  b0ddf92226f99cb8 b2b0d6043c77fcb0 A44: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  8d5b507aede8ce5d ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  1d72c9e52b1f487f 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.SecurityContext/runAsUser:
- 26ed8c84165f978b A2AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 UID이다.
  ba40a1e79409b230 82dce5a843f1d89c A50: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  ed70ecbcf8b21b98 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  69853b112af1fedc 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  26a8724626415ba5 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 5aa9ffb1fd4631f2 3A1A8AAA39: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 UID이다.
  c2314652338859f0 82dce5a843f1d89c A50: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  b0c5c1642659ffd9 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  0e1e2d878da50d00 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  f7c0e89329b98db1 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/seLinuxOptions:
- 4cf772aeb921b8ec A2AAA36: 컨테이너에 적용할 SELinux 컨텍스트이다.
  2f34b27a52164271 90497c8ee4c0053e A50AAA27: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  bffd88bb54b82a36 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  f3abc132c3615a32 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  e87473db34681d09 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 956253ce1e148a00 2A4A11AAA36: 컨테이너에 적용할 SELinux 컨텍스트이다.
  692c81ec7c71c34d 90497c8ee4c0053e A50AAA27: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  1be1ab449b8f89ad ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  ba128fa21293c019 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  27368fdec18184f5 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/seccompProfile:
- 39f8539daf801e56 A36: 이 컨테이너가 사용할 seccomp 옵션이다.
  6e50df3af982f1ec 24a3b745c43c015a A92: seccomp 옵션을 파드 수준과 컨테이너 수준에 모두 지정하면 컨테이너 옵션이 파드 옵션보다 우선한다.
  bdb4b5fb4ef019ab 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- ad510d1c0caee932 7A45: 이 컨테이너가 사용할 seccomp 옵션이다.
  6c41f3a7923b94de 24a3b745c43c015a A92: seccomp 옵션을 파드 수준과 컨테이너 수준에 모두 지정하면 컨테이너 옵션이 파드 옵션보다 우선한다.
  6068bd714e513e71 90ef0b4c90a79448 A50: spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/windowsOptions:
- f4ed2b90fde413e3 A2A44: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  4e17ad871edd2d47 286d68145972b4b5 A29A2A7A16: 지정하지 않으면 PodSecurityContext의 옵션이 사용된다.
  620edb979c2d3333 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  7fcf5efa86a37809 326be444ef9ea8c8 A48: spec.os.name이 linux이면 이 필드를 설정할 수 없다.
- 5741750d64075106 7A11A44: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  a7231eb84bc500ce 286d68145972b4b5 A29A2A7A16: 지정하지 않으면 PodSecurityContext의 옵션이 사용된다.
  86be516b76a8aa2e 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  e6c6f54d552bf72c 326be444ef9ea8c8 A48: spec.os.name이 linux이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityProfileOCI:
- cf72cb0d1f894b04 A7A6AAA48AAA33: OCI 레지스트리에 아티팩트로 저장된 보안 프로파일을 참조하며, 선택 사항으로 베이스 프로파일을 함께 지정할 수 있다.
io.k8s.api.core.v1.SecurityProfileOCI/baseProfile:
- d507e049a3ca227f 4A75AAA7: 컨테이너 런타임이 OCI 프로파일과 병합할 베이스 프로파일을 지정하며 선택 사항이다.
  40b60fc97e33401a 18d2a0f96af5067c A54: 실제로 적용되는 프로파일은 두 프로파일이 모두 허용하는 작업만 허용한다.
  3040ed78f7650c20 f627391065bdc813 A53A32: 생략하면 컨테이너 런타임의 기본 프로파일이 베이스가 되고, Localhost 베이스 프로파일을 지정하면 그 프로파일이 대신 베이스가 된다.
io.k8s.api.core.v1.SecurityProfileOCI/ref:
- b4ec298252662e28 8AAA21: 프로파일의 OCI 참조이다.
  66c1dad0b74fe404 e31f0b83df238db3 A161: '다이제스트로 고정한 표준 형식(registry/repository@<algorithm>:<digest>)의 참조여야 하며, 레지스트리를 생략 없이 명시해야 한다(예: profile이나 docker.io/profile이 아니라 docker.io/library/profile).'
  98d19e1d1ed94224 ddb3103c0b3eeca5 A14: 태그는 거부된다.
  28dad4aa943bf97a 4ee2a5dcab630b91 A34: 다이제스트 알고리즘은 sha256, sha384, sha512 중 하나여야 한다.
  f81098f45e938c5b 1b1f0638ad16e6a4 A27: 최대 길이는 1024자이다.
  99e5f420ad61e1e9 ac2ec5a7159f157f A138: 풀(Pull) 시크릿은 컨테이너 이미지를 가져올 때와 마찬가지로 노드 자격증명, 서비스어카운트의 이미지 풀 시크릿, 파드 명세의 이미지 풀 시크릿을 조회하여 구성한다.
io.k8s.api.core.v1.SecurityProfileOCIBase:
- 8aa833ab2dddbbf1 A7A6AAAA30AAA15: OCI 보안 프로파일의 베이스 프로파일을 지정한다.
io.k8s.api.core.v1.SecurityProfileOCIBase/localhostProfile:
- a02dd1399de7aba5 9A62: 노드의 파일에 정의된 베이스 프로파일을 사용하도록 지정한다.
  a9ac6b625715c59b 40b2c9d5ba3d4f0c A43: 프로파일이 동작하려면 노드에 미리 구성되어 있어야 한다.
  55ed1636f42df384 b09ab60e482fa34d A99: Kubelet에 구성된 seccomp 프로파일 위치를 기준으로 그 하위를 가리키는 상대 경로여야 하며, 비어 있지 않고 4096자 이하여야 한다.
  c3d2bad6b0c98c70 1499e47a9cbc6cbd A16A8: type이 "Localhost"이면 설정해야 한다.
  357c6105f56a4c36 b0ae6107a63894ad A3AAA20: 그 밖의 타입에는 절대 설정해서는 안 된다.
io.k8s.api.core.v1.SecurityProfileOCIBase/type:
- fe1207709990ac35 48: 적용할 베이스 프로파일의 종류이다.
  baf3ec1f57940f25 3e8dd211b401f9ad A14: 허용 값은 다음과 같다.
- f2edbcfeba924354 52: 노드의 파일에 정의된 프로파일을 사용한다.
  6beb6d89d2476737 a8520af3ad3e20ea A58: seccomp의 경우 파일의 위치는 <kubelet-root-dir>/seccomp 기준의 상대 경로이다.
- 4d90dcb3c7287373 43: 컨테이너 런타임의 기본 프로파일을 나타낸다.
io.k8s.api.core.v1.Service:
- a56407e0ff497b3c A183: '서비스는 소프트웨어 서비스(예: mysql)에 이름을 붙여 추상화한 것으로, 프록시가 수신 대기하는 로컬 포트(예: 3306), 그리고 프록시를 거친 요청에 응답할 파드를 정하는 셀렉터로 구성된다.'
io.k8s.api.core.v1.Service/spec:
- ede20d262f29de1e A31: 서비스의 동작을 정의한다.
  a0076f62eedc4384 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Service/status:
- a56716272278103d A37: 가장 최근에 관측한 서비스의 상태이다.
  ab7c6eabc0596ecc f0fa8bd598cf121e A19: 시스템이 채운다.
  0ea561633496c523 4fed3970dcc0d31d A7: 읽기 전용이다.
  79f05b7f20033688 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- f5b3c8f048e14d3f 49: 가장 최근에 관측한 서비스의 상태이다.
  520e0ca8be555880 f0fa8bd598cf121e A19: 시스템이 채운다.
  c3fb1c11ca3a741e 4fed3970dcc0d31d A7: 읽기 전용이다.
  63c807f051d90075 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ServiceAccount:
- 05da40e5ba86b52a A6A19: 서비스어카운트(ServiceAccount)는 다음을 하나로 묶는다.
- 3203b1c849cff54e 64: 신원을 나타내는 이름(사용자가 알아볼 수 있고, 경우에 따라 주변 시스템도 인식한다)
- aaa7ad88120472a9 45: 인증과 인가의 대상이 될 수 있는 보안 주체
- b1f1b7f745f85a89 13: 시크릿 집합
io.k8s.api.core.v1.ServiceAccount/automountServiceAccountToken:
- 4798f24abc2909d1 A8A6A6A63AAA25: 이 서비스어카운트로 실행되는 파드에 API 토큰을 자동으로 마운트해야 하는지를 나타낸다.
  70443adcb1e351ec 0ca989a6d8cb7d59 A27: 파드 수준에서 오버라이드할 수 있다.
io.k8s.api.core.v1.ServiceAccount/imagePullSecrets:
- 2be98e117fcafd8e A4A3A99A6A6: 같은 네임스페이스에 있는 시크릿의 참조 목록으로, 이 서비스어카운트를 참조하는 파드에서 이미지를 가져올 때 사용한다.
  b97dff1ace2aa3a3 6a54e2cad072f0e6 A4A3A21A13A29A4A3A33: 파드에 마운트할 수 있는 Secrets와 달리 ImagePullSecrets에는 Kubelet만 접근한다.
  28bbdddf498078f9 560a9e51ea15f9f4 A84: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images/#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.ServiceAccount/secrets:
- 5f633be220b0b930 A67A6A21: 같은 네임스페이스의 시크릿 중 이 서비스어카운트로 실행되는 파드가 사용할 수 있는 시크릿의 목록이다.
  c4a6af2b73a942cb 150b0c0b2b03a32a A105: 이 서비스어카운트의 "kubernetes.io/enforce-mountable-secrets" 어노테이션이 "true"인 경우에만 파드가 사용할 수 있는 시크릿이 이 목록으로 제한된다.
  947eb60114129520 ca5f0fd38bd69484 A65: '"kubernetes.io/enforce-mountable-secrets" 어노테이션은 v1.32부터 사용 중단되었다.'
  cb2899b8cbb7cdca 9b6a5ac2ac95b632 A54: 마운트된 시크릿에 대한 접근을 격리하려면 별도의 네임스페이스를 사용하는 것이 좋다.
  8a4c7daa7f2c81ed 624fc74c8e59c825 A87: 자동 생성된 서비스어카운트 토큰 시크릿을 찾아 파드 외부에서 쓰는 용도로 이 필드를 사용해서는 안 된다.
  5e5768c9e3902e83 a32bf9bc94ed1b9f A42A4A6AAA48: 대신 TokenRequest API로 토큰을 직접 요청하거나 서비스어카운트 토큰 시크릿을 수동으로 생성할 수 있다.
  7035373e06908b53 efaba6f6fb4ee34b A55: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.ServiceAccountList:
- 27e918c2be253a70 A6A6A12A6A13: 서비스어카운트 오브젝트 목록이다.
io.k8s.api.core.v1.ServiceAccountList/items:
- 8cb9f87c30d266a9 A5A6A7: 서비스어카운트 목록이다.
  dba2a363f8512322 13fdba67112387cb A77: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.ServiceAccountTokenProjection:
- f5bfa1a782ae0b06 A6A6A4A54: 서비스어카운트 토큰을 프로젝션한 볼륨을 나타낸다.
  350d8559358c2eff 4af43d8cebc5e24e A91AAA1A9AAAA16: 이 프로젝션으로 API(쿠버네티스 API 서버 등)를 호출할 때 사용할 서비스어카운트 토큰을 파드의 런타임 파일시스템에 넣을 수 있다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/audience:
- ff08941e2893151c 39: 토큰을 받을 오디언스이다.
  8973bfc5516e17a5 76115b94e1663c85 A115: 토큰 수신자는 자신의 식별자가 토큰의 오디언스에 있는지 확인해야 하며, 없으면 토큰을 거부해야 한다.
  5744a0bd341ef853 7f33703ee569f0b2 A47: 기본값은 API 서버의 식별자이다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/expirationSeconds:
- ce43a76758bdb1dd 10A62A94A111A36: 서비스어카운트 토큰을 요청할 때 지정하는 유효 기간이다. 토큰의 만료가 가까워지면 Kubelet 볼륨 플러그인이 서비스어카운트 토큰을 미리 교체한다. 토큰 수명의 80%가 지났거나 발급 후 24시간이 지나면 그때부터 Kubelet이 교체를 시도한다. 기본값은 1시간이며, 값은 10분 이상이어야 한다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/path:
- 33060487feac0688 66: 토큰을 프로젝션할 파일의 경로이며 마운트 지점 기준의 상대 경로이다.
io.k8s.api.core.v1.ServiceList:
- c948ee66af77037d A6A23: 서비스 목록이다.
io.k8s.api.core.v1.ServiceList/items:
- 3baf75b818617ccf A13: 서비스 목록이다.
io.k8s.api.core.v1.ServicePort:
- 55dc93c91e31128d A6A36: 서비스 포트의 정보이다.
io.k8s.api.core.v1.ServicePort/appProtocol:
- 22786bf07ad87e76 3A42: 이 포트의 애플리케이션 프로토콜이다.
  824b7062ede4a260 905be9877a56c7e2 A85: 구현체는 이 값을 힌트로 삼아, 자신이 지원하는 프로토콜이면 더 다양한 기능을 제공한다.
  435f1856ea17791a f3bfae5dfa6d8a5a A23A20: 이 필드는 표준 쿠버네티스 레이블 구문을 따른다.
  568473546343b230 b024a043b4926bca A19: 허용 값은 다음 중 하나이다.
io.k8s.api.core.v1.ServicePort/name:
- c4632686ef384fa4 A32: 서비스 안에서 사용하는 이 포트의 이름이다.
  5b0524f047b6e00e 56f4467b1a5a808e A10AAAAAAAA: DNS_LABEL이어야 한다.
  81168da3ed244fbe 50c9a23f7e2fcb7f A14A6A22: ServiceSpec 안의 포트 이름은 모두 고유해야 한다.
  f5760a683bf8d7fd adb7ccaa1516a78b A30A36A7A3: 서비스의 엔드포인트를 결정할 때 이 값은 EndpointPort의 'name' 필드와 일치해야 한다.
  4d3b37b8409f9230 6e25d4d6a5f1361a A16A6A25: 이 서비스에 ServicePort가 하나만 정의되어 있으면 선택 사항이다.
- b694b92778e61c76 39: 서비스 안에서 사용하는 이 포트의 이름이다.
  9c2e781b28359708 56f4467b1a5a808e A10AAAAAAAA: DNS_LABEL이어야 한다.
  cb3baa2a0c48322a 50c9a23f7e2fcb7f A14A6A22: ServiceSpec 안의 포트 이름은 모두 고유해야 한다.
  9ed988a026ba6aaf adb7ccaa1516a78b A30A36A7A3: 서비스의 엔드포인트를 결정할 때 이 값은 EndpointPort의 'name' 필드와 일치해야 한다.
  423cb0cc8faf8906 6e25d4d6a5f1361a A16A6A25: 이 서비스에 ServicePort가 하나만 정의되어 있으면 선택 사항이다.
io.k8s.api.core.v1.ServicePort/nodePort:
- 3cf302fb932f7226 A53A3A5A3A7: 타입이 NodePort 또는 LoadBalancer일 때 각 노드에서 이 서비스가 노출되는 포트이다.
  f7d4aa21fba37d6a 3b5767bfec7b2650 A25: 보통 시스템이 할당한다.
  38d81ebc7cb3097a 0bb958f5c04ea759 A77: 지정한 값이 범위 안에 있고 사용 중이 아니면 그 값을 사용하며, 그렇지 않으면 작업이 실패한다.
  cf3b0f5ae6249410 8fed37b3ba8c3df6 A39A17: 지정하지 않으면 이 서비스에 필요한 경우 포트가 할당된다.
  8238053a8a7b42d1 48c5a40549efd044 A34A40: 이 필드가 필요 없는 서비스를 생성하면서 값을 지정하면 생성이 실패한다.
  5c528f19f30ec3be 1b099d7693c0271c A32A40A3A5A6AA: '서비스를 업데이트하여 이 필드가 필요 없어지면(예: 타입을 NodePort에서 ClusterIP로 변경) 값이 지워진다.'
  b769fda9f7ffd70a 6f043429f02677fc A73: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
- a1dbe134d945a559 4A59A3A5A3A7: 타입이 NodePort 또는 LoadBalancer일 때 각 노드에서 이 서비스가 노출되는 포트이다.
  94c055d969e0774b 3b5767bfec7b2650 A25: 보통 시스템이 할당한다.
  e1d6d4b4bea2a945 0bb958f5c04ea759 A77: 지정한 값이 범위 안에 있고 사용 중이 아니면 그 값을 사용하며, 그렇지 않으면 작업이 실패한다.
  997d3a7fa71ccf68 8fed37b3ba8c3df6 A39A17: 지정하지 않으면 이 서비스에 필요한 경우 포트가 할당된다.
  82037f4e95551563 48c5a40549efd044 A34A40: 이 필드가 필요 없는 서비스를 생성하면서 값을 지정하면 생성이 실패한다.
  c4e8de31361e9508 1b099d7693c0271c A32A40A3A5A6AA: '서비스를 업데이트하여 이 필드가 필요 없어지면(예: 타입을 NodePort에서 ClusterIP로 변경) 값이 지워진다.'
  56864dd792400b7f 6f043429f02677fc A73: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
io.k8s.api.core.v1.ServicePort/port:
- 6dc6f8ec4a8e5bc7 A36: 이 서비스가 노출할 포트이다.
- 37560782fc005360 43: 이 서비스가 노출할 포트이다.
io.k8s.api.core.v1.ServicePort/protocol:
- 1c6ae3a7598228eb A2AA19: 이 포트의 IP 프로토콜이다.
  2a05494f3f0f861b e1999cc2cf52fc64 A7AAAAAA3AAAA: '"TCP", "UDP", "SCTP"를 지원한다.'
  725de316203433ff 9ffe818fc107bf8e A8AAA: 기본값은 TCP이다.
- 7fbbc08b30194ed6 13AA19: 이 포트의 IP 프로토콜이다.
  c215206a1638fb98 e1999cc2cf52fc64 A7AAAAAA3AAAA: '"TCP", "UDP", "SCTP"를 지원한다.'
  d6b74b92a7cee9a4 9ffe818fc107bf8e A8AAA: 기본값은 TCP이다.
io.k8s.api.core.v1.ServicePort/targetPort:
- 89f53767a233ea6a A57: 서비스가 대상 파드에 접근할 때 사용할 포트의 번호 또는 이름이다.
  0121552eb816e752 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  c5a431558bd1ea03 beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
  47dc0c0e500c18da edf09390ec27d8b8 A53A17: 문자열이면 대상 파드의 컨테이너 포트 중에서 그 이름의 포트를 찾는다.
  3f26e3f2e6c28b0f 08d7f1038a94cc00 A60: 지정하지 않으면 'port' 필드의 값이 그대로 사용된다(같은 포트로 매핑).
  db0f620dbd389893 ef9a367b58121c25 A39AAA45: clusterIP=None인 서비스에서는 이 필드가 무시되며, 생략하거나 'port' 필드와 같게 설정해야 한다.
  f1743be9f39943a6 ba820525a965ebff A77: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
- d5f0d00ddc25facb 6A66: 서비스가 대상 파드에 접근할 때 사용할 포트의 번호 또는 이름이다.
  2596d9b04905911c 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  f1a3a2157dca2ecd beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
  50b6e475205ba840 edf09390ec27d8b8 A53A17: 문자열이면 대상 파드의 컨테이너 포트 중에서 그 이름의 포트를 찾는다.
  dd4e0e6abb836feb 08d7f1038a94cc00 A60: 지정하지 않으면 'port' 필드의 값이 그대로 사용된다(같은 포트로 매핑).
  39e6ef4190839c78 ef9a367b58121c25 A39AAA45: clusterIP=None인 서비스에서는 이 필드가 무시되며, 생략하거나 'port' 필드와 같게 설정해야 한다.
  f8cf806f0f3bc1cc ba820525a965ebff A77: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
io.k8s.api.core.v1.ServiceSpec:
- bcbf4c02da38df70 A6A51: 사용자가 서비스에 지정하는 속성을 정의한다.
io.k8s.api.core.v1.ServiceSpec/allocateLoadBalancerNodePorts:
- 05a9af92ddf822ab 8A3A7A3A13A3A51A3A7: LoadBalancer 타입의 서비스에 NodePort를 자동으로 할당할지를 정의한다.
  7b015c29b983dd28 8dd33b227cfbad27 A12: 기본값은 "true"이다.
  3946104187bf24bc 1c3032be207bb06d A53A3A4: 클러스터의 로드 밸런서가 NodePort에 의존하지 않으면 "false"로 설정할 수 있다.
  8d74cd50c1b49996 0e1f42dc029736f2 A26A3A71: 호출자가 (값을 지정하여) 특정 NodePort를 요청하면 그 요청은 이 필드와 관계없이 반영된다.
  62488f24cc5b1c29 0cf2f6f410174e11 A39A3A55: 이 필드는 LoadBalancer 타입의 서비스에만 설정할 수 있으며, 다른 타입으로 변경하면 지워진다.
io.k8s.api.core.v1.ServiceSpec/clusterIP:
- 4128ad4e0fca7974 7AA5AA47: 서비스의 IP 주소이며 보통 무작위로 할당된다.
  b095190977cba776 4644f48770a02632 A141: 직접 지정한 주소는 시스템에 구성된 범위 안에 있고 사용 중이 아니면 서비스에 할당되며, 이 조건에 맞지 않으면 서비스 생성이 실패한다.
  b50830e3866784cc 47a6a81d40bae36c A75A7A66A7A62: 생성 후에는 type 필드를 ExternalName으로 바꿀 때(이 필드를 비워야 한다)나 ExternalName에서 다른 값으로 바꿀 때(위에서 설명한 대로 이 필드를 지정할 수도 있다)에만 이 필드를 변경할 수 있다.
  3d05016cb9e87475 edf4bc2973a5eef6 A13A22AA7: 허용 값은 "None", 빈 문자열("") 또는 유효한 IP 주소이다.
  cdcd603dd2792778 4a1f8686c4060335 A12A33AA78: '"None"으로 설정하면 "헤드리스 서비스"(가상 IP 없음)가 되며, 엔드포인트에 직접 접속하는 편이 낫고 프록시가 필요 없을 때 유용하다.'
  d01e10c3b546ecc5 cb7da28433bf7d39 A17A6AAA3A6A3A7: ClusterIP, NodePort, LoadBalancer 타입에만 적용된다.
  ffabba5a88e204b1 8f62eef490498eb8 A34A12A7A19: ExternalName 타입의 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다.
  5e28113aeea1b6ce 14bdb59f611fb790 A32A12A7A3: 서비스를 ExternalName 타입으로 업데이트하면 이 필드는 지워진다.
  f1963f82dbc258f3 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/clusterIPs:
- 6b8cdececf8e4ab0 A6AA10AA59: 이 서비스의 IP 주소 목록이며, 주소는 보통 무작위로 할당된다.
  832dc25648204067 4644f48770a02632 A141: 직접 지정한 주소는 시스템에 구성된 범위 안에 있고 사용 중이 아니면 서비스에 할당되며, 이 조건에 맞지 않으면 서비스 생성이 실패한다.
  e993555421fdcf01 aa63edb20fe955fb A75A7A66A7A62: type 필드를 ExternalName으로 바꿀 때(이 필드를 비워야 한다)나 ExternalName에서 다른 값으로 바꿀 때(위에서 설명한 대로 이 필드를 지정할 수도 있다)가 아니면 업데이트로 이 필드를 변경할 수 없다.
  eca22ba9ac85f137 edf4bc2973a5eef6 A13A22AA7: 허용 값은 "None", 빈 문자열("") 또는 유효한 IP 주소이다.
  b665af6fae3307b6 4a1f8686c4060335 A12A33AA78: '"None"으로 설정하면 "헤드리스 서비스"(가상 IP 없음)가 되며, 엔드포인트에 직접 접속하는 편이 낫고 프록시가 필요 없을 때 유용하다.'
  4754e8df9e343465 cb7da28433bf7d39 A17A6AAA3A6A3A7: ClusterIP, NodePort, LoadBalancer 타입에만 적용된다.
  ce310f3245e5a8b6 8f62eef490498eb8 A34A12A7A19: ExternalName 타입의 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다.
  d96b124f1d27ec31 14bdb59f611fb790 A32A12A7A3: 서비스를 ExternalName 타입으로 업데이트하면 이 필드는 지워진다.
  ab0e7e3bd2b0ee62 c45f91ea414a27c2 A57AA5: 이 필드를 지정하지 않으면 clusterIP 필드의 값으로 초기화된다.
  ab9345d7eb6a392f fda7b7e6e41f988d A49AA11AA16: 이 필드를 지정하면 클라이언트는 clusterIPs[0]과 clusterIP의 값이 같도록 해야 한다.
- 82d1ceb8be1b9943 A44AA14: 이 필드에는 항목을 최대 두 개(이중 스택 IP, 순서 무관) 담을 수 있다.
  f087c1922bb49dac 0f428397913d4c8b A4AA33A12: 이 IP는 ipFamilies 필드의 값에 대응해야 한다.
  ec71e8732032cc4b c5585d491eed2c7b A10AA6A25A5A10: clusterIPs와 ipFamilies는 모두 ipFamilyPolicy 필드를 따른다.
  e596345337cde70c 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/externalIPs:
- de417250aeef86d4 8AA10AA69: 클러스터의 노드가 이 서비스의 트래픽을 받는 데 추가로 사용할 IP 주소 목록이다.
  6c9ccb3bd8304cd6 033e65c4df63999d A4AA16A9: 쿠버네티스는 이 IP를 관리하지 않는다.
  4ed11ac50a26a59b 8129979d6efb0c1b A63AA: 이 IP로 향하는 트래픽이 노드에 도달하게 하는 것은 사용자의 책임이다.
  36748dc0c00a712c 74ac59981a8d93aa A55A15: 쿠버네티스 시스템에 속하지 않는 외부 로드 밸런서가 흔한 예이다.
io.k8s.api.core.v1.ServiceSpec/externalName:
- 10a6df88452e9946 8A84AAAAAAAA6: '디스커버리 메커니즘이 이 서비스의 별칭으로 반환할 외부 참조이다(예: DNS CNAME 레코드).'
  c3123d067ed48cc5 508b89784d0161cf A23: 프록시는 거치지 않는다.
  bbe74941f5209cff 69e64a402d40a3cf A15AAA51A7A3: 소문자 RFC-1123 호스트네임(https://tools.ietf.org/html/rfc1123 참고)이어야 하며 `type`이 "ExternalName"이어야 한다.
io.k8s.api.core.v1.ServiceSpec/externalTrafficPolicy:
- e65dc72b8c8abd23 8A6A67A32A3A4A7AA4A3A7AA1: 서비스의 "외부에 노출되는" 주소(NodePort, ExternalIP, LoadBalancer IP)로 들어온 트래픽을 노드가 분배하는 방식을 정의한다.
  a95b99e4513157c8 102ab618797931cf A6A233AA: '"Local"로 설정하면 프록시는 외부 로드 밸런서가 서비스 트래픽을 여러 노드에 분산한다는 전제로 서비스를 구성하므로, 각 노드는 클라이언트 소스 IP를 마스커레이딩하지 않고 그 노드에 있는 서비스 엔드포인트에만 트래픽을 전달한다.'
  54da59337dd9b8ff f6f7f6f1d1b45a96 A55: (엔드포인트가 없는 노드로 잘못 전송된 트래픽은 버려진다.)
  bde4ea6411e9428c af47af682828c2f8 A14A100: 기본값인 "Cluster"에서는 표준 동작대로 모든 엔드포인트에 균등하게 라우팅한다(토폴로지와 그 밖의 기능에 따라 달라질 수 있다).
  08de4928eed6d85d 181a966665e002f1 A22A7AA2A3A7AA33A35A3A76: 참고로 클러스터 내부에서 외부 IP나 LoadBalancer IP로 보낸 트래픽에는 항상 "Cluster" 방식이 적용되지만, 클러스터 내부에서 NodePort로 트래픽을 보내는 클라이언트는 노드를 선택할 때 트래픽 정책을 고려해야 할 수 있다.
- ac16a7578ec06d36 27: 트래픽을 모든 엔드포인트로 라우팅한다.
- 44f85973f7fcd6f4 18AA118: 트래픽을 받은 노드에 있는 엔드포인트로만 라우팅하여 트래픽의 소스 IP를 보존한다(로컬 엔드포인트가 없으면 트래픽을 버린다).
io.k8s.api.core.v1.ServiceSpec/healthCheckNodePort:
- 9e21b2c617311ecf 6A4A3A30A16: 서비스의 헬스 체크 nodePort를 지정한다.
  2d42858396fab65b 9457e443c07e30b2 A29A3A18A6A12A4: type이 LoadBalancer로 설정되고 externalTrafficPolicy가 Local로 설정된 경우에만 적용된다.
  dfef485df662355d 3db4203eb699dcfc A52: 지정한 값이 범위 안에 있고 사용 중이 아니면 그 값을 사용한다.
  697fce86e4245311 28f2840cbe87762a A47: 지정하지 않으면 값이 자동으로 할당된다.
  e73060605d18ba71 13cc2dc0a2c9c4ab A99: '외부 시스템(예: 로드 밸런서)은 이 포트로 특정 노드에 이 서비스의 엔드포인트가 있는지 판단할 수 있다.'
  cf27698665a545c8 48c5a40549efd044 A34A40: 이 필드가 필요 없는 서비스를 생성하면서 값을 지정하면 생성이 실패한다.
  4e9bc83bc219d124 6a4029bac60cfa39 A32A36: '서비스를 업데이트하여 이 필드가 필요 없어지면(예: 타입 변경) 값이 지워진다.'
  c8dd62e002031c74 f95b324b49360811 A30: 이 필드는 한번 설정하면 업데이트할 수 없다.
io.k8s.api.core.v1.ServiceSpec/internalTrafficPolicy:
- aa2c27a514826ee4 A7A6A62A6AA: ClusterIP로 들어온 서비스 트래픽을 노드가 분배하는 방식을 정의한다.
  4100186a0ade4d68 72b7217b841d0a11 A6A132: '"Local"로 설정하면 프록시는 파드가 자신과 같은 노드에 있는 서비스 엔드포인트와만 통신하려 한다고 가정하며, 로컬 엔드포인트가 없으면 트래픽을 버린다.'
  7fda1dc12555ef73 af47af682828c2f8 A14A100: 기본값인 "Cluster"에서는 표준 동작대로 모든 엔드포인트에 균등하게 라우팅한다(토폴로지와 그 밖의 기능에 따라 달라질 수 있다).
- 76a020ff70f9e7df 99: 클라이언트 파드와 같은 노드의 엔드포인트로만 트래픽을 라우팅한다(로컬 엔드포인트가 없으면 트래픽을 버린다).
io.k8s.api.core.v1.ServiceSpec/ipFamilies:
- 6844480d22e4838d AAA16AA10AA1AA22: '이 서비스에 할당된 IP 패밀리(예: IPv4, IPv6)의 목록이다.'
  e3d7ab17816a4087 df2379be921ff1dc A73A5A10: 이 필드는 보통 클러스터 구성과 ipFamilyPolicy 필드에 따라 자동으로 할당된다.
  8f0aacd4d85e533a 6281cdfca25fa060 A75A5A62: 직접 지정한 경우, 클러스터가 그 패밀리를 지원하고 ipFamilyPolicy도 허용하면 지정한 값이 사용되며, 그렇지 않으면 서비스 생성이 실패한다.
  e480ccf84b947562 472043aa633d9d94 A67AA41AA11A6: 이 필드는 조건부로 변경할 수 있는데, 보조 IP 패밀리를 추가하거나 제거할 수는 있지만 서비스의 주 IP 패밀리를 변경할 수는 없다.
  a506db085b2e6df6 2ac76e06e430dbf7 A13AA4AA1: 허용 값은 "IPv4"와 "IPv6"이다.
  fbf5c269bcbbf780 97af169114d17779 A21A14A6AAA3A6A3A37: 이 필드는 ClusterIP, NodePort, LoadBalancer 타입의 서비스에만 적용되며, "헤드리스" 서비스에도 적용된다.
  4d54f58a4b91dbd9 14bdb59f611fb790 A32A12A7A3: 서비스를 ExternalName 타입으로 업데이트하면 이 필드는 지워진다.
- 6dbe53185ee2f4ab A65: 이 필드에는 항목을 최대 두 개(이중 스택 패밀리, 순서 무관) 담을 수 있다.
  a93ffd4eb5707149 bba366ec573f6a3e A49AA17: clusterIPs 필드를 지정한 경우 이 패밀리는 그 필드의 값에 대응해야 한다.
  a390b0197f8164e1 c5585d491eed2c7b A10AA6A25A5A10: clusterIPs와 ipFamilies는 모두 ipFamilyPolicy 필드를 따른다.
io.k8s.api.core.v1.ServiceSpec/ipFamilies/items:
- 0da289b1de23d2c2 AAA18AAA5AA3AA1: IP 패밀리(IPv4 또는 IPv6)를 나타낸다.
  40dc3b43ff18f759 3cdd1561eab35c75 A35AA31A7: '이 타입은 다른 타입으로 표현된 IP의 패밀리를 나타낼 때 사용한다(예: service.spec.ipFamilies).'
io.k8s.api.core.v1.ServiceSpec/ipFamilyPolicy:
- 4c4721f86aa8bb28 AAA5A56A6: 이 서비스가 이중 스택을 선호하는지 또는 필수로 요구하는지를 나타낸다.
  e796a9778665e0e0 f4abbbac0596e39c A47A5A4: 값을 지정하지 않으면 이 필드는 SingleStack으로 설정된다.
  32c3193059082b26 3b807018a65fb3d3 A12A5A11AA6A5A3A7AA46AA29A6A3A7AA50: 값은 "SingleStack"(단일 IP 패밀리), "PreferDualStack"(이중 스택으로 구성된 클러스터에서는 IP 패밀리 두 개, 단일 스택 클러스터에서는 단일 IP 패밀리) 또는 "RequireDualStack"(이중 스택으로 구성된 클러스터에서는 IP 패밀리 두 개, 그렇지 않으면 실패)이다.
  56b74ac0a7d875b0 12459e7762ba253d A4A17AA34: ipFamilies 및 clusterIPs 필드는 이 필드의 값에 따라 달라진다.
  f78eaa0c2a2f07cf 14bdb59f611fb790 A45A7A3: 서비스를 ExternalName 타입으로 업데이트하면 이 필드는 지워진다.
- 57bec4adf430e4dc 78: 클러스터가 이중 스택으로 구성되어 있으면 이 서비스에 이중 스택을 우선 사용한다.
  a89c834dc3dfa3c7 8849be701a0263fb A69AAA5: 클러스터가 이중 스택으로 구성되어 있지 않으면 서비스에 단일 IPFamily가 할당된다.
  3466f07f8921c372 73f5809297ddf6e3 A4AAA28A45AAA27: service.spec.ipFamilies에 IPFamily가 설정되어 있지 않으면 서비스에는 클러스터에 구성된 기본 IPFamily가 할당된다.
- c743650de89da95e 41: 이 서비스에는 이중 스택이 필요하다.
  2f6747f3da0224ac 3ec614bfb60e3f6c A4AAA5A5A6A3A53: 단일 스택 클러스터에서 IPFamilyPolicyRequireDualStack을 사용하면 검증 오류가 발생한다.
  126b05af2de3cfbe 94153371405eac97 A2AAA63A7: 이 서비스에 할당되는 IPFamilies(및 그 순서)는 service.spec.ipFamilies를 따른다.
  b19fc84396d275b1 2d4254b6b75027ba A14A84: service.spec.ipFamilies를 지정하지 않았으면 클러스터에 구성된 방식에 따라 할당된다.
  240f426269c8236f 48f788754396de2b A14A40AAA27: service.spec.ipFamilies에 항목이 하나만 있으면 API 서버가 나머지 IPFamily를 추가한다.
- 2047fe1695c01895 47AAA5: 이 서비스에는 IPFamily가 하나만 있어야 한다.
  c688056b4a4cb646 9beab64ff8e3a836 A2AAA32AAA50A12: 할당되는 IPFamily는 클러스터가 사용하는 기본 IPFamily 또는 service.spec.ipFamilies 필드에 지정된 값을 따른다.
io.k8s.api.core.v1.ServiceSpec/loadBalancerClass:
- d0ca9058df7105d8 4A7A49A15A112A36A27A12A3A7A148A59A25A63A23A43A12A3A7A23A46A3A11: '이 서비스가 속한 로드 밸런서 구현체의 클래스이다. 지정하는 경우 이 필드의 값은 레이블 형식의 식별자여야 하며 접두사는 선택 사항이다(예: "internal-vip" 또는 "example.com/internal-vip"). 접두사가 없는 이름은 최종 사용자용으로 예약되어 있다. 이 필드는 서비스 타입이 ''LoadBalancer''일 때만 설정할 수 있다. 설정하지 않으면 기본 로드 밸런서 구현체가 사용된다. 현재는 보통 클라우드 공급자 연동 기능이 기본 구현체 역할을 하지만, 기본 구현체가 무엇이든 이 규칙은 똑같이 적용되어야 한다. 설정하면 해당 클래스의 서비스를 감시하는 로드 밸런서 구현체가 있다고 가정한다. 모든 기본 로드 밸런서 구현체(예: 클라우드 공급자)는 이 필드를 설정한 서비스를 무시해야 한다. 이 필드는 서비스를 ''LoadBalancer'' 타입으로 생성하거나 업데이트할 때만 설정할 수 있다. 한번 설정하면 변경할 수 없다. 서비스를 ''LoadBalancer''가 아닌 타입으로 업데이트하면 이 필드는 지워진다.'
io.k8s.api.core.v1.ServiceSpec/loadBalancerIP:
- 3b83bce7c18139f7 A12A6A3A3A7: 서비스 타입이 LoadBalancer인 경우에만 적용된다.
  c15f940fcaef5f73 250da8fe2a4c3630 A77A7AA26: 로드 밸런서를 생성할 때 loadBalancerIP를 지정할 수 있는 클라우드 공급자에서만 이 기능을 사용할 수 있다.
  b1f380c20a7de859 0585d2b0ce58d126 A63: 클라우드 공급자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
  994bd14eff1967b0 e26911c398209ba5 A9A65: '사용 중단: 이 필드는 명세가 불충분하여 구현체마다 의미가 다르다.'
  14b179fc17519a8c cc66af3ceceaa985 A46: 이식성이 없으며 이중 스택을 지원하지 않을 수 있다.
  e5872934791be142 7fb72da7e2ceebe0 A68: 구현체별 어노테이션이 있으면 그 어노테이션을 사용하는 것이 좋다.
- 35000cd549388c90 4A7AA13A6A3A3A7: 서비스 타입이 LoadBalancer인 경우에만 적용된다.
  40804a481cc1359a 250da8fe2a4c3630 A77A7AA26: 로드 밸런서를 생성할 때 loadBalancerIP를 지정할 수 있는 클라우드 공급자에서만 이 기능을 사용할 수 있다.
  7dae18f843d52da9 0585d2b0ce58d126 A63: 클라우드 공급자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
- e26911c398209ba5 A9A65: '사용 중단: 이 필드는 명세가 불충분하여 구현체마다 의미가 다르다.'
  c155a31f9c8588df cc66af3ceceaa985 A46: 이식성이 없으며 이중 스택을 지원하지 않을 수 있다.
  43e864dac1b85770 7fb72da7e2ceebe0 A68: 구현체별 어노테이션이 있으면 그 어노테이션을 사용하는 것이 좋다.
io.k8s.api.core.v1.ServiceSpec/loadBalancerSourceRanges:
- 34d738593314ed1c A129AA1: 이 필드를 지정하고 플랫폼도 이를 지원하면, 지정한 클라이언트 IP의 트래픽만 클라우드 공급자의 로드 밸런서를 통과할 수 있다.
  e418c9924b0a2b89 822300ade9e4f59b A63: 클라우드 공급자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
  aa9401f1191f2b62 5f4fa3f3b48febf1 A83: '자세한 정보: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
- 751ffb1efdacb109 4A7A5A5A129AA1: 이 필드를 지정하고 플랫폼도 이를 지원하면, 지정한 클라이언트 IP의 트래픽만 클라우드 공급자의 로드 밸런서를 통과할 수 있다.
  be8d14a7620cc04f 822300ade9e4f59b A63: 클라우드 공급자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
  b0e5715e08c020cc 5f4fa3f3b48febf1 A83: '자세한 정보: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
io.k8s.api.core.v1.ServiceSpec/ports:
- 9ef26c27d90c5306 A40: 이 서비스가 노출하는 포트의 목록이다.
  de743fcd135e61f8 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- 17f0cc82f4c35a9f 48: 이 서비스가 노출하는 포트의 목록이다.
  a60c0f69f9970afe 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/publishNotReadyAddresses:
- 65fe58060675f6c3 7A2A4A59A50: 이 서비스의 엔드포인트를 다루는 모든 에이전트가 준비 여부 표시를 무시해야 하는지를 나타낸다.
  16bf85af8a6ee13e 998c8ede3f1398d4 A41A7A3A7A17AAAAAA13A31: 주로 스테이트풀셋의 헤드리스 서비스에서 피어 디스커버리용으로 파드의 SRV DNS 레코드를 전파할 때 설정한다.
  2e7c9058e54efd0f ad753a0a30d967f4 A2A32A11A7A16A69A19: 서비스의 Endpoints 및 엔드포인트슬라이스 리소스를 생성하는 쿠버네티스 컨트롤러는 이 필드가 설정되면 파드 자체가 준비되지 않았더라도 모든 엔드포인트를 "준비된" 것으로 간주한다.
  2a374e545685d9bb 909ae06a3fb014bc A21A37A10A7A40: 쿠버네티스가 생성한 엔드포인트만 Endpoints 또는 엔드포인트슬라이스 리소스로 받아 사용하는 에이전트는 이 동작을 전제로 해도 된다.
io.k8s.api.core.v1.ServiceSpec/selector:
- 87dba707428bbdc2 A66: 레이블 키와 값이 이 셀렉터와 일치하는 파드로 서비스 트래픽을 라우팅한다.
  44656b491c97de6a c141c14f41b7d047 A85A22: 비어 있거나 없으면 서비스의 엔드포인트를 관리하는 외부 프로세스가 있다고 가정하며, 쿠버네티스는 그 엔드포인트를 수정하지 않는다.
  079b3cf045452710 cb7da28433bf7d39 A17A6AAA3A6A3A7: ClusterIP, NodePort, LoadBalancer 타입에만 적용된다.
  07ca60ef92d1f0fa 4cc682e5d839b148 A14A7A3: 타입이 ExternalName이면 무시된다.
  7a867ed2da4b32f3 2680a69be0dc7e59 A61: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/'
- 51034045d4b7a80c 76: 레이블 키와 값이 이 셀렉터와 일치하는 파드로 서비스 트래픽을 라우팅한다.
  8aaf0c2ae07ea997 c141c14f41b7d047 A85A22: 비어 있거나 없으면 서비스의 엔드포인트를 관리하는 외부 프로세스가 있다고 가정하며, 쿠버네티스는 그 엔드포인트를 수정하지 않는다.
  80df436bef119620 cb7da28433bf7d39 A17A6AAA3A6A3A7: ClusterIP, NodePort, LoadBalancer 타입에만 적용된다.
  6592eb94dc15ca80 4cc682e5d839b148 A14A7A3: 타입이 ExternalName이면 무시된다.
  29fb92849b294393 2680a69be0dc7e59 A61: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/'
io.k8s.api.core.v1.ServiceSpec/sessionAffinity:
- 8e951de88a104b62 A7A5AA3A3: '"ClientIP"와 "None"을 지원한다.'
  055575b2e31ac4dd 0ae02eff663d66c8 A28: 세션 어피니티를 유지하는 데 사용한다.
  74d2c92e4f794b3f b15ab0e6fc7605b2 A11AA20: 클라이언트 IP 기반 세션 어피니티를 활성화한다.
  a040beeaf3b968cc c11957940658a3a6 A5A5AA2A3: ClientIP 또는 None이어야 한다.
  fbfdea36eeddaf16 91b509a8891c7e2b A9A3: 기본값은 None이다.
  80a964ccf043e80f 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- fe444ba63dabdbd3 5A5AA5: 클라이언트 IP 기반이다.
- ada211e789019997 17: 세션 어피니티가 없다.
- 58dd059a1df1fd57 7A15A5AA3A3: '"ClientIP"와 "None"을 지원한다.'
  c90217adc7d63100 0ae02eff663d66c8 A28: 세션 어피니티를 유지하는 데 사용한다.
  c1b6e973024de741 b15ab0e6fc7605b2 A11AA20: 클라이언트 IP 기반 세션 어피니티를 활성화한다.
  535c9d57fcf90cc5 c11957940658a3a6 A5A5AA2A3: ClientIP 또는 None이어야 한다.
  52c81baf0af1c01d 91b509a8891c7e2b A9A3: 기본값은 None이다.
  98c1b363e447b958 669625faa14ee43c A88: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/sessionAffinityConfig:
- 1b74d3735b6bfb62 7A7A47: 세션 어피니티 구성이다.
io.k8s.api.core.v1.ServiceSpec/trafficDistribution:
- 0b7cb9ceb14a4f15 A6A69A15: 서비스 엔드포인트로 트래픽을 분배할 때 선호하는 방식을 지정한다.
  69b48aaea9066078 d3d22bb627a68358 A79: 구현체는 이 필드를 힌트로 사용할 수 있지만 엄격히 따를 의무는 없다.
  fdab63495e70f699 1b89b99be415a0f8 A68: 설정하지 않으면 구현체의 기본 라우팅 전략이 적용된다.
  399dfb6fee5fc82f eacab983b9cd38d2 A6A5A64: '"PreferClose"로 설정하면 구현체는 같은 영역에 있는 엔드포인트를 우선해야 한다.'
- 0b7cb9ceb14a4f15 A6A69A15: 서비스 엔드포인트로 트래픽을 분배할 때 선호하는 방식을 지정한다.
  69b48aaea9066078 d3d22bb627a68358 A79: 구현체는 이 필드를 힌트로 사용할 수 있지만 엄격히 따를 의무는 없다.
  fdab63495e70f699 1b89b99be415a0f8 A68: 설정하지 않으면 구현체의 기본 라우팅 전략이 적용된다.
  f805e56369b1d9db 69c68b2c1a970159 A6A5A79: '"PreferClose"로 설정하면 구현체는 토폴로지상 가까운(예: 같은 영역) 엔드포인트를 우선해야 한다.'
  09d58d94028afb30 a0a8e451deee6724 A34A6A6A18: 베타 필드이며 ServiceTrafficDistribution 기능을 활성화해야 한다.
io.k8s.api.core.v1.ServiceSpec/type:
- e9e2fd777f934061 20A15: 서비스가 노출되는 방식을 결정한다.
  1898fa5e9e1435f6 23951480c69a74dd A9A6AA: 기본값은 ClusterIP이다.
  8f2722091d187d56 4a9d9ab7f2c7c4d7 A14A7A3A6AAA3A6A3A7: 허용 값은 ExternalName, ClusterIP, NodePort, LoadBalancer이다.
  506fa7ad2615b91e 96adc7da10e9e7c5 A6AA25AA34: '"ClusterIP"는 엔드포인트로 로드 밸런싱하기 위한 클러스터 내부 IP 주소를 할당한다.'
  cf4b0766b94cc9ce 612f8f367e9a3dbb A80A16A7A11: 엔드포인트는 셀렉터로 결정되며, 셀렉터를 지정하지 않으면 수동으로 만든 Endpoints 오브젝트나 엔드포인트슬라이스 오브젝트로 결정된다.
  a795d6bf2c123af2 deb11d8b97724c6c A8AA2A12AA73AA: clusterIP가 "None"이면 가상 IP가 할당되지 않으며, 가상 IP 대신 엔드포인트 집합이 그대로 게시된다.
  12a779fa0308dbaa ddadcc409344c7d3 A3A11A6AA69AA: '"NodePort"는 ClusterIP를 기반으로 하며, clusterIP와 같은 엔드포인트로 라우팅하는 포트를 모든 노드에 할당한다.'
  dae874fc59ec7005 1454dedc88ea5e8b A3A15A3A104AA: '"LoadBalancer"는 NodePort를 기반으로 하며, (현재 클라우드에서 지원하는 경우) clusterIP와 같은 엔드포인트로 라우팅하는 외부 로드 밸런서를 생성한다.'
  34989dcea9500067 f2a90c7ab7d9a1f2 A7A43A3: '"ExternalName"은 이 서비스를 externalName에 지정한 이름의 별칭으로 만든다.'
  6d9ba9b580b9f28a ce16152be0c1db65 A29A7A11: 그 밖의 몇몇 필드는 ExternalName 서비스에 적용되지 않는다.
  a5c3de52b834169d 905626c92367b03b A91: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types'
- 983e5c611046c293 62AA: 클러스터 내부에서만 클러스터 IP로 서비스에 접근할 수 있다.
- 4a1ea496482acfd0 89AAAAA47: 서비스가 외부 이름의 참조로만 구성되며, kubedns나 같은 역할을 하는 시스템이 이 이름을 CNAME 레코드로 반환할 뿐 파드를 노출하거나 프록시하지는 않는다.
- 7dd05a6d60b2f6b9 91A3A7: '''NodePort'' 타입의 동작에 더해, 클라우드 공급자가 지원하면 외부 로드 밸런서로도 서비스를 노출한다.'
- e9ef7a6511bea25f 58A6AA4: '''ClusterIP'' 타입의 동작에 더해, 모든 노드의 포트 하나로도 서비스를 노출한다.'
io.k8s.api.core.v1.ServiceStatus:
- 01db8615319df83c A6A41: 서비스의 현재 상태를 나타낸다.
io.k8s.api.core.v1.ServiceStatus/conditions:
- a47ad9a0feac78b2 A18: 현재 서비스 상태이다.
io.k8s.api.core.v1.ServiceStatus/loadBalancer:
- 34b96d3171ac5346 A3A62: 로드 밸런서가 있으면 그 현재 상태를 담는다.
io.k8s.api.core.v1.SessionAffinityConfig:
- 8756a16bb778b2ae A6A7A49: 세션 어피니티 구성이다.
io.k8s.api.core.v1.SessionAffinityConfig/clientIP:
- cc190a0ce6df9f29 6AA27A5AA20: 클라이언트 IP 기반 세션 어피니티의 구성이다.
io.k8s.api.core.v1.SleepAction:
- 4d0931317597a61d A4A26: '"sleep" 액션을 나타낸다.'
io.k8s.api.core.v1.SleepAction/seconds:
- bae4ea7bcfb2eb4a A33: 대기할 시간(초)이다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource:
- ed6ed9fd55943d97 A10A6AA24: StorageOS 퍼시스턴트볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/secretRef:
- 1b9c539835e58a5a 6A40A6AAAAA11: StorageOS API 자격증명을 얻는 데 사용할 시크릿을 지정한다.
  51b8a854b1e01431 bdff2d98598d4949 A41: 지정하지 않으면 기본값으로 시도한다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeName:
- 6231d4a22b44c8a6 6A30A6AA6: 사람이 읽을 수 있는 StorageOS 볼륨 이름이다.
  98eea35bb67b1f6e d895d90ec52613f9 A39: 볼륨 이름은 네임스페이스 안에서만 고유하다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeNamespace:
- c5dcf8032e982815 6A42A6AA: StorageOS 안에서 볼륨이 속할 범위를 지정한다.
  9dce1a730a8b9a66 b65e9f1416f5e46c A30A22: 네임스페이스를 지정하지 않으면 파드의 네임스페이스가 사용된다.
  4161cea1ce7b830c da1413d49074785c A12A38A6AA21: 이렇게 하면 쿠버네티스에서 이름의 범위를 나누는 방식이 StorageOS에도 그대로 반영되어 두 시스템이 더 긴밀하게 통합된다.
  3cc956875a06c50d 37f7b7b59ae7fb37 A2A5A41: 기본 동작을 오버라이드하려면 VolumeName을 원하는 이름으로 설정한다.
  ba6c8320b96fab95 de31a1b376871d44 A43A6AA: StorageOS 안에서 네임스페이스를 사용하지 않는다면 "default"로 설정한다.
  741ba78d7c161f65 2cd9c6114da15047 A32A6AA13: StorageOS에 아직 없는 네임스페이스는 새로 생성된다.
io.k8s.api.core.v1.Sysctl:
- f446f02999a6026c A35: 설정할 커널 파라미터를 정의한다.
io.k8s.api.core.v1.Sysctl/name:
- 714f00c5085993a0 A19: 설정할 프로퍼티의 이름이다.
io.k8s.api.core.v1.Sysctl/value:
- 3c7e7c3ecc05608d A20: 설정할 프로퍼티의 값이다.
io.k8s.api.core.v1.TCPSocketAction:
- 19f5f8c9e1978293 AAAA5A43: 소켓을 여는 방식의 액션을 나타낸다.
io.k8s.api.core.v1.TCPSocketAction/host:
- 724b9f49825b2e1f A7A34AA: '선택 사항: 접속할 호스트네임이며 기본값은 파드 IP이다.'
- 5e5df727b7cacb0b 52AA: '선택 사항: 접속할 호스트네임이며 기본값은 파드 IP이다.'
io.k8s.api.core.v1.TCPSocketAction/port:
- 8bbcb29d696fa23a A42: 접근할 컨테이너 포트의 번호 또는 이름이다.
  0c97671b32391f3e 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  5543c85997555829 beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
- e015ae6cf3fb52aa 52: 접근할 컨테이너 포트의 번호 또는 이름이다.
  847bf8391ea07a89 2848550d3de5ea06 A23: 번호는 1에서 65535 사이여야 한다.
  e9f56f9247d73c29 beac2120432c89ee A11AAAAAAAAAAA: 이름은 IANA_SVC_NAME이어야 한다.
io.k8s.api.core.v1.Taint:
- 9a8b09cd81ad7559 A10A58A4: 이 테인트(taint)가 붙은 노드는 테인트를 용인하지 않는 모든 파드에 "effect"로 지정한 효과를 적용한다.
io.k8s.api.core.v1.Taint/effect:
- d0a3630555bbec7f A7: 필수이다.
  6de4012d239f7ad2 4821fb55ad5aae2b A49: 이 테인트를 용인하지 않는 파드에 적용되는 효과이다.
  bf37acac44f0be19 e24de4490dc8c0b4 A14A1A7A5A1A10A1A6: 허용 값은 NoSchedule, PreferNoSchedule, NoExecute이다.
- cc7c0e82b776bfa4 A50: 이미 실행 중인 파드 중 테인트를 용인하지 않는 파드를 모두 축출한다.
  c6bdeed06e466416 b3a0b0d1019df1ab A18A3A9: 현재는 NodeController가 적용한다.
- f715ef3ce42d23c0 A89A90: 테인트를 용인하지 않는 새 파드는 노드에 스케줄링하지 않지만, 스케줄러를 거치지 않고 Kubelet에 제출된 파드는 모두 시작할 수 있고 이미 실행 중인 파드도 모두 계속 실행할 수 있다.
  1e88c917b3d4470b cf74ad549028ce09 A21: 스케줄러가 적용한다.
- e55c893cc96205b1 A3A4A5A1A119: TaintEffectNoSchedule과 비슷하지만, 새 파드의 스케줄링을 완전히 금지하지는 않고 스케줄러가 해당 노드를 가급적 피하도록 한다.
  27f43fe648fb282b cf74ad549028ce09 A21: 스케줄러가 적용한다.
- 0cd1a43b0fff8293 58: 이 테인트를 용인하지 않는 파드에 적용되는 효과이다.
  2730ea3e32c97d56 d0a3630555bbec7f A7: 필수이다.
  a4a9fc61a193cb80 e24de4490dc8c0b4 A14A1A7A5A1A10A1A6: 허용 값은 NoSchedule, PreferNoSchedule, NoExecute이다.
io.k8s.api.core.v1.Taint/key:
- d0a3630555bbec7f A7: 필수이다.
  7858fe67efe8bfd0 96ebab7c71237adf A28: 노드에 적용할 테인트 키이다.
- a03e39297f1d900d 34A7A28: 노드에 적용할 테인트 키이다. 필수이다.
io.k8s.api.core.v1.Taint/timeAdded:
- 623684600c19d76d A3A44: 테인트가 추가된 시각이다.
- 623684600c19d76d A3A44: 테인트가 추가된 시각이다.
  069a15282c016493 3309ee8cea11054c A17A1A12: NoExecute 테인트에만 기록된다.
io.k8s.api.core.v1.Taint/value:
- 004737acda4c764d A38: 테인트 키에 대응하는 테인트 값이다.
- cde1d4a401e97356 46: 테인트 키에 대응하는 테인트 값이다.
io.k8s.api.core.v1.Toleration:
- d4879ea9cc20e36b A9A104: 이 톨러레이션(toleration)이 지정된 파드는 일치 연산자 <operator>로 비교했을 때 <key,value,effect> 조합과 일치하는 모든 테인트를 용인한다.
io.k8s.api.core.v1.Toleration/effect:
- 2b795a2f35adab73 A35: 비교할 테인트 효과이다.
  532de83d02af6e3a b50316abc578bae3 A29: 비어 있으면 모든 테인트 효과와 일치한다.
  819446514d70ea85 7aa15ab5171a742f A28A1A7A5A1A10A1A6: 지정하는 경우 허용 값은 NoSchedule, PreferNoSchedule, NoExecute이다.
io.k8s.api.core.v1.Toleration/key:
- 2f09011bdfbc4def A41: 톨러레이션이 적용되는 테인트 키이다.
  690dfe4810d4546a 64157673cee2822e A26: 비어 있으면 모든 테인트 키와 일치한다.
  8a3b796c20606326 1a43706de040a253 A28A51: 키가 비어 있으면 연산자는 Exists여야 하며, 이 조합은 모든 값 및 모든 키와 일치한다.
io.k8s.api.core.v1.Toleration/operator:
- 8a005186e0437974 A44: 키와 값의 관계를 나타낸다.
  e7aa899f62b54784 f5e99e8bf539b980 A16A5A4A4A1: 유효한 연산자는 Exists, Equal, Lt, Gt이다.
  cbab2039e89ddb04 788849e58a32c02b A9A4: 기본값은 Equal이다.
  c35595be86bba760 cd9a9914020587cd A86: Exists는 값에 와일드카드를 쓴 것과 같으므로, 파드가 특정 범주의 모든 테인트를 용인할 수 있다.
  683870a207b386e3 60083b59d543485e A4A45A4A9A9A8: Lt와 Gt는 값을 숫자로 비교한다(TaintTolerationComparisonOperators 기능 게이트를 활성화해야 한다).
- 8a005186e0437974 A44: 키와 값의 관계를 나타낸다.
  055db9be78771dc6 16ec58c3fe97a53c A16A8A4: 유효한 연산자는 Exists와 Equal이다.
  c598eca122442ab5 788849e58a32c02b A9A4: 기본값은 Equal이다.
  7d540bfb2de097bd cd9a9914020587cd A86: Exists는 값에 와일드카드를 쓴 것과 같으므로, 파드가 특정 범주의 모든 테인트를 용인할 수 있다.
io.k8s.api.core.v1.Toleration/tolerationSeconds:
- a5a37b504af3bfd4 A9A63A1A50: 톨러레이션이 테인트를 용인하는 기간을 나타낸다(톨러레이션의 효과가 NoExecute여야 하며, 그렇지 않으면 이 필드는 무시된다).
  4112b6eab5dababa 61d843ac9c16a67f A61: 기본적으로 설정되지 않으며, 이 경우 테인트를 영구히 용인한다(축출하지 않는다).
  cf1d3a6f256c9627 8ce71a9dffb39102 A62: 시스템은 0과 음수 값을 0(즉시 축출)으로 취급한다.
io.k8s.api.core.v1.Toleration/value:
- 21f4defe3ea75d75 A41: 톨러레이션과 일치하는 테인트 값이다.
  a2ae274d18280c76 eb799664b9ca6b11 A14A53: 연산자가 Exists이면 값은 비어 있어야 하며, 그렇지 않으면 일반 문자열이다.
io.k8s.api.core.v1.TopologySpreadConstraint:
- 4db084b9692994f5 A7A5A62: 조건에 맞는 파드를 지정한 토폴로지에 어떻게 분배할지 정한다.
io.k8s.api.core.v1.TopologySpreadConstraint/labelSelector:
- b610e317794de487 A4A31: 조건에 맞는 파드를 찾는 데 사용된다.
  7daefe567b03a104 a68b181b1937214c A99: 각 토폴로지 도메인의 파드 수는 이 레이블 셀렉터와 일치하는 파드를 세어 구한다.
io.k8s.api.core.v1.TopologySpreadConstraint/matchLabelKeys:
- 9154b5f4df134d2e A4A4A72: 분배 계산에 포함할 파드를 선택하는 파드 레이블 키의 집합이다.
  f41a26d4fa934aa9 f7c06a512b744060 A73AAA11A88: 새 파드의 레이블에서 이 키의 값을 조회한 뒤, 그 키-값 레이블을 labelSelector와 AND로 결합하여 해당 파드의 분배 계산에 포함할 기존 파드 집합을 선택한다.
  c37b315255120ca7 cc2b0f630cf17215 A33A4A4A6A4A7: 같은 키가 MatchLabelKeys와 LabelSelector에 모두 있어서는 안 된다.
  02fea8216acbd1a3 21c4509724f5aaa7 A4A4A18A4A14: LabelSelector를 설정하지 않으면 MatchLabelKeys를 설정할 수 없다.
  588a7a6140292d44 33f1d2086d5de3c2 A51: 새 파드의 레이블에 없는 키는 무시된다.
  aa101147d574eb05 ce74fbe47aa9900a A41A7: null이거나 빈 목록이면 labelSelector와의 일치 여부만 확인한다.
- f9837ed6ee62417e A29A4A4A3A1A2A7A43: 베타 필드이며 MatchLabelKeysInPodTopologySpread 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.TopologySpreadConstraint/maxSkew:
- a4a2f65e1f0f6862 A2A56: 파드가 고르지 않게 분배되는 것을 어느 정도까지 허용할지 나타낸다.
  972c138029503e59 15ac5b6cb8928640 A7A12A1A2A108: '`whenUnsatisfiable=DoNotSchedule`이면 대상 토폴로지에서 일치하는 파드의 수와 전역 최솟값 사이에 허용되는 최대 차이를 뜻한다.'
  a91c53d5abb0e283 e272c8d1db28d53c A109A2A6: 전역 최솟값은 일치하는 파드를 적격 도메인별로 세었을 때 가장 작은 값이며, 적격 도메인의 수가 MinDomains보다 적으면 0이다.
  ed432ce9ae9912f8 8b662ee83a979035 A23A2A33A15A27: 예를 들어 영역이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 2/2/1로 분배되어 있다면 전역 최솟값은 1이다.
  6191e0d5f9019fc3 d1bca1ee8e9383a1 12AAAAA: '| zone1 | zone2 | zone3 | | P P | P P | P |'
- 0bd39afbb8cbe4e0 2A2A84A5A20A2A3: MaxSkew가 1이면 새 파드는 zone3에만 스케줄링할 수 있으며 그 결과 2/2/2가 된다. zone1(zone2)에 스케줄링하면 zone1(zone2)의 ActualSkew(3-1)가 MaxSkew(1)를 초과하게 된다.
- 5f6bbb58e6f2a3d9 2A2A41: MaxSkew가 2이면 새 파드는 어느 영역에나 스케줄링할 수 있다.
- 933c0fe33ddfc339 A7A12A7A60: '`whenUnsatisfiable=ScheduleAnyway`이면 이 기준을 충족하는 토폴로지가 우선적으로 선택된다.'
  131869efdd17673f e3d57ef04f48a19d A16: 필수 필드이다.
  2e2b54fd436c77fd 0f26a311104bedf6 A28: 기본값은 1이며 0은 허용되지 않는다.
io.k8s.api.core.v1.TopologySpreadConstraint/minDomains:
- d34ca89d36f227da A2A46: 적격 도메인의 최소 개수이다.
  6479f191e005f0fc 6cf5ccbdc38bd5ef A66A6A2A7A49A14: 토폴로지 키가 일치하는 적격 도메인의 수가 minDomains보다 적으면 파드 토폴로지 분배 기능은 "전역 최솟값"을 0으로 놓고 차이(skew)를 계산한다.
  f67d14bf795cefdb e7a172f33b1043d6 A78A38: 반면 토폴로지 키가 일치하는 적격 도메인의 수가 minDomains 이상이면 이 값은 스케줄링에 영향을 주지 않는다.
  1923584c256dbc83 688c5255f8b60cb7 A51A38A3A17: 따라서 적격 도메인의 수가 minDomains보다 적으면 스케줄러는 해당 도메인에 파드를 maxSkew개보다 많이 스케줄링하지 않는다.
  e47bbf99719a7752 3c43a26705d9c83c A35A2A15: 값이 nil이면 제약 조건은 MinDomains가 1인 것처럼 동작한다.
  cfaa78b3e83b84f5 9f20aa39afe385d9 A32: 허용 값은 0보다 큰 정수이다.
  c6bcbd5872325e86 b7cbe87e59cb7832 A16A3A18A1A2A7: 값이 nil이 아니면 WhenUnsatisfiable은 DoNotSchedule이어야 한다.
- f54a7f1e3c0beff5 A23A2A10A2A36A27AAAAAAA27A2A32A36A54A46A2A3: 예를 들어 영역이 3개인 클러스터에서 MaxSkew가 2로, MinDomains가 5로 설정되어 있고 labelSelector가 같은 파드가 2/2/2로 분배되어 있다고 하자. | zone1 | zone2 | zone3 | | P P | P P | P P | 도메인의 수가 5(MinDomains)보다 적으므로 "전역 최솟값"은 0으로 취급된다. 이 상황에서는 새 파드를 세 영역 중 어디에 스케줄링하더라도 계산된 차이(skew)가 3(3 - 0)이 되어 MaxSkew를 위반하므로, labelSelector가 같은 새 파드를 스케줄링할 수 없다.
- 28fc18755f076d64 A23A2A10A2A36A15: 예를 들어 영역이 3개인 클러스터에서 MaxSkew가 2로, MinDomains가 5로 설정되어 있고 labelSelector가 같은 파드가 2/2/2로 분배되어 있다고 하자.
io.k8s.api.core.v1.TopologySpreadConstraint/nodeAffinityPolicy:
- b24c6702a53ec020 A3A7A28A7A11A43: 파드 토폴로지 분배의 차이(skew)를 계산할 때 파드의 nodeAffinity/nodeSelector를 처리하는 방법이다.
  11ad184c8f87df2a 8c6dfb9e90bcd7d5 A9: 옵션은 다음과 같다.
- b284e19e146f593a A25A11A35: 'Honor: nodeAffinity/nodeSelector와 일치하는 노드만 계산에 포함된다.'
- be8f364a6da4ea14 A9A11A17: 'Ignore: nodeAffinity/nodeSelector가 무시된다.'
  a7894428ef1d73fe a9a57c9d64e33bf3 A35: 모든 노드가 계산에 포함된다.
- c9625497358bcfe5 A43A10: 이 값이 nil이면 Honor 정책과 동일하게 동작한다.
- c9625497358bcfe5 A43A10: 이 값이 nil이면 Honor 정책과 동일하게 동작한다.
  6309b8175e4b5ac9 8ccd9cbe3aa96a3f A41A3A8A5A1A2A7A16: 베타 기능이며 NodeInclusionPolicyInPodTopologySpread 기능 플래그로 기본 활성화된다.
- 9a75ed5b18097302 67: 파드 토폴로지 분배의 차이(skew)를 계산할 때 이 스케줄링 조건을 반영한다.
- 6176acfc33d331b6 70: 파드 토폴로지 분배의 차이(skew)를 계산할 때 이 스케줄링 조건을 무시한다.
io.k8s.api.core.v1.TopologySpreadConstraint/nodeTaintsPolicy:
- 1e0149bf8965c50e A3A5A74: 파드 토폴로지 분배의 차이(skew)를 계산할 때 노드 테인트를 처리하는 방법이다.
  c9041a03d4a9da37 8c6dfb9e90bcd7d5 A9: 옵션은 다음과 같다.
- 0142851188da2999 A90: 'Honor: 테인트가 없는 노드가 포함되며, 테인트가 있는 노드도 새 파드에 해당 톨러레이션이 있으면 포함된다.'
- 9bc84fe6fec4c9ae A25: 'Ignore: 노드 테인트가 무시된다.'
  b64b7e7369f383ba f66471559def2408 A18: 모든 노드가 포함된다.
- 55a3134d87d61ab7 A43A11: 이 값이 nil이면 Ignore 정책과 동일하게 동작한다.
- 55a3134d87d61ab7 A43A11: 이 값이 nil이면 Ignore 정책과 동일하게 동작한다.
  5937d170a92224b0 8ccd9cbe3aa96a3f A41A3A8A5A1A2A7A16: 베타 기능이며 NodeInclusionPolicyInPodTopologySpread 기능 플래그로 기본 활성화된다.
io.k8s.api.core.v1.TopologySpreadConstraint/topologyKey:
- a055ec6de8cadb96 A7A22: 노드 레이블의 키이다.
  2b8f62c1a7bea304 5f60e0ec5512501c A81: 이 키의 레이블이 있고 그 값이 동일한 노드는 같은 토폴로지에 있는 것으로 간주된다.
  f9cb786e29f6dae2 950e9c4f3e6b646a A75: 각 <key, value>를 "버킷"으로 보고, 파드를 각 버킷에 가능한 한 고르게 배치한다.
  857c6bf1f631df32 944e80bc0598f78f A46: 도메인이란 토폴로지의 개별 인스턴스를 말한다.
  3c5261e6425fcc52 aa863bd7eaad65e7 A71A7A12A5A5: 적격 도메인이란 소속 노드가 nodeAffinityPolicy와 nodeTaintsPolicy의 요구 사항을 충족하는 도메인을 말한다.
  b3822ba051ee7235 f093315fda95c3af 2A1A7A28A26: 예를 들어 TopologyKey가 "kubernetes.io/hostname"이면 각 노드가 그 토폴로지의 도메인이다.
  f76ebb57e6e72ac7 6cef066cea3e80da A4A7A59: TopologyKey가 "topology.kubernetes.io/zone"이면 각 영역이 그 토폴로지의 도메인이다.
  c3a69ab5487eeb8d e3d57ef04f48a19d A16: 필수 필드이다.
io.k8s.api.core.v1.TopologySpreadConstraint/whenUnsatisfiable:
- 1fa1a90dab44e494 A3A74: 파드가 분배 제약 조건을 충족하지 않을 때 파드를 처리하는 방법이다.
- 7777030511a65a7a A1A2A46: DoNotSchedule(기본값)은 파드를 스케줄링하지 않도록 스케줄러에 지시한다.
- 47b1748ce83b7051 A7A114: ScheduleAnyway는 파드를 어느 위치에든 스케줄링하되, 차이(skew)를 줄이는 데 도움이 되는 토폴로지를 우선하도록 스케줄러에 지시한다.
- 0221433524d1c031 A22A88A2A17A23A2A33A27AAAAAA1A3A19A1A2A56A5A22A2A3A77A16: 새로 들어오는 파드를 어느 노드에 배정하더라도 하나 이상의 토폴로지에서 "MaxSkew"를 위반하는 경우에 한하여 그 파드의 제약 조건을 "Unsatisfiable"(충족 불가)로 간주한다. 예를 들어 영역이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 3/1/1로 분배되어 있다고 하자. | zone1 | zone2 | zone3 | | P P P | P | P | WhenUnsatisfiable이 DoNotSchedule로 설정되어 있으면, zone2(zone3)의 ActualSkew(2-1)가 MaxSkew(1)를 충족하므로 새로 들어오는 파드는 zone2(zone3)에만 스케줄링할 수 있으며 그 결과 3/2/1(3/1/2)이 된다. 다시 말해 클러스터는 여전히 불균형할 수 있지만, 스케줄러가 클러스터를 *더욱* 불균형하게 만들지는 않는다. 필수 필드이다.
- d4f438dff9c00d6b 70: 제약 조건이 충족되지 않으면 파드를 스케줄링하지 않도록 스케줄러에 지시한다.
- 1298b3af474589d0 69: 제약 조건이 충족되지 않더라도 파드를 스케줄링하도록 스케줄러에 지시한다.
- aabd43b545452c6b A22A88A2A17: 새로 들어오는 파드를 어느 노드에 배정하더라도 하나 이상의 토폴로지에서 "MaxSkew"를 위반하는 경우에 한하여 그 파드의 제약 조건을 "Unsatisfiable"(충족 불가)로 간주한다.
  1d68a97a262c444e 1f6a31a8d60eb47b A23A2A33A15: 예를 들어 영역이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 3/1/1로 분배되어 있다고 하자.
io.k8s.api.core.v1.TypedLocalObjectReference:
- c9000faf5c3618e8 A4A4A5A93: 같은 네임스페이스에서 지정된 타입의 참조 대상 오브젝트를 찾는 데 필요한 정보를 담는다.
io.k8s.api.core.v1.TypedObjectReference:
- 797f7683e0c6cf19 A4A5A71: 참조 대상 오브젝트를 찾는 데 필요한 정보를 타입과 함께 담는다.
io.k8s.api.core.v1.TypedObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: 참조 대상 리소스의 그룹이다.
  17b0242f9b6fd1e5 3a549eecd26a7188 A1AAAA30A18AAA5: APIGroup을 생략하면 지정한 Kind가 코어 API 그룹에 속해야 한다.
  e17c45e8a6bf55fb de8811854afc15ad A25AAAA14: 그 밖의 모든 서드파티 타입에는 APIGroup이 필수이다.
io.k8s.api.core.v1.TypedObjectReference/namespace:
- a90ea93506d5423c A47A54A8A88A5A8A27A4A19A4A8A5A3A27: 참조 대상 리소스의 네임스페이스이다. 참고로 네임스페이스를 지정할 때는 그 네임스페이스에 gateway.networking.k8s.io/ReferenceGrant 오브젝트가 있어야 하며, 네임스페이스 소유자는 이 오브젝트로 참조를 수락한다. 자세한 내용은 ReferenceGrant 문서를 참고한다. (알파) 이 필드를 사용하려면 CrossNamespaceVolumeDataSource 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.Volume:
- 7fe1f24eb217ac3a A72: 파드에서 이름을 붙여 정의한 볼륨을 나타내며, 파드의 모든 컨테이너가 접근할 수 있다.
io.k8s.api.core.v1.Volume/configMap:
- 9a3f77d7b9fd6c83 6A19A30: 이 볼륨을 채울 컨피그맵이다.
io.k8s.api.core.v1.Volume/csi:
- f4b49b72f07a6295 3A8A6A64AAA7: 특정 외부 CSI 드라이버가 처리하는 CSI(Container Storage Interface) 임시 스토리지이다.
io.k8s.api.core.v1.Volume/downwardAPI:
- 8f325ddf9d129aa2 8AAA18AAA39: 이 볼륨에 파드 정보를 채워 넣을 다운워드 API이다.
io.k8s.api.core.v1.Volume/emptyDir:
- cf8f97c843a0c9bf 5A54: 파드와 수명을 같이하는 임시 디렉터리이다.
  10a47817bc54f547 f5822aa409e101e3 A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.Volume/ephemeral:
- 193eb6e4b20cb88b 62: 클러스터 스토리지 드라이버가 처리하는 볼륨이다.
  956fdea5d4d87b54 d9df246b7fab724c A107: 볼륨의 라이프사이클은 이를 정의한 파드를 따르므로, 볼륨은 파드가 시작되기 전에 생성되고 파드가 제거될 때 삭제된다.
- aa26fd08a5ed6dad A230A9A5A7A8A5A62A9A5A4: a) 파드가 실행되는 동안에만 볼륨이 필요하고, b) 스냅샷 복원이나 용량 추적 같은 일반 볼륨의 기능이 필요하고, c) 스토리지 드라이버를 스토리지클래스로 지정하며, d) 스토리지 드라이버가 퍼시스턴트볼륨클레임을 통한 동적 볼륨 프로비저닝을 지원하는 경우에 사용한다(이 볼륨 타입과 퍼시스턴트볼륨클레임의 관계는 EphemeralVolumeSource 참고).
- cb4a0a7ecca8dcfb A2A9A5A28AAA64: 개별 파드의 라이프사이클보다 오래 유지되는 볼륨에는 퍼시스턴트볼륨클레임이나 벤더별 API 중 하나를 사용한다.
- 0148e222a2103e0e A2AAA40AAA76: CSI 드라이버가 경량 로컬 임시 볼륨용으로 만들어졌다면 그런 볼륨에는 CSI를 사용한다. 자세한 내용은 드라이버 문서를 참고한다.
- 4f267ac7abd341fa A69: 파드는 두 타입의 임시 볼륨을 퍼시스턴트볼륨과 동시에 사용할 수 있다.
- 505bc00fa0d435cc A8: 다음과 같은 경우에 사용한다.
- ba2e28aa1faef508 36: 파드가 실행되는 동안에만 볼륨이 필요하고,
- 86f387b6b502b162 75: 스냅샷 복원이나 용량 추적 같은 일반 볼륨의 기능이 필요하고,
- f914c14f021d9423 50: 스토리지 드라이버를 스토리지클래스로 지정하며,
- 5b73ceb16432b446 57A9A5A7A8A5A62A9A5A4: 스토리지 드라이버가 퍼시스턴트볼륨클레임을 통한 동적 볼륨 프로비저닝을 지원하는 경우(이 볼륨 타입과 퍼시스턴트볼륨클레임의 관계는 EphemeralVolumeSource 참고).
io.k8s.api.core.v1.Volume/flocker:
- 7d1494acd1ab6ccf 18A42: Kubelet의 호스트 머신에 연결된 Flocker 볼륨이다.
  92bc54d924cbb800 a9866b3f23ff9aaa A15A32: Flocker 제어 서비스가 실행 중이어야 한다.
  3bce5fbf25ff6794 c182949010cf05fb A9A60: '사용 중단: Flocker는 사용 중단되었으며 인트리 flocker 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/gcePersistentDisk:
- 2091665afb7b9481 3A9A14AAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 GCE 디스크 리소스이다.
  6744ef136306a791 99bd0e43df77b2e0 A9AAAA9A15: '사용 중단: GCEPersistentDisk는 사용 중단되었다.'
  2063934bece5afae 2eeebcdfe7abd652 A27A9A42AAA6: 인트리 gcePersistentDisk 타입의 모든 작업은 pd.csi.storage.gke.io CSI 드라이버로 리다이렉트된다.
  93457288294f4f41 3d59d7d9b306107a A67: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.Volume/gitRepo:
- c6b2ac324d2322a1 3A48: 특정 리비전의 git 리포지터리이다.
  269b9581f44b6b12 77fdf4ad3c14d832 A9A2A15: '사용 중단: GitRepo는 사용 중단되었다.'
  041282221b52a424 608ba8fa4631a012 A39A4A8A3A45A4A9A12: 컨테이너에 git 리포지터리를 프로비저닝하려면 git으로 리포지터리를 복제하는 InitContainer에 EmptyDir을 마운트한 다음, 그 EmptyDir을 파드의 컨테이너에 마운트한다.
io.k8s.api.core.v1.Volume/glusterfs:
- 6e2169c4b2a179f6 20A45: 파드와 수명을 같이하는 호스트 측 Glusterfs 마운트이다.
  ad991ed701b83f59 519120f86ac5f5a3 A9A64: '사용 중단: Glusterfs는 사용 중단되었으며 인트리 glusterfs 타입은 더 이상 지원되지 않는다.'
- 6e2169c4b2a179f6 20A45: 파드와 수명을 같이하는 호스트 측 Glusterfs 마운트이다.
  ad991ed701b83f59 519120f86ac5f5a3 A9A64: '사용 중단: Glusterfs는 사용 중단되었으며 인트리 glusterfs 타입은 더 이상 지원되지 않는다.'
  76c90806831c72e6 9e923b9eab3bc5b8 A40AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md'
- 519120f86ac5f5a3 A9A64: '사용 중단: Glusterfs는 사용 중단되었으며 인트리 glusterfs 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/hostPath:
- 001f87adee468f0f 4A91: 호스트 머신에 이미 있는 파일이나 디렉터리이며 컨테이너에 직접 노출된다.
  cff585fdf0f5d344 d0848a57a8d869aa A89: 일반적으로 호스트 머신에 접근하도록 허용된 시스템 에이전트나 그 밖의 특권 컴포넌트에 사용된다.
  08ee907292046401 d37fb4e660545c40 A17AAA8: 대부분의 컨테이너에는 필요하지 않다.
  c223df6bb201d376 2bdc2722e53a4a0d A58: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.Volume/image:
- 2aec3d3a4bcd8787 17AAA71: Kubelet의 호스트 머신에 가져와 마운트하는 OCI 오브젝트(컨테이너 이미지 또는 아티팩트)이다.
  6d75a3ea652c0cb7 79884f6cdc4f416e A46A3A20: 볼륨이 참조하는 대상은 파드가 시작될 때 PullPolicy 값에 따라 다음과 같이 확인한다.
- c1430fa130cbfc16 A47: 'Always: Kubelet이 항상 참조 대상을 가져오려고 시도한다.'
  e9d535506aa1bd42 2dc89b92b2cae710 A24A13: 가져오지 못하면 컨테이너 생성이 실패한다.
- 36e98cfd3d85dd2c A68: 'Never: Kubelet이 참조 대상을 가져오지 않고 로컬 이미지나 아티팩트만 사용한다.'
  d05ea40a82c90c73 8b78d817a291f022 A49: 참조 대상이 없으면 컨테이너 생성이 실패한다.
- 6eb55d8da16fdbb6 A1A2A59: 'IfNotPresent: 참조 대상이 아직 디스크에 없으면 Kubelet이 가져온다.'
  dc628759d2a2785d 0c663cdd41b7a671 A64: 참조 대상이 없는데 가져오지도 못하면 컨테이너 생성이 실패한다.
- 473c44c9adcbbf51 A117: 파드를 삭제하고 다시 생성하면 볼륨이 참조하는 대상을 다시 확인하므로 새 원격 콘텐츠를 사용할 수 있게 된다.
  5d1d13afdbd02927 dddef7858eb734ae A104: 파드 시작 중에 이미지를 찾거나 가져오지 못하면 컨테이너가 시작되지 않으며 상당한 지연이 생길 수 있다.
  087c4aaa5375046b e5a9ece2a383756d A85: 실패하면 일반적인 볼륨 백오프에 따라 재시도하며, 실패 내용은 파드의 reason과 message에 보고된다.
  75b701174ac62ae3 b999df47e57b9488 A172: 이 볼륨으로 마운트할 수 있는 오브젝트의 타입은 호스트 머신의 컨테이너 런타임 구현체가 정의하며, 최소한 컨테이너 image 필드가 지원하는 유효한 타입을 모두 포함해야 한다.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: OCI 오브젝트는 컨테이너 이미지처럼 매니페스트 레이어가 병합된 후 단일 디렉터리(spec.containers[*].volumeMounts.mountPath)에 마운트된다.
  772aca22cdd4fea2 fe17ae10b7c92dfe A31: 볼륨은 읽기 전용(ro)으로 마운트된다.
  0c66dbf27bc47b17 ef2eae93d7db52d2 A60A18: 1.33 미만 버전에서는 컨테이너의 하위 경로 마운트(spec.containers[*].volumeMounts.subpath)가 지원되지 않는다.
  3d2609b3620a652b 24a76364e66e4f70 A19A8A4A5A32: spec.securityContext.fsGroupChangePolicy 필드는 이 볼륨 타입에 아무 효과가 없다.
- 473c44c9adcbbf51 A117: 파드를 삭제하고 다시 생성하면 볼륨이 참조하는 대상을 다시 확인하므로 새 원격 콘텐츠를 사용할 수 있게 된다.
  5d1d13afdbd02927 dddef7858eb734ae A104: 파드 시작 중에 이미지를 찾거나 가져오지 못하면 컨테이너가 시작되지 않으며 상당한 지연이 생길 수 있다.
  087c4aaa5375046b e5a9ece2a383756d A85: 실패하면 일반적인 볼륨 백오프에 따라 재시도하며, 실패 내용은 파드의 reason과 message에 보고된다.
  75b701174ac62ae3 b999df47e57b9488 A172: 이 볼륨으로 마운트할 수 있는 오브젝트의 타입은 호스트 머신의 컨테이너 런타임 구현체가 정의하며, 최소한 컨테이너 image 필드가 지원하는 유효한 타입을 모두 포함해야 한다.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: OCI 오브젝트는 컨테이너 이미지처럼 매니페스트 레이어가 병합된 후 단일 디렉터리(spec.containers[*].volumeMounts.mountPath)에 마운트된다.
  a787a5f5e9c3830c 41d50fa0205ed09b A58: 볼륨은 읽기 전용(ro)이며 파일을 실행할 수 없는(noexec) 상태로 마운트된다.
  5641e3b0defb2478 ef2eae93d7db52d2 A60A18: 1.33 미만 버전에서는 컨테이너의 하위 경로 마운트(spec.containers[*].volumeMounts.subpath)가 지원되지 않는다.
  3e4803386b5e285f 24a76364e66e4f70 A19A8A4A5A32: spec.securityContext.fsGroupChangePolicy 필드는 이 볼륨 타입에 아무 효과가 없다.
- 473c44c9adcbbf51 A117: 파드를 삭제하고 다시 생성하면 볼륨이 참조하는 대상을 다시 확인하므로 새 원격 콘텐츠를 사용할 수 있게 된다.
  5d1d13afdbd02927 dddef7858eb734ae A104: 파드 시작 중에 이미지를 찾거나 가져오지 못하면 컨테이너가 시작되지 않으며 상당한 지연이 생길 수 있다.
  087c4aaa5375046b e5a9ece2a383756d A85: 실패하면 일반적인 볼륨 백오프에 따라 재시도하며, 실패 내용은 파드의 reason과 message에 보고된다.
  75b701174ac62ae3 b999df47e57b9488 A172: 이 볼륨으로 마운트할 수 있는 오브젝트의 타입은 호스트 머신의 컨테이너 런타임 구현체가 정의하며, 최소한 컨테이너 image 필드가 지원하는 유효한 타입을 모두 포함해야 한다.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: OCI 오브젝트는 컨테이너 이미지처럼 매니페스트 레이어가 병합된 후 단일 디렉터리(spec.containers[*].volumeMounts.mountPath)에 마운트된다.
  a787a5f5e9c3830c 41d50fa0205ed09b A58: 볼륨은 읽기 전용(ro)이며 파일을 실행할 수 없는(noexec) 상태로 마운트된다.
  885f6087405505ab 6ce000844eb3ea32 A60A12: 컨테이너의 하위 경로 마운트(spec.containers[*].volumeMounts.subpath)는 지원되지 않는다.
  853a71037d1b44f9 24a76364e66e4f70 A19A8A4A5A32: spec.securityContext.fsGroupChangePolicy 필드는 이 볼륨 타입에 아무 효과가 없다.
io.k8s.api.core.v1.Volume/iscsi:
- 6ff7211ad740515a 17AAAAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 iSCSI 디스크 리소스이다.
  ffa43a7d0dc5d09f ca0a3eb166bc49fd A55: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes/#iscsi'
- 6ff7211ad740515a 17AAAAAA69: Kubelet의 호스트 머신에 연결된 후 파드에 노출되는 iSCSI 디스크 리소스이다.
  74f2405bd666a5c8 dc405d384c24409d A36AAAAAA2: '자세한 정보: https://examples.k8s.io/volumes/iscsi/README.md'
io.k8s.api.core.v1.Volume/name:
- d86604d092481495 15: 볼륨의 이름이다.
  f4ede310e973fb81 75526073dafdd598 A6AAAAAAAA21: DNS_LABEL이어야 하며 파드 안에서 고유해야 한다.
  bc46090e64d33b27 3450d4a4f04a8abd A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.Volume/nfs:
- 0c409b3b4741ad4a 15AAA37A53: '파드와 수명을 같이하는 호스트 측 NFS 마운트이다. 자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Volume/persistentVolumeClaim:
- d1e0f13d17e4d07c 10A5A4A5A28A9A5A22: 같은 네임스페이스에 있는 퍼시스턴트볼륨클레임을 참조한다.
  7288a67030744829 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
- 63b3e7a2e10a02b1 10A5A27A9A5A22: 같은 네임스페이스에 있는 퍼시스턴트볼륨클레임을 참조한다.
  c8792ede4ca429c8 503a548837497cff A82: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.Volume/projected:
- 3b4ff8843eb739a8 62AAA: 시크릿, 컨피그맵, 다운워드 API 리소스를 하나로 모아 프로젝션한 항목이다.
io.k8s.api.core.v1.Volume/rbd:
- 86dbec30ef1df298 14A4A4A42: 파드와 수명을 같이하는 호스트 측 Rados 블록 디바이스 마운트이다.
  aa5cefb0297ad265 79f79e0c3b0a7b50 A9AAA50: '사용 중단: RBD는 사용 중단되었으며 인트리 rbd 타입은 더 이상 지원되지 않는다.'
- 79f79e0c3b0a7b50 A9AAA50: '사용 중단: RBD는 사용 중단되었으며 인트리 rbd 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/secret:
- 3431d99482ae7413 51: 이 볼륨을 채울 시크릿이다.
  4f203be79f1ed2b0 ba338c3839a7f576 A56: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.Volume/storageos:
- 857dfe9791638c60 7AA11A6AA26A14: 쿠버네티스 노드에 연결되어 마운트된 StorageOS 볼륨이다.
  09a80721b4a08cf1 abd56a2ffadf5654 A9A6AA56: '사용 중단: StorageOS는 사용 중단되었으며 인트리 storageos 타입은 더 이상 지원되지 않는다.'
- abd56a2ffadf5654 A9A6AA56: '사용 중단: StorageOS는 사용 중단되었으며 인트리 storageos 타입은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.VolumeDevice:
- 7d152a1371e41768 6A55: 컨테이너 안의 원시 블록 디바이스 매핑을 나타낸다.
io.k8s.api.core.v1.VolumeDevice/devicePath:
- 176cc2d74c649f25 6A59: 디바이스를 매핑할 컨테이너 내부 경로이다.
io.k8s.api.core.v1.VolumeDevice/name:
- 26307ee3be6c949a 33A5A12: 파드에 있는 퍼시스턴트볼륨클레임의 이름과 일치해야 한다.
io.k8s.api.core.v1.VolumeHealthCondition:
- 561c949fcce77af9 A5A5A60: 볼륨의 헬스 이상을 보고하는 컨디션이다.
- 376f931ab2ef2e31 A5A5A52: 볼륨에 관해 보고된 헬스 컨디션을 나타낸다.
  a9f0554a1cdd84fd 8087fb759447e543 A9AAA52: 파드와 PVC 모두 status 필드에서 볼륨 헬스를 보고할 때 이 타입을 재사용한다.
io.k8s.api.core.v1.VolumeHealthCondition/message:
- 253e9ad03aef1f3f 34: 사람이 읽을 수 있는 설명이다.
  c9fb3caa7fe13510 0b74c37abe0ba989 A38: 메시지의 최대 길이는 1024바이트이다.
io.k8s.api.core.v1.VolumeHealthCondition/reason:
- 8a496990ce902338 14A4A25: 기계가 파싱할 수 있도록 CamelCase로 간략히 쓴 사유이다.
  09932b0831cb8fca 696551838f08ecc5 A58: status와 함께 컨디션 항목을 고유하게 식별한다.
  d6cea2a9d690ce3e 0fbe607cd6fb443e A37: 사유의 최대 길이는 256바이트이다.
io.k8s.api.core.v1.VolumeHealthCondition/status:
- 2f75776047b5a801 41: 기계가 파싱할 수 있는 헬스 범주이다.
  ce7cd48b4233b698 6690c5bdaa4d045a A13: 가능한 값은 다음과 같다.
- 58259a62b77d6b72 A36: '"Inaccessible": 볼륨에 접근할 수 없다.'
- 493e9f8851166597 A50: '"Degraded": 볼륨이 동작하지만 기능이 저하되어 있다.'
- d2510fcb321f2b42 A3A37: '"DataLoss": 볼륨에서 데이터 손실이 감지되었다.'
- 2f75776047b5a801 41: 기계가 파싱할 수 있는 헬스 범주이다.
  928ac0d0fba577d0 0f48bb7964b96017 A16: 가능한 값은 다음과 같다.
- 78f1c2d5c5a6a018 A53A25: '"Unknown": 드라이버가 알 수 없음을 뜻하는 헬스 상태나 쿠버네티스가 인식하지 못하는 상태를 보고했다.'
  69ad992ddba0ee6d 915970f7115b176e A34: 볼륨을 정상으로 간주해서는 안 된다.
- a487e27d30796c92 A24: '"Healthy": 볼륨이 정상이다.'
- a21bf0ea1d717d24 A45A5A5A5A6AAA10: 이 필드는 CSI 명세 변경을 통해 VolumeHealthStatusType에 열거형 값이 추가되는 것을 허용한다.
  bd44a35c2974bd55 abb543d0be77a265 A16AAA33A32: 향후 버전의 CSI 드라이버는 쿠버네티스 컴포넌트가 알지 못하는 헬스 컨디션을 내보낼 수 있다.
- 05d2ae4dbe2e5804 A44A5A5A5A32: 값을 기록하는 쪽은 새로 들어온 VolumeHealthStatusType을 처리하는 방법을 알지 못하면 그 상태를 알 수 없음으로 분류할 수 있다.
- 5e861df3d1335581 A36A5A5A5A3AAAA35: 값을 읽는 쪽은 새로운 VolumeHealthStatusType을 처리하는 방법을 알지 못하면 그 값을 반드시 헬스 보고 용도로만 사용해야 한다.
- 283b70d6d8fc50a5 43: 볼륨에서 데이터 손실이 감지되었음을 나타낸다.
- 5362f098aa87d819 55: 볼륨이 동작하지만 기능이 저하되어 있음을 나타낸다.
- 12fc4cf3b848041a 52: 볼륨이 정상이며 아무 문제가 없음을 나타낸다.
- 5c6291036f106e7e 34: 볼륨에 접근할 수 없음을 나타낸다.
- 97ffd4aa3b4406fa 60A25: 드라이버가 알 수 없음을 뜻하는 헬스 상태나 쿠버네티스가 인식하지 못하는 상태를 보고했음을 나타낸다.
  127a5dc923add0ff 915970f7115b176e A34: 볼륨을 정상으로 간주해서는 안 된다.
io.k8s.api.core.v1.VolumeHealthStatus:
- c5c2157f4398f295 A5A5A53AAA16: CSI 컨트롤러 플러그인이 보고한 볼륨 헬스 정보를 담는다.
- 931dea2a307453eb A5A5A51AAA22: CSI 컨트롤러 플러그인 또는 노드 플러그인이 보고한 볼륨 헬스 정보를 담는다.
io.k8s.api.core.v1.VolumeHealthStatus/healthConditions:
- e58df028e9d79e55 50AAA16: CSI 컨트롤러 플러그인이 보고한 비정상 컨디션의 집합이다.
  8c7eda6d905aafea 6f52c592b23dac71 A33: 목록이 비어 있으면 비정상 컨디션이 없다는 뜻이다.
  041766e75b659e68 96af74948b026d28 A28: 컨디션은 최대 16개까지 보고할 수 있다.
- 7d5951d1782c9f8e 6A46AAA6: CSI 플러그인이 보고한 헬스 컨디션의 집합이다.
  0e050acc4945e782 96af74948b026d28 A28: 컨디션은 최대 16개까지 보고할 수 있다.
  e55fe081338cb2fe 1fc9bcc72bbf5fa7 A18AAA59: 목록이 비어 있으면 CSI 드라이버가 볼륨 헬스를 지원하지 않거나 아직 보고하지 않았다는 뜻이다.
  130004a33b84c3d4 4a270fbba8086fee A52A25: 드라이버가 볼륨 헬스를 지원하고 볼륨이 정상이면 Healthy 컨디션이 보고된다.
io.k8s.api.core.v1.VolumeHealthStatus/lastTransitionTime:
- 958749ba8df796a4 4A9A47: 컨디션 집합이 처음으로 현재와 같아진 시각이다.
- 97dbe79c53e0401d 4A9A54: 현재의 (status, reason) 쌍 집합이 처음 나타난 시각이다.
  10d1533cb465bbc7 177054dff64cb119 4A9A54A15: healthConditions의 메시지만 바뀌면 lastTransitionTime은 변경되지 않는다.
io.k8s.api.core.v1.VolumeMount:
- bd64f27c982a0e47 A5A25A21: 컨테이너 안의 볼륨 마운트를 나타낸다.
io.k8s.api.core.v1.VolumeMount/bindMountOptions:
- 34374a5e0e55bbc8 4A4A88: 이 볼륨을 컨테이너에 마운트할 때 추가로 적용할 바인드 마운트 옵션 목록이다.
  3fde7ef764b3b2e0 b05277cf81e07062 A35: 허용 값은 noexec, nodev, nosuid이다.
  a99860e1a9897e7f 938214ae541a9903 A7A33A11: 리눅스 마운트 옵션이므로 윈도우 노드에서는 아무 효과가 없다.
  e84b9ea3e16575c0 4946cff6c5e452c8 A38: 이미지 볼륨에서는 이 필드가 지원되지 않는다.
  405ead58462c6932 0b1b11011bd51419 A39A5A3A4A17: 알파 필드이며 VolumeBindMountOptions 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.VolumeMount/mountPath:
- 1444fbfc3e428580 A52: 볼륨을 마운트할 컨테이너 내부 경로이다.
  c136dd7af4256f05 c3cfce3b9fa0cc46 A13: ''':''을 포함해서는 안 된다.'
- 1444fbfc3e428580 A52: 볼륨을 마운트할 컨테이너 내부 경로이다.
- cb01dffbf582e2e6 5A61: 볼륨을 마운트할 컨테이너 내부 경로이다.
io.k8s.api.core.v1.VolumeMount/mountPropagation:
- 2ac74774ec858204 5A84: 호스트에서 컨테이너로, 또는 컨테이너에서 호스트로 마운트가 전파되는 방식을 결정한다.
  b3611ed328ff6702 de5c8035ef853ac3 A9A4A10A9: 설정하지 않으면 MountPropagationNone이 사용된다.
  ed50ee32082fae3b 8f47dea774fca1e8 A16: 이 필드는 1.10에서 베타이다.
  6c7d382575dea84f 2ac0a3381ab08784 A3A8A3A10A1A11A6A4A16A31A3: RecursiveReadOnly를 IfPossible 또는 Enabled로 설정하면 MountPropagation은 None으로 설정하거나 생략해야 한다(생략하면 기본값은 None이다).
- e80067854f1701f5 151: 호스트나 다른 컨테이너의 새 마운트가 컨테이너의 볼륨으로 전파되고, 이 볼륨의 마운트도 컨테이너에서 호스트나 다른 컨테이너로 전파된다.
  b3610a4b87295d5f 7da924ed1fbc912c A66A15: 참고로 이 모드는 볼륨의 모든 마운트에 재귀적으로 적용된다(리눅스 용어로 "rshared").
- 98ca1ac708e806e9 159: 호스트나 다른 컨테이너의 새 마운트는 컨테이너의 볼륨으로 전파되지만, 컨테이너 안에서 마운트된 파일시스템은 호스트나 다른 컨테이너로 전파되지 않는다.
  385ae4e7b3896786 d88d10e5ebfc33ae A65A15: 참고로 이 모드는 볼륨의 모든 마운트에 재귀적으로 적용된다(리눅스 용어로 "rslave").
- c1fb828188991ff7 162: 호스트나 다른 컨테이너의 새 마운트가 컨테이너의 볼륨으로 전파되지 않으며, 컨테이너 안에서 마운트된 파일시스템도 호스트나 다른 컨테이너로 전파되지 않는다.
  21254036c358a165 d6831421e06b453d A37A15: 참고로 이 모드는 리눅스 용어의 "private"에 해당한다.
io.k8s.api.core.v1.VolumeMount/name:
- 221264ae41296c09 A15A6A5: 볼륨의 Name과 일치해야 한다.
- 6fd304965acd5362 16A6A5: 볼륨의 Name과 일치해야 한다.
io.k8s.api.core.v1.VolumeMount/readOnly:
- ac20eeccbc3aeabd A56: true이면 읽기 전용으로, 그렇지 않으면(false이거나 지정하지 않으면) 읽기/쓰기로 마운트된다.
  96d565256aa5014d 091922e67c5d0453 A14: 기본값은 false이다.
- 2d7784716dadbdf1 4A60: true이면 읽기 전용으로, 그렇지 않으면(false이거나 지정하지 않으면) 읽기/쓰기로 마운트된다.
  ab012184e093596b 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.api.core.v1.VolumeMount/recursiveReadOnly:
- 5c24b84065b0a99f A8A3A59: 읽기 전용 마운트를 재귀적으로 처리할지 여부를 지정한다.
- 37e7a883e2184b05 A1A3A51: ReadOnly가 false이면 이 필드는 의미가 없으며 지정해서는 안 된다.
- 0744bbe784a19605 A1A3A28A43: ReadOnly가 true이고 이 필드가 Disabled이면 마운트에 읽기 전용 설정이 재귀적으로 적용되지 않는다.
  2d26760cd76a258a f73342a79f7df498 A17A1A76: 이 필드가 IfPossible이면 컨테이너 런타임이 지원하는 경우 읽기 전용 설정이 재귀적으로 적용된다.
  7894fe8f0c7d906f 8ac8b3370b8328b1 A17A150: 이 필드가 Enabled이면 컨테이너 런타임이 지원하는 경우 읽기 전용 설정이 재귀적으로 적용되며, 지원하지 않는 경우 파드가 시작되지 않고 그 이유를 알리는 오류가 발생한다.
- f9d2b0fd1393dcca A17A1A9A6A4A21A33A3: 이 필드를 IfPossible 또는 Enabled로 설정하면 MountPropagation은 None으로 설정하거나 생략해야 한다(생략하면 기본값은 None이다).
- dfa5e7eb41f31f60 A51A7: 이 필드를 지정하지 않으면 Disabled와 동일하게 취급된다.
io.k8s.api.core.v1.VolumeMount/subPath:
- b7e66f11569cde57 A61: 컨테이너에 마운트할 볼륨 내부 경로이다.
  78951a5a6e644c7e edfd70dd83c06fe2 A20: 기본값은 ""(볼륨의 루트)이다.
- 75e2be7080301042 3A70: 컨테이너에 마운트할 볼륨 내부 경로이다.
  0c88d2d3a0e41ef2 edfd70dd83c06fe2 A20: 기본값은 ""(볼륨의 루트)이다.
io.k8s.api.core.v1.VolumeMount/subPathExpr:
- 98340274679e31a8 A69: 컨테이너에 마운트할 볼륨 내부 경로이며 변수가 치환된다.
  f93a20ce469f1e07 917981583d84f2ba A17A2A35AAAAAAA40: SubPath와 비슷하게 동작하지만 환경 변수 참조 $(VAR_NAME)이 컨테이너의 환경 변수 값으로 치환된다.
  97cbdca758e124fc edfd70dd83c06fe2 A20: 기본값은 ""(볼륨의 루트)이다.
  c066494415f92b2c 96e7f3670379edc0 A2A3A6A2A23: SubPathExpr과 SubPath는 함께 사용할 수 없다.
- 77c665e0af2af875 3A3A78: 컨테이너에 마운트할 볼륨 내부 경로이며 변수가 치환된다.
  a0874eba37730e3f 917981583d84f2ba A17A2A35AAAAAAA40: SubPath와 비슷하게 동작하지만 환경 변수 참조 $(VAR_NAME)이 컨테이너의 환경 변수 값으로 치환된다.
  0a4bbb0d7d59d1a0 edfd70dd83c06fe2 A20: 기본값은 ""(볼륨의 루트)이다.
  63d0fd7c22f0bb21 96e7f3670379edc0 A2A3A6A2A23: SubPathExpr과 SubPath는 함께 사용할 수 없다.
io.k8s.api.core.v1.VolumeMountStatus:
- 38856c372608b579 A5A4A30: 볼륨 마운트의 상태를 나타낸다.
io.k8s.api.core.v1.VolumeMountStatus/mountPath:
- 84e76beaf67fed24 A4A27A5A4: 원래 VolumeMount의 MountPath에 해당한다.
io.k8s.api.core.v1.VolumeMountStatus/name:
- 277e191f287b651d A36A5A4: 원래 VolumeMount의 이름에 해당한다.
io.k8s.api.core.v1.VolumeMountStatus/readOnly:
- 5771c2ce183334ed A3A27A5A4: 원래 VolumeMount의 ReadOnly에 해당한다.
io.k8s.api.core.v1.VolumeMountStatus/recursiveReadOnly:
- 08aca0d1be54c782 A8A3A14A7A39: Disabled 또는 Enabled로 설정해야 하며, 읽기 전용이 아닌 마운트에서는 생략해야 한다.
  36fa8236acd88baf 8e640eef8b77b11c A1A1A25A5A22A9A31: 원래 VolumeMount의 IfPossible 값은 마운트 결과에 따라 Disabled 또는 Enabled로 변환되어야 한다.
io.k8s.api.core.v1.VolumeMountStatus/volumeStatus:
- 65130cd0a05fe0f6 6A60: 마운트된 볼륨의 상태이며, 그 내용은 볼륨 타입에 따라 다르다.
io.k8s.api.core.v1.VolumeNodeAffinity:
- 35215a6a7a9dca2c A5A3A70: 제약 조건을 정의하여 이 볼륨에 접근할 수 있는 노드를 제한한다.
io.k8s.api.core.v1.VolumeNodeAffinity/required:
- a69f174d55b51ec4 49: 노드가 충족해야 하는 필수 제약 조건을 지정한다.
io.k8s.api.core.v1.VolumeProjection:
- 1836634e6231acc4 A61: 지원되는 다른 볼륨 타입과 함께 프로젝션할 수 있는 항목이다.
  4affe2e7ea29a597 bf2fa32062a13e27 A31: 다음 필드 중 정확히 하나를 설정해야 한다.
io.k8s.api.core.v1.VolumeProjection/clusterTrustBundle:
- 60cf939296051c5f A6A4A35A12A6A4A32: 자동으로 업데이트되는 파일을 통해 파드가 클러스터트러스트번들 오브젝트의 `.spec.trustBundle` 필드에 접근할 수 있게 한다.
- 0d7222c36bbffdae A14A6A4A5A20: 알파 기능이며 ClusterTrustBundleProjection 기능 게이트로 제어된다.
- 4a2913980e7d3611 A6A4A84: 클러스터트러스트번들 오브젝트는 이름으로 선택하거나, 서명자 이름과 레이블 셀렉터의 조합으로 선택할 수 있다.
- 47302489074171c0 A42AAA35: Kubelet은 파드 파일시스템에 기록되는 PEM 내용을 엄격하게 정규화한다.
  417ddbfef82478ae 8c4e4e4fe377eda4 A7AAA58: 블록 사이의 주석이나 블록 헤더처럼 드물게 쓰이는 PEM 기능은 제거된다.
  c4b1f3a408f349cd 0963cff9ac33a4fc A26: 중복된 인증서도 제거된다.
  70cc2b2cd754c84c 5f9246f945e088d0 A51A31: 파일 안의 인증서 순서는 정해져 있지 않으며, Kubelet이 나중에 순서를 바꿀 수 있다.
io.k8s.api.core.v1.VolumeProjection/configMap:
- 4aae6c762fdb011d 6A27A15: 프로젝션할 컨피그맵 데이터의 정보이다.
io.k8s.api.core.v1.VolumeProjection/downwardAPI:
- 866d8e4e69d13782 8AAA27AAA13: 프로젝션할 downwardAPI 데이터의 정보이다.
io.k8s.api.core.v1.VolumeProjection/podCertificate:
- 5bc928a8263102ef A91AAA14: 자동으로 교체되는 자격증명 번들(개인 키와 인증서 체인)을 파드에 프로젝션하여, 파드가 TLS 클라이언트나 서버로 동작할 때 사용할 수 있게 한다.
- 0b03d9c90f39e531 A42A2A10A22: Kubelet은 개인 키를 생성하고 이 키를 사용하여 지정된 서명자에게 PodCertificateRequest를 보낸다.
  9aa24069dd0a1d7c 08e63d4a33ac2405 A56A55: 서명자가 요청을 승인하고 인증서 체인을 발급하면 Kubelet은 키와 인증서 체인을 파드 파일시스템에 기록한다.
  632eb04bef8de110 08d0fbe9db579662 A58A40: 명세에 있는 podCertificate 프로젝티드 볼륨 소스마다 인증서가 발급될 때까지 파드는 시작되지 않는다.
- 3a06596058a7a841 A80A2A10A6A5A4A6A10: Kubelet은 서명자가 PodCertificateRequest.Status.BeginRefreshAt 타임스탬프로 지정한 시각부터 인증서 교체를 시도한다.
- 9c6c071864a681fe A49A5A40A17A4A9: Kubelet은 파일 하나(credentialBundlePath 필드로 지정)에 모두 기록할 수도 있고, 별도의 파일(keyPath 및 certificateChainPath 필드로 지정)에 나누어 기록할 수도 있다.
- 558d669d1c31e60b A33AAA6: 자격증명 번들은 PEM 형식의 단일 파일이다.
  5ac9fdd469c28a7a ed0e38047503e67c A7AAA22AAAA21AAA110: 첫 번째 PEM 항목은 개인 키(PKCS#8 형식)이고, 나머지 PEM 항목은 서명자가 발급한 인증서 체인이다(보통 서명자는 인증서 체인을 리프에서 루트 순서로 반환한다).
- 0e47a5d0c44be978 A78: 애플리케이션 코드가 원자적으로 읽을 수 있으므로 자격증명 번들 형식을 사용하는 것이 좋다.
  000703b7a1fac708 fa6b7904061395e9 A10A17A4A46: keyPath와 certificateChainPath를 사용하면 애플리케이션은 파일을 두 번 따로 읽어야 한다.
  5e0f48163ee14173 20fdf403a339b772 A119: 읽는 시점이 인증서 교체와 겹치면 읽어 들인 개인 키와 리프 인증서가 서로 맞지 않을 수 있다.
  b8125c67122396b6 32d62a870ec88a4a A76: 애플리케이션은 이런 상황인지 확인하고, 둘이 서로 맞을 때까지 다시 읽어야 한다.
- 19d77478512dc56f A143: 발급할 인증서의 형식은 지정된 서명자가 정한다. 발급된 인증서의 사용 방법은 서명자 구현체의 문서를 참고한다.
- d14e184bae9b6edb 3A102AAA14: 자동으로 교체되는 자격증명 번들(개인 키와 인증서 체인)을 파드에 프로젝션하여, 파드가 TLS 클라이언트나 서버로 동작할 때 사용할 수 있게 한다.
io.k8s.api.core.v1.VolumeProjection/secret:
- ec3ebe0ca1065759 44: 프로젝션할 시크릿 데이터의 정보이다.
io.k8s.api.core.v1.VolumeProjection/serviceAccountToken:
- 0f37a5e4b5311581 7A6A32A6A17: 프로젝션할 serviceAccountToken 데이터의 정보이다.
io.k8s.api.core.v1.VolumeResourceRequirements:
- aaad41e2d6ff290f A5A7A60: 볼륨의 스토리지 리소스 요구 사항을 나타낸다.
io.k8s.api.core.v1.VolumeResourceRequirements/limits:
- 7826ce06225a1189 A55: 허용되는 컴퓨트 리소스의 최대량이다.
  78c3a0ce21e33f64 ee4ae2d15ae53470 A74: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeResourceRequirements/requests:
- c96b1c15d5d4cb00 A58: 필요한 컴퓨트 리소스의 최소량이다.
  7c26584fd1cde9a5 0f51eee96b0a9346 A1A41A71: 컨테이너의 Requests를 생략하면 Limits를 명시한 경우에는 그 값이, 그렇지 않으면 구현체가 정의한 값이 기본값이 된다.
  a713d35261b3fedc 63a41c9ec62cf490 A19A5: Requests는 Limits를 초과할 수 없다.
  676f8ac1d8f27fe2 ee4ae2d15ae53470 A74: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeStatus:
- 9a2a9740731cb2dd A5A40: 마운트된 볼륨의 상태이다.
  54bfd436ddba890f e3a0293e8f55e20a A35: 멤버 중 하나만 지정할 수 있다.
io.k8s.api.core.v1.VolumeStatus/image:
- 2aec3d3a4bcd8787 17AAA71: Kubelet의 호스트 머신에 가져와 마운트하는 OCI 오브젝트(컨테이너 이미지 또는 아티팩트)이다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource:
- 9a654afb457cf2ff A11A19: vSphere 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyID:
- d955255bec7f1a62 7A5AA12A5A4A9AAAA7AA17A6A5A3: StoragePolicyName과 연결된 스토리지 정책 기반 관리(SPBM) 프로파일 ID이다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyName:
- 022318a81866cca6 7A5A15A5A4A9AAAA11: 스토리지 정책 기반 관리(SPBM) 프로파일 이름이다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/volumePath:
- 8828140daa146b01 6A27A15: vSphere 볼륨의 vmdk를 식별하는 경로이다.
io.k8s.api.core.v1.WeightedPodAffinityTerm:
- 24485b24bc882e9c A26A7A2A7A51: 일치하는 모든 WeightedPodAffinityTerm 필드의 가중치를 노드별로 더하여 가장 선호하는 노드를 찾는다.
io.k8s.api.core.v1.WeightedPodAffinityTerm/podAffinityTerm:
- d5a94ce58723a5cc A7A51: '필수: 해당 가중치가 적용되는 파드 어피니티 조건이다.'
- 77a0e9c7ab484fbf 3A7A57: 해당 가중치가 적용되는 파드 어피니티 조건이다.
  c24dc72123eb94dd d0a3630555bbec7f 8: 필수이다.
io.k8s.api.core.v1.WeightedPodAffinityTerm/weight:
- ac46b4e1f3c0507e 47A7A13: 해당 podAffinityTerm과 일치할 때 부여되는 가중치이며, 범위는 1에서 100까지이다.
io.k8s.api.core.v1.WindowsSecurityContextOptions:
- 04499ab046cb687a A6A7A6A13A35: 윈도우 전용 옵션과 자격증명을 담는다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpec:
- 94573f692c6cb67c AAAAA9A13AAAA78AAAA24AAAAA9A3A8: GMSA 어드미션 웹훅(https://github.com/kubernetes-sigs/windows-gmsa 참고)은 GMSACredentialSpecName 필드에 지정한 GMSA 자격증명 명세의 내용을 이 필드에 인라인으로 넣는다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpecName:
- d45d0ce82d74459b AAAAA9A3A17AAAA19: 사용할 GMSA 자격증명 명세의 이름이다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/hostProcess:
- 303be8a92db5bf96 A3A42A3A15: 컨테이너를 'Host Process' 컨테이너로 실행할지를 결정한다.
  ab0e704b0886058e e85c58e26c16fc83 A5A37A3A37A3A22A3A16: 파드의 모든 컨테이너는 실제 적용되는 HostProcess 값이 같아야 한다(HostProcess 컨테이너와 HostProcess가 아닌 컨테이너를 섞어 쓸 수 없다).
  412bb6a3e74ad720 7da104953939034c A11A3A16A3A25: 또한 HostProcess가 true이면 HostNetwork도 true로 설정해야 한다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/runAsUserName:
- 67eb230e0e81804c A2A3A5A45: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 윈도우의 UserName이다.
  656d0bb801628d3c bc5b8f562849c65f A53: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  9ac3d7a8bc82d385 ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  1232425902bab701 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
- 127320345dc27f8c 3A1A3A8A3A5A45: 컨테이너 프로세스의 진입점을 실행할 때 사용하는 윈도우의 UserName이다.
  c54af225f87ddf08 bc5b8f562849c65f A53: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  69f413d017bf059a ea893e070db97479 A13A2A7A6: PodSecurityContext에도 설정할 수 있다.
  f5b4e6f47ecaf36f 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.WorkloadReference:
- a4387107603c79a4 A7A21A16A2A19A11: 파드가 속한 워크로드 오브젝트와 파드그룹을 나타낸다.
  e9c01a662a4c34ed 34e13452912d24e4 A69: 스케줄러는 이 정보를 바탕으로 워크로드 인식 스케줄링을 수행한다.
io.k8s.api.core.v1.WorkloadReference/name:
- 06eec29824435739 A22A17A11: 이 파드가 속한 워크로드 오브젝트의 이름이다.
  28757599093a5a6f ece4f633034d8877 A36A2: 워크로드는 파드와 같은 네임스페이스에 있어야 한다.
  7d6d90d558f3b698 b2b8ce1944264864 A25A10A31A51: 이름이 일치하는 워크로드가 없으면 워크로드 오브젝트가 생성되고 kube-scheduler가 이를 관측할 때까지 파드는 스케줄링할 수 없는 상태로 남는다.
  ff3dec18861e8ec9 c2bc9f6e311bea22 A8AAA9: DNS 서브도메인이어야 한다.
io.k8s.api.core.v1.WorkloadReference/podGroup:
- daa4d77bcc3c8788 A2A18A2A13A15A11: 워크로드 안에서 이 파드가 속한 파드그룹의 이름이다.
  011943e3f94a6133 b291c0fa9808e63d A25A2A13A10A33A53: 워크로드 안에 이름이 일치하는 파드그룹이 없으면 워크로드 오브젝트가 다시 생성되고 kube-scheduler가 이를 관측할 때까지 파드는 스케줄링할 수 없는 상태로 남는다.
  e30f6fb71d2bee47 ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.core.v1.WorkloadReference/podGroupReplicaKey:
- 22a173ee55b34f3d A2A4A6A29A2A15A9: 이 파드가 속한 파드그룹의 레플리카 키를 지정한다.
  d0496c2d92b4b85b 5fda334be24d3cd9 A69: 같은 파드그룹의 서로 다른 레플리카에 속한 파드를 구분하는 데 사용된다.
  1c90643ff6c70a98 95a17fd167542ad3 A48: 파드그룹 정책은 각 레플리카에 따로 적용된다.
  6db5291298499303 8cf0171dc77c1ed8 A15AAA5: 설정하는 경우 DNS 레이블이어야 한다.
