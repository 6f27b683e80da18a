# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.TopologySelectorLabelRequirement:
- 7820f11ab8318430: 토폴로지 셀렉터 요구 사항은 주어진 레이블에 대한 셀렉터이다.
  9495a6cd9e8bee63: 알파 기능이며, 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
- bf4a6c9940133773: 문자열 배열이다.
  0a3f57a89e924f30: 그중 하나가 선택할 레이블과 일치해야 한다.
  6dc306d95af82c41: 배열의 항목은 OR로 결합된다.
io.k8s.api.core.v1.TopologySelectorTerm:
- eca22d0c583e6820: 토폴로지 셀렉터 조건은 레이블 쿼리의 결과를 나타낸다.
  3a95269f55c220a1: 조건이 null이거나 비어 있으면 어떤 오브젝트와도 일치하지 않는다.
  bd001550599d6d2a: 한 조건의 요구 사항은 AND로 결합된다.
  224fe206d27c7860: NodeSelectorTerm의 기능 가운데 일부를 제공한다.
  c8f6b5d682550e5f: 알파 기능이며, 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
- 76944a03e226a1b0: 토폴로지 셀렉터의 요구 사항이며, 각각 레이블 하나에 대한 것이다.
io.k8s.api.storage.v1.CSIDriver:
- c9ac88b9687fb225: CSIDriver는 클러스터에 배포된 컨테이너 스토리지 인터페이스(Container Storage Interface, CSI) 볼륨 드라이버를 설명한다.
  16ba454fb3f08ed7: 쿠버네티스의 연결/분리 컨트롤러는 이 오브젝트를 읽어 연결 작업이 필요한지 알아낸다.
  d96dc7a0753c90ab: kubelet은 이 오브젝트를 읽어 마운트할 때 파드 정보를 전달해야 하는지 알아낸다.
  8f65bb0136cbd2a0: CSIDriver 오브젝트는 네임스페이스에 속하지 않는다.
io.k8s.api.storage.v1.CSIDriver/metadata:
- 6e01073d0cc474a4: '`metadata.name`은 이 오브젝트가 가리키는 CSI 드라이버의 이름이다. 이 값은 반드시 드라이버가 CSI 호출 `GetPluginName()`에서 반환하는 이름이어야 한다. 이름은 63자 이하여야 한다. 이름은 영숫자(`[a-z0-9A-Z]`)로 시작하고 끝나야 한다. 그 사이에는 대시(`-`), 점(`.`), 영숫자를 쓸 수 있다.'
io.k8s.api.storage.v1.CSIDriver/spec:
- 0c48ac57a334ad69: CSI 드라이버의 명세이다.
io.k8s.api.storage.v1.CSIDriverList:
- ffb6982ffaeec93a: '{kind|은는} {item} 오브젝트의 컬렉션이다.'
io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
- 9bd20a64b26575ee: 이 CSI 볼륨 드라이버가 CSI 메서드 `ControllerPublishVolume()`을 구현하고 있어 연결 작업이 필요한지를 나타낸다. 연결 작업이 필요하면 쿠버네티스의 연결/분리 컨트롤러가 볼륨 연결 인터페이스를 호출해야 한다. 이 인터페이스는 VolumeAttachment의 상태를 확인하고 볼륨이 연결될 때까지 기다리며, 그런 다음에야 마운트가 이어진다. CSI external-attacher는 CSI 볼륨 드라이버와 협력한다. 연결 작업이 완료되면 external-attacher가 VolumeAttachment의 상태를 업데이트한다. 값이 `false`이면 연결 작업을 건너뛴다. 그렇지 않으면 연결 작업을 수행한다.
io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
- a9daf6e496b75340: 기반 볼륨이 마운트 전 소유권 및 권한 변경을 지원하는지를 나타낸다.
  c105c5bcb7173ac0: 자세한 내용은 FSGroupPolicy의 각 값을 참고한다.
- 879da1586c098683: 쿠버네티스 1.29 미만 버전에서는 이 필드를 변경할 수 없었다. 이제는 변경할 수 있다.
- 858aea492576392c: 기본값은 `ReadWriteOnceWithFSType`이며, 쿠버네티스가 소유권과 권한을 수정할지를 볼륨마다 검사하여 결정한다.
  01015f03c3e7dd52: 기본 정책에서 `fsGroup`은 fstype이 정의되어 있고 볼륨의 접근 모드에 `ReadWriteOnce`가 포함된 경우에만 적용된다.
io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
- 0623d42a3c28507e: CSINode 오브젝트에 있는 이 드라이버의 할당 가능한 용량이 주기적으로 업데이트되는 간격(초)이다.
  ec95b8c29491c083: 이 필드를 설정하면 주기적인 업데이트와 용량 관련 실패로 트리거되는 업데이트가 모두 활성화된다.
  645f34ba9e19e155: 설정하지 않으면 주기적으로도, 용량 관련 실패가 감지될 때도 업데이트가 이루어지지 않으며, `allocatable.count`는 고정된 값으로 남는다.
  05f6c532041d08b2: 이 필드의 최솟값은 10초이다.
- f7a9a9bfa9d70166: '`MutableCSINodeAllocatableCount` 기능 게이트가 활성화되어 있어야 한다.'
- 6a35c7dcece96090: 베타 기능이다. `MutableCSINodeAllocatableCount` 기능 게이트가 활성화되어 있어야 한다.
io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
- ebede73c675b5277: '`true`이면 이 CSI 볼륨 드라이버에는 마운트 작업 중에 파드에 대한 추가 정보(podName, podUID 등)가 필요하다.'
  0063eb50ae2988ba: '`false`이면 마운트할 때 파드 정보가 전달되지 않는다.'
  87858512ad2e98b1: 기본값은 `false`이다.
- 2d9779c228e5acb6: CSI 드라이버는 배포 시 이 값을 지정한다.
  7f52610c8f9b128c: 값이 `true`이면 kubelet은 CSI `NodePublishVolume` 호출에서 파드 정보를 VolumeContext로 전달한다.
  ecf5493d46d7218a: VolumeContext로 받은 정보를 파싱하고 검증하는 것은 CSI 드라이버의 책임이다.
- 01269d3d0156ec80: '`podInfoOnMount`가 `true`이면 다음 VolumeContext가 전달된다.'
  415fefb7b85a00b7: 이 목록은 늘어날 수 있지만, 목록의 키는 접두사를 그대로 유지한다.
  198000e8723a8f45: '`csi.storage.k8s.io/pod.name`: 파드의 이름, `pod.Name`; `csi.storage.k8s.io/pod.namespace`: 파드의 네임스페이스, `pod.Namespace`; `csi.storage.k8s.io/pod.uid`: 파드의 UID, `string(pod.UID)`; `csi.storage.k8s.io/ephemeral`: CSIVolumeSource가 볼륨을 임시 인라인 볼륨으로 정의하면 값 `"true"`, 그렇지 않으면 `"false"`.'
- 0d1a67f12f7232b3: '`csi.storage.k8s.io/ephemeral`은 쿠버네티스 1.16에서 도입되었다. 이 필드는 VolumeLifecycleMode의 두 값인 `Persistent`와 `Ephemeral`을 모두 지원하는 드라이버에만 필수이다. 다른 드라이버는 파드 정보를 비활성화된 상태로 두거나, 이 필드를 무시하거나, 둘 다 할 수 있다. 쿠버네티스 1.15는 이 필드를 지원하지 않는다. 따라서 그러한 클러스터에서 드라이버는 한 가지 모드만 지원할 수 있다. 어떤 모드인지는 드라이버를 배포할 때, 예를 들어 드라이버의 커맨드라인 파라미터로 정한다.'
io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
- 0bde7e5af209153e: '`true`이면 CSI 드라이버는 자신이 설치되지 않은 노드에 파드를 스케줄링하지 않도록 요청한다.'
- 65f78c3122e7fea4: 이 옵션을 활성화하면 스케줄러는 CSI 드라이버가 설치되지 않은 노드에 파드를 스케줄링하지 않는다. cluster-autoscaler처럼 기본 스케줄러를 내장한 다른 모든 컴포넌트도 마찬가지이다.
- 0b45b69bbc83ac90: 일부 컴포넌트(cluster-autoscaler 등)는 스케줄러를 내장하고 스케줄러 플러그인을 사용하여 파드의 배치를 시뮬레이션한다. 이러한 컴포넌트는 CSINode 오브젝트에 어떤 CSI 드라이버가 등록되어 있는지를 반드시 고려해야 한다. 스케줄링 시뮬레이션 중에는 Node 오브젝트뿐만 아니라 시뮬레이션된 CSINode 오브젝트도 생성해야 한다. 그렇지 않으면, CSIDriver 오브젝트에 `preventPodSchedulingIfMissing`이 전역으로 활성화된 경우 노드의 CSI 드라이버 정보가 없기 때문에 스케줄러가 새로 생성된 노드를 모두 거부할 수 있다.
- 0ce41fcfc81c5363: '`VolumeLimitScaling` 기능 게이트(알파)가 필요하다.'
  ab4d0f203588d1ff: 기본값은 `false`이다.
io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
- 8270930cc1dbfb3a: '`true`이면 CSI 드라이버는 마운트된 볼륨에 변경 사항이 반영되도록 `NodePublishVolume`을 주기적으로 호출해 달라고 요청한다.'
  7a56464444c1f7ee: 기본값은 `false`이다.
- cd01109848b87c6b: '참고: 최초의 `NodePublishVolume` 호출이 성공한 뒤에 이어지는 `NodePublishVolume` 호출은 볼륨의 내용만 업데이트해야 한다.'
  5abc7e78ddf3c37a: 실행 중인 컨테이너에는 새 마운트 지점이 보이지 않는다.
io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
- 255f0c01711960ce: CSI 드라이버가 마운트 옵션 `-o context`를 지원하는지를 나타낸다.
- fa4069e69fba5f17: '`true`이면 드라이버는 모든 볼륨을 각각 다른 `-o context` 옵션으로 따로 마운트할 수 있음을 보장해야 한다.'
  7680b95c03058bd0: 이는 블록 장치의 파일 시스템이나 독립적인 공유 볼륨을 볼륨으로 제공하는 스토리지 백엔드에서 일반적이다.
  25cd09d41f9e8407: 쿠버네티스는 SELinux 컨텍스트가 명시적으로 설정된 파드를 위해 `ReadWriteOncePod` 볼륨을 마운트할 때 마운트 옵션 `-o context=xyz`로 `NodeStage`와 `NodePublish`를 호출한다.
  131c8b3fbbc43ad2: 이 동작은 앞으로 볼륨의 다른 접근 모드로 확장될 수 있다.
  e76ddc5bf293073b: 어떤 경우에도 쿠버네티스는 볼륨이 단 하나의 SELinux 컨텍스트로만 마운트되도록 보장한다.
- 310ce90a377275c3: '`false`이면 드라이버는 쿠버네티스로부터 특별한 SELinux 마운트 옵션을 받지 않는다.'
  a5d0b8d19291a970: 이는 더 큰 공유 파일 시스템의 하위 디렉터리인 볼륨에서 일반적이다.
- 1c51ae4f97c8e134: 기본값은 `false`이다.
io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
- c23b2bfdf3196ed2: CSI 드라이버는 이 필드를 사용하여, 서비스 어카운트 토큰을 VolumeContext 필드 대신 NodePublishVolumeRequest의 Secrets 필드로 전달받도록 명시적으로 선택할 수 있다. CSI 명세에는 토큰과 같은 민감한 정보를 위한 전용 Secrets 필드가 있다. Secrets 필드는 자격 증명을 처리하기에 적절한 메커니즘이다. 이 방식은 민감한 토큰이 볼륨 컨텍스트의 일부로 로그에 남는다는 보안 우려를 해소한다.
- 409c5439ce6d555e: '`true`이면 kubelet은 토큰을 Secrets 필드에만 `csi.storage.k8s.io/serviceAccount.tokens` 키로 담아 전달한다.'
  59b126f2178dce80: 이를 위해서는 VolumeContext 대신 Secrets 필드에서 토큰을 읽도록 CSI 드라이버를 업데이트해야 한다.
- 8f0c33a19df5b35f: '`false`이거나 설정하지 않으면 kubelet은 토큰을 VolumeContext에 `csi.storage.k8s.io/serviceAccount.tokens` 키로 담아 전달한다.'
  3d2c7c0f5d8ea8d7: 기존 동작이며, 기존 CSI 드라이버와의 하위 호환성을 유지한다.
- 01da665338c8d993: 이 필드는 `tokenRequests`가 구성된 경우에만 설정할 수 있다.
  a0da7937af9a997f: CSIDriver 명세에서 `tokenRequests` 없이 이 필드를 설정하면 API 서버가 이를 거부한다.
- 64932fa6dfa8cf83: 기본적으로, 이 필드를 설정하지 않으면 토큰은 VolumeContext 필드로 전달된다.
io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
- d46a03d983c0e6a0: '`true`이면 CSI 볼륨 드라이버는 파드를 스케줄링할 때 스토리지 용량을 고려하도록 요청한다. 배포된 드라이버는 용량 정보가 담긴 CSIStorageCapacity 오브젝트를 생성하여 이 용량을 보고한다.'
- 516c3674bcb497db: 이 검사는 드라이버를 배포할 때 바로 활성화할 수 있다.
  35ab69ad0f677e11: 그러면 지연 바인딩을 사용하는 새 볼륨의 프로비저닝은 배포된 드라이버가 적합한 CSIStorageCapacity 오브젝트를 게시할 때까지 일시 중지된다.
- 8cc17a9b5509aefe: 또는 드라이버를 배포할 때 이 필드를 설정하지 않거나 `false`로 두었다가, 스토리지 용량 정보가 게시된 뒤에 변경할 수 있다.
- 5209e61103ff1300: 쿠버네티스 1.22 이하 버전에서는 이 필드를 변경할 수 없었다. 이제는 변경할 수 있다.
io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
- 401e21955f368fc2: 'CSI 드라이버의 인증에 필요한 서비스 어카운트 토큰이다. 드라이버가 볼륨을 마운트하는 파드의 토큰이다. CSI `NodePublishVolume` 호출에서 kubelet은 이 토큰을 VolumeContext로 전달한다. 드라이버는 다음 VolumeContext를 파싱하고 검증해야 한다:'
- 27edfa9892af4b3e: '참고: 각 TokenRequest의 대상(audience)은 서로 달라야 하며, 빈 문자열인 토큰은 최대 하나이다.'
  ab728887251762a9: 이전 토큰이 만료된 뒤 새 토큰을 받으려면 `requiresRepublish`를 사용할 수 있으며, 이 필드는 `NodePublishVolume`을 주기적으로 트리거한다.
io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
- 50785f6531925504: 이 CSI 볼륨 드라이버가 지원하는 볼륨의 종류이다. 목록이 비어 있으면 기본값은 `Persistent`이다. 이 사용 방식은 CSI 명세에 정의되어 있으며, 쿠버네티스는 일반적인 PV와 PVC로 이를 구현한다.
- f87f291bc824f1b9: 다른 모드는 `Ephemeral`이다.
  effa72abc85a412a: 이 모드에서는 파드 명세가 CSIVolumeSource를 사용하여 볼륨을 인라인으로 정의하며, 각 볼륨의 라이프사이클은 파드의 라이프사이클에 묶인다.
  c26314df0bd9b6f6: 드라이버는 이러한 볼륨에 대해 `NodePublishVolume` 호출만 받으므로 이 모드를 인식해야 한다.
- 25dc626fdc2a0863: '드라이버는 한 가지 모드 또는 여러 모드를 지원할 수 있다. 앞으로 모드가 더 추가될 수 있다. 이 모드의 구현에 대한 자세한 정보: [임시 로컬 볼륨](https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html)'
- f2087c002217cd72: 이 필드는 베타이다.
  e5aa5ec2ac988912: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSINode:
- a3e1e23bd9285e4e: CSINode는 노드에 설치된 모든 CSI 드라이버에 대한 정보를 담는다. CSI 드라이버가 CSINode 오브젝트를 직접 생성할 필요는 없다. 드라이버가 사이드카 컨테이너 node-driver-registrar를 사용하면 kubelet이 그 CSI 드라이버에 대한 CSINode 오브젝트를 자동으로 채운다. 이는 kubelet 플러그인 등록의 일부이다. CSINode의 이름은 해당 노드의 이름과 같다. 오브젝트가 없다는 것은 노드에서 사용할 수 있는 CSI 드라이버가 없거나 kubelet이 이 오브젝트를 생성하지 않는 이전 버전이라는 두 가지 중 하나를 의미한다. CSINode에는 해당 Node 오브젝트를 가리키는 OwnerReference가 있다.
io.k8s.api.storage.v1.CSINode/metadata:
- a1c5521247f6e4ea: '`metadata.name`은 쿠버네티스 노드의 이름이어야 한다.'
io.k8s.api.storage.v1.CSINode/spec:
- e191156f2e6da3eb: CSINode의 명세이다.
io.k8s.api.storage.v1.CSINodeDriver:
- 0f9899c1e6896e31: 노드에 설치된 CSI 드라이버 하나의 명세에 대한 정보이다.
io.k8s.api.storage.v1.CSINodeDriver/allocatable:
- 56cdc97996561b47: 노드에서 스케줄링에 사용할 수 있는 볼륨 리소스이다.
  b8bb48f5567ff83f: 이 필드는 베타이다.
io.k8s.api.storage.v1.CSINodeDriver/name:
- 66535e447614e1a2: 이 오브젝트가 가리키는 CSI 드라이버의 이름이다.
  4f597b103c903674: 이 값은 반드시 드라이버가 CSI 호출 `GetPluginName()`에서 반환하는 이름이어야 한다.
io.k8s.api.storage.v1.CSINodeDriver/nodeID:
- d396833f630cecd9: 드라이버 관점에서 본 노드의 ID이다. 이 필드를 사용하면 쿠버네티스는 노드를 다른 이름으로 부르는 스토리지 시스템과 통신할 수 있다. 예를 들어 쿠버네티스가 `node1`이라고 부르는 노드를 스토리지 시스템은 `nodeA`라고 부를 수 있다. 쿠버네티스가 특정 노드에 볼륨을 연결하라고 스토리지 시스템에 지시할 때, 스토리지 시스템이 이해하는 이 필드의 ID를 사용할 수 있다. 이 예에서는 `node1` 대신 `nodeA`를 사용한다. 필수 필드이다.
io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
- ba0e4d66a2c90af7: 드라이버가 지원하는 토폴로지 키이다.
  014fb5f364c2fad5: '클러스터에서 초기화되는 동안 드라이버는 자신이 이해하는 토폴로지 키(예: `company.com/zone`, `company.com/region`)를 제공한다.'
  4d362e9dce154a2b: 노드에서 초기화되는 동안 드라이버는 같은 토폴로지 키를 값과 함께 제공한다.
  1f1bfe218816da6b: kubelet은 이 키를 자신의 Node 오브젝트에 레이블로 노출한다.
  18eb43cb7c0af6c3: 쿠버네티스는 토폴로지를 고려한 프로비저닝에 이 목록을 사용하여, Node 오브젝트에서 어떤 레이블을 가져와 드라이버에 다시 전달할지 알 수 있다.
  640dca665376e85d: 노드마다 서로 다른 토폴로지 키를 사용할 수 있다.
  55af20c8be6d2c74: 드라이버가 토폴로지를 지원하지 않으면 목록이 비어 있을 수 있다.
io.k8s.api.storage.v1.CSINodeSpec:
- 456c7944330350f8: 노드에 설치된 각 CSI 드라이버의 명세에 대한 정보이다.
io.k8s.api.storage.v1.CSINodeSpec/drivers:
- f4d1bb2dc9985e7e: 노드에 존재하는 모든 CSI 드라이버에 대한 정보이다.
  599554ec851d0081: 목록에 있는 드라이버가 모두 제거되면 목록이 비게 될 수 있다.
io.k8s.api.storage.v1.CSIStorageCapacity:
- ff2fc5a33835357c: CSIStorageCapacity는 CSI `GetCapacity` 호출 한 번의 결과를 저장한다.
  d04e00d7c75aed57: CSIStorageCapacity는 주어진 StorageClass에 대해 특정 토폴로지 세그먼트에서 사용할 수 있는 용량을 나타낸다.
  3876a5b90bfad832: 이 정보는 새 PersistentVolume을 어디에 인스턴스화할지 결정하는 데 사용할 수 있다.
- 77e563673f91d7b9: '예를 들어 이러한 오브젝트는 다음을 표현할 수 있다:'
- b0d40922c42892b3: '`topology.kubernetes.io/zone=us-east1`에서 StorageClass `standard`에 사용할 수 있는 용량은 `1234 GiB`이다.'
- e352e816a32d0443: '`kubernetes.io/hostname=knode-abc123`에서 StorageClass `localssd`에 사용할 수 있는 용량은 `10 GiB`이다.'
- 8ddef3506b737c5f: '다음 세 가지 경우는 각각 특정 조합에 사용할 수 있는 용량이 없음을 의미한다:'
- 96401c672d4c4276: 토폴로지와 스토리지클래스 이름이 적합한 오브젝트가 존재하지 않는다.
- 5892af433555c8bb: 그러한 오브젝트가 존재하지만 용량이 설정되어 있지 않다.
- 6b8b3e6de48873fe: 그러한 오브젝트가 존재하지만 용량이 0이다.
- 3e890bc4225932e0: 어느 방식이 더 적합한지는 이러한 오브젝트를 만드는 쪽이 결정한다.
- 8c095dbf753940a2: CSI 드라이버가 `CSIDriverSpec.storageCapacity`로 용량 인식 스케줄링을 명시적으로 선택하면 kube-scheduler가 이러한 오브젝트를 사용한다.
  c233961ac14d1d59: 적합하지 않은 노드를 걸러 내기 위해 스케줄러는 `maximumVolumeSize`를 보류 중인 볼륨의 요청 크기와 비교한다.
  541128d123be02c1: '`maximumVolumeSize`가 설정되어 있지 않으면 스케줄러는 대신 `capacity`와 비교하는데, 이는 덜 정밀하다.'
  9fda13d938374e09: '`capacity`도 설정되어 있지 않으면 스케줄러는 용량이 부족하다고 가정하고 다른 노드를 시도한다.'
io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
- 17d0aa86f9c0a10f: CSI 드라이버가 GetCapacityRequest에 대한 GetCapacityResponse에서 보고한 값이다. 그 요청의 토폴로지와 파라미터는 앞의 필드와 일치한다.
- 101fc90863a76b26: 현재의 의미(CSI 명세 1.2)는 볼륨을 프로비저닝할 수 있는 스토리지에서 사용 가능한 용량(바이트)이다.
  f52c07c91f4532b7: 이 필드가 설정되어 있지 않으면 현재 이 정보가 없다는 뜻이다.
io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
- f950a2003f832136: CSI 드라이버가 GetCapacityRequest에 대한 GetCapacityResponse에서 보고한 값이다. 그 요청의 토폴로지와 파라미터는 앞의 필드와 일치한다.
- a1ed7c69b909646d: CSI 명세 1.4.0부터 이 값의 의미는 GetCapacityRequest에서와 같은 파라미터로 볼륨을 생성할 때 `CreateVolumeRequest.capacity_range.required_bytes` 필드에 쓸 수 있는 가장 큰 크기이다.
  4b9a381e1e1abca0: 쿠버네티스 API에서 이에 해당하는 값은 볼륨 클레임의 `ResourceRequirements.Requests`이다.
io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
- 1a5f93078c0f0511: '이름에 특별한 의미는 없지만 DNS 서브도메인이어야 한다(점을 쓸 수 있으며, 최대 253자). 클러스터에 있는 다른 CSI 드라이버와 충돌하지 않도록 다음 중 하나를 권장한다: `csisc-<uuid>`, 생성된 이름, CSI 드라이버의 고유한 이름으로 끝나는 역방향 도메인 이름.'
- ada62ecca88cd1a0: 오브젝트는 네임스페이스에 속한다.
io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
- 466487d747151279: 용량이 보고된 스토리지에 접근할 수 있는 노드를 정의한다.
  5b3ec25172109e27: 이 필드가 설정되어 있지 않으면 클러스터의 어떤 노드도 스토리지에 접근할 수 없다.
  48f25b1ff14bae69: 비어 있으면 모든 노드가 스토리지에 접근할 수 있다.
  2fc3c39a3f2d8f02: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
- b5de9adfde4ec60e: 보고된 용량이 적용되는 StorageClass의 이름이다.
  94eab811ac8a13e2: 요구 사항은 StorageClass 오브젝트의 이름에 대한 것과 같아서, DNS 서브도메인이어야 하며 비어 있어서는 안 된다.
  f032304179527ae5: 해당 StorageClass 오브젝트가 사라지면 CSIStorageCapacity 오브젝트는 쓸모가 없어지며, 이를 생성한 주체가 제거해야 한다.
  d76c1daf374c89d0: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacityList/items:
- 1a3367ec464a3f52: '{kind} 오브젝트의 목록이다.'
io.k8s.api.storage.v1.StorageClass:
- 349008bcd9bffe0c: StorageClass는 PersistentVolume을 동적으로 프로비저닝할 수 있는 스토리지 클래스의 파라미터를 설명한다.
- 19ee4c54df827df1: StorageClass 오브젝트는 네임스페이스에 속하지 않는다. etcd가 스토리지클래스를 저장하는 데 쓰는 이름은 `metadata.name`에 있다.
io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
- 0eaa532db088dc01: 스토리지클래스가 볼륨의 확장을 허용하는지를 나타낸다.
io.k8s.api.storage.v1.StorageClass/allowedTopologies:
- cffb3f8cbb8bba29: 볼륨을 동적으로 프로비저닝할 수 있는 노드 토폴로지를 제한한다.
  a9d898530a2cd8b1: 각 볼륨 플러그인은 자신이 지원하는 토폴로지 명세를 정의한다.
  729c4a486a15433c: TopologySelectorTerm의 목록이 비어 있으면 토폴로지가 제한되지 않는다.
  51d8cf8010e06f5f: '`VolumeScheduling` 기능이 활성화된 서버만 이 필드를 적용한다.'
io.k8s.api.storage.v1.StorageClass/mountOptions:
- 13c6098daf059636: '이 스토리지클래스로 동적으로 프로비저닝되는 PersistentVolume의 `mountOptions`이다(예: `["ro", "soft"]`). 이 옵션은 검증되지 않으며, 그중 하나라도 유효하지 않으면 PV의 마운트가 실패한다.'
io.k8s.api.storage.v1.StorageClass/parameters:
- 40c74b6333f59a65: 이 스토리지클래스의 볼륨을 생성하는 프로비저너의 파라미터이다.
io.k8s.api.storage.v1.StorageClass/provisioner:
- e64dcc84b99d773f: 프로비저너의 타입이다.
io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
- 2634e2523452439d: 이 스토리지클래스로 동적으로 프로비저닝되는 PersistentVolume의 `reclaimPolicy`이다.
  16acef51e9d4af96: 기본값은 `Delete`이다.
io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
- 46b707b35e353462: PersistentVolumeClaim을 프로비저닝하고 바인딩하는 방법이다.
  40938690324ccd9f: 이 필드를 설정하지 않으면 `Immediate`가 사용된다.
  b173c9aeb2fd364f: '`VolumeScheduling` 기능이 활성화된 서버만 이 필드를 적용한다.'
- 4ba41f1c17e139d1: PersistentVolumeClaim을 즉시 프로비저닝하고 바인딩한다.
  e58ad9b9038426ab: 기본 모드이다.
- 965d0e788ba080f9: PersistentVolumeClaim을 참조하는 첫 번째 파드가 생성된 뒤에만 PersistentVolumeClaim을 프로비저닝하고 바인딩한다.
  1763f66c4057824c: 볼륨의 프로비저닝과 바인딩은 파드 스케줄링 중에 이루어진다.
io.k8s.api.storage.v1.StorageClassList:
- fcd06557acbebca0: StorageClassList는 스토리지클래스의 컬렉션이다.
io.k8s.api.storage.v1.TokenRequest:
- 5a0ea2d8ed1c2465: 서비스 어카운트 토큰의 파라미터이다.
io.k8s.api.storage.v1.TokenRequest/audience:
- 0716882874311451: TokenRequestSpec의 토큰을 받을 대상(audience)이다.
  c78efd73e6ebb716: 기본값은 kube-apiserver의 대상이다.
io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
- 4f52ec4669e4dfc7: TokenRequestSpec의 토큰이 유효한 시간(초)이다. 기본값은 TokenRequestSpec에 있는 `expirationSeconds`의 기본값과 같다.
io.k8s.api.storage.v1.VolumeAttachment:
- 25f1d1254ec8911e: VolumeAttachment는 지정된 볼륨을 지정된 노드에 연결하거나 그 노드에서 분리하려는 의도를 담는다.
- 08f40d92630e8568: VolumeAttachment 오브젝트는 네임스페이스에 속하지 않는다.
io.k8s.api.storage.v1.VolumeAttachment/spec:
- 6aa6d1778add2001: 볼륨을 연결하거나 분리할 때 의도한 동작의 명세이다.
  d3244a5aa725d57c: 쿠버네티스 시스템이 설정한다.
io.k8s.api.storage.v1.VolumeAttachment/status:
- 60545392d17cc8a1: VolumeAttachment 요청의 상태이다.
  981e0d3e3e691a5c: 연결 또는 분리 작업을 완료하는 엔터티, 즉 external-attacher가 설정한다.
io.k8s.api.storage.v1.VolumeAttachmentSource:
- fdabd9cf7db84874: 연결할 볼륨이다. 현재는 PersistentVolume만 external-attacher로 연결할 수 있다. 앞으로는 파드의 인라인 볼륨도 허용될 수 있다. 필드 가운데 정확히 하나만 설정할 수 있다.
io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
- 011fc89a61c12c2e: 파드의 인라인 VolumeSource가 정의하는 PersistentVolume을 연결하는 데 필요한 모든 정보이다. 이 정보는 이 VolumeSource의 필드를 PersistentVolumeSpec으로 변환한 것으로 이루어진다. 이 필드는 `CSIMigration` 기능을 위해서만 채워진다. 이 필드는 베타이다. `CSIMigration` 기능이 활성화된 서버만 이 필드를 적용한다.
io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
- 437daaa3bceb3c89: 연결할 PersistentVolume의 이름이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec:
- b2246ee1ce05ff76: VolumeAttachment 요청의 명세이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
- e4cafa960f8b88a1: 이 요청을 반드시 처리해야 하는 볼륨 드라이버의 이름이며, `GetPluginName()`이 반환하는 이름이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
- a83b1e2d70e5ac58: 볼륨을 연결할 노드이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
- acf4d130f357994c: 연결할 볼륨이다.
io.k8s.api.storage.v1.VolumeAttachmentStatus:
- 8601f94a10d5f9c1: VolumeAttachment 요청의 상태이다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
- db3d68eb860c7098: 연결 작업 중에 오류가 발생한 경우, 가장 최근의 오류이다.
  bf3ddefc1053f90a: 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
- 45223861ba19f775: 볼륨이 성공적으로 연결되었는지를 나타낸다.
  a1964669b034da9b: 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
- 959079158705fc98: 연결 작업이 성공하면서 정보를 반환한 경우, 그 정보이다. 이 정보는 이후의 `WaitForAttach` 또는 `Mount` 호출에 전달해야 한다. 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
- d801b3b953b12987: 분리 작업 중에 오류가 발생한 경우, 가장 최근의 오류이다.
  332f5c2c2e1b0b00: 분리 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
io.k8s.api.storage.v1.VolumeAttributesClass:
- ca9af94f806c9380: VolumeAttributesClass는 CSI 드라이버가 정의하는, 변경 가능한 볼륨 속성을 지정한다. 이 클래스는 PersistentVolumeClaim을 동적으로 프로비저닝할 때 지정할 수 있다. 프로비저닝한 뒤에는 PersistentVolumeClaim 명세에서 변경할 수 있다.
io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
- 80ba7e2aa4223ae6: CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
- b411548f3a5407dc: CSI 드라이버가 정의하는 볼륨 속성이다. 쿠버네티스는 이 속성의 값을 해석하지 않고(opaque) CSI 드라이버에 직접 전달한다. 드라이버 뒤에 있는 스토리지 제공자는 이미 존재하는 볼륨에 대해 이러한 속성의 변경을 지원한다. 그러나 `parameters` 필드 자체는 변경할 수 없다. 볼륨의 업데이트를 시작하려면 새 파라미터로 새 VolumeAttributesClass를 생성한다. 그런 다음 새 VolumeAttributesClass를 참조하도록 PersistentVolumeClaim을 업데이트한다.
- 81c946a33a0c8d70: 이 필드는 필수이며 키/값 쌍을 적어도 하나 담아야 한다. 키는 비어 있을 수 없다. 파라미터는 최대 512개까지 둘 수 있으며, 누적 크기는 최대 256K이다. CSI 드라이버가 유효하지 않은 파라미터를 거부하면 대상 PersistentVolumeClaim은 `modifyVolumeStatus` 필드에서 `Infeasible` 상태로 설정된다.
io.k8s.api.storage.v1.VolumeError:
- 1b4fd6e5181b3978: 볼륨 작업 중에 발생한 오류이다.
io.k8s.api.storage.v1.VolumeError/errorCode:
- b3f8cc322ef860dd: 연결 또는 분리 작업 중에 발생한 오류를 나타내는 숫자 gRPC 코드이다.
- feac92b54fa8b21a: 이 필드에는 `MutableCSINodeAllocatableCount` 기능 게이트가 필요하다. 이 게이트가 활성화된 경우에만 필드를 설정할 수 있다.
- 2ba8d009077c405e: 이 필드는 선택 사항이다. 이 필드는 베타이다. 이 필드에는 `MutableCSINodeAllocatableCount` 기능 게이트가 필요하다. 이 게이트가 활성화된 경우에만 필드를 설정할 수 있다.
io.k8s.api.storage.v1.VolumeError/message:
- 288f0792818edde7: 연결 또는 분리 작업 중에 발생한 오류이다. 이 문자열은 로그에 기록될 수 있다. 그러므로 민감한 정보를 포함해서는 안 된다.
io.k8s.api.storage.v1.VolumeError/time:
- ed256a1ae4012a2e: 오류가 발생한 시각이다.
io.k8s.api.storage.v1.VolumeNodeResources:
- 21d87af01257f41b: 볼륨 스케줄링에 적용되는 리소스 한도의 집합이다.
io.k8s.api.storage.v1.VolumeNodeResources/count:
- 15304bff9c86f3ff: 한 노드에서 사용할 수 있는, CSI 드라이버의 고유한 볼륨의 최대 개수이다.
  ce159e89fb3b736e: 볼륨이 노드에 연결되고 그 노드에 마운트까지 되더라도 두 번이 아니라 한 번 사용한 것으로 센다.
  ed8cdead84107bae: 같은 노드의 여러 파드가 하나의 고유한 볼륨을 공유하는 경우에도 같은 규칙이 적용된다.
  6e52b2c2c85c9ca0: 이 필드를 지정하지 않으면 이 노드에서 지원되는 볼륨의 수에 제한이 없다.
