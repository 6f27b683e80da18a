# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- fdb9e22ca01b9b81 A7A65: Зіставляє імʼя класу пріоритету з цілочисловим значенням пріоритету.
  a0b54732b1c05fce ef564d124edce0b0 A27: Значенням може бути будь-яке допустиме ціле число.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0 94: Довільний рядок, який зазвичай пояснює, коли слід використовувати цей клас пріоритету.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 2d7dabd4374cb603 6A26A7A78: Визначає, чи має цей PriorityClass задавати стандартний пріоритет для подів, що не мають жодного класу пріоритету.
  c4167cf277f64970 ae7bbe64c839501c A6A7A23A6: Лише один PriorityClass можна позначити як `globalDefault`.
  ae1684110aa94ce6 1784585586072446 A19A7A27A55A7A36: Проте якщо поле `globalDefault` має значення true в кількох обʼєктах PriorityClass, стандартним пріоритетом стане найменше з їхніх значень пріоритету.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f 49: Цілочислове значення цього класу пріоритету.
  797e0d6081ae5c19 6f68379eec69d8cc A81: Це фактичний пріоритет, який отримують поди, коли в їхній специфікації вказано імʼя цього класу.
io.k8s.api.scheduling.v1.PriorityClassList:
- 1467d399cc42d5bc A7A4A33: Колекція класів пріоритету.
io.k8s.api.scheduling.v1.WorkloadTopologyConstraint:
- 8cb35746037d36ec A7A7A78: Топологічне обмеження для групи подів, якою керує контролер робочого навантаження.
io.k8s.api.scheduling.v1.WorkloadTopologyConstraint/key:
- 6328a5960ce08052 61: Ключ мітки вузла, яка позначає домен топології.
  f6c95633339dde7f 6ade9107c1253ff3 A15A2A6A8A2A46: Усі поди в PodGroup (або CompositePodGroup) потрібно розмістити разом в одному екземплярі домену.
  1580bc40fcf41fab 8b50706616fe496c A82: Різні групи можуть потрапити в різні екземпляри домену, навіть якщо походять від того самого шаблону.
  9bb3030ec66b9f39 4f525ae0371bb09a A89A2A4A8A2A29: Вузли, на яких цієї мітки немає або її значення порожнє, не належать до жодного екземпляра домену, тож поди з PodGroup/CompositePodGroup не можна запланувати на них.
  1e4bac7291dbb8a5 b9566d4018b387f5 A31: 'Приклади: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 9a87173fcb823d7a A2A51: Набір подів зі спільною політикою планування.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- e8ed56168507ba13 A28A2A13A7: Унікальний ідентифікатор PodGroup у межах Workload.
  de407300e5a2479b ab9e0f31eb2efba5 A8AAA5: Має бути міткою DNS.
  0076963f5209d607 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- ffb7c0f3ce2c9ac0 A38A2A4: Політика планування для цього PodGroup.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- f235d8799c44f41c A2A4A42A2A4: Конфігурація планування для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha1.Workload:
- ae9c66fc483dd48a A171: 'Дає змогу задати обмеження планування, які слід враховувати в тих фазах життєвого циклу робочих навантажень, що стосуються планування: під час самого планування, витіснення, виселення тощо.'
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- cf1cbd5172c28ada A10AAA9: Імʼя має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: Необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: Завдяки цьому полю інструменти на зразок CLI можуть надати посилання на початкове визначення робочого навантаження.
  0b40af621ae5ba0e a40dc82148b52836 A23: Задане значення не можна змінити.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- 26bbc9aa2d04086d A2A38A7: Список груп подів, з яких складається Workload.
  74a155daaa9bb3a6 5406edb3b621a8d1 A28: Максимальна кількість груп подів — 8.
  ceb1c242709b54c8 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 37d02a4521847143 A4A9A26A39: Вказує, що слід застосовувати стандартне планування Kubernetes.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 1538b92135d2f1af A3A9A42: Параметри групового планування (gang scheduling).
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df A2A109: Мінімальна кількість подів, які водночас мають бути вже заплановані або придатні до планування, щоб планувальник допустив усю групу.
  823e04e4683d255f bb17e2c356bc2ecc A23: Значення має бути додатним цілим числом.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 01a61de2b9714e5d A2A51: Конкретна група подів, яка існує під час виконання.
  47e4d764933a6271 eaaaf1fbfef5c376 A2A36A2AAAA2A9A10A4A8: Контролери робочих навантажень (Job, LWS, JobSet тощо) створюють обʼєкти PodGroup з Workload.podGroupTemplates.
  1599789b8ceff708 e8f18a741f7bc84b A2A4AAA24A6A18: Доступність API PodGroup залежить від функціональної можливості GenericWorkload.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- 79b0206b99c133cd A30A2A4: Бажаний стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- 6857c14166e827ca A43A2A4: Поточний зафіксований стан обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348 32: Список ресурсів {item}.
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e77effb8fee703b1 A15A2A5: Список обʼєктів PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- 3b1929b06c76657d A2A4A7A24A7A29A7A4A29A7A10A2A4: Посилається рівно на один ResourceClaim — безпосередньо або через імʼя ResourceClaimTemplate, з якого потім створюється ResourceClaim для PodGroup.
- 38e97457eab6896a A39A7A13A2A4: Доповнює посилання імʼям, яке однозначно ідентифікує ResourceClaim у межах PodGroup.
  85e3e66cac4fc50e 1a7cc66f5212a6d2 A22A7A36A3A7A5: Поди, яким потрібен доступ до ResourceClaim, задають відповідне посилання у власному полі Spec.ResourceClaims.
  b11c7e04aaa4aad9 87aec26ee7993ba4 A2A31A2A17: Усі поля заявки пода мають точно збігатися з полями заявки PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 54d7128f77355c1c A47A2A4: Імʼя, що однозначно ідентифікує цю заявку на ресурс у межах PodGroup.
  7b6373502001f3be 56f4467b1a5a808e A10AAAAAAAA: Значення має бути у форматі DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- d939c0355018a30b A7A4A15A7A34A2A4: Імʼя обʼєкта ResourceClaim у тому самому просторі імен, що й цей PodGroup.
  1863208f07d4b48b b8ac50bd584b7e11 A2A7A24A2A30: ResourceClaim буде зарезервовано для PodGroup, а не для окремих подів групи.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- b764b927fc1bfb7e A7A4A7A15A7A4A37A2A4: Імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен, що й цей PodGroup.
- 66b592aeb8eb9996 A32A7A26A2A4: За шаблоном буде створено новий ResourceClaim, привʼязаний до цього PodGroup.
  29eed29df0de64f5 1c5f175f4be6982d A7A2A16A7A21: Коли цей обʼєкт PodGroup видалять, буде видалено й ResourceClaim.
  8d9fc5d25087ac0a 571c4cc3c3e46c0f A2A2A84A7A47A4A7: Унікальне імʼя ResourceClaim буде утворено з імені PodGroup, імені ресурсу та згенерованої частини й записано в podgroup.status.resourceClaimStatuses.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- d6131ba3bf656d17 A2A4A7A4A18A2A4A12A2A4A7A20A7A4A7: Зберігається в PodGroupStatus для кожного PodGroupResourceClaim, що посилається на ResourceClaimTemplate.
  2cd5158f6086dcf4 12adde30814e51c0 A42A7A4: Містить згенероване імʼя відповідного обʼєкта ResourceClaim.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 54d7128f77355c1c A47A2A4: Імʼя, що однозначно ідентифікує цю заявку на ресурс у межах PodGroup.
  1c2912e12ca3633b 03c6a2a5fe3d9c8f A50A37AAAAAAAA: Значення має збігатися з імʼям запису в podgroup.spec.resourceClaims, а отже, мати формат DNS_LABEL.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 0ee94b8f7dfe7db2 A7A4A17A7A26A2A23A2A4: Імʼя обʼєкта ResourceClaim, згенерованого для PodGroup у просторі імен цього PodGroup.
  32519d3825190b92 d8d349592e3b2455 A27A7A19: Якщо не задано, генерувати ResourceClaim не було потреби.
  e99419012e0c65e4 55debf25855e99d0 A22A32: У такому разі запис podgroup.spec.resourceClaims можна ігнорувати.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 5bdca18ec8d0c638 A2A4A9A52A2A4: Обмеження планування (наприклад, топологічні) для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- 8adb2951d7136bcd A50: Топологічні обмеження для групи подів.
  0c798dabdc489f72 2b7226b0a67a3c03 A51: Наразі можна вказати лише одне топологічне обмеження.
  06e99fcfd8058ebb 90c1c336d9c92e3c A23: У майбутньому це може змінитися.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: Конфігурація планування для обʼєкта PodGroup.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 A65A27: Вказує, що поди цієї групи слід планувати стандартним для Kubernetes способом.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 167930501cb4b16c A77: Вказує, що поди цієї групи слід планувати за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79 33: Бажаний стан обʼєкта {item}.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: Режим розладу, допустимий для цього обʼєкта PodGroup.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate.
  310531b01155a1c1 d26903eb54a33573 A4A2A2A4: 'Одне зі значень: Pod, PodGroup.'
  9562afcf17e0f763 f72233c9d353e53a A9A9: Якщо не задано, стандартно використовується Pod.
  72c42a65c1e62c23 b42f8eab4ad6d16b A19: Це поле незмінне.
  a2bd91a55c29e55a 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
- 4a0bc1ed02488fee 61: означає, що розлад або витіснення допустимі для кожного пода незалежно від інших.
  83c8b0828110ec30 f86dbc4ae9930e53 A51A2A4: Це не залежить від того, які саме поди зараз працюють у цьому PodGroup.
- 7b9811ce6faef37e 17A2A41: означає, що розлад або витіснення мають охоплювати відразу весь PodGroup.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- b52519adf20f5a6d A2A4A7A22A2A31A29A2A4: Необовʼязкове посилання на шаблон PodGroup, який міститься в іншому обʼєкті (наприклад, Workload) і за яким створено цей PodGroup.
  89dd4daf27fb2790 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- 128e85fa3268243d A41: Значення пріоритету цієї групи подів.
  70ae9491bfa0ad28 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  b8a39bd36217d2bb 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: Це поле незмінне.
  14ba0f6df0311bdd 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- db53650cdc9545e1 A7A4A69A52A2A4A7A46A7A4A5A2A4A104A38A19A30A7A4A29: Пріоритет, який слід враховувати під час планування цієї групи подів. Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate. Інакше його значення перевіряється й визначається подібно до PriorityClassName у PodGroupTemplate (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас за його наявності; інакше пріоритет групи подів дорівнюватиме нулю). Це поле незмінне. Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- 41d2ce6247265320 A7A17A7A21A13: Визначає, які обʼєкти ResourceClaim можуть бути спільними для подів групи.
  301c45aae8f7abb5 0a9f4145baa21297 A32A2A34A3A7A19A2A17: Щоб використовувати пристрої, виділені за заявкою PodGroup, под оголошує у власному полі Spec.ResourceClaims заявку, яка точно збігається із заявкою PodGroup.
  e312cb41ceaa8937 7fe6507617ace9c1 A43A7A6A7A4A7: Заявка повинна мати те саме імʼя й посилатися на той самий обʼєкт ResourceClaim або ResourceClaimTemplate.
- 7374ed1805251876 A40AAAA7A7A25: Це альфа-поле, яке потребує ввімкненої функціональної можливості DRAWorkloadResourceClaims.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 32db14b3df5f79d7 A9A63A2A4: Необовʼязкові обмеження планування (наприклад, топологічні) для цього обʼєкта PodGroup.
  d225211d5e60c23d deca199fac7ada98 A52A2A4A7: Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate.
  e22a7bfc2b0bf4bc b42f8eab4ad6d16b A19: Це поле незмінне.
  f4289306ae89c4ea aa2335fa1ed19361 A30A7A4A7A29: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 A9A51A2A4: Політика планування для цього екземпляра PodGroup.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate.
  1715639d1fbf4d99 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 8edc9fb5f6a319b0 A2A4A51: Відомості про статус групи подів.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- a14c10419cce4448 A44A2A10: Останні зафіксовані відомості про стан обʼєкта PodGroup.
- 0894d1f93205e100 A2A4A8A55: '"PodGroupScheduled": вказує, чи задоволено вимогу планування.'
- 1c0fd843224653f5 A9A5A18A2A56: '"DisruptionTarget": вказує, чи буде роботу PodGroup невдовзі завершено через розлад, як-от витіснення.'
- d0683e697306c66e A17A2A4A17: 'Відомі причини для умови PodGroupScheduled:'
- 998e45ed3d84e944 A12A2A2A102: '"Unschedulable": PodGroup неможливо запланувати через ресурсні обмеження, правила спорідненості чи антиспорідненості або недостатню ємність для всієї групи.'
- ff04f187734d8f0d A8A4A2A2A90A20: '"SchedulerError": PodGroup неможливо запланувати через внутрішню помилку, що сталася під час планування, наприклад через помилки розбору nodeAffinity.'
- 0ec97ccb9906afa6 A17A9A14: 'Відомі причини для умови DisruptionTarget:'
- a41ca008dd3f85d7 A9A1A8A2A2A57A2A7A3: '"PreemptionByScheduler": планувальник витіснив PodGroup, щоб звільнити місце для обʼєктів PodGroup або подів із вищим пріоритетом.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 337f47a7b92125fa A2A4A60: Шаблон набору подів із політикою планування.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: Режим розладу, допустимий для цього обʼєкта PodGroup.
  69609a8396242878 d26903eb54a33573 A4A2A2A4: 'Одне зі значень: Pod, PodGroup.'
  db9f47b198d0ef50 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- e270b37d1a2fe01c A28A2A4A16A7: Унікальний ідентифікатор PodGroupTemplate у межах Workload.
  8d6e8def01b697fe ab9e0f31eb2efba5 A8AAA5: Має бути міткою DNS.
  d182358f0e16b902 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 13613c452be8b3af A61: Значення пріоритету груп подів, створених із цього шаблону.
  8491034293cc6309 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  bda5fb223fae1c10 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  4d67c2d1b546bef9 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  897f71ef80c816a2 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  b0fc20283f3bc443 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 A7A4A91: Пріоритет, який слід враховувати під час планування групи подів, створеної з цього шаблону.
  7ddf963ae0e12f3a 457ce252b6e28315 A94: Якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас пріоритету, якщо такий існує.
  af84610a852b6a5a e1cfbb87025ec807 A68: Інакше пріоритет груп подів, створених із цього шаблону, дорівнюватиме нулю.
  8cf0346c73dd3450 491d218cd2c8d22b A30A7A4A29: Це поле доступне, лише коли ввімкнено функціональну можливість WorkloadAwarePreemption.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 A9A63A2A4A7: Необовʼязкові обмеження планування (наприклад, топологічні) для цього PodGroupTemplate.
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 713dc95becf76edd A9A38A2A4A7: Політика планування для цього PodGroupTemplate.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 6ef363b5888a9650 A2A4A7A19A2A33A7: Посилання на шаблон PodGroup, визначений у певному обʼєкті (наприклад, Workload).
  8b9393d35768e3f7 af7edea21742d999 A27: Потрібно задати рівно одне посилання.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- 4528166547714c4b A20A2A4A16A35A2A4: Посилання на PodGroupTemplate в обʼєкті Workload, за яким створено PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- 30eca3724a87bf3f A7A39A2A4: Топологічне обмеження для обʼєкта PodGroup.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- 6328a5960ce08052 A60: Ключ мітки вузла, яка позначає домен топології.
  8b0b482083084462 d2f9378e390368cf A15A2A46: Усі поди в PodGroup потрібно розмістити разом в одному екземплярі домену.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: Різні обʼєкти PodGroup можуть потрапити в різні екземпляри домену, навіть якщо походять від того самого PodGroupTemplate.
  02c91cb6cc450001 b9566d4018b387f5 A31: 'Приклади: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8a80b13a5ca9e478 A4A4A5A58: Дає змогу послатися на типізований обʼєкт у тому самому просторі імен.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: Група ресурсу, на який вказує посилання.
  912b015fd046c2c0 b2aa7e531fdadbd1 A1AAAA23A18AAA5: Якщо поле APIGroup порожнє, вказаний Kind має належати до основної групи API.
  d5dd11ddb6fd964e cf4bbd8a44af9176 A32AAAA14: Для всіх інших, сторонніх типів задавати APIGroup обовʼязково.
  b6609f902bd2a137 c2bc9f6e311bea22 A8AAA9: Значення має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 5d1ee27aca32028e A37: Вид ресурсу, на який вказує посилання.
  48caf72d86c6ca39 9b9613b958f07c87 A23: Значення має бути імʼям, допустимим як сегмент шляху.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- e02d8320284438cc A37: Імʼя ресурсу, на який вказує посилання.
  21967f45559d92aa 9b9613b958f07c87 A23: Значення має бути імʼям, допустимим як сегмент шляху.
io.k8s.api.scheduling.v1alpha2.Workload:
- 7eded58f18881a59 A177: 'Дає змогу задати обмеження планування, які слід враховувати в тих фазах життєвого циклу робочих навантажень, що стосуються планування: під час самого планування, витіснення, виселення тощо.'
  46151ed61357206c 6fd875c3a5cf4c74 A7AAA24A6A18: Доступність API Workload залежить від функціональної можливості GenericWorkload.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- d6cbf642607ba3a4 A31A7: Бажана поведінка обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- 85f6bbecaba354fa A15A8: Список обʼєктів Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- 5e9a778040cd013f A7A2A4A7A21A2A4A16A13: Посилання на PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- fa12352f2f839795 A2A4A7A13A2A4A20A13: Імʼя PodGroupTemplate в обʼєкті Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- 114620e000a8b163 A7A22A13: Імʼя обʼєкта Workload.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: Необовʼязкове посилання на керівний обʼєкт, як-от Deployment або Job.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: Завдяки цьому полю інструменти на зразок CLI можуть надати посилання на початкове визначення робочого навантаження.
  81bc504592053018 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb A2A4A41A7: Список шаблонів, з яких складається Workload.
  a7a1aafc6001ad92 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  6553dc25a349dd8f b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.AllCompositeDisruptionMode:
- 6807fb151fa1a30a A2A8A9A23A8A2A41: Означає, що розлад або витіснення допустимі лише для всіх дочірніх елементів CompositePodGroup разом.
io.k8s.api.scheduling.v1alpha3.CompositeBasicSchedulingPolicy:
- eba9618eed7b496d A8A4A9A85: Вказує, що групи, які належать до складеної групи, слід планувати незалежно одна від одної.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode:
- 52658d3828d93e6e A8A9A69: Визначає, які розлади допустимі для окремих компонентів складеної групи подів.
  4147406642292678 a00f474dd0500a59 A22: Потрібно задати рівно один режим.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode/all:
- 779fbfd8933cc496 59: Вказує, що розлад допустимий лише для всіх дочірніх груп разом.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode/single:
- 160176fb8c2d825b 73: Вказує, що розлад допустимий для кожної дочірньої групи незалежно від інших.
io.k8s.api.scheduling.v1alpha3.CompositeGangSchedulingPolicy:
- 0401322cc4d3d1b8 A8A3A9A98: Вказує, що групи, які належать до складеної групи, слід планувати за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha3.CompositeGangSchedulingPolicy/minGroupCount:
- 891fddc2408464d2 3A4A116: Мінімальна кількість дочірніх груп, які водночас мають бути вже заплановані або придатні до планування, щоб планувальник допустив усю групу.
  ab9fad684a4f058d bb17e2c356bc2ecc A23: Значення має бути додатним цілим числом.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup:
- eee76c45445b2f65 A8A2A56: Конкретне обʼєднання груп подів, яке існує під час виконання.
  2ed081c282e961cf 7b49ba7ec270069f A8A2A36AAAA2A9A16A2A4A8: Контролери робочих навантажень (LWS, JobSet тощо) створюють обʼєкти CompositePodGroup з Workload.compositePodGroupTemplates.
  12ef3db3379d1b33 79946138ee0055cd A8A2A4AAA24A8A2A15: Доступність API CompositePodGroup залежить від функціональної можливості CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup/spec:
- 137bb11714eac3bd 31A8A2A4: Бажаний стан обʼєкта CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup/status:
- 661d50f309f21013 44A8A2A4: Поточний зафіксований стан обʼєкта CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupList/items:
- 8d24d82527a9d4bb A15A8A2A5: Список обʼєктів CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingConstraints:
- 5a010b5b28df61ed A8A2A4A9A52A8A2A4: Обмеження планування (наприклад, топологічні) для обʼєкта CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingConstraints/topology:
- 365c0a9b63929793 60: Топологічні обмеження для складеної групи подів.
  eac19b726af9ab1c 2b7226b0a67a3c03 A51: Наразі можна вказати лише одне топологічне обмеження.
  1da8035a485665c3 90c1c336d9c92e3c A23: У майбутньому це може змінитися.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy:
- 4428cfa303e533d3 A8A2A4A9A42A8A2A4: Конфігурація планування для обʼєкта CompositePodGroup.
  a8d0fa63e07c744d 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy/basic:
- 72d266ad0999116f 77: Вказує, що групи в цій складеній групі слід планувати незалежно одна від одної.
  4bd8b999323f4d1e b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy/gang:
- 53a43f20ba7e3ac7 89: Вказує, що групи в цій складеній групі слід планувати за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec:
- 41fc0a08d0166f1e A8A2A4A27A8A2A4: Бажаний стан обʼєкта CompositePodGroup.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/disruptionMode:
- ffebd21ac48d7d78 10A30A8A2A18: Режим розладу, допустимий для цього обʼєкта CompositePodGroup.
  bbab37bcacc81a76 72182cb7951d5e00 A52A8A2A4A7: Контролери мають заповнювати це поле, копіюючи його з CompositePodGroupTemplate.
  c48b2770b2a2b417 58d7305b119278a9 A4A5A2: 'Одне зі значень: Single, All.'
  f61bd114bf8187bb c4fcb003f1339ac3 A9A12: Якщо не задано, стандартно використовується Single.
  2a06db5a6f30941e b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/parentCompositePodGroupName:
- 8e42fe2c8935dff9 6A8A2A4A91: Імʼя батьківської складеної групи подів у тому самому просторі імен, що й ця складена група подів.
  016284a2629b7915 7bd91ffb777f0b57 A8AAA4: Має бути імʼям DNS.
  c341b564ac4a7f0a 562806f0bb2d5044 A60: Якщо nil, ця складена група подів є коренем ієрархії робочого навантаження.
  d8e1ad8879b2becf b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/preemptionPolicy:
- 4d40fca66ac360dd 10A10A48: Політика витіснення подів і груп подів із нижчим пріоритетом.
  1536ee026ef9ec45 63fc517f1016793e A4A4A6A4A7: 'Одне зі значень: Never, PreemptLowerPriority.'
  82e5f0cac6e9bfee 9e7e93dc5f95289f A9A6A4A14: Якщо не задано, стандартно — PreemptLowerPriority.
  d42ab1ae50d707a3 63ff5b5143accf02 A3A7A8A42A7A4A16A6A4A23A7A4: Якщо контролер допуску Priority увімкнено, він заповнює це поле на основі PriorityClassName, а якщо в PriorityClass значення не задано, використовує PreemptLowerPriority.
  7ae8ac9307c583a8 b42f8eab4ad6d16b A19: Це поле незмінне.
  117288f8d9e2d3d4 20abe24ed9587b00 A30A2A4A9A25: Це поле доступне, лише коли ввімкнено функціональну можливість PodGroupPreemptionPolicy.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/priority:
- d0d8b9e7dbf6c56e 51: Значення пріоритету цієї складеної групи подів.
  a240b256d5ba24cd b74b05a1d0c2a54a A73: Різні компоненти системи використовують це поле, щоб визначити пріоритет складеної групи подів.
  a0474894a295160a 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  0263a71f429ee9a5 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  16313a34a637da7c 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  9eb16405fe053774 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/priorityClassName:
- 3a2b0c57239cbe04 8A4A61A8A2A4A52A8A2A4A7A54A7A4A10A100A47A19: Пріоритет, який слід враховувати під час планування цього CompositePodGroup. Контролери мають заповнювати це поле, копіюючи його з CompositePodGroupTemplate. Якщо не вказано, значення перевіряється й визначається подібно до поля PriorityClassName у подах (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас за його наявності; інакше пріоритет складеної групи подів дорівнюватиме нулю). Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/schedulingConstraints:
- c8597f88fe5b7712 10A63A8A2A4: Необовʼязкові обмеження планування (наприклад, топологічні) для цього CompositePodGroup.
  c99d7efef135429a 72182cb7951d5e00 A52A8A2A4A7: Контролери мають заповнювати це поле, копіюючи його з CompositePodGroupTemplate.
  b7477b4988112e45 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/schedulingPolicy:
- 3f18f2566ede0046 10A51A8A2A4: Політика планування для цього екземпляра CompositePodGroup.
  b18faf83e5d969dd 72182cb7951d5e00 A52A8A2A4A7: Контролери мають заповнювати це поле, копіюючи його з CompositePodGroupTemplate.
  003e243c254319b2 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/workloadRef:
- 611b0d70b70d6c6e 8A22A8A2A21A35A8A2A4: Посилання на необовʼязковий шаблон CompositePodGroup в обʼєкті Workload, за яким створено цей CompositePodGroup.
  239f732940aa605a 7d4dd646b1f8e531 A18: Обовʼязкове поле.
  8652b0d24c24bd86 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupStatus:
- 70858a171480f95c A8A2A4A60: Відомості про статус складеної групи подів.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupStatus/conditions:
- 7bd0135f0a79a42c 45A8A2A10: Останні зафіксовані відомості про стан обʼєкта CompositePodGroup.
- 1fc4a285b85a0faa A6A4A70: '"Invalid": набуває значення True, коли kube-scheduler, перевіряючи групу під час виконання, виявляє недопустиму структуру.'
  8d9b1b84b68f4562 56027ee3e6d474a6 A122A8: Поле `message` описує конкретне порушення структури (як-от виявлений цикл, перевищення максимальної глибини 4 або посилання на кілька різних обʼєктів Workload).
- 478fa4d62440b585 A8A2A4A8A8A68A8A2A20: '"CompositePodGroupInitiallyScheduled": вказує, чи задоволено загальну вимогу планування для піддерева цього CompositePodGroup.'
  26bc38fcc558dd7e 8b81c5ef15564518 A29A47A69: Щойно ця умова набуває статусу True, вона вже ніколи не повертається до False (цей стан остаточний), навіть якщо згодом поди буде видалено й обмеження групи більше не виконуватимуться.
- ca91ba42b4f31c00 A9A5A18A8A2A56: '"DisruptionTarget": вказує, чи буде роботу CompositePodGroup невдовзі завершено через розлад, як-от витіснення.'
- f1a0553b17d2c549 A8A4A2A8A2A71: '"SchedulerError": CompositePodGroup неможливо запланувати через внутрішню помилку, що сталася під час планування.'
- 6dc941313b36b4c3 A9A1A8A2A8A2A87: '"PreemptionByScheduler": у циклі витіснення планувальник вибрав CompositePodGroup як ціль, щоб звільнити місце для обʼєктів із вищим пріоритетом.'
- 9f117f8c6fcc7232 A12A2A8A2A96: '"Unschedulable": піддерево CompositePodGroup не вдалося розмістити через ресурсні обмеження, правила спорідненості чи антиспорідненості або топологічні обмеження.'
- e1a7d4884bf63162 A17A8A2A4A8A17: 'Відомі причини для умови CompositePodGroupInitiallyScheduled:'
io.k8s.api.scheduling.v1alpha3.SingleCompositeDisruptionMode:
- ea5781b72502ca7c A5A8A9A33A8A2A42: Означає, що розлад або витіснення допустимі для кожного дочірнього елемента CompositePodGroup незалежно від інших.
io.k8s.api.scheduling.v1alpha3.TopologyConstraint/key:
- 6328a5960ce08052 61: Ключ мітки вузла, яка позначає домен топології.
  8b0b482083084462 d2f9378e390368cf A15A2A46: Усі поди в PodGroup потрібно розмістити разом в одному екземплярі домену.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: Різні обʼєкти PodGroup можуть потрапити в різні екземпляри домену, навіть якщо походять від того самого PodGroupTemplate.
  9fbe99762a863841 f56ff34327dcfe85 A89A2A29: Вузли, на яких цієї мітки немає або її значення порожнє, не належать до жодного екземпляра домену, тож поди з PodGroup не можна запланувати на них.
  15b0727d317e9b94 b9566d4018b387f5 A31: 'Приклади: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1beta1.AllDisruptionMode:
- 1f09f7d6cb9e983b A2A9A50: Вказує, що розлад допустимий лише для всіх дочірніх елементів разом.
io.k8s.api.scheduling.v1beta1.CompositeGangSchedulingPolicy/minGroupCount:
- 891fddc2408464d2 3A4A116: Мінімальна кількість дочірніх груп, які водночас мають бути вже заплановані або придатні до планування, щоб планувальник допустив усю групу.
  ab9fad684a4f058d bb17e2c356bc2ecc A23: Значення має бути додатним цілим числом.
  9d8342c1371d0bcc 83d208c3f4e390cc A41: Це поле можна змінювати, щоб масштабувати робоче навантаження.
- 5f62f32938bfa6a9 A56: Зауважте, що планувальник працює за моделлю кінцевої узгодженості (eventual consistency).
  4f706e2a4955381d ff65f6fdaa2f5079 A11A4A75: Зміни minGroupCount поширюються із затримкою, тож можуть впливати на рішення планувальника не відразу.
  dc4fd93349adbf42 3b404c106a3b89aa A4A4A102: Якщо оновити minGroupCount під час циклу планування цієї групи, нове значення може набути чинності лише в наступному циклі.
  e64b62b0a93a20e3 b82d4b00e90a5a9c A10A4A142: 'Крім того, minGroupCount враховується лише під час планування: зміни цього поля стосуються тільки подів, які розглядатимуться в наступних циклах, і не впливають на вже заплановані.'
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy:
- 4428cfa303e533d3 A8A2A4A9A42A8A2A4: Конфігурація планування для обʼєкта CompositePodGroup.
  a8d0fa63e07c744d 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
  6cc56df1e8857676 288acce95ce0e6ab A48A6A8: Політику вибирають під час створення, задаючи поле Basic або Gang.
  e3f8ec6d75ab4237 2bc81ec7400969d3 A2A8A2A35: Після створення CompositePodGroup змінити його політику не можна.
  5295ed464e478f3a ed89958e4010ebbe A80: Після створення можна оновлювати ті поля вибраної політики, для яких це дозволено.
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy/basic:
- 72d266ad0999116f 77: Вказує, що групи цієї складеної групи слід планувати незалежно.
  71a1f6bd85b38007 6fd2e87bf4b5f0cc A97: Якщо задати це поле під час створення групи, для неї діятиме базове планування; згодом змінити це поле не можна.
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy/gang:
- 53a43f20ba7e3ac7 89: Вказує, що групи цієї складеної групи слід планувати за принципом «усе або нічого».
  99d1b149dbe3835d 3689d87a34cff181 A99: Якщо задати це поле під час створення групи, для неї діятиме групове планування (gang scheduling); згодом це поле не можна ні задати, ні вилучити.
  637617fa7fb8685c 903fe5b293755fe3 A5A4A15A51: Поле minGroupCount у політиці планування Gang можна змінювати й після створення групи.
io.k8s.api.scheduling.v1beta1.CompositePodGroupStatus/conditions:
- 010290ec88bb333f A8A37A8A2A33: '"Scheduled": усі обовʼязкові дочірні групи й поди цього CompositePodGroup успішно заплановано.'
- 15bf09dab0acf670 A12A2A8A2A51A4A63: '"Unschedulable": піддерево CompositePodGroup не вдалося розмістити, наприклад через невиконану вимогу minGroupCount, обмеження розміщення або недостатню ємність для його дочірніх груп.'
- 37f4028fadf926c3 A8A2A4A4A2A8A2A77: '"CompositePodGroupError": CompositePodGroup неможливо запланувати через недопустиму структуру групи, яку виявила перевірка під час виконання.'
  ba7cdf89ec755dd7 71e4773c8f47bd50 A122A8: Поле `message` описує конкретне порушення структури (як-от виявлений цикл, перевищення максимальної глибини 5 або посилання на кілька різних обʼєктів Workload).
- 44f47305a000cbce A9A1A8A2A8A2A57A8A2A5A2A7A3: '"PreemptionByScheduler": планувальник витіснив CompositePodGroup, щоб звільнити місце для обʼєктів CompositePodGroup, PodGroup або подів із вищим пріоритетом.'
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate:
- eddb43d24db4c148 A8A2A4A30A8A2A25: Шаблон обʼєкта CompositePodGroup із політикою планування.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/compositePodGroupTemplates:
- 04df7b43fcc67b83 9A2A4A39A8A2A5: Список шаблонів дочірніх обʼєктів CompositePodGroup.
  b97aae7315470157 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  67ca8eb62822eeba 547d02ab7009566d A16A8A2A4A10A2A4A17: Потрібно задати щонайменше один елемент у CompositePodGroupTemplates або PodGroupTemplates.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/disruptionMode:
- ffebd21ac48d7d78 10A30A8A2A18: Режим розладу, допустимий для цього обʼєкта CompositePodGroup.
  17e2d5d3705b93f9 58d7305b119278a9 A4A5A2: 'Одне зі значень: Single, All.'
  49ceeea79efc48e9 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/name:
- ab20326c64eb5a60 29A8A2A4A16A7: Унікальний ідентифікатор CompositePodGroupTemplate у межах Workload.
  a52e505fdf62eedc ab9e0f31eb2efba5 A8AAA5: Має бути міткою DNS.
  84b9bacf5beb8a69 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/podGroupTemplates:
- ca876329e543d348 3A4A39A2A5: Список шаблонів дочірніх обʼєктів PodGroup.
  a714a9f6851afd9e 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  30900c1a868908bc 547d02ab7009566d A16A8A2A4A10A2A4A17: Потрібно задати щонайменше один елемент у CompositePodGroupTemplates або PodGroupTemplates.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/preemptionPolicy:
- 4d40fca66ac360dd 10A10A48: Політика витіснення подів і груп подів із нижчим пріоритетом.
  1536ee026ef9ec45 63fc517f1016793e A4A4A6A4A7: 'Одне зі значень: Never, PreemptLowerPriority.'
  d20eec4a62a4422e b42f8eab4ad6d16b A19: Це поле незмінне.
  081894394fef6efa 20abe24ed9587b00 A30A2A4A9A25: Це поле доступне, лише коли ввімкнено функціональну можливість PodGroupPreemptionPolicy.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/priority:
- 34eda90eae371aa3 71: Значення пріоритету складених груп подів, створених із цього шаблону.
  a7559d2fcca6d936 b74b05a1d0c2a54a A73: Різні компоненти системи використовують це поле, щоб визначити пріоритет складеної групи подів.
  66b4d9bfe7c58d7f 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  3ece5eb4ce19d0f4 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  1f112ee215b779a0 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  941234c2ccda76ab b42f8eab4ad6d16b A19: Це поле незмінне.
- 34eda90eae371aa3 71: Значення пріоритету складених груп подів, створених із цього шаблону.
  a7559d2fcca6d936 b74b05a1d0c2a54a A73: Різні компоненти системи використовують це поле, щоб визначити пріоритет складеної групи подів.
  c997bceb21bf9857 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  57b5c58d032d8781 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/priorityClassName:
- 0285c5a7d70ba90a 8A4A100: Пріоритет, який слід враховувати під час планування складеної групи подів, створеної з цього шаблону.
  46bae437e5bed02a 457ce252b6e28315 A94: Якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас пріоритету, якщо такий існує.
  195c8bf6dff1d79c e97f4109db191eba A77: Інакше пріоритет складених груп подів, створених із цього шаблону, дорівнюватиме нулю.
  db1e841f943dc238 b42f8eab4ad6d16b A19: Це поле незмінне.
- 0285c5a7d70ba90a 8A4A100: Пріоритет, який слід враховувати під час планування складеної групи подів, створеної з цього шаблону.
  e6f86d08fae0819a b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/schedulingConstraints:
- 439f7a9cc9160bb8 10A63A8A2A4A7: Необовʼязкові обмеження планування (наприклад, топологічні) для цього CompositePodGroupTemplate.
  6c3d3ac9f61ae57f b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/schedulingPolicy:
- 41949eddf1b40529 10A46: Політика планування для цього шаблону.
io.k8s.api.scheduling.v1beta1.DisruptionMode:
- 4474357789858726 A9A57: Визначає, які розлади допустимі для окремих компонентів групи.
  631a95ee4bc6d97c 534ea97dea41c4ba A21: Можна задати рівно один режим.
io.k8s.api.scheduling.v1beta1.DisruptionMode/all:
- 7e8f8c3ea376ecf9 53: Вказує, що розлад допустимий лише для всіх дочірніх елементів разом.
io.k8s.api.scheduling.v1beta1.DisruptionMode/single:
- 9e20ac0119abf0dc 67: Вказує, що розлад допустимий для кожного дочірнього елемента незалежно від інших.
io.k8s.api.scheduling.v1beta1.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df 3A109: Мінімальна кількість подів, які водночас мають бути вже заплановані або придатні до планування, щоб планувальник допустив усю групу.
  823e04e4683d255f bb17e2c356bc2ecc A23: Значення має бути додатним цілим числом.
  4ebf8f3b893be347 83d208c3f4e390cc A41: Це поле можна змінювати, щоб масштабувати робоче навантаження.
- 5f62f32938bfa6a9 A56: Зауважте, що планувальник працює за моделлю кінцевої узгодженості (eventual consistency).
  e1c3121908b0404b 684e3d776bc25b2e A11A75: Зміни minCount поширюються із затримкою, тож можуть впливати на рішення планувальника не відразу.
  9e7f4eeedf206e76 7ac6ff4e1e3e0298 A4A102: Якщо оновити minCount під час циклу планування цієї групи, нове значення може набути чинності лише в наступному циклі.
  5ddeb7f6009cb057 d8bc06d94c293adc A10A142: 'Крім того, minCount враховується лише під час планування: зміни цього поля стосуються тільки подів, які розглядатимуться в наступних циклах, і не впливають на вже заплановані.'
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: Конфігурація планування для обʼєкта PodGroup.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
  b51a4ddba333eee9 288acce95ce0e6ab A48A6A8: Політику вибирають під час створення, задаючи поле Basic або Gang.
  9b4823870ac4bc67 ca0a6e6d03797ca0 A2A2A35: Після створення PodGroup змінити його політику не можна.
  c02a3d97cbeec8eb ed89958e4010ebbe A80: Після створення можна оновлювати ті поля вибраної політики, для яких це дозволено.
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 66A27: Вказує, що поди цієї групи слід планувати стандартним для Kubernetes способом.
  ad5b159d9c291b08 6fd2e87bf4b5f0cc A97: Якщо задати це поле під час створення групи, для неї діятиме базове планування; згодом змінити це поле не можна.
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy/gang:
- 167930501cb4b16c 78: Вказує, що поди цієї групи слід планувати за принципом «усе або нічого».
  0d5fa0ded2740bf2 3689d87a34cff181 A99: Якщо задати це поле під час створення групи, для неї діятиме групове планування (gang scheduling); згодом це поле не можна ні задати, ні вилучити.
  e714f30490958ec1 0dcc1eb607652ff3 A5A15A51: Поле minCount у політиці планування Gang можна змінювати й після створення групи.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e 10A30A2A18: Режим розладу, допустимий для цього обʼєкта PodGroup.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate.
  32b68f07cb8254e3 58d7305b119278a9 A4A5A2: 'Одне зі значень: Single, All.'
  a04b405ec1af2fa9 c4fcb003f1339ac3 A9A12: Якщо не задано, стандартно використовується Single.
  a06548ba5ad493f6 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/parentCompositePodGroupName:
- 7b65082e951c13b0 6A8A2A4A82: Імʼя батьківської складеної групи подів у тому самому просторі імен, що й ця група подів.
  b22618e6c103f90e 39a52649b2229279 A51: Якщо nil, ця група подів є коренем ієрархії робочого навантаження.
  40c978c8e31d72f8 a92416d2d355bfc0 A25A8A2A24: Це поле використовується, лише коли ввімкнено функціональну можливість CompositePodGroup.
  2ed0cb189bf73b4c b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/priority:
- 128e85fa3268243d 42: Значення пріоритету цієї групи подів.
  70ae9491bfa0ad28 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  b8a39bd36217d2bb 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/priorityClassName:
- 7fb5bd6d90a2250a 8A4A69A52A2A4A7A46A7A4A5A2A4A104A38A19: Пріоритет, який слід враховувати під час планування цієї групи подів. Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate. Інакше його значення перевіряється й визначається подібно до PriorityClassName у PodGroupTemplate (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас за його наявності; інакше пріоритет групи подів дорівнюватиме нулю). Це поле незмінне.
- 276da0dc326357ce 8A4A69A52A2A4A7A46A7A4A5A100A38A19: Пріоритет, який слід враховувати під час планування цієї групи подів. Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate. Інакше його значення перевіряється й визначається подібно до PriorityClassName у подах (тобто якщо клас пріоритету не вказано, контроль допуску може задати тут глобальний стандартний клас за його наявності; інакше пріоритет групи подів дорівнюватиме нулю). Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/resourceClaims:
- 5ca33153a82e23c2 A38AAAA7A7A25: Це бета-поле, яке потребує ввімкненої функціональної можливості DRAWorkloadResourceClaims.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 10A51A2A4: Політика планування для цього екземпляра PodGroup.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: Контролери мають заповнювати це поле, копіюючи його з PodGroupTemplate.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/workloadRef:
- e143ac7454d15fd3 8A22A2A21A35A2A4: Посилання на необовʼязковий шаблон PodGroup в обʼєкті Workload, за яким створено цей PodGroup.
  49a58afe9bda9f47 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupStatus/conditions:
- d19b1e2ee1ec7b4c A2A4A8A8A55: '"PodGroupInitiallyScheduled": вказує, чи задоволено вимогу планування.'
  59f627a51e265ecb a67e85972a10fff3 A29A47A69: Щойно ця умова набуває статусу True, вона вже ніколи не повертається до False (цей стан остаточний), навіть якщо згодом поди буде виселено й обмеження групи більше не виконуватимуться.
- 4d46e55dbf79c45b A17A2A4A8A17: 'Відомі причини для умови PodGroupInitiallyScheduled:'
- 7363b141ca234df6 A8A19A2A33: '"Scheduled": усі обовʼязкові поди в PodGroup успішно заплановано.'
- c184a4e37c4d17f9 A2A4A4A2A2A150: '"PodGroupError": PodGroup неможливо запланувати через недопустиму конфігурацію групи, яку виявила перевірка під час виконання (як-от суперечливі імена планувальників або конфлікти пріоритетів чи політик витіснення).'
- 9a5facba64d61907 A9A1A8A2A2A57A8A2A5A2A7A3: '"PreemptionByScheduler": планувальник витіснив PodGroup, щоб звільнити місце для обʼєктів CompositePodGroup, PodGroup або подів із вищим пріоритетом.'
io.k8s.api.scheduling.v1beta1.PodGroupStatus/resourceClaimStatuses:
- 05c616003989d0ae 8A4A31: Статус заявок на ресурси.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e 10A30A2A18: Режим розладу, допустимий для цього обʼєкта PodGroup.
  b3597bf10e69075e 58d7305b119278a9 A4A5A2: 'Одне зі значень: Single, All.'
  597a4a6372bca037 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/priority:
- 13613c452be8b3af 62: Значення пріоритету груп подів, створених із цього шаблону.
  8491034293cc6309 71d84864cf223d2f A64: Різні компоненти системи використовують це поле, щоб визначити пріоритет групи подів.
  d56c3da89a4e59fb 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
  21a70e4780aea9ee b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 8A4A91: Пріоритет, який слід враховувати під час планування групи подів, створеної з цього шаблону.
  ec9299c5dab3434c b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 10A63A2A4A7: Необовʼязкові обмеження планування (наприклад, топологічні) для цього PodGroupTemplate.
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: Це поле доступне, лише коли ввімкнено функціональну можливість TopologyAwareWorkloadScheduling.
  fa072cbe5c3e438c b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.scheduling.v1beta1.SingleDisruptionMode:
- 5cb2d262cce4d786 A5A9A51: Вказує, що розлад допустимий для кожного дочірнього елемента незалежно від інших.
io.k8s.api.scheduling.v1beta1.WorkloadReference:
- 90c028a54167ad05 A7A21A66A2A4: Посилання на обʼєкт Workload і на шаблон, за яким створено певний PodGroup.
io.k8s.api.scheduling.v1beta1.WorkloadReference/templateName:
- 2753b3c2ecb2e73c 8A32A41: Імʼя шаблону в обʼєкті Workload, за яким створено групу подів.
  a2324c31f54622bf ab9e0f31eb2efba5 A8AAA5: Має бути міткою DNS.
  559fe5159f911702 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.scheduling.v1beta1.WorkloadReference/workloadName:
- 73abe6855f5f3e57 8A17A66: Імʼя обʼєкта Workload, що містить шаблон, за яким створено групу подів.
  58c21f0cdde28901 7bd91ffb777f0b57 A8AAA4: Має бути імʼям DNS.
  e372dbdb4f8d76f4 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.scheduling.v1beta1.WorkloadSpec/compositePodGroupTemplates:
- 12324b3b9d6402ab 9A2A4A19A8A2A26A7: Список шаблонів CompositePodGroup, з яких складається Workload.
  e155912b99fc19ba 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  9803f3dbb62c609a b42f8eab4ad6d16b A19: Це поле незмінне.
  7332ef86183bd5c7 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: Потрібно задати рівно одне з полів CompositePodGroupTemplates і PodGroupTemplates.
- a92416d2d355bfc0 A25A8A2A24: Це поле використовується, лише коли ввімкнено функціональну можливість CompositePodGroup.
- 12324b3b9d6402ab 9A2A4A19A8A2A26A7: Список шаблонів CompositePodGroup, з яких складається Workload.
  e155912b99fc19ba 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  0362a6a626362fec a17aa5109c4fddb3 A55: Після створення робочого навантаження шаблони не можна додавати чи вилучати.
  b15241d4101bb8a1 fbdde5a726fc65d5 A66: У наявних шаблонах можна оновлювати ті поля, для яких це дозволено.
  1ecd9e4f17a3a46b 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: Потрібно задати рівно одне з полів CompositePodGroupTemplates і PodGroupTemplates.
io.k8s.api.scheduling.v1beta1.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb 3A4A41A7: Список шаблонів, з яких складається Workload.
  a7a1aafc6001ad92 291e112a64862f72 A28: Максимальна кількість шаблонів — 8.
  4cf5795a73196c73 a17aa5109c4fddb3 A55: Після створення робочого навантаження шаблони не можна додавати чи вилучати.
  01bd95b652b19fd5 fbdde5a726fc65d5 A66: У наявних шаблонах можна оновлювати ті поля, для яких це дозволено.
  81078fa9af431133 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: Потрібно задати рівно одне з полів CompositePodGroupTemplates і PodGroupTemplates.
