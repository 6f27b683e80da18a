# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.policy.v1.Eviction:
- 22245f8e8ec3be05: Eviction은 특정 정책과 안전 제약 조건을 적용하여 파드를 노드에서 축출한다.
  00677d9f20728e64: 파드의 하위 리소스이다.
  5436e70ac29edbed: 이러한 축출을 일으키는 요청은 .../pods/<pod name>/evictions에 POST하여 생성한다.
io.k8s.api.policy.v1.Eviction/deleteOptions:
- d60fdee1b5857b07: DeleteOptions를 제공할 수 있다.
io.k8s.api.policy.v1.Eviction/metadata:
- 2198895875ebf258: ObjectMeta는 축출되는 파드를 기술한다.
io.k8s.api.policy.v1.PodDisruptionBudget:
- 08f90d374b3ac813: PodDisruptionBudget은 파드의 컬렉션에 일으킬 수 있는 최대 중단(disruption)을 정의하는 오브젝트이다.
io.k8s.api.policy.v1.PodDisruptionBudgetList/items:
- feb517f85bf0632e: Items는 PodDisruptionBudget 오브젝트의 목록이다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec:
- 26ea764da43840d8: PodDisruptionBudgetSpec은 PodDisruptionBudget에 대한 설명이다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/maxUnavailable:
- 3916e94674253f23: 축출 후에, 즉 축출된 파드가 없는 상태에서도 "selector"로 선택된 파드 중 사용할 수 없는 파드가 최대 "maxUnavailable"개이면 축출이 허용된다.
  133e970b65adf481: 예를 들어 0을 지정하면 모든 자발적 축출을 막을 수 있다.
  ace7818bc4cefe2d: 이 설정은 "minAvailable"과 함께 사용할 수 없다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/minAvailable:
- d4583ecce841722e: 축출 후에, 즉 축출된 파드가 없는 상태에서도 "selector"로 선택된 파드 중 적어도 "minAvailable"개가 여전히 사용 가능하면 축출이 허용된다.
  3dd35e86de7bf195: 따라서 예를 들어 "100%"를 지정하면 모든 자발적 축출을 막을 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/selector:
- a43f59dcf0869581: 중단 예산으로 축출이 관리되는 파드에 대한 레이블 쿼리이다.
  e5e002d70e65e383: null 셀렉터는 어떤 파드와도 일치하지 않지만, 빈({}) 셀렉터는 네임스페이스 안의 모든 파드를 선택한다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/unhealthyPodEvictionPolicy:
- 4dc5a8e7f4801f3a: UnhealthyPodEvictionPolicy는 비정상 파드를 언제 축출 대상으로 고려해야 하는지에 대한 기준을 정의한다.
  a7515af97b42999d: 현재 구현은 type="Ready",status="True"인 status.conditions 항목이 있는 파드를 정상 파드로 간주한다.
- 8ff7f2928de9261e: 유효한 정책은 IfHealthyBudget과 AlwaysAllow이다.
  6b608f7853589202: 정책을 지정하지 않으면 IfHealthyBudget 정책에 해당하는 기본 동작이 사용된다.
- ac457684fb635604: IfHealthyBudget 정책은 실행 중이지만(status.phase="Running") 아직 정상이 아닌 파드를, 보호 대상 애플리케이션이 중단(disruption)되지 않은 경우(status.currentHealthy가 status.desiredHealthy 이상인 경우)에만 축출할 수 있음을 의미한다.
  8c8d62853a64b5b4: 정상 파드의 축출에는 PDB가 적용된다.
- 74394dadc36f6295: AlwaysAllow 정책은 실행 중이지만(status.phase="Running") 아직 정상이 아닌 모든 파드를 중단(disruption)된 것으로 간주하여, PDB의 기준 충족 여부와 관계없이 축출할 수 있음을 의미한다.
  c3368c947b51d960: 즉, 중단된 애플리케이션의 실행 중인 파드는 정상이 될 기회를 얻지 못할 수도 있다.
  a0a477bc25ff585c: 정상 파드의 축출에는 PDB가 적용된다.
- c7fa62d41caca0c7: 앞으로 정책이 더 추가될 수 있다.
  d2e213207b078595: 축출을 결정하는 클라이언트는 이 필드에서 인식하지 못하는 정책을 만나면 비정상 파드의 축출을 허용하지 않아야 한다.
- a5f2d263d0e56abe: 이 정책은 실행 중이지만(status.phase="Running") 아직 정상이 아닌 모든 파드를 중단(disruption)된 것으로 간주하여, PDB의 기준 충족 여부와 관계없이 축출할 수 있음을 의미한다.
  32dc2007590af861: 즉, 중단된 애플리케이션의 실행 중인 파드는 정상이 될 기회를 얻지 못할 수도 있다.
  34c548d37cd37445: 정상 파드의 축출에는 PDB가 적용된다.
- 8f900ac8f842aa35: 이 정책은 실행 중이지만(status.phase="Running") 아직 정상이 아닌 파드를, 보호 대상 애플리케이션이 중단(disruption)되지 않은 경우(status.currentHealthy가 status.desiredHealthy 이상인 경우)에만 축출할 수 있음을 의미한다.
  dbf227d23b463157: 정상 파드의 축출에는 PDB가 적용된다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus:
- cb8a8a4479f915e6: PodDisruptionBudgetStatus는 PodDisruptionBudget의 상태에 대한 정보를 나타낸다.
  a3fe82d643154ff9: 상태는 시스템의 실제 상태보다 뒤처질 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/conditions:
- e37ca7e468ea6fc4: Conditions는 PDB의 컨디션을 담는다.
  a1e7e5449bb83d12: 중단(disruption) 컨트롤러가 DisruptionAllowed 컨디션을 설정한다.
  e2f45287ca6146a4: 'reason 필드의 알려진 값은 다음과 같다(앞으로 사유가 더 추가될 수 있다):'
- 7102d4efd2dc93b6: 'SyncFailed: 컨트롤러에 오류가 발생하여 허용되는 중단(disruption)의 수를 계산하지 못했다.'
  6893fd54705ca607: 따라서 어떤 중단도 허용되지 않으며 컨디션의 상태는 False가 된다.
- 96c6fc078b94318c: 'InsufficientPods: 파드 수가 PodDisruptionBudget이 요구하는 수와 같거나 그보다 적다.'
  6d710bb113987ad9: 어떤 중단(disruption)도 허용되지 않으며 컨디션의 상태는 False가 된다.
- 202d20d95316492a: 'SufficientPods: PodDisruptionBudget이 요구하는 것보다 파드가 많다.'
  0f6165ecd9b9febb: 컨디션은 True가 되며, 허용되는 중단(disruption)의 수는 disruptionsAllowed 속성으로 제공된다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/currentHealthy:
- dec0fac3c1f6d2ab: 정상 파드의 현재 수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/desiredHealthy:
- 4b3de2a4411137f9: 정상 파드의 의도한 최소 수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptedPods:
- 4ab5762184cfab2f: DisruptedPods는 API 서버의 축출 하위 리소스 핸들러가 축출을 처리했지만 PodDisruptionBudget 컨트롤러가 아직 그 축출을 관측하지 못한 파드에 대한 정보를 담는다.
  75ffc9636754ba94: 파드는 API 서버가 축출 요청을 처리한 시점부터 PDB 컨트롤러가 그 파드가 삭제 대상으로 표시된 것을 확인하는 시점까지(또는 타임아웃이 지날 때까지) 이 맵에 있다.
  bb39493cefb341e8: 맵의 키는 파드의 이름이고 값은 API 서버가 축출 요청을 처리한 시각이다.
  c0f3048edd979557: 삭제가 일어나지 않아 파드가 여전히 남아 있으면, 일정 시간 후 PodDisruptionBudget 컨트롤러가 그 파드를 목록에서 자동으로 제거한다.
  66af6a41054e3e5b: 모든 것이 순조로우면 이 맵은 대부분의 시간 동안 비어 있을 것이다.
  55822a02c871cb49: 맵에 항목이 많으면 파드 삭제에 문제가 있음을 나타낼 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptionsAllowed:
- 7ad3d63e4e8742c8: 현재 허용되는 파드 중단(disruption)의 수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/expectedPods:
- 1e3788693230e6be: 이 중단 예산이 집계하는 파드의 총수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/observedGeneration:
- 43773aed097b5220: 이 PDB 상태를 업데이트할 때 관측된 가장 최근 세대이다.
  2d5a8739f9a0dd28: DisruptionsAllowed와 그 밖의 상태 정보는 observedGeneration이 PDB의 오브젝트 세대와 같은 경우에만 유효하다.
