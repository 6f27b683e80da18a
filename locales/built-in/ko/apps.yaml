# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apps.v1.ControllerRevision:
- dc2ef0991d429d72: ControllerRevision은 상태 데이터의 변경할 수 없는 스냅샷을 구현한다.
  b7e64e0f88bce6a0: 내부 상태가 담긴 오브젝트의 직렬화와 역직렬화는 클라이언트가 담당한다.
  b9738faf1fc65961: ControllerRevision은 성공적으로 생성되고 나면 업데이트할 수 없다.
  6efcb87e8070dea5: API 서버는 Data 필드를 변경하려는 모든 요청을 검증에서 실패 처리한다.
  5ff0168155d12a82: 그러나 ControllerRevision을 삭제할 수는 있다.
  40b7dd96ed110a50: 참고로 DaemonSet 컨트롤러와 StatefulSet 컨트롤러가 모두 업데이트와 롤백에 사용하기 때문에 이 오브젝트는 베타이다.
  999f7fded8173e4f: 그러나 향후 릴리스에서 이름과 표현이 변경될 수 있으므로, 클라이언트는 그 안정성에 의존해서는 안 된다.
  8f582f991871442d: 주로 컨트롤러가 내부적으로 사용하기 위한 것이다.
io.k8s.api.apps.v1.ControllerRevision/data:
- 537fb5e80f7ccfa5: Data는 상태의 직렬화된 표현이다.
io.k8s.api.apps.v1.ControllerRevision/revision:
- 098da195409d910c: Revision은 Data가 나타내는 상태의 리비전을 나타낸다.
io.k8s.api.apps.v1.DaemonSet:
- 2dffe26018f46166: DaemonSet은 데몬셋의 구성을 나타낸다.
io.k8s.api.apps.v1.DaemonSet/spec:
- a7ed396d6c2c533c: 이 데몬셋의 의도한 동작이다.
  f5ae59a35af32601: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSet/status:
- 3a5248324df17329: 이 데몬셋의 현재 상태이다.
  563fb4c47adb008f: 이 데이터는 일정 시간만큼 최신 상태보다 뒤처질 수 있다.
  7bed1667df3f9bd5: 시스템이 채운다.
  96738d4d83509532: 읽기 전용이다.
  1b8d4c5fc2ee18f9: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSetCondition/type:
- c0f7eb56f5d67da6: DaemonSet 컨디션의 유형이다.
io.k8s.api.apps.v1.DaemonSetList:
- 9c860f2ccfc29fef: DaemonSetList는 데몬셋의 모음이다.
io.k8s.api.apps.v1.DaemonSetList/items:
- abc692ff2c870818: 데몬셋의 목록이다.
io.k8s.api.apps.v1.DaemonSetSpec:
- 29250e47ace2bc54: DaemonSetSpec은 데몬셋의 명세이다.
io.k8s.api.apps.v1.DaemonSetSpec/minReadySeconds:
- 7f119aba9bae1e1a: 새로 생성된 DaemonSet 파드가 사용 가능한 것으로 간주되기 위해, 어떤 컨테이너도 비정상 종료되지 않은 채 준비된 상태여야 하는 최소 시간(초)이다.
  4ba47b8593f7bd22: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.apps.v1.DaemonSetSpec/revisionHistoryLimit:
- 7ecbcd5dfc26427b: 롤백할 수 있도록 보존할 이전 이력의 개수이다.
  87357a576dad8504: 명시적인 0과 지정하지 않은 경우를 구분하기 위한 포인터이다.
  41053112c6d27516: 기본값은 10이다.
io.k8s.api.apps.v1.DaemonSetSpec/selector:
- 90837960b3907707: 데몬셋이 관리하는 파드에 대한 레이블 쿼리이다.
  2d0ec2fc207bb971: 제어 대상이 되려면 일치해야 한다.
  6542636531ddc8af: 파드 템플릿의 레이블과 일치해야 한다.
  fa73bc062c851f87: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.DaemonSetSpec/template:
- cff0bd203deb8420: 생성될 파드를 설명하는 오브젝트이다.
  2c265fcb91396f40: DaemonSet은 템플릿의 노드 셀렉터와 일치하는 모든 노드(노드 셀렉터를 지정하지 않으면 모든 노드)에 이 파드의 복사본을 정확히 하나씩 생성한다.
  9ef0d51e0e500980: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
  8b9b7f62f4585c0d: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.DaemonSetSpec/updateStrategy:
- e8487111883ee762: 기존 DaemonSet 파드를 새 파드로 교체하는 업데이트 전략이다.
io.k8s.api.apps.v1.DaemonSetStatus:
- 2d2f8896c80390b7: DaemonSetStatus는 데몬셋의 현재 상태를 나타낸다.
io.k8s.api.apps.v1.DaemonSetStatus/collisionCount:
- fb7a93da8226828e: DaemonSet의 해시 충돌 횟수이다.
  47945741d52ee927: DaemonSet 컨트롤러는 최신 ControllerRevision의 이름을 만들어야 할 때 이 필드를 충돌 방지 메커니즘으로 사용한다.
io.k8s.api.apps.v1.DaemonSetStatus/conditions:
- 3a7e087665a778a1: DaemonSet의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.apps.v1.DaemonSetStatus/currentNumberScheduled:
- 27b032a3a31d4303: 데몬 파드를 1개 이상 실행 중이면서 데몬 파드를 실행하도록 되어 있는 노드의 수이다.
  dc4a9b08be8a3021: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/desiredNumberScheduled:
- bd8b46c682639ac8: 데몬 파드를 실행해야 하는 노드의 총수이다(데몬 파드를 올바르게 실행 중인 노드 포함).
  69662085af0f4672: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberAvailable:
- fe6bd666a1112f1c: 데몬 파드를 실행해야 하는 노드 가운데, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비된 상태인) 데몬 파드가 하나 이상 있는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/numberMisscheduled:
- bcc6155eff7e1608: 데몬 파드를 실행 중이지만 데몬 파드를 실행하도록 되어 있지 않은 노드의 수이다.
  4d62d596c6e7b46f: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberReady:
- 12a4dd5ddce4da10: numberReady는 데몬 파드를 실행해야 하는 노드 중 Ready 컨디션으로 실행 중인 데몬 파드가 하나 이상 있는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/numberUnavailable:
- 4179fc747bf5ac6d: 데몬 파드를 실행해야 하는 노드 가운데, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비된 상태인) 데몬 파드가 하나도 없는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/observedGeneration:
- 8a79196ddbd538b7: 데몬셋 컨트롤러가 관측한 가장 최근 세대이다.
io.k8s.api.apps.v1.DaemonSetStatus/updatedNumberScheduled:
- cb4b52a54a8b0634: 업데이트된 데몬 파드를 실행 중인 노드의 총수이다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy:
- 28d783d7d5f11937: DaemonSetUpdateStrategy는 DaemonSet의 업데이트 전략을 제어하는 데 사용하는 구조체이다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/rollingUpdate:
- 8d7a82174fadec13: 롤링 업데이트 구성 파라미터이다.
  356863e3bd681aad: type = "RollingUpdate"인 경우에만 존재한다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/type:
- c8fa8b07e0fbeb51: 데몬셋 업데이트의 유형이다.
  fa1e343d1ae3b603: '"RollingUpdate" 또는 "OnDelete"일 수 있다.'
  254eff048915370e: 기본값은 RollingUpdate이다.
- 3d8d643014442dc8: 이전 데몬이 종료되었을 때만 교체한다.
- 43b950be591d2c51: 롤링 업데이트로 이전 데몬을 새 데몬으로 교체한다. 즉, 각 노드에서 차례로 교체한다.
io.k8s.api.apps.v1.Deployment:
- 83a9cdbc9ec725b9: 디플로이먼트는 파드와 ReplicaSet의 선언적 업데이트를 가능하게 한다.
io.k8s.api.apps.v1.DeploymentCondition:
- 7e1e4d949ddbf80b: DeploymentCondition은 특정 시점의 디플로이먼트 상태를 설명한다.
io.k8s.api.apps.v1.DeploymentCondition/lastUpdateTime:
- cd74e8b08e1227ec: 이 컨디션이 마지막으로 업데이트된 시각이다.
io.k8s.api.apps.v1.DeploymentCondition/type:
- 74df736157031931: 디플로이먼트 컨디션의 유형이다.
io.k8s.api.apps.v1.DeploymentList/items:
- 4db4d64a1babf67d: Items는 디플로이먼트의 목록이다.
io.k8s.api.apps.v1.DeploymentSpec:
- 29953490a03871d3: DeploymentSpec은 디플로이먼트의 의도한 동작에 대한 명세이다.
io.k8s.api.apps.v1.DeploymentSpec/paused:
- 7a77f8e530bb2448: 디플로이먼트가 일시 중지되었음을 나타낸다.
io.k8s.api.apps.v1.DeploymentSpec/progressDeadlineSeconds:
- 49b0bb9ca020b5cd: 디플로이먼트가 진척을 보이기까지 허용되는 최대 시간(초)이며, 이 시간이 지나면 실패한 것으로 간주된다.
  a182f6c167573377: 디플로이먼트 컨트롤러는 실패한 디플로이먼트를 계속 처리하며, 이유가 ProgressDeadlineExceeded인 컨디션이 디플로이먼트 상태에 나타난다.
  3d250af67e33af96: 참고로 디플로이먼트가 일시 중지된 동안에는 진행 상황을 추정하지 않는다.
  0ab12df8211d0281: 기본값은 600s이다.
io.k8s.api.apps.v1.DeploymentSpec/replicas:
- a6ae8232fe138552: 의도한 파드의 수이다.
  612fd885fbbb45f5: 명시적인 0과 지정하지 않은 경우를 구분하기 위한 포인터이다.
  f529f037335256e4: 기본값은 1이다.
io.k8s.api.apps.v1.DeploymentSpec/revisionHistoryLimit:
- 821c7e30735b19ea: 롤백할 수 있도록 보존할 이전 ReplicaSet의 개수이다.
  7365ce66726e2abe: 명시적인 0과 지정하지 않은 경우를 구분하기 위한 포인터이다.
  fe513c7bd8eb6168: 기본값은 10이다.
io.k8s.api.apps.v1.DeploymentSpec/selector:
- c14cba86c983bd68: 파드의 레이블 셀렉터이다.
  75faaf39c6d3bfec: 이 셀렉터로 선택되는 파드를 가진 기존 ReplicaSet이 이 디플로이먼트의 영향을 받는다.
  3067ff2015a0da60: 파드 템플릿의 레이블과 일치해야 한다.
io.k8s.api.apps.v1.DeploymentSpec/strategy:
- 46234ae849ed4860: 기존 파드를 새 파드로 교체하는 데 사용할 디플로이먼트 전략이다.
io.k8s.api.apps.v1.DeploymentSpec/template:
- f368a3a71fd06163: Template은 생성될 파드를 설명한다.
  09d0325a23e767b3: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
io.k8s.api.apps.v1.DeploymentStatus:
- b32bd01cdf3cc406: DeploymentStatus는 가장 최근에 관측된 디플로이먼트의 상태이다.
io.k8s.api.apps.v1.DeploymentStatus/availableReplicas:
- 1527dbc925d667a7: 이 디플로이먼트가 대상으로 하는, 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비된 상태인) 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/collisionCount:
- 0387d68dabee7534: 디플로이먼트의 해시 충돌 횟수이다.
  8e14d9f164ba7b4d: 디플로이먼트 컨트롤러는 최신 ReplicaSet의 이름을 만들어야 할 때 이 필드를 충돌 방지 메커니즘으로 사용한다.
io.k8s.api.apps.v1.DeploymentStatus/conditions:
- a7b4935b337f756c: 디플로이먼트의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.apps.v1.DeploymentStatus/observedGeneration:
- 00bb0732ab0f5757: 디플로이먼트 컨트롤러가 관측한 세대이다.
io.k8s.api.apps.v1.DeploymentStatus/readyReplicas:
- a1b3dde1a3d70c78: 이 디플로이먼트가 대상으로 하는, 종료 중이 아니고 Ready 컨디션을 가진 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/replicas:
- 9a31f4e730b0e132: 이 디플로이먼트가 대상으로 하는(레이블이 셀렉터와 일치하는), 종료 중이 아닌 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/terminatingReplicas:
- 938f7887c8faf5bf: 이 디플로이먼트가 대상으로 하는 종료 중인 파드의 총수이다.
  f17e820e3ea16403: 종료 중인 파드는 .metadata.deletionTimestamp가 null이 아니며, .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
- 98e4f9c3f18b4201: 베타 필드이며 DeploymentReplicaSetTerminatingReplicas 기능을 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.apps.v1.DeploymentStatus/unavailableReplicas:
- 66dcf5bf02eadd9f: 이 디플로이먼트가 대상으로 하는 사용 불가 파드의 총수이다.
  3c361d13d008d53f: 디플로이먼트가 사용 가능한 용량을 100% 갖추기 위해 아직 더 필요한 파드의 총수이다.
  761f95af526a6c75: 실행 중이지만 아직 사용 가능하지 않은 파드일 수도 있고, 아직 생성되지 않은 파드일 수도 있다.
io.k8s.api.apps.v1.DeploymentStatus/updatedReplicas:
- 0bc2a8dcd121fd41: 이 디플로이먼트가 대상으로 하는, 종료 중이 아니고 의도한 템플릿 명세를 가진 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStrategy:
- 6abd0d30d8040abf: DeploymentStrategy는 기존 파드를 새 파드로 교체하는 방법을 설명한다.
io.k8s.api.apps.v1.DeploymentStrategy/rollingUpdate:
- 8d7a82174fadec13: 롤링 업데이트 구성 파라미터이다.
  d68576b6ac037958: DeploymentStrategyType = RollingUpdate인 경우에만 존재한다.
io.k8s.api.apps.v1.DeploymentStrategy/type:
- 65451734055e3244: 디플로이먼트의 유형이다.
  9375bd4f7f7788a9: '"Recreate" 또는 "RollingUpdate"일 수 있다.'
  da9bac54016201de: 기본값은 RollingUpdate이다.
- 2f75c746adead0ba: 새 파드를 생성하기 전에 기존 파드를 모두 종료한다.
- 74c050f7247d814b: 롤링 업데이트로 이전 ReplicaSet을 새 ReplicaSet으로 교체한다. 즉, 점진적으로 이전 ReplicaSet을 스케일 다운하고 새 ReplicaSet을 스케일 업한다.
io.k8s.api.apps.v1.ReplicaSet:
- cb71ac6487eeab1a: ReplicaSet은 지정한 수의 파드 레플리카가 어느 시점에서든 실행 중이도록 보장한다.
io.k8s.api.apps.v1.ReplicaSet/metadata:
- a30eaf2ca696baae: ReplicaSet의 레이블이 비어 있으면 기본값은 ReplicaSet이 관리하는 파드의 레이블과 같다.
io.k8s.api.apps.v1.ReplicaSet/spec:
- 06217ef5cd50ac1a: Spec은 ReplicaSet의 의도한 동작에 대한 명세를 정의한다.
  71948e09a0002ca7: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSet/status:
- e40dc97abbfc195c: Status는 가장 최근에 관측된 ReplicaSet의 상태이다.
  dd3a80db88d8a419: 이 데이터는 일정 시간만큼 최신 상태보다 뒤처질 수 있다.
  943ef359aaaa9611: 시스템이 채운다.
  f3df328887c005e5: 읽기 전용이다.
  58e20826ca74a4ba: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSetCondition:
- af39429f0cdc38bd: ReplicaSetCondition은 특정 시점의 레플리카셋 상태를 설명한다.
io.k8s.api.apps.v1.ReplicaSetCondition/type:
- 290d7a5264832e3c: 레플리카셋 컨디션의 유형이다.
io.k8s.api.apps.v1.ReplicaSetList/items:
- 221d953a1bc43581: ReplicaSet의 목록이다.
  e6740867c1ce06cc: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetSpec/replicas:
- ff4b131e06e5c440: Replicas는 의도한 파드의 수이다.
  b6782273277826c7: 명시적인 0과 지정하지 않은 경우를 구분하기 위한 포인터이다.
  869497b8ac118b1f: 기본값은 1이다.
  97b49005d0f3190d: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetSpec/selector:
- beb9b4242d62cf91: Selector는 레플리카 수와 일치해야 하는 파드에 대한 레이블 쿼리이다.
  4694da89af53cb33: 이 레플리카셋의 제어 대상이 되려면 일치해야 하는 레이블 키와 값이다.
  067b58a1459261a8: 파드 템플릿의 레이블과 일치해야 한다.
  eff7cca343d65bbf: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.ReplicaSetSpec/template:
- fa64d7727a966e2a: Template은 레플리카 부족이 감지되면 생성될 파드를 설명하는 오브젝트이다.
  49f2e6da8b62bf06: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#pod-template'
io.k8s.api.apps.v1.ReplicaSetStatus:
- aa8a23c23bb34ae0: ReplicaSetStatus는 ReplicaSet의 현재 상태를 나타낸다.
io.k8s.api.apps.v1.ReplicaSetStatus/availableReplicas:
- eff38c3b6c337934: 이 레플리카셋에서 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비된 상태인) 파드의 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/conditions:
- d2b29ea1f7069f06: 레플리카셋의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.apps.v1.ReplicaSetStatus/fullyLabeledReplicas:
- f7cd6fa7aae770ee: 레플리카셋의 파드 템플릿 레이블과 일치하는 레이블을 가진, 종료 중이 아닌 파드의 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/observedGeneration:
- 74daf492fcd86107: ObservedGeneration은 가장 최근에 관측된 ReplicaSet의 세대를 반영한다.
io.k8s.api.apps.v1.ReplicaSetStatus/readyReplicas:
- a4d74ae90cbe2320: 이 ReplicaSet이 대상으로 하는, 종료 중이 아니고 Ready 컨디션을 가진 파드의 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/replicas:
- 2e09a4e872dfee6a: Replicas는 가장 최근에 관측된, 종료 중이 아닌 파드의 수이다.
  c656b8d9a7b748ce: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetStatus/terminatingReplicas:
- e0de342133cac2f1: 이 레플리카셋에서 종료 중인 파드의 수이다.
  e46752b5239a8953: 종료 중인 파드는 .metadata.deletionTimestamp가 null이 아니며, .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet:
- 7fd43745c1609e92: 데몬셋 롤링 업데이트의 의도한 동작을 제어하는 명세이다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxSurge:
- 518d42ac72a1aaf1: 사용 가능한 기존 DaemonSet 파드가 있는 노드 중, 업데이트하는 동안 업데이트된 DaemonSet 파드를 가질 수 있는 노드의 최대 개수이다.
  f4bf355d0068f925: '값은 절대 개수(예: 5) 또는 의도한 파드 수에 대한 백분율(예: 10%)일 수 있다.'
  716976e6426b26dd: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  64c9611fbf9fb966: 절대 개수는 백분율에서 올림하여 계산하며 최소 1이다.
  ef4990dabb6cdf2e: 기본값은 0이다.
  2bdd696d4f2adffb: '예: 이 값을 30%로 설정하면 데몬 파드를 실행해야 하는 전체 노드 수(즉, status.desiredNumberScheduled)의 최대 30%에서 이전 파드가 삭제된 것으로 표시되기 전에 새 파드가 생성될 수 있다.'
  155c690c9d548f17: 업데이트는 노드의 30%에서 새 파드를 실행하는 것으로 시작한다.
  2b5b07430ad85e52: 업데이트된 파드가 사용 가능해지면(minReadySeconds 이상 Ready 상태) 그 노드의 이전 DaemonSet 파드는 삭제된 것으로 표시된다.
  b37d8dc4b40f46a6: 이전 파드가 어떤 이유로든(Ready가 false로 전환되거나, 축출되거나, 드레인됨) 사용할 수 없게 되면 서지(surge) 한도를 고려하지 않고 그 노드에 업데이트된 파드가 즉시 생성된다.
  c3cdac2134f820d4: 서지를 허용하면 준비성 검사가 실패할 경우 어느 노드에서든 데몬셋이 소비하는 리소스가 두 배가 될 수 있으므로, 리소스를 많이 사용하는 데몬셋은 중단(disruption) 중에 축출을 일으킬 수 있다는 점을 고려해야 한다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxUnavailable:
- 42d7324ea9f533b0: '업데이트하는 동안 사용 불가 상태가 될 수 있는 DaemonSet 파드의 최대 개수이다. 값은 절대 개수(예: 5) 또는 업데이트 시작 시점의 전체 DaemonSet 파드 수에 대한 백분율(예: 10%)일 수 있다. 절대 개수는 백분율에서 올림하여 계산한다. MaxSurge가 0이면 이 값은 0일 수 없다. 기본값은 1이다. 예: 이 값을 30%로 설정하면 어느 시점에서든 데몬 파드를 실행해야 하는 전체 노드 수(즉, status.desiredNumberScheduled)의 최대 30%에서 업데이트를 위해 파드가 중지될 수 있다. 업데이트는 해당 DaemonSet 파드의 최대 30%를 중지하는 것으로 시작하며, 그런 다음 그 자리에 새 DaemonSet 파드를 실행한다. 새 파드가 사용 가능해지면 다른 DaemonSet 파드로 넘어가므로, 업데이트하는 동안 항상 원래 DaemonSet 파드 수의 70% 이상이 사용 가능하도록 보장된다.'
io.k8s.api.apps.v1.RollingUpdateDeployment:
- a6308e77af0726ef: 롤링 업데이트의 의도한 동작을 제어하는 명세이다.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxSurge:
- abea327db323bbf2: 의도한 파드 수를 초과하여 스케줄링할 수 있는 파드의 최대 개수이다.
  d4a3ee9e397e3e49: '값은 절대 개수(예: 5) 또는 의도한 파드 수에 대한 백분율(예: 10%)일 수 있다.'
  e771336c01d1ef43: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  bc874ecb84c850e0: 절대 개수는 백분율에서 올림하여 계산한다.
  f39f696e2da1f410: 기본값은 25%이다.
  dff409b263b9bc95: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때, 이전 파드와 새 파드의 총수가 의도한 파드 수의 130%를 초과하지 않는 범위에서 새 ReplicaSet을 즉시 스케일 업할 수 있다.'
  caea79bbec1136ab: 이전 파드가 종료되면 새 ReplicaSet을 더 스케일 업할 수 있으며, 업데이트 중 어느 시점에서든 실행 중인 파드의 총수는 의도한 파드 수의 최대 130%로 유지된다.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxUnavailable:
- a27a3abb47ee77cd: 업데이트하는 동안 사용 불가 상태가 될 수 있는 파드의 최대 개수이다.
  914ed56ff188f999: '값은 절대 개수(예: 5) 또는 의도한 파드 수에 대한 백분율(예: 10%)일 수 있다.'
  77e28afe2e5ee198: 절대 개수는 백분율에서 내림하여 계산한다.
  6398d1733cdee650: MaxSurge가 0이면 이 값은 0일 수 없다.
  c4c0386ac3cdeec4: 기본값은 25%이다.
  76a93010bd03cabd: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때 이전 ReplicaSet을 의도한 파드 수의 70%까지 즉시 스케일 다운할 수 있다.'
  6f673c7a3907b31a: 새 파드가 준비되면 이전 ReplicaSet을 더 스케일 다운하고 이어서 새 ReplicaSet을 스케일 업할 수 있으며, 업데이트하는 동안 사용 가능한 파드의 총수는 항상 의도한 파드 수의 70% 이상으로 유지된다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy:
- a735436f96b996b1: RollingUpdateStatefulSetStrategy는 RollingUpdateStatefulSetStrategyType의 파라미터를 전달하는 데 사용된다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/maxUnavailable:
- a27a3abb47ee77cd: 업데이트하는 동안 사용 불가 상태가 될 수 있는 파드의 최대 개수이다.
  914ed56ff188f999: '값은 절대 개수(예: 5) 또는 의도한 파드 수에 대한 백분율(예: 10%)일 수 있다.'
  79e6b07f920fe3fb: 절대 개수는 백분율에서 올림하여 계산한다.
  cccdc9a4c7f83d01: 이 값은 0일 수 없다.
  0c7aab7234ad4028: 기본값은 1이다.
  a346f86728395b7e: 이 필드는 베타 수준이며 기본적으로 활성화되어 있다.
  a138e326e3db07f1: 이 필드는 0부터 Replicas-1까지 범위의 모든 파드에 적용된다.
  0af5751b0f1b0e15: 즉, 0부터 Replicas-1까지 범위에 사용 불가 파드가 있으면 MaxUnavailable에 포함하여 계산된다.
  135c9c678f8010bd: 이 설정은 podManagementPolicy가 OrderedReady이면 효과가 없을 수 있다.
  faf927d010adcd56: 그 정책은 파드가 한 번에 하나씩 생성되고 준비되도록 보장한다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/partition:
- 6d750df5cfdc8fc1: Partition은 업데이트를 위해 StatefulSet을 분할해야 하는 지점의 순번을 나타낸다.
  995b23902ed78ce0: 롤링 업데이트 중에는 순번 Replicas-1부터 Partition까지의 모든 파드가 업데이트된다.
  e1a04a92b51e42da: 순번 Partition-1부터 0까지의 모든 파드는 그대로 유지된다.
  c7e7951121f835d7: 카나리 기반 배포를 수행하는 데 유용하다.
  fb7645d208b027eb: 기본값은 0이다.
io.k8s.api.apps.v1.StatefulSet:
- f34d622663f0fbf4: StatefulSet은 일관된 신원을 가진 파드의 집합을 나타낸다.
  c3f544c89b9a3a0a: '신원은 다음과 같이 정의된다:'
- d03eb68d60f6c505: '네트워크: 하나의 안정적인 DNS와 호스트네임.'
- 66513d0a9b2da872: '스토리지: 요청한 만큼의 VolumeClaim.'
- 45433758ac764ec4: StatefulSet은 주어진 네트워크 신원이 항상 같은 스토리지 신원에 매핑되도록 보장한다.
io.k8s.api.apps.v1.StatefulSet/spec:
- 0805d0bb53074dd8: Spec은 이 집합에 있는 파드의 의도한 신원을 정의한다.
io.k8s.api.apps.v1.StatefulSet/status:
- 7db525c8264c2f99: Status는 이 StatefulSet에 있는 파드의 현재 상태이다.
  bf852b8609ca6a7a: 이 데이터는 일정 시간만큼 최신 상태보다 뒤처질 수 있다.
io.k8s.api.apps.v1.StatefulSetCondition:
- 727241dc1e5e515e: StatefulSetCondition은 특정 시점의 스테이트풀셋 상태를 설명한다.
io.k8s.api.apps.v1.StatefulSetCondition/type:
- b0a665db846d2b1e: 스테이트풀셋 컨디션의 유형이다.
io.k8s.api.apps.v1.StatefulSetList/items:
- f45e1f5bf0da81e2: Items는 스테이트풀셋의 목록이다.
io.k8s.api.apps.v1.StatefulSetOrdinals:
- 3c87f9c8974c8df4: StatefulSetOrdinals는 이 StatefulSet에서 레플리카 순번 할당에 사용하는 정책을 설명한다.
io.k8s.api.apps.v1.StatefulSetOrdinals/start:
- 03d9426b765ab8b7: start는 첫 번째 레플리카의 인덱스를 나타내는 숫자이다.
  bdb390f1813553fc: '0부터 시작하는 기본 이름 대신 다른 인덱스부터(예: 1부터) 레플리카의 번호를 매기거나, 한 StatefulSet에서 다른 StatefulSet으로 레플리카를 점진적으로 옮기는 과정을 조율하는 데 사용할 수 있다.'
  0495eb53d388c859: '설정하면 레플리카 인덱스의 범위는 다음과 같다:'
- d4fae529816dc410: 설정하지 않으면 기본값은 0이다.
  0c2843079ad95dba: '레플리카 인덱스의 범위는 다음과 같다:'
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy:
- e5f14d97e6507670: StatefulSetPersistentVolumeClaimRetentionPolicy는 StatefulSet의 VolumeClaimTemplates로 생성된 PVC에 사용하는 정책을 설명한다.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenDeleted:
- e93fa317d9200e3c: WhenDeleted는 StatefulSet이 삭제될 때 StatefulSet의 VolumeClaimTemplates로 생성된 PVC가 어떻게 되는지를 지정한다.
  c927bc2f7a04dfa3: 기본 정책인 `Retain`에서는 PVC가 StatefulSet 삭제의 영향을 받지 않는다.
  89b755dfa824fe5b: '`Delete` 정책에서는 해당 PVC가 삭제된다.'
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenScaled:
- cd5585912433d83b: WhenScaled는 StatefulSet이 스케일 다운될 때 StatefulSet의 VolumeClaimTemplates로 생성된 PVC가 어떻게 되는지를 지정한다.
  fb191ea20ccffd1d: 기본 정책인 `Retain`에서는 PVC가 스케일 다운의 영향을 받지 않는다.
  2d81454bb3e076bd: '`Delete` 정책에서는 레플리카 수를 초과하는 모든 파드에 연결된 PVC가 삭제된다.'
io.k8s.api.apps.v1.StatefulSetSpec:
- 2bca6e8922a8a16d: StatefulSetSpec은 StatefulSet의 명세이다.
io.k8s.api.apps.v1.StatefulSetSpec/minReadySeconds:
- f9c9a6be49bf29dc: 새로 생성된 파드가 사용 가능한 것으로 간주되기 위해, 어떤 컨테이너도 비정상 종료되지 않은 채 준비된 상태여야 하는 최소 시간(초)이다.
  d069ccd6e7154c5f: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.apps.v1.StatefulSetSpec/ordinals:
- 1d1d2afef3b285a0: ordinals는 StatefulSet에서 레플리카 인덱스의 번호 지정을 제어한다.
  39a043c01daa7dd6: 기본 순번 동작은 첫 번째 레플리카에 인덱스 "0"을 할당하고, 추가로 요청되는 레플리카마다 인덱스를 하나씩 증가시킨다.
io.k8s.api.apps.v1.StatefulSetSpec/persistentVolumeClaimRetentionPolicy:
- b1555c53f8fcc216: persistentVolumeClaimRetentionPolicy는 volumeClaimTemplates로 생성된 퍼시스턴트볼륨클레임의 라이프사이클을 설명한다. 기본적으로 모든 퍼시스턴트볼륨클레임은 필요에 따라 생성되며 수동으로 삭제할 때까지 보존된다. 이 정책을 사용하면 라이프사이클을 바꿀 수 있다. 예를 들어 스테이트풀셋이 삭제되거나 파드가 스케일 다운될 때 해당 퍼시스턴트볼륨클레임을 삭제할 수 있다.
io.k8s.api.apps.v1.StatefulSetSpec/podManagementPolicy:
- 3bf946ef3049254b: podManagementPolicy는 최초 스케일 업 중에, 노드의 파드를 교체할 때, 또는 스케일 다운할 때 파드가 생성되는 방식을 제어한다.
  8d81037ae5a8ba76: 기본 정책은 `OrderedReady`이며, 파드가 오름차순(pod-0, 그다음 pod-1 등)으로 생성되고 컨트롤러는 각 파드가 준비될 때까지 기다린 후 계속 진행한다.
  0c51ee17e3108565: 스케일 다운할 때는 파드가 반대 순서로 제거된다.
  ad94710bd6cac621: 다른 정책은 `Parallel`이며, 기다리지 않고 의도한 규모에 맞게 파드를 병렬로 생성하고 스케일 다운할 때는 모든 파드를 한 번에 삭제한다.
- fcb6d85f760d5960: 스케일 업할 때는 엄격한 오름차순으로, 스케일 다운할 때는 엄격한 내림차순으로 파드를 생성하며, 이전 파드가 준비되거나 종료된 경우에만 진행한다.
  8ba88171931c2fe9: 어느 시점에서든 최대 하나의 파드만 변경된다.
- 14fbf6db5f9ae1f1: 스테이트풀셋의 레플리카 수가 변경되는 즉시 파드를 생성하고 삭제하며, 파드가 준비되거나 종료를 마칠 때까지 기다리지 않는다.
io.k8s.api.apps.v1.StatefulSetSpec/replicas:
- 00cd2644163dab3c: replicas는 주어진 Template의 의도한 레플리카 수이다.
  0085f4a69b452fbf: 같은 Template을 인스턴스화한 것이라는 의미에서 레플리카이지만, 개별 레플리카는 일관된 신원도 가진다.
  c48a2a258591da87: 지정하지 않으면 기본값은 1이다.
io.k8s.api.apps.v1.StatefulSetSpec/revisionHistoryLimit:
- ef11a0a3b434865f: revisionHistoryLimit은 StatefulSet의 리비전 이력에 유지할 리비전의 최대 개수이다.
  671f946cd9655dc0: 리비전 이력은 현재 적용된 StatefulSetSpec 버전이 나타내지 않는 모든 리비전으로 구성된다.
  5a9d6a7d079497dc: 기본값은 10이다.
io.k8s.api.apps.v1.StatefulSetSpec/selector:
- 2d23e26b2579743e: selector는 레플리카 수와 일치해야 하는 파드에 대한 레이블 쿼리이다.
  05aff701b0bd1b09: 파드 템플릿의 레이블과 일치해야 한다.
  09a69bae7b32c4f8: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.StatefulSetSpec/serviceName:
- 2c1872c0c52ec42f: serviceName은 이 StatefulSet을 관장하는 서비스의 이름이다.
  33d32d3640319fab: 이 서비스는 StatefulSet보다 먼저 존재해야 하며, 집합의 네트워크 신원을 담당한다.
  72ab0e1a8d830e33: 파드는 pod-specific-string.serviceName.default.svc.cluster.local 패턴을 따르는 DNS/호스트네임을 받으며, 여기서 "pod-specific-string"은 StatefulSet 컨트롤러가 관리한다.
io.k8s.api.apps.v1.StatefulSetSpec/template:
- aa99eb8b66195488: template은 레플리카 부족이 감지되면 생성될 파드를 설명하는 오브젝트이다.
  b6c89991213f39ac: StatefulSet이 만들어 내는 각 파드는 이 Template을 따르지만, StatefulSet의 나머지 파드와 구별되는 고유한 신원을 가진다.
  db7f9472ce42414a: 각 파드의 이름은 <statefulsetname>-<podindex> 형식으로 지정된다.
  e50d02c17616694a: 예를 들어 이름이 "web"인 StatefulSet에서 인덱스 번호가 "3"인 파드의 이름은 "web-3"이 된다.
  ffc5780e39c62ad8: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
io.k8s.api.apps.v1.StatefulSetSpec/updateStrategy:
- b910e0f14035f619: updateStrategy는 Template이 수정되었을 때 StatefulSet의 파드를 업데이트하는 데 사용할 StatefulSetUpdateStrategy를 나타낸다.
io.k8s.api.apps.v1.StatefulSetSpec/volumeClaimTemplates:
- d283f9ff7537587f: volumeClaimTemplates는 파드가 참조할 수 있는 클레임의 목록이다.
  c82b78d6807fb46c: StatefulSet 컨트롤러는 파드의 신원이 유지되도록 네트워크 신원을 클레임에 매핑하는 일을 담당한다.
  5a8b8442635cd31b: 이 목록의 모든 클레임은 템플릿의 한 컨테이너에 (이름이) 일치하는 volumeMount를 하나 이상 가져야 한다.
  e223e02501c3c501: 이 목록의 클레임은 템플릿에 있는 같은 이름의 모든 볼륨보다 우선한다.
io.k8s.api.apps.v1.StatefulSetStatus/availableReplicas:
- 4b408c706dd322f7: 이 스테이트풀셋이 대상으로 하는 사용 가능한(minReadySeconds 이상 준비된 상태인) 파드의 총수이다.
io.k8s.api.apps.v1.StatefulSetStatus/collisionCount:
- 9669655d4e7ba28b: collisionCount는 StatefulSet의 해시 충돌 횟수이다.
  f19c4164193d57bd: StatefulSet 컨트롤러는 최신 ControllerRevision의 이름을 만들어야 할 때 이 필드를 충돌 방지 메커니즘으로 사용한다.
io.k8s.api.apps.v1.StatefulSetStatus/conditions:
- 6abbfba87e52b3f8: 스테이트풀셋의 현재 상태에 대해 사용 가능한 최신 관측 결과를 나타낸다.
io.k8s.api.apps.v1.StatefulSetStatus/currentReplicas:
- 6a7e39b15e079a99: currentReplicas는 StatefulSet 컨트롤러가 currentRevision이 나타내는 StatefulSet 버전으로 생성한 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/currentRevision:
- fb33929aaa27aa5e: currentRevision은 비어 있지 않으면 [0,currentReplicas) 구간의 파드를 생성하는 데 사용된 StatefulSet의 버전을 나타낸다.
io.k8s.api.apps.v1.StatefulSetStatus/observedGeneration:
- 6e0f57b03e794734: observedGeneration은 이 StatefulSet에 대해 관측된 가장 최근 세대이다.
  31ea592a2ae50665: 변경이 일어날 때 API 서버가 업데이트하는 StatefulSet의 세대에 대응한다.
io.k8s.api.apps.v1.StatefulSetStatus/readyReplicas:
- dbfadaae4302a9dd: readyReplicas는 이 StatefulSet용으로 생성된 파드 중 Ready 컨디션을 가진 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/replicas:
- 47cd9f51956f6f32: replicas는 StatefulSet 컨트롤러가 생성한 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/updateRevision:
- 892b3a9533925193: updateRevision은 비어 있지 않으면 [replicas-updatedReplicas,replicas) 구간의 파드를 생성하는 데 사용된 StatefulSet의 버전을 나타낸다.
io.k8s.api.apps.v1.StatefulSetStatus/updatedReplicas:
- 2ddf6cbc1b0efc99: updatedReplicas는 StatefulSet 컨트롤러가 updateRevision이 나타내는 StatefulSet 버전으로 생성한 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy:
- 43f916451512419d: StatefulSetUpdateStrategy는 StatefulSet 컨트롤러가 업데이트를 수행하는 데 사용할 전략을 나타낸다.
  2fe72c42c4e6fc30: 지정한 전략으로 업데이트를 수행하는 데 필요한 모든 추가 파라미터를 포함한다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/rollingUpdate:
- 0ecefeaf4491e01f: RollingUpdate는 Type이 RollingUpdateStatefulSetStrategyType일 때 파라미터를 전달하는 데 사용된다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/type:
- 2d78c0498729d4f3: Type은 StatefulSetUpdateStrategy의 유형을 나타낸다.
  2a245a35eeb2bdfb: 기본값은 RollingUpdate이다.
- 03125686f346c503: 레거시 동작을 트리거한다.
  0656616da204c469: 버전 추적과 순서에 따른 롤링 재시작이 비활성화된다.
  f8164eaa5a14e2fd: 파드를 수동으로 삭제하면 StatefulSetSpec으로 다시 생성된다.
  a5dc5e28cd511704: 이 전략으로 스케일링 작업을 수행하면 StatefulSet의 currentRevision이 나타내는 명세 버전을 따른다.
- 599fe64720fde12a: StatefulSet의 순서 제약 조건을 지키면서 StatefulSet의 모든 파드에 업데이트가 적용됨을 나타낸다.
  b3c6130d2f02a445: 이 전략으로 스케일링 작업을 수행하면 새 파드는 StatefulSet의 updateRevision이 나타내는 명세 버전으로 생성된다.
