# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- 317514071510ccb1: PriorityClass визначає відповідність між іменем класу пріоритету та цілочисловим значенням пріоритету.
  6933f912b1d5c8cd: Значенням може бути будь-яке допустиме ціле число.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0: description — це довільний рядок, який зазвичай містить настанови щодо того, коли слід використовувати цей клас пріоритету.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 0214adb011120b21: globalDefault визначає, чи слід вважати цей PriorityClass типовим пріоритетом для подів, що не мають жодного класу пріоритету.
  e049d6dd14cffa8e: Лише один PriorityClass можна позначити як `globalDefault`.
  3562ffc638b873a9: Проте якщо існує більше ніж один обʼєкт PriorityClass зі значенням true в полі `globalDefault`, як типовий пріоритет буде використано найменше значення серед таких глобальних типових обʼєктів PriorityClass.
io.k8s.api.scheduling.v1.PriorityClass/preemptionPolicy:
- a184be867169369d: preemptionPolicy — це політика витіснення подів із нижчим пріоритетом.
  fb770eb4412f0cb8: Одне зі значень Never, PreemptLowerPriority.
  c9df100859a912f9: Якщо не задано, стандартно — PreemptLowerPriority.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f: value представляє цілочислове значення цього класу пріоритету.
  5aaf226e221b9e12: Це фактичний пріоритет, який отримують поди, коли в їхній специфікації вказано імʼя цього класу.
io.k8s.api.scheduling.v1.PriorityClassList:
- ae3e8b670ac9e933: PriorityClassList — це колекція класів пріоритету.
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 39aa50bac9f3a922: PodGroup представляє набір подів зі спільною політикою планування.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- 57f8bb1a5e032bb5: Name — це унікальний ідентифікатор PodGroup у межах Workload.
  29bc629fae3551b5: Він має бути міткою DNS.
  67f2e1d50c8e0a19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- cd8294085e70af03: Policy визначає політику планування для цього PodGroup.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- d8a2f7ee465fc957: PodGroupPolicy визначає конфігурацію планування для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha1.Workload:
- 74167d1b5b8097ba: Workload дає змогу виразити обмеження планування, які слід використовувати під час керування життєвим циклом робочих навантажень з погляду планування, зокрема на фазах планування, витіснення, виселення та інших.
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- d512eba5f6b83b01: Імʼя має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 554bd03f1a195f84: ControllerRef — це необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  41c25f31133b45b9: Це поле призначено для інструментів на зразок CLI, щоб надавати зворотне посилання на початкове визначення робочого навантаження.
  f4688cea57d70c77: Якщо його задано, змінити його не можна.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- cbb1cace33f11433: PodGroups — це список груп подів, з яких складається Workload.
  29eae0aaae9fac95: Максимальна кількість груп подів — 8.
  eb3331612f34df6f: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 137f9c2c06d2d596: BasicSchedulingPolicy вказує, що слід використовувати стандартну поведінку планування Kubernetes.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 89b43eddf2e297bd: GangSchedulingPolicy визначає параметри групового планування (gang scheduling).
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- c696906da3b540af: MinCount — це мінімальна кількість подів, які мають бути одночасно придатними до планування або запланованими, щоб планувальник допустив усю групу.
  af6b23cd2438922d: Значення має бути додатним цілим числом.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 73440d22034bf07d: PodGroup представляє екземпляр групи подів, що існує під час виконання.
  861e23ea35dd201d: Обʼєкти PodGroup створюються контролерами робочих навантажень (Job, LWS, JobSet тощо) з Workload.podGroupTemplates.
  2966f7dab78c3d9f: API PodGroup вмикається й вимикається функціональною можливістю GenericWorkload.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- dbd1917f6f9b01d4: Spec визначає бажаний стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- cfa3cb82546eac2f: Status представляє поточний спостережений стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348: '{kind} містить список ресурсів {item}.'
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e7941354a4f225a4: Items — це список обʼєктів PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- fe0be090d3fb64f0: PodGroupResourceClaim посилається рівно на один ResourceClaim — безпосередньо або через імʼя ResourceClaimTemplate, з якого потім створюється ResourceClaim для PodGroup.
- 8b27e89bf53dcaf0: Він додає до нього імʼя, яке однозначно ідентифікує ResourceClaim у межах PodGroup.
  165677df63365060: Поди, яким потрібен доступ до ResourceClaim, визначають відповідне посилання у власному Spec.ResourceClaims.
  f8cc8fc120994769: Запит на ресурс у поді повинен точно відповідати всім полям запиту в PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 1e5f312822266126: Name однозначно ідентифікує цей запит на ресурс у межах PodGroup.
  124253718917606a: Значення має бути DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- 2885c9a1eeeba53e: ResourceClaimName — це імʼя обʼєкта ResourceClaim у тому самому просторі імен, що й цей PodGroup.
  4ccfdfb34f400c42: ResourceClaim буде зарезервовано для PodGroup, а не для його окремих подів.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- 8ab0649ce54dff23: ResourceClaimTemplateName — це імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен, що й цей PodGroup.
- d51b08d7781fd484: За шаблоном буде створено новий ResourceClaim, який буде привʼязано до цього PodGroup.
  86238b69e0c598b7: Коли цей PodGroup буде видалено, ResourceClaim також буде видалено.
  25b937d996d521af: З імені PodGroup та імені ресурсу разом зі згенерованою частиною буде утворено унікальне імʼя для ResourceClaim, яке буде записано в podgroup.status.resourceClaimStatuses.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- 5c9134efb768ac94: PodGroupResourceClaimStatus зберігається в PodGroupStatus для кожного PodGroupResourceClaim, що посилається на ResourceClaimTemplate.
  f046b52f56434835: Він зберігає згенероване імʼя відповідного обʼєкта ResourceClaim.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 1e5f312822266126: Name однозначно ідентифікує цей запит на ресурс у межах PodGroup.
  a4494bc9ec6ca4f8: Значення має збігатися з іменем запису в podgroup.spec.resourceClaims, а отже, рядок має бути DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 4513c40fd42eca99: ResourceClaimName — це імʼя обʼєкта ResourceClaim, згенерованого для PodGroup у просторі імен цього PodGroup.
  e9bef972e4ebfbd3: Якщо не задано, то генерувати ResourceClaim не було потреби.
  35d6ba3941d22440: У такому разі запис podgroup.spec.resourceClaims можна ігнорувати.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 316159b12367f7a0: PodGroupSchedulingConstraints визначає обмеження планування (наприклад, топологію) для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- be2f778e7620d8d2: Topology визначає топологічні обмеження для групи подів.
  97d2f379410d84b5: Наразі можна вказати лише одне топологічне обмеження.
  142fbf67072154a6: У майбутньому це може змінитися.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- ff6d83b404a6adef: PodGroupSchedulingPolicy визначає конфігурацію планування для обʼєкта PodGroup.
  9b76b6f326c9ef07: Потрібно задати рівно одну політику.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c4166c37f6fb8fb8: Basic указує, що поди цієї групи слід планувати стандартним для Kubernetes способом.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 70f7482a75f69c4a: Gang указує, що поди цієї групи слід планувати за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79: '{kind} визначає бажаний стан обʼєкта {item}.'
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 9662574065ce7a47: DisruptionMode визначає режим, у якому можна переривати певний обʼєкт PodGroup.
  ce5cc0c4675d8077: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  90f4de13ce60acaa: Одне зі значень Pod, PodGroup.
  0c5c399278d104ce: Якщо не задано, стандартно — Pod.
  e6770a9376d1eab3: Це поле незмінне.
  f39f9605f9d394c2: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
- 4a0bc1ed02488fee: означає, що окремі поди можна переривати або витісняти незалежно один від одного.
  6c91bcfd37a9454d: Це не залежить від того, які саме поди зараз працюють у цьому PodGroup.
- 03d7fefdede6bdcc: означає, що весь PodGroup потрібно переривати або витісняти разом.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- 7f381b6cdc4a22b4: PodGroupTemplateRef посилається на необовʼязковий шаблон PodGroup в іншому обʼєкті (наприклад, Workload), який було використано для створення PodGroup.
  5863095cab3d4a75: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- db522da98187c8a3: Priority — це значення пріоритету цієї групи подів.
  405029cd19ac71df: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  5312efc47361ba58: Коли ввімкнено контролер допуску Priority, він не дає користувачам задавати це поле.
  be63d686d6e35129: Контролер допуску заповнює це поле на підставі PriorityClassName.
  8bb90788ce93633d: Що більше значення, то вищий пріоритет.
  12fa3f68904f8878: Це поле незмінне.
  fb7110e9956337f5: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- 74e64f0cb661e57c: PriorityClassName визначає пріоритет, який слід ураховувати під час планування цієї групи подів.
  796d64f23dff170d: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  61cf1c1f5833c408: Інакше воно перевіряється й визначається подібно до PriorityClassName у PodGroupTemplate (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний типовий клас пріоритету, якщо такий існує.
  9c6bedcaaf192d56: Інакше пріоритет групи подів дорівнюватиме нулю).
  688a0a78e1915831: Це поле незмінне.
  d0d71f97a50e5bca: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- f8c8b0bd4edd99bc: ResourceClaims визначає, які обʼєкти ResourceClaim можуть спільно використовуватися подами групи.
  3f225a07b5695cf7: Поди споживають пристрої, виділені для запиту на ресурс обʼєкта PodGroup, визначаючи у власному Spec.ResourceClaims запит, що точно відповідає запиту PodGroup.
  7fce563b8db94d11: Цей запит повинен мати те саме імʼя й посилатися на той самий ResourceClaim або ResourceClaimTemplate.
- a77aca69be45b951: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості DRAWorkloadResourceClaims.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 66ede32e1913a2a5: SchedulingConstraints визначає необовʼязкові обмеження планування (наприклад, топологію) для цього обʼєкта PodGroup.
  e36c22382a27a5b3: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  2221ff0d9982a8e2: Це поле незмінне.
  a71a3e7d51371cdc: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- b2f457c2e15940fc: SchedulingPolicy визначає політику планування для цього екземпляра PodGroup.
  51a6ff1e1ab27144: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  65b40fa1a29c6d33: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 0f3841a59a5287ec: PodGroupStatus представляє відомості про статус групи подів.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- 69b9384f1e3a957b: Conditions представляє останні спостереження за станом обʼєкта PodGroup.
- de07d6a87637426f: '"PodGroupScheduled": указує, чи задоволено вимогу планування.'
- d654a0d61eb4b924: '"DisruptionTarget": указує, чи буде роботу PodGroup невдовзі завершено через переривання, як-от витіснення.'
- 5cefe438ff6efabd: 'Відомі причини для стану PodGroupScheduled:'
- 012ad8c5384f9ce8: '"Unschedulable": PodGroup неможливо запланувати через обмеження ресурсів, правила спорідненості чи антиспорідненості або недостатню ємність для всієї групи.'
- 97f21f0dd525a241: '"SchedulerError": PodGroup неможливо запланувати через внутрішню помилку, що сталася під час планування, наприклад через помилки розбору nodeAffinity.'
- e36a342cd1d82cef: 'Відомі причини для стану DisruptionTarget:'
- dceceae0c5363d31: '"PreemptionByScheduler": планувальник витіснив PodGroup, щоб звільнити місце для обʼєктів PodGroup або подів із вищим пріоритетом.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 57e838e61b541ef0: PodGroupTemplate представляє шаблон для набору подів із політикою планування.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 9662574065ce7a47: DisruptionMode визначає режим, у якому можна переривати певний обʼєкт PodGroup.
  f7d2ae3a8da79c29: Одне зі значень Pod, PodGroup.
  9ce8d95ff00b1092: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- b27fd7223aeb532e: Name — це унікальний ідентифікатор PodGroupTemplate у межах Workload.
  bdba02754b1515a4: Він має бути міткою DNS.
  26c42c6e674deaa5: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 17aec70952ee5bd7: Priority — це значення пріоритету груп подів, створених із цього шаблону.
  7e47691a39c99db9: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  272e04554992b1c7: Коли ввімкнено контролер допуску Priority, він не дає користувачам задавати це поле.
  bd250ba20b5c9347: Контролер допуску заповнює це поле на підставі PriorityClassName.
  c838c65ffb59e773: Що більше значення, то вищий пріоритет.
  aa93e5de08c9af9e: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 7a55f9153abb55c0: PriorityClassName указує пріоритет, який слід ураховувати під час планування групи подів, створеної з цього шаблону.
  5c46ff42417a93d2: Якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний типовий клас пріоритету, якщо такий існує.
  69ae5ac15a4ff890: Інакше пріоритет груп подів, створених із цього шаблону, дорівнюватиме нулю.
  9904ccc75f2c1fc8: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 5914cfce7133779c: SchedulingConstraints визначає необовʼязкові обмеження планування (наприклад, топологію) для цього PodGroupTemplate.
  b8d8f9b9f1594802: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 39b4af2e99cdc9e2: SchedulingPolicy визначає політику планування для цього PodGroupTemplate.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 8d82d4e30d7ca5dc: PodGroupTemplateReference посилається на шаблон PodGroup, визначений у якомусь обʼєкті (наприклад, Workload).
  a4ff0c274ff92d85: Потрібно задати рівно одне посилання.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- a65818ea64c04302: Workload посилається на PodGroupTemplate в обʼєкті Workload, який було використано для створення PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- d7bf665727a2ceac: TopologyConstraint визначає топологічне обмеження для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- cf892e518348d20a: Key задає ключ мітки вузла, що представляє домен топології.
  1b2fc561d222c342: Усі поди в PodGroup потрібно розмістити разом в одному екземплярі домену.
  28a9fad54dc4af34: Різні обʼєкти PodGroup можуть потрапити в різні екземпляри домену, навіть якщо походять від того самого PodGroupTemplate.
  2d03795728c19b1a: 'Приклади: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8714c4515c3fdaec: TypedLocalObjectReference дає змогу послатися на типізований обʼєкт у тому самому просторі імен.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- 63c837f52aaa2eb2: APIGroup — це група ресурсу, на який указує посилання.
  76497597a036fc04: Якщо поле APIGroup порожнє, зазначений Kind має належати до основної групи API.
  0698b7f553e9e3ff: Для будь-яких інших сторонніх типів задавати APIGroup обовʼязково.
  517eb45559869ab7: Значення має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 546ba17356d244f9: Kind — це тип ресурсу, на який указує посилання.
  6bba2c5807ba935d: Значення має бути іменем сегмента шляху.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- 14749aa9647c2ea5: Name — це імʼя ресурсу, на який указує посилання.
  28d77bb2554d9fb1: Значення має бути іменем сегмента шляху.
io.k8s.api.scheduling.v1alpha2.Workload:
- da5805d17a4de3a3: Workload дає змогу виразити обмеження планування, які слід використовувати під час керування життєвим циклом робочих навантажень з погляду планування, зокрема на фазах планування, витіснення, виселення та інших.
  8085fe41fb994f40: API Workload вмикається й вимикається функціональною можливістю GenericWorkload.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- 420ce1e2644be7a6: Spec визначає бажану поведінку обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- ac86c6626d9a6af0: Items — це список обʼєктів Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- e6094c1a851e08dc: WorkloadPodGroupTemplateReference посилається на PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- aa0f4c4fa4537a50: PodGroupTemplateName визначає імʼя PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- fbac264a77890ad3: WorkloadName визначає імʼя обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 554bd03f1a195f84: ControllerRef — це необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  41c25f31133b45b9: Це поле призначено для інструментів на зразок CLI, щоб надавати зворотне посилання на початкове визначення робочого навантаження.
  52dfce960860965e: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- fddaa964dbecd814: PodGroupTemplates — це список шаблонів, з яких складається Workload.
  2963b51c64aa889b: Максимальна кількість шаблонів — 8.
  013d69020a95ab70: Це поле незмінне.
