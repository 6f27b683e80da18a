# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.discovery.v1.Endpoint:
- ef0a7025e2eed297 A58: 서비스를 구성하는 논리적 "백엔드" 하나를 나타낸다.
io.k8s.api.discovery.v1.Endpoint/addresses:
- 96eac208bc538c24 23: 이 엔드포인트의 주소이다.
  286a0e77f52c0d5c d311906ef9abcf72 A2A7A14A3AA3AA13AA24: addressType이 "IPv4" 또는 "IPv6"인 엔드포인트슬라이스에서는 값이 표준 형식의 IP 주소이다.
  e1b6403bdb1c0423 f139f97d58da21c5 A34A22: addressType이 그 밖의 값일 때의 구문과 의미는 정의되어 있지 않다.
  379cb173ce4469f7 0ca7208507eb5313 A44: 주소는 1개 이상 100개 이하여야 한다.
  95ec8447cd64789f 364019c05404eed3 A7A19A7A42: 엔드포인트슬라이스 컨트롤러가 생성한 엔드포인트슬라이스에는 항상 주소가 정확히 1개 있다.
  a5fe584aa85c67a0 5d22d0f5e3528be8 A85: 두 번째 주소부터는 의미가 정의되어 있지 않으며 kube-proxy도 참조하지 않는다.
- 96eac208bc538c24 23: 이 엔드포인트의 주소이다.
  b44565a4a59c698a e42a77f1757c51fd A62A7A11A8: 이 필드의 내용은 해당 엔드포인트슬라이스의 addressType 필드에 따라 해석한다.
  cb2e22deb22fd506 d2e7b5abcfa47cc8 A77: 이 필드를 사용하는 쪽에서는 자신이 지원하는 기능에 맞게 여러 타입의 주소를 처리해야 한다.
  edb73f072797b3b5 0ca7208507eb5313 A44: 주소는 1개 이상 100개 이하여야 한다.
  767112a316fa5b4d 726b8ae40c13054b A72: 모든 주소는 서로 대체 가능한 것으로 간주하므로 클라이언트는 첫 번째 요소만 사용해도 된다.
  73db9c843bcc9379 47741f03e02ae421 A20: '참고: https://issue.k8s.io/106267'
io.k8s.api.discovery.v1.Endpoint/conditions:
- 2b0bef80084437cc 63: 엔드포인트의 현재 상태 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/deprecatedTopology:
- a909a5be86ca1a3a 10A48AAA: v1beta1 API에 속하는 토폴로지 정보를 담는다.
  dcc8b14e3ed27b49 c24b352fc472e68f A48AAA32: 이 필드는 사용 중단되었으며, v1beta1 API가 제거될 때(빨라도 쿠버네티스 v1.24) 제거된다.
  c3e55758ba4052c9 9217aee6e34d9f94 A52AAA46: 이 필드에는 값이 들어 있을 수 있지만 v1 API로는 쓸 수 없으며, 쓰려고 해도 경고 없이 무시된다.
  98b431d5468e1412 8ddedb8f4619d19b A44A16: 토폴로지 정보는 대신 zone 및 nodeName 필드에서 확인할 수 있다.
io.k8s.api.discovery.v1.Endpoint/hints:
- c65269931214503e 67: 엔드포인트를 어떻게 사용해야 하는지에 관한 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/hostname:
- 59ae953c49039987 22: 이 엔드포인트의 호스트네임이다.
  d28cd7580d5a35f3 0c5d904536b07dff A78AAA5: 엔드포인트 소비자는 DNS 이름 등에서 엔드포인트를 서로 구별하는 데 이 필드를 사용할 수 있다.
  42c7db2c238324e1 2e99339c2f22106f A75A8AAA: '같은 호스트네임을 사용하는 여러 엔드포인트는 서로 대체 가능한 것으로 간주해야 한다(예: DNS의 여러 A 값).'
  347cec2101a4e61e bd852e0ca0321900 A21AAAA4AAA10: 소문자여야 하며 DNS 레이블(RFC 1123) 검증을 통과해야 한다.
io.k8s.api.discovery.v1.Endpoint/nodeName:
- 0bfb7db45e10a69f 4A25A22: 이 엔드포인트를 호스팅하는 노드의 이름이다.
  ea43d99406b7699b 35c9c61f016f1d44 A40A3: 특정 노드의 로컬 엔드포인트를 판별하는 데 사용할 수 있다.
io.k8s.api.discovery.v1.Endpoint/targetRef:
- 9a5989f37d2a88b2 6A17A41: 이 엔드포인트를 나타내는 쿠버네티스 오브젝트를 참조한다.
io.k8s.api.discovery.v1.Endpoint/zone:
- 42f465c76347a064 18A23: 이 엔드포인트가 있는 영역의 이름이다.
io.k8s.api.discovery.v1.EndpointConditions:
- 2ccc531d654bc565 A7A50: 엔드포인트의 현재 컨디션을 나타낸다.
io.k8s.api.discovery.v1.EndpointConditions/ready:
- 6af7c3704db46b59 99: 엔드포인트를 관리하는 시스템의 기준으로 이 엔드포인트가 트래픽을 받을 준비가 되었는지를 나타낸다.
  89acf11a365336df ea670de566235d4b A33: nil 값은 "true"로 해석해야 한다.
  fe5da742b35559a3 d6d76fe6b9c66c4e A126A22A2A4A12: 일반적으로 엔드포인트가 서비스를 제공 중이고 종료 중이 아니면 준비된 것으로 표시해야 하지만, 연결된 서비스에 publishNotReadyAddresses 플래그가 설정된 경우처럼 예외가 있을 수 있다.
- 00c4bd690d87e5e9 102: 엔드포인트를 관리하는 시스템의 기준으로 이 엔드포인트가 트래픽을 받을 준비가 되었는지를 나타낸다.
  f2276e15fd67c77f e4cad631d2839406 A31: nil 값은 상태를 알 수 없다는 뜻이다.
  cfbf7ad212d851e9 e870d1a8675da235 A57: 대부분의 경우 소비자는 알 수 없는 상태를 준비된 것으로 해석해야 한다.
  a1af2c14da4a7615 9b25ff8d33b504a4 A157A22A2A4A12: 호환성을 위해 종료 중인 엔드포인트에서는 ready가 "true"여서는 안 되지만, 연결된 서비스에 publishNotReadyAddresses 플래그가 설정된 경우처럼 일반적인 준비성 동작을 명시적으로 오버라이드할 때는 예외이다.
io.k8s.api.discovery.v1.EndpointConditions/serving:
- 4ecbdc39c1a23bba 100: 엔드포인트를 관리하는 시스템의 기준으로 이 엔드포인트가 트래픽을 받을 수 있는지를 나타낸다.
  85953d59295c779b 404c99718916e0cb A26A7A51A15A3: 파드 기반 엔드포인트는 파드의 Ready 컨디션이 True이면 엔드포인트슬라이스 컨트롤러가 서비스 제공 중으로 표시한다.
  e155989c3ba847d9 ea670de566235d4b A33: nil 값은 "true"로 해석해야 한다.
- eff3f144a8c86a85 84: 엔드포인트가 종료 중인지와 관계없이 설정된다는 점을 제외하면 ready와 같다.
  99bc3ba86b6d05c2 8905b50fb4963341 A63: 준비된 엔드포인트가 종료 중이면 이 컨디션을 true로 설정해야 한다.
  01eb4df42e19796b 917f9f398be24c16 A43: nil이면 소비자는 ready 컨디션을 따라야 한다.
io.k8s.api.discovery.v1.EndpointConditions/terminating:
- b9dd586dcf8c6107 49: 이 엔드포인트가 종료 중인지를 나타낸다.
  6c05e6910732b1fe 999d0df8a4e626c1 A34: nil 값은 "false"로 해석해야 한다.
- b9dd586dcf8c6107 49: 이 엔드포인트가 종료 중인지를 나타낸다.
  14adf8c740b03054 e4cad631d2839406 A31: nil 값은 상태를 알 수 없다는 뜻이다.
  5f9d510cbd826414 cbfbd9010e40a358 A76: 소비자는 상태를 알 수 없으면 엔드포인트가 종료 중이 아니라고 해석해야 한다.
io.k8s.api.discovery.v1.EndpointHints:
- 9f8280b8b1f5bf5b A7A56: 엔드포인트를 어떻게 사용해야 하는지 알려 주는 힌트이다.
io.k8s.api.discovery.v1.EndpointHints/forNodes:
- 2a50f82b8df28f7c 3A80: 토폴로지 인식 라우팅에서 이 엔드포인트를 사용해야 하는 노드이다.
  6e725e226adb206c 9fb0c8f08677efe1 A26: 항목을 최대 8개까지 포함할 수 있다.
- 2a50f82b8df28f7c 3A80: 토폴로지 인식 라우팅에서 이 엔드포인트를 사용해야 하는 노드이다.
  6e725e226adb206c 9fb0c8f08677efe1 A26: 항목을 최대 8개까지 포함할 수 있다.
  743d1ba3a665fc23 065380b606de48bd A7A31A5A3A6A31: 알파 기능이며 PreferSameTrafficDistribution 기능 게이트가 활성화된 경우에만 사용된다.
io.k8s.api.discovery.v1.EndpointHints/forZones:
- d03f299f562c447a 3A80: 토폴로지 인식 라우팅에서 이 엔드포인트를 사용해야 하는 영역이다.
  55a325a2d5a5f2d1 9fb0c8f08677efe1 A26: 항목을 최대 8개까지 포함할 수 있다.
- f20748ca121fa735 3A79: 토폴로지 인식 라우팅을 위해 이 엔드포인트를 사용해야 하는 영역이다.
io.k8s.api.discovery.v1.EndpointPort:
- 1423a6d74f0c886e A7A14A11A7A4: 엔드포인트슬라이스가 사용하는 포트를 나타낸다.
io.k8s.api.discovery.v1.EndpointPort/name:
- 3b1f98a4ce31c4a4 31: 이 포트의 이름이다.
  a4c8897701a4ca96 d4501ecb2edad75a A11A7A23: 엔드포인트슬라이스의 모든 포트는 이름이 고유해야 한다.
  6840aa915cb02e40 28d2bbe9b2ab1158 A4A7A18A36A15: 엔드포인트슬라이스가 쿠버네티스 서비스에서 파생된 경우 이 값은 Service.ports[].name에 해당한다.
  f6f561f92bbd204a a59d941c147c8424 A34AAAAAAAA10: 이름은 빈 문자열이거나 DNS_LABEL 검증을 통과해야 한다.
- dc79f9ebdf23a8e2 30: 길이가 63자 이하여야 한다.
- 4e60ea56e8c4176f 46: 영문 소문자, 숫자 또는 '-' 문자로 구성되어야 한다.
- 35a873513fcd0d1e 42: 영숫자로 시작하고 끝나야 한다.
- 08995b5ea9ddf81b A19: 기본값은 빈 문자열이다.
io.k8s.api.discovery.v1.EndpointPort/port:
- 6a2f09c7b270b619 40: 엔드포인트의 포트 번호이다.
  435161705356cdf7 d3aeac10b49088de A4A7A18A52: 엔드포인트슬라이스가 쿠버네티스 서비스에서 파생된 경우 서비스의 대상 포트로 설정해야 한다.
  3e6cb80090ffc798 a8cf339b09e27185 A7A40: 다른 용도로 사용되는 엔드포인트슬라이스는 포트가 nil일 수 있다.
- 6a2f09c7b270b619 40: 엔드포인트의 포트 번호이다.
  2e36d2cf123ff296 60a91699e8a4b86c A93: 지정하지 않으면 포트가 제한되지 않으며, 소비자가 각자의 상황에 맞게 해석해야 한다.
io.k8s.api.discovery.v1.EndpointPort/protocol:
- c671c8ccb0bed6a9 21AA19: 이 포트의 IP 프로토콜이다.
  36fc6d10103ae4a4 7f89963190506dcb A5AAAAAA2AAAA: UDP, TCP 또는 SCTP여야 한다.
  f6ebbaaec66c452f 9ffe818fc107bf8e A8AAA: 기본값은 TCP이다.
io.k8s.api.discovery.v1.EndpointSlice:
- a8024332c9e29508 A7A36A3A7A20A7A28A13A13A33A7A107A7A83: 엔드포인트슬라이스(EndpointSlice)는 서비스 엔드포인트 집합을 나타낸다. 대부분의 엔드포인트슬라이스는 엔드포인트슬라이스 컨트롤러가 생성하며, 서비스 오브젝트가 선택한 파드를 나타낸다. 한 서비스에 엔드포인트슬라이스 오브젝트가 여러 개 있을 수 있으며, 전체 엔드포인트 집합을 얻으려면 이를 합쳐야 한다. 특정 서비스의 슬라이스를 모두 찾으려면 그 서비스의 네임스페이스에서 `kubernetes.io/service-name` 레이블에 서비스 이름이 들어 있는 엔드포인트슬라이스를 조회하면 된다.
- cbdc85e7f97de7fc A7A56: 엔드포인트슬라이스(EndpointSlice)는 서비스를 구성하는 엔드포인트 중 일부를 나타낸다.
  fd6849d9f940b26b 248db7f676a38d3e A33A7A74: 한 서비스에 레이블로 선택되는 엔드포인트슬라이스 오브젝트가 여러 개 있을 수 있으며, 전체 엔드포인트 집합을 얻으려면 이를 합쳐야 한다.
io.k8s.api.discovery.v1.EndpointSlice/addressType:
- 339be8b53f7ff974 7A41A7A4: 이 엔드포인트슬라이스에 담긴 주소의 타입이다.
  e692544fda257a6f f646496a8cc4b841 A39: 이 슬라이스의 모든 주소는 타입이 같아야 한다.
  c3ad8e14cdd2a2cc baeb5e87c393e47c A32: 이 필드는 생성 후에 변경할 수 없다.
  60cd4d56481c17ac 08ad9694c42e11d6 A44: 현재 지원되는 주소 타입은 다음과 같다.
- b2c20a6476637cf4 AA1A11AA1A6: 'IPv4: IPv4 주소를 나타낸다.'
- 67d7f7ccace1f90b AA1A11AA1A6: 'IPv6: IPv6 주소를 나타낸다.'
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: 정규화된 도메인 이름을 나타낸다.'
  fe8c5f4cb997677f 774d1fb01039b0e4 A9A2A7A67A3AA4AA1: (사용 중단) 엔드포인트슬라이스 컨트롤러는 addressType이 "IPv4" 또는 "IPv6"인 슬라이스만 생성하며, kube-proxy도 이런 슬라이스만 처리한다.
  6927ae5cf1753d02 74502a79b1d51eac A26AAAA4: '"FQDN" 타입의 동작은 정의되어 있지 않다.'
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: 정규화된 도메인 이름을 나타낸다.'
- 009556fe38817818 11AAAA: FQDN을 나타낸다.
- 5834c3713110b6b7 12AA1A6: IPv4 주소를 나타낸다.
- 91b00996982ea28f 12AA1A6: IPv6 주소를 나타낸다.
io.k8s.api.discovery.v1.EndpointSlice/endpoints:
- 24cb7d1594ce758d 44: 이 슬라이스의 엔드포인트를 중복 없이 나열한 목록이다.
  f94ed0074f59300e 8be1455cec007406 A37: 각 슬라이스는 엔드포인트를 최대 1000개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointSlice/ports:
- 872ce5415e450393 67: 이 슬라이스의 각 엔드포인트가 노출하는 네트워크 포트 목록이다.
  588e8216cd3f5280 327283f9779c4a15 A26: 각 포트는 이름이 고유해야 한다.
  fd759e92505cc849 fcdc3ec9bb9789a8 A33: 각 슬라이스는 포트를 최대 100개까지 포함할 수 있다.
  c9e0c468fb337c8d cda3c502156c44a4 A30A7A19A7A47: 서비스에는 항상 포트가 적어도 1개 있으므로, 엔드포인트슬라이스 컨트롤러가 생성한 엔드포인트슬라이스에도 마찬가지로 항상 포트가 적어도 1개 있다.
  2d8c64989ec169ce a8ae5359ded629ce A7A48: 다른 용도로 사용되는 엔드포인트슬라이스는 ports 목록이 비어 있을 수 있다.
- 872ce5415e450393 67: 이 슬라이스의 각 엔드포인트가 노출하는 네트워크 포트 목록이다.
  588e8216cd3f5280 327283f9779c4a15 A26: 각 포트는 이름이 고유해야 한다.
  995821a72f3841d5 23ecbaa4d917ea28 A52: ports가 비어 있으면 정의된 포트가 없다는 뜻이다.
  df92e6e0e3552238 5673108050be7529 A53: 포트 값을 nil로 정의한 포트는 "모든 포트"를 뜻한다.
  c9aea937a92f8990 fcdc3ec9bb9789a8 A33: 각 슬라이스는 포트를 최대 100개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointSliceList:
- c50c8b8c4b1c5a41 A7A4A34: 엔드포인트슬라이스 목록이다.
io.k8s.api.discovery.v1.EndpointSliceList/items:
- 8d959dd87aed75b4 30: 엔드포인트슬라이스 목록이다.
io.k8s.api.discovery.v1.ForNode:
- 2a7f4352da52ee06 A2A62: 이 엔드포인트를 사용해야 하는 노드의 정보를 제공한다.
io.k8s.api.discovery.v1.ForNode/name:
- 4f7599e4f19da5c4 30: 노드의 이름이다.
io.k8s.api.discovery.v1.ForZone:
- c8311b6f7bf4e118 A2A62: 이 엔드포인트를 사용해야 하는 영역의 정보를 제공한다.
io.k8s.api.discovery.v1.ForZone/name:
- 8888e3ebf809959d 30: 영역의 이름이다.
