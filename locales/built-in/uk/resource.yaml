# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.resource.v1.AllocatedDeviceStatus:
- 188f89cfd32d6031 A8A5A69: AllocatedDeviceStatus містить статус виділеного пристрою, якщо драйвер вирішить його повідомити.
  b7d758ca7908c694 dbce6e72e157a21f A38: Він може містити специфічні для драйвера відомості.
- aedf8f25336f6911 A15A5A3A8A4AA30A5A9A6: Поєднання Driver, Pool, Device і ShareID має збігатися з відповідним ключем у Status.Allocation.Devices.
io.k8s.api.resource.v1.AllocatedDeviceStatus/conditions:
- 71d2a5126ad61ce8 A54: Conditions містить останнє спостереження за станом пристрою.
  e1c758ad277a7492 068eaba00162306a A73A21A3: Якщо пристрій налаштовано згідно з посиланнями на конфігурацію в класі та в запиті на ресурс, стан `Ready` має бути True.
- 1a6b45d8d866f2c8 A28: Не повинно містити більше ніж 8 записів.
io.k8s.api.resource.v1.AllocatedDeviceStatus/data:
- f3d85c955831d4ba A38: Data містить довільні специфічні для драйвера дані.
io.k8s.api.resource.v1.AllocatedDeviceStatus/device:
- 7bd5297d9b65c1c6 A66: Device посилається на один екземпляр пристрою за його іменем у пулі ресурсів драйвера.
  3faa256b457d003b ab9e0f31eb2efba5 A8AAA5: Значення має бути міткою DNS.
io.k8s.api.resource.v1.AllocatedDeviceStatus/driver:
- eede8c7a64448664 A26AAA88: Driver задає імʼя драйвера DRA, чий втулок kubelet слід викликати для обробки виділення, щойно запит на ресурс знадобиться на вузлі.
io.k8s.api.resource.v1.AllocatedDeviceStatus/networkData:
- fb20ab387eb8bec9 A6A55: NetworkData містить повʼязані з мережею відомості, специфічні для пристрою.
io.k8s.api.resource.v1.AllocatedDeviceStatus/pool:
- 0690d9ca1c027dc6 A112: Це імʼя разом з іменем драйвера та полем імені пристрою визначає, який пристрій було виділено (`<driver name>/<pool name>/<device name>`).
- 33cff854c31447fb A50AAA28: Значення не повинно бути довшим за 253 символи й може містити один або кілька піддоменів DNS, розділених скісними рисками.
io.k8s.api.resource.v1.AllocatedDeviceStatus/shareID:
- 350fae34c4d196db A4AA56: ShareID однозначно ідентифікує окрему виділену частку пристрою.
io.k8s.api.resource.v1.AllocationResult:
- 9f00a072c599a0e1 A9A44: AllocationResult містить атрибути виділеного ресурсу.
io.k8s.api.resource.v1.AllocationResult/allocationTimestamp:
- 70d902fdbddf87ac A9A50: AllocationTimestamp зберігає час, коли було виділено ресурси.
  8d51dd0ebbd26770 a9b4463f2951348c A58: Не гарантується, що це поле буде задано; якщо його не задано, цей час невідомий.
- 33b7d44c36a342d9 A37AAAA5A6A12AAAA7A4A5A16: Це поле рівня бета, і воно потребує ввімкнених функціональних можливостей DRADeviceBindingConditions і DRAResourceClaimDeviceStatus.
- 564cbc61c5f83231 A39AAAA5A6A12AAAA7A4A5A16: Це поле рівня альфа, і воно потребує ввімкнених функціональних можливостей DRADeviceBindingConditions і DRAResourceClaimDeviceStatus.
io.k8s.api.resource.v1.AllocationResult/devices:
- 0f85754f8f014091 A36: Devices — це результат виділення пристроїв.
io.k8s.api.resource.v1.AllocationResult/nodeSelector:
- 135ffb66cbc5027d A3A52: NodeSelector визначає, де доступні виділені ресурси.
  471ecfcba5b37048 38904286875d3551 A32: Якщо не задано, вони доступні всюди.
io.k8s.api.resource.v1.CELDeviceSelector:
- c4c6585130237c7b AAAA5A16AAA29: CELDeviceSelector містить вираз CEL для вибору пристрою.
io.k8s.api.resource.v1.CELDeviceSelector/expression:
- 8f4d08538b5ec137 A12AAA37: Expression — це вираз CEL, який оцінює один пристрій.
  f197fe75f782d64f b8a49f49bd36de9e A98: Результатом його обчислення має бути true, коли розглядуваний пристрій задовольняє бажані критерії, і false, коли не задовольняє.
  71f1d204e848c948 406ad3779139e4ee A57: Будь-який інший результат є помилкою і призводить до припинення виділення пристроїв.
- 5eda4a2ace5ed2ea A73: 'Вхідні дані виразу — це обʼєкт з іменем "device", який має такі властивості:'
- 1569dca91c80f076 52: 'driver (string): імʼя драйвера, який визначає цей пристрій.'
- 492420f99c446292 164: 'attributes (map[string]object): атрибути пристрою, згруповані за префіксом (наприклад, результатом обчислення device.attributes["dra.example.com"] є обʼєкт з усіма атрибутами, що мали префікс "dra.example.com").'
- e3f05edcbe8236e4 58: 'capacity (map[string]object): ємності пристрою, згруповані за префіксом.'
- da5db858c469dbf7 5A7A22A7A37AAAA9A21: 'allowMultipleAllocations (bool): властивість allowMultipleAllocations пристрою (v1.34+ з увімкненою функцією DRAConsumableCapacity).'
- e398f382557ea0f3 A6A132: 'Приклад: розгляньмо пристрій із driver="dra.example.com", який надає два атрибути з іменами "model" і "ext.example.com/family" та одну ємність з іменем "modules".'
  2b7316ca9a27c8b7 7c0ba60df10aaaf8 A51: 'Вхідні дані цього виразу матимуть такі поля:'
- d32d72519ed53b4f A207: За допомогою поля device.driver можна перевірити, чи належить пристрій певному драйверу; така перевірка може бути або загальною передумовою (тобто ви хочете розглядати лише пристрої цього драйвера), або частиною виразу з кількох умов, що має розглядати пристрої різних драйверів.
- 40704ba147a6bd0d A138: Тип значення кожного атрибута задано у визначенні пристрою, і користувачі, які пишуть ці вирази, повинні звертатися до документації своїх драйверів.
  264bd884680b9f5a f1f292f17c5964f7 A27A7: Тип значення кожної ємності — Quantity.
- 6b6b3adbb0f32298 A95: Якщо для пошуку в device.attributes або device.capacity використано невідомий префікс, буде повернуто порожню мапу.
  3fa88460bfd6c95f ce93dc9633787a81 A73: Будь-яке звернення до невідомого поля призведе до помилки обчислення та припинення виділення.
- 9e92fba84cee4de2 A75: Надійний вираз має перевіряти наявність атрибутів, перш ніж звертатися до них.
- 1a2699b8a2f1e2d4 A116: Для зручності ввімкнено функцію cel.bind(), за допомогою якої можна спростити вирази, що звертаються до кількох атрибутів з однаковим доменом.
  c2d8d3a7e8aaa7a5 e67a8d131efbc2ae A9: 'Наприклад:'
- eb71642272d291f7 A6AAAA3A3A103: Коли ввімкнено функціональну можливість DRAListTypeAttributes, доступна допоміжна функція includes(), яка може працювати і зі скалярними атрибутами, і з атрибутами-списками.
  2f9091b75d2ec45e 1e557a296881f8d2 A90AAA17: Її запроваджено, щоб полегшити перехід від скалярних атрибутів до атрибутів-списків, зберігаючи простоту виразів CEL.
  b7930b9ba8bb0ea6 e67a8d131efbc2ae A9: 'Наприклад:'
- e6afe4653335a0d4 A45A1: Довжина виразу повинна бути щонайбільше 10 Ki.
  12a32a4e92e11180 b96da6288dc96f23 A72: Вартість його обчислення також обмежено на підставі оціненої кількості логічних кроків.
io.k8s.api.resource.v1.CapacityRequestPolicy:
- f589e6b2e35f570a A7A6A44: CapacityRequestPolicy визначає, як запити споживають ємність пристрою.
- 64d0b13bfab1c80d A20A4A6A5: Не можна задавати більше ніж одне ValidRequestValues.
io.k8s.api.resource.v1.CapacityRequestPolicy/default:
- 6fa0850c127ba8ea A88A5A7A7: Default задає, який обсяг цієї ємності споживає запит, що не містить запису для неї в полі Capacity у DeviceRequest.
io.k8s.api.resource.v1.CapacityRequestPolicy/validRange:
- d414401fe8437674 A4A60: ValidRange визначає прийнятний діапазон значень кількості в запитах на споживання.
- 8e5d1c9ba38eddf3 A15A48A4A4: Якщо це поле задано, потрібно визначити Default, і це значення має бути в межах визначеного ValidRange.
- 1fd1ca7b3d68e9e6 A108: Якщо запитаний обсяг не потрапляє у визначений діапазон, запит порушує політику, і цей пристрій не можна виділити.
- b7ccd02fb6b13701 A41A17: Якщо запит не містить запису для цієї ємності, використовується значення Default.
io.k8s.api.resource.v1.CapacityRequestPolicy/validValues:
- a2a888acf5fa9154 A4A61: ValidValues визначає набір прийнятних значень кількості в запитах на споживання.
- ba703d9aca77576a A28: Не повинно містити більше ніж 10 записів.
  453567d27c701e84 1739f381b7a1b96f A27: Записи потрібно відсортувати за зростанням.
- b7f63f016a2326a3 A15A40A4A9: Якщо це поле задано, потрібно визначити Default, і це значення має входити до списку ValidValues.
- 4010e5128ae6364a A152: Якщо запитаний обсяг не відповідає жодному допустимому значенню, але менший за деякі допустимі значення, планувальник обчислює найменше допустиме значення, не менше за запитане.
  282e2cfccf9bbdad 35fb43dedf3fea34 A21A9A19A12A5: 'Тобто: min(ceil(requestedValue) ∈ validValues), де requestedValue ≤ max(validValues).'
- 3d4b184670237755 A97: Якщо запитаний обсяг перевищує всі допустимі значення, запит порушує політику, і цей пристрій не можна виділити.
io.k8s.api.resource.v1.CapacityRequestPolicyRange:
- 9e7f88bc44d0b626 A7A6A5A49: CapacityRequestPolicyRange визначає допустимий діапазон значень ємності, доступної для споживання.
- 6621717160d1c3f1 A29A20A7: Якщо запитаний обсяг менший за Min, він округлюється вгору до значення Min.
- 99d570c307e7bcc2 A1A38A5A19A41A3A3: Якщо Step задано, а запитаний обсяг лежить між Min і Max, але не вирівняний за Step, його буде округлено вгору до наступного значення, що дорівнює Min + (n * Step).
- 90e1f54b7c99ef34 A1A62A4A7: Якщо Step не задано, запитаний обсяг використовується без змін, коли він потрапляє в діапазон від Min до Max (якщо задано).
- 0334267378e76c05 A35A69: Якщо запитаний або округлений обсяг перевищує Max (якщо задано), запит не задовольняє політику, і пристрій не можна виділити.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/max:
- f35e5140c196457c A51: Max визначає верхню межу ємності, яку можна запитати.
- b502145e5b1071ec A41: Значення Max має бути не більшим за значення ємності.
  59a8a99287db05cb 2b19ede854c12664 A12A45: Min і requestPolicy.default мають бути не більшими за максимум.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/min:
- 241d1b2892da01c7 A58: Min задає мінімальну ємність, дозволену для запиту на споживання.
- b2a18fa1d31075ff A68: Значення Min має бути не меншим за нуль і не більшим за значення ємності.
  c8d3250efefc8394 52dffbc0785dadb2 7A45: Значення requestPolicy.default має бути не меншим за мінімум.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/step:
- 74ec254d6a364f8f A62: Step визначає розмір кроку між допустимими обсягами ємності в межах діапазону.
- 06c4ab6c5633ec7c A17A29A3: Max (якщо задано) і requestPolicy.default мають бути кратними Step.
  582fb004902db0d3 cb729990d2dfac32 A2A42: Сума Min + Step має бути не більшою за значення ємності.
io.k8s.api.resource.v1.CapacityRequirements:
- 9f5c47e5f5cc6fd7 A7A66: CapacityRequirements визначає вимоги до ємності для певного запиту на пристрій.
io.k8s.api.resource.v1.CapacityRequirements/requests:
- 8e76bc94f15aba6b A103: Requests представляє окремі запити на різні ресурси пристрою, і всі ці ресурси повинен надати пристрій.
- f2fc7b5200866789 A84: Це значення використовується як додаткова умова фільтрування за доступною ємністю пристрою.
  6605d0c84df80675 7deb409a752baa45 A30AAA43A24: Семантично це рівнозначно селектору CEL з `device.capacity[<domain>].<name>.compareTo(quantity(<request quantity>)) >= 0`.
  5dc6482bad4313ca 0dd7269511387832 A55A9: Наприклад, device.capacity['test-driver.cdi.k8s.io'].counters.compareTo(quantity('2')) >= 0.
- 0a0eb4d7d8ce0dc3 A11A86: Коли визначено requestPolicy, запитаний обсяг збільшується до найближчого допустимого значення згідно з політикою.
  53193317d21b7915 132011ab7db186aa A78A55: Якщо запитаний обсяг не можна привести до допустимого значення, бо він перевищує те, що дозволяє requestPolicy, пристрій вважається непридатним для виділення.
- 277baa2b4022d043 A41: 'Для будь-якої ємності, яку не запитано явно:'
- 82d3eb8a515441cd A10A91: Якщо requestPolicy не задано, спожита ємність стандартно дорівнює повній ємності пристрою (тобто запитується весь пристрій).
- 57e8664995244f21 A9A69: Якщо requestPolicy задано, спожита ємність стандартно визначається згідно з цією політикою.
- 8c991448cd4a8ac1 A99: Якщо пристрій дозволяє кілька виділень, сумарний обсяг за всіма запитами не повинен перевищувати значення ємності.
  997d35cf99800b69 88f6ab24a3061990 A53A64A12: Спожита ємність, яку може бути скориговано згідно з requestPolicy, якщо її визначено, записується в поле status.devices[*].consumedCapacity запиту на ресурс.
io.k8s.api.resource.v1.Counter:
- 7cffdecf98c57020 A45: Counter описує кількість, повʼязану з пристроєм.
io.k8s.api.resource.v1.Counter/value:
- 9c6e9e6be6a30422 A52: Value визначає, який обсяг певного лічильника пристрою доступний.
io.k8s.api.resource.v1.CounterSet:
- 0686c4c7bb4b36c1 A6A73A7A3: CounterSet визначає іменований набір лічильників, доступних для використання пристроями, визначеними в ResourcePool.
- 3766e0966108b329 A66: Самі лічильники недоступні для виділення, але пристрої можуть на них посилатися.
  5a654d3f33ef860c 9a01438f3bd87674 A90: Коли пристрій виділено, та частина лічильників, яку він використовує, більше не буде доступною іншим пристроям.
io.k8s.api.resource.v1.CounterSet/counters:
- 4dab0aeb69c4f033 A37A6A2A50AAA5: Counters визначає набір лічильників для цього CounterSet. Імʼя кожного лічильника має бути унікальним у цьому наборі й має бути міткою DNS.
- 2756447db4b1c65a A27: Максимальна кількість лічильників — 32.
io.k8s.api.resource.v1.CounterSet/name:
- 6e84574e17bf415e A32: Name визначає імʼя набору лічильників.
  4fc9302d2dca5f9b ab9e0f31eb2efba5 A8AAA5: Воно має бути міткою DNS.
io.k8s.api.resource.v1.Device:
- b989ea1deeb3839d A81: Device представляє один окремий екземпляр обладнання, який можна вибрати за його атрибутами.
  7a69347cc656a5f0 f7268ca92a8e00c2 A37: Крім імені, потрібно задати рівно одне поле.
io.k8s.api.resource.v1.Device/allNodes:
- 55fc84541c85d145 A2A46: AllNodes указує, що всі вузли мають доступ до пристрою.
- ccbfbe3413424f55 A14A3A2A5A3A19: Можна задавати, лише якщо Spec.PerDeviceNodeSelection має значення true.
  fd2f09e93806cf59 e03e82905ce89e84 A10A3A3A3A10A2A12: Можна задати щонайбільше одне з полів NodeName, NodeSelector і AllNodes.
io.k8s.api.resource.v1.Device/allowMultipleAllocations:
- 25ce9c39ed87d344 A4A7A63A5A7: AllowMultipleAllocations позначає, чи дозволено виділяти пристрій для кількох запитів DeviceRequest.
- c84a462b7a7a8705 A1A4A7A116A19: Якщо AllowMultipleAllocations має значення true, пристрій можна виділити більше ніж один раз, і вся його ємність доступна для споживання незалежно від того, визначено requestPolicy чи ні.
io.k8s.api.resource.v1.Device/attributes:
- 74e10282a3c1be61 A47: Attributes визначає набір атрибутів цього пристрою.
  ee1770e2ff75306a b8746d64c1cd2958 A42: Імʼя кожного атрибута має бути унікальним у цьому наборі.
- 3b2381b8f76cc79e A50: Максимальна сумарна кількість атрибутів і ємностей — 32.
io.k8s.api.resource.v1.Device/bindingConditions:
- 6361a4261f3ea858 A6A53: BindingConditions визначає стани, потрібні для переходу до привʼязки.
  9231ecf0b06472b9 f617a95907d1071b A70A59: Щоб під час планування пода перейти до його привʼязки до вузла, усі ці стани потрібно задати зі значенням True серед станів у статусі відповідного пристрою.
- 0a7bfcd38453d55b A36: Максимальна кількість станів привʼязки — 4.
- 41080732f1328ddd A43: Стани мають бути допустимими рядками типу стану.
io.k8s.api.resource.v1.Device/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: BindingFailureConditions визначає стани збою привʼязки.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: Їх може бути задано серед станів у статусі відповідного пристрою.
  9dee974453153616 9efc971fd54e9263 A11A26: Якщо будь-який із них має значення "True", стався збій привʼязки.
- 0767a630badf319f A43: Максимальна кількість станів збою привʼязки — 4.
io.k8s.api.resource.v1.Device/bindsToNode:
- 6e3ffb0bc7e0a699 A4A1A120: BindsToNode указує, чи потрібно обмежити використання виділення, що містить цей пристрій, саме тим вузлом, який було вибрано під час виділення за запитом на ресурс.
  b9cb65d7fd28b8dc 35042e438704e08d A32A7A4A5A9A3A46: Якщо значення — true, планувальник задасть ResourceClaim.Status.Allocation.NodeSelector так, щоб він відповідав вузлу, на якому було виконано виділення.
io.k8s.api.resource.v1.Device/capacity:
- e9e438f9184a70aa A45: Capacity визначає набір ємностей цього пристрою.
  eb47ca069f6c8968 1e4ad3e6d98541b7 A41: Імʼя кожної ємності має бути унікальним у цьому наборі.
io.k8s.api.resource.v1.Device/consumesCounters:
- 502f76725dd0b5c1 A7A39A70: ConsumesCounters визначає список посилань на sharedCounters і набір лічильників, які пристрій споживатиме з цих наборів лічильників.
- 434fd2d2a7ad0395 A35A2: Для кожного counterSet може бути лише один запис.
- 26c24ff6bbfb213e A53: Максимальна кількість записів про споживання лічильників на один пристрій — 2.
io.k8s.api.resource.v1.Device/name:
- 897d61431f10328f A63: Name — це ідентифікатор, унікальний серед усіх пристроїв, якими драйвер керує в пулі.
  36d52712b437916a ab9e0f31eb2efba5 A8AAA5: Він має бути міткою DNS.
io.k8s.api.resource.v1.Device/nodeAllocatableResourceMappings:
- ae0b973e9203a03d A3A10A7A58AAA24: NodeAllocatableResourceMappings визначає зіставлення ресурсів вузла, якими керує драйвер DRA, що надає цей пристрій.
  3738a87dea39457d 1c2436f19096535e A40A134: Сюди входять ресурси, які наразі повідомляються у `status.allocatable` обʼєкта v1.Node і не є розширеними ресурсами (див. https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources).
  bcf4e9b72f7cead7 9f0c49a37ca4c9e5 A51: 'Приклади: "cpu", "memory", "ephemeral-storage" і hugepages.'
  2f5200144caca200 6c25737be1b227cc A41A68AAA6: Окрім стандартних запитів через `spec` пода, ці ресурси можна також запитувати через запити на ресурси, і їх може виділяти драйвер DRA.
  ed49971d1b04afae 7fe5ad9f3ce65949 A10AAAAAA28AAA55: Наприклад, драйвер DRA для CPU може виділяти CPU у виключне користування або допоміжну памʼять вузла, від якої залежить пристрій-прискорювач.
  7ee11f5bda1e3107 2e531af06dd52417 A60: Ключі цієї мапи — імена доступних для виділення ресурсів вузла (наприклад, "cpu", "memory").
  a87be086c3e6312c eeb917c46fcbe013 A41: Імена розширених ресурсів не дозволено використовувати як ключі.
io.k8s.api.resource.v1.Device/nodeName:
- 2c8b7618f7e11532 A3A45: NodeName ідентифікує вузол, на якому доступний пристрій.
io.k8s.api.resource.v1.Device/nodeSelector:
- fa154d6a0db5b67c A3A47: NodeSelector визначає вузли, на яких доступний пристрій.
io.k8s.api.resource.v1.Device/taints:
- 42c8fab5490807d3 A40: Якщо вказано, це визначені драйвером позначки taint.
- b6303e33afcbd458 A25: Максимальна кількість позначок taint — 16.
  2e8807e49d9263fd 6cd321256ca538f3 A28A7A43A7A15: Якщо позначки taint задано для будь-якого пристрою в ResourceSlice, максимальна дозволена кількість пристроїв на один ResourceSlice становить 64 замість 128.
io.k8s.api.resource.v1.DeviceAllocationConfiguration:
- a6c74a91b9308f47 A5A9A28A9A5: DeviceAllocationConfiguration вбудовується в AllocationResult.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/requests:
- 70faafd082a594e4 A58: Requests перелічує імена запитів, до яких застосовується конфігурація.
  341fdcdd71757e2d cc2e68100a403971 A29: Якщо поле порожнє, вона застосовується до всіх запитів.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/source:
- 4add4b6206d628bf A120: Source фіксує, чи конфігурація походить із класу (а отже, звичайний користувач не міг би її задати), чи із запиту на ресурс.
io.k8s.api.resource.v1.DeviceAllocationResult:
- b6358e477767fc20 A5A9A35: DeviceAllocationResult — це результат виділення пристроїв.
io.k8s.api.resource.v1.DeviceAllocationResult/config:
- 44572e8bd2a4c0d5 A66: Це поле поєднує всі параметри конфігурації запиту на ресурс і класу.
  4c73535f422290a8 0633e036291f7462 A44: Драйвери можуть розрізняти їх за прапорцем.
- b47a748cc8e094a4 A146: Сюди входять і параметри конфігурації для драйверів, яким у цьому результаті не відповідає жоден виділений пристрій, бо драйвери самі вирішують, які параметри конфігурації підтримувати.
  3ff84218d09308c3 38515d645cfb4dca A50: Вони можуть без повідомлення ігнорувати невідомі параметри конфігурації.
io.k8s.api.resource.v1.DeviceAllocationResult/results:
- 126ab18e912a1674 A30: Results перелічує всі виділені пристрої.
io.k8s.api.resource.v1.DeviceAttribute:
- 6048f42a1e1529f8 A5A34: У DeviceAttribute потрібно задати рівно одне поле.
io.k8s.api.resource.v1.DeviceAttribute/bool:
- 5216370279c5f8da A3A21: BoolValue — це значення true/false.
io.k8s.api.resource.v1.DeviceAttribute/bools:
- b51c85f08c34249f A3A37: BoolValues — це непорожній список значень true/false.
io.k8s.api.resource.v1.DeviceAttribute/int:
- 9b0fd9fff9f997b1 A2A13: IntValue — це число.
io.k8s.api.resource.v1.DeviceAttribute/ints:
- 7b145666a3ee92fe A2A29: IntValues — це непорожній список чисел.
- 4dec0ac2f9e041e0 A39AAAA3A3A20: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості DRAListTypeAttributes.
io.k8s.api.resource.v1.DeviceAttribute/string:
- 729617d699883f7c A5A13: StringValue — це рядок.
  29efb2e47a29933d 0d5b166dd5f7d696 A28: Значення не повинно бути довшим за 64 символи.
io.k8s.api.resource.v1.DeviceAttribute/strings:
- 938987998179d52f A5A29: StringValues — це непорожній список рядків.
  d8a6c0077fa9d5d6 7f9d5c42bfa6dcfe A38: Жоден рядок не повинен бути довшим за 64 символи.
io.k8s.api.resource.v1.DeviceAttribute/version:
- 7a92a796638a5630 A6A46: VersionValue — це семантична версія згідно зі специфікацією semver.org 2.0.0.
  bc0baa5bd17bf64b 0d5b166dd5f7d696 A28: Значення не повинно бути довшим за 64 символи.
io.k8s.api.resource.v1.DeviceAttribute/versions:
- 7107e30278389296 A6A62: VersionValues — це непорожній список семантичних версій згідно зі специфікацією semver.org 2.0.0.
  ce13a21a7b239803 dcc1503f6eca329b A45: Жоден рядок версії не повинен бути довшим за 64 символи.
io.k8s.api.resource.v1.DeviceCapacity:
- 2d333082147e8384 A5A46: DeviceCapacity описує кількість, повʼязану з пристроєм.
io.k8s.api.resource.v1.DeviceCapacity/requestPolicy:
- 9dcf94298a2dac3b A6A19A5A74: RequestPolicy визначає, як потрібно споживати цю ємність DeviceCapacity, коли пристрій дозволено спільно використовувати в кількох виділеннях.
- c0a41fd54a99d0c5 A2A18A7A39A5: Щоб можна було задати requestPolicy, поле allowMultipleAllocations у Device повинно мати значення true.
- 0a365b1c34c8632d A157: 'Якщо не задано, запити на ємність не обмежено: запити можуть споживати будь-який обсяг ємності за умови, що загальний спожитий обсяг за всіма виділеннями не перевищує визначеної ємності пристрою.'
  770ac2bd2595434d 171f78fe9ed28e65 A48: Якщо запит також не задано, стандартним є повне значення ємності.
io.k8s.api.resource.v1.DeviceCapacity/value:
- c60672ed9d13f405 A49: Value визначає, який обсяг певної ємності має цей пристрій.
- 3f5df915bc074f64 A53: Це поле відображає фіксовану загальну ємність і не змінюється.
  e93f139230e51db5 5c731c6a8e3cc8b9 A71: Спожитий обсяг окремо відстежується планувальником і не впливає на це значення.
io.k8s.api.resource.v1.DeviceClaim:
- caa99a51f53eb9e7 A5A35A7A4: DeviceClaim визначає, як запитувати пристрої за допомогою ResourceClaim.
io.k8s.api.resource.v1.DeviceClaim/config:
- 47660b649cd2b545 A89: Це поле містить конфігурацію для кількох потенційних драйверів, які могли б задовольнити запити в цьому запиті на ресурс.
  fdd0579fd93cb896 642c93e2e15db032 A33: Під час виділення за запитом на ресурс воно ігнорується.
io.k8s.api.resource.v1.DeviceClaim/constraints:
- d301db55911ea64c A74: Набір пристроїв, що виділяються для запиту на ресурс, повинен задовольняти ці обмеження.
io.k8s.api.resource.v1.DeviceClaim/requests:
- 56b14adcc6ddde36 A75: Requests представляє окремі запити на різні пристрої, і всі ці запити потрібно задовольнити.
  dc196e933f9799ce a959a22090c9ead7 A31: Якщо поле порожнє, нічого виділяти не потрібно.
io.k8s.api.resource.v1.DeviceClaimConfiguration:
- 32f0723274f13bfc A5A4A46A5A4: DeviceClaimConfiguration використовується для параметрів конфігурації в DeviceClaim.
io.k8s.api.resource.v1.DeviceClaimConfiguration/requests:
- 70faafd082a594e4 A58: Requests перелічує імена запитів, до яких застосовується конфігурація.
  6c999c4a365cdc12 fbfe54a9900211d4 A28: Якщо поле порожнє, вона застосовується до всіх запитів.
- 3eff1c7ffa935eea A117: Посилання на підзапити повинні містити імʼя основного запиту й можуть містити підзапит у форматі <main request>[/<subrequest>].
  40b5b135d676c2d0 a1f9cf147365717e A65: Якщо вказано лише основний запит, конфігурація застосовується до всіх підзапитів.
io.k8s.api.resource.v1.DeviceClass:
- dab4323d3d58f3e8 A5A79: DeviceClass — це наданий виробником або адміністратором ресурс, що містить конфігурацію та селектори пристроїв.
  e25159ccf5b34662 ce8d53a3f95ed2b7 A62: На нього можна послатися в запитах на пристрої, що входять до запиту на ресурс, щоб застосувати ці попередні налаштування.
  193a03cf0f3f06ed 8c50d132ab1739e4 A12: Ресурс рівня кластера.
io.k8s.api.resource.v1.DeviceClass/spec:
- 094284f4b51a3a2a A47: Spec визначає, що можна виділити і як це налаштувати.
- ef1f87542e8c7e6e A12: Це поле змінне.
  79eb786a3e038859 05929cdd6b671644 A88: Споживачі повинні бути готові до того, що класи можуть будь-коли змінитися внаслідок оновлення або заміни.
  2a59ac8766d04437 461c64a68b0ec8c1 A77: Виділення за запитами на ресурси виконується один раз на підставі того, що було задано в класах на момент виділення.
- 184474b43f3d44f0 A64: Зміна специфікації автоматично збільшує номер metadata.generation.
io.k8s.api.resource.v1.DeviceClassConfiguration:
- 55a687b665199b41 A5A4A20A5A4: DeviceClassConfiguration використовується в DeviceClass.
io.k8s.api.resource.v1.DeviceClassConfiguration/opaque:
- 81a38bb9942724ca A50: Opaque надає специфічні для драйвера параметри конфігурації.
io.k8s.api.resource.v1.DeviceClassList:
- 6a30085190477287 A5A4A25: DeviceClassList — це колекція класів.
io.k8s.api.resource.v1.DeviceClassList/items:
- e05b151fbb9d513d A30: Items — це список класів ресурсів.
io.k8s.api.resource.v1.DeviceClassSpec:
- f14c8e86da8e36cd A5A4A12A5A49: DeviceClassSpec використовується в [DeviceClass], щоб визначити, що можна виділити і як це налаштувати.
io.k8s.api.resource.v1.DeviceClassSpec/config:
- aec728c0a2f8ed6b A81: Config визначає параметри конфігурації, що застосовуються до кожного пристрою, запитаного через цей клас.
  495db22f73145303 0c22c9192df5cefa A114: Деяким класам потенційно може відповідати кілька драйверів, тож кожен екземпляр конфігурації виробника застосовується рівно до одного драйвера.
- e383b2aab00a0b8d A65: Вони передаються драйверу, але не враховуються під час виділення за запитом на ресурс.
io.k8s.api.resource.v1.DeviceClassSpec/extendedResourceName:
- f24f3690de1d5e7c A7A7A52: ExtendedResourceName — це імʼя розширеного ресурсу для пристроїв цього класу.
  733be26c63147ba9 9159dd4808418728 A67: Пристрої цього класу можна використовувати, щоб задовольнити запити пода на розширені ресурси.
  d32a922d0e31f709 9b32f0e9a3dca84a A49: Це імʼя має той самий формат, що й імʼя розширеного ресурсу пода.
  3ba23ddf8c9832c0 692e7653cf2f45a6 A49: Воно має бути унікальним серед усіх класів пристроїв у кластері.
  c7c3e6c19303cf81 b5f2d57cfcc98325 A102: Якщо два класи пристроїв мають однакове імʼя, для задоволення запитів пода на розширені ресурси вибирається клас, створений пізніше.
  0be8a09408bbfafa 6a5dca6a7712f157 A91: Якщо два класи створено одночасно, вибирається клас, імʼя якого перше в лексикографічному порядку.
- 5f3bf4b2e5936584 A15: Це поле рівня бета.
- 0abc4ae801489d3d A17: Це поле рівня альфа.
io.k8s.api.resource.v1.DeviceClassSpec/selectors:
- 61fedef8ba5d3796 A61: Пристрій, запитаний через цей клас, повинен задовольняти кожен селектор.
io.k8s.api.resource.v1.DeviceConstraint:
- 7815f2133006f778 A5A42A7: У DeviceConstraint, окрім Requests, потрібно задати рівно одне поле.
io.k8s.api.resource.v1.DeviceConstraint/distinctAttribute:
- 74d1374342e6c09f A7A106: DistinctAttribute вимагає, щоб усі розглядувані пристрої мали цей атрибут і щоб його тип і значення були унікальними серед цих пристроїв.
- 137d79c00dce875e A6AAAA3A3A147: 'Коли ввімкнено функціональну можливість DRAListTypeAttributes, порівняння використовує семантику множин (тобто порядок елементів і дублікати ігноруються): атрибути-списки різних пристроїв повинні попарно не перетинатися.'
  e9c31625dbeb6190 76e05c5b9c81d674 A60: Задля зворотної сумісності скалярні значення розглядаються як одноелементні множини.
- 24490dd38e7f6581 A21A4A8: Діє протилежно до MatchAttribute.
- 9ee733424a7f7857 A106: 'Це обмеження використовується, щоб не виділяти той самий пристрій для кількох запитів: воно забезпечує відмінність на рівні атрибутів.'
- 178429157074c10a A84: Це корисно у випадках, коли запити на ресурси потрібно задовольнити окремими фізичними пристроями.
  2a8a77174e63f2da cc32b992d784ea57 A90AAA1: Наприклад, контейнер запитує два мережеві інтерфейси, які потрібно виділити з двох різних фізичних мережевих карт (NIC).
io.k8s.api.resource.v1.DeviceConstraint/matchAttribute:
- 1e1e97c57668eaf3 A4A107: MatchAttribute вимагає, щоб усі розглядувані пристрої мали цей атрибут і щоб його тип і значення були однаковими для цих пристроїв.
- faa34bf4292b9335 A84AAAA16: Наприклад, якщо вказати "dra.example.com/numa" (гіпотетичний приклад!), буде вибрано лише пристрої в одному вузлі NUMA.
  0931a70bf92b0577 c6852d39fcccb943 A50: Пристрій, що не має цього атрибута, не буде вибрано.
  161f169f7d9c333c ddd415b90e9f7125 A133: Усі пристрої мають використовувати для цього атрибута значення одного типу, бо це частина його специфікації, але якщо якийсь пристрій цього не робить, його теж не буде вибрано.
- 488c5bc87108fae3 A6AAAA3A3A162: 'Коли ввімкнено функціональну можливість DRAListTypeAttributes, порівняння використовує семантику множин (тобто порядок елементів і дублікати ігноруються): атрибути-списки збігаються, коли їхній перетин для всіх пристроїв непорожній.'
  2e7a88cdeb3dbfda 0dc76d2982d5ed5b A65: Задля зворотної сумісності скалярні значення розглядаються як одноелементні списки.
- 0818ec1352f20a4b A28: Має містити доменний кваліфікатор.
io.k8s.api.resource.v1.DeviceConstraint/requests:
- a6478e7b2d894c5f A79: Requests — це список з одного або кількох запитів у цьому запиті на ресурс, які повинні спільно задовольняти це обмеження.
  0a448d87c061ce5b 4801dfc094bd5b9f A80: Якщо запит задоволено кількома пристроями, усі ці пристрої повинні задовольняти обмеження.
  1688d761c2a072bd 35203a9b14dfdd98 A64: Якщо не вказано, це обмеження застосовується до всіх запитів у цьому запиті на ресурс.
- 3eff1c7ffa935eea A117: Посилання на підзапити повинні містити імʼя основного запиту й можуть містити підзапит у форматі <main request>[/<subrequest>].
  633b796ae214528f 89c9ef3e3ef6a688 A62: Якщо вказано лише основний запит, обмеження застосовується до всіх підзапитів.
io.k8s.api.resource.v1.DeviceCounterConsumption:
- 3a0eddf1d2c9bfe4 A5A6A58A6A2: DeviceCounterConsumption визначає набір лічильників, які пристрій споживатиме з CounterSet.
io.k8s.api.resource.v1.DeviceCounterConsumption/counterSet:
- 475bb8c874a6fafe A6A60: CounterSet — це імʼя набору, з якого споживатимуться визначені лічильники.
io.k8s.api.resource.v1.DeviceCounterConsumption/counters:
- cfb0a54afaa6541a A54: Counters визначає лічильники, які споживатиме пристрій.
io.k8s.api.resource.v1.DeviceRequest:
- 93b099f51e02c295 A5A43: DeviceRequest — це запит на пристрої, потрібні для запиту на ресурс.
  1c0691cba4e8633c 21e7bf57255d1dce A90: Зазвичай це запит на один ресурс, як-от пристрій, але можна запитати й кілька однакових пристроїв.
  8efb5b919ccfced1 b0446ce007797c4f A3A4A59: За допомогою FirstAvailable можна також надати впорядкований за пріоритетом список запитів.
io.k8s.api.resource.v1.DeviceRequest/exactly:
- 306eafee7278bd84 A88: Exactly задає докладні вимоги одного запиту, які потрібно виконати точно, щоб запит було задоволено.
- 153501ae5db24ccd A4A8A4A17: Потрібно задати одне з полів Exactly або FirstAvailable.
io.k8s.api.resource.v1.DeviceRequest/firstAvailable:
- 8c6ea3adf9c5db5c A4A72: FirstAvailable містить підзапити, з яких планувальник вибере рівно один.
  964e0c84ee2e8436 916d3f86cbc5629f A53: Він намагається задовольнити їх у тому порядку, у якому їх тут перелічено.
  21297417109ed651 3421bbae9595362a A108: Отже, якщо в списку два записи, планувальник перевірить другий, лише якщо визначить, що перший використати не можна.
- ff92108ace557e50 AAA107: У DRA ще не реалізовано оцінювання, тож планувальник вибере перший набір пристроїв, який задовольняє всі запити в запиті на ресурс.
  53c52c20911474d2 feffb7dea81b1879 A103: А якщо вимоги можна задовольнити на більш ніж одному вузлі, вибір вузла визначатимуть інші механізми планування.
  d1df36e4a6eb4465 56c6fb770b582392 A88: Це означає, що набір пристроїв, виділений для запиту на ресурс, може не бути оптимальним із доступних у кластері.
  7820323918eb1e77 681579042893b739 A28: Оцінювання буде реалізовано пізніше.
io.k8s.api.resource.v1.DeviceRequest/name:
- 4b9284c91a04f161 A100: За значенням Name можна посилатися на цей запит у записі pod.spec.containers[].resources.claims і в обмеженні запиту на ресурс.
- aca2c1b095cc0122 A26A5A41A16: Коли задано поле Exactly, посилання за іменем із DeviceRequest однозначно ідентифікують запит.
  83eec0cd17edf1f5 e64615fdaf63d6db A6A4A42A5A55: Коли задано поле FirstAvailable, посилання на імʼя DeviceRequest відповідатиме тому підзапиту, який вибере планувальник.
- f0a3b7decdd2ce32 A6AAA5: Має бути міткою DNS.
io.k8s.api.resource.v1.DeviceRequestAllocationResult:
- 4c7d583cab1984a7 A5A6A9A45: DeviceRequestAllocationResult містить результат виділення для одного запиту.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/adminAccess:
- c97d8dc6210e1882 A4A63: AdminAccess указує, що цей пристрій виділено для адміністративного доступу.
  982eb468aab4456c 479e49833e1254f4 A50: Визначення режиму див. у відповідному полі запиту.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingConditions:
- d43a06e96fd5a78c A6A27A6A29A7A25: BindingConditions містить копію BindingConditions з відповідного обʼєкта ResourceSlice на момент виділення.
- 91d9233d76dd750c A37AAAA5A6A12AAAA7A4A5A17: Це поле рівня бета, і воно потребує ввімкнених функціональних можливостей DRADeviceBindingConditions і DRAResourceClaimDeviceStatus.
- db0a5d4002f01540 A39AAAA5A6A12AAAA7A4A5A17: Це поле рівня альфа, і воно потребує ввімкнених функціональних можливостей DRADeviceBindingConditions і DRAResourceClaimDeviceStatus.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingFailureConditions:
- dea995b658c9cda0 A6A6A27A6A6A29A7A25: BindingFailureConditions містить копію BindingFailureConditions з відповідного обʼєкта ResourceSlice на момент виділення.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/consumedCapacity:
- 10b30d8bafde7adb A7A72: ConsumedCapacity відстежує обсяг ємності, спожитої на кожному пристрої в межах запиту, що входить до запиту на ресурс.
  02d1261ec9682787 7c38a1ee57188ece A106A53: 'Спожитий обсяг може відрізнятися від запитаного: він округлюється вгору до найближчого допустимого значення згідно з requestPolicy пристрою, якщо це застосовно (тобто не може бути меншим за запитаний обсяг).'
- ee725dede251d603 A52A5A8A4: Загальна спожита ємність кожного пристрою не повинна перевищувати Value у DeviceCapacity.
- ff99a5dcb1c8e450 A61: Це поле заповнюється лише для пристроїв, що дозволяють кілька виділень.
  83a9aba0d2eb72a0 0630bcadd44191ce A57: Воно містить усі записи ємностей, навіть якщо спожитий обсяг дорівнює нулю.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/request:
- c7d7d3a84b28bda2 A71: Request — це імʼя того запиту в запиті на ресурс, через який було виділено цей пристрій.
  87c463094d11782b 59d8e2b4dbf0c621 A34A15A5A104: Якщо це поле посилається на підзапит зі списку firstAvailable у DeviceRequest, воно повинно містити імена і основного запиту, і підзапиту у форматі <main request>/<subrequest>.
- 30ecba95c0127711 A44: За одним запитом могло бути виділено кілька пристроїв.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/shareID:
- eb207a38c62caede A4AA112: ShareID однозначно ідентифікує окрему виділену частку пристрою й використовується, коли пристрій підтримує кілька одночасних виділень.
  74fdc6b95d6ad869 5717787e97649b2c A73: Він слугує додатковим ключем мапи, щоб розрізняти одночасні частки того самого пристрою.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/tolerations:
- 34dbb30a6295e1e5 A75: Копія всіх толерантностей, указаних у запиті на момент виділення пристрою.
io.k8s.api.resource.v1.DeviceSelector:
- 1bd350c8d9c2ecca A5A33: У DeviceSelector потрібно задати рівно одне поле.
io.k8s.api.resource.v1.DeviceSelector/cel:
- 5d45032b98eb4b91 AAA9AAA29: CEL містить вираз CEL для вибору пристрою.
io.k8s.api.resource.v1.DeviceSubRequest:
- cfe15976464529e5 A5A2A74A13: DeviceSubRequest описує запит на пристрій, наданий у масиві claim.spec.devices.requests[].firstAvailable.
  8b23c8449fe17090 a35ce7500ac9d770 A90: Зазвичай кожен із них є запитом на один ресурс, як-от пристрій, але можна запитати й кілька однакових пристроїв.
- a3c995cf726297b4 A5A2A17A4A5A24A4A63: DeviceSubRequest подібний до ExactDeviceRequest, але не має поля AdminAccess, оскільки воно підтримується лише в разі запиту на певний пристрій.
io.k8s.api.resource.v1.DeviceSubRequest/allocationMode:
- ba37555239656ef1 A9A73: AllocationMode і повʼязані з ним поля визначають, як виділяються пристрої для задоволення цього підзапиту.
  78b4d00bb19fb225 a99793d3326bacbe A17: 'Підтримувані значення:'
- d8f5489aa7efdb03 A2A48: 'All: це підзапит на всі відповідні пристрої в пулі.'
  6829d256d0d38c22 87b2b35a34f71571 A60A16: Виділення не вдасться, якщо деякі пристрої вже виділено, крім випадку, коли запитано adminAccess.
- 8c0c9b407d4ab297 A1A9A33A4A4: Якщо AllocationMode не вказано, стандартний режим — ExactCount.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: Якщо режим — ExactCount, а count не вказано, стандартна кількість — один.
  c1753cec3cb39547 fed03708177d0493 A38: У всіх інших підзапитах це поле потрібно вказувати.
io.k8s.api.resource.v1.DeviceSubRequest/deviceClassName:
- 4fb131b62be69801 A5A4A22A5A82: DeviceClassName посилається на певний DeviceClass, який може визначати додаткову конфігурацію та селектори, що їх успадкує цей підзапит.
- 74fe2f9004dc5092 A15: Клас обовʼязковий.
  126c5cb1bd16bbdd 1dba7bdc2e47612e A42: Які класи доступні, залежить від кластера.
io.k8s.api.resource.v1.DeviceSubRequest/name:
- b7c718085753745b A95: За значенням Name можна посилатися на цей підзапит у списку обмежень або списку конфігурацій запиту на ресурс.
  a20c8c1f9fa794c1 d8104e8ac9aec081 A46: Посилання повинні мати формат <main request>/<subrequest>.
io.k8s.api.resource.v1.DeviceSubRequest/selectors:
- 6d0618b2ad018462 A110: Selectors визначає критерії, які повинен задовольняти певний пристрій, щоб його розглядали для цього підзапиту.
  96981e42cbaef7f6 b28e1ef792f8248a A50: Щоб пристрій розглядався, він повинен задовольняти всі селектори.
io.k8s.api.resource.v1.DeviceToleration:
- 4de376ad1c941b47 A2A7A8A5A104: ResourceClaim, до якого додано цей DeviceToleration, толерує будь-яку позначку taint, що відповідає трійці <key,value,effect> за оператором зіставлення <operator>.
io.k8s.api.resource.v1.DeviceToleration/effect:
- 2b795a2f35adab73 A35: Effect указує ефект позначки taint для зіставлення.
  532de83d02af6e3a b50316abc578bae3 A29: Порожнє значення охоплює всі ефекти позначок taint.
  9f37bf8a959d8aef 1543bfbab4453eb9 A28A1A10A1A6: Якщо вказано, дозволені значення — NoSchedule і NoExecute.
io.k8s.api.resource.v1.DeviceToleration/key:
- 2f09011bdfbc4def A41: Key — це ключ позначки taint, до якого застосовується толерантність.
  690dfe4810d4546a 64157673cee2822e A26: Порожнє значення охоплює всі ключі позначок taint.
  8a3b796c20606326 1a43706de040a253 A28A51: Якщо ключ порожній, оператор має бути Exists; таке поєднання охоплює всі значення й усі ключі.
  aca0f9c956f438ce cebb8e3c18d1d1ad A15: Має бути іменем мітки.
io.k8s.api.resource.v1.DeviceToleration/operator:
- 8a005186e0437974 A44: Operator представляє відношення ключа до значення.
  055db9be78771dc6 16ec58c3fe97a53c A16A8A4: Допустимі оператори — Exists і Equal.
  c598eca122442ab5 788849e58a32c02b A9A4: Стандартно — Equal.
  70b3ce8627083b95 1c068aaddd258e5f A42A7A45: Exists рівнозначний символу підстановки для значення, тож ResourceClaim може толерувати всі позначки taint певної категорії.
io.k8s.api.resource.v1.DeviceToleration/tolerationSeconds:
- a5a37b504af3bfd4 A9A63A1A50: TolerationSeconds представляє проміжок часу, протягом якого толерантність (вона повинна мати ефект NoExecute, інакше це поле ігнорується) толерує позначку taint.
  4112b6eab5dababa 61d843ac9c16a67f A61: Стандартно його не задано, тобто позначка taint толерується безстроково (не виселяти).
  cf1d3a6f256c9627 8ce71a9dffb39102 A62: Нульове й відʼємні значення система розглядатиме як 0 (виселити негайно).
  ece379ef12fb8237 6010da9fe11a7a1b A100: Якщо значення більше за нуль, час, коли под потрібно виселити, обчислюється як <time when taint was adedd> + <toleration seconds>.
io.k8s.api.resource.v1.DeviceToleration/value:
- 21f4defe3ea75d75 A41: Value — це значення позначки taint, якому відповідає толерантність.
  5e06ba4d357be0bd 656df328af63f523 A14A51: Якщо оператор — Exists, значення має бути порожнім, інакше це просто звичайний рядок.
  f17a96bc826cc01c 788dfaac51f1cfbb A16: Має бути значенням мітки.
io.k8s.api.resource.v1.ExactDeviceRequest:
- 609490ba403a309a A4A5A44: ExactDeviceRequest — це запит на один або кілька однакових пристроїв.
io.k8s.api.resource.v1.ExactDeviceRequest/adminAccess:
- 6ffa08ab473ac4f7 A4A65: AdminAccess указує, що це запит на адміністративний доступ до пристрою (пристроїв).
  42b52a4cb51a8dcc 5955a8cb464c9c86 A9A4A72: Очікується, що запити на ресурси з AdminAccess використовуватимуться для моніторингу або інших сервісів керування пристроєм.
  56423d4b7b197a90 ad86a9fb198c718c A86: Вони ігнорують усі звичайні запити на цей пристрій у тому, що стосується режимів доступу та будь-яких виділень ресурсів.
- a1c8bd2a1e3f7b94 A70: Адміністративний доступ вимкнено, якщо це поле не задано або воно має значення false, інакше його ввімкнено.
io.k8s.api.resource.v1.ExactDeviceRequest/allocationMode:
- 804498ea2771f2b5 A9A70: AllocationMode і повʼязані з ним поля визначають, як виділяються пристрої для задоволення цього запиту.
  e417a668d72bb576 a99793d3326bacbe A17: 'Підтримувані значення:'
- 7283d90745284387 A4A4A39: 'ExactCount: це запит на певну кількість пристроїв.'
  3f90d7590739bc85 fc9549f2646ee5cd A15: Це стандартне значення.
  9d3f2e62c694dad6 5aa938f10a6c6f25 A38: Точну кількість указують у полі count.
- cb94a9f38c79e6d4 A2A45: 'All: це запит на всі відповідні пристрої в пулі.'
  653aa8a9ae7fc732 a51350177f027e59 A58: Щоб виділення було успішним, на вузлі має існувати принаймні один пристрій.
  77aa3cdaa2992c63 87b2b35a34f71571 A60A16: Виділення не вдасться, якщо деякі пристрої вже виділено, крім випадку, коли запитано adminAccess.
- 8c0c9b407d4ab297 A1A9A33A4A4: Якщо AllocationMode не вказано, стандартний режим — ExactCount.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: Якщо режим — ExactCount, а count не вказано, стандартна кількість — один.
  aad4a79379e36372 362d6ec22e9da94c A35: У всіх інших запитах це поле потрібно вказувати.
- 70babe437278b2a5 A30: У майбутньому можуть бути додані інші режими.
  e7dd851b8cde1468 b203e2d2c943e905 A48: Клієнти повинні відмовлятися обробляти запити з невідомими режимами.
io.k8s.api.resource.v1.ExactDeviceRequest/capacity:
- 7cc09626e11c444f A52: Capacity визначає вимоги до ресурсів щодо кожної ємності.
- b10a229ccc8694ec A116A5: Якщо це поле не задано, а пристрій підтримує кілька виділень, до кожної ємності буде застосовано стандартне значення згідно з requestPolicy.
  81b8c800d6e76b82 921c16f19fbfe2c5 A29A34: Для ємності, що не має requestPolicy, стандартним є повне значення ємності.
- 6ab544e4954531f2 A28: Застосовується до кожного виділення пристрою.
  cc1320320498d346 ad49c3fd271e0159 A1A67: Якщо Count > 1, запит зазнає невдачі, коли немає достатньої кількості пристроїв, що відповідають вимогам.
  337cc7dd60497871 b28e7fa46d3c91bc A1A9A10A147: Якщо AllocationMode має значення All, запит зазнає невдачі, коли є пристрої, які в усьому іншому відповідають запиту й мають цю ємність зі значенням >= запитаного обсягу, але які не можна виділити для цього запиту.
io.k8s.api.resource.v1.ExactDeviceRequest/count:
- dc5b8349b7c19c9e A32A4A4: Count використовується, лише коли режим підрахунку — "ExactCount".
  2d96232a4257e983 8ef8b9f905f1d421 A20: Значення має бути більшим за нуль.
  fcf46da52885b05f 3aeec2e154d683e8 A1A9A5A4A45: Якщо AllocationMode — ExactCount, а це поле не вказано, стандартне значення — один.
io.k8s.api.resource.v1.ExactDeviceRequest/deviceClassName:
- 869f2732812474f1 A5A4A22A5A79: DeviceClassName посилається на певний DeviceClass, який може визначати додаткову конфігурацію та селектори, що їх успадкує цей запит.
- 32927a52f226b27c AA5A4A13: Поле DeviceClassName обовʼязкове.
- a7dfc92da7659d67 A115: Адміністратори можуть скористатися цим, щоб обмежити, які пристрої можна запитувати, установивши лише класи із селекторами для дозволених пристроїв.
  9504d29129be1579 9db3240e08c6c62e A83A5A23: Якщо користувачам дозволено запитувати будь-що без обмежень, адміністратори можуть створити порожній DeviceClass, на який посилатимуться користувачі.
io.k8s.api.resource.v1.ExactDeviceRequest/selectors:
- ad253a302718fb3a A107: Selectors визначає критерії, які повинен задовольняти певний пристрій, щоб його розглядали для цього запиту.
  3cea3e42aca150c1 b28e1ef792f8248a A50: Щоб пристрій розглядався, він повинен задовольняти всі селектори.
io.k8s.api.resource.v1.ExactDeviceRequest/tolerations:
- dab84e3d1f6c1358 A32: Толерантності запиту, якщо їх указано.
- c0bb81379d77d70d A13A1A63: Щоб виділити пристрій, який має позначку taint з ефектом NoSchedule, потрібні толерантності до цього ефекту.
  d477f4f8f58ad31a f9df28c76d5017e4 A15A1A6: Те саме стосується NoExecute.
- d53a1142a421cfaa A53A1A71A7A25: Крім того, якщо будь-який із виділених пристроїв після виділення отримає позначку taint з NoExecute і цей ефект не толерується, усі поди, що споживають ResourceClaim, буде виселено шляхом видалення.
  fa3eaa95795f1365 5f0353f3d7ed300a A72: Планувальник не дозволить новим подам резервувати запит на ресурс, поки той має ці пристрої з позначками taint.
  a842928f78d16fed e9c5989ff99579ec A46: Щойно всі поди буде виселено, виділення за запитом на ресурс буде скасовано.
- dbd8d12779e320a2 A30: Максимальна кількість толерантностей — 16.
- 9745bed0c5060996 A37AAAA5A16: Це поле рівня бета, і воно потребує ввімкненої функціональної можливості DRADeviceTaints.
- 77e07d22c4a0dc32 A39AAAA5A16: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості DRADeviceTaints.
io.k8s.api.resource.v1.NetworkDeviceData:
- 515d764a7ff992bd A6A5A53: NetworkDeviceData надає повʼязані з мережею подробиці про виділений пристрій.
  429e8cdb6310c5ec 4bad1c12f663e659 A102: Ці відомості можуть заповнювати драйвери або інші компоненти, щоб налаштувати або ідентифікувати пристрій у контексті мережі.
io.k8s.api.resource.v1.NetworkDeviceData/hardwareAddress:
- b012c9d3d871ef24 A7A36AAAA34: HardwareAddress представляє апаратну адресу (наприклад, MAC-адресу) мережевого інтерфейсу пристрою.
- 7c13160d9c19e5ed A23: Значення не повинно бути довшим за 128 байтів.
- 1812bffba4fc48b7 A28: Значення не повинно бути довшим за 128 символів.
io.k8s.api.resource.v1.NetworkDeviceData/interfaceName:
- 7ed0f4a6d8ed811d A8A72: InterfaceName задає імʼя мережевого інтерфейсу, повʼязаного з виділеним пристроєм.
  a08a1a0d6b4e98aa 47c8c72bf4b509ee A76: Це може бути імʼя фізичного або віртуального мережевого інтерфейсу, що налаштовується в поді.
- 7dc3d7c83d648188 A23: Значення не повинно бути довшим за 256 байтів.
- 4b93f7ed21a1101f A28: Значення не повинно бути довшим за 256 символів.
io.k8s.api.resource.v1.NetworkDeviceData/ips:
- b0b69c14f5572512 AA61: IPs перелічує мережеві адреси, призначені мережевому інтерфейсу пристрою.
  a4285bf2a65bbd33 7209cdccbd9b6fde A17AA4AA10: Серед них можуть бути адреси як IPv4, так і IPv6.
  72d588ac0827ef37 f2cc0f6dfc1350ae A2AA9AAAA61: IP-адреси подано в нотації CIDR, що містить і адресу, і повʼязану маску підмережі.
  c46e6d0e95878329 c1eb0df216054f47 5AA9AA1: 'Наприклад: "192.0.2.5/24" для IPv4 і "2001:db8::5/64" для IPv6.'
io.k8s.api.resource.v1.NodeAllocatableResourceMapping:
- 53d193ac1f8b82e5 A3A10A7A37AAA82: NodeAllocatableResourceMapping визначає перерахунок запитаних одиниць пристроїв або ємності DRA у відповідну кількість доступного для виділення ресурсу вузла.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/allocationMultiplier:
- 7ec33199fb28d6d1 A9A86: AllocationMultiplier використовується як множник для кількості виділених пристроїв або виділеної ємності в запиті на ресурс.
  ecadec18da6a50fb 455fc135ada56648 A25: Якщо не вказано, стандартно — 1.
  a216ab83d6d3da7a 13723d4395193f4a A44A7: Спосіб використання цього поля залежить також від того, чи задано `capacityKey`.
- 6f6580fc8fb9ce53 A9A4AAA13A52: 'Якщо `capacityKey` НЕ задано: на `allocationMultiplier` множиться кількість пристроїв, виділених для запиту на ресурс.'
  11f61c8f9c5dc76a ca978112ca1bbdca 1: a.
  91b96f6b6f0e16f6 914afc095d9314d9 AAAA22AAA22A7A16A18A10A7A7: 'Драйвер DRA, що представляє кожне ядро CPU як пристрій, матиме {ResourceName: "cpu", allocationMultiplier: "2"} у своєму `nodeAllocatableResourceMappings`.'
  53b2304b53bb0002 c56ec93a80a31662 A30AAA62: Якщо для запиту на ресурс виділено 4 пристрої, 4 * 2 CPU вважатимуться виділеними, і їх буде віднято від ємності вузла.
  355af4f7c6e3f6d0 3e23e8160039594a 1: b.
  01cc728b8ac49897 d5fa497d0484d8bc AAAA38AAA19A7A19A9A1: 'Пристрій GPU, якому на кожне виділення GPU потрібна додаткова памʼять вузла, матиме {ResourceName: "memory", allocationMultiplier: "2Gi"}.'
  1725559ed5e61722 c3f02cd21d5b0366 A12AAA38A9: На кожен виділений екземпляр пристрою GPU цього типу припадатиме 2Gi памʼяті.
- c30685e968e9d7c7 A9A2AA13A54: 'Якщо `capacityKey` ЗАДАНО: `allocationMultiplier` множиться на спожитий обсяг цієї ємності.'
  b784129410106282 ed88f98982c05f08 A46A15A12A9: Підсумковий обсяг доступного для виділення ресурсу вузла дорівнює `consumedCapacity[capacityKey]` * `allocationMultiplier`.
  cb0d2eed30524b74 52dbae0329e2c323 A12A82A7A14A30A9: 'Наприклад, якщо споживається ємність "dra.example.com/cores" пристрою і кожне ядро ("core") дає 2 "cpu", зіставлення буде таким: {ResourceName: "cpu", capacityKey: "dra.example.com/cores", allocationMultiplier: "2"}.'
  50266e6dd33ce172 6396dccace916a9d A36AAA11: Якщо запит на ресурс споживає 8 "dra.example.com/cores", обсяг зайнятих CPU становить 8 * 2 = 16.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/capacityKey:
- fb903d751ed8bd20 A7A65: CapacityKey посилається на імʼя ємності, визначене як ключ у мапі `spec.devices[*].capacity`.
  6e618eec9a337668 7717cbeef2ee8937 A89A91: Коли це поле задано, значення, повʼязане з цим ключем у мапі `status.allocation.devices.results[*].consumedCapacity` (для певного виділення за запитом на ресурс), визначає базову кількість доступного для виділення ресурсу вузла.
  8b162bea5d90c198 bfa1ae9a98ebe023 A11A51: Якщо задано також `allocationMultiplier`, він множиться на базову кількість.
  249284ab8afb8e2a b757a98bd16b4e9c A59A93A58A14A31: 'Наприклад, якщо `spec.devices[*].capacity` містить запис "dra.example.com/memory": "128Gi", а це поле має значення "dra.example.com/memory", то для виділення за запитом на ресурс, що споживає { "dra.example.com/memory": "4Gi" }, базова кількість для зіставлення доступного для виділення ресурсу вузла становитиме "4Gi", а `allocationMultiplier` слід пропустити або задати як "1".'
io.k8s.api.resource.v1.OpaqueDeviceConfiguration:
- f4e5b7746766cd93 A5A5A86: OpaqueDeviceConfiguration містить параметри конфігурації для драйвера у форматі, визначеному виробником драйвера.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/driver:
- 4f666cdad51494fd A83: За полем Driver визначається, якому втулку kubelet потрібно передати ці параметри конфігурації.
- 1a684295fa0b9d45 A92: Політика допуску, надана розробником драйвера, може за цим значенням вирішувати, чи потрібно їй перевіряти ці параметри.
- b4e66ce58bcccbc4 A6AAA26AAA33: Значення повинно бути піддоменом DNS, і його слід закінчувати доменом DNS, що належить виробнику драйвера.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: У ньому слід використовувати лише символи нижнього регістру.
- b4e66ce58bcccbc4 A6AAA26AAA33: Значення повинно бути піддоменом DNS, і його слід закінчувати доменом DNS, що належить виробнику драйвера.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/parameters:
- c8a2f5494a472529 A32: Parameters може містити довільні дані.
  eb10df27a774e166 e58b9c7cb5a14442 A71: За перевірку та версіонування відповідає розробник драйвера.
  d74c2551cb999978 38bad190add1e9b5 A56A9A52: Зазвичай це охоплює самоідентифікацію та версію ("kind" + "apiVersion" для типів Kubernetes) з перетворенням між різними версіями.
- e431a4d52bc1bcb9 A42A1: Довжина необроблених даних повинна бути щонайбільше 10 Ki.
io.k8s.api.resource.v1.ResourceClaim:
- 6b8b943243e06456 A7A70: ResourceClaim описує запит на доступ до ресурсів у кластері для використання робочими навантаженнями.
  2e1fe9c022921b13 cb48f35b38466626 A97: Наприклад, якщо робочому навантаженню потрібен пристрій-прискорювач із певними властивостями, цей запит виражають саме так.
  59d90aa0eb202a6a ca2d40216eef7283 A93: Розділ статусу відстежує, чи задоволено цей запит на ресурс і які саме ресурси виділено.
io.k8s.api.resource.v1.ResourceClaim/spec:
- 50dc20e887d1a398 A51: Spec описує, що запитується і як це налаштувати.
  02e82407f23f3e26 98835a1c828e8fd5 A17: Специфікація незмінна.
io.k8s.api.resource.v1.ResourceClaim/status:
- 2cd04e88a88bb567 A64: Status описує, чи готовий запит на ресурс до використання і що було виділено.
io.k8s.api.resource.v1.ResourceClaimConsumerReference:
- 52fecba9f8124b1b A7A4A7A61A7A4: ResourceClaimConsumerReference містить достатньо відомостей, щоб знайти споживача обʼєкта ResourceClaim.
  a0debebf6636a2d6 0d188e0892452e68 A44A7A4: Цей споживач має бути ресурсом у тому самому просторі імен, що й ResourceClaim.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: APIGroup — це група ресурсу, на який указує посилання.
  4c2decf0eeff768e ebcb4c47ddf63c85 A18AAA: Для основного API вона порожня.
  07f9d744c9a7e0ee f39ce8479a551a11 A23AAAA40: Вона відповідає групі в APIVersion, що використовується під час створення ресурсів.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/resource:
- 70bf691a8a8576e3 A55: Resource — це тип ресурсу, на який указує посилання, наприклад "pods".
io.k8s.api.resource.v1.ResourceClaimConsumerReference/uid:
- 3ab3433f9d4df6ae AAA44: UID ідентифікує рівно одне втілення ресурсу.
io.k8s.api.resource.v1.ResourceClaimList:
- e094653d9f419979 A7A4A24: ResourceClaimList — це колекція запитів на ресурси.
io.k8s.api.resource.v1.ResourceClaimList/items:
- e80adda4de62b711 A29: Items — це список запитів на ресурси.
io.k8s.api.resource.v1.ResourceClaimSpec:
- 2f4a5350df2b5879 A7A4A33A7A23: ResourceClaimSpec визначає, що запитується в ResourceClaim і як це налаштувати.
io.k8s.api.resource.v1.ResourceClaimSpec/devices:
- 2384f0a16a6e51bf A32: Devices визначає, як запитувати пристрої.
io.k8s.api.resource.v1.ResourceClaimStatus:
- a258e8d9154f5dd6 A7A4A70: ResourceClaimStatus відстежує, чи було виділено ресурс і яким був результат.
io.k8s.api.resource.v1.ResourceClaimStatus/allocation:
- 5f2756e72caf11a1 A54: Allocation задається після успішного виділення за запитом на ресурс.
io.k8s.api.resource.v1.ResourceClaimStatus/devices:
- ad4200e0d8c88024 A77: Devices містить статус кожного пристрою, виділеного для цього запиту на ресурс, за даними драйвера.
  c89cc9343469dadd 245165840ec048e5 A38: Він може містити специфічні для драйвера відомості.
  d412dfe2d75ea0dd cf9c05e2eb0b6d9f A38: Записи належать відповідним драйверам.
io.k8s.api.resource.v1.ResourceClaimStatus/reservedFor:
- 96bdd83c5ee1c99f A7A56: ReservedFor указує, яким сутностям наразі дозволено використовувати запит на ресурс.
  f945960078386a16 e4f05b1cc8be4f00 AA18A7A29A18: Под, що посилається на ResourceClaim, не зарезервований для цього пода, не буде запущено.
  ff73964046d8620d c00b1099571a766d A75: Не можна скасовувати виділення за запитом на ресурс, який використовується або може використовуватися, бо його зарезервовано.
- cf4a1cad99a362d2 A96: У кластері з кількома екземплярами планувальника різні планувальники можуть одночасно планувати два поди.
  944c28d1d56e2c72 be6d317befe93de0 A23A7A77: Якщо вони посилаються на той самий ResourceClaim, який уже досяг максимальної кількості споживачів, запланувати можна лише один под.
- 367d74410b9727a0 A53A37AAA21: Обидва планувальники намагаються додати свій под до поля claim.status.reservedFor, але зберігається лише те оновлення, яке надійде до сервера API першим.
  fa1047d1eeb51ada 20dff9ba372d1600 A107A7A23: Інше завершується помилкою, і планувальник, який його надіслав, знає, що повинен повернути под у чергу, щоб дочекатися, доки ResourceClaim знову стане придатним до використання.
- 6b15b11793450d94 A31: Таких резервувань може бути щонайбільше 256.
  49c8a511e5f2d8cb 15fc7b6bd5ab3be6 A42: У майбутньому це число може бути збільшено, але не зменшено.
io.k8s.api.resource.v1.ResourceClaimTemplate:
- 123282811bcd5998 A7A4A22A7A11: ResourceClaimTemplate використовується для створення обʼєктів ResourceClaim.
io.k8s.api.resource.v1.ResourceClaimTemplate/spec:
- 1ba30ac2caed0399 A11A7A23: Описує обʼєкт ResourceClaim, який потрібно згенерувати.
- b42f8eab4ad6d16b A19: Це поле незмінне.
  bc6e8d10068a96ea 93053ba88cf666f3 AA7A39A39: Панель управління створить ResourceClaim для пода, коли це буде потрібно, і після цього більше його не оновлюватиме.
io.k8s.api.resource.v1.ResourceClaimTemplateList:
- 16a2cedbce734d80 A7A4A7A32: ResourceClaimTemplateList — це колекція шаблонів запитів на ресурси.
io.k8s.api.resource.v1.ResourceClaimTemplateList/items:
- 58e1b927c6543622 A37: Items — це список шаблонів запитів на ресурси.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec:
- b0a25e8cf152690a A7A4A7A35A7A4: ResourceClaimTemplateSpec містить метадані й поля для обʼєкта ResourceClaim.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/metadata:
- 41e696671cf55f39 A5A56A7A18: ObjectMeta може містити мітки й анотації, які буде скопійовано в ResourceClaim під час його створення.
  6a3710477b7ef028 8041fe4efe093384 A55: Жодні інші поля не дозволено, і їх буде відхилено під час перевірки.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/spec:
- 2931491a835d7467 A9A7A4: Специфікація для ResourceClaim.
  fed35312981fa694 113b83fcd72b95a0 A39A7A35: Увесь вміст без змін копіюється в ResourceClaim, який створюється з цього шаблону.
  11eb64c452f1a88d 5ebf4ad2969db514 A17A7A20: Тут допустимі ті самі поля, що й у ResourceClaim.
io.k8s.api.resource.v1.ResourcePool:
- cbaaeb3cc60f3ddb A7A23A7A13: ResourcePool описує пул, до якого належать обʼєкти ResourceSlice.
io.k8s.api.resource.v1.ResourcePool/generation:
- e271d42ffcc3eba4 A39: Generation відстежує зміни в пулі з часом.
  b97110a149a90122 bb0599e8e28802d1 A95A7A27: Щоразу, коли драйвер змінює щось в одному або кількох ресурсах пулу, він повинен змінити покоління в усіх обʼєктах ResourceSlice, що входять до цього пулу.
  291ccca818da3a64 de3b5f489db30996 A10A7A73: Споживачам обʼєктів ResourceSlice слід ураховувати лише ресурси з пулу з найбільшим номером покоління.
  417115fe8fb1f52d f27a4d321c0505fe A75A7A38: Драйвери можуть скидати покоління, і для споживачів це має бути прийнятно за умови, що всі обʼєкти ResourceSlice у пулі відповідно оновлено або видалено.
- f39bb8de1a3e20f3 A11A7A4A73A7A30: Разом із ResourceSliceCount цей механізм дає споживачам змогу виявляти пули, що складаються з кількох обʼєктів ResourceSlice і перебувають у неповному стані.
io.k8s.api.resource.v1.ResourcePool/name:
- de928e7c614be621 A26: Name використовується для ідентифікації пулу.
  4e21ee325988aedb 339359b6b3588f55 A60: Для локальних для вузла пристроїв це часто імʼя вузла, але це не обовʼязково.
- abe4201b441e8779 A55AAA28: Значення не повинно бути довшим за 253 символи й повинно складатися з одного або кількох піддоменів DNS, розділених скісними рисками.
  e4713bc106b7066f b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.resource.v1.ResourcePool/resourceSliceCount:
- e7a914846713de19 A7A4A22A7A36: ResourceSliceCount — це загальна кількість обʼєктів ResourceSlice у пулі з цим номером покоління.
  14d70902e8be9983 8ef8b9f905f1d421 A20: Значення має бути більшим за нуль.
- 91b2f8f426ddc487 A47A7A27: За цим значенням споживачі можуть перевірити, чи побачили вони всі обʼєкти ResourceSlice, що належать до одного пулу.
io.k8s.api.resource.v1.ResourceSlice:
- 5c2e3ea3f48c3bdc A7A79: ResourceSlice представляє один або кілька ресурсів у пулі подібних ресурсів, якими керує спільний драйвер.
  4da7fb2c7520ab70 455ac97b7b0fb91d A22A7A21A7A41: Пул може охоплювати більше ніж один ResourceSlice, а зі скількох саме обʼєктів ResourceSlice складається пул, визначає драйвер.
- b0fcabbfdc0f7448 A72: Наразі єдині підтримувані ресурси — це пристрої з атрибутами та ємностями.
  03f4171366d8810b fa5abc6aafa4ac6d A40A7A24: Кожен пристрій у певному пулі, незалежно від кількості обʼєктів ResourceSlice, повинен мати унікальне імʼя.
  01786347c99e0c6e 7a55345edc0f1fca A2A7A48: ResourceSlice, у якому публікується пристрій, може з часом змінюватися.
  3055f9b7a7c1e0c5 d1ff7eeb57770d3c A66: Унікальний ідентифікатор пристрою — це кортеж <driver name>, <pool name>, <device name>.
- 343bdcc673028284 A51A3A3A28A7A47: Щоразу, коли драйверу потрібно оновити пул, він збільшує номер pool.Spec.Pool.Generation і оновлює всі обʼєкти ResourceSlice, записуючи в них цей новий номер і нові визначення ресурсів.
  5fc8097e8267326e 23fdb027b8df1cd8 A19A7A53: Споживач повинен використовувати лише обʼєкти ResourceSlice з найбільшим номером покоління й ігнорувати всі інші.
- dabad77466f23e1d A150A7A26A7A105: Виділяючи всі ресурси пулу, що відповідають певним критеріям, або шукаючи найкраще рішення серед кількох різних варіантів, споживач має перевірити кількість обʼєктів ResourceSlice у пулі (її вказано в кожному ResourceSlice), щоб визначити, чи бачить він пул повністю, а якщо ні — має зачекати, доки драйвер завершить оновлення пулу.
- 3c55c3b885c4fdce A52: Для ресурсів, що не є локальними для вузла, імʼя вузла не задається.
  d5309fcba926cd9a d6ae8de77b4cef9c A70: Натомість драйвер може за допомогою селектора вузлів указати, де доступні пристрої.
io.k8s.api.resource.v1.ResourceSlice/spec:
- 02067696f4c62951 A41: Містить відомості, опубліковані драйвером.
io.k8s.api.resource.v1.ResourceSliceList/items:
- f01b8056fe8ac9a7 A23A7A5: Items — це список ресурсів ResourceSlice.
io.k8s.api.resource.v1.ResourceSliceSpec:
- dfcac93376b314ee A7A4A50A7A4: ResourceSliceSpec містить відомості, опубліковані драйвером в одному обʼєкті ResourceSlice.
io.k8s.api.resource.v1.ResourceSliceSpec/allNodes:
- 3d5661e4db7d1967 A2A58: AllNodes указує, що всі вузли мають доступ до ресурсів пулу.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: Потрібно задати рівно одне з полів NodeName, NodeSelector, AllNodes і PerDeviceNodeSelection.
io.k8s.api.resource.v1.ResourceSliceSpec/devices:
- e0311fffc128c634 A42: Devices перелічує деякі або всі пристрої цього пулу.
- 9ed1ae4e411d3519 A25: Не повинно містити більше ніж 128 записів.
  c40014acd33be3ac 71854a7d891ec6e8 A48: Якщо будь-який пристрій використовує позначки taint або споживає лічильники, ліміт становить 64.
- 9ed1ae4e411d3519 A25: Не повинно містити більше ніж 128 записів.
- 1b160378308c71ee A8A9A5A18A7A4: В обʼєкті ResourceSlice можна задати лише одне з полів Devices і SharedCounters.
io.k8s.api.resource.v1.ResourceSliceSpec/driver:
- 3c561cbfea4afc99 A18AAA37: Driver ідентифікує драйвер DRA, який надає відомості про ємність.
  0ab7518999a3746c 7897d6697ed1f5bb A32A7A33: За допомогою селектора полів можна отримати список лише тих обʼєктів ResourceSlice, що мають певне імʼя драйвера.
- b4e66ce58bcccbc4 A6AAA26AAA33: Значення повинно бути піддоменом DNS, і його слід закінчувати доменом DNS, що належить виробнику драйвера.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: У ньому слід використовувати лише символи нижнього регістру.
  32756362a7fbac08 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeName:
- a1c739d339d91efe A3A55: NodeName ідентифікує вузол, який надає ресурси цього пулу.
  b48f48de990684de 8baa4aa0fdcba496 A32A7A34: За допомогою селектора полів можна отримати список лише тих обʼєктів ResourceSlice, що належать певному вузлу.
- 5c2b1e99af0a5b0d A41A7A24: За допомогою цього поля можна надати вузлам доступ лише до обʼєктів ResourceSlice з тим самим іменем вузла.
  3bcd6a8839824e2a c002499d1598812c A105: Воно також указує автомасштабувальникам, що додавання нових вузлів того самого типу, що й якийсь старий вузол, може зробити доступними й нові ресурси.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: Потрібно задати рівно одне з полів NodeName, NodeSelector, AllNodes і PerDeviceNodeSelection.
  e8b4740bf96d573a b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeSelector:
- b812f4d4cefeaa0d A3A94: NodeSelector визначає, які вузли мають доступ до ресурсів пулу, коли цей пул не обмежено одним вузлом.
- 5ed8cc1b3723d253 A20: Потрібно використовувати рівно одну умову селектора.
io.k8s.api.resource.v1.ResourceSliceSpec/perDeviceNodeSelection:
- c0c71d80da4b8004 A2A5A3A70A7A23: PerDeviceNodeSelection визначає, чи доступ вузлів до ресурсів пулу задається на рівні ResourceSlice, чи для кожного пристрою.
  76e532dabe9c5aa6 46c565c627614131 A35A7A31: Якщо значення — true, кожен пристрій, визначений у ResourceSlice, повинен указувати це окремо.
io.k8s.api.resource.v1.ResourceSliceSpec/pool:
- 33880bfc3371a83e A27A7A13: Pool описує пул, до якого належить цей ResourceSlice.
io.k8s.api.resource.v1.ResourceSliceSpec/sharedCounters:
- c943b6d670099e83 A5A78: SharedCounters визначає список наборів лічильників, кожен із яких має імʼя та список доступних лічильників.
- 81af79c3558b378a A40A7A3: Імена наборів лічильників мають бути унікальними в межах ResourcePool.
- 5df7ac8a7f071130 A30: Максимальна кількість наборів лічильників — 8.
io.k8s.api.resource.v1alpha3.DeviceTaint/timeAdded:
- 623684600c19d76d A3A44: TimeAdded представляє час, коли було додано позначку taint.
  31cf41365e629996 9630cab929033e68 A45: Якщо не задано, додається автоматично під час створення або оновлення.
io.k8s.api.resource.v1alpha3.PoolStatus:
- f2032bb75a4142b5 A3A52: PoolStatus містить відомості про статус одного пулу ресурсів.
io.k8s.api.resource.v1alpha3.PoolStatus/allocatedDevices:
- 8eefbe757469db53 A8A52: AllocatedDevices — це кількість пристроїв, наразі виділених для запитів на ресурси.
  659d7c49995cafb2 cf046b2afd5f3a83 A33: Значення 0 означає, що жодного пристрою не виділено.
  a11c37b1a23c6278 b13752ae131ef37d A23A9: Може бути не задано, коли задано validationError.
io.k8s.api.resource.v1alpha3.PoolStatus/availableDevices:
- 3c7e429dcf81c85a A8A48: AvailableDevices — це кількість пристроїв, доступних для виділення.
  00e262d1af063d12 a3ef955e61dfb71b A9A4A6A8A6A10A6: Вона дорівнює TotalDevices - AllocatedDevices - UnavailableDevices.
  4901e968ed85e890 d80dd4e8bda04a57 A42: Значення 0 означає, що наразі немає доступних пристроїв.
  706d5daaa88841c2 b13752ae131ef37d A23A9: Може бути не задано, коли задано validationError.
io.k8s.api.resource.v1alpha3.PoolStatus/driver:
- a3d32f9756967cc1 A10AAA21: Driver — це імʼя драйвера DRA для цього пулу.
  64c903dd9d80baf8 37c83a5ceed18b1b A6AAA24: Має бути піддоменом DNS (наприклад, "gpu.example.com").
io.k8s.api.resource.v1alpha3.PoolStatus/generation:
- 263f542f3c189554 A45A7A15: Generation — це покоління пулу, спостережене в усіх обʼєктах ResourceSlice цього пулу.
  de842e76980ab398 88f948a63eaca733 A32: Повідомляється лише найновіше покоління.
  962eeb5ab3226eec 050b34c78caf3424 A107A24: Якщо під час розгортання покоління опубліковано не всі зрізи найновішого покоління, пул наводиться з validationError, а кількості пристроїв не задаються.
io.k8s.api.resource.v1alpha3.PoolStatus/nodeName:
- 0a166e7b9f2db087 A3A36: NodeName — це вузол, з яким повʼязано цей пул.
  4633d74ee84a16c1 8f8e77aea404c28b A49: Якщо поле відсутнє, пул не повʼязано з певним вузлом.
  e670b032400c9b56 34e658d697ae9dd8 A11AAA13AAA: Має бути допустимим іменем піддомену DNS (RFC1123).
io.k8s.api.resource.v1alpha3.PoolStatus/poolName:
- 07daf6f397591d1e A3A21: PoolName — це імʼя пулу.
  1de4143e5e4ff127 6c9cf76c152f4949 A27AAA21: Має бути допустимим іменем пулу ресурсів (піддомени DNS, розділені "/").
io.k8s.api.resource.v1alpha3.PoolStatus/resourceSliceCount:
- fc6f0ef6726d37cb A7A4A17A7A23: ResourceSliceCount — це кількість обʼєктів ResourceSlice, з яких складається цей пул.
  c67ddfc8b6f59ffe b13752ae131ef37d A23A9: Може бути не задано, коли задано validationError.
io.k8s.api.resource.v1alpha3.PoolStatus/totalDevices:
- 49db0afcf54d5e87 A4A55: TotalDevices — це загальна кількість пристроїв у пулі в усіх зрізах.
  a81d1c745cb3ede8 0b5cb6634e57171a A31: Значення 0 означає, що в пулі немає пристроїв.
  84aab3da1e39c911 b13752ae131ef37d A23A9: Може бути не задано, коли задано validationError.
io.k8s.api.resource.v1alpha3.PoolStatus/unavailableDevices:
- 7002540ec9161442 A10A91: UnavailableDevices — це кількість пристроїв, які недоступні через позначки taint або інші умови, але не виділені.
  a4612b6cb5773a0b 661b4a036c88d676 A45: Значення 0 означає, що всі невиділені пристрої доступні.
  ab944494660a6c0c b13752ae131ef37d A23A9: Може бути не задано, коли задано validationError.
io.k8s.api.resource.v1alpha3.PoolStatus/validationError:
- bdc18a432d74ea62 A9A77: ValidationError задається, коли дані пулу не вдалося повністю перевірити (наприклад, через неповну публікацію зрізів).
  0b1e5b077dd1b531 a05b943ac204b793 A26A7A4A14: Якщо його задано, поля з кількістю пристроїв і ResourceSliceCount можуть бути не задані.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest:
- 93b0a1b37cef768f A7A3A5A78: ResourcePoolStatusRequest запускає одноразове обчислення статусу пулів ресурсів за наданими фільтрами.
  52f7b9aa7e58cc92 c533722198c61409 A67: Щойно статус задано, запит вважається завершеним і повторно не оброблятиметься.
  e251e36d45d2b5e4 697e999cd625d8ec A58: Щоб отримати оновлені відомості, користувачам слід видаляти запити й створювати їх заново.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/spec:
- 312d328574868882 A53: Spec визначає фільтри, за якими пули вносяться до статусу.
  1b71b973040da53b 298a11a19c4c0a6b A28: Після створення специфікація незмінна.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/status:
- a0a907302ee1361f A58: У поле Status контролер записує обчислений статус пулів.
  e3ffd54e5a339256 645805dcbe80ce1e A81: Коли статус не дорівнює nil, запит вважається завершеним, а весь обʼєкт стає незмінним.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestList/items:
- 3838433a74330340 A15A7A3A5A7: Items — це список обʼєктів ResourcePoolStatusRequest.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec:
- fe4615808b98ca13 A7A3A5A6A43: ResourcePoolStatusRequestSpec визначає фільтри для запиту статусу пулів.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/driver:
- 8a7b31330fe2a81c A17AAA23: Driver задає імʼя драйвера DRA для фільтрування пулів.
  28278f1ec3226287 992387727504a39f A12A7A33: Буде враховано лише пули з обʼєктів ResourceSlice із цим драйвером.
  19bbfd910d7901f1 37c83a5ceed18b1b A6AAA24: Має бути піддоменом DNS (наприклад, "gpu.example.com").
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/limit:
- 198a53cae595c1b9 A65: Необовʼязкове поле Limit задає максимальну кількість пулів, що повертаються в статусі.
  db76ce2e7bb19b0f 5ae9c32bacc39e57 A84A4: Якщо критеріям фільтра відповідає більше пулів, відповідь буде обрізано (тобто len(status.pools) < status.poolCount).
- 646fab780a1e5f44 A6A6A6: 'Стандартно: 100. Мінімум: 1. Максимум: 1000'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/poolName:
- aefd980bf93c6371 A3A39: Необовʼязкове поле PoolName задає фільтр за певним іменем пулу.
  15a45dec41ec96d5 920b03ffbc9a14b2 A54: Якщо не вказано, враховуються всі пули зазначеного драйвера.
  6b42f3f1f71230e8 80983f5efde63650 A48AAA21: Якщо вказано, має бути непорожнім допустимим іменем пулу ресурсів (піддомени DNS, розділені "/").
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus:
- 706a1da57ed41910 A7A3A5A6A47: ResourcePoolStatusRequestStatus містить обчислені відомості про статус пулів.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 48cf7b37918c1ccd A52: Conditions надає відомості про стан запиту.
  05b8e14b18026661 6d88e39937099e36 A17A13A44: Коли статус заповнено, завжди буде задано стан (condition) із type=Complete або type=Failed.
- 73c18c8ce6042be6 A7A45: '"Complete": True, коли запит успішно оброблено'
- a409b9c9aa7a55ac A5A36: '"Failed": True, коли запит не вдалося обробити'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/poolCount:
- b535e25f2d52dd84 A3A77: PoolCount — це загальна кількість пулів, що відповідають критеріям фільтра, незалежно від обрізання.
  a181855dcc409667 73e2aa915a41661f A70: Це допомагає користувачам зрозуміти, скільки пулів існує, навіть коли відповідь обрізано.
  1c75997d4d2ceb8d f7145d9bb4fe85c0 A43: Значення 0 означає, що критеріям фільтра не відповідає жоден пул.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/pools:
- 678f66dae0e925f0 A68: Pools містить перші `spec.limit` відповідних пулів, відсортованих за драйвером, а потім за іменем пулу.
  cbe57341b0f48fb1 97e9893277c6cdb4 A13A23: Якщо `len(pools) < poolCount`, список було обрізано.
  32f0ec285828c18d ed15e59348c535f5 A41: Якщо поле відсутнє, фільтрам запиту не відповідає жоден пул.
io.k8s.api.resource.v1beta1.BasicDevice:
- 4b1d45e23121b3fc A4A29: BasicDevice визначає один екземпляр пристрою.
io.k8s.api.resource.v1beta1.BasicDevice/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: BindingFailureConditions визначає стани збою привʼязки.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: Їх може бути задано серед станів у статусі відповідного пристрою.
  fcf32df029053ce4 8d2e9558621b8715 A33: Якщо будь-який із них має значення true, стався збій привʼязки.
io.k8s.api.resource.v1beta1.Device/basic:
- b4928754ea746809 A28: Basic визначає один екземпляр пристрою.
io.k8s.api.resource.v1beta1.DeviceRequest:
- 93b099f51e02c295 A5A43: DeviceRequest — це запит на пристрої, потрібні для запиту на ресурс.
  1c0691cba4e8633c 21e7bf57255d1dce A90: Зазвичай це запит на один ресурс, як-от пристрій, але можна запитати й кілька однакових пристроїв.
io.k8s.api.resource.v1beta1.DeviceRequest/adminAccess:
- 8d675aa42db602bd A30A4A46A12: Це поле можна задати, лише коли задано deviceClassName і в списку firstAvailable не вказано жодного підзапиту.
io.k8s.api.resource.v1beta1.DeviceRequest/deviceClassName:
- 78ca37b1d2521869 A52A65A12: Клас обовʼязковий, якщо в списку firstAvailable не вказано жодного підзапиту, і клас не можна задавати, якщо в списку firstAvailable вказано підзапити.
  44a3d5155bd00b6a 1dba7bdc2e47612e A42: Які класи доступні, залежить від кластера.
io.k8s.api.resource.v1beta1.DeviceRequest/firstAvailable:
- 77a41550f6dd79cb A4A93: FirstAvailable містить підзапити, з яких планувальник задовольнить рівно один, щоб виконати цей запит.
  db45aceaa6d84b35 916d3f86cbc5629f A53: Він намагається задовольнити їх у тому порядку, у якому їх тут перелічено.
  54e1686de3471e28 cbf678e2fc761c01 A108: Отже, якщо в списку два записи, планувальник перевірить другий, лише якщо визначить, що перший використати не можна.
- 2b840c50fb7bc7cf A34A5A4A7: Це поле можна задавати лише в записах DeviceClaim.Requests.
io.k8s.api.resource.v1beta1.DeviceRequest/name:
- 84efa7426ca71f30 A6AAA22A5A10A7A4: Має бути міткою DNS, унікальною серед усіх DeviceRequest в обʼєкті ResourceClaim.
io.k8s.api.resource.v1beta1.DeviceSubRequest:
- f7934249b8cad44e A5A2A17A24A4A7A4A53: DeviceSubRequest подібний до Request, але не має полів AdminAccess і FirstAvailable, оскільки їх можна задати лише в запиті верхнього рівня.
  bcbccf42ead37a08 9d74ee5dd511ece6 A4A62A4A29: AdminAccess не підтримується для запитів з упорядкованим за пріоритетом списком, і рекурсивні поля FirstAvailable не підтримуються.
io.k8s.api.resource.v1beta1.NetworkDeviceData/ips:
- 340d5402cc2e82eb A28: Не повинно містити більше ніж 16 записів.
io.k8s.api.resource.v1beta2.DeviceClass:
- b2076fb1a4804395 A38A6A7A20: Це тип рівня альфа, і він потребує ввімкненої функціональної можливості DynamicResourceAllocation.
io.k8s.api.resource.v1beta2.DeviceConstraint/matchAttribute:
- 488c5bc87108fae3 A6AAAA3A3A162: 'Коли ввімкнено функціональну можливість DRAListTypeAttributes, порівняння використовує семантику множин (тобто порядок елементів і дублікати ігноруються): атрибути-списки збігаються, коли їхній перетин для всіх пристроїв непорожній.'
  084a03fed9000b19 76e05c5b9c81d674 A60: Задля зворотної сумісності скалярні значення розглядаються як одноелементні множини.
io.k8s.api.resource.v1beta2.DeviceTaint:
- 7445ba07a099c21b A116: Пристрій, до якого додано цю позначку taint, справляє ефект "effect" на будь-який запит на ресурс, що не толерує цієї позначки, а через цей запит — на поди, які його використовують.
io.k8s.api.resource.v1beta2.DeviceTaint/effect:
- 11c5fd696d8fa462 A89: Ефект позначки taint для запитів на ресурси, що не толерують її, а через такі запити — для подів, які їх використовують.
- b355edd2043c4bc2 A14A3A1A10A1A6: Допустимі ефекти — None, NoSchedule і NoExecute.
  20affbd60721dc24 542521c09f060225 A5A1A35: PreferNoSchedule, що використовується для вузлів, тут недопустимий.
  ad62c1fe551a677f d85922b7b8e681a4 A32: У майбутньому можуть бути додані інші ефекти.
  a0298ca818e48a6c 1d8c2538b7517a3a A35A3: Споживачі повинні обробляти невідомі ефекти як None.
- ed90dd8e67015734 A56: Виселяти всі вже запущені поди, що не толерують позначки taint пристрою.
- 9f12e58350e1eb1d A100A90: Не дозволяти планувати нові поди, що використовують пристрій із позначкою taint, якщо вони не толерують цієї позначки, але дозволяти запуск усіх подів, переданих до kubelet в обхід планувальника, і дозволяти всім уже запущеним подам працювати далі.
- e71f9182333cd08c A36: Жодного ефекту, позначка taint суто інформаційна.
io.k8s.api.resource.v1beta2.DeviceTaint/key:
- bce8cebd942b1026 A30: Ключ позначки taint, що застосовується до пристрою.
  9801db73e37709c0 cebb8e3c18d1d1ad A15: Має бути іменем мітки.
io.k8s.api.resource.v1beta2.DeviceTaint/timeAdded:
- a2ce27f2033ec762 A3A53A5A4A23: TimeAdded представляє час, коли було додано позначку taint або (лише в DeviceTaintRule) змінено ефект.
  59c9dbb91eb09870 9630cab929033e68 A45: Якщо не задано, додається автоматично під час створення або оновлення.
- 5d110d8967f50fb9 A12A5A4A125: Крім того, у DeviceTaintRule значення, надане під час оновлення, замінюється поточним часом, якщо надане значення таке саме, як старе, а новий ефект інший.
  15277a16142e8074 f661502acadad7d2 A142A1A21A1A5A1A7: Можна змінити ключ та/або значення, не змінюючи ефекту, і це не оновлює позначку часу, бо виселення, яке її використовує, або вже почалося (NoExecute), або ще не почалося (NoEffect, NoSchedule).
io.k8s.api.resource.v1beta2.DeviceTaint/value:
- 004737acda4c764d A38: Значення позначки taint, що відповідає її ключу.
  3712b21573285f79 788dfaac51f1cfbb A16: Має бути значенням мітки.
io.k8s.api.resource.v1beta2.DeviceTaintRule:
- 89a1848ed195b052 A5A4A48: DeviceTaintRule додає одну позначку taint до всіх пристроїв, що відповідають селектору.
  426b673d5e71abe9 d15186c4fadcaeb6 A56A7A9AAA6: Це діє так само, як коли б драйвер DRA вказав цю позначку taint безпосередньо в ResourceSlice.
io.k8s.api.resource.v1beta2.DeviceTaintRule/spec:
- 59d8e7f628323eaf A34: Spec задає селектор і одну позначку taint.
io.k8s.api.resource.v1beta2.DeviceTaintRule/status:
- b209c0f9ee9db839 A54: Status надає відомості про те, що було запитано в специфікації.
io.k8s.api.resource.v1beta2.DeviceTaintRuleList/items:
- 47268b99c70895d6 A15A5A4A4: Items — це список обʼєктів DeviceTaintRule.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec:
- 82ee167520a15dd8 A5A4A3A34: DeviceTaintRuleSpec задає селектор і одну позначку taint.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/deviceSelector:
- 26e676ea29563401 A5A45: DeviceSelector визначає, до якого пристрою (пристроїв) застосовується позначка taint.
  760c934963fd7838 5b0e35c80a1f64ea A50: Щоб пристрій відповідав селектору, він повинен задовольняти всі його критерії.
  9e2d76860209484f 2a666e553bade960 A32: Порожній селектор охоплює всі пристрої.
  c5ae889b9fe6c485 640c73f8b1e3c937 A34: Без селектора не охоплюється жоден пристрій.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/taint:
- 840424e3fc78bc72 A39: Позначка taint, що застосовується до відповідних пристроїв.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus:
- 117a451df9b96b2e A5A4A3A49: DeviceTaintRuleStatus надає відомості про поточне виселення подів.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus/conditions:
- 36c0526b717af938 A45A5A4A73: Conditions надає відомості про стан обʼєкта DeviceTaintRule і кластера в певний момент часу у форматі, придатному для машинної обробки й зрозумілому людині.
- 38a08361da6c9f01 A50AAA15: 'Наразі в цьому API визначено такий стан, але можуть бути додані й інші:'
- 046dca11f3ebf18e A3A7A1A7: 'Тип: EvictionInProgress'
- 77878390d8d1d13e A5A46A53: 'Статус: True, якщо зараз є поди, які потрібно виселити, інакше — False (зокрема для ефектів, що не спричиняють виселення).'
- 9b0877d3e298eba9 A26: 'Причина: не визначена, може змінитися'
- 89789f25f44c9047 A120: 'Повідомлення: містить відомості про кількість подів, що очікують, і вже виселених подів у зрозумілому людині форматі, періодично оновлюється, може змінитися'
- c4af512873384124 A8A122A1A6: 'Для `effect: None` наведений вище стан установлюється один раз на кожну зміну специфікації, а повідомлення містить відомості про те, що сталося б, якби ефектом був `NoExecute`.'
  871be930fba78a06 28e326e84525d2e0 A54A1A24: За цими відомостями можна вирішити, чи спрацює зміна ефекту на `NoExecute` так, як задумано.
  bec1e8c0f09fd1e4 b0158012b9522c1e A56: Стан установлюється лише один раз, щоб не доводилося постійно оновлювати статус.
- 2ab6884d01b4bcab A21: Має містити не більше ніж 8 записів.
io.k8s.api.resource.v1beta2.DeviceTaintSelector:
- cad028a8ca877ba6 A5A4A27A5A4A12: DeviceTaintSelector визначає, до якого пристрою (пристроїв) застосовується DeviceTaintRule.
  ee73b1c6acb34f56 2a666e553bade960 A32: Порожній селектор охоплює всі пристрої.
  af25587d30ba417c 8165d51fc51d9ad7 A34: Без селектора не охоплюється жоден пристрій.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/device:
- e0fd733544830c5d A46: Якщо задано device, вибираються лише пристрої з таким іменем.
  1f2d4c59848ba421 3fac27e8e5d57d53 A41: Це поле відповідає slice.spec.devices[].name.
- ae7c285378ad52c3 A68: Щоб уникнути неоднозначності, може знадобитися задати також driver і pool, але це не обовʼязково.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/driver:
- e3b4dda78227bf8a A48: Якщо задано driver, вибираються лише пристрої цього драйвера.
  2c1c44ba645726b1 a308872c0f260fbe A37: Це поле відповідає slice.spec.driver.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/pool:
- 0ff3b9845a285f4d A42: Якщо задано pool, вибираються лише пристрої в цьому пулі.
- 36df2be13a01c02e A234: Може бути корисно задати також імʼя драйвера, щоб уникнути неоднозначності, коли різні драйвери використовують однакове імʼя пулу, але це не обовʼязково, бо вибирати пули різних драйверів теж може бути корисно, наприклад коли драйвери з локальними для вузла пристроями використовують імʼя вузла як імʼя свого пулу.
io.k8s.api.resource.v1beta2.ExactDeviceRequest/adminAccess:
- 29ca4522b958e79a A39AAAA4A16: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості DRAAdminAccess.
  96d6188b9b02f8c5 a1c8bd2a1e3f7b94 A70: Адміністративний доступ вимкнено, якщо це поле не задано або воно має значення false, інакше його ввімкнено.
