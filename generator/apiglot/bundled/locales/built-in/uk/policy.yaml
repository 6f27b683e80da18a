# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.policy.v1.Eviction:
- c6b64f0076515b6f A72: Виселяє под із його вузла з дотриманням певних політик і обмежень безпеки.
  d25fbfd872d921f2 902c7a95d01d8f92 A19A2: Це підресурс обʼєкта Pod.
  41b0e72368824b47 466e105ba0fd4f10 A39AAAA25: Запит на таке виселення створюють, надсилаючи POST на .../pods/<pod name>/evictions.
io.k8s.api.policy.v1.Eviction/deleteOptions:
- 67348bcf9da6bc97 A5A19: Можна вказати DeleteOptions.
io.k8s.api.policy.v1.Eviction/metadata:
- 28d3f6b80ce7c730 A5A36: Метадані (ObjectMeta) пода, який виселяють.
- 26d9cc1481ab0244 41: Метадані пода, який виселяють.
io.k8s.api.policy.v1.PodDisruptionBudget:
- 4fd9272113796e9b A2A9A73: Визначає максимально допустимий масштаб розладу для набору подів.
io.k8s.api.policy.v1.PodDisruptionBudget/spec:
- deb415678bf8e46c 47A2A9A5: Специфікація бажаної поведінки обʼєкта PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudget/status:
- 545b0216f1ddc825 42A2A9A5: Останній зафіксований статус обʼєкта PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudgetList/items:
- 3ce79c1c6e29cb03 A13A2A9A6: Список обʼєктів PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec:
- fbf1e280bacdf86f A2A9A5A20A2A9A5: Опис обʼєкта PodDisruptionBudget.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/maxUnavailable:
- 8817137553a7b128 A29A92: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, недоступними будуть щонайбільше "maxUnavailable" подів, вибраних за "selector".
  533335cba26fa95e a4da58f23eb09bb8 A55: Наприклад, вказавши 0, можна запобігти всім добровільним виселенням.
  4b5cff3d3a83b0bd 86f5f573a9541fb5 A37A8: Це поле і "minAvailable" взаємовиключні.
- fd95dbb99a4ca20c 3A53A92: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, недоступними будуть щонайбільше "maxUnavailable" подів, вибраних за "selector".
  7d849a0b2b523a47 a4da58f23eb09bb8 A55: Наприклад, вказавши 0, можна запобігти всім добровільним виселенням.
  16b7673327bbcbfd 86f5f573a9541fb5 A37A8: Це поле і "minAvailable" взаємовиключні.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/minAvailable:
- 3d46e8babaf9dc41 A30A99: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, доступними залишаться щонайменше "minAvailable" подів, вибраних за "selector".
  ab6ee5f5bae16df6 5c539217fcf5f60b A57: Тож, наприклад, вказавши "100%", можна запобігти всім добровільним виселенням.
- b1ee7cf3c5dece9b 3A52A99: Виселення дозволено, якщо після нього, тобто навіть за відсутності виселеного пода, доступними залишаться щонайменше "minAvailable" подів, вибраних за "selector".
  c775860a8b158679 5c539217fcf5f60b A57: Тож, наприклад, вказавши "100%", можна запобігти всім добровільним виселенням.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/selector:
- c859329c3ccdc3af A62: Селектор міток для подів, виселенням яких керує бюджет розладів.
  ddab2df41ed469a7 25eb6bae22a14a26 A82: Селектор зі значенням null не охоплює жодного пода, а порожній селектор ({}) вибирає всі поди в просторі імен.
- 20638262fb370cc6 74: Селектор міток для подів, виселенням яких керує бюджет розладів.
  df9f163109d815e0 25eb6bae22a14a26 A82: Селектор зі значенням null не охоплює жодного пода, а порожній селектор ({}) вибирає всі поди в просторі імен.
io.k8s.api.policy.v1.PodDisruptionBudgetSpec/unhealthyPodEvictionPolicy:
- 031bc7aea928474a A8A2A7A72: Критерії, за яких несправні поди слід вважати кандидатами на виселення.
  33e6f3cf8e54dd74 aabe34b92c4f1ad5 A82A10A3: Поточна реалізація вважає справними поди, що мають у status.conditions елемент із type="Ready",status="True".
- e2cd66a26a021f68 A15A1A6A8A5A4: Допустимі політики — IfHealthyBudget і AlwaysAllow.
  c56e030d2141a5f3 37de0eb9b427320d A69A1A6A11: Якщо політику не вказано, діятиме стандартна поведінка, що відповідає політиці IfHealthyBudget.
- 3ed75ea74817910f A19: Це бета-поле.
  77db19f74409ab20 2b535add44c95955 A10AAA31AAAA8A2A7A30: API виселення використовує його, коли ввімкнено функціональну можливість PDBUnhealthyPodEvictionPolicy (стандартно її ввімкнено).
- 807caff5e43817e0 A1A6A42A88A35A6: Політика IfHealthyBudget означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо захищений застосунок не зазнає розладу (status.currentHealthy не менше за status.desiredHealthy).
  b86d4eb749eb5cc3 709e251b17c51669 A28AAA11: Справні поди виселяються з дотриманням PDB.
- e96fa3215633299c A5A44A92AAA5: Політика AlwaysAllow означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються такими, що зазнали розладу, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  c8d5cb2b323a3e03 5767b25378f8f7c4 A86: Отже, у разі розладу в роботі застосунку його запущені поди можуть так і не отримати змоги стати справними.
  c3415dcfd29a6acf 709e251b17c51669 A28AAA11: Справні поди виселяються з дотриманням PDB.
- e15b489433e825ca A38: У майбутньому можуть зʼявитися інші політики.
  16ce2cfba7ec4703 22eb71cc03639a4c A112: Клієнтам, що ухвалюють рішення про виселення, слід забороняти виселення несправних подів, якщо в цьому полі їм трапиться невідома політика.
- 7cddb7f2bad29942 40A92AAA5: означає, що всі запущені (status.phase="Running"), але ще не справні поди вважаються такими, що зазнали розладу, і їх можна виселити незалежно від того, чи виконано критерії PDB.
  5f3bd34d66e3aa58 5767b25378f8f7c4 A86: Отже, у разі розладу в роботі застосунку його запущені поди можуть так і не отримати змоги стати справними.
  fa8ec5237ddcc605 709e251b17c51669 A28AAA11: Справні поди виселяються з дотриманням PDB.
- 69c016ea1ff736cb 37A88A35A6: означає, що запущені (status.phase="Running"), але ще не справні поди можна виселити, лише якщо захищений застосунок не зазнає розладу (status.currentHealthy не менше за status.desiredHealthy).
  99e0aa9faf794bfc 709e251b17c51669 A28AAA11: Справні поди виселяються з дотриманням PDB.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus:
- bcb92fc471262ba8 A2A9A5A43A2A9A5: Відомості про статус обʼєкта PodDisruptionBudget.
  d683c73c2fa0d74b a8e3951f76663090 A36: Статус може відставати від фактичного стану системи.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/conditions:
- 2c2b4cede428e351 A29AAA: Умови PDB.
  164fc651bfe69865 510a73e759199031 A29A9A15: Контролер розладів встановлює умову DisruptionAllowed.
  e4a4b44e5e0722f7 56dc88ca51853dd2 A82: 'Нижче наведено відомі значення поля reason (у майбутньому можуть зʼявитися інші причини):'
- a4efa0bbcdbf4d16 A3A5A80: 'SyncFailed: у контролері сталася помилка, і він не зміг обчислити допустиму кількість розладів.'
  5d03a406d3700f9e a7db14cc3b974d66 A63A4: Через це розлади заборонено, а умова матиме статус False.
- b7a680fc6d4a8259 A11A3A54A2A9A5: 'InsufficientPods: подів стільки, скільки вимагає PodDisruptionBudget, або менше.'
  5325d62e7d9cb848 a447e980f9117c6f A54A4: Розлади заборонено, а умова матиме статус False.
- 2e5c65676aba32c4 A9A3A32A2A9A5: 'SufficientPods: подів більше, ніж вимагає PodDisruptionBudget.'
  ab1846c8aa2c6742 f181953192178fbf A17A62A14: Умова матиме статус True, а допустиму кількість розладів наведено у властивості disruptionsAllowed.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/currentHealthy:
- dec0fac3c1f6d2ab 26: Поточна кількість справних подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/desiredHealthy:
- 4b3de2a4411137f9 33: Мінімальна бажана кількість справних подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptedPods:
- 387e3cdea3298238 A8A61AAA61A2A9A15: Відомості про поди, виселення яких уже опрацював обробник підресурсу виселення на сервері API, але ще не зафіксував контролер PodDisruptionBudget.
  f217ac44e5e4c6c5 0efc49786a61db48 A36AAA60AAA54: Под перебуватиме в цій мапі від моменту, коли сервер API обробив запит на виселення, до моменту, коли контролер PDB побачить, що под позначено для видалення (або доки не мине час очікування).
  6b974174b0054fa4 b0c05ba9de737642 A57AAA33: Ключ у мапі — імʼя пода, а значення — час, коли сервер API обробив запит на виселення.
  dcde4f09a89ee004 def1365a24ca858b A82A2A9A28: Якщо видалення не відбулося і под досі існує, через певний час контролер PodDisruptionBudget автоматично вилучить його зі списку.
  cc447e4de9076a59 dd39e55f00d22b66 A60: Якщо все гаразд, ця мапа здебільшого має бути порожньою.
  418171a64416ebac 02f84134bee0c2d0 A62: Велика кількість записів у мапі може свідчити про проблеми з видаленням подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/disruptionsAllowed:
- 87898c8822b4e6e8 A44: Допустима наразі кількість розладів подів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/expectedPods:
- 1e3788693230e6be 46: Загальна кількість подів, які враховує цей бюджет розладів.
io.k8s.api.policy.v1.PodDisruptionBudgetStatus/observedGeneration:
- 0b68bdd7188ca67a A43AAA6: Найновіше покоління, зафіксоване під час оновлення статусу цього PDB.
  622d38d9722374ac d5dc57d580e88e58 A10A52A17AAA17: DisruptionsAllowed та інші відомості в статусі дійсні, лише якщо observedGeneration дорівнює поколінню обʼєкта PDB.
