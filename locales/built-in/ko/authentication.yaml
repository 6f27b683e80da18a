# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authentication.v1.BoundObjectReference:
- f1b9f5732bfa05c7: BoundObjectReference는 토큰이 바인딩된 오브젝트에 대한 참조이다.
io.k8s.api.authentication.v1.BoundObjectReference/apiVersion:
- 6d6dcc9cb168495f: apiVersion은 참조 대상의 API 버전이다.
io.k8s.api.authentication.v1.BoundObjectReference/kind:
- d16e8649ebd1550a: 참조 대상의 종류(kind)이다.
  c4fe63b4e96211b9: 유효한 종류는 'Pod'와 'Secret'이다.
- c5af91d5f2aa2b51: 참조 대상의 종류(kind)이다.
  8fd8cfb53af842d4: 유효한 종류는 'Pod'와 'Secret'이다.
io.k8s.api.authentication.v1.BoundObjectReference/name:
- a22bd279cbfa3500: 참조 대상의 이름이다.
- 2595d45e743ed5cc: 참조 대상의 이름이다.
io.k8s.api.authentication.v1.BoundObjectReference/uid:
- 190e73541192c7e4: 참조 대상의 uid이다.
- 2c3b17a109b002e7: 참조 대상의 UID이다.
io.k8s.api.authentication.v1.SelfSubjectReview:
- e86eb0421d9fe5e2: SelfSubjectReview는 이 요청을 보내는 사용자에 대해 kube-apiserver가 가지고 있는 사용자 정보를 담는다.
  d92795ac235f3060: 가장(impersonation)을 사용하면 사용자는 자신이 가장한 사용자의 정보를 받는다.
  46d76622101a0626: 가장 또는 요청 헤더 인증을 사용하면 모든 extra 키는 대소문자가 무시되고 소문자로 반환된다.
io.k8s.api.authentication.v1.SelfSubjectReview/status:
- 4fbbf5deb4e15975: status는 서버가 사용자 속성으로 채운다.
- 4af30302c285c983: Status는 서버가 사용자 속성으로 채운다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus:
- 7e91ccfdf9cd7384: SelfSubjectReviewStatus는 kube-apiserver가 채워서 사용자에게 돌려보낸다.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus/userInfo:
- 3566d91ba32b464e: userInfo는 이 요청을 보내는 사용자에게 속한 속성의 집합이다.
- d4c921494ecf6336: 이 요청을 보내는 사용자의 사용자 속성이다.
io.k8s.api.authentication.v1.TokenRequest:
- 78c165c9989db89d: TokenRequest는 주어진 서비스 어카운트의 토큰을 요청한다.
io.k8s.api.authentication.v1.TokenRequest/status:
- 757d62a81cb61298: status는 서버가 채우며 토큰을 인증할 수 있는지 나타낸다.
- 83305583c74e6b44: Status는 서버가 채우며 토큰을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenRequestSpec:
- 46a8e9d52fa963e9: TokenRequestSpec은 클라이언트가 제공한 토큰 요청의 파라미터를 담는다.
io.k8s.api.authentication.v1.TokenRequestSpec/audiences:
- 869080389e2b9c97: audiences는 토큰의 의도된 대상(audience)이다.
  07f88b2aaa38d9e2: 토큰의 수신자는 토큰의 대상 목록에 있는 식별자로 자신을 식별해야 하며, 그렇지 않으면 토큰을 거부해야 한다.
  9d0f04460acf2b51: 여러 대상에 대해 발급된 토큰은 나열된 대상 중 어느 것에 대해서든 인증하는 데 사용할 수 있지만, 이는 그 대상들 사이에 높은 수준의 신뢰가 있음을 전제한다.
- ab523bd41a71fb38: Audiences는 토큰의 의도된 대상(audience)이다.
  cf1b6c01976d4873: 토큰의 수신자는 토큰의 대상 목록에 있는 식별자로 자신을 식별해야 하며, 그렇지 않으면 토큰을 거부해야 한다.
  b94ef48576d66d1d: 여러 대상에 대해 발급된 토큰은 나열된 대상 중 어느 것에 대해서든 인증하는 데 사용할 수 있지만, 이는 그 대상들 사이에 높은 수준의 신뢰가 있음을 전제한다.
io.k8s.api.authentication.v1.TokenRequestSpec/boundObjectRef:
- c8de3903a9bc749d: boundObjectRef는 토큰이 바인딩될 오브젝트에 대한 참조이다.
  0144b1510058fef4: 토큰은 바인딩된 오브젝트가 존재하는 동안에만 유효하다.
  37714d8f4c5da9d6: '참고: API 서버의 TokenReview 엔드포인트는 BoundObjectRef를 검증하지만, 다른 대상(audience)은 검증하지 않을 수도 있다.'
  924241d8b3e26a03: 토큰이 신속하게 무효화되게 하려면 ExpirationSeconds를 작게 유지한다.
- b63d98ffb97f3293: BoundObjectRef는 토큰이 바인딩될 오브젝트에 대한 참조이다.
  31f0f965243a6cc9: 토큰은 바인딩된 오브젝트가 존재하는 동안에만 유효하다.
  d8de52510c3a8982: '참고: API 서버의 TokenReview 엔드포인트는 BoundObjectRef를 검증하지만, 다른 대상(audience)은 검증하지 않을 수도 있다.'
  cc530d1678aa7acb: 토큰이 신속하게 무효화되게 하려면 ExpirationSeconds를 작게 유지한다.
io.k8s.api.authentication.v1.TokenRequestSpec/expirationSeconds:
- b865728abba3cc01: expirationSeconds는 요청에서 요구하는 유효 기간이다.
  0b80b4b10b2cc793: 토큰 발급자는 유효 기간이 다른 토큰을 반환할 수 있으므로 클라이언트는 응답의 'expiration' 필드를 확인해야 한다.
- 5420d77cc90352a8: ExpirationSeconds는 요청에서 요구하는 유효 기간이다.
  e732c3439dc8b303: 토큰 발급자는 유효 기간이 다른 토큰을 반환할 수 있으므로 클라이언트는 응답의 'expiration' 필드를 확인해야 한다.
io.k8s.api.authentication.v1.TokenRequestStatus:
- 17099e621ce6a3e1: TokenRequestStatus는 토큰 요청의 결과이다.
io.k8s.api.authentication.v1.TokenRequestStatus/expirationTimestamp:
- 32499532d8f01a9d: expirationTimestamp는 반환된 토큰의 만료 시각이다.
- c3633ba691d2d7a5: ExpirationTimestamp는 반환된 토큰의 만료 시각이다.
io.k8s.api.authentication.v1.TokenReview:
- 2d45cff2d11fcb9e: TokenReview는 토큰을 알려진 사용자로 인증하려고 시도한다.
  f361ffcb84faebd7: '참고: TokenReview 요청은 kube-apiserver의 웹훅 토큰 인증자 플러그인이 캐시할 수 있다.'
io.k8s.api.authentication.v1.TokenReview/status:
- 21dbf2bf2c535a84: status는 서버가 채우며 요청을 인증할 수 있는지 나타낸다.
- 010b92a808f66dcd: Status는 서버가 채우며 요청을 인증할 수 있는지 나타낸다.
io.k8s.api.authentication.v1.TokenReviewSpec:
- 3e425f3f11b2f772: TokenReviewSpec은 토큰 인증 요청에 대한 설명이다.
io.k8s.api.authentication.v1.TokenReviewSpec/audiences:
- efd391a6448efc05: audiences는 토큰을 제시받은 리소스 서버가 자신을 식별하는 데 쓰는 식별자의 목록이다.
  da976a4a25a430c5: 대상(audience)을 인식하는 토큰 인증자는 토큰이 이 목록의 대상 중 적어도 하나를 위한 것인지 검증한다.
  7786e88674990b34: 대상을 제공하지 않으면 대상의 기본값은 쿠버네티스 apiserver의 대상이다.
- d22577f994d607b9: Audiences는 토큰을 제시받은 리소스 서버가 자신을 식별하는 데 쓰는 식별자의 목록이다.
  c056a596c834b6e9: 대상(audience)을 인식하는 토큰 인증자는 토큰이 이 목록의 대상 중 적어도 하나를 위한 것인지 검증한다.
  160067de99350212: 대상을 제공하지 않으면 대상의 기본값은 쿠버네티스 apiserver의 대상이다.
io.k8s.api.authentication.v1.TokenReviewSpec/token:
- 1cb53140ece9abd7: token은 해석할 수 없는(opaque) 베어러 토큰이다.
- 6c63390ee963bc3a: Token은 해석할 수 없는(opaque) 베어러 토큰이다.
io.k8s.api.authentication.v1.TokenReviewStatus:
- 4bea7c22bfd2dc0b: TokenReviewStatus는 토큰 인증 요청의 결과이다.
io.k8s.api.authentication.v1.TokenReviewStatus/audiences:
- 9e398a53d7b34341: audiences는 인증자가 선택한 대상(audience) 식별자로, TokenReview 및 토큰 모두와 호환된다.
  ae140b50b26e6d5a: 식별자는 TokenReviewSpec의 대상과 토큰의 대상의 교집합에 있는 임의의 식별자이다.
  451580baf9aa4961: spec.audiences 필드를 설정하는 TokenReview API의 클라이언트는 TokenReview 서버가 대상을 인식하는지 확인하기 위해, status.audiences 필드에 호환되는 대상 식별자가 반환되는지 검증해야 한다.
  7059d7baf4de80ab: TokenReview가 status.authenticated는 "true"이면서 status.audience 필드는 빈 상태로 반환하면, 토큰은 쿠버네티스 API 서버의 대상에 대해 유효하다.
- 14e5fdcfbe743c0b: Audiences는 인증자가 선택한 대상(audience) 식별자로, TokenReview 및 토큰 모두와 호환된다.
  3c031a41a4687c15: 식별자는 TokenReviewSpec의 대상과 토큰의 대상의 교집합에 있는 임의의 식별자이다.
  06d1e2dc8e1a83b3: spec.audiences 필드를 설정하는 TokenReview API의 클라이언트는 TokenReview 서버가 대상을 인식하는지 확인하기 위해, status.audiences 필드에 호환되는 대상 식별자가 반환되는지 검증해야 한다.
  9376f70236a2d044: TokenReview가 status.authenticated는 "true"이면서 status.audience 필드는 빈 상태로 반환하면, 토큰은 쿠버네티스 API 서버의 대상에 대해 유효하다.
io.k8s.api.authentication.v1.TokenReviewStatus/authenticated:
- ed06b3e4a8e6c6b5: authenticated는 토큰이 알려진 사용자와 연관되었음을 나타낸다.
- 097a6464e682d467: Authenticated는 토큰이 알려진 사용자와 연관되었음을 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/error:
- b27fea84d07ed543: error는 토큰을 확인할 수 없었음을 나타낸다.
- 31a31cfea9afe3f0: Error는 토큰을 확인할 수 없었음을 나타낸다.
io.k8s.api.authentication.v1.TokenReviewStatus/user:
- 3de7ffbb582b709f: user는 제공된 토큰과 연관된 UserInfo이다.
- 1a228302194c5dd8: User는 제공된 토큰과 연관된 UserInfo이다.
io.k8s.api.authentication.v1.UserInfo:
- a7940e3633c42ac1: UserInfo는 user.Info 인터페이스를 구현하는 데 필요한 사용자 정보를 담는다.
io.k8s.api.authentication.v1.UserInfo/extra:
- d4e0ad4309e9fc10: extra는 인증자가 제공하는 모든 추가 정보이다.
- 9e8a0d91d9c50ff1: 인증자가 제공하는 모든 추가 정보이다.
io.k8s.api.authentication.v1.UserInfo/groups:
- c9c6512e91be3d4c: groups는 이 사용자가 속한 그룹의 이름이다.
- 5e87a0620653a698: 이 사용자가 속한 그룹의 이름이다.
io.k8s.api.authentication.v1.UserInfo/uid:
- e404403b5a8f068d: uid는 시간이 지나도 이 사용자를 식별하는 고유한 값이다.
  8240b3ee404b27a7: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
- 20eb0fc3e3667cc5: 시간이 지나도 이 사용자를 식별하는 고유한 값이다.
  716c13c7d0f696b8: 이 사용자가 삭제되고 같은 이름의 다른 사용자가 추가되면 두 사용자의 UID는 서로 다르다.
io.k8s.api.authentication.v1.UserInfo/username:
- 6cc1bf07ef9b2051: username은 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
- c0eee47445b8a223: 모든 활성 사용자 중에서 이 사용자를 고유하게 식별하는 이름이다.
