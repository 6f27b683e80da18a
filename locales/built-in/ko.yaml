# Model-written translations of Kubernetes 1.35 and 1.36 descriptions; no native speaker has reviewed them.
# descriptions: path (wildcards allowed) -> digest of the English -> the translation of each paragraph or list item.
# The digest is apiglot.i18n.built_in.digest_description(). Add one only after comparing the text with that English.
descriptions:
  '*':
    2bf8d1b3fe94c245:
    - '{kind|은는} {item} 오브젝트의 목록이다.'
    4ae5461eca8fb292:
    - '{kind} 오브젝트의 목록이다.'
    64e3599cabbbf6e7:
    - Condition은 이 API 리소스의 현재 상태 가운데 한 측면에 대한 세부 정보를 담는다.
    8347219c22a797db:
    - 레이블 셀렉터는 리소스 집합의 레이블에 대한 쿼리이다. `matchLabels`와 `matchExpressions`의 결과는 AND로 결합된다. 빈 셀렉터는 모든 오브젝트와 일치한다. null 셀렉터는 어떤 오브젝트와도 일치하지 않는다.
    9600a4a3902d40f6:
    - '{kind|은는} {item} 오브젝트의 컬렉션이다.'
    c20405efaf99964e:
    - '{kind} 오브젝트의 목록이다.'
    ca593df5a4e939ed:
    - '{kind|은는} {item}의 명세이다.'
    dc730224205f4593:
    - 레이블 셀렉터 요구 사항은 키, 값, 그리고 키와 값의 관계를 나타내는 연산자로 이루어진다.
    e9f21a3c53deba8b:
    - '{kind|은는} {item}의 현재 상태를 나타낸다.'
  '*/key':
    d4a09c472dc0e6d4:
    - 셀렉터가 적용되는 레이블 키이다.
  '*/lastTransitionTime':
    3b1f691232273da9:
    - 컨디션이 한 상태에서 다른 상태로 마지막으로 바뀐 시각이다. 실제 컨디션이 바뀐 시각이어야 한다. 그 시각을 알 수 없으면 API 필드가 바뀐 시각을 사용해도 된다.
  '*/matchExpressions':
    9fa943acbe260bc2:
    - 레이블 셀렉터 요구 사항이다. 요구 사항은 AND로 결합된다.
  '*/matchLabels':
    af5cce14959ed68a:
    - '`{key,value}` 쌍의 맵이다. 각 쌍은 키 필드가 `key`이고 연산자가 `In`이며 값 배열에 `value`만 들어 있는 `matchExpressions` 항목과 동등하다. 요구 사항은 AND로 결합된다.'
  '*/message':
    3aff192b10b3c357:
    - 전환에 대한 세부 정보를 제공하는, 사람이 읽을 수 있는 메시지이다. 빈 문자열일 수 있다.
  '*/observedGeneration':
    d5b7f6d4f51c2368:
    - 컨디션을 설정할 때 기준이 된 `.metadata.generation`이다. 예를 들어 현재 `.metadata.generation`이 12인데 `.status.conditions[x].observedGeneration`이 9이면, 이 컨디션은 인스턴스의 현재 상태보다 오래된 것이다.
  '*/operator':
    b459ac8fe62f6795:
    - 키가 값의 집합과 어떤 관계인지를 나타낸다. 유효한 연산자는 `In`, `NotIn`, `Exists`, `DoesNotExist`이다.
  '*/reason':
    dceecffd03168296:
    - 컨디션이 마지막으로 전환된 이유를 나타내는 프로그램용 식별자이다. 특정 컨디션 타입을 만드는 쪽은 이 필드에 기대되는 값과 그 의미, 그리고 그 값이 보장되는 API인지를 정의할 수 있다. 값은 CamelCase 문자열이어야 한다. 이 필드는 비어 있어서는 안 된다.
  '*/status':
    631cfd851d3b8833:
    - 컨디션의 상태이며, `True`, `False`, `Unknown` 가운데 하나이다.
  '*/type':
    e45566dda7c1b689:
    - 컨디션의 타입이며, CamelCase 또는 foo.example.com/CamelCase 형식으로 쓴다.
  '*/values':
    d92bd15339ed313e:
    - 문자열 값의 배열이다. 연산자가 `In`이나 `NotIn`이면 배열은 비어 있지 않아야 한다. `Exists`나 `DoesNotExist`이면 비어 있어야 한다. 전략적 병합 패치는 이 배열을 교체한다.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement:
    4684972db19e4a92:
    - 토폴로지 셀렉터 요구 사항은 주어진 레이블에 대한 셀렉터이다. 알파 기능이며, 앞으로 변경될 수 있다.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
    a69d5e47dfe9c45a:
    - 셀렉터가 적용되는 레이블 키이다.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
    9d7c0833c83619ba:
    - 문자열 배열이다. 그중 하나가 선택할 레이블과 일치해야 한다. 배열의 항목은 OR로 결합된다.
  io.k8s.api.core.v1.TopologySelectorTerm:
    e9250d7523aa3548:
    - 토폴로지 셀렉터 조건은 레이블 쿼리의 결과를 나타낸다. 조건이 null이거나 비어 있으면 어떤 오브젝트와도 일치하지 않는다. 한 조건의 요구 사항은 AND로 결합된다. NodeSelectorTerm의 기능 가운데 일부를 제공한다. 알파 기능이며, 앞으로 변경될 수 있다.
  io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
    bca2b18a39f21e62:
    - 토폴로지 셀렉터의 요구 사항이며, 각각 레이블 하나에 대한 것이다.
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
    dbb9ab3bd093ea43:
    - ExemptPriorityLevelConfiguration은 면제 요청을 처리하는 방법을 제어하는 설정을 담는다. 권한이 있는 사용자는 필수 `exempt` 구성 오브젝트에서 이 필드의 값을 변경할 수 있지만, 그 `spec`의 나머지는 변경할 수 없다.
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
    f8f8a0bffdb753a9:
    - '이 수준의 NominalConcurrencyLimit(NominalCL) 가운데 다른 우선순위 수준이 차용할 수 있는 부분의 백분율이다. 값은 0 이상 100 이하여야 한다. 기본값은 `0`이다. 이 수준의 LendableConcurrencyLimit(LendableCL)은 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수이다. 이 값은 다음과 같이 계산된다:'
    - '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
    c2ed2e2a7d136720:
    - '이 수준의 NominalConcurrencyLimit(NominalCL)을 계산하는 데 쓰이는 지분(NCS)이다. NominalCL은 이 우선순위 수준에 명목상 예약된 실행 좌석의 수이다. 이 값은 이 수준에서 디스패치되는 요청을 제한하지 않지만, 차용을 통해 다른 우선순위 수준에 영향을 미친다. 모든 우선순위 수준은 서버의 동시성 한도(ServerCL)를 나누어 가진다. 각 수준은 자신의 NCS에 비례하는 몫을 받는다:'
    - '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, 여기서 `sum_ncs = sum[priority level k] NCS(k)`'
    - 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다. 기본값은 `0`이다.
  io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
    9679833e3965f349:
    - FlowDistinguisherMethod는 플로우 구분자를 계산하는 방법이다.
  io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
    8e49c36dc637a780:
    - 플로우 구분자 방법의 타입이다. 지원되는 타입은 `ByUser`와 `ByNamespace`이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.FlowSchema:
    1a719e6498d6076a:
    - FlowSchema는 플로우 그룹의 스키마를 정의한다. 플로우는 속성이 비슷한 인바운드 API 요청의 집합이다. 플로우는 두 문자열, 즉 플로우 구분자와 FlowSchema의 이름으로 식별된다.
  io.k8s.api.flowcontrol.v1.FlowSchema/spec:
    0f0ed6fd94c69fc3:
    - 'FlowSchema의 의도한 동작에 대한 명세이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.FlowSchema/status:
    363ca5ee3017437f:
    - 'FlowSchema의 현재 상태이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
    4d1443af9e77fe98:
    - FlowSchemaCondition은 FlowSchema의 컨디션을 설명한다.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
    9c95de339fa4a057:
    - 컨디션이 한 상태에서 다른 상태로 마지막으로 바뀐 시각이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
    51dee749dc90c89b:
    - 마지막 전환에 대한 세부 정보를 제공하는, 사람이 읽을 수 있는 메시지이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
    5f98d853a163423c:
    - 컨디션이 마지막으로 전환된 이유이며, CamelCase로 쓴 고유한 단어 하나로 나타낸다.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
    e1c19d9bc0fc8d11:
    - 컨디션의 상태이며, `True`, `False`, `Unknown` 가운데 하나이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
    e2e833bca93255d1:
    - 컨디션의 타입이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
    87a7c522c6c8444e:
    - FlowSchema 오브젝트의 목록이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
    8c1ec6cf16ddb800:
    - FlowSchemaSpec은 FlowSchema의 명세를 설명한다.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
    a2fe831dbf794185:
    - 이 FlowSchema와 일치하는 요청의 플로우 구분자를 계산하는 방법이다. 이 필드가 설정되어 있지 않으면 구분자가 비활성화되므로 항상 빈 문자열이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
    ef7cf3bfdc8a5b1d:
    - 여러 FlowSchema 오브젝트가 한 요청과 일치할 때 이 FlowSchema의 우선순위이다. 선택되는 FlowSchema는 `matchingPrecedence`가 수치상 가장 낮은 것 가운데 하나이며, 이를 논리적으로 가장 높은 우선순위로 본다. 값은 1 이상 10000 이하여야 한다. 지정하지 않으면 기본값은 `1000`이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
    af5ea8c2a817aab8:
    - PriorityLevelConfiguration에 대한 참조이며, 그 오브젝트는 클러스터에 있어야 한다. 이 참조를 해석할 수 없으면 FlowSchema는 무시되고, 그 상태에 유효하지 않다고 표시된다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
    114a7fc5ff405719:
    - 이 FlowSchema와 일치하는 요청을 결정하는 규칙이다. 요청은 규칙 가운데 적어도 하나가 그 요청과 일치하면 일치하고, 그렇지 않으면 일치하지 않는다. 목록이 비어 있으면 어떤 요청도 일치하지 않는다.
  io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
    9e6d5eab2ade0aa1:
    - FlowSchema의 현재 컨디션 목록이다.
  io.k8s.api.flowcontrol.v1.GroupSubject:
    6ceef602522c9d79:
    - GroupSubject는 종류가 `Group`인 주체의 세부 정보를 담는다.
  io.k8s.api.flowcontrol.v1.GroupSubject/name:
    199b1a2739540d76:
    - '규칙이 적용되는 사용자 그룹이며, `*`는 모든 사용자 그룹과 일치한다. 잘 알려진 그룹 이름 일부는 다음을 참고한다: https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go. 필수 필드이다.'
  io.k8s.api.flowcontrol.v1.LimitResponse:
    280ff3e170a29c8e:
    - LimitResponse는 즉시 실행할 수 없는 요청을 어떻게 처리할지 정의한다.
  io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
    6bcf3525e71eba92:
    - 큐잉의 구성 파라미터이다. `type`이 `Queue`가 아니면 이 필드는 비어 있어야 한다.
  io.k8s.api.flowcontrol.v1.LimitResponse/type:
    48747b1a2959b59d:
    - '도착했을 때 실행할 수 없는 요청이 어떻게 되는지를 나타낸다. `Queue`: 요청은 실행할 수 있게 되거나 큐잉 한도에 도달할 때까지 큐에서 대기한다. `Reject`: 요청을 거부한다. 필수 필드이다.'
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
    5e5eca5dac1c50bd:
    - 'LimitedPriorityLevelConfiguration은 한도가 적용되는 요청을 처리하는 방법을 지정한다. LimitedPriorityLevelConfiguration은 두 가지 질문에 답한다:'
    - 이 우선순위 수준의 요청은 어떻게 제한되는가?
    - 한도를 초과하는 요청은 어떻게 되는가?
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
    41fa2cfda81a9499:
    - '이 수준이 다른 우선순위 수준에서 차용할 수 있는 좌석의 한도이며, 이 수준의 명목 동시성 한도(NominalCL)에 대한 백분율로 나타낸다. 값이 있으면 그 값이 이 수준의 BorrowingConcurrencyLimit(BorrowingCL)을 구성한다. BorrowingCL은 이 수준이 어느 한 시점에 차용할 수 있는 좌석의 총수를 제한한다. 값을 설정하는 경우 음이 아닌 정수여야 한다. 그러면 BorrowingCL은 다음과 같이 계산된다:'
    - '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
    - 값은 100보다 클 수 있다. 그러면 이 우선순위 수준은 자신의 NominalCL보다 많은 좌석을 차용할 수 있다. 이 필드가 설정되어 있지 않으면 한도는 사실상 무한하다.
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
    ec216467c9b15f32:
    - '이 수준의 NominalConcurrencyLimit(NominalCL) 가운데 다른 우선순위 수준이 차용할 수 있는 부분의 백분율이다. 값은 0 이상 100 이하여야 한다. 기본값은 `0`이다. 이 수준의 LendableConcurrencyLimit(LendableCL)은 다른 수준이 이 수준에서 차용할 수 있는 좌석의 수이다. 이 값은 다음과 같이 계산된다:'
    - '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
    6de71378075675fd:
    - 즉시 실행할 수 없는 요청을 어떻게 처리할지를 나타낸다.
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
    af176fa7c57e640a:
    - '이 수준의 NominalConcurrencyLimit(NominalCL)을 계산하는 데 쓰이는 지분(NCS)이다. NominalCL은 이 우선순위 수준에서 사용할 수 있는 실행 좌석의 수이다. 이 좌석은 이 수준에서 디스패치되는 요청에, 그리고 이 수준에서 좌석을 차용하는 다른 우선순위 수준의 요청에도 쓰인다. 서버의 동시성 한도(ServerCL)는 Limited 우선순위 수준들에 각각의 NCS 값에 비례하여 배분된다:'
    - '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, 여기서 `sum_ncs = sum[priority level k] NCS(k)`'
    - 값이 클수록 다른 모든 우선순위 수준의 몫이 줄어드는 대신 이 수준의 명목 동시성 한도가 커진다.
    - 지정하지 않으면 기본값은 `30`이다.
    - 값이 0이면 일부 요청을 붙잡아 두는 "감옥"(jail)으로 이 우선순위 수준을 쓸 수 있다.
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
    b216d6dd0b6f3b0d:
    - 'NonResourcePolicyRule은 동사와 대상 URL을 기준으로, 리소스가 아닌 URL에 대한 요청을 선택하는 조건이다. 요청이 일치하기 위한 필요충분조건은 다음 두 가지가 모두 참인 것이다: (a) `verbs`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `nonResourceURLs`의 항목 가운데 적어도 하나가 요청과 일치한다.'
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
    34f8550de71248c6:
    - '사용자가 접근할 수 있어야 하는 URL 접두사의 집합이며, 비어 있어서는 안 된다. 예시:'
    - '`/healthz`는 유효하다.'
    - '`/hea*`는 유효하지 않다.'
    - '`/hea`는 유효하지만 일치하는 것이 없다.'
    - '`/hea/*`도 일치하는 것이 없다.'
    - '`/healthz/*`는 모든 컴포넌트의 헬스 체크와 일치한다.'
    - '`*`는 리소스가 아닌 모든 URL과 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.'
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
    5379945b16c7f0e2:
    - 규칙이 적용되는 동사이다. 목록은 비어 있어서는 안 된다. `*`는 모든 동사와 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
    65d287153411423d:
    - 'PolicyRulesWithSubjects는 API 서버에 대한 요청을 판별하는 조건이다. PolicyRulesWithSubjects는 요청을 보내는 주체, 요청된 동사, 동작의 대상이 되는 리소스를 고려한다. 요청이 일치하기 위한 필요충분조건은 다음 두 가지가 모두 참인 것이다: (a) `subjects`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `resourceRules` 또는 `nonResourceRules`의 항목 가운데 적어도 하나가 요청과 일치한다.'
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
    d9e6f27770af823c:
    - 동사와 대상 URL을 기준으로, 리소스가 아닌 URL에 대한 요청을 선택하는 규칙이다.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
    5073049f6dc82fc0:
    - 동사와 대상 리소스로 요청을 선택하는 규칙이다. `resourceRules`와 `nonResourceRules` 목록 가운데 적어도 하나는 비어 있지 않아야 한다.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
    b9fc10af03605c70:
    - 이 규칙이 적용되는 일반 사용자, 서비스 어카운트, 그룹이다. 목록에는 항목이 적어도 하나 있어야 한다. 사용자 그룹 `system:authenticated`와 `system:unauthenticated`를 모두 포함하는 목록은 모든 요청과 일치한다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
    c1be3e9f24dabe64:
    - PriorityLevelConfiguration은 우선순위 수준의 구성이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
    1eeffad9995055bd:
    - '요청 우선순위 수준의 의도한 동작에 대한 명세이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
    f6a984dedce71e44:
    - '요청 우선순위 수준의 현재 상태이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
    8a0e0ffeab375f56:
    - PriorityLevelConfigurationCondition은 우선순위 수준의 컨디션을 정의한다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/lastTransitionTime:
    9c95de339fa4a057:
    - 컨디션이 한 상태에서 다른 상태로 마지막으로 바뀐 시각이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/message:
    51dee749dc90c89b:
    - 마지막 전환에 대한 세부 정보를 제공하는, 사람이 읽을 수 있는 메시지이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/reason:
    5f98d853a163423c:
    - 컨디션이 마지막으로 전환된 이유이며, CamelCase로 쓴 고유한 단어 하나로 나타낸다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/status:
    e1c19d9bc0fc8d11:
    - 컨디션의 상태이며, `True`, `False`, `Unknown` 가운데 하나이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/type:
    e2e833bca93255d1:
    - 컨디션의 타입이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
    8b9cea7fa23b00fb:
    - 요청 우선순위 수준의 목록이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
    7b090902b6c059d0:
    - PriorityLevelConfigurationReference는 사용되는 PriorityLevelConfiguration을 가리킨다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
    98468f7ab3951550:
    - 이 오브젝트가 가리키는 PriorityLevelConfiguration의 이름이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
    4dfe3bd4e8fbe419:
    - PriorityLevelConfigurationSpec은 우선순위 수준의 구성을 지정한다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
    ea20ffcfb213b94f:
    - 면제 우선순위 수준에서 요청을 처리하는 방법이다. 타입이 `Limited`이면 이 필드는 반드시 비어 있어야 한다. 타입이 `Exempt`이면 이 필드에 값이 있어도 되며, 비어 있으면 ExemptPriorityLevelConfiguration의 기본값이 적용된다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
    93eb59a24d97bb60:
    - Limited 우선순위 수준에서 요청을 처리하는 방법이다. 타입이 `Limited`이면 이 필드는 비어 있지 않아야 한다. 그 밖의 타입이면 비어 있어야 한다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
    4735811373ff79e4:
    - '이 우선순위 수준에서 요청의 실행에 한도가 적용되는지를 나타낸다. `Exempt`: 이 수준의 요청에는 한도가 없으므로 큐에 들어가지 않는다. 이 요청은 다른 우선순위 수준이 사용할 수 있는 용량을 줄이지 않는다. `Limited`: 이 수준의 요청에는 한도가 적용된다. 서버의 제한된 용량 가운데 일부는 이 우선순위 수준만 사용할 수 있다. 필수 필드이다.'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
    c765b3c4de17209d:
    - PriorityLevelConfiguration의 현재 상태이다.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
    a00dc4523ed0a27d:
    - 요청 우선순위 수준의 현재 상태이다.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration:
    a6ce12158f6cefc8:
    - QueuingConfiguration은 큐잉의 구성 파라미터를 담는다.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
    e70a85be205f5c1b:
    - 셔플 샤딩으로 요청을 큐에 분배하는 방법을 구성하는 작은 양수이다. 요청이 이 우선순위 수준의 큐에 들어갈 때 요청의 플로우 식별자(두 문자열)가 해시된다. 이 해시 값으로 큐의 목록을 섞고, 거기에서 이 크기만큼의 패(hand)를 뽑는다. 요청은 그 패에서 가장 짧은 큐 가운데 하나에 들어간다. 값은 `queues`보다 커서는 안 된다. 부하가 큰 소수의 플로우가 대부분의 큐를 포화시키지 않도록 값을 훨씬 작게 해야 한다. 이 필드를 설정하는 방법에 대한 더 폭넓은 지침은 사용자 문서에 있다. 기본값은 `8`이다.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
    7921ad7a0eba827b:
    - 이 우선순위 수준의 큐 하나에서 동시에 대기할 수 있는 요청의 최대 개수이다. 이 한도를 넘는 요청은 거부된다. 값은 양수여야 한다. 지정하지 않으면 기본값은 `50`이다.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
    e4bc82e79b7a111a:
    - 이 우선순위 수준의 큐 개수이다. 각 API 서버에는 독립적인 자체 큐가 있다. 값은 양수여야 한다. 값 1은 사실상 셔플 샤딩을 배제하므로, 관련된 FlowSchema 오브젝트의 구분자 방법은 의미가 없어진다. 기본값은 `64`이다.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
    f2a8f565ee9d0b7b:
    - 'ResourcePolicyRule은 동사와 대상 리소스로 리소스 요청을 선택하는 조건이다. 리소스 요청이 일치하기 위한 필요충분조건은 다음이 모두 참인 것이다: (a) `verbs`의 항목 가운데 적어도 하나가 요청과 일치한다. (b) `apiGroups`의 항목 가운데 적어도 하나가 요청과 일치한다. (c) `resources`의 항목 가운데 적어도 하나가 요청과 일치한다. (d) 요청이 네임스페이스를 지정하지 않고(`Namespace==""`) `clusterScope`가 `true`이거나, 요청이 지정한 네임스페이스가 `namespaces`의 항목 가운데 적어도 하나와 일치한다.'
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
    9e59cae29dac755e:
    - 규칙이 적용되는 API 그룹이다. 목록은 비어 있어서는 안 된다. `*`는 모든 API 그룹과 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
    d634ce419a0f1ecc:
    - 네임스페이스를 지정하지 않은 요청도 매칭할지를 나타낸다. 요청이 모든 네임스페이스를 대상으로 하거나 리소스가 네임스페이스에 속하지 않으면 그 요청은 네임스페이스를 지정하지 않은 것이다. 이 필드를 생략하거나 `false`로 두면 `namespaces`에 비어 있지 않은 목록이 있어야 한다.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
    dd7cd34e0775b9e5:
    - 규칙이 적용될 범위를 제한하는 대상 네임스페이스이다. 요청이 대상 네임스페이스를 지정하는 경우, 목록에 그 네임스페이스나 `*`가 있을 때에만 요청이 일치한다. `*`는 지정된 모든 네임스페이스와 일치하지만 네임스페이스를 지정하지 않은 요청과는 일치하지 않으며, 그러한 요청에 대해서는 `clusterScope`를 참고한다. 목록은 `clusterScope`가 `true`인 경우에만 비어 있을 수 있다.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
    eed93d2a26410798:
    - '규칙이 적용되는 리소스이며, 소문자 복수형으로 쓰고 필요하면 하위 리소스를 덧붙인다. 예: `[ "services", "nodes/status" ]`. 목록은 비어 있어서는 안 된다. `*`는 모든 리소스와 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.'
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
    2a5354bb556dce9c:
    - 규칙이 적용되는 동사이다. 목록은 비어 있어서는 안 된다. `*`는 모든 동사와 일치하며, 있는 경우 유일한 항목이어야 한다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
    18fa8541c50df1f8:
    - ServiceAccountSubject는 종류가 `ServiceAccount`인 주체의 세부 정보를 담는다.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
    8499ca4243fe4edd:
    - 규칙이 적용되는 ServiceAccount 오브젝트의 이름이며, `*`는 모든 이름과 일치한다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
    fe39044e14bfa0e3:
    - 규칙이 적용되는 ServiceAccount 오브젝트의 네임스페이스이다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.Subject:
    d51c7b6f00bf8070:
    - Subject는 요청 인증 시스템이 식별하는 발신자를 기준으로 요청을 매칭한다. 발신자는 사용자, 그룹, 서비스 어카운트의 세 가지 기준으로 매칭할 수 있다.
  io.k8s.api.flowcontrol.v1.Subject/group:
    b16da92d18ef75b4:
    - 사용자 그룹의 이름을 기준으로 매칭한다.
  io.k8s.api.flowcontrol.v1.Subject/kind:
    a14978d412078234:
    - 다른 필드 가운데 어느 것이 비어 있지 않은지를 나타낸다. 필수 필드이다.
  io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
    91234796a12ec137:
    - ServiceAccount 오브젝트를 기준으로 매칭한다.
  io.k8s.api.flowcontrol.v1.Subject/user:
    c2e405e49dd24806:
    - 사용자의 이름을 기준으로 매칭한다.
  io.k8s.api.flowcontrol.v1.UserSubject:
    6cc2c5dbd3f7557d:
    - UserSubject는 종류가 `User`인 주체의 세부 정보를 담는다.
  io.k8s.api.flowcontrol.v1.UserSubject/name:
    4b9ff6755c28ba07:
    - 규칙이 적용되는 사용자 이름이며, `*`는 모든 사용자 이름과 일치한다. 필수 필드이다.
  io.k8s.api.storage.v1.CSIDriver:
    bee2095c009d63ff:
    - CSIDriver는 클러스터에 배포된 컨테이너 스토리지 인터페이스(Container Storage Interface, CSI) 볼륨 드라이버를 설명한다. 쿠버네티스의 연결/분리 컨트롤러는 이 오브젝트를 읽어 연결 작업이 필요한지 알아낸다. kubelet은 이 오브젝트를 읽어 마운트할 때 파드 정보를 전달해야 하는지 알아낸다. CSIDriver 오브젝트는 네임스페이스에 속하지 않는다.
  io.k8s.api.storage.v1.CSIDriver/metadata:
    32aec74c1f235b7d:
    - '`metadata.name`은 이 오브젝트가 가리키는 CSI 드라이버의 이름이다. 이 값은 반드시 드라이버가 CSI 호출 `GetPluginName()`에서 반환하는 이름이어야 한다. 이름은 63자 이하여야 한다. 이름은 영숫자(`[a-z0-9A-Z]`)로 시작하고 끝나야 한다. 그 사이에는 대시(`-`), 점(`.`), 영숫자를 쓸 수 있다.'
  io.k8s.api.storage.v1.CSIDriver/spec:
    053ad4781a8546f3:
    - CSI 드라이버의 명세이다.
  io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
    51b853f98ff3fe95:
    - 이 CSI 볼륨 드라이버가 CSI 메서드 `ControllerPublishVolume()`을 구현하고 있어 연결 작업이 필요한지를 나타낸다. 연결 작업이 필요하면 쿠버네티스의 연결/분리 컨트롤러가 볼륨 연결 인터페이스를 호출해야 한다. 이 인터페이스는 VolumeAttachment의 상태를 확인하고 볼륨이 연결될 때까지 기다리며, 그런 다음에야 마운트가 이어진다. CSI external-attacher는 CSI 볼륨 드라이버와 협력한다. 연결 작업이 완료되면 external-attacher가 VolumeAttachment의 상태를 업데이트한다. 값이 `false`이면 연결 작업을 건너뛴다. 그렇지 않으면 연결 작업을 수행한다.
    - 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
    27cdc410c0cdabd6:
    - 기반 볼륨이 마운트 전 소유권 및 권한 변경을 지원하는지를 나타낸다. 자세한 내용은 FSGroupPolicy의 각 값을 참고한다.
    - 쿠버네티스 1.29 미만 버전에서는 이 필드를 변경할 수 없었다. 이제는 변경할 수 있다.
    - 기본값은 `ReadWriteOnceWithFSType`이며, 쿠버네티스가 소유권과 권한을 수정할지를 볼륨마다 검사하여 결정한다. 기본 정책에서 `fsGroup`은 fstype이 정의되어 있고 볼륨의 접근 모드에 `ReadWriteOnce`가 포함된 경우에만 적용된다.
  io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
    4d5b69fa00ea479c:
    - CSINode 오브젝트에 있는 이 드라이버의 할당 가능한 용량이 주기적으로 업데이트되는 간격(초)이다. 이 필드를 설정하면 주기적인 업데이트와 용량 관련 실패로 트리거되는 업데이트가 모두 활성화된다. 설정하지 않으면 주기적으로도, 용량 관련 실패가 감지될 때도 업데이트가 이루어지지 않으며, `allocatable.count`는 고정된 값으로 남는다. 이 필드의 최솟값은 10초이다.
    - '`MutableCSINodeAllocatableCount` 기능 게이트가 활성화되어 있어야 한다.'
    - 이 필드는 변경할 수 있다.
    8963151a2ef1d929:
    - CSINode 오브젝트에 있는 이 드라이버의 할당 가능한 용량이 주기적으로 업데이트되는 간격(초)이다. 이 필드를 설정하면 주기적인 업데이트와 용량 관련 실패로 트리거되는 업데이트가 모두 활성화된다. 설정하지 않으면 주기적으로도, 용량 관련 실패가 감지될 때도 업데이트가 이루어지지 않으며, `allocatable.count`는 고정된 값으로 남는다. 이 필드의 최솟값은 10초이다.
    - 베타 기능이다. `MutableCSINodeAllocatableCount` 기능 게이트가 활성화되어 있어야 한다.
    - 이 필드는 변경할 수 있다.
  io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
    bb5da0361c49dcb5:
    - '`true`이면 이 CSI 볼륨 드라이버에는 마운트 작업 중에 파드에 대한 추가 정보(podName, podUID 등)가 필요하다. `false`이면 마운트할 때 파드 정보가 전달되지 않는다. 기본값은 `false`이다.'
    - CSI 드라이버는 배포 시 이 값을 지정한다. 값이 `true`이면 kubelet은 CSI `NodePublishVolume` 호출에서 파드 정보를 VolumeContext로 전달한다. VolumeContext로 받은 정보를 파싱하고 검증하는 것은 CSI 드라이버의 책임이다.
    - '`podInfoOnMount`가 `true`이면 다음 VolumeContext가 전달된다. 이 목록은 늘어날 수 있지만, 목록의 키는 접두사를 그대로 유지한다. `csi.storage.k8s.io/pod.name`: 파드의 이름, `pod.Name`; `csi.storage.k8s.io/pod.namespace`: 파드의 네임스페이스, `pod.Namespace`; `csi.storage.k8s.io/pod.uid`: 파드의 UID, `string(pod.UID)`; `csi.storage.k8s.io/ephemeral`: CSIVolumeSource가 볼륨을 임시 인라인 볼륨으로 정의하면 값 `"true"`, 그렇지 않으면 `"false"`.'
    - '`csi.storage.k8s.io/ephemeral`은 쿠버네티스 1.16에서 도입되었다. 이 필드는 VolumeLifecycleMode의 두 값인 `Persistent`와 `Ephemeral`을 모두 지원하는 드라이버에만 필수이다. 다른 드라이버는 파드 정보를 비활성화된 상태로 두거나, 이 필드를 무시하거나, 둘 다 할 수 있다. 쿠버네티스 1.15는 이 필드를 지원하지 않는다. 따라서 그러한 클러스터에서 드라이버는 한 가지 모드만 지원할 수 있다. 어떤 모드인지는 드라이버를 배포할 때, 예를 들어 드라이버의 커맨드라인 파라미터로 정한다.'
    - 쿠버네티스 1.29 미만 버전에서는 이 필드를 변경할 수 없었다. 이제는 변경할 수 있다.
  io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
    f03ba060f600bc58:
    - '`true`이면 CSI 드라이버는 자신이 설치되지 않은 노드에 파드를 스케줄링하지 않도록 요청한다.'
    - 이 옵션을 활성화하면 스케줄러는 CSI 드라이버가 설치되지 않은 노드에 파드를 스케줄링하지 않는다. cluster-autoscaler처럼 기본 스케줄러를 내장한 다른 모든 컴포넌트도 마찬가지이다.
    - 일부 컴포넌트(cluster-autoscaler 등)는 스케줄러를 내장하고 스케줄러 플러그인을 사용하여 파드의 배치를 시뮬레이션한다. 이러한 컴포넌트는 CSINode 오브젝트에 어떤 CSI 드라이버가 등록되어 있는지를 반드시 고려해야 한다. 스케줄링 시뮬레이션 중에는 Node 오브젝트뿐만 아니라 시뮬레이션된 CSINode 오브젝트도 생성해야 한다. 그렇지 않으면, CSIDriver 오브젝트에 `preventPodSchedulingIfMissing`이 전역으로 활성화된 경우 노드의 CSI 드라이버 정보가 없기 때문에 스케줄러가 새로 생성된 노드를 모두 거부할 수 있다.
    - '`VolumeLimitScaling` 기능 게이트(알파)가 필요하다. 기본값은 `false`이다.'
  io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
    277c34335a181922:
    - '`true`이면 CSI 드라이버는 마운트된 볼륨에 변경 사항이 반영되도록 `NodePublishVolume`을 주기적으로 호출해 달라고 요청한다. 기본값은 `false`이다.'
    - '참고: 최초의 `NodePublishVolume` 호출이 성공한 뒤에 이어지는 `NodePublishVolume` 호출은 볼륨의 내용만 업데이트해야 한다. 실행 중인 컨테이너에는 새 마운트 지점이 보이지 않는다.'
  io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
    4f8c580ca346a0d0:
    - CSI 드라이버가 마운트 옵션 `-o context`를 지원하는지를 나타낸다.
    - '`true`이면 드라이버는 모든 볼륨을 각각 다른 `-o context` 옵션으로 따로 마운트할 수 있음을 보장해야 한다. 이는 블록 장치의 파일 시스템이나 독립적인 공유 볼륨을 볼륨으로 제공하는 스토리지 백엔드에서 일반적이다. 쿠버네티스는 SELinux 컨텍스트가 명시적으로 설정된 파드를 위해 `ReadWriteOncePod` 볼륨을 마운트할 때 마운트 옵션 `-o context=xyz`로 `NodeStage`와 `NodePublish`를 호출한다. 이 동작은 앞으로 볼륨의 다른 접근 모드로 확장될 수 있다. 어떤 경우에도 쿠버네티스는 볼륨이 단 하나의 SELinux 컨텍스트로만 마운트되도록 보장한다.'
    - '`false`이면 드라이버는 쿠버네티스로부터 특별한 SELinux 마운트 옵션을 받지 않는다. 이는 더 큰 공유 파일 시스템의 하위 디렉터리인 볼륨에서 일반적이다.'
    - 기본값은 `false`이다.
  io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
    07b7c4742747d1e4:
    - CSI 드라이버는 이 필드를 사용하여, 서비스 어카운트 토큰을 VolumeContext 필드 대신 NodePublishVolumeRequest의 Secrets 필드로 전달받도록 명시적으로 선택할 수 있다. CSI 명세에는 토큰과 같은 민감한 정보를 위한 전용 Secrets 필드가 있다. Secrets 필드는 자격 증명을 처리하기에 적절한 메커니즘이다. 이 방식은 민감한 토큰이 볼륨 컨텍스트의 일부로 로그에 남는다는 보안 우려를 해소한다.
    - '`true`이면 kubelet은 토큰을 Secrets 필드에만 `csi.storage.k8s.io/serviceAccount.tokens` 키로 담아 전달한다. 이를 위해서는 VolumeContext 대신 Secrets 필드에서 토큰을 읽도록 CSI 드라이버를 업데이트해야 한다.'
    - '`false`이거나 설정하지 않으면 kubelet은 토큰을 VolumeContext에 `csi.storage.k8s.io/serviceAccount.tokens` 키로 담아 전달한다. 기존 동작이며, 기존 CSI 드라이버와의 하위 호환성을 유지한다.'
    - 이 필드는 `tokenRequests`가 구성된 경우에만 설정할 수 있다. CSIDriver 명세에서 `tokenRequests` 없이 이 필드를 설정하면 API 서버가 이를 거부한다.
    - 기본적으로, 이 필드를 설정하지 않으면 토큰은 VolumeContext 필드로 전달된다.
  io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
    c14e85dfcaf7e4ca:
    - '`true`이면 CSI 볼륨 드라이버는 파드를 스케줄링할 때 스토리지 용량을 고려하도록 요청한다. 배포된 드라이버는 용량 정보가 담긴 CSIStorageCapacity 오브젝트를 생성하여 이 용량을 보고한다.'
    - 이 검사는 드라이버를 배포할 때 바로 활성화할 수 있다. 그러면 지연 바인딩을 사용하는 새 볼륨의 프로비저닝은 배포된 드라이버가 적합한 CSIStorageCapacity 오브젝트를 게시할 때까지 일시 중지된다.
    - 또는 드라이버를 배포할 때 이 필드를 설정하지 않거나 `false`로 두었다가, 스토리지 용량 정보가 게시된 뒤에 변경할 수 있다.
    - 쿠버네티스 1.22 이하 버전에서는 이 필드를 변경할 수 없었다. 이제는 변경할 수 있다.
  io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
    cb6074141d6e6463:
    - 'CSI 드라이버의 인증에 필요한 서비스 어카운트 토큰이다. 드라이버가 볼륨을 마운트하는 파드의 토큰이다. CSI `NodePublishVolume` 호출에서 kubelet은 이 토큰을 VolumeContext로 전달한다. 드라이버는 다음 VolumeContext를 파싱하고 검증해야 한다:'
    - '참고: 각 TokenRequest의 대상(audience)은 서로 달라야 하며, 빈 문자열인 토큰은 최대 하나이다. 이전 토큰이 만료된 뒤 새 토큰을 받으려면 `requiresRepublish`를 사용할 수 있으며, 이 필드는 `NodePublishVolume`을 주기적으로 트리거한다.'
  io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
    73072293f733ecfb:
    - 이 CSI 볼륨 드라이버가 지원하는 볼륨의 종류이다. 목록이 비어 있으면 기본값은 `Persistent`이다. 이 사용 방식은 CSI 명세에 정의되어 있으며, 쿠버네티스는 일반적인 PV와 PVC로 이를 구현한다.
    - 다른 모드는 `Ephemeral`이다. 이 모드에서는 파드 명세가 CSIVolumeSource를 사용하여 볼륨을 인라인으로 정의하며, 각 볼륨의 라이프사이클은 파드의 라이프사이클에 묶인다. 드라이버는 이러한 볼륨에 대해 `NodePublishVolume` 호출만 받으므로 이 모드를 인식해야 한다.
    - '드라이버는 한 가지 모드 또는 여러 모드를 지원할 수 있다. 앞으로 모드가 더 추가될 수 있다. 이 모드의 구현에 대한 자세한 정보: [임시 로컬 볼륨](https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html)'
    - 이 필드는 베타이다. 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1.CSINode:
    a17a716375ffeea7:
    - CSINode는 노드에 설치된 모든 CSI 드라이버에 대한 정보를 담는다. CSI 드라이버가 CSINode 오브젝트를 직접 생성할 필요는 없다. 드라이버가 사이드카 컨테이너 node-driver-registrar를 사용하면 kubelet이 그 CSI 드라이버에 대한 CSINode 오브젝트를 자동으로 채운다. 이는 kubelet 플러그인 등록의 일부이다. CSINode의 이름은 해당 노드의 이름과 같다. 오브젝트가 없다는 것은 노드에서 사용할 수 있는 CSI 드라이버가 없거나 kubelet이 이 오브젝트를 생성하지 않는 이전 버전이라는 두 가지 중 하나를 의미한다. CSINode에는 해당 Node 오브젝트를 가리키는 OwnerReference가 있다.
  io.k8s.api.storage.v1.CSINode/metadata:
    db190f9b80441911:
    - '`metadata.name`은 쿠버네티스 노드의 이름이어야 한다.'
  io.k8s.api.storage.v1.CSINode/spec:
    e191156f2e6da3eb:
    - CSINode의 명세이다.
  io.k8s.api.storage.v1.CSINodeDriver:
    0f9899c1e6896e31:
    - 노드에 설치된 CSI 드라이버 하나의 명세에 대한 정보이다.
  io.k8s.api.storage.v1.CSINodeDriver/allocatable:
    f7da6fb0e3199912:
    - 노드에서 스케줄링에 사용할 수 있는 볼륨 리소스이다. 이 필드는 베타이다.
  io.k8s.api.storage.v1.CSINodeDriver/name:
    8af5c8f242c87ad6:
    - 이 오브젝트가 가리키는 CSI 드라이버의 이름이다. 이 값은 반드시 드라이버가 CSI 호출 `GetPluginName()`에서 반환하는 이름이어야 한다.
  io.k8s.api.storage.v1.CSINodeDriver/nodeID:
    2f9a934b5cf7fdd0:
    - 드라이버 관점에서 본 노드의 ID이다. 이 필드를 사용하면 쿠버네티스는 노드를 다른 이름으로 부르는 스토리지 시스템과 통신할 수 있다. 예를 들어 쿠버네티스가 `node1`이라고 부르는 노드를 스토리지 시스템은 `nodeA`라고 부를 수 있다. 쿠버네티스가 특정 노드에 볼륨을 연결하라고 스토리지 시스템에 지시할 때, 스토리지 시스템이 이해하는 이 필드의 ID를 사용할 수 있다. 이 예에서는 `node1` 대신 `nodeA`를 사용한다. 필수 필드이다.
  io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
    38b55cd3fc8d329c:
    - '드라이버가 지원하는 토폴로지 키이다. 클러스터에서 초기화되는 동안 드라이버는 자신이 이해하는 토폴로지 키(예: `company.com/zone`, `company.com/region`)를 제공한다. 노드에서 초기화되는 동안 드라이버는 같은 토폴로지 키를 값과 함께 제공한다. kubelet은 이 키를 자신의 Node 오브젝트에 레이블로 노출한다. 쿠버네티스는 토폴로지를 고려한 프로비저닝에 이 목록을 사용하여, Node 오브젝트에서 어떤 레이블을 가져와 드라이버에 다시 전달할지 알 수 있다. 노드마다 서로 다른 토폴로지 키를 사용할 수 있다. 드라이버가 토폴로지를 지원하지 않으면 목록이 비어 있을 수 있다.'
  io.k8s.api.storage.v1.CSINodeSpec:
    456c7944330350f8:
    - 노드에 설치된 각 CSI 드라이버의 명세에 대한 정보이다.
  io.k8s.api.storage.v1.CSINodeSpec/drivers:
    531f7e2e96a35a07:
    - 노드에 존재하는 모든 CSI 드라이버에 대한 정보이다. 목록에 있는 드라이버가 모두 제거되면 목록이 비게 될 수 있다.
  io.k8s.api.storage.v1.CSIStorageCapacity:
    efefab0cbe26dd23:
    - CSIStorageCapacity는 CSI `GetCapacity` 호출 한 번의 결과를 저장한다. CSIStorageCapacity는 주어진 StorageClass에 대해 특정 토폴로지 세그먼트에서 사용할 수 있는 용량을 나타낸다. 이 정보는 새 PersistentVolume을 어디에 인스턴스화할지 결정하는 데 사용할 수 있다.
    - '예를 들어 이러한 오브젝트는 다음을 표현할 수 있다:'
    - '`topology.kubernetes.io/zone=us-east1`에서 StorageClass `standard`에 사용할 수 있는 용량은 `1234 GiB`이다.'
    - '`kubernetes.io/hostname=knode-abc123`에서 StorageClass `localssd`에 사용할 수 있는 용량은 `10 GiB`이다.'
    - '다음 세 가지 경우는 각각 특정 조합에 사용할 수 있는 용량이 없음을 의미한다:'
    - 토폴로지와 스토리지클래스 이름이 적합한 오브젝트가 존재하지 않는다.
    - 그러한 오브젝트가 존재하지만 용량이 설정되어 있지 않다.
    - 그러한 오브젝트가 존재하지만 용량이 0이다.
    - 어느 방식이 더 적합한지는 이러한 오브젝트를 만드는 쪽이 결정한다.
    - CSI 드라이버가 `CSIDriverSpec.storageCapacity`로 용량 인식 스케줄링을 명시적으로 선택하면 kube-scheduler가 이러한 오브젝트를 사용한다. 적합하지 않은 노드를 걸러 내기 위해 스케줄러는 `maximumVolumeSize`를 보류 중인 볼륨의 요청 크기와 비교한다. `maximumVolumeSize`가 설정되어 있지 않으면 스케줄러는 대신 `capacity`와 비교하는데, 이는 덜 정밀하다. `capacity`도 설정되어 있지 않으면 스케줄러는 용량이 부족하다고 가정하고 다른 노드를 시도한다.
  io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
    33446ac2845a3ce0:
    - CSI 드라이버가 GetCapacityRequest에 대한 GetCapacityResponse에서 보고한 값이다. 그 요청의 토폴로지와 파라미터는 앞의 필드와 일치한다.
    - 현재의 의미(CSI 명세 1.2)는 볼륨을 프로비저닝할 수 있는 스토리지에서 사용 가능한 용량(바이트)이다. 이 필드가 설정되어 있지 않으면 현재 이 정보가 없다는 뜻이다.
  io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
    b4f1936112685acb:
    - CSI 드라이버가 GetCapacityRequest에 대한 GetCapacityResponse에서 보고한 값이다. 그 요청의 토폴로지와 파라미터는 앞의 필드와 일치한다.
    - CSI 명세 1.4.0부터 이 값의 의미는 GetCapacityRequest에서와 같은 파라미터로 볼륨을 생성할 때 `CreateVolumeRequest.capacity_range.required_bytes` 필드에 쓸 수 있는 가장 큰 크기이다. 쿠버네티스 API에서 이에 해당하는 값은 볼륨 클레임의 `ResourceRequirements.Requests`이다.
  io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
    3833e9b05e77dfd5:
    - '이름에 특별한 의미는 없지만 DNS 서브도메인이어야 한다(점을 쓸 수 있으며, 최대 253자). 클러스터에 있는 다른 CSI 드라이버와 충돌하지 않도록 다음 중 하나를 권장한다: `csisc-<uuid>`, 생성된 이름, CSI 드라이버의 고유한 이름으로 끝나는 역방향 도메인 이름.'
    - 오브젝트는 네임스페이스에 속한다.
  io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
    1a6504cb32f5e47a:
    - 용량이 보고된 스토리지에 접근할 수 있는 노드를 정의한다. 이 필드가 설정되어 있지 않으면 클러스터의 어떤 노드도 스토리지에 접근할 수 없다. 비어 있으면 모든 노드가 스토리지에 접근할 수 있다. 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
    e87df38b99225a03:
    - 보고된 용량이 적용되는 StorageClass의 이름이다. 요구 사항은 StorageClass 오브젝트의 이름에 대한 것과 같아서, DNS 서브도메인이어야 하며 비어 있어서는 안 된다. 해당 StorageClass 오브젝트가 사라지면 CSIStorageCapacity 오브젝트는 쓸모가 없어지며, 이를 생성한 주체가 제거해야 한다. 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1.StorageClass:
    c049948c8fcaa78f:
    - StorageClass는 PersistentVolume을 동적으로 프로비저닝할 수 있는 스토리지 클래스의 파라미터를 설명한다.
    - StorageClass 오브젝트는 네임스페이스에 속하지 않는다. etcd가 스토리지클래스를 저장하는 데 쓰는 이름은 `metadata.name`에 있다.
  io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
    b40f4cbdbf781542:
    - 스토리지클래스가 볼륨의 확장을 허용하는지를 나타낸다.
  io.k8s.api.storage.v1.StorageClass/allowedTopologies:
    e2c0410a8e87bea7:
    - 볼륨을 동적으로 프로비저닝할 수 있는 노드 토폴로지를 제한한다. 각 볼륨 플러그인은 자신이 지원하는 토폴로지 명세를 정의한다. TopologySelectorTerm의 목록이 비어 있으면 토폴로지가 제한되지 않는다. `VolumeScheduling` 기능이 활성화된 서버만 이 필드를 적용한다.
  io.k8s.api.storage.v1.StorageClass/mountOptions:
    8440bd946c9f6c56:
    - '이 스토리지클래스로 동적으로 프로비저닝되는 PersistentVolume의 `mountOptions`이다(예: `["ro", "soft"]`). 이 옵션은 검증되지 않으며, 그중 하나라도 유효하지 않으면 PV의 마운트가 실패한다.'
  io.k8s.api.storage.v1.StorageClass/parameters:
    bea29c5685474155:
    - 이 스토리지클래스의 볼륨을 생성하는 프로비저너의 파라미터이다.
  io.k8s.api.storage.v1.StorageClass/provisioner:
    b0806647c2ef12fb:
    - 프로비저너의 타입이다.
  io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
    8caa04a00671281b:
    - 이 스토리지클래스로 동적으로 프로비저닝되는 PersistentVolume의 `reclaimPolicy`이다. 기본값은 `Delete`이다.
    - 볼륨이 클레임에서 해제되면 쿠버네티스에서 삭제된다. 볼륨 플러그인이 삭제를 지원해야 한다.
    - 볼륨이 클레임에서 해제되면 재활용되어, 바인딩되지 않은 PersistentVolume의 풀로 돌아간다. 볼륨 플러그인이 재활용을 지원해야 한다.
    - 관리자가 수동으로 반환할 수 있도록 볼륨이 현재 단계(`Released`)에 남는다. 기본 정책은 `Retain`이다.
  io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
    f1716aa2739c14f2:
    - PersistentVolumeClaim을 프로비저닝하고 바인딩하는 방법이다. 이 필드를 설정하지 않으면 `Immediate`가 사용된다. `VolumeScheduling` 기능이 활성화된 서버만 이 필드를 적용한다.
    - PersistentVolumeClaim을 즉시 프로비저닝하고 바인딩한다. 기본 모드이다.
    - PersistentVolumeClaim을 참조하는 첫 번째 파드가 생성된 뒤에만 PersistentVolumeClaim을 프로비저닝하고 바인딩한다. 볼륨의 프로비저닝과 바인딩은 파드 스케줄링 중에 이루어진다.
  io.k8s.api.storage.v1.StorageClassList:
    9017babd8264c064:
    - StorageClassList는 스토리지클래스의 컬렉션이다.
  io.k8s.api.storage.v1.TokenRequest:
    e4043d11ac2b4148:
    - 서비스 어카운트 토큰의 파라미터이다.
  io.k8s.api.storage.v1.TokenRequest/audience:
    1857ecf636665426:
    - TokenRequestSpec의 토큰을 받을 대상(audience)이다. 기본값은 kube-apiserver의 대상이다.
  io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
    5fd586e0cff86a93:
    - TokenRequestSpec의 토큰이 유효한 시간(초)이다. 기본값은 TokenRequestSpec에 있는 `expirationSeconds`의 기본값과 같다.
  io.k8s.api.storage.v1.VolumeAttachment:
    c1fd28cc7acae679:
    - VolumeAttachment는 지정된 볼륨을 지정된 노드에 연결하거나 그 노드에서 분리하려는 의도를 담는다.
    - VolumeAttachment 오브젝트는 네임스페이스에 속하지 않는다.
  io.k8s.api.storage.v1.VolumeAttachment/spec:
    dfd2e0916a14c0e0:
    - 볼륨을 연결하거나 분리할 때 의도한 동작의 명세이다. 쿠버네티스 시스템이 설정한다.
  io.k8s.api.storage.v1.VolumeAttachment/status:
    e1e2cbecdae48684:
    - VolumeAttachment 요청의 상태이다. 연결 또는 분리 작업을 완료하는 엔터티, 즉 external-attacher가 설정한다.
  io.k8s.api.storage.v1.VolumeAttachmentSource:
    9d0662af9eba43fe:
    - 연결할 볼륨이다. 현재는 PersistentVolume만 external-attacher로 연결할 수 있다. 앞으로는 파드의 인라인 볼륨도 허용될 수 있다. 필드 가운데 정확히 하나만 설정할 수 있다.
  io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
    9348fb8876b625c9:
    - 파드의 인라인 VolumeSource가 정의하는 PersistentVolume을 연결하는 데 필요한 모든 정보이다. 이 정보는 이 VolumeSource의 필드를 PersistentVolumeSpec으로 변환한 것으로 이루어진다. 이 필드는 `CSIMigration` 기능을 위해서만 채워진다. 이 필드는 베타이다. `CSIMigration` 기능이 활성화된 서버만 이 필드를 적용한다.
  io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
    78079255beee2ef6:
    - 연결할 PersistentVolume의 이름이다.
  io.k8s.api.storage.v1.VolumeAttachmentSpec:
    aa988f5b5c10f3ec:
    - VolumeAttachment 요청의 명세이다.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
    4846a8dae1ec495f:
    - 이 요청을 반드시 처리해야 하는 볼륨 드라이버의 이름이며, `GetPluginName()`이 반환하는 이름이다.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
    edcb32e61cbcda88:
    - 볼륨을 연결할 노드이다.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
    a5c070a3221ecc77:
    - 연결할 볼륨이다.
  io.k8s.api.storage.v1.VolumeAttachmentStatus:
    b7e2af069ea839fa:
    - VolumeAttachment 요청의 상태이다.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
    364a06ade450a6ae:
    - 연결 작업 중에 오류가 발생한 경우, 가장 최근의 오류이다. 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
    cc8c0671c85486ec:
    - 볼륨이 성공적으로 연결되었는지를 나타낸다. 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
    b0162f28f347ab12:
    - 연결 작업이 성공하면서 정보를 반환한 경우, 그 정보이다. 이 정보는 이후의 `WaitForAttach` 또는 `Mount` 호출에 전달해야 한다. 연결 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
    ae1c779555e62fc7:
    - 분리 작업 중에 오류가 발생한 경우, 가장 최근의 오류이다. 분리 작업을 완료하는 엔터티, 즉 external-attacher 외에는 이 필드를 설정해서는 안 된다.
  io.k8s.api.storage.v1.VolumeAttributesClass:
    5ce0f8c87d667d36:
    - VolumeAttributesClass는 CSI 드라이버가 정의하는, 변경 가능한 볼륨 속성을 지정한다. 이 클래스는 PersistentVolumeClaim을 동적으로 프로비저닝할 때 지정할 수 있다. 프로비저닝한 뒤에는 PersistentVolumeClaim 명세에서 변경할 수 있다.
  io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
    54cc09f3394d0493:
    - CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
    4f229fcd40a0ea28:
    - CSI 드라이버가 정의하는 볼륨 속성이다. 쿠버네티스는 이 속성의 값을 해석하지 않고(opaque) CSI 드라이버에 직접 전달한다. 드라이버 뒤에 있는 스토리지 제공자는 이미 존재하는 볼륨에 대해 이러한 속성의 변경을 지원한다. 그러나 `parameters` 필드 자체는 변경할 수 없다. 볼륨의 업데이트를 시작하려면 새 파라미터로 새 VolumeAttributesClass를 생성한다. 그런 다음 새 VolumeAttributesClass를 참조하도록 PersistentVolumeClaim을 업데이트한다.
    - 이 필드는 필수이며 키/값 쌍을 적어도 하나 담아야 한다. 키는 비어 있을 수 없다. 파라미터는 최대 512개까지 둘 수 있으며, 누적 크기는 최대 256K이다. CSI 드라이버가 유효하지 않은 파라미터를 거부하면 대상 PersistentVolumeClaim은 `modifyVolumeStatus` 필드에서 `Infeasible` 상태로 설정된다.
  io.k8s.api.storage.v1.VolumeError:
    c7abd866cb216ab8:
    - 볼륨 작업 중에 발생한 오류이다.
  io.k8s.api.storage.v1.VolumeError/errorCode:
    a1e76e63ed3ed08b:
    - 연결 또는 분리 작업 중에 발생한 오류를 나타내는 숫자 gRPC 코드이다.
    - 이 필드에는 `MutableCSINodeAllocatableCount` 기능 게이트가 필요하다. 이 게이트가 활성화된 경우에만 필드를 설정할 수 있다.
    fe2bf5a334b2628b:
    - 연결 또는 분리 작업 중에 발생한 오류를 나타내는 숫자 gRPC 코드이다.
    - 이 필드는 선택 사항이다. 이 필드는 베타이다. 이 필드에는 `MutableCSINodeAllocatableCount` 기능 게이트가 필요하다. 이 게이트가 활성화된 경우에만 필드를 설정할 수 있다.
  io.k8s.api.storage.v1.VolumeError/message:
    c91c120517acd470:
    - 연결 또는 분리 작업 중에 발생한 오류이다. 이 문자열은 로그에 기록될 수 있다. 그러므로 민감한 정보를 포함해서는 안 된다.
  io.k8s.api.storage.v1.VolumeError/time:
    38ff356cc395a548:
    - 오류가 발생한 시각이다.
  io.k8s.api.storage.v1.VolumeNodeResources:
    29df4385d353ae70:
    - 볼륨 스케줄링에 적용되는 리소스 한도의 집합이다.
  io.k8s.api.storage.v1.VolumeNodeResources/count:
    d53255ca3848dae7:
    - 한 노드에서 사용할 수 있는, CSI 드라이버의 고유한 볼륨의 최대 개수이다. 볼륨이 노드에 연결되고 그 노드에 마운트까지 되더라도 두 번이 아니라 한 번 사용한 것으로 센다. 같은 노드의 여러 파드가 하나의 고유한 볼륨을 공유하는 경우에도 같은 규칙이 적용된다. 이 필드를 지정하지 않으면 이 노드에서 지원되는 볼륨의 수에 제한이 없다.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass:
    5ce0f8c87d667d36:
    - VolumeAttributesClass는 CSI 드라이버가 정의하는, 변경 가능한 볼륨 속성을 지정한다. 이 클래스는 PersistentVolumeClaim을 동적으로 프로비저닝할 때 지정할 수 있다. 프로비저닝한 뒤에는 PersistentVolumeClaim 명세에서 변경할 수 있다.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass/driverName:
    54cc09f3394d0493:
    - CSI 드라이버의 이름이다. 이 필드는 변경할 수 없다.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass/parameters:
    4f229fcd40a0ea28:
    - CSI 드라이버가 정의하는 볼륨 속성이다. 쿠버네티스는 이 속성의 값을 해석하지 않고(opaque) CSI 드라이버에 직접 전달한다. 드라이버 뒤에 있는 스토리지 제공자는 이미 존재하는 볼륨에 대해 이러한 속성의 변경을 지원한다. 그러나 `parameters` 필드 자체는 변경할 수 없다. 볼륨의 업데이트를 시작하려면 새 파라미터로 새 VolumeAttributesClass를 생성한다. 그런 다음 새 VolumeAttributesClass를 참조하도록 PersistentVolumeClaim을 업데이트한다.
    - 이 필드는 필수이며 키/값 쌍을 적어도 하나 담아야 한다. 키는 비어 있을 수 없다. 파라미터는 최대 512개까지 둘 수 있으며, 누적 크기는 최대 256K이다. CSI 드라이버가 유효하지 않은 파라미터를 거부하면 대상 PersistentVolumeClaim은 `modifyVolumeStatus` 필드에서 `Infeasible` 상태로 설정된다.
  io.k8s.apimachinery.pkg.api.resource.Quantity:
    bd31f84f3c084fac:
    - Quantity는 고정 소수점으로 표현한 수이다. Quantity는 JSON과 YAML에서 편리하게 마샬링하고 언마샬링할 수 있으며, 접근자 `String()`과 `AsInt64()`가 있다.
    - '이 값은 다음 형식으로 직렬화된다:'
    - 세 가지 지수 형식 가운데 어느 것을 쓰더라도 수량의 크기는 최대 2^63-1이며, 소수점 아래 자릿수는 최대 3자리이다. 이보다 큰 수는 최댓값으로 제한되고, 이보다 정밀한 수는 올림된다. 예를 들어 `0.1m`은 `1m`으로 올림된다. 더 크거나 작은 수량이 필요하면 이러한 한도는 앞으로 확장될 수 있다.
    - 문자열에서 파싱된 Quantity는 접미사의 타입을 유지하며, 직렬화될 때 그 타입을 다시 사용한다.
    - 'Quantity는 직렬화되기 전에 정규 형식으로 변환된다. 지수나 접미사를 올리거나 내리고, 그에 맞추어 가수를 줄이거나 늘린다. 결과의 속성은 다음과 같다:'
    - 정밀도가 손실되지 않는다.
    - 소수부가 없다.
    - 지수나 접미사는 가능한 한 큰 값이다.
    - 부호는 음수에만 쓴다.
    - '예시:'
    - '`1.5`는 `1500m`으로 직렬화된다.'
    - '`1.5Gi`는 `1536Mi`로 직렬화된다.'
    - 내부적으로 이 수는 절대 부동 소수점 수로 표현되지 않는다. 이 타입의 목적이 여기에 있다.
    - 정규 형식이 아닌 값도 형식이 올바르면 파싱되지만, 다시 쓸 때는 정규 형식으로 쓴다. 그러므로 항상 정규 형식을 사용하거나, 값을 텍스트로 비교(diff)하지 않도록 한다.
    - 이 형식은 특별한 처리 코드 없이는 이러한 수를 사용하기 어렵게 하려는 것이다. 그렇게 하면 다른 구현에서도 고정 소수점 연산을 사용하리라고 기대한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
    438c62981b12e3d6:
    - APIGroup은 그룹의 이름, 지원되는 버전, 선호 버전을 담는다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
    5ecf521ee8da38ea:
    - 그룹의 이름이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
    6987ac49121a8085:
    - API 서버가 선호하는 버전이며, 스토리지 버전일 가능성이 높다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
    b39f15d5b4270ee5:
    - 클라이언트 CIDR를 이 그룹을 제공하는 서버 주소에 대응시키는 맵이다. 클라이언트가 네트워크 측면에서 가장 효율적으로 서버에 도달하도록 돕는다. 클라이언트는 자신과 일치하는 CIDR의 서버 주소를 사용할 수 있다. 여러 개가 일치하면 가장 길게 일치하는 CIDR를 사용해야 한다. 서버는 클라이언트와 일치할 수 있다고 판단한 CIDR만 반환한다. 예를 들어 마스터는 클라이언트가 내부 IP로 서버에 접근한 경우에만 내부 IP CIDR를 반환한다. 서버는 X-Forwarded-For 헤더, X-Real-Ip 헤더, `request.RemoteAddr` 순서로 클라이언트 IP를 확인한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
    c20dc5127c8de306:
    - 이 그룹에서 지원되는 버전이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
    8187fdf70c7d3652:
    - APIGroupList는 클라이언트가 /apis에서 API를 탐색할 수 있게 하는 APIGroup의 목록이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
    3bf34712dc7d204a:
    - APIGroup의 목록이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
    4d46d86436ed5679:
    - APIResource는 리소스의 이름과 네임스페이스 소속 여부를 지정한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
    e04b7253215967b0:
    - '이 리소스가 속한 리소스 범주의 목록이다(예: `all`).'
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
    199418fd3dd4de50:
    - '리소스의 선호 그룹이다. 비어 있으면 이 리소스를 담은 목록의 그룹을 뜻한다. 하위 리소스(예: Scale)에서는 값이 다를 수 있다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
    96fbec7c58b28a5f:
    - '리소스의 종류(kind)이다(예: 리소스 `foo`의 종류는 `Foo`).'
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
    6cf62be1890524c9:
    - 리소스의 복수형 이름이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
    f26a1715aeff4237:
    - 리소스가 네임스페이스에 속하는지를 나타낸다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
    878812a2c75f8f90:
    - 리소스에 권장되는 짧은 이름의 목록이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
    53ef70b8eb5d2c98:
    - 리소스의 단수형 이름이다. 이를 통해 클라이언트는 복수형과 단수형을 해석 없이 다룰 수 있다. 항목 하나의 상태를 보고할 때는 `singularName`이 더 적절하며, kubectl CLI에서는 단수형과 복수형을 모두 쓸 수 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
    7466fcde4f40aa6e:
    - 스토리지 버전, 즉 이 리소스를 데이터 저장소에 쓸 때 변환되는 버전의 해시 값이다. 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 다루어야 한다. 값이 같은지 비교하는 것만 유효하다. 알파 기능이며, 앞으로 변경되거나 제거될 수 있다. API 서버는 `StorageVersionHash` 기능 게이트가 활성화된 경우에만 이 필드를 채운다. 이 필드는 승격된 뒤에도 선택 사항으로 남는다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
    7345e38f907791c9:
    - 지원되는 쿠버네티스 동사의 목록이다(`get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection`, `proxy` 포함).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
    47924f5525880434:
    - '리소스의 선호 버전이다. 비어 있으면 이 리소스를 담은 목록의 버전을 뜻한다. 하위 리소스에서는 값이 다를 수 있다(예: 주 리소스 그룹의 v1beta1 버전 안에 있는 v1).'
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
    f0a4181a47799a85:
    - APIResourceList는 APIResource의 목록이며, 특정 그룹과 버전에서 지원되는 리소스의 이름과 네임스페이스 소속 여부를 알린다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
    075bc9d114b54bf5:
    - 이 APIResourceList가 대상으로 하는 그룹과 버전이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
    c7b2d4aa5d940e26:
    - 리소스의 이름과 네임스페이스 소속 여부를 담는다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
    1ca3074ac7147278:
    - APIVersions는 클라이언트가 레거시 v1 API의 루트 경로인 /api에서 API를 탐색할 수 있도록 사용 가능한 버전을 나열한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/serverAddressByClientCIDRs:
    b39f15d5b4270ee5:
    - 클라이언트 CIDR를 이 그룹을 제공하는 서버 주소에 대응시키는 맵이다. 클라이언트가 네트워크 측면에서 가장 효율적으로 서버에 도달하도록 돕는다. 클라이언트는 자신과 일치하는 CIDR의 서버 주소를 사용할 수 있다. 여러 개가 일치하면 가장 길게 일치하는 CIDR를 사용해야 한다. 서버는 클라이언트와 일치할 수 있다고 판단한 CIDR만 반환한다. 예를 들어 마스터는 클라이언트가 내부 IP로 서버에 접근한 경우에만 내부 IP CIDR를 반환한다. 서버는 X-Forwarded-For 헤더, X-Real-Ip 헤더, `request.RemoteAddr` 순서로 클라이언트 IP를 확인한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
    1958c65613dd1046:
    - 사용 가능한 API 버전이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
    24c14eca7b26734e:
    - DeleteOptions는 API 오브젝트를 삭제할 때 제공할 수 있는 옵션이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
    df9bcd99f9730736:
    - '이 오브젝트 표현이 따르는 스키마의 버전이다. 서버는 인식하는 스키마를 최신 내부 형식으로 변환해야 하며, 인식하지 못하는 값을 거부할 수 있다. 자세한 정보: [API 규약: 리소스](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources)'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
    6296d2c880077a1c:
    - '지정하면 수정 사항이 저장되지 않는다. 유효하지 않거나 인식할 수 없는 값을 지정하면 오류 응답이 반환되고, 요청은 더 이상 처리되지 않는다. 허용 값:'
    - '`All`: 드라이 런의 모든 단계를 처리한다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
    1e3867249043f08d:
    - 오브젝트를 삭제하기까지의 시간(초)이다. 값은 음이 아닌 정수여야 한다. 값 0은 오브젝트를 즉시 삭제함을 의미한다. 값을 지정하지 않으면 기본 유예 기간이 적용되며, 오브젝트에 유예 기간이 있으면 그 값이, 없으면 해당 타입의 값이 쓰인다.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
    da954f0d17ee95c8:
    - '`true`이면, 정상적인 삭제가 오브젝트 손상 오류로 실패할 때 리소스를 안전하지 않은 방식으로 삭제한다. 다음 이유 가운데 하나로 기반 스토리지에서 리소스를 성공적으로 가져올 수 없으면 그 리소스는 손상된 것이다: (a) 예를 들어 복호화에 실패하여 리소스의 데이터를 변환할 수 없다. (b) 오브젝트로 디코딩할 수 없다. 참고: 안전하지 않은 삭제는 파이널라이저의 제약을 무시하고, 전제 조건을 확인하지 않으며, 스토리지에서 오브젝트를 제거한다. 경고: 안전하지 않은 방식으로 삭제된 리소스와 관련된 워크로드가 정상적인 삭제 과정에 의존하는 경우 클러스터가 망가질 수 있다. 어떤 결과가 생기는지 정말로 알고 있는 경우가 아니라면 이 옵션을 사용해서는 안 된다. 기본값은 `false`이며, 활성화하려면 사용자가 명시적으로 선택해야 한다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
    8d40f71b6f06064f:
    - '이 오브젝트가 나타내는 REST 리소스이며, CamelCase로 쓴다. 서버는 클라이언트가 요청을 제출하는 엔드포인트에서 이 값을 추론할 수 있다. 업데이트할 수 없다. 자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
    96126d4c218017ab:
    - '사용 중단: 대신 `propagationPolicy`를 사용한다. 이 필드는 1.7 버전에서 사용 중단된다. 종속 오브젝트를 고아로 남길지를 나타낸다. `true`이면 오브젝트의 파이널라이저 목록에 `orphan` 파이널라이저가 추가된다. `false`이면 그 목록에서 제거된다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
    a3645c9c924208f9:
    - 삭제를 수행하기 전에 충족해야 하는 조건이다. 조건을 충족할 수 없으면 서버는 409 Conflict 상태를 반환한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
    c762b2e755acc840:
    - '가비지 컬렉션의 수행 여부와 방법을 나타낸다. 기본 정책은 `metadata.finalizers`에 이미 설정된 파이널라이저와 리소스의 기본 정책에 따라 달라진다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다. 허용 값: `Orphan`: 종속 오브젝트를 고아로 남긴다. `Background`: 가비지 컬렉터가 종속 오브젝트를 백그라운드에서 삭제한다. `Foreground`: 삭제가 캐스케이딩 방식으로 이루어지며, 모든 종속 오브젝트가 포그라운드에서 삭제된다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
    a43eabc58c79f418:
    - FieldSelectorRequirement는 키, 값, 그리고 키와 값의 관계를 나타내는 연산자로 이루어진 셀렉터이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
    a09d678f7dd15803:
    - 요구 사항이 적용되는 필드 셀렉터 키이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
    9eeaf0105605196d:
    - 키가 값의 집합과 어떤 관계인지를 나타낸다. 유효한 연산자는 `In`, `NotIn`, `Exists`, `DoesNotExist`이다. 연산자 목록은 앞으로 늘어날 수 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
    ac32a4058932ddd8:
    - 문자열 값의 배열이다. 연산자가 `In`이나 `NotIn`이면 배열은 비어 있지 않아야 한다. `Exists`나 `DoesNotExist`이면 비어 있어야 한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
    1fc697b1b8e44ab9:
    - FieldsV1은 필드의 집합을 JSON 형식으로, 트라이(trie)와 같은 자료 구조에 저장한다.
    - '각 키는 `.`이거나 문자열이다. 키 `.`은 필드 자체를 나타내며 항상 빈 집합에 매핑된다. 문자열은 하위 필드나 항목을 나타내며 다음 네 가지 형식 가운데 하나로 쓴다: `f:<name>`: 구조체의 필드 또는 맵의 키이며, `<name>`은 그 이름이다. `v:<value>`: 목록의 항목이며, `<value>`는 그 정확한 값을 JSON 형식으로 나타낸 것이다. `i:<index>`: 목록의 항목이며, `<index>`는 그 위치이다. `k:<keys>`: 목록의 항목이며, `<keys>`는 그 항목의 키 필드를 고유한 값에 대응시키는 맵이다. 키의 값이 빈 Fields 값이면 그 키가 나타내는 필드는 집합에 속한다.'
    - 정확한 형식은 `sigs.k8s.io/structured-merge-diff`에서 정의한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
    84c2eb01c2fc4c71:
    - GroupResource는 그룹과 리소스를 지정하지만 버전을 강제하지 않는다. 조회 단계에서 일부만 유효한 타입 없이 개념을 식별하는 데 유용하다.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
    7daf2f830dd3c219:
    - GroupVersion은 한 버전의 `group/version` 문자열과 `version` 문자열을 담는다. 확장할 수 있도록 구조체로 되어 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
    41e2c178d026cd09:
    - '`group/version` 형식의 API 그룹과 버전이다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
    44ef695bd3a99383:
    - '`version` 형식의 버전이다. 클라이언트가 GroupVersion을 분리하는 수고를 덜어 준다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
    50391cd9731323f7:
    - ListMeta는 목록과 여러 상태 오브젝트 같은 합성 리소스에 있어야 하는 메타데이터이다. 리소스에는 ObjectMeta나 ListMeta가 있을 수 있지만, 둘 다 있을 수는 없다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
    2fc3fbba62ebceb9:
    - 클라이언트가 이 목록의 항목을 더 요청하는 데 사용할 수 있는 토큰이다. 사용자가 반환되는 항목의 수를 제한한 경우에 설정될 수 있으며, 이때 서버에 데이터가 더 있음을 나타낸다. 클라이언트가 해석할 수 없는 값(opaque)이다. 이 목록을 반환한 엔드포인트에 이 값을 넣어 다시 요청하면 다음 오브젝트 집합을 가져올 수 있다. 서버의 구성이 변경되거나 몇 분 이상 지난 뒤에는 일관된 목록을 이어서 가져오지 못할 수도 있다. 이 토큰을 사용한 요청에 대한 응답에서 `resourceVersion`의 값은, 토큰이 오류 메시지에서 나온 경우가 아니라면 첫 번째 응답에서와 같다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
    6d2c8f865cb8c339:
    - '이 목록 응답에 포함되지 않은 이후 항목의 수이다. 다음 두 가지 경우에 이 필드는 설정되지 않은 채로 남고 직렬화된 목록에서 생략된다: (a) 목록에 대한 요청에 레이블 셀렉터나 필드 셀렉터가 있었다. 이때는 남은 항목의 수를 알 수 없다. (b) 목록이 청크로 나뉘지 않았거나 마지막 청크이므로 목록이 완전하다. 이때는 남은 항목이 없다. v1.15 미만의 서버는 이 필드를 설정하지 않은 채로 둔다. 이 필드는 컬렉션의 크기를 추정하는 용도로만 쓰도록 만들어졌다. 클라이언트는 이 필드가 설정되거나 정확하리라고 기대해서는 안 된다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
    e19adbcba7c11483:
    - '서버에서 이 오브젝트의 내부 버전을 식별하는 문자열이다. 클라이언트는 이 값을 사용하여 오브젝트가 언제 변경되었는지 판단할 수 있다. 클라이언트는 이 값을 해석하지 말고(opaque), 수정하지 않은 채 서버에 다시 전달해야 한다. 시스템이 설정한다. 읽기 전용이다. 자세한 정보: [API 규약: 동시성 제어와 일관성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
    f5f5090c1910dfdb:
    - '사용 중단: 시스템은 더 이상 이 필드를 설정하지 않는다. 호환성을 위해 남아 있는 레거시 읽기 전용 필드이다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
    7ec86106fe34d21e:
    - 이 목록에 적용된 샤드 셀렉터이다. 목록이 요청의 샤드 셀렉터로 필터링된, 전체 컬렉션의 부분 집합이면 이 필드가 설정된다. 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드에 대한 응답을 병합할 수 있도록 셀렉터를 되돌려 보낸다. 클라이언트는 한 샤드에 대한 응답을 컬렉션 전체의 표현으로 캐시해서는 안 된다.
    - '`ShardedListAndWatch` 기능 게이트(알파)가 필요하다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
    c9a11b4fe55a7956:
    - ManagedFieldsEntry는 워크플로우 ID, 필드의 집합, 그리고 그 집합이 적용되는 리소스의 그룹 버전으로 이루어진다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
    c9fe71e30d6619ee:
    - 필드의 집합이 적용되는 이 리소스의 버전이다. 형식은 최상위 `apiVersion` 필드와 마찬가지로 `group/version`이다. 필드의 집합은 자동으로 변환할 수 없으므로 그 버전을 추적해야 한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
    ac1b542a8aa629e4:
    - 필드의 여러 형식과 버전을 구별하는 판별자이다. 현재 가능한 값은 `FieldsV1`뿐이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
    c5a73dd9b62bbfc4:
    - FieldsV1 타입이 설명하는 JSON 형식의 첫 번째 버전으로 나타낸 필드이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
    71df03ded391c07d:
    - 이 필드를 관리하는 워크플로우의 식별자이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
    772cfa9e7ca4a2c6:
    - 이 ManagedFieldsEntry를 생성하게 한 작업의 타입이다. 유효한 값은 `Apply`와 `Update`뿐이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
    3bb861c4b0f656f6:
    - '오브젝트를 업데이트하는 데 사용된 하위 리소스의 이름이며, 주 리소스를 사용한 경우에는 빈 문자열이다. 이 값은 필드 관리자의 이름이 같더라도 필드 관리자를 서로 구별한다. 예를 들어 상태 업데이트는 필드 관리자의 이름이 같은 일반 업데이트와 구별된다. 참고: `apiVersion`은 `subresource`와 관련이 없으며 항상 주 리소스의 버전이다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
    453eeb2666ce639a:
    - ManagedFieldsEntry가 추가된 시각이다. 필드가 추가되거나, 필드 관리자가 자신이 소유한 필드의 값을 변경하거나, 필드 관리자가 필드를 제거하는 경우에도 이 시각이 업데이트된다. 다른 필드 관리자가 필드를 넘겨받아 이 항목이 그 필드를 잃은 경우에는 업데이트되지 않는다.
  io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
    4fa0a3d3112bb95e:
    - MicroTime은 마이크로초 단위의 정밀도를 가진 Time이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
    bf32f5d1795c11f9:
    - ObjectMeta는 저장되는 모든 리소스에 있어야 하는 메타데이터이다. 저장되는 리소스에는 사용자가 생성해야 하는 모든 오브젝트가 포함된다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
    ce45d0d964c72f5e:
    - '리소스와 함께 저장되는, 키와 값의 구조화되지 않은 맵이다. 외부 도구가 임의의 메타데이터를 저장하고 가져오기 위해 설정할 수 있다. 어노테이션은 쿼리할 수 없다. 오브젝트를 수정할 때 어노테이션을 보존해야 한다. 자세한 정보: [어노테이션](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
    fb5281ff39c1f51c:
    - 이 오브젝트가 생성된 서버 시각이며, RFC 3339 형식의 UTC로 나타낸다. 서로 다른 작업 사이에서는 타임스탬프가 선후 관계(happens-before) 순서로 설정된다고 보장되지 않는다. 클라이언트는 이 값을 설정해서는 안 된다.
    - '시스템이 설정한다. 읽기 전용이다. 목록에서는 null이다. 자세한 정보: [API 규약: 메타데이터](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
    5f5b6a2261372386:
    - 이 오브젝트가 시스템에서 제거되기 전에 정상적으로 종료될 수 있는 시간(초)이다. `deletionTimestamp`도 설정된 경우에만 설정된다. 값은 줄일 수만 있다. 읽기 전용이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
    02efe79b192eee0d:
    - 이 리소스가 삭제될 날짜와 시각이며, RFC 3339 형식으로 나타낸다. 사용자가 정상(graceful) 삭제를 요청하면 서버가 이 필드를 설정하며, 클라이언트는 이 필드를 직접 설정할 수 없다. 이 필드가 설정되어 있지 않으면 오브젝트에 대해 정상 삭제가 요청되지 않은 것이다. 이 시각이 지나고 `finalizers` 목록이 비면 리소스가 삭제되며, 리소스 목록에 더 이상 나타나지 않고 이름으로 접근할 수도 없다고 보면 된다. `finalizers`에 항목이 들어 있는 동안에는 삭제가 차단된다. 값이 설정된 뒤에는 설정을 해제하거나 더 먼 미래로 옮겨서는 안 된다. 그러나 더 이른 시각으로 앞당길 수는 있으며, 이 시각 전에 리소스가 삭제될 수도 있다. 예를 들어 사용자가 30초 뒤에 파드를 삭제하도록 요청할 수 있다. 그러면 kubelet은 파드의 컨테이너에 정상 종료 신호를 보낸다. 그 30초가 지나면 kubelet은 컨테이너에 강제 종료 신호(SIGKILL)를 보낸다. 정리가 끝나면 kubelet은 API에서 파드를 제거한다. 네트워크가 분할된 경우, 관리자나 자동화된 프로세스가 리소스가 완전히 종료되었다고 판단할 수 있을 때까지 이 오브젝트가 이 시각 이후에도 남아 있을 수 있다.
    - '정상 삭제가 요청되면 시스템이 설정한다. 읽기 전용이다. 자세한 정보: [API 규약: 메타데이터](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
    305e32936dee3405:
    - 이 오브젝트의 파이널라이저이다. 오브젝트가 레지스트리에서 삭제되기 전에 목록이 비어 있어야 한다. 각 항목은 그 항목을 제거할 책임이 있는 컴포넌트를 식별한다. `deletionTimestamp`가 설정되어 있으면 목록에 항목을 추가할 수 없으며, 항목을 제거할 수만 있다. 파이널라이저는 어떤 순서로든 처리하고 제거할 수 있다. 순서를 강제하면 파이널라이저가 멈춘 채 진행되지 않을 위험이 상당하므로 순서는 강제되지 않는다. 이 필드는 공유되므로, 권한이 있는 행위자는 누구나 순서를 변경할 수 있다. 목록을 순서대로 처리한다면, 첫 번째 파이널라이저를 담당하는 컴포넌트가 뒤에 있는 파이널라이저를 담당하는 컴포넌트가 내는 신호(필드 값, 외부 시스템 또는 다른 신호)를 기다릴 수 있다. 그 결과 교착 상태가 된다. 순서를 강제하지 않으면 파이널라이저들이 서로 순서를 합의할 수 있으며, 목록의 순서가 바뀌어도 지장이 없다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
    b3d7aa2805c458b0:
    - 오직 `name`이 제공되지 않은 경우에만 서버가 고유한 이름을 생성하는 데 사용하는 선택적 접두사이다. 이 접두사가 사용되면 클라이언트는 자신이 전달한 이름과 다른 이름을 돌려받는다. 서버는 이 값에 고유한 접미사도 결합한다. 검증 규칙은 `name`과 같다. 서버에서 값을 고유하게 만드는 데 필요한 접미사의 길이만큼 이 값이 짧아질 수 있다.
    - 이 필드가 지정되고 생성된 이름이 이미 존재하면 서버는 409 오류를 반환한다.
    - '`name`이 지정되면 이 필드는 적용되지 않는다. 자세한 정보: [API 규약: 멱등성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
    689b6a2a08b2096f:
    - 의도한 상태의 특정 세대를 나타내는 시퀀스 번호이다. 시스템이 설정한다. 읽기 전용이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
    8de5259e521363b0:
    - '오브젝트를 정리하고 분류하는(범위를 정하고 선택하는) 데 사용할 수 있는, 문자열 키와 값의 맵이다. 레플리케이션 컨트롤러와 서비스의 셀렉터가 이 레이블을 매칭에 사용할 수 있다. 자세한 정보: [레이블](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
    5e8fdd3edf16c2bc:
    - 워크플로우가 관리하는 필드의 집합이며, 워크플로우 ID와 버전마다 항목이 하나씩 있다. 이 목록은 주로 내부 용도로 쓰이며, 사용자는 일반적으로 이를 설정하거나 이해할 필요가 없다. 워크플로우는 사용자의 이름, 컨트롤러의 이름, 또는 `ci-cd` 같은 특정 적용 경로의 이름일 수 있다. 필드의 집합은 항상 워크플로우가 오브젝트를 수정할 때 사용한 버전으로 되어 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
    8f61304c3b4a4972:
    - '오브젝트의 이름이며, 네임스페이스 안에서 고유해야 한다. 리소스를 생성할 때 필수이다. 그러나 일부 리소스에서는 클라이언트가 적합한 이름을 자동으로 생성하도록 요청할 수 있다. 이름의 주된 목적은 멱등적인 생성과 구성의 정의이다. 업데이트할 수 없다. 자세한 정보: [오브젝트 이름](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
    2328ae1267936a1a:
    - 각 이름이 고유해야 하는 공간이다. 빈 값은 네임스페이스 `default`와 동등하며, 정규 형식은 `default`이다. 모든 오브젝트가 네임스페이스에 속해야 하는 것은 아니며, 그렇지 않은 오브젝트에서는 이 필드가 비어 있다.
    - '값은 DNS_LABEL이어야 한다. 업데이트할 수 없다. 자세한 정보: [네임스페이스](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
    39a901d61138b806:
    - 이 오브젝트가 의존하는 오브젝트이다. 그 오브젝트가 전부 삭제되면 이 오브젝트는 가비지 컬렉션된다. 컨트롤러가 이 오브젝트를 관리하면, 목록의 한 항목이 그 컨트롤러를 가리키고 그 항목의 `controller` 필드는 `true`로 설정된다. 오브젝트에는 관리 컨트롤러가 둘 이상 있을 수 없다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
    27ca33125cbb9ddb:
    - 이 오브젝트의 내부 버전을 나타내며, 클라이언트가 해석할 수 없는 값(opaque)이다. 클라이언트는 이 값을 사용하여 오브젝트가 언제 변경되었는지 판단할 수 있다. 낙관적 동시성, 변경 감지, 그리고 하나 이상의 리소스에 대한 감시 작업에 사용할 수 있다. 이 값은 특정 리소스나 특정 리소스 집합에 대해서만 유효할 수 있다. 클라이언트는 이 값을 해석하지 말고(opaque), 수정하지 않은 채 서버에 다시 전달해야 한다.
    - '시스템이 설정한다. 읽기 전용이다. 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 다루어야 한다. 자세한 정보: [API 규약: 동시성 제어와 일관성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/selfLink:
    f5f5090c1910dfdb:
    - '사용 중단: 시스템은 더 이상 이 필드를 설정하지 않는다. 호환성을 위해 남아 있는 레거시 읽기 전용 필드이다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
    f3a8aa35e6b12d0d:
    - 이 오브젝트를 시간과 공간에서 고유하게 식별하는 값이다. 일반적으로 리소스가 성공적으로 생성될 때 서버가 이 값을 생성한다. PUT 작업으로 이 값을 변경하는 것은 허용되지 않는다.
    - '시스템이 설정한다. 읽기 전용이다. 자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
    8f76c065ad0c7e50:
    - OwnerReference에는 소유 오브젝트를 식별하기에 충분한 정보가 들어 있다. 소유 오브젝트는 클러스터 범위이거나 종속 오브젝트의 네임스페이스에 있어야 하므로, 네임스페이스 필드는 없다.
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/apiVersion:
    b88a8f89cc0ccf6b:
    - 참조 대상의 API 버전이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
    231d342e1e4ff8d7:
    - '이 필드가 `true`이면서 소유자에도 `foregroundDeletion` 파이널라이저가 있으면, 소유자를 키-값 저장소에서 삭제하기 전에 이 참조를 제거해야 한다. 기본값은 `false`이다. 이 필드를 설정하려면 사용자에게 소유자에 대한 `delete` 권한이 필요하다. 이 권한이 없으면 서버는 422(Unprocessable Entity)를 반환한다. 가비지 컬렉터가 이 필드를 사용하고 포그라운드 삭제를 강제하는 방식은 다음을 참고한다: [가비지 컬렉션](https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion).'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
    c373e70c70d90e32:
    - '`true`이면 이 참조는 관리 컨트롤러를 가리킨다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/kind:
    bfbc7de06b9c20ed:
    - '참조 대상의 종류(kind)이다. 자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
    0e1a265544b5e80f:
    - '참조 대상의 이름이다. 자세한 정보: [오브젝트 이름](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
    fd0feb57fb50f728:
    - '참조 대상의 UID이다. 자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
    a6e2a5d986406cae:
    - Patch는 쿠버네티스 PATCH 요청의 본문에 구체적인 이름과 타입을 부여한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
    a793a5d0cf081f8a:
    - Preconditions는 작업(업데이트나 삭제 등)을 수행하기 전에 충족해야 하는 조건이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
    5f08f4ae3b34e5ce:
    - 대상에 요구되는 `resourceVersion`이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
    76e64ee4b827e840:
    - 대상에 요구되는 UID이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
    bcbe47355406586c:
    - ServerAddressByClientCIDR는 클라이언트가 자신과 일치하는 `clientCIDR`에 따라 사용할 서버 주소를 결정하도록 돕는다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
    acb8bc0363bb15d4:
    - 클라이언트가 사용할 서버 주소를 알아내기 위해 자신의 IP와 대조할 수 있는 CIDR이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
    5e0f225f95207def:
    - 위의 CIDR와 일치하는 클라이언트에 적합한 이 서버의 주소이다. `hostname`, `hostname:port`, `IP`, `IP:port` 형식일 수 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
    5a4f223956f76da3:
    - ShardInfo는 목록 응답을 만드는 데 쓰인 샤드 셀렉터를 설명한다. 목록 응답에 ShardInfo가 있으면 그 목록은 필터링된 부분 집합이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
    7fe153fb6d643b9d:
    - 요청의 샤드 셀렉터 문자열이다. 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드에 대한 응답을 병합할 수 있도록 이 문자열을 되돌려 보낸다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status:
    314f3a6e61b21eae:
    - Status는 다른 오브젝트를 반환하지 않는 호출의 반환값이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
    d804a3530176ee25:
    - 이 상태에 대해 제안되는 HTTP 반환 코드이며, 설정된 코드가 없으면 0이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
    4eaa8f8daaf1b395:
    - 이유에 대한 추가 데이터이다. 이유마다 고유한 세부 정보가 정의될 수 있다. 이 필드는 선택 사항이다. 반환되는 데이터에 대해서는 이유 타입이 정의하는 스키마만 보장된다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/message:
    7ed1b161ba974236:
    - 이 작업의 상태를 설명하는, 사람이 읽을 수 있는 텍스트이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
    ea4bfc8191e72958:
    - 이 작업의 상태가 `Failure`인 이유를 나타내는, 기계가 읽을 수 있는 텍스트이다. 값이 비어 있으면 관련 정보가 없다. 이유는 HTTP 상태 코드를 대체하지는 않으며, 그 뜻을 더 명확히 한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
    c66b651f32700d79:
    - '작업의 상태이며, `Success` 또는 `Failure`이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
    4329528e492b8f1a:
    - StatusCause는 Status가 보고하는 실패에 대해 더 많은 정보를 제공하며, 오류가 여러 개인 경우에도 쓰인다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
    0fb322fc0abfb0f3:
    - 리소스에서 이 오류를 일으킨 필드이며, JSON 직렬화에서 쓰는 이름으로 나타낸다. 이름에는 중첩된 속성을 나타내는 점(.) 표기와 접미사 표기가 포함될 수 있다. 배열의 인덱스는 0부터 시작한다. 한 필드에 오류가 둘 이상 있을 수 있으므로 원인의 배열에는 같은 필드가 여러 번 포함될 수 있다. 이 필드는 선택 사항이다.
    - '예시:'
    - '`name`: 현재 리소스의 `name` 필드이다.'
    - '`items[0].name`: 배열 `items`의 첫 번째 항목에 있는 `name` 필드이다.'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
    59d5924631ce9875:
    - 오류의 원인을 설명하는, 사람이 읽을 수 있는 텍스트이다. 변경하지 않고 그대로 독자에게 보여 줄 수 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
    e398478af7867a80:
    - 오류의 원인을 설명하는, 기계가 읽을 수 있는 텍스트이다. 값이 비어 있으면 관련 정보가 없다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
    890fb1304813de3c:
    - StatusDetails에는 응답을 더 자세히 설명하기 위해 서버가 설정할 수 있는 추가 속성이 들어 있다. 어떤 속성이 설정되는지는 Status의 `reason` 필드가 정의한다. 필드가 해당 속성에 대해 정의된 타입과 일치하지 않으면 클라이언트는 그 필드를 무시해야 한다. 모든 속성에 대해 클라이언트는 속성이 비어 있거나, 유효하지 않거나, 충분히 정의되지 않았을 수 있다고 가정해야 한다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
    4239d3a5b53608c1:
    - Status의 `reason`이 나타내는 실패에 대한 추가 세부 정보이다. 모든 `reason`이 세부 원인을 제공하는 것은 아니다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
    d84608a1559cd488:
    - Status의 `reason`이 가리키는 리소스의 그룹이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
    02f0cfac914c37c6:
    - 'Status의 `reason`이 가리키는 리소스의 종류이다. 일부 작업에서는 요청된 리소스의 종류와 다를 수 있다. 자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
    37c7e096760cf336:
    - 이름이 하나로 정해지는 경우, Status의 `reason`이 가리키는 리소스의 이름이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
    e8388f295a20bce1:
    - 지정된 경우, 작업을 다시 시도하기까지 기다릴 시간(초)이다. 일부 오류는 클라이언트가 다른 조치를 취해야 함을 나타낼 수 있다. 그러한 오류에서 이 필드는 그 조치를 취하기 전에 기다릴 시간을 나타낼 수 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
    af3ce1f4f67615b1:
    - '리소스가 하나로 정해지는 경우, 그 리소스의 UID이다. 자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.Time:
    441a1a29d1f4942e:
    - Time은 YAML과 JSON으로 올바르게 마샬링되는 `time.Time`의 래퍼이다. `time` 패키지의 여러 팩토리 메서드에 대한 래퍼가 있다.
  io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
    ed1ff2bb41db7bb5:
    - WatchEvent는 감시되는 리소스에서 발생한 단일 이벤트이다.
  io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
    e1c53f95a9a00326:
    - '오브젝트는 이벤트의 타입에 따라 달라진다:'
    - '`ADDED` 또는 `MODIFIED`: 오브젝트의 새로운 상태이다.'
    - '`DELETED`: 삭제되기 직전의 오브젝트 상태이다.'
    - '`ERROR`: Status를 권장한다. 상황에 따라 다른 타입이 적합할 수도 있다.'
  io.k8s.apimachinery.pkg.runtime.RawExtension:
    90d46342251db2a9:
    - RawExtension은 외부 버전으로 된 확장(extension)을 담는다.
    - RawExtension을 사용하려면 버전이 있는 외부 구조체에 RawExtension 타입의 필드를 선언하고, 내부 구조체에 Object 타입의 필드를 선언한다. 여러 플러그인 타입도 등록해야 한다.
    - '내부 패키지:'
    - '외부 패키지:'
    - '전송되는 JSON은 다음과 같다:'
    - '오브젝트가 디코딩될 때 직렬화된 데이터는 먼저 JSON 또는 YAML에서 외부 구조체로 언마샬링된다. 이때 원시 JSON은 언팩되지 않고 그대로 저장된다. 다음으로 `pkg/conversion`을 사용하여 외부 구조체가 내부 구조체로 복사된다. runtime 패키지의 `DefaultScheme`에 설치된 변환 함수가 RawExtension에서 JSON을 언팩하고, 올바른 오브젝트 타입으로 바꾸어 Object에 저장한다. (TODO: 오브젝트의 타입을 알 수 없으면 `runtime.Unknown` 오브젝트가 생성되어 저장된다.)'
  io.k8s.apimachinery.pkg.util.intstr.IntOrString:
    3773b477c10e9752:
    - IntOrString은 int32 또는 문자열을 담을 수 있는 타입이다. JSON이나 YAML로 마샬링하고 언마샬링할 때 내부 타입을 내보내거나 받아들인다. 따라서 예를 들어 이름이나 숫자를 받는 JSON 필드를 만들 수 있다.
  io.k8s.apimachinery.pkg.version.Info:
    7666c939e861253b:
    - Info는 버전 정보를 배포하려는 형태로 담는다.
  io.k8s.apimachinery.pkg.version.Info/emulationMajor:
    e8fb51728574c153:
    - 에뮬레이션 버전의 메이저 버전이다.
  io.k8s.apimachinery.pkg.version.Info/emulationMinor:
    6d784d68de4d3ab7:
    - 에뮬레이션 버전의 마이너 버전이다.
  io.k8s.apimachinery.pkg.version.Info/major:
    1175e2dcc4f40722:
    - 바이너리 버전의 메이저 버전이다.
  io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
    618b0a5f215da555:
    - 최소 호환 버전의 메이저 버전이다.
  io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
    64b249b9747aaf13:
    - 최소 호환 버전의 마이너 버전이다.
  io.k8s.apimachinery.pkg.version.Info/minor:
    3d5c47df62f4b98c:
    - 바이너리 버전의 마이너 버전이다.
  operations/*:
    0105ae6efa2ac4ea:
    - OIDC 디스커버리 문서라고도 하는, 서비스 어카운트 발급자의 OpenID 구성을 조회한다.
    0a3f6d8e4fcdd3da:
    - '사용 중단: 대신 목록 작업에 `watch` 파라미터를 사용하고, `fieldSelector` 파라미터로 항목 하나만 필터링한다.'
    11026bfae964c909:
    - 이 서버의 버전 정보를 조회한다.
    16c720781c3ac512:
    - 서비스 어카운트 발급자의 OpenID JSON Web Key Set(토큰 검증용 공개 키 포함)을 조회한다.
    26bb889de3fb4876:
    - '사용 중단: 대신 목록 작업에 `watch` 파라미터를 사용한다.'
    2ec2c6ba17dcf08f:
    - 그룹의 정보를 조회한다.
    5e00f5205e2acd25:
    - 사용 가능한 API 버전을 조회한다.
    755d237d30af6e83:
    - 사용 가능한 리소스를 조회한다.
  parameters/allowWatchBookmarks*:
    8040d202ee11a4f9:
    - '`BOOKMARK` 타입의 감시 이벤트를 요청한다. 북마크를 구현하지 않은 서버는 이 플래그를 무시할 수 있다. 북마크는 서버의 재량에 따라 전송된다. 클라이언트는 북마크가 특정 간격으로 반환된다고 가정해서는 안 되며, 서버가 세션 중에 `BOOKMARK` 이벤트를 하나라도 보낸다고 가정해서는 안 된다. 감시 요청이 아니면 이 파라미터는 무시된다.'
  parameters/command*:
    2ef9a4d7576035f2:
    - 실행할 원격 명령이며, argv 배열이다. 셸 안에서 실행되지 않는다.
  parameters/container*:
    5214dbdd46e01117:
    - 명령을 실행할 컨테이너이다. 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
    baf987fa15894c9a:
    - 로그를 스트리밍할 컨테이너이다. 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
    ea54569aabe429e7:
    - 명령을 실행할 컨테이너이다. 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
  parameters/continue*:
    ae2b1dd52d42b54e:
    - 서버에서 목록의 결과를 더 가져오려면 이 토큰을 설정한다. 토큰의 값은 서버가 정의한다. 따라서 클라이언트는 이전 쿼리 결과의 값만 사용할 수 있으며, `continue`를 제외한 모든 쿼리 파라미터가 그 쿼리의 파라미터와 동일해야 한다. 서버는 인식하지 못하는 값을 거부할 수 있다. 값은 만료되거나(일반적으로 5분에서 15분 뒤) 서버의 구성이 변경되어 유효하지 않게 될 수 있다. 그러면 서버는 410 ResourceExpired 오류와 `continue` 토큰으로 응답한다. 일관된 목록이 필요한 클라이언트는 `continue` 없이 목록 조회를 처음부터 다시 시작해야 한다. 그 밖의 클라이언트는 410 오류의 토큰으로 목록 요청을 보낼 수 있다. 그러면 서버는 다음 키에서 시작하지만 최신 스냅샷에서 가져온 목록으로 응답한다. 이 목록은 이전 목록 결과와 일관되지 않으며, 첫 번째 목록 요청 이후에 생성, 수정 또는 삭제된 오브젝트도 키가 "다음 키" 뒤에 오는 한 포함된다.
    - '`watch`가 `true`이면 이 파라미터는 지원되지 않는다. 클라이언트는 서버가 반환한 마지막 `resourceVersion`부터 수정 사항을 하나도 놓치지 않고 감시를 시작할 수 있다.'
  parameters/dryRun*:
    6296d2c880077a1c:
    - '지정하면 수정 사항이 저장되지 않는다. 유효하지 않거나 인식할 수 없는 값을 지정하면 오류 응답이 반환되고, 요청은 더 이상 처리되지 않는다. 허용 값:'
    - '`All`: 드라이 런의 모든 단계를 처리한다.'
  parameters/fieldManager*:
    d86f7879744216d8:
    - '이 변경을 수행하는 행위자 또는 엔터티의 이름이다. 값은 128자 이하여야 하며 출력 가능한 문자만 포함해야 한다(출력 가능한 문자의 정의: https://golang.org/pkg/unicode/#IsPrint). 적용 요청(`application/apply-patch`)에는 필수이다. 다른 타입의 패치(`JsonPatch`, `MergePatch`, `StrategicMergePatch`)에서는 선택 사항이다.'
    df829c44041c7c8f:
    - '이 변경을 수행하는 행위자 또는 엔터티의 이름이다. 값은 128자 이하여야 하며 출력 가능한 문자만 포함해야 한다(출력 가능한 문자의 정의: https://golang.org/pkg/unicode/#IsPrint).'
  parameters/fieldSelector*:
    e5be13053e0cc999:
    - 필드가 이 셀렉터와 일치하는 오브젝트로 목록을 제한한다. 기본적으로 모든 오브젝트가 반환된다.
  parameters/fieldValidation*:
    cf9d21715a7fb877:
    - '요청(POST, PUT 또는 PATCH)의 오브젝트에 알 수 없는 필드나 중복된 필드가 들어 있을 때 서버가 이를 처리하는 방법이다. 허용 값:'
    - '`Ignore`: 알 수 없는 필드는 무시되고 오브젝트에서 경고 없이 제거된다. 중복된 필드 가운데 디코더가 마지막으로 읽은 필드를 제외한 나머지는 모두 무시된다. v1.23 미만 버전의 기본값이다.'
    - '`Warn`: 서버는 오브젝트에서 제거하는 알 수 없는 필드마다, 그리고 중복된 필드마다 표준 경고 응답 헤더로 경고를 보낸다. 다른 오류가 없으면 요청은 그대로 성공한다. 중복된 필드 가운데 마지막 필드만 저장된다. v1.23 이상 버전의 기본값이다.'
    - '`Strict`: 제거될 알 수 없는 필드가 하나라도 있거나 중복된 필드가 있으면 요청은 BadRequest 오류로 실패한다. 오류에는 서버가 발견한 알 수 없는 필드와 중복된 필드가 모두 포함된다.'
  parameters/follow*:
    262ee0115c17215f:
    - 파드의 로그 스트림을 계속 받는다. 기본값은 `false`이다.
  parameters/force*:
    3998ba78b114bb7c:
    - 적용 요청을 강제하여, 다른 사람이 소유한 충돌하는 필드를 사용자가 다시 획득하게 한다. 적용 요청이 아닌 패치 요청에서는 이 플래그를 설정해서는 안 된다.
  parameters/gracePeriodSeconds*:
    1e3867249043f08d:
    - 오브젝트를 삭제하기까지의 시간(초)이다. 값은 음이 아닌 정수여야 한다. 값 0은 오브젝트를 즉시 삭제함을 의미한다. 값을 지정하지 않으면 기본 유예 기간이 적용되며, 오브젝트에 유예 기간이 있으면 그 값이, 없으면 해당 타입의 값이 쓰인다.
  parameters/ignoreStoreReadErrorWithClusterBreakingPotential*:
    da954f0d17ee95c8:
    - '`true`이면, 정상적인 삭제가 오브젝트 손상 오류로 실패할 때 리소스를 안전하지 않은 방식으로 삭제한다. 다음 이유 가운데 하나로 기반 스토리지에서 리소스를 성공적으로 가져올 수 없으면 그 리소스는 손상된 것이다: (a) 예를 들어 복호화에 실패하여 리소스의 데이터를 변환할 수 없다. (b) 오브젝트로 디코딩할 수 없다. 참고: 안전하지 않은 삭제는 파이널라이저의 제약을 무시하고, 전제 조건을 확인하지 않으며, 스토리지에서 오브젝트를 제거한다. 경고: 안전하지 않은 방식으로 삭제된 리소스와 관련된 워크로드가 정상적인 삭제 과정에 의존하는 경우 클러스터가 망가질 수 있다. 어떤 결과가 생기는지 정말로 알고 있는 경우가 아니라면 이 옵션을 사용해서는 안 된다. 기본값은 `false`이며, 활성화하려면 사용자가 명시적으로 선택해야 한다.'
  parameters/insecureSkipTLSVerifyBackend*:
    03fecd87d8eb90cd:
    - 'API 서버가 연결하는 백엔드의 서빙 인증서가 유효한지 확인하지 않도록 한다. 그러면 API 서버와 백엔드 사이의 HTTPS 연결이 안전하지 않게 된다. 즉, API 서버는 받은 로그 데이터가 실제 kubelet에서 온 것인지 검증할 수 없다. kubelet이 API 서버의 TLS 자격 증명을 검증하도록 구성되어 있다면, 실제 kubelet과의 연결이 중간자 공격에 취약해진다는 뜻은 아니다(예: 공격자는 실제 kubelet에서 오는 로그 데이터를 가로챌 수 없다).'
  parameters/labelSelector*:
    96d7e6e6ee4343d1:
    - 레이블이 이 셀렉터와 일치하는 오브젝트로 목록을 제한한다. 기본적으로 모든 오브젝트가 반환된다.
  parameters/limit*:
    fac85d630b75e03e:
    - 목록 호출이 반환하는 항목의 최대 개수이다. 항목이 더 있으면 서버는 목록 메타데이터에 `continue`를 설정한다. 이 값을 동일한 최초 쿼리와 함께 사용하면 다음 결과 집합을 가져올 수 있다. 요청된 오브젝트가 모두 걸러지면 목록에는 한도보다 적은 항목이 들어 있거나 항목이 하나도 없을 수 있다. 결과가 더 있는지 판단하려면 클라이언트는 `continue`의 존재 여부만 사용해야 한다. `limit`이 지정되고 `continue`가 비어 있으면 클라이언트는 결과가 더 이상 없다고 가정할 수 있다. 서버는 `limit`을 지원하지 않기로 선택할 수 있으며, 이 경우 모든 결과를 반환한다. `watch`가 `true`이면 이 파라미터는 지원되지 않는다.
    - 서버는 `continue`로 반환되는 오브젝트가 한도 없는 단일 목록 호출이 반환하는 오브젝트와 동일함을 보장한다. 이후의 이어지는 요청에는 첫 번째 요청을 보낸 뒤에 생성, 수정 또는 삭제된 오브젝트가 포함되지 않는다. 이를 일관된 스냅샷이라고 부르기도 한다. 따라서 `limit`을 사용하여 매우 큰 결과를 더 작은 청크로 받는 클라이언트는 해당하는 오브젝트를 모두 받는다고 확신할 수 있다. 목록을 청크로 가져오는 동안 오브젝트가 업데이트되면, 서버는 첫 번째 목록 결과가 계산될 때 있었던 버전을 반환한다.
  parameters/limitBytes*:
    3edfe8f8b2bd9017:
    - 설정된 경우, 로그 출력을 끝내기 전에 서버에서 읽을 바이트 수이다. 로그의 마지막 줄이 완전하게 표시되지 않을 수 있으며, 지정한 한도보다 조금 많거나 적게 반환될 수 있다.
  parameters/logpath*:
    82b18f4f5003bce1:
    - 로그의 경로이다.
  parameters/name*:
    f53232d2bdcb05f2:
    - '{kind}의 이름이다.'
  parameters/namespace*:
    a28501bd2b90e34d:
    - 오브젝트 이름과 인가의 범위이며, 예를 들어 팀이나 프로젝트 단위로 쓰인다.
  parameters/orphanDependents*:
    96126d4c218017ab:
    - '사용 중단: 대신 `propagationPolicy`를 사용한다. 이 필드는 1.7 버전에서 사용 중단된다. 종속 오브젝트를 고아로 남길지를 나타낸다. `true`이면 오브젝트의 파이널라이저 목록에 `orphan` 파이널라이저가 추가된다. `false`이면 그 목록에서 제거된다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다.'
  parameters/path*:
    3c56514799c75001:
    - 리소스의 경로이다.
    5d9ffaaba3ebb6f6:
    - 서비스에 대한 현재 프록시 요청에 사용할 서비스 엔드포인트, 접미사, 파라미터가 들어 있는 URL의 일부이다. 예를 들어 전체 요청 URL이 `http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy`이면 경로는 `_search?q=user:kimchy`이다.
    5ee1a3f2eaf9a736:
    - 노드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
    7764255ea54ce19f:
    - 파드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
  parameters/ports*:
    07d4671a5a22eb5c:
    - 포워딩할 포트의 목록이다. WebSockets 사용 시 필수이다.
  parameters/pretty*:
    971f26154606f8cf:
    - '`true`이면 출력을 읽기 좋은 형식으로 표시한다. 기본값은 `false`이지만, 사용자 에이전트가 브라우저나 커맨드라인 HTTP 도구(curl과 wget)를 나타내는 경우는 예외이다.'
  parameters/previous*:
    84f0754a7ca35391:
    - 이전에 종료된 컨테이너의 로그를 반환한다. 기본값은 `false`이다.
  parameters/propagationPolicy*:
    c762b2e755acc840:
    - '가비지 컬렉션의 수행 여부와 방법을 나타낸다. 기본 정책은 `metadata.finalizers`에 이미 설정된 파이널라이저와 리소스의 기본 정책에 따라 달라진다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다. 허용 값: `Orphan`: 종속 오브젝트를 고아로 남긴다. `Background`: 가비지 컬렉터가 종속 오브젝트를 백그라운드에서 삭제한다. `Foreground`: 삭제가 캐스케이딩 방식으로 이루어지며, 모든 종속 오브젝트가 포그라운드에서 삭제된다.'
  parameters/resourceVersion*:
    39d9c7e1f32902f4:
    - '요청을 처리하는 데 쓸 수 있는 리소스 버전을 제한한다. 자세한 정보: [리소스 버전](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
    - 기본적으로 설정되지 않는다.
  parameters/resourceVersionMatch*:
    0b59ff0ee1410292:
    - '목록 호출에 `resourceVersion`을 적용하는 방법이다. `resourceVersion`을 설정하는 목록 호출에는 이 파라미터도 설정하는 것을 적극 권장한다. 자세한 정보: [리소스 버전](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
    - 기본적으로 설정되지 않는다.
  parameters/sendInitialEvents*:
    ad1c824daa612f13:
    - '`sendInitialEvents=true`는 `watch=true`와 함께 사용할 수 있다. 이 경우 감시 스트림은 컬렉션에 있는 오브젝트의 현재 상태를 보여 주는 합성 이벤트로 시작한다. 컬렉션의 오브젝트에 대한 합성 이벤트가 모두 전송된 뒤에 합성 `BOOKMARK` 이벤트가 전송된다. 이 이벤트는 오브젝트 집합에 해당하는 ResourceVersion(RV)을 보고하며, 어노테이션 `"k8s.io/initial-events-end": "true"`를 담고 있다. 그런 다음 감시 스트림은 평소와 같이 계속되어, 감시되는 오브젝트의 변경(RV 이후)에 대한 감시 이벤트를 보낸다.'
    - '`sendInitialEvents`를 설정하면 `resourceVersionMatch`도 설정해야 한다. 그러면 감시 요청의 의미는 다음과 같다:'
    - '`resourceVersionMatch`가 `NotOlderThan`인 경우: 데이터는 적어도 요청에 지정된 `resourceVersion`만큼 새로워야 한다. 북마크 이벤트는 상태가 적어도 요청에 지정된 값만큼 최신인 `resourceVersion`으로 동기화되면 전송된다. `resourceVersion`이 설정되어 있지 않으면 이는 "일관된 읽기"를 의미하며, 북마크 이벤트는 상태가 요청 처리의 시작보다 이르지 않은 시점으로 동기화되면 전송된다.'
    - '`resourceVersionMatch`가 그 밖의 값이거나 설정되지 않은 경우: Invalid 오류가 반환된다.'
    - 기본값은 `resourceVersion=""` 및 `resourceVersion="0"`이면 `true`이고(하위 호환성을 위해), 그 밖의 경우에는 `false`이다.
  parameters/shardSelector*:
    eae61a0eb6cb0425:
    - 'CEL 기반 샤드 셀렉터 표현식이 선택하는 오브젝트로 목록을 제한한다. 이 표현식은 `||`(논리 OR)로 결합된 `shardRange()` 함수를 사용하여 하나 이상의 해시 범위를 지정한다:'
    - '필드 경로는 CEL 구문을 사용하며 오브젝트를 루트로 한다(예: `object.metadata.uid`). 필드 경로는 `fieldSelector`의 형식(`metadata.uid`)을 사용하지 않는다. 현재 지원되는 경로는 다음과 같다:'
    - '`object.metadata.uid`'
    - '`object.metadata.namespace`'
    - 해시 범위의 두 경계인 hexStart와 hexEnd는 작은따옴표로 묶고 접두사 `0x`를 붙인 CEL 문자열 리터럴이다. hexStart는 해시 공간(64비트 FNV-1a)의 하한(포함)이고 hexEnd는 상한(제외)이다. 해시의 전체 범위는 `[0x0, 0x10000000000000000)`이며, 제외되는 상한은 2의 64제곱(2^64)과 같다.
    - '예시:'
    - '`ShardedListAndWatch` 기능 게이트(알파)가 필요하다.'
  parameters/sinceSeconds*:
    a3c2c25bb2715667:
    - 현재 시각으로부터 몇 초 전의 로그부터 표시할지를 나타낸다. 이 시점이 파드가 시작된 시각보다 앞서면 파드 시작 이후의 로그만 반환된다. 이 시점이 미래이면 로그가 반환되지 않는다. `sinceSeconds`와 `sinceTime` 가운데 하나만 지정할 수 있다.
  parameters/stderr*:
    25a361f30bc2101a:
    - '`true`이면 attach 호출에서 stderr를 리디렉션한다. 기본값은 `true`이다.'
    aca5d16cb7b712f6:
    - 이 호출에서 파드의 표준 오류 스트림을 리디렉션한다.
  parameters/stdin*:
    310099a6f3611ffa:
    - 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다. 기본값은 `false`이다.
    cd0f75de083feca5:
    - '`true`이면 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다. 기본값은 `false`이다.'
  parameters/stdout*:
    0650af3f47862e06:
    - '`true`이면 attach 호출에서 stdout을 리디렉션한다. 기본값은 `true`이다.'
    b4bf8cf6561a1331:
    - 이 호출에서 파드의 표준 출력 스트림을 리디렉션한다.
  parameters/stream*:
    454ec440899c6aa0:
    - 클라이언트에 반환할 컨테이너 로그 스트림을 지정한다. 허용 값은 `All`, `Stdout`, `Stderr`이다. 지정하지 않으면 `All`이 사용되며, stdout과 stderr가 섞여서 반환된다. `tailLines`를 지정하면 `stream`은 nil 또는 `All`로만 설정할 수 있다.
  parameters/tailLines*:
    55c01f90a783fa44:
    - 설정된 경우, 로그의 끝에서부터 표시할 줄 수이다. 지정하지 않으면 컨테이너 생성 시점이나 `sinceSeconds` 또는 `sinceTime`부터의 로그가 표시된다. `tailLines`를 지정하면 `stream`은 nil 또는 `All`로만 설정할 수 있다.
  parameters/timeoutSeconds*:
    c2eee8b8f9cccd54:
    - 목록 또는 감시 호출의 타임아웃(초)이다. 활동 여부와 관계없이 호출의 지속 시간을 제한한다.
  parameters/timestamps*:
    cd79803bae9f2b90:
    - '`true`이면 로그 출력의 각 줄 앞에 RFC3339 또는 RFC3339Nano 타임스탬프를 추가한다. 기본값은 `false`이다.'
  parameters/tty*:
    623bc400d9c0a279:
    - '`true`이면 attach 호출에 TTY가 할당된다. 이 값은 컨테이너 런타임에 전달되므로, 컨테이너 런타임이 워커 노드에 TTY를 할당한다. 기본값은 `false`이다.'
    fd668b60b04fc319:
    - '`true`이면 exec 호출에 TTY가 할당된다. 기본값은 `false`이다.'
  parameters/watch*:
    1ed1757234f67c76:
    - 기술된 리소스를 감시하고 그 변경 사항을 알림 스트림으로 반환한다. 알림은 추가, 업데이트, 제거를 보고한다. `resourceVersion`도 지정한다.
titles:
  API extensions: API 확장
  API registration: API 등록
  API server internals: API 서버 내부
  Admission registration: 어드미션 등록
  Apps: 앱
  Authentication: 인증
  Authorization: 인가
  Autoscaling: 오토스케일링
  Batch: 배치
  Certificates: 인증서
  Coordination: 코디네이션
  Core: 코어
  Dynamic resource allocation: 동적 리소스 할당
  Events: 이벤트
  Flow control: 플로우 제어
  Networking: 네트워킹
  Node: 노드
  Policy: 정책
  RBAC: RBAC
  Scheduling: 스케줄링
  Service discovery: 서비스 디스커버리
  Storage: 스토리지
  Storage migration: 스토리지 마이그레이션
