# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- 0adf37c81ce8c077 A5A7A4A72: 면제 대상 요청을 처리하는 방식 중 구성할 수 있는 부분을 나타낸다.
  8c604ec7b7f00843 bbac3d833539e747 A114: 필수 면제 구성 오브젝트에서는 `spec`의 나머지 부분을 수정할 수 없지만, 이 타입의 필드는 인가된 사용자가 수정할 수 있다.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- f5ee85b353d0f8aa 8A38A6AA38: 이 수준의 NominalCL 중 다른 우선순위 수준이 차용할 수 있는 비율이다.
  6a5128125bb5c9f3 25991c4a00931102 A59: 이 필드의 값은 0 이상 100 이하여야 하며 기본값은 0이다.
  3653d6f225a04795 7a29842c444a3079 A69A7A10A4A7AA18: 다른 수준이 이 수준에서 차용할 수 있는 좌석 수를 이 수준의 LendableConcurrencyLimit(LendableCL)이라고 하며, 다음과 같이 정의한다.
- d45e0b3dd6b94b7c A7AA6A6AA9A7: LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 0489dde39753ce64 7A10A5AAA32A6A10A4A6AA11: 이 수준의 NominalConcurrencyLimit(NominalCL) 계산에 반영되는 값(NCS)이다.
  e671fc4166d0e780 88d73be1679f3b20 A67: NominalCL은 이 우선순위 수준에 명목상 예약된 실행 좌석 수이다.
  6f8c3244d8045dd8 08f4b20a08d07650 A3AAAAAAA100: 이 값은 해당 수준의 디스패치를 제한하지는 않지만, 차용 메커니즘을 통해 다른 우선순위 수준에 영향을 준다.
  0e2ef5735f4a5e70 37b791e017e3ee7c A25A5AA53AAA6: 서버의 동시성 한도(ServerCL)는 NCS 값에 비례하여 모든 우선순위 수준에 배분된다.
- 5c051c7ab0c72d88 A6AA5A5AAAAA30AAA1: NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs ) sum_ncs = sum[priority level k] NCS(k)
- 737f62a33f7155b1 A83: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
  afbbfb3781336560 f2473a7901dd40b1 A30: 이 필드의 기본값은 0이다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 82703949a0dfe8b0 A3A12A43: 플로우 구분자를 정하는 방식을 지정한다.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- 734c6b8c1f0fe503 38A19A1A6A1A8A7: 플로우 구분자를 정하는 방식의 타입이다. 지원되는 타입은 "ByUser"와 "ByNamespace"이다. 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchema:
- af0155172d534405 A3A36: 플로우스키마(FlowSchema)는 플로우 그룹의 스키마를 정의한다.
  c1a57e3e5f4fb300 abe8ddd440312d49 A35AAA72A3A26: 플로우는 속성이 비슷한 인바운드 API 요청의 집합이며, 플로우스키마 이름과 "플로우 구분자"라는 두 문자열로 식별한다.
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 1f3dc5505421a608 45A3A5: 플로우스키마의 의도한 동작을 정의한 명세이다.
  a821646d0c1203a3 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 4359db13beae4628 27A3A5: 플로우스키마의 현재 상태이다.
  1ae488a49f0dbe60 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 7bc970c4552d1a7f A3A5A31A3A5: 플로우스키마의 컨디션을 나타낸다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- ab91e7c4ec505e4f 31: 컨디션의 상태이다.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: True, False, Unknown 중 하나이다.
  4da33496cd1de140 d0a3630555bbec7f A7: 필수이다.
- ab91e7c4ec505e4f 31: 컨디션의 상태이다.
  7f2306a4c34471cb 0d93a6f47f7dcd85 A29A3A4A6: True, False, Unknown 중 하나로 지정해야 한다.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 76455aad9d2e61c3 27: 컨디션의 타입이다.
  b2d2baac7653f13d d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- 14cdad7bd9f9c002 14A3A6: 플로우스키마 목록이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- ce8383261f809910 A3A5A18A3A28: 플로우스키마의 명세이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 6176b6f8c9370664 13A74: 이 스키마와 일치하는 요청의 플로우 구분자를 계산하는 방법을 정의한다.
  2cd3127236f34a9f 7f427994cbc5c671 75: '`nil`이면 구분자가 비활성화되어 항상 빈 문자열이 된다.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- 899068afae19fcbb 8A31A3A28A8A3A72A7A9A3A7A28A58: 요청과 일치하는 여러 플로우스키마 중 하나를 선택하는 데 사용한다. MatchingPrecedence 값이 가장 작은(논리적 우선순위가 가장 높은) 플로우스키마 중에서 하나가 선택된다. 각 MatchingPrecedence 값은 [1,10000] 범위에 있어야 한다. `matchingPrecedence`를 지정하지 않으면 기본값인 1000으로 설정된다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 7dabec22d3fb21e1 8A4A28A7A4A24: 클러스터에 있는 PriorityLevelConfiguration을 참조해야 한다.
  30a25c77a46f04a8 53099675d388f6b6 A32A3A47: 참조 대상을 찾을 수 없으면 플로우스키마는 무시되고 상태에 유효하지 않은 것으로 표시된다.
  5eda96735b7565ed d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- 168378f260e57d3f 50: 어떤 요청이 이 플로우스키마와 일치하는지 정의한다.
  4f27bb945e42b9f3 036b6cbdae089d01 A3A3A71: rules의 항목을 하나 이상 충족하는 요청은 모두 이 플로우스키마와 일치하며, 그 밖의 요청은 일치하지 않는다.
  a7603f6f6edf3dd9 c3e3ce97c0e4d6a0 50A3A5: 빈 슬라이스이면 어떤 요청도 플로우스키마와 일치하지 않는다.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- d9c25ec79c361cc6 37A3A5: 플로우스키마의 현재 상태 목록이다.
io.k8s.api.flowcontrol.v1.GroupSubject:
- 3c4c41b9c8624347 A4A49: 그룹에 해당하는 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152 51: 매칭할 사용자 그룹이며, "*"이면 모든 사용자 그룹과 일치한다.
  a41b9fbbfad9773b 9be4b336efcc3269 A98: 잘 알려진 몇 가지 그룹 이름은 https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go 파일을 참고한다.
  bfbc7eadb32f7a29 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 6ad98a6c81971d50 A4A61: 즉시 실행할 수 없는 요청을 어떻게 처리할지 정의한다.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- f0dbfadb3b9ce3b3 48: 큐잉의 구성 파라미터를 담는다.
  85c813a1109d5b9a 29409a8d43e94ab7 A33A4: 이 필드에는 `type`이 `"Queue"`인 경우에만 값을 지정할 수 있다.
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 6ca5e46cbe34c260 6A6A5: '"Queue" 또는 "Reject"이다.'
  9c3aad84446ac4f3 a5299febfe214df0 A113: '"Queue"이면 도착 즉시 실행할 수 없는 요청을 큐에 넣어, 실행이 가능해지거나 큐잉 한도에 도달할 때까지 대기시킨다.'
  6ee1fcbe4a829f56 918f94770ddf5393 A64: '"Reject"이면 도착 즉시 실행할 수 없는 요청을 거부한다.'
  9a8f11fd67447548 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- a1866ceb10a101a4 A6A7A4A62: 한도가 적용되는 요청을 처리하는 방법을 지정한다.
  d8d6df7091342e66 88e184120f9f0756 A19: 다음 두 가지 문제를 다룬다.
- a477c6eccd82fc3e A40: 이 우선순위 수준의 요청을 어떻게 제한하는가?
- 972d71024346659c A45: 한도를 초과하는 요청은 어떻게 처리해야 하는가?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- c870dce8da607f21 9A4A94: 지정하면 이 우선순위 수준이 다른 우선순위 수준에서 차용할 수 있는 좌석 수를 제한한다.
  1e7ada3c4bee5fd4 af48f53e169697c1 A26A8A10A4A8AA68: 이 한도는 이 수준이 동시에 차용할 수 있는 총 좌석 수의 상한으로, BorrowingConcurrencyLimit(BorrowingCL)이라고 한다.
  34691f445c5eb38d 67d5bd19528ff09d A66: 이 필드의 값은 이 수준의 명목 동시성 한도 대비 차용 한도의 비율이다.
  142b3bc986c9b2b6 cd0b15df1dd1072d A81: nil이 아니면 0 이상의 정수여야 하며, 한도는 다음과 같이 계산한다.
- 2732c6e9a5a295cb A8AA6A6AA10A4A7: BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )
- 74696abfa1a4eccf A129A6AA: 이 필드의 값은 100보다 클 수 있으며, 그러면 이 우선순위 수준은 자신의 명목 동시성 한도(NominalCL)보다 많은 좌석을 차용할 수 있다.
  e56fc496cc03321c 35d2d104f0f64479 A50: 이 필드를 `nil`로 두면 사실상 한도가 없다.
- 4cceb0ebca6b89e0 9A4A94: 지정하면 이 우선순위 수준이 다른 우선순위 수준에서 차용할 수 있는 좌석 수를 제한한다.
  6b5d72809f739dc6 af48f53e169697c1 A26A8A10A4A8AA68: 이 한도는 이 수준이 동시에 차용할 수 있는 총 좌석 수의 상한으로, BorrowingConcurrencyLimit(BorrowingCL)이라고 한다.
  e42c607293f6b87a 67d5bd19528ff09d A66: 이 필드의 값은 이 수준의 명목 동시성 한도 대비 차용 한도의 비율이다.
  c9ac63cd45f9c696 cd0b15df1dd1072d A81: nil이 아니면 0 이상의 정수여야 하며, 한도는 다음과 같이 계산한다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- f5ee85b353d0f8aa 8A38A6AA38: 이 수준의 NominalCL 중 다른 우선순위 수준이 차용할 수 있는 비율이다.
  67f90530be03a8e7 889989b9e636b563 A58: 이 필드의 값은 0 이상 100 이하여야 하며 기본값은 0이다.
  157b6139ebef4aab 7a29842c444a3079 A69A7A10A4A7AA18: 다른 수준이 이 수준에서 차용할 수 있는 좌석 수를 이 수준의 LendableConcurrencyLimit(LendableCL)이라고 하며, 다음과 같이 정의한다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- c2443193719f6e12 5A64: 즉시 실행할 수 없는 요청을 어떻게 처리할지를 나타낸다.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 0489dde39753ce64 7A10A5AAA32A6A10A4A6AA11: 이 수준의 NominalConcurrencyLimit(NominalCL) 계산에 반영되는 값(NCS)이다.
  4c1d7323d7d06532 41e811e4142e8701 A58: NominalCL은 이 우선순위 수준에서 사용 가능한 실행 좌석 수이다.
  47086be5b5de71d1 14f006b7494080cc A131: 좌석은 이 수준에서 디스패치하는 요청뿐 아니라, 다른 우선순위 수준이 차용하여 디스패치하는 요청에도 쓰인다.
  fd5dc841be8acbc4 a885eb6c70dadbff A25A5AA17A39AAA6: 서버의 동시성 한도(ServerCL)는 NCS 값에 비례하여 각 Limited 우선순위 수준에 배분된다.
- 737f62a33f7155b1 A83: 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
- 5684367dc0eb775f A40: 지정하지 않으면 이 필드의 기본값은 30이다.
- 4752a57730df4b91 A99: 이 필드를 0으로 설정하면 이 우선순위 수준에 일부 요청을 붙잡아 두는 "격리 공간(jail)"을 만들 수 있다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- a448790815817e38 A2A7A5A88AAA: 동사와 대상 URL(리소스가 아닌 URL)을 기준으로 리소스 이외의 요청이 일치하는지 판단하는 조건이다.
  1a2a86e9b0334a90 d1079e7e9d7f7fcd AA2A7A5A99A7AAA18: (a) verbs의 항목을 하나 이상 충족하고 (b) nonResourceURLs의 항목도 하나 이상 충족하는 요청은 NonResourcePolicyRule과 일치하며, 그 밖의 요청은 일치하지 않는다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- d1a3c5c65a0b4dfe 3A7AAA63: 사용자에게 접근을 허용할 URL 접두사의 집합이며 비워 둘 수 없다.
  f932b6e3234c245d e67a8d131efbc2ae A9: '예:'
- e7a0e58fde96ee13 14: '"/healthz"는 유효하다.'
- 04fe987e379dc20e 12: '"/hea*"는 유효하지 않다.'
- 50a59e63dcb81f03 27: '"/hea"는 유효하지만 어느 것과도 일치하지 않는다.'
- fe8f33338c7e9d10 21: '"/hea/*" 역시 어느 것과도 일치하지 않는다.'
- bfc714c621ae2ead 41: '"/healthz/*"는 컴포넌트별 헬스 체크 모두와 일치한다.'
- 1d6e7fdd488fe2f9 25: '"*"는 리소스가 아닌 모든 URL과 일치한다.'
  134b3b10a2589a65 85540a86f00f7dfa 33: 이 값은 다른 항목과 함께 쓸 수 없다.
  67b63f557a63a148 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- f8f7c0c91c50cb41 43: 매칭할 동사 목록이며 비워 둘 수 없다.
  56b62fe6975981cb 1e2ec9683771bf86 15: '"*"는 모든 동사와 일치한다.'
  8349f74b3730d310 85540a86f00f7dfa A32: 이 값은 다른 항목과 함께 쓸 수 없다.
  8c591452a0aa0e47 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- c13d29359b8033ed A5A4A3A56: API 서버로 들어오는 요청에 적용할 검사를 정의한다.
  13cb2012e6c964c4 f154a114bac336f2 A89: 이 검사는 요청을 보낸 주체, 요청한 동사, 대상 리소스를 확인한다.
  98199e7db9457534 55d139efef2c43b3 A3A5A4A3A111A9A7A21: (a) subjects의 항목을 하나 이상 충족하고 (b) resourceRules 또는 nonResourceRules의 항목도 하나 이상 충족하는 요청은 이 PolicyRulesWithSubjects와 일치하며, 그 밖의 요청은 일치하지 않는다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 20fb675f73a6ccb3 3A7A13A2A7A5A75AAA: 동사와 대상 URL(리소스가 아닌 URL)을 기준으로 일치하는 요청을 식별하는 NonResourcePolicyRule 목록이다.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 9740c8676584ce6e 8A14A7A5A72: 동사와 대상 리소스를 기준으로 일치하는 요청을 식별하는 ResourcePolicyRule의 슬라이스이다.
  2155d9c49b23d216 d21a44b482644a3a A19A10A7A19: '`resourceRules`와 `nonResourceRules` 중 적어도 하나는 비어 있지 않아야 한다.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45 72: 이 규칙을 적용할 일반 사용자, 서비스어카운트 또는 그룹의 목록이다.
  09013b68a1f86fd2 dc328ea5ce6018aa A37: 이 슬라이스에는 항목이 하나 이상 있어야 한다.
  8657fbaf6ef21570 4c997b569ebfc047 A96: system:authenticated와 system:unauthenticated 사용자 그룹을 모두 포함하는 슬라이스는 모든 요청과 일치한다.
  495e1ad1a6544887 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- 6e26dda765edb066 A7A4A54: PriorityLevelConfiguration은 우선순위 수준의 구성을 나타낸다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 1e242b50f6abff63 60: '"요청 우선순위"의 의도한 동작을 정의한 명세이다.'
  66ef817aeb93e389 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- 5e8365652e4197fb 42: '"요청 우선순위"의 현재 상태이다.'
  c6408a19b4f799e5 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- 880aecb1bfb69f9a A7A4A12A42: 우선순위 수준의 컨디션을 정의한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 2cc67cc0c06ab5e9 31: 요청 우선순위 목록이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 49b7dc4d102f6427 A7A4A12A66: 사용 중인 "요청 우선순위"를 가리키는 정보를 담는다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 627ab3aca6e279fb 59A7: 참조 대상 우선순위 수준 구성의 이름이다. 필수이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 670283102f5d27f1 A7A4A12A44: 우선순위 수준의 구성을 지정한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- f8be11a84a13a96b 60: 면제 우선순위 수준에서 요청을 처리하는 방법을 지정한다.
  44d3e70980dc8c47 cb9644ed325512d8 A8AAAA15A6: '`type`이 `"Limited"`이면 `exempt`는 반드시 비어 있어야 한다.'
  ade75582679c37e9 df9d0f9da4544276 A8AAA18A5: '`type`이 `"Exempt"`이면 이 필드에 값을 지정할 수 있다.'
  d4719c6b28087f8b 48a43535b7a30670 A15A28A5A7A4A17: 이 필드가 비어 있고 `type`이 `"Exempt"`이면 `ExemptPriorityLevelConfiguration`의 기본값이 적용된다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 86aa4b87509861e3 41A19: Limited 우선순위 수준에서 요청을 처리하는 방법을 지정한다.
  82c67734f2291966 dc4145d260bd97f7 A39A6: '`type`이 `"Limited"`이면 `limited`에 값이 있어야 하고, 그렇지 않으면 값이 없어야 한다.'
- 86aa4b87509861e3 41A19: Limited 우선순위 수준에서 요청을 처리하는 방법을 지정한다.
  68df4622ec919f1b 4608ee69653348c1 A39A6: type이 `"Limited"`이면 이 필드에 값이 있어야 하고, 그렇지 않으면 값이 없어야 한다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- bb81fab8a021f1a9 76: 이 우선순위 수준에서 요청 실행을 제한하는지 나타낸다.
  9b4e9883decc41af 6b9f7597fbc15278 A7A147: 값이 `"Exempt"`이면 이 우선순위 수준의 요청은 제한을 받지 않으며(따라서 큐에 들어가지 않는다) 다른 우선순위 수준에 제공되는 용량을 줄이지도 않는다.
  2868a7a6048efdae c077935519326c08 A7A141: 값이 `"Limited"`이면 (a) 이 우선순위 수준의 요청에 한도가 _적용되며_ (b) 서버의 한정된 용량 중 일부가 이 우선순위 수준 전용으로 제공된다.
  38ce629d4151f494 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 52f1c090fe65f15c A7A4A12A48: '"요청 우선순위"의 현재 상태를 나타낸다.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 6808f317c353f539 44: '"요청 우선순위"의 현재 상태이다.'
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- edd42131d0502f31 A6A53: 큐잉의 구성 파라미터를 담는다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- 363c2970883ffdb5 4A77: 요청을 큐에 분배하는 셔플 샤딩의 설정값으로, 작은 양수이다.
  3000210ed1e8a3a0 7a978ffdc408aadd A162: 이 우선순위 수준에서 요청을 큐에 넣을 때는 요청의 플로우 식별자(문자열 두 개)를 해시하고, 그 해시 값으로 큐 목록을 섞어 여기에 지정한 개수만큼 큐를 뽑는다.
  dc336a6fab40f6a9 d4c00edf68b92e5e A50: 요청은 뽑힌 큐 가운데 가장 짧은 큐 중 하나에 들어간다.
  78040ed1bc8ed04f ee398bd63c9d034d 4A106: '`handSize`는 `queues`보다 커서는 안 되며, (부하가 큰 소수의 플로우가 대부분의 큐를 포화시키지 않도록) 훨씬 작은 것이 좋다.'
  892518822ab5f8dc aa0336271f7bb2f9 A70: 이 필드를 설정하는 자세한 방법은 사용자 문서를 참고한다.
  f09ea857e80f57b2 01bf92f61b3050f5 A26: 이 필드의 기본값은 8이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- 024ccda105ea7cff 5A5A114: 이 우선순위 수준의 큐 하나에서 동시에 대기할 수 있는 요청의 최대 개수이며, 이를 초과하는 요청은 거부된다.
  8b6eed638fa72a60 a039b6ac622487f4 A22: 이 값은 양수여야 한다.
  5e1f9738bdbb5182 6ac19b9966428707 A32: 지정하지 않으면 기본값은 50이다.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- b4854c80b6ff6d7a 45: 이 우선순위 수준의 큐 개수이다.
  f75b43c01bab1716 5e031faec5e77c23 A41: 큐는 각 API 서버에 독립적으로 존재한다.
  a6476640b0f7b01f 0d9c4b4543fd99e3 A21: 값은 양수여야 한다.
  be4ca14d7c9781ff 8e33b11be603ac07 A112: 1로 설정하면 사실상 셔플 샤딩을 할 수 없으므로, 연결된 플로우스키마의 구분자 설정은 의미가 없어진다.
  5a6c8e9d83b621d0 dfaa6a59e09133c9 A26: 이 필드의 기본값은 64이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 3d749d99eb286cd3 A7A5A88AA7A5A100A114A18A98: 요청의 동사와 대상 리소스를 검사하여 리소스 요청의 일치 여부를 판단하는 조건이다. 리소스 요청이 ResourcePolicyRule과 일치하기 위한 필요충분조건은 (a) verbs, (b) apiGroups, (c) resources에서 각각 하나 이상의 항목을 충족하고, (d) 다음 둘 중 하나에 해당하는 것이다. (d1) 요청에 네임스페이스가 지정되지 않았고(즉, `Namespace==""`) clusterScope가 true이거나, (d2) 요청에 지정된 네임스페이스가 namespaces의 항목 중 하나 이상과 일치해야 한다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- 511d772fa78d3f09 3A22AAA22: 매칭할 API 그룹 목록이며 비워 둘 수 없다.
  7e6071a75fc2d16b 2b5f1792d5a54fbf 10AAA36: '"*"는 모든 API 그룹과 일치하며, 다른 항목과 함께 쓸 수 없다.'
  e66dbcb25eaedd01 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- ffa37f4dfc8a9e39 7A144: 네임스페이스를 지정하지 않는 요청(리소스가 네임스페이스 범위가 아니거나 요청이 모든 네임스페이스를 대상으로 하는 경우)을 일치하는 것으로 볼지 나타낸다.
  7ffbbd468510e38f ece22967a98a0ec6 A72: 이 필드를 생략하거나 false로 설정하면 `namespaces` 필드의 목록을 비워 둘 수 없다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 99acf704a1497c5a 55: 일치 범위를 제한하는 대상 네임스페이스 목록이다.
  c1c3a5c0ace1c7f7 5e8846b69e866b70 A110: 대상 네임스페이스를 지정하는 요청은 (a) 이 목록에 그 대상 네임스페이스가 있거나 (b) 이 목록에 "*"가 있는 경우에만 일치한다.
  699193a22a1f9af9 ee31174a12375b3e A99A16: '"*"는 요청에 어떤 네임스페이스가 지정되든 일치하지만 네임스페이스를 _지정하지 않는_ 요청과는 일치하지 않는다(이런 요청은 `clusterScope` 필드 참고).'
  7249be361d14eb21 653fc518057d16af A33A10: 이 목록은 `clusterScope`가 true인 경우에만 비워 둘 수 있다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 78847ad8ceee970d 79: 매칭할 리소스 목록(소문자 복수형으로 표기)이며, 필요하면 하위 리소스를 덧붙인다.
  1dc133e7bc387a6f 5e7c6cbcc447695a A28: '예: [ "services", "nodes/status" ].'
  4730c606f8f87708 3a50b55a94d6cfdf A20: 이 목록은 비워 둘 수 없다.
  9b23f839bddc6fe9 d874040016b35054 49: '"*"는 모든 리소스와 일치하며, 다른 항목과 함께 쓸 수 없다.'
  5feb594277befd43 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- f8f7c0c91c50cb41 43: 매칭할 동사 목록이며 비워 둘 수 없다.
  447281e11e61972f 88e4c844b085908a 45: '"*"는 모든 동사와 일치하며, 다른 항목과 함께 쓸 수 없다.'
  faed8fe0ca55fb63 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- fb04115af382db28 A6A6A58: 서비스어카운트에 해당하는 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- 4b4b4de785de6c60 23A6A38: 매칭할 서비스어카운트 오브젝트의 이름이며, "*"이면 이름과 관계없이 일치한다.
  6d75a671d8233bd8 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- ff4170b52236c901 33A6A13: 매칭할 서비스어카운트 오브젝트의 네임스페이스이다.
  5628d8a72b79c609 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.Subject:
- 725568f55484578e A80: 요청을 보낸 주체가 일치하는지를 요청 인증 시스템이 식별한 결과로 판단한다.
  286d03c63bea4546 ae6da3582fa65260 A65: 판단 기준은 사용자, 그룹, 서비스어카운트의 세 가지이다.
io.k8s.api.flowcontrol.v1.Subject/group:
- c63764d7fb7a51a9 32: 사용자 그룹 이름을 기준으로 일치 여부를 판단한다.
io.k8s.api.flowcontrol.v1.Subject/kind:
- 34345fe1a3158acd 47: 나머지 필드 중 어느 필드에 값이 있는지 나타낸다.
  184edb841ffee375 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 937e437b87307665 7A13A6A7: 서비스어카운트를 기준으로 일치 여부를 판단한다.
io.k8s.api.flowcontrol.v1.Subject/user:
- 3adf29d495079ea5 26: 사용자 이름을 기준으로 일치 여부를 판단한다.
io.k8s.api.flowcontrol.v1.UserSubject:
- 0838f60258fa75d7 A3A48: 사용자에 해당하는 주체의 세부 정보를 담는다.
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 3003ed27b7b550d0 49: 매칭할 사용자 이름이며, "*"이면 모든 사용자 이름과 일치한다.
  d85b08390f758b55 d0a3630555bbec7f A7: 필수이다.
