# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.policy.v1.Eviction:
- c6b64f0076515b6f A72: Eviction виселяє под із його вузла з дотриманням певних політик і обмежень безпеки.
  d25fbfd872d921f2 902c7a95d01d8f92 A19A2: Це підресурс обʼєкта Pod.
  41b0e72368824b47 466e105ba0fd4f10 A39AAAA25: Запит на таке виселення створюють, надсилаючи POST на .../pods/<pod name>/evictions.
io.k8s.api.policy.v1.Eviction/deleteOptions:
- 67348bcf9da6bc97 A5A19: Можна вказати DeleteOptions
io.k8s.api.policy.v1.Eviction/metadata:
- 28d3f6b80ce7c730 A5A36: ObjectMeta описує под, який виселяється.
io.k8s.api.policy.v1.PodDisruptionBudget:
- 4fd9272113796e9b A2A9A73: PodDisruptionBudget — це обʼєкт, що визначає максимальне переривання, якого може зазнати набір подів
io.k8s.api.policy.v1.PodDisruptionBudgetList/items:
- 3ce79c1c6e29cb03 A13A2A9A6: Items — це список обʼєктів PodDisruptionBudget
io.k8s.api.policy.v1.PodDisruptionBudgetSpec:
- fbf1e280bacdf86f A2A9A5A20A2A9A5: PodDisruptionBudgetSpec — це опис обʼєкта PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/maxUnavailable:
- 8817137553a7b128 A29A92: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, недоступними будуть щонайбільше "maxUnavailable" подів, вибраних за "selector".
  533335cba26fa95e a4da58f23eb09bb8 A55: Наприклад, указавши 0, можна запобігти всім добровільним виселенням.
  4b5cff3d3a83b0bd 86f5f573a9541fb5 A37A8: Це налаштування і "minAvailable" взаємовиключні.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/minAvailable:
- 3d46e8babaf9dc41 A30A99: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, доступними залишаться щонайменше "minAvailable" подів, вибраних за "selector".
  ab6ee5f5bae16df6 5c539217fcf5f60b A57: Тож, наприклад, указавши "100%", можна запобігти всім добровільним виселенням.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/selector:
- c859329c3ccdc3af A62: Запит за мітками для вибору подів, виселенням яких керує бюджет переривань.
  ddab2df41ed469a7 25eb6bae22a14a26 A82: Селектор зі значенням null не охоплює жодного пода, тоді як порожній ({}) селектор вибирає всі поди в просторі імен.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/unhealthyPodEvictionPolicy:
- 031bc7aea928474a A8A2A7A72: UnhealthyPodEvictionPolicy визначає критерії, за яких слід розглядати виселення несправних подів.
  33e6f3cf8e54dd74 aabe34b92c4f1ad5 A82A10A3: Поточна реалізація вважає справними поди, що мають у status.conditions елемент із type="Ready",status="True".
- e2cd66a26a021f68 A15A1A6A8A5A4: Допустимі політики — IfHealthyBudget і AlwaysAllow.
  c56e030d2141a5f3 37de0eb9b427320d A69A1A6A11: Якщо політику не вказано, діятиме типова поведінка, що відповідає політиці IfHealthyBudget.
- 807caff5e43817e0 A1A6A42A88A35A6: Політика IfHealthyBudget означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо роботу захищеного застосунку не перервано (status.currentHealthy не менше за status.desiredHealthy).
  b86d4eb749eb5cc3 709e251b17c51669 A28AAA11: На виселення справних подів поширюватиметься PDB.
- e96fa3215633299c A5A44A92AAA5: Політика AlwaysAllow означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються перерваними, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  c8d5cb2b323a3e03 5767b25378f8f7c4 A86: Це означає, що потенційно працездатні запущені поди застосунку, роботу якого перервано, можуть не отримати шансу стати справними.
  c3415dcfd29a6acf 709e251b17c51669 A28AAA11: На виселення справних подів поширюватиметься PDB.
- e15b489433e825ca A38: У майбутньому можуть бути додані інші політики.
  16ce2cfba7ec4703 22eb71cc03639a4c A112: Клієнтам, що ухвалюють рішення про виселення, слід забороняти виселення несправних подів, якщо в цьому полі їм трапиться нерозпізнана політика.
- 7cddb7f2bad29942 40A92AAA5: ця політика означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються перерваними, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  5f3bd34d66e3aa58 5767b25378f8f7c4 A86: Це означає, що потенційно працездатні запущені поди застосунку, роботу якого перервано, можуть не отримати шансу стати справними.
  fa8ec5237ddcc605 709e251b17c51669 A28AAA11: На виселення справних подів поширюватиметься PDB.
- 69c016ea1ff736cb 37A88A35A6: ця політика означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо роботу захищеного застосунку не перервано (status.currentHealthy не менше за status.desiredHealthy).
  99e0aa9faf794bfc 709e251b17c51669 A28AAA11: На виселення справних подів поширюватиметься PDB.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus:
- bcb92fc471262ba8 A2A9A5A43A2A9A5: PodDisruptionBudgetStatus представляє відомості про статус обʼєкта PodDisruptionBudget.
  d683c73c2fa0d74b a8e3951f76663090 A36: Статус може відставати від фактичного стану системи.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/conditions:
- 2c2b4cede428e351 A29AAA: Conditions містить стани PDB.
  164fc651bfe69865 510a73e759199031 A29A9A15: Контролер переривань установлює стан DisruptionAllowed.
  e4a4b44e5e0722f7 56dc88ca51853dd2 A82: 'Нижче наведено відомі значення поля reason (у майбутньому можуть бути додані інші причини):'
- a4efa0bbcdbf4d16 A3A5A80: 'SyncFailed: у контролері сталася помилка, і він не зміг обчислити кількість дозволених переривань.'
  5d03a406d3700f9e a7db14cc3b974d66 A63A4: Через це жодних переривань не дозволено, а стан матиме значення False.
- b7a680fc6d4a8259 A11A3A54A2A9A5: 'InsufficientPods: кількість подів дорівнює кількості, якої вимагає PodDisruptionBudget, або менша за неї.'
  5325d62e7d9cb848 a447e980f9117c6f A54A4: Жодних переривань не дозволено, а стан матиме значення False.
- 2e5c65676aba32c4 A9A3A32A2A9A5: 'SufficientPods: подів більше, ніж вимагає PodDisruptionBudget.'
  ab1846c8aa2c6742 f181953192178fbf A17A62A14: Стан матиме значення True, а кількість дозволених переривань наведено у властивості disruptionsAllowed.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/currentHealthy:
- dec0fac3c1f6d2ab 26: Поточна кількість справних подів
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/desiredHealthy:
- 4b3de2a4411137f9 33: Мінімальна бажана кількість справних подів
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptedPods:
- 387e3cdea3298238 A8A61AAA61A2A9A15: DisruptedPods містить відомості про поди, виселення яких уже опрацював обробник підресурсу виселення на сервері API, але ще не зафіксував контролер PodDisruptionBudget.
  f217ac44e5e4c6c5 0efc49786a61db48 A36AAA60AAA54: Под перебуватиме в цій мапі від моменту, коли сервер API обробив запит на виселення, до моменту, коли контролер PDB побачить, що под позначено для видалення (або доки не мине час очікування).
  6b974174b0054fa4 b0c05ba9de737642 A57AAA33: Ключем у мапі є імʼя пода, а значенням — час, коли сервер API обробив запит на виселення.
  dcde4f09a89ee004 def1365a24ca858b A82A2A9A28: Якщо видалення не відбулося і под досі існує, через певний час контролер PodDisruptionBudget автоматично вилучить його зі списку.
  cc447e4de9076a59 dd39e55f00d22b66 A60: Якщо все гаразд, ця мапа більшу частину часу має бути порожньою.
  418171a64416ebac 02f84134bee0c2d0 A62: Велика кількість записів у мапі може свідчити про проблеми з видаленням подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptionsAllowed:
- 87898c8822b4e6e8 A44: Кількість переривань подів, дозволених наразі.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/expectedPods:
- 1e3788693230e6be 46: Загальна кількість подів, які враховує цей бюджет переривань
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/observedGeneration:
- 0b68bdd7188ca67a A43AAA6: Найновіше покоління, зафіксоване під час оновлення статусу цього PDB.
  622d38d9722374ac d5dc57d580e88e58 A10A52A17AAA17: DisruptionsAllowed та інші відомості статусу дійсні, лише якщо observedGeneration дорівнює поколінню обʼєкта PDB.
