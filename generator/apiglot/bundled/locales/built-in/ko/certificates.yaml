# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.certificates.v1.CertificateSigningRequest:
- d84ea361baf01854 A10A6A131: CertificateSigningRequest 오브젝트를 사용하면 인증서 서명 요청을 제출하고, 비동기로 진행되는 승인과 발급을 거쳐 x509 인증서를 받을 수 있다.
- 581358d3f98ed73c A14AAA8: Kubelet은 이 API로 다음 인증서를 얻는다.
- 33ef6fbc87590388 98A3: kube-apiserver에 인증하기 위한 클라이언트 인증서("kubernetes.io/kube-apiserver-client-kubelet" signerName 사용).
- 29202aebe2b8db75 22AAA81A3: kube-apiserver가 안전하게 접속할 수 있는 TLS 엔드포인트용 서빙 인증서("kubernetes.io/kubelet-serving" signerName 사용).
- 20f9ae46f6d1ca4b A3AAA109A38A16: 이 API는 kube-apiserver에 인증하기 위한 클라이언트 인증서를 요청하거나("kubernetes.io/kube-apiserver-client" signerName 사용), 쿠버네티스 외부의 사용자 정의 서명자에게서 인증서를 얻는 데 사용할 수 있다.
io.k8s.api.certificates.v1.CertificateSigningRequest/spec:
- abbf4d4742187d86 60: 인증서 요청을 담으며, 생성 후에는 변경할 수 없다.
  0da7ac312b680dfe 48d89b1c614dd21c A19A13A39: 생성 시에는 request, signerName, expirationSeconds, usages 필드만 설정할 수 있다.
  21074162fe83e92d 9fc46403354c044b A22A35: 다른 필드는 쿠버네티스가 채우며 사용자가 수정할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequest/status:
- fc85a01aa35a90ae 143: 요청의 승인 또는 거부 여부와 함께, 서명자가 발급한 인증서 또는 서명자의 실패를 나타내는 컨디션을 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition:
- 345505eb8b0d4657 A10A6A6A30A10A6A12: CertificateSigningRequest 오브젝트의 컨디션을 나타낸다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastTransitionTime:
- 4e3ffbbcd7e68381 4A9A62: 컨디션의 상태가 마지막으로 바뀐 시각이다.
  893e54096dbbcf52 3adc14c0293fb313 A108: 설정하지 않으면 새 컨디션 타입이 추가되거나 기존 컨디션의 상태가 바뀔 때 서버가 현재 시각을 기본값으로 설정한다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastUpdateTime:
- 847bf0627d2f3281 4A5A42: 이 컨디션이 마지막으로 업데이트된 시각이다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/message:
- c1737e586ac86811 67: 요청 상태의 세부 정보를 사람이 읽을 수 있게 쓴 메시지이다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/reason:
- 56da27303d43245d 45: 요청이 이 상태가 된 간략한 사유이다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/status:
- 412e33c75a726013 25A3A4A6: 컨디션의 상태이며 True, False, Unknown 중 하나이다.
  5e4e2089b44db04b a0bd6ee7416fab2d A7A8A23A6A6: Approved, Denied, Failed 컨디션은 "False" 또는 "Unknown"일 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/type:
- 030ac03b86d74132 18: 컨디션의 타입이다.
  0f9d758f7a3dadd4 12ffe7a9052d2d32 A17A7A8A5: 알려진 컨디션은 "Approved", "Denied", "Failed"이다.
- cd83db81d6b1007d A1A107: '"Approved" 컨디션은 /approval 하위 리소스를 통해 추가되며, 요청이 승인되어 서명자가 인증서를 발급해야 함을 나타낸다.'
- 16044bf3a30c074a AA106: '"Denied" 컨디션은 /approval 하위 리소스를 통해 추가되며, 요청이 거부되어 서명자가 인증서를 발급해서는 안 됨을 나타낸다.'
- 0abaa7a25480e6b2 AA90: '"Failed" 컨디션은 /status 하위 리소스를 통해 추가되며, 서명자가 인증서 발급에 실패했음을 나타낸다.'
- aa1da384b7ffe753 A10A35: Approved 컨디션과 Denied 컨디션은 함께 사용할 수 없다.
  7860d7dd32b302f0 0c335d616f60292e A7A8A39: Approved, Denied, Failed 컨디션은 한번 추가되면 제거할 수 없다.
- 87fe2d1d562702d8 A36: 컨디션은 타입마다 하나만 허용된다.
io.k8s.api.certificates.v1.CertificateSigningRequestList:
- ffb6982ffaeec93a 30: '{item} 목록이다.'
io.k8s.api.certificates.v1.CertificateSigningRequestList/items:
- ab20c13aba9d627f 31: '{kind} 목록이다.'
io.k8s.api.certificates.v1.CertificateSigningRequestSpec:
- 3c139507c98caca1 A10A6A6A32: 인증서 요청이다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/expirationSeconds:
- e16e3f2d5b18b871 10A60: 인증서를 요청할 때 지정하는 유효 기간이다.
  ae6f161e7b419823 88a55c3577462236 A108A14A60: 인증서 서명자는 요청과 유효 기간이 다른 인증서를 발급할 수 있으므로, 클라이언트는 발급된 인증서의 notBefore 필드와 notAfter 필드의 차이를 확인하여 실제 기간을 판단해야 한다.
- 8e422b2bddb5e11f A38A137AAA9A26: 잘 알려진 쿠버네티스 서명자의 v1.22+ 인트리 구현체는 요청한 기간이 최대 기간을 넘지 않으면 이 필드를 따르며, 최대 기간은 쿠버네티스 컨트롤러 매니저의 --cluster-signing-duration CLI 플래그로 정한다.
- 771744184d348886 A54: 인증서 서명자는 다음과 같은 여러 이유로 이 필드를 따르지 않을 수 있다.
- fb02612b87e7b30a A69: 예전 서명자여서 이 필드를 인식하지 못하는 경우(v1.22 미만 버전의 인트리 구현체 등)
- 2b0b021fccf9f95c A60: 서명자에 구성된 최대 기간이 요청한 기간보다 짧은 경우
- 0a8be28075fcaae0 A59: 서명자에 구성된 최소 기간이 요청한 기간보다 긴 경우
- c9a9a8073997c0b8 A32A17: expirationSeconds의 유효한 최솟값은 600, 즉 10분이다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/extra:
- c005f6ab3e079289 51A10A6A6: CertificateSigningRequest를 생성한 사용자의 추가 속성이다.
  450d79d3641ca2ac ef3162058469d2d8 A13AAA28: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/groups:
- 393e7097b26590b2 52A10A6A6: CertificateSigningRequest를 생성한 사용자의 그룹 소속 정보이다.
  909b97ffeb260aaa ef3162058469d2d8 A13AAA28: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/request:
- 4c8347451c9acdbb 53AAAAAAAAAAAAAAAAAAAAA5: '"CERTIFICATE REQUEST" PEM 블록으로 인코딩된 x509 인증서 서명 요청이다.'
  40b9a102f5be4428 b8d434834f8c50f2 A15AAAA2AAAA32: JSON이나 YAML로 직렬화할 때 데이터는 추가로 base64로 인코딩된다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/signerName:
- ad4d00684a2d8bef 6A49: 요청을 받을 서명자를 나타내는 정규화된 이름이다.
- 8c9e558e3db96ef8 A19A10A6A43A3AAAA5A7: CertificateSigningRequest의 목록 조회/감시 요청에 "spec.signerName=NAME" fieldSelector를 사용하면 이 필드로 필터링할 수 있다.
- 0ab5cc9efd12b5a4 A8A19: 잘 알려진 쿠버네티스 서명자는 다음과 같다.
- 5e19bf3736080513 97: '"kubernetes.io/kube-apiserver-client": kube-apiserver에 인증하는 데 사용할 수 있는 클라이언트 인증서를 발급한다.'
  5027c36dafdbb4b5 82d0d694a5a38754 A122: 이 서명자에게 보낸 요청은 kube-controller-manager가 자동으로 승인하는 일이 없으며, 인증서는 kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- c2f1fd3c56a95379 106: '"kubernetes.io/kube-apiserver-client-kubelet": Kubelet이 kube-apiserver에 인증하는 데 사용하는 클라이언트 인증서를 발급한다.'
  966b9f7669b3ad9b 863215001b2c5184 A149: 이 서명자에게 보낸 요청은 kube-controller-manager의 "csrapproving" 컨트롤러가 자동으로 승인할 수 있으며, 인증서는 kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- e888951d39bc63ff 73AAA47: '"kubernetes.io/kubelet-serving": Kubelet이 TLS 엔드포인트를 제공하는 데 사용하는 서빙 인증서를 발급하며, kube-apiserver는 이 엔드포인트에 안전하게 접속할 수 있다.'
  31c27dcdad902d5b b806e568be5c47cb A125: 이 서명자에게 보낸 요청은 kube-controller-manager가 자동으로 승인하는 일이 없으며, 인증서는 kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- 7ee753194311668b A105: 자세한 내용은 https://k8s.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers 문서를 참고한다.
- 05becde5acbb2fdf A11A22: 사용자 정의 signerName도 지정할 수 있다.
  149a3450c5774a88 f4f9c2066adf20f8 A15: 서명자는 다음을 정의한다.
- 5355c9564d6493fa A24AA21: '신뢰 정보 배포: CA 번들을 배포하는 방법.'
- 7498cff560088475 A60: 허용되는 주체와, 허용되지 않는 주체를 요청했을 때의 동작.
- 11042dbee1f34e41 A73A2A97: 요청에 필수로 넣어야 하거나, 넣을 수 있거나, 넣어서는 안 되는 x509 익스텐션(subjectAltNames의 허용 여부, 허용되는 타입, 허용 값의 제한 포함)과, 허용되지 않는 익스텐션을 요청했을 때의 동작.
- 5597feff8017d3d9 A53: 키 용도와 확장 키 용도의 필수, 허용, 금지 여부.
- ab93453d944d6833 A77: '만료/인증서 수명: 서명자가 고정하는지, 관리자가 구성할 수 있는지.'
- a5cb94fa400db3e5 A22AA22: CA 인증서 요청의 허용 여부.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/uid:
- fb0bfe9fde401df9 40A10A6A6: CertificateSigningRequest를 생성한 사용자의 uid이다.
  49a2556cdbfbb33a ef3162058469d2d8 A13AAA28: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/usages:
- b74f21b96fa873dc 61: 발급받을 인증서에 넣도록 요청하는 키 용도의 집합이다.
- 05f9594b83ce1e38 A10AAA75: TLS 클라이언트 인증서에는 보통 "digital signature", "key encipherment", "client auth"를 요청한다.
- 843c4f7879edc439 A10AAA76: TLS 서빙 인증서에는 보통 "key encipherment", "digital signature", "server auth"를 요청한다.
- 6df1e48a0fd5316a A269: 허용 값은 "signing", "digital signature", "content commitment", "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only", "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime", "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc", "netscape sgc"이다.
- c573107a7944377f A10AAA60: TLS 클라이언트 인증서에는 보통 "digital signature", "client auth"를 요청한다.
- 712079d95ed43753 A10AAA61: TLS 서빙 인증서에는 보통 "digital signature", "server auth"를 요청한다.
- fc703c556dccbcee A57AAAAA168: request에 ML-DSA 키로 서명한 x509 인증서 서명 요청이 들어 있으면, usages는 "digital signature", "content commitment", "cert sign", "crl sign" 중 하나 이상을 포함해야 하며 "key encipherment", "key agreement", "data encipherment", "encipher only", "decipher only" 중 어느 것도 포함해서는 안 된다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/username:
- 3da2e6002ae24b9d 46A10A6A6: CertificateSigningRequest를 생성한 사용자의 이름이다.
  71929bdaacd125e4 ef3162058469d2d8 A13AAA28: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus:
- 7a65513db0c35b37 A10A6A6A98: 요청의 승인/거부/실패 상태를 나타내는 컨디션과 발급된 인증서를 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/certificate:
- df41a8f10030fd5d 63A25: Approved 컨디션이 생긴 후 서명자가 인증서를 발급하여 이 필드에 채운다.
  090c4ac3942033aa 51ed718f6039d326 A36: 이 필드는 /status 하위 리소스를 통해 설정된다.
  dc431f1d8d9d86a4 9dd50ce04e1df285 A32: 한번 채워지면 이 필드는 변경할 수 없다.
- 68d445fa57b36a80 A53A36: 인증서 서명 요청이 거부되면 "Denied" 타입의 컨디션이 추가되고 이 필드는 빈 채로 남는다.
  5e514beb9211cb47 fbdb421561430b2f A51A36: 서명자가 인증서를 발급할 수 없으면 "Failed" 타입의 컨디션이 추가되고 이 필드는 빈 채로 남는다.
- 80653c5dac4793f6 A21: '검증 요구 사항:'
- 7e4c4bb257581af7 31AAA6: certificate에는 PEM 블록이 하나 이상 있어야 한다.
- 81b93d9897aaed36 A2AAA17AAAAAAAAAAA45AAA7AAAA41AAA: 모든 PEM 블록은 "CERTIFICATE" 레이블이 있고 헤더가 없어야 하며, 인코딩된 데이터는 RFC5280의 4절에 정의된 BER 인코딩 ASN.1 Certificate 구조여야 한다.
- 5f8d9727f2251cbd A2AAA32AAAAAAAAAAAAAA69AAA: RFC7468의 5.2절에 따라 설명 텍스트를 넣을 수 있도록 "CERTIFICATE" PEM 블록 앞뒤에 PEM이 아닌 내용이 올 수 있으며, 이 내용은 검증하지 않는다.
- e205acc29ed1c61c A12AAA54A136AAA10: PEM 블록이 둘 이상 있고 요청된 spec.signerName의 정의에 달리 명시되어 있지 않으면, 첫 번째 블록은 발급된 인증서이며, 나머지 블록은 중간 인증서로 취급하여 TLS 핸드셰이크에서 제시해야 한다.
- 2794b13e7de0fd07 A24AAA6: 인증서는 PEM 형식으로 인코딩된다.
- 17ddcc44a194f4f2 A15AAAA2AAAA46: JSON이나 YAML로 직렬화할 때는 데이터를 base64로 한 번 더 인코딩하므로 다음과 같은 형태가 된다.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/conditions:
- a50a1c00d6232498 29: 요청에 적용된 컨디션이다.
  d5093b0e21db6f3b 12ffe7a9052d2d32 A17A7A8A5: 알려진 컨디션은 "Approved", "Denied", "Failed"이다.
io.k8s.api.certificates.v1.ClusterTrustBundle:
- 3fed9af667ec13f4 A106: 필요하면 특정 서명자와 연결할 수 있으며, 이 경우 그 서명자의 유효한 트러스트 앵커 집합 하나를 담는다.
  6445909e032b2e22 6c37c7d68cc86ac5 A31A6A4A55: 한 서명자에 클러스터트러스트번들을 여러 개 연결할 수 있으며, 각 번들은 그 서명자의 독립적인 트러스트 앵커 집합이다.
  9d93d5c49478febf b9c32bd1f4f39069 A108: 서명자에 대한 권한이 있는 사용자만 해당 번들을 생성하거나 수정할 수 있도록 어드미션 제어로 제한한다.
io.k8s.api.certificates.v1.PodCertificateRequestSpec/stubPKCS10Request:
- d32d5858411120cb 4AAAAA9AAAA25AAA21A31: Kubelet이 주체의 개인 키를 사용하여 생성한 PKCS#10 인증서 서명 요청(DER로 직렬화됨)이다.
- 3562ef101c700c9f A29AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA2AAAAA: 주체의 공개 키는 RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519, MLDSA44, MLDSA65, MLDSA87 중 하나여야 한다.
  72bf7b2300f60a47 18bfe7fdc791ccce A39: 이 목록은 앞으로 늘어날 수 있다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle:
- 5207059c4ec1dea6 A6A4A33A28: 클러스터트러스트번들(ClusterTrustBundle)은 X.509 트러스트 앵커(루트 인증서)를 담는 클러스터 범위의 오브젝트이다.
- d36f3d0f5de98cf9 A6A4A115A4A15: 클러스터트러스트번들 오브젝트는 파드가 `clusterTrustBundle` 프로젝션으로 마운트할 수 있으므로, 클러스터에서 인증된 사용자라면 누구나 읽을 수 있는 것으로 간주한다.
  6b1d842136eb7e06 aa9f76ccf6a27fea A33A6A4A15: 모든 서비스어카운트에는 기본적으로 클러스터트러스트번들을 읽을 권한이 있다.
  5d77ad633485ab9b cf767169cf827857 A52A6A4A56: 클러스터에 네임스페이스 수준으로만 접근할 수 있는 사용자는 자신이 접근할 수 있는 서비스어카운트로 가장하여 클러스터트러스트번들을 읽을 수 있다.
- 9b4661282a6713be A108: 필요하면 특정 서명자와 연결할 수 있으며, 이 경우 그 서명자의 유효한 트러스트 앵커 집합 하나를 담는다.
  2a7941f94c71efeb 6c37c7d68cc86ac5 A31A6A4A55: 한 서명자에 클러스터트러스트번들을 여러 개 연결할 수 있으며, 각 번들은 그 서명자의 독립적인 트러스트 앵커 집합이다.
  95112bb01491920d b9c32bd1f4f39069 A108: 서명자에 대한 권한이 있는 사용자만 해당 번들을 생성하거나 수정할 수 있도록 어드미션 제어로 제한한다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle/spec:
- ba179edcbeea2ccb 41: 트러스트 앵커를 담으며, 서명자가 있으면 서명자도 담는다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec:
- e477f884d032488a A6A4A5A35: 서명자와 트러스트 앵커를 담는다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/signerName:
- 01bf797d558918e5 6A36: 연결된 서명자가 있으면 그 서명자를 나타낸다.
- 3745678805fce74e A23A6A4A19A93A26: signerName이 설정된 클러스터트러스트번들을 생성하거나 업데이트하려면 클러스터 범위의 group=certificates.k8s.io resource=signers resourceName=<the signer name> verb=attest 권한이 있어야 한다.
- 8e65c172f6e077f0 A7A20A6A4A74: signerName이 비어 있지 않으면 클러스터트러스트번들 오브젝트의 이름에는 서명자 이름(슬래시는 콜론으로 변환)을 접두사로 붙여야 한다.
  98e5d65d5b0db05e 9a097dc5eeaa4c1c A43A6A4A56: 예를 들어 서명자 이름이 `example.com/foo`이면 유효한 클러스터트러스트번들 오브젝트 이름으로는 `example.com:foo:abc`, `example.com:foo:v1` 등이 있다.
- 2e08c3ea7cab0897 A7A17A6A4A38: signerName이 비어 있으면 클러스터트러스트번들 오브젝트의 이름에 이런 접두사가 있어서는 안 된다.
- 04d38e990d649406 A19A6A4A42A3AAAA13: 클러스터트러스트번들 목록 조회/감시 요청에서 `spec.signerName=NAME` 필드 셀렉터를 사용하면 이 필드로 필터링할 수 있다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/trustBundle:
- d7aa6df4f2a1ec02 5A26A27AAA8AAA7AAA9A12: 이 번들의 개별 X.509 트러스트 앵커를 담으며, DER 형식의 X.509 인증서를 각각 PEM으로 감싸 하나의 번들로 묶은 형태이다.
- 79019c95e3368cf0 A23AAA33A12: 데이터는 유효한 X.509 인증서로 파싱되는 PEM 인증서 블록으로만 구성되어야 한다.
  5dd35930dc20da62 45db77517e10f2a3 A58AA6: 각 인증서는 CA 비트가 설정된 기본 제약 조건(basic constraints) 익스텐션을 포함해야 한다.
  f75ab51f1961732b 16c95c198c276009 A2AAA64AAA12: API 서버는 중복된 인증서를 포함하거나 PEM 블록 헤더를 사용하는 오브젝트를 거부한다.
- 07d77ad0d58584df A6A6A4A15A101AAA29: Kubelet 등 클러스터트러스트번들을 사용하는 쪽에서는 자체 로직에 따라 이 파일의 인증서 블록을 자유롭게 재정렬하고 중복을 제거할 수 있으며, PEM 블록 헤더와 블록 사이의 데이터를 버릴 수도 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest:
- 1927c8807c59525a A2A10A55: PodCertificateRequest는 파드가 특정 서명자에게 보내는 인증서 요청을 나타낸다.
- ec0d905a980440a3 A14AAA14A26: Kubelet은 이 API를 사용하여 podCertificate 프로젝티드 볼륨을 구현한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/spec:
- 1f4e93bbf6e19559 55: 요청하는 인증서의 세부 정보를 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/status:
- 4dca9e88b7bbdf93 61: 발급된 인증서와 표준 컨디션 집합을 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec:
- 2c69d8b469b96c76 A2A10A6A33: 인증서 요청을 나타낸다.
  0ed0be8f4a1d538e 55d13b9373d11c53 A33: 모든 필드는 생성 후에 변경할 수 없다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeName:
- 1a015fe1759535bf 4A39: 파드가 배정된 노드의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeUID:
- ae94d019dc5a4617 4AAA5AAA27: 파드가 배정된 노드의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/pkixPublicKey:
- 6b51b441254155d7 A2AAAA53: PKIX로 직렬화한 공개 키로, 서명자는 이 키의 인증서를 발급한다.
- ae640955f08b4581 4A5A7AAAA53: PKIX로 직렬화한 공개 키로, 서명자는 이 키의 인증서를 발급한다.
- 827f110d1084ddda A16AAAAAAAAAAAAAAAAAAAAAAAA2AA: 키는 RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519 중 하나여야 한다.
  d600f2988bbb9f5c 18bfe7fdc791ccce A39: 이 목록은 앞으로 늘어날 수 있다.
- 02d6e9f5a955c946 A83: kube-apiserver와 Kubelet에서 쓸 수 있는 키 타입을 서명자 구현체가 모두 지원할 필요는 없다.
  2268b8fce844b97a 3c3955ec7f380f8e A45A2A10A68A17A10A2A3: 서명자는 PodCertificateRequest에 사용된 키 타입을 지원하지 않으면, 타입이 "Denied"이고 사유가 "UnsupportedKeyType"인 status.conditions 항목을 설정하여 요청을 거부해야 한다.
  3793de3d17ccdec9 05208b04275a1c83 A57: 자신이 지원하는 키 타입을 message 필드에서 제안할 수도 있다.
- 8e924a53ab88a46a A9A20A3AAAAA6: '사용 중단: 이 필드는 StubPKCS10Request로 대체되었다.'
  0fa7dbcb2957db05 10fbb90bc97f94da A1A3AAAAA31: StubPKCS10Request가 설정되어 있으면 이 필드는 비어 있어야 한다.
  65c8eddb303332fc 85cf4b5fc28ac058 A52A3AAAAA11: 서명자 구현체는 StubPKCS10Request 필드에서 공개 키를 추출해야 한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podName:
- b9debb0fb2edbeab 3A56: 인증서가 마운트될 파드의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podUID:
- 9c817ba891c65fe2 3AAA5AAA44: 인증서가 마운트될 파드의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/proofOfPossession:
- 44e8748142744015 A66A5A2: 요청하는 Kubelet이 pkixPublicKey에 대응하는 개인 키를 보유하고 있다는 증명이다.
- 7bef30ac438d4d54 5A1A76A5A2: 요청하는 Kubelet이 pkixPublicKey에 대응하는 개인 키를 보유하고 있다는 증명이다.
- f8a9ff106c87f9bd A25AAAAA14AAA9A5A2: '`pkixPublicKey`로 파드 UID의 ASCII 바이트에 서명하여 만든다.'
- 007e133170cb7c10 61A2A10A6: kube-apiserver는 PodCertificateRequest가 생성될 때 소유 증명을 검증한다.
- b1074fa8c42a9b4d A11AAA28AAAAA13AAA5AAAAAAAAA4AAA41A3AAA14: RSA 키이면 RFC 8017의 RSASSA-PSS로 파드 UID의 ASCII 바이트에 서명한다(golang 함수 crypto/rsa.SignPSS에 옵션을 nil로 전달한 것과 같다).
- 5045ff4100284e12 A11AAAAA34AAAA78A3AAA: ECDSA 키이면 [SEC 1, 버전 2.0](https://www.secg.org/sec1-v2.pdf) 문서에 설명된 방식으로 서명한다(golang 라이브러리 함수 crypto/ecdsa.SignASN1의 구현과 같다).
- 5d9a283d6fdfa50d A11AA36AAA64A3: ED25519 키이면 [ED25519 명세](https://ed25519.cr.yp.to/)에 설명된 방식으로 서명한다(golang 라이브러리 crypto/ed25519.Sign의 구현과 같다).
- 8e924a53ab88a46a A9A20A3AAAAA6: '사용 중단: 이 필드는 StubPKCS10Request로 대체되었다.'
  0fa7dbcb2957db05 10fbb90bc97f94da A1A3AAAAA31: StubPKCS10Request가 설정되어 있으면 이 필드는 비어 있어야 한다.
- aa2c324db530fca4 5A1A78A5A2: 요청하는 Kubelet이 pkixPublicKey에 대응하는 개인 키를 보유하고 있다는 증명이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountName:
- 323fc8441cf49ad7 7A6A48: 파드가 실행될 때 사용하는 서비스어카운트의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountUID:
- 38ab9ffc931b9ed2 7A6AAA5AAA36: 파드가 실행될 때 사용하는 서비스어카운트의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/signerName:
- 8f84e2961a069a23 6A30: 요청을 받을 서명자이다.
- 34706588658877ae A60A16: '`kubernetes.io`로 시작하는 모든 서명자 이름은 쿠버네티스 프로젝트용으로 예약되어 있다.'
  8ecbd752885188be a40eed864bda345f A48A107: 잘 알려진 서명자 중 현재 쿠버네티스 프로젝트 문서에 명시된 것은 `kubernetes.io/kube-apiserver-client-pod` 하나이며, 이 서명자는 kube-apiserver가 인식하는 클라이언트 인증서를 발급할 예정이다.
  a3a06114bec3f0b6 9e70fbb00cda2ba8 A25: 아직 구현되어 있지 않다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/stubPKCS10Request:
- c285ec7d67692b3c AAAAA25AAA21A31: Kubelet이 주체의 개인 키를 사용하여 생성한 PKCS#10 인증서 서명 요청(DER로 직렬화됨)이다.
- 1e71d501537fa107 A50AAA34: 대부분의 서명자 구현체는 CSR에서 주체의 공개 키만 추출하고 나머지 내용은 무시한다.
  7190ded6f63d7ec4 8795bc4dacbc687f A2AAA30AAA69: API 서버가 어드미션 중에 CSR 서명을 자동으로 검증하므로 서명자는 검증을 반복할 필요가 없다.
  cf5028b2b89dce1d 5b369da4d1812c19 AAA37: Kubelet이 생성한 CSR은 완전히 비어 있다.
- 6894a44b925eae7a A29AAAAAAAAAAAAAAAAAAAAAAAA2AA: 주체의 공개 키는 RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519 중 하나여야 한다.
  f8ffe2de9c965dea 18bfe7fdc791ccce A39: 이 목록은 앞으로 늘어날 수 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/unverifiedUserAnnotations:
- 5963d2a4b3eb9c7b 10A3A77: 파드 작성자가 서명자 구현체에 추가 정보를 전달하는 데 사용한다.
  dfd34321f36a49c3 2ada6e2af291a707 A54: 쿠버네티스는 이 메타데이터를 어떤 방식으로도 제한하거나 검증하지 않는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus:
- b6d989d8c927b5c9 A2A10A6A81: 요청의 상태를 나타내며, 인증서가 발급되면 인증서 데이터를 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/beginRefreshAt:
- f1e2eb0745c1086e 5A6A67: Kubelet은 이 시각부터 인증서 갱신을 시도해야 한다.
  f859fdb8aa0d9d8c 3d078f3e1ba96cec A74A4: 이 필드는 /status 하위 리소스를 통해 설정되며, certificateChain과 동시에 설정해야 한다.
  7b9624bfa75643c7 9dd50ce04e1df285 A32: 한번 채워지면 이 필드는 변경할 수 없다.
- f8e019eeb73b2dbc A19: 이 필드는 힌트일 뿐이다.
  ff798bb4329e50bb aa0a0225a6a19614 A56: Kubelet은 필요하면 이 시각보다 일찍 또는 늦게 갱신을 시작할 수 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/certificateChain:
- 6c6989484b84af6d 11A49: 서명자가 인증서를 발급하여 이 필드에 채운다.
  7a95f487f1484774 51ed718f6039d326 A36: 이 필드는 /status 하위 리소스를 통해 설정된다.
  2f75bdbf4a3a5327 9dd50ce04e1df285 A32: 한번 채워지면 이 필드는 변경할 수 없다.
- 71f5baff38e339e8 11A26AAA21: certificateChain은 하나 이상의 PEM 형식 인증서로 구성되어야 한다.
- fea6073de9bdfb29 A20AAA7AAA7AAAA32AAA: 각 항목은 RFC5280의 4절에 설명된 대로 DER로 인코딩하고 PEM으로 감싼 유효한 ASN.1 Certificate여야 한다.
- 54934fc0e4c5e093 A66A136AAA10: 블록이 둘 이상 있고 요청된 spec.signerName의 정의에 달리 명시되어 있지 않으면, 첫 번째 블록은 발급된 인증서이며, 나머지 블록은 중간 인증서로 취급하여 TLS 핸드셰이크에서 제시해야 한다.
  831e78a5b7c908e4 2a99900d16339215 A69AAA17AAA12: 체인을 파드 볼륨에 프로젝션할 때 Kubelet은 PEM 블록 사이의 데이터와 PEM 블록 헤더를 모두 버린다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/conditions:
- a50a1c00d6232498 29: 요청에 적용된 컨디션이다.
- ff01e9b5fb09e561 A7A5A8A24: '"Issued", "Denied", "Failed" 타입은 특별하게 처리된다.'
  2224327e9bf6a248 a8cd0c0eb6621fe2 A58A3: 이 세 컨디션 중 하나만 있을 수 있으며, 그 상태는 "True"여야 한다.
- 1688b49589ad1bf9 A23A5A10A2A59: 요청이 `Reason=UnsupportedKeyType`으로 거부되면 서명자는 사용 가능한 키 타입을 message 필드에서 제안할 수 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notAfter:
- 9801a75b25b46027 3A41: 인증서가 만료되는 시각이다.
  2e699d8f44398b6e 1f2c47910d374c87 A28A42A4: 값은 certificateChain에 있는 리프 인증서의 notAfter 값과 같아야 한다.
  0a8a117c32f290e7 51ed718f6039d326 A36: 이 필드는 /status 하위 리소스를 통해 설정된다.
  65a2549eef8a5f24 d344fe45c8d398b2 A25: 한번 채워지면 변경할 수 없다.
  48b07b90438e96be 3bc9da316e38e278 A54A4: 서명자는 certificateChain을 설정할 때 이 필드를 동시에 설정해야 한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notBefore:
- de9d46e6ac3eb6ed 3A47: 인증서가 유효해지는 시각이다.
  53aa2af6a2f90bdd 958f79c369be7bcf A28A43A4: 값은 certificateChain에 있는 리프 인증서의 notBefore 값과 같아야 한다.
  d189ebdda2cd6cb8 51ed718f6039d326 A36: 이 필드는 /status 하위 리소스를 통해 설정된다.
  00967259305697b3 d344fe45c8d398b2 A25: 한번 채워지면 변경할 수 없다.
  5771cda066ee38f9 3bc9da316e38e278 A54A4: 서명자는 certificateChain을 설정할 때 이 필드를 동시에 설정해야 한다.
