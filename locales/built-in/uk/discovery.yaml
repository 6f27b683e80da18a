# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.discovery.v1.Endpoint:
- ef0a7025e2eed297 A58: Endpoint представляє один логічний «бекенд», що реалізує сервіс.
io.k8s.api.discovery.v1.Endpoint/addresses:
- 96eac208bc538c24 23: Адреси цієї точки доступу.
  286a0e77f52c0d5c d311906ef9abcf72 A2A7A14A3AA3AA13AA24: Для обʼєктів EndpointSlice з addressType "IPv4" або "IPv6" значеннями є IP-адреси в канонічній формі.
  e1b6403bdb1c0423 f139f97d58da21c5 A34A22: Синтаксис і семантику для інших значень addressType не визначено.
  379cb173ce4469f7 0ca7208507eb5313 A44: Поле має містити принаймні одну адресу, але не більше ніж 100.
  95ec8447cd64789f 364019c05404eed3 A7A19A7A42: Обʼєкти EndpointSlice, згенеровані контролером EndpointSlice, завжди матимуть рівно 1 адресу.
  a5fe584aa85c67a0 5d22d0f5e3528be8 A85: Для додаткових адрес після першої семантику не визначено, і kube-proxy їх не розглядає.
io.k8s.api.discovery.v1.Endpoint/conditions:
- 2b0bef80084437cc 63: conditions містить відомості про поточний статус точки доступу.
io.k8s.api.discovery.v1.Endpoint/deprecatedTopology:
- a909a5be86ca1a3a 10A48AAA: deprecatedTopology містить відомості про топологію, що є частиною API v1beta1.
  dcc8b14e3ed27b49 c24b352fc472e68f A48AAA32: Це поле застаріле, і його буде вилучено разом із вилученням API v1beta1 (не раніше за Kubernetes v1.24).
  c3e55758ba4052c9 9217aee6e34d9f94 A52AAA46: Хоча це поле може містити значення, воно недоступне для запису через API v1, і будь-які спроби записати в нього буде проігноровано без повідомлення.
  98b431d5468e1412 8ddedb8f4619d19b A44A16: Натомість відомості про топологію можна знайти в полях zone і nodeName.
io.k8s.api.discovery.v1.Endpoint/hints:
- c65269931214503e 67: hints містить відомості про те, як слід використовувати точку доступу.
io.k8s.api.discovery.v1.Endpoint/hostname:
- 59ae953c49039987 22: Імʼя хоста цієї точки доступу.
  d28cd7580d5a35f3 0c5d904536b07dff A78AAA5: Споживачі точок доступу можуть використовувати це поле, щоб відрізняти точки доступу одну від одної (наприклад, в іменах DNS).
  42c7db2c238324e1 2e99339c2f22106f A75A8AAA: Кілька точок доступу з однаковим іменем хоста слід вважати взаємозамінними (наприклад, кілька значень A у DNS).
  347cec2101a4e61e bd852e0ca0321900 A21AAAA4AAA10: Має бути в нижньому регістрі й проходити перевірку як мітка DNS (RFC 1123).
io.k8s.api.discovery.v1.Endpoint/nodeName:
- 0bfb7db45e10a69f 4A25A22: nodeName представляє імʼя вузла, на якому розміщено цю точку доступу.
  ea43d99406b7699b 35c9c61f016f1d44 A40A3: За ним можна визначити точки доступу, локальні для вузла.
io.k8s.api.discovery.v1.Endpoint/targetRef:
- 9a5989f37d2a88b2 6A17A41: targetRef — це посилання на обʼєкт Kubernetes, який представляє цю точку доступу.
io.k8s.api.discovery.v1.Endpoint/zone:
- 42f465c76347a064 18A23: zone — це імʼя зони, у якій розташована ця точка доступу.
io.k8s.api.discovery.v1.EndpointConditions:
- 2ccc531d654bc565 A7A50: EndpointConditions представляє поточний стан точки доступу.
io.k8s.api.discovery.v1.EndpointConditions/ready:
- 6af7c3704db46b59 99: ready вказує, що ця точка доступу готова приймати трафік, за даними тієї системи, яка нею керує.
  89acf11a365336df ea670de566235d4b A33: Значення nil слід тлумачити як "true".
  fe5da742b35559a3 d6d76fe6b9c66c4e A126A22A2A4A12: Загалом точку доступу слід позначати як готову, якщо вона обслуговує трафік і не завершує роботу, хоча в деяких випадках це можна перевизначити, наприклад коли в повʼязаному обʼєкті Service установлено прапорець publishNotReadyAddresses.
io.k8s.api.discovery.v1.EndpointConditions/serving:
- 4ecbdc39c1a23bba 100: serving указує, що ця точка доступу здатна приймати трафік, за даними тієї системи, яка нею керує.
  85953d59295c779b 404c99718916e0cb A26A7A51A15A3: Для точок доступу, за якими стоять поди, контролер EndpointSlice позначить точку доступу як таку, що обслуговує трафік, якщо стан пода Ready має значення True.
  e155989c3ba847d9 ea670de566235d4b A33: Значення nil слід тлумачити як "true".
io.k8s.api.discovery.v1.EndpointConditions/terminating:
- b9dd586dcf8c6107 49: terminating указує, що ця точка доступу завершує роботу.
  6c05e6910732b1fe 999d0df8a4e626c1 A34: Значення nil слід тлумачити як "false".
io.k8s.api.discovery.v1.EndpointHints:
- 9f8280b8b1f5bf5b A7A56: EndpointHints надає підказки, що описують, як слід використовувати точку доступу.
io.k8s.api.discovery.v1.EndpointHints/forNodes:
- 2a50f82b8df28f7c 3A80: forNodes указує вузол (вузли), що мають використовувати цю точку доступу в разі маршрутизації з урахуванням топології.
  6e725e226adb206c 9fb0c8f08677efe1 A26: Може містити щонайбільше 8 записів.
io.k8s.api.discovery.v1.EndpointHints/forZones:
- d03f299f562c447a 3A80: forZones указує зону (зони), що мають використовувати цю точку доступу в разі маршрутизації з урахуванням топології.
  55a325a2d5a5f2d1 9fb0c8f08677efe1 A26: Може містити щонайбільше 8 записів.
io.k8s.api.discovery.v1.EndpointPort:
- 1423a6d74f0c886e A7A14A11A7A4: EndpointPort представляє порт, який використовується в EndpointSlice
io.k8s.api.discovery.v1.EndpointPort/name:
- 3b1f98a4ce31c4a4 31: name представляє імʼя цього порту.
  a4c8897701a4ca96 d4501ecb2edad75a A11A7A23: Усі порти в EndpointSlice повинні мати унікальні імена.
  6840aa915cb02e40 28d2bbe9b2ab1158 A4A7A18A36A15: Якщо EndpointSlice створено на основі сервісу Kubernetes, це значення відповідає Service.ports[].name.
  f6f561f92bbd204a a59d941c147c8424 A34AAAAAAAA10: 'Імʼя має або бути порожнім рядком, або проходити перевірку DNS_LABEL:'
- dc79f9ebdf23a8e2 30: має бути не довшим за 63 символи.
- 4e60ea56e8c4176f 46: має складатися з літер нижнього регістру, цифр або '-'.
- 35a873513fcd0d1e 42: має починатися й закінчуватися літерою або цифрою.
- 08995b5ea9ddf81b A19: Стандартно — порожній рядок.
io.k8s.api.discovery.v1.EndpointPort/port:
- 6a2f09c7b270b619 40: port представляє номер порту точки доступу.
  435161705356cdf7 d3aeac10b49088de A4A7A18A52: Якщо EndpointSlice створено на основі сервісу Kubernetes, тут потрібно задати цільовий порт сервісу.
  3e6cb80090ffc798 a8cf339b09e27185 A7A40: В обʼєктах EndpointSlice, що використовуються для інших цілей, порт може бути nil.
io.k8s.api.discovery.v1.EndpointPort/protocol:
- c671c8ccb0bed6a9 21AA19: protocol представляє IP-протокол для цього порту.
  36fc6d10103ae4a4 7f89963190506dcb A5AAAAAA2AAAA: Має бути UDP, TCP або SCTP.
  f6ebbaaec66c452f 9ffe818fc107bf8e A8AAA: Стандартно — TCP.
io.k8s.api.discovery.v1.EndpointSlice:
- 6e55a1022b98f1a6 A7A36: EndpointSlice представляє набір точок доступу сервісу.
  3bf873ac408ae45b f6f7b81883aa46f8 A3A7A20A7A28A13A13: Більшість обʼєктів EndpointSlice створює контролер EndpointSlice, щоб представити поди, вибрані обʼєктами Service.
  a8024332c9e29508 b79e57605567902f A33A7A107A7A83: Для одного сервісу може бути кілька обʼєктів EndpointSlice, які потрібно обʼєднати, щоб отримати повний набір точок доступу; усі зрізи певного сервісу можна знайти, отримавши в просторі імен сервісу список обʼєктів EndpointSlice, мітка `kubernetes.io/service-name` яких містить імʼя сервісу.
io.k8s.api.discovery.v1.EndpointSlice/addressType:
- 339be8b53f7ff974 7A41A7A4: addressType визначає тип адрес, які містить цей EndpointSlice.
  e692544fda257a6f f646496a8cc4b841 A39: Усі адреси в цьому зрізі мають бути одного типу.
  c3ad8e14cdd2a2cc baeb5e87c393e47c A32: Після створення це поле незмінне.
  60cd4d56481c17ac 08ad9694c42e11d6 A44: 'Наразі підтримуються такі типи адрес:'
- b2c20a6476637cf4 AA1A11AA1A6: 'IPv4: представляє адресу IPv4.'
- 67d7f7ccace1f90b AA1A11AA1A6: 'IPv6: представляє адресу IPv6.'
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: представляє повне доменне імʼя.'
  fe8c5f4cb997677f 774d1fb01039b0e4 A9A2A7A67A3AA4AA1: (Застаріло) Контролер EndpointSlice генерує, а kube-proxy обробляє лише зрізи з addressType "IPv4" і "IPv6".
  6927ae5cf1753d02 74502a79b1d51eac A26AAAA4: Для типу "FQDN" семантику не визначено.
- 8c5b0a1dcbcfba23 AAAAA10A4A8A5A3: 'FQDN: представляє повне доменне імʼя.'
- 009556fe38817818 11AAAA: представляє FQDN.
- 5834c3713110b6b7 12AA1A6: представляє адресу IPv4.
- 91b00996982ea28f 12AA1A6: представляє адресу IPv6.
io.k8s.api.discovery.v1.EndpointSlice/endpoints:
- 24cb7d1594ce758d 44: endpoints — це список унікальних точок доступу в цьому зрізі.
  f94ed0074f59300e 8be1455cec007406 A37: Кожен зріз може містити щонайбільше 1000 точок доступу.
io.k8s.api.discovery.v1.EndpointSlice/ports:
- 872ce5415e450393 67: ports визначає список мережевих портів, які відкриває кожна точка доступу в цьому зрізі.
  588e8216cd3f5280 327283f9779c4a15 A26: Кожен порт повинен мати унікальне імʼя.
  fd759e92505cc849 fcdc3ec9bb9789a8 A33: Кожен зріз може містити щонайбільше 100 портів.
  c9e0c468fb337c8d cda3c502156c44a4 A30A7A19A7A47: Сервіси завжди мають принаймні 1 порт, тож обʼєкти EndpointSlice, згенеровані контролером EndpointSlice, так само завжди матимуть принаймні 1 порт.
  2d8c64989ec169ce a8ae5359ded629ce A7A48: Обʼєкти EndpointSlice, що використовуються для інших цілей, можуть мати порожній список портів.
io.k8s.api.discovery.v1.EndpointSliceList:
- c50c8b8c4b1c5a41 A7A4A34: EndpointSliceList представляє список зрізів точок доступу
io.k8s.api.discovery.v1.EndpointSliceList/items:
- 8d959dd87aed75b4 30: items — це список зрізів точок доступу
io.k8s.api.discovery.v1.ForNode:
- 2a7f4352da52ee06 A2A62: ForNode надає відомості про те, які вузли мають використовувати цю точку доступу.
io.k8s.api.discovery.v1.ForNode/name:
- 4f7599e4f19da5c4 30: name представляє імʼя вузла.
io.k8s.api.discovery.v1.ForZone:
- c8311b6f7bf4e118 A2A62: ForZone надає відомості про те, які зони мають використовувати цю точку доступу.
io.k8s.api.discovery.v1.ForZone/name:
- 8888e3ebf809959d 30: name представляє імʼя зони.
