# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.TopologySelectorLabelRequirement:
- 7820f11ab8318430: 토폴로지 셀렉터 요구 사항은 주어진 레이블과 일치하는 셀렉터이다.
  9495a6cd9e8bee63: 알파 기능이며, 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
- bf4a6c9940133773: 문자열 값의 배열이다.
  0a3f57a89e924f30: 선택되려면 값 하나가 레이블과 일치해야 한다.
  6dc306d95af82c41: Values의 각 항목은 OR로 결합된다.
io.k8s.api.core.v1.TopologySelectorTerm:
- eca22d0c583e6820: 토폴로지 셀렉터 조건은 레이블 쿼리의 결과를 나타낸다.
  3a95269f55c220a1: null이거나 비어 있는 토폴로지 셀렉터 조건은 어떤 오브젝트와도 일치하지 않는다.
  bd001550599d6d2a: 조건의 요구 사항은 AND로 결합된다.
  224fe206d27c7860: NodeSelectorTerm 기능의 일부를 제공한다.
  c8f6b5d682550e5f: 알파 기능이며 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
- 76944a03e226a1b0: 레이블을 기준으로 하는 토폴로지 셀렉터 요구 사항의 목록이다.
io.k8s.api.storage.v1.CSIDriver:
- c9ac88b9687fb225: CSIDriver는 클러스터에 배포된 컨테이너 스토리지 인터페이스(CSI) 볼륨 드라이버에 대한 정보를 담는다.
  16ba454fb3f08ed7: 쿠버네티스 연결/분리 컨트롤러는 이 오브젝트를 사용하여 연결이 필요한지 판단한다.
  d96dc7a0753c90ab: Kubelet은 이 오브젝트를 사용하여 마운트할 때 파드 정보를 전달해야 하는지 판단한다.
  8f65bb0136cbd2a0: CSIDriver 오브젝트는 네임스페이스 범위가 아니다.
io.k8s.api.storage.v1.CSIDriver/metadata:
- beb38fa87cc51e41: metadata.Name은 이 오브젝트가 가리키는 CSI 드라이버의 이름을 나타내며, 반드시 해당 드라이버의 CSI GetPluginName() 호출이 반환하는 이름과 같아야 한다.
  6e01073d0cc474a4: 드라이버 이름은 63자 이하여야 하고 영숫자([a-z0-9A-Z])로 시작하고 끝나야 하며, 그 사이에는 대시(-), 점(.), 영숫자를 쓸 수 있다.
io.k8s.api.storage.v1.CSIDriver/spec:
- 0c48ac57a334ad69: spec은 CSI 드라이버의 명세를 나타낸다.
io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
- 9bd20a64b26575ee: attachRequired는 이 CSI 볼륨 드라이버에 (CSI ControllerPublishVolume() 메서드를 구현하므로) 연결 작업이 필요하며, 쿠버네티스 연결/분리 컨트롤러가 볼륨 연결 인터페이스를 호출해야 함을 나타낸다. 이 인터페이스는 마운트를 진행하기 전에 volumeattachment 상태를 확인하고 볼륨이 연결될 때까지 기다린다. CSI external-attacher는 CSI 볼륨 드라이버와 협력하며, 연결 작업이 완료되면 volumeattachment 상태를 업데이트한다. 값을 false로 지정하면 연결 작업을 건너뛴다. 그렇지 않으면 연결 작업이 호출된다.
io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
- a9daf6e496b75340: fsGroupPolicy는 기반 볼륨이 마운트되기 전에 볼륨의 소유권과 권한을 변경하는 것을 지원하는지를 정의한다.
  c105c5bcb7173ac0: 자세한 내용은 각 FSGroupPolicy 값을 참고한다.
- 879da1586c098683: 쿠버네티스 1.29 미만 버전에서는 이 필드를 변경할 수 없었지만 이제는 변경할 수 있다.
- 858aea492576392c: 기본값은 ReadWriteOnceWithFSType이며, 각 볼륨을 검사하여 쿠버네티스가 볼륨의 소유권과 권한을 수정해야 하는지 판단한다.
  01015f03c3e7dd52: 기본 정책에서는 fstype이 정의되어 있고 볼륨의 접근 모드에 ReadWriteOnce가 포함된 경우에만 정의된 fsGroup이 적용된다.
io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
- 0623d42a3c28507e: nodeAllocatableUpdatePeriodSeconds는 이 드라이버에 대한 CSINode의 할당 가능한 용량을 주기적으로 업데이트하는 간격을 지정한다.
  ec95b8c29491c083: 설정하면 주기적인 업데이트와 용량 관련 실패로 트리거되는 업데이트가 모두 활성화된다.
  645f34ba9e19e155: 설정하지 않으면 (주기적으로도, 용량 관련 실패가 감지될 때도) 업데이트가 이루어지지 않으며, allocatable.count는 고정된 값으로 남는다.
  05f6c532041d08b2: 이 필드에 허용되는 최솟값은 10초이다.
- f7a9a9bfa9d70166: 이 기능을 사용하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- 6a35c7dcece96090: 베타 기능이며 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
- ebede73c675b5277: podInfoOnMount를 true로 설정하면 마운트 작업 중에 이 CSI 볼륨 드라이버에 추가 파드 정보(podName, podUID 등)가 필요함을 나타낸다.
  0063eb50ae2988ba: false로 설정하면 마운트할 때 파드 정보가 전달되지 않는다.
  87858512ad2e98b1: 기본값은 false이다.
- 2d9779c228e5acb6: CSI 드라이버는 드라이버 배포의 일부로 podInfoOnMount를 지정한다.
  7f52610c8f9b128c: true이면 Kubelet은 CSI NodePublishVolume() 호출에서 파드 정보를 VolumeContext로 전달한다.
  ecf5493d46d7218a: VolumeContext로 전달된 정보를 파싱하고 검증하는 것은 CSI 드라이버의 책임이다.
- 01269d3d0156ec80: podInfoOnMount를 true로 설정하면 다음 VolumeContext가 전달된다.
  415fefb7b85a00b7: 이 목록은 늘어날 수 있지만 접두사는 계속 사용된다.
  198000e8723a8f45: '"csi.storage.k8s.io/pod.name": pod.Name "csi.storage.k8s.io/pod.namespace": pod.Namespace "csi.storage.k8s.io/pod.uid": string(pod.UID) "csi.storage.k8s.io/ephemeral": 볼륨이 CSIVolumeSource로 정의된 임시 인라인 볼륨이면 "true", 그렇지 않으면 "false"'
- c0162afe6b19f328: '"csi.storage.k8s.io/ephemeral"은 쿠버네티스 1.16의 새 기능이다.'
  b6b330d6136a119c: '"Persistent"와 "Ephemeral" VolumeLifecycleMode를 모두 지원하는 드라이버에만 필수이다.'
  c9118060c65f44f4: 다른 드라이버는 파드 정보를 비활성화된 상태로 두거나, 이 필드를 무시하거나, 둘 다 할 수 있다.
  0d1a67f12f7232b3: 쿠버네티스 1.15는 이 필드를 지원하지 않으므로 그러한 클러스터에 배포된 드라이버는 한 가지 모드만 지원할 수 있으며, 어떤 모드인지는 드라이버의 커맨드라인 파라미터 등을 통해 배포에서 결정한다.
io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
- 0bde7e5af209153e: PreventPodSchedulingIfMissing은 노드에 CSI 드라이버가 없으면 파드 스케줄링을 막도록 CSI 드라이버가 요청함을 나타낸다.
- 65f78c3122e7fea4: 이 옵션을 활성화하면 스케줄러(또는 cluster-autoscaler처럼 기본 스케줄러를 내장한 그 밖의 모든 컴포넌트)는 CSI 드라이버가 설치되지 않은 노드에 파드를 스케줄링하지 못한다.
- 0b45b69bbc83ac90: 스케줄러를 내장하고 스케줄러 플러그인으로 파드 배치 시뮬레이션을 실행하는 컴포넌트(cluster-autoscaler 등)는 반드시 CSINode 오브젝트를 통해 CSI 드라이버 등록 정보를 알고 있어야 한다. 이러한 컴포넌트는 스케줄링 시뮬레이션 중에 노드 오브젝트뿐 아니라 시뮬레이션된 CSINode 오브젝트도 생성해야 한다. 그렇지 않으면 CSIDriver 오브젝트에 PreventPodSchedulingIfMissing이 전역으로 활성화된 경우, 새로 생성된 어느 노드든 CSI 드라이버 정보가 없다는 이유로 스케줄러가 거부할 수 있다.
- 0ce41fcfc81c5363: 알파 기능이며 VolumeLimitScaling 기능 게이트를 활성화해야 한다.
  ab4d0f203588d1ff: 기본값은 "false"이다.
io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
- 8270930cc1dbfb3a: requiresRepublish는 마운트된 볼륨에 생길 수 있는 모든 변경을 반영하기 위해 `NodePublishVolume`을 주기적으로 호출하도록 CSI 드라이버가 요청함을 나타낸다.
  7a56464444c1f7ee: 이 필드의 기본값은 false이다.
- cd01109848b87c6b: '참고: 최초의 `NodePublishVolume` 호출이 성공한 뒤에 이어지는 `NodePublishVolume` 호출은 볼륨의 내용만 업데이트해야 한다.'
  5abc7e78ddf3c37a: 실행 중인 컨테이너에는 새 마운트 지점이 보이지 않는다.
io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
- 255f0c01711960ce: seLinuxMount는 CSI 드라이버가 "-o context" 마운트 옵션을 지원하는지를 지정한다.
- fa4069e69fba5f17: '"true"이면 CSI 드라이버는 자신이 제공하는 모든 볼륨을 서로 다른 `-o context` 옵션으로 따로 마운트할 수 있도록 보장해야 한다.'
  7680b95c03058bd0: 볼륨을 블록 장치의 파일시스템이나 독립적인 공유 볼륨으로 제공하는 스토리지 백엔드에서 일반적이다.
  25cd09d41f9e8407: 쿠버네티스는 SELinux 컨텍스트를 명시적으로 설정한 파드에서 사용하는 ReadWriteOncePod 볼륨을 마운트할 때 "-o context=xyz" 마운트 옵션으로 NodeStage / NodePublish를 호출한다.
  131c8b3fbbc43ad2: 앞으로 볼륨의 다른 AccessModes로 확장될 수 있다.
  e76ddc5bf293073b: 어떤 경우에도 쿠버네티스는 볼륨이 단 하나의 SELinux 컨텍스트로만 마운트되도록 보장한다.
- 310ce90a377275c3: '"false"이면 쿠버네티스는 드라이버에 특별한 SELinux 마운트 옵션을 전달하지 않는다.'
  a5d0b8d19291a970: 더 큰 공유 파일시스템의 하위 디렉터리를 나타내는 볼륨에서 일반적이다.
- 1c51ae4f97c8e134: 기본값은 "false"이다.
io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
- 5c109154bed318d6: serviceAccountTokenInSecrets는 서비스 어카운트 토큰을 VolumeContext 필드 대신 NodePublishVolumeRequest의 Secrets 필드로 전달해야 함을 CSI 드라이버가 나타내는 옵트인 설정이다.
  b897db67a703a959: CSI 명세는 토큰 같은 민감한 정보를 위한 전용 Secrets 필드를 제공하며, 이 필드가 자격 증명을 처리하기에 적절한 메커니즘이다.
  c23b2bfdf3196ed2: 이 방식은 민감한 토큰이 볼륨 컨텍스트의 일부로 로그에 남던 보안 우려를 해소한다.
- 409c5439ce6d555e: '"true"이면 kubelet은 토큰을 Secrets 필드에만 "csi.storage.k8s.io/serviceAccount.tokens" 키로 담아 전달한다.'
  59b126f2178dce80: VolumeContext 대신 Secrets 필드에서 토큰을 읽도록 CSI 드라이버를 업데이트해야 한다.
- 8f0c33a19df5b35f: '"false"이거나 설정하지 않으면 kubelet은 토큰을 VolumeContext에 "csi.storage.k8s.io/serviceAccount.tokens" 키로 담아 전달한다(기존 동작).'
  3d2c7c0f5d8ea8d7: 이로써 기존 CSI 드라이버와의 하위 호환성이 유지된다.
- 01da665338c8d993: 이 필드는 TokenRequests가 구성된 경우에만 설정할 수 있다.
  a0da7937af9a997f: API 서버는 TokenRequests 없이 이 필드를 설정한 CSIDriver 명세를 거부한다.
- 64932fa6dfa8cf83: 설정하지 않으면 기본 동작은 토큰을 VolumeContext 필드로 전달하는 것이다.
io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
- d46a03d983c0e6a0: storageCapacity를 true로 설정하면, 배포된 드라이버가 용량 정보가 담긴 CSIStorageCapacity 오브젝트를 생성하여 보고할 스토리지 용량을 파드 스케줄링에서 고려하도록 CSI 볼륨 드라이버가 요청함을 나타낸다.
- 516c3674bcb497db: 이 검사는 드라이버를 배포할 때 바로 활성화할 수 있다.
  35ab69ad0f677e11: 그러면 지연 바인딩을 사용하는 새 볼륨의 프로비저닝은 배포된 드라이버가 적합한 CSIStorageCapacity 오브젝트를 게시할 때까지 일시 중지된다.
- 8cc17a9b5509aefe: 또는 이 필드를 설정하지 않거나 false로 둔 채 드라이버를 배포하고, 나중에 스토리지 용량 정보가 게시되면 값을 바꿀 수 있다.
- 5209e61103ff1300: 쿠버네티스 1.22 이하 버전에서는 이 필드를 변경할 수 없었지만 이제는 변경할 수 있다.
io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
- cf2f9aeaf44b7535: tokenRequests는 CSI 드라이버가 필요한 인증을 수행하려면 볼륨을 마운트해 주는 대상 파드의 서비스 어카운트 토큰이 있어야 함을 나타낸다.
  d378251ff2597eba: Kubelet은 CSI NodePublishVolume 호출에서 토큰을 VolumeContext로 전달한다.
  401e21955f368fc2: 'CSI 드라이버는 다음 VolumeContext를 파싱하고 검증해야 한다:'
- 27edfa9892af4b3e: '참고: 각 TokenRequest의 대상(audience)은 서로 달라야 하며, 빈 문자열인 토큰은 최대 하나이다.'
  ab728887251762a9: 만료 후에 새 토큰을 받으려면 RequiresRepublish를 사용하여 NodePublishVolume을 주기적으로 트리거할 수 있다.
io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
- f832f7d5b24f315d: volumeLifecycleModes는 이 CSI 볼륨 드라이버가 지원하는 볼륨의 종류를 정의한다.
  50785f6531925504: 목록이 비어 있으면 기본값은 "Persistent"이며, 이는 CSI 명세에 정의되어 있고 쿠버네티스에서는 일반적인 PV/PVC 메커니즘으로 구현되는 사용 방식이다.
- f87f291bc824f1b9: 다른 모드는 "Ephemeral"이다.
  effa72abc85a412a: 이 모드에서는 볼륨이 파드 명세 안에 CSIVolumeSource로 인라인 정의되며, 볼륨의 라이프사이클은 그 파드의 라이프사이클에 묶인다.
  c26314df0bd9b6f6: 드라이버는 이러한 볼륨에 대해 NodePublishVolume 호출만 받으므로 이 점을 알고 있어야 한다.
- 25dc626fdc2a0863: 이 모드의 구현에 대한 자세한 내용은 https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html 문서를 참고한다. 드라이버는 이 모드 중 하나 이상을 지원할 수 있으며, 앞으로 모드가 더 추가될 수 있다.
- f2087c002217cd72: 이 필드는 베타이다.
  e5aa5ec2ac988912: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSINode:
- 9ecb022b6bbeaafa: CSINode는 노드에 설치된 모든 CSI 드라이버에 대한 정보를 담는다.
  92bd4f078633fe02: CSI 드라이버가 CSINode 오브젝트를 직접 생성할 필요는 없다.
  cc938306acc8fb53: 드라이버가 node-driver-registrar 사이드카 컨테이너를 사용하기만 하면, kubelet이 kubelet 플러그인 등록 과정에서 그 CSI 드라이버에 대한 CSINode 오브젝트를 자동으로 채운다.
  e5357bd4360d6fb2: CSINode의 이름은 노드의 이름과 같다.
  469a9905a1b792b5: 오브젝트가 없으면 노드에 사용 가능한 CSI 드라이버가 없거나, Kubelet 버전이 낮아 이 오브젝트를 생성하지 않는다는 의미이다.
  a3e1e23bd9285e4e: CSINode에는 해당 노드 오브젝트를 가리키는 OwnerReference가 있다.
io.k8s.api.storage.v1.CSINode/metadata:
- a1c5521247f6e4ea: '`metadata.name`은 쿠버네티스 노드의 이름이어야 한다.'
io.k8s.api.storage.v1.CSINode/spec:
- e191156f2e6da3eb: spec은 CSINode의 명세이다.
io.k8s.api.storage.v1.CSINodeDriver:
- 0f9899c1e6896e31: CSINodeDriver는 노드에 설치된 CSI 드라이버 하나의 명세에 대한 정보를 담는다.
io.k8s.api.storage.v1.CSINodeDriver/allocatable:
- 56cdc97996561b47: allocatable은 스케줄링에 사용 가능한 노드의 볼륨 리소스를 나타낸다.
  b8bb48f5567ff83f: 이 필드는 베타이다.
io.k8s.api.storage.v1.CSINodeDriver/name:
- 66535e447614e1a2: name은 이 오브젝트가 가리키는 CSI 드라이버의 이름을 나타낸다.
  4f597b103c903674: 반드시 해당 드라이버의 CSI GetPluginName() 호출이 반환하는 이름과 같아야 한다.
io.k8s.api.storage.v1.CSINodeDriver/nodeID:
- 6241195f37541b67: 드라이버 관점에서 본 노드의 nodeID이다.
  90c4941204775fb7: 이 필드를 사용하면 쿠버네티스는 노드의 명명 체계가 같지 않은 스토리지 시스템과 통신할 수 있다.
  474a24413751ae63: 예를 들어 쿠버네티스가 "node1"이라고 부르는 노드를 스토리지 시스템은 "nodeA"라고 부를 수 있다.
  eb06f742853a948a: '쿠버네티스는 특정 노드에 볼륨을 연결하라는 명령을 스토리지 시스템에 보낼 때, 이 필드를 사용하여 스토리지 시스템이 이해하는 ID(예: "node1" 대신 "nodeA")로 노드 이름을 가리킬 수 있다.'
  d396833f630cecd9: 이 필드는 필수이다.
io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
- ba0e4d66a2c90af7: topologyKeys는 드라이버가 지원하는 키의 목록이다.
  014fb5f364c2fad5: '드라이버는 클러스터에서 초기화될 때 자신이 이해하는 토폴로지 키의 집합(예: "company.com/zone", "company.com/region")을 제공한다.'
  4d362e9dce154a2b: 드라이버는 노드에서 초기화될 때 같은 토폴로지 키를 값과 함께 제공한다.
  1f1bfe218816da6b: Kubelet은 이 토폴로지 키를 자신의 노드 오브젝트에 레이블로 노출한다.
  18eb43cb7c0af6c3: 쿠버네티스는 토폴로지를 고려한 프로비저닝을 수행할 때 이 목록을 사용하여, 노드 오브젝트에서 어떤 레이블을 가져와 드라이버에 다시 전달해야 하는지 판단할 수 있다.
  640dca665376e85d: 노드마다 서로 다른 토폴로지 키를 사용할 수 있다.
  55af20c8be6d2c74: 드라이버가 토폴로지를 지원하지 않으면 비어 있을 수 있다.
io.k8s.api.storage.v1.CSINodeSpec:
- 456c7944330350f8: CSINodeSpec은 노드에 설치된 모든 CSI 드라이버의 명세에 대한 정보를 담는다.
io.k8s.api.storage.v1.CSINodeSpec/drivers:
- f4d1bb2dc9985e7e: drivers는 노드에 존재하는 모든 CSI 드라이버의 정보 목록이다.
  599554ec851d0081: 목록에 있는 드라이버가 모두 제거되면 목록이 비게 될 수 있다.
io.k8s.api.storage.v1.CSIStorageCapacity:
- ff2fc5a33835357c: CSIStorageCapacity는 CSI `GetCapacity` 호출 한 번의 결과를 저장한다.
  d04e00d7c75aed57: 주어진 StorageClass에 대해 특정 토폴로지 세그먼트에서 사용 가능한 용량을 설명한다.
  3876a5b90bfad832: 새 PersistentVolume을 어디에 인스턴스화할지 고려할 때 사용할 수 있다.
- 77e563673f91d7b9: '예를 들어 다음과 같은 내용을 표현할 수 있다:'
- b0d40922c42892b3: '"topology.kubernetes.io/zone=us-east1"에서 StorageClass "standard"에 사용 가능한 용량은 "1234 GiB"이다.'
- e352e816a32d0443: '"kubernetes.io/hostname=knode-abc123"에서 StorageClass "localssd"에 사용 가능한 용량은 "10 GiB"이다.'
- 8ddef3506b737c5f: '다음 세 가지 경우는 모두 특정 조합에 사용할 수 있는 용량이 없음을 의미한다:'
- 96401c672d4c4276: 토폴로지와 스토리지클래스 이름이 적합한 오브젝트가 존재하지 않는다.
- 5892af433555c8bb: 그러한 오브젝트가 존재하지만 용량이 설정되어 있지 않다.
- 6b8b3e6de48873fe: 그러한 오브젝트가 존재하지만 용량이 0이다.
- 3e890bc4225932e0: 어느 방식이 더 적합한지는 이러한 오브젝트를 만드는 쪽이 결정할 수 있다.
- 8c095dbf753940a2: CSI 드라이버가 CSIDriverSpec.StorageCapacity로 용량을 고려하는 스케줄링을 사용하도록 선택하면 kube-scheduler가 이러한 오브젝트를 사용한다.
  c233961ac14d1d59: 스케줄러는 MaximumVolumeSize를 대기 중인 볼륨의 요청 크기와 비교하여 적합하지 않은 노드를 걸러 낸다.
  541128d123be02c1: MaximumVolumeSize가 설정되어 있지 않으면 대신 덜 정밀한 Capacity와 비교한다.
  9fda13d938374e09: 그 값도 설정되어 있지 않으면 스케줄러는 용량이 부족하다고 가정하고 다른 노드를 시도한다.
io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
- 17d0aa86f9c0a10f: capacity는 토폴로지와 파라미터가 앞의 필드와 일치하는 GetCapacityRequest에 대해 CSI 드라이버가 GetCapacityResponse로 보고한 값이다.
- 101fc90863a76b26: 현재(CSI 명세 1.2) 의미는 볼륨을 프로비저닝하는 데 사용할 수 있는 스토리지의 사용 가능한 용량(바이트)으로 정의되어 있다.
  f52c07c91f4532b7: 설정되어 있지 않으면 현재 그 정보를 사용할 수 없는 것이다.
io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
- f950a2003f832136: maximumVolumeSize는 토폴로지와 파라미터가 앞의 필드와 일치하는 GetCapacityRequest에 대해 CSI 드라이버가 GetCapacityResponse로 보고한 값이다.
- a1ed7c69b909646d: 이 값은 CSI 명세 1.4.0부터, GetCapacityRequest와 같은 파라미터로 볼륨을 생성할 때 CreateVolumeRequest.capacity_range.required_bytes 필드에 사용할 수 있는 가장 큰 크기로 정의된다.
  4b9a381e1e1abca0: 쿠버네티스 API에서 이에 대응하는 값은 볼륨 클레임의 ResourceRequirements.Requests이다.
io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
- fc2b6643c56aba29: 이름에 특별한 의미는 없다.
  df6dd0f2238c540a: 이름은 DNS 서브도메인이어야 한다(점 허용, 253자).
  1a5f93078c0f0511: 클러스터에 있는 다른 CSI 드라이버와 충돌하지 않도록 csisc-<uuid>, 자동 생성된 이름 또는 고유한 CSI 드라이버 이름으로 끝나는 역방향 도메인 이름을 사용하는 것이 좋다.
- ada62ecca88cd1a0: 오브젝트는 네임스페이스 범위이다.
io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
- 466487d747151279: nodeTopology는 용량이 보고된 스토리지에 접근할 수 있는 노드를 정의한다.
  5b3ec25172109e27: 설정하지 않으면 클러스터의 어떤 노드도 스토리지에 접근할 수 없다.
  48f25b1ff14bae69: 비어 있으면 모든 노드가 스토리지에 접근할 수 있다.
  2fc3c39a3f2d8f02: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
- b5de9adfde4ec60e: storageClassName은 보고된 용량이 적용되는 StorageClass의 이름을 나타낸다.
  94eab811ac8a13e2: StorageClass 오브젝트의 이름과 같은 요구 사항(비어 있지 않음, DNS 서브도메인)을 충족해야 한다.
  f032304179527ae5: 그 오브젝트가 더 이상 존재하지 않으면 CSIStorageCapacity 오브젝트는 쓸모가 없어지며, 이를 생성한 주체가 제거해야 한다.
  d76c1daf374c89d0: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacityList/items:
- 1a3367ec464a3f52: items는 {kind} 오브젝트의 목록이다.
io.k8s.api.storage.v1.StorageClass:
- 349008bcd9bffe0c: StorageClass는 PersistentVolume을 동적으로 프로비저닝할 수 있는 스토리지클래스의 파라미터를 설명한다.
- 19ee4c54df827df1: StorageClass 오브젝트는 네임스페이스 범위가 아니며, etcd 기준의 스토리지클래스 이름은 ObjectMeta.Name에 있다.
io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
- 0eaa532db088dc01: allowVolumeExpansion은 스토리지클래스가 볼륨 확장을 허용하는지 여부를 나타낸다.
io.k8s.api.storage.v1.StorageClass/allowedTopologies:
- cffb3f8cbb8bba29: allowedTopologies는 볼륨을 동적으로 프로비저닝할 수 있는 노드 토폴로지를 제한한다.
  a9d898530a2cd8b1: 각 볼륨 플러그인은 자신이 지원하는 토폴로지 명세를 정의한다.
  729c4a486a15433c: 빈 TopologySelectorTerm 목록은 토폴로지 제한이 없음을 의미한다.
  51d8cf8010e06f5f: 이 필드는 VolumeScheduling 기능을 활성화한 서버에서만 적용된다.
io.k8s.api.storage.v1.StorageClass/mountOptions:
- 0f5713ffc4ceb16d: mountOptions는 동적으로 프로비저닝되는 이 스토리지클래스의 PersistentVolume에 대한 mountOptions를 제어한다.
  6f0f05151144a072: '예: ["ro", "soft"].'
  13c6098daf059636: 검증되지 않으며, 유효하지 않은 옵션이 있으면 PV의 마운트가 실패할 뿐이다.
io.k8s.api.storage.v1.StorageClass/parameters:
- 40c74b6333f59a65: parameters는 이 스토리지클래스의 볼륨을 생성해야 하는 프로비저너의 파라미터를 담는다.
io.k8s.api.storage.v1.StorageClass/provisioner:
- e64dcc84b99d773f: provisioner는 프로비저너의 유형을 나타낸다.
io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
- 2634e2523452439d: reclaimPolicy는 동적으로 프로비저닝되는 이 스토리지클래스의 PersistentVolume에 대한 reclaimPolicy를 제어한다.
  16acef51e9d4af96: 기본값은 Delete이다.
io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
- 46b707b35e353462: volumeBindingMode는 PersistentVolumeClaim을 어떻게 프로비저닝하고 바인딩해야 하는지를 나타낸다.
  40938690324ccd9f: 설정하지 않으면 VolumeBindingImmediate가 사용된다.
  b173c9aeb2fd364f: 이 필드는 VolumeScheduling 기능을 활성화한 서버에서만 적용된다.
- 4ba41f1c17e139d1: PersistentVolumeClaim을 즉시 프로비저닝하고 바인딩해야 함을 나타낸다.
  e58ad9b9038426ab: 기본 모드이다.
- 965d0e788ba080f9: PersistentVolumeClaim을 참조하는 첫 번째 파드가 생성될 때까지 PersistentVolumeClaim을 프로비저닝하고 바인딩해서는 안 됨을 나타낸다.
  1763f66c4057824c: 볼륨의 프로비저닝과 바인딩은 파드 스케줄링 중에 이루어진다.
io.k8s.api.storage.v1.StorageClassList:
- fcd06557acbebca0: StorageClassList는 스토리지클래스의 모음이다.
io.k8s.api.storage.v1.TokenRequest:
- 5a0ea2d8ed1c2465: TokenRequest는 서비스 어카운트 토큰의 파라미터를 담는다.
io.k8s.api.storage.v1.TokenRequest/audience:
- 0716882874311451: audience는 "TokenRequestSpec"에 있는 토큰의 의도된 대상(audience)이다.
  c78efd73e6ebb716: 기본값은 kube apiserver의 대상이다.
io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
- e489d8d928e38f7e: expirationSeconds는 "TokenRequestSpec"에 있는 토큰의 유효 기간이다.
  4f52ec4669e4dfc7: 기본값은 "TokenRequestSpec"에 있는 "ExpirationSeconds"의 기본값과 같다.
io.k8s.api.storage.v1.VolumeAttachment:
- 25f1d1254ec8911e: VolumeAttachment는 지정된 볼륨을 지정된 노드에 연결하거나 그 노드에서 분리하려는 의도를 담는다.
- 08f40d92630e8568: VolumeAttachment 오브젝트는 네임스페이스 범위가 아니다.
io.k8s.api.storage.v1.VolumeAttachment/spec:
- 6aa6d1778add2001: spec은 볼륨 연결/분리의 의도한 동작에 대한 명세를 나타낸다.
  d3244a5aa725d57c: 쿠버네티스 시스템이 채운다.
io.k8s.api.storage.v1.VolumeAttachment/status:
- 60545392d17cc8a1: status는 VolumeAttachment 요청의 상태를 나타낸다.
  981e0d3e3e691a5c: 연결 또는 분리 작업을 완료하는 엔터티, 즉 external-attacher가 채운다.
io.k8s.api.storage.v1.VolumeAttachmentSource:
- 088ca5b1960466ec: VolumeAttachmentSource는 연결해야 하는 볼륨을 나타낸다.
  2fbfe84e4b9da3e2: 현재는 PersistentVolume만 external-attacher를 통해 연결할 수 있으며, 앞으로는 파드의 인라인 볼륨도 허용될 수 있다.
  fdabd9cf7db84874: 정확히 하나의 멤버만 설정할 수 있다.
io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
- cd7bb72a3898d609: inlineVolumeSpec은 파드의 인라인 VolumeSource로 정의된 퍼시스턴트볼륨을 연결하는 데 필요한 모든 정보를 담는다.
  190d4513d9a3fb65: 이 필드는 CSIMigration 기능을 위해서만 채워진다.
  3266901daba17758: 파드의 인라인 VolumeSource에서 PersistentVolumeSpec으로 변환된 필드를 담는다.
  011fc89a61c12c2e: 이 필드는 베타 수준이며 CSIMigration 기능을 활성화한 서버에서만 적용된다.
io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
- 437daaa3bceb3c89: persistentVolumeName은 연결할 퍼시스턴트볼륨의 이름을 나타낸다.
io.k8s.api.storage.v1.VolumeAttachmentSpec:
- b2246ee1ce05ff76: VolumeAttachmentSpec은 VolumeAttachment 요청의 명세이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
- a1254c2f18442f8c: attacher는 이 요청을 반드시 처리해야 하는 볼륨 드라이버의 이름을 나타낸다.
  e4cafa960f8b88a1: GetPluginName()이 반환하는 이름이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
- a83b1e2d70e5ac58: nodeName은 볼륨을 연결해야 하는 노드를 나타낸다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
- acf4d130f357994c: source는 연결해야 하는 볼륨을 나타낸다.
io.k8s.api.storage.v1.VolumeAttachmentStatus:
- 8601f94a10d5f9c1: VolumeAttachmentStatus는 VolumeAttachment 요청의 상태이다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
- db3d68eb860c7098: attachError는 연결 작업 중에 발생한 오류가 있으면 그중 마지막 오류를 나타낸다.
  bf3ddefc1053f90a: 이 필드는 연결 작업을 완료하는 엔터티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
- 45223861ba19f775: attached는 볼륨이 성공적으로 연결되었음을 나타낸다.
  a1964669b034da9b: 이 필드는 연결 작업을 완료하는 엔터티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
- 35d58c65f79ea0a4: attachmentMetadata는 연결에 성공하면, 연결 작업이 반환한 정보 중 이후의 WaitForAttach 또는 Mount 호출에 전달해야 하는 모든 정보로 채워진다.
  959079158705fc98: 이 필드는 연결 작업을 완료하는 엔터티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
- d801b3b953b12987: detachError는 분리 작업 중에 발생한 오류가 있으면 그중 마지막 오류를 나타낸다.
  332f5c2c2e1b0b00: 이 필드는 분리 작업을 완료하는 엔터티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttributesClass:
- 3007ebf53585b20a: VolumeAttributesClass는 CSI 드라이버가 정의한 변경 가능한 볼륨 속성의 명세를 나타낸다.
  ca9af94f806c9380: 이 클래스는 PersistentVolumeClaim을 동적으로 프로비저닝할 때 지정할 수 있으며, 프로비저닝 후에 PersistentVolumeClaim 명세에서 변경할 수 있다.
io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
- 80ba7e2aa4223ae6: CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
- fdd8a56aeead0344: parameters는 CSI 드라이버가 정의한 볼륨 속성을 담는다.
  f157c860e0d624cb: 이 값은 쿠버네티스가 해석할 수 없는(opaque) 값이며 CSI 드라이버에 직접 전달된다.
  6b7440b997b774e2: 기반 스토리지 제공자는 기존 볼륨에서 이러한 속성의 변경을 지원하지만, parameters 필드 자체는 변경할 수 없다.
  b411548f3a5407dc: 볼륨 업데이트를 실행하려면 새 파라미터로 새 VolumeAttributesClass를 생성하고, 새 VolumeAttributesClass를 참조하도록 PersistentVolumeClaim을 업데이트해야 한다.
- 659601ffb8b0743a: 이 필드는 필수이며 키/값 쌍을 하나 이상 담아야 한다.
  d49f1c877a657d5b: 키는 비어 있을 수 없고, 파라미터는 최대 512개이며 누적 크기는 최대 256K이다.
  81c946a33a0c8d70: CSI 드라이버가 유효하지 않은 파라미터를 거부하면 대상 PersistentVolumeClaim은 modifyVolumeStatus 필드에서 "Infeasible" 상태로 설정된다.
io.k8s.api.storage.v1.VolumeError:
- 1b4fd6e5181b3978: VolumeError는 볼륨 작업 중에 발생한 오류를 담는다.
io.k8s.api.storage.v1.VolumeError/errorCode:
- b3f8cc322ef860dd: errorCode는 연결 또는 분리 작업 중에 발생한 오류를 나타내는 숫자 gRPC 코드이다.
- feac92b54fa8b21a: 이 필드를 설정하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- 2ba8d009077c405e: 선택 사항인 베타 필드이며, 설정하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.VolumeError/message:
- 99b093207ba0040c: message는 연결 또는 분리 작업 중에 발생한 오류를 나타낸다.
  288f0792818edde7: 이 문자열은 로그에 남을 수 있으므로 민감한 정보를 포함해서는 안 된다.
io.k8s.api.storage.v1.VolumeError/time:
- ed256a1ae4012a2e: time은 오류가 발생한 시각을 나타낸다.
io.k8s.api.storage.v1.VolumeNodeResources:
- 21d87af01257f41b: VolumeNodeResources는 볼륨 스케줄링을 위한 리소스 한도의 집합이다.
io.k8s.api.storage.v1.VolumeNodeResources/count:
- 15304bff9c86f3ff: count는 CSI 드라이버가 관리하는 고유한 볼륨을 한 노드에서 사용할 수 있는 최대 개수를 나타낸다.
  ce159e89fb3b736e: 볼륨이 노드에 연결되고 그 노드에 마운트까지 되더라도 두 번이 아니라 한 번 사용한 것으로 센다.
  ed8cdead84107bae: 같은 노드의 여러 파드가 하나의 고유한 볼륨을 공유하는 경우에도 같은 규칙이 적용된다.
  6e52b2c2c85c9ca0: 이 필드를 지정하지 않으면 이 노드에서 지원되는 볼륨의 수에 제한이 없다.
