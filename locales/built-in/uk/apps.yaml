# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apps.v1.ControllerRevision:
- dc2ef0991d429d72: ControllerRevision реалізує незмінний знімок даних стану.
  b7e64e0f88bce6a0: Клієнти відповідають за серіалізацію та десеріалізацію обʼєктів, що містять їхній внутрішній стан.
  b9738faf1fc65961: Після успішного створення ControllerRevision його не можна оновити.
  6efcb87e8070dea5: Сервер API відхилятиме під час перевірки всі запити, які намагаються змінити поле Data.
  5ff0168155d12a82: Проте обʼєкти ControllerRevision можна видаляти.
  40b7dd96ed110a50: Зауважте, що цей обʼєкт має рівень бета, оскільки його використовують для оновлення й відкочування і контролер DaemonSet, і контролер StatefulSet.
  999f7fded8173e4f: Проте в майбутніх випусках його імʼя та подання можуть змінитися, і клієнтам не слід покладатися на його стабільність.
  8f582f991871442d: Він призначений насамперед для внутрішнього використання контролерами.
io.k8s.api.apps.v1.ControllerRevision/data:
- 537fb5e80f7ccfa5: Data — це серіалізоване подання стану.
io.k8s.api.apps.v1.ControllerRevision/revision:
- 098da195409d910c: Revision указує ревізію стану, поданого в Data.
io.k8s.api.apps.v1.DaemonSet:
- 2dffe26018f46166: DaemonSet описує конфігурацію набору демонів.
io.k8s.api.apps.v1.DaemonSet/spec:
- a7ed396d6c2c533c: Бажана поведінка цього DaemonSet.
  f5ae59a35af32601: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSet/status:
- 3a5248324df17329: Поточний статус цього DaemonSet.
  563fb4c47adb008f: Ці дані можуть відставати на певний проміжок часу.
  7bed1667df3f9bd5: Заповнюється системою.
  96738d4d83509532: Лише для читання.
  1b8d4c5fc2ee18f9: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSetCondition/type:
- c0f7eb56f5d67da6: Тип стану обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetList:
- 9c860f2ccfc29fef: DaemonSetList — це колекція обʼєктів DaemonSet.
io.k8s.api.apps.v1.DaemonSetList/items:
- abc692ff2c870818: Список обʼєктів DaemonSet.
io.k8s.api.apps.v1.DaemonSetSpec:
- 29250e47ace2bc54: DaemonSetSpec — це специфікація обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetSpec/minReadySeconds:
- 7f119aba9bae1e1a: Мінімальна кількість секунд, протягом яких новостворений под DaemonSet має бути готовим без аварійної зупинки жодного з його контейнерів, щоб вважатися доступним.
  4ba47b8593f7bd22: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим).
io.k8s.api.apps.v1.DaemonSetSpec/revisionHistoryLimit:
- 7ecbcd5dfc26427b: Кількість старих записів історії, які потрібно зберігати для можливості відкочування.
  87357a576dad8504: Це вказівник, щоб відрізняти явний нуль від невказаного значення.
  41053112c6d27516: Стандартно — 10.
io.k8s.api.apps.v1.DaemonSetSpec/selector:
- 90837960b3907707: Запит за мітками до подів, якими керує DaemonSet.
  2d0ec2fc207bb971: Щоб под був під його керуванням, потрібен збіг.
  6542636531ddc8af: Запит має відповідати міткам шаблону пода.
  fa73bc062c851f87: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.DaemonSetSpec/template:
- cff0bd203deb8420: Обʼєкт, що описує под, який буде створено.
  2c265fcb91396f40: DaemonSet створить рівно одну копію цього пода на кожному вузлі, що відповідає селектору вузлів шаблону (або на кожному вузлі, якщо селектор вузлів не вказано).
  9ef0d51e0e500980: Єдине дозволене значення template.spec.restartPolicy — "Always".
  8b9b7f62f4585c0d: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.DaemonSetSpec/updateStrategy:
- e8487111883ee762: Стратегія оновлення для заміни наявних подів DaemonSet новими.
io.k8s.api.apps.v1.DaemonSetStatus:
- 2d2f8896c80390b7: DaemonSetStatus описує поточний статус обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/collisionCount:
- fb7a93da8226828e: Кількість колізій хешів для DaemonSet.
  47945741d52ee927: Контролер DaemonSet використовує це поле як механізм уникнення колізій, коли йому потрібно створити імʼя для найновішого обʼєкта ControllerRevision.
io.k8s.api.apps.v1.DaemonSetStatus/conditions:
- 3a7e087665a778a1: Містить останні доступні спостереження за поточним станом обʼєкта DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/currentNumberScheduled:
- 27b032a3a31d4303: Кількість вузлів, на яких працює принаймні 1 под демона і на яких под демона має працювати.
  dc4a9b08be8a3021: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/desiredNumberScheduled:
- bd8b46c682639ac8: Загальна кількість вузлів, на яких має працювати под демона (разом із вузлами, на яких под демона працює правильно).
  69662085af0f4672: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberAvailable:
- fe6bd666a1112f1c: Кількість вузлів, на яких має працювати под демона і на яких один або кілька подів демона працюють і доступні (готові протягом щонайменше spec.minReadySeconds)
io.k8s.api.apps.v1.DaemonSetStatus/numberMisscheduled:
- bcc6155eff7e1608: Кількість вузлів, на яких под демона працює, хоча не має там працювати.
  4d62d596c6e7b46f: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberReady:
- 12a4dd5ddce4da10: numberReady — це кількість вузлів, на яких має працювати под демона і на яких один або кілька подів демона працюють і мають стан Ready.
io.k8s.api.apps.v1.DaemonSetStatus/numberUnavailable:
- 4179fc747bf5ac6d: Кількість вузлів, на яких має працювати под демона і на яких немає жодного пода демона, що працює і є доступним (готовим протягом щонайменше spec.minReadySeconds)
io.k8s.api.apps.v1.DaemonSetStatus/observedGeneration:
- 8a79196ddbd538b7: Останнє покоління, яке зафіксував контролер DaemonSet.
io.k8s.api.apps.v1.DaemonSetStatus/updatedNumberScheduled:
- cb4b52a54a8b0634: Загальна кількість вузлів, на яких працює оновлений под демона
io.k8s.api.apps.v1.DaemonSetUpdateStrategy:
- 28d783d7d5f11937: DaemonSetUpdateStrategy — це структура для керування стратегією оновлення DaemonSet.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/rollingUpdate:
- 8d7a82174fadec13: Параметри конфігурації поступового оновлення.
  356863e3bd681aad: Наявні, лише якщо type = "RollingUpdate".
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/type:
- c8fa8b07e0fbeb51: Тип оновлення DaemonSet.
  fa1e343d1ae3b603: Може бути "RollingUpdate" або "OnDelete".
  254eff048915370e: Стандартно — RollingUpdate.
- 3d8d643014442dc8: Замінювати старі демони лише тоді, коли їхню роботу примусово завершено
- 43b950be591d2c51: Замінювати старі демони на нові за допомогою поступового оновлення, тобто замінювати їх на кожному вузлі по черзі.
io.k8s.api.apps.v1.Deployment:
- 83a9cdbc9ec725b9: Deployment дає змогу декларативно оновлювати обʼєкти Pod і ReplicaSet.
io.k8s.api.apps.v1.DeploymentCondition:
- 7e1e4d949ddbf80b: DeploymentCondition описує стан обʼєкта Deployment у певний момент.
io.k8s.api.apps.v1.DeploymentCondition/lastUpdateTime:
- cd74e8b08e1227ec: Час останнього оновлення цього стану.
io.k8s.api.apps.v1.DeploymentCondition/type:
- 74df736157031931: Тип стану обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentList/items:
- 4db4d64a1babf67d: Items — це список обʼєктів Deployment.
io.k8s.api.apps.v1.DeploymentSpec:
- 29953490a03871d3: DeploymentSpec — це специфікація бажаної поведінки обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentSpec/paused:
- 7a77f8e530bb2448: Указує, що розгортання призупинено.
io.k8s.api.apps.v1.DeploymentSpec/progressDeadlineSeconds:
- 49b0bb9ca020b5cd: Максимальний час у секундах, за який розгортання має просунутися вперед, перш ніж його буде визнано невдалим.
  a182f6c167573377: Контролер Deployment і далі оброблятиме невдалі розгортання, а в статусі Deployment зʼявиться стан (condition) із причиною ProgressDeadlineExceeded.
  3d250af67e33af96: Зауважте, що поки розгортання призупинено, його поступ не оцінюватиметься.
  0ab12df8211d0281: Стандартно — 600 с.
io.k8s.api.apps.v1.DeploymentSpec/replicas:
- a6ae8232fe138552: Бажана кількість подів.
  612fd885fbbb45f5: Це вказівник, щоб відрізняти явний нуль від невказаного значення.
  f529f037335256e4: Стандартно — 1.
io.k8s.api.apps.v1.DeploymentSpec/revisionHistoryLimit:
- 821c7e30735b19ea: Кількість старих обʼєктів ReplicaSet, які потрібно зберігати для можливості відкочування.
  7365ce66726e2abe: Це вказівник, щоб відрізняти явний нуль від невказаного значення.
  fe513c7bd8eb6168: Стандартно — 10.
io.k8s.api.apps.v1.DeploymentSpec/selector:
- c14cba86c983bd68: Селектор міток для подів.
  75faaf39c6d3bfec: Цей Deployment впливатиме саме на ті наявні обʼєкти ReplicaSet, чиї поди вибирає цей селектор.
  3067ff2015a0da60: Він має відповідати міткам шаблону пода.
io.k8s.api.apps.v1.DeploymentSpec/strategy:
- 46234ae849ed4860: Стратегія розгортання, що використовується для заміни наявних подів новими.
io.k8s.api.apps.v1.DeploymentSpec/template:
- f368a3a71fd06163: Template описує поди, які буде створено.
  09d0325a23e767b3: Єдине дозволене значення template.spec.restartPolicy — "Always".
io.k8s.api.apps.v1.DeploymentStatus:
- b32bd01cdf3cc406: DeploymentStatus — це останній зафіксований статус обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentStatus/availableReplicas:
- 1527dbc925d667a7: Загальна кількість доступних подів (готових протягом щонайменше minReadySeconds), які не завершують роботу і на які націлено цей Deployment.
io.k8s.api.apps.v1.DeploymentStatus/collisionCount:
- 0387d68dabee7534: Кількість колізій хешів для Deployment.
  8e14d9f164ba7b4d: Контролер Deployment використовує це поле як механізм уникнення колізій, коли йому потрібно створити імʼя для найновішого обʼєкта ReplicaSet.
io.k8s.api.apps.v1.DeploymentStatus/conditions:
- a7b4935b337f756c: Містить останні доступні спостереження за поточним станом обʼєкта Deployment.
io.k8s.api.apps.v1.DeploymentStatus/observedGeneration:
- 00bb0732ab0f5757: Покоління, яке зафіксував контролер Deployment.
io.k8s.api.apps.v1.DeploymentStatus/readyReplicas:
- a1b3dde1a3d70c78: Загальна кількість подів зі станом Ready, які не завершують роботу і на які націлено цей Deployment.
io.k8s.api.apps.v1.DeploymentStatus/replicas:
- 9a31f4e730b0e132: Загальна кількість подів, які не завершують роботу і на які націлено цей Deployment (їхні мітки відповідають селектору).
io.k8s.api.apps.v1.DeploymentStatus/terminatingReplicas:
- 938f7887c8faf5bf: Загальна кількість подів, які завершують роботу і на які націлено цей Deployment.
  f17e820e3ea16403: Поди, що завершують роботу, мають відмінне від null значення .metadata.deletionTimestamp і ще не досягли значення Failed або Succeeded у .status.phase.
- 98e4f9c3f18b4201: Це поле рівня бета, і воно потребує ввімкненої функції DeploymentReplicaSetTerminatingReplicas (стандартно ввімкнена).
io.k8s.api.apps.v1.DeploymentStatus/unavailableReplicas:
- 66dcf5bf02eadd9f: Загальна кількість недоступних подів, на які націлено цей Deployment.
  3c361d13d008d53f: Це загальна кількість подів, яких іще бракує, щоб Deployment мав 100% доступної потужності.
  761f95af526a6c75: Це можуть бути або поди, які працюють, але ще не доступні, або поди, яких іще не створено.
io.k8s.api.apps.v1.DeploymentStatus/updatedReplicas:
- 0bc2a8dcd121fd41: Загальна кількість подів із бажаною специфікацією шаблону, які не завершують роботу і на які націлено цей Deployment.
io.k8s.api.apps.v1.DeploymentStrategy:
- 6abd0d30d8040abf: DeploymentStrategy описує, як замінювати наявні поди новими.
io.k8s.api.apps.v1.DeploymentStrategy/rollingUpdate:
- 8d7a82174fadec13: Параметри конфігурації поступового оновлення.
  d68576b6ac037958: Наявні, лише якщо DeploymentStrategyType = RollingUpdate.
io.k8s.api.apps.v1.DeploymentStrategy/type:
- 65451734055e3244: Тип розгортання.
  9375bd4f7f7788a9: Може бути "Recreate" або "RollingUpdate".
  da9bac54016201de: Стандартно — RollingUpdate.
- 2f75c746adead0ba: Примусово завершити всі наявні поди, перш ніж створювати нові.
- 74c050f7247d814b: Замінити старі обʼєкти ReplicaSet на новий за допомогою поступового оновлення, тобто поступово зменшувати кількість реплік у старих ReplicaSet і збільшувати її в новому.
io.k8s.api.apps.v1.ReplicaSet:
- cb71ac6487eeab1a: ReplicaSet гарантує, що в будь-який момент працює вказана кількість реплік пода.
io.k8s.api.apps.v1.ReplicaSet/metadata:
- a30eaf2ca696baae: Якщо мітки обʼєкта ReplicaSet порожні, стандартно вони стають такими самими, як у подів, якими керує цей ReplicaSet.
io.k8s.api.apps.v1.ReplicaSet/spec:
- 06217ef5cd50ac1a: Spec визначає специфікацію бажаної поведінки обʼєкта ReplicaSet.
  71948e09a0002ca7: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSet/status:
- e40dc97abbfc195c: Status — це останній зафіксований статус обʼєкта ReplicaSet.
  dd3a80db88d8a419: Ці дані можуть відставати на певний проміжок часу.
  943ef359aaaa9611: Заповнюється системою.
  f3df328887c005e5: Лише для читання.
  58e20826ca74a4ba: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSetCondition:
- af39429f0cdc38bd: ReplicaSetCondition описує стан обʼєкта ReplicaSet у певний момент.
io.k8s.api.apps.v1.ReplicaSetCondition/type:
- 290d7a5264832e3c: Тип стану обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetList/items:
- 221d953a1bc43581: Список обʼєктів ReplicaSet.
  e6740867c1ce06cc: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetSpec/replicas:
- ff4b131e06e5c440: Replicas — це бажана кількість подів.
  b6782273277826c7: Це вказівник, щоб відрізняти явний нуль від невказаного значення.
  869497b8ac118b1f: Стандартно — 1.
  97b49005d0f3190d: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetSpec/selector:
- beb9b4242d62cf91: Selector — це запит за мітками до подів, кількість яких має відповідати кількості реплік.
  4694da89af53cb33: Ключі та значення міток, які мають збігатися, щоб под був під керуванням цього ReplicaSet.
  067b58a1459261a8: Запит має відповідати міткам шаблону пода.
  eff7cca343d65bbf: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.ReplicaSetSpec/template:
- fa64d7727a966e2a: Template — це обʼєкт, що описує под, який буде створено, якщо буде виявлено нестачу реплік.
  49f2e6da8b62bf06: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#pod-template'
io.k8s.api.apps.v1.ReplicaSetStatus:
- aa8a23c23bb34ae0: ReplicaSetStatus описує поточний статус обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/availableReplicas:
- eff38c3b6c337934: Кількість доступних подів (готових протягом щонайменше minReadySeconds) цього ReplicaSet, які не завершують роботу.
io.k8s.api.apps.v1.ReplicaSetStatus/conditions:
- d2b29ea1f7069f06: Містить останні доступні спостереження за поточним станом обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/fullyLabeledReplicas:
- f7cd6fa7aae770ee: Кількість подів, які не завершують роботу й мають мітки, що відповідають міткам шаблону пода цього ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/observedGeneration:
- 74daf492fcd86107: ObservedGeneration відображає покоління останнього зафіксованого обʼєкта ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/readyReplicas:
- a4d74ae90cbe2320: Кількість подів зі станом Ready, які не завершують роботу і на які націлено цей ReplicaSet.
io.k8s.api.apps.v1.ReplicaSetStatus/replicas:
- 2e09a4e872dfee6a: Replicas — це остання зафіксована кількість подів, які не завершують роботу.
  c656b8d9a7b748ce: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
io.k8s.api.apps.v1.ReplicaSetStatus/terminatingReplicas:
- e0de342133cac2f1: Кількість подів цього ReplicaSet, які завершують роботу.
  e46752b5239a8953: Поди, що завершують роботу, мають відмінне від null значення .metadata.deletionTimestamp і ще не досягли значення Failed або Succeeded у .status.phase.
io.k8s.api.apps.v1.RollingUpdateDaemonSet:
- 7fd43745c1609e92: Специфікація для керування бажаною поведінкою поступового оновлення DaemonSet.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxSurge:
- 518d42ac72a1aaf1: Максимальна кількість вузлів із наявним доступним подом DaemonSet, на яких під час оновлення може існувати оновлений под DaemonSet.
  f4bf355d0068f925: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  716976e6426b26dd: Воно не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  64c9611fbf9fb966: Абсолютне число обчислюється з відсотка з округленням угору, щонайменше до 1.
  ef4990dabb6cdf2e: Стандартне значення — 0.
  2bdd696d4f2adffb: 'Приклад: коли задано 30%, щонайбільше на 30% від загальної кількості вузлів, на яких має працювати под демона (тобто status.desiredNumberScheduled), може бути створено новий под, перш ніж старий под буде позначено як видалений.'
  155c690c9d548f17: Оновлення починається із запуску нових подів на 30% вузлів.
  2b5b07430ad85e52: Щойно оновлений под стає доступним (Ready протягом щонайменше minReadySeconds), старий под DaemonSet на цьому вузлі позначається як видалений.
  b37d8dc4b40f46a6: Якщо старий под стає недоступним із будь-якої причини (Ready змінюється на false, под виселено або вилучено під час звільнення вузла (drain)), на цьому вузлі негайно створюється оновлений под без урахування лімітів перевищення (surge).
  c3cdac2134f820d4: Дозвіл на перевищення означає, що ресурси, які споживає DaemonSet на будь-якому окремому вузлі, можуть подвоїтися, якщо перевірка готовності не вдасться, тож для ресурсомістких DaemonSet слід враховувати, що вони можуть спричиняти виселення під час переривання.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxUnavailable:
- 42d7324ea9f533b0: 'Максимальна кількість подів DaemonSet, які можуть бути недоступними під час оновлення. Значення може бути абсолютним числом (наприклад, 5) або відсотком від загальної кількості подів DaemonSet на початку оновлення (наприклад, 10%). Абсолютне число обчислюється з відсотка з округленням угору. Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0. Стандартне значення — 1. Приклад: коли задано 30%, у будь-який момент поди може бути зупинено для оновлення щонайбільше на 30% від загальної кількості вузлів, на яких має працювати под демона (тобто status.desiredNumberScheduled). Оновлення починається із зупинки щонайбільше 30% цих подів DaemonSet, після чого на їхньому місці запускаються нові поди DaemonSet. Щойно нові поди стають доступними, оновлення переходить до інших подів DaemonSet, гарантуючи в такий спосіб, що протягом усього оновлення доступно щонайменше 70% від початкової кількості подів DaemonSet.'
io.k8s.api.apps.v1.RollingUpdateDeployment:
- a6308e77af0726ef: Специфікація для керування бажаною поведінкою поступового оновлення.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxSurge:
- abea327db323bbf2: Максимальна кількість подів, які можна запланувати понад бажану кількість подів.
  d4a3ee9e397e3e49: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  e771336c01d1ef43: Воно не може дорівнювати 0, якщо MaxUnavailable дорівнює 0.
  bc874ecb84c850e0: Абсолютне число обчислюється з відсотка з округленням угору.
  f39f696e2da1f410: Стандартно — 25%.
  dff409b263b9bc95: 'Приклад: коли задано 30%, кількість реплік нового ReplicaSet можна збільшити відразу на початку поступового оновлення так, щоб загальна кількість старих і нових подів не перевищувала 130% від бажаної кількості подів.'
  caea79bbec1136ab: Щойно старі поди буде примусово завершено, кількість реплік нового ReplicaSet можна збільшувати далі, гарантуючи, що загальна кількість подів, які працюють у будь-який момент оновлення, становить щонайбільше 130% від бажаної кількості подів.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxUnavailable:
- a27a3abb47ee77cd: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  914ed56ff188f999: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  77e28afe2e5ee198: Абсолютне число обчислюється з відсотка з округленням униз.
  6398d1733cdee650: Це значення не може дорівнювати 0, якщо MaxSurge дорівнює 0.
  c4c0386ac3cdeec4: Стандартно — 25%.
  76a93010bd03cabd: 'Приклад: коли задано 30%, кількість реплік старого ReplicaSet можна зменшити до 70% від бажаної кількості подів відразу на початку поступового оновлення.'
  6f673c7a3907b31a: Щойно нові поди стануть готовими, кількість реплік старого ReplicaSet можна зменшувати далі, а потім збільшувати кількість реплік нового ReplicaSet, гарантуючи, що загальна кількість доступних подів протягом усього оновлення становить щонайменше 70% від бажаної кількості подів.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy:
- a735436f96b996b1: RollingUpdateStatefulSetStrategy використовується для передавання параметра для RollingUpdateStatefulSetStrategyType.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/maxUnavailable:
- a27a3abb47ee77cd: Максимальна кількість подів, які можуть бути недоступними під час оновлення.
  914ed56ff188f999: Значення може бути абсолютним числом (наприклад, 5) або відсотком від бажаної кількості подів (наприклад, 10%).
  79e6b07f920fe3fb: Абсолютне число обчислюється з відсотка з округленням угору.
  cccdc9a4c7f83d01: Це значення не може дорівнювати 0.
  0c7aab7234ad4028: Стандартно — 1.
  a346f86728395b7e: Це поле рівня бета, і стандартно його ввімкнено.
  a138e326e3db07f1: Поле застосовується до всіх подів у діапазоні від 0 до Replicas-1.
  0af5751b0f1b0e15: Тобто якщо в діапазоні від 0 до Replicas-1 є будь-який недоступний под, його буде зараховано до MaxUnavailable.
  135c9c678f8010bd: Це налаштування може не діяти, коли podManagementPolicy дорівнює OrderedReady.
  faf927d010adcd56: Ця політика гарантує, що поди створюються та стають готовими по одному.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/partition:
- 6d750df5cfdc8fc1: Partition указує порядковий номер, на якому StatefulSet слід розділити для оновлень.
  995b23902ed78ce0: Під час поступового оновлення оновлюються всі поди з порядковими номерами від Replicas-1 до Partition.
  e1a04a92b51e42da: Усі поди з порядковими номерами від Partition-1 до 0 залишаються без змін.
  c7e7951121f835d7: Це корисно для канаркового (canary) розгортання.
  fb7645d208b027eb: Стандартне значення — 0.
io.k8s.api.apps.v1.StatefulSet:
- f34d622663f0fbf4: StatefulSet описує набір подів зі сталими ідентичностями.
  c3f544c89b9a3a0a: 'Ідентичності визначаються так:'
- d03eb68d60f6c505: 'Мережа: єдине стабільне імʼя DNS та імʼя хоста.'
- 66513d0a9b2da872: 'Сховище: стільки VolumeClaims, скільки запитано.'
- 45433758ac764ec4: StatefulSet гарантує, що певній мережевій ідентичності завжди відповідатиме та сама ідентичність сховища.
io.k8s.api.apps.v1.StatefulSet/spec:
- 0805d0bb53074dd8: Spec визначає бажані ідентичності подів у цьому наборі.
io.k8s.api.apps.v1.StatefulSet/status:
- 7db525c8264c2f99: Status — це поточний статус подів у цьому StatefulSet.
  bf852b8609ca6a7a: Ці дані можуть відставати на певний проміжок часу.
io.k8s.api.apps.v1.StatefulSetCondition:
- 727241dc1e5e515e: StatefulSetCondition описує стан обʼєкта StatefulSet у певний момент.
io.k8s.api.apps.v1.StatefulSetCondition/type:
- b0a665db846d2b1e: Тип стану обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetList/items:
- f45e1f5bf0da81e2: Items — це список обʼєктів StatefulSet.
io.k8s.api.apps.v1.StatefulSetOrdinals:
- 3c87f9c8974c8df4: StatefulSetOrdinals описує політику призначення порядкових номерів реплікам у цьому StatefulSet.
io.k8s.api.apps.v1.StatefulSetOrdinals/start:
- 03d9426b765ab8b7: start — це число, що задає індекс першої репліки.
  bdb390f1813553fc: Його можна використовувати, щоб нумерувати репліки з іншого індексу (наприклад, з 1) замість стандартних імен із нумерацією з 0 або щоб організувати поступове переміщення реплік з одного StatefulSet до іншого.
  0495eb53d388c859: 'Якщо задано, індекси реплік будуть у діапазоні:'
- d4fae529816dc410: Якщо не задано, стандартно — 0.
  0c2843079ad95dba: 'Індекси реплік будуть у діапазоні:'
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy:
- e5f14d97e6507670: StatefulSetPersistentVolumeClaimRetentionPolicy описує політику для PVC, створених із VolumeClaimTemplates обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenDeleted:
- e93fa317d9200e3c: WhenDeleted визначає, що відбувається з PVC, створеними з VolumeClaimTemplates обʼєкта StatefulSet, коли StatefulSet видаляється.
  c927bc2f7a04dfa3: За стандартної політики `Retain` видалення StatefulSet не впливає на PVC.
  89b755dfa824fe5b: За політики `Delete` ці PVC видаляються.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenScaled:
- cd5585912433d83b: WhenScaled визначає, що відбувається з PVC, створеними з VolumeClaimTemplates обʼєкта StatefulSet, коли кількість реплік StatefulSet зменшується.
  fb191ea20ccffd1d: За стандартної політики `Retain` зменшення кількості реплік не впливає на PVC.
  2d81454bb3e076bd: За політики `Delete` видаляються PVC, повʼязані з усіма зайвими подами понад кількість реплік.
io.k8s.api.apps.v1.StatefulSetSpec:
- 2bca6e8922a8a16d: StatefulSetSpec — це специфікація обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetSpec/minReadySeconds:
- f9c9a6be49bf29dc: Мінімальна кількість секунд, протягом яких новостворений под має бути готовим без аварійної зупинки жодного з його контейнерів, щоб вважатися доступним.
  d069ccd6e7154c5f: Стандартно — 0 (под вважатиметься доступним, щойно стане готовим)
io.k8s.api.apps.v1.StatefulSetSpec/ordinals:
- 1d1d2afef3b285a0: ordinals керує нумерацією індексів реплік у StatefulSet.
  39a043c01daa7dd6: За стандартної поведінки ordinals перша репліка отримує індекс "0", а для кожної наступної запитаної репліки індекс збільшується на одиницю.
io.k8s.api.apps.v1.StatefulSetSpec/persistentVolumeClaimRetentionPolicy:
- de33363ec86830b7: persistentVolumeClaimRetentionPolicy описує життєвий цикл запитів на постійні томи, створених із volumeClaimTemplates.
  c5684e2c3c7dd4c3: Стандартно всі запити на постійні томи створюються за потреби й зберігаються, доки їх не видалять вручну.
  b1555c53f8fcc216: Ця політика дає змогу змінити життєвий цикл, наприклад видаляти запити на постійні томи, коли видаляється їхній StatefulSet або коли їхній под вилучається через зменшення кількості реплік.
io.k8s.api.apps.v1.StatefulSetSpec/podManagementPolicy:
- 3bf946ef3049254b: podManagementPolicy керує тим, як створюються поди під час початкового збільшення кількості реплік, заміни подів на вузлах або зменшення кількості реплік.
  8d81037ae5a8ba76: 'Стандартна політика — `OrderedReady`: поди створюються в порядку зростання (pod-0, потім pod-1 тощо), а контролер чекає готовності кожного пода, перш ніж продовжити.'
  0c51ee17e3108565: Під час зменшення кількості реплік поди вилучаються у зворотному порядку.
  ad94710bd6cac621: 'Альтернативна політика — `Parallel`: вона без очікування створює поди паралельно, щоб досягти бажаного масштабу, а під час зменшення кількості реплік видаляє всі поди одночасно.'
- fcb6d85f760d5960: створюватиме поди строго в порядку зростання під час збільшення кількості реплік і строго в порядку спадання під час її зменшення, рухаючись далі лише тоді, коли попередній под готовий або завершив роботу.
  8ba88171931c2fe9: У будь-який момент змінюватиметься щонайбільше один под.
- 14fbf6db5f9ae1f1: створюватиме й видалятиме поди, щойно зміниться кількість реплік StatefulSet, і не чекатиме, доки поди стануть готовими або повністю завершать роботу.
io.k8s.api.apps.v1.StatefulSetSpec/replicas:
- 00cd2644163dab3c: replicas — це бажана кількість реплік заданого шаблону (Template).
  0085f4a69b452fbf: Це репліки в тому сенсі, що вони є екземплярами того самого шаблону, але кожна окрема репліка має також сталу ідентичність.
  c48a2a258591da87: Якщо не вказано, стандартно — 1.
io.k8s.api.apps.v1.StatefulSetSpec/revisionHistoryLimit:
- ef11a0a3b434865f: revisionHistoryLimit — це максимальна кількість ревізій, які зберігатимуться в історії ревізій StatefulSet.
  671f946cd9655dc0: Історія ревізій складається з усіх ревізій, не представлених застосованою наразі версією StatefulSetSpec.
  5a9d6a7d079497dc: Стандартне значення — 10.
io.k8s.api.apps.v1.StatefulSetSpec/selector:
- 2d23e26b2579743e: selector — це запит за мітками до подів, кількість яких має відповідати кількості реплік.
  05aff701b0bd1b09: Запит має відповідати міткам шаблону пода.
  09a69bae7b32c4f8: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.StatefulSetSpec/serviceName:
- 2c1872c0c52ec42f: serviceName — це імʼя сервісу, який керує цим StatefulSet.
  33d32d3640319fab: Цей сервіс повинен існувати до створення StatefulSet, і він відповідає за мережеву ідентичність набору.
  72ab0e1a8d830e33: Поди отримують імена DNS/імена хостів за зразком pod-specific-string.serviceName.default.svc.cluster.local, де частиною "pod-specific-string" керує контролер StatefulSet.
io.k8s.api.apps.v1.StatefulSetSpec/template:
- aa99eb8b66195488: template — це обʼєкт, що описує под, який буде створено, якщо буде виявлено нестачу реплік.
  b6c89991213f39ac: Кожен под, який створює StatefulSet, відповідатиме цьому шаблону (Template), але матиме унікальну ідентичність, відмінну від решти подів StatefulSet.
  db7f9472ce42414a: Кожен под отримає імʼя у форматі <statefulsetname>-<podindex>.
  e50d02c17616694a: Наприклад, под з індексом "3" у StatefulSet з імʼям "web" матиме імʼя "web-3".
  ffc5780e39c62ad8: Єдине дозволене значення template.spec.restartPolicy — "Always".
io.k8s.api.apps.v1.StatefulSetSpec/updateStrategy:
- b910e0f14035f619: updateStrategy указує стратегію StatefulSetUpdateStrategy, яку буде застосовано для оновлення подів у StatefulSet, коли зʼявиться нова ревізія Template.
io.k8s.api.apps.v1.StatefulSetSpec/volumeClaimTemplates:
- d283f9ff7537587f: volumeClaimTemplates — це список запитів на томи, на які подам дозволено посилатися.
  c82b78d6807fb46c: Контролер StatefulSet відповідає за зіставлення мережевих ідентичностей із запитами так, щоб зберігалася ідентичність пода.
  5a8b8442635cd31b: Кожен запит у цьому списку повинен мати принаймні один відповідний (за імʼям) volumeMount в одному з контейнерів шаблону.
  e223e02501c3c501: Запит у цьому списку має перевагу над будь-якими томами з таким самим імʼям у шаблоні.
io.k8s.api.apps.v1.StatefulSetStatus/availableReplicas:
- 4b408c706dd322f7: Загальна кількість доступних подів (готових протягом щонайменше minReadySeconds), на які націлено цей StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/collisionCount:
- 9669655d4e7ba28b: collisionCount — це кількість колізій хешів для StatefulSet.
  f19c4164193d57bd: Контролер StatefulSet використовує це поле як механізм уникнення колізій, коли йому потрібно створити імʼя для найновішого обʼєкта ControllerRevision.
io.k8s.api.apps.v1.StatefulSetStatus/conditions:
- 6abbfba87e52b3f8: Містить останні доступні спостереження за поточним станом обʼєкта StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/currentReplicas:
- 6a7e39b15e079a99: currentReplicas — це кількість подів, які контролер StatefulSet створив із версії StatefulSet, указаної в currentRevision.
io.k8s.api.apps.v1.StatefulSetStatus/currentRevision:
- fb33929aaa27aa5e: currentRevision, якщо поле не порожнє, указує версію StatefulSet, з якої згенеровано поди в послідовності [0,currentReplicas).
io.k8s.api.apps.v1.StatefulSetStatus/observedGeneration:
- 6e0f57b03e794734: observedGeneration — це останнє покоління, зафіксоване для цього StatefulSet.
  31ea592a2ae50665: Воно відповідає поколінню StatefulSet, яке сервер API оновлює в разі зміни обʼєкта.
io.k8s.api.apps.v1.StatefulSetStatus/readyReplicas:
- dbfadaae4302a9dd: readyReplicas — це кількість створених для цього StatefulSet подів зі станом Ready.
io.k8s.api.apps.v1.StatefulSetStatus/replicas:
- 47cd9f51956f6f32: replicas — це кількість подів, які створив контролер StatefulSet.
io.k8s.api.apps.v1.StatefulSetStatus/updateRevision:
- 892b3a9533925193: updateRevision, якщо поле не порожнє, указує версію StatefulSet, з якої згенеровано поди в послідовності [replicas-updatedReplicas,replicas)
io.k8s.api.apps.v1.StatefulSetStatus/updatedReplicas:
- 2ddf6cbc1b0efc99: updatedReplicas — це кількість подів, які контролер StatefulSet створив із версії StatefulSet, указаної в updateRevision.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy:
- 43f916451512419d: StatefulSetUpdateStrategy указує стратегію, за якою контролер StatefulSet виконуватиме оновлення.
  2fe72c42c4e6fc30: Вона містить усі додаткові параметри, потрібні для оновлення за вказаною стратегією.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/rollingUpdate:
- 0ecefeaf4491e01f: RollingUpdate використовується для передавання параметрів, коли Type дорівнює RollingUpdateStatefulSetStrategyType.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/type:
- 2d78c0498729d4f3: Type указує тип StatefulSetUpdateStrategy.
  2a245a35eeb2bdfb: Стандартно — RollingUpdate.
- 03125686f346c503: вмикає поведінку, збережену задля сумісності.
  0656616da204c469: Відстеження версій і впорядковані поступові перезапуски вимкнено.
  f8164eaa5a14e2fd: Поди створюються заново зі StatefulSetSpec, коли їх видаляють вручну.
  a5dc5e28cd511704: Коли операція масштабування виконується з цією стратегією, використовується версія специфікації, указана в currentRevision обʼєкта StatefulSet.
- 599fe64720fde12a: указує, що оновлення буде застосовано до всіх подів у StatefulSet із дотриманням обмежень StatefulSet щодо порядку.
  b3c6130d2f02a445: Коли операція масштабування виконується з цією стратегією, нові поди буде створено з версії специфікації, указаної в updateRevision обʼєкта StatefulSet.
