# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authentication.v1.BoundObjectReference:
- 0fd929bf11b5e158 A4A5A49: BoundObjectReference는 토큰이 바인딩된 오브젝트에 대한 참조이다.
io.k8s.api.authentication.v1.BoundObjectReference/apiVersion:
- 77c00d0ff5fdd017 3A8AAA20: apiVersion은 참조 대상의 API 버전이다.
io.k8s.api.authentication.v1.BoundObjectReference/kind:
- d16e8649ebd1550a 17: 참조 대상의 종류(kind)이다.
  10eba7ba205da6d7 f41499c81a500733 A12A5A5: 유효한 종류는 'Pod'와 'Secret'이다.
io.k8s.api.authentication.v1.BoundObjectReference/name:
- a22bd279cbfa3500 17: 참조 대상의 이름이다.
io.k8s.api.authentication.v1.BoundObjectReference/uid:
- 190e73541192c7e4 16: 참조 대상의 uid이다.
io.k8s.api.authentication.v1.SelfSubjectReview:
- 34357ea46b95204b A3A6A83: SelfSubjectReview는 이 요청을 보내는 사용자에 대해 kube-apiserver가 가지고 있는 사용자 정보를 담는다.
  5ce47d930497a54c 8b14c92b48fafd16 A74: 가장(impersonation)을 사용하면 사용자는 자신이 가장한 사용자의 정보를 받는다.
  6a44df4bb56df376 39c1f8d951ebf845 A107: 가장 또는 요청 헤더 인증을 사용하면 모든 extra 키는 대소문자가 무시되고 소문자로 반환된다.
io.k8s.api.authentication.v1.SelfSubjectReview/status:
- 4fbbf5deb4e15975 48: status는 서버가 사용자 속성으로 채운다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus:
- d8a7dd0f9cf39b24 A3A6A5A49: SelfSubjectReviewStatus는 kube-apiserver가 채워서 사용자에게 돌려보낸다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus/userInfo:
- 9492d7d82b08afd9 4A56: userInfo는 이 요청을 보내는 사용자에게 속한 속성의 집합이다.
- d66f82365c132ba3 A39: 이 요청을 보내는 사용자의 사용자 속성이다.
io.k8s.api.authentication.v1.TokenRequest:
- 82d2b71ac6adc2ec A4A43: TokenRequest는 주어진 서비스 어카운트의 토큰을 요청한다.
io.k8s.api.authentication.v1.TokenRequest/status:
- 757d62a81cb61298 72: status는 서버가 채우며 토큰을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenRequestSpec:
- 6dc6523a75050087 A4A6A50: TokenRequestSpec은 클라이언트가 제공한 토큰 요청의 파라미터를 담는다.
io.k8s.api.authentication.v1.TokenRequestSpec/audiences:
- 869080389e2b9c97 43: audiences는 토큰의 의도된 대상(audience)이다.
  4f79aa6a2982cee9 0a902e243b39e5fb A115: 토큰의 수신자는 토큰의 대상 목록에 있는 식별자로 자신을 식별해야 하며, 그렇지 않으면 토큰을 거부해야 한다.
  5e6fad0b608f29d8 0d2f3eeb29a83192 A137: 여러 대상에 대해 발급된 토큰은 나열된 대상 중 어느 것에 대해서든 인증하는 데 사용할 수 있지만, 이는 그 대상들 사이에 높은 수준의 신뢰가 있음을 전제한다.
io.k8s.api.authentication.v1.TokenRequestSpec/boundObjectRef:
- e0eddb7712f28a8a 5A5A49: boundObjectRef는 토큰이 바인딩될 오브젝트에 대한 참조이다.
  2f2c3c07723978f7 269cd2c35c1c9150 A53: 토큰은 바인딩된 오브젝트가 존재하는 동안에만 유효하다.
  71b48aea73f18fda c940819d6c73ea06 AAAAA2AAA7A4A28A4A5A25: '참고: API 서버의 TokenReview 엔드포인트는 BoundObjectRef를 검증하지만, 다른 대상(audience)은 검증하지 않을 수도 있다.'
  fcaa0005d5ab0832 8ee05c25a6f02df7 A3A9A36: 토큰이 신속하게 무효화되게 하려면 ExpirationSeconds를 작게 유지한다.
io.k8s.api.authentication.v1.TokenRequestSpec/expirationSeconds:
- efba1d84a69878d7 10A50: expirationSeconds는 요청에서 요구하는 유효 기간이다.
  f9df77505cfe0c6a 76a9f58a1d526cd9 A108: 토큰 발급자는 유효 기간이 다른 토큰을 반환할 수 있으므로 클라이언트는 응답의 'expiration' 필드를 확인해야 한다.
io.k8s.api.authentication.v1.TokenRequestStatus:
- 6c40a5048352d727 A4A6A31: TokenRequestStatus는 토큰 요청의 결과이다.
io.k8s.api.authentication.v1.TokenRequestStatus/expirationTimestamp:
- 2bab9c3508e56fd8 10A47: expirationTimestamp는 반환된 토큰의 만료 시각이다.
io.k8s.api.authentication.v1.TokenReview:
- ed43360801f81e08 A4A45: TokenReview는 토큰을 알려진 사용자로 인증하려고 시도한다.
  e209853154b61fac a9f984d5b67557c1 A3A4A78: '참고: TokenReview 요청은 kube-apiserver의 웹훅 토큰 인증자 플러그인이 캐시할 수 있다.'
io.k8s.api.authentication.v1.TokenReview/status:
- 21dbf2bf2c535a84 74: status는 서버가 채우며 요청을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenReviewSpec:
- 652f2925554ffdf2 A4A5A48: TokenReviewSpec은 토큰 인증 요청에 대한 설명이다.
io.k8s.api.authentication.v1.TokenReviewSpec/audiences:
- efd391a6448efc05 86: audiences는 토큰을 제시받은 리소스 서버가 자신을 식별하는 데 쓰는 식별자의 목록이다.
  810a122493f8cc70 e1b2d7214e7def19 A101: 대상(audience)을 인식하는 토큰 인증자는 토큰이 이 목록의 대상 중 적어도 하나를 위한 것인지 검증한다.
  e564ae0cade38f52 1e8f072e99795207 A63A18: 대상을 제공하지 않으면 대상의 기본값은 쿠버네티스 apiserver의 대상이다.
io.k8s.api.authentication.v1.TokenReviewSpec/token:
- 1cb53140ece9abd7 27: token은 해석할 수 없는(opaque) 베어러 토큰이다.
io.k8s.api.authentication.v1.TokenReviewStatus:
- f72386a68bef40f3 A4A5A47: TokenReviewStatus는 토큰 인증 요청의 결과이다.
io.k8s.api.authentication.v1.TokenReviewStatus/audiences:
- e832dd1168167622 83A4A13: audiences는 인증자가 선택한 대상(audience) 식별자로, TokenReview 및 토큰 모두와 호환된다.
  83452e2bb021867e 96255a44ef150b54 A48A4A5A33: 식별자는 TokenReviewSpec의 대상과 토큰의 대상의 교집합에 있는 임의의 식별자이다.
  b2a784466f1c141b 62ee57fe24a20cac A11A4A5AAA126A4A26: spec.audiences 필드를 설정하는 TokenReview API의 클라이언트는 TokenReview 서버가 대상을 인식하는지 확인하기 위해, status.audiences 필드에 호환되는 대상 식별자가 반환되는지 검증해야 한다.
  6f14852a1215140b c484c542cb44af75 A2A4A106A9AAA6: TokenReview가 status.authenticated는 "true"이면서 status.audience 필드는 빈 상태로 반환하면, 토큰은 쿠버네티스 API 서버의 대상에 대해 유효하다.
io.k8s.api.authentication.v1.TokenReviewStatus/authenticated:
- ed06b3e4a8e6c6b5 61: authenticated는 토큰이 알려진 사용자와 연관되었음을 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/error:
- b27fea84d07ed543 42: error는 토큰을 확인할 수 없었음을 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/user:
- baed6e9fefe22595 9A3A33: user는 제공된 토큰과 연관된 UserInfo이다.
io.k8s.api.authentication.v1.UserInfo:
- ae738fa3878d6268 A3A58A12: UserInfo는 user.Info 인터페이스를 구현하는 데 필요한 사용자 정보를 담는다.
io.k8s.api.authentication.v1.UserInfo/extra:
- d4e0ad4309e9fc10 57: extra는 인증자가 제공하는 모든 추가 정보이다.
- 46a98811c4b41e29 A49: 인증자가 제공하는 모든 추가 정보이다.
io.k8s.api.authentication.v1.UserInfo/groups:
- c9c6512e91be3d4c 41: groups는 이 사용자가 속한 그룹의 이름이다.
- 6d132219f129ee81 A32: 이 사용자가 속한 그룹의 이름이다.
io.k8s.api.authentication.v1.UserInfo/uid:
- e404403b5a8f068d 49: uid는 시간이 지나도 이 사용자를 식별하는 고유한 값이다.
  f1eb1f17fcd84c79 fb029ce630a47d11 A73AAA1: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
- 89b9cffde54a3db9 A43: 시간이 지나도 이 사용자를 식별하는 고유한 값이다.
  6802ba1491a162a0 fb029ce630a47d11 A73AAA1: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
io.k8s.api.authentication.v1.UserInfo/username:
- 6cc1bf07ef9b2051 66: username은 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
- fed6287e234cdae5 A55: 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
