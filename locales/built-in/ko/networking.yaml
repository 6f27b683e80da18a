# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.networking.v1.HTTPIngressPath:
- 9887554991006e67: HTTPIngressPath는 경로를 백엔드와 연관시킨다.
  b9c5f4a47d01f84e: 경로와 일치하는 URL로 들어오는 요청은 백엔드로 전달된다.
io.k8s.api.networking.v1.HTTPIngressPath/backend:
- a2d713b87c52e5e0: backend는 트래픽이 전달될, 참조되는 서비스 엔드포인트를 정의한다.
io.k8s.api.networking.v1.HTTPIngressPath/path:
- 4c2c63e4b789a796: path는 들어오는 요청의 경로와 일치하는지 비교된다.
  d507b581545812a8: 현재는 RFC 3986에 정의된 URL의 통상적인 "path" 부분에 허용되지 않는 문자를 포함할 수 있다.
  8e3dd64e0d362869: 경로는 '/'로 시작해야 하며, 값이 "Exact" 또는 "Prefix"인 PathType을 사용할 때는 경로가 있어야 한다.
io.k8s.api.networking.v1.HTTPIngressPath/pathType:
- 4cc87749dcaf5296: pathType은 경로 일치를 해석하는 방법을 결정한다.
  efbffe363bcaec8e: 'PathType은 다음 값 중 하나일 수 있다:'
- b20c27892815d758: 'Exact: URL 경로와 정확히 일치하는지 판단한다.'
- 50d00c5964a6b944: 'Prefix: ''/''로 나눈 URL 경로 접두사를 기준으로 일치 여부를 판단한다.'
  6c3ba9cde50a05e6: 일치 여부는 경로 요소별로 판단한다.
  b17ef570e5e9a05b: 경로 요소는 경로를 '/' 구분자로 나눈 레이블의 목록을 가리킨다.
  185b2c396f8dcea4: 모든 p가 요청 경로의 p에 대한 요소별 접두사이면 요청은 경로 p와 일치한다.
  fcc7f0c1547fe4da: '경로의 마지막 요소가 요청 경로의 마지막 요소의 부분 문자열이면 일치하지 않는다는 점에 유의한다(예: /foo/bar는 /foo/bar/baz와 일치하지만 /foo/barbaz와는 일치하지 않는다).'
- c006ee423c58b95e: 'ImplementationSpecific: 경로 일치의 해석은 IngressClass에 달려 있다.'
  bbfa171ea8fe9f4a: 구현체는 이를 별도의 PathType으로 취급하거나 Prefix 또는 Exact 경로 유형과 동일하게 취급할 수 있다.
- f7551e05e2da569e: 구현체는 모든 경로 유형을 지원해야 한다.
- 15e95912203c37c3: 대소문자를 구분하여 URL 경로와 정확히 일치하는지 판단한다.
- 71556436b37995e4: 일치 여부의 판단은 IngressClass에 달려 있다.
  7baf2ef2f19c143a: 구현체는 이를 별도의 PathType으로 취급하거나 Prefix 또는 Exact 경로 유형과 동일하게 취급할 수 있다.
- 7160e9740dced6f7: '''/''로 나눈 URL 경로 접두사를 기준으로 일치 여부를 판단한다.'
  92e995be3ec53cdf: 일치 여부는 대소문자를 구분하며 경로 요소별로 판단한다.
  d12fd79c8bf88b9f: 경로 요소는 경로를 '/' 구분자로 나눈 레이블의 목록을 가리킨다.
  f2f18a78451d5b75: 모든 p가 요청 경로의 p에 대한 요소별 접두사이면 요청은 경로 p와 일치한다.
  f466627ea37c8413: '경로의 마지막 요소가 요청 경로의 마지막 요소의 부분 문자열이면 일치하지 않는다는 점에 유의한다(예: /foo/bar는 /foo/bar/baz와 일치하지만 /foo/barbaz와는 일치하지 않는다).'
  5176d3432078152a: 인그레스 명세에 일치하는 경로가 여러 개 있으면 일치하는 가장 긴 경로에 우선순위가 주어진다.
  e6b189dcf2f9065c: '예: - /foo/bar는 /foo/barbaz에 대한 요청과 일치하지 않는다 - /foo/bar는 /foo/bar 및 /foo/bar/baz에 대한 요청과 일치한다 - /foo 및 /foo/ 경로는 둘 다 /foo 및 /foo/ 경로에 대한 요청과 일치한다.'
  32ae9b3ad4f6aa0d: 두 경로가 모두 인그레스 명세에 있으면 일치하는 가장 긴 경로(/foo/)에 우선순위가 주어진다.
io.k8s.api.networking.v1.HTTPIngressRuleValue:
- a6a96d3725fc8cfe: HTTPIngressRuleValue는 백엔드를 가리키는 http 셀렉터의 목록이다. URL의 각 부분이 RFC 3986에 대응하는 http://<host>/<path>?<searchpart> -> backend 예에서, 이 리소스는 마지막 '/' 뒤부터 첫 번째 '?' 또는 '#' 앞까지의 모든 부분과 일치하는지 판단하는 데 사용된다.
io.k8s.api.networking.v1.HTTPIngressRuleValue/paths:
- 3daaa41f69161584: paths는 요청을 백엔드에 매핑하는 경로의 컬렉션이다.
io.k8s.api.networking.v1.IPAddress:
- 8cc9764a23d8bd71: IPAddress는 단일 IP 패밀리의 단일 IP를 나타낸다.
  dd26b4f52d36c22a: 이 오브젝트는 IP 주소를 다루는 API가 사용하도록 설계되었다.
  7dab12af8f240988: 이 오브젝트는 서비스 코어 API가 IP 주소를 할당하는 데 사용한다.
  1289df319b952e78: IP 주소는 여러 형식으로 표현할 수 있으므로, IP의 고유성을 보장하기 위해 오브젝트의 이름은 표준 형식의 IP 주소로 하며, IPv4는 앞자리의 0을 생략하고 점으로 구분한 10진수 네 개, IPv6은 RFC 5952에 정의된 표현을 사용한다.
  3dc1e0b666ce6065: '유효한 예: 192.168.1.5 또는 2001:db8::1 또는 2001:db8:aaaa:bbbb:cccc:dddd:eeee:1 유효하지 않은 예: 10.01.2.3 또는 2001:db8:0:0:0::1'
io.k8s.api.networking.v1.IPAddress/spec:
- d3c7d57c5ec7b380: spec은 IPAddress의 의도한 상태이다.
  2b0cc6f04af1344e: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IPAddressList:
- decab9e4103aed30: IPAddressList는 IPAddress 오브젝트의 목록을 담는다.
io.k8s.api.networking.v1.IPAddressList/items:
- ee389ebc7d1d9af9: items는 IPAddress 오브젝트의 목록이다.
io.k8s.api.networking.v1.IPAddressSpec:
- cd9c8dfd6bc72962: IPAddressSpec은 IP 주소의 속성을 기술한다.
io.k8s.api.networking.v1.IPAddressSpec/parentRef:
- 2445c26c3e0c8e42: ParentRef는 IPAddress가 연결된 리소스를 참조한다.
  1c81a91e33985fe7: IPAddress는 상위 오브젝트를 참조해야 한다.
io.k8s.api.networking.v1.IPBlock:
- 936690eaa4538cb4: 'IPBlock은 NetworkPolicySpec의 podSelector와 일치하는 파드에 허용되는 특정 CIDR(예: "192.168.1.0/24","2001:db8::/64")를 기술한다. except 항목은 이 규칙에 포함되지 않아야 하는 CIDR를 기술한다.'
io.k8s.api.networking.v1.IPBlock/cidr:
- 730f43cd2a523567: cidr는 IPBlock을 나타내는 문자열이다. 유효한 예는 "192.168.1.0/24" 또는 "2001:db8::/64"이다.
io.k8s.api.networking.v1.IPBlock/except:
- 5c51d4fb30d87f37: except는 IPBlock에 포함되지 않아야 하는 CIDR의 슬라이스이다. 유효한 예는 "192.168.1.0/24" 또는 "2001:db8::/64"이다. Except 값은 cidr 범위를 벗어나면 거부된다.
io.k8s.api.networking.v1.Ingress:
- 702083821fcb4c3e: Ingress는 인바운드 연결이 백엔드가 정의한 엔드포인트에 도달하도록 허용하는 규칙의 컬렉션이다.
  bfb584f94b7f40fd: 인그레스는 외부에서 접근 가능한 URL을 서비스에 부여하고, 트래픽을 로드 밸런싱하고, SSL을 종료하고, 이름 기반 가상 호스팅을 제공하는 등의 용도로 구성할 수 있다.
io.k8s.api.networking.v1.Ingress/spec:
- 99d31264d9c7c263: spec은 인그레스의 의도한 상태이다.
  e90ef86415e9b74f: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.Ingress/status:
- a45d9fd0450c6671: status는 인그레스의 현재 상태이다.
  fbcf51faf0d31c7f: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressBackend:
- 2c4a9677df9fda63: IngressBackend는 주어진 서비스와 포트의 모든 엔드포인트를 기술한다.
io.k8s.api.networking.v1.IngressBackend/resource:
- 90bc8b6b6b7f7ba8: resource는 인그레스 오브젝트의 네임스페이스에 있는 다른 쿠버네티스 리소스에 대한 ObjectRef이다.
  ea68967c3ef638a9: resource를 지정하면 service.Name과 service.Port를 지정해서는 안 된다.
  b08c0b725250443c: 이 설정은 "Service"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.IngressBackend/service:
- 6c2dc6990121d3e4: service는 서비스를 백엔드로 참조한다.
  528278d181de07ee: 이 설정은 "Resource"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.IngressClass:
- bf90aaed42dbf43e: IngressClass는 인그레스 명세가 참조하는 인그레스의 클래스를 나타낸다.
  be86cb85cb54277f: '`ingressclass.kubernetes.io/is-default-class` 어노테이션을 사용하여 어떤 IngressClass를 기본으로 간주해야 함을 나타낼 수 있다.'
  d9b7ff18f2a45164: 단 하나의 IngressClass 리소스에 이 어노테이션이 true로 설정되어 있으면, 클래스를 지정하지 않은 새 인그레스 리소스에는 이 기본 클래스가 할당된다.
io.k8s.api.networking.v1.IngressClass/spec:
- 3bc3946aa36205d5: spec은 IngressClass의 의도한 상태이다.
  5365d72988b683d2: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressClassList:
- d14150371e06ca2b: IngressClassList는 IngressClass 오브젝트의 컬렉션이다.
io.k8s.api.networking.v1.IngressClassList/items:
- ec4025017128a41f: items는 IngressClass 오브젝트의 목록이다.
io.k8s.api.networking.v1.IngressClassParametersReference:
- f21e6b036fbfadaf: IngressClassParametersReference는 API 오브젝트를 식별한다.
  862438fdb4938606: 클러스터 범위 또는 네임스페이스 범위의 리소스를 지정하는 데 사용할 수 있다.
io.k8s.api.networking.v1.IngressClassParametersReference/apiGroup:
- d0e142e4c04bb93a: apiGroup은 참조되는 리소스의 그룹이다.
  c18799ca8daf045d: APIGroup을 지정하지 않으면 지정된 Kind는 코어 API 그룹에 있어야 한다.
  e505e2e151157888: 그 밖의 모든 서드파티 타입에는 APIGroup이 필수이다.
io.k8s.api.networking.v1.IngressClassParametersReference/kind:
- 5d1ee27aca32028e: kind는 참조되는 리소스의 타입이다.
io.k8s.api.networking.v1.IngressClassParametersReference/name:
- e02d8320284438cc: name은 참조되는 리소스의 이름이다.
io.k8s.api.networking.v1.IngressClassParametersReference/namespace:
- d67cedbfdfc819f6: namespace는 참조되는 리소스의 네임스페이스이다.
  ca9902368a7e0dd5: 이 필드는 scope가 "Namespace"로 설정된 경우 필수이며, scope가 "Cluster"로 설정된 경우에는 설정하지 않아야 한다.
io.k8s.api.networking.v1.IngressClassParametersReference/scope:
- 7b3e47457d9ef8c3: scope는 참조 대상이 클러스터 범위의 리소스인지 네임스페이스 범위의 리소스인지 나타낸다.
  31d41a042f94aac4: '"Cluster"(기본값) 또는 "Namespace"로 설정할 수 있다.'
io.k8s.api.networking.v1.IngressClassSpec:
- 6908b85e102940cb: IngressClassSpec은 인그레스의 클래스에 대한 정보를 제공한다.
io.k8s.api.networking.v1.IngressClassSpec/controller:
- e868cbba819ac4c8: controller는 이 클래스를 처리해야 하는 컨트롤러의 이름을 가리킨다.
  c56b58bbdd3bf312: 이를 통해 같은 컨트롤러가 제어하는 여러 "변종"을 둘 수 있다.
  fb69b71097b90487: 예를 들어 같은 구현 컨트롤러에 서로 다른 파라미터를 둘 수 있다.
  138e94dbf8584da1: '"acme.io/ingress-controller"처럼 도메인 접두사가 붙은 250자 이하의 경로로 지정해야 한다.'
  fe7909bda63b590b: 이 필드는 변경할 수 없다.
io.k8s.api.networking.v1.IngressClassSpec/parameters:
- 0df9f46e4207ccc6: parameters는 컨트롤러의 추가 구성을 담은 커스텀 리소스에 대한 링크이다.
  6774e3b0017e25e6: 컨트롤러에 추가 파라미터가 필요하지 않으면 선택 사항이다.
io.k8s.api.networking.v1.IngressList:
- 18266ec369a71a60: IngressList는 인그레스의 컬렉션이다.
io.k8s.api.networking.v1.IngressList/items:
- 08ac989f2389874e: items는 인그레스의 목록이다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress:
- 181632de536f87f1: IngressLoadBalancerIngress는 로드 밸런서 인그레스 지점의 상태를 나타낸다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/hostname:
- e085a97fd320bb58: hostname은 DNS 기반인 로드 밸런서 인그레스 지점에 설정된다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ip:
- b9536fcd05ddcfad: ip는 IP 기반인 로드 밸런서 인그레스 지점에 설정된다.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ports:
- 5a8f2d1167f177b3: ports는 이 LoadBalancer가 노출하는 포트에 대한 정보를 제공한다.
io.k8s.api.networking.v1.IngressLoadBalancerStatus:
- 8a604c5c2d6322ac: IngressLoadBalancerStatus는 로드 밸런서의 상태를 나타낸다.
io.k8s.api.networking.v1.IngressLoadBalancerStatus/ingress:
- 62db29d8d2245337: ingress는 로드 밸런서의 인그레스 지점을 담은 목록이다.
io.k8s.api.networking.v1.IngressPortStatus:
- f33e5ea9c512bcf4: IngressPortStatus는 서비스 포트의 오류 상태를 나타낸다.
io.k8s.api.networking.v1.IngressPortStatus/error:
- 1dd75830d268778a: 'error는 서비스 포트의 문제를 기록하기 위한 것이다. 오류의 형식은 다음 규칙을 따라야 한다:'
io.k8s.api.networking.v1.IngressPortStatus/port:
- 5caa2e6c386efd65: port는 인그레스 포트의 포트 번호이다.
io.k8s.api.networking.v1.IngressPortStatus/protocol:
- 944d13da1fe08bda: protocol은 인그레스 포트의 프로토콜이다.
  30308fcf5999a211: 지원되는 값은 "TCP", "UDP", "SCTP"이다.
io.k8s.api.networking.v1.IngressRule:
- b01055cf8710321f: IngressRule은 지정된 호스트 아래의 경로를 관련 백엔드 서비스에 매핑하는 규칙을 나타낸다.
  083aa837459d828b: 들어오는 요청은 먼저 호스트 일치 여부가 평가된 다음, 일치하는 IngressRuleValue와 연관된 백엔드로 라우팅된다.
io.k8s.api.networking.v1.IngressRule/host:
- fdb859e6b2ab33cd: host는 RFC 3986에 정의된 네트워크 호스트의 정규화된 도메인 이름이다.
  c3f57b71df86821e: 'RFC 3986에 정의된 URI의 "host" 부분과 다음과 같은 차이가 있다는 점에 유의한다:'
- 7a377b1381606b87: IP는 허용되지 않는다.
  ca3e48bda2153fa7: 현재 IngressRuleValue는 상위 인그레스의 Spec에 있는 IP에만 적용할 수 있다.
- 3d4128cddfd6be07: 포트가 허용되지 않으므로 `:` 구분자는 인정되지 않는다.
  e7f8311ee04e6411: 현재 인그레스의 포트는 암묵적으로 http는 :80, https는 :443이다.
- 5d9ce06ff37b8bd9: 이 두 가지는 모두 앞으로 바뀔 수 있다.
  79a775c7bd15adfb: 들어오는 요청은 IngressRuleValue와 비교되기 전에 먼저 호스트와 비교된다.
  5992f398197b103a: 호스트를 지정하지 않으면 인그레스는 지정된 IngressRuleValue에 따라 모든 트래픽을 라우팅한다.
- 99e557cd9474ffb8: 'host는 끝에 점이 없는 네트워크 호스트의 도메인 이름인 "precise"(예: "foo.bar.com") 형태이거나, 와일드카드 레이블 하나가 접두사로 붙은 도메인 이름인 "wildcard"(예: "*.foo.com") 형태일 수 있다.'
  45dd9443de697187: 와일드카드 문자 '*'는 첫 번째 DNS 레이블에 단독으로 나와야 하며 레이블 하나와만 일치한다.
  ae1d86e221d657e3: '와일드카드 레이블만 단독으로 사용할 수는 없다(예: Host == "*").'
  18a7fe2f3c1d604d: '요청과 Host 필드의 일치 여부는 다음과 같이 판단된다:'
- 842df84698a639f8: host가 정확한(precise) 이름이면, http 호스트 헤더가 Host와 같을 때 요청이 이 규칙과 일치한다.
- 9d1ff815a984b1df: host가 와일드카드이면, http 호스트 헤더가 와일드카드 규칙의 접미사(첫 번째 레이블을 제거한 것)와 같을 때 요청이 이 규칙과 일치한다.
io.k8s.api.networking.v1.IngressServiceBackend:
- 25ef807fee352435: IngressServiceBackend는 쿠버네티스 서비스를 백엔드로 참조한다.
io.k8s.api.networking.v1.IngressServiceBackend/name:
- 0814745b8c5bfc61: name은 참조되는 서비스이다.
  1b724e256f1f17fd: 서비스는 인그레스 오브젝트와 같은 네임스페이스에 있어야 한다.
io.k8s.api.networking.v1.IngressServiceBackend/port:
- e7802be62ab21931: 참조되는 서비스의 포트이다.
  3a15a68f60bf60ae: IngressServiceBackend에는 포트 이름 또는 포트 번호가 필수이다.
io.k8s.api.networking.v1.IngressSpec:
- f55c778b0af1b4ed: IngressSpec은 사용자가 만들고자 하는 인그레스를 기술한다.
io.k8s.api.networking.v1.IngressSpec/defaultBackend:
- 0fb211c513867975: defaultBackend는 어떤 규칙과도 일치하지 않는 요청을 처리해야 하는 백엔드이다.
  9f34b70abc336ea5: Rules를 지정하지 않으면 DefaultBackend를 지정해야 한다.
  3de1c66b9ca9086e: DefaultBackend를 설정하지 않으면 어떤 규칙과도 일치하지 않는 요청의 처리는 인그레스 컨트롤러에 달려 있다.
io.k8s.api.networking.v1.IngressSpec/ingressClassName:
- 38b66b8f97082ea1: ingressClassName은 IngressClass 클러스터 리소스의 이름이다.
  96fe64df076e5811: 인그레스 컨트롤러 구현은 이 필드를 사용하여, 전이적 연결(컨트롤러 -> IngressClass -> 인그레스 리소스)을 통해 자신이 이 인그레스 리소스를 처리해야 하는지 파악한다.
  553cd163daaae521: '`kubernetes.io/ingress.class` 어노테이션(단순한 상수 이름)은 공식적으로 정의된 적이 없지만, 인그레스 컨트롤러와 인그레스 리소스 사이에 직접 바인딩을 만드는 용도로 인그레스 컨트롤러에서 널리 지원되었다.'
  1dc8255d57e05367: 새로 생성하는 인그레스 리소스는 이 필드를 우선 사용하는 것이 좋다.
  2b46bea7492a5d1a: 다만 이 어노테이션이 공식적으로 사용 중단되었더라도, 하위 호환성을 위해 인그레스 컨트롤러는 어노테이션이 있으면 여전히 이를 따라야 한다.
io.k8s.api.networking.v1.IngressSpec/rules:
- f8fcb8f9c8753c63: rules는 인그레스를 구성하는 데 사용되는 호스트 규칙의 목록이다.
  7fde9b04b28e18d6: 지정하지 않거나 일치하는 규칙이 없으면 모든 트래픽이 기본 백엔드로 전송된다.
io.k8s.api.networking.v1.IngressSpec/tls:
- 668849b221f218d3: tls는 TLS 구성을 나타낸다.
  244a5d4336c0009b: 현재 인그레스는 단일 TLS 포트인 443만 지원한다.
  d051cce2ba5afac0: 이 목록의 여러 항목이 서로 다른 호스트를 지정하면, 인그레스를 처리하는 인그레스 컨트롤러가 SNI를 지원하는 경우 그 호스트는 SNI TLS 확장을 통해 지정된 호스트네임에 따라 같은 포트에서 다중화된다.
io.k8s.api.networking.v1.IngressStatus:
- 34dd074cb58d0ed8: IngressStatus는 인그레스의 현재 상태를 기술한다.
io.k8s.api.networking.v1.IngressStatus/loadBalancer:
- 78b59f59ef983b4e: loadBalancer는 로드 밸런서의 현재 상태를 담는다.
io.k8s.api.networking.v1.IngressTLS:
- b118fc91328ee76d: IngressTLS는 인그레스와 연관된 전송 계층 보안을 기술한다.
io.k8s.api.networking.v1.IngressTLS/hosts:
- 56bb90b97430674d: hosts는 TLS 인증서에 포함된 호스트의 목록이다.
  6a052066bfa2abd7: 이 목록의 값은 tlsSecret에 사용된 이름과 일치해야 한다.
  81c4a7e4b2aa3c9d: 지정하지 않으면 기본값은 이 인그레스를 처리하는 로드 밸런서 컨트롤러의 와일드카드 호스트 설정이다.
io.k8s.api.networking.v1.IngressTLS/secretName:
- d7bb96594377157e: secretName은 포트 443에서 TLS 트래픽을 종료하는 데 사용되는 시크릿의 이름이다.
  2cf10d7f7a2806f7: SNI 호스트네임만으로 TLS 라우팅을 할 수 있도록 이 필드는 선택 사항으로 남겨 두었다.
  2e59ed22088aca85: 리스너의 SNI 호스트가 IngressRule이 사용하는 "Host" 헤더 필드와 충돌하면, 종료에는 SNI 호스트가 사용되고 라우팅에는 "Host" 헤더의 값이 사용된다.
io.k8s.api.networking.v1.NetworkPolicy:
- c6e941cbff22d74d: NetworkPolicy는 파드 집합에 어떤 네트워크 트래픽이 허용되는지 기술한다.
io.k8s.api.networking.v1.NetworkPolicy/spec:
- 95e974e6436b30d9: spec은 이 NetworkPolicy의 의도한 동작에 대한 명세를 나타낸다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule:
- 1b012bb5f3e8691e: NetworkPolicyEgressRule은 NetworkPolicySpec의 podSelector와 일치하는 파드에서 나가도록 허용되는 특정 트래픽 집합을 기술한다.
  737f33f902fa75af: 트래픽은 ports 및 to 모두와 일치해야 한다.
  b72eab22dc2b99d1: 이 타입은 1.8에서 베타 수준이다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/ports:
- 947bde09b5343645: ports는 나가는 트래픽의 목적지 포트 목록이다.
  9db12c7466524dfd: 이 목록의 각 항목은 논리 OR로 결합된다.
  f5fabf232ba37e94: 이 필드가 비어 있거나 없으면 이 규칙은 모든 포트와 일치한다(트래픽이 포트에 따라 제한되지 않는다).
  5afd5ccc047cfdf4: 이 필드가 있고 항목을 적어도 하나 포함하면, 이 규칙은 트래픽이 목록의 포트 중 적어도 하나와 일치하는 경우에만 트래픽을 허용한다.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/to:
- a780230484ab870e: to는 이 규칙에 선택된 파드에서 나가는 트래픽의 목적지 목록이다.
  fd6d7d061002b0f5: 이 목록의 항목은 논리 OR로 결합된다.
  2e27a39e93fe39f4: 이 필드가 비어 있거나 없으면 이 규칙은 모든 목적지와 일치한다(트래픽이 목적지에 따라 제한되지 않는다).
  58d34b4db73195f9: 이 필드가 있고 항목을 적어도 하나 포함하면, 이 규칙은 트래픽이 to 목록의 항목 중 적어도 하나와 일치하는 경우에만 트래픽을 허용한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule:
- 76b634d13152740f: NetworkPolicyIngressRule은 NetworkPolicySpec의 podSelector와 일치하는 파드로 들어오도록 허용되는 특정 트래픽 집합을 기술한다.
  fcdd54e7abc2906e: 트래픽은 ports 및 from 모두와 일치해야 한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/from:
- 7173d4f78d06b72d: from은 이 규칙에 선택된 파드에 접근할 수 있어야 하는 출발지의 목록이다.
  6891ba744db1aaa8: 이 목록의 항목은 논리 OR로 결합된다.
  87d8f2caa52c7f04: 이 필드가 비어 있거나 없으면 이 규칙은 모든 출발지와 일치한다(트래픽이 출발지에 따라 제한되지 않는다).
  9a087879a48c9198: 이 필드가 있고 항목을 적어도 하나 포함하면, 이 규칙은 트래픽이 from 목록의 항목 중 적어도 하나와 일치하는 경우에만 트래픽을 허용한다.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/ports:
- 2ae9308d37474828: ports는 이 규칙에 선택된 파드의 포트 중 접근을 허용해야 하는 포트의 목록이다.
  7f7afeb6a90a3a1e: 이 목록의 각 항목은 논리 OR로 결합된다.
  ac533d951e3edd8a: 이 필드가 비어 있거나 없으면 이 규칙은 모든 포트와 일치한다(트래픽이 포트에 따라 제한되지 않는다).
  5254b955b17128bf: 이 필드가 있고 항목을 적어도 하나 포함하면, 이 규칙은 트래픽이 목록의 포트 중 적어도 하나와 일치하는 경우에만 트래픽을 허용한다.
io.k8s.api.networking.v1.NetworkPolicyPeer:
- 290550c9a94f5290: NetworkPolicyPeer는 트래픽을 보내거나 받도록 허용할 피어를 기술한다.
  63d5b32eb410d0f7: 특정한 필드 조합만 허용된다.
io.k8s.api.networking.v1.NetworkPolicyPeer/ipBlock:
- 4b7b12ed78c82e19: ipBlock은 특정 IPBlock에 대한 정책을 정의한다.
  9c4e6e92648555ec: 이 필드를 설정하면 다른 두 필드는 어느 것도 설정할 수 없다.
io.k8s.api.networking.v1.NetworkPolicyPeer/namespaceSelector:
- ff2ba30dcf3ad408: namespaceSelector는 클러스터 범위의 레이블을 사용하여 네임스페이스를 선택한다.
  91540f6b1dbfb56b: 이 필드는 표준 레이블 셀렉터의 의미 체계를 따르며, 필드가 있지만 비어 있으면 모든 네임스페이스를 선택한다.
- b94051ca23ac56ac: podSelector도 설정되어 있으면 NetworkPolicyPeer 전체는 namespaceSelector가 선택한 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
  974612ad3013906a: 그렇지 않으면 namespaceSelector가 선택한 네임스페이스의 모든 파드를 선택한다.
io.k8s.api.networking.v1.NetworkPolicyPeer/podSelector:
- 7bdb16198cbcc4dc: podSelector는 파드를 선택하는 레이블 셀렉터이다.
  c4426ac8d8e7c9b5: 이 필드는 표준 레이블 셀렉터의 의미 체계를 따르며, 필드가 있지만 비어 있으면 모든 파드를 선택한다.
- 8bc370960afb6429: namespaceSelector도 설정되어 있으면 NetworkPolicyPeer 전체는 NamespaceSelector가 선택한 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
  37ee70dfb55ec08f: 그렇지 않으면 정책 자신의 네임스페이스에서 podSelector와 일치하는 파드를 선택한다.
io.k8s.api.networking.v1.NetworkPolicyPort:
- e1a85f1efccca279: NetworkPolicyPort는 트래픽을 허용할 포트를 기술한다.
io.k8s.api.networking.v1.NetworkPolicyPort/endPort:
- 045dbb3b3ec81b9f: endPort는 설정된 경우 port부터 endPort까지(양 끝 포함)의 포트 범위를 정책이 허용해야 함을 나타낸다.
  49e1b70aa1df0410: port 필드가 정의되지 않았거나 port 필드가 이름이 있는(문자열) 포트로 정의된 경우에는 이 필드를 정의할 수 없다.
  8e40b2ad29646188: endPort는 port 이상이어야 한다.
io.k8s.api.networking.v1.NetworkPolicyPort/port:
- f1ba09ce1beb60ba: port는 주어진 프로토콜의 포트를 나타낸다.
  0e6c8c8e53a74741: 파드의 숫자 포트이거나 이름이 있는 포트일 수 있다.
  91d4a5cd7d4eb50d: 이 필드를 제공하지 않으면 모든 포트 이름 및 번호와 일치한다.
  ebd3180b4cf5b235: 이 필드가 있으면 지정된 프로토콜과 포트 둘 다에 해당하는 트래픽만 일치한다.
io.k8s.api.networking.v1.NetworkPolicyPort/protocol:
- 0b0a01c016dbac71: protocol은 트래픽이 일치해야 하는 프로토콜(TCP, UDP 또는 SCTP)을 나타낸다.
  4752eee72a6894bc: 지정하지 않으면 이 필드의 기본값은 TCP이다.
io.k8s.api.networking.v1.NetworkPolicySpec:
- 58cafb22b525208c: NetworkPolicySpec은 NetworkPolicy의 명세를 제공한다.
io.k8s.api.networking.v1.NetworkPolicySpec/egress:
- 4acb67dd0ae04250: egress는 선택된 파드에 적용할 이그레스 규칙의 목록이다.
  18ee76541d381bd9: 나가는 트래픽은 파드를 선택하는 NetworkPolicy가 없는 경우(그리고 클러스터 정책이 그 밖의 면에서 트래픽을 허용하는 경우), 또는 podSelector가 파드와 일치하는 모든 NetworkPolicy 오브젝트의 이그레스 규칙 중 적어도 하나와 트래픽이 일치하는 경우에 허용된다.
  38cfee8140ec19e1: 이 필드가 비어 있으면 이 NetworkPolicy는 나가는 트래픽을 모두 제한한다(그리고 자신이 선택하는 파드가 기본적으로 격리되도록 보장하는 역할만 한다).
  579f975c0bb4a694: 이 필드는 1.8에서 베타 수준이다.
io.k8s.api.networking.v1.NetworkPolicySpec/ingress:
- f82fd805ca495348: ingress는 선택된 파드에 적용할 인그레스 규칙의 목록이다.
  618e8a14d2ca1711: 파드로 향하는 트래픽은 파드를 선택하는 NetworkPolicy가 없는 경우(그리고 클러스터 정책이 그 밖의 면에서 트래픽을 허용하는 경우), 또는 트래픽의 출발지가 파드의 로컬 노드인 경우, 또는 podSelector가 파드와 일치하는 모든 NetworkPolicy 오브젝트의 인그레스 규칙 중 적어도 하나와 트래픽이 일치하는 경우에 허용된다.
  749996892d59a37a: 이 필드가 비어 있으면 이 NetworkPolicy는 어떤 트래픽도 허용하지 않는다(그리고 자신이 선택하는 파드가 기본적으로 격리되도록 보장하는 역할만 한다).
io.k8s.api.networking.v1.NetworkPolicySpec/podSelector:
- b1821d3013fe0178: podSelector는 이 NetworkPolicy 오브젝트가 적용되는 파드를 선택한다.
  d7b1f4c289e31da6: 규칙의 배열은 이 필드가 선택한 모든 파드에 적용된다.
  7d2bcff939ef1c83: 빈 셀렉터는 정책의 네임스페이스에 있는 모든 파드와 일치한다.
  2df8a0754c80c711: 여러 네트워크 정책이 같은 파드 집합을 선택할 수 있다.
  758bc904db9c2657: 이 경우 각 정책의 인그레스 규칙은 누적되어 결합된다.
  dd650a74b2f6cb40: 이 필드는 선택 사항이다.
  69cd4e90976d61de: 지정하지 않으면 기본값은 빈 셀렉터이다.
io.k8s.api.networking.v1.NetworkPolicySpec/policyTypes:
- 6d9b09329a3bf4fd: policyTypes는 NetworkPolicy와 관련된 규칙 유형의 목록이다.
  6555b6c499ee2c87: 유효한 옵션은 ["Ingress"], ["Egress"] 또는 ["Ingress", "Egress"]이다.
  48134de41e810bad: 이 필드를 지정하지 않으면 인그레스 또는 이그레스 규칙의 존재 여부에 따라 기본값이 정해지는데, egress 섹션이 있는 정책은 이그레스에 영향을 주는 것으로 간주되고, 모든 정책은 (ingress 섹션이 있든 없든) 인그레스에 영향을 주는 것으로 간주된다.
  31c117db506e5344: 이그레스 전용 정책을 작성하려면 policyTypes를 [ "Egress" ]로 명시적으로 지정해야 한다.
  e7ca43b8ca034943: 마찬가지로 어떤 이그레스도 허용하지 않도록 지정하는 정책을 작성하려면 "Egress"를 포함하는 policyTypes 값을 지정해야 한다(그러한 정책에는 egress 섹션이 없어서, 지정하지 않으면 기본값이 [ "Ingress" ]만으로 정해지기 때문이다).
  a4947c93d0fa85fc: 이 필드는 1.8에서 베타 수준이다.
io.k8s.api.networking.v1.ParentReference:
- a22e26c7e1b7247e: ParentReference는 상위 오브젝트에 대한 참조를 기술한다.
io.k8s.api.networking.v1.ParentReference/group:
- 8979596c33a53630: Group은 참조되는 오브젝트의 그룹이다.
io.k8s.api.networking.v1.ParentReference/name:
- ba4069d08c72449b: Name은 참조되는 오브젝트의 이름이다.
io.k8s.api.networking.v1.ParentReference/namespace:
- a7722b70ee9de532: Namespace는 참조되는 오브젝트의 네임스페이스이다.
io.k8s.api.networking.v1.ParentReference/resource:
- 301a4833abc77e26: Resource는 참조되는 오브젝트의 리소스이다.
io.k8s.api.networking.v1.ServiceBackendPort:
- fb304f514805dd68: ServiceBackendPort는 참조되는 서비스 포트이다.
io.k8s.api.networking.v1.ServiceBackendPort/name:
- 0df681b160d5b0f2: name은 서비스에 있는 포트의 이름이다.
  5e3ab0e7c4f2af2e: 이 설정은 "Number"와 함께 사용할 수 없다.
io.k8s.api.networking.v1.ServiceBackendPort/number:
- f5f04128c7f0ab93: 'number는 서비스의 숫자 포트 번호(예: 80)이다.'
  9d81ec0b1ab2a43c: 이 설정은 "Name"과 함께 사용할 수 없다.
io.k8s.api.networking.v1.ServiceCIDR:
- 3705afe383215126: 'ServiceCIDR는 CIDR 형식(예: 192.168.0.0/24 또는 2001:db2::/64)으로 IP 주소의 범위를 정의한다.'
  86c484d4d524607e: 이 범위는 서비스 오브젝트에 ClusterIP를 할당하는 데 사용된다.
io.k8s.api.networking.v1.ServiceCIDR/spec:
- ed7f34c38f91b331: spec은 ServiceCIDR의 의도한 상태이다.
  707667ef2b45b750: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDR/status:
- a2b12a834a639e69: status는 ServiceCIDR의 현재 상태를 나타낸다.
  b45b111de7bb60d5: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDRList:
- e8d4de5c16e8065d: ServiceCIDRList는 ServiceCIDR 오브젝트의 목록을 담는다.
io.k8s.api.networking.v1.ServiceCIDRList/items:
- a9ebf13ee6641163: items는 ServiceCIDR 오브젝트의 목록이다.
io.k8s.api.networking.v1.ServiceCIDRSpec:
- ec59ba03bd665a5e: ServiceCIDRSpec은 사용자가 서비스에 ClusterIP를 할당하는 데 사용하려는 CIDR를 정의한다.
io.k8s.api.networking.v1.ServiceCIDRSpec/cidrs:
- 038f4fd51eb0b408: 'CIDRs는 서비스 클러스터 IP를 할당하는 데 사용할 IP 블록을 CIDR 표기법(예: "192.168.0.0/24" 또는 "2001:db8::/64")으로 정의한다.'
  55e777301cac5dce: CIDR는 IP 패밀리마다 하나씩, 최대 두 개까지 허용된다.
  242dd9047fb56d7f: 이 필드는 변경할 수 없다.
io.k8s.api.networking.v1.ServiceCIDRStatus:
- ba31944240e1c089: ServiceCIDRStatus는 ServiceCIDR의 현재 상태를 기술한다.
io.k8s.api.networking.v1.ServiceCIDRStatus/conditions:
- 9df0be2d76b87c82: conditions는 ServiceCIDR의 상태를 기술하는 metav1.Condition의 배열을 담는다.
  5e48bbbb8bc4abe4: 현재 서비스 상태이다.
