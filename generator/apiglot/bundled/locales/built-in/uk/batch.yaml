# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.batch.v1.CronJob:
- fe7882b062b6b524 A3A44: Конфігурація окремого CronJob.
io.k8s.api.batch.v1.CronJob/spec:
- 9479965a4cfd962a A62: Специфікація бажаної поведінки CronJob, зокрема розклад.
  b604eb0259971e35 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 4a3619c9a3b58a90 72: Специфікація бажаної поведінки CronJob, зокрема розклад.
  c1d47ea95b984b59 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJob/status:
- 6baa8c1dc34da911 A22: Поточний статус CronJob.
  2946fad33da7558c 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 5bca8e78f3027cf1 34: Поточний статус CronJob.
  9970462c44ea0c70 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJobList:
- 918354f0fff6647e A3A2A26: Колекція обʼєктів CronJob.
io.k8s.api.batch.v1.CronJobList/items:
- 4c1d0c53026a79f6 16A3A3: Список обʼєктів CronJob.
io.k8s.api.batch.v1.CronJobSpec:
- 163084eea99edefd A3A2A66: Описує, як і коли саме виконуватиметься Job.
io.k8s.api.batch.v1.CronJobSpec/concurrencyPolicy:
- 1f29f81faeb95f1a A41A2: Визначає, що робити в разі одночасного виконання обʼєктів Job.
  60ac84ce1d24adb1 867eade567bb07d2 A13: 'Допустимі значення:'
- 09a7157255d09ae4 A17A3A20: '"Allow" (стандартно): дозволяє обʼєктам CronJob виконуватися одночасно;'
- cd6b9d04d17e841f A70: '"Forbid": забороняє одночасне виконання — якщо попередній запуск ще не завершився, наступний пропускається;'
- f7b0c2281bb118da A56: '"Replace": скасовує Job, що виконується зараз, і замінює його новим'
- a31a7eae7a60bf23 6A3A20: дозволяє обʼєктам CronJob виконуватися одночасно.
- a443ee788e9e428a 62: забороняє одночасне виконання — якщо попередній запуск ще не завершився, наступний пропускається.
- ee34e82f9c0cf143 50: скасовує Job, що виконується зараз, і замінює його новим.
- d99990600fc52ce1 11A47A2: Визначає, що робити в разі одночасного виконання обʼєктів Job.
  dd8612a137c066fa 867eade567bb07d2 A13: 'Допустимі значення:'
io.k8s.api.batch.v1.CronJobSpec/failedJobsHistoryLimit:
- 052e50d405eb5a51 A36: Кількість невдало завершених обʼєктів Job, які потрібно зберігати.
  8bd980fc8f5355b9 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  fa5bdf9ab46a73e8 0b370f0837de1e0a A9: Стандартно — 1.
- 518656a0490039ba 6A3A6A43: Кількість невдало завершених обʼєктів Job, які потрібно зберігати.
  c98e7fb79fe00200 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  005e65357ed274e3 0b370f0837de1e0a A9: Стандартно — 1.
io.k8s.api.batch.v1.CronJobSpec/jobTemplate:
- 78c5b7d0266da98e A45A3A2: Задає Job, який буде створено під час виконання CronJob.
- 8c1106ed943797f0 3A53A3A2: Задає Job, який буде створено під час виконання CronJob.
io.k8s.api.batch.v1.CronJobSpec/schedule:
- 628b0cc293457253 A12A35A3: Розклад у форматі Cron, див. https://en.wikipedia.org/wiki/Cron.
- 57c780d53b7206a0 23A35A3: Розклад у форматі Cron, див. https://en.wikipedia.org/wiki/Cron.
io.k8s.api.batch.v1.CronJobSpec/startingDeadlineSeconds:
- ded1f1593f7c760b A76: Необовʼязковий строк у секундах, протягом якого ще можна запустити Job, якщо з будь-якої причини його не запущено за розкладом.
  87cb09aa9bb16a8c 049a571cad208bb6 A44: Пропущені запуски Job вважатимуться невдалими.
- df56600fab0a3916 8A7A88: Необовʼязковий строк у секундах, протягом якого ще можна запустити Job, якщо з будь-якої причини його не запущено за розкладом.
  db1441f70379f2a2 049a571cad208bb6 A44: Пропущені запуски Job вважатимуться невдалими.
io.k8s.api.batch.v1.CronJobSpec/successfulJobsHistoryLimit:
- 6c75ae3019ef0bb1 A40: Кількість успішно завершених обʼєктів Job, які потрібно зберігати.
  7d883a8fae93f102 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  6c34d139f4dca591 61f3e9e5a73c5aae A9: Стандартно — 3.
- b65a489db0b2d134 10A3A6A47: Кількість успішно завершених обʼєктів Job, які потрібно зберігати.
  3b541c2daaa24b0e 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  a89398cb2063bd7a 61f3e9e5a73c5aae A9: Стандартно — 3.
io.k8s.api.batch.v1.CronJobSpec/suspend:
- f131c8e0c05964e2 A94: Цей прапорець вказує контролеру призупинити наступні запуски; на вже розпочаті він не впливає.
  feeb5f2165498891 091922e67c5d0453 A14: Стандартно — false.
- 3fd784c2e4033fe0 105: Цей прапорець вказує контролеру призупинити наступні запуски; на вже розпочаті він не впливає.
  1488513bb99faee6 091922e67c5d0453 A14: Стандартно — false.
io.k8s.api.batch.v1.CronJobSpec/timeZone:
- 1e08f323fbc08c74 A59A24: Назва часового поясу для заданого розкладу, див. https://en.wikipedia.org/wiki/List_of_tz_database_time_zones.
  b3ab44dba03e37ab e9689e6daf69ef1a A74: Якщо не вказано, стандартно використовується часовий пояс процесу kube-controller-manager.
  bf92255aeb7699ff 7df34585a7337d07 A91AAA12A3A50: 'Допустимі назви поясів і зміщення часу завантажуються із загальносистемної бази даних часових поясів: під час перевірки CronJob це робить сервер API, а під час виконання — менеджер контролерів.'
  1aada221c20bf23e 77c324b7810c8443 A80: Якщо такої бази даних не знайдено, використовується її вбудована версія.
  1a7056197e3d84e9 4bcc810f06882234 A50A3A70A41A6A3A3: Якщо назва часового поясу стане недопустимою протягом існування CronJob або через зміну конфігурації хоста, контролер припинить створювати нові обʼєкти Job і створить системну подію з причиною UnknownTimeZone.
  39545df268c2bc8f 7682821a2f2fd9e8 A92: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones'
- a4b467542b904aef 4A65A24: Назва часового поясу для заданого розкладу, див. https://en.wikipedia.org/wiki/List_of_tz_database_time_zones.
  c2173ddd251bae00 e9689e6daf69ef1a A74: Якщо не вказано, стандартно використовується часовий пояс процесу kube-controller-manager.
  5260247c8ae8ac4b 7df34585a7337d07 A91AAA12A3A50: 'Допустимі назви поясів і зміщення часу завантажуються із загальносистемної бази даних часових поясів: під час перевірки CronJob це робить сервер API, а під час виконання — менеджер контролерів.'
  6598e8e003dd789f 77c324b7810c8443 A80: Якщо такої бази даних не знайдено, використовується її вбудована версія.
  8a63a1dd11335ab2 4bcc810f06882234 A50A3A70A41A6A3A3: Якщо назва часового поясу стане недопустимою протягом існування CronJob або через зміну конфігурації хоста, контролер припинить створювати нові обʼєкти Job і створить системну подію з причиною UnknownTimeZone.
  d02377cf0d7addbe 7682821a2f2fd9e8 A92: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones'
io.k8s.api.batch.v1.CronJobStatus:
- 2bd63766c342498c A3A2A40: Поточний стан CronJob.
io.k8s.api.batch.v1.CronJobStatus/active:
- 2539b0e340b6c684 A36: Список вказівників на обʼєкти Job, що виконуються зараз.
io.k8s.api.batch.v1.CronJobStatus/lastScheduleTime:
- 5bd8f68cf5ccd477 A58: Час, коли Job востаннє було успішно заплановано.
io.k8s.api.batch.v1.CronJobStatus/lastSuccessfulTime:
- 80ae58fb6c2a20b0 A55: Час, коли Job востаннє успішно завершився.
io.k8s.api.batch.v1.Job:
- bcba1176a02ece29 A40: Конфігурація окремого Job.
io.k8s.api.batch.v1.Job/spec:
- 1bd8153db70b1e49 A38: Специфікація бажаної поведінки Job.
  2b4b54ebaf7277b7 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 3a3a39867fcdf04c 48: Специфікація бажаної поведінки Job.
  3b24de388a70b5bc 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.Job/status:
- 3770199177a43b01 A18: Поточний статус Job.
  0a6359483b102845 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 910eb5ddab4d3077 30: Поточний статус Job.
  3666b69678aca795 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.JobCondition:
- 5ee4d99ec7634e57 A2A35: Поточний стан Job.
io.k8s.api.batch.v1.JobCondition/lastProbeTime:
- b74ef1d4415c719c A29: Час останньої перевірки умови.
- cfc3b7688f73988d 4A4A38: Час останньої перевірки умови.
io.k8s.api.batch.v1.JobCondition/message:
- 8eba7eb6a53ad574 65: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.api.batch.v1.JobCondition/reason:
- a6855d4f6396cc9f 52: Стисла причина останньої зміни статусу умови.
io.k8s.api.batch.v1.JobCondition/type:
- 0920ea8609d72390 A17A9A5: 'Тип умови Job: Complete або Failed.'
- 80dea2550d3630d4 27A9A5: 'Тип умови Job: Complete або Failed.'
io.k8s.api.batch.v1.JobList:
- 8ee643a154fc9ee7 A2A22: Колекція обʼєктів Job.
io.k8s.api.batch.v1.JobList/items:
- ceb0eb58ceabdd2a 16A3: Список обʼєктів Job.
io.k8s.api.batch.v1.JobSchedulingConfiguration:
- d21c3cfc9f368cc3 A2A9A68: Обʼєднує придатні до повторного використання складники, з яких будується планування з урахуванням робочого навантаження.
io.k8s.api.batch.v1.JobSchedulingConfiguration/disruptionMode:
- 2dfe6151296193db A9A27A21: Режим розладу, допустимий для подів Job.
  dfbe52bbcaef35e4 58d7305b119278a9 A4A5A2: 'Одне зі значень: Single, All.'
  740d3601570a9fee 2a2912cee7b4929f A89: 'Після створення це поле незмінне: не можна ні додати його, ні вилучити, ні змінити вибраний режим.'
io.k8s.api.batch.v1.JobSchedulingConfiguration/resourceClaims:
- 0748c69d3368be1e A7A17A7A21A8A2: Визначає, які обʼєкти ResourceClaim можуть бути спільними для подів Job.
  be46b1537d5f2ab1 0a9f4145baa21297 A32A2A34A3A7A19A2A17: Щоб використовувати пристрої, виділені за заявкою PodGroup, под оголошує у власному полі Spec.ResourceClaims заявку, яка точно збігається із заявкою PodGroup.
  fadc1dae9d9d0065 7fe6507617ace9c1 A43A7A6A7A4A7: Заявка повинна мати те саме імʼя й посилатися на той самий обʼєкт ResourceClaim або ResourceClaimTemplate.
  0080c169d098f10f 68995d1b01d32a87 A49A2A4: Можна задати щонайбільше 4 заявки — такий самий ліміт має обʼєкт PodGroup, який буде створено.
  4be76e4ec51d5229 e6b36118cc1a1b50 A73: 'Після створення цей список незмінний: записи не можна ні додавати, ні вилучати, ні змінювати.'
io.k8s.api.batch.v1.JobSchedulingConfiguration/schedulingConstraints:
- c15105fb511cdeb8 A9A54A7: Обмеження планування (наприклад, топологічні) для подів Job.
  a18140796a7197ce baeb5e87c393e47c A32: Після створення це поле незмінне.
io.k8s.api.batch.v1.JobSchedulingConfiguration/schedulingPolicy:
- b896dc18223fffa2 A9A38A2: Політика планування цього Job.
  e0a0b75d940132ed a4f344027c719ae2 A11A6A12: Потрібно задати рівно одне з полів Basic і Gang.
  3a0cb4cc8c56107e a55f925c4be1f452 A63: 'Після створення це поле незмінне: політику не можна додати чи вилучити.'
  6663433db0ba3392 7b763e73de6dc846 A69A12A16: Незмінність варіанта політики (basic/gang) забезпечує написаний вручну код перевірки; можна змінювати лише schedulingPolicy.gang.minCount.
io.k8s.api.batch.v1.JobSpec:
- ee8b5218f36a5855 A2A42: Описує, як виконуватиметься Job.
io.k8s.api.batch.v1.JobSpec/activeDeadlineSeconds:
- dcc98245ff4d5bdb A46A95: Час у секундах від startTime, протягом якого Job може бути безперервно активним, перш ніж система спробує завершити його роботу; значення має бути додатним цілим числом.
  4fe2cae5c05609ee a1a536433e48fc55 A2A88A16: Якщо Job призупинено (під час створення або оновлення), цей таймер фактично зупиняється, а коли Job відновлює роботу, відлік починається заново.
- fb9d8243afca1da7 6A7A53A95: Час у секундах від startTime, протягом якого Job може бути безперервно активним, перш ніж система спробує завершити його роботу; значення має бути додатним цілим числом.
  94828483746137b1 a1a536433e48fc55 A2A88A16: Якщо Job призупинено (під час створення або оновлення), цей таймер фактично зупиняється, а коли Job відновлює роботу, відлік починається заново.
io.k8s.api.batch.v1.JobSpec/backoffLimit:
- f5ed5eee44d893c5 A52: Кількість повторних спроб, після якої цей Job позначається як невдалий.
  d811383fa8010269 6a8ea97b994649c5 A22A4A2A8A6A13: Стандартно — 6, якщо не вказано backoffLimitPerIndex (лише для Job у режимі Indexed).
  fb175aa1a1074c88 7793c30951329a9c A10A4A2A22A14: Якщо backoffLimitPerIndex вказано, стандартне значення backoffLimit — 2147483647.
- f5ed5eee44d893c5 A52: Кількість повторних спроб, після якої цей Job позначається як невдалий.
  fc92845a9badd86d e79cb4a7f60d2471 A9: Стандартно — 6
- c44d50c85d6e2b30 7A57: Кількість повторних спроб, після якої цей Job позначається як невдалий.
  33f6c305d021593a 6a8ea97b994649c5 A22A4A2A8A6A13: Стандартно — 6, якщо не вказано backoffLimitPerIndex (лише для Job у режимі Indexed).
  d6cd343757d30216 7793c30951329a9c A10A4A2A22A14: Якщо backoffLimitPerIndex вказано, стандартне значення backoffLimit — 2147483647.
io.k8s.api.batch.v1.JobSpec/backoffLimitPerIndex:
- 001a600a346a7df5 A80: Ліміт повторних спроб для одного індексу, після якого цей індекс позначається як невдалий.
  fb71a7937a8aaeae c387891c24450324 A99: Якщо ввімкнено, кількість збоїв для кожного індексу зберігається в анотації пода batch.kubernetes.io/job-index-failure-count.
  0f58d72e4ee5b62c 11dc148952516f47 A17A13A3A12A18A4: Можна задати, лише коли Job має completionMode=Indexed, а політика перезапуску пода — Never.
  5d738a5f3d28e138 6f9af0fbc0293aec A18: Це поле незмінне.
- 001a600a346a7df5 A80: Ліміт повторних спроб для одного індексу, після якого цей індекс позначається як невдалий.
  fb71a7937a8aaeae c387891c24450324 A99: Якщо ввімкнено, кількість збоїв для кожного індексу зберігається в анотації пода batch.kubernetes.io/job-index-failure-count.
  0f58d72e4ee5b62c 11dc148952516f47 A17A13A3A12A18A4: Можна задати, лише коли Job має completionMode=Indexed, а політика перезапуску пода — Never.
  5d738a5f3d28e138 6f9af0fbc0293aec A18: Це поле незмінне.
  ddafbd059b63627c 3ed75ea74817910f A19: Це бета-поле.
  f2bbd0e0a7dfe4e7 fe3d45af1d512ca8 A17A2A6A4A2A40: Його можна використовувати, якщо ввімкнено функціональну можливість `JobBackoffLimitPerIndex` (стандартно її ввімкнено).
- 40515e1c44c77a9b 7A4A2A85: Ліміт повторних спроб для одного індексу, після якого цей індекс позначається як невдалий.
  d3305f2e5d2b90ff c387891c24450324 A99: Якщо ввімкнено, кількість збоїв для кожного індексу зберігається в анотації пода batch.kubernetes.io/job-index-failure-count.
  6f36c57b20547c0a 11dc148952516f47 A17A13A3A12A18A4: Можна задати, лише коли Job має completionMode=Indexed, а політика перезапуску пода — Never.
  fa47ebdbb28ac3e6 6f9af0fbc0293aec A18: Це поле незмінне.
io.k8s.api.batch.v1.JobSpec/completionMode:
- aeaa56c1deed01e4 10A15A23: Визначає, як відстежується завершення подів.
  2e7477c26f8a0758 5107a04a3d41f466 A6A2A15A6: Може мати значення `NonIndexed` (стандартно) або `Indexed`.
- 9a743003e97c6a1b A2A18A75A3: '`NonIndexed` означає, що Job вважається виконаним, коли кількість успішно завершених подів досягла .spec.completions.'
  0ee6b260194000d3 654cec5548af22d8 A3A35: Усі завершення подів рівнозначні.
- 5cc81f8d1c1199be A18A6A112: '`Indexed` означає, що кожен под Job отримує індекс завершення від 0 до (.spec.completions - 1), доступний в анотації batch.kubernetes.io/job-completion-index.'
  fe6faaa3a6321743 a150b7a06e7f36f3 A2A57A14: Job вважається виконаним, коли для кожного індексу є один успішно завершений под.
  30f873a30389d4d6 18d5b90ad683973f A10A77: Якщо значення — `Indexed`, потрібно вказати .spec.completions, а значення `.spec.parallelism` має бути не більшим за 10^5.
  2d9cfd1f8a6027c0 ccc8ed8111f4da95 A9A2A45A34: Крім того, імʼя пода має вигляд `$(job-name)-$(index)-$(random-string)`, а імʼя хоста пода — `$(job-name)-$(index)`.
- d66ccac8f0ddfba7 A39: У майбутньому можуть зʼявитися інші режими завершення.
  2024ff2bf11ddf76 58c3221a7eebb31a A4A122A2: Якщо контролер Job виявляє невідомий йому режим (це можливо через розбіжність версій під час оновлення кластера), він не оновлює цей Job.
- ebb90cbe6b776b45 3A16: позначає режим завершення Job.
  800102a607ba9622 00da5ab1f1971347 A12A6A53: У ньому кожен под Job отримує індекс завершення від 0 до (.spec.completions - 1).
  a96fd8792f4a2182 742470ba85c663c7 A2A27A33: Job вважається виконаним, коли для кожного індексу завершення є завершений под.
- ebb90cbe6b776b45 3A16: позначає режим завершення Job.
  8928b4d790f74fa0 7abcda30687c8160 A12A75A3: У ньому Job вважається виконаним, коли кількість успішно завершених подів досягла .spec.completions.
  b27028969408f7ac aa6bdaca73feeab1 A37: Завершення подів рівнозначні.
io.k8s.api.batch.v1.JobSpec/completions:
- d49a791366a753da A71: Бажана кількість подів Job, які мають завершитися успішно.
  a4c9a8c052541fda b27880a93628666f A107: Якщо задано null, успішне завершення хоча б одного пода зараховується всім подам, а parallelism може мати будь-яке додатне значення.
  b97166a20ff538b9 0a25a3f2673c3e0e A86: Якщо задано 1, parallelism обмежено значенням 1, і Job вважається виконаним, щойно цей под завершиться успішно.
  3b2421c07d7de09a a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 8886ffec17bbeb6a 83: Бажана кількість подів Job, які мають завершитися успішно.
  36b2a61d75010a88 b27880a93628666f A107: Якщо задано null, успішне завершення хоча б одного пода зараховується всім подам, а parallelism може мати будь-яке додатне значення.
  d7103538b9c7559b 0a25a3f2673c3e0e A86: Якщо задано 1, parallelism обмежено значенням 1, і Job вважається виконаним, щойно цей под завершиться успішно.
  65d572f0f54ec8b1 a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/managedBy:
- e4786e34bf859f1f A6A40A2: Контролер, який керує обʼєктом Job.
  d482b8a624b4367a 4355d2ab557225d5 A4A131A31: Контролер Job у Kubernetes узгоджує обʼєкти Job, у яких це поле відсутнє або містить зарезервований рядок `kubernetes.io/job-controller`, але пропускає обʼєкти Job з іншим значенням.
  3558c22426f38c85 b22968d96f294da1 A107AAA: Значення має бути допустимим шляхом із доменним префіксом (наприклад, acme.io/foo) — усі символи перед першим "/" мають утворювати допустимий піддомен згідно з RFC 1123.
  0ce1d220799fe980 629b26cf62cfcf9c A39AAAAA24AAA: Усі символи після першого "/" мають бути допустимими символами шляху HTTP згідно з RFC 3986.
  da2792f5fb3b8e60 52e8470cdc459f83 A29: Довжина значення не може перевищувати 63 символи.
  af7bb32bdb1ec8f3 b42f8eab4ad6d16b A19: Це поле незмінне.
- 3ed75ea74817910f A19: Це бета-поле.
  08f28f869da08f8f 00ecf5a5e8517a40 A55A2A6A26: Контролер Job дозволяє задавати його, якщо ввімкнено функціональну можливість JobManagedBy (стандартно її ввімкнено).
io.k8s.api.batch.v1.JobSpec/manualSelector:
- 00c64978f4edc2fe 6A51: Керує генеруванням міток і селекторів подів.
  da825641d6c6b719 8d206a475194add2 A10A46: Не задавайте `manualSelector`, якщо не цілком розумієте наслідки.
  9de89dda89a3ae38 019c25f63df5eb1f A86: Якщо false або не задано, система вибирає мітки, унікальні для цього Job, і додає їх до шаблону пода.
  2016332f719a3824 d25742deae51ec8b A73: Якщо true, користувач має сам вибрати унікальні мітки й вказати селектор.
  c771f9f7dcbaeafb ec4937280eb18412 A70: Якщо не вибрати унікальну мітку, цей та інші обʼєкти Job можуть працювати неправильно.
  ac88581a1daea479 c43ac58a0f10d1e3 A6A14A57AAA: Проте `manualSelector=true` може траплятися в обʼєктах Job, створених за допомогою старого API `extensions/v1beta1`.
  3ff575811d6a9d7c fdd1e4b3a85b7eb8 A103: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/#specifying-your-own-pod-selector'
io.k8s.api.batch.v1.JobSpec/maxFailedIndexes:
- 0855682397f4683a A55A21A4A2A9: Максимальна кількість невдалих індексів, після якої Job із заданим backoffLimitPerIndex позначається як невдалий.
  033c076580609990 d2677398e74ff69b A53A12A32: Щойно кількість невдалих індексів перевищить це число, увесь Job буде позначено як Failed, а його виконання — припинено.
  494467a216539f7c f107f419792b82b2 A72A7A11: Якщо залишити null, Job продовжує виконання для всіх своїх індексів і отримує умову `Complete`.
  72b7a4441ec046c5 6184321cc48fa1ca A30A4A2A9: Можна вказати, лише коли задано backoffLimitPerIndex.
  7ed87baf9c423b8e 6762ef4d9fd5a2a2 A27: Значенням може бути null або число, не більше за completions.
  cd46522df3dbafc6 31817fb734a83def A65: Якщо completions перевищує 10^5, поле обовʼязкове, а його значення не повинно перевищувати 10^4.
- 0855682397f4683a A55A21A4A2A9: Максимальна кількість невдалих індексів, після якої Job із заданим backoffLimitPerIndex позначається як невдалий.
  033c076580609990 d2677398e74ff69b A53A12A32: Щойно кількість невдалих індексів перевищить це число, увесь Job буде позначено як Failed, а його виконання — припинено.
  494467a216539f7c f107f419792b82b2 A72A7A11: Якщо залишити null, Job продовжує виконання для всіх своїх індексів і отримує умову `Complete`.
  72b7a4441ec046c5 6184321cc48fa1ca A30A4A2A9: Можна вказати, лише коли задано backoffLimitPerIndex.
  7ed87baf9c423b8e 6762ef4d9fd5a2a2 A27: Значенням може бути null або число, не більше за completions.
  cd46522df3dbafc6 31817fb734a83def A65: Якщо completions перевищує 10^5, поле обовʼязкове, а його значення не повинно перевищувати 10^4.
  bac68f934b4c725d 3ed75ea74817910f A19: Це бета-поле.
  77262b5004bda3db fe3d45af1d512ca8 A17A2A6A4A2A40: Його можна використовувати, якщо ввімкнено функціональну можливість `JobBackoffLimitPerIndex` (стандартно її ввімкнено).
- 53748d5d4d0f4fdb 3A5A62A21A4A2A9: Максимальна кількість невдалих індексів, після якої Job із заданим backoffLimitPerIndex позначається як невдалий.
  69f0aac1b3c6bf31 d2677398e74ff69b A53A12A32: Щойно кількість невдалих індексів перевищить це число, увесь Job буде позначено як Failed, а його виконання — припинено.
  3362adbff8067a85 f107f419792b82b2 A72A7A11: Якщо залишити null, Job продовжує виконання для всіх своїх індексів і отримує умову `Complete`.
  2fe1af4713812a75 6184321cc48fa1ca A30A4A2A9: Можна вказати, лише коли задано backoffLimitPerIndex.
  443a2ba3ffdc9662 6762ef4d9fd5a2a2 A27: Значенням може бути null або число, не більше за completions.
  74a352cee4c4bf92 31817fb734a83def A65: Якщо completions перевищує 10^5, поле обовʼязкове, а його значення не повинно перевищувати 10^4.
io.k8s.api.batch.v1.JobSpec/parallelism:
- c17b847edca3f436 A66: Максимальна бажана кількість подів Job, що працюють одночасно.
  961c105ee3c053c9 4a999f3bcae4964b A159: Фактична кількість подів, що працюють в усталеному режимі, буде меншою за це число, коли ((.spec.completions - .status.successful) < .spec.parallelism), тобто коли залишилося виконати менше подів, ніж дозволяє максимальний паралелізм.
  f61c6342c81627af a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 4c9aa93f4d6efe59 78: Максимальна бажана кількість подів Job, що працюють одночасно.
  d2e366d27586363d 4a999f3bcae4964b A159: Фактична кількість подів, що працюють в усталеному режимі, буде меншою за це число, коли ((.spec.completions - .status.successful) < .spec.parallelism), тобто коли залишилося виконати менше подів, ніж дозволяє максимальний паралелізм.
  cdee7b48dd932a48 a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/podFailurePolicy:
- ce64b0101cfb9d68 A37: Політика обробки подів, що зазнали збою.
  de82c23696511625 a57b0fceb9231238 A103: Зокрема, дає змогу вказати набір дій і умови, за яких виконується кожна дія.
  4850f28fe31730b1 225737818647868b A136A4: 'Якщо поле порожнє, діє стандартна поведінка: лічильник подів, що зазнали збою (поле .status.failed обʼєкта Job), збільшується й порівнюється з backoffLimit.'
  a61321b7dfa6da30 313f61769f082dd1 A44A5A1A6: Це поле не можна використовувати разом із restartPolicy=OnFailure.
- ea188f395d128874 3A6A43: Політика обробки подів, що зазнали збою.
  fae7bfef129c7616 a57b0fceb9231238 A103: Зокрема, дає змогу вказати набір дій і умови, за яких виконується кожна дія.
  7064dbc029457f83 225737818647868b A136A4: 'Якщо поле порожнє, діє стандартна поведінка: лічильник подів, що зазнали збою (поле .status.failed обʼєкта Job), збільшується й порівнюється з backoffLimit.'
  051140f9ffb6644d 313f61769f082dd1 A44A5A1A6: Це поле не можна використовувати разом із restartPolicy=OnFailure.
io.k8s.api.batch.v1.JobSpec/podReplacementPolicy:
- 98a9e7b1ff08ecee 3A10A37A3: Визначає, коли створювати поди на заміну.
  7e7849436eec23a6 0f48bb7964b96017 A16: 'Можливі значення:'
- 052e7ac90eada94e A10A1A70A16: TerminatingOrFailed означає, що поди створюються повторно, коли вони завершують роботу (мають metadata.deletionTimestamp) або зазнали збою.
- 181b2779e5ffb663 A39A27A7A34A2: Failed означає, що перед створенням пода на заміну потрібно дочекатися, доки раніше створений под повністю завершить роботу (матиме фазу Failed або Succeeded).
- 2c8165957763115d A11A6A5A29: Якщо використовується podFailurePolicy, єдине дозволене значення — Failed.
  dda844a1123c79a2 d30cbfc2523ef5c6 A10A1A8A28A6A15: Якщо podFailurePolicy не використовується, дозволено значення TerminatingOrFailed і Failed.
- 2c8165957763115d A11A6A5A29: Якщо використовується podFailurePolicy, єдине дозволене значення — Failed.
  dda844a1123c79a2 d30cbfc2523ef5c6 A10A1A8A28A6A15: Якщо podFailurePolicy не використовується, дозволено значення TerminatingOrFailed і Failed.
  f63c424c63042289 4993dc08bc558591 A16: Це бета-поле.
  fffb9166a8dbf4a8 ee8b14a14b076e00 A17A2A2A10A18: Щоб використовувати його, увімкніть функціональну можливість JobPodReplacementPolicy.
  af27d8b2fb8abc0a 027a07cc19729408 A16: Стандартно її ввімкнено.
- 83458d19ebc9ee2e 34A27A7A34A2: означає, що перед створенням пода на заміну потрібно дочекатися, доки раніше створений под повністю завершить роботу (матиме фазу Failed або Succeeded).
- a486801b3454fcb9 65A16: означає, що поди створюються повторно, коли вони завершують роботу (мають metadata.deletionTimestamp) або зазнали збою.
io.k8s.api.batch.v1.JobSpec/scheduling:
- 04d22c1c16b0a067 20A12A29A2: Конфігурація планування з урахуванням робочого навантаження для цього Job.
  08031dd4291b2795 73f7a98697efa690 A103: Якщо задано, визначає політику планування (basic або gang), топологічні обмеження, режим розладу та спільні заявки на ресурси.
  0419b3faeba73fa6 5ebefa8289b0b406 A13A76: Якщо пропущено, Job стандартно використовує політику basic, тобто звичайне планування кожного пода окремо.
  35931f1f538977ef 381687978813c9af A34A7A3A13: Це альфа-поле, яке потребує ввімкненої функціональної можливості WorkloadWithJob.
  809e625bc7e3bfc0 d2c2aae924cd5059 A64A29: Це поле незмінне, зокрема його не можна ні додати, ні вилучити; після створення можна змінювати лише policy.gang.minCount.
- 04d22c1c16b0a067 20A12A29A2: Конфігурація планування з урахуванням робочого навантаження для цього Job.
  08031dd4291b2795 73f7a98697efa690 A103: Якщо задано, визначає політику планування (basic або gang), топологічні обмеження, режим розладу та спільні заявки на ресурси.
  0419b3faeba73fa6 5ebefa8289b0b406 A13A76: Якщо пропущено, Job стандартно використовує політику basic, тобто звичайне планування кожного пода окремо.
  b7d019bed2389245 646c3937ac62938d A20A7A3A13: Це поле потребує ввімкненої функціональної можливості WorkloadWithJob.
- d2c2aae924cd5059 A64A29: Це поле незмінне, зокрема його не можна ні додати, ні вилучити; після створення можна змінювати лише policy.gang.minCount.
io.k8s.api.batch.v1.JobSpec/selector:
- 44a07a07e638f985 A44: Селектор міток для подів, кількість яких має відповідати заданій.
  f2232b724be65089 ffdef6313e7a66ed A35: Зазвичай це поле задає система.
  65cf0b96d7b7ca7a 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
- a824efbd74045dca 55: Селектор міток для подів, кількість яких має відповідати заданій.
  9b0d7e277be3b032 ffdef6313e7a66ed A35: Зазвичай це поле задає система.
  be2a749accf6e13e 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.batch.v1.JobSpec/successPolicy:
- bee5759dbd818f77 7A30A26: Політика, що визначає, коли Job можна оголосити успішним.
  2959e78ee81a5ad8 1eec426faa388b8f A34A77: 'Якщо поле порожнє, діє стандартна поведінка: Job оголошується успішним лише тоді, коли кількість успішно завершених подів дорівнює completions.'
  d928ebf6affb1d9b 0fd6e1de8d520826 A57A6A3: Якщо поле вказано, воно має залишатися незмінним і діє лише для обʼєктів Job у режимі Indexed.
  dc1f8c07449efd7c 3c307b3897059ae9 A6A10A6A34: Щойно Job виконає вимоги SuccessPolicy, роботу подів, що залишилися, буде завершено.
- 3ed75ea74817910f A19: Це бета-поле.
  d0cc2077f5b57279 5720ffc859c0f236 A29A2A6A32: Щоб використовувати його, потрібно ввімкнути функціональну можливість `JobSuccessPolicy` (стандартно її ввімкнено).
io.k8s.api.batch.v1.JobSpec/suspend:
- 48eabff2e6dffb53 26A24A8: Визначає, чи має контролер Job створювати поди.
  67c361de5cfecccb 8e13cf674410a968 A2A33A18A12: Якщо Job створено зі значенням true у полі suspend, контролер Job не створює жодних подів.
  5969a8a57a1d6fb6 91a525e7b0bfc146 A2A57A31A21A2: Якщо Job призупинено після створення (тобто прапорець змінюється з false на true), контролер Job видалить усі активні поди, повʼязані з цим Job.
  41feb344aea1796d 818e537b5c32bd0f A49: Робоче навантаження потрібно проєктувати так, щоб воно належним чином на це реагувало.
  346891619ca3ff12 4732da89acf71082 A10A14A4A13A25A5A7A14: Коли Job призупиняють, скидається його поле StartTime, а отже, фактично й таймер ActiveDeadlineSeconds.
  5f71d38494619aca 091922e67c5d0453 A14: Стандартно — false.
io.k8s.api.batch.v1.JobSpec/template:
- 9a4e1e2e9ee5b09e A48: Описує под, який буде створено під час виконання Job.
  bd1b3f67203fd936 57eb45f80733e9a3 A32A14A6A1A6: Для template.spec.restartPolicy дозволено лише значення "Never" або "OnFailure".
  e6d620ea63c88eaf a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 456099bcc6a29b7f 57: Описує под, який буде створено під час виконання Job.
  e6c0ce7910d2b2cc 57eb45f80733e9a3 A32A14A6A1A6: Для template.spec.restartPolicy дозволено лише значення "Never" або "OnFailure".
  9011629838916a15 a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/ttlSecondsAfterFinished:
- 507ffedb69a17b61 3A6A4A27A32A9A5: Обмежує час існування обʼєкта Job, який завершив виконання (з результатом Complete або Failed).
  d30e4cd9f412bfc0 fece95b1bc90f7dd A18A6A4A15A46: Якщо це поле задано, Job може бути автоматично видалено через ttlSecondsAfterFinished секунд після його завершення.
  8c22369dbd85ce51 e3f0413c5ab7d9dd A6A63: Під час видалення Job буде дотримано гарантій його життєвого циклу (наприклад, враховано завершувачі).
  63eb0c645a1a07df 038dace8eb720fea A20A28: Якщо це поле не задано, Job не буде видалено автоматично.
  8602646ce75360c0 f843d487780f9c12 A24A54: Якщо це поле дорівнює нулю, Job може бути видалено відразу після його завершення.
io.k8s.api.batch.v1.JobStatus/active:
- 11d6aa48ffa809bb A69A8: Кількість подів, що очікують або працюють і не перебувають у процесі завершення (не мають deletionTimestamp).
  f3dbc91cbd87b93a c26a49accd55c8eb A28: Для завершених обʼєктів Job значення дорівнює нулю.
io.k8s.api.batch.v1.JobStatus/completedIndexes:
- cf0bdac91ae06c97 9A48A3A19: Завершені індекси в текстовому форматі, якщо .spec.completionMode = "Indexed".
  8897efb3820a71ad aba77f994cffff1f A57: Індекси подано як десяткові цілі числа, розділені комами.
  7886cec365ba81e1 8fab86d65b0c0ac3 A35: Числа перелічено в порядку зростання.
  f377101137d8da0f 300fb8e86ab76363 A108: 'Ряд із трьох або більше послідовних чисел записується скорочено: перше й останнє число через дефіс.'
  d9e76df581a7f01d c1473adce313ed67 A56: Наприклад, якщо завершені індекси — 1, 3, 4, 5 і 7, їх буде подано як "1,3-5,7".
io.k8s.api.batch.v1.JobStatus/completionTime:
- 81e5d642992bbd61 A35: Час завершення Job.
  6ad573d7d637d763 053eb2fdb09fde76 A67: Не гарантовано, що позначки часу різних операцій відповідатимуть причинному порядку цих операцій (happens-before).
  c86645559fb1a1e2 4e44f637796ea2d9 A16AAA11AAA: Час подано у форматі RFC3339 за UTC.
  9857893914aa8adb 3b253d708d75641d A62: Час завершення задається тоді й лише тоді, коли Job завершується успішно.
  9a57e019f4b7c94e 740f20585c842083 A31: Значення не можна оновити або вилучити.
  8ef7baeaab94ec14 92dbd5ae5dd96fea A51A8: Цей час дорівнює вказаному в полі startTime або пізніший за нього.
io.k8s.api.batch.v1.JobStatus/conditions:
- 0d85940ef3da8d3e A52: Останні доступні відомості про поточний стан обʼєкта.
  7efa1c1d48d3675c de2fb4dfa6737e5c A4A37A18: Коли Job зазнає збою, одна з умов матиме тип "Failed" і статус true.
  f13980aa34657186 87d01df9ee4ebddb A4A43A28A50: Коли Job призупинено, одна з умов матиме тип "Suspended" і статус true; після відновлення Job статус цієї умови зміниться на false.
  5ba4cfbf0a754797 5e986f4cd76113df A4A43A20: Коли Job виконано, одна з умов матиме тип "Complete" і статус true.
- 642fcfe8cbb9e0cb A57A9A5: Job вважається завершеним, коли має кінцеву умову — "Complete" або "Failed".
  f28a9b0e278dc63d 7093d8de0d4ac507 AA19A10A15: Job не може одночасно мати умови "Complete" і "Failed".
  8ac9248a69b77bda 6f1e271390121bfc A26A10A6A15: Так само він не може одночасно мати умови "Complete" і "FailureTarget".
  db42105006875d44 441bc3126e54b469 A2A7A8A6A31: Умови "Complete", "Failed" і "FailureTarget" не можна вимкнути.
- a76beb9eaa400c7f A75: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobStatus/failed:
- f242fd65f9333a67 A31A5: Кількість подів, що досягли фази Failed.
  2c8dc7a82fcf7d98 a7829dba302567f9 A29: Значення монотонно зростає.
io.k8s.api.batch.v1.JobStatus/failedIndexes:
- 4f112d0a367e94a9 A5A42A4A2A9: Невдалі індекси, якщо задано spec.backoffLimitPerIndex.
  d408483db4c8b34a 1b31b8229180dc87 A64A58: Індекси подано в такому самому текстовому форматі, як у полі `completedIndexes`, тобто як десяткові цілі числа, розділені комами.
  2bb975fb741e3f38 8fab86d65b0c0ac3 A35: Числа перелічено в порядку зростання.
  6cf39c670af7be2c 300fb8e86ab76363 A108: 'Ряд із трьох або більше послідовних чисел записується скорочено: перше й останнє число через дефіс.'
  b04213e053956596 e5f1d494554288d5 A53: Наприклад, якщо невдалі індекси — 1, 3, 4, 5 і 7, їх буде подано як "1,3-5,7".
  272de26f2aa415be 94c43a7fba59c90a A61: Множина невдалих індексів не може перетинатися з множиною завершених індексів.
- 3ed75ea74817910f A19: Це бета-поле.
  9bc79583e12a26e6 fe3d45af1d512ca8 A17A2A6A4A2A40: Його можна використовувати, якщо ввімкнено функціональну можливість `JobBackoffLimitPerIndex` (стандартно її ввімкнено).
io.k8s.api.batch.v1.JobStatus/ready:
- 5f965e6196ee47a8 A30A49A8: Кількість активних подів, що мають умову Ready і не завершують роботу (не мають deletionTimestamp).
io.k8s.api.batch.v1.JobStatus/startTime:
- 9aab86185c6c5d05 A54: Час, коли контролер Job почав обробляти цей Job.
  5050ad2f7dd19685 b3f7cfc892c4cc02 A4A75: Якщо Job створено в призупиненому стані, це поле не задається, доки Job не буде вперше відновлено.
  5d5fdc4721a5ea92 ee40a8f8dbea35f9 A25A25: Це поле скидається щоразу, коли Job відновлюють після призупинення.
  18ef05e848916d2f 4e44f637796ea2d9 A16AAA11AAA: Час подано у форматі RFC3339 за UTC.
- 076d6e9124f15ec1 A51: Задане значення можна вилучити, лише коли Job призупинено.
  f9adc49b0e33ba83 a5ac289622ed8688 A57: Поле не можна змінити, якщо Job не призупинено або він уже завершився.
io.k8s.api.batch.v1.JobStatus/succeeded:
- 116f430d4de09c85 A31A8: Кількість подів, що досягли фази Succeeded.
  82f94a9f6625961d 2f6adbea269afbd6 A42: За тієї самої специфікації значення монотонно зростає.
  6007e669feb57721 488c2b93b8c61839 A60: Проте воно може знизитися, коли в еластичному індексованому Job зменшують кількість подів.
io.k8s.api.batch.v1.JobStatus/terminating:
- 8fa5e907079cba23 A40A8A22A8: Кількість подів, що завершують роботу (перебувають у фазі Pending або Running і мають deletionTimestamp).
- 3ed75ea74817910f A19: Це бета-поле.
  8a355fb33bdeff65 eb13dee985b5f23e A50A2A2A10A30: Контролер Job заповнює його, якщо ввімкнено функціональну можливість JobPodReplacementPolicy (стандартно її ввімкнено).
io.k8s.api.batch.v1.JobStatus/uncountedTerminatedPods:
- bb7dbc99b25c4d29 9A9A11AAA3A79: UID подів, які завершили роботу, але яких контролер Job ще не врахував у лічильниках статусу.
- 936bdfe915337b8e A40: Контролер Job створює поди із завершувачем.
  5290dfad3cb073f3 20e9eb97e5ff0ed3 A89: 'Коли под завершує роботу (успішно або зі збоєм), контролер виконує три кроки, щоб урахувати його в статусі Job:'
- 845a0bdeda01c06b A8AAA22: Додає UID пода до масивів у цьому полі.
- 1622a48ce84204f9 A20: Вилучає завершувач пода.
- b0993be0eafd69ef A11AAA51: Вилучає UID пода з масивів, водночас збільшуючи відповідний лічильник.
- 2292fb51056a1fb2 A67: Старі обʼєкти Job можуть не відстежуватися за допомогою цього поля — у такому разі воно має значення null.
  5c48588c096a1acf b8c355272fce6d73 A33: Для завершених обʼєктів Job ця структура порожня.
io.k8s.api.batch.v1.JobTemplateSpec:
- 86bdaae431eeabd5 A2A7A20A36: Дані, які має містити Job, створений із шаблону
io.k8s.api.batch.v1.JobTemplateSpec/metadata:
- 3dd710f736b19064 A54: Стандартні метадані обʼєктів Job, створених із цього шаблону.
  72b7d9a6aede57a9 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
- 8ceeb68341c0f04b 68: Стандартні метадані обʼєктів Job, створених із цього шаблону.
  73cd3f42ef99b87e 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.batch.v1.JobTemplateSpec/spec:
- eb4387b27b1de677 A40: Специфікація бажаної поведінки Job.
  3bf47a3d13b19c7b 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- fe6eb17cf7589d82 50: Специфікація бажаної поведінки Job.
  d92d6e9944afe37c 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.PodFailurePolicy:
- b038328570cedfab A2A6A46A4: Описує, як поди, що зазнали збою, впливають на backoffLimit.
io.k8s.api.batch.v1.PodFailurePolicy/rules:
- fe75dbbd38face59 A27: Список правил, за якими обробляються збої подів.
  14a2f5b46dd06e60 0ef0e53718898971 A26: Правила перевіряються по черзі.
  cd450fddc119fea7 56d4ad2cb7085761 A16A41: Щойно знайдено правило, якому відповідає збій пода, решта правил ігнорується.
  116c4c74a7791a93 3323986bedca3805 A19A101A4: 'Якщо збій пода не відповідає жодному правилу, застосовується стандартна обробка: лічильник збоїв подів збільшується й порівнюється з backoffLimit.'
  e684a7b11bb26c95 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
- c1e33ba7138101df 35: Список правил, за якими обробляються збої подів.
  48ea4c805b8f1f55 0ef0e53718898971 A26: Правила перевіряються по черзі.
  5ca4eb473722fba6 56d4ad2cb7085761 A16A41: Щойно знайдено правило, якому відповідає збій пода, решта правил ігнорується.
  30b09e54c0a782bd 3323986bedca3805 A19A101A4: 'Якщо збій пода не відповідає жодному правилу, застосовується стандартна обробка: лічильник збоїв подів збільшується й порівнюється з backoffLimit.'
  9edc871c7e1f01c3 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement:
- ee647a32d0032557 A2A6A5A1A3A4A82: Вимога до кодів завершення контейнерів, від якої залежить обробка збою пода.
  d59c1a71eeb18d8b 8af4d8211b209dbb A42A75A20A8A18A20: Зокрема, перевіряється .state.terminated.exitCode у статусі кожного контейнера застосунку й контейнера ініціалізації, тобто відповідно в полях .status.containerStatuses і .status.initContainerStatuses статусу пода.
  ab3dbd0ac2415200 2a457d54a3ebabcc A71: Контейнери, що завершилися успішно (код завершення 0), не враховуються під час перевірки вимоги.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/containerName:
- af923d04dd6810b9 A62: Вказує, що коди завершення перевіряються лише для контейнера з цим імʼям.
  1c18257385e21d89 6c2bc68c5a0fa8aa A36: Якщо значення — null, правило застосовується до всіх контейнерів.
  d6ac9ef1cb291dcd a32816eb3c916919 A46A29: Якщо вказано, значення має збігатися з імʼям звичайного контейнера або контейнера ініціалізації (initContainer) у шаблоні пода.
- a0aff68cf3a9b805 9A66: Вказує, що коди завершення перевіряються лише для контейнера з цим імʼям.
  85b8978b3652b325 6c2bc68c5a0fa8aa A36: Якщо значення — null, правило застосовується до всіх контейнерів.
  5160a4072509785a a32816eb3c916919 A46A29: Якщо вказано, значення має збігатися з імʼям звичайного контейнера або контейнера ініціалізації (initContainer) у шаблоні пода.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/operator:
- 90d49ca62d118adb A73: Відношення між кодами завершення контейнера та вказаними значеннями.
  1e53bf2ae495012a 2a457d54a3ebabcc A71: Контейнери, що завершилися успішно (код завершення 0), не враховуються під час перевірки вимоги.
  816fbf0304a0cea2 0f48bb7964b96017 A16: 'Можливі значення:'
- 2c4f8083b991c608 A125A35: 'In: вимогу виконано, якщо принаймні один код завершення контейнера (їх може бути кілька, якщо контейнерів кілька й поле ''containerName'' не обмежує перевірку) належить до множини вказаних значень.'
- e249f2ef54910901 A2A125A38: 'NotIn: вимогу виконано, якщо принаймні один код завершення контейнера (їх може бути кілька, якщо контейнерів кілька й поле ''containerName'' не обмежує перевірку) не належить до множини вказаних значень.'
- fdc07f72f34ea8a8 A48: У майбутньому можуть зʼявитися інші значення.
  d512215b51463914 30a0d49ac1fc5dea A74: Якщо оператор невідомий, клієнтам слід вважати, що вимогу не виконано.
- 4f26840e0a9c28c0 82: Відношення між кодами завершення контейнера та вказаними значеннями.
  b13cc415ddb10d4b 2a457d54a3ebabcc A71: Контейнери, що завершилися успішно (код завершення 0), не враховуються під час перевірки вимоги.
  6d96b5d8ae8d8f28 0f48bb7964b96017 A16: 'Можливі значення:'
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/values:
- 05ad8913eb4c0062 A22: Множина значень.
  fb1729bda03ecf88 8ed9c98f4f934d26 A124: Кожен повернутий код завершення контейнера (їх може бути кілька, якщо контейнерів кілька) звіряється з цією множиною значень відповідно до оператора.
  3355da78023aa669 7107952c2c81146b A54: Список значень має бути впорядкованим і не повинен містити дублікатів.
  8947682bf81501a6 2e37a399be308569 A22A9: Значення '0' не можна використовувати з оператором In.
  5dc032e828c3c1af d5ee8d7f7c095bd4 A26: Потрібен принаймні один елемент.
  00bfcb0b2badbc5b 33d3cb1429805e8c A23: Дозволено щонайбільше 255 елементів.
- 77f610660c70b7c5 29: Множина значень.
  fbbea6c87a53d12c 8ed9c98f4f934d26 A124: Кожен повернутий код завершення контейнера (їх може бути кілька, якщо контейнерів кілька) звіряється з цією множиною значень відповідно до оператора.
  17825f1b71b9e412 7107952c2c81146b A54: Список значень має бути впорядкованим і не повинен містити дублікатів.
  53835dc3d6188c2d 2e37a399be308569 A22A9: Значення '0' не можна використовувати з оператором In.
  132165d7e4d62ef5 d5ee8d7f7c095bd4 A26: Потрібен принаймні один елемент.
  a11fe0220d76efab 33d3cb1429805e8c A23: Дозволено щонайбільше 255 елементів.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern:
- eaf99840d24a0b45 A2A6A5A1A2A9A58: Шаблон для зіставлення з фактичним типом умови пода.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/status:
- 5ee839e52d5241bd A19A17: Потрібний статус умови пода.
  a76d601c51260017 61929437d5452299 A80: Умова пода відповідає шаблону, лише якщо її статус збігається з вказаним тут.
  0a959e741c724662 d099c59bbebbc5f7 A9A3: Стандартно — True.
- 24c775723acf9bb5 26A17: Потрібний статус умови пода.
  f7047a4827d19872 61929437d5452299 A80: Умова пода відповідає шаблону, лише якщо її статус збігається з вказаним тут.
  dd8a7ff8d7641326 d099c59bbebbc5f7 A9A3: Стандартно — True.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/type:
- 65330c020334662f A19A15: Потрібний тип умови пода.
  6ae055411718dbc9 d660f74dc9466eaa A73: Умова пода відповідає шаблону, лише якщо її тип збігається з вказаним тут.
- 6292da7ac1bfb66d 24A15: Потрібний тип умови пода.
  399f53794bf9e652 d660f74dc9466eaa A73: Умова пода відповідає шаблону, лише якщо її тип збігається з вказаним тут.
io.k8s.api.batch.v1.PodFailurePolicyRule:
- 015875a2652de488 A2A6A5A60: Описує, як обробляється збій пода, який відповідає вимогам правила.
  d48a8362a24fd5c4 2fddd5876a3de875 A6A3A9A2A38: У кожному правилі можна використати або onExitCodes, або onPodConditions, але не обидва поля разом.
io.k8s.api.batch.v1.PodFailurePolicyRule/action:
- 7d8ff8bf459c59a4 A66: Дія в разі збою пода, який відповідає вимогам правила.
  0d8cda4cf57813a2 0f48bb7964b96017 A16: 'Можливі значення:'
- 0223e49974e9dc14 A3A35A35: 'FailJob: означає, що Job, якому належить под, буде позначено як Failed, а роботу всіх запущених подів — завершено.'
- 64f810fb2ed07903 A3A39A26: 'FailIndex: означає, що індекс пода позначається як Failed і не перезапускатиметься.'
- 64f810fb2ed07903 A3A39A26: 'FailIndex: означає, що індекс пода позначається як Failed і не перезапускатиметься.'
  19fb83322da97694 167b8f83e7f01d14 A19: Це бета-значення.
  de8e792cf3ad1d43 fe3d45af1d512ca8 A17A2A6A4A2A40: Його можна використовувати, якщо ввімкнено функціональну можливість `JobBackoffLimitPerIndex` (стандартно її ввімкнено).
- d45874767c901309 A45A47: 'Ignore: означає, що лічильник, який порівнюється з .backoffLimit, не збільшується, а на заміну створюється новий под.'
- 3794fe053f850c25 A74A17: 'Count: означає, що под обробляється стандартним способом, тобто збільшується лічильник, який порівнюється з .backoffLimit.'
- fdc07f72f34ea8a8 A48: У майбутньому можуть зʼявитися інші значення.
  85412968a9fbda3f 4a5a1acb38d81e51 A51: Якщо дія невідома, клієнтам слід пропускати правило.
- 63dd695b88d4557f A104A54: 'Можлива дія в разі збою пода: збій обробляється стандартним способом, тобто збільшується лічильник (поле .status.failed обʼєкта Job), який порівнюється з .backoffLimit.'
- 9905560f3bd27b55 A50A46: 'Можлива дія в разі збою пода: позначити індекс обʼєкта Job як невдалий, щоб уникнути перезапусків у межах цього індексу.'
  67ed46e528645a31 f7f65cf4daab58be A33A4A2A9: Цю дію можна використовувати, лише коли задано backoffLimitPerIndex.
- ee58f3a6c4b377a9 A59A31: 'Можлива дія в разі збою пода: позначити Job, якому належить под, як Failed і завершити роботу всіх запущених подів.'
- b81ff3804f105833 A67A84: 'Можлива дія в разі збою пода: лічильник (поле .status.failed обʼєкта Job), який порівнюється з .backoffLimit, не збільшується, а на заміну створюється новий под.'
- da309bf49182395a 73: Дія в разі збою пода, який відповідає вимогам правила.
  edc7a74f9d2227b5 0f48bb7964b96017 A16: 'Можливі значення:'
io.k8s.api.batch.v1.PodFailurePolicyRule/name:
- 5260969ba8b86eb8 29: Імʼя правила політики збоїв подів.
  21f2a3c071c5eda5 dc00d3daa8f90412 A15A3A16A24A25: Коли правило з дією FailJob призводить до збою Job, імʼя цього правила додається до повідомлення умови збою Job.
  90ed4c3db4f1b69b 5b7d265fa780eaa4 A24A2A6A5: Причиною умови залишається PodFailurePolicy.
  b3926951fc7ef649 c09a6003dbae6637 A57: Правила без імені позначаються в повідомленні індексом, який відлічується від нуля.
  d9411e29b55e342c 4953143d7072dc75 A21AAA145A2: Імʼя має бути непорожньою міткою DNS завдовжки щонайбільше 63 символи, містити лише малі латинські літери, цифри або дефіси, починатися й закінчуватися латинською літерою або цифрою та бути унікальним у межах Job.
  fc3efd3a436296e1 71184459bfe33f0a A58A2A6A5A14: Це альфа-поле; його враховують лише сервери, на яких увімкнено функціональну можливість PodFailurePolicyName.
io.k8s.api.batch.v1.PodFailurePolicyRule/onExitCodes:
- c37391386c8d3068 A46: Вимога до кодів завершення контейнерів.
- e5330cb460ce24fa 2A3A51: Вимога до кодів завершення контейнерів.
io.k8s.api.batch.v1.PodFailurePolicyRule/onPodConditions:
- 2ef7c7d0117fa04b A41: Описує вимогу до умов пода.
  67304d1c7402a35d f674866bb8fd3b41 A55: Цю вимогу задають як список шаблонів умов пода.
  f36e6ac4eddf8752 74d0590aa8b8c62d A70: Вимогу виконано, якщо принаймні один шаблон відповідає фактичній умові пода.
  b6da4dfc7c19a211 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
- 5988a35e0dd3be6f 2A2A51: Описує вимогу до умов пода.
  4e76d9e2d272e8ad f674866bb8fd3b41 A55: Цю вимогу задають як список шаблонів умов пода.
  558e6cbbbc687fef 74d0590aa8b8c62d A70: Вимогу виконано, якщо принаймні один шаблон відповідає фактичній умові пода.
  66f8e6a6df4577a6 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
io.k8s.api.batch.v1.SuccessPolicy:
- f79bb35517cd3b8d A6A19A56: Описує, коли Job можна оголосити успішним на підставі того, що успішно завершилася частина індексів.
io.k8s.api.batch.v1.SuccessPolicy/rules:
- 58c6bdce51286926 58A51: Список альтернативних правил, за якими обʼєкти Job оголошуються успішними ще до того, як справдиться нерівність `.status.succeeded >= .spec.completions`.
  b21bd5a6a5b50f30 9b371a379ca3f882 A25A6A7A47: Щойно виконано хоча б одне з правил, додається умова "SuccessCriteriaMet", а поди, що залишилися, видаляються.
  ec5c522f4deebfaa 45845084fdc3b9cc A23A8A16: У кінцевому стані такий Job має умову "Complete".
  18a871d65a85e598 73e05cbd8a690ed8 A40A6A40: Крім того, ці правила перевіряються по черзі; щойно Job виконає одне з них, решта ігнорується.
  0c751bf362aad23f 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
- 58c6bdce51286926 58A51: Список альтернативних правил, за якими обʼєкти Job оголошуються успішними ще до того, як справдиться нерівність `.status.succeeded >= .spec.completions`.
  08ccce3297f46050 d4a5ea4d98bf34c0 A25A8A7A47: Щойно виконано хоча б одне з правил, додається умова "SucceededCriteriaMet", а поди, що залишилися, видаляються.
  4d4bd7ec776414cf 45845084fdc3b9cc A23A8A16: У кінцевому стані такий Job має умову "Complete".
  5e73b5366657e618 73e05cbd8a690ed8 A40A6A40: Крім того, ці правила перевіряються по черзі; щойно Job виконає одне з них, решта ігнорується.
  e08969fade403f73 1cb745089eae1183 A23: Дозволено щонайбільше 20 елементів.
io.k8s.api.batch.v1.SuccessPolicyRule:
- 4a01e6023b643acd A6A5A29A13: Правило, за яким Job оголошується успішним.
  797c3de1448f83aa bca44c9ac0fe1e0b A39A17A13: У кожному правилі потрібно вказати принаймні одне з полів "succeededIndexes" або "succeededCount".
io.k8s.api.batch.v1.SuccessPolicyRule/succeededCount:
- 1215bd7e027bc783 9A76A2: Мінімальна кількість індексів Job, які мають завершитися успішно.
  a2b951b3577469ef 06723edeeb483929 A12A28A68A6: Якщо succeededCount використовується разом із succeededIndexes, перевіряються лише індекси, вказані в succeededIndexes.
  a619681f4b3faf79 80440f0c6e9781f1 A27A17A34A70: Наприклад, якщо succeededIndexes дорівнює "1-4", succeededCount — "3", а завершені індекси — "1", "3" і "5", Job не оголошується успішним, бо в цих правилах враховуються лише індекси "1" і "3".
  246af9bd21a526f9 afdc6138d72f3f58 A73: Якщо це поле дорівнює null, стандартне значення не підставляється, а поле ніколи не враховується.
  e16f7213f34fe7cc 46fca2946efc7e20 A39: Якщо його вказано, воно має бути додатним цілим числом.
io.k8s.api.batch.v1.SuccessPolicyRule/succeededIndexes:
- c4233282555c3f6e 9A93A2: Множина індексів Job, кожен із яких має завершитися успішно.
  778810a8644f7002 f7bab870335b7b45 A71: Індекси мають бути в межах від 0 до ".spec.completions-1" і не повинні повторюватися.
  78fc6fa69a4812c9 d5ee8d7f7c095bd4 A26: Потрібен принаймні один елемент.
  1f8eabcfad1fc4d8 44e23b26fd2e8442 A51: Індекси подано як інтервали, розділені комами.
  10f78d23fb01cf4b aff8687c6b6c2112 A73: Інтервал може бути десятковим цілим числом або парою десяткових цілих чисел, розділених дефісом.
  9cebec9f0c832609 cff132c19650fc51 A83: Ряд чисел записують, вказуючи перше й останнє з них через дефіс.
  060a2f3e4dedceca c1473adce313ed67 A56: Наприклад, якщо завершені індекси — 1, 3, 4, 5 і 7, їх буде подано як "1,3-5,7".
  892251ba0b1c4fc6 56934189ce5327e6 A78: Якщо це поле дорівнює null, стандартне значення не підставляється, а поле ніколи не враховується.
io.k8s.api.batch.v1.UncountedTerminatedPods:
- 68ec1d27fd8dc423 A8A9A8AAA3A45A16: UID подів, які завершили роботу, але яких не враховано в лічильниках статусу Job.
io.k8s.api.batch.v1.UncountedTerminatedPods/failed:
- bf0f37e8d987cacf 11AAA9A3: UID подів, що зазнали збою.
io.k8s.api.batch.v1.UncountedTerminatedPods/succeeded:
- b1fbe185de1e0673 14AAA12A3: UID подів, що завершилися успішно.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupAllDisruptionMode:
- 81dffb0db623227f A7A2A4A2A9A56: Вказує, що розлад допустимий лише для всіх подів групи разом.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupBasicSchedulingPolicy:
- b8d09eac6ad3bd82 A7A2A4A4A9A22A27: Задає стандартне планування Kubernetes.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode:
- 14898a9dd74caf43 A7A2A4A9A53: Визначає, які розлади допустимі для окремих подів групи.
  7bdeaeef0dd2caad a00f474dd0500a59 A22: Потрібно задати рівно один режим.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode/all:
- 765c873c9e524c10 56: Вказує, що розлад допустимий лише для всіх подів групи разом.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode/single:
- b63f04a4c238daa6 63: Вказує, що розлад допустимий для кожного пода незалежно від інших.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy:
- 4e73a8c6a4a57674 A7A2A4A3A9A54: Параметри групового планування (gang scheduling) за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy/minCount:
- 1a789a684e227731 3A96: Мінімальна кількість подів, які потрібно запланувати одночасно, щоб планувальник допустив усю групу.
  dc315f280c04feed 1714f0cded0b1f62 A18: Необовʼязкове поле.
  cad0de96a027af61 8b87cb23126c2812 A86A2: Якщо не вказано, контролер має підставити доречне для конкретного випадку стандартне значення (наприклад, parallelism для Job).
  67c475e7ad9250df 82010068fdc6b1e2 A28: Якщо задано, має бути додатним цілим числом.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim:
- cc329cd10209847c A7A2A4A7A67: Посилання на динамічну заявку на ресурс, спільну для подів групи.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/name:
- 2bda2adc4f4db39b 53: Імʼя, що однозначно ідентифікує цю заявку на ресурс усередині групи.
  44ee88cc9797b7d2 7d4dd646b1f8e531 A18: Обовʼязкове поле.
  a814a8a56fa74cfa 60dd60b706a6c33a A8AAAAAAAA: Значення має бути у форматі DNS_LABEL.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/resourceClaimName:
- 8f15f7f51c77bef2 8A4A15A7A28: Імʼя обʼєкта ResourceClaim у тому самому просторі імен.
  d5818f2033f174e8 1714f0cded0b1f62 A18: Необовʼязкове поле.
  07fedf26dd0fd229 b92aa40762598df0 A38: Якщо не вказано, заявка на ресурс не використовується.
  4b152937c0ff0117 dbba1c24bada13d7 A13AAA9: Якщо задано, має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/resourceClaimTemplateName:
- 3ead5994e521fa80 8A4A7A15A7A4A31: Імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен.
  dacdf2c280a7a2c8 1714f0cded0b1f62 A18: Необовʼязкове поле.
  3425b8425b125eb8 decb24486730c2f5 A46: Якщо не вказано, шаблон заявки на ресурс не використовується.
  ffe81b439d0d54bc dbba1c24bada13d7 A13AAA9: Якщо задано, має бути піддоменом DNS.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints:
- b53d3ad682179566 A7A2A4A9A61: Обмеження планування на найнижчому рівні ієрархії, як-от топологічні.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints/topology:
- 0cb4f2eed67c1bc0 72: Бажане топологічне розміщення всіх подів групи.
  b609ab4026fab239 e25b5b4c686a3ccb A36: Якщо не задано, вимог до топологічного розміщення немає.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy:
- 7551cfd218bb807a A7A2A4A9A74: Політика планування групи подів, якою керує контролер робочого навантаження.
  3d957762f8213510 5dd9d013ae92b088 A24: Потрібно задати рівно одну політику.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy/basic:
- da4af7e77158eac6 34A39: Вказує, що слід використовувати стандартне планування Kubernetes, за якого кожен под планується окремо.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy/gang:
- 1b81aacf3ab35dca 44: Задає планування за принципом «усе або нічого».
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSingleDisruptionMode:
- 5f7039a20d9fa4eb A7A2A4A5A9A57: Вказує, що розлад допустимий для кожного окремого пода незалежно від інших.
