# Model-written translations of the titles that Apiglot gives to the API groups of Kubernetes, and to links.
API extensions: Розширення API
API registration: Реєстрація API
API server internals: Внутрішні ресурси сервера API
Admission registration: Реєстрація контролю допуску
Apps: Застосунки
Authentication: Автентифікація
Authorization: Авторизація
Autoscaling: Автомасштабування
Batch: Пакетні завдання
Certificates: Сертифікати
Coordination: Координація
Core: Основна група
Dynamic resource allocation: Динамічне виділення ресурсів
Events: Події
Flow control: Керування потоками
Lifecycle: Життєвий цикл
Networking: Мережа
Node: Вузол
Policy: Політики
RBAC: RBAC
Scheduling: Планування
Service discovery: Виявлення сервісів
Storage: Сховище
Storage migration: Міграція сховища

# The titles of links, by the host of the URL and the English title that Apiglot derives from it.
en.wikipedia.org|List of tz database time zones: Список часових поясів бази даних tz у Вікіпедії
"examples.k8s.io|cephfs: how to use it": Приклад використання тому CephFS
examples.k8s.io|glusterfs: Приклад тому GlusterFS
"examples.k8s.io|glusterfs: create a pod": Приклад пода з томом GlusterFS
examples.k8s.io|iscsi: Приклад тому iSCSI
examples.k8s.io|mysql cinder pd: Приклад MySQL на томі Cinder
examples.k8s.io|rbd: Приклад тому RBD
"examples.k8s.io|rbd: how to use it": Приклад використання тому RBD
examples.k8s.io|storageos: Приклад тому StorageOS
git.k8s.io|API conventions: Домовленості щодо API
"git.k8s.io|API conventions: concurrency control and consistency": "Домовленості щодо API: одночасні зміни й узгодженість"
"git.k8s.io|API conventions: idempotency": "Домовленості щодо API: ідемпотентність"
"git.k8s.io|API conventions: metadata": "Домовленості щодо API: метадані"
"git.k8s.io|API conventions: resources": "Домовленості щодо API: ресурси"
"git.k8s.io|API conventions: spec and status": "Домовленості щодо API: специфікація і статус"
"git.k8s.io|API conventions: types kinds": "Домовленості щодо API: види обʼєктів"
git.k8s.io|pod overhead: KEP про накладні витрати пода
git.k8s.io|pod readiness gates: KEP про шлюзи готовності пода
git.k8s.io|runtime class: KEP про RuntimeClass
"github.com|2.0: data types": Типи даних в OpenAPI 2.0
github.com|health checking: Протокол перевірки справності gRPC
github.com|issues 108255: Обговорення № 108255 на GitHub
github.com|user.go: user.go на GitHub
kubernetes-csi.github.io|ephemeral local volumes: Ефемерні локальні томи CSI
"kubernetes.io|API concepts: receiving resources as tables": Отримання ресурсів у вигляді таблиць
"kubernetes.io|API concepts: resource versions": Версії ресурсів в API
kubernetes.io|annotations: Анотації
kubernetes.io|assign pod node: Вибір вузла для пода
"kubernetes.io|assign pod node: inter pod affinity and anti affinity": Спорідненість і антиспорідненість між подами
"kubernetes.io|assign pod node: node affinity": Спорідненість із вузлами
kubernetes.io|cel: Мова виразів CEL у Kubernetes
kubernetes.io|configure service account: Налаштування службового облікового запису пода
"kubernetes.io|container lifecycle hooks: container hooks": Хуки життєвого циклу контейнера
kubernetes.io|create external load balancer: Створення зовнішнього балансувальника навантаження
"kubernetes.io|custom resource definitions: field pruning": Відкидання невідомих полів власних ресурсів
"kubernetes.io|custom resource definitions: scale subresource": Підресурс scale власних ресурсів
kubernetes.io|daemonset: Огляд DaemonSet
"kubernetes.io|define command argument container: running a command in a shell": Запуск команди контейнера в оболонці
kubernetes.io|field selectors: Селектори полів
"kubernetes.io|garbage collection: foreground deletion": "Збирання сміття: видалення на передньому плані"
kubernetes.io|images: Образи контейнерів
"kubernetes.io|images: specifying imagepullsecrets on a pod": Як задати imagePullSecrets для пода
"kubernetes.io|images: updating images": Оновлення образів контейнерів
kubernetes.io|init containers: Контейнери ініціалізації
kubernetes.io|jobs run to completion: Огляд Job
"kubernetes.io|jobs run to completion: specifying your own pod selector": Власний селектор подів для Job
kubernetes.io|kube scheduler: Планувальник kube-scheduler
kubernetes.io|labels: Мітки й селектори
"kubernetes.io|labels: label selectors": Селектори міток
kubernetes.io|manage resources containers: Керування ресурсами контейнерів
"kubernetes.io|manage resources containers: extended resources": Розширені ресурси контейнерів
kubernetes.io|names: Імена обʼєктів
"kubernetes.io|names: uids": Ідентифікатори UID обʼєктів
kubernetes.io|namespaces: Простори імен
"kubernetes.io|node status: addresses": "Статус вузла: адреси"
"kubernetes.io|node status: capacity": "Статус вузла: ємність"
"kubernetes.io|node status: condition": "Статус вузла: умови"
"kubernetes.io|node status: info": "Статус вузла: загальні відомості"
"kubernetes.io|node: manual node administration": Керування вузлами вручну
"kubernetes.io|node: phase": Фаза вузла
kubernetes.io|persistent volumes: Постійні томи
"kubernetes.io|persistent volumes: access modes": "Постійні томи: режими доступу"
"kubernetes.io|persistent volumes: binding": "Постійні томи: привʼязка"
"kubernetes.io|persistent volumes: capacity": "Постійні томи: ємність"
"kubernetes.io|persistent volumes: class": "Постійні томи: клас сховища"
"kubernetes.io|persistent volumes: mount options": "Постійні томи: параметри монтування"
"kubernetes.io|persistent volumes: persistentvolumeclaims": Заявки на постійні томи
"kubernetes.io|persistent volumes: phase": "Постійні томи: фази"
"kubernetes.io|persistent volumes: reclaiming": "Постійні томи: повторне використання"
"kubernetes.io|persistent volumes: resources": Ресурси в заявці на постійний том
"kubernetes.io|pod lifecycle: container probes": "Життєвий цикл пода: проби контейнерів"
"kubernetes.io|pod lifecycle: pod and container status": "Життєвий цикл пода: статус пода й контейнерів"
"kubernetes.io|pod lifecycle: pod conditions": "Життєвий цикл пода: умови"
"kubernetes.io|pod lifecycle: pod phase": "Життєвий цикл пода: фази"
"kubernetes.io|pod lifecycle: restart policy": "Життєвий цикл пода: політика перезапуску"
kubernetes.io|pod overhead: Накладні витрати пода
"kubernetes.io|pod qos: quality of service classes": Класи якості обслуговування подів
kubernetes.io|replicaset: Огляд ReplicaSet
"kubernetes.io|replicaset: pod template": Шаблон пода в ReplicaSet
kubernetes.io|replicationcontroller: Контролер реплікації
"kubernetes.io|replicationcontroller: pod template": Шаблон пода в контролері реплікації
"kubernetes.io|replicationcontroller: what is a replicationcontroller": Що таке контролер реплікації
kubernetes.io|resource quotas: Квоти ресурсів
kubernetes.io|runtime class: Огляд RuntimeClass
kubernetes.io|secret: Огляд Secret
"kubernetes.io|secret: secret types": Типи обʼєктів Secret
kubernetes.io|security context: Налаштування контексту безпеки
kubernetes.io|service: Сервіси
"kubernetes.io|service: defining a service": Як описати сервіс
"kubernetes.io|service: publishing services service types": Типи сервісів
"kubernetes.io|service: type nodeport": Сервіси типу NodePort
"kubernetes.io|service: virtual ips and service proxies": Віртуальні IP-адреси й проксі сервісів
kubernetes.io|taint and toleration: Позначки taint і толерантності
kubernetes.io|topology spread constraints: Обмеження топологічного розподілу
kubernetes.io|volume attributes classes: Класи атрибутів томів
kubernetes.io|volumes: Томи
"kubernetes.io|volumes: awselasticblockstore": Томи awsElasticBlockStore
"kubernetes.io|volumes: emptydir": Томи emptyDir
"kubernetes.io|volumes: gcepersistentdisk": Томи gcePersistentDisk
"kubernetes.io|volumes: hostpath": Томи hostPath
"kubernetes.io|volumes: iscsi": Томи iSCSI
"kubernetes.io|volumes: nfs": Томи NFS
"kubernetes.io|volumes: rbd": Томи RBD
"kubernetes.io|volumes: secret": Томи secret
man7.org|machine id.5: Довідкова сторінка machine-id(5)
oxeye.io|golang parameter smuggling attack: Атака з прихованими параметрами запиту в Go
physics.nist.gov|binary: Двійкові префікси на сайті NIST
"pkg.go.dev|cel: OptionalTypes": Необовʼязкові типи CEL (OptionalTypes)
"pkg.go.dev|library: Authz": Бібліотека авторизації CEL (Authz)
