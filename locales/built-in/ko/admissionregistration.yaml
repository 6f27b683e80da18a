# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.ApplyConfiguration:
- 5324bdd55418a156: ApplyConfiguration은 오브젝트의 의도한 구성 값을 정의한다.
io.k8s.api.admissionregistration.v1.ApplyConfiguration/expression:
- e624041414116e0c: expression은 적용 구성(apply configuration)을 만들기 위해 CEL로 평가된다.
  86fee7baedffeae7: '참고: https://github.com/google/cel-spec'
- daea51410b4b2d7a: 적용 구성은 CEL에서 오브젝트 초기화를 사용하여 선언한다.
  0d400d392072c1d1: '예를 들어 다음 CEL 표현식은 필드 하나를 설정하는 적용 구성을 반환한다:'
- 22bec3fd51e7bbca: 적용 구성에 포함되지 않은 값이 실수로 삭제될 위험이 있으므로, 적용 구성은 원자적(atomic) 구조체, 맵 또는 배열을 수정할 수 없다.
- 56dcafba8a449f45: 'CEL 표현식은 적용 구성을 만드는 데 필요한 오브젝트 타입에 접근할 수 있다:'
- 8bdf430963d7dac9: '''Object'' - 리소스 오브젝트의 CEL 타입.'
- 97c7220f981f72b3: '''Object.<fieldName>'' - 오브젝트 필드의 CEL 타입(예: ''Object.spec'')'
- f0bb712cdcc68575: '''Object.<fieldName1>.<fieldName2>...<fieldNameN>` - 중첩된 필드의 CEL 타입(예: ''Object.spec.containers'')'
- 327c0f4aa30b08fb: 'CEL 표현식은 CEL 변수로 정리된 API 요청의 내용과 그 밖의 몇 가지 유용한 변수에 접근할 수 있다:'
- 8a32f6175d629e9b: '''object'' - 들어오는 요청의 오브젝트.'
  c418ad78af9552c5: DELETE 요청에서는 값이 null이다.
- 07fef266f2b513dc: '''oldObject'' - 기존 오브젝트.'
  02ac832d6a62dcea: CREATE 요청에서는 값이 null이다.
- 700fa1b17e3e0e23: '''request'' - API 요청의 속성([참고](/pkg/apis/admission/types.go#AdmissionRequest)).'
- e5e97c8d536b4750: '''params'' - 평가 중인 정책 바인딩이 참조하는 파라미터 리소스.'
  269f2ef03c611b2f: 정책에 ParamKind가 있는 경우에만 채워진다.
- a889a971eb4d4334: '''namespaceObject'' - 들어오는 오브젝트가 속한 네임스페이스 오브젝트.'
  a3906ce36f0f2a66: 클러스터 범위의 리소스에서는 값이 null이다.
- e25c0fd27f85769c: '''variables'' - 합성된 변수의 이름을 지연 평가되는 값에 매핑한 맵.'
  17879ef6e474a455: 예를 들어 이름이 'foo'인 변수는 'variables.foo'로 접근할 수 있다.
- 9a8199af98a07eba: '''authorizer'' - CEL 인가자(Authorizer).'
  bccb5439fdabd029: 요청의 보안 주체(사용자 또는 서비스 어카운트)에 대한 인가 검사를 수행하는 데 사용할 수 있다.
  89af6b3b9ba4b587: '참고: https://pkg.go.dev/k8s.io/apiserver/pkg/cel/library#Authz'
- 696feac504087bb8: '''authorizer.requestResource'' - ''authorizer''로 만들고 요청 리소스로 구성한 CEL ResourceCheck.'
- '9538439504929096': '`apiVersion`, `kind`, `metadata.name`, `metadata.generateName`은 항상 오브젝트의 루트에서 접근할 수 있다.'
  c3e0350228d82b66: 그 밖의 메타데이터 속성에는 접근할 수 없다.
- cd2d1d06cce1a18f: '`[a-zA-Z_.-/][a-zA-Z0-9_.-/]*` 형식의 속성 이름에만 접근할 수 있다.'
  4f41f25d77fd8672: 필수이다.
io.k8s.api.admissionregistration.v1.AuditAnnotation:
- e902be20a821645f: AuditAnnotation은 API 요청에 대한 감사 어노테이션을 생성하는 방법을 기술한다.
io.k8s.api.admissionregistration.v1.AuditAnnotation/key:
- 00c58949f8d7d27d: key는 감사 어노테이션 키를 지정한다.
  a6055059259aacc2: ValidatingAdmissionPolicy의 감사 어노테이션 키는 고유해야 한다.
  eae250382357fc6c: 키는 길이가 63바이트 이하인 정규화된 이름([A-Za-z0-9][-A-Za-z0-9_.]*)이어야 한다.
- e5cf507e1fcf70f5: '키는 ValidatingAdmissionPolicy의 리소스 이름과 결합되어 다음과 같은 감사 어노테이션 키를 구성한다: "{ValidatingAdmissionPolicy name}/{key}".'
- 536055e6d764fd5c: 어드미션 웹훅이 이 ValidatingAdmissionPolicy와 같은 리소스 이름 및 같은 감사 어노테이션 키를 사용하면 어노테이션 키가 동일해진다.
  9fa894f5737def48: 이 경우 그 키로 처음 기록된 어노테이션이 감사 이벤트에 포함되고, 같은 키를 가진 이후의 어노테이션은 모두 버려진다.
io.k8s.api.admissionregistration.v1.AuditAnnotation/valueExpression:
- d0ad9151615fb669: valueExpression은 감사 어노테이션 값을 생성하기 위해 CEL이 평가하는 표현식을 나타낸다.
  b445a7a87f5416e1: 표현식은 문자열 또는 null 값으로 평가되어야 한다.
  78df4d4e7ff273fc: 표현식이 문자열로 평가되면 그 문자열 값을 가진 감사 어노테이션이 포함된다.
  ae3000a4da95ed6c: 표현식이 null 또는 빈 문자열로 평가되면 감사 어노테이션은 생략된다.
  e6545850e53c22a5: valueExpression의 길이는 5kb를 넘을 수 없다.
  672f26b3455e2114: valueExpression 결과의 길이가 10kb를 넘으면 10kb로 잘린다.
- a478ed89149c3dd2: 여러 ValidatingAdmissionPolicyBinding 리소스가 하나의 API 요청과 일치하면 valueExpression은 바인딩마다 평가된다.
  4a669f01528c4042: valueExpression이 생성한 고유한 값은 모두 쉼표로 구분된 목록으로 합쳐진다.
io.k8s.api.admissionregistration.v1.ExpressionWarning:
- c301bc5ae145c579: ExpressionWarning은 특정 표현식을 대상으로 하는 경고 정보이다.
io.k8s.api.admissionregistration.v1.ExpressionWarning/fieldRef:
- cfe998f404ba08be: fieldRef는 표현식을 가리키는 필드의 경로이다.
  1b136f1ec63cae4e: 예를 들어 validations의 첫 번째 항목에 있는 표현식에 대한 참조는 "spec.validations[0].expression"이다.
- 80a1a2a549e78541: 표현식을 가리키는 필드의 경로이다.
  220d3223d5a92550: 예를 들어 validations의 첫 번째 항목에 있는 표현식에 대한 참조는 "spec.validations[0].expression"이다.
io.k8s.api.admissionregistration.v1.ExpressionWarning/warning:
- 6e15dda19b3c7f6a: warning은 타입 검사 정보의 내용을 사람이 읽을 수 있는 형태로 담는다.
  f8dae657e5709e75: 경고의 각 줄에는 표현식을 검사할 때 기준이 된 타입이 나오고, 그 뒤에 컴파일러의 타입 검사 오류가 이어진다.
- d12c8544b243f413: 사람이 읽을 수 있는 형태로 된 타입 검사 정보의 내용이다.
  13ca81ced93cef6a: 경고의 각 줄에는 표현식을 검사할 때 기준이 된 타입이 나오고, 그 뒤에 컴파일러의 타입 검사 오류가 이어진다.
io.k8s.api.admissionregistration.v1.JSONPatch:
- 2de40572fd9cde06: JSONPatch는 JSON 패치를 정의한다.
io.k8s.api.admissionregistration.v1.JSONPatch/expression:
- 8cce68bd7a2e7859: expression은 [JSON 패치](https://jsonpatch.com/) 생성을 위해 CEL로 평가된다.
  e8a31f4c8e561e0e: '참고: https://github.com/google/cel-spec'
- 357d25893bfc05a7: expression은 JSONPatch 값의 배열을 반환해야 한다.
- 729226ef51e9a2b6: '예를 들어 다음 CEL 표현식은 값을 조건부로 수정하는 JSON 패치를 반환한다:'
- 37dc21f87341acc9: 패치 값으로 사용할 오브젝트를 정의하려면 Object 타입을 사용한다.
  6c871ae3c3138285: '예:'
- c72320889a343146: '''/''와 ''~''가 포함된 문자열을 JSONPatch 경로 키로 사용하려면 "jsonpatch.escapeKey"를 사용한다.'
  04804c79abeba2df: '예:'
- 1f89d1be19ab3f9c: 'CEL 표현식은 JSON 패치와 오브젝트를 만드는 데 필요한 타입에 접근할 수 있다:'
- 95b45926971d1490: '''JSONPatch'' - JSON 패치 작업의 CEL 타입.'
  a299773f76cd21ff: JSONPatch에는 'op', 'from', 'path', 'value' 필드가 있다.
  cccf86481360dc3e: 자세한 내용은 [JSON 패치](https://jsonpatch.com/) 문서를 참고한다.
  b51b8d6beca48169: '''value'' 필드는 문자열, 정수, 배열, 맵, 오브젝트 중 어느 것으로든 설정할 수 있다.'
  c02af2dce82d6b8e: '''path''와 ''from'' 필드는 설정하는 경우 [JSON 포인터](https://datatracker.ietf.org/doc/html/rfc6901/) 문자열로 설정해야 하며, 이때 ''jsonpatch.escapeKey()'' CEL 함수로 ''/''와 ''~''가 포함된 경로 키를 이스케이프할 수 있다.'
- 440e7a59e5b3aa17: 'CEL 표현식은 [쿠버네티스 CEL 함수 라이브러리](https://kubernetes.io/docs/reference/using-api/cel/#cel-options-language-features-and-libraries) 및 다음 항목에 접근할 수 있다:'
- dba2cc06fe0d7791: '''jsonpatch.escapeKey'' - JSONPatch 키 이스케이프를 수행한다.'
  35eae70527f8fbf4: '''~''와 ''/''는 각각 ''~0''과 `~1''로 이스케이프된다.'
io.k8s.api.admissionregistration.v1.MatchCondition:
- 4b61532926bf9ac7: MatchCondition은 요청이 웹훅으로 전송되기 위해 충족해야 하는 조건을 나타낸다.
io.k8s.api.admissionregistration.v1.MatchResources:
- f8097e14f3143a69: MatchResources는 오브젝트가 일치 기준을 충족하는지에 따라 그 오브젝트에 어드미션 제어 정책을 실행할지 결정한다.
  318f22f205f8a053: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1.MatchResources/excludeResourceRules:
- 83c17b6c0ccde962: excludeResourceRules는 ValidatingAdmissionPolicy가 어떤 리소스/하위 리소스에 대한 어떤 작업을 대상으로 삼지 않아야 하는지 기술한다.
  ea8b6a0179fd117b: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
- babde9624fa9ac46: ExcludeResourceRules는 ValidatingAdmissionPolicy가 어떤 리소스/하위 리소스에 대한 어떤 작업을 대상으로 삼지 않아야 하는지 기술한다.
  a287eced41e415fc: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1.MatchResources/matchPolicy:
- 90a37e659bfe60fc: matchPolicy는 들어오는 요청의 일치 여부를 판단할 때 "MatchResources" 목록을 사용하는 방법을 정의한다.
  922fc3863716143d: 허용 값은 "Exact" 또는 "Equivalent"이다.
- 327ad08b1813feda: 'Exact: 요청이 지정된 규칙과 정확히 일치하는 경우에만 일치하는 것으로 본다.'
  1dbdb809abdaf00a: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1에 대한 요청은 ValidatingAdmissionPolicy로 전송되지 않는다.'
- 41cd94a0aa39307c: 'Equivalent: 요청이 rules에 나열된 리소스를 수정하면 다른 API 그룹이나 버전을 통하더라도 일치하는 것으로 본다.'
  badd6b76ee80ab3a: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1에 대한 요청은 apps/v1로 변환되어 ValidatingAdmissionPolicy로 전송된다.'
io.k8s.api.admissionregistration.v1.MatchResources/namespaceSelector:
- ece9dda49cfb43fb: namespaceSelector는 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 어드미션 제어 정책을 실행할지 결정한다.
  09fc5d0185560a5e: 오브젝트 자체가 네임스페이스이면 object.metadata.labels로 일치 여부를 판단한다.
  896502b574d1f50c: 오브젝트가 그 밖의 클러스터 범위의 리소스이면 정책을 건너뛰는 일이 없다.
- ed471a478a50c03e: '반대로 "environment"가 "prod" 또는 "staging"인 네임스페이스에 속한 모든 오브젝트에만 정책을 실행하려면 셀렉터를 다음과 같이 설정한다:'
- 8765acb4f5108b56: NamespaceSelector는 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 어드미션 제어 정책을 실행할지 결정한다.
  9af4b9ec62a70e5b: 오브젝트 자체가 네임스페이스이면 object.metadata.labels로 일치 여부를 판단한다.
  8f2b4563445e6223: 오브젝트가 그 밖의 클러스터 범위의 리소스이면 정책을 건너뛰는 일이 없다.
io.k8s.api.admissionregistration.v1.MatchResources/objectSelector:
- 2d1d6a666fc798ad: objectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 검증을 실행할지 결정한다.
  6cb986b383c1918d: objectSelector는 cel 검증으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  7eb0f74dd54b3948: 'null 오브젝트(생성 시의 oldObject 또는 삭제 시의 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  bc3e5536f951e4ac: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인(opt-in) 방식인 경우에만 사용한다.
  8d15359b7bedcfe0: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
- 754d29a237568dae: ObjectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 검증을 실행할지 결정한다.
  2b4ca2d5cd5150fd: objectSelector는 cel 검증으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  ed0395061172fdf3: 'null 오브젝트(생성 시의 oldObject 또는 삭제 시의 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  ccf2f1040963ce0c: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인(opt-in) 방식인 경우에만 사용한다.
  312ccd4036694244: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1.MatchResources/resourceRules:
- 04e6a919d78c68c6: resourceRules는 ValidatingAdmissionPolicy가 어떤 리소스/하위 리소스에 대한 어떤 작업과 일치하는지 기술한다.
  8cf8f4a69844c247: 정책은 작업과 일치하는 규칙이 _하나라도_ 있으면 그 작업을 대상으로 삼는다.
- d1406c847ee684b4: ResourceRules는 ValidatingAdmissionPolicy가 어떤 리소스/하위 리소스에 대한 어떤 작업과 일치하는지 기술한다.
  564560590b8a8fee: 정책은 작업과 일치하는 규칙이 _하나라도_ 있으면 그 작업을 대상으로 삼는다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy:
- ab3614b66443dcb4: MutatingAdmissionPolicy는 어드미션 체인으로 들어오는 오브젝트를 변형하는 어드미션 변형 정책의 정의를 설명한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy/spec:
- fbf02a749c75993d: spec은 {kind}의 의도한 동작을 정의한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding:
- a800145151792d47: MutatingAdmissionPolicyBinding은 MutatingAdmissionPolicy를 파라미터화된 리소스와 바인딩한다.
  a90a340a43b1fea9: MutatingAdmissionPolicyBinding은 선택 사항인 파라미터 리소스와 함께, 클러스터 관리자가 클러스터의 정책을 구성하는 방법을 정의한다.
- 0eaf38f41adbb4d5: 주어진 어드미션 요청에 대해 각 바인딩은 자신의 정책이 N번 평가되게 하며, 여기서 N은 파라미터를 사용하지 않는 정책/바인딩에서는 1이고, 그렇지 않으면 바인딩이 선택한 파라미터의 수이다.
  b06fd0f21e3be0ff: 각 평가는 [런타임 비용 예산](https://kubernetes.io/docs/reference/using-api/cel/#runtime-cost-budget) 내로 제한된다.
- 0768b8543d84ffaf: 정책, 바인딩 또는 파라미터의 추가/제거는 주어진 (정책, 바인딩, 파라미터) 조합이 자신의 CEL 예산 안에 있는지 여부에 영향을 줄 수 없다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec:
- a3d1827e0a1af1bb: MutatingAdmissionPolicyBindingSpec은 MutatingAdmissionPolicyBinding의 명세를 정의한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/matchResources:
- 8fd3b4ff4d5e8a5a: matchResources는 이 바인딩과 일치하여 이 바인딩으로 변형될 수 있는 리소스를 제한한다.
  adfd835fc03988a1: 참고로 matchResources가 리소스와 일치하더라도, 그 리소스가 변형되려면 정책의 matchConstraints 및 matchConditions와도 일치해야 한다.
  ae197dc232e060df: matchResources를 설정하지 않으면 리소스 일치를 제한하지 않으며, 정책의 matchConstraints와 matchConditions만 일치하면 리소스가 변형된다.
  ca2cb16af44986fe: 또한 matchResources.resourceRules는 선택 사항이며, 설정하지 않으면 일치를 제한하지 않는다.
  a2443c9629305f90: 참고로 이 점은 resourceRules가 필수인 MutatingAdmissionPolicy의 matchConstraints와 다르다.
  d860e7d28cf76ef2: CREATE, UPDATE, CONNECT 작업이 허용된다.
  29d32aa484ba3ee0: DELETE 작업은 일치 대상이 될 수 없다.
  8d177da8a23965ee: '''*''는 CREATE, UPDATE, CONNECT와 일치한다.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/paramRef:
- 0f191f8a421472eb: paramRef는 어드미션 제어 정책을 구성하는 데 사용하는 파라미터 리소스를 지정한다.
  eb8546600db816a7: 바인딩된 MutatingAdmissionPolicy의 spec.ParamKind에 지정된 타입의 리소스를 가리켜야 한다.
  2014a13e0a8703e0: 정책이 ParamKind를 지정했는데 ParamRef가 가리키는 리소스가 존재하지 않으면, 이 바인딩은 잘못 구성된 것으로 간주되며 MutatingAdmissionPolicy의 FailurePolicy가 적용된다.
  d00d90d1b3e6bb18: 정책이 ParamKind를 지정하지 않으면 이 필드는 무시되며, 규칙은 파라미터 없이 평가된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/policyName:
- 4e21b18870def389: policyName은 MutatingAdmissionPolicyBinding이 바인딩되는 MutatingAdmissionPolicy의 이름을 참조한다. 참조한 리소스가 존재하지 않으면 이 바인딩은 유효하지 않은 것으로 간주되어 무시된다. 필수이다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyList/items:
- ea7c1cb785edd1e4: '{kind}의 목록이다.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec:
- 7c6ec5ab504ff317: MutatingAdmissionPolicySpec은 어드미션 정책의 의도한 동작을 정의한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/failurePolicy:
- f185b954e4b44d05: failurePolicy는 어드미션 정책의 실패를 처리하는 방법을 정의한다.
  afea25f863bc659a: 실패는 CEL 표현식 파싱 오류, 타입 검사 오류, 런타임 오류, 유효하지 않거나 잘못 구성된 정책 정의 또는 바인딩 때문에 발생할 수 있다.
- 547a78b10812e7cf: paramKind가 존재하지 않는 종류(Kind)를 가리키면 정책은 유효하지 않다.
  fde32e519d899b05: paramRef.name이 존재하지 않는 리소스를 가리키면 바인딩은 유효하지 않다.
- c97ca033af841aa3: failurePolicy는 false로 평가되는 검증을 처리하는 방법을 정의하지 않는다.
- 7aeecf9e503bbdcb: 허용 값은 Ignore 또는 Fail이다.
  76616ad00338edaa: 기본값은 Fail이다.
- a7c3e0621bca147f: 웹훅 호출 중 오류가 발생하면 어드미션이 실패함을 의미한다.
- 0afed9fc27811e94: 웹훅 호출 중 발생한 오류가 무시됨을 의미한다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConditions:
- a76e4665b6c05859: matchConditions는 요청이 검증되려면 충족해야 하는 조건의 목록이다.
  b10f6e9ec71efa6b: 일치 조건은 이미 matchConstraints와 일치한 요청을 필터링한다.
  e9894832ce49bd67: 빈 matchConditions 목록은 모든 요청과 일치한다.
  cbcdb6acad179702: 일치 조건은 최대 64개까지 허용된다.
- c8cf178be0be4b30: 파라미터 오브젝트가 제공되면 검증 표현식과 같은 방식으로 `params` 핸들을 통해 접근할 수 있다.
- d5610798a71fca78: '정확한 일치 로직은 다음과 같다(순서대로):'
- 8ba182c085539a6a: matchCondition이 하나라도 FALSE로 평가되면 정책을 건너뛴다.
- 1c5130fc820e3b97: 모든 matchConditions가 TRUE로 평가되면 정책을 평가한다.
- 26f45b51df35d3b1: 'matchCondition이 하나라도 오류로 평가되면(단, FALSE인 것은 없는 경우):'
- 6384fe36930f2985: failurePolicy=Fail이면 요청을 거부한다.
- 5b3154e94cf141b8: failurePolicy=Ignore이면 정책을 건너뛴다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConstraints:
- 33239a5a206d4658: matchConstraints는 이 정책이 어떤 리소스를 검증하도록 설계되었는지 지정한다.
  2096722741877b1c: MutatingAdmissionPolicy는 요청이 _모든_ 제약 조건과 일치하면 그 요청을 처리 대상으로 삼는다.
  5c94fed9bee7be3f: 그러나 클러스터가 API로 복구할 수 없는 불안정한 상태에 빠지는 것을 방지하기 위해, MutatingAdmissionPolicy는 MutatingAdmissionPolicy 및 MutatingAdmissionPolicyBinding과 일치할 수 없다.
  bd7cf816adc7c895: CREATE, UPDATE, CONNECT 작업이 허용된다.
  7f5bb0f27d861096: DELETE 작업은 일치 대상이 될 수 없다.
  22c30d9b468a07c3: '''*''는 CREATE, UPDATE, CONNECT와 일치한다.'
  24dad4e0795579cc: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/mutations:
- 46b7b6916bbcdb0a: mutations는 일치하는 오브젝트에 수행할 작업을 담는다.
  a276badc7d43afcd: mutations는 비어 있을 수 없으며, 최소 하나의 변형이 필수이다.
  06102f195ed96312: mutations는 순서대로 평가되며 reinvocationPolicy에 따라 다시 호출된다.
  37477ca7b2c234bc: 정책의 변형은 이 정책의 바인딩마다 호출되며, 변형의 재호출은 바인딩 단위로 이루어진다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/paramKind:
- c34faa7a1529d2e3: paramKind는 이 정책을 파라미터화하는 데 사용하는 리소스의 종류(kind)를 지정한다.
  d3e5635feb075c40: 없으면 이 정책에는 파라미터가 없으며 param CEL 변수가 검증 표현식에 제공되지 않는다.
  15aebdce9c650cd4: paramKind가 존재하지 않는 종류를 가리키면 이 정책 정의는 잘못 구성된 것이며 FailurePolicy가 적용된다.
  75258372bde08c0d: paramKind를 지정했지만 MutatingAdmissionPolicyBinding에 paramRef를 설정하지 않으면 params 변수는 null이 된다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/reinvocationPolicy:
- 339e90f11c337e2e: reinvocationPolicy는 한 번의 어드미션 평가에서 MutatingAdmissionPolicyBinding마다 변형을 여러 번 호출할 수 있는지 여부를 나타낸다.
  cfe2fa97dcfc4750: 허용 값은 "Never"와 "IfNeeded"이다.
- 9e8cd9be828a382b: 'Never: 이 변형은 한 번의 어드미션 평가에서 바인딩마다 두 번 이상 호출되지 않는다.'
- e4eb5a01629ad5cd: 'IfNeeded: 이 변형은 하나의 어드미션 요청에 대해 바인딩마다 두 번 이상 호출될 수 있으며, 다른 어드미션 플러그인, 어드미션 웹훅, 이 정책의 바인딩, 어드미션 정책과의 순서는 보장되지 않는다.'
  17503d35d4de5841: 재호출은 이 변형이 호출된 후에 오브젝트를 변경하는 변형이 있었던 경우에만 이루어진다.
  7953587734bc1d4f: 필수이다.
- b07c8130fbe24b49: 최초 변형 호출 후에 어드미션 대상 오브젝트를 다른 어드미션 플러그인이 수정하면, 어드미션 평가의 일부로 변형이 한 번 이상 추가로 호출될 수 있음을 나타낸다.
- 8b93e427307cc525: 한 번의 어드미션 평가에서 변형을 두 번 이상 호출해서는 안 됨을 나타낸다.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422: variables는 다른 표현식을 구성하는 데 사용할 수 있는 변수의 정의를 담는다.
  2a983ef918b71a69: 각 변수는 이름이 지정된 CEL 표현식으로 정의된다.
  6ab189d64c4e0e8f: 여기에 정의한 변수는 정책의 다른 표현식에서 `variables`를 통해 사용할 수 있지만, matchConditions는 정책의 나머지 부분보다 먼저 평가되므로 제외된다.
- 4b31afea17ac6cef: 변수의 표현식은 목록에서 앞서 정의된 다른 변수는 참조할 수 있지만 뒤에 정의된 변수는 참조할 수 없다.
  788f63186c68f3bd: 따라서 변수는 처음 등장하는 순서대로 정렬되어야 하며 순환이 없어야 한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook:
- f33421b9e5e5b342: MutatingWebhook은 어드미션 웹훅과 그 웹훅이 적용되는 리소스 및 작업을 설명한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/admissionReviewVersions:
- f36449922415bc5c: admissionReviewVersions는 웹훅이 기대하는 `AdmissionReview` 버전을 선호하는 순서대로 나열한 목록이다.
  8a8610acd4cbd571: API 서버는 목록에서 자신이 지원하는 첫 번째 버전을 사용하려고 시도한다.
  eb81fd17dd957e1f: 이 목록에 지정된 버전 중 API 서버가 지원하는 버전이 하나도 없으면 이 오브젝트의 검증이 실패한다.
  589abaff584735e9: 저장된 웹훅 구성이 허용 버전을 지정하고 있지만 API 서버가 아는 버전을 하나도 포함하지 않으면, 웹훅 호출이 실패하고 실패 정책이 적용된다.
- 26146b420d98226b: AdmissionReviewVersions는 웹훅이 기대하는 `AdmissionReview` 버전을 선호하는 순서대로 나열한 목록이다.
  3d09270839fcd31a: API 서버는 목록에서 자신이 지원하는 첫 번째 버전을 사용하려고 시도한다.
  88ab1fc631367348: 이 목록에 지정된 버전 중 API 서버가 지원하는 버전이 하나도 없으면 이 오브젝트의 검증이 실패한다.
  7d953a00e0d40149: 저장된 웹훅 구성이 허용 버전을 지정하고 있지만 API 서버가 아는 버전을 하나도 포함하지 않으면, 웹훅 호출이 실패하고 실패 정책이 적용된다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/clientConfig:
- 93fc91e0473d98a3: clientConfig는 훅과 통신하는 방법을 정의한다.
  2cc7e7fce4bb3731: 필수이다.
- 952656eaac797cfa: ClientConfig는 훅과 통신하는 방법을 정의한다.
  1e5c8644661d09a5: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/failurePolicy:
- e94068a26fe3b70d: failurePolicy는 어드미션 엔드포인트에서 발생한 인식할 수 없는 오류를 처리하는 방법을 정의하며, 허용 값은 Ignore 또는 Fail이다.
  335bda5eb4853343: 기본값은 Fail이다.
- 5a13e857ea77b5af: FailurePolicy는 어드미션 엔드포인트에서 발생한 인식할 수 없는 오류를 처리하는 방법을 정의하며, 허용 값은 Ignore 또는 Fail이다.
  385f5d7a8ad17d80: 기본값은 Fail이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchConditions:
- 58cdbf64ec882e79: matchConditions는 요청이 이 웹훅으로 전송되려면 충족해야 하는 조건의 목록이다.
  46e4678cd777ca1e: 일치 조건은 이미 rules, namespaceSelector, objectSelector와 일치한 요청을 필터링한다.
  d3aa03eac9b46e81: 빈 matchConditions 목록은 모든 요청과 일치한다.
  36a22b33eb722a8a: 일치 조건은 최대 64개까지 허용된다.
- e83e4e04bf6ad396: matchCondition이 하나라도 FALSE로 평가되면 웹훅을 건너뛴다.
- 5e75668b3deec8a9: 모든 matchConditions가 TRUE로 평가되면 웹훅을 호출한다.
- 3d1e86b55bffc00f: failurePolicy=Ignore이면 오류를 무시하고 웹훅을 건너뛴다.
- 7eab49652adecc02: MatchConditions는 요청이 이 웹훅으로 전송되려면 충족해야 하는 조건의 목록이다.
  93df9e416eadf440: 일치 조건은 이미 rules, namespaceSelector, objectSelector와 일치한 요청을 필터링한다.
  1771ab08b3f74dfd: 빈 matchConditions 목록은 모든 요청과 일치한다.
  ede83950d7c3ba77: 일치 조건은 최대 64개까지 허용된다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchPolicy:
- 28fbcea34b41320c: matchPolicy는 들어오는 요청과의 일치 여부를 판단하는 데 "rules" 목록을 사용하는 방법을 정의한다.
  83f3baa78a00bf68: 허용 값은 "Exact" 또는 "Equivalent"이다.
- 327ad08b1813feda: 'Exact: 요청이 지정한 규칙과 정확히 일치하는 경우에만 일치하는 것으로 본다.'
  9cad807f12cdaead: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1에 대한 요청은 웹훅으로 전송되지 않는다.'
- 41cd94a0aa39307c: 'Equivalent: 다른 API 그룹이나 버전을 통하더라도 요청이 규칙에 나열된 리소스를 수정하면 일치하는 것으로 본다.'
  cf1323570f332de3: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, apps/v1beta1 또는 extensions/v1beta1에 대한 요청은 apps/v1로 변환되어 웹훅으로 전송된다.'
- 3b34d1b488dcda73: 기본값은 "Equivalent"이다.
- 49bc783e319223f0: 규칙에 나열된 리소스를 다른 API 그룹이나 버전을 통해 수정하는 요청은 웹훅으로 전송되어야 함을 의미한다.
- 31557becfa1826d2: 요청이 주어진 규칙과 정확히 일치하는 경우에만 웹훅으로 전송되어야 함을 의미한다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/name:
- 2ccd9201b4aacb82: name은 어드미션 웹훅의 이름이다.
  713358b27feb2c13: 이름은 imagepolicy.kubernetes.io처럼 정규화된(fully qualified) 이름이어야 하며, 여기서 "imagepolicy"는 웹훅의 이름이고 kubernetes.io는 조직의 이름이다.
  68942eb9c7bd17a3: 필수이다.
- 14791687cfbc136d: 어드미션 웹훅의 이름이다.
  e1e8b906ea7c4970: 이름은 imagepolicy.kubernetes.io처럼 정규화된(fully qualified) 이름이어야 하며, 여기서 "imagepolicy"는 웹훅의 이름이고 kubernetes.io는 조직의 이름이다.
  67058dc9175cb37e: 필수이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/namespaceSelector:
- a933a4831940f61e: namespaceSelector는 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 웹훅을 실행할지 결정한다.
  400b470abdf244bc: 오브젝트 자체가 네임스페이스이면 object.metadata.labels를 대상으로 일치 여부를 확인한다.
  997fa20f58ec08a8: 오브젝트가 그 밖의 클러스터 범위 리소스이면 웹훅을 건너뛰는 일이 없다.
- b31e2b2b1ccfbabe: '예를 들어 네임스페이스가 "runlevel" 값 "0" 또는 "1"과 연결되지 않은 모든 오브젝트에 웹훅을 실행하려면 셀렉터를 다음과 같이 설정한다:'
- 2fd0ba6061ef7a6b: '그 대신 네임스페이스가 "environment" 값 "prod" 또는 "staging"과 연결된 오브젝트에만 웹훅을 실행하려면 셀렉터를 다음과 같이 설정한다:'
- 54d8de8423cfa95d: 레이블 셀렉터의 더 많은 예시는 https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/ 문서를 참고한다.
- 5d9d1b4209ea9ad2: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
- b1da28d9175268b1: NamespaceSelector는 오브젝트의 네임스페이스가 셀렉터와 일치하는지에 따라 그 오브젝트에 웹훅을 실행할지 결정한다.
  c235001d5d7cb92f: 오브젝트 자체가 네임스페이스이면 object.metadata.labels를 대상으로 일치 여부를 확인한다.
  725939dbb53d8e5c: 오브젝트가 그 밖의 클러스터 범위 리소스이면 웹훅을 건너뛰는 일이 없다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/objectSelector:
- 8decd95068b70462: objectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 웹훅을 실행할지 결정한다.
  ae5e2f90d17672be: objectSelector는 웹훅으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  227e78fa43e8bce7: 'null 오브젝트(생성의 경우 oldObject, 삭제의 경우 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  a28154bb28e83705: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인 방식인 경우에만 사용한다.
  1028364846bbac63: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
- bfe7294d3dcc754e: ObjectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 웹훅을 실행할지 결정한다.
  0188e3c207a05148: objectSelector는 웹훅으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  47732a59ede0c041: 'null 오브젝트(생성의 경우 oldObject, 삭제의 경우 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  4a2e4f75dd8ced85: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인 방식인 경우에만 사용한다.
  32c4d757eebfc061: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/reinvocationPolicy:
- 8b33e4473152d032: reinvocationPolicy는 한 번의 어드미션 평가에서 이 웹훅을 여러 번 호출해야 하는지 여부를 나타낸다.
  4d78337376ad7169: 허용 값은 "Never"와 "IfNeeded"이다.
- 6be2b3471f2f7981: 'Never: 웹훅은 한 번의 어드미션 평가에서 두 번 이상 호출되지 않는다.'
- 9175bafc5b8a2992: 'IfNeeded: 최초 웹훅 호출 후에 어드미션 대상 오브젝트를 다른 어드미션 플러그인이 수정하면, 어드미션 평가의 일부로 웹훅이 한 번 이상 추가로 호출된다.'
  8275ba8a94b71a61: 이 옵션을 지정하는 웹훅은 *반드시* 멱등성을 가져야 하며, 이전에 자신이 허용한 오브젝트를 처리할 수 있어야 한다.
  e6ec148e665df927: '참고:'
- de604c8056bf50b4: 추가 호출 횟수가 정확히 한 번이라고 보장되지 않는다.
- 79daecae660c4e88: 추가 호출로 오브젝트가 더 수정되더라도 웹훅이 다시 호출된다고 보장되지 않는다.
- 0c55a45ab106c3aa: 이 옵션을 사용하는 웹훅은 추가 호출 횟수를 최소화하기 위해 순서가 바뀔 수 있다.
- 2b218b6ef7b8c591: 모든 변형의 완료가 보장된 후에 오브젝트를 검증하려면 대신 검증 어드미션 웹훅을 사용한다.
- 2d3136e8b7cf3aee: 기본값은 "Never"이다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/rules:
- 2d0864e14f2f1f7c: rules는 웹훅이 어떤 리소스/하위 리소스에 대한 어떤 작업을 처리 대상으로 삼는지 설명한다.
  e00adf2d32a4dcea: 웹훅은 작업이 규칙 중 _어느_ 하나와 일치하기만 하면 그 작업을 처리 대상으로 삼는다.
  08817e1defec355a: 그러나 ValidatingAdmissionWebhook과 MutatingAdmissionWebhook이 플러그인을 완전히 비활성화하지 않고는 복구할 수 없는 상태로 클러스터를 만드는 것을 방지하기 위해, ValidatingWebhookConfiguration 및 MutatingWebhookConfiguration 오브젝트에 대한 어드미션 요청에는 ValidatingAdmissionWebhook과 MutatingAdmissionWebhook이 전혀 호출되지 않는다.
- 12601a1498f63472: Rules는 웹훅이 어떤 리소스/하위 리소스에 대한 어떤 작업을 처리 대상으로 삼는지 설명한다.
  07f0075d55e638e9: 웹훅은 작업이 규칙 중 _어느_ 하나와 일치하기만 하면 그 작업을 처리 대상으로 삼는다.
  312f9b63d990dd4c: 그러나 ValidatingAdmissionWebhook과 MutatingAdmissionWebhook이 플러그인을 완전히 비활성화하지 않고는 복구할 수 없는 상태로 클러스터를 만드는 것을 방지하기 위해, ValidatingWebhookConfiguration 및 MutatingWebhookConfiguration 오브젝트에 대한 어드미션 요청에는 ValidatingAdmissionWebhook과 MutatingAdmissionWebhook이 전혀 호출되지 않는다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/sideEffects:
- 7fe89da18e1a5bd2: sideEffects는 이 웹훅에 부작용이 있는지 여부를 명시한다.
  53e84068bea025f6: 허용 값은 None, NoneOnDryRun이다(v1beta1을 통해 생성한 웹훅은 Some 또는 Unknown도 지정할 수 있다).
  34d2a6cec701bdd6: 요청이 어드미션 체인의 이후 단계에서 거부될 수 있고 그러면 부작용을 되돌려야 하므로, 부작용이 있는 웹훅은 반드시 조정(reconciliation) 시스템을 구현해야 한다.
  f36fc73e0212a308: dryRun 속성이 있는 요청은 sideEffects == Unknown 또는 Some인 웹훅과 일치하면 자동으로 거부된다.
- e9441217d902d2f7: 웹훅을 호출해도 부작용이 없음을 의미한다.
- 29e42556fe4e4281: 웹훅을 호출하면 부작용이 있을 수 있지만, 검토 중인 요청에 드라이 런 속성이 있으면 부작용이 억제됨을 의미한다.
- d9e2bb2c2c9d388e: 웹훅을 호출하면 부작용이 있을 수 있음을 의미한다.
  f697132123515405: 드라이 런 속성이 있는 요청이 이 웹훅의 호출을 트리거하게 되면, 웹훅이 호출되는 대신 요청이 실패한다.
- 0b2c6fb98a5c0460: 웹훅 호출의 부작용에 대해 알려진 정보가 없음을 의미한다.
  b3e8ef3af944d10a: 드라이 런 속성이 있는 요청이 이 웹훅의 호출을 트리거하게 되면, 웹훅이 호출되는 대신 요청이 실패한다.
- 320400a41352ce67: SideEffects는 이 웹훅에 부작용이 있는지 여부를 명시한다.
  5180c55271961a79: 허용 값은 None, NoneOnDryRun이다(v1beta1을 통해 생성한 웹훅은 Some 또는 Unknown도 지정할 수 있다).
  9e5591befd47e265: 요청이 어드미션 체인의 이후 단계에서 거부될 수 있고 그러면 부작용을 되돌려야 하므로, 부작용이 있는 웹훅은 반드시 조정(reconciliation) 시스템을 구현해야 한다.
  1ff90332c87a435f: dryRun 속성이 있는 요청은 sideEffects == Unknown 또는 Some인 웹훅과 일치하면 자동으로 거부된다.
io.k8s.api.admissionregistration.v1.MutatingWebhook/timeoutSeconds:
- 96d691ce8bbb6960: timeoutSeconds는 이 웹훅의 타임아웃을 지정한다.
  9cd0c9f69d002c01: 타임아웃이 지나면 실패 정책에 따라 웹훅 호출이 무시되거나 API 호출이 실패한다.
  4a952bdfa7f29001: 타임아웃 값은 1초에서 30초 사이여야 한다.
  a8e7b19aff6b0986: 기본값은 10초이다.
- 5bfe5ce6d3f58df7: TimeoutSeconds는 이 웹훅의 타임아웃을 지정한다.
  2094f91c6567327a: 타임아웃이 지나면 실패 정책에 따라 웹훅 호출이 무시되거나 API 호출이 실패한다.
  71a44f84e6efd48f: 타임아웃 값은 1초에서 30초 사이여야 한다.
  f0eef83e77943e82: 기본값은 10초이다.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration:
- 8161000748ee106a: MutatingWebhookConfiguration은 오브젝트를 수락하거나 거부하며 변경할 수도 있는 어드미션 웹훅의 구성을 설명한다.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration/webhooks:
- 0a89efb19d2f9918: webhooks는 웹훅과 그 영향을 받는 리소스 및 작업의 목록이다.
- 46f2c0121b4f36e6: Webhooks는 웹훅과 그 영향을 받는 리소스 및 작업의 목록이다.
io.k8s.api.admissionregistration.v1.Mutation:
- b648f81fd4bf57ef: Mutation은 변형을 적용하는 데 사용하는 CEL 표현식을 지정한다.
io.k8s.api.admissionregistration.v1.Mutation/applyConfiguration:
- 2488f239504b1898: applyConfiguration은 오브젝트의 의도한 구성 값을 정의한다.
  a5e00bd07e71428b: 구성은 [구조적 병합 diff](https://github.com/kubernetes-sigs/structured-merge-diff) 방식으로 어드미션 오브젝트에 적용된다.
  10886163fda22b6d: 적용 구성(apply configuration)을 만드는 데는 CEL 표현식이 사용된다.
io.k8s.api.admissionregistration.v1.Mutation/jsonPatch:
- 68a09564141a89ae: jsonPatch는 오브젝트에 변형을 수행하는 [JSON 패치](https://jsonpatch.com/) 작업을 정의한다.
  df39c0dfc35615cd: JSON 패치를 만드는 데는 CEL 표현식이 사용된다.
io.k8s.api.admissionregistration.v1.Mutation/patchType:
- 9c50370ebe19acdc: patchType은 사용되는 패치 전략을 나타낸다.
  55bb3b6b2d4e8304: 허용 값은 "ApplyConfiguration"과 "JSONPatch"이다.
  bb13daf8159d0c15: 필수이다.
- a43a82fd8101a9a0: ApplyConfiguration은 변형이 적용 구성(apply configuration)을 사용하여 오브젝트를 변형함을 나타낸다.
- 1f3a2e95391ac38b: JSONPatch는 오브젝트가 JSON 패치를 통해 변형됨을 나타낸다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations:
- 72bb6e73f9598e80: NamedRuleWithOperations는 ResourceNames를 포함하는 Operations와 Resources의 튜플이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiGroups:
- 7b6d4fd73d22a32a: apiGroups는 리소스가 속한 API 그룹이다.
  896b69d690d2aa2f: '''*''는 모든 그룹이다.'
  4b1148f64dce3ee3: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  8be74ec3f591e782: 필수이다.
- f5d5bde3a706f3aa: APIGroups는 리소스가 속한 API 그룹이다.
  9c05de11354cd363: '''*''는 모든 그룹이다.'
  ce234f1280a132c1: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  ba129a2e92e78f5e: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiVersions:
- 5cd78f77921e3357: apiVersions는 리소스가 속한 API 버전이다.
  306f32b90f0137a6: '''*''는 모든 버전이다.'
  3b857fc184e902af: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  77c8d6d245836310: 필수이다.
- 012d13fd3c19f177: APIVersions는 리소스가 속한 API 버전이다.
  d24deec4792951b2: '''*''는 모든 버전이다.'
  15f258539281c8f7: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  a0a48e2d8fc21d0a: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/operations:
- b7cfa0bbad72e3a3: operations는 어드미션 훅이 대상으로 삼는 작업으로, CREATE, UPDATE, DELETE, CONNECT이거나 이 모든 작업과 앞으로 추가될 모든 어드미션 작업을 뜻하는 *이다.
  4f1eae225e9f5029: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  e39bdc0aa035223e: 필수이다.
- 9f10c542070726a7: Operations는 어드미션 훅이 대상으로 삼는 작업으로, CREATE, UPDATE, DELETE, CONNECT이거나 이 모든 작업과 앞으로 추가될 모든 어드미션 작업을 뜻하는 *이다.
  e7dc44eabc18b786: '''*''가 있으면 슬라이스의 길이는 1이어야 한다.'
  173ae9b5267c3715: 필수이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resourceNames:
- 2ff5db4e71375061: resourceNames는 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  467487b5b7062786: 빈 집합은 모든 것이 허용됨을 의미한다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resources:
- dd786214def30e84: resources는 이 규칙이 적용되는 리소스의 목록이다.
- 607220617f53a770: '예: ''pods''는 파드를 의미한다.'
  0ad6c60dfd01b6b4: '''pods/log''는 파드의 log 하위 리소스를 의미한다.'
  bf55ee2a775ba6e3: '''*''는 모든 리소스를 의미하지만 하위 리소스는 포함하지 않는다.'
  a88f6dca9ce9e106: '''pods/*''는 파드의 모든 하위 리소스를 의미한다.'
  54012bd296ba0e39: '''*/scale''은 모든 scale 하위 리소스를 의미한다.'
  5511220f4fda87f5: '''*/*''는 모든 리소스와 그 하위 리소스를 의미한다.'
- 408c7e0f19aeefb8: 와일드카드가 있으면 검증 규칙이 리소스가 서로 겹치지 않도록 보장한다.
- 7ebc4177c7993436: 이 필드를 포함하는 오브젝트에 따라 하위 리소스가 허용되지 않을 수도 있다.
  b7ad0666c0e989b2: 필수이다.
- 36356d770f1dcb13: Resources는 이 규칙이 적용되는 리소스의 목록이다.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/scope:
- 45f9a2111b38640b: scope는 이 규칙의 범위를 지정한다. 허용 값은 "Cluster", "Namespaced", "*"이다. "Cluster"는 클러스터 범위의 리소스만 이 규칙과 일치함을 의미한다. 네임스페이스 API 오브젝트는 클러스터 범위이다. "Namespaced"는 네임스페이스 범위의 리소스만 이 규칙과 일치함을 의미한다. "*"는 범위 제한이 없음을 의미한다. 하위 리소스는 상위 리소스의 범위와 일치한다. 기본값은 "*"이다.
- 285c0ae066ee678b: 모든 범위가 포함됨을 의미한다.
- 57d4740196dc58bf: 범위가 클러스터 범위의 오브젝트로 제한됨을 의미한다.
  3b6aa147cf1f1b09: 네임스페이스 오브젝트는 클러스터 범위이다.
- b9654c39f1be1c50: 범위가 네임스페이스 범위의 오브젝트로 제한됨을 의미한다.
io.k8s.api.admissionregistration.v1.RuleWithOperations:
- f715db33f97e8d3c: RuleWithOperations는 Operations와 Resources의 튜플이다.
  28a93cdeab0dac72: 튜플을 전개한 모든 조합이 유효한지 확인하는 것이 좋다.
io.k8s.api.admissionregistration.v1.ServiceReference/name:
- 4748421e296d7cad: '`name`은 서비스의 이름이다.'
  1d7e7c434b067791: 필수이다.
io.k8s.api.admissionregistration.v1.ServiceReference/namespace:
- 77c373b4ffd712d6: '`namespace`는 서비스의 네임스페이스이다.'
  7bb67a59d8f721c3: 필수이다.
io.k8s.api.admissionregistration.v1.ServiceReference/path:
- d556a6c9d59a94c0: path는 이 서비스에 대한 모든 요청에 담겨 전송되는 URL 경로이며 선택 사항이다.
- 876620ec7aa31368: '`path`는 이 서비스에 대한 모든 요청에 담겨 전송되는 URL 경로이며 선택 사항이다.'
io.k8s.api.admissionregistration.v1.ServiceReference/port:
- a4a30bbd8fcf348f: port는 웹훅을 호스팅하는 서비스의 포트이다.
  b29b9a3a7579eefa: 하위 호환성을 위해 기본값은 443이다.
  cc8104b736aa5728: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
io.k8s.api.admissionregistration.v1.TypeChecking:
- 826b1e7cb5c5b7fd: TypeChecking은 ValidatingAdmissionPolicy에 있는 표현식의 타입 검사 결과를 담는다.
io.k8s.api.admissionregistration.v1.TypeChecking/expressionWarnings:
- 8040bb32659e63d9: expressionWarnings는 각 표현식의 타입 검사 경고를 담는다.
- 6506165add43f2e7: 각 표현식의 타입 검사 경고이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy:
- 8594a93f747bea90: ValidatingAdmissionPolicy는 오브젝트를 변경하지 않고 수락하거나 거부하는 어드미션 검증 정책의 정의를 기술한다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy/status:
- 83d8693cd71b299a: status는 ValidatingAdmissionPolicy의 현재 상태를 나타내며, 정책이 예상대로 동작하는지 판단하는 데 유용한 경고를 포함한다.
  50d4175afaf64232: 시스템이 채운다.
  dda594a66cc179f9: 읽기 전용이다.
- 4cf9710cb70877d9: ValidatingAdmissionPolicy의 상태이며, 정책이 예상대로 동작하는지 판단하는 데 유용한 경고를 포함한다.
  ec192839d1d7139d: 시스템이 채운다.
  7ed7c9c2ba779a3b: 읽기 전용이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding:
- 797f776c2796e8b9: ValidatingAdmissionPolicyBinding은 ValidatingAdmissionPolicy를 파라미터화된 리소스와 바인딩한다.
  c080cab3c99dbb5a: ValidatingAdmissionPolicyBinding과 파라미터 CRD는 클러스터 관리자가 클러스터의 정책을 구성하는 방법을 함께 정의한다.
- 0eaf38f41adbb4d5: 주어진 어드미션 요청에 대해 각 바인딩은 자신의 정책이 N번 평가되게 하며, 여기서 N은 파라미터를 사용하지 않는 정책/바인딩에서는 1이고, 그 외에는 바인딩이 선택한 파라미터의 수이다.
- 6a8952d26f9aaad4: 정책의 CEL 표현식은 계산된 CEL 비용이 최대 CEL 예산 미만이어야 한다.
  7250960aa22a53ae: 정책을 평가할 때마다 독립적인 CEL 비용 예산이 주어진다.
  689d1598ee77484c: 정책, 바인딩 또는 파라미터를 추가/제거해도 주어진 (정책, 바인딩, 파라미터) 조합이 자체 CEL 예산 안에 드는지 여부에는 영향을 줄 수 없다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec:
- 3ed2c591ba70f001: ValidatingAdmissionPolicyBindingSpec은 ValidatingAdmissionPolicyBinding의 명세이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/matchResources:
- e1886c205d4f03e2: matchResources는 어떤 리소스가 이 바인딩과 일치하여 이 바인딩으로 검증되는지 선언한다. 정책의 matchConstraints와의 교집합이 적용되므로, 정책과 일치하는 요청만 이 필드로 선택할 수 있다는 점에 유의한다. 설정하지 않으면 정책과 일치하는 모든 리소스가 이 바인딩으로 검증된다. resourceRules는 설정하지 않으면 리소스 일치 여부를 제한하지 않는다. 리소스가 이 오브젝트의 다른 필드와 일치하면 그 리소스는 검증된다. 이는 resourceRules가 필수인 ValidatingAdmissionPolicy의 matchConstraints와 다르다는 점에 유의한다.
- e9a3a5be5037a9b8: MatchResources는 어떤 리소스가 이 바인딩과 일치하여 이 바인딩으로 검증되는지 선언한다. 정책의 matchConstraints와의 교집합이 적용되므로, 정책과 일치하는 요청만 이 필드로 선택할 수 있다는 점에 유의한다. 설정하지 않으면 정책과 일치하는 모든 리소스가 이 바인딩으로 검증된다. resourceRules는 설정하지 않으면 리소스 일치 여부를 제한하지 않는다. 리소스가 이 오브젝트의 다른 필드와 일치하면 그 리소스는 검증된다. 이는 resourceRules가 필수인 ValidatingAdmissionPolicy의 matchConstraints와 다르다는 점에 유의한다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/paramRef:
- 0f191f8a421472eb: paramRef는 어드미션 제어 정책을 구성하는 데 사용되는 파라미터 리소스를 지정한다.
  f1ed1721b381007d: 바인딩된 ValidatingAdmissionPolicy의 ParamKind에 지정된 타입의 리소스를 가리켜야 한다.
  725a97558d29aaff: 정책이 ParamKind를 지정했는데 ParamRef가 참조하는 리소스가 존재하지 않으면, 이 바인딩은 잘못 구성된 것으로 간주되고 ValidatingAdmissionPolicy의 FailurePolicy가 적용된다.
  d5d34aeee9d886dc: 정책이 ParamKind를 지정하지 않으면 이 필드는 무시되고 규칙은 파라미터 없이 평가된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/policyName:
- 03d7a867826ba846: policyName은 ValidatingAdmissionPolicyBinding이 바인딩되는 ValidatingAdmissionPolicy의 이름을 참조한다. 참조된 리소스가 존재하지 않으면 이 바인딩은 유효하지 않은 것으로 간주되어 무시된다. 필수이다.
- 5258597761c28736: PolicyName은 ValidatingAdmissionPolicyBinding이 바인딩되는 ValidatingAdmissionPolicy의 이름을 참조한다. 참조된 리소스가 존재하지 않으면 이 바인딩은 유효하지 않은 것으로 간주되어 무시된다. 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/validationActions:
- 12e33ec6bf74157f: validationActions는 참조된 ValidatingAdmissionPolicy의 Validations를 시행하는 방법을 선언한다.
  99e000955d2c1038: 검증이 false로 평가되면 항상 이 조치에 따라 시행된다.
- f6e3734af435f7fd: ValidatingAdmissionPolicy의 FailurePolicy가 정의하는 실패는 FailurePolicy가 Fail로 설정된 경우에만 이 조치에 따라 처리되며, 그렇지 않으면 실패는 무시된다.
  b60c68d0efd939d1: 여기에는 컴파일 오류, 런타임 오류, 정책의 잘못된 구성이 포함된다.
- f1d8c62474117791: validationActions는 조치 값의 집합으로 선언된다.
  e5da1b7c551b4dfe: 순서는 상관없다.
  4735497797dddc1a: validationActions에 같은 조치가 중복으로 들어 있어서는 안 된다.
- f00b68ac20423d10: '지원되는 조치 값은 다음과 같다:'
- a76beb2d61d45013: '"Deny"는 검증이 실패하면 요청이 거부되도록 지정한다.'
- 722663aa41b0068c: '"Warn"은 검증 실패가 경고 코드 299와 함께 HTTP Warning 헤더로 요청 클라이언트에 보고되도록 지정한다.'
  c2da5bbdc7c8142d: 경고는 어드미션 응답이 허용이든 거부이든 보낼 수 있다.
- da0214696eb1912e: '"Audit"은 요청에 대해 게시되는 감사 이벤트에 검증 실패가 포함되도록 지정한다.'
  2f4f96e5427fe0f9: '감사 이벤트에는 `validation.policy.admission.k8s.io/validation_failure` 감사 어노테이션이 포함되며, 그 값은 검증 실패의 세부 정보를 오브젝트의 JSON 목록 형식으로 담고, 각 오브젝트에는 다음 필드가 있다:'
- c2c162f7924f5c06: 'message: 검증 실패 메시지 문자열'
- 82838da5aff92d0d: 'policy: ValidatingAdmissionPolicy의 리소스 이름'
- be6979baaa204e30: 'binding: ValidatingAdmissionPolicyBinding의 리소스 이름'
- b6417a20d2d6570c: 'expressionIndex: ValidatingAdmissionPolicy에서 실패한 검증의 인덱스'
- 2967a58ccd8ca2d2: 'validationActions: 검증 실패에 대해 시행된 조치. 감사 어노테이션 예: `"validation.policy.admission.k8s.io/validation_failure": "[{\"message\": \"Invalid value\", {\"policy\": \"policy.example.com\", {\"binding\": \"policybinding.example.com\", {\"expressionIndex\": \"1\", {\"validationActions\": [\"Audit\"]}]"`'
- 3fe9d559fff86dab: 클라이언트는 인식하지 못하는 값을 모두 무시하는 방식으로 추가 값을 처리하도록 대비해야 한다.
- 25f27e97d01aa8e5: '"Deny"와 "Warn"을 조합하면 검증 실패가 API 응답 본문과 HTTP 경고 헤더 양쪽에 불필요하게 중복되므로, 둘을 함께 사용할 수 없다.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec:
- 9fa018aa831c2e8e: ValidatingAdmissionPolicySpec은 AdmissionPolicy의 의도한 동작에 대한 명세이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/auditAnnotations:
- 233934a2f6f9da30: auditAnnotations는 API 요청의 감사 이벤트에 넣을 감사 어노테이션을 생성하는 데 사용되는 CEL 표현식을 담는다.
  e45c02fd731ccab8: validations와 auditAnnotations가 둘 다 비어 있어서는 안 되며, validations와 auditAnnotations 중 적어도 하나는 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/failurePolicy:
- 0c6b49d0367876a5: spec.paramKind가 존재하지 않는 종류(Kind)를 참조하면 정책은 유효하지 않다.
  bacf9e6126db35de: spec.paramRef.name이 존재하지 않는 리소스를 참조하면 바인딩은 유효하지 않다.
- c67494d90299393a: failurePolicy가 Fail로 설정되면 ValidatingAdmissionPolicyBinding의 validationActions가 실패 시 조치를 시행하는 방법을 정의한다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConditions:
- a76e4665b6c05859: matchConditions는 요청이 검증 대상이 되기 위해 충족해야 하는 조건의 목록이다.
  a5e953690aad7753: 일치 조건은 rules, namespaceSelector, objectSelector와 이미 일치한 요청을 필터링한다.
  20d74c6008e2cdff: matchConditions 목록이 비어 있으면 모든 요청과 일치한다.
  dad3503540743bb7: 일치 조건은 최대 64개까지 허용된다.
- 4619b7d869406d47: MatchConditions는 요청이 검증 대상이 되기 위해 충족해야 하는 조건의 목록이다.
  e0a7f962362ae3d3: 일치 조건은 rules, namespaceSelector, objectSelector와 이미 일치한 요청을 필터링한다.
  b17fe03f4803863d: matchConditions 목록이 비어 있으면 모든 요청과 일치한다.
  f6aae3e2dfdccc9f: 일치 조건은 최대 64개까지 허용된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConstraints:
- 33239a5a206d4658: matchConstraints는 이 정책이 어떤 리소스를 검증하도록 설계되었는지 지정한다.
  44110c167fe23d2b: AdmissionPolicy는 요청이 _모든_ 제약 조건과 일치하면 그 요청을 대상으로 삼는다.
  37837d45e71997d2: 다만 클러스터가 API를 통해 복구할 수 없는 불안정한 상태에 빠지는 것을 막기 위해, ValidatingAdmissionPolicy는 ValidatingAdmissionPolicy 및 ValidatingAdmissionPolicyBinding과 일치할 수 없다.
  d9cf341e38e2527e: 필수이다.
- 0eed8bafc41134b0: MatchConstraints는 이 정책이 어떤 리소스를 검증하도록 설계되었는지 지정한다.
  442c14c4ab845c1a: AdmissionPolicy는 요청이 _모든_ 제약 조건과 일치하면 그 요청을 대상으로 삼는다.
  1ae1c500429dc394: 다만 클러스터가 API를 통해 복구할 수 없는 불안정한 상태에 빠지는 것을 막기 위해, ValidatingAdmissionPolicy는 ValidatingAdmissionPolicy 및 ValidatingAdmissionPolicyBinding과 일치할 수 없다.
  dbc261fb2bbdb8a7: 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/paramKind:
- c34faa7a1529d2e3: paramKind는 이 정책을 파라미터화하는 데 사용되는 리소스의 종류(kind)를 지정한다.
  d3e5635feb075c40: 없으면 이 정책에는 파라미터가 없으며 검증 표현식에 param CEL 변수가 제공되지 않는다.
  9037807c5223dd2a: ParamKind가 존재하지 않는 종류를 참조하면 이 정책 정의는 잘못 구성된 것이며 FailurePolicy가 적용된다.
  3561a41e213979a1: paramKind를 지정했지만 ValidatingAdmissionPolicyBinding에 paramRef를 설정하지 않으면 params 변수는 null이 된다.
- b9deb28913ba202d: ParamKind는 이 정책을 파라미터화하는 데 사용되는 리소스의 종류(kind)를 지정한다.
  10a891b033f38a7a: 없으면 이 정책에는 파라미터가 없으며 검증 표현식에 param CEL 변수가 제공되지 않는다.
  20493d0bd9dcca54: ParamKind가 존재하지 않는 종류를 참조하면 이 정책 정의는 잘못 구성된 것이며 FailurePolicy가 적용된다.
  e2588aaea745d920: paramKind를 지정했지만 ValidatingAdmissionPolicyBinding에 paramRef를 설정하지 않으면 params 변수는 null이 된다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/validations:
- 7fc7d4779f79fa93: validations는 검증을 적용하는 데 사용되는 CEL 표현식을 담는다.
  a70d5b538924af49: Validations와 AuditAnnotations가 둘 다 비어 있어서는 안 되며, Validations와 AuditAnnotations 중 적어도 하나는 필수이다.
- 0319a909b042babe: Validations는 검증을 적용하는 데 사용되는 CEL 표현식을 담는다.
  413efde3d4071fd6: Validations와 AuditAnnotations가 둘 다 비어 있어서는 안 되며, Validations와 AuditAnnotations 중 적어도 하나는 필수이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422: variables는 다른 표현식을 구성하는 데 사용할 수 있는 변수의 정의를 담는다.
  2a983ef918b71a69: 각 변수는 이름이 있는 CEL 표현식으로 정의된다.
  5b4f6b290cd3e14a: 여기에 정의한 변수는 정책의 다른 표현식에서 `variables`를 통해 사용할 수 있지만, MatchConditions는 정책의 나머지 부분보다 먼저 평가되므로 MatchConditions에서는 사용할 수 없다.
- 4b31afea17ac6cef: 변수의 표현식은 목록에서 앞에 정의된 다른 변수를 참조할 수 있지만 뒤에 정의된 변수는 참조할 수 없다.
  9521e958bfb5fbc5: 따라서 Variables는 처음 등장하는 순서대로 정렬되어야 하며 순환이 없어야 한다.
- 663f97b41bc7df13: Variables는 다른 표현식을 구성하는 데 사용할 수 있는 변수의 정의를 담는다.
  4db53cfbd0c8bda4: 각 변수는 이름이 있는 CEL 표현식으로 정의된다.
  762a19e168ed1111: 여기에 정의한 변수는 정책의 다른 표현식에서 `variables`를 통해 사용할 수 있지만, MatchConditions는 정책의 나머지 부분보다 먼저 평가되므로 MatchConditions에서는 사용할 수 없다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus:
- 5c9a6682567ace68: ValidatingAdmissionPolicyStatus는 어드미션 검증 정책의 상태를 나타낸다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/conditions:
- 1b0fe98a5dc18e8d: conditions는 정책의 현재 상태에 대해 확인할 수 있는 최신 관측 결과를 나타낸다.
- af3e26a9acbc9545: 컨디션은 정책의 현재 상태에 대해 확인할 수 있는 최신 관측 결과를 나타낸다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/observedGeneration:
- a7813759e6c15d27: observedGeneration은 컨트롤러가 관측한 세대이다.
- 18eefa37566031c4: 컨트롤러가 관측한 세대이다.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/typeChecking:
- 04778e8cb5240ed2: typeChecking은 각 표현식의 타입 검사 결과를 담는다.
  d9dc81e495d657f2: 이 필드가 있으면 타입 검사가 완료되었음을 나타낸다.
- f032189fa54cbcc7: 각 표현식의 타입 검사 결과이다.
  a9cbf1227a2eed4d: 이 필드가 있으면 타입 검사가 완료되었음을 나타낸다.
io.k8s.api.admissionregistration.v1.ValidatingWebhook:
- 142309dac46a64df: ValidatingWebhook은 어드미션 웹훅과 그 웹훅이 적용되는 리소스 및 작업을 기술한다.
io.k8s.api.admissionregistration.v1.ValidatingWebhook/namespaceSelector:
- fd6cfb8035c2d8fd: 레이블 셀렉터의 더 많은 예는 https://kubernetes.io/docs/concepts/overview/working-with-objects/labels 문서를 참고한다.
io.k8s.api.admissionregistration.v1.ValidatingWebhookConfiguration:
- 6d86ea3534f423c2: ValidatingWebhookConfiguration은 오브젝트를 변경하지 않고 수락하거나 거부하는 어드미션 웹훅의 구성을 기술한다.
io.k8s.api.admissionregistration.v1.Validation:
- ac5b8d6350d9bc6d: Validation은 검증을 적용하는 데 사용되는 CEL 표현식을 지정한다.
io.k8s.api.admissionregistration.v1.Validation/expression:
- 4707e3fa25d3c5da: expression은 CEL이 평가할 표현식을 나타낸다.
  679890709fe08f4b: '참고: https://github.com/google/cel-spec CEL 표현식은 CEL 변수로 구성된 API 요청/응답의 내용과 그 밖의 몇 가지 유용한 변수에 접근할 수 있다:'
- 1b76b7413d3c3411: '이름이 "namespace"인 속성에 접근하는 표현식: {"Expression": "object.__namespace__ > 0"}'
- c4329f0dd1337816: '이름이 "x-prop"인 속성에 접근하는 표현식: {"Expression": "object.x__dash__prop > 0"}'
- f6ee5a04105fb71f: '이름이 "redact__d"인 속성에 접근하는 표현식: {"Expression": "object.redact__underscores__d > 0"}'
- 9bc40893a47af14a: '목록 타입이 ''set'' 또는 ''map''인 배열의 동등 비교는 요소의 순서를 무시한다. 즉, [1, 2] == [2, 1]이다. x-kubernetes-list-type이 있는 배열을 이어 붙일 때는 해당 목록 타입의 의미 체계를 따른다:'
- 6c8e5da5c942b7e7: Expression은 CEL이 평가할 표현식을 나타낸다.
  fef051db3f11328a: '참고: https://github.com/google/cel-spec CEL 표현식은 CEL 변수로 구성된 API 요청/응답의 내용과 그 밖의 몇 가지 유용한 변수에 접근할 수 있다:'
io.k8s.api.admissionregistration.v1.Validation/message:
- 221eae524ce23957: message는 검증이 실패할 때 표시되는 메시지를 나타낸다.
  d710a5809e326a86: Expression에 줄 바꿈이 있으면 메시지는 필수이다.
  79384d1066ba8598: 메시지에 줄 바꿈이 있어서는 안 된다.
  f735793ae60ca3a7: '설정하지 않으면 메시지는 "failed rule: {Rule}"이다.'
  13198ef25383fbdb: '예: "must be a URL with the host matching spec.host".'
  3e6af0e12aaf53ba: Expression에 줄 바꿈이 있으면 Message는 필수이다.
  454751ca45e7031f: 메시지에 줄 바꿈이 있어서는 안 된다.
  3acabd743983f260: '설정하지 않으면 메시지는 "failed Expression: {Expression}"이다.'
- faa145c6955d0102: Message는 검증이 실패할 때 표시되는 메시지를 나타낸다.
  66c3a53c521d4208: Expression에 줄 바꿈이 있으면 메시지는 필수이다.
  267b71ffc24ae1e1: 메시지에 줄 바꿈이 있어서는 안 된다.
  ca27c8e7b2ea1e78: '설정하지 않으면 메시지는 "failed rule: {Rule}"이다.'
  94f49fc6a0453111: '예: "must be a URL with the host matching spec.host".'
  3287d4ebd292bacd: Expression에 줄 바꿈이 있으면 Message는 필수이다.
  30203aa8d107fc95: 메시지에 줄 바꿈이 있어서는 안 된다.
  7dc944c84eaa8f5a: '설정하지 않으면 메시지는 "failed Expression: {Expression}"이다.'
io.k8s.api.admissionregistration.v1.Validation/messageExpression:
- d088ed42e42f80ca: messageExpression은 이 규칙이 실패할 때 반환되는 검증 실패 메시지로 평가되는 CEL 표현식을 선언한다.
  e8489f07e2bd2d0b: messageExpression은 실패 메시지로 사용되므로 문자열로 평가되어야 한다.
  a2b601e559299926: 검증에 message와 messageExpression이 둘 다 있으면 검증이 실패할 때 messageExpression이 사용된다.
  92ff76c188854759: messageExpression에서 런타임 오류가 발생하면 그 런타임 오류는 로그에 남고, 검증 실패 메시지는 messageExpression 필드를 설정하지 않은 것처럼 생성된다.
  f20afcc8c17080c3: messageExpression이 빈 문자열, 공백만 있는 문자열 또는 줄 바꿈이 있는 문자열로 평가되는 경우에도 검증 실패 메시지는 messageExpression 필드를 설정하지 않은 것처럼 생성되며, messageExpression이 빈 문자열/공백만 있는 문자열/줄 바꿈이 있는 문자열을 생성했다는 사실이 로그에 남는다.
  93f9884eb22d3c93: messageExpression은 'authorizer'와 'authorizer.requestResource'를 제외하고 `expression`과 동일한 모든 변수에 접근할 수 있다.
  a2ba88d6b5503465: '예: "object.x must be less than max ("+string(params.max)+")"'
io.k8s.api.admissionregistration.v1.Validation/reason:
- a0c4b73df13ad386: reason은 이 검증이 실패한 이유에 대한, 기계가 읽을 수 있는 설명을 나타낸다.
  51735b7cbded1cec: 이 검증이 목록에서 처음으로 실패한 검증이면 이 사유와 그에 해당하는 HTTP 응답 코드가 클라이언트에 보내는 HTTP 응답에 사용된다.
  6b24562c8b8ec742: 현재 지원되는 사유는 "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge"이다.
  76da86650133b93f: 설정하지 않으면 클라이언트에 보내는 응답에 StatusReasonInvalid가 사용된다.
- 4223c23fd40fce8f: Reason은 이 검증이 실패한 이유에 대한, 기계가 읽을 수 있는 설명을 나타낸다.
  c3d8805e110dbb14: 이 검증이 목록에서 처음으로 실패한 검증이면 이 사유와 그에 해당하는 HTTP 응답 코드가 클라이언트에 보내는 HTTP 응답에 사용된다.
  199e429b59189e40: 현재 지원되는 사유는 "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge"이다.
  a8112957c69b487f: 설정하지 않으면 클라이언트에 보내는 응답에 StatusReasonInvalid가 사용된다.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/caBundle:
- 0907dd2b0d12f1b8: '`caBundle`은 웹훅의 서버 인증서를 검증하는 데 사용되는, PEM으로 인코딩된 CA 번들이다.'
  f7e3a1a86fef97a8: 지정하지 않으면 apiserver의 시스템 신뢰 루트가 사용된다.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/service:
- b9ac3533a0514993: service는 이 웹훅의 서비스에 대한 참조이다.
  00d2e9fb311357a6: '`service`와 `url` 중 하나를 지정해야 한다.'
- 5bf5b7d80ab0e57c: '`service`는 이 웹훅의 서비스에 대한 참조이다.'
  69833d5363b84441: '`service`와 `url` 중 하나를 지정해야 한다.'
io.k8s.api.admissionregistration.v1.WebhookClientConfig/url:
- bc7fd76d6580b355: '`url`은 웹훅의 위치를 표준 URL 형식(`scheme://host:port/path`)으로 제공한다.'
  97961d59ddbf9fc1: '`url`과 `service` 중 정확히 하나를 지정해야 한다.'
io.k8s.api.admissionregistration.v1alpha1.MatchResources/excludeResourceRules:
- 639836b36af3b9a6: excludeResourceRules는 정책이 어떤 리소스/하위 리소스에 대한 어떤 작업을 대상으로 삼지 않아야 하는지 기술한다.
  78df3adc7763374e: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
- e22e452a263866ce: ExcludeResourceRules는 정책이 어떤 리소스/하위 리소스에 대한 어떤 작업을 대상으로 삼지 않아야 하는지 기술한다.
  6e5d958b81580c7f: 제외 규칙이 포함 규칙보다 우선한다(리소스가 둘 다와 일치하면 제외된다).
io.k8s.api.admissionregistration.v1alpha1.MatchResources/matchPolicy:
- 327ad08b1813feda: 'Exact: 요청이 지정된 규칙과 정확히 일치하는 경우에만 일치하는 것으로 본다.'
  e055cc9f7ab0c0ff: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있지만 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, 어드미션 정책은 apps/v1beta1 또는 extensions/v1beta1 API 그룹에 대한 요청을 고려하지 않는다.'
- 41cd94a0aa39307c: 'Equivalent: 요청이 rules에 나열된 리소스를 수정하면 다른 API 그룹이나 버전을 통하더라도 일치하는 것으로 본다.'
  a61fb866a34509c6: '예를 들어 디플로이먼트를 apps/v1, apps/v1beta1, extensions/v1beta1을 통해 수정할 수 있고 "rules"에 `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`만 포함되어 있으면, 어드미션 정책은 apps/v1beta1 또는 extensions/v1beta1 API 그룹에 대한 요청을 **고려한다**.'
  69026d38e6aa71a4: API 서버는 필요하면 요청을 일치하는 리소스 API로 변환한다.
- 7f117f87a4afb0b8: 요청이 동등한 API 그룹이나 버전을 통해 rules에 나열된 리소스를 수정하면 어드미션 웹훅 또는 어드미션 정책으로 전송되어야 함을 의미한다. 예를 들어 `autoscaling/v1`과 `autoscaling/v2`의 HorizontalPodAutoscaler 오브젝트는 동등하다. 즉, 두 API 모두에서 같은 리소스 집합이 나타난다.
- 8df008616c7da401: 요청이 주어진 규칙과 정확히 일치하는 경우에만 어드미션 웹훅 또는 어드미션 정책으로 전송되어야 함을 의미한다.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/objectSelector:
- 12230544138c8f6f: objectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 정책을 실행할지 결정한다.
  2d4495af31b1b02c: objectSelector는 정책의 표현식(CEL)으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  b24048771ccb0b8b: 'null 오브젝트(생성 시의 oldObject 또는 삭제 시의 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  dab4e8343ce3eaa9: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인(opt-in) 방식인 경우에만 사용한다.
  37d18a7d5ccd27ca: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
- 97e1d185b87a71e7: ObjectSelector는 오브젝트에 일치하는 레이블이 있는지에 따라 정책을 실행할지 결정한다.
  07ca4c1161bbccdc: objectSelector는 정책의 표현식(CEL)으로 전송될 oldObject와 newObject 모두에 대해 평가되며, 둘 중 하나라도 셀렉터와 일치하면 일치하는 것으로 간주된다.
  edf11e486a8ccc8e: 'null 오브젝트(생성 시의 oldObject 또는 삭제 시의 newObject)나 레이블을 가질 수 없는 오브젝트(예: DeploymentRollback 또는 PodProxyOptions 오브젝트)는 일치하는 것으로 간주되지 않는다.'
  d7d09ad16db45631: 최종 사용자가 레이블을 설정하여 어드미션 웹훅을 건너뛸 수 있으므로, 오브젝트 셀렉터는 웹훅이 옵트인(opt-in) 방식인 경우에만 사용한다.
  c9f81acf8c746432: 기본값은 모든 것과 일치하는 빈 LabelSelector이다.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/resourceRules:
- 709cc537bae0e6c3: resourceRules는 어드미션 정책이 어떤 리소스/하위 리소스에 대한 어떤 작업과 일치하는지 기술한다.
  6df5c04b313a5c46: 정책은 작업과 일치하는 규칙이 _하나라도_ 있으면 그 작업을 대상으로 삼는다.
- e9f7ceee16ca8dbe: ResourceRules는 어드미션 정책이 어떤 리소스/하위 리소스에 대한 어떤 작업과 일치하는지 기술한다.
  10db2121a2e5612b: 정책은 작업과 일치하는 규칙이 _하나라도_ 있으면 그 작업을 대상으로 삼는다.
io.k8s.api.admissionregistration.v1alpha1.MutatingAdmissionPolicySpec/failurePolicy:
- 1286488cfa0445b7: 어드미션 웹훅이나 어드미션 정책 호출 중 오류가 발생하면 리소스 어드미션이 실패함을 의미한다.
- cfeb83eb5949e1af: 어드미션 웹훅이나 어드미션 정책 호출 중 발생한 오류가 무시됨을 의미한다.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/name:
- 79a31597b960892e: '`name`과 `selector`는 함께 사용할 수 없는 속성이다.'
  b713e8e8638bcf58: 하나를 설정하면 다른 하나는 설정해서는 안 된다.
- b920a4864d3a4287: '`name`은 참조되는 리소스의 이름이다.'
io.k8s.api.admissionregistration.v1alpha1.ParamRef/parameterNotFoundAction:
- efb1c6e546504434: 허용 값은 `Allow` 또는 `Deny`이다. 기본값은 `Deny`이다.
- 140d7c4ced52b172: Ignore는 바인딩의 파라미터를 찾는 중 발생한 오류가 무시됨을 의미한다.
- 6634fafeac876ce3: Fail은 바인딩의 파라미터를 찾는 중 발생한 오류가 무시됨을 의미한다.
io.k8s.api.admissionregistration.v1alpha1.Variable:
- d04e2aa937478023: Variable은 합성에 사용되는 변수의 정의이다.
io.k8s.api.admissionregistration.v1beta1.MatchCondition:
- 740ded1eb6a49ecf: MatchCondition은 요청이 웹훅으로 전송되려면 충족해야 하는 조건을 나타낸다.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/expression:
- 4707e3fa25d3c5da: expression은 CEL로 평가될 표현식을 나타낸다.
  794218a0abd247fb: bool로 평가되어야 한다.
  20a0f1ea994b5499: 'CEL 표현식은 CEL 변수로 정리된 AdmissionRequest와 Authorizer의 내용에 접근할 수 있다:'
- e9c9ecbd5582b8ae: '''request'' - 어드미션 요청의 속성(/pkg/apis/admission/types.go#AdmissionRequest).'
- 5b8984e5fb2e78fc: 'CEL 문서: https://kubernetes.io/docs/reference/using-api/cel/'
- 4850b174b713d88c: 필수이다.
- 6c8e5da5c942b7e7: Expression은 CEL로 평가될 표현식을 나타낸다.
  eb3588bc29e28887: bool로 평가되어야 한다.
  c3085a548bde14cc: 'CEL 표현식은 CEL 변수로 정리된 AdmissionRequest와 Authorizer의 내용에 접근할 수 있다:'
io.k8s.api.admissionregistration.v1beta1.MatchCondition/name:
- 04e1d7c23e3e9caf: name은 이 일치 조건의 식별자로, MatchConditions의 전략적 병합에 사용되며 로그에 남길 식별자도 제공한다.
  c0f95af95e5b1faf: 좋은 이름은 관련 표현식을 잘 설명해야 한다.
  064e3aff241092ee: '이름은 영숫자, ''-'', ''_'' 또는 ''.''으로 구성된 정규화된 이름이어야 하고 영숫자로 시작하고 끝나야 하며(예: ''MyName'', ''my.name'' 또는 ''123-abc'', 검증에 사용하는 정규 표현식은 ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), 선택 사항으로 DNS 서브도메인 접두사와 ''/''를 붙일 수 있다(예: ''example.com/MyName'').'
- 94e84a2999cf9748: Name은 이 일치 조건의 식별자로, MatchConditions의 전략적 병합에 사용되며 로그에 남길 식별자도 제공한다.
  a17704979dc422b4: 좋은 이름은 관련 표현식을 잘 설명해야 한다.
  a9fdb70bba0b7325: '이름은 영숫자, ''-'', ''_'' 또는 ''.''으로 구성된 정규화된 이름이어야 하고 영숫자로 시작하고 끝나야 하며(예: ''MyName'', ''my.name'' 또는 ''123-abc'', 검증에 사용하는 정규 표현식은 ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), 선택 사항으로 DNS 서브도메인 접두사와 ''/''를 붙일 수 있다(예: ''example.com/MyName'').'
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingSpec:
- 92e7be9d6577183e: MutatingAdmissionPolicyBindingSpec은 MutatingAdmissionPolicyBinding의 명세이다.
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicySpec:
- 3799ee83796b537c: MutatingAdmissionPolicySpec은 어드미션 정책의 의도한 동작에 대한 명세이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind:
- 88920f633be0e998: ParamKind는 그룹, 종류(Kind), 버전의 튜플이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind/apiVersion:
- 7df33bbc94cf1425: apiVersion은 리소스가 속한 API 그룹 버전이다.
  344b8abade42c790: '"group/version" 형식이다.'
  1237005ee1ac8847: 필수이다.
- ae4d0bbcb6be5b0f: APIVersion은 리소스가 속한 API 그룹 버전이다.
  62abd00de15c0eea: '"group/version" 형식이다.'
  5332edb6c552042f: 필수이다.
io.k8s.api.admissionregistration.v1beta1.ParamKind/kind:
- a0198d1c2b52b643: kind는 리소스가 속한 API 종류(kind)이다.
  ec87688bdae4b3af: 필수이다.
- 488e1e8cf14aa11c: Kind는 리소스가 속한 API 종류(kind)이다.
  20b4c84bd8f53a9f: 필수이다.
io.k8s.api.admissionregistration.v1beta1.ParamRef:
- 88fdc34e8199f4f2: ParamRef는 정책 바인딩이 적용하는 규칙의 표현식에 입력으로 사용할 파라미터를 찾는 방법을 설명한다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/name:
- 7e64182e1ad38574: name은 참조되는 리소스의 이름이다.
- 5db0cd831fd20ee8: '`name`과 `selector` 중 하나는 설정해야 하지만, `name`과 `selector`는 함께 사용할 수 없는 속성이다.'
  85186bfaae185755: 하나를 설정하면 다른 하나는 설정해서는 안 된다.
- 06b8a77c5b150191: '`name` 필드를 설정하고, `selector`를 비워 두고, `paramKind`가 네임스페이스 범위이면 네임스페이스를 설정하여 모든 어드미션 요청에 사용되는 단일 파라미터를 구성할 수 있다.'
io.k8s.api.admissionregistration.v1beta1.ParamRef/namespace:
- 0ec2f340bda14abc: namespace는 참조한 리소스의 네임스페이스이다.
  8214bbc4341e18f9: 파라미터 검색을 특정 네임스페이스로 제한할 수 있다.
  fb3482e1e7a7cb21: '`name`과 `selector` 필드에 모두 적용된다.'
- 9b5a463ea7424cf4: 정책에 네임스페이스 범위의 `paramKind`를 지정하고 이 필드를 비워 두면 네임스페이스별 파라미터를 사용할 수 있다.
- 07f2eec016359dcc: '`paramKind`가 클러스터 범위이면 이 필드는 절대 설정해서는 안 된다.'
  e6cfe4d56269a274: 이 필드를 설정하면 구성 오류가 발생한다.
- cb155fe9241f0bcb: '`paramKind`가 네임스페이스 범위이면, 이 필드를 설정하지 않았을 때 어드미션을 위해 평가 중인 오브젝트의 네임스페이스가 사용된다.'
  faf91ac884e944a9: 이 필드를 비워 두는 경우 바인딩이 어떤 클러스터 범위의 리소스와도 일치해서는 안 되며, 일치하면 오류가 발생하므로 주의한다.
io.k8s.api.admissionregistration.v1beta1.ParamRef/parameterNotFoundAction:
- d323a423e251563f: parameterNotFoundAction은 리소스가 존재하고 이름이나 셀렉터가 유효하지만 바인딩과 일치하는 파라미터가 없을 때의 바인딩 동작을 제어한다.
  42063f340c2fb4fc: 값을 `Allow`로 설정하면 바인딩은 일치하는 파라미터가 없는 경우를 검증 성공으로 취급한다.
  edc8124fb629fdb2: '`Deny`로 설정하면 일치하는 파라미터가 없는 경우에 정책의 `failurePolicy`가 적용된다.'
- ae3284409a593c52: 허용 값은 `Allow` 또는 `Deny`이다.
- 9cdd0f114ac6b5eb: '`parameterNotFoundAction`은 리소스가 존재하고 이름이나 셀렉터가 유효하지만 바인딩과 일치하는 파라미터가 없을 때의 바인딩 동작을 제어한다.'
  e4dc9af40835f932: 값을 `Allow`로 설정하면 바인딩은 일치하는 파라미터가 없는 경우를 검증 성공으로 취급한다.
  82acb65b87e8bcc4: '`Deny`로 설정하면 일치하는 파라미터가 없는 경우에 정책의 `failurePolicy`가 적용된다.'
io.k8s.api.admissionregistration.v1beta1.ParamRef/selector:
- ce60023131d5c5cc: selector는 레이블을 기준으로 일치하는 여러 파라미터 오브젝트를 찾는 데 사용할 수 있다.
  7d47b21efecfd062: 'ParamKind의 모든 리소스와 일치하게 하려면 selector: {}를 지정한다.'
- 534910784bc248a7: 파라미터가 여러 개 발견되면 모두 정책 표현식으로 평가되며, 그 결과는 AND로 결합된다.
io.k8s.api.admissionregistration.v1beta1.Variable:
- d04e2aa937478023: Variable은 합성에 사용되는 변수의 정의이다.
  69886e6e81f93530: 변수는 이름이 지정된 표현식으로 정의된다.
io.k8s.api.admissionregistration.v1beta1.Variable/expression:
- 2fecbfcafa73e968: expression은 변수의 값으로 평가될 표현식이다.
  f318e6e69849e288: 이 CEL 표현식은 Validation의 CEL 표현식과 같은 식별자에 접근할 수 있다.
- 3eecef5742724f75: Expression은 변수의 값으로 평가될 표현식이다.
  6897a33370e8a267: 이 CEL 표현식은 Validation의 CEL 표현식과 같은 식별자에 접근할 수 있다.
io.k8s.api.admissionregistration.v1beta1.Variable/name:
- 491a332b70561d90: name은 변수의 이름이다. 이름은 유효한 CEL 식별자여야 하며 모든 변수 사이에서 고유해야 한다. 다른 표현식에서는 `variables`를 통해 변수에 접근할 수 있다. 예를 들어 이름이 "foo"이면 변수를 `variables.foo`로 사용할 수 있다.
- d6218bf0d13e75cb: Name은 변수의 이름이다. 이름은 유효한 CEL 식별자여야 하며 모든 변수 사이에서 고유해야 한다. 다른 표현식에서는 `variables`를 통해 변수에 접근할 수 있다. 예를 들어 이름이 "foo"이면 변수를 `variables.foo`로 사용할 수 있다.
