# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.networking.v1.HTTPIngressPath:
- 9887554991006e67: HTTPIngressPath повʼязує шлях із бекендом.
  b9c5f4a47d01f84e: Вхідні URL, що відповідають шляху, пересилаються до бекенда.
io.k8s.api.networking.v1.HTTPIngressPath/backend:
- a2d713b87c52e5e0: backend визначає точку доступу сервісу, на яку вказує посилання і до якої пересилатиметься трафік.
io.k8s.api.networking.v1.HTTPIngressPath/path:
- 4c2c63e4b789a796: path зіставляється зі шляхом вхідного запиту.
  d507b581545812a8: Наразі він може містити символи, недозволені у звичайній частині "path" в URL згідно з RFC 3986.
  8e3dd64e0d362869: Шляхи мають починатися з '/', і їх потрібно вказувати, якщо використовується PathType зі значенням "Exact" або "Prefix".
io.k8s.api.networking.v1.HTTPIngressPath/pathType:
- 4cc87749dcaf5296: pathType визначає, як тлумачити зіставлення шляху.
  efbffe363bcaec8e: 'PathType може мати одне з таких значень:'
- b20c27892815d758: 'Exact: точно збігається зі шляхом URL.'
- 50d00c5964a6b944: 'Prefix: зіставляється за префіксом шляху URL, розділеного символом ''/''.'
  6c3ba9cde50a05e6: Зіставлення виконується окремо для кожного елемента шляху.
  b17ef570e5e9a05b: Під елементом шляху мається на увазі список міток у шляху, поділеному роздільником '/'.
  185b2c396f8dcea4: Запит відповідає шляху p, якщо кожен p є поелементним префіксом p шляху запиту.
  fcc7f0c1547fe4da: 'Зауважте: якщо останній елемент шляху є підрядком останнього елемента шляху запиту, це не збіг (наприклад, /foo/bar охоплює /foo/bar/baz, але не охоплює /foo/barbaz).'
- c006ee423c58b95e: 'ImplementationSpecific: тлумачення зіставлення Path залежить від IngressClass.'
  bbfa171ea8fe9f4a: Реалізації можуть розглядати це як окремий PathType або так само, як типи шляхів Prefix чи Exact.
- f7551e05e2da569e: Реалізації зобовʼязані підтримувати всі типи шляхів.
- 15e95912203c37c3: точно збігається зі шляхом URL з урахуванням регістру.
- 71556436b37995e4: зіставлення залежить від IngressClass.
  7baf2ef2f19c143a: Реалізації можуть розглядати це як окремий PathType або так само, як типи шляхів Prefix чи Exact.
- 7160e9740dced6f7: зіставляється за префіксом шляху URL, розділеного символом '/'.
  92e995be3ec53cdf: Зіставлення враховує регістр і виконується окремо для кожного елемента шляху.
  d12fd79c8bf88b9f: Під елементом шляху мається на увазі список міток у шляху, поділеному роздільником '/'.
  f2f18a78451d5b75: Запит відповідає шляху p, якщо кожен p є поелементним префіксом p шляху запиту.
  f466627ea37c8413: 'Зауважте: якщо останній елемент шляху є підрядком останнього елемента шляху запиту, це не збіг (наприклад, /foo/bar охоплює /foo/bar/baz, але не охоплює /foo/barbaz).'
  5176d3432078152a: Якщо в специфікації Ingress є кілька шляхів, що підходять, пріоритет має найдовший із них.
  e6b189dcf2f9065c: 'Приклади: - /foo/bar не охоплює запити до /foo/barbaz - /foo/bar охоплює запити до /foo/bar і /foo/bar/baz - /foo і /foo/ обидва охоплюють запити до /foo і /foo/.'
  32ae9b3ad4f6aa0d: Якщо в специфікації Ingress є обидва шляхи, пріоритет має найдовший шлях, що підходить (/foo/).
io.k8s.api.networking.v1.HTTPIngressRuleValue:
- c33be92236008084: HTTPIngressRuleValue — це список селекторів http, що вказують на бекенди.
  bad22ff3dde9f411: У прикладі http://<host>/<path>?<searchpart> -> backend, де частини URL відповідають RFC 3986, цей ресурс використовуватиметься для зіставлення з усім, що стоїть після останнього '/' і перед першим '?'
  a6a96d3725fc8cfe: або '#'.
io.k8s.api.networking.v1.HTTPIngressRuleValue/paths:
- 3daaa41f69161584: paths — це колекція шляхів, що зіставляють запити з бекендами.
io.k8s.api.networking.v1.IPAddress:
- 8cc9764a23d8bd71: IPAddress представляє одну IP-адресу одного сімейства IP-адрес.
  dd26b4f52d36c22a: Обʼєкт призначено для використання в API, що працюють з IP-адресами.
  7dab12af8f240988: Основний API Service використовує цей обʼєкт для виділення IP-адрес.
  1289df319b952e78: 'IP-адресу можна подати в різних форматах, тож, щоб гарантувати її унікальність, іменем обʼєкта є IP-адреса в канонічному форматі: чотири десяткові числа, розділені крапками, без початкових нулів для IPv4 і подання, визначене в RFC 5952, для IPv6.'
  3dc1e0b666ce6065: 'Допустимо: 192.168.1.5 або 2001:db8::1 або 2001:db8:aaaa:bbbb:cccc:dddd:eeee:1 Недопустимо: 10.01.2.3 або 2001:db8:0:0:0::1'
io.k8s.api.networking.v1.IPAddress/spec:
- d3c7d57c5ec7b380: spec — це бажаний стан обʼєкта IPAddress.
  2b0cc6f04af1344e: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IPAddressList:
- decab9e4103aed30: IPAddressList містить список обʼєктів IPAddress.
io.k8s.api.networking.v1.IPAddressList/items:
- ee389ebc7d1d9af9: items — це список обʼєктів IPAddress.
io.k8s.api.networking.v1.IPAddressSpec:
- cd9c8dfd6bc72962: IPAddressSpec описує атрибути IP-адреси.
io.k8s.api.networking.v1.IPAddressSpec/parentRef:
- 2445c26c3e0c8e42: ParentRef посилається на ресурс, до якого приєднано IPAddress.
  1c81a91e33985fe7: IPAddress має посилатися на батьківський обʼєкт.
io.k8s.api.networking.v1.IPBlock:
- 936690eaa4538cb4: IPBlock описує певний CIDR (наприклад, "192.168.1.0/24","2001:db8::/64"), дозволений для подів, що відповідають podSelector у NetworkPolicySpec. Запис except описує CIDR, які не мають входити до цього правила.
io.k8s.api.networking.v1.IPBlock/cidr:
- 730f43cd2a523567: 'cidr — це рядок, що представляє IPBlock. Приклади допустимих значень: "192.168.1.0/24" або "2001:db8::/64"'
io.k8s.api.networking.v1.IPBlock/except:
- 5c51d4fb30d87f37: 'except — це зріз значень CIDR, які не мають входити до IPBlock. Приклади допустимих значень: "192.168.1.0/24" або "2001:db8::/64". Значення Except буде відхилено, якщо вони виходять за межі діапазону cidr'
io.k8s.api.networking.v1.Ingress:
- 702083821fcb4c3e: Ingress — це набір правил, які дозволяють вхідним зʼєднанням досягати точок доступу, визначених бекендом.
  bfb584f94b7f40fd: Ingress можна налаштувати так, щоб він надавав сервісам доступні ззовні URL, балансував трафік, термінував SSL, забезпечував віртуальний хостинг на основі імен тощо.
io.k8s.api.networking.v1.Ingress/spec:
- 99d31264d9c7c263: spec — це бажаний стан обʼєкта Ingress.
  e90ef86415e9b74f: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.Ingress/status:
- a45d9fd0450c6671: status — це поточний стан обʼєкта Ingress.
  fbcf51faf0d31c7f: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressBackend:
- 2c4a9677df9fda63: IngressBackend описує всі точки доступу для заданих сервісу й порту.
io.k8s.api.networking.v1.IngressBackend/resource:
- 90bc8b6b6b7f7ba8: resource — це ObjectRef на інший ресурс Kubernetes у просторі імен обʼєкта Ingress.
  ea68967c3ef638a9: Якщо вказано resource, не можна вказувати service.Name і service.Port.
  b08c0b725250443c: Це налаштування і "Service" взаємовиключні.
io.k8s.api.networking.v1.IngressBackend/service:
- 6c2dc6990121d3e4: service посилається на сервіс як на бекенд.
  528278d181de07ee: Це налаштування і "Resource" взаємовиключні.
io.k8s.api.networking.v1.IngressClass:
- bf90aaed42dbf43e: IngressClass представляє клас Ingress, на який посилається специфікація Ingress.
  be86cb85cb54277f: За допомогою анотації `ingressclass.kubernetes.io/is-default-class` можна вказати, що IngressClass слід вважати типовим.
  d9b7ff18f2a45164: Коли рівно один ресурс IngressClass має цю анотацію зі значенням true, новим ресурсам Ingress, у яких не вказано клас, буде призначено цей типовий клас.
io.k8s.api.networking.v1.IngressClass/spec:
- 3bc3946aa36205d5: spec — це бажаний стан обʼєкта IngressClass.
  5365d72988b683d2: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressClassList:
- d14150371e06ca2b: IngressClassList — це колекція обʼєктів IngressClass.
io.k8s.api.networking.v1.IngressClassList/items:
- ec4025017128a41f: items — це список обʼєктів IngressClass.
io.k8s.api.networking.v1.IngressClassParametersReference:
- f21e6b036fbfadaf: IngressClassParametersReference ідентифікує обʼєкт API.
  862438fdb4938606: За його допомогою можна вказати ресурс рівня кластера або ресурс у просторі імен.
io.k8s.api.networking.v1.IngressClassParametersReference/apiGroup:
- d0e142e4c04bb93a: apiGroup — це група ресурсу, на який указує посилання.
  c18799ca8daf045d: Якщо APIGroup не вказано, зазначений Kind має належати до основної групи API.
  e505e2e151157888: Для будь-яких інших сторонніх типів поле APIGroup обовʼязкове.
io.k8s.api.networking.v1.IngressClassParametersReference/kind:
- 5d1ee27aca32028e: kind — це тип ресурсу, на який указує посилання.
io.k8s.api.networking.v1.IngressClassParametersReference/name:
- e02d8320284438cc: name — це імʼя ресурсу, на який указує посилання.
io.k8s.api.networking.v1.IngressClassParametersReference/namespace:
- d67cedbfdfc819f6: namespace — це простір імен ресурсу, на який указує посилання.
  ca9902368a7e0dd5: Це поле обовʼязкове, коли scope має значення "Namespace", і його не можна задавати, коли scope має значення "Cluster".
io.k8s.api.networking.v1.IngressClassParametersReference/scope:
- 7b3e47457d9ef8c3: scope показує, чи посилання вказує на ресурс рівня кластера, чи на ресурс у просторі імен.
  31d41a042f94aac4: Може мати значення "Cluster" (стандартно) або "Namespace".
io.k8s.api.networking.v1.IngressClassSpec:
- 6908b85e102940cb: IngressClassSpec надає відомості про клас обʼєкта Ingress.
io.k8s.api.networking.v1.IngressClassSpec/controller:
- e868cbba819ac4c8: controller указує імʼя контролера, який має обробляти цей клас.
  c56b58bbdd3bf312: Це дає змогу мати різні «різновиди», якими керує той самий контролер.
  fb69b71097b90487: Наприклад, можна мати різні параметри для того самого контролера, що їх реалізує.
  138e94dbf8584da1: Значення слід указувати як шлях завдовжки не більше ніж 250 символів із доменним префіксом, наприклад "acme.io/ingress-controller".
  fe7909bda63b590b: Це поле незмінне.
io.k8s.api.networking.v1.IngressClassSpec/parameters:
- 0df9f46e4207ccc6: parameters — це посилання на власний ресурс, що містить додаткову конфігурацію для контролера.
  6774e3b0017e25e6: Це поле необовʼязкове, якщо контролер не потребує додаткових параметрів.
io.k8s.api.networking.v1.IngressList:
- 18266ec369a71a60: IngressList — це колекція обʼєктів Ingress.
io.k8s.api.networking.v1.IngressList/items:
- 08ac989f2389874e: items — це список обʼєктів Ingress.
io.k8s.api.networking.v1.IngressLoadBalancerIngress:
- 181632de536f87f1: IngressLoadBalancerIngress представляє статус точки вхідного трафіку балансувальника навантаження.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/hostname:
- e085a97fd320bb58: hostname задається для точок вхідного трафіку балансувальника навантаження, що працюють на основі DNS.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ip:
- b9536fcd05ddcfad: ip задається для точок вхідного трафіку балансувальника навантаження, що працюють на основі IP.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ports:
- 5a8f2d1167f177b3: ports надає відомості про порти, які відкриває цей LoadBalancer.
io.k8s.api.networking.v1.IngressLoadBalancerStatus:
- 8a604c5c2d6322ac: IngressLoadBalancerStatus представляє статус балансувальника навантаження.
io.k8s.api.networking.v1.IngressLoadBalancerStatus/ingress:
- 62db29d8d2245337: ingress — це список точок вхідного трафіку балансувальника навантаження.
io.k8s.api.networking.v1.IngressPortStatus:
- f33e5ea9c512bcf4: IngressPortStatus представляє стан помилки порту сервісу
io.k8s.api.networking.v1.IngressPortStatus/error:
- 1dd75830d268778a: 'error призначено для запису проблеми з портом сервісу. Формат помилки має відповідати таким правилам:'
io.k8s.api.networking.v1.IngressPortStatus/port:
- 5caa2e6c386efd65: port — це номер порту вхідного трафіку.
io.k8s.api.networking.v1.IngressPortStatus/protocol:
- 944d13da1fe08bda: protocol — це протокол порту вхідного трафіку.
  30308fcf5999a211: 'Підтримувані значення: "TCP", "UDP", "SCTP"'
io.k8s.api.networking.v1.IngressRule:
- b01055cf8710321f: IngressRule представляє правила, що зіставляють шляхи на вказаному хості з відповідними сервісами бекенда.
  083aa837459d828b: Вхідні запити спочатку перевіряються на збіг хоста, а потім спрямовуються до бекенда, повʼязаного з відповідним IngressRuleValue.
io.k8s.api.networking.v1.IngressRule/host:
- fdb859e6b2ab33cd: host — це повне доменне імʼя мережевого хоста згідно з RFC 3986.
  c3f57b71df86821e: 'Зверніть увагу на такі відхилення від частини "host" в URI, визначеної в RFC 3986:'
- 7a377b1381606b87: IP-адреси не дозволено.
  ca3e48bda2153fa7: Наразі IngressRuleValue може застосовуватися лише до IP-адреси в Spec батьківського обʼєкта Ingress.
- 3d4128cddfd6be07: Роздільник `:` не враховується, оскільки порти не дозволено.
  e7f8311ee04e6411: Наразі порт Ingress неявно дорівнює :80 для http і :443 для https.
- 5d9ce06ff37b8bd9: І те, й інше може змінитися в майбутньому.
  79a775c7bd15adfb: Вхідні запити зіставляються з хостом раніше, ніж з IngressRuleValue.
  5992f398197b103a: Якщо хост не вказано, Ingress спрямовує весь трафік на підставі вказаного IngressRuleValue.
- 99e557cd9474ffb8: host може бути "precise" (точним), тобто доменним іменем мережевого хоста без кінцевої крапки (наприклад, "foo.bar.com"), або "wildcard" (із символом підстановки), тобто доменним іменем, перед яким стоїть одна мітка із символом підстановки (наприклад, "*.foo.com").
  45dd9443de697187: Символ підстановки '*' має стояти окремо як перша мітка DNS і охоплює лише одну мітку.
  ae1d86e221d657e3: Не можна вказати саму лише мітку із символом підстановки (наприклад, Host == "*").
  18a7fe2f3c1d604d: 'Запити зіставлятимуться з полем Host так:'
- 842df84698a639f8: Якщо host точний, запит відповідає цьому правилу, коли HTTP-заголовок хоста дорівнює Host.
- 9d1ff815a984b1df: Якщо host містить символ підстановки, запит відповідає цьому правилу, коли HTTP-заголовок хоста дорівнює суфіксу (після вилучення першої мітки) правила із символом підстановки.
io.k8s.api.networking.v1.IngressServiceBackend:
- 25ef807fee352435: IngressServiceBackend посилається на обʼєкт Service у Kubernetes як на бекенд.
io.k8s.api.networking.v1.IngressServiceBackend/name:
- 0814745b8c5bfc61: name — це сервіс, на який указує посилання.
  1b724e256f1f17fd: Сервіс має існувати в тому самому просторі імен, що й обʼєкт Ingress.
io.k8s.api.networking.v1.IngressServiceBackend/port:
- e7802be62ab21931: Порт сервісу, на який указує посилання.
  3a15a68f60bf60ae: Для IngressServiceBackend потрібно вказати імʼя або номер порту.
io.k8s.api.networking.v1.IngressSpec:
- f55c778b0af1b4ed: IngressSpec описує Ingress, який бажає мати користувач.
io.k8s.api.networking.v1.IngressSpec/defaultBackend:
- 0fb211c513867975: defaultBackend — це бекенд, який має обробляти запити, що не відповідають жодному правилу.
  9f34b70abc336ea5: Якщо Rules не вказано, потрібно вказати DefaultBackend.
  3de1c66b9ca9086e: Якщо DefaultBackend не задано, обробка запитів, що не відповідають жодному з правил, залишається на розсуд контролера Ingress.
io.k8s.api.networking.v1.IngressSpec/ingressClassName:
- 38b66b8f97082ea1: ingressClassName — це імʼя кластерного ресурсу IngressClass.
  96fe64df076e5811: Реалізації контролерів Ingress використовують це поле, щоб через транзитивний звʼязок (контролер -> IngressClass -> ресурс Ingress) дізнатися, чи слід їм обслуговувати цей ресурс Ingress.
  553cd163daaae521: Хоча анотацію `kubernetes.io/ingress.class` (просте стале імʼя) ніколи не було формально визначено, контролери Ingress широко підтримували її для створення прямої привʼязки між контролером Ingress і ресурсами Ingress.
  1dc8255d57e05367: У новостворених ресурсах Ingress слід надавати перевагу цьому полю.
  2b46bea7492a5d1a: Проте, хоча анотація офіційно застаріла, задля зворотної сумісності контролерам Ingress слід і надалі враховувати її, якщо вона є.
io.k8s.api.networking.v1.IngressSpec/rules:
- f8fcb8f9c8753c63: rules — це список правил для хостів, за якими налаштовується Ingress.
  7fde9b04b28e18d6: Якщо не вказано або жодне правило не підходить, увесь трафік надсилається до типового бекенда.
io.k8s.api.networking.v1.IngressSpec/tls:
- 668849b221f218d3: tls представляє конфігурацію TLS.
  244a5d4336c0009b: Наразі Ingress підтримує лише один порт TLS — 443.
  d051cce2ba5afac0: Якщо кілька елементів цього списку вказують різні хости, їх буде мультиплексовано на тому самому порту за іменем хоста, указаним через розширення TLS SNI, за умови, що контролер Ingress, який обслуговує цей Ingress, підтримує SNI.
io.k8s.api.networking.v1.IngressStatus:
- 34dd074cb58d0ed8: IngressStatus описує поточний стан обʼєкта Ingress.
io.k8s.api.networking.v1.IngressStatus/loadBalancer:
- 78b59f59ef983b4e: loadBalancer містить поточний статус балансувальника навантаження.
io.k8s.api.networking.v1.IngressTLS:
- b118fc91328ee76d: IngressTLS описує захист транспортного рівня, повʼязаний з обʼєктом Ingress.
io.k8s.api.networking.v1.IngressTLS/hosts:
- 56bb90b97430674d: hosts — це список хостів, внесених до сертифіката TLS.
  6a052066bfa2abd7: Значення в цьому списку мають збігатися з іменем (іменами), що використовуються в tlsSecret.
  81c4a7e4b2aa3c9d: Якщо не вказано, стандартно використовується налаштування хоста із символом підстановки для контролера балансувальника навантаження, який обслуговує цей Ingress.
io.k8s.api.networking.v1.IngressTLS/secretName:
- d7bb96594377157e: secretName — це імʼя секрету, що використовується для термінації трафіку TLS на порту 443.
  2cf10d7f7a2806f7: Поле залишено необовʼязковим, щоб уможливити маршрутизацію TLS лише за іменем хоста SNI.
  2e59ed22088aca85: Якщо хост SNI у слухачі конфліктує з полем заголовка "Host", яке використовує IngressRule, для термінації використовується хост SNI, а для маршрутизації — значення заголовка "Host".
io.k8s.api.networking.v1.NetworkPolicy:
- c6e941cbff22d74d: NetworkPolicy описує, який мережевий трафік дозволено для набору подів
io.k8s.api.networking.v1.NetworkPolicy/spec:
- 95e974e6436b30d9: spec представляє специфікацію бажаної поведінки цього обʼєкта NetworkPolicy.
io.k8s.api.networking.v1.NetworkPolicyEgressRule:
- 1b012bb5f3e8691e: NetworkPolicyEgressRule описує певний набір трафіку, якому дозволено виходити з подів, що відповідають podSelector у NetworkPolicySpec.
  737f33f902fa75af: Трафік має відповідати і ports, і to.
  b72eab22dc2b99d1: У версії 1.8 це тип рівня бета
io.k8s.api.networking.v1.NetworkPolicyEgressRule/ports:
- 947bde09b5343645: ports — це список портів призначення для вихідного трафіку.
  9db12c7466524dfd: Елементи цього списку поєднуються логічним АБО.
  f5fabf232ba37e94: Якщо це поле порожнє або відсутнє, це правило охоплює всі порти (трафік не обмежується за портом).
  5afd5ccc047cfdf4: Якщо це поле наявне й містить принаймні один елемент, це правило дозволяє трафік, лише якщо він відповідає принаймні одному порту зі списку.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/to:
- a780230484ab870e: to — це список місць призначення для вихідного трафіку подів, вибраних для цього правила.
  fd6d7d061002b0f5: Елементи цього списку поєднуються логічною операцією АБО.
  2e27a39e93fe39f4: Якщо це поле порожнє або відсутнє, це правило охоплює всі місця призначення (трафік не обмежується за місцем призначення).
  58d34b4db73195f9: Якщо це поле наявне й містить принаймні один елемент, це правило дозволяє трафік, лише якщо він відповідає принаймні одному елементу списку to.
io.k8s.api.networking.v1.NetworkPolicyIngressRule:
- 76b634d13152740f: NetworkPolicyIngressRule описує певний набір трафіку, якому дозволено надходити до подів, що відповідають podSelector у NetworkPolicySpec.
  fcdd54e7abc2906e: Трафік має відповідати і ports, і from.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/from:
- 7173d4f78d06b72d: from — це список джерел, яким слід надати доступ до подів, вибраних для цього правила.
  6891ba744db1aaa8: Елементи цього списку поєднуються логічною операцією АБО.
  87d8f2caa52c7f04: Якщо це поле порожнє або відсутнє, це правило охоплює всі джерела (трафік не обмежується за джерелом).
  9a087879a48c9198: Якщо це поле наявне й містить принаймні один елемент, це правило дозволяє трафік, лише якщо він відповідає принаймні одному елементу списку from.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/ports:
- 2ae9308d37474828: ports — це список портів, які слід зробити доступними на подах, вибраних для цього правила.
  7f7afeb6a90a3a1e: Елементи цього списку поєднуються логічним АБО.
  ac533d951e3edd8a: Якщо це поле порожнє або відсутнє, це правило охоплює всі порти (трафік не обмежується за портом).
  5254b955b17128bf: Якщо це поле наявне й містить принаймні один елемент, це правило дозволяє трафік, лише якщо він відповідає принаймні одному порту зі списку.
io.k8s.api.networking.v1.NetworkPolicyPeer:
- 290550c9a94f5290: NetworkPolicyPeer описує іншу сторону, трафік до якої або від якої дозволяється.
  63d5b32eb410d0f7: Дозволено лише певні поєднання полів
io.k8s.api.networking.v1.NetworkPolicyPeer/ipBlock:
- 4b7b12ed78c82e19: ipBlock визначає політику для певного IPBlock.
  9c4e6e92648555ec: Якщо це поле задано, жодне з інших полів задавати не можна.
io.k8s.api.networking.v1.NetworkPolicyPeer/namespaceSelector:
- ff2ba30dcf3ad408: namespaceSelector вибирає простори імен за мітками рівня кластера.
  91540f6b1dbfb56b: Це поле дотримується стандартної семантики селекторів міток; якщо воно наявне, але порожнє, то вибирає всі простори імен.
- b94051ca23ac56ac: Якщо задано також podSelector, то NetworkPolicyPeer як ціле вибирає поди, що відповідають podSelector, у просторах імен, вибраних за namespaceSelector.
  974612ad3013906a: Інакше він вибирає всі поди в просторах імен, вибраних за namespaceSelector.
io.k8s.api.networking.v1.NetworkPolicyPeer/podSelector:
- 7bdb16198cbcc4dc: podSelector — це селектор міток, який вибирає поди.
  c4426ac8d8e7c9b5: Це поле дотримується стандартної семантики селекторів міток; якщо воно наявне, але порожнє, то вибирає всі поди.
- 8bc370960afb6429: Якщо задано також namespaceSelector, то NetworkPolicyPeer як ціле вибирає поди, що відповідають podSelector, у просторах імен, вибраних за NamespaceSelector.
  37ee70dfb55ec08f: Інакше він вибирає поди, що відповідають podSelector, у просторі імен самої політики.
io.k8s.api.networking.v1.NetworkPolicyPort:
- e1a85f1efccca279: NetworkPolicyPort описує порт, на якому дозволяється трафік
io.k8s.api.networking.v1.NetworkPolicyPort/endPort:
- 045dbb3b3ec81b9f: endPort, якщо його задано, указує, що політика має дозволяти діапазон портів від port до endPort включно.
  49e1b70aa1df0410: Це поле не можна визначити, якщо поле port не визначено або якщо поле port визначено як іменований (рядковий) порт.
  8e40b2ad29646188: Значення endPort має бути не меншим за port.
io.k8s.api.networking.v1.NetworkPolicyPort/port:
- f1ba09ce1beb60ba: port представляє порт для заданого протоколу.
  0e6c8c8e53a74741: Це може бути числовий або іменований порт пода.
  91d4a5cd7d4eb50d: Якщо це поле не вказано, охоплюються всі імена й номери портів.
  ebd3180b4cf5b235: Якщо його вказано, охоплюватиметься лише трафік із зазначеним протоколом І портом.
io.k8s.api.networking.v1.NetworkPolicyPort/protocol:
- 0b0a01c016dbac71: protocol представляє протокол (TCP, UDP або SCTP), якому має відповідати трафік.
  4752eee72a6894bc: Якщо не вказано, стандартне значення цього поля — TCP.
io.k8s.api.networking.v1.NetworkPolicySpec:
- 58cafb22b525208c: NetworkPolicySpec надає специфікацію обʼєкта NetworkPolicy
io.k8s.api.networking.v1.NetworkPolicySpec/egress:
- 4acb67dd0ae04250: egress — це список правил вихідного трафіку, що застосовуються до вибраних подів.
  18ee76541d381bd9: Вихідний трафік дозволено, якщо жоден обʼєкт NetworkPolicy не вибирає под (а в усьому іншому політика кластера дозволяє цей трафік) АБО якщо трафік відповідає принаймні одному правилу вихідного трафіку серед усіх обʼєктів NetworkPolicy, чий podSelector охоплює цей под.
  38cfee8140ec19e1: Якщо це поле порожнє, цей обʼєкт NetworkPolicy обмежує весь вихідний трафік (і слугує лише для того, щоб вибрані ним поди були стандартно ізольованими).
  579f975c0bb4a694: У версії 1.8 це поле рівня бета
io.k8s.api.networking.v1.NetworkPolicySpec/ingress:
- f82fd805ca495348: ingress — це список правил вхідного трафіку, що застосовуються до вибраних подів.
  618e8a14d2ca1711: Трафік до пода дозволено, якщо жоден обʼєкт NetworkPolicy не вибирає под (а в усьому іншому політика кластера дозволяє цей трафік), АБО якщо джерелом трафіку є локальний вузол пода, АБО якщо трафік відповідає принаймні одному правилу вхідного трафіку серед усіх обʼєктів NetworkPolicy, чий podSelector охоплює цей под.
  749996892d59a37a: Якщо це поле порожнє, цей обʼєкт NetworkPolicy не дозволяє жодного трафіку (і слугує лише для того, щоб вибрані ним поди були стандартно ізольованими)
io.k8s.api.networking.v1.NetworkPolicySpec/podSelector:
- b1821d3013fe0178: podSelector вибирає поди, до яких застосовується цей обʼєкт NetworkPolicy.
  d7b1f4c289e31da6: Масив правил застосовується до всіх подів, вибраних цим полем.
  7d2bcff939ef1c83: Порожній селектор охоплює всі поди в просторі імен політики.
  2df8a0754c80c711: Кілька мережевих політик можуть вибирати той самий набір подів.
  758bc904db9c2657: У такому разі правила вхідного трафіку кожної з них поєднуються, доповнюючи одне одного.
  dd650a74b2f6cb40: Це поле необовʼязкове.
  69cd4e90976d61de: Якщо його не вказано, стандартно використовується порожній селектор.
io.k8s.api.networking.v1.NetworkPolicySpec/policyTypes:
- 6d9b09329a3bf4fd: policyTypes — це список типів правил, яких стосується NetworkPolicy.
  6555b6c499ee2c87: 'Допустимі варіанти: ["Ingress"], ["Egress"] або ["Ingress", "Egress"].'
  48134de41e810bad: Якщо це поле не вказано, стандартне значення визначається за наявністю правил вхідного або вихідного трафіку; вважається, що політики з розділом egress впливають на вихідний трафік, а всі політики (незалежно від того, чи містять вони розділ ingress) впливають на вхідний трафік.
  31c117db506e5344: Щоб написати політику лише для вихідного трафіку, потрібно явно вказати policyTypes [ "Egress" ].
  e7ca43b8ca034943: Так само, щоб написати політику, яка не дозволяє жодного вихідного трафіку, потрібно вказати значення policyTypes, що містить "Egress" (оскільки така політика не матиме розділу egress, і інакше стандартним значенням було б лише [ "Ingress" ]).
  a4947c93d0fa85fc: У версії 1.8 це поле рівня бета
io.k8s.api.networking.v1.ParentReference:
- a22e26c7e1b7247e: ParentReference описує посилання на батьківський обʼєкт.
io.k8s.api.networking.v1.ParentReference/group:
- 8979596c33a53630: Group — це група обʼєкта, на який указує посилання.
io.k8s.api.networking.v1.ParentReference/name:
- ba4069d08c72449b: Name — це імʼя обʼєкта, на який указує посилання.
io.k8s.api.networking.v1.ParentReference/namespace:
- a7722b70ee9de532: Namespace — це простір імен обʼєкта, на який указує посилання.
io.k8s.api.networking.v1.ParentReference/resource:
- 301a4833abc77e26: Resource — це ресурс обʼєкта, на який указує посилання.
io.k8s.api.networking.v1.ServiceBackendPort:
- fb304f514805dd68: ServiceBackendPort — це порт сервісу, на який указує посилання.
io.k8s.api.networking.v1.ServiceBackendPort/name:
- 0df681b160d5b0f2: name — це імʼя порту в обʼєкті Service.
  5e3ab0e7c4f2af2e: Це налаштування і "Number" взаємовиключні.
io.k8s.api.networking.v1.ServiceBackendPort/number:
- f5f04128c7f0ab93: number — це номер порту (наприклад, 80) в обʼєкті Service.
  9d81ec0b1ab2a43c: Це налаштування і "Name" взаємовиключні.
io.k8s.api.networking.v1.ServiceCIDR:
- 3705afe383215126: ServiceCIDR визначає діапазон IP-адрес у форматі CIDR (наприклад, 192.168.0.0/24 або 2001:db2::/64).
  86c484d4d524607e: Цей діапазон використовується для виділення адрес ClusterIP обʼєктам Service.
io.k8s.api.networking.v1.ServiceCIDR/spec:
- ed7f34c38f91b331: spec — це бажаний стан обʼєкта ServiceCIDR.
  707667ef2b45b750: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDR/status:
- a2b12a834a639e69: status представляє поточний стан обʼєкта ServiceCIDR.
  b45b111de7bb60d5: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDRList:
- e8d4de5c16e8065d: ServiceCIDRList містить список обʼєктів ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRList/items:
- a9ebf13ee6641163: items — це список обʼєктів ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRSpec:
- ec59ba03bd665a5e: ServiceCIDRSpec визначає CIDR, які користувач хоче використовувати для виділення адрес ClusterIP обʼєктам Service.
io.k8s.api.networking.v1.ServiceCIDRSpec/cidrs:
- 038f4fd51eb0b408: CIDRs визначає блоки IP-адрес у нотації CIDR (наприклад, "192.168.0.0/24" або "2001:db8::/64"), з яких призначаються кластерні IP-адреси сервісів.
  55e777301cac5dce: Дозволено щонайбільше два CIDR, по одному для кожного сімейства IP-адрес.
  242dd9047fb56d7f: Це поле незмінне.
io.k8s.api.networking.v1.ServiceCIDRStatus:
- ba31944240e1c089: ServiceCIDRStatus описує поточний стан обʼєкта ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRStatus/conditions:
- 9df0be2d76b87c82: conditions містить масив обʼєктів metav1.Condition, що описують стан обʼєкта ServiceCIDR.
  5e48bbbb8bc4abe4: Поточний стан сервісу
