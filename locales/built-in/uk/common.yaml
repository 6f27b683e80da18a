# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.Validation/expression:
- cd2d1d06cce1a18f: Доступні лише імена властивостей вигляду `[a-zA-Z_.-/][a-zA-Z0-9_.-/]*`.
  c8549e73fe551f19: 'Під час звернення у виразі доступні імена властивостей екрануються за такими правилами:'
- 91c02509ccce917b: '''__'' екранується як ''__underscores__'''
- e60a9fdc003d8b38: '''.'' екранується як ''__dot__'''
- 8faa5684a0374b87: '''-'' екранується як ''__dash__'''
- 8d4157bf217deea3: '''/'' екранується як ''__slash__'''
- 39f47f010cd98366: Імена властивостей, що точно збігаються із ЗАРЕЗЕРВОВАНИМ ключовим словом CEL, екрануються як '__{keyword}__'.
  d3cf54a61bc2a366: 'Ключові слова: "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return".'
- 510b637efbeb32c3: '''set'': `X + Y` виконує обʼєднання, за якого позиції всіх елементів `X` у масиві зберігаються, а елементи `Y`, що не входять до перетину, додаються в кінець зі збереженням їхнього часткового порядку.'
- e35bd5981d7f9891: '''map'': `X + Y` виконує злиття, за якого позиції всіх ключів `X` у масиві зберігаються, але значення перезаписуються значеннями з `Y`, коли множини ключів `X` і `Y` перетинаються.'
  805201ad8aed709c: Елементи `Y` із ключами, що не входять до перетину, додаються в кінець зі збереженням їхнього часткового порядку.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/status:
- 16422000655f2ae3: 'Значення стану (condition), одне з таких: True, False, Unknown.'
io.k8s.api.apps.v1.DaemonSetCondition:
- 57fa598f99ba492f: '{kind} описує стан обʼєкта {item} у певний момент.'
io.k8s.api.apps.v1.Deployment/spec:
- fb14f6cdc76bacab: Специфікація бажаної поведінки обʼєкта {kind}.
io.k8s.api.apps.v1.Deployment/status:
- 3d2c9c3bcabb8439: Останній зафіксований статус обʼєкта {kind}.
io.k8s.api.apps.v1.ReplicaSetList:
- ee8cc36aa6468491: '{kind} — це колекція обʼєктів {item}'
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b: '{kind} описує поточний стан обʼєкта {item}.'
io.k8s.api.authentication.v1.TokenReview/spec:
- b253a2aa2b2d9b64: spec містить інформацію про запит, що оцінюється.
- e32a6cc64bef7fc7: Spec містить інформацію про запит, що оцінюється.
io.k8s.api.coordination.v1.LeaseList/items:
- 775c0e1e3c714872: items — це список обʼєктів схеми.
io.k8s.api.core.v1.ConfigMapList:
- c870cba3a6cc858f: '{kind} — це ресурс, що містить список обʼєктів {item}.'
io.k8s.api.core.v1.EndpointPort/appProtocol:
- 5ed1a6f89424f6d6: Прикладний протокол для цього порту.
  2f085004577303db: Слугує підказкою для реалізацій, щоб вони могли пропонувати розширену поведінку для протоколів, які розуміють.
  a3a7cb6491fea869: Це поле відповідає стандартному синтаксису міток Kubernetes.
  69af4d26f1b7cfdb: 'Допустимим є одне з таких значень:'
- a2be75f6c6627396: Імена протоколів без префікса — зарезервовані для стандартних імен сервісів IANA (згідно з RFC-6335 і https://www.iana.org/assignments/service-names).
- cf6a9dd154299306: 'Імена з префіксом, визначені в Kubernetes:'
- 7066d4dbfb14eba3: '''kubernetes.io/h2c'' — HTTP/2 без шифрування з попереднім знанням про підтримку (prior knowledge), як описано в https://www.rfc-editor.org/rfc/rfc9113.html#name-starting-http-2-with-prior-'
- fa9bedc69e811b2c: '''kubernetes.io/ws'' — WebSocket без шифрування, як описано в https://www.rfc-editor.org/rfc/rfc6455'
- a7c60fe5a41ce295: '''kubernetes.io/wss'' — WebSocket поверх TLS, як описано в https://www.rfc-editor.org/rfc/rfc6455'
- 7ae25f07e02df03f: Для інших протоколів слід використовувати імена з префіксом, визначені реалізацією, як-от mycompany.com/my-custom-protocol.
io.k8s.api.core.v1.EndpointPort/protocol:
- 787efbfae9f59265: це протокол SCTP.
- 4ffd64a68a1f5a66: це протокол TCP.
- 88c35dc82573be75: це протокол UDP.
io.k8s.api.core.v1.Event/message:
- 76d827cee36f1957: Зрозумілий людині опис статусу цієї операції.
io.k8s.api.core.v1.NamespaceCondition/lastTransitionTime:
- bf3be04c875c6c8c: Час останнього переходу стану від одного значення до іншого.
io.k8s.api.core.v1.NamespaceCondition/message:
- 8739886339d4af42: Зрозуміле людині повідомлення з подробицями про останній перехід.
io.k8s.api.core.v1.NamespaceCondition/reason:
- e6a37c076efd7113: Унікальна причина останнього переходу стану, записана одним словом у форматі CamelCase.
io.k8s.api.core.v1.NamespaceCondition/status:
- 8cfa10658c4249a6: Значення стану, одне з True, False, Unknown.
io.k8s.api.core.v1.NamespaceList:
- a8bc1db0b6b95538: '{kind} — це список обʼєктів {item}.'
io.k8s.api.core.v1.NodeCondition/lastTransitionTime:
- 62a767ecd171d64a: Час останнього переходу стану від одного значення до іншого.
io.k8s.api.core.v1.NodeCondition/message:
- 327593e25b170f2c: Зрозуміле людині повідомлення з подробицями про останній перехід.
io.k8s.api.core.v1.NodeCondition/reason:
- 08120885cf346114: Причина останнього переходу стану (стисло).
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 25a655cde0e30376: Версія API обʼєкта, на який указує посилання.
io.k8s.api.core.v1.ObjectReference/kind:
- c5af91d5f2aa2b51: Вид обʼєкта, на який указує посилання.
  bfbc7de06b9c20ed: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- b7b2bbe5de35c4cb: означає, що том буде видалено з Kubernetes після його вивільнення із запиту на том.
  7eefccb50961318e: Втулок томів повинен підтримувати видалення.
- 73f7907a4a4e04b0: означає, що після вивільнення із запиту на том цей том буде повернуто для повторного використання до пулу непривʼязаних постійних томів.
  ee63259f6a2786a7: Втулок томів повинен підтримувати таке повторне використання (Recycling).
- 00ad00026b521289: означає, що том залишиться в поточній фазі (Released), щоб адміністратор вручну підготував його до повторного використання.
  4c3cbb789304d3e9: Стандартна політика — Retain.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- acbf690e82ad64e6: maxExpirationSeconds — це максимальний дозволений строк дії сертифіката.
- f625b85507900386: Якщо не вказано, kube-apiserver установить значення 86400 (24 години).
  27a0b541d356871e: kube-apiserver відхилятиме значення, менші за 3600 (1 година).
  e8bd391f26d809a2: Максимальне дозволене значення — 7862400 (91 день).
- 18d7b13ed8772343: Після цього реалізація підписувача може видати сертифікат із будь-яким строком дії, *коротшим* за MaxExpirationSeconds, але не коротшим за 3600 секунд (1 година).
  6cac53928eee740f: Дотримання цього обмеження забезпечує kube-apiserver.
  9eefedd68c7aec70: Підписувачі `kubernetes.io` ніколи не видаватимуть сертифікатів зі строком дії понад 24 години.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 982b7dcdae9dc09f: 'Записи проходять таку саму перевірку, як і анотації в метаданих обʼєкта, з додатковою вимогою: усі ключі повинні мати доменний префікс.'
  98eda25067b9a296: На значення не накладається жодних обмежень, крім загального обмеження розміру всього поля.
- 7fc8599000887487: Підписувачам слід документувати ключі та значення, які вони підтримують.
  bd826d98e1dd4599: Підписувачам слід відхиляти запити з ключами, яких вони не розпізнають.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- 1f68ed1d53c8c9ff: Потрібно задати рівно одне з полів ResourceClaimName і ResourceClaimTemplateName.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- f25951e09669e43d: Це поле незмінне, і після створення відповідного обʼєкта ResourceClaim панель управління не вноситиме до нього жодних змін.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 49581b72caba1372: означає, що под ніколи не витісняє інші поди з нижчим пріоритетом.
- 66b48aa2828b3055: означає, що под може витісняти інші поди з нижчим пріоритетом.
io.k8s.api.core.v1.PodStatus/resourceClaimStatuses:
- 9ccaaba7a04894bf: Статус запитів на ресурси.
io.k8s.api.core.v1.PortStatus/error:
- 9687588330c08860: вбудовані значення помилок потрібно вказувати в цьому файлі, і вони повинні мати імена у форматі CamelCase
- 7f8ac631a4280eaa: значення помилок, специфічні для хмарного провайдера, повинні мати імена, що відповідають формату foo.example.com/CamelCase.
io.k8s.api.core.v1.ReplicationControllerCondition/lastTransitionTime:
- dc28331842b289e5: Час останнього переходу стану від одного значення до іншого.
io.k8s.api.core.v1.ReplicationControllerCondition/message:
- 7dbba9e8db2056c8: Зрозуміле людині повідомлення з подробицями про перехід.
io.k8s.api.core.v1.ReplicationControllerCondition/reason:
- bffc7bca9ebb9e5f: Причина останнього переходу стану.
io.k8s.api.core.v1.ReplicationControllerSpec/minReadySeconds:
- acbc9f3b7eb130fa: Мінімальна кількість секунд, протягом яких новостворений под має бути готовим без аварійного завершення жодного з його контейнерів, щоб вважатися доступним.
  dc00b381568c5c59: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим)
io.k8s.api.core.v1.SecretList:
- 495c95aec13d3fdd: '{kind} — це список обʼєктів {item}.'
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- f0d2f36861d4c9f7: Ключ мітки, до якого застосовується селектор.
io.k8s.api.core.v1.TypedObjectReference/kind:
- 546ba17356d244f9: Kind — це тип ресурсу, на який указує посилання
io.k8s.api.core.v1.TypedObjectReference/name:
- 14749aa9647c2ea5: Name — це імʼя ресурсу, на який указує посилання.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 55b1d082439456b1: 'Відомі типи станів:'
io.k8s.api.scheduling.v1.PriorityClassList/items:
- 4ae5461eca8fb292: items — це список обʼєктів {kind}
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- b7dd54b742380aa8: observedGeneration відповідає значенню .metadata.generation, на основі якого було встановлено стан (condition).
  ce9cc30f8e2254cb: Наприклад, якщо .metadata.generation зараз дорівнює 12, а .status.conditions[x].observedGeneration — 9, цей стан (condition) застарів щодо поточного стану екземпляра.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223: '{kind} — це список обʼєктів {item}.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference:
- 15eeb0452898ade3: ServiceReference містить посилання на Service.legacy.k8s.io
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/name:
- 616d847b42b441ec: name — це імʼя сервісу.
  b65abb4356b4b984: Обовʼязкове
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/namespace:
- 80786ed0324b86e0: namespace — це простір імен сервісу.
  9d0ba1b2b4072cf8: Обовʼязкове
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/caBundle:
- cfc750fe1de9d140: caBundle — це набір сертифікатів CA у кодуванні PEM, який використовуватиметься для перевірки серверного сертифіката вебхука.
  4ab94901c60b2464: Якщо не вказано, використовуються системні довірені кореневі сертифікати на сервері API.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- 8fc16026cfbaac1e: Якщо вебхук працює всередині кластера, слід використовувати `service`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/url:
- 93b9ec29ae1b87dc: url указує розташування вебхука в стандартній формі URL (`scheme://host:port/path`).
  148493bfe254456c: Потрібно вказати рівно одне з полів `url` або `service`.
- 77e4ad988e4d8888: '`host` не має вказувати на сервіс, що працює в кластері; натомість використовуйте поле `service`.'
  6d126213e83a110b: У деяких серверах API адреса хоста може визначатися через зовнішній DNS (наприклад, `kube-apiserver` не може розвʼязувати імена внутрішньокластерного DNS, оскільки це порушувало б розмежування рівнів).
  beb4e24c4f69807b: '`host` також може бути IP-адресою.'
- 319359b0b48b528b: Зауважте, що використовувати `localhost` або `127.0.0.1` як `host` ризиковано, якщо тільки ви ретельно не подбаєте про запуск цього вебхука на всіх хостах, де працює сервер API, якому може знадобитися викликати цей вебхук.
  8b7bb0288af51092: Такі інсталяції, найімовірніше, будуть непереносними, тобто їх буде непросто розгорнути в новому кластері.
- 03135cb46dbd230c: Схема має бути "https"; URL має починатися з "https://".
- a84461739131a0c3: Шлях необовʼязковий, а якщо він є, то може бути будь-яким рядком, допустимим в URL.
  16bbdd8ab99c36fa: За допомогою шляху можна передати вебхуку довільний рядок, наприклад ідентифікатор кластера.
- cf4af7b347be3f80: Не дозволено вказувати користувача або використовувати базову автентифікацію, наприклад "user:password@".
  68e9e8ba0094ae4b: Фрагменти ("#...") і параметри рядка запиту ("?...")
  ef9e2c2ec00d56a4: також не дозволено.
io.k8s.apimachinery.pkg.api.resource.Quantity:
- a5fe7b797205da11: Quantity — це подання числа з фіксованою комою.
  35d49cec89447361: Воно забезпечує зручний маршалінг/демаршалінг у JSON і YAML, а також має методи доступу String() і AsInt64().
- bdeb9b87709e9185: 'Формат серіалізації такий:'
- 9c4562dc338dd258: Незалежно від того, яку з трьох форм показника степеня використано, жодна кількість не може подавати число, більше за 2^63-1 за модулем, і не може мати більше ніж 3 десяткові знаки.
  c606b20d7fdf9074: Більші або точніші числа буде обмежено цією межею або округлено вгору.
  eb7b572516946024: (Наприклад, 0.1m буде округлено вгору до 1m.)
  fc2c23f938ba3791: У майбутньому ці межі може бути розширено, якщо нам знадобляться більші або менші кількості.
- 2c808d2beb39afbc: Коли Quantity розбирається з рядка, воно запамʼятовує тип свого суфікса й знову використає той самий тип під час серіалізації.
- 90bc5144a8b56233: Перед серіалізацією Quantity буде зведено до «канонічної форми».
  7f251b171e0ac1c8: 'Це означає, що показник степеня/суфікс буде скориговано вгору або вниз (із відповідним збільшенням або зменшенням мантиси) так, що:'
- 7f49dfb0cc65fbf8: Точність не втрачається
- 7cbdc928fd6141b2: Дробові розряди не виводитимуться
- f16ee6f1eff12545: Показник степеня (або суфікс) є якомога більшим.
- 93d78b49b71c6cdf: Знак буде пропущено, крім випадку, коли число відʼємне.
- e3715b25088144fa: 1.5 буде серіалізовано як "1500m"
- fd50e47c077d31c1: 1.5Gi буде серіалізовано як "1536Mi"
- 5aa11f0f860ae56a: Зауважте, що внутрішньо кількість НІКОЛИ не подаватиметься числом із рухомою комою.
  0c5e6031bfeed6a8: У цьому й полягає весь задум.
- 3cc9f79598f0d876: Неканонічні значення все одно буде розібрано, якщо вони правильно сформовані, але виведено їх буде в канонічній формі.
  0d2f47ae5e610131: (Тож завжди використовуйте канонічну форму або не порівнюйте через diff.)
- 3b6f09752fcce971: Цей формат має на меті ускладнити використання цих чисел без написання якогось спеціального коду для їх обробки — з надією, що це спонукає авторів реалізацій теж використовувати реалізацію з фіксованою комою.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- 1fb82c1052604a6e: APIGroup містить імʼя групи, її підтримувані версії та бажану версію.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27: name — це імʼя групи.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- 9378f05f4417201a: preferredVersion — це версія, якій надає перевагу сервер API і яка, ймовірно, є версією зберігання.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8924aed469ce555d: Мапа, що зіставляє CIDR клієнтів з адресами сервера, який обслуговує цю групу.
  5e51c7646f005765: Вона допомагає клієнтам дістатися серверів найефективнішим мережевим шляхом.
  1bc39dd85a959f56: Клієнти можуть використовувати адресу сервера для того CIDR, якому вони відповідають.
  65376733f29692ac: Якщо збігів кілька, клієнтам слід використовувати найдовший відповідний CIDR.
  0c9287f7c16923b0: Сервер повертає лише ті CIDR, яким, на його думку, клієнт може відповідати.
  b72c09c2475aacf1: Наприклад, головний вузол (master) поверне CIDR внутрішніх IP-адрес, лише якщо клієнт звертається до сервера, використовуючи внутрішню IP-адресу.
  659d634c1e662e0f: IP-адресу клієнта сервер бере із заголовка X-Forwarded-For, заголовка X-Real-Ip або з `request.RemoteAddr` (у такому порядку).
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204: versions — це версії, які підтримуються в цій групі.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- d42f4b5442a7b69d: APIGroupList — це список обʼєктів APIGroup, за яким клієнти можуть виявити API за шляхом /apis.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 5fce8adbca64e4ae: groups — це список обʼєктів APIGroup.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- 8aa57001807a9617: APIResource визначає імʼя ресурсу й те, чи належить він до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0: categories — це список груп ресурсів (категорій), до яких належить цей ресурс (наприклад, 'all')
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0: group — це бажана група ресурсу.
  541908638f640009: Порожнє значення означає групу списку ресурсів, який містить цей ресурс.
  ab875b98e927bfe4: 'Для підресурсів значення може бути іншим, наприклад: Scale.'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 96fbec7c58b28a5f: kind — це вид ресурсу (наприклад, 'Foo' — вид ресурсу 'foo')
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d: name — це імʼя ресурсу в множині.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e: namespaced указує, чи належить ресурс до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- eac1aa64c19d530e: shortNames — це список пропонованих коротких імен ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 04531c1aeb7fab60: singularName — це імʼя ресурсу в однині.
  2b019aebd3ef1724: Воно дає клієнтам змогу працювати з множиною та одниною як із непрозорими значеннями.
  066ae60f0cfd3a1f: singularName правильніше використовувати для повідомлення статусу одного елемента, а в інтерфейсі командного рядка kubectl дозволено і однину, і множину.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 9e6c9b179361874d: Хеш версії зберігання, тобто версії, на яку цей ресурс перетворюється під час запису до сховища даних.
  0448a14715398f09: Клієнти повинні вважати значення непрозорим.
  b4576d7d7cd3bafd: Його можна перевіряти лише на рівність.
  12aa9adb8a2cdd83: Це функція рівня альфа, і в майбутньому її може бути змінено або вилучено.
  54b41c9ccd2acbef: Сервер API заповнює поле, лише якщо ввімкнено функціональну можливість `StorageVersionHash`.
  6ced361fb2b937a6: Це поле залишиться необовʼязковим, навіть якщо перейде на вищий рівень зрілості.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9: verbs — це список підтримуваних дієслів Kubernetes (до них належать get, list, watch, create, update, patch, delete, deletecollection і proxy)
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- ee4c6542aa27e367: 'version — це бажана версія ресурсу. Порожнє значення означає версію списку ресурсів, який містить цей ресурс. Для підресурсів значення може бути іншим, наприклад: v1 (усередині версії v1beta1 групи основного ресурсу).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- 8c7f235a9277abce: APIResourceList — це список обʼєктів APIResource; він використовується, щоб повідомляти імена ресурсів, підтримуваних у певній групі та версії, і те, чи належить ресурс до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- a3132d5bd9d006a5: groupVersion — це група та версія, яких стосується цей APIResourceList.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c: resources містить імена ресурсів і відомості про те, чи належать вони до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 6361777020271c88: APIVersions перелічує доступні версії, щоб клієнти могли виявити API за шляхом /api — кореневим шляхом API v1, збереженого задля сумісності.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00: versions — це доступні версії API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- 9ddddf0a5826c6f2: Condition містить подробиці про один аспект поточного стану цього ресурсу API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 2583bcc5cbc21121: lastTransitionTime — це час останнього переходу стану (condition) від одного значення до іншого.
  d5b7a3051b9f9b6a: Це має бути момент, коли змінився сам стан, що лежить в основі.
  50950b4752255648: Якщо він невідомий, допустимо використати час зміни поля API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0: message — це зрозуміле людині повідомлення з подробицями про перехід.
  f4fa953bb5c4516d: Воно може бути порожнім рядком.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54: reason містить програмний ідентифікатор, що вказує причину останнього переходу стану.
  656469799b791d18: Автори конкретних типів станів можуть визначати очікувані значення цього поля, їхній зміст і те, чи вважаються ці значення гарантованою частиною API.
  18eae07caac99263: Значення має бути рядком у форматі CamelCase.
  e412f63207beaa80: Це поле не може бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- abe94f0b32ffd701: Тип стану у форматі CamelCase або foo.example.com/CamelCase.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 01ff2a519dbaad7f: DeleteOptions можна надати під час видалення обʼєкта API.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 9724dadf719d1ec1: APIVersion визначає версіоновану схему цього подання обʼєкта.
  b5a86c35d81c327a: Сервери мають перетворювати розпізнані схеми на найновіше внутрішнє значення й можуть відхиляти нерозпізнані значення.
  df9bcd99f9730736: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 65906a4eafdc38f4: Якщо вказано, означає, що зміни не слід зберігати.
  13d5011fb1d71060: Недопустима або нерозпізнана директива dryRun призведе до відповіді з помилкою, і запит далі не оброблятиметься.
  7162c1cf9e784f58: 'Допустимі значення:'
- 0d72edaa2cef6576: 'All: буде оброблено всі етапи пробного запуску'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- 9d5e4ad53f73be26: Час у секундах, після якого обʼєкт слід видалити.
  bfc5c3994c9efdc0: Значення повинне бути невідʼємним цілим числом.
  3ae50d2bc7522163: Нульове значення вказує на негайне видалення.
  e69b3fae922bc954: Якщо це значення дорівнює nil, буде використано стандартний пільговий період (grace period) для вказаного типу.
  1dcdc0b5962026ad: Якщо не вказано, стандартно береться значення, визначене для конкретного обʼєкта.
  477d47dc23b2fb52: Нуль означає негайне видалення.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- 255002b3504c48db: Якщо задано true, це спричинить небезпечне видалення ресурсу в разі, коли звичайний процес видалення завершується помилкою про пошкоджений обʼєкт.
  a40e179838da66aa: Ресурс вважається пошкодженим, якщо його не вдається успішно отримати з базового сховища через те, що а) його дані не вдається перетворити, наприклад через збій розшифрування, або б) його не вдається декодувати в обʼєкт.
  1a656543b4fe3a72: 'ПРИМІТКА: небезпечне видалення ігнорує обмеження завершувачів, пропускає перевірки передумов і вилучає обʼєкт зі сховища.'
  8ded641095cf6f67: 'ПОПЕРЕДЖЕННЯ: це потенційно може вивести кластер із ладу, якщо робоче навантаження, повʼязане з ресурсом, який видаляють небезпечним способом, покладається на звичайний процес видалення.'
  ce721381228af4cd: Використовуйте, лише якщо СПРАВДІ знаєте, що робите.
  da954f0d17ee95c8: Стандартне значення — false, і користувач повинен явно ввімкнути цей параметр
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 5ceb687e218788c2: Kind — це рядкове значення, що позначає ресурс REST, представлений цим обʼєктом.
  88bfa755f6f40722: Сервери можуть визначити його за точкою доступу, на яку клієнт надсилає запити.
  d258305b2a25fbc8: Не можна оновити.
  cc870dd078eb6ce8: У форматі CamelCase.
  8d40f71b6f06064f: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 3587a157902f2133: 'Застаріло: використовуйте PropagationPolicy, це поле стане застарілим у версії 1.7.'
  2de0ea5a7f2e3f50: Чи слід залишити залежні обʼєкти без власника.
  ef06d73c77960497: Якщо true/false, завершувач "orphan" буде відповідно додано до списку завершувачів обʼєкта або вилучено з нього.
  307578090bb2c8bb: Можна задати або це поле, або PropagationPolicy, але не обидва.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- b73f864cdd1ed1ec: Ці умови потрібно виконати, перш ніж відбудеться видалення.
  d12298d708e8fe41: Якщо це неможливо, буде повернено статус 409 Conflict.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- da02786093c8abf5: Чи виконуватиметься збирання сміття і як саме.
  422c6fccce68ddd1: Можна задати або це поле, або OrphanDependents, але не обидва.
  11240225e45aa91c: Типова політика визначається наявним завершувачем, заданим у metadata.finalizers, і типовою політикою конкретного ресурсу.
  f90241dca51ff741: 'Допустимі значення: ''Orphan'' — залишити залежні обʼєкти без власника; ''Background'' — дозволити збирачу сміття видалити залежні обʼєкти у фоні; ''Foreground'' — каскадна політика, яка видаляє всі залежні обʼєкти на передньому плані.'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 17d16e32ba07bda7: FieldSelectorRequirement — це селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d: key — це ключ селектора полів, до якого застосовується вимога.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29: operator описує відношення ключа до набору значень.
  ee757d922cf17d38: 'Допустимі оператори: In, NotIn, Exists, DoesNotExist.'
  d17205a0dd3d4f9b: У майбутньому список операторів може розширитися.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895: values — це масив рядкових значень.
  4e469ecf9ab77276: Якщо оператор — In або NotIn, масив values повинен бути непорожнім.
  3008640a72b9c77d: Якщо оператор — Exists або DoesNotExist, масив values повинен бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 034c4e6dbd95b053: FieldsV1 зберігає набір полів у форматі JSON, у структурі даних, подібній до префіксного дерева (trie).
- 464bdacc2a0e2abb: 'Кожен ключ — це або ''.'', що позначає саме поле (такому ключу завжди відповідає порожній набір), або рядок, що позначає підполе чи елемент. Рядок матиме один із цих чотирьох форматів: ''f:<name>'', де <name> — імʼя поля в структурі або ключ у мапі; ''v:<value>'', де <value> — точне значення елемента списку у форматі json; ''i:<index>'', де <index> — позиція елемента в списку; ''k:<keys>'', де <keys> — мапа, що зіставляє ключові поля елемента списку з їхніми унікальними значеннями. Якщо ключу відповідає порожнє значення Fields, поле, яке цей ключ позначає, входить до набору.'
- c929cc1d567795ab: Точний формат визначено в sigs.k8s.io/structured-merge-diff
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 3cd1b49ae3b35cfd: GroupResource визначає групу (Group) і ресурс (Resource), але не вимагає версії.
  84c2eb01c2fc4c71: Це корисно для ідентифікації понять на етапах пошуку без використання частково дійсних типів
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 2a706efd39130ea8: GroupVersion містить рядки "group/version" і "version" певної версії.
  9db7767069246a12: Його зроблено структурою, щоб зберегти розширюваність.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- 41e2c178d026cd09: groupVersion визначає групу та версію API у форматі "group/version"
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249: version визначає версію у форматі "version".
  7e08f02b906abf98: Це позбавляє клієнтів потреби розділяти GroupVersion.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 2f73a69e40e381c3: Селектор міток — це запит за мітками до набору ресурсів.
  e517d080aa506652: Результати matchLabels і matchExpressions поєднуються логічним «І».
  912108cb46727f4e: Порожній селектор міток охоплює всі обʼєкти.
  5e9654630cf3f55f: Селектор міток зі значенням null не охоплює жодного обʼєкта.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- 441a136c35a4e234: matchExpressions — це список вимог селектора міток.
  853e2c3a8aecf0cf: Вимоги поєднуються логічним «І».
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 8374e5fef13dcc74: matchLabels — це мапа пар {key,value}.
  b1d8bbd4e4b47b53: Одна пара {key,value} у мапі matchLabels еквівалентна елементу matchExpressions, у якому поле key дорівнює "key", оператор — "In", а масив values містить лише "value".
  ad67aaa537a3faeb: Вимоги поєднуються логічним «І».
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- b37b597dc6235fe7: Вимога селектора міток — це селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c: key — це ключ мітки, до якого застосовується селектор.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29: operator описує відношення ключа до набору значень.
  b5102a147f0358b0: 'Допустимі оператори: In, NotIn, Exists і DoesNotExist.'
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895: values — це масив рядкових значень.
  4e469ecf9ab77276: Якщо оператор — In або NotIn, масив values повинен бути непорожнім.
  3008640a72b9c77d: Якщо оператор — Exists або DoesNotExist, масив values повинен бути порожнім.
  4c6220bdd0f5d000: Під час застосування strategic merge patch цей масив замінюється.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 55e52a59c019e7cd: ListMeta описує метадані, обовʼязкові для синтетичних ресурсів, зокрема списків і різних обʼєктів статусу.
  faee20e2ff043b6d: Ресурс може мати лише одне з {ObjectMeta, ListMeta}.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- 35b44e8b89c4d164: continue може бути задано, якщо користувач установив ліміт кількості елементів, що повертаються, і це поле вказує, що на сервері є ще дані.
  54ac154acfbc43ab: Значення непрозоре, і його можна використати для ще одного запиту до точки доступу, яка надала цей список, щоб отримати наступний набір доступних обʼєктів.
  b96a82948173beca: Продовжити узгоджений список може бути неможливо, якщо змінилася конфігурація сервера або минуло більше ніж кілька хвилин.
  a29b940720e0a9b0: Поле resourceVersion, повернене в разі використання цього значення continue, буде ідентичним значенню в першій відповіді, крім випадку, коли ви отримали цей токен із повідомлення про помилку.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- a777e07b1cca4181: remainingItemCount — це кількість подальших елементів списку, не включених до цієї відповіді зі списком.
  be958a487f3c9edb: Якщо запит на список містив селектори міток або полів, кількість решти елементів невідома, і поле залишиться незаданим та буде пропущено під час серіалізації.
  3b5c2f2e64c65d97: Якщо список повний (або тому, що його не розділено на частини, або тому, що це остання частина), елементів більше не залишилося, і це поле залишиться незаданим та буде пропущено під час серіалізації.
  af5d75dc0756ddc4: Сервери, старіші за v1.15, не задають цього поля.
  5d694540ce94c247: Призначення remainingItemCount — *приблизне оцінювання* розміру колекції.
  6e98fd4909bd8b3c: Клієнтам не слід покладатися на те, що remainingItemCount задано або що це значення точне.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- 5be012ff4842622e: Рядок, який ідентифікує внутрішню версію цього обʼєкта на сервері і за яким клієнти можуть визначати, коли обʼєкти змінилися.
  12ec355b1957b0fb: Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін.
  1753836c955f917f: Заповнюється системою.
  a4fe8178edc42cd8: Лише для читання.
  e19adbcba7c11483: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- ed087fdeb07af8eb: 'Застаріло: selfLink — це збережене задля сумісності поле лише для читання, яке система більше не заповнює.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- 2f4461a58c180f14: shardInfo задається, коли список є відфільтрованою підмножиною повної колекції, вибраною селектором шарда в запиті.
  191954a9afffd4e6: Це поле повторює селектор, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді з різних шардів.
  da9139376e304686: Клієнтам не слід кешувати поділені на шарди відповіді зі списками як повне подання колекції.
- 0b14c4e141a6521f: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості ShardedListAndWatch.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 7810116f66422ce7: ManagedFieldsEntry складається з ідентифікатора робочого процесу, набору полів (FieldSet) і версії групи ресурсу, до якого застосовується цей набір.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 452c0a1fa7e977f1: APIVersion визначає версію цього ресурсу, до якої застосовується цей набір полів.
  520c80c4f94bd123: Формат — "group/version", як і в полі верхнього рівня APIVersion.
  d098c5999ff61bd6: Версію набору полів потрібно відстежувати, бо його неможливо перетворити автоматично.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- f442f8d61cc1d63c: FieldsType — це дискримінатор різних форматів і версій полів.
  ac1b542a8aa629e4: 'Наразі є лише одне можливе значення: "FieldsV1"'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 7505756fba1ab657: FieldsV1 містить першу версію формату JSON, описану в типі "FieldsV1".
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 220299764b14e292: Manager — це ідентифікатор робочого процесу, який керує цими полями.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 7c798d175011a4ea: Operation — це тип операції, унаслідок якої створено цей ManagedFieldsEntry.
  d5e4306d4cfcfe2b: Допустимі значення цього поля — лише 'Apply' і 'Update'.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- 491dc6caa3fa4d31: Subresource — це імʼя підресурсу, через який оновлено цей обʼєкт, або порожній рядок, якщо обʼєкт оновлено через основний ресурс.
  2fe01e8799162a5a: Значення цього поля використовується, щоб розрізняти менеджерів, навіть якщо вони мають однакове імʼя.
  47daf47d2bd3cdad: Наприклад, оновлення статусу відрізнятиметься від звичайного оновлення з тим самим імʼям менеджера.
  e8b85ecd42c56653: Зауважте, що поле APIVersion не повʼязане з полем Subresource і завжди відповідає версії основного ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e6790c19434e740c: Time — це позначка часу, коли було додано запис ManagedFields.
  da762669818c545f: Позначка часу також оновиться, якщо буде додано поле або якщо менеджер змінить значення будь-якого з полів, якими володіє, чи вилучить поле.
  fe70af989f726122: Позначка часу не оновлюється, коли поле вилучається із запису через те, що його перебрав на себе інший менеджер.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 1901fd4f7beefe17: MicroTime — це варіант Time з точністю до мікросекунд.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 1c2a0bf19e6f99b5: ObjectMeta — це метадані, обовʼязкові для всіх ресурсів, що зберігаються, зокрема для всіх обʼєктів, які користувачам потрібно створювати.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- 25d087fcf25b088f: Annotations — це неструктурована мапа ключів і значень, яка зберігається разом із ресурсом і яку зовнішні інструменти можуть задавати, щоб зберігати й отримувати довільні метадані.
  26c4004176488340: Запити за анотаціями неможливі, а під час зміни обʼєктів анотації слід зберігати.
  ce45d0d964c72f5e: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- 669aecd706f1fed7: CreationTimestamp — це позначка часу, що відповідає часу сервера на момент створення цього обʼєкта.
  58129ede2d8693e1: Не гарантовано, що між окремими операціями її буде задано в порядку «відбулося раніше» (happens-before).
  a1fbfd853ca63a4c: Клієнтам не дозволено задавати це значення.
  47a0fe666e49150a: Його подано у форматі RFC3339 і в UTC.
- 72e6a55bde6b93f9: Заповнюється системою.
  4ba557a3c1153c36: Лише для читання.
  53fff2ed957aedd5: Для списків — null.
  db3d2018618fa3ab: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- c804b9f3439b9782: Кількість секунд, протягом яких цей обʼєкт може належним чином завершити роботу, перш ніж його буде вилучено із системи.
  0e50a4de3cf9bbd4: Задається лише тоді, коли задано й `deletionTimestamp`.
  67568f86db4e0da6: Значення можна лише зменшувати.
  44eae1a4ab9b9038: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 6c625c24ab523564: DeletionTimestamp — це дата й час у форматі RFC 3339, коли цей ресурс буде видалено.
  2de258dd487cd617: Це поле задає сервер, коли користувач запитує належне видалення, і клієнт не може задати його безпосередньо.
  1f17957b4f8dca64: Очікується, що ресурс буде видалено (його більше не буде видно в списках ресурсів, і до нього не можна буде звернутися за імʼям) після часу, указаного в цьому полі, щойно список finalizers стане порожнім.
  88f7292cdfadeceb: Поки список finalizers містить елементи, видалення заблоковано.
  a0a0dbf9a8fdf09c: Щойно deletionTimestamp задано, це значення не можна скасувати або перенести далі в майбутнє, хоча його можна перенести на раніший час, а ресурс може бути видалено раніше за цей момент.
  121290e0dd2ca172: Наприклад, користувач може запитати видалення пода через 30 секунд.
  5a07ea4af92d90e0: У відповідь kubelet надішле контейнерам у поді сигнал належного завершення роботи.
  38d527be4f0eeb7a: Після цих 30 секунд kubelet надішле контейнеру сигнал примусового завершення (SIGKILL), а після очищення вилучить под з API.
  f98645fd8e820ce5: У разі розділення мережі цей обʼєкт може існувати й після цієї позначки часу, доки адміністратор або автоматизований процес не зможе визначити, що роботу ресурсу повністю завершено.
  326b823dc4e4b280: Якщо поле не задано, належного видалення обʼєкта не запитували.
- 636d49cc80c5bb6d: Заповнюється системою в разі запиту на належне видалення.
  b84ccc96af068801: Лише для читання.
  5c35871d35000f3d: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- d7747003b3c00c4a: Список повинен бути порожнім, перш ніж обʼєкт буде видалено з реєстру.
  785a32fba4d46ff1: Кожен елемент — це ідентифікатор відповідального компонента, який вилучить цей елемент зі списку.
  d186deae3c1e0f50: Якщо deletionTimestamp обʼєкта не дорівнює nil, елементи цього списку можна лише вилучати.
  d3392ba6ad538178: Завершувачі можуть оброблятися й вилучатися в будь-якому порядку.
  64124b8a375e0b8c: Дотримання порядку НЕ забезпечується, бо це створює значний ризик зависання завершувачів.
  7fe53ce96e3fb248: 'finalizers — спільне поле: будь-який виконавець, що має дозвіл, може змінити в ньому порядок.'
  8c2f0b8d577384c8: Якщо список завершувачів обробляється по порядку, це може призвести до ситуації, коли компонент, відповідальний за перший завершувач у списку, чекає на сигнал (значення поля, зовнішню систему чи щось інше) від компонента, відповідального за завершувач далі в списку, що спричиняє взаємне блокування.
  1170fcd0a22dc7f2: Без примусового порядку завершувачі можуть самі узгоджувати порядок між собою й не вразливі до змін порядку в списку.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 310f1f0336e82a92: GenerateName — це необовʼязковий префікс, який сервер використовує для генерування унікального імені, ЛИШЕ ЯКЩО поле Name не вказано.
  c1113b139d7db436: Якщо це поле використано, імʼя, повернене клієнту, відрізнятиметься від переданого.
  686bcb54f3b5609a: Це значення також буде поєднано з унікальним суфіксом.
  81288a62522d4226: Для вказаного значення діють ті самі правила перевірки, що й для поля Name, і його може бути скорочено на довжину суфікса, потрібного, щоб зробити значення унікальним на сервері.
- 801f8e3124f019ec: Якщо це поле вказано, а згенероване імʼя вже існує, сервер поверне 409.
- 506297ad697d7623: Застосовується, лише якщо Name не вказано.
  12d29cb48c529c0a: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- 0be9c95b6c8c4dc0: Порядковий номер, що позначає певне покоління бажаного стану.
  797914e057aca6af: Заповнюється системою.
  606e8257cd482b8e: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 2c15101812bbd047: Мапа рядкових ключів і значень, за якими можна впорядковувати обʼєкти й розподіляти їх за категоріями (визначати область дії та вибирати).
  757a17dd58997cf9: Може відповідати селекторам контролерів реплікації та сервісів.
  8de5259e521363b0: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 1a1358d8ceebbb3b: ManagedFields зіставляє ідентифікатор робочого процесу та версію з набором полів, якими керує цей робочий процес.
  71c8304c525fc315: Це потрібно здебільшого для внутрішніх службових цілей, і в користувачів, як правило, не має виникати потреби задавати чи розуміти це поле.
  c6c5303e3f47bf7a: Робочим процесом може бути імʼя користувача, імʼя контролера або імʼя певного шляху застосування, як-от "ci-cd".
  32dec3a8d34ef444: Набір полів завжди має ту версію, яку робочий процес використовував, коли змінював обʼєкт.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- f7d5d7c281e7dbc5: Name має бути унікальним у межах простору імен.
  746bf72bfd0d842f: Обовʼязкове під час створення ресурсів, хоча деякі ресурси можуть дозволяти клієнту запитати автоматичне генерування відповідного імені.
  9d6068c33689104a: Name призначено насамперед для ідемпотентності створення та для визначення конфігурації.
  86d826ad962331f7: Не можна оновити.
  8f61304c3b4a4972: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- d28430dbcb5a4383: Namespace визначає простір, у межах якого кожне імʼя повинне бути унікальним.
  e5900ef0fbeb0477: Порожній простір імен еквівалентний простору імен "default", але канонічним поданням є "default".
  4455ad1af929dcde: Не всі обʼєкти повинні належати до простору імен — для обʼєктів, які до нього не належать, значення цього поля буде порожнім.
- 3f413211404575bd: Має бути у форматі DNS_LABEL.
  20cf6c5d764078c6: Не можна оновити.
  13dfddd6a8fb96d3: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 61a530f22af74176: Список обʼєктів, від яких залежить цей обʼєкт.
  e71f28c4507ce08a: Якщо ВСІ обʼєкти в списку видалено, цей обʼєкт буде видалено під час збирання сміття.
  95ed5ac60ec2fdb7: Якщо цим обʼєктом керує контролер, один з елементів цього списку вказуватиме на цей контролер, і поле controller у ньому дорівнюватиме true.
  e7ee3dd63dbe0a87: Не може бути більше ніж один контролер, що керує обʼєктом.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- ddc9477cf7f573d8: Непрозоре значення, яке позначає внутрішню версію цього обʼєкта і за яким клієнти можуть визначати, коли обʼєкти змінилися.
  4246add05a83df8d: Його можна використовувати для оптимістичного керування паралелізмом, виявлення змін та операції спостереження за ресурсом або набором ресурсів.
  42f5f2904979b754: Клієнти повинні вважати ці значення непрозорими й передавати їх назад серверу без змін.
  cd2439a0b3eaa8a9: Вони можуть бути дійсними лише для певного ресурсу або набору ресурсів.
- d9aecb98501a4bc4: 'Заповнюється системою. Лише для читання. Клієнти повинні вважати значення непрозорим. Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- ba1a70c63f4d4723: UID — це унікальне в часі й просторі значення для цього обʼєкта.
  cf1546897ebe0e4d: Як правило, його генерує сервер після успішного створення ресурсу, і його не дозволено змінювати в операціях PUT.
- 72e6a55bde6b93f9: Заповнюється системою.
  4ba557a3c1153c36: Лише для читання.
  e78ac5eddb10ae5d: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 4eb73b0b673dfa4d: OwnerReference містить достатньо інформації, щоб ідентифікувати обʼєкт-власник.
  f43ef992f7067082: Обʼєкт-власник повинен бути в тому самому просторі імен, що й залежний обʼєкт, або бути обʼєктом рівня кластера, тож поля namespace немає.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- b89d68c4a78ed89d: Якщо true ТА якщо власник має завершувач "foregroundDeletion", власника не можна видалити зі сховища «ключ — значення», доки не буде вилучено це посилання.
  f852ff0805ab9e53: Про те, як збирач сміття взаємодіє з цим полем і забезпечує видалення на передньому плані, див. https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion.
  d730ceebaa38d9f0: Стандартно — false.
  b86c3ce4bf4e194d: Щоб задати це поле, користувачу потрібен дозвіл "delete" щодо власника, інакше буде повернено 422 (Unprocessable Entity).
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- 1bee68707ed92b80: Якщо true, це посилання вказує на контролер, що керує обʼєктом.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- 2595d45e743ed5cc: Імʼя обʼєкта, на який указує посилання.
  0e1a265544b5e80f: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 2c3b17a109b002e7: UID обʼєкта, на який указує посилання.
  fd0feb57fb50f728: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 9ffce6a1015b955f: Patch надає тілу запиту PATCH до Kubernetes конкретні імʼя й тип.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- adfa92d75d94b681: Передумови (Preconditions) потрібно виконати, перш ніж відбудеться операція (оновлення, видалення тощо).
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 5f08f4ae3b34e5ce: Визначає цільове значення ResourceVersion
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 0d556868018138df: Визначає цільовий UID.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
- b4f5e9302c0b8063: ServerAddressByClientCIDR допомагає клієнту визначити, яку адресу сервера слід використовувати, залежно від того, якому `clientCIDR` він відповідає.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
- a07c9484dcd3a145: CIDR, з яким клієнти можуть зіставити свою IP-адресу, щоб визначити, яку адресу сервера слід використовувати.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
- 4a5f46ba2cd34bf6: Адреса цього сервера, придатна для клієнта, що відповідає наведеному вище CIDR.
  3e01751580ade4d7: Це може бути hostname, hostname:port, IP або IP:port.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
- ba5a0ff582ff917d: ShardInfo описує селектор шарда, з яким було сформовано відповідь зі списком.
  19b3788a16848ae8: Якщо ShardInfo є у відповіді зі списком, цей список — відфільтрована підмножина.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
- 84351232bc2e5177: selector — це рядок селектора шарда із запиту, повторений у відповіді, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді з кількох шардів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 925fac8c3fedfb56: Status — це значення, яке повертають виклики, що не повертають інших обʼєктів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- 3a41eb964e56bb33: Пропонований код повернення HTTP для цього статусу або 0, якщо його не задано.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- 5a953720841d5bf7: Розширені дані, повʼязані з причиною.
  eb31d770e3526a4d: Кожна причина може визначати власні розширені подробиці.
  fd129477a3993459: Це поле необовʼязкове, і не гарантовано, що повернені дані відповідатимуть будь-якій схемі, крім визначеної типом причини.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 53ec32defcf828b9: Машиночитаний опис того, чому ця операція має статус "Failure".
  635e207743f4ee8a: Якщо це значення порожнє, інформації немає.
  f1db838eb7d34e31: Reason уточнює код статусу HTTP, але не перевизначає його.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- 7128542cc4800d1a: Статус операції.
  0a3738dc076b0df0: 'Одне зі значень: "Success" або "Failure".'
  c66b651f32700d79: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- df80e4ee6d438dcf: StatusCause надає більше інформації про збій api.Status, зокрема у випадках, коли сталося кілька помилок.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- 99026cc47f2a7833: Поле ресурсу, яке спричинило цю помилку, з імʼям, як у серіалізації JSON.
  36f7cf1fae7def30: Може містити крапковий і постфіксний запис для вкладених атрибутів.
  90251239873ecb7d: Масиви індексуються з нуля.
  3f97e212a44d6b33: Поля можуть траплятися в масиві причин більше ніж один раз, бо поле може мати кілька помилок.
  0f640d053b93a35e: Необовʼязкове.
- 1ccd8be7b6b7b788: '"name" — поле "name" поточного ресурсу'
- 155983a4825ecac2: '"items[0].name" — поле "name" першого елемента масиву в "items"'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- d3085c1b5cddc8f3: Зрозумілий людині опис причини помилки.
  c13c51bacb49b025: Це поле можна показувати читачеві без змін.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- bc4841b3e6ca7434: Машиночитаний опис причини помилки.
  a6d3c1a9557a811a: Якщо це значення порожнє, інформації немає.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- d4af7ff38ed01737: StatusDetails — це набір додаткових властивостей, які сервер МОЖЕ задати, щоб надати додаткову інформацію про відповідь.
  500ff6c466594436: Поле Reason обʼєкта Status визначає, які атрибути буде задано.
  530c7f96c40b5ae9: Клієнти повинні ігнорувати поля, що не відповідають визначеному типу кожного атрибута, і їм слід припускати, що будь-який атрибут може бути порожнім, недопустимим або недостатньо визначеним.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- c8cc8f912ae5fd8c: Масив Causes містить докладніші відомості, повʼязані зі збоєм StatusReason.
  4d87f4185f759da6: Не всі значення StatusReason можуть надавати докладні причини.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- e26fefadb8f737a0: Атрибут group ресурсу, повʼязаного зі StatusReason статусу.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- 334fcaf5d26def2b: Атрибут kind ресурсу, повʼязаного зі StatusReason статусу.
  9d5e789cc38e870a: У деяких операціях може відрізнятися від Kind запитаного ресурсу.
  02f0cfac914c37c6: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- c2ff784304aa6813: Атрибут name ресурсу, повʼязаного зі StatusReason статусу (коли є одне імʼя, яке можна описати).
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- 611cd1530fd09326: Якщо вказано — час у секундах, після якого слід повторити операцію.
  cb4415e574bdbc0c: Деякі помилки можуть означати, що клієнт повинен виконати іншу дію; для таких помилок це поле може вказувати, скільки чекати перед виконанням цієї іншої дії.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- af3ce1f4f67615b1: 'UID ресурсу (коли є один ресурс, який можна описати). Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 531426058e629825: Time — це обгортка навколо `time.Time`, для якої маршалінг у YAML і JSON виконується правильно.
  e8bb3782f56c4ca4: Обгортки є для багатьох фабричних методів пакета `time`.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ae550bd77685abef: Event описує одну подію ресурсу, за яким ведеться спостереження.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- bef6ae06f99fdd20: 'Object — це:'
- 71851d93a98b0f5a: 'Якщо Type дорівнює Added або Modified: новий стан обʼєкта.'
- b4a43b1b284e11a9: 'Якщо Type дорівнює Deleted: стан обʼєкта безпосередньо перед видаленням.'
- de3611f3f48b8acf: 'Якщо Type дорівнює Error: рекомендовано *Status; залежно від контексту можуть бути доречними й інші типи.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 2bddc53999875be4: RawExtension використовується для зберігання розширень у зовнішніх версіях.
- d3ec8a96e24cd42a: Щоб скористатися цим, створіть поле типу RawExtension у своїй зовнішній версіонованій структурі та поле типу Object у внутрішній структурі.
  94efe377a476c426: Також потрібно зареєструвати різні типи своїх втулків.
- f6b9b398cb1e1b0a: '// Внутрішній пакет:'
- 4a069552b57958fd: '// Зовнішній пакет:'
- 89a0f4c6eba7a03b: '// Під час передавання JSON матиме приблизно такий вигляд:'
- 175f2485eaefaca5: Отже, що відбувається?
  479fcc65efafea56: Спершу Decode за допомогою json або yaml виконує демаршалінг серіалізованих даних у ваш зовнішній MyAPIObject.
  02cf1a3d1b1d2190: Унаслідок цього необроблений JSON зберігається, але не розпаковується.
  26ccfb09f4169e5d: Наступний крок — копіювання (за допомогою pkg/conversion) у внутрішню структуру.
  e081ed75ee5cd9db: У DefaultScheme пакета runtime встановлено функції перетворення, які розпакують JSON, збережений у RawExtension, перетворять його на обʼєкт правильного типу й збережуть в Object.
  7a30ba6c3ae3bd4d: '(TODO: якщо обʼєкт має невідомий тип, буде створено й збережено обʼєкт runtime.Unknown.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- 8098a7ebb11362bf: IntOrString — це тип, що може містити int32 або рядок.
  dc4dd85d4c189e4c: Під час маршалінгу та демаршалінгу JSON чи YAML він видає або приймає внутрішній тип.
  ab1f8095c3ce1699: Завдяки цьому поле JSON може, наприклад, приймати імʼя або число.
io.k8s.apimachinery.pkg.version.Info:
- 1b21e3d4cc563ed6: Info містить відомості про версії.
  5673c7cc23843d80: Те, як ми хочемо поширювати ці відомості.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e8fb51728574c153: EmulationMajor — це старший номер емульованої версії
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 6d784d68de4d3ab7: EmulationMinor — це молодший номер емульованої версії
io.k8s.apimachinery.pkg.version.Info/major:
- 1175e2dcc4f40722: Major — це старший номер версії виконуваного файлу
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- 618b0a5f215da555: MinCompatibilityMajor — це старший номер мінімальної сумісної версії
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- 64b249b9747aaf13: MinCompatibilityMinor — це молодший номер мінімальної сумісної версії
io.k8s.apimachinery.pkg.version.Info/minor:
- 3d5c47df62f4b98c: Minor — це молодший номер версії виконуваного файлу
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceList/items:
- 378d6cf8fbbb6477: Items — це список обʼєктів {kind}
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f: Отримання відомостей про групу.
operations/getCodeVersion:
- 11026bfae964c909: Отримання відомостей про версію цього сервера.
operations/getCoreAPIVersions:
- 5e00f5205e2acd25: Отримання доступних версій API.
operations/getCoreV1APIResources:
- 755d237d30af6e83: Отримання доступних ресурсів.
operations/getServiceAccountIssuerOpenIDConfiguration:
- 0105ae6efa2ac4ea: Отримання конфігурації OpenID видавця службових облікових записів, відомої також як «документ виявлення OIDC».
operations/getServiceAccountIssuerOpenIDKeyset:
- 16c720781c3ac512: Отримання OpenID JSON Web Key Set видавця службових облікових записів (містить відкриті ключі для перевірки токенів).
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd: 'Застаріло: натомість використовуйте параметр ''watch'' з операцією отримання списку.'
operations/watchCoreV1NamespacedConfigMap:
- 2f655ad2124c90b6: 'Застаріло: натомість використовуйте параметр ''watch'' з операцією отримання списку, відфільтрованого до одного елемента параметром ''fieldSelector''.'
parameters/allowWatchBookmarks:
- 4a68356c35ed1625: allowWatchBookmarks запитує події спостереження типу "BOOKMARK".
  7d47cab735a881ba: Сервери, які не реалізують закладок, можуть ігнорувати цей прапорець, а закладки надсилаються на розсуд сервера.
  b0dafac8d55b9d37: Клієнтам не слід припускати, що закладки повертаються з якимось певним інтервалом, і не можна припускати, що сервер надішле хоча б одну подію BOOKMARK протягом сеансу.
  4b2350406319dcc3: Якщо це не спостереження, це поле ігнорується.
parameters/command:
- 54106a9159f29dac: Command — це віддалена команда, яку потрібно виконати.
  be9f55f22bbea4c3: Масив argv.
  6b262e914def2eca: Не виконується в командній оболонці.
parameters/container.attach:
- d37ee2fc06d66ed6: Контейнер, у якому потрібно виконати команду.
  22d1d64b4baee3f5: Якщо под має лише один контейнер, стандартно використовується він.
parameters/container.exec:
- 983ca50aa7121325: Контейнер, у якому потрібно виконати команду.
  1725dc3b6cef91a5: Якщо под має лише один контейнер, стандартно використовується він.
parameters/container.log:
- 31d0d32d8702ff40: Контейнер, журнал якого потрібно передавати потоком.
  085f96bea1414023: Якщо под має лише один контейнер, стандартно використовується він.
parameters/continue:
- f7631b22dd212b40: Параметр continue слід задавати, коли потрібно отримати від сервера більше результатів.
  2e15fd2db686f072: Оскільки це значення визначає сервер, клієнти можуть використовувати значення continue лише з результату попереднього запиту з ідентичними параметрами рядка запиту (крім значення continue), а сервер може відхилити значення continue, якого не розпізнає.
  90ea6e36803c4f9d: Якщо вказане значення continue більше не дійсне через завершення строку дії (зазвичай від пʼяти до пʼятнадцяти хвилин) або через зміну конфігурації на сервері, сервер відповість помилкою 410 ResourceExpired разом із токеном continue.
  852c88e85ca91162: Якщо клієнту потрібен узгоджений список, він повинен почати отримання списку заново без поля continue.
  6c3914e56ddb8295: 'Інакше клієнт може надіслати ще один запит на список із токеном, отриманим разом із помилкою 410, і сервер відповість списком, який починається з наступного ключа, але взятий із найновішого знімка, не узгодженого з попередніми результатами списку: обʼєкти, створені, змінені або видалені після першого запиту на список, буде включено до відповіді, якщо їхні ключі йдуть після «наступного ключа».'
- 44e2718bee6c7bf3: Це поле не підтримується, коли watch дорівнює true.
  7eb7f0ecc68b76f3: Клієнти можуть розпочати спостереження від останнього значення resourceVersion, яке повернув сервер, і не пропустити жодних змін.
parameters/fieldManager:
- 597d2ef2247a37d5: fieldManager — це імʼя, повʼязане з виконавцем або сутністю, що вносить ці зміни.
  b3d40c2b12ec14b7: Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint.
parameters/fieldManager.patch:
- 597d2ef2247a37d5: fieldManager — це імʼя, повʼязане з виконавцем або сутністю, що вносить ці зміни.
  b3d40c2b12ec14b7: Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint.
  aa56f0f36d8ea4a0: Це поле обовʼязкове для запитів застосування (application/apply-patch), але необовʼязкове для інших типів патчів (JsonPatch, MergePatch, StrategicMergePatch).
parameters/fieldSelector:
- efa2de78bfef0a35: Селектор, що обмежує список повернених обʼєктів за їхніми полями.
  20bd7bcc9ebf5fe5: Стандартно — усі обʼєкти.
parameters/fieldValidation:
- 4243e7ed6d537c13: fieldValidation указує серверу, як обробляти в запиті (POST/PUT/PATCH) обʼєкти, що містять невідомі або дубльовані поля.
  ed4dbf58fc45da67: 'Допустимі значення:'
- 9e11dd68f75e410d: 'Ignore: усі невідомі поля ігноруватимуться й без попередження відкидатимуться з обʼєкта, а з дубльованих полів ігноруватимуться всі, крім останнього, на яке натрапить декодер.'
  2d73cabc83f3de9c: Це стандартна поведінка у версіях, раніших за v1.23.
- f40678dd4dbb166d: 'Warn: через стандартний заголовок відповіді для попереджень буде надіслано попередження для кожного невідомого поля, відкинутого з обʼєкта, і для кожного виявленого дубльованого поля.'
  2346489163dbf5f1: Запит усе одно завершиться успішно, якщо немає інших помилок, і з будь-яких дубльованих полів буде збережено лише останнє.
  ac8cbf5dd741c011: Це стандартне значення у v1.23+
- 01187b7fbed7000b: 'Strict: запит завершиться помилкою BadRequest, якщо з обʼєкта було б відкинуто будь-які невідомі поля або якщо є будь-які дубльовані поля.'
  5c694a25546242e6: Помилка, яку поверне сервер, міститиме всі виявлені невідомі та дубльовані поля.
parameters/follow:
- b03d498492484e96: Стежити за потоком журналу пода.
  b0d1a21fbaf8c335: Стандартно — `false`.
parameters/force:
- 73c0439803bc22f1: Force «примусово» виконує запити застосування (Apply).
  140e47e6cbe7d87a: Це означає, що користувач знову заволодіє конфліктними полями, якими володіють інші люди.
  166323e0672bcd3b: Прапорець Force не можна задавати для запитів патчу, які не є запитами застосування.
parameters/insecureSkipTLSVerifyBackend:
- 37d0d6cf29120424: insecureSkipTLSVerifyBackend указує, що сервер API не має перевіряти дійсність серверного сертифіката бекенда, до якого він підключається.
  8c23e8dc9e8082e6: Через це зʼєднання HTTPS між сервером API та бекендом стане незахищеним.
  3eca0adca4d5736f: Це означає, що сервер API не може перевірити, чи надійшли отримувані дані журналу від справжнього kubelet.
  222d94d7454e21db: Якщо kubelet налаштовано перевіряти облікові дані TLS сервера API, це не означає, що зʼєднання зі справжнім kubelet вразливе до атаки «людина посередині» (наприклад, зловмисник не зміг би перехопити фактичні дані журналу, що надходять від справжнього kubelet).
parameters/labelSelector:
- 9511180b894352c8: Селектор, що обмежує список повернених обʼєктів за їхніми мітками.
  69e8dc62ce558b1c: Стандартно — усі обʼєкти.
parameters/limit:
- c13a2675802a5ca9: limit — це максимальна кількість відповідей, які потрібно повернути для виклику отримання списку.
  a87f73a53a197312: Якщо елементів більше, сервер задасть у полі `continue` метаданих списку значення, яке можна використати з тим самим початковим запитом, щоб отримати наступний набір результатів.
  2d3ef6ac51e10e00: Якщо ліміт задано, може бути повернено менше елементів, ніж запитано (аж до нуля), коли всі запитані обʼєкти відфільтровано, і клієнтам слід визначати, чи доступні ще результати, лише за наявністю поля continue.
  c85c3f763c668f45: Сервери можуть вирішити не підтримувати аргумент limit і тоді повертатимуть усі доступні результати.
  276c2bf7f7eb1caf: Якщо limit указано, а поле continue порожнє, клієнти можуть вважати, що результатів більше немає.
  89ce6e89181107d6: Це поле не підтримується, якщо watch дорівнює true.
- 212c201ea13eda7b: Сервер гарантує, що обʼєкти, повернені з використанням continue, будуть ідентичні результату одного виклику отримання списку без ліміту, тобто жодні обʼєкти, створені, змінені або видалені після надсилання першого запиту, не буде включено до жодного з подальших запитів із продовженням.
  950361361c7c587f: Іноді це називають узгодженим знімком; завдяки цьому клієнт, який використовує limit, щоб отримати дуже великий результат меншими частинами, може бути певен, що побачить усі можливі обʼєкти.
  855cf1dbf3eb10ce: Якщо обʼєкти оновлюються під час отримання списку частинами, повертається та версія обʼєкта, яка була на момент обчислення першого результату списку.
parameters/limitBytes:
- e49471725beaef1e: Якщо задано, це кількість байтів, які буде прочитано із сервера до завершення виведення журналу.
  70abd956f19599ae: Останній рядок журналу може бути неповним, а даних може бути трохи більше або трохи менше за вказаний ліміт.
parameters/logpath:
- 82b18f4f5003bce1: Шлях до журналу.
parameters/name.APIService:
- f53232d2bdcb05f2: Імʼя обʼєкта {kind}.
parameters/namespace:
- a28501bd2b90e34d: Імʼя обʼєкта та область дії авторизації, наприклад для команд і проєктів.
parameters/path:
- 3c56514799c75001: Шлях до ресурсу.
parameters/path.nodes:
- 524ad097a6690efb: Path — це шлях URL для поточного проксі-запиту до вузла.
parameters/path.pods:
- 7723955ccffa6373: Path — це шлях URL для поточного проксі-запиту до пода.
parameters/path.services:
- 7cd479465b84b674: Path — це частина URL, що містить точки доступу сервісу, суфікси та параметри для поточного проксі-запиту до сервісу.
  1493eab7a1642f4a: Наприклад, повний URL запиту — http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy.
  e3046f3234a77bfd: Path — це _search?q=user:kimchy.
parameters/ports:
- 07d4671a5a22eb5c: Список портів для переспрямування. Обовʼязковий у разі використання WebSockets.
parameters/pretty:
- a5aa85a43153e12a: Якщо 'true', вивід форматується для зручного читання.
  d08584f4c3eb05a7: Стандартно — 'false', крім випадку, коли user-agent указує на браузер або інструмент HTTP командного рядка (curl і wget).
parameters/previous:
- df0c8e6aef910e67: Повернути журнал попереднього, завершеного контейнера.
  bc76b0e34f11adb6: Стандартно — `false`.
parameters/resourceVersion:
- 95ad8caa423ba69d: resourceVersion задає обмеження на те, з яких версій ресурсу може обслуговуватися запит.
  febb4ad074a0cd80: Докладніше див. https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions.
- 3c53b58be2b0e709: Стандартно не задано.
parameters/resourceVersionMatch:
- ebe2e406cc46b515: resourceVersionMatch визначає, як resourceVersion застосовується до викликів отримання списку. Наполегливо рекомендовано задавати resourceVersionMatch для викликів отримання списку, у яких задано resourceVersion. Докладніше див. https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions.
parameters/sendInitialEvents:
- 61a9d07f40fa7320: '`sendInitialEvents=true` можна задати разом із `watch=true`.'
  f1a6533d9d378e8c: У такому разі потік спостереження почнеться із синтетичних подій, що відтворюють поточний стан обʼєктів у колекції.
  7135f9d668f5c6bb: Щойно всі такі події буде надіслано, надійде синтетична подія "Bookmark".
  ddc57cfd1ddcd4ba: 'Закладка повідомить ResourceVersion (RV), що відповідає набору обʼєктів, і матиме анотацію `"k8s.io/initial-events-end": "true"`.'
  4e7c11b49e2700fb: Після цього потік спостереження триватиме як звичайно, надсилаючи події спостереження про зміни (після RV) обʼєктів, за якими ведеться спостереження.
- dadf4894c5d5aacb: Коли задано параметр `sendInitialEvents`, потрібно задати й параметр `resourceVersionMatch`.
  78f3804be4f0cc79: 'Семантика запиту спостереження така:'
- 1cbccc0a8990f73c: '`resourceVersionMatch` = NotOlderThan тлумачиться як «дані, щонайменше такі ж нові, як указаний `resourceVersion`», і подія-закладка надсилається, коли стан синхронізовано до `resourceVersion`, щонайменше такого ж свіжого, як указаний у ListOptions.'
  adae7b2b8a9ba049: Якщо `resourceVersion` не задано, це тлумачиться як «узгоджене читання», і подія-закладка надсилається, коли стан синхронізовано принаймні до моменту початку обробки запиту.
- b6f86aac39fcd4e3: '`resourceVersionMatch` має будь-яке інше значення або не задано: повертається помилка Invalid.'
- 68eb360a485caa82: Стандартно — true, якщо `resourceVersion=""` або `resourceVersion="0"` (задля зворотної сумісності), інакше — false.
parameters/shardSelector:
- ad09f245f68ab253: shardSelector обмежує список повернених обʼєктів за допомогою виразу селектора шарда на основі CEL.
  4f3b6c630989123b: 'У цьому форматі функція shardRange() у поєднанні з || (логічним «АБО») задає один або кілька діапазонів хешів:'
- a55621000e20f958: Шляхи полів використовують синтаксис у стилі CEL, що починається від кореня обʼєкта (наприклад, "object.metadata.uid"), а НЕ формат fieldSelector ("metadata.uid").
  92186b00a2c2bba0: 'Наразі підтримуються такі шляхи:'
- 2ef5eb26439be4fb: '`object.metadata.uid`'
- 0f9a77ceeeecd243: '`object.metadata.namespace`'
- 286798128d85f19a: hexStart і hexEnd — це рядкові літерали CEL в одинарних лапках із префіксом '0x', які визначають нижню (включно) і верхню (не включно) межі в просторі 64-бітних хешів FNV-1a.
  67611c4c42e8dbac: Повний діапазон — [0x0, 0x10000000000000000), де верхня межа, яка не включається, дорівнює 2^64.
parameters/sinceSeconds:
- 19284f4b7e61e913: Відносний час у секундах до поточного моменту, починаючи з якого потрібно показувати журнал.
  b3f7397fb33db58a: Якщо це значення передує часу запуску пода, буде повернено лише записи журналу від запуску пода.
  7440f11fbc419672: Якщо це значення в майбутньому, жодних записів журналу не буде повернено.
  889f45f971e4ccfd: 'Можна вказати лише одне з двох: sinceSeconds або sinceTime.'
parameters/stderr.attach:
- 0bf3abdc8ad69282: Stderr, якщо дорівнює true, указує, що stderr потрібно переспрямувати для виклику attach.
  39998bd4a4a47c79: Стандартно — true.
parameters/stderr.exec:
- 069e47ee8e07ad7d: Переспрямувати стандартний потік помилок пода для цього виклику.
parameters/stdin.attach:
- e1feccb3bbf26ff6: Stdin, якщо дорівнює true, переспрямовує стандартний потік введення пода для цього виклику.
  3fb2e1908659946f: Стандартно — false.
parameters/stdin.exec:
- 47be0159f499a9db: Переспрямувати стандартний потік введення пода для цього виклику.
  c86c91a6fbb2b788: Стандартно — `false`.
parameters/stdout.attach:
- 30414b4b277052c7: Stdout, якщо дорівнює true, указує, що stdout потрібно переспрямувати для виклику attach.
  4a5f0de93a03acee: Стандартно — true.
parameters/stdout.exec:
- 3f31c5444396b5db: Переспрямувати стандартний потік виведення пода для цього виклику.
parameters/stream:
- 1a703fd5cd024573: Визначає, який потік журналу контейнера повернути клієнту.
  818f6b4e72609924: 'Допустимі значення: "All", "Stdout" і "Stderr".'
  7755d8e706e89903: Якщо не вказано, використовується "All", і stdout та stderr повертаються впереміш.
  0d412ac7561f1f20: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
parameters/tailLines:
- 4ec7747aabc19284: Якщо задано, це кількість рядків із кінця журналу, які потрібно показати.
  3d799cf6a8a08f7c: Якщо не вказано, журнал показується від створення контейнера або від sinceSeconds чи sinceTime.
  753b25c06b15a41a: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
parameters/timeoutSeconds:
- d5f9e09a614c23b5: Час очікування для виклику отримання списку або спостереження.
  132c17f8d24b6ff9: Він обмежує тривалість виклику незалежно від того, чи є активність.
parameters/timestamps:
- ba53b858ab4f1073: Якщо `true`, на початку кожного рядка журналу додається позначка часу у форматі RFC3339 або RFC3339Nano.
  bb2a413dd36732aa: Стандартно — `false`.
parameters/tty.attach:
- 25f1987aad3f2256: TTY, якщо дорівнює true, указує, що для виклику attach буде виділено tty.
  da3482533e123029: Це передається через середовище виконання контейнерів, тож tty на робочому вузлі виділяє середовище виконання контейнерів.
  7455df3a34d7085e: Стандартно — false.
parameters/tty.exec:
- de993d7f09535724: TTY, якщо дорівнює true, указує, що для виклику exec буде виділено tty.
  cbfc96112190eb1b: Стандартно — false.
parameters/watch:
- 1a53fbbe2edd7904: Спостерігати за змінами описаних ресурсів і повертати їх як потік сповіщень про додавання, оновлення та вилучення.
  4b0f7b3c50ac4654: Укажіть resourceVersion.
