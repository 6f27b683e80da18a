# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.certificates.v1.CertificateSigningRequest:
- d2337756acbcea9b: 'Обʼєкти CertificateSigningRequest надають механізм отримання сертифікатів x509: подається запит на підписання сертифіката, після чого його асинхронно схвалюють і видають сертифікат.'
- 5eab99e0f7993a18: 'Екземпляри kubelet використовують цей API, щоб отримувати:'
- 50cbe4d89fff6238: клієнтські сертифікати для автентифікації в kube-apiserver (із signerName "kubernetes.io/kube-apiserver-client-kubelet").
- ca10b90549f874a3: серверні сертифікати для точок доступу TLS, до яких kube-apiserver може безпечно підключатися (із signerName "kubernetes.io/kubelet-serving").
- 67d9b59fa55f19c0: За допомогою цього API можна запитувати клієнтські сертифікати для автентифікації в kube-apiserver (із signerName "kubernetes.io/kube-apiserver-client") або отримувати сертифікати від власних підписувачів, що не належать до Kubernetes.
io.k8s.api.certificates.v1.CertificateSigningRequest/spec:
- abbf4d4742187d86: spec містить запит на сертифікат і є незмінним після створення.
  cd75e73926ebd9ad: Під час створення можна задати лише поля request, signerName, expirationSeconds і usages.
  ce24d7330e852862: Інші поля визначає Kubernetes, і користувачі не можуть їх змінювати.
io.k8s.api.certificates.v1.CertificateSigningRequest/status:
- fc85a01aa35a90ae: status містить відомості про те, схвалено чи відхилено запит, а також сертифікат, виданий підписувачем, або стан (condition) збою, що вказує на збій підписувача.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition:
- 85b87f5431e0c67e: CertificateSigningRequestCondition описує стан обʼєкта CertificateSigningRequest
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastTransitionTime:
- 6da231d309c01438: lastTransitionTime — це час останнього переходу стану від одного значення до іншого.
  72d945973571ee72: Якщо не задано, то під час додавання нового типу стану або зміни значення наявного стану сервер стандартно встановлює тут поточний час.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastUpdateTime:
- 643bd982eb5ebe2e: lastUpdateTime — це час останнього оновлення цього стану
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/message:
- c1737e586ac86811: message містить зрозуміле людині повідомлення з подробицями про стан запиту
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/reason:
- 56da27303d43245d: reason стисло вказує причину стану запиту
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/status:
- 16422000655f2ae3: Значення стану, одне з True, False, Unknown.
  5d7e00f04d50f80a: Стани Approved, Denied і Failed не можуть мати значення "False" або "Unknown".
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/type:
- 030ac03b86d74132: Тип стану.
  36e13b609ad2bfa3: 'Відомі стани: "Approved", "Denied" і "Failed".'
- 190486a8a846e541: Стан "Approved" додається через підресурс /approval і вказує, що запит схвалено й підписувачу слід видати за ним сертифікат.
- 0757b7feb73ab8f5: Стан "Denied" додається через підресурс /approval і вказує, що запит відхилено й підписувачу не слід видавати за ним сертифікат.
- d296088ed10552d9: Стан "Failed" додається через підресурс /status і вказує, що підписувачу не вдалося видати сертифікат.
- d252fd7cf729badd: Стани Approved і Denied взаємовиключні.
  86394e3637a80b2e: Стани Approved, Denied і Failed не можна вилучити після додавання.
- 8b7f1184add42918: Дозволено лише один стан кожного типу.
io.k8s.api.certificates.v1.CertificateSigningRequestList:
- ffb6982ffaeec93a: '{kind} — це колекція обʼєктів {item}.'
io.k8s.api.certificates.v1.CertificateSigningRequestList/items:
- ab20c13aba9d627f: items — це колекція обʼєктів {kind}
io.k8s.api.certificates.v1.CertificateSigningRequestSpec:
- c80c9d30e96d2fd5: CertificateSigningRequestSpec містить запит на сертифікат.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/expirationSeconds:
- 1f70f682f97918dd: expirationSeconds — це запитаний строк дії виданого сертифіката.
  7e68f0aacaec7456: Підписувач сертифікатів може видати сертифікат з іншим строком дії, тож, щоб визначити фактичний строк, клієнт повинен перевірити різницю між полями notBefore і notAfter у виданому сертифікаті.
- dd3b0121de1ae0c4: Вбудовані (in-tree) реалізації загальновідомих підписувачів Kubernetes у v1.22+ враховуватимуть це поле, якщо запитаний строк не перевищує максимального строку, який вони допускають згідно з прапорцем командного рядка --cluster-signing-duration менеджера контролерів Kubernetes.
- 8aa57ce6682c493a: 'Підписувачі сертифікатів можуть не враховувати це поле з різних причин:'
- 72ffdf3f471d55f0: Старий підписувач, якому невідоме це поле (як-от вбудовані (in-tree) реалізації до v1.22)
- 653c12f33f495e0d: Підписувач, у якого налаштований максимум коротший за запитаний строк
- a1a4526dc7a5afe9: Підписувач, у якого налаштований мінімум довший за запитаний строк
- d681c12feffe0f70: Мінімальне допустиме значення expirationSeconds — 600, тобто 10 хвилин.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/extra:
- 131fd8a2360b8556: extra містить додаткові атрибути користувача, який створив CertificateSigningRequest.
  978bc3a505e09edc: Заповнюється сервером API під час створення і є незмінним.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/groups:
- 4d38099d23c0cc6b: groups містить відомості про членство в групах користувача, який створив CertificateSigningRequest.
  b77bf9948a4bcffc: Заповнюється сервером API під час створення і є незмінним.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/request:
- 50d6c45bf4630c68: request містить запит на підписання сертифіката x509, закодований у блоці PEM "CERTIFICATE REQUEST".
  58f451f0ff09411c: У разі серіалізації в JSON або YAML дані додатково кодуються в base64.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/signerName:
- 0b9f8f5c9439eed1: signerName указує запитаного підписувача і є кваліфікованим іменем.
- 1fdb08ffe18bfc9d: Запити на отримання списку обʼєктів CertificateSigningRequest або спостереження за ними можуть фільтрувати за цим полем за допомогою fieldSelector "spec.signerName=NAME".
- e21639008871938b: 'Загальновідомі підписувачі Kubernetes:'
- 5e19bf3736080513: '"kubernetes.io/kube-apiserver-client": видає клієнтські сертифікати, які можна використовувати для автентифікації в kube-apiserver.'
  0af5f8d6835d7312: kube-controller-manager ніколи не схвалює запити до цього підписувача автоматично; видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- c2f1fd3c56a95379: '"kubernetes.io/kube-apiserver-client-kubelet": видає клієнтські сертифікати, які екземпляри kubelet використовують для автентифікації в kube-apiserver.'
  b2b6aee38cfe8b76: Запити до цього підписувача може автоматично схвалювати контролер "csrapproving" у kube-controller-manager, а видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- 8df17cdc5a4379cd: '"kubernetes.io/kubelet-serving" видає серверні сертифікати, які екземпляри kubelet використовують для обслуговування точок доступу TLS, до яких kube-apiserver може безпечно підключатися.'
  031d482da1463ddc: kube-controller-manager ніколи не схвалює запити до цього підписувача автоматично, а видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- ebb204661c8c5b27: Докладніше див. https://k8s.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers
- 6d8dbf062282309b: Можна також указувати власні значення signerName.
  61e8b48c72694113: 'Підписувач визначає:'
- 9d4a01be7c0593df: 'Поширення довіри: як поширюється довіра (набори сертифікатів CA).'
- 826cc5510627c71b: Дозволені субʼєкти, а також поведінку, коли запитано недозволений субʼєкт.
- ca2dd0894f9b8650: Обовʼязкові, дозволені або заборонені розширення x509 у запиті (зокрема, чи дозволено subjectAltNames, яких типів, обмеження на дозволені значення), а також поведінку, коли запитано недозволене розширення.
- 0175f8842b3e0f74: Обовʼязкові, дозволені або заборонені призначення ключа / розширені призначення ключа.
- 45c4ca74cd00190c: 'Закінчення строку дії / строк дії сертифіката: чи його фіксує підписувач, чи може налаштувати адміністратор.'
- c4b9658b32acc1ea: Чи дозволено запити на сертифікати CA.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/uid:
- 1ab9ecdc8ee70c45: uid містить uid користувача, який створив CertificateSigningRequest.
  a67ac4540670ff47: Заповнюється сервером API під час створення і є незмінним.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/usages:
- b74f21b96fa873dc: usages задає набір призначень ключа, запитаних для виданого сертифіката.
- 65a1c8e42847eea5: 'У запитах на клієнтські сертифікати TLS зазвичай запитують: "digital signature", "key encipherment", "client auth".'
- 23c036ea1ce68f69: 'У запитах на серверні сертифікати TLS зазвичай запитують: "key encipherment", "digital signature", "server auth".'
- dfc3bc055ac2acf6: 'Допустимі значення: "signing", "digital signature", "content commitment", "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only", "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime", "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc", "netscape sgc"'
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/username:
- 109788b0b826a687: username містить імʼя користувача, який створив CertificateSigningRequest.
  7aafb3fe1201b2e4: Заповнюється сервером API під час створення і є незмінним.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus:
- 983274b9a21a0676: CertificateSigningRequestStatus містить стани (conditions), що вказують на статус запиту (схвалено, відхилено або стався збій), і виданий сертифікат.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/certificate:
- a58df008bce9fbff: Поле certificate підписувач заповнює виданим сертифікатом після появи стану Approved.
  404e53128597a2b6: Це поле задається через підресурс /status.
  bfc420a86666e05c: Після заповнення це поле незмінне.
- 0598d0079e8432a1: Якщо запит на підписання сертифіката відхилено, додається стан типу "Denied", а це поле залишається порожнім.
  c086aa2afed0dfec: Якщо підписувач не може видати сертифікат, додається стан типу "Failed", а це поле залишається порожнім.
- a791370e00cf95aa: 'Вимоги перевірки:'
- 27b7c81640afa2f1: certificate має містити один або кілька блоків PEM.
- 18c50a4af56ad872: Усі блоки PEM повинні мати мітку "CERTIFICATE" і не містити заголовків, а закодовані дані мають бути структурою ASN.1 Certificate у кодуванні BER, як описано в розділі 4 RFC5280.
- bbf5f16243930b34: Вміст не у форматі PEM може стояти перед блоками PEM "CERTIFICATE" або після них і не перевіряється, щоб можна було додавати пояснювальний текст, як описано в розділі 5.2 RFC7468.
- 6f6b33ae6a4eb469: Якщо є більше ніж один блок PEM і у визначенні запитаного spec.signerName не зазначено інше, перший блок є виданим сертифікатом, а наступні блоки слід розглядати як проміжні сертифікати й надавати під час рукостискань TLS.
- 349f9c7a129ddd34: Сертифікат закодовано у форматі PEM.
- 08985c8347a0591b: 'У разі серіалізації в JSON або YAML дані додатково кодуються в base64, тож вони мають такий вигляд:'
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/conditions:
- a50a1c00d6232498: Стани, застосовані до запиту.
  664e8cd5be58f431: 'Відомі стани: "Approved", "Denied" і "Failed".'
io.k8s.api.certificates.v1beta1.ClusterTrustBundle:
- f9d3be0e36efc544: ClusterTrustBundle — це контейнер рівня кластера для якорів довіри X.509 (кореневих сертифікатів).
- 5ef90cf6b00053c3: Обʼєкти ClusterTrustBundle вважаються доступними для читання будь-якому автентифікованому користувачу в кластері, оскільки поди можуть монтувати їх за допомогою проєкції `clusterTrustBundle`.
  71616a210d2d03a6: Усі службові облікові записи стандартно мають доступ на читання обʼєктів ClusterTrustBundle.
  39cb0741361f38da: Користувачі, які мають доступ до кластера лише на рівні простору імен, можуть читати обʼєкти ClusterTrustBundle, діючи від імені службового облікового запису, до якого мають доступ.
- 809a72492c59ae43: За бажанням його можна повʼязати з певним підписувачем — тоді він містить один дійсний набір якорів довіри для цього підписувача.
  551dd5189565f198: Підписувач може мати кілька повʼязаних обʼєктів ClusterTrustBundle; кожен із них є незалежним набором якорів довіри для цього підписувача.
  05e5dbf7de34140d: Контроль допуску забезпечує, щоб створювати або змінювати відповідний набір могли лише користувачі з дозволами щодо цього підписувача.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle/spec:
- ba179edcbeea2ccb: spec містить підписувача (якщо він є) і якорі довіри.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec:
- 7831890402b50827: ClusterTrustBundleSpec містить підписувача і якорі довіри.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/signerName:
- d7472fa1e767f2d1: signerName указує повʼязаного підписувача, якщо він є.
- 151dae6d4f4db890: 'Щоб створити або оновити ClusterTrustBundle, у якому задано signerName, потрібно мати такий дозвіл рівня кластера: group=certificates.k8s.io resource=signers resourceName=<the signer name> verb=attest.'
- 6dad3491c8374e9e: Якщо signerName не порожнє, імʼя обʼєкта ClusterTrustBundle повинно мати префіксом імʼя підписувача (зі скісними рисками, заміненими на двокрапки).
  c3e622e04a137e44: Наприклад, для імені підписувача `example.com/foo` допустимими іменами обʼєктів ClusterTrustBundle є, зокрема, `example.com:foo:abc` і `example.com:foo:v1`.
- cce05b117beefe74: Якщо signerName порожнє, імʼя обʼєкта ClusterTrustBundle не повинно мати такого префікса.
- dbc4f343b6aecbfa: Запити на отримання списку обʼєктів ClusterTrustBundle або спостереження за ними можуть фільтрувати за цим полем за допомогою селектора полів `spec.signerName=NAME`.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/trustBundle:
- 535929c53a4432f6: trustBundle містить окремі якорі довіри X.509 цього набору у вигляді набору PEM із сертифікатів X.509 у форматі DER, загорнутих у PEM.
- 4bb6a5a7a93a5390: Дані мають складатися лише з блоків сертифікатів PEM, які розбираються як коректні сертифікати X.509.
  8ca5871ac73454d8: Кожен сертифікат має містити розширення основних обмежень (basic constraints) зі встановленим бітом CA.
  fba980c3ae57f262: Сервер API відхилятиме обʼєкти, що містять дублікати сертифікатів або використовують заголовки блоків PEM.
- cddd202d889e692c: Користувачі обʼєктів ClusterTrustBundle, зокрема kubelet, можуть за власною логікою змінювати порядок блоків сертифікатів у цьому файлі й усувати їхні дублікати, а також відкидати заголовки блоків PEM і дані між блоками.
io.k8s.api.certificates.v1beta1.PodCertificateRequest:
- c7fd2a71251d9e71: PodCertificateRequest описує запит пода на сертифікат від заданого підписувача.
- 4d382567d3275338: Екземпляри kubelet використовують цей API для реалізації спроєктованих томів podCertificate
io.k8s.api.certificates.v1beta1.PodCertificateRequest/spec:
- 1f4e93bbf6e19559: spec містить подробиці про запитуваний сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/status:
- 4dca9e88b7bbdf93: status містить виданий сертифікат і стандартний набір станів.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec:
- 57b3e50df6ef7034: PodCertificateRequestSpec описує запит на сертифікат.
  e09dab3f6d815171: Після створення всі поля незмінні.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeName:
- c1bc5bcc74116813: nodeName — це імʼя вузла, на який призначено под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeUID:
- c6410fa83b5026c6: nodeUID — це UID вузла, на який призначено под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/pkixPublicKey:
- 12bced6225b3bcb1: Серіалізований у форматі PKIX відкритий ключ, для якого підписувач видасть сертифікат.
- 38ed2e0fd43b47fc: Ключ має бути одного з типів RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521 або ED25519.
  33d05c61c889d3dc: Зауважте, що в майбутньому цей список може бути розширено.
- 4a6d73fbab418c8c: Реалізації підписувачів не зобовʼязані підтримувати всі типи ключів, які підтримують kube-apiserver і kubelet.
  a349a38ceb3f93ac: Якщо підписувач не підтримує тип ключа, використаний у певному PodCertificateRequest, він повинен відхилити запит, задавши в status.conditions запис із типом "Denied" і причиною "UnsupportedKeyType".
  342db88a5dfe585e: Він також може запропонувати в полі message тип ключа, який підтримує.
- 075aa89190b064af: 'Застаріло: це поле замінено на StubPKCS10Request.'
  e4e1b282cdbe2213: Якщо задано StubPKCS10Request, це поле має бути порожнім.
  5360045dd4e5e0db: Реалізації підписувачів мають видобувати відкритий ключ із поля StubPKCS10Request.
- 213273e92c0977e3: pkixPublicKey — це серіалізований у форматі PKIX відкритий ключ, для якого підписувач видасть сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podName:
- 682f61b870d4eb82: podName — це імʼя пода, у який буде змонтовано сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podUID:
- eeddb597f5af3cd6: podUID — це UID пода, у який буде змонтовано сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/proofOfPossession:
- 0f86e483d45f559c: Доказ того, що kubelet, який надсилає запит, володіє приватним ключем, що відповідає pkixPublicKey.
- db19ca5b4a9dd0a9: Його створюють, підписуючи байти ASCII з UID пода за допомогою `pkixPublicKey`.
- a7acb2983912111a: kube-apiserver перевіряє доказ володіння під час створення PodCertificateRequest.
- 5fd988c6241b33c9: Якщо це ключ RSA, то підписуються байти ASCII з UID пода за схемою RSASSA-PSS з RFC 8017 (як це реалізовано у функції golang crypto/rsa.SignPSS з параметрами nil).
- 3f912946cc6fc339: Якщо це ключ ECDSA, то підпис відповідає опису в [SEC 1, версія 2.0](https://www.secg.org/sec1-v2.pdf) (як це реалізовано в бібліотечній функції golang crypto/ecdsa.SignASN1)
- 6caf155184d9e33a: Якщо це ключ ED25519, то підпис відповідає опису в [специфікації ED25519](https://ed25519.cr.yp.to/) (як це реалізовано в бібліотеці golang crypto/ed25519.Sign).
- 075aa89190b064af: 'Застаріло: це поле замінено на StubPKCS10Request.'
  e4e1b282cdbe2213: Якщо задано StubPKCS10Request, це поле має бути порожнім.
- 7443fca478ca2feb: proofOfPossession доводить, що kubelet, який надсилає запит, володіє приватним ключем, що відповідає pkixPublicKey.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountName:
- 3e8dd47d9d85bda1: serviceAccountName — це імʼя службового облікового запису, від імені якого працює под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountUID:
- 8b2956cce650b56d: serviceAccountUID — це UID службового облікового запису, від імені якого працює под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/signerName:
- 2c108d6d8eddb66a: signerName указує запитаного підписувача.
- f9422de1134ec450: Усі імена підписувачів, що починаються з `kubernetes.io`, зарезервовано для використання проєктом Kubernetes.
  8d1bdafd5a376e4c: Наразі проєкт Kubernetes задокументував одного загальновідомого підписувача, `kubernetes.io/kube-apiserver-client-pod`, який видаватиме клієнтські сертифікати, зрозумілі kube-apiserver.
  4c84fe5e15d53544: Наразі його не реалізовано.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/stubPKCS10Request:
- 57d4c74de0bbb37c: Запит на підписання сертифіката PKCS#10 (серіалізований у DER), який kubelet згенерував за допомогою приватного ключа субʼєкта.
- 547201d86268a016: Більшість реалізацій підписувачів ігноруватиме вміст CSR, лише видобуваючи з нього відкритий ключ субʼєкта.
  563a8f3376369bc8: Сервер API автоматично перевіряє підпис CSR під час допуску, тож підписувачу не потрібно повторювати перевірку.
  7bf156714dbf5ac4: CSR, які генерує kubelet, цілком порожні.
- 41b394e451fa5953: Відкритий ключ субʼєкта має бути одного з типів RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521 або ED25519.
  080da071f2f3a9cb: Зауважте, що в майбутньому цей список може бути розширено.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/unverifiedUserAnnotations:
- a90fc7a1f1bffb83: unverifiedUserAnnotations дає авторам подів змогу передавати реалізації підписувача додаткову інформацію.
  7bde7ad9de21c002: Kubernetes жодним чином не обмежує й не перевіряє ці метадані.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus:
- 5917edf85a7fbbcf: PodCertificateRequestStatus описує статус запиту й містить дані сертифіката, якщо за запитом його видано.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/beginRefreshAt:
- bf4c05b582250531: beginRefreshAt — це час, коли kubelet має почати спроби оновити сертифікат.
  c40f19bf6a4b5d98: Це поле задається через підресурс /status, і його потрібно задати одночасно з certificateChain.
  bda5f09f6ca124be: Після заповнення це поле незмінне.
- 0c30024e6c3828d2: Це поле — лише підказка.
  875f599c3f847c62: За потреби kubelet може почати оновлення раніше або пізніше за цей момент.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/certificateChain:
- 6992d61b016d5c46: Поле certificateChain підписувач заповнює виданим сертифікатом.
  31b8e32cf6377407: Це поле задається через підресурс /status.
  54c4a25e78510333: Після заповнення це поле незмінне.
- 628382a8025d5358: certificateChain має складатися з одного або кількох сертифікатів у форматі PEM.
- 79bae9d857003065: Кожен запис має бути коректною структурою ASN.1 Certificate у кодуванні DER, загорнутою в PEM, як описано в розділі 4 RFC5280.
- 682765fa0fe74d80: Якщо є більше ніж один блок і у визначенні запитаного spec.signerName не зазначено інше, перший блок є виданим сертифікатом, а наступні блоки слід розглядати як проміжні сертифікати й надавати під час рукостискань TLS.
  2cfcbaae9c4f97b5: Проєктуючи ланцюжок у том пода, kubelet відкине всі дані між блоками PEM, а також усі заголовки блоків PEM.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/conditions:
- a50a1c00d6232498: Стани, застосовані до запиту.
- d52f04559f848ba3: Типи "Issued", "Denied" і "Failed" обробляються особливим чином.
  af2d9258e6e80bbf: Може бути щонайбільше один із цих станів, і він повинен мати значення "True".
- 39d6eca47c7fb1b3: Якщо запит відхилено з `Reason=UnsupportedKeyType`, підписувач може запропонувати в полі message тип ключа, який підійде.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notAfter:
- 57fbdb68d690f4d4: notAfter — це час, коли закінчується строк дії сертифіката.
  542349b9f0ad9306: Значення має збігатися зі значенням notAfter у кінцевому сертифікаті в certificateChain.
  0952aab211a55ab7: Це поле задається через підресурс /status.
  8e270361e976aa8b: Після заповнення воно незмінне.
  3aed7094096e1965: Підписувач повинен задати це поле одночасно з certificateChain.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notBefore:
- 49169631e2b17dbf: notBefore — це час, коли сертифікат стає дійсним.
  cf0e16aa1f5ed81b: Значення має збігатися зі значенням notBefore у кінцевому сертифікаті в certificateChain.
  7b1c3c32c837a418: Це поле задається через підресурс /status.
  455fcc7c5d2bc05b: Після заповнення воно незмінне.
  4441a00eacf7d9d9: Підписувач повинен задати це поле одночасно з certificateChain.
