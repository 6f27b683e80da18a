# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authentication.v1.BoundObjectReference:
- 0fd929bf11b5e158 A4A5A49: 토큰이 바인딩된 오브젝트를 가리키는 참조이다.
io.k8s.api.authentication.v1.BoundObjectReference/apiVersion:
- 77c00d0ff5fdd017 3A8AAA20: 참조 대상의 API 버전이다.
io.k8s.api.authentication.v1.BoundObjectReference/kind:
- d16e8649ebd1550a 17: 참조 대상의 리소스 종류이다.
  10eba7ba205da6d7 f41499c81a500733 A12A5A5: 유효한 리소스 종류는 'Pod'와 'Secret'이다.
- d16e8649ebd1550a 17: 참조 대상의 리소스 종류이다.
  5cf36f3d5cfd109d 0797d1a805446be0 A12A2A5A3A9A6A15A7A6A12: 유효한 리소스 종류는 'Pod', 'Secret', 'Node', 'ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'이다.
io.k8s.api.authentication.v1.BoundObjectReference/name:
- a22bd279cbfa3500 17: 참조 대상의 이름이다.
io.k8s.api.authentication.v1.BoundObjectReference/uid:
- 190e73541192c7e4 16: 참조 대상의 UID이다.
io.k8s.api.authentication.v1.SelfSubjectReview:
- 34357ea46b95204b A3A6A83: 셀프서브젝트리뷰(SelfSubjectReview)는 이 요청을 보낸 사용자에 관해 kube-apiserver가 알고 있는 정보를 담는다.
  5ce47d930497a54c 8b14c92b48fafd16 A74: 사용자 가장 기능을 사용하면 가장한 대상 사용자의 정보를 받는다.
  6a44df4bb56df376 39c1f8d951ebf845 A107: 사용자 가장이나 요청 헤더 인증을 사용하면 모든 extra 키는 대소문자 구분 없이 소문자로 반환된다.
io.k8s.api.authentication.v1.SelfSubjectReview/status:
- 4fbbf5deb4e15975 48: 서버가 사용자 속성을 채워 넣는다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus:
- d8a7dd0f9cf39b24 A3A6A5A49: kube-apiserver가 채워서 사용자에게 돌려보내는 정보이다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus/userInfo:
- 9492d7d82b08afd9 4A56: 이 요청을 보낸 사용자의 속성 집합이다.
- d66f82365c132ba3 A39: 이 요청을 보낸 사용자의 속성이다.
io.k8s.api.authentication.v1.TokenRequest:
- 82d2b71ac6adc2ec A4A43: TokenRequest는 지정된 서비스어카운트의 토큰을 요청한다.
io.k8s.api.authentication.v1.TokenRequest/status:
- 757d62a81cb61298 72: 서버가 채우며, 토큰을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenRequestSpec:
- 6dc6523a75050087 A4A6A50: 토큰 요청에서 클라이언트가 제공한 파라미터를 담는다.
io.k8s.api.authentication.v1.TokenRequestSpec/attestations:
- 8cf9e3324318a95e 52: 미리 정해진 키를 문자열 슬라이스 값에 매핑한 맵이다.
  41144ea7e773e389 12055dd18af5d6f2 A81: 각 키의 값에는 고유한 의미가 있으며, 그 의미는 키 정의에 문서화되어 있다.
  5c9cef502cf9fc9a 0c0bac93c04be462 A26A9AAAA28: 토큰 요청자는 쿠버네티스 API 서버에 특정 토큰 클레임을 증명해 달라고 요청할 수 있다.
  1f4e815d417504f5 c74cea0109159323 A2AAAA60: API 서버는 이 맵의 키에 따라 인가 검사를 수행할 수 있다.
io.k8s.api.authentication.v1.TokenRequestSpec/audiences:
- 869080389e2b9c97 43: 토큰을 받을 오디언스이다.
  4f79aa6a2982cee9 0a902e243b39e5fb A115: 토큰 수신자는 자신의 식별자가 토큰의 오디언스 목록에 있는지 확인해야 하며, 없으면 토큰을 거부해야 한다.
  5e6fad0b608f29d8 0d2f3eeb29a83192 A137: 여러 오디언스용으로 발급된 토큰은 그중 어느 오디언스에서든 인증에 사용할 수 있지만, 오디언스끼리 서로 높은 수준으로 신뢰한다는 것이 전제이다.
io.k8s.api.authentication.v1.TokenRequestSpec/boundObjectRef:
- e0eddb7712f28a8a 5A5A49: 토큰을 바인딩할 오브젝트를 가리키는 참조이다.
  2f2c3c07723978f7 269cd2c35c1c9150 A53: 토큰은 바인딩된 오브젝트가 존재하는 동안에만 유효하다.
  71b48aea73f18fda c940819d6c73ea06 AAAAA2AAA7A4A28A4A5A25: '참고: API 서버의 토큰리뷰 엔드포인트는 BoundObjectRef를 검증하지만, 다른 오디언스는 검증하지 않을 수도 있다.'
  fcaa0005d5ab0832 8ee05c25a6f02df7 A3A9A36: 토큰이 신속하게 무효화되게 하려면 ExpirationSeconds를 짧게 설정한다.
io.k8s.api.authentication.v1.TokenRequestSpec/expirationSeconds:
- efba1d84a69878d7 10A50: 요청하는 유효 기간이다.
  f9df77505cfe0c6a 76a9f58a1d526cd9 A108: 토큰 발급자는 유효 기간이 다른 토큰을 반환할 수 있으므로 클라이언트는 응답의 'expiration' 필드를 확인해야 한다.
io.k8s.api.authentication.v1.TokenRequestStatus:
- 6c40a5048352d727 A4A6A31: 토큰 요청의 결과이다.
io.k8s.api.authentication.v1.TokenRequestStatus/expirationTimestamp:
- 2bab9c3508e56fd8 10A47: 반환된 토큰의 만료 시각이다.
io.k8s.api.authentication.v1.TokenReview:
- ed43360801f81e08 A4A45: 토큰리뷰(TokenReview)는 토큰 인증을 시도하여 기존 사용자 중 누구의 토큰인지 확인한다.
  e209853154b61fac a9f984d5b67557c1 A3A4A78: '참고: kube-apiserver의 웹훅 토큰 인증자 플러그인이 토큰리뷰 요청을 캐시할 수 있다.'
io.k8s.api.authentication.v1.TokenReview/status:
- 21dbf2bf2c535a84 74: 서버가 채우며 요청을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenReviewSpec:
- 652f2925554ffdf2 A4A5A48: 토큰 인증 요청의 내용이다.
io.k8s.api.authentication.v1.TokenReviewSpec/audiences:
- efd391a6448efc05 86: 토큰을 받은 리소스 서버가 자신을 나타내는 데 쓰는 식별자의 목록이다.
  810a122493f8cc70 e1b2d7214e7def19 A101: 오디언스를 인식하는 토큰 인증자는 토큰이 이 목록의 오디언스 중 적어도 하나를 대상으로 발급되었는지 검증한다.
  e564ae0cade38f52 1e8f072e99795207 A63A18: 오디언스를 지정하지 않으면 기본값은 쿠버네티스 API 서버의 오디언스이다.
io.k8s.api.authentication.v1.TokenReviewSpec/token:
- 1cb53140ece9abd7 27: 내부 구조를 해석하지 않고 그대로 다루는 베어러 토큰이다.
io.k8s.api.authentication.v1.TokenReviewStatus:
- f72386a68bef40f3 A4A5A47: 토큰 인증 요청의 결과이다.
io.k8s.api.authentication.v1.TokenReviewStatus/audiences:
- e832dd1168167622 83A4A13: 토큰리뷰와 토큰 양쪽에 호환되는 오디언스 식별자로, 인증자가 선택한다.
  83452e2bb021867e 96255a44ef150b54 A48A4A5A33: TokenReviewSpec의 오디언스와 토큰의 오디언스에 공통으로 있는 식별자가 이에 해당한다.
  b2a784466f1c141b 62ee57fe24a20cac A11A4A5AAA126A4A26: spec.audiences 필드를 설정하는 토큰리뷰 API 클라이언트는 status.audiences 필드에 호환되는 오디언스 식별자가 반환되는지 검증하여, 토큰리뷰 서버가 오디언스를 인식하는지 확인해야 한다.
  6f14852a1215140b c484c542cb44af75 A2A4A106A9AAA6: 토큰리뷰 결과에서 status.authenticated가 "true"이고 status.audience 필드가 비어 있으면, 그 토큰은 쿠버네티스 API 서버의 오디언스를 기준으로 유효하다.
io.k8s.api.authentication.v1.TokenReviewStatus/authenticated:
- ed06b3e4a8e6c6b5 61: 기존 사용자의 토큰으로 확인되었는지를 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/error:
- b27fea84d07ed543 42: 토큰을 확인할 수 없었음을 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/user:
- baed6e9fefe22595 9A3A33: 제공된 토큰에 해당하는 UserInfo이다.
io.k8s.api.authentication.v1.UserInfo:
- ae738fa3878d6268 A3A58A12: user.Info 인터페이스를 구현하는 데 필요한 사용자 정보를 담는다.
io.k8s.api.authentication.v1.UserInfo/extra:
- d4e0ad4309e9fc10 57: 인증자가 제공하는 모든 추가 정보이다.
- 46a98811c4b41e29 A49: 인증자가 제공하는 모든 추가 정보이다.
io.k8s.api.authentication.v1.UserInfo/groups:
- c9c6512e91be3d4c 41: 이 사용자가 속한 그룹의 이름이다.
- 6d132219f129ee81 A32: 이 사용자가 속한 그룹의 이름이다.
io.k8s.api.authentication.v1.UserInfo/uid:
- e404403b5a8f068d 49: 시간이 지나도 변함없이 이 사용자를 식별하는 고유한 값이다.
  f1eb1f17fcd84c79 fb029ce630a47d11 A73AAA1: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
- 89b9cffde54a3db9 A43: 시간이 지나도 변함없이 이 사용자를 식별하는 고유한 값이다.
  6802ba1491a162a0 fb029ce630a47d11 A73AAA1: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
io.k8s.api.authentication.v1.UserInfo/username:
- 6cc1bf07ef9b2051 66: 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
- fed6287e234cdae5 A55: 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
