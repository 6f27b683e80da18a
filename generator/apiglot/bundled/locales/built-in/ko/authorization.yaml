# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authorization.v1.AuthorizationOptions:
- 69e7f5ea0ba0e277 A12A66: 클라이언트의 인가 처리 능력을 지정하는 옵션을 담는다.
io.k8s.api.authorization.v1.AuthorizationOptions/handledDecisionTypes:
- 7bf585eacdbcc77b 7A7A66: 클라이언트가 현재 컨텍스트에서 처리할 수 있는 결정 타입을 지정한다.
  8d6039651e83eead 893b3b067ab93732 A22: 현재 허용 값은 다음과 같다.
- a78d3c28a2d35a42 A4A3A1A35: '[Allow, Deny, NoOpinion] (조건을 인식하지 않는 클라이언트용) 또는'
- e49de632a9b067b5 A4A3A1A6A9A2A29A137A8A33A1A6: '[Allow, Deny, NoOpinion, ConditionsMap, Union, ...] (조건을 인식하는 클라이언트용). 인가자가 조건을 반환하려는데 클라이언트가 여기에서 조건을 처리하겠다고 선택하지 않았다면, 인가자는 허용하지 않는 쪽으로 처리하여 안전한 무조건적 결정(Deny 조건이 하나라도 있었으면 Deny, 그렇지 않으면 NoOpinion)을 내려야 한다.'
- 6e25369e14aaa998 A52: 이 목록에서 순서는 중요하지 않으며, 집합으로 취급해야 한다.
  a9b9db42f8c84f18 7b49d21332dec8c0 A104: 서버는 인식하지 못하는 결정 타입을 거부하지 않으며, 서버가 지원하는 모드를 클라이언트도 지원하는지에 중점을 둔다.
  a02d02f1aa71077d 7631e9b015379189 A57: 모든 클라이언트는 조건을 인식하지 않는 "전통적인" 인가를 지원해야 한다.
io.k8s.api.authorization.v1.Condition:
- 14e2e14d358c5bf6 A131: '요청 체인의 이후 단계에서 사용할 수 있는 데이터(예: 어드미션에서 사용할 수 있는 오브젝트)를 대상으로 평가할 인가 조건 하나를 나타낸다.'
io.k8s.api.authorization.v1.Condition/condition:
- cdc5eee5b1462713 58: 평가할 조건을 문자열로 인코딩한 값을 반환한다.
  41c4d19a4c6f80c6 ed08a257bdab8708 A33A9A20: 조건은 ConditionsData를 받아 불리언(또는 오류)을 내는 결정론적 순수 함수이다.
  b92831ae75fbc00d 1f671482b140a233 A29: 사람이 읽을 수 있는 형태일 수도 있고 아닐 수도 있다.
  07b6dbc959739c07 3acb0a6b40fc9343 A12AA60: 인가자가 ID만으로 조건을 평가하는 방법을 알 수 있으면 선택 사항이다.
io.k8s.api.authorization.v1.Condition/description:
- 021500c8c6060d20 91: 오류 메시지나 디버깅 용도로 표시할 수 있는, 사람이 이해하기 쉬운 설명이다.
  9163ed67ef6be714 ec91fdd9256cb75a A7: 선택 사항이다.
io.k8s.api.authorization.v1.Condition/id:
- 0b2939e02022123c 79A9A12: 이 조건을 작성한 인가자와 이 조건이 속한 ConditionsMap의 적용 범위 안에서 조건을 고유하게 식별한다.
  aeb31926836a170f 14e0286a3fc1558f A11A17: 쿠버네티스 레이블 키로 검증된다.
  f50efede01dff94f 321e5ce957ea0e5e A45A12: '*.k8s.io 또는 *.kubernetes.io 형식의 도메인은 모두 쿠버네티스용으로 예약되어 있다.'
io.k8s.api.authorization.v1.Condition/type:
- 57df6f46c74798c2 65: 가능한 타입이 여러 가지인 경우 조건의 타입을 나타낸다.
  a4da2710276ba6b0 5a304aa955bd3280 A19A17: 쿠버네티스 레이블 키 형식이어야 한다.
  e49b92cda5b2d3e4 321e5ce957ea0e5e A45A12: '*.k8s.io 또는 *.kubernetes.io 형식의 도메인은 모두 쿠버네티스용으로 예약되어 있다.'
  5baa8b92161cfdc2 c2ca0471deeaf99b 45AAA22: authorizer.kubernetes.io/cel은 CEL용 조건 타입이며 kube-apiserver가 처리한다.
  1b28ae0b47a182dc ec91fdd9256cb75a A7: 선택 사항이다.
  7f0b7755bdf474fd f7842347977e9a7e A63: 인가자가 조건을 평가하는 방법을 이미 알고 있으면 생략할 수 있다.
io.k8s.api.authorization.v1.ConditionsAwareDecision:
- f022fd3df71a4157 A9A4A39: 인가자 하나의 결정을 나타낸다.
  fe430bf0e761be42 33b16d46a041194a A36A9A4A7A22: ConditionsAwareDecisionType에 설명된 선택지가 있는 열거형 타입이며, 여기에 사유와 오류가 더해진다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/allow:
- 3f4b6a1764134dac 30A12: 무조건적 Allow 결정을 나타낸다.
  95737081a415c85f 95c43d1d8a436228 A20A33: type == "Allow"이면 null이 아니어야 하며, 그렇지 않으면 이 필드를 설정해서는 안 된다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/conditionsMap:
- daf13ed43d074f8d 10A58: 조건의 맵으로 모델링한 조건부 결정을 나타낸다.
  fefa04941f0a39a5 90e7fdb672fa9ee4 A20A9A31: type == "ConditionsMap"이면 null이 아니어야 하며, 그렇지 않으면 이 필드를 설정해서는 안 된다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/deny:
- 6a67f29e8ca3e5dd 29A11: 무조건적 Deny 결정을 나타낸다.
  e03e903bc6ac4073 226c19f5039af970 A20A32: type == "Deny"이면 null이 아니어야 하며, 그렇지 않으면 이 필드를 설정해서는 안 된다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/noOpinion:
- c4744fd6e9051d94 2A31A1A14: 무조건적 NoOpinion 결정을 나타낸다.
  2a7b8ec5a9216510 9cff64ba0a012b14 A20A1A35: type == "NoOpinion"이면 null이 아니어야 하며, 그렇지 않으면 이 필드를 설정해서는 안 된다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/type:
- 3a5fa74aa93c327b 61: 결정의 타입을 나타내며, 열거형의 선택지를 구별하는 값으로 쓰인다.
- 527d8214470ef171 25A22: 인가자의 무조건적 Allow 결정을 나타낸다.
- 956f2265ac1b9c57 118: 요청 체인의 이후 단계에서 사용할 수 있는 요청 데이터에 따라 달라지므로 현 단계에서는 조건부인 인가자 결정을 나타낸다.
- 357c270e4465dc3d 25A21: 인가자의 무조건적 Deny 결정을 나타낸다.
- d923c9ed9f2cf887 25A1A173: 인가자의 무조건적 NoOpinion 결정을 나타낸다. 인가자가 요청을 허용할지 거부할지 특별히 판단하지 않았으므로, 유니온에서 뒤에 오는 다른 인가자가 판단할 수 있다는 뜻이다.
- 236e04da5262b6bd 102: 순서가 있는 하위 인가자 목록과 각 하위 인가자의 개별 결정으로 최종 결정을 계산하는 결정 타입이다.
  87d295ec62d253eb e20b7df314623280 A39A34A3A4A1A6A9A57: 따라서 결정은 Union 결정이 내부 노드이고 Deny/Allow/NoOpinion/ConditionsMap 결정이 리프 노드인 트리로 표현할 수 있으며, 리프 노드는 깊이 우선 순서로 방문한다.
io.k8s.api.authorization.v1.ConditionsAwareDecision/union:
- 77ce4ae665b0e77b 120A67A6A18A111A14A32A9A57A4A3A1A6: 순서가 있는 결정 트리를 구성하며, 이 트리에서 유니온 결정은 내부 노드로 표현되고 그 밖의 결정 타입은 모두 리프 노드이다. 평가할 때는 Allow 또는 Deny 결정을 찾을 때까지 리프 결정을 깊이 우선 순서로 평가한다. 해석하기 쉽도록 결정의 순서는 유니온 인가자 안의 인가자 순서와 일치하는 것이 좋지만, 맵의 키는 authorizerName이다. 리프 중 하나 이상은 ConditionsMap 타입이어야 한다. 그렇지 않으면 유니온을 Allow/Deny/NoOpinion 하나로 간단히 줄일 수 있기 때문이다.
- 4b975115396d69ab A32A33: type == "Union"이면 요소가 하나 이상 있어야 하며, 그렇지 않으면 이 필드를 설정해서는 안 된다.
io.k8s.api.authorization.v1.ConditionsMap:
- acb57f5131495e37 A9A35AA35: 모든 효과의 모든 조건에 걸쳐 ID를 키로 사용하는 조건의 맵을 나타낸다.
  5c9970b090f54bc5 b6df18af42e13a9a A2A9A20A25A12: ConditionsMap에는 Allow 조건이 하나 이상 있거나 Deny 조건이 하나 이상 있어야 한다.
  93f50b5dd6179859 5300d4a0cecbcebe A39: 조건은 모두 합쳐 128개를 넘을 수 없다.
  6603b3abb08cdd27 8482531a89c9c321 A129: 조건을 작성한 인가자가 요청을 허용하는지 거부하는지는 이후에 사용할 수 있는 데이터를 대상으로 조건을 평가하여 결정한다.
  66699b11c166606d 8f5ff05302884ff5 A59A1A6: 맵의 모든 조건이 false로 평가되면 최종 결정은 NoOpinion이어야 한다.
io.k8s.api.authorization.v1.ConditionsMap/allowConditions:
- f1c41cece4625bd5 5A34A10: 효과가 Allow인 조건을 담는다.
  066a22646034a591 5757401c1df093e9 A35A9A24A4: 이런 조건이 하나라도 true로 평가되면 ConditionsMap 전체가 Allow로 평가되어야 한다.
io.k8s.api.authorization.v1.ConditionsMap/denyConditions:
- ec5b674fce3eafe8 4A34A9: 효과가 Deny인 조건을 담는다.
  6274775d765b1bf7 27a10b36aa2d9f5b A42A9A24A3: 이런 조건이 하나라도 true 또는 오류로 평가되면 ConditionsMap 전체가 Deny로 평가되어야 한다.
io.k8s.api.authorization.v1.ConditionsMap/noOpinionConditions:
- 65f05ab44f668a1a 2A6A34A1A12: 효과가 NoOpinion인 조건을 담는다.
  ce8c1b645a897ca3 b2a1de6f81d022dd A42A9A24A1A6: 이런 조건이 하나라도 true 또는 오류로 평가되면 ConditionsMap 전체가 NoOpinion으로 평가되어야 한다.
io.k8s.api.authorization.v1.FieldSelectorAttributes:
- ac90f006eeb5243a A4A7A37: 필드를 기준으로 제한된 접근을 나타낸다.
  434cd8dbab5e0545 89476bdd6d8023c5 A28: 웹훅 작성자에게는 다음을 권장한다.
- 81304624a93e7779 9A35: rawSelector와 requirements가 동시에 설정되어 있지 않은지 확인한다.
- 817dd4043e52f016 33: requirements 필드가 설정되어 있으면 이를 고려한다.
- 04f1ad85480e80b2 29A17: rawSelector 필드가 설정되어 있어도 파싱하거나 고려하지 않는다.
- d7e934acdd765b2a A19AAA148: 이는 CVE-2022-2880 같은 문제의 재발을 막기 위한 것이며(즉, 서로 다른 시스템이 쿼리 파싱 방식을 정확히 맞춰야 하는 상황은 바람직하지 않다), 자세한 내용은 https://www.oxeye.io/resources/golang-parameter-smuggling-attack 문서를 참고한다.
  bc0227a963e9663b e2f27bc11ed5c62c A5A6A5A32: kube-apiserver의 *SubjectAccessReview 엔드포인트는 다음과 같이 동작한다.
- 30dee20fac75a64b A4A59: rawSelector가 비어 있고 requirements도 비어 있으면 요청은 제한되지 않는다.
- 833a2d7b3db907d5 A4A45A49: rawSelector가 있고 requirements가 비어 있으면 rawSelector를 파싱하고, 파싱에 성공하면 제한을 적용한다.
- 37358e60028f08f0 A4A69: rawSelector가 비어 있고 requirements가 있으면 requirements를 따라야 한다.
- f1999eb247bccc95 A4A60: rawSelector가 있고 requirements도 있으면 요청은 유효하지 않다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/rawSelector:
- 4e3ebada610e8543 3A77: 쿼리 파라미터에 포함될 필드 셀렉터를 직렬화한 것이다.
  2f78d0e22f8ad320 0d59ea91f5a88264 A45A7: 웹훅 구현체는 rawSelector를 무시하는 것이 좋다.
  f1980e0814c6d15d 305e06d2a42df8e4 A16A6A5A20A43: kube-apiserver의 *SubjectAccessReview는 requirements가 없으면 rawSelector를 파싱한다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/requirements:
- af8cbf5256720568 53: 필드 셀렉터를 파싱한 결과이다.
  9ba1e673b53d5310 47c412775d56e67b A61: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  dfe9957416c8bf91 a05d5f1f8512b9de A79: 웹훅 구현체는 requirements를 처리해야 하지만, 처리 방법은 웹훅이 정한다.
  c148b9a8b25f0c2a b2e659af69fb9361 A108: requirements는 요청의 범위를 좁히기만 하므로, 해석할 수 없으면 제한 없는 요청으로 간주하고 인가 여부를 판단해도 안전하다.
io.k8s.api.authorization.v1.LabelSelectorAttributes:
- f2a8ed6984f60205 A4A7A37: 레이블을 기준으로 제한된 접근을 나타낸다.
  818bdefc5974f180 89476bdd6d8023c5 A28: 웹훅 작성자에게는 다음을 권장한다.
io.k8s.api.authorization.v1.LabelSelectorAttributes/requirements:
- 7b1108c21e5dd5c3 53: 레이블 셀렉터를 파싱한 결과이다.
  2f89b90788f5f4e0 47c412775d56e67b A61: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  66ec70e9c6e417c1 a05d5f1f8512b9de A79: 웹훅 구현체는 requirements를 처리해야 하지만, 처리 방법은 웹훅이 정한다.
  435be2488917baed b2e659af69fb9361 A108: requirements는 요청의 범위를 좁히기만 하므로, 해석할 수 없으면 제한 없는 요청으로 간주하고 인가 여부를 판단해도 안전하다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview:
- 70bef06c55a5d1e4 A4A6A5A70: 로컬서브젝트액세스리뷰(LocalSubjectAccessReview)는 특정 네임스페이스에서 사용자나 그룹이 액션을 수행할 수 있는지 확인한다.
  946b1fe018ca153c 9a281eea31b1d1c2 A105: 이 리소스는 네임스페이스 범위이므로, 권한 확인까지 허용하는 정책을 네임스페이스 단위로 적용하기가 훨씬 쉽다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: 평가할 요청의 정보이다.
  2cc510978255dda8 95fb29b4b965fa6b 62: spec.namespace는 요청 대상 네임스페이스와 같아야 한다.
  a399e317610d07e3 37521ef1bb877440 A19: 비어 있으면 기본값이 적용된다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/status:
- 5aa30e46d7df4b52 70: 서버가 채우며 요청의 허용 여부를 나타낸다.
io.k8s.api.authorization.v1.NamedConditionsAwareDecision:
- c05ee64f9eebf469 A4A9A4A15A9A4A35: 이름이 있는 ConditionsAwareDecision이며, 유니온으로 묶인 인가자가 반환한다.
io.k8s.api.authorization.v1.NamedConditionsAwareDecision/authorizerName:
- 36669d4cbad2e800 10A72A77AAA14: 조건을 작성한 인가자의 이름이며, 조건을 평가할 때 API 서버 레플리카가 서로 다르더라도 올바른 Decision을 올바른 인가자와 짝지을 수 있게 한다.
  421822025106cf02 f9f0056d64cb740a A26: 이름은 시간이 지나도 동일하게 유지되어야 한다.
  b47006b23bf8dfbd 16c73086a64c9888 A68: 이 이름은 해당 유니온 인가자 안에서 고유해야 하며, 전역에서 고유할 필요는 없다.
io.k8s.api.authorization.v1.NamedConditionsAwareDecision/decision:
- 4acc2dbcbb58be03 56: 인가자가 반환한 내부 결정을 담는다.
io.k8s.api.authorization.v1.NonResourceAttributes:
- 04b8ef2e857a1deb A2A7A79A18: 리소스가 아닌 대상을 요청할 때 Authorizer 인터페이스에 제공되는 인가 속성을 담는다.
io.k8s.api.authorization.v1.NonResourceAttributes/path:
- e3587bb700256f44 9AAA16: 요청의 URL 경로이다.
io.k8s.api.authorization.v1.NonResourceAttributes/verb:
- b6ea7770d26fab2f 17AAAA4: 표준 HTTP 동사이다.
io.k8s.api.authorization.v1.NonResourceRule:
- 7e6171b400d3f11b A2A7A54: 리소스가 아닌 대상에 적용하는 규칙의 정보이다.
io.k8s.api.authorization.v1.NonResourceRule/nonResourceURLs:
- 3b3d155afeafb7b2 3A7AAA47: 사용자에게 접근을 허용할 부분 URL의 집합이다.
  d11e6bdb2b645a9f c6c541d6b34a1b3b 45: '*는 경로의 마지막 세그먼트에 단독으로만 사용할 수 있다.'
  c0dd6ebc8bdbe807 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.NonResourceRule/verbs:
- 4ea8510da442db60 35AAA41: '리소스가 아닌 대상에 사용하는 쿠버네티스 API 동사(예: get, post, put, delete, patch, head, options)의 목록이다.'
  70ea6c20ef88d1bd 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
- f12a4b188a4ecf02 A33AAA41: '리소스가 아닌 대상에 사용하는 쿠버네티스 API 동사(예: get, post, put, delete, patch, head, options)의 목록이다.'
  ea14db1d366671e1 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes:
- 41d1dd9d73bbcc78 A7A76A18: 리소스를 요청할 때 Authorizer 인터페이스에 제공되는 인가 속성을 담는다.
io.k8s.api.authorization.v1.ResourceAttributes/fieldSelector:
- 2d9112f215d002da 5A49: 필드를 기준으로 한 접근 제한을 나타낸다.
  5400594d56d8a141 cd64341c96f75c47 A31: 접근 범위를 좁힐 수만 있고 넓힐 수는 없다.
- bab77c45e78b0248 A20: 알파 필드이다.
  93c0a3f3bbc0fcc5 213e4b479e8d3b9d A29A8A3A36: 이 필드를 사용하려면 `AuthorizeWithSelectors` 기능 게이트(기본적으로 비활성화됨)를 활성화해야 한다.
io.k8s.api.authorization.v1.ResourceAttributes/group:
- 38160d1014e1da59 10AAAA9A7: 리소스의 API 그룹이다.
  0bf6769b16441e88 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/labelSelector:
- 6417c5961469b02c 5A50: 레이블을 기준으로 한 접근 제한을 나타낸다.
  32339829742ec0b6 cd64341c96f75c47 A31: 접근 범위를 좁힐 수만 있고 넓힐 수는 없다.
io.k8s.api.authorization.v1.ResourceAttributes/name:
- c69c261530d4dfe5 66: '"get"으로 요청하거나 "delete"로 삭제하는 리소스의 이름이다.'
  cc07ed27372f85ee 9f60ccaa48ff9d39 13: '""(빈 값)은 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/namespace:
- ccf02e376e6a3a17 48A81A4A6A5A88A6A5A7A3A6A5A5: 요청한 액션의 네임스페이스이다. 현재는 네임스페이스가 없는 경우와 모든 네임스페이스인 경우를 구분하지 않는다. 로컬서브젝트액세스리뷰에서 ""(빈 값)에는 기본값이 적용된다. 클러스터 범위의 리소스에서 ""(빈 값)은 그대로 빈 값이다. 서브젝트액세스리뷰 또는 셀프서브젝트액세스리뷰의 네임스페이스 범위 리소스에서 ""(빈 값)은 "전체"를 의미한다.
io.k8s.api.authorization.v1.ResourceAttributes/resource:
- 55bf14fc74cbbcf8 39: 존재하는 리소스 타입 중 하나이다.
  bd3572d1f998d98b 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/subresource:
- 05d4f2a3400f63d7 42: 존재하는 리소스 타입 중 하나이다.
  8c8be009a69cc7f8 4d807d3e0d9f87ba 9: '""는 없음을 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/verb:
- 46498aa6bd8b3a27 25AAA43: get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사이다.
  76826ae4ad0f6998 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/version:
- 6c9b4b4ca75ca436 12AAAA11A7: 리소스의 API 버전이다.
  72f2df7bb906324b 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule:
- f8fee020712808bf A7A60: 주체가 리소스에 수행할 수 있는 액션의 목록이다.
  e7077c172a2aa5df 8f64bfba23c9d627 A72: 목록의 순서에는 의미가 없으며, 항목이 중복되거나 빠져 있을 수 있다.
io.k8s.api.authorization.v1.ResourceRule/apiGroups:
- 371680ad0fc5faa5 3A19AAAA28: 리소스를 포함하는 APIGroup의 이름이다.
  9334a50bce5ac3bc c4815815718e3a2e A9AAA75AAA18: API 그룹을 여러 개 지정하면, 그중 어느 그룹에서든 나열된 리소스를 대상으로 요청한 액션이 모두 허용된다.
  59f3539cccf0aed3 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resourceNames:
- 794ba0109a4a7855 8A52: 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  b1d027cfb52d9494 3b241353bf10bbc2 A37: 비어 있으면 모두 허용된다.
  e928bae399d9ce90 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resources:
- dd786214def30e84 44: 이 규칙이 적용되는 리소스의 목록이다.
  9647e5337af79155 3763cb2892a0575c 25A5: '"*"는 지정된 apiGroups의 모든 리소스를 의미한다.'
  2ecc1bfcf0021a10 dda0ecc5daf57709 62A5: '"*/foo"는 지정된 apiGroups에 있는 모든 리소스의 하위 리소스 ''foo''를 나타낸다.'
io.k8s.api.authorization.v1.ResourceRule/verbs:
- 0fbfbe3f477e9daa 32AAA44: '리소스에 사용하는 쿠버네티스 API 동사(예: get, list, watch, create, update, delete, proxy)의 목록이다.'
  0a80bb8e9e18305e 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
- 59089b1f748b844e A30AAA44: '리소스에 사용하는 쿠버네티스 API 동사(예: get, list, watch, create, update, delete, proxy)의 목록이다.'
  8e342d4883b9150a 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.SelfSubjectAccessReview:
- d9176d157bd62c76 A3A6A5A52: 셀프서브젝트액세스리뷰(SelfSubjectAccessReview)는 현재 사용자가 액션을 수행할 수 있는지 확인한다.
  a7b7ba6f5315ecaf 7032564795a54884 A45: spec.namespace를 비워 두면 "모든 네임스페이스에서"라는 뜻이다.
  31fb0390be916827 56bcef7fe48997b5 A83: 사용자는 자신이 액션을 수행할 수 있는지 언제나 확인할 수 있어야 하므로 자신의 권한 확인(Self)은 특별하게 취급한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: 평가할 요청의 정보이다.
  5f71c97b25e4a7a8 0de0e8ac3f9b0924 24: user와 groups는 비어 있어야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec:
- f69e5811373874a1 A3A6A5A5A35A19A15A7A18: 접근 요청의 내용이다. resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- 060a3e507dd4cbf7 A3A6A5A5A35A11A7A12A12A2A7A12A18: 접근 요청의 내용이다. ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/authorizationOptions:
- 69e7f5ea0ba0e277 13A66: 클라이언트의 인가 처리 능력을 지정하는 옵션을 담는다.
  4c9235df1752c967 b117751a4317f4f5 A72: 설정하지 않으면 하위 호환성을 위해 무조건적 인가만 지원된다.
  0ce1a0bcd0b8501a bdba43ed22942e9c A10A10A30: ConditionalAuthorization 기능을 활성화해야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/nonResourceAttributes:
- 9700b35d9ce94456 3A7A57: 리소스가 아닌 대상에 접근하는 요청의 정보이다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/resourceAttributes:
- b1e9e4bb48c31652 8A54: 리소스에 접근하는 요청의 정보이다.
- 4da33930197383ef A7A12A54: 리소스에 접근하는 요청의 정보이다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview:
- 6c26840fd95a0915 A3A6A4A70: SelfSubjectRulesReview는 현재 사용자가 네임스페이스 안에서 수행할 수 있는 액션을 나열한다.
  933ca143fb1499b5 bc0ebf5061a2cfd2 A118: 서버의 인가 모드와 평가 중 발생한 오류에 따라, 반환되는 액션 목록이 불완전할 수 있다.
  a566a4c64e9f9491 a8c367c44de4a41c A3A6A4A19AA68: SelfSubjectRulesReview는 UI에서 액션을 표시하거나 숨길 때, 또는 최종 사용자가 자신의 권한을 빠르게 파악하도록 도울 때 사용하는 것이 좋다.
  5fd01a41b3b425f7 c44e5f2d1a377d2f A7AAAA122: 혼동된 대리인(confused deputy), 캐시 수명/무효화, 정확성 문제가 생길 수 있으므로 외부 시스템이 인가를 결정하는 데는 절대 사용해서는 안 된다.
  5d2bdd1c9c34ec42 b85979dd6dc21339 A6A5A8A4A5A55AAA6: 인가 결정을 API 서버에 맡기려면 서브젝트액세스리뷰와 LocalAccessReview를 사용하는 것이 올바른 방법이다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview/status:
- 267c42bebd1ca4ca 69: 서버가 채우며 사용자가 수행할 수 있는 액션의 집합을 나타낸다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec:
- 344e3d27b32f7ff4 A3A6A4A5A29A3A6A4A5: SelfSubjectRulesReview의 명세이다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec/namespace:
- 5b3cae1268c9e3cf 27: 규칙을 평가할 네임스페이스이다.
  81b9872fbd5de487 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.authorization.v1.SubjectAccessReview:
- 22a95d1f8919bb63 A6A5A53: 서브젝트액세스리뷰(SubjectAccessReview)는 사용자나 그룹이 액션을 수행할 수 있는지 확인한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec:
- c5956a569bba6ac1 A6A5A5A35: 접근 요청의 내용이다.
  6658b7b5359fe094 6829566daabfc29f A19A15A7A18: resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- 64b98f744efbb0e0 A6A5A5A35A11A7A12A12A2A7A12A18: 접근 요청의 내용이다. ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/extra:
- d271f68b3869f553 25A3A2A30: 인증자의 user.Info.GetExtra() 메서드에 대응한다.
  28e870feb7b67cbb 34af17b602abdaaa A52: 이 값은 인가자에 입력되므로 여기에도 있어야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/groups:
- 235cd8d81db2ab85 32: 검사할 그룹이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/uid:
- 5681cc10a2fd2b5c 36: 요청하는 사용자의 uid 정보이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/user:
- fa9a82116720edae 28: 검사할 사용자이다.
  a2ec0cfaec265b97 8f8a94a34162f372 A11A9A26A5A28: '"User"는 지정하고 "Groups"는 지정하지 않으면 User가 어느 그룹에도 속하지 않는다고 가정하고 검사한다.'
io.k8s.api.authorization.v1.SubjectAccessReviewStatus:
- 7a8d10ffc505f34b A6A5A5A5: SubjectAccessReviewStatus
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/allowed:
- e33be7cb314fa010 17A42: '필수: 액션이 허용되면 true, 그렇지 않으면 false이다.'
- e5720c7241796481 52: 액션이 허용되면 true, 그렇지 않으면 false이다.
  d50bfbb101d7453b 45667625da50e941 58A10: allowed=true는 denied=true 및 conditionalDecision != nil과 함께 사용할 수 없다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/conditionalDecision:
- 78d0e2df6b073c96 11A60A14A44A27A30A9A4A7A3A9A4A9A4A7A3A6A4A3A1A35A6A5A5A5A9A6A5A5A5A10A30A13A7A12A9A5A4A10A10A30: 인가자가 반환한 조건부 결정을 나타낸다. conditionalDecision이 설정되어 있으면 allowed, denied, reason, evaluationError는 각각 제로 값이어야 한다. Allow/Deny/NoOpinion 결정은 SubjectAccessReviewStatus.Allowed와 SubjectAccessReviewStatus.Denied만으로 표현할 수 있으므로, 최상위 결정 타입은 ConditionsAwareDecisionTypeConditionsMap 또는 ConditionsAwareDecisionTypeUnion이어야 한다. spec.authorizationOptions.handledDecisionTypes에 `ConditionsMap`과 `Union`이 포함된 경우에만 설정할 수 있다. ConditionalAuthorization 기능을 활성화해야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/denied:
- 7fc92b7e9f7aebc1 16A41A93A19A12: '선택 사항: 액션이 거부되면 true, 그렇지 않으면 false이다. allowed와 denied가 모두 false이면 인가자가 그 액션의 인가 여부를 판단하지 않은 것이다. Allowed가 true이면 Denied는 true일 수 없다.'
- 29d9b804e8bcc673 16: '선택 사항: 액션이 거부되면 true, 그렇지 않으면 false이다.'
  d4f86f56872ec3d1 31e3797cf8fa6c83 A41A42A72: allowed가 false이고 denied가 false이며 conditionalDecision이 설정되어 있지 않으면 인가자가 그 액션의 인가 여부를 판단하지 않은 것이다.
  af1a2fb94c48d465 8ed130f91e36370b 58A10: denied=true는 allowed=true 및 conditionalDecision != nil과 함께 사용할 수 없다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/evaluationError:
- 832def818a8e30b7 10A66: 인가 확인 중에 오류가 발생했음을 나타낸다.
  765cb7c7e903097a 86f49a58e6c91723 A89: 오류가 발생하더라도 인가 여부를 판단할 수 있는 경우는 얼마든지 있다.
  a7a36bd2c819651d eb229c8e2c62e214 A10AAAA77: 예를 들어 RBAC에서 롤 하나가 없더라도, 요청을 판단하기에 충분한 롤이 남아 있고 바인딩되어 있을 수 있다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/reason:
- 1bd07722bbc4ac98 16A39: '선택 사항: 요청이 허용되거나 거부된 이유를 나타낸다.'
io.k8s.api.authorization.v1.SubjectRulesReviewStatus:
- aa3005a85a3f02b8 A6A4A5A35: 규칙 확인의 결과이다.
  5a9fcc0336ef4973 d1d97aa6000af97b A117: 서버에 구성된 인가자와 평가 중에 발생한 오류에 따라 결과가 불완전할 수 있다.
  95aa7feb38668f7f c214d175cf418c3a A124: 인가 규칙은 누적되므로, 규칙이 목록에 있으면 그 목록이 불완전하더라도 주체에게 해당 권한이 있다고 보아도 된다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/evaluationError:
- 9a4ec7c9ba93a102 10A30A4: Rules와 함께 나타날 수 있다.
  8a925f6aeb3964ba 991d1c6a0bdd42ee A101A7A9A2A7A19: '규칙 평가 중에 오류가 발생하여(예: 인가자가 규칙 평가를 지원하지 않음) ResourceRules나 NonResourceRules가 불완전할 수 있음을 나타낸다.'
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/incomplete:
- 8080410e1fc58236 59: 이 호출이 반환한 규칙이 불완전하면 true이다.
  2749511031da7908 098e26c05e86c7ce A98: 외부 인가자 등이 규칙 평가를 지원하지 않을 때 가장 흔히 발생한다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/nonResourceRules:
- 750a4ba300c5eac5 3A7A64: 리소스가 아닌 대상에 주체가 수행할 수 있는 액션의 목록이다.
  5aaae3c6c8062498 8f64bfba23c9d627 A72: 목록의 순서에는 의미가 없으며, 항목이 중복되거나 빠져 있을 수 있다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/resourceRules:
- 4c8a70f918540ac2 8A61: 주체가 리소스에 수행할 수 있는 액션의 목록이다.
  314186815aea78d8 8f64bfba23c9d627 A72: 목록의 순서에는 의미가 없으며, 항목이 중복되거나 빠져 있을 수 있다.
io.k8s.api.authorization.v1.UnconditionalDecision:
- f24a56e6302f0d86 A12A61: 무조건적 결정과 관련된 데이터를 나타낸다.
