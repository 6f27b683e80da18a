# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.TopologySelectorLabelRequirement:
- 713e0123b0700f44 A59: 지정한 레이블과의 일치 여부를 판단하는 토폴로지 셀렉터 요구 사항이다.
  4687be41aa9cad39 cf6a442e44b2b578 A42: 알파 기능이며 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
- 4d9a587b42213e41 A20: 문자열 값의 배열이다.
  aeb26280e6bb7cda 818ec1be515b8d5d A36: 값 중 하나가 레이블과 일치해야 선택된다.
  b03f9788e40745ff d460338f054708dd A10A7AA2: Values의 각 항목은 OR로 결합된다.
- 5175ee352e5c1895 29: 문자열 값의 배열이다.
  81266dcc45e5688b 818ec1be515b8d5d A36: 값 중 하나가 레이블과 일치해야 선택된다.
  987ead9cbc8b0f10 d460338f054708dd A18AA2: values의 각 항목은 OR로 결합된다.
io.k8s.api.core.v1.TopologySelectorTerm:
- ed08f5e5f70ac2ea A53: 레이블 쿼리의 결과를 나타내는 토폴로지 셀렉터 조건이다.
  73bb0ebe37bf9f82 02413b09789663b1 A47: null이거나 비어 있는 토폴로지 셀렉터 조건은 어떤 오브젝트와도 일치하지 않는다.
  4b1c6b8f0fe9693e cc146bf1a7be1951 A23AAA2: 조건의 요구 사항은 AND로 결합된다.
  20df630f9ed161bf f61fb9d65119e399 A33A3A7A3: NodeSelectorTerm 기능의 일부를 제공한다.
  8c9c2f239978beae cf6a442e44b2b578 A42: 알파 기능이며 앞으로 변경될 수 있다.
io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
- e6aaca1ef6cbc08a A42: 레이블을 기준으로 하는 토폴로지 셀렉터 요구 사항의 목록이다.
- 1f7b6eb6242063d2 5A4A55A4A11A7A7A13A9A42: '레이블을 기준으로 하는 토폴로지 셀렉터 요구 사항의 목록이다. 사용법: []TopologySelectorTerm 타입의 필드는 listType=atomic이어야 한다.'
io.k8s.api.storage.v1.CSIDriver:
- 2fd730bf63b261a0 AAAA30A8A6A8AAA32: CSI드라이버(CSIDriver)는 클러스터에 배포된 컨테이너 스토리지 인터페이스(CSI) 볼륨 드라이버의 정보를 담는다.
  75635e4c6f87d455 159ad72afcf39cc5 A79: 쿠버네티스 연결/분리 컨트롤러는 이 오브젝트로 연결이 필요한지 판단한다.
  e7b304b98c76384d e9499ebe11b56d00 A74: Kubelet은 이 오브젝트로 마운트 시 파드 정보를 전달해야 하는지 판단한다.
  20ac06495ea51aba 4a6d90d0ce477935 AAAA28: CSI드라이버 오브젝트는 네임스페이스에 속하지 않는다.
io.k8s.api.storage.v1.CSIDriver/metadata:
- 45a402f4dc042f7e 8A24AAA30AAAA26AAAA2A5A20: metadata.Name은 이 오브젝트가 가리키는 CSI 드라이버의 이름이며, 반드시 해당 드라이버의 CSI GetPluginName() 호출이 반환하는 이름과 같아야 한다.
  a7ca4f518b888c35 a6cba773a0e53083 A81AA37: 드라이버 이름은 63자 이하여야 하고 영숫자([a-z0-9A-Z])로 시작하고 끝나야 하며, 그 사이에는 대시(-), 점(.), 영숫자를 쓸 수 있다.
io.k8s.api.storage.v1.CSIDriver/spec:
- ed46d1cd3d334877 35AAAA5: CSI 드라이버의 명세이다.
io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
- 24fccec3200f72b7 6A20AAA59AAAA9A6A21A159A2AAA31AAA79A58A38: 이 CSI 볼륨 드라이버가 CSI ControllerPublishVolume() 메서드를 구현하므로 연결 작업이 필요하며, 쿠버네티스 연결/분리 컨트롤러가 볼륨 연결 인터페이스를 호출해야 함을 나타낸다. 이 인터페이스는 볼륨어태치먼트 상태를 확인하고, 볼륨이 연결될 때까지 기다린 후 마운트로 넘어간다. CSI external-attacher는 CSI 볼륨 드라이버와 연동하며, 연결 작업이 완료되면 볼륨어태치먼트 상태를 업데이트한다. 값을 false로 지정하면 연결 작업을 건너뛴다. 그렇지 않으면 연결 작업을 호출한다.
- e17511ebdcfdea98 6A20AAA59AAAA9A6A21A159A2AAA31AAA79A4AAAA5A87A38: 이 CSI 볼륨 드라이버가 CSI ControllerPublishVolume() 메서드를 구현하므로 연결 작업이 필요하며, 쿠버네티스 연결/분리 컨트롤러가 볼륨 연결 인터페이스를 호출해야 함을 나타낸다. 이 인터페이스는 볼륨어태치먼트 상태를 확인하고, 볼륨이 연결될 때까지 기다린 후 마운트로 넘어간다. CSI external-attacher는 CSI 볼륨 드라이버와 연동하며, 연결 작업이 완료되면 볼륨어태치먼트 상태를 업데이트한다. CSIDriverRegistry 기능 게이트가 활성화되어 있고 값을 false로 지정하면 연결 작업을 건너뛴다. 그렇지 않으면 연결 작업을 호출한다.
io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
- e95b1ad7e255bc43 2A4A100: 기반 볼륨의 소유권과 권한을 마운트 전에 변경할 수 있는지 정의한다.
  ac68484177d2b89e fb20ebce9c59ae91 A17AAA4A31: 자세한 내용은 각 FSGroupPolicy 값을 참고한다.
- 7efb7bda577cd2bd A22A24: 쿠버네티스 1.29 미만 버전에서는 이 필드를 변경할 수 없었지만 이제는 변경할 수 있다.
- dafee30fa4f7583f A9A3A4A3A3AAA42A55: 기본값은 ReadWriteOnceWithFSType이며, 이 정책에서는 각 볼륨을 검사하여 쿠버네티스가 소유권과 권한을 수정해야 하는지 판단한다.
  c1c76b51288889e9 2db397ad60a617b5 A31A70A3A4A3: 기본 정책에서는 fstype이 정의되어 있고 볼륨의 접근 모드에 ReadWriteOnce가 포함된 경우에만 지정한 fsGroup이 적용된다.
io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
- c38f3f85934aa85b 4A10A5A5A53AAAA35: CSI노드에 기록된 이 드라이버의 할당 가능 용량을 주기적으로 업데이트하는 간격을 지정한다.
  32549966d2bffde0 0879d9427e1dd01f A79: 설정하면 주기적으로 업데이트하고, 용량 관련 실패가 발생했을 때도 업데이트한다.
  2a97ad1bd920dae3 38c0c93d98f560e7 A110: 설정하지 않으면 주기적으로도, 용량 관련 실패가 감지될 때도 업데이트하지 않으며 allocatable.count는 고정된다.
  9e3ea3df96569cec cdb9a977f8c61422 A42: 이 필드의 최솟값은 10초이다.
- 37aa97efb107d015 A21A6AAAA3A10A26: 이 기능을 사용하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- 068b88c0622ee788 A31A6AAAA3A10A26: 베타 기능이며 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- 58b74b5ccfb0c063 A33A6AAAA3A10A26: 알파 기능이며 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
- 1e62d71417f8746a 3A3A1A17AAA51A6AAA35: true이면 마운트 작업 중에 이 CSI 볼륨 드라이버에 추가 파드 정보(podName, podUID 등)가 필요하다는 뜻이다.
  2f15ac88c2351e2a 0fe6eb029bfff378 A47: false이면 마운트할 때 파드 정보가 전달되지 않는다.
  bd2d3da9f4ec9ac0 cf7c9b1aedda547a A13: 기본값은 false이다.
- 4d0741b661df1ec9 A2AAA18A3A1A28: podInfoOnMount는 CSI 드라이버가 배포 과정에서 지정한다.
  909c585c527fd86e 3f0f67c81a05a4ea A5A30A5A11AAAA3A6A10: true이면 Kubelet은 CSI NodePublishVolume() 호출에서 파드 정보를 VolumeContext로 전달한다.
  3adae51f3d617c10 71307114b5c04afe A2AAA66A5A6: VolumeContext로 전달된 정보의 파싱과 검증은 CSI 드라이버가 담당한다.
- 80cd758af7fa12db A11A5A23A3A1A15: podInfoOnMount를 true로 설정하면 다음 VolumeContext가 전달된다.
  5cd3de90cf851b53 90beb7f13b0d6b32 A38: 이 목록은 늘어날 수 있지만 접두사는 그대로 유지된다.
  57f2c5746bf5ecf5 7175c57469416e15 24A32A37AAA73AAAA5A19: '"csi.storage.k8s.io/pod.name": pod.Name "csi.storage.k8s.io/pod.namespace": pod.Namespace "csi.storage.k8s.io/pod.uid": string(pod.UID) "csi.storage.k8s.io/ephemeral": 볼륨이 CSIVolumeSource로 정의된 임시 인라인 볼륨이면 "true", 그렇지 않으면 "false"'
- 18b15152c90d0a7f 38A9: '"csi.storage.k8s.io/ephemeral"은 쿠버네티스 1.16에 도입된 기능이다.'
  6bf520d4c52f276b 392a79a876601b7e A44A12A8A5A8A3: '"Persistent"와 "Ephemeral" VolumeLifecycleMode를 모두 지원하는 드라이버에만 필요하다.'
  c925f3e4bf1ab1ed 887d6be88e2352d8 A54: 다른 드라이버는 파드 정보를 비활성화해 두어도 되고 이 필드를 무시해도 된다.
  13da50bbb48f2aed c384abbc48235d0c A1A171: 쿠버네티스 1.15는 이 필드를 지원하지 않으므로 그러한 클러스터에 배포된 드라이버는 한 가지 모드만 지원할 수 있으며, 어떤 모드인지는 배포할 때 드라이버의 커맨드라인 파라미터 등으로 정한다.
io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
- 13caab1235c51731 A6A2A9A1A22AAA38AAA24: 노드에 이 CSI 드라이버가 없으면 파드를 스케줄링하지 않도록 드라이버가 요청하는 설정이다.
- 3a239578d1d1b030 A139AAA20: 이 옵션을 활성화하면 스케줄러(또는 cluster-autoscaler처럼 기본 스케줄러를 내장한 다른 컴포넌트)는 CSI 드라이버가 설치되지 않은 노드에 파드를 스케줄링하지 못한다.
- b0eeabf822408ac2 A110AAAA9AAA32AAAA9A22AAAA22A47A6A2A9A1A26AAAA73AAA28: 스케줄러를 내장하고 스케줄러 플러그인으로 파드 배치 시뮬레이션을 실행하는 컴포넌트(cluster-autoscaler 등)는 반드시 CSI노드 오브젝트를 통해 CSI 드라이버 등록 정보를 파악해야 한다. 이러한 컴포넌트는 스케줄링 시뮬레이션 중에 노드 오브젝트뿐 아니라 시뮬레이션용 CSI노드 오브젝트도 생성해야 한다. 그렇지 않으면 CSI드라이버 오브젝트에 PreventPodSchedulingIfMissing이 전역으로 활성화된 경우, 노드에 CSI 드라이버 정보가 없다는 이유로 스케줄러가 새로 생성된 노드를 모두 거부할 수 있다.
- 44d6254b8744d730 A33A5A4A28: 알파 기능이며 VolumeLimitScaling 기능 게이트를 활성화해야 한다.
  377065fad77e276a ef5a39e8c6249616 A13: 기본값은 "false"이다.
- d228595180547497 A31A5A4A28: 베타 기능이며 VolumeLimitScaling 기능 게이트를 활성화해야 한다.
  d60907ce2e81c7db ef5a39e8c6249616 A13: 기본값은 "false"이다.
io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
- 50dffa7ed3f33677 8A20AAA11A3A6A72: CSI 드라이버가 마운트된 볼륨에 변경 사항을 반영할 수 있도록 `NodePublishVolume`을 주기적으로 호출해 달라고 요청하는 설정이다.
  a926ccbf771e0a40 ddf97b41f60b273a A23: 이 필드의 기본값은 false이다.
- 484e8e590b988270 A3A22A3A6A26A3A6A43: '참고: 첫 NodePublishVolume 호출이 성공하고 나면, 이후의 호출에서는 볼륨의 내용만 업데이트해야 한다.'
  511d988b5deac238 b0418023b09a9789 A45: 실행 중인 컨테이너에는 새 마운트 지점이 보이지 않는다.
io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
- a79518ae44f2756b 2A4A18AAA33: CSI 드라이버가 "-o context" 마운트 옵션을 지원하는지 지정한다.
- 93c0d8053ed4af04 A10AAA44AAA56: '"true"이면 CSI 드라이버는 자신이 제공하는 모든 볼륨을 서로 다른 `-o context` 옵션으로 따로 마운트할 수 있도록 보장해야 한다.'
  48beac2d75607d9f c3a4053ebdd932c8 A103: 볼륨을 블록 디바이스의 파일시스템이나 독립적인 공유 볼륨으로 제공하는 스토리지 백엔드가 대개 여기에 해당한다.
  56b33ed36c8e78ec fa6b59e1289abb42 A17A3A4A3A45A3A4A3A14A22AAA11: 파드에 SELinux 컨텍스트가 명시적으로 설정되어 있으면, 쿠버네티스는 그 파드의 ReadWriteOncePod 볼륨을 마운트할 때 "-o context=xyz" 마운트 옵션으로 NodeStage / NodePublish를 호출한다.
  4c9ffd36bc9b060f 6ebbc8ef5952253f A38A5A4: 앞으로 다른 볼륨 AccessModes에도 확대 적용될 수 있다.
  fef459e9eba07493 6bc2d69973d887fd A8A56AAA11: 어떤 경우에도 쿠버네티스는 볼륨이 단 하나의 SELinux 컨텍스트로만 마운트되도록 보장한다.
- 1b96a26896b36af0 A8A27AAA27: '"false"이면 쿠버네티스는 드라이버에 특별한 SELinux 마운트 옵션을 전달하지 않는다.'
  025dd2f2bf2412b9 25c17f2b223a4546 A74: 더 큰 공유 파일시스템의 하위 디렉터리인 볼륨이 대개 여기에 해당한다.
- ef5a39e8c6249616 A13: 기본값은 "false"이다.
io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
- e57dfb482bf39508 7A6A4A1A18AAA61A13A3A6A5A18A5A11: CSI 드라이버가 서비스어카운트 토큰을 VolumeContext 필드 대신 NodePublishVolumeRequest의 Secrets 필드로 전달받도록 선택하는 설정이다.
  c65940dced2d4254 a386b641cd582cae A2AAA31A96: CSI 명세에는 토큰 같은 민감한 정보를 담는 전용 Secrets 필드가 있으며, 자격증명은 이 필드로 처리하는 것이 적절하다.
  2e2aa998da64e3be 2a344f935bb7ab82 A84: 이렇게 하면 민감한 토큰이 볼륨 컨텍스트에 포함되어 로그에 남던 보안 문제가 해소된다.
- a4a509b26ec1faeb A40A42A12: '"true"이면 Kubelet은 토큰을 Secrets 필드에만 "csi.storage.k8s.io/serviceAccount.tokens" 키로 담아 전달한다.'
  8ae7ec0a83fb54ce 6d4ece3c2ea5049f A2AAA38A20A5A6: VolumeContext 대신 Secrets 필드에서 토큰을 읽도록 CSI 드라이버를 업데이트해야 한다.
- cb07901d5210e048 A42A5A37A28: '"false"이거나 설정하지 않으면 Kubelet은 토큰을 VolumeContext에 "csi.storage.k8s.io/serviceAccount.tokens" 키로 담아 전달한다(기존 동작).'
  a6475c75b7a04819 891414d23c22d610 A45AAA7: 이로써 기존 CSI 드라이버와의 하위 호환성이 유지된다.
- 076b4fbb724fc6c1 A24A4A19: 이 필드는 TokenRequests가 구성된 경우에만 설정할 수 있다.
  53e37fd9a36e3577 2b5da33ee05059f3 A2AAA16AAAA33A4A7: API 서버는 TokenRequests 없이 이 필드를 설정한 CSI드라이버 명세를 거부한다.
- d94259d6c620208d A40A5A11: 설정하지 않으면 기본적으로 토큰을 VolumeContext 필드로 전달한다.
io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
- a89965dee486b7dd 7A23AAA101AAAA6A48: true이면 파드를 스케줄링할 때 스토리지 용량을 고려해 달라는 CSI 볼륨 드라이버의 요청을 뜻하며, 배포된 드라이버는 CSI스토리지커패시티 오브젝트를 생성하여 용량 정보를 보고한다.
- c904fb1a71f41b68 A50: 이 검사는 드라이버를 배포할 때 바로 활성화할 수 있다.
  c5fa1c732af82409 159b3fa0956ebb77 A103AAAA6A13: 그러면 지연 바인딩을 사용하는 새 볼륨의 프로비저닝은 배포된 드라이버가 적합한 CSI스토리지커패시티 오브젝트를 게시할 때까지 일시 정지된다.
- 260b445b747d5f9f A126: 또는 이 필드를 설정하지 않거나 false로 둔 채 드라이버를 배포하고, 나중에 스토리지 용량 정보가 게시되면 값을 바꿀 수 있다.
- 9fd64d669b1e033d A22A24: 쿠버네티스 1.22 이하 버전에서는 이 필드를 변경할 수 없었지만 이제는 변경할 수 있다.
io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
- 3fc9d388211165c2 5A19AAA83: 볼륨을 마운트할 파드의 서비스어카운트 토큰이 CSI 드라이버의 인증 작업에 필요함을 나타낸다.
  f6975dd45d281837 bbd9eca2ea58ff98 A25A5A11AAAA3A6A10: Kubelet은 CSI NodePublishVolume 호출에서 토큰을 VolumeContext로 전달한다.
  a040a21e96427485 af0219f016b8bb93 A2AAA40A5A6: CSI 드라이버는 다음 VolumeContext를 파싱하고 검증해야 한다.
- 78d5e0121d05ca32 A3A13A4A53: '참고: 각 TokenRequest의 오디언스는 서로 달라야 하며, 빈 문자열인 토큰은 최대 하나이다.'
  ea926866cc543ae2 6900b979f5c49c80 A28A7A26A3A6A17: RequiresRepublish로 NodePublishVolume이 주기적으로 호출되게 하면 토큰이 만료된 후 새 토큰을 받을 수 있다.
io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
- 4361b3c255413a50 6A8A32AAA20: 이 CSI 볼륨 드라이버가 지원하는 볼륨의 종류를 정의한다.
  778af00572d76511 f4f2a362fdfdaa62 A27A36AAA29A20AAAAA9: 목록이 비어 있으면 기본값은 "Persistent"이며, 이 모드는 CSI 명세에 정의된 사용 방식으로 쿠버네티스에서는 일반적인 PV/PVC 메커니즘으로 구현된다.
- 76dcace4b0781709 A13A8: 또 다른 모드는 "Ephemeral"이다.
  4190a3bbe8cde81f 9c9aa7f0d21f19ed A52AAAA5A51: 이 모드에서는 볼륨이 CSIVolumeSource를 사용하여 파드 명세 안에 인라인으로 정의되며, 볼륨의 라이프사이클은 그 파드의 라이프사이클을 따른다.
  79b470931ef07499 4259ecc2c4be246d A50A3A6A23: 이러한 볼륨에는 NodePublishVolume만 호출되므로 드라이버는 이 점을 고려해야 한다.
- 389b59755f26521d A100A70: 이 모드를 구현하는 자세한 방법은 https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html 문서를 참고한다. 드라이버는 이러한 모드 중 하나 이상을 지원할 수 있으며, 앞으로 모드가 더 추가될 수 있다.
- 77b0c369667ea8f6 A14: 베타 필드이다.
  8405b9d09e2121f9 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSINode:
- e18a518b09a172d4 AAAA27AAA23: CSI노드(CSINode)는 노드에 설치된 모든 CSI 드라이버의 정보를 담는다.
  fc0ca9e3bbce4153 e4494b05e902e966 AAA27AAAA17: CSI 드라이버가 CSI노드 오브젝트를 직접 생성할 필요는 없다.
  dc3db4ff85a12eb5 e4eb67374630179a A90AAAA15AAA39: 드라이버가 node-driver-registrar 사이드카 컨테이너를 사용하기만 하면, Kubelet이 플러그인 등록 과정에서 그 CSI 드라이버의 CSI노드 오브젝트를 자동으로 채운다.
  4fc70ba1c3b7d4fd 7f5a4bc354232c50 AAAA24: CSI노드의 이름은 노드의 이름과 같다.
  088ab4fa3d7e519f c558fd6fb36a1a88 A42AAAA29A52: 오브젝트가 없으면 노드에 사용 가능한 CSI 드라이버가 없거나, Kubelet 버전이 낮아 이 오브젝트를 생성하지 않는다는 뜻이다.
  4b0be53fb33bf7f5 e2dcb29e31ea6af1 AAAA8A4A46: CSI노드에는 해당 노드 오브젝트를 가리키는 OwnerReference가 있다.
- e18a518b09a172d4 AAAA27AAA23: CSI노드(CSINode)는 노드에 설치된 모든 CSI 드라이버의 정보를 담는다.
  fc0ca9e3bbce4153 e4494b05e902e966 AAA27AAAA17: CSI 드라이버가 CSI노드 오브젝트를 직접 생성할 필요는 없다.
  dc3db4ff85a12eb5 e4eb67374630179a A90AAAA15AAA39: 드라이버가 node-driver-registrar 사이드카 컨테이너를 사용하기만 하면, Kubelet이 플러그인 등록 과정에서 그 CSI 드라이버의 CSI노드 오브젝트를 자동으로 채운다.
  0f578f817d2039e6 a66c8563abf667e1 A21A92: spec.driverRegistrations에 있는 드라이버의 경우 Kubelet은 등록 정보만 추가하고, 그 드라이버의 spec.drivers 항목은 external-attacher가 채운다.
  5bb4ca44a9289925 7f5a4bc354232c50 AAAA24: CSI노드의 이름은 노드의 이름과 같다.
  615412d3cfc6ea0b c558fd6fb36a1a88 A42AAAA29A52: 오브젝트가 없으면 노드에 사용 가능한 CSI 드라이버가 없거나, Kubelet 버전이 낮아 이 오브젝트를 생성하지 않는다는 뜻이다.
  beb5b9a57e803867 e2dcb29e31ea6af1 AAAA8A4A46: CSI노드에는 해당 노드 오브젝트를 가리키는 OwnerReference가 있다.
io.k8s.api.storage.v1.CSINode/metadata:
- 6f101c847be41e96 21A17: metadata.name은 쿠버네티스 노드의 이름이어야 한다.
io.k8s.api.storage.v1.CSINode/spec:
- 904b4c08557bf580 24AAAA3: CSI노드의 명세이다.
io.k8s.api.storage.v1.CSINode/status:
- 6c82695cc7e3f831 58: 노드 스토리지의 헬스 및 상태 정보를 담는다.
io.k8s.api.storage.v1.CSINodeDriver:
- 710944ab36034d19 AAAA3A47AAA22: 노드에 설치된 CSI 드라이버 하나의 명세 정보를 담는다.
io.k8s.api.storage.v1.CSINodeDriver/allocatable:
- 56cdc97996561b47 75: 노드에서 스케줄링에 사용할 수 있는 볼륨 리소스이다.
  fbc8e95dce48699d 77b0c369667ea8f6 A14: 베타 필드이다.
io.k8s.api.storage.v1.CSINodeDriver/name:
- 0f7a294041f5308d 26AAA28: 이 오브젝트가 가리키는 CSI 드라이버의 이름이다.
  a14e04b26364fa1b eaf45e634d8b74e4 A3AAAA26AAAA2A5A20: 반드시 해당 드라이버의 CSI GetPluginName() 호출이 반환하는 이름과 같아야 한다.
io.k8s.api.storage.v1.CSINodeDriver/nodeID:
- 218f105da8ff9c2d 4AA33: 드라이버가 인식하는 노드의 ID이다.
  13acd4112dfd3147 ba1dc7fdbc3bcb11 A15A81: 쿠버네티스는 이 필드를 사용하여 노드 명명 체계가 같지 않은 스토리지 시스템과도 통신할 수 있다.
  54c0eb2c2aa2eeaa e797c5c0d34dfe8f A9A81A: 예를 들어 쿠버네티스가 "node1"이라고 부르는 노드를 스토리지 시스템은 "nodeA"라고 부를 수 있다.
  400c5325ed93c995 3ca84745f84ed438 A3A116AA40A13: '쿠버네티스는 특정 노드에 볼륨을 연결하라는 명령을 스토리지 시스템에 보낼 때, 이 필드를 사용하여 스토리지 시스템이 인식하는 ID(예: "node1" 대신 "nodeA")로 노드를 가리킬 수 있다.'
  e32e04a13067bb67 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
- 4ab5bc9e55d8d675 8A38: 드라이버가 지원하는 키의 목록이다.
  2388971de72faef0 3582275da2418c1a A110: '드라이버는 클러스터에서 초기화될 때 자신이 인식하는 토폴로지 키의 집합(예: "company.com/zone", "company.com/region")을 제공한다.'
  e5cac032efff981b 84dc55c3c757df1a A74: 노드에서 초기화될 때는 같은 토폴로지 키를 값과 함께 제공한다.
  116435019df1d204 2908b1c544b613ad A59: Kubelet은 이 토폴로지 키를 자신의 노드 오브젝트에 레이블로 노출한다.
  e18e96af79780dac d526d78fdd0aa058 A3A131: 쿠버네티스는 토폴로지 인식 프로비저닝을 수행할 때 이 목록을 사용하여, 노드 오브젝트에서 어떤 레이블을 가져와 드라이버에 다시 전달해야 하는지 판단할 수 있다.
  e2ea5ebceb7f48bf 95db56c38978cdd5 A54: 노드마다 서로 다른 토폴로지 키를 사용할 수 있다.
  4305512edb2c8db9 33a5a2b66aa640c5 A43: 드라이버가 토폴로지를 지원하지 않으면 비어 있을 수 있다.
- 4ab5bc9e55d8d675 8A38: 드라이버가 지원하는 키의 목록이다.
  2388971de72faef0 3582275da2418c1a A110: '드라이버는 클러스터에서 초기화될 때 자신이 인식하는 토폴로지 키의 집합(예: "company.com/zone", "company.com/region")을 제공한다.'
  e5cac032efff981b 84dc55c3c757df1a A74: 노드에서 초기화될 때는 같은 토폴로지 키를 값과 함께 제공한다.
  116435019df1d204 2908b1c544b613ad A59: Kubelet은 이 토폴로지 키를 자신의 노드 오브젝트에 레이블로 노출한다.
  5a3983edcb3ae806 056497a2bf9e77d8 A21A50: spec.driverRegistrations에 있는 드라이버의 경우에는 external-attacher가 대신 이 레이블을 추가한다.
  2a37220983a4699d d526d78fdd0aa058 A3A131: 쿠버네티스는 토폴로지 인식 프로비저닝을 수행할 때 이 목록을 사용하여, 노드 오브젝트에서 어떤 레이블을 가져와 드라이버에 다시 전달해야 하는지 판단할 수 있다.
  d820ab93d4b1d636 95db56c38978cdd5 A54: 노드마다 서로 다른 토폴로지 키를 사용할 수 있다.
  b77e9c07e6bf4215 33a5a2b66aa640c5 A43: 드라이버가 토폴로지를 지원하지 않으면 비어 있을 수 있다.
io.k8s.api.storage.v1.CSINodeDriverRegistration:
- 9ee1f3a8c85409d4 AAAA3A5A23AA3AAA59AAA10: 토폴로지와 볼륨 연결 한도를 CSI 컨트롤러가 보고하는 CSI 드라이버의 노드 ID를 담는다.
io.k8s.api.storage.v1.CSINodeDriverRegistration/name:
- bb240336d99ec74e 18AAA6: CSI 드라이버의 이름이다.
  9563f7230890f6af f7266cb26ea555d7 A3AAAA26AAAA2A5A20: 반드시 해당 드라이버의 CSI GetPluginInfo() 호출이 반환하는 이름과 같아야 한다.
  ba45ae51ca39d418 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.storage.v1.CSINodeDriverRegistration/nodeID:
- f3fba5738d031912 4AA5AA56A3A2A7: 드라이버가 인식하는 노드의 ID이며, 드라이버의 NodeGetInfo 호출이 반환한 값이다.
  80c12d8a84e7b3dd 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.storage.v1.CSINodeSpec:
- 6b75b8ad06a22378 AAAA3A45AAA23: 노드에 설치된 모든 CSI 드라이버의 명세 정보를 담는다.
io.k8s.api.storage.v1.CSINodeSpec/driverRegistrations:
- 4df447cf6224903e 6A17AAA70AAA26: 이 노드의 CSI 드라이버 중 토폴로지와 볼륨 연결 한도를 노드 대신 CSI 컨트롤러가 보고하는 드라이버의 목록이다.
  eb704dde66ef05f9 21a1e4e7c5441719 29AA20A3A2A57A9A2A3A3: Kubelet이 드라이버의 NodeGetInfo 호출에서 반환된 노드 ID로 항목을 추가하면, external-attacher가 ControllerGetNodeInfo를 사용하여 그 드라이버를 drivers에 추가한다.
  3f4db8330f5f3748 56ffd478ecc3a520 A11AA16AA43: drivers에 이름이 같은 항목이 있으면 이 목록 항목의 nodeID는 그 항목의 nodeID와 일치해야 한다.
  349a28c09c26d0d8 7f710c13829781a0 A39AAAA9A2A3A14: 알파 필드이며 CSIControllerGetNodeInfo 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.CSINodeSpec/drivers:
- 127506fbe56a2e95 32AAAA21: 노드에 있는 모든 CSI 드라이버의 정보 목록이다.
  984b5e11cce5d504 faaa57247e795db7 A52: 목록의 드라이버가 모두 제거되면 빈 목록이 될 수 있다.
- 127506fbe56a2e95 32AAAA21: 노드에 있는 모든 CSI 드라이버의 정보 목록이다.
  984b5e11cce5d504 faaa57247e795db7 A52: 목록의 드라이버가 모두 제거되면 빈 목록이 될 수 있다.
  e2031c50814850ed f3ed9df08685b023 A14A63: driverRegistrations에 있는 드라이버는 external-attacher가 추가하기 전까지 이 목록에 없을 수 있다.
io.k8s.api.storage.v1.CSINodeStatus:
- e47ad5094f154858 AAAA3A56: 노드에 있는 스토리지의 헬스 및 상태 정보를 담는다.
io.k8s.api.storage.v1.CSINodeStatus/storageHealth:
- 15f3650eeb6a8b4d 7A36AAA26: 노드에 등록된 CSI 드라이버의 백엔드 헬스 보고 내용을 담는다.
- 15f3650eeb6a8b4d 7A36AAA26: 노드에 등록된 CSI 드라이버의 백엔드 헬스 보고 내용을 담는다.
  7da1b5c0b050dd5e 74c29b0cca9b0367 A39AAAA5A16: 알파 필드이며 CSIVolumeHealth 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.CSIStorageCapacity:
- bf996c17568601c4 AAAA6A27AAAA2A11: CSI스토리지커패시티(CSIStorageCapacity)는 CSI GetCapacity를 한 번 호출한 결과를 저장한다.
  ad1989dc70579475 89878efcdb1557e8 A8A6A65: 지정된 스토리지클래스가 특정 토폴로지 세그먼트에서 사용할 수 있는 용량을 나타낸다.
  aa9ef3c0c92b2f96 4c52facb178bea69 A48A9A6: 새 퍼시스턴트볼륨을 어디에 생성할지 결정할 때 사용할 수 있다.
- a0ff656d8a61e5c6 A33: 예를 들어 다음과 같은 내용을 표현할 수 있다.
- 43e0f4b94f3aa8d5 A6A15A1A41: '"topology.kubernetes.io/zone=us-east1"에서 스토리지클래스 "standard"의 가용 용량은 "1234 GiB"이다.'
- 572fe92ef1eb7bc0 A6A15A1A39: '"kubernetes.io/hostname=knode-abc123"에서 스토리지클래스 "localssd"의 가용 용량은 "10 GiB"이다.'
- 85f513a1824d1790 A76: 다음 세 가지 경우는 모두 특정 조합에 사용할 수 있는 용량이 없음을 의미한다.
- 96401c672d4c4276 53: 토폴로지와 스토리지클래스 이름이 맞는 오브젝트가 없다.
- 5892af433555c8bb 39: 그러한 오브젝트가 있지만 용량이 설정되어 있지 않다.
- 6b8b3e6de48873fe 38: 그러한 오브젝트가 있지만 용량이 0이다.
- a05931bba07ddac9 A60: 어느 방식이 더 적합한지는 이러한 오브젝트를 만드는 쪽이 결정할 수 있다.
- c907189db74a7e4a A37AAA41AAAA5A3A6A7: CSI 드라이버가 CSIDriverSpec.StorageCapacity로 용량 인식 스케줄링을 활성화하면 kube-scheduler가 이러한 오브젝트를 사용한다.
  f45443eb813f334c 48a14cbf88eff87f A22A6A5A68: 스케줄러는 MaximumVolumeSize를 대기 중인 볼륨의 요청 크기와 비교하여 적합하지 않은 노드를 걸러 낸다.
  f719007ed0d7c4cf 37bad382db78c721 A1A6A5A55A7: MaximumVolumeSize가 설정되어 있지 않으면 대신 덜 정밀한 Capacity와 비교한다.
  221f230031ab8d41 84097595d46d0555 A82: 그 값도 설정되어 있지 않으면 스케줄러는 용량이 부족하다고 가정하고 다른 노드를 찾는다.
io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
- 5b906465b554a2c1 31AAA11A2A7A11A2A7A57: 앞의 필드와 일치하는 토폴로지와 파라미터로 GetCapacityRequest를 보냈을 때 CSI 드라이버가 GetCapacityResponse로 보고한 값이다.
- 7bf72c08ba1c6c49 A21AAA13A69: 현재(CSI 명세 1.2) 이 값은 볼륨 프로비저닝에 사용할 수 있는 스토리지의 가용 용량(바이트)으로 정의된다.
  5c4b0190dddb521c efc6e998f017dba7 A44: 설정되어 있지 않으면 현재 이 정보를 알 수 없다는 뜻이다.
io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
- 17bfc5e35de60bc7 7A5A26AAA11A2A7A11A2A7A57: 앞의 필드와 일치하는 토폴로지와 파라미터로 GetCapacityRequest를 보냈을 때 CSI 드라이버가 GetCapacityResponse로 보고한 값이다.
- bde7cf4b32a834dd A17AAA36A5A5A82A2A7A6: CSI 명세 1.4.0부터 이 값은 GetCapacityRequest와 같은 파라미터로 볼륨을 생성할 때 CreateVolumeRequest.capacity_range.required_bytes 필드에 지정할 수 있는 최대 크기로 정의된다.
  94dc47e721952062 c8fa9e9580518bb0 A25A9AAA2A7A11A21: 쿠버네티스 API에서 이에 대응하는 값은 볼륨 클레임의 ResourceRequirements.Requests이다.
io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
- 0fb412e354579e14 A28: 이름에 특별한 의미는 없다.
  5b7249280805a29b 5d0e66ac5d9136c4 A8AAA30: 이름은 DNS 서브도메인이어야 한다(점 허용, 253자).
  68d60833ade75d84 ab5ebb301c78c24a A39AAA108AAA10: 클러스터에 있는 다른 CSI 드라이버와 충돌하지 않도록 csisc-<uuid>, 자동 생성된 이름 또는 고유한 CSI 드라이버 이름으로 끝나는 역방향 도메인 이름을 사용하는 것이 좋다.
- 25e32f3608f72608 A19: 오브젝트는 네임스페이스에 속한다.
io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
- 86f7188794283ac6 4A73: 용량이 보고된 스토리지에 접근할 수 있는 노드를 정의한다.
  c214dc4b6c64fe4e 1c75901c71711dfd A55: 설정하지 않으면 클러스터의 어떤 노드도 스토리지에 접근할 수 없다.
  5be9fb680ad7d46d 0389c2f7c377353d A40: 비어 있으면 모든 노드가 스토리지에 접근할 수 있다.
  99b226ceb6b56015 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
- 1a79f35ad945639e 7A4A25A6A36: 보고된 용량이 적용되는 스토리지클래스의 이름이다.
  62f73eb136554815 7c65cdd6daede134 A40A6A18AAA9: 스토리지클래스 오브젝트의 이름에 적용되는 요구 사항(비어 있지 않음, DNS 서브도메인)을 충족해야 한다.
  2a5c572976107678 28ff4a8f8189613c A28AAAA6A53: 그 오브젝트가 더 이상 존재하지 않으면 CSI스토리지커패시티 오브젝트는 쓸모가 없어지며, 생성한 주체가 제거해야 한다.
  74544837406dad1c b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.CSIStorageCapacityList/items:
- 1a3367ec464a3f52 27: '{kind} 오브젝트 목록이다.'
io.k8s.api.storage.v1.StorageClass:
- 63a4a633bf8d277d A6A52A9A33: 스토리지클래스(StorageClass)는 퍼시스턴트볼륨을 동적으로 프로비저닝할 수 있는 스토리지 등급의 파라미터를 정의한다.
- e4d9940e1cf18bb3 A6A65A5A3A3: 스토리지클래스는 네임스페이스에 속하지 않으며, etcd에서 쓰는 스토리지클래스 이름은 ObjectMeta.Name에 있다.
io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
- c35f0d7fb2e102dc 5A5A52: 스토리지클래스가 볼륨 확장을 허용하는지 나타낸다.
io.k8s.api.storage.v1.StorageClass/allowedTopologies:
- 02ca3583a225b9ff 7A73: 볼륨을 동적으로 프로비저닝할 수 있는 노드 토폴로지를 제한한다.
  9baecf1e9ccaefe0 517f9cdc3fde7c4f A59: 각 볼륨 플러그인은 자신이 지원하는 토폴로지 명세를 정의한다.
  3b2e47b8b969d66d 7ed47e3e2dda8320 A6A7A7A40: TopologySelectorTerm 목록이 비어 있으면 토폴로지 제한이 없다.
  56c1a6c83c1d988f e22b21a55c6f4df4 A43A5A16: 이 필드는 VolumeScheduling 기능을 활성화한 서버에서만 적용된다.
io.k8s.api.storage.v1.StorageClass/mountOptions:
- 767372ffb0b861df 5A22A31A9A24: 이 스토리지클래스로 동적 프로비저닝되는 퍼시스턴트볼륨의 mountOptions를 지정한다.
  b2bf24bf1f34edfc f4a13b2103012a4a 8: '예: ["ro", "soft"].'
  2c7a162bfe341b36 63b9b54508692f12 A21AA29: 옵션은 검증하지 않으며, 유효하지 않은 옵션이 있으면 PV 마운트가 실패한다.
io.k8s.api.storage.v1.StorageClass/parameters:
- 40c74b6333f59a65 86: 이 스토리지클래스의 볼륨을 생성할 프로비저너에 전달하는 파라미터이다.
io.k8s.api.storage.v1.StorageClass/provisioner:
- e64dcc84b99d773f 43: 프로비저너의 타입이다.
io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
- 96a20d91ff7e72df 7A23A30A9A24: 이 스토리지클래스로 동적 프로비저닝되는 퍼시스턴트볼륨의 reclaimPolicy를 지정한다.
  9b16c49c6392922d 2d28b9206c30e686 A9A5: 기본값은 Delete이다.
io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
- 0ced2e5d26dddd48 6A6A15A9A5A32: 퍼시스턴트볼륨클레임을 프로비저닝하고 바인딩하는 방식이다.
  ef299a36427ec354 75811ffd0673bd63 A8A5A6A14: 설정하지 않으면 VolumeBindingImmediate가 사용된다.
  b4280aa127cfa767 e22b21a55c6f4df4 A43A5A16: 이 필드는 VolumeScheduling 기능을 활성화한 서버에서만 적용된다.
- 0996feb81a426c08 13A9A5A43: 퍼시스턴트볼륨클레임을 즉시 프로비저닝하고 바인딩한다.
  736dc6823496ba14 fcc5e71d19f8c685 A19: 기본 모드이다.
- 8dec69eed27e55e7 13A9A5A48A28A8A5A4: 퍼시스턴트볼륨클레임을 참조하는 첫 번째 파드가 생성될 때까지 그 클레임을 프로비저닝하거나 바인딩하지 않는다.
  38c79fa19a313c2c e5f1a6554aaa0b37 A45A11: 볼륨의 프로비저닝과 바인딩은 파드 스케줄링 중에 이루어진다.
io.k8s.api.storage.v1.StorageClassList:
- 8a3a33712cd86d80 A6A4A32: 스토리지클래스 목록이다.
io.k8s.api.storage.v1.StorageHealth:
- 7a1097cacd5575c3 A6A44AAA13: 노드의 CSI 드라이버가 보고한 스토리지 백엔드의 헬스 상태를 담는다.
io.k8s.api.storage.v1.StorageHealth/healthConditions:
- 6ea62de32952f5cf 6A59AAA6: CSI 드라이버가 보고한 스토리지 백엔드의 비정상 컨디션이다.
  ed4e1e62106f3c11 96af74948b026d28 A28: 컨디션은 최대 16개까지 보고할 수 있다.
- 56421aa138517982 6A52AAA6: CSI 드라이버가 보고한 스토리지 백엔드의 컨디션이다.
  43d9a4cd1cd2676a 96af74948b026d28 A28: 컨디션은 최대 16개까지 보고할 수 있다.
  c0adec122b38c810 6d0d5165c6902c06 A18AAA60: 목록이 비어 있으면 CSI 드라이버가 스토리지 헬스를 지원하지 않거나 아직 보고하지 않았다는 뜻이다.
  cf882337384648c4 6012ae64edbdaeff A78A6A15: 드라이버가 스토리지 헬스를 지원하고 그 스토리지 백엔드가 정상이면 Kubelet이 StorageHealthy 컨디션을 보고한다.
io.k8s.api.storage.v1.StorageHealth/name:
- 3bf8169709aedece 9AAA18AAAA3A9: CSI 드라이버의 이름이며 CSINodeDriver.name과 일치한다.
io.k8s.api.storage.v1.StorageHealthCondition:
- 4ad92b15aeab1a8d A6A5A53AAA33: CSI 드라이버가 노드에서 자신의 스토리지 백엔드에 생긴 헬스 이상을 보고하는 컨디션이다.
- 19b5acd20652827e A6A5A45AAA33: CSI 드라이버가 노드에서 자신의 스토리지 백엔드에 관해 보고한 헬스 컨디션을 나타낸다.
io.k8s.api.storage.v1.StorageHealthCondition/accessMode:
- 1b0f7e71f0bdb06f 6A26: 영향을 받는 접근 모드이다.
  3485c546b8f8a670 885919764d50ecc1 A32: nil이면 모든 접근 모드가 영향을 받는다는 뜻이다.
- 2dcd1e8324a4105f 37: 여러 호스트에 읽기 전용 모드로 마운트할 수 있다.
- 98365b3a535adde7 38: 여러 호스트에 읽기/쓰기 모드로 마운트할 수 있다.
- e90b4de1d5191066 40: 정확히 1개의 호스트에 읽기/쓰기 모드로 마운트할 수 있다.
- 65e056707fcd98da 84: 정확히 1개의 파드에 읽기/쓰기 모드로 마운트할 수 있다. 다른 접근 모드와 함께 사용할 수 없다.
io.k8s.api.storage.v1.StorageHealthCondition/lastTransitionTime:
- 8f38539687932299 4A9A52: 이 컨디션이 처음으로 현재 상태가 된 시각이다.
- 8f38539687932299 4A9A52: 이 컨디션이 처음으로 현재 상태가 된 시각이다.
  69b8a4f872ea3839 69bf6387e832587d 4A9A44: 메시지만 바뀌면 lastTransitionTime은 변경되지 않는다.
io.k8s.api.storage.v1.StorageHealthCondition/message:
- 253e9ad03aef1f3f 34: 사람이 읽을 수 있는 설명이다.
  c09a680593904335 444ba526b18b9aed A43: 메시지의 최대 길이는 1024자이다.
io.k8s.api.storage.v1.StorageHealthCondition/reason:
- 8a496990ce902338 14A4A25: 기계가 파싱할 수 있도록 CamelCase로 간략히 쓴 사유이다.
  706cb9da3f5cf836 e2a831ed18956229 A42: 사유의 최대 길이는 256자이다.
- 8a496990ce902338 14A4A25: 기계가 파싱할 수 있도록 CamelCase로 간략히 쓴 사유이다.
  b9d8f67c6803ce6f 0fbe607cd6fb443e A37: 사유에 허용되는 최대 길이는 256바이트이다.
io.k8s.api.storage.v1.StorageHealthCondition/status:
- 22b240a3cf7ed148 31: 헬스 상태의 범주이다.
  b14c2892358c1bc8 7a73d6730df76717 A4A6A10A6A7: '"StorageUnreachable", "StorageDegraded" 중 하나이다.'
- 22b240a3cf7ed148 31: 헬스 상태의 범주이다.
  5285b92de430a459 0f48bb7964b96017 A16: 가능한 값은 다음과 같다.
- b4e7dd0b1ea8ea08 A6A5A53A61: '"StorageHealthUnknown": 드라이버가 알 수 없음을 뜻하는 헬스 상태나 쿠버네티스가 인식하지 못하는 상태를 보고했다. 백엔드를 정상으로 간주해서는 안 된다.'
- 3b26eb301b2676d3 A6A40: '"StorageUnreachable": 스토리지 백엔드에 도달할 수 없다.'
- aca767019355ab74 A6A58: '"StorageDegraded": 스토리지 백엔드가 기능이 저하된 채로 동작하고 있다.'
- ce1c356ac05c592a A6A50: '"StorageHealthy": 이 노드에서 볼 때 스토리지 백엔드가 정상이다.'
- 2156f5fcca9fd7b9 A35AAA20: CSI 명세가 발전함에 따라 값이 추가될 수 있다.
  3a683ca458dd6e1a 492fd44f72ddaec0 A46A6A5A6: 값을 기록하는 쪽은 인식하지 못하는 상태를 StorageHealthUnknown으로 분류할 수 있다.
  a620af0a9bb56309 5dfe5c7af8ef8941 A78: 값을 읽는 쪽은 인식하지 못하는 상태를 헬스 보고와 관측 가능성 용도로만 사용해야 한다.
- 7f35788db419883f 60: 스토리지 백엔드가 기능이 저하된 채로 동작하고 있음을 나타낸다.
- 97ffd4aa3b4406fa 60A25: 드라이버가 알 수 없음을 뜻하는 헬스 상태나 쿠버네티스가 인식하지 못하는 상태를 보고했음을 나타낸다.
  42d75b2064edd3ea adf615b905b8fb1f A46: 스토리지 서브시스템을 정상으로 간주해서는 안 된다.
- a949a93abadd2155 57: 이 노드에서 볼 때 스토리지 백엔드가 정상임을 나타낸다.
- 1724a5d14c9db47e 39: 스토리지 백엔드에 도달할 수 없음을 나타낸다.
io.k8s.api.storage.v1.StorageHealthCondition/volumeMode:
- cf045fdcd89fd905 6A26: 영향을 받는 볼륨 모드이다.
  bb84690188f21f41 ffffea2f0699f438 A22: nil이면 두 모드 모두 영향을 받는다는 뜻이다.
io.k8s.api.storage.v1.TokenRequest:
- 3870703ef4e386f4 A4A46: 서비스어카운트 토큰의 파라미터를 담는다.
io.k8s.api.storage.v1.TokenRequest/audience:
- 668be68d87d80564 41A4A6A3: '"TokenRequestSpec"에 지정할 토큰의 오디언스이다.'
  ee90f806bdb4cc4e fe44508f6b2709f0 A41: 기본값은 kube-apiserver의 오디언스이다.
io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
- 74a7101c33198b9f 10A41A4A6A3: '"TokenRequestSpec"에 지정할 토큰의 유효 기간이다.'
  f08ff931fce40227 a4fa4f1b0261b295 A25A9A8A4A6A3: 기본값은 "TokenRequestSpec"에 있는 "ExpirationSeconds"의 기본값과 같다.
io.k8s.api.storage.v1.VolumeAttachment:
- 4c596ff30a6e9152 A5A82: 볼륨어태치먼트(VolumeAttachment)는 지정된 볼륨을 지정된 노드에 연결하거나 그 노드에서 분리하라는 요청을 나타낸다.
- d8c8e73bebc19aec A5A32: 볼륨어태치먼트 오브젝트는 네임스페이스에 속하지 않는다.
io.k8s.api.storage.v1.VolumeAttachment/spec:
- 6aa6d1778add2001 65: 의도한 볼륨 연결/분리 동작을 정의한 명세이다.
  2f93d267367e0773 6adba20c7d8a76e6 A13A15: 쿠버네티스 시스템이 채운다.
io.k8s.api.storage.v1.VolumeAttachment/status:
- 58d7f1dbf4e86ae6 27A5A16: 볼륨어태치먼트 요청의 상태이다.
  77bf9f7573ba1b47 b77c5d0e1fdea5b7 A76: 연결 또는 분리 작업을 완료하는 엔티티, 즉 external-attacher가 채운다.
io.k8s.api.storage.v1.VolumeAttachmentSource:
- 459b74be0abb52fc A5A9A42: 연결할 볼륨을 나타낸다.
  09a9b5d8a412e7d5 76155058d96e4b68 A11A9A82: 현재는 퍼시스턴트볼륨만 external-attacher를 통해 연결할 수 있으며, 앞으로는 파드의 인라인 볼륨도 허용될 수 있다.
  56cc560cc78f6e68 b8c77f5e0f15fabe A23: 멤버는 정확히 하나만 설정할 수 있다.
io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
- c3e9bf962ed62be2 6A5A82A5A5: 파드의 인라인 VolumeSource로 정의된 퍼시스턴트볼륨을 연결하는 데 필요한 모든 정보를 담는다.
  e9fdc9e77cb49114 8e0c2e66180e1ebf A29AAAA15: 이 필드는 CSIMigration 기능을 사용할 때만 채워진다.
  0bfa21dc1082cc49 e73c2b9d41f35d1b A40A5A8A9A5A3: 파드의 인라인 VolumeSource를 PersistentVolumeSpec으로 변환한 필드를 담는다.
  7b9c41bc1d13de3e 16ab1bba69984fb6 A58AAAA15: 베타 필드이며 CSIMigration 기능을 활성화한 서버에서만 적용된다.
io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
- b38a576543e9e6ca 10A5A49: 연결할 퍼시스턴트볼륨의 이름이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec:
- 74fee83ae3a5f2f7 A5A9A24A5A16: 볼륨어태치먼트 요청의 명세이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
- a53eb9f1358590c9 45AAAA17: 이 요청을 반드시 처리해야 하는 볼륨 드라이버의 이름이다.
  a8e0b52796b8d9d1 42d3d4b71f0d3555 A22A2A5A3: GetPluginName()이 반환하는 이름이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
- 2362de63465fe2c3 4A51: 볼륨을 연결할 노드이다.
io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
- acf4d130f357994c 45: 연결할 볼륨이다.
io.k8s.api.storage.v1.VolumeAttachmentStatus:
- bdfa2a0671c2cda3 A5A9A19A5A16: 볼륨어태치먼트 요청의 상태이다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
- dc56d0de95a9bfe1 6A63: 연결 작업 중에 오류가 발생했다면 마지막 오류를 담는다.
  285c08ddbd5288df eecb08d431b5a4cb A81: 이 필드는 연결 작업을 완료하는 엔티티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
- 45223861ba19f775 48: 볼륨이 성공적으로 연결되었는지를 나타낸다.
  390ddd76da25fa7f eecb08d431b5a4cb A81: 이 필드는 연결 작업을 완료하는 엔티티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
- a15473f5d8f37434 10A114A3A2A7A9: 연결에 성공하면, 연결 작업이 반환한 정보 중 이후의 WaitForAttach 또는 Mount 호출에 전달해야 하는 내용이 모두 여기에 채워진다.
  14fd4bcd6a674173 eecb08d431b5a4cb A81: 이 필드는 연결 작업을 완료하는 엔티티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
- 3f82dfb097e9c885 6A63: 분리 작업 중에 오류가 발생했다면 마지막 오류를 담는다.
  c85a0efec590c9b2 a82d7a1d21531dbf A81: 이 필드는 분리 작업을 완료하는 엔티티, 즉 external-attacher만 설정해야 한다.
io.k8s.api.storage.v1.VolumeAttributesClass:
- 87d76540801c9a01 A5A9A65AAA6: VolumeAttributesClass는 CSI 드라이버가 정의한 변경 가능 볼륨 속성의 명세이다.
  991842dd4e2293df 7fb10b2aa51c98ce A48A9A5A20A9A5A25: 이 클래스는 퍼시스턴트볼륨클레임을 동적으로 프로비저닝할 때 지정할 수 있으며, 프로비저닝 후에 퍼시스턴트볼륨클레임 명세에서 변경할 수 있다.
io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
- ddfd779be1ace398 A8AAA6A19: CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
- 3c3087445408437b 6A17AAA6A19: CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
- 4f4f044a1f09e4d5 42AAA6: CSI 드라이버가 정의한 볼륨 속성을 담는다.
  c2d94ded4f29edd5 e10fe308f5d07866 A24A34AAA6: 쿠버네티스는 이 값을 해석하지 않고 CSI 드라이버에 그대로 전달한다.
  0e9e9265b2d6a640 8476bb4980ec7e88 A118: 기반 스토리지 공급자는 기존 볼륨의 속성 변경을 지원하지만, parameters 필드 자체는 변경할 수 없다.
  aef907d1e1b21752 31444deb86e2fae2 A24A5A9A42A9A5A36A5A9A4: 볼륨을 업데이트하려면 새 파라미터로 VolumeAttributesClass를 새로 생성하고, 이를 참조하도록 퍼시스턴트볼륨클레임을 업데이트해야 한다.
- c9fd9424703b42fc A54: 이 필드는 필수이며 키/값 쌍을 하나 이상 담아야 한다.
  95deaae1a50a4f87 3861676b28195da4 A76A: 키는 비어 있을 수 없고, 파라미터는 최대 512개이며 전체 크기는 최대 256K이다.
  846e9e53259e1273 99af03ee12086c67 A4AAA39A9A5A17A25A5A10: CSI 드라이버가 유효하지 않은 파라미터를 거부하면 대상 퍼시스턴트볼륨클레임의 modifyVolumeStatus 필드가 "Infeasible" 상태로 설정된다.
io.k8s.api.storage.v1.VolumeError:
- 6138b86377ad2d55 A5A52: 볼륨 작업 중에 발생한 오류를 담는다.
io.k8s.api.storage.v1.VolumeError/errorCode:
- d4af25557b6681d5 5A14AAA41A7A15: 연결 또는 분리 작업 중에 발생한 오류를 나타내는 gRPC 숫자 코드이다.
- 9a6b97775953bea5 A19A6AAAA3A10A34: 이 필드를 설정하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- bc58ec078761ebe9 A39A6AAAA3A10A34: 선택 사항인 베타 필드이며, 설정하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
- 2aaed190375394fe A40A6AAAA3A10A34: 선택 사항인 알파 필드이며, 설정하려면 MutableCSINodeAllocatableCount 기능 게이트를 활성화해야 한다.
io.k8s.api.storage.v1.VolumeError/message:
- 8e5832dd5130eac0 42A7A14: 연결 또는 분리 작업 중에 발생한 오류를 나타낸다.
  73f1ad64af31b9a7 10284085ff4e2a70 A60: 이 문자열은 로그에 남을 수 있으므로 민감한 정보를 포함해서는 안 된다.
io.k8s.api.storage.v1.VolumeError/time:
- ed256a1ae4012a2e 43: 오류가 발생한 시각이다.
io.k8s.api.storage.v1.VolumeNodeResources:
- fa1eab5532b8d64a A5A3A52: 볼륨 스케줄링에 적용되는 리소스 한도의 집합이다.
io.k8s.api.storage.v1.VolumeNodeResources/count:
- adef366c25d02e3d 57AAA26: CSI 드라이버가 관리하는 볼륨을 한 노드에서 최대 몇 개까지(중복 제외) 사용할 수 있는지 나타낸다.
  5d3bde7ba4fd13e7 6d57a45ef3db4d7d A73: 노드에 연결되고 마운트까지 된 볼륨은 두 번이 아니라 한 번 사용한 것으로 센다.
  27fdea043b7735f6 19f05feb55bc0b56 A75: 같은 노드의 여러 파드가 볼륨 하나를 공유할 때도 마찬가지이다.
  d5f0f5a3b3813cb0 fbfd25890860f384 A76: 이 필드를 지정하지 않으면 이 노드가 지원하는 볼륨 수에 제한이 없다.
