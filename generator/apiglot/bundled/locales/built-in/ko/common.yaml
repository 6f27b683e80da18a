# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.Validation/expression:
- c695636f6d727f1e A27AA2AA13: '`[a-zA-Z_.-/][a-zA-Z0-9_.-/]*` 형식의 프로퍼티 이름에만 접근할 수 있다.'
  80f82a9a2ca32d12 25d7db12de5e9162 A87: 표현식에서 접근할 때 프로퍼티 이름은 다음 규칙에 따라 이스케이프된다.
- 91c02509ccce917b 20: '''__''는 ''__underscores__''로 이스케이프된다.'
- e60a9fdc003d8b38 12: '''.''은 ''__dot__''으로 이스케이프된다.'
- 8faa5684a0374b87 13: '''-''은 ''__dash__''로 이스케이프된다.'
- 8d4157bf217deea3 14: '''/''는 ''__slash__''로 이스케이프된다.'
- fb0fe36a334b226c A29AAAAAAAAAAA22: CEL 예약 키워드와 정확히 일치하는 프로퍼티 이름은 '__{keyword}__'로 이스케이프된다.
  ad865254aafcd85b d433d04ba5d7c1f0 A100: 키워드는 "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return"이다.
- 64b79cb912a056e2 3AA51A40A37: '''set'': `X + Y`는 합집합을 구하며, `X`에 있는 모든 요소의 배열 위치는 보존되고 `Y`의 겹치지 않는 요소는 상대적인 순서를 유지한 채 뒤에 추가된다.'
- e190df45c5540a1a 3AA47A48A16A3A9: '''map'': `X + Y`는 두 배열을 병합하며, `X`에 있는 모든 키의 배열 위치는 보존되지만 `X`와 `Y`의 키 집합이 겹치면 그 값은 `Y`의 값으로 덮어쓴다.'
  e7ae2841f4f4c4ac b54220c56c306be4 A9A60: 키가 겹치지 않는 `Y`의 요소는 상대적인 순서를 유지한 채 뒤에 추가된다.
io.k8s.api.apps.v1.DaemonSetCondition:
- 57fa598f99ba492f 43: '{kind|은는} 특정 시점의 {item} 상태를 나타낸다.'
io.k8s.api.apps.v1.Deployment/spec:
- 49b707d4169f795d A41: '{kind}의 의도한 동작을 정의한 명세이다.'
io.k8s.api.apps.v1.Deployment/status:
- 8e2b1a2837b9faec A34: 가장 최근에 관측한 {kind}의 상태이다.
io.k8s.api.apps.v1.ReplicaSetList:
- ee8cc36aa6468491 24: '{kind|은는} {item} 오브젝트 목록이다.'
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b 36: '{kind|은는} {item}의 현재 상태를 나타낸다.'
io.k8s.api.authentication.v1.TokenReview/spec:
- b253a2aa2b2d9b64 49: 평가할 요청의 정보이다.
io.k8s.api.coordination.v1.LeaseList/items:
- 775c0e1e3c714872 27: 스키마 오브젝트 목록이다.
io.k8s.api.core.v1.ConfigMapList:
- c870cba3a6cc858f 43: '{kind|은는} {item} 오브젝트 목록을 담는 리소스이다.'
io.k8s.api.core.v1.EndpointPort/appProtocol:
- 1a094fe9a03eab06 A32: 이 포트의 애플리케이션 프로토콜이다.
  6b9ee1773c642878 905be9877a56c7e2 A85: 구현체는 이 값을 힌트로 삼아, 자신이 지원하는 프로토콜이면 더 다양한 기능을 제공한다.
  c5a281cf9533bf66 f3bfae5dfa6d8a5a A23A20: 이 필드는 표준 쿠버네티스 레이블 구문을 따른다.
  54c53c32d921d237 b024a043b4926bca A19: 허용 값은 다음 중 하나이다.
- f0ff9e429eaa99e0 A33AAAA25AAA41: 접두사가 없는 프로토콜 이름 - IANA 표준 서비스 이름용으로 예약되어 있다(RFC-6335 및 https://www.iana.org/assignments/service-names 기준).
- ad68c9fa349ddcd7 A29: '쿠버네티스가 정의한 이름(접두사 있음):'
- 55f0a4a807ad673e 14AAAA95: '''kubernetes.io/h2c'' - https://www.rfc-editor.org/rfc/rfc9113.html#name-starting-http-2-with-prior- 문서에서 설명하는 사전 지식(prior knowledge) 방식의 평문 HTTP/2'
- a5915e834b8e6978 14A2A57: '''kubernetes.io/ws'' - https://www.rfc-editor.org/rfc/rfc6455 문서에서 설명하는 평문 WebSocket'
- 991378d2e25b5f49 15A2A9AAA39: '''kubernetes.io/wss'' - https://www.rfc-editor.org/rfc/rfc6455 문서에서 설명하는 TLS 기반 WebSocket'
- 6dc3dda86c8a7788 A90: 그 밖의 프로토콜에는 mycompany.com/my-custom-protocol처럼 구현체가 접두사를 붙여 정의한 이름을 사용해야 한다.
io.k8s.api.core.v1.EndpointPort/protocol:
- 8192acc8d087127c 5AAAA8: SCTP 프로토콜이다.
- fe922c674af79cc1 5AAA8: TCP 프로토콜이다.
- d7428c2397f3a6ce 5AAA8: UDP 프로토콜이다.
io.k8s.api.core.v1.Event/message:
- 3504689f3660850d A50: 이 작업의 상태를 사람이 읽을 수 있게 설명한 내용이다.
io.k8s.api.core.v1.EvictionResponder/priority:
- c86e444862faa6fb 24: 이 응답자의 우선순위이다.
  1f0e2d5679cc61eb 8d49895cfa197e8b A61: evictionrequest-controller는 우선순위가 높은 응답자부터 선택한다.
  c498f5ac0f1a40fa 613f0fa2c043542c A121: 우선순위가 같은 응답자가 있으면, 도메인 이름을 상위 도메인부터 알파벳순으로 비교하여 앞서는 응답자를 선택한다.
  5e05a8ab694456d6 7b2d8ee07f8776dd A90: 즉, 최상위 도메인 레이블을 먼저 알파벳순으로 비교한 후 하위 도메인 레이블을 비교한다.
  0a1e000912e729b3 4a6d7c881a675057 A19: 키는 마지막에 비교한다.
- f5e05b526d0ce1fe A139: 파드의 관리 컨트롤러인 응답자는 이 필드를 10000으로 설정하여, 다른 응답자가 자신보다 앞 순서(선점)로도 뒤 순서(폴백)로도 등록할 수 있게 하는 것이 좋다.
io.k8s.api.core.v1.NamespaceCondition/lastTransitionTime:
- 03724a5330458b32 A53: 컨디션의 상태가 마지막으로 바뀐 시각이다.
io.k8s.api.core.v1.NamespaceCondition/message:
- 08229105aabcf9f0 A55: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.core.v1.NamespaceCondition/reason:
- 6f9f96ce1fd8ef32 A12A4A39: 컨디션의 상태가 마지막으로 바뀐 사유로, CamelCase로 쓴 고유한 한 단어이다.
io.k8s.api.core.v1.NamespaceCondition/status:
- 412e33c75a726013 A24A3A4A6: 컨디션의 상태이며 True, False, Unknown 중 하나이다.
io.k8s.api.core.v1.NamespaceList:
- a8bc1db0b6b95538 18: '{kind|은는} {item} 오브젝트 목록이다.'
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perContainer:
- 01f4a8a66e4db649 A30A10A2A2A2A8A2A9: '파드 수준 cgroup(요청량과 한도): Kubelet이 PerPod + (PerContainer * NumReferences)를 더한다.'
- 6c4a40271673ec20 A29A10A2A2A2A35: '컨테이너 수준 cgroup(한도만): 클레임을 참조하는 컨테이너마다 Kubelet이 PerPod + PerContainer를 더한다.'
io.k8s.api.core.v1.NodeCondition/lastTransitionTime:
- b238c7fa39a73f43 A48: 컨디션의 상태가 마지막으로 바뀐 시각이다.
- 79bf43c6190dde8e 4A9A57: 컨디션의 상태가 마지막으로 바뀐 시각이다.
io.k8s.api.core.v1.NodeCondition/message:
- e41b6438a55169f8 A55: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.core.v1.NodeCondition/reason:
- 08120885cf346114 41: 컨디션의 상태가 마지막으로 바뀐 사유를 간략히 나타낸다.
io.k8s.api.core.v1.NodeCondition/status:
- d70985f833080475 36A3A4A6: 컨디션의 상태이며 True, False, Unknown 중 하나이다.
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 891844eae5d5e049 AAA20: 참조 대상의 API 버전이다.
io.k8s.api.core.v1.ObjectReference/kind:
- d16e8649ebd1550a A16: 참조 대상의 리소스 종류이다.
  41d0bd544321d830 7a2b6d44750eab36 A86: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- a339073826bdc13e 31A30: 볼륨이 클레임에서 해제되면 쿠버네티스에서 삭제된다.
  d42c74400694f7bb 439811235e83d7d6 A25A7: 볼륨 플러그인이 삭제를 지원해야 한다.
- 73f7907a4a4e04b0 90: 볼륨이 클레임에서 해제되면 재활용되어, 바인딩되지 않은 퍼시스턴트볼륨의 풀로 돌아간다.
  f567a5940d48c907 489f61423a1cf84a A25A8: 볼륨 플러그인이 재활용을 지원해야 한다.
- cf60cb6620c28141 41A45: 관리자가 볼륨을 수동으로 반환할 수 있도록 현재 단계(Released)에 그대로 둔다.
  37416af6c450c612 3cfccddd03986937 A17A5: 기본 정책은 Retain이다.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- 1a3327f080bee207 3A9A52: 인증서에 허용되는 최대 수명이다.
- 708f3807adc8cea6 A37: 생략하면 kube-apiserver가 86400(24시간)으로 설정한다.
  c9d383fa6cc8042e 79a29c9073223e4e 44: kube-apiserver는 3600(1시간)보다 작은 값을 거부한다.
  d286d8ba073ea7ea 69326c5a7d5485a4 A29: 허용되는 최댓값은 7862400(91일)이다.
- 58c9f504d1198f56 A77A2A9A33: 서명자 구현체는 발급할 인증서의 수명을 MaxExpirationSeconds보다 *짧게* 자유로이 정할 수 있지만, 3600초(1시간) 미만으로 정할 수는 없다.
  8e89c5b046c1b2cb c6862b8fad3bda3a A38: 이 제약 조건은 kube-apiserver가 강제한다.
  2bb050e0ea4afa7d c698d9d64a76df6f 73: '`kubernetes.io` 서명자는 수명이 24시간보다 긴 인증서를 발급하지 않는다.'
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 97434c8ac005a729 A108: 항목에는 오브젝트 메타데이터의 어노테이션과 같은 검증이 적용되며, 추가로 모든 키에 도메인 접두사가 있어야 한다.
  beeee4bbb977d578 d231022adf4a43cf A75: 필드 전체의 크기 제한 외에는 값에 제한이 없다.
- 47092eb8e2ce2875 A47: 서명자는 자신이 지원하는 키와 값을 문서화해야 한다.
  c414ff3b8dcd4e76 fecac058e014257a A57: 서명자는 인식하지 못하는 키가 포함된 요청을 거부해야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- e6267b2a8d6280b6 A11A7A4A6A7A4A7A12: ResourceClaimName과 ResourceClaimTemplateName 중 정확히 하나를 설정해야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 4d02dcf6ed2c4ec5 A59A7A37A7A4: 이 필드는 변경할 수 없으며, 리소스클레임을 생성한 후에는 컨트롤 플레인이 해당 리소스클레임을 변경하지 않는다.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 49581b72caba1372 51: 이 파드는 자신보다 우선순위가 낮은 파드를 선점하지 않는다.
- 66b48aa2828b3055 48: 이 파드는 자신보다 우선순위가 낮은 파드를 선점할 수 있다.
io.k8s.api.core.v1.PodStatus/resourceClaimStatuses:
- 94bab8be95768e41 A21: 리소스클레임의 상태이다.
io.k8s.api.core.v1.PortStatus/error:
- 45d74d1f50a5411b 60A4A8: 내장 오류 값은 이 파일에 지정해야 하며 CamelCase 이름을 사용해야 한다.
- 5265d08e23fdde18 81A4A3: 클라우드 공급자 고유의 오류 값은 이름이 foo.example.com/CamelCase 형식이어야 한다.
io.k8s.api.core.v1.ReplicationControllerCondition/lastTransitionTime:
- c190a2ed686708d0 A56: 컨디션의 상태가 마지막으로 바뀐 시각이다.
io.k8s.api.core.v1.ReplicationControllerCondition/message:
- 08461e4109d6830f A55: 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.core.v1.ReplicationControllerCondition/reason:
- e13503ea5bd6198a A38: 컨디션의 상태가 마지막으로 바뀐 사유이다.
io.k8s.api.core.v1.ReplicationControllerSpec/minReadySeconds:
- b621958a46756ae5 A118: 새로 생성된 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  43da094239f6de5b 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
- 1e97f7c1b6a34ba3 3A4A130: 새로 생성된 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  b20a663b79822f19 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.core.v1.SecretList:
- 495c95aec13d3fdd 17: '{kind|은는} {item} 오브젝트 목록이다.'
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- 40ccf4a4a1d5c50d A34: 셀렉터가 적용되는 레이블 키이다.
io.k8s.api.core.v1.TypedObjectReference/kind:
- 5d1ee27aca32028e A37: 참조 대상 리소스의 타입이다.
io.k8s.api.core.v1.TypedObjectReference/name:
- e02d8320284438cc A37: 참조 대상 리소스의 이름이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 83a38da841a5e405 A18: '알려진 컨디션 타입:'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- 599a5f8c4149e237 8A71: 컨디션을 설정할 때 기준으로 삼은 .metadata.generation이다.
  93691df24ca770af 38ebca7bde5015c6 A72A75: 예를 들어 현재 .metadata.generation이 12인데 .status.conditions[x].observedGeneration이 9이면, 이 컨디션은 인스턴스의 현재 상태를 반영하지 못한 것이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223 24: '{kind|은는} {item} 오브젝트 목록이다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference:
- 634a136d814eea49 A6A25A16: Service.legacy.k8s.io를 가리키는 참조이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/name:
- 616d847b42b441ec 25: 서비스의 이름이다.
  ba4cbfee6ae2deee d0a3630555bbec7f A7: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/namespace:
- 80786ed0324b86e0 35: 서비스의 네임스페이스이다.
  6b8ecbd3b50be0c1 d0a3630555bbec7f A7: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/caBundle:
- 9bf2b0e88ab70a7c 2A8AAA7AA59: 웹훅의 서버 인증서를 검증하는 데 사용하는 PEM 인코딩 CA 번들이다.
  0f10e05eae9e1c18 efba898a0fadb5a3 A49: 지정하지 않으면 API 서버의 시스템이 신뢰하는 루트 인증서가 사용된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- 7e0c2ca90a7ef6cd A59: 웹훅이 클러스터 안에서 실행 중이면 `service`를 사용해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/url:
- af19972ebaa817ca 41AAA22: 웹훅의 위치를 표준 URL 형식(`scheme://host:port/path`)으로 지정한다.
  3ddd50b2014f84ae 2b7a9f868e3b36e4 A38: '`url`과 `service` 중 정확히 하나를 지정해야 한다.'
- ac57c18e99dd2625 A74: '`host`는 클러스터에서 실행 중인 서비스를 가리켜서는 안 되며, 그런 서비스에는 `service` 필드를 사용한다.'
  59804234d950cfdb eae5be9932dae860 A32AAA53AAA31: 일부 API 서버에서는 호스트를 외부 DNS로 찾을 수도 있다(예를 들어 `kube-apiserver`는 클러스터 내부 DNS로 이름을 확인할 수 없는데, 그렇게 하면 계층 구조에 어긋나기 때문이다).
  91ac0904c4a9bd8e 3148b56d97a38659 15AA7: '`host`는 IP 주소일 수도 있다.'
- 8ac2aa772bc13f77 A148: 이 웹훅을 호출할 가능성이 있는 API 서버의 모든 호스트에서 웹훅이 실행되도록 철저히 관리하지 않으면 `localhost`나 `127.0.0.1`을 `host`로 사용하는 것은 위험하다.
  f6345ad23b529682 3db2878f71d9aed8 A65: 이렇게 설치하면 대개 이식성이 떨어져 새 클러스터에서 가동하기가 쉽지 않다.
- f6812a82fddbaca3 A22AAA18: 스킴은 "https"여야 하며, URL은 "https://"로 시작해야 한다.
- 4efab366ac95b929 A54AAA: 경로는 선택 사항이며, URL에 허용되는 문자열이면 무엇이든 쓸 수 있다.
  07215a84ca028006 099d95995cbd6f56 A78: 경로를 사용하여 클러스터 식별자 같은 임의의 문자열을 웹훅에 전달할 수 있다.
- e82c220544e1f0d8 A56A45: '사용자 정보나 기본 인증(예: "user:password@")은 사용할 수 없다. 프래그먼트("#...")와 쿼리 파라미터("?...")도 허용되지 않는다.'
io.k8s.apimachinery.pkg.api.resource.Quantity:
- 9acad26feff05c22 A43: 수를 고정 소수점으로 표현한 것이다.
  094a1b75e4a999f9 79eff364928c5737 A43AAAA3AAAA12A8A1A11: String() 및 AsInt64() 접근자를 제공하며, JSON과 YAML에서 편리하게 마샬링/언마샬링할 수 있다.
- 3e1b570bbc7358e9 A23: 직렬화 형식은 다음과 같다.
- c8a134e4c0b958f1 A125A48A18A63: '세 가지 지수 형식 중 어느 것을 사용하든, 수량은 절댓값이 2^63-1보다 큰 수를 나타낼 수 없으며 소수점 아래 자릿수가 3자리를 넘을 수도 없다. 더 큰 수는 상한값으로 제한되고, 더 정밀한 수는 올림된다(예: 0.1m은 1m으로 올림된다). 더 크거나 작은 수량이 필요해지면 이 범위는 앞으로 확장될 수 있다.'
- 0cf2dbff0744c2b2 A4A104: 문자열에서 파싱한 Quantity에는 접미사의 타입이 보존되며, 직렬화할 때 같은 타입이 다시 사용된다.
- 449d9771364b0286 A16A31: Quantity는 직렬화되기 전에 "정규 형식"으로 변환된다.
  9c6663ddcf9e82ba 0af7a80bce7874f9 A12A73A15: 즉, 다음을 충족하도록 지수/접미사를 올리거나 내린다(그에 맞춰 가수도 늘리거나 줄인다).
- c7ae4667f4621623 A16: 정밀도가 손실되지 않는다.
- 7e304802b0bfa620 A30: 소수부가 출력되지 않는다.
- b367473e5c06d80d A37: 지수(또는 접미사)가 가능한 한 크다.
- bcb8a8dee02b2abd A44: 음수가 아니면 부호는 생략된다.
- e3715b25088144fa 19: 1.5는 "1500m"으로 직렬화된다.
- 655805ce6346e88a A19A1: 1.5Gi는 "1536Mi"로 직렬화된다.
- a5e5f5311f20491d A22AAAAA45: 참고로 수량은 내부에서 부동 소수점 수로는 절대 표현되지 않는다.
  447e9953f31150a4 9b5b8ac26347a1f2 A32: 애초에 이를 위해 만든 형식이다.
- 7495f972948e3771 A94: 정규 형식이 아닌 값도 형식이 올바르기만 하면 파싱되지만, 다시 출력할 때는 정규 형식이 된다.
  e2c3750c56b17f91 01ad8bb3e0d5cd2e A33: (그러므로 항상 정규 형식을 사용하거나, 아니면 diff로 비교하지 않는다.)
- b83f531a40b54f18 A169: 별도의 처리 코드 없이는 수를 다루기 어렵도록 일부러 설계한 형식으로, 구현자도 고정 소수점 방식을 쓰도록 유도하려는 것이다.
- 105330d0ce9be5d9 14A11: '`<quantity>`: `<signedNumber><suffix>`'
- 190266220c5ee75a 5: '`<digit>`: `0 | 1 | ... | 9`'
- 2d564fe999d3e265 22: '`<digits>`: `<digit> | <digit><digits>`'
- fe40ca7e74f70589 36: '`<number>`: `<digits> | <digits>.<digits> | <digits>. | .<digits>`'
- ec7074f6d5a0023e 4: '`<sign>`: `"+" | "-"`'
- 4546eff03feb7071 6A21: '`<signedNumber>`: `<number> | <sign><number>`'
- 1b0eb89a29aea593 6A21: '`<signedDigits>`: `<digits> | <sign><digits>`'
- 57944672e8ea732a 12AA7A14AA: '`<suffix>`: `<binarySI> | <decimalExponent> | <decimalSI>`'
- 1db12fccef4454d0 6AAA1A1A1A1A1A1: '`<binarySI>`: `Ki | Mi | Gi | Ti | Pi | Ei`'
- f9bde68af2b6cded 7AA4AAAAA: '`<decimalSI>`: `n | u | m | "" | k | M | G | T | P | E`'
- 61f84cc820ee1b29 7A14A5A6A5: '`<decimalExponent>`: `"e" <signedDigits> | "E" <signedDigits>`'
- b66a12587e7a83c1 A43AA: 참고로 `<decimalSI>`에 `""`인 경우가 있으므로 `<suffix>`는 비어 있을 수 있다.
  594ccc3dcd07e14f a24e6955dbac82ce A8AAA5A28: '`<binarySI>`에서는 1024 = 1Ki이지만 1000 = 1k이며, 이 대소문자 표기는 작성자가 정한 것이 아니다.'
  4e2200fa83d06f9e 46567fb4f8e39238 A23A14: http://physics.nist.gov/cuu/Units/binary.html 문서를 참고한다.
- 03cefb679a9e6eca A114A17A20AA18A9A112A88A104A47A4A4A7A5A4: 10진 수량의 크기는 2^63-1로 제한되지 않으며, 어떤 수량도 소수점 이하 세 자리로 제한되지 않는다. "18446744073709551616"은 값이 유지되고, "1.2345"는 정밀도가 유지된다(String은 이 값을 "1234500u"로 표시한다). 다만 binarySI 수량은 파싱할 때 경고 없이 2^63-1로 제한되므로 "8Ei"는 2^63-1로 파싱된다. 파싱할 때 유효 숫자는 최대 29자리까지 유지되며(모든 int64 값을 나노 정밀도로 표현하기에 충분하다), 이를 넘는 정밀도는 0에서 멀어지는 방향으로 올림된다. 또한 파싱할 때 값은 나노 단위까지만 보존되고, 그보다 세밀한 0이 아닌 값은 0에서 멀어지는 방향으로 올림되므로 "0.9n"은 "1n"이 된다. 파싱할 때 지수는 소수점 이하 자릿수를 반영한 뒤 [-2147483647, 2147483647] 범위를 벗어나면 경곗값으로 고정되므로, "0.01e2147483649"는 값이 유지되지만 "1e4294967297"은 1e2147483647로 파싱된다. 여기에 더해 int64 접근자는 값을 어림하며 오버플로를 일으킬 수 있다. Value, MilliValue, ScaledValue를 참고한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- ad09ae317d24da38 AAAA69: 그룹의 이름, 지원되는 버전, 선호 버전을 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27 23: 그룹의 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- b4d645704b2a7f50 9A32AAA38: API 서버가 선호하는 버전이며, 대개 스토리지 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8fbb7ce8d982af60 12AAAA37: 이 그룹을 제공하는 서버 주소를 클라이언트 CIDR별로 담은 맵이다.
  5d1f6fdab22ecdf4 c55194715c112d4e A66: 클라이언트가 가장 효율적인 네트워크 경로로 서버에 접근할 수 있게 하려는 것이다.
  5aeeca995d073aa9 f430dc4178f7d01d A47AAAA13: 클라이언트는 자신이 속한 CIDR의 서버 주소를 사용할 수 있다.
  09efdb967bcfc15a 193053b36f1142bb A56AAAA: 여러 개가 일치하면 가장 길게 일치하는 CIDR를 사용해야 한다.
  5b10dcbdc8bca52d 8d90fd666e64a565 A24AAAA34: 서버는 클라이언트가 속할 수 있다고 판단한 CIDR만 반환한다.
  4253b3ffdea90892 a44682e079a9d849 A38AAAAAA46AA: 예를 들어 마스터는 클라이언트가 내부 IP로 서버에 접근한 경우에만 내부 IP CIDR를 반환한다.
  b76bc3b60feaf479 625cb4dde1ba9a73 A12AA8A10AA3A16A5A28AA: 서버는 X-Forwarded-For 헤더, X-Real-Ip 헤더, request.RemoteAddr 순서로 클라이언트 IP를 확인한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204 42: 이 그룹에서 지원되는 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- 2520bd15816a27fd AAAA4A12AAAA31AAA6: 클라이언트가 /apis에서 API를 탐색하는 데 쓰는 APIGroup 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 9ea6d8547c3a8b0a 15AAAA4: APIGroup 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- bfb531584e6a6833 AAAA58: 리소스의 이름과 네임스페이스 범위 여부를 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0 64: '이 리소스가 속한 리소스 묶음의 목록이다(예: ''all'').'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0 37: 리소스의 선호 그룹이다.
  3f31aeb56fcf7aba b809e738304ba545 A46: 비어 있으면 이 리소스를 담은 목록의 그룹을 뜻한다.
  6926931e65e2d22e 8601ae316a245615 A50A4: '하위 리소스에서는 값이 다를 수 있다(예: Scale).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 709af804a2c91070 29A26: '리소스의 종류이다(예: 리소스 ''foo''의 종류는 ''Foo''이다).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d 32: 리소스의 복수형 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e 47: 리소스가 네임스페이스 범위인지 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- 82256a8c0c6710c3 5A45: 리소스에 권장되는 짧은 이름의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 98ea220ce200a774 8A33: 리소스의 단수형 이름이다.
  420a26386ac80942 6212092e6983f5b4 A49: 덕분에 클라이언트는 단수형과 복수형을 직접 따지지 않고 주어진 그대로 쓸 수 있다.
  50e381b4f340d437 43ca7310320a6c73 A10A95AAA9: 항목 하나의 상태를 보고할 때는 singularName이 더 적절하며, kubectl CLI에서는 단수형과 복수형을 모두 쓸 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 2b6e511b9788ea0a A90: 스토리지 버전, 즉 이 리소스가 데이터 저장소에 기록될 때 변환되는 버전의 해시 값이다.
  d490e0315917de97 9b78202366053f68 A34: 클라이언트는 이 값을 해석해서는 안 된다.
  3596289661c66ab4 c8066e52a623ada5 A38: 값이 같은지 비교하는 용도로만 쓸 수 있다.
  2435bfc3d0f4c7f9 d3332377ba2caa2c A53: 알파 기능이며 앞으로 변경되거나 제거될 수 있다.
  2caedd23c4be53a8 e65ecc28524b03e0 A41A6A6A23: API 서버는 StorageVersionHash 기능 게이트가 활성화된 경우에만 이 필드를 채운다.
  c8457a212cce9cbc 1b608e341cd2e723 A43: 기능이 승격된 뒤에도 이 필드는 선택 사항으로 남는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9 103: 지원되는 쿠버네티스 동사의 목록이다(get, list, watch, create, update, patch, delete, deletecollection, proxy 포함).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- 46d5ae78ebb50b6a 41A48A98: '리소스의 선호 버전이다. 비어 있으면 이 리소스를 담은 목록의 버전을 뜻한다. 하위 리소스에서는 값이 다를 수 있다(예: 상위 리소스가 속한 그룹의 v1beta1 버전에 속하면서 값은 v1인 경우).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- ccea97fda9211f01 AAAA7A12AAAA107: APIResource 목록이며, 특정 그룹과 버전에서 지원되는 리소스의 이름과 네임스페이스 범위 여부를 노출하는 데 사용된다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- 4bd663ef0c7506d9 5A30AAAA7A8: 이 APIResourceList의 대상 그룹과 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c 60: 리소스의 이름과 네임스페이스 범위 여부를 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 51f5ccff4493e3f5 AAAA66AAA35AAA: 클라이언트가 레거시 v1 API의 루트 경로인 /api에서 API를 탐색할 수 있도록 사용 가능한 버전을 나열한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00 41: 사용 가능한 API 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- a446f47f80f7fecc A58AAAA7: 이 API 리소스의 현재 상태를 한 가지 측면에서 자세히 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 124313fe684c2ace 4A9A62: 컨디션의 상태가 마지막으로 바뀐 시각이다.
  215c5ce05f53be2c db8a32e33723820f A44: 컨디션이 나타내는 실제 상황이 바뀐 시각이어야 한다.
  801a3ab264239618 cfa34ec2b09ab325 A38AAA24: 그 시각을 알 수 없으면 API 필드가 바뀐 시각을 사용해도 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0 65: 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
  9f7319cef2fcd1a0 3e513c27b858517d A21: 빈 문자열일 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54 86: 컨디션이 마지막으로 전환된 사유를 나타내는 프로그램용 식별자를 담는다.
  90bab1a9c13b7efb 12a205172cef23ac A121AAA: 특정 컨디션 타입을 만드는 쪽은 이 필드에 올 수 있는 값과 그 의미, 그리고 그 값을 API로 보장할지를 정의할 수 있다.
  170819428c9f4ed4 d5f8616bc2a46d54 A16A4A9: 값은 CamelCase 문자열이어야 한다.
  35b212d74b13f615 86586846d4f191f5 A21: 이 필드는 비어 있을 수 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- a69d7594e0ea1024 17A4A20A4A3: 컨디션의 타입이며, CamelCase 또는 foo.example.com/CamelCase 형식으로 쓴다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 68adea289e801853 A5A33AAA6: API 오브젝트를 삭제할 때 지정할 수 있는 옵션이다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 47a7ae97990c8224 AAAA61: 이 오브젝트를 표현하는 데 쓰인 스키마의 버전을 정의한다.
  cf9ee98a80a68aa0 7d1c94a43180172c A90: 서버는 인식한 스키마를 최신 내부 값으로 변환해야 하며, 인식할 수 없는 값은 거부할 수 있다.
  aff889e14fc50ed5 9286fdac20927b30 A85: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 8370ec6d88b5e321 A56: 지정하면 수정 사항을 저장하지 않는다.
  4493894e19d5c962 d41513da175882ab A25A72: dryRun 값이 유효하지 않거나 인식되지 않으면 오류 응답이 반환되고 요청은 더 이상 처리되지 않는다.
  d0002b8148cd9d22 867eade567bb07d2 A13: 허용 값은 다음과 같다.
- 85fab0e6a935b9f0 A32: 'All: 드라이 런의 모든 단계가 처리된다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- d55da8db9fa7e39e A49: 오브젝트를 삭제하기까지의 시간(초)이다.
  88ab3115f8da27b1 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  ac8481da992f57a6 87e922f20adf02e0 A37: 0이면 즉시 삭제한다.
  3958a39e3828a297 50b0cf7f577542d2 A65: 이 값이 nil이면 지정한 타입의 기본 유예 기간이 사용된다.
  ec13112dddcae4fe 3e449fbbd04e69b6 A38: 지정하지 않으면 오브젝트별 기본값이 적용된다.
  ba4345aa5c1a984c 9ab036d74d6555b1 26: 0은 즉시 삭제를 의미한다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- 255002b3504c48db 108: true로 설정하면, 일반적인 삭제 과정이 오브젝트 손상 오류로 실패할 때 리소스를 안전하지 않은 방식으로 삭제한다.
  956d594cff6725e1 bfd0d98f20b86925 A169: 'a) 데이터를 변환할 수 없거나(예: 복호화 실패) b) 오브젝트로 디코딩하는 데 실패하여 기반 스토리지에서 리소스를 가져올 수 없으면 그 리소스는 손상된 것으로 본다.'
  f3850c12b24d06c4 5b70f989ad9794d4 AAAA97: '참고: 안전하지 않은 삭제는 파이널라이저 제약 조건을 무시하고, 전제 조건 검사를 건너뛰며, 스토리지에서 오브젝트를 제거한다.'
  51a17f340c9bcec5 6c1616acce4b90fe AAAAAAAA114: '경고: 이렇게 삭제하는 리소스와 관련된 워크로드가 일반적인 삭제 과정에 의존하면 클러스터가 손상될 수 있다.'
  0ca4287b64d93e7f f7bcc11f38cac94a A11AAAAAA19: 어떤 결과가 생기는지 정확히 알고 있는 경우에만 사용한다.
  6c4dbb361844063d 4e45b352b86306c9 A50: 기본값은 false이며, 활성화하려면 사용자가 명시적으로 선택해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 605db8f6d0303dc2 A32AAAA28: 이 오브젝트에 해당하는 REST 리소스를 나타내는 문자열 값이다.
  00ab4c9a8ea551cb e1a309d5c5f6de19 A59: 서버는 클라이언트가 요청을 보낸 엔드포인트에서 이 값을 추론할 수 있다.
  700792545df68ab3 d2ca280e92af802b A14: 업데이트할 수 없다.
  4955cce0b4062099 8f43f8a35c733222 A1A4A3: CamelCase로 쓴다.
  6a4087bc4a882b01 7a2b6d44750eab36 A86: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 87ba010c7839038d A21A10A32: '사용 중단: 이 필드는 1.7에서 사용 중단될 예정이므로 PropagationPolicy를 사용한다.'
  fd30cdf8285b47af dfb9d7c8af322e71 A34: 종속 오브젝트를 고아로 남길지 여부이다.
  e1e49d3f9d8ef0d4 c24fce38ebc438ef A76: '"orphan" 파이널라이저는 이 값이 true이면 오브젝트의 파이널라이저 목록에 추가되고 false이면 그 목록에서 제거된다.'
  8ffc6aa4b77bdc99 326e2b4485ed6d3c A16A10A23: 이 필드와 PropagationPolicy 중 하나만 설정할 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- 1210988e2a717b14 A41: 삭제를 수행하기 전에 충족해야 하는 조건이다.
  1175ee3e8105007a b4b2345fdd6debbf A13A27: 충족할 수 없으면 409 Conflict 상태가 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- 8a1f959ac9847cff A44: 가비지 수집의 수행 여부와 방법이다.
  dd83f14c0215fe60 cf3c1e42f6ab2135 A16A5A27: 이 필드와 OrphanDependents 중 하나만 설정할 수 있다.
  b83b82fe8daf8688 bda4e1763093c97b A107: 기본 정책은 metadata.finalizers에 설정된 기존 파이널라이저와 리소스별 기본 정책에 따라 결정된다.
  354ae3ec2adfb356 cd85df529273a3ee A18A24A69A64: 허용 값은 'Orphan'(종속 오브젝트를 고아로 남김), 'Background'(가비지 수집기가 백그라운드에서 종속 오브젝트를 삭제하도록 허용), 'Foreground'(모든 종속 오브젝트를 포그라운드에서 삭제하는 캐스케이딩 정책)이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 4f063db0e3a576eb A4A7A82: 키와 값, 둘의 관계를 정하는 연산자로 이루어진 셀렉터이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d 51: 요구 사항이 적용되는 필드 셀렉터 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29 49: 키와 값 집합의 관계를 나타낸다.
  5608c63741d6235c 033cddc20727dc9b A16A1A2A1A5A3A2A4: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
  2db19127cd94c2a6 01f26811e5680a7a A35: 연산자 목록은 앞으로 늘어날 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895 29: 문자열 값의 배열이다.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: 연산자가 In 또는 NotIn이면 values 배열은 비어 있어서는 안 된다.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 491327ead9228398 A5A39A5AAAA6: 필드 집합을 트라이(trie) 같은 자료 구조에 담아 JSON 형식으로 저장한다.
- 0348e4b7ef4c9507 A105A245A18A49: 각 키는 '.'(필드 자체를 나타내며 항상 빈 집합에 매핑된다)이거나, 하위 필드 또는 항목을 나타내는 문자열이다. 문자열은 다음 네 가지 형식 중 하나를 따른다. 'f:<name>'에서 <name>은 구조체의 필드 이름 또는 맵의 키이다. 'v:<value>'에서 <value>는 목록 항목의 정확한 JSON 형식 값이다. 'i:<index>'에서 <index>는 목록 내 항목의 위치이다. 'k:<keys>'에서 <keys>는 목록 항목의 키 필드를 그 고유한 값에 매핑한 맵이다. 키가 빈 Fields 값에 매핑되면 그 키가 나타내는 필드는 집합에 속한다.
- 1b220b13dcfbb1e0 A51: 정확한 형식은 `sigs.k8s.io/structured-merge-diff`에서 정의한다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 18f7425753eac885 A4A17A8A30: 그룹과 리소스를 지정하지만 버전을 강제하지 않는다.
  e967a18dfacab112 d0aee2d70a7b3730 A83: 조회 단계에서 불완전한 타입을 만들지 않고도 대상을 식별할 수 있어 유용하다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 3d7fc87ba8034033 A4A55: 특정 버전의 "group/version" 문자열과 "version" 문자열을 담는다.
  818e7b4280ee2ed3 f509d5929c6bcb8d A33: 확장성을 유지하기 위해 구조체로 되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- a4d82b647bfbc3a9 5A18AAA36: API 그룹과 버전을 "group/version" 형식으로 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249 44: 버전을 "version" 형식으로 지정한다.
  2a453f4cf02e2c65 638e09df65415676 A45A4A6: 클라이언트가 GroupVersion을 직접 분리하는 수고를 덜어 준다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 15a6e1620c0f25cc A45: 리소스 집합을 대상으로 하는 레이블 쿼리이다.
  8f152980d501e116 38c0a8c775cdc6cd A15A13A13AAA2: matchLabels와 matchExpressions의 결과는 AND로 결합된다.
  0880dfc47ae3bcd7 2746867f787bf621 A36: 빈 레이블 셀렉터는 모든 오브젝트와 일치한다.
  bc95f874b2e42603 05f68574f4fe8598 A33: null인 레이블 셀렉터는 어떤 오브젝트와도 일치하지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- c999b13a98868c68 5A44: 레이블 셀렉터 요구 사항의 목록이다.
  b2d740de85a420b7 1eacee06513248c4 A17AAA2: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 4a8cbc81aa1e82cf 5A26: '{key,value} 쌍의 맵이다.'
  f9cf4c14af72f981 db396998ab9294ed A24A38A41A35: matchLabels 맵의 {key,value} 하나는 key 필드가 "key"이고 연산자가 "In"이며 values 배열에 "value"만 들어 있는 matchExpressions 요소와 같다.
  f0934d9d676d0904 1eacee06513248c4 A17AAA2: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- a82dcbb32ebcd17f A96: 키와 값, 둘의 관계를 정하는 연산자로 이루어진 레이블 셀렉터 요구 사항이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c 40: 셀렉터가 적용되는 레이블 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29 49: 키와 값 집합의 관계를 나타낸다.
  7f06b59b3e654155 f060725c1880bfb1 A16A1A2A1A8A3A2A4: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895 29: 문자열 값의 배열이다.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: 연산자가 In 또는 NotIn이면 values 배열은 비어 있어서는 안 된다.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  cf05d41c7810186d 358b2386333545fc A44: 이 배열은 전략적 병합 패치를 적용할 때 교체된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 5585b061251bbb7c A3A87: 목록과 여러 상태 오브젝트 같은 합성 리소스에 있어야 하는 메타데이터이다.
  44ec2c54912fd7a7 6b549ed910e54e81 A24A5A3A3A3: 리소스에는 {ObjectMeta, ListMeta} 중 하나만 있을 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- 35b44e8b89c4d164 105: 사용자가 반환 항목 수에 한도를 지정했을 때 설정될 수 있으며, 서버에 데이터가 더 있음을 나타낸다.
  b4010079708c1403 ea52a3dfa1896717 A117: 클라이언트가 해석해서는 안 되는 값이며, 이 목록을 제공한 엔드포인트에 다시 요청하여 사용 가능한 다음 오브젝트 집합을 가져오는 데 사용할 수 있다.
  c53a209958e8f231 640d41fbd617d332 A105: 서버 구성이 변경되었거나 몇 분 넘게 지났으면 일관된 목록을 이어서 가져오지 못할 수 있다.
  cb76d734d6e1bbce eaa82993246789d6 A10A136: 이 토큰을 오류 메시지에서 받은 경우가 아니면, 이 continue 값을 사용할 때 반환되는 resourceVersion 필드는 첫 번째 응답의 값과 같다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- fbed4fb54d2fb9ae 9A3A78: 이 목록 응답에 포함되지 않은 나머지 항목의 수이다.
  e19b3e41670dc7c2 ee3b2215c8918e33 A138: 목록 요청에 레이블 셀렉터나 필드 셀렉터가 있었으면 남은 항목의 수를 알 수 없으므로 이 필드는 설정되지 않고 직렬화할 때 생략된다.
  cedb898e62a0027e 5e476b34c1e953a5 A161: (청크로 나누지 않았거나 마지막 청크여서) 목록이 끝까지 반환되었으면 남은 항목이 없으므로 이 필드는 설정되지 않고 직렬화할 때 생략된다.
  2262a0641c4d8c6b e6e2700b2b6ba32b A33: v1.15 미만의 서버는 이 필드를 설정하지 않는다.
  af8a7381306b3bfa b439f1780c7ec079 A27A3A36: remainingItemCount는 컬렉션의 크기를 *추정*하는 데 쓰는 값이다.
  fcb6f670d35fbd7b 62f831f11f53a5f4 A33A3A22: 클라이언트는 remainingItemCount가 설정되어 있거나 정확하다고 가정해서는 안 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- 297d0ebda8341111 A111: 이 오브젝트의 서버 내부 버전을 식별하는 문자열로, 클라이언트가 오브젝트의 변경 여부를 판단하는 데 사용할 수 있다.
  242250dd0f41b185 043f8a11b32fd009 A68: 클라이언트는 이 값을 해석해서는 안 되며, 수정하지 않고 그대로 서버에 다시 전달해야 한다.
  bb8d1e0334d15c04 f0fa8bd598cf121e A19: 시스템이 채운다.
  dce2743876145c9c 4fed3970dcc0d31d A7: 읽기 전용이다.
  bf959560eef48dd4 0f908080681e18c3 A108: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- 864f35faceb29e3c A13A59: '사용 중단: selfLink는 시스템이 더 이상 채우지 않는 레거시 읽기 전용 필드이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- 22510c32ed6bf77f 5A93: 요청의 샤드 셀렉터에 따라 전체 컬렉션 중 일부만 목록에 담긴 경우에 설정된다.
  19e5676a1f5bfa98 cc93d3fc6a837ecc A86: 클라이언트가 어떤 샤드를 받았는지 확인하고 샤딩된 응답을 병합할 수 있도록 셀렉터를 그대로 돌려준다.
  ce40c7d0c664893a 4a4bc1831e3d4c2f A76: 클라이언트는 샤딩된 목록 응답을 컬렉션 전체인 것처럼 캐시해서는 안 된다.
- 97775599a9096459 A39A6A3A2A15: 알파 필드이며 ShardedListAndWatch 기능 게이트를 활성화해야 한다.
- 77863597ca2a043d A42A6A3A2A15: 베타 필드이며 ShardedListAndWatch 기능 게이트를 통해 기본적으로 활성화되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 6f542487209b0ba9 A6A5A18A4A57: 워크플로우 ID, FieldSet, 그리고 그 필드 집합이 적용되는 리소스의 그룹 버전으로 이루어진다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 1040cea138dfba8c AAAA62: 이 필드 집합이 적용되는 리소스의 버전을 정의한다.
  c26659d3391dc71f 08fe6b84c995d90e A41AAAA11: 형식은 최상위 APIVersion 필드와 마찬가지로 "group/version"이다.
  68ee85c49ba26935 ae9f8ccb8674ad94 A79: 필드 집합은 자동으로 변환할 수 없으므로 그 버전을 추적해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- d011c83efb49bf9b A5A58: 필드의 형식과 버전을 구별하는 값이다.
  25ceed574195714b de6a28c8581fba6e A35A5A: 현재 가능한 값은 "FieldsV1" 하나뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 0c1865125eb8fc0f A5A13AAAA29A5A4: '"FieldsV1" 타입에 설명된 첫 번째 버전의 JSON 형식으로 필드를 담는다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 372edbaae85ca6e2 A52: 해당 필드를 관리하는 워크플로우의 식별자이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 54ade13c1e6cf907 A43A6A5A16: 이 ManagedFieldsEntry를 생성한 작업의 타입이다.
  700eb00baf98ec68 03e6639a290afc0f A32A7A5: 이 필드의 허용 값은 'Apply'와 'Update'뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- be8dd377ef24ed77 A113: 해당 오브젝트를 업데이트하는 데 사용된 하위 리소스의 이름이며, 주 리소스를 통해 오브젝트를 업데이트했으면 빈 문자열이다.
  3cf6661bb8ceae54 9954881c3e413fa6 A78: 이름이 같은 필드 관리자도 이 필드의 값으로 서로 구별한다.
  6b3f57e7da00b127 76beb32f5e375fe2 A77: 예를 들어 필드 관리자의 이름이 같아도 상태 업데이트와 일반 업데이트는 구별된다.
  d76fa40cb66ba0d5 808ad4f37bdad53e A10AAAA28A66: 참고로 APIVersion 필드는 Subresource 필드와 관련이 없으며 항상 주 리소스의 버전에 대응한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e3df7ebba72977a2 A26A6A18: ManagedFields 항목이 추가된 시점의 타임스탬프이다.
  0c5b59ca38c72170 5edd36543e1d332f A99: 필드가 추가되거나, 필드 관리자가 자신이 소유한 필드의 값을 하나라도 변경하거나 필드를 제거하는 경우에도 타임스탬프가 업데이트된다.
  a1743e28a5f926e8 c51521d8f7391712 A86: 다른 필드 관리자가 필드를 넘겨받아 그 필드가 항목에서 제거되는 경우에는 타임스탬프가 업데이트되지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 2875773962199468 A4A14A32: 정밀도가 마이크로초 단위인 Time이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 0c5ee24f6ad9580c A5A84: 사용자가 생성해야 하는 모든 오브젝트를 비롯하여, 저장되는 모든 리소스에 있어야 하는 메타데이터이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- ecca921487de1946 A118: 리소스와 함께 저장되는 비정형 키-값 맵으로, 외부 도구가 임의의 메타데이터를 저장하고 가져오기 위해 설정할 수 있다.
  25ea125f6bc62811 e13adf164526b7e0 A58: 어노테이션은 쿼리할 수 없으며, 오브젝트를 수정할 때 보존해야 한다.
  fde4138dab928f31 14c733f58fc48730 A73: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- b646e8468a49d679 A7A69: 이 오브젝트가 생성된 시점의 서버 시각을 나타내는 타임스탬프이다.
  051f0fbaac9245f5 053eb2fdb09fde76 A67: 이 시각이 여러 작업의 실제 선후 관계와 일치한다는 보장은 없다.
  ad82d64a64763f53 93f6ab5eb172c9bd A24: 클라이언트는 이 값을 설정할 수 없다.
  b37c216fea4795f8 4e44f637796ea2d9 A16AAA11AAA: RFC3339 형식으로 표현되며 UTC 기준이다.
- f0fa8bd598cf121e A19: 시스템이 채운다.
  f9613d7c6bc1a4d9 4fed3970dcc0d31d A7: 읽기 전용이다.
  c3c25e0f67a3a4ae 3ec1eb4b8eae33c7 A11: 목록에서는 null이다.
  a5ce82e6637d67a9 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- 6ca344594fcaa1ab A89: 이 오브젝트가 시스템에서 제거되기 전에 그레이스풀하게 종료할 수 있도록 주어지는 시간(초)이다.
  e4a617897f24904e 0cabe1efcd407dd5 A18A17: deletionTimestamp도 설정된 경우에만 설정된다.
  a4d54296c126c4b9 c61cea85ee811db9 A17: 값은 줄일 수만 있다.
  f947d6058c704c50 4fed3970dcc0d31d A7: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 1c6e1fbf5f95fa16 A7A10AAA43: 이 리소스가 삭제될 날짜와 시각이며 RFC 3339 형식이다.
  30c2d8bd6702c3d4 67d5396edbe94d02 A98: 이 필드는 사용자가 그레이스풀 삭제를 요청하면 서버가 설정하며, 클라이언트가 직접 설정할 수 없다.
  24ea9c844ccc5f2b 2ff4e7c77e4ea776 A135: 이 필드의 시각이 지나고 파이널라이저 목록이 비면 리소스는 삭제될 것으로 예상된다(리소스 목록에 보이지 않고 이름으로도 접근할 수 없게 된다).
  d5d7b143d06d865d 4325ab5370c23afa A54: 파이널라이저 목록에 항목이 있는 동안에는 삭제가 차단된다.
  e962762a999972bf 24d6b9fe410788ab A14A126: deletionTimestamp는 한번 설정되면 해제하거나 더 늦출 수 없지만 앞당길 수는 있으며, 이 시각 전에 리소스가 삭제될 수도 있다.
  204a38d1aecef297 d1549e861826c78e A50: 예를 들어 사용자가 30초 뒤에 파드를 삭제하도록 요청할 수 있다.
  84b4fb075eb6949f 92a53d1b2b3054cc A2A73: 그러면 Kubelet은 파드의 컨테이너에 그레이스풀 종료 시그널을 보낸다.
  fd11c247ac20af90 c997facc64af11bb A18A36AAAAAAA48AAA: 30초가 지나면 Kubelet은 컨테이너에 강제 종료 시그널(SIGKILL)을 보내고, 정리를 마친 후 API에서 파드를 제거한다.
  a9ddfa1c0aafa416 90391b4a706a54f9 A150: 네트워크가 분할된 경우, 리소스가 완전히 종료되었음을 관리자나 자동화된 프로세스가 확인할 때까지 오브젝트는 이 시각이 지나도 남아 있을 수 있다.
  472a85c33ea0b7c3 feb91162b209b0bd A53: 설정되어 있지 않으면 오브젝트의 그레이스풀 삭제가 요청되지 않은 것이다.
- 6109846930db5a86 A51: 그레이스풀 삭제가 요청되면 시스템이 채운다.
  cf50993e1b9cccc8 4fed3970dcc0d31d A7: 읽기 전용이다.
  ce367ce07ae79af0 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- e098a3b3290784a2 A49: 레지스트리에서 오브젝트를 삭제하려면 먼저 이 파이널라이저(finalizer) 목록이 비어 있어야 한다.
  1b5bd098d76c7a2c f558699fa4d158f9 A81: 각 항목은 담당 컴포넌트의 식별자이며, 그 컴포넌트가 해당 항목을 목록에서 제거한다.
  d98907fe9cf2f70f 0a74c4afc01afffe A12A60: 오브젝트의 deletionTimestamp가 nil이 아니면 이 목록의 항목은 제거만 할 수 있다.
  cca8cbfff73fcd60 38936c776ef75ba7 A43: 파이널라이저는 어떤 순서로든 처리하고 제거할 수 있다.
  c712137361d9b155 4ca23d2afa27d781 A6AAA59: 순서를 강제하면 파이널라이저가 멈춰 버릴 위험이 크므로 순서는 강제하지 않는다.
  3101a066abdeece7 533dab726d00e723 58: finalizers는 공유 필드이므로 권한이 있는 행위자라면 누구나 순서를 바꿀 수 있다.
  e592b4f311b3d6c2 b4c25c2a498b6db8 A249: 파이널라이저 목록을 순서대로 처리하면, 첫 번째 파이널라이저의 담당 컴포넌트가 뒤쪽 파이널라이저의 담당 컴포넌트에서 올 신호(필드 값, 외부 시스템 등)를 기다리다가 교착 상태에 빠질 수 있다.
  dfa8425d390d2300 370eaf5cbc9b54a8 A108: 순서를 강제하지 않으면 파이널라이저끼리 자유롭게 순서를 정할 수 있으며, 목록의 순서가 바뀌어도 영향을 받지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 565cebfabea3429c A7A57AAAAAA3A26: Name 필드를 지정하지 않은 경우에만 서버가 고유한 이름을 생성하는 데 사용하는 접두사이며 선택 사항이다.
  42203cb04a33c20e d1cbc5d5f7c0804b A74: 이 필드를 사용하면 클라이언트에 반환되는 이름은 전달한 이름과 달라진다.
  4bbfe5b40860a4ac 370105b17103fd2d A43: 이 값 뒤에 고유한 접미사가 붙는다.
  ecde06987a6b8d5b 14edf2d794659124 A45A86: 지정한 값에는 Name 필드와 같은 검증 규칙이 적용되며, 서버에서 중복을 피하려고 붙이는 접미사의 길이만큼 잘릴 수 있다.
- 468309914c087453 A66: 이 필드를 지정했는데 생성된 이름이 이미 존재하면 서버는 409를 반환한다.
- 35e050b86386c834 A12A17: Name을 지정하지 않은 경우에만 적용된다.
  dca20f7a6d2b947a 95e66aec59a43407 A87: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- c3a36e73a2f65ae3 A62: 의도한 상태의 특정 세대를 나타내는 시퀀스 번호이다.
  f3621110b7ddbc00 f0fa8bd598cf121e A19: 시스템이 채운다.
  9c0982a66a4eff4d 4fed3970dcc0d31d A7: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 0f015e4c51239260 A80: 오브젝트를 정리하고 분류하는(적용 범위를 정하고 선택하는) 데 사용할 수 있는 문자열 키와 값의 맵이다.
  55e5531a1dbf9ced 02d89a02a622cf81 A51: 레플리케이션컨트롤러 및 서비스의 셀렉터가 일치 여부를 판단하는 기준이 될 수 있다.
  f84a90fb1a0669b0 9299697d342a3a0c A68: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 3e3a9e3b004a129a A6A73: 워크플로우 ID와 버전을 그 워크플로우가 관리하는 필드 집합에 매핑한다.
  68abce9c295cb3b0 df82383eb3bfc1a1 A89: 주로 내부 관리용이며, 사용자는 보통 이 필드를 설정하거나 이해할 필요가 없다.
  96c0cf7540e372b8 b5a5949112ebaa53 A78: 워크플로우는 사용자의 이름, 컨트롤러의 이름 또는 "ci-cd" 같은 특정 적용 경로의 이름일 수 있다.
  17cea3d4a4d93790 b29e814cb7fd702e A74: 필드 집합은 항상 워크플로우가 오브젝트를 수정할 때 사용한 버전을 따른다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- e6e364473f03d676 A31: 이름은 네임스페이스 안에서 고유해야 한다.
  53e8d0eea30855db 0c2c7bbad3aaad99 A120: 리소스를 생성할 때 필수이지만, 일부 리소스에서는 클라이언트가 적절한 이름을 자동으로 생성해 달라고 요청할 수도 있다.
  0a71a1a8784b6103 780f58c2f6f12407 A70: 이름은 주로 생성의 멱등성을 보장하고 구성을 정의하는 데 쓰인다.
  2d58c5cf9eac806d d2ca280e92af802b A14: 업데이트할 수 없다.
  b52f0c47140e0d9d e7f769027315fd4e A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- 74c47619022d788f A54: 이름이 고유해야 하는 범위를 정의한다.
  f55759af8f8a54e9 573316b4a0e118bc A86: 빈 네임스페이스는 "default" 네임스페이스와 같지만, 정규 표기는 "default"이다.
  c350c8a52f83da42 68af7829a676a074 A90: 모든 오브젝트가 네임스페이스 범위여야 하는 것은 아니며, 네임스페이스 범위가 아닌 오브젝트에서는 이 필드의 값이 비어 있다.
- df975193e4f69aaf A6AAAAAAAA: DNS_LABEL이어야 한다.
  b6a2b60660cfa46d d2ca280e92af802b A14: 업데이트할 수 없다.
  e0b25c1a956c4f93 125c4ab0786487dd A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 3fdab4e56953ddad A32: 이 오브젝트가 의존하는 오브젝트의 목록이다.
  7be82a2d0679fa5b 78d339e3bb0ad40b A1AAA63: 목록의 모든 오브젝트가 삭제되면 이 오브젝트는 가비지 수집된다.
  b6e1707ff0a8aa93 a3693fd364158b67 A110: 컨트롤러가 이 오브젝트를 관리하면 이 목록의 한 항목이 그 컨트롤러를 가리키며, 그 항목의 controller 필드는 true로 설정된다.
  1e5160950f4540e6 2561f8f50b539e45 A41: 관리 컨트롤러는 둘 이상 있을 수 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- ed5394f8a6a2d860 A111: 이 오브젝트의 내부 버전으로, 클라이언트가 값을 해석해서는 안 되지만 오브젝트의 변경 여부를 판단하는 데는 사용할 수 있다.
  55eb2032357c86a3 e4fe39228b23603d A94: 낙관적 동시성 제어, 변경 감지, 리소스나 리소스 집합의 감시 작업에 사용할 수 있다.
  2dee994f9fd9fb6b fec2f7a76236d684 A68: 클라이언트는 이 값을 해석해서는 안 되며, 수정하지 않고 그대로 서버에 다시 전달해야 한다.
  9ea6beac36175bb1 561525175e2e8394 A55: 이 값은 특정 리소스나 리소스 집합에서만 유효할 수도 있다.
- e64ec5e04a3f340e A19A7A37A108: '시스템이 채운다. 읽기 전용이다. 클라이언트는 이 값을 해석해서는 안 된다. 자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- 039d0e84e58f83b4 AAA43: 언제 어디서나 이 오브젝트를 고유하게 식별하는 값이다.
  49de012d06305633 48333f15a257303b A88AAA10: 보통 리소스가 성공적으로 생성될 때 서버가 부여하며, PUT 작업으로 변경할 수 없다.
- f0fa8bd598cf121e A19: 시스템이 채운다.
  f9613d7c6bc1a4d9 4fed3970dcc0d31d A7: 읽기 전용이다.
  bc3f0e8485a869dc 4174465e707a34c9 A71: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 75560bfd41059e5b A4A63: 소유자 오브젝트를 식별하는 데 필요한 정보를 담는다.
  63fa13bdbf6c0ade b4222b374296a7e9 A93: 소유자 오브젝트는 종속 오브젝트와 같은 네임스페이스에 있거나 클러스터 범위여야 하므로 네임스페이스 필드는 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- 7b521ed28f197e90 A5AAA26A90: 이 값이 true이고 소유자에 "foregroundDeletion" 파이널라이저가 있으면, 이 참조가 제거될 때까지 소유자를 키-값 저장소에서 삭제할 수 없다.
  1d968d688a5a574b fffa0b27517444a9 A157: 가비지 수집기가 이 필드를 어떻게 처리하여 포그라운드 삭제를 적용하는지는 https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion 문서를 참고한다.
  5d986508256fa10d 091922e67c5d0453 A14: 기본값은 false이다.
  2e5e1f01ca951cd7 9a446e8689c5dc43 A58A12A19: 이 필드를 설정하려면 소유자를 삭제할 수 있는 "delete" 권한이 있어야 하며, 권한이 없으면 422(Unprocessable Entity)가 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- f3aa67e56b846007 A47: true이면 이 참조는 관리 컨트롤러를 가리킨다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- a22bd279cbfa3500 A16: 참조 대상의 이름이다.
  8a5945f2d45e1e33 e7f769027315fd4e A72: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 190e73541192c7e4 AAA13: 참조 대상의 UID이다.
  b0bb88f9caea6a03 4174465e707a34c9 A71: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 5dfca505c8d357ae A45A9AAAAA11: 쿠버네티스 PATCH 요청의 본문에 구체적인 이름과 타입을 부여하기 위한 것이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- 3deba7215e3402b4 A71: 작업(업데이트나 삭제 등)을 수행하기 전에 충족해야 하는 조건이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 4c54d7fee207a779 A17A7A6: 대상 ResourceVersion을 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 7e44c027ab2a54a1 A17AAA: 대상 UID를 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
- e942f54a1ba4c33f A5A6A1A5AAAA78AAAA13: 클라이언트가 자신이 속한 clientCIDR에 따라 어느 서버 주소를 사용할지 판단하는 데 쓰인다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
- 88e35614b36fa562 A2AAAA29AA44: 클라이언트가 자신의 IP와 대조하여 어느 서버 주소를 사용할지 판단하는 데 쓰는 CIDR이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
- c995c91556f27d53 A55AAAA: 위의 CIDR에 속한 클라이언트가 이 서버에 접근할 때 쓸 주소이다.
  ffafccfa25dbb4f0 44640682e72dbc3a A29AA2AA4: '`hostname`, `hostname:port`, `IP`, `IP:port` 형식일 수 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
- cc06c87fac5ccb5f A4A64A58: 목록 응답을 만드는 데 쓰인 샤드 셀렉터를 나타낸다. 목록 응답에 ShardInfo가 있으면 그 목록은 필터링된 부분 집합이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
- 84351232bc2e5177 131: 요청의 샤드 셀렉터 문자열로, 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드의 응답을 병합할 수 있도록 그대로 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 49868baabca763cf A53: 다른 오브젝트를 반환하지 않는 호출의 반환값이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- c9e51e422296d699 A8AAAA31: 이 상태에 권장되는 HTTP 반환 코드이며, 설정된 코드가 없으면 0이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- e33f074ad8e86fe0 A34: 사유와 관련된 추가 데이터이다.
  a2bcc446d127cf60 ffee1e06e3e84b8f A39: 사유마다 자체 세부 정보를 추가로 정의할 수 있다.
  602250d78c803dd5 5d31a3f824a670d1 A103: 이 필드는 선택 사항이며, 반환되는 데이터가 사유 타입에 정의된 스키마 외에 다른 스키마까지 따른다는 보장은 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 5a264cf087dc3c4e A51A12: 이 작업이 "Failure" 상태인 이유를 기계가 읽을 수 있게 나타낸 설명이다.
  fc9aaf5447851aa3 b4ca21b848858111 A46: 이 값이 비어 있으면 관련 정보가 없는 것이다.
  d1288143451fe787 135a45231316bf65 AA16AAAA30: Reason은 HTTP 상태 코드의 의미를 명확히 할 뿐 상태 코드보다 우선하지는 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- 04deb5a704c82831 A19: 작업의 상태이다.
  d072693980e4a72c 7a2ba301e813f294 A4A8A6: '"Success", "Failure" 중 하나이다.'
  b7205502557dafe8 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- c47f2a34cdd8ece6 A5A37A58: api.Status가 나타내는 실패의 추가 정보를 제공하며, 오류가 여러 개 발생한 경우에도 쓰인다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- b40e2133ea5b4484 A54AAAA13: 리소스에서 이 오류를 일으킨 필드이며, JSON 직렬화에서 쓰는 이름으로 나타낸다.
  df1b9210fa21e3ad 6c8d9f6dd95486ab A49: 이름에는 중첩된 속성을 나타내는 점(.) 표기와 접미사 표기가 포함될 수 있다.
  077328ed7b73e2b9 3aff8e22ef09589b A19: 배열의 인덱스는 0부터 시작한다.
  c48b4aa084546dfb 425f4f6e82cb3e48 A74: 한 필드에 오류가 둘 이상 있을 수 있으므로 원인 배열에는 같은 필드가 여러 번 포함될 수 있다.
  d360cb180f0e1fc3 ec91fdd9256cb75a A7: 이 필드는 선택 사항이다.
- 1ccd8be7b6b7b788 36: '"name" - 현재 리소스의 "name" 필드'
- 155983a4825ecac2 48: '"items[0].name" - "items"의 첫 번째 배열 항목에 있는 "name" 필드'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- 03c2a4eef7d8181b A44: 오류의 원인을 사람이 읽을 수 있게 설명한 내용이다.
  6dce77f51a3b991f 6707fc34ba69659a A35: 이 필드는 사용자에게 그대로 표시할 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- 2f319829f020f895 A46: 오류의 원인을 기계가 읽을 수 있게 나타낸 설명이다.
  a254dbbcc2a38d37 b4ca21b848858111 A46: 이 값이 비어 있으면 관련 정보가 없는 것이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- 4b6215f6d39aaa86 A5A38AAA60: 응답을 더 자세히 설명하기 위해 서버가 설정할 수 있는 추가 속성의 집합이다.
  4ae69265c553df17 b673bb5eedb769de A2A13A41: 어떤 속성이 설정되는지는 Status 오브젝트의 Reason 필드에 따라 정해진다.
  dadb98a4c9f9814e b258cee972810b13 A127: 클라이언트는 각 속성에 정의된 타입과 일치하지 않는 필드를 무시해야 하며, 어느 속성이든 비어 있거나, 유효하지 않거나, 충분히 정의되지 않았을 수 있다고 가정해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- 3078f62270a9cb1e A2A46A5A12: StatusReason 실패와 관련된 추가 세부 정보를 담은 배열이다.
  c1e0beb75bf678e2 1d1c6be15661b140 A5A5A30: 모든 StatusReason이 자세한 원인을 제공하는 것은 아니다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- 317fa9916e38cae1 A52A5A5: 상태의 StatusReason과 관련된 리소스의 group 속성이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- d8d875829b471dc8 A51A5A5: 상태의 StatusReason과 관련된 리소스의 kind 속성이다.
  eeef810dc987aede f3489d59d4ef26d6 A48A3: 일부 작업에서는 요청한 리소스의 종류와 다를 수 있다.
  901cee529b0e6930 7a2b6d44750eab36 A86: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- 0a2b797de99de52c A51A5A46: 상태의 StatusReason과 관련된 리소스의 name 속성이다(이름을 하나로 특정할 수 있는 경우).
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- 5a0a8eeccdcb059d A59: 지정된 경우, 작업을 다시 시도하기까지 기다릴 시간(초)이다.
  c3464960468315fa a3a635bf52d95bf2 A131: 오류에 따라서는 클라이언트가 다른 조치를 취해야 하는데, 이때 이 필드는 그 조치 전에 기다릴 시간을 뜻할 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- 4a35d5c4942c3da3 AAA58A71: '리소스의 UID이다(리소스를 하나로 특정할 수 있는 경우). 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 206465655c9bacae A23A35AAAA3AAAA: YAML과 JSON으로 올바르게 마샬링되도록 `time.Time`을 감싼 래퍼이다.
  394d3e6a2e39d475 fcd9e5f4c3937386 A68: '`time` 패키지의 여러 팩토리 메서드에도 래퍼가 제공된다.'
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ba0202c9e74d01b1 A44: 감시 중인 리소스에서 발생한 이벤트 하나를 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- f745f048d0afcbf7 A7: 이 오브젝트의 내용은 다음과 같다.
- f9d61e8c414b7c9e A1A5A6A29: 'Type이 Added 또는 Modified인 경우: 오브젝트의 새 상태이다.'
- 4fea2739d40e7255 A1A5A50: 'Type이 Deleted인 경우: 삭제 직전의 오브젝트 상태이다.'
- 87c9823537e9205b A1A5A4A58: 'Type이 Error인 경우: *Status를 권장하며, 상황에 따라 다른 타입이 적합할 수도 있다.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 3b13dc73a7b183b1 A2A48: 외부 버전에서 익스텐션을 담는 데 사용된다.
- 2e3c72c4df65680d A26A2A49A25: RawExtension을 사용하려면 버전이 있는 외부 구조체에 RawExtension 타입의 필드를 선언하고, 내부 구조체에 Object 타입의 필드를 선언한다.
  e9ba185af9f60aab d8723927a099cbf1 A42: 사용할 각 플러그인 타입도 등록해야 한다.
- 2cdcf0194c429ec6 A14: '// 내부 패키지:'
- ad4f4a8c27165642 A14: '// 외부 패키지:'
- 5a4a9b81458bb86d A11AAAA25: // 전송되는 JSON은 대략 다음과 같다.
- 88c38cc0a7b8b914 A12: 처리 과정은 다음과 같다.
  fda5b6e014dfa1df de6309419a08583e A68A1AAAA5: Decode는 먼저 json 또는 yaml을 사용하여 직렬화된 데이터를 외부 MyAPIObject로 언마샬링한다.
  9946910f0bc3957f a04fdabd5056e722 A15AAAA24: 이때 원시 JSON이 저장되지만 언팩되지는 않는다.
  c27be2d45056c0e4 0c7ec9649647f83d A57: 다음 단계는 (pkg/conversion을 사용하여) 내부 구조체로 복사하는 것이다.
  47b684a4db7c176e 4f1d13fad137d98e A17A6A54AAAA8A2A58A5: runtime 패키지의 DefaultScheme에는 RawExtension에 저장된 JSON을 언팩하여 올바른 오브젝트 타입으로 바꾸고 Object에 저장하는 변환 함수가 등록되어 있다.
  31cb016e7ebd47cc 5f235de047d55a08 AAAAA47A34: '(TODO: 오브젝트의 타입을 알 수 없는 경우에는 runtime.Unknown 오브젝트가 생성되어 저장된다.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- add0cf3af7966651 A2A1A37: int32 또는 문자열을 담을 수 있는 타입이다.
  c1d97d893c42be15 181ecddd06020a66 A9AAAA2AAAA59: JSON이나 YAML로 마샬링하고 언마샬링할 때 안에 담긴 값의 타입 그대로 쓰고 읽는다.
  e4e0e1f079d07a36 749021fe8dae11c1 A29AAAA31: 이 타입을 사용하면 이름과 숫자를 모두 받을 수 있는 JSON 필드 등을 만들 수 있다.
io.k8s.apimachinery.pkg.version.Info:
- 73f4f3209cec0215 A32: 버전 정보를 담는다.
  a4bd5bb1b4b48c9d ae3b08366ba74529 38: 이 정보를 배포할 형태를 나타낸다.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e2db5402bc326b44 A8A42: 에뮬레이션 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 2161005e23e388d1 A8A42: 에뮬레이션 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/major:
- 6d336690f9bdecd2 A39: 바이너리 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- a8b6bd2a1d2ab2a6 A2A12A53: 최소 호환 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- b239a090acd5628b A2A12A53: 최소 호환 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/minor:
- 6e080ca94d17403d A39: 바이너리 버전의 마이너 버전이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceList/items:
- 4ae5461eca8fb292 A19: '{kind} 목록이다.'
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f 22: 그룹의 정보를 조회한다.
operations/getCodeVersion:
- 11026bfae964c909 37: 이 서버의 버전 정보를 조회한다.
- 67b70b8e8e41c946 17: 코드 버전을 조회한다.
operations/getCoreAPIVersions:
- 7e6d94584850cba5 12AAA8: 사용 가능한 API 버전을 조회한다.
operations/getCoreV1APIResources:
- 755d237d30af6e83 21: 사용 가능한 리소스를 조회한다.
operations/getServiceAccountIssuerOpenIDConfiguration:
- e416c1720988a6db 23A3AA27AAAA12: '''OIDC 디스커버리 문서''라고도 하는, 서비스어카운트 발급자의 OpenID 구성을 조회한다.'
operations/getServiceAccountIssuerOpenIDKeyset:
- c363d6efdd443bb9 23A3AAAAAAA2A2A37: 서비스어카운트 발급자의 OpenID JSON Web Key Set(토큰 검증용 공개 키 포함)을 조회한다.
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd 55: '사용 중단: 대신 목록 조회 작업에 ''watch'' 파라미터를 사용한다.'
operations/watchCoreV1NamespacedConfigMap:
- 3f6545b4a33a04db 88A16: '사용 중단: 대신 목록 조회 작업에 ''watch'' 파라미터를 사용하고, ''fieldSelector'' 파라미터로 항목 하나만 남도록 필터링한다.'
parameters/allowWatchBookmarks:
- 45917d4b02412bb7 5A4A35AAAAAAAA: 타입이 "BOOKMARK"인 감시 이벤트를 요청할지 지정한다.
  a130d7792069bc35 fdf63bebe753f9ee A91: 북마크를 구현하지 않은 서버는 이 플래그를 무시할 수 있으며, 북마크 전송은 서버가 결정한다.
  b4d77cc370e7a8bd 9f39eea2c606d19c A98AAAAAAAA19: 클라이언트는 북마크가 특정 간격으로 반환된다고 가정해서는 안 되며, 서버가 세션 중에 BOOKMARK 이벤트를 하나라도 보낸다고 가정해서도 안 된다.
  65e5569153f5857e 4852b8032cd20899 A34: 감시 요청이 아니면 이 필드는 무시된다.
parameters/command:
- 6760337020266cfa A33: 실행할 원격 명령이다.
  4270fc6ad74779a0 39672aba379f409f 9: argv 배열이다.
  9fad3aa8e691e97f 1096136a63d9b09b A22: 셸 안에서 실행되지 않는다.
parameters/container.attach:
- cf941d54988d3f6b A37: 명령을 실행할 컨테이너이다.
  0c1130a291cdf30e ea13aa4bb1f3d91c A55: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
- 5250f490975cee7d 49: 명령을 실행할 컨테이너이다.
  638983f68417ec9d ea13aa4bb1f3d91c A55: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/container.exec:
- d128615ac8dedcee A34: 명령을 실행할 컨테이너이다.
  72edd8b00ee3deac ea13aa4bb1f3d91c A55: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/container.log:
- c531c15975ff001a A31: 로그를 스트리밍할 컨테이너이다.
  8300076f44b09dac 131782ba1d011259 A51: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
- f65cc34aa3d0376d 43: 로그를 스트리밍할 컨테이너이다.
  fed00c47c368612b 131782ba1d011259 A51: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/continue:
- 1a1c7dff07ff516e A65A193A150A7A37A75A318: 서버에서 결과를 더 가져올 때는 continue 옵션을 설정해야 한다. 이 값은 서버가 정의하므로, 클라이언트는 이전 쿼리에서 받은 continue 값을 나머지 쿼리 파라미터가 모두 같을 때만 사용할 수 있으며, 서버는 인식하지 못하는 continue 값을 거부할 수 있다. 지정한 continue 값이 만료(일반적으로 5분에서 15분)나 서버의 구성 변경 때문에 더 이상 유효하지 않으면, 서버는 continue 토큰과 함께 410 ResourceExpired 오류로 응답한다. 일관된 목록이 필요하면 클라이언트는 continue 필드 없이 목록 조회를 다시 시작해야 한다. 필요하지 않으면 410 오류와 함께 받은 토큰으로 목록 요청을 다시 보낼 수 있으며, 서버는 최신 스냅샷에서 다음 키부터의 목록을 반환한다. 이 목록은 이전 결과와 일관성이 없으며, 첫 번째 목록 요청 이후에 생성, 수정 또는 삭제된 오브젝트도 키가 "다음 키" 뒤에 있으면 응답에 포함된다.
- a820d5593d36df5c A37: watch가 true이면 이 필드는 지원되지 않는다.
  636ecd67bcd5dbdf fcd0db38e0a30bb1 A39A56: 클라이언트는 서버가 반환한 마지막 resourceVersion 값부터 감시를 시작하면 수정 사항을 놓치지 않는다.
parameters/fieldManager:
- 11ebc6f17a9d2de1 5A67: 이 변경을 수행하는 행위자 또는 엔티티를 나타내는 이름이다.
  69771de63948db0d 27418941d242bfdc A105A1A4: 값은 128자 이하여야 하며, https://golang.org/pkg/unicode/#IsPrint 문서에 정의된 출력 가능한 문자만 포함해야 한다.
parameters/fieldManager.patch:
- 11ebc6f17a9d2de1 5A67: 이 변경을 수행하는 행위자 또는 엔티티를 나타내는 이름이다.
  69771de63948db0d 27418941d242bfdc A105A1A4: 값은 128자 이하여야 하며, https://golang.org/pkg/unicode/#IsPrint 문서에 정의된 출력 가능한 문자만 포함해야 한다.
  e1342f7261838542 6a383b95a5217487 A87A3A4A4A4A8A4A4: 이 필드는 적용 요청(application/apply-patch)에는 필수이지만, 그 밖의 패치 타입(JsonPatch, MergePatch, StrategicMergePatch)에는 선택 사항이다.
parameters/fieldSelector:
- 2d4f7a17b388afea A55: 반환할 오브젝트 목록을 필드 기준으로 제한하는 셀렉터이다.
  bbb8dfab069af33f 08acb3eb6e7cfb79 A19: 기본값은 전체이다.
parameters/fieldValidation:
- 25141ed2d79af036 5A59AAAAAAAAAAAA34: 요청(POST/PUT/PATCH)의 오브젝트에 알 수 없는 필드나 중복된 필드가 있을 때 서버가 어떻게 처리할지 지정한다.
  7d0b3a3f1b2dc5cf 867eade567bb07d2 A13: 허용 값은 다음과 같다.
- b091cbed84dda0fe A5A128: 'Ignore: 알 수 없는 필드는 모두 무시되어 오브젝트에서 경고 없이 제거되며, 중복된 필드는 디코더가 마지막으로 발견한 것을 제외하고 모두 무시된다.'
  9c6bfe7235cf152b 682b5efc952ef281 A31: v1.23 미만 버전의 기본 동작이다.
- 893982913066241c A3A140: 'Warn: 알 수 없는 필드를 오브젝트에서 제거하거나 중복된 필드를 발견할 때마다 표준 경고 응답 헤더로 경고를 보낸다.'
  371e5936f2ea7ebd 2aaf6d486f1a3e54 A93: 다른 오류가 없으면 요청은 성공하며, 중복된 필드는 마지막 것만 저장된다.
  a5209893847239d5 4e1cc8325af20af0 A18: v1.23 이상의 기본값이다.
- c3d9e99cffbe6743 A5A26A2A88: 'Strict: 알 수 없는 필드를 하나라도 오브젝트에서 제거해야 하거나 중복된 필드가 있으면 요청이 BadRequest 오류로 실패한다.'
  4cea166c30be0aa8 ff27bdaf0978ceec A78: 반환되는 오류에는 서버가 발견한 알 수 없는 필드와 중복된 필드가 모두 포함된다.
parameters/follow:
- 7a737c27e02452d1 A25: 파드의 로그 스트림을 계속 받을지 지정한다.
  12ab366881a89227 091922e67c5d0453 A14: 기본값은 false이다.
- 34d7352fdf8563b7 50: 파드의 로그 스트림을 계속 받을지 지정한다.
  dacaaeeeef67482d 091922e67c5d0453 A14: 기본값은 false이다.
parameters/force:
- 11dd1a5ae11bba03 A18A12: 적용 요청을 "강제"할지 지정한다.
  745590bc799546ad 8e373b2081191b05 A58: 강제하면 다른 사람이 소유하고 있어 충돌하는 필드의 소유권을 사용자가 다시 가져온다.
  b38d34c6b2bfa4d0 8104b0b2e9e516ff A43: 적용 요청이 아닌 패치 요청에서는 Force 플래그를 설정해서는 안 된다.
parameters/insecureSkipTLSVerifyBackend:
- 3f65246c7b61a5d0 8A3AAAA5A109: true이면 API 서버는 백엔드에 접속할 때 그 백엔드의 서빙 인증서가 유효한지 확인하지 않는다.
  66790f11d65c6679 b1d4f709d04724ed A14AAAAA50: 그러면 API 서버와 백엔드 사이의 HTTPS 연결이 안전하지 않게 된다.
  16885999c23fdcd7 23ee84e7e09682b3 A77: 즉, API 서버는 수신하는 로그 데이터가 실제 Kubelet에서 온 것인지 검증할 수 없다.
  401b1ee3840eb64f c1dc3d3e88ccd99e A44AAA157: 'Kubelet이 API 서버의 TLS 자격증명을 검증하도록 구성되어 있다면, 실제 Kubelet과의 연결이 중간자 공격에 취약해지는 것은 아니다(예: 공격자는 실제 Kubelet에서 오는 로그 데이터를 가로챌 수 없다).'
parameters/labelSelector:
- a3244726ec53a330 A55: 반환할 오브젝트 목록을 레이블 기준으로 제한하는 셀렉터이다.
  333fb0116920c2b2 08acb3eb6e7cfb79 A19: 기본값은 전체이다.
parameters/limit:
- c13a2675802a5ca9 52: 목록 호출에서 반환할 응답의 최대 개수이다.
  e3373d5ccc25532e 84a8b50072a69373 A137: 항목이 더 있으면 서버는 목록 메타데이터의 `continue` 필드에 값을 설정하며, 이 값을 최초 쿼리와 함께 사용하면 다음 결과 집합을 가져올 수 있다.
  1f0a947bb8f91afe 7995df2e86f5bea6 A204: 한도를 설정한 경우, 요청한 오브젝트가 모두 걸러지면 요청한 수보다 적은 항목이 반환되거나 하나도 반환되지 않을 수 있으므로, 클라이언트는 결과가 더 있는지를 continue 필드의 유무로만 판단해야 한다.
  1aff289f54485dc0 276a5ef1f74eb824 A80: 서버는 limit 인자를 지원하지 않을 수 있으며, 이 경우 사용 가능한 결과를 모두 반환한다.
  536bb808d00ad19c 2c26fc99e16649c8 A88: limit을 지정했는데 continue 필드가 비어 있으면 클라이언트는 결과가 더 없다고 가정할 수 있다.
  4747a755af176e61 4203224ebbca51ba A35: watch가 true이면 이 필드는 지원되지 않는다.
- a032a9803f899765 A222A156A121: 서버는 continue를 사용할 때 반환되는 오브젝트가 한도 없이 목록 호출을 한 번 실행한 결과와 동일함을 보장한다. 즉, 첫 번째 요청을 보낸 뒤에 생성, 수정 또는 삭제된 오브젝트는 이어지는 어떤 요청의 결과에도 포함되지 않는다. 이를 일관된 스냅샷이라고 부르기도 하며, 덕분에 limit을 사용하여 매우 큰 결과를 작은 청크로 나누어 받는 클라이언트도 오브젝트를 빠짐없이 받을 수 있다. 목록을 청크로 가져오는 동안 오브젝트가 업데이트되면, 첫 번째 목록 결과를 계산한 당시 버전의 오브젝트가 반환된다.
parameters/limitBytes:
- c98f5516b1cc4297 A68: 설정하면 서버에서 이 바이트 수만큼 읽은 후 로그 출력을 끝낸다.
  d2348a301433de27 0c76eaff000474b6 A102: 로그의 마지막 줄이 완전하게 표시되지 않을 수 있으며, 지정한 한도보다 조금 많거나 적게 반환될 수 있다.
- 42709b90a935ac87 5A70: 로그 출력을 끝내기 전까지 서버에서 읽을 바이트 수이다.
  be96a3ae6571ce0f 0c76eaff000474b6 A102: 로그의 마지막 줄이 완전하게 표시되지 않을 수 있으며, 지정한 한도보다 조금 많거나 적게 반환될 수 있다.
parameters/logpath:
- 82b18f4f5003bce1 12: 로그의 경로이다.
parameters/name.APIService:
- f53232d2bdcb05f2 13: '{kind}의 이름이다.'
parameters/namespace:
- a28501bd2b90e34d 47: '오브젝트 이름과 인증/인가의 적용 범위이다(예: 팀이나 프로젝트 단위).'
parameters/path:
- 3c56514799c75001 17: 리소스의 경로이다.
parameters/path.nodes:
- 25194c3c2f70afaf A8AAA40: 노드로 보내는 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.pods:
- 97853834a7fbf5e2 A8AAA39: 파드로 보내는 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.services:
- fbfa5da0f38be729 A14AAA88: URL에서 서비스 엔드포인트, 접미사, 파라미터를 포함하는 부분으로, 서비스로 보내는 현재 프록시 요청에 사용된다.
  673fca3cdd33fae8 70f516297301a309 A24AAA84: '전체 요청 URL의 예: http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy.'
  bc5eec8aa1a8322f 1f58f684d7dc2a70 A22: 이때 Path는 _search?q=user:kimchy이다.
parameters/ports:
- b6972620dbdda3cc A19A16A2A6: 포워딩할 포트의 목록이다. WebSockets를 사용할 때는 필수이다.
- 442e4083144a53c9 30A16A2A6: 포워딩할 포트의 목록이다. WebSockets를 사용할 때는 필수이다.
parameters/pretty:
- a91233a44f76594b A33: '''true''이면 출력을 읽기 좋은 형식으로 표시한다.'
  9843d204317da258 b5c9d892ede4edef A62AAAA15: user-agent가 브라우저나 커맨드라인 HTTP 도구(curl과 wget)가 아니면 기본값은 'false'이다.
parameters/previous:
- 7879c44bf102cf21 A36: 이전에 종료된 컨테이너의 로그를 반환할지 지정한다.
  db95dcd650d684f4 091922e67c5d0453 A14: 기본값은 false이다.
- a13772a4e72927f3 63: 이전에 종료된 컨테이너의 로그를 반환할지 지정한다.
  d27cd9f238a6e5cf 091922e67c5d0453 A14: 기본값은 false이다.
parameters/resourceVersion:
- d336ae4ab6fcfe84 8A66: 요청을 처리하는 데 쓸 수 있는 리소스 버전을 제한한다.
  b15b31d991070533 5e6adb4ef4ae522f A77: 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions 문서를 참고한다.
- 2cc9472181e6b6c6 A14: 기본적으로 설정되지 않는다.
parameters/resourceVersionMatch:
- 49c44b3c427ae892 8A6A25A26A32A6A34A11A77: 목록 호출에 resourceVersion을 적용하는 방법을 결정한다. resourceVersion을 설정한 목록 호출에는 resourceVersionMatch도 설정할 것을 적극 권장한다. 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions 문서를 참고한다.
parameters/sendInitialEvents:
- 8f13fe71d7cfcfa0 4A6A38: '`sendInitialEvents=true`는 `watch=true`와 함께 설정할 수 있다.'
  b42943397c00eeca f31ed87ff95bc4b1 A99: 이 경우 감시 스트림은 컬렉션에 있는 오브젝트의 현재 상태를 재현하는 합성 이벤트로 시작한다.
  8e313e77b764148b c85f5b14db03afcc A38A22: 이러한 이벤트가 모두 전송되면 합성 "Bookmark" 이벤트가 전송된다.
  4492f1d01e614878 9665a8821f8b6f74 A23A7A6AA79: '이 북마크는 오브젝트 집합에 대응하는 ResourceVersion(RV)을 보고하며, `"k8s.io/initial-events-end": "true"` 어노테이션이 붙는다.'
  8e075b4e6146aac1 a2d89d3f00dc76d3 A96AA16: 그 후 감시 스트림은 평소대로 진행되어, 감시 대상 오브젝트에서 RV 이후에 발생한 변경을 감시 이벤트로 보낸다.
- 312aff644b7e4e1d A7A6A33A6A21: '`sendInitialEvents` 옵션을 설정하면 `resourceVersionMatch` 옵션도 설정해야 한다.'
  6e7346bfed95843d 2e09de1d7b067ba5 A40: 감시 요청은 다음과 같이 동작한다.
- 23a85b329c224a17 8A6A4A2A4A55A62A41A3A6: '`resourceVersionMatch` = NotOlderThan은 "지정한 `resourceVersion`보다 오래되지 않은 데이터"로 해석되며, ListOptions에 지정한 버전과 같거나 더 최신인 `resourceVersion`으로 상태가 동기화되면 북마크 이벤트가 전송된다.'
  25dd28bfddb344df d0c2e4efce911ebe A9A141: '`resourceVersion`을 설정하지 않으면 "일관된 읽기"로 해석되며, 적어도 요청 처리가 시작된 시점까지 상태가 동기화되면 북마크 이벤트가 전송된다.'
- 9ab9fae2a5fa0a12 8A6A29A21: '`resourceVersionMatch`가 그 밖의 값이거나 설정되지 않은 경우: Invalid 오류가 반환된다.'
- 57b889d641e278c6 A23A16A56: 기본값은 `resourceVersion=""` 또는 `resourceVersion="0"`이면 (하위 호환성을 위해) true이고, 그렇지 않으면 false이다.
parameters/shardSelector:
- d4654733e0ecc751 5A46AAA28: CEL 기반 샤드 셀렉터 표현식을 사용하여 반환되는 오브젝트의 목록을 제한한다.
  147dfe5fcc5fe46a 7494309019753105 A20A31AA28: 표현식에서는 shardRange() 함수를 ||(논리 OR)로 결합하여 하나 이상의 해시 범위를 지정한다.
- bc940001c1c7c484 A12AAA42AAA8A24: '필드 경로는 fieldSelector 형식("metadata.uid")이 아니라, 오브젝트를 루트로 하는 CEL 스타일 구문(예: "object.metadata.uid")을 사용한다.'
  ef7e616279cf122b a7c21b6d24ec495d A22: '현재 지원되는 경로:'
- 2ef5eb26439be4fb 17: '`object.metadata.uid`'
- 0f9a77ceeeecd243 23: '`object.metadata.namespace`'
- 97d25619765ae6a5 3A10A17AAA84AAA10: hexStart와 hexEnd는 '0x' 접두사가 붙고 작은따옴표로 묶인 CEL 문자열 리터럴로, 64비트 FNV-1a 해시 공간에서 하한(포함)과 상한(제외)을 정의한다.
  f6fb3751fba6ea41 cbacca227b300213 A48: 전체 범위는 [0x0, 0x10000000000000000)이며, 범위에 포함되지 않는 상한은 2^64이다.
parameters/sinceSeconds:
- 2a2a58cba7a30fea A60: 현재 시각을 기준으로 몇 초 전의 로그부터 표시할지 나타낸다.
  13e2f850b525cd00 80615f34b26ca7df A77: 이 시점이 파드가 시작된 시각보다 앞서면 파드 시작 이후의 로그만 반환된다.
  5421cb410685b81c 325a9f05d1f41b62 A43: 이 시점이 미래이면 로그가 반환되지 않는다.
  219193b57a958ca3 dfa470202de2a32d A13A13A17: sinceSeconds와 sinceTime 중 하나만 지정할 수 있다.
- d3d3a29a3eaf0fce 5A69: 현재 시각을 기준으로 몇 초 전의 로그부터 표시할지 나타낸다.
  bed66e552ecd0f30 80615f34b26ca7df A77: 이 시점이 파드가 시작된 시각보다 앞서면 파드 시작 이후의 로그만 반환된다.
  d3a35145e0f295cf 325a9f05d1f41b62 A43: 이 시점이 미래이면 로그가 반환되지 않는다.
  8d4f39fdf0af6bc8 dfa470202de2a32d A13A13A17: sinceSeconds와 sinceTime 중 하나만 지정할 수 있다.
parameters/stderr.attach:
- 48f2e1413197f87a A62: true이면 어태치 호출에서 stderr를 리다이렉트한다.
  821793a628177b2f d099c59bbebbc5f7 A13: 기본값은 true이다.
parameters/stderr.exec:
- cd98e3389e338649 A48: 이 호출에서 파드의 표준 오류 스트림을 리다이렉트할지 지정한다.
- 76bdae206bd91fb4 56: 이 호출에서 파드의 표준 오류 스트림을 리다이렉트할지 지정한다.
parameters/stdin.attach:
- dcc15818aa56f884 A60: true이면 이 호출에서 파드의 표준 입력 스트림을 리다이렉트한다.
  7c15821fc2f3e7c0 091922e67c5d0453 A14: 기본값은 false이다.
parameters/stdin.exec:
- 62637d299b1fd99b A48: 이 호출에서 파드의 표준 입력 스트림을 리다이렉트할지 지정한다.
  46f3cdad50428635 091922e67c5d0453 A14: 기본값은 false이다.
- fc624bf58e6d79a0 55: 이 호출에서 파드의 표준 입력 스트림을 리다이렉트할지 지정한다.
  2e29d27bf80b06d1 091922e67c5d0453 A14: 기본값은 false이다.
parameters/stdout.attach:
- ac36447bf95addfd A62: true이면 어태치 호출에서 stdout을 리다이렉트한다.
  66e9e35ea6e58816 d099c59bbebbc5f7 A13: 기본값은 true이다.
parameters/stdout.exec:
- 163e54bb00288497 A49: 이 호출에서 파드의 표준 출력 스트림을 리다이렉트할지 지정한다.
- 588ce443430559e6 57: 이 호출에서 파드의 표준 출력 스트림을 리다이렉트할지 지정한다.
parameters/stream:
- dcfc6504f67ef338 A48: 클라이언트에 반환할 컨테이너 로그 스트림을 지정한다.
  5428af3d4392d6b0 6de4cbc4e64daeb0 A18A2A8A5: 허용 값은 "All", "Stdout", "Stderr"이다.
  74a762d448da0606 c9b71a3218040cda A13A52: 지정하지 않으면 "All"이 사용되며, stdout과 stderr가 모두 섞여서 반환된다.
  6d0e1fc0d4f9592d a27795671cb84d95 A11A3A15A24A2: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
- ceaecc8d5e3f637b 57: 클라이언트에 반환할 컨테이너 로그 스트림을 지정한다.
  61c2e5c4a0440f74 6de4cbc4e64daeb0 A18A2A8A5: 허용 값은 "All", "Stdout", "Stderr"이다.
  088d165c0fae3578 c9b71a3218040cda A13A52: 지정하지 않으면 "All"이 사용되며, stdout과 stderr가 모두 섞여서 반환된다.
  dfabe53d227b72af a27795671cb84d95 A11A3A15A24A2: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
parameters/tailLines:
- 980f31a6f25c3ccc A45: 설정하면 로그의 끝에서부터 지정한 줄 수만큼 표시한다.
  4201cdfb34a4b070 97aef227d260fcd9 A61A13A3: 지정하지 않으면 컨테이너 생성 시점부터, 또는 sinceSeconds나 sinceTime으로 지정한 시점부터 로그가 표시된다.
  12cb15e82aa53544 a27795671cb84d95 A11A3A15A24A2: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
- a3316630d2feb261 4A47: 로그의 끝에서부터 표시할 줄 수이다.
  6173f6e8a8f446ad 97aef227d260fcd9 A61A13A3: 지정하지 않으면 컨테이너 생성 시점부터, 또는 sinceSeconds나 sinceTime으로 지정한 시점부터 로그가 표시된다.
  b7131e1a580286b0 a27795671cb84d95 A11A3A15A24A2: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
parameters/timeoutSeconds:
- 473235738803d59e A25: 목록/감시 호출의 타임아웃이다.
  ac5f946abdfa7961 2b47a89d3f8358a3 A64: 데이터가 오가는지와 관계없이 호출의 지속 시간을 제한한다.
parameters/timestamps:
- 7c34b26afeb55c84 A10AAA2AAAA48: true이면 로그 출력의 각 줄 앞에 RFC3339 또는 RFC3339Nano 타임스탬프를 추가한다.
  eed82e4d05584fcd 091922e67c5d0453 A14: 기본값은 false이다.
- dee15695e6fa018d 33AAA2AAAA48: 로그 출력의 각 줄 앞에 RFC3339 또는 RFC3339Nano 타임스탬프를 추가할지 지정한다.
  2eb5ac3a427e04ff 091922e67c5d0453 A14: 기본값은 false이다.
parameters/tty.attach:
- 693ffaf673e3d6ac AAA54: true이면 어태치 호출에 tty를 할당한다.
  2061f5f447e699dc 55e96bc342db710a A92: 이 값은 컨테이너 런타임에 전달되므로, 컨테이너 런타임이 워커 노드에 tty를 할당한다.
  7246c49d89659791 091922e67c5d0453 A14: 기본값은 false이다.
parameters/tty.exec:
- 32988ed144bf457e AAA52: true이면 exec 호출에 tty를 할당한다.
  d74be71a2b2d0b4e 091922e67c5d0453 A14: 기본값은 false이다.
parameters/watch:
- 03e72ebe47ed87fe A92: true이면 지정한 리소스의 변경을 감시하고 추가, 업데이트, 제거 알림의 스트림으로 반환한다.
  851ba26eaf92a05b 10b7d89f07e06db8 A14A6: resourceVersion을 지정한다.
