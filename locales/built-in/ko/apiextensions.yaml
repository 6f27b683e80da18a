# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition:
- 431e335dccfedbc8: CustomResourceColumnDefinition은 서버 측 출력에 사용할 열을 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/description:
- 272cdaeae67285ed: description은 이 열에 대한, 사람이 읽을 수 있는 설명이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/format:
- bb1ffda45fabfea8: format은 이 열의 OpenAPI 타입 정의이며 선택 사항이다.
  2bdd62ea47b4c9c3: '''name'' 형식은 기본 식별자 열에 적용되어, 그 열이 리소스 이름임을 클라이언트가 식별하도록 돕는다.'
  491f245e5124892e: 자세한 내용은 https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/jsonPath:
- d874e4a7c6e005e6: jsonPath는 이 열의 값을 생성하기 위해 각 커스텀 리소스에 대해 평가되는 단순 JSON 경로(즉, 배열 표기법 사용)이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/name:
- b7c9cfbb16df4682: name은 열에 붙이는, 사람이 읽을 수 있는 이름이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/priority:
- df04f8c7dbcf6b61: priority는 다른 열과 비교한 이 열의 상대적 중요도를 정의하는 정수이다.
  f86a069d05ae75f6: 숫자가 작을수록 우선순위가 높은 것으로 간주된다.
  c91c43dd0aa2b427: 공간이 제한된 상황에서 생략해도 되는 열에는 0보다 큰 우선순위 값을 부여해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/type:
- 7b3d26c1e7a330c8: type은 이 열의 OpenAPI 타입 정의이다.
  2739ae8b4077037d: 자세한 내용은 https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion:
- 406f047f4689b1a2: CustomResourceConversion은 CR의 서로 다른 버전을 변환하는 방법을 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/strategy:
- 93e4d9588f8bdd51: strategy는 커스텀 리소스를 버전 간에 변환하는 방법을 지정한다.
  0180f884dcf53ced: '허용 값은 다음과 같다:'
- ac4a1e608f1cb6df: '`"None"`: 변환기는 apiVersion만 변경하고 커스텀 리소스의 다른 필드는 건드리지 않는다.'
- 4d8cfc4e2e00eedf: '`"Webhook"`: API 서버가 외부 웹훅을 호출하여 변환을 수행한다.'
  e20ee59abe6f303f: 이 옵션에는 추가 정보가 필요하다.
  0936d1a3fec06ebb: spec.preserveUnknownFields가 false여야 하고 spec.conversion.webhook이 설정되어 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/webhook:
- 8db41a79535198d0: webhook은 변환 웹훅을 호출하는 방법을 기술한다.
  47a908eaa818efcb: '`strategy`가 `"Webhook"`으로 설정된 경우 필수이다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition:
- ffe96f4adcd724a3: CustomResourceDefinition은 API 서버에 노출되어야 하는 리소스를 나타낸다.
  b3cbff8a5510d347: 이름은 반드시 <.spec.name>.<.spec.group> 형식이어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/spec:
- 3226e70400952a59: spec은 사용자가 리소스를 어떤 모습으로 나타내려는지 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/status:
- a2be770375fb00dd: status는 CustomResourceDefinition의 실제 상태를 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition:
- 5020d4afde439a9f: CustomResourceDefinitionCondition은 이 파드의 현재 컨디션에 대한 세부 정보를 담는다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/lastTransitionTime:
- f4d77ee95e34e3ac: lastTransitionTime은 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/message:
- da60ce763f74ce3b: message는 마지막 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/reason:
- 334cdd1032dab84c: reason은 컨디션의 마지막 전환 사유로, CamelCase로 쓴 고유한 한 단어이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/status:
- ab91e7c4ec505e4f: status는 컨디션의 상태이다.
  55b65165f253fa3b: True, False, Unknown일 수 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/type:
- 76455aad9d2e61c3: type은 컨디션의 유형이다.
  4cdbd1d37f1f0c7c: 유형에는 Established, NamesAccepted, Terminating 등이 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList/items:
- 5d69dc9dd10d5f76: items는 개별 CustomResourceDefinition 오브젝트를 나열한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames:
- adee19322176ff41: CustomResourceDefinitionNames는 이 CustomResourceDefinition을 제공할 때 사용할 이름을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/categories:
- 896c8456633401bf: 'categories는 이 커스텀 리소스가 속하는 리소스 묶음(예: ''all'')의 목록이다.'
  6e7b84f0a003af9a: API 디스커버리 문서에 게시되며, 클라이언트가 `kubectl get all` 같은 호출을 지원하는 데 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/kind:
- c15e1ed59499224b: kind는 리소스의 직렬화된 종류(kind)이다.
  c53dff49f8b0efe2: 보통 CamelCase로 쓴 단수형이다.
  d86d0a4effb2c3e4: 커스텀 리소스 인스턴스는 API 호출에서 이 값을 `kind` 속성으로 사용한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/listKind:
- de902375ce1e9f04: listKind는 이 리소스 목록의 직렬화된 종류(kind)이다.
  b673a68605938ef8: 기본값은 "`kind`List"이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/plural:
- 95e27a8c94c79055: plural은 제공할 리소스의 복수형 이름이다.
  e5e515bd689ac912: 커스텀 리소스는 `/apis/<group>/<version>/.../<plural>` 아래에서 제공된다.
  27714652663e5c31: CustomResourceDefinition의 이름(`<names.plural>.<group>` 형식)과 일치해야 한다.
  da4230c781eb808b: 모두 소문자여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/shortNames:
- 5f060ef6762d3636: shortNames는 리소스의 짧은 이름으로, API 디스커버리 문서에 노출되며 클라이언트가 `kubectl get <shortname>` 같은 호출을 지원하는 데 사용한다.
  515562354392eac2: 모두 소문자여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/singular:
- 5587436d7f237aba: singular는 리소스의 단수형 이름이다.
  d04b3ad5e50e2f6e: 모두 소문자여야 한다.
  5894306c14593de2: 기본값은 `kind`를 소문자로 바꾼 값이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec:
- b8f48d2903f6c9a8: CustomResourceDefinitionSpec은 사용자가 자신의 리소스를 어떤 모습으로 나타내려는지 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/conversion:
- 1815e80395f14395: conversion은 CRD의 변환 설정을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/group:
- ef9df787bcd909f5: group은 정의된 커스텀 리소스의 API 그룹이다.
  11f1d9e45a7de1cf: 커스텀 리소스는 `/apis/<group>/...` 아래에서 제공된다.
  d29ddcd38d333cb2: CustomResourceDefinition의 이름(`<names.plural>.<group>` 형식)과 일치해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/names:
- 575979c3ba138222: names는 커스텀 리소스의 리소스 이름과 종류(kind) 이름을 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/preserveUnknownFields:
- 306120ad005e214c: preserveUnknownFields는 OpenAPI 스키마에 지정되지 않은 오브젝트 필드를 스토리지에 저장할 때 보존해야 함을 나타낸다.
  c2fdf54434a661a3: apiVersion, kind, metadata와 metadata 안의 알려진 필드는 항상 보존된다.
  f7ca36d426805134: 이 필드는 사용 중단되었으며, 대신 `spec.versions[*].schema.openAPIV3Schema`에서 `x-preserve-unknown-fields`를 true로 설정한다.
  4a3c2c50e758525f: 자세한 내용은 https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/scope:
- 49f89921757d46a4: scope는 정의된 커스텀 리소스가 클러스터 범위인지 네임스페이스 범위인지 나타낸다.
  09c56c59c2642dfe: 허용 값은 `Cluster`와 `Namespaced`이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/versions:
- f5915faca422e704: versions는 정의된 커스텀 리소스의 모든 API 버전 목록이다.
  afb0ba63e81110e9: 버전 이름은 제공되는 버전이 API 디스커버리에 나열되는 순서를 계산하는 데 사용된다.
  115bc6188fcc61ee: 버전 문자열이 "kube-like" 형식이면 "kube-like" 형식이 아닌 버전 문자열보다 앞에 정렬되며, 그 형식이 아닌 문자열은 사전순으로 정렬된다.
  dd1a22a83bdc1175: '"Kube-like" 버전은 "v"로 시작하고 그 뒤에 숫자(메이저 버전)가 오며, 이어서 선택적으로 문자열 "alpha" 또는 "beta"와 또 다른 숫자(마이너 버전)가 온다.'
  93f1eaf007e2fbce: 이러한 버전은 먼저 GA > beta > alpha 순으로 정렬되고(여기서 GA는 beta나 alpha 같은 접미사가 없는 버전이다), 그다음 메이저 버전, 마이너 버전 순으로 비교하여 정렬된다.
  96905013734e9804: '정렬된 버전 목록의 예: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus:
- c6121479b0b1037c: CustomResourceDefinitionStatus는 CustomResourceDefinition의 상태를 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/acceptedNames:
- a81f04227054d965: acceptedNames는 디스커버리를 제공하는 데 실제로 사용 중인 이름이다.
  f7d37e96d230d579: spec에 있는 이름과 다를 수 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/conditions:
- daa77051c39f5ebf: conditions는 CustomResourceDefinition의 특정 측면에 대한 상태를 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/observedGeneration:
- 3374fb1a3b8c51c6: CRD 컨트롤러가 관측한 세대이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/storedVersions:
- 8e45bf25b9998f89: storedVersions는 한 번이라도 저장된 적이 있는 CustomResource의 모든 버전을 나열한다.
  be08926b253fd33f: 이 버전을 추적하면 etcd에 저장된 버전의 마이그레이션 경로를 확보할 수 있다.
  b1b14e81d0caabf6: 이 필드는 변경 가능하므로, 마이그레이션 컨트롤러가 다른 버전으로의 마이그레이션을 완료(스토리지에 이전 오브젝트가 남지 않도록 보장)한 뒤 나머지 버전을 이 목록에서 제거할 수 있다.
  55f44a9a9a4147cf: 버전이 이 목록에 있는 동안에는 `spec.versions`에서 그 버전을 제거할 수 없다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion:
- bf1d2247a9c782a1: CustomResourceDefinitionVersion은 CRD의 버전을 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/additionalPrinterColumns:
- ed8dca7c546f2ae3: additionalPrinterColumns는 Table 출력에서 반환되는 추가 열을 지정한다.
  a58a76a7d8970a0e: 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables 문서를 참고한다.
  abb833d9011db020: 열을 지정하지 않으면 커스텀 리소스가 생성된 후 경과한 시간을 표시하는 열 하나가 사용된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecated:
- 6bf4512876a2742b: deprecated는 커스텀 리소스 API의 이 버전이 사용 중단되었음을 나타낸다.
  8a8bc90f3dacf535: true로 설정하면 이 버전에 대한 API 요청은 서버 응답에서 경고 헤더를 받는다.
  b7fb60a7b7491ee6: 기본값은 false이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecationWarning:
- 9d456c12547ad400: deprecationWarning은 API 클라이언트에 반환되는 기본 경고를 대체한다.
  1a93a05088767dcb: '`deprecated`가 true인 경우에만 설정할 수 있다.'
  80ec274123d0e354: 기본 경고는 이 버전이 사용 중단되었음을 알리고, 제공되는 버전 중 안정성이 같거나 더 높은 버전이 있으면 그중 최신 버전을 사용하도록 권장한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/name:
- 7fa6cb50b2640dcd: name은 “v1”, “v2beta1” 등과 같은 버전 이름이다.
  c9530be411965b90: '`served`가 true이면 커스텀 리소스는 `/apis/<group>/<version>/...`에서 이 버전으로 제공된다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/schema:
- 9281b7e204f20d9f: schema는 커스텀 리소스의 이 버전에 대한 검증, 제거(prune), 기본값 적용에 사용되는 스키마를 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/selectableFields:
- bbf8aac7cc358564: selectableFields는 필드 셀렉터로 사용할 수 있는 필드의 경로를 지정한다.
  8d16de3e6f784c7e: 선택 가능한 필드는 최대 8개까지 허용된다.
  849897ceef7d7b33: https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors 문서를 참고한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/served:
- f87d2dd953b38200: served는 REST API를 통한 이 버전의 제공을 활성화/비활성화하는 플래그이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/storage:
- ca2fbd3171b96175: storage는 커스텀 리소스를 스토리지에 저장할 때 이 버전을 사용해야 함을 나타낸다.
  6414d90b30314ff1: storage=true인 버전이 정확히 하나 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/subresources:
- e11eed82ae30a656: subresources는 정의된 커스텀 리소스의 이 버전에 어떤 하위 리소스가 있는지 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale:
- 278e0e27dc34a37e: CustomResourceSubresourceScale은 CustomResource의 scale 하위 리소스를 제공하는 방법을 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/labelSelectorPath:
- 7447cc309d52418f: labelSelectorPath는 Scale의 `status.selector`에 해당하는 커스텀 리소스 내부의 JSON 경로를 정의한다.
  817243182410ca92: 배열 표기법이 없는 JSON 경로만 허용된다.
  cc0eb1846d86f067: '`.status` 또는 `.spec` 아래의 JSON 경로여야 한다.'
  f7517483defbe498: HorizontalPodAutoscaler와 함께 동작하려면 설정해야 한다.
  837f556c78798175: 이 JSON 경로가 가리키는 필드는 문자열 형태로 직렬화된 레이블 셀렉터를 담은 문자열 필드여야 한다(복잡한 셀렉터 구조체가 아니다).
  e1af3ad561f4557b: '자세한 정보: https://kubernetes.io/docs/tasks/access-kubernetes-api/custom-resources/custom-resource-definitions#scale-subresource 커스텀 리소스의 주어진 경로에 값이 없으면 `/scale` 하위 리소스의 `status.selector` 값은 기본값인 빈 문자열이 된다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/specReplicasPath:
- 077db553add29bf6: specReplicasPath는 Scale의 `spec.replicas`에 해당하는 커스텀 리소스 내부의 JSON 경로를 정의한다.
  27881b3e161855b1: 배열 표기법이 없는 JSON 경로만 허용된다.
  0749a7ef4393c35b: '`.spec` 아래의 JSON 경로여야 한다.'
  99262bb7d8f6d4e7: 커스텀 리소스의 주어진 경로에 값이 없으면 `/scale` 하위 리소스는 GET 시 오류를 반환한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/statusReplicasPath:
- 2ea57594e98cdc6d: statusReplicasPath는 Scale의 `status.replicas`에 해당하는 커스텀 리소스 내부의 JSON 경로를 정의한다.
  666e0031926564bc: 배열 표기법이 없는 JSON 경로만 허용된다.
  0b4efa23ddbe8339: '`.status` 아래의 JSON 경로여야 한다.'
  dabab52e22882583: 커스텀 리소스의 주어진 경로에 값이 없으면 `/scale` 하위 리소스의 `status.replicas` 값은 기본값인 0이 된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus:
- 74c3eca3f7e1e6ca: CustomResourceSubresourceStatus는 CustomResource의 status 하위 리소스를 제공하는 방법을 정의한다.
  15337a28fe2618c8: 상태는 CustomResource 내부의 `.status` JSON 경로로 표현된다.
  f8fa07f13b47628a: 설정하면 * 커스텀 리소스의 /status 하위 리소스를 노출한다 * /status 하위 리소스에 대한 PUT 요청은 커스텀 리소스 오브젝트를 받으며 status 부분을 제외한 모든 변경을 무시한다 * 커스텀 리소스에 대한 PUT/POST/PATCH 요청은 status 부분에 대한 변경을 무시한다
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources:
- f433e56f9a83beab: CustomResourceSubresources는 CustomResource의 status 및 scale 하위 리소스를 정의한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/scale:
- 96563fdae49a441b: scale은 커스텀 리소스가 `autoscaling/v1` Scale 오브젝트를 반환하는 `/scale` 하위 리소스를 제공해야 함을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/status:
- 20a0abe8d11eb55d: status는 커스텀 리소스가 `/status` 하위 리소스를 제공해야 함을 나타낸다.
  cf8f498288761781: '활성화하면 다음과 같이 동작한다:'
- 5817933253ea320c: 커스텀 리소스의 기본 엔드포인트에 대한 요청은 오브젝트의 `status` 부분에 대한 변경을 무시한다.
- 905a84787c7157ae: 커스텀 리소스의 `/status` 하위 리소스에 대한 요청은 오브젝트의 `status` 부분 이외의 모든 변경을 무시한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation:
- dcd2d48bff2ba18e: CustomResourceValidation은 CustomResource의 검증 방법 목록이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation/openAPIV3Schema:
- 86709a72bd50b932: openAPIV3Schema는 검증과 제거(prune)에 사용할 OpenAPI v3 스키마이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation:
- 5dae7054b77202e5: ExternalDocumentation을 사용하면 더 자세한 문서가 있는 외부 리소스를 참조할 수 있다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON:
- 2820802d50c26e15: JSON은 임의의 유효한 JSON 값을 나타낸다.
  b6b4378109621392: 지원되는 타입은 bool, int64, float64, string, []interface{}, map[string]interface{} 및 nil이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps:
- e801dfa45762c448: JSONSchemaProps는 명세 초안 4(http://json-schema.org/ 참고)를 따르는 JSON-Schema이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/default:
- 37a7717ffcd289a3: default는 정의되지 않은 오브젝트 필드의 기본값이다.
  6289d90ddb859d8d: 기본값 적용은 CustomResourceDefaulting 기능 게이트로 제어되는 베타 기능이다.
  a96e806f0cd42386: 기본값을 적용하려면 spec.preserveUnknownFields가 false여야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/format:
- 1bbe489cad1cd2fc: format은 OpenAPI v3 형식 문자열이다.
  f182886833ca28df: 알 수 없는 형식은 무시된다.
  f46ef82fc2e708bf: '다음 형식이 검증된다:'
- a4f19ce066e59bc1: 'bsonobjectid: bson 오브젝트 ID, 즉 24자의 16진수 문자열'
- 90248101960d27f1: 'uri: Golang net/url.ParseRequestURI로 파싱되는 URI'
- 1e8967ce053463ba: 'email: Golang net/mail.ParseAddress로 파싱되는 이메일 주소'
- e256349a1e424f7a: 'hostname: RFC 1034의 3.1절 [RFC1034]에 정의된 인터넷 호스트네임의 유효한 표현.'
- 300193d25d6d1412: 'ipv4: Golang net.ParseIP로 파싱되는 IPv4 IP'
- ec41cb19de6cbdcf: 'ipv6: Golang net.ParseIP로 파싱되는 IPv6 IP'
- 14cf2193bf7769df: 'cidr: Golang net.ParseCIDR로 파싱되는 CIDR'
- ad03010cd8abb050: 'mac: Golang net.ParseMAC으로 파싱되는 MAC 주소'
- 9878a057d1658196: 'uuid: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID'
- b38dbca8cd78714c: 'uuid3: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID3'
- c1a3b6f50c1fd186: 'uuid4: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID4'
- 9e979439cc525da9: 'uuid5: 정규식 (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$ 패턴으로 정의되며 대문자를 허용하는 UUID5'
- d241457157513d59: 'isbn: "0321751043" 또는 "978-0321751041" 같은 ISBN10 또는 ISBN13 번호 문자열'
- cb8278ffb3cc85a8: 'isbn10: "0321751043" 같은 ISBN10 번호 문자열'
- 426858e1739a139d: 'isbn13: "978-0321751041" 같은 ISBN13 번호 문자열'
- f2b31fdc7d8184d4: 'creditcard: 정규식 ^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$ 패턴으로 정의되며 숫자가 아닌 임의의 문자가 섞여 있을 수 있는 신용카드 번호'
- 88676ece698f5f12: 'ssn: 정규식 ^\\d{3}[- ]?\\d{2}[- ]?\\d{4}$ 패턴을 따르는 미국 사회 보장 번호'
- 70c6b6a4ebc5a01f: 'hexcolor: 정규식 ^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$ 패턴을 따르는 "#FFFFFF" 같은 16진수 색상 코드'
- 0c64772dfdf9f44e: 'rgbcolor: "rgb(255,255,2559" 같은 rgb 형태의 RGB 색상 코드'
- e133f5e084627a0c: 'byte: base64로 인코딩된 바이너리 데이터'
- 8dce2c93ce26978f: 'password: 모든 종류의 문자열'
- 67a397106688c549: 'date: RFC3339의 full-date에 정의된 "2006-01-02" 같은 날짜 문자열'
- 4ff668741ac2f095: 'duration: Golang time.ParseDuration으로 파싱되거나 Scala 기간 형식과 호환되는 "22 ns" 같은 기간 문자열'
- 4307aaf13b794539: 'datetime: RFC3339의 date-time에 정의된 "2014-12-15T19:30:20.000Z" 같은 날짜 및 시간 문자열.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-embedded-resource:
- 326f69bd65e3c3e1: x-kubernetes-embedded-resource는 값이 TypeMeta와 ObjectMeta를 가진, 내장된 쿠버네티스 runtime.Object임을 정의한다.
  81613fa0e8f8d6bf: 타입은 object여야 한다.
  8d99839d2c7ec0ff: 내장된 오브젝트를 추가로 제한할 수 있다.
  c87ea2378dd3cc14: kind, apiVersion, metadata는 자동으로 검증된다.
  7c1e178fc68cd7c9: x-kubernetes-preserve-unknown-fields는 true일 수 있지만, 오브젝트가 완전히 명시되어 있으면(kind, apiVersion, metadata는 제외) true일 필요는 없다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-int-or-string:
- e3bfbd8b87a533c0: x-kubernetes-int-or-string은 이 값이 정수 또는 문자열임을 지정한다.
  8d72fa92de1c9a47: 'true이면 빈 type이 허용되며, 다음 패턴 중 하나를 따르는 경우 anyOf의 하위 항목으로 type을 둘 수 있다:'
- 6a7ab0ff9f10ec04: 'anyOf:'
- 3d6f29492f10eef2: 'type: integer'
- fa248ef0e70c38aa: 'type: string'
- e4c1c2f907f1e61c: 'allOf:'
- 8c2412daed2c6e3c: '... 0개 이상'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-map-keys:
- 216f5ecdb5274a8d: x-kubernetes-list-map-keys는 맵의 인덱스로 사용되는 키를 지정하여, x-kubernetes-list-type이 `map`인 배열에 어노테이션을 단다.
- 924b7bf2072113a0: 이 태그는 반드시 "x-kubernetes-list-type" 확장이 "map"으로 설정된 목록에만 사용해야 한다.
  05dd4474e70b7f12: 또한 이 속성에 지정하는 값은 하위 구조의 스칼라 타입 필드여야 한다(중첩은 지원되지 않는다).
- b2d33e0ec406e4d6: 지정한 속성이 모든 목록 항목에 존재하도록, 그 속성은 필수이거나 기본값이 있어야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-type:
- b82f6a5a4fa11568: x-kubernetes-list-type은 배열에 어노테이션을 달아 배열의 토폴로지를 더 자세히 기술한다.
  17f3ca0760301a03: '이 확장은 목록에만 사용해야 하며 3가지 값을 가질 수 있다:'
- 160b9a61d63a623b: '`atomic`: 목록이 스칼라처럼 단일 엔터티로 취급된다.'
  b1cc322eebe67fdc: 원자적 목록은 업데이트할 때 전체가 교체된다.
  f655e3091033a8f8: 이 확장은 모든 타입의 목록(구조체, 스칼라, ...)에 사용할 수 있다.
- 7cdcdf058a1b0394: '`set`: 집합은 값이 같은 항목이 여러 개 있어서는 안 되는 목록이다.'
  d5dc6fb56eec13b5: 각 값은 스칼라, x-kubernetes-map-type이 `atomic`인 오브젝트 또는 x-kubernetes-list-type이 `atomic`인 배열이어야 한다.
- f0e543c4271bf25a: '`map`: 이 목록은 각 요소를 식별하는 데 인덱스가 아닌 키를 사용한다는 점에서 맵과 비슷하다.'
  0d8f993cc0ed95c6: 병합할 때 순서가 유지된다.
  cb410812c92a4518: map 태그는 요소의 타입이 object인 목록에만 사용해야 한다.
- 25003e08b7bc1220: 배열의 기본값은 atomic이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-map-type:
- c38ba4f4aeca3aff: x-kubernetes-map-type은 오브젝트에 어노테이션을 달아 오브젝트의 토폴로지를 더 자세히 기술한다.
  457126db04dcbbe0: '이 확장은 type이 object인 경우에만 사용해야 하며 2가지 값을 가질 수 있다:'
- ed13a7499e4c90fd: '`granular`: 이 맵은 실제 맵(키-값 쌍)이며 각 필드는 서로 독립적이다(필드마다 별도의 행위자가 조작할 수 있다).'
  6fa487939edbb5fb: 모든 맵의 기본 동작이다.
- 160b9a61d63a623b: '`atomic`: 목록이 스칼라처럼 단일 엔터티로 취급된다.'
  899c09843f225914: 원자적 맵은 업데이트할 때 전체가 교체된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-preserve-unknown-fields:
- 4885dcd75797e24d: x-kubernetes-preserve-unknown-fields는 API 서버의 디코딩 단계가 검증 스키마에 지정되지 않은 필드를 제거(prune)하지 않도록 한다.
  5ebc76e4eeb6b33a: 필드에 재귀적으로 적용되지만, 스키마에 중첩된 properties 또는 additionalProperties가 지정되어 있으면 일반적인 제거 동작으로 돌아간다.
  49b1eadf4b3f2390: 값은 true이거나 정의되지 않은 상태일 수 있다.
  23427efc2d485a4e: False는 금지된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-validations:
- b727b2d83707f315: x-kubernetes-validations는 CEL 표현식 언어로 작성된 검증 규칙의 목록을 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray:
- 17792851930c09ab: JSONSchemaPropsOrArray는 JSONSchemaProps이거나 JSONSchemaProps의 배열일 수 있는 값을 나타낸다.
  71a26059ef871161: 주로 직렬화를 위해 존재한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool:
- 473609018036f1bd: JSONSchemaPropsOrBool은 JSONSchemaProps 또는 불리언 값을 나타낸다.
  916d8b6b182f8d68: 불리언 속성의 기본값은 true이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray:
- 4f79030e29799205: JSONSchemaPropsOrStringArray는 JSONSchemaProps 또는 문자열 배열을 나타낸다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField:
- f905fa2aa056e516: SelectableField는 필드 셀렉터에 사용할 수 있는 필드의 JSON 경로를 지정한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField/jsonPath:
- f0ede82e33896707: jsonPath는 필드 셀렉터 값을 생성하기 위해 각 커스텀 리소스에 대해 평가되는 단순 JSON 경로이다.
  6a4f05478883d7f6: 배열 표기법이 없는 JSON 경로만 허용된다.
  41ef0a5e8750f5bb: 문자열, 불리언 또는 정수 타입의 필드를 가리켜야 한다.
  9f164947bbc7ab42: 열거형 값이 있는 타입과 형식이 지정된 문자열은 허용된다.
  122e3dfda03f9a9a: jsonPath가 리소스에 없는 필드를 참조하면 jsonPath는 빈 문자열로 평가된다.
  148a4d227994061c: 메타데이터 필드를 가리켜서는 안 된다.
  58ef5701f95d09cf: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/path:
- 6dce7676d053bf02: path는 웹훅에 접속할 URL 경로이며 선택 사항이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/port:
- 42235ad1d2731b10: port는 웹훅에 접속할 서비스 포트이며 선택 사항이다.
  adab6d387cf130c4: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
  5e7633208c59534f: 하위 호환성을 위해 기본값은 443이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule:
- 1c9b5e2cfc9d8760: ValidationRule은 CEL 표현식 언어로 작성된 검증 규칙을 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/fieldPath:
- 92c7b68825041a97: 'fieldPath는 검증이 실패할 때 반환되는 필드 경로를 나타낸다. 스키마에서 이 x-kubernetes-validations 확장이 있는 위치를 범위로 하는 상대 JSON 경로(즉, 배열 표기법 사용)여야 하며, 존재하는 필드를 참조해야 한다. 예를 들어 검증이 맵 `testMap` 아래의 특정 속성 `foo`를 검사하는 경우 fieldPath를 `.testMap.foo`로 설정할 수 있다. 검증이 두 목록의 속성이 고유해야 함을 검사하는 경우 fieldPath를 두 목록 중 어느 하나(예: `.testList`)로 설정할 수 있다. 목록의 숫자 인덱스는 지원하지 않는다. 현재는 존재하는 필드를 참조하는 하위 필드 접근을 지원한다. 자세한 정보는 [쿠버네티스의 JSONPath 지원](https://kubernetes.io/docs/reference/kubectl/jsonpath/) 문서를 참고한다. 배열의 숫자 인덱스는 지원되지 않는다. 특수 문자가 포함된 필드 이름은 `[''specialName'']`을 사용하여 참조한다. 예를 들어 목록 `testList`에 있는 속성 `foo.34$`의 경우 fieldPath를 `.testList[''foo.34$'']`로 설정할 수 있다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/message:
- faa145c6955d0102: Message는 검증이 실패할 때 표시되는 메시지를 나타낸다.
  d8cd2ceb51c31e98: Rule에 줄 바꿈이 있으면 메시지는 필수이다.
  fd10f581f9f122b6: 메시지에 줄 바꿈이 있어서는 안 된다.
  57cb029648a10f04: '설정하지 않으면 메시지는 "failed rule: {Rule}"이다.'
  d1556c8373a63023: '예: "must be a URL with the host matching spec.host"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/messageExpression:
- f05b057f2d7c504b: MessageExpression은 이 규칙이 실패할 때 반환되는 검증 실패 메시지로 평가되는 CEL 표현식을 선언한다.
  653db01972aac70e: messageExpression은 실패 메시지로 사용되므로 문자열로 평가되어야 한다.
  e42d158cf703050f: 규칙에 message와 messageExpression이 둘 다 있으면 검증이 실패할 때 messageExpression이 사용된다.
  e14ecbad2b3a427f: messageExpression에서 런타임 오류가 발생하면 그 런타임 오류는 로그에 남고, 검증 실패 메시지는 messageExpression 필드를 설정하지 않은 것처럼 생성된다.
  d7557d67c6398491: messageExpression이 빈 문자열, 공백만 있는 문자열 또는 줄 바꿈이 있는 문자열로 평가되는 경우에도 검증 실패 메시지는 messageExpression 필드를 설정하지 않은 것처럼 생성되며, messageExpression이 빈 문자열/공백만 있는 문자열/줄 바꿈이 있는 문자열을 생성했다는 사실이 로그에 남는다.
  d68ed27f0a5f19b1: messageExpression은 규칙과 동일한 모든 변수에 접근할 수 있으며, 유일한 차이는 반환 타입이다.
  6b302442e4a81ad0: '예: "x must be less than max ("+string(self.max)+")"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/optionalOldSelf:
- 5001382e18073478: optionalOldSelf는 오브젝트가 처음 생성될 때나 이전 오브젝트에 값이 없을 때에도 전이 규칙이 평가되도록 하는 데 사용된다.
- dfe70ced52c6c15e: 활성화하면 `oldSelf`는 CEL optional이 되며, 이전 값이 없거나 오브젝트가 처음 생성될 때 그 값은 `None`이다.
- 2be84adc14d937b7: '`oldSelf.hasValue()`로 oldSelf가 있는지 확인할 수 있고, 확인한 후 `oldSelf.value()`로 값을 꺼낼 수 있다.'
  6feb28b29866e20f: '자세한 정보는 Optional 타입에 대한 CEL 문서를 확인한다: https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes'
- 4bb06b5f27249ec1: '`rule`에서 `oldSelf`를 사용하지 않으면 설정할 수 없다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/reason:
- 0ba4eeda266e2f78: reason은 요청이 이 검증 규칙을 통과하지 못할 때 호출자에게 반환되는, 기계가 읽을 수 있는 검증 실패 사유를 제공한다.
  681aea1f75bf1a5e: 호출자에게 반환되는 HTTP 상태 코드는 처음으로 실패한 검증 규칙의 사유와 일치한다.
  bc8be5c8c74d6563: 현재 지원되는 사유는 "FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate"이다.
  194582c02bf6a84f: 설정하지 않으면 기본값으로 "FieldValueInvalid"를 사용한다.
  de94fe1b465202be: 클라이언트는 이 값을 읽을 때 앞으로 추가되는 모든 사유를 받아들여야 하며, 알 수 없는 사유는 FieldValueInvalid로 취급해야 한다.
- 4ca8444d0580668e: '고유해야 하는 값(예: 고유 ID)의 충돌을 보고하는 데 사용된다.'
- 5ffd1991c416e124: (형식 규칙상) 유효하고 어떤 조건에서는 수락되겠지만 현재 조건(보안 정책 등)에서는 허용되지 않는 값을 보고하는 데 사용된다.
- bca884627b9e849f: '형식이 잘못된 값(예: 정규식 일치 실패, 너무 긴 값, 범위 초과)을 보고하는 데 사용된다.'
- f7e1810f08b505a0: '제공되지 않은 필수 값(예: 빈 문자열, null 값 또는 빈 배열)을 보고하는 데 사용된다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/rule:
- db381ec8979eee1b: Rule은 CEL이 평가할 표현식을 나타낸다.
  3519cd2075f61ae3: '참고: https://github.com/google/cel-spec Rule의 범위는 스키마에서 x-kubernetes-validations 확장이 있는 위치이다.'
  4b23a0fc669ef5d3: CEL 표현식의 `self` 변수는 그 범위의 값에 바인딩된다.
  1fe1e26bb2b4a168: '예:'
- 57a643e653508289: 'status 하위 리소스가 있는 리소스의 루트를 범위로 하는 규칙: {"rule": "self.status.actual <= self.spec.maxDesired"}'
- 9b7f05a149226950: Rule의 범위가 속성이 있는 오브젝트이면, 오브젝트의 접근 가능한 속성은 `self.field` 형태의 필드로 선택할 수 있고 필드의 존재 여부는 `has(self.field)`로 확인할 수 있다.
  5073a8aa0e39614e: 값이 null인 필드는 CEL 표현식에서 없는 필드로 취급된다.
  9bf97a06c1995323: Rule의 범위가 additionalProperties가 있는 오브젝트(즉, 맵)이면, 맵의 값은 `self[mapKey]`로 접근할 수 있고 맵에 포함되어 있는지는 `mapKey in self`로 확인할 수 있으며, 맵의 모든 항목은 `self.all(...)` 같은 CEL 매크로와 함수로 접근할 수 있다.
  17a5a2061d09a225: Rule의 범위가 배열이면 배열의 요소는 `self[i]`로 접근할 수 있으며 매크로와 함수로도 접근할 수 있다.
  8331442bef381f2e: Rule의 범위가 스칼라이면 `self`는 그 스칼라 값에 바인딩된다.
  f5e7fe8cb29eaeda: '예:'
- a374eef4904e1f78: '오브젝트의 맵을 범위로 하는 규칙: {"rule": "self.components[''Widget''].priority < 10"}'
- 8cda376afe08fcad: '정수 목록을 범위로 하는 규칙: {"rule": "self.values.all(value, value >= 0 && value < 100)"}'
- 955e68466ef41597: '문자열 값을 범위로 하는 규칙: {"rule": "self.startsWith(''kube'')"}'
- 0776024f3d67c2d0: '`apiVersion`, `kind`, `metadata.name`, `metadata.generateName`은 오브젝트의 루트와 x-kubernetes-embedded-resource 어노테이션이 달린 모든 오브젝트에서 항상 접근할 수 있다.'
  ee05116cb352dfd6: 그 밖의 메타데이터 속성에는 접근할 수 없다.
- cac19a08189477a3: x-kubernetes-preserve-unknown-fields를 통해 커스텀 리소스에 보존된 알 수 없는 데이터는 CEL 표현식에서 접근할 수 없다.
  e37555ce3468da10: '여기에는 다음이 포함된다:'
- b1284a60fcedb938: x-kubernetes-preserve-unknown-fields가 있는 오브젝트 스키마가 보존하는 알 수 없는 필드 값.
- 100347f3b2200a61: 속성 스키마가 "알 수 없는 타입"인 오브젝트 속성.
  777d9fd6f829be0b: '"알 수 없는 타입"은 다음과 같이 재귀적으로 정의된다:'
- e03c811a2ea2b1da: 타입이 없고 x-kubernetes-preserve-unknown-fields가 true로 설정된 스키마
- f2a97ba3e8072c51: items 스키마가 "알 수 없는 타입"인 배열
- 52a73d8ad098ed86: additionalProperties 스키마가 "알 수 없는 타입"인 오브젝트
- fa78712d3d33e8ca: '이름이 "namespace"인 속성에 접근하는 규칙: {"rule": "self.__namespace__ > 0"}'
- 6ec96195a88ac11a: '이름이 "x-prop"인 속성에 접근하는 규칙: {"rule": "self.x__dash__prop > 0"}'
- 7688c3ca3394cd62: '이름이 "redact__d"인 속성에 접근하는 규칙: {"rule": "self.redact__underscores__d > 0"}'
- 8209e3ee2df2ac14: 'x-kubernetes-list-type이 ''set'' 또는 ''map''인 배열의 동등 비교는 요소의 순서를 무시한다. 즉, [1, 2] == [2, 1]이다. x-kubernetes-list-type이 있는 배열을 이어 붙일 때는 해당 목록 타입의 의미 체계를 따른다:'
- 2f2ef6123bb0421b: '`rule`이 `oldSelf` 변수를 사용하면 암묵적으로 `transition rule`이 된다.'
- e4676c976d762132: 기본적으로 `oldSelf` 변수는 `self`와 타입이 같다.
  c9ca823cb4b1d365: '`optionalOldSelf`가 true이면 `oldSelf` 변수는 value()의 타입이 `self`와 같은 CEL optional 변수이다.'
  6bb7ba44120a2a73: 자세한 내용은 `optionalOldSelf` 필드의 문서를 참고한다.
- 1c41f97b1222781b: 전이 규칙은 기본적으로 UPDATE 요청에만 적용되며, 이전 값을 찾을 수 없으면 건너뛴다.
  733b0ce45d017db9: '`optionalOldSelf`를 true로 설정하면 전이 규칙이 조건 없이 평가되도록 할 수 있다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig:
- 369cfc33cd10726c: WebhookClientConfig는 웹훅과 TLS 연결을 맺기 위한 정보를 담는다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- b9ac3533a0514993: service는 이 웹훅의 서비스에 대한 참조이다.
  6ac8098881dd2ba4: service와 url 중 하나를 지정해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion:
- e93d191d2764b063: WebhookConversion은 변환 웹훅을 호출하는 방법을 기술한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/clientConfig:
- d0417bd8e690fc06: clientConfig는 strategy가 `Webhook`인 경우 웹훅을 호출하는 방법에 대한 지침이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/conversionReviewVersions:
- d14ba5b32b03ed4e: conversionReviewVersions는 웹훅이 기대하는 `ConversionReview` 버전을 선호하는 순서대로 나열한 목록이다.
  dd08d760f2b3c720: API 서버는 목록에서 자신이 지원하는 첫 번째 버전을 사용한다.
  1878322d6e1c110c: 이 목록에 지정된 버전 중 API 서버가 지원하는 버전이 없으면 커스텀 리소스의 변환이 실패한다.
  1692cb43fbcd851f: 저장된 웹훅 구성이 허용 버전을 지정하면서 API 서버가 아는 버전을 하나도 포함하지 않으면 웹훅 호출이 실패한다.
