# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authorization.v1.FieldSelectorAttributes:
- ac90f006eeb5243a A4A7A37: FieldSelectorAttributes는 필드로 제한된 접근을 나타낸다.
  434cd8dbab5e0545 89476bdd6d8023c5 A28: 웹훅 작성자에게는 다음을 권장한다.
- 81304624a93e7779 9A35: rawSelector와 requirements가 동시에 설정되어 있지 않은지 확인한다.
- 817dd4043e52f016 33: requirements 필드가 설정되어 있으면 이를 고려한다.
- 04f1ad85480e80b2 29A17: rawSelector 필드가 설정되어 있어도 이를 파싱하거나 고려하려고 하지 않는다.
- d7e934acdd765b2a A19AAA148: 이는 CVE-2022-2880 같은 문제의 재발을 피하기 위한 것이며(즉, 쿼리를 정확히 어떻게 파싱할지 서로 다른 시스템이 합의하도록 하는 일은 바람직하지 않다), 자세한 내용은 https://www.oxeye.io/resources/golang-parameter-smuggling-attack 문서를 참고한다.
  bc0227a963e9663b e2f27bc11ed5c62c A5A6A5A32: 'kube-apiserver의 *SubjectAccessReview 엔드포인트에서는 다음과 같다:'
- 30dee20fac75a64b A4A59: rawSelector가 비어 있고 requirements도 비어 있으면 요청은 제한되지 않는다.
- 833a2d7b3db907d5 A4A45A49: rawSelector가 있고 requirements가 비어 있으면 rawSelector가 파싱되며, 파싱에 성공하면 제한이 적용된다.
- 37358e60028f08f0 A4A69: rawSelector가 비어 있고 requirements가 있으면 requirements를 따라야 한다.
- f1999eb247bccc95 A4A60: rawSelector가 있고 requirements도 있으면 요청은 유효하지 않다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/rawSelector:
- 4e3ebada610e8543 3A77: rawSelector는 쿼리 파라미터에 포함될 필드 셀렉터를 직렬화한 것이다.
  2f78d0e22f8ad320 0d59ea91f5a88264 A45A7: 웹훅 구현은 rawSelector를 무시하는 것이 좋다.
  f1980e0814c6d15d 305e06d2a42df8e4 A16A6A5A20A43: kube-apiserver의 *SubjectAccessReview는 requirements가 없는 한 rawSelector를 파싱한다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/requirements:
- af8cbf5256720568 53: requirements는 필드 셀렉터를 파싱하여 해석한 결과이다.
  9ba1e673b53d5310 47c412775d56e67b A61: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  dfe9957416c8bf91 a05d5f1f8512b9de A79: 웹훅 구현은 requirements를 처리해야 하지만, 처리 방법은 웹훅에 달려 있다.
  c148b9a8b25f0c2a b2e659af69fb9361 A108: requirements는 요청을 제한하기만 할 수 있으므로, requirements를 이해하지 못하면 제한 없는 요청으로 보고 인가해도 안전하다.
io.k8s.api.authorization.v1.LabelSelectorAttributes:
- f2a8ed6984f60205 A4A7A37: LabelSelectorAttributes는 레이블로 제한된 접근을 나타낸다.
  818bdefc5974f180 89476bdd6d8023c5 A28: 웹훅 작성자에게는 다음을 권장한다.
io.k8s.api.authorization.v1.LabelSelectorAttributes/requirements:
- 7b1108c21e5dd5c3 53: requirements는 레이블 셀렉터를 파싱하여 해석한 결과이다.
  2f89b90788f5f4e0 47c412775d56e67b A61: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  66ec70e9c6e417c1 a05d5f1f8512b9de A79: 웹훅 구현은 requirements를 처리해야 하지만, 처리 방법은 웹훅에 달려 있다.
  435be2488917baed b2e659af69fb9361 A108: requirements는 요청을 제한하기만 할 수 있으므로, requirements를 이해하지 못하면 제한 없는 요청으로 보고 인가해도 안전하다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview:
- 70bef06c55a5d1e4 A4A6A5A70: LocalSubjectAccessReview는 사용자나 그룹이 주어진 네임스페이스에서 어떤 동작을 수행할 수 있는지 확인한다.
  946b1fe018ca153c 9a281eea31b1d1c2 A105: 네임스페이스 범위의 리소스가 있으면 권한 확인을 포함하는 네임스페이스 범위의 정책을 훨씬 쉽게 부여할 수 있다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: spec은 평가 중인 요청에 대한 정보를 담는다.
  2cc510978255dda8 95fb29b4b965fa6b 62: spec.namespace는 요청을 보낸 대상 네임스페이스와 같아야 한다.
  a399e317610d07e3 37521ef1bb877440 A19: 비어 있으면 기본값이 적용된다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/status:
- 5aa30e46d7df4b52 70: status는 서버가 채우며 요청의 허용 여부를 나타낸다.
io.k8s.api.authorization.v1.NonResourceAttributes:
- 04b8ef2e857a1deb A2A7A79A18: NonResourceAttributes는 리소스가 아닌 대상에 대한 요청에서 Authorizer 인터페이스가 사용할 수 있는 인가 속성을 포함한다.
io.k8s.api.authorization.v1.NonResourceAttributes/path:
- e3587bb700256f44 9AAA16: path는 요청의 URL 경로이다.
io.k8s.api.authorization.v1.NonResourceAttributes/verb:
- b6ea7770d26fab2f 17AAAA4: verb는 표준 HTTP 동사이다.
io.k8s.api.authorization.v1.NonResourceRule:
- 7e6171b400d3f11b A2A7A54: NonResourceRule은 리소스가 아닌 대상에 대한 규칙을 기술하는 정보를 담는다.
io.k8s.api.authorization.v1.NonResourceRule/nonResourceURLs:
- 3b3d155afeafb7b2 3A7AAA47: nonResourceURLs는 사용자가 접근할 수 있어야 하는 부분 URL의 집합이다.
  d11e6bdb2b645a9f c6c541d6b34a1b3b 45: '*는 허용되지만 경로의 마지막 단계 전체로만 사용할 수 있다.'
  c0dd6ebc8bdbe807 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.NonResourceRule/verbs:
- 4ea8510da442db60 35AAA41: verbs는 get, post, put, delete, patch, head, options와 같은, 리소스가 아닌 대상에 대한 쿠버네티스 API 동사의 목록이다.
  70ea6c20ef88d1bd 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
- f12a4b188a4ecf02 A33AAA41: Verb는 get, post, put, delete, patch, head, options와 같은, 리소스가 아닌 대상에 대한 쿠버네티스 API 동사의 목록이다.
  ea14db1d366671e1 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes:
- 41d1dd9d73bbcc78 A7A76A18: ResourceAttributes는 리소스 요청에서 Authorizer 인터페이스가 사용할 수 있는 인가 속성을 포함한다.
io.k8s.api.authorization.v1.ResourceAttributes/fieldSelector:
- 2d9112f215d002da 5A49: fieldSelector는 필드에 기반한 접근 제한을 기술한다.
  5400594d56d8a141 cd64341c96f75c47 A31: 접근을 제한할 수만 있고 넓힐 수는 없다.
io.k8s.api.authorization.v1.ResourceAttributes/group:
- 38160d1014e1da59 10AAAA9A7: group은 리소스의 API 그룹이다.
  0bf6769b16441e88 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/labelSelector:
- 6417c5961469b02c 5A50: labelSelector는 레이블에 기반한 접근 제한을 기술한다.
  32339829742ec0b6 cd64341c96f75c47 A31: 접근을 제한할 수만 있고 넓힐 수는 없다.
io.k8s.api.authorization.v1.ResourceAttributes/name:
- c69c261530d4dfe5 66: name은 "get"으로 요청되거나 "delete"로 삭제되는 리소스의 이름이다.
  cc07ed27372f85ee 9f60ccaa48ff9d39 13: '""(빈 값)은 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/namespace:
- ccf02e376e6a3a17 48A81A4A6A5A88A6A5A7A3A6A5A5: namespace는 요청되는 동작의 네임스페이스이다. 현재는 네임스페이스가 없는 경우와 모든 네임스페이스인 경우를 구분하지 않는다. LocalSubjectAccessReview에서 ""(빈 값)에는 기본값이 적용된다. 클러스터 범위의 리소스에서 ""(빈 값)은 빈 값이다. SubjectAccessReview 또는 SelfSubjectAccessReview의 네임스페이스 범위 리소스에서 ""(빈 값)은 "전체"를 의미한다.
io.k8s.api.authorization.v1.ResourceAttributes/resource:
- 55bf14fc74cbbcf8 39: resource는 기존 리소스 타입 중 하나이다.
  bd3572d1f998d98b 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/subresource:
- 05d4f2a3400f63d7 42: subresource는 기존 리소스 타입 중 하나이다.
  8c8be009a69cc7f8 4d807d3e0d9f87ba 9: '""는 없음을 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/verb:
- 46498aa6bd8b3a27 25AAA43: verb는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사이다.
  76826ae4ad0f6998 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/version:
- 6c9b4b4ca75ca436 12AAAA11A7: version은 리소스의 API 버전이다.
  72f2df7bb906324b 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule:
- f8fee020712808bf A7A60: ResourceRule은 주체가 리소스에 수행하도록 허용된 동작의 목록이다.
  e7077c172a2aa5df 8f64bfba23c9d627 A72: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
io.k8s.api.authorization.v1.ResourceRule/apiGroups:
- 371680ad0fc5faa5 3A19AAAA28: apiGroups는 리소스를 포함하는 APIGroup의 이름이다.
  9334a50bce5ac3bc c4815815718e3a2e A9AAA75AAA18: API 그룹을 여러 개 지정하면, 어느 API 그룹에서든 열거된 리소스 중 하나에 대해 요청된 모든 동작이 허용된다.
  59f3539cccf0aed3 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resourceNames:
- 794ba0109a4a7855 8A52: resourceNames는 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  b1d027cfb52d9494 3b241353bf10bbc2 A37: 빈 집합은 모든 것이 허용됨을 의미한다.
  e928bae399d9ce90 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resources:
- dd786214def30e84 44: resources는 이 규칙이 적용되는 리소스의 목록이다.
  9647e5337af79155 3763cb2892a0575c 25A5: '"*"는 지정된 apiGroups에 있는 전체를 의미한다.'
  2ecc1bfcf0021a10 dda0ecc5daf57709 62A5: '"*/foo"는 지정된 apiGroups에 있는 모든 리소스의 하위 리소스 ''foo''를 나타낸다.'
io.k8s.api.authorization.v1.ResourceRule/verbs:
- 0fbfbe3f477e9daa 32AAA44: verbs는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사의 목록이다.
  0a80bb8e9e18305e 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
- 59089b1f748b844e A30AAA44: Verb는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사의 목록이다.
  8e342d4883b9150a 84cb772f0a80f497 8: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.SelfSubjectAccessReview:
- d9176d157bd62c76 A3A6A5A52: SelfSubjectAccessReview는 현재 사용자가 어떤 동작을 수행할 수 있는지 확인한다.
  a7b7ba6f5315ecaf 7032564795a54884 A45: spec.namespace를 채우지 않으면 "모든 네임스페이스에서"를 의미한다.
  31fb0390be916827 56bcef7fe48997b5 A83: 사용자는 자신이 어떤 동작을 수행할 수 있는지 항상 확인할 수 있어야 하므로, Self는 특수한 경우이다.
io.k8s.api.authorization.v1.SelfSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: spec은 평가 중인 요청에 대한 정보를 담는다.
  5f71c97b25e4a7a8 0de0e8ac3f9b0924 24: user와 groups는 비어 있어야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec:
- 5c460114b2acf391 A3A6A5A5A35: SelfSubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  f69e5811373874a1 6829566daabfc29f A19A15A7A18: resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- 5c460114b2acf391 A3A6A5A5A35: SelfSubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  060a3e507dd4cbf7 2e9a7e8e301db25b A11A7A12A12A2A7A12A18: ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/nonResourceAttributes:
- 9700b35d9ce94456 3A7A57: nonResourceAttributes는 리소스가 아닌 대상에 대한 접근 요청의 정보를 기술한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/resourceAttributes:
- b1e9e4bb48c31652 8A54: resourceAttributes는 리소스에 대한 접근 요청의 정보를 기술한다.
- 4da33930197383ef A7A12A54: ResourceAuthorizationAttributes는 리소스에 대한 접근 요청의 정보를 기술한다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview:
- 6c26840fd95a0915 A3A6A4A70: SelfSubjectRulesReview는 현재 사용자가 네임스페이스 안에서 수행할 수 있는 동작의 집합을 열거한다.
  933ca143fb1499b5 bc0ebf5061a2cfd2 A118: 반환되는 동작 목록은 서버의 인가 모드와 평가 중에 발생한 오류에 따라 불완전할 수 있다.
  a566a4c64e9f9491 a8c367c44de4a41c A3A6A4A19AA68: SelfSubjectRulesReview는 UI에서 동작을 표시하거나 숨기는 데, 또는 최종 사용자가 자신의 권한을 빠르게 파악하도록 하는 데 사용해야 한다.
  5fd01a41b3b425f7 c44e5f2d1a377d2f A7AAAA122: 혼동된 대리인(confused deputy), 캐시 수명/무효화, 정확성 문제가 생기므로 외부 시스템이 인가 결정을 내리는 데 절대 사용해서는 안 된다.
  5d2bdd1c9c34ec42 b85979dd6dc21339 A6A5A8A4A5A55AAA6: 인가 결정을 API 서버에 맡기는 올바른 방법은 SubjectAccessReview와 LocalAccessReview이다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview/status:
- 267c42bebd1ca4ca 69: status는 서버가 채우며 사용자가 수행할 수 있는 동작의 집합을 나타낸다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec:
- 344e3d27b32f7ff4 A3A6A4A5A29A3A6A4A5: SelfSubjectRulesReviewSpec은 SelfSubjectRulesReview의 명세를 정의한다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec/namespace:
- 5b3cae1268c9e3cf 27: 규칙을 평가할 네임스페이스이다.
  81b9872fbd5de487 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.authorization.v1.SubjectAccessReview:
- 22a95d1f8919bb63 A6A5A53: SubjectAccessReview는 사용자나 그룹이 어떤 동작을 수행할 수 있는지 확인한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec:
- c5956a569bba6ac1 A6A5A5A35: SubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  6658b7b5359fe094 6829566daabfc29f A19A15A7A18: resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- c5956a569bba6ac1 A6A5A5A35: SubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  64b98f744efbb0e0 2e9a7e8e301db25b A11A7A12A12A2A7A12A18: ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/extra:
- d271f68b3869f553 25A3A2A30: extra는 인증자의 user.Info.GetExtra() 메서드에 대응한다.
  28e870feb7b67cbb 34af17b602abdaaa A52: 그 값이 인가자의 입력이므로 여기에도 반영되어야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/groups:
- 235cd8d81db2ab85 32: groups는 테스트하려는 그룹이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/uid:
- 5681cc10a2fd2b5c 36: 요청하는 사용자의 uid 정보이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/user:
- fa9a82116720edae 28: user는 테스트하려는 사용자이다.
  a2ec0cfaec265b97 8f8a94a34162f372 A11A9A26A5A28: '"User"는 지정하고 "Groups"는 지정하지 않으면 "User가 어떤 그룹에도 속하지 않는다면 어떻게 되는가"로 해석된다.'
io.k8s.api.authorization.v1.SubjectAccessReviewStatus:
- 7a8d10ffc505f34b A6A5A5A5: SubjectAccessReviewStatus
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/allowed:
- 0c44f8a85e622b23 17: allowed는 필수이다.
  e33be7cb314fa010 5da18d9e627937a7 A42: 동작이 허용되는 경우 True이고, 그렇지 않으면 false이다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/denied:
- 29d9b804e8bcc673 16: denied는 선택 사항이다.
  a6e8c3cdecb8fe72 7675411da5c7174f A41: 동작이 거부되는 경우 True이고, 그렇지 않으면 false이다.
  c30bbdef3ea384a6 3261640c8c08a48b A93: allowed가 false이고 denied도 false이면 인가자는 그 동작의 인가 여부에 대해 의견이 없는 것이다.
  7fc92b7e9f7aebc1 5c64a9f3075a72d7 A19A12: Allowed가 true이면 Denied는 true일 수 없다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/evaluationError:
- 832def818a8e30b7 10A66: evaluationError는 인가 확인 중에 어떤 오류가 발생했음을 나타낸다.
  765cb7c7e903097a 86f49a58e6c91723 A89: 오류가 발생하더라도 인가 상태를 계속 판단할 수 있는 경우가 얼마든지 있다.
  a7a36bd2c819651d eb229c8e2c62e214 A10AAAA77: 예를 들어 RBAC에서 롤 하나가 누락되었더라도, 요청을 판단하기에 충분한 롤이 여전히 존재하고 바인딩되어 있을 수 있다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/reason:
- 1e89ffb1eb1a8102 16: reason은 선택 사항이다.
  1bd07722bbc4ac98 b52a1220ccb16407 A39: 요청이 허용되거나 거부된 이유를 나타낸다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus:
- aa3005a85a3f02b8 A6A4A5A35: SubjectRulesReviewStatus는 규칙 확인의 결과를 담는다.
  5a9fcc0336ef4973 d1d97aa6000af97b A117: 이 확인은 서버에 구성된 인가자의 집합과 평가 중에 발생한 오류에 따라 불완전할 수 있다.
  95aa7feb38668f7f c214d175cf418c3a A124: 인가 규칙은 누적되므로, 어떤 규칙이 목록에 있으면 그 목록이 불완전하더라도 주체에게 해당 권한이 있다고 가정해도 안전하다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/evaluationError:
- 9a4ec7c9ba93a102 10A30A4: evaluationError는 Rules와 함께 나타날 수 있다.
  8a925f6aeb3964ba 991d1c6a0bdd42ee A101A7A9A2A7A19: 규칙 평가를 지원하지 않는 인가자가 있는 경우처럼 규칙 평가 중에 오류가 발생했으며, ResourceRules 및/또는 NonResourceRules가 불완전할 수 있음을 나타낸다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/incomplete:
- 8080410e1fc58236 59: incomplete는 이 호출이 반환한 규칙이 불완전하면 true이다.
  2749511031da7908 098e26c05e86c7ce A98: 외부 인가자 같은 인가자가 규칙 평가를 지원하지 않을 때 가장 흔히 발생한다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/nonResourceRules:
- 750a4ba300c5eac5 3A7A64: nonResourceRules는 주체가 리소스가 아닌 대상에 수행하도록 허용된 동작의 목록이다.
  5aaae3c6c8062498 8f64bfba23c9d627 A72: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/resourceRules:
- 4c8a70f918540ac2 8A61: resourceRules는 주체가 리소스에 수행하도록 허용된 동작의 목록이다.
  314186815aea78d8 8f64bfba23c9d627 A72: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
