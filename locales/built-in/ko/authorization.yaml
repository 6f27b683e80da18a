# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authorization.v1.FieldSelectorAttributes:
- 271443de783a48f0: FieldSelectorAttributes는 필드로 제한된 접근을 나타낸다.
  aebcd20795850c98: 웹훅 작성자에게는 다음을 권장한다.
- 9b3eefbe305358d9: rawSelector와 requirements가 동시에 설정되어 있지 않은지 확인한다.
- 817dd4043e52f016: requirements 필드가 설정되어 있으면 이를 고려한다.
- 49c45ca25c4e9562: rawSelector 필드가 설정되어 있어도 이를 파싱하거나 고려하려고 하지 않는다.
- f980cee7eeed7aea: 이는 CVE-2022-2880 같은 문제의 재발을 피하기 위한 것이며(즉, 쿼리를 정확히 어떻게 파싱할지 서로 다른 시스템이 합의하도록 하는 일은 바람직하지 않다), 자세한 내용은 https://www.oxeye.io/resources/golang-parameter-smuggling-attack 문서를 참고한다.
  23260c7eada7a7cb: 'kube-apiserver의 *SubjectAccessReview 엔드포인트에서는 다음과 같다:'
- e5c573bcef9bb78b: rawSelector가 비어 있고 requirements도 비어 있으면 요청은 제한되지 않는다.
- 5091cbfde0a0a11a: rawSelector가 있고 requirements가 비어 있으면 rawSelector가 파싱되며, 파싱에 성공하면 제한이 적용된다.
- ebe6f485d0d191ac: rawSelector가 비어 있고 requirements가 있으면 requirements를 따라야 한다.
- b64c96d3af4b8ea7: rawSelector가 있고 requirements도 있으면 요청은 유효하지 않다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/rawSelector:
- d80ad5a4bb66fc5a: rawSelector는 쿼리 파라미터에 포함될 필드 셀렉터를 직렬화한 것이다.
  a001baf5afa90377: 웹훅 구현은 rawSelector를 무시하는 것이 좋다.
  4a7a8224c6ea298f: kube-apiserver의 *SubjectAccessReview는 requirements가 없는 한 rawSelector를 파싱한다.
io.k8s.api.authorization.v1.FieldSelectorAttributes/requirements:
- af8cbf5256720568: requirements는 필드 셀렉터를 파싱하여 해석한 결과이다.
  a0cc7c97241d9f56: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  7970fe28d485f14a: 웹훅 구현은 requirements를 처리해야 하지만, 처리 방법은 웹훅에 달려 있다.
  e008763c34695624: requirements는 요청을 제한하기만 할 수 있으므로, requirements를 이해하지 못하면 제한 없는 요청으로 보고 인가해도 안전하다.
io.k8s.api.authorization.v1.LabelSelectorAttributes:
- a96e76ec4a7ba83a: LabelSelectorAttributes는 레이블로 제한된 접근을 나타낸다.
  615d3488704ae8a5: 웹훅 작성자에게는 다음을 권장한다.
io.k8s.api.authorization.v1.LabelSelectorAttributes/requirements:
- 7b1108c21e5dd5c3: requirements는 레이블 셀렉터를 파싱하여 해석한 결과이다.
  3f923a537c3eb45e: 리소스 인스턴스가 셀렉터와 일치하려면 모든 요구 사항을 충족해야 한다.
  20d833af82309900: 웹훅 구현은 requirements를 처리해야 하지만, 처리 방법은 웹훅에 달려 있다.
  c071099f3f3fff94: requirements는 요청을 제한하기만 할 수 있으므로, requirements를 이해하지 못하면 제한 없는 요청으로 보고 인가해도 안전하다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview:
- c1604a1203f6bfa4: LocalSubjectAccessReview는 사용자나 그룹이 주어진 네임스페이스에서 어떤 동작을 수행할 수 있는지 확인한다.
  b427fb3fafc70cfd: 네임스페이스 범위의 리소스가 있으면 권한 확인을 포함하는 네임스페이스 범위의 정책을 훨씬 쉽게 부여할 수 있다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/spec:
- b253a2aa2b2d9b64: spec은 평가 중인 요청에 대한 정보를 담는다.
  2cc510978255dda8: spec.namespace는 요청을 보낸 대상 네임스페이스와 같아야 한다.
  7dcce0f0d6f22fd8: 비어 있으면 기본값이 적용된다.
- e32a6cc64bef7fc7: Spec은 평가 중인 요청에 대한 정보를 담는다.
  6b3c18bd92eee051: spec.namespace는 요청을 보낸 대상 네임스페이스와 같아야 한다.
  6611dc60da4ebadb: 비어 있으면 기본값이 적용된다.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/status:
- 5aa30e46d7df4b52: status는 서버가 채우며 요청의 허용 여부를 나타낸다.
- d34b291003c9d5ac: Status는 서버가 채우며 요청의 허용 여부를 나타낸다.
io.k8s.api.authorization.v1.NonResourceAttributes:
- 1f6728fd916c074e: NonResourceAttributes는 리소스가 아닌 대상에 대한 요청에서 Authorizer 인터페이스가 사용할 수 있는 인가 속성을 포함한다.
io.k8s.api.authorization.v1.NonResourceAttributes/path:
- 710c1b45701481d8: path는 요청의 URL 경로이다.
- b4ec22e5e0ca8ab0: Path는 요청의 URL 경로이다.
io.k8s.api.authorization.v1.NonResourceAttributes/verb:
- b70d49b33b779b2f: verb는 표준 HTTP 동사이다.
- dcba527225d95dad: Verb는 표준 HTTP 동사이다.
io.k8s.api.authorization.v1.NonResourceRule:
- 6de4ace48c7d8aae: NonResourceRule은 리소스가 아닌 대상에 대한 규칙을 기술하는 정보를 담는다.
io.k8s.api.authorization.v1.NonResourceRule/nonResourceURLs:
- f8aa3159f180fcd2: nonResourceURLs는 사용자가 접근할 수 있어야 하는 부분 URL의 집합이다.
  781e23a4f0db4745: '*는 허용되지만 경로의 마지막 단계 전체로만 사용할 수 있다.'
  9fb15d91d0680970: '"*"는 전체를 의미한다.'
- 77f594604eae45e6: NonResourceURLs는 사용자가 접근할 수 있어야 하는 부분 URL의 집합이다.
  47945d86a522e01f: '*는 허용되지만 경로의 마지막 단계 전체로만 사용할 수 있다.'
  313496fb0706b08d: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.NonResourceRule/verbs:
- b678c838defef717: verbs는 get, post, put, delete, patch, head, options와 같은, 리소스가 아닌 대상에 대한 쿠버네티스 API 동사의 목록이다.
  d936f83d696694f5: '"*"는 전체를 의미한다.'
- 19b13b914666701a: Verb는 get, post, put, delete, patch, head, options와 같은, 리소스가 아닌 대상에 대한 쿠버네티스 API 동사의 목록이다.
  741e1c40992427a2: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes:
- 78de22110242ccaa: ResourceAttributes는 리소스 요청에서 Authorizer 인터페이스가 사용할 수 있는 인가 속성을 포함한다.
io.k8s.api.authorization.v1.ResourceAttributes/fieldSelector:
- 243760cf4ed931dd: fieldSelector는 필드에 기반한 접근 제한을 기술한다.
  427bde0027d1216a: 접근을 제한할 수만 있고 넓힐 수는 없다.
io.k8s.api.authorization.v1.ResourceAttributes/group:
- 52a44c5fa12763bf: group은 리소스의 API 그룹이다.
  4050e416017e0cd9: '"*"는 전체를 의미한다.'
- b2ec4d7dd5d744bc: Group은 리소스의 API 그룹이다.
  ded32a91904c6d6b: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/labelSelector:
- 632b471ee70e2c6f: labelSelector는 레이블에 기반한 접근 제한을 기술한다.
  88b57127d3337f8a: 접근을 제한할 수만 있고 넓힐 수는 없다.
io.k8s.api.authorization.v1.ResourceAttributes/name:
- c69c261530d4dfe5: name은 "get"으로 요청되거나 "delete"로 삭제되는 리소스의 이름이다.
  cc07ed27372f85ee: '""(빈 값)은 전체를 의미한다.'
- b287db2691d79010: Name은 "get"으로 요청되거나 "delete"로 삭제되는 리소스의 이름이다.
  48a240a8cb0610dc: '""(빈 값)은 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/namespace:
- 33ddd256debaf146: namespace는 요청되는 동작의 네임스페이스이다. 현재는 네임스페이스가 없는 경우와 모든 네임스페이스인 경우를 구분하지 않는다. LocalSubjectAccessReview에서 ""(빈 값)에는 기본값이 적용된다. 클러스터 범위의 리소스에서 ""(빈 값)은 빈 값이다. SubjectAccessReview 또는 SelfSubjectAccessReview의 네임스페이스 범위 리소스에서 ""(빈 값)은 "전체"를 의미한다.
- 29a116a69a1cf45a: Namespace는 요청되는 동작의 네임스페이스이다. 현재는 네임스페이스가 없는 경우와 모든 네임스페이스인 경우를 구분하지 않는다. LocalSubjectAccessReview에서 ""(빈 값)에는 기본값이 적용된다. 클러스터 범위의 리소스에서 ""(빈 값)은 빈 값이다. SubjectAccessReview 또는 SelfSubjectAccessReview의 네임스페이스 범위 리소스에서 ""(빈 값)은 "전체"를 의미한다.
io.k8s.api.authorization.v1.ResourceAttributes/resource:
- 55bf14fc74cbbcf8: resource는 기존 리소스 타입 중 하나이다.
  bd3572d1f998d98b: '"*"는 전체를 의미한다.'
- db9e1a0644291bdc: Resource는 기존 리소스 타입 중 하나이다.
  8e4477d91ca18df1: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/subresource:
- 05d4f2a3400f63d7: subresource는 기존 리소스 타입 중 하나이다.
  8c8be009a69cc7f8: '""는 없음을 의미한다.'
- 2e33d2769208da07: Subresource는 기존 리소스 타입 중 하나이다.
  42a23542b3d56a8f: '""는 없음을 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/verb:
- a65588760d5e77d5: verb는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사이다.
  26e688c63c727570: '"*"는 전체를 의미한다.'
- 61904409483266d5: Verb는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사이다.
  0870ce4c1df91e76: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceAttributes/version:
- 2b97063d9dfdea17: version은 리소스의 API 버전이다.
  e1a55d2aee4d32ca: '"*"는 전체를 의미한다.'
- 30563d83bfb11a26: Version은 리소스의 API 버전이다.
  a137fed54f699d48: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule:
- 8fc2f1780641713b: ResourceRule은 주체가 리소스에 수행하도록 허용된 동작의 목록이다.
  17272ac7e51066f3: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
io.k8s.api.authorization.v1.ResourceRule/apiGroups:
- 6f83582ba73c1d53: apiGroups는 리소스를 포함하는 APIGroup의 이름이다.
  238a8ed14a986f18: API 그룹을 여러 개 지정하면, 어느 API 그룹에서든 열거된 리소스 중 하나에 대해 요청된 모든 동작이 허용된다.
  60cf0272888143a6: '"*"는 전체를 의미한다.'
- 6245d84c3d30c4ee: APIGroups는 리소스를 포함하는 APIGroup의 이름이다.
  8bda67f6d7a51b5a: API 그룹을 여러 개 지정하면, 어느 API 그룹에서든 열거된 리소스 중 하나에 대해 요청된 모든 동작이 허용된다.
  403a9caf832aed0d: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resourceNames:
- 2ff5db4e71375061: resourceNames는 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  467487b5b7062786: 빈 집합은 모든 것이 허용됨을 의미한다.
  71141a61b79944f8: '"*"는 전체를 의미한다.'
- 5beca82223b612c7: ResourceNames는 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  fd76e2e265b88c75: 빈 집합은 모든 것이 허용됨을 의미한다.
  07ae98733a28127e: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.ResourceRule/resources:
- dd786214def30e84: resources는 이 규칙이 적용되는 리소스의 목록이다.
  c566cabc0db0e4f8: '"*"는 지정된 apiGroups에 있는 전체를 의미한다.'
  fb17dddb7cd8bc0a: '"*/foo"는 지정된 apiGroups에 있는 모든 리소스의 하위 리소스 ''foo''를 나타낸다.'
- 36356d770f1dcb13: Resources는 이 규칙이 적용되는 리소스의 목록이다.
  81e96b6ee2968874: '"*"는 지정된 apiGroups에 있는 전체를 의미한다.'
  b058d50616d9715e: '"*/foo"는 지정된 apiGroups에 있는 모든 리소스의 하위 리소스 ''foo''를 나타낸다.'
io.k8s.api.authorization.v1.ResourceRule/verbs:
- 10bcbfbb70a93dcc: verbs는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사의 목록이다.
  a3ca4180c4ecdcb5: '"*"는 전체를 의미한다.'
- 691934233ce49f8e: Verb는 get, list, watch, create, update, delete, proxy와 같은 쿠버네티스 리소스 API 동사의 목록이다.
  51da9380eb7a7895: '"*"는 전체를 의미한다.'
io.k8s.api.authorization.v1.SelfSubjectAccessReview:
- 37cba185a3ca77e3: SelfSubjectAccessReview는 현재 사용자가 어떤 동작을 수행할 수 있는지 확인한다.
  58cc6f7b3b3d922c: spec.namespace를 채우지 않으면 "모든 네임스페이스에서"를 의미한다.
  80ec0c88b989e860: 사용자는 자신이 어떤 동작을 수행할 수 있는지 항상 확인할 수 있어야 하므로, Self는 특수한 경우이다.
io.k8s.api.authorization.v1.SelfSubjectAccessReview/spec:
- b253a2aa2b2d9b64: spec은 평가 중인 요청에 대한 정보를 담는다.
  5f71c97b25e4a7a8: user와 groups는 비어 있어야 한다.
- e32a6cc64bef7fc7: Spec은 평가 중인 요청에 대한 정보를 담는다.
  86d25fe48d395f30: user와 groups는 비어 있어야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec:
- 50c74ad19552fb66: SelfSubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  340269b27e5b466b: resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- 50c74ad19552fb66: SelfSubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  b78b74f3a4cb2c45: ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/nonResourceAttributes:
- 06c6158ed3b437e6: nonResourceAttributes는 리소스가 아닌 대상에 대한 접근 요청의 정보를 기술한다.
- a2de35f3744943d5: NonResourceAttributes는 리소스가 아닌 대상에 대한 접근 요청의 정보를 기술한다.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/resourceAttributes:
- fe9fc1dbbf3dddf9: resourceAttributes는 리소스에 대한 접근 요청의 정보를 기술한다.
- b8ebdf537b104e98: ResourceAuthorizationAttributes는 리소스에 대한 접근 요청의 정보를 기술한다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview:
- fbef46e7c2651a28: SelfSubjectRulesReview는 현재 사용자가 네임스페이스 안에서 수행할 수 있는 동작의 집합을 열거한다.
  6a5df8ac1efcabb2: 반환되는 동작 목록은 서버의 인가 모드와 평가 중에 발생한 오류에 따라 불완전할 수 있다.
  1f66751e464e518b: SelfSubjectRulesReview는 UI에서 동작을 표시하거나 숨기는 데, 또는 최종 사용자가 자신의 권한을 빠르게 파악하도록 하는 데 사용해야 한다.
  0f5c3227351ac8e8: 혼동된 대리인(confused deputy), 캐시 수명/무효화, 정확성 문제가 생기므로 외부 시스템이 인가 결정을 내리는 데 절대 사용해서는 안 된다.
  4f73546c91c3e454: 인가 결정을 API 서버에 맡기는 올바른 방법은 SubjectAccessReview와 LocalAccessReview이다.
io.k8s.api.authorization.v1.SelfSubjectRulesReview/status:
- 267c42bebd1ca4ca: status는 서버가 채우며 사용자가 수행할 수 있는 동작의 집합을 나타낸다.
- a3c907b90021062d: Status는 서버가 채우며 사용자가 수행할 수 있는 동작의 집합을 나타낸다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec:
- 044b941404b72cbc: SelfSubjectRulesReviewSpec은 SelfSubjectRulesReview의 명세를 정의한다.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec/namespace:
- 5b3cae1268c9e3cf: 규칙을 평가할 네임스페이스이다.
  5b4b9b1e9f306683: 필수이다.
- bfa17d9f583c22d3: 규칙을 평가할 네임스페이스이다.
  753182a50ce3e007: 필수이다.
io.k8s.api.authorization.v1.SubjectAccessReview:
- df1e4f0c1612e2f6: SubjectAccessReview는 사용자나 그룹이 어떤 동작을 수행할 수 있는지 확인한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec:
- b1106e5cbc6dd143: SubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  41a39b4694c181b0: resourceAttributes와 nonResourceAttributes 중 정확히 하나를 설정해야 한다.
- b1106e5cbc6dd143: SubjectAccessReviewSpec은 접근 요청에 대한 설명이다.
  9d583db1a041db7a: ResourceAuthorizationAttributes와 NonResourceAuthorizationAttributes 중 정확히 하나를 설정해야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/extra:
- 7c478738ce389ece: extra는 인증자의 user.Info.GetExtra() 메서드에 대응한다.
  c275a3dac5314e05: 그 값이 인가자의 입력이므로 여기에도 반영되어야 한다.
- 07cb73e7182aa83a: Extra는 인증자의 user.Info.GetExtra() 메서드에 대응한다.
  c02797b18dc54e33: 그 값이 인가자의 입력이므로 여기에도 반영되어야 한다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/groups:
- 235cd8d81db2ab85: groups는 테스트하려는 그룹이다.
- b7078ef35b55af18: Groups는 테스트하려는 그룹이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/uid:
- 5681cc10a2fd2b5c: 요청하는 사용자의 uid 정보이다.
- 2b1853c768202be8: 요청하는 사용자의 UID 정보이다.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/user:
- fa9a82116720edae: user는 테스트하려는 사용자이다.
  f28c4363b0f9d669: '"User"는 지정하고 "Groups"는 지정하지 않으면 "User가 어떤 그룹에도 속하지 않는다면 어떻게 되는가"로 해석된다.'
- 7dbcd63aa912c152: User는 테스트하려는 사용자이다.
  0c0eb48f2b686a90: '"User"는 지정하고 "Groups"는 지정하지 않으면 "User가 어떤 그룹에도 속하지 않는다면 어떻게 되는가"로 해석된다.'
io.k8s.api.authorization.v1.SubjectAccessReviewStatus:
- 69269a5c4c74c7a6: SubjectAccessReviewStatus
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/allowed:
- 0c44f8a85e622b23: allowed는 필수이다.
  6c281004103e4d54: 동작이 허용되는 경우 True이고, 그렇지 않으면 false이다.
- d91ef86460891814: Allowed는 필수이다.
  fb20e5ca59b4a4a3: 동작이 허용되는 경우 True이고, 그렇지 않으면 false이다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/denied:
- 29d9b804e8bcc673: denied는 선택 사항이다.
  22317e8acba8cfd8: 동작이 거부되는 경우 True이고, 그렇지 않으면 false이다.
  a0dac735ea1c2459: allowed가 false이고 denied도 false이면 인가자는 그 동작의 인가 여부에 대해 의견이 없는 것이다.
  685d5b3b1e713f3e: Allowed가 true이면 Denied는 true일 수 없다.
- 0776ddd3b0de68d5: Denied는 선택 사항이다.
  c3e425c6029f961b: 동작이 거부되는 경우 True이고, 그렇지 않으면 false이다.
  0cf8c06f457a3d97: allowed가 false이고 denied도 false이면 인가자는 그 동작의 인가 여부에 대해 의견이 없는 것이다.
  d2a10703307b3608: Allowed가 true이면 Denied는 true일 수 없다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/evaluationError:
- c40f54d41e6b2a0d: evaluationError는 인가 확인 중에 어떤 오류가 발생했음을 나타낸다.
  90956b5e0deddf78: 오류가 발생하더라도 인가 상태를 계속 판단할 수 있는 경우가 얼마든지 있다.
  66917f6218041b63: 예를 들어 RBAC에서 롤 하나가 누락되었더라도, 요청을 판단하기에 충분한 롤이 여전히 존재하고 바인딩되어 있을 수 있다.
- bee6f699ce5baeb7: EvaluationError는 인가 확인 중에 어떤 오류가 발생했음을 나타낸다.
  9c9c07dc302a04f6: 오류가 발생하더라도 인가 상태를 계속 판단할 수 있는 경우가 얼마든지 있다.
  0af019c12df38172: 예를 들어 RBAC에서 롤 하나가 누락되었더라도, 요청을 판단하기에 충분한 롤이 여전히 존재하고 바인딩되어 있을 수 있다.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/reason:
- 1e89ffb1eb1a8102: reason은 선택 사항이다.
  555499ca7efbddbf: 요청이 허용되거나 거부된 이유를 나타낸다.
- 88955d232c054c11: Reason은 선택 사항이다.
  ede1bcb93d20168c: 요청이 허용되거나 거부된 이유를 나타낸다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus:
- 2779a7e5091b77d3: SubjectRulesReviewStatus는 규칙 확인의 결과를 담는다.
  91320b5cf938b460: 이 확인은 서버에 구성된 인가자의 집합과 평가 중에 발생한 오류에 따라 불완전할 수 있다.
  1069a49087bb6827: 인가 규칙은 누적되므로, 어떤 규칙이 목록에 있으면 그 목록이 불완전하더라도 주체에게 해당 권한이 있다고 가정해도 안전하다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/evaluationError:
- e38b016454be6651: evaluationError는 Rules와 함께 나타날 수 있다.
  d0e5a7611e7210b3: 규칙 평가를 지원하지 않는 인가자가 있는 경우처럼 규칙 평가 중에 오류가 발생했으며, ResourceRules 및/또는 NonResourceRules가 불완전할 수 있음을 나타낸다.
- 25477823e074be73: EvaluationError는 Rules와 함께 나타날 수 있다.
  fcd0bbdd4d948e6b: 규칙 평가를 지원하지 않는 인가자가 있는 경우처럼 규칙 평가 중에 오류가 발생했으며, ResourceRules 및/또는 NonResourceRules가 불완전할 수 있음을 나타낸다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/incomplete:
- 8080410e1fc58236: incomplete는 이 호출이 반환한 규칙이 불완전하면 true이다.
  4aa593d8ac32f8e9: 외부 인가자 같은 인가자가 규칙 평가를 지원하지 않을 때 가장 흔히 발생한다.
- 2c794699574ece9e: Incomplete는 이 호출이 반환한 규칙이 불완전하면 true이다.
  bddebb4cfee09933: 외부 인가자 같은 인가자가 규칙 평가를 지원하지 않을 때 가장 흔히 발생한다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/nonResourceRules:
- 1944eb4615b2aa59: nonResourceRules는 주체가 리소스가 아닌 대상에 수행하도록 허용된 동작의 목록이다.
  4af5feee027fc2a8: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
- 4d3f5d765fee5c36: NonResourceRules는 주체가 리소스가 아닌 대상에 수행하도록 허용된 동작의 목록이다.
  cf55965191479b6b: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/resourceRules:
- c2384d72d735719c: resourceRules는 주체가 리소스에 수행하도록 허용된 동작의 목록이다.
  c65e0c1eb8835978: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
- 8ca702ad4dbea603: ResourceRules는 주체가 리소스에 수행하도록 허용된 동작의 목록이다.
  3c40feed9a0f6af6: 목록의 순서는 의미가 없으며, 목록에 중복이 있을 수 있고 목록이 불완전할 수도 있다.
