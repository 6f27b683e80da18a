# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource:
- 7f97b786373df0ec: AWS의 퍼시스턴트 디스크 리소스를 나타낸다.
- b0ece873f252e25e: AWS EBS 디스크는 컨테이너에 마운트하기 전에 존재해야 한다.
  ed8adf8d89048a9b: 또한 디스크는 kubelet과 같은 AWS 영역(zone)에 있어야 한다.
  34a1080c854a979f: AWS EBS 디스크는 읽기/쓰기로는 한 번만 마운트할 수 있다.
  46e3bd18a7b8aec7: AWS EBS 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/fsType:
- 0944e056fa171a99: fsType은 마운트하려는 볼륨의 파일시스템 유형이다.
  eae10966a0fdd1ad: '팁: 호스트 운영 체제가 해당 파일시스템 유형을 지원하는지 확인한다.'
  0a3c681d77e79b4e: '예: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  dccf33a7e7f05bec: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/partition:
- 7495278d4b9b90aa: partition은 볼륨에서 마운트하려는 파티션이다.
  889bcbcb7fe4b35e: 생략하면 기본적으로 볼륨 이름으로 마운트한다.
  9014afc86640319d: '예: 볼륨 /dev/sda1의 경우 파티션을 "1"로 지정한다.'
  cab2ef79f232bd5d: 마찬가지로 /dev/sda의 볼륨 파티션은 "0"이다(또는 속성을 비워 둘 수 있다).
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/readOnly:
- 74acd878396f6e75: readOnly 값이 true이면 VolumeMounts의 readOnly 설정을 강제한다.
  c422c06c9276cb23: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/volumeID:
- b5fc93072cd7ce45: volumeID는 AWS에 있는 퍼시스턴트 디스크 리소스(Amazon EBS 볼륨)의 고유 ID이다.
  fb2dc2766f471eb1: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.Affinity:
- 188bfad1012b0d38: Affinity는 어피니티 스케줄링 규칙의 그룹이다.
io.k8s.api.core.v1.Affinity/nodeAffinity:
- c4dc7683625fccef: 파드의 노드 어피니티 스케줄링 규칙을 설명한다.
io.k8s.api.core.v1.Affinity/podAffinity:
- 59f6df5a556ecf60: '파드 어피니티 스케줄링 규칙을 설명한다(예: 이 파드를 다른 파드와 같은 노드, 영역(zone) 등에 함께 배치).'
io.k8s.api.core.v1.Affinity/podAntiAffinity:
- a25ae70bff68960d: '파드 안티-어피니티 스케줄링 규칙을 설명한다(예: 이 파드를 다른 파드와 같은 노드, 영역(zone) 등에 배치하지 않도록 함).'
io.k8s.api.core.v1.AppArmorProfile:
- e2dcc2127b4e0872: AppArmorProfile은 파드나 컨테이너의 AppArmor 설정을 정의한다.
io.k8s.api.core.v1.AppArmorProfile/localhostProfile:
- 824a248e7bc82915: localhostProfile은 노드에 로드된 프로파일 중 사용해야 하는 프로파일을 나타낸다.
  1f4fd33dc4fc54fd: 프로파일이 동작하려면 노드에 미리 구성되어 있어야 한다.
  35df733973d86af7: 프로파일의 로드된 이름과 일치해야 한다.
  1098d66901bfc8f3: type이 "Localhost"이면 설정해야 하며, 그 경우에만 설정해야 한다.
io.k8s.api.core.v1.AppArmorProfile/type:
- bb4e4d71240ffee2: type은 적용할 AppArmor 프로파일의 종류를 나타낸다.
  2653b9e68a47b8a1: '유효한 옵션은 다음과 같다:'
- 792a68528dbab1a4: Localhost - 노드에 미리 로드된 프로파일.
- 5e0249e26ca35594: RuntimeDefault - 컨테이너 런타임의 기본 프로파일.
- d4220d6ecddc82df: Unconfined - AppArmor를 적용하지 않음.
- 3c0e3f4ab008203c: 노드에 미리 로드된 프로파일을 사용해야 함을 나타낸다.
- 208916965bd40a80: 컨테이너 런타임의 기본 AppArmor 프로파일을 사용해야 함을 나타낸다.
- 926a354ab7baa8cb: 어떤 AppArmor 프로파일도 적용하지 않아야 함을 나타낸다.
io.k8s.api.core.v1.AttachedVolume:
- 6e5ee7c5976cb69d: AttachedVolume은 노드에 연결된 볼륨을 설명한다.
io.k8s.api.core.v1.AttachedVolume/devicePath:
- 339205fb43bc400c: DevicePath는 볼륨을 사용할 수 있어야 하는 장치 경로를 나타낸다.
io.k8s.api.core.v1.AttachedVolume/name:
- e3018c9786b63f8b: 연결된 볼륨의 이름이다.
io.k8s.api.core.v1.AzureDiskVolumeSource:
- 551b521c3fcf9c07: AzureDisk는 호스트의 Azure Data Disk 마운트와 파드로의 바인드 마운트를 나타낸다.
io.k8s.api.core.v1.AzureDiskVolumeSource/cachingMode:
- 14097e07a6478aa6: 'cachingMode는 호스트 캐싱 모드이다: None, Read Only, Read Write.'
io.k8s.api.core.v1.AzureDiskVolumeSource/diskName:
- 84743df6e1827ac9: diskName은 블롭 스토리지에 있는 데이터 디스크의 이름이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/diskURI:
- e5d73b66d2e3d980: diskURI는 블롭 스토리지에 있는 데이터 디스크의 URI이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/fsType:
- 30b1ddc0aa2e8b6a: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 암시적으로 "ext4"로 추론된다.'
io.k8s.api.core.v1.AzureDiskVolumeSource/kind:
- 38e78bbc93a1ccfc: kind에 기대되는 값은 Shared(스토리지 계정당 여러 블롭 디스크), Dedicated(스토리지 계정당 단일 블롭 디스크), Managed(Azure 관리형 데이터 디스크, 관리형 가용성 집합에서만 해당)이다.
  71c6286c5ef73580: 기본값은 shared이다.
io.k8s.api.core.v1.AzureDiskVolumeSource/readOnly:
- 18e01b5f4c6d1b31: readOnly의 기본값은 false(읽기/쓰기)이다.
  72144669bd722d21: 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource:
- 2f45975120ba3136: AzureFile은 호스트의 Azure File Service 마운트와 파드로의 바인드 마운트를 나타낸다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/readOnly:
- 0ac7a602d77fd8a7: readOnly의 기본값은 false(읽기/쓰기)이다.
  25259df940d19df1: 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretName:
- e89eaa69d285414f: secretName은 Azure 스토리지 계정 이름과 키가 담긴 시크릿의 이름이다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretNamespace:
- ed37d50fc43a6870: secretNamespace는 Azure 스토리지 계정 이름과 키가 담긴 시크릿의 네임스페이스이다. 기본값은 파드와 같다.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/shareName:
- 5793b6516f7afe2f: shareName은 Azure 공유 이름이다.
io.k8s.api.core.v1.AzureFileVolumeSource/shareName:
- 436f0de0a2f0c128: shareName은 Azure 공유 이름이다.
io.k8s.api.core.v1.Binding:
- afd2768e050ea1eb: 바인딩은 한 오브젝트를 다른 오브젝트에 묶는다. 예를 들어 스케줄러는 파드를 노드에 바인딩한다.
io.k8s.api.core.v1.Binding/target:
- 0d1b16006cc12bf8: 표준 오브젝트에 바인딩하려는 대상 오브젝트이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource:
- 309c7aa03179a02c: 외부 CSI 볼륨 드라이버가 관리하는 스토리지를 나타낸다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerExpandSecretRef:
- 0212d20321fc9c4e: controllerExpandSecretRef는 CSI ControllerExpandVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  da8bc6327fe15859: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비어 있을 수 있다.
  ee3457eb8ee277f1: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerPublishSecretRef:
- dc7f96d9baf019b2: controllerPublishSecretRef는 CSI ControllerPublishVolume 및 ControllerUnpublishVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  0566b2a566af5cd2: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비어 있을 수 있다.
  da3178e1baf9a15b: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/driver:
- 058c9171f61de7c0: driver는 이 볼륨에 사용할 드라이버의 이름이다.
  6ead686d483301af: 필수이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/fsType:
- 41b2435d513b5ddb: '마운트할 fsType이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs".'
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeExpandSecretRef:
- ebc288d41e31721b: nodeExpandSecretRef는 CSI NodeExpandVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  9b6b0fa53e1256d1: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 생략할 수 있다.
  ba652c532cf936d6: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodePublishSecretRef:
- 6658ed83768156f3: nodePublishSecretRef는 CSI NodePublishVolume 및 NodeUnpublishVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  7dc379c4ec56cd0d: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비어 있을 수 있다.
  ae746ef63596d666: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeStageSecretRef:
- 1fc0294b8671a84d: nodeStageSecretRef는 CSI NodeStageVolume 및 NodeUnstageVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  86dde16af05b116b: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비어 있을 수 있다.
  fbe383c7776972c1: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 전달된다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/readOnly:
- a56843e7548df32c: ControllerPublishVolumeRequest에 전달할 readOnly 값이다.
  f49d5ede7e9fb62b: 기본값은 false(읽기/쓰기)이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeAttributes:
- 8d7b3aaae544280d: 게시할 볼륨의 volumeAttributes이다.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeHandle:
- 31be6b1806f7570f: volumeHandle은 이후의 모든 호출에서 볼륨을 가리키기 위해 CSI 볼륨 플러그인의 CreateVolume이 반환하는 고유한 볼륨 이름이다.
  4c758c3f1c0129bf: 필수이다.
io.k8s.api.core.v1.CSIVolumeSource:
- 9f83a917cc03f6a1: 외부 CSI 드라이버가 관리하는, 마운트할 볼륨의 소스 위치를 나타낸다.
io.k8s.api.core.v1.CSIVolumeSource/driver:
- d395792f4dbc1712: driver는 이 볼륨을 처리하는 CSI 드라이버의 이름이다.
  ebc202f4c95a3509: 클러스터에 등록된 올바른 이름은 관리자에게 문의한다.
io.k8s.api.core.v1.CSIVolumeSource/fsType:
- b350d46e803df1fb: '마운트할 fsType이다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 관련 CSI 드라이버에 빈 값이 전달되며, 이 드라이버가 적용할 기본 파일시스템을 결정한다.'
io.k8s.api.core.v1.CSIVolumeSource/nodePublishSecretRef:
- 6658ed83768156f3: nodePublishSecretRef는 CSI NodePublishVolume 및 NodeUnpublishVolume 호출을 완료하기 위해 CSI 드라이버에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다.
  7dc379c4ec56cd0d: 이 필드는 선택 사항이며, 시크릿이 필요하지 않으면 비어 있을 수 있다.
  a4ad6c3992212ab8: 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿 참조가 전달된다.
io.k8s.api.core.v1.CSIVolumeSource/readOnly:
- b44aa37d2eca84ff: readOnly는 볼륨의 읽기 전용 구성을 지정한다.
  18d222e3587a3c4b: 기본값은 false(읽기/쓰기)이다.
io.k8s.api.core.v1.CSIVolumeSource/volumeAttributes:
- e35b972a474c26ea: volumeAttributes는 CSI 드라이버에 전달되는 드라이버별 속성을 저장한다.
  f359969f9445e2b5: 지원되는 값은 드라이버의 문서를 참고한다.
io.k8s.api.core.v1.Capabilities:
- 28fbcd818dc0c9b7: 실행 중인 컨테이너에 POSIX 기능(capability)을 추가하고 제거한다.
io.k8s.api.core.v1.Capabilities/add:
- 1b496b537d04beba: 추가되는 기능(capability)이다.
io.k8s.api.core.v1.Capabilities/add/items:
- 36b6948f611207f0: Capability는 POSIX 기능(capability) 유형을 나타낸다.
io.k8s.api.core.v1.Capabilities/drop:
- 9938ec858f74ca8d: 제거되는 기능(capability)이다.
io.k8s.api.core.v1.CephFSPersistentVolumeSource:
- 2fb6807eebe7a6c8: 파드의 수명 동안 유지되는 Ceph 파일시스템 마운트를 나타낸다. Cephfs 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.CephFSPersistentVolumeSource/monitors:
- a0b44fbe52eea3e2: 'monitors는 필수이다. Monitors는 Ceph 모니터의 모음이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/path:
- 416e7e38e286326e: path는 선택 사항이다. 전체 Ceph 트리 대신 마운트되는 루트로 사용되며 기본값은 /이다.
io.k8s.api.core.v1.CephFSPersistentVolumeSource/readOnly:
- 4a6952137f31a4fb: 'readOnly는 선택 사항이다. 기본값은 false(읽기/쓰기)이다. 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretFile:
- 069b603fcdedcad3: 'secretFile은 선택 사항이다. SecretFile은 User의 키링 경로이며 기본값은 /etc/ceph/user.secret이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretRef:
- cd0eb263e8999d7c: 'secretRef는 선택 사항이다. SecretRef는 User의 인증 시크릿에 대한 참조이며 기본값은 빈 값이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/user:
- 93b7c9c66a17fe29: 'user는 선택 사항이다. User는 rados 사용자 이름이며 기본값은 admin이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSVolumeSource/user:
- a6768282db96a2f0: 'user는 선택 사항이다. User는 rados 사용자 이름이며 기본값은 admin이다. 자세한 정보: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CinderPersistentVolumeSource:
- 75193363f00cedc8: Openstack의 cinder 볼륨 리소스를 나타낸다.
  166cc3b9d79390ae: Cinder 볼륨은 컨테이너에 마운트하기 전에 존재해야 한다.
  7f2988e0df389181: 또한 볼륨은 kubelet과 같은 리전에 있어야 한다.
  16442d1c4dd3ba3a: Cinder 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.CinderPersistentVolumeSource/fsType:
- 223175397aa84301: fsType은 마운트할 파일시스템 유형이다.
  7ada77901b2ae659: 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다.
  7351cd6f1f826f6a: '예: "ext4", "xfs", "ntfs".'
  73c99a9ba0549fa4: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  325c78222adf59f6: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/readOnly:
- 2c619c4637e2fc37: 'readOnly는 선택 사항이다. 기본값은 false(읽기/쓰기)이다. 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다. 자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/secretRef:
- fb9825f1bfcc3f7a: secretRef는 선택 사항이다. OpenStack에 연결하는 데 사용하는 파라미터가 담긴 시크릿 오브젝트를 가리킨다.
io.k8s.api.core.v1.CinderPersistentVolumeSource/volumeID:
- bd940c907f7afa53: volumeID는 cinder에서 볼륨을 식별하는 데 사용된다.
  63e71ac62dd19ded: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/fsType:
- 50f337679a77ba3c: fsType은 마운트할 파일시스템 유형이다.
  7e42716ffc872c63: 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다.
  5e81f41af6bf9f32: '예: "ext4", "xfs", "ntfs".'
  0e4608d1be7e5938: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  60f2a635a0dad0f6: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/readOnly:
- 0ac7a602d77fd8a7: readOnly의 기본값은 false(읽기/쓰기)이다.
  25259df940d19df1: 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
  e4f529f82588be09: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/secretRef:
- ffe4db1ebfd829bf: secretRef는 선택 사항이다. OpenStack에 연결하는 데 사용하는 파라미터가 담긴 시크릿 오브젝트를 가리킨다.
io.k8s.api.core.v1.ClientIPConfig:
- ee525345eb9c2b9e: ClientIPConfig는 클라이언트 IP 기반 세션 어피니티의 구성을 나타낸다.
io.k8s.api.core.v1.ClientIPConfig/timeoutSeconds:
- 5718ac9fbbe8d48f: timeoutSeconds는 ClientIP 유형 세션의 고정(sticky) 시간을 초 단위로 지정한다.
  00f12432f9508ec1: ServiceAffinity == "ClientIP"이면 값은 >0 && <=86400(1일)이어야 한다.
  b2fde6721f7cb600: 기본값은 10800(3시간)이다.
io.k8s.api.core.v1.ClusterTrustBundleProjection:
- 693c3244d7f6060e: ClusterTrustBundleProjection은 ClusterTrustBundle 오브젝트 집합을 선택하고 그 내용을 파드 파일시스템에 프로젝션하는 방법을 설명한다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/labelSelector:
- c22dd39e758d0584: 이 레이블 셀렉터와 일치하는 모든 ClusterTrustBundle을 선택한다.
  45afae703ee6328c: signerName을 설정한 경우에만 효과가 있다.
  e261e4d22bdc2bdb: name과 함께 사용할 수 없다.
  aa486a650cab2cf2: 설정하지 않으면 "아무것과도 일치하지 않음"으로 해석된다.
  1b8643d8b81d6320: 설정했지만 비어 있으면 "모든 것과 일치"로 해석된다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/name:
- b228068f530c6880: 오브젝트 이름으로 ClusterTrustBundle 하나를 선택한다.
  abd3506fd7f42683: signerName 및 labelSelector와 함께 사용할 수 없다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/optional:
- 871d15b7604bfb5f: true이면 참조한 ClusterTrustBundle을 사용할 수 없어도 파드 시작을 차단하지 않는다.
  503bec8edc0e33a5: name을 사용하는 경우 그 이름의 ClusterTrustBundle이 존재하지 않아도 된다.
  fd33838a6700fb22: signerName을 사용하는 경우 signerName과 labelSelector의 조합과 일치하는 ClusterTrustBundle이 하나도 없어도 된다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/path:
- fd3fd2c1a0660049: 번들을 기록할, 볼륨 루트 기준의 상대 경로이다.
io.k8s.api.core.v1.ClusterTrustBundleProjection/signerName:
- f09cc01d2b9dd192: 이 서명자 이름과 일치하는 모든 ClusterTrustBundle을 선택한다.
  c94b768febc1e564: name과 함께 사용할 수 없다.
  dd05bcacd751f5b3: 선택된 모든 ClusterTrustBundle의 내용은 통합되고 중복이 제거된다.
io.k8s.api.core.v1.ComponentCondition:
- fc9a3a33924d3ed0: 컴포넌트의 컨디션에 대한 정보이다.
io.k8s.api.core.v1.ComponentCondition/error:
- 9e25f9503e0bbbca: 컴포넌트의 컨디션 오류 코드이다.
  26474d097fac7c16: 예를 들면 헬스 체크 오류 코드이다.
io.k8s.api.core.v1.ComponentCondition/message:
- a5c2c6636865fbd7: 컴포넌트의 컨디션에 대한 메시지이다.
  8b2546548a523d1b: 예를 들면 헬스 체크에 대한 정보이다.
io.k8s.api.core.v1.ComponentCondition/status:
- 187977b10b099242: 컴포넌트 컨디션의 상태이다.
  a02a82a484f96cae: '"Healthy"의 허용 값은 "True", "False" 또는 "Unknown"이다.'
io.k8s.api.core.v1.ComponentCondition/type:
- 27ff01b9b72df4d3: 컴포넌트 컨디션의 유형이다.
  0aa09997df7dba55: '허용 값: "Healthy"'
io.k8s.api.core.v1.ComponentStatus:
- 12f191211d4ae368: ComponentStatus(및 ComponentStatusList)는 클러스터 검증 정보를 담는다.
  1dd91fd443cb862b: '사용 중단: 이 API는 v1.19+에서 사용 중단되었다.'
io.k8s.api.core.v1.ComponentStatus/conditions:
- d6c14dcfc30ddbc5: 관측된 컴포넌트 컨디션의 목록이다.
io.k8s.api.core.v1.ComponentStatusList:
- b47807a712039387: 컴포넌트의 모든 컨디션 상태를 ComponentStatus 오브젝트의 목록으로 나타낸 것이다.
  27fe5d61cf22008e: '사용 중단: 이 API는 v1.19+에서 사용 중단되었다.'
io.k8s.api.core.v1.ComponentStatusList/items:
- 40542dc15273a00e: ComponentStatus 오브젝트의 목록이다.
io.k8s.api.core.v1.ConfigMap:
- 72c6179accb653aa: ConfigMap은 파드가 사용할 구성 데이터를 담는다.
io.k8s.api.core.v1.ConfigMap/binaryData:
- 0f97924f59bb587f: BinaryData는 바이너리 데이터를 담는다.
  d515a797080c7fb4: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성되어야 한다.
  6f7a9787c0dbbb0c: BinaryData는 UTF-8 범위에 속하지 않는 바이트 시퀀스를 담을 수 있다.
  6cced6aaab4ce516: BinaryData에 저장된 키는 Data 필드의 키와 겹쳐서는 안 되며, 이는 검증 과정에서 강제된다.
  843828618ef589d4: 이 필드를 사용하려면 1.10+ 버전의 apiserver와 kubelet이 필요하다.
io.k8s.api.core.v1.ConfigMap/data:
- 3dca3d816fbdf029: Data는 구성 데이터를 담는다.
  5612bb1e5adf22ea: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성되어야 한다.
  9adc8b0635c84529: UTF-8이 아닌 바이트 시퀀스가 있는 값은 BinaryData 필드를 사용해야 한다.
  be14f67179fbaf62: Data에 저장된 키는 BinaryData 필드의 키와 겹쳐서는 안 되며, 이는 검증 과정에서 강제된다.
io.k8s.api.core.v1.ConfigMap/immutable:
- 4dbe2e8ae1e67adb: Immutable을 true로 설정하면 ConfigMap에 저장된 데이터를 업데이트할 수 없도록 보장한다(오브젝트 메타데이터만 수정할 수 있다).
  666dd9f00735e1a7: true로 설정하지 않으면 필드를 언제든지 수정할 수 있다.
  809d8132907b294b: 기본값은 nil이다.
io.k8s.api.core.v1.ConfigMapEnvSource:
- 534f52843210b50b: ConfigMapEnvSource는 환경 변수를 채우는 데 사용할 ConfigMap을 선택한다.
- cbe8e3791a8de309: 대상 ConfigMap의 Data 필드 내용은 키-값 쌍을 환경 변수로 나타낸다.
io.k8s.api.core.v1.ConfigMapEnvSource/optional:
- 883e60d008b4a0d8: ConfigMap이 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.ConfigMapKeySelector:
- 5432502d2ea8e464: ConfigMap에서 키를 선택한다.
io.k8s.api.core.v1.ConfigMapKeySelector/key:
- 33892a6d6ad31168: 선택할 키이다.
io.k8s.api.core.v1.ConfigMapKeySelector/optional:
- bdf3076568ba075a: ConfigMap 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.ConfigMapList/items:
- fdd455996134b1e0: Items는 ConfigMap의 목록이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource:
- d803b07776f73eb4: ConfigMapNodeConfigSource는 ConfigMap을 노드의 구성 소스로 참조하기 위한 정보를 담는다.
  578a496c359bf1de: '이 API는 1.22부터 사용 중단되었다: https://git.k8s.io/enhancements/keps/sig-node/281-dynamic-kubelet-configuration'
io.k8s.api.core.v1.ConfigMapNodeConfigSource/kubeletConfigKey:
- 7e4cdbbaf2db0568: KubeletConfigKey는 참조한 ConfigMap의 어느 키가 KubeletConfiguration 구조체에 대응하는지 선언한다. 이 필드는 모든 경우에 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/name:
- 4cdc48e8cc95ee6b: Name은 참조한 ConfigMap의 metadata.name이다.
  23ddc668d50f918f: 이 필드는 모든 경우에 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/namespace:
- 2ad029249e81b446: Namespace는 참조한 ConfigMap의 metadata.namespace이다.
  71623303e3bd7b21: 이 필드는 모든 경우에 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/resourceVersion:
- a11cc4467ef5e90f: ResourceVersion은 참조한 ConfigMap의 metadata.ResourceVersion이다.
  f6432abceb7d3e6a: 이 필드는 Node.Spec에서는 금지되며 Node.Status에서는 필수이다.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/uid:
- 129ed9f2add255ed: UID는 참조한 ConfigMap의 metadata.UID이다.
  af5206f1d6969456: 이 필드는 Node.Spec에서는 금지되며 Node.Status에서는 필수이다.
io.k8s.api.core.v1.ConfigMapProjection:
- f1c40b86fbc5f54a: ConfigMap을 프로젝티드 볼륨으로 변환한다.
- 52d12cff5878b4be: items 요소에 키와 경로의 구체적인 매핑이 채워져 있지 않으면, 대상 ConfigMap의 Data 필드 내용은 Data 필드의 키를 파일 이름으로 하는 파일로 프로젝티드 볼륨에 나타난다.
  5b4536c13ad19b3e: 참고로 기본 모드가 없다는 점을 제외하면 컨피그맵 볼륨 소스와 동일하다.
io.k8s.api.core.v1.ConfigMapVolumeSource:
- 6bd9cc26f8e60979: ConfigMap을 볼륨으로 변환한다.
- 20b3d9d589014e08: items 요소에 키와 경로의 구체적인 매핑이 채워져 있지 않으면, 대상 ConfigMap의 Data 필드 내용은 Data 필드의 키를 파일 이름으로 하는 파일로 볼륨에 나타난다.
  91f5950a08333116: ConfigMap 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultMode:
- b7a1402695fba2ea: defaultMode는 선택 사항이다. 생성되는 파일의 권한을 기본적으로 설정하는 데 사용하는 모드 비트이다. 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다. YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다. 기본값은 0644이다. 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다. fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.ConfigMapVolumeSource/items:
- d7e241d50835e33a: items를 지정하지 않으면 참조한 ConfigMap의 Data 필드에 있는 각 키-값 쌍이 키를 이름으로, 값을 내용으로 하는 파일로 볼륨에 프로젝션된다.
  56b8ac482e622677: 지정하면 나열한 키는 지정한 경로에 프로젝션되고, 나열하지 않은 키는 나타나지 않는다.
  657b83a3b64c7317: ConfigMap에 없는 키를 지정하면, 선택 사항으로 표시되어 있지 않은 한 볼륨 설정에서 오류가 발생한다.
  8adb5c4339428524: 경로는 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.ConfigMapVolumeSource/name:
- 2595d45e743ed5cc: 참조 대상의 이름이다.
  72ee2981f234f369: 이 필드는 사실상 필수이지만 하위 호환성 때문에 비워 두는 것이 허용된다.
  ce52dc7eeb625823: 이 값이 비어 있는 이 타입의 인스턴스는 거의 확실히 잘못된 것이다.
  e86ae8263fc59bda: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ConfigMapVolumeSource/optional:
- 82c8c4c448f31061: optional은 ConfigMap 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.Container:
- cfd2457dc3154623: 파드 안에서 실행하려는 단일 애플리케이션 컨테이너이다.
io.k8s.api.core.v1.Container/args:
- 3043570d33625746: '엔트리포인트에 전달할 인자이다. 지정하지 않으면 컨테이너 이미지의 CMD가 사용된다. 변수 참조 $(VAR_NAME)은 컨테이너의 환경을 사용하여 확장된다. 변수를 해석할 수 없으면 입력 문자열의 참조는 변경되지 않는다. 이중 $$는 단일 $로 줄어들므로 $(VAR_NAME) 구문을 이스케이프할 수 있다. 즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다. 이스케이프된 참조는 변수의 존재 여부와 관계없이 확장되지 않는다. 업데이트할 수 없다. 자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/command:
- fa2d0caee0fddd02: '엔트리포인트 배열이다. 셸 안에서 실행되지 않는다. 지정하지 않으면 컨테이너 이미지의 ENTRYPOINT가 사용된다. 변수 참조 $(VAR_NAME)은 컨테이너의 환경을 사용하여 확장된다. 변수를 해석할 수 없으면 입력 문자열의 참조는 변경되지 않는다. 이중 $$는 단일 $로 줄어들므로 $(VAR_NAME) 구문을 이스케이프할 수 있다. 즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다. 이스케이프된 참조는 변수의 존재 여부와 관계없이 확장되지 않는다. 업데이트할 수 없다. 자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/env:
- 96496d16f1465348: 컨테이너에 설정할 환경 변수의 목록이다.
  eb1ac86d3b672e69: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/envFrom:
- 85e7eed64f9b585b: 컨테이너의 환경 변수를 채울 소스의 목록이다.
  09f2a21d8006aa1c: 소스 안에 정의된 키는 '='를 제외한 출력 가능한 모든 ASCII 문자로 구성할 수 있다.
  adce1722331a97c3: 키가 여러 소스에 있으면 마지막 소스에 연결된 값이 우선한다.
  a2031804d4f94a03: 키가 중복되면 Env에 정의한 값이 우선한다.
  1c126296104f9235: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/image:
- 16e6c4949370c099: 컨테이너 이미지 이름이다.
  48198846006e2eb3: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드는 상위 수준의 구성 관리에서 디플로이먼트, StatefulSet 같은 워크로드 컨트롤러의 컨테이너 이미지를 기본값으로 설정하거나 대체할 수 있도록 선택 사항으로 되어 있다.'
io.k8s.api.core.v1.Container/imagePullPolicy:
- 035580c709be0640: 이미지 가져오기(pull) 정책이다.
  621d357b46eefdf7: Always, Never, IfNotPresent 중 하나이다.
  c45ed09d67c18981: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
  9ad078599e09bfda: 업데이트할 수 없다.
  986bb12783f9b39c: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images#updating-images'
- de0b549d7a8312bd: kubelet이 항상 최신 이미지 가져오기(pull)를 시도함을 의미한다.
  7554271e1d6f017e: 가져오기에 실패하면 컨테이너는 실패한다.
- 5532dc1a80adccff: 이미지가 디스크에 없으면 kubelet이 가져오기(pull)를 수행함을 의미한다.
  bb0235c7356ab22c: 이미지가 없고 가져오기에 실패하면 컨테이너는 실패한다.
- 84fd402f6cb59b6b: kubelet이 이미지 가져오기(pull)를 전혀 하지 않고 로컬 이미지만 사용함을 의미한다.
  dcb57722974324fe: 이미지가 없으면 컨테이너는 실패한다.
io.k8s.api.core.v1.Container/lifecycle:
- 3eb06fb2902c870d: 컨테이너 라이프사이클 이벤트에 대응하여 관리 시스템이 수행해야 하는 동작이다.
  2f6453d851c0e087: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/livenessProbe:
- 35a06752748601e1: 컨테이너의 활성 여부를 주기적으로 확인하는 프로브이다.
  cc43bcfaa12e2eaa: 프로브가 실패하면 컨테이너가 재시작된다.
  47b4d9e6d491f0a9: 업데이트할 수 없다.
  6e701c2d4a958f09: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/name:
- 8a0e193e731feb4d: DNS_LABEL로 지정하는 컨테이너의 이름이다.
  560035a0d6ea703d: 파드의 각 컨테이너는 고유한 이름(DNS_LABEL)을 가져야 한다.
  0d1e7c900a15241f: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/ports:
- 00c2d25694994ad4: 컨테이너에서 노출할 포트의 목록이다.
  d86a70ad47c6b99d: 여기에 포트를 지정하지 않아도 그 포트의 노출이 차단되지는 않는다.
  08dfb4350f936f24: 컨테이너 안에서 기본 "0.0.0.0" 주소로 수신 대기하는 모든 포트는 네트워크에서 접근할 수 있다.
  86b2072a46fd95aa: 전략적 병합 패치로 이 배열을 수정하면 데이터가 손상될 수 있다.
  74063a01f827feb6: 자세한 내용은 https://github.com/kubernetes/kubernetes/issues/108255 문서를 참고한다.
  521b653e439259f3: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/readinessProbe:
- 754b120055e9d83f: 컨테이너의 서비스 준비성을 주기적으로 확인하는 프로브이다.
  efdfd3bfd0cd8d2c: 프로브가 실패하면 컨테이너가 서비스 엔드포인트에서 제거된다.
  b679eb7ba552000a: 업데이트할 수 없다.
  108ebea474e4a0a1: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/resizePolicy:
- 04c0fadd54e29f79: 컨테이너의 리소스 크기 조정 정책이다.
  0c210db39358e831: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.Container/resources:
- d10ca13e459d24f6: 이 컨테이너에 필요한 컴퓨트 리소스이다.
  523c24d7dfb081e5: 업데이트할 수 없다.
  1dea766ddf9b6f94: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.Container/restartPolicy:
- eea4877c0fecd51f: RestartPolicy는 파드에 있는 개별 컨테이너의 재시작 동작을 정의한다. 이 값은 파드 수준의 재시작 정책을 대체한다. 이 필드를 지정하지 않으면 재시작 동작은 파드의 재시작 정책과 컨테이너 유형에 따라 정해진다. 또한 초기화 컨테이너의 RestartPolicy를 "Always"로 설정하면 다음과 같은 효과가 있다. 이 초기화 컨테이너는 모든 일반 컨테이너가 종료되기 전까지는 실행이 끝날 때마다 계속 재시작된다. 모든 일반 컨테이너가 완료되면 restartPolicy가 "Always"인 모든 초기화 컨테이너가 종료된다. 이 라이프사이클은 보통의 초기화 컨테이너와 다르며, 이런 컨테이너를 흔히 "사이드카" 컨테이너라고 한다. 이 초기화 컨테이너도 초기화 컨테이너 순서에 따라 시작되지만, 다음 초기화 컨테이너로 넘어가기 전에 이 컨테이너가 완료되기를 기다리지 않는다. 대신 다음 초기화 컨테이너는 이 초기화 컨테이너가 시작된 직후에, 또는 startupProbe가 있으면 그 프로브가 성공적으로 완료된 후에 시작된다.
io.k8s.api.core.v1.Container/restartPolicyRules:
- fa6209c2b264681d: 컨테이너가 종료될 때 재시작해야 하는지 판단하기 위해 확인할 규칙의 목록을 나타낸다.
  a2977941356982aa: 규칙은 순서대로 평가된다.
  b966f2ecb85087dd: 어떤 규칙이 컨테이너 종료 조건과 일치하면 나머지 규칙은 무시된다.
  61226774981f7b47: 컨테이너 종료 조건과 일치하는 규칙이 없으면 컨테이너 수준의 재시작 정책이 컨테이너의 재시작 여부를 결정한다.
  3e799afa16d7d3a3: '규칙에 대한 제약 조건:'
- 28ffa5b54f05758e: 규칙은 최대 20개까지 허용된다.
- f19a68e61743f51f: 여러 규칙이 같은 동작을 가질 수 있다.
- d8a7d73eb8645913: 동일한 규칙은 검증에서 금지되지 않는다.
- d465f7cdee5b466d: 규칙을 지정하면 컨테이너는 파드의 RestartPolicy와 일치하더라도 RestartPolicy를 반드시 명시적으로 설정해야 한다.
io.k8s.api.core.v1.Container/securityContext:
- 28ae5510f7145855: SecurityContext는 컨테이너를 실행할 때 적용해야 하는 보안 옵션을 정의한다.
  5c03c5dc88448c36: 설정하면 SecurityContext의 필드가 PodSecurityContext의 해당 필드를 대체한다.
  7d651ab3027f5f7f: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
io.k8s.api.core.v1.Container/startupProbe:
- 504336f9fe35719d: StartupProbe는 파드가 성공적으로 초기화되었음을 나타낸다.
  9e3e2914b1735037: 지정하면 이 프로브가 성공적으로 완료될 때까지 다른 프로브는 실행되지 않는다.
  f329be1c27aedc8f: 이 프로브가 실패하면 livenessProbe가 실패했을 때와 마찬가지로 파드가 재시작된다.
  26e092d4ddf32d71: 데이터를 로드하거나 캐시를 예열하는 데 오래 걸릴 수 있는 파드 라이프사이클 초기에, 안정적으로 운영될 때와 다른 프로브 파라미터를 제공하는 데 사용할 수 있다.
  cc5c376189a47757: 업데이트할 수 없다.
  308c03939bcc7fed: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/stdin:
- 4b55e56b502f2fa1: 이 컨테이너가 컨테이너 런타임에서 stdin용 버퍼를 할당해야 하는지 여부이다.
  5057cda960d1a97f: 설정하지 않으면 컨테이너에서 stdin을 읽을 때 결과는 항상 EOF이다.
  89e8a61c80583100: 기본값은 false이다.
io.k8s.api.core.v1.Container/stdinOnce:
- aef998b4fbbe39c8: 한 번의 연결(attach)로 stdin 채널이 열린 뒤 컨테이너 런타임이 그 채널을 닫아야 하는지 여부이다.
  06871e13c3c36497: stdin이 true이면 stdin 스트림은 여러 연결 세션에 걸쳐 열린 상태로 유지된다.
  34f107bb3cda63f6: stdinOnce를 true로 설정하면 stdin은 컨테이너가 시작될 때 열리고, 첫 번째 클라이언트가 stdin에 연결할 때까지 비어 있으며, 그 후 클라이언트가 연결을 끊을 때까지 열린 채로 데이터를 받다가, 연결이 끊기면 닫히고 컨테이너가 재시작될 때까지 닫힌 상태로 유지된다.
  08ccd3c457543799: 이 플래그가 false이면 stdin을 읽는 컨테이너 프로세스는 EOF를 전혀 받지 않는다.
  0e0617a7cd88bff6: 기본값은 false이다.
io.k8s.api.core.v1.Container/terminationMessagePath:
- 2cf2f35b1825b52c: '선택 사항: 컨테이너의 종료 메시지가 기록될 파일이 컨테이너의 파일시스템에 마운트되는 경로이다.'
  b052280b6207dd1c: 기록하는 메시지는 어서션 실패 메시지처럼 간단한 최종 상태를 담기 위한 것이다.
  d90f049c7466a070: 4096바이트보다 크면 노드가 잘라 낸다.
  8557d5fcb761c863: 모든 컨테이너의 전체 메시지 길이는 12kb로 제한된다.
  2fd5064a39a7d65a: 기본값은 /dev/termination-log이다.
  84d701c84c651b77: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/terminationMessagePolicy:
- 9e358be5bd309fed: 종료 메시지를 채우는 방법을 나타낸다.
  8da97ad642db07ff: File은 성공했을 때와 실패했을 때 모두 terminationMessagePath의 내용으로 컨테이너 상태 메시지를 채운다.
  b93ed3fbd361e060: FallbackToLogsOnError는 종료 메시지 파일이 비어 있고 컨테이너가 오류로 종료된 경우 컨테이너 로그 출력의 마지막 부분을 사용한다.
  d5c7992447329734: 로그 출력은 2048바이트와 80줄 중 더 작은 쪽으로 제한된다.
  93176066bbff83cd: 기본값은 File이다.
  a64dfcb1558681f4: 업데이트할 수 없다.
- 7a8529985eb2e458: 컨테이너가 오류로 종료되고 terminationMessagePath에 내용이 없으면 컨테이너 로그의 가장 최근 내용을 읽어 컨테이너 상태 메시지로 사용한다.
- bd0cf53c91748534: 기본 동작이며, 컨테이너가 종료될 때 컨테이너 상태 메시지를 컨테이너의 terminationMessagePath 내용으로 설정한다.
io.k8s.api.core.v1.Container/tty:
- 9d3196857ff5fc26: 이 컨테이너가 자신을 위한 TTY를 할당해야 하는지 여부이며, 'stdin'도 true여야 한다.
  6097187ad6960603: 기본값은 false이다.
io.k8s.api.core.v1.Container/volumeDevices:
- b4b4331e86b57de8: volumeDevices는 컨테이너가 사용할 블록 장치의 목록이다.
io.k8s.api.core.v1.Container/volumeMounts:
- 3791b0468f731f13: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  3d0b49ec9e2bbf7c: 업데이트할 수 없다.
io.k8s.api.core.v1.Container/workingDir:
- 25ee655d5fefe509: 컨테이너의 작업 디렉터리이다.
  055f45eec653efd0: 지정하지 않으면 컨테이너 런타임의 기본값이 사용되며, 이 기본값은 컨테이너 이미지에 구성되어 있을 수 있다.
  b39b3c20d22f306a: 업데이트할 수 없다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest:
- 8a3a5ecb216808f9: ContainerExtendedResourceRequest는 컨테이너 이름과 확장 리소스 이름에서 장치 요청 이름으로의 매핑을 담는다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/containerName:
- 2dffaf26eb2046f2: 리소스를 요청하는 컨테이너의 이름이다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/requestName:
- d7352871b5f18f51: 특수 ResourceClaim에서 확장 리소스에 대응하는 요청의 이름이다.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/resourceName:
- b498a2459c40107e: 해당 컨테이너에서 DRA를 기반으로 하는 확장 리소스의 이름이다.
io.k8s.api.core.v1.ContainerImage:
- fd22fbabd98f1210: 컨테이너 이미지를 설명한다.
io.k8s.api.core.v1.ContainerImage/names:
- 5c9cdc9a8c5f5605: 이 이미지의 알려진 이름이다.
  995e988d437a25d7: '예: ["kubernetes.example/hyperkube:v1.0.7", "cloud-vendor.registry.example/cloud-vendor/hyperkube:v1.0.7"]'
io.k8s.api.core.v1.ContainerImage/sizeBytes:
- aecb314abb1c38f4: 이미지의 크기(바이트)이다.
io.k8s.api.core.v1.ContainerPort:
- 4b5e144326022c59: ContainerPort는 단일 컨테이너의 네트워크 포트를 나타낸다.
io.k8s.api.core.v1.ContainerPort/containerPort:
- ca981b868f1c5fa9: 파드의 IP 주소에 노출할 포트 번호이다.
  d6fbe72590b30434: 유효한 포트 번호(0 < x < 65536)여야 한다.
io.k8s.api.core.v1.ContainerPort/hostIP:
- 0433a9247950b4b2: 외부 포트를 바인딩할 호스트 IP이다.
io.k8s.api.core.v1.ContainerPort/hostPort:
- a5426aa9ddb21e11: 호스트에 노출할 포트 번호이다.
  d631dd5c1857cb58: 지정하는 경우 유효한 포트 번호(0 < x < 65536)여야 한다.
  3913a57de832059a: HostNetwork를 지정하면 이 값은 ContainerPort와 일치해야 한다.
  2891aca9e3c02a6e: 대부분의 컨테이너에는 필요하지 않다.
io.k8s.api.core.v1.ContainerPort/name:
- 11b9139438eb228a: 지정하는 경우 IANA_SVC_NAME이어야 하며 파드 안에서 고유해야 한다.
  9529c9a4286a263e: 파드에서 이름이 지정된 각 포트는 고유한 이름을 가져야 한다.
  c9dc725fcfd04a8a: 서비스에서 참조할 수 있는 포트의 이름이다.
io.k8s.api.core.v1.ContainerPort/protocol:
- c5ff20ef6c41838c: 포트의 프로토콜이다.
  07d8a96542011c94: UDP, TCP 또는 SCTP여야 한다.
  3dd881569da84afe: 기본값은 "TCP"이다.
io.k8s.api.core.v1.ContainerResizePolicy:
- f6555dcd288619ee: ContainerResizePolicy는 컨테이너의 리소스 크기 조정 정책을 나타낸다.
io.k8s.api.core.v1.ContainerResizePolicy/resourceName:
- e3a5179b805bc511: 이 리소스 크기 조정 정책이 적용되는 리소스의 이름이다.
  7c87d95b649a71fb: '지원되는 값: cpu, memory.'
io.k8s.api.core.v1.ContainerResizePolicy/restartPolicy:
- 5b5af7c8269f2307: 지정한 리소스의 크기가 조정될 때 적용할 재시작 정책이다.
  9e9ab0449770e48d: 지정하지 않으면 기본값은 NotRequired이다.
io.k8s.api.core.v1.ContainerRestartRule:
- 130eac4ec3d96438: ContainerRestartRule은 컨테이너 종료를 처리하는 방법을 설명한다.
io.k8s.api.core.v1.ContainerRestartRule/action:
- 1b1f7280493d67dd: 요구 사항이 충족되는 경우 컨테이너 종료 시 수행할 동작을 지정한다.
  5a879137e607dac8: 가능한 값은 컨테이너를 재시작하는 "Restart"뿐이다.
io.k8s.api.core.v1.ContainerRestartRule/exitCodes:
- ca208e8a2341cfde: 컨테이너 종료 시 확인할 종료 코드를 나타낸다.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes:
- 2585f8280030519b: ContainerRestartRuleOnExitCodes는 종료된 컨테이너를 종료 코드에 따라 처리하기 위한 조건을 설명한다.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/operator:
- 230ace118b060f7b: 컨테이너 종료 코드와 지정한 값 사이의 관계를 나타낸다.
  b544e98700b613e9: '가능한 값은 다음과 같다:'
- 929344655c02529b: 'In: 컨테이너 종료 코드가 지정한 값의 집합에 있으면 요구 사항이 충족된다.'
- 7a0d173eb25d4605: 'NotIn: 컨테이너 종료 코드가 지정한 값의 집합에 없으면 요구 사항이 충족된다.'
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/values:
- 7094f8f388fbc896: 컨테이너 종료 코드와 대조할 값의 집합을 지정한다.
  c7b0f474ad0c789e: 요소는 최대 255개까지 허용된다.
io.k8s.api.core.v1.ContainerState:
- d6a14f067a96d8f3: ContainerState는 컨테이너의 가능한 상태를 담는다.
  684ae4a8b33883c8: 멤버 중 하나만 지정할 수 있다.
  d027623ac9430ec2: 아무것도 지정하지 않으면 기본값은 ContainerStateWaiting이다.
io.k8s.api.core.v1.ContainerState/running:
- c6906ff08bc39a13: 실행 중인 컨테이너에 대한 세부 정보이다.
io.k8s.api.core.v1.ContainerState/terminated:
- 0e09fe2d5bad5a7d: 종료된 컨테이너에 대한 세부 정보이다.
io.k8s.api.core.v1.ContainerState/waiting:
- ec6208279572b9d1: 대기 중인 컨테이너에 대한 세부 정보이다.
io.k8s.api.core.v1.ContainerStateRunning:
- 36338197558b3bc9: ContainerStateRunning은 컨테이너의 실행 중 상태이다.
io.k8s.api.core.v1.ContainerStateRunning/startedAt:
- 947c3fac7e616708: 컨테이너가 마지막으로 (재)시작된 시각이다.
io.k8s.api.core.v1.ContainerStateTerminated:
- e7c43f3c8706b5a9: ContainerStateTerminated는 컨테이너의 종료된 상태이다.
io.k8s.api.core.v1.ContainerStateTerminated/containerID:
- 3105691141b7ded2: '''<type>://<container_id>'' 형식의 컨테이너 ID이다.'
io.k8s.api.core.v1.ContainerStateTerminated/exitCode:
- ac5d7efcfdcaf52b: 컨테이너가 마지막으로 종료되었을 때의 종료 상태이다.
io.k8s.api.core.v1.ContainerStateTerminated/finishedAt:
- 42d446ec64608f2b: 컨테이너가 마지막으로 종료된 시각이다.
io.k8s.api.core.v1.ContainerStateTerminated/message:
- 040b2332710f897b: 컨테이너의 마지막 종료에 관한 메시지이다.
io.k8s.api.core.v1.ContainerStateTerminated/reason:
- d0009c8b543f80b2: 컨테이너가 마지막으로 종료된 (간단한) 이유이다.
io.k8s.api.core.v1.ContainerStateTerminated/signal:
- 6c4e42efa53e000f: 컨테이너가 마지막으로 종료되었을 때의 시그널이다.
io.k8s.api.core.v1.ContainerStateTerminated/startedAt:
- 7d0187a53cf06399: 컨테이너의 이전 실행이 시작된 시각이다.
io.k8s.api.core.v1.ContainerStateWaiting:
- 98bf2bdf338ca9a5: ContainerStateWaiting은 컨테이너의 대기 중 상태이다.
io.k8s.api.core.v1.ContainerStateWaiting/message:
- ae84044bb87913bc: 컨테이너가 아직 실행되지 않는 이유에 관한 메시지이다.
io.k8s.api.core.v1.ContainerStateWaiting/reason:
- d762cc3a0bcbfe2a: 컨테이너가 아직 실행되지 않는 (간단한) 이유이다.
io.k8s.api.core.v1.ContainerStatus:
- f3c941337a3e98b4: ContainerStatus는 이 컨테이너의 현재 상태에 대한 세부 정보를 담는다.
io.k8s.api.core.v1.ContainerStatus/allocatedResources:
- b6c725d402d10472: AllocatedResources는 노드가 이 컨테이너에 할당한 컴퓨트 리소스를 나타낸다.
  19407dbaaca7bae0: Kubelet은 파드 어드미션에 성공했을 때와 의도한 파드 크기 조정을 성공적으로 받아들인 후에 이 값을 Container.Resources.Requests로 설정한다.
io.k8s.api.core.v1.ContainerStatus/allocatedResourcesStatus:
- f6864e88196bfb68: AllocatedResourcesStatus는 이 파드에 할당된 여러 리소스의 상태를 나타낸다.
io.k8s.api.core.v1.ContainerStatus/containerID:
- 5b3f7fdbcc9a1920: ContainerID는 '<type>://<container_id>' 형식의 컨테이너 ID이다.
  9f8ff6aeffdb0b15: '여기서 type은 CRI API의 Version 호출이 반환하는 컨테이너 런타임 식별자이다(예: "containerd").'
io.k8s.api.core.v1.ContainerStatus/image:
- 283191d9c830885f: Image는 컨테이너가 실행 중인 컨테이너 이미지의 이름이다.
  c10c81be0d756b31: 컨테이너 이미지는 런타임이 해석한 것일 수 있으므로 PodSpec에 사용된 이미지와 일치하지 않을 수 있다.
  a1d1b558babe84a5: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images.'
io.k8s.api.core.v1.ContainerStatus/imageID:
- 07f3ce4c97672b88: ImageID는 컨테이너 이미지의 이미지 ID이다.
  fbd4f130bc51101f: 이미지 ID는 런타임이 해석한 것일 수 있으므로 PodSpec에 사용된 이미지의 이미지 ID와 일치하지 않을 수 있다.
io.k8s.api.core.v1.ContainerStatus/lastState:
- c91306a2dd9d1393: LastTerminationState는 컨테이너의 비정상 종료와 재시작을 디버깅하는 데 도움이 되도록 컨테이너의 마지막 종료 상태를 담는다.
  097ec0995d2b9ea7: 컨테이너가 아직 실행 중이고 RestartCount가 0이면 이 필드는 채워지지 않는다.
io.k8s.api.core.v1.ContainerStatus/name:
- f9ec1d5514d3caa2: Name은 컨테이너의 고유한 이름을 나타내는 DNS_LABEL이다.
  7a2107ce93c0e7f6: 파드의 각 컨테이너는 모든 컨테이너 유형에 걸쳐 고유한 이름을 가져야 한다.
  a07fbfade4776498: 업데이트할 수 없다.
io.k8s.api.core.v1.ContainerStatus/ready:
- f4fe646429e3e046: Ready는 컨테이너가 현재 준비성 검사를 통과하고 있는지 여부를 지정한다.
  fa7974aa17327e3e: 준비성 프로브가 계속 실행됨에 따라 값이 바뀐다.
  25a7dd8dc3c5c797: 준비성 프로브를 지정하지 않으면 컨테이너가 완전히 시작된 후 이 필드의 기본값은 true이다(Started 필드 참고).
- f4d9de23ee4c0916: 이 값은 보통 컨테이너가 트래픽을 받을 준비가 되었는지 판단하는 데 사용된다.
io.k8s.api.core.v1.ContainerStatus/resources:
- 622815a84b30bc3b: Resources는 컨테이너가 시작되었거나 성공적으로 크기가 조정된 후, 실행 중인 컨테이너에 성공적으로 적용된 컴퓨트 리소스 요청과 한도를 나타낸다.
io.k8s.api.core.v1.ContainerStatus/restartCount:
- 2edbda434182b1ed: RestartCount는 컨테이너가 재시작된 횟수를 담는다.
  9a6ed7e55a67b4c4: Kubelet은 이 값을 항상 증가시키려고 하지만, 노드 재시작으로 상태가 손실되는 경우가 있으며 그러면 값이 0으로 재설정될 수 있다.
  be44251f4c049ff5: 값은 음수가 되지 않는다.
io.k8s.api.core.v1.ContainerStatus/started:
- 9124839cea03bf95: Started는 컨테이너가 postStart 라이프사이클 훅을 마치고 스타트업 프로브를 통과했는지 여부를 나타낸다.
  cc4483705b5dc6ce: false로 초기화되며, startupProbe가 성공한 것으로 간주된 후 true가 된다.
  43a9d6f289060ec5: 컨테이너가 재시작되거나 kubelet이 일시적으로 상태를 잃으면 false로 재설정된다.
  2d5b6114b95695f0: 두 경우 모두 스타트업 프로브가 다시 실행된다.
  5cfafb9f02edee91: startupProbe가 정의되어 있지 않고 컨테이너가 실행 중이며 postStart 라이프사이클 훅을 통과했으면 항상 true이다.
  76e9a4fd43eb5c1f: null 값은 false와 동일하게 취급해야 한다.
io.k8s.api.core.v1.ContainerStatus/state:
- e633350625894119: State는 컨테이너의 현재 상태에 대한 세부 정보를 담는다.
io.k8s.api.core.v1.ContainerStatus/stopSignal:
- e9ee8cd722f8f44e: StopSignal은 이 컨테이너에 실제로 적용되는 중지 시그널을 보고한다.
io.k8s.api.core.v1.ContainerStatus/user:
- 314988ba4bfaea19: User는 컨테이너의 첫 번째 프로세스에 처음 연결된 사용자 신원 정보를 나타낸다.
io.k8s.api.core.v1.ContainerStatus/volumeMounts:
- 94bd4b632d9c88f2: 볼륨 마운트의 상태이다.
io.k8s.api.core.v1.ContainerUser:
- d050bfa60ec773fb: ContainerUser는 사용자 신원 정보를 나타낸다.
io.k8s.api.core.v1.ContainerUser/linux:
- 7062e0262d816f36: Linux는 리눅스에서 컨테이너의 첫 번째 프로세스에 처음 연결된 사용자 신원 정보를 담는다.
  94f7ba9c152f2e29: 참고로 프로세스에 충분한 특권이 있으면 실제 실행 신원은 변경될 수 있다.
io.k8s.api.core.v1.DaemonEndpoint:
- 06062dffaa42af5c: DaemonEndpoint는 단일 데몬 엔드포인트에 대한 정보를 담는다.
io.k8s.api.core.v1.DaemonEndpoint/Port:
- 6d8456a13b83dfd7: 주어진 엔드포인트의 포트 번호이다.
io.k8s.api.core.v1.DownwardAPIProjection:
- 78b8c9a675e8cb2b: 프로젝티드 볼륨에 프로젝션할 다운워드 API 정보를 나타낸다.
  c9e57c02cf9b5d0d: 참고로 기본 모드가 없다는 점을 제외하면 downwardAPI 볼륨 소스와 동일하다.
io.k8s.api.core.v1.DownwardAPIProjection/items:
- d66037294bdbc7ea: Items는 DownwardAPIVolume 파일의 목록이다.
io.k8s.api.core.v1.DownwardAPIVolumeFile:
- 9c179b3243cc0d6e: DownwardAPIVolumeFile은 파드 필드를 담는 파일을 생성하기 위한 정보를 나타낸다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/fieldRef:
- 90471fd6f6950cce: '필수: 파드의 필드를 선택한다. 어노테이션, 레이블, 이름, 네임스페이스, uid만 지원된다.'
io.k8s.api.core.v1.DownwardAPIVolumeFile/mode:
- 5e1d535890ccd1c9: '선택 사항: 이 파일의 권한을 설정하는 데 사용하는 모드 비트이며, 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.'
  9cfb667f4504d929: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  750dd2834f344886: 지정하지 않으면 볼륨의 defaultMode가 사용된다.
  641d3100a79b95d3: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/path:
- dffa5a3f9b444a38: '필수: Path는 생성할 파일의 상대 경로 이름이다.'
  643d797237a5b5d0: 절대 경로이거나 '..' 경로를 포함해서는 안 된다.
  de5878643b9f0110: utf-8로 인코딩되어야 한다.
  47d8e7e457293dd9: 상대 경로의 첫 번째 항목은 '..'으로 시작해서는 안 된다.
io.k8s.api.core.v1.DownwardAPIVolumeFile/resourceFieldRef:
- 8a3f0d048e8f9c71: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청(limits.cpu, limits.memory, requests.cpu, requests.memory)만 지원된다.
io.k8s.api.core.v1.DownwardAPIVolumeSource:
- 512353ee485a013d: DownwardAPIVolumeSource는 다운워드 API 정보가 담긴 볼륨을 나타낸다.
  b4adb4e0e8a7e895: 다운워드 API 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.DownwardAPIVolumeSource/defaultMode:
- c8d11139e14fbcb6: '선택 사항: 생성되는 파일에 기본적으로 사용할 모드 비트이다.'
  0d18cf5b16b7125a: '선택 사항: 생성되는 파일의 권한을 기본적으로 설정하는 데 사용하는 모드 비트이다.'
  c1e6e1bbf152e814: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  68acdffd4aefc8ca: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  ac1c5a9fb492e9d8: 기본값은 0644이다.
  12657a2a16aabdef: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  7d687e90035ce4ba: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.DownwardAPIVolumeSource/items:
- f68c325dee367863: Items는 다운워드 API 볼륨 파일의 목록이다.
io.k8s.api.core.v1.EmptyDirVolumeSource:
- bde37ac60d5272a5: 파드의 빈 디렉터리를 나타낸다.
  e13b601fbf102e86: 빈 디렉터리 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.EmptyDirVolumeSource/medium:
- 21aae9ca3607ce98: medium은 이 디렉터리의 기반이 되어야 하는 스토리지 매체의 유형을 나타낸다.
  62c04fc275623e3c: 기본값은 ""이며, 노드의 기본 매체를 사용한다는 의미이다.
  1f6fe395eb564d0c: 빈 문자열(기본값) 또는 Memory여야 한다.
  ce8d57a5d228f6f8: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EmptyDirVolumeSource/sizeLimit:
- 87163cb69f803b5f: sizeLimit은 이 EmptyDir 볼륨에 필요한 로컬 스토리지의 총량이다.
  eb9baa24b5db8c30: 크기 한도는 메모리 매체에도 적용된다.
  d6e0a017a9c2427d: 메모리 매체 EmptyDir의 최대 사용량은 여기에 지정한 SizeLimit과 파드에 있는 모든 컨테이너의 메모리 한도 합계 중 작은 값이다.
  0d99f900e648f2aa: 기본값은 nil이며, 한도가 정의되지 않았다는 의미이다.
  9713f3d180c691c6: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EndpointAddress:
- 0c70c9e746c88b11: EndpointAddress는 단일 IP 주소를 설명하는 튜플이다.
  2e3ae955398918a7: '사용 중단: 이 API는 v1.33+에서 사용 중단되었다.'
io.k8s.api.core.v1.EndpointAddress/hostname:
- 8d7f98b68fecb259: 이 엔드포인트의 호스트네임이다.
io.k8s.api.core.v1.EndpointAddress/ip:
- db09cc4ada14cc22: 이 엔드포인트의 IP이다.
  62ebb8353c28ca7b: 루프백(127.0.0.0/8 또는 ::1), 링크 로컬(169.254.0.0/16 또는 fe80::/10), 링크 로컬 멀티캐스트(224.0.0.0/24 또는 ff02::/16)일 수 없다.
io.k8s.api.core.v1.EndpointAddress/nodeName:
- db60cffbff866c28: '선택 사항: 이 엔드포인트를 호스팅하는 노드이다.'
  a18fca499e7d2a86: 노드에 로컬인 엔드포인트를 판단하는 데 사용할 수 있다.
io.k8s.api.core.v1.EndpointAddress/targetRef:
- 7f76bf8735b9815f: 엔드포인트를 제공하는 오브젝트에 대한 참조이다.
io.k8s.api.core.v1.EndpointPort:
- af1c56beaddce00e: EndpointPort는 단일 포트를 설명하는 튜플이다.
  c49caef7285a4327: '사용 중단: 이 API는 v1.33+에서 사용 중단되었다.'
io.k8s.api.core.v1.EndpointPort/name:
- 74241d81ba25463a: 이 포트의 이름이다.
  3bd170d95db3bcf1: 대응하는 ServicePort의 'name' 필드와 일치해야 한다.
  f125507417c18d13: DNS_LABEL이어야 한다.
  5768bcc5a8528cf0: 포트가 하나 정의된 경우에만 선택 사항이다.
io.k8s.api.core.v1.EndpointPort/port:
- fae8e68f71f74636: 엔드포인트의 포트 번호이다.
io.k8s.api.core.v1.EndpointPort/protocol:
- 25faf8a30124e990: 이 포트의 IP 프로토콜이다.
  ce5316bb61450a3c: UDP, TCP 또는 SCTP여야 한다.
  c4eaac7f117654e6: 기본값은 TCP이다.
io.k8s.api.core.v1.EndpointSubset:
- 635aff7b626104b0: EndpointSubset은 공통된 포트 집합을 가진 주소의 그룹이다.
  1ace502a98bf4231: 전개된 엔드포인트 집합은 Addresses x Ports의 데카르트 곱이다.
  fc6625a148e5e6bf: '예를 들어 다음과 같이 주어졌다고 하자:'
- ffd5c54479ae49cd: '그 결과인 엔드포인트 집합은 다음과 같이 볼 수 있다:'
- 37cdd3cb38bc3208: '사용 중단: 이 API는 v1.33+에서 사용 중단되었다.'
io.k8s.api.core.v1.EndpointSubset/addresses:
- 0964390bd450ead9: 관련 포트를 제공하며 준비된 것으로 표시된 IP 주소이다.
  6b18960dad930e4b: 이 엔드포인트는 로드 밸런서와 클라이언트가 사용하기에 안전한 것으로 간주해야 한다.
io.k8s.api.core.v1.EndpointSubset/notReadyAddresses:
- 2f1ea3e802622b85: 관련 포트를 제공하지만, 아직 시작을 마치지 않았거나 최근 준비성 검사에 실패했거나 최근 활성 검사에 실패하여 현재 준비된 것으로 표시되지 않은 IP 주소이다.
io.k8s.api.core.v1.EndpointSubset/ports:
- 00178e1529a6721b: 관련 IP 주소에서 사용 가능한 포트 번호이다.
io.k8s.api.core.v1.Endpoints:
- 1abfd6fe749e6c6f: Endpoints는 실제 서비스를 구현하는 엔드포인트의 모음이다.
  54d6d8c8e29d6a95: '예:'
- d7fdb3580a5fdfb9: Endpoints는 레거시 API이며 모든 서비스 기능에 대한 정보를 담고 있지는 않다.
  b685a0bdc0c86ec1: 서비스 엔드포인트에 대한 완전한 정보를 얻으려면 discoveryv1.EndpointSlice를 사용한다.
- 37cdd3cb38bc3208: '사용 중단: 이 API는 v1.33+에서 사용 중단되었다.'
  dfb06b460fa521a0: discoveryv1.EndpointSlice를 사용한다.
io.k8s.api.core.v1.Endpoints/subsets:
- b94a0b61ad21c0f1: 전체 엔드포인트 집합은 모든 부분 집합의 합집합이다.
  91c7ab0952dd31b8: 주소는 공유하는 IP에 따라 부분 집합에 배치된다.
  188e17ff065a65f1: 한 주소에 포트가 여러 개 있고 (서로 다른 컨테이너의 포트여서) 일부는 준비되고 일부는 준비되지 않았으면, 그 주소는 포트별로 서로 다른 부분 집합에 표시된다.
  f340335c75202002: 어떤 주소도 같은 부분 집합의 Addresses와 NotReadyAddresses에 동시에 나타나지 않는다.
  21a7efe3c978bb34: 서비스를 구성하는 주소와 포트의 집합이다.
io.k8s.api.core.v1.EndpointsList:
- 04b52afaaf2e05b2: EndpointsList는 엔드포인트의 목록이다.
  030a90453d29a68b: '사용 중단: 이 API는 v1.33+에서 사용 중단되었다.'
io.k8s.api.core.v1.EndpointsList/items:
- 0b693279770f62c2: 엔드포인트의 목록이다.
io.k8s.api.core.v1.EnvFromSource:
- 3ae987f9c519025d: EnvFromSource는 ConfigMap 또는 시크릿 집합의 소스를 나타낸다.
io.k8s.api.core.v1.EnvFromSource/configMapRef:
- 7e534cb250a65d5b: 값을 선택할 ConfigMap이다.
io.k8s.api.core.v1.EnvFromSource/prefix:
- 179dbcaa53c8214c: 각 환경 변수의 이름 앞에 붙일 텍스트이며 선택 사항이다.
  3c0806423550c826: '''=''를 제외한 출력 가능한 모든 ASCII 문자로 구성할 수 있다.'
io.k8s.api.core.v1.EnvFromSource/secretRef:
- 94622e6a9786bab1: 값을 선택할 시크릿이다.
io.k8s.api.core.v1.EnvVar:
- 045b54abb9ab98c3: EnvVar는 컨테이너에 있는 환경 변수를 나타낸다.
io.k8s.api.core.v1.EnvVar/name:
- c1e71296f1245502: 환경 변수의 이름이다.
  22fbf394f069d3cc: '''=''를 제외한 출력 가능한 모든 ASCII 문자로 구성할 수 있다.'
io.k8s.api.core.v1.EnvVar/value:
- 324f65f0d89a2351: 변수 참조 $(VAR_NAME)은 컨테이너에서 앞서 정의된 환경 변수와 모든 서비스 환경 변수를 사용하여 확장된다. 변수를 해석할 수 없으면 입력 문자열의 참조는 변경되지 않는다. 이중 $$는 단일 $로 줄어들므로 $(VAR_NAME) 구문을 이스케이프할 수 있다. 즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다. 이스케이프된 참조는 변수의 존재 여부와 관계없이 확장되지 않는다. 기본값은 ""이다.
io.k8s.api.core.v1.EnvVar/valueFrom:
- 499af4fa3948e552: 환경 변수 값의 소스이다.
  654af39ec6330349: value가 비어 있지 않으면 사용할 수 없다.
io.k8s.api.core.v1.EnvVarSource:
- 82a802cbcc3b925a: EnvVarSource는 EnvVar 값의 소스를 나타낸다.
io.k8s.api.core.v1.EnvVarSource/configMapKeyRef:
- f4b7c04db68d3086: ConfigMap의 키를 선택한다.
io.k8s.api.core.v1.EnvVarSource/fieldRef:
- c9bef0ccdb8574e7: 파드의 필드를 선택한다. metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs를 지원한다.
io.k8s.api.core.v1.EnvVarSource/fileKeyRef:
- 136577155b3027ec: FileKeyRef는 env 파일의 키를 선택한다.
  c3f17b473e96a319: EnvFiles 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.EnvVarSource/resourceFieldRef:
- 34f0f72524823655: 컨테이너의 리소스를 선택한다. 현재는 리소스 한도와 요청(limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory, requests.ephemeral-storage)만 지원된다.
io.k8s.api.core.v1.EnvVarSource/secretKeyRef:
- e4850c1753ca3370: 파드의 네임스페이스에 있는 시크릿의 키를 선택한다.
io.k8s.api.core.v1.EphemeralContainer:
- 715c26ec6a360920: EphemeralContainer는 디버깅처럼 사용자가 시작하는 활동을 위해 기존 파드에 추가할 수 있는 일시적인 컨테이너이다.
  803da4ca9511f790: 임시 컨테이너에는 리소스나 스케줄링이 보장되지 않으며, 임시 컨테이너는 종료되거나 파드가 제거 또는 재시작되어도 재시작되지 않는다.
  3b94849abaee3418: 임시 컨테이너 때문에 파드가 할당받은 리소스를 초과하면 kubelet이 파드를 축출할 수 있다.
- c59b178543b21f12: 임시 컨테이너를 추가하려면 기존 파드의 ephemeralcontainers 하위 리소스를 사용한다.
  8ab03c6c992f24fa: 임시 컨테이너는 제거하거나 재시작할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/args:
- 06c61af4c6b54df2: '엔트리포인트에 전달할 인자이다. 지정하지 않으면 이미지의 CMD가 사용된다. 변수 참조 $(VAR_NAME)은 컨테이너의 환경을 사용하여 확장된다. 변수를 해석할 수 없으면 입력 문자열의 참조는 변경되지 않는다. 이중 $$는 단일 $로 줄어들므로 $(VAR_NAME) 구문을 이스케이프할 수 있다. 즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다. 이스케이프된 참조는 변수의 존재 여부와 관계없이 확장되지 않는다. 업데이트할 수 없다. 자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/command:
- 0024e2fc0fe0ad1e: '엔트리포인트 배열이다. 셸 안에서 실행되지 않는다. 지정하지 않으면 이미지의 ENTRYPOINT가 사용된다. 변수 참조 $(VAR_NAME)은 컨테이너의 환경을 사용하여 확장된다. 변수를 해석할 수 없으면 입력 문자열의 참조는 변경되지 않는다. 이중 $$는 단일 $로 줄어들므로 $(VAR_NAME) 구문을 이스케이프할 수 있다. 즉, "$$(VAR_NAME)"은 문자열 리터럴 "$(VAR_NAME)"이 된다. 이스케이프된 참조는 변수의 존재 여부와 관계없이 확장되지 않는다. 업데이트할 수 없다. 자세한 정보: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/image:
- 16e6c4949370c099: 컨테이너 이미지 이름이다.
  3ca5cb05c90baedb: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images'
io.k8s.api.core.v1.EphemeralContainer/lifecycle:
- 4ac9a1bfd9488d7b: 임시 컨테이너에는 라이프사이클이 허용되지 않는다.
io.k8s.api.core.v1.EphemeralContainer/livenessProbe:
- 70af1e1c57c55882: 임시 컨테이너에는 프로브가 허용되지 않는다.
io.k8s.api.core.v1.EphemeralContainer/name:
- 2793abc6443b876c: DNS_LABEL로 지정하는 임시 컨테이너의 이름이다.
  b4f25f7158c4df3a: 이 이름은 모든 컨테이너, 초기화 컨테이너, 임시 컨테이너 사이에서 고유해야 한다.
io.k8s.api.core.v1.EphemeralContainer/ports:
- 5e18722bfe0e9455: 임시 컨테이너에는 포트가 허용되지 않는다.
io.k8s.api.core.v1.EphemeralContainer/resizePolicy:
- 04c0fadd54e29f79: 컨테이너의 리소스 크기 조정 정책이다.
io.k8s.api.core.v1.EphemeralContainer/resources:
- b835a5f982d8e962: 임시 컨테이너에는 리소스가 허용되지 않는다.
  3384508bb41a1658: 임시 컨테이너는 파드에 이미 할당된 여유 리소스를 사용한다.
io.k8s.api.core.v1.EphemeralContainer/restartPolicy:
- 55ed73cbc4ca930e: 파드 내 각 컨테이너의 재시작 동작을 관리하기 위한 컨테이너의 재시작 정책이다.
  4134b5bee6f2b7cd: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/restartPolicyRules:
- fa6209c2b264681d: 컨테이너가 종료될 때 재시작해야 하는지 판단하기 위해 확인할 규칙의 목록을 나타낸다.
  54d1a6b07df7b550: 임시 컨테이너에는 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.EphemeralContainer/securityContext:
- e45b98b0b12a179c: '선택 사항: SecurityContext는 임시 컨테이너를 실행할 때 적용해야 하는 보안 옵션을 정의한다.'
  5c9d5092a5377301: 설정하면 SecurityContext의 필드가 PodSecurityContext의 해당 필드를 대체한다.
io.k8s.api.core.v1.EphemeralContainer/targetContainerName:
- 6f44ddc4987adb46: 설정하면 이 임시 컨테이너가 대상으로 삼는 PodSpec 내 컨테이너의 이름이 된다.
  e253ec378ecb0544: 임시 컨테이너는 이 컨테이너의 네임스페이스(IPC, PID 등)에서 실행된다.
  29ae0fdc17f7cbb8: 설정하지 않으면 임시 컨테이너는 파드 명세에 구성된 네임스페이스를 사용한다.
- d9678bc0393b662b: 컨테이너 런타임이 이 기능에 대한 지원을 구현해야 한다.
  0f8a7e9cedaf3cde: 런타임이 네임스페이스 대상 지정을 지원하지 않으면 이 필드를 설정한 결과는 정의되어 있지 않다.
io.k8s.api.core.v1.EphemeralContainer/volumeMounts:
- 3791b0468f731f13: 컨테이너의 파일시스템에 마운트할 파드 볼륨이다.
  b822b4bd2071cd3a: 임시 컨테이너에는 하위 경로 마운트가 허용되지 않는다.
  5bd4c521533b84c1: 업데이트할 수 없다.
io.k8s.api.core.v1.EphemeralVolumeSource:
- b73591312e9bcf6c: 일반 스토리지 드라이버가 처리하는 임시 볼륨을 나타낸다.
io.k8s.api.core.v1.EphemeralVolumeSource/volumeClaimTemplate:
- 0f8aacdf9ff3250e: '볼륨을 프로비저닝하기 위한 독립적인 PVC를 생성하는 데 사용된다. 이 EphemeralVolumeSource를 포함하는 파드가 PVC의 소유자가 된다. 즉, PVC는 파드와 함께 삭제된다. PVC의 이름은 `<pod name>-<volume name>`이 되며, 여기서 `<volume name>`은 `PodSpec.Volumes` 배열 항목의 이름이다. 이어 붙인 이름이 PVC에 유효하지 않으면(예: 너무 긴 경우) 파드 검증에서 파드가 거부된다.'
- d7a329b5e20e5520: 관련 없는 볼륨을 실수로 사용하지 않도록, 그 이름을 가진 기존 PVC 중 파드가 소유하지 않은 것은 파드에 사용되지 *않는다*.
  91c423fba7793556: 이 경우 관련 없는 PVC가 제거될 때까지 파드 시작이 차단된다.
  4ce21b97a3c04426: 이렇게 미리 생성된 PVC를 파드가 사용하게 하려면, 파드가 생성된 후에 그 파드에 대한 소유자 참조를 갖도록 PVC를 업데이트해야 한다.
  d664227802eeabdf: 보통은 이럴 필요가 없지만, 손상된 클러스터를 수동으로 재구성할 때 유용할 수 있다.
- fca13cc71196c5e5: 이 필드는 읽기 전용이며, PVC가 생성된 후에는 쿠버네티스가 PVC를 변경하지 않는다.
- 015b14e989eb62f9: 필수이며 nil이어서는 안 된다.
io.k8s.api.core.v1.Event:
- b60a594891fcbaa8: Event는 클러스터 어딘가에서 발생한 이벤트에 대한 보고이다.
  9e0a719a4ffcc586: 이벤트는 보존 기간이 제한되어 있으며, 트리거와 메시지는 시간이 지나면서 달라질 수 있다.
  b50c2a6257bcfbc3: 이벤트 소비자는 특정 Reason을 가진 이벤트의 발생 시점이 일관된 근본 트리거를 반영한다거나 그 Reason을 가진 이벤트가 계속 존재한다는 데 의존해서는 안 된다.
  704929a55785feda: 이벤트는 최선의 노력(best effort)으로 제공되는 정보성 보조 데이터로 취급해야 한다.
io.k8s.api.core.v1.Event/action:
- 97237820ef2cc7b5: Regarding 오브젝트와 관련하여 수행되었거나 실패한 동작이다.
io.k8s.api.core.v1.Event/count:
- 668b3bbd2d538351: 이 이벤트가 발생한 횟수이다.
io.k8s.api.core.v1.Event/eventTime:
- f967adb3a19546e3: 이 이벤트가 처음 관측된 시각이다.
io.k8s.api.core.v1.Event/firstTimestamp:
- 9beb283be1583b77: 이벤트가 처음 기록된 시각이다.
  f16dd23f17fe4f3e: (서버가 수신한 시각은 TypeMeta에 있다.)
io.k8s.api.core.v1.Event/involvedObject:
- cbda49f9e22e8974: 이 이벤트의 대상인 오브젝트이다.
io.k8s.api.core.v1.Event/lastTimestamp:
- 9c82833590f7bf21: 이 이벤트의 가장 최근 발생이 기록된 시각이다.
io.k8s.api.core.v1.Event/reason:
- da682481e63bb3eb: 오브젝트가 현재 상태로 전환된 이유를 알려 주는, 기계가 이해할 수 있는 짧은 문자열이어야 한다.
io.k8s.api.core.v1.Event/related:
- fe7b390e279d6c55: 더 복잡한 동작을 위한 보조 오브젝트이며 선택 사항이다.
io.k8s.api.core.v1.Event/reportingComponent:
- 0789cf8e31f25dfe: '이 이벤트를 내보낸 컨트롤러의 이름이다(예: `kubernetes.io/kubelet`).'
io.k8s.api.core.v1.Event/reportingInstance:
- e7a073b526d961b7: '컨트롤러 인스턴스의 ID이다(예: `kubelet-xyzf`).'
io.k8s.api.core.v1.Event/series:
- b9a7fc35193692cf: 이 이벤트가 나타내는 이벤트 시리즈에 대한 데이터이며, 단일 이벤트이면 nil이다.
io.k8s.api.core.v1.Event/source:
- 5d1646fbe6da09c8: 이 이벤트를 보고하는 컴포넌트이다.
  975cf8b90156e248: 기계가 이해할 수 있는 짧은 문자열이어야 한다.
io.k8s.api.core.v1.Event/type:
- c5b5906ea15149bb: 이 이벤트의 유형(Normal, Warning)이며, 앞으로 새 유형이 추가될 수 있다.
io.k8s.api.core.v1.EventList:
- 9bcd8258f4fe3b14: EventList는 이벤트의 목록이다.
io.k8s.api.core.v1.EventList/items:
- 0caa8ef52bef1985: 이벤트의 목록이다.
io.k8s.api.core.v1.EventSeries:
- 06aabcb07077f8a2: EventSeries는 이벤트 시리즈, 즉 일정 시간 동안 계속 발생했거나 발생하고 있는 일에 대한 정보를 담는다.
io.k8s.api.core.v1.EventSeries/count:
- 1ace08394c0eeb83: 마지막 하트비트 시각까지 이 시리즈에서 발생한 횟수이다.
io.k8s.api.core.v1.EventSeries/lastObservedTime:
- 22186013ad595bff: 마지막 발생이 관측된 시각이다.
io.k8s.api.core.v1.EventSource:
- b36cab64b023bf12: EventSource는 이벤트에 대한 정보를 담는다.
io.k8s.api.core.v1.EventSource/component:
- df1854dcb70f91a9: 이벤트를 생성한 컴포넌트이다.
io.k8s.api.core.v1.EventSource/host:
- 287350bb08c92645: 이벤트가 생성된 노드의 이름이다.
io.k8s.api.core.v1.ExecAction:
- 509fdb85672bd0db: ExecAction은 "컨테이너에서 실행" 동작을 설명한다.
io.k8s.api.core.v1.ExecAction/command:
- 5e5d1d662e578e48: Command는 컨테이너 안에서 실행할 커맨드라인이며, 명령의 작업 디렉터리는 컨테이너 파일시스템의 루트('/')이다.
  0eaf3f805511284b: 명령은 단순히 exec될 뿐 셸 안에서 실행되지 않으므로, 일반적인 셸 구문('|' 등)은 동작하지 않는다.
  32fcb3f88cb62fa3: 셸을 사용하려면 해당 셸을 명시적으로 호출해야 한다.
  738890aea8e99846: 종료 상태 0은 활성/정상으로, 0이 아닌 값은 비정상으로 취급된다.
io.k8s.api.core.v1.FCVolumeSource:
- b424e5f67d61969b: 파이버 채널 볼륨을 나타낸다.
  d2dec65d564ba7e9: 파이버 채널 볼륨은 읽기/쓰기로는 한 번만 마운트할 수 있다.
  7942d85c079bd221: 파이버 채널 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.FCVolumeSource/fsType:
- 5a373386412bc33e: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 암시적으로 "ext4"로 추론된다.'
io.k8s.api.core.v1.FCVolumeSource/lun:
- 96df081b7b3b3dc6: lun은 선택 사항이다. FC 타깃 lun 번호이다.
io.k8s.api.core.v1.FCVolumeSource/readOnly:
- b577cf140e34df31: readOnly는 선택 사항이다. 기본값은 false(읽기/쓰기)이다. 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
io.k8s.api.core.v1.FCVolumeSource/targetWWNs:
- 1620589d2fc00a6d: targetWWNs는 선택 사항이다. FC 타깃의 월드 와이드 이름(WWN)이다.
io.k8s.api.core.v1.FCVolumeSource/wwids:
- 1079800ceeb8c112: wwids는 선택 사항이다. FC 볼륨의 월드 와이드 식별자(wwid)이다. wwids 또는 targetWWNs와 lun의 조합 중 하나를 설정해야 하며, 둘을 동시에 설정해서는 안 된다.
io.k8s.api.core.v1.FileKeySelector:
- 8ac21c8c856dca68: FileKeySelector는 env 파일의 키를 선택한다.
io.k8s.api.core.v1.FileKeySelector/key:
- 73c9678feb0443ff: env 파일 안의 키이다.
  9aba1895df4c108f: 키가 유효하지 않으면 파드가 시작되지 않는다.
  df725eba266b34ca: 소스 안에 정의된 키는 '='를 제외한 출력 가능한 모든 ASCII 문자로 구성할 수 있다.
  5ccfcd4a721b5949: EnvFiles 기능 게이트의 알파 단계에서는 키 크기가 128자로 제한된다.
io.k8s.api.core.v1.FileKeySelector/optional:
- 54be9937579fd993: 파일 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
  38b81e26e68e2bf9: 파일이나 키가 존재하지 않으면 환경 변수는 게시되지 않는다.
  e41f23ace535e273: optional을 true로 설정했고 지정한 키가 존재하지 않으면 파드의 컨테이너에 환경 변수가 설정되지 않는다.
- 7af0fc8d92de3b36: optional을 false로 설정했고 지정한 키가 존재하지 않으면 파드 생성 중에 오류가 반환된다.
io.k8s.api.core.v1.FileKeySelector/path:
- f39f90eb4b76d0a7: 파일을 선택할 볼륨 안의 경로이다.
  6f963099bdda6765: 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.FileKeySelector/volumeName:
- 6ca98dbfd2d09566: env 파일이 들어 있는 볼륨 마운트의 이름이다.
io.k8s.api.core.v1.FlexPersistentVolumeSource:
- c42acdc668ce0e06: FlexPersistentVolumeSource는 exec 기반 플러그인으로 프로비저닝/연결되는 범용 퍼시스턴트볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/driver:
- 058c9171f61de7c0: driver는 이 볼륨에 사용할 드라이버의 이름이다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/fsType:
- 7652861f6201ee91: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 기본 파일시스템은 FlexVolume 스크립트에 따라 다르다.'
io.k8s.api.core.v1.FlexPersistentVolumeSource/options:
- 6ee58a04eca7cfcd: options는 선택 사항이다. 추가 명령 옵션이 있으면 이 필드에 담는다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/readOnly:
- 272eb1c24eab085b: readOnly는 선택 사항이다. 기본값은 false(읽기/쓰기)이다. 여기의 ReadOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
io.k8s.api.core.v1.FlexPersistentVolumeSource/secretRef:
- b9fb18dbc21012af: secretRef는 선택 사항이다. SecretRef는 플러그인 스크립트에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다. 시크릿 오브젝트를 지정하지 않으면 비어 있을 수 있다. 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 플러그인 스크립트에 전달된다.
io.k8s.api.core.v1.FlexVolumeSource:
- 302c115d4a20b07a: FlexVolume은 exec 기반 플러그인으로 프로비저닝/연결되는 범용 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.FlexVolumeSource/fsType:
- 1a5b3c8c76f418ec: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 기본 파일시스템은 FlexVolume 스크립트에 따라 다르다.'
io.k8s.api.core.v1.FlexVolumeSource/secretRef:
- ad73874f9b0925a5: secretRef는 선택 사항이다. secretRef는 플러그인 스크립트에 전달할 민감한 정보가 담긴 시크릿 오브젝트에 대한 참조이다. 시크릿 오브젝트를 지정하지 않으면 비어 있을 수 있다. 시크릿 오브젝트에 시크릿이 둘 이상 있으면 모든 시크릿이 플러그인 스크립트에 전달된다.
io.k8s.api.core.v1.FlockerVolumeSource:
- f965402d0f731771: Flocker 에이전트가 마운트하는 Flocker 볼륨을 나타낸다.
  212b9db7aa5bc1d6: datasetName과 datasetUUID 중 정확히 하나만 설정해야 한다.
  4ab6915749f9aab7: Flocker 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.FlockerVolumeSource/datasetName:
- affd15fb56b88eee: datasetName은 Flocker의 데이터셋에 metadata -> name으로 저장된 데이터셋의 이름이며, 사용 중단된 것으로 간주해야 한다.
io.k8s.api.core.v1.FlockerVolumeSource/datasetUUID:
- 2a5a3b5cea3e31db: datasetUUID는 데이터셋의 UUID이다.
  715bd346817c916b: Flocker 데이터셋의 고유 식별자이다.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource:
- cc838c4f59d24166: Google Compute Engine의 퍼시스턴트 디스크 리소스를 나타낸다.
- 3406265d5af85c23: GCE PD는 컨테이너에 마운트하기 전에 존재해야 한다.
  a1a2d1038ac2da97: 또한 디스크는 kubelet과 같은 GCE 프로젝트 및 영역(zone)에 있어야 한다.
  e9148cf4ec0691d2: GCE PD는 읽기/쓰기로 한 번, 또는 읽기 전용으로 여러 번 마운트하는 것만 가능하다.
  45443cd002f537eb: GCE PD는 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/fsType:
- b0689857f2e595ef: fsType은 마운트하려는 볼륨의 파일시스템 유형이다.
  125101b671a4d619: '팁: 호스트 운영 체제가 해당 파일시스템 유형을 지원하는지 확인한다.'
  7af387da17091834: '예: "ext4", "xfs", "ntfs".'
  2a92e992502e9f75: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  2c6198540f61dca0: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/partition:
- 7495278d4b9b90aa: partition은 볼륨에서 마운트하려는 파티션이다.
  889bcbcb7fe4b35e: 생략하면 기본적으로 볼륨 이름으로 마운트한다.
  9014afc86640319d: '예: 볼륨 /dev/sda1의 경우 파티션을 "1"로 지정한다.'
  cab2ef79f232bd5d: 마찬가지로 /dev/sda의 볼륨 파티션은 "0"이다(또는 속성을 비워 둘 수 있다).
  708328ac999d80cf: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/pdName:
- eb71cefa58b45d9c: pdName은 GCE에 있는 PD 리소스의 고유한 이름이다.
  161a9ea5412cc6ab: GCE에서 디스크를 식별하는 데 사용된다.
  fdff96959c80b0aa: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: 여기의 readOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
  026725429f210c34: 기본값은 false이다.
  891f4ebc10f6c9de: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GRPCAction:
- 4173d52d41459158: GRPCAction은 GRPC 서비스와 관련된 동작을 지정한다.
io.k8s.api.core.v1.GRPCAction/port:
- a898ec2ed0d2e299: gRPC 서비스의 포트 번호이다.
  6954a8eb3a0f4b85: 번호는 1에서 65535 사이여야 한다.
io.k8s.api.core.v1.GRPCAction/service:
- b78bfa1f08733966: Service는 gRPC HealthCheckRequest에 넣을 서비스의 이름이다(https://github.com/grpc/grpc/blob/master/doc/health-checking.md 참고).
- 743935755ce4f625: 지정하지 않으면 기본 동작은 gRPC가 정의한다.
io.k8s.api.core.v1.GitRepoVolumeSource:
- be964476a87378f1: git 리포지터리의 내용으로 채워지는 볼륨을 나타낸다.
  b4047e4647bbc41b: Git 리포지터리 볼륨은 소유권 관리를 지원하지 않는다.
  d94c9bdf62ad979a: Git 리포지터리 볼륨은 SELinux 레이블 재지정을 지원한다.
- 42c1dd936d2df283: '사용 중단: GitRepo는 사용 중단되었다.'
  6c5a17755e6bf094: 컨테이너에 git 리포지터리를 프로비저닝하려면 git으로 리포지터리를 복제하는 InitContainer에 EmptyDir을 마운트한 다음, 그 EmptyDir을 파드의 컨테이너에 마운트한다.
io.k8s.api.core.v1.GitRepoVolumeSource/directory:
- 92656b71c8dfc695: directory는 대상 디렉터리 이름이다.
  4570d1153a1e009d: '''..''을 포함하거나 그것으로 시작해서는 안 된다.'
  ab21eb8ac7f8a113: '''.''을 지정하면 볼륨 디렉터리가 git 리포지터리가 된다.'
  6e8cdfd0008ac862: 그 밖의 값을 지정하면 볼륨은 주어진 이름의 하위 디렉터리에 git 리포지터리를 담는다.
io.k8s.api.core.v1.GitRepoVolumeSource/repository:
- 51f67938881ebc0c: repository는 URL이다.
io.k8s.api.core.v1.GitRepoVolumeSource/revision:
- 70e618413f1cdedc: revision은 지정한 리비전의 커밋 해시이다.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource:
- f4ded0c97bd2a0b0: 파드의 수명 동안 유지되는 Glusterfs 마운트를 나타낸다.
  729e2bb3d5836ad9: Glusterfs 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpoints:
- 4bdc16cc03705cd5: endpoints는 Glusterfs 토폴로지를 자세히 기술하는 엔드포인트의 이름이다.
  cf690878ea4eb796: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpointsNamespace:
- 7efb144646eb9dc9: endpointsNamespace는 Glusterfs 엔드포인트가 있는 네임스페이스이다.
  06653c7492d54c10: 이 필드가 비어 있으면 EndpointNamespace의 기본값은 바인딩된 PVC와 같은 네임스페이스이다.
  8301c37b29fac728: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/path:
- 1377faa730489e85: path는 Glusterfs 볼륨 경로이다.
  0d2b8badec5c36c1: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/readOnly:
- 06c4a413fdfd1afd: 여기의 readOnly는 Glusterfs 볼륨이 읽기 전용 권한으로 마운트되도록 강제한다.
  1aaa52a236569d3d: 기본값은 false이다.
  b5b7779389e1e8b7: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsVolumeSource/endpoints:
- 4bdc16cc03705cd5: endpoints는 Glusterfs 토폴로지를 자세히 기술하는 엔드포인트의 이름이다.
io.k8s.api.core.v1.HTTPGetAction:
- b6087411a971e354: HTTPGetAction은 HTTP Get 요청에 기반한 동작을 설명한다.
io.k8s.api.core.v1.HTTPGetAction/host:
- 8cc1129505b73cfc: 연결할 호스트 이름이며 기본값은 파드 IP이다.
  1e4043f09351c3a1: 대개는 이 필드 대신 httpHeaders에 "Host"를 설정하는 것이 좋다.
io.k8s.api.core.v1.HTTPGetAction/httpHeaders:
- f969a0b50fe3f5a4: 요청에 설정할 커스텀 헤더이다.
  7bccfbea01b0d274: HTTP는 헤더의 반복을 허용한다.
io.k8s.api.core.v1.HTTPGetAction/path:
- 2210f68bc352bc1d: HTTP 서버에서 접근할 경로이다.
io.k8s.api.core.v1.HTTPGetAction/port:
- 20963b70471b805e: 컨테이너에서 접근할 포트의 이름 또는 번호이다.
  b8b6c0bb1114b746: 번호는 1에서 65535 사이여야 한다.
  def42c7fef5b8bd3: 이름은 IANA_SVC_NAME이어야 한다.
io.k8s.api.core.v1.HTTPGetAction/scheme:
- ffec0864b7c5f35c: 호스트에 연결하는 데 사용할 스킴이다.
  fe92158e6adb1a5c: 기본값은 HTTP이다.
- c6916b45bd5e70cf: http:// 스킴이 사용됨을 의미한다.
- 18142a04a6857b4e: https:// 스킴이 사용됨을 의미한다.
io.k8s.api.core.v1.HTTPHeader:
- 2cff4dd0e8ce0a9a: HTTPHeader는 HTTP 프로브에 사용할 커스텀 헤더를 설명한다.
io.k8s.api.core.v1.HTTPHeader/name:
- b5cb95a7314a7581: 헤더 필드 이름이다.
  e192919ef7654f7b: 출력할 때 표준 형식으로 변환되므로, 대소문자만 다른 이름은 같은 헤더로 인식된다.
io.k8s.api.core.v1.HTTPHeader/value:
- 719716bb84e2ad6d: 헤더 필드 값이다.
io.k8s.api.core.v1.HostAlias:
- f63660790b145604: HostAlias는 파드의 hosts 파일에 항목으로 주입될 IP와 호스트네임 간의 매핑을 담는다.
io.k8s.api.core.v1.HostAlias/hostnames:
- 18d74e2eaa2df4fe: 위 IP 주소의 호스트네임이다.
io.k8s.api.core.v1.HostAlias/ip:
- 8470765c8d2144f1: 호스트 파일 항목의 IP 주소이다.
io.k8s.api.core.v1.HostIP:
- a3b3ceb4904f9167: HostIP는 호스트에 할당된 단일 IP 주소를 나타낸다.
io.k8s.api.core.v1.HostIP/ip:
- dd50ce478ec07be3: IP는 호스트에 할당된 IP 주소이다.
io.k8s.api.core.v1.HostPathVolumeSource:
- 857c80183b0d8129: 파드에 매핑되는 호스트 경로를 나타낸다.
  d12195205da035b9: 호스트 경로 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.HostPathVolumeSource/path:
- b7418d3c8c3a1eb3: 호스트에 있는 디렉터리의 경로이다.
  f1a57f0f9804afea: 경로가 심볼릭 링크이면 링크를 따라 실제 경로로 이동한다.
  fc9517c0f0dbce29: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.HostPathVolumeSource/type:
- fe1b10a633c70521: 'HostPath 볼륨의 유형이다. 기본값은 ""이다. 자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
- ee097994bff341ec: 하위 호환성을 위해, 설정하지 않으면 비워 둔다.
- 3fb08bdf3b661e27: 주어진 경로에 블록 장치가 있어야 한다.
- 517540e5bfdcd30b: 주어진 경로에 문자 장치가 있어야 한다.
- 5785bc113eea6caf: 주어진 경로에 디렉터리가 있어야 한다.
- d354e8024363a3af: 주어진 경로에 아무것도 없으면 필요에 따라 그 경로에 빈 디렉터리가 생성되며, 파일 모드는 0755이고 그룹과 소유권은 Kubelet과 같다.
- 82f0ee3e2d7b6fcd: 주어진 경로에 파일이 있어야 한다.
- 716969840e0ad6a9: 주어진 경로에 아무것도 없으면 필요에 따라 그 경로에 빈 파일이 생성되며, 파일 모드는 0644이고 그룹과 소유권은 Kubelet과 같다.
- 1158b44789d50ceb: 주어진 경로에 UNIX 소켓이 있어야 한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource:
- 4ecccadf90fb3127: ISCSIPersistentVolumeSource는 ISCSI 디스크를 나타낸다.
  8791bde5385b168c: ISCSI 볼륨은 읽기/쓰기로는 한 번만 마운트할 수 있다.
  7e3802f770bae503: ISCSI 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthDiscovery:
- 38b63bcb2e8a1852: chapAuthDiscovery는 iSCSI 디스커버리 CHAP 인증의 지원 여부를 정의한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthSession:
- 7ca59b615daa953a: chapAuthSession은 iSCSI 세션 CHAP 인증의 지원 여부를 정의한다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/fsType:
- 0944e056fa171a99: fsType은 마운트하려는 볼륨의 파일시스템 유형이다.
  eae10966a0fdd1ad: '팁: 호스트 운영 체제가 해당 파일시스템 유형을 지원하는지 확인한다.'
  0a3c681d77e79b4e: '예: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  5a4387247da6d75d: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#iscsi'
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/initiatorName:
- de5d4fce9f00eb35: initiatorName은 커스텀 iSCSI 이니시에이터 이름이다.
  7d5a39426a8a02fe: initiatorName을 iscsiInterface와 동시에 지정하면 연결을 위해 새 iSCSI 인터페이스 <target portal>:<volume name>이 생성된다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iqn:
- 8f201c30fef4ba81: iqn은 타깃의 iSCSI 정규화된 이름(Qualified Name)이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iscsiInterface:
- 4f78f5c3e3210c98: iscsiInterface는 iSCSI 전송을 사용하는 인터페이스의 이름이다.
  bdc88feeda088692: 기본값은 'default'(tcp)이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/lun:
- fae616af4b94c091: lun은 iSCSI 타깃 Lun 번호이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/portals:
- 8279e1d45ac6186e: portals는 iSCSI 타깃 포털 목록이다.
  2f206569eff52ad5: 포털은 IP이거나, 포트가 기본값(보통 TCP 포트 860과 3260)이 아닌 경우 ip_addr:port이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: 여기의 readOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
  026725429f210c34: 기본값은 false이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/secretRef:
- 840beae3f94f72ed: secretRef는 iSCSI 타깃 및 이니시에이터 인증을 위한 CHAP 시크릿이다.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/targetPortal:
- 3c0455c318539b21: targetPortal은 iSCSI 타깃 포털이다.
  ccfd7c76f68809be: 포털은 IP이거나, 포트가 기본값(보통 TCP 포트 860과 3260)이 아닌 경우 ip_addr:port이다.
io.k8s.api.core.v1.ISCSIVolumeSource:
- c0d1a4865c79c235: ISCSI 디스크를 나타낸다.
  9a2a6bb9abb7eb6d: ISCSI 볼륨은 읽기/쓰기로는 한 번만 마운트할 수 있다.
  677df76144f860e8: ISCSI 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.ISCSIVolumeSource/iqn:
- a02aa8378d7700b3: iqn은 타깃의 iSCSI 정규화된 이름(Qualified Name)이다.
io.k8s.api.core.v1.ISCSIVolumeSource/lun:
- fa3e633abc540148: lun은 iSCSI 타깃 Lun 번호를 나타낸다.
io.k8s.api.core.v1.ISCSIVolumeSource/portals:
- 8279e1d45ac6186e: portals는 iSCSI 타깃 포털 목록이다.
  f40a5c0c4354ecb2: 포털은 IP이거나, 포트가 기본값(보통 TCP 포트 860과 3260)이 아닌 경우 ip_addr:port이다.
io.k8s.api.core.v1.ImageVolumeSource:
- 0f18e5c0c665da8d: ImageVolumeSource는 이미지 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.ImageVolumeSource/pullPolicy:
- f490f03c593732ab: OCI 오브젝트의 가져오기(pull) 정책이다.
  c1c224329bf1b667: '가능한 값은 다음과 같다: Always: kubelet이 항상 참조 대상 가져오기를 시도한다.'
  9bc5578a60add117: 가져오기에 실패하면 컨테이너 생성이 실패한다.
  ab87d38db151d181: 'Never: kubelet이 참조 대상 가져오기를 전혀 하지 않고 로컬 이미지나 아티팩트만 사용한다.'
  37886005c94530d1: 참조 대상이 없으면 컨테이너 생성이 실패한다.
  03192302cca26c68: 'IfNotPresent: 참조 대상이 아직 디스크에 없으면 kubelet이 가져오기를 수행한다.'
  87dd60bdfb8b22f8: 참조 대상이 없고 가져오기에 실패하면 컨테이너 생성이 실패한다.
  a0448929382deef4: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
- f490f03c593732ab: OCI 오브젝트의 가져오기(pull) 정책이다.
  599cafc3bb3c6b5d: '가능한 값은 다음과 같다:'
- ced22ab11acbca15: 기본값은 :latest 태그를 지정하면 Always이고, 그렇지 않으면 IfNotPresent이다.
io.k8s.api.core.v1.ImageVolumeSource/reference:
- c0df09dd042c92c1: '필수: 사용할 이미지 또는 아티팩트 참조이다.'
  82c5559ceeca51fc: pod.spec.containers[*].image와 같은 방식으로 동작한다.
  edb182eb73ad90cb: 가져오기(pull) 시크릿은 컨테이너 이미지와 같은 방식으로 노드 자격 증명, SA 이미지 가져오기 시크릿, 파드 명세의 이미지 가져오기 시크릿을 조회하여 구성된다.
  fb6b5461ddf855a5: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images 이 필드는 상위 수준의 구성 관리에서 디플로이먼트, StatefulSet 같은 워크로드 컨트롤러의 컨테이너 이미지를 기본값으로 설정하거나 대체할 수 있도록 선택 사항으로 되어 있다.'
io.k8s.api.core.v1.ImageVolumeStatus:
- 9667ca6254c174ae: ImageVolumeStatus는 이미지 기반 볼륨의 상태를 나타낸다.
io.k8s.api.core.v1.ImageVolumeStatus/imageRef:
- d7a91980dfd665f0: ImageRef는 이 볼륨에 사용된 이미지의 다이제스트이다.
  786e06045b738b37: 파드의 status.containerStatuses[i].imageID와 비슷한 값을 가져야 한다.
  c12243d67b00a6f3: ImageRef의 길이는 256자를 초과해서는 안 된다.
io.k8s.api.core.v1.KeyToPath:
- 1c1ee94b2ada86e8: 문자열 키를 볼륨 안의 경로에 매핑한다.
io.k8s.api.core.v1.KeyToPath/key:
- cec37bc4f789f356: key는 프로젝션할 키이다.
io.k8s.api.core.v1.KeyToPath/mode:
- 1d784d6b6c59823d: mode는 선택 사항이다. 이 파일의 권한을 설정하는 데 사용하는 모드 비트이다. 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다. YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다. 지정하지 않으면 볼륨의 defaultMode가 사용된다. fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.KeyToPath/path:
- 64ce146976deb455: path는 키를 매핑할 파일의 상대 경로이다.
  f1a53adaec6d81b0: 절대 경로일 수 없다.
  d11dac73ce26af29: 경로 요소 '..'을 포함할 수 없다.
  047eab2da8f14f59: 문자열 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.Lifecycle:
- 41263e143f164581: Lifecycle은 컨테이너 라이프사이클 이벤트에 대응하여 관리 시스템이 수행해야 하는 동작을 설명한다.
  0bbed9fc13f751db: PostStart 및 PreStop 라이프사이클 핸들러의 경우 동작이 완료될 때까지 컨테이너 관리가 차단되며, 다만 컨테이너 프로세스가 실패하면 핸들러가 중단된다.
io.k8s.api.core.v1.Lifecycle/postStart:
- e9a86714a8f2fe3b: PostStart는 컨테이너가 생성된 직후에 호출된다.
  5f20d63caa1a9b8f: 핸들러가 실패하면 컨테이너는 종료되고 재시작 정책에 따라 재시작된다.
  b9a4e611851689ab: 그 밖의 컨테이너 관리는 훅이 완료될 때까지 차단된다.
  8660992ccfbfa339: '자세한 정보: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/preStop:
- 65fb30b62ae68126: PreStop은 API 요청 또는 관리 이벤트(활성/스타트업 프로브 실패, 선점, 리소스 경합 등)로 컨테이너가 종료되기 직전에 호출된다.
  3c3436a82f6a6c68: 컨테이너가 비정상 종료되거나 스스로 종료하면 핸들러는 호출되지 않는다.
  f0bd7b565957f8d8: 파드의 종료 유예 기간 카운트다운은 PreStop 훅이 실행되기 전에 시작된다.
  7265b659fc061447: 핸들러의 결과와 관계없이 컨테이너는 결국 파드의 종료 유예 기간 안에 종료된다(파이널라이저 때문에 지연되는 경우는 제외).
  47a55c4ccec587f8: 그 밖의 컨테이너 관리는 훅이 완료되거나 종료 유예 기간이 끝날 때까지 차단된다.
  88baed28937da56c: '자세한 정보: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/stopSignal:
- 4d823a9eb105f480: StopSignal은 컨테이너를 중지할 때 컨테이너에 보낼 시그널을 정의한다.
  2c803d990a4e593d: 지정하지 않으면 기본값은 사용 중인 컨테이너 런타임이 정의한다.
  ca9d4151fc21ee3e: StopSignal은 .spec.os.name이 비어 있지 않은 파드에만 설정할 수 있다.
io.k8s.api.core.v1.LifecycleHandler:
- d240e3412e0281c0: LifecycleHandler는 라이프사이클 훅에서 수행해야 하는 특정 동작을 정의한다.
  4969fff90c0af165: TCPSocket을 제외한 필드 중 정확히 하나만 지정해야 한다.
io.k8s.api.core.v1.LifecycleHandler/sleep:
- 0638e31dfda675e5: Sleep은 컨테이너가 대기(sleep)해야 하는 기간을 나타낸다.
io.k8s.api.core.v1.LifecycleHandler/tcpSocket:
- 6b2e8f83dd8e811e: 사용 중단되었다.
  3da3c834a6816140: TCPSocket은 LifecycleHandler로 지원되지 않으며 하위 호환성을 위해 유지된다.
  b029e0272ca6278d: 이 필드는 검증되지 않으며, 지정하면 라이프사이클 훅이 런타임에 실패한다.
io.k8s.api.core.v1.LimitRange:
- 1035fa853d3e07d5: LimitRange는 네임스페이스에서 각 리소스 종류(kind)의 리소스 사용 한도를 설정한다.
io.k8s.api.core.v1.LimitRange/spec:
- 940e93ee093a4105: Spec은 적용되는 한도를 정의한다.
  b3c672d357250462: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.LimitRangeItem:
- f8091c8e30c4873c: LimitRangeItem은 종류(kind)가 일치하는 모든 리소스의 최소/최대 사용 한도를 정의한다.
io.k8s.api.core.v1.LimitRangeItem/default:
- 887fd066e94651bc: 리소스 한도를 생략한 경우에 사용하는, 리소스 요구 사항의 리소스 이름별 기본 한도 값이다.
io.k8s.api.core.v1.LimitRangeItem/defaultRequest:
- 787d0cbe395f5ce9: DefaultRequest는 리소스 요청을 생략한 경우에 사용하는, 리소스 요구 사항의 리소스 이름별 기본 요청 값이다.
io.k8s.api.core.v1.LimitRangeItem/max:
- 6c27f3847d7125a3: 이 종류(kind)에 대한 리소스 이름별 최대 사용량 제약 조건이다.
io.k8s.api.core.v1.LimitRangeItem/maxLimitRequestRatio:
- 32b9f23d35bb1b66: MaxLimitRequestRatio를 지정하면 해당 이름의 리소스는 요청과 한도가 모두 0이 아니어야 하며, 한도를 요청으로 나눈 값이 열거된 값 이하여야 한다. 이 값은 해당 이름의 리소스에 대한 최대 버스트를 나타낸다.
io.k8s.api.core.v1.LimitRangeItem/min:
- 2bf09c16022afbb5: 이 종류(kind)에 대한 리소스 이름별 최소 사용량 제약 조건이다.
io.k8s.api.core.v1.LimitRangeItem/type:
- c4697ffc324c699e: 이 한도가 적용되는 리소스의 유형이다.
io.k8s.api.core.v1.LimitRangeList:
- 00eace621d0855d8: '{kind|은는} {item} 항목의 목록이다.'
io.k8s.api.core.v1.LimitRangeList/items:
- bf4c585c11220b7f: Items는 LimitRange 오브젝트의 목록이다.
  c757ac986d0d111d: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.LimitRangeSpec:
- 7239a4a89a672b25: LimitRangeSpec은 종류(kind)가 일치하는 리소스의 최소/최대 사용 한도를 정의한다.
io.k8s.api.core.v1.LimitRangeSpec/limits:
- c33b82a03c181f57: Limits는 적용되는 LimitRangeItem 오브젝트의 목록이다.
io.k8s.api.core.v1.LinuxContainerUser:
- 09024c420d697d28: LinuxContainerUser는 리눅스 컨테이너의 사용자 신원 정보를 나타낸다.
io.k8s.api.core.v1.LinuxContainerUser/gid:
- 478150b75049b50f: GID는 컨테이너의 첫 번째 프로세스에 처음 연결된 기본 gid이다.
io.k8s.api.core.v1.LinuxContainerUser/supplementalGroups:
- ca1816f6b983d04f: SupplementalGroups는 컨테이너의 첫 번째 프로세스에 처음 연결된 보조 그룹이다.
io.k8s.api.core.v1.LinuxContainerUser/uid:
- b4be12a5ee384967: UID는 컨테이너의 첫 번째 프로세스에 처음 연결된 기본 uid이다.
io.k8s.api.core.v1.LoadBalancerIngress:
- 1e567d1b0f65f983: LoadBalancerIngress는 로드 밸런서 인그레스 지점의 상태를 나타낸다. 서비스로 향하는 트래픽은 인그레스 지점으로 보내야 한다.
io.k8s.api.core.v1.LoadBalancerIngress/hostname:
- 609788339bea243b: Hostname은 DNS 기반의 로드 밸런서 인그레스 지점(보통 AWS 로드 밸런서)에 설정된다.
io.k8s.api.core.v1.LoadBalancerIngress/ip:
- 512eff9398653d5f: IP는 IP 기반의 로드 밸런서 인그레스 지점(보통 GCE 또는 OpenStack 로드 밸런서)에 설정된다.
io.k8s.api.core.v1.LoadBalancerIngress/ipMode:
- 4c88c14ba0bad47b: IPMode는 로드 밸런서 IP의 동작 방식을 지정하며, ip 필드를 지정한 경우에만 지정할 수 있다.
  1fd9c96097623539: '"VIP"로 설정하면 목적지가 로드 밸런서의 IP와 포트로 설정된 채 트래픽이 노드에 전달됨을 나타낸다.'
  85b0a214b9002fdb: '"Proxy"로 설정하면 목적지가 노드의 IP와 노드 포트 또는 파드의 IP와 포트로 설정된 채 트래픽이 노드나 파드에 전달됨을 나타낸다.'
  270be1a0c34ec484: 서비스 구현은 이 정보를 사용하여 트래픽 라우팅을 조정할 수 있다.
io.k8s.api.core.v1.LoadBalancerIngress/ports:
- 76ca32a1d1e84b29: Ports는 서비스 포트 레코드의 목록이다. 사용하는 경우 서비스에 정의된 모든 포트의 항목이 이 목록에 있어야 한다.
io.k8s.api.core.v1.LoadBalancerStatus:
- 2835dd02d95f3769: LoadBalancerStatus는 로드 밸런서의 상태를 나타낸다.
io.k8s.api.core.v1.LoadBalancerStatus/ingress:
- 1669e1e4c773e447: Ingress는 로드 밸런서의 인그레스 지점을 담은 목록이다.
  c1a2ee4165399dc4: 서비스로 향하는 트래픽은 이 인그레스 지점으로 보내야 한다.
io.k8s.api.core.v1.LocalObjectReference:
- d3f614e7d4d616b0: LocalObjectReference는 같은 네임스페이스 안에서 참조된 오브젝트를 찾기에 충분한 정보를 담는다.
io.k8s.api.core.v1.LocalVolumeSource:
- ac00216b4c406132: Local은 노드 어피니티가 있는 직접 연결 스토리지를 나타낸다.
io.k8s.api.core.v1.LocalVolumeSource/fsType:
- 24877b3bf8e7b56a: 'fsType은 마운트할 파일시스템 유형이다. Path가 블록 장치인 경우에만 적용된다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 기본값은 파일시스템을 자동으로 선택하는 것이다.'
io.k8s.api.core.v1.LocalVolumeSource/path:
- 891acbaf200a369e: path는 노드에 있는 볼륨의 전체 경로이다.
  75bf8e3118bcdf32: 디렉터리이거나 블록 장치(디스크, 파티션 등)일 수 있다.
io.k8s.api.core.v1.ModifyVolumeStatus:
- e9ff2c06d72086c5: ModifyVolumeStatus는 ControllerModifyVolume 작업의 상태 오브젝트를 나타낸다.
io.k8s.api.core.v1.ModifyVolumeStatus/status:
- 439abbfd885e64c7: status는 ControllerModifyVolume 작업의 상태이다.
  98e642ae438610df: '다음 상태 중 하나일 수 있다:'
- 331551b0de4157c9: Pending
- 8fc3e169ce29db8e: Pending은 지정한 VolumeAttributesClass가 존재하지 않는 것과 같이 요구 사항이 충족되지 않아 PersistentVolumeClaim을 수정할 수 없음을 나타낸다.
- 8de4716dbb0eb5b1: InProgress
- c8050023fe9fea6c: InProgress는 볼륨이 수정되는 중임을 나타낸다.
- 32946010c816004d: Infeasible
- 17cc347f2368bfca: Infeasible은 CSI 드라이버가 요청을 유효하지 않다고 보고 거부했음을 나타낸다.
  a67e464ac7f7de2e: 오류를 해결하려면 유효한 VolumeAttributesClass를 지정해야 한다.
- 6cf1c6e76d9c5206: '참고: 앞으로 새 상태가 추가될 수 있다.'
  86bc82cfdb346d0e: 소비자는 알 수 없는 상태인지 확인하고 적절히 실패 처리해야 한다.
io.k8s.api.core.v1.ModifyVolumeStatus/targetVolumeAttributesClassName:
- 2a31749d87c294b5: targetVolumeAttributesClassName은 PVC에 대해 현재 조정 중인 VolumeAttributesClass의 이름이다.
io.k8s.api.core.v1.NFSVolumeSource:
- e666ae47a79fc7c9: 파드의 수명 동안 유지되는 NFS 마운트를 나타낸다.
  0b1dda5f35f77a71: NFS 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.NFSVolumeSource/path:
- f0507ce06cf627ac: NFS 서버가 익스포트하는 경로이다.
  763d18eb1f96dc9b: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/readOnly:
- be337331d25455f4: 여기의 readOnly는 NFS 익스포트가 읽기 전용 권한으로 마운트되도록 강제한다.
  07bc543a278ccd2c: 기본값은 false이다.
  98a02779281a6b40: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/server:
- 99387a0e4155c604: server는 NFS 서버의 호스트네임 또는 IP 주소이다.
  229b90883a15fa21: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Namespace:
- 4f925c270e688072: 네임스페이스는 이름의 범위를 제공한다.
  c5134eb86b14e465: 여러 네임스페이스를 사용하는 것은 선택 사항이다.
io.k8s.api.core.v1.Namespace/spec:
- e8e1ecdde91e0213: Spec은 네임스페이스의 동작을 정의한다.
  42f9f0d829204a6b: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Namespace/status:
- ad6c3051b7f2877d: Status는 네임스페이스의 현재 상태를 설명한다.
  2d01cb4b395c4379: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NamespaceCondition:
- a0bc0a969d294b67: NamespaceCondition은 네임스페이스의 상태에 대한 세부 정보를 담는다.
io.k8s.api.core.v1.NamespaceCondition/type:
- 2ab7a17d8721c65d: 네임스페이스 컨트롤러 컨디션의 유형이다.
io.k8s.api.core.v1.NamespaceList/items:
- efb3c0866ea527f5: Items는 목록에 있는 네임스페이스 오브젝트의 목록이다.
  2f57d4b68e0a98a2: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.NamespaceSpec:
- ccda910f4275e312: NamespaceSpec은 네임스페이스의 속성을 설명한다.
io.k8s.api.core.v1.NamespaceSpec/finalizers:
- cd97675d8847c9eb: Finalizers는 스토리지에서 오브젝트를 영구적으로 제거하려면 비어 있어야 하는, 해석할 수 없는(opaque) 값 목록이다.
  e3cf53c81aadf366: '자세한 정보: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
io.k8s.api.core.v1.NamespaceStatus:
- fa194523ef6c2697: NamespaceStatus는 네임스페이스의 현재 상태에 대한 정보이다.
io.k8s.api.core.v1.NamespaceStatus/conditions:
- b7e0632dd62e23c3: 네임스페이스의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.core.v1.NamespaceStatus/phase:
- 1a6437cbe62c45cb: Phase는 네임스페이스의 현재 라이프사이클 단계이다.
  cb973adc7edd2e6c: '자세한 정보: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
- e3cec960a0486747: 시스템에서 네임스페이스를 사용할 수 있음을 의미한다.
- c99fe481dbaff5dd: 네임스페이스가 정상(graceful) 종료되는 중임을 의미한다.
io.k8s.api.core.v1.Node:
- 7f0a6b1b36b02e80: Node는 쿠버네티스의 워커 노드이다.
  dd593efde8aa509f: 각 노드는 캐시(즉, etcd)에서 고유한 식별자를 가진다.
io.k8s.api.core.v1.Node/spec:
- 7d596cf29e1a1be1: Spec은 노드의 동작을 정의한다.
  be27c41f599dd360: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Node/status:
- a25529b99b2ba44d: 가장 최근에 관측된 노드의 상태이다.
  5cf6214d64dc3fcb: 시스템이 채운다.
  9c97e32424d4ee94: 읽기 전용이다.
  ee2d097e311ef7a6: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NodeAddress:
- 418ae0ac270ac7c8: NodeAddress는 노드의 주소에 대한 정보를 담는다.
io.k8s.api.core.v1.NodeAddress/address:
- 51257518a22e890d: 노드 주소이다.
io.k8s.api.core.v1.NodeAddress/type:
- cda208bbb29e23c0: 노드 주소 유형이며 Hostname, ExternalIP, InternalIP 중 하나이다.
io.k8s.api.core.v1.NodeAffinity:
- b9e2addb8c360113: 노드 어피니티는 노드 어피니티 스케줄링 규칙의 그룹이다.
io.k8s.api.core.v1.NodeAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 9527cd872dcd54c6: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 스케줄링하는 것을 선호하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가장 선호되는 노드는 가중치의 합이 가장 큰 노드이다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 각 노드에 대해 이 필드의 요소를 순회하면서 노드가 해당 matchExpressions와 일치하면 합계에 "weight"를 더하는 방식으로 합계를 계산하며, 합계가 가장 큰 노드가 가장 선호된다.
io.k8s.api.core.v1.NodeAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 1b0a844b0bee06e7: 스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다.
  455e7f44432a9a4d: '파드 실행 중 어느 시점에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 업데이트로 인해), 시스템은 결국 파드를 노드에서 축출하려고 시도할 수도 있고 시도하지 않을 수도 있다.'
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus:
- f4e869a97f327571: NodeAllocatableResourceClaimStatus는 DRA를 통해 할당된 노드 할당 가능 리소스의 상태를 설명한다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/containers:
- 495cbd60047e44aa: Containers는 이 파드에서 클레임을 참조하는 모든 컨테이너의 이름을 나열한다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resourceClaimName:
- 0127b05b60a2efdb: ResourceClaimName은 파드가 참조하는 리소스 클레임으로, 이 노드 할당 가능 리소스가 할당되는 원인이 된 클레임이다.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resources:
- 228aefaf47baa93e: Resources는 노드 할당 가능 리소스의 이름을 클레임에 할당된 총 수량에 매핑한 맵이다.
io.k8s.api.core.v1.NodeCondition:
- 6680bb53195b43cb: NodeCondition은 노드의 컨디션 정보를 담는다.
io.k8s.api.core.v1.NodeCondition/lastHeartbeatTime:
- bccd678bb77309d0: 주어진 컨디션에 대한 업데이트를 마지막으로 받은 시각이다.
io.k8s.api.core.v1.NodeCondition/type:
- 8a2d17b791adddd9: 노드 컨디션의 유형이다.
io.k8s.api.core.v1.NodeConfigSource:
- 039a7750c8fd86f8: NodeConfigSource는 노드 구성의 소스를 지정한다.
  7e602d6ace6c59e9: (메타데이터를 제외하고) 정확히 하나의 하위 필드가 nil이 아니어야 한다.
  9eb82315cd023da9: 이 API는 1.22부터 사용 중단되었다.
io.k8s.api.core.v1.NodeConfigSource/configMap:
- 71ac500d9b16178b: ConfigMap은 노드의 ConfigMap에 대한 참조이다.
io.k8s.api.core.v1.NodeConfigStatus:
- 8a0eb6aef6796d8e: NodeConfigStatus는 Node.Spec.ConfigSource로 할당된 구성의 상태를 설명한다.
io.k8s.api.core.v1.NodeConfigStatus/active:
- 3bae122d9631c527: Active는 노드가 실제로 사용 중인 체크포인트된 구성을 보고한다.
  0dba2a40f9380d6a: Active는 Assigned 구성을 사용하려는 시도에서 오류가 발생하는지에 따라 Assigned 구성의 현재 버전 또는 현재의 LastKnownGood 구성을 나타낸다.
io.k8s.api.core.v1.NodeConfigStatus/assigned:
- 479fe1170f6ef962: Assigned는 노드가 사용하려고 시도할 체크포인트된 구성을 보고한다.
  4740143bf6f739e2: Node.Spec.ConfigSource가 업데이트되면 노드는 관련 구성 페이로드를, 의도한 구성을 나타내는 레코드와 함께 로컬 디스크에 체크포인트한다.
  301466924a596610: 노드는 이 레코드를 참조하여 구성 체크포인트를 선택하고, 이 레코드를 Assigned에 보고한다.
  85dcc6422fabaf9e: 상태의 Assigned는 레코드가 디스크에 체크포인트된 후에만 업데이트된다.
  519623eefcc94775: Kubelet은 재시작되면 Assigned가 식별하는 체크포인트된 페이로드를 로드하고 검증하여 Assigned 구성을 Active 구성으로 만들려고 시도한다.
io.k8s.api.core.v1.NodeConfigStatus/error:
- f65b8b2993c3cf63: 'Error는 Spec.ConfigSource를 Active 구성으로 조정하는 중에 발생한 모든 문제를 설명한다. 예를 들어 Spec.ConfigSource를 로컬 Assigned 레코드에 체크포인트하려고 할 때, Spec.ConfigSource와 연결된 페이로드를 체크포인트하려고 할 때, Assigned 구성을 로드하거나 검증하려고 할 때 등에 오류가 발생할 수 있다. 오류는 구성을 동기화하는 동안 여러 지점에서 발생할 수 있다. 앞 단계의 오류(예: 다운로드 또는 체크포인트 오류)는 LastKnownGood으로의 롤백을 일으키지 않으며, Kubelet이 재시도하는 동안 해결될 수 있다. 뒤 단계의 오류(예: 체크포인트된 구성의 로드 또는 검증)는 LastKnownGood으로의 롤백을 일으킨다. 후자의 경우 보통 Spec.ConfigSource에 할당된 구성을 고쳐서 오류를 해결할 수 있다. Kubelet 로그에서 오류 메시지를 검색하면 디버깅을 위한 추가 정보를 찾을 수 있다. Error는 오류 상태에 대해 사람이 읽을 수 있는 설명이다. 기계는 Error가 비어 있는지 여부를 확인할 수 있지만, Kubelet 버전 간에 Error 텍스트가 안정적으로 유지된다는 데 의존해서는 안 된다.'
io.k8s.api.core.v1.NodeConfigStatus/lastKnownGood:
- 4ca26e036fe76351: LastKnownGood은 노드가 Assigned 구성을 사용하려다 오류가 발생했을 때 대신 사용할 체크포인트된 구성을 보고한다.
  4739d4d7d0bbf532: 노드가 Assigned 구성이 안정적이고 올바르다고 판단하면 Assigned 구성은 LastKnownGood 구성이 된다.
  3ea0a41b5f9c8383: 현재는 Assigned 구성의 로컬 레코드가 업데이트될 때 시작되는 10분간의 관찰(soak) 기간으로 구현되어 있다.
  4232da0dacc1965b: 이 기간이 끝날 때 Assigned 구성이 Active이면 그 구성이 LastKnownGood이 된다.
  2210753854d1796b: 참고로 Spec.ConfigSource를 nil(로컬 기본값 사용)로 재설정하면, 로컬 기본 구성은 항상 양호하다고 가정하므로 LastKnownGood도 즉시 nil로 재설정된다.
  46c1af99b37bb551: 노드가 구성의 안정성과 정확성을 판단하는 방법은 앞으로 바뀌거나 구성 가능해질 수 있으므로, 그 방법에 대해 가정해서는 안 된다.
io.k8s.api.core.v1.NodeDaemonEndpoints:
- 955084402e905e3b: NodeDaemonEndpoints는 노드에서 실행 중인 데몬이 연 포트를 나열한다.
io.k8s.api.core.v1.NodeDaemonEndpoints/kubeletEndpoint:
- cac0dcd170f30e23: Kubelet이 수신 대기 중인 엔드포인트이다.
io.k8s.api.core.v1.NodeFeatures:
- 1911d511e4cf0e4a: NodeFeatures는 CRI 구현체가 구현한 기능의 집합을 설명한다.
  d9c177a09bddc3c3: NodeFeatures에 포함된 기능은 런타임 핸들러와 무관하게 CRI 구현체에만 의존해야 한다.
io.k8s.api.core.v1.NodeFeatures/supplementalGroupsPolicy:
- b1c3994123456ab9: 런타임이 SupplementalGroupsPolicy와 ContainerUser를 지원하면 SupplementalGroupsPolicy가 true로 설정된다.
io.k8s.api.core.v1.NodeList:
- 6928dc8169502e8c: NodeList는 마스터에 등록된 모든 노드의 전체 목록이다.
io.k8s.api.core.v1.NodeList/items:
- 5a2e16faea457468: 노드의 목록이다.
io.k8s.api.core.v1.NodeRuntimeHandler:
- 08a42586bf9c32e1: NodeRuntimeHandler는 런타임 핸들러 정보의 집합이다.
io.k8s.api.core.v1.NodeRuntimeHandler/features:
- 6f60dc56f0e22a98: 지원되는 기능이다.
io.k8s.api.core.v1.NodeRuntimeHandler/name:
- b6a3d72ad9254fed: 런타임 핸들러 이름이다.
  7e656f01f659a223: 기본 런타임 핸들러의 경우 비어 있다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures:
- fe6ef2dd2fbd1548: NodeRuntimeHandlerFeatures는 런타임 핸들러가 구현한 기능의 집합이다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/recursiveReadOnlyMounts:
- 235381a9e9ec2556: 런타임 핸들러가 RecursiveReadOnlyMounts를 지원하면 RecursiveReadOnlyMounts가 true로 설정된다.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/userNamespaces:
- 02d24efc9346143e: 런타임 핸들러가 볼륨에 대한 지원을 포함하여 UserNamespaces를 지원하면 UserNamespaces가 true로 설정된다.
io.k8s.api.core.v1.NodeSelector:
- 75faf14b8658a706: 노드 셀렉터는 노드 집합에 대한 하나 이상의 레이블 쿼리 결과의 합집합을 나타낸다. 즉, 노드 셀렉터 조건이 나타내는 셀렉터를 OR로 결합한 것을 나타낸다.
io.k8s.api.core.v1.NodeSelector/nodeSelectorTerms:
- 4850b174b713d88c: 필수이다.
  489e08d00ac7f1ab: 노드 셀렉터 조건의 목록이다.
  546b3796c432e389: 조건은 OR로 결합된다.
io.k8s.api.core.v1.NodeSelectorRequirement:
- 40a16e20944778f3: 노드 셀렉터 요구 사항은 값, 키, 그리고 키와 값의 관계를 정하는 연산자를 담은 셀렉터이다.
io.k8s.api.core.v1.NodeSelectorRequirement/operator:
- 67f674d23aa3c7da: 키와 값 집합의 관계를 나타낸다. 유효한 연산자는 In, NotIn, Exists, DoesNotExist, Gt, Lt이다.
io.k8s.api.core.v1.NodeSelectorRequirement/values:
- bf4a6c9940133773: 문자열 값의 배열이다.
  804c3b367ee9d22a: 연산자가 In 또는 NotIn이면 values 배열은 비어 있지 않아야 한다.
  ba57b134dcd93510: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  71cae8b07eb26618: 연산자가 Gt 또는 Lt이면 values 배열에는 요소가 하나만 있어야 하며, 이 요소는 정수로 해석된다.
  c039fa67802cd1f6: 이 배열은 전략적 병합 패치 중에 교체된다.
io.k8s.api.core.v1.NodeSelectorTerm:
- 7d4c182b8677828b: null이거나 비어 있는 노드 셀렉터 조건은 어떤 오브젝트와도 일치하지 않는다.
  324cfd74c92e2dd0: 조건의 요구 사항은 AND로 결합된다.
  5ecac3bff8f89266: TopologySelectorTerm 타입은 NodeSelectorTerm의 일부를 구현한다.
io.k8s.api.core.v1.NodeSelectorTerm/matchExpressions:
- 6ded70d1d771066d: 노드의 레이블을 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.NodeSelectorTerm/matchFields:
- 9daf8147cc1c9a87: 노드의 필드를 기준으로 하는 노드 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.NodeSpec:
- 808ce7c2d6e5f1d1: NodeSpec은 노드를 생성할 때 부여되는 속성을 설명한다.
io.k8s.api.core.v1.NodeSpec/configSource:
- e8295dcb75e57dc3: '사용 중단: 이전에는 DynamicKubeletConfig 기능에서 노드 구성의 소스를 지정하는 데 사용되었다.'
  bceb8ba333eb9592: 이 기능은 제거되었다.
io.k8s.api.core.v1.NodeSpec/externalID:
- 6b2e8f83dd8e811e: 사용 중단되었다.
  93a5c478b41311e8: 모든 kubelet이 이 필드를 설정하는 것은 아니다.
  7bb7d6f830ee6196: 1.13 이후에 필드를 제거한다.
  f91cd058722c9f83: '참고: https://issues.k8s.io/61966'
io.k8s.api.core.v1.NodeSpec/podCIDR:
- ce3f911959028086: PodCIDR는 노드에 할당된 파드 IP 범위를 나타낸다.
io.k8s.api.core.v1.NodeSpec/podCIDRs:
- e739496ada286323: podCIDRs는 노드의 파드가 사용하도록 그 노드에 할당된 IP 범위를 나타낸다.
  4bb87474be1e312f: 이 필드를 지정하면 0번째 항목은 podCIDR 필드와 일치해야 한다.
  f65346f9aaf4b708: IPv4와 IPv6 각각에 대해 최대 1개의 값을 담을 수 있다.
io.k8s.api.core.v1.NodeSpec/providerID:
- 4d12790e7201a8d6: '클라우드 제공자가 할당한 노드의 ID이며 형식은 다음과 같다: <ProviderName>://<ProviderSpecificNodeID>'
io.k8s.api.core.v1.NodeSpec/taints:
- 2bd47495f9d153de: 지정하면 노드의 테인트가 된다.
io.k8s.api.core.v1.NodeSpec/unschedulable:
- 2f2a2a6f6f6b4d3c: Unschedulable은 노드에 새 파드를 스케줄링할 수 있는지를 제어한다.
  2d3f424addc5ff82: 기본적으로 노드는 스케줄링 가능하다.
  71b8e5c31857f06a: '자세한 정보: https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration'
io.k8s.api.core.v1.NodeStatus:
- 026728a97c88d851: NodeStatus는 노드의 현재 상태에 대한 정보이다.
io.k8s.api.core.v1.NodeStatus/addresses:
- d9ed74ee9592a255: 노드에 도달할 수 있는 주소의 목록이다.
  990849c1d9eb912e: 클라우드 제공자를 사용할 수 있으면 클라우드 제공자에서 조회한다.
  9292d4d1b17b9816: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#addresses 참고: 이 필드는 병합 가능하다고 선언되어 있지만 병합 키가 충분히 고유하지 않아 병합할 때 데이터가 손상될 수 있다.'
  1d16c58ff2407107: 호출자는 대신 전체 교체 패치를 사용해야 한다.
  5f6b710dcd3f9310: 예시는 https://pr.k8s.io/79391 문서를 참고한다.
  3d15dd97760e61f8: 소비자는 노드의 수명 동안 주소가 바뀔 수 있다고 가정해야 한다.
  31193f43a1a8c416: 그러나 노드의 주소를 자신의 상태에 상속받는 파드나 다운워드 API(status.hostIP)의 소비자처럼 그렇게 하지 못할 수 있는 예외도 일부 있다.
io.k8s.api.core.v1.NodeStatus/allocatable:
- f7e19963e59cc9cf: Allocatable은 스케줄링에 사용 가능한 노드의 리소스를 나타낸다.
  bb7a57f1f540884b: 기본값은 Capacity이다.
io.k8s.api.core.v1.NodeStatus/capacity:
- 1a448df8fbacdb91: Capacity는 노드의 전체 리소스를 나타낸다.
  9172cc99f354e713: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#capacity'
io.k8s.api.core.v1.NodeStatus/conditions:
- 39cb34c76b2e987d: Conditions는 현재 관측된 노드 컨디션의 배열이다.
  280ceb88e051da12: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#condition'
io.k8s.api.core.v1.NodeStatus/config:
- af31c974f6aa85fd: 동적 Kubelet 구성 기능을 통해 노드에 할당된 구성의 상태이다.
io.k8s.api.core.v1.NodeStatus/daemonEndpoints:
- ee54bdb9a8be0a21: 노드에서 실행 중인 데몬의 엔드포인트이다.
io.k8s.api.core.v1.NodeStatus/declaredFeatures:
- a2d6b638c73ccc42: DeclaredFeatures는 노드가 선언한, 기능 게이트와 관련된 기능을 나타낸다.
io.k8s.api.core.v1.NodeStatus/features:
- 500f1d731f34550b: Features는 CRI 구현체가 구현한 기능의 집합을 설명한다.
io.k8s.api.core.v1.NodeStatus/images:
- 1f9782b6e843264b: 이 노드에 있는 컨테이너 이미지의 목록이다.
io.k8s.api.core.v1.NodeStatus/nodeInfo:
- 8b6d7897276585a4: 노드를 고유하게 식별하는 ID/UUID의 집합이다.
  d37385bd0e6fbaa3: '자세한 정보: https://kubernetes.io/docs/reference/node/node-status/#info'
io.k8s.api.core.v1.NodeStatus/phase:
- 7eaab60a36a79ce7: NodePhase는 최근에 관측된 노드의 라이프사이클 단계이다.
  8c10af6c0c78ea48: '자세한 정보: https://kubernetes.io/docs/concepts/nodes/node/#phase 이 필드는 전혀 채워지지 않으며, 이제 사용 중단되었다.'
- 652352eefa858ccf: 시스템이 노드를 생성/추가했지만 노드가 구성되지는 않았음을 의미한다.
- 0a577397f9937b78: 노드가 구성되었고 쿠버네티스 컴포넌트를 실행 중임을 의미한다.
- c1bd0d460bb58899: 노드가 클러스터에서 제거되었음을 의미한다.
io.k8s.api.core.v1.NodeStatus/runtimeHandlers:
- 6a1c587049aa7b5c: 사용 가능한 런타임 핸들러이다.
io.k8s.api.core.v1.NodeStatus/volumesAttached:
- 9f4fb40d503ef2df: 노드에 연결된 볼륨의 목록이다.
io.k8s.api.core.v1.NodeStatus/volumesInUse:
- 49df51eb60bd2879: 노드가 사용 중인(마운트한) 연결 가능한 볼륨의 목록이다.
io.k8s.api.core.v1.NodeSwapStatus:
- 035102f3a1bc6b19: NodeSwapStatus는 스왑 메모리 정보를 나타낸다.
io.k8s.api.core.v1.NodeSwapStatus/capacity:
- e3ceb0096ff79423: 스왑 메모리의 총량(바이트)이다.
io.k8s.api.core.v1.NodeSystemInfo:
- 647982aa631e83b6: NodeSystemInfo는 노드를 고유하게 식별하는 ID/UUID의 집합이다.
io.k8s.api.core.v1.NodeSystemInfo/architecture:
- 29acde3428501c54: 노드가 보고한 아키텍처이다.
io.k8s.api.core.v1.NodeSystemInfo/bootID:
- 79530b262278f016: 노드가 보고한 부트 ID이다.
io.k8s.api.core.v1.NodeSystemInfo/containerRuntimeVersion:
- 9f58ddbec392c9e3: '노드가 런타임 원격 API를 통해 보고한 ContainerRuntime 버전이다(예: containerd://1.4.2).'
io.k8s.api.core.v1.NodeSystemInfo/kernelVersion:
- 14a70ab643f3c620: '노드가 ''uname -r''에서 얻어 보고한 커널 버전이다(예: 3.16.0-0.bpo.4-amd64).'
io.k8s.api.core.v1.NodeSystemInfo/kubeProxyVersion:
- 7a72c9c6e9120407: '사용 중단: 노드가 보고한 KubeProxy 버전이다.'
io.k8s.api.core.v1.NodeSystemInfo/kubeletVersion:
- fdc4ce18e58ff43a: 노드가 보고한 Kubelet 버전이다.
io.k8s.api.core.v1.NodeSystemInfo/machineID:
- 3067b3c80262e70d: 노드가 보고한 MachineID이다.
  249ffb18dce0b9ac: 클러스터에서 머신을 고유하게 식별하는 데는 이 필드가 권장된다.
  b9405fa7656a7e04: '자세한 내용은 man(5) machine-id를 참고한다: http://man7.org/linux/man-pages/man5/machine-id.5.html'
io.k8s.api.core.v1.NodeSystemInfo/operatingSystem:
- 239dfe883ff4786c: 노드가 보고한 운영 체제이다.
io.k8s.api.core.v1.NodeSystemInfo/osImage:
- c81014e101ad6953: '노드가 /etc/os-release에서 얻어 보고한 OS 이미지이다(예: Debian GNU/Linux 7 (wheezy)).'
io.k8s.api.core.v1.NodeSystemInfo/swap:
- 00ac5bac36acc972: 노드가 보고한 스왑 정보이다.
io.k8s.api.core.v1.NodeSystemInfo/systemUUID:
- 14243fb247f9ba83: 노드가 보고한 SystemUUID이다. 머신을 고유하게 식별하는 데는 MachineID가 권장된다. 이 필드는 Red Hat 호스트 전용이다. https://access.redhat.com/documentation/en-us/red_hat_subscription_management/1/html/rhsm/uuid
io.k8s.api.core.v1.ObjectFieldSelector:
- 40bf942360394d3f: ObjectFieldSelector는 오브젝트의 APIVersioned 필드를 선택한다.
io.k8s.api.core.v1.ObjectFieldSelector/apiVersion:
- 42373e4610421b2a: FieldPath를 작성할 때 기준으로 삼은 스키마의 버전이며 기본값은 "v1"이다.
io.k8s.api.core.v1.ObjectFieldSelector/fieldPath:
- ba3c7500d6e1ecc0: 지정한 API 버전에서 선택할 필드의 경로이다.
io.k8s.api.core.v1.ObjectReference:
- be3ac0d58dea3867: ObjectReference는 참조된 오브젝트를 살펴보거나 수정하기에 충분한 정보를 담는다.
io.k8s.api.core.v1.ObjectReference/fieldPath:
- 63c1e76fdb93b4b5: 오브젝트 전체가 아닌 오브젝트의 일부를 참조하는 경우, 이 문자열은 desiredState.manifest.containers[2] 같은 유효한 JSON/Go 필드 접근 구문을 담아야 한다.
  d068f2640167953f: 예를 들어 오브젝트 참조가 파드 안의 컨테이너를 가리키면 "spec.containers{name}"(여기서 "name"은 이벤트를 트리거한 컨테이너의 이름을 가리킨다) 같은 값이 되고, 컨테이너 이름을 지정하지 않았으면 "spec.containers[2]"(이 파드에서 인덱스가 2인 컨테이너) 같은 값이 된다.
  b6e5d06feee0c4a7: 이 구문은 오브젝트의 일부를 참조하는 잘 정의된 방법을 마련하기 위해서만 선택된 것이다.
io.k8s.api.core.v1.ObjectReference/name:
- 2595d45e743ed5cc: 참조 대상의 이름이다.
  70cc0f966e1e1aa2: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ObjectReference/namespace:
- 25cc8fe041009c4f: 참조 대상의 네임스페이스이다.
  826f81e194457a05: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.ObjectReference/resourceVersion:
- 02add465346cfdbc: 이 참조가 가리키는 특정 resourceVersion이 있는 경우 그 값이다.
  8c32cd4731ea335a: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.api.core.v1.ObjectReference/uid:
- 2c3b17a109b002e7: 참조 대상의 UID이다.
  9cd2934620ef2925: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#uids'
io.k8s.api.core.v1.PersistentVolume:
- 1105bea034de41f6: PersistentVolume(PV)은 관리자가 프로비저닝한 스토리지 리소스이다.
  322ad8bd93ccee78: 노드와 유사하다.
  aada00d58d692540: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/spec:
- a987d5286d2952ec: spec은 클러스터가 소유한 퍼시스턴트볼륨의 명세를 정의한다.
  2ad135c0805cf1e2: 관리자가 프로비저닝한다.
  d6a44fe6a00580a6: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/status:
- e937d2c9d5d60a88: status는 퍼시스턴트볼륨의 현재 정보/상태를 나타낸다.
  7291ddc0a5719d03: 시스템이 채운다.
  bc66f67f9b8bf910: 읽기 전용이다.
  d8fa929da72d1171: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeClaim:
- e95f8d0504819882: PersistentVolumeClaim은 퍼시스턴트볼륨에 대한 사용자의 요청이자 클레임이다.
io.k8s.api.core.v1.PersistentVolumeClaim/spec:
- cb9f33f4b04a0597: spec은 파드 작성자가 요청하는 볼륨의 의도한 특성을 정의한다.
  ebf0f1553f6b20e7: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaim/status:
- c5a2a565b2f74d92: status는 퍼시스턴트볼륨클레임의 현재 정보/상태를 나타낸다.
  edfc79de9b62df48: 읽기 전용이다.
  d0a5c51f6be1abbe: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimCondition:
- 6604c2c5ec7d2216: PersistentVolumeClaimCondition은 PVC의 상태에 대한 세부 정보를 담는다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastProbeTime:
- 3645f9af9b42a3f6: lastProbeTime은 컨디션을 프로브한 시각이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastTransitionTime:
- 8d2f3208a8327c99: lastTransitionTime은 컨디션이 한 상태에서 다른 상태로 전환된 시각이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/message:
- 2da96dd3a59d3158: message는 마지막 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/reason:
- 5081425aa76c8699: reason은 고유한 값으로, 컨디션이 마지막으로 전환된 이유를 알려 주는, 기계가 이해할 수 있는 짧은 문자열이어야 한다.
  fd23b98f398022e2: '"Resizing"이 보고되면 기반 퍼시스턴트볼륨이 크기 조정 중이라는 의미이다.'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/status:
- c1e5685e1784d865: Status는 컨디션의 상태이다.
  63832ea321911091: True, False, Unknown 중 하나일 수 있다.
  691b79d63801eee3: '자세한 정보: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=state%20of%20pvc-,conditions.status,-(string)%2C%20required'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/type:
- 64f56196db811698: Type은 컨디션의 유형이다.
  4e0429ce93e46c27: '자세한 정보: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=set%20to%20%27ResizeStarted%27.-,PersistentVolumeClaimCondition,-contains%20details%20about'
io.k8s.api.core.v1.PersistentVolumeClaimList/items:
- 0757a86b0baf5fe4: items는 퍼시스턴트볼륨클레임의 목록이다.
  ad0269ac68f79966: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimSpec:
- aacc760a20119816: PersistentVolumeClaimSpec은 스토리지 장치의 공통 속성을 설명하며, 제공자별 속성을 위한 Source를 허용한다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/accessModes:
- 00c296643301dd1a: accessModes는 볼륨이 가져야 하는 의도한 접근 모드를 담는다.
  51ef0a96fb341768: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSource:
- 78bff133de2e0728: 'dataSource 필드는 다음 중 하나를 지정하는 데 사용할 수 있다:'
- aaf57bcf53dcb8a8: 기존 VolumeSnapshot 오브젝트(snapshot.storage.k8s.io/VolumeSnapshot)
- 24090dc882c2b76d: 기존 PVC(PersistentVolumeClaim)
- 8dde3d3a27157446: 프로비저너나 외부 컨트롤러가 지정된 데이터 소스를 지원할 수 있으면, 그 데이터 소스의 내용을 바탕으로 새 볼륨을 생성한다.
  79641407c30a3a60: AnyVolumeDataSource 기능 게이트가 활성화되어 있으면 dataSource의 내용이 dataSourceRef에 복사되고, dataSourceRef.namespace를 지정하지 않은 경우에는 dataSourceRef의 내용이 dataSource에 복사된다.
  b1b0ce9ec4815a4d: 네임스페이스를 지정하면 dataSourceRef는 dataSource에 복사되지 않는다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSourceRef:
- d6f6898ce99e5e3c: dataSourceRef는 비어 있지 않은 볼륨이 필요한 경우 볼륨에 채울 데이터를 가져올 오브젝트를 지정한다.
  ba4a6fc4c6c2f8e5: 비어 있지 않은 API 그룹에 속한 임의의 오브젝트(코어가 아닌 오브젝트)나 PersistentVolumeClaim 오브젝트일 수 있다.
  6080fb0672b55d15: 이 필드를 지정하면 지정한 오브젝트의 타입이 설치된 볼륨 파퓰레이터나 동적 프로비저너 중 하나와 일치하는 경우에만 볼륨 바인딩이 성공한다.
  2061d70a29a9f2bd: 이 필드는 dataSource 필드의 기능을 대체할 예정이므로, 두 필드가 모두 비어 있지 않으면 값이 같아야 한다.
  2c282162f6f79780: 하위 호환성을 위해, dataSourceRef에 네임스페이스를 지정하지 않은 경우 두 필드(dataSource와 dataSourceRef) 중 하나가 비어 있고 다른 하나가 비어 있지 않으면 두 필드가 자동으로 같은 값으로 설정된다.
  ab3dbd607a54f9f0: dataSourceRef에 네임스페이스를 지정하면 dataSource는 같은 값으로 설정되지 않으며 비어 있어야 한다.
  fc03fcf00cfea365: 'dataSource와 dataSourceRef에는 세 가지 중요한 차이가 있다:'
- 8e6e3d5783f8e2e8: dataSource는 두 가지 특정 타입의 오브젝트만 허용하지만, dataSourceRef는 PersistentVolumeClaim 오브젝트뿐 아니라 코어가 아닌 모든 오브젝트도 허용한다.
- 258c9af4bb2b8d4f: dataSource는 허용되지 않는 값을 무시하고 버리지만, dataSourceRef는 모든 값을 보존하며 허용되지 않는 값을 지정하면 오류를 발생시킨다.
- b1db9b037fc65b1f: dataSource는 로컬 오브젝트만 허용하지만, dataSourceRef는 모든 네임스페이스의 오브젝트를 허용한다.
- dabeb7366a9c8fe0: (베타) 이 필드를 사용하려면 AnyVolumeDataSource 기능 게이트를 활성화해야 한다.
  bc436a6608d64222: (알파) dataSourceRef의 namespace 필드를 사용하려면 CrossNamespaceVolumeDataSource 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/resources:
- 5542a8cc6a62d39b: resources는 볼륨이 가져야 하는 최소 리소스를 나타낸다.
  94dc0baba8fecd66: 사용자는 이전 값보다 낮은 리소스 요구 사항을 지정할 수 있지만, 그래도 클레임의 status 필드에 기록된 용량보다는 높아야 한다.
  16f0cb290434977b: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/selector:
- a203a8c92552a498: selector는 바인딩 대상으로 고려할 볼륨에 대한 레이블 쿼리이다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/storageClassName:
- fa8cd90d882d132f: storageClassName은 클레임에 필요한 StorageClass의 이름이다.
  3daba6da05e2f6ad: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#class-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeAttributesClassName:
- 337867b993b030ec: volumeAttributesClassName은 이 클레임이 사용하는 VolumeAttributesClass를 설정하는 데 사용할 수 있다.
  4a8ddb4330b66a3e: 지정하면 CSI 드라이버가 해당 VolumeAttributesClass에 정의된 속성으로 볼륨을 생성하거나 업데이트한다.
  15e5cda2ee6496b5: storageClassName과는 용도가 다르며, 클레임이 생성된 후에도 변경할 수 있다.
  85f311d93c4f0105: 빈 문자열이나 nil 값은 클레임에 어떤 VolumeAttributesClass도 적용되지 않음을 나타낸다.
  a750337d7245c891: 클레임이 Infeasible 오류 상태가 되면 이 필드를 이전 값(nil 포함)으로 재설정하여 수정을 취소할 수 있다.
  50bad1d423e17590: volumeAttributesClass가 가리키는 리소스가 존재하지 않으면, 그러한 리소스가 생길 때까지 이 PersistentVolumeClaim은 Pending 상태로 설정되며 이는 modifyVolumeStatus 필드에 반영된다.
  cc50e51d59ad7dee: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeMode:
- 4230768e8ae20863: volumeMode는 클레임에 필요한 볼륨의 유형을 정의한다.
  bef04ec610d8fd07: 클레임 명세에 포함하지 않으면 값이 Filesystem인 것으로 간주된다.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeName:
- 298b28a1aafc593d: volumeName은 이 클레임의 기반이 되는 PersistentVolume에 대한 바인딩 참조이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus:
- 7c584aa9bd22c802: PersistentVolumeClaimStatus는 퍼시스턴트볼륨클레임의 현재 상태이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/accessModes:
- 70f949acf20cd045: accessModes는 PVC의 기반이 되는 볼륨이 가진 실제 접근 모드를 담는다.
  bc952bc2dc8b2331: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResourceStatuses:
- a576f42cc74af8d5: allocatedResourceStatuses는 주어진 PVC에서 크기 조정 중인 리소스의 상태를 저장한다.
  4d95cff233b28e52: 키 이름은 표준 쿠버네티스 레이블 구문을 따른다.
  3c28d7b7ff3981ba: '허용 값은 다음 중 하나이다:'
- 6d3f20d9f0ae9fc2: '접두사가 없는 키:'
- e6f0c10312b3fb00: storage - 볼륨의 용량.
- d9557954b308f0ee: 커스텀 리소스는 "example.com/my-custom-resource"처럼 구현에서 정의한, 접두사가 있는 이름을 사용해야 한다.
- 62eb524b2125a773: 위의 값을 제외하면, 접두사가 없거나 kubernetes.io 접두사가 있는 키는 예약된 것으로 간주되므로 사용할 수 없다.
- 1375c9a7cfcdd894: 'ClaimResourceStatus는 다음 상태 중 하나일 수 있다:'
- 954f02ec096cd451: 'ControllerResizeInProgress: 크기 조정 컨트롤러가 컨트롤 플레인에서 볼륨의 크기 조정을 시작할 때 설정되는 상태이다.'
- 5ee54081309565d9: 'ControllerResizeFailed: 크기 조정 컨트롤러에서 복구할 수 없는(terminal) 오류로 크기 조정이 실패했을 때 설정되는 상태이다.'
- 4e9ac3eb72b558be: 'NodeResizePending: 크기 조정 컨트롤러가 볼륨의 크기 조정을 마쳤지만 노드에서 볼륨의 크기를 추가로 조정해야 할 때 설정되는 상태이다.'
- bded566dfa068f0f: 'NodeResizeInProgress: kubelet이 볼륨의 크기 조정을 시작할 때 설정되는 상태이다.'
- b199074ad6d86fe9: 'NodeResizeFailed: kubelet에서 복구할 수 없는(terminal) 오류로 크기 조정이 실패했을 때 설정되는 상태이다.'
  c3314d5b10f5dd04: 일시적인 오류로는 NodeResizeFailed가 설정되지 않는다.
- e1524f5016278318: '예를 들어 용량을 늘리기 위해 PVC를 확장하는 경우 이 필드는 다음 상태 중 하나일 수 있다:'
- 81c265d2b557d41c: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeInProgress"
- a1075410cf7af6da: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeFailed"
- 936f0bd540d6f806: pvc.status.allocatedResourceStatus['storage'] = "NodeResizePending"
- 62d85d56353d2b95: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeInProgress"
- 02d04d7fe2befe1c: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeFailed"
- 56ed3c4ea5f016a5: 이 필드가 설정되어 있지 않으면 주어진 PVC에 진행 중인 크기 조정 작업이 없다는 의미이다.
- 9557a2b876b2332f: 이전에 알지 못했던 resourceName이나 ClaimResourceStatus가 포함된 PVC 업데이트를 받은 컨트롤러는 자신이 설계된 목적에 관해서는 그 업데이트를 무시해야 한다.
  c66c097b5c20d111: 예를 들어 볼륨의 용량 조정만 담당하는 컨트롤러는 PVC와 연결된 다른 유효한 리소스를 변경하는 PVC 업데이트를 무시해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResources:
- 9d12573184a1d326: allocatedResources는 용량을 포함하여 PVC에 할당된 리소스를 추적한다.
  14ff75ae98ad8d13: 키 이름은 표준 쿠버네티스 레이블 구문을 따른다.
  70a3cfc6a3610061: '허용 값은 다음 중 하나이다:'
- e9ff014cf08e8846: 볼륨 확장 작업이 요청되면 여기에 보고되는 용량이 실제 용량보다 클 수 있다.
  8ee288571efbf6b4: 스토리지 쿼터에는 allocatedResources와 PVC.spec.resources 중 더 큰 값이 사용된다.
  284291e93bc3b293: allocatedResources가 설정되어 있지 않으면 쿼터 계산에 PVC.spec.resources만 사용된다.
  98e99bcaeb96d067: 볼륨 확장 용량 요청을 낮추면, 진행 중인 확장 작업이 없고 실제 볼륨 용량이 요청한 용량 이하인 경우에만 allocatedResources가 낮아진다.
- 7682ae4a2702ea57: 이전에 알지 못했던 resourceName이 포함된 PVC 업데이트를 받은 컨트롤러는 자신이 설계된 목적에 관해서는 그 업데이트를 무시해야 한다.
  7f8f1c01dbf9e5e3: 예를 들어 볼륨의 용량 조정만 담당하는 컨트롤러는 PVC와 연결된 다른 유효한 리소스를 변경하는 PVC 업데이트를 무시해야 한다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/capacity:
- 8ec3288d20bfef64: capacity는 기반 볼륨의 실제 리소스를 나타낸다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/conditions:
- 3493ba837437e43a: conditions는 퍼시스턴트볼륨클레임의 현재 컨디션이다.
  1a70ee0420b44726: 기반 퍼시스턴트볼륨이 크기 조정 중이면 컨디션은 'Resizing'으로 설정된다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/currentVolumeAttributesClassName:
- f84d65f8815f512f: currentVolumeAttributesClassName은 PVC가 사용 중인 VolumeAttributesClass의 현재 이름이다.
  c3a0ef1a1a68d05d: 설정되어 있지 않으면 이 PersistentVolumeClaim에 적용된 VolumeAttributeClass가 없는 것이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/modifyVolumeStatus:
- e9ff2c06d72086c5: ModifyVolumeStatus는 ControllerModifyVolume 작업의 상태 오브젝트를 나타낸다.
  769dbe083bae84db: 설정되어 있지 않으면 시도 중인 ModifyVolume 작업이 없는 것이다.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/phase:
- 87d0c9a70b330866: phase는 PersistentVolumeClaim의 현재 단계를 나타낸다.
- 0d81c50825286cee: 바인딩된 PersistentVolumeClaim에 사용된다.
- 1626d95d745910e0: 기반 PersistentVolume을 잃은 PersistentVolumeClaim에 사용된다.
  5f615d7b6fa0f1a3: 클레임이 PersistentVolume에 바인딩되어 있었지만, 그 볼륨이 더 이상 존재하지 않으며 볼륨의 모든 데이터가 손실되었다.
- 82722c41acf87278: 아직 바인딩되지 않은 PersistentVolumeClaim에 사용된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate:
- 23b3b0a63c4c9e1a: PersistentVolumeClaimTemplate은 EphemeralVolumeSource의 일부로 PersistentVolumeClaim 오브젝트를 만드는 데 사용된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/metadata:
- 77032bc3c8c12fe2: PVC를 생성할 때 PVC에 복사될 레이블과 어노테이션을 포함할 수 있다.
  b25eeaa25fb16da8: 그 밖의 필드는 허용되지 않으며 검증 중에 거부된다.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/spec:
- 9cf7e8d0bc669994: PersistentVolumeClaim의 명세이다.
  a542718d432a548c: 전체 내용이 이 템플릿으로 생성되는 PVC에 변경 없이 복사된다.
  f99fae3dfe5371fd: PersistentVolumeClaim과 동일한 필드가 여기에서도 유효하다.
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource:
- b14d205babfbcc39: PersistentVolumeClaimVolumeSource는 같은 네임스페이스에 있는 사용자의 PVC를 참조한다.
  1e249dc5c7dcd7e8: 이 볼륨은 바인딩된 PV를 찾아 그 볼륨을 파드에 마운트한다.
  9f69fc75dd50efa3: PersistentVolumeClaimVolumeSource는 본질적으로 다른 주체(시스템)가 소유한 다른 유형의 볼륨을 감싸는 래퍼이다.
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/claimName:
- cbe0097ebf0b88c4: claimName은 이 볼륨을 사용하는 파드와 같은 네임스페이스에 있는 PersistentVolumeClaim의 이름이다.
  c8b627195468910e: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/readOnly:
- 21c3b5c241765546: readOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
  fa0ac97603989c79: 기본값은 false이다.
io.k8s.api.core.v1.PersistentVolumeList/items:
- a1d78130ea6fb538: items는 퍼시스턴트볼륨의 목록이다.
  d704694265294edf: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeSpec:
- be16e7b5f71744de: PersistentVolumeSpec은 퍼시스턴트볼륨의 명세이다.
io.k8s.api.core.v1.PersistentVolumeSpec/accessModes:
- 748f0384d3d82e8f: accessModes는 볼륨을 마운트할 수 있는 모든 방식을 담는다.
  d9c1512e5f44fd53: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes'
io.k8s.api.core.v1.PersistentVolumeSpec/awsElasticBlockStore:
- 19737d490ef48bdb: awsElasticBlockStore는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 AWS 디스크 리소스를 나타낸다.
  df77ab1f20b6fbd2: '사용 중단: AWSElasticBlockStore는 사용 중단되었다.'
  4196aabdcc0f4fb9: 인트리(in-tree) awsElasticBlockStore 유형에 대한 모든 작업은 ebs.csi.aws.com CSI 드라이버로 리디렉션된다.
  06d83c2cd7f0f8d7: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.PersistentVolumeSpec/azureDisk:
- e00c22f58db98373: azureDisk는 호스트의 Azure Data Disk 마운트와 파드로의 바인드 마운트를 나타낸다.
  88a214dc817e9d87: '사용 중단: AzureDisk는 사용 중단되었다.'
  7d1aabfca7923303: 인트리(in-tree) azureDisk 유형에 대한 모든 작업은 disk.csi.azure.com CSI 드라이버로 리디렉션된다.
io.k8s.api.core.v1.PersistentVolumeSpec/azureFile:
- 9fd67fa52a7a1111: azureFile은 호스트의 Azure File Service 마운트와 파드로의 바인드 마운트를 나타낸다.
  df824dc32e537f9c: '사용 중단: AzureFile은 사용 중단되었다.'
  a906226f77518c7d: 인트리(in-tree) azureFile 유형에 대한 모든 작업은 file.csi.azure.com CSI 드라이버로 리디렉션된다.
io.k8s.api.core.v1.PersistentVolumeSpec/capacity:
- cdd075e326ea5346: capacity는 퍼시스턴트볼륨의 리소스와 용량에 대한 설명이다.
  f37ba78923a361c9: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#capacity'
io.k8s.api.core.v1.PersistentVolumeSpec/cephfs:
- 15c8fcf433c7c44f: cephFS는 파드와 수명을 같이하는 호스트의 Ceph FS 마운트를 나타낸다.
  5a5be6996e8bc3b4: '사용 중단: CephFS는 사용 중단되었으며 인트리(in-tree) cephfs 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/cinder:
- 477a59f14947a9f8: cinder는 kubelet의 호스트 머신에 연결되고 마운트된 cinder 볼륨을 나타낸다.
  023ab4e6ea3eeced: '사용 중단: Cinder는 사용 중단되었다.'
  b7eb0fbf9a9f9fda: 인트리(in-tree) cinder 유형에 대한 모든 작업은 cinder.csi.openstack.org CSI 드라이버로 리디렉션된다.
  958d68b593a9223d: '자세한 정보: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/claimRef:
- f5b51c3223fedda2: claimRef는 PersistentVolume과 PersistentVolumeClaim 사이의 양방향 바인딩의 일부이다.
  dc99fef4f7207b56: 바인딩되면 nil이 아닐 것으로 기대된다.
  5307058b81b67925: PV와 PVC 사이의 바인딩에서 기준이 되는 것은 claim.VolumeName이다.
  98b2f13d66e7bfbd: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#binding'
io.k8s.api.core.v1.PersistentVolumeSpec/csi:
- b7598ea4c9caaf64: csi는 외부 CSI 드라이버가 처리하는 스토리지를 나타낸다.
io.k8s.api.core.v1.PersistentVolumeSpec/fc:
- da45a57999469176: fc는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 파이버 채널 리소스를 나타낸다.
io.k8s.api.core.v1.PersistentVolumeSpec/flexVolume:
- 171425573c145f58: flexVolume은 exec 기반 플러그인으로 프로비저닝/연결되는 범용 볼륨 리소스를 나타낸다.
  93d1f89a82122159: '사용 중단: FlexVolume은 사용 중단되었다.'
  9875b9a2548d7968: 대신 CSIDriver 사용을 고려한다.
io.k8s.api.core.v1.PersistentVolumeSpec/flocker:
- 56836ef6a26770b2: flocker는 kubelet의 호스트 머신에 연결되고 파드가 사용하도록 노출되는 Flocker 볼륨을 나타낸다.
  90eaf9b658762b7a: Flocker 제어 서비스가 실행 중이어야 한다.
  d0dab37fed40d30a: '사용 중단: Flocker는 사용 중단되었으며 인트리(in-tree) flocker 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/gcePersistentDisk:
- 4e142a88a10983f4: gcePersistentDisk는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 GCE 디스크 리소스를 나타낸다.
  9cd9c50440558f85: 관리자가 프로비저닝한다.
  9e19a5ef2a124023: '사용 중단: GCEPersistentDisk는 사용 중단되었다.'
  2b9bd31ba1529ac1: 인트리(in-tree) gcePersistentDisk 유형에 대한 모든 작업은 pd.csi.storage.gke.io CSI 드라이버로 리디렉션된다.
  7e3b060941a18196: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.PersistentVolumeSpec/glusterfs:
- 16c1638f78e495a4: glusterfs는 호스트에 연결되고 파드에 노출되는 Glusterfs 볼륨을 나타낸다.
  b635b16f1af6e423: 관리자가 프로비저닝한다.
  812992ee58823360: '사용 중단: Glusterfs는 사용 중단되었으며 인트리(in-tree) glusterfs 유형은 더 이상 지원되지 않는다.'
  442d2bb96b72f696: '자세한 정보: https://examples.k8s.io/volumes/glusterfs/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/hostPath:
- a3189b681d5d560c: hostPath는 호스트의 디렉터리를 나타낸다.
  7aaa18fff83b678c: 개발자나 테스터가 프로비저닝한다.
  d545ab500d8ebf31: 단일 노드 개발과 테스트에만 유용하다!
  6dfa9418c7aa659e: 호스트상의 스토리지는 어떤 방식으로도 지원되지 않으며 다중 노드 클러스터에서는 절대 동작하지 않는다.
  3d871c67bfd066e7: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.PersistentVolumeSpec/iscsi:
- efb54cc38c9d213d: iscsi는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 ISCSI 디스크 리소스를 나타낸다.
  959dae712e7876c9: 관리자가 프로비저닝한다.
io.k8s.api.core.v1.PersistentVolumeSpec/local:
- dee377bf4b07a581: local은 노드 어피니티가 있는 직접 연결 스토리지를 나타낸다.
io.k8s.api.core.v1.PersistentVolumeSpec/mountOptions:
- 628a0e16aec2b8f2: 'mountOptions는 마운트 옵션의 목록이다(예: ["ro", "soft"]).'
  73b0c4a434a7a144: 검증되지 않으며, 유효하지 않은 옵션이 있으면 마운트가 실패할 뿐이다.
  5cc0a70e6e8d9e80: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#mount-options'
io.k8s.api.core.v1.PersistentVolumeSpec/nfs:
- a85b1acaca1d7c13: nfs는 호스트의 NFS 마운트를 나타낸다.
  ee04c0c6eaeff115: 관리자가 프로비저닝한다.
  bebb29a732b5a591: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.PersistentVolumeSpec/nodeAffinity:
- 12de2c5b82588661: nodeAffinity는 이 볼륨에 접근할 수 있는 노드를 제한하는 제약 조건을 정의한다.
  c972caa675e6d85a: 이 필드는 이 볼륨을 사용하는 파드의 스케줄링에 영향을 준다.
  3ff7acd0653c0761: MutablePVNodeAffinity 기능 게이트가 활성화되어 있으면 이 필드는 변경 가능하다.
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- 2c422e5169f9528b: persistentVolumeReclaimPolicy는 퍼시스턴트볼륨이 클레임에서 해제될 때 어떻게 되는지를 정의한다.
  9bc925cc6c0a038b: 유효한 옵션은 Retain(수동으로 생성한 PersistentVolume의 기본값), Delete(동적으로 프로비저닝된 PersistentVolume의 기본값), Recycle(사용 중단)이다.
  ba4184b70141f7f0: Recycle은 이 PersistentVolume의 기반이 되는 볼륨 플러그인이 지원해야 한다.
  a921c0afcae06f20: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#reclaiming'
io.k8s.api.core.v1.PersistentVolumeSpec/photonPersistentDisk:
- 8b1c24321f30ce61: photonPersistentDisk는 kubelet의 호스트 머신에 연결되고 마운트된 PhotonController 퍼시스턴트 디스크를 나타낸다.
  c6811351950da7a2: '사용 중단: PhotonPersistentDisk는 사용 중단되었으며 인트리(in-tree) photonPersistentDisk 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/portworxVolume:
- 47e6c64002b2cd7b: portworxVolume은 kubelet의 호스트 머신에 연결되고 마운트된 portworx 볼륨을 나타낸다.
  4c62743c8835dfe6: '사용 중단: PortworxVolume은 사용 중단되었다.'
  ff942d0a6099c3a7: 인트리(in-tree) portworxVolume 유형에 대한 모든 작업은 pxd.portworx.com CSI 드라이버로 리디렉션된다.
- 47e6c64002b2cd7b: portworxVolume은 kubelet의 호스트 머신에 연결되고 마운트된 portworx 볼륨을 나타낸다.
  4c62743c8835dfe6: '사용 중단: PortworxVolume은 사용 중단되었다.'
  52da7c0f4d976d62: CSIMigrationPortworx 기능 게이트가 켜져 있으면 인트리(in-tree) portworxVolume 유형에 대한 모든 작업은 pxd.portworx.com CSI 드라이버로 리디렉션된다.
io.k8s.api.core.v1.PersistentVolumeSpec/quobyte:
- de4e459aaf73a8be: quobyte는 파드와 수명을 같이하는 호스트의 Quobyte 마운트를 나타낸다.
  b89ea2867e4da1f0: '사용 중단: Quobyte는 사용 중단되었으며 인트리(in-tree) quobyte 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/rbd:
- 15e8303ffb5a0f9f: rbd는 파드와 수명을 같이하는 호스트의 Rados 블록 장치 마운트를 나타낸다.
  b6bfa9b5b87e2c85: '사용 중단: RBD는 사용 중단되었으며 인트리(in-tree) rbd 유형은 더 이상 지원되지 않는다.'
  bd00d96b1c3f4586: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/scaleIO:
- d4aba47f59b29b61: scaleIO는 쿠버네티스 노드에 연결되고 마운트된 ScaleIO 퍼시스턴트볼륨을 나타낸다.
  f7aae1ef275ebdef: '사용 중단: ScaleIO는 사용 중단되었으며 인트리(in-tree) scaleIO 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.PersistentVolumeSpec/storageClassName:
- 713f9c0c29e045fe: storageClassName은 이 퍼시스턴트볼륨이 속한 StorageClass의 이름이다.
  5027aa0a643f027d: 빈 값은 이 볼륨이 어떤 StorageClass에도 속하지 않음을 의미한다.
io.k8s.api.core.v1.PersistentVolumeSpec/storageos:
- 850bfc83b927b34c: storageOS는 kubelet의 호스트 머신에 연결되고 파드에 마운트되는 StorageOS 볼륨을 나타낸다.
  b59e8cc14d193154: '사용 중단: StorageOS는 사용 중단되었으며 인트리(in-tree) storageos 유형은 더 이상 지원되지 않는다.'
  b02c05d890b4d141: '자세한 정보: https://examples.k8s.io/volumes/storageos/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/volumeAttributesClassName:
- a6372a8bf9941f91: 이 퍼시스턴트볼륨이 속한 VolumeAttributesClass의 이름이다.
  c74472247756b552: 빈 값은 허용되지 않는다.
  a4b8dbff63840527: 이 필드를 설정하지 않으면 이 볼륨이 어떤 VolumeAttributesClass에도 속하지 않음을 나타낸다.
  52ce0f4ce9e6821b: 이 필드는 변경 가능하며, 볼륨이 새 클래스로 성공적으로 업데이트된 후 CSI 드라이버가 변경할 수 있다.
  d90fab1c5bc855f1: 바인딩되지 않은 PersistentVolume의 경우, 바인딩 과정에서 volumeAttributesClassName이 바인딩되지 않은 PersistentVolumeClaim과 일치하는지 대조된다.
io.k8s.api.core.v1.PersistentVolumeSpec/volumeMode:
- a59463e19630ce6b: volumeMode는 볼륨을 포맷된 파일시스템과 함께 사용할지, 원시(raw) 블록 상태로 둘지를 정의한다.
  770ef21f717db1e6: 명세에 포함하지 않으면 값이 Filesystem인 것으로 간주된다.
- b11545e942d78c03: 볼륨이 파일시스템으로 포맷되지 않고 원시(raw) 블록 장치로 남음을 의미한다.
- 87686dcba78b0092: 볼륨이 파일시스템으로 포맷될 예정이거나 포맷되어 있음을 의미한다.
io.k8s.api.core.v1.PersistentVolumeSpec/vsphereVolume:
- f2da94d238557cbf: vsphereVolume은 kubelet의 호스트 머신에 연결되고 마운트된 vSphere 볼륨을 나타낸다.
  65f1e69080813efd: '사용 중단: VsphereVolume은 사용 중단되었다.'
  79d14d1ebc427394: 인트리(in-tree) vsphereVolume 유형에 대한 모든 작업은 csi.vsphere.vmware.com CSI 드라이버로 리디렉션된다.
io.k8s.api.core.v1.PersistentVolumeStatus:
- 23ee236b583f6f48: PersistentVolumeStatus는 퍼시스턴트볼륨의 현재 상태이다.
io.k8s.api.core.v1.PersistentVolumeStatus/lastPhaseTransitionTime:
- ae578707f478db7d: lastPhaseTransitionTime은 한 단계에서 다른 단계로 전환된 시각이며, 볼륨 단계가 전환될 때마다 자동으로 현재 시각으로 재설정된다.
io.k8s.api.core.v1.PersistentVolumeStatus/message:
- c1c3a14c7e30d7f3: message는 볼륨이 이 상태에 있는 이유를 자세히 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.PersistentVolumeStatus/phase:
- adda58b1d85f8d33: phase는 볼륨이 사용 가능한지, 클레임에 바인딩되었는지, 클레임에서 해제되었는지를 나타낸다.
  362adbeaae57b415: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#phase'
- edafac08f2326b96: 아직 바인딩되지 않은 PersistentVolume에 사용된다. Available 상태의 볼륨은 바인더가 보유하며 일치하는 PersistentVolumeClaim과 짝지어진다.
- b7ee1d28ddf12dfb: 바인딩된 PersistentVolume에 사용된다.
- 6e796271387a919b: 클레임에서 해제된 후 올바르게 재활용하거나 삭제하는 데 실패한 PersistentVolume에 사용된다.
- aa567bf3850302be: 사용 가능하지 않은 PersistentVolume에 사용된다.
- 03f849863f6643ed: 바인딩되어 있던 PersistentVolumeClaim이 삭제된 PersistentVolume에 사용된다. 해제된 볼륨은 다시 사용 가능해지기 전에 재활용되어야 한다. 이 단계는 퍼시스턴트볼륨클레임 바인더가 다른 프로세스에 리소스를 반환하라고 알리는 데 사용된다.
io.k8s.api.core.v1.PersistentVolumeStatus/reason:
- b8e48a7b3b725a4a: reason은 실패를 설명하는 간단한 CamelCase 문자열이며, 기계가 파싱하고 CLI에 깔끔하게 표시하기 위한 것이다.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource:
- b9705f601a0515db: Photon Controller 퍼시스턴트 디스크 리소스를 나타낸다.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource/pdID:
- 0a03981c26a87021: pdID는 Photon Controller 퍼시스턴트 디스크를 식별하는 ID이다.
io.k8s.api.core.v1.Pod:
- 1dbd5bb0154e9b7b: 파드는 호스트에서 실행할 수 있는 컨테이너의 모음이다.
  94af713062ae1196: 이 리소스는 클라이언트가 생성하며 호스트에 스케줄링된다.
io.k8s.api.core.v1.Pod/spec:
- cf36bf0248f7fb6f: 파드의 의도한 동작에 대한 명세이다.
  f671f5cbc755cce7: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Pod/status:
- ebb24e76887348d1: 가장 최근에 관측된 파드의 상태이다.
  7575dadd5d9d50df: 이 데이터는 최신이 아닐 수 있다.
  512c184085e49f0f: 시스템이 채운다.
  ea96ef1b2e3379fd: 읽기 전용이다.
  af4a7681f168b583: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.PodAffinity:
- 8e81ead636e592f9: 파드 어피니티는 파드 간 어피니티 스케줄링 규칙의 그룹이다.
io.k8s.api.core.v1.PodAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 383d293bd0d1f3aa: 스케줄러는 이 필드에 지정된 어피니티 표현식을 충족하는 노드에 파드를 스케줄링하는 것을 선호하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가장 선호되는 노드는 가중치의 합이 가장 큰 노드이다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 어피니티 표현식 등)을 충족하는 각 노드에 대해 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에 "weight"를 더하는 방식으로 합계를 계산하며, 합계가 가장 큰 노드가 가장 선호된다.
io.k8s.api.core.v1.PodAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 1e8b0991edd18846: '스케줄링 시점에 이 필드에 지정된 어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중 어느 시점에 이 필드에 지정된 어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블 업데이트로 인해), 시스템은 결국 파드를 노드에서 축출하려고 시도할 수도 있고 시도하지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
io.k8s.api.core.v1.PodAffinityTerm:
- aa93a23c3dfedcdc: 이 파드가 함께 배치되어야 하거나(어피니티) 함께 배치되지 않아야 하는(안티-어피니티) 파드 집합(즉, 주어진 네임스페이스에서 labelSelector와 일치하는 파드)을 정의한다. 여기서 함께 배치된다는 것은, 그 집합의 파드가 실행 중인 노드 중 어느 하나와 <topologyKey> 키의 레이블 값이 일치하는 노드에서 실행된다는 뜻이다.
io.k8s.api.core.v1.PodAffinityTerm/labelSelector:
- 98f9027361fe074f: 리소스 집합(이 경우에는 파드)에 대한 레이블 쿼리이다.
  2d34583337575b6b: null이면 이 PodAffinityTerm은 어떤 파드와도 일치하지 않는다.
io.k8s.api.core.v1.PodAffinityTerm/matchLabelKeys:
- ac1ad65e80e508a0: MatchLabelKeys는 고려할 파드를 선택하기 위한 파드 레이블 키의 집합이다.
  39f7657a424be934: 이 키로 새로 들어오는 파드의 레이블에서 값을 조회하고, 그 키-값 레이블을 `key in (value)` 형태로 `labelSelector`와 병합하여 새로 들어오는 파드의 파드 (안티-)어피니티에서 고려할 기존 파드 그룹을 선택한다.
  fc9fda05f81ac02c: 새로 들어오는 파드의 레이블에 없는 키는 무시된다.
  f553d3099658c311: 기본값은 빈 값이다.
  c3836939902d8703: 같은 키가 matchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  dcf30ed4bbe2e31a: 또한 labelSelector를 설정하지 않으면 matchLabelKeys를 설정할 수 없다.
io.k8s.api.core.v1.PodAffinityTerm/mismatchLabelKeys:
- 1c734b62f7242afb: MismatchLabelKeys는 고려할 파드를 선택하기 위한 파드 레이블 키의 집합이다.
  347f43a9e6b2480d: 이 키로 새로 들어오는 파드의 레이블에서 값을 조회하고, 그 키-값 레이블을 `key notin (value)` 형태로 `labelSelector`와 병합하여 새로 들어오는 파드의 파드 (안티-)어피니티에서 고려할 기존 파드 그룹을 선택한다.
  b20e74bcb3f3edeb: 새로 들어오는 파드의 레이블에 없는 키는 무시된다.
  a73b3c35309c02ef: 기본값은 빈 값이다.
  cfa7bb9b17c42cd5: 같은 키가 mismatchLabelKeys와 labelSelector에 모두 있어서는 안 된다.
  07ef19e9026e458e: 또한 labelSelector를 설정하지 않으면 mismatchLabelKeys를 설정할 수 없다.
io.k8s.api.core.v1.PodAffinityTerm/namespaceSelector:
- 97ebd5754e8315c7: 이 조건이 적용되는 네임스페이스 집합에 대한 레이블 쿼리이다.
  4f41ffbf822a3bff: 조건은 이 필드로 선택한 네임스페이스와 namespaces 필드에 나열한 네임스페이스의 합집합에 적용된다.
  c6f51e4afb729b48: 셀렉터가 null이고 namespaces 목록이 null이거나 비어 있으면 "이 파드의 네임스페이스"를 의미한다.
  d4d812bb3a9b74f3: 빈 셀렉터({})는 모든 네임스페이스와 일치한다.
io.k8s.api.core.v1.PodAffinityTerm/namespaces:
- 20a26af6a53ba21f: namespaces는 이 조건이 적용되는 네임스페이스 이름의 정적 목록을 지정한다.
  62f707054f0ab492: 조건은 이 필드에 나열한 네임스페이스와 namespaceSelector로 선택한 네임스페이스의 합집합에 적용된다.
  2ed1c9ac6fdf11b4: namespaces 목록이 null이거나 비어 있고 namespaceSelector가 null이면 "이 파드의 네임스페이스"를 의미한다.
io.k8s.api.core.v1.PodAffinityTerm/topologyKey:
- 8ac2c6c9ebf24959: 이 파드는 지정한 네임스페이스에서 labelSelector와 일치하는 파드와 함께 배치되어야 하거나(어피니티) 함께 배치되지 않아야 한다(안티-어피니티). 여기서 함께 배치된다는 것은, 선택된 파드가 하나라도 실행 중인 노드 중 어느 하나와 topologyKey 키의 레이블 값이 일치하는 노드에서 실행된다는 뜻이다. 빈 topologyKey는 허용되지 않는다.
io.k8s.api.core.v1.PodAntiAffinity:
- d4a4685c4c93fed5: 파드 안티-어피니티는 파드 간 안티-어피니티 스케줄링 규칙의 그룹이다.
io.k8s.api.core.v1.PodAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- e33604c7bc2e36cd: 스케줄러는 이 필드에 지정된 안티-어피니티 표현식을 충족하는 노드에 파드를 스케줄링하는 것을 선호하지만, 표현식을 하나 이상 위반하는 노드를 선택할 수도 있다. 가장 선호되는 노드는 가중치의 합이 가장 큰 노드이다. 즉, 모든 스케줄링 요구 사항(리소스 요청, requiredDuringScheduling 안티-어피니티 표현식 등)을 충족하는 각 노드에 대해 이 필드의 요소를 순회하면서 노드에 해당 podAffinityTerm과 일치하는 파드가 있으면 합계에서 "weight"를 빼는 방식으로 합계를 계산하며, 합계가 가장 큰 노드가 가장 선호된다.
io.k8s.api.core.v1.PodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 89d6208dffbbce86: '스케줄링 시점에 이 필드에 지정된 안티-어피니티 요구 사항이 충족되지 않으면 파드는 해당 노드에 스케줄링되지 않는다. 파드 실행 중 어느 시점에 이 필드에 지정된 안티-어피니티 요구 사항이 더 이상 충족되지 않으면(예: 파드 레이블 업데이트로 인해), 시스템은 결국 파드를 노드에서 축출하려고 시도할 수도 있고 시도하지 않을 수도 있다. 요소가 여러 개이면 각 podAffinityTerm에 해당하는 노드 목록의 교집합을 구한다. 즉, 모든 조건을 충족해야 한다.'
io.k8s.api.core.v1.PodCertificateProjection:
- 83feeb0ee4b0c221: PodCertificateProjection은 파드 파일시스템에 개인 키와 X.509 인증서를 제공한다.
io.k8s.api.core.v1.PodCertificateProjection/certificateChainPath:
- 4e5651e61ec981ff: 프로젝티드 볼륨의 이 경로에 인증서 체인을 기록한다.
- 6c1cfdb602b1ea39: 대부분의 애플리케이션은 credentialBundlePath를 사용하는 것이 좋다.
  40a7a7be3d3eb506: keyPath와 certificateChainPath를 사용하면 교체 도중에 파일을 읽게 될 수 있으므로, 애플리케이션은 키와 리프 인증서가 일관된 상태인지 확인해야 한다.
io.k8s.api.core.v1.PodCertificateProjection/credentialBundlePath:
- 95a9fe7a1676bfdf: 프로젝티드 볼륨의 이 경로에 자격 증명 번들을 기록한다.
- 93e228e443b20b7c: 자격 증명 번들은 여러 PEM 블록이 담긴 단일 파일이다.
  da73bc009926fd7a: 첫 번째 PEM 블록은 PKCS#8 개인 키가 담긴 PRIVATE KEY 블록이다.
- 82ccd2fbe3ab314f: 나머지 블록은 서명자가 발급한 인증서 체인(리프 인증서와 모든 중간 인증서)이 담긴 CERTIFICATE 블록이다.
- 7b4be6532587f35b: credentialBundlePath를 사용하면 파드의 애플리케이션 코드가 한 번의 원자적 읽기로 일관된 키와 인증서 체인을 가져올 수 있다.
  17ace79c735ff0e8: 별도의 파일로 프로젝션하면 애플리케이션 코드는 리프 인증서가 그 키에 대해 발급되었는지 추가로 확인해야 한다.
io.k8s.api.core.v1.PodCertificateProjection/keyPath:
- e543823b4490f5e8: 프로젝티드 볼륨의 이 경로에 키를 기록한다.
io.k8s.api.core.v1.PodCertificateProjection/keyType:
- cc1b9aa91db1fa8b: Kubelet이 파드용으로 생성할 키 쌍의 유형이다.
- 887fb391a86cd549: 허용 값은 "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"이다.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- fea18f043466b5f8: Kubelet은 이 프로젝션을 위해 생성하는 PodCertificateRequest에 이 값을 그대로 복사한다.
io.k8s.api.core.v1.PodCertificateProjection/signerName:
- 71770eea0c2dd5a1: Kubelet이 생성한 CSR은 이 서명자 앞으로 보내진다.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 60d4b3c2e7e99d92: userAnnotations를 사용하면 파드 작성자가 서명자 구현에 추가 정보를 전달할 수 있다.
  7396049fb4dc3dcb: 쿠버네티스는 이 메타데이터를 어떤 방식으로도 제한하거나 검증하지 않는다.
- 48fddf085459afe1: 이 값은 Kubelet이 생성하는 PodCertificateRequest 오브젝트의 `spec.unverifiedUserAnnotations` 필드에 그대로 복사된다.
io.k8s.api.core.v1.PodCondition:
- b2db72a487202746: PodCondition은 이 파드의 현재 컨디션에 대한 세부 정보를 담는다.
io.k8s.api.core.v1.PodCondition/lastProbeTime:
- dc003ee8d423a802: 컨디션을 마지막으로 프로브한 시각이다.
io.k8s.api.core.v1.PodCondition/observedGeneration:
- 5726e2b0bf94abd2: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
- 5726e2b0bf94abd2: 설정되어 있으면 파드 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  df90a459f5c24197: 이 필드를 사용하려면 PodObservedGenerationTracking 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodCondition/status:
- c1e5685e1784d865: Status는 컨디션의 상태이다.
  63832ea321911091: True, False, Unknown 중 하나일 수 있다.
  4119780ae1d1793e: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodCondition/type:
- 64f56196db811698: Type은 컨디션의 유형이다.
  043910f765ac7040: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodDNSConfig:
- aa9302b831b271ab: PodDNSConfig는 DNSPolicy에서 생성되는 파라미터에 더해 파드의 DNS 파라미터를 정의한다.
io.k8s.api.core.v1.PodDNSConfig/nameservers:
- 04bc38cc7a200c57: DNS 네임서버 IP 주소의 목록이다.
  7e4eb1ba40eb36ea: DNSPolicy에서 생성된 기본 네임서버 뒤에 추가된다.
  1f8fb1912e8fe62a: 중복된 네임서버는 제거된다.
io.k8s.api.core.v1.PodDNSConfig/options:
- 1738eb42a68b3a2e: DNS 리졸버 옵션의 목록이다.
  f4d821be7182515b: DNSPolicy에서 생성된 기본 옵션과 병합된다.
  7a1c9eaf805d6da1: 중복된 항목은 제거된다.
  af2bc268197c391b: Options에 지정한 이름 해석 옵션은 기본 DNSPolicy에 있는 옵션을 대체한다.
io.k8s.api.core.v1.PodDNSConfig/searches:
- 7376aa01a5ac7a9d: 호스트네임 조회에 사용할 DNS 검색 도메인의 목록이다.
  a86d27bb3064e8af: DNSPolicy에서 생성된 기본 검색 경로 뒤에 추가된다.
  f7ad4a0dcf0c3b8d: 중복된 검색 경로는 제거된다.
io.k8s.api.core.v1.PodDNSConfigOption:
- c01f558f2bcdb9e3: PodDNSConfigOption은 파드의 DNS 리졸버 옵션을 정의한다.
io.k8s.api.core.v1.PodDNSConfigOption/name:
- cd701a3aece5d825: Name은 이 DNS 리졸버 옵션의 이름이다.
  a0133678d39bccc9: 필수이다.
io.k8s.api.core.v1.PodDNSConfigOption/value:
- 01c4e43c2cf0505b: Value는 이 DNS 리졸버 옵션의 값이다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus:
- 0facd311adf3599b: PodExtendedResourceClaimStatus는 DRA를 기반으로 하는 확장 리소스 요청에 대해 PodStatus에 저장된다.
  b2e38c8227c5976f: 스케줄러가 만든 해당 특수 ResourceClaim의 자동 생성된 이름을 저장한다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/requestMappings:
- b543cd9ea0ba04ae: RequestMappings는 <컨테이너, DRA를 기반으로 하는 확장 리소스> 쌍과 생성된 ResourceClaim의 장치 요청 사이의 매핑을 식별한다.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/resourceClaimName:
- de6df1239dab58d2: ResourceClaimName은 파드의 네임스페이스에 파드용으로 생성된 ResourceClaim의 이름이다.
io.k8s.api.core.v1.PodIP:
- 60033177571e0e1f: PodIP는 파드에 할당된 단일 IP 주소를 나타낸다.
io.k8s.api.core.v1.PodIP/ip:
- 7ccdbee12b5efe01: IP는 파드에 할당된 IP 주소이다.
io.k8s.api.core.v1.PodList/items:
- ab5fa110402a4e44: 파드의 목록이다.
  6f12382bffa23c63: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md'
io.k8s.api.core.v1.PodOS:
- f152e43200734b67: PodOS는 파드의 OS 파라미터를 정의한다.
io.k8s.api.core.v1.PodOS/name:
- 1844c2300b4ddd56: Name은 운영 체제의 이름이다.
  1be7f1465592bf64: 현재 지원되는 값은 linux와 windows이다.
  c318eda52931632c: '앞으로 값이 추가로 정의될 수 있으며 다음 중 하나일 수 있다: https://github.com/opencontainers/runtime-spec/blob/master/config.md#platform-specific-configuration 클라이언트는 추가되는 값을 처리할 수 있도록 대비해야 하며, 이 필드에서 인식할 수 없는 값은 os: null로 취급해야 한다.'
io.k8s.api.core.v1.PodReadinessGate:
- 538eb65bab0d054a: PodReadinessGate는 파드 컨디션에 대한 참조를 담는다.
io.k8s.api.core.v1.PodReadinessGate/conditionType:
- a436941b8b202403: ConditionType은 파드의 컨디션 목록에서 유형이 일치하는 컨디션을 가리킨다.
io.k8s.api.core.v1.PodResourceClaim:
- a62b8fc5f29df797: PodResourceClaim은 정확히 하나의 ResourceClaim을 참조하며, 직접 참조하거나 이후 파드의 ResourceClaim으로 변환되는 ResourceClaimTemplate의 이름을 지정하여 참조한다.
- 64671ecf9a927a94: 여기에 파드 안에서 ResourceClaim을 고유하게 식별하는 이름을 추가한다.
  cbf8fd24e4ab5c22: ResourceClaim에 접근해야 하는 컨테이너는 이 이름으로 참조한다.
- 9ea635826b20a96f: DRAWorkloadResourceClaims 기능 게이트가 활성화되어 있고 이 파드가 PodGroup에 속하는 경우, PodResourceClaim과 PodGroupResourceClaim은 모든 필드(Name, ResourceClaimName, ResourceClaimTemplateName)가 같으면 서로 일치하는 것으로 처리된다.
  bdf66eeac40170df: 일치한 클레임은 PodGroup의 모든 파드가 공유하는 단일 ResourceClaim을 참조하며, 이 ResourceClaim은 ResourceClaimStatus.ReservedFor에서 개별 파드가 아닌 PodGroup에 대해 예약된다.
io.k8s.api.core.v1.PodResourceClaim/name:
- d560cd7fc9fc18d3: Name은 파드 안에서 이 리소스 클레임을 고유하게 식별한다.
  e1e841bd6fef68e6: DNS_LABEL이어야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- 9cbbb26dd53fd572: ResourceClaimName은 이 파드와 같은 네임스페이스에 있는 ResourceClaim 오브젝트의 이름이다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 415b96debbf1f8f7: ResourceClaimTemplateName은 이 파드와 같은 네임스페이스에 있는 ResourceClaimTemplate 오브젝트의 이름이다.
- 00138761dfd158f8: 템플릿은 새 ResourceClaim을 생성하는 데 사용되며, 생성된 ResourceClaim은 이 파드에 바인딩된다.
  9453e32949c5d4c4: 이 파드가 삭제되면 ResourceClaim도 삭제된다.
  5a891bc52218f650: 파드 이름과 리소스 이름에 자동 생성된 부분을 더해 ResourceClaim의 고유한 이름을 만들며, 이 이름은 pod.status.resourceClaimStatuses에 기록된다.
- e08d2542081b9fac: DRAWorkloadResourceClaims 기능 게이트가 활성화되어 있고, Name과 ResourceClaimTemplateName이 같은 PodGroupResourceClaim을 정의한 PodGroup에 파드가 속하면, 이 PodResourceClaim은 그 PodGroup용으로 생성된 ResourceClaim으로 해석된다.
  235dd08cfe9b2f9b: 그룹에서 PodGroupResourceClaim의 Name 및 ResourceClaimTemplateName과 일치하는 동등한 PodResourceClaim을 정의한 모든 파드는 생성된 동일한 ResourceClaim을 공유한다.
  1d90ae69aeb04746: PodGroup용으로 생성된 ResourceClaim은 PodGroup이 소유하며, 그 라이프사이클은 개별 파드가 아닌 PodGroup에 묶인다.
io.k8s.api.core.v1.PodResourceClaimStatus:
- d1c1f3bbd5e845fe: PodResourceClaimStatus는 ResourceClaimTemplate을 참조하는 각 PodResourceClaim에 대해 PodStatus에 저장된다.
  897cda9ee0494440: 해당 ResourceClaim의 자동 생성된 이름을 저장한다.
io.k8s.api.core.v1.PodResourceClaimStatus/name:
- d560cd7fc9fc18d3: Name은 파드 안에서 이 리소스 클레임을 고유하게 식별한다.
  a3378bfc67d34b4f: pod.spec.resourceClaims에 있는 항목의 이름과 일치해야 하며, 따라서 이 문자열은 DNS_LABEL이어야 한다.
io.k8s.api.core.v1.PodResourceClaimStatus/resourceClaimName:
- 3bc79c32c7182cd9: DRAWorkloadResourceClaims 기능이 활성화되어 있고 해당 PodResourceClaim이 파드의 PodGroup이 만든 PodGroupResourceClaim과 일치하면, 이 값은 PodGroup용으로 생성되고 예약된 ResourceClaim의 이름이다.
- a00c3ac8f73cf759: 설정되어 있지 않으면 ResourceClaim을 생성할 필요가 없었던 것이다.
  29e21585e42a0363: 이 경우 pod.spec.resourceClaims 항목은 무시할 수 있다.
- de6df1239dab58d2: ResourceClaimName은 파드의 네임스페이스에 파드용으로 생성된 ResourceClaim의 이름이다.
  ddc317f524978358: 설정되어 있지 않으면 ResourceClaim을 생성할 필요가 없었던 것이다.
  8ebda91a79ab188e: 이 경우 pod.spec.resourceClaims 항목은 무시할 수 있다.
io.k8s.api.core.v1.PodSchedulingGate:
- 95ed1e15a6e3ec26: PodSchedulingGate는 파드의 스케줄링을 통제하기 위해 파드에 연결된다.
io.k8s.api.core.v1.PodSchedulingGate/name:
- cae44bf6877123b9: 스케줄링 게이트의 이름이다.
  215dc65cb6660d18: 각 스케줄링 게이트는 고유한 name 필드를 가져야 한다.
io.k8s.api.core.v1.PodSchedulingGroup:
- 0c28031234ddd627: PodSchedulingGroup은 파드가 속한 런타임 스케줄링 그룹 인스턴스를 식별한다.
  79f58db1265ea971: 스케줄러는 이 정보를 사용하여 워크로드를 고려하는 스케줄링 의미 체계를 적용한다.
  9c4c44049b1adeec: 정확히 하나의 필드를 지정해야 한다.
io.k8s.api.core.v1.PodSchedulingGroup/podGroupName:
- 631596c46c9ccf18: PodGroupName은 이 그룹의 런타임 인스턴스를 나타내는 독립적인 PodGroup 오브젝트의 이름을 지정한다.
  fdeb96c3f888d3e7: DNS 서브도메인이어야 한다.
io.k8s.api.core.v1.PodSecurityContext:
- 4dc0ac13f7049fa3: PodSecurityContext는 파드 수준의 보안 속성과 공통 컨테이너 설정을 담는다.
  d35e3e3668d10954: 일부 필드는 container.securityContext에도 있다.
  8a3736578e4a79f1: container.securityContext의 필드 값이 PodSecurityContext의 필드 값보다 우선한다.
io.k8s.api.core.v1.PodSecurityContext/appArmorProfile:
- 3d9a7f40f6f01390: appArmorProfile은 이 파드의 컨테이너가 사용할 AppArmor 옵션이다.
  0274b26f0d08ae60: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/fsGroup:
- 38183854a697f4da: 파드의 모든 컨테이너에 적용되는 특수한 보조 그룹이다.
  25658c8e3d748ca6: '일부 볼륨 유형에서는 파드가 볼륨을 소유하도록 Kubelet이 해당 볼륨의 소유권을 변경할 수 있다:'
- c4fd06fc3e8eed17: 소유 GID는 FSGroup이 된다.
- 1b93f9c71340c358: setgid 비트가 설정된다(볼륨에 새로 생성되는 파일은 FSGroup이 소유한다).
- 24a7000d1eac0f83: 권한 비트는 rw-rw---- 값과 OR로 결합된다.
- e55d7e25b58d371e: 설정하지 않으면 Kubelet은 어떤 볼륨의 소유권과 권한도 수정하지 않는다.
  fb7ce315811cefab: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/fsGroupChangePolicy:
- 88fb44a1d6adc7a8: fsGroupChangePolicy는 볼륨이 파드 안에 노출되기 전에 볼륨의 소유권과 권한을 변경하는 동작을 정의한다.
  e27b6d087266fc9a: 이 필드는 fsGroup 기반 소유권(및 권한)을 지원하는 볼륨 유형에만 적용된다.
  2deb28f4d2c14a64: 시크릿, 컨피그맵, emptydir 같은 임시 볼륨 유형에는 아무 효과가 없다.
  828733bfdeaad6f3: 허용 값은 "OnRootMismatch"와 "Always"이다.
  d2b5716db6bfdc42: 지정하지 않으면 "Always"가 사용된다.
  0dd9670286ab53b6: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- ddb14fc241ff57c7: 볼륨이 파드 안에 마운트될 때마다 볼륨의 소유권과 권한을 항상 변경해야 함을 나타낸다.
  8f0e4f5195567d57: 기본 동작이다.
- d56a62694f9dc461: 루트 디렉터리의 권한과 소유권이 볼륨에 기대되는 권한과 일치하지 않을 때만 볼륨의 소유권과 권한이 변경됨을 나타낸다.
  f1a7f61ebc942fdf: 볼륨의 소유권과 권한을 변경하는 데 걸리는 시간을 줄이는 데 도움이 될 수 있다.
io.k8s.api.core.v1.PodSecurityContext/runAsGroup:
- 1fb092e4f2a335dd: 컨테이너 프로세스의 엔트리포인트를 실행할 GID이다.
  9ce0435c00617de8: 설정하지 않으면 런타임 기본값을 사용한다.
  35677fd7bbf97ed1: SecurityContext에도 설정할 수 있다.
  35e79f8bfea3407c: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  347dbd9508fd4d55: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/runAsNonRoot:
- ae53d9d874378ef2: 컨테이너가 root가 아닌 사용자로 실행되어야 함을 나타낸다.
  4c055a0bc480c7be: true이면 Kubelet은 런타임에 이미지를 검증하여 UID 0(root)으로 실행되지 않는지 확인하고, 그렇게 실행된다면 컨테이너 시작을 실패 처리한다.
  9d8d6e2a2fd42a89: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  c77e85ae180decda: SecurityContext에도 설정할 수 있다.
  0c84f40365a78849: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.PodSecurityContext/runAsUser:
- 9be6aa465b306262: 컨테이너 프로세스의 엔트리포인트를 실행할 UID이다.
  9e3b5fa734944521: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  24952b941ac4df25: SecurityContext에도 설정할 수 있다.
  9b037ad84927aa7c: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  a8e7d6ab2411906b: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seLinuxChangePolicy:
- a81c15fda0140f4c: seLinuxChangePolicy는 파드가 사용하는 모든 볼륨에 컨테이너의 SELinux 레이블을 적용하는 방법을 정의한다.
  c194f10d0b7150f9: SELinux를 지원하지 않는 노드나 SELinux를 지원하지 않는 볼륨에는 아무 효과가 없다.
  8fad1638376f2016: 허용 값은 "MountOption"과 "Recursive"이다.
- ba42fb55e4a1f982: '"Recursive"는 컨테이너 런타임이 모든 파드 볼륨의 모든 파일에 레이블을 다시 지정함을 의미한다.'
  2aff4d86b3b38a66: 큰 볼륨에서는 느릴 수 있지만, 같은 노드에서 특권 파드와 특권이 없는 파드가 같은 볼륨을 공유할 수 있다.
- b980d7c884ccb814: '"MountOption"은 대상이 되는 모든 파드 볼륨을 `-o context` 마운트 옵션으로 마운트한다.'
  eb500701adfb1766: 이 경우 같은 볼륨을 공유하는 모든 파드가 같은 SELinux 레이블을 사용해야 한다.
  7832c3cd9d4abe60: 특권 파드와 특권이 없는 파드가 같은 볼륨을 공유할 수 없다.
  7512c2374d7a4e66: '대상이 되는 볼륨은 인트리(in-tree) FibreChannel 및 iSCSI 볼륨, 그리고 CSI 드라이버가 자신의 CSIDriver 인스턴스에 spec.seLinuxMount: true를 설정하여 SELinux 지원을 알리는 모든 CSI 볼륨이다.'
  bc0037e06d12b9b5: 그 밖의 볼륨은 항상 재귀적으로 레이블이 다시 지정된다.
  ab63d75aba728e1c: '"MountOption" 값은 SELinuxMount 기능 게이트가 활성화된 경우에만 허용된다.'
- a10000bd9ee65df6: 지정하지 않고 SELinuxMount 기능 게이트가 활성화되어 있으면 "MountOption"이 사용된다.
  67ce65ba9a0c25d3: 지정하지 않고 SELinuxMount 기능 게이트가 비활성화되어 있으면 ReadWriteOncePod 볼륨에는 "MountOption"이, 그 밖의 모든 볼륨에는 "Recursive"가 사용된다.
- 84bdd5e6558830c0: 이 필드는 PodSecurityContext 또는 모든 컨테이너의 SecurityContext에 SELinux 레이블이 설정된 파드에만 영향을 준다.
- 0a4c9821b06c31c2: 같은 볼륨을 사용하는 모든 파드는 같은 seLinuxChangePolicy를 사용해야 하며, 그렇지 않으면 일부 파드가 ContainerCreating 상태에서 멈출 수 있다.
  6bb7940aa6521d56: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seLinuxOptions:
- cc2ec22a709258e7: 모든 컨테이너에 적용할 SELinux 컨텍스트이다.
  abcd5f492d521c76: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  4a8ce6ab5bfc59cb: SecurityContext에도 설정할 수 있다.
  76a2068843543252: SecurityContext와 PodSecurityContext에 모두 설정하면 해당 컨테이너에는 SecurityContext에 지정한 값이 우선한다.
  667ebefc802c6b81: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/seccompProfile:
- f70c7c711f326a08: 이 파드의 컨테이너가 사용할 seccomp 옵션이다.
  bb237e19f4f00e3d: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroups:
- 321c6e622b7c4676: 컨테이너의 기본 GID와 fsGroup(지정한 경우)에 더해, 각 컨테이너에서 처음 실행되는 프로세스에 적용되는 그룹의 목록이다.
  dbe80773f8487f90: SupplementalGroupsPolicy 기능이 활성화되어 있으면, 이 그룹을 컨테이너 이미지에 정의된 그룹 멤버십에 더해 적용할지 그 대신 적용할지는 supplementalGroupsPolicy 필드가 결정한다.
  30ddecd803d6ae2d: 지정하지 않으면 그룹이 추가되지 않지만, supplementalGroupsPolicy 필드에 따라 컨테이너 이미지에 정의된 그룹 멤버십은 여전히 사용될 수 있다.
  8b7028f98ac3ea12: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroupsPolicy:
- fa1981b55d55084e: 컨테이너의 첫 번째 프로세스에 적용할 보조 그룹을 계산하는 방법을 정의한다.
  7c05152c0e1a6dca: 허용 값은 "Merge"와 "Strict"이다.
  7491311447a9b8e1: 지정하지 않으면 "Merge"가 사용된다.
  fee3b6db88ca4347: (알파) 이 필드를 사용하려면 SupplementalGroupsPolicy 기능 게이트를 활성화해야 하며 컨테이너 런타임이 이 기능에 대한 지원을 구현해야 한다.
  e6813d91dd646304: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 81b388dd0b905bae: 컨테이너에 제공된 SupplementalGroups와 FsGroup(SecurityContext에 지정)이 컨테이너 이미지(/etc/group)에 정의된 기본 사용자의 그룹과 병합됨을 의미한다.
- d84dbc2e94c15ca7: 컨테이너에 제공된 SupplementalGroups와 FsGroup(SecurityContext에 지정)이 컨테이너 이미지에 정의된 모든 그룹 대신 사용됨을 의미한다.
io.k8s.api.core.v1.PodSecurityContext/sysctls:
- edb89de4ab46b175: Sysctls는 파드에 사용되는 네임스페이스 범위의 sysctl 목록을 담는다.
  9c2b90ed3125c119: (컨테이너 런타임이) 지원하지 않는 sysctl이 있는 파드는 시작에 실패할 수 있다.
  7725cd69ed2e4726: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSecurityContext/windowsOptions:
- f36f3d6b41b51bac: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  bc2466d1db5070cb: 지정하지 않으면 컨테이너의 SecurityContext에 있는 옵션이 사용된다.
  593a596c3d55c112: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  f82f2db11a39f7cf: 참고로 spec.os.name이 linux이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.PodSpec:
- 4f61946e5af1f0b6: PodSpec은 파드에 대한 설명이다.
io.k8s.api.core.v1.PodSpec/activeDeadlineSeconds:
- eea5c8f23a98227e: 시스템이 파드를 실패로 표시하고 관련 컨테이너를 강제 종료하려고 적극적으로 시도하기 전까지, StartTime을 기준으로 파드가 노드에서 활성 상태로 있을 수 있는 기간(초)이며 선택 사항이다.
  94d37921ffeb5284: 값은 양의 정수여야 한다.
io.k8s.api.core.v1.PodSpec/affinity:
- 365d00ad77ef2a01: 지정하면 파드의 스케줄링 제약 조건이 된다.
io.k8s.api.core.v1.PodSpec/automountServiceAccountToken:
- 4b116117bc91d365: AutomountServiceAccountToken은 서비스 어카운트 토큰을 자동으로 마운트해야 하는지 여부를 나타낸다.
io.k8s.api.core.v1.PodSpec/containers:
- 3d405142b8fe3acf: 파드에 속한 컨테이너의 목록이다.
  f4baadf4032f38bf: 현재는 컨테이너를 추가하거나 제거할 수 없다.
  068ae70c7544d715: 파드에는 컨테이너가 하나 이상 있어야 한다.
  c3fe21c05f8485e6: 업데이트할 수 없다.
io.k8s.api.core.v1.PodSpec/dnsConfig:
- 2517908d6d30f88e: 파드의 DNS 파라미터를 지정한다.
  e99db95980b377e4: 여기에 지정한 파라미터는 DNSPolicy에 따라 생성된 DNS 구성에 병합된다.
io.k8s.api.core.v1.PodSpec/dnsPolicy:
- 6a7b354927a07e36: 파드의 DNS 정책을 설정한다.
  43e76c0fa8a33b83: 기본값은 "ClusterFirst"이다.
  70860259fa980ea0: 허용 값은 'ClusterFirstWithHostNet', 'ClusterFirst', 'Default' 또는 'None'이다.
  a7e71621ca7facb3: DNSConfig에 지정한 DNS 파라미터는 DNSPolicy로 선택한 정책과 병합된다.
  6d0a3d37801c5447: hostNetwork와 함께 DNS 옵션을 설정하려면 DNS 정책을 'ClusterFirstWithHostNet'으로 명시적으로 지정해야 한다.
- 11a3fc94ed44449e: hostNetwork가 true가 아닌 한, 파드가 클러스터 DNS를 사용할 수 있으면 먼저 사용하고 그다음에 기본 DNS 설정(kubelet이 결정)을 대신 사용해야 함을 나타낸다.
- ad31b02db04d72c2: 파드가 클러스터 DNS를 사용할 수 있으면 먼저 사용하고 그다음에 기본 DNS 설정(kubelet이 결정)을 대신 사용해야 함을 나타낸다.
- d963d5e3d69f3ca9: 파드가 기본 DNS 설정(kubelet이 결정)을 사용해야 함을 나타낸다.
- 2f376d9f763c8c2f: 파드가 빈 DNS 설정을 사용해야 함을 나타낸다.
  a933524d629042f1: 네임서버와 검색 경로 같은 DNS 파라미터는 DNSConfig로 정의해야 한다.
io.k8s.api.core.v1.PodSpec/enableServiceLinks:
- 3362daad24e365b1: EnableServiceLinks는 서비스에 대한 정보를 Docker 링크의 구문에 맞춰 파드의 환경 변수에 주입해야 하는지 여부를 나타낸다.
  e147b36331d97f93: '선택 사항: 기본값은 true이다.'
io.k8s.api.core.v1.PodSpec/ephemeralContainers:
- ff25ef59799da498: 이 파드에서 실행되는 임시 컨테이너의 목록이다.
  d7e36822d85835e3: 디버깅처럼 사용자가 시작하는 작업을 수행하기 위해 기존 파드에서 임시 컨테이너를 실행할 수 있다.
  ffaa8e7c30960fc2: 이 목록은 파드를 생성할 때 지정할 수 없으며, 파드 명세를 업데이트하여 수정할 수도 없다.
  065a13a6105f3a3d: 기존 파드에 임시 컨테이너를 추가하려면 파드의 ephemeralcontainers 하위 리소스를 사용한다.
io.k8s.api.core.v1.PodSpec/hostAliases:
- a0182f0e62b7aecb: HostAliases는 지정하면 파드의 hosts 파일에 주입되는 호스트와 IP의 목록이며 선택 사항이다.
io.k8s.api.core.v1.PodSpec/hostIPC:
- 3dceb6cbf737d3e8: 호스트의 ipc 네임스페이스를 사용한다.
  5a3ef743eaac7086: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/hostNetwork:
- 8a113eb8d65f40c2: 이 파드에 요청된 호스트 네트워킹이다.
  29954732c90fcd60: 호스트의 네트워크 네임스페이스를 사용한다.
  6c7af695b1bf1395: HostNetwork를 사용할 때는 스케줄러가 알 수 있도록 포트를 지정하는 것이 좋다.
  eea1a06d158b6657: '`hostNetwork`가 true이면 포트 정의에서 지정한 `hostPort` 필드는 `containerPort`와 일치해야 하며, 포트 정의에서 지정하지 않은 `hostPort` 필드는 `containerPort`와 일치하도록 기본값이 설정된다.'
  d188d057a4b5cb95: 기본값은 false이다.
io.k8s.api.core.v1.PodSpec/hostPID:
- a542c88a2de2e65b: 호스트의 pid 네임스페이스를 사용한다.
  07424bd447c7d251: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/hostUsers:
- ac5e63e13032d62d: 호스트의 사용자 네임스페이스를 사용한다.
  0f713ade38cb2fda: '선택 사항: 기본값은 true이다.'
  61a3f0c8b6c27b24: true로 설정하거나 값이 없으면 파드는 호스트 사용자 네임스페이스에서 실행되며, 이는 CAP_SYS_MODULE로 커널 모듈을 로드하는 것처럼 호스트 사용자 네임스페이스에서만 사용할 수 있는 기능이 파드에 필요할 때 유용하다.
  9f4cc596eac3ba26: false로 설정하면 파드를 위한 새 사용자 네임스페이스(userns)가 생성된다.
  3798231e020445f6: false로 설정하면 컨테이너 탈출 취약점을 완화하는 데 유용하며, 사용자가 실제로는 호스트의 root 권한 없이 컨테이너를 root로 실행할 수도 있다.
- ac5e63e13032d62d: 호스트의 사용자 네임스페이스를 사용한다.
  0f713ade38cb2fda: '선택 사항: 기본값은 true이다.'
  61a3f0c8b6c27b24: true로 설정하거나 값이 없으면 파드는 호스트 사용자 네임스페이스에서 실행되며, 이는 CAP_SYS_MODULE로 커널 모듈을 로드하는 것처럼 호스트 사용자 네임스페이스에서만 사용할 수 있는 기능이 파드에 필요할 때 유용하다.
  9f4cc596eac3ba26: false로 설정하면 파드를 위한 새 사용자 네임스페이스(userns)가 생성된다.
  3798231e020445f6: false로 설정하면 컨테이너 탈출 취약점을 완화하는 데 유용하며, 사용자가 실제로는 호스트의 root 권한 없이 컨테이너를 root로 실행할 수도 있다.
  43383f47350a24fb: 이 필드는 알파 수준이며 UserNamespacesSupport 기능을 활성화한 서버에서만 적용된다.
io.k8s.api.core.v1.PodSpec/hostname:
- 35521112673def73: 파드의 호스트네임을 지정한다. 지정하지 않으면 파드의 호스트네임은 시스템이 정의한 값으로 설정된다.
io.k8s.api.core.v1.PodSpec/hostnameOverride:
- 243a7b5a88dc615f: HostnameOverride는 파드가 인식하는 파드의 호스트네임을 명시적으로 대체할 값을 지정한다.
  6c52fbb4454e79a3: 이 필드는 파드의 호스트네임만 지정하며 파드의 DNS 레코드에는 영향을 주지 않는다.
  cd2d4733e49990d8: '이 필드를 비어 있지 않은 문자열로 설정하면 다음이 적용된다:'
- 6a295d1f14ed796b: '`hostname`과 `subdomain`에 설정한 값보다 우선한다.'
- d934c97a20f21294: 파드의 호스트네임이 이 값으로 설정된다.
- 9e9c46a105d873e7: '`setHostnameAsFQDN`은 nil이거나 false로 설정해야 한다.'
- 99939056e05968a6: '`hostNetwork`는 false로 설정해야 한다.'
- 48b8ad7767b62d11: 이 필드는 RFC 1123에 정의된 유효한 DNS 서브도메인이어야 하며 최대 64자여야 한다.
  e039ef98e83764e0: HostnameOverride 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodSpec/imagePullSecrets:
- 2f7033132a7c9729: ImagePullSecrets는 이 PodSpec에서 사용하는 이미지를 가져올(pull) 때 사용할, 같은 네임스페이스의 시크릿에 대한 참조 목록이며 선택 사항이다.
  85d660324a9c5024: 지정하면 이 시크릿은 이미지를 가져오는 개별 구현체가 사용할 수 있도록 전달된다.
  d53cc425febd9c4d: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.PodSpec/initContainers:
- 92d8becbd421de27: 파드에 속한 초기화 컨테이너의 목록이다.
  3380122165615ecf: 초기화 컨테이너는 컨테이너가 시작되기 전에 순서대로 실행된다.
  ff87cd11941fefbc: 초기화 컨테이너가 하나라도 실패하면 파드는 실패한 것으로 간주되며 파드의 restartPolicy에 따라 처리된다.
  a499227daeae3a9c: 초기화 컨테이너나 일반 컨테이너의 이름은 모든 컨테이너 사이에서 고유해야 한다.
  f532e4c1d13ab809: 초기화 컨테이너는 라이프사이클 동작, 준비성 프로브, 활성 프로브, 스타트업 프로브를 가질 수 없다.
  eb0f43fc9642cb68: 초기화 컨테이너의 resourceRequirements는 스케줄링할 때 리소스 유형별로 가장 높은 요청/한도를 찾은 다음, 그 값과 일반 컨테이너의 합계 중 큰 값을 사용하는 방식으로 반영된다.
  b55fee9518b713ba: 한도도 비슷한 방식으로 초기화 컨테이너에 적용된다.
  ee62420815f94fa6: 현재는 초기화 컨테이너를 추가하거나 제거할 수 없다.
  2aa6938a88a8f4b3: 업데이트할 수 없다.
  b1461f585f8ceb78: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
io.k8s.api.core.v1.PodSpec/nodeName:
- d1f3885718ea3f9f: NodeName은 이 파드가 어느 노드에 스케줄링되었는지를 나타낸다.
  7da43c63d6533b54: 비어 있으면 이 파드는 schedulerName에 정의된 스케줄러의 스케줄링 후보가 된다.
  6d9938dbaacb07f9: 이 필드가 설정되면 해당 노드의 kubelet이 이 파드의 라이프사이클을 담당한다.
  5c4f96e168f13bcd: 파드를 특정 노드에 스케줄링하려는 의도를 표현하는 데 이 필드를 사용해서는 안 된다.
  e1e6c1ddc9847948: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename
io.k8s.api.core.v1.PodSpec/nodeSelector:
- 29b77eb32e73d792: NodeSelector는 파드가 노드에 적합하려면 true여야 하는 셀렉터이다.
  313c59823f2bb960: 파드가 노드에 스케줄링되려면 이 셀렉터가 그 노드의 레이블과 일치해야 한다.
  2bd30a97ddc6de09: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/assign-pod-node/'
io.k8s.api.core.v1.PodSpec/os:
- a4a6a6dd7a86fec5: 파드에 있는 컨테이너의 OS를 지정한다.
  1d6f61b3745064e6: 이 필드를 설정하면 일부 파드 필드와 컨테이너 필드가 제한된다.
- 61552704168ef407: 'OS 필드를 linux로 설정하면 다음 필드는 설정해서는 안 된다: -securityContext.windowsOptions'
- e4a78bd487d447ab: 'OS 필드를 windows로 설정하면 다음 필드는 설정해서는 안 된다:'
- 7e401845fcdf2c2c: spec.hostPID
- 1b78c6e6fd050ea9: spec.hostIPC
- 725a110aaf2795a4: spec.hostUsers
- 1377ac5ca7e16eeb: spec.resources
- a93259d162cd2cd8: spec.securityContext.appArmorProfile
- 52b001dd475749c8: spec.securityContext.seLinuxOptions
- 6a8db64565cdf46c: spec.securityContext.seccompProfile
- 66cf4ca2631950f3: spec.securityContext.fsGroup
- f16971bbf55d213b: spec.securityContext.fsGroupChangePolicy
- dca7cacf55e44885: spec.securityContext.sysctls
- 51a141430a160e19: spec.shareProcessNamespace
- c9b5d1db9ccb2a3a: spec.securityContext.runAsUser
- 47edbea8d384b2ec: spec.securityContext.runAsGroup
- 4981ebd8961dc555: spec.securityContext.supplementalGroups
- 0c9e32c859289204: spec.securityContext.supplementalGroupsPolicy
- c9b62a416d49c958: spec.containers[*].securityContext.appArmorProfile
- b32bd0115ff24546: spec.containers[*].securityContext.seLinuxOptions
- 6cddebb83826fe0a: spec.containers[*].securityContext.seccompProfile
- fe71ca0c273b4279: spec.containers[*].securityContext.capabilities
- 8ad196c4f34ad015: spec.containers[*].securityContext.readOnlyRootFilesystem
- 9228ba9beb9db743: spec.containers[*].securityContext.privileged
- 6e96d615936ac7e3: spec.containers[*].securityContext.allowPrivilegeEscalation
- 38acd27ada3713fd: spec.containers[*].securityContext.procMount
- b3e30f7833360baf: spec.containers[*].securityContext.runAsUser
- 4a6287890449d830: spec.containers[*].securityContext.runAsGroup
io.k8s.api.core.v1.PodSpec/overhead:
- 617bdcddb4335244: Overhead는 주어진 RuntimeClass에서 파드를 실행하는 데 따르는 리소스 오버헤드를 나타낸다.
  a52e4193caa0e71e: 이 필드는 어드미션 시점에 RuntimeClass 어드미션 컨트롤러가 자동으로 채운다.
  6f8530b797bf3ea0: RuntimeClass 어드미션 컨트롤러가 활성화되어 있으면 파드 생성 요청에 overhead를 설정해서는 안 된다.
  ec93156f5dbb20aa: RuntimeClass 어드미션 컨트롤러는 overhead가 이미 설정된 파드 생성 요청을 거부한다.
  b1d5f053092f675f: RuntimeClass가 구성되어 있고 PodSpec에서 선택되었으면 Overhead는 해당 RuntimeClass에 정의된 값으로 설정되며, 그렇지 않으면 설정되지 않은 채로 남아 0으로 취급된다.
  c4e8d4de6ec3d841: '자세한 정보: https://git.k8s.io/enhancements/keps/sig-node/688-pod-overhead/README.md'
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 063e71b2f1c560a4: PreemptionPolicy는 우선순위가 더 낮은 파드를 선점하는 정책이다.
  b9cc7bdf69539ff0: Never, PreemptLowerPriority 중 하나이다.
  3bc6742b73f147b5: 설정하지 않으면 기본값은 PreemptLowerPriority이다.
io.k8s.api.core.v1.PodSpec/priority:
- 7da71d0b51601f3c: 우선순위 값이다.
  f681e3a91c9bf061: 여러 시스템 컴포넌트가 이 필드로 파드의 우선순위를 확인한다.
  1b82c5706a072b69: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자가 이 필드를 설정하지 못하게 한다.
  7eca16b22c4323b3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  b03d32202c677774: 값이 클수록 우선순위가 높다.
io.k8s.api.core.v1.PodSpec/priorityClassName:
- bf73fc92bb7908ac: 지정하면 파드의 우선순위를 나타낸다.
  84e097090153f793: '"system-node-critical"과 "system-cluster-critical"은 최상위 우선순위를 나타내는 두 가지 특수 키워드이며, 그중 전자의 우선순위가 가장 높다.'
  1ba046738a2d59a9: 그 밖의 이름은 해당 이름의 PriorityClass 오브젝트를 생성하여 정의해야 한다.
  1657ccb3a93c6c44: 지정하지 않으면 파드 우선순위는 기본값이 되며, 기본값이 없으면 0이 된다.
io.k8s.api.core.v1.PodSpec/readinessGates:
- 6af6cd250e484faa: '지정하면 파드의 준비성을 판단할 때 모든 준비성 게이트를 평가한다. 파드는 모든 컨테이너가 준비되고 동시에 준비성 게이트에 지정된 모든 컨디션의 상태가 "True"일 때 준비된 상태가 된다. 자세한 정보: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
io.k8s.api.core.v1.PodSpec/resourceClaims:
- 0d3837efd32fade6: ResourceClaims는 파드의 시작이 허용되기 전에 할당되고 예약되어야 하는 ResourceClaim을 정의한다.
  024b1ee12b77523f: 리소스는 이름으로 해당 리소스를 사용하는 컨테이너에 제공된다.
- c6bd571da06a51f4: 안정(stable) 필드이지만 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodSpec/resources:
- 799a3cd1117ba74f: Resources는 파드의 모든 컨테이너에 필요한 CPU 및 메모리 리소스의 총량이다.
  2ee2ba1ae7b17238: '"cpu", "memory", "hugepages-" 리소스 이름에 대해서만 요청과 한도를 지정할 수 있다.'
  46fe5f1bd9052c07: ResourceClaim은 지원되지 않는다.
- d883951af70f3712: 이 필드를 사용하면 파드 전체의 리소스 할당을 세밀하게 제어할 수 있어 파드의 컨테이너 간에 리소스를 공유할 수 있다.
- c6afc115683e4031: 알파 필드이며 PodLevelResources 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodSpec/restartPolicy:
- 664dde301bcb1766: 파드 내 모든 컨테이너의 재시작 정책이다.
  eccb380e63089502: Always, OnFailure, Never 중 하나이다.
  6d733e95cde224bd: 일부 상황에서는 이 값들 중 일부만 허용될 수 있다.
  1deedf37ec4afa59: 기본값은 Always이다.
  62fc2676bdc9a3cb: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
io.k8s.api.core.v1.PodSpec/runtimeClassName:
- 2a76a8b13f4a3407: RuntimeClassName은 이 파드를 실행하는 데 사용해야 하는 node.k8s.io 그룹의 RuntimeClass 오브젝트를 가리킨다.
  f1acf9a7f7a9f0e2: 지정한 이름의 클래스와 일치하는 RuntimeClass 리소스가 없으면 파드는 실행되지 않는다.
  93dd1db97c477ab3: 설정하지 않거나 비어 있으면 "legacy" RuntimeClass가 사용되며, 이 클래스는 정의가 비어 있고 기본 런타임 핸들러를 사용하는 암시적 클래스이다.
  09c6673b8d8a4f23: '자세한 정보: https://git.k8s.io/enhancements/keps/sig-node/585-runtime-class'
io.k8s.api.core.v1.PodSpec/schedulerName:
- 6508f8be34f5c375: 지정하면 지정한 스케줄러가 파드를 배치한다.
  aa98eea158909112: 지정하지 않으면 기본 스케줄러가 파드를 배치한다.
io.k8s.api.core.v1.PodSpec/schedulingGates:
- 1b8fbba344c45b56: SchedulingGates는 지정하면 파드의 스케줄링을 차단하는, 해석할 수 없는(opaque) 값 목록이다.
  dd49d5c0b66e7f7d: schedulingGates가 비어 있지 않으면 파드는 SchedulingGated 상태에 머물며 스케줄러는 파드의 스케줄링을 시도하지 않는다.
- 25c8cae57f4373c7: SchedulingGates는 파드를 생성할 때만 설정할 수 있으며, 그 후에는 제거만 할 수 있다.
io.k8s.api.core.v1.PodSpec/schedulingGroup:
- eb4bfae7b40a5459: SchedulingGroup은 이 파드가 직접 속한 스케줄링 런타임 그룹 오브젝트에 대한 참조를 제공한다.
  29805e0ea1a4c1f2: 스케줄러는 이 필드로 그룹을 식별하고 올바른 그룹 스케줄링 정책을 적용한다.
  7964176dc4d4c455: 그룹과의 연관은 선점, 리소스 연결 등 더 넓은 맥락에서 스케줄링과 관련된 파드 라이프사이클의 다른 측면에도 영향을 준다.
  3d969356ea4d84e8: 지정하지 않으면 파드는 이 모든 측면에서 단일 단위로 취급된다.
  0ac81f2c76b319b2: 이 필드가 참조하는 그룹 오브젝트는 파드가 생성되는 시점에 존재하지 않을 수 있다.
  81be58b9f7868dd0: 이 필드는 변경할 수 없지만, 같은 이름의 그룹 오브젝트를 다른 정책으로 다시 생성할 수는 있다.
  df913325c5d9f9e1: 파드 스케줄링 도중에 그렇게 하면 배치가 예상한 정책을 따르지 않을 수 있다.
io.k8s.api.core.v1.PodSpec/securityContext:
- a578807c55a33911: SecurityContext는 파드 수준의 보안 속성과 공통 컨테이너 설정을 담는다.
  6be40971c8b2de04: '선택 사항: 기본값은 빈 값이다.'
  1d80b21974f4537d: 각 필드의 기본값은 타입 설명을 참고한다.
io.k8s.api.core.v1.PodSpec/serviceAccount:
- f8814666f16790d3: DeprecatedServiceAccount는 ServiceAccountName의 사용 중단된 별칭이다.
  41d3e105ba60e7b9: '사용 중단: 대신 serviceAccountName을 사용한다.'
io.k8s.api.core.v1.PodSpec/serviceAccountName:
- 1a9c5977ecd6fd68: ServiceAccountName은 이 파드를 실행하는 데 사용할 ServiceAccount의 이름이다.
  ea5bd94c852f3a04: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.PodSpec/setHostnameAsFQDN:
- f10ac158e8ed9f16: true이면 파드의 호스트네임이 리프(leaf) 이름(기본값) 대신 파드의 FQDN으로 구성된다.
  b20c12b012cb49e1: 리눅스 컨테이너에서는 커널의 hostname 필드(struct utsname의 nodename 필드)에 FQDN을 설정한다는 의미이다.
  e478c0fbdca54ec5: 윈도우 컨테이너에서는 레지스트리 키 HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters 아래의 hostname 레지스트리 값을 FQDN으로 설정한다는 의미이다.
  2ba1cf87b176d441: 파드에 FQDN이 없으면 아무 효과가 없다.
  1188364cc3e48726: 기본값은 false이다.
io.k8s.api.core.v1.PodSpec/shareProcessNamespace:
- c34f612169695c33: 파드의 모든 컨테이너가 하나의 프로세스 네임스페이스를 공유한다.
  ce5cc00751d52e19: 이 필드를 설정하면 컨테이너가 같은 파드에 있는 다른 컨테이너의 프로세스를 보고 시그널을 보낼 수 있으며, 각 컨테이너의 첫 번째 프로세스에 PID 1이 할당되지 않는다.
  d56c979d663667b1: HostPID와 ShareProcessNamespace를 둘 다 설정할 수는 없다.
  bb6ce1886888989b: '선택 사항: 기본값은 false이다.'
io.k8s.api.core.v1.PodSpec/subdomain:
- 6d3b564c2c4d1cda: 지정하면 파드의 정규화된(fully qualified) 호스트네임은 "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>"이 된다.
  e6d2ff4b9357ae18: 지정하지 않으면 파드는 도메인 이름을 전혀 갖지 않는다.
io.k8s.api.core.v1.PodSpec/terminationGracePeriodSeconds:
- 793644bc72754eb0: 파드가 정상(graceful) 종료하는 데 필요한 기간(초)이며 선택 사항이다.
  43b17acecc9927c3: 삭제 요청에서 줄일 수 있다.
  0a7a67de28b4e501: 값은 음이 아닌 정수여야 한다.
  6c9ed998fa86a4fa: 값 0은 kill 시그널로 즉시 중지함을 나타낸다(종료 절차를 수행할 기회가 없다).
  fdd29301c030eda0: 이 값이 nil이면 기본 유예 기간이 대신 사용된다.
  c675b95cbd38b402: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  7570a7b50d8993cf: 이 값은 프로세스의 예상 정리 시간보다 길게 설정한다.
  1230d29dea45edd4: 기본값은 30초이다.
io.k8s.api.core.v1.PodSpec/tolerations:
- 6a6af3e3fff577c3: 지정하면 파드의 톨러레이션이 된다.
io.k8s.api.core.v1.PodSpec/topologySpreadConstraints:
- 065294f692c8c137: TopologySpreadConstraints는 파드 그룹이 토폴로지 도메인에 걸쳐 어떻게 분배되어야 하는지를 설명한다.
  4654cad57f55be9f: 스케줄러는 제약 조건을 지키는 방식으로 파드를 스케줄링한다.
  aab011974af16df5: 모든 topologySpreadConstraints는 AND로 결합된다.
io.k8s.api.core.v1.PodSpec/volumes:
- 2ebee78f819a8d77: 파드에 속한 컨테이너가 마운트할 수 있는 볼륨의 목록이다.
  0b57bce40d1d8ca6: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes'
io.k8s.api.core.v1.PodSpec/workloadRef:
- 258e24f6b230af3f: WorkloadRef는 이 파드가 속한 Workload 오브젝트에 대한 참조를 제공한다.
  93da0dafeba6c89a: 스케줄러는 이 필드로 PodGroup을 식별하고 올바른 그룹 스케줄링 정책을 적용한다.
  5503da808f2f2d95: 이 필드가 참조하는 Workload 오브젝트는 파드가 생성되는 시점에 존재하지 않을 수 있다.
  b21f5f7107d8cbda: 이 필드는 변경할 수 없지만, 같은 이름의 Workload 오브젝트를 다른 정책으로 다시 생성할 수는 있다.
  a328fcd80e5c59af: 파드 스케줄링 도중에 그렇게 하면 배치가 예상한 정책을 따르지 않을 수 있다.
io.k8s.api.core.v1.PodStatus:
- 542b8223cc7f5fdb: PodStatus는 파드의 상태에 대한 정보를 나타낸다.
  ca98c2570d8062a1: 상태는 시스템의 실제 상태보다 뒤처질 수 있으며, 특히 파드를 호스팅하는 노드가 컨트롤 플레인과 통신할 수 없을 때 그렇다.
io.k8s.api.core.v1.PodStatus/allocatedResources:
- dbbd9caa976ee681: AllocatedResources는 노드가 이 파드에 할당한 요청의 총량이다.
  c15190b4ef012aff: 파드 수준 요청을 설정하지 않으면 파드에 있는 컨테이너의 요청을 합산한 총량이 된다.
io.k8s.api.core.v1.PodStatus/conditions:
- fe2700952c7ec435: 파드의 현재 서비스 상태이다.
  ecb34ec8cee5aa2c: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodStatus/containerStatuses:
- 387ba3cd022e10a0: 이 파드에 있는 컨테이너의 상태이다.
  a54686dd4e807e2a: 파드의 각 컨테이너는 이 목록에 상태를 최대 하나만 가져야 하며, 모든 상태는 파드에 있는 컨테이너에 대한 것이어야 한다.
  69a098d6231c9251: 그러나 이를 강제하지는 않는다.
  32fa67aceac4de0b: 존재하지 않는 컨테이너의 상태가 목록에 있거나 목록에 중복된 이름이 있으면 여러 쿠버네티스 컴포넌트의 동작은 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  e60ae8ceb9fe1a0c: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/ephemeralContainerStatuses:
- 7d4132f4a26afdfd: 이 파드에서 실행된 적이 있는 모든 임시 컨테이너의 상태이다.
  144b494ddad92054: 파드의 각 임시 컨테이너는 이 목록에 상태를 최대 하나만 가져야 하며, 모든 상태는 파드에 있는 컨테이너에 대한 것이어야 한다.
  6aaa82f20acb756e: 그러나 이를 강제하지는 않는다.
  6e165cc3faa51611: 존재하지 않는 컨테이너의 상태가 목록에 있거나 목록에 중복된 이름이 있으면 여러 쿠버네티스 컴포넌트의 동작은 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  b0e7c0d1f67243b6: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/extendedResourceClaimStatus:
- 62449644c4b19d93: DRA를 기반으로 하는 확장 리소스 클레임의 상태이다.
io.k8s.api.core.v1.PodStatus/hostIP:
- 37fbe793757fd71a: hostIP는 파드가 할당된 호스트의 IP 주소를 담는다.
  0ac9c2a2dbf2c8fe: 파드가 아직 시작되지 않았으면 비어 있다.
  6ffeb64ed29a4a89: 파드는 kubelet에 문제가 있는 노드에 할당될 수 있으며, 이 경우 파드에 노드가 할당되어 있어도 HostIP는 업데이트되지 않는다.
io.k8s.api.core.v1.PodStatus/hostIPs:
- fe4fb78249f09abc: hostIPs는 호스트에 할당된 IP 주소를 담는다.
  acf5dc11c40286ea: 이 필드를 지정하면 첫 번째 항목은 hostIP 필드와 일치해야 한다.
  2840b3d0fcb3b6eb: 파드가 아직 시작되지 않았으면 이 목록은 비어 있다.
  ff663c589ee60900: 파드는 kubelet에 문제가 있는 노드에 할당될 수 있으며, 이 경우 이 파드에 노드가 할당되어 있어도 HostIPs는 업데이트되지 않는다.
io.k8s.api.core.v1.PodStatus/initContainerStatuses:
- c76f253bbf0ce0d3: 이 파드에 있는 초기화 컨테이너의 상태이다.
  7aee046142d69a29: 재시작할 수 없는 초기화 컨테이너 중 가장 최근에 성공한 컨테이너는 ready = true가 되고, 가장 최근에 시작된 컨테이너에는 startTime이 설정된다.
  dd4fc61738297160: 파드의 각 초기화 컨테이너는 이 목록에 상태를 최대 하나만 가져야 하며, 모든 상태는 파드에 있는 컨테이너에 대한 것이어야 한다.
  3bf1a7ac7d687765: 그러나 이를 강제하지는 않는다.
  4fa17dc9f7dde56c: 존재하지 않는 컨테이너의 상태가 목록에 있거나 목록에 중복된 이름이 있으면 여러 쿠버네티스 컴포넌트의 동작은 정의되어 있지 않으며 해당 상태는 무시될 수 있다.
  cf12eff6c2b4d3df: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/message:
- 842ff0f776eda7b1: 파드가 이 상태에 있는 이유를 자세히 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.PodStatus/nodeAllocatableResourceClaimStatuses:
- 7003af400ec99965: NodeAllocatableResourceClaimStatuses는 DRA 클레임을 통해 이 파드에 할당된 노드 할당 가능 리소스의 상태를 담는다.
  3bc1866c48a385db: 여기에는 현재 v1.Node `status.allocatable`에 보고되는 리소스 중 확장 리소스가 아닌 것이 포함된다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고).
  80d4ab846f62c2c2: 예로는 "cpu", "memory", "ephemeral-storage", hugepages가 있다.
io.k8s.api.core.v1.PodStatus/nominatedNodeName:
- 6976d5aba1315cd1: nominatedNodeName은 이 파드가 노드의 다른 파드를 선점했지만 선점 대상에 정상(graceful) 종료 기간이 주어져 바로 스케줄링될 수 없을 때만 설정된다.
  7cc86b801be076cf: 이 필드는 파드가 이 노드에 스케줄링된다고 보장하지 않는다.
  dc4a50caf6577dab: 다른 노드가 더 빨리 사용 가능해지면 스케줄러는 파드를 다른 곳에 배치하기로 결정할 수 있다.
  73de408a031697a2: 스케줄러는 이 노드의 리소스를 선점 이후에 생성된, 우선순위가 더 높은 파드에 주기로 결정할 수도 있다.
  1012e13a9308904b: 따라서 파드가 스케줄링되었을 때 이 필드는 PodSpec.nodeName과 다를 수 있다.
io.k8s.api.core.v1.PodStatus/observedGeneration:
- e8d56d07e0fbec2c: 설정되어 있으면 파드 상태를 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  0d0154dcdf3abbb9: 이 필드를 사용하려면 PodObservedGenerationTracking 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.PodStatus/phase:
- ee696954d42eed8b: 파드의 단계는 파드가 라이프사이클의 어디에 있는지를 간단하게 개괄한 요약이다.
  c5e7e9e78dfcd9ce: conditions 배열, reason 및 message 필드, 개별 컨테이너 상태 배열에는 파드 상태에 대한 더 자세한 내용이 들어 있다.
  8583ea3efd9802bb: '가능한 단계 값은 다음 다섯 가지이다:'
- 2bf60616a6bd8089: 'Pending: 쿠버네티스 시스템이 파드를 수락했지만 하나 이상의 컨테이너 이미지가 생성되지 않았다.'
  4dc32ca4ceaea7de: 여기에는 스케줄링되기 전의 시간뿐 아니라 네트워크로 이미지를 다운로드하는 시간도 포함되며, 다운로드에는 시간이 다소 걸릴 수 있다.
  035571312257cd9c: 'Running: 파드가 노드에 바인딩되었고 모든 컨테이너가 생성되었다.'
  2f12cfe8e8a39d66: 하나 이상의 컨테이너가 아직 실행 중이거나 시작 또는 재시작하는 중이다.
  2fa4a83441c86ec9: 'Succeeded: 파드의 모든 컨테이너가 성공적으로 종료되었으며 재시작되지 않는다.'
  2b61c87fd54d3415: 'Failed: 파드의 모든 컨테이너가 종료되었고 하나 이상의 컨테이너가 실패로 종료되었다.'
  17c522c4e20882bb: 해당 컨테이너는 0이 아닌 상태로 종료되었거나 시스템이 종료했다.
  8a082ca5711d3020: 'Unknown: 어떤 이유로 파드의 상태를 가져올 수 없었으며, 보통 파드의 호스트와 통신하는 중에 발생한 오류 때문이다.'
- 2a348f2d4b44db96: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-phase'
- e3b3a9159a722229: 파드의 모든 컨테이너가 종료되었고 하나 이상의 컨테이너가 실패로 종료되었음(0이 아닌 종료 코드로 종료되었거나 시스템이 중지함)을 의미한다.
- 689d9b5d97df6dcd: 시스템이 파드를 수락했지만 하나 이상의 컨테이너가 시작되지 않았음을 의미한다.
  7c9943d91bc023e2: 여기에는 노드에 바인딩되기 전의 시간뿐 아니라 호스트로 이미지를 가져오는(pull) 시간도 포함된다.
- 582fdbb1bb82c310: 파드가 노드에 바인딩되었고 모든 컨테이너가 시작되었음을 의미한다.
  01f1f7994a1014cd: 하나 이상의 컨테이너가 아직 실행 중이거나 재시작되는 중이다.
- ffb27fe5b343c96f: 파드의 모든 컨테이너가 컨테이너 종료 코드 0으로 자발적으로 종료되었고, 시스템이 그중 어느 컨테이너도 재시작하지 않을 것임을 의미한다.
- 7e5ba2dcc16994d3: 어떤 이유로 파드의 상태를 가져올 수 없었음을 의미하며, 보통 파드의 호스트와 통신하는 중에 발생한 오류 때문이다.
  d6315bb36fb0bc95: '사용 중단: 2015년 이후로 설정되지 않는다(74da3b14b0c0f658b3bb8d2def5094686d0e9095).'
io.k8s.api.core.v1.PodStatus/podIP:
- 55954187e361429f: 파드에 할당된 podIP 주소이다.
  447ebf8248c3eb56: 적어도 클러스터 안에서는 라우팅할 수 있다.
  89960d8e4dc1c44b: 아직 할당되지 않았으면 비어 있다.
io.k8s.api.core.v1.PodStatus/podIPs:
- 2cd784a0a4980766: podIPs는 파드에 할당된 IP 주소를 담는다.
  ff6fd2a554152c2e: 이 필드를 지정하면 0번째 항목은 podIP 필드와 일치해야 한다.
  ae91d004e787c184: 파드에는 IPv4와 IPv6 각각에 대해 최대 1개의 값을 할당할 수 있다.
  f53f17e5af9895bf: 아직 할당된 IP가 없으면 이 목록은 비어 있다.
io.k8s.api.core.v1.PodStatus/qosClass:
- 25295eefb26fe124: '리소스 요구 사항에 따라 파드에 지정된 서비스 품질(QOS) 분류이다. 사용 가능한 QOS 클래스는 PodQOSClass 타입을 참고한다. 자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#quality-of-service-classes'
- 91ac7f57a9f6f5ae: BestEffort QoS 클래스이다.
- 1a3525407647ef83: Burstable QoS 클래스이다.
- adcb020043aef1e1: Guaranteed QoS 클래스이다.
io.k8s.api.core.v1.PodStatus/reason:
- 2ffa009b0a644942: 파드가 이 상태에 있는 이유를 자세히 나타내는 간단한 CamelCase 메시지이다.
  63cdd898e13d4ed2: '예: ''Evicted'''
io.k8s.api.core.v1.PodStatus/resize:
- 6e78608ee0297911: '파드의 컨테이너에 대해 의도한 리소스 크기 조정의 상태이다. 대기 중인 리소스 크기 조정이 없으면 비어 있다. 컨테이너 리소스가 변경되면 이 값은 자동으로 "Proposed"로 설정된다. 사용 중단: 크기 조정 상태는 두 파드 컨디션 PodResizePending과 PodResizeInProgress로 옮겨졌다. PodResizePending은 명세의 크기는 조정되었지만 Kubelet이 아직 리소스를 할당하지 않은 상태를 추적한다. PodResizeInProgress는 진행 중인 크기 조정을 추적하며, 할당된 리소스 != 확인된 리소스인 경우에는 항상 존재해야 한다.'
io.k8s.api.core.v1.PodStatus/resources:
- 941c76d1fd7838cd: Resources는 PodSpec.Resources에 파드 수준 요청이나 한도가 설정된 경우 파드 수준에서 적용된 컴퓨트 리소스 요청과 한도를 나타낸다.
io.k8s.api.core.v1.PodStatus/startTime:
- 0a08b63de8349ea4: Kubelet이 오브젝트를 확인한 RFC 3339 형식의 날짜와 시각이다.
  f08eddc9363778a4: Kubelet이 파드의 컨테이너 이미지를 가져오기(pull) 전의 시점이다.
io.k8s.api.core.v1.PodTemplate:
- b78d02b96cba8c6c: PodTemplate은 미리 정의된 파드의 복사본을 생성하기 위한 템플릿을 설명한다.
io.k8s.api.core.v1.PodTemplate/template:
- e78cc120543273a3: Template은 이 파드 템플릿으로 생성될 파드를 정의한다.
  47aa4498d18476e6: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.PodTemplateList/items:
- 73ef36497f0ad8d6: 파드 템플릿의 목록이다.
io.k8s.api.core.v1.PodTemplateSpec:
- 348987b9bb95f99c: PodTemplateSpec은 템플릿으로 생성될 때 파드가 가져야 하는 데이터를 설명한다.
io.k8s.api.core.v1.PodTemplateSpec/metadata:
- 8db8c6ab47dfa9a3: 표준 오브젝트 메타데이터이다.
  87b0b1ffd3f26d02: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.core.v1.PortStatus:
- 304709e60b9be6b4: PortStatus는 서비스 포트의 오류 상태를 나타낸다.
io.k8s.api.core.v1.PortStatus/error:
- af12ad343d941b38: 'Error는 서비스 포트의 문제를 기록하기 위한 것이다. 오류의 형식은 다음 규칙을 따라야 한다:'
io.k8s.api.core.v1.PortStatus/port:
- f7a5cb59301e1ebb: Port는 여기에 상태가 기록되는 서비스 포트의 포트 번호이다.
io.k8s.api.core.v1.PortStatus/protocol:
- 7fcd34bce94102b6: Protocol은 여기에 상태가 기록되는 서비스 포트의 프로토콜이다. 지원되는 값은 "TCP", "UDP", "SCTP"이다.
io.k8s.api.core.v1.PortworxVolumeSource:
- 4619c12bc28e90aa: PortworxVolumeSource는 Portworx 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.PortworxVolumeSource/fsType:
- 73e1ba80dd641811: 'fSType은 마운트할 파일시스템 유형을 나타낸다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs". 지정하지 않으면 암시적으로 "ext4"로 추론된다.'
io.k8s.api.core.v1.PortworxVolumeSource/volumeID:
- f077ebee2d0e586f: volumeID는 Portworx 볼륨을 고유하게 식별한다.
io.k8s.api.core.v1.PreferredSchedulingTerm:
- edbae0831608c9b5: 비어 있는 선호 스케줄링 조건은 암시적 가중치 0으로 모든 오브젝트와 일치한다(즉, 아무 효과가 없다).
  33e14fde42f1a902: null인 선호 스케줄링 조건은 어떤 오브젝트와도 일치하지 않는다(즉, 역시 아무 효과가 없다).
io.k8s.api.core.v1.PreferredSchedulingTerm/preference:
- 83f06a3662969df3: 해당 가중치와 연결된 노드 셀렉터 조건이다.
io.k8s.api.core.v1.PreferredSchedulingTerm/weight:
- df8d18763bbd03cf: 해당 nodeSelectorTerm과 일치할 때 부여되는 가중치이며, 범위는 1-100이다.
io.k8s.api.core.v1.Probe:
- 76064b62aa3b0cfa: Probe는 컨테이너가 살아 있는지 또는 트래픽을 받을 준비가 되었는지 판단하기 위해 컨테이너에 수행할 헬스 체크를 설명한다.
io.k8s.api.core.v1.Probe/exec:
- a6eb6c07b0880d80: Exec은 컨테이너에서 실행할 명령을 지정한다.
io.k8s.api.core.v1.Probe/failureThreshold:
- afacea784a613684: 프로브가 성공한 후 실패한 것으로 간주되기 위한 최소 연속 실패 횟수이다.
  612b28b1f12bdfda: 기본값은 3이다.
  7566fa9d9dcd87de: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/grpc:
- 84bbf1fdfb183687: GRPC는 GRPC HealthCheckRequest를 지정한다.
io.k8s.api.core.v1.Probe/httpGet:
- 7f6df0b973fdd7e2: HTTPGet은 수행할 HTTP GET 요청을 지정한다.
io.k8s.api.core.v1.Probe/initialDelaySeconds:
- cf99a012507f8ad0: 컨테이너가 시작된 후 활성 프로브가 시작되기까지의 시간(초)이다.
  72ef0f38ac03d602: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Probe/periodSeconds:
- eca4b334cb7af542: 프로브를 수행하는 주기(초)이다.
  1fd513125078100b: 기본값은 10초이다.
  2294dba5ec662c81: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/successThreshold:
- f24e1778a88943a7: 프로브가 실패한 후 성공한 것으로 간주되기 위한 최소 연속 성공 횟수이다.
  ecd5af8638eb45e3: 기본값은 1이다.
  15ca75a61577d2ce: 활성 프로브와 스타트업 프로브에서는 1이어야 한다.
  f96097ba62f35707: 최솟값은 1이다.
io.k8s.api.core.v1.Probe/tcpSocket:
- de730f1dda99eeb6: TCPSocket은 TCP 포트에 대한 연결을 지정한다.
io.k8s.api.core.v1.Probe/terminationGracePeriodSeconds:
- 2ab4423fd7447ab8: 프로브가 실패했을 때 파드가 정상(graceful) 종료하는 데 필요한 기간(초)이며 선택 사항이다.
  d776e402723aab2f: 유예 기간은 파드에서 실행 중인 프로세스에 종료 시그널을 보낸 뒤부터 kill 시그널로 프로세스를 강제 중지할 때까지의 기간(초)이다.
  33f5a80949b336d1: 이 값은 프로세스의 예상 정리 시간보다 길게 설정한다.
  da37b7d61cbfaec9: 이 값이 nil이면 파드의 terminationGracePeriodSeconds가 사용된다.
  3d0b2ff2c63e1c32: 그렇지 않으면 이 값이 파드 명세에서 제공한 값을 대체한다.
  e67477dc1d90001f: 값은 음이 아닌 정수여야 한다.
  a5b217639e3d5fa0: 값 0은 kill 시그널로 즉시 중지함을 나타낸다(종료 절차를 수행할 기회가 없다).
  415acf74363af726: 베타 필드이며 ProbeTerminationGracePeriod 기능 게이트를 활성화해야 한다.
  e72015b1810cf505: 최솟값은 1이다.
  95d04bfda41f721a: 설정하지 않으면 spec.terminationGracePeriodSeconds가 사용된다.
io.k8s.api.core.v1.Probe/timeoutSeconds:
- 858ca68aba4c7e2b: 프로브가 타임아웃되기까지의 시간(초)이다.
  a79b3eb4433609da: 기본값은 1초이다.
  f6fa596747fc628f: 최솟값은 1이다.
  95e9dd18dd114252: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.ProjectedVolumeSource:
- e07d7384fbb3273a: 프로젝티드 볼륨 소스를 나타낸다.
io.k8s.api.core.v1.ProjectedVolumeSource/defaultMode:
- 2ec19eac52a13332: defaultMode는 생성되는 파일의 권한을 기본적으로 설정하는 데 사용하는 모드 비트이다.
  a93e314db1753635: 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다.
  fcdd52d12a4cd407: YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다.
  a4cfaa8cf2783510: 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다.
  8ee5914bbad6dcb8: fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.ProjectedVolumeSource/sources:
- 89f9b14317146279: sources는 볼륨 프로젝션의 목록이다.
  813cbe03be510e48: 이 목록의 각 항목은 소스 하나를 처리한다.
io.k8s.api.core.v1.QuobyteVolumeSource:
- c8fea3b7936c687f: 파드의 수명 동안 유지되는 Quobyte 마운트를 나타낸다.
  e527dd0aaa01ddc3: Quobyte 볼륨은 소유권 관리나 SELinux 레이블 재지정을 지원하지 않는다.
io.k8s.api.core.v1.QuobyteVolumeSource/group:
- 83b0fca1fb225289: 볼륨 접근을 매핑할 그룹이다. 기본값은 그룹 없음이다.
io.k8s.api.core.v1.QuobyteVolumeSource/readOnly:
- b91cde54415d0a92: 여기의 readOnly는 Quobyte 볼륨이 읽기 전용 권한으로 마운트되도록 강제한다.
  4c08a2caaf2ae820: 기본값은 false이다.
io.k8s.api.core.v1.QuobyteVolumeSource/registry:
- 84cd06bd592d66c5: registry는 볼륨의 중앙 레지스트리 역할을 하는 하나 또는 여러 개의 Quobyte 레지스트리 서비스를 나타내며, host:port 쌍의 문자열로 지정한다(항목이 여러 개이면 쉼표로 구분한다).
io.k8s.api.core.v1.QuobyteVolumeSource/tenant:
- 6d23d004c91bc3bb: 백엔드에서 주어진 Quobyte 볼륨을 소유하는 테넌트이다. 동적으로 프로비저닝된 Quobyte 볼륨에 사용되며, 값은 플러그인이 설정한다.
io.k8s.api.core.v1.QuobyteVolumeSource/user:
- c8ee1b83e4290cf9: 볼륨 접근을 매핑할 사용자이다. 기본값은 서비스 어카운트 사용자이다.
io.k8s.api.core.v1.QuobyteVolumeSource/volume:
- d99d856245f06ed3: volume은 이미 생성된 Quobyte 볼륨을 이름으로 참조하는 문자열이다.
io.k8s.api.core.v1.RBDPersistentVolumeSource:
- 0dd0bc5e71250d7e: 파드의 수명 동안 유지되는 Rados 블록 장치 마운트를 나타낸다.
  6dcdbea2a2c6c0c2: RBD 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.RBDPersistentVolumeSource/fsType:
- 0944e056fa171a99: fsType은 마운트하려는 볼륨의 파일시스템 유형이다.
  eae10966a0fdd1ad: '팁: 호스트 운영 체제가 해당 파일시스템 유형을 지원하는지 확인한다.'
  0a3c681d77e79b4e: '예: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: 지정하지 않으면 암시적으로 "ext4"로 추론된다.
  dd7990f447c5df7f: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#rbd'
io.k8s.api.core.v1.RBDPersistentVolumeSource/image:
- f9e754b5ce6235f4: image는 rados 이미지 이름이다.
  edd58b5fba553130: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/keyring:
- 4ed91545aaa843a9: keyring은 RBDUser의 키링 경로이다.
  8d0349fa286d5431: 기본값은 /etc/ceph/keyring이다.
  98d550f225339960: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/monitors:
- 607800530b8c8ac7: monitors는 Ceph 모니터의 모음이다.
  73530735c9723e63: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/pool:
- 61a937eaaf95b40b: pool은 rados 풀 이름이다.
  146c316e75a4ca36: 기본값은 rbd이다.
  afc4705bb20636a5: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: 여기의 readOnly는 VolumeMounts의 ReadOnly 설정을 강제한다.
  026725429f210c34: 기본값은 false이다.
  fa817245cca8f8e4: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/secretRef:
- 741e98709f40eb45: secretRef는 RBDUser의 인증 시크릿 이름이다.
  612b04fb4a91e507: 지정하면 keyring을 대체한다.
  7bf1ebbb414a0b2c: 기본값은 nil이다.
  1e8c20ca38ce7e3a: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/user:
- b4a93cf914c446a0: user는 rados 사용자 이름이다.
  407b12be960d20d4: 기본값은 admin이다.
  413ad0326fabcf87: '자세한 정보: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.ReplicationController:
- 4a6b0c829ef20576: ReplicationController는 레플리케이션 컨트롤러의 구성을 나타낸다.
io.k8s.api.core.v1.ReplicationController/metadata:
- 65504592a6392801: ReplicationController의 레이블이 비어 있으면 기본값은 레플리케이션 컨트롤러가 관리하는 파드의 레이블과 같다.
io.k8s.api.core.v1.ReplicationController/spec:
- b9d8346edf3aa94e: Spec은 레플리케이션 컨트롤러의 의도한 동작에 대한 명세를 정의한다.
  e524e4a1fd72d1d8: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationController/status:
- e196b4ae7d4692a0: Status는 가장 최근에 관측된 레플리케이션 컨트롤러의 상태이다.
  9a9b01666f86dbc6: 이 데이터는 일정 시간만큼 최신 상태보다 뒤처질 수 있다.
  c579573157747bc6: 시스템이 채운다.
  b1e84bde89c9e6ed: 읽기 전용이다.
  0f73b200b30e4e2a: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationControllerCondition:
- 9938d0f204cb4388: ReplicationControllerCondition은 특정 시점의 레플리케이션 컨트롤러 상태를 설명한다.
io.k8s.api.core.v1.ReplicationControllerCondition/type:
- 2a924f1dc4bab5ca: 레플리케이션 컨트롤러 컨디션의 유형이다.
io.k8s.api.core.v1.ReplicationControllerList:
- d490b37062120d39: ReplicationControllerList는 레플리케이션 컨트롤러의 모음이다.
io.k8s.api.core.v1.ReplicationControllerList/items:
- 0f9a066c7a944c52: 레플리케이션 컨트롤러의 목록이다.
  7653028290f38d97: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec:
- c658eea618638dcc: ReplicationControllerSpec은 레플리케이션 컨트롤러의 명세이다.
io.k8s.api.core.v1.ReplicationControllerSpec/replicas:
- 9a97dad2433012eb: Replicas는 의도한 레플리카의 수이다.
  d6fbe7a9a91f58ab: 명시적인 0과 지정하지 않은 경우를 구분하기 위한 포인터이다.
  803e3563aa8dbf11: 기본값은 1이다.
  176b9a7ef41c5fc4: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec/selector:
- f72aac2083de912a: Selector는 Replicas 수와 일치해야 하는 파드에 대한 레이블 쿼리이다.
  051d354574bff5f1: Selector가 비어 있으면 기본값은 파드 템플릿에 있는 레이블이다.
  a4713092a0179206: 이 레플리케이션 컨트롤러의 제어 대상이 되려면 일치해야 하는 레이블 키와 값이며, 비어 있으면 기본값은 파드 템플릿의 레이블이다.
  d42082a2d33257e7: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.core.v1.ReplicationControllerSpec/template:
- fa64d7727a966e2a: Template은 레플리카 부족이 감지되면 생성될 파드를 설명하는 오브젝트이다.
  ab101a7ed5a8fb6e: TemplateRef보다 우선한다.
  d065ce31c6b89c5a: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
  4634fedc6cebd35c: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.core.v1.ReplicationControllerStatus:
- 06c6390dfc77a559: ReplicationControllerStatus는 레플리케이션 컨트롤러의 현재 상태를 나타낸다.
io.k8s.api.core.v1.ReplicationControllerStatus/availableReplicas:
- a142dc534f007044: 이 레플리케이션 컨트롤러에서 사용 가능한(minReadySeconds 이상 준비된 상태인) 레플리카의 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/conditions:
- 4ab86c870342b5e6: 레플리케이션 컨트롤러의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.core.v1.ReplicationControllerStatus/fullyLabeledReplicas:
- 82a474070072f741: 레플리케이션 컨트롤러의 파드 템플릿 레이블과 일치하는 레이블을 가진 파드의 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/observedGeneration:
- bfc2e9d5bd6cc9e5: ObservedGeneration은 가장 최근에 관측된 레플리케이션 컨트롤러의 세대를 반영한다.
io.k8s.api.core.v1.ReplicationControllerStatus/readyReplicas:
- d6c7949552a92960: 이 레플리케이션 컨트롤러에서 준비된 레플리카의 수이다.
io.k8s.api.core.v1.ReplicationControllerStatus/replicas:
- 7d883cd14bc4fbb0: Replicas는 가장 최근에 관측된 레플리카의 수이다.
  cf3776087814c32a: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ResourceClaim:
- f4aa80b0b01cbdd2: ResourceClaim은 PodSpec.ResourceClaims의 항목 하나를 참조한다.
io.k8s.api.core.v1.ResourceClaim/name:
- 3a9ad1a9b57277ae: Name은 이 필드가 사용되는 파드의 pod.spec.resourceClaims에 있는 항목 하나의 이름과 일치해야 한다.
  8c4b3c6ca89aa86d: 해당 리소스를 컨테이너 안에서 사용할 수 있게 한다.
io.k8s.api.core.v1.ResourceClaim/request:
- 16a84a16a59d72ec: Request는 참조한 클레임의 요청에 붙인 이름이다.
  db8ed4027c38fed1: 비어 있으면 클레임의 모든 것을 사용할 수 있게 되고, 그렇지 않으면 이 요청의 결과만 사용할 수 있게 된다.
io.k8s.api.core.v1.ResourceFieldSelector:
- ff2b281651176eb5: ResourceFieldSelector는 컨테이너 리소스(cpu, memory)와 그 출력 형식을 나타낸다.
io.k8s.api.core.v1.ResourceFieldSelector/containerName:
- fa00138fb23220bc: '컨테이너 이름: 볼륨에는 필수이고 환경 변수에는 선택 사항이다.'
io.k8s.api.core.v1.ResourceFieldSelector/divisor:
- 54caf03b89ebf2b0: 노출되는 리소스의 출력 형식을 지정하며 기본값은 "1"이다.
io.k8s.api.core.v1.ResourceFieldSelector/resource:
- 51d33284ccd231b4: '필수: 선택할 리소스이다.'
io.k8s.api.core.v1.ResourceHealth:
- fc6d83cbdbcb7b5f: ResourceHealth는 리소스의 헬스 상태를 나타낸다.
  845cd2b673b122b1: 최신 장치 헬스 정보를 담는다.
  b3153da2b2bad90b: KEP https://kep.k8s.io/4680 제안의 일부이다.
io.k8s.api.core.v1.ResourceHealth/health:
- b6d04e76ab99605b: 리소스의 헬스 상태이다.
  628b178ea35844aa: '다음 중 하나일 수 있다:'
- c345741e2c787823: 'Healthy: 정상적으로 동작한다.'
- f22c0e58fd44442a: 'Unhealthy: 비정상으로 보고되었다.'
  048a6a93b65518ba: 현재는 일시적인 문제와 영구적인 문제를 구분하는 메커니즘이 없으므로 일시적인 헬스 문제로 간주한다.
- 41c5d4719d79bad9: 'Unknown: 상태를 판단할 수 없다.'
  e51457a31676b979: 예를 들어 장치 플러그인의 등록이 해제된 후 다시 등록되지 않은 경우이다.
- 97c94cf72754994b: 앞으로 PermanentlyUnhealthy 상태를 도입할 수도 있다.
io.k8s.api.core.v1.ResourceHealth/message:
- e2e6d15d525a2acf: 'Message는 Health에 대해 사람이 읽을 수 있는 맥락을 제공한다(예: "ECC error count exceeded threshold").'
  60b19a0d597a3490: 이 필드는 ResourceHealthStatusMessage가 활성화되어 있고 DRA 플러그인이 메시지를 반환하면 kubelet이 채우며, 그렇지 않으면 null이다.
io.k8s.api.core.v1.ResourceHealth/resourceID:
- 9903abf92ee45763: ResourceID는 리소스의 고유 식별자이다.
  e5e13c2af6a2d6f1: 자세한 내용은 ResourceID 타입을 참고한다.
io.k8s.api.core.v1.ResourceQuota:
- 87151ed3275390b3: ResourceQuota는 네임스페이스별로 적용되는 총량 쿼터 제한을 설정한다.
io.k8s.api.core.v1.ResourceQuota/spec:
- fc277c12a1af71e0: Spec은 의도한 쿼터를 정의한다.
  e069f256f6723463: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuota/status:
- ba926c4e438cc6df: Status는 실제로 적용되는 쿼터와 그 현재 사용량을 정의한다.
  6699bef918f17b7e: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuotaList/items:
- 3771ab29ae0e7da8: Items는 ResourceQuota 오브젝트의 목록이다.
  42fee5f3ed0dc751: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec:
- 648162b7dcf54348: ResourceQuotaSpec은 쿼터에 적용할 의도한 하드 한도를 정의한다.
io.k8s.api.core.v1.ResourceQuotaSpec/hard:
- ddc78dc0420a424e: hard는 이름이 지정된 각 리소스에 대해 의도한 하드 한도의 집합이다.
  9d802ff9ba63dcb3: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec/scopeSelector:
- 608a9d1a9d431dce: scopeSelector도 scopes처럼 쿼터가 추적하는 각 오브젝트와 일치해야 하는 필터의 모음이지만, ScopeSelectorOperator와 가능한 값을 조합하여 표현한다.
  0c8117a7fee841c8: 리소스가 일치하려면 scopes와 scopeSelector(명세에 지정한 경우)가 모두 일치해야 한다.
io.k8s.api.core.v1.ResourceQuotaSpec/scopes:
- 54afb1102506baea: 쿼터가 추적하는 각 오브젝트와 일치해야 하는 필터의 모음이다.
  f92252f35416c2af: 지정하지 않으면 쿼터는 모든 오브젝트와 일치한다.
io.k8s.api.core.v1.ResourceQuotaStatus:
- ef90974a1e643280: ResourceQuotaStatus는 적용되는 하드 한도와 관측된 사용량을 정의한다.
io.k8s.api.core.v1.ResourceQuotaStatus/hard:
- e1c8be68099ddb6a: Hard는 이름이 지정된 각 리소스에 적용되는 하드 한도의 집합이다.
  3774b604e68c4b1a: '자세한 정보: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaStatus/used:
- 7e682da4e8213518: Used는 네임스페이스에서 현재 관측된 리소스의 총사용량이다.
io.k8s.api.core.v1.ResourceRequirements:
- 59e1b96a6e050fa6: ResourceRequirements는 컴퓨트 리소스 요구 사항을 설명한다.
io.k8s.api.core.v1.ResourceRequirements/claims:
- e1c444a23bb961f6: Claims는 spec.resourceClaims에 정의된 리소스 중 이 컨테이너가 사용하는 리소스의 이름을 나열한다.
- 16e193936536bdce: 이 필드는 DynamicResourceAllocation 기능 게이트에 의존한다.
- a5c6a5667f7fecf5: 이 필드는 변경할 수 없다.
  4aa8ef6b6dc4da41: 컨테이너에만 설정할 수 있다.
io.k8s.api.core.v1.ResourceStatus:
- f0484f1506646a4b: ResourceStatus는 파드에 할당된 단일 리소스의 상태를 나타낸다.
io.k8s.api.core.v1.ResourceStatus/name:
- dee870968d1591ea: 리소스의 이름이다.
  5c79c848d83c6202: 파드 안에서 고유해야 하며, DRA 리소스가 아닌 경우 파드 명세의 리소스 중 하나와 일치해야 한다.
  c582cdab05d3b89c: DRA 리소스의 경우 값은 "claim:<claim_name>/<request>"여야 한다.
  842b7b0d26d0a23f: 이 상태가 컨테이너에 대해 보고될 때 "claim_name"과 "request"는 이 컨테이너의 클레임 중 하나와 일치해야 한다.
io.k8s.api.core.v1.ResourceStatus/resources:
- d4621cb2b173c089: 고유한 리소스의 헬스 상태 목록이다.
  5343975da3d66b5e: 목록의 각 요소는 고유한 리소스 ID와 그 헬스 상태를 담는다.
  4b722c365d1ff0ff: 최소한 파드의 수명 동안 리소스 ID는 노드에서 파드에 할당된 리소스를 고유하게 식별해야 한다.
  bec959c59d8e9e89: 같은 노드의 다른 파드가 같은 리소스 ID로 상태를 보고하면, 그 리소스는 두 파드가 공유하는 동일한 리소스여야 한다.
  20a2c8f11a2f911b: 여러 사용 사례에서의 구체적인 형식은 ResourceID 타입 정의를 참고한다.
io.k8s.api.core.v1.SELinuxOptions:
- b6929b90f7c94d6e: SELinuxOptions는 컨테이너에 적용할 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/level:
- 0bb8b19a1731beec: Level은 컨테이너에 적용되는 SELinux 수준 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/role:
- 1e8e7eba2e80de7e: Role은 컨테이너에 적용되는 SELinux 롤 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/type:
- 23e0bf2690d1d879: Type은 컨테이너에 적용되는 SELinux 유형 레이블이다.
io.k8s.api.core.v1.SELinuxOptions/user:
- 3a773bb883eac384: User는 컨테이너에 적용되는 SELinux 사용자 레이블이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource:
- 72668f751f1c773d: ScaleIOPersistentVolumeSource는 퍼시스턴트 ScaleIO 볼륨을 나타낸다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/fsType:
- 5f065d7cefa3d6a3: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 기본값은 "xfs"이다.'
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/gateway:
- 1df4a09b19a16083: gateway는 ScaleIO API 게이트웨이의 호스트 주소이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/protectionDomain:
- ae704f987b25e683: protectionDomain은 구성된 스토리지의 ScaleIO 보호 도메인 이름이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/secretRef:
- 53c57981a28eaa2c: secretRef는 ScaleIO 사용자와 그 밖의 민감한 정보를 위한 시크릿을 참조한다.
  af400553aa5c707e: 지정하지 않으면 로그인 작업이 실패한다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/sslEnabled:
- 4c473b70c59e9faa: sslEnabled는 게이트웨이와의 SSL 통신을 활성화/비활성화하는 플래그이며 기본값은 false이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storageMode:
- 7e4a792befbf2edc: storageMode는 볼륨의 스토리지가 ThickProvisioned여야 하는지 ThinProvisioned여야 하는지를 나타낸다.
  debd1e97c9351403: 기본값은 ThinProvisioned이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storagePool:
- 5925054dffe773da: storagePool은 보호 도메인과 연결된 ScaleIO 스토리지 풀이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/system:
- 67f3262ac4ca9579: system은 ScaleIO에 구성된 스토리지 시스템의 이름이다.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/volumeName:
- 17c9dde08fb3bf56: volumeName은 ScaleIO 시스템에 이미 생성되어 있고 이 볼륨 소스와 연결된 볼륨의 이름이다.
io.k8s.api.core.v1.ScaleIOVolumeSource:
- fa57a32dff39500c: ScaleIOVolumeSource는 퍼시스턴트 ScaleIO 볼륨을 나타낸다.
io.k8s.api.core.v1.ScaleIOVolumeSource/sslEnabled:
- 32914d255b3a2ddf: sslEnabled는 게이트웨이와의 SSL 통신을 활성화/비활성화하는 플래그이며 기본값은 false이다.
io.k8s.api.core.v1.ScopeSelector:
- 8bb7f331c4dd1ab7: 범위 셀렉터는 범위 지정 리소스 셀렉터 요구 사항이 나타내는 셀렉터를 AND로 결합한 것을 나타낸다.
io.k8s.api.core.v1.ScopeSelector/matchExpressions:
- 3f44c476e7d11224: 리소스의 범위를 기준으로 하는 범위 셀렉터 요구 사항의 목록이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement:
- edb658d3f41c0942: 범위 지정 리소스 셀렉터 요구 사항은 값, 범위 이름, 그리고 범위 이름과 값의 관계를 정하는 연산자를 담은 셀렉터이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/operator:
- e689021c537a87b8: 범위와 값 집합의 관계를 나타낸다.
  4b8a726b60ed105c: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/scopeName:
- 4e12f8dafc44acbf: 셀렉터가 적용되는 범위의 이름이다.
- 97d8f02b7f65090a: 서비스 품질이 최선의 노력(best effort)인 모든 파드 오브젝트와 일치한다.
- e89656d02a61b93e: 네임스페이스 간 파드 (안티-)어피니티가 명시된 모든 파드 오브젝트와 일치한다.
- a4ca03a953871865: 서비스 품질이 최선의 노력(best effort)이 아닌 모든 파드 오브젝트와 일치한다.
- 61e246f7d01db7ae: spec.activeDeadlineSeconds가 nil인 모든 파드 오브젝트와 일치한다.
- db0ddd6ecaa2a89c: 우선순위 클래스가 명시된 모든 파드 오브젝트와 일치한다.
- 86ba8fa7deb36d7f: spec.activeDeadlineSeconds >=0인 모든 파드 오브젝트와 일치한다.
- ddc73c74769397ab: 볼륨 속성 클래스가 명시된 모든 PVC 오브젝트와 일치한다.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/values:
- bf4a6c9940133773: 문자열 값의 배열이다.
  804c3b367ee9d22a: 연산자가 In 또는 NotIn이면 values 배열은 비어 있지 않아야 한다.
  ba57b134dcd93510: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  4cf807f0cfeac238: 이 배열은 전략적 병합 패치 중에 교체된다.
io.k8s.api.core.v1.SeccompProfile:
- 5e974103efa8e0e7: SeccompProfile은 파드/컨테이너의 seccomp 프로파일 설정을 정의한다.
  f9f719ffdde05d3f: 프로파일 소스는 하나만 설정할 수 있다.
io.k8s.api.core.v1.SeccompProfile/localhostProfile:
- 15e684980091db15: localhostProfile은 노드의 파일에 정의된 프로파일을 사용해야 함을 나타낸다.
  aec7b4775dda1fd7: 프로파일이 동작하려면 노드에 미리 구성되어 있어야 한다.
  6d74a35ef280f98a: kubelet에 구성된 seccomp 프로파일 위치를 기준으로 하위로 내려가는 상대 경로여야 한다.
  ab6e340625bb767c: type이 "Localhost"이면 설정해야 한다.
  66940e5aa81f774e: 그 밖의 유형에는 절대 설정해서는 안 된다.
io.k8s.api.core.v1.SeccompProfile/type:
- aa01fd915b96591c: type은 적용할 seccomp 프로파일의 종류를 나타낸다.
  7a2819fa530c45b8: '유효한 옵션은 다음과 같다:'
- 8d63d182590bec40: Localhost - 노드의 파일에 정의된 프로파일을 사용해야 한다.
  6286437b7a3ff815: RuntimeDefault - 컨테이너 런타임의 기본 프로파일을 사용해야 한다.
  d7d6f255122866f1: Unconfined - 어떤 프로파일도 적용하지 않아야 한다.
- f2edbcfeba924354: 노드의 파일에 정의된 프로파일을 사용해야 함을 나타낸다.
  641463ad3252ed5a: 파일의 위치는 <kubelet-root-dir>/seccomp 기준의 상대 경로이다.
- a48b99dc9b0c807c: 컨테이너 런타임의 기본 seccomp 프로파일을 나타낸다.
- eb127341621aef0f: 어떤 seccomp 프로파일도 적용되지 않음(unconfined라고도 함)을 나타낸다.
- 8d63d182590bec40: Localhost - 노드의 파일에 정의된 프로파일을 사용해야 한다.
- a6cdb69adaf8894d: RuntimeDefault - 컨테이너 런타임의 기본 프로파일을 사용해야 한다.
- b0ca15b0c5655497: Unconfined - 어떤 프로파일도 적용하지 않아야 한다.
io.k8s.api.core.v1.Secret:
- d3e72aa04eb7dff8: 시크릿은 특정 유형의 시크릿 데이터를 담는다.
  203759181867eac3: Data 필드에 있는 값의 총 바이트 수는 MaxSecretSize 바이트 미만이어야 한다.
io.k8s.api.core.v1.Secret/data:
- 7791ac6cfc3eabc3: Data는 시크릿 데이터를 담는다.
  1e31b3444bb414b4: 각 키는 영숫자, '-', '_' 또는 '.'으로 구성되어야 한다.
  bec272367e518908: 시크릿 데이터의 직렬화된 형식은 base64로 인코딩된 문자열이며, 여기에 담긴 임의의(문자열이 아닐 수도 있는) 데이터 값을 나타낸다.
  0668b1457476c767: https://tools.ietf.org/html/rfc4648#section-4 문서에 설명되어 있다.
io.k8s.api.core.v1.Secret/immutable:
- 5f460315b507d3d8: Immutable을 true로 설정하면 시크릿에 저장된 데이터를 업데이트할 수 없도록 보장한다(오브젝트 메타데이터만 수정할 수 있다).
  d24c0d62db272dd9: true로 설정하지 않으면 필드를 언제든지 수정할 수 있다.
  e2f72dd33979e5c9: 기본값은 nil이다.
io.k8s.api.core.v1.Secret/stringData:
- f5eaf1f417692e60: stringData를 사용하면 바이너리가 아닌 시크릿 데이터를 문자열 형식으로 지정할 수 있다.
  c16c343d02c42fd3: 편의를 위해 쓰기 전용 입력 필드로 제공된다.
  bc295cb5eba9a841: 쓰기 시 모든 키와 값이 data 필드에 병합되며, 기존 값이 있으면 덮어쓴다.
  0e7e781865257acd: API에서 읽을 때 stringData 필드는 전혀 출력되지 않는다.
io.k8s.api.core.v1.Secret/type:
- 5305740653f42ca1: 시크릿 데이터를 프로그램으로 쉽게 처리할 수 있도록 하는 데 사용된다.
  5f780911b5baff62: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
io.k8s.api.core.v1.SecretEnvSource:
- 08e6a1f3df16a16b: SecretEnvSource는 환경 변수를 채우는 데 사용할 시크릿을 선택한다.
- f45829d06576546d: 대상 시크릿의 Data 필드 내용은 키-값 쌍을 환경 변수로 나타낸다.
io.k8s.api.core.v1.SecretEnvSource/optional:
- 791690e78302d06f: 시크릿이 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.SecretKeySelector:
- d75956b05270b055: SecretKeySelector는 시크릿의 키를 선택한다.
io.k8s.api.core.v1.SecretKeySelector/key:
- 11e6e50b9b8ac7f8: 선택할 시크릿의 키이다.
  477ecb78c7f510e6: 유효한 시크릿 키여야 한다.
io.k8s.api.core.v1.SecretKeySelector/optional:
- 6e61d5dc41241bda: 시크릿 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.SecretList/items:
- 65743ba09d1a1d0b: Items는 시크릿 오브젝트의 목록이다.
  404fce52ee15de46: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.SecretProjection:
- ae65cec65a625ea9: 시크릿을 프로젝티드 볼륨으로 변환한다.
- 84693bfe99b05ab3: 대상 시크릿의 Data 필드 내용은 Data 필드의 키를 파일 이름으로 하는 파일로 프로젝티드 볼륨에 나타난다.
  037e4e6d1aa2d79e: 참고로 기본 모드가 없다는 점을 제외하면 시크릿 볼륨 소스와 동일하다.
io.k8s.api.core.v1.SecretProjection/items:
- d2b6ce1de5d2de1c: items를 지정하지 않으면 참조한 시크릿의 Data 필드에 있는 각 키-값 쌍이 키를 이름으로, 값을 내용으로 하는 파일로 볼륨에 프로젝션된다.
  d85430b27afab385: 지정하면 나열한 키는 지정한 경로에 프로젝션되고, 나열하지 않은 키는 나타나지 않는다.
  447cf058c3f143f0: 시크릿에 없는 키를 지정하면, 선택 사항으로 표시되어 있지 않은 한 볼륨 설정에서 오류가 발생한다.
  3fa439dd027741a9: 경로는 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.SecretProjection/optional:
- 0a77ef6b7a769f05: optional 필드는 시크릿 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.SecretReference:
- eac01c2f0a6e2ae1: SecretReference는 시크릿 참조를 나타낸다.
  dd9398f1f168a712: 어느 네임스페이스에 있는 시크릿이든 가져오기에 충분한 정보를 담는다.
io.k8s.api.core.v1.SecretReference/name:
- 892f6bf4bee49b30: name은 시크릿 리소스를 참조하기 위한 이름으로, 네임스페이스 안에서 고유하다.
io.k8s.api.core.v1.SecretReference/namespace:
- b0f1c0397b780b0e: namespace는 그 안에서 시크릿 이름이 고유해야 하는 공간을 정의한다.
io.k8s.api.core.v1.SecretVolumeSource:
- 6be014e4c68df438: 시크릿을 볼륨으로 변환한다.
- a44012a692e871e5: 대상 시크릿의 Data 필드 내용은 Data 필드의 키를 파일 이름으로 하는 파일로 볼륨에 나타난다.
  9f78f1b99e13bb51: 시크릿 볼륨은 소유권 관리와 SELinux 레이블 재지정을 지원한다.
io.k8s.api.core.v1.SecretVolumeSource/defaultMode:
- dc815891a92a732d: defaultMode는 선택 사항이다. 생성되는 파일의 권한을 기본적으로 설정하는 데 사용하는 모드 비트이다. 0000에서 0777 사이의 8진수 값이거나 0에서 511 사이의 10진수 값이어야 한다. YAML은 8진수 값과 10진수 값을 모두 허용하지만, JSON에서는 모드 비트에 10진수 값을 사용해야 한다. 기본값은 0644이다. 경로 안의 디렉터리는 이 설정의 영향을 받지 않는다. fsGroup처럼 파일 모드에 영향을 주는 다른 옵션과 충돌할 수 있으며, 그 결과 다른 모드 비트가 설정될 수 있다.
io.k8s.api.core.v1.SecretVolumeSource/items:
- 43a48fdc3280592d: items를 지정하지 않으면 참조한 시크릿의 Data 필드에 있는 각 키-값 쌍이 키를 이름으로, 값을 내용으로 하는 파일로 볼륨에 프로젝션된다.
  3d044700b51cf775: 지정하면 나열한 키는 지정한 경로에 프로젝션되고, 나열하지 않은 키는 나타나지 않는다.
  d7f469f0eae30990: 시크릿에 없는 키를 지정하면, 선택 사항으로 표시되어 있지 않은 한 볼륨 설정에서 오류가 발생한다.
  1b00e424160454b7: 경로는 상대 경로여야 하며 '..' 경로를 포함하거나 '..'으로 시작할 수 없다.
io.k8s.api.core.v1.SecretVolumeSource/optional:
- 2b3930208a2a3fa8: optional 필드는 시크릿 또는 그 키가 정의되어 있어야 하는지 여부를 지정한다.
io.k8s.api.core.v1.SecretVolumeSource/secretName:
- 86f2fbd7fe7ac204: secretName은 파드의 네임스페이스에 있는 시크릿 중 사용할 시크릿의 이름이다.
  0b45c220829cd7ab: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.SecurityContext:
- 8ce0f94a2bb9901f: SecurityContext는 컨테이너에 적용될 보안 구성을 담는다.
  dc44d2b01f153bf2: 일부 필드는 SecurityContext와 PodSecurityContext에 모두 있다.
  000ca643c6fd07e6: 둘 다 설정하면 SecurityContext의 값이 우선한다.
io.k8s.api.core.v1.SecurityContext/allowPrivilegeEscalation:
- 265dfc01559cbe2d: AllowPrivilegeEscalation은 프로세스가 부모 프로세스보다 더 많은 특권을 얻을 수 있는지를 제어한다.
  f49dcd077d77753b: 이 불리언 값은 컨테이너 프로세스에 no_new_privs 플래그를 설정할지를 직접 제어한다.
  d67c1c49c1a69d53: '컨테이너가 다음에 해당하면 AllowPrivilegeEscalation은 항상 true이다:'
- ca0d405e37d68468: 특권(Privileged) 모드로 실행되는 경우
- f4054dd83ec93a55: CAP_SYS_ADMIN을 가진 경우
- 43d1a0d615f89193: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/appArmorProfile:
- 8c6c3b9f90e5d0f1: appArmorProfile은 이 컨테이너가 사용할 AppArmor 옵션이다.
  e8782d4a8f552536: 설정하면 이 프로파일이 파드의 appArmorProfile을 대체한다.
  9c1d81a2051244df: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/capabilities:
- a40eebb980b30b3d: 컨테이너를 실행할 때 추가/제거할 기능(capability)이다.
  4e0067546024ae71: 기본값은 컨테이너 런타임이 부여하는 기본 기능 집합이다.
  9dba5a59fe25187c: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/privileged:
- 28949734e7deb2da: 컨테이너를 특권 모드로 실행한다.
  512ec5357363a7b3: 특권 컨테이너의 프로세스는 사실상 호스트의 root와 동등하다.
  0ae26c52e91ca1a6: 기본값은 false이다.
  e5875975ebbab993: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/procMount:
- 293b1cdfde3ee389: procMount는 컨테이너에 사용할 proc 마운트의 유형을 나타낸다.
  3d3191b7f1cd5e7d: 기본값은 Default이며, 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  0e2587f67f18eb2d: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
- 545aa0b83c267cba: /proc의 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  226af818e383d25f: 대부분의 컨테이너 런타임은 특수 장치나 정보가 실수로 노출되는 보안 문제를 방지하기 위해 /proc의 특정 경로를 마스킹한다.
- 98062af4835b4b37: 컨테이너 런타임의 기본 마스킹 동작을 우회하고, 컨테이너에 새로 생성된 /proc이 수정 없이 그대로 유지되도록 보장한다.
- 293b1cdfde3ee389: procMount는 컨테이너에 사용할 proc 마운트의 유형을 나타낸다.
  3d3191b7f1cd5e7d: 기본값은 Default이며, 읽기 전용 경로와 마스킹된 경로에 컨테이너 런타임의 기본값을 사용한다.
  4ab26008cc1ef29f: ProcMountType 기능 플래그를 활성화해야 한다.
  10cfeb8fe0dbc523: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/readOnlyRootFilesystem:
- e74dfbd130a4ec31: 이 컨테이너의 루트 파일시스템이 읽기 전용인지 여부이다.
  7c714581dbde87da: 기본값은 false이다.
  bc71102dbe44608f: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/runAsGroup:
- 1fb092e4f2a335dd: 컨테이너 프로세스의 엔트리포인트를 실행할 GID이다.
  9ce0435c00617de8: 설정하지 않으면 런타임 기본값을 사용한다.
  e1d31bf28d389978: PodSecurityContext에도 설정할 수 있다.
  c33ff48ab52213b7: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  f5271116c48b3808: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/runAsNonRoot:
- ae53d9d874378ef2: 컨테이너가 root가 아닌 사용자로 실행되어야 함을 나타낸다.
  4c055a0bc480c7be: true이면 Kubelet은 런타임에 이미지를 검증하여 UID 0(root)으로 실행되지 않는지 확인하고, 그렇게 실행된다면 컨테이너 시작을 실패 처리한다.
  9d8d6e2a2fd42a89: 설정하지 않거나 false이면 이러한 검증을 수행하지 않는다.
  07f1108bed059d7e: PodSecurityContext에도 설정할 수 있다.
  23045cf4ccb4ef95: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.SecurityContext/runAsUser:
- 9be6aa465b306262: 컨테이너 프로세스의 엔트리포인트를 실행할 UID이다.
  9e3b5fa734944521: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  6eb5bd2afbaf5a93: PodSecurityContext에도 설정할 수 있다.
  6bfe8ffd0690602c: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  7e17297777b6a804: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/seLinuxOptions:
- 255821282d9b6404: 컨테이너에 적용할 SELinux 컨텍스트이다.
  cd4ae0aff20449b5: 지정하지 않으면 컨테이너 런타임이 각 컨테이너에 임의의 SELinux 컨텍스트를 할당한다.
  25c58d626ad34b9a: PodSecurityContext에도 설정할 수 있다.
  b1738ca857260743: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  6419d427e80cac85: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/seccompProfile:
- 1bb2190657e848cb: 이 컨테이너가 사용할 seccomp 옵션이다.
  5dd97e2796603503: seccomp 옵션을 파드 수준과 컨테이너 수준에 모두 지정하면 컨테이너 옵션이 파드 옵션을 대체한다.
  dc56ddccf83ba215: 참고로 spec.os.name이 windows이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.SecurityContext/windowsOptions:
- f36f3d6b41b51bac: 모든 컨테이너에 적용되는 윈도우 전용 설정이다.
  4e27bb6604911b04: 지정하지 않으면 PodSecurityContext의 옵션이 사용된다.
  80c2107e24781102: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
  46040144e9c39549: 참고로 spec.os.name이 linux이면 이 필드를 설정할 수 없다.
io.k8s.api.core.v1.Service:
- 5e59107fcbf2bada: '서비스는 소프트웨어 서비스(예: mysql)에 이름을 붙여 추상화한 것으로, 프록시가 수신 대기하는 로컬 포트(예: 3306)와 프록시를 통해 전송된 요청에 어떤 파드가 응답할지 결정하는 셀렉터로 구성된다.'
io.k8s.api.core.v1.Service/spec:
- 76351352631526a5: Spec은 서비스의 동작을 정의한다.
  fc12bd2a0dd0e218: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Service/status:
- 5b40af3777771263: 가장 최근에 관측된 서비스의 상태이다.
  8fb8e8332ae9a64e: 시스템이 채운다.
  8d30620fe05c0429: 읽기 전용이다.
  83efee4e634873e9: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ServiceAccount:
- a2ab2be2065d02a4: 'ServiceAccount는 다음을 하나로 묶는다:'
- 3203b1c849cff54e: 사용자가 이해하고 경우에 따라 주변 시스템도 이해하는, 신원의 이름
- aaa7ad88120472a9: 인증하고 인가할 수 있는 보안 주체(principal)
- b1f1b7f745f85a89: 시크릿의 집합
io.k8s.api.core.v1.ServiceAccount/automountServiceAccountToken:
- c43ddf8922fa89df: AutomountServiceAccountToken은 이 서비스 어카운트로 실행되는 파드에 API 토큰을 자동으로 마운트해야 하는지 여부를 나타낸다.
  521b24ff87da434b: 파드 수준에서 대체할 수 있다.
io.k8s.api.core.v1.ServiceAccount/imagePullSecrets:
- 21c2ed646c6f9f75: ImagePullSecrets는 이 ServiceAccount를 참조하는 파드의 이미지를 가져올(pull) 때 사용할, 같은 네임스페이스의 시크릿에 대한 참조 목록이다.
  84a2a44234699e33: Secrets는 파드에 마운트할 수 있지만 ImagePullSecrets는 kubelet만 접근하므로, ImagePullSecrets는 Secrets와 구별된다.
  6393da1dc070eeba: '자세한 정보: https://kubernetes.io/docs/concepts/containers/images/#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.ServiceAccount/secrets:
- 5e847fe8886297ae: Secrets는 이 ServiceAccount로 실행되는 파드가 사용할 수 있는, 같은 네임스페이스의 시크릿 목록이다.
  220d83e4ef4176ee: 파드는 이 서비스 어카운트의 "kubernetes.io/enforce-mountable-secrets" 어노테이션이 "true"로 설정된 경우에만 이 목록으로 제한된다.
  5c1b29a48064b706: '"kubernetes.io/enforce-mountable-secrets" 어노테이션은 v1.32부터 사용 중단되었다.'
  d18e52d4b91ebbfa: 마운트된 시크릿에 대한 접근을 격리하려면 별도의 네임스페이스를 사용하는 것이 좋다.
  f9cde3602939b381: 자동 생성된 서비스 어카운트 토큰 시크릿을 파드 외부에서 사용할 목적으로 찾는 데 이 필드를 사용해서는 안 된다.
  2a72c646397fbf18: 대신 TokenRequest API로 토큰을 직접 요청하거나 서비스 어카운트 토큰 시크릿을 수동으로 생성할 수 있다.
  f50b151c27658f56: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.ServiceAccountList:
- 977cabe495a78fc4: ServiceAccountList는 ServiceAccount 오브젝트의 목록이다.
io.k8s.api.core.v1.ServiceAccountList/items:
- 9cc132d1a672857c: ServiceAccount의 목록이다.
  0795162d73eeb721: '자세한 정보: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.ServiceAccountTokenProjection:
- e7039290155ff826: ServiceAccountTokenProjection은 프로젝션된 서비스 어카운트 토큰 볼륨을 나타낸다.
  a31168e18612f3c7: 이 프로젝션을 사용하면 API(쿠버네티스 API 서버 또는 그 밖의 API)에 사용할 서비스 어카운트 토큰을 파드의 런타임 파일시스템에 넣을 수 있다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/audience:
- ff08941e2893151c: audience는 토큰의 의도된 대상(audience)이다.
  4220a719a6c58b12: 토큰의 수신자는 토큰의 대상에 지정된 식별자로 자신을 식별해야 하며, 그렇지 않으면 토큰을 거부해야 한다.
  f4973b396b4285eb: 대상의 기본값은 apiserver의 식별자이다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/expirationSeconds:
- 70254cef07986e13: expirationSeconds는 서비스 어카운트 토큰에 요청하는 유효 기간이다. 토큰의 만료가 가까워지면 kubelet 볼륨 플러그인이 서비스 어카운트 토큰을 미리 교체한다. kubelet은 토큰이 수명의 80퍼센트를 넘겼거나 발급된 지 24시간을 넘겼으면 토큰 교체를 시도하기 시작한다. 기본값은 1시간이며 10분 이상이어야 한다.
io.k8s.api.core.v1.ServiceAccountTokenProjection/path:
- 33060487feac0688: path는 토큰을 프로젝션할 파일의, 마운트 지점을 기준으로 한 상대 경로이다.
io.k8s.api.core.v1.ServiceList:
- ce3864f046f9d11a: ServiceList는 서비스의 목록을 담는다.
io.k8s.api.core.v1.ServiceList/items:
- 2f04324e8462f80b: 서비스의 목록이다.
io.k8s.api.core.v1.ServicePort:
- feb914e46ab944cd: ServicePort는 서비스의 포트에 대한 정보를 담는다.
io.k8s.api.core.v1.ServicePort/name:
- 6301da31b50c8975: 서비스 안에서 이 포트의 이름이다.
  a82bc47d26b7c63a: DNS_LABEL이어야 한다.
  cecfad5534c49582: ServiceSpec 안의 모든 포트는 고유한 이름을 가져야 한다.
  2e74ab6fffeaf6e7: 서비스의 엔드포인트를 고려할 때 이 값은 EndpointPort의 'name' 필드와 일치해야 한다.
  7991f7c902867fcd: 이 서비스에 ServicePort가 하나만 정의되어 있으면 선택 사항이다.
io.k8s.api.core.v1.ServicePort/nodePort:
- 3c59cc91de1e1e95: 유형이 NodePort 또는 LoadBalancer일 때 각 노드에서 이 서비스가 노출되는 포트이다.
  bd0596f0e39d3327: 보통 시스템이 할당한다.
  f94eff3fdc4c925f: 값을 지정했고, 그 값이 범위 안에 있으며, 사용 중이 아니면 그 값이 사용되고, 그렇지 않으면 작업이 실패한다.
  1cf57b19ac35dbac: 지정하지 않으면 이 서비스에 포트가 필요한 경우 포트가 할당된다.
  62db3c16ba2ed556: 이 필드가 필요하지 않은 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다.
  a0da6b461faa1001: '이 필드가 더 이상 필요하지 않도록 서비스를 업데이트하면(예: 유형을 NodePort에서 ClusterIP로 변경) 이 필드는 지워진다.'
  6ad2ccf368a100b7: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
io.k8s.api.core.v1.ServicePort/port:
- ffff4fe86393d4b0: 이 서비스가 노출할 포트이다.
io.k8s.api.core.v1.ServicePort/protocol:
- 25faf8a30124e990: 이 포트의 IP 프로토콜이다.
  58df839373977cb5: '"TCP", "UDP", "SCTP"를 지원한다.'
  475674cfcff332af: 기본값은 TCP이다.
io.k8s.api.core.v1.ServicePort/targetPort:
- e324193dcf0cc19c: 서비스가 대상으로 하는 파드에서 접근할 포트의 번호 또는 이름이다.
  e6da3850655cee54: 번호는 1에서 65535 사이여야 한다.
  50cf2a50c0cc7f72: 이름은 IANA_SVC_NAME이어야 한다.
  870f4f85287bf8a1: 문자열이면 대상 파드의 컨테이너 포트에서 그 이름이 지정된 포트를 조회한다.
  7d561ad34abc77df: 지정하지 않으면 'port' 필드의 값이 사용된다(항등 매핑).
  698ba0aeccb1334d: clusterIP=None인 서비스에서는 이 필드가 무시되며, 생략하거나 'port' 필드와 같게 설정해야 한다.
  75fce5534822c989: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
io.k8s.api.core.v1.ServiceSpec:
- f152b1653a57e4cd: ServiceSpec은 사용자가 서비스에 생성하는 속성을 설명한다.
io.k8s.api.core.v1.ServiceSpec/allocateLoadBalancerNodePorts:
- a793a23befaaea40: allocateLoadBalancerNodePorts는 LoadBalancer 유형의 서비스에 NodePort를 자동으로 할당할지를 정의한다.
  77e4f8db98c7ddab: 기본값은 "true"이다.
  355c570c8b9e5d5b: 클러스터의 로드 밸런서가 NodePort에 의존하지 않으면 "false"로 설정할 수 있다.
  69570c854f2f9945: 호출자가 (값을 지정하여) 특정 NodePort를 요청하면 그 요청은 이 필드와 관계없이 반영된다.
  e0e3ca2f660aac44: 이 필드는 LoadBalancer 유형의 서비스에만 설정할 수 있으며, 유형을 다른 유형으로 변경하면 지워진다.
io.k8s.api.core.v1.ServiceSpec/clusterIP:
- 0519725ddd575a11: 'clusterIP는 서비스의 IP 주소이며 보통 임의로 할당된다. 주소를 수동으로 지정했고, 그 주소가 (시스템 구성에 따른) 범위 안에 있으며, 사용 중이 아니면 서비스에 할당된다. 그렇지 않으면 서비스 생성이 실패한다. type 필드도 함께 ExternalName으로 변경하거나(이 경우 이 필드는 비어 있어야 한다) type 필드를 ExternalName에서 다른 값으로 변경하는 경우(이 경우 위에서 설명한 대로 이 필드를 선택적으로 지정할 수 있다)가 아니면 이 필드는 업데이트로 변경할 수 없다. 허용 값은 "None", 빈 문자열("") 또는 유효한 IP 주소이다. "None"으로 설정하면 "헤드리스 서비스"(가상 IP 없음)가 되며, 엔드포인트에 직접 연결하는 것을 선호하고 프록시가 필요하지 않을 때 유용하다. ClusterIP, NodePort, LoadBalancer 유형에만 적용된다. ExternalName 유형의 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다. 서비스를 ExternalName 유형으로 업데이트하면 이 필드는 지워진다. 자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/clusterIPs:
- 687346ee4d82e2b4: ClusterIPs는 이 서비스에 할당된 IP 주소의 목록이며 보통 임의로 할당된다. 주소를 수동으로 지정했고, 그 주소가 (시스템 구성에 따른) 범위 안에 있으며, 사용 중이 아니면 서비스에 할당된다. 그렇지 않으면 서비스 생성이 실패한다. type 필드도 함께 ExternalName으로 변경하거나(이 경우 이 필드는 비어 있어야 한다) type 필드를 ExternalName에서 다른 값으로 변경하는 경우(이 경우 위에서 설명한 대로 이 필드를 선택적으로 지정할 수 있다)가 아니면 이 필드는 업데이트로 변경할 수 없다. 허용 값은 "None", 빈 문자열("") 또는 유효한 IP 주소이다. "None"으로 설정하면 "헤드리스 서비스"(가상 IP 없음)가 되며, 엔드포인트에 직접 연결하는 것을 선호하고 프록시가 필요하지 않을 때 유용하다. ClusterIP, NodePort, LoadBalancer 유형에만 적용된다. ExternalName 유형의 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다. 서비스를 ExternalName 유형으로 업데이트하면 이 필드는 지워진다. 이 필드를 지정하지 않으면 clusterIP 필드의 값으로 초기화된다. 이 필드를 지정하면 클라이언트는 clusterIPs[0]과 clusterIP의 값이 같도록 해야 한다.
- b12e20a266d0b347: 이 필드는 항목을 최대 두 개(이중 스택 IP, 순서 무관) 담을 수 있다.
  581b893751c0edbc: 이 IP는 ipFamilies 필드의 값에 대응해야 한다.
  217a9f2c05bd0a46: clusterIPs와 ipFamilies는 모두 ipFamilyPolicy 필드의 통제를 받는다.
  5d9dd68c09b4451c: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/externalIPs:
- 0cc7b43918b6498c: externalIPs는 클러스터의 노드가 이 서비스의 트래픽을 추가로 받아들일 IP 주소의 목록이다.
  d891cf27d848c55e: 이 IP는 쿠버네티스가 관리하지 않는다.
  cbf8dc98b93a3f9f: 트래픽이 이 IP로 노드에 도달하도록 하는 것은 사용자의 책임이다.
  5f310a7b85437b62: 흔한 예는 쿠버네티스 시스템의 일부가 아닌 외부 로드 밸런서이다.
io.k8s.api.core.v1.ServiceSpec/externalName:
- 36b83dbadee0997d: 'externalName은 디스커버리 메커니즘이 이 서비스의 별칭으로 반환할 외부 참조이다(예: DNS CNAME 레코드).'
  982d5dd21203fc25: 프록시는 관여하지 않는다.
  b7562c048b574773: 소문자 RFC-1123 호스트네임(https://tools.ietf.org/html/rfc1123 참고)이어야 하며 `type`이 "ExternalName"이어야 한다.
io.k8s.api.core.v1.ServiceSpec/externalTrafficPolicy:
- 7962c6bed178c08d: externalTrafficPolicy는 노드가 서비스의 "외부에 노출되는" 주소(NodePort, ExternalIP, LoadBalancer IP) 중 하나로 받은 서비스 트래픽을 분배하는 방법을 설명한다.
  d33120acdadb81f8: '"Local"로 설정하면 프록시는 외부 로드 밸런서가 노드 간의 서비스 트래픽 분산을 담당한다고 가정하여 서비스를 구성하므로, 각 노드는 클라이언트 소스 IP를 마스커레이딩하지 않고 서비스의 노드 로컬 엔드포인트에만 트래픽을 전달한다.'
  9ae4a0a925e4d3d7: (엔드포인트가 없는 노드로 잘못 전송된 트래픽은 버려진다.)
  c1cdc63e10b9cebe: 기본값인 "Cluster"는 모든 엔드포인트로 균등하게 라우팅하는 표준 동작을 사용한다(토폴로지와 그 밖의 기능에 따라 달라질 수 있다).
  a0b90f88ccfc7fd1: 참고로 클러스터 내부에서 외부 IP나 LoadBalancer IP로 보낸 트래픽에는 항상 "Cluster" 의미 체계가 적용되지만, 클러스터 내부에서 NodePort로 보내는 클라이언트는 노드를 선택할 때 트래픽 정책을 고려해야 할 수 있다.
- ac16a7578ec06d36: 트래픽을 모든 엔드포인트로 라우팅한다.
- eb3ee7768315096f: 트래픽을 받은 노드와 같은 노드의 엔드포인트로만 라우팅하여 트래픽의 소스 IP를 보존한다(로컬 엔드포인트가 없으면 트래픽을 버린다).
io.k8s.api.core.v1.ServiceSpec/healthCheckNodePort:
- f3f9a2822815a439: healthCheckNodePort는 서비스의 헬스 체크 nodePort를 지정한다.
  1f0f05a5e1d7d182: type이 LoadBalancer로 설정되고 externalTrafficPolicy가 Local로 설정된 경우에만 적용된다.
  5e1eff877a9b7266: 값을 지정했고, 그 값이 범위 안에 있으며, 사용 중이 아니면 그 값이 사용된다.
  dc9c17e51a031d37: 지정하지 않으면 값이 자동으로 할당된다.
  7f457535ae166072: '외부 시스템(예: 로드 밸런서)은 이 포트를 사용하여 특정 노드에 이 서비스의 엔드포인트가 있는지 없는지 판단할 수 있다.'
  5da5b3dd8e437f72: 이 필드가 필요하지 않은 서비스를 생성할 때 이 필드를 지정하면 생성이 실패한다.
  8106cc2f201c11a0: '이 필드가 더 이상 필요하지 않도록 서비스를 업데이트하면(예: 유형 변경) 이 필드는 지워진다.'
  a1d255e3c28a94e0: 이 필드는 한번 설정하면 업데이트할 수 없다.
io.k8s.api.core.v1.ServiceSpec/internalTrafficPolicy:
- 5d49f1a2b75694cb: InternalTrafficPolicy는 노드가 ClusterIP로 받은 서비스 트래픽을 분배하는 방법을 설명한다.
  9023de63a31b29b5: '"Local"로 설정하면 프록시는 파드가 자신과 같은 노드에 있는 서비스 엔드포인트와만 통신하려 한다고 가정하며, 로컬 엔드포인트가 없으면 트래픽을 버린다.'
  e12b82a0ce8a2e09: 기본값인 "Cluster"는 모든 엔드포인트로 균등하게 라우팅하는 표준 동작을 사용한다(토폴로지와 그 밖의 기능에 따라 달라질 수 있다).
- 76a020ff70f9e7df: 클라이언트 파드와 같은 노드의 엔드포인트로만 트래픽을 라우팅한다(로컬 엔드포인트가 없으면 트래픽을 버린다).
io.k8s.api.core.v1.ServiceSpec/ipFamilies:
- cd2e060ee66a0a9b: 'IPFamilies는 이 서비스에 할당된 IP 패밀리(예: IPv4, IPv6)의 목록이다. 이 필드는 보통 클러스터 구성과 ipFamilyPolicy 필드에 따라 자동으로 할당된다. 이 필드를 수동으로 지정했고, 요청한 패밀리를 클러스터에서 사용할 수 있으며, ipFamilyPolicy가 허용하면 그 값이 사용된다. 그렇지 않으면 서비스 생성이 실패한다. 이 필드는 조건부로 변경 가능하다. 보조 IP 패밀리를 추가하거나 제거할 수는 있지만 서비스의 주 IP 패밀리를 변경할 수는 없다. 허용 값은 "IPv4"와 "IPv6"이다. 이 필드는 ClusterIP, NodePort, LoadBalancer 유형의 서비스에만 적용되며, "헤드리스" 서비스에도 적용된다. 서비스를 ExternalName 유형으로 업데이트하면 이 필드는 지워진다.'
- 577aefd348765fc0: 이 필드는 항목을 최대 두 개(이중 스택 패밀리, 순서 무관) 담을 수 있다.
  458d959cb632e654: clusterIPs 필드를 지정한 경우 이 패밀리는 그 필드의 값에 대응해야 한다.
  ea1c15b7d50f06d8: clusterIPs와 ipFamilies는 모두 ipFamilyPolicy 필드의 통제를 받는다.
io.k8s.api.core.v1.ServiceSpec/ipFamilies/items:
- b0ad8a2f4d06c5fa: IPFamily는 IP 패밀리(IPv4 또는 IPv6)를 나타낸다.
  ac965e27d990c2ef: '이 타입은 어떤 타입으로 표현된 IP의 패밀리를 나타내는 데 사용한다(예: service.spec.ipFamilies).'
io.k8s.api.core.v1.ServiceSpec/ipFamilyPolicy:
- 88bfa47e7308e507: IPFamilyPolicy는 이 서비스가 요청하거나 필수로 요구하는 이중 스택 여부를 나타낸다.
  37a5c2f7bb4da3c2: 값을 지정하지 않으면 이 필드는 SingleStack으로 설정된다.
  d8b357571c67d752: 서비스는 "SingleStack"(단일 IP 패밀리), "PreferDualStack"(이중 스택으로 구성된 클러스터에서는 IP 패밀리 두 개, 단일 스택 클러스터에서는 단일 IP 패밀리) 또는 "RequireDualStack"(이중 스택으로 구성된 클러스터에서는 IP 패밀리 두 개, 그렇지 않으면 실패)일 수 있다.
  d5dac7b2a4db9f96: ipFamilies 및 clusterIPs 필드는 이 필드의 값에 따라 달라진다.
  5357fd65ef9c8d85: 서비스를 ExternalName 유형으로 업데이트하면 이 필드는 지워진다.
- 57bec4adf430e4dc: 클러스터가 이중 스택으로 구성되어 있으면 이 서비스가 이중 스택을 선호함을 나타낸다.
  dd8f102b889a3461: 클러스터가 이중 스택으로 구성되어 있지 않으면 서비스에 단일 IPFamily가 할당된다.
  cd74521e0636b4f5: service.spec.ipFamilies에 IPFamily가 설정되어 있지 않으면 서비스에는 클러스터에 구성된 기본 IPFamily가 할당된다.
- c743650de89da95e: 이 서비스에 이중 스택이 필요함을 나타낸다.
  5127dc2473782045: 단일 스택 클러스터에서 IPFamilyPolicyRequireDualStack을 사용하면 검증 오류가 발생한다.
  257916a977f238f4: 이 서비스에 할당되는 IPFamilies(및 그 순서)는 service.spec.ipFamilies를 따른다.
  ca58e977dbf7a85f: service.spec.ipFamilies를 지정하지 않았으면 클러스터에 구성된 방식에 따라 할당된다.
  ee5c97c16b8132ce: service.spec.ipFamilies에 항목이 하나만 있으면 apiserver가 나머지 IPFamily를 추가한다.
- 0fd8bd3ddfcc6705: 이 서비스가 단일 IPFamily를 가져야 함을 나타낸다.
  8fdff3510a0291c5: 할당되는 IPFamily는 클러스터가 사용하는 기본 IPFamily 또는 service.spec.ipFamilies 필드에 지정된 값을 따른다.
io.k8s.api.core.v1.ServiceSpec/loadBalancerClass:
- 7a62b0b71d6a7ada: 'loadBalancerClass는 이 서비스가 속한 로드 밸런서 구현의 클래스이다. 지정하는 경우 이 필드의 값은 레이블 형식의 식별자여야 하며 접두사는 선택 사항이다(예: "internal-vip" 또는 "example.com/internal-vip"). 접두사가 없는 이름은 최종 사용자용으로 예약되어 있다. 이 필드는 서비스 유형이 ''LoadBalancer''일 때만 설정할 수 있다. 설정하지 않으면 기본 로드 밸런서 구현이 사용된다. 현재는 보통 클라우드 제공자 통합을 통해 이루어지지만, 어떤 기본 구현에도 적용되어야 한다. 설정하면 로드 밸런서 구현이 클래스가 일치하는 서비스를 감시하고 있다고 가정한다. 모든 기본 로드 밸런서 구현(예: 클라우드 제공자)은 이 필드를 설정한 서비스를 무시해야 한다. 이 필드는 서비스를 ''LoadBalancer'' 유형으로 생성하거나 업데이트할 때만 설정할 수 있다. 한번 설정하면 변경할 수 없다. 서비스를 ''LoadBalancer''가 아닌 유형으로 업데이트하면 이 필드는 지워진다.'
io.k8s.api.core.v1.ServiceSpec/loadBalancerIP:
- cb898781538e447e: 서비스 유형이 LoadBalancer인 경우에만 적용된다.
  0a3b37d3e607b436: 이 기능은 기반 클라우드 제공자가 로드 밸런서를 생성할 때 loadBalancerIP 지정을 지원하는지에 따라 달라진다.
  80dc5dd81a65da0d: 클라우드 제공자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
  297c42c1eb852495: '사용 중단: 이 필드는 명세가 불충분했으며 그 의미가 구현마다 다르다.'
  b127696cc06999e1: 이 필드를 사용하면 이식성이 없으며 이중 스택을 지원하지 않을 수 있다.
  cb8e7b8e52f48058: 구현별 어노테이션을 사용할 수 있으면 그 어노테이션을 사용하는 것이 좋다.
io.k8s.api.core.v1.ServiceSpec/loadBalancerSourceRanges:
- 42ab6d4799d171fa: 지정했고 플랫폼이 지원하면 클라우드 제공자의 로드 밸런서를 통과하는 트래픽이 지정한 클라이언트 IP로 제한된다.
  fe954f0be9d9e842: 클라우드 제공자가 이 기능을 지원하지 않으면 이 필드는 무시된다.
  5383f38d7cf85872: '자세한 정보: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
io.k8s.api.core.v1.ServiceSpec/ports:
- 2ef46a9d2de969fe: 이 서비스가 노출하는 포트의 목록이다.
  edf41eda296f5dac: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/publishNotReadyAddresses:
- 3dfd4de3abecc33d: publishNotReadyAddresses는 이 서비스의 엔드포인트를 다루는 모든 에이전트가 준비됨/준비되지 않음에 관한 모든 표시를 무시해야 함을 나타낸다.
  a3ec3c14184c41db: 이 필드를 설정하는 주된 사용 사례는 StatefulSet의 헤드리스 서비스가 피어 디스커버리를 위해 파드의 SRV DNS 레코드를 전파하는 것이다.
  0378856588968781: 서비스의 Endpoints 및 EndpointSlice 리소스를 생성하는 쿠버네티스 컨트롤러는 이 필드를, 파드 자체가 준비되지 않았더라도 모든 엔드포인트를 "준비된" 것으로 간주한다는 의미로 해석한다.
  fe92b9989f7ab1ab: 쿠버네티스가 생성한 엔드포인트만 Endpoints 또는 EndpointSlice 리소스를 통해 사용하는 에이전트는 이 동작을 안전하게 가정할 수 있다.
io.k8s.api.core.v1.ServiceSpec/selector:
- 1f8319b9fa6fa97c: 레이블 키와 값이 이 셀렉터와 일치하는 파드로 서비스 트래픽을 라우팅한다.
  a6aea176f45cdae5: 비어 있거나 없으면 서비스의 엔드포인트를 관리하는 외부 프로세스가 있다고 가정하며, 쿠버네티스는 그 엔드포인트를 수정하지 않는다.
  ad2c2b480841a633: ClusterIP, NodePort, LoadBalancer 유형에만 적용된다.
  fa49e2f7240d5167: 유형이 ExternalName이면 무시된다.
  5732c468f45e78fd: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/'
io.k8s.api.core.v1.ServiceSpec/sessionAffinity:
- 4a823934d843b043: '"ClientIP"와 "None"을 지원한다.'
  63c6fb160bd00253: 세션 어피니티를 유지하는 데 사용된다.
  d11c25bcf8237663: 클라이언트 IP 기반 세션 어피니티를 활성화한다.
  2b0197ff116b434e: ClientIP 또는 None이어야 한다.
  636dddaecb556a53: 기본값은 None이다.
  0229115f5b398e03: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- 4e6b1228800ade30: 클라이언트 IP 기반이다.
- ada211e789019997: 세션 어피니티가 없다.
io.k8s.api.core.v1.ServiceSpec/sessionAffinityConfig:
- 95060812fde26c69: sessionAffinityConfig는 세션 어피니티의 구성을 담는다.
io.k8s.api.core.v1.ServiceSpec/trafficDistribution:
- ea0171ba69ecaf7a: TrafficDistribution은 서비스 엔드포인트로 트래픽을 분배하는 방식에 대한 선호를 표현하는 방법을 제공한다.
  b2b7b1d8f1431437: 구현은 이 필드를 힌트로 사용할 수 있지만 엄격한 준수를 보장할 필요는 없다.
  c553b6dba5ba7b62: 이 필드를 설정하지 않으면 구현은 자체 기본 라우팅 전략을 적용한다.
  352bbfd385d2be4d: '"PreferClose"로 설정하면 구현은 같은 영역(zone)에 있는 엔드포인트를 우선해야 한다.'
io.k8s.api.core.v1.ServiceSpec/type:
- dd527649fdd7731f: type은 서비스가 노출되는 방식을 결정한다.
  b1e570bf193bbb2f: 기본값은 ClusterIP이다.
  7b0eadfc4028a568: 유효한 옵션은 ExternalName, ClusterIP, NodePort, LoadBalancer이다.
  d2e2f0092706a0f9: '"ClusterIP"는 엔드포인트로 로드 밸런싱하기 위한 클러스터 내부 IP 주소를 할당한다.'
  cff99d714184e8b2: 엔드포인트는 셀렉터로 결정되며, 셀렉터를 지정하지 않으면 수동으로 만든 Endpoints 오브젝트나 EndpointSlice 오브젝트로 결정된다.
  a8d0fb66e5a45869: clusterIP가 "None"이면 가상 IP가 할당되지 않으며, 엔드포인트는 가상 IP가 아닌 엔드포인트 집합으로 게시된다.
  2222d29bbb778202: '"NodePort"는 ClusterIP를 기반으로 하며, clusterIP와 같은 엔드포인트로 라우팅하는 포트를 모든 노드에 할당한다.'
  6f34e30a6d623323: '"LoadBalancer"는 NodePort를 기반으로 하며, (현재 클라우드에서 지원하는 경우) clusterIP와 같은 엔드포인트로 라우팅하는 외부 로드 밸런서를 생성한다.'
  88aab0a00044f19c: '"ExternalName"은 이 서비스가 지정된 externalName의 별칭이 되게 한다.'
  74f75a99feeb9fc3: 다른 여러 필드는 ExternalName 서비스에 적용되지 않는다.
  19c397ddf80e313b: '자세한 정보: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types'
- d1bde177a0953f4a: 클러스터 내부에서만 클러스터 IP를 통해 서비스에 접근할 수 있음을 의미한다.
- 0b6b1aafb93c07e7: 서비스가 외부 이름에 대한 참조로만 구성되고 어떤 파드도 노출하거나 프록시하지 않음을 의미하며, 이 이름은 kubedns 또는 그에 상응하는 시스템이 CNAME 레코드로 반환한다.
- a409ef302d0b0268: '''NodePort'' 유형에 더해, (클라우드 제공자가 지원하는 경우) 서비스가 외부 로드 밸런서를 통해 노출됨을 의미한다.'
- 7d33167770e11723: '''ClusterIP'' 유형에 더해, 서비스가 모든 노드의 포트 하나에 노출됨을 의미한다.'
io.k8s.api.core.v1.ServiceStatus:
- 52ec13212941a63f: ServiceStatus는 서비스의 현재 상태를 나타낸다.
io.k8s.api.core.v1.ServiceStatus/conditions:
- f0d6643e56d4023e: 현재 서비스 상태이다.
io.k8s.api.core.v1.ServiceStatus/loadBalancer:
- 9ba55ea9ca9bb526: LoadBalancer는 로드 밸런서가 있는 경우 그 현재 상태를 담는다.
io.k8s.api.core.v1.SessionAffinityConfig:
- 03f9e7e033b40bed: SessionAffinityConfig는 세션 어피니티의 구성을 나타낸다.
io.k8s.api.core.v1.SessionAffinityConfig/clientIP:
- e45d79f5e2f87707: clientIP는 클라이언트 IP 기반 세션 어피니티의 구성을 담는다.
io.k8s.api.core.v1.SleepAction:
- 33fa3162268a9aea: SleepAction은 "sleep" 동작을 설명한다.
io.k8s.api.core.v1.SleepAction/seconds:
- 088eedaef7a5024c: Seconds는 대기(sleep)할 시간(초)이다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource:
- 807c9693714b1a0b: StorageOS 퍼시스턴트볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/secretRef:
- d21efd61c6b39284: secretRef는 StorageOS API 자격 증명을 얻는 데 사용할 시크릿을 지정한다.
  e12401a65ecdbb60: 지정하지 않으면 기본값으로 시도한다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeName:
- 3faf7a9d37a586d7: volumeName은 사람이 읽을 수 있는 StorageOS 볼륨 이름이다.
  7c0c2e89c5912a85: 볼륨 이름은 네임스페이스 안에서만 고유하다.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeNamespace:
- fba3f0d25805b153: volumeNamespace는 StorageOS 안에서 볼륨의 범위를 지정한다.
  ed63367105effd31: 네임스페이스를 지정하지 않으면 파드의 네임스페이스가 사용된다.
  b07afa90eb5e6ef0: 이를 통해 쿠버네티스의 이름 범위 지정을 StorageOS 안에 그대로 반영하여 더 긴밀하게 통합할 수 있다.
  fb4c20049c5ba8df: 기본 동작을 대체하려면 VolumeName을 임의의 이름으로 설정한다.
  9d83c004c0cbee42: StorageOS 안에서 네임스페이스를 사용하지 않는다면 "default"로 설정한다.
  0becffa7b8614300: StorageOS 안에 아직 존재하지 않는 네임스페이스는 생성된다.
io.k8s.api.core.v1.Sysctl:
- ce38fa2dd1c29422: Sysctl은 설정할 커널 파라미터를 정의한다.
io.k8s.api.core.v1.Sysctl/name:
- 35bb9012913332c8: 설정할 속성의 이름이다.
io.k8s.api.core.v1.Sysctl/value:
- 9aa9b796d6d31704: 설정할 속성의 값이다.
io.k8s.api.core.v1.TCPSocketAction:
- 5a3b6dc51a6ea88c: TCPSocketAction은 소켓 열기에 기반한 동작을 설명한다.
io.k8s.api.core.v1.TCPSocketAction/host:
- 3b34823825fdcada: '선택 사항: 연결할 호스트 이름이며 기본값은 파드 IP이다.'
io.k8s.api.core.v1.TCPSocketAction/port:
- 27f54ed0070c16b6: 컨테이너에서 접근할 포트의 번호 또는 이름이다.
  b4508019a94f5850: 번호는 1에서 65535 사이여야 한다.
  23ea7533590cd7ba: 이름은 IANA_SVC_NAME이어야 한다.
io.k8s.api.core.v1.Taint:
- 22b21d1312203cae: 이 테인트가 연결된 노드는 테인트를 허용하지 않는 모든 파드에 "effect"로 지정된 효과를 미친다.
io.k8s.api.core.v1.Taint/effect:
- 4850b174b713d88c: 필수이다.
  7176499709ba513f: 테인트를 허용하지 않는 파드에 테인트가 미치는 효과이다.
  c78ccf49e83da45e: 유효한 효과는 NoSchedule, PreferNoSchedule, NoExecute이다.
- 7d5b2ab4a4d367b8: 이미 실행 중인 파드 중 테인트를 허용하지 않는 파드를 모두 축출한다.
  4eb7de98aeb2912f: 현재는 NodeController가 적용한다.
- 525e93c0849840b6: 새 파드가 테인트를 허용하지 않는 한 노드에 스케줄링되지 못하게 하지만, 스케줄러를 거치지 않고 Kubelet에 제출된 모든 파드는 시작할 수 있고 이미 실행 중인 모든 파드는 계속 실행할 수 있다.
  ba94392a2cdac1d9: 스케줄러가 적용한다.
- b49c67c921c8aa1d: TaintEffectNoSchedule과 비슷하지만, 새 파드가 노드에 스케줄링되는 것을 완전히 금지하는 대신 스케줄러가 새 파드를 그 노드에 스케줄링하지 않으려고 시도한다.
  da83f9e0e0415efa: 스케줄러가 적용한다.
io.k8s.api.core.v1.Taint/key:
- 4850b174b713d88c: 필수이다.
  e93508662ff3bb32: 노드에 적용할 테인트 키이다.
io.k8s.api.core.v1.Taint/timeAdded:
- 013a59f252871e72: TimeAdded는 테인트가 추가된 시각을 나타낸다.
io.k8s.api.core.v1.Taint/value:
- 394365d6f0dd54fa: 테인트 키에 대응하는 테인트 값이다.
io.k8s.api.core.v1.Toleration:
- dd538424a4c9ba0d: 이 톨러레이션이 연결된 파드는 일치 연산자 <operator>로 비교했을 때 세 값 <key,value,effect>와 일치하는 모든 테인트를 허용한다.
io.k8s.api.core.v1.Toleration/effect:
- c8f32cf4878d9ae9: Effect는 일치 대상인 테인트 효과를 나타낸다.
  af81b7a138fbe6df: 비어 있으면 모든 테인트 효과와 일치함을 의미한다.
  ce50a2f124877e21: 지정하는 경우 허용 값은 NoSchedule, PreferNoSchedule, NoExecute이다.
io.k8s.api.core.v1.Toleration/key:
- 320ed4e1ab80438e: Key는 톨러레이션이 적용되는 테인트 키이다.
  97f20e111ae34b8b: 비어 있으면 모든 테인트 키와 일치함을 의미한다.
  ef352861dc0466d6: 키가 비어 있으면 operator는 Exists여야 하며, 이 조합은 모든 값 및 모든 키와 일치함을 의미한다.
io.k8s.api.core.v1.Toleration/operator:
- 28009f179f9a3aac: Operator는 키와 값의 관계를 나타낸다.
  f03452ce21697187: 유효한 연산자는 Exists, Equal, Lt, Gt이다.
  d90237863ba259ce: 기본값은 Equal이다.
  79e6c7ca4b728609: Exists는 값에 대한 와일드카드와 같으므로, 파드가 특정 범주의 모든 테인트를 허용할 수 있다.
  1d3404fd3bbd274f: Lt와 Gt는 숫자 비교를 수행한다(TaintTolerationComparisonOperators 기능 게이트를 활성화해야 한다).
io.k8s.api.core.v1.Toleration/tolerationSeconds:
- d28d85eba27396a0: TolerationSeconds는 톨러레이션(효과가 NoExecute여야 하며, 그렇지 않으면 이 필드는 무시된다)이 테인트를 허용하는 기간을 나타낸다.
  1a6fbe098347d9b0: 기본적으로 설정되어 있지 않으며, 이는 테인트를 영구히 허용함(축출하지 않음)을 의미한다.
  f8ce50ec4357dfca: 시스템은 0과 음수 값을 0(즉시 축출)으로 취급한다.
io.k8s.api.core.v1.Toleration/value:
- 117c55692c9b8618: Value는 톨러레이션의 일치 대상인 테인트 값이다.
  3c888ad5521bbe55: 연산자가 Exists이면 값은 비어 있어야 하며, 그렇지 않으면 일반 문자열이다.
io.k8s.api.core.v1.TopologySpreadConstraint:
- b5a68024b27240fd: TopologySpreadConstraint는 일치하는 파드를 주어진 토폴로지에 분배하는 방법을 지정한다.
io.k8s.api.core.v1.TopologySpreadConstraint/labelSelector:
- b2fbac82398411aa: LabelSelector는 일치하는 파드를 찾는 데 사용된다.
  91797eba8eb7bbcc: 이 레이블 셀렉터와 일치하는 파드를 세어 해당 토폴로지 도메인의 파드 수를 결정한다.
io.k8s.api.core.v1.TopologySpreadConstraint/matchLabelKeys:
- 4d9aa33c7ed3a09a: MatchLabelKeys는 분배 계산의 대상이 될 파드를 선택하기 위한 파드 레이블 키의 집합이다.
  f6d17d4e765f4e89: 이 키로 새로 들어오는 파드의 레이블에서 값을 조회하고, 그 키-값 레이블을 labelSelector와 AND로 결합하여 새로 들어오는 파드의 분배 계산 대상이 될 기존 파드 그룹을 선택한다.
  b2748502f4b281da: 같은 키가 MatchLabelKeys와 LabelSelector에 모두 있어서는 안 된다.
  035ec86885e9ac84: LabelSelector를 설정하지 않으면 MatchLabelKeys를 설정할 수 없다.
  348da18f262b1080: 새로 들어오는 파드의 레이블에 없는 키는 무시된다.
  c8a2a7cc506b1762: null이거나 빈 목록이면 labelSelector와의 일치 여부만 확인함을 의미한다.
- ebb654e5f720fc6e: 베타 필드이며 MatchLabelKeysInPodTopologySpread 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.core.v1.TopologySpreadConstraint/maxSkew:
- c90a0a5e1cfca2de: MaxSkew는 파드가 불균등하게 분배될 수 있는 정도를 설명한다. `whenUnsatisfiable=DoNotSchedule`이면 대상 토폴로지에서 일치하는 파드의 수와 전역 최솟값 사이에 허용되는 최대 차이이다. 전역 최솟값은 적격 도메인에서 일치하는 파드 수의 최솟값이며, 적격 도메인의 수가 MinDomains보다 적으면 0이다. 예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 2/2/1로 분배되어 있다고 하자. 이 경우 전역 최솟값은 1이다. | zone1 | zone2 | zone3 | | P P | P P | P |
- 1bce2b9cb27e3892: MaxSkew가 1이면 새로 들어오는 파드는 zone3에만 스케줄링될 수 있으며 그 결과 2/2/2가 된다. zone1(zone2)에 스케줄링하면 zone1(zone2)의 ActualSkew(3-1)가 MaxSkew(1)를 위반하게 된다.
- fac446001ca2ebf9: MaxSkew가 2이면 새로 들어오는 파드는 어느 영역(zone)에나 스케줄링될 수 있다.
- 684662f535b7da11: '`whenUnsatisfiable=ScheduleAnyway`이면 이 값을 충족하는 토폴로지에 더 높은 우선권을 주는 데 사용된다.'
  33b5da9f0478138c: 필수 필드이다.
  f1a4bbe8d39c3561: 기본값은 1이며 0은 허용되지 않는다.
- 938ae72451c0b6ba: MaxSkew는 파드가 불균등하게 분배될 수 있는 정도를 설명한다. `whenUnsatisfiable=DoNotSchedule`이면 대상 토폴로지에서 일치하는 파드의 수와 전역 최솟값 사이에 허용되는 최대 차이이다. 전역 최솟값은 적격 도메인에서 일치하는 파드 수의 최솟값이며, 적격 도메인의 수가 MinDomains보다 적으면 0이다. 예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 2/2/1로 분배되어 있다고 하자. 이 경우 전역 최솟값은 1이다.
io.k8s.api.core.v1.TopologySpreadConstraint/minDomains:
- 748c5104c89d2ab5: MinDomains는 적격 도메인의 최소 개수를 나타낸다.
  d4b695a1d3155fec: 토폴로지 키가 일치하는 적격 도메인의 수가 minDomains보다 적으면 파드 토폴로지 분배는 "전역 최솟값"을 0으로 취급한 다음 편차(skew)를 계산한다.
  d0ae50a7041e168d: 그리고 토폴로지 키가 일치하는 적격 도메인의 수가 minDomains 이상이면 이 값은 스케줄링에 영향을 주지 않는다.
  260329905836350f: 따라서 적격 도메인의 수가 minDomains보다 적으면 스케줄러는 해당 도메인에 maxSkew개를 초과하는 파드를 스케줄링하지 않는다.
  f8a3f6f16ab96036: 값이 nil이면 제약 조건은 MinDomains가 1인 것처럼 동작한다.
  b9891e5e84ae943f: 허용 값은 0보다 큰 정수이다.
  970c1a92d1d0ed7f: 값이 nil이 아니면 WhenUnsatisfiable은 DoNotSchedule이어야 한다.
- 1b2a0ec999f088ba: '예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 2로, MinDomains가 5로 설정되어 있고 labelSelector가 같은 파드가 2/2/2로 분배되어 있다고 하자: | zone1 | zone2 | zone3 | | P P | P P | P P | 도메인의 수가 5(MinDomains)보다 적으므로 "전역 최솟값"은 0으로 취급된다.'
  8365c8ecaaffeb9d: 이 상황에서는 새 파드를 세 영역 중 어디에 스케줄링하더라도 계산된 편차(skew)가 3(3 - 0)이 되어 MaxSkew를 위반하므로, labelSelector가 같은 새 파드를 스케줄링할 수 없다.
- df8c0c3b473da0a0: '예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 2로, MinDomains가 5로 설정되어 있고 labelSelector가 같은 파드가 2/2/2로 분배되어 있다고 하자:'
io.k8s.api.core.v1.TopologySpreadConstraint/nodeAffinityPolicy:
- 4f287b136afc9947: NodeAffinityPolicy는 파드 토폴로지 분배 편차(skew)를 계산할 때 파드의 nodeAffinity/nodeSelector를 어떻게 취급할지를 나타낸다.
  943fb46b1fd6b309: '옵션은 다음과 같다:'
- 0332bfa4d95f865e: 'Honor: nodeAffinity/nodeSelector와 일치하는 노드만 계산에 포함된다.'
- 00a0d867f6086fe6: 'Ignore: nodeAffinity/nodeSelector가 무시된다.'
  023919fd43421eb7: 모든 노드가 계산에 포함된다.
- 2e028b6a265e49a5: 이 값이 nil이면 Honor 정책과 동일하게 동작한다.
- 9a75ed5b18097302: 파드 토폴로지 분배 편차(skew)를 계산할 때 이 스케줄링 지시를 사용함을 의미한다.
- 6176acfc33d331b6: 파드 토폴로지 분배 편차(skew)를 계산할 때 이 스케줄링 지시를 무시함을 의미한다.
io.k8s.api.core.v1.TopologySpreadConstraint/nodeTaintsPolicy:
- 0068970d664b6669: NodeTaintsPolicy는 파드 토폴로지 분배 편차(skew)를 계산할 때 노드 테인트를 어떻게 취급할지를 나타낸다.
  868fd51759adb5db: '옵션은 다음과 같다:'
- 0402f21ebef66b56: 'Honor: 테인트가 없는 노드와, 테인트가 있지만 새로 들어오는 파드에 그에 대한 톨러레이션이 있는 노드가 포함된다.'
- 4747b1894aa9e341: 'Ignore: 노드 테인트가 무시된다.'
  72cab88f1c85e0a9: 모든 노드가 포함된다.
- 24d7ffb627b60f51: 이 값이 nil이면 Ignore 정책과 동일하게 동작한다.
io.k8s.api.core.v1.TopologySpreadConstraint/topologyKey:
- 6cc9f18b17df133c: TopologyKey는 노드 레이블의 키이다.
  031d4d210b4ad2f7: 이 키의 레이블이 있고 그 값이 동일한 노드는 같은 토폴로지에 있는 것으로 간주된다.
  d5ca1f1bdb6d59c6: 각 <key, value>를 "버킷"으로 보고, 각 버킷에 파드를 균형 잡힌 수로 배치하려고 시도한다.
  c196349fd7f1635c: 도메인은 토폴로지의 특정 인스턴스로 정의한다.
  4692fa9a7da1921e: 또한 적격 도메인은 노드가 nodeAffinityPolicy와 nodeTaintsPolicy의 요구 사항을 충족하는 도메인으로 정의한다.
  98764a60341d6ee7: 예를 들어 TopologyKey가 "kubernetes.io/hostname"이면 각 노드가 그 토폴로지의 도메인이다.
  52ae24f7c2748c32: 그리고 TopologyKey가 "topology.kubernetes.io/zone"이면 각 영역(zone)이 그 토폴로지의 도메인이다.
  b58337d2839f2805: 필수 필드이다.
io.k8s.api.core.v1.TopologySpreadConstraint/whenUnsatisfiable:
- 82a0bc6217fcf7b7: WhenUnsatisfiable은 파드가 분배 제약 조건을 충족하지 않을 때 파드를 처리하는 방법을 나타낸다.
- df856334589ddd49: DoNotSchedule(기본값)은 스케줄러에 파드를 스케줄링하지 않도록 지시한다.
- 9c6584d0a63835ef: ScheduleAnyway는 스케줄러에 파드를 어느 위치에든 스케줄링하되, 편차(skew)를 줄이는 데 도움이 되는 토폴로지에 더 높은 우선권을 주도록 지시한다.
- 2e5da744987f2d01: 새로 들어오는 파드에 가능한 모든 노드 할당이 어느 한 토폴로지에서라도 "MaxSkew"를 위반하는 경우, 그리고 그 경우에만 제약 조건은 그 파드에 대해 "Unsatisfiable"(충족 불가)로 간주된다.
  8008e57d5f2091f7: '예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 3/1/1로 분배되어 있다고 하자: | zone1 | zone2 | zone3 | | P P P | P | P | WhenUnsatisfiable이 DoNotSchedule로 설정되어 있으면, zone2(zone3)의 ActualSkew(2-1)가 MaxSkew(1)를 충족하므로 새로 들어오는 파드는 zone2(zone3)에만 스케줄링될 수 있으며 그 결과 3/2/1(3/1/2)이 된다.'
  78b33329f60055fa: 다시 말해 클러스터는 여전히 불균형할 수 있지만, 스케줄러가 클러스터를 *더욱* 불균형하게 만들지는 않는다.
  1d358b6dce38deb4: 필수 필드이다.
- d4f438dff9c00d6b: 제약 조건이 충족되지 않으면 파드를 스케줄링하지 않도록 스케줄러에 지시한다.
- 1298b3af474589d0: 제약 조건이 충족되지 않더라도 파드를 스케줄링하도록 스케줄러에 지시한다.
- 2e5da744987f2d01: 새로 들어오는 파드에 가능한 모든 노드 할당이 어느 한 토폴로지에서라도 "MaxSkew"를 위반하는 경우, 그리고 그 경우에만 제약 조건은 그 파드에 대해 "Unsatisfiable"(충족 불가)로 간주된다.
  1c3516e77155aa2f: '예를 들어 영역(zone)이 3개인 클러스터에서 MaxSkew가 1로 설정되어 있고 labelSelector가 같은 파드가 3/1/1로 분배되어 있다고 하자:'
io.k8s.api.core.v1.TypedLocalObjectReference:
- ad99f83aad5df72b: TypedLocalObjectReference는 같은 네임스페이스 안에서 타입이 지정된 참조 대상 오브젝트를 찾기에 충분한 정보를 담는다.
io.k8s.api.core.v1.TypedObjectReference:
- 06d45d7b878c78cc: TypedObjectReference는 타입이 지정된 참조 대상 오브젝트를 찾기에 충분한 정보를 담는다.
io.k8s.api.core.v1.TypedObjectReference/apiGroup:
- 63c837f52aaa2eb2: APIGroup은 참조되는 리소스의 그룹이다.
  574c203eb68dd224: APIGroup을 지정하지 않으면 지정한 Kind는 코어 API 그룹에 있어야 한다.
  f281e24a841bd849: 그 밖의 모든 서드파티 타입에는 APIGroup이 필수이다.
io.k8s.api.core.v1.TypedObjectReference/namespace:
- 608f97a460289d3e: Namespace는 참조되는 리소스의 네임스페이스이다. 참고로 네임스페이스를 지정하면, 그 네임스페이스의 소유자가 참조를 수락할 수 있도록 참조 대상 네임스페이스에 gateway.networking.k8s.io/ReferenceGrant 오브젝트가 있어야 한다. 자세한 내용은 ReferenceGrant 문서를 참고한다. (알파) 이 필드를 사용하려면 CrossNamespaceVolumeDataSource 기능 게이트를 활성화해야 한다.
io.k8s.api.core.v1.Volume:
- 6970128b075990c1: Volume은 파드의 어느 컨테이너에서나 접근할 수 있는, 파드 내의 이름이 지정된 볼륨을 나타낸다.
io.k8s.api.core.v1.Volume/configMap:
- 6d76f01092be1f49: configMap은 이 볼륨을 채워야 하는 configMap을 나타낸다.
io.k8s.api.core.v1.Volume/csi:
- 32112d5f69f4c9dd: csi(Container Storage Interface)는 특정 외부 CSI 드라이버가 처리하는 임시 스토리지를 나타낸다.
io.k8s.api.core.v1.Volume/downwardAPI:
- 3aa95e06665b0787: downwardAPI는 이 볼륨을 채워야 하는, 파드에 대한 다운워드 API를 나타낸다.
io.k8s.api.core.v1.Volume/emptyDir:
- 0f54d2e2981b1ff6: emptyDir은 파드와 수명을 같이하는 임시 디렉터리를 나타낸다.
  2e920014b62a88c8: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.Volume/ephemeral:
- 193eb6e4b20cb88b: ephemeral은 클러스터 스토리지 드라이버가 처리하는 볼륨을 나타낸다.
  e1a08e10bf133937: 볼륨의 라이프사이클은 볼륨을 정의한 파드에 묶여 있어, 볼륨은 파드가 시작되기 전에 생성되고 파드가 제거될 때 삭제된다.
- 1489254be146e6f9: '다음과 같은 경우에 사용한다: a) 파드가 실행되는 동안에만 볼륨이 필요하고, b) 스냅샷에서 복원하거나 용량을 추적하는 것과 같은 일반 볼륨의 기능이 필요하고, c) 스토리지 드라이버를 스토리지클래스로 지정하며, d) 스토리지 드라이버가 PersistentVolumeClaim을 통한 동적 볼륨 프로비저닝을 지원하는 경우(이 볼륨 유형과 PersistentVolumeClaim의 관계에 대한 자세한 내용은 EphemeralVolumeSource 참고).'
- 906b3e885d1e9336: 개별 파드의 라이프사이클보다 오래 유지되는 볼륨에는 PersistentVolumeClaim이나 벤더별 API 중 하나를 사용한다.
- b413a4f7fd956cb0: CSI 드라이버가 그런 용도로 만들어진 경우 경량 로컬 임시 볼륨에는 CSI를 사용한다. 자세한 내용은 드라이버의 문서를 참고한다.
- fc15beb336ca7c38: 파드는 두 유형의 임시 볼륨과 퍼시스턴트볼륨을 동시에 사용할 수 있다.
- 96d6247710ea3123: '다음과 같은 경우에 사용한다:'
- 2e0364d7b09bb0b7: 파드가 실행되는 동안에만 볼륨이 필요하고,
- 2f5db45b9cb74555: 스냅샷에서 복원하거나 용량을 추적하는 것과 같은 일반 볼륨의 기능이 필요하고,
- f914c14f021d9423: 스토리지 드라이버를 스토리지클래스로 지정하며,
- 4bbb99d25e0f84f9: 스토리지 드라이버가 PersistentVolumeClaim을 통한 동적 볼륨 프로비저닝을 지원하는 경우(이 볼륨 유형과 PersistentVolumeClaim의 관계에 대한 자세한 내용은 EphemeralVolumeSource 참고).
io.k8s.api.core.v1.Volume/flocker:
- 871f96109779bbb6: flocker는 kubelet의 호스트 머신에 연결된 Flocker 볼륨을 나타낸다.
  920ec7650e8165e7: Flocker 제어 서비스가 실행 중이어야 한다.
  0dfed0df15730e2c: '사용 중단: Flocker는 사용 중단되었으며 인트리(in-tree) flocker 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/gcePersistentDisk:
- 4e142a88a10983f4: gcePersistentDisk는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 GCE 디스크 리소스를 나타낸다.
  021bc24390db32cc: '사용 중단: GCEPersistentDisk는 사용 중단되었다.'
  d251594bdfb8906a: 인트리(in-tree) gcePersistentDisk 유형에 대한 모든 작업은 pd.csi.storage.gke.io CSI 드라이버로 리디렉션된다.
  d4bfd8da6323f46b: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.Volume/gitRepo:
- ed7bd324ce7814a3: gitRepo는 특정 리비전의 git 리포지터리를 나타낸다.
  8f94f8347d798d77: '사용 중단: GitRepo는 사용 중단되었다.'
  898efd53e23be3dc: 컨테이너에 git 리포지터리를 프로비저닝하려면 git으로 리포지터리를 복제하는 InitContainer에 EmptyDir을 마운트한 다음, 그 EmptyDir을 파드의 컨테이너에 마운트한다.
io.k8s.api.core.v1.Volume/glusterfs:
- bba4c7fab08fdde2: glusterfs는 파드와 수명을 같이하는 호스트의 Glusterfs 마운트를 나타낸다.
  0df9484e4f75d302: '사용 중단: Glusterfs는 사용 중단되었으며 인트리(in-tree) glusterfs 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/hostPath:
- 5977ee62cd580aed: hostPath는 컨테이너에 직접 노출되는, 호스트 머신에 이미 존재하는 파일이나 디렉터리를 나타낸다.
  3df54c07ff2b09ce: 일반적으로 호스트 머신을 볼 수 있도록 허용된 시스템 에이전트나 그 밖의 특권이 있는 대상에 사용된다.
  44a7a512e42c8560: 대부분의 컨테이너에는 필요하지 않다.
  e4347102f9e782e9: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.Volume/image:
- fb2d3a8e11ae1a1b: image는 kubelet의 호스트 머신에 가져와(pull) 마운트하는 OCI 오브젝트(컨테이너 이미지 또는 아티팩트)를 나타낸다.
  c69ff2c044677ce6: '볼륨은 지정한 PullPolicy 값에 따라 파드가 시작될 때 해석된다:'
- b22afa9d5284f6c8: 'Always: kubelet이 항상 참조 대상 가져오기(pull)를 시도한다.'
  cc7d6c4bd5f5f2b3: 가져오기에 실패하면 컨테이너 생성이 실패한다.
- 1431d54b64c3a403: 'Never: kubelet이 참조 대상 가져오기(pull)를 전혀 하지 않고 로컬 이미지나 아티팩트만 사용한다.'
  4b762db8063e28b2: 참조 대상이 없으면 컨테이너 생성이 실패한다.
- f6c3ca5afdc15a9b: 'IfNotPresent: 참조 대상이 아직 디스크에 없으면 kubelet이 가져오기(pull)를 수행한다.'
  82e372923ebf4aed: 참조 대상이 없고 가져오기에 실패하면 컨테이너 생성이 실패한다.
- cee3f8eca84d9283: 파드가 삭제되고 다시 생성되면 볼륨이 다시 해석되므로, 파드를 다시 생성하면 새 원격 콘텐츠를 사용할 수 있게 된다.
  4e23beb13739394f: 파드 시작 중에 이미지 해석이나 가져오기(pull)에 실패하면 컨테이너 시작이 차단되며 상당한 지연이 추가될 수 있다.
  b290a581c51276bd: 실패하면 일반적인 볼륨 백오프로 재시도되며 파드의 reason과 message에 보고된다.
  26002466d6f6bfe9: 이 볼륨으로 마운트할 수 있는 오브젝트의 유형은 호스트 머신의 컨테이너 런타임 구현이 정의하며, 최소한 컨테이너 image 필드가 지원하는 모든 유효한 유형을 포함해야 한다.
  ccbd1530e05354b7: OCI 오브젝트는 컨테이너 이미지와 같은 방식으로 매니페스트 레이어를 병합하여 단일 디렉터리(spec.containers[*].volumeMounts.mountPath)에 마운트된다.
  2fd23187662eeeef: 볼륨은 읽기 전용(ro)으로 마운트된다.
  da6ce168d4cc6797: 1.33 이전에는 컨테이너의 하위 경로 마운트(spec.containers[*].volumeMounts.subpath)가 지원되지 않는다.
  8b325f527f821320: spec.securityContext.fsGroupChangePolicy 필드는 이 볼륨 유형에 아무 효과가 없다.
- cee3f8eca84d9283: 파드가 삭제되고 다시 생성되면 볼륨이 다시 해석되므로, 파드를 다시 생성하면 새 원격 콘텐츠를 사용할 수 있게 된다.
  4e23beb13739394f: 파드 시작 중에 이미지 해석이나 가져오기(pull)에 실패하면 컨테이너 시작이 차단되며 상당한 지연이 추가될 수 있다.
  b290a581c51276bd: 실패하면 일반적인 볼륨 백오프로 재시도되며 파드의 reason과 message에 보고된다.
  26002466d6f6bfe9: 이 볼륨으로 마운트할 수 있는 오브젝트의 유형은 호스트 머신의 컨테이너 런타임 구현이 정의하며, 최소한 컨테이너 image 필드가 지원하는 모든 유효한 유형을 포함해야 한다.
  ccbd1530e05354b7: OCI 오브젝트는 컨테이너 이미지와 같은 방식으로 매니페스트 레이어를 병합하여 단일 디렉터리(spec.containers[*].volumeMounts.mountPath)에 마운트된다.
  41a920535363166c: 볼륨은 읽기 전용(ro)이면서 파일을 실행할 수 없도록(noexec) 마운트된다.
  78860db4f50e0fd5: 1.33 이전에는 컨테이너의 하위 경로 마운트(spec.containers[*].volumeMounts.subpath)가 지원되지 않는다.
  d5646067ad725a42: spec.securityContext.fsGroupChangePolicy 필드는 이 볼륨 유형에 아무 효과가 없다.
io.k8s.api.core.v1.Volume/iscsi:
- efb54cc38c9d213d: iscsi는 kubelet의 호스트 머신에 연결된 다음 파드에 노출되는 ISCSI 디스크 리소스를 나타낸다.
  fe5bf08fefcbf420: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes/#iscsi'
io.k8s.api.core.v1.Volume/name:
- d86604d092481495: 볼륨의 이름이다.
  6296020921bcf9fa: DNS_LABEL이어야 하며 파드 안에서 고유해야 한다.
  7584550bf33300e7: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.Volume/nfs:
- f54939c7a0a14a1a: 'nfs는 파드와 수명을 같이하는 호스트의 NFS 마운트를 나타낸다. 자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Volume/persistentVolumeClaim:
- 6909688a390e819c: persistentVolumeClaimVolumeSource는 같은 네임스페이스에 있는 PersistentVolumeClaim에 대한 참조를 나타낸다.
  7965ebe84d46b258: '자세한 정보: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.Volume/projected:
- f7ce6cbeb04ece2a: 시크릿, 컨피그맵, 다운워드 API 리소스를 하나로 모아 프로젝션한 항목이다.
io.k8s.api.core.v1.Volume/rbd:
- 15e8303ffb5a0f9f: rbd는 파드와 수명을 같이하는 호스트의 Rados 블록 장치 마운트를 나타낸다.
  b6bfa9b5b87e2c85: '사용 중단: RBD는 사용 중단되었으며 인트리(in-tree) rbd 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.Volume/secret:
- 3431d99482ae7413: secret은 이 볼륨을 채워야 하는 시크릿을 나타낸다.
  f5b425ca9fc4356c: '자세한 정보: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.Volume/storageos:
- 9e6d53a984c5917f: storageOS는 쿠버네티스 노드에 연결되고 마운트된 StorageOS 볼륨을 나타낸다.
  b6efb010b65a0993: '사용 중단: StorageOS는 사용 중단되었으며 인트리(in-tree) storageos 유형은 더 이상 지원되지 않는다.'
io.k8s.api.core.v1.VolumeDevice:
- cbc2c7896e9a926e: volumeDevice는 컨테이너 안의 원시(raw) 블록 장치 매핑을 설명한다.
io.k8s.api.core.v1.VolumeDevice/devicePath:
- 52f07285fb417490: devicePath는 장치가 매핑될 컨테이너 내부의 경로이다.
io.k8s.api.core.v1.VolumeDevice/name:
- fa57e5646e3882da: name은 파드에 있는 persistentVolumeClaim의 이름과 일치해야 한다.
io.k8s.api.core.v1.VolumeMount:
- 2e95399c612e4389: VolumeMount는 컨테이너 안의 볼륨 마운트를 설명한다.
io.k8s.api.core.v1.VolumeMount/mountPath:
- e95be0c48f47375c: 볼륨을 마운트해야 하는 컨테이너 안의 경로이다.
  3bdde9a442c364c1: ''':''을 포함해서는 안 된다.'
io.k8s.api.core.v1.VolumeMount/mountPropagation:
- 53b79c5c48b4f1f8: mountPropagation은 마운트가 호스트에서 컨테이너로, 그리고 그 반대 방향으로 전파되는 방식을 결정한다.
  92bb03c423c97f57: 설정하지 않으면 MountPropagationNone이 사용된다.
  bf41987275e3962e: 이 필드는 1.10에서 베타이다.
  7ac919b28b093fee: RecursiveReadOnly를 IfPossible 또는 Enabled로 설정하면 MountPropagation은 None이거나 지정하지 않아야 한다(이때 기본값은 None이다).
- e80067854f1701f5: 컨테이너의 볼륨이 호스트나 다른 컨테이너의 새 마운트를 전달받고, 자신의 마운트도 컨테이너에서 호스트나 다른 컨테이너로 전파됨을 의미한다.
  40d837ce690042b5: 참고로 이 모드는 볼륨의 모든 마운트에 재귀적으로 적용된다(리눅스 용어로 "rshared").
- 98ca1ac708e806e9: 컨테이너의 볼륨이 호스트나 다른 컨테이너의 새 마운트를 전달받지만, 컨테이너 안에서 마운트된 파일시스템은 호스트나 다른 컨테이너로 전파되지 않음을 의미한다.
  16e46ca7f2044ded: 참고로 이 모드는 볼륨의 모든 마운트에 재귀적으로 적용된다(리눅스 용어로 "rslave").
- c1fb828188991ff7: 컨테이너의 볼륨이 호스트나 다른 컨테이너의 새 마운트를 전달받지 않으며, 컨테이너 안에서 마운트된 파일시스템도 호스트나 다른 컨테이너로 전파되지 않음을 의미한다.
  2647ec2b6ed7fcdb: 참고로 이 모드는 리눅스 용어의 "private"에 해당한다.
io.k8s.api.core.v1.VolumeMount/name:
- 6dfbe35f3d797b16: 볼륨의 Name과 일치해야 한다.
io.k8s.api.core.v1.VolumeMount/readOnly:
- 1c8f0cc84e564cce: true이면 읽기 전용으로, 그렇지 않으면(false이거나 지정하지 않으면) 읽기-쓰기로 마운트된다.
  a9aedcfd30bc39fb: 기본값은 false이다.
io.k8s.api.core.v1.VolumeMount/recursiveReadOnly:
- d94f81c64476665d: RecursiveReadOnly는 읽기 전용 마운트를 재귀적으로 처리해야 하는지 여부를 지정한다.
- 79f2c659542bb4fb: ReadOnly가 false이면 이 필드는 의미가 없으며 지정해서는 안 된다.
- 6eba991548353933: ReadOnly가 true이고 이 필드를 Disabled로 설정하면 마운트는 재귀적 읽기 전용이 되지 않는다.
  d620d080fc98509d: 이 필드를 IfPossible로 설정하면 컨테이너 런타임이 지원하는 경우 마운트가 재귀적 읽기 전용이 된다.
  1f14256e086abe7a: 이 필드를 Enabled로 설정하면 컨테이너 런타임이 지원하는 경우 마운트가 재귀적 읽기 전용이 되며, 지원하지 않으면 파드가 시작되지 않고 그 이유를 나타내는 오류가 생성된다.
- b8b4c307a9b950b6: 이 필드를 IfPossible 또는 Enabled로 설정하면 MountPropagation은 None으로 설정해야 한다(또는 지정하지 않아야 하며, 이때 기본값은 None이다).
- 72074eb0e6e3f724: 이 필드를 지정하지 않으면 Disabled와 동일하게 취급된다.
io.k8s.api.core.v1.VolumeMount/subPath:
- f043fcf835e3211a: 컨테이너의 볼륨으로 마운트해야 하는 볼륨 안의 경로이다.
  386bbe5c53aa0c54: 기본값은 ""(볼륨의 루트)이다.
io.k8s.api.core.v1.VolumeMount/subPathExpr:
- 49cee6e7112d6fe7: 컨테이너의 볼륨으로 마운트해야 하는 볼륨 안의 확장된 경로이다.
  995fc1725a3de7fc: SubPath와 비슷하게 동작하지만 환경 변수 참조 $(VAR_NAME)이 컨테이너의 환경을 사용하여 확장된다.
  41feb7a78934e08f: 기본값은 ""(볼륨의 루트)이다.
  1547f640dada19d8: SubPathExpr과 SubPath는 함께 사용할 수 없다.
io.k8s.api.core.v1.VolumeMountStatus:
- fa56617042a7e0ce: VolumeMountStatus는 볼륨 마운트의 상태를 보여 준다.
io.k8s.api.core.v1.VolumeMountStatus/mountPath:
- 2933230935eaba81: MountPath는 원래의 VolumeMount에 대응한다.
io.k8s.api.core.v1.VolumeMountStatus/name:
- a0fad657403a7e47: Name은 원래 VolumeMount의 이름에 대응한다.
io.k8s.api.core.v1.VolumeMountStatus/readOnly:
- a5083562f6b56564: ReadOnly는 원래의 VolumeMount에 대응한다.
io.k8s.api.core.v1.VolumeMountStatus/recursiveReadOnly:
- 1303ebed137123cd: RecursiveReadOnly는 Disabled 또는 Enabled로 설정하거나, (읽기 전용이 아닌 마운트의 경우) 지정하지 않아야 한다.
  030c5388091f148a: 원래 VolumeMount의 IfPossible 값은 마운트 결과에 따라 Disabled 또는 Enabled로 변환되어야 한다.
io.k8s.api.core.v1.VolumeMountStatus/volumeStatus:
- bc077bbd53e80c2b: volumeStatus는 마운트된 볼륨에 대한 볼륨 유형별 상태를 나타낸다.
io.k8s.api.core.v1.VolumeNodeAffinity:
- 64a511046f0086dd: VolumeNodeAffinity는 이 볼륨에 접근할 수 있는 노드를 제한하는 제약 조건을 정의한다.
io.k8s.api.core.v1.VolumeNodeAffinity/required:
- a69f174d55b51ec4: required는 충족해야 하는 필수(hard) 노드 제약 조건을 지정한다.
io.k8s.api.core.v1.VolumeProjection:
- f2125f17916b1473: 지원되는 다른 볼륨 유형과 함께 프로젝션할 수 있는 프로젝션이다.
  39f6a3832c5de7d8: 이 필드들 중 정확히 하나를 설정해야 한다.
io.k8s.api.core.v1.VolumeProjection/clusterTrustBundle:
- 28b59dcbc88459bc: ClusterTrustBundle을 사용하면 파드가 자동으로 업데이트되는 파일을 통해 ClusterTrustBundle 오브젝트의 `.spec.trustBundle` 필드에 접근할 수 있다.
- 6e8c9ac682191994: 알파이며 ClusterTrustBundleProjection 기능 게이트로 제어된다.
- a98196128606ac19: ClusterTrustBundle 오브젝트는 이름으로 선택하거나, 서명자 이름과 레이블 셀렉터의 조합으로 선택할 수 있다.
- 4c4a21ea669c392c: Kubelet은 파드 파일시스템에 기록되는 PEM 내용을 적극적으로 정규화한다.
  260c6ba975a1ca5e: 블록 사이의 주석이나 블록 헤더처럼 드물게 쓰이는 PEM 기능은 제거된다.
  0509dd50fa585103: 중복된 인증서는 제거된다.
  2f9015e6569a7670: 파일 안의 인증서 순서는 임의적이며, Kubelet은 시간이 지나면서 순서를 바꿀 수 있다.
io.k8s.api.core.v1.VolumeProjection/configMap:
- e173af86d296af9d: configMap은 프로젝션할 configMap 데이터에 대한 정보이다.
io.k8s.api.core.v1.VolumeProjection/downwardAPI:
- 6631c0fd8374f181: downwardAPI는 프로젝션할 downwardAPI 데이터에 대한 정보이다.
io.k8s.api.core.v1.VolumeProjection/podCertificate:
- 3f7f3e243f709583: 파드가 TLS 클라이언트나 서버로서 사용할 수 있는, 자동으로 교체되는 자격 증명 번들(개인 키와 인증서 체인)을 프로젝션한다.
- 40ecf55c00984058: Kubelet은 개인 키를 생성하고 이 키를 사용하여 지정된 서명자에게 PodCertificateRequest를 보낸다.
  dda384a7ecab6b2e: 서명자가 요청을 승인하고 인증서 체인을 발급하면 Kubelet은 키와 인증서 체인을 파드 파일시스템에 기록한다.
  3f34bc2fdbb9da7b: 파드는 명세에 있는 각 podCertificate 프로젝티드 볼륨 소스에 대해 인증서가 발급될 때까지 시작되지 않는다.
- 72ec7392efab6fac: Kubelet은 서명자가 PodCertificateRequest.Status.BeginRefreshAt 타임스탬프로 지정한 시각에 인증서 교체를 시도하기 시작한다.
- e17592629003c4fc: Kubelet은 credentialBundlePath 필드로 지정한 단일 파일을 기록하거나, keyPath 및 certificateChainPath 필드로 지정한 별도의 파일을 기록할 수 있다.
- 29e56d3fedad8c3d: 자격 증명 번들은 PEM 형식의 단일 파일이다.
  163634f854707103: 첫 번째 PEM 항목은 개인 키(PKCS#8 형식)이고, 나머지 PEM 항목은 서명자가 발급한 인증서 체인이다(보통 서명자는 인증서 체인을 리프에서 루트 순서로 반환한다).
- b3c7bbf9da1ae2a7: 애플리케이션 코드가 원자적으로 읽을 수 있으므로 자격 증명 번들 형식을 사용하는 것이 좋다.
  14c8c2ab45cef99c: keyPath와 certificateChainPath를 사용하면 애플리케이션은 파일을 두 번 따로 읽어야 한다.
  b1a13d4bb8eddfcd: 읽는 시점이 인증서 교체와 겹치면 읽어 들인 개인 키와 리프 인증서가 서로 대응하지 않을 수 있다.
  e7ee0a3b089404cc: 애플리케이션은 이런 상황인지 확인하고, 둘이 일관된 상태가 될 때까지 다시 읽어야 한다.
- 7742b0f4522b61f9: 지정된 서명자가 자신이 발급하는 인증서의 형식을 선택한다. 발급된 인증서의 사용 방법은 서명자 구현의 문서를 참고한다.
io.k8s.api.core.v1.VolumeProjection/secret:
- ec3ebe0ca1065759: secret은 프로젝션할 시크릿 데이터에 대한 정보이다.
io.k8s.api.core.v1.VolumeProjection/serviceAccountToken:
- ed35e6984c406c42: serviceAccountToken은 프로젝션할 serviceAccountToken 데이터에 대한 정보이다.
io.k8s.api.core.v1.VolumeResourceRequirements:
- 2e46dfe2f5129ae1: VolumeResourceRequirements는 볼륨의 스토리지 리소스 요구 사항을 설명한다.
io.k8s.api.core.v1.VolumeResourceRequirements/limits:
- e0245a9587b251bf: Limits는 허용되는 컴퓨트 리소스의 최대량을 설명한다.
  5290cdf7dc028f4a: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeResourceRequirements/requests:
- 23771aa130bbe9fd: Requests는 필요한 컴퓨트 리소스의 최소량을 설명한다.
  c7182abe3c5fa8af: 컨테이너의 Requests를 생략하면 기본값은 Limits가 명시적으로 지정된 경우 Limits이고, 그렇지 않으면 구현에서 정의한 값이다.
  fcd5599cd293e9d6: Requests는 Limits를 초과할 수 없다.
  bcfa06e7116ebc79: '자세한 정보: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeStatus:
- 3a9cda3f66c6a980: VolumeStatus는 마운트된 볼륨의 상태를 나타낸다.
  e7df8e4c5c456b2f: 멤버 중 최대 하나만 지정해야 한다.
io.k8s.api.core.v1.VolumeStatus/image:
- fb2d3a8e11ae1a1b: image는 kubelet의 호스트 머신에 가져와(pull) 마운트하는 OCI 오브젝트(컨테이너 이미지 또는 아티팩트)를 나타낸다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource:
- 9ad321bdeecc29f7: vSphere 볼륨 리소스를 나타낸다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/fsType:
- 4c71138aec28f467: 'fsType은 마운트할 파일시스템 유형이다. 호스트 운영 체제가 지원하는 파일시스템 유형이어야 한다. 예: "ext4", "xfs", "ntfs". 지정하지 않으면 암시적으로 "ext4"로 추론된다.'
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyID:
- 3bf5eb77d94dc576: storagePolicyID는 StoragePolicyName과 연결된 스토리지 정책 기반 관리(SPBM) 프로파일 ID이다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyName:
- 19739f4191a52583: storagePolicyName은 스토리지 정책 기반 관리(SPBM) 프로파일 이름이다.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/volumePath:
- 03754e719576c04f: volumePath는 vSphere 볼륨 vmdk를 식별하는 경로이다.
io.k8s.api.core.v1.WeightedPodAffinityTerm:
- f1e6582082003298: 일치하는 모든 WeightedPodAffinityTerm 필드의 가중치를 노드별로 더하여 가장 선호되는 노드를 찾는다.
io.k8s.api.core.v1.WeightedPodAffinityTerm/podAffinityTerm:
- 4850b174b713d88c: 필수이다.
  677511db7d8f128d: 해당 가중치와 연결된 파드 어피니티 조건이다.
io.k8s.api.core.v1.WeightedPodAffinityTerm/weight:
- 6618b41ccd2edea0: 해당 podAffinityTerm과 일치할 때 부여되는 가중치이며, 범위는 1-100이다.
io.k8s.api.core.v1.WindowsSecurityContextOptions:
- 0c7e80b985b817bd: WindowsSecurityContextOptions는 윈도우 전용 옵션과 자격 증명을 담는다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpec:
- 84e28857bdea08c1: GMSACredentialSpec은 GMSA 어드미션 웹훅(https://github.com/kubernetes-sigs/windows-gmsa 참고)이 GMSACredentialSpecName 필드에 이름이 지정된 GMSA 자격 증명 명세의 내용을 인라인으로 넣는 곳이다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpecName:
- 7a0c3a3d214ad6a0: GMSACredentialSpecName은 사용할 GMSA 자격 증명 명세의 이름이다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/hostProcess:
- b402e971dd7958bc: HostProcess는 컨테이너를 'Host Process' 컨테이너로 실행해야 하는지를 결정한다.
  65005ac614bd0e98: 파드의 모든 컨테이너는 실제 적용되는 HostProcess 값이 같아야 한다(HostProcess 컨테이너와 HostProcess가 아닌 컨테이너를 섞어 쓰는 것은 허용되지 않는다).
  555168e5c6d6ec43: 또한 HostProcess가 true이면 HostNetwork도 true로 설정해야 한다.
io.k8s.api.core.v1.WindowsSecurityContextOptions/runAsUserName:
- 105cfe9e09cd0389: 컨테이너 프로세스의 엔트리포인트를 실행할 윈도우의 UserName이다.
  73575f70cc439bce: 지정하지 않으면 기본값은 이미지 메타데이터에 지정된 사용자이다.
  aaa2928c9c56f7bd: PodSecurityContext에도 설정할 수 있다.
  9321b35888fbcbf0: SecurityContext와 PodSecurityContext에 모두 설정하면 SecurityContext에 지정한 값이 우선한다.
io.k8s.api.core.v1.WorkloadReference:
- c1449ed5af01ddc1: WorkloadReference는 파드가 속한 Workload 오브젝트와 PodGroup 멤버십을 식별한다.
  893c04b4afb69c04: 스케줄러는 이 정보를 사용하여 워크로드를 고려하는 스케줄링 의미 체계를 적용한다.
io.k8s.api.core.v1.WorkloadReference/name:
- a401d4301db68ac6: Name은 이 파드가 속한 Workload 오브젝트의 이름을 정의한다.
  ea6742a97341b135: Workload는 파드와 같은 네임스페이스에 있어야 한다.
  6d5971f521cee4a0: 기존의 어떤 Workload와도 일치하지 않으면, Workload 오브젝트가 생성되고 kube-scheduler가 이를 관측할 때까지 파드는 스케줄링할 수 없는 상태로 남는다.
  f323a79c70bf3871: DNS 서브도메인이어야 한다.
io.k8s.api.core.v1.WorkloadReference/podGroup:
- 63669a8d6917fdb1: PodGroup은 Workload 안에서 이 파드가 속한 PodGroup의 이름이다.
  33447d1d73f5dce2: Workload 안에 있는 기존의 어떤 PodGroup과도 일치하지 않으면, Workload 오브젝트가 다시 생성되고 kube-scheduler가 이를 관측할 때까지 파드는 스케줄링할 수 없는 상태로 남는다.
  3ebeefada3c419fe: DNS 레이블이어야 한다.
io.k8s.api.core.v1.WorkloadReference/podGroupReplicaKey:
- 9a8c3fbe67a7e53b: PodGroupReplicaKey는 이 파드가 속한 PodGroup의 레플리카 키를 지정한다.
  2964ac649a8ce89f: 같은 파드 그룹의 서로 다른 레플리카에 속한 파드를 구분하는 데 사용된다.
  6b29882b4ec7e795: 파드 그룹 정책은 각 레플리카에 따로 적용된다.
  128a1f98d1a8a3a8: 설정하는 경우 DNS 레이블이어야 한다.
