# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.ApplyConfiguration:
- 6a36239f312ccfd1 A4A58: 오브젝트의 의도한 구성 값을 정의한다.
io.k8s.api.admissionregistration.v1.ApplyConfiguration/expression:
- 3709eb619e8828bc 27AAA28: 적용 구성을 만드는 표현식이며 CEL로 평가된다.
  2ca36aac9a4b18d3 0d03147031a3cca4 30: '참고: https://github.com/google/cel-spec'
- b700540cf8190a57 A31AAA25: 적용 구성은 CEL에서 오브젝트 초기화 구문으로 선언한다.
  fafe31df22417880 ab5cd3679dc2787e A13AAA54: 예를 들어 다음 CEL 표현식은 필드 하나를 설정하는 적용 구성을 반환한다.
- ed2bdc9aa31ae6e7 A129: 적용 구성에 없는 값이 실수로 삭제될 위험이 있으므로, 적용 구성으로는 원자적 구조체, 맵, 배열을 수정할 수 없다.
- 77696db16d9f0ebe AAA70: CEL 표현식에서는 적용 구성을 만드는 데 필요한 다음 오브젝트 타입에 접근할 수 있다.
- c1ce9e65d1220d84 A5AAA23: '''Object'' - 리소스 오브젝트의 CEL 타입.'
- 50244d00cca9a054 A10A3AAA23A9: '''Object.<fieldName>'' - 오브젝트 필드의 CEL 타입(예: ''Object.spec'')'
- 37ebf6b9bb80c028 A10A8A8A3AAAA23A19: '''Object.<fieldName1>.<fieldName2>...<fieldNameN>` - 중첩된 필드의 CEL 타입(예: ''Object.spec.containers'')'
- 9980c8cdf40a5781 AAA39AAA20AAA41: CEL 표현식에서는 CEL 변수에 담긴 API 요청의 내용과 그 밖의 몇 가지 유용한 변수에 접근할 수 있다.
- f717e433db917871 6A30: '''object'' - 들어오는 요청의 오브젝트.'
  4ff126619c1a0cf0 cbb6053d6ba615db A16AAAAAA8: DELETE 요청에서는 값이 null이다.
- 7d39b57f6f2761f5 3A5A16: '''oldObject'' - 기존 오브젝트.'
  6d617a886ef26ec7 df343e4224335944 A16AAAAAA8: CREATE 요청에서는 값이 null이다.
- 65cc109892393163 7A14AAA33A8A6: '''request'' - API 요청의 속성([참고](/pkg/apis/admission/types.go#AdmissionRequest)).'
- 74f50bec968d28f8 6A58: '''params'' - 평가 중인 정책 바인딩이 참조하는 파라미터 리소스.'
  063c5e93d4795f59 be0cbda3eca35f8e A27A4A3: 정책에 ParamKind가 있는 경우에만 채워진다.
- c0a68e8cedf28534 9A5A47: '''namespaceObject'' - 들어오는 오브젝트가 속한 네임스페이스 오브젝트.'
  11bf2ccf637ec6b3 fc09f30eb9b95512 A38: 클러스터 범위의 리소스에서는 값이 null이다.
- 7b9cba180407b65f 9A59: '''variables'' - 합성 변수의 맵으로, 키는 변수 이름이고 값은 지연 평가된다.'
  6644c39f664cd693 cbd55b5d22a3d8fe A53: 예를 들어 이름이 'foo'인 변수는 'variables.foo'로 접근할 수 있다.
- 20e7f199d01ae763 10AAAAA9: '''authorizer'' - CEL 인가자.'
  a10f45e1e2f23ab2 260680ff3ab8766c A83: 요청을 보낸 보안 주체(사용자 또는 서비스어카운트)의 인가 검사에 사용할 수 있다.
  f8596ce890e9fd53 339e33ca64510df5 A41A4: '참고: https://pkg.go.dev/k8s.io/apiserver/pkg/cel/library#Authz'
- 49186064a40916d4 17A7AAAAA7A67: '''authorizer.requestResource'' - ''authorizer''에서 생성하여 요청 리소스에 맞게 구성한 CEL ResourceCheck.'
- b6eea3fff19e56c7 A5A41A44: '`apiVersion`, `kind`, `metadata.name`, `metadata.generateName`은 항상 오브젝트의 루트에서 접근할 수 있다.'
  303bbc5d516d7eea e8f16daf75a74d0d A37: 그 밖의 메타데이터 프로퍼티에는 접근할 수 없다.
- c695636f6d727f1e A27AA2AA13: '`[a-zA-Z_.-/][a-zA-Z0-9_.-/]*` 형식의 프로퍼티 이름에만 접근할 수 있다.'
  184d12921d7eef49 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.AuditAnnotation:
- 5b95956fe7662071 A4A52AAA7: API 요청의 감사 어노테이션을 생성하는 방법을 정의한다.
io.k8s.api.admissionregistration.v1.AuditAnnotation/key:
- 00c58949f8d7d27d 33: 감사 어노테이션 키를 지정한다.
  bb2521994d864d7f 790c9f6f6a0999a8 A24A9A8A17: ValidatingAdmissionPolicy의 감사 어노테이션 키는 고유해야 한다.
  db11645b3b80bd53 704d3c0d0b74cf0c A25AA2AA25: 키는 길이가 63바이트 이하인 정규화된 이름([A-Za-z0-9][-A-Za-z0-9_.]*)이어야 한다.
- 453db337f21c4d1e A39A9A8A36A9A8A12: 이 키를 ValidatingAdmissionPolicy의 리소스 이름과 결합하여 "{ValidatingAdmissionPolicy name}/{key}" 형식의 감사 어노테이션 키를 만든다.
- 3dc92a215d2ed8d8 A48A9A8A64: 어드미션 웹훅의 리소스 이름과 감사 어노테이션 키가 모두 이 ValidatingAdmissionPolicy와 같으면 최종 어노테이션 키도 같아진다.
  4ece66d05338543e 282af0e1ca750739 A129: 이 경우 그 키로 처음 기록된 어노테이션이 감사 이벤트에 포함되고, 이후에 같은 키로 기록되는 어노테이션은 모두 버려진다.
io.k8s.api.admissionregistration.v1.AuditAnnotation/valueExpression:
- 363cc38b478423fe 5A50AAA31: 감사 어노테이션 값을 만드는 표현식이며 CEL로 평가된다.
  9e2a1f6f78530367 3ed4ed41abd08da3 A50: 평가 결과는 문자열 또는 null이어야 한다.
  7cf59bc4c3bd644e d473c4450dda0c95 A78: 결과가 문자열이면 그 문자열을 값으로 하는 감사 어노테이션이 포함된다.
  0513392d37fac775 4d82c1323febc537 A73: 결과가 null 또는 빈 문자열이면 감사 어노테이션은 생략된다.
  15645310954aca4f 155f197808b819f1 A7A36: valueExpression의 길이는 5kb를 넘을 수 없다.
  6a77ae21e5b3e3b9 e4b642b39358fd1a A20A50: valueExpression의 결과가 10kb보다 길면 10kb로 잘린다.
- 9f64220d158ee728 A9A9A8A5A22AAA19A38: 여러 ValidatingAdmissionPolicyBinding 리소스가 하나의 API 요청과 일치하면 valueExpression은 바인딩마다 평가된다.
  805378fcb624b11b 4cefc78b496fc1bd A32A51: valueExpression이 생성한 값은 중복을 제거한 뒤 쉼표로 구분하여 하나의 목록으로 합친다.
io.k8s.api.admissionregistration.v1.ExpressionWarning:
- 6a680218ee9719c3 A9A57: 특정 표현식에 관한 경고 정보이다.
io.k8s.api.admissionregistration.v1.ExpressionWarning/fieldRef:
- cd1e596d23a1498b 5A46: 표현식을 가리키는 필드의 경로이다.
  3f9cf29c1f04fb4a 90268150e0a7aebd A90: 예를 들어 validations의 첫 번째 항목에 있는 표현식은 "spec.validations[0].expression"으로 참조한다.
- cfb15231686d047a A39: 표현식을 가리키는 필드의 경로이다.
  481f049a3269a015 90268150e0a7aebd A90: 예를 들어 validations의 첫 번째 항목에 있는 표현식은 "spec.validations[0].expression"으로 참조한다.
io.k8s.api.admissionregistration.v1.ExpressionWarning/warning:
- 6e15dda19b3c7f6a 70: 사람이 읽을 수 있는 형태의 타입 검사 정보이다.
  8aa12d375fba1caa 9a06bc3eac7f232a A109: 경고의 각 줄에는 표현식을 검사할 때 기준이 된 타입이 나오고, 그 뒤에 컴파일러의 타입 검사 오류가 이어진다.
- 62c1e8e53726fcf4 A54: 사람이 읽을 수 있는 형태의 타입 검사 정보이다.
  1819899de9f74f66 9a06bc3eac7f232a A109: 경고의 각 줄에는 표현식을 검사할 때 기준이 된 타입이 나오고, 그 뒤에 컴파일러의 타입 검사 오류가 이어진다.
io.k8s.api.admissionregistration.v1.JSONPatch:
- c51f11059f3d95be AAAAA12AAAAA4: JSON 패치를 정의한다.
io.k8s.api.admissionregistration.v1.JSONPatch/expression:
- 94b91db1442d3783 27AAA9AAAA22: '[JSON 패치](https://jsonpatch.com/)를 만드는 표현식이며 CEL로 평가된다.'
  c9275e46cee19d6a 0d03147031a3cca4 30: '참고: https://github.com/google/cel-spec'
- 23fac39daf66b31e 29AAAAA10: 표현식은 JSONPatch 값의 배열을 반환해야 한다.
- 27572ac4349f5c08 A13AAA18AAAA32: 예를 들어 다음 CEL 표현식은 값을 조건부로 수정하는 JSON 패치를 반환한다.
- b7996d263cbdf788 A34A10: 패치 값으로 사용할 오브젝트를 정의하려면 Object 타입을 사용한다.
  60240398ca3fc49f e67a8d131efbc2ae A9: '예:'
- 3c0cc76145bd9ece A26AAAAA30A2: '''/''와 ''~''가 포함된 문자열을 JSONPatch 경로 키로 사용하려면 "jsonpatch.escapeKey"를 사용한다.'
  0f4320d8565dc4bd e67a8d131efbc2ae A9: '예:'
- 1fe39f762cd9e561 AAA45AAAA17: CEL 표현식에서는 JSON 패치와 오브젝트를 만드는 데 필요한 다음 타입에 접근할 수 있다.
- cae675161a1cce45 AAAAA4AAA6AAAAA14: '''JSONPatch'' - JSON 패치 작업의 CEL 타입.'
  42210c9855a94b52 7b7ad6dd81bc031b AAAAA34: JSONPatch에는 'op', 'from', 'path', 'value' 필드가 있다.
  3fbd365980c58937 69b3be5016b33600 A2AAAA36: 자세한 내용은 [JSON 패치](https://jsonpatch.com/) 문서를 참고한다.
  bc35015755b70377 b5e7bfb4fb310daa A56: '''value'' 필드는 문자열, 정수, 배열, 맵, 오브젝트 중 어느 것으로든 설정할 수 있다.'
  54fd758a8bbcf090 5bd62405896e8997 A36AAAA69A2AAA46: '''path''와 ''from'' 필드를 설정하는 경우 [JSON 포인터](https://datatracker.ietf.org/doc/html/rfc6901/) 문자열이어야 하며, 이때 ''jsonpatch.escapeKey()'' CEL 함수로 ''/''와 ''~''가 포함된 경로 키를 이스케이프할 수 있다.'
- a076b564129d9c5f AAA23A9AAA104: CEL 표현식에서는 [쿠버네티스 CEL 함수 라이브러리](https://kubernetes.io/docs/reference/using-api/cel/#cel-options-language-features-and-libraries) 및 다음 항목에 접근할 수 있다.
- 5628ba280c3c2448 15A2A7AAAAA15: '''jsonpatch.escapeKey'' - JSONPatch 키를 이스케이프한다.'
  eba4029986b4c760 ff871ef7fcded125 30: '''~''와 ''/''는 각각 ''~0''과 `~1''로 이스케이프된다.'
io.k8s.api.admissionregistration.v1.MatchCondition:
- c4f67785f4d0be42 A4A77: 요청을 웹훅으로 전송하려면 충족해야 하는 조건을 나타낸다.
io.k8s.api.admissionregistration.v1.MatchResources:
- 2a5dde1e6e0aa2a7 A4A99: 오브젝트가 일치 기준을 충족하는지에 따라 그 오브젝트에 어드미션 제어 정책을 실행할지 결정한다.
  f1a95b21f63314ea 146beb0a9d93e307 A78: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1.MatchResources/excludeResourceRules:
- 778a21c7e2392532 7A7A57A9A8A23: ValidatingAdmissionPolicy가 처리하지 않을 리소스/하위 리소스와 작업을 지정한다.
  8f4481434221d66b 146beb0a9d93e307 A78: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1.MatchResources/matchPolicy:
- d0cfb909801bd2f2 5A18A4A41: 들어오는 요청의 일치 여부를 판단할 때 "MatchResources" 목록을 사용하는 방법을 정의한다.
  5dc7ffa8c398eaf6 3ee83f9dde42dee3 A15A6A9: 허용 값은 "Exact" 또는 "Equivalent"이다.
- 072bedd41d5d5312 A53: 'Exact: 지정된 규칙과 정확히 일치하는 요청만 일치하는 것으로 본다.'
  240644d9de0ac776 36c4555f77e2ca84 A93A12A83A9A8A5: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1로 보낸 요청은 ValidatingAdmissionPolicy로 전송되지 않는다.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: 다른 API 그룹이나 버전을 통하더라도 요청이 규칙에 나열된 리소스를 수정하면 일치하는 것으로 본다.'
  29f8605528d74135 9066e6de2aecb535 A93A12A99A9A8A5: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1로 보낸 요청은 apps/v1로 변환되어 ValidatingAdmissionPolicy로 전송된다.'
io.k8s.api.admissionregistration.v1.MatchResources/namespaceSelector:
- 00c5b30125248f22 9A118: 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 어드미션 제어 정책을 실행할지 결정한다.
  3703dcf44f86bdb2 e9555416eef28741 A72: 오브젝트 자체가 네임스페이스이면 object.metadata.labels로 일치 여부를 판단한다.
  e1c39fe96914203f 30555a1dee588540 A61: 오브젝트가 그 밖의 클러스터 범위 리소스이면 어떤 경우에도 정책을 건너뛰지 않는다.
- 221d0bad1bbc0141 A134: 반대로 "environment"가 "prod" 또는 "staging"인 네임스페이스에 속한 오브젝트에만 정책을 실행하려면 셀렉터를 다음과 같이 설정한다.
io.k8s.api.admissionregistration.v1.MatchResources/objectSelector:
- fa397fd7503b695a 6A74: 오브젝트에 일치하는 레이블이 있는지에 따라 검증을 실행할지 결정한다.
  516ba478be8a2bc4 8d7eda8738aaffdd 6A35A11A92: objectSelector는 CEL 검증으로 전송될 oldObject와 newObject를 모두 평가하며, 둘 중 하나라도 셀렉터를 충족하면 일치하는 것으로 본다.
  1b433b9d59f81ec7 3e98a06505118676 A13A27A57A9A10A2A4A34: 'null 오브젝트(생성의 경우 oldObject, 삭제의 경우 newObject)나 레이블을 붙일 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 보지 않는다.'
  696f882b6e02cf98 b8cf4db630e2e21f A101: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인 방식인 경우에만 사용한다.
  dee52f4844205cc2 45bdcbd47c1aa58b A16A4A29: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1.MatchResources/resourceRules:
- e07c7b0938ec8ca9 8A57A9A8A12: ValidatingAdmissionPolicy를 적용할 리소스/하위 리소스와 작업을 지정한다.
  f7aaf89120e40b9d 172aa758336f1427 A43A3: 규칙 중 _하나라도_ 일치하는 작업은 정책의 대상이 된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy:
- 154f20a391357ce4 A7A8A98: MutatingAdmissionPolicy는 어드미션 체인으로 들어오는 오브젝트를 변형하는 어드미션 정책을 정의한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy/spec:
- fbf02a749c75993d 38: '{kind}의 의도한 동작을 정의한다.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding:
- 4a679a3bcd84f850 A7A8A5A14A7A8A30: MutatingAdmissionPolicyBinding은 MutatingAdmissionPolicy를 파라미터화된 리소스에 바인딩한다.
  bcbddd88c7ced6b7 d8aa128b67828561 A7A8A5A103: 클러스터 관리자는 MutatingAdmissionPolicyBinding과 파라미터 리소스(선택 사항)를 함께 사용하여 클러스터의 정책을 구성한다.
- 267b01c0debc1c0d A66A10A47A43: 어드미션 요청 하나를 처리할 때 바인딩마다 정책이 N번 평가되는데, N은 파라미터를 사용하지 않는 정책/바인딩에서는 1이고 그 외에는 바인딩이 선택한 파라미터의 수이다.
  8d65b4084734edd6 7bbce62d823c3096 A104: 각 평가는 [런타임 비용 예산](https://kubernetes.io/docs/reference/using-api/cel/#runtime-cost-budget) 내로 제한된다.
- d60e0ee3c3627671 A105AAA6: 정책, 바인딩, 파라미터를 추가하거나 제거해도 특정 (정책, 바인딩, 파라미터) 조합이 그 조합의 CEL 예산을 넘는지 여부에는 영향을 주지 않는다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec:
- 130e408a8828fddb A7A8A5A6A31A7A8A5A6: MutatingAdmissionPolicyBinding의 명세이다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/matchResources:
- 4e079c1eeb96ba28 5A62: 이 바인딩으로 매칭하여 변형할 수 있는 리소스를 제한한다.
  772dfaa409ba74b8 50addfb55740b30c A14A61A18A38: matchResources와 일치하는 리소스라도 정책의 matchConstraints와 matchConditions까지 일치해야 변형될 수 있다.
  0a4f1a25f43f4354 7b9a4a6e8fdc99f3 A8A71A18A43: matchResources를 설정하지 않으면 매칭 대상을 제한하지 않으므로, 정책의 matchConstraints 및 matchConditions와 일치하기만 하면 리소스가 변형된다.
  d534442c599684a2 e699d9fd160dee17 A16A16A50: 또한 matchResources.resourceRules는 선택 사항이며, 설정하지 않으면 매칭 조건으로 쓰이지 않는다.
  2440fa73cbea23c2 3f9d419d7932eedd A24A7A8A10A23A15: 이 점은 resourceRules가 필수인 MutatingAdmissionPolicy의 matchConstraints와 다르다.
  394818ae0b968fa1 5d4c888409216e62 A2AAAAAAAAAAAA3AAAAAAA20: CREATE, UPDATE, CONNECT 작업이 허용된다.
  d9c1c4debcce840c 0199a98e13cb8d4d A2AAAAAA24: DELETE 작업은 매칭 대상이 될 수 없다.
  4d966348ce5aa3b0 096f046f938c880c 7AAAAAAAAAAAA3AAAAAAA: '''*''는 CREATE, UPDATE, CONNECT와 일치한다.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/paramRef:
- f67bc7e124f6b32c 5A71: 어드미션 제어 정책을 구성하는 데 사용하는 파라미터 리소스를 지정한다.
  4aa9b1bbdcae3489 e09300f5bf173f7a A47A4A13A7A8A5: 바인딩된 MutatingAdmissionPolicy의 spec.ParamKind에 지정된 타입의 리소스를 가리켜야 한다.
  bafc35bc8c58b04d d88be7fc18a266dc A20A4A29A4A56A6A10A7A8A12: 정책이 ParamKind를 지정했는데 ParamRef가 참조하는 리소스가 존재하지 않으면, 이 바인딩은 잘못 구성된 것으로 간주되고 MutatingAdmissionPolicy의 FailurePolicy가 적용된다.
  b381c10ce3b8ae4a 7fd7bbe5bf09dc55 A25A4A61: 정책이 ParamKind를 지정하지 않으면 이 필드는 무시되고 규칙은 파라미터 없이 평가된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/policyName:
- 5dade1195c78f3e6 6A14A7A8A17A7A8A5A13A80A7: 이 MutatingAdmissionPolicyBinding이 바인딩하는 MutatingAdmissionPolicy의 이름이다. 참조한 리소스가 존재하지 않으면 이 바인딩은 유효하지 않은 것으로 간주되어 무시된다. 필수이다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyList/items:
- f67f559f4f6682a3 A9: '{kind} 목록이다.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec:
- 47311688f6b46f13 A7A8A5A48: 어드미션 정책의 의도한 동작을 정의한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/failurePolicy:
- 1548c6353962428a 7A52: 어드미션 정책의 실패를 처리하는 방법을 정의한다.
  d2f657b8f49c7c47 708d18f1c9049699 A19AAA101: 실패는 CEL 표현식 파싱 오류, 타입 검사 오류, 런타임 오류, 유효하지 않거나 잘못 구성된 정책 정의 또는 바인딩 때문에 발생할 수 있다.
- 2554021866096760 A22A23A3: paramKind가 참조하는 리소스 종류가 존재하지 않으면 정책은 유효하지 않다.
  ce54415746fd226f a988edc4a7c9f343 A23A34: paramRef.name이 참조하는 리소스가 존재하지 않으면 바인딩은 유효하지 않다.
- cbbcdd54afacbf2d 7A61: failurePolicy는 false로 평가된 검증의 처리 방법을 정의하지 않는다.
- 810f8fc87ffed291 A15A7A3: 허용 값은 Ignore 또는 Fail이다.
  9dbccd99df538a70 e75119005826fc14 A9A3: 기본값은 Fail이다.
- a7c3e0621bca147f 57: 웹훅 호출 중 오류가 발생하면 어드미션이 실패한다.
- 0afed9fc27811e94 42: 웹훅 호출 중 발생한 오류를 무시한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConditions:
- a7dae35d7668d7f9 5A65: 요청이 검증 대상이 되려면 충족해야 하는 조건의 목록이다.
  fd13e31b6b935363 cff46b1a188af892 A64A10: 일치 조건은 matchConstraints와 일치한 요청을 한 번 더 걸러 낸다.
  e03c1ebab4b108d5 f9ce258ae58f1fab A17A27: matchConditions 목록이 비어 있으면 모든 요청이 일치하는 것으로 본다.
  6f9488bc42800efd ffa298ff65019cd9 A39: 일치 조건은 최대 64개까지 허용된다.
- 48c4c155ec10f0c2 A98: 파라미터 오브젝트가 있으면 검증 표현식에서와 마찬가지로 `params` 핸들로 접근할 수 있다.
- f0d6797be5ac006b A29: 일치 여부는 구체적으로 다음 순서에 따라 판단한다.
- 243198817619ddc4 A1AAA5A19AAAAA18: matchCondition이 하나라도 FALSE로 평가되면 정책을 건너뛴다.
- 49c2b148209cb763 A1AAA5A19AAAA20: 모든 matchConditions가 TRUE로 평가되면 정책을 평가한다.
- 3e184ef2841cf510 A9A36AAAAA: FALSE인 matchCondition은 없지만 하나라도 평가 중 오류가 발생하면 다음과 같이 처리한다.
- 01e6a216b41e8bbd A8A5A19: failurePolicy=Fail이면 요청을 거부한다.
- 2c38f7dc15c6f4de A8A5A23: failurePolicy=Ignore이면 정책을 건너뛴다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConstraints:
- 494cdb71571d0ec8 5A62: 이 정책이 검증 대상으로 삼는 리소스를 지정한다.
  49fde39167ef54b8 7b2286f9543c9c97 A2A7A8A37A10: MutatingAdmissionPolicy는 _모든_ 제약 조건과 일치하는 요청을 처리한다.
  aa18eb815ab6811f 4dd809f037ad28d7 A92AAAA7A8A16A7A8A8A7A8A5A6: 다만 API로 복구할 수 없는 불안정한 상태에 클러스터가 빠지지 않도록, MutatingAdmissionPolicy와 MutatingAdmissionPolicyBinding은 MutatingAdmissionPolicy의 매칭 대상이 될 수 없다.
  ed25dcdfbd5e1e6a 5d4c888409216e62 A2AAAAAAAAAAAA3AAAAAAA20: CREATE, UPDATE, CONNECT 작업이 허용된다.
  13896a8fd61b0234 0199a98e13cb8d4d A2AAAAAA24: DELETE 작업은 매칭 대상이 될 수 없다.
  93ada603e3793e41 096f046f938c880c 7AAAAAAAAAAAA3AAAAAAA: '''*''는 CREATE, UPDATE, CONNECT와 일치한다.'
  9eb68e82b21f204f d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/mutations:
- 46b7b6916bbcdb0a 52: 일치하는 오브젝트에 수행할 작업이다.
  a276badc7d43afcd 73bf69150a71a77d 53: 비워 둘 수 없으며 변형이 하나 이상 있어야 한다.
  c89933f694f8fb07 fcaf5494f7ccdfe8 69A5: 변형은 순서대로 평가되며 reinvocationPolicy에 따라 다시 호출된다.
  0f8dee807191e1bf e99939b2156aadd3 A106: 정책의 변형은 이 정책의 바인딩마다 호출되며, 재호출도 바인딩 단위로 이루어진다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/paramKind:
- bfcdc2af0bf59b8f 5A58: 이 정책의 파라미터로 사용할 리소스의 종류를 지정한다.
  b296e4c5ce95ab24 697dc55303f09ae8 A51AAA48: 생략하면 이 정책에는 파라미터가 없으며 검증 표현식에 param CEL 변수가 제공되지 않는다.
  db873244830f6ee2 7687f6fdddd64e92 A6A68A6A14: paramKind가 참조하는 리소스 종류가 존재하지 않으면 정책 정의가 잘못 구성된 것이므로 FailurePolicy가 적용된다.
  6747c04f0caf1154 4662c05b23ff8033 A6A22A11A7A8A5A33: paramKind를 지정했지만 MutatingAdmissionPolicyBinding에 paramRef를 설정하지 않으면 params 변수는 null이 된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/reinvocationPolicy:
- b9ea0c8ac0bcac42 12A57A7A8A5A40: 한 번의 어드미션 평가에서 MutatingAdmissionPolicyBinding마다 변형을 여러 번 호출할 수 있는지를 나타낸다.
  8b3c83c80f0a898f 5bfe4723cccfbb92 A15A7A1A5: 허용 값은 "Never"와 "IfNeeded"이다.
- 41980074bc280d97 A4A78: 'Never: 이 변형은 한 번의 어드미션 평가에서 바인딩마다 두 번 이상 호출되지 않는다.'
- 4b56911bbf58cb43 A1A5A192: 'IfNeeded: 이 변형은 어드미션 요청 하나에서 바인딩마다 두 번 이상 호출될 수 있으며, 다른 어드미션 플러그인, 어드미션 웹훅, 이 정책의 바인딩, 어드미션 정책 사이에서 어떤 순서로 호출될지는 보장되지 않는다.'
  37f6b86a09565f6d d27e0752531a547e A78: 이 변형이 호출된 후 다른 변형이 오브젝트를 변경한 경우에만 다시 호출된다.
  a643aa8d75f14a0b d0a3630555bbec7f A7: 필수이다.
- b07c8130fbe24b49 173: 변형을 처음 호출한 후 다른 어드미션 플러그인이 어드미션 대상 오브젝트를 수정하면, 어드미션 평가 중에 변형이 한 번 이상 더 호출될 수 있다.
- 8b93e427307cc525 79: 한 번의 어드미션 평가에서 변형을 두 번 이상 호출해서는 안 된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422 82: 다른 표현식을 구성하는 데 사용할 수 있는 변수를 정의한다.
  07637f1d5cf97ff6 5ee5b7ee219fe2b4 A28AAA10: 각 변수는 CEL 표현식에 이름을 붙여 정의한다.
  e30542d168d28ebd e4b7c0fb63021a9d A91A21A45: 여기에 정의한 변수는 정책의 다른 표현식에서 `variables`를 통해 사용할 수 있지만, 정책의 나머지 부분보다 먼저 평가되는 matchConditions에서는 사용할 수 없다.
- 2deb9d2cef7e9d2c A86: 변수의 표현식은 목록에서 앞서 정의된 다른 변수는 참조할 수 있지만 뒤에 정의된 변수는 참조할 수 없다.
  e0f240e50d35eab0 b0be2a54101f173e A61: 따라서 변수는 처음 등장하는 순서대로 정렬되어야 하며 순환 참조가 없어야 한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook:
- 3135e26092fde2f1 A7A72: 어드미션 웹훅과 그 웹훅을 적용할 리소스 및 작업을 정의한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/admissionReviewVersions:
- 7edb85dc2d142170 9A5A33A8A16A13: 웹훅이 받을 수 있는 `AdmissionReview` 버전을 선호하는 순서대로 나열한 목록이다.
  7963e5c2632c08a5 fd4fa3302930c100 AAA54: API 서버는 목록에서 자신이 지원하는 첫 번째 버전을 사용하려고 한다.
  aa65c1a74803252c 0c09e27000015a7c A48AAA37: 이 목록에 API 서버가 지원하는 버전이 하나도 없으면 이 오브젝트의 검증이 실패한다.
  b07290726e144c2f 1cc18f36d3167caa A93AAAA60: 저장된 웹훅 구성에 지정된 허용 버전 중 API 서버가 인식하는 버전이 없으면 웹훅 호출이 실패하고 실패 정책이 적용된다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/clientConfig:
- e94203bbb6eaae3b 6A39: 훅과 통신하는 방법을 정의한다.
  d783e3653358002b d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/failurePolicy:
- aee7de02fc0a4366 7A83A7A3: 어드미션 엔드포인트에서 발생한 알 수 없는 오류를 처리하는 방법을 정의하며, 허용 값은 Ignore 또는 Fail이다.
  2dd4209a5c4c60b8 e75119005826fc14 A9A3: 기본값은 Fail이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchConditions:
- 158251cf748288d4 5A73: 요청이 이 웹훅으로 전송되려면 충족해야 하는 조건의 목록이다.
  7a23cef5be206bbf 8e11b7bb4deebaea A73A16A7: 일치 조건은 rules, namespaceSelector, objectSelector와 일치한 요청을 한 번 더 걸러 낸다.
  a30a326732d12e71 f9ce258ae58f1fab A17A27: matchConditions 목록이 비어 있으면 모든 요청이 일치하는 것으로 본다.
  5e6eaa68be759a56 ffa298ff65019cd9 A39: 일치 조건은 최대 64개까지 허용된다.
- e65cf53232e95909 A1AAA5A19AAAAA19: matchCondition이 하나라도 FALSE로 평가되면 웹훅을 건너뛴다.
- fd2d58b44deb1470 A1AAA5A19AAAA18: 모든 matchConditions가 TRUE로 평가되면 웹훅을 호출한다.
- 4383e2f861d91205 A8A5A44: failurePolicy=Ignore이면 오류를 무시하고 웹훅을 건너뛴다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchPolicy:
- 2e1935c94f8c77b6 5A56: 들어오는 요청이 "rules" 목록과 일치하는지 판단하는 방식을 정의한다.
  00acf0cc41cb4d5e 3ee83f9dde42dee3 A15A6A9: 허용 값은 "Exact" 또는 "Equivalent"이다.
- 072bedd41d5d5312 A53: 'Exact: 지정된 규칙과 정확히 일치하는 요청만 일치하는 것으로 본다.'
  370f2594264e4c88 8866a8d2d412a205 A93A12A90: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1로 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1로 보낸 요청은 웹훅으로 전송되지 않는다.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: 다른 API 그룹이나 버전을 통하더라도 요청이 규칙에 나열된 리소스를 수정하면 일치하는 것으로 본다.'
  9688847a56d47411 89102f5ad61a0523 A93A12A106: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1로 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1로 보낸 요청은 apps/v1로 변환되어 웹훅으로 전송된다.'
- cee2bf989d593590 A9A9: 기본값은 "Equivalent"이다.
- 26fc767cf9f77485 81AAA14: 규칙에 나열된 리소스를 다른 API 그룹이나 버전을 통해 수정하는 요청도 웹훅으로 보내야 한다.
- 31557becfa1826d2 69: 지정된 규칙과 정확히 일치하는 요청만 웹훅으로 보내야 한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/name:
- 2ccd9201b4aacb82 34: 어드미션 웹훅의 이름이다.
  984756fd9fbb7e39 7edc27fd37d27016 A128: imagepolicy.kubernetes.io처럼 정규화된 이름이어야 하며, 여기서 "imagepolicy"는 웹훅의 이름이고 kubernetes.io는 조직의 이름이다.
  bfc9e7ba6eeabebc d0a3630555bbec7f A7: 필수이다.
- b89539cf6188bd49 A27: 어드미션 웹훅의 이름이다.
  7adade41e1f2ffcf 7edc27fd37d27016 A128: imagepolicy.kubernetes.io처럼 정규화된 이름이어야 하며, 여기서 "imagepolicy"는 웹훅의 이름이고 kubernetes.io는 조직의 이름이다.
  6be81d3df9329b48 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/namespaceSelector:
- 8aecc8f089f1b5a7 9A103: 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 웹훅을 실행할지 결정한다.
  f46412e4f5aea2cd e9555416eef28741 A72: 오브젝트 자체가 네임스페이스이면 object.metadata.labels로 일치 여부를 판단한다.
  670391f143c5b2a7 041df5637969d203 A62: 오브젝트가 그 밖의 클러스터 범위 리소스이면 웹훅을 건너뛰지 않는다.
- 5b765b830d5e054e A111: 예를 들어 네임스페이스의 "runlevel"이 "0"도 "1"도 아닌 모든 오브젝트에 웹훅을 실행하려면 셀렉터를 다음과 같이 설정한다.
- 56f5a9da6330ddb6 A135: 이와 달리 네임스페이스의 "environment"가 "prod" 또는 "staging"인 오브젝트에만 웹훅을 실행하려면 셀렉터를 다음과 같이 설정한다.
- 7ef2e3979892b5d1 A94: 더 많은 레이블 셀렉터 예시는 https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/ 문서를 참고한다.
- 45bdcbd47c1aa58b A16A4A29: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/objectSelector:
- f660a744aebd3ebf 6A71: 오브젝트의 레이블이 셀렉터와 일치하는지에 따라 웹훅을 실행할지 결정한다.
  dbe9152ec888779b 2687cb408aa44c5f 6A35A11A86: objectSelector는 웹훅으로 전송될 oldObject와 newObject를 모두 평가하며, 둘 중 하나라도 셀렉터를 충족하면 일치하는 것으로 본다.
  78615064029282de 3e98a06505118676 A13A27A57A9A10A2A4A34: 'null 오브젝트(생성의 경우 oldObject, 삭제의 경우 newObject)나 레이블을 붙일 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 보지 않는다.'
  49ef15c767f63405 b8cf4db630e2e21f A101: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인 방식인 경우에만 사용한다.
  8f7a4ae3ffb75220 45bdcbd47c1aa58b A16A4A29: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/reinvocationPolicy:
- 97c12e317aabb5d5 12A93: 한 번의 어드미션 평가에서 이 웹훅을 여러 번 호출해야 하는지를 나타낸다.
  d83b498b24efe7e4 5bfe4723cccfbb92 A15A7A1A5: 허용 값은 "Never"와 "IfNeeded"이다.
- e89bd7ad25df396a A69: 'Never: 웹훅은 한 번의 어드미션 평가에서 두 번 이상 호출되지 않는다.'
- 6a71eea098061898 A1A164: 'IfNeeded: 웹훅을 처음 호출한 후 다른 어드미션 플러그인이 어드미션 대상 오브젝트를 수정하면, 어드미션 평가 중에 웹훅이 한 번 이상 더 호출된다.'
  9cbc477a9e613829 ea15462c3eb1576f A86: 이 옵션을 지정하는 웹훅은 *반드시* 멱등성이 있어야 하며, 이미 허용한 오브젝트도 처리할 수 있어야 한다.
  fd4ac85c653156ad edb465624291e405 A3: '참고:'
- de604c8056bf50b4 61: 추가 호출이 정확히 한 번이라는 보장은 없다.
- 79daecae660c4e88 102: 추가 호출로 오브젝트가 더 수정되더라도 웹훅이 다시 호출된다는 보장은 없다.
- 0c55a45ab106c3aa 81: 추가 호출 횟수가 최소가 되도록 이 옵션을 사용하는 웹훅의 호출 순서가 바뀔 수 있다.
- 2b218b6ef7b8c591 93: 모든 변형이 확실히 끝난 후에 오브젝트를 검증하려면 대신 검증 어드미션 웹훅을 사용한다.
- 7094f8ea1e0e17b0 A9A4: 기본값은 "Never"이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/rules:
- cd419f28696609a7 75A44A3A22A9A8A10A7A8A97A9A8A10A7A8A43A9A6A15A7A6A19: 웹훅이 처리할 리소스/하위 리소스와 그 작업을 정의한다. 웹훅은 규칙 중 _어느_ 하나에라도 해당하는 작업을 처리한다. 다만 ValidatingWebhookConfiguration 및 MutatingWebhookConfiguration 오브젝트의 어드미션 요청에는 ValidatingAdmissionWebhook과 MutatingAdmissionWebhook을 호출하지 않는다. 이 웹훅 때문에 플러그인을 완전히 비활성화하지 않고는 클러스터를 복구할 수 없게 되는 일을 막기 위해서이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/sideEffects:
- 76c04eaa599d608b 4A44: 이 웹훅에 부작용이 있는지를 명시한다.
  b853195da8885659 af860a9e9f4099da A18A3A3A1A2A39A5A6: 허용 값은 None, NoneOnDryRun이다(v1beta1을 통해 생성한 웹훅은 Some 또는 Unknown도 지정할 수 있다).
  f82fd00303a2987c 26e2dd09ccfe4594 A22AAAA128: 요청이 어드미션 체인의 이후 단계에서 거부되면 부작용을 되돌려야 하므로, 부작용이 있는 웹훅은 반드시 조정 시스템을 구현해야 한다.
  29d69ee4871ee082 4e7b77e30e75311e A17A56A6A8A3: dryRun 속성이 있는 요청은 sideEffects == Unknown 또는 Some인 웹훅과 일치하면 자동으로 거부된다.
- e9441217d902d2f7 47: 웹훅을 호출해도 부작용이 없다.
- 29e42556fe4e4281 132: 웹훅을 호출하면 부작용이 있을 수 있지만, 검토 중인 요청에 드라이 런 속성이 있으면 부작용이 억제된다.
- d9e2bb2c2c9d388e 53: 웹훅을 호출하면 부작용이 있을 수 있다.
  b1b8fd99a8629134 73b80989ab08e1a9 A86: 드라이 런 속성이 있는 요청이 이 웹훅의 호출 대상이면, 웹훅은 호출되지 않고 요청은 실패한다.
- 0b2c6fb98a5c0460 67: 웹훅을 호출했을 때 부작용이 있는지 알 수 없다.
  9c744ec97a31b823 73b80989ab08e1a9 A86: 드라이 런 속성이 있는 요청이 이 웹훅의 호출 대상이면, 웹훅은 호출되지 않고 요청은 실패한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/timeoutSeconds:
- ce5b3730a7e8ff38 7A39: 이 웹훅의 타임아웃을 지정한다.
  1cede2dcfebacd54 a05584194b931aa2 A52AAA35: 타임아웃이 지나면 실패 정책에 따라 웹훅 호출이 무시되거나 API 호출이 실패한다.
  1f7ef7e79b59e289 5ac4798c7f5d9256 A37: 타임아웃 값은 1초에서 30초 사이여야 한다.
  0d01eb501ab0d739 4a875f55e8c1d148 A15: 기본값은 10초이다.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration:
- 4668dda5cf23c034 A7A6A97: MutatingWebhookConfiguration은 오브젝트를 수락하거나 거부하며 변경할 수도 있는 어드미션 웹훅의 구성을 나타낸다.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration/webhooks:
- 0a89efb19d2f9918 61: 웹훅과 그 영향을 받는 리소스 및 작업의 목록이다.
io.k8s.api.admissionregistration.v1.Mutation:
- c28f8ba2dfbe8c16 A19AAA31A7: 변형을 적용하는 데 사용하는 CEL 표현식을 지정한다.
io.k8s.api.admissionregistration.v1.Mutation/applyConfiguration:
- 6a36239f312ccfd1 5A58: 오브젝트의 의도한 구성 값을 정의한다.
  a40a45ce3402f923 bbace230d0d279ee A115: 구성은 [구조적 병합 및 비교](https://github.com/kubernetes-sigs/structured-merge-diff) 방식으로 어드미션 오브젝트에 적용된다.
  7cb18e98047463f9 8a252634fc03754a AAAA42: 적용 구성은 CEL 표현식으로 만든다.
io.k8s.api.admissionregistration.v1.Mutation/jsonPatch:
- 786f0a7c3d9fc0d4 4A12AAAA60: 오브젝트를 변형하는 [JSON 패치](https://jsonpatch.com/) 작업을 정의한다.
  5110215fb2ded799 93572773dd8bf982 AAAA27AAAA5: JSON 패치는 CEL 표현식으로 만든다.
io.k8s.api.admissionregistration.v1.Mutation/patchType:
- 7310f7f79954f9bb 5A32: 사용할 패치 전략이다.
  1a0226e945293eae b165df496b74008d A15A4A15AAAAA4: 허용 값은 "ApplyConfiguration"과 "JSONPatch"이다.
  4a9cf759a4dad693 d0a3630555bbec7f A7: 필수이다.
- 9d6ae0f318a769ab A4A78: 적용 구성으로 오브젝트를 변형한다.
- 3b2422f8971a4be7 AAAAA42AAAAA4: JSON 패치로 오브젝트를 변형한다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations:
- fa34b07e1e9acfb4 A4A3A3A19A12A12A7A4: Operations와 Resources의 튜플에 ResourceNames를 더한 것이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiGroups:
- 4dd45cfbc61a7edb 3A10AAA26: 리소스가 속한 API 그룹이다.
  eb3e23dbc75c914d 346107021383c944 11: '''*''는 모든 그룹을 뜻한다.'
  bc3e29ad26a15dff 617b2a42a6124577 A38: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  cf31dfe0d4bea660 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiVersions:
- e8190f57c92b602a 3A12AAA28: 리소스가 속한 API 버전이다.
  ddfcd7b43f41c6b8 f3cfb27b45ccf73a 13: '''*''는 모든 버전을 뜻한다.'
  b390a8cbbe987c52 617b2a42a6124577 A38: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  589786f77ed9cb95 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/operations:
- 09123e346b1d3b1f 51AAAAAAAAAAAAAAAAAAAAAAAAA68: 어드미션 훅이 대상으로 삼는 작업이며, CREATE, UPDATE, DELETE, CONNECT 또는 *(이 작업 전부와 앞으로 추가될 모든 어드미션 작업)를 지정한다.
  eb37c1185d6cb08b 617b2a42a6124577 A38: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  ae9a6339689a7457 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resourceNames:
- 794ba0109a4a7855 8A52: 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  b1d027cfb52d9494 3b241353bf10bbc2 A37: 비어 있으면 모두 허용된다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resources:
- dd786214def30e84 44: 이 규칙이 적용되는 리소스의 목록이다.
- 7e771f81ba03bcca A22: '예: ''pods''는 파드를 의미한다.'
  ca2918cddba7f9d0 4a3be2c2d3ec3843 35: '''pods/log''는 파드의 log 하위 리소스를 의미한다.'
  4651a9b721248c85 328dad3377b8a7b7 35: '''*''는 모든 리소스를 의미하지만 하위 리소스는 포함하지 않는다.'
  b675f2e2d8959b10 bdef7735f301a07c 30: '''pods/*''는 파드의 모든 하위 리소스를 의미한다.'
  b027dc6de6adc024 7d2cc0b5f49f0429 30: '''*/scale''은 모든 scale 하위 리소스를 의미한다.'
  91aed0acbb0ec033 177377de33a1dd26 37: '''*/*''는 모든 리소스와 그 하위 리소스를 의미한다.'
- 7c27f9054e7f6164 A79: 와일드카드가 있으면 검증 규칙에 따라 리소스가 서로 겹치지 않는지 검사한다.
- df1fe9b00fc8b954 A57: 이 필드가 속한 오브젝트에 따라서는 하위 리소스가 허용되지 않을 수도 있다.
  73649c81fdb785cd d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/scope:
- 1170cb47c084968b 32A13A6A12A58A8AAA23A94A45A8: 이 규칙의 적용 범위를 지정한다. 허용 값은 "Cluster", "Namespaced", "*"이다. "Cluster"이면 클러스터 범위의 리소스만 이 규칙과 일치한다. 네임스페이스 API 오브젝트는 클러스터 범위이다. "Namespaced"이면 네임스페이스 범위의 리소스만 이 규칙과 일치한다. "*"이면 적용 범위에 제한이 없다. 하위 리소스는 상위 리소스의 적용 범위를 따른다. 기본값은 "*"이다.
- 285c0ae066ee678b 29: 모든 적용 범위를 포함한다.
- 57d4740196dc58bf 45: 적용 범위를 클러스터 범위의 오브젝트로 제한한다.
  bfb742e3ad1fcef8 7ca5dd8fee810f70 A31: 네임스페이스 오브젝트는 클러스터 범위이다.
- b9654c39f1be1c50 42: 적용 범위를 네임스페이스 범위의 오브젝트로 제한한다.
io.k8s.api.admissionregistration.v1.RuleWithOperations:
- a054ceb4bec0db5d A3A3A19A12A8: Operations와 Resources의 튜플이다.
  d28fda93a683720f 5ed521c55f875f2f A57: 튜플에서 나올 수 있는 모든 조합이 유효한지 확인하는 것이 좋다.
io.k8s.api.admissionregistration.v1.ServiceReference/path:
- c8bf396c60d8dafa 16AAA44: 이 서비스로 보내는 모든 요청에 사용할 URL 경로이며 선택 사항이다.
io.k8s.api.admissionregistration.v1.ServiceReference/port:
- a4a30bbd8fcf348f 44: 웹훅을 호스팅하는 서비스의 포트이다.
  e731e9328be5fbed ac921cc1134bc0b4 A32: 하위 호환성을 위해 443을 기본값으로 사용한다.
  90f11f75f9620986 aaf2e0f89173d9d6 37: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
io.k8s.api.admissionregistration.v1.TypeChecking:
- 757ca952d03acc66 A3A55A9A8A5: ValidatingAdmissionPolicy에 있는 표현식의 타입 검사 결과이다.
io.k8s.api.admissionregistration.v1.TypeChecking/expressionWarnings:
- b5ffe7c491c2fbb0 10A55: 각 표현식의 타입 검사 경고이다.
- 01a90e81f2f3e310 A39: 각 표현식의 타입 검사 경고이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy:
- f2ab10b76fefdaf9 A9A8A101: ValidatingAdmissionPolicy는 오브젝트를 변경하지 않고 수락하거나 거부하는 어드미션 검증 정책을 정의한다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy/status:
- c2d05ad85c7e75c1 37A9A8A80: ValidatingAdmissionPolicy의 현재 상태이며, 정책이 예상대로 동작하는지 판단하는 데 유용한 경고를 포함한다.
  3823db245fd1f994 f0fa8bd598cf121e A19: 시스템이 채운다.
  580d8d2ce66f9769 4fed3970dcc0d31d A7: 읽기 전용이다.
- 38e9822a58cc5836 A13A9A8A80: ValidatingAdmissionPolicy의 상태이며, 정책이 예상대로 동작하는지 판단하는 데 유용한 경고를 포함한다.
  6daa12f04523aa38 f0fa8bd598cf121e A19: 시스템이 채운다.
  200355ca5b3c1cf2 4fed3970dcc0d31d A7: 읽기 전용이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding:
- e2de1e3aa7c78bc0 A9A8A5A14A9A8A29: ValidatingAdmissionPolicyBinding은 ValidatingAdmissionPolicy를 파라미터화된 리소스에 바인딩한다.
  9cf15a3dc1e91850 e190bf0686be0336 A9A8A5A18AAA67: 클러스터 관리자는 ValidatingAdmissionPolicyBinding과 파라미터 CRD를 함께 사용하여 클러스터의 정책을 구성한다.
- 267b01c0debc1c0d A66A10A47A43: 어드미션 요청 하나를 처리할 때 바인딩마다 정책이 N번 평가되는데, N은 파라미터를 사용하지 않는 정책/바인딩에서는 1이고 그 외에는 바인딩이 선택한 파라미터의 수이다.
- 4b313cf86ef5ea6b A2AAA37AAA19AAA6: 정책의 CEL 표현식은 계산된 CEL 비용이 최대 CEL 예산 미만이어야 한다.
  aced769ef141064b 90b0f46f44b0d82c A44AAA10: 정책을 평가할 때마다 별도의 CEL 비용 예산이 주어진다.
  f4c68b0f78e6cb4e d60e0ee3c3627671 A105AAA6: 정책, 바인딩, 파라미터를 추가하거나 제거해도 특정 (정책, 바인딩, 파라미터) 조합이 그 조합의 CEL 예산을 넘는지 여부에는 영향을 주지 않는다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec:
- d35c5bd1fc39e766 A9A8A5A6A26A9A8A5A6: ValidatingAdmissionPolicyBinding의 명세이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/matchResources:
- 287c25961ea8f739 5A67A43A68A67A11A45A64A24A9A8A10A23A15: 이 바인딩으로 매칭하여 검증할 리소스를 선언한다. 정책의 matchConstraints와 교집합을 구하므로, 이 필드로는 정책과 일치하는 요청만 선택할 수 있다. 설정하지 않으면 정책과 일치하는 모든 리소스를 이 바인딩으로 검증한다. resourceRules는 설정하지 않으면 매칭 조건으로 쓰이지 않는다. 이 오브젝트의 다른 필드와 일치하는 리소스는 검증된다. 이 점은 resourceRules가 필수인 ValidatingAdmissionPolicy의 matchConstraints와 다르다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/paramRef:
- f67bc7e124f6b32c 5A71: 어드미션 제어 정책을 구성하는 데 사용하는 파라미터 리소스를 지정한다.
  d4a0637c13b72508 1e2201988c849d3f A43A4A13A9A8A5: 바인딩된 ValidatingAdmissionPolicy의 ParamKind에 지정된 타입의 리소스를 가리켜야 한다.
  4a50ef00be1ec3ca 804822e2dd491514 A20A4A29A4A56A6A10A9A8A12: 정책이 ParamKind를 지정했는데 ParamRef가 참조하는 리소스가 존재하지 않으면, 이 바인딩은 잘못 구성된 것으로 간주되고 ValidatingAdmissionPolicy의 FailurePolicy가 적용된다.
  a036737748eb0824 7fd7bbe5bf09dc55 A25A4A61: 정책이 ParamKind를 지정하지 않으면 이 필드는 무시되고 규칙은 파라미터 없이 평가된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/policyName:
- 87704c4855d29040 6A14A9A8A17A9A8A5A13A80A7: 이 ValidatingAdmissionPolicyBinding이 바인딩하는 ValidatingAdmissionPolicy의 이름이다. 참조한 리소스가 존재하지 않으면 이 바인딩은 유효하지 않은 것으로 간주되어 무시된다. 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/validationActions:
- 3f6f49dcdea8d935 10A17A25A9A8A16: 참조한 ValidatingAdmissionPolicy의 Validations 결과를 처리하는 방법을 선언한다.
  846bcbba2203db14 e8e36073c4ffeddc A69: 검증 결과가 false이면 항상 이 액션에 따라 처리한다.
- 3239d0ffdc8c9337 A19A9A8A6A6A48A6A12A33: ValidatingAdmissionPolicy의 FailurePolicy가 정의하는 실패는 FailurePolicy가 Fail로 설정된 경우에만 이 액션에 따라 처리되며, 그렇지 않으면 무시된다.
  e74cf1140f5ef822 2d2cbe56c7e9e765 A72: 이러한 실패에는 컴파일 오류, 런타임 오류, 정책 구성 오류가 포함된다.
- 40314269d4b0b8e0 10A36: validationActions는 액션 값의 집합으로 선언된다.
  83fb6486b1567c13 ba75ab2f7845c667 A17: 순서는 상관없다.
  6a742d80c7ff2b29 9c98e75ff4e3dd1f 10A44: validationActions에 같은 액션이 중복으로 들어 있어서는 안 된다.
- 83f9e95a65aa1cb3 A27: 지원하는 액션 값은 다음과 같다.
- d3798a634d069371 A57: '"Deny": 검증에 실패하면 요청을 거부한다.'
- d80d5216072b7c02 A64AAAAA31: '"Warn": 검증 실패를 경고 코드 299와 함께 HTTP Warning 헤더에 담아 요청한 클라이언트에 알린다.'
  cac5d20831d9ed95 a0d07d1a7676ab12 A56: 경고는 어드미션 응답이 허용이든 거부이든 보낼 수 있다.
- a8666628cd50439f A82: '"Audit": 요청의 감사 이벤트를 게시할 때 검증 실패를 포함한다.'
  1068b4d5db749f5f 9ac150b184f9bcc5 A150AAAA39: 감사 이벤트에는 `validation.policy.admission.k8s.io/validation_failure` 감사 어노테이션이 들어가며, 그 값은 검증 실패의 세부 정보를 담은 JSON 목록이고, 목록의 각 오브젝트에는 다음 필드가 있다.
- c733ff067651b42e 7A32: 'message: 검증 실패 메시지 문자열'
- 1826085df97df898 6A19A9A8A5: 'policy: ValidatingAdmissionPolicy의 리소스 이름'
- 7e53a491eb822e98 7A19A9A8A5A6: 'binding: ValidatingAdmissionPolicyBinding의 리소스 이름'
- f53e662f60e87b46 10A4A34A9A8A5: 'expressionIndex: ValidatingAdmissionPolicy에서 실패한 검증의 인덱스'
- 139d8e6747eb7c48 10A6A50A74A73A14A6A4: 'validationActions: 검증 실패에 적용한 액션. 감사 어노테이션 예: `"validation.policy.admission.k8s.io/validation_failure": "[{\"message\": \"Invalid value\", {\"policy\": \"policy.example.com\", {\"binding\": \"policybinding.example.com\", {\"expressionIndex\": \"1\", {\"validationActions\": [\"Audit\"]}]"`'
- a9cbc64b6670eee0 A74: 클라이언트는 값이 추가될 것에 대비하여, 인식하지 못하는 값은 무시해야 한다.
- ec256121d9d9c213 A6A92AAA18AAAA14: '"Deny"와 "Warn"을 조합하면 검증 실패가 API 응답 본문과 HTTP 경고 헤더 양쪽에 불필요하게 중복되므로, 둘을 함께 사용할 수 없다.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec:
- 5d8c9d944b85ab33 A9A8A5A46A8A5: AdmissionPolicy의 의도한 동작을 정의한 명세이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/auditAnnotations:
- d223ec719f3c6e11 5A18AAA69AAA7: API 요청의 감사 이벤트에 넣을 감사 어노테이션을 생성하는 CEL 표현식이다.
  56e55bb72a08163e c2c88c5dd1a12cab 19A56A20: validations와 auditAnnotations를 둘 다 비워 둘 수는 없으며, 적어도 하나는 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/failurePolicy:
- 298325e4cdf6dcc2 A26A23A3: spec.paramKind가 참조하는 리소스 종류가 존재하지 않으면 정책은 유효하지 않다.
  02a5f794cec9f976 85a81038e54bd2d3 A27A34: spec.paramRef.name이 참조하는 리소스가 존재하지 않으면 바인딩은 유효하지 않다.
- 452fa121dcca8546 A10A12A3A9A8A5A16A34: failurePolicy가 Fail이면 실패를 처리하는 방식은 ValidatingAdmissionPolicyBinding의 validationActions로 정한다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConditions:
- a7dae35d7668d7f9 5A65: 요청이 검증 대상이 되려면 충족해야 하는 조건의 목록이다.
  4c284f583d3606b8 8e11b7bb4deebaea A73A16A7: 일치 조건은 rules, namespaceSelector, objectSelector와 일치한 요청을 한 번 더 걸러 낸다.
  c3561b3bb1fd08a4 f9ce258ae58f1fab A17A27: matchConditions 목록이 비어 있으면 모든 요청이 일치하는 것으로 본다.
  aacff79113e889f7 ffa298ff65019cd9 A39: 일치 조건은 최대 64개까지 허용된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConstraints:
- 494cdb71571d0ec8 5A62: 이 정책이 검증 대상으로 삼는 리소스를 지정한다.
  011d4fae6917fe75 c07d4aaeeb2a17fe A2A8A37A10: AdmissionPolicy는 _모든_ 제약 조건과 일치하는 요청을 처리한다.
  011b0a315e5c47ca 78fb46ca31befc62 A92AAAA9A8A16A9A8A8A9A8A5A6: 다만 API로 복구할 수 없는 불안정한 상태에 클러스터가 빠지지 않도록, ValidatingAdmissionPolicy와 ValidatingAdmissionPolicyBinding은 ValidatingAdmissionPolicy의 매칭 대상이 될 수 없다.
  f02efb11aaa0c585 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/paramKind:
- bfcdc2af0bf59b8f 5A58: 이 정책의 파라미터로 사용할 리소스의 종류를 지정한다.
  b296e4c5ce95ab24 697dc55303f09ae8 A51AAA48: 생략하면 이 정책에는 파라미터가 없으며 검증 표현식에 param CEL 변수가 제공되지 않는다.
  db873244830f6ee2 7687f6fdddd64e92 A1A4A68A6A14: ParamKind가 참조하는 리소스 종류가 존재하지 않으면 정책 정의가 잘못 구성된 것이므로 FailurePolicy가 적용된다.
  5cf2e2bf86409173 606801eac006cdb0 A6A22A11A9A8A5A33: paramKind를 지정했지만 ValidatingAdmissionPolicyBinding에 paramRef를 설정하지 않으면 params 변수는 null이 된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/validations:
- 8f8743cdd739b5a6 18AAA42: 검증에 사용하는 CEL 표현식이다.
  8b0d380525ee6479 eb2ac1845f706c35 A13A4A40A12A4A20: Validations와 AuditAnnotations를 둘 다 비워 둘 수는 없으며, 적어도 하나는 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus:
- 555c1c83bdaec7db A9A8A5A53: 어드미션 검증 정책의 상태를 나타낸다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/conditions:
- 1b0fe98a5dc18e8d 71: 정책의 현재 상태를 가장 최근에 관측한 결과이다.
- 5f7a7cf0be4f9c29 A73: 정책의 현재 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/observedGeneration:
- 5e62572bc8ad89c1 8A47: 컨트롤러가 관측한 세대이다.
- 97c8d9f669601e4e A35: 컨트롤러가 관측한 세대이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/typeChecking:
- 9530f8f78467b43f 4A56: 각 표현식의 타입 검사 결과이다.
  981a5ffe5c34322f 5e96f2bf8dbaec7f A57: 이 필드가 있으면 타입 검사가 완료된 것이다.
- ea733cab0fa4735b A40: 각 표현식의 타입 검사 결과이다.
  f60fe563d8de429e 5e96f2bf8dbaec7f A57: 이 필드가 있으면 타입 검사가 완료된 것이다.
io.k8s.api.admissionregistration.v1.ValidatingWebhook:
- 601e38c9799cd25e A9A72: 어드미션 웹훅과 그 웹훅을 적용할 리소스 및 작업을 정의한다.
io.k8s.api.admissionregistration.v1.ValidatingWebhook/namespaceSelector:
- 9cbcdaeeab653608 A94: 더 많은 레이블 셀렉터 예시는 https://kubernetes.io/docs/concepts/overview/working-with-objects/labels 문서를 참고한다.
io.k8s.api.admissionregistration.v1.ValidatingWebhookConfiguration:
- 92d4660de0f976ed A9A6A102: ValidatingWebhookConfiguration은 오브젝트를 변경하지 않고 수락하거나 거부하는 어드미션 웹훅의 구성을 나타낸다.
io.k8s.api.admissionregistration.v1.Validation:
- c10e88415214b184 A21AAA41: 검증에 사용하는 CEL 표현식을 지정한다.
io.k8s.api.admissionregistration.v1.Validation/expression:
- c77a1e57106ebd74 55AAA: CEL로 평가할 표현식이다.
  416b6e0f9066f743 1c16bf881bde7219 30AAA39AAA28AAA41: '참고: https://github.com/google/cel-spec CEL 표현식에서는 CEL 변수에 담긴 API 요청/응답의 내용과 그 밖의 몇 가지 유용한 변수에 접근할 수 있다.'
- ac85313b9a29d081 A41A24: '이름이 "namespace"인 프로퍼티에 접근하는 표현식: {"Expression": "object.__namespace__ > 0"}'
- b5b9a2378a90808f A37A24: '이름이 "x-prop"인 프로퍼티에 접근하는 표현식: {"Expression": "object.x__dash__prop > 0"}'
- 18824cf5d0e80efb A39A33: '이름이 "redact__d"인 프로퍼티에 접근하는 표현식: {"Expression": "object.redact__underscores__d > 0"}'
- 24475b9fde276df0 A58: 목록 타입이 'set' 또는 'map'인 배열이 같은지 비교할 때는 요소의 순서를 무시하므로 [1, 2] == [2, 1]이다.
  94c5626d329aacab 2485811c4016b5b5 A71: x-kubernetes-list-type이 있는 배열을 이어 붙일 때는 해당 목록 타입의 규칙을 따른다.
io.k8s.api.admissionregistration.v1.Validation/message:
- 221eae524ce23957 55: 검증에 실패했을 때 표시하는 메시지이다.
  45a03c9b444f5306 e2fe0efb07e18a35 A24A27: Expression에 줄 바꿈이 있으면 메시지는 필수이다.
  7abaade059f7cb9e 42d65804c14147f3 A33: 메시지에 줄 바꿈이 있어서는 안 된다.
  06dafddce7afa907 ea73f8e2466190ed A28A3: '설정하지 않으면 메시지는 "failed rule: {Rule}"이다.'
  b3bb22f959e120f1 dfc44f7a4e773078 9AAA27A4A27: '예: "must be a URL with the host matching spec.host".'
  e312672b6a64413e ce57722544493347 A16: Expression에 줄 바꿈이 있으면 Message는 필수이다.
  f8d779846f29aec2 42d65804c14147f3 A33: 메시지에 줄 바꿈이 있어서는 안 된다.
  d8fb47d93aeb811d 08f5929475672a11 A24A9A9: '설정하지 않으면 메시지는 "failed Expression: {Expression}"이다.'
io.k8s.api.admissionregistration.v1.Validation/messageExpression:
- 5410f520fbccaf1d 7A18AAA83: 이 규칙의 검증에 실패했을 때 반환할 메시지를 만드는 CEL 표현식을 선언한다.
  84a9d92db016d554 9e8a7fd0b01ed176 A11A55: 실패 메시지로 사용되므로 평가 결과는 문자열이어야 한다.
  ce58e3b2c9cc3ec2 9425123f7784955e A22A43A36: message와 messageExpression을 둘 다 지정한 검증이 실패하면 messageExpression이 사용된다.
  6a33d9f6b3314099 22ae0646e339a9c0 A8A108A23: messageExpression에서 런타임 오류가 발생하면 그 오류는 로그에 남고, 검증 실패 메시지는 messageExpression 필드를 설정하지 않았을 때와 똑같이 생성된다.
  338e252c6e7e720e 2a6569283260c268 A8A148A44A82: messageExpression이 빈 문자열, 공백만 있는 문자열 또는 줄 바꿈이 있는 문자열로 평가되는 경우에도 검증 실패 메시지는 messageExpression 필드를 설정하지 않았을 때와 똑같이 생성되며, messageExpression이 그런 문자열을 생성했다는 사실이 로그에 남는다.
  ed2408715a9c6a85 a8eb29752b571c8e 7A93A7: messageExpression에서는 'authorizer'와 'authorizer.requestResource'를 제외하고 `expression`과 같은 변수를 모두 사용할 수 있다.
  9fa2b66b5b586ca4 4250952c38ba4665 A45: '예: "object.x must be less than max ("+string(params.max)+")"'
io.k8s.api.admissionregistration.v1.Validation/reason:
- a0c4b73df13ad386 68: 이 검증이 실패한 사유를 기계가 읽을 수 있는 형태로 나타낸다.
  fed6a3ff57e75523 82103dc2bba4867c A74AAAA24AAAA19: 목록에서 이 검증이 가장 먼저 실패하면 클라이언트에 보내는 HTTP 응답에 이 사유와 해당 HTTP 응답 코드가 사용된다.
  50daa572034c4b1b 74b3bbccbd8e9b5b A30A11A8A6A6A5A2A4: 현재 지원하는 사유는 "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge"이다.
  c9ddb76c757b201c d185e767c5a43cf1 A7A5A5A36: 설정하지 않으면 클라이언트에 보내는 응답에 StatusReasonInvalid가 사용된다.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/service:
- b9ac3533a0514993 45: 이 웹훅의 서비스를 가리키는 참조이다.
  e3d5adaabc89ddc2 a1d43b87a4b5d484 A32: '`service`와 `url` 중 하나를 지정해야 한다.'
io.k8s.api.admissionregistration.v1alpha1.MatchResources/excludeResourceRules:
- 3dd20f85814a7aba 7A7A81: 정책이 처리하지 않을 리소스/하위 리소스와 작업을 지정한다.
  dd981bf835efe54a 146beb0a9d93e307 A78: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1alpha1.MatchResources/matchPolicy:
- 072bedd41d5d5312 A53: 'Exact: 지정된 규칙과 정확히 일치하는 요청만 일치하는 것으로 본다.'
  2319652fcf2771f9 fe6d9ada6e531e2f A93A12A97AAA6: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, 어드미션 정책은 apps/v1beta1 또는 extensions/v1beta1 API 그룹으로 보낸 요청에 적용되지 않는다.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: 다른 API 그룹이나 버전을 통하더라도 요청이 규칙에 나열된 리소스를 수정하면 일치하는 것으로 본다.'
  827bc75c87bfb1e7 88864c90f088da51 A93A12A98AAA6: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, 어드미션 정책은 apps/v1beta1 또는 extensions/v1beta1 API 그룹으로 보낸 요청에도 **적용된다**.'
  78785951c060774f 84fd9738d597de03 A2AAA44AAA11: API 서버는 필요하면 요청을 일치하는 리소스 API로 변환한다.
- 3a5c850a68689d16 112AAA14: 요청이 동등한 API 그룹이나 버전을 통해 규칙에 나열된 리소스를 수정하면 어드미션 웹훅 또는 어드미션 정책으로 그 요청을 보내야 한다.
  e2a355bb8d639c76 ad621c751e87ecfb A36A9A2A57AAA1: 예를 들어 `autoscaling/v1`과 `autoscaling/v2`의 HorizontalPodAutoscaler 오브젝트는 두 API가 같은 리소스 집합을 제공하므로 동등하다.
- 8df008616c7da401 95: 지정된 규칙과 정확히 일치하는 요청만 어드미션 웹훅 또는 어드미션 정책으로 보내야 한다.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/objectSelector:
- ddbe9f34a3054837 6A70: 오브젝트에 일치하는 레이블이 있는지에 따라 정책을 실행할지 결정한다.
  0956f766815a631b 181622ba743f8bbb 6A35A11A42AAA54: objectSelector는 정책의 표현식(CEL)으로 전송될 oldObject와 newObject를 모두 평가하며, 둘 중 하나라도 셀렉터를 충족하면 일치하는 것으로 본다.
  1262546dd4773749 3e98a06505118676 A13A27A57A9A10A2A4A34: 'null 오브젝트(생성의 경우 oldObject, 삭제의 경우 newObject)나 레이블을 붙일 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 보지 않는다.'
  a54ec00b2a9043cf b8cf4db630e2e21f A101: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인 방식인 경우에만 사용한다.
  4981cd2f3a87e33b 45bdcbd47c1aa58b A16A4A29: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/resourceRules:
- 5ca708203389041c 8A79: 어드미션 정책을 적용할 리소스/하위 리소스와 작업을 지정한다.
  993a64c49c5c29c0 172aa758336f1427 A43A3: 규칙 중 _하나라도_ 일치하는 작업은 정책의 대상이 된다.
io.k8s.api.admissionregistration.v1alpha1.MutatingAdmissionPolicySpec/failurePolicy:
- 1286488cfa0445b7 88: 어드미션 웹훅이나 어드미션 정책 호출 중 오류가 발생하면 리소스 어드미션이 실패한다.
- cfeb83eb5949e1af 68: 어드미션 웹훅이나 어드미션 정책 호출 중 발생한 오류를 무시한다.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/name:
- a4774bc8e8b6ae00 45: '`name`과 `selector` 프로퍼티는 함께 사용할 수 없다.'
  cc4bd5f59243c0cd c6907eb325a81ea8 A28: 하나를 설정하면 다른 하나는 설정해서는 안 된다.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/parameterNotFoundAction:
- 02672976bcf152e3 A15A6A3A8A3: 허용 값은 `Allow` 또는 `Deny`이다. 기본값은 `Deny`이다.
- 2815584dd9e61283 A54: Ignore는 바인딩의 파라미터를 찾을 때 발생한 오류를 무시한다는 뜻이다.
- 3804d3e1e81b46c5 A52: Fail은 바인딩의 파라미터를 찾을 때 발생한 오류를 무시한다는 뜻이다.
io.k8s.api.admissionregistration.v1alpha1.Variable:
- 76fa734bc8372da5 A57: 표현식을 합성할 때 사용하는 변수를 정의한다.
io.k8s.api.admissionregistration.v1beta1.MatchCondition:
- 9b1816655c39f8a7 A4A77: 요청이 웹훅으로 전송되려면 충족해야 하는 조건이다.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/expression:
- c77a1e57106ebd74 55AAA: CEL로 평가할 표현식이다.
  edf69dcc51f88022 ed1da98d82909034 A17: 평가 결과는 bool이어야 한다.
  86cc6d4bddc55a5e a56745627e282b78 AAA39A8A9A22AAA9: CEL 표현식에서는 다음 CEL 변수에 담긴 AdmissionRequest와 Authorizer의 내용에 접근할 수 있다.
- bdff0f34fa10046b 7A53A8A6: '''request'' - 어드미션 요청의 속성(/pkg/apis/admission/types.go#AdmissionRequest).'
- 00281788dd5436f1 A14AAA41: 'CEL 문서: https://kubernetes.io/docs/reference/using-api/cel/'
- d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/name:
- 03732ef42d828cad 64A4A56: 이 일치 조건의 식별자로, MatchConditions에 전략적 병합을 적용하거나 로그를 남길 때 사용한다.
  a8d577d3a9d5a59f cb1a544bbb44483b A52: 표현식의 내용이 잘 드러나게 이름을 짓는 것이 좋다.
  2353cec1efeaaac7 c7dd0c98a0e26480 A106A1A40AA2AA2AA16AAA30A1A3: '영숫자, ''-'', ''_'' 또는 ''.''으로 이루어진 정규화된 이름이어야 하고, 처음과 끝은 영숫자여야 하며(예: ''MyName'', ''my.name'' 또는 ''123-abc'', 검증에 사용하는 정규 표현식은 ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), 앞에 DNS 서브도메인 접두사와 ''/''를 붙일 수도 있다(예: ''example.com/MyName'').'
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingSpec:
- eeb05f7e4b64b479 A7A8A5A6A26A7A8A5A6: MutatingAdmissionPolicyBinding의 명세이다.
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicySpec:
- 583eb09802432d9b A7A8A5A61: 어드미션 정책의 의도한 동작을 정의한 명세이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind:
- 89ffc531a13b6865 A4A13A4A6A6: 그룹, 리소스 종류, 버전의 튜플이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind/apiVersion:
- a097c346ba0bf83a 3A11AAA32: 리소스가 속한 API 그룹 버전이다.
  c5ae0fb86f6a5690 181d5ab0f6983593 A21: '"group/version" 형식이다.'
  2dc593a2292b93d0 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind/kind:
- 0cf4fd2328d64a09 9AAA24: 리소스가 속한 API 리소스 종류이다.
  c20042edf9d1f157 d0a3630555bbec7f A7: 필수이다.
io.k8s.api.admissionregistration.v1beta1.ParamRef:
- 6bf3f0c4b84237d4 A4A89: 파라미터를 찾는 방법을 정의하며, 찾은 파라미터는 정책 바인딩이 적용하는 규칙의 표현식에 입력으로 쓰인다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/name:
- 7e64182e1ad38574 41: 참조 대상 리소스의 이름이다.
- 5ae726f408e166a6 A75: '`name`과 `selector` 중 하나를 설정해야 하며, 두 프로퍼티를 함께 사용할 수는 없다.'
  74ae1ba11b0c4d48 c6907eb325a81ea8 A28: 하나를 설정하면 다른 하나는 설정해서는 안 된다.
- c2c4853bb8b042a6 A124A20: 모든 어드미션 요청에 파라미터 하나를 사용하려면 `name` 필드를 설정하고 `selector`는 비워 두며, `paramKind`가 네임스페이스 범위이면 namespace도 설정한다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/namespace:
- 0ec2f340bda14abc 46: 참조 대상 리소스의 네임스페이스이다.
  632538abee1d230b 33be2f2149003e3e A51: 파라미터 검색을 특정 네임스페이스로 제한할 수 있다.
  f29b866f3ce81f23 0f2908461095e486 A33: '`name`과 `selector` 필드에 모두 적용된다.'
- f12b33a691c4a204 A63A38: 정책에 네임스페이스 범위의 `paramKind`를 지정하고 이 필드를 비워 두면 네임스페이스별 파라미터를 사용할 수 있다.
- ec702e21991102fb A6A27AAAA7: '`paramKind`가 클러스터 범위이면 이 필드는 절대 설정해서는 안 된다.'
  54362a9842b7d3fb 424f172a832e73a6 A43: 이 필드를 설정하면 구성 오류가 발생한다.
- db20bdb5c4bb161c A6A103: '`paramKind`가 네임스페이스 범위일 때 이 필드를 설정하지 않으면 어드미션 평가 대상 오브젝트의 네임스페이스를 사용한다.'
  f957ef405e7a0dd1 c8769e2ace14f439 A99: 이 필드를 비워 둔 바인딩이 클러스터 범위 리소스와 일치하면 오류가 발생하므로, 그런 리소스와 일치하지 않도록 주의해야 한다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/parameterNotFoundAction:
- eeb41f2899fccfc0 9A2A4A123: 리소스가 존재하고 이름이나 셀렉터가 유효하지만 바인딩과 일치하는 파라미터가 없을 때 바인딩의 동작을 제어한다.
  d937d56408e4d5ba fab11216b76e58d1 A16A74: 값을 `Allow`로 설정하면 바인딩은 일치하는 파라미터가 없는 경우를 검증 성공으로 취급한다.
  b0121b959c420e2c 7bcb24f38a23e16e A6A51A16: '`Deny`로 설정하면 일치하는 파라미터가 없는 경우에 정책의 `failurePolicy`가 적용된다.'
- 862dd771db36fa0a A15A6A3: 허용 값은 `Allow` 또는 `Deny`이다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/selector:
- ce60023131d5c5cc 62: 레이블을 기준으로 여러 파라미터 오브젝트를 선택하는 데 사용할 수 있다.
  adbd3b54e7704052 4e93642168e878bf A37A4A3: 'ParamKind의 모든 리소스와 일치하게 하려면 selector: {}를 지정한다.'
- ddc4b44ca1359df1 A82AAA10: 일치하는 파라미터가 여러 개이면 각각을 정책 표현식으로 평가하고 그 결과를 AND로 결합한다.
io.k8s.api.admissionregistration.v1beta1.Variable:
- 76fa734bc8372da5 A57: 표현식을 합성할 때 사용하는 변수를 정의한다.
  f712567be572f346 6333cff5178cf254 A35: 변수는 표현식에 이름을 붙인 것이다.
io.k8s.api.admissionregistration.v1beta1.Variable/expression:
- 2fecbfcafa73e968 67: 평가 결과가 변수의 값이 되는 표현식이다.
  ab54581410b72ad1 62a924d8411a7613 A2AAA44AAA13A9: 이 CEL 표현식에서 접근할 수 있는 식별자는 Validation의 CEL 표현식과 같다.
io.k8s.api.admissionregistration.v1beta1.Variable/name:
- d10bf2c54b56a55a 26A18AAA36A57A60: 변수의 이름이다. 이름은 유효한 CEL 식별자여야 하며 다른 변수의 이름과 겹쳐서는 안 된다. 다른 표현식에서는 `variables`를 통해 변수에 접근할 수 있다. 예를 들어 이름이 "foo"이면 변수를 `variables.foo`로 사용할 수 있다.
