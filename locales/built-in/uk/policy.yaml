# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.policy.v1.Eviction:
- 22245f8e8ec3be05: Eviction виселяє под із його вузла з дотриманням певних політик і обмежень безпеки.
  00677d9f20728e64: Це підресурс обʼєкта Pod.
  5436e70ac29edbed: Запит на таке виселення створюють, надсилаючи POST на .../pods/<pod name>/evictions.
io.k8s.api.policy.v1.Eviction/deleteOptions:
- d60fdee1b5857b07: Можна вказати DeleteOptions
io.k8s.api.policy.v1.Eviction/metadata:
- 2198895875ebf258: ObjectMeta описує под, який виселяється.
io.k8s.api.policy.v1.PodDisruptionBudget:
- 08f90d374b3ac813: PodDisruptionBudget — це обʼєкт, що визначає максимальне переривання, якого може зазнати набір подів
io.k8s.api.policy.v1.PodDisruptionBudgetList/items:
- feb517f85bf0632e: Items — це список обʼєктів PodDisruptionBudget
io.k8s.api.policy.v1.PodDisruptionBudgetSpec:
- 26ea764da43840d8: PodDisruptionBudgetSpec — це опис обʼєкта PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/maxUnavailable:
- 3916e94674253f23: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, недоступними будуть щонайбільше "maxUnavailable" подів, вибраних за "selector".
  133e970b65adf481: Наприклад, указавши 0, можна запобігти всім добровільним виселенням.
  ace7818bc4cefe2d: Це налаштування і "minAvailable" взаємовиключні.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/minAvailable:
- d4583ecce841722e: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, доступними залишаться щонайменше "minAvailable" подів, вибраних за "selector".
  3dd35e86de7bf195: Тож, наприклад, указавши "100%", можна запобігти всім добровільним виселенням.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/selector:
- a43f59dcf0869581: Запит за мітками для вибору подів, виселенням яких керує бюджет переривань.
  e5e002d70e65e383: Селектор зі значенням null не охоплює жодного пода, тоді як порожній ({}) селектор вибирає всі поди в просторі імен.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/unhealthyPodEvictionPolicy:
- 4dc5a8e7f4801f3a: UnhealthyPodEvictionPolicy визначає критерії, за яких слід розглядати виселення несправних подів.
  a7515af97b42999d: Поточна реалізація вважає справними поди, що мають у status.conditions елемент із type="Ready",status="True".
- 8ff7f2928de9261e: Допустимі політики — IfHealthyBudget і AlwaysAllow.
  6b608f7853589202: Якщо політику не вказано, діятиме типова поведінка, що відповідає політиці IfHealthyBudget.
- ac457684fb635604: Політика IfHealthyBudget означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо роботу захищеного застосунку не перервано (status.currentHealthy не менше за status.desiredHealthy).
  8c8d62853a64b5b4: На виселення справних подів поширюватиметься PDB.
- 74394dadc36f6295: Політика AlwaysAllow означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються перерваними, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  c3368c947b51d960: Це означає, що потенційно працездатні запущені поди застосунку, роботу якого перервано, можуть не отримати шансу стати справними.
  a0a477bc25ff585c: На виселення справних подів поширюватиметься PDB.
- c7fa62d41caca0c7: У майбутньому можуть бути додані інші політики.
  d2e213207b078595: Клієнтам, що ухвалюють рішення про виселення, слід забороняти виселення несправних подів, якщо в цьому полі їм трапиться нерозпізнана політика.
- a5f2d263d0e56abe: ця політика означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються перерваними, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  32dc2007590af861: Це означає, що потенційно працездатні запущені поди застосунку, роботу якого перервано, можуть не отримати шансу стати справними.
  34c548d37cd37445: На виселення справних подів поширюватиметься PDB.
- 8f900ac8f842aa35: ця політика означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо роботу захищеного застосунку не перервано (status.currentHealthy не менше за status.desiredHealthy).
  dbf227d23b463157: На виселення справних подів поширюватиметься PDB.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus:
- cb8a8a4479f915e6: PodDisruptionBudgetStatus представляє відомості про статус обʼєкта PodDisruptionBudget.
  a3fe82d643154ff9: Статус може відставати від фактичного стану системи.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/conditions:
- e37ca7e468ea6fc4: Conditions містить стани PDB.
  a1e7e5449bb83d12: Контролер переривань установлює стан DisruptionAllowed.
  e2f45287ca6146a4: 'Нижче наведено відомі значення поля reason (у майбутньому можуть бути додані інші причини):'
- 7102d4efd2dc93b6: 'SyncFailed: у контролері сталася помилка, і він не зміг обчислити кількість дозволених переривань.'
  6893fd54705ca607: Через це жодних переривань не дозволено, а стан матиме значення False.
- 96c6fc078b94318c: 'InsufficientPods: кількість подів дорівнює кількості, якої вимагає PodDisruptionBudget, або менша за неї.'
  6d710bb113987ad9: Жодних переривань не дозволено, а стан матиме значення False.
- 202d20d95316492a: 'SufficientPods: подів більше, ніж вимагає PodDisruptionBudget.'
  0f6165ecd9b9febb: Стан матиме значення True, а кількість дозволених переривань наведено у властивості disruptionsAllowed.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/currentHealthy:
- dec0fac3c1f6d2ab: Поточна кількість справних подів
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/desiredHealthy:
- 4b3de2a4411137f9: Мінімальна бажана кількість справних подів
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptedPods:
- 4ab5762184cfab2f: DisruptedPods містить відомості про поди, виселення яких уже опрацював обробник підресурсу виселення на сервері API, але ще не зафіксував контролер PodDisruptionBudget.
  75ffc9636754ba94: Под перебуватиме в цій мапі від моменту, коли сервер API обробив запит на виселення, до моменту, коли контролер PDB побачить, що под позначено для видалення (або доки не мине час очікування).
  bb39493cefb341e8: Ключем у мапі є імʼя пода, а значенням — час, коли сервер API обробив запит на виселення.
  c0f3048edd979557: Якщо видалення не відбулося і под досі існує, через певний час контролер PodDisruptionBudget автоматично вилучить його зі списку.
  66af6a41054e3e5b: Якщо все гаразд, ця мапа більшу частину часу має бути порожньою.
  55822a02c871cb49: Велика кількість записів у мапі може свідчити про проблеми з видаленням подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptionsAllowed:
- 7ad3d63e4e8742c8: Кількість переривань подів, дозволених наразі.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/expectedPods:
- 1e3788693230e6be: Загальна кількість подів, які враховує цей бюджет переривань
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/observedGeneration:
- 43773aed097b5220: Найновіше покоління, зафіксоване під час оновлення статусу цього PDB.
  2d5a8739f9a0dd28: DisruptionsAllowed та інші відомості статусу дійсні, лише якщо observedGeneration дорівнює поколінню обʼєкта PDB.
