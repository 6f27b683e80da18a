# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler:
- 99ba74a3870fd74b: 수평 파드 오토스케일러의 구성이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler/spec:
- 015d88e09dc831b7: spec은 오토스케일러의 동작을 정의한다.
  c6955c477fd0f767: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerList:
- b7b147dfbeca4f71: 수평 파드 오토스케일러 오브젝트의 목록이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec:
- ba568f4252c5a66b: 수평 파드 오토스케일러의 명세이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/maxReplicas:
- f2071244a804820a: maxReplicas는 오토스케일러가 설정할 수 있는 파드 수의 상한이며, MinReplicas보다 작을 수 없다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 913b335d4f0ff576: 스케일링되는 리소스에 대한 참조이며, 수평 파드 오토스케일러는 그 리소스의 Scale 하위 리소스를 사용하여 현재 리소스 사용량을 파악하고 의도한 파드 수를 설정한다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/targetCPUUtilizationPercentage:
- ddba0aee02f29655: targetCPUUtilizationPercentage는 모든 파드에 걸친 목표 평균 CPU 사용률(요청한 CPU에 대한 백분율로 표현)이며, 지정하지 않으면 기본 오토스케일링 정책이 사용된다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus:
- 8112b58ed1c1bfb5: 수평 파드 오토스케일러의 현재 상태이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentCPUUtilizationPercentage:
- 3ee7f0c2420d46be: currentCPUUtilizationPercentage는 모든 파드에 걸친 현재 평균 CPU 사용률로, 요청한 CPU에 대한 백분율로 표현된다. 예를 들어 70은 현재 파드가 요청한 CPU 중 평균 70%를 사용하고 있음을 의미한다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentReplicas:
- 1d022972129b3841: currentReplicas는 이 오토스케일러가 관리하는 파드의 현재 레플리카 수이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/desiredReplicas:
- f3865270ba936f8d: desiredReplicas는 이 오토스케일러가 관리하는 파드의 의도한 레플리카 수이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/lastScaleTime:
- 384a74672b8341e0: lastScaleTime은 HorizontalPodAutoscaler가 파드 수를 마지막으로 스케일링한 시각이며, 오토스케일러가 파드 수의 변경 빈도를 제어하는 데 사용한다.
io.k8s.api.autoscaling.v1.Scale:
- 6a5bbaf3dbd08303: Scale은 리소스에 대한 스케일링 요청을 나타낸다.
io.k8s.api.autoscaling.v1.Scale/spec:
- 4fec0fcbf6cc8e28: spec은 스케일링의 동작을 정의한다.
  7bee40922f4a40d0: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.Scale/status:
- c516ec7306b16029: status는 스케일링의 현재 상태이다.
  8526d1795a923a92: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
  e45be33617f25e81: 읽기 전용이다.
io.k8s.api.autoscaling.v1.ScaleSpec:
- e80067c4188b86ca: ScaleSpec은 scale 하위 리소스의 속성을 기술한다.
io.k8s.api.autoscaling.v1.ScaleSpec/replicas:
- 5f9bdc6027fff46e: replicas는 스케일링되는 오브젝트의 의도한 인스턴스 수이다.
io.k8s.api.autoscaling.v1.ScaleStatus:
- 6f9ac9a98b31220c: ScaleStatus는 scale 하위 리소스의 현재 상태를 나타낸다.
io.k8s.api.autoscaling.v1.ScaleStatus/replicas:
- 47df5db3c2e2d6f0: replicas는 스케일링되는 오브젝트의 실제로 관측된 인스턴스 수이다.
io.k8s.api.autoscaling.v1.ScaleStatus/selector:
- b1e34b5e29e518d0: selector는 레플리카 수와 일치해야 하는 파드에 대한 레이블 쿼리이다.
  aaae5a2d599f4dca: 레이블 셀렉터와 같지만, 클라이언트가 내부 구조를 분석하지 않아도 되도록 문자열 형식으로 되어 있다.
  3413a2d69b222e3c: 문자열의 형식은 쿼리 파라미터 구문과 같다.
  0cf10e54c4fce65b: '레이블 셀렉터에 대한 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource:
- 4ef998f86783c7dd: 'ContainerResourceMetricSource는 현재 스케일링 대상의 각 파드를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것, 예: CPU 또는 메모리)을 기준으로 스케일링하는 방법을 나타낸다.'
  a95ad1730618ebcf: 값은 평균을 낸 후 목표와 비교된다.
  76f63876ac669e98: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
  7a62a49a564802b9: '"target" 유형은 하나만 설정해야 한다.'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/container:
- 77d7c9f0ae5d8774: container는 스케일링 대상의 파드에 있는 컨테이너의 이름이다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/name:
- 971db53e8bb9c845: name은 해당 리소스의 이름이다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/target:
- 679d3a45ec65e216: target은 주어진 메트릭의 목표 값을 지정한다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus:
- bc2213c936de8de8: 'ContainerResourceMetricStatus는 현재 스케일링 대상의 각 파드에 있는 단일 컨테이너를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것, 예: CPU 또는 메모리)의 현재 값을 나타낸다.'
  de7078090b20d92e: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus/current:
- ab5a3aa666bd3265: current는 주어진 메트릭의 현재 값을 담는다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference:
- 2af75994e83bfeab: CrossVersionObjectReference는 참조된 리소스를 식별하기에 충분한 정보를 담는다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/apiVersion:
- 1a848388d4ebba58: apiVersion은 참조 대상의 API 버전이다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/kind:
- 8fe70a0851b32c13: 'kind는 참조 대상의 종류(kind)이다. 자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/name:
- ee557c385641cb56: 'name은 참조 대상의 이름이다. 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.autoscaling.v2.ExternalMetricSource:
- 8fe37082fbdbc6c4: 'ExternalMetricSource는 어떤 쿠버네티스 오브젝트와도 연관되지 않은 메트릭(예: 클라우드 메시징 서비스의 큐 길이 또는 클러스터 외부에서 실행되는 로드 밸런서의 QPS)을 기준으로 스케일링하는 방법을 나타낸다.'
io.k8s.api.autoscaling.v2.ExternalMetricSource/metric:
- 5b4bbe698a777036: metric은 이름과 셀렉터로 대상 메트릭을 식별한다.
io.k8s.api.autoscaling.v2.ExternalMetricStatus:
- 2d57ba8ec79abe7e: ExternalMetricStatus는 어떤 쿠버네티스 오브젝트와도 연관되지 않은 전역 메트릭의 현재 값을 나타낸다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy:
- a58cac46a8509190: HPAScalingPolicy는 지정된 과거 기간 동안 지켜져야 하는 단일 정책이다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/periodSeconds:
- a59352099658cb3a: periodSeconds는 정책이 지켜져야 하는 시간 윈도우를 지정한다.
  59f2e20fb54301bc: PeriodSeconds는 0보다 크고 1800(30분) 이하여야 한다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/type:
- 17bed5b46f3da84a: type은 스케일링 정책을 지정하는 데 사용된다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/value:
- 0ae572433eb7c99b: value는 정책이 허용하는 변경량을 담는다.
  7ef189cd3b72cb40: 0보다 커야 한다.
io.k8s.api.autoscaling.v2.HPAScalingRules:
- d62d75051e7837f7: HPAScalingRules는 스케일링 정책 규칙과 구성 가능한 메트릭 허용 오차를 통해 한 방향의 스케일링 동작을 구성한다.
- af6226b75ca4fe44: 스케일링 정책 규칙은 HPA의 메트릭에서 DesiredReplicas를 계산한 후에 적용된다.
  345c6d2b78962fdd: 스케일링 정책을 지정하여 스케일링 속도를 제한할 수 있다.
  2a701dd1e897e130: 안정화 윈도우를 지정하여 레플리카 수가 즉시 설정되지 않고 안정화 윈도우에서 가장 안전한 값이 선택되게 함으로써 플래핑(flapping)을 방지할 수 있다.
- 5277af52e629c326: 허용 오차는 메트릭 값에 적용되며, 메트릭의 작은 변동에 지나치게 민감하게 스케일링하는 것을 방지한다.
  7505aaba50dec353: (허용 오차를 설정하려면 베타 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다는 점에 유의한다.)
io.k8s.api.autoscaling.v2.HPAScalingRules/policies:
- 5ffff5af8c9bbe64: policies는 스케일링 중에 사용할 수 있는 후보 스케일링 정책의 목록이다.
  863066ca5c9e1f43: '설정하지 않으면 다음 기본값을 사용한다:'
- 66588ec697cf5f66: '스케일 업: 15초 윈도우 안에서 파드 수를 두 배로 늘리거나 파드 수를 절대량으로 4개만큼 변경하는 것을 허용한다.'
- 8918cd7af0077350: '스케일 다운: 15초 윈도우 안에서 모든 파드를 제거하는 것을 허용한다.'
io.k8s.api.autoscaling.v2.HPAScalingRules/selectPolicy:
- 8fa3afa4713af750: selectPolicy는 어떤 정책을 사용해야 하는지 지정하는 데 사용된다.
  84067a008a0c1c16: 설정하지 않으면 기본값 Max가 사용된다.
io.k8s.api.autoscaling.v2.HPAScalingRules/stabilizationWindowSeconds:
- 96f9fc1b00719aef: stabilizationWindowSeconds는 스케일 업 또는 스케일 다운할 때 과거의 권장 값을 고려해야 하는 기간(초)이다.
  b920065fdbb6615f: StabilizationWindowSeconds는 0 이상 3600(한 시간) 이하여야 한다.
  db430987654f5374: '설정하지 않으면 다음 기본값을 사용한다:'
- 3666fd512708b51a: '스케일 업: 0(즉, 안정화를 수행하지 않는다).'
- eb277b5f19fe5628: '스케일 다운: 300(즉, 안정화 윈도우의 길이가 300초이다).'
io.k8s.api.autoscaling.v2.HPAScalingRules/tolerance:
- 434b6ab7a83f2173: 'tolerance는 현재 메트릭 값과 의도한 메트릭 값 사이의 비율에 대한 허용 오차로, 이 오차 안에서는 의도한 레플리카 수가 업데이트되지 않는다(예: 1%는 0.01).'
  f665ca9df138b006: 0 이상이어야 한다.
  0fe280f83116c6f9: 설정하지 않으면 클러스터 전체의 기본 허용 오차(기본값 10%)가 적용된다.
- ef95cca7effdb7b0: 예를 들어 메모리 사용량 목표를 100Mi로, 스케일 다운과 스케일 업의 허용 오차를 각각 5%와 1%로 하여 오토스케일링을 구성하면, 실제 사용량이 95Mi 미만으로 떨어지거나 101Mi를 초과할 때 스케일링이 트리거된다.
- d86c10870ea01ad9: 베타 필드이며 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler:
- ce365eb325c33316: HorizontalPodAutoscaler는 수평 파드 오토스케일러의 구성이며, 이 오토스케일러는 scale 하위 리소스를 구현하는 임의의 리소스의 레플리카 수를 지정된 메트릭에 따라 자동으로 관리한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/spec:
- 84a9768a3b0b2e36: spec은 오토스케일러의 동작에 대한 명세이다.
  8f6f770aeb4955a0: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/status:
- 986f4da391dc8ae7: status는 오토스케일러에 대한 현재 정보이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior:
- 6eff4f0eb7adb09b: HorizontalPodAutoscalerBehavior는 업과 다운 양방향(각각 scaleUp 및 scaleDown 필드)에서 대상의 스케일링 동작을 구성한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleDown:
- affc79a17d983c90: scaleDown은 스케일 다운에 대한 스케일링 정책이다.
  7fcb49588fa42a86: 설정하지 않으면 기본값은 300초의 안정화 윈도우를 두고 파드를 minReplicas개까지 스케일 다운하도록 허용하는 것이다(즉, 최근 300초 동안의 가장 높은 권장 값이 사용된다).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleUp:
- e1d2584c4c2abbff: scaleUp은 스케일 업에 대한 스케일링 정책이다.
  4dda44466af5bbff: '설정하지 않으면 기본값은 다음 중 더 큰 쪽이다:'
- 7563563e4f08b3e4: 60초마다 파드를 최대 4개 늘린다.
- 6f7580747ad2c18b: 60초마다 파드 수를 두 배로 늘린다.
- 37c81f7835e21e41: 안정화는 사용되지 않는다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/lastTransitionTime:
- 2583bcc5cbc21121: lastTransitionTime은 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/message:
- f17863af5d47a676: message는 전환에 대한 세부 정보를 담은, 사람이 읽을 수 있는 설명이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/reason:
- 831e1b9fbc3881f4: reason은 컨디션의 마지막 전환 사유이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/status:
- 32d37a83dd652ab3: status는 컨디션의 상태(True, False, Unknown)이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/type:
- 872749f023886a26: type은 현재 컨디션을 기술한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList:
- fb11290e5abed85b: HorizontalPodAutoscalerList는 수평 파드 오토스케일러 오브젝트의 목록이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList/items:
- ebd8771e249e918d: items는 수평 파드 오토스케일러 오브젝트의 목록이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec:
- e65a4e1c2ba8cc3d: HorizontalPodAutoscalerSpec은 HorizontalPodAutoscaler의 의도한 기능을 기술한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/behavior:
- 0bb52824ee7dd464: behavior는 업과 다운 양방향(각각 scaleUp 및 scaleDown 필드)에서 대상의 스케일링 동작을 구성한다.
  b6a32656f5665788: 설정하지 않으면 스케일 업과 스케일 다운에 기본 HPAScalingRules가 사용된다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/maxReplicas:
- 728927ae1ee0fbf9: maxReplicas는 오토스케일러가 스케일 업할 수 있는 레플리카 수의 상한이다.
  b05b4ee0bb2c1afa: minReplicas보다 작을 수 없다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/metrics:
- f1975f8201cb820d: metrics는 의도한 레플리카 수를 계산하는 데 사용할 메트릭의 명세를 담는다(모든 메트릭에서 나온 레플리카 수 중 최댓값이 사용된다).
  9258e229bc858f6d: 의도한 레플리카 수는 목표 값과 현재 값 사이의 비율에 현재 파드 수를 곱하여 계산한다.
  bf38a30d1c41c496: 따라서 사용하는 메트릭은 파드 수가 늘어나면 감소해야 하며, 그 반대도 마찬가지이다.
  39c37b078f19d6ce: 각 유형의 메트릭이 어떻게 반응해야 하는지에 대한 자세한 정보는 개별 메트릭 소스 유형을 참고한다.
  1c87bee9b9a039d8: 설정하지 않으면 기본 메트릭은 평균 CPU 사용률 80%로 설정된다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/minReplicas:
- 3d7b5a27c39c18c2: minReplicas는 오토스케일러가 스케일 다운할 수 있는 레플리카 수의 하한이다.
  bc647463dab699b5: 기본값은 파드 1개이다.
  065fc3cd70603069: 알파 기능 게이트 HPAScaleToZero가 활성화되어 있고 Object 또는 External 메트릭이 적어도 하나 구성되어 있으면 minReplicas는 0일 수 있다.
  e0b6048e7b7c732d: 사용 가능한 메트릭 값이 적어도 하나 있는 한 스케일링은 활성 상태이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 243ce317ea635738: scaleTargetRef는 스케일링할 대상 리소스를 가리키며, 메트릭을 수집해야 할 파드를 정하고 실제로 레플리카 수를 변경하는 데 사용된다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus:
- 73789396f01906e4: HorizontalPodAutoscalerStatus는 수평 파드 오토스케일러의 현재 상태를 기술한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/conditions:
- c1c000f14b34f4b5: conditions는 이 오토스케일러가 대상을 스케일링하는 데 필요한 컨디션의 집합이며, 그 컨디션의 충족 여부를 나타낸다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentMetrics:
- d75abb1017fd9590: currentMetrics는 이 오토스케일러가 사용하는 메트릭을 마지막으로 읽은 상태이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentReplicas:
- 7c3597640e857b06: currentReplicas는 이 오토스케일러가 관리하는 파드의 현재 레플리카 수로, 오토스케일러가 마지막으로 확인한 값이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/desiredReplicas:
- b2f45dc233021bca: desiredReplicas는 이 오토스케일러가 관리하는 파드의 의도한 레플리카 수로, 오토스케일러가 마지막으로 계산한 값이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/lastScaleTime:
- 36bff943c6e420e4: lastScaleTime은 HorizontalPodAutoscaler가 파드 수를 마지막으로 스케일링한 시각이며, 오토스케일러가 파드 수의 변경 빈도를 제어하는 데 사용한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/observedGeneration:
- 1fcc2a279edd616a: observedGeneration은 이 오토스케일러가 관측한 가장 최근 세대이다.
io.k8s.api.autoscaling.v2.MetricIdentifier:
- c72b80e9f577e669: MetricIdentifier는 메트릭의 이름을 정의하고, 선택적으로 셀렉터도 정의한다.
io.k8s.api.autoscaling.v2.MetricIdentifier/name:
- 89f1ada0064a3ca5: name은 주어진 메트릭의 이름이다.
io.k8s.api.autoscaling.v2.MetricIdentifier/selector:
- c37bb7884a36c9d7: selector는 주어진 메트릭에 대한 표준 쿠버네티스 레이블 셀렉터를 문자열로 인코딩한 형태이다. 설정하면 메트릭의 범위를 더 구체적으로 지정하기 위해 메트릭 서버에 추가 파라미터로 전달된다. 설정하지 않으면 metricName만 사용하여 메트릭을 수집한다.
io.k8s.api.autoscaling.v2.MetricSpec:
- 6130c8871ac0ec95: MetricSpec은 단일 메트릭을 기준으로 스케일링하는 방법을 지정한다(한 번에 `type`과 그에 대응하는 다른 필드 하나만 설정해야 한다).
io.k8s.api.autoscaling.v2.MetricSpec/containerResource:
- 8c66fde39926f991: 'containerResource는 현재 스케일링 대상의 각 파드에 있는 단일 컨테이너를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것 등)을 가리킨다(예: CPU 또는 메모리).'
  5c6917923faf39e0: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
io.k8s.api.autoscaling.v2.MetricSpec/external:
- 63f9e3e5a55457b5: external은 어떤 쿠버네티스 오브젝트와도 연관되지 않은 전역 메트릭을 가리킨다.
  6c34c9280ccbba05: '클러스터 외부에서 실행되는 컴포넌트에서 오는 정보(예: 클라우드 메시징 서비스의 큐 길이 또는 클러스터 외부에서 실행되는 로드 밸런서의 QPS)를 기준으로 오토스케일링할 수 있게 한다.'
io.k8s.api.autoscaling.v2.MetricSpec/object:
- 179fcd40e33d1f09: 'object는 단일 쿠버네티스 오브젝트를 기술하는 메트릭(예: 인그레스 오브젝트의 초당 히트 수)을 가리킨다.'
io.k8s.api.autoscaling.v2.MetricSpec/pods:
- cc4bfad194353573: 'pods는 현재 스케일링 대상의 각 파드를 기술하는 메트릭(예: 초당 처리한 트랜잭션 수)을 가리킨다.'
  59f5612f617d6731: 값은 평균을 낸 후 목표 값과 비교된다.
io.k8s.api.autoscaling.v2.MetricSpec/resource:
- c0d0188fedc97b44: 'resource는 현재 스케일링 대상의 각 파드를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것 등)을 가리킨다(예: CPU 또는 메모리).'
  bacb3a3879d390eb: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
io.k8s.api.autoscaling.v2.MetricSpec/type:
- 278b4230b3938960: type은 메트릭 소스의 유형이다.
  fc50442da04442eb: '"ContainerResource", "External", "Object", "Pods", "Resource" 중 하나여야 하며, 각각 오브젝트의 해당 필드에 대응한다.'
io.k8s.api.autoscaling.v2.MetricStatus:
- 779162b0728e3f6f: MetricStatus는 단일 메트릭을 마지막으로 읽은 상태를 기술한다.
io.k8s.api.autoscaling.v2.MetricStatus/containerResource:
- 22fa928837cb1c6d: '컨테이너 리소스는 현재 스케일링 대상의 각 파드에 있는 단일 컨테이너를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것 등)을 가리킨다(예: CPU 또는 메모리).'
  a6b33c62d95899e2: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
io.k8s.api.autoscaling.v2.MetricStatus/type:
- 278b4230b3938960: type은 메트릭 소스의 유형이다.
  2badd4aa43a94c79: '"ContainerResource", "External", "Object", "Pods", "Resource" 중 하나이며, 각각 오브젝트의 해당 필드에 대응한다.'
io.k8s.api.autoscaling.v2.MetricTarget:
- 4359f7f32c7e4412: MetricTarget은 특정 메트릭의 목표 값, 목표 평균값 또는 목표 평균 사용률을 정의한다.
io.k8s.api.autoscaling.v2.MetricTarget/averageUtilization:
- 6f86fa9b5455a21e: averageUtilization은 관련된 모든 파드에 걸친 리소스 메트릭 평균의 목표 값으로, 파드의 리소스 요청 값에 대한 백분율로 표현된다.
  24b39517d39948f5: 현재는 Resource 메트릭 소스 유형에만 유효하다.
io.k8s.api.autoscaling.v2.MetricTarget/averageValue:
- 2cdb5ff1d3b641f6: averageValue는 관련된 모든 파드에 걸친 메트릭 평균의 목표 값(수량으로 표현)이다.
io.k8s.api.autoscaling.v2.MetricTarget/type:
- 05152f649397eb04: type은 메트릭 유형이 Utilization, Value, AverageValue 중 무엇인지 나타낸다.
io.k8s.api.autoscaling.v2.MetricTarget/value:
- ae04793bebc2cf5f: value는 메트릭의 목표 값(수량으로 표현)이다.
io.k8s.api.autoscaling.v2.MetricValueStatus:
- 5bdefa6032b201e4: MetricValueStatus는 메트릭의 현재 값을 담는다.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageUtilization:
- 15a284f647b68541: currentAverageUtilization은 관련된 모든 파드에 걸친 리소스 메트릭 평균의 현재 값으로, 파드의 리소스 요청 값에 대한 백분율로 표현된다.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageValue:
- 1014f03d1ca8f3a4: averageValue는 관련된 모든 파드에 걸친 메트릭 평균의 현재 값(수량으로 표현)이다.
io.k8s.api.autoscaling.v2.MetricValueStatus/value:
- 2ce62af3db8b9f76: value는 메트릭의 현재 값(수량으로 표현)이다.
io.k8s.api.autoscaling.v2.ObjectMetricSource:
- 5ffd961ff2ebeafd: 'ObjectMetricSource는 쿠버네티스 오브젝트를 기술하는 메트릭(예: 인그레스 오브젝트의 초당 히트 수)을 기준으로 스케일링하는 방법을 나타낸다.'
io.k8s.api.autoscaling.v2.ObjectMetricSource/describedObject:
- 8f83c66d5fe3fca9: describedObject는 오브젝트에 대한 설명(kind, name, apiVersion 등)을 지정한다.
io.k8s.api.autoscaling.v2.ObjectMetricStatus:
- 84c960bb14bcfdf1: 'ObjectMetricStatus는 쿠버네티스 오브젝트를 기술하는 메트릭(예: 인그레스 오브젝트의 초당 히트 수)의 현재 값을 나타낸다.'
io.k8s.api.autoscaling.v2.ObjectMetricStatus/describedObject:
- f42bc5817e373ba5: DescribedObject는 오브젝트에 대한 설명(kind, name, apiVersion 등)을 지정한다.
io.k8s.api.autoscaling.v2.PodsMetricSource:
- f9237c2c5617a623: 'PodsMetricSource는 현재 스케일링 대상의 각 파드를 기술하는 메트릭(예: 초당 처리한 트랜잭션 수)을 기준으로 스케일링하는 방법을 나타낸다.'
  1f1c15ec46d35317: 값은 평균을 낸 후 목표 값과 비교된다.
io.k8s.api.autoscaling.v2.PodsMetricStatus:
- 63073d6d0358b4a4: 'PodsMetricStatus는 현재 스케일링 대상의 각 파드를 기술하는 메트릭(예: 초당 처리한 트랜잭션 수)의 현재 값을 나타낸다.'
io.k8s.api.autoscaling.v2.ResourceMetricSource:
- 3dc72ad13a3ed06f: 'ResourceMetricSource는 현재 스케일링 대상의 각 파드를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것, 예: CPU 또는 메모리)을 기준으로 스케일링하는 방법을 나타낸다.'
  cb7b537e86d78526: 값은 평균을 낸 후 목표와 비교된다.
  c5ec53910f0275f4: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
  c09882ae4b70029d: '"target" 유형은 하나만 설정해야 한다.'
io.k8s.api.autoscaling.v2.ResourceMetricStatus:
- a7f9c5ad64a0e000: 'ResourceMetricStatus는 현재 스케일링 대상의 각 파드를 기술하는, 쿠버네티스에 알려진 리소스 메트릭(요청과 한도에 지정되는 것, 예: CPU 또는 메모리)의 현재 값을 나타낸다.'
  19cf0da53e1de78c: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반적인 파드별 메트릭에서 쓸 수 있는 옵션 외에 특별한 스케일링 옵션도 있다.
