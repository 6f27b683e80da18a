# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- ccf8a9aafb337f0f: ExemptPriorityLevelConfiguration은 면제 요청의 처리에서 구성할 수 있는 부분을 설명한다.
  2c5ce8ac5a1df990: 필수 면제 구성 오브젝트에서 여기에 있는 필드의 값은 `spec`의 나머지 부분과 달리 인가된 사용자가 수정할 수 있다.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- 3c7bd0d7c9ba4de7: '`lendablePercent`는 이 수준의 NominalCL 중 다른 우선순위 수준이 차용할 수 있는 비율을 규정한다.'
  03d06647a48e790f: 이 필드의 값은 0 이상 100 이하여야 하며 기본값은 0이다.
  8855752a93b97649: 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수를 이 수준의 LendableConcurrencyLimit(LendableCL)이라고 하며, 다음과 같이 정의된다.
- f2df3e05fc8bc8ca: LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: '`nominalConcurrencyShares`(NCS)는 이 수준의 NominalConcurrencyLimit(NominalCL) 계산에 반영된다.'
  1484d27046e956d0: 이 한도는 이 우선순위 수준에 명목상 예약된 실행 좌석의 수이다.
  195c208a050409de: 이 우선순위 수준에서의 디스패치를 제한하지는 않지만, 차용 메커니즘을 통해 다른 우선순위 수준에 영향을 준다.
  12b9cdea22943a81: '서버의 동시성 한도(ServerCL)는 모든 우선순위 수준에 각각의 NCS 값에 비례하여 배분된다:'
- acfa89100485851d: NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs ) sum_ncs = sum[priority level k] NCS(k)
- 9d78ae18a878ac9f: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
  2bf2053531b0fc53: 이 필드의 기본값은 0이다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 42c2d32d834ab122: FlowDistinguisherMethod는 플로우 구분자의 방식을 지정한다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- a19416004c8a97fc: '`type`은 플로우 구분자 방식의 유형이다. 지원되는 유형은 "ByUser"와 "ByNamespace"이다. 필수이다.'
io.k8s.api.flowcontrol.v1.FlowSchema:
- cd1ce7438fd95f6e: FlowSchema는 플로우 그룹의 스키마를 정의한다.
  1ee901e71bc14bd5: 참고로 플로우는 속성이 비슷한 인바운드 API 요청의 집합으로 이루어지며, 문자열 두 개, 즉 FlowSchema의 이름과 "플로우 구분자"로 식별된다.
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 7e51e14aed12a564: '`spec`은 FlowSchema의 의도한 동작에 대한 명세이다.'
  0f0ed6fd94c69fc3: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 7680445c0698ab24: '`status`는 FlowSchema의 현재 상태이다.'
  363ca5ee3017437f: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 0ba5c5c8c5f7ce5e: FlowSchemaCondition은 FlowSchema의 컨디션을 설명한다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
- fc4fcc4599ab3c35: '`lastTransitionTime`은 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
- 814185c7b0d5e386: '`message`는 마지막 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
- fba3ea8d420fcb72: '`reason`은 컨디션이 마지막으로 전환된 이유를 나타내는, 한 단어로 된 고유한 CamelCase 값이다.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- 087c7fefaf303a62: '`status`는 컨디션의 상태이다.'
  f8f20ee1a2f365f5: True, False, Unknown 중 하나일 수 있다.
  3f2a0934959a06bd: 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 74c2e53c343c9c2b: '`type`은 컨디션의 유형이다.'
  31409f6654cd8e35: 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- c2ab9b228553c5d1: '`items`는 FlowSchema의 목록이다.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- 91d02aa31da3ec0e: FlowSchemaSpec은 FlowSchema의 명세를 설명한다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 4e6cad36d2d1be18: '`distinguisherMethod`는 이 스키마와 일치하는 요청의 플로우 구분자를 계산하는 방법을 정의한다.'
  48d0e722b0fec50e: '`nil`은 구분자가 비활성화되어 항상 빈 문자열이 됨을 나타낸다.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- f77738e34d149ecb: '`matchingPrecedence`는 주어진 요청과 일치하는 FlowSchema 중에서 하나를 선택하는 데 사용된다.'
  6c8701b53438cad1: 선택되는 FlowSchema는 MatchingPrecedence가 수치상 가장 낮은(논리적으로는 가장 높다고 보는) 것 중 하나이다.
  f1659e4e74770d56: 각 MatchingPrecedence 값은 [1,10000] 범위에 있어야 한다.
  43f5190fc97cfe5d: 참고로 우선순위를 지정하지 않으면 기본값인 1000으로 설정된다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 48c16f77916f613c: '`priorityLevelConfiguration`은 클러스터에 있는 PriorityLevelConfiguration을 참조해야 한다.'
  c4ad1845a8e79d3f: 참조를 해석할 수 없으면 FlowSchema는 무시되고, 그 상태에 유효하지 않다고 표시된다.
  8cbd3390bd189322: 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- c9557b690770e26d: '`rules`는 어떤 요청이 이 플로우 스키마와 일치하는지 설명한다.'
  bfde7739a64f73a2: 이 FlowSchema는 rules의 항목 중 하나 이상이 요청과 일치하는 경우, 그리고 그 경우에만 요청과 일치한다.
  ee53a74bc93c2e30: 빈 슬라이스이면 FlowSchema와 일치하는 요청은 없다.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- b713448455de66a2: '`conditions`는 FlowSchema의 현재 상태 목록이다.'
io.k8s.api.flowcontrol.v1.GroupSubject:
- e57107d77d972c9a: GroupSubject는 그룹 종류(kind)의 주체에 대한 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152: name은 일치 대상인 사용자 그룹이며, "*"이면 모든 사용자 그룹과 일치한다.
  fc8adc817e1a2704: 잘 알려진 몇 가지 그룹 이름은 https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go 파일을 참고한다.
  32c1c6708bc622b5: 필수이다.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 0b6f3151e2200bd9: LimitResponse는 즉시 실행할 수 없는 요청을 어떻게 처리할지 정의한다.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- c6f63199809d597a: '`queuing`은 큐잉의 구성 파라미터를 담는다.'
  6d4dfd4c715e84ac: 이 필드는 `type`이 `"Queue"`인 경우에만 비어 있지 않을 수 있다.
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 94f696f08bf25f43: '`type`은 "Queue" 또는 "Reject"이다.'
  469f8bfee36a2a69: '"Queue"는 도착했을 때 실행할 수 없는 요청이 실행할 수 있게 되거나 큐잉 한도에 도달할 때까지 큐에서 대기함을 의미한다.'
  b1af832e2a9e76db: '"Reject"는 도착했을 때 실행할 수 없는 요청이 거부됨을 의미한다.'
  14b18e936344a3f7: 필수이다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- 93028215fed670cc: LimitedPriorityLevelConfiguration은 한도가 적용되는 요청을 처리하는 방법을 지정한다.
  b86d7d1f653e6536: '다음 두 가지 문제를 다룬다:'
- 85e1ffb427858106: 이 우선순위 수준의 요청은 어떻게 제한되는가?
- d166a8e0264095b4: 한도를 초과하는 요청은 어떻게 처리해야 하는가?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- 594df0f394eb0020: '`borrowingLimitPercent`는 값이 있으면 이 우선순위 수준이 다른 우선순위 수준에서 차용할 수 있는 좌석 수의 한도를 구성한다.'
  77072efeb8828647: 이 한도를 이 수준의 BorrowingConcurrencyLimit(BorrowingCL)이라고 하며, 이 수준이 어느 한 시점에 차용할 수 있는 좌석의 총수에 대한 한도이다.
  7c4b05dac0461ee0: 이 필드는 이 수준의 명목 동시성 한도에 대한 그 한도의 비율을 담는다.
  ff3ab3d271ce5b19: 이 필드가 nil이 아니면 음이 아닌 정수를 담아야 하며, 한도는 다음과 같이 계산된다.
- 9c823c97fbe008c8: BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )
- 47defc336451f148: 이 필드의 값은 100보다 클 수 있으며, 이는 이 우선순위 수준이 자신의 명목 동시성 한도(NominalCL)보다 많은 좌석을 차용할 수 있음을 의미한다.
  c40c2b38276487d6: 이 필드를 `nil`로 두면 한도는 사실상 무한하다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- 3c7bd0d7c9ba4de7: '`lendablePercent`는 이 수준의 NominalCL 중 다른 우선순위 수준이 차용할 수 있는 비율을 규정한다.'
  c4ea856225fdb7f0: 이 필드의 값은 0 이상 100 이하여야 하며 기본값은 0이다.
  45a50273257c7910: 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수를 이 수준의 LendableConcurrencyLimit(LendableCL)이라고 하며, 다음과 같이 정의된다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- 6de71378075675fd: '`limitResponse`는 즉시 실행할 수 없는 요청을 어떻게 처리할지를 나타낸다.'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: '`nominalConcurrencyShares`(NCS)는 이 수준의 NominalConcurrencyLimit(NominalCL) 계산에 반영된다.'
  fe310f41bf5028b8: 이 한도는 이 우선순위 수준에서 사용 가능한 실행 좌석의 수이다.
  2a21c114c804b6f4: 이 우선순위 수준에서 디스패치되는 요청과, 이 수준의 좌석을 차용하는 다른 우선순위 수준에서 디스패치되는 요청에 모두 사용된다.
  32c6e6d926e75afe: '서버의 동시성 한도(ServerCL)는 Limited 우선순위 수준에 각각의 NCS 값에 비례하여 배분된다:'
- 9d78ae18a878ac9f: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
- 598b710230726b8b: 지정하지 않으면 이 필드의 기본값은 30이다.
- 7a35b2a424383163: 이 필드를 0으로 설정하면 이 우선순위 수준에 일부 요청을 붙잡아 두는 데 사용하는 "감옥(jail)"을 만들 수 있다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- 414754b34abf7d1a: NonResourcePolicyRule은 동사와 대상 URL(리소스가 아닌 URL)을 기준으로, 리소스가 아닌 요청의 일치 여부를 판단하는 조건이다.
  c3ab1e38c5fefceb: NonResourcePolicyRule은 (a) verbs의 항목 중 하나 이상이 요청과 일치하고 (b) nonResourceURLs의 항목 중 하나 이상이 요청과 일치하는 경우, 그리고 그 경우에만 요청과 일치한다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- fe26613d1200d35e: '`nonResourceURLs`는 사용자가 접근할 수 있어야 하는 URL 접두사의 집합이며 비어 있을 수 없다.'
  fe5486f6de64bb76: '예:'
- e7a0e58fde96ee13: '"/healthz"는 유효하다.'
- 04fe987e379dc20e: '"/hea*"는 유효하지 않다.'
- 50a59e63dcb81f03: '"/hea"는 유효하지만 아무것과도 일치하지 않는다.'
- fe8f33338c7e9d10: '"/hea/*"도 아무것과도 일치하지 않는다.'
- bfc714c621ae2ead: '"/healthz/*"는 모든 컴포넌트별 헬스 체크와 일치한다.'
- 1d6e7fdd488fe2f9: '"*"는 리소스가 아닌 모든 URL과 일치한다.'
  134b3b10a2589a65: 이 값이 있으면 유일한 항목이어야 한다.
  2bdf0a35ee07c786: 필수이다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- b720a0ce3795804a: '`verbs`는 일치 대상인 동사의 목록이며 비어 있을 수 없다.'
  f48fc4135e1091e7: '"*"는 모든 동사와 일치한다.'
  8c4ac6cc96ac0457: 이 값이 있으면 유일한 항목이어야 한다.
  a905839b01ca3246: 필수이다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- 63057bfe9003a1d5: PolicyRulesWithSubjects는 apiserver에 대한 요청에 적용되는 검사를 규정한다.
  cbcbf36d5789f9d4: 이 검사는 요청을 보내는 주체, 요청된 동사, 동작의 대상이 되는 리소스를 고려한다.
  4d2d5d6b28c76fcf: 이 PolicyRulesWithSubjects는 (a) subjects의 항목 중 하나 이상이 요청과 일치하고 (b) resourceRules 또는 nonResourceRules의 항목 중 하나 이상이 요청과 일치하는 경우, 그리고 그 경우에만 요청과 일치한다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 94e0cccbb6e003cf: '`nonResourceRules`는 동사와 대상 URL(리소스가 아닌 URL)을 기준으로 일치하는 요청을 식별하는 NonResourcePolicyRule의 목록이다.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 1cc0af8fa26e797a: '`resourceRules`는 동사와 대상 리소스를 기준으로 일치하는 요청을 식별하는 ResourcePolicyRule의 슬라이스이다.'
  12b8565786d1a7d2: '`resourceRules`와 `nonResourceRules` 중 적어도 하나는 비어 있지 않아야 한다.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45: subjects는 이 규칙이 처리 대상으로 삼는 일반 사용자, 서비스 어카운트 또는 그룹의 목록이다.
  3c0513b3acae117d: 이 슬라이스에는 항목이 하나 이상 있어야 한다.
  7cba987c0fd7fe97: system:authenticated와 system:unauthenticated 사용자 그룹을 모두 포함하는 슬라이스는 모든 요청과 일치한다.
  91220063df09e14b: 필수이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- b75dab9f53e5ad9e: PriorityLevelConfiguration은 우선순위 수준의 구성을 나타낸다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 107092ae24ef059e: '`spec`은 "요청 우선순위"의 의도한 동작에 대한 명세이다.'
  1eeffad9995055bd: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- c0607923a499c535: '`status`는 "요청 우선순위"의 현재 상태이다.'
  f6a984dedce71e44: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- a77f5903f82efae2: PriorityLevelConfigurationCondition은 우선순위 수준의 컨디션을 정의한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 5886f32f4b7acd0f: '`items`는 요청 우선순위의 목록이다.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 4e7530be270d0283: PriorityLevelConfigurationReference는 사용 중인 "요청 우선순위"를 가리키는 정보를 담는다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 5a0333f523a36a09: '`name`은 참조되는 우선순위 수준 구성의 이름이다. 필수이다.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 713285a592c545ee: PriorityLevelConfigurationSpec은 우선순위 수준의 구성을 지정한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- 3a31f31fbd1d8da9: '`exempt`는 면제 우선순위 수준에서 요청을 처리하는 방법을 지정한다.'
  e5beb215622adf9d: '`type`이 `"Limited"`이면 이 필드는 반드시 비어 있어야 한다.'
  e90025b103448082: '`type`이 `"Exempt"`이면 이 필드는 비어 있지 않아도 된다.'
  3c6fe24f488274c9: 이 필드가 비어 있고 `type`이 `"Exempt"`이면 `ExemptPriorityLevelConfiguration`의 기본값이 적용된다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 84746b5d9131010e: '`limited`는 Limited 우선순위 수준에서 요청을 처리하는 방법을 지정한다.'
  0d8e4e64841cdc1a: 이 필드는 `type`이 `"Limited"`인 경우, 그리고 그 경우에만 비어 있지 않아야 한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- f9cc37716e3439a6: '`type`은 이 우선순위 수준에 요청 실행에 대한 제한이 적용되는지 여부를 나타낸다.'
  5fecf60a920f45fd: '`"Exempt"` 값은 이 우선순위 수준의 요청에 한도가 적용되지 않으며(따라서 큐에 들어가는 일이 없다) 이 요청이 다른 우선순위 수준에 제공되는 용량을 줄이지 않음을 의미한다.'
  398bb89dc90ddfaa: '`"Limited"` 값은 (a) 이 우선순위 수준의 요청에 한도가 _적용되며_ (b) 서버의 제한된 용량 중 일부가 이 우선순위 수준에 독점적으로 제공됨을 의미한다.'
  ce22413876adbd02: 필수이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 7b67e65a204d4b00: PriorityLevelConfigurationStatus는 "요청 우선순위"의 현재 상태를 나타낸다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 22bf64d6e626bc03: '`conditions`는 "요청 우선순위"의 현재 상태이다.'
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- a6ce12158f6cefc8: QueuingConfiguration은 큐잉의 구성 파라미터를 담는다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- ce36a84eec9d00fb: '`handSize`는 요청을 큐에 분배하는 셔플 샤딩을 구성하는 작은 양수이다.'
  127a2e13e54e5b01: 이 우선순위 수준에서 요청을 큐에 넣을 때는 요청의 플로우 식별자(문자열 두 개)를 해시하고, 그 해시 값으로 큐 목록을 섞어 여기에 지정한 크기의 패(hand)를 뽑는다.
  7d086e6e5caa8d15: 요청은 그 패에서 가장 짧은 큐 중 하나에 들어간다.
  65ba1c8772cd1802: '`handSize`는 `queues`보다 커서는 안 되며, (부하가 큰 소수의 플로우가 대부분의 큐를 포화시키지 않도록) 훨씬 작은 것이 좋다.'
  e6db566491330225: 이 필드의 설정에 대한 더 자세한 지침은 사용자 문서를 참고한다.
  26c0b3cc0fd0713b: 이 필드의 기본값은 8이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- '4837563672954422': '`queueLengthLimit`은 이 우선순위 수준의 큐 하나에서 동시에 대기할 수 있는 요청의 최대 개수이며, 이를 초과하는 요청은 거부된다.'
  47c99cce4cc53ab8: 이 값은 양수여야 한다.
  ae0b7fd73c37c448: 지정하지 않으면 기본값은 50이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- 1bad31a3a7c490f5: '`queues`는 이 우선순위 수준의 큐 개수이다.'
  6500ae6097bece79: 큐는 각 apiserver에 독립적으로 존재한다.
  8e67d61b676a2785: 값은 양수여야 한다.
  e5dba6dff407bdf8: 1로 설정하면 사실상 셔플 샤딩이 배제되므로, 연결된 플로우 스키마의 구분자 방식은 의미가 없어진다.
  f88a8600217ba2d9: 이 필드의 기본값은 64이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 3baee004b46a59cb: ResourcePolicyRule은 요청의 동사와 대상 리소스를 검사하여 일부 리소스 요청을 일치하는 것으로 판단하는 조건이다.
  44221ce586939c12: 'ResourcePolicyRule은 다음의 경우, 그리고 그 경우에만 리소스 요청과 일치한다: (a) verbs의 항목 중 하나 이상이 요청과 일치하고, (b) apiGroups의 항목 중 하나 이상이 요청과 일치하고, (c) resources의 항목 중 하나 이상이 요청과 일치하며, (d) (d1) 요청이 네임스페이스를 지정하지 않고(즉, `Namespace==""`) clusterScope가 true이거나 (d2) 요청이 네임스페이스를 지정하고 namespaces의 항목 중 하나 이상이 요청의 네임스페이스와 일치하는 경우.'
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- a9b4cfcab6ac2a4b: '`apiGroups`는 일치 대상인 API 그룹의 목록이며 비어 있을 수 없다.'
  cb7b1d2e8b5ddfbb: '"*"는 모든 API 그룹과 일치하며, 이 값이 있으면 유일한 항목이어야 한다.'
  fc86b4d1595599f4: 필수이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- 4650a7b0a38a15cd: '`clusterScope`는 네임스페이스를 지정하지 않는 요청(리소스가 네임스페이스 범위가 아니거나 요청이 모든 네임스페이스를 대상으로 하는 경우)을 일치하는 것으로 볼지 여부를 나타낸다.'
  bcaa91c379168141: 이 필드를 생략하거나 false이면 `namespaces` 필드는 비어 있지 않은 목록을 담아야 한다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 76a90ca2ae2dff9e: '`namespaces`는 일치 범위를 제한하는 대상 네임스페이스의 목록이다.'
  591d7b082f14ffa4: 대상 네임스페이스를 지정하는 요청은 (a) 이 목록에 그 대상 네임스페이스가 있거나 (b) 이 목록에 "*"가 있는 경우에만 일치한다.
  5665eb11bc8dfc08: 참고로 "*"는 지정된 어느 네임스페이스와도 일치하지만 네임스페이스를 _지정하지 않는_ 요청과는 일치하지 않는다(이에 대해서는 `clusterScope` 필드 참고).
  4749e06f9f0e7468: 이 목록은 `clusterScope`가 true인 경우에만 비어 있을 수 있다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 80660b84a482bf6e: '`resources`는 일치 대상인 리소스(즉, 소문자 복수형)의 목록이며, 필요하면 하위 리소스를 덧붙인다.'
  c324fd9698f54727: '예: [ "services", "nodes/status" ].'
  28e14e26ba09c203: 이 목록은 비어 있을 수 없다.
  73ee23ea8f08941f: '"*"는 모든 리소스와 일치하며, 이 값이 있으면 유일한 항목이어야 한다.'
  b3c98832d6beae03: 필수이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- b720a0ce3795804a: '`verbs`는 일치 대상인 동사의 목록이며 비어 있을 수 없다.'
  af3ff25b86f11786: '"*"는 모든 동사와 일치하며, 이 값이 있으면 유일한 항목이어야 한다.'
  2e8552cc3a56a878: 필수이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- 229c6bf269cc26ad: ServiceAccountSubject는 서비스 어카운트 종류(kind)의 주체에 대한 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- bb289625e754f37a: '`name`은 일치 대상인 ServiceAccount 오브젝트의 이름이며, "*"이면 이름과 관계없이 일치한다.'
  9b5e9b2cae878f5f: 필수이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- 5e3624f115340119: '`namespace`는 일치 대상인 ServiceAccount 오브젝트의 네임스페이스이다.'
  bfa88fade9d8493f: 필수이다.
io.k8s.api.flowcontrol.v1.Subject:
- ea77199415761547: Subject는 요청 인증 시스템이 식별한 요청 발신자와의 일치 여부를 판단한다.
  09a3909f8cfcc0da: 발신자의 일치 여부를 판단하는 기준은 사용자, 그룹, 서비스 어카운트의 세 가지이다.
io.k8s.api.flowcontrol.v1.Subject/group:
- 68ef1415c963e506: '`group`은 사용자 그룹 이름을 기준으로 일치 여부를 판단한다.'
io.k8s.api.flowcontrol.v1.Subject/kind:
- 7873a110aa2401eb: '`kind`는 다른 필드 중 어느 것이 비어 있지 않은지를 나타낸다.'
  a14978d412078234: 필수이다.
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 4c8996f017197658: '`serviceAccount`는 ServiceAccount와의 일치 여부를 판단한다.'
io.k8s.api.flowcontrol.v1.Subject/user:
- de8a116aae19a8c8: '`user`는 사용자 이름을 기준으로 일치 여부를 판단한다.'
io.k8s.api.flowcontrol.v1.UserSubject:
- 15c3b8f88c0a61d7: UserSubject는 사용자 종류(kind)의 주체에 대한 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 57075659b747f4d0: '`name`은 일치 대상인 사용자 이름이며, "*"이면 모든 사용자 이름과 일치한다.'
  ca2cea44b156f1cd: 필수이다.
