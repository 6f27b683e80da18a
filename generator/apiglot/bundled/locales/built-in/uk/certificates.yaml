# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.certificates.v1.CertificateSigningRequest:
- d84ea361baf01854 A10A6A131: 'Дає змогу отримувати сертифікати x509: для цього подають запит на підписання сертифіката, а схвалення запиту й видача сертифіката відбуваються асинхронно.'
- 581358d3f98ed73c A14AAA8: 'Екземпляри kubelet використовують цей API, щоб отримувати:'
- 33ef6fbc87590388 98A3: клієнтські сертифікати для автентифікації в kube-apiserver (із signerName "kubernetes.io/kube-apiserver-client-kubelet").
- 29202aebe2b8db75 22AAA81A3: серверні сертифікати для точок доступу TLS, до яких kube-apiserver може безпечно підключатися (із signerName "kubernetes.io/kubelet-serving").
- 20f9ae46f6d1ca4b A3AAA109A38A16: За допомогою цього API можна запитувати клієнтські сертифікати для автентифікації в kube-apiserver (із signerName "kubernetes.io/kube-apiserver-client") або отримувати сертифікати від сторонніх підписувачів, які не входять до складу Kubernetes.
io.k8s.api.certificates.v1.CertificateSigningRequest/spec:
- abbf4d4742187d86 60: Запит на сертифікат; після створення це поле незмінне.
  0da7ac312b680dfe 48d89b1c614dd21c A19A13A39: Під час створення можна задати лише поля request, signerName, expirationSeconds і usages.
  21074162fe83e92d 9fc46403354c044b A22A35: Інші поля визначає Kubernetes, і користувачі не можуть їх змінювати.
io.k8s.api.certificates.v1.CertificateSigningRequest/status:
- fc85a01aa35a90ae 143: Відомості про те, схвалено чи відхилено запит, а також сертифікат, який видав підписувач, або умова, що вказує на збій підписувача.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition:
- 345505eb8b0d4657 A10A6A6A30A10A6A12: Умова обʼєкта CertificateSigningRequest.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastTransitionTime:
- 4e3ffbbcd7e68381 4A9A62: Час останньої зміни статусу умови.
  893e54096dbbcf52 3adc14c0293fb313 A108: Якщо не задано, сервер записує сюди поточний час, коли додається умова нового типу або змінюється статус наявної.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/lastUpdateTime:
- 847bf0627d2f3281 4A5A42: Час останнього оновлення цієї умови.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/message:
- c1737e586ac86811 67: Зрозуміле людині повідомлення з подробицями про стан запиту.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/reason:
- 56da27303d43245d 45: Стислий опис причини, з якої запит перебуває в цьому стані.
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/status:
- 412e33c75a726013 25A3A4A6: 'Статус умови: True, False або Unknown.'
  5e4e2089b44db04b a0bd6ee7416fab2d A7A8A23A6A6: Умови Approved, Denied і Failed не можуть мати статус "False" або "Unknown".
io.k8s.api.certificates.v1.CertificateSigningRequestCondition/type:
- 030ac03b86d74132 18: Тип умови.
  0f9d758f7a3dadd4 12ffe7a9052d2d32 A17A7A8A5: 'Відомі умови: "Approved", "Denied" і "Failed".'
- cd83db81d6b1007d A1A107: Умову "Approved" додають через підресурс /approval; вона означає, що запит схвалено й підписувачу слід видати за ним сертифікат.
- 16044bf3a30c074a AA106: Умову "Denied" додають через підресурс /approval; вона означає, що запит відхилено й підписувачу не слід видавати за ним сертифікат.
- 0abaa7a25480e6b2 AA90: Умову "Failed" додають через підресурс /status; вона означає, що підписувачу не вдалося видати сертифікат.
- aa1da384b7ffe753 A10A35: Умови Approved і Denied взаємовиключні.
  7860d7dd32b302f0 0c335d616f60292e A7A8A39: Умови Approved, Denied і Failed не можна вилучити після додавання.
- 87fe2d1d562702d8 A36: Дозволено лише одну умову кожного типу.
io.k8s.api.certificates.v1.CertificateSigningRequestList:
- ffb6982ffaeec93a 30: Колекція обʼєктів {item}.
io.k8s.api.certificates.v1.CertificateSigningRequestList/items:
- ab20c13aba9d627f 31: Колекція обʼєктів {kind}.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec:
- 3c139507c98caca1 A10A6A6A32: Запит на сертифікат.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/expirationSeconds:
- e16e3f2d5b18b871 10A60: Запитаний строк дії сертифіката, який буде видано.
  ae6f161e7b419823 88a55c3577462236 A108A14A60: Підписувач може видати сертифікат з іншим строком дії, тож, щоб визначити фактичний строк, клієнт повинен перевірити різницю між полями notBefore і notAfter у виданому сертифікаті.
- 8e422b2bddb5e11f A38A137AAA9A26: У v1.22+ вбудовані реалізації загальновідомих підписувачів Kubernetes враховують це поле, якщо запитаний строк не перевищує максимального, який задано для менеджера контролерів Kubernetes прапорцем командного рядка --cluster-signing-duration.
- 771744184d348886 A54: 'Підписувачі сертифікатів можуть не враховувати це поле з різних причин:'
- fb02612b87e7b30a A69: Підписувач старий і не знає про це поле (як-от вбудовані реалізації до v1.22)
- 2b0b021fccf9f95c A60: Максимальний строк у налаштуваннях підписувача коротший за запитаний
- 0a8be28075fcaae0 A59: Мінімальний строк у налаштуваннях підписувача довший за запитаний
- c9a9a8073997c0b8 A32A17: Мінімальне допустиме значення expirationSeconds — 600, тобто 10 хвилин.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/extra:
- c005f6ab3e079289 51A10A6A6: Додаткові атрибути користувача, який створив CertificateSigningRequest.
  450d79d3641ca2ac ef3162058469d2d8 A13AAA28: Сервер API заповнює це поле під час створення, і надалі воно незмінне.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/groups:
- 393e7097b26590b2 52A10A6A6: Групи, до яких належить користувач, що створив CertificateSigningRequest.
  909b97ffeb260aaa ef3162058469d2d8 A13AAA28: Сервер API заповнює це поле під час створення, і надалі воно незмінне.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/request:
- 4c8347451c9acdbb 53AAAAAAAAAAAAAAAAAAAAA5: Запит на підписання сертифіката x509, закодований у блоці PEM "CERTIFICATE REQUEST".
  40b9a102f5be4428 b8d434834f8c50f2 A15AAAA2AAAA32: У разі серіалізації в JSON або YAML дані додатково кодуються в base64.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/signerName:
- ad4d00684a2d8bef 6A49: Кваліфіковане імʼя підписувача, якому адресовано запит.
- 8c9e558e3db96ef8 A19A10A6A43A3AAAA5A7: У запитах на отримання списку обʼєктів CertificateSigningRequest або спостереження за ними можна фільтрувати результати за цим полем, вказавши у fieldSelector "spec.signerName=NAME".
- 0ab5cc9efd12b5a4 A8A19: 'Загальновідомі підписувачі Kubernetes:'
- 5e19bf3736080513 97: '"kubernetes.io/kube-apiserver-client": видає клієнтські сертифікати, які можна використовувати для автентифікації в kube-apiserver.'
  5027c36dafdbb4b5 82d0d694a5a38754 A122: kube-controller-manager ніколи не схвалює запити до цього підписувача автоматично; видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- c2f1fd3c56a95379 106: '"kubernetes.io/kube-apiserver-client-kubelet": видає клієнтські сертифікати, які екземпляри kubelet використовують для автентифікації в kube-apiserver.'
  966b9f7669b3ad9b 863215001b2c5184 A149: Запити до цього підписувача може автоматично схвалювати контролер "csrapproving" у kube-controller-manager, а видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- e888951d39bc63ff 73AAA47: '"kubernetes.io/kubelet-serving": видає екземплярам kubelet серверні сертифікати для точок доступу TLS, до яких kube-apiserver може безпечно підключатися.'
  31c27dcdad902d5b b806e568be5c47cb A125: kube-controller-manager ніколи не схвалює запити до цього підписувача автоматично, а видавати сертифікати за ними може контролер "csrsigning" у kube-controller-manager.
- 7ee753194311668b A105: 'Докладніше: https://k8s.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers'
- 05becde5acbb2fdf A11A22: Можна також вказувати власні значення signerName.
  149a3450c5774a88 f4f9c2066adf20f8 A15: 'Підписувач визначає:'
- 5355c9564d6493fa A24AA21: 'Спосіб поширення довіри: як розповсюджуються набори довірених сертифікатів CA.'
- 7498cff560088475 A60: Дозволених субʼєктів, а також дії в разі, якщо в запиті вказано недозволеного субʼєкта.
- 11042dbee1f34e41 A73A2A97: Обовʼязкові, дозволені або заборонені розширення x509 у запиті (зокрема, чи дозволено subjectAltNames, яких саме типів і з якими обмеженнями значень), а також дії в разі, якщо в запиті вказано недозволене розширення.
- 5597feff8017d3d9 A53: Обовʼязкові, дозволені або заборонені призначення ключа, зокрема розширені.
- ab93453d944d6833 A77: 'Строк дії сертифіката: чи його жорстко задає підписувач, чи його може налаштувати адміністратор.'
- a5cb94fa400db3e5 A22AA22: Чи дозволено запити на сертифікати CA.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/uid:
- fb0bfe9fde401df9 40A10A6A6: UID користувача, який створив CertificateSigningRequest.
  49a2556cdbfbb33a ef3162058469d2d8 A13AAA28: Сервер API заповнює це поле під час створення, і надалі воно незмінне.
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/usages:
- b74f21b96fa873dc 61: Призначення ключа, які запитують для майбутнього сертифіката.
- 05f9594b83ce1e38 A10AAA75: 'У запитах на клієнтські сертифікати TLS зазвичай вказують: "digital signature", "key encipherment", "client auth".'
- 843c4f7879edc439 A10AAA76: 'У запитах на серверні сертифікати TLS зазвичай вказують: "key encipherment", "digital signature", "server auth".'
- 6df1e48a0fd5316a A269: 'Допустимі значення: "signing", "digital signature", "content commitment", "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only", "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime", "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc", "netscape sgc"'
- c573107a7944377f A10AAA60: 'У запитах на клієнтські сертифікати TLS зазвичай вказують: "digital signature", "client auth".'
- 712079d95ed43753 A10AAA61: 'У запитах на серверні сертифікати TLS зазвичай вказують: "digital signature", "server auth".'
- fc703c556dccbcee A57AAAAA168: Якщо request містить запит на підписання сертифіката x509, підписаний ключем ML-DSA, поле usages має містити хоча б одне зі значень "digital signature", "content commitment", "cert sign" або "crl sign" і не повинно містити жодного зі значень "key encipherment", "key agreement", "data encipherment", "encipher only" чи "decipher only".
io.k8s.api.certificates.v1.CertificateSigningRequestSpec/username:
- 3da2e6002ae24b9d 46A10A6A6: Імʼя користувача, який створив CertificateSigningRequest.
  71929bdaacd125e4 ef3162058469d2d8 A13AAA28: Сервер API заповнює це поле під час створення, і надалі воно незмінне.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus:
- 7a65513db0c35b37 A10A6A6A98: Умови, що вказують статус запиту (схвалено, відхилено або стався збій), і виданий сертифікат.
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/certificate:
- df41a8f10030fd5d 63A25: Виданий сертифікат, який підписувач записує сюди після появи умови Approved.
  090c4ac3942033aa 51ed718f6039d326 A36: Це поле задають через підресурс /status.
  dc431f1d8d9d86a4 9dd50ce04e1df285 A32: Після заповнення це поле незмінне.
- 68d445fa57b36a80 A53A36: Якщо запит на підписання сертифіката відхилено, додається умова типу "Denied", а це поле залишається порожнім.
  5e514beb9211cb47 fbdb421561430b2f A51A36: Якщо підписувач не може видати сертифікат, додається умова типу "Failed", а це поле залишається порожнім.
- 80653c5dac4793f6 A21: 'Вимоги, які перевіряються:'
- 7e4c4bb257581af7 31AAA6: certificate має містити один або кілька блоків PEM.
- 81b93d9897aaed36 A2AAA17AAAAAAAAAAA45AAA7AAAA41AAA: Усі блоки PEM повинні мати мітку "CERTIFICATE" і не повинні містити заголовків, а закодовані дані мають бути структурою ASN.1 Certificate у кодуванні BER, як описано в розділі 4 RFC5280.
- 5f8d9727f2251cbd A2AAA32AAAAAAAAAAAAAA69AAA: Перед блоками PEM "CERTIFICATE" або після них може бути вміст не у форматі PEM; він не перевіряється, тож туди можна додавати пояснення, як описано в розділі 5.2 RFC7468.
- e205acc29ed1c61c A12AAA54A136AAA10: Якщо блоків PEM кілька, а в описі підписувача, вказаного в spec.signerName, не зазначено інше, перший блок є виданим сертифікатом, а наступні блоки слід розглядати як проміжні сертифікати й надавати під час рукостискань TLS.
- 2794b13e7de0fd07 A24AAA6: Сертифікат закодовано у форматі PEM.
- 17ddcc44a194f4f2 A15AAAA2AAAA46: 'Під час серіалізації в JSON або YAML дані додатково кодуються в base64, тож вони мають такий вигляд:'
io.k8s.api.certificates.v1.CertificateSigningRequestStatus/conditions:
- a50a1c00d6232498 29: Умови, встановлені для запиту.
  d5093b0e21db6f3b 12ffe7a9052d2d32 A17A7A8A5: 'Відомі умови: "Approved", "Denied" і "Failed".'
io.k8s.api.certificates.v1.ClusterTrustBundle:
- 3fed9af667ec13f4 A106: За потреби цей обʼєкт можна повʼязати з певним підписувачем — тоді він містить один дійсний набір якорів довіри для цього підписувача.
  6445909e032b2e22 6c37c7d68cc86ac5 A31A6A4A55: Підписувач може мати кілька повʼязаних обʼєктів ClusterTrustBundle; кожен із них є незалежним набором якорів довіри для цього підписувача.
  9d93d5c49478febf b9c32bd1f4f39069 A108: Контроль допуску гарантує, що створювати або змінювати відповідний набір можуть лише користувачі, які мають дозволи для цього підписувача.
io.k8s.api.certificates.v1.PodCertificateRequestSpec/stubPKCS10Request:
- d32d5858411120cb 4AAAAA9AAAA25AAA21A31: Запит на підписання сертифіката PKCS#10 (серіалізований у DER), який kubelet згенерував за допомогою приватного ключа субʼєкта.
- 3562ef101c700c9f A29AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA2AAAAA: Відкритий ключ субʼєкта має бути одного з типів RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519, MLDSA44, MLDSA65 або MLDSA87.
  72bf7b2300f60a47 18bfe7fdc791ccce A39: Зауважте, що в майбутньому цей список може розширитися.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle:
- 5207059c4ec1dea6 A6A4A33A28: Контейнер рівня кластера для якорів довіри X.509 (кореневих сертифікатів).
- d36f3d0f5de98cf9 A6A4A115A4A15: Обʼєкти ClusterTrustBundle вважаються доступними для читання всім автентифікованим користувачам кластера, оскільки поди можуть монтувати їх за допомогою проєкції `clusterTrustBundle`.
  6b1d842136eb7e06 aa9f76ccf6a27fea A33A6A4A15: Усі службові облікові записи стандартно можуть читати обʼєкти ClusterTrustBundle.
  5d77ad633485ab9b cf767169cf827857 A52A6A4A56: Користувачі, які мають доступ до кластера лише на рівні простору імен, можуть читати обʼєкти ClusterTrustBundle, діючи від імені службового облікового запису, до якого мають доступ.
- 9b4661282a6713be A108: За потреби цей обʼєкт можна повʼязати з певним підписувачем — тоді він містить один дійсний набір якорів довіри для цього підписувача.
  2a7941f94c71efeb 6c37c7d68cc86ac5 A31A6A4A55: Підписувач може мати кілька повʼязаних обʼєктів ClusterTrustBundle; кожен із них є незалежним набором якорів довіри для цього підписувача.
  95112bb01491920d b9c32bd1f4f39069 A108: Контроль допуску гарантує, що створювати або змінювати відповідний набір можуть лише користувачі, які мають дозволи для цього підписувача.
io.k8s.api.certificates.v1beta1.ClusterTrustBundle/spec:
- ba179edcbeea2ccb 41: Підписувач (якщо він є) і якорі довіри.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec:
- e477f884d032488a A6A4A5A35: Підписувач і якорі довіри.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/signerName:
- 01bf797d558918e5 6A36: Повʼязаний підписувач, якщо він є.
- 3745678805fce74e A23A6A4A19A93A26: 'Щоб створити або оновити ClusterTrustBundle, у якому задано signerName, потрібно мати такий дозвіл рівня кластера: group=certificates.k8s.io resource=signers resourceName=<the signer name> verb=attest.'
- 8e65c172f6e077f0 A7A20A6A4A74: Якщо signerName не порожнє, імʼя обʼєкта ClusterTrustBundle має починатися з імені підписувача (у якому скісні риски замінено двокрапками).
  98e5d65d5b0db05e 9a097dc5eeaa4c1c A43A6A4A56: 'Наприклад, для імені підписувача `example.com/foo` допустимі, зокрема, такі імена обʼєктів ClusterTrustBundle: `example.com:foo:abc` і `example.com:foo:v1`.'
- 2e08c3ea7cab0897 A7A17A6A4A38: Якщо signerName порожнє, імʼя обʼєкта ClusterTrustBundle не повинно мати такого префікса.
- 04d38e990d649406 A19A6A4A42A3AAAA13: У запитах на отримання списку обʼєктів ClusterTrustBundle або спостереження за ними можна фільтрувати результати за цим полем, вказавши селектор полів `spec.signerName=NAME`.
io.k8s.api.certificates.v1beta1.ClusterTrustBundleSpec/trustBundle:
- d7aa6df4f2a1ec02 5A26A27AAA8AAA7AAA9A12: 'Окремі якорі довіри X.509 цього набору: послідовність блоків PEM із сертифікатами X.509 у форматі DER.'
- 79019c95e3368cf0 A23AAA33A12: Дані мають складатися лише з блоків PEM, що містять коректні сертифікати X.509.
  5dd35930dc20da62 45db77517e10f2a3 A58AA6: Кожен сертифікат має містити розширення основних обмежень (basic constraints) зі встановленим бітом CA.
  f75ab51f1961732b 16c95c198c276009 A2AAA64AAA12: Сервер API відхилятиме обʼєкти, що містять дублікати сертифікатів або заголовки блоків PEM.
- 07d77ad0d58584df A6A6A4A15A101AAA29: Споживачі обʼєктів ClusterTrustBundle, зокрема kubelet, можуть на власний розсуд змінювати порядок блоків сертифікатів у цьому файлі й усувати їхні дублікати, а також відкидати заголовки блоків PEM і дані між блоками.
io.k8s.api.certificates.v1beta1.PodCertificateRequest:
- 1927c8807c59525a A2A10A55: Запит, у якому под просить заданого підписувача видати сертифікат.
- ec0d905a980440a3 A14AAA14A26: kubelet використовує цей API для реалізації проєцьованих томів podCertificate.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/spec:
- 1f4e93bbf6e19559 55: Відомості про запитуваний сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequest/status:
- 4dca9e88b7bbdf93 61: Виданий сертифікат і стандартний набір умов.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec:
- 2c69d8b469b96c76 A2A10A6A33: Запит на сертифікат.
  0ed0be8f4a1d538e 55d13b9373d11c53 A33: Після створення всі поля незмінні.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeName:
- 1a015fe1759535bf 4A39: Імʼя вузла, якому призначено под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/nodeUID:
- ae94d019dc5a4617 4AAA5AAA27: UID вузла, якому призначено под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/pkixPublicKey:
- 6b51b441254155d7 A2AAAA53: Серіалізований у форматі PKIX відкритий ключ, для якого підписувач видасть сертифікат.
- ae640955f08b4581 4A5A7AAAA53: Серіалізований у форматі PKIX відкритий ключ, для якого підписувач видасть сертифікат.
- 827f110d1084ddda A16AAAAAAAAAAAAAAAAAAAAAAAA2AA: Ключ має бути одного з типів RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521 або ED25519.
  d600f2988bbb9f5c 18bfe7fdc791ccce A39: Зауважте, що в майбутньому цей список може розширитися.
- 02d6e9f5a955c946 A83: Реалізації підписувачів не зобовʼязані підтримувати всі типи ключів, з якими працюють kube-apiserver і kubelet.
  2268b8fce844b97a 3c3955ec7f380f8e A45A2A10A68A17A10A2A3: Якщо підписувач не підтримує тип ключа, використаний у певному PodCertificateRequest, він повинен відхилити запит, додавши до status.conditions запис із типом "Denied" і причиною "UnsupportedKeyType".
  3793de3d17ccdec9 05208b04275a1c83 A57: Він також може запропонувати в полі message тип ключа, який підтримує.
- 8e924a53ab88a46a A9A20A3AAAAA6: 'Застаріло: це поле замінено на StubPKCS10Request.'
  0fa7dbcb2957db05 10fbb90bc97f94da A1A3AAAAA31: Якщо задано StubPKCS10Request, це поле має бути порожнім.
  65c8eddb303332fc 85cf4b5fc28ac058 A52A3AAAAA11: Реалізації підписувачів мають брати відкритий ключ із поля StubPKCS10Request.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podName:
- b9debb0fb2edbeab 3A56: Імʼя пода, у який буде змонтовано сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/podUID:
- 9c817ba891c65fe2 3AAA5AAA44: UID пода, у який буде змонтовано сертифікат.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/proofOfPossession:
- 44e8748142744015 A66A5A2: Доказ того, що kubelet, який надсилає запит, володіє приватним ключем з тієї самої пари, що й pkixPublicKey.
- 7bef30ac438d4d54 5A1A76A5A2: Доказ того, що kubelet, який надсилає запит, володіє приватним ключем з тієї самої пари, що й pkixPublicKey.
- f8a9ff106c87f9bd A25AAAAA14AAA9A5A2: Доказ створюють, підписуючи ASCII-байти UID пода за допомогою `pkixPublicKey`.
- 007e133170cb7c10 61A2A10A6: kube-apiserver перевіряє доказ володіння під час створення PodCertificateRequest.
- b1074fa8c42a9b4d A11AAA28AAAAA13AAA5AAAAAAAAA4AAA41A3AAA14: Якщо це ключ RSA, підписуються ASCII-байти UID пода за схемою RSASSA-PSS з RFC 8017 (як це реалізовано у функції golang crypto/rsa.SignPSS з параметрами nil).
- 5045ff4100284e12 A11AAAAA34AAAA78A3AAA: Якщо це ключ ECDSA, підпис відповідає опису в [SEC 1, версія 2.0](https://www.secg.org/sec1-v2.pdf) (як це реалізовано в бібліотечній функції golang crypto/ecdsa.SignASN1)
- 5d9a283d6fdfa50d A11AA36AAA64A3: Якщо це ключ ED25519, підпис відповідає опису в [специфікації ED25519](https://ed25519.cr.yp.to/) (як це реалізовано в бібліотеці golang crypto/ed25519.Sign).
- 8e924a53ab88a46a A9A20A3AAAAA6: 'Застаріло: це поле замінено на StubPKCS10Request.'
  0fa7dbcb2957db05 10fbb90bc97f94da A1A3AAAAA31: Якщо задано StubPKCS10Request, це поле має бути порожнім.
- aa2c324db530fca4 5A1A78A5A2: Доказ того, що kubelet, який надсилає запит, володіє приватним ключем з тієї самої пари, що й pkixPublicKey.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountName:
- 323fc8441cf49ad7 7A6A48: Імʼя службового облікового запису, від імені якого працює под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/serviceAccountUID:
- 38ab9ffc931b9ed2 7A6AAA5AAA36: UID службового облікового запису, від імені якого працює под.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/signerName:
- 8f84e2961a069a23 6A30: Підписувач, якому адресовано запит.
- 34706588658877ae A60A16: Усі імена підписувачів, що починаються з `kubernetes.io`, зарезервовано для потреб проєкту Kubernetes.
  8ecbd752885188be a40eed864bda345f A48A107: Наразі в документації проєкту Kubernetes описано одного загальновідомого підписувача, `kubernetes.io/kube-apiserver-client-pod`, який видаватиме клієнтські сертифікати, зрозумілі для kube-apiserver.
  a3a06114bec3f0b6 9e70fbb00cda2ba8 A25: Цього підписувача поки що не реалізовано.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/stubPKCS10Request:
- c285ec7d67692b3c AAAAA25AAA21A31: Запит на підписання сертифіката PKCS#10 (серіалізований у DER), який kubelet згенерував за допомогою приватного ключа субʼєкта.
- 1e71d501537fa107 A50AAA34: Більшість реалізацій підписувачів бере з CSR лише відкритий ключ субʼєкта, а решту вмісту ігнорує.
  7190ded6f63d7ec4 8795bc4dacbc687f A2AAA30AAA69: Сервер API автоматично перевіряє підпис CSR під час допуску, тож підписувачу не потрібно повторювати перевірку.
  cf5028b2b89dce1d 5b369da4d1812c19 AAA37: CSR, які генерує kubelet, цілком порожні.
- 6894a44b925eae7a A29AAAAAAAAAAAAAAAAAAAAAAAA2AA: Відкритий ключ субʼєкта має бути одного з типів RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521 або ED25519.
  f8ffe2de9c965dea 18bfe7fdc791ccce A39: Зауважте, що в майбутньому цей список може розширитися.
io.k8s.api.certificates.v1beta1.PodCertificateRequestSpec/unverifiedUserAnnotations:
- 5963d2a4b3eb9c7b 10A3A77: Дає авторам подів змогу передавати підписувачу додаткову інформацію.
  dfd34321f36a49c3 2ada6e2af291a707 A54: Kubernetes ніяк не обмежує й не перевіряє ці метадані.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus:
- b6d989d8c927b5c9 A2A10A6A81: Статус запиту й дані сертифіката, якщо його видано.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/beginRefreshAt:
- f1e2eb0745c1086e 5A6A67: Час, починаючи з якого kubelet має намагатися оновити сертифікат.
  f859fdb8aa0d9d8c 3d078f3e1ba96cec A74A4: Це поле задають через підресурс /status, обовʼязково одночасно з certificateChain.
  7b9624bfa75643c7 9dd50ce04e1df285 A32: Після заповнення це поле незмінне.
- f8e019eeb73b2dbc A19: Це поле — лише підказка.
  ff798bb4329e50bb aa0a0225a6a19614 A56: За потреби kubelet може почати оновлення раніше або пізніше за цей момент.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/certificateChain:
- 6c6989484b84af6d 11A49: Виданий сертифікат, який записує сюди підписувач.
  7a95f487f1484774 51ed718f6039d326 A36: Це поле задають через підресурс /status.
  2f75bdbf4a3a5327 9dd50ce04e1df285 A32: Після заповнення це поле незмінне.
- 71f5baff38e339e8 11A26AAA21: certificateChain має складатися з одного або кількох сертифікатів у форматі PEM.
- fea6073de9bdfb29 A20AAA7AAA7AAAA32AAA: Кожен запис має бути коректною структурою ASN.1 Certificate у кодуванні DER, вміщеною в блок PEM, як описано в розділі 4 RFC5280.
- 54934fc0e4c5e093 A66A136AAA10: Якщо блоків кілька, а в описі підписувача, вказаного в spec.signerName, не зазначено інше, перший блок є виданим сертифікатом, а наступні блоки слід розглядати як проміжні сертифікати й надавати під час рукостискань TLS.
  831e78a5b7c908e4 2a99900d16339215 A69AAA17AAA12: Проєціюючи ланцюжок у том пода, kubelet відкине всі дані між блоками PEM, а також усі заголовки блоків PEM.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/conditions:
- a50a1c00d6232498 29: Умови, встановлені для запиту.
- ff01e9b5fb09e561 A7A5A8A24: Типи "Issued", "Denied" і "Failed" обробляються особливим чином.
  2224327e9bf6a248 a8cd0c0eb6621fe2 A58A3: Одночасно допускається щонайбільше одна з цих умов, і вона повинна мати статус "True".
- 1688b49589ad1bf9 A23A5A10A2A59: Якщо запит відхилено з `Reason=UnsupportedKeyType`, підписувач може запропонувати в полі message придатний тип ключа.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notAfter:
- 9801a75b25b46027 3A41: Час, коли закінчується строк дії сертифіката.
  2e699d8f44398b6e 1f2c47910d374c87 A28A42A4: Значення має збігатися зі значенням notAfter кінцевого сертифіката з certificateChain.
  0a8a117c32f290e7 51ed718f6039d326 A36: Це поле задають через підресурс /status.
  65a2549eef8a5f24 d344fe45c8d398b2 A25: Після заповнення це поле незмінне.
  48b07b90438e96be 3bc9da316e38e278 A54A4: Підписувач повинен задати це поле одночасно з certificateChain.
io.k8s.api.certificates.v1beta1.PodCertificateRequestStatus/notBefore:
- de9d46e6ac3eb6ed 3A47: Час, коли сертифікат стає дійсним.
  53aa2af6a2f90bdd 958f79c369be7bcf A28A43A4: Значення має збігатися зі значенням notBefore кінцевого сертифіката з certificateChain.
  d189ebdda2cd6cb8 51ed718f6039d326 A36: Це поле задають через підресурс /status.
  00967259305697b3 d344fe45c8d398b2 A25: Після заповнення це поле незмінне.
  5771cda066ee38f9 3bc9da316e38e278 A54A4: Підписувач повинен задати це поле одночасно з certificateChain.
