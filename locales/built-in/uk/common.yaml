# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/status:
- 16422000655f2ae3: 'Статус цього стану (condition): `True`, `False` або `Unknown`.'
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b: '{kind} описує поточний стан обʼєкта {item}.'
io.k8s.api.core.v1.Event/message:
- 76d827cee36f1957: Зрозумілий людині текст, що описує статус цієї операції.
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 25a655cde0e30376: Версія API обʼєкта, на який указує посилання.
io.k8s.api.core.v1.ObjectReference/kind:
- c5af91d5f2aa2b51: Вид обʼєкта, на який указує посилання.
  bfbc7de06b9c20ed: 'Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- b7b2bbe5de35c4cb: Коли привʼязку до запиту на том (claim) знято, том видаляється з Kubernetes.
  7eefccb50961318e: Втулок томів повинен підтримувати видалення.
- 73f7907a4a4e04b0: Коли привʼязку до запиту на том (claim) знято, том очищується й повертається до пулу непривʼязаних обʼєктів PersistentVolume.
  ee63259f6a2786a7: Втулок томів повинен підтримувати таке повторне використання.
- 00ad00026b521289: Том залишається в поточній фазі (`Released`), щоб адміністратор міг вручну підготувати його до повторного використання.
  4c3cbb789304d3e9: Стандартна політика — `Retain`.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- f0d2f36861d4c9f7: Ключ мітки, до якого застосовується селектор.
io.k8s.api.scheduling.v1.PriorityClassList/items:
- 4ae5461eca8fb292: Список обʼєктів {kind}.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- ce9cc30f8e2254cb: Значення `.metadata.generation`, на основі якого встановлено цей стан. Наприклад, якщо `.metadata.generation` зараз дорівнює 12, а `.status.conditions[x].observedGeneration` — 9, цей стан застарів щодо поточного стану екземпляра.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223: '{kind} — це список обʼєктів {item}.'
io.k8s.apimachinery.pkg.api.resource.Quantity:
- a5fe7b797205da11: Quantity — це число, подане з фіксованою комою.
  35d49cec89447361: Quantity підтримує зручний маршалінг і демаршалінг у JSON та YAML і має методи доступу `String()` і `AsInt64()`.
- bdeb9b87709e9185: 'Воно серіалізується в такому форматі:'
- 9c4562dc338dd258: За будь-якої з трьох форм показника степеня модуль величини може становити щонайбільше 2^63-1, а величина може мати щонайбільше 3 десяткові знаки.
  c606b20d7fdf9074: Більші числа зводяться до цієї межі, а точніші округлюються вгору.
  eb7b572516946024: Наприклад, `0.1m` округлюється вгору до `1m`.
  fc2c23f938ba3791: Ці обмеження можуть бути розширені в майбутньому, якщо будуть потрібні більші або менші величини.
- 2c808d2beb39afbc: Quantity, розібране з рядка, зберігає тип свого суфікса й знову використовує цей тип під час серіалізації.
- 7f251b171e0ac1c8: 'Перед серіалізацією Quantity зводиться до канонічної форми. Показник степеня або суфікс збільшується чи зменшується, а мантиса відповідно зменшується чи збільшується. Результат має такі властивості:'
- 7f49dfb0cc65fbf8: Точність не втрачається.
- 7cbdc928fd6141b2: Дробової частини немає.
- f16ee6f1eff12545: Показник степеня або суфікс має найбільше можливе значення.
- 93d78b49b71c6cdf: Знак записується лише для відʼємних чисел.
- e3715b25088144fa: '`1.5` серіалізується як `1500m`.'
- fd50e47c077d31c1: '`1.5Gi` серіалізується як `1536Mi`.'
- 5aa11f0f860ae56a: У внутрішньому поданні число НІКОЛИ не є числом із рухомою комою.
  0c5e6031bfeed6a8: У цьому й полягає призначення типу.
- 3cc9f79598f0d876: Значення в неканонічній формі також розбираються, якщо вони правильно сформовані, але записуються назад у канонічній формі.
  0d2f47ae5e610131: Тому слід завжди використовувати канонічну форму або не порівнювати значення як текст (diff).
- 3b6f09752fcce971: Формат навмисно утруднює використання цих чисел без спеціального коду для їхньої обробки. Розрахунок на те, що тоді й автори інших реалізацій скористаються арифметикою з фіксованою комою.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- 1fb82c1052604a6e: APIGroup містить імʼя групи, її підтримувані версії та бажану версію.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27: Імʼя групи.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- 9378f05f4417201a: Версія, якій віддає перевагу сервер API. Імовірно, це версія зберігання.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8924aed469ce555d: Мапа, що зіставляє CIDR клієнтів з адресами сервера, який обслуговує цю групу.
  5e51c7646f005765: Вона допомагає клієнтам дістатися серверів найефективнішим мережевим шляхом.
  1bc39dd85a959f56: Клієнт може використати адресу сервера для того CIDR, якому він відповідає.
  65376733f29692ac: Якщо збігів кілька, слід обрати CIDR із найдовшим збігом.
  0c9287f7c16923b0: Сервер повертає лише ті CIDR, яким, на його думку, клієнт може відповідати.
  b72c09c2475aacf1: Наприклад, головний вузол повертає CIDR внутрішніх IP-адрес, лише якщо клієнт звертається до сервера з внутрішньої IP-адреси.
  659d634c1e662e0f: IP-адресу клієнта сервер бере із заголовка X-Forwarded-For, заголовка X-Real-Ip або з `request.RemoteAddr` (у такому порядку).
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204: Версії, які підтримує ця група.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- d42f4b5442a7b69d: APIGroupList — це список обʼєктів APIGroup, за яким клієнти можуть виявити API за шляхом /apis.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 5fce8adbca64e4ae: Список обʼєктів APIGroup.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- 8aa57001807a9617: APIResource вказує імʼя ресурсу та чи належить він до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0: Список категорій ресурсів, до яких належить цей ресурс (наприклад, `all`).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0: Бажана група ресурсу.
  541908638f640009: Порожнє значення означає групу списку, що містить ресурс.
  ab875b98e927bfe4: Для підресурсів значення може бути іншим, наприклад для Scale.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 96fbec7c58b28a5f: Вид ресурсу (наприклад, `Foo` — вид ресурсу `foo`).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d: Імʼя ресурсу в множині.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e: Вказує, чи належить ресурс до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- eac1aa64c19d530e: Список пропонованих коротких імен ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 066ae60f0cfd3a1f: Імʼя ресурсу в однині. Завдяки йому клієнти можуть працювати з множиною та одниною як із непрозорими значеннями. `singularName` доречніше в повідомленнях про статус одного елемента, а kubectl CLI приймає і однину, і множину.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 9e6c9b179361874d: Хеш версії зберігання, тобто версії, на яку цей ресурс перетворюється під час запису до сховища даних.
  0448a14715398f09: Клієнти повинні вважати значення непрозорим.
  b4576d7d7cd3bafd: Його можна перевіряти лише на рівність.
  12aa9adb8a2cdd83: Це альфа-функція, яку в майбутньому може бути змінено або вилучено.
  54b41c9ccd2acbef: Сервер API заповнює поле, лише якщо ввімкнено функціональну можливість `StorageVersionHash`.
  6ced361fb2b937a6: Поле залишиться необовʼязковим, навіть коли функція стане стабільною.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9: Список підтримуваних дієслів Kubernetes (зокрема `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` і `proxy`).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- ee4c6542aa27e367: Бажана версія ресурсу. Порожнє значення означає версію списку, що містить ресурс. Для підресурсів значення може бути іншим, наприклад v1 у версії v1beta1 групи основного ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- 8c7f235a9277abce: APIResourceList — це список обʼєктів APIResource. Він повідомляє імена ресурсів, які підтримуються в певній групі та версії, і чи належать вони до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- a3132d5bd9d006a5: Група та версія, яких стосується цей APIResourceList.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c: Імена ресурсів і відомості про те, чи належать вони до простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 6361777020271c88: APIVersions перелічує доступні версії, щоб клієнти могли виявити API за шляхом /api — кореневим шляхом API v1, збереженого задля сумісності.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00: Доступні версії API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- 9ddddf0a5826c6f2: Condition містить подробиці про один аспект поточного стану цього ресурсу API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 2583bcc5cbc21121: Час, коли цей стан (condition) востаннє змінив статус.
  d5b7a3051b9f9b6a: Це має бути момент, коли змінився сам стан.
  50950b4752255648: Якщо він невідомий, можна використати час зміни поля API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0: Зрозуміле людині повідомлення з подробицями зміни.
  f4fa953bb5c4516d: Може бути порожнім рядком.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54: Програмний ідентифікатор причини останньої зміни стану.
  656469799b791d18: Автори окремих типів станів можуть визначати очікувані значення цього поля, їхній зміст і те, чи є вони гарантованою частиною API.
  18eae07caac99263: Значення має бути рядком у CamelCase.
  e412f63207beaa80: Це поле не може бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- abe94f0b32ffd701: Тип стану у форматі CamelCase або foo.example.com/CamelCase.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 01ff2a519dbaad7f: DeleteOptions — це параметри, які можна надати під час видалення обʼєкта API.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 9724dadf719d1ec1: Версія схеми, якій відповідає це подання обʼєкта.
  b5a86c35d81c327a: Серверам слід перетворювати схеми, які вони розпізнають, на найновішу внутрішню форму, і вони можуть відхиляти значення, яких не розпізнають.
  df9bcd99f9730736: 'Докладніше: [Угоди API: ресурси](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources)'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 65906a4eafdc38f4: Якщо вказано, зміни не зберігаються.
  13d5011fb1d71060: Недопустиме або нерозпізнане значення призводить до відповіді з помилкою, і запит далі не обробляється.
  7162c1cf9e784f58: 'Допустимі значення:'
- 0d72edaa2cef6576: '`All`: обробляються всі етапи пробного запуску.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- 477d47dc23b2fb52: 'Кількість секунд, через яку обʼєкт слід видалити. Значення повинне бути невідʼємним цілим числом. Значення 0 означає, що обʼєкт видаляється негайно. Якщо значення не вказано, діє стандартний пільговий період (grace period): період самого обʼєкта, якщо його задано, інакше — період його типу.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- da954f0d17ee95c8: 'Якщо `true`, ресурс видаляється небезпечним способом, коли звичайне видалення завершується помилкою через пошкоджений обʼєкт. Ресурс є пошкодженим, якщо його не вдається успішно отримати з базового сховища з однієї з таких причин: (a) Його дані не вдається перетворити, наприклад через помилку розшифрування. (b) Його не вдається декодувати в обʼєкт. Примітка: небезпечне видалення ігнорує обмеження завершувачів, не перевіряє передумов і вилучає обʼєкт зі сховища. ПОПЕРЕДЖЕННЯ: кластер може вийти з ладу, якщо робоче навантаження, повʼязане з небезпечно видаленим ресурсом, покладається на звичайний процес видалення. Цього параметра не можна використовувати без СПРАВДІ повного розуміння наслідків. Стандартно — `false`; користувач повинен увімкнути цей параметр явно.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 8d40f71b6f06064f: 'Вид ресурсу REST, що його представляє цей обʼєкт, у записі CamelCase. Сервери можуть визначити його за точкою доступу, на яку клієнт надсилає запити. Не можна оновити. Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 307578090bb2c8bb: 'Застаріло: натомість слід використовувати `propagationPolicy`, це поле стане застарілим у версії 1.7. Вказує, чи залишаються залежні обʼєкти без власника. Якщо `true`, завершувач `orphan` додається до списку завершувачів обʼєкта. Якщо `false`, він вилучається з цього списку. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- b73f864cdd1ed1ec: Умови, яких потрібно дотримати, перш ніж виконати видалення.
  d12298d708e8fe41: Якщо дотримати їх неможливо, сервер повертає статус 409 Conflict.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- f90241dca51ff741: 'Визначає, чи виконується збирання сміття і як саме. Типова політика залежить від завершувачів, уже заданих у `metadata.finalizers`, і від типової політики для ресурсу. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`. Допустимі значення: `Orphan`: залежні обʼєкти залишаються без власника. `Background`: збирач сміття видаляє залежні обʼєкти у фоні. `Foreground`: видалення каскадне; усі залежні обʼєкти видаляються на передньому плані.'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 17d16e32ba07bda7: FieldSelectorRequirement — це селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d: Ключ селектора полів, до якого застосовується вимога.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29: Визначає, як ключ співвідноситься з набором значень.
  ee757d922cf17d38: Допустимі оператори — `In`, `NotIn`, `Exists` і `DoesNotExist`.
  d17205a0dd3d4f9b: У майбутньому список операторів може розширитися.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895: Масив рядкових значень.
  4e469ecf9ab77276: З операторами `In` і `NotIn` масив повинен бути непорожнім.
  3008640a72b9c77d: З операторами `Exists` і `DoesNotExist` він повинен бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 034c4e6dbd95b053: FieldsV1 зберігає набір полів у форматі JSON, у структурі даних, подібній до префіксного дерева (trie).
- 464bdacc2a0e2abb: 'Кожен ключ — це або `.`, або рядок. Ключ `.` позначає саме поле, і йому завжди відповідає порожній набір. Рядок позначає підполе або елемент і має один із чотирьох форматів: `f:<name>`: поле структури або ключ мапи; `<name>` — його імʼя. `v:<value>`: елемент списку; `<value>` — його точне значення у форматі JSON. `i:<index>`: елемент списку; `<index>` — його позиція. `k:<keys>`: елемент списку; `<keys>` — мапа, що зіставляє його ключові поля з їхніми унікальними значеннями. Якщо значенням ключа є порожнє значення Fields, поле, яке позначає цей ключ, входить до набору.'
- c929cc1d567795ab: Точний формат визначає `sigs.k8s.io/structured-merge-diff`.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 3cd1b49ae3b35cfd: GroupResource вказує групу та ресурс, але не вимагає версії.
  84c2eb01c2fc4c71: Це дає змогу ідентифікувати поняття на етапах пошуку без частково дійсних типів.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 2a706efd39130ea8: GroupVersion містить рядки `group/version` і `version` певної версії.
  9db7767069246a12: Це структура, щоб її можна було розширювати.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- 41e2c178d026cd09: Група та версія API у форматі `group/version`.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249: Версія у форматі `version`.
  7e08f02b906abf98: Вона позбавляє клієнтів потреби розділяти GroupVersion.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 2f73a69e40e381c3: Селектор міток — це запит за мітками набору ресурсів.
  e517d080aa506652: Результати `matchLabels` і `matchExpressions` поєднуються логічним І.
  912108cb46727f4e: Порожній селектор відповідає всім обʼєктам.
  5e9654630cf3f55f: Селектор зі значенням null не відповідає жодному обʼєкту.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- 441a136c35a4e234: Вимоги селектора міток.
  853e2c3a8aecf0cf: Вони поєднуються логічним І.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 8374e5fef13dcc74: Мапа пар `{key,value}`.
  b1d8bbd4e4b47b53: Кожна пара рівнозначна елементу `matchExpressions` з `key` як ключовим полем, оператором `In` і масивом значень, що містить лише `value`.
  ad67aaa537a3faeb: Вимоги поєднуються логічним І.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- b37b597dc6235fe7: Вимога селектора міток складається з ключа, значень і оператора, що повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c: Ключ мітки, до якого застосовується селектор.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29: Визначає, як ключ співвідноситься з набором значень.
  b5102a147f0358b0: Допустимі оператори — `In`, `NotIn`, `Exists` і `DoesNotExist`.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895: Масив рядкових значень.
  4e469ecf9ab77276: З операторами `In` і `NotIn` масив повинен бути непорожнім.
  3008640a72b9c77d: З операторами `Exists` і `DoesNotExist` він повинен бути порожнім.
  4c6220bdd0f5d000: Патч стратегічного злиття замінює цей масив.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 55e52a59c019e7cd: ListMeta — це метадані, обовʼязкові для синтетичних ресурсів, як-от списки та різні обʼєкти статусу.
  faee20e2ff043b6d: Ресурс може мати або ObjectMeta, або ListMeta, але не обидва.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- a29b940720e0a9b0: Токен, за допомогою якого клієнт може запитати більше елементів цього списку. Цей токен може бути задано, якщо користувач обмежив кількість елементів, що повертаються; тоді він показує, що на сервері є ще дані. Значення непрозоре. Новий запит до точки доступу, з якої надійшов цей список, може використати його, щоб отримати наступний набір доступних обʼєктів. Продовжити узгоджений список може бути неможливо після зміни конфігурації сервера або коли минуло більш ніж кілька хвилин. У відповіді на запит із цим токеном `resourceVersion` має те саме значення, що й у першій відповіді, крім випадку, коли токен узято з повідомлення про помилку.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- 6e98fd4909bd8b3c: 'Кількість подальших елементів, не включених до цієї відповіді зі списком. Поле залишається незаданим і пропускається в серіалізованому списку у двох випадках: (a) Запит на список містив селектори міток або полів. Тоді кількість решти елементів невідома. (b) Список повний, бо його не розділено на частини або це остання частина. Тоді елементів більше не залишається. Сервери, старіші за v1.15, залишають це поле незаданим. Поле призначено лише для оцінювання розміру колекції. Клієнтам не слід очікувати, що його задано або що воно точне.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- e19adbcba7c11483: 'Рядок, що ідентифікує внутрішню версію цього обʼєкта на сервері. Клієнти можуть використовувати його, щоб визначити, коли обʼєкти змінилися. Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін. Значення задає система. Лише для читання. Докладніше: [Угоди API: керування паралелізмом і узгодженість](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- ed087fdeb07af8eb: 'Застаріло: система більше не задає цього поля. Поле, збережене лише задля сумісності; лише для читання.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- da9139376e304686: Селектор шарда, застосований до цього списку. Поле задано, якщо список є підмножиною повної колекції, відфільтрованою селектором шарда із запиту. Селектор надсилається назад, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді для кількох шардів. Клієнтам не слід кешувати відповідь для шарда як повне подання колекції.
- 0b14c4e141a6521f: Потребує ввімкненої функціональної можливості `ShardedListAndWatch` (альфа).
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 7810116f66422ce7: ManagedFieldsEntry складається з ідентифікатора робочого процесу, набору полів і версії групи ресурсу, до якого застосовується цей набір.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 452c0a1fa7e977f1: Версія цього ресурсу, до якої застосовується набір полів.
  520c80c4f94bd123: Формат — `group/version`, як і для поля верхнього рівня `apiVersion`.
  d098c5999ff61bd6: Версію набору полів потрібно відстежувати, бо цей набір неможливо перетворити автоматично.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- f442f8d61cc1d63c: Дискримінатор різних форматів і версій полів.
  ac1b542a8aa629e4: Наразі єдине можливе значення — `FieldsV1`.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 7505756fba1ab657: Поля в першій версії формату JSON, який описує тип FieldsV1.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 220299764b14e292: Ідентифікатор робочого процесу, який керує цими полями.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 7c798d175011a4ea: Тип операції, унаслідок якої створено цей ManagedFieldsEntry.
  d5e4306d4cfcfe2b: Допустимі значення — лише `Apply` і `Update`.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- 491dc6caa3fa4d31: Імʼя підресурсу, через який обʼєкт було оновлено, або порожній рядок, якщо використано основний ресурс.
  2fe01e8799162a5a: Це значення відрізняє менеджерів одного від одного, навіть якщо вони мають однакове імʼя.
  47daf47d2bd3cdad: Наприклад, оновлення статусу відрізняється від звичайного оновлення з тим самим імʼям менеджера.
  e8b85ecd42c56653: 'Примітка: значення `apiVersion` не повʼязано з `subresource` і завжди є версією основного ресурсу.'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e6790c19434e740c: Час, коли було додано ManagedFieldsEntry.
  da762669818c545f: Час також оновлюється, якщо поле додається, якщо менеджер змінює значення поля, яким володіє, або якщо менеджер вилучає поле.
  fe70af989f726122: Він не оновлюється, якщо запис втрачає поле через те, що його перебрав на себе інший менеджер.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 1901fd4f7beefe17: MicroTime — це варіант Time з точністю до мікросекунд.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 1c2a0bf19e6f99b5: ObjectMeta — це метадані, обовʼязкові для всіх ресурсів, що зберігаються. До таких ресурсів належать і всі обʼєкти, що їх повинні створювати користувачі.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- ce45d0d964c72f5e: 'Неструктурована мапа ключів і значень, що зберігається разом із ресурсом. Зовнішні інструменти можуть задавати її, щоб зберігати й отримувати довільні метадані. Запити за анотаціями неможливі. Під час зміни обʼєктів анотації слід залишати недоторканими. Докладніше: [Анотації](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- 47a0fe666e49150a: Час створення цього обʼєкта за годинником сервера, у форматі RFC 3339 і в UTC. Не гарантовано, що позначки часу різних операцій ідуть у порядку «відбулося раніше». Клієнтам не дозволено задавати це значення.
- 72e6a55bde6b93f9: Значення задає система.
  4ba557a3c1153c36: Лише для читання.
  53fff2ed957aedd5: Для списків воно дорівнює null.
  db3d2018618fa3ab: 'Докладніше: [Угоди API: метадані](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- c804b9f3439b9782: Кількість секунд, протягом яких цей обʼєкт може належним чином завершити роботу, перш ніж його буде вилучено із системи.
  0e50a4de3cf9bbd4: Задається лише тоді, коли задано й `deletionTimestamp`.
  67568f86db4e0da6: Значення можна лише зменшувати.
  44eae1a4ab9b9038: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 326b823dc4e4b280: 'Дата й час, коли цей ресурс буде видалено, у форматі RFC 3339. Сервер задає це поле, коли користувач надсилає запит на належне видалення; клієнт не може задати його безпосередньо. Якщо поле не задано, належного видалення обʼєкта не запитували. Очікується, що після цього часу й після того, як список `finalizers` стане порожнім, ресурс буде видалено: списки ресурсів його більше не показують, і до нього не можна звернутися за імʼям. Поки `finalizers` містить елементи, видалення заблоковано. Після того як значення задано, його не можна скасувати або перенести далі в майбутнє. Однак його можна перенести на раніший час, і ресурс може бути видалено раніше за вказаний час. Наприклад, користувач може надіслати запит на видалення пода, яке відбудеться через 30 секунд. Тоді kubelet надсилає контейнерам пода сигнал належного завершення. Після цих 30 секунд kubelet надсилає контейнерам сигнал примусового завершення (SIGKILL). Після очищення він вилучає под з API. Якщо мережу розділено, цей обʼєкт може існувати й після вказаного часу, доки адміністратор або автоматизований процес не зможе визначити, що роботу ресурсу повністю завершено.'
- 636d49cc80c5bb6d: Значення задає система в разі запиту на належне видалення.
  b84ccc96af068801: Лише для читання.
  5c35871d35000f3d: 'Докладніше: [Угоди API: метадані](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- 1170fcd0a22dc7f2: 'Завершувачі цього обʼєкта. Список повинен стати порожнім, перш ніж обʼєкт буде видалено з реєстру. Кожен елемент визначає компонент, відповідальний за вилучення цього елемента. Якщо `deletionTimestamp` задано, елементи не можна додавати до списку; їх можна лише вилучати. Завершувачі можуть оброблятися й вилучатися в будь-якому порядку. Дотримання порядку НЕ забезпечується, бо це створило б значний ризик того, що завершувачі зависнуть. Поле є спільним: змінити порядок може будь-який виконавець, що має дозвіл. Якби список оброблявся за порядком, компонент першого завершувача міг би чекати на сигнал (значення поля, зовнішню систему або інший сигнал), який створює компонент пізнішого завершувача. Це призвело б до взаємного блокування. Якщо дотримання порядку не забезпечується, завершувачі можуть узгодити порядок між собою, і зміни порядку в списку їм не шкодять.'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 81288a62522d4226: Необовʼязковий префікс, який сервер використовує для генерування унікального імені, ЛИШЕ ЯКЩО `name` не надано. Якщо цей префікс використано, клієнт отримує назад імʼя, яке відрізняється від того, яке він передав. Сервер також поєднує значення з унікальним суфіксом. Правила перевірки такі самі, як і для `name`. Значення може бути скорочено на довжину суфікса, потрібного, щоб зробити його унікальним на сервері.
- 801f8e3124f019ec: Якщо це поле вказано, а згенероване імʼя вже існує, сервер повертає помилку 409.
- 506297ad697d7623: Це поле не застосовується, якщо вказано `name`.
  12d29cb48c529c0a: 'Докладніше: [Угоди API: ідемпотентність](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- 0be9c95b6c8c4dc0: Порядковий номер, що позначає певне покоління бажаного стану.
  797914e057aca6af: Значення задає система.
  606e8257cd482b8e: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 2c15101812bbd047: Мапа рядкових ключів і значень, за якими можна впорядковувати обʼєкти й розподіляти їх за категоріями (визначати область дії та вибирати).
  757a17dd58997cf9: Селектори контролерів реплікації та сервісів можуть відбирати обʼєкти за цими мітками.
  8de5259e521363b0: 'Докладніше: [Мітки](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 1a1358d8ceebbb3b: 'Набори полів, якими керують робочі процеси: по одному елементу для кожної пари з ідентифікатора робочого процесу та версії.'
  71c8304c525fc315: Список потрібен здебільшого для внутрішніх цілей; користувачам зазвичай не потрібно задавати чи розуміти його.
  c6c5303e3f47bf7a: Робочий процес може позначатися імʼям користувача, імʼям контролера або імʼям певного шляху застосування, наприклад `ci-cd`.
  32dec3a8d34ef444: Набір полів завжди має ту версію, яку робочий процес використовував, коли змінював обʼєкт.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- 8f61304c3b4a4972: 'Імʼя обʼєкта, яке повинне бути унікальним у межах простору імен. Воно обовʼязкове під час створення ресурсу. Однак деякі ресурси можуть дозволити клієнту запитати відповідне імʼя, яке буде згенеровано автоматично. Основні призначення імені — ідемпотентне створення та визначення конфігурації. Не можна оновити. Докладніше: [Імена обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- d28430dbcb5a4383: Простір, у якому кожне імʼя повинне бути унікальним.
  e5900ef0fbeb0477: Порожнє значення рівнозначне простору імен `default`; канонічна форма — `default`.
  4455ad1af929dcde: Не всі обʼєкти повинні належати до простору імен; для обʼєктів, які до нього не належать, це поле порожнє.
- 3f413211404575bd: Значення повинне бути DNS_LABEL.
  20cf6c5d764078c6: Не можна оновити.
  13dfddd6a8fb96d3: 'Докладніше: [Простори імен](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 61a530f22af74176: Обʼєкти, від яких залежить цей обʼєкт.
  e71f28c4507ce08a: Якщо ВСІ ці обʼєкти видалено, цей обʼєкт видаляється під час збирання сміття.
  95ed5ac60ec2fdb7: Якщо цим обʼєктом керує контролер, один елемент списку вказує на цей контролер, і в цьому елементі поле `controller` має значення `true`.
  e7ee3dd63dbe0a87: Обʼєкт не може мати більше ніж один контролер, що ним керує.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- cd2439a0b3eaa8a9: Непрозоре значення, що позначає внутрішню версію цього обʼєкта. Клієнти можуть використовувати його, щоб визначити, коли обʼєкти змінилися. Його можна використовувати для оптимістичного керування паралелізмом, для виявлення змін і для операції спостереження за одним або кількома ресурсами. Значення може бути дійсним лише для певного ресурсу або певного набору ресурсів. Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін.
- d9aecb98501a4bc4: 'Значення задає система. Лише для читання. Клієнти повинні вважати значення непрозорим. Докладніше: [Угоди API: керування паралелізмом і узгодженість](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- cf1546897ebe0e4d: Значення, що однозначно ідентифікує цей обʼєкт у часі й просторі. Зазвичай його генерує сервер, коли ресурс успішно створено. Операціям PUT не дозволено його змінювати.
- 72e6a55bde6b93f9: Значення задає система.
  4ba557a3c1153c36: Лише для читання.
  e78ac5eddb10ae5d: 'Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 4eb73b0b673dfa4d: OwnerReference містить достатньо інформації, щоб ідентифікувати обʼєкт-власник.
  f43ef992f7067082: Обʼєкт-власник повинен мати область дії на рівні кластера або перебувати в просторі імен залежного обʼєкта; тому поля простору імен немає.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- b86c3ce4bf4e194d: Якщо це поле має значення `true` ТА обʼєкт-власник має завершувач `foregroundDeletion`, спершу потрібно вилучити це посилання, і лише тоді обʼєкт-власник можна буде видалити зі сховища ключів і значень. Стандартно — `false`. Щоб задати це поле, користувачу потрібен дозвіл `delete` на обʼєкт-власник. Без цього дозволу сервер повертає 422 (Unprocessable Entity). Про те, як збирач сміття використовує це поле й забезпечує видалення на передньому плані, див. [Збирання сміття](https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion).
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- 1bee68707ed92b80: Якщо `true`, це посилання веде до контролера, що керує обʼєктом.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- 2595d45e743ed5cc: Імʼя обʼєкта, на який указує посилання.
  0e1a265544b5e80f: 'Докладніше: [Імена обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 2c3b17a109b002e7: UID обʼєкта, на який указує посилання.
  fd0feb57fb50f728: 'Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 9ffce6a1015b955f: Patch надає тілу запиту PATCH до Kubernetes конкретні імʼя й тип.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- adfa92d75d94b681: Preconditions — це умови, яких потрібно дотримати, перш ніж виконати операцію (наприклад, оновлення чи видалення).
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 5f08f4ae3b34e5ce: Значення `resourceVersion`, яке повинна мати ціль.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 0d556868018138df: UID, який повинна мати ціль.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
- b4f5e9302c0b8063: ServerAddressByClientCIDR допомагає клієнту визначити, яку адресу сервера слід використовувати, залежно від того, якому `clientCIDR` він відповідає.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
- a07c9484dcd3a145: CIDR, з яким клієнти можуть зіставити свою IP-адресу, щоб визначити, яку адресу сервера слід використовувати.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
- 4a5f46ba2cd34bf6: Адреса цього сервера для клієнта, що відповідає наведеному вище CIDR.
  3e01751580ade4d7: 'Можливі форми: `hostname`, `hostname:port`, `IP` або `IP:port`.'
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
- ba5a0ff582ff917d: ShardInfo описує селектор шарда, з яким було сформовано відповідь зі списком.
  19b3788a16848ae8: Якщо ShardInfo є у відповіді зі списком, цей список — відфільтрована підмножина.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
- 84351232bc2e5177: Рядок селектора шарда із запиту. Він надсилається назад, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді для кількох шардів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 925fac8c3fedfb56: Status — це значення, яке повертають виклики, що не повертають інших обʼєктів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- 3a41eb964e56bb33: Пропонований код повернення HTTP для цього статусу або 0, якщо його не задано.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- fd129477a3993459: Додаткові дані про причину. Кожна причина може визначати власні подробиці. Це поле необовʼязкове. Для повернених даних гарантовано лише схему, яку визначає тип причини.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 53ec32defcf828b9: Машиночитаний текст, що вказує, чому ця операція має статус `Failure`.
  635e207743f4ee8a: Якщо значення порожнє, інформації немає.
  f1db838eb7d34e31: Причина уточнює код статусу HTTP, не заміняючи його.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- c66b651f32700d79: 'Статус операції: `Success` або `Failure`. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- df80e4ee6d438dcf: StatusCause надає більше інформації про збій, про який повідомляє Status, зокрема й за кількох помилок.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- 99026cc47f2a7833: Поле ресурсу, яке спричинило цю помилку; імʼя подано так, як у серіалізації JSON.
  36f7cf1fae7def30: Імʼя може містити крапковий і постфіксний запис для вкладених атрибутів.
  90251239873ecb7d: Масиви індексуються з нуля.
  3f97e212a44d6b33: Масив причин може містити поле кілька разів, бо поле може мати кілька помилок.
  0f640d053b93a35e: Це поле необовʼязкове.
- 1ccd8be7b6b7b788: '`name`: поле `name` поточного ресурсу.'
- 155983a4825ecac2: '`items[0].name`: поле `name` першого елемента масиву `items`.'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- d3085c1b5cddc8f3: Зрозумілий людині текст, що описує причину помилки.
  c13c51bacb49b025: Його можна показувати читачеві без змін.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- bc4841b3e6ca7434: Машиночитаний текст, що описує причину помилки.
  a6d3c1a9557a811a: Якщо значення порожнє, інформації немає.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- 530c7f96c40b5ae9: StatusDetails містить додаткові властивості, які сервер МОЖЕ задати, щоб описати відповідь докладніше. Поле `reason` обʼєкта Status визначає, які атрибути задано. Якщо поле не відповідає типу, визначеному для його атрибута, клієнти повинні його ігнорувати. Щодо кожного атрибута клієнтам слід припускати, що він може бути порожнім, недопустимим або недостатньо визначеним.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- c8cc8f912ae5fd8c: Докладніші відомості про збій, на який указує `reason` обʼєкта Status.
  4d87f4185f759da6: Не кожне значення `reason` надає докладні причини.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- e26fefadb8f737a0: Група ресурсу, якого стосується `reason` обʼєкта Status.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- 334fcaf5d26def2b: Вид ресурсу, якого стосується `reason` обʼєкта Status.
  9d5e789cc38e870a: Для деяких операцій він може відрізнятися від виду запитаного ресурсу.
  02f0cfac914c37c6: 'Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- c2ff784304aa6813: Імʼя ресурсу, якого стосується `reason` обʼєкта Status, якщо є одне імʼя, яке можна описати.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- cb4415e574bdbc0c: Якщо вказано, це кількість секунд, яку слід зачекати, перш ніж повторити операцію. Деякі помилки можуть означати, що клієнт повинен виконати іншу дію. Для таких помилок це поле може вказувати, скільки чекати перед цією дією.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- af3ce1f4f67615b1: 'UID ресурсу, якщо є один ресурс, який можна описати. Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 531426058e629825: Time — це обгортка навколо `time.Time`, для якої маршалінг у YAML і JSON виконується правильно.
  e8bb3782f56c4ca4: Обгортки є для багатьох фабричних методів пакета `time`.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ae550bd77685abef: WatchEvent — це одна подія ресурсу, за яким ведеться спостереження.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- bef6ae06f99fdd20: 'Обʼєкт залежить від типу події:'
- 71851d93a98b0f5a: '`ADDED` або `MODIFIED`: новий стан обʼєкта.'
- b4a43b1b284e11a9: '`DELETED`: стан, який обʼєкт мав безпосередньо перед видаленням.'
- de3611f3f48b8acf: '`ERROR`: рекомендовано Status. Залежно від контексту можуть підійти й інші типи.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 2bddc53999875be4: RawExtension містить розширення в зовнішніх версіях.
- d3ec8a96e24cd42a: Щоб використати RawExtension, потрібно оголосити поле типу RawExtension у зовнішній, версіонованій структурі та поле типу Object у внутрішній структурі.
  94efe377a476c426: Також потрібно зареєструвати типи своїх втулків.
- f6b9b398cb1e1b0a: 'Внутрішній пакет:'
- 4a069552b57958fd: 'Зовнішній пакет:'
- 89a0f4c6eba7a03b: 'JSON, що передається, має такий вигляд:'
- 7a30ba6c3ae3bd4d: 'Під час декодування обʼєкта спершу виконується демаршалінг серіалізованих даних із JSON або YAML у зовнішню структуру. У такий спосіб необроблений JSON зберігається без розпакування. Далі зовнішня структура копіюється у внутрішню за допомогою `pkg/conversion`. Функції перетворення, встановлені в `DefaultScheme` пакета runtime, розпаковують JSON з RawExtension, перетворюють його на правильний тип обʼєкта й зберігають в Object. (TODO: Якщо тип обʼєкта невідомий, створюється й зберігається обʼєкт `runtime.Unknown`.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- 8098a7ebb11362bf: IntOrString — це тип, що може містити int32 або рядок.
  dc4dd85d4c189e4c: Під час маршалінгу та демаршалінгу JSON чи YAML він видає або приймає внутрішній тип.
  ab1f8095c3ce1699: Завдяки цьому поле JSON може, наприклад, приймати імʼя або число.
io.k8s.apimachinery.pkg.version.Info:
- 5673c7cc23843d80: Info містить відомості про версію в тому вигляді, у якому їх поширюють.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e8fb51728574c153: Старший номер емульованої версії.
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 6d784d68de4d3ab7: Молодший номер емульованої версії.
io.k8s.apimachinery.pkg.version.Info/major:
- 1175e2dcc4f40722: Старший номер версії виконуваного файлу.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- 618b0a5f215da555: Старший номер мінімальної сумісної версії.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- 64b249b9747aaf13: Молодший номер мінімальної сумісної версії.
io.k8s.apimachinery.pkg.version.Info/minor:
- 3d5c47df62f4b98c: Молодший номер версії виконуваного файлу.
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f: Отримання відомостей про групу.
operations/getCodeVersion:
- 11026bfae964c909: Отримання відомостей про версію цього сервера.
operations/getCoreAPIVersions:
- 5e00f5205e2acd25: Отримання доступних версій API.
operations/getCoreV1APIResources:
- 755d237d30af6e83: Отримання доступних ресурсів.
operations/getServiceAccountIssuerOpenIDConfiguration:
- 0105ae6efa2ac4ea: Отримання конфігурації OpenID видавця службових облікових записів, відомої також як документ виявлення OIDC.
operations/getServiceAccountIssuerOpenIDKeyset:
- 16c720781c3ac512: Отримання OpenID JSON Web Key Set видавця службових облікових записів (містить відкриті ключі для перевірки токенів).
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd: 'Застаріло: натомість слід використовувати параметр `watch` з операцією отримання списку.'
operations/watchCoreV1NamespacedConfigMap:
- 2f655ad2124c90b6: 'Застаріло: натомість слід використовувати параметр `watch` з операцією отримання списку, звуженого до одного елемента параметром `fieldSelector`.'
parameters/allowWatchBookmarks:
- 4b2350406319dcc3: Запитує події спостереження типу `BOOKMARK`. Сервер, який не реалізує закладок, може ігнорувати цей прапорець. Закладки надсилаються на розсуд сервера. Клієнтам не слід припускати, що закладки повертаються з певним інтервалом, і не дозволено припускати, що сервер надсилає хоча б одну подію `BOOKMARK` протягом сеансу. Якщо запит не є спостереженням, цей параметр ігнорується.
parameters/command:
- 6b262e914def2eca: Віддалена команда для виконання, у вигляді масиву argv. Виконується не в командній оболонці.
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
- 6c3914e56ddb8295: 'Цей токен слід задати, щоб отримати від сервера більше результатів списку. Його значення визначає сервер. Тому клієнти можуть використовувати лише значення з результату попереднього запиту, а всі параметри рядка запиту, крім `continue`, повинні бути ідентичні параметрам того запиту. Сервер може відхилити значення, якого не розпізнає. Значення може стати недійсним через завершення строку дії (зазвичай через пʼять–пʼятнадцять хвилин) або через зміну конфігурації сервера. Тоді сервер відповідає помилкою 410 ResourceExpired і токеном `continue`. Клієнт, якому потрібен узгоджений список, повинен почати список заново без `continue`. Будь-який інший клієнт може надіслати запит на список із токеном із помилки 410. Тоді сервер відповідає списком, який починається з наступного ключа, але взятий з найновішого знімка. Цей список не узгоджений із попередніми результатами списку: до нього включено обʼєкти, створені, змінені або видалені після першого запиту на список, якщо їхні ключі йдуть після «наступного ключа».'
- 44e2718bee6c7bf3: Якщо `watch` має значення `true`, цей параметр не підтримується.
  7eb7f0ecc68b76f3: Клієнти можуть розпочати спостереження від останнього значення `resourceVersion`, яке повернув сервер, і не пропустити жодних змін.
parameters/fieldManager:
- 597d2ef2247a37d5: Імʼя виконавця або компонента, що вносить ці зміни.
  b3d40c2b12ec14b7: Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint.
parameters/fieldManager.patch:
- aa56f0f36d8ea4a0: Імʼя виконавця або компонента, що вносить ці зміни. Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint. Запити застосування (`application/apply-patch`) вимагають цього параметра. Для патчів інших типів (`JsonPatch`, `MergePatch`, `StrategicMergePatch`) він необовʼязковий.
parameters/fieldSelector:
- efa2de78bfef0a35: Обмежує список обʼєктами, поля яких відповідають цьому селектору.
  20bd7bcc9ebf5fe5: Стандартно повертаються всі обʼєкти.
parameters/fieldValidation:
- 4243e7ed6d537c13: Визначає, як сервер обробляє обʼєкти в запиті (POST, PUT або PATCH), що містять невідомі або дубльовані поля.
  ed4dbf58fc45da67: 'Допустимі значення:'
- 2d73cabc83f3de9c: '`Ignore`: невідомі поля ігноруються й без попередження відкидаються з обʼєкта. З дубльованих полів ігноруються всі, крім останнього, на яке натрапить декодер. Це стандартне значення у версіях до v1.23.'
- ac8cbf5dd741c011: '`Warn`: у стандартному заголовку відповіді для попереджень сервер надсилає попередження для кожного невідомого поля, яке він відкидає з обʼєкта, а також для кожного дубльованого поля. Запит усе одно завершується успішно, якщо немає інших помилок. З дубльованих полів зберігається лише останнє. Це стандартне значення у v1.23 і новіших версіях.'
- 01187b7fbed7000b: '`Strict`: якщо будь-які невідомі поля було б відкинуто або якщо є дубльовані поля, запит завершується помилкою BadRequest.'
  5c694a25546242e6: Помилка містить усі невідомі та дубльовані поля, які виявив сервер.
parameters/follow:
- b03d498492484e96: Стежити за потоком журналу пода.
  b0d1a21fbaf8c335: Стандартно — `false`.
parameters/force:
- 166323e0672bcd3b: 'Примушує виконати запит застосування: користувач повертає собі конфліктні поля, якими володіють інші люди. Для запитів патчу, які не є запитами застосування, цей прапорець не повинен бути заданим.'
parameters/insecureSkipTLSVerifyBackend:
- 222d94d7454e21db: 'Вказує, що сервер API не має перевіряти дійсність сертифіката бекенда, до якого він підключається. Через це HTTPS-зʼєднання між сервером API та бекендом стає незахищеним: сервер API не може перевірити, що отримані дані журналу надійшли від справжнього kubelet. Якщо kubelet налаштовано перевіряти облікові дані TLS сервера API, це не означає, що зʼєднання зі справжнім kubelet вразливе до атаки «людина посередині» (наприклад, зловмисник не зможе перехопити дані журналу, що надходять від справжнього kubelet).'
parameters/labelSelector:
- 9511180b894352c8: Обмежує список обʼєктами, мітки яких відповідають цьому селектору.
  69e8dc62ce558b1c: Стандартно повертаються всі обʼєкти.
parameters/limit:
- 89ce6e89181107d6: Максимальна кількість елементів, яку повертає виклик отримання списку. Якщо елементів більше, сервер задає `continue` у метаданих списку. За цим значенням і тим самим початковим запитом можна отримати наступний набір результатів. Якщо всі запитані обʼєкти відфільтровано, список може містити менше елементів, ніж ліміт, або й не містити жодного. Щоб визначити, чи доступні ще результати, клієнтам слід використовувати лише наявність `continue`. Якщо `limit` задано, а `continue` порожнє, клієнти можуть вважати, що результатів більше немає. Сервери можуть вирішити не підтримувати `limit`; тоді вони повертають усі доступні результати. Якщо `watch` має значення `true`, цей параметр не підтримується.
- 855cf1dbf3eb10ce: Сервер гарантує, що обʼєкти, які повертаються з `continue`, ідентичні тим, які повертає один виклик отримання списку без ліміту. Пізніші запити з продовженням не включають обʼєктів, створених, змінених або видалених після надсилання першого запиту. Іноді це називають узгодженим знімком. Тому клієнт, який використовує `limit`, щоб отримати дуже великий результат меншими частинами, може бути певен, що побачить кожен обʼєкт. Якщо обʼєкти оновлюються під час отримання списку частинами, сервер повертає версію, яка була на момент обчислення першого результату списку.
parameters/limitBytes:
- e49471725beaef1e: Якщо задано, це кількість байтів, які буде прочитано із сервера до завершення виведення журналу.
  70abd956f19599ae: Останній рядок журналу може бути неповним, а даних може бути трохи більше або менше за вказаний ліміт.
parameters/logpath:
- 82b18f4f5003bce1: Шлях до журналу.
parameters/name.APIService:
- f53232d2bdcb05f2: Імʼя обʼєкта {kind}.
parameters/namespace:
- a28501bd2b90e34d: Область дії імен обʼєктів і авторизації, наприклад для команд і проєктів.
parameters/path:
- 3c56514799c75001: Шлях до ресурсу.
parameters/path.nodes:
- 524ad097a6690efb: Шлях URL для поточного проксі-запиту до вузла.
parameters/path.pods:
- 7723955ccffa6373: Шлях URL для поточного проксі-запиту до пода.
parameters/path.services:
- e3046f3234a77bfd: Частина URL із точками доступу сервісу, суфіксами та параметрами для поточного проксі-запиту до сервісу. Наприклад, якщо повний URL запиту — `http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy`, то шлях — `_search?q=user:kimchy`.
parameters/ports:
- 07d4671a5a22eb5c: Список портів для переспрямування. Обовʼязковий у разі використання WebSockets.
parameters/pretty:
- a5aa85a43153e12a: Якщо `true`, вивід форматується для зручного читання.
  d08584f4c3eb05a7: Стандартно — `false`, крім випадку, коли агент користувача вказує на браузер або HTTP-інструмент командного рядка (curl і wget).
parameters/previous:
- df0c8e6aef910e67: Повернути журнал попереднього, завершеного контейнера.
  bc76b0e34f11adb6: Стандартно — `false`.
parameters/resourceVersion:
- 95ad8caa423ba69d: Обмежує версії ресурсу, з яких може обслуговуватися запит.
  febb4ad074a0cd80: 'Докладніше: [Версії ресурсів](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
- 3c53b58be2b0e709: Стандартно не задано.
parameters/resourceVersionMatch:
- ebe2e406cc46b515: 'Визначає, як `resourceVersion` застосовується до викликів отримання списку. Задавати цей параметр наполегливо рекомендовано для викликів отримання списку, у яких задано `resourceVersion`. Докладніше: [Версії ресурсів](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
parameters/sendInitialEvents:
- 61a9d07f40fa7320: '`sendInitialEvents=true` можна поєднувати з `watch=true`.'
  f1a6533d9d378e8c: У такому разі потік спостереження починається із синтетичних подій, що відтворюють поточний стан обʼєктів колекції.
  7135f9d668f5c6bb: Після надсилання всіх синтетичних подій для обʼєктів колекції надсилається синтетична подія `BOOKMARK`.
  ddc57cfd1ddcd4ba: 'Вона повідомляє про ResourceVersion (RV), що відповідає набору обʼєктів, і має анотацію `"k8s.io/initial-events-end": "true"`.'
  4e7c11b49e2700fb: Після цього потік спостереження триває як звичайно й надсилає події спостереження про зміни (після RV) обʼєктів, за якими ведеться спостереження.
- dadf4894c5d5aacb: Якщо задано `sendInitialEvents`, потрібно задати й `resourceVersionMatch`.
  78f3804be4f0cc79: 'Тоді запит спостереження має такий зміст:'
- adae7b2b8a9ba049: '`resourceVersionMatch` має значення `NotOlderThan`: дані повинні бути щонайменше такими ж новими, як `resourceVersion`, указаний у запиті. Подія-закладка надсилається, щойно стан синхронізовано до `resourceVersion`, щонайменше такого ж свіжого, як указаний у запиті. Якщо `resourceVersion` не задано, це означає «узгоджене читання», і подія-закладка надсилається, щойно стан синхронізовано до моменту, не ранішого за початок обробки запиту.'
- b6f86aac39fcd4e3: '`resourceVersionMatch` має будь-яке інше значення або не задано: повертається помилка Invalid.'
- 68eb360a485caa82: Стандартно — `true` для `resourceVersion=""` і для `resourceVersion="0"` (для зворотної сумісності), а в інших випадках — `false`.
parameters/shardSelector:
- ad09f245f68ab253: Обмежує список обʼєктами, які вибирає вираз селектора шарда на основі CEL.
  4f3b6c630989123b: 'Вираз використовує функцію `shardRange()`, поєднану за допомогою `||` (логічне АБО), щоб указати один або кілька діапазонів хешів:'
- 92186b00a2c2bba0: 'Шляхи полів використовують синтаксис CEL і починаються від кореня обʼєкта (наприклад, `object.metadata.uid`). Вони НЕ використовують формат `fieldSelector` (`metadata.uid`). Наразі підтримуються такі шляхи:'
- 2ef5eb26439be4fb: '`object.metadata.uid`'
- 0f9a77ceeeecd243: '`object.metadata.namespace`'
- 67611c4c42e8dbac: Дві межі діапазону хешів, hexStart і hexEnd, — це рядкові літерали CEL в одинарних лапках, із префіксом `0x`. hexStart — це нижня межа (включно), а hexEnd — верхня межа (не включно) у просторі хешів (64-бітний FNV-1a). Повний діапазон хешів — `[0x0, 0x10000000000000000)`; його верхня межа, яка не включається, дорівнює 2^64.
parameters/sinceSeconds:
- 19284f4b7e61e913: За скільки секунд до поточного часу починати показ журналу.
  b3f7397fb33db58a: Якщо цей момент передує запуску пода, повертаються лише записи від запуску пода.
  7440f11fbc419672: Якщо він у майбутньому, записи не повертаються.
  889f45f971e4ccfd: 'Можна вказати лише щось одне: `sinceSeconds` або `sinceTime`.'
parameters/stderr.attach:
- 0bf3abdc8ad69282: Якщо `true`, stderr переспрямовується для виклику attach.
  39998bd4a4a47c79: Стандартно — `true`.
parameters/stderr.exec:
- 069e47ee8e07ad7d: Переспрямувати стандартний потік помилок пода для цього виклику.
parameters/stdin.attach:
- e1feccb3bbf26ff6: Якщо `true`, стандартний потік введення пода переспрямовується для цього виклику.
  3fb2e1908659946f: Стандартно — `false`.
parameters/stdin.exec:
- 47be0159f499a9db: Переспрямувати стандартний потік введення пода для цього виклику.
  c86c91a6fbb2b788: Стандартно — `false`.
parameters/stdout.attach:
- 30414b4b277052c7: Якщо `true`, stdout переспрямовується для виклику attach.
  4a5f0de93a03acee: Стандартно — `true`.
parameters/stdout.exec:
- 3f31c5444396b5db: Переспрямувати стандартний потік виведення пода для цього виклику.
parameters/stream:
- 1a703fd5cd024573: Визначає, який потік журналу контейнера повернути клієнту.
  818f6b4e72609924: Допустимі значення — `All`, `Stdout` і `Stderr`.
  7755d8e706e89903: Якщо значення не вказано, використовується `All`, і stdout та stderr повертаються впереміш.
  0d412ac7561f1f20: Якщо вказано `tailLines`, `stream` може мати лише значення nil або `All`.
parameters/tailLines:
- 4ec7747aabc19284: Якщо задано, це кількість рядків із кінця журналу, які потрібно показати.
  3d799cf6a8a08f7c: Якщо не вказано, журнал показується від створення контейнера або від `sinceSeconds` чи `sinceTime`.
  753b25c06b15a41a: Якщо вказано `tailLines`, `stream` може мати лише значення nil або `All`.
parameters/timeoutSeconds:
- d5f9e09a614c23b5: Час очікування для виклику отримання списку або спостереження, у секундах.
  132c17f8d24b6ff9: Він обмежує тривалість виклику незалежно від того, чи є активність.
parameters/timestamps:
- ba53b858ab4f1073: Якщо `true`, на початку кожного рядка журналу додається позначка часу у форматі RFC3339 або RFC3339Nano.
  bb2a413dd36732aa: Стандартно — `false`.
parameters/tty.attach:
- 25f1987aad3f2256: Якщо `true`, для виклику attach виділяється TTY.
  da3482533e123029: Значення передається середовищу виконання контейнерів, яке й виділяє TTY на робочому вузлі.
  7455df3a34d7085e: Стандартно — `false`.
parameters/tty.exec:
- de993d7f09535724: Якщо `true`, для виклику exec виділяється TTY.
  cbfc96112190eb1b: Стандартно — `false`.
parameters/watch:
- 4b0f7b3c50ac4654: Спостерігає за описаними ресурсами й повертає їхні зміни як потік сповіщень. Сповіщення повідомляють про додавання, оновлення та вилучення. Слід також указати `resourceVersion`.
