# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService:
- 59bddbc80b63a43b: APIService는 특정 GroupVersion의 서버를 나타낸다.
  0efe0403ec579276: 이름은 "version.group"이어야 한다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/spec:
- 8d451b41184d67da: Spec은 서버를 찾고 서버와 통신하기 위한 정보를 담는다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/status:
- 90f51cd97af64a15: Status는 API 서버에 대해 도출된 정보를 담는다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition:
- 1fa11e058f902065: APIServiceCondition은 특정 시점의 APIService 상태를 기술한다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/status:
- c1e5685e1784d865: Status는 컨디션의 상태이다.
  63832ea321911091: True, False, Unknown일 수 있다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/type:
- 64f56196db811698: Type은 컨디션의 유형이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec:
- 6890b661d13aae28: APIServiceSpec은 서버를 찾고 서버와 통신하기 위한 정보를 담는다.
  8c195c3edd29bc17: https만 지원되지만 인증서 검증은 비활성화할 수 있다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/caBundle:
- 534334d21351788f: CABundle은 API 서버의 서빙 인증서를 검증하는 데 사용되는, PEM으로 인코딩된 CA 번들이다.
  c2a1fa47cccf2fcf: 지정하지 않으면 apiserver의 시스템 신뢰 루트가 사용된다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/group:
- 3d350de45ff03b60: Group은 이 서버가 호스팅하는 API 그룹 이름이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/groupPriorityMinimum:
- d1f77997f9ffa954: GroupPriorityMinimum은 이 그룹이 가져야 하는 최소 우선순위이다.
  8fd48cf3b5516431: 우선순위가 높다는 것은 클라이언트가 우선순위가 낮은 그룹보다 이 그룹을 선호한다는 의미이다.
  96bdeb99ac9e18a5: 이 그룹의 다른 버전이 더 높은 GroupPriorityMinimum 값을 지정하여 그룹 전체의 우선순위가 더 높아질 수도 있다는 점에 유의한다.
  1434b875e733548b: 일차 정렬은 GroupPriorityMinimum을 기준으로 큰 수에서 작은 수 순으로 한다(20이 10보다 앞).
  b8ea476fda5ea72b: 이차 정렬은 오브젝트 이름의 알파벳순 비교를 기준으로 한다(v1.bar가 v1.foo보다 앞).
  165963a6a57c738a: '대략 다음과 같이 권장한다: *.k8s.io(extensions 제외)는 18000, PaaS(OpenShift, Deis)는 2000대.'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/insecureSkipTLSVerify:
- 68db95bfc496c674: InsecureSkipTLSVerify는 이 서버와 통신할 때 TLS 인증서 검증을 비활성화한다.
  320a683376ba210e: 사용하지 않을 것을 강력히 권장한다.
  940f3ef26446ce19: 대신 CABundle을 사용하는 것이 좋다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/service:
- e3c1d928eafc86aa: Service는 이 API 서버의 서비스에 대한 참조이다.
  d64b5644d665d319: 포트 443으로 통신해야 한다.
  0dbe281b25561ba9: Service가 nil이면 해당 API 그룹 버전에 대한 처리가 이 서버에서 로컬로 이루어짐을 의미한다.
  2cc79570410b2bf0: 호출은 단순히 일반 핸들러 체인에 위임되어 처리된다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/version:
- cc7f5cb9128fe32e: Version은 이 서버가 호스팅하는 API 버전이다.
  0cef8fdd6ece4863: '예: "v1"'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/versionPriority:
- 337569318199fa09: VersionPriority는 그룹 안에서 이 API 버전의 순서를 제어한다.
  d4f22300a9f33103: 0보다 커야 한다.
  8f4169eabf179ed0: 일차 정렬은 VersionPriority를 기준으로 큰 수에서 작은 수 순으로 한다(20이 10보다 앞).
  0a6a7cc9618aaea6: 그룹 안에서의 순서이므로 숫자는 작아도 되며, 아마 10번대 정도이면 된다.
  061134e62cb8cf5f: 버전 우선순위가 같으면 버전 문자열을 사용하여 그룹 안에서의 순서를 계산한다.
  50b0f1d53c571ac3: 버전 문자열이 "kube-like" 형식이면 "kube-like" 형식이 아닌 버전 문자열보다 앞에 정렬되며, 그 형식이 아닌 문자열은 사전순으로 정렬된다.
  5ec1f80e8d614e43: '"Kube-like" 버전은 "v"로 시작하고 그 뒤에 숫자(메이저 버전)가 오며, 이어서 선택적으로 문자열 "alpha" 또는 "beta"와 또 다른 숫자(마이너 버전)가 온다.'
  ffdf8532d14fead3: 이러한 버전은 먼저 GA > beta > alpha 순으로 정렬되고(여기서 GA는 beta나 alpha 같은 접미사가 없는 버전이다), 그다음 메이저 버전, 마이너 버전 순으로 비교하여 정렬된다.
  d8f043b9a86367b2: '정렬된 버전 목록의 예: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus:
- 05589ef6a6e70768: APIServiceStatus는 API 서버에 대해 도출된 정보를 담는다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus/conditions:
- 786b9f8641caa2a7: apiService의 현재 서비스 상태이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/name:
- 775120fbd44bb697: Name은 서비스의 이름이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/namespace:
- 487d7b5fb143049f: Namespace는 서비스의 네임스페이스이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/port:
- 262e03a31d65637c: 지정한 경우, 웹훅을 호스팅하는 서비스의 포트이다.
  114fce0d97a4d502: 하위 호환성을 위해 기본값은 443이다.
  eb9cd7ecd22f0fbc: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
