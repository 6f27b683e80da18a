# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.networking.v1.HTTPIngressPath:
- ae557560d407b080 AAAAA6A30: Повʼязує шлях із бекендом.
  ac761e90f3efc655 5ff5cf99ebe42668 A50: Вхідні запити, URL яких відповідає шляху, пересилаються до бекенда.
io.k8s.api.networking.v1.HTTPIngressPath/backend:
- a2d713b87c52e5e0 76: Точка доступу вказаного сервісу, до якої пересилатиметься трафік.
io.k8s.api.networking.v1.HTTPIngressPath/path:
- 4c2c63e4b789a796 46: Шлях, який зіставляється зі шляхом вхідного запиту.
  8e8ce92e80741514 ff128f8efa0c5933 A70AAA11AAA: Наразі він може містити символи, яких RFC 3986 не допускає у звичайній частині "path" в URL.
  3c5e80f215c1fb96 a2382ec7fb0d76a0 A43A3A12A6A5: Шлях має починатися з '/'; він обовʼязковий, якщо PathType має значення "Exact" або "Prefix".
io.k8s.api.networking.v1.HTTPIngressPath/pathType:
- 86c8ac994497cde2 4A47: Визначає, як зіставляти шлях.
  d72f3b237c0ee9c0 d9cc38b240d3fa4e A3A31: 'PathType може мати одне з таких значень:'
- 8dfa52f236fbd66d A4A9AAA11: 'Exact: точний збіг зі шляхом URL.'
- 017a00eb376ad60e A5A14AAA17: 'Prefix: зіставлення за префіксом шляху URL, розділеного символом ''/''.'
  4935dfa2c2dbe930 7120be346d815172 A41: Зіставлення виконується окремо для кожного елемента шляху.
  6ea0751b1002a81d 345eaeb20805d7b1 A62: Елементи шляху — це список міток у шляху, відокремлених роздільником '/'.
  b5cb0cfb28c3e8ce 32f14d6e1e88cf52 A71: Запит відповідає шляху p, якщо p є поелементним префіксом шляху запиту.
  3f90285a51ca03fe 4066da3f311f8d42 A134: 'Зауважте: якщо останній елемент шляху є підрядком останнього елемента шляху запиту, це не збіг (наприклад, /foo/bar охоплює /foo/bar/baz, але не охоплює /foo/barbaz).'
- 0d915230966b2e98 A13A7A18A20A6A4: 'ImplementationSpecific: спосіб зіставлення Path залежить від IngressClass.'
  b005628d7629791b cae6673bff81e1b4 A37A3A25A7A13: Реалізації можуть розглядати цей тип як окремий PathType або обробляти його так само, як типи шляхів Prefix чи Exact.
- 68b7c9ecb72fba45 A46: Реалізації зобовʼязані підтримувати всі типи шляхів.
- ce55eafd21218c49 10AAA33: вимагає точного збігу зі шляхом URL з урахуванням регістру.
- 9c9b6ef853318c10 17A6A4: означає, що зіставлення залежить від IngressClass.
  b43f66a7d06fd84e cae6673bff81e1b4 A37A3A25A7A13: Реалізації можуть розглядати цей тип як окремий PathType або обробляти його так само, як типи шляхів Prefix чи Exact.
- 008b8b447ae0a496 15AAA17: означає зіставлення за префіксом шляху URL, розділеного символом '/'.
  d44025bdc52d2a5e 12acf78629353ade A57: Зіставлення враховує регістр і виконується окремо для кожного елемента шляху.
  3b481fdd644b976c 7f0a059af0e5cb94 A62: Елементи шляху — це список міток у шляху, відокремлених роздільником '/'.
  621b8aa0aea3ec5a 32f14d6e1e88cf52 A71: Запит відповідає шляху p, якщо p є поелементним префіксом шляху запиту.
  18ad8859f117587b 4066da3f311f8d42 A134: 'Зауважте: якщо останній елемент шляху є підрядком останнього елемента шляху запиту, це не збіг (наприклад, /foo/bar охоплює /foo/bar/baz, але не охоплює /foo/barbaz).'
  5efb2a272315e433 9a0d9441f85fe239 A31A47: Якщо в специфікації Ingress є кілька відповідних шляхів, пріоритет має найдовший із них.
  a87fef897147d393 700e46f2ebc62a3b A121: 'Приклади: - /foo/bar не охоплює запити до /foo/barbaz - /foo/bar охоплює запити до /foo/bar і /foo/bar/baz - і /foo, і /foo/ охоплюють запити до /foo і /foo/.'
  6a718efbfd54f1f9 a5e7c5486c5365ac A24A50: Якщо в специфікації Ingress є обидва шляхи, пріоритет має найдовший відповідний шлях (/foo/).
io.k8s.api.networking.v1.HTTPIngressRuleValue:
- bbaf6a4add3e8625 AAAAA6A3A44: Список селекторів http, що вказують на бекенди.
  2714496e7357419a 7dd7461c2adfb67b A75AAA75: У прикладі http://<host>/<path>?<searchpart> -> backend, де частини URL відповідають RFC 3986, цей ресурс зіставлятиметься з усім, що стоїть після останнього '/' і перед першим '?'
  6c3ba9c68b94f43a 079cc56260fdb949 2: або '#'.
io.k8s.api.networking.v1.HTTPIngressRuleValue/paths:
- 3daaa41f69161584 50: Колекція шляхів, за якими запити зіставляються з бекендами.
io.k8s.api.networking.v1.IPAddress:
- c223f788a29b612c AAA23AA9AAA5A28AAA14AA9A19A10AAA15AA9A1AA70AA23AA82AA30AAA3AA1A32A10: 'Одна IP-адреса з одного сімейства IP-адрес. Обʼєкт призначено для API, що працюють з IP-адресами. Основний API Service використовує цей обʼєкт для виділення IP-адрес. IP-адресу можна подати в різних форматах, тож задля її унікальності імʼям обʼєкта слугує IP-адреса в канонічному форматі: для IPv4 — чотири десяткові числа без початкових нулів, розділені крапками, для IPv6 — подання згідно з RFC 5952. Допустимо: 192.168.1.5, 2001:db8::1 або 2001:db8:aaaa:bbbb:cccc:dddd:eeee:1. Недопустимо: 10.01.2.3 або 2001:db8:0:0:0::1'
io.k8s.api.networking.v1.IPAddress/spec:
- 9ffdd6350e965678 26AAA6: Бажаний стан обʼєкта IPAddress.
  a7035c3c44d32842 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IPAddressList:
- a3a6611e04134efb AAA6A18AAA6: Список обʼєктів IPAddress.
io.k8s.api.networking.v1.IPAddressList/items:
- 8b195ff84514ac2f 16AAA8: Список обʼєктів IPAddress.
io.k8s.api.networking.v1.IPAddressSpec:
- c49c0a575f73cb99 AAA6A28AAA6: Атрибути IP-адреси.
io.k8s.api.networking.v1.IPAddressSpec/parentRef:
- 6d7cf8502b2a98a3 A5A29AAA18: Посилання на ресурс, до якого приєднано IPAddress.
  6aa78a06f5a20ff8 39f294a7aab45752 A1AAA32: IPAddress має посилатися на батьківський обʼєкт.
io.k8s.api.networking.v1.IPBlock:
- 5909ce4993d5aca3 AAA24AAAAA35A6A5A7A7A22AAAA38: Певний CIDR (наприклад, "192.168.1.0/24", "2001:db8::/64"), дозволений для подів, що відповідають podSelector у NetworkPolicySpec. У полі except вказують CIDR, на які це правило не має поширюватися.
io.k8s.api.networking.v1.IPBlock/cidr:
- 1d11af75118a863b 28AAA4A19: 'Рядок, що задає IPBlock. Приклади допустимих значень: "192.168.1.0/24" або "2001:db8::/64"'
io.k8s.api.networking.v1.IPBlock/except:
- 30ef06f62c012a39 16AAAA32AAA4A19A53: 'Список значень CIDR, які не мають входити до IPBlock. Приклади допустимих значень: "192.168.1.0/24" або "2001:db8::/64". Значення Except буде відхилено, якщо вони виходять за межі діапазону cidr.'
io.k8s.api.networking.v1.Ingress:
- bff469b96cac1a9d A89: Набір правил, що дають змогу вхідним зʼєднанням досягати точок доступу, які визначає бекенд.
  8bdf07a19b5203be 5d5f3a1425fbb13d A1A85AAA31: Ingress можна налаштувати так, щоб він надавав сервісам доступні ззовні URL, балансував трафік, термінував SSL, забезпечував віртуальний хостинг на основі імен тощо.
io.k8s.api.networking.v1.Ingress/spec:
- 16193a5efab16aee 26A6: Бажаний стан обʼєкта Ingress.
  faad4e514e4161c8 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.Ingress/status:
- 7cbecd986fc10788 28A6: Поточний стан обʼєкта Ingress.
  2898cef19b9c5b3f 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressBackend:
- 86cec66cce1b27ef A6A50: Описує всі точки доступу для заданого сервісу й порту.
io.k8s.api.networking.v1.IngressBackend/resource:
- 2e890c899cd385cf 12A5A11A36A12: Посилання (ObjectRef) на інший ресурс Kubernetes у просторі імен обʼєкта Ingress.
  fae510bc1b6d77fe 7e1b594e52668eeb A28A13A21: Якщо вказано resource, не можна вказувати service.Name і service.Port.
  505938b0e1f43353 b59de6a3f902e20e A34A6: Це поле і "Service" взаємовиключні.
io.k8s.api.networking.v1.IngressBackend/service:
- 6c2dc6990121d3e4 35: Посилання на сервіс, який слугує бекендом.
  ef99430bbf6c349b dd20cb00feef5ded A34A7: Це поле і "Resource" взаємовиключні.
io.k8s.api.networking.v1.IngressClass:
- 70831d2d7420717c A6A27A21A6A3: Клас Ingress, на який посилаються у специфікації обʼєкта Ingress.
  79fa1c4e764e7121 9d9d76dc211657f2 A75A6A29: За допомогою анотації `ingressclass.kubernetes.io/is-default-class` можна вказати, що IngressClass слід вважати стандартним.
  cf47c1d6e8b9c32b cd040152258dc339 A10A6A41A67: Якщо рівно один ресурс IngressClass має цю анотацію зі значенням true, новим ресурсам Ingress, у яких не вказано клас, буде призначено цей стандартний клас.
io.k8s.api.networking.v1.IngressClass/spec:
- bfff32d1a37026d3 26A6A4: Бажаний стан обʼєкта IngressClass.
  bdd0b62a68173986 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.IngressClassList:
- 6702f3c18588dbb0 A6A4A18A6A6: Колекція обʼєктів IngressClass.
io.k8s.api.networking.v1.IngressClassList/items:
- f40953bf38e96ecc 16A6A6: Список обʼєктів IngressClass.
io.k8s.api.networking.v1.IngressClassParametersReference:
- 7e9101aa39407c16 A6A4A9A20AAA6: Ідентифікує обʼєкт API.
  7b6f79f36441233f 2c606595db48c309 A54: Так можна вказати ресурс рівня кластера або простору імен.
io.k8s.api.networking.v1.IngressClassParametersReference/namespace:
- d67cedbfdfc819f6 51: Простір імен ресурсу, на який вказує посилання.
  3e24b009fc7b6b6f bb1dbcf3594f51fe A34A38A6: Це поле обовʼязкове, коли scope має значення "Namespace", і його не можна задавати, коли scope має значення "Cluster".
io.k8s.api.networking.v1.IngressClassParametersReference/scope:
- 7b3e47457d9ef8c3 62: 'Визначає, на ресурс якого рівня вказує посилання: кластера чи простору імен.'
  a486f7187f0cc5b0 10fdce543210a935 A13A15A8: Може мати значення "Cluster" (стандартно) або "Namespace".
io.k8s.api.networking.v1.IngressClassSpec:
- 28c3a5d2dd6cf7ed A6A4A39A6: Відомості про клас обʼєкта Ingress.
io.k8s.api.networking.v1.IngressClassSpec/controller:
- e868cbba819ac4c8 65: Імʼя контролера, який має обробляти цей клас.
  f0b9de9b2d4f0c6b 577ac4785d29bcf6 A64: Завдяки цьому один контролер може керувати кількома «різновидами».
  582606a16063a29e 87686cdf481d6799 A70: Наприклад, для однієї реалізації контролера можна задати різні параметри.
  6d8a414d7c276caf 4c727e702aaa152a A94: Значення слід вказувати як шлях із доменним префіксом, не довший за 250 символів, наприклад "acme.io/ingress-controller".
  cf70d4d3f26dd5e9 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.networking.v1.IngressClassSpec/parameters:
- 0df9f46e4207ccc6 83: Посилання на власний ресурс, що містить додаткову конфігурацію для контролера.
  5e7eede6a19edf60 6d9a596f1f2f17c6 A57: Це поле необовʼязкове, якщо контролер не потребує додаткових параметрів.
io.k8s.api.networking.v1.IngressList:
- 18a8a5ec9edf7ee9 A6A18A6: Колекція обʼєктів Ingress.
io.k8s.api.networking.v1.IngressList/items:
- 30dd930ba92c90b4 16A6: Список обʼєктів Ingress.
io.k8s.api.networking.v1.IngressLoadBalancerIngress:
- a41fea7a89a8c07e A6A3A7A52: Статус точки вхідного трафіку балансувальника навантаження.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/hostname:
- 428abd69ae0d231a 48AAA5: Задається, якщо точку вхідного трафіку балансувальника навантаження визначено через DNS.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ip:
- a6c0b8e6c16e07f0 42AA5: Задається, якщо точку вхідного трафіку балансувальника навантаження визначено через IP-адресу.
io.k8s.api.networking.v1.IngressLoadBalancerIngress/ports:
- 90f26c9e768901be 50A3A7: Відомості про порти, які відкриває цей LoadBalancer.
io.k8s.api.networking.v1.IngressLoadBalancerStatus:
- 414fa27272228bb5 A6A3A7A39: Статус балансувальника навантаження.
io.k8s.api.networking.v1.IngressLoadBalancerStatus/ingress:
- 62db29d8d2245337 55: Список точок вхідного трафіку балансувальника навантаження.
io.k8s.api.networking.v1.IngressPortStatus:
- 4216f366c4158441 A6A3A46: Описує помилку, повʼязану з портом сервісу.
io.k8s.api.networking.v1.IngressPortStatus/port:
- 5caa2e6c386efd65 35: Номер порту вхідного трафіку.
io.k8s.api.networking.v1.IngressPortStatus/protocol:
- 944d13da1fe08bda 37: Протокол порту вхідного трафіку.
  d695dc4c42bfcfc1 6378751ea98e5815 A20AAAAAAAAAA: 'Підтримувані значення: "TCP", "UDP", "SCTP"'
io.k8s.api.networking.v1.IngressRule:
- f7b6cd8089d8e6bb A6A82: Правила, що зіставляють шляхи на вказаному хості з відповідними бекенд-сервісами.
  38b68f0e416ff652 567be246a080e463 A92A6A3A4: Вхідні запити спочатку перевіряються на збіг хоста, а потім спрямовуються до бекенда, повʼязаного з відповідним IngressRuleValue.
io.k8s.api.networking.v1.IngressRule/host:
- b8536bae52f13abc 58AAA: Повне доменне імʼя мережевого хоста згідно з RFC 3986.
  ca7bf069805b9d11 52c881705d0fb36b A45AAA11AAA: 'Зверніть увагу на такі відмінності від того, як RFC 3986 визначає частину "host" в URI:'
- 2fdf859b43a25d5e AA14: IP-адреси не дозволено.
  5c48ce543ef4398c 5ec5949318e7d831 A10A6A3A21AA5A14A6: Наразі IngressRuleValue може застосовуватися лише до IP-адреси в Spec батьківського обʼєкта Ingress.
- 2233564583b6dcb6 A50: Роздільник `:` не враховується, оскільки порти не дозволено.
  2382d6628d162180 b322b405a7ae7bab A19A36: Наразі Ingress неявно використовує порт :80 для http і :443 для https.
- 15e78f0d5bfda52b A28: І те, й інше може змінитися в майбутньому.
  905590f0ee49abe1 358bc5929619f56e A48A6A3A4: Вхідні запити зіставляються спочатку з хостом, а потім з IngressRuleValue.
  458d9890bb0d8a6e e17a939678acd19d A24A41A6A3A4: Якщо хост не вказано, Ingress спрямовує весь трафік на підставі вказаного IngressRuleValue.
- 99e557cd9474ffb8 151: Значення host може бути "precise" (точним), тобто доменним імʼям мережевого хоста без кінцевої крапки (наприклад, "foo.bar.com"), або "wildcard" (із символом підстановки), тобто доменним імʼям, перед яким стоїть одна мітка із символом підстановки (наприклад, "*.foo.com").
  5ce93b0c2df47fb1 05fb3c9c54b506e0 A47AAA31: Символ підстановки '*' має бути єдиним символом першої мітки DNS; він відповідає лише одній мітці.
  8fe0c6053c2cc9fa 3d1fb2264711d8a5 A36A3: Не можна вказати саму лише мітку із символом підстановки (наприклад, Host == "*").
  d75e665159e2aaf5 64e3b889769262f3 A30A25: 'Запити зіставлятимуться з полем Host так:'
- 27c314d2be7252bb A67A3: Якщо host точний, запит відповідає цьому правилу, коли HTTP-заголовок хоста збігається з Host.
- 3e1d97b57fd0abbd A122: Якщо host містить символ підстановки, запит відповідає цьому правилу, коли HTTP-заголовок хоста збігається із суфіксом цього правила (без першої мітки).
io.k8s.api.networking.v1.IngressRule/http:
- 5eaf6fa154711450 7AAAAA6A3A37: Значення IngressRuleValue для HTTP, що містить список селекторів http.
io.k8s.api.networking.v1.IngressServiceBackend:
- 849e620e74b23ec3 A6A6A17A9A9A6: Посилання на обʼєкт Service у Kubernetes, який слугує бекендом.
io.k8s.api.networking.v1.IngressServiceBackend/name:
- 0814745b8c5bfc61 26: Сервіс, на який вказує посилання.
  1b33328cd1400ed3 d3c73ce3e345d1f4 A41A12: Сервіс має існувати в тому самому просторі імен, що й обʼєкт Ingress.
io.k8s.api.networking.v1.IngressServiceBackend/port:
- e7802be62ab21931 26: Порт сервісу, на який вказує посилання.
  a85304e7cd4be264 e690f8ffd38a977a A34A6A6A6: Для IngressServiceBackend потрібно вказати імʼя або номер порту.
io.k8s.api.networking.v1.IngressSpec:
- eaaef863a191289f A6A15A26: Описує обʼєкт Ingress, потрібний користувачеві.
io.k8s.api.networking.v1.IngressSpec/defaultBackend:
- 7957ea2cac98557a 7A62: Бекенд, який має обробляти запити, що не відповідають жодному правилу.
  b46def75fd036f18 70fefa4fd5b35930 A1A19A6A21: Якщо Rules не вказано, потрібно вказати DefaultBackend.
  7c4db355e5b4918b f720dd6badf3cb64 A1A6A75A16: Якщо DefaultBackend не задано, обробка запитів, що не відповідають жодному з правил, залишається на розсуд контролера Ingress.
io.k8s.api.networking.v1.IngressSpec/ingressClassName:
- c1ba36294d5d2980 7A4A16A6A19: Імʼя кластерного ресурсу IngressClass.
  b93c91bef3d95e1d e26e65707004eb10 A79A47A6A4A14: Реалізації контролерів Ingress використовують це поле, щоб через транзитивний звʼязок (контролер -> IngressClass -> ресурс Ingress) дізнатися, чи мають вони обслуговувати цей ресурс Ingress.
  0dbaa15fcb3b36a3 05fc40a486da6e01 A107A46A19A15: Хоча анотація `kubernetes.io/ingress.class` (просте стале імʼя) ніколи не мала формального визначення, контролери Ingress широко підтримували її як спосіб напряму привʼязати ресурси Ingress до контролера.
  63c281dc95d2329b 0d15e76e8a3d43fb A11A40: У новостворених ресурсах Ingress слід надавати перевагу цьому полю.
  511c2f45eb50e346 22612193bad4e761 A140: Проте, хоча анотація офіційно застаріла, задля зворотної сумісності контролери Ingress мають і надалі враховувати її, якщо вона є.
io.k8s.api.networking.v1.IngressSpec/rules:
- 3f9a530ac487df74 41A6: Список правил для хостів, за якими налаштовується Ingress.
  348bc5ce1d1fc028 a28c7caca778b6ed A62: Якщо не вказано або немає відповідного правила, увесь трафік надсилається до стандартного бекенда.
io.k8s.api.networking.v1.IngressSpec/tls:
- 8cf9ae0e65ef4f37 16AAA13: Конфігурація TLS.
  436b22242fc49f37 2d2482f296f5189d A11A25AAA4: Наразі Ingress підтримує лише один порт TLS — 443.
  b6279d5a53fdd4ff 3f2ab12da30827bb A122AAAAAA59AAA: Якщо в кількох елементах цього списку вказано різні хости, їх буде мультиплексовано на одному порту за імʼям хоста з розширення TLS SNI — за умови, що контролер, який обслуговує цей Ingress, підтримує SNI.
io.k8s.api.networking.v1.IngressStatus:
- c62be803513f172e A6A33A6: Поточний стан обʼєкта Ingress.
io.k8s.api.networking.v1.IngressStatus/loadBalancer:
- 86ecd3ddf769f123 4A48: Поточний статус балансувальника навантаження.
io.k8s.api.networking.v1.IngressTLS:
- d200fd6ee4aa9a6c A6AAA57: Параметри захисту транспортного рівня (TLS) для обʼєкта Ingress.
io.k8s.api.networking.v1.IngressTLS/hosts:
- 3944c4bb4dbe5cfd 32AAA11: Список хостів, внесених до сертифіката TLS.
  5c62e93cec07d80d 9d8c177e10fc0039 A47A5: Значення в цьому списку мають збігатися з іменами, вказаними в tlsSecret.
  e4913e6c2e39d77f 5a119e37c54b52a9 A73A23: Якщо не вказано, стандартно використовується хост із символом підстановки, заданий у контролері балансувальника навантаження, який обслуговує цей Ingress.
io.k8s.api.networking.v1.IngressTLS/secretName:
- 4518bd8ff81b0293 6A38AAA13: Імʼя обʼєкта Secret, що використовується для термінації трафіку TLS на порту 443.
  dbf1d24f4888c12d 1aed5dc95e4ffecc A25AAA14AAA13: Поле залишено необовʼязковим, щоб уможливити маршрутизацію TLS лише за імʼям хоста SNI.
  321f3777c8a22b63 f5e1bd116fc12046 A4AAA31A22A6A6AAA37A25: Якщо хост SNI у слухачі (listener) суперечить полю заголовка "Host" з IngressRule, для термінації використовується хост SNI, а для маршрутизації — значення заголовка "Host".
io.k8s.api.networking.v1.NetworkPolicy:
- 01f114ca844dc33a A6A50A3: Описує, який мережевий трафік дозволено для набору подів.
io.k8s.api.networking.v1.NetworkPolicy/spec:
- 72679b60bcde929f 57A6A5: Специфікація бажаної поведінки цього обʼєкта NetworkPolicy.
io.k8s.api.networking.v1.NetworkPolicyEgressRule:
- baf1242dc48d4bb5 A6A5A5A67A6A5A7A7: Описує певний набір дозволеного вихідного трафіку подів, що відповідають podSelector у NetworkPolicySpec.
  3719c146ba0c0324 3d92cff16071d3a4 A32: Трафік має відповідати і ports, і to.
  f1595e995a3320fb 3d9454f30b69f8ea A20: У версії 1.8 це бета-тип.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/ports:
- 947bde09b5343645 48: Список портів призначення для вихідного трафіку.
  5daeb29e54ad0435 53d9e68506be7bbf A40AA: Елементи цього списку поєднуються логічним «АБО».
  53ab560d9f6675d2 a5c51dd6b745cdfa A75: Якщо це поле порожнє або відсутнє, правило охоплює всі порти (трафік не обмежується за портом).
  26adf01b912377d4 3a8f2aae6e25a611 A115: Якщо це поле задано й воно містить принаймні один елемент, правило дозволяє трафік, лише якщо він відповідає принаймні одному порту зі списку.
io.k8s.api.networking.v1.NetworkPolicyEgressRule/to:
- a780230484ab870e 66: Список місць призначення для вихідного трафіку подів, вибраних для цього правила.
  413bc32c07b71fa7 e67aa17b06cd409b A38AA9: Елементи цього списку поєднуються логічним «АБО».
  1bb93041ecaa5373 98a5d301dd5ba456 A89: Якщо це поле порожнє або відсутнє, правило охоплює всі місця призначення (трафік не обмежується за місцем призначення).
  f83699a6de5eb04e 158dcf656bbcd4a1 A113: Якщо це поле задано й воно містить принаймні один елемент, правило дозволяє трафік, лише якщо він відповідає принаймні одному елементу списку to.
io.k8s.api.networking.v1.NetworkPolicyIngressRule:
- 31a61472822c7d3d A6A5A6A67A6A5A7A7: Описує певний набір дозволеного вхідного трафіку подів, що відповідають podSelector у NetworkPolicySpec.
  e480a64589294c38 98e879fb9fa77613 A34: Трафік має відповідати і ports, і from.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/from:
- 7173d4f78d06b72d 71: Список джерел, яким слід надати доступ до подів, вибраних для цього правила.
  93ac385209810ec8 e67aa17b06cd409b A38AA9: Елементи цього списку поєднуються логічним «АБО».
  445dc5dcb2e914bd 2d894ead69c7948f A79: Якщо це поле порожнє або відсутнє, правило охоплює всі джерела (трафік не обмежується за джерелом).
  e331a5bab4a70cf4 0a07d043d1862d8b A115: Якщо це поле задано й воно містить принаймні один елемент, правило дозволяє трафік, лише якщо він відповідає принаймні одному елементу списку from.
io.k8s.api.networking.v1.NetworkPolicyIngressRule/ports:
- 2ae9308d37474828 74: Список портів, які слід зробити доступними на подах, вибраних для цього правила.
  f031b8aacff3ea5c 53d9e68506be7bbf A40AA: Елементи цього списку поєднуються логічним «АБО».
  18b708a47f0f635e a5c51dd6b745cdfa A75: Якщо це поле порожнє або відсутнє, правило охоплює всі порти (трафік не обмежується за портом).
  358660ae6c14ff62 3a8f2aae6e25a611 A115: Якщо це поле задано й воно містить принаймні один елемент, правило дозволяє трафік, лише якщо він відповідає принаймні одному порту зі списку.
io.k8s.api.networking.v1.NetworkPolicyPeer:
- 3fac1c30dbcb243d A6A5A37: Інша сторона зʼєднання, для якої дозволено вхідний або вихідний трафік.
  2d4e43fdcfe68fc8 731167c208b78c0a A40: Допустимі лише певні поєднання полів.
io.k8s.api.networking.v1.NetworkPolicyPeer/ipBlock:
- 9b16e1c9224c36b8 2A30AAA4: Політика для певного IPBlock.
  563e4ab43d6bb5cc 3664aa34f19fec25 A47: Якщо це поле задано, жодне з інших полів задавати не можна.
io.k8s.api.networking.v1.NetworkPolicyPeer/namespaceSelector:
- 879b55aa2a71f8bc 9A48: Вибирає простори імен за мітками рівня кластера.
  35ecc4fecba997aa 560fa9c2f6b27b47 A84: Це поле має стандартну семантику селекторів міток; якщо воно є, але порожнє, вибираються всі простори імен.
- e76765bf631339e3 A4A23A6A5A36A41A7: Якщо задано також podSelector, NetworkPolicyPeer загалом вибирає поди, що відповідають podSelector, у просторах імен, вибраних за namespaceSelector.
  ed694dee5fe97455 73d277bf12a5c4b4 A58A7: Інакше він вибирає всі поди в просторах імен, вибраних за namespaceSelector.
io.k8s.api.networking.v1.NetworkPolicyPeer/podSelector:
- a8855761cda04f95 3A39: Селектор міток, який вибирає поди.
  80724e5dea71cb1f 21f5a49c2f445792 A78: Це поле має стандартну семантику селекторів міток; якщо воно є, але порожнє, вибираються всі поди.
- 74c20e63b131137f A10A23A6A5A36A12A19A8A7: Якщо задано також namespaceSelector, NetworkPolicyPeer загалом вибирає поди, що відповідають podSelector, у просторах імен, вибраних за NamespaceSelector.
  de130cc2f5cdad27 20ac0d0a8130fb09 A35A31: Інакше він вибирає поди, що відповідають podSelector, у просторі імен самої політики.
io.k8s.api.networking.v1.NetworkPolicyPort:
- 94128bded49866df A6A5A33: Порт, на якому дозволено трафік.
io.k8s.api.networking.v1.NetworkPolicyPort/endPort:
- ace7a0b79a1d6f88 3A44A43: Якщо задано, вказує, що політика має дозволяти діапазон портів від port до endPort включно.
  b50abbcb2ba965db 0c32978b1a88b1f1 A92: Це поле не можна задавати, якщо поле port не задано або в ньому вказано іменований порт (рядок).
  af18127204a24943 23400ef459514ca8 A5A31: Значення endPort має бути не меншим за port.
io.k8s.api.networking.v1.NetworkPolicyPort/port:
- f1ba09ce1beb60ba 39: Порт для заданого протоколу.
  268dc1c18f400ca8 036ab9c7cd743c93 A41: Це може бути номер або імʼя порту пода.
  58c1fffe5ac0d7e4 61bb2afa20728db4 A56: Якщо це поле не вказано, правило охоплює всі імена й номери портів.
  5e5e9380080ed80e ea4ad01ea2ae0143 A41AAA17: Якщо його вказано, правило охоплює лише трафік, у якого збігаються І протокол, І порт.
io.k8s.api.networking.v1.NetworkPolicyPort/protocol:
- f0498859ed8c346b 29AAAAAA2AAAA21: Протокол (TCP, UDP або SCTP), якому має відповідати трафік.
  ade46cb0704bff38 a6fbb6bfb303d273 A32AAA: Якщо не вказано, використовується TCP.
io.k8s.api.networking.v1.NetworkPolicySpec:
- 77281899c35fd0fa A6A5A30A6A5: Специфікація обʼєкта NetworkPolicy.
io.k8s.api.networking.v1.NetworkPolicySpec/egress:
- 4acb67dd0ae04250 54: Список правил вихідного трафіку, що застосовуються до вибраних подів.
  253c373939d21b3e 6f355537e3bf96af A35A6A63AA53A6A20A20: Вихідний трафік дозволено, якщо на под не поширюється жоден обʼєкт NetworkPolicy (і політика кластера не забороняє цей трафік з інших причин) АБО якщо трафік відповідає принаймні одному правилу вихідного трафіку з будь-якого обʼєкта NetworkPolicy, у якому podSelector охоплює цей под.
  d8e37466fedbea65 fd78f72c796fe74a A25A6A92: Якщо це поле порожнє, цей обʼєкт NetworkPolicy обмежує весь вихідний трафік (і слугує лише для того, щоб вибрані ним поди були стандартно ізольованими).
  8ea46c2605b31114 2954552fabc4a5e6 A21: У версії 1.8 це бета-поле.
io.k8s.api.networking.v1.NetworkPolicySpec/ingress:
- f82fd805ca495348 56: Список правил вхідного трафіку, що застосовуються до вибраних подів.
  851dd109aee2d845 129c1629f53a9786 A33A6A63AA36AA54A6A20A20: Трафік до пода дозволено, якщо на под не поширюється жоден обʼєкт NetworkPolicy (і політика кластера не забороняє цей трафік з інших причин), АБО якщо джерелом трафіку є локальний вузол пода, АБО якщо трафік відповідає принаймні одному правилу вхідного трафіку з будь-якого обʼєкта NetworkPolicy, у якому podSelector охоплює цей под.
  ae5c7a7328271bca 35b65e897e3fd455 A25A6A90: Якщо це поле порожнє, цей обʼєкт NetworkPolicy не дозволяє жодного трафіку (і слугує лише для того, щоб вибрані ним поди були стандартно ізольованими).
io.k8s.api.networking.v1.NetworkPolicySpec/podSelector:
- bd61680beaa7cdea 3A32A6A18: Вибирає поди, до яких застосовується цей обʼєкт NetworkPolicy.
  88243fa226fa8698 53cf8d80ebe5e9f8 A51: Масив правил застосовується до всіх подів, які вибирає це поле.
  cc53fc35f9868c17 14b3cf16a92afe86 A49: Порожній селектор охоплює всі поди в просторі імен політики.
  4536b76f28d3bd6f b85d6589af993f35 A47: Кілька мережевих політик можуть вибирати той самий набір подів.
  ca6ee3745a0d03e9 b01c83640ad2bb97 A52: У такому разі правила вхідного трафіку кожної з них доповнюють одне одного.
  b1e0834489e0a641 1714f0cded0b1f62 A18: Необовʼязкове поле.
  c90e4a823d8aa725 acb5753a54c7ae13 A44: Якщо не вказано, використовується порожній селектор.
- bd61680beaa7cdea 3A32A6A18: Вибирає поди, до яких застосовується цей обʼєкт NetworkPolicy.
  8c29d9bb396c2196 c548cf62d5b81f5b A58: Масив правил вхідного трафіку застосовується до всіх подів, які вибирає це поле.
  320934c11940678e b85d6589af993f35 A47: Кілька мережевих політик можуть вибирати той самий набір подів.
  dbc4a432806722f8 b01c83640ad2bb97 A52: У такому разі правила вхідного трафіку кожної з них доповнюють одне одного.
  2a6f566c6d5d4a66 242d76f837236566 A10AAA48: Це поле НЕ можна пропускати; воно має стандартну семантику селекторів міток.
  efc4fdefe00f0a22 69179550bbccc9ee A9A36: Порожній podSelector охоплює всі поди в цьому просторі імен.
io.k8s.api.networking.v1.NetworkPolicySpec/policyTypes:
- 13457dbfc20c1907 6A29A6A14: Список типів правил, яких стосується NetworkPolicy.
  6676388026e1436b 2dd0d1f86596706d A14A6A7A6A5: 'Допустимі варіанти: ["Ingress"], ["Egress"] або ["Ingress", "Egress"].'
  a294224b17fad359 f3f03e4ed351b471 A214: Якщо це поле не вказано, стандартне значення визначається за наявністю правил вхідного або вихідного трафіку; вважається, що політики з розділом egress впливають на вихідний трафік, а всі політики (незалежно від того, чи містять вони розділ ingress) впливають на вхідний трафік.
  813ce0c1104c6bc2 b3d2fee39a25d178 A63A4A5: Щоб написати політику лише для вихідного трафіку, потрібно явно вказати policyTypes [ "Egress" ].
  88cc8cd46d173546 15222f623e5eeeec A85A20A81A6: Так само, щоб написати політику, яка не дозволяє жодного вихідного трафіку, потрібно вказати значення policyTypes, що містить "Egress" (така політика не має розділу egress, тож інакше вона стандартно отримала б лише [ "Ingress" ]).
  dd45252a7e48a723 2954552fabc4a5e6 A21: У версії 1.8 це бета-поле.
io.k8s.api.networking.v1.ParentReference:
- 2047f182617e6faf A5A42: Посилання на батьківський обʼєкт.
io.k8s.api.networking.v1.ParentReference/group:
- 45b3a1402303610f A40: Група обʼєкта, на який вказує посилання.
io.k8s.api.networking.v1.ParentReference/name:
- 5dfce5568a2255a9 A38: Імʼя обʼєкта, на який вказує посилання.
io.k8s.api.networking.v1.ParentReference/namespace:
- c95bba6ffd9bf851 A48: Простір імен обʼєкта, на який вказує посилання.
io.k8s.api.networking.v1.ParentReference/resource:
- 88bfb2ee3784ee39 A46: Ресурс обʼєкта, на який вказує посилання.
io.k8s.api.networking.v1.ServiceBackendPort:
- 7a16193f8e3b9ace A6A6A34: Порт сервісу, на який вказує посилання.
io.k8s.api.networking.v1.ServiceBackendPort/name:
- 8ab993a84f937eb2 27A6: Імʼя порту в обʼєкті Service.
  349538cb2b1ea618 8653067d678a214f A34A5: Це поле і "Number" взаємовиключні.
io.k8s.api.networking.v1.ServiceBackendPort/number:
- 2b301b90574c62bb 37A6: Номер порту (наприклад, 80) в обʼєкті Service.
  89f5fe566916ea66 ba723ad94426f04e A34A3: Це поле і "Name" взаємовиключні.
io.k8s.api.networking.v1.ServiceCIDR:
- 2a564e70e11dc7fc A6AAAA15AA14AAAA12: Діапазон IP-адрес у форматі CIDR (наприклад, 192.168.0.0/24 або 2001:db2::/64).
  ae1ef556804db796 31d5a4b6690b581b A24A6AA3A13: Цей діапазон використовується для виділення адрес ClusterIP обʼєктам Service.
io.k8s.api.networking.v1.ServiceCIDR/spec:
- 0929ef8f5997c533 26A6AAAA: Бажаний стан обʼєкта ServiceCIDR.
  d9cf909ba469cf20 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDR/status:
- a2ba50f02402b4f7 36A6AAAA: Поточний стан обʼєкта ServiceCIDR.
  af820b5c407181b1 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.networking.v1.ServiceCIDRList:
- ef807424e22e7c3d A6AAAAA18A6AAAA7: Список обʼєктів ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRList/items:
- d40253d1ce142dbb 16A6AAAA1: Список обʼєктів ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRSpec:
- 3196b9599b8655bc A6AAAAA12AAAA31A6AA4A7: CIDR, які користувач хоче використовувати для виділення адрес ClusterIP обʼєктам Service.
io.k8s.api.networking.v1.ServiceCIDRSpec/cidrs:
- ed3158b6543af869 AAAA11AA8AAAA45AA1: Блоки IP-адрес у нотації CIDR (наприклад, "192.168.0.0/24" або "2001:db8::/64"), з яких призначають кластерні IP-адреси сервісів.
  2b0bc3e3d52266b8 2cd915563c9ddead A7AAAA19AA6: Дозволено щонайбільше два CIDR, по одному для кожного сімейства IP-адрес.
  12e430fd5c1b641f b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.networking.v1.ServiceCIDRStatus:
- e220a28fee8bbda2 A6AAAAA34A6AAAA: Поточний стан обʼєкта ServiceCIDR.
io.k8s.api.networking.v1.ServiceCIDRStatus/conditions:
- db2a2aca2702e514 29A33A6AAAA: Масив обʼєктів metav1.Condition, що описують стан обʼєкта ServiceCIDR.
  16595355c9656784 a47ad9a0feac78b2 A18: Поточний стан сервісу.
