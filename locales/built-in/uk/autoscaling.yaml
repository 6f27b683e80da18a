# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler:
- 99ba74a3870fd74b: Конфігурація горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler/spec:
- 015d88e09dc831b7: spec визначає поведінку автомасштабувальника.
  c6955c477fd0f767: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerList:
- b7b147dfbeca4f71: Список обʼєктів горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec:
- ba568f4252c5a66b: Специфікація горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/maxReplicas:
- f2071244a804820a: maxReplicas — це верхня межа кількості подів, яку може встановити автомасштабувальник; не може бути меншою за MinReplicas.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 913b335d4f0ff576: Посилання на ресурс, що масштабується; горизонтальний автомасштабувальник подів дізнаватиметься про поточне споживання ресурсів і встановлюватиме бажану кількість подів через підресурс Scale цього ресурсу.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/targetCPUUtilizationPercentage:
- ddba0aee02f29655: targetCPUUtilizationPercentage — це цільове середнє використання CPU (подане у відсотках від запитаного обсягу CPU) для всіх подів; якщо не вказано, використовуватиметься типова політика автомасштабування.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus:
- 8112b58ed1c1bfb5: Поточний статус горизонтального автомасштабувальника подів
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentCPUUtilizationPercentage:
- 3ee7f0c2420d46be: currentCPUUtilizationPercentage — це поточне середнє використання CPU для всіх подів, подане у відсотках від запитаного обсягу CPU; наприклад, 70 означає, що зараз под у середньому використовує 70% запитаного ним обсягу CPU.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentReplicas:
- 1d022972129b3841: currentReplicas — це поточна кількість реплік подів, якими керує цей автомасштабувальник.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/desiredReplicas:
- f3865270ba936f8d: desiredReplicas — це бажана кількість реплік подів, якими керує цей автомасштабувальник.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/lastScaleTime:
- 384a74672b8341e0: lastScaleTime — це час, коли HorizontalPodAutoscaler востаннє змінював кількість подів; автомасштабувальник використовує його, щоб контролювати, як часто змінюється кількість подів.
io.k8s.api.autoscaling.v1.Scale:
- 6a5bbaf3dbd08303: Scale представляє запит на масштабування ресурсу.
io.k8s.api.autoscaling.v1.Scale/spec:
- 4fec0fcbf6cc8e28: spec визначає поведінку масштабування.
  7bee40922f4a40d0: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.Scale/status:
- c516ec7306b16029: status — це поточний статус масштабування.
  8526d1795a923a92: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
  e45be33617f25e81: Лише для читання.
io.k8s.api.autoscaling.v1.ScaleSpec:
- e80067c4188b86ca: ScaleSpec описує атрибути підресурсу scale.
io.k8s.api.autoscaling.v1.ScaleSpec/replicas:
- 5f9bdc6027fff46e: replicas — це бажана кількість екземплярів обʼєкта, що масштабується.
io.k8s.api.autoscaling.v1.ScaleStatus:
- 6f9ac9a98b31220c: ScaleStatus представляє поточний статус підресурсу scale.
io.k8s.api.autoscaling.v1.ScaleStatus/replicas:
- 47df5db3c2e2d6f0: replicas — це фактична кількість спостережених екземплярів обʼєкта, що масштабується.
io.k8s.api.autoscaling.v1.ScaleStatus/selector:
- b1e34b5e29e518d0: selector — це запит за мітками для вибору подів, число яких має відповідати кількості реплік.
  aaae5a2d599f4dca: Це те саме, що й селектор міток, але у форматі рядка, щоб клієнтам не доводилося аналізувати його структуру.
  3413a2d69b222e3c: Рядок матиме той самий формат, що й синтаксис параметра рядка запиту.
  0cf10e54c4fce65b: 'Докладніше про селектори міток: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource:
- 4ef998f86783c7dd: ContainerResourceMetricSource указує, як масштабувати за відомою Kubernetes метрикою ресурсу (зазначеного в запитах і лімітах), яка описує кожен под у поточній цілі масштабування (наприклад, CPU або памʼять).
  a95ad1730618ebcf: Значення буде усереднено перед порівнянням із цільовим.
  76f63876ac669e98: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
  7a62a49a564802b9: Слід задавати лише один тип "target".
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/container:
- 77d7c9f0ae5d8774: container — це імʼя контейнера в подах цілі масштабування
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/name:
- 971db53e8bb9c845: name — це імʼя відповідного ресурсу.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/target:
- 679d3a45ec65e216: target задає цільове значення цієї метрики
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus:
- bc2213c936de8de8: ContainerResourceMetricStatus показує поточне значення відомої Kubernetes метрики ресурсу (зазначеного в запитах і лімітах), яка описує один контейнер у кожному поді в поточній цілі масштабування (наприклад, CPU або памʼять).
  de7078090b20d92e: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus/current:
- ab5a3aa666bd3265: current містить поточне значення цієї метрики
io.k8s.api.autoscaling.v2.CrossVersionObjectReference:
- 2af75994e83bfeab: CrossVersionObjectReference містить достатньо інформації, щоб ідентифікувати ресурс, на який указує посилання.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/apiVersion:
- 1a848388d4ebba58: apiVersion — це версія API обʼєкта, на який указує посилання
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/kind:
- 8fe70a0851b32c13: 'kind — це вид обʼєкта, на який указує посилання. Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/name:
- ee557c385641cb56: 'name — це імʼя обʼєкта, на який указує посилання. Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.autoscaling.v2.ExternalMetricSource:
- 8fe37082fbdbc6c4: ExternalMetricSource указує, як масштабувати за метрикою, не повʼязаною з жодним обʼєктом Kubernetes (наприклад, за довжиною черги в хмарному сервісі обміну повідомленнями або за QPS балансувальника навантаження, що працює поза кластером).
io.k8s.api.autoscaling.v2.ExternalMetricSource/metric:
- 5b4bbe698a777036: metric визначає цільову метрику за іменем і селектором
io.k8s.api.autoscaling.v2.ExternalMetricStatus:
- 2d57ba8ec79abe7e: ExternalMetricStatus показує поточне значення глобальної метрики, не повʼязаної з жодним обʼєктом Kubernetes.
io.k8s.api.autoscaling.v2.HPAScalingPolicy:
- a58cac46a8509190: HPAScalingPolicy — це окрема політика, яка має виконуватися протягом указаного минулого проміжку часу.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/periodSeconds:
- a59352099658cb3a: periodSeconds задає проміжок часу, протягом якого має виконуватися політика.
  59f2e20fb54301bc: Значення PeriodSeconds має бути більшим за нуль і не більшим за 1800 (30 хв).
io.k8s.api.autoscaling.v2.HPAScalingPolicy/type:
- 17bed5b46f3da84a: type використовується, щоб указати політику масштабування.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/value:
- 0ae572433eb7c99b: value містить величину зміни, яку дозволяє політика.
  7ef189cd3b72cb40: Вона має бути більшою за нуль
io.k8s.api.autoscaling.v2.HPAScalingRules:
- d62d75051e7837f7: HPAScalingRules налаштовує поведінку масштабування в одному напрямку за допомогою правил політики масштабування та налаштовуваного допустимого відхилення метрик.
- af6226b75ca4fe44: Правила політики масштабування застосовуються після обчислення DesiredReplicas за метриками для HPA.
  345c6d2b78962fdd: Вони можуть обмежувати швидкість масштабування, задаючи політики масштабування.
  2a701dd1e897e130: Вони можуть запобігати частим коливанням, задаючи вікно стабілізації, щоб кількість реплік не встановлювалася миттєво, а натомість вибиралося найбезпечніше значення з вікна стабілізації.
- 5277af52e629c326: Допустиме відхилення застосовується до значень метрик і запобігає надто поспішному масштабуванню за незначних коливань метрик.
  7505aaba50dec353: (Зауважте, що задання допустимого відхилення потребує ввімкненої функціональної можливості HPAConfigurableTolerance рівня бета.)
io.k8s.api.autoscaling.v2.HPAScalingRules/policies:
- 5ffff5af8c9bbe64: policies — це список можливих політик масштабування, які можна використовувати під час масштабування.
  863066ca5c9e1f43: 'Якщо не задано, використовуються стандартні значення:'
- 66588ec697cf5f66: 'Для збільшення кількості реплік: дозволено подвоєння кількості подів або абсолютну зміну на 4 поди у вікні 15 с.'
- 8918cd7af0077350: 'Для зменшення кількості реплік: дозволено вилучити всі поди у вікні 15 с.'
io.k8s.api.autoscaling.v2.HPAScalingRules/selectPolicy:
- 8fa3afa4713af750: selectPolicy дає змогу вказати, яку політику слід використовувати.
  84067a008a0c1c16: Якщо не задано, використовується стандартне значення Max.
io.k8s.api.autoscaling.v2.HPAScalingRules/stabilizationWindowSeconds:
- 96f9fc1b00719aef: stabilizationWindowSeconds — це кількість секунд, за які слід ураховувати попередні рекомендації під час збільшення або зменшення кількості реплік.
  b920065fdbb6615f: StabilizationWindowSeconds має бути не меншим за нуль і не більшим за 3600 (одна година).
  db430987654f5374: 'Якщо не задано, використовуються стандартні значення:'
- 3666fd512708b51a: 'Для збільшення кількості реплік: 0 (тобто стабілізація не виконується).'
- eb277b5f19fe5628: 'Для зменшення кількості реплік: 300 (тобто вікно стабілізації триває 300 секунд).'
io.k8s.api.autoscaling.v2.HPAScalingRules/tolerance:
- 434b6ab7a83f2173: tolerance — це допустиме відхилення співвідношення між поточним і бажаним значеннями метрики, у межах якого бажана кількість реплік не оновлюється (наприклад, 0.01 для 1%).
  f665ca9df138b006: Має бути більшим за нуль або дорівнювати йому.
  0fe280f83116c6f9: Якщо не задано, застосовується стандартне допустиме відхилення для всього кластера (стандартно 10%).
- ef95cca7effdb7b0: Наприклад, якщо автомасштабування налаштовано з цільовим споживанням памʼяті 100Mi і допустимими відхиленнями для зменшення та збільшення кількості реплік 5% і 1% відповідно, масштабування спрацює, коли фактичне споживання впаде нижче за 95Mi або перевищить 101Mi.
- d86c10870ea01ad9: Це поле рівня бета, і воно потребує ввімкненої функціональної можливості HPAConfigurableTolerance.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler:
- ce365eb325c33316: HorizontalPodAutoscaler — це конфігурація горизонтального автомасштабувальника подів, який на основі вказаних метрик автоматично керує кількістю реплік будь-якого ресурсу, що реалізує підресурс scale.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/spec:
- 84a9768a3b0b2e36: spec — це специфікація поведінки автомасштабувальника.
  8f6f770aeb4955a0: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/status:
- 986f4da391dc8ae7: status — це поточна інформація про автомасштабувальник.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior:
- 6eff4f0eb7adb09b: HorizontalPodAutoscalerBehavior налаштовує поведінку масштабування цілі в обох напрямках — збільшення та зменшення (поля scaleUp і scaleDown відповідно).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleDown:
- affc79a17d983c90: scaleDown — це політика масштабування для зменшення кількості реплік.
  7fcb49588fa42a86: Якщо не задано, стандартно дозволено зменшувати кількість подів до minReplicas із вікном стабілізації 300 секунд (тобто використовується найвища рекомендація за останні 300 с).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleUp:
- e1d2584c4c2abbff: scaleUp — це політика масштабування для збільшення кількості реплік.
  4dda44466af5bbff: 'Якщо не задано, стандартним значенням є більше з таких:'
- 7563563e4f08b3e4: збільшення не більше ніж на 4 поди за 60 секунд
- 6f7580747ad2c18b: подвоєння кількості подів за 60 секунд
- 37c81f7835e21e41: Стабілізація не використовується.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/lastTransitionTime:
- 2583bcc5cbc21121: lastTransitionTime — це час останнього переходу стану від одного значення до іншого.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/message:
- f17863af5d47a676: message — це зрозуміле людині пояснення з подробицями про перехід
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/reason:
- 831e1b9fbc3881f4: reason — це причина останнього переходу стану.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/status:
- 32d37a83dd652ab3: status — це значення стану (True, False, Unknown)
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/type:
- 872749f023886a26: type описує поточний стан
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList:
- fb11290e5abed85b: HorizontalPodAutoscalerList — це список обʼєктів горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList/items:
- ebd8771e249e918d: items — це список обʼєктів горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec:
- e65a4e1c2ba8cc3d: HorizontalPodAutoscalerSpec описує бажану функціональність HorizontalPodAutoscaler.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/behavior:
- 0bb52824ee7dd464: behavior налаштовує поведінку масштабування цілі в обох напрямках — збільшення та зменшення (поля scaleUp і scaleDown відповідно).
  b6a32656f5665788: Якщо не задано, для збільшення та зменшення кількості реплік використовуються стандартні HPAScalingRules.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/maxReplicas:
- 728927ae1ee0fbf9: maxReplicas — це верхня межа, до якої автомасштабувальник може збільшувати кількість реплік.
  b05b4ee0bb2c1afa: Вона не може бути меншою за minReplicas.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/metrics:
- f1975f8201cb820d: metrics містить специфікації, за якими обчислюється бажана кількість реплік (буде використано максимальну кількість реплік серед усіх метрик).
  9258e229bc858f6d: Бажана кількість реплік обчислюється множенням співвідношення між цільовим і поточним значеннями на поточну кількість подів.
  bf38a30d1c41c496: Отже, використовувані метрики повинні зменшуватися зі збільшенням кількості подів, і навпаки.
  39c37b078f19d6ce: Докладніше про те, як має реагувати кожен тип метрики, див. в описах окремих типів джерел метрик.
  1c87bee9b9a039d8: Якщо не задано, стандартною метрикою буде середнє використання CPU на рівні 80%.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/minReplicas:
- 3d7b5a27c39c18c2: minReplicas — це нижня межа, до якої автомасштабувальник може зменшувати кількість реплік.
  bc647463dab699b5: Стандартно — 1 под.
  065fc3cd70603069: minReplicas може дорівнювати 0, якщо ввімкнено функціональну можливість HPAScaleToZero рівня альфа й налаштовано принаймні одну метрику Object або External.
  e0b6048e7b7c732d: Масштабування активне, доки доступне принаймні одне значення метрики.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 243ce317ea635738: scaleTargetRef вказує на цільовий ресурс, який потрібно масштабувати, і використовується для визначення подів, для яких слід збирати метрики, а також для фактичної зміни кількості реплік.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus:
- 73789396f01906e4: HorizontalPodAutoscalerStatus описує поточний статус горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/conditions:
- c1c000f14b34f4b5: conditions — це набір умов, потрібних цьому автомасштабувальнику для масштабування своєї цілі; він указує, чи виконано ці умови.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentMetrics:
- d75abb1017fd9590: currentMetrics — це останній зчитаний стан метрик, які використовує цей автомасштабувальник.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentReplicas:
- 7c3597640e857b06: currentReplicas — це поточна кількість реплік подів, якими керує цей автомасштабувальник, за його останнім спостереженням.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/desiredReplicas:
- b2f45dc233021bca: desiredReplicas — це бажана кількість реплік подів, якими керує цей автомасштабувальник, за його останнім обчисленням.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/lastScaleTime:
- 36bff943c6e420e4: lastScaleTime — це час, коли HorizontalPodAutoscaler востаннє змінював кількість подів; автомасштабувальник використовує його, щоб контролювати, як часто змінюється кількість подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/observedGeneration:
- 1fcc2a279edd616a: observedGeneration — це найновіше покоління, яке зафіксував цей автомасштабувальник.
io.k8s.api.autoscaling.v2.MetricIdentifier:
- c72b80e9f577e669: MetricIdentifier визначає імʼя та, необовʼязково, селектор метрики
io.k8s.api.autoscaling.v2.MetricIdentifier/name:
- 89f1ada0064a3ca5: name — це імʼя цієї метрики
io.k8s.api.autoscaling.v2.MetricIdentifier/selector:
- c37bb7884a36c9d7: selector — це закодована в рядок форма стандартного селектора міток Kubernetes для цієї метрики. Якщо його задано, він передається серверу метрик як додатковий параметр, щоб точніше окреслити набір метрик. Якщо не задано, для збирання метрик використовуватиметься лише metricName.
io.k8s.api.autoscaling.v2.MetricSpec:
- 6130c8871ac0ec95: MetricSpec визначає, як масштабувати на основі однієї метрики (одночасно слід задавати лише `type` і ще одне відповідне йому поле).
io.k8s.api.autoscaling.v2.MetricSpec/containerResource:
- 8c66fde39926f991: containerResource посилається на відому Kubernetes метрику ресурсу (як-от ті, що вказуються в запитах і лімітах), яка описує один контейнер у кожному поді поточної цілі масштабування (наприклад, CPU або памʼять).
  5c6917923faf39e0: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
io.k8s.api.autoscaling.v2.MetricSpec/external:
- 63f9e3e5a55457b5: external посилається на глобальну метрику, не повʼязану з жодним обʼєктом Kubernetes.
  6c34c9280ccbba05: Це дає змогу виконувати автомасштабування на основі інформації від компонентів, що працюють поза кластером (наприклад, довжини черги в хмарному сервісі обміну повідомленнями або QPS балансувальника навантаження, що працює поза кластером).
io.k8s.api.autoscaling.v2.MetricSpec/object:
- 179fcd40e33d1f09: object посилається на метрику, що описує один обʼєкт Kubernetes (наприклад, кількість звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.MetricSpec/pods:
- cc4bfad194353573: pods посилається на метрику, що описує кожен под у поточній цілі масштабування (наприклад, кількість оброблених транзакцій за секунду).
  59f5612f617d6731: Перед порівнянням із цільовим значенням ці значення буде усереднено.
io.k8s.api.autoscaling.v2.MetricSpec/resource:
- c0d0188fedc97b44: resource посилається на відому Kubernetes метрику ресурсу (як-от ті, що вказуються в запитах і лімітах), яка описує кожен под у поточній цілі масштабування (наприклад, CPU або памʼять).
  bacb3a3879d390eb: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
io.k8s.api.autoscaling.v2.MetricSpec/type:
- 278b4230b3938960: type — це тип джерела метрики.
  fc50442da04442eb: Це має бути одне зі значень "ContainerResource", "External", "Object", "Pods" або "Resource", кожному з яких відповідає своє поле в обʼєкті.
io.k8s.api.autoscaling.v2.MetricStatus:
- 779162b0728e3f6f: MetricStatus описує останній зчитаний стан окремої метрики.
io.k8s.api.autoscaling.v2.MetricStatus/containerResource:
- 22fa928837cb1c6d: Ресурс контейнера посилається на відому Kubernetes метрику ресурсу (як-от ті, що вказуються в запитах і лімітах), яка описує один контейнер у кожному поді поточної цілі масштабування (наприклад, CPU або памʼять).
  a6b33c62d95899e2: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
io.k8s.api.autoscaling.v2.MetricStatus/type:
- 278b4230b3938960: type — це тип джерела метрики.
  2badd4aa43a94c79: Він матиме одне зі значень "ContainerResource", "External", "Object", "Pods" або "Resource", кожному з яких відповідає своє поле в обʼєкті.
io.k8s.api.autoscaling.v2.MetricTarget:
- 4359f7f32c7e4412: MetricTarget визначає цільове значення, середнє значення або середнє використання для певної метрики
io.k8s.api.autoscaling.v2.MetricTarget/averageUtilization:
- 6f86fa9b5455a21e: averageUtilization — це цільове середнє значення метрики ресурсу для всіх відповідних подів, подане у відсотках від запитаного для подів обсягу ресурсу.
  24b39517d39948f5: Наразі допустиме лише для джерела метрик типу Resource
io.k8s.api.autoscaling.v2.MetricTarget/averageValue:
- 2cdb5ff1d3b641f6: averageValue — це цільове середнє значення метрики для всіх відповідних подів (як кількість)
io.k8s.api.autoscaling.v2.MetricTarget/type:
- 05152f649397eb04: 'type указує, який тип має метрика: Utilization, Value чи AverageValue'
io.k8s.api.autoscaling.v2.MetricTarget/value:
- ae04793bebc2cf5f: value — це цільове значення метрики (як кількість).
io.k8s.api.autoscaling.v2.MetricValueStatus:
- 5bdefa6032b201e4: MetricValueStatus містить поточне значення метрики
io.k8s.api.autoscaling.v2.MetricValueStatus/averageUtilization:
- 15a284f647b68541: currentAverageUtilization — це поточне середнє значення метрики ресурсу для всіх відповідних подів, подане у відсотках від запитаного для подів обсягу ресурсу.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageValue:
- 1014f03d1ca8f3a4: averageValue — це поточне середнє значення метрики для всіх відповідних подів (як кількість)
io.k8s.api.autoscaling.v2.MetricValueStatus/value:
- 2ce62af3db8b9f76: value — це поточне значення метрики (як кількість).
io.k8s.api.autoscaling.v2.ObjectMetricSource:
- 5ffd961ff2ebeafd: ObjectMetricSource указує, як масштабувати за метрикою, що описує обʼєкт Kubernetes (наприклад, за кількістю звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.ObjectMetricSource/describedObject:
- 8f83c66d5fe3fca9: describedObject задає опис обʼєкта, як-от kind, name, apiVersion
io.k8s.api.autoscaling.v2.ObjectMetricStatus:
- 84c960bb14bcfdf1: ObjectMetricStatus показує поточне значення метрики, що описує обʼєкт Kubernetes (наприклад, кількість звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.ObjectMetricStatus/describedObject:
- f42bc5817e373ba5: DescribedObject задає опис обʼєкта, як-от kind, name, apiVersion
io.k8s.api.autoscaling.v2.PodsMetricSource:
- f9237c2c5617a623: PodsMetricSource указує, як масштабувати за метрикою, що описує кожен под у поточній цілі масштабування (наприклад, за кількістю оброблених транзакцій за секунду).
  1f1c15ec46d35317: Значення буде усереднено перед порівнянням із цільовим.
io.k8s.api.autoscaling.v2.PodsMetricStatus:
- 63073d6d0358b4a4: PodsMetricStatus показує поточне значення метрики, що описує кожен под у поточній цілі масштабування (наприклад, кількість оброблених транзакцій за секунду).
io.k8s.api.autoscaling.v2.ResourceMetricSource:
- 3dc72ad13a3ed06f: ResourceMetricSource указує, як масштабувати за відомою Kubernetes метрикою ресурсу (зазначеного в запитах і лімітах), яка описує кожен под у поточній цілі масштабування (наприклад, CPU або памʼять).
  cb7b537e86d78526: Значення буде усереднено перед порівнянням із цільовим.
  c5ec53910f0275f4: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
  c09882ae4b70029d: Слід задавати лише один тип "target".
io.k8s.api.autoscaling.v2.ResourceMetricStatus:
- a7f9c5ad64a0e000: ResourceMetricStatus показує поточне значення відомої Kubernetes метрики ресурсу (зазначеного в запитах і лімітах), яка описує кожен под у поточній цілі масштабування (наприклад, CPU або памʼять).
  19cf0da53e1de78c: Такі метрики вбудовано в Kubernetes, і вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик окремих подів із джерелом "pods".
