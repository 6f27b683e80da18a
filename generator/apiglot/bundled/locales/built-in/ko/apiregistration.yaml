# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService:
- 96eeb7f9f1730c2c AAAA37A4A6: API서비스(APIService)는 특정 GroupVersion의 서버를 나타낸다.
  a8321481dfbfa140 d217632c1c122327 A21: 이름은 "version.group"이어야 한다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/spec:
- 57111c6ce818aeba A60: 서버를 찾아 통신하는 데 필요한 정보이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/status:
- 52a29d92c80c9ae4 A38AAA6: API 서버에 관한 파생 정보를 담는다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition:
- 778f19c02d460e1f AAAA6A29AAAA24: 특정 시점의 API서비스 상태를 나타낸다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/type:
- 76455aad9d2e61c3 A26: 컨디션의 타입이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec:
- a709008a61ec836f AAAA6A60: 서버를 찾아 통신하는 데 필요한 정보이다.
  94c583290b36bf2b edd508b66f3bc425 A67: https만 지원되지만 인증서 검증은 비활성화할 수 있다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/caBundle:
- 9b708fd16d621097 AAA8AAA7AA33AAA25: API 서버의 서빙 인증서를 검증하는 데 사용하는 PEM 인코딩 CA 번들이다.
  9eefe86cc17444d0 efba898a0fadb5a3 A49: 지정하지 않으면 API 서버의 시스템이 신뢰하는 루트 인증서가 사용된다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/group:
- 73a67df86b41548d A9AAA24: 이 서버가 호스팅하는 API 그룹 이름이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/groupPriorityMinimum:
- 5e5306beb785f4d5 A4A7A45A71A53A4A7A52A22A4A7A40A83A49A2A2A3A4A27: 이 그룹에 보장해야 하는 최소 우선순위이다. 클라이언트는 우선순위가 낮은 그룹보다 높은 그룹을 선호한다. 이 그룹의 다른 버전이 GroupPriorityMinimum을 더 높게 지정하면 그룹 전체의 우선순위가 더 높아질 수 있다. 주 정렬 기준은 GroupPriorityMinimum이며 값이 큰 순서로 정렬한다(20이 10보다 앞). 보조 정렬 기준은 오브젝트 이름이며 알파벳순으로 비교한다. (v1.bar가 v1.foo보다 앞에 온다.) *.k8s.io(extensions 제외)는 18000, PaaS(OpenShift, Deis)는 2000대 정도를 권장한다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/insecureSkipTLSVerify:
- ed43b19cedc2eff2 A7A3AAAA13AAA54: 이 서버와 통신할 때 TLS 인증서 검증을 비활성화할지 지정한다.
  13708a7013ac8ff4 051014d47dff4fa6 A24: 사용하지 않을 것을 강력히 권장한다.
  4a2e021658d08f74 c4e1bd652aaf3306 A14AAA12: 대신 CABundle을 사용하는 것이 좋다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/service:
- 6fa2259ef97c633d A37AAA6: 이 API 서버의 서비스를 가리키는 참조이다.
  ca842c53e5eac3ce 337866d9e6c7a091 A22: 포트 443으로 통신해야 한다.
  4b866985ca788d49 943b9cfc8962ac9f A4A37AAA40: Service가 nil이면 해당 API 그룹 버전을 이 서버가 로컬에서 처리한다.
  d040b942f2239047 6a0b2a16bb38da24 A60: 이때 호출은 일반 핸들러 체인에 그대로 위임된다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/version:
- 02212124c864c634 A11AAA22: 이 서버가 호스팅하는 API 버전이다.
  788e7e34c81ca6ac 2f154d0c70d5a4c9 A10: '예: "v1"'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/versionPriority:
- cd1ba3672ec9d9bf A6A32AAA23: 그룹 안에서 이 API 버전의 순서를 제어한다.
  e922ba61014de3e6 8ef8b9f905f1d421 A20: 0보다 커야 한다.
  8f04d7de5d1e57cd 5afdab09fe0ae911 A22A6A35: 주 정렬 기준은 VersionPriority이며 값이 큰 순서로 정렬한다(20이 10보다 앞).
  e5f26cd21c08bc0f 838ed962707cbcbe A54: 그룹 안에서만 비교하므로 10번대 정도의 작은 숫자를 써도 된다.
  76b2b6b259005d39 0b800b471f4513bd A84: 버전 우선순위가 같으면 버전 문자열로 그룹 내부의 순서를 정한다.
  1be882981ca1cf03 a618172e1f7eae68 A99: '"kube-like" 형식의 버전 문자열이 먼저 오고, 나머지 문자열은 그 뒤에 사전순으로 정렬된다.'
  82e61fd0ebd2b326 a8a87d2b289c153b A130: '"kube-like" 버전은 "v"로 시작하고 그 뒤에 숫자(메이저 버전)가 오며, 이어서 문자열 "alpha" 또는 "beta"와 숫자(마이너 버전)가 더 올 수 있다.'
  07ebc108267332a3 67aea9b95c730c4b A20AA14AA85: 이러한 버전은 먼저 GA > beta > alpha 순으로 정렬되고(여기서 GA는 beta나 alpha 같은 접미사가 없는 버전이다), 그다음 메이저 버전, 마이너 버전 순으로 비교하여 정렬된다.
  d54ec9cdfdec1591 037250b9ef2d81f9 A64: '정렬된 버전 목록의 예: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus:
- 08ba8278b7b41447 AAAA6A38AAA6: API 서버에 관한 파생 정보를 담는다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus/conditions:
- dc6e4786935ae7a7 A23A6: API서비스의 현재 서비스 상태이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/name:
- 616d847b42b441ec A24: 서비스의 이름이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/namespace:
- 80786ed0324b86e0 A34: 서비스의 네임스페이스이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/port:
- 708cde789d5399c4 A47: 지정하면 웹훅을 호스팅하는 서비스의 포트로 사용된다.
  3584c3537b0c6a01 ac921cc1134bc0b4 A32: 하위 호환성을 위해 443을 기본값으로 사용한다.
  fcdb1bd7af9d2942 aaf2e0f89173d9d6 37: '`port`는 유효한 포트 번호(1-65535, 양 끝 포함)여야 한다.'
