# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.policy.v1.Eviction:
- c6b64f0076515b6f A72: 이빅션(Eviction)은 특정 정책과 안전 제약 조건에 따라 파드를 노드에서 축출한다.
  d25fbfd872d921f2 902c7a95d01d8f92 A19A2: 파드의 하위 리소스이다.
  41b0e72368824b47 466e105ba0fd4f10 A39AAAA25: 축출 요청은 .../pods/<pod name>/evictions에 POST하여 생성한다.
io.k8s.api.policy.v1.Eviction/deleteOptions:
- 67348bcf9da6bc97 A5A19: 삭제 옵션(DeleteOptions)을 지정할 수 있다.
io.k8s.api.policy.v1.Eviction/metadata:
- 28d3f6b80ce7c730 A5A36: 축출 대상 파드를 나타낸다.
- 26d9cc1481ab0244 41: 축출 대상 파드를 나타낸다.
io.k8s.api.policy.v1.PodDisruptionBudget:
- 4fd9272113796e9b A2A9A73: PodDisruptionBudget은 파드 집합에 허용되는 최대 중단(disruption) 규모를 정의하는 오브젝트이다.
io.k8s.api.policy.v1.PodDisruptionBudget/spec:
- deb415678bf8e46c 47A2A9A5: PodDisruptionBudget의 의도한 동작을 정의한 명세이다.
io.k8s.api.policy.v1.PodDisruptionBudget/status:
- 545b0216f1ddc825 42A2A9A5: 가장 최근에 관측한 PodDisruptionBudget의 상태이다.
io.k8s.api.policy.v1.PodDisruptionBudgetList/items:
- 3ce79c1c6e29cb03 A13A2A9A6: PodDisruptionBudget 목록이다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec:
- fbf1e280bacdf86f A2A9A5A20A2A9A5: PodDisruptionBudget의 명세이다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/maxUnavailable:
- 8817137553a7b128 A29A92: '"selector"로 선택한 파드 중 사용할 수 없는 파드가 축출 후에도(즉, 축출된 파드가 빠진 상태에서도) "maxUnavailable"개 이하이면 축출이 허용된다.'
  533335cba26fa95e a4da58f23eb09bb8 A55: 예를 들어 0을 지정하면 모든 자발적 축출을 막을 수 있다.
  4b5cff3d3a83b0bd 86f5f573a9541fb5 A37A8: 이 설정은 "minAvailable"과 함께 사용할 수 없다.
- fd95dbb99a4ca20c 3A53A92: '"selector"로 선택한 파드 중 사용할 수 없는 파드가 축출 후에도(즉, 축출된 파드가 빠진 상태에서도) "maxUnavailable"개 이하이면 축출이 허용된다.'
  7d849a0b2b523a47 a4da58f23eb09bb8 A55: 예를 들어 0을 지정하면 모든 자발적 축출을 막을 수 있다.
  16b7673327bbcbfd 86f5f573a9541fb5 A37A8: 이 설정은 "minAvailable"과 함께 사용할 수 없다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/minAvailable:
- 3d46e8babaf9dc41 A30A99: '"selector"로 선택한 파드 중 사용 가능한 파드가 축출 후에도(즉, 축출된 파드가 빠진 상태에서도) "minAvailable"개 이상이면 축출이 허용된다.'
  ab6ee5f5bae16df6 5c539217fcf5f60b A57: 예를 들어 "100%"를 지정하면 모든 자발적 축출을 막을 수 있다.
- b1ee7cf3c5dece9b 3A52A99: '"selector"로 선택한 파드 중 사용 가능한 파드가 축출 후에도(즉, 축출된 파드가 빠진 상태에서도) "minAvailable"개 이상이면 축출이 허용된다.'
  c775860a8b158679 5c539217fcf5f60b A57: 예를 들어 "100%"를 지정하면 모든 자발적 축출을 막을 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/selector:
- c859329c3ccdc3af A62: 중단 예산으로 축출을 관리할 파드를 선택하는 레이블 쿼리이다.
  ddab2df41ed469a7 25eb6bae22a14a26 A82: null 셀렉터는 어떤 파드와도 일치하지 않지만, 빈({}) 셀렉터는 네임스페이스 안의 모든 파드를 선택한다.
- 20638262fb370cc6 74: 중단 예산으로 축출을 관리할 파드를 선택하는 레이블 쿼리이다.
  df9f163109d815e0 25eb6bae22a14a26 A82: null 셀렉터는 어떤 파드와도 일치하지 않지만, 빈({}) 셀렉터는 네임스페이스 안의 모든 파드를 선택한다.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/unhealthyPodEvictionPolicy:
- 031bc7aea928474a A8A2A7A72: 비정상 파드를 축출 대상으로 삼을지 판단하는 기준을 정의한다.
  33e6f3cf8e54dd74 aabe34b92c4f1ad5 A82A10A3: 현재 구현은 type="Ready",status="True"인 status.conditions 항목이 있는 파드를 정상 파드로 간주한다.
- e2cd66a26a021f68 A15A1A6A8A5A4: 유효한 정책은 IfHealthyBudget과 AlwaysAllow이다.
  c56e030d2141a5f3 37de0eb9b427320d A69A1A6A11: 정책을 지정하지 않으면 기본적으로 IfHealthyBudget 정책과 같이 동작한다.
- 3ed75ea74817910f A19: 베타 필드이다.
  77db19f74409ab20 2b535add44c95955 A10AAA31AAAA8A2A7A30: PDBUnhealthyPodEvictionPolicy 기능 게이트가 활성화되어 있으면(기본적으로 활성화됨) 축출 API가 이 필드를 사용한다.
- 807caff5e43817e0 A1A6A42A88A35A6: IfHealthyBudget 정책에서는 실행 중이지만(status.phase="Running") 아직 정상이 아닌 파드를, 보호 대상 애플리케이션이 중단되지 않은 경우(status.currentHealthy가 status.desiredHealthy 이상인 경우)에만 축출할 수 있다.
  b86d4eb749eb5cc3 709e251b17c51669 A28AAA11: 정상 파드의 축출에는 PDB가 적용된다.
- e96fa3215633299c A5A44A92AAA5: AlwaysAllow 정책에서는 실행 중이지만(status.phase="Running") 아직 정상이 아닌 모든 파드를 중단된 것으로 간주하여, PDB의 기준 충족 여부와 관계없이 축출할 수 있다.
  c8d5cb2b323a3e03 5767b25378f8f7c4 A86: 따라서 중단된 애플리케이션에서 실행 중인 파드는 정상 상태가 되지 못한 채 축출될 수도 있다.
  c3415dcfd29a6acf 709e251b17c51669 A28AAA11: 정상 파드의 축출에는 PDB가 적용된다.
- e15b489433e825ca A38: 앞으로 정책이 더 추가될 수 있다.
  16ce2cfba7ec4703 22eb71cc03639a4c A112: 축출을 결정하는 클라이언트는 이 필드에 알 수 없는 정책이 있으면 비정상 파드의 축출을 허용하지 않아야 한다.
- 7cddb7f2bad29942 40A92AAA5: 이 정책에서는 실행 중이지만(status.phase="Running") 아직 정상이 아닌 모든 파드를 중단된 것으로 간주하여, PDB의 기준 충족 여부와 관계없이 축출할 수 있다.
  5f3bd34d66e3aa58 5767b25378f8f7c4 A86: 따라서 중단된 애플리케이션에서 실행 중인 파드는 정상 상태가 되지 못한 채 축출될 수도 있다.
  fa8ec5237ddcc605 709e251b17c51669 A28AAA11: 정상 파드의 축출에는 PDB가 적용된다.
- 69c016ea1ff736cb 37A88A35A6: 이 정책에서는 실행 중이지만(status.phase="Running") 아직 정상이 아닌 파드를, 보호 대상 애플리케이션이 중단되지 않은 경우(status.currentHealthy가 status.desiredHealthy 이상인 경우)에만 축출할 수 있다.
  99e0aa9faf794bfc 709e251b17c51669 A28AAA11: 정상 파드의 축출에는 PDB가 적용된다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus:
- bcb92fc471262ba8 A2A9A5A43A2A9A5: PodDisruptionBudget의 상태 정보를 나타낸다.
  d683c73c2fa0d74b a8e3951f76663090 A36: 이 정보에는 시스템의 실제 상태가 늦게 반영될 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/conditions:
- 2c2b4cede428e351 A29AAA: PDB의 컨디션을 담는다.
  164fc651bfe69865 510a73e759199031 A29A9A15: 중단 컨트롤러가 DisruptionAllowed 컨디션을 설정한다.
  e4a4b44e5e0722f7 56dc88ca51853dd2 A82: reason 필드의 알려진 값은 다음과 같다(앞으로 사유가 더 추가될 수 있다).
- a4efa0bbcdbf4d16 A3A5A80: 'SyncFailed: 컨트롤러에 오류가 발생하여 허용되는 중단 횟수를 계산하지 못했다.'
  5d03a406d3700f9e a7db14cc3b974d66 A63A4: 따라서 어떤 중단도 허용되지 않으며 컨디션의 상태는 False가 된다.
- b7a680fc6d4a8259 A11A3A54A2A9A5: 'InsufficientPods: 파드 수가 PodDisruptionBudget이 요구하는 수 이하이다.'
  5325d62e7d9cb848 a447e980f9117c6f A54A4: 어떤 중단도 허용되지 않으며 컨디션의 상태는 False가 된다.
- 2e5c65676aba32c4 A9A3A32A2A9A5: 'SufficientPods: PodDisruptionBudget이 요구하는 것보다 파드가 많다.'
  ab1846c8aa2c6742 f181953192178fbf A17A62A14: 컨디션은 True가 되며, 허용되는 중단 횟수는 disruptionsAllowed 프로퍼티에서 확인할 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/currentHealthy:
- dec0fac3c1f6d2ab 26: 현재 정상인 파드 수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/desiredHealthy:
- 4b3de2a4411137f9 33: 정상 파드 수의 의도한 최솟값이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptedPods:
- 387e3cdea3298238 A8A61AAA61A2A9A15: API 서버의 축출 하위 리소스 핸들러가 축출을 처리했지만 PodDisruptionBudget 컨트롤러가 아직 그 축출을 관측하지 못한 파드의 정보를 담는다.
  f217ac44e5e4c6c5 0efc49786a61db48 A36AAA60AAA54: 파드는 API 서버가 축출 요청을 처리한 시점부터 파드의 삭제 표시를 PDB 컨트롤러가 확인할 때까지(또는 타임아웃될 때까지) 이 맵에 남는다.
  6b974174b0054fa4 b0c05ba9de737642 A57AAA33: 맵의 키는 파드의 이름이고 값은 API 서버가 축출 요청을 처리한 시각이다.
  dcde4f09a89ee004 def1365a24ca858b A82A2A9A28: 파드가 삭제되지 않고 남아 있으면, 일정 시간 후 PodDisruptionBudget 컨트롤러가 그 파드를 목록에서 자동으로 제거한다.
  cc447e4de9076a59 dd39e55f00d22b66 A60: 문제가 없다면 이 맵은 대개 비어 있어야 한다.
  418171a64416ebac 02f84134bee0c2d0 A62: 맵에 항목이 많으면 파드 삭제에 문제가 있다는 신호일 수 있다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptionsAllowed:
- 87898c8822b4e6e8 A44: 현재 허용되는 파드 중단 횟수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/expectedPods:
- 1e3788693230e6be 46: 이 중단 예산이 집계하는 파드의 총수이다.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/observedGeneration:
- 0b68bdd7188ca67a A43AAA6: 이 PDB 상태를 업데이트할 때 관측된 가장 최근 세대이다.
  622d38d9722374ac d5dc57d580e88e58 A10A52A17AAA17: DisruptionsAllowed와 그 밖의 상태 정보는 observedGeneration이 PDB의 오브젝트 세대와 같은 경우에만 유효하다.
