# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.networking.v1.HTTPIngressPath:
- ae557560d407b080 AAAAA6A30: 경로를 백엔드에 연결한다.
  ac761e90f3efc655 5ff5cf99ebe42668 A50: URL이 이 경로와 일치하는 요청은 백엔드로 전달된다.
io.k8s.api.networking.v1.HTTPIngressPath/backend:
- a2d713b87c52e5e0 76: 트래픽을 전달받을 서비스 엔드포인트를 참조한다.
io.k8s.api.networking.v1.HTTPIngressPath/path:
- 4c2c63e4b789a796 46: 들어오는 요청의 경로와 비교할 경로이다.
  8e8ce92e80741514 ff128f8efa0c5933 A70AAA11AAA: 현재는 RFC 3986에 정의된 URL의 통상적인 "path" 부분에 허용되지 않는 문자를 포함할 수 있다.
  3c5e80f215c1fb96 a2382ec7fb0d76a0 A43A3A12A6A5: 경로는 '/'로 시작해야 하며, PathType이 "Exact" 또는 "Prefix"이면 경로를 지정해야 한다.
io.k8s.api.networking.v1.HTTPIngressPath/pathType:
- 86c8ac994497cde2 4A47: 경로 일치 여부를 판단하는 방식이다.
  d72f3b237c0ee9c0 d9cc38b240d3fa4e A3A31: PathType은 다음 값 중 하나이다.
- 8dfa52f236fbd66d A4A9AAA11: 'Exact: URL 경로와 정확히 일치하는지 판단한다.'
- 017a00eb376ad60e A5A14AAA17: 'Prefix: ''/''로 나눈 URL 경로 접두사를 기준으로 일치 여부를 판단한다.'
  4935dfa2c2dbe930 7120be346d815172 A41: 일치 여부는 경로 요소별로 판단한다.
  6ea0751b1002a81d 345eaeb20805d7b1 A62: 경로 요소는 경로를 '/' 구분자로 나눈 레이블 목록을 가리킨다.
  b5cb0cfb28c3e8ce 32f14d6e1e88cf52 A71: 경로 p가 요소 단위로 요청 경로의 접두사이면 요청은 경로 p와 일치한다.
  3f90285a51ca03fe 4066da3f311f8d42 A134: '경로의 마지막 요소가 요청 경로의 마지막 요소에 부분 문자열로만 포함되면 일치하지 않는다는 점에 유의한다(예: /foo/bar는 /foo/bar/baz와 일치하지만 /foo/barbaz와는 일치하지 않는다).'
- 0d915230966b2e98 A13A7A18A20A6A4: 'ImplementationSpecific: 경로 일치 여부를 판단하는 방식은 인그레스클래스에 따라 다르다.'
  b005628d7629791b cae6673bff81e1b4 A37A3A25A7A13: 구현체는 이를 별도의 PathType으로 취급하거나 Prefix 또는 Exact 경로 타입과 동일하게 취급할 수 있다.
- 68b7c9ecb72fba45 A46: 구현체는 모든 경로 타입을 지원해야 한다.
- ce55eafd21218c49 10AAA33: 대소문자를 구분하여 URL 경로와 정확히 일치하는지 판단한다.
- 9c9b6ef853318c10 17A6A4: 일치 여부를 판단하는 방식은 인그레스클래스에 따라 다르다.
  b43f66a7d06fd84e cae6673bff81e1b4 A37A3A25A7A13: 구현체는 이를 별도의 PathType으로 취급하거나 Prefix 또는 Exact 경로 타입과 동일하게 취급할 수 있다.
- 6a718efbfd54f1f9 15AAA17A57A62A71A134A31A47A121A24A50: '''/''로 나눈 URL 경로 접두사를 기준으로 일치 여부를 판단한다. 일치 여부는 대소문자를 구분하여 경로 요소별로 판단한다. 경로 요소는 경로를 ''/'' 구분자로 나눈 레이블 목록을 가리킨다. 경로 p가 요소 단위로 요청 경로의 접두사이면 요청은 경로 p와 일치한다. 경로의 마지막 요소가 요청 경로의 마지막 요소에 부분 문자열로만 포함되면 일치하지 않는다는 점에 유의한다(예: /foo/bar는 /foo/bar/baz와 일치하지만 /foo/barbaz와는 일치하지 않는다). 인그레스 명세에 일치하는 경로가 여러 개 있으면 그중 가장 긴 경로가 우선한다. 예: - /foo/bar는 /foo/barbaz 요청과 일치하지 않는다. - /foo/bar는 /foo/bar 및 /foo/bar/baz 요청과 일치한다. - /foo 및 /foo/ 경로는 둘 다 /foo 및 /foo/ 요청과 일치한다. 두 경로가 모두 인그레스 명세에 있으면 일치하는 가장 긴 경로(/foo/)가 우선한다.'
io.k8s.api.networking.v1.HTTPIngressRuleValue:
- 6c3ba9c68b94f43a AAAAA6A3A44A75AAA77: 백엔드를 가리키는 http 셀렉터 목록이다. 예를 들어 http://<host>/<path>?<searchpart> -> backend에서는 마지막 '/' 뒤부터 첫 번째 '?' 또는 '#' 앞까지의 부분 전체를 이 리소스와 비교하여 일치 여부를 판단한다(URL의 각 부분은 RFC 3986을 따른다).
io.k8s.api.networking.v1.HTTPIngressRuleValue/paths:
- 3daaa41f69161584 50: 요청을 백엔드에 매핑하는 경로의 모음이다.
io.k8s.api.networking.v1.IPAddress:
- c223f788a29b612c AAA23AA9AAA5A28AAA14AA9A19A10AAA15AA9A1AA70AA23AA82AA30AAA3AA1A32A10: 'IP어드레스(IPAddress)는 한 IP 패밀리에 속한 IP 하나를 나타낸다. IP 주소를 다루는 API에서 사용하도록 설계된 오브젝트이다. 서비스 코어 API는 IP 주소를 할당할 때 이 오브젝트를 사용한다. IP 주소는 여러 형식으로 표현할 수 있으므로 IP의 고유성을 보장하기 위해 표준 형식의 IP 주소를 오브젝트 이름으로 사용한다. 표준 형식은 IPv4의 경우 앞자리 0을 생략한 10진수 네 개를 점으로 구분한 것이고 IPv6의 경우 RFC 5952에 정의된 표현이다. 유효한 예: 192.168.1.5, 2001:db8::1, 2001:db8:aaaa:bbbb:cccc:dddd:eeee:1. 유효하지 않은 예: 10.01.2.3, 2001:db8:0:0:0::1'
io.k8s.api.networking.v1.IPAddress/spec:
- 9ffdd6350e965678 26AAA6: IP어드레스의 의도한 상태이다.
  a7035c3c44d32842 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IPAddressList:
- a3a6611e04134efb AAA6A18AAA6: IP어드레스 목록이다.
io.k8s.api.networking.v1.IPAddressList/items:
- 8b195ff84514ac2f 16AAA8: IP어드레스 목록이다.
io.k8s.api.networking.v1.IPAddressSpec:
- c49c0a575f73cb99 AAA6A28AAA6: IP 주소의 속성을 나타낸다.
io.k8s.api.networking.v1.IPAddressSpec/parentRef:
- 6d7cf8502b2a98a3 A5A29AAA18: IP어드레스가 연결된 리소스를 참조한다.
  6aa78a06f5a20ff8 39f294a7aab45752 A1AAA32: IP어드레스는 상위 오브젝트를 참조해야 한다.
io.k8s.api.networking.v1.IPBlock:
- 5909ce4993d5aca3 AAA24AAAAA35A6A5A7A7A22AAAA38: 'NetworkPolicySpec의 podSelector와 일치하는 파드에 허용할 특정 CIDR(예: "192.168.1.0/24", "2001:db8::/64")를 나타낸다. except 항목은 이 규칙에 포함하지 않을 CIDR를 나타낸다.'
io.k8s.api.networking.v1.IPBlock/cidr:
- 1d11af75118a863b 28AAA4A19: IPBlock을 나타내는 문자열이다. 유효한 예는 "192.168.1.0/24" 또는 "2001:db8::/64"이다.
io.k8s.api.networking.v1.IPBlock/except:
- 30ef06f62c012a39 16AAAA32AAA4A19A53: IPBlock에 포함하지 않을 CIDR의 슬라이스이다. 유효한 예는 "192.168.1.0/24" 또는 "2001:db8::/64"이다. Except 값은 cidr 범위를 벗어나면 거부된다.
io.k8s.api.networking.v1.Ingress:
- bff469b96cac1a9d A89: 인그레스(Ingress)는 백엔드에 정의된 엔드포인트에 인바운드 연결이 도달하도록 허용하는 규칙의 모음이다.
  8bdf07a19b5203be 5d5f3a1425fbb13d A1A85AAA31: 인그레스는 외부에서 접근 가능한 URL을 서비스에 부여하고, 트래픽을 로드 밸런싱하고, SSL을 종료하고, 이름 기반 가상 호스팅을 제공하는 등의 용도로 구성할 수 있다.
io.k8s.api.networking.v1.Ingress/spec:
- 16193a5efab16aee 26A6: 인그레스의 의도한 상태이다.
  faad4e514e4161c8 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.Ingress/status:
- 7cbecd986fc10788 28A6: 인그레스의 현재 상태이다.
  2898cef19b9c5b3f 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressBackend:
- 86cec66cce1b27ef A6A50: 특정 서비스와 포트의 모든 엔드포인트를 나타낸다.
io.k8s.api.networking.v1.IngressBackend/resource:
- 2e890c899cd385cf 12A5A11A36A12: 인그레스 오브젝트의 네임스페이스에 있는 다른 쿠버네티스 리소스를 가리키는 ObjectRef이다.
  fae510bc1b6d77fe 7e1b594e52668eeb A28A13A21: resource를 지정하면 service.Name과 service.Port를 지정해서는 안 된다.
  505938b0e1f43353 b59de6a3f902e20e A34A6: 이 설정은 "Service"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.IngressBackend/service:
- 6c2dc6990121d3e4 35: 서비스를 백엔드로 참조한다.
  ef99430bbf6c349b dd20cb00feef5ded A34A7: 이 설정은 "Resource"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.IngressClass:
- 70831d2d7420717c A6A27A21A6A3: 인그레스클래스(IngressClass)는 인그레스의 클래스를 나타내며, 인그레스 명세에서 이 클래스를 참조한다.
  79fa1c4e764e7121 9d9d76dc211657f2 A75A6A29: '`ingressclass.kubernetes.io/is-default-class` 어노테이션으로 인그레스클래스를 기본 클래스로 표시할 수 있다.'
  cf47c1d6e8b9c32b cd040152258dc339 A10A6A41A67: 이 어노테이션이 true인 인그레스클래스 리소스가 하나뿐이면, 클래스를 지정하지 않은 새 인그레스 리소스에 이 기본 클래스가 지정된다.
io.k8s.api.networking.v1.IngressClass/spec:
- bfff32d1a37026d3 26A6A4: 인그레스클래스의 의도한 상태이다.
  bdd0b62a68173986 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressClassList:
- 6702f3c18588dbb0 A6A4A18A6A6: 인그레스클래스 목록이다.
io.k8s.api.networking.v1.IngressClassList/items:
- f40953bf38e96ecc 16A6A6: 인그레스클래스 목록이다.
io.k8s.api.networking.v1.IngressClassParametersReference:
- 7e9101aa39407c16 A6A4A9A20AAA6: API 오브젝트를 식별한다.
  7b6f79f36441233f 2c606595db48c309 A54: 클러스터 범위 또는 네임스페이스 범위의 리소스를 지정하는 데 사용할 수 있다.
io.k8s.api.networking.v1.IngressClassParametersReference/namespace:
- d67cedbfdfc819f6 51: 참조 대상 리소스의 네임스페이스이다.
  3e24b009fc7b6b6f bb1dbcf3594f51fe A34A38A6: 이 필드는 scope가 "Namespace"로 설정된 경우 필수이며, scope가 "Cluster"로 설정된 경우에는 설정해서는 안 된다.
io.k8s.api.networking.v1.IngressClassParametersReference/scope:
- 7b3e47457d9ef8c3 62: 참조 대상이 클러스터 범위의 리소스인지 네임스페이스 범위의 리소스인지 나타낸다.
  a486f7187f0cc5b0 10fdce543210a935 A13A15A8: '"Cluster"(기본값) 또는 "Namespace"로 설정할 수 있다.'
io.k8s.api.networking.v1.IngressClassSpec:
- 28c3a5d2dd6cf7ed A6A4A39A6: 인그레스의 클래스 정보를 제공한다.
io.k8s.api.networking.v1.IngressClassSpec/controller:
- e868cbba819ac4c8 65: 이 클래스를 처리해야 하는 컨트롤러의 이름이다.
  f0b9de9b2d4f0c6b 577ac4785d29bcf6 A64: 이 필드를 사용하면 같은 컨트롤러가 제어하는 여러 "변형"을 둘 수 있다.
  582606a16063a29e 87686cdf481d6799 A70: 예를 들어 같은 컨트롤러 구현체에 파라미터를 서로 다르게 지정할 수 있다.
  6d8a414d7c276caf 4c727e702aaa152a A94: '"acme.io/ingress-controller"처럼 도메인 접두사가 붙은 250자 이하의 경로로 지정해야 한다.'
  cf70d4d3f26dd5e9 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.networking.v1.IngressClassSpec/parameters:
- 0df9f46e4207ccc6 83: 컨트롤러의 추가 구성을 담은 사용자 정의 리소스를 가리키는 링크이다.
  5e7eede6a19edf60 6d9a596f1f2f17c6 A57: 컨트롤러에 추가 파라미터가 필요하지 않으면 선택 사항이다.
io.k8s.api.networking.v1.IngressList:
- 18a8a5ec9edf7ee9 A6A18A6: 인그레스 목록이다.
io.k8s.api.networking.v1.IngressList/items:
- 30dd930ba92c90b4 16A6: 인그레스 목록이다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress:
- a41fea7a89a8c07e A6A3A7A52: 로드 밸런서 인그레스 지점의 상태를 나타낸다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/hostname:
- 428abd69ae0d231a 48AAA5: DNS 기반인 로드 밸런서 인그레스 지점에 설정된다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ip:
- a6c0b8e6c16e07f0 42AA5: IP 기반인 로드 밸런서 인그레스 지점에 설정된다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ports:
- 90f26c9e768901be 50A3A7: 이 LoadBalancer가 노출하는 포트의 정보를 제공한다.
io.k8s.api.networking.v1.IngressLoadBalancerStatus:
- 414fa27272228bb5 A6A3A7A39: 로드 밸런서의 상태를 나타낸다.
io.k8s.api.networking.v1.IngressLoadBalancerStatus/ingress:
- 62db29d8d2245337 55: 로드 밸런서의 인그레스 지점을 담은 목록이다.
io.k8s.api.networking.v1.IngressPortStatus:
- 4216f366c4158441 A6A3A46: 서비스 포트의 오류 상태를 나타낸다.
io.k8s.api.networking.v1.IngressPortStatus/port:
- 5caa2e6c386efd65 35: 인그레스 포트의 번호이다.
io.k8s.api.networking.v1.IngressPortStatus/protocol:
- 944d13da1fe08bda 37: 인그레스 포트의 프로토콜이다.
  d695dc4c42bfcfc1 6378751ea98e5815 A20AAAAAAAAAA: 지원되는 값은 "TCP", "UDP", "SCTP"이다.
io.k8s.api.networking.v1.IngressRule:
- f7b6cd8089d8e6bb A6A82: 지정된 호스트 아래의 경로를 관련 백엔드 서비스에 매핑하는 규칙을 나타낸다.
  38b68f0e416ff652 567be246a080e463 A92A6A3A4: 요청이 들어오면 먼저 호스트가 일치하는지 평가한 후, 일치하는 IngressRuleValue에 연결된 백엔드로 라우팅한다.
io.k8s.api.networking.v1.IngressRule/host:
- b8536bae52f13abc 58AAA: RFC 3986에 정의된 네트워크 호스트의 정규화된 도메인 이름이다.
  ca7bf069805b9d11 52c881705d0fb36b A45AAA11AAA: RFC 3986에 정의된 URI의 "host" 부분과 다음과 같은 차이가 있다는 점에 유의한다.
- 2fdf859b43a25d5e AA14: IP는 허용되지 않는다.
  5c48ce543ef4398c 5ec5949318e7d831 A10A6A3A21AA5A14A6: 현재 IngressRuleValue는 상위 인그레스의 Spec에 있는 IP에만 적용할 수 있다.
- 2233564583b6dcb6 A50: 포트가 허용되지 않으므로 `:` 구분자는 인식되지 않는다.
  2382d6628d162180 b322b405a7ae7bab A19A36: 현재 인그레스의 포트는 암묵적으로 http는 :80, https는 :443이다.
- 15e78f0d5bfda52b A28: 이 두 가지는 모두 앞으로 바뀔 수 있다.
  905590f0ee49abe1 358bc5929619f56e A48A6A3A4: 들어오는 요청은 먼저 호스트와 비교한 후 IngressRuleValue와 비교한다.
  458d9890bb0d8a6e e17a939678acd19d A24A41A6A3A4: 호스트를 지정하지 않으면 인그레스는 지정된 IngressRuleValue에 따라 모든 트래픽을 라우팅한다.
- 99e557cd9474ffb8 151: 'host에는 네트워크 호스트의 도메인 이름을 끝의 점 없이 쓴 "precise" 형태(예: "foo.bar.com")나, 도메인 이름 앞에 와일드카드 레이블 하나를 붙인 "wildcard" 형태(예: "*.foo.com")를 사용할 수 있다.'
  5ce93b0c2df47fb1 05fb3c9c54b506e0 A47AAA31: 와일드카드 문자 '*'는 첫 번째 DNS 레이블에 단독으로 써야 하며, 일치하는 레이블은 하나뿐이다.
  8fe0c6053c2cc9fa 3d1fb2264711d8a5 A36A3: '와일드카드 레이블만 단독으로 사용할 수는 없다(예: Host == "*").'
  d75e665159e2aaf5 64e3b889769262f3 A30A25: 요청과 Host 필드의 일치 여부는 다음과 같이 판단한다.
- 27c314d2be7252bb A67A3: host가 precise 형태이면, http 호스트 헤더가 Host와 같을 때 요청이 이 규칙과 일치한다.
- 3e1d97b57fd0abbd A122: host가 와일드카드이면, http 호스트 헤더가 와일드카드 규칙의 접미사(첫 번째 레이블을 제거한 것)와 같을 때 요청이 이 규칙과 일치한다.
io.k8s.api.networking.v1.IngressRule/http:
- 5eaf6fa154711450 7AAAAA6A3A37: http 셀렉터 목록을 담은 HTTP IngressRuleValue이다.
io.k8s.api.networking.v1.IngressServiceBackend:
- 849e620e74b23ec3 A6A6A17A9A9A6: 쿠버네티스 서비스를 백엔드로 참조한다.
io.k8s.api.networking.v1.IngressServiceBackend/name:
- 0814745b8c5bfc61 26: 참조할 서비스이다.
  1b33328cd1400ed3 d3c73ce3e345d1f4 A41A12: 서비스는 인그레스 오브젝트와 같은 네임스페이스에 있어야 한다.
io.k8s.api.networking.v1.IngressServiceBackend/port:
- e7802be62ab21931 26: 참조 대상 서비스의 포트이다.
  a85304e7cd4be264 e690f8ffd38a977a A34A6A6A6: IngressServiceBackend에는 포트 이름 또는 포트 번호가 필수이다.
io.k8s.api.networking.v1.IngressSpec:
- eaaef863a191289f A6A15A26: 사용자가 만들고자 하는 인그레스를 나타낸다.
io.k8s.api.networking.v1.IngressSpec/defaultBackend:
- 7957ea2cac98557a 7A62: 어떤 규칙과도 일치하지 않는 요청을 처리해야 하는 백엔드이다.
  b46def75fd036f18 70fefa4fd5b35930 A1A19A6A21: Rules를 지정하지 않으면 DefaultBackend를 지정해야 한다.
  7c4db355e5b4918b f720dd6badf3cb64 A1A6A75A16: DefaultBackend를 설정하지 않으면 어떤 규칙과도 일치하지 않는 요청을 어떻게 처리할지는 인그레스 컨트롤러가 정한다.
io.k8s.api.networking.v1.IngressSpec/ingressClassName:
- c1ba36294d5d2980 7A4A16A6A19: 클러스터 리소스인 인그레스클래스의 이름이다.
  b93c91bef3d95e1d e26e65707004eb10 A79A47A6A4A14: 인그레스 컨트롤러 구현체는 이 필드로 이어지는 간접 연결(컨트롤러 -> 인그레스클래스 -> 인그레스 리소스)을 따라 자신이 이 인그레스 리소스를 처리해야 하는지 파악한다.
  0dbaa15fcb3b36a3 05fc40a486da6e01 A107A46A19A15: '`kubernetes.io/ingress.class` 어노테이션(단순한 상수 이름)은 공식적으로 정의된 적이 없지만, 여러 인그레스 컨트롤러가 컨트롤러와 인그레스 리소스를 직접 바인딩하는 용도로 널리 지원해 왔다.'
  63c281dc95d2329b 0d15e76e8a3d43fb A11A40: 새로 생성하는 인그레스 리소스에는 이 필드를 우선 사용하는 것이 좋다.
  511c2f45eb50e346 22612193bad4e761 A140: 이 어노테이션은 공식적으로 사용 중단되었지만, 지정되어 있으면 인그레스 컨트롤러는 하위 호환성을 위해 계속 따라야 한다.
io.k8s.api.networking.v1.IngressSpec/rules:
- 3f9a530ac487df74 41A6: 인그레스를 구성하는 데 사용되는 호스트 규칙 목록이다.
  348bc5ce1d1fc028 a28c7caca778b6ed A62: 지정하지 않거나 일치하는 규칙이 없으면 모든 트래픽이 기본 백엔드로 전송된다.
io.k8s.api.networking.v1.IngressSpec/tls:
- 8cf9ae0e65ef4f37 16AAA13: TLS 구성이다.
  436b22242fc49f37 2d2482f296f5189d A11A25AAA4: 현재 인그레스는 TLS 포트로 443 하나만 지원한다.
  b6279d5a53fdd4ff 3f2ab12da30827bb A122AAAAAA59AAA: 인그레스를 처리하는 인그레스 컨트롤러가 SNI를 지원하는 경우, 이 목록의 여러 항목에 서로 다른 호스트를 지정하면 각 호스트는 SNI TLS 익스텐션으로 지정된 호스트네임에 따라 같은 포트에서 다중화된다.
io.k8s.api.networking.v1.IngressStatus:
- c62be803513f172e A6A33A6: 인그레스의 현재 상태를 나타낸다.
io.k8s.api.networking.v1.IngressStatus/loadBalancer:
- 86ecd3ddf769f123 4A48: 로드 밸런서의 현재 상태를 담는다.
io.k8s.api.networking.v1.IngressTLS:
- d200fd6ee4aa9a6c A6AAA57: 인그레스의 전송 계층 보안 설정을 나타낸다.
io.k8s.api.networking.v1.IngressTLS/hosts:
- 3944c4bb4dbe5cfd 32AAA11: TLS 인증서에 포함된 호스트 목록이다.
  5c62e93cec07d80d 9d8c177e10fc0039 A47A5: 이 목록의 값은 tlsSecret에 사용된 이름과 일치해야 한다.
  e4913e6c2e39d77f 5a119e37c54b52a9 A73A23: 지정하지 않으면 기본값은 이 인그레스를 처리하는 로드 밸런서 컨트롤러의 와일드카드 호스트 설정이다.
io.k8s.api.networking.v1.IngressTLS/secretName:
- 4518bd8ff81b0293 6A38AAA13: 포트 443에서 TLS 트래픽을 종료하는 데 사용되는 시크릿의 이름이다.
  dbf1d24f4888c12d 1aed5dc95e4ffecc A25AAA14AAA13: SNI 호스트네임만으로 TLS 라우팅을 할 수 있도록 이 필드는 선택 사항으로 두었다.
  321f3777c8a22b63 f5e1bd116fc12046 A4AAA31A22A6A6AAA37A25: 리스너의 SNI 호스트가 IngressRule이 사용하는 "Host" 헤더 필드와 충돌하면, TLS 종료에는 SNI 호스트가 사용되고 라우팅에는 "Host" 헤더의 값이 사용된다.
io.k8s.api.networking.v1.NetworkPolicy:
- 01f114ca844dc33a A6A50A3: 네트워크폴리시(NetworkPolicy)는 파드 집합에 허용할 네트워크 트래픽을 정의한다.
io.k8s.api.networking.v1.NetworkPolicy/spec:
- 72679b60bcde929f 57A6A5: 이 네트워크폴리시의 의도한 동작을 정의한 명세이다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule:
- baf1242dc48d4bb5 A6A5A5A67A6A5A7A7: NetworkPolicySpec의 podSelector와 일치하는 파드에서 송신을 허용할 특정 트래픽 집합을 나타낸다.
  3719c146ba0c0324 3d92cff16071d3a4 A32: 트래픽은 ports와 to에 모두 일치해야 한다.
  f1595e995a3320fb 3d9454f30b69f8ea A20: 1.8에서는 베타 타입이다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/ports:
- 947bde09b5343645 48: 송신 트래픽의 목적지 포트 목록이다.
  5daeb29e54ad0435 53d9e68506be7bbf A40AA: 이 목록의 각 항목은 논리 OR로 결합된다.
  53ab560d9f6675d2 a5c51dd6b745cdfa A75: 이 필드가 비어 있거나 없으면 이 규칙은 모든 포트와 일치한다(포트에 따라 트래픽을 제한하지 않는다).
  26adf01b912377d4 3a8f2aae6e25a611 A115: 이 필드에 항목이 하나 이상 있으면 이 규칙은 목록의 포트 중 하나 이상과 일치하는 트래픽만 허용한다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/to:
- a780230484ab870e 66: 이 규칙이 적용되는 파드가 보내는 트래픽의 목적지 목록이다.
  413bc32c07b71fa7 e67aa17b06cd409b A38AA9: 이 목록의 항목은 논리 OR로 결합된다.
  1bb93041ecaa5373 98a5d301dd5ba456 A89: 이 필드가 비어 있거나 없으면 이 규칙은 모든 목적지와 일치한다(목적지에 따라 트래픽을 제한하지 않는다).
  f83699a6de5eb04e 158dcf656bbcd4a1 A113: 이 필드에 항목이 하나 이상 있으면 이 규칙은 to 목록의 항목 중 하나 이상과 일치하는 트래픽만 허용한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule:
- 31a61472822c7d3d A6A5A6A67A6A5A7A7: NetworkPolicySpec의 podSelector와 일치하는 파드에서 수신을 허용할 특정 트래픽 집합을 나타낸다.
  e480a64589294c38 98e879fb9fa77613 A34: 트래픽은 ports와 from에 모두 일치해야 한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/from:
- 7173d4f78d06b72d 71: 이 규칙이 적용되는 파드에 접근하도록 허용할 출발지 목록이다.
  93ac385209810ec8 e67aa17b06cd409b A38AA9: 이 목록의 항목은 논리 OR로 결합된다.
  445dc5dcb2e914bd 2d894ead69c7948f A79: 이 필드가 비어 있거나 없으면 이 규칙은 모든 출발지와 일치한다(출발지에 따라 트래픽을 제한하지 않는다).
  e331a5bab4a70cf4 0a07d043d1862d8b A115: 이 필드에 항목이 하나 이상 있으면 이 규칙은 from 목록의 항목 중 하나 이상과 일치하는 트래픽만 허용한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/ports:
- 2ae9308d37474828 74: 이 규칙이 적용되는 파드의 포트 중 접근을 허용해야 하는 포트 목록이다.
  f031b8aacff3ea5c 53d9e68506be7bbf A40AA: 이 목록의 각 항목은 논리 OR로 결합된다.
  18b708a47f0f635e a5c51dd6b745cdfa A75: 이 필드가 비어 있거나 없으면 이 규칙은 모든 포트와 일치한다(포트에 따라 트래픽을 제한하지 않는다).
  358660ae6c14ff62 3a8f2aae6e25a611 A115: 이 필드에 항목이 하나 이상 있으면 이 규칙은 목록의 포트 중 하나 이상과 일치하는 트래픽만 허용한다.
io.k8s.api.networking.v1.NetworkPolicyPeer:
- 3fac1c30dbcb243d A6A5A37: 트래픽을 보내거나 받도록 허용할 피어를 나타낸다.
  2d4e43fdcfe68fc8 731167c208b78c0a A40: 특정한 필드 조합만 허용된다.
io.k8s.api.networking.v1.NetworkPolicyPeer/ipBlock:
- 9b16e1c9224c36b8 2A30AAA4: 특정 IPBlock에 적용할 정책을 정의한다.
  563e4ab43d6bb5cc 3664aa34f19fec25 A47: 이 필드를 설정하면 나머지 두 필드는 설정할 수 없다.
io.k8s.api.networking.v1.NetworkPolicyPeer/namespaceSelector:
- 879b55aa2a71f8bc 9A48: 클러스터 범위의 레이블을 사용하여 네임스페이스를 선택한다.
  35ecc4fecba997aa 560fa9c2f6b27b47 A84: 이 필드는 표준 레이블 셀렉터의 동작 방식을 따르며, 빈 값으로 지정하면 모든 네임스페이스를 선택한다.
- e76765bf631339e3 A4A23A6A5A36A41A7: podSelector도 설정되어 있으면 NetworkPolicyPeer는 두 조건을 함께 적용하여, namespaceSelector가 선택한 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
  ed694dee5fe97455 73d277bf12a5c4b4 A58A7: 그렇지 않으면 namespaceSelector가 선택한 네임스페이스의 모든 파드를 선택한다.
io.k8s.api.networking.v1.NetworkPolicyPeer/podSelector:
- a8855761cda04f95 3A39: 파드를 선택하는 레이블 셀렉터이다.
  80724e5dea71cb1f 21f5a49c2f445792 A78: 이 필드는 표준 레이블 셀렉터의 동작 방식을 따르며, 빈 값으로 지정하면 모든 파드를 선택한다.
- 74c20e63b131137f A10A23A6A5A36A12A19A8A7: namespaceSelector도 설정되어 있으면 NetworkPolicyPeer는 두 조건을 함께 적용하여, NamespaceSelector가 선택한 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
  de130cc2f5cdad27 20ac0d0a8130fb09 A35A31: 그렇지 않으면 정책이 속한 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
io.k8s.api.networking.v1.NetworkPolicyPort:
- 94128bded49866df A6A5A33: 트래픽을 허용할 포트를 나타낸다.
io.k8s.api.networking.v1.NetworkPolicyPort/endPort:
- ace7a0b79a1d6f88 3A44A43: 설정하면 port부터 endPort까지(양 끝 포함)가 정책에서 허용할 포트 범위가 된다.
  b50abbcb2ba965db 0c32978b1a88b1f1 A92: port 필드를 정의하지 않았거나 포트 이름(문자열)으로 정의했으면 이 필드를 정의할 수 없다.
  af18127204a24943 23400ef459514ca8 A5A31: endPort는 port 이상이어야 한다.
io.k8s.api.networking.v1.NetworkPolicyPort/port:
- f1ba09ce1beb60ba 39: 지정한 프로토콜의 포트이다.
  268dc1c18f400ca8 036ab9c7cd743c93 A41: 파드의 포트 번호나 포트 이름을 사용할 수 있다.
  58c1fffe5ac0d7e4 61bb2afa20728db4 A56: 이 필드를 지정하지 않으면 모든 포트 이름 및 번호와 일치한다.
  5e5e9380080ed80e ea4ad01ea2ae0143 A41AAA17: 이 필드가 있으면 지정된 프로토콜과 포트 둘 다에 해당하는 트래픽만 일치한다.
io.k8s.api.networking.v1.NetworkPolicyPort/protocol:
- f0498859ed8c346b 29AAAAAA2AAAA21: 트래픽이 사용해야 하는 프로토콜(TCP, UDP 또는 SCTP)이다.
  ade46cb0704bff38 a6fbb6bfb303d273 A32AAA: 지정하지 않으면 이 필드의 기본값은 TCP이다.
io.k8s.api.networking.v1.NetworkPolicySpec:
- 77281899c35fd0fa A6A5A30A6A5: 네트워크폴리시의 명세이다.
io.k8s.api.networking.v1.NetworkPolicySpec/egress:
- 4acb67dd0ae04250 54: 선택된 파드에 적용할 송신 규칙 목록이다.
  253c373939d21b3e 6f355537e3bf96af A35A6A63AA53A6A20A20: 파드를 선택하는 네트워크폴리시가 없고 클러스터 정책에서도 허용하는 경우, 또는 podSelector로 그 파드를 선택하는 모든 네트워크폴리시 오브젝트를 통틀어 트래픽과 일치하는 송신 규칙이 하나라도 있는 경우에 송신 트래픽이 허용된다.
  d8e37466fedbea65 fd78f72c796fe74a A25A6A92: 이 필드가 비어 있으면 이 네트워크폴리시는 모든 송신 트래픽을 제한한다(선택한 파드를 기본적으로 격리하는 역할만 한다).
  8ea46c2605b31114 2954552fabc4a5e6 A21: 1.8에서는 베타 필드이다.
io.k8s.api.networking.v1.NetworkPolicySpec/ingress:
- f82fd805ca495348 56: 선택된 파드에 적용할 수신 규칙 목록이다.
  851dd109aee2d845 129c1629f53a9786 A33A6A63AA36AA54A6A20A20: 파드를 선택하는 네트워크폴리시가 없고 클러스터 정책에서도 허용하는 경우, 출발지가 파드의 로컬 노드인 경우, 또는 podSelector로 그 파드를 선택하는 모든 네트워크폴리시 오브젝트를 통틀어 트래픽과 일치하는 수신 규칙이 하나라도 있는 경우에 파드로 들어오는 트래픽이 허용된다.
  ae5c7a7328271bca 35b65e897e3fd455 A25A6A90: 이 필드가 비어 있으면 이 네트워크폴리시는 어떤 트래픽도 허용하지 않는다(선택한 파드를 기본적으로 격리하는 역할만 한다).
io.k8s.api.networking.v1.NetworkPolicySpec/podSelector:
- bd61680beaa7cdea 3A32A6A18: 이 네트워크폴리시 오브젝트를 적용할 파드를 선택한다.
  88243fa226fa8698 53cf8d80ebe5e9f8 A51: 규칙 배열은 이 필드로 선택한 모든 파드에 적용된다.
  cc53fc35f9868c17 14b3cf16a92afe86 A49: 빈 셀렉터는 정책의 네임스페이스에 있는 모든 파드와 일치한다.
  4536b76f28d3bd6f b85d6589af993f35 A47: 여러 네트워크폴리시가 같은 파드 집합을 선택할 수 있다.
  ca6ee3745a0d03e9 b01c83640ad2bb97 A52: 이 경우 각 정책의 수신 규칙이 누적되어 적용된다.
  b1e0834489e0a641 1714f0cded0b1f62 A18: 이 필드는 선택 사항이다.
  c90e4a823d8aa725 acb5753a54c7ae13 A44: 지정하지 않으면 기본값은 빈 셀렉터이다.
- bd61680beaa7cdea 3A32A6A18: 이 네트워크폴리시 오브젝트를 적용할 파드를 선택한다.
  8c29d9bb396c2196 c548cf62d5b81f5b A58: 수신 규칙 배열은 이 필드로 선택한 모든 파드에 적용된다.
  320934c11940678e b85d6589af993f35 A47: 여러 네트워크폴리시가 같은 파드 집합을 선택할 수 있다.
  dbc4a432806722f8 b01c83640ad2bb97 A52: 이 경우 각 정책의 수신 규칙이 누적되어 적용된다.
  2a6f566c6d5d4a66 242d76f837236566 A10AAA48: 이 필드는 선택 사항이 아니며 표준 레이블 셀렉터의 동작 방식을 따른다.
  efc4fdefe00f0a22 69179550bbccc9ee A9A36: 빈 podSelector는 이 네임스페이스의 모든 파드와 일치한다.
io.k8s.api.networking.v1.NetworkPolicySpec/policyTypes:
- 13457dbfc20c1907 6A29A6A14: 네트워크폴리시가 다루는 규칙 타입 목록이다.
  6676388026e1436b 2dd0d1f86596706d A14A6A7A6A5: 허용 값은 ["Ingress"], ["Egress"], ["Ingress", "Egress"]이다.
  a294224b17fad359 f3f03e4ed351b471 A214: 지정하지 않으면 수신 규칙이나 송신 규칙이 있는지에 따라 기본값이 정해지는데, egress 섹션이 있는 정책은 송신에 영향을 주고 모든 정책은 ingress 섹션이 있든 없든 수신에 영향을 주는 것으로 간주한다.
  813ce0c1104c6bc2 b3d2fee39a25d178 A63A4A5: 송신 전용 정책을 작성하려면 policyTypes에 [ "Egress" ]를 명시해야 한다.
  88cc8cd46d173546 15222f623e5eeeec A85A20A81A6: 마찬가지로 송신을 전혀 허용하지 않는 정책을 작성하려면 policyTypes 값에 "Egress"를 포함해야 한다(이런 정책에는 egress 섹션이 없어서, 지정하지 않으면 기본값이 [ "Ingress" ]가 되기 때문이다).
  dd45252a7e48a723 2954552fabc4a5e6 A21: 1.8에서는 베타 필드이다.
io.k8s.api.networking.v1.ParentReference:
- 2047f182617e6faf A5A42: 상위 오브젝트 참조를 나타낸다.
io.k8s.api.networking.v1.ParentReference/group:
- 45b3a1402303610f A40: 참조 대상 오브젝트의 그룹이다.
io.k8s.api.networking.v1.ParentReference/name:
- 5dfce5568a2255a9 A38: 참조 대상 오브젝트의 이름이다.
io.k8s.api.networking.v1.ParentReference/namespace:
- c95bba6ffd9bf851 A48: 참조 대상 오브젝트의 네임스페이스이다.
io.k8s.api.networking.v1.ParentReference/resource:
- 88bfb2ee3784ee39 A46: 참조 대상 오브젝트의 리소스이다.
io.k8s.api.networking.v1.ServiceBackendPort:
- 7a16193f8e3b9ace A6A6A34: 참조 대상 서비스 포트이다.
io.k8s.api.networking.v1.ServiceBackendPort/name:
- 8ab993a84f937eb2 27A6: 서비스에 있는 포트의 이름이다.
  349538cb2b1ea618 8653067d678a214f A34A5: 이 설정은 "Number"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.ServiceBackendPort/number:
- 2b301b90574c62bb 37A6: '서비스의 포트 번호(예: 80)이다.'
  89f5fe566916ea66 ba723ad94426f04e A34A3: 이 설정은 "Name"과 함께 사용할 수 없다.
io.k8s.api.networking.v1.ServiceCIDR:
- 2a564e70e11dc7fc A6AAAA15AA14AAAA12: '서비스CIDR(ServiceCIDR)는 CIDR 형식(예: 192.168.0.0/24 또는 2001:db2::/64)으로 IP 주소의 범위를 정의한다.'
  ae1ef556804db796 31d5a4b6690b581b A24A6AA3A13: 이 범위는 서비스 오브젝트에 ClusterIP를 할당하는 데 사용된다.
io.k8s.api.networking.v1.ServiceCIDR/spec:
- 0929ef8f5997c533 26A6AAAA: 서비스CIDR의 의도한 상태이다.
  d9cf909ba469cf20 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDR/status:
- a2ba50f02402b4f7 36A6AAAA: 서비스CIDR의 현재 상태를 나타낸다.
  af820b5c407181b1 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDRList:
- ef807424e22e7c3d A6AAAAA18A6AAAA7: 서비스CIDR 목록이다.
io.k8s.api.networking.v1.ServiceCIDRList/items:
- d40253d1ce142dbb 16A6AAAA1: 서비스CIDR 목록이다.
io.k8s.api.networking.v1.ServiceCIDRSpec:
- 3196b9599b8655bc A6AAAAA12AAAA31A6AA4A7: 사용자가 서비스의 ClusterIP 할당에 쓰려는 CIDR를 정의한다.
io.k8s.api.networking.v1.ServiceCIDRSpec/cidrs:
- ed3158b6543af869 AAAA11AA8AAAA45AA1: '서비스 클러스터 IP를 할당하는 데 사용할 IP 블록을 CIDR 표기법(예: "192.168.0.0/24" 또는 "2001:db8::/64")으로 정의한다.'
  2b0bc3e3d52266b8 2cd915563c9ddead A7AAAA19AA6: CIDR는 IP 패밀리마다 하나씩, 최대 두 개까지 허용된다.
  12e430fd5c1b641f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.networking.v1.ServiceCIDRStatus:
- e220a28fee8bbda2 A6AAAAA34A6AAAA: 서비스CIDR의 현재 상태를 나타낸다.
io.k8s.api.networking.v1.ServiceCIDRStatus/conditions:
- db2a2aca2702e514 29A33A6AAAA: 서비스CIDR의 상태를 나타내는 metav1.Condition의 배열을 담는다.
  16595355c9656784 a47ad9a0feac78b2 A18: 현재 서비스 상태이다.
