# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler:
- 99ba74a3870fd74b 39: 수평 파드 오토스케일러의 구성이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler/spec:
- 015d88e09dc831b7 35: 오토스케일러의 동작을 정의한다.
  9b78741d49033c25 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerList:
- b7b147dfbeca4f71 36: HorizontalPodAutoscaler 오브젝트 목록이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec:
- ba568f4252c5a66b 39: 수평 파드 오토스케일러의 명세이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/maxReplicas:
- 1450744a900e6da3 3A86A2A7: 오토스케일러가 설정할 수 있는 파드 수의 상한이며, MinReplicas보다 작을 수 없다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 22e52133a6d14bbe 128A15: 스케일링할 리소스의 참조이며, 수평 파드 오토스케일러는 이 리소스의 스케일 하위 리소스로 현재 리소스 사용량을 파악하고 의도한 파드 수를 설정한다.
- a462f4a6e554851d 5A5A135A15: 스케일링할 리소스의 참조이며, 수평 파드 오토스케일러는 이 리소스의 스케일 하위 리소스로 현재 리소스 사용량을 파악하고 의도한 파드 수를 설정한다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/targetCPUUtilizationPercentage:
- 7984e2cae3485657 6AAAA10A27AAA46AAA65: 전체 파드의 목표 평균 CPU 사용률(CPU 요청량 대비 백분율)이며, 지정하지 않으면 기본 오토스케일링 정책을 사용한다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus:
- 8112b58ed1c1bfb5 39: 수평 파드 오토스케일러의 현재 상태이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentCPUUtilizationPercentage:
- 74d8685389fd8a87 7AAAA10A28AAA57AAA47AAA: '전체 파드의 현재 평균 CPU 사용률로, CPU 요청량 대비 백분율로 나타낸다(예: 70은 파드가 현재 CPU 요청량의 평균 70%를 사용한다는 뜻이다).'
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentReplicas:
- 27f2c8a7a05f4c9d 7A64: 이 오토스케일러가 관리하는 파드의 현재 레플리카 수이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/desiredReplicas:
- feaa2f0752b0674d 7A64: 이 오토스케일러가 관리하는 파드의 의도한 레플리카 수이다.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/lastScaleTime:
- 99aa7223f67ae9bc 4A4A19A9A2A90: HorizontalPodAutoscaler가 파드 수를 마지막으로 조정한 시각이며, 오토스케일러가 파드 수의 변경 빈도를 제어하는 데 사용한다.
io.k8s.api.autoscaling.v1.Scale:
- f27ba1a67f5558bc A41: 스케일(Scale)은 리소스의 스케일링 요청을 나타낸다.
io.k8s.api.autoscaling.v1.Scale/spec:
- 4fec0fcbf6cc8e28 32: 스케일의 동작을 정의한다.
  74428f8691ff8179 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.Scale/status:
- c516ec7306b16029 34: 스케일의 현재 상태이다.
  ef39d32b82ff045f 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
  0dc58835a0666ac8 4fed3970dcc0d31d A7: 읽기 전용이다.
io.k8s.api.autoscaling.v1.ScaleSpec:
- c5b77fca45285bc8 A4A44: scale 하위 리소스의 속성을 나타낸다.
io.k8s.api.autoscaling.v1.ScaleSpec/replicas:
- 5f9bdc6027fff46e 55: 스케일링 대상 오브젝트의 의도한 인스턴스 수이다.
io.k8s.api.autoscaling.v1.ScaleStatus:
- 65b1e3b4609c7ee7 A4A50: scale 하위 리소스의 현재 상태를 나타낸다.
io.k8s.api.autoscaling.v1.ScaleStatus/replicas:
- 47df5db3c2e2d6f0 61: 스케일링 대상 오브젝트에서 실제로 관측된 인스턴스 수이다.
io.k8s.api.autoscaling.v1.ScaleStatus/selector:
- b1e34b5e29e518d0 62: 파드를 선택하는 레이블 쿼리이며, 선택된 파드의 수는 레플리카 수와 일치해야 한다.
  73c3711a43504933 0cc5f49244f44a42 A76: 레이블 셀렉터와 같지만, 클라이언트가 내부 구조를 분석하지 않아도 되도록 문자열 형식으로 되어 있다.
  af74b5e22874e56b d6f79fffa24b928b A50: 문자열의 형식은 쿼리 파라미터 구문과 같다.
  f64cb5b651f4f5d0 01aa2c5916eb45f4 A87: '레이블 셀렉터에 관한 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource:
- a11fc574ae75a67a A8A7A5A48A81AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)을 현재 스케일링 대상의 각 파드에서 측정하고, 이를 기준으로 스케일링하는 방법을 나타낸다.
  928c248eab2de368 ee09641cf0548fad A60: 값은 평균을 낸 후 목표와 비교한다.
  e2bb43234fc06227 ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
  cb3d7ac9afa25f9a b08914fdd367cdf2 A27: '"target" 타입은 하나만 설정해야 한다.'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/container:
- 77d7c9f0ae5d8774 59: 스케일링 대상의 파드에 있는 컨테이너의 이름이다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/name:
- 971db53e8bb9c845 36: 해당 리소스의 이름이다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/target:
- 679d3a45ec65e216 46: 해당 메트릭의 목표 값을 지정한다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus:
- c028a78e1b42a9db A8A7A5A53A99AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)의 현재 값으로, 현재 스케일링 대상의 각 파드에 있는 특정 컨테이너에서 측정한다.
  973daa3e05b1790e ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus/current:
- ab5a3aa666bd3265 47: 해당 메트릭의 현재 값이다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference:
- 412defd54caf945d A4A6A5A68: 참조 대상 리소스를 식별하기에 충분한 정보를 담는다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/apiVersion:
- 837d458ab00c7380 3A11AAA20: 참조 대상의 API 버전이다.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/kind:
- 0d4059146ce570aa 26A86: '참조 대상의 리소스 종류이다. 자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/name:
- a45f30f6b540471a 26A72: '참조 대상의 이름이다. 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.autoscaling.v2.ExternalMetricSource:
- 12dff571cf7d84e4 A7A5A53A63AAA39: '쿠버네티스 오브젝트와 연관되지 않은 메트릭(예: 클라우드 메시징 서비스의 큐 길이, 클러스터 외부 로드 밸런서의 QPS)을 기준으로 스케일링하는 방법을 나타낸다.'
io.k8s.api.autoscaling.v2.ExternalMetricSource/metric:
- 5b4bbe698a777036 48: 이름과 셀렉터로 대상 메트릭을 식별한다.
io.k8s.api.autoscaling.v2.ExternalMetricStatus:
- 7c25a0abad431204 A7A5A64A15: 쿠버네티스 오브젝트와 연관되지 않은 전역 메트릭의 현재 값을 나타낸다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy:
- fb5eeefab9d2d84f AAAA6A62: 지정한 길이의 최근 기간 동안 지켜야 하는 정책 하나를 나타낸다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/periodSeconds:
- 6c6f1f76b293d182 6A61: 정책을 지켜야 하는 시간 구간을 지정한다.
  44d5f6b79fd5620f 0a63c19f54b8009a A5A50: PeriodSeconds는 0보다 크고 1800(30분) 이하여야 한다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/type:
- 17bed5b46f3da84a 35: 스케일링 정책을 지정한다.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/value:
- 0ae572433eb7c99b 57: 정책이 허용하는 변경량이다.
  f80e284f27ce592b a87e64efb6e84e1a A22: 0보다 커야 한다.
io.k8s.api.autoscaling.v2.HPAScalingRules:
- e85327c8f6e96fa8 AAAA6A57A5A35: 한 방향의 스케일링 동작을 스케일링 정책 규칙과 조정 가능한 메트릭 허용 오차로 구성한다.
- 87400b7f588b736a A6A5A30A6A24AAA: 스케일링 정책 규칙은 HPA의 메트릭에서 DesiredReplicas를 계산한 후에 적용된다.
  a4b956b9ebbfb6d7 ca0124219f883ebe A56: 스케일링 정책을 지정하여 스케일링 속도를 제한할 수 있다.
  3cf48dfdba045664 656b0a13496b502f A152: 안정화 구간을 지정하면 레플리카 수를 즉시 설정하지 않고 그 구간에서 가장 안전한 값을 선택하므로, 레플리카 수가 요동치는 것을 막을 수 있다.
- b6b7c671569c33a7 AAAA6A47: 한 방향의 스케일링 동작을 구성한다.
  9ffa841a1a1ab3ea a0411e352444ae41 A4A30A6A24AAA: 이 규칙은 HPA의 메트릭에서 DesiredReplicas를 계산한 후에 적용된다.
  bb635caf3cc64226 ca0124219f883ebe A56: 스케일링 정책을 지정하여 스케일링 속도를 제한할 수 있다.
  1d3ac9c209021375 656b0a13496b502f A152: 안정화 구간을 지정하면 레플리카 수를 즉시 설정하지 않고 그 구간에서 가장 안전한 값을 선택하므로, 레플리카 수가 요동치는 것을 막을 수 있다.
- 88897c686f282603 A89: 허용 오차는 메트릭 값에 적용되며, 메트릭이 조금만 변해도 스케일링이 일어나는 것을 막는다.
  492a75d57467006d 025cc8da63516d76 A39AAAA11A30: (허용 오차를 설정하려면 베타 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다.)
- 88897c686f282603 A89: 허용 오차는 메트릭 값에 적용되며, 메트릭이 조금만 변해도 스케일링이 일어나는 것을 막는다.
  1415dd30697c88c6 ee4342751bf75e3f A48AAAA11A19: (허용 오차를 설정하려면 알파 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다.)
- 88897c686f282603 A89: 허용 오차는 메트릭 값에 적용되며, 메트릭이 조금만 변해도 스케일링이 일어나는 것을 막는다.
io.k8s.api.autoscaling.v2.HPAScalingRules/policies:
- 5ffff5af8c9bbe64 67: 스케일링 중에 사용할 수 있는 스케일링 정책의 목록이다.
  7bbd2703760e4604 3091db9f1da2bc08 A26: 설정하지 않으면 다음 기본값을 사용한다.
- 5ffff5af8c9bbe64 67: 스케일링 중에 사용할 수 있는 스케일링 정책의 목록이다.
  4423026354f91fb8 095846fbf2ae6de7 A42AAAA6A28: 정책을 하나 이상 지정해야 하며, 그렇지 않으면 HPAScalingRules는 유효하지 않은 것으로 간주되어 무시된다.
- 5d3af91acacbf345 A71: '스케일 업: 15초 구간 안에서 파드 수를 두 배로 늘리거나 4개 늘릴 수 있다.'
- 1bab614f8feaa1bb A44: '스케일 다운: 15초 구간 안에서 모든 파드를 제거할 수 있다.'
io.k8s.api.autoscaling.v2.HPAScalingRules/selectPolicy:
- 22a9e655f586e566 6A43: 사용할 정책을 지정한다.
  d69e03c78b6285c3 017cde434a37b8e9 A22A8: 설정하지 않으면 기본값은 Max이다.
io.k8s.api.autoscaling.v2.HPAScalingRules/stabilizationWindowSeconds:
- f8f8b5bb784f314d 13A5A98: 스케일 업 또는 스케일 다운할 때 과거의 권장 값을 고려해야 하는 기간(초)이다.
  d3617fcae080da1c a6c95fddd8118b5c A12A5A63: StabilizationWindowSeconds는 0 이상 3600(한 시간) 이하여야 한다.
  f14fc72862da0418 3091db9f1da2bc08 A26: 설정하지 않으면 다음 기본값을 사용한다.
- d37b1639bf6a8dd1 A32: '스케일 업: 0(즉, 안정화하지 않는다).'
- 9a360544cdd945d0 A48: '스케일 다운: 300(즉, 안정화 구간의 길이가 300초이다).'
io.k8s.api.autoscaling.v2.HPAScalingRules/tolerance:
- 434b6ab7a83f2173 130: '현재 메트릭 값과 의도한 메트릭 값의 비율에 적용하는 허용 오차로, 이 오차 안에서는 의도한 레플리카 수를 업데이트하지 않는다(예: 1%는 0.01).'
  57184a5cf2f28a2e 76707583836bed48 A29: 0 이상이어야 한다.
  5151aa087055f6a0 a06b27af213d0731 A55: 설정하지 않으면 클러스터 전체의 기본 허용 오차(기본값 10%)가 적용된다.
- fa4b43daea29b9b4 A64A106A10A1: 예를 들어 메모리 사용량 목표를 100Mi로, 스케일 다운과 스케일 업의 허용 오차를 각각 5%와 1%로 하여 오토스케일링을 구성하면, 실제 사용량이 95Mi 미만으로 떨어지거나 101Mi를 초과할 때 스케일링이 시작된다.
- 98f01f4218d5dcc0 A30AAAA11A30: 베타 필드이며 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다.
- 58f1bb9bdf86ab91 A39AAAA11A19: 알파 필드이며 HPAConfigurableTolerance 기능 게이트를 활성화해야 한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler:
- b18c1b9dc8250b25 A9A2A164: HorizontalPodAutoscaler는 수평 파드 오토스케일러의 구성으로, 이 오토스케일러는 scale 하위 리소스를 구현한 리소스의 레플리카 수를 지정된 메트릭에 따라 자동으로 관리한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/spec:
- 84a9768a3b0b2e36 52: 오토스케일러의 동작을 정의한 명세이다.
  d17bee13ef6161bb 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/status:
- 986f4da391dc8ae7 47: 오토스케일러의 현재 정보이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior:
- 221404445c5c8cea A9A2A9A52A4A18A9A21: 대상의 스케일 업과 스케일 다운 동작을 구성한다(각각 scaleUp 필드와 scaleDown 필드).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleDown:
- ec73a687862bc24d 5A28A3: 스케일 다운 정책이다.
  ba90ac5ab784294b ec89776ba3ef58d5 A47A86: 설정하지 않으면 기본적으로 300초의 안정화 구간을 두고 파드 수가 minReplicas가 될 때까지 스케일 다운할 수 있다(즉, 최근 300초 동안의 권장 값 중 가장 큰 값을 사용한다).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleUp:
- 4f0f5899c9f46b41 5A26A1: 스케일 업 정책이다.
  2945b34e1746ea54 d937a908f3c987d0 A35: 설정하지 않으면 기본값은 다음 중 더 큰 쪽이다.
- 7563563e4f08b3e4 32: 60초마다 파드를 최대 4개 늘린다.
- 6f7580747ad2c18b 31: 60초마다 파드 수를 두 배로 늘린다.
- 6bd58de86d9e528e A20: 안정화는 사용하지 않는다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/lastTransitionTime:
- 124313fe684c2ace 4A9A62: 컨디션의 상태가 마지막으로 바뀐 시각이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/message:
- f17863af5d47a676 69: 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/reason:
- 831e1b9fbc3881f4 47: 컨디션의 상태가 마지막으로 바뀐 사유이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/status:
- 2a70e2b2ce46fea0 31A3A4A6: 컨디션의 상태(True, False, Unknown)이다.
- e288fb68eb42654d 44A3A4A6: 컨디션의 상태이며 True, False, Unknown 중 하나여야 한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/type:
- 872749f023886a26 32: 현재 컨디션을 나타낸다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList:
- 1a9f80e1abffaf3c A9A2A9A42: HorizontalPodAutoscaler 오브젝트 목록이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList/items:
- ebd8771e249e918d 46: HorizontalPodAutoscaler 오브젝트 목록이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec:
- 004967a199f94423 A9A2A9A40A9A2A9: HorizontalPodAutoscaler의 의도한 동작을 정의한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/behavior:
- 0956524963c26d70 53A4A18A9A21: 대상의 스케일 업과 스케일 다운 동작을 구성한다(각각 scaleUp 필드와 scaleDown 필드).
  ed69001b2746a4c3 dc0ad64cadd918e9 A17AAAA6A33: 설정하지 않으면 스케일 업과 스케일 다운에 기본 HPAScalingRules가 사용된다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/maxReplicas:
- 5b7275f0a7913724 3A74: 오토스케일러가 스케일 업할 수 있는 레플리카 수의 상한이다.
  97e938a8d2ddeb2e e932ecc5ea485fc4 A20A7: minReplicas보다 작을 수 없다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/metrics:
- f1975f8201cb820d 126: 의도한 레플리카 수를 계산하는 데 사용할 메트릭의 명세이다(메트릭별로 계산한 레플리카 수 중 최댓값을 사용한다).
  d6ff7d2207fe10ba 9964e7fe62dce847 A115: 의도한 레플리카 수는 목표 값과 현재 값의 비율에 현재 파드 수를 곱하여 계산한다.
  6e6952334c342f7e e139ebd84dc4cf3b A62: 따라서 사용하는 메트릭은 파드 수가 늘면 감소하고 파드 수가 줄면 증가해야 한다.
  2a5282d1acb937d3 641e4fb778c3b160 A85: 메트릭이 타입별로 어떻게 반응해야 하는지는 개별 메트릭 소스 타입을 참고한다.
  f093549db9a69f26 e730ba4c6534496d A41AAA11: 설정하지 않으면 기본 메트릭은 평균 CPU 사용률 80%이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/minReplicas:
- 546e149c3fce3869 3A76: 오토스케일러가 스케일 다운할 때 유지해야 하는 최소 레플리카 수이다.
  38d21f5f0b789fda 2f6ffdfd321fc7a6 A14: 기본값은 파드 1개이다.
  f84045803893926f 842af72ae9bc69e6 3A41AAAA4A1A25A7A25: 알파 기능 게이트 HPAScaleToZero가 활성화되어 있고 Object 또는 External 메트릭이 적어도 하나 구성되어 있으면 minReplicas는 0일 수 있다.
  752e42166da652ca f1611237bc5fc788 A54: 사용 가능한 메트릭 값이 하나라도 있으면 스케일링은 계속 동작한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 9aa2b7d56416dbcb 5A5A123: 스케일링할 대상 리소스를 가리키며, 메트릭을 수집해야 할 파드를 정하고 실제로 레플리카 수를 변경하는 데 사용한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus:
- b143d7d5ed47b523 A9A2A9A56: 수평 파드 오토스케일러의 현재 상태를 나타낸다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/conditions:
- c1c000f14b34f4b5 116: 이 오토스케일러가 대상을 스케일링하는 데 필요한 컨디션의 집합이며, 각 컨디션의 충족 여부를 나타낸다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentMetrics:
- f68463b3aff46e21 7A56: 이 오토스케일러가 사용하는 메트릭을 마지막으로 읽었을 때의 상태이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentReplicas:
- 7329d8bc6c18eb73 7A86: 이 오토스케일러가 관리하는 파드의 현재 레플리카 수로, 오토스케일러가 마지막으로 확인한 값이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/desiredReplicas:
- f099e85c7f787b2a 7A95: 이 오토스케일러가 관리하는 파드의 의도한 레플리카 수로, 오토스케일러가 마지막으로 계산한 값이다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/lastScaleTime:
- d33074a62b055cf8 4A4A19A9A2A90: HorizontalPodAutoscaler가 파드 수를 마지막으로 조정한 시각이며, 오토스케일러가 파드 수의 변경 빈도를 제어하는 데 사용한다.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/observedGeneration:
- 9069d1a6a541afbc 8A58: 이 오토스케일러가 가장 최근에 관측한 세대이다.
io.k8s.api.autoscaling.v2.MetricIdentifier:
- 649e8913dfe8291d A5A54: 메트릭의 이름과 셀렉터(선택 사항)를 정의한다.
io.k8s.api.autoscaling.v2.MetricIdentifier/name:
- 89f1ada0064a3ca5 29: 해당 메트릭의 이름이다.
io.k8s.api.autoscaling.v2.MetricIdentifier/selector:
- e8416ee48459e7d2 81A86A21A28: 해당 메트릭의 표준 쿠버네티스 레이블 셀렉터를 문자열로 인코딩한 것이다. 설정하면 메트릭 서버에 추가 파라미터로 전달되어 메트릭의 범위를 좁힌다. 설정하지 않으면 metricName만 사용하여 메트릭을 수집한다.
io.k8s.api.autoscaling.v2.MetricSpec:
- 09291940e0d6b4ae A5A91: 메트릭 하나를 기준으로 스케일링하는 방법을 지정한다(`type`과 그에 대응하는 필드 하나만 함께 설정해야 한다).
io.k8s.api.autoscaling.v2.MetricSpec/containerResource:
- d3b8ad524088474b 9A76A69AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)으로, 현재 스케일링 대상의 각 파드에 있는 특정 컨테이너에서 측정한다.
  74fdf292788fbd09 ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
io.k8s.api.autoscaling.v2.MetricSpec/external:
- 22b13b925534aed7 55A15: 쿠버네티스 오브젝트와 연관되지 않은 전역 메트릭을 가리킨다.
  cfb82cb0b7a91604 2311980c22fabedb A127AAA39: '클러스터 외부에서 실행되는 컴포넌트의 정보(예: 클라우드 메시징 서비스의 큐 길이, 클러스터 외부 로드 밸런서의 QPS)를 기준으로 오토스케일링할 수 있다.'
io.k8s.api.autoscaling.v2.MetricSpec/object:
- 6ee4e66d30e199dd 81A12: '쿠버네티스 오브젝트 하나에 관한 메트릭(예: 인그레스 오브젝트의 초당 히트 수)을 가리킨다.'
io.k8s.api.autoscaling.v2.MetricSpec/pods:
- cc4bfad194353573 99: '현재 스케일링 대상의 파드별 메트릭(예: 초당 처리한 트랜잭션 수)을 가리킨다.'
  6b597a42faf2971c ef82ae3ff75cf186 A65: 값들의 평균을 먼저 구한 다음, 그 평균을 목표 값과 비교한다.
io.k8s.api.autoscaling.v2.MetricSpec/resource:
- 3c05758981beadc6 77A51AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)으로, 현재 스케일링 대상의 각 파드에서 측정한다.
  518766fcf4cff2cc ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
io.k8s.api.autoscaling.v2.MetricSpec/type:
- 278b4230b3938960 27: 메트릭 소스의 타입이다.
  40efed14695e379d 4977ac728aa49e73 A14A8A7A7A5A5A45: '"ContainerResource", "External", "Object", "Pods", "Resource" 중 하나여야 하며, 각각 오브젝트의 해당 필드에 대응한다.'
io.k8s.api.autoscaling.v2.MetricStatus:
- af92efadc60ee129 A5A45: 메트릭 하나를 마지막으로 읽었을 때의 상태이다.
io.k8s.api.autoscaling.v2.MetricStatus/containerResource:
- 9b66c48cbe898987 86A69AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)으로, 현재 스케일링 대상의 각 파드에 있는 특정 컨테이너에서 측정한다.
  fe19037a4e82f2b4 ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
- 00e8ecea3b7628bf 9A76A69AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)으로, 현재 스케일링 대상의 각 파드에 있는 특정 컨테이너에서 측정한다.
  43c177369ab6f1bf ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
io.k8s.api.autoscaling.v2.MetricStatus/type:
- 278b4230b3938960 27: 메트릭 소스의 타입이다.
  8b025e7a48c9baf2 d0dbc1c1179e95dd A12A8A7A7A5A5A49: '"ContainerResource", "External", "Object", "Pods", "Resource" 중 하나이며, 각각 오브젝트의 해당 필드에 대응한다.'
io.k8s.api.autoscaling.v2.MetricTarget:
- 8a9dea491c9d8084 A5A75: 특정 메트릭의 목표 값, 목표 평균값 또는 목표 평균 사용률을 정의한다.
io.k8s.api.autoscaling.v2.MetricTarget/averageUtilization:
- e6c38288668a0798 7A144: 관련 파드 전체의 리소스 메트릭 평균에 적용할 목표 값이며, 파드의 리소스 요청량 대비 백분율로 나타낸다.
  ad5df343d4d959d1 e824de9381c80790 A20A23: 현재는 Resource 메트릭 소스 타입에만 유효하다.
io.k8s.api.autoscaling.v2.MetricTarget/averageValue:
- 8e553c54f07af717 7A75: 관련 파드 전체의 메트릭 평균에 적용할 목표 값(수량)이다.
io.k8s.api.autoscaling.v2.MetricTarget/type:
- 80d0952edc525e12 36A10A6A6A4: 메트릭 타입이 Utilization, Value, AverageValue 중 무엇인지 나타낸다.
io.k8s.api.autoscaling.v2.MetricTarget/value:
- ae04793bebc2cf5f 43: 메트릭의 목표 값(수량)이다.
io.k8s.api.autoscaling.v2.MetricValueStatus:
- 28bca9be91c7f006 A5A4A35: 메트릭의 현재 값이다.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageUtilization:
- 0b6efd437522307c 7A6A145: 관련된 모든 파드의 리소스 메트릭을 평균한 현재 값으로, 파드의 리소스 요청량 대비 백분율로 나타낸다.
- 6225c01f8293a4f3 7A145: 관련된 모든 파드의 리소스 메트릭을 평균한 현재 값으로, 파드의 리소스 요청량 대비 백분율로 나타낸다.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageValue:
- a392efbbc1fb1990 7A76: 관련된 모든 파드의 메트릭을 평균한 현재 값(수량)이다.
io.k8s.api.autoscaling.v2.MetricValueStatus/value:
- 2ce62af3db8b9f76 44: 메트릭의 현재 값(수량)이다.
io.k8s.api.autoscaling.v2.ObjectMetricSource:
- 92ba5ec0562ec7b7 A5A5A87A12: '쿠버네티스 오브젝트에 관한 메트릭(예: 인그레스 오브젝트의 초당 히트 수)을 기준으로 스케일링하는 방법을 나타낸다.'
io.k8s.api.autoscaling.v2.ObjectMetricSource/describedObject:
- a0d533df47fb69c1 9A55A6: 오브젝트를 설명하는 정보(kind, name, apiVersion 등)를 지정한다.
io.k8s.api.autoscaling.v2.ObjectMetricStatus:
- dadf76056627ece9 A5A5A92A12: '쿠버네티스 오브젝트에 관한 메트릭(예: 인그레스 오브젝트의 초당 히트 수)의 현재 값을 나타낸다.'
io.k8s.api.autoscaling.v2.PodsMetricSource:
- 30bb6ca92bf2285a A3A5A113: '현재 스케일링 대상의 파드별 메트릭(예: 초당 처리한 트랜잭션 수)을 기준으로 스케일링하는 방법을 나타낸다.'
  5e05e30d5e696e99 ef82ae3ff75cf186 A65: 값들의 평균을 먼저 구한 다음, 그 평균을 목표 값과 비교한다.
io.k8s.api.autoscaling.v2.PodsMetricStatus:
- ecc32d34f567b661 A3A5A118: '현재 스케일링 대상의 파드별 메트릭(예: 초당 처리한 트랜잭션 수)의 현재 값을 나타낸다.'
io.k8s.api.autoscaling.v2.ResourceMetricSource:
- 7e9c023c6331d101 A7A5A48A81AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)을 현재 스케일링 대상의 각 파드에서 측정하고, 이를 기준으로 스케일링하는 방법을 나타낸다.
  37b6a1d633c4a222 ee09641cf0548fad A60: 값은 평균을 낸 후 목표와 비교한다.
  9b82e25bd62351d7 ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
  86899ac68dd2f9b1 b08914fdd367cdf2 A27: '"target" 타입은 하나만 설정해야 한다.'
io.k8s.api.autoscaling.v2.ResourceMetricStatus:
- 948c6350e249e28e A7A5A53A81AAA8: 쿠버네티스가 인식하는 리소스 메트릭(요청량과 한도에 지정하는 CPU, 메모리 등)의 현재 값으로, 현재 스케일링 대상의 각 파드에서 측정한다.
  4cc49775ac7e4cef ef79f034c094acd3 A22A97: 이러한 메트릭은 쿠버네티스에 내장되어 있으며, "pods" 소스를 사용하는 일반 파드별 메트릭의 옵션 외에 전용 스케일링 옵션도 지원한다.
