# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.discovery.v1.Endpoint:
- ef0a7025e2eed297 A58: Endpoint는 서비스를 구현하는 하나의 논리적 "백엔드"를 나타낸다.
io.k8s.api.discovery.v1.Endpoint/addresses:
- 96eac208bc538c24 23: 이 엔드포인트의 주소이다.
  286a0e77f52c0d5c d311906ef9abcf72 A2A7A14A3AA3AA13AA24: addressType이 "IPv4" 또는 "IPv6"인 EndpointSlice에서 값은 표준 형식의 IP 주소이다.
  e1b6403bdb1c0423 f139f97d58da21c5 A34A22: 다른 addressType 값의 구문과 의미는 정의되어 있지 않다.
  379cb173ce4469f7 0ca7208507eb5313 A44: 주소를 적어도 하나 포함해야 하지만 100개를 넘어서는 안 된다.
  95ec8447cd64789f 364019c05404eed3 A7A19A7A42: EndpointSlice 컨트롤러가 생성한 EndpointSlice에는 항상 주소가 정확히 1개 있다.
  a5fe584aa85c67a0 5d22d0f5e3528be8 A85: 첫 번째 이후의 추가 주소에는 정의된 의미가 없으며, kube-proxy는 그 주소를 보지 않는다.
io.k8s.api.discovery.v1.Endpoint/conditions:
- 2b0bef80084437cc 63: conditions는 엔드포인트의 현재 상태에 대한 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/deprecatedTopology:
- a909a5be86ca1a3a 10A48AAA: deprecatedTopology는 v1beta1 API에 속하는 토폴로지 정보를 담는다.
  dcc8b14e3ed27b49 c24b352fc472e68f A48AAA32: 이 필드는 사용 중단되었으며, v1beta1 API가 제거될 때(빨라도 쿠버네티스 v1.24) 제거된다.
  c3e55758ba4052c9 9217aee6e34d9f94 A52AAA46: 이 필드는 값을 가질 수 있지만 v1 API를 통해 쓸 수는 없으며, 쓰려는 시도는 모두 경고 없이 무시된다.
  98b431d5468e1412 8ddedb8f4619d19b A44A16: 토폴로지 정보는 대신 zone 및 nodeName 필드에서 확인할 수 있다.
io.k8s.api.discovery.v1.Endpoint/hints:
- c65269931214503e 67: hints는 엔드포인트를 어떻게 사용해야 하는지와 관련된 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/hostname:
- 59ae953c49039987 22: 이 엔드포인트의 호스트네임이다.
  d28cd7580d5a35f3 0c5d904536b07dff A78AAA5: '엔드포인트를 사용하는 쪽에서 엔드포인트를 서로 구별하는 데(예: DNS 이름에서) 이 필드를 사용할 수 있다.'
  42c7db2c238324e1 2e99339c2f22106f A75A8AAA: '같은 호스트네임을 사용하는 여러 엔드포인트는 서로 대체 가능한 것으로 간주해야 한다(예: DNS의 여러 A 값).'
  347cec2101a4e61e bd852e0ca0321900 A21AAAA4AAA10: 소문자여야 하며 DNS 레이블(RFC 1123) 검증을 통과해야 한다.
io.k8s.api.discovery.v1.Endpoint/nodeName:
- 0bfb7db45e10a69f 4A25A22: nodeName은 이 엔드포인트를 호스팅하는 노드의 이름을 나타낸다.
  ea43d99406b7699b 35c9c61f016f1d44 A40A3: 노드에 로컬인 엔드포인트를 판별하는 데 사용할 수 있다.
io.k8s.api.discovery.v1.Endpoint/targetRef:
- 9a5989f37d2a88b2 6A17A41: targetRef는 이 엔드포인트를 나타내는 쿠버네티스 오브젝트에 대한 참조이다.
io.k8s.api.discovery.v1.Endpoint/zone:
- 42f465c76347a064 18A23: zone은 이 엔드포인트가 있는 영역(zone)의 이름이다.
io.k8s.api.discovery.v1.EndpointConditions:
- 2ccc531d654bc565 A7A50: EndpointConditions는 엔드포인트의 현재 컨디션을 나타낸다.
io.k8s.api.discovery.v1.EndpointConditions/ready:
- 6af7c3704db46b59 99: ready는 엔드포인트를 관리하는 시스템의 판단에 따라 이 엔드포인트가 트래픽을 받을 준비가 되었음을 나타낸다.
  89acf11a365336df ea670de566235d4b A33: nil 값은 "true"로 해석해야 한다.
  fe5da742b35559a3 d6d76fe6b9c66c4e A126A22A2A4A12: 일반적으로 엔드포인트는 서비스를 제공 중(serving)이고 종료 중이 아니면 준비된 것으로 표시해야 하지만, 연관된 서비스에 publishNotReadyAddresses 플래그가 설정된 경우처럼 일부 경우에는 이 판단이 대체될 수 있다.
io.k8s.api.discovery.v1.EndpointConditions/serving:
- 4ecbdc39c1a23bba 100: serving은 엔드포인트를 관리하는 시스템의 판단에 따라 이 엔드포인트가 트래픽을 받을 수 있음을 나타낸다.
  85953d59295c779b 404c99718916e0cb A26A7A51A15A3: 파드를 기반으로 하는 엔드포인트의 경우, 파드의 Ready 컨디션이 True이면 EndpointSlice 컨트롤러가 엔드포인트를 서비스 제공 중(serving)으로 표시한다.
  e155989c3ba847d9 ea670de566235d4b A33: nil 값은 "true"로 해석해야 한다.
io.k8s.api.discovery.v1.EndpointConditions/terminating:
- b9dd586dcf8c6107 49: terminating은 이 엔드포인트가 종료 중임을 나타낸다.
  6c05e6910732b1fe 999d0df8a4e626c1 A34: nil 값은 "false"로 해석해야 한다.
io.k8s.api.discovery.v1.EndpointHints:
- 9f8280b8b1f5bf5b A7A56: EndpointHints는 엔드포인트를 어떻게 사용해야 하는지 기술하는 힌트를 제공한다.
io.k8s.api.discovery.v1.EndpointHints/forNodes:
- 2a50f82b8df28f7c 3A80: forNodes는 토폴로지 인식 라우팅을 사용할 때 이 엔드포인트를 사용해야 하는 노드를 나타낸다.
  6e725e226adb206c 9fb0c8f08677efe1 A26: 항목을 최대 8개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointHints/forZones:
- d03f299f562c447a 3A80: forZones는 토폴로지 인식 라우팅을 사용할 때 이 엔드포인트를 사용해야 하는 영역(zone)을 나타낸다.
  55a325a2d5a5f2d1 9fb0c8f08677efe1 A26: 항목을 최대 8개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointPort:
- 1423a6d74f0c886e A7A14A11A7A4: EndpointPort는 EndpointSlice가 사용하는 포트를 나타낸다.
io.k8s.api.discovery.v1.EndpointPort/name:
- 3b1f98a4ce31c4a4 31: name은 이 포트의 이름을 나타낸다.
  a4c8897701a4ca96 d4501ecb2edad75a A11A7A23: EndpointSlice의 모든 포트는 고유한 이름을 가져야 한다.
  6840aa915cb02e40 28d2bbe9b2ab1158 A4A7A18A36A15: EndpointSlice가 쿠버네티스 서비스에서 파생된 경우 Service.ports[].name에 해당한다.
  f6f561f92bbd204a a59d941c147c8424 A34AAAAAAAA10: '이름은 빈 문자열이거나 DNS_LABEL 검증을 통과해야 한다:'
- dc79f9ebdf23a8e2 30: 길이가 63자 이하여야 한다.
- 4e60ea56e8c4176f 46: 소문자 영숫자 또는 '-'으로 구성되어야 한다.
- 35a873513fcd0d1e 42: 영숫자로 시작하고 끝나야 한다.
- 08995b5ea9ddf81b A19: 기본값은 빈 문자열이다.
io.k8s.api.discovery.v1.EndpointPort/port:
- 6a2f09c7b270b619 40: port는 엔드포인트의 포트 번호를 나타낸다.
  435161705356cdf7 d3aeac10b49088de A4A7A18A52: EndpointSlice가 쿠버네티스 서비스에서 파생된 경우 서비스의 대상 포트로 설정해야 한다.
  3e6cb80090ffc798 a8cf339b09e27185 A7A40: 다른 용도로 사용되는 EndpointSlice는 포트가 nil일 수 있다.
io.k8s.api.discovery.v1.EndpointPort/protocol:
- c671c8ccb0bed6a9 21AA19: protocol은 이 포트의 IP 프로토콜을 나타낸다.
  36fc6d10103ae4a4 7f89963190506dcb A5AAAAAA2AAAA: UDP, TCP 또는 SCTP여야 한다.
  f6ebbaaec66c452f 9ffe818fc107bf8e A8AAA: 기본값은 TCP이다.
io.k8s.api.discovery.v1.EndpointSlice:
- a8024332c9e29508 A7A36A3A7A20A7A28A13A13A33A7A107A7A83: EndpointSlice는 서비스 엔드포인트의 집합을 나타낸다. 대부분의 EndpointSlice는 서비스 오브젝트가 선택한 파드를 나타내기 위해 EndpointSlice 컨트롤러가 생성한다. 주어진 서비스에 EndpointSlice 오브젝트가 여러 개 있을 수 있으며, 전체 엔드포인트 집합을 얻으려면 이를 합쳐야 한다. 서비스의 네임스페이스에서 `kubernetes.io/service-name` 레이블에 서비스의 이름이 들어 있는 EndpointSlice를 나열하면 주어진 서비스의 모든 슬라이스를 찾을 수 있다.
io.k8s.api.discovery.v1.EndpointSlice/addressType:
- 339be8b53f7ff974 7A41A7A4: addressType은 이 EndpointSlice가 담는 주소의 유형을 지정한다.
  e692544fda257a6f f646496a8cc4b841 A39: 이 슬라이스의 모든 주소는 유형이 같아야 한다.
  c3ad8e14cdd2a2cc baeb5e87c393e47c A32: 이 필드는 생성 후에 변경할 수 없다.
  60cd4d56481c17ac 08ad9694c42e11d6 A44: '현재 지원되는 주소 유형은 다음과 같다:'
- b2c20a6476637cf4 AA1A11AA1A6: 'IPv4: IPv4 주소를 나타낸다.'
- 67d7f7ccace1f90b AA1A11AA1A6: 'IPv6: IPv6 주소를 나타낸다.'
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: 정규화된 도메인 이름을 나타낸다.'
  fe8c5f4cb997677f 774d1fb01039b0e4 A9A2A7A67A3AA4AA1: (사용 중단) EndpointSlice 컨트롤러는 addressType이 "IPv4" 및 "IPv6"인 슬라이스만 생성하며, kube-proxy도 그러한 슬라이스만 처리한다.
  6927ae5cf1753d02 74502a79b1d51eac A26AAAA4: '"FQDN" 유형에는 정의된 의미가 없다.'
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: 정규화된 도메인 이름을 나타낸다.'
- 009556fe38817818 11AAAA: FQDN을 나타낸다.
- 5834c3713110b6b7 12AA1A6: IPv4 주소를 나타낸다.
- 91b00996982ea28f 12AA1A6: IPv6 주소를 나타낸다.
io.k8s.api.discovery.v1.EndpointSlice/endpoints:
- 24cb7d1594ce758d 44: endpoints는 이 슬라이스에 있는 고유한 엔드포인트의 목록이다.
  f94ed0074f59300e 8be1455cec007406 A37: 각 슬라이스는 엔드포인트를 최대 1000개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointSlice/ports:
- 872ce5415e450393 67: ports는 이 슬라이스의 각 엔드포인트가 노출하는 네트워크 포트의 목록을 지정한다.
  588e8216cd3f5280 327283f9779c4a15 A26: 각 포트는 고유한 이름을 가져야 한다.
  fd759e92505cc849 fcdc3ec9bb9789a8 A33: 각 슬라이스는 포트를 최대 100개까지 포함할 수 있다.
  c9e0c468fb337c8d cda3c502156c44a4 A30A7A19A7A47: 서비스에는 항상 포트가 적어도 1개 있으므로, EndpointSlice 컨트롤러가 생성한 EndpointSlice에도 마찬가지로 항상 포트가 적어도 1개 있다.
  2d8c64989ec169ce a8ae5359ded629ce A7A48: 다른 용도로 사용되는 EndpointSlice는 ports 목록이 비어 있을 수 있다.
io.k8s.api.discovery.v1.EndpointSliceList:
- c50c8b8c4b1c5a41 A7A4A34: EndpointSliceList는 엔드포인트 슬라이스의 목록을 나타낸다.
io.k8s.api.discovery.v1.EndpointSliceList/items:
- 8d959dd87aed75b4 30: items는 엔드포인트 슬라이스의 목록이다.
io.k8s.api.discovery.v1.ForNode:
- 2a7f4352da52ee06 A2A62: ForNode는 어떤 노드가 이 엔드포인트를 사용해야 하는지에 대한 정보를 제공한다.
io.k8s.api.discovery.v1.ForNode/name:
- 4f7599e4f19da5c4 30: name은 노드의 이름을 나타낸다.
io.k8s.api.discovery.v1.ForZone:
- c8311b6f7bf4e118 A2A62: ForZone은 어떤 영역(zone)이 이 엔드포인트를 사용해야 하는지에 대한 정보를 제공한다.
io.k8s.api.discovery.v1.ForZone/name:
- 8888e3ebf809959d 30: name은 영역(zone)의 이름을 나타낸다.
