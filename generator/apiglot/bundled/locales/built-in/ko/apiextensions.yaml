# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition:
- e975fe509a2854c3 A5A7A5A46: 서버 측 출력에 사용할 열을 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/description:
- 272cdaeae67285ed 50: 사람이 읽을 수 있는 형태로 작성한 이 열의 설명이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/format:
- d4d4f8fbb1b43efc 18A3AAA27: 이 열의 OpenAPI 타입 정의이며 선택 사항이다.
  14af016bb412e74f a69864c4723818ba A100: '''name'' 형식은 기본 식별자 열에 적용하여, 그 열이 리소스 이름임을 클라이언트가 알 수 있게 한다.'
  e938db91f521eef8 0bcfd63495efea2b A16AAAA3AAAA51: 자세한 내용은 https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/jsonPath:
- 9a66c54086fe2eb3 4A12AAAA94: 각 사용자 정의 리소스에서 이 열의 값을 구할 때 평가하는 단순 JSON 경로(즉, 배열 표기법 사용)이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/name:
- b7c9cfbb16df4682 36: 사람이 읽을 수 있는 열 이름이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/priority:
- df04f8c7dbcf6b61 76: 다른 열에 비해 이 열이 얼마나 중요한지를 나타내는 정수이다.
  04b8be7b55728dc9 5b0fa2e6cdcec146 A38: 숫자가 작을수록 우선순위가 높다.
  c3201e59447963e8 2a5b7c36042fb5f9 A78: 공간이 부족할 때 생략해도 되는 열에는 0보다 큰 우선순위 값을 부여해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/type:
- b0d4271fc1586ffb 8A3AAA27: 이 열의 OpenAPI 타입 정의이다.
  fcfa021aaca80111 0bcfd63495efea2b A16AAAA3AAAA51: 자세한 내용은 https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion:
- 91dd4aeba4a369f8 A5A7A50AA: CR을 버전 간에 변환하는 방법을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/strategy:
- 93e4d9588f8bdd51 62: 사용자 정의 리소스를 버전 간에 변환하는 방법을 지정한다.
  bd0841925370f6dd 89bf8485249bf900 A15: 허용 값은 다음과 같다.
- eb968ab3f5a10440 A3A27A54: '`"None"`: 변환기는 apiVersion만 변경하고 사용자 정의 리소스의 다른 필드는 건드리지 않는다.'
- fbe222f232e82118 A6AAAA49: '`"Webhook"`: API 서버가 외부 웹훅을 호출하여 변환을 수행한다.'
  a1e321c2ded7e067 45a03024507a706a A41: 이 옵션에는 추가 정보가 필요하다.
  33cdac11e908558d d9931ad9058cce2e A23A6A45: spec.preserveUnknownFields가 false여야 하고 spec.conversion.webhook이 설정되어 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/webhook:
- 8db41a79535198d0 45: 변환 웹훅을 호출하는 방법을 정의한다.
  bc3bff3421540d12 dd1c8aad58220df8 A26A6: '`strategy`가 `"Webhook"`으로 설정된 경우 필수이다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition:
- ce930f0138b99195 A5A7A52AAA6: 커스텀리소스데피니션(CustomResourceDefinition)은 API 서버에 노출해야 하는 리소스를 나타낸다.
  00a2ee02fcc30656 3c14d64f57a9c538 A6AAAA30: 이름은 반드시 <.spec.name>.<.spec.group> 형식이어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/spec:
- 3226e70400952a59 48: 사용자가 원하는 리소스의 형태를 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/status:
- bb215b19eaf6a5ba 34A5A7A9: 커스텀리소스데피니션의 실제 상태를 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition:
- 93ea85e04d16f835 A5A7A9A54: 이 파드의 현재 컨디션에 관한 세부 정보이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/lastTransitionTime:
- d74744b402ee1116 4A9A57: 컨디션의 상태가 마지막으로 바뀐 시각이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/message:
- da60ce763f74ce3b 66: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/reason:
- 99f313d7924c21d1 22A4A39: 컨디션의 상태가 마지막으로 바뀐 사유로, CamelCase로 쓴 고유한 한 단어이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/status:
- ab91e7c4ec505e4f 31: 컨디션의 상태이다.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: True, False, Unknown 중 하나이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/type:
- 76455aad9d2e61c3 27: 컨디션의 타입이다.
  58107dc20437ce54 adf32315c3b24cb6 A11A10A4A10A10: 타입에는 Established, NamesAccepted, Terminating 등이 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList/items:
- fa243165c153a9c5 19A5A7A16: 개별 커스텀리소스데피니션 오브젝트 목록이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames:
- e1e2e692efe7ae88 A5A7A9A32A5A7A9: 이 커스텀리소스데피니션을 제공할 때 사용할 이름을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/categories:
- 896c8456633401bf 67: '이 사용자 정의 리소스가 속하는 리소스 묶음(예: ''all'')의 목록이다.'
  6baab7d91955736e 1558c5c4590c6a87 A16AAA71: API 디스커버리 문서에 게시되며, 클라이언트가 `kubectl get all` 같은 호출을 지원하는 데 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/kind:
- c15e1ed59499224b 36: 이 리소스를 직렬화할 때 사용하는 리소스 종류이다.
  e149933a83d5c68f 02619b1fd8852333 A11A4A14: 보통 CamelCase로 쓴 단수형이다.
  68170434f3202c22 11701b79c078b9c2 A58AAA5: 사용자 정의 리소스 인스턴스는 API 호출에서 이 값을 `kind` 속성으로 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/listKind:
- 1ec523646b52a140 4A46: 이 리소스의 목록을 직렬화할 때 사용하는 리소스 종류이다.
  52298d742b5d4df5 7d1d15728fc4a6db A13A3: 기본값은 "`kind`List"이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/plural:
- 95e27a8c94c79055 41: 제공할 리소스의 복수형 이름이다.
  e77a05ac27c3a7bf 2f138deb8e06b450 A53: 사용자 정의 리소스는 `/apis/<group>/<version>/.../<plural>` 아래에서 제공된다.
  6254e0ce29cee0f5 193cb7ce1328d7f0 A20A5A7A34: 커스텀리소스데피니션의 이름(`<names.plural>.<group>` 형식)과 일치해야 한다.
  1ef569ea8f91b6df 2f2022bcb6040fdc A17: 모두 소문자여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/shortNames:
- b5ceec10e9e6596c 5A40AAA77: 리소스의 짧은 이름으로, API 디스커버리 문서에 노출되며 클라이언트가 `kubectl get <shortname>` 같은 호출을 지원하는 데 사용한다.
  5916c46929fa1ae5 345bc5a53bdc2a83 A19: 모두 소문자여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/singular:
- 5587436d7f237aba 38: 리소스의 단수형 이름이다.
  38461652907e45dc 345bc5a53bdc2a83 A19: 모두 소문자여야 한다.
  37ca652462f81368 526b530189ab54ca A23: 기본값은 `kind`를 소문자로 바꾼 값이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec:
- fa5aae513ec1d228 A5A7A9A46: 사용자가 원하는 리소스의 형태를 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/conversion:
- bffcacd4fff86e6a 41AAA: CRD의 변환 설정을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/group:
- d13604fcc55641e9 10AAA31: 이 사용자 정의 리소스의 API 그룹이다.
  8cccae16e97b3391 25de0322adfb1281 A40: 사용자 정의 리소스는 `/apis/<group>/...` 아래에서 제공된다.
  68d095f530c48e06 193cb7ce1328d7f0 A20A5A7A34: 커스텀리소스데피니션의 이름(`<names.plural>.<group>` 형식)과 일치해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/names:
- 575979c3ba138222 55: 사용자 정의 리소스에 사용할 리소스 이름과 리소스 종류의 이름을 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/preserveUnknownFields:
- dbaa32494a56143d 8A6A55A3AAA46: 스토리지에 저장할 때 OpenAPI 스키마에 없는 오브젝트 필드도 보존해야 하는지를 나타낸다.
  53f111f779010f5b ee1d363e279f482e 3A64: apiVersion, kind, metadata와 metadata 안의 알려진 필드는 항상 보존된다.
  72c40991d2d23d39 2ff8e435b26ac291 A88AAAAA5: 이 필드는 사용 중단되었으며, 대신 `spec.versions[*].schema.openAPIV3Schema`에서 `x-preserve-unknown-fields`를 true로 설정한다.
  812ad9ce1df4eb28 f293c0e9340cb541 A106: 자세한 내용은 https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/scope:
- 49f89921757d46a4 71: 이 사용자 정의 리소스가 클러스터 범위인지 네임스페이스 범위인지 나타낸다.
  0ea19e99e337aa2d 963725f8f2d0138e A15A9A9: 허용 값은 `Cluster`와 `Namespaced`이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/versions:
- cf31700b4e2ec923 22AAA34: 이 사용자 정의 리소스의 모든 API 버전 목록이다.
  8f972cd9ef03c232 32956f7a48465cae A67AAA9: 제공 중인 버전이 API 디스커버리에 나열되는 순서는 버전 이름으로 정한다.
  4065a1a9448d8736 a618172e1f7eae68 A99: '"kube-like" 형식의 버전 문자열이 먼저 오고, 나머지 문자열은 그 뒤에 사전순으로 정렬된다.'
  999236b7abf66ad7 a8a87d2b289c153b A130: '"kube-like" 버전은 "v"로 시작하고 그 뒤에 숫자(메이저 버전)가 오며, 이어서 문자열 "alpha" 또는 "beta"와 숫자(마이너 버전)가 더 올 수 있다.'
  06055754f99c47bd 67aea9b95c730c4b A20AA14AA85: 이러한 버전은 먼저 GA > beta > alpha 순으로 정렬되고(여기서 GA는 beta나 alpha 같은 접미사가 없는 버전이다), 그다음 메이저 버전, 마이너 버전 순으로 비교하여 정렬된다.
  0df4773bda101461 037250b9ef2d81f9 A64: '정렬된 버전 목록의 예: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus:
- 86b9b6ffa46e6a18 A5A7A9A27A5A7A9: 커스텀리소스데피니션의 상태를 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/acceptedNames:
- cbe547d77e6f00d1 8A55: 디스커버리에 실제로 사용 중인 이름이다.
  ab872d5d12d292b0 ed76be470367f9b0 A35: spec에 있는 이름과 다를 수 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/conditions:
- 7aa26e3af3d85822 46A5A7A9: 커스텀리소스데피니션의 상태를 세부 항목별로 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/observedGeneration:
- 8f972a414d611c10 A25AAA10: CRD 컨트롤러가 관측한 세대이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/storedVersions:
- 4a4e28584fc3ac25 6A25A5A29: 한 번이라도 저장된 적이 있는 사용자 정의 리소스 버전의 전체 목록이다.
  b61ea8e9516fe06b 13f2a1c71da2a607 A63: 이렇게 버전을 기록해 두면 etcd에 저장된 버전을 마이그레이션할 수 있다.
  38fad3168bc869de 4e0b3042b08938b0 A154: 이 필드는 변경할 수 있으므로, 마이그레이션 컨트롤러는 다른 버전으로 마이그레이션을 마쳐 스토리지에 이전 오브젝트가 남지 않게 한 뒤 나머지 버전을 이 목록에서 제거할 수 있다.
  82aac02f6ededeb0 130132ced2b185a4 A62: 이 목록에 있는 버전은 `spec.versions`에서 제거할 수 없다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion:
- 13a8282b7720e160 A5A7A9A26AAA: CRD의 버전 하나를 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/additionalPrinterColumns:
- daee0637933e309f 10A6A42A10: Table 출력에서 반환되는 추가 열을 지정한다.
  8bca54349717d73e 3e3483b48636214c A87: 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables 문서를 참고한다.
  5e8231ace700e53a c35670706698b03f A76: 열을 지정하지 않으면 사용자 정의 리소스가 생성된 후 경과한 시간을 표시하는 열 하나를 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecated:
- 8316420bc3bd1c39 49AAA12: 이 버전의 사용자 정의 리소스 API가 사용 중단되었는지를 나타낸다.
  6d4cc8ade294f704 00c9bc05b07d5129 A12AAA61: true로 설정하면 이 버전으로 API를 요청할 때 서버가 응답에 경고 헤더를 포함한다.
  2593af90ed2448a5 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecationWarning:
- 410c21ec9401cd47 11A42AAA7: API 클라이언트에 반환되는 기본 경고를 오버라이드한다.
  5ee2ad1305292726 608e0de91b76f369 A31: '`deprecated`가 true인 경우에만 설정할 수 있다.'
  33ac7d23972d485d 28968d19c803c254 A124: 기본 경고는 이 버전이 사용 중단되었음을 알리고, 제공되는 버전 중 안정성이 같거나 더 높은 버전이 있으면 그중 최신 버전을 사용하도록 권장한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/name:
- 7fa6cb50b2640dcd 31: “v1”, “v2beta1” 같은 버전 이름이다.
  b27cfffe2cfbb24d b89a09172d224722 A74: '`served`가 true이면 사용자 정의 리소스는 `/apis/<group>/<version>/...`에서 이 버전으로 제공된다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/schema:
- 9281b7e204f20d9f 93: 이 버전의 사용자 정의 리소스에서 검증, 프루닝, 기본값 적용에 사용하는 스키마이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/selectableFields:
- e56c54167482e98f 10A56: 필드 셀렉터로 사용할 수 있는 필드의 경로를 지정한다.
  0e650a606b246255 a972666a1fe4fc37 A35: 선택 가능한 필드는 최대 8개까지 허용된다.
  8d891c2df7337255 e1c179bd32887dcc A71: https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/served:
- d028d29b875ab42c 59AAAAAAA1: 이 버전을 REST API로 제공할지를 정하는 플래그이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/storage:
- ca2fbd3171b96175 77: 사용자 정의 리소스를 스토리지에 저장할 때 이 버전을 사용해야 하는지를 나타낸다.
  8e3c684420a06699 54cafed43bbace37 A42: storage=true인 버전이 정확히 하나 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/subresources:
- e11eed82ae30a656 76: 이 버전의 사용자 정의 리소스에 어떤 하위 리소스가 있는지 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale:
- c6bb51d38cc1a9d8 A5A7A10A43A5A8: 사용자 정의 리소스의 scale 하위 리소스를 제공하는 방법을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/labelSelectorPath:
- beddd4c476261fa4 5A7A13AAAA44A18: 사용자 정의 리소스에서 스케일의 `status.selector`에 해당하는 JSON 경로를 정의한다.
  476599c19ca3d0e7 6daa87f04ee88132 A3AAAA38: 배열 표기법이 없는 JSON 경로만 허용된다.
  5bd516ba6b69e373 1c7fd97c970b558a A6AAAAA20: '`.status` 또는 `.spec` 아래의 JSON 경로여야 한다.'
  e5d714e165b3df6f 33138d4db64a1296 A18A9A2A9: HorizontalPodAutoscaler와 함께 동작하려면 설정해야 한다.
  54c194064eca03d7 479aff948200dbdd A20AAAA96: 이 JSON 경로가 가리키는 필드는 복합 셀렉터 구조체가 아니라, 직렬화된 레이블 셀렉터를 담은 문자열 필드여야 한다.
  e2682a3a83f73857 dd6da0e3191545d3 A108A121: '자세한 정보: https://kubernetes.io/docs/tasks/access-kubernetes-api/custom-resources/custom-resource-definitions#scale-subresource 사용자 정의 리소스의 해당 경로에 값이 없으면 `/scale` 하위 리소스의 `status.selector` 값은 기본값인 빈 문자열이 된다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/specReplicasPath:
- 8a32cbda44bad7ac 4A7A13AAAA44A16: 사용자 정의 리소스에서 스케일의 `spec.replicas`에 해당하는 JSON 경로를 정의한다.
  bdeabaf4f6a419f1 6daa87f04ee88132 A3AAAA38: 배열 표기법이 없는 JSON 경로만 허용된다.
  38d65effa7d1d9c2 2b7182f09f8a7c77 A6AAAAA12: '`.spec` 아래의 JSON 경로여야 한다.'
  d03a35e138ed441b 378914490d4d814d A89AAA: 사용자 정의 리소스의 해당 경로에 값이 없으면 `/scale` 하위 리소스는 GET 요청에 오류를 반환한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/statusReplicasPath:
- 1e547997fb585ed0 6A7A13AAAA44A18: 사용자 정의 리소스에서 스케일의 `status.replicas`에 해당하는 JSON 경로를 정의한다.
  15358954a3054c69 6daa87f04ee88132 A3AAAA38: 배열 표기법이 없는 JSON 경로만 허용된다.
  689f1d45d9309c2c a4b41bee1931419f A6AAAAA14: '`.status` 아래의 JSON 경로여야 한다.'
  cd89bc387e9b1640 91efa704116fcc74 A107: 사용자 정의 리소스의 해당 경로에 값이 없으면 `/scale` 하위 리소스의 `status.replicas` 값은 기본값인 0이 된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus:
- 7a5deb80a33ab57e A5A7A10A45A5A8: 사용자 정의 리소스의 status 하위 리소스를 제공하는 방법을 정의한다.
  ef012cb938b54499 2398c472b8ab6a0b A29AAAA13A5A7: 상태는 사용자 정의 리소스 내부의 `.status` JSON 경로로 나타낸다.
  054088e35283c94e 71fc5ec57ff346cd A51AAA102AAAAAAAAAAAA57: 설정하면 * 사용자 정의 리소스의 /status 하위 리소스를 노출하고, * /status 하위 리소스로 보낸 PUT 요청은 사용자 정의 리소스 오브젝트를 받되 status 이외 부분의 변경을 무시하며, * 사용자 정의 리소스로 보낸 PUT/POST/PATCH 요청은 status 부분의 변경을 무시한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources:
- 8b1e8fb25f8676df A5A7A50A5A8: 사용자 정의 리소스의 status 및 scale 하위 리소스를 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/scale:
- 6c842e3b4e4406a6 84A10: 사용자 정의 리소스가 `autoscaling/v1` 스케일 오브젝트를 반환하는 `/scale` 하위 리소스를 제공해야 함을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/status:
- 20a0abe8d11eb55d 61: 사용자 정의 리소스가 `/status` 하위 리소스를 제공해야 함을 나타낸다.
  fb292b81efe2be3b 87534d1e6109fa03 A10: 활성화하면 다음과 같이 동작한다.
- 5817933253ea320c 83: 사용자 정의 리소스의 기본 엔드포인트로 보낸 요청에서는 오브젝트의 `status` 부분을 변경해도 무시된다.
- 905a84787c7157ae 102: 사용자 정의 리소스의 `/status` 하위 리소스로 보낸 요청에서는 오브젝트의 `status` 이외 부분을 변경해도 무시된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation:
- 98ea3ca17c5ea128 A5A7A38A5A8: 사용자 정의 리소스의 검증 방법 목록이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation/openAPIV3Schema:
- d1dbb22ad5e22e5c 4AAAAA10A3AAA35: 검증과 프루닝에 사용할 OpenAPI v3 스키마이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation:
- 6afadc53903d334f A7A71: 더 자세한 문서가 있는 외부 리소스를 참조하는 데 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON:
- 65841815518eac52 AAAA18AAAA5: 임의의 유효한 JSON 값을 나타낸다.
  1226eaaef86a1c9b 81454e90f2e52100 A72: 지원되는 타입은 bool, int64, float64, string, []interface{}, map[string]interface{} 및 nil이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps:
- 9eb4fdcadd4e05a2 AAAAA5A7AAAAA14A12A21: 명세 초안 4(http://json-schema.org/ 참고)를 따르는 JSON-Schema이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/default:
- 37a7717ffcd289a3 46: 오브젝트 필드에 값이 없을 때 적용할 기본값이다.
  f062c0834ee6919e cba5ff9ae7dea8d7 A31A5A7A20: 기본값 적용은 CustomResourceDefaulting 기능 게이트로 제어되는 베타 기능이다.
  75942dced2243dbd b1dc3f10e1e87bf2 A29A6A14: 기본값을 적용하려면 spec.preserveUnknownFields가 false여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/format:
- 8d0734cd2eabe79b 10A3AAA13: OpenAPI v3 형식 문자열이다.
  83a123a4341d28f8 bd60001f29ee702e A23: 알 수 없는 형식은 무시된다.
  1328a48043a25e7a 7f61ccc0a1bced31 A30: 검증하는 형식은 다음과 같다.
- 4369a49971ba6e4f 23AA22: 'bsonobjectid: bson 오브젝트 ID, 즉 24자의 16진수 문자열'
- 3a926f8603f0a790 5AAA10A11A4A6AAA: 'uri: Golang net/url.ParseRequestURI로 파싱되는 URI'
- 83f64e2b47e8358c 29A12A4A6: 'email: Golang net/mail.ParseAddress로 파싱되는 이메일 주소'
- 9b9892afbc13b6fa 33A26AAA7AAA: 'hostname: RFC 1034 3.1절 [RFC1034]의 정의에 맞는 유효한 인터넷 호스트네임.'
- c5f252463830e411 5AA1AA10A8A4AA: 'ipv4: Golang net.ParseIP로 파싱되는 IPv4 IP'
- f114095a0e1678e2 5AA1AA10A8A4AA: 'ipv6: Golang net.ParseIP로 파싱되는 IPv6 IP'
- 88fa992690f17e64 5AAAA10A8A4AAAA: 'cidr: Golang net.ParseCIDR로 파싱되는 CIDR'
- 54d9bae1faff19eb 4AAA17A8A4AAA: 'mac: Golang net.ParseMAC으로 파싱되는 MAC 주소'
- a02f340232ea9bfa 6AAAA47: 'uuid: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID'
- 0e735f2cedcd4337 6AAAA47: 'uuid3: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID3'
- f084f935f39faf45 6AAAA49: 'uuid4: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID4'
- 8f2f11545089fa05 6AAAA49: 'uuid5: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID5'
- 37cae2d1e100ae38 6AAAA2AAAA18: 'isbn: "0321751043" 또는 "978-0321751041" 같은 ISBN10 또는 ISBN13 번호 문자열'
- 2c88c10891d592e1 6AAAA16: 'isbn10: "0321751043" 같은 ISBN10 번호 문자열'
- b62c489a06dd5894 6AAAA16: 'isbn13: "978-0321751041" 같은 ISBN13 번호 문자열'
- f2b31fdc7d8184d4 78: 'creditcard: 정규식 ^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$ 패턴으로 정의되며 숫자가 아닌 임의의 문자가 섞여 있을 수 있는 신용카드 번호'
- 53e74fb3d7d3bd36 4AA40: 'ssn: 정규식 ^\\d{3}[- ]?\\d{2}[- ]?\\d{4}$ 패턴을 따르는 미국 사회 보장 번호'
- 299a3e9271010991 34AAAAAA19AA2AA: 'hexcolor: 정규식 ^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$ 패턴을 따르는 "#FFFFFF" 같은 16진수 색상 코드'
- a6bba3c8fdb9a559 10AAA23: 'rgbcolor: "rgb(255,255,2559" 같은 rgb 형태의 RGB 색상 코드'
- e133f5e084627a0c 25: 'byte: base64로 인코딩된 바이너리 데이터'
- 8dce2c93ce26978f 23: 'password: 모든 종류의 문자열'
- c14051db69168b2f 40AAA: 'date: RFC3339의 full-date 정의를 따르는 날짜 문자열(예: "2006-01-02")'
- 0ca03bbd3f6f773c 39A9A4A23A18: 'duration: Golang time.ParseDuration으로 파싱되거나 Scala 기간 형식과 호환되는 기간 문자열(예: "22 ns")'
- 3b6964b5c78bda37 27AA21AAA: 'datetime: RFC3339의 date-time 정의를 따르는 날짜 및 시간 문자열(예: "2014-12-15T19:30:20.000Z").'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-embedded-resource:
- 9113ebcb55c65236 58A16A9A3A6A5A3: 값이 TypeMeta와 ObjectMeta를 갖춘 임베디드 쿠버네티스 runtime.Object인지를 나타낸다.
  5fb504deaa5693ee 0b4a9038ec071716 A18: 타입은 object여야 한다.
  af1812bf923bc226 17da9871f2f249b4 A44: 임베디드 오브젝트에 제약을 더 둘 수도 있다.
  0a253c481cde6578 559f8b45d154f5e8 7A42: kind, apiVersion, metadata는 자동으로 검증된다.
  2ff52cf7fc48b5cb e3faf442e153bf89 105A14: x-kubernetes-preserve-unknown-fields는 true로 설정해도 되지만, 오브젝트의 필드(kind, apiVersion, metadata 제외)를 모두 명시했다면 그럴 필요는 없다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-int-or-string:
- e3bfbd8b87a533c0 70: 값으로 정수와 문자열을 모두 허용할지 지정한다.
  45d00b6f534af439 f4d22f305dfa1326 A50A48: true이면 type을 비워 둘 수 있으며, 다음 패턴 중 하나를 따르는 경우 anyOf의 하위 항목으로 type을 둘 수 있다.
- f63f548b5146b8c8 3A1: 'anyOf:'
- 3d6f29492f10eef2 11: 'type: integer'
- fa248ef0e70c38aa 10: 'type: string'
- 0deafe970f3ef84c 3A1: 'allOf:'
- 8c2412daed2c6e3c 10: '... 0개 이상'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-map-keys:
- 216f5ecdb5274a8d 108: x-kubernetes-list-type이 `map`인 배열에서 맵의 인덱스로 사용할 키를 지정한다.
- 5c7c381755494b16 A6AAAA64: 이 태그는 반드시 "x-kubernetes-list-type" 익스텐션이 "map"으로 설정된 목록에만 사용해야 한다.
  9e075c0aa534615c 26972649c57bd45e A99: 또한 이 속성에 지정하는 값은 하위 구조의 스칼라 타입 필드여야 한다(중첩은 지원되지 않는다).
- dac3d2863c0494a5 A108: 지정한 프로퍼티는 모든 목록 항목에 존재해야 하므로 필수 프로퍼티이거나 기본값이 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-type:
- b82f6a5a4fa11568 63: 배열의 토폴로지를 더 자세히 나타낸다.
  fee152cf2e7de482 bf7a731c46b08fe3 A57: 이 익스텐션은 목록에만 사용해야 하며 가능한 값은 다음 3가지이다.
- 160b9a61d63a623b 48: '`atomic`: 목록이 스칼라처럼 단일 엔티티로 취급된다.'
  327d885cfaf23800 8e9b21fa331bf244 A43: 원자적 목록은 업데이트할 때 전체가 교체된다.
  dc72cd23e46218b4 7e79d88108ab266b A48: 이 익스텐션은 모든 타입의 목록(구조체, 스칼라, ...)에 사용할 수 있다.
- f48e2950578caa91 3A55: '`set`: 집합은 값이 같은 항목이 여러 개 있어서는 안 되는 목록이다.'
  78a520b8dac32fad eb4c4868b81ba83e A95: 각 값은 스칼라, x-kubernetes-map-type이 `atomic`인 오브젝트 또는 x-kubernetes-list-type이 `atomic`인 배열이어야 한다.
- 9c0dfab63570d73b 3A73: '`map`: 이 목록은 각 요소를 식별하는 데 인덱스가 아닌 키를 사용한다는 점에서 맵과 비슷하다.'
  8e0f7c44db5a1c02 a9c1c70f94477ec0 A24: 병합할 때 순서가 유지된다.
  74e7bb597ea86c9a c9babc4e9abc90cd A53: map 태그는 요소의 타입이 object인 목록에만 사용해야 한다.
- c3e32e6ce6ac0f90 A24: 배열에서는 기본값이 atomic이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-map-type:
- c38ba4f4aeca3aff 63: 오브젝트의 토폴로지를 더 자세히 나타낸다.
  edb76448d4d7a4d1 b946b2b541ed916e A66: 이 익스텐션은 type이 object인 경우에만 사용해야 하며 가능한 값은 다음 2가지이다.
- eb0813d787cc6b7f 8A114: '`granular`: 이 맵은 실제 맵(키-값 쌍)이며 각 필드는 서로 독립적이다(필드마다 서로 다른 행위자가 변경할 수 있다).'
  3cb7a0c4da170288 3f3f4256620c493d A34: 모든 맵의 기본 동작이다.
- 160b9a61d63a623b 48: '`atomic`: 목록이 스칼라처럼 단일 엔티티로 취급된다.'
  f42d431ccada9205 3b91853a903fb1a9 A42: 원자적 맵은 업데이트할 때 전체가 교체된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-preserve-unknown-fields:
- 13c2233203002976 40AAA76: true이면 API 서버는 검증 스키마에 없는 필드를 디코딩 단계에서 프루닝하지 않는다.
  23fc2c526aea60c5 370b6ee13f55ff87 A96A32: 하위 필드에도 재귀적으로 적용되지만, 하위 스키마에 properties 또는 additionalProperties가 지정되어 있으면 그 부분에는 다시 일반적인 프루닝이 적용된다.
  7b6d8901a440be22 8b704bbdc9fc2da0 A29: true로 설정하거나 생략할 수 있다.
  bb3bf84966e2f551 37c9f4960a9268f1 A15: false는 허용되지 않는다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-validations:
- 0c82f55aa8e9c497 65AAA18: CEL 표현식 언어로 작성한 검증 규칙의 목록이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray:
- a30cecd104281da1 AAAAA5A4A1A36AAAAA5A15AAAAA5A4: JSONSchemaProps 또는 JSONSchemaProps 배열인 값을 나타낸다.
  999ff109902af50f 010415597c3f56a0 A33: 주로 직렬화에 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool:
- 2cce5916d43cf621 AAAAA5A4A1A13AAAAA5A19: JSONSchemaProps 또는 불리언 값을 나타낸다.
  8c717aea6be27c21 13546b88e9f4dd85 A34: 불리언 프로퍼티의 기본값은 true이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray:
- eebbcb96c9d5d251 AAAAA5A4A1A5A15AAAAA5A18: JSONSchemaProps 또는 문자열 배열을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField:
- b2a4062bc6d5fb63 A9A16AAAA43: 필드 셀렉터에 사용할 수 있는 필드의 JSON 경로를 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField/jsonPath:
- b00ccb20b5c2fd74 4A12AAAA73: 각 사용자 정의 리소스에서 필드 셀렉터 값을 구할 때 평가하는 단순 JSON 경로이다.
  8ac15b636f8beb67 6daa87f04ee88132 A3AAAA38: 배열 표기법이 없는 JSON 경로만 허용된다.
  8fe68e861a8fda09 2221db5a13069586 A44: 문자열, 불리언 또는 정수 타입의 필드를 가리켜야 한다.
  63c020736f18dc39 bff852e49f28c10f A49: 열거형 값이 있는 타입과 형식이 지정된 문자열도 허용된다.
  9206ddacc8e589c7 82855c430df2e693 A5A40A27: jsonPath가 가리키는 필드가 리소스에 없으면 빈 문자열로 평가된다.
  4ed89c872ac5cb35 8953fa4cbd74da13 A26: 메타데이터 필드를 가리켜서는 안 된다.
  23155879b1c87bb5 d0a3630555bbec7f A7: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/path:
- 602c9bace0608f6f 16AAA36: 웹훅에 접속할 때 사용할 URL 경로이며 선택 사항이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/port:
- 42235ad1d2731b10 59: 웹훅에 접속할 때 사용할 서비스 포트이며 선택 사항이다.
  adab6d387cf130c4 aaf2e0f89173d9d6 37: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
  cca9076c4270f742 7426bf73fdcbf423 A33: 하위 호환성을 위해 443을 기본값으로 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule:
- 64a98f8f7a639960 A9A39AAA18: CEL 표현식 언어로 작성한 검증 규칙이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/fieldPath:
- 67f73da32e638987 5A55A16AAAA173A10A19A5A60A36A3A31A56A6AAAAA12A65A32A51A57A11A19A6: '검증에 실패했을 때 반환하는 필드 경로이다. 스키마에서 이 x-kubernetes-validations 익스텐션이 있는 위치를 기준으로 하는 상대 JSON 경로(즉, 배열 표기법 사용)여야 하며, 존재하는 필드를 참조해야 한다. 예를 들어 맵 `testMap` 아래의 속성 `foo`를 검증한다면 fieldPath를 `.testMap.foo`로 설정할 수 있다. 두 목록의 속성이 고유한지 검증한다면 fieldPath를 두 목록 중 어느 하나(예: `.testList`)로 설정할 수 있다. 목록의 숫자 인덱스는 지원하지 않는다. 현재는 하위 필드에 접근하는 방식으로 존재하는 필드를 참조할 수 있다. 자세한 내용은 [쿠버네티스의 JSONPath 지원](https://kubernetes.io/docs/reference/kubectl/jsonpath/) 문서를 참고한다. 배열의 숫자 인덱스는 지원하지 않는다. 특수 문자가 포함된 필드 이름은 `[''specialName'']`을 사용하여 참조한다. 예를 들어 목록 `testList`에 있는 속성 `foo.34$`의 경우 fieldPath를 `.testList[''foo.34$'']`로 설정할 수 있다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/message:
- 221eae524ce23957 A54: 검증에 실패했을 때 표시하는 메시지이다.
  8083e0ca146f7146 1c8c3f05cd595d82 A24A21: Rule에 줄 바꿈이 있으면 메시지는 필수이다.
  70d1cae23bef4b3d 42d65804c14147f3 A33: 메시지에 줄 바꿈이 있어서는 안 된다.
  9faa5ff4ec366e16 ea73f8e2466190ed A28A3: '설정하지 않으면 메시지는 "failed rule: {Rule}"이다.'
  c311913ae140c1e4 05efd7a5aa63bbba 9AAA27: '예: "must be a URL with the host matching spec.host"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/messageExpression:
- 5410f520fbccaf1d A6A18AAA83: 이 규칙의 검증에 실패했을 때 반환할 메시지를 만드는 CEL 표현식을 선언한다.
  84a9d92db016d554 9e8a7fd0b01ed176 A11A55: 실패 메시지로 사용되므로 평가 결과는 문자열이어야 한다.
  4d6f12603c2242a1 4c0c312adba30761 A22A37A36: message와 messageExpression을 둘 다 지정한 규칙의 검증이 실패하면 messageExpression이 사용된다.
  92be595bc6cc19d6 22ae0646e339a9c0 A8A108A23: messageExpression에서 런타임 오류가 발생하면 그 오류는 로그에 남고, 검증 실패 메시지는 messageExpression 필드를 설정하지 않았을 때와 똑같이 생성된다.
  7c5d1780d54e319e 2a6569283260c268 A8A148A44A82: messageExpression이 빈 문자열, 공백만 있는 문자열 또는 줄 바꿈이 있는 문자열로 평가되는 경우에도 검증 실패 메시지는 messageExpression 필드를 설정하지 않았을 때와 똑같이 생성되며, messageExpression이 그런 문자열을 생성했다는 사실이 로그에 남는다.
  76b0dcfaa4d24bdf eb46b6c1c7c2db41 7A80: messageExpression에서는 규칙과 같은 변수를 모두 사용할 수 있으며, 반환 타입만 다르다.
  f4c08695941dda16 aa22eed48012c7f6 A37: '예: "x must be less than max ("+string(self.max)+")"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/optionalOldSelf:
- 0e0b0500e2eb3e08 8A2A107: 오브젝트를 처음 생성할 때나 이전 오브젝트에 값이 없을 때에도 전이 규칙을 평가할지 지정한다.
- f81d09ee071904ba A13A10AAA24A55: 활성화하면 `oldSelf`는 CEL optional이 되며, 이전 값이 없거나 오브젝트가 처음 생성될 때 그 값은 `None`이다.
- 36f4e59dfc5abbff A26A11A6A36A8A7AAA16A66A7A4: '`oldSelf.hasValue()`로 oldSelf가 있는지 확인할 수 있고, 확인한 후 `oldSelf.value()`로 값을 꺼낼 수 있다. 자세한 내용은 CEL의 Optional 타입 문서를 참고한다. https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes'
- f8b7445facabfdb7 A19A15: '`rule`에서 `oldSelf`를 사용하지 않으면 설정할 수 없다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/reason:
- 0ba4eeda266e2f78 113: 요청이 이 검증 규칙을 통과하지 못했을 때 호출자에게 반환하는 실패 사유로, 기계가 읽을 수 있는 형태이다.
  b823511f13fbaab6 4400e3b6a1de2853 A2AAAA88: 호출자에게 반환되는 HTTP 상태 코드는 가장 먼저 실패한 검증 규칙의 사유에 따라 정해진다.
  06026734bcdf31ae 3c12f8374df92e92 A30A4A4A6A4A4A8A4A4A7A4A4A8: 현재 지원하는 사유는 "FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate"이다.
  553df4327d7fae69 913e36fc0d5cab6d A19A4A4A6: 설정하지 않으면 기본값은 "FieldValueInvalid"이다.
  d36149135476606f 8ff20cf27897bc94 A97A4A4A6: 클라이언트는 이 값을 읽을 때 나중에 추가된 사유도 모두 허용해야 하며, 알 수 없는 사유는 FieldValueInvalid로 취급해야 한다.
- c00a86ec9c5bdd40 56AA1: '고유해야 하는 값(예: 고유 ID)의 충돌을 보고하는 데 사용한다.'
- 5ffd1991c416e124 149: 형식 규칙상 유효하여 조건에 따라서는 수락될 수 있지만 현재 조건(보안 정책 등)에서는 허용되지 않는 값을 보고하는 데 사용한다.
- bca884627b9e849f 65: '형식이 잘못된 값(예: 정규식 일치 실패, 너무 긴 값, 범위 초과)을 보고하는 데 사용한다.'
- f7e1810f08b505a0 83: '지정되지 않은 필수 값(예: 빈 문자열, null 값, 빈 배열)을 보고하는 데 사용한다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/rule:
- cdb2f18ec614fdb7 A48AAA: CEL로 평가할 표현식이다.
  d623450c97ac32db 0b85d5b8eac5d136 30A2A71: '참고: https://github.com/google/cel-spec Rule의 적용 범위는 스키마에서 x-kubernetes-validations 익스텐션이 있는 위치이다.'
  95a5648e29eb39e9 47db39f95a054077 A19AAA33: CEL 표현식의 `self` 변수에는 그 위치의 값이 바인딩된다.
  8dac18f52500d26f 50d858e0985ecc7f A6: '예:'
- 00ab567806945f6e A82A6: 'status 하위 리소스가 있는 리소스의 루트를 적용 범위로 하는 규칙: {"rule": "self.status.actual <= self.spec.maxDesired"}'
- e11049ff45b5c6b2 A4A142: Rule을 프로퍼티가 있는 오브젝트에 적용하면, 접근할 수 있는 프로퍼티를 `self.field`로 선택하고 필드가 있는지를 `has(self.field)`로 확인할 수 있다.
  d338bd23188918ec a1039eb31cd12d53 A41AAA11: 값이 null인 필드는 CEL 표현식에서 없는 필드로 취급된다.
  dc896c76cd282d97 003d7537a8414c40 A4A35A54A34A45AAA31: Rule을 additionalProperties가 있는 오브젝트(즉, 맵)에 적용하면, 맵의 값에는 `self[mapKey]`로 접근하고 키가 맵에 있는지는 `mapKey in self`로 확인하며, 맵의 모든 항목에는 `self.all(...)` 같은 CEL 매크로와 함수로 접근할 수 있다.
  7678cdd4bba0589d 502f38e574db9ebd A4A89: Rule을 배열에 적용하면 `self[i]`나 매크로, 함수로 배열의 요소에 접근할 수 있다.
  2e59319952df48b9 7a38708cc6a055c4 A4A47: Rule을 스칼라에 적용하면 `self`에는 그 스칼라 값이 바인딩된다.
  694230178739a5d4 c590b3c924c35c2f A7: '예:'
- 8d423fe3aeef810e A42A13: '오브젝트의 맵을 적용 범위로 하는 규칙: {"rule": "self.components[''Widget''].priority < 10"}'
- b6598191b7bd5045 A58: '정수 목록을 적용 범위로 하는 규칙: {"rule": "self.values.all(value, value >= 0 && value < 100)"}'
- 2afa73003a3f4442 A37A7: '문자열 값을 적용 범위로 하는 규칙: {"rule": "self.startsWith(''kube'')"}'
- 2f93c3836ae8d3da A5A41A97: '`apiVersion`, `kind`, `metadata.name`, `metadata.generateName`은 오브젝트의 루트와 x-kubernetes-embedded-resource 어노테이션이 달린 모든 오브젝트에서 항상 접근할 수 있다.'
  ee0758325e8e5984 e8f16daf75a74d0d A37: 그 밖의 메타데이터 프로퍼티에는 접근할 수 없다.
- 61db5dd872c70a08 A88AAA11: x-kubernetes-preserve-unknown-fields로 사용자 정의 리소스에 보존된 알 수 없는 데이터에는 CEL 표현식에서 접근할 수 없다.
  1770df48efa0d0fb 169dd42cf272d330 A11: 여기에는 다음이 포함된다.
- 19cc8b2b3b70f484 A84: x-kubernetes-preserve-unknown-fields가 설정된 오브젝트 스키마에 따라 보존된 알 수 없는 필드의 값.
- ac9844a31eddc099 A54: 프로퍼티 스키마가 "알 수 없는 타입"인 오브젝트 프로퍼티.
  04497821aad87d1f 7426bca8a21ab29c A34: '"알 수 없는 타입"은 다음과 같이 재귀적으로 정의된다.'
- 8e9493f54df799d3 A60: 타입이 없고 x-kubernetes-preserve-unknown-fields가 true로 설정된 스키마
- 890bcedc13ce9ce3 A42: items 스키마가 "알 수 없는 타입"인 배열
- 9f2786b20ab1671e A25A32: additionalProperties 스키마가 "알 수 없는 타입"인 오브젝트
- 1bdc5a91f88e57c5 A52: '이름이 "namespace"인 프로퍼티에 접근하는 규칙: {"rule": "self.__namespace__ > 0"}'
- 6da5c0a8240b8d15 A48: '이름이 "x-prop"인 프로퍼티에 접근하는 규칙: {"rule": "self.x__dash__prop > 0"}'
- 8278f1a692daf15a A59: '이름이 "redact__d"인 프로퍼티에 접근하는 규칙: {"rule": "self.redact__underscores__d > 0"}'
- 7c9d82c9ac362f22 A69: x-kubernetes-list-type이 'set' 또는 'map'인 배열이 같은지 비교할 때는 요소의 순서를 무시하므로 [1, 2] == [2, 1]이다.
  c624a99b650af335 2485811c4016b5b5 A71: x-kubernetes-list-type이 있는 배열을 이어 붙일 때는 해당 목록 타입의 규칙을 따른다.
- e0a4372bc347002e A21A40: '`rule`이 `oldSelf` 변수를 사용하면 암묵적으로 `transition rule`이 된다.'
- 5431f3e386075ec6 A14A30: 기본적으로 `oldSelf` 변수는 `self`와 타입이 같다.
  932dba8572f72f82 9d708ea4314a7374 A11A2A15A14AAA45: '`optionalOldSelf`가 true이면 `oldSelf` 변수는 CEL optional 변수이며, 그 value()는 `self`와 타입이 같다.'
  7690b7e5dfec2899 6e9b6fccba8ed305 A32A2A18: 자세한 내용은 `optionalOldSelf` 필드의 문서를 참고한다.
- b1b6cfe345892e9d A39AAAAAA48: 전이 규칙은 기본적으로 UPDATE 요청에만 적용되며, 이전 값을 찾을 수 없으면 건너뛴다.
  01a662592887e4a2 ada8a7ef9de29669 A67A2A9: '`optionalOldSelf`를 true로 설정하면 전이 규칙이 항상 평가되도록 할 수 있다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig:
- 7ba6702c01f72af0 A6A5A34AAA24: 웹훅과 TLS 연결을 맺는 데 필요한 정보이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- b9ac3533a0514993 45: 이 웹훅의 서비스를 가리키는 참조이다.
  4cd6776305d84528 e25e3939d906ab95 A32: service와 url 중 하나를 지정해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion:
- 1b17bf8fd714537f A6A45: 변환 웹훅을 호출하는 방법을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/clientConfig:
- 7deeecf3ab2c3d5c 6A56A6: strategy가 `Webhook`일 때 웹훅을 호출하는 방법을 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/conversionReviewVersions:
- 5e1d4cd237556997 10A5A33A9A16A13: 웹훅이 받을 수 있는 `ConversionReview` 버전을 선호하는 순서대로 나열한 목록이다.
  35b5808b014664df 73d3cfa1fe19e357 A2AAA52: API 서버는 목록에서 자신이 지원하는 첫 번째 버전을 사용한다.
  9b130a4efc8454d5 c9876b037cbd4c0a A51AAA44: 이 목록에 API 서버가 지원하는 버전이 없으면 사용자 정의 리소스의 변환이 실패한다.
  c7c03c24fb23ec7d 9de17504df475870 A11A81AAAA30: 저장된 웹훅 구성에 지정된 허용 버전 중 API 서버가 인식하는 버전이 없으면 웹훅 호출이 실패한다.
