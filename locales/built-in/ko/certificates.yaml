# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.certificates.v1.CertificateSigningRequest:
- d2337756acbcea9b: CertificateSigningRequest 오브젝트는 인증서 서명 요청을 제출하고 비동기적으로 승인 및 발급받아 x509 인증서를 얻는 메커니즘을 제공한다.
- 5eab99e0f7993a18: 'kubelet은 이 API를 사용하여 다음을 얻는다:'
- 50cbe4d89fff6238: kube-apiserver에 인증하기 위한 클라이언트 인증서("kubernetes.io/kube-apiserver-client-kubelet" signerName 사용).
- ca10b90549f874a3: kube-apiserver가 안전하게 연결할 수 있는 TLS 엔드포인트용 서빙 인증서("kubernetes.io/kubelet-serving" signerName 사용).
- 67d9b59fa55f19c0: 이 API는 kube-apiserver에 인증하기 위한 클라이언트 인증서를 요청하거나("kubernetes.io/kube-apiserver-client" signerName 사용), 쿠버네티스의 것이 아닌 사용자 정의 서명자로부터 인증서를 얻는 데 사용할 수 있다.
io.k8s.api.certificates.v1.CertificateSigningRequest/spec:
- abbf4d4742187d86: spec은 인증서 요청을 담으며, 생성 후에는 변경할 수 없다.
  cd75e73926ebd9ad: 생성 시에는 request, signerName, expirationSeconds, usages 필드만 설정할 수 있다.
  ce24d7330e852862: 다른 필드는 쿠버네티스가 도출하며 사용자가 수정할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequest/status:
- fc85a01aa35a90ae: status는 요청이 승인되었는지 거부되었는지에 대한 정보와, 서명자가 발급한 인증서 또는 서명자의 실패를 나타내는 실패 컨디션을 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition:
- 85b87f5431e0c67e: CertificateSigningRequestCondition은 CertificateSigningRequest 오브젝트의 컨디션을 기술한다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastTransitionTime:
- 6da231d309c01438: lastTransitionTime은 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
  72d945973571ee72: 설정하지 않으면 새 컨디션 유형이 추가되거나 기존 컨디션의 상태가 변경될 때 서버가 현재 시각을 기본값으로 설정한다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastUpdateTime:
- 643bd982eb5ebe2e: lastUpdateTime은 이 컨디션이 마지막으로 업데이트된 시각이다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/message:
- c1737e586ac86811: message는 요청 상태에 대한 세부 정보가 있는, 사람이 읽을 수 있는 메시지를 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/reason:
- 56da27303d43245d: reason은 요청 상태에 대한 간략한 사유를 나타낸다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/status:
- 16422000655f2ae3: 컨디션의 상태로, True, False, Unknown 중 하나이다.
  5d7e00f04d50f80a: Approved, Denied, Failed 컨디션은 "False" 또는 "Unknown"일 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/type:
- 030ac03b86d74132: 컨디션의 유형이다.
  36e13b609ad2bfa3: 알려진 컨디션은 "Approved", "Denied", "Failed"이다.
- 190486a8a846e541: '"Approved" 컨디션은 /approval 하위 리소스를 통해 추가되며, 요청이 승인되었고 서명자가 발급해야 함을 나타낸다.'
- 0757b7feb73ab8f5: '"Denied" 컨디션은 /approval 하위 리소스를 통해 추가되며, 요청이 거부되었고 서명자가 발급해서는 안 됨을 나타낸다.'
- d296088ed10552d9: '"Failed" 컨디션은 /status 하위 리소스를 통해 추가되며, 서명자가 인증서 발급에 실패했음을 나타낸다.'
- d252fd7cf729badd: Approved 컨디션과 Denied 컨디션은 함께 사용할 수 없다.
  86394e3637a80b2e: Approved, Denied, Failed 컨디션은 한번 추가되면 제거할 수 없다.
- 8b7f1184add42918: 주어진 유형의 컨디션은 하나만 허용된다.
io.k8s.api.certificates.v1.CertificateSigningRequestList:
- ffb6982ffaeec93a: '{kind|은는} {item} 오브젝트의 모음이다.'
io.k8s.api.certificates.v1.CertificateSigningRequestList/items:
- ab20c13aba9d627f: items는 {kind} 오브젝트의 컬렉션이다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec:
- c80c9d30e96d2fd5: CertificateSigningRequestSpec은 인증서 요청을 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/expirationSeconds:
- 1f70f682f97918dd: expirationSeconds는 발급될 인증서에 대해 요청한 유효 기간이다.
  7e68f0aacaec7456: 인증서 서명자는 유효 기간이 다른 인증서를 발급할 수 있으므로, 클라이언트는 발급된 인증서의 notBefore 필드와 notAfter 필드의 차이를 확인하여 실제 기간을 판단해야 한다.
- dd3b0121de1ae0c4: 잘 알려진 쿠버네티스 서명자의 v1.22+ 인트리(in-tree) 구현은, 요청된 기간이 쿠버네티스 컨트롤러 매니저의 --cluster-signing-duration CLI 플래그에 따라 허용되는 최대 기간보다 길지 않은 한 이 필드를 따른다.
- 8aa57ce6682c493a: '인증서 서명자는 여러 이유로 이 필드를 따르지 않을 수 있다:'
- 72ffdf3f471d55f0: 이 필드를 인식하지 못하는 예전 서명자(v1.22 이전의 인트리(in-tree) 구현 등)
- 653c12f33f495e0d: 구성된 최대 기간이 요청된 기간보다 짧은 서명자
- a1a4526dc7a5afe9: 구성된 최소 기간이 요청된 기간보다 긴 서명자
- d681c12feffe0f70: expirationSeconds의 유효한 최솟값은 600, 즉 10분이다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/extra:
- 131fd8a2360b8556: extra는 CertificateSigningRequest를 생성한 사용자의 추가 속성을 담는다.
  978bc3a505e09edc: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/groups:
- 4d38099d23c0cc6b: groups는 CertificateSigningRequest를 생성한 사용자의 그룹 소속 정보를 담는다.
  b77bf9948a4bcffc: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/request:
- 50d6c45bf4630c68: request는 "CERTIFICATE REQUEST" PEM 블록으로 인코딩된 x509 인증서 서명 요청을 담는다.
  58f451f0ff09411c: JSON이나 YAML로 직렬화할 때 데이터는 추가로 base64로 인코딩된다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/signerName:
- 0b9f8f5c9439eed1: signerName은 요청된 서명자를 나타내며, 정규화된 이름이다.
- 1fdb08ffe18bfc9d: CertificateSigningRequest에 대한 목록 조회/감시 요청은 "spec.signerName=NAME" fieldSelector를 사용하여 이 필드로 필터링할 수 있다.
- e21639008871938b: '잘 알려진 쿠버네티스 서명자는 다음과 같다:'
- 5e19bf3736080513: '"kubernetes.io/kube-apiserver-client": kube-apiserver에 인증하는 데 사용할 수 있는 클라이언트 인증서를 발급한다.'
  0af5f8d6835d7312: 이 서명자에 대한 요청은 kube-controller-manager가 자동 승인하는 일이 없으며, kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- c2f1fd3c56a95379: '"kubernetes.io/kube-apiserver-client-kubelet": kubelet이 kube-apiserver에 인증하는 데 사용하는 클라이언트 인증서를 발급한다.'
  b2b6aee38cfe8b76: 이 서명자에 대한 요청은 kube-controller-manager의 "csrapproving" 컨트롤러가 자동 승인할 수 있으며, kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- 8df17cdc5a4379cd: '"kubernetes.io/kubelet-serving": kube-apiserver가 안전하게 연결할 수 있는 TLS 엔드포인트를 kubelet이 제공하는 데 사용하는 서빙 인증서를 발급한다.'
  031d482da1463ddc: 이 서명자에 대한 요청은 kube-controller-manager가 자동 승인하는 일이 없으며, kube-controller-manager의 "csrsigning" 컨트롤러가 발급할 수 있다.
- ebb204661c8c5b27: 자세한 내용은 https://k8s.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers 문서에서 확인할 수 있다.
- 6d8dbf062282309b: 사용자 정의 signerName도 지정할 수 있다.
  61e8b48c72694113: '서명자는 다음을 정의한다:'
- 9d4a01be7c0593df: '신뢰 배포: 신뢰(CA 번들)를 배포하는 방법.'
- 826cc5510627c71b: 허용되는 주체, 그리고 허용되지 않는 주체가 요청될 때의 동작.
- ca2dd0894f9b8650: 요청에서 필수이거나 허용되거나 금지되는 x509 확장(subjectAltNames의 허용 여부, 허용되는 유형, 허용 값에 대한 제한 포함), 그리고 허용되지 않는 확장이 요청될 때의 동작.
- 0175f8842b3e0f74: 필수이거나 허용되거나 금지되는 키 용도 / 확장 키 용도.
- 45c4ca74cd00190c: '만료/인증서 수명: 서명자가 고정하는지, 관리자가 구성할 수 있는지 여부.'
- c4b9658b32acc1ea: CA 인증서 요청의 허용 여부.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/uid:
- 1ab9ecdc8ee70c45: uid는 CertificateSigningRequest를 생성한 사용자의 uid를 담는다.
  a67ac4540670ff47: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/usages:
- b74f21b96fa873dc: usages는 발급될 인증서에 요청하는 키 용도의 집합을 지정한다.
- 65a1c8e42847eea5: TLS 클라이언트 인증서 요청은 일반적으로 "digital signature", "key encipherment", "client auth"를 요청한다.
- 23c036ea1ce68f69: TLS 서빙 인증서 요청은 일반적으로 "key encipherment", "digital signature", "server auth"를 요청한다.
- dfc3bc055ac2acf6: '허용 값은 다음과 같다: "signing", "digital signature", "content commitment", "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only", "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime", "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc", "netscape sgc"'
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/username:
- 109788b0b826a687: username은 CertificateSigningRequest를 생성한 사용자의 이름을 담는다.
  7aafb3fe1201b2e4: 생성 시 API 서버가 채우며 변경할 수 없다.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus:
- 983274b9a21a0676: CertificateSigningRequestStatus는 요청의 승인/거부/실패 상태를 나타내는 데 사용되는 컨디션과 발급된 인증서를 담는다.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/certificate:
- a58df008bce9fbff: Approved 컨디션이 생긴 후, 서명자는 발급된 인증서로 certificate를 채운다.
  404e53128597a2b6: 이 필드는 /status 하위 리소스를 통해 설정된다.
  bfc420a86666e05c: 한번 채워지면 이 필드는 변경할 수 없다.
- 0598d0079e8432a1: 인증서 서명 요청이 거부되면 "Denied" 유형의 컨디션이 추가되고 이 필드는 빈 채로 남는다.
  c086aa2afed0dfec: 서명자가 인증서를 발급할 수 없으면 "Failed" 유형의 컨디션이 추가되고 이 필드는 빈 채로 남는다.
- a791370e00cf95aa: '검증 요구 사항:'
- 27b7c81640afa2f1: certificate는 하나 이상의 PEM 블록을 포함해야 한다.
- 18c50a4af56ad872: 모든 PEM 블록은 "CERTIFICATE" 레이블이 있고 헤더가 없어야 하며, 인코딩된 데이터는 RFC5280의 4절에 기술된 BER 인코딩 ASN.1 Certificate 구조여야 한다.
- bbf5f16243930b34: RFC7468의 5.2절에 기술된 설명 텍스트를 넣을 수 있도록, PEM이 아닌 내용이 "CERTIFICATE" PEM 블록의 앞이나 뒤에 올 수 있으며 이 내용은 검증되지 않는다.
- 6f6b33ae6a4eb469: PEM 블록이 둘 이상 있고 요청된 spec.signerName의 정의에 달리 명시되어 있지 않으면, 첫 번째 블록은 발급된 인증서이고 이후의 블록은 중간 인증서로 취급하여 TLS 핸드셰이크에서 제시해야 한다.
- 349f9c7a129ddd34: 인증서는 PEM 형식으로 인코딩된다.
- 08985c8347a0591b: 'JSON이나 YAML로 직렬화할 때 데이터는 추가로 base64로 인코딩되므로 다음과 같이 구성된다:'
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/conditions:
- a50a1c00d6232498: 요청에 적용된 컨디션이다.
  664e8cd5be58f431: 알려진 컨디션은 "Approved", "Denied", "Failed"이다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle:
- f9d3be0e36efc544: ClusterTrustBundle은 X.509 트러스트 앵커(루트 인증서)를 담는 클러스터 범위의 컨테이너이다.
- 5ef90cf6b00053c3: ClusterTrustBundle 오브젝트는 파드가 `clusterTrustBundle` 프로젝션을 사용하여 마운트할 수 있으므로, 클러스터의 인증된 사용자라면 누구나 읽을 수 있는 것으로 간주된다.
  71616a210d2d03a6: 모든 서비스 어카운트는 기본적으로 ClusterTrustBundle에 대한 읽기 접근 권한이 있다.
  39cb0741361f38da: 클러스터에 네임스페이스 수준의 접근 권한만 있는 사용자는 자신이 접근할 수 있는 서비스 어카운트로 가장(impersonation)하여 ClusterTrustBundle을 읽을 수 있다.
- 809a72492c59ae43: 선택적으로 특정 서명자와 연관될 수 있으며, 이 경우 그 서명자의 유효한 트러스트 앵커 집합 하나를 담는다.
  551dd5189565f198: 서명자에는 여러 ClusterTrustBundle이 연관될 수 있으며, 각각은 그 서명자의 독립적인 트러스트 앵커 집합이다.
  05e5dbf7de34140d: 서명자에 대한 권한이 있는 사용자만 해당 번들을 생성하거나 수정할 수 있도록 어드미션 제어로 강제한다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle/spec:
- ba179edcbeea2ccb: spec은 트러스트 앵커를 담으며, 서명자가 있으면 서명자도 담는다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec:
- 7831890402b50827: ClusterTrustBundleSpec은 서명자와 트러스트 앵커를 담는다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/signerName:
- d7472fa1e767f2d1: signerName은 연관된 서명자가 있는 경우 그 서명자를 나타낸다.
- 151dae6d4f4db890: 'signerName을 설정한 ClusterTrustBundle을 생성하거나 업데이트하려면 다음과 같은 클러스터 범위의 권한이 있어야 한다: group=certificates.k8s.io resource=signers resourceName=<the signer name> verb=attest.'
- 6dad3491c8374e9e: signerName이 비어 있지 않으면 ClusterTrustBundle 오브젝트의 이름은 서명자 이름(슬래시는 콜론으로 변환)을 접두사로 해야 한다.
  c3e622e04a137e44: 예를 들어 서명자 이름이 `example.com/foo`이면 유효한 ClusterTrustBundle 오브젝트 이름으로는 `example.com:foo:abc`, `example.com:foo:v1` 등이 있다.
- cce05b117beefe74: signerName이 비어 있으면 ClusterTrustBundle 오브젝트의 이름에 그러한 접두사가 있어서는 안 된다.
- dbc4f343b6aecbfa: ClusterTrustBundle에 대한 목록 조회/감시 요청은 `spec.signerName=NAME` 필드 셀렉터를 사용하여 이 필드로 필터링할 수 있다.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/trustBundle:
- 535929c53a4432f6: trustBundle은 이 번들의 개별 X.509 트러스트 앵커를, PEM으로 감싼 DER 형식 X.509 인증서의 PEM 번들 형태로 담는다.
- 4bb6a5a7a93a5390: 데이터는 유효한 X.509 인증서로 파싱되는 PEM 인증서 블록으로만 구성되어야 한다.
  8ca5871ac73454d8: 각 인증서는 CA 비트가 설정된 기본 제약 조건(basic constraints) 확장을 포함해야 한다.
  fba980c3ae57f262: API 서버는 중복된 인증서를 포함하거나 PEM 블록 헤더를 사용하는 오브젝트를 거부한다.
- cddd202d889e692c: kubelet을 비롯한 ClusterTrustBundle의 사용자는 자체 로직에 따라 이 파일의 인증서 블록을 자유롭게 재정렬하고 중복을 제거할 수 있으며, PEM 블록 헤더와 블록 사이의 데이터를 버릴 수도 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest:
- c7fd2a71251d9e71: PodCertificateRequest는 파드가 주어진 서명자에게 인증서를 요청하는 것을 표현한다.
- 4d382567d3275338: kubelet은 이 API를 사용하여 podCertificate 프로젝티드 볼륨을 구현한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/spec:
- 1f4e93bbf6e19559: spec은 요청하는 인증서에 대한 세부 정보를 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/status:
- 4dca9e88b7bbdf93: status는 발급된 인증서와 표준 컨디션 집합을 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec:
- 57b3e50df6ef7034: PodCertificateRequestSpec은 인증서 요청을 기술한다.
  e09dab3f6d815171: 모든 필드는 생성 후에 변경할 수 없다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeName:
- c1bc5bcc74116813: nodeName은 파드가 할당된 노드의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeUID:
- c6410fa83b5026c6: nodeUID는 파드가 할당된 노드의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/pkixPublicKey:
- 12bced6225b3bcb1: 서명자가 인증서를 발급할 대상인, PKIX로 직렬화된 공개 키이다.
- 38ed2e0fd43b47fc: 키는 RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519 중 하나여야 한다.
  33d05c61c889d3dc: 이 목록은 앞으로 확장될 수 있다는 점에 유의한다.
- 4a6d73fbab418c8c: 서명자 구현은 kube-apiserver와 kubelet이 지원하는 키 유형을 모두 지원할 필요는 없다.
  a349a38ceb3f93ac: 서명자가 주어진 PodCertificateRequest에 사용된 키 유형을 지원하지 않으면, 유형이 "Denied"이고 사유가 "UnsupportedKeyType"인 status.conditions 항목을 설정하여 요청을 거부해야 한다.
  342db88a5dfe585e: 또한 message 필드에서 자신이 지원하는 키 유형을 제안할 수 있다.
- 075aa89190b064af: '사용 중단: 이 필드는 StubPKCS10Request로 대체되었다.'
  e4e1b282cdbe2213: StubPKCS10Request가 설정되어 있으면 이 필드는 비어 있어야 한다.
  5360045dd4e5e0db: 서명자 구현은 StubPKCS10Request 필드에서 공개 키를 추출해야 한다.
- 213273e92c0977e3: pkixPublicKey는 서명자가 인증서를 발급할 대상인, PKIX로 직렬화된 공개 키이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podName:
- 682f61b870d4eb82: podName은 인증서가 마운트될 파드의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podUID:
- eeddb597f5af3cd6: podUID는 인증서가 마운트될 파드의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/proofOfPossession:
- 0f86e483d45f559c: 요청하는 kubelet이 pkixPublicKey에 대응하는 개인 키를 보유하고 있다는 증명이다.
- db19ca5b4a9dd0a9: '`pkixPublicKey`를 사용하여 파드 UID의 ASCII 바이트에 서명하는 방식으로 만들어진다.'
- a7acb2983912111a: kube-apiserver는 PodCertificateRequest를 생성하는 동안 소유 증명을 검증한다.
- 5fd988c6241b33c9: 키가 RSA 키이면 서명은 RFC 8017의 RSASSA-PSS를 사용하여 파드 UID의 ASCII 바이트에 대해 이루어진다(옵션을 nil로 한 golang 함수 crypto/rsa.SignPSS의 구현과 같다).
- 3f912946cc6fc339: 키가 ECDSA 키이면 서명은 [SEC 1, 버전 2.0](https://www.secg.org/sec1-v2.pdf) 문서에 기술된 대로이다(golang 라이브러리 함수 crypto/ecdsa.SignASN1의 구현과 같다).
- 6caf155184d9e33a: 키가 ED25519 키이면 서명은 [ED25519 명세](https://ed25519.cr.yp.to/) 문서에 기술된 대로이다(golang 라이브러리 crypto/ed25519.Sign의 구현과 같다).
- 075aa89190b064af: '사용 중단: 이 필드는 StubPKCS10Request로 대체되었다.'
  e4e1b282cdbe2213: StubPKCS10Request가 설정되어 있으면 이 필드는 비어 있어야 한다.
- 7443fca478ca2feb: proofOfPossession은 요청하는 kubelet이 pkixPublicKey에 대응하는 개인 키를 보유하고 있음을 증명한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountName:
- 3e8dd47d9d85bda1: serviceAccountName은 파드가 실행될 때 사용하는 서비스 어카운트의 이름이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountUID:
- 8b2956cce650b56d: serviceAccountUID는 파드가 실행될 때 사용하는 서비스 어카운트의 UID이다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/signerName:
- 2c108d6d8eddb66a: signerName은 요청된 서명자를 나타낸다.
- f9422de1134ec450: '`kubernetes.io`로 시작하는 모든 서명자 이름은 쿠버네티스 프로젝트용으로 예약되어 있다.'
  8d1bdafd5a376e4c: 현재 쿠버네티스 프로젝트가 문서화한 잘 알려진 서명자는 `kubernetes.io/kube-apiserver-client-pod` 하나이며, kube-apiserver가 이해하는 클라이언트 인증서를 발급하게 된다.
  4c84fe5e15d53544: 현재는 구현되어 있지 않다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/stubPKCS10Request:
- 57d4c74de0bbb37c: kubelet이 주체의 개인 키를 사용하여 생성한 PKCS#10 인증서 서명 요청(DER로 직렬화됨)이다.
- 547201d86268a016: 대부분의 서명자 구현은 주체의 공개 키를 추출하는 것 외에는 CSR의 내용을 무시한다.
  563a8f3376369bc8: API 서버가 어드미션 중에 CSR 서명을 자동으로 검증하므로 서명자는 검증을 반복할 필요가 없다.
  7bf156714dbf5ac4: kubelet이 생성한 CSR은 완전히 비어 있다.
- 41b394e451fa5953: 주체의 공개 키는 RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519 중 하나여야 한다.
  080da071f2f3a9cb: 이 목록은 앞으로 확장될 수 있다는 점에 유의한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/unverifiedUserAnnotations:
- a90fc7a1f1bffb83: unverifiedUserAnnotations를 사용하면 파드 작성자가 서명자 구현에 추가 정보를 전달할 수 있다.
  7bde7ad9de21c002: 쿠버네티스는 이 메타데이터를 어떤 방식으로도 제한하거나 검증하지 않는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus:
- 5917edf85a7fbbcf: PodCertificateRequestStatus는 요청의 상태를 기술하며, 요청이 발급 처리되면 인증서 데이터를 담는다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/beginRefreshAt:
- bf4c05b582250531: beginRefreshAt은 kubelet이 인증서 갱신 시도를 시작해야 하는 시각이다.
  c40f19bf6a4b5d98: 이 필드는 /status 하위 리소스를 통해 설정되며, certificateChain과 동시에 설정해야 한다.
  bda5f09f6ca124be: 한번 채워지면 이 필드는 변경할 수 없다.
- 0c30024e6c3828d2: 이 필드는 힌트일 뿐이다.
  875f599c3f847c62: kubelet은 필요하면 이 시각의 전이나 후에 갱신을 시작할 수 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/certificateChain:
- 6992d61b016d5c46: 서명자는 발급된 인증서로 certificateChain을 채운다.
  31b8e32cf6377407: 이 필드는 /status 하위 리소스를 통해 설정된다.
  54c4a25e78510333: 한번 채워지면 이 필드는 변경할 수 없다.
- 628382a8025d5358: certificateChain은 하나 이상의 PEM 형식 인증서로 구성되어야 한다.
- 79bae9d857003065: 각 항목은 RFC5280의 4절에 기술된 대로 DER로 인코딩하고 PEM으로 감싼 유효한 ASN.1 Certificate여야 한다.
- 682765fa0fe74d80: 블록이 둘 이상 있고 요청된 spec.signerName의 정의에 달리 명시되어 있지 않으면, 첫 번째 블록은 발급된 인증서이고 이후의 블록은 중간 인증서로 취급하여 TLS 핸드셰이크에서 제시해야 한다.
  2cfcbaae9c4f97b5: 체인을 파드 볼륨에 프로젝션할 때 kubelet은 PEM 블록 사이의 모든 데이터와 모든 PEM 블록 헤더를 버린다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/conditions:
- a50a1c00d6232498: 요청에 적용된 컨디션이다.
- d52f04559f848ba3: '"Issued", "Denied", "Failed" 유형은 특별하게 처리된다.'
  af2d9258e6e80bbf: 이 컨디션 중 최대 하나만 있을 수 있으며, 상태가 "True"여야 한다.
- 39d6eca47c7fb1b3: 요청이 `Reason=UnsupportedKeyType`으로 거부되면 서명자는 message 필드에서 사용 가능한 키 유형을 제안할 수 있다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notAfter:
- 57fbdb68d690f4d4: notAfter는 인증서가 만료되는 시각이다.
  542349b9f0ad9306: 값은 certificateChain에 있는 리프 인증서의 notAfter 값과 같아야 한다.
  0952aab211a55ab7: 이 필드는 /status 하위 리소스를 통해 설정된다.
  8e270361e976aa8b: 한번 채워지면 변경할 수 없다.
  3aed7094096e1965: 서명자는 certificateChain을 설정할 때 이 필드를 동시에 설정해야 한다.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notBefore:
- 49169631e2b17dbf: notBefore는 인증서가 유효해지는 시각이다.
  cf0e16aa1f5ed81b: 값은 certificateChain에 있는 리프 인증서의 notBefore 값과 같아야 한다.
  7b1c3c32c837a418: 이 필드는 /status 하위 리소스를 통해 설정된다.
  455fcc7c5d2bc05b: 한번 채워지면 변경할 수 없다.
  4441a00eacf7d9d9: 서명자는 certificateChain을 설정할 때 이 필드를 동시에 설정해야 한다.
