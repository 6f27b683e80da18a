# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apps.v1.ControllerRevision:
- fe452b3f304d5531 A9A47: Незмінний знімок даних про стан.
  d626d7f98eebb9f1 6effa60ef3d2a59e A89: Клієнти відповідають за серіалізацію та десеріалізацію обʼєктів, що містять їхній внутрішній стан.
  cc6708419089bf88 48acc7a770216634 A4A9A50: Успішно створений обʼєкт ControllerRevision не можна оновити.
  93517df4ebb9eaed 713bb4dbd5322d9e A2AAAA58A8: Жоден запит на зміну поля Data не пройде перевірки на сервері API.
  dc8f1a458fb10899 b31601dc637b050f A9A27: Проте обʼєкти ControllerRevision можна видаляти.
  316257fddcb29d54 401c616df0ae387d A27A5A5A7A49: Зауважте, що цей обʼєкт має статус бета-версії, оскільки контролери DaemonSet і StatefulSet використовують його для оновлення й відкату.
  18ace75f16e9af5f d1e59f5d33130647 A105: Однак у майбутніх випусках його імʼя та подання можуть змінитися, і клієнтам не слід покладатися на його стабільність.
  bd20d32b256e99c4 9d753b0f6311080f A39: Він призначений насамперед для внутрішніх потреб контролерів.
io.k8s.api.apps.v1.ControllerRevision/data:
- 693c563fc93e68f6 A42: Серіалізоване подання стану.
io.k8s.api.apps.v1.ControllerRevision/revision:
- ec25e942f7d4f0ab A50A3: Ревізія стану, збереженого в полі Data.
io.k8s.api.apps.v1.DaemonSet:
- dd48fbfcb2b05db4 A5A40: Конфігурація обʼєкта DaemonSet (набору демонів).
io.k8s.api.apps.v1.DaemonSet/spec:
- 61af2160d14dea3e A32: Бажана поведінка цього DaemonSet.
  4820005736651364 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- f9faf91191baacfc 44: Бажана поведінка цього DaemonSet.
  b82b9f3c9e257565 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSet/status:
- 987145e07cfa16a2 A30: Поточний статус цього DaemonSet.
  c3214300f79403ac 00ff8fa043eac153 A39: Ці дані можуть оновлюватися з певною затримкою.
  a9a02e679335688e f0fa8bd598cf121e A19: Заповнює система.
  84d97fe1076bbeb7 4fed3970dcc0d31d A7: Лише для читання.
  a98e7bb22174e9d8 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- cd746eb5c32895e5 39: Поточний статус цього DaemonSet.
  685d374c0268f601 00ff8fa043eac153 A39: Ці дані можуть оновлюватися з певною затримкою.
  d1d37d6660a061da f0fa8bd598cf121e A19: Заповнює система.
  6467646c5f7f3ce4 4fed3970dcc0d31d A7: Лише для читання.
  ba89726f06da5f65 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSetCondition/type:
- 4690a7b5be649057 A5A5A11: Тип умови обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetList:
- ce94739bf4fedf5b A5A2A28: Колекція обʼєктів DaemonSet.
io.k8s.api.apps.v1.DaemonSetList/items:
- 924277be7acf28b6 A16: Список обʼєктів DaemonSet.
io.k8s.api.apps.v1.DaemonSetSpec:
- 0a0943e5b658ea96 A5A2A33: Специфікація обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetSpec/minReadySeconds:
- 2b1d0927380fb2b4 A45A5A78: Мінімальний час у секундах, протягом якого новостворений под DaemonSet має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  4265149fd25fdfc3 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим).
- e3aba33e208a0346 3A4A54A5A78: Мінімальний час у секундах, протягом якого новостворений под DaemonSet має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  a71c36368edf5cf5 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим).
io.k8s.api.apps.v1.DaemonSetSpec/revisionHistoryLimit:
- ffb95cd1738d3f4b A43: Кількість старих записів історії, які потрібно зберігати для відкату.
  cec27ce582eea6dd a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  1937fd177310e1a4 ce3699353252140b A9: Стандартно — 10.
- b908931f90657f0d 8A6A59: Максимальна кількість старих ревізій, які потрібно зберігати для відкату.
  9f6170f7f7e9acd5 a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  7b20a1d733d9acef ce3699353252140b A9: Стандартно — 10.
io.k8s.api.apps.v1.DaemonSetSpec/selector:
- af29c82b1d83e024 A46: Селектор міток для подів, якими керує DaemonSet.
  0b5e9dc52afa3e1c 46eb59b5ece0b932 A29: DaemonSet керує лише подами, які відповідають цьому селектору.
  71a563f5e9b9d95e e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
  2bf60721f3fff009 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
- 6dc4da99757fa38f 65: Селектор міток для подів, якими керує DaemonSet.
  5a639a14e1cc5a33 46eb59b5ece0b932 A29: DaemonSet керує лише подами, які відповідають цьому селектору.
  2c89e66a43d4c6fc e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
  2e258d99ef7fb3c8 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.DaemonSetSpec/template:
- 1afd0d9cde481f7a A43: Опис пода, який буде створено.
  78a1b2356ad87910 14dc7a33cb95653a A2A5A121: DaemonSet створить рівно одну копію цього пода на кожному вузлі, що відповідає селектору вузлів у шаблоні (або на кожному вузлі, якщо селектор вузлів не вказано).
  29538727aabc7475 b1cf055c4386493a A32A12A5: Єдине дозволене значення template.spec.restartPolicy — "Always".
  0718a7bfd2380100 40c763349b52f946 A88: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
- 5b826e3980bf19bf 40: Опис пода, який буде створено.
  2759881104ab188a 14dc7a33cb95653a A2A5A121: DaemonSet створить рівно одну копію цього пода на кожному вузлі, що відповідає селектору вузлів у шаблоні (або на кожному вузлі, якщо селектор вузлів не вказано).
  1205fe75227dfdba b1cf055c4386493a A32A12A5: Єдине дозволене значення template.spec.restartPolicy — "Always".
  61949ae033566eb7 40c763349b52f946 A88: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.DaemonSetSpec/updateStrategy:
- 369c54e5fccd6183 A32A5A17: Стратегія оновлення, за якою наявні поди DaemonSet замінюються новими.
- 8cc0990f9a271d91 6A24A5A17: Стратегія оновлення, за якою наявні поди DaemonSet замінюються новими.
io.k8s.api.apps.v1.DaemonSetStatus:
- 87130ac18ddde99d A5A2A43: Поточний статус обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/collisionCount:
- 2deb6ff17d824cee A26A5A2: Кількість колізій хешів для DaemonSet.
  3050c51e646f89a5 f9f5b790f148e396 A2A5A93A9A7: Контролер DaemonSet використовує це поле, щоб уникати колізій, коли створює імʼя для найновішого обʼєкта ControllerRevision.
- c67dff9f7fe8a7ed 9A37A5A2: Кількість колізій хешів для DaemonSet.
  2672785dd2d59dff f9f5b790f148e396 A2A5A93A9A7: Контролер DaemonSet використовує це поле, щоб уникати колізій, коли створює імʼя для найновішого обʼєкта ControllerRevision.
io.k8s.api.apps.v1.DaemonSetStatus/conditions:
- fa122ad0121b9133 A42A5A15: Останні доступні відомості про поточний стан обʼєкта DaemonSet.
- f7e9998a0f9fad81 48A5A15: Останні доступні відомості про поточний стан обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/currentNumberScheduled:
- 1be86d3163887770 A76: Кількість вузлів, на яких має працювати под демона і на яких справді працює принаймні 1 такий под.
  c51678be3ec03e45 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- b9a386d03f3c4366 7A5A87: Кількість вузлів, на яких має працювати под демона і на яких справді працює принаймні 1 такий под.
  1a160604b099d0d1 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/desiredNumberScheduled:
- 2f1d118fb9093239 A93: Загальна кількість вузлів, на яких має працювати под демона (разом із тими, де він уже працює належним чином).
  5a29b6433c7e8413 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- 4e827db2c6c53ed4 7A5A104: Загальна кількість вузлів, на яких має працювати под демона (разом із тими, де він уже працює належним чином).
  c38a8fa2cb6fc43b 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberAvailable:
- a0e0b2ae215ad06a A117A4A6: Кількість вузлів, на яких має працювати под демона і на яких принаймні один такий под працює та є доступним (готовим протягом щонайменше spec.minReadySeconds)
- c05221640f244f67 6A128A4A6: Кількість вузлів, на яких має працювати под демона і на яких принаймні один такий под працює та є доступним (готовим протягом щонайменше spec.minReadySeconds).
io.k8s.api.apps.v1.DaemonSetStatus/numberMisscheduled:
- 479bea8ae97ff1d0 A75: Кількість вузлів, на яких под демона працює, хоча не повинен.
  6a57f5638b8a9575 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- 7845bd070583f079 6A89: Кількість вузлів, на яких под демона працює, хоча не повинен.
  b619cef377caeda1 4c3d5d5b153e8db0 A65: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberReady:
- bd3fbb2e64364213 6A95A4A8: Кількість вузлів, на яких має працювати под демона і на яких принаймні один такий под працює та має умову Ready.
io.k8s.api.apps.v1.DaemonSetStatus/numberUnavailable:
- d4f4654a45b91344 A112A4A6: Кількість вузлів, на яких має працювати под демона, але немає жодного такого пода, який працює та є доступним (готовим протягом щонайменше spec.minReadySeconds)
- aa8a88ba8f35c3f1 6A125A4A6: Кількість вузлів, на яких має працювати под демона, але немає жодного такого пода, який працює та є доступним (готовим протягом щонайменше spec.minReadySeconds).
io.k8s.api.apps.v1.DaemonSetStatus/observedGeneration:
- f99034e036b8f849 A54: Останнє покоління, яке зафіксував контролер DaemonSet.
- ec7720a63ce8a4ed 8A66: Останнє покоління, яке зафіксував контролер DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/updatedNumberScheduled:
- 29dddda35c13af90 A50: Загальна кількість вузлів, на яких працює оновлений под демона
- 9fbdd0ab949eb42f 7A5A61: Загальна кількість вузлів, на яких працює оновлений под демона.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy:
- 09f50652dc7cd5d9 A5A2A5A50A5A2: Задає стратегію оновлення DaemonSet.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/rollingUpdate:
- d031ad977277f5d4 A24: Параметри послідовного оновлення.
  eccc661ae4459a06 1621405c12d2aa46 A16A6A5: Наявні, лише якщо type = "RollingUpdate".
- 6743494b13d1cd55 7A17: Параметри послідовного оновлення.
  b979669f3ff25ef8 1621405c12d2aa46 A16A6A5: Наявні, лише якщо type = "RollingUpdate".
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/type:
- 7749ef290abb2e82 A20: Тип оновлення DaemonSet.
  776d55e8656fcb1d 61b8c60527cb0722 A4A6A7A1A5: Може бути "RollingUpdate" або "OnDelete".
  93a4d9fd4a610b3b 13c94e3cd4eb94dd A8A6A5: Стандартно — RollingUpdate.
- 2a1afe5ce5ecef28 A36: Замінювати старі демони лише після того, як їхню роботу буде припинено
- 95d84851e00cc6ca A85: Виконувати послідовне оновлення, тобто замінювати старі демони новими вузол за вузлом.
io.k8s.api.apps.v1.Deployment:
- 96c9a4b5b366617f A37A6A6A3: Дає змогу декларативно оновлювати обʼєкти Pod і ReplicaSet.
io.k8s.api.apps.v1.Deployment/status:
- 6a74d960d1dbb743 42A9: Останній зафіксований статус обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentCondition:
- cbfdbce05259bbca A9A53: Стан обʼєкта Deployment у певний момент.
io.k8s.api.apps.v1.DeploymentCondition/lastUpdateTime:
- 412ef21dda53fd6d A33: Час останнього оновлення цієї умови.
- 49d309b3b8522157 4A5A39: Час останнього оновлення цієї умови.
io.k8s.api.apps.v1.DeploymentCondition/type:
- acbd2bd2b7387bbe A24: Тип умови обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentList/items:
- 812443afa9ca247e A15A10: Список обʼєктів Deployment.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration:
- b245c26734a52298 A9A9A82A9: Обʼєднує придатні до повторного використання складники планування зі scheduling.k8s.io для застосування в Deployment.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/disruptionMode:
- 53fb2010eff7366b 10A27A28: Режим розладу, допустимий для подів Deployment.
  878fec5a249562d7 668c72732696db76 A4A7A2: 'Одне зі значень: Single або All.'
  1a8492d5995b50ad 0275c49f37c0e156 A46: Якщо пропущено, діє звичайна поведінка, за якої кожен под зазнає розладу окремо.
  103890aaa169b31b 40a27c3a56f65752 A2A29A5: Режим All потребує політики gang у schedulingPolicy.
  64b3c5d41c2ce41d 7a46885eae486dba 10A33: Поле disruptionMode впливає лише на витіснення, яке виконує планувальник.
  2993d60a2f95fea5 bab0c68561ff61b1 A24A2A9A6: Воно не впливає ні на виселення, ні на обʼєкти PodDisruptionBudget.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/resourceClaims:
- e302a813f5bed7e0 8A17A7A21A8A9: Визначає, які обʼєкти ResourceClaim можуть бути спільними для подів Deployment.
  95efa933684c093c 0a9f4145baa21297 A32A2A34A3A7A19A2A17: Щоб використовувати пристрої, виділені за заявкою PodGroup, под оголошує у власному полі Spec.ResourceClaims заявку, яка точно збігається із заявкою PodGroup.
  61afa796333eced0 7fe6507617ace9c1 A43A7A6A7A4A7: Заявка повинна мати те саме імʼя й посилатися на той самий обʼєкт ResourceClaim або ResourceClaimTemplate.
  15f51e70319fbef9 68995d1b01d32a87 A49A2A4: Можна задати щонайбільше 4 заявки, що відповідає ліміту для створюваного обʼєкта PodGroup.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/schedulingConstraints:
- 9465c00d3972ddae 10A62A14: Необовʼязкові обмеження планування (наприклад, топологічні) для подів Deployment.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/schedulingPolicy:
- 2fd7410f5718ce8f 10A38A9: Політика планування цього Deployment.
  a804b67c020f46b7 0c5ddb251bba3941 A25A17A16: Якщо spec.scheduling.schedulingPolicy пропущено, використовується політика Basic.
  86309fd3b00cf171 142eb6b160db576f A20A6A12: Інакше потрібно задати рівно одне з полів Basic і Gang.
  2ff61fb1483467dc 3b3d071471b93612 A2A6A38: Для Gang можна пропустити minCount — тоді його значення буде визначено з replicas.
io.k8s.api.apps.v1.DeploymentSpec:
- 557f2a5631d17b08 A9A46A9: Специфікація бажаної поведінки обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentSpec/paused:
- 2128282bc6bd974c A33: Вказує, що розгортання призупинено.
- e26b6ee7b5af95bf 40: Вказує, що розгортання призупинено.
io.k8s.api.apps.v1.DeploymentSpec/progressDeadlineSeconds:
- f5438133a84daa44 A80: Максимальний час у секундах, протягом якого розгортання може не просуватися, перш ніж його буде визнано невдалим.
  5b3ac6920a3a3a2b 0c67e710075cee81 A78A7A7A48: Контролер Deployment і далі оброблятиме невдалі розгортання, а в статусі Deployment зʼявиться умова з причиною ProgressDeadlineExceeded.
  0322a9dcd671da9c 6b04359e288f2045 A65: Зауважте, що поки розгортання призупинено, його перебіг не оцінюється.
  82daeacf20741875 4f8fe2e6480b1953 A10: Стандартно — 600 с.
- e1eb096a3254285c 8A7A89: Максимальний час у секундах, протягом якого розгортання може не просуватися, перш ніж його буде визнано невдалим.
  c54285aedcaceb2a 0c67e710075cee81 A78A7A7A48: Контролер Deployment і далі оброблятиме невдалі розгортання, а в статусі Deployment зʼявиться умова з причиною ProgressDeadlineExceeded.
  2161abccfe0b3031 6b04359e288f2045 A65: Зауважте, що поки розгортання призупинено, його перебіг не оцінюється.
  bc6895b22ecf94a5 4f8fe2e6480b1953 A10: Стандартно — 600 с.
io.k8s.api.apps.v1.DeploymentSpec/replicas:
- 33a01d68468c82c2 A18: Бажана кількість подів.
  8b912d7a9230bbaf a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  cfb96cc41714e25b 0b370f0837de1e0a A9: Стандартно — 1.
- af354601deac68d7 32: Бажана кількість подів.
  bdf269bc9b0552f6 a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  1a00afc2d460039f 0b370f0837de1e0a A9: Стандартно — 1.
io.k8s.api.apps.v1.DeploymentSpec/revisionHistoryLimit:
- fce5983178c01390 A13A6A26: Кількість старих обʼєктів ReplicaSet, які потрібно зберігати для відкату.
  1b01ccd7719366ed a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  796adae1d755d4c6 ce3699353252140b A9: Стандартно — 10.
- 2139fbc54285c9e7 8A6A27A6A26: Максимальна кількість старих обʼєктів ReplicaSet, які потрібно зберігати для відкату.
  cbbceda97e25e752 a95a1efc36a5d405 A60: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  0adb9dfb92d2dfe3 ce3699353252140b A9: Стандартно — 10.
io.k8s.api.apps.v1.DeploymentSpec/scheduling:
- 006578d3c63aa8e1 20A12A29A9: Конфігурація планування з урахуванням робочого навантаження для цього Deployment.
  5bba17037783def0 73f7a98697efa690 A103: Якщо задано, визначає політику планування (basic або gang), топологічні обмеження, режим розладу та спільні заявки на ресурси.
  a178312d5ffb1679 03de87b2a68879ca A28A9A2A19A39: Якщо spec.scheduling пропущено, не створюється ні Workload, ні PodGroup, а Deployment використовує звичайне планування кожного пода окремо.
  f7b40e583170efe7 ebd33d722c2cbe2d A20A7A3A20: Це поле потребує ввімкненої функціональної можливості WorkloadWithDeployment.
  2f953dba5528858a 7d3bca961eb498d0 A45A12A4: Після того як це поле задано, воно незмінне, за винятком schedulingPolicy.gang.minCount.
- d5c92b1553fa637a A36A18: Поле scheduling можна задати лише під час створення Deployment.
- d8f886b8201e8fa3 A14A25A7: Політика gang у schedulingPolicy потребує, щоб strategy.type мало значення Recreate.
- 235243c0824ae774 A13A12A35A4: Якщо задано schedulingPolicy.gang.minCount, значення replicas має дорівнювати 0 або бути не меншим за minCount.
- e5f7f36508cf0817 22A15: Поле template.spec.schedulingGroup не можна задавати.
io.k8s.api.apps.v1.DeploymentSpec/selector:
- 652e3fd7cef5894d A19: Селектор міток для подів.
  88c64c4e3dab2973 90d9fe44a3bf9119 A7A6A66: Цей Deployment впливатиме саме на ті наявні обʼєкти ReplicaSet, чиї поди вибирає цей селектор.
  46f6f055c8bd48fc e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
- 002d756d993650c8 31: Селектор міток для подів.
  564dc358232546a1 90d9fe44a3bf9119 A7A6A66: Цей Deployment впливатиме саме на ті наявні обʼєкти ReplicaSet, чиї поди вибирає цей селектор.
  883f25b3aaf1d14b e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
io.k8s.api.apps.v1.DeploymentSpec/strategy:
- 021f4e351a128f63 A57: Стратегія розгортання, за якою наявні поди замінюються новими.
- 5a57fc42c3caa970 30A24: Стратегія, за якою наявні поди Deployment замінюються новими.
io.k8s.api.apps.v1.DeploymentSpec/template:
- 12aa33e792935412 A40: Описує поди, які буде створено.
  7f9b2b382eddfd59 b1cf055c4386493a A32A12A5: Єдине дозволене значення template.spec.restartPolicy — "Always".
io.k8s.api.apps.v1.DeploymentStatus:
- 1011cafd9058a56f A9A41A9: Останній зафіксований статус обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentStatus/availableReplicas:
- cf2dc44e32ebd3c9 A57A4A30: Загальна кількість доступних (готових протягом щонайменше minReadySeconds) подів цього Deployment, крім тих, що завершують роботу.
- 80a7627dd6aa0513 A43A4A30: Загальна кількість доступних (готових протягом щонайменше minReadySeconds) подів цього Deployment.
- 37c79f8a35d0efc8 9A70A4A30: Загальна кількість доступних (готових протягом щонайменше minReadySeconds) подів цього Deployment, крім тих, що завершують роботу.
io.k8s.api.apps.v1.DeploymentStatus/collisionCount:
- a451452050e9c9ec A26A9: Кількість колізій хешів для Deployment.
  7f15f0d99e10eb8e 62c3e3de23b19e8b A2A100A6A2: Контролер Deployment використовує це поле, щоб уникати колізій, коли створює імʼя для найновішого обʼєкта ReplicaSet.
- 29c1b1da919efd95 9A37A9: Кількість колізій хешів для Deployment.
  62d58473ed93b6fa 62c3e3de23b19e8b A2A100A6A2: Контролер Deployment використовує це поле, щоб уникати колізій, коли створює імʼя для найновішого обʼєкта ReplicaSet.
io.k8s.api.apps.v1.DeploymentStatus/conditions:
- a94052f174dc1fcf A65: Останні доступні відомості про поточний стан обʼєкта Deployment.
- 6f30b35edce61260 71: Останні доступні відомості про поточний стан обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentStatus/observedGeneration:
- 79438c5304b354bc A45: Покоління, яке зафіксував контролер Deployment.
- fc1acbf86b275da3 8A57: Покоління, яке зафіксував контролер Deployment.
io.k8s.api.apps.v1.DeploymentStatus/readyReplicas:
- 776dcd1b6026a457 A44A14A4A8: Загальна кількість подів цього Deployment з умовою Ready, крім тих, що завершують роботу.
- c57db478130645aa 5A38A14A4A8: Кількість подів цього Deployment з умовою Ready.
- 22730373989365de 5A57A14A4A8: Загальна кількість подів цього Deployment з умовою Ready, крім тих, що завершують роботу.
io.k8s.api.apps.v1.DeploymentStatus/replicas:
- 33753d141ceb8c51 A81: Загальна кількість подів цього Deployment (їхні мітки відповідають селектору), крім тих, що завершують роботу.
- 1d69c584c239d04f A80: Загальна кількість подів цього Deployment (їхні мітки відповідають селектору), крім тих, що завершили роботу.
- 8951feb47674cf47 95: Загальна кількість подів цього Deployment (їхні мітки відповідають селектору), крім тих, що завершують роботу.
io.k8s.api.apps.v1.DeploymentStatus/terminatingReplicas:
- 716678592ebf4db5 A51: Загальна кількість подів цього Deployment, які завершують роботу.
  d47a5c7dd3a70a5a f80e1b4a709da1b8 A42A31A7A19: У таких подів .metadata.deletionTimestamp не дорівнює null, а .status.phase ще не набуло значення Failed або Succeeded.
- 9b6914757de9fdc4 A34A9A6A2A10A30: Це бета-поле, яке потребує ввімкненої функції DeploymentReplicaSetTerminatingReplicas (стандартно її ввімкнено).
- 0abc4ae801489d3d A17: Це альфа-поле.
  0f0052b94cc4df64 37ec4404965e6312 A5A9A6A2A10A29: Щоб використовувати його, увімкніть DeploymentReplicaSetTerminatingReplicas.
- 46a222a870651884 11A59: Кількість подів цього Deployment, які завершують роботу.
  e0dfea5780da8d2c f80e1b4a709da1b8 A42A31A7A19: У таких подів .metadata.deletionTimestamp не дорівнює null, а .status.phase ще не набуло значення Failed або Succeeded.
io.k8s.api.apps.v1.DeploymentStatus/unavailableReplicas:
- 4adba266a9ac525b A51: Загальна кількість недоступних подів цього Deployment.
  322a6b1902f8ab3d 407255d8f4258338 A84: Саме стільки подів бракує, щоб Deployment був доступним на 100%.
  4691fa13a6c36016 51e3c974cb7c0a25 A83: Це можуть бути поди, які працюють, але ще не доступні, або поди, яких іще не створено.
- f76cdb19971d8eb3 11A64: Загальна кількість недоступних подів цього Deployment.
  683ace8b84a75e3a 407255d8f4258338 A84: Саме стільки подів бракує, щоб Deployment був доступним на 100%.
  e182dfee4ff46d9d 51e3c974cb7c0a25 A83: Це можуть бути поди, які працюють, але ще не доступні, або поди, яких іще не створено.
io.k8s.api.apps.v1.DeploymentStatus/updatedReplicas:
- 281190ca8635a2de A84: Загальна кількість подів цього Deployment, що відповідають бажаній специфікації шаблону; поди, які завершують роботу, не враховуються.
- 9b517ac6811bae54 A83: Загальна кількість подів цього Deployment, що відповідають бажаній специфікації шаблону; поди, які завершили роботу, не враховуються.
- af11cee84f6eb38a 7A94: Загальна кількість подів цього Deployment, що відповідають бажаній специфікації шаблону; поди, які завершують роботу, не враховуються.
io.k8s.api.apps.v1.DeploymentStrategy:
- 1947b4ecd08f23b8 A9A51: Описує, як замінювати наявні поди новими.
io.k8s.api.apps.v1.DeploymentStrategy/rollingUpdate:
- d031ad977277f5d4 A24: Параметри послідовного оновлення.
  e6108e47cc8460b8 cc8d17771744cfed A12A9A7A3A6A5: Наявні, лише якщо DeploymentStrategyType = RollingUpdate.
- 6743494b13d1cd55 7A17: Параметри послідовного оновлення.
  cdfcddb4ba06a4a9 c848cd2b0f671ea4 A16A6A5: Наявні, лише якщо type = RollingUpdate.
io.k8s.api.apps.v1.DeploymentStrategy/type:
- 9bc2e66cb14896d8 A15: Тип розгортання.
  7bfae3b27e43f555 5b2fca04b09766a9 A4A9A6A5: Може бути "Recreate" або "RollingUpdate".
  0a3299455d404630 13c94e3cd4eb94dd A8A6A5: Стандартно — RollingUpdate.
- c89e6137228acb39 A39: Завершити роботу всіх наявних подів, перш ніж створювати нові.
- eb3db64991012eb1 A12A6A55A6A22: Замінити старі обʼєкти ReplicaSet новим через послідовне оновлення, тобто поступово зменшити кількість реплік у старих ReplicaSet і збільшити її в новому.
io.k8s.api.apps.v1.ReplicaSet:
- 0d9f0dead3945fdd A6A66: Гарантує, що в будь-який момент працює вказана кількість реплік пода.
io.k8s.api.apps.v1.ReplicaSet/metadata:
- b3ce0416a99ad8d4 A4A8A6A42A10A6A9: Якщо обʼєкт ReplicaSet не має міток, стандартно він отримує ті самі мітки, що й поди, якими він керує.
io.k8s.api.apps.v1.ReplicaSet/spec:
- ccc7ae1aa06056d7 A51A6A2: Специфікація бажаної поведінки обʼєкта ReplicaSet.
  131f20873c9b067a 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSet/status:
- a18fb7a503adcefa A41A6A2: Останній зафіксований статус обʼєкта ReplicaSet.
  32238a10f3155974 00ff8fa043eac153 A39: Ці дані можуть оновлюватися з певною затримкою.
  4a66d43a6095e3a8 f0fa8bd598cf121e A19: Заповнює система.
  c6fff59f65bc7f0d 4fed3970dcc0d31d A7: Лише для читання.
  3dc2c0835f7c5c96 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSetCondition:
- 7a1d388910b357aa A6A2A53: Стан обʼєкта ReplicaSet у певний момент.
io.k8s.api.apps.v1.ReplicaSetCondition/type:
- 25c89f832702a337 A24: Тип умови обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetList/items:
- d74b18eeae9ec630 A5A6A3: Список обʼєктів ReplicaSet.
  5e6d3322f23747cf df6c206ee7d89d54 A66: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- d74b18eeae9ec630 A5A6A3: Список обʼєктів ReplicaSet.
  7ed2c81bf7b0db37 490dd5e4f94bf7d2 A77: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetSpec/replicas:
- 92336925dfbaa7dc A31: Бажана кількість подів.
  9553da53c9ef5368 55096383b11f2b16 A59: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  53799768a7ac83af 0b370f0837de1e0a A9: Стандартно — 1.
  d2c2e2c97cf9bcdf df6c206ee7d89d54 A66: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- aa51cf8bab7b5fe9 A35: Бажана кількість реплік.
  292af194a4e74207 55096383b11f2b16 A59: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  506396ffff13dbe2 0b370f0837de1e0a A9: Стандартно — 1.
  4a403d5df34c9f3f e5be26d324b4226b A105: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller/#what-is-a-replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetSpec/selector:
- 2d23e26b2579743e A58: Селектор міток для подів, яких має бути стільки, скільки задано реплік.
  1142910b09dd021d 4da01fc7be17a742 A67: Щоб цей ReplicaSet керував подом, ключі та значення міток пода мають відповідати вказаним тут.
  09840548f68f4151 e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
  44db9b1aa4cfc616 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.ReplicaSetSpec/template:
- aa99eb8b66195488 A87: Опис пода, який буде створено в разі нестачі реплік.
  e9965a3043019edb a4f8807951a6ccee A77: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#pod-template'
- aa99eb8b66195488 A87: Опис пода, який буде створено в разі нестачі реплік.
  12cc8088bd548e5e 40c763349b52f946 A88: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.ReplicaSetStatus:
- c9c51f4aa7ac298b A6A2A34A6A2: Поточний статус обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/availableReplicas:
- 9378891892ef57b0 A55A4A23: Кількість доступних (готових протягом щонайменше minReadySeconds) подів цього ReplicaSet, крім тих, що завершують роботу.
- bd35a0d2e55d63ba A45A4A23: Кількість доступних (готових протягом щонайменше minReadySeconds) реплік цього ReplicaSet.
- ccf575ec19f8f133 9A65A4A13A6A2: Кількість доступних (готових протягом щонайменше minReadySeconds) подів цього ReplicaSet, крім тих, що завершують роботу.
io.k8s.api.apps.v1.ReplicaSetStatus/conditions:
- 775ca8ab40e6e25b A65: Останні доступні відомості про поточний стан обʼєкта ReplicaSet.
- 9905cb1102b85b60 48A6A15: Останні доступні відомості про поточний стан обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/fullyLabeledReplicas:
- bc49c61b5258d43c A90: Кількість подів, мітки яких відповідають міткам шаблону пода цього ReplicaSet; поди, що завершують роботу, не враховуються.
- b28e257183652329 A76: Кількість подів, мітки яких відповідають міткам шаблону пода цього ReplicaSet.
- 82b158f29a1f32df 5A6A90A6A2: Кількість подів, мітки яких відповідають міткам шаблону пода цього ReplicaSet; поди, що завершують роботу, не враховуються.
io.k8s.api.apps.v1.ReplicaSetStatus/observedGeneration:
- 6d81ad0f4013780e A7A55A6A2: Останнє зафіксоване покоління обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/readyReplicas:
- f8cccfbf606461d8 A42A6A7A4A8: Кількість подів цього ReplicaSet з умовою Ready, крім тих, що завершують роботу.
- c94406b317e96378 5A38A6A7A4A8: Кількість подів цього ReplicaSet з умовою Ready.
- aecf9a3da726bd89 5A52A6A7A4A8: Кількість подів цього ReplicaSet з умовою Ready, крім тих, що завершують роботу.
io.k8s.api.apps.v1.ReplicaSetStatus/replicas:
- 10ebc6683fee87fa A58: Остання зафіксована кількість подів, крім тих, що завершують роботу.
  143a043e4eddce88 df6c206ee7d89d54 A66: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- 8de7e31a18e9352f A48: Остання зафіксована кількість реплік.
  398e113767a8a203 e5be26d324b4226b A105: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller/#what-is-a-replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetStatus/terminatingReplicas:
- f04896cb35d5d807 A42: Кількість подів цього ReplicaSet, які завершують роботу.
  a1a5931b9f7cf6ce f80e1b4a709da1b8 A42A31A7A19: У таких подів .metadata.deletionTimestamp не дорівнює null, а .status.phase ще не набуло значення Failed або Succeeded.
- a84b424fe7f9635e 11A42A6A2: Кількість подів цього ReplicaSet, які завершують роботу.
  d6826a242ad93a78 f80e1b4a709da1b8 A42A31A7A19: У таких подів .metadata.deletionTimestamp не дорівнює null, а .status.phase ще не набуло значення Failed або Succeeded.
io.k8s.api.apps.v1.RollingUpdateDaemonSet:
- df995ed9ba316533 A54: Визначає бажану поведінку під час послідовного оновлення DaemonSet.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxSurge:
- e409bbd3c1c83ea6 A45A5A25A5A25: Максимальна кількість вузлів, на яких під час оновлення поряд із наявним доступним подом DaemonSet може існувати оновлений под.
  408c21db453c6e32 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  f7039d25f3e288af 5010594d50dd1e91 A13A2A12: Це значення не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  7161412922e22955 b62b6e69d40beb37 A63: Відсоток перераховується в абсолютне число з округленням угору, щонайменше до 1.
  526219a106e4b293 e3688a2922734711 A13: Стандартно — 0.
  5ea1d46df1d83854 1143e696e14bcb0d A96A5A66: 'Приклад: якщо задано 30%, то щонайбільше на 30% усіх вузлів, де має працювати под демона (їхню кількість вказано в status.desiredNumberScheduled), новий под можна створити ще до того, як старий буде позначено як видалений.'
  460c4614b82cc924 49d8868d7ab5d983 A41: Оновлення починається із запуску нових подів на 30% вузлів.
  21274fc235fe69c0 f8bac6c0d41655a1 A26A17A4A12A5A30: Щойно оновлений под стає доступним (Ready протягом щонайменше minReadySeconds), старий под DaemonSet на цьому вузлі позначається як видалений.
  17bdce7f3e13fbad 873494f359a70400 A40A113: Якщо старий под стає недоступним із будь-якої причини (Ready змінюється на false, под виселено або вилучено під час очищення вузла), на цьому вузлі негайно створюється оновлений под без урахування лімітів на додаткові поди.
  1eab2e78c6800a66 bf7d748620c54d8b A212: Якщо додаткові поди дозволено, а перевірка готовності не вдається, DaemonSet може споживати на окремому вузлі вдвічі більше ресурсів, тож слід враховувати, що ресурсомісткі DaemonSet можуть спричиняти виселення під час розладу.
- e409bbd3c1c83ea6 A45A5A25A5A25: Максимальна кількість вузлів, на яких під час оновлення поряд із наявним доступним подом DaemonSet може існувати оновлений под.
  408c21db453c6e32 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  f7039d25f3e288af 5010594d50dd1e91 A13A2A12: Це значення не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  7161412922e22955 b62b6e69d40beb37 A63: Відсоток перераховується в абсолютне число з округленням угору, щонайменше до 1.
  526219a106e4b293 e3688a2922734711 A13: Стандартно — 0.
  5ea1d46df1d83854 1143e696e14bcb0d A96A5A66: 'Приклад: якщо задано 30%, то щонайбільше на 30% усіх вузлів, де має працювати под демона (їхню кількість вказано в status.desiredNumberScheduled), новий под можна створити ще до того, як старий буде позначено як видалений.'
  460c4614b82cc924 49d8868d7ab5d983 A41: Оновлення починається із запуску нових подів на 30% вузлів.
  21274fc235fe69c0 f8bac6c0d41655a1 A26A17A4A12A5A30: Щойно оновлений под стає доступним (Ready протягом щонайменше minReadySeconds), старий под DaemonSet на цьому вузлі позначається як видалений.
  22d182b18d64b8e3 8feb2b6ecd3f91e0 A40A114: Якщо старий под стає недоступним із будь-якої причини (Ready змінюється на false, под виселено або вилучено під час очищення вузла), на цьому вузлі негайно створюється оновлений под без урахування лімітів на додаткові поди.
  59872d53a8cfa35b bf7d748620c54d8b A212: Якщо додаткові поди дозволено, а перевірка готовності не вдається, DaemonSet може споживати на окремому вузлі вдвічі більше ресурсів, тож слід враховувати, що ресурсомісткі DaemonSet можуть спричиняти виселення під час розладу.
- 8a73beda07f09acc 3A52A5A25A5A19: Максимальна кількість вузлів, на яких під час оновлення поряд із наявним доступним подом DaemonSet може існувати оновлений под.
  6c4f8038c2bbe0c2 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  4a071eb35b79dc5a 5010594d50dd1e91 A13A2A12: Це значення не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  15512897b9cbbe24 b62b6e69d40beb37 A63: Відсоток перераховується в абсолютне число з округленням угору, щонайменше до 1.
  c190413810ce2f80 e3688a2922734711 A13: Стандартно — 0.
  b97174ebe69c4e06 1143e696e14bcb0d A96A5A66: 'Приклад: якщо задано 30%, то щонайбільше на 30% усіх вузлів, де має працювати под демона (їхню кількість вказано в status.desiredNumberScheduled), новий под можна створити ще до того, як старий буде позначено як видалений.'
  af8a3a13859b1c82 49d8868d7ab5d983 A41: Оновлення починається із запуску нових подів на 30% вузлів.
  714d2e91c259ad16 f8bac6c0d41655a1 A26A17A4A12A5A30: Щойно оновлений под стає доступним (Ready протягом щонайменше minReadySeconds), старий под DaemonSet на цьому вузлі позначається як видалений.
  bf441a916583fc04 873494f359a70400 A40A113: Якщо старий под стає недоступним із будь-якої причини (Ready змінюється на false, под виселено або вилучено під час очищення вузла), на цьому вузлі негайно створюється оновлений под без урахування лімітів на додаткові поди.
  17634fb40450371a bf7d748620c54d8b A212: Якщо додаткові поди дозволено, а перевірка готовності не вдається, DaemonSet може споживати на окремому вузлі вдвічі більше ресурсів, тож слід враховувати, що ресурсомісткі DaemonSet можуть спричиняти виселення під час розладу.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxUnavailable:
- 6a5dc3ae05013a4a A17A5A41A55A5A29A51A13A2A6A13A96A5A56A37A5A24A5A18A48A5A47A5A43: 'Максимальна кількість подів DaemonSet, які можуть бути недоступними під час оновлення. Значення може бути абсолютним числом (наприклад, 5) або відсотком від загальної кількості подів DaemonSet на початку оновлення (наприклад, 10%). Відсоток перераховується в абсолютне число з округленням угору. Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0. Стандартно — 1. Приклад: якщо задано 30%, одночасно зупинити поди для оновлення можна щонайбільше на 30% усіх вузлів, на яких має працювати под демона (їхню кількість вказано в status.desiredNumberScheduled). Оновлення починається із зупинки щонайбільше 30% цих подів DaemonSet, після чого на їхньому місці запускаються нові поди DaemonSet. Щойно нові поди стають доступними, оновлення переходить до інших подів DaemonSet, тож протягом усього оновлення гарантовано доступні щонайменше 70% початкової кількості подів DaemonSet.'
- b562d01d71f510b3 3A30A5A41A55A5A29A51A13A2A6A13A96A5A56A37A5A24A5A18A48A5A47A5A43: 'Максимальна кількість подів DaemonSet, які можуть бути недоступними під час оновлення. Значення може бути абсолютним числом (наприклад, 5) або відсотком від загальної кількості подів DaemonSet на початку оновлення (наприклад, 10%). Відсоток перераховується в абсолютне число з округленням угору. Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0. Стандартно — 1. Приклад: якщо задано 30%, одночасно зупинити поди для оновлення можна щонайбільше на 30% усіх вузлів, на яких має працювати под демона (їхню кількість вказано в status.desiredNumberScheduled). Оновлення починається із зупинки щонайбільше 30% цих подів DaemonSet, після чого на їхньому місці запускаються нові поди DaemonSet. Щойно нові поди стають доступними, оновлення переходить до інших подів DaemonSet, тож протягом усього оновлення гарантовано доступні щонайменше 70% початкової кількості подів DaemonSet.'
io.k8s.api.apps.v1.RollingUpdateDeployment:
- 52e82dcc326bde97 A45: Визначає бажану поведінку під час послідовного оновлення.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxSurge:
- f5b9b9d130ab8051 A66: Максимальна кількість подів, які можна запланувати понад бажану кількість.
  cab81131b380974c fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  fea93b838318f489 5010594d50dd1e91 A13A2A12: Це значення не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  6c7a1ad384440203 ec038d6ed017213d A51: Відсоток перераховується в абсолютне число з округленням угору.
  16ecd0a7c392269a b00b5a67347c04f2 A9: Стандартно — 25%.
  74774844df72f5e1 bcde3f717a9de7b3 A27A6A113: 'Приклад: якщо задано 30%, кількість реплік у новому ReplicaSet можна збільшити відразу на початку послідовного оновлення так, щоб старих і нових подів разом було не більше ніж 130% від бажаної кількості.'
  3d2178fff1644cb0 64cb046d596e707e A27A6A103: Щойно роботу старих подів буде завершено, кількість реплік у новому ReplicaSet можна збільшувати далі, але так, щоб у будь-який момент оновлення працювало щонайбільше 130% від бажаної кількості подів.
- bb03f6b050ff5aae 3A73: Максимальна кількість подів, які можна запланувати понад бажану кількість.
  bc4b9d42fe9370e0 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  ea70085ecd2a76ae 5010594d50dd1e91 A13A2A12: Це значення не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  99fffe6458c0adfe ec038d6ed017213d A51: Відсоток перераховується в абсолютне число з округленням угору.
  2c090acfda42b865 b00b5a67347c04f2 A9: Стандартно — 25%.
  6f0b556dc0b87cee bcde3f717a9de7b3 A27A6A113: 'Приклад: якщо задано 30%, кількість реплік у новому ReplicaSet можна збільшити відразу на початку послідовного оновлення так, щоб старих і нових подів разом було не більше ніж 130% від бажаної кількості.'
  76909a79c827edaa 64cb046d596e707e A27A6A103: Щойно роботу старих подів буде завершено, кількість реплік у новому ReplicaSet можна збільшувати далі, але так, щоб у будь-який момент оновлення працювало щонайбільше 130% від бажаної кількості подів.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxUnavailable:
- fb6cabd259dbff45 A56: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  bf18d77817dd6cb5 a761b6e6a6fe6da3 A53: Відсоток перераховується в абсолютне число з округленням униз.
  89bf4ea986901293 86e435c50852d00a A13A2A6: Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0.
  9641802206283489 b00b5a67347c04f2 A9: Стандартно — 25%.
  025e59619dc25a03 e844779dbdeb7620 A27A6A69: 'Приклад: якщо задано 30%, відразу на початку послідовного оновлення кількість подів у старому ReplicaSet можна зменшити до 70% від бажаної.'
  6f20b6d84334a85a 0cfe4315f68ae67e A21A6A49A6A90: Щойно нові поди стануть готовими, можна далі зменшувати кількість реплік у старому ReplicaSet, а потім збільшувати її в новому, але так, щоб протягом усього оновлення було доступно щонайменше 70% від бажаної кількості подів.
- 0fbe90e6b0c742ea 3A69: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  48a2ccb375cfa4f3 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  23c5c07490e21cc7 a761b6e6a6fe6da3 A53: Відсоток перераховується в абсолютне число з округленням униз.
  e2549f9ddeb9f96f 86e435c50852d00a A13A2A6: Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0.
  c2598ef97596b2ac b00b5a67347c04f2 A9: Стандартно — 25%.
  113d63d4879dd469 e844779dbdeb7620 A27A6A69: 'Приклад: якщо задано 30%, відразу на початку послідовного оновлення кількість подів у старому ReplicaSet можна зменшити до 70% від бажаної.'
  6e00e213bfdaebdf 0cfe4315f68ae67e A21A6A49A6A90: Щойно нові поди стануть готовими, можна далі зменшувати кількість реплік у старому ReplicaSet, а потім збільшувати її в новому, але так, щоб протягом усього оновлення було доступно щонайменше 70% від бажаної кількості подів.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy:
- b2b0cab503beaddd A6A5A7A2A38A6A5A7A2A7A3: Містить параметр для RollingUpdateStatefulSetStrategyType.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/maxUnavailable:
- fb6cabd259dbff45 A56: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  7c43714a0b0787bb ec038d6ed017213d A51: Відсоток перераховується в абсолютне число з округленням угору.
  6997a1d75dbac96b 08261490494b9ab9 A11: Це значення не може дорівнювати 0.
  0b11604c74af8b81 0b370f0837de1e0a A9: Стандартно — 1.
  9517812f610d7771 910b64bfaba45003 A40: Це бета-поле, стандартно ввімкнене.
  026746107e266aeb 6e18e8ff3ac6ecb2 A35A7: Поле застосовується до всіх подів у діапазоні від 0 до Replicas-1.
  0c6a981373c7241f 2a909c8201c1aaed A46A29A2A10: Тобто кожен недоступний под у діапазоні від 0 до Replicas-1 враховується в MaxUnavailable.
  6643e92188e0918f 4ee81e17db41b8c2 A35A6A7A9A5: Це налаштування може не діяти, коли podManagementPolicy дорівнює OrderedReady.
  0474d16781c6ab07 398158d7b021cf01 A54: Ця політика гарантує, що поди створюються та стають готовими по одному.
- fb6cabd259dbff45 A56: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  7c43714a0b0787bb ec038d6ed017213d A51: Відсоток перераховується в абсолютне число з округленням угору.
  6997a1d75dbac96b 08261490494b9ab9 A11: Це значення не може дорівнювати 0.
  0b11604c74af8b81 0b370f0837de1e0a A9: Стандартно — 1.
  639d776d5f13285e 93431a8230b70f1f A58A2A10A7A9: Це альфа-поле, яке враховують лише сервери з увімкненою функцією MaxUnavailableStatefulSet.
  d45cd2c8986ec41a 6e18e8ff3ac6ecb2 A35A7: Поле застосовується до всіх подів у діапазоні від 0 до Replicas-1.
  6f347c4c6c6f998b 2a909c8201c1aaed A46A29A2A10: Тобто кожен недоступний под у діапазоні від 0 до Replicas-1 враховується в MaxUnavailable.
- 0fbe90e6b0c742ea 3A69: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  a8fdc8a9af3e336c 906cbe32851acd84 A64: Значення може бути абсолютним числом (наприклад, 5) або відсотком від кількості подів у діапазоні оновлення (наприклад, 10%).
  13aaa23d250c148a a761b6e6a6fe6da3 A53: Відсоток перераховується в абсолютне число з округленням униз.
  2c2b391f269870d6 08261490494b9ab9 A11: Це значення не може дорівнювати 0.
  7b74be390ac8af1f 0b370f0837de1e0a A9: Стандартно — 1.
  70ea77bf79051f9f 910b64bfaba45003 A40: Це бета-поле, стандартно ввімкнене.
  fc3be24bd6951668 06cc0cef6a6be3d8 A68A12A7: Поле застосовується лише до подів у діапазоні оновлення (з порядковими номерами від Partition включно до Replicas-1).
  b22a3977ed4deb13 1e5a8abe075dbcdd A19A28A2A10: Недоступні поди з номерами, меншими за Partition, не враховуються в MaxUnavailable.
  94eb5c0a39dd2d96 23493df019c1672c A3A2A73A7A26: Якщо MaxUnavailable задано у відсотках, значення обчислюється від кількості подів у цьому діапазоні оновлення (Replicas - Partition), а не від усіх реплік.
  4e3d13833f45af84 4ee81e17db41b8c2 A35A6A7A9A5: Це налаштування може не діяти, коли podManagementPolicy дорівнює OrderedReady.
  7980e9d469ff52f0 398158d7b021cf01 A54: Ця політика гарантує, що поди створюються та стають готовими по одному.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/partition:
- b01929e19e9eb221 A37A7A31: Порядковий номер, що слугує межею поділу StatefulSet під час оновлень.
  6601ee880cac5d60 4d950b144d27f2f2 A37A9A18: Послідовне оновлення охоплює всі поди з порядковими номерами від Replicas-1 до Partition.
  d466a1a295e2b20f 8b2938a9e7c0e37e A17A25: Усі поди з порядковими номерами від Partition-1 до 0 залишаються без змін.
  2d2e1b09f60214aa 409e10ffa8267c19 A49: Це корисно для канаркового розгортання.
  569229589f1920b7 1ac9a90043203f44 A16: Стандартно — 0.
io.k8s.api.apps.v1.StatefulSet:
- 6217db126833c5b6 A7A46: Набір подів зі сталою ідентичністю.
  27bf9a2d835fbec5 866cab96bce8bf07 A21: 'Ідентичність визначається так:'
- 825e3af44c677e69 A6A12AAA11: 'Мережа: одне стабільне імʼя в DNS і стабільне імʼя хоста.'
- f0fca53f2cbce1c9 A6A5A5A16: 'Сховище: стільки заявок на том (VolumeClaims), скільки запитано.'
- 1b06396ac9154760 A2A7A74: StatefulSet гарантує, що певній мережевій ідентичності завжди відповідатиме та сама ідентичність сховища.
io.k8s.api.apps.v1.StatefulSet/spec:
- 8578a3e4394e4dfd A45: Бажана ідентичність подів у цьому наборі.
io.k8s.api.apps.v1.StatefulSet/status:
- 999aaee91261468e A25A9A7A2: Поточний статус подів у цьому StatefulSet.
  60d64b669e9bc43d 00ff8fa043eac153 A39: Ці дані можуть оновлюватися з певною затримкою.
io.k8s.api.apps.v1.StatefulSetCondition:
- 0b37afed9066f4ab A7A2A54: Стан обʼєкта StatefulSet у певний момент.
io.k8s.api.apps.v1.StatefulSetCondition/type:
- e151d7f0848f0e48 A25: Тип умови обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetList/items:
- e00991091b774e51 A27: Список обʼєктів StatefulSet.
io.k8s.api.apps.v1.StatefulSetOrdinals:
- 3c27012523f8b24b A7A2A62A7A2: Політика призначення порядкових номерів реплікам у цьому StatefulSet.
io.k8s.api.apps.v1.StatefulSetOrdinals/start:
- 03d9426b765ab8b7 49: Число, що задає індекс першої репліки.
  b22b2b704b8faaae 2463d2f311831598 A132A7A11: Дає змогу нумерувати репліки з іншого індексу (наприклад, з 1) замість стандартного 0 або організувати поступове переміщення реплік з одного StatefulSet до іншого.
  a8a7ec84e01a06c6 5541962f607934de A34: 'Якщо задано, індекси реплік будуть у діапазоні:'
- 795ab6c84a01d4c7 A16: Якщо не задано, стандартно — 0.
  68b0236d614eb479 97f72e9ad31a50ca A29: 'Індекси реплік будуть у діапазоні:'
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy:
- 29bf7d09d4b91d94 A7A2A9A5A4A8A30AAA15A7A2A5A4A8: Політика для PVC, створених із VolumeClaimTemplates обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenDeleted:
- daca4fcdbde15b61 A3A28AAA12A7A2A5A4A15A7A11: Визначає, що в разі видалення StatefulSet відбувається з PVC, створеними з його VolumeClaimTemplates.
  30b179eca7e4ca1c f927bc79beec8556 A17A11AAA18A7A10: За стандартної політики `Retain` видалення StatefulSet не впливає на PVC.
  9a0e9c33fb18ee83 633313f3afeef6e7 A2A22AAA12: За політики `Delete` ці PVC видаляються.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenScaled:
- 15d03aa723d072c2 A3A27AAA12A7A2A5A4A15A7A14: Визначає, що в разі зменшення кількості реплік StatefulSet відбувається з PVC, створеними з його VolumeClaimTemplates.
  092492fd46a09e95 e65d5c0a83362d38 A17A11AAA28: За стандартної політики `Retain` зменшення кількості реплік не впливає на PVC.
  990c01ac74add36e 5131428e061e5cbd A2A30AAA48: За політики `Delete` видаляються PVC всіх зайвих подів (понад задану кількість реплік).
io.k8s.api.apps.v1.StatefulSetSpec:
- 01d6c1efaf277d46 AA7A2A24A7A2: Специфікація обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetSpec/minReadySeconds:
- a680f7ab6b080d4f A118: Мінімальний час у секундах, протягом якого новостворений под має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  b125a20bf7747331 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим)
- 676e039e8f18247a 3A4A130: Мінімальний час у секундах, протягом якого новостворений под має залишатися готовим без аварійних зупинок контейнерів, щоб вважатися доступним.
  96b6af0df7955928 037b61c6f3e74bc4 A54: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим)
io.k8s.api.apps.v1.StatefulSetSpec/ordinals:
- f873dc1fdd50c0d4 47A7A2: Керує нумерацією реплік у StatefulSet.
  413adb43385ab396 b2be4e294395e61c A114: Стандартно перша репліка отримує індекс "0", а для кожної наступної запитаної репліки індекс збільшується на одиницю.
io.k8s.api.apps.v1.StatefulSetSpec/persistentVolumeClaimRetentionPolicy:
- 20d2d16d3f62e783 10A5A4A8A67A4A8: Описує життєвий цикл заявок на постійні томи, створених із volumeClaimTemplates.
  efd5dd3ae2221929 f28e1084df879d0e A82: Стандартно всі такі заявки створюються за потреби й зберігаються, доки їх не видалять вручну.
  390dcd5693a17ee4 dbeaa36b50db314d A135: Ця політика дає змогу змінити життєвий цикл, наприклад видаляти заявки разом зі StatefulSet або разом із подом у разі зменшення кількості реплік.
io.k8s.api.apps.v1.StatefulSetSpec/podManagementPolicy:
- af40ba20bfea9c1f 3A9A91: Визначає, як створюються поди під час початкового збільшення кількості реплік, заміни подів на вузлах або зменшення кількості реплік.
  3c219e4f19d5263c 6d35444f4c8d6e2f A17A6A112: 'Стандартна політика — `OrderedReady`: поди створюються в порядку зростання індексів (pod-0, потім pod-1 тощо), а контролер переходить до наступного пода, лише коли попередній готовий.'
  b6a81d4e55199d95 bac15e7f55258a10 A49: Під час зменшення кількості реплік поди вилучаються у зворотному порядку.
  9fe9716de5f86f7b b2b23880543485e7 A21A109: 'Інша політика — `Parallel`: поди створюються паралельно й без очікування, доки не буде досягнуто бажаної кількості, а під час зменшення кількості реплік усі зайві поди видаляються одночасно.'
- fcb6d85f760d5960 137: створює поди під час збільшення кількості реплік строго в порядку зростання індексів, а під час зменшення вилучає їх строго в порядку спадання; до наступного пода переходить лише тоді, коли попередній готовий або завершив роботу.
  e73039deeb3b6d4a b2ceec4f61f710fc A33: Одночасно змінюється щонайбільше один под.
- 14fbf6db5f9ae1f1 117: створює й видаляє поди, щойно змінюється кількість реплік StatefulSet, і не чекає, доки поди стануть готовими або повністю завершать роботу.
io.k8s.api.apps.v1.StatefulSetSpec/replicas:
- f7712cd170bec1a2 46A7: Бажана кількість реплік заданого шаблону.
  f412ad0c8543ea22 8915459085f405ba A59A55: Це репліки в тому розумінні, що вони є екземплярами одного шаблону, проте кожна з них має власну сталу ідентичність.
  2b359231ca7a6f0e a95636e8707b5ece A22: Якщо не вказано, стандартно — 1.
io.k8s.api.apps.v1.StatefulSetSpec/revisionHistoryLimit:
- f45511ca1c26e7ef 8A6A58A7A18: Максимальна кількість ревізій, які зберігатимуться в історії StatefulSet.
  585d6086c10fb2a2 ae7ea1b05e064b9b A72A7A2A10: Історія складається з усіх ревізій, крім тієї, що відповідає поточній застосованій версії StatefulSetSpec.
  d6dd8afba68305e7 763a26a99bbd71b1 A16: Стандартно — 10.
io.k8s.api.apps.v1.StatefulSetSpec/selector:
- 2d23e26b2579743e 59: Селектор міток для подів, яких має бути стільки, скільки задано реплік.
  63d91f16a4d5ceb4 e8e7e8da5f8598e7 A31: Селектор має відповідати міткам шаблону пода.
  1edcbe1559a489c9 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.StatefulSetSpec/serviceName:
- bd15ed52c0e7faa5 7A39A7A2: Імʼя сервісу, який керує цим StatefulSet.
  a2353654a9f58daa 2064fe421a0775bd A28A7A47: Цей сервіс повинен існувати ще до створення StatefulSet; він відповідає за мережеву ідентичність набору.
  4b1f9f272f48461f 8797877bb969c509 A6AAA53A61A7A12: Поди отримують імена DNS (імена хостів) за зразком pod-specific-string.serviceName.default.svc.cluster.local, де частиною "pod-specific-string" керує контролер StatefulSet.
io.k8s.api.apps.v1.StatefulSetSpec/template:
- aa99eb8b66195488 88: Опис пода, який буде створено в разі нестачі реплік.
  6ba57a55b9b2c45a 43f7e16b6212321c A21A7A17A45A7A2: Кожен под, який створює StatefulSet, відповідатиме цьому шаблону, але матиме ідентичність, унікальну в межах StatefulSet.
  a44d74ab098d604c 2818b4a6575d82e1 A53: Кожен под отримає імʼя у форматі <statefulsetname>-<podindex>.
  4c128c6c059dfd53 afb4847d0a9619c7 A16A7A40: Наприклад, у StatefulSet "web" под з індексом "3" матиме імʼя "web-3".
  404fa762f28750d8 b1cf055c4386493a A32A12A5: Єдине дозволене значення template.spec.restartPolicy — "Always".
io.k8s.api.apps.v1.StatefulSetSpec/updateStrategy:
- 19446bf3ece9ef13 6A19A7A2A5A33A8A7A23A7: Стратегія StatefulSetUpdateStrategy, за якою оновлюватимуться поди StatefulSet після появи нової ревізії шаблону.
io.k8s.api.apps.v1.StatefulSetSpec/volumeClaimTemplates:
- cf2e84e484633c73 6A4A52: Список заявок, на які дозволено посилатися подам.
  c61533f9078d5ad1 24b00c2b4f65e5d4 A2A7A96: Контролер StatefulSet зіставляє мережеві ідентичності із заявками так, щоб зберігалася ідентичність пода.
  4f772243ad00dd01 38a76a836285f6d0 A57A31: Кожній заявці з цього списку має відповідати (за імʼям) принаймні один volumeMount в одному з контейнерів шаблону.
  1f6ad194181c482d 67f5baaa4cec9af7 A72: Заявка з цього списку має перевагу над будь-якими однойменними томами в шаблоні.
io.k8s.api.apps.v1.StatefulSetStatus/availableReplicas:
- 3c5ec85604981efb A43A4A31: Загальна кількість доступних (готових протягом щонайменше minReadySeconds) подів цього StatefulSet.
- 0e5184247d2e97e8 9A65A4A20A7A2: Кількість доступних (готових протягом щонайменше minReadySeconds) подів цього StatefulSet, крім тих, що завершують роботу.
io.k8s.api.apps.v1.StatefulSetStatus/collisionCount:
- bca9b0a5a1e73422 9A36A7A2: Кількість колізій хешів для StatefulSet.
  7e694f0a6ac654f6 a96346792d8f09bd A2A7A93A9A7: Контролер StatefulSet використовує це поле, щоб уникати колізій, коли створює імʼя для найновішого обʼєкта ControllerRevision.
io.k8s.api.apps.v1.StatefulSetStatus/conditions:
- c6048d1c0e7ee5e7 A66: Останні доступні відомості про поточний стан обʼєкта StatefulSet.
- 6db18fc89bf11448 48A7A15: Останні доступні відомості про поточний стан обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/currentReplicas:
- 4c9e33ea98ca8f2d 7A20A15A7A19A7A27A7: Кількість подів, які контролер StatefulSet створив із версії StatefulSet, вказаної в currentRevision.
io.k8s.api.apps.v1.StatefulSetStatus/currentRevision:
- 904dbed4b3ec3bfd 7A41A7A16A23A7: Якщо поле не порожнє, вказує версію StatefulSet, з якої створено поди з діапазону [0,currentReplicas).
io.k8s.api.apps.v1.StatefulSetStatus/observedGeneration:
- 90a052d2c52b86ba 8A49A7A2: Останнє покоління, зафіксоване для цього StatefulSet.
  5526e5d40f744d87 c10a0e92027c10b4 A17A7A42AAAA5: Воно відповідає поколінню StatefulSet, яке сервер API оновлює в разі зміни обʼєкта.
io.k8s.api.apps.v1.StatefulSetStatus/readyReplicas:
- d5d7ba8e1ab02cea 5A38A7A7A4A8: Кількість подів з умовою Ready, створених для цього StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/replicas:
- 31ad5a0a0287d830 21A15A7A12: Кількість подів, які створив контролер StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/updateRevision:
- a4fe3b832e913302 6A41A7A16A31A15: Якщо поле не порожнє, вказує версію StatefulSet, з якої створено поди з діапазону [replicas-updatedReplicas,replicas)
- df52e2765e968a62 6A31A7A16A31A15: Версія StatefulSet, з якої створено поди з діапазону [replicas-updatedReplicas,replicas)
io.k8s.api.apps.v1.StatefulSetStatus/updatedReplicas:
- b26142c5de2594b1 7A20A15A7A19A7A26A7: Кількість подів, які контролер StatefulSet створив із версії StatefulSet, вказаної в updateRevision.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy:
- 3c9ce430d88ac150 A7A2A5A34A7A35: Стратегія, за якою контролер StatefulSet виконуватиме оновлення.
  b3f973de64268d59 fe73f04edea24831 A82: Містить усі додаткові параметри, потрібні для оновлення за вказаною стратегією.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/rollingUpdate:
- a908dd96712366db A6A38A5A6A5A7A2A7A3: Параметри, які використовуються, якщо Type дорівнює RollingUpdateStatefulSetStrategyType.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/type:
- baae3e50d1c493d5 A24A7A2A5A7: Тип StatefulSetUpdateStrategy.
  c50e320bc827aba6 13c94e3cd4eb94dd A8A6A5: Стандартно — RollingUpdate.
- 03125686f346c503 25: вмикає поведінку, збережену задля сумісності.
  31c15f8e314ead0c 1acdbe067b248740 A50: Відстеження версій і впорядковані послідовні перезапуски вимкнено.
  59b3d502ff3bd341 0e19ed416dcc4263 A22A7A2A29: Поди створюються заново зі StatefulSetSpec, коли їх видаляють вручну.
  2317bd3dd6aded23 219622cd539e0a35 A79A7A10A7: Під час масштабування за цієї стратегії використовується версія специфікації, вказана в currentRevision обʼєкта StatefulSet.
- 62db75d23512a662 37A8A7A18A7A21: вказує, що оновлення буде застосовано до всіх подів у StatefulSet із дотриманням встановленого для нього порядку.
  b6ce5623e161220e 982c49d4cf750b43 A48A57A7A9A7: Під час масштабування за цієї стратегії нові поди буде створено з версії специфікації, вказаної в updateRevision обʼєкта StatefulSet.
- d00396764a86abd8 30: вимикає впорядковані послідовні перезапуски.
  0752ca9e7a932cc1 212d159188d68cc7 A78A7A10A17A7: 'Версії відстежуються без гарантій: контролер намагатиметься зрештою привести currentRevision обʼєкта StatefulSet у відповідність до updateRevision.'
  b77361fd4c50cf1d 0e19ed416dcc4263 A22A7A2A29: Поди створюються заново зі StatefulSetSpec, коли їх видаляють вручну.
  c9e1279fd2aa1fa3 982c49d4cf750b43 A48A57A7A9A7: Під час масштабування за цієї стратегії нові поди буде створено з версії специфікації, вказаної в updateRevision обʼєкта StatefulSet.
- c01a0b950fc75b00 93: вказує, що всі наявні поди буде видалено й вони повністю завершать роботу, перш ніж буде створено хоча б один под нової ревізії.
  2931ecc2ac54d21d 7e3c44a1e1bb84b6 A31A24: Це гарантує, що поди старої та нової ревізій ніколи не працюють одночасно.
  01a97a9bcb1db8e0 5d139542289a48f4 A33A7A2A7A18: Це бета-тип, який потребує ввімкненої функціональної можливості StatefulSetRecreateStrategy.
  9dcfa72987c142c9 5a7638560396fc4f A13A112: Переходити на стратегію Recreate дозволено, коли цю функціональну можливість увімкнено; переходити з неї на іншу стратегію оновлення також дозволено.
  d7b1b5b0aa98de7f 2b62bc031f763b39 7A3A7A2A7A7: +featureGate=StatefulSetRecreateStrategy
- c01a0b950fc75b00 93: вказує, що всі наявні поди буде видалено й вони повністю завершать роботу, перш ніж буде створено хоча б один под нової ревізії.
  2931ecc2ac54d21d 7e3c44a1e1bb84b6 A31A24: Це гарантує, що поди старої та нової ревізій ніколи не працюють одночасно.
  ec9190c7b96d64a7 640d19953234c50a A35A7A2A7A18: Це альфа-тип, який потребує ввімкненої функціональної можливості StatefulSetRecreateStrategy.
  f163df93d73c7f82 5a7638560396fc4f A13A112: Переходити на стратегію Recreate дозволено, коли цю функціональну можливість увімкнено; переходити з неї на іншу стратегію оновлення також дозволено.
  e724f0e3c2bee92c 2b62bc031f763b39 7A3A7A2A7A7: +featureGate=StatefulSetRecreateStrategy
