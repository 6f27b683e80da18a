# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- fdb9e22ca01b9b81 A7A65: PriorityClass визначає відповідність між іменем класу пріоритету та цілочисловим значенням пріоритету.
  a0b54732b1c05fce ef564d124edce0b0 A27: Значенням може бути будь-яке допустиме ціле число.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0 94: description — це довільний рядок, який зазвичай містить настанови щодо того, коли слід використовувати цей клас пріоритету.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 2d7dabd4374cb603 6A26A7A78: globalDefault визначає, чи слід вважати цей PriorityClass типовим пріоритетом для подів, що не мають жодного класу пріоритету.
  c4167cf277f64970 ae7bbe64c839501c A6A7A23A6: Лише один PriorityClass можна позначити як `globalDefault`.
  ae1684110aa94ce6 1784585586072446 A19A7A27A55A7A36: Проте якщо існує більше ніж один обʼєкт PriorityClass зі значенням true в полі `globalDefault`, як типовий пріоритет буде використано найменше значення серед таких глобальних типових обʼєктів PriorityClass.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f 49: value представляє цілочислове значення цього класу пріоритету.
  797e0d6081ae5c19 6f68379eec69d8cc A81: Це фактичний пріоритет, який отримують поди, коли в їхній специфікації вказано імʼя цього класу.
io.k8s.api.scheduling.v1.PriorityClassList:
- 1467d399cc42d5bc A7A4A33: PriorityClassList — це колекція класів пріоритету.
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 9a87173fcb823d7a A2A51: PodGroup представляє набір подів зі спільною політикою планування.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- e8ed56168507ba13 A28A2A13A7: Name — це унікальний ідентифікатор PodGroup у межах Workload.
  de407300e5a2479b ab9e0f31eb2efba5 A8AAA5: Він має бути міткою DNS.
  0076963f5209d607 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- ffb7c0f3ce2c9ac0 A38A2A4: Policy визначає політику планування для цього PodGroup.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- f235d8799c44f41c A2A4A42A2A4: PodGroupPolicy визначає конфігурацію планування для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha1.Workload:
- ae9c66fc483dd48a A171: Workload дає змогу виразити обмеження планування, які слід використовувати під час керування життєвим циклом робочих навантажень з погляду планування, зокрема на фазах планування, витіснення, виселення та інших.
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- cf1cbd5172c28ada A10AAA9: Імʼя має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: ControllerRef — це необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: Це поле призначено для інструментів на зразок CLI, щоб надавати зворотне посилання на початкове визначення робочого навантаження.
  0b40af621ae5ba0e a40dc82148b52836 A23: Якщо його задано, змінити його не можна.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- 26bbc9aa2d04086d A2A38A7: PodGroups — це список груп подів, з яких складається Workload.
  74a155daaa9bb3a6 5406edb3b621a8d1 A28: Максимальна кількість груп подів — 8.
  ceb1c242709b54c8 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 37d02a4521847143 A4A9A26A39: BasicSchedulingPolicy вказує, що слід використовувати стандартну поведінку планування Kubernetes.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 1538b92135d2f1af A3A9A42: GangSchedulingPolicy визначає параметри групового планування (gang scheduling).
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df A2A109: MinCount — це мінімальна кількість подів, які мають бути одночасно придатними до планування або запланованими, щоб планувальник допустив усю групу.
  823e04e4683d255f bb17e2c356bc2ecc A23: Значення має бути додатним цілим числом.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 01a61de2b9714e5d A2A51: PodGroup представляє екземпляр групи подів, що існує під час виконання.
  47e4d764933a6271 eaaaf1fbfef5c376 A2A36A2AAAA2A9A10A4A8: Обʼєкти PodGroup створюються контролерами робочих навантажень (Job, LWS, JobSet тощо) з Workload.podGroupTemplates.
  1599789b8ceff708 e8f18a741f7bc84b A2A4AAA24A6A18: API PodGroup вмикається й вимикається функціональною можливістю GenericWorkload.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- 79b0206b99c133cd A30A2A4: Spec визначає бажаний стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- 6857c14166e827ca A43A2A4: Status представляє поточний спостережений стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348 32: '{kind} містить список ресурсів {item}.'
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e77effb8fee703b1 A15A2A5: Items — це список обʼєктів PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- 3b1929b06c76657d A2A4A7A24A7A29A7A4A29A7A10A2A4: PodGroupResourceClaim посилається рівно на один ResourceClaim — безпосередньо або через імʼя ResourceClaimTemplate, з якого потім створюється ResourceClaim для PodGroup.
- 38e97457eab6896a A39A7A13A2A4: Він додає до нього імʼя, яке однозначно ідентифікує ResourceClaim у межах PodGroup.
  85e3e66cac4fc50e 1a7cc66f5212a6d2 A22A7A36A3A7A5: Поди, яким потрібен доступ до ResourceClaim, визначають відповідне посилання у власному Spec.ResourceClaims.
  b11c7e04aaa4aad9 87aec26ee7993ba4 A2A31A2A17: Запит на ресурс у поді повинен точно відповідати всім полям запиту в PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 54d7128f77355c1c A47A2A4: Name однозначно ідентифікує цей запит на ресурс у межах PodGroup.
  7b6373502001f3be 56f4467b1a5a808e A10AAAAAAAA: Значення має бути DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- d939c0355018a30b A7A4A15A7A34A2A4: ResourceClaimName — це імʼя обʼєкта ResourceClaim у тому самому просторі імен, що й цей PodGroup.
  1863208f07d4b48b b8ac50bd584b7e11 A2A7A24A2A30: ResourceClaim буде зарезервовано для PodGroup, а не для його окремих подів.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- b764b927fc1bfb7e A7A4A7A15A7A4A37A2A4: ResourceClaimTemplateName — це імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен, що й цей PodGroup.
- 66b592aeb8eb9996 A32A7A26A2A4: За шаблоном буде створено новий ResourceClaim, який буде привʼязано до цього PodGroup.
  29eed29df0de64f5 1c5f175f4be6982d A7A2A16A7A21: Коли цей PodGroup буде видалено, ResourceClaim також буде видалено.
  8d9fc5d25087ac0a 571c4cc3c3e46c0f A2A2A84A7A47A4A7: З імені PodGroup та імені ресурсу разом зі згенерованою частиною буде утворено унікальне імʼя для ResourceClaim, яке буде записано в podgroup.status.resourceClaimStatuses.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- d6131ba3bf656d17 A2A4A7A4A18A2A4A12A2A4A7A20A7A4A7: PodGroupResourceClaimStatus зберігається в PodGroupStatus для кожного PodGroupResourceClaim, що посилається на ResourceClaimTemplate.
  2cd5158f6086dcf4 12adde30814e51c0 A42A7A4: Він зберігає згенероване імʼя відповідного обʼєкта ResourceClaim.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 54d7128f77355c1c A47A2A4: Name однозначно ідентифікує цей запит на ресурс у межах PodGroup.
  1c2912e12ca3633b 03c6a2a5fe3d9c8f A50A37AAAAAAAA: Значення має збігатися з іменем запису в podgroup.spec.resourceClaims, а отже, рядок має бути DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 0ee94b8f7dfe7db2 A7A4A17A7A26A2A23A2A4: ResourceClaimName — це імʼя обʼєкта ResourceClaim, згенерованого для PodGroup у просторі імен цього PodGroup.
  32519d3825190b92 d8d349592e3b2455 A27A7A19: Якщо не задано, то генерувати ResourceClaim не було потреби.
  e99419012e0c65e4 55debf25855e99d0 A22A32: У такому разі запис podgroup.spec.resourceClaims можна ігнорувати.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 5bdca18ec8d0c638 A2A4A9A52A2A4: PodGroupSchedulingConstraints визначає обмеження планування (наприклад, топологію) для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- 8adb2951d7136bcd A50: Topology визначає топологічні обмеження для групи подів.
  0c798dabdc489f72 2b7226b0a67a3c03 A51: Наразі можна вказати лише одне топологічне обмеження.
  06e99fcfd8058ebb 90c1c336d9c92e3c A23: У майбутньому це може змінитися.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: PodGroupSchedulingPolicy визначає конфігурацію планування для обʼєкта PodGroup.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 A65A27: Basic указує, що поди цієї групи слід планувати стандартним для Kubernetes способом.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 167930501cb4b16c A77: Gang указує, що поди цієї групи слід планувати за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79 33: '{kind} визначає бажаний стан обʼєкта {item}.'
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: DisruptionMode визначає режим, у якому можна переривати певний обʼєкт PodGroup.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  310531b01155a1c1 d26903eb54a33573 A4A2A2A4: Одне зі значень Pod, PodGroup.
  9562afcf17e0f763 f72233c9d353e53a A9A9: Якщо не задано, стандартно — Pod.
  72c42a65c1e62c23 b42f8eab4ad6d16b A19: Це поле незмінне.
  a2bd91a55c29e55a 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
- 4a0bc1ed02488fee 61: означає, що окремі поди можна переривати або витісняти незалежно один від одного.
  83c8b0828110ec30 f86dbc4ae9930e53 A51A2A4: Це не залежить від того, які саме поди зараз працюють у цьому PodGroup.
- 7b9811ce6faef37e 17A2A41: означає, що весь PodGroup потрібно переривати або витісняти разом.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- b52519adf20f5a6d A2A4A7A22A2A31A29A2A4: PodGroupTemplateRef посилається на необовʼязковий шаблон PodGroup в іншому обʼєкті (наприклад, Workload), який було використано для створення PodGroup.
  89dd4daf27fb2790 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- 128e85fa3268243d A41: Priority — це значення пріоритету цієї групи подів.
  70ae9491bfa0ad28 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: Коли ввімкнено контролер допуску Priority, він не дає користувачам задавати це поле.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на підставі PriorityClassName.
  b8a39bd36217d2bb 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: Це поле незмінне.
  14ba0f6df0311bdd 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- 58e6d1d41b3f47b3 A7A4A69: PriorityClassName визначає пріоритет, який слід ураховувати під час планування цієї групи подів.
  ea622c57c58bdb04 deca199fac7ada98 A52A2A4A7: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  96409a7fced26c82 99a65835657cc6bb A46A7A4A5A2A4A104: Інакше воно перевіряється й визначається подібно до PriorityClassName у PodGroupTemplate (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний типовий клас пріоритету, якщо такий існує.
  2f963e1f848f3f5c 3bfe55e6fd18bc28 A38: Інакше пріоритет групи подів дорівнюватиме нулю).
  7fb5bd6d90a2250a b42f8eab4ad6d16b A19: Це поле незмінне.
  db53650cdc9545e1 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- 41d2ce6247265320 A7A17A7A21A13: ResourceClaims визначає, які обʼєкти ResourceClaim можуть спільно використовуватися подами групи.
  301c45aae8f7abb5 0a9f4145baa21297 A32A2A34A3A7A19A2A17: Поди споживають пристрої, виділені для запиту на ресурс обʼєкта PodGroup, визначаючи у власному Spec.ResourceClaims запит, що точно відповідає запиту PodGroup.
  e312cb41ceaa8937 7fe6507617ace9c1 A43A7A6A7A4A7: Цей запит повинен мати те саме імʼя й посилатися на той самий ResourceClaim або ResourceClaimTemplate.
- 7374ed1805251876 A40AAAA7A7A25: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості DRAWorkloadResourceClaims.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 32db14b3df5f79d7 A9A63A2A4: SchedulingConstraints визначає необовʼязкові обмеження планування (наприклад, топологію) для цього обʼєкта PodGroup.
  d225211d5e60c23d deca199fac7ada98 A52A2A4A7: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  e22a7bfc2b0bf4bc b42f8eab4ad6d16b A19: Це поле незмінне.
  f4289306ae89c4ea aa2335fa1ed19361 A30A7A4A7A29: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 A9A51A2A4: SchedulingPolicy визначає політику планування для цього екземпляра PodGroup.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: Очікується, що контролери заповнюватимуть це поле, копіюючи його з PodGroupTemplate.
  1715639d1fbf4d99 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 8edc9fb5f6a319b0 A2A4A51: PodGroupStatus представляє відомості про статус групи подів.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- a14c10419cce4448 A44A2A10: Conditions представляє останні спостереження за станом обʼєкта PodGroup.
- 0894d1f93205e100 A2A4A8A55: '"PodGroupScheduled": указує, чи задоволено вимогу планування.'
- 1c0fd843224653f5 A9A5A18A2A56: '"DisruptionTarget": указує, чи буде роботу PodGroup невдовзі завершено через переривання, як-от витіснення.'
- d0683e697306c66e A17A2A4A17: 'Відомі причини для стану PodGroupScheduled:'
- 998e45ed3d84e944 A12A2A2A102: '"Unschedulable": PodGroup неможливо запланувати через обмеження ресурсів, правила спорідненості чи антиспорідненості або недостатню ємність для всієї групи.'
- ff04f187734d8f0d A8A4A2A2A90A20: '"SchedulerError": PodGroup неможливо запланувати через внутрішню помилку, що сталася під час планування, наприклад через помилки розбору nodeAffinity.'
- 0ec97ccb9906afa6 A17A9A14: 'Відомі причини для стану DisruptionTarget:'
- a41ca008dd3f85d7 A9A1A8A2A2A57A2A7A3: '"PreemptionByScheduler": планувальник витіснив PodGroup, щоб звільнити місце для обʼєктів PodGroup або подів із вищим пріоритетом.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 337f47a7b92125fa A2A4A60: PodGroupTemplate представляє шаблон для набору подів із політикою планування.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: DisruptionMode визначає режим, у якому можна переривати певний обʼєкт PodGroup.
  69609a8396242878 d26903eb54a33573 A4A2A2A4: Одне зі значень Pod, PodGroup.
  db9f47b198d0ef50 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- e270b37d1a2fe01c A28A2A4A16A7: Name — це унікальний ідентифікатор PodGroupTemplate у межах Workload.
  8d6e8def01b697fe ab9e0f31eb2efba5 A8AAA5: Він має бути міткою DNS.
  d182358f0e16b902 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 13613c452be8b3af A61: Priority — це значення пріоритету груп подів, створених із цього шаблону.
  8491034293cc6309 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  bda5fb223fae1c10 36bdced7b70aae71 A3A7A8A53: Коли ввімкнено контролер допуску Priority, він не дає користувачам задавати це поле.
  4d67c2d1b546bef9 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на підставі PriorityClassName.
  897f71ef80c816a2 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  b0fc20283f3bc443 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 A7A4A91: PriorityClassName указує пріоритет, який слід ураховувати під час планування групи подів, створеної з цього шаблону.
  7ddf963ae0e12f3a 457ce252b6e28315 A94: Якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний типовий клас пріоритету, якщо такий існує.
  af84610a852b6a5a e1cfbb87025ec807 A68: Інакше пріоритет груп подів, створених із цього шаблону, дорівнюватиме нулю.
  8cf0346c73dd3450 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 A9A63A2A4A7: SchedulingConstraints визначає необовʼязкові обмеження планування (наприклад, топологію) для цього PodGroupTemplate.
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 713dc95becf76edd A9A38A2A4A7: SchedulingPolicy визначає політику планування для цього PodGroupTemplate.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 6ef363b5888a9650 A2A4A7A19A2A33A7: PodGroupTemplateReference посилається на шаблон PodGroup, визначений у якомусь обʼєкті (наприклад, Workload).
  8b9393d35768e3f7 af7edea21742d999 A27: Потрібно задати рівно одне посилання.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- 4528166547714c4b A20A2A4A16A35A2A4: Workload посилається на PodGroupTemplate в обʼєкті Workload, який було використано для створення PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- 30eca3724a87bf3f A7A39A2A4: TopologyConstraint визначає топологічне обмеження для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- 6328a5960ce08052 A60: Key задає ключ мітки вузла, що представляє домен топології.
  8b0b482083084462 d2f9378e390368cf A15A2A46: Усі поди в PodGroup потрібно розмістити разом в одному екземплярі домену.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: Різні обʼєкти PodGroup можуть потрапити в різні екземпляри домену, навіть якщо походять від того самого PodGroupTemplate.
  02c91cb6cc450001 b9566d4018b387f5 A31: 'Приклади: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8a80b13a5ca9e478 A4A4A5A58: TypedLocalObjectReference дає змогу послатися на типізований обʼєкт у тому самому просторі імен.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: APIGroup — це група ресурсу, на який указує посилання.
  912b015fd046c2c0 b2aa7e531fdadbd1 A1AAAA23A18AAA5: Якщо поле APIGroup порожнє, зазначений Kind має належати до основної групи API.
  d5dd11ddb6fd964e cf4bbd8a44af9176 A32AAAA14: Для будь-яких інших сторонніх типів задавати APIGroup обовʼязково.
  b6609f902bd2a137 c2bc9f6e311bea22 A8AAA9: Значення має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 5d1ee27aca32028e A37: Kind — це тип ресурсу, на який указує посилання.
  48caf72d86c6ca39 9b9613b958f07c87 A23: Значення має бути іменем сегмента шляху.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- e02d8320284438cc A37: Name — це імʼя ресурсу, на який указує посилання.
  21967f45559d92aa 9b9613b958f07c87 A23: Значення має бути іменем сегмента шляху.
io.k8s.api.scheduling.v1alpha2.Workload:
- 7eded58f18881a59 A177: Workload дає змогу виразити обмеження планування, які слід використовувати під час керування життєвим циклом робочих навантажень з погляду планування, зокрема на фазах планування, витіснення, виселення та інших.
  46151ed61357206c 6fd875c3a5cf4c74 A7AAA24A6A18: API Workload вмикається й вимикається функціональною можливістю GenericWorkload.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- d6cbf642607ba3a4 A31A7: Spec визначає бажану поведінку обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- 85f6bbecaba354fa A15A8: Items — це список обʼєктів Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- 5e9a778040cd013f A7A2A4A7A21A2A4A16A13: WorkloadPodGroupTemplateReference посилається на PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- fa12352f2f839795 A2A4A7A13A2A4A20A13: PodGroupTemplateName визначає імʼя PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- 114620e000a8b163 A7A22A13: WorkloadName визначає імʼя обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: ControllerRef — це необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: Це поле призначено для інструментів на зразок CLI, щоб надавати зворотне посилання на початкове визначення робочого навантаження.
  81bc504592053018 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb A2A4A41A7: PodGroupTemplates — це список шаблонів, з яких складається Workload.
  a7a1aafc6001ad92 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  6553dc25a349dd8f b42f8eab4ad6d16b A19: Це поле незмінне.
