# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.TopologySelectorLabelRequirement:
- 7820f11ab8318430: Вимога селектора топології — це селектор, що відповідає заданій мітці.
  9495a6cd9e8bee63: Це функція рівня альфа, і в майбутньому вона може змінитися.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
- bf4a6c9940133773: Масив рядкових значень.
  0a3f57a89e924f30: Одне зі значень повинне відповідати мітці, щоб її було вибрано.
  6dc306d95af82c41: Усі елементи у Values поєднуються логічним «АБО».
io.k8s.api.core.v1.TopologySelectorTerm:
- eca22d0c583e6820: Умова селектора топології описує результат запитів за мітками.
  3a95269f55c220a1: Умова селектора топології, що дорівнює null або порожня, не охоплює жодного обʼєкта.
  bd001550599d6d2a: Її вимоги поєднуються логічним «І».
  224fe206d27c7860: Вона надає підмножину функціональності NodeSelectorTerm.
  c8f6b5d682550e5f: Це функція рівня альфа, і в майбутньому вона може змінитися.
io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
- 76944a03e226a1b0: Список вимог селектора топології за мітками.
io.k8s.api.storage.v1.CSIDriver:
- c9ac88b9687fb225: CSIDriver містить інформацію про драйвер томів Container Storage Interface (CSI), розгорнутий у кластері.
  16ba454fb3f08ed7: Контролер приєднання та відʼєднання Kubernetes використовує цей обʼєкт, щоб визначити, чи потрібне приєднання.
  d96dc7a0753c90ab: Kubelet використовує цей обʼєкт, щоб визначити, чи потрібно передавати інформацію про под під час монтування.
  8f65bb0136cbd2a0: Обʼєкти CSIDriver не належать до простору імен.
io.k8s.api.storage.v1.CSIDriver/metadata:
- beb38fa87cc51e41: metadata.Name указує імʼя драйвера CSI, на який посилається цей обʼєкт; воно ПОВИННЕ збігатися з імʼям, яке повертає виклик CSI GetPluginName() для цього драйвера.
  6e01073d0cc474a4: Імʼя драйвера повинне мати щонайбільше 63 символи, починатися й закінчуватися літерою або цифрою ([a-z0-9A-Z]), а між ними можуть бути дефіси (-), крапки (.), літери та цифри.
io.k8s.api.storage.v1.CSIDriver/spec:
- 0c48ac57a334ad69: spec описує специфікацію драйвера CSI.
io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
- b9d26f0bc758f92c: attachRequired указує, що цей драйвер томів CSI потребує операції приєднання (бо реалізує метод CSI ControllerPublishVolume()) і що контролер приєднання та відʼєднання Kubernetes має викликати інтерфейс приєднання томів, який перевіряє статус volumeattachment і чекає, доки том буде приєднано, перш ніж перейти до монтування.
  c60793ca6bb39303: Компонент CSI external-attacher узгоджує свої дії з драйвером томів CSI та оновлює статус volumeattachment, коли операцію приєднання завершено.
  dcb51a3c42715143: Якщо вказано значення false, операцію приєднання буде пропущено.
  9bd20a64b26575ee: Інакше операцію приєднання буде викликано.
io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
- a9daf6e496b75340: fsGroupPolicy визначає, чи підтримує базовий том зміну свого власника й дозволів перед монтуванням.
  c105c5bcb7173ac0: Додаткові подробиці див. в описах конкретних значень FSGroupPolicy.
- 879da1586c098683: У Kubernetes < 1.29 це поле було незмінним, а тепер воно змінне.
- 858aea492576392c: 'Стандартно — ReadWriteOnceWithFSType: кожен том перевірятиметься, щоб визначити, чи має Kubernetes змінювати його власника й дозволи.'
  01015f03c3e7dd52: За стандартної політики заданий fsGroup застосовуватиметься, лише якщо визначено fstype, а серед режимів доступу до тому є ReadWriteOnce.
io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
- 0623d42a3c28507e: nodeAllocatableUpdatePeriodSeconds визначає інтервал між періодичними оновленнями доступної для виділення ємності в CSINode для цього драйвера.
  ec95b8c29491c083: Якщо задано, увімкнено як періодичні оновлення, так і оновлення через збої, повʼязані з ємністю.
  645f34ba9e19e155: Якщо не задано, оновлення не відбуваються (ні періодично, ні в разі виявлення збоїв, повʼязаних з ємністю), і allocatable.count залишається сталим.
  05f6c532041d08b2: Мінімальне дозволене значення цього поля — 10 секунд.
- f7a9a9bfa9d70166: Ця функція потребує ввімкненої функціональної можливості MutableCSINodeAllocatableCount.
- 6a35c7dcece96090: Це функція рівня бета, і вона потребує ввімкненої функціональної можливості MutableCSINodeAllocatableCount.
io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
- ebede73c675b5277: podInfoOnMount, якщо задано true, указує, що цей драйвер томів CSI потребує додаткової інформації про под (як-от podName, podUID тощо) під час операцій монтування.
  0063eb50ae2988ba: Якщо задано false, інформація про под не передаватиметься під час монтування.
  87858512ad2e98b1: Стандартно — false.
- 2d9779c228e5acb6: Драйвер CSI задає podInfoOnMount у межах свого розгортання.
  7f52610c8f9b128c: Якщо true, kubelet передаватиме інформацію про под як VolumeContext у викликах CSI NodePublishVolume().
  ecf5493d46d7218a: Драйвер CSI відповідає за розбір і перевірку інформації, переданої як VolumeContext.
- 01269d3d0156ec80: Якщо для podInfoOnMount задано true, буде передано наведений далі VolumeContext.
  415fefb7b85a00b7: Цей список може розширитися, але префікс використовуватиметься й надалі.
  198000e8723a8f45: '"csi.storage.k8s.io/pod.name": pod.Name "csi.storage.k8s.io/pod.namespace": pod.Namespace "csi.storage.k8s.io/pod.uid": string(pod.UID) "csi.storage.k8s.io/ephemeral": "true", якщо том є ефемерним вбудованим (inline) томом, визначеним через CSIVolumeSource, інакше — "false"'
- c0162afe6b19f328: '"csi.storage.k8s.io/ephemeral" — це нова функція в Kubernetes 1.16.'
  b6b330d6136a119c: Вона потрібна лише драйверам, які підтримують обидва режими VolumeLifecycleMode — "Persistent" і "Ephemeral".
  c9118060c65f44f4: Інші драйвери можуть залишити передавання інформації про под вимкненим та/або ігнорувати це поле.
  0d1a67f12f7232b3: Оскільки Kubernetes 1.15 не підтримує цього поля, драйвери, розгорнуті в такому кластері, можуть підтримувати лише один режим, а який саме — визначається під час розгортання, наприклад параметром командного рядка драйвера.
io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
- 0bde7e5af209153e: PreventPodSchedulingIfMissing указує, що драйверу CSI потрібно, щоб поди не планувалися, якщо на вузлі немає цього драйвера CSI.
- 65f78c3122e7fea4: Увімкнення цього параметра не дасть планувальнику (або будь-якому іншому компоненту, у який вбудовано типовий планувальник, як-от cluster-autoscaler) планувати поди на вузли, де не встановлено драйвер CSI.
- eac771c6fe8458e4: Компоненти (як-от cluster-autoscaler), у які вбудовано планувальник і які моделюють розміщення подів за допомогою втулків планувальника, ПОВИННІ враховувати інформацію про реєстрацію драйверів CSI з обʼєкта CSINode.
  0b45b69bbc83ac90: Під час моделювання планування вони повинні створювати змодельовані обʼєкти CSINode на додачу до обʼєктів Node, інакше, якщо PreventPodSchedulingIfMissing увімкнено глобально для обʼєкта CSIDriver, планувальник може відхилити будь-який новостворений вузол через брак інформації про драйвер CSI від цього вузла.
- 0ce41fcfc81c5363: Це функція рівня альфа, і вона потребує ввімкненої функціональної можливості VolumeLimitScaling.
  ab4d0f203588d1ff: Стандартно — "false".
io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
- 8270930cc1dbfb3a: requiresRepublish указує, що драйверу CSI потрібні періодичні виклики `NodePublishVolume`, щоб відображати будь-яку можливу зміну в змонтованому томі.
  7a56464444c1f7ee: Це поле стандартно дорівнює false.
- cd01109848b87c6b: 'Примітка: після успішного першого виклику NodePublishVolume подальші виклики NodePublishVolume мають оновлювати лише вміст тому.'
  5abc7e78ddf3c37a: Запущений контейнер не бачитиме нових точок монтування.
io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
- 255f0c01711960ce: seLinuxMount визначає, чи підтримує драйвер CSI параметр монтування "-o context".
- fa4069e69fba5f17: Якщо "true", драйвер CSI повинен забезпечити, щоб усі надані цим драйвером CSI томи можна було монтувати окремо з різними параметрами `-o context`.
  7680b95c03058bd0: Це характерно для бекендів сховищ, які надають томи як файлові системи на блокових пристроях або як незалежні спільні томи.
  25cd09d41f9e8407: Kubernetes викликатиме NodeStage / NodePublish із параметром монтування "-o context=xyz" під час монтування тому ReadWriteOncePod, що використовується в поді з явно заданим контекстом SELinux.
  131c8b3fbbc43ad2: У майбутньому це може бути поширено на інші режими доступу до томів (AccessModes).
  e76ddc5bf293073b: У будь-якому разі Kubernetes забезпечить, щоб том було змонтовано лише з одним контекстом SELinux.
- 310ce90a377275c3: Якщо "false", Kubernetes не передаватиме драйверу жодних спеціальних параметрів монтування SELinux.
  a5d0b8d19291a970: Це характерно для томів, які є підтеками більшої спільної файлової системи.
- 1c51ae4f97c8e134: Стандартно — "false".
io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
- 5c109154bed318d6: serviceAccountTokenInSecrets дає драйверам CSI змогу за власним вибором указати, що токени службових облікових записів слід передавати через поле Secrets у NodePublishVolumeRequest замість поля VolumeContext.
  b897db67a703a959: Специфікація CSI передбачає для конфіденційної інформації, як-от токенів, окреме поле Secrets, яке є належним механізмом для роботи з обліковими даними.
  c23b2bfdf3196ed2: Це усуває проблеми безпеки, коли конфіденційні токени записувалися в журнал як частина контексту тому.
- 409c5439ce6d555e: Якщо "true", kubelet передаватиме токени лише в полі Secrets із ключем "csi.storage.k8s.io/serviceAccount.tokens".
  59b126f2178dce80: Драйвер CSI потрібно оновити, щоб він читав токени з поля Secrets замість VolumeContext.
- 8f0c33a19df5b35f: Якщо "false" або не задано, kubelet передаватиме токени у VolumeContext із ключем "csi.storage.k8s.io/serviceAccount.tokens" (наявна поведінка).
  3d2c7c0f5d8ea8d7: Це зберігає зворотну сумісність із наявними драйверами CSI.
- 01da665338c8d993: Це поле можна задати лише тоді, коли налаштовано TokenRequests.
  a0da7937af9a997f: Сервер API відхилятиме специфікації CSIDriver, у яких це поле задано без TokenRequests.
- 64932fa6dfa8cf83: Стандартно, якщо поле не задано, токени передаються в полі VolumeContext.
io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
- d46a03d983c0e6a0: storageCapacity, якщо задано true, указує, що драйверу томів CSI потрібно, щоб під час планування подів враховувалася ємність сховища, про яку розгорнутий драйвер повідомлятиме, створюючи обʼєкти CSIStorageCapacity з інформацією про ємність.
- 516c3674bcb497db: Перевірку можна ввімкнути відразу під час розгортання драйвера.
  35ab69ad0f677e11: У такому разі виділення нових томів із пізньою привʼязкою призупиниться, доки розгорнутий драйвер не опублікує якийсь придатний обʼєкт CSIStorageCapacity.
- 8cc17a9b5509aefe: Як варіант, драйвер можна розгорнути, не задаючи цього поля або задавши в ньому false, і перемкнути поле пізніше, коли інформацію про ємність сховища буде опубліковано.
- 5209e61103ff1300: У Kubernetes <= 1.22 це поле було незмінним, а тепер воно змінне.
io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
- cf2f9aeaf44b7535: tokenRequests указує, що для необхідної автентифікації драйверу CSI потрібні токени службових облікових записів тих подів, для яких він монтує том.
  d378251ff2597eba: Kubelet передаватиме токени у VolumeContext у викликах CSI NodePublishVolume.
  401e21955f368fc2: 'Драйвер CSI має розібрати й перевірити такий VolumeContext:'
- 27edfa9892af4b3e: 'Примітка: значення Audience у кожному TokenRequest має відрізнятися від інших, і щонайбільше один токен є порожнім рядком.'
  ab728887251762a9: Щоб отримати новий токен після завершення строку дії, можна скористатися RequiresRepublish для періодичного виклику NodePublishVolume.
io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
- f832f7d5b24f315d: volumeLifecycleModes визначає, які види томів підтримує цей драйвер томів CSI.
  50785f6531925504: Якщо список порожній, стандартне значення — "Persistent", тобто спосіб використання, визначений специфікацією CSI та реалізований у Kubernetes через звичайний механізм PV/PVC.
- f87f291bc824f1b9: Інший режим — "Ephemeral".
  effa72abc85a412a: У цьому режимі томи визначаються безпосередньо в специфікації пода через CSIVolumeSource, а їхній життєвий цикл повʼязано з життєвим циклом цього пода.
  c26314df0bd9b6f6: Драйвер повинен це враховувати, бо для такого тому він отримає лише виклик NodePublishVolume.
- 25dc626fdc2a0863: Докладніше про реалізацію цього режиму див. https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html Драйвер може підтримувати один або кілька з цих режимів, а в майбутньому може бути додано й інші режими.
- f2087c002217cd72: Це поле рівня бета.
  e5aa5ec2ac988912: Це поле незмінне.
io.k8s.api.storage.v1.CSINode:
- 9ecb022b6bbeaafa: CSINode містить інформацію про всі драйвери CSI, встановлені на вузлі.
  92bd4f078633fe02: Драйверам CSI не потрібно створювати обʼєкт CSINode безпосередньо.
  cc938306acc8fb53: Якщо вони використовують контейнер-супутник (sidecar) node-driver-registrar, kubelet автоматично заповнить обʼєкт CSINode для драйвера CSI під час реєстрації втулка kubelet.
  e5357bd4360d6fb2: CSINode має таке саме імʼя, як вузол.
  469a9905a1b792b5: Якщо обʼєкта немає, це означає, що або на вузлі немає доступних драйверів CSI, або версія kubelet настільки стара, що не створює цього обʼєкта.
  a3e1e23bd9285e4e: CSINode має OwnerReference, що вказує на відповідний обʼєкт вузла.
io.k8s.api.storage.v1.CSINode/metadata:
- a1c5521247f6e4ea: '`metadata.name` повинне бути імʼям вузла Kubernetes.'
io.k8s.api.storage.v1.CSINode/spec:
- e191156f2e6da3eb: spec — це специфікація обʼєкта CSINode
io.k8s.api.storage.v1.CSINodeDriver:
- 0f9899c1e6896e31: CSINodeDriver містить інформацію про специфікацію одного драйвера CSI, встановленого на вузлі
io.k8s.api.storage.v1.CSINodeDriver/allocatable:
- 56cdc97996561b47: allocatable описує ресурси томів вузла, доступні для планування.
  b8bb48f5567ff83f: Це поле рівня бета.
io.k8s.api.storage.v1.CSINodeDriver/name:
- 66535e447614e1a2: name — це імʼя драйвера CSI, на який посилається цей обʼєкт.
  4f597b103c903674: Воно ПОВИННЕ збігатися з імʼям, яке повертає виклик CSI GetPluginName() для цього драйвера.
io.k8s.api.storage.v1.CSINodeDriver/nodeID:
- 6241195f37541b67: nodeID — ідентифікатор вузла з погляду драйвера.
  90c4941204775fb7: Це поле дає Kubernetes змогу взаємодіяти із системами сховищ, у яких вузли іменуються інакше.
  474a24413751ae63: Наприклад, Kubernetes може називати певний вузол "node1", а система сховища може називати той самий вузол "nodeA".
  eb06f742853a948a: Коли Kubernetes надсилає системі сховища команду приєднати том до певного вузла, він може скористатися цим полем, щоб указати імʼя вузла за ідентифікатором, зрозумілим системі сховища, наприклад "nodeA" замість "node1".
  d396833f630cecd9: Це поле обовʼязкове.
io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
- ba0e4d66a2c90af7: topologyKeys — це список ключів, які підтримує драйвер.
  014fb5f364c2fad5: Під час ініціалізації в кластері драйвер надає набір зрозумілих йому ключів топології (наприклад, "company.com/zone", "company.com/region").
  4d362e9dce154a2b: Під час ініціалізації на вузлі драйвер надає ті самі ключі топології разом зі значеннями.
  1f1bfe218816da6b: Kubelet опублікує ці ключі топології як мітки власного обʼєкта вузла.
  18eb43cb7c0af6c3: Коли Kubernetes виконує виділення з урахуванням топології, він може за цим списком визначити, які мітки слід отримати з обʼєкта вузла й передати назад драйверу.
  640dca665376e85d: Різні вузли можуть використовувати різні ключі топології.
  55af20c8be6d2c74: Список може бути порожнім, якщо драйвер не підтримує топологію.
io.k8s.api.storage.v1.CSINodeSpec:
- 456c7944330350f8: CSINodeSpec містить інформацію про специфікацію всіх драйверів CSI, встановлених на вузлі
io.k8s.api.storage.v1.CSINodeSpec/drivers:
- f4d1bb2dc9985e7e: drivers — це список з інформацією про всі драйвери CSI, наявні на вузлі.
  599554ec851d0081: Якщо всі драйвери зі списку буде видалено, він може стати порожнім.
io.k8s.api.storage.v1.CSIStorageCapacity:
- ff2fc5a33835357c: CSIStorageCapacity зберігає результат одного виклику CSI GetCapacity.
  d04e00d7c75aed57: Для заданого StorageClass цей обʼєкт описує доступну ємність у певному сегменті топології.
  3876a5b90bfad832: Це можна використовувати, вирішуючи, де створювати нові обʼєкти PersistentVolume.
- 77e563673f91d7b9: 'Наприклад, у такий спосіб можна виразити ось що:'
- b0d40922c42892b3: StorageClass "standard" має "1234 GiB" доступної ємності в "topology.kubernetes.io/zone=us-east1"
- e352e816a32d0443: StorageClass "localssd" має "10 GiB" доступної ємності в "kubernetes.io/hostname=knode-abc123"
- 8ddef3506b737c5f: 'Кожен із цих трьох випадків означає, що для певного поєднання немає доступної ємності:'
- 96401c672d4c4276: немає жодного обʼєкта з відповідними топологією та імʼям класу сховища
- 5892af433555c8bb: такий обʼєкт існує, але ємність не задано
- 6b8b3e6de48873fe: такий обʼєкт існує, але ємність дорівнює нулю
- 3e890bc4225932e0: Той, хто створює ці обʼєкти, може вирішити, який підхід доречніший.
- 8c095dbf753940a2: Їх використовує kube-scheduler, коли драйвер CSI вмикає планування з урахуванням ємності через CSIDriverSpec.StorageCapacity.
  c233961ac14d1d59: Щоб відсіяти непридатні вузли, планувальник порівнює MaximumVolumeSize із запитаним розміром томів, що перебувають в очікуванні.
  541128d123be02c1: Якщо MaximumVolumeSize не задано, він натомість порівнює з менш точним значенням Capacity.
  9fda13d938374e09: Якщо не задано і його, планувальник припускає, що ємності недостатньо, і пробує якийсь інший вузол.
io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
- 17d0aa86f9c0a10f: capacity — це значення, яке драйвер CSI повідомив у своєму GetCapacityResponse на запит GetCapacityRequest із топологією та параметрами, що відповідають попереднім полям.
- 101fc90863a76b26: 'Наразі (специфікація CSI 1.2) семантику визначено так: доступна ємність сховища в байтах, яку можна використати для виділення томів.'
  f52c07c91f4532b7: Якщо не задано, ця інформація наразі недоступна.
io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
- f950a2003f832136: maximumVolumeSize — це значення, яке драйвер CSI повідомив у своєму GetCapacityResponse на запит GetCapacityRequest із топологією та параметрами, що відповідають попереднім полям.
- a1ed7c69b909646d: Починаючи зі специфікації CSI 1.4.0, його визначено як найбільший розмір, який можна вказати в полі CreateVolumeRequest.capacity_range.required_bytes, щоб створити том із тими самими параметрами, що й у GetCapacityRequest.
  4b9a381e1e1abca0: В API Kubernetes йому відповідає значення ResourceRequirements.Requests у запиті на том.
io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
- fc2b6643c56aba29: Імʼя не має особливого змісту.
  df6dd0f2238c540a: Воно повинне бути піддоменом DNS (крапки дозволено, 253 символи).
  1a5f93078c0f0511: Щоб уникнути конфліктів з іншими драйверами CSI у кластері, рекомендовано використовувати csisc-<uuid>, згенероване імʼя або імʼя у зворотному доменному записі, що закінчується унікальним імʼям драйвера CSI.
- ada62ecca88cd1a0: Обʼєкти належать до простору імен.
io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
- 466487d747151279: nodeTopology визначає, які вузли мають доступ до сховища, про ємність якого повідомлено.
  5b3ec25172109e27: Якщо поле не задано, сховище недоступне з жодного вузла кластера.
  48f25b1ff14bae69: Якщо воно порожнє, сховище доступне з усіх вузлів.
  2fc3c39a3f2d8f02: Це поле незмінне.
io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
- b5de9adfde4ec60e: storageClassName — це імʼя обʼєкта StorageClass, якого стосується повідомлена ємність.
  94eab811ac8a13e2: Воно повинне відповідати тим самим вимогам, що й імʼя обʼєкта StorageClass (непорожнє, піддомен DNS).
  f032304179527ae5: Якщо цього обʼєкта більше не існує, обʼєкт CSIStorageCapacity стає неактуальним, і його має вилучити той, хто його створив.
  d76c1daf374c89d0: Це поле незмінне.
io.k8s.api.storage.v1.CSIStorageCapacityList/items:
- 1a3367ec464a3f52: items — це список обʼєктів {kind}.
io.k8s.api.storage.v1.StorageClass:
- 349008bcd9bffe0c: StorageClass описує параметри класу сховища, для якого можна динамічно виділяти обʼєкти PersistentVolume.
- 19ee4c54df827df1: Обʼєкти StorageClass не належать до простору імен; імʼя класу сховища за даними etcd міститься в ObjectMeta.Name.
io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
- 0eaa532db088dc01: allowVolumeExpansion показує, чи дозволяє клас сховища розширювати томи.
io.k8s.api.storage.v1.StorageClass/allowedTopologies:
- cffb3f8cbb8bba29: allowedTopologies обмежує топології вузлів, у яких можна динамічно виділяти томи.
  a9d898530a2cd8b1: Кожен втулок томів визначає власні підтримувані специфікації топології.
  729c4a486a15433c: Порожній список TopologySelectorTerm означає, що обмежень щодо топології немає.
  51d8cf8010e06f5f: Це поле враховують лише сервери, на яких увімкнено функцію VolumeScheduling.
io.k8s.api.storage.v1.StorageClass/mountOptions:
- 0f5713ffc4ceb16d: mountOptions керує значенням mountOptions для динамічно виділених обʼєктів PersistentVolume цього класу сховища.
  6f0f05151144a072: Наприклад, ["ro", "soft"].
  13c6098daf059636: 'Не перевіряється: якщо один із параметрів недопустимий, монтування PV просто завершиться невдало.'
io.k8s.api.storage.v1.StorageClass/parameters:
- 40c74b6333f59a65: parameters містить параметри для постачальника, який має створювати томи цього класу сховища.
io.k8s.api.storage.v1.StorageClass/provisioner:
- e64dcc84b99d773f: provisioner указує тип постачальника.
io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
- 2634e2523452439d: reclaimPolicy керує значенням reclaimPolicy для динамічно виділених обʼєктів PersistentVolume цього класу сховища.
  16acef51e9d4af96: Стандартно — Delete.
io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
- 46b707b35e353462: volumeBindingMode указує, як слід виділяти та привʼязувати обʼєкти PersistentVolumeClaim.
  40938690324ccd9f: Якщо не задано, використовується VolumeBindingImmediate.
  b173c9aeb2fd364f: Це поле враховують лише сервери, на яких увімкнено функцію VolumeScheduling.
- 4ba41f1c17e139d1: указує, що обʼєкти PersistentVolumeClaim слід виділяти та привʼязувати негайно.
  e58ad9b9038426ab: Це типовий режим.
- 965d0e788ba080f9: указує, що обʼєкти PersistentVolumeClaim не слід виділяти та привʼязувати, доки не буде створено перший под, який посилається на PersistentVolumeClaim.
  1763f66c4057824c: Виділення та привʼязка тому відбудуться під час планування пода.
io.k8s.api.storage.v1.StorageClassList:
- fcd06557acbebca0: StorageClassList — це колекція класів сховища.
io.k8s.api.storage.v1.TokenRequest:
- 5a0ea2d8ed1c2465: TokenRequest містить параметри токена службового облікового запису.
io.k8s.api.storage.v1.TokenRequest/audience:
- 0716882874311451: audience — це аудиторія, для якої призначено токен, у "TokenRequestSpec".
  c78efd73e6ebb716: Стандартно — аудиторії сервера API Kubernetes.
io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
- e489d8d928e38f7e: expirationSeconds — це строк дії токена в "TokenRequestSpec".
  4f52ec4669e4dfc7: Це поле має таке саме стандартне значення, як "ExpirationSeconds" у "TokenRequestSpec".
io.k8s.api.storage.v1.VolumeAttachment:
- 25f1d1254ec8911e: VolumeAttachment фіксує намір приєднати вказаний том до вказаного вузла або відʼєднати його від цього вузла.
- 08f40d92630e8568: Обʼєкти VolumeAttachment не належать до простору імен.
io.k8s.api.storage.v1.VolumeAttachment/spec:
- 6aa6d1778add2001: spec описує специфікацію бажаної поведінки приєднання/відʼєднання тому.
  d3244a5aa725d57c: Заповнюється системою Kubernetes.
io.k8s.api.storage.v1.VolumeAttachment/status:
- 60545392d17cc8a1: status описує статус запиту VolumeAttachment.
  981e0d3e3e691a5c: Заповнюється компонентом, який завершує операцію приєднання або відʼєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentSource:
- 088ca5b1960466ec: VolumeAttachmentSource описує том, який слід приєднати.
  2fbfe84e4b9da3e2: Наразі через external-attacher можна приєднувати лише обʼєкти PersistentVolume; у майбутньому ми, можливо, дозволимо також вбудовані (inline) томи в подах.
  fdabd9cf7db84874: Можна задати рівно одне з полів.
io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
- cd7bb72a3898d609: inlineVolumeSpec містить усю інформацію, потрібну для приєднання постійного тому, визначеного вбудованим (inline) VolumeSource пода.
  190d4513d9a3fb65: Це поле заповнюється лише для функції CSIMigration.
  3266901daba17758: Воно містить поля вбудованого VolumeSource пода, перетворені на PersistentVolumeSpec.
  011fc89a61c12c2e: Це поле рівня бета, і його враховують лише сервери, на яких увімкнено функцію CSIMigration.
io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
- 437daaa3bceb3c89: persistentVolumeName — це імʼя постійного тому, який потрібно приєднати.
io.k8s.api.storage.v1.VolumeAttachmentSpec:
- b2246ee1ce05ff76: VolumeAttachmentSpec — це специфікація запиту VolumeAttachment.
io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
- a1254c2f18442f8c: attacher указує імʼя драйвера томів, який ПОВИНЕН обробити цей запит.
  e4cafa960f8b88a1: Це імʼя, яке повертає GetPluginName().
io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
- a83b1e2d70e5ac58: nodeName указує вузол, до якого слід приєднати том.
io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
- acf4d130f357994c: source описує том, який слід приєднати.
io.k8s.api.storage.v1.VolumeAttachmentStatus:
- 8601f94a10d5f9c1: VolumeAttachmentStatus — це статус запиту VolumeAttachment.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
- db3d68eb860c7098: attachError описує останню помилку, що сталася під час операції приєднання, якщо така була.
  bf3ddefc1053f90a: Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
- 45223861ba19f775: attached указує, що том успішно приєднано.
  a1964669b034da9b: Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
- 35d58c65f79ea0a4: attachmentMetadata після успішного приєднання заповнюється будь-якою інформацією, яку повернула операція приєднання і яку потрібно передати в подальші виклики WaitForAttach або Mount.
  959079158705fc98: Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
- d801b3b953b12987: detachError описує останню помилку, що сталася під час операції відʼєднання, якщо така була.
  332f5c2c2e1b0b00: Це поле повинен задавати лише компонент, який завершує операцію відʼєднання, тобто external-attacher.
io.k8s.api.storage.v1.VolumeAttributesClass:
- 3007ebf53585b20a: VolumeAttributesClass описує специфікацію змінних атрибутів томів, визначених драйвером CSI.
  ca9af94f806c9380: Клас можна вказати під час динамічного виділення обʼєктів PersistentVolumeClaim і змінити в специфікації PersistentVolumeClaim після виділення.
io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
- 80ba7e2aa4223ae6: Імʼя драйвера CSI. Це поле незмінне.
io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
- fdd8a56aeead0344: parameters містить атрибути тому, визначені драйвером CSI.
  f157c860e0d624cb: Ці значення непрозорі для Kubernetes і передаються безпосередньо драйверу CSI.
  6b7440b997b774e2: Базовий провайдер сховища підтримує зміну цих атрибутів для наявного тому, проте саме поле parameters незмінне.
  b411548f3a5407dc: Щоб ініціювати оновлення тому, слід створити новий VolumeAttributesClass із новими параметрами й оновити PersistentVolumeClaim так, щоб він посилався на новий VolumeAttributesClass.
- 659601ffb8b0743a: Це поле обовʼязкове й повинне містити принаймні одну пару «ключ — значення».
  d49f1c877a657d5b: Ключі не можуть бути порожніми, а максимальна кількість параметрів — 512 із сукупним розміром щонайбільше 256K.
  81c946a33a0c8d70: Якщо драйвер CSI відхилить недопустимі параметри, для цільового PersistentVolumeClaim у полі modifyVolumeStatus буде встановлено стан "Infeasible".
io.k8s.api.storage.v1.VolumeError:
- 1b4fd6e5181b3978: VolumeError фіксує помилку, що сталася під час операції з томом.
io.k8s.api.storage.v1.VolumeError/errorCode:
- b3f8cc322ef860dd: errorCode — це числовий код gRPC, що позначає помилку, яка сталася під час операцій приєднання (Attach) або відʼєднання (Detach).
- feac92b54fa8b21a: Щоб це поле можна було задати, потрібно ввімкнути функціональну можливість MutableCSINodeAllocatableCount.
- 2ba8d009077c405e: Це необовʼязкове поле рівня бета; щоб його можна було задати, потрібно ввімкнути функціональну можливість MutableCSINodeAllocatableCount.
io.k8s.api.storage.v1.VolumeError/message:
- 99b093207ba0040c: message описує помилку, що сталася під час операції приєднання (Attach) або відʼєднання (Detach).
  288f0792818edde7: Цей рядок може бути записано в журнал, тож він не має містити конфіденційної інформації.
io.k8s.api.storage.v1.VolumeError/time:
- ed256a1ae4012a2e: time — це час, коли сталася помилка.
io.k8s.api.storage.v1.VolumeNodeResources:
- 21d87af01257f41b: VolumeNodeResources — це набір лімітів ресурсів для планування томів.
io.k8s.api.storage.v1.VolumeNodeResources/count:
- 15304bff9c86f3ff: count указує максимальну кількість унікальних томів під керуванням драйвера CSI, які можна використовувати на вузлі.
  ce159e89fb3b736e: Том, який і приєднано до вузла, і змонтовано на ньому, вважається використаним один раз, а не двічі.
  ed8cdead84107bae: Те саме правило діє для унікального тому, який спільно використовують кілька подів на тому самому вузлі.
  6e52b2c2c85c9ca0: Якщо це поле не вказано, підтримувану кількість томів на цьому вузлі не обмежено.
