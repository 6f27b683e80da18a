# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.Validation/expression:
- c695636f6d727f1e A27AA2AA13: Доступні лише властивості з іменами вигляду `[a-zA-Z_.-/][a-zA-Z0-9_.-/]*`.
  80f82a9a2ca32d12 25d7db12de5e9162 A87: 'У виразі ці імена екрануються за такими правилами:'
- 91c02509ccce917b 20: '''__'' екранується як ''__underscores__'''
- e60a9fdc003d8b38 12: '''.'' екранується як ''__dot__'''
- 8faa5684a0374b87 13: '''-'' екранується як ''__dash__'''
- 8d4157bf217deea3 14: '''/'' екранується як ''__slash__'''
- fb0fe36a334b226c A29AAAAAAAAAAA22: Імена властивостей, що точно збігаються із ЗАРЕЗЕРВОВАНИМ ключовим словом CEL, екрануються як '__{keyword}__'.
  ad865254aafcd85b d433d04ba5d7c1f0 A100: 'Ключові слова: "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return".'
- 64b79cb912a056e2 3AA51A40A37: '''set'': `X + Y` виконує обʼєднання, за якого позиції всіх елементів `X` у масиві зберігаються, а елементи `Y`, яких немає в першому масиві, додаються в кінець зі збереженням їхнього взаємного порядку.'
- e190df45c5540a1a 3AA47A48A16A3A9: '''map'': `X + Y` виконує злиття, за якого позиції всіх ключів `X` у масиві зберігаються, але для ключів, спільних для `X` і `Y`, значення беруться з `Y`.'
  e7ae2841f4f4c4ac b54220c56c306be4 A9A60: Елементи `Y` з іншими ключами додаються в кінець зі збереженням їхнього взаємного порядку.
io.k8s.api.apps.v1.DaemonSetCondition:
- 57fa598f99ba492f 43: Стан обʼєкта {item} у певний момент.
io.k8s.api.apps.v1.Deployment/spec:
- 49b707d4169f795d A41: Специфікація бажаної поведінки обʼєкта {kind}.
io.k8s.api.apps.v1.Deployment/status:
- 8e2b1a2837b9faec A34: Останній зафіксований статус обʼєкта {kind}.
io.k8s.api.apps.v1.ReplicaSetList:
- ee8cc36aa6468491 24: Колекція обʼєктів {item}.
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b 36: Поточний стан обʼєкта {item}.
io.k8s.api.authentication.v1.TokenReview/spec:
- b253a2aa2b2d9b64 49: Відомості про запит, що перевіряється.
io.k8s.api.coordination.v1.LeaseList/items:
- 775c0e1e3c714872 27: Список обʼєктів схеми.
io.k8s.api.core.v1.ConfigMapList:
- c870cba3a6cc858f 43: Ресурс, що містить список обʼєктів {item}.
io.k8s.api.core.v1.EndpointPort/appProtocol:
- 1a094fe9a03eab06 A32: Прикладний протокол цього порту.
  6b9ee1773c642878 905be9877a56c7e2 A85: Це підказка, завдяки якій реалізації можуть надавати ширші можливості для відомих їм протоколів.
  c5a281cf9533bf66 f3bfae5dfa6d8a5a A23A20: Значення поля має відповідати стандартному синтаксису міток Kubernetes.
  54c53c32d921d237 b024a043b4926bca A19: 'Допустимі значення:'
- f0ff9e429eaa99e0 A33AAAA25AAA41: Імена протоколів без префікса — зарезервовані для стандартних імен сервісів IANA (згідно з RFC-6335 і https://www.iana.org/assignments/service-names).
- ad68c9fa349ddcd7 A29: 'Імена з префіксом, визначені в Kubernetes:'
- 55f0a4a807ad673e 14AAAA95: '''kubernetes.io/h2c'' — HTTP/2 без шифрування із заздалегідь відомою підтримкою протоколу (prior knowledge), як описано в https://www.rfc-editor.org/rfc/rfc9113.html#name-starting-http-2-with-prior-'
- a5915e834b8e6978 14A2A57: '''kubernetes.io/ws'' — WebSocket без шифрування, як описано в https://www.rfc-editor.org/rfc/rfc6455'
- 991378d2e25b5f49 15A2A9AAA39: '''kubernetes.io/wss'' — WebSocket поверх TLS, як описано в https://www.rfc-editor.org/rfc/rfc6455'
- 6dc3dda86c8a7788 A90: Для інших протоколів слід використовувати визначені реалізацією імена з префіксом, як-от mycompany.com/my-custom-protocol.
io.k8s.api.core.v1.EndpointPort/protocol:
- 8192acc8d087127c 5AAAA8: означає протокол SCTP.
- fe922c674af79cc1 5AAA8: означає протокол TCP.
- d7428c2397f3a6ce 5AAA8: означає протокол UDP.
io.k8s.api.core.v1.Event/message:
- 3504689f3660850d A50: Зрозумілий людині опис статусу цієї операції.
io.k8s.api.core.v1.EvictionResponder/priority:
- c86e444862faa6fb 24: Пріоритет цього обробника виселення.
  1f0e2d5679cc61eb 8d49895cfa197e8b A61: Контролер evictionrequest-controller спершу вибирає обробники з вищим пріоритетом.
  c498f5ac0f1a40fa 613f0fa2c043542c A121: Серед обробників з однаковим пріоритетом буде вибрано той, чиє доменне імʼя йде першим за абеткою, починаючи з доменів вищого рівня.
  5e05a8ab694456d6 7b2d8ee07f8776dd A90: Тобто спершу за абеткою порівнюються мітки доменів верхнього рівня, а потім — нижчих.
  0a1e000912e729b3 4a6d7c881a675057 A19: Ключ порівнюється останнім.
- f5e05b526d0ce1fe A139: Якщо обробник — це контролер, що керує подом, він має задавати в цьому полі значення 10000, щоб інші обробники могли або витіснити його, або зареєструватися як резервні.
io.k8s.api.core.v1.NamespaceCondition/lastTransitionTime:
- 03724a5330458b32 A53: Час останньої зміни статусу умови.
io.k8s.api.core.v1.NamespaceCondition/message:
- 08229105aabcf9f0 A55: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.api.core.v1.NamespaceCondition/reason:
- 6f9f96ce1fd8ef32 A12A4A39: 'Унікальна причина останньої зміни статусу умови: одне слово у форматі CamelCase.'
io.k8s.api.core.v1.NamespaceCondition/status:
- 412e33c75a726013 A24A3A4A6: 'Статус умови: True, False або Unknown.'
io.k8s.api.core.v1.NamespaceList:
- a8bc1db0b6b95538 18: Список обʼєктів {item}.
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perContainer:
- 01f4a8a66e4db649 A30A10A2A2A2A8A2A9: 'cgroup рівня пода (запити й ліміти): kubelet додає PerPod + (PerContainer * NumReferences).'
- 6c4a40271673ec20 A29A10A2A2A2A35: 'cgroup рівня контейнера (лише ліміти): kubelet додає PerPod + PerContainer для кожного контейнера, що посилається на заявку.'
io.k8s.api.core.v1.NodeCondition/lastTransitionTime:
- b238c7fa39a73f43 A48: Час останньої зміни статусу умови.
- 79bf43c6190dde8e 4A9A57: Час останньої зміни статусу умови.
io.k8s.api.core.v1.NodeCondition/message:
- e41b6438a55169f8 A55: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.api.core.v1.NodeCondition/reason:
- 08120885cf346114 41: Причина останньої зміни статусу умови (стисло).
io.k8s.api.core.v1.NodeCondition/status:
- d70985f833080475 36A3A4A6: 'Статус умови: True, False або Unknown.'
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 891844eae5d5e049 AAA20: Версія API обʼєкта, на який вказує посилання.
io.k8s.api.core.v1.ObjectReference/kind:
- d16e8649ebd1550a A16: Вид обʼєкта, на який вказує посилання.
  41d0bd544321d830 7a2b6d44750eab36 A86: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- a339073826bdc13e 31A30: означає, що після звільнення від заявки том буде видалено з Kubernetes.
  d42c74400694f7bb 439811235e83d7d6 A25A7: Втулок томів має підтримувати видалення.
- 73f7907a4a4e04b0 90: означає, що після звільнення від заявки том буде очищено й повернуто до пулу непривʼязаних постійних томів.
  f567a5940d48c907 489f61423a1cf84a A25A8: Втулок томів має підтримувати очищення для повторного використання (Recycling).
- cf60cb6620c28141 41A45: означає, що том залишиться в поточній фазі (Released), щоб адміністратор вручну підготував його до повторного використання.
  37416af6c450c612 3cfccddd03986937 A17A5: Стандартна політика — Retain.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- 1a3327f080bee207 3A9A52: Максимальний дозволений строк дії сертифіката.
- 708f3807adc8cea6 A37: Якщо пропущено, kube-apiserver встановить значення 86400 (24 години).
  c9d383fa6cc8042e 79a29c9073223e4e 44: kube-apiserver відхилятиме значення, менші за 3600 (1 година).
  d286d8ba073ea7ea 69326c5a7d5485a4 A29: Максимальне дозволене значення — 7862400 (91 день).
- 58c9f504d1198f56 A77A2A9A33: Підписувач може на свій розсуд видати сертифікат із будь-яким строком дії, *коротшим* за MaxExpirationSeconds, але не коротшим за 3600 секунд (1 година).
  8e89c5b046c1b2cb c6862b8fad3bda3a A38: Дотримання цього обмеження забезпечує kube-apiserver.
  2bb050e0ea4afa7d c698d9d64a76df6f 73: Підписувачі `kubernetes.io` ніколи не видаватимуть сертифікатів зі строком дії понад 24 години.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 97434c8ac005a729 A108: 'Записи проходять таку саму перевірку, як і анотації в метаданих обʼєкта, з додатковою вимогою: усі ключі повинні мати доменний префікс.'
  beeee4bbb977d578 d231022adf4a43cf A75: Для значень обмежень немає, обмежено лише загальний розмір поля.
- 47092eb8e2ce2875 A47: Підписувачам слід документувати ключі та значення, які вони підтримують.
  c414ff3b8dcd4e76 fecac058e014257a A57: Підписувачам слід відхиляти запити з ключами, яких вони не розпізнають.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- e6267b2a8d6280b6 A11A7A4A6A7A4A7A12: Потрібно задати рівно одне з полів ResourceClaimName і ResourceClaimTemplateName.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 4d02dcf6ed2c4ec5 A59A7A37A7A4: Це поле незмінне, а площина управління не змінюватиме відповідний обʼєкт ResourceClaim після його створення.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 49581b72caba1372 51: означає, що под ніколи не витісняє інші поди з нижчим пріоритетом.
- 66b48aa2828b3055 48: означає, що под може витісняти інші поди з нижчим пріоритетом.
io.k8s.api.core.v1.PodStatus/resourceClaimStatuses:
- 94bab8be95768e41 A21: Статус заявок на ресурси.
io.k8s.api.core.v1.PortStatus/error:
- 45d74d1f50a5411b 60A4A8: вбудовані значення помилок потрібно вказувати в цьому файлі, і вони повинні мати імена у форматі CamelCase
- 5265d08e23fdde18 81A4A3: значення помилок, які визначає хмарний провайдер, повинні мати імена у форматі foo.example.com/CamelCase.
io.k8s.api.core.v1.ReplicationControllerCondition/lastTransitionTime:
- c190a2ed686708d0 A56: Час останньої зміни статусу умови.
io.k8s.api.core.v1.ReplicationControllerCondition/message:
- 08461e4109d6830f A55: Зрозуміле людині повідомлення з подробицями про зміну статусу.
io.k8s.api.core.v1.ReplicationControllerCondition/reason:
- e13503ea5bd6198a A38: Причина останньої зміни статусу умови.
io.k8s.api.core.v1.ReplicationControllerSpec/minReadySeconds:
- b621958a46756ae5 A118: Мінімальний час у секундах, протягом якого новостворений под має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  43da094239f6de5b 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим)
- 1e97f7c1b6a34ba3 3A4A130: Мінімальний час у секундах, протягом якого новостворений под має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  b20a663b79822f19 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим).
io.k8s.api.core.v1.SecretList:
- 495c95aec13d3fdd 17: Список обʼєктів {item}.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- 40ccf4a4a1d5c50d A34: Ключ мітки, до якого застосовується селектор.
io.k8s.api.core.v1.TypedObjectReference/kind:
- 5d1ee27aca32028e A37: Вид ресурсу, на який вказує посилання
io.k8s.api.core.v1.TypedObjectReference/name:
- e02d8320284438cc A37: Імʼя ресурсу, на який вказує посилання.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 83a38da841a5e405 A18: 'Відомі типи умов:'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- 599a5f8c4149e237 8A71: Значення .metadata.generation, на основі якого встановлено умову.
  93691df24ca770af 38ebca7bde5015c6 A72A75: Наприклад, якщо .metadata.generation зараз дорівнює 12, а .status.conditions[x].observedGeneration — 9, умова вже не відповідає поточному стану екземпляра.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223 24: Список обʼєктів {item}.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference:
- 634a136d814eea49 A6A25A16: Посилання на Service.legacy.k8s.io
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/name:
- 616d847b42b441ec 25: Імʼя сервісу.
  ba4cbfee6ae2deee d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/namespace:
- 80786ed0324b86e0 35: Простір імен сервісу.
  6b8ecbd3b50be0c1 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/caBundle:
- 9bf2b0e88ab70a7c 2A8AAA7AA59: Набір сертифікатів CA у кодуванні PEM, за яким перевірятиметься серверний сертифікат вебхука.
  0f10e05eae9e1c18 efba898a0fadb5a3 A49: Якщо не вказано, використовуються системні довірені кореневі сертифікати сервера API.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- 7e0c2ca90a7ef6cd A59: Якщо вебхук працює всередині кластера, слід використовувати `service`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/url:
- af19972ebaa817ca 41AAA22: Адреса вебхука у стандартному форматі URL (`scheme://host:port/path`).
  3ddd50b2014f84ae 2b7a9f868e3b36e4 A38: Потрібно вказати рівно одне з полів `url` і `service`.
- ac57c18e99dd2625 A74: '`host` не повинен вказувати на сервіс, що працює в кластері; натомість використовуйте поле `service`.'
  59804234d950cfdb eae5be9932dae860 A32AAA53AAA31: Деякі сервери API можуть визначати адресу хоста через зовнішній DNS (наприклад, `kube-apiserver` не може визначати адреси через внутрішній DNS кластера, оскільки це порушувало б розмежування архітектурних рівнів).
  91ac0904c4a9bd8e 3148b56d97a38659 15AA7: '`host` також може бути IP-адресою.'
- 8ac2aa772bc13f77 A148: Зауважте, що вказувати `localhost` або `127.0.0.1` як `host` ризиковано, якщо ви не подбали про те, щоб запустити цей вебхук на кожному хості, звідки його може викликати сервер API.
  f6345ad23b529682 3db2878f71d9aed8 A65: Такі інсталяції, найімовірніше, будуть непереносними, тобто їх буде непросто розгорнути в новому кластері.
- f6812a82fddbaca3 A22AAA18: Схема має бути "https"; URL має починатися з "https://".
- 4efab366ac95b929 A54AAA: Шлях необовʼязковий, а якщо він є, то може бути будь-яким рядком, допустимим в URL.
  07215a84ca028006 099d95995cbd6f56 A78: За допомогою шляху можна передати вебхуку довільний рядок, наприклад ідентифікатор кластера.
- 848417222f9397ef A56: Не дозволено вказувати користувача або використовувати базову автентифікацію, наприклад "user:password@".
  cf53ceae7d7408e0 7814671bcbfd363d A26: Фрагменти ("#...") і параметри запиту ("?...")
  e82c220544e1f0d8 154247666b8215e5 19: також заборонено.
io.k8s.apimachinery.pkg.api.resource.Quantity:
- 9acad26feff05c22 A43: Подання числа з фіксованою комою.
  094a1b75e4a999f9 79eff364928c5737 A43AAAA3AAAA12A8A1A11: Цей тип зручно серіалізувати й десеріалізувати у форматах JSON і YAML; він також має методи доступу String() і AsInt64().
- 3e1b570bbc7358e9 A23: 'Формат серіалізації такий:'
- e08a238bb2758596 A125: Незалежно від того, яку з трьох форм показника степеня використано, величина не може перевищувати 2^63-1 за модулем або мати більше ніж 3 десяткові знаки.
  3afce6c6a0d60e1d 7339899813ce4b43 A48: Більші числа буде зведено до цієї межі, а точніші — округлено вгору.
  61a87f70060dda97 5967ecbf76eba512 A18: (Наприклад, 0.1m буде округлено вгору до 1m.)
  c8a134e4c0b958f1 90784348260cb1d8 A63: У майбутньому ці межі може бути розширено, якщо знадобляться більші або менші величини.
- 0cf2dbff0744c2b2 A4A104: Значення Quantity, отримане з рядка, зберігає тип свого суфікса, і під час серіалізації буде використано той самий тип.
- 449d9771364b0286 A16A31: Перед серіалізацією Quantity буде зведено до «канонічної форми».
  9c6663ddcf9e82ba 0af7a80bce7874f9 A12A73A15: 'Це означає, що показник степеня або суфікс буде збільшено чи зменшено (з відповідною зміною мантиси) так, щоб виконувалися такі вимоги:'
- c7ae4667f4621623 A16: Точність не втрачається
- 7e304802b0bfa620 A30: Дробові розряди не виводяться
- b367473e5c06d80d A37: Показник степеня (або суфікс) якомога більший.
- bcb8a8dee02b2abd A44: Знак виводиться лише для відʼємних чисел.
- e3715b25088144fa 19: 1.5 буде серіалізовано як "1500m"
- 655805ce6346e88a A19A1: 1.5Gi буде серіалізовано як "1536Mi"
- a5e5f5311f20491d A22AAAAA45: Зауважте, що у внутрішньому поданні величина НІКОЛИ не буде числом із рухомою комою.
  447e9953f31150a4 9b5b8ac26347a1f2 A32: У цьому й полягає весь задум.
- 7495f972948e3771 A94: Неканонічні значення все одно буде розібрано, якщо їх записано правильно, але виведено їх буде в канонічній формі.
  e2c3750c56b17f91 01ad8bb3e0d5cd2e A33: (Тож завжди використовуйте канонічну форму або не порівнюйте через diff.)
- b83f531a40b54f18 A169: Формат навмисно ускладнює використання цих чисел без спеціального коду обробки — у розрахунку на те, що автори реалізацій теж використовуватимуть числа з фіксованою комою.
- 105330d0ce9be5d9 14A11: '`<quantity>`: `<signedNumber><suffix>`'
- 190266220c5ee75a 5: '`<digit>`: `0 | 1 | ... | 9`'
- 2d564fe999d3e265 22: '`<digits>`: `<digit> | <digit><digits>`'
- fe40ca7e74f70589 36: '`<number>`: `<digits> | <digits>.<digits> | <digits>. | .<digits>`'
- ec7074f6d5a0023e 4: '`<sign>`: `"+" | "-"`'
- 4546eff03feb7071 6A21: '`<signedNumber>`: `<number> | <sign><number>`'
- 1b0eb89a29aea593 6A21: '`<signedDigits>`: `<digits> | <sign><digits>`'
- 57944672e8ea732a 12AA7A14AA: '`<suffix>`: `<binarySI> | <decimalExponent> | <decimalSI>`'
- 1db12fccef4454d0 6AAA1A1A1A1A1A1: '`<binarySI>`: `Ki | Mi | Gi | Ti | Pi | Ei`'
- f9bde68af2b6cded 7AA4AAAAA: '`<decimalSI>`: `n | u | m | "" | k | M | G | T | P | E`'
- 61f84cc820ee1b29 7A14A5A6A5: '`<decimalExponent>`: `"e" <signedDigits> | "E" <signedDigits>`'
- b66a12587e7a83c1 A43AA: Зауважте, що `<suffix>` може бути порожнім — це випадок `""` у `<decimalSI>`.
  594ccc3dcd07e14f a24e6955dbac82ce A8AAA5A28: 'Щодо `<binarySI>`: 1024 = 1Ki, але 1000 = 1k; регістр літер вибирав не я.'
  4e2200fa83d06f9e 46567fb4f8e39238 A23A14: Див. http://physics.nist.gov/cuu/Units/binary.html.
- a9d5d9ad40cdb2dc A114A17: 'Десяткову величину не обмежено значенням 2^63-1 за модулем, і жодну величину не обмежено трьома десятковими знаками: "18446744073709551616" зберігає своє значення, а "1.2345" — свою точність (String подає її як "1234500u").'
  55770dfebd9200f5 35a4d7e3ee3ac74e A20AA18A9: 'Проте величину binarySI під час розбору без попередження обмежено значенням 2^63-1: "8Ei" розбирається як 2^63-1.'
  6bcd3a91385d701a b8118d43e0075005 A112: Під час розбору зберігається щонайбільше 29 значущих цифр — цього досить для будь-якого значення int64 з точністю до нано, — а точніші значення округлюються в напрямку від нуля.
  8211b179ede9828b 34a4860b0ddc67c4 A88: Крім того, розбір зберігає значення лише з точністю до нано й округлює дрібніше ненульове значення в напрямку від нуля, тож "0.9n" стає "1n".
  53fed909173cf4ed 0700fe548e310de5 A104: Показник степеня під час розбору зводиться до меж [-2147483647, 2147483647] після врахування всіх цифр після десяткової крапки, тож "0.01e2147483649" зберігає своє значення, а "1e4294967297" розбирається як 1e2147483647.
  03cefb679a9e6eca e019fafca60f33f2 A47A4A4A7A5A4: 'Методи доступу, що повертають int64, до того ж округлюють значення й можуть спричинити переповнення: див. Value, MilliValue і ScaledValue.'
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- ad09ae317d24da38 AAAA69: Імʼя групи, її підтримувані версії та версія, якій надається перевага.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27 23: Імʼя групи.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- b4d645704b2a7f50 9A32AAA38: Версія, якій надає перевагу сервер API; імовірно, це версія зберігання.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8fbb7ce8d982af60 12AAAA37: Мапа, що зіставляє CIDR клієнтів з адресами сервера, який обслуговує цю групу.
  5d1f6fdab22ecdf4 c55194715c112d4e A66: Вона допомагає клієнтам звертатися до серверів найефективнішим мережевим шляхом.
  5aeeca995d073aa9 f430dc4178f7d01d A47AAAA13: Клієнт може вибрати адресу сервера за тим CIDR, до якого належить його власна адреса.
  09efdb967bcfc15a 193053b36f1142bb A56AAAA: Якщо збігів кілька, клієнтам слід використовувати найдовший відповідний CIDR.
  5b10dcbdc8bca52d 8d90fd666e64a565 A24AAAA34: Сервер повертає лише ті CIDR, до яких, за його оцінкою, може належати адреса клієнта.
  4253b3ffdea90892 a44682e079a9d849 A38AAAAAA46AA: Наприклад, головний вузол (master) поверне CIDR внутрішніх IP-адрес, лише якщо клієнт звертається до сервера за внутрішньою IP-адресою.
  b76bc3b60feaf479 625cb4dde1ba9a73 A12AA8A10AA3A16A5A28AA: IP-адресу клієнта сервер бере із заголовка X-Forwarded-For, заголовка X-Real-Ip або з `request.RemoteAddr` (у такому порядку).
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204 42: Версії, які підтримує ця група.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- 2520bd15816a27fd AAAA4A12AAAA31AAA6: Список обʼєктів APIGroup, за яким клієнти можуть виявити API за шляхом /apis.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 9ea6d8547c3a8b0a 15AAAA4: Список обʼєктів APIGroup.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- bfb531584e6a6833 AAAA58: Вказує імʼя ресурсу й те, чи є він ресурсом рівня простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0 64: Список груп ресурсів (категорій), до яких належить цей ресурс (наприклад, 'all').
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0 37: Група ресурсу, якій надається перевага.
  3f31aeb56fcf7aba b809e738304ba545 A46: Порожнє значення означає групу списку ресурсів, до якого входить цей ресурс.
  6926931e65e2d22e 8601ae316a245615 A50A4: 'Для підресурсів значення може бути іншим, наприклад: Scale.'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 709af804a2c91070 29A26: Вид ресурсу (наприклад, 'Foo' — вид ресурсу 'foo').
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d 32: Імʼя ресурсу в множині.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e 47: Вказує, чи це ресурс рівня простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- 82256a8c0c6710c3 5A45: Список пропонованих коротких імен ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 98ea220ce200a774 8A33: Імʼя ресурсу в однині.
  420a26386ac80942 6212092e6983f5b4 A49: Воно дає клієнтам змогу працювати з множиною та одниною як із непрозорими значеннями.
  50e381b4f340d437 43ca7310320a6c73 A10A95AAA9: Повідомляючи статус одного елемента, правильніше використовувати singularName, а в інтерфейсі командного рядка kubectl дозволено і однину, і множину.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 2b6e511b9788ea0a A90: Хеш версії зберігання, тобто версії, на яку цей ресурс перетворюється під час запису до сховища даних.
  d490e0315917de97 9b78202366053f68 A34: Клієнти повинні вважати значення непрозорим.
  3596289661c66ab4 c8066e52a623ada5 A38: Його можна перевіряти лише на рівність.
  2435bfc3d0f4c7f9 d3332377ba2caa2c A53: Це альфа-функція, яка в майбутньому може змінитися або зникнути.
  2caedd23c4be53a8 e65ecc28524b03e0 A41A6A6A23: Сервер API заповнює поле, лише якщо ввімкнено функціональну можливість `StorageVersionHash`.
  c8457a212cce9cbc 1b608e341cd2e723 A43: Це поле залишиться необовʼязковим, навіть якщо перейде на вищий рівень зрілості.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9 103: Список підтримуваних дієслів Kubernetes (до них належать get, list, watch, create, update, patch, delete, deletecollection і proxy).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- 46d5ae78ebb50b6a 41A48A98: 'Версія ресурсу, якій надається перевага. Порожнє значення означає версію списку ресурсів, до якого входить цей ресурс. Для підресурсів значення може бути іншим, наприклад: v1 (усередині версії v1beta1 групи основного ресурсу).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- ccea97fda9211f01 AAAA7A12AAAA107: 'Список обʼєктів APIResource: показує, як називаються ресурси, підтримувані в певній групі та версії, і чи є вони ресурсами рівня простору імен.'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- 4bd663ef0c7506d9 5A30AAAA7A8: Група та версія, яких стосується цей APIResourceList.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c 60: Імена ресурсів і відомості про те, чи це ресурси рівня простору імен.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 51f5ccff4493e3f5 AAAA66AAA35AAA: Список доступних версій, який дає клієнтам змогу виявити API за шляхом /api (це кореневий шлях API v1, збереженого задля сумісності).
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00 41: Доступні версії API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- a446f47f80f7fecc A58AAAA7: Подробиці про один аспект поточного стану цього ресурсу API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 124313fe684c2ace 4A9A62: Час останньої зміни статусу умови.
  215c5ce05f53be2c db8a32e33723820f A44: Це має бути момент, коли змінилася сама умова.
  801a3ab264239618 cfa34ec2b09ab325 A38AAA24: Якщо він невідомий, можна використати час зміни поля API.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0 65: Зрозуміле людині повідомлення з подробицями про зміну статусу.
  9f7319cef2fcd1a0 3e513c27b858517d A21: Воно може бути порожнім рядком.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54 86: Програмний ідентифікатор причини останньої зміни статусу умови.
  90bab1a9c13b7efb 12a205172cef23ac A121AAA: Автори конкретних типів умов можуть визначати очікувані значення цього поля, їхній зміст і те, чи вважаються ці значення гарантованою частиною API.
  170819428c9f4ed4 d5f8616bc2a46d54 A16A4A9: Значення має бути рядком у форматі CamelCase.
  35b212d74b13f615 86586846d4f191f5 A21: Це поле не може бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- a69d7594e0ea1024 17A4A20A4A3: Тип умови у форматі CamelCase або foo.example.com/CamelCase.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 68adea289e801853 A5A33AAA6: Параметри, які можна надати під час видалення обʼєкта API.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 47a7ae97990c8224 AAAA61: Версіонована схема цього подання обʼєкта.
  cf9ee98a80a68aa0 7d1c94a43180172c A90: Сервери мають перетворювати розпізнані схеми на найновіше внутрішнє значення й можуть відхиляти нерозпізнані значення.
  aff889e14fc50ed5 9286fdac20927b30 A85: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 8370ec6d88b5e321 A56: Якщо вказано, сервер не повинен зберігати зміни.
  4493894e19d5c962 d41513da175882ab A25A72: На недопустиму або нерозпізнану директиву dryRun сервер відповість помилкою й далі запит не оброблятиме.
  d0002b8148cd9d22 867eade567bb07d2 A13: 'Допустимі значення:'
- 85fab0e6a935b9f0 A32: 'All: буде оброблено всі етапи пробного запуску'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- d55da8db9fa7e39e A49: Час у секундах, після якого обʼєкт слід видалити.
  88ab3115f8da27b1 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  ac8481da992f57a6 87e922f20adf02e0 A37: Нульове значення означає негайне видалення.
  3958a39e3828a297 50b0cf7f577542d2 A65: Якщо це значення дорівнює nil, буде використано стандартний період належного завершення для вказаного типу.
  ec13112dddcae4fe 3e449fbbd04e69b6 A38: Якщо не вказано, стандартно береться значення, визначене для конкретного обʼєкта.
  ba4345aa5c1a984c 9ab036d74d6555b1 26: Нуль означає негайне видалення.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- 255002b3504c48db 108: Якщо true, ресурс буде видалено небезпечним способом, коли звичайне видалення завершиться помилкою через пошкоджений обʼєкт.
  956d594cff6725e1 bfd0d98f20b86925 A169: Ресурс вважається пошкодженим, якщо його не вдається отримати з базового сховища, бо а) його дані не вдається перетворити, наприклад через збій розшифрування, або б) його не вдається декодувати в обʼєкт.
  f3850c12b24d06c4 5b70f989ad9794d4 AAAA97: 'ПРИМІТКА: небезпечне видалення ігнорує обмеження завершувачів, пропускає перевірки передумов і вилучає обʼєкт зі сховища.'
  51a17f340c9bcec5 6c1616acce4b90fe AAAAAAAA114: 'ПОПЕРЕДЖЕННЯ: це може вивести кластер із ладу, якщо з ресурсом, який видаляють небезпечним способом, повʼязане робоче навантаження, розраховане на звичайне видалення.'
  0ca4287b64d93e7f f7bcc11f38cac94a A11AAAAAA19: Використовуйте, лише якщо СПРАВДІ знаєте, що робите.
  6c4dbb361844063d 4e45b352b86306c9 A50: Стандартно — false; користувач має ввімкнути цей параметр явно.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 605db8f6d0303dc2 A32AAAA28: Рядкове значення, що позначає ресурс REST, якому відповідає цей обʼєкт.
  00ab4c9a8ea551cb e1a309d5c5f6de19 A59: Сервери можуть визначити його за точкою доступу, на яку клієнт надсилає запити.
  700792545df68ab3 d2ca280e92af802b A14: Не можна оновити.
  4955cce0b4062099 8f43f8a35c733222 A1A4A3: У форматі CamelCase.
  6a4087bc4a882b01 7a2b6d44750eab36 A86: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 87ba010c7839038d A21A10A32: 'Застаріло: використовуйте PropagationPolicy; це поле застаріє у версії 1.7.'
  fd30cdf8285b47af dfb9d7c8af322e71 A34: Чи слід залишити залежні обʼєкти без власника.
  e1e49d3f9d8ef0d4 c24fce38ebc438ef A76: Якщо true/false, завершувач "orphan" буде відповідно додано до списку завершувачів обʼєкта або вилучено з нього.
  8ffc6aa4b77bdc99 326e2b4485ed6d3c A16A10A23: Можна задати або це поле, або PropagationPolicy, але не обидва.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- 1210988e2a717b14 A41: Передумови, яких має бути дотримано перед видаленням.
  1175ee3e8105007a b4b2345fdd6debbf A13A27: Якщо це неможливо, буде повернено статус 409 Conflict.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- 8a1f959ac9847cff A44: Чи виконуватиметься збирання сміття і як саме.
  dd83f14c0215fe60 cf3c1e42f6ab2135 A16A5A27: Можна задати або це поле, або OrphanDependents, але не обидва.
  b83b82fe8daf8688 bda4e1763093c97b A107: Стандартна політика залежить від завершувача, заданого в metadata.finalizers, і від стандартної політики конкретного ресурсу.
  354ae3ec2adfb356 cd85df529273a3ee A18A24A69A64: 'Допустимі значення: ''Orphan'' — залишити залежні обʼєкти без власника; ''Background'' — дозволити збирачу сміття видалити залежні обʼєкти у фоновому режимі; ''Foreground'' — каскадна політика, яка видаляє всі залежні обʼєкти на передньому плані (foreground).'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 4f063db0e3a576eb A4A7A82: Селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d 51: Ключ селектора полів, до якого застосовується вимога.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29 49: Відношення ключа до набору значень.
  5608c63741d6235c 033cddc20727dc9b A16A1A2A1A5A3A2A4: 'Допустимі оператори: In, NotIn, Exists, DoesNotExist.'
  2db19127cd94c2a6 01f26811e5680a7a A35: У майбутньому список операторів може розширитися.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895 29: Масив рядкових значень.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 491327ead9228398 A5A39A5AAAA6: Зберігає набір полів у форматі JSON, у структурі даних, подібній до префіксного дерева (trie).
- 0348e4b7ef4c9507 A105A245A18A49: 'Кожен ключ — це або ''.'', що позначає саме поле (такому ключу завжди відповідає порожній набір), або рядок, що позначає підполе чи елемент. Рядок матиме один із цих чотирьох форматів: ''f:<name>'', де <name> — імʼя поля в структурі або ключ у мапі; ''v:<value>'', де <value> — точне значення елемента списку у форматі json; ''i:<index>'', де <index> — позиція елемента в списку; ''k:<keys>'', де <keys> — мапа, що зіставляє ключові поля елемента списку з їхніми унікальними значеннями. Якщо ключу відповідає порожнє значення Fields, поле, яке цей ключ позначає, входить до набору.'
- 1b220b13dcfbb1e0 A51: Точний формат визначено в sigs.k8s.io/structured-merge-diff
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 18f7425753eac885 A4A17A8A30: Задає групу (Group) і ресурс (Resource), але не вимагає версії.
  e967a18dfacab112 d0aee2d70a7b3730 A83: Це дає змогу ідентифікувати поняття на етапах пошуку, не створюючи типів, коректних лише частково.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 3d7fc87ba8034033 A4A55: Містить рядки "group/version" і "version" певної версії.
  818e7b4280ee2ed3 f509d5929c6bcb8d A33: Цей тип зроблено структурою, щоб його можна було розширювати.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- a4d82b647bfbc3a9 5A18AAA36: Група та версія API у форматі "group/version".
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249 44: Версія у форматі "version".
  2a453f4cf02e2c65 638e09df65415676 A45A4A6: Це позбавляє клієнтів потреби розбивати GroupVersion на частини.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 15a6e1620c0f25cc A45: Селектор міток — це запит, що відбирає ресурси з набору за мітками.
  8f152980d501e116 38c0a8c775cdc6cd A15A13A13AAA2: Результати matchLabels і matchExpressions поєднуються логічним «І».
  0880dfc47ae3bcd7 2746867f787bf621 A36: Порожній селектор міток охоплює всі обʼєкти.
  bc95f874b2e42603 05f68574f4fe8598 A33: Селектор міток зі значенням null не охоплює жодного обʼєкта.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- c999b13a98868c68 5A44: Список вимог селектора міток.
  b2d740de85a420b7 1eacee06513248c4 A17AAA2: Вимоги поєднуються логічним «І».
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 4a8cbc81aa1e82cf 5A26: Мапа пар {key,value}.
  f9cf4c14af72f981 db396998ab9294ed A24A38A41A35: Одна пара {key,value} у мапі matchLabels еквівалентна елементу matchExpressions, у якому поле key дорівнює "key", оператор — "In", а масив values містить лише "value".
  f0934d9d676d0904 1eacee06513248c4 A17AAA2: Вимоги поєднуються логічним «І».
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- a82dcbb32ebcd17f A96: Вимога селектора міток — це селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c 40: Ключ мітки, до якого застосовується селектор.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29 49: Відношення ключа до набору значень.
  7f06b59b3e654155 f060725c1880bfb1 A16A1A2A1A8A3A2A4: 'Допустимі оператори: In, NotIn, Exists і DoesNotExist.'
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895 29: Масив рядкових значень.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  cf05d41c7810186d 358b2386333545fc A44: Патч стратегічного злиття замінює цей масив.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 5585b061251bbb7c A3A87: Метадані, обовʼязкові для синтетичних ресурсів, зокрема списків і різних обʼєктів статусу.
  44ec2c54912fd7a7 6b549ed910e54e81 A24A5A3A3A3: Ресурс може мати лише один із типів {ObjectMeta, ListMeta}.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- 35b44e8b89c4d164 105: Вказує, що на сервері є ще дані; поле може бути задано, якщо користувач обмежив кількість елементів у відповіді.
  b4010079708c1403 ea52a3dfa1896717 A117: Значення непрозоре; з ним можна надіслати ще один запит до точки доступу, яка надала цей список, щоб отримати наступний набір доступних обʼєктів.
  c53a209958e8f231 640d41fbd617d332 A105: Якщо змінилася конфігурація сервера або минуло більше ніж кілька хвилин, отримати узгоджене продовження списку може бути неможливо.
  cb76d734d6e1bbce eaa82993246789d6 A10A136: У відповіді на запит із цим значенням continue поле resourceVersion буде таким самим, як у першій відповіді, крім випадку, коли ви отримали цей токен із повідомлення про помилку.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- fbed4fb54d2fb9ae 9A3A78: Кількість подальших елементів списку, що не ввійшли до цієї відповіді.
  e19b3e41670dc7c2 ee3b2215c8918e33 A138: Якщо запит списку містив селектори міток або полів, невідомо, скільки елементів залишилося, тож поле не задається й пропускається під час серіалізації.
  cedb898e62a0027e 5e476b34c1e953a5 A161: Якщо список повний (його не розділено на частини або це остання частина), елементів більше немає, тож поле не задається й пропускається під час серіалізації.
  2262a0641c4d8c6b e6e2700b2b6ba32b A33: Сервери, старіші за v1.15, не задають цього поля.
  af8a7381306b3bfa b439f1780c7ec079 A27A3A36: Поле remainingItemCount призначено для *приблизного оцінювання* розміру колекції.
  fcb6f670d35fbd7b 62f831f11f53a5f4 A33A3A22: Клієнтам не слід покладатися на те, що remainingItemCount задано або що це значення точне.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- 297d0ebda8341111 A111: Рядок, який ідентифікує внутрішню версію цього обʼєкта на сервері і за яким клієнти можуть визначати, коли обʼєкти змінилися.
  242250dd0f41b185 043f8a11b32fd009 A68: Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін.
  bb8d1e0334d15c04 f0fa8bd598cf121e A19: Заповнює система.
  dce2743876145c9c 4fed3970dcc0d31d A7: Лише для читання.
  bf959560eef48dd4 0f908080681e18c3 A108: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- 864f35faceb29e3c A13A59: 'Застаріло: selfLink — це поле лише для читання, збережене задля сумісності; система його більше не заповнює.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- 22510c32ed6bf77f 5A93: Задається, коли список є підмножиною повної колекції, відібраною за селектором шарда із запиту.
  19e5676a1f5bfa98 cc93d3fc6a837ecc A86: Це поле повторює селектор, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді з різних шардів.
  ce40c7d0c664893a 4a4bc1831e3d4c2f A76: Клієнтам не слід кешувати список, отриманий з одного шарда, як повне подання колекції.
- 97775599a9096459 A39A6A3A2A15: Це альфа-поле, яке потребує ввімкненої функціональної можливості ShardedListAndWatch.
- 77863597ca2a043d A42A6A3A2A15: Це бета-поле, стандартно ввімкнене через функціональну можливість ShardedListAndWatch.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 6f542487209b0ba9 A6A5A18A4A57: Складається з ідентифікатора робочого процесу, набору полів (FieldSet), а також групи й версії ресурсу, до якого застосовується цей набір.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 1040cea138dfba8c AAAA62: Версія цього ресурсу, до якої застосовується цей набір полів.
  c26659d3391dc71f 08fe6b84c995d90e A41AAAA11: Формат — "group/version", як і в полі верхнього рівня APIVersion.
  68ee85c49ba26935 ae9f8ccb8674ad94 A79: Версію набору полів потрібно відстежувати, бо його неможливо перетворити автоматично.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- d011c83efb49bf9b A5A58: Ознака, за якою розрізняють формати й версії полів.
  25ceed574195714b de6a28c8581fba6e A35A5A: 'Наразі є лише одне можливе значення: "FieldsV1"'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 0c1865125eb8fc0f A5A13AAAA29A5A4: Дані в першій версії формату JSON, яку описано в типі "FieldsV1".
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 372edbaae85ca6e2 A52: Ідентифікатор робочого процесу, який керує цими полями.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 54ade13c1e6cf907 A43A6A5A16: Тип операції, унаслідок якої створено цей ManagedFieldsEntry.
  700eb00baf98ec68 03e6639a290afc0f A32A7A5: Допустимі значення цього поля — лише 'Apply' і 'Update'.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- be8dd377ef24ed77 A113: Імʼя підресурсу, через який оновлено цей обʼєкт, або порожній рядок, якщо обʼєкт оновлено через основний ресурс.
  3cf6661bb8ceae54 9954881c3e413fa6 A78: За цим полем розрізняють менеджерів, навіть якщо вони мають однакове імʼя.
  6b3f57e7da00b127 76beb32f5e375fe2 A77: Наприклад, оновлення статусу відрізнятиметься від звичайного оновлення з тим самим імʼям менеджера.
  d76fa40cb66ba0d5 808ad4f37bdad53e A10AAAA28A66: Зауважте, що поле APIVersion не повʼязане з полем Subresource і завжди відповідає версії основного ресурсу.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e3df7ebba72977a2 A26A6A18: Час додавання запису ManagedFields.
  0c5b59ca38c72170 5edd36543e1d332f A99: Позначка часу також оновиться, якщо буде додано поле або якщо менеджер змінить значення будь-якого з полів, якими володіє, чи вилучить поле.
  a1743e28a5f926e8 c51521d8f7391712 A86: Позначка часу не оновлюється, коли поле вилучається із запису через те, що його перебрав на себе інший менеджер.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 2875773962199468 A4A14A32: Варіант Time з точністю до мікросекунд.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 0c5ee24f6ad9580c A5A84: Метадані, обовʼязкові для всіх ресурсів, які записуються до сховища, зокрема для всіх обʼєктів, які користувачам потрібно створювати.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- ecca921487de1946 A118: Неструктурована мапа ключів і значень, що зберігається разом із ресурсом; зовнішні інструменти можуть задавати її, щоб зберігати й отримувати довільні метадані.
  25ea125f6bc62811 e13adf164526b7e0 A58: Запити за анотаціями неможливі, а під час зміни обʼєктів анотації слід залишати недоторканими.
  fde4138dab928f31 14c733f58fc48730 A73: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- b646e8468a49d679 A7A69: Час створення цього обʼєкта за годинником сервера.
  051f0fbaac9245f5 053eb2fdb09fde76 A67: Не гарантовано, що позначки часу різних операцій відповідатимуть причинному порядку цих операцій (happens-before).
  ad82d64a64763f53 93f6ab5eb172c9bd A24: Клієнтам не дозволено задавати це значення.
  b37c216fea4795f8 4e44f637796ea2d9 A16AAA11AAA: Час подано у форматі RFC3339 за UTC.
- f0fa8bd598cf121e A19: Заповнює система.
  f9613d7c6bc1a4d9 4fed3970dcc0d31d A7: Лише для читання.
  c3c25e0f67a3a4ae 3ec1eb4b8eae33c7 A11: Для списків — null.
  a5ce82e6637d67a9 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- 6ca344594fcaa1ab A89: Кількість секунд, протягом яких цей обʼєкт може належним чином завершити роботу, перш ніж його буде вилучено із системи.
  e4a617897f24904e 0cabe1efcd407dd5 A18A17: Задається лише тоді, коли задано й `deletionTimestamp`.
  a4d54296c126c4b9 c61cea85ee811db9 A17: Значення можна лише зменшувати.
  f947d6058c704c50 4fed3970dcc0d31d A7: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 1c6e1fbf5f95fa16 A7A10AAA43: Дата й час у форматі RFC 3339, коли цей ресурс буде видалено.
  30c2d8bd6702c3d4 67d5396edbe94d02 A98: Сервер задає це поле, коли користувач запитує належне видалення; клієнт не може задати його безпосередньо.
  24ea9c844ccc5f2b 2ff4e7c77e4ea776 A135: Очікується, що ресурс буде видалено (його більше не буде видно в списках ресурсів, і до нього не можна буде звернутися за імʼям) після часу, вказаного в цьому полі, щойно список finalizers стане порожнім.
  d5d7b143d06d865d 4325ab5370c23afa A54: Поки список finalizers містить елементи, видалення заблоковано.
  e962762a999972bf 24d6b9fe410788ab A14A126: Задане значення deletionTimestamp не можна скасувати чи перенести на пізніший час, але можна перенести на раніший, а сам ресурс може бути видалено ще до цього моменту.
  204a38d1aecef297 d1549e861826c78e A50: Наприклад, користувач може запитати видалення пода через 30 секунд.
  84b4fb075eb6949f 92a53d1b2b3054cc A2A73: У відповідь kubelet надішле контейнерам у поді сигнал належного завершення роботи.
  fd11c247ac20af90 c997facc64af11bb A18A36AAAAAAA48AAA: Коли ці 30 секунд минуть, kubelet надішле контейнеру сигнал примусового завершення (SIGKILL), а після очищення вилучить под з API.
  a9ddfa1c0aafa416 90391b4a706a54f9 A150: У разі розділення мережі цей обʼєкт може існувати й після вказаного часу, доки адміністратор або автоматизований процес не встановить, що роботу ресурсу повністю завершено.
  472a85c33ea0b7c3 feb91162b209b0bd A53: Якщо поле не задано, належного видалення обʼєкта не запитували.
- 6109846930db5a86 A51: Заповнює система в разі запиту на належне видалення.
  cf50993e1b9cccc8 4fed3970dcc0d31d A7: Лише для читання.
  ce367ce07ae79af0 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- e098a3b3290784a2 A49: Обʼєкт буде видалено з реєстру, лише коли цей список стане порожнім.
  1b5bd098d76c7a2c f558699fa4d158f9 A81: Кожен елемент — це ідентифікатор відповідального компонента, який вилучить цей елемент зі списку.
  d98907fe9cf2f70f 0a74c4afc01afffe A12A60: Якщо deletionTimestamp обʼєкта не дорівнює nil, елементи цього списку можна лише вилучати.
  cca8cbfff73fcd60 38936c776ef75ba7 A43: Завершувачі можуть оброблятися й вилучатися в будь-якому порядку.
  c712137361d9b155 4ca23d2afa27d781 A6AAA59: Дотримання порядку НЕ вимагається, бо інакше виникав би значний ризик зависання завершувачів.
  3101a066abdeece7 533dab726d00e723 58: 'finalizers — спільне поле: змінити в ньому порядок може будь-який виконавець, що має дозвіл.'
  e592b4f311b3d6c2 b4c25c2a498b6db8 A249: Якщо обробляти список по черзі, компонент, відповідальний за перший завершувач, може чекати на сигнал (через значення поля, зовнішню систему тощо) від компонента, відповідального за один із наступних, і виникне взаємне блокування.
  dfa8425d390d2300 370eaf5cbc9b54a8 A108: Без обовʼязкового порядку завершувачі можуть самі узгоджувати черговість і не залежать від перестановок у списку.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 565cebfabea3429c A7A57AAAAAA3A26: Необовʼязковий префікс, який сервер використовує для генерування унікального імені, ЛИШЕ ЯКЩО поле Name не вказано.
  42203cb04a33c20e d1cbc5d5f7c0804b A74: Якщо це поле використано, імʼя, повернене клієнту, відрізнятиметься від переданого.
  4bbfe5b40860a4ac 370105b17103fd2d A43: До цього значення також буде додано унікальний суфікс.
  ecde06987a6b8d5b 14edf2d794659124 A45A86: Вказане значення перевіряється за тими самими правилами, що й поле Name, і може бути скорочене на довжину суфікса, який робить його унікальним на сервері.
- 468309914c087453 A66: Якщо це поле вказано, а згенероване імʼя вже існує, сервер поверне 409.
- 35e050b86386c834 A12A17: Застосовується, лише якщо Name не вказано.
  dca20f7a6d2b947a 95e66aec59a43407 A87: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- c3a36e73a2f65ae3 A62: Порядковий номер, що позначає певне покоління бажаного стану.
  f3621110b7ddbc00 f0fa8bd598cf121e A19: Заповнює система.
  9c0982a66a4eff4d 4fed3970dcc0d31d A7: Лише для читання.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 0f015e4c51239260 A80: Мапа рядкових ключів і значень, за якими можна впорядковувати обʼєкти й розподіляти їх за категоріями (визначати область дії та вибирати).
  55e5531a1dbf9ced 02d89a02a622cf81 A51: Мітки можуть відповідати селекторам контролерів реплікації та сервісів.
  f84a90fb1a0669b0 9299697d342a3a0c A68: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 3e3a9e3b004a129a A6A73: Зіставляє ідентифікатор робочого процесу та версію з набором полів, якими керує цей робочий процес.
  68abce9c295cb3b0 df82383eb3bfc1a1 A89: Ці дані здебільшого службові, і користувачам зазвичай не потрібно ні задавати це поле, ні розбиратися в ньому.
  96c0cf7540e372b8 b5a5949112ebaa53 A78: Робочий процес може бути позначено імʼям користувача, контролера або певного способу виконання операції apply, як-от "ci-cd".
  17cea3d4a4d93790 b29e814cb7fd702e A74: Набір полів завжди має ту версію, яку робочий процес використовував, коли змінював обʼєкт.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- e6e364473f03d676 A31: Імʼя має бути унікальним у межах простору імен.
  53e8d0eea30855db 0c2c7bbad3aaad99 A120: Обовʼязкове під час створення ресурсів, хоча для деяких ресурсів клієнт може вказати в запиті, що придатне імʼя слід згенерувати автоматично.
  0a71a1a8784b6103 780f58c2f6f12407 A70: Імʼя потрібне насамперед для ідемпотентного створення ресурсів і опису конфігурації.
  2d58c5cf9eac806d d2ca280e92af802b A14: Не можна оновити.
  b52f0c47140e0d9d e7f769027315fd4e A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- 74c47619022d788f A54: Простір, у межах якого кожне імʼя має бути унікальним.
  f55759af8f8a54e9 573316b4a0e118bc A86: Порожній простір імен еквівалентний простору імен "default", але канонічним поданням є "default".
  c350c8a52f83da42 68af7829a676a074 A90: Належність до простору імен обовʼязкова не для всіх обʼєктів — для обʼєктів поза просторами імен це поле буде порожнім.
- df975193e4f69aaf A6AAAAAAAA: Має відповідати формату DNS_LABEL.
  b6a2b60660cfa46d d2ca280e92af802b A14: Не можна оновити.
  e0b25c1a956c4f93 125c4ab0786487dd A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 3fdab4e56953ddad A32: Список обʼєктів, від яких залежить цей обʼєкт.
  7be82a2d0679fa5b 78d339e3bb0ad40b A1AAA63: Якщо ВСІ обʼєкти в списку видалено, цей обʼєкт буде видалено під час збирання сміття.
  b6e1707ff0a8aa93 a3693fd364158b67 A110: Якщо цим обʼєктом керує контролер, один з елементів цього списку вказуватиме на цей контролер, і поле controller у ньому дорівнюватиме true.
  1e5160950f4540e6 2561f8f50b539e45 A41: Обʼєктом не може керувати більше ніж один контролер.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- ed5394f8a6a2d860 A111: Непрозоре значення, яке позначає внутрішню версію цього обʼєкта і за яким клієнти можуть визначати, коли обʼєкти змінилися.
  55eb2032357c86a3 e4fe39228b23603d A94: Його можна використовувати для оптимістичного керування паралелізмом, виявлення змін та операції спостереження за ресурсом або набором ресурсів.
  2dee994f9fd9fb6b fec2f7a76236d684 A68: Клієнти повинні вважати ці значення непрозорими й передавати їх назад серверу без змін.
  9ea6beac36175bb1 561525175e2e8394 A55: Вони можуть бути дійсними лише для певного ресурсу або набору ресурсів.
- e64ec5e04a3f340e A19A7A37A108: 'Заповнює система. Лише для читання. Клієнти повинні вважати значення непрозорим. Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- 039d0e84e58f83b4 AAA43: Значення, що ідентифікує цей обʼєкт і є унікальним у часі й просторі.
  49de012d06305633 48333f15a257303b A88AAA10: Зазвичай його генерує сервер після успішного створення ресурсу; змінювати його операціями PUT не дозволено.
- f0fa8bd598cf121e A19: Заповнює система.
  f9613d7c6bc1a4d9 4fed3970dcc0d31d A7: Лише для читання.
  bc3f0e8485a869dc 4174465e707a34c9 A71: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 75560bfd41059e5b A4A63: Містить достатньо інформації, щоб ідентифікувати обʼєкт-власник.
  63fa13bdbf6c0ade b4222b374296a7e9 A93: Обʼєкт-власник має бути в тому самому просторі імен, що й залежний обʼєкт, або бути обʼєктом рівня кластера, тож поля namespace немає.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- 7b521ed28f197e90 A5AAA26A90: Якщо задано true І власник має завершувач "foregroundDeletion", власника не можна видалити зі сховища «ключ — значення», доки не буде вилучено це посилання.
  1d968d688a5a574b fffa0b27517444a9 A157: Про те, як збирач сміття взаємодіє з цим полем і забезпечує видалення на передньому плані (foreground), див. https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion.
  5d986508256fa10d 091922e67c5d0453 A14: Стандартно — false.
  2e5e1f01ca951cd7 9a446e8689c5dc43 A58A12A19: Щоб задати це поле, користувачу потрібен дозвіл "delete" щодо власника, інакше буде повернено 422 (Unprocessable Entity).
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- f3aa67e56b846007 A47: Якщо true, це посилання вказує на контролер, що керує обʼєктом.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- a22bd279cbfa3500 A16: Імʼя обʼєкта, на який вказує посилання.
  8a5945f2d45e1e33 e7f769027315fd4e A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 190e73541192c7e4 AAA13: UID обʼєкта, на який вказує посилання.
  b0bb88f9caea6a03 4174465e707a34c9 A71: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 5dfca505c8d357ae A45A9AAAAA11: Надає конкретне імʼя й тип тілу запиту PATCH у Kubernetes.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- 3deba7215e3402b4 A71: Передумови, яких має бути дотримано перед операцією (оновленням, видаленням тощо).
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 4c54d7fee207a779 A17A7A6: Цільове значення ResourceVersion.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 7e44c027ab2a54a1 A17AAA: Цільовий UID.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
- e942f54a1ba4c33f A5A6A1A5AAAA78AAAA13: Допомагає клієнту визначити, яку адресу сервера слід використовувати, залежно від того, якому `clientCIDR` він відповідає.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
- 88e35614b36fa562 A2AAAA29AA44: CIDR, з яким клієнти можуть зіставити свою IP-адресу, щоб визначити, яку адресу сервера слід використовувати.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
- c995c91556f27d53 A55AAAA: Адреса цього сервера, придатна для клієнта, що відповідає наведеному вище CIDR.
  ffafccfa25dbb4f0 44640682e72dbc3a A29AA2AA4: Це може бути hostname, hostname:port, IP або IP:port.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
- cc06c87fac5ccb5f A4A64A58: Описує селектор шарда, за яким сформовано відповідь зі списком. Якщо ShardInfo є у відповіді зі списком, цей список — відфільтрована підмножина.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
- 84351232bc2e5177 131: Рядок селектора шарда із запиту, повторений у відповіді, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді з кількох шардів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 49868baabca763cf A53: Результат викликів, які не повертають інших обʼєктів.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- c9e51e422296d699 A8AAAA31: Пропонований код відповіді HTTP для цього статусу або 0, якщо його не задано.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- e33f074ad8e86fe0 A34: Розширені дані, повʼязані з причиною.
  a2bcc446d127cf60 ffee1e06e3e84b8f A39: Кожна причина може визначати власний набір розширених даних.
  602250d78c803dd5 5d31a3f824a670d1 A103: Це поле необовʼязкове, і не гарантовано, що повернені дані відповідатимуть якійсь схемі, крім тієї, яку визначає тип причини.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 5a264cf087dc3c4e A51A12: Машиночитаний опис того, чому ця операція має статус "Failure".
  fc9aaf5447851aa3 b4ca21b848858111 A46: Якщо це значення порожнє, інформації немає.
  d1288143451fe787 135a45231316bf65 AA16AAAA30: Reason уточнює код статусу HTTP, але не перевизначає його.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- 04deb5a704c82831 A19: Статус операції.
  d072693980e4a72c 7a2ba301e813f294 A4A8A6: 'Одне зі значень: "Success" або "Failure".'
  b7205502557dafe8 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- c47f2a34cdd8ece6 A5A37A58: Докладніші відомості про збій, описаний в api.Status, зокрема коли сталося кілька помилок.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- b40e2133ea5b4484 A54AAAA13: Поле ресурсу, яке спричинило цю помилку; імʼя подано так, як у серіалізації JSON.
  df1b9210fa21e3ad 6c8d9f6dd95486ab A49: Може містити крапковий і постфіксний запис для вкладених атрибутів.
  077328ed7b73e2b9 3aff8e22ef09589b A19: Масиви індексуються з нуля.
  c48b4aa084546dfb 425f4f6e82cb3e48 A74: Те саме поле може траплятися в масиві причин кілька разів, якщо має кілька помилок.
  d360cb180f0e1fc3 ec91fdd9256cb75a A7: Необовʼязкове поле.
- 1ccd8be7b6b7b788 36: '"name" — поле "name" поточного ресурсу'
- 155983a4825ecac2 48: '"items[0].name" — поле "name" першого елемента масиву в "items"'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- 03c2a4eef7d8181b A44: Опис причини помилки, зрозумілий людині.
  6dce77f51a3b991f 6707fc34ba69659a A35: Це поле можна показувати читачеві без змін.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- 2f319829f020f895 A46: Машиночитаний опис причини помилки.
  a254dbbcc2a38d37 b4ca21b848858111 A46: Якщо це значення порожнє, інформації немає.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- 4b6215f6d39aaa86 A5A38AAA60: Набір додаткових властивостей, які сервер МОЖЕ задати, щоб докладніше описати відповідь.
  4ae69265c553df17 b673bb5eedb769de A2A13A41: Поле Reason обʼєкта Status визначає, які атрибути буде задано.
  dadb98a4c9f9814e b258cee972810b13 A127: Клієнти повинні ігнорувати поля, що не відповідають визначеному типу кожного атрибута, і їм слід припускати, що будь-який атрибут може бути порожнім, недопустимим або недостатньо визначеним.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- 3078f62270a9cb1e A2A46A5A12: Масив із докладнішими відомостями про збій, на який вказує StatusReason.
  c1e0beb75bf678e2 1d1c6be15661b140 A5A5A30: Для деяких значень StatusReason докладних причин може не бути.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- 317fa9916e38cae1 A52A5A5: Атрибут group ресурсу, повʼязаного з причиною статусу (StatusReason).
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- d8d875829b471dc8 A51A5A5: Атрибут kind ресурсу, повʼязаного з причиною статусу (StatusReason).
  eeef810dc987aede f3489d59d4ef26d6 A48A3: У деяких операціях може відрізнятися від Kind запитаного ресурсу.
  901cee529b0e6930 7a2b6d44750eab36 A86: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- 0a2b797de99de52c A51A5A46: Атрибут name ресурсу, повʼязаного з причиною статусу (StatusReason), якщо можна вказати одне конкретне імʼя.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- 5a0a8eeccdcb059d A59: Якщо вказано, це час у секундах, після якого слід повторити операцію.
  c3464960468315fa a3a635bf52d95bf2 A131: Деякі помилки можуть означати, що клієнт повинен виконати іншу дію; для таких помилок це поле може вказувати, скільки чекати перед цією дією.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- 4a35d5c4942c3da3 AAA58A71: 'UID ресурсу (коли можна вказати один конкретний ресурс). Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 206465655c9bacae A23A35AAAA3AAAA: Обгортка навколо `time.Time`, що підтримує правильну серіалізацію в YAML і JSON.
  394d3e6a2e39d475 fcd9e5f4c3937386 A68: Обгортки є для багатьох фабричних методів пакета `time`.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ba0202c9e74d01b1 A44: Одна подія, що сталася з ресурсом, за яким ведеться спостереження.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- f745f048d0afcbf7 A7: 'Вміст обʼєкта:'
- f9d61e8c414b7c9e A1A5A6A29: 'Якщо Type дорівнює Added або Modified: новий стан обʼєкта.'
- 4fea2739d40e7255 A1A5A50: 'Якщо Type дорівнює Deleted: стан обʼєкта безпосередньо перед видаленням.'
- 87c9823537e9205b A1A5A4A58: 'Якщо Type дорівнює Error: рекомендовано *Status; залежно від контексту можуть бути доречними й інші типи.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 3b13dc73a7b183b1 A2A48: Слугує для зберігання розширень у зовнішніх версіях.
- 2e3c72c4df65680d A26A2A49A25: Щоб скористатися цим типом, створіть поле типу RawExtension у своїй зовнішній версіонованій структурі та поле типу Object у внутрішній структурі.
  e9ba185af9f60aab d8723927a099cbf1 A42: Також потрібно зареєструвати різні типи своїх втулків.
- 2cdcf0194c429ec6 A14: '// Внутрішній пакет:'
- ad4f4a8c27165642 A14: '// Зовнішній пакет:'
- 5a4a9b81458bb86d A11AAAA25: '// Під час передавання JSON матиме приблизно такий вигляд:'
- 88c38cc0a7b8b914 A12: Як це працює?
  fda5b6e014dfa1df de6309419a08583e A68A1AAAA5: Спершу Decode за допомогою json або yaml десеріалізує дані у ваш зовнішній MyAPIObject.
  9946910f0bc3957f a04fdabd5056e722 A15AAAA24: Унаслідок цього необроблений JSON зберігається, але не розпаковується.
  c27be2d45056c0e4 0c7ec9649647f83d A57: Наступний крок — копіювання (за допомогою pkg/conversion) у внутрішню структуру.
  47b684a4db7c176e 4f1d13fad137d98e A17A6A54AAAA8A2A58A5: У DefaultScheme пакета runtime встановлено функції перетворення, які розпакують JSON, збережений у RawExtension, перетворять його на обʼєкт правильного типу й збережуть в Object.
  31cb016e7ebd47cc 5f235de047d55a08 AAAAA47A34: '(TODO: якщо обʼєкт має невідомий тип, буде створено й збережено обʼєкт runtime.Unknown.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- add0cf3af7966651 A2A1A37: Тип, що може містити число int32 або рядок.
  c1d97d893c42be15 181ecddd06020a66 A9AAAA2AAAA59: Під час серіалізації та десеріалізації JSON чи YAML він видає або приймає значення того типу, який містить.
  e4e0e1f079d07a36 749021fe8dae11c1 A29AAAA31: Завдяки цьому поле JSON може, наприклад, приймати імʼя або число.
io.k8s.apimachinery.pkg.version.Info:
- 73f4f3209cec0215 A32: Відомості про версії.
  a4bd5bb1b4b48c9d ae3b08366ba74529 38: У такому вигляді їх передбачено поширювати.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e2db5402bc326b44 A8A42: Старший номер емульованої версії.
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 2161005e23e388d1 A8A42: Молодший номер емульованої версії.
io.k8s.apimachinery.pkg.version.Info/major:
- 6d336690f9bdecd2 A39: Старший номер версії виконуваного файлу.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- a8b6bd2a1d2ab2a6 A2A12A53: Старший номер мінімальної сумісної версії.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- b239a090acd5628b A2A12A53: Молодший номер мінімальної сумісної версії.
io.k8s.apimachinery.pkg.version.Info/minor:
- 6e080ca94d17403d A39: Молодший номер версії виконуваного файлу.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceList/items:
- 4ae5461eca8fb292 A19: Список обʼєктів {kind}
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f 22: Отримання відомостей про групу.
operations/getCodeVersion:
- 11026bfae964c909 37: Отримання відомостей про версію цього сервера.
- 67b70b8e8e41c946 17: Отримання версії коду.
operations/getCoreAPIVersions:
- 7e6d94584850cba5 12AAA8: Отримання доступних версій API.
operations/getCoreV1APIResources:
- 755d237d30af6e83 21: Отримання доступних ресурсів.
operations/getServiceAccountIssuerOpenIDConfiguration:
- e416c1720988a6db 23A3AA27AAAA12: Отримання конфігурації OpenID (її також називають «документом виявлення OIDC») для видавця токенів службових облікових записів.
operations/getServiceAccountIssuerOpenIDKeyset:
- c363d6efdd443bb9 23A3AAAAAAA2A2A37: Отримання набору OpenID JSON Web Key Set для видавця токенів службових облікових записів (набір містить відкриті ключі для перевірки токенів).
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd 55: 'Застаріло: замість цієї операції використовуйте параметр ''watch'' з операцією отримання списку.'
operations/watchCoreV1NamespacedConfigMap:
- 3f6545b4a33a04db 88A16: 'Застаріло: замість цієї операції використовуйте параметр ''watch'' з операцією отримання списку, обмеживши його одним елементом за допомогою параметра ''fieldSelector''.'
parameters/allowWatchBookmarks:
- 45917d4b02412bb7 5A4A35AAAAAAAA: Запитує події спостереження типу "BOOKMARK".
  a130d7792069bc35 fdf63bebe753f9ee A91: Сервери без підтримки закладок можуть ігнорувати цей прапорець; закладки надсилаються на розсуд сервера.
  b4d77cc370e7a8bd 9f39eea2c606d19c A98AAAAAAAA19: Клієнтам не слід припускати, що закладки повертаються з певним інтервалом, і не можна припускати, що сервер надішле хоча б одну подію BOOKMARK протягом сеансу.
  65e5569153f5857e 4852b8032cd20899 A34: Якщо запит не є спостереженням, це поле ігнорується.
parameters/command:
- 6760337020266cfa A33: Віддалена команда, яку потрібно виконати.
  4270fc6ad74779a0 39672aba379f409f 9: Масив argv.
  9fad3aa8e691e97f 1096136a63d9b09b A22: Виконується без командної оболонки.
parameters/container.attach:
- cf941d54988d3f6b A37: Контейнер, у якому потрібно виконати команду.
  0c1130a291cdf30e ea13aa4bb1f3d91c A55: Якщо под має лише один контейнер, стандартно використовується він.
- 5250f490975cee7d 49: Контейнер, у якому потрібно виконати команду.
  638983f68417ec9d ea13aa4bb1f3d91c A55: Якщо под має лише один контейнер, стандартно використовується він.
parameters/container.exec:
- d128615ac8dedcee A34: Контейнер, у якому потрібно виконати команду.
  72edd8b00ee3deac ea13aa4bb1f3d91c A55: Якщо под має лише один контейнер, стандартно використовується він.
parameters/container.log:
- c531c15975ff001a A31: Контейнер, журнал якого потрібно передавати потоком.
  8300076f44b09dac 131782ba1d011259 A51: Якщо под має лише один контейнер, стандартно використовується він.
- f65cc34aa3d0376d 43: Контейнер, журнал якого потрібно передавати потоком.
  fed00c47c368612b 131782ba1d011259 A51: Якщо под має лише один контейнер, стандартно використовується він.
parameters/continue:
- c206e1e1e665d488 A65: Параметр continue слід задавати, коли потрібно отримати від сервера більше результатів.
  59eb5251645ae54b d35522f7eda3209d A193: Оскільки це значення визначає сервер, клієнти можуть брати його лише з відповіді на попередній запит із тими самими параметрами (крім continue), а сервер може відхилити значення, якого не розпізнає.
  d5b49a00759e0995 f3424ae1d3b8c0f7 A150A7A37: Якщо вказане значення continue більше не дійсне через завершення строку дії (зазвичай від пʼяти до пʼятнадцяти хвилин) або через зміну конфігурації на сервері, сервер відповість помилкою 410 ResourceExpired разом із токеном continue.
  754d9fa1f68a4faf c46b3623ec7be2e2 A75: Якщо клієнту потрібен узгоджений список, він має запитати список заново без поля continue.
  1a1c7dff07ff516e f3033d41f3884566 A318: 'Інакше клієнт може надіслати ще один запит списку з токеном, отриманим разом із помилкою 410, і сервер поверне список, починаючи з наступного ключа, але з найновішого знімка, не узгодженого з попередніми результатами: обʼєкти, створені, змінені або видалені після першого запиту списку, буде включено до відповіді, якщо їхні ключі йдуть після «наступного ключа».'
- a820d5593d36df5c A37: Це поле не підтримується, коли watch дорівнює true.
  636ecd67bcd5dbdf fcd0db38e0a30bb1 A39A56: Клієнти можуть розпочати спостереження від останнього значення resourceVersion, яке повернув сервер, і не пропустити жодних змін.
parameters/fieldManager:
- 11ebc6f17a9d2de1 5A67: Імʼя виконавця або сутності, що вносить ці зміни.
  69771de63948db0d 27418941d242bfdc A105A1A4: 'Значення має містити щонайбільше 128 символів; дозволено лише друковані символи (визначення: https://golang.org/pkg/unicode/#IsPrint).'
parameters/fieldManager.patch:
- 11ebc6f17a9d2de1 5A67: Імʼя виконавця або сутності, що вносить ці зміни.
  69771de63948db0d 27418941d242bfdc A105A1A4: 'Значення має містити щонайбільше 128 символів; дозволено лише друковані символи (визначення: https://golang.org/pkg/unicode/#IsPrint).'
  e1342f7261838542 6a383b95a5217487 A87A3A4A4A4A8A4A4: Це поле обовʼязкове для запитів apply (application/apply-patch), але необовʼязкове для інших типів патчів (JsonPatch, MergePatch, StrategicMergePatch).
parameters/fieldSelector:
- 2d4f7a17b388afea A55: Селектор, що обмежує список повернених обʼєктів за їхніми полями.
  bbb8dfab069af33f 08acb3eb6e7cfb79 A19: Стандартно — усі обʼєкти.
parameters/fieldValidation:
- 25141ed2d79af036 5A59AAAAAAAAAAAA34: Вказує серверу, як обробляти в запиті (POST/PUT/PATCH) обʼєкти, що містять невідомі або дубльовані поля.
  7d0b3a3f1b2dc5cf 867eade567bb07d2 A13: 'Допустимі значення:'
- b091cbed84dda0fe A5A128: 'Ignore: усі невідомі поля ігноруватимуться й без попередження відкидатимуться з обʼєкта, а з дубльованих полів ігноруватимуться всі, крім останнього, на яке натрапить декодер.'
  9c6bfe7235cf152b 682b5efc952ef281 A31: Це стандартна поведінка у версіях до v1.23.
- 893982913066241c A3A140: 'Warn: про кожне невідоме поле, відкинуте з обʼєкта, і про кожне виявлене дубльоване поле буде надіслано попередження в призначеному для цього стандартному заголовку відповіді.'
  371e5936f2ea7ebd 2aaf6d486f1a3e54 A93: Запит усе одно завершиться успішно, якщо немає інших помилок, а з дубльованих полів буде збережено лише останнє.
  a5209893847239d5 4e1cc8325af20af0 A18: Це стандартне значення у v1.23+.
- c3d9e99cffbe6743 A5A26A2A88: 'Strict: запит завершиться помилкою BadRequest, якщо довелося б відкинути хоча б одне невідоме поле обʼєкта або якщо є дубльовані поля.'
  4cea166c30be0aa8 ff27bdaf0978ceec A78: Помилка, яку поверне сервер, міститиме всі виявлені невідомі та дубльовані поля.
parameters/follow:
- 7a737c27e02452d1 A25: Стежити за потоком журналу пода.
  12ab366881a89227 091922e67c5d0453 A14: Стандартно — false.
- 34d7352fdf8563b7 50: Вказує, чи стежити за потоком журналу пода.
  dacaaeeeef67482d 091922e67c5d0453 A14: Стандартно — false.
parameters/force:
- 11dd1a5ae11bba03 A18A12: Виконує запити Apply «примусово».
  745590bc799546ad 8e373b2081191b05 A58: Це означає, що користувач перебере на себе конфліктні поля, які належать іншим.
  b38d34c6b2bfa4d0 8104b0b2e9e516ff A43: Прапорець Force не можна задавати для запитів з іншими типами патчів.
parameters/insecureSkipTLSVerifyBackend:
- 3f65246c7b61a5d0 8A3AAAA5A109: Вказує, що сервер API не повинен перевіряти, чи дійсний серверний сертифікат бекенда, з яким він зʼєднується.
  66790f11d65c6679 b1d4f709d04724ed A14AAAAA50: Через це зʼєднання HTTPS між сервером API та бекендом стане незахищеним.
  16885999c23fdcd7 23ee84e7e09682b3 A77: Тобто сервер API не зможе перевірити, чи надходять дані журналу від справжнього kubelet.
  401b1ee3840eb64f c1dc3d3e88ccd99e A44AAA157: Якщо kubelet налаштовано на перевірку облікових даних TLS сервера API, цей параметр не робить зʼєднання зі справжнім kubelet вразливим до атаки «людина посередині» (наприклад, зловмисник не зміг би перехопити фактичні дані журналу, що надходять від справжнього kubelet).
parameters/labelSelector:
- a3244726ec53a330 A55: Селектор, що обмежує список повернених обʼєктів за їхніми мітками.
  333fb0116920c2b2 08acb3eb6e7cfb79 A19: Стандартно — усі обʼєкти.
parameters/limit:
- c13a2675802a5ca9 52: Максимальна кількість результатів у відповіді на запит списку.
  e3373d5ccc25532e 84a8b50072a69373 A137: Якщо елементів більше, сервер задасть у полі `continue` метаданих списку значення, яке можна використати з тим самим початковим запитом, щоб отримати наступний набір результатів.
  1f0a947bb8f91afe 7995df2e86f5bea6 A204: Якщо ліміт задано, а всі запитані обʼєкти відсіяно фільтром, відповідь може містити менше елементів, ніж запитано (аж до нуля); клієнтам слід лише за наявністю поля continue визначати, чи є ще результати.
  1aff289f54485dc0 276a5ef1f74eb824 A80: Сервери можуть не підтримувати аргумент limit і тоді повертатимуть усі доступні результати.
  536bb808d00ad19c 2c26fc99e16649c8 A88: Якщо limit вказано, а поле continue порожнє, клієнти можуть вважати, що результатів більше немає.
  4747a755af176e61 4203224ebbca51ba A35: Це поле не підтримується, якщо watch дорівнює true.
- 17ac585db26613c7 A222: Сервер гарантує, що за допомогою continue клієнт отримає ті самі обʼєкти, що й за один запит списку без ліміту, тобто обʼєкти, створені, змінені або видалені після надсилання першого запиту, не потраплять у відповіді на подальші запити з продовженням.
  3884dcf7cd44f8ea 09126518b82ef65d A156: Іноді це називають узгодженим знімком; завдяки цьому клієнт, який використовує limit, щоб отримати дуже великий результат меншими частинами, може бути певен, що побачить усі можливі обʼєкти.
  a032a9803f899765 b28e998d3566b456 A121: Якщо обʼєкти оновлюються під час отримання списку частинами, повертається та версія обʼєкта, яка була на момент формування першої частини списку.
parameters/limitBytes:
- c98f5516b1cc4297 A68: Якщо задано, визначає, скільки байтів прочитати із сервера, перш ніж припинити виведення журналу.
  d2348a301433de27 0c76eaff000474b6 A102: Останній рядок журналу може відобразитися не повністю, а даних може бути трохи більше або трохи менше за вказаний ліміт.
- 42709b90a935ac87 5A70: Кількість байтів, які потрібно прочитати із сервера, перш ніж припинити виведення журналу.
  be96a3ae6571ce0f 0c76eaff000474b6 A102: Останній рядок журналу може відобразитися не повністю, а даних може бути трохи більше або трохи менше за вказаний ліміт.
parameters/logpath:
- 82b18f4f5003bce1 12: Шлях до журналу.
parameters/name.APIService:
- f53232d2bdcb05f2 13: Імʼя обʼєкта {kind}.
parameters/namespace:
- a28501bd2b90e34d 47: Імʼя обʼєкта та область дії авторизації, наприклад для груп користувачів і проєктів.
parameters/path:
- 3c56514799c75001 17: Шлях до ресурсу.
parameters/path.nodes:
- 25194c3c2f70afaf A8AAA40: Шлях URL для поточного проксі-запиту до вузла.
parameters/path.pods:
- 97853834a7fbf5e2 A8AAA39: Шлях URL для поточного проксі-запиту до пода.
parameters/path.services:
- fbfa5da0f38be729 A14AAA88: Частина URL, що містить точки доступу сервісу, суфікси та параметри для поточного проксі-запиту до сервісу.
  673fca3cdd33fae8 70f516297301a309 A24AAA84: Наприклад, повний URL запиту — http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy.
  bc5eec8aa1a8322f 1f58f684d7dc2a70 A22: Шлях у цьому разі — _search?q=user:kimchy.
parameters/ports:
- b6972620dbdda3cc A19A16A2A6: Список портів для переспрямування; обовʼязковий у разі використання WebSockets.
- 442e4083144a53c9 30A16A2A6: Список портів для переспрямування; обовʼязковий у разі використання WebSockets.
parameters/pretty:
- a91233a44f76594b A33: Якщо 'true', вивід форматується для зручного читання.
  9843d204317da258 b5c9d892ede4edef A62AAAA15: Стандартно — 'false', крім випадку, коли user-agent вказує на браузер або HTTP-інструмент командного рядка (curl і wget).
parameters/previous:
- 7879c44bf102cf21 A36: Повернути журнал попереднього, завершеного контейнера.
  db95dcd650d684f4 091922e67c5d0453 A14: Стандартно — false.
- a13772a4e72927f3 63: Вказує, чи повертати журнал попереднього, завершеного контейнера.
  d27cd9f238a6e5cf 091922e67c5d0453 A14: Стандартно — false.
parameters/resourceVersion:
- d336ae4ab6fcfe84 8A66: Обмежує версії ресурсу, на основі яких можна відповісти на запит.
  b15b31d991070533 5e6adb4ef4ae522f A77: 'Докладніше: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions.'
- 2cc9472181e6b6c6 A14: Стандартно не задано.
parameters/resourceVersionMatch:
- 49c44b3c427ae892 8A6A25A26A32A6A34A11A77: 'Визначає, як resourceVersion застосовується до запитів списку. Якщо в запиті списку задано resourceVersion, наполегливо рекомендовано задавати й resourceVersionMatch. Докладніше: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions.'
parameters/sendInitialEvents:
- 8f13fe71d7cfcfa0 4A6A38: '`sendInitialEvents=true` можна задати разом із `watch=true`.'
  b42943397c00eeca f31ed87ff95bc4b1 A99: У такому разі потік спостереження почнеться із синтетичних подій, що відтворюють поточний стан обʼєктів у колекції.
  8e313e77b764148b c85f5b14db03afcc A38A22: Щойно всі такі події буде надіслано, надійде синтетична подія "Bookmark".
  4492f1d01e614878 9665a8821f8b6f74 A23A7A6AA79: 'Ця закладка міститиме ResourceVersion (RV), що відповідає набору обʼєктів, і матиме анотацію `"k8s.io/initial-events-end": "true"`.'
  8e075b4e6146aac1 a2d89d3f00dc76d3 A96AA16: Після цього потік спостереження працюватиме як звичайно й надсилатиме події про зміни спостережуваних обʼєктів, що сталися після RV.
- 312aff644b7e4e1d A7A6A33A6A21: Коли задано параметр `sendInitialEvents`, потрібно задати й параметр `resourceVersionMatch`.
  6e7346bfed95843d 2e09de1d7b067ba5 A40: 'Семантика запиту спостереження така:'
- 23a85b329c224a17 8A6A4A2A4A55A62A41A3A6: '`resourceVersionMatch` = NotOlderThan тлумачиться як «дані, не старіші за вказаний `resourceVersion`», і подія-закладка надсилається, коли стан синхронізовано до `resourceVersion`, не старішого за вказаний у ListOptions.'
  25dd28bfddb344df d0c2e4efce911ebe A9A141: Якщо `resourceVersion` не задано, це тлумачиться як «узгоджене читання», і подія-закладка надсилається, коли стан синхронізовано принаймні до моменту початку обробки запиту.
- 9ab9fae2a5fa0a12 8A6A29A21: '`resourceVersionMatch` має будь-яке інше значення або не задано: повертається помилка Invalid.'
- 57b889d641e278c6 A23A16A56: Стандартно — true, якщо `resourceVersion=""` або `resourceVersion="0"` (задля зворотної сумісності), інакше — false.
parameters/shardSelector:
- d4654733e0ecc751 5A46AAA28: Обмежує список повернених обʼєктів за селектором шарда, записаним як вираз на основі CEL.
  147dfe5fcc5fe46a 7494309019753105 A20A31AA28: 'Один або кілька діапазонів хешів задають функцією shardRange() у поєднанні з || (логічним «АБО»):'
- bc940001c1c7c484 A12AAA42AAA8A24: Шляхи полів записують у стилі CEL, від кореня обʼєкта (наприклад, "object.metadata.uid"), а НЕ у форматі fieldSelector ("metadata.uid").
  ef7e616279cf122b a7c21b6d24ec495d A22: 'Наразі підтримуються такі шляхи:'
- 2ef5eb26439be4fb 17: '`object.metadata.uid`'
- 0f9a77ceeeecd243 23: '`object.metadata.namespace`'
- 97d25619765ae6a5 3A10A17AAA84AAA10: hexStart і hexEnd — це рядкові літерали CEL в одинарних лапках із префіксом '0x', які визначають нижню (включно) і верхню (не включно) межі в просторі 64-бітних хешів FNV-1a.
  f6fb3751fba6ea41 cbacca227b300213 A48: Повний діапазон — [0x0, 0x10000000000000000), де верхня межа, яка не включається, дорівнює 2^64.
parameters/sinceSeconds:
- 2a2a58cba7a30fea A60: За скільки останніх секунд показувати записи журналу.
  13e2f850b525cd00 80615f34b26ca7df A77: Якщо початок цього проміжку передує запуску пода, буде повернено лише записи журналу від запуску пода.
  5421cb410685b81c 325a9f05d1f41b62 A43: Якщо він припадає на майбутнє, жодних записів журналу не буде повернено.
  219193b57a958ca3 dfa470202de2a32d A13A13A17: 'Можна вказати лише одне з двох: sinceSeconds або sinceTime.'
- d3d3a29a3eaf0fce 5A69: За скільки останніх секунд показувати записи журналу.
  bed66e552ecd0f30 80615f34b26ca7df A77: Якщо початок цього проміжку передує запуску пода, буде повернено лише записи журналу від запуску пода.
  d3a35145e0f295cf 325a9f05d1f41b62 A43: Якщо він припадає на майбутнє, жодних записів журналу не буде повернено.
  8d4f39fdf0af6bc8 dfa470202de2a32d A13A13A17: 'Можна вказати лише одне з двох: sinceSeconds або sinceTime.'
parameters/stderr.attach:
- 48f2e1413197f87a A62: Якщо true, stderr потрібно переспрямувати для виклику attach.
  821793a628177b2f d099c59bbebbc5f7 A13: Стандартно — true.
parameters/stderr.exec:
- cd98e3389e338649 A48: Переспрямувати стандартний потік помилок пода для цього виклику.
- 76bdae206bd91fb4 56: Переспрямовує стандартний потік помилок пода для цього виклику.
parameters/stdin.attach:
- dcc15818aa56f884 A60: Якщо true, для цього виклику переспрямовується стандартний потік введення пода.
  7c15821fc2f3e7c0 091922e67c5d0453 A14: Стандартно — false.
parameters/stdin.exec:
- 62637d299b1fd99b A48: Переспрямувати стандартний потік введення пода для цього виклику.
  46f3cdad50428635 091922e67c5d0453 A14: Стандартно — false.
- fc624bf58e6d79a0 55: Переспрямовує стандартний потік введення пода для цього виклику.
  2e29d27bf80b06d1 091922e67c5d0453 A14: Стандартно — false.
parameters/stdout.attach:
- ac36447bf95addfd A62: Якщо true, stdout потрібно переспрямувати для виклику attach.
  66e9e35ea6e58816 d099c59bbebbc5f7 A13: Стандартно — true.
parameters/stdout.exec:
- 163e54bb00288497 A49: Переспрямувати стандартний потік виведення пода для цього виклику.
- 588ce443430559e6 57: Переспрямовує стандартний потік виведення пода для цього виклику.
parameters/stream:
- dcfc6504f67ef338 A48: Визначає, який потік журналу контейнера повернути клієнту.
  5428af3d4392d6b0 6de4cbc4e64daeb0 A18A2A8A5: 'Допустимі значення: "All", "Stdout" і "Stderr".'
  74a762d448da0606 c9b71a3218040cda A13A52: Якщо не вказано, використовується "All", і stdout та stderr повертаються впереміш.
  6d0e1fc0d4f9592d a27795671cb84d95 A11A3A15A24A2: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
- ceaecc8d5e3f637b 57: Визначає, який потік журналу контейнера повернути клієнту.
  61c2e5c4a0440f74 6de4cbc4e64daeb0 A18A2A8A5: 'Допустимі значення: "All", "Stdout" і "Stderr".'
  088d165c0fae3578 c9b71a3218040cda A13A52: Якщо не вказано, використовується "All", і stdout та stderr повертаються впереміш.
  dfabe53d227b72af a27795671cb84d95 A11A3A15A24A2: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
parameters/tailLines:
- 980f31a6f25c3ccc A45: Якщо задано, це кількість рядків із кінця журналу, які потрібно показати.
  4201cdfb34a4b070 97aef227d260fcd9 A61A13A3: Якщо не вказано, журнал показується від створення контейнера або від sinceSeconds чи sinceTime.
  12cb15e82aa53544 a27795671cb84d95 A11A3A15A24A2: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
- a3316630d2feb261 4A47: Кількість рядків із кінця журналу, які потрібно показати.
  6173f6e8a8f446ad 97aef227d260fcd9 A61A13A3: Якщо не вказано, журнал показується від створення контейнера або від sinceSeconds чи sinceTime.
  b7131e1a580286b0 a27795671cb84d95 A11A3A15A24A2: Зауважте, що коли вказано "TailLines", для "Stream" можна задати лише nil або "All".
parameters/timeoutSeconds:
- 473235738803d59e A25: Час очікування для запиту списку або спостереження.
  ac5f946abdfa7961 2b47a89d3f8358a3 A64: Він обмежує тривалість запиту незалежно від того, чи є активність.
parameters/timestamps:
- 7c34b26afeb55c84 A10AAA2AAAA48: Якщо true, на початку кожного рядка журналу додається позначка часу у форматі RFC3339 або RFC3339Nano.
  eed82e4d05584fcd 091922e67c5d0453 A14: Стандартно — false.
- dee15695e6fa018d 33AAA2AAAA48: Вказує, чи додавати на початку кожного рядка журналу позначку часу у форматі RFC3339 або RFC3339Nano.
  2eb5ac3a427e04ff 091922e67c5d0453 A14: Стандартно — false.
parameters/tty.attach:
- 693ffaf673e3d6ac AAA54: Якщо true, для виклику attach буде виділено tty.
  2061f5f447e699dc 55e96bc342db710a A92: Параметр передається середовищу виконання контейнерів, тож саме воно виділяє tty на робочому вузлі.
  7246c49d89659791 091922e67c5d0453 A14: Стандартно — false.
parameters/tty.exec:
- 32988ed144bf457e AAA52: Якщо true, для виклику exec буде виділено tty.
  d74be71a2b2d0b4e 091922e67c5d0453 A14: Стандартно — false.
parameters/watch:
- 03e72ebe47ed87fe A92: Спостерігати за змінами описаних ресурсів і повертати їх як потік сповіщень про додавання, оновлення та вилучення.
  851ba26eaf92a05b 10b7d89f07e06db8 A14A6: Вкажіть resourceVersion.
