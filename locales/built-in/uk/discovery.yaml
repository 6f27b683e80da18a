# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.discovery.v1.Endpoint:
- 0b3ae08960517480: Endpoint представляє один логічний «бекенд», що реалізує сервіс.
io.k8s.api.discovery.v1.Endpoint/addresses:
- 96eac208bc538c24: Адреси цієї точки доступу.
  5626f557f9044ecd: Для обʼєктів EndpointSlice з addressType "IPv4" або "IPv6" значеннями є IP-адреси в канонічній формі.
  6618895891a86c88: Синтаксис і семантику для інших значень addressType не визначено.
  c6d732fb208ed3d6: Поле має містити принаймні одну адресу, але не більше ніж 100.
  f41722aeae0631d5: Обʼєкти EndpointSlice, згенеровані контролером EndpointSlice, завжди матимуть рівно 1 адресу.
  71dc45dd620a69c0: Для додаткових адрес після першої семантику не визначено, і kube-proxy їх не розглядає.
io.k8s.api.discovery.v1.Endpoint/conditions:
- 2b0bef80084437cc: conditions містить відомості про поточний статус точки доступу.
io.k8s.api.discovery.v1.Endpoint/deprecatedTopology:
- 7a993f6c94f1a91b: deprecatedTopology містить відомості про топологію, що є частиною API v1beta1.
  ace72f5f297d7835: Це поле застаріле, і його буде вилучено разом із вилученням API v1beta1 (не раніше за Kubernetes v1.24).
  a4883e3a8a7dd8e9: Хоча це поле може містити значення, воно недоступне для запису через API v1, і будь-які спроби записати в нього буде проігноровано без повідомлення.
  bcfd82a99ecfe2e5: Натомість відомості про топологію можна знайти в полях zone і nodeName.
io.k8s.api.discovery.v1.Endpoint/hints:
- c65269931214503e: hints містить відомості про те, як слід використовувати точку доступу.
io.k8s.api.discovery.v1.Endpoint/hostname:
- 59ae953c49039987: Імʼя хоста цієї точки доступу.
  b81997927fcf9461: Споживачі точок доступу можуть використовувати це поле, щоб відрізняти точки доступу одну від одної (наприклад, в іменах DNS).
  3d5fdbb395183773: Кілька точок доступу з однаковим іменем хоста слід вважати взаємозамінними (наприклад, кілька значень A у DNS).
  f3c756344835640b: Має бути в нижньому регістрі й проходити перевірку як мітка DNS (RFC 1123).
io.k8s.api.discovery.v1.Endpoint/nodeName:
- fbb3f6dc6f3f6fb0: nodeName представляє імʼя вузла, на якому розміщено цю точку доступу.
  a747a0a40b8ef19f: За ним можна визначити точки доступу, локальні для вузла.
io.k8s.api.discovery.v1.Endpoint/targetRef:
- ef2f238f785bb773: targetRef — це посилання на обʼєкт Kubernetes, який представляє цю точку доступу.
io.k8s.api.discovery.v1.Endpoint/zone:
- 415b146e80c58867: zone — це імʼя зони, у якій розташована ця точка доступу.
io.k8s.api.discovery.v1.EndpointConditions:
- a77eb5a0f41f3d61: EndpointConditions представляє поточний стан точки доступу.
io.k8s.api.discovery.v1.EndpointConditions/ready:
- 6af7c3704db46b59: ready вказує, що ця точка доступу готова приймати трафік, за даними тієї системи, яка нею керує.
  4da3b8cc499cea08: Значення nil слід тлумачити як "true".
  75c7b24ea22cb200: Загалом точку доступу слід позначати як готову, якщо вона обслуговує трафік і не завершує роботу, хоча в деяких випадках це можна перевизначити, наприклад коли в повʼязаному обʼєкті Service установлено прапорець publishNotReadyAddresses.
io.k8s.api.discovery.v1.EndpointConditions/serving:
- 4ecbdc39c1a23bba: serving указує, що ця точка доступу здатна приймати трафік, за даними тієї системи, яка нею керує.
  b90ead06acf5f4ad: Для точок доступу, за якими стоять поди, контролер EndpointSlice позначить точку доступу як таку, що обслуговує трафік, якщо стан пода Ready має значення True.
  82363df253af9461: Значення nil слід тлумачити як "true".
io.k8s.api.discovery.v1.EndpointConditions/terminating:
- b9dd586dcf8c6107: terminating указує, що ця точка доступу завершує роботу.
  d4b13889a723e87a: Значення nil слід тлумачити як "false".
io.k8s.api.discovery.v1.EndpointHints:
- f9c5667608c822f5: EndpointHints надає підказки, що описують, як слід використовувати точку доступу.
io.k8s.api.discovery.v1.EndpointHints/forNodes:
- b3de2af0a599103c: forNodes указує вузол (вузли), що мають використовувати цю точку доступу в разі маршрутизації з урахуванням топології.
  cd795aea26bb0f70: Може містити щонайбільше 8 записів.
io.k8s.api.discovery.v1.EndpointHints/forZones:
- be1601506bb0934d: forZones указує зону (зони), що мають використовувати цю точку доступу в разі маршрутизації з урахуванням топології.
  b638bf000776a887: Може містити щонайбільше 8 записів.
io.k8s.api.discovery.v1.EndpointPort:
- 50f056b90aab3b7f: EndpointPort представляє порт, який використовується в EndpointSlice
io.k8s.api.discovery.v1.EndpointPort/name:
- 3b1f98a4ce31c4a4: name представляє імʼя цього порту.
  dd8c0382662508e4: Усі порти в EndpointSlice повинні мати унікальні імена.
  b47c48d59c61eb93: Якщо EndpointSlice створено на основі сервісу Kubernetes, це значення відповідає Service.ports[].name.
  aa398ecaccdec010: 'Імʼя має або бути порожнім рядком, або проходити перевірку DNS_LABEL:'
- dc79f9ebdf23a8e2: має бути не довшим за 63 символи.
- 4e60ea56e8c4176f: має складатися з літер нижнього регістру, цифр або '-'.
- 35a873513fcd0d1e: має починатися й закінчуватися літерою або цифрою.
- 0954c83a1b8f04cd: Стандартно — порожній рядок.
io.k8s.api.discovery.v1.EndpointPort/port:
- 6a2f09c7b270b619: port представляє номер порту точки доступу.
  aa72d384fc4c6470: Якщо EndpointSlice створено на основі сервісу Kubernetes, тут потрібно задати цільовий порт сервісу.
  3fd917143967fd66: В обʼєктах EndpointSlice, що використовуються для інших цілей, порт може бути nil.
io.k8s.api.discovery.v1.EndpointPort/protocol:
- 338fe311d2b1e750: protocol представляє IP-протокол для цього порту.
  10fd2796ce7d6344: Має бути UDP, TCP або SCTP.
  b9ca38766e9a04bf: Стандартно — TCP.
io.k8s.api.discovery.v1.EndpointSlice:
- ac31376364de85f9: EndpointSlice представляє набір точок доступу сервісу.
  ca1b3ad6fb44690e: Більшість обʼєктів EndpointSlice створює контролер EndpointSlice, щоб представити поди, вибрані обʼєктами Service.
  97ddda07572bf9c2: Для одного сервісу може бути кілька обʼєктів EndpointSlice, які потрібно обʼєднати, щоб отримати повний набір точок доступу; усі зрізи певного сервісу можна знайти, отримавши в просторі імен сервісу список обʼєктів EndpointSlice, мітка `kubernetes.io/service-name` яких містить імʼя сервісу.
io.k8s.api.discovery.v1.EndpointSlice/addressType:
- 87da57216f7511ca: addressType визначає тип адрес, які містить цей EndpointSlice.
  9e0cf6a5906448a9: Усі адреси в цьому зрізі мають бути одного типу.
  80c09c5a476676b9: Після створення це поле незмінне.
  b0f3208a118321a9: 'Наразі підтримуються такі типи адрес:'
- f99a63ab98e8608b: 'IPv4: представляє адресу IPv4.'
- 106d489d22be9610: 'IPv6: представляє адресу IPv6.'
- 47e8707d6dc9acb8: 'FQDN: представляє повне доменне імʼя.'
  18fc75996aae489e: (Застаріло) Контролер EndpointSlice генерує, а kube-proxy обробляє лише зрізи з addressType "IPv4" і "IPv6".
  d94af276ac24fd46: Для типу "FQDN" семантику не визначено.
- 760f5f7b7b10ad7c: представляє FQDN.
- c44301f0b3a7852c: представляє адресу IPv4.
- 42c1d7c597d808f6: представляє адресу IPv6.
io.k8s.api.discovery.v1.EndpointSlice/endpoints:
- 24cb7d1594ce758d: endpoints — це список унікальних точок доступу в цьому зрізі.
  a8a248564f4dd73b: Кожен зріз може містити щонайбільше 1000 точок доступу.
io.k8s.api.discovery.v1.EndpointSlice/ports:
- 872ce5415e450393: ports визначає список мережевих портів, які відкриває кожна точка доступу в цьому зрізі.
  0beb909f38472948: Кожен порт повинен мати унікальне імʼя.
  2a18078ad57395e9: Кожен зріз може містити щонайбільше 100 портів.
  3510950801c92d15: Сервіси завжди мають принаймні 1 порт, тож обʼєкти EndpointSlice, згенеровані контролером EndpointSlice, так само завжди матимуть принаймні 1 порт.
  3460fdf293aab7f4: Обʼєкти EndpointSlice, що використовуються для інших цілей, можуть мати порожній список портів.
io.k8s.api.discovery.v1.EndpointSliceList:
- 08c29858ab28d019: EndpointSliceList представляє список зрізів точок доступу
io.k8s.api.discovery.v1.EndpointSliceList/items:
- 8d959dd87aed75b4: items — це список зрізів точок доступу
io.k8s.api.discovery.v1.ForNode:
- ddc96dd9defb7b76: ForNode надає відомості про те, які вузли мають використовувати цю точку доступу.
io.k8s.api.discovery.v1.ForNode/name:
- 4f7599e4f19da5c4: name представляє імʼя вузла.
io.k8s.api.discovery.v1.ForZone:
- a0435ee2d4d0bb2b: ForZone надає відомості про те, які зони мають використовувати цю точку доступу.
io.k8s.api.discovery.v1.ForZone/name:
- 8888e3ebf809959d: name представляє імʼя зони.
