# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- ccf8a9aafb337f0f: ExemptPriorityLevelConfiguration은 면제 요청을 처리하는 방법을 제어하는 설정을 담는다.
  2c5ce8ac5a1df990: 권한이 있는 사용자는 필수 `exempt` 구성 오브젝트에서 이 필드의 값을 변경할 수 있지만, 그 `spec`의 나머지는 변경할 수 없다.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- 8855752a93b97649: '이 수준의 NominalConcurrencyLimit(NominalCL) 가운데 다른 우선순위 수준이 차용할 수 있는 부분의 백분율이다. 값은 0 이상 100 이하여야 한다. 기본값은 `0`이다. 이 수준의 LendableConcurrencyLimit(LendableCL)은 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수이다. 이 값은 다음과 같이 계산된다:'
- f2df3e05fc8bc8ca: '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 12b9cdea22943a81: '이 수준의 NominalConcurrencyLimit(NominalCL)을 계산하는 데 쓰이는 지분(NCS)이다. NominalCL은 이 우선순위 수준에 명목상 예약된 실행 좌석의 수이다. 이 값은 이 수준에서 디스패치되는 요청을 제한하지 않지만, 차용을 통해 다른 우선순위 수준에 영향을 미친다. 모든 우선순위 수준은 서버의 동시성 한도(ServerCL)를 나누어 가진다. 각 수준은 자신의 NCS에 비례하는 몫을 받는다:'
- acfa89100485851d: '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, 여기서 `sum_ncs = sum[priority level k] NCS(k)`'
- 9d78ae18a878ac9f: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
  2bf2053531b0fc53: 기본값은 `0`이다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 42c2d32d834ab122: FlowDistinguisherMethod는 플로우 구분자를 계산하는 방법이다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- a19416004c8a97fc: 플로우 구분자 방법의 타입이다. 지원되는 타입은 `ByUser`와 `ByNamespace`이다. 필수 필드이다.
io.k8s.api.flowcontrol.v1.FlowSchema:
- 1ee901e71bc14bd5: FlowSchema는 플로우 그룹의 스키마를 정의한다. 플로우는 속성이 비슷한 인바운드 API 요청의 집합이다. 플로우는 두 문자열, 즉 플로우 구분자와 FlowSchema의 이름으로 식별된다.
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 7e51e14aed12a564: FlowSchema의 의도한 동작에 대한 명세이다.
  0f0ed6fd94c69fc3: '자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 7680445c0698ab24: FlowSchema의 현재 상태이다.
  363ca5ee3017437f: '자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 0ba5c5c8c5f7ce5e: FlowSchemaCondition은 FlowSchema의 컨디션을 설명한다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
- fc4fcc4599ab3c35: 컨디션이 한 상태에서 다른 상태로 마지막으로 바뀐 시각이다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
- 814185c7b0d5e386: 마지막 전환에 대한 세부 정보를 제공하는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
- fba3ea8d420fcb72: 컨디션이 마지막으로 전환된 이유이며, CamelCase로 쓴 고유한 단어 하나로 나타낸다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- 3f2a0934959a06bd: 컨디션의 상태이며, `True`, `False`, `Unknown` 가운데 하나이다. 필수 필드이다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 74c2e53c343c9c2b: 컨디션의 타입이다.
  31409f6654cd8e35: 필수 필드이다.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- c2ab9b228553c5d1: FlowSchema 오브젝트의 목록이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- 91d02aa31da3ec0e: FlowSchemaSpec은 FlowSchema의 명세를 설명한다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 4e6cad36d2d1be18: 이 FlowSchema와 일치하는 요청의 플로우 구분자를 계산하는 방법이다.
  48d0e722b0fec50e: 이 필드가 설정되어 있지 않으면 구분자가 비활성화되므로 항상 빈 문자열이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- 43f5190fc97cfe5d: 여러 FlowSchema 오브젝트가 한 요청과 일치할 때 이 FlowSchema의 우선순위이다. 선택되는 FlowSchema는 `matchingPrecedence`가 수치상 가장 낮은 것 가운데 하나이며, 이를 논리적으로 가장 높은 우선순위로 본다. 값은 1 이상 10000 이하여야 한다. 지정하지 않으면 기본값은 `1000`이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 48c16f77916f613c: PriorityLevelConfiguration에 대한 참조이며, 그 오브젝트는 클러스터에 있어야 한다.
  c4ad1845a8e79d3f: 이 참조를 해석할 수 없으면 FlowSchema는 무시되고, 그 상태에 유효하지 않다고 표시된다.
  8cbd3390bd189322: 필수 필드이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- ee53a74bc93c2e30: 이 FlowSchema와 일치하는 요청을 결정하는 규칙이다. 요청은 규칙 가운데 적어도 하나가 그 요청과 일치하면 일치하고, 그렇지 않으면 일치하지 않는다. 목록이 비어 있으면 어떤 요청도 일치하지 않는다.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- b713448455de66a2: FlowSchema의 현재 컨디션 목록이다.
io.k8s.api.flowcontrol.v1.GroupSubject:
- e57107d77d972c9a: GroupSubject는 종류가 `Group`인 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152: 규칙이 적용되는 사용자 그룹이며, `*`는 모든 사용자 그룹과 일치한다.
  fc8adc817e1a2704: '잘 알려진 그룹 이름 일부는 다음을 참고한다: https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go.'
  32c1c6708bc622b5: 필수 필드이다.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 0b6f3151e2200bd9: LimitResponse는 즉시 실행할 수 없는 요청을 어떻게 처리할지 정의한다.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- c6f63199809d597a: 큐잉의 구성 파라미터이다.
  6d4dfd4c715e84ac: '`type`이 `Queue`가 아니면 이 필드는 비어 있어야 한다.'
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 14b18e936344a3f7: '도착했을 때 실행할 수 없는 요청이 어떻게 되는지를 나타낸다. `Queue`: 요청은 실행할 수 있게 되거나 큐잉 한도에 도달할 때까지 큐에서 대기한다. `Reject`: 요청을 거부한다. 필수 필드이다.'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- 93028215fed670cc: LimitedPriorityLevelConfiguration은 한도가 적용되는 요청을 처리하는 방법을 지정한다.
  b86d7d1f653e6536: 'LimitedPriorityLevelConfiguration은 두 가지 질문에 답한다:'
- 85e1ffb427858106: 이 우선순위 수준의 요청은 어떻게 제한되는가?
- d166a8e0264095b4: 한도를 초과하는 요청은 어떻게 되는가?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- ff3ab3d271ce5b19: '이 수준이 다른 우선순위 수준에서 차용할 수 있는 좌석의 한도이며, 이 수준의 명목 동시성 한도(NominalCL)에 대한 백분율로 나타낸다. 값이 있으면 그 값이 이 수준의 BorrowingConcurrencyLimit(BorrowingCL)을 구성한다. BorrowingCL은 이 수준이 어느 한 시점에 차용할 수 있는 좌석의 총수를 제한한다. 값을 설정하는 경우 음이 아닌 정수여야 한다. 그러면 BorrowingCL은 다음과 같이 계산된다:'
- 9c823c97fbe008c8: '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
- c40c2b38276487d6: 값은 100보다 클 수 있다. 그러면 이 우선순위 수준은 자신의 NominalCL보다 많은 좌석을 차용할 수 있다. 이 필드가 설정되어 있지 않으면 한도는 사실상 무한하다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- 45a50273257c7910: '이 수준의 NominalConcurrencyLimit(NominalCL) 가운데 다른 우선순위 수준이 차용할 수 있는 부분의 백분율이다. 값은 0 이상 100 이하여야 한다. 기본값은 `0`이다. 이 수준의 LendableConcurrencyLimit(LendableCL)은 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수이다. 이 값은 다음과 같이 계산된다:'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- 6de71378075675fd: 즉시 실행할 수 없는 요청을 어떻게 처리할지를 나타낸다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: 이 수준의 NominalConcurrencyLimit(NominalCL)을 계산하는 데 쓰이는 지분(NCS)이다.
  fe310f41bf5028b8: NominalCL은 이 우선순위 수준에서 사용할 수 있는 실행 좌석의 수이다.
  2a21c114c804b6f4: 이 좌석은 이 수준에서 디스패치되는 요청에, 그리고 이 수준에서 좌석을 차용하는 다른 우선순위 수준의 요청에도 쓰인다.
  32c6e6d926e75afe: '서버의 동시성 한도(ServerCL)는 Limited 우선순위 수준들에 각각의 NCS 값에 비례하여 배분된다:'
- 9d78ae18a878ac9f: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
- 598b710230726b8b: 지정하지 않으면 기본값은 `30`이다.
- 7a35b2a424383163: 값이 0이면 일부 요청을 붙잡아 두는 "감옥"(jail)으로 이 우선순위 수준을 쓸 수 있다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- c3ab1e38c5fefceb: 'NonResourcePolicyRule은 동사와 대상 URL을 기준으로, 리소스가 아닌 URL에 대한 요청을 선택하는 조건이다. 요청이 일치하기 위한 필요충분조건은 다음 두 가지가 모두 참인 것이다: (a) `verbs`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `nonResourceURLs`의 항목 가운데 적어도 하나가 요청과 일치한다.'
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- fe26613d1200d35e: 사용자가 접근할 수 있어야 하는 URL 접두사의 집합이며, 비어 있어서는 안 된다.
  fe5486f6de64bb76: '예시:'
- e7a0e58fde96ee13: '`/healthz`는 유효하다.'
- 04fe987e379dc20e: '`/hea*`는 유효하지 않다.'
- 50a59e63dcb81f03: '`/hea`는 유효하지만 일치하는 것이 없다.'
- fe8f33338c7e9d10: '`/hea/*`도 일치하는 것이 없다.'
- bfc714c621ae2ead: '`/healthz/*`는 모든 컴포넌트의 헬스 체크와 일치한다.'
- 2bdf0a35ee07c786: '`*`는 리소스가 아닌 모든 URL과 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.'
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- b720a0ce3795804a: 규칙이 적용되는 동사이다.
  f48fc4135e1091e7: 목록은 비어 있어서는 안 된다.
  8c4ac6cc96ac0457: '`*`는 모든 동사와 일치하며, 있는 경우 유일한 항목이어야 한다.'
  a905839b01ca3246: 필수 필드이다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- 4d2d5d6b28c76fcf: 'PolicyRulesWithSubjects는 API 서버에 대한 요청을 판별하는 조건이다. PolicyRulesWithSubjects는 요청을 보내는 주체, 요청된 동사, 동작의 대상이 되는 리소스를 고려한다. 요청이 일치하기 위한 필요충분조건은 다음 두 가지가 모두 참인 것이다: (a) `subjects`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `resourceRules` 또는 `nonResourceRules`의 항목 가운데 적어도 하나가 요청과 일치한다.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 94e0cccbb6e003cf: 동사와 대상 URL을 기준으로, 리소스가 아닌 URL에 대한 요청을 선택하는 규칙이다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 12b8565786d1a7d2: 동사와 대상 리소스로 요청을 선택하는 규칙이다. `resourceRules`와 `nonResourceRules` 목록 가운데 적어도 하나는 비어 있지 않아야 한다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45: 이 규칙이 적용되는 일반 사용자, 서비스 어카운트, 그룹이다.
  3c0513b3acae117d: 목록에는 항목이 적어도 하나 있어야 한다.
  7cba987c0fd7fe97: 사용자 그룹 `system:authenticated`와 `system:unauthenticated`를 모두 포함하는 목록은 모든 요청과 일치한다.
  91220063df09e14b: 필수 필드이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- b75dab9f53e5ad9e: PriorityLevelConfiguration은 우선순위 수준의 구성이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 107092ae24ef059e: 요청 우선순위 수준의 의도한 동작에 대한 명세이다.
  1eeffad9995055bd: '자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- c0607923a499c535: 요청 우선순위 수준의 현재 상태이다.
  f6a984dedce71e44: '자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- a77f5903f82efae2: PriorityLevelConfigurationCondition은 우선순위 수준의 컨디션을 정의한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 5886f32f4b7acd0f: 요청 우선순위 수준의 목록이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 4e7530be270d0283: PriorityLevelConfigurationReference는 사용되는 PriorityLevelConfiguration을 가리킨다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 5a0333f523a36a09: 이 오브젝트가 가리키는 PriorityLevelConfiguration의 이름이다. 필수 필드이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 713285a592c545ee: PriorityLevelConfigurationSpec은 우선순위 수준의 구성을 지정한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- 3c6fe24f488274c9: 면제 우선순위 수준에서 요청을 처리하는 방법이다. 타입이 `Limited`이면 이 필드는 반드시 비어 있어야 한다. 타입이 `Exempt`이면 이 필드에 값이 있어도 되며, 비어 있으면 ExemptPriorityLevelConfiguration의 기본값이 적용된다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 0d8e4e64841cdc1a: Limited 우선순위 수준에서 요청을 처리하는 방법이다. 타입이 `Limited`이면 이 필드는 비어 있지 않아야 한다. 그 밖의 타입이면 비어 있어야 한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- ce22413876adbd02: '이 우선순위 수준에서 요청의 실행에 한도가 적용되는지를 나타낸다. `Exempt`: 이 수준의 요청에는 한도가 없으므로 큐에 들어가지 않는다. 이 요청은 다른 우선순위 수준이 사용할 수 있는 용량을 줄이지 않는다. `Limited`: 이 수준의 요청에는 한도가 적용된다. 서버의 제한된 용량 가운데 일부는 이 우선순위 수준만 사용할 수 있다. 필수 필드이다.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 7b67e65a204d4b00: PriorityLevelConfiguration의 현재 상태이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 22bf64d6e626bc03: 요청 우선순위 수준의 현재 상태이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- a6ce12158f6cefc8: QueuingConfiguration은 큐잉의 구성 파라미터를 담는다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- 26c0b3cc0fd0713b: 셔플 샤딩으로 요청을 큐에 분배하는 방법을 구성하는 작은 양수이다. 요청이 이 우선순위 수준의 큐에 들어갈 때 요청의 플로우 식별자(두 문자열)가 해시된다. 이 해시 값으로 큐의 목록을 섞고, 거기에서 이 크기만큼의 패(hand)를 뽑는다. 요청은 그 패에서 가장 짧은 큐 가운데 하나에 들어간다. 값은 `queues`보다 커서는 안 된다. 부하가 큰 소수의 플로우가 대부분의 큐를 포화시키지 않도록 값을 훨씬 작게 해야 한다. 이 필드를 설정하는 방법에 대한 더 폭넓은 지침은 사용자 문서에 있다. 기본값은 `8`이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- ae0b7fd73c37c448: 이 우선순위 수준의 큐 하나에서 동시에 대기할 수 있는 요청의 최대 개수이다. 이 한도를 넘는 요청은 거부된다. 값은 양수여야 한다. 지정하지 않으면 기본값은 `50`이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- 1bad31a3a7c490f5: 이 우선순위 수준의 큐 개수이다.
  6500ae6097bece79: 각 API 서버에는 독립적인 자체 큐가 있다.
  8e67d61b676a2785: 값은 양수여야 한다.
  e5dba6dff407bdf8: 값 1은 사실상 셔플 샤딩을 배제하므로, 관련된 FlowSchema 오브젝트의 구분자 방법은 의미가 없어진다.
  f88a8600217ba2d9: 기본값은 `64`이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 44221ce586939c12: 'ResourcePolicyRule은 동사와 대상 리소스로 리소스 요청을 선택하는 조건이다. 리소스 요청이 일치하기 위한 필요충분조건은 다음이 모두 참인 것이다: (a) `verbs`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `apiGroups`의 항목 가운데 적어도 하나가 요청과 일치한다. (c) `resources`의 항목 가운데 적어도 하나가 요청과 일치한다. (d) 요청이 네임스페이스를 지정하지 않고(`Namespace==""`) `clusterScope`가 `true`이거나, 요청이 지정한 네임스페이스가 `namespaces`의 항목 가운데 적어도 하나와 일치한다.'
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- fc86b4d1595599f4: 규칙이 적용되는 API 그룹이다. 목록은 비어 있어서는 안 된다. `*`는 모든 API 그룹과 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- bcaa91c379168141: 네임스페이스를 지정하지 않은 요청도 매칭할지를 나타낸다. 요청이 모든 네임스페이스를 대상으로 하거나 리소스가 네임스페이스에 속하지 않으면 그 요청은 네임스페이스를 지정하지 않은 것이다. 이 필드를 생략하거나 `false`로 두면 `namespaces`에 비어 있지 않은 목록이 있어야 한다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 76a90ca2ae2dff9e: 규칙이 적용될 범위를 제한하는 대상 네임스페이스이다.
  591d7b082f14ffa4: 요청이 대상 네임스페이스를 지정하는 경우, 목록에 그 네임스페이스나 `*`가 있을 때에만 요청이 일치한다.
  5665eb11bc8dfc08: '`*`는 지정된 모든 네임스페이스와 일치하지만 네임스페이스를 지정하지 않은 요청과는 일치하지 않으며, 그러한 요청에 대해서는 `clusterScope`를 참고한다.'
  4749e06f9f0e7468: 목록은 `clusterScope`가 `true`인 경우에만 비어 있을 수 있다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 80660b84a482bf6e: 규칙이 적용되는 리소스이며, 소문자 복수형으로 쓰고 필요하면 하위 리소스를 덧붙인다.
  c324fd9698f54727: '예: `[ "services", "nodes/status" ]`.'
  28e14e26ba09c203: 목록은 비어 있어서는 안 된다.
  73ee23ea8f08941f: '`*`는 모든 리소스와 일치하며, 있는 경우 유일한 항목이어야 한다.'
  b3c98832d6beae03: 필수 필드이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- 2e8552cc3a56a878: 규칙이 적용되는 동사이다. 목록은 비어 있어서는 안 된다. `*`는 모든 동사와 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- 229c6bf269cc26ad: ServiceAccountSubject는 종류가 `ServiceAccount`인 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- bb289625e754f37a: 규칙이 적용되는 ServiceAccount 오브젝트의 이름이며, `*`는 모든 이름과 일치한다.
  9b5e9b2cae878f5f: 필수 필드이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- 5e3624f115340119: 규칙이 적용되는 ServiceAccount 오브젝트의 네임스페이스이다.
  bfa88fade9d8493f: 필수 필드이다.
io.k8s.api.flowcontrol.v1.Subject:
- ea77199415761547: Subject는 요청 인증 시스템이 식별하는 발신자를 기준으로 요청을 매칭한다.
  09a3909f8cfcc0da: 발신자는 사용자, 그룹, 서비스 어카운트의 세 가지 기준으로 매칭할 수 있다.
io.k8s.api.flowcontrol.v1.Subject/group:
- 68ef1415c963e506: 사용자 그룹의 이름을 기준으로 매칭한다.
io.k8s.api.flowcontrol.v1.Subject/kind:
- 7873a110aa2401eb: 다른 필드 가운데 어느 것이 비어 있지 않은지를 나타낸다.
  a14978d412078234: 필수 필드이다.
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 4c8996f017197658: ServiceAccount 오브젝트를 기준으로 매칭한다.
io.k8s.api.flowcontrol.v1.Subject/user:
- de8a116aae19a8c8: 사용자의 이름을 기준으로 매칭한다.
io.k8s.api.flowcontrol.v1.UserSubject:
- 15c3b8f88c0a61d7: UserSubject는 종류가 `User`인 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 57075659b747f4d0: 규칙이 적용되는 사용자 이름이며, `*`는 모든 사용자 이름과 일치한다.
  ca2cea44b156f1cd: 필수 필드이다.
