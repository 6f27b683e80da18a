# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.TopologySelectorLabelRequirement:
- 713e0123b0700f44 A59: Вимога селектора топології — це селектор для відбору за вказаною міткою.
  4687be41aa9cad39 cf6a442e44b2b578 A42: Це альфа-функція, яка може змінитися в майбутньому.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
- 4d9a587b42213e41 A20: Масив рядкових значень.
  aeb26280e6bb7cda 818ec1be515b8d5d A36: Щоб мітку було вибрано, їй має відповідати одне зі значень.
  b03f9788e40745ff d460338f054708dd A10A7AA2: Усі елементи у Values поєднуються логічним «АБО».
- 5175ee352e5c1895 29: Масив рядкових значень.
  81266dcc45e5688b 818ec1be515b8d5d A36: Щоб мітку було вибрано, їй має відповідати одне зі значень.
  987ead9cbc8b0f10 d460338f054708dd A18AA2: Усі елементи у values поєднуються логічним «АБО».
io.k8s.api.core.v1.TopologySelectorTerm:
- ed08f5e5f70ac2ea A53: Умова селектора топології описує результат запитів за мітками.
  73bb0ebe37bf9f82 02413b09789663b1 A47: Якщо вона порожня або має значення null, то не охоплює жодного обʼєкта.
  4b1c6b8f0fe9693e cc146bf1a7be1951 A23AAA2: Вимоги умови селектора поєднуються логічним «І».
  20df630f9ed161bf f61fb9d65119e399 A33A3A7A3: Така умова має лише частину можливостей NodeSelectorTerm.
  8c9c2f239978beae cf6a442e44b2b578 A42: Це альфа-функція, яка може змінитися в майбутньому.
io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
- e6aaca1ef6cbc08a A42: Список вимог до міток у селекторі топології.
- 1f7b6eb6242063d2 5A4A55A4A11A7A7A13A9A42: 'Список вимог до міток у селекторі топології. Використання: поля типу []TopologySelectorTerm повинні мати listType=atomic.'
io.k8s.api.storage.v1.CSIDriver:
- 2fd730bf63b261a0 AAAA30A8A6A8AAA32: Містить інформацію про драйвер томів Container Storage Interface (CSI), розгорнутий у кластері.
  75635e4c6f87d455 159ad72afcf39cc5 A79: За цим обʼєктом контролер приєднання та відʼєднання в Kubernetes визначає, чи потрібне приєднання.
  e7b304b98c76384d e9499ebe11b56d00 A74: За цим самим обʼєктом kubelet визначає, чи потрібно передавати інформацію про под під час монтування.
  20ac06495ea51aba 4a6d90d0ce477935 AAAA28: Обʼєкти CSIDriver не належать до жодного простору імен.
io.k8s.api.storage.v1.CSIDriver/metadata:
- 45a402f4dc042f7e 8A24AAA30AAAA26AAAA2A5A20: Поле metadata.Name містить імʼя драйвера CSI, на який посилається цей обʼєкт; воно МАЄ збігатися з імʼям, яке повертає виклик CSI GetPluginName() для цього драйвера.
  a7ca4f518b888c35 a6cba773a0e53083 A81AA37: Імʼя драйвера має містити щонайбільше 63 символи, починатися й закінчуватися латинською літерою або цифрою ([a-z0-9A-Z]), а всередині може мати дефіси (-), крапки (.), латинські літери й цифри.
io.k8s.api.storage.v1.CSIDriver/spec:
- ed46d1cd3d334877 35AAAA5: Специфікація драйвера CSI.
io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
- ecbd00b4ab40b669 6A20AAA59AAAA9A6A21A159: Вказує, що цей драйвер томів CSI потребує операції приєднання (бо реалізує метод CSI ControllerPublishVolume()) і що контролер приєднання та відʼєднання в Kubernetes має викликати інтерфейс приєднання томів, який перевіряє статус volumeattachment і перед монтуванням чекає, доки том буде приєднано.
  469776705d1e92e5 4bd04fc6d05e6943 A2AAA31AAA79: Компонент CSI external-attacher узгоджує свої дії з драйвером томів CSI й оновлює статус volumeattachment, коли приєднання завершено.
  6290d3ecc144ac52 3ded699be38347df A58: Якщо вказано false, операцію приєднання буде пропущено.
  24fccec3200f72b7 dda88f9598c3e95e A38: Інакше її буде викликано.
- ecbd00b4ab40b669 6A20AAA59AAAA9A6A21A159: Вказує, що цей драйвер томів CSI потребує операції приєднання (бо реалізує метод CSI ControllerPublishVolume()) і що контролер приєднання та відʼєднання в Kubernetes має викликати інтерфейс приєднання томів, який перевіряє статус volumeattachment і перед монтуванням чекає, доки том буде приєднано.
  469776705d1e92e5 4bd04fc6d05e6943 A2AAA31AAA79: Компонент CSI external-attacher узгоджує свої дії з драйвером томів CSI й оновлює статус volumeattachment, коли приєднання завершено.
  7a70bf29e0baffb5 9074b71367b05358 A4AAAA5A87: Якщо ввімкнено функціональну можливість CSIDriverRegistry і вказано false, операцію приєднання буде пропущено.
  e17511ebdcfdea98 dda88f9598c3e95e A38: Інакше її буде викликано.
io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
- e95b1ad7e255bc43 2A4A100: Визначає, чи підтримує базовий том зміну власника та прав доступу перед монтуванням.
  ac68484177d2b89e fb20ebce9c59ae91 A17AAA4A31: Подробиці наведено в описах окремих значень FSGroupPolicy.
- 7efb7bda577cd2bd A22A24: У Kubernetes < 1.29 це поле було незмінним, а тепер його можна змінювати.
- dafee30fa4f7583f A9A3A4A3A3AAA42A55: 'Стандартно — ReadWriteOnceWithFSType: для кожного тому перевіряється, чи має Kubernetes змінювати його власника та права доступу.'
  c1c76b51288889e9 2db397ad60a617b5 A31A70A3A4A3: За стандартної політики заданий fsGroup застосовуватиметься, лише якщо визначено fstype, а серед режимів доступу до тому є ReadWriteOnce.
io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
- c38f3f85934aa85b 4A10A5A5A53AAAA35: Інтервал, з яким в обʼєкті CSINode для цього драйвера оновлюється ємність, доступна для виділення.
  32549966d2bffde0 0879d9427e1dd01f A79: Якщо задано, оновлення відбуваються і періодично, і після збоїв, повʼязаних з ємністю.
  2a97ad1bd920dae3 38c0c93d98f560e7 A110: Якщо не задано, оновлення не відбуваються (ні періодично, ні після виявлення таких збоїв), а allocatable.count не змінюється.
  9e3ea3df96569cec cdb9a977f8c61422 A42: Мінімальне дозволене значення цього поля — 10 секунд.
- 37aa97efb107d015 A21A6AAAA3A10A26: Ця функція потребує ввімкненої функціональної можливості MutableCSINodeAllocatableCount.
- 068b88c0622ee788 A31A6AAAA3A10A26: Це бета-функція, яка потребує ввімкненої функціональної можливості MutableCSINodeAllocatableCount.
- 58b74b5ccfb0c063 A33A6AAAA3A10A26: Це альфа-функція, яка потребує ввімкненої функціональної можливості MutableCSINodeAllocatableCount.
io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
- 1e62d71417f8746a 3A3A1A17AAA51A6AAA35: Якщо true, цей драйвер томів CSI під час операцій монтування потребує додаткової інформації про под (як-от podName, podUID тощо).
  2f15ac88c2351e2a 0fe6eb029bfff378 A47: Якщо false, інформація про под під час монтування не передаватиметься.
  bd2d3da9f4ec9ac0 cf7c9b1aedda547a A13: Стандартно — false.
- 4d0741b661df1ec9 A2AAA18A3A1A28: Драйвер CSI задає podInfoOnMount під час свого розгортання.
  909c585c527fd86e 3f0f67c81a05a4ea A5A30A5A11AAAA3A6A10: Якщо true, kubelet передаватиме інформацію про под як VolumeContext у викликах CSI NodePublishVolume().
  3adae51f3d617c10 71307114b5c04afe A2AAA66A5A6: Драйвер CSI відповідає за розбір і перевірку інформації, переданої як VolumeContext.
- 80cd758af7fa12db A11A5A23A3A1A15: Якщо podInfoOnMount має значення true, буде передано такий VolumeContext.
  5cd3de90cf851b53 90beb7f13b0d6b32 A38: Цей список може розширитися, але префікс залишиться тим самим.
  57f2c5746bf5ecf5 7175c57469416e15 24A32A37AAA73AAAA5A19: '"csi.storage.k8s.io/pod.name": pod.Name; "csi.storage.k8s.io/pod.namespace": pod.Namespace; "csi.storage.k8s.io/pod.uid": string(pod.UID); "csi.storage.k8s.io/ephemeral": "true", якщо це ефемерний вбудований (inline) том, визначений через CSIVolumeSource, інакше — "false"'
- 18b15152c90d0a7f 38A9: '"csi.storage.k8s.io/ephemeral" — це нова функція в Kubernetes 1.16.'
  6bf520d4c52f276b 392a79a876601b7e A44A12A8A5A8A3: Вона потрібна лише драйверам, які підтримують обидва режими VolumeLifecycleMode — "Persistent" і "Ephemeral".
  c925f3e4bf1ab1ed 887d6be88e2352d8 A54: Інші драйвери можуть не вмикати передавання інформації про под, а також можуть ігнорувати це поле.
  13da50bbb48f2aed c384abbc48235d0c A1A171: Оскільки Kubernetes 1.15 не підтримує цього поля, драйвери, розгорнуті в такому кластері, можуть підтримувати лише один режим, а який саме — визначають під час розгортання, наприклад параметром командного рядка драйвера.
io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
- 13caab1235c51731 A6A2A9A1A22AAA38AAA24: Вказує, що драйвер CSI просить не планувати поди на вузол, на якому цього драйвера немає.
- 3a239578d1d1b030 A139AAA20: Якщо цей параметр увімкнено, планувальник (або будь-який інший компонент із вбудованим стандартним планувальником, як-от cluster-autoscaler) не плануватиме поди на вузли, де не встановлено драйвер CSI.
- 727d7ec1600dc08e A110AAAA9AAA32AAAA9: Компоненти (як-от cluster-autoscaler), у які вбудовано планувальник і які моделюють розміщення подів за допомогою втулків планувальника, МАЮТЬ враховувати інформацію про реєстрацію драйверів CSI з обʼєкта CSINode.
  b0eeabf822408ac2 5fcf8531c717950a A22AAAA22A47A6A2A9A1A26AAAA73AAA28: Моделюючи планування, вони повинні імітувати не лише обʼєкти Node, а й обʼєкти CSINode; інакше, якщо PreventPodSchedulingIfMissing увімкнено глобально для обʼєкта CSIDriver, планувальник може відхилити будь-який новостворений вузол через брак інформації про драйвер CSI на цьому вузлі.
- 44d6254b8744d730 A33A5A4A28: Це альфа-функція, яка потребує ввімкненої функціональної можливості VolumeLimitScaling.
  377065fad77e276a ef5a39e8c6249616 A13: Стандартно — "false".
- d228595180547497 A31A5A4A28: Це бета-функція, яка потребує ввімкненої функціональної можливості VolumeLimitScaling.
  d60907ce2e81c7db ef5a39e8c6249616 A13: Стандартно — "false".
io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
- 50dffa7ed3f33677 8A20AAA11A3A6A72: Вказує, що драйверу CSI потрібні періодичні виклики `NodePublishVolume`, щоб у змонтованому томі відображалися всі можливі зміни.
  a926ccbf771e0a40 ddf97b41f60b273a A23: Стандартно — false.
- 484e8e590b988270 A3A22A3A6A26A3A6A43: 'Примітка: після успішного першого виклику NodePublishVolume подальші виклики NodePublishVolume мають оновлювати лише вміст тому.'
  511d988b5deac238 b0418023b09a9789 A45: Запущений контейнер не бачитиме нових точок монтування.
io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
- a79518ae44f2756b 2A4A18AAA33: Визначає, чи підтримує драйвер CSI параметр монтування "-o context".
- 93c0d8053ed4af04 A10AAA44AAA56: Якщо "true", драйвер CSI повинен гарантувати, що всі його томи можна монтувати окремо з різними параметрами `-o context`.
  48beac2d75607d9f c3a4053ebdd932c8 A103: Це характерно для бекендів сховищ, які надають томи як файлові системи на блокових пристроях або як незалежні спільні томи.
  56b33ed36c8e78ec fa6b59e1289abb42 A17A3A4A3A45A3A4A3A14A22AAA11: Kubernetes викликатиме NodeStage / NodePublish із параметром монтування "-o context=xyz" для тому ReadWriteOncePod, який монтується в под з явно заданим контекстом SELinux.
  4c9ffd36bc9b060f 6ebbc8ef5952253f A38A5A4: У майбутньому цю поведінку може бути поширено на інші режими доступу до томів (AccessModes).
  fef459e9eba07493 6bc2d69973d887fd A8A56AAA11: У будь-якому разі Kubernetes гарантує, що том буде змонтовано лише з одним контекстом SELinux.
- 1b96a26896b36af0 A8A27AAA27: Якщо "false", Kubernetes не передаватиме драйверу жодних спеціальних параметрів монтування SELinux.
  025dd2f2bf2412b9 25c17f2b223a4546 A74: Це характерно для томів, які є підтеками більшої спільної файлової системи.
- ef5a39e8c6249616 A13: Стандартно — "false".
io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
- e57dfb482bf39508 7A6A4A1A18AAA61A13A3A6A5A18A5A11: Дає драйверам CSI змогу вказати, що токени службових облікових записів слід передавати в полі Secrets запиту NodePublishVolumeRequest, а не в полі VolumeContext.
  c65940dced2d4254 a386b641cd582cae A2AAA31A96: Для конфіденційної інформації, як-от токенів, специфікація CSI передбачає окреме поле Secrets — саме через нього належить передавати облікові дані.
  2e2aa998da64e3be 2a344f935bb7ab82 A84: 'Це усуває проблему безпеки: конфіденційні токени потрапляли до журналу разом із контекстом тому.'
- a4a509b26ec1faeb A40A42A12: Якщо "true", kubelet передаватиме токени лише в полі Secrets із ключем "csi.storage.k8s.io/serviceAccount.tokens".
  8ae7ec0a83fb54ce 6d4ece3c2ea5049f A2AAA38A20A5A6: Драйвер CSI потрібно оновити, щоб він читав токени з поля Secrets замість поля VolumeContext.
- cb07901d5210e048 A42A5A37A28: Якщо "false" або не задано, kubelet передаватиме токени у VolumeContext із ключем "csi.storage.k8s.io/serviceAccount.tokens" (як і досі).
  a6475c75b7a04819 891414d23c22d610 A45AAA7: Це зберігає зворотну сумісність із наявними драйверами CSI.
- 076b4fbb724fc6c1 A24A4A19: Це поле можна задати лише тоді, коли налаштовано TokenRequests.
  53e37fd9a36e3577 2b5da33ee05059f3 A2AAA16AAAA33A4A7: Сервер API відхилятиме специфікації CSIDriver, у яких це поле задано без TokenRequests.
- d94259d6c620208d A40A5A11: Якщо поле не задано, токени стандартно передаються в полі VolumeContext.
io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
- a89965dee486b7dd 7A23AAA101AAAA6A48: Якщо true, драйвер томів CSI вимагає враховувати під час планування подів ємність сховища; дані про неї розгорнутий драйвер публікуватиме в обʼєктах CSIStorageCapacity.
- c904fb1a71f41b68 A50: Перевірку можна ввімкнути відразу під час розгортання драйвера.
  c5fa1c732af82409 159b3fa0956ebb77 A103AAAA6A13: У такому разі створення нових томів із пізньою привʼязкою призупиниться, доки розгорнутий драйвер не опублікує придатний обʼєкт CSIStorageCapacity.
- 260b445b747d5f9f A126: Також можна розгорнути драйвер, не задаючи цього поля або задавши в ньому false, і змінити значення на true пізніше, коли інформацію про ємність сховища буде опубліковано.
- 9fd64d669b1e033d A22A24: У Kubernetes <= 1.22 це поле було незмінним, а тепер його можна змінювати.
io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
- 3fc9d388211165c2 5A19AAA83: Вказує, що драйверу CSI, який монтує том для подів, потрібні для автентифікації токени їхніх службових облікових записів.
  f6975dd45d281837 bbd9eca2ea58ff98 A25A5A11AAAA3A6A10: kubelet передаватиме токени у VolumeContext у викликах CSI NodePublishVolume.
  a040a21e96427485 af0219f016b8bb93 A2AAA40A5A6: 'Драйвер CSI має розібрати й перевірити такий VolumeContext:'
- 78d5e0121d05ca32 A3A13A4A53: 'Примітка: значення Audience в усіх TokenRequest мають бути різними, і щонайбільше один токен може бути порожнім рядком.'
  ea926866cc543ae2 6900b979f5c49c80 A28A7A26A3A6A17: Щоб отримати новий токен після завершення строку дії, можна за допомогою RequiresRepublish періодично викликати NodePublishVolume.
io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
- 4361b3c255413a50 6A8A32AAA20: Визначає, які види томів підтримує цей драйвер томів CSI.
  778af00572d76511 f4f2a362fdfdaa62 A27A36AAA29A20AAAAA9: Якщо список порожній, стандартне значення — "Persistent", тобто спосіб використання, визначений специфікацією CSI та реалізований у Kubernetes через звичайний механізм PV/PVC.
- 76dcace4b0781709 A13A8: Інший режим — "Ephemeral".
  4190a3bbe8cde81f 9c9aa7f0d21f19ed A52AAAA5A51: У цьому режимі томи визначаються безпосередньо в специфікації пода через CSIVolumeSource, а їхній життєвий цикл повʼязано з життєвим циклом цього пода.
  79b470931ef07499 4259ecc2c4be246d A50A3A6A23: Драйвер повинен це враховувати, бо для такого тому він отримає лише виклик NodePublishVolume.
- 389b59755f26521d A100A70: 'Докладніше про реалізацію цього режиму: https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html. Драйвер може підтримувати один або кілька цих режимів, а в майбутньому можуть зʼявитися й інші.'
- 77b0c369667ea8f6 A14: Це бета-поле.
  8405b9d09e2121f9 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.storage.v1.CSINode:
- e18a518b09a172d4 AAAA27AAA23: Містить інформацію про всі драйвери CSI, встановлені на вузлі.
  fc0ca9e3bbce4153 e4494b05e902e966 AAA27AAAA17: Драйверам CSI не потрібно створювати обʼєкт CSINode безпосередньо.
  dc3db4ff85a12eb5 e4eb67374630179a A90AAAA15AAA39: Якщо вони використовують sidecar-контейнер node-driver-registrar, kubelet автоматично заповнить обʼєкт CSINode для драйвера CSI під час реєстрації втулка kubelet.
  4fc70ba1c3b7d4fd 7f5a4bc354232c50 AAAA24: CSINode має таке саме імʼя, як вузол.
  088ab4fa3d7e519f c558fd6fb36a1a88 A42AAAA29A52: Якщо обʼєкта немає, то або на вузлі немає доступних драйверів CSI, або kubelet має надто стару версію й не створює цього обʼєкта.
  4b0be53fb33bf7f5 e2dcb29e31ea6af1 AAAA8A4A46: CSINode має OwnerReference, що вказує на відповідний обʼєкт вузла.
- e18a518b09a172d4 AAAA27AAA23: Містить інформацію про всі драйвери CSI, встановлені на вузлі.
  fc0ca9e3bbce4153 e4494b05e902e966 AAA27AAAA17: Драйверам CSI не потрібно створювати обʼєкт CSINode безпосередньо.
  dc3db4ff85a12eb5 e4eb67374630179a A90AAAA15AAA39: Якщо вони використовують sidecar-контейнер node-driver-registrar, kubelet автоматично заповнить обʼєкт CSINode для драйвера CSI під час реєстрації втулка kubelet.
  0f578f817d2039e6 a66c8563abf667e1 A21A92: Для драйвера зі spec.driverRegistrations kubelet лише додає реєстрацію, а його запис у spec.drivers заповнює external-attacher.
  5bb4ca44a9289925 7f5a4bc354232c50 AAAA24: CSINode має таке саме імʼя, як вузол.
  615412d3cfc6ea0b c558fd6fb36a1a88 A42AAAA29A52: Якщо обʼєкта немає, то або на вузлі немає доступних драйверів CSI, або kubelet має надто стару версію й не створює цього обʼєкта.
  beb5b9a57e803867 e2dcb29e31ea6af1 AAAA8A4A46: CSINode має OwnerReference, що вказує на відповідний обʼєкт вузла.
io.k8s.api.storage.v1.CSINode/metadata:
- 6f101c847be41e96 21A17: '`metadata.name` має бути імʼям вузла Kubernetes.'
io.k8s.api.storage.v1.CSINode/spec:
- 904b4c08557bf580 24AAAA3: Специфікація обʼєкта CSINode.
io.k8s.api.storage.v1.CSINode/status:
- 6c82695cc7e3f831 58: Відомості про справність і статус сховища вузла.
io.k8s.api.storage.v1.CSINodeDriver:
- 710944ab36034d19 AAAA3A47AAA22: Відомості про специфікацію одного драйвера CSI, встановленого на вузлі.
io.k8s.api.storage.v1.CSINodeDriver/allocatable:
- 56cdc97996561b47 75: Ресурси томів, доступні на вузлі для планування.
  fbc8e95dce48699d 77b0c369667ea8f6 A14: Це бета-поле.
io.k8s.api.storage.v1.CSINodeDriver/name:
- 0f7a294041f5308d 26AAA28: Імʼя драйвера CSI, на який посилається цей обʼєкт.
  a14e04b26364fa1b eaf45e634d8b74e4 A3AAAA26AAAA2A5A20: Воно МАЄ збігатися з імʼям, яке повертає виклик CSI GetPluginName() для цього драйвера.
io.k8s.api.storage.v1.CSINodeDriver/nodeID:
- 218f105da8ff9c2d 4AA33: Ідентифікатор вузла з погляду драйвера.
  13acd4112dfd3147 ba1dc7fdbc3bcb11 A15A81: Це поле дає Kubernetes змогу взаємодіяти із системами зберігання, у яких вузли називаються не так, як у кластері.
  54c0eb2c2aa2eeaa e797c5c0d34dfe8f A9A81A: Наприклад, у Kubernetes вузол може називатися "node1", а в системі зберігання — "nodeA".
  400c5325ed93c995 3ca84745f84ed438 A3A116AA40A13: Надсилаючи системі зберігання команду приєднати том до певного вузла, Kubernetes може взяти з цього поля зрозумілий їй ідентифікатор вузла, наприклад "nodeA" замість "node1".
  e32e04a13067bb67 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
- 4ab5bc9e55d8d675 8A38: Список ключів, які підтримує драйвер.
  2388971de72faef0 3582275da2418c1a A110: Під час ініціалізації в кластері драйвер надає набір зрозумілих йому ключів топології (наприклад, "company.com/zone", "company.com/region").
  e5cac032efff981b 84dc55c3c757df1a A74: Під час ініціалізації на вузлі драйвер надає ті самі ключі топології разом зі значеннями.
  116435019df1d204 2908b1c544b613ad A59: kubelet опублікує ці ключі топології як мітки обʼєкта свого вузла.
  e18e96af79780dac d526d78fdd0aa058 A3A131: Коли Kubernetes створює томи з урахуванням топології, він може за цим списком визначити, які мітки слід отримати з обʼєкта вузла й передати назад драйверу.
  e2ea5ebceb7f48bf 95db56c38978cdd5 A54: Різні вузли можуть використовувати різні ключі топології.
  4305512edb2c8db9 33a5a2b66aa640c5 A43: Список може бути порожнім, якщо драйвер не підтримує топологію.
- 4ab5bc9e55d8d675 8A38: Список ключів, які підтримує драйвер.
  2388971de72faef0 3582275da2418c1a A110: Під час ініціалізації в кластері драйвер надає набір зрозумілих йому ключів топології (наприклад, "company.com/zone", "company.com/region").
  e5cac032efff981b 84dc55c3c757df1a A74: Під час ініціалізації на вузлі драйвер надає ті самі ключі топології разом зі значеннями.
  116435019df1d204 2908b1c544b613ad A59: kubelet опублікує ці ключі топології як мітки обʼєкта свого вузла.
  5a3983edcb3ae806 056497a2bf9e77d8 A21A50: Для драйвера зі spec.driverRegistrations ці мітки натомість додає external-attacher.
  2a37220983a4699d d526d78fdd0aa058 A3A131: Коли Kubernetes створює томи з урахуванням топології, він може за цим списком визначити, які мітки слід отримати з обʼєкта вузла й передати назад драйверу.
  d820ab93d4b1d636 95db56c38978cdd5 A54: Різні вузли можуть використовувати різні ключі топології.
  b77e9c07e6bf4215 33a5a2b66aa640c5 A43: Список може бути порожнім, якщо драйвер не підтримує топологію.
io.k8s.api.storage.v1.CSINodeDriverRegistration:
- 9ee1f3a8c85409d4 AAAA3A5A23AA3AAA59AAA10: Містить ідентифікатор вузла для такого драйвера CSI, у якого топологію та ліміт приєднання томів повідомляє контролер CSI.
io.k8s.api.storage.v1.CSINodeDriverRegistration/name:
- bb240336d99ec74e 18AAA6: Імʼя драйвера CSI.
  9563f7230890f6af f7266cb26ea555d7 A3AAAA26AAAA2A5A20: Воно МАЄ збігатися з імʼям, яке повертає виклик CSI GetPluginInfo() для цього драйвера.
  ba45ae51ca39d418 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.storage.v1.CSINodeDriverRegistration/nodeID:
- f3fba5738d031912 4AA5AA56A3A2A7: Ідентифікатор вузла з погляду драйвера, отриманий від цього драйвера у відповідь на виклик NodeGetInfo.
  80c12d8a84e7b3dd 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.storage.v1.CSINodeSpec:
- 6b75b8ad06a22378 AAAA3A45AAA23: Відомості про специфікацію всіх драйверів CSI, встановлених на вузлі.
io.k8s.api.storage.v1.CSINodeSpec/driverRegistrations:
- 4df447cf6224903e 6A17AAA70AAA26: Список драйверів CSI на цьому вузлі, для яких топологію та ліміт приєднання томів повідомляє контролер CSI, а не вузол.
  eb704dde66ef05f9 21a1e4e7c5441719 29AA20A3A2A57A9A2A3A3: kubelet додає запис з ідентифікатором вузла, отриманим від драйвера у відповідь на виклик NodeGetInfo, після чого external-attacher додає драйвер до drivers за допомогою ControllerGetNodeInfo.
  3f4db8330f5f3748 56ffd478ecc3a520 A11AA16AA43: Значення nodeID у записі має збігатися з nodeID запису з тим самим імʼям у drivers, якщо такий є.
  349a28c09c26d0d8 7f710c13829781a0 A39AAAA9A2A3A14: Це альфа-поле, яке потребує ввімкненої функціональної можливості CSIControllerGetNodeInfo.
io.k8s.api.storage.v1.CSINodeSpec/drivers:
- 127506fbe56a2e95 32AAAA21: Список із відомостями про всі драйвери CSI, наявні на вузлі.
  984b5e11cce5d504 faaa57247e795db7 A52: Він може стати порожнім, якщо всі ці драйвери буде видалено.
- 127506fbe56a2e95 32AAAA21: Список із відомостями про всі драйвери CSI, наявні на вузлі.
  984b5e11cce5d504 faaa57247e795db7 A52: Він може стати порожнім, якщо всі ці драйвери буде видалено.
  e2031c50814850ed f3ed9df08685b023 A14A63: Драйвера з driverRegistrations може не бути в цьому списку, доки його не додасть external-attacher.
io.k8s.api.storage.v1.CSINodeStatus:
- e47ad5094f154858 AAAA3A56: Відомості про справність і статус сховища на вузлі.
io.k8s.api.storage.v1.CSINodeStatus/storageHealth:
- 15f3650eeb6a8b4d 7A36AAA26: Звіти про справність бекендів від драйверів CSI, зареєстрованих на вузлі.
- 15f3650eeb6a8b4d 7A36AAA26: Звіти про справність бекендів для драйверів CSI, зареєстрованих на вузлі.
  7da1b5c0b050dd5e 74c29b0cca9b0367 A39AAAA5A16: Це альфа-поле, яке потребує ввімкненої функціональної можливості CSIVolumeHealth.
io.k8s.api.storage.v1.CSIStorageCapacity:
- bf996c17568601c4 AAAA6A27AAAA2A11: Зберігає результат одного виклику CSI GetCapacity.
  ad1989dc70579475 89878efcdb1557e8 A8A6A65: Для заданого StorageClass цей обʼєкт описує доступну ємність у певному сегменті топології.
  aa9ef3c0c92b2f96 4c52facb178bea69 A48A9A6: За цими даними можна вирішувати, де створювати нові обʼєкти PersistentVolume.
- a0ff656d8a61e5c6 A33: 'Наприклад, так можна описати, що:'
- 43e0f4b94f3aa8d5 A6A15A1A41: StorageClass "standard" має "1234 GiB" доступної ємності в "topology.kubernetes.io/zone=us-east1"
- 572fe92ef1eb7bc0 A6A15A1A39: StorageClass "localssd" має "10 GiB" доступної ємності в "kubernetes.io/hostname=knode-abc123"
- 85f513a1824d1790 A76: 'Кожен із цих трьох випадків означає, що для певного поєднання немає доступної ємності:'
- 96401c672d4c4276 53: немає жодного обʼєкта з відповідними топологією та імʼям класу сховища
- 5892af433555c8bb 39: такий обʼєкт існує, але ємність не задано
- 6b8b3e6de48873fe 38: такий обʼєкт існує, але ємність дорівнює нулю
- a05931bba07ddac9 A60: Компонент, що створює ці обʼєкти, може сам вирішити, який підхід доречніший.
- c907189db74a7e4a A37AAA41AAAA5A3A6A7: kube-scheduler використовує ці обʼєкти, коли драйвер CSI вмикає планування з урахуванням ємності через CSIDriverSpec.StorageCapacity.
  f45443eb813f334c 48a14cbf88eff87f A22A6A5A68: Щоб відсіяти непридатні вузли, планувальник порівнює MaximumVolumeSize із запитаним розміром томів, які очікують на створення.
  f719007ed0d7c4cf 37bad382db78c721 A1A6A5A55A7: Якщо MaximumVolumeSize не задано, для порівняння береться менш точне значення Capacity.
  221f230031ab8d41 84097595d46d0555 A82: Якщо не задано і його, планувальник припускає, що ємності недостатньо, і переходить до іншого вузла.
io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
- 5b906465b554a2c1 31AAA11A2A7A11A2A7A57: Значення, яке драйвер CSI повідомив у відповіді GetCapacityResponse на запит GetCapacityRequest із топологією та параметрами, що відповідають попереднім полям.
- 7bf72c08ba1c6c49 A21AAA13A69: 'Наразі (специфікація CSI 1.2) це значення визначено так: доступна ємність сховища в байтах, яку можна використати для створення томів.'
  5c4b0190dddb521c efc6e998f017dba7 A44: Якщо не задано, ця інформація наразі недоступна.
io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
- 17bfc5e35de60bc7 7A5A26AAA11A2A7A11A2A7A57: Значення, яке драйвер CSI повідомив у відповіді GetCapacityResponse на запит GetCapacityRequest із топологією та параметрами, що відповідають попереднім полям.
- bde7cf4b32a834dd A17AAA36A5A5A82A2A7A6: Починаючи зі специфікації CSI 1.4.0, це значення визначено як найбільший розмір, який можна вказати в полі CreateVolumeRequest.capacity_range.required_bytes, щоб створити том із тими самими параметрами, що й у GetCapacityRequest.
  94dc47e721952062 c8fa9e9580518bb0 A25A9AAA2A7A11A21: В API Kubernetes йому відповідає значення ResourceRequirements.Requests у заявці на том.
io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
- 0fb412e354579e14 A28: Імʼя саме по собі нічого не означає.
  5b7249280805a29b 5d0e66ac5d9136c4 A8AAA30: Воно має бути піддоменом DNS (крапки дозволено, до 253 символів).
  68d60833ade75d84 ab5ebb301c78c24a A39AAA108AAA10: Щоб уникнути конфліктів з іншими драйверами CSI у кластері, рекомендовано використовувати csisc-<uuid>, згенероване імʼя або імʼя у зворотному доменному записі, що закінчується унікальним імʼям драйвера CSI.
- 25e32f3608f72608 A19: Це обʼєкти рівня простору імен.
io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
- 86f7188794283ac6 4A73: Визначає, які вузли мають доступ до сховища, про ємність якого повідомлено.
  c214dc4b6c64fe4e 1c75901c71711dfd A55: Якщо поле не задано, жоден вузол кластера не має доступу до сховища.
  5be9fb680ad7d46d 0389c2f7c377353d A40: Якщо воно порожнє, сховище доступне з усіх вузлів.
  99b226ceb6b56015 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
- 1a79f35ad945639e 7A4A25A6A36: Імʼя обʼєкта StorageClass, якого стосуються дані про ємність.
  62f73eb136554815 7c65cdd6daede134 A40A6A18AAA9: Воно має відповідати тим самим вимогам, що й імʼя обʼєкта StorageClass (непорожнє, піддомен DNS).
  2a5c572976107678 28ff4a8f8189613c A28AAAA6A53: Якщо цього обʼєкта більше не існує, обʼєкт CSIStorageCapacity стає неактуальним, і його має вилучити той, хто його створив.
  74544837406dad1c b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.storage.v1.CSIStorageCapacityList/items:
- 1a3367ec464a3f52 27: Список обʼєктів {kind}.
io.k8s.api.storage.v1.StorageClass:
- 63a4a633bf8d277d A6A52A9A33: Описує параметри класу сховища, для якого можна динамічно створювати обʼєкти PersistentVolume.
- e4d9940e1cf18bb3 A6A65A5A3A3: Обʼєкти StorageClass не належать до жодного простору імен; імʼя, під яким клас сховища записано в etcd, міститься в ObjectMeta.Name.
io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
- c35f0d7fb2e102dc 5A5A52: Вказує, чи дозволяє клас сховища розширювати томи.
io.k8s.api.storage.v1.StorageClass/allowedTopologies:
- 02ca3583a225b9ff 7A73: Обмежує топології вузлів, у яких можна динамічно створювати томи.
  9baecf1e9ccaefe0 517f9cdc3fde7c4f A59: Кожен втулок томів сам визначає, які специфікації топології підтримує.
  3b2e47b8b969d66d 7ed47e3e2dda8320 A6A7A7A40: Порожній список TopologySelectorTerm означає, що обмежень щодо топології немає.
  56c1a6c83c1d988f e22b21a55c6f4df4 A43A5A16: Це поле враховують лише сервери, на яких увімкнено функцію VolumeScheduling.
io.k8s.api.storage.v1.StorageClass/mountOptions:
- 767372ffb0b861df 5A22A31A9A24: Параметри монтування (mountOptions) для динамічно створених обʼєктів PersistentVolume цього класу сховища.
  b2bf24bf1f34edfc f4a13b2103012a4a 8: Наприклад, ["ro", "soft"].
  2c7a162bfe341b36 63b9b54508692f12 A21AA29: 'Параметри монтування не перевіряються: якщо один із них недопустимий, змонтувати PV просто не вдасться.'
io.k8s.api.storage.v1.StorageClass/parameters:
- 40c74b6333f59a65 86: Параметри для постачальника, який має створювати томи цього класу сховища.
io.k8s.api.storage.v1.StorageClass/provisioner:
- e64dcc84b99d773f 43: Тип постачальника.
io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
- 96a20d91ff7e72df 7A23A30A9A24: Політика повторного використання (reclaimPolicy) для динамічно створених обʼєктів PersistentVolume цього класу сховища.
  9b16c49c6392922d 2d28b9206c30e686 A9A5: Стандартно — Delete.
io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
- 0ced2e5d26dddd48 6A6A15A9A5A32: Вказує, як слід створювати й привʼязувати томи для обʼєктів PersistentVolumeClaim.
  ef299a36427ec354 75811ffd0673bd63 A8A5A6A14: Якщо не задано, використовується VolumeBindingImmediate.
  b4280aa127cfa767 e22b21a55c6f4df4 A43A5A16: Це поле враховують лише сервери, на яких увімкнено функцію VolumeScheduling.
- 0996feb81a426c08 13A9A5A43: вказує, що томи для обʼєктів PersistentVolumeClaim слід створювати й привʼязувати негайно.
  736dc6823496ba14 fcc5e71d19f8c685 A19: Це стандартний режим.
- 8dec69eed27e55e7 13A9A5A48A28A8A5A4: вказує, що томи для обʼєктів PersistentVolumeClaim не слід створювати й привʼязувати, доки не буде створено перший под, який посилається на PersistentVolumeClaim.
  38c79fa19a313c2c e5f1a6554aaa0b37 A45A11: Том буде створено й привʼязано під час планування пода.
io.k8s.api.storage.v1.StorageClassList:
- 8a3a33712cd86d80 A6A4A32: Колекція класів сховища.
io.k8s.api.storage.v1.StorageHealth:
- 7a1097cacd5575c3 A6A44AAA13: Відомості про справність бекенда сховища, які повідомляє драйвер CSI на вузлі.
io.k8s.api.storage.v1.StorageHealth/healthConditions:
- 6ea62de32952f5cf 6A59AAA6: Несправності бекенда сховища, про які повідомив драйвер CSI.
  ed4e1e62106f3c11 96af74948b026d28 A28: У списку може бути щонайбільше 16 несправностей.
- 56421aa138517982 6A52AAA6: Умови бекенда сховища, про які повідомив драйвер CSI.
  43d9a4cd1cd2676a 96af74948b026d28 A28: Можна повідомити щонайбільше про 16 умов.
  c0adec122b38c810 6d0d5165c6902c06 A18AAA60: Порожній список означає, що драйвер CSI або не підтримує відомостей про справність сховища, або ще не надав їх.
  cf882337384648c4 6012ae64edbdaeff A78A6A15: Якщо драйвер підтримує відомості про справність сховища і його бекенд сховища справний, kubelet повідомляє про умову StorageHealthy.
io.k8s.api.storage.v1.StorageHealth/name:
- 3bf8169709aedece 9AAA18AAAA3A9: Імʼя драйвера CSI, що збігається з CSINodeDriver.name.
io.k8s.api.storage.v1.StorageHealthCondition:
- 4ad92b15aeab1a8d A6A5A53AAA33: Несправність бекенда сховища на вузлі, про яку повідомив відповідний драйвер CSI.
- 19b5acd20652827e A6A5A45AAA33: Умова справності, про яку драйвер CSI повідомив для свого бекенда сховища на вузлі.
io.k8s.api.storage.v1.StorageHealthCondition/accessMode:
- 1b0f7e71f0bdb06f 6A26: Режим доступу, якого стосується несправність.
  3485c546b8f8a670 885919764d50ecc1 A32: Значення nil означає, що вона стосується всіх режимів доступу.
- 2dcd1e8324a4105f 37: дає змогу монтувати том лише для читання на багатьох хостах
- 98365b3a535adde7 38: дає змогу монтувати том для читання й запису на багатьох хостах
- e90b4de1d5191066 40: дає змогу монтувати том для читання й запису рівно на 1 хості
- 65e056707fcd98da 84: дає змогу монтувати том для читання й запису рівно в 1 под; не можна поєднувати з іншими режимами доступу
io.k8s.api.storage.v1.StorageHealthCondition/lastTransitionTime:
- 8f38539687932299 4A9A52: Час, коли ця умова вперше перейшла в поточний стан.
- 8f38539687932299 4A9A52: Час, коли ця умова вперше перейшла в поточний стан.
  69b8a4f872ea3839 69bf6387e832587d 4A9A44: Значення lastTransitionTime не змінюється, якщо змінюється лише повідомлення.
io.k8s.api.storage.v1.StorageHealthCondition/message:
- 253e9ad03aef1f3f 34: Опис, зрозумілий людині.
  c09a680593904335 444ba526b18b9aed A43: Максимальна дозволена довжина повідомлення — 1024 символи.
io.k8s.api.storage.v1.StorageHealthCondition/reason:
- 8a496990ce902338 14A4A25: Стисла машиночитана причина у форматі CamelCase.
  706cb9da3f5cf836 e2a831ed18956229 A42: Максимальна дозволена довжина причини — 256 символів.
- 8a496990ce902338 14A4A25: Стисла машиночитана причина у форматі CamelCase.
  b9d8f67c6803ce6f 0fbe607cd6fb443e A37: Максимальна дозволена довжина причини — 256 байтів.
io.k8s.api.storage.v1.StorageHealthCondition/status:
- 22b240a3cf7ed148 31: Категорія статусу справності.
  b14c2892358c1bc8 7a73d6730df76717 A4A6A10A6A7: 'Одне зі значень: "StorageUnreachable", "StorageDegraded".'
- 22b240a3cf7ed148 31: Категорія статусу справності.
  5285b92de430a459 0f48bb7964b96017 A16: 'Можливі значення:'
- b4e7dd0b1ea8ea08 A6A5A53A61: '"StorageHealthUnknown": драйвер повідомив невідомий статус справності або статус, якого Kubernetes не розпізнає; бекенд не можна вважати справним.'
- 3b26eb301b2676d3 A6A40: '"StorageUnreachable": бекенд сховища недосяжний.'
- aca767019355ab74 A6A58: '"StorageDegraded": бекенд сховища працює з обмеженими можливостями.'
- ce1c356ac05c592a A6A50: '"StorageHealthy": бекенд сховища справний із погляду цього вузла.'
- 2156f5fcca9fd7b9 A35AAA20: З розвитком специфікації CSI можуть зʼявлятися нові значення.
  3a683ca458dd6e1a 492fd44f72ddaec0 A46A6A5A6: Компоненти, які записують дані й не розпізнають статусу, можуть класифікувати його як StorageHealthUnknown.
  a620af0a9bb56309 5dfe5c7af8ef8941 A78: Компоненти, які читають дані й не розпізнають статусу, мають використовувати його лише для звітування про справність і для спостережуваності.
- 7f35788db419883f 60: означає, що бекенд сховища працює з обмеженими можливостями.
- 97ffd4aa3b4406fa 60A25: означає, що драйвер повідомив невідомий статус справності або статус, якого Kubernetes не розпізнає.
  42d75b2064edd3ea adf615b905b8fb1f A46: Підсистему сховища не слід вважати справною.
- a949a93abadd2155 57: означає, що бекенд сховища справний із погляду цього вузла.
- 1724a5d14c9db47e 39: означає, що бекенд сховища недосяжний.
io.k8s.api.storage.v1.StorageHealthCondition/volumeMode:
- cf045fdcd89fd905 6A26: Режим тому, якого стосується несправність.
  bb84690188f21f41 ffffea2f0699f438 A22: Значення nil означає, що вона стосується обох режимів.
io.k8s.api.storage.v1.TokenRequest:
- 3870703ef4e386f4 A4A46: Параметри токена службового облікового запису.
io.k8s.api.storage.v1.TokenRequest/audience:
- 668be68d87d80564 41A4A6A3: Цільова аудиторія токена в "TokenRequestSpec".
  ee90f806bdb4cc4e fe44508f6b2709f0 A41: Стандартно — аудиторії сервера API Kubernetes.
io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
- 74a7101c33198b9f 10A41A4A6A3: Строк дії токена в "TokenRequestSpec".
  f08ff931fce40227 a4fa4f1b0261b295 A25A9A8A4A6A3: Це поле має таке саме стандартне значення, як "ExpirationSeconds" у "TokenRequestSpec".
io.k8s.api.storage.v1.VolumeAttachment:
- 4c596ff30a6e9152 A5A82: Фіксує намір приєднати вказаний том до вказаного вузла або відʼєднати його від цього вузла.
- d8c8e73bebc19aec A5A32: Обʼєкти VolumeAttachment не належать до жодного простору імен.
io.k8s.api.storage.v1.VolumeAttachment/spec:
- 6aa6d1778add2001 65: Специфікація бажаної поведінки під час приєднання або відʼєднання тому.
  2f93d267367e0773 6adba20c7d8a76e6 A13A15: Заповнює система Kubernetes.
io.k8s.api.storage.v1.VolumeAttachment/status:
- 58d7f1dbf4e86ae6 27A5A16: Статус запиту VolumeAttachment.
  77bf9f7573ba1b47 b77c5d0e1fdea5b7 A76: Це поле заповнює компонент, який завершує операцію приєднання або відʼєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentSource:
- 459b74be0abb52fc A5A9A42: Том, який слід приєднати.
  09a9b5d8a412e7d5 76155058d96e4b68 A11A9A82: Наразі через external-attacher можна приєднувати лише обʼєкти PersistentVolume; у майбутньому можуть дозволити й вбудовані (inline) томи в подах.
  56cc560cc78f6e68 b8c77f5e0f15fabe A23: Можна задати рівно одне з полів.
io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
- c3e9bf962ed62be2 6A5A82A5A5: Уся інформація, потрібна для приєднання постійного тому, який визначено у вбудованому (inline) VolumeSource пода.
  e9fdc9e77cb49114 8e0c2e66180e1ebf A29AAAA15: Це поле заповнюється лише для функції CSIMigration.
  0bfa21dc1082cc49 e73c2b9d41f35d1b A40A5A8A9A5A3: Воно містить поля вбудованого VolumeSource пода, перетворені на PersistentVolumeSpec.
  7b9c41bc1d13de3e 16ab1bba69984fb6 A58AAAA15: Це бета-поле; його враховують лише сервери з увімкненою функцією CSIMigration.
io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
- b38a576543e9e6ca 10A5A49: Імʼя постійного тому, який потрібно приєднати.
io.k8s.api.storage.v1.VolumeAttachmentSpec:
- 74fee83ae3a5f2f7 A5A9A24A5A16: Специфікація запиту VolumeAttachment.
io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
- a53eb9f1358590c9 45AAAA17: Імʼя драйвера томів, який МАЄ обробити цей запит.
  a8e0b52796b8d9d1 42d3d4b71f0d3555 A22A2A5A3: Це імʼя, яке повертає GetPluginName().
io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
- 2362de63465fe2c3 4A51: Вузол, до якого слід приєднати том.
io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
- acf4d130f357994c 45: Том, який слід приєднати.
io.k8s.api.storage.v1.VolumeAttachmentStatus:
- bdfa2a0671c2cda3 A5A9A19A5A16: Статус запиту VolumeAttachment.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
- dc56d0de95a9bfe1 6A63: Остання помилка, що сталася під час операції приєднання, якщо така була.
  285c08ddbd5288df eecb08d431b5a4cb A81: Задавати це поле дозволено лише компоненту, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
- 45223861ba19f775 48: Вказує, що том успішно приєднано.
  390ddd76da25fa7f eecb08d431b5a4cb A81: Задавати це поле дозволено лише компоненту, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
- a15473f5d8f37434 10A114A3A2A7A9: Уся інформація, яку повернула успішна операція приєднання і яку потрібно передавати в подальші виклики WaitForAttach або Mount.
  14fd4bcd6a674173 eecb08d431b5a4cb A81: Задавати це поле дозволено лише компоненту, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
- 3f82dfb097e9c885 6A63: Остання помилка, що сталася під час операції відʼєднання, якщо така була.
  c85a0efec590c9b2 a82d7a1d21531dbf A81: Задавати це поле дозволено лише компоненту, який завершує операцію відʼєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttributesClass:
- 87d76540801c9a01 A5A9A65AAA6: Специфікація атрибутів тому, які визначає драйвер CSI і які можна змінювати.
  991842dd4e2293df 7fb10b2aa51c98ce A48A9A5A20A9A5A25: Клас можна вказати під час динамічного створення томів для обʼєктів PersistentVolumeClaim, а після створення — змінити в специфікації PersistentVolumeClaim.
io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
- ddfd779be1ace398 A8AAA6A19: Імʼя драйвера CSI. Це поле незмінне.
- 3c3087445408437b 6A17AAA6A19: Імʼя драйвера CSI. Це поле незмінне.
io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
- 4f4f044a1f09e4d5 42AAA6: Атрибути тому, які визначає драйвер CSI.
  c2d94ded4f29edd5 e10fe308f5d07866 A24A34AAA6: Kubernetes не інтерпретує цих значень і передає їх безпосередньо драйверу CSI.
  0e9e9265b2d6a640 8476bb4980ec7e88 A118: Провайдер базового сховища дає змогу змінювати ці атрибути в наявному томі, проте саме поле parameters незмінне.
  aef907d1e1b21752 31444deb86e2fae2 A24A5A9A42A9A5A36A5A9A4: Щоб ініціювати оновлення тому, слід створити новий VolumeAttributesClass із новими параметрами й оновити PersistentVolumeClaim так, щоб він посилався на новий VolumeAttributesClass.
- c9fd9424703b42fc A54: Це поле обовʼязкове й має містити принаймні одну пару «ключ — значення».
  95deaae1a50a4f87 3861676b28195da4 A76A: Ключі не можуть бути порожніми, параметрів може бути щонайбільше 512, а їхній сукупний розмір — щонайбільше 256K.
  846e9e53259e1273 99af03ee12086c67 A4AAA39A9A5A17A25A5A10: Якщо драйвер CSI відхилить недопустимі параметри, у полі modifyVolumeStatus цільового PersistentVolumeClaim буде вказано стан "Infeasible".
io.k8s.api.storage.v1.VolumeError:
- 6138b86377ad2d55 A5A52: Помилка, що сталася під час операції з томом.
io.k8s.api.storage.v1.VolumeError/errorCode:
- d4af25557b6681d5 5A14AAA41A7A15: Числовий код gRPC для помилки, що сталася під час операції приєднання (Attach) або відʼєднання (Detach).
- 9a6b97775953bea5 A19A6AAAA3A10A34: Щоб це поле можна було задати, потрібно ввімкнути функціональну можливість MutableCSINodeAllocatableCount.
- bc58ec078761ebe9 A39A6AAAA3A10A34: Це необовʼязкове бета-поле, яке можна задати, лише якщо ввімкнено функціональну можливість MutableCSINodeAllocatableCount.
- 2aaed190375394fe A40A6AAAA3A10A34: Це необовʼязкове альфа-поле, яке можна задати, лише якщо ввімкнено функціональну можливість MutableCSINodeAllocatableCount.
io.k8s.api.storage.v1.VolumeError/message:
- 8e5832dd5130eac0 42A7A14: Помилка, що сталася під час операції приєднання (Attach) або відʼєднання (Detach).
  73f1ad64af31b9a7 10284085ff4e2a70 A60: Цей рядок може потрапити до журналу, тож він не повинен містити конфіденційної інформації.
io.k8s.api.storage.v1.VolumeError/time:
- ed256a1ae4012a2e 43: Час, коли сталася помилка.
io.k8s.api.storage.v1.VolumeNodeResources:
- fa1eab5532b8d64a A5A3A52: Набір лімітів ресурсів для планування томів.
io.k8s.api.storage.v1.VolumeNodeResources/count:
- adef366c25d02e3d 57AAA26: Максимальна кількість унікальних томів під керуванням драйвера CSI, які можна використовувати на вузлі.
  5d3bde7ba4fd13e7 6d57a45ef3db4d7d A73: Том, який і приєднано до вузла, і змонтовано на ньому, вважається використаним один раз, а не двічі.
  27fdea043b7735f6 19f05feb55bc0b56 A75: Те саме правило діє для унікального тому, який спільно використовують кілька подів на тому самому вузлі.
  d5f0f5a3b3813cb0 fbfd25890860f384 A76: Якщо це поле не вказано, підтримувану кількість томів на цьому вузлі не обмежено.
