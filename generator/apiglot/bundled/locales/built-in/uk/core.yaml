# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource:
- 86081875546f5672 A10A9A13AAA: Ресурс постійного диска в AWS.
- 43f70154c47db07a A1AAAAAA39: Диск AWS EBS потрібно створити, перш ніж монтувати його в контейнер.
  9381194d4a6d0f80 9c8c7ed699761187 A25AAA16: Крім того, диск має бути в тій самій зоні AWS, що й kubelet.
  7a92605e6802d954 d8287e093d7b3a41 A1AAAAAA35: Для читання й запису диск AWS EBS можна змонтувати лише в одному місці.
  6655763af4a67a60 c1edf9e0c60c2e04 AAAAAA36AAA14: Томи AWS EBS підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/fsType:
- 444d6f5026354051 2A51: Тип файлової системи на томі, який потрібно змонтувати.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  accba40caf0eabec d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  7aa7ec59ba3c40b0 5144efc71a5c633b A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/partition:
- 7495278d4b9b90aa 52: Розділ, який потрібно змонтувати з цього тому.
  4e2050a77ddafb08 f88c19697c357007 A39: Якщо пропущено, том стандартно монтується за імʼям.
  62cf387073fa2e2d fd74dff392b89d63 A7A38: 'Приклади: для тому /dev/sda1 вкажіть розділ "1".'
  a0f3902848f1f279 19e2b469f45ca7c2 A66: Відповідно, для /dev/sda вкажіть розділ "0" (або залиште цю властивість порожньою).
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/readOnly:
- fd0096eb7e14544e 4A28A12A5A5: Значення true примусово вмикає readOnly у VolumeMounts.
  c47b75a0943f5eb6 5144efc71a5c633b A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/volumeID:
- 654ae26dc2435219 6AA8AA29AAAA5AAA6: Унікальний ідентифікатор ресурсу постійного диска в AWS (том Amazon EBS).
  40ada8f51b8f1aa5 5144efc71a5c633b A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.Affinity:
- b4916df593fc25f4 A40: Група правил планування за спорідненістю.
io.k8s.api.core.v1.Affinity/nodeAffinity:
- c01f3cb9fc8f9c62 A44: Правила планування пода за спорідненістю з вузлами.
- 4f86626758a9a691 4A52: Правила планування пода за спорідненістю з вузлами.
io.k8s.api.core.v1.Affinity/podAffinity:
- 1a712ff0fc1429cc A86: 'Правила планування за спорідненістю подів (наприклад, розмістити цей под разом із певними іншими подами: на одному вузлі, в одній зоні тощо).'
- f807b55d69899ee1 3A94: 'Правила планування за спорідненістю подів (наприклад, розмістити цей под разом із певними іншими подами: на одному вузлі, в одній зоні тощо).'
io.k8s.api.core.v1.Affinity/podAntiAffinity:
- 3b7348af2696c825 A94: 'Правила планування за антиспорідненістю подів (наприклад, уникати розміщення цього пода разом із певними іншими подами: на одному вузлі, в одній зоні тощо).'
- a838a60852224bf0 3A3A102: 'Правила планування за антиспорідненістю подів (наприклад, уникати розміщення цього пода разом із певними іншими подами: на одному вузлі, в одній зоні тощо).'
io.k8s.api.core.v1.AppArmorProfile:
- a0db022322b54928 A2A4A29A2A12: Налаштування AppArmor пода або контейнера.
io.k8s.api.core.v1.AppArmorProfile/localhostProfile:
- 26beb54ff4148f8e 9A54: Завантажений на вузлі профіль, який слід використовувати.
  d59ee9e79dbf9e92 40b2c9d5ba3d4f0c A43: Щоб профіль працював, його потрібно заздалегідь налаштувати на вузлі.
  e2f4ceb6d64ea43d 7c7b4defe4b69db0 A33: Значення має збігатися з імʼям, під яким завантажено профіль.
  e658011203152187 0caf4f8e6f26baa1 A25A8: Потрібно задавати тоді й лише тоді, коли type дорівнює "Localhost".
io.k8s.api.core.v1.AppArmorProfile/type:
- e3a20d9f42d0e84e 24A2A24: Тип профілю AppArmor, який буде застосовано.
  a2d36fa6f4fda423 3e8dd211b401f9ad A14: 'Допустимі варіанти:'
- bd9853cf7fad59d4 A34: Localhost — профіль, заздалегідь завантажений на вузлі.
- d48a925952d8f85f A6A40: RuntimeDefault — стандартний профіль середовища виконання контейнерів.
- 6f6b28d7c882df12 A11A2A15: Unconfined — обмеження AppArmor не застосовуються.
- 3c0e3f4ab008203c 51: вказує, що слід використовувати профіль, заздалегідь завантажений на вузлі.
- 9504b829b9b7180d 40A2A23: вказує, що слід використовувати профіль AppArmor, стандартний для середовища виконання контейнерів.
- c0ac9905d11ffc2c 15A2A27: вказує, що не слід застосовувати жодного профілю AppArmor.
io.k8s.api.core.v1.AttachedVolume:
- 552bbef7f32d73d4 A7A36: Том, приєднаний до вузла
io.k8s.api.core.v1.AttachedVolume/devicePath:
- d9c77d80034872b8 A5A57: Шлях до пристрою, за яким том має бути доступний
- 45529559b1e81d83 6A62: Шлях, за яким приєднаний том доступний на вузлі.
  d67f3aa3fc99cba0 3836a14bb8d58508 A1A45A43: На вузлах Linux це файл блокового пристрою на хості (наприклад, /dev/xvdX), за допомогою якого kubelet монтує та форматує том.
  437abc3ef9f4d17d 754cae51e2958f6b A1A49AAAA5AA30AAA26: На вузлах Windows немає дерева пристроїв /dev, тож замість шляху до пристрою поле містить CSI VolumeID (ідентифікатор приєднання, який повідомляє драйвер CSI).
io.k8s.api.core.v1.AttachedVolume/name:
- 82f5290d34b8175b A22: Імʼя приєднаного тому
io.k8s.api.core.v1.AzureDiskVolumeSource:
- ce80b44bce4c397a A4A15A4A3A37: Диск Azure Data Disk, змонтований на хості й підключений до пода монтуванням із привʼязкою (bind mount).
io.k8s.api.core.v1.AzureDiskVolumeSource/cachingMode:
- 972f44557e6ed86c 7A8A3A10A3A3A3A3A4: 'Режим кешування на хості: None, Read Only, Read Write.'
io.k8s.api.core.v1.AzureDiskVolumeSource/diskName:
- 41d003fdb1147a7c 4A8A32: Імʼя диска даних у сховищі blob-обʼєктів
io.k8s.api.core.v1.AzureDiskVolumeSource/diskURI:
- dd6e9f7ebbf66233 4AAA5AAA26: URI диска даних у сховищі blob-обʼєктів
io.k8s.api.core.v1.AzureDiskVolumeSource/fsType:
- c9a67ae71ef87b55 2A5A20A53A11A37: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, використовується "ext4".
io.k8s.api.core.v1.AzureDiskVolumeSource/kind:
- a9978eed7eb58aa0 21A39A39A54: 'Очікувані значення: Shared — кілька blob-дисків на обліковий запис сховища; Dedicated — один blob-диск на обліковий запис сховища; Managed — керований диск даних Azure (лише в керованій групі доступності).'
  f6dc763ead6052b4 d0467db0104ba5c7 16: Стандартно — shared
io.k8s.api.core.v1.AzureDiskVolumeSource/readOnly:
- 2500c29fcecbb91d 4A3A23: Стандартно — false (читання й запис).
  7712e5d4c4296854 f80df0f5d2668e13 A3A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource:
- 84d3a164d05d1232 A4A15A4A3A40: Ресурс Azure File Service, змонтований на хості й підключений до пода монтуванням із привʼязкою (bind mount).
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretName:
- 144012fdb11a4fa2 6A32A4A6A6A6A2: Імʼя обʼєкта Secret, що містить імʼя та ключ облікового запису сховища Azure
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretNamespace:
- 6e4be6246b4cb8f7 6A45A4A6A6A6A23A2: Простір імен обʼєкта Secret, що містить імʼя та ключ облікового запису сховища Azure; стандартно — простір імен пода
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/shareName:
- 66041ebfa09a84a1 5A13A4A3: Імʼя спільного ресурсу Azure
io.k8s.api.core.v1.Binding:
- 7f7d0e5238dad0cd A68: 'Повʼязує один обʼєкт з іншим: наприклад, планувальник привʼязує под до вузла.'
- 23da2c9092e35f07 A24: Призначає под вузлу.
io.k8s.api.core.v1.Binding/target:
- 28d90183a304fa1b A50: Цільовий обʼєкт, який потрібно привʼязати до стандартного обʼєкта.
- c162fcb137141f50 40: Вузол, до якого потрібно привʼязати под.
io.k8s.api.core.v1.CSIPersistentVolumeSource:
- 9ac9b7dba36eebf9 A41AAA12: Сховище, яким керує зовнішній драйвер томів CSI
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerExpandSecretRef:
- 93ebc008ce26cbdc 10A5A5A72AAA19AAAA9A5A9: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для виклику CSI ControllerExpandVolume.
  fa6c4ab83007dc24 e60dd0f0f254d165 A51: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  86f95726c8cdf7b8 98d5291e7ba321e2 A60: Якщо обʼєкт Secret містить кілька секретів, передаються всі.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerPublishSecretRef:
- 55c51d65b3f0e1af 10A6A5A72AAA19AAAA9A6A8A9A8A10: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для викликів CSI ControllerPublishVolume і ControllerUnpublishVolume.
  2eb44cc3a17c942a e60dd0f0f254d165 A51: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  5502046d2aa085c2 98d5291e7ba321e2 A60: Якщо обʼєкт Secret містить кілька секретів, передаються всі.
io.k8s.api.core.v1.CSIPersistentVolumeSource/driver:
- 058c9171f61de7c0 44: Імʼя драйвера для цього тому.
  fddc3f95b181b284 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.core.v1.CSIPersistentVolumeSource/fsType:
- fd1e5bccba20e87d 2A10A53A11: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs".
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeExpandSecretRef:
- f8e63009337ab849 4A5A5A72AAA19AAAA3A5A9: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для виклику CSI NodeExpandVolume.
  ae8eda2834903240 de4d05d78f823018 A50: 'Це поле необовʼязкове: його можна пропустити, якщо секрет не потрібен.'
  9fb1a75a8a50beb7 98d5291e7ba321e2 A60: Якщо обʼєкт Secret містить кілька секретів, передаються всі.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodePublishSecretRef:
- 0669b8c64581b3c8 4A6A5A72AAA19AAAA3A6A8A3A8A10: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для викликів CSI NodePublishVolume і NodeUnpublishVolume.
  2636049288d66a4a e60dd0f0f254d165 A51: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  0dc9802a118e9ae6 98d5291e7ba321e2 A60: Якщо обʼєкт Secret містить кілька секретів, передаються всі.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeStageSecretRef:
- 4fe861e46717a6b6 4A4A5A72AAA19AAAA3A4A8A3A4A8A3A6A10: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для викликів CSI NodeStageVolume і NodeUnstageVolume.
  1924016846b9c9ff e60dd0f0f254d165 A51: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  ed6cd0ea4c16bbc1 98d5291e7ba321e2 A60: Якщо обʼєкт Secret містить кілька секретів, передаються всі.
io.k8s.api.core.v1.CSIPersistentVolumeSource/readOnly:
- 8a26e24a94a2f7a9 4A16A9A6A5A6: Значення readOnly, яке передається в ControllerPublishVolumeRequest.
  59a3d39755f79ef0 0d08665a92668c89 A23: Стандартно — false (читання й запис).
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeAttributes:
- d5acce78676f338d 6A29: Атрибути тому, який потрібно опублікувати.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeHandle:
- d273b6afb50d670d 6A39AAA13A5A43: Унікальне імʼя, яке втулок томів CSI повертає у відповідь на CreateVolume; воно позначає том у всіх наступних викликах.
  59a5cb726c0597e3 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.core.v1.CSIVolumeSource:
- b654582d5b47d933 A59AAA6: Джерело тому, який потрібно змонтувати; ним керує зовнішній драйвер CSI
io.k8s.api.core.v1.CSIVolumeSource/driver:
- 00946202c3f3bf62 20AAA27: Імʼя драйвера CSI, що керує цим томом.
  6030a57821fbb0de 24fea434917c68d2 A60: Правильне імʼя, зареєстроване в кластері, уточніть у свого адміністратора.
io.k8s.api.core.v1.CSIVolumeSource/fsType:
- ff22d42441643439 2A10A11A48AAA51: Тип файлової системи для монтування. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, відповідному драйверу CSI передається порожнє значення, і він сам вибирає стандартну файлову систему.
io.k8s.api.core.v1.CSIVolumeSource/nodePublishSecretRef:
- 0669b8c64581b3c8 4A6A5A72AAA19AAAA3A6A8A3A8A10: Посилання на обʼєкт Secret з конфіденційною інформацією, яка передається драйверу CSI для викликів CSI NodePublishVolume і NodeUnpublishVolume.
  2636049288d66a4a e60dd0f0f254d165 A51: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  8bb0ce13e9fe9446 b0e3301dad244ece A69: Якщо обʼєкт Secret містить кілька секретів, передаються посилання на всі секрети.
io.k8s.api.core.v1.CSIVolumeSource/readOnly:
- 891c7f0575edc159 4A46: Задає для тому режим «лише для читання».
  68590e6babca9594 0d08665a92668c89 A23: Стандартно — false (читання й запис).
io.k8s.api.core.v1.CSIVolumeSource/volumeAttributes:
- 2211bc897b4c18cb 6A57AAA6: Властивості, що передаються драйверу CSI; у кожного драйвера вони свої.
  46f600d5bc580245 ca40a3bb009811d1 A48: Підтримувані значення див. у документації свого драйвера.
io.k8s.api.core.v1.Capabilities:
- de40dd4fd0c2f0c4 A13AAAAA33: Додає та вилучає можливості POSIX для запущених контейнерів.
io.k8s.api.core.v1.Capabilities/add:
- feda8e73ecd746a3 A16: Додані можливості Linux
- 505610153a618aff 42: Список можливостей Linux, які потрібно додати контейнеру.
io.k8s.api.core.v1.Capabilities/add/items:
- e24a1935eb2f8220 A18AAAAA16: Тип можливостей (capabilities) POSIX
io.k8s.api.core.v1.Capabilities/drop:
- ffe2be76f9d8ce51 A18: Вилучені можливості Linux
- d16ef34ea5ae89ac 48: Список можливостей Linux, які потрібно вилучити з контейнера.
io.k8s.api.core.v1.CephFSPersistentVolumeSource:
- 074d4d7f1f2b485a A10A3A40A45AAA14: Файлова система Ceph, змонтована на час існування пода. Томи Cephfs не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.CephFSPersistentVolumeSource/monitors:
- 0a1c02d252a99ec6 10A7A22A11A37AAAAAA12: 'Обовʼязкове поле: набір моніторів Ceph. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/path:
- 75b654c865684cc3 6A7A36A16: 'Необовʼязкове поле: корінь монтування, що використовується замість усього дерева Ceph; стандартно — /'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: 'Необовʼязкове поле: стандартно — false (читання й запис).'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  eaa1d78baa8ddc8d 82a1f7f67deea224 A37AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretFile:
- dbe63904b870734a 6A5A7A5A24A29A37AAAAAA12: 'Необовʼязкове поле: шлях до вʼязки ключів користувача User; стандартно — /etc/ceph/user.secret. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretRef:
- efdba97ecf40324e 6A4A7A5A41A17: 'Необовʼязкове поле: посилання на Secret із даними автентифікації користувача User; стандартно — порожнє значення.'
  af21349ee8b672bd 82a1f7f67deea224 A37AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/user:
- e96ffa329b0653a3 6A7A35A37AAAAAA12: 'Необовʼязкове поле: імʼя користувача rados; стандартно — admin. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CgroupOptions:
- e4caad0135eedeb3 A5A45: Параметри доступу до файлової системи cgroup.
io.k8s.api.core.v1.CgroupOptions/mountMode:
- 422a3735bafe7c7b 5A56: Керує тим, як файлова система cgroup монтується в контейнері.
  7f152366a556d26b a845135b72d4595f A13A3A6A3A4: 'Допустимі значення: "ReadOnly" і "ReadWrite".'
  7439b69620d76c67 ad52012b6847f14f A55: Якщо не вказано, використовується стандартний режим монтування середовища виконання контейнерів.
  d1f32f596396dc8c 1f6f4cb5511be2d5 A57: kubelet відмовляється створювати контейнер із нерозпізнаним значенням.
  80ce514fb0ca3c11 d8ff874b53181178 A3A52: '"ReadOnly" не можна задавати, якщо поле privileged контейнера дорівнює true.'
  a4bc6db540385cd3 869e835c3423a9e1 A3A27A23A11: '"ReadWrite" не можна задавати, якщо spec.hostNetwork дорівнює true, а spec.hostUsers — false.'
- 55d6020660d7588e 33: монтує файлову систему cgroup лише для читання.
- c4ed384e74343bb2 34: монтує файлову систему cgroup для читання й запису.
io.k8s.api.core.v1.CinderPersistentVolumeSource:
- 796eca6eacc089e6 A32A8: Том cinder в Openstack.
  7f983437a712a7e5 7555ba2491641542 AA46: Том Cinder потрібно створити, перш ніж монтувати його в контейнер.
  bdaee5b7ca1cb912 d819ebc20cca8700 A45: Крім того, том має бути в тому самому регіоні, що й kubelet.
  e115c737e37a91f1 cfff3b3b9d073461 A41AAA14: Томи Cinder підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.CinderPersistentVolumeSource/fsType:
- 7d9b6cdaf5c3a72b 2A3A20: Тип файлової системи для монтування.
  92fe99bbbf0e5bab 8c32cd71649073d0 A53: Операційна система хоста має підтримувати цей тип.
  5d2d765e1edede97 d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  b79cc1d0f93eab48 d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  b4a2e942fb6b7721 a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: 'Необовʼязкове поле: стандартно — false (читання й запис).'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  38cea2e594dcf801 a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/secretRef:
- 24c642600a608988 6A4A63A3A4: 'Необовʼязкове поле: посилання на обʼєкт Secret із параметрами підключення до OpenStack.'
io.k8s.api.core.v1.CinderPersistentVolumeSource/volumeID:
- 8971623c4dc71312 6AA31: Ідентифікатор тому в cinder.
  b68f97c8a52e228d a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/fsType:
- 226bbed3ea32a55b 2A29: Тип файлової системи для монтування.
  f7242fe4343a2b2f 8c32cd71649073d0 A53: Операційна система хоста має підтримувати цей тип.
  d512443f451236bd d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  9ba80020f7b37f02 d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  bc5c90a2793af3e9 a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/readOnly:
- 2500c29fcecbb91d 4A27: Стандартно — false (читання й запис).
  7712e5d4c4296854 f80df0f5d2668e13 A3A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  98b20b8b300f228e a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.ClientIPConfig:
- 7bd64d1dc5455ca0 A5AAA34A5AA20: Налаштування спорідненості сеансу за IP-адресою клієнта.
io.k8s.api.core.v1.ClientIPConfig/timeoutSeconds:
- c122fb166e59774b 7A27A5AA21: Скільки секунд зберігається спорідненість сеансу типу ClientIP.
  a4acf5eece42adb6 9f6a700efa4bf1fc A21A6A7A5AA: Значення має бути >0 && <=86400 (1 день), якщо ServiceAffinity == "ClientIP".
  7ac4154160d8ac7a f31c73c51244171a A21: Стандартно — 10800 (3 години).
io.k8s.api.core.v1.ClusterTrustBundleProjection:
- 84f9483ebf4ae225 A6A4A5A35A6A4A55: Описує, як вибрати набір обʼєктів ClusterTrustBundle і спроєціювати їхній вміст у файлову систему пода.
io.k8s.api.core.v1.ClusterTrustBundleProjection/labelSelector:
- 74a84bda3bfc5f16 A8A6A4A32: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому селектору міток.
  e77c12dfd4076169 7f4e9c112f6cb3e6 A20A8: Діє, лише якщо задано signerName.
  3c6db8dcb85286b8 e8ca3f8c1746451d A24: Не можна задавати разом із name.
  018e6c0f54a77248 84a9894212610c70 A31: Якщо селектор не задано, він не охоплює нічого.
  2a3b58f3370842dd 49822e6e56d11747 A40: Якщо задано порожній селектор, він охоплює все.
- cbf8069487285e94 5A17A6A4A32: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому селектору міток.
  546a7ba2be4755da 7f4e9c112f6cb3e6 A20A8: Діє, лише якщо задано signerName.
  c7b056f26c1211b6 e8ca3f8c1746451d A24: Не можна задавати разом із name.
  e2066a1e77b4bf12 84a9894212610c70 A31: Якщо селектор не задано, він не охоплює нічого.
  558fd8842f71fdbe 49822e6e56d11747 A40: Якщо задано порожній селектор, він охоплює все.
io.k8s.api.core.v1.ClusterTrustBundleProjection/name:
- a530b605783cbf92 A12A6A4A17: Вибирає один ClusterTrustBundle за імʼям обʼєкта.
  5319591b5255a61f 6d9d637b3b7f4cc1 A26A11A7: Не можна задавати разом із signerName або labelSelector.
- b999d5a8fefc998d 18A6A4A17: Вибирає один ClusterTrustBundle за імʼям обʼєкта.
  562d92a9ce8c0ec9 6d9d637b3b7f4cc1 A26A11A7: Не можна задавати разом із signerName або labelSelector.
io.k8s.api.core.v1.ClusterTrustBundleProjection/optional:
- 37d34fed1d5a3b64 A39A6A4A20: Якщо true, запуск пода не блокується, коли вказані обʼєкти ClusterTrustBundle недоступні.
  ef28a29ec90deeb3 c51e86f152ddd0e5 A22A6A4A24: Якщо задано name, допускається, що обʼєкта ClusterTrustBundle з таким імʼям немає.
  a58840497616c958 36acb78edc0f2ebf A12A29A11A27A6A4A6: Якщо задано signerName, допускається, що поєднанню signerName і labelSelector не відповідає жоден ClusterTrustBundle.
- cb6a042b1e0f752e 61A6A4A20: Якщо true, запуск пода не блокується, коли вказані обʼєкти ClusterTrustBundle недоступні.
  2240ca4fdab55fa7 c51e86f152ddd0e5 A22A6A4A24: Якщо задано name, допускається, що обʼєкта ClusterTrustBundle з таким імʼям немає.
  239f31d5f4146e05 36acb78edc0f2ebf A12A29A11A27A6A4A6: Якщо задано signerName, допускається, що поєднанню signerName і labelSelector не відповідає жоден ClusterTrustBundle.
io.k8s.api.core.v1.ClusterTrustBundleProjection/path:
- c96dca151f2afc18 A44: Шлях відносно кореня тому, за яким потрібно записати набір сертифікатів.
- 42bcd069b10c9bd0 54: Шлях відносно кореня тому, за яким потрібно записати набір сертифікатів.
io.k8s.api.core.v1.ClusterTrustBundleProjection/signerName:
- 7e7486c5af8b6b2b A8A6A4A29: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому імені підписувача.
  696d7f2161a56887 e8ca3f8c1746451d A24: Не можна задавати разом із name.
  15efb1ba659af42b 7947bf76b54d586b A23A6A4A34: Вміст усіх вибраних обʼєктів ClusterTrustBundle буде обʼєднано, а дублікати — усунено.
- 316782ee1cb95e7c 6A13A6A4A29: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому імені підписувача.
  99dcb68b632e7b01 e8ca3f8c1746451d A24: Не можна задавати разом із name.
  640400796f8b8343 7947bf76b54d586b A23A6A4A34: Вміст усіх вибраних обʼєктів ClusterTrustBundle буде обʼєднано, а дублікати — усунено.
io.k8s.api.core.v1.ComponentCondition:
- 2b19a485f107e3d4 A39: Відомості про стан компонента.
io.k8s.api.core.v1.ComponentCondition/error:
- 4cdc3afde591a480 A30: Код помилки для умови компонента.
  5c65d4356669c923 0a0d1bde314bff90 A30: Наприклад, код помилки перевірки справності.
- 3c0e90801d044998 41: Код помилки для умови компонента.
  a36a66ab6ce42220 0a0d1bde314bff90 A30: Наприклад, код помилки перевірки справності.
io.k8s.api.core.v1.ComponentCondition/message:
- 711cb9fddf8ade7a A36: Повідомлення щодо умови компонента.
  63182db37ea90a6f 02781c013a05a20d A37: Наприклад, інформація про перевірку справності.
io.k8s.api.core.v1.ComponentCondition/status:
- 2dbd26d6c6691e41 A32: Статус умови компонента.
  5e2d4b09ebadc409 baebc68f7c8d345d A13A6A3A6A6: 'Допустимі значення для "Healthy": "True", "False" або "Unknown".'
io.k8s.api.core.v1.ComponentCondition/type:
- fd8852801bc5381f A27: Тип умови компонента.
  c299dfcc223c436d 32af5993c505fd3a A9A6: 'Допустиме значення: "Healthy"'
io.k8s.api.core.v1.ComponentStatus:
- 18dfa0a8f05b86b8 A8A8A8A5A32: Містить відомості про перевірку кластера (як і ComponentStatusList).
  58fca38f94d969c3 0c5405d21d0a2de4 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.19+'
io.k8s.api.core.v1.ComponentStatus/conditions:
- 01fc0d528d57e247 A32: Список зафіксованих умов компонента
io.k8s.api.core.v1.ComponentStatusList:
- 4e926647b40f5c1b A47A8A12: Статус усіх умов компонента у вигляді списку обʼєктів ComponentStatus.
  05051b11b5ca53b7 0c5405d21d0a2de4 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.19+'
io.k8s.api.core.v1.ComponentStatusList/items:
- a79c2116e7e6244b A5A8A12: Список обʼєктів ComponentStatus.
io.k8s.api.core.v1.ConfigMap:
- 004744b2c9bd052d A5A40: Містить конфігураційні дані для подів.
io.k8s.api.core.v1.ConfigMap/binaryData:
- 6ad229e5db0bce93 A5A24: Двійкові дані.
  da4c7841665a1dd2 1487fcede1f05820 A43: Кожен ключ має складатися з латинських літер, цифр і символів '-', '_' або '.'.
  d16a96fb52cbeb40 4220374a090c9357 A5A41AAA5: Поле може містити послідовності байтів поза діапазоном UTF-8.
  809e03efc88e9277 d50e4b77a71f4d84 A14A5A33A45: Ключі в BinaryData не повинні збігатися з ключами в полі Data, інакше обʼєкт не пройде перевірки.
  1962c6c41106adc3 bbe5dba9cf851dd9 A43: Для цього поля потрібні apiserver і kubelet версії 1.10+.
- 6ad229e5db0bce93 A5A24: Двійкові дані.
  da4c7841665a1dd2 1487fcede1f05820 A43: Кожен ключ має складатися з латинських літер, цифр і символів '-', '_' або '.'.
  d16a96fb52cbeb40 4220374a090c9357 A5A41AAA5: Поле може містити послідовності байтів поза діапазоном UTF-8.
  809e03efc88e9277 d50e4b77a71f4d84 A14A5A33A45: Ключі в BinaryData не повинні збігатися з ключами в полі Data, інакше обʼєкт не пройде перевірки.
  1962c6c41106adc3 bbe5dba9cf851dd9 A43: Для цього поля потрібні apiserver і kubelet версії 1.10+.
  48a4b771b3ef60fc be9a0fe463ed7a19 A3A5A53A5A2A2A4A5A2A16A14: 'Примітка: ключі BinaryData наразі не передаються у змінні середовища контейнера через джерела ConfigMapKeyRef чи ConfigMapRef; використовуються лише ключі Data.'
io.k8s.api.core.v1.ConfigMap/data:
- d74e6704e157f9db A31: Конфігураційні дані.
  7b866fc2124b23cb 1487fcede1f05820 A43: Кожен ключ має складатися з латинських літер, цифр і символів '-', '_' або '.'.
  60bc3b08c70312e4 9f51f10662636b75 A12AAA23A5A8: Значення, що містять послідовності байтів не в кодуванні UTF-8, потрібно зберігати в полі BinaryData.
  cd89883fc662654b 79668cb1116843c2 A14A33A5A45: Ключі в Data не повинні збігатися з ключами в полі BinaryData, інакше обʼєкт не пройде перевірки.
io.k8s.api.core.v1.ConfigMap/immutable:
- ceee1c984e393e46 A45A5A48: Якщо true, дані в ConfigMap не можна оновити (змінювати можна лише метадані обʼєкта).
  31cf7454ee0519e9 27eea3eca28eda39 A43: Якщо значення не дорівнює true, поле можна змінити будь-коли.
  949c297372f4ebda 7257d0d6ef7b8577 A13: Стандартно — nil.
- 5d53335b82ebb608 46A5A48: Якщо true, дані в ConfigMap не можна оновити (змінювати можна лише метадані обʼєкта).
  c3b7df03e713bbb4 27eea3eca28eda39 A43: Якщо значення не дорівнює true, поле можна змінити будь-коли.
  5f4ee86ce7acfa30 7257d0d6ef7b8577 A13: Стандартно — nil.
io.k8s.api.core.v1.ConfigMapEnvSource:
- 7fa49581b1f5a255 A5A2A2A13A5A39: Вибирає обʼєкт ConfigMap, з якого беруться змінні середовища.
- cd64967815ca08b6 A21A5A3A59: Пари «ключ — значення» з поля Data цільового обʼєкта ConfigMap буде подано як змінні середовища.
- cd64967815ca08b6 A21A5A3A59: Пари «ключ — значення» з поля Data цільового обʼєкта ConfigMap буде подано як змінні середовища.
  5fdd5a66c3f5d2d9 69f4ed39271a5b0b A8A5A51: Ключі з поля BinaryData наразі не передаються у змінні середовища контейнера.
io.k8s.api.core.v1.ConfigMapEnvSource/optional:
- 2ff48a0018254884 A16A5A15: Вказує, чи має обовʼязково існувати ConfigMap
- 8c3ca30455d6bb31 27A5A15: Вказує, чи має обовʼязково існувати ConfigMap
io.k8s.api.core.v1.ConfigMapKeySelector:
- 2888d97590de80d0 A15A5A2: Вибирає ключ з обʼєкта ConfigMap.
io.k8s.api.core.v1.ConfigMapKeySelector/key:
- 5d3197eb8a5df63f A13: Ключ, який потрібно вибрати.
- 2b2acae01aee80fd A20A5A3A8: Ключ, який потрібно вибрати з поля Data обʼєкта ConfigMap.
  119eeac74b0909c5 69f4ed39271a5b0b A8A5A51: Ключі з поля BinaryData наразі не передаються у змінні середовища контейнера.
- 5cb5b4df7c15c546 26A5A3A8: Ключ, який потрібно вибрати з поля Data обʼєкта ConfigMap.
  8fb8ebb4140f3fda 69f4ed39271a5b0b A8A5A51: Ключі з поля BinaryData наразі не передаються у змінні середовища контейнера.
io.k8s.api.core.v1.ConfigMapKeySelector/optional:
- c77356c3525e946a A16A5A23: Вказує, чи має обовʼязково існувати ConfigMap або його ключ
- 88bd43034b2f965d 27A5A23: Вказує, чи має обовʼязково існувати ConfigMap або його ключ
io.k8s.api.core.v1.ConfigMapList/items:
- d2dfcb005c313757 A15A5A3: Список обʼєктів ConfigMap.
io.k8s.api.core.v1.ConfigMapNodeConfigSource:
- b7f4989faf6bdee8 A5A2A3A5A39A5A23A3: Дані для посилання на ConfigMap як на джерело конфігурації вузла.
  8410d3aeb8691fd4 39742cdae18113e9 A3AAA79: 'Цей API застарів у версії 1.22: https://git.k8s.io/enhancements/keps/sig-node/281-dynamic-kubelet-configuration'
io.k8s.api.core.v1.ConfigMapNodeConfigSource/kubeletConfigKey:
- 13630de9df69119f A6A5A33A5A18A6A21A28: Ключ вказаного обʼєкта ConfigMap, що відповідає структурі KubeletConfiguration. Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/name:
- 26c5cdded4c57d6c A35A5A2: Значення metadata.name вказаного обʼєкта ConfigMap.
  5d9157f16865ec9a c81ddc9e805702b4 A28: Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/namespace:
- 542669efe1ceaddd A45A5A2: Значення metadata.namespace вказаного обʼєкта ConfigMap.
  5bcdf5d9aca6187c c81ddc9e805702b4 A28: Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/resourceVersion:
- bb929bac0d5ee89e A7A19A7A21A5A2: Значення metadata.ResourceVersion вказаного обʼєкта ConfigMap.
  3c9b41b44e49a443 806e7206688f5841 A21A3A16A3A5: Це поле заборонене в Node.Spec і обовʼязкове в Node.Status.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/uid:
- 141265f65d376290 AAA13AAA15A5A2: Значення metadata.UID вказаного обʼєкта ConfigMap.
  a2ea696cc21a5e77 806e7206688f5841 A21A3A16A3A5: Це поле заборонене в Node.Spec і обовʼязкове в Node.Status.
io.k8s.api.core.v1.ConfigMapProjection:
- beee16880c6a8926 A6A5A22: Подає ConfigMap як проєцьований том.
- fe915ef31a590b6d A21A5A3A65A87: Вміст поля Data цільового обʼєкта ConfigMap буде подано в проєцьованому томі як файли, іменами яких стануть ключі з поля Data, якщо в елементі items не задано явних відповідностей між ключами та шляхами.
  9c08f986d6f54e26 04ff1e156685f26b A67: Зауважте, що це те саме, що й джерело тому configmap, але без змоги задати стандартні права доступу.
io.k8s.api.core.v1.ConfigMapVolumeSource:
- 47ed0f78f7eb709f A6A5A13: Подає ConfigMap як том.
- 8469765bf3d9ca38 A21A5A3A56A87: Вміст поля Data цільового обʼєкта ConfigMap буде подано в томі як файли, іменами яких стануть ключі з поля Data, якщо в елементі items не задано явних відповідностей між ключами та шляхами.
  551507fe0de9bd61 156b41efa006a631 A5A38AAA14: Томи ConfigMap підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultMode:
- b2a80b64519dba6f 7A64: 'Необовʼязкове поле: стандартні біти прав доступу для створених файлів.'
  289ab58561e49a9e 35cc91b819e96597 A52: Значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511.
  8bda56adc666fe8c 5273ea850a4581df AAAA32AAAA32: YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом.
  64e5a3098e195295 3dd51031ea17b6cb A9: Стандартно — 0644.
  5a90c595dcf195fc c2fb94deb0e576b9 A50: На теки в шляху це поле не впливає.
  2eccd226a41fb7d4 cf88f3d682df95c3 A63A37: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultUser:
- 35af4895d8b0b2c6 7A5A7A7AAA26: 'Необовʼязкове поле: стандартний UID власника створених файлів.'
  5e085bcb67650ba5 7e8d50ae0af1a466 A9A61: Поле defaultUser використовується як запасне, лише якщо для елемента не задано поле user.
  de925028495f9986 f0ff3185a86708f8 A4A19A5A4A5A3A27: (Альфа) Це поле потребує ввімкненої функціональної можливості AtomicWriteVolumeUserFields.
- 35af4895d8b0b2c6 7A5A7A7AAA26: 'Необовʼязкове поле: стандартний UID власника створених файлів.'
  5e085bcb67650ba5 7e8d50ae0af1a466 A9A61: Поле defaultUser використовується як запасне, лише якщо для елемента не задано поле user.
  ffbe68670b2c0728 d2dc765a61274ee7 A3A19A5A4A5A3A27: (Бета) Це поле потребує ввімкненої функціональної можливості AtomicWriteVolumeUserFields.
io.k8s.api.core.v1.ConfigMapVolumeSource/items:
- 6bc182783ff46271 39A23A5A74: Якщо items не задано, кожну пару «ключ — значення» з поля Data вказаного обʼєкта ConfigMap буде спроєцьовано в том як файл, імʼям якого є ключ, а вмістом — значення.
  e46ec81fdfc1e215 9664de2f8066a08b A90: Якщо задано, перелічені ключі буде спроєцьовано за відповідними шляхами, а решти ключів у томі не буде.
  dd275b208b7650ff 1ce7476d94ccbad2 A38A5A49: Якщо вказано ключ, якого немає в ConfigMap, і його не позначено як необовʼязковий, налаштувати том не вдасться.
  501ddbb14f949270 b9fc8ab05939ac3d A52: Шляхи мають бути відносними й не можуть містити елемент '..' або починатися з '..'.
io.k8s.api.core.v1.ConfigMapVolumeSource/name:
- a22bd279cbfa3500 A16: Імʼя обʼєкта, на який вказує посилання.
  7adb71daa92702bb f2c48dd460c59e83 A77: Це поле фактично обовʼязкове, але задля зворотної сумісності може бути порожнім.
  57d2fd28b76432a1 9eeba7a339701688 A61: Порожнє значення тут майже напевно є помилкою.
  737bbbd7d43b2897 3450d4a4f04a8abd A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ConfigMapVolumeSource/optional:
- b8c6a0181e374f62 25A5A24: Вказує, чи мають обовʼязково існувати ConfigMap або його ключі
io.k8s.api.core.v1.Container:
- 07bde13cd7106d57 A52: Окремий контейнер застосунку, який потрібно запустити в поді.
io.k8s.api.core.v1.Container/args:
- 255a55c9e1cb2304 A23: Аргументи точки входу.
  3890780c831e7f6f c80a1c8a7c165654 A17AAA25: Якщо їх не вказано, використовується CMD образу контейнера.
  17ee7f724bea2eee 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  e8569d281dfcc38e 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  478a1a1b205983cd 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  7dfd7d2905b1e418 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  049485a3a23efa7d d2ca280e92af802b A14: Не можна оновити.
  0b451b1b3d7188ce 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- d781088dbe15958f 34: Аргументи точки входу.
  c28956a89e0be3de c80a1c8a7c165654 A17AAA25: Якщо їх не вказано, використовується CMD образу контейнера.
  8534f3b9514ac2e5 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  76f0545f6dbae31e 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  411db93f16f632b8 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  00b517e5fd8a1aa4 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  e1b7372c254c6b46 d2ca280e92af802b A14: Не можна оновити.
  fcceb7ff854c865b 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/command:
- f0a358a49e22cba0 A14: Точка входу у вигляді масиву.
  9fa4ed78f5175d7c 1096136a63d9b09b A22: Виконується без командної оболонки.
  0731d6059158b542 d3f4417a6a9d41c7 A17AAAAAAAAAA25: Якщо її не вказано, використовується ENTRYPOINT образу контейнера.
  d0bd4c5715901304 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  e8a97555b7497994 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  80f13fb249343ab3 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  0040d2156f526646 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  5268c857af34e4da d2ca280e92af802b A14: Не можна оновити.
  9f24a76e1261e778 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- 4586e61e9a48701f 27: Точка входу у вигляді масиву.
  4ea3d427c05d9b15 1096136a63d9b09b A22: Виконується без командної оболонки.
  12efbc00694e8791 d3f4417a6a9d41c7 A17AAAAAAAAAA25: Якщо її не вказано, використовується ENTRYPOINT образу контейнера.
  90b151d84b5369e8 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  8c743e03fba56bf4 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  0d33bfc999c4e854 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  d764b69a94b7a92b 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  c8cebca7dc21e140 d2ca280e92af802b A14: Не можна оновити.
  aa1ba1378a6bd8ed 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/env:
- e3b1cba790c95c76 A44: Список змінних середовища, які потрібно задати в контейнері.
  80604ce7e0743ccd d2ca280e92af802b A14: Не можна оновити.
- 450504068d0d6d4a 53: Список змінних середовища, які потрібно задати в контейнері.
  0b2b265d4784beb7 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/envFrom:
- db32320309a5ab0f A56: Список джерел змінних середовища контейнера.
  631fffaddc37916c 4a0850a06c507322 A50AAAAA16: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  5b17d574f232cb8c f0584c6403d674b2 A83: Якщо ключ є в кількох джерелах, перевагу матиме значення з останнього джерела.
  7b805d0e9df94920 cfe8d13147565079 A16A37: Якщо такий самий ключ є в Env, перевагу матиме значення з Env.
  5b731ff9390f7e24 d2ca280e92af802b A14: Не можна оновити.
- db32320309a5ab0f A56: Список джерел змінних середовища контейнера.
  77e3963eec1986ce 74e70b9dd83bb641 A33AAAAAAAAAAA: Ключі, визначені в джерелі, мають відповідати формату C_IDENTIFIER.
  0c49dccd8bbd1690 b3eb5075887a2abc A62: Про всі недопустимі ключі буде повідомлено в події під час запуску контейнера.
  df176942a3d819b4 f0584c6403d674b2 A83: Якщо ключ є в кількох джерелах, перевагу матиме значення з останнього джерела.
  ffcc49d9e8f7be35 cfe8d13147565079 A16A37: Якщо такий самий ключ є в Env, перевагу матиме значення з Env.
  1dc35379ce7b3dc8 d2ca280e92af802b A14: Не можна оновити.
- 3e6818d449afc0de 3A65: Список джерел змінних середовища контейнера.
  bbb2858f47569bc9 4a0850a06c507322 A50AAAAA16: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  17be5e9deea1d1fe f0584c6403d674b2 A83: Якщо ключ є в кількох джерелах, перевагу матиме значення з останнього джерела.
  501eb5b42ec670b0 cfe8d13147565079 A16A37: Якщо такий самий ключ є в Env, перевагу матиме значення з Env.
  b92fe9942d3bc5ea d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/hostCgroupNamespace:
- d78b1b8ea21c3446 4A5A63: Вказує, чи використовує контейнер простір імен cgroup хоста.
  da5c09bfe61f72ff 5dfe7e45345e91ca A116: Якщо true, контейнер має спільний із хостом простір імен cgroup, тож бачить не лише власну cgroup, а й інші.
  0b35d3d8c743bfa3 3f00995498762ace A79: Якщо false, для контейнера створюється новий простір імен cgroup, коренем якого є власна cgroup контейнера.
  14389bd88f55f40e 013328caeaa2aace A43: Якщо не задано, поведінку вибирає середовище виконання контейнерів.
  654b78b3e312ef99 bcdce1a58d15e929 A53A11: Не можна задавати true, якщо под використовує простори імен користувачів (spec.hostUsers дорівнює false).
  9db0613fa0a4094f 042834ec615ffab9 A29A12A11A8A3A18A22: Не можна задавати true, якщо securityContext.cgroupOptions.mountMode має значення ReadWrite, крім випадку, коли securityContext.privileged дорівнює true.
  4f6a9de7cc9c088e 18c5be83b51609f4 A34: Не можна задавати, якщо spec.os.name має значення windows.
  b2625b1520971f78 ae19650d47189be2 A79: Обробник середовища виконання має підтримувати простори імен cgroup, інакше контейнер не запуститься.
  a457c7f10fb8a5db d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/image:
- 047d09559619eeaf A17: Імʼя образу контейнера.
  7561f55e4eedc552 20ebef53ce2f2202 A52A111A13A7A3: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб високорівневі засоби керування конфігурацією могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
- d66ecd1035fd26b5 28: Імʼя образу контейнера.
  13cfe649f805e731 20ebef53ce2f2202 A52A111A13A7A3: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб високорівневі засоби керування конфігурацією могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
io.k8s.api.core.v1.Container/imagePullPolicy:
- 7934aedf9c01eab3 A14: Політика завантаження образу.
  126388b9a88df3bf 58f2ec11dbcc1067 A4A5A4A1A2A6: 'Одне зі значень: Always, Never, IfNotPresent.'
  48d7dcfcbd042b28 f22988417261ea89 A9A29A1A2A15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
  5ed5646fbf34c44d d2ca280e92af802b A14: Не можна оновити.
  048246c36d5951cd 9c075bbb332c0d46 A66: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images#updating-images'
- de0b549d7a8312bd 50: означає, що kubelet завжди намагається завантажити найновіший образ.
  08a9103b617f0d20 3a7d24184ec8b898 A16A13: Якщо це не вдасться, контейнер зазнає збою.
- 5532dc1a80adccff 48: означає, що kubelet завантажує образ, якщо його немає на диску.
  f1867c30a33c5c12 8aaba3805f30955a A52: Контейнер зазнає збою, якщо образу немає й завантажити його не вдасться.
- 84fd402f6cb59b6b 55: означає, що kubelet ніколи не завантажує образ, а використовує лише локальний.
  e04c8f512d1c82d7 84ce1c7fba258dc6 A37: Контейнер зазнає збою, якщо образу немає
- eb00682a28336649 5A3A25: Політика завантаження образу.
  ca7da2a141b161ee 58f2ec11dbcc1067 A4A5A4A1A2A6: 'Одне зі значень: Always, Never, IfNotPresent.'
  d99e1e0a2035dd74 f22988417261ea89 A9A29A1A2A15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
  f280e46506aa183f d2ca280e92af802b A14: Не можна оновити.
  3f5cc71563a674db 9c075bbb332c0d46 A66: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images#updating-images'
io.k8s.api.core.v1.Container/lifecycle:
- 9c2e14fca08ece1c A75: Дії, які система керування має виконувати у відповідь на події життєвого циклу контейнера.
  7a285efbe2323057 d2ca280e92af802b A14: Не можна оновити.
- da55c4dd647a0406 91: Дії, які система керування має виконувати у відповідь на події життєвого циклу контейнера.
  0e9bf9bb42944ef2 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/livenessProbe:
- db4c3359a7e2fa28 A31: Періодична проба життєздатності контейнера.
  1ec503e309b4d5bf cced1efb947d91a7 A38: У разі невдалої проби контейнер буде перезапущено.
  07d64de4986dafa0 d2ca280e92af802b A14: Не можна оновити.
  d532d7423ddeb6a2 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 02d41dd29a8ce24e 8A41: Періодична проба життєздатності контейнера.
  437628f972f59d13 cced1efb947d91a7 A38: У разі невдалої проби контейнер буде перезапущено.
  ec8b8f7fb419a498 d2ca280e92af802b A14: Не можна оновити.
  aa291e61b0c4e207 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/name:
- 794ea6e6c73824e8 A29AAAAAAAA: Імʼя контейнера у форматі DNS_LABEL.
  22a8f3f19418759f 1c115dd5a9fb1819 A37AAAAAAAA: Кожен контейнер у поді повинен мати унікальне імʼя (DNS_LABEL).
  699cd6e1ae66e955 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/ports:
- 14a47cfb4ccc0315 A34: Список портів, які потрібно відкрити в контейнері.
  49d5c12497460639 3d8f9842000953e3 A21AAAAAAA31: Якщо порт тут не вказано, це НЕ закриває доступу до нього.
  3435b540eee0c5e3 deede9fc128fa2aa A87: Будь-який порт, на якому контейнер очікує зʼєднань за стандартною адресою "0.0.0.0", буде доступний із мережі.
  4ec8beee79e7d14e 0a31fdfa11f1fcc7 A57: Зміна цього масиву патчем стратегічного злиття може пошкодити дані.
  ce96a1fe309c0af1 ea622add70062ab1 A17A42: 'Докладніше: https://github.com/kubernetes/kubernetes/issues/108255.'
  3f8875a9dfccef93 d2ca280e92af802b A14: Не можна оновити.
- 051a662dfa0375a3 45: Список портів, які потрібно відкрити в контейнері.
  c1dcfd02863e0ff4 3d8f9842000953e3 A21AAAAAAA31: Якщо порт тут не вказано, це НЕ закриває доступу до нього.
  806879b350ac157a deede9fc128fa2aa A87: Будь-який порт, на якому контейнер очікує зʼєднань за стандартною адресою "0.0.0.0", буде доступний із мережі.
  f37783c2872c53c9 0a31fdfa11f1fcc7 A57: Зміна цього масиву патчем стратегічного злиття може пошкодити дані.
  2d28e7d8fc5418be ea622add70062ab1 A17A42: 'Докладніше: https://github.com/kubernetes/kubernetes/issues/108255.'
  8ee2de3d15a762cb d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/readinessProbe:
- 50101fbc3fc577c1 A39: Періодична проба, що перевіряє, чи готовий контейнер обслуговувати запити.
  92be91604acc7430 11c3741e2f45225c A56: У разі невдалої проби контейнер буде вилучено з точок доступу сервісу.
  d35f71304b518b08 d2ca280e92af802b A14: Не можна оновити.
  f626ca34674f62a9 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 22fd4bcadc651f4f 9A49: Періодична проба, що перевіряє, чи готовий контейнер обслуговувати запити.
  42291912d5ba1f72 11c3741e2f45225c A56: У разі невдалої проби контейнер буде вилучено з точок доступу сервісу.
  c19ee1e54c416352 d2ca280e92af802b A14: Не можна оновити.
  9664423fa012552e 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/resizePolicy:
- 63e0769a6561c420 A35: Політика зміни обсягу ресурсів контейнера.
  28576929de4ec492 7823fcaf0a4a193d A40: Це поле не можна задавати для ефемерних контейнерів.
- fc4e775ec4063444 6A37: Політика зміни розміру контейнера.
  df9c1a7342529e95 7823fcaf0a4a193d A40: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.Container/resources:
- f41783c5fa644a77 A6A31: Обчислювальні ресурси, потрібні цьому контейнеру.
  48dba5061deb7e9e d2ca280e92af802b A14: Не можна оновити.
  5b784c23bfd7a509 ee4ae2d15ae53470 A74: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
- 950ae5bc6bbe22c8 21A31: Обчислювальні ресурси, потрібні цьому контейнеру.
  5c50484f323a14f1 d2ca280e92af802b A14: Не можна оновити.
  0dacf602551c7501 ee4ae2d15ae53470 A74: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.Container/restartPolicy:
- 63c9b57c557960c1 A6A58: Визначає, як перезапускаються окремі контейнери пода.
  5e14055d59b284f7 a391ef90c329734a A36: Має пріоритет над політикою перезапуску, заданою для всього пода.
  d6d37ac20dd61e56 d32fd40c60aa26d2 A58A35: Якщо поле не вказано, перезапуск залежить від політики перезапуску пода й типу контейнера.
  dd0e4b164eb95a13 3443a2d018ec0ebe A21A6A7A138: Крім того, контейнер ініціалізації зі значенням "Always" у RestartPolicy перезапускатиметься після кожного завершення, доки всі звичайні контейнери не завершать роботу.
  fa08b63065d659f7 f9d6e30a8fe1e3d6 A64A5A19: Щойно всі звичайні контейнери завершаться, усі контейнери ініціалізації з restartPolicy "Always" буде зупинено.
  e61981c2e1a79825 cb2d01085930e85c A82: Такий контейнер має інший життєвий цикл, ніж звичайні контейнери ініціалізації, і його часто називають sidecar-контейнером.
  5967bb829d44ae18 3f50769868ee7aee A137: Він теж запускається в загальній послідовності контейнерів ініціалізації, але наступний контейнер не чекає на його завершення.
  3589540cb69a6330 5632adf1159be24e A91A28: Натомість наступний контейнер ініціалізації стартує, щойно запуститься цей або щойно успішно завершиться проба startupProbe, якщо її задано.
- 63c9b57c557960c1 A6A58: Визначає, як перезапускаються окремі контейнери пода.
  5cd0ec5023baa75e 3a01280d61ca781b A61A5: Це поле можна задавати лише для контейнерів ініціалізації, і єдине дозволене значення — "Always".
  3ea3e56cca2ca381 71cb9ffa48762933 A80A35: Для інших контейнерів, а також якщо поле не вказано, перезапуск залежить від політики перезапуску пода й типу контейнера.
  f640e793dce8f6a9 a67ed97191c49724 A9A6A7A138: Контейнер ініціалізації зі значенням "Always" у RestartPolicy перезапускатиметься після кожного завершення, доки всі звичайні контейнери не завершать роботу.
  09b35b984c6d9881 f9d6e30a8fe1e3d6 A64A5A19: Щойно всі звичайні контейнери завершаться, усі контейнери ініціалізації з restartPolicy "Always" буде зупинено.
  3b352e6c07cd6778 cb2d01085930e85c A82: Такий контейнер має інший життєвий цикл, ніж звичайні контейнери ініціалізації, і його часто називають sidecar-контейнером.
  a7cce65834faa7c1 3f50769868ee7aee A137: Він теж запускається в загальній послідовності контейнерів ініціалізації, але наступний контейнер не чекає на його завершення.
  dec352e7510a68a5 5632adf1159be24e A91A28: Натомість наступний контейнер ініціалізації стартує, щойно запуститься цей або щойно успішно завершиться проба startupProbe, якщо її задано.
io.k8s.api.core.v1.Container/restartPolicyRules:
- 3dae59d6b3306f30 A80: Список правил, які визначають, чи слід перезапустити контейнер після його завершення.
  cc16b5a11ecc2372 0ef0e53718898971 A26: Правила перевіряються по черзі.
  890febcf2ea7fb50 0ed7adece835d79a A65: Щойно одне з них відповідає обставинам завершення контейнера, решта ігнорується.
  184f5db5acab6f1a 2470999d5924c5c2 A42A74: Якщо не відповідає жодне, рішення залежить від політики перезапуску, заданої на рівні контейнера.
  e9bb50d5648f1c89 6e04372b3e3d8854 A20: 'Обмеження для правил:'
- 090d35fa1305f233 A20: Дозволено щонайбільше 20 правил.
- b0a615c603f9e046 A24: У різних правилах може бути вказано однакову дію.
- 9fadb6c3a80c241f A41: Однакові правила не вважаються помилкою під час перевірки.
- 295de3c267cb2410 A29AAAA3A6A33A3A6A5: Якщо правила вказано, для контейнера ПОТРІБНО явно задати RestartPolicy, навіть коли це значення збігається з RestartPolicy пода.
- c83f7d4672041e15 7A5A85: Список правил, які визначають, чи слід перезапустити контейнер після його завершення.
  25ab91bb4f3bc066 0ef0e53718898971 A26: Правила перевіряються по черзі.
  0afe2e31f8178acf 0ed7adece835d79a A65: Щойно одне з них відповідає обставинам завершення контейнера, решта ігнорується.
  369d302e4b4f5c3a 2470999d5924c5c2 A42A74: Якщо не відповідає жодне, рішення залежить від політики перезапуску, заданої на рівні контейнера.
  1442cc0ec0d34363 6e04372b3e3d8854 A20: 'Обмеження для правил:'
io.k8s.api.core.v1.Container/securityContext:
- 1727ee0b1f779d3b A7A58: Параметри безпеки, з якими слід запускати контейнер.
  c185d9f677ebe505 b78bc40dedfb7478 A15A7A35A2A7A6: Якщо задано, поля SecurityContext перевизначають відповідні поля PodSecurityContext.
  53863c045663217f 0bdae3bf83884c1c A69: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
io.k8s.api.core.v1.Container/startupProbe:
- a9e3c74f8e4dc2e2 A6A20A28: Проба, яка показує, що под успішно ініціалізовано.
  d1ce8767754e8522 18986b6f9ca392ee A64: Якщо вказано, жодні інші проби не виконуються, доки ця не завершиться успішно.
  7737b4cffeecb7b8 8e321f9b92ba063f A18A36A10: Якщо ця проба завершиться невдало, под буде перезапущено, як і після невдалої livenessProbe.
  d8738a20940c979a f8be259b7207a84b A62A88: Завдяки їй на початку життєвого циклу пода, коли завантаження даних або прогрівання кешу може тривати довго, можна застосовувати інші параметри проби, ніж в усталеному режимі роботи.
  4bf93346b0e519a6 ebbebdb3ee45c062 A18: Не можна оновити.
  ccfd0e72407e00f8 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/stdin:
- 754fd72850af3009 A69: Чи потрібно виділяти для цього контейнера буфер stdin у середовищі виконання контейнерів.
  eceef577d7b425aa 84af7772eede7095 A59AAA: Якщо не задано, читання зі stdin у контейнері завжди повертатиме EOF.
  5f5167ba202ea14b cf7c9b1aedda547a A13: Стандартно — false.
- e67fbe89811fdb9f 84: Чи потрібно виділяти для цього контейнера буфер stdin у середовищі виконання контейнерів.
  ccb1dc372f55a628 84af7772eede7095 A59AAA: Якщо не задано, читання зі stdin у контейнері завжди повертатиме EOF.
  1c895ee6eff00f91 cf7c9b1aedda547a A13: Стандартно — false.
io.k8s.api.core.v1.Container/stdinOnce:
- 46294de17971f6d9 A86: Чи має середовище виконання контейнерів закривати канал stdin після одного сеансу приєднання.
  d6b1fedd6ecbbcb6 aae84eca4a02593c A70: Коли stdin дорівнює true, потік stdin залишатиметься відкритим протягом кількох сеансів приєднання.
  a56e939c45d67b1d 5854b21d6d07c0b3 A6A209: Якщо для stdinOnce задано true, stdin відкривається під час запуску контейнера, залишається порожнім, доки перший клієнт не приєднається до stdin, а потім залишається відкритим і приймає дані, доки клієнт не відʼєднається; після цього stdin закривається й залишається закритим до перезапуску контейнера.
  7b80f1400f8a4a34 c3c991ec34246a24 A71AAA: Якщо цей прапорець дорівнює false, процес контейнера, що читає зі stdin, ніколи не отримає EOF.
  bb6384e746222258 cf7c9b1aedda547a A13: Стандартно — false
- 1ca9da6716cd179a 5A99: Чи має середовище виконання контейнерів закривати канал stdin після одного сеансу приєднання.
  7793a5c9735cccfe aae84eca4a02593c A70: Коли stdin дорівнює true, потік stdin залишатиметься відкритим протягом кількох сеансів приєднання.
  80586d7c8edeeef4 5854b21d6d07c0b3 A6A209: Якщо для stdinOnce задано true, stdin відкривається під час запуску контейнера, залишається порожнім, доки перший клієнт не приєднається до stdin, а потім залишається відкритим і приймає дані, доки клієнт не відʼєднається; після цього stdin закривається й залишається закритим до перезапуску контейнера.
  744e34c31f89a644 c3c991ec34246a24 A71AAA: Якщо цей прапорець дорівнює false, процес контейнера, що читає зі stdin, ніколи не отримає EOF.
  124778ca2988914d cf7c9b1aedda547a A13: Стандартно — false
io.k8s.api.core.v1.Container/terminationMessagePath:
- 4960b5bb1f21c922 A7A104: 'Необовʼязкове поле: шлях у файловій системі контейнера, за яким монтується файл для повідомлення про завершення роботи контейнера.'
  36b01107fc02b7d6 3d987bdfc4aa50a3 A74: Це повідомлення має стисло описувати підсумковий статус, наприклад невдалу перевірку твердження (assertion).
  ff63240be5fa0b5b f393e813f6073481 A41: Вузол обріже його, якщо воно перевищує 4096 байтів.
  27e5628b60b5c5a9 dc1e5ba46761b52d A56: Загальна довжина повідомлень усіх контейнерів не перевищуватиме 12 КБ.
  7122bdaa21334ada 79fff2405e103bc0 A26: Стандартно — /dev/termination-log.
  bd6ceb8b4527a87d d2ca280e92af802b A14: Не можна оновити.
- 0c48d61309af91f3 11A6A121: Необовʼязковий шлях у файловій системі контейнера, за яким монтується файл для повідомлення про завершення роботи контейнера.
  7e6d11e15384247a 3d987bdfc4aa50a3 A74: Це повідомлення має стисло описувати підсумковий статус, наприклад невдалу перевірку твердження (assertion).
  60b77288767d19fa f393e813f6073481 A41: Вузол обріже його, якщо воно перевищує 4096 байтів.
  5788e08460e23b23 dc1e5ba46761b52d A56: Загальна довжина повідомлень усіх контейнерів не перевищуватиме 12 КБ.
  bb2c5001d0b724b3 79fff2405e103bc0 A26: Стандартно — /dev/termination-log.
  3f0d63916675733d d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/terminationMessagePolicy:
- 96cbb816f95e0df2 A48: Вказує, як слід заповнювати повідомлення про завершення роботи.
  d1337ed53dcf9030 e79ea9b04c8999a3 A34A6A61: Якщо вибрано File, повідомленням у статусі контейнера стає вміст terminationMessagePath — і в разі успіху, і в разі збою.
  3c547923023af87a f40960361a29b5af A7A1A3A1A109: Якщо вибрано FallbackToLogsOnError, то в разі, коли файл повідомлення порожній, а контейнер завершився з помилкою, береться останній фрагмент журналу контейнера.
  56911ce67c446cd0 b4f2436ddb034167 A52: Цей фрагмент обмежено 2048 байтами або 80 рядками, залежно від того, що менше.
  58836f7761c84529 c531bbb112c4a528 A9A3: Стандартно — File.
  96c9f00338175ebd d2ca280e92af802b A14: Не можна оновити.
- 76483362c4527d60 124A6A16: означає, що повідомленням у статусі контейнера стануть останні записи його журналу, якщо контейнер завершився з помилкою, а файл terminationMessagePath порожній.
- 53671e19995a3e00 94A6A24: 'задає стандартну поведінку: коли контейнер завершується, повідомленням у його статусі стає вміст terminationMessagePath цього контейнера.'
- bb821a9b994c84f4 11A6A55: Вказує, як слід заповнювати повідомлення про завершення роботи.
  e951e960b204e1eb e79ea9b04c8999a3 A34A6A61: Якщо вибрано File, повідомленням у статусі контейнера стає вміст terminationMessagePath — і в разі успіху, і в разі збою.
  1cd994420e3776c1 f40960361a29b5af A7A1A3A1A109: Якщо вибрано FallbackToLogsOnError, то в разі, коли файл повідомлення порожній, а контейнер завершився з помилкою, береться останній фрагмент журналу контейнера.
  9465a50a2998c3a1 b4f2436ddb034167 A52: Цей фрагмент обмежено 2048 байтами або 80 рядками, залежно від того, що менше.
  fec4702b8bdda245 c531bbb112c4a528 A9A3: Стандартно — File.
  16e4ffc9ca08578e d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/tty:
- 2f9f254da1e0f7ba A34AAA34: Чи потрібно виділяти цьому контейнеру TTY; для цього поле 'stdin' також має дорівнювати true.
  c0b2dce0b1e1a97c cf7c9b1aedda547a A13: Стандартно — false.
- 2afdc99a4da2f1ed 47AAA34: Чи потрібно виділяти цьому контейнеру TTY; для цього поле 'stdin' також має дорівнювати true.
  017ace8fb6ca1f17 cf7c9b1aedda547a A13: Стандартно — false.
io.k8s.api.core.v1.Container/volumeDevices:
- 44a7381c1f20d69b 6A51: Список блокових пристроїв для контейнера.
io.k8s.api.core.v1.Container/volumeMounts:
- 1432605d4d9afa88 A43: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  87cc794c1f43740e d2ca280e92af802b A14: Не можна оновити.
- 57c7767b2919a969 6A55: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  3f31c5361c421ea4 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.Container/workingDir:
- d114f514cb704489 A25: Робоча тека контейнера.
  e04283b450358de2 f3073f35f0e705e7 A91: Якщо не вказано, діє стандартна тека, яку визначає середовище виконання контейнерів; її може бути задано в образі контейнера.
  3109dfdfdbad7098 d2ca280e92af802b A14: Не можна оновити.
- f8672268e4d66d56 7A7A25: Робоча тека контейнера.
  824037c8e0b34b8f f3073f35f0e705e7 A91: Якщо не вказано, діє стандартна тека, яку визначає середовище виконання контейнерів; її може бути задано в образі контейнера.
  6145589ec59670cc d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.ContainerExtendedResourceRequest:
- 2e200a4c33f3370a A8A7A7A76: Зіставляє імʼя контейнера та імʼя розширеного ресурсу з імʼям запиту на пристрій.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/containerName:
- 44985ec836c313bd A39: Імʼя контейнера, який запитує ресурси.
- 7f3233b8d83672ef 9A45: Імʼя контейнера, який запитує ресурси.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/requestName:
- e94089628461aa23 A30A7A41: Імʼя запиту, який у спеціальному обʼєкті ResourceClaim відповідає розширеному ресурсу.
- 6c49c50f6ab19b82 7A36A7A41: Імʼя запиту, який у спеціальному обʼєкті ResourceClaim відповідає розширеному ресурсу.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/resourceName:
- f6c8c07dd393ed56 A59AAA: Імʼя розширеного ресурсу, який надається цьому контейнеру через DRA.
- 41542bb460a1905b 8A65AAA: Імʼя розширеного ресурсу, який надається цьому контейнеру через DRA.
io.k8s.api.core.v1.ContainerImage:
- 28954c060b43bbc1 A22: Образ контейнера
io.k8s.api.core.v1.ContainerImage/names:
- 19820b186725dfbe A27: Імена, під якими відомий цей образ.
  6559d4acf2f90a30 75189c29a552092a 76: Наприклад, ["kubernetes.example/hyperkube:v1.0.7", "cloud-vendor.registry.example/cloud-vendor/hyperkube:v1.0.7"]
io.k8s.api.core.v1.ContainerImage/sizeBytes:
- e1c77f3ae67c37a1 A23: Розмір образу в байтах.
- 2f8fa05f8da1eacf 4A30: Розмір образу в байтах.
io.k8s.api.core.v1.ContainerPort:
- e22880e1dce4068b A8A43: Мережевий порт в окремому контейнері.
io.k8s.api.core.v1.ContainerPort/containerPort:
- bf2184464d0e7426 A28AA7: Номер порту, який потрібно відкрити на IP-адресі пода.
  97b3eddb1f7fee91 eb1ff3604f5961e2 A26: Це має бути допустимий номер порту, 0 < x < 65536.
- 0db034d66709233a 9A37AA7: Номер порту, який потрібно відкрити на IP-адресі пода.
  17112c7511dc041d eb1ff3604f5961e2 A26: Це має бути допустимий номер порту, 0 < x < 65536.
io.k8s.api.core.v1.ContainerPort/hostIP:
- ef1ab58e011d859e A7AA23: IP-адреса хоста, до якої потрібно привʼязати зовнішній порт.
- c204fce3ad43dcd0 4AA9AA23: IP-адреса хоста, до якої потрібно привʼязати зовнішній порт.
io.k8s.api.core.v1.ContainerPort/hostPort:
- 5d5eaf1f43f849e3 A28: Номер порту, який потрібно відкрити на хості.
  c0c36ecdc3168d6b 9f742ee0e69ca9a5 A37: Якщо вказано, це має бути допустимий номер порту, 0 < x < 65536.
  3f6c6099c963e950 3b4c011d9558935f A1A3A30A8A3: Якщо вказано HostNetwork, це значення має збігатися з ContainerPort.
  dd438a78b5816398 afa7d338e6623d26 A26: Більшості контейнерів це не потрібно.
- 58a2b1faa3369069 4A37: Номер порту, який потрібно відкрити на хості.
  52314be68415da31 9f742ee0e69ca9a5 A37: Якщо вказано, це має бути допустимий номер порту, 0 < x < 65536.
  ca2af6abce2531c2 3b4c011d9558935f A1A3A30A8A3: Якщо вказано HostNetwork, це значення має збігатися з ContainerPort.
  75409ac0cddd3b90 afa7d338e6623d26 A26: Більшості контейнерів це не потрібно.
io.k8s.api.core.v1.ContainerPort/name:
- 5dfdd91b6efe41de A22AAAAAAAAAAA21: Якщо вказано, імʼя має відповідати формату IANA_SVC_NAME і бути унікальним у межах пода.
  2b6bd00106602c35 ddac5bfcc6cecb3d A37: Кожен іменований порт у поді повинен мати унікальне імʼя.
  585a47090085b237 93cc1d3edde51d73 A42: За цим імʼям сервіси можуть посилатися на порт.
- cd1f507508e0c306 22: Імʼя порту.
  1f8b4c69d16d423a 5dfdd91b6efe41de A22AAAAAAAAAAA21: Якщо вказано, воно має відповідати формату IANA_SVC_NAME і бути унікальним у межах пода.
  0c733d6bc75b30e0 ddac5bfcc6cecb3d A37: Кожен іменований порт у поді повинен мати унікальне імʼя.
  d5814bcd6f2e13c2 93cc1d3edde51d73 A42: За цим імʼям сервіси можуть посилатися на порт.
io.k8s.api.core.v1.ContainerPort/protocol:
- 0d9461f42d3c67b5 A14: Протокол порту.
  42136c4f92ee96da 7f89963190506dcb A5AAAAAA2AAAA: Має бути UDP, TCP або SCTP.
  8d9c63a1bdc7fb67 e089e658b4aec1fb A9AAA: Стандартно — "TCP".
- 93557e81ccb2302e 28: Протокол порту.
  3ebbb13e57cb90ce 7f89963190506dcb A5AAAAAA2AAAA: Має бути UDP, TCP або SCTP.
  412ba8f817a24815 e089e658b4aec1fb A9AAA: Стандартно — "TCP".
io.k8s.api.core.v1.ContainerResizePolicy:
- 7440a6f0773b2810 A8A5A50: Політика зміни обсягу ресурсу контейнера.
io.k8s.api.core.v1.ContainerResizePolicy/resourceName:
- 27f18b8d545546bd A54: Імʼя ресурсу, до якого застосовується ця політика зміни обсягу.
  60a0db4c43547110 e38c40e808aafbd7 A23: 'Підтримувані значення: cpu, memory.'
- e485c64c774dda19 8A63: Імʼя ресурсу, до якого застосовується ця політика зміни обсягу.
  9fc83c16652a1304 e38c40e808aafbd7 A23: 'Підтримувані значення: cpu, memory.'
io.k8s.api.core.v1.ContainerResizePolicy/restartPolicy:
- c40e04413e9e932f A49: Політика перезапуску, що застосовується в разі зміни обсягу вказаного ресурсу.
  21d8444b56a751ad d1e0da80f195441c A25A2A7: Якщо не вказано, стандартно — NotRequired.
- 4b6f681814d79971 7A60: Політика перезапуску, що застосовується в разі зміни обсягу вказаного ресурсу.
  877d5f3039c61941 d1e0da80f195441c A25A2A7: Якщо не вказано, стандартно — NotRequired.
io.k8s.api.core.v1.ContainerRestartRule:
- 7f87a565313d1f4c A8A6A38: Описує, як обробляється завершення контейнера.
io.k8s.api.core.v1.ContainerRestartRule/action:
- 14df3a7550be22a7 A67: Дія після завершення контейнера, якщо вимоги виконано.
  2605614bfb2b2db0 e00c0c92dc624af7 A21A27: Єдине можливе значення — "Restart", тобто перезапустити контейнер.
- d1138e2288957d61 74: Дія після завершення контейнера, якщо вимоги виконано.
  a01b75a5f1951a01 e00c0c92dc624af7 A21A27: Єдине можливе значення — "Restart", тобто перезапустити контейнер.
io.k8s.api.core.v1.ContainerRestartRule/exitCodes:
- c2654200d8e1291a A44: Коди завершення, які перевіряються, коли контейнер припиняє роботу.
- f9dc754dc733a80a 4A49: Коди завершення, які перевіряються, коли контейнер припиняє роботу.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes:
- c44114d4809230b8 A8A6A3A1A3A72: Умова, яка за кодами завершення визначає, як обробляти контейнер, що припинив роботу.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/operator:
- 90d49ca62d118adb A73: Відношення між кодами завершення контейнера та вказаними значеннями.
  9ad1fe081ce04dec 0f48bb7964b96017 A16: 'Можливі значення:'
- e26b1c774af885c5 A75: 'In: вимогу виконано, якщо код завершення контейнера входить до набору вказаних значень.'
- 8ffbf180fa9936fd A2A78: 'NotIn: вимогу виконано, якщо код завершення контейнера не входить до набору вказаних значень.'
- 4f26840e0a9c28c0 82: Відношення між кодами завершення контейнера та вказаними значеннями.
  b2737b63961aefb0 0f48bb7964b96017 A16: 'Можливі значення:'
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/values:
- 20310b1ed8fa40ea A50: Набір значень, з якими звіряються коди завершення контейнера.
  a5a1494a7c56bad6 33d3cb1429805e8c A23: Дозволено щонайбільше 255 елементів.
- ba9a57e937fe58df 57: Набір значень, з якими звіряються коди завершення контейнера.
  8763a7a7b9a53702 33d3cb1429805e8c A23: Дозволено щонайбільше 255 елементів.
io.k8s.api.core.v1.ContainerState:
- 5b093e9f97e5288b A8A34: Можливий стан контейнера.
  0198d359120461d7 a46dd47496a6c10f A32: Можна вказати лише одне з полів.
  b310955209643f69 0a355b9dc1964f10 A37A8A4A6: Якщо не вказано жодного, стандартний стан — ContainerStateWaiting.
io.k8s.api.core.v1.ContainerState/running:
- 26bbe482ef52799b A28: Відомості про контейнер, що працює
- aa8f75b2bce5291c 38: Відомості про контейнер, що працює
io.k8s.api.core.v1.ContainerState/terminated:
- ef0303613da6b0f2 A31: Відомості про контейнер, що завершив роботу
- 23a296cb2ad28538 44: Відомості про контейнер, що завершив роботу
io.k8s.api.core.v1.ContainerState/waiting:
- 865b0a44db2481cc A28: Відомості про контейнер у стані очікування
- 50e3fc0971efaaad 38: Відомості про контейнер у стані очікування
io.k8s.api.core.v1.ContainerStateRunning:
- 61938837e391a395 A8A4A33: Стан контейнера, що працює.
io.k8s.api.core.v1.ContainerStateRunning/startedAt:
- 9fd18268298028ad A38: Час останнього (пере)запуску контейнера
- 38cc204e7a68042f 7A45: Час останнього (пере)запуску контейнера
io.k8s.api.core.v1.ContainerStateTerminated:
- b7aabdff12b2ec31 A8A4A39: Стан контейнера, що завершив роботу.
io.k8s.api.core.v1.ContainerStateTerminated/containerID:
- fe1cee23993ea0db A9AA26: Ідентифікатор контейнера у форматі '<type>://<container_id>'
- b0029cf8db129da2 9AA15AA26: Ідентифікатор контейнера у форматі '<type>://<container_id>'
io.k8s.api.core.v1.ContainerStateTerminated/exitCode:
- a39a064082662a3f A45: Код, з яким контейнер востаннє завершив роботу
- bce94228bff34557 4A54: Код, з яким контейнер востаннє завершив роботу
io.k8s.api.core.v1.ContainerStateTerminated/finishedAt:
- 5cc6b181d02203ea A36: Час, коли контейнер востаннє завершив роботу
- 53f9920910fe9791 8A43: Час, коли контейнер востаннє завершив роботу
io.k8s.api.core.v1.ContainerStateTerminated/message:
- dfe24276456e3faf A47: Повідомлення про останнє завершення роботи контейнера
io.k8s.api.core.v1.ContainerStateTerminated/reason:
- d0009c8b543f80b2 47: Причина останнього завершення роботи контейнера (стисло)
- 660406791c455ff3 42: Причина останнього завершення роботи контейнера
io.k8s.api.core.v1.ContainerStateTerminated/signal:
- 49710478d7ca95bb A41: Сигнал, з яким контейнер востаннє завершив роботу
io.k8s.api.core.v1.ContainerStateTerminated/startedAt:
- a646d3f92293af75 A48: Час попереднього запуску контейнера
- 4709a0cf8a9d3af4 7A55: Час попереднього запуску контейнера
io.k8s.api.core.v1.ContainerStateWaiting:
- b7d84e7e58800de1 A8A4A33: Стан очікування контейнера.
io.k8s.api.core.v1.ContainerStateWaiting/message:
- fce591f91d04ff48 A45: Повідомлення про те, чому контейнер ще не працює.
io.k8s.api.core.v1.ContainerStateWaiting/reason:
- d762cc3a0bcbfe2a 38: Причина, з якої контейнер ще не працює (стисло).
- 7927eafec022a620 33: Причина, з якої контейнер ще не працює.
io.k8s.api.core.v1.ContainerStatus:
- 59f63bf54803d828 A8A54: Відомості про поточний статус цього контейнера.
io.k8s.api.core.v1.ContainerStatus/allocatedResources:
- 755cd5fd6fd5f73b A8A71: Обчислювальні ресурси, які вузол виділив цьому контейнеру.
  cf0a1920a310ef24 d0f85087ddb66f14 A21A8A8A78: kubelet записує в це поле значення Container.Resources.Requests щоразу, коли под або бажана зміна його розміру успішно проходить допуск.
io.k8s.api.core.v1.ContainerStatus/allocatedResourcesStatus:
- 2961a6ca3b11efcc A8A8A58A2: Статус різних ресурсів, виділених цьому поду.
io.k8s.api.core.v1.ContainerStatus/containerID:
- 497c906becda3e6c A8AA5AA40: Ідентифікатор контейнера у форматі '<type>://<container_id>'.
  6e5002d5aeee00b8 3b79a52d40271a01 A49A12AAAAAA20: Тут type — ідентифікатор середовища виконання контейнерів, який повертає виклик Version у CRI API (наприклад, "containerd").
io.k8s.api.core.v1.ContainerStatus/image:
- ffe4639a8eca4cb8 A54: Імʼя образу, з якого запущено контейнер.
  37c034752e7dcb42 25246db4a97834d5 A44A2A38: Цей образ може не збігатися з вказаним у PodSpec, оскільки середовище виконання могло уточнити посилання на нього.
  109855049933acc0 3b6cabd5b9bbe66c A52: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images.'
io.k8s.api.core.v1.ContainerStatus/imageID:
- 7e1e4fe5608020de A4AA10AA20: Ідентифікатор образу контейнера.
  91d7d183f6ffade3 7355cd2ea9c182f8 A7AA19AA19A2A38: Може не збігатися з ідентифікатором образу, вказаного в PodSpec, оскільки середовище виконання могло уточнити посилання на образ.
io.k8s.api.core.v1.ContainerStatus/lastState:
- 5a85db5315a2a95d A3A10A84: Стан контейнера на момент останнього завершення роботи; допомагає діагностувати аварійні зупинки й перезапуски.
  e41f50f874896cf5 213fd16d5a68bbca A53A6A6: Це поле не заповнюється, якщо контейнер усе ще працює, а RestartCount дорівнює 0.
- ad14d67aedc1876a 4A84: Стан контейнера на момент останнього завершення роботи; допомагає діагностувати аварійні зупинки й перезапуски.
  5fd591f53b89b7b7 213fd16d5a68bbca A53A6A6: Це поле не заповнюється, якщо контейнер усе ще працює, а RestartCount дорівнює 0.
io.k8s.api.core.v1.ContainerStatus/name:
- 60999ea7ba0615f4 A6AAAAAAAA39: Унікальне імʼя контейнера у форматі DNS_LABEL.
  205865c228b9d96e 755fca1cd390c4ce A60: Кожен контейнер у поді повинен мати імʼя, унікальне серед контейнерів усіх типів.
  2a951aacdfeced78 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.ContainerStatus/ready:
- cee283e09c01083a A67: Вказує, чи проходить контейнер наразі перевірку готовності.
  371077a27d0b956c a9d3a1c855d11e7c A47: Значення змінюється за результатами чергових проб готовності.
  2fc75797b0cdc17a ef9ebe4c82fa03bd A86A11: Якщо проб готовності не вказано, це поле стандартно набуває значення true, щойно контейнер повністю запуститься (див. поле Started).
- 91fdf12cfe575e58 A72: Як правило, за цим значенням визначають, чи готовий контейнер приймати трафік.
io.k8s.api.core.v1.ContainerStatus/resources:
- 2f7d81a72ead5476 A154: Запити й ліміти обчислювальних ресурсів, які вдалося застосувати до запущеного контейнера після його старту або успішної зміни розміру.
io.k8s.api.core.v1.ContainerStatus/restartCount:
- 77f884bed950a8d6 A6A53: Кількість перезапусків контейнера.
  fbcf684aa951dd29 3cbd50b6e9b3efd1 A125: kubelet намагається завжди збільшувати це значення, але інколи через перезапуск вузла дані про стан втрачаються, і тоді значення може бути скинуто до 0.
  6f599635be80fee1 a297cba9f4bfe949 A22: Значення ніколи не буває відʼємним.
io.k8s.api.core.v1.ContainerStatus/started:
- c9aa6b50c3483827 A52A41: Вказує, чи виконав контейнер хук життєвого циклу postStart і чи пройшов пробу запуску.
  f646a89d7f78e269 6083d1a9b095df60 A40A26: Спочатку дорівнює false і стає true після того, як пробу startupProbe визнано успішною.
  aaf754635b8ff04c 8a049f9a6478657e A71: Скидається до false, якщо контейнер перезапускається або kubelet тимчасово втрачає дані про стан.
  77afe8a35540fecc c96b4a1462e94081 A35: В обох випадках проби запуску виконуватимуться знову.
  77f4d9f4157557c5 063d05c3fd029d6e A24A53A17: Завжди дорівнює true, якщо startupProbe не визначено, а контейнер працює й уже виконав хук життєвого циклу postStart.
  58710873502b011b 992fa29745de40b9 A38: Значення null потрібно трактувати так само, як false.
io.k8s.api.core.v1.ContainerStatus/state:
- 18d41d4e22f55d37 A50: Відомості про поточний стан контейнера.
io.k8s.api.core.v1.ContainerStatus/stopSignal:
- 1642026ebac4eed3 A3A50: Фактичний сигнал зупинки цього контейнера
io.k8s.api.core.v1.ContainerStatus/user:
- bf3a2be3545c27d5 A84: Ідентифікаційні дані користувача, початково призначені першому процесу контейнера
io.k8s.api.core.v1.ContainerStatus/volumeMounts:
- 0e023f9a2765f67f A19: Статус монтування томів.
- fa0d78c794cdaab1 6A38: Статус монтування томів.
io.k8s.api.core.v1.ContainerUser:
- a0e62c6f54f8ca2f A8A36: Ідентифікаційні дані користувача
io.k8s.api.core.v1.ContainerUser/linux:
- f651beaf06be70ad A83A4: Ідентифікаційні дані користувача, початково призначені першому процесу кожного контейнера у Linux.
  2babd1df8a8f33d7 de507836a1e175b1 A79: Зауважте, що під час роботи фактичні ідентифікаційні дані можуть змінитися, якщо процес має для цього достатньо привілеїв.
io.k8s.api.core.v1.DaemonEndpoint:
- e9dd6bcd294ca0c1 A5A38A13: Відомості про одну точку доступу демона.
io.k8s.api.core.v1.DaemonEndpoint/Port:
- 16ddb12b938051c0 A27: Номер порту цієї точки доступу.
io.k8s.api.core.v1.DownwardAPIProjection:
- 763a509badf0295a A17AAA37: Інформація downward API для проєцьованого тому.
  b348680039bec4be 7e2d97d2ff49b6e1 A33AAA33: Зауважте, що це те саме, що й джерело тому downwardAPI, але без змоги задати стандартні права доступу.
io.k8s.api.core.v1.DownwardAPIProjection/items:
- f6c07c761eed1547 A13A7AAAA9: Список файлів DownwardAPIVolume
io.k8s.api.core.v1.DownwardAPIVolumeFile:
- 6fb0790b711683e5 A7AAAA5A60: Дані для створення файлу, що містить поле пода
io.k8s.api.core.v1.DownwardAPIVolumeFile/fieldRef:
- 0f2400bc0e6fde2c A7A72: 'Обовʼязкове поле: вибирає поле пода; підтримуються лише annotations, labels, name, namespace і uid.'
- c8d1adba06f396e6 5A75: Вибирає поле пода; підтримуються лише annotations, labels, name, namespace і uid.
  082e15bd42d89dff d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.core.v1.DownwardAPIVolumeFile/mode:
- e2931f2ed8d65bde A98: 'Необовʼязкове поле: біти прав доступу для цього файлу; значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511.'
  dbb2812e3353fb95 5273ea850a4581df AAAA32AAAA32: YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом.
  44fa142e97bb32da f8714759f6e953c9 A29A13: Якщо не вказано, буде використано defaultMode цього тому.
  8b3c1d9e19366cd1 cf88f3d682df95c3 A63A37: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.
- c98412434f06a210 105: 'Необовʼязкове поле: біти прав доступу для цього файлу; значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511.'
  f92deca627a6fab7 5273ea850a4581df AAAA32AAAA32: YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом.
  1c13f6cc33a34eec f8714759f6e953c9 A29A13: Якщо не вказано, буде використано defaultMode цього тому.
  5072174b3a022b50 cf88f3d682df95c3 A63A37: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.
io.k8s.api.core.v1.DownwardAPIVolumeFile/path:
- f330fb1af91cc29c A7A44: 'Обовʼязкове поле: відносний шлях до файлу, який буде створено.'
  03331dabceff8658 a400544d8f608be0 A32: Не повинен бути абсолютним або містити елемент '..'.
  b3196d5f2c8176f3 e7d7b75e961601dd A15: Має бути в кодуванні utf-8.
  2c8596a41611c0f3 0ab6de17477410cf A44: Перший елемент відносного шляху не повинен починатися з '..'
- c1e7bf419b4edb9b 45: Відносний шлях до файлу, який буде створено.
  7d80156ac0125757 a400544d8f608be0 A32: Не повинен бути абсолютним або містити елемент '..'.
  dc1b91d9086856f3 e7d7b75e961601dd A15: Має бути в кодуванні utf-8.
  2016687e0c86dbcf 0ab6de17477410cf A44: Перший елемент відносного шляху не повинен починатися з '..'
io.k8s.api.core.v1.DownwardAPIVolumeFile/resourceFieldRef:
- 8e86bf27c06d91b6 A129: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, requests.cpu і requests.memory).'
- b72e07c267061089 8A4A132: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, requests.cpu і requests.memory).'
io.k8s.api.core.v1.DownwardAPIVolumeSource:
- 48be30a1442ebe1c A7AAAA5A40AAA4: Том, що містить інформацію downward API.
  f34a80a5ac6f26c9 abccd6f531c68291 A7AAA36AAA14: Томи downward API підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.DownwardAPIVolumeSource/defaultMode:
- c752749ef16bf10e A43A6A58A52AAAA32AAAA32A9A50A63A37: 'Необовʼязкове поле: стандартні біти прав доступу для створених файлів. Значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511. YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом. Стандартно — 0644. На теки в шляху це поле не впливає. Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.'
- 15db87abdab119e6 7A41A6A58A52AAAA32AAAA32A9A50A63A37: 'Необовʼязкове поле: стандартні біти прав доступу для створених файлів. Значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511. YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом. Стандартно — 0644. На теки в шляху це поле не впливає. Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.'
io.k8s.api.core.v1.DownwardAPIVolumeSource/items:
- 514b0e70f18874fa A21AAA10: Список файлів тому downward API
io.k8s.api.core.v1.EmptyDirVolumeSource:
- ad5aa3dd3e81ce73 A32: Порожня тека для пода.
  f07df8baf7640820 d989d40e75b34b8e A49AAA14: Такі томи підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.EmptyDirVolumeSource/medium:
- 21aae9ca3607ce98 62: Тип носія, на якому слід розмістити цю теку.
  09211f9913288bf0 75eaad761a0f2d6f A47: Стандартно — "", тобто стандартний носій вузла.
  7767a9c41dffbf58 cd2c505c2e018dc4 A27A5: Має бути порожнім рядком (стандартно) або Memory.
  84fef989f977c854 f5822aa409e101e3 A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EmptyDirVolumeSource/mode:
- 2db39ed7552fe954 41A30: Біти прав доступу до теки emptyDir у числовому записі (наприклад, 0755, 01777).
  d2f1f68af9a7fac4 87bc6a0a78b06e8c A21: Значення має бути в діапазоні від 0000 до 01777.
  134408a9cab581fb 9e1e56b984485503 A23: Якщо не вказано, стандартно — 0777.
  46ecfb8d200c3728 5c7de112f0bd69de A63A4: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup.
  45a0c091feb767a7 544741baf80e94cf A3A20A47: Якщо вказано fsGroup, права доступу fsGroup перевизначають задані тут.
  5f5fea22f53716ec c07e0fe791a264c7 A21A6: У Windows це поле не діє.
  3af165600edd43a6 58cac66853ed10b3 A26A4A2A5A25: Це альфа-поле, яке потребує ввімкненої функціональної можливості EmptyDirVolumeMode.
io.k8s.api.core.v1.EmptyDirVolumeSource/sizeLimit:
- 6eed47d94bfba13b 4A49A4A8: Загальний обсяг локального сховища, потрібний для цього тому EmptyDir.
  d5b2e7c741d64ab7 86fc6726a9c0cf4c A42: Ліміт розміру діє і тоді, коли носієм є памʼять.
  61ae24ce2d807973 df8193d6a04ccf93 A28A4A34A3A61: 'Розмір EmptyDir у памʼяті обмежено меншим із двох значень: вказаного тут SizeLimit і суми лімітів памʼяті всіх контейнерів у поді.'
  59bd4a8ccd8182e4 9b8a87a9b544c86f A47: Стандартно — nil, тобто ліміт не визначено.
  fe67030f76c47d5f f5822aa409e101e3 A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EndpointAddress:
- 1416575c616966d0 A7A33AA7: Кортеж, що описує одну IP-адресу.
  95bc262385c2d601 dd214636059ff1e2 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.33+.'
- 1416575c616966d0 A7A33AA7: Кортеж, що описує одну IP-адресу.
io.k8s.api.core.v1.EndpointAddress/hostname:
- e3ad8d889f2000cd A2A21: Імʼя хоста цієї точки доступу
io.k8s.api.core.v1.EndpointAddress/ip:
- b78e47ba333b5e46 A2AA14: IP-адреса цієї точки доступу.
  f0f1fcbb00c580be f323249f119cc290 A54: Не може бути адресою loopback (127.0.0.0/8 або ::1), адресою link-local (169.254.0.0/16 або fe80::/10) чи груповою адресою link-local (224.0.0.0/24 або ff02::/16).
io.k8s.api.core.v1.EndpointAddress/nodeName:
- 578b93460e871815 A7A22: 'Необовʼязкове поле: вузол, на якому розміщено цю точку доступу.'
  3ba8fe8abcd124a3 35c9c61f016f1d44 A44: За цим полем можна визначити точки доступу, локальні для вузла.
io.k8s.api.core.v1.EndpointAddress/targetRef:
- 96cdff4953000448 A36: Посилання на обʼєкт, що надає точку доступу.
io.k8s.api.core.v1.EndpointPort:
- c9387aa0e602c477 A7A35: Кортеж, що описує один порт.
  a94dda4fca399d68 dd214636059ff1e2 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.33+.'
- c9387aa0e602c477 A7A35: Кортеж, що описує один порт.
io.k8s.api.core.v1.EndpointPort/name:
- 0854a9468234d97e A16: Імʼя цього порту.
  7300a7ebe4ca0f84 19dfe31571546ee1 A42A6A3: Має збігатися з полем 'name' у відповідному ServicePort.
  a7624d7a409d015c df975193e4f69aaf A6AAAAAAAA: Має відповідати формату DNS_LABEL.
  91f29ee7376f3a66 b5f80c77bc759764 A29: Необовʼязкове лише тоді, коли визначено один порт.
io.k8s.api.core.v1.EndpointPort/port:
- dfecbf00ac62b5c7 A25: Номер порту точки доступу.
io.k8s.api.core.v1.EndpointPort/protocol:
- 1c6ae3a7598228eb A2AA19: IP-протокол цього порту.
  0c59b93fe0ada01d 7f89963190506dcb A5AAAAAA2AAAA: Має бути UDP, TCP або SCTP.
  8918e654ea840914 9ffe818fc107bf8e A8AAA: Стандартно — TCP.
io.k8s.api.core.v1.EndpointSubset:
- a57aa7d011f5b6df A7A45: Група адрес зі спільним набором портів.
  1067377802b17148 c84eabf703890c32 A29A17A9A4: Повна множина точок доступу є декартовим добутком Addresses x Ports.
  a416f9c1c58ad4d7 0719f194e222929c A14: 'Наприклад, якщо задано:'
- dfdc42d86f680b9a A38: 'Отриману множину точок доступу можна подати так:'
- dd214636059ff1e2 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.33+.'
io.k8s.api.core.v1.EndpointSubset/addresses:
- 3fe75f3aa7d1ca50 AA54: Позначені як готові IP-адреси, на яких доступні відповідні порти.
  ca46e8a990f662e6 10feb42a2faa59a4 A70: Слід вважати, що балансувальники навантаження та клієнти можуть безпечно використовувати ці точки доступу.
io.k8s.api.core.v1.EndpointSubset/notReadyAddresses:
- 21f155664d2390c6 AA169: IP-адреси, які надають відповідні порти, але наразі не позначені як готові, бо ще не завершено запуск або нещодавно не пройдено перевірку готовності чи життєздатності.
io.k8s.api.core.v1.EndpointSubset/ports:
- 4c0160cf83a0b961 A31AA9: Номери портів, доступних на відповідних IP-адресах.
io.k8s.api.core.v1.Endpoints:
- 6637cd12b82d13bb A61: Набір точок доступу, які власне й забезпечують роботу сервісу.
  77a805c97c03be7b 50d858e0985ecc7f A6: 'Приклад:'
- 5dd7ec193776996f A17AAA36A14: Цей API збережено задля сумісності; він містить відомості не про всі функції Service.
  54ae87c75214d051 c0db7f4aaaa08bbb A12A7A31A15: Щоб отримати повну інформацію про точки доступу Service, використовуйте discoveryv1.EndpointSlice.
- dd214636059ff1e2 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.33+.'
  d4bd7ba405ad878f 775926acda65916c A12A7A4: Використовуйте discoveryv1.EndpointSlice.
io.k8s.api.core.v1.Endpoints/subsets:
- 056595513fea6f3e A41: Множина всіх точок доступу є обʼєднанням усіх підмножин.
  601c1dcc8ad0e418 1b198feaaa785405 A42AA10: Адреси розподіляються між підмножинами за спільними IP-адресами.
  a800fc348bf32b2c a8e663be891da2b0 A181: Якщо адреса має кілька портів, з яких одні готові, а інші — ні (бо належать різним контейнерам), то з різними портами вона потрапить до різних підмножин.
  fbe5211a29372ac5 b8697286fac81aaf A24A11A2A4A23: Жодна адреса не зʼявиться одночасно в Addresses і NotReadyAddresses тієї самої підмножини.
  2419298f97a915fb d23189876d2502d1 A42: Набори адрес і портів, з яких складається сервіс.
io.k8s.api.core.v1.EndpointsList:
- 0fd1a2570e5951f0 A8A21: Список точок доступу.
  c2344b32231af4d3 dd214636059ff1e2 A9A3AAA15: 'Застаріло: цей API не рекомендовано використовувати у v1.33+.'
- 0fd1a2570e5951f0 A8A21: Список точок доступу.
io.k8s.api.core.v1.EndpointsList/items:
- b55d3b75eb1405c8 A14: Список точок доступу.
io.k8s.api.core.v1.EnvFromSource:
- 9dd57070614ccb07 A2A3A32A5A5A6: Джерело набору обʼєктів ConfigMap або Secret
- d9644e8e39be7428 A2A3A32A5A3: Джерело набору обʼєктів ConfigMap
io.k8s.api.core.v1.EnvFromSource/configMapRef:
- ee5e3c78b21e6e6a A2A5A14: Обʼєкт ConfigMap, з якого беруться значення
- 33c6cacd186094f2 6A2A7A5A14: Обʼєкт ConfigMap, з якого беруться значення
io.k8s.api.core.v1.EnvFromSource/prefix:
- a387d6f84a6c3974 A54: Необовʼязковий текст, що додається на початку імені кожної змінної середовища.
  4830734b01effd40 8493505dcfc69dc2 A23AAAAA16: Може складатися з будь-яких друкованих символів ASCII, крім '='.
- a387d6f84a6c3974 A54: Необовʼязковий текст, що додається на початку імені кожної змінної середовища.
  15576ad89e25d9f0 b1ace7479ff9856d A6AAAAAAAAAAA: Має відповідати формату C_IDENTIFIER.
- 3ce96f642122f213 A42A5A2: Необовʼязковий ідентифікатор, що додається на початку кожного ключа з ConfigMap.
  db9e2203735c3242 b1ace7479ff9856d A6AAAAAAAAAAA: Має відповідати формату C_IDENTIFIER.
- 2c50652e2217a566 58: Текст, що додається на початку імені кожної змінної середовища.
  5f40f1a9c5b9c14d 8493505dcfc69dc2 A23AAAAA16: Може складатися з будь-яких друкованих символів ASCII, крім '='.
io.k8s.api.core.v1.EnvFromSource/secretRef:
- 056225030d5ba541 A2A17: Обʼєкт Secret, з якого беруться значення
- 879158e925b98670 6A7A17: Обʼєкт Secret, з якого беруться значення
io.k8s.api.core.v1.EnvVar:
- f8b4fa7208638665 A2A43A8: Змінна середовища в контейнері.
io.k8s.api.core.v1.EnvVar/name:
- f4bdcd1ad6125a18 A27: Імʼя змінної середовища.
  24202d7a3c5cf668 8493505dcfc69dc2 A23AAAAA16: Може складатися з будь-яких друкованих символів ASCII, крім '='.
- f4bdcd1ad6125a18 A27: Імʼя змінної середовища.
  768f2fb30d8cab1a b1ace7479ff9856d A6AAAAAAAAAAA: Має відповідати формату C_IDENTIFIER.
- dcc49a19e5aad0e7 37: Імʼя змінної середовища.
  1b4f9e926439ae12 8493505dcfc69dc2 A23AAAAA16: Може складатися з будь-яких друкованих символів ASCII, крім '='.
io.k8s.api.core.v1.EnvVar/value:
- e393ca331fbfa5fa A17AAAAAAA103: Посилання на змінні $(VAR_NAME) замінюються значеннями раніше визначених змінних середовища контейнера та змінних середовища сервісів.
  f7a402d3b1e8063e 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  b62d9217313b7a40 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  4156eeb8faeaca2e 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  52d29f20bf2639d0 cc460d215555efdc A9: Стандартно — "".
- f69145e581718681 39: Значення змінної середовища.
  f60f5fdad847842b e393ca331fbfa5fa A17AAAAAAA103: Посилання на змінні $(VAR_NAME) замінюються значеннями раніше визначених змінних середовища контейнера та змінних середовища сервісів.
  052503df6900d16e 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  669844e9ef28e411 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  cc3d38f69696fc1c 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  fd1e72b4798e4a3e cc460d215555efdc A9: Стандартно — "".
io.k8s.api.core.v1.EnvVar/valueFrom:
- b5ff4f604e2bda40 A36: Джерело значення змінної середовища.
  15702df8cf7811ce 00d78d9617d95467 A28: Не можна використовувати, якщо поле value не порожнє.
- 010e2e630a93ce60 5A45: Джерело значення змінної середовища.
  a4a90ce6ffc7a138 00d78d9617d95467 A28: Не можна використовувати, якщо поле value не порожнє.
io.k8s.api.core.v1.EnvVarSource:
- 98d19997e32dac49 A2A2A37A2A2: Джерело значення для EnvVar.
io.k8s.api.core.v1.EnvVarSource/configMapKeyRef:
- 3cf6285425bca3ef A13A5A2: Вибирає ключ обʼєкта ConfigMap.
- f5edc3bba8c734eb 6A2A2A16A5A2: Вибирає ключ обʼєкта ConfigMap.
io.k8s.api.core.v1.EnvVarSource/fieldRef:
- 3da60572a8fa8753 A71AAA19AAA8A14A6A13AA9AA9AA1: 'Вибирає поле пода: підтримуються metadata.name, metadata.namespace, `metadata.labels[''<KEY>'']`, `metadata.annotations[''<KEY>'']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.'
- fb02a216454b8d40 5A74AAA19AAA8A14A6A13AA9AA9AA1: 'Вибирає поле пода: підтримуються metadata.name, metadata.namespace, `metadata.labels[''<KEY>'']`, `metadata.annotations[''<KEY>'']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.'
io.k8s.api.core.v1.EnvVarSource/fileKeyRef:
- f141d2a8c04833d6 A3A2A25: Вибирає ключ із файлу змінних середовища.
  cb1bb2f4ddc5bb23 5f9586d1e2f5e59f A10A2A26: Потребує ввімкненої функціональної можливості EnvFiles.
io.k8s.api.core.v1.EnvVarSource/resourceFieldRef:
- be13ea8e13824855 A175: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory і requests.ephemeral-storage).'
- d5fdb27852513838 8A4A178: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory і requests.ephemeral-storage).'
io.k8s.api.core.v1.EnvVarSource/secretKeyRef:
- fe6e277bd43fee92 A37: Вибирає ключ обʼєкта Secret у просторі імен пода
- fcbcdafe889fc307 6A2A40: Вибирає ключ обʼєкта Secret у просторі імен пода
io.k8s.api.core.v1.EphemeralContainer:
- 7fec7e8e884c410d A1A8A54A43: Тимчасовий контейнер, який можна додати до наявного пода, щоб користувач міг виконати певні дії, як-от налагодження.
  a666c18dbdffe411 c88cffd621354d65 A98A22: Ефемерні контейнери не мають гарантій щодо ресурсів чи планування, і їх не буде перезапущено, коли вони завершаться або коли под буде вилучено чи перезапущено.
  2dcadcd1f41d1072 9678d333b977ea7f A18A33A31: Якщо через ефемерний контейнер под перевищить виділений йому обсяг ресурсів, kubelet може виселити цей под.
- 4b4c60ab2b20e5e3 A72A2: Щоб додати ефемерний контейнер, використовуйте підресурс ephemeralcontainers наявного пода.
  296b389a73c91195 cbb5300402240ad4 A44: Ефемерні контейнери не можна вилучати чи перезапускати.
io.k8s.api.core.v1.EphemeralContainer/args:
- 255a55c9e1cb2304 A23: Аргументи точки входу.
  fed52c9353a6f76b 00e15c420dd7da32 A8AAA25: Якщо їх не вказано, використовується CMD образу.
  3a1fdb821093498b 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  5808406d0efcfd72 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  e947fb197867b474 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  70eb2607fb7f2560 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  fcccbd0323afc4ce d2ca280e92af802b A14: Не можна оновити.
  1341d7c37439d8fe 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- d781088dbe15958f 34: Аргументи точки входу.
  b5301b210512a871 00e15c420dd7da32 A8AAA25: Якщо їх не вказано, використовується CMD образу.
  ec255fffd56e7806 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  6fb18042e1bfda06 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  93a89756906d2b0f 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  95ef7ad7544b4250 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  e49c8838cd790907 d2ca280e92af802b A14: Не можна оновити.
  61c2908864a0528e 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/command:
- f0a358a49e22cba0 A14: Точка входу у вигляді масиву.
  9fa4ed78f5175d7c 1096136a63d9b09b A22: Виконується без командної оболонки.
  f10e33859caea55c 66dde5f777fb3b5c A8AAAAAAAAAA25: Якщо її не вказано, використовується ENTRYPOINT образу.
  187c4813be95b5f5 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  bad4b67f047d777d 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  394f96c81e4c38dd 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  e0c13a31201c0c47 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  a5f9c2d89030ac1c d2ca280e92af802b A14: Не можна оновити.
  2039b5481b46a06f 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
- 4586e61e9a48701f 27: Точка входу у вигляді масиву.
  4ea3d427c05d9b15 1096136a63d9b09b A22: Виконується без командної оболонки.
  48a8be5526d64328 66dde5f777fb3b5c A8AAAAAAAAAA25: Якщо її не вказано, використовується ENTRYPOINT образу.
  b633855f8c81327c 745cfe46bc49d925 A17AAAAAAA40: Посилання на змінні $(VAR_NAME) замінюються значеннями із середовища контейнера.
  6f337ad1fdd3adb7 20a433a2d5d47eb8 A69: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  d2bd50a0da2d8c3f 5bf9b269a48a6436 A49AAAAAAA8AAAAAAA27AAAAAAA: 'Два символи $$ замінюються одним $, що дає змогу екранувати синтаксис $(VAR_NAME): "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  f89953cb77ffebf5 6856bfd02a9073fa A76: Екрановані посилання ніколи не замінюються, незалежно від того, існує змінна чи ні.
  1fcf1b42d8fcc1c5 d2ca280e92af802b A14: Не можна оновити.
  d47507bf69e13c7d 93484592f573b2d8 A107: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/hostCgroupNamespace:
- a817d10e0a5fe89b 4A5A42: Для ефемерних контейнерів не можна задавати hostCgroupNamespace.
io.k8s.api.core.v1.EphemeralContainer/image:
- 047d09559619eeaf A17: Імʼя образу контейнера.
  e5f309fb2544143e 3b6cabd5b9bbe66c A52: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images'
- d66ecd1035fd26b5 28: Імʼя образу контейнера.
  3ffed7e6c46a9baf 3b6cabd5b9bbe66c A52: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images'
io.k8s.api.core.v1.EphemeralContainer/lifecycle:
- 590a5a3bd82b67d1 A42: Для ефемерних контейнерів не можна задавати Lifecycle.
io.k8s.api.core.v1.EphemeralContainer/livenessProbe:
- c9dfcc8b3facaffc A40: Для ефемерних контейнерів не можна задавати проби.
- 1183bb686a6576a2 8A38: Для ефемерних контейнерів не можна задавати livenessProbe.
io.k8s.api.core.v1.EphemeralContainer/name:
- ee57058433cfe2c0 A38AAAAAAAA: Імʼя ефемерного контейнера у форматі DNS_LABEL.
  d3852468ed3917f6 acac1c508d16b752 A73: 'Це імʼя має бути унікальним серед усіх контейнерів: звичайних, ефемерних і контейнерів ініціалізації.'
io.k8s.api.core.v1.EphemeralContainer/ports:
- 562d73bbb1f63c42 A39: Для ефемерних контейнерів не можна задавати порти.
io.k8s.api.core.v1.EphemeralContainer/readinessProbe:
- 8cfff41fad9032ce 9A38: Для ефемерних контейнерів не можна задавати readinessProbe.
io.k8s.api.core.v1.EphemeralContainer/resizePolicy:
- 63e0769a6561c420 A35: Політика зміни обсягу ресурсів контейнера.
- 0016e7ee3249c812 6A46: Політика зміни обсягу ресурсів контейнера.
io.k8s.api.core.v1.EphemeralContainer/resources:
- 73deb3f7229a7ae6 A43: Для ефемерних контейнерів не можна задавати ресурси.
  04cefeac366e1938 41aac8b07277203b A59: Такі контейнери використовують вільні ресурси, уже виділені поду.
io.k8s.api.core.v1.EphemeralContainer/restartPolicy:
- e62285b3d7119879 A78: Політика, що керує перезапуском кожного окремого контейнера в поді.
  8ff3a25e82b7f5db 1db0c092a48cfaa9 A41: Це поле не можна задавати для ефемерних контейнерів.
- e62285b3d7119879 A78: Політика, що керує перезапуском кожного окремого контейнера в поді.
  539f07691cd81180 90fe4c9f8580a5be A32: Таку політику можна задавати лише для контейнерів ініціалізації.
  0ab40c1ddaa79b2f 1db0c092a48cfaa9 A41: Це поле не можна задавати для ефемерних контейнерів.
- 0086b03672732aff 7A89: Політика, що керує перезапуском кожного окремого контейнера в поді.
  aae1ab82f06bac52 1db0c092a48cfaa9 A41: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/restartPolicyRules:
- 3dae59d6b3306f30 A80: Список правил, які визначають, чи слід перезапустити контейнер після його завершення.
  7dc97b9b6aed8edb 1db0c092a48cfaa9 A41: Це поле не можна задавати для ефемерних контейнерів.
- c83f7d4672041e15 7A5A85: Список правил, які визначають, чи слід перезапустити контейнер після його завершення.
  f5e14e29e0d07cb3 1db0c092a48cfaa9 A41: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/securityContext:
- 6dbf49fa73997e90 A7A7A67: 'Необовʼязкове поле: параметри безпеки, з якими слід запускати ефемерний контейнер.'
  082bb3d1f68dbc5b b78bc40dedfb7478 A15A7A35A2A7A6: Якщо задано, поля SecurityContext перевизначають відповідні поля PodSecurityContext.
- de7f70f7c5e228e1 8A16A7A67: 'Необовʼязкове поле: параметри безпеки, з якими слід запускати ефемерний контейнер.'
  5058efbd47ed621d b78bc40dedfb7478 A15A7A35A2A7A6: Якщо задано, поля SecurityContext перевизначають відповідні поля PodSecurityContext.
io.k8s.api.core.v1.EphemeralContainer/startupProbe:
- 141f6e9becb476f3 7A38: Для ефемерних контейнерів не можна задавати startupProbe.
io.k8s.api.core.v1.EphemeralContainer/targetContainerName:
- a82e5dd76ebc3ba5 A29A2A36: Якщо задано, містить імʼя контейнера з PodSpec, який є цільовим для цього ефемерного контейнера.
  6f21f98ec9f6a8f8 3fb1684c09fcc3c5 A44AAAAAA18: Ефемерний контейнер буде запущено в просторах імен (IPC, PID тощо) цільового контейнера.
  bb09785e511aef24 e813b2941f6c827d A64A6: Якщо не задано, ефемерний контейнер використовує простори імен, налаштовані в специфікації пода.
- a858e3c19536e30d A52: Середовище виконання контейнерів має підтримувати цю функцію.
  339dc432f8231dc4 6dc0c8b1958cd7f7 A85: Якщо воно не підтримує вибору цільових просторів імен, дію цього поля не визначено.
- 47fa4e81c6b346e2 6A8A33A2A36: Якщо задано, містить імʼя контейнера з PodSpec, який є цільовим для цього ефемерного контейнера.
  f1bce5848fa83644 3fb1684c09fcc3c5 A44AAAAAA18: Ефемерний контейнер буде запущено в просторах імен (IPC, PID тощо) цільового контейнера.
  33a1fdad6005b126 e813b2941f6c827d A64A6: Якщо не задано, ефемерний контейнер використовує простори імен, налаштовані в специфікації пода.
io.k8s.api.core.v1.EphemeralContainer/volumeMounts:
- 1432605d4d9afa88 A43: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  d2d67150bf9445df 15655222e7f97614 A47: В ефемерних контейнерах не можна монтувати підшляхи (subpath).
  8076a700de14e138 d2ca280e92af802b A14: Не можна оновити.
- 57c7767b2919a969 6A55: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  6bb7681400ac9112 15655222e7f97614 A47: В ефемерних контейнерах не можна монтувати підшляхи (subpath).
  940b85958a9d452c d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.EphemeralContainer/workingDir:
- f8672268e4d66d56 7A33: Робоча тека контейнера.
  824037c8e0b34b8f f3073f35f0e705e7 A91: Якщо не вказано, діє стандартна тека, яку визначає середовище виконання контейнерів; її може бути задано в образі контейнера.
  6145589ec59670cc d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.EphemeralVolumeSource:
- 5d3f11cb128b80ce A61: Ефемерний том, яким керує звичайний драйвер сховища.
io.k8s.api.core.v1.EphemeralVolumeSource/volumeClaimTemplate:
- 6115a162b0bb2d7f A28AAA20: Шаблон окремого PVC, через який буде створено том.
  68dbb0d786aacee3 34ed78515c08220a A16A8A5A34AAA5AAA31: Под, у який вбудовано цей EphemeralVolumeSource, буде власником PVC, тобто PVC буде видалено разом із подом.
  309b84732446693f 73291a1835590fce A11AAA54A2A3A16: PVC матиме імʼя `<pod name>-<volume name>`, де `<volume name>` — це імʼя із запису масиву `PodSpec.Volumes`.
  8158e531e4261bd2 c1e97c59a33f087c A63AAA17: Под буде відхилено під час перевірки, якщо утворене імʼя недопустиме для PVC (наприклад, задовге).
- bbe4d3d6d4770a95 A9AAA94: Якщо PVC із таким імʼям уже існує, але не належить поду, под його *не* використовуватиме, щоб помилково не підключити сторонній том.
  3508956407b0f646 309b12b41be247bb A43AAA9: У такому разі запуск пода блокується, доки сторонній PVC не буде вилучено.
  b11c713fb412cd6a c52b387d333f1324 A16AAA26AAA56: Якщо такий заздалегідь створений PVC призначено для цього пода, то після створення пода до PVC потрібно додати посилання на власника — цей под.
  5c5e7a00977a7ac0 98b1682f63abb50f A87: Зазвичай у цьому немає потреби, але це може стати в пригоді під час ручного відновлення пошкодженого кластера.
- 20809946ee95e3e2 A42A14AAA21: Це поле доступне лише для читання, і Kubernetes не змінюватиме PVC після його створення.
- 5aa4a8dc38fd106b A19: Обовʼязкове поле; не може дорівнювати nil.
- df6e27590a66ed1b 6A4A36AAA20: Шаблон окремого PVC, через який буде створено том.
  58707dd092e56837 34ed78515c08220a A16A8A5A34AAA5AAA31: Под, у який вбудовано цей EphemeralVolumeSource, буде власником PVC, тобто PVC буде видалено разом із подом.
  7eb5fe1a8d71d3de 73291a1835590fce A11AAA54A2A3A16: PVC матиме імʼя `<pod name>-<volume name>`, де `<volume name>` — це імʼя із запису масиву `PodSpec.Volumes`.
  759c2da27dfeb213 c1e97c59a33f087c A63AAA17: Под буде відхилено під час перевірки, якщо утворене імʼя недопустиме для PVC (наприклад, задовге).
io.k8s.api.core.v1.Event:
- 7fad34821c256a52 A43: Звіт про подію в кластері.
  0d270e8741abada0 a33aa2c963c6ecd2 A69: Події зберігаються обмежений час, а їхні тригери й повідомлення можуть із часом змінюватися.
  369e6316220002fd 2e07b6044c6f2d35 A56A82A5: Споживачам не слід розраховувати, що поява події з певним значенням Reason щоразу означатиме спрацювання того самого тригера або що події з таким Reason існуватимуть і надалі.
  1768e4f34bb1b076 faad5dea342e56c6 A59: Події слід розглядати як допоміжні дані, що надаються для довідки й без гарантій.
io.k8s.api.core.v1.Event/action:
- 2aa54fa79fe37008 A37A14: Дія, яку було виконано або не вдалося виконати щодо обʼєкта Regarding.
- 85dc7f4842613eae 46A14: Дія, яку було виконано або не вдалося виконати щодо обʼєкта Regarding.
io.k8s.api.core.v1.Event/count:
- f4b07ae65108eb1f A35: Скільки разів сталася ця подія.
- bfcf60045fd6c12d 43: Скільки разів сталася ця подія.
io.k8s.api.core.v1.Event/eventTime:
- 8e5ee2026ab43351 A11A20: Час, коли цю подію вперше зафіксовано.
io.k8s.api.core.v1.Event/firstTimestamp:
- d2c3bf007117fcf5 A37: Час, коли подію вперше записано.
  8d86c9964a933bf5 2997f86bb96046d0 A22A3A3: (Час отримання сервером міститься в TypeMeta.)
- 28978b027256e809 5A48: Час, коли подію вперше записано.
  70a73d1768fa1134 2997f86bb96046d0 A22A3A3: (Час отримання сервером міститься в TypeMeta.)
io.k8s.api.core.v1.Event/involvedObject:
- c5f254c423841209 A28: Обʼєкт, якого стосується ця подія.
- f153c5f57d897162 8A36: Обʼєкт, якого стосується ця подія.
io.k8s.api.core.v1.Event/lastTimestamp:
- 563a8776a7c750c0 A58: Час, коли цю подію записано востаннє.
- e3fea19618b4ac43 4A69: Час, коли цю подію записано востаннє.
io.k8s.api.core.v1.Event/message:
- 1ec4221015ac32a1 60: Зрозумілий людині опис статусу цієї операції.
io.k8s.api.core.v1.Event/reason:
- cc69db500840ef87 A105: Причина переходу обʼєкта до поточного статусу; має бути коротким машиночитаним рядком.
- 0033a25b93ad3b6d 102: Короткий машиночитаний рядок із причиною переходу обʼєкта до поточного статусу.
io.k8s.api.core.v1.Event/related:
- 20ade2de2081587d A43: Необовʼязковий додатковий обʼєкт для складніших дій.
- c296c26a7b8c61c4 55: Необовʼязковий додатковий обʼєкт для складніших дій.
io.k8s.api.core.v1.Event/reportingComponent:
- 381b78658694b6dd A33A25: Імʼя контролера, який згенерував цю подію, наприклад `kubernetes.io/kubelet`.
- 6f5eadf27cb4e079 9A47A25: Імʼя контролера, який згенерував цю подію, наприклад `kubernetes.io/kubelet`.
io.k8s.api.core.v1.Event/reportingInstance:
- 169ad93e3c4900a0 AA36: Ідентифікатор екземпляра контролера, наприклад `kubelet-xyzf`.
io.k8s.api.core.v1.Event/series:
- ed2cf92e15f4ccd4 A11A49A4: Дані про серію подій, яку описує цей обʼєкт, або nil, якщо це одинична подія.
io.k8s.api.core.v1.Event/source:
- b4ab37e49e27324c A29: Компонент, що повідомляє про цю подію.
  a8a738a7de39223b 93b71ac817669c03 A40: Має бути коротким машиночитаним рядком.
- d27b75bae1ed2383 38: Компонент, що повідомляє про цю подію.
  b374b2e157197f11 93b71ac817669c03 A40: Має бути коротким машиночитаним рядком.
io.k8s.api.core.v1.Event/type:
- 900113ffb5d31b8d A14A5A37: Тип цієї події (Normal, Warning); у майбутньому можуть зʼявитися нові типи
io.k8s.api.core.v1.EventList:
- 4aa40e13ab0f4470 A4A18: Список подій.
io.k8s.api.core.v1.EventList/items:
- 07fc66bb7962f983 A11: Список подій
io.k8s.api.core.v1.EventSeries:
- 8ceebe558bfd06f5 A4A87: Відомості про серію подій, тобто про те, що безперервно відбувалося або відбувається протягом певного часу.
io.k8s.api.core.v1.EventSeries/count:
- d5f67625879e4dfe A54: Кількість повторень події в цій серії на момент останнього сигналу активності
io.k8s.api.core.v1.EventSeries/lastObservedTime:
- 98442a4669ddc70e A30: Час останнього зафіксованого повторення події
- bd6513467b7de88f 4A7A39: Час останнього зафіксованого повторення події
io.k8s.api.core.v1.EventSource:
- 3525a4779bf63709 A4A34: Відомості про подію.
io.k8s.api.core.v1.EventSource/component:
- ea626bcf2eecd831 A36: Компонент, який згенерував подію.
io.k8s.api.core.v1.EventSource/host:
- 2133b6cb499c5ef3 A33: Імʼя вузла, на якому згенеровано подію.
- 4b0b3004866809d9 34: Імʼя хоста, на якому згенеровано подію.
io.k8s.api.core.v1.EvictionResponder:
- dae6eb08e6c41bcc A7A50A7: Дає змогу вказати обробник виселення, який реагує на Eviction.
  6f2189d3234fe610 241b46b290f9fdcc A46A7A7AAA57: Обробники мають стежити за виселенням і обмінюватися даними через API ресурсу Eviction, щоб сприяти належному виселенню цільового обʼєкта (наприклад, завершенню роботи пода).
io.k8s.api.core.v1.EvictionResponder/name:
- ea393a755137c995 50A7: Ідентифікує обробник, який реагує на Eviction.
- 8e086771809ebc59 A45: Має бути допустимим ключем із доменним префіксом (наприклад, "acme.io/foo").
  4a70b241a51559d2 f5a61e99133d8a5f A40: Доменні імена *.k8s.io і *.kubernetes.io зарезервовано.
  b9c8900279699db6 2c94503fe168faf6 A36: Значення має бути унікальним для кожного обробника.
  ffb83e3038436b97 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.core.v1.EvictionResponder/priority:
- fbb58e46cbde1e5a A36: Мінімальне значення — 0, максимальне — 100000.
  8cd87ad7dcf9e63c 8c42a3cf05a1d7c7 A47: Діапазон 0-999 зарезервовано для обробників із суфіксом *.k8s.io.
  487ea99afb449a55 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.core.v1.ExecAction:
- f36895fd973a5cff A3A35: Дія «запустити в контейнері».
io.k8s.api.core.v1.ExecAction/command:
- e54c39a7c7619cb4 A112: Командний рядок, який потрібно виконати всередині контейнера; робоча тека команди — корінь ('/') файлової системи контейнера.
  2fa93dd2cc056ba0 55c91c973bbaf3a4 A85: Команда просто запускається через exec, а не в командній оболонці, тож звичні конструкції оболонки ('|' тощо) не працюватимуть.
  2f99b40c3205f0e0 94cc51d273a80ae4 A47: Щоб скористатися оболонкою, потрібно явно її викликати.
  c376dde27d97ccd0 99ea651cb2055d66 A54: Код завершення 0 означає, що контейнер життєздатний і справний, а ненульовий — що він несправний.
io.k8s.api.core.v1.ExtraNodeAllocatableResource:
- 0afc1f8ec84cc6ec A4A3A10A94: Описує доступні для виділення ресурси вузла, які додаються до ресурсів пода або одного з його контейнерів.
- 23088ce43dc9bc51 A29: 'Непорожній список має відповідати таким вимогам:'
- ea1895ee66fe17a4 A36A3: Він містить рівно один запис пода (з порожнім containerName).
- d309de1ed1190b54 A46: У кожному записі контейнера вказано імʼя контейнера ініціалізації або звичайного контейнера.
- df8eb766a967763d A31A3: Значення containerName у записах не повторюються.
- dc8d1c749a44c6e6 A64: У кожному записі запити не повинні перевищувати ліміти для тих ресурсів, для яких задано і те, і інше.
- ee7adf181f3c9bd2 A89: Сума запитів у записах звичайних контейнерів і sidecar-контейнерів не повинна перевищувати запити в записі пода.
- 62661c89ecb515ea A112: Ліміти в кожному записі звичайного контейнера чи sidecar-контейнера не повинні перевищувати ліміти в записі пода для тих ресурсів, які запис пода обмежує.
- 79cde38f9c4d5e60 A128: Записи контейнерів ініціалізації, які не перезапускаються, не звіряються із записом пода, бо їх уже може покривати специфікація контейнерів, що працюють після них.
- 2ef9717efab048f8 A2AAA38A10A44: 'Для DRA планувальник заповнює записи на основі `nodeAllocatableResources` пристроїв, виділених за заявками пода:'
- 868ce4843bd8979e A68A39A13A16: 'Кожен запис контейнера (сума за пристроями, які використовує контейнер): `overhead.perContainer` у запитах і `mapping` + `overhead.perPod` + `overhead.perContainer` у лімітах.'
- 349f22ae1502c393 A28A95: 'Запис пода: сума `mapping` + `overhead.perPod` за всіма пристроями плюс те, що запити із записів контейнерів додають до пікових значень запитів і лімітів за специфікацією.'
- 561e88fa12e8bc50 A107: Контейнер може використовувати всі ресурси своїх пристроїв, а запис пода обмежує додаткові ресурси, які контейнери використовують разом.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/containerName:
- 41ece2b986db717e 9A67: Імʼя контейнера ініціалізації або звичайного контейнера, якому додаються ці ресурси.
  2ff663d7b9fa1c2d 2b13d1de0675d6c1 A67: Порожнє імʼя позначає запис пода, запити й ліміти якого стосуються всього пода.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/limits:
- 12f53fcbe9598305 66A3: Додаються до лімітів пода або контейнера, як описано для containerName.
  103d0eac5afc0cc5 d97aeacad4fedeed A29: 'kubelet застосовує їх так:'
- 985d3e01a71c7b60 A144: 'cgroup пода: ліміти із запису пода додаються до сукупних лімітів зі специфікацій контейнерів, коли їх задано, якщо тільки цей ресурс не задано на рівні пода (`spec.resources`).'
  fc9dee9e688e3000 5c8ff4e8aedf83e1 A60: Значення рівня пода використовується без змін і вже має включати додаткові ресурси.
- 9ecbbb339d906ea6 A75: 'cgroup контейнера: ліміти із запису контейнера додаються до лімітів зі специфікації контейнера.'
  478aed156d2e01f8 175f1cbc4efef612 A134: Для cpu і memory — лише коли у специфікації контейнера задано ліміт; для hugepages — також і тоді, коли його не задано, якщо тільки ліміт hugepages не задано на рівні пода (`spec.resources`).
- 1ed5b9255129e8ae A42: Для ephemeral-storage ліміти не застосовуються засобами cgroup.
  ab855f5e7b531913 514411860da5c6ca A88: Вони додаються до лімітів контейнера й пода, за якими kubelet виконує виселення, якщо такий ліміт задано у специфікації.
io.k8s.api.core.v1.ExtraNodeAllocatableResource/requests:
- d875283799fa48c9 70A3: Додаються до запитів пода або контейнера, як описано для containerName.
  1d34dd0319c52da2 d0f5f731c4936b07 A71: Ресурс, якого немає в requests, вважається нульовим; стандартне значення для нього не береться з limits.
  0afad93fdced51c8 d97aeacad4fedeed A29: 'kubelet застосовує запити так:'
- 3997bd062c0a173e A134: 'cgroup пода: запити із запису пода додаються до сукупних запитів зі специфікацій контейнерів, якщо тільки цей ресурс не задано на рівні пода (`spec.resources`).'
  3f6520702cc13b02 5c8ff4e8aedf83e1 A60: Значення рівня пода використовується без змін і вже має включати додаткові ресурси.
- e5f5084e27f8ef29 A79: 'cgroup контейнера: запити із запису контейнера додаються до запитів зі специфікації контейнера.'
io.k8s.api.core.v1.FCVolumeSource:
- bf75ea9dc90ca5e6 A10A4A12: Том Fibre Channel.
  b9def0dd08671974 690e53c933f0d619 A4A44: Для читання й запису такий том можна змонтувати лише в одному місці.
  875e007e90d64b5d 1e924b39c6f9f00b A4A42AAA14: Томи Fibre Channel підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.FCVolumeSource/fsType:
- db40cec0e9694a84 2A29A53A11A37: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, використовується "ext4".
io.k8s.api.core.v1.FCVolumeSource/lun:
- bfff6cc3dfdf34a0 5A7AA15: 'Необовʼязкове поле: номер LUN цільового пристрою FC'
io.k8s.api.core.v1.FCVolumeSource/readOnly:
- c38fe879282ee925 4A5A7A23: 'Необовʼязкове поле: стандартно — false (читання й запис).'
  30dc144060537795 f80df0f5d2668e13 A3A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
io.k8s.api.core.v1.FCVolumeSource/targetWWNs:
- a86c0a5af6f0036e 6AAA3A7AA20AAA1: 'Необовʼязкове поле: глобальні імена (WWN) цільових пристроїв FC'
io.k8s.api.core.v1.FCVolumeSource/wwids:
- fd08d352228e044e 5A7AA31A31AAA40: 'Необовʼязкове поле: глобальні ідентифікатори томів FC (wwids). Потрібно задати або wwids, або комбінацію targetWWNs і lun, але не обидва варіанти одночасно.'
io.k8s.api.core.v1.FileKeySelector:
- 7b07ee800d128a1a A3A2A30: Вибирає ключ із файлу змінних середовища.
io.k8s.api.core.v1.FileKeySelector/key:
- ef7667d90a5fee40 A21: Ключ у файлі змінних середовища.
  eec8f957c4688bc9 dd9af1a7cec9da60 A40: Якщо ключ недопустимий, под не запуститься.
  d7facbe2659cc9ef 4a0850a06c507322 A50AAAAA16: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  2a237dbdedc42236 8d7614afdcc76b2a A5A14A2A46: Поки функціональна можливість EnvFiles перебуває на етапі альфа-версії, довжину ключа обмежено 128 символами.
- 50da9acd0e4bc661 27: Ключ у файлі змінних середовища.
  8a7b672c68d1c20b dd9af1a7cec9da60 A40: Якщо ключ недопустимий, под не запуститься.
  440fa70008a3f21f 4a0850a06c507322 A50AAAAA16: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  d4118f3c0c7ac6e1 8d7614afdcc76b2a A5A14A2A46: Поки функціональна можливість EnvFiles перебуває на етапі альфа-версії, довжину ключа обмежено 128 символами.
io.k8s.api.core.v1.FileKeySelector/optional:
- bbc0a343288007a7 A41: Вказує, чи має обовʼязково існувати файл або його ключ.
  3140b5b0be1dd9aa 239f8f1d81df7999 A52: Якщо файлу або ключа не існує, змінна середовища не створюється.
  a2862a19a060bddc fd017a73cd75c6cd A89A13: Якщо для optional задано true і вказаного ключа не існує, змінну середовища не буде задано в контейнерах пода.
- 407ff2c53d8ead43 A78A10: Якщо для optional задано false і вказаного ключа не існує, під час створення пода буде повернено помилку.
- 8ba0b193f2684e20 52: Вказує, чи має обовʼязково існувати файл або його ключ.
  7b7f974da243b14d 239f8f1d81df7999 A52: Якщо файлу або ключа не існує, змінна середовища не створюється.
  2aa1cd400d96edc5 fd017a73cd75c6cd A89A13: Якщо для optional задано true і вказаного ключа не існує, змінну середовища не буде задано в контейнерах пода.
io.k8s.api.core.v1.FileKeySelector/path:
- 56202054250a06d4 A45: Шлях у томі, за яким потрібно вибрати файл.
  0acacca531ad3d03 162c18ee6668908b A47: Має бути відносним і не може містити елемент '..' або починатися з '..'.
- bad6c542d811bace 52: Шлях у томі, за яким потрібно вибрати файл.
  fc6354e1bf77140e 162c18ee6668908b A47: Має бути відносним і не може містити елемент '..' або починатися з '..'.
io.k8s.api.core.v1.FileKeySelector/volumeName:
- 06a29618b0039ec0 A42: Імʼя змонтованого тому, що містить файл змінних середовища.
- 75d06caa5a1a0bd6 6A48: Імʼя змонтованого тому, що містить файл змінних середовища.
io.k8s.api.core.v1.FlexPersistentVolumeSource:
- 1699a0386b0fd656 A3A9A5A94: Універсальний постійний том, який створюється або приєднується за допомогою втулка на основі exec.
io.k8s.api.core.v1.FlexPersistentVolumeSource/driver:
- 058c9171f61de7c0 44: Імʼя драйвера для цього тому.
io.k8s.api.core.v1.FlexPersistentVolumeSource/fsType:
- 8104bcfb175f2708 2A8A20A53A11A28A3A11: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs". Стандартна файлова система залежить від скрипту FlexVolume.
io.k8s.api.core.v1.FlexPersistentVolumeSource/options:
- 661feb94515b5f99 9A45: 'Необовʼязкове поле: додаткові параметри команди, якщо вони є.'
io.k8s.api.core.v1.FlexPersistentVolumeSource/secretRef:
- fee7245d9dd42200 6A4A7A5A84: 'Необовʼязкове поле: посилання на обʼєкт Secret з конфіденційною інформацією, яка передається скриптам втулка.'
  cd07f5a80defc961 bf275a26f82cad55 A40: Може бути порожнім, якщо обʼєкт Secret не вказано.
  1a71ef9ff9174c41 7b19896f243f267d A78: Якщо обʼєкт Secret містить кілька секретів, усі вони передаються скриптам втулка.
io.k8s.api.core.v1.FlexVolumeSource:
- 11e2023c2e7f2cc1 A3A84: Універсальний том, який створюється або приєднується за допомогою втулка на основі exec.
io.k8s.api.core.v1.FlockerVolumeSource:
- 2ff8d16da6b8b890 A10A24A11: Том Flocker, змонтований агентом Flocker.
  ebe890820b1b5262 eabb7f2ae77a2b07 A21A13AAAA11: Слід задати рівно одне з полів datasetName і datasetUUID.
  beaf2003e47c954b fa557796d5fa7bf9 A46AAA14: Томи Flocker не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.FlockerVolumeSource/datasetName:
- e763efd970da84ac 7A5A50A36: Імʼя набору даних Flocker, збережене в його metadata -> name; це поле слід вважати застарілим
io.k8s.api.core.v1.FlockerVolumeSource/datasetUUID:
- 30697cab9f75d720 7AAAA5AAAA12: UUID набору даних.
  75c4691fb82d6586 c1df51fe9c01744d A24A13: Це унікальний ідентифікатор набору даних Flocker
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource:
- 735993ceb9ed0b93 A10A9A13A5A6A5: Ресурс постійного диска в Google Compute Engine.
- 79055eace229b558 AAAAAA35: Диск GCE PD потрібно створити, перш ніж монтувати його в контейнер.
  57c5733eaf5e6c95 b1cd3fca970b4463 A25AAA26: Крім того, диск має бути в тому самому проєкті й тій самій зоні GCE, що й kubelet.
  9e9870c559e1a6b0 7bb23d98d0fb5d12 AAAAAA50: Для читання й запису диск GCE PD можна змонтувати лише в одному місці, а в режимі лише для читання — у багатьох.
  caa11fc142b23c0c 532d3070e128277b AAAAA30AAA14: Диски GCE PD підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/fsType:
- 728a3e8643bdd21c 2A48: Тип файлової системи на томі, який потрібно змонтувати.
  569e1d2d43975b29 e5535bdefc3b5d08 A2A61: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  aeb859cf9446f7d6 d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  2120382dd03a83fc d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  75035a3e782ded0b 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/partition:
- 7495278d4b9b90aa 52: Розділ, який потрібно змонтувати з цього тому.
  4e2050a77ddafb08 f88c19697c357007 A39: Якщо пропущено, том стандартно монтується за імʼям.
  62cf387073fa2e2d fd74dff392b89d63 A7A38: 'Приклади: для тому /dev/sda1 вкажіть розділ "1".'
  a0f3902848f1f279 19e2b469f45ca7c2 A66: Відповідно, для /dev/sda вкажіть розділ "0" (або залиште цю властивість порожньою).
  923cd515f2a4b4ff 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/pdName:
- 26c216b83584ec41 2A20AA10AAA: Унікальне імʼя ресурсу PD у GCE.
  454426c3848be9a2 0f9d6c4391d24e6a A22AAA: За ним диск ідентифікують у GCE.
  1ebb9d0e6731ae46 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  79b69a92f00aa061 091922e67c5d0453 A14: Стандартно — false.
  38d763651a89bd6e 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GRPCAction:
- da0da5129b37e158 AAAAA32AAAA7: Дія зі зверненням до сервісу gRPC.
io.k8s.api.core.v1.GRPCAction/mode:
- 3db50a2c8a130221 37AAA11: Режим зʼєднання для проби справності gRPC.
  68395ae4c21de251 f82dffad6acf016d A4AAA5AAA30: Задайте "TLS", щоб використовувати TLS без перевірки сертифіката.
  e64d09e4f3a5de36 1d5e5ff884a64ca3 A4A51: Задайте "Plaintext", щоб явно вибрати незашифроване (незахищене) зʼєднання.
  8fc2404c71070f76 41dc606cda10533e A53: Якщо не вказано, проба використовує незашифроване (незахищене) зʼєднання.
- 3240143a0ac80743 49AAA10: вказує, що проба має використовувати незашифроване (незахищене) зʼєднання gRPC.
- ea4a82106072f607 39AAA30: вказує, що проба має підключатися через TLS без перевірки сертифіката.
io.k8s.api.core.v1.GRPCAction/port:
- 9932faf72ca2851a A15AAA7: Номер порту сервісу gRPC.
  1de53dffd067fc1c 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
- c5eabde21491fe34 21AAA7: Номер порту сервісу gRPC.
  76c6ab8c81d96520 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
io.k8s.api.core.v1.GRPCAction/service:
- 2647120f89ba59de A40AAAA5A4A60: Імʼя сервісу, яке потрібно передати в запиті gRPC HealthCheckRequest (див. https://github.com/grpc/grpc/blob/master/doc/health-checking.md).
- 87612fb1fea9595c A49AAA: Якщо не вказано, стандартну поведінку визначає gRPC.
io.k8s.api.core.v1.GitRepoVolumeSource:
- e1c357a2b2e54ea4 A62: Том, заповнений вмістом репозиторію git.
  00d3a58e0b22664c 5d8bb71e64f67df0 A44: Такі томи не підтримують керування правами власності.
  7cae288c45cbfac8 e79465e3fd0e6020 A20AAA14: Вони підтримують зміну міток SELinux.
- 77fdf4ad3c14d832 AAAAAAAAAAA2A15: 'ЗАСТАРІЛО: тип тому GitRepo не рекомендовано використовувати.'
  fe41b3bf48b40b39 608ba8fa4631a012 A39A4A8A3A45A4A9A12: Щоб надати контейнеру репозиторій git, змонтуйте EmptyDir в InitContainer, який клонує репозиторій за допомогою git, а потім змонтуйте EmptyDir у контейнер пода.
io.k8s.api.core.v1.GitRepoVolumeSource/directory:
- 92656b71c8dfc695 33: Імʼя цільової теки.
  5b7b182a904c5e02 a822efff7ede386b A24: Не повинно містити '..' або починатися з цих символів.
  fb5707a89b1c226a 7a9decda780b413f A51: Якщо задано '.', репозиторієм git буде сама тека тому.
  d5273058c4efa603 a17c829bb05e3665 A88: Якщо задано інше значення, репозиторій git буде розміщено в томі, у підтеці з таким імʼям.
io.k8s.api.core.v1.GitRepoVolumeSource/repository:
- d66413fd9cdd9474 15AAA: URL-адреса
io.k8s.api.core.v1.GitRepoVolumeSource/revision:
- 70e618413f1cdedc 46: Хеш коміту для вказаної ревізії.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource:
- a61f3db417da69be A10A39: Том Glusterfs, змонтований на час існування пода.
  5a83f06c09e56a8c 13b29d8c5ee61ce6 A48AAA14: Томи Glusterfs не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpoints:
- 2091168594893f1b 37A16: Імʼя точки доступу, що описує топологію Glusterfs.
  40765972176d824e 004ec4c0d80b0a11 A40AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpointsNamespace:
- e8e157476d0e2dca 9A34A16: Простір імен, що містить точку доступу Glusterfs.
  a19d271241857037 75bc830422258ba5 A20A7A44AAA: Якщо поле порожнє, для EndpointNamespace стандартно використовується простір імен привʼязаного PVC.
  efbe1f08adcaef03 004ec4c0d80b0a11 A40AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/path:
- cfa44c9d6560d4fb 9A18: Шлях до тому Glusterfs.
  7f823bd500c2f903 004ec4c0d80b0a11 A40AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/readOnly:
- a620fd0aca3f8eca 4A19A48: Якщо true, том Glusterfs примусово монтується лише для читання.
  cfc58fe56f2c09f8 091922e67c5d0453 A14: Стандартно — false.
  d62a958bb4da7f92 004ec4c0d80b0a11 A40AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsVolumeSource/endpoints:
- 2091168594893f1b 37A16: Імʼя точки доступу, що описує топологію Glusterfs.
io.k8s.api.core.v1.HTTPGetAction:
- 3ed6c60f23e85950 AAAAA2A29AAAAA10: Дія, що полягає в надсиланні запитів HTTP GET.
io.k8s.api.core.v1.HTTPGetAction/host:
- b748e6c3ecb51f81 A34AA: Імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.
  b0519081b2266825 2881158be942b9a4 A19A9A13: Імовірно, замість цього поля варто задати "Host" у httpHeaders.
- 8e6eb069eebb01f1 44AA: Імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.
  95ccf3615b8a7986 2881158be942b9a4 A19A9A13: Імовірно, замість цього поля варто задати "Host" у httpHeaders.
io.k8s.api.core.v1.HTTPGetAction/httpHeaders:
- 8e1db40ba9657d9e A29: Власні заголовки, які потрібно задати в запиті.
  8758adde460ec852 05bb6a6cb00ecaae AAAA21: HTTP дозволяє повторювати заголовки.
- 84af6e9d3544bfe8 4A42: Власні заголовки, які потрібно задати в запиті.
  7bf9ac4af265bf94 05bb6a6cb00ecaae AAAA21: HTTP дозволяє повторювати заголовки.
io.k8s.api.core.v1.HTTPGetAction/path:
- bc99637c0552338a A16AAAA6: Шлях, до якого потрібно звернутися на сервері HTTP.
- 230511c81c583efc 26AAAA6: Шлях, до якого потрібно звернутися на сервері HTTP.
io.k8s.api.core.v1.HTTPGetAction/port:
- f8dced64ba9a3347 A42: Імʼя або номер порту контейнера, до якого потрібно звернутися.
  db53333c12cd1c5f 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  147f3ef4c74af625 beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
- 8946e7c97d30254e 52: Імʼя або номер порту контейнера, до якого потрібно звернутися.
  5fedb0729b519025 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  4f0408aade5a3716 beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
io.k8s.api.core.v1.HTTPGetAction/protocol:
- 54fea6019888d482 A50: Мережевий протокол, за яким проба встановлює зʼєднання.
  78290dd17773dcfc 58a63665d36dac3b A12AAAA: Якщо nil, стандартно — HTTP/1.1.
- 8ccf2d4e58085bd0 4AAAA18: використовує HTTP/1.1 (чинне стандартне значення).
- b2c5acd51ce91060 4AAAA: використовує HTTP/2.
  b5ad735295a9f453 1f86ae55f7df1d06 A75AAAA: Наразі підтримується лише незашифроване зʼєднання (h2c) без узгодження протоколу (prior knowledge), і лише зі схемою HTTP.
io.k8s.api.core.v1.HTTPGetAction/scheme:
- 179f5f2221d58586 A32: Схема для підключення до хоста.
  0b95cb850d35c479 44da79d28b384b6c A9AAAA: Стандартно — HTTP.
- c6916b45bd5e70cf 32: означає, що використовуватиметься схема http://
- 18142a04a6857b4e 33: означає, що використовуватиметься схема https://
- e04b7d1933a07ca6 44: Схема для підключення до хоста.
  3f86810508d899c8 44da79d28b384b6c A9AAAA: Стандартно — HTTP.
io.k8s.api.core.v1.HTTPHeader:
- b7b46f26f8dc64ee AAAAA37AAAA6: Власний заголовок для проб HTTP
io.k8s.api.core.v1.HTTPHeader/name:
- 46fa563211e4a03d A17: Імʼя поля заголовка.
  ce130d4bf4784e20 23af7e028c8ea4da A81: Під час виведення його буде зведено до канонічної форми, тож імена, що відрізняються лише регістром, вважатимуться тим самим заголовком.
- c0b08e3e8cd44577 24: Імʼя поля заголовка.
  30fcbdde2a6600f7 23af7e028c8ea4da A81: Під час виведення його буде зведено до канонічної форми, тож імена, що відрізняються лише регістром, вважатимуться тим самим заголовком.
io.k8s.api.core.v1.HTTPHeader/value:
- 2d472b0faafb10c0 A18: Значення поля заголовка
- aaf7ccf9ebcb8a22 26: Значення поля заголовка
io.k8s.api.core.v1.HostAlias:
- 98e9c3f350ec399a A3A26AA57: IP-адреса й відповідні їй імена хостів, які буде додано окремим записом до файлу hosts пода.
io.k8s.api.core.v1.HostAlias/hostnames:
- 5e649ac3866996c1 A19AA7: Імена хостів для наведеної вище IP-адреси.
io.k8s.api.core.v1.HostAlias/ip:
- 86c8b53c1d4c547c AA25: IP-адреса, яку містить запис у файлі hosts.
io.k8s.api.core.v1.HostIP:
- 00569a7da08af9dd A3AA17AA25: Одна IP-адреса, виділена хосту.
io.k8s.api.core.v1.HostIP/ip:
- 628511608b648b36 AA5AA24: IP-адреса, призначена хосту
io.k8s.api.core.v1.HostPathVolumeSource:
- 2cdf099e83df8a17 A32: Шлях на хості, підключений до пода.
  7b5a0658b8189965 a59b582875429e35 A47AAA14: Такі томи не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.HostPathVolumeSource/path:
- b7418d3c8c3a1eb3 27: Шлях до теки на хості.
  ec781878fe9c9afa f59ba83471db213e A50: Якщо шлях є символічним посиланням, використовується справжній шлях, на який воно вказує.
  41a20d694d3d32d6 2bdc2722e53a4a0d A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.HostPathVolumeSource/type:
- 1708a1a5b6625273 7A3A3A5A9A58: 'Тип тому HostPath. Стандартно — "". Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
- 11a925a259950d42 A40: Якщо тип не задано, залиште значення порожнім задля зворотної сумісності
- 46e13b4a966e8664 A34: За вказаним шляхом має існувати блоковий пристрій
- ca60b1d1ad945725 A38: За вказаним шляхом має існувати символьний пристрій
- bafc3868a0c586f5 A32: За вказаним шляхом має існувати тека
- 9e817744d4dafc09 A116A6: Якщо за вказаним шляхом нічого немає, там за потреби буде створено порожню теку з правами доступу 0755; її група та власник будуть такими самими, як у kubelet.
- 774381b71adc4975 A27: За вказаним шляхом має існувати файл
- aaede2362c9e9e80 A111A6: Якщо за вказаним шляхом нічого немає, там за потреби буде створено порожній файл із правами доступу 0644; його група та власник будуть такими самими, як у kubelet.
- 817c46ee5ca3a9db AAAAA29: За вказаним шляхом має існувати сокет UNIX
io.k8s.api.core.v1.ISCSIPersistentVolumeSource:
- 948ee66726d350b7 AAAAAA9A5A17AAAAA4AAAAA38AAAAA36AAA14: Диск ISCSI. Для читання й запису том ISCSI можна змонтувати лише в одному місці. Томи ISCSI підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthDiscovery:
- fe4f620ce92d9b50 4A3A30AAAAA8AAAA14: Визначає, чи підтримувати автентифікацію CHAP під час виявлення iSCSI (Discovery)
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthSession:
- 7e17120ef4185f3f 4A3A28AAAAA6AAAA14: Визначає, чи підтримувати автентифікацію CHAP для сеансу iSCSI (Session)
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/fsType:
- 444d6f5026354051 2A51: Тип файлової системи на томі, який потрібно змонтувати.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  accba40caf0eabec d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  4b7feaf39e8092a7 3bd52c833850b442 A55: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#iscsi'
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/initiatorName:
- 71cbb6b3ef354e79 9A15AAAAA8A3: Імʼя ініціатора iSCSI, яке задає користувач.
  b92de73479a140c9 25dc6eb2aa5340f9 A10A23A26AAAA60: Якщо initiatorName вказано одночасно з iscsiInterface, для зʼєднання буде створено новий інтерфейс iSCSI <target portal>:<volume name>.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iqn:
- fde1164fbe2b1293 5A6AAAAA8A3: Кваліфіковане імʼя iSCSI цільового пристрою.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iscsiInterface:
- 2ee59512528f5b31 5A22A14AAAA9: Імʼя інтерфейсу, який використовує транспорт iSCSI.
  67326d3e33666d53 dffead60bc800654 A19: Стандартно — 'default' (tcp).
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/lun:
- 23522e1b81facd4e 6AAAAA5A8: Номер LUN цільового пристрою iSCSI.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/portals:
- 61dac4de49c573bf 13AAAAA5A5A3: Список порталів цільового пристрою iSCSI.
  8a8e79af1bb4f33b c62d383be7686a96 A2A15AA48AAA8: Портал — це або IP-адреса, або ip_addr:port, якщо порт відрізняється від стандартного (зазвичай це TCP-порти 860 і 3260).
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  79b69a92f00aa061 091922e67c5d0453 A14: Стандартно — false.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/secretRef:
- 3fd3920562f581f2 6A7AAAAA9AAAA32: Секрет CHAP для автентифікації цільового пристрою та ініціатора iSCSI
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/targetPortal:
- 348ef213b7651b32 6A8AAAAA5A5: Портал цільового пристрою iSCSI.
  338e8f7161cb57c4 c62d383be7686a96 A2A15AA48AAA8: Портал — це або IP-адреса, або ip_addr:port, якщо порт відрізняється від стандартного (зазвичай це TCP-порти 860 і 3260).
io.k8s.api.core.v1.ISCSIVolumeSource:
- 7a4154971b6fbf2e A11AAAAA4: Диск ISCSI.
  b1d60fc93c3c159f 5208b026590a9638 AAAAA38: Для читання й запису том ISCSI можна змонтувати лише в одному місці.
  f608e015c6cf62e5 5b228e516002b6b7 AAAAA36AAA14: Томи ISCSI підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.ISCSIVolumeSource/iqn:
- 3fbb771f2725d51a 15AAAAA8A3: Кваліфіковане імʼя iSCSI цільового пристрою.
io.k8s.api.core.v1.ISCSIVolumeSource/lun:
- 5382b06023611a8c 14AAAAA5A8: Номер LUN цільового пристрою iSCSI.
io.k8s.api.core.v1.ImageVolumeSource:
- ec07f9908b455a00 A4A5A35: Ресурс тому на основі образу.
io.k8s.api.core.v1.ImageVolumeSource/pullPolicy:
- 6999a2dbfbb95901 A15AAA7: Політика завантаження обʼєктів OCI.
  7d40a326d3bd3949 863fbc635a2c62ff A16A47: 'Можливі значення: Always: kubelet завжди намагається завантажити вказаний обʼєкт.'
  7e2bcea2e3a89120 2dc89b92b2cae710 A24A13: Якщо завантаження не вдасться, контейнер не буде створено.
  85572d12503d1149 36e98cfd3d85dd2c A68: 'Never: kubelet ніколи не завантажує вказаний обʼєкт і використовує лише локальний образ або артефакт.'
  73e3b5ac31ab9ccb 8b78d817a291f022 A49: Якщо локально обʼєкта немає, контейнер не буде створено.
  6ee27f19a3e8a61a 6eb55d8da16fdbb6 A1A2A59: 'IfNotPresent: kubelet завантажує вказаний обʼєкт, якщо його ще немає на диску.'
  8dff60b84b26c6a8 0c663cdd41b7a671 A64: Якщо обʼєкта немає на диску й завантажити його не вдасться, контейнер не буде створено.
  985c9a188614e3d7 f22988417261ea89 A9A29A1A2A15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
- 6999a2dbfbb95901 A15AAA7: Політика завантаження обʼєктів OCI.
  00c58f2d51d621d2 0f48bb7964b96017 A16: 'Можливі значення:'
- f22988417261ea89 A9A29A1A2A15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
- 9d32eec69f37278a 4A26AAA7: Політика завантаження обʼєктів OCI.
  8651b98099055d02 863fbc635a2c62ff A16A47: 'Можливі значення: Always: kubelet завжди намагається завантажити вказаний обʼєкт.'
  b1f4a9a365ad9d30 2dc89b92b2cae710 A24A13: Якщо завантаження не вдасться, контейнер не буде створено.
  726156addc0f6bc0 36e98cfd3d85dd2c A68: 'Never: kubelet ніколи не завантажує вказаний обʼєкт і використовує лише локальний образ або артефакт.'
  2d7669fb1945c52a 8b78d817a291f022 A49: Якщо локально обʼєкта немає, контейнер не буде створено.
  87880570708e5e37 6eb55d8da16fdbb6 A1A2A59: 'IfNotPresent: kubelet завантажує вказаний обʼєкт, якщо його ще немає на диску.'
  eec408cc3b09afd0 0c663cdd41b7a671 A64: Якщо обʼєкта немає на диску й завантажити його не вдасться, контейнер не буде створено.
  d6bc2f125d71bbbb f22988417261ea89 A9A29A1A2A15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
io.k8s.api.core.v1.ImageVolumeSource/reference:
- 5e82f6590a860657 A7A31: 'Обовʼязкове поле: посилання на образ або артефакт, який потрібно використовувати.'
  c73fcd6474d2c29b 462f3df1b52b5f5a A42: Діє так само, як pod.spec.containers[*].image.
  3e586cdc9b7a2627 b2e29944c0b9dc1e A85AA42: 'Секрети для завантаження буде зібрано так само, як для образу контейнера: з облікових даних вузла та секретів для завантаження образів, вказаних у службовому обліковому записі (SA) і в специфікації пода.'
  59a02cebcda9b99a 20ebef53ce2f2202 A52A111A13A7A3: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб високорівневі засоби керування конфігурацією могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
- acc252f32a3c2e9a 19A31: 'Обовʼязкове поле: посилання на образ або артефакт, який потрібно використовувати.'
  df1fe00f6dbb2286 462f3df1b52b5f5a A42: Діє так само, як pod.spec.containers[*].image.
  cceae82a5dc14668 b2e29944c0b9dc1e A85AA42: 'Секрети для завантаження буде зібрано так само, як для образу контейнера: з облікових даних вузла та секретів для завантаження образів, вказаних у службовому обліковому записі (SA) і в специфікації пода.'
  cd2816f59e7c6791 20ebef53ce2f2202 A52A111A13A7A3: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб високорівневі засоби керування конфігурацією могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
io.k8s.api.core.v1.ImageVolumeStatus:
- 500883e02a591882 A4A5A40: Статус тому на основі образу.
io.k8s.api.core.v1.ImageVolumeStatus/imageRef:
- 51c49695a0cee4ae A4A40: Дайджест образу, використаного для цього тому.
  e1c3d546e094764f 63efc907f83219af A53A13AA: Значення має бути подібним до status.containerStatuses[i].imageID пода.
  a153b760d0a7b8d2 665d72389af9acde A2A4A33: Довжина ImageRef не має перевищувати 256 символів.
io.k8s.api.core.v1.KeyToPath:
- bd2ba390356ad155 A33: Зіставляє рядковий ключ зі шляхом у томі.
io.k8s.api.core.v1.KeyToPath/key:
- cec37bc4f789f356 20: Ключ, який потрібно спроєціювати.
io.k8s.api.core.v1.KeyToPath/mode:
- c8070101e7e29513 6A45: 'Необовʼязкове поле: біти прав доступу для цього файлу.'
  08ae45dbdf6a5ebc 35cc91b819e96597 A52: Значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511.
  b47d142432e64f83 5273ea850a4581df AAAA32AAAA32: YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом.
  619a3101ef21a827 f8714759f6e953c9 A29A13: Якщо не вказано, буде використано defaultMode цього тому.
  138e20632ac7aa48 cf88f3d682df95c3 A63A37: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.
io.k8s.api.core.v1.KeyToPath/path:
- 64ce146976deb455 43: Відносний шлях до файлу, з яким зіставляється ключ.
  80628aff81eb4c29 f1cc330155f90c50 A21: Не може бути абсолютним шляхом.
  31b7ab881f55ab87 9cdd3ec6e185aeb8 A26: Не може містити елемент шляху '..'.
  90b178aaca3214cb 3a57f6cbbdedb3a6 A23: Не може починатися з рядка '..'.
io.k8s.api.core.v1.KeyToPath/user:
- a8ba6e6295942b58 6A7A7AAA16: 'Необовʼязкове поле: UID власника створеного файлу.'
  70667e070a6078d6 c4e57afd63cd13a5 A57A3: Якщо вказано, поле user елемента має перевагу над defaultUser.
  08d357129b4c0c0a f0ff3185a86708f8 A4A19A5A4A5A3A27: (Альфа) Це поле потребує ввімкненої функціональної можливості AtomicWriteVolumeUserFields.
- a8ba6e6295942b58 6A7A7AAA16: 'Необовʼязкове поле: UID власника створеного файлу.'
  70667e070a6078d6 c4e57afd63cd13a5 A57A3: Якщо вказано, поле user елемента має перевагу над defaultUser.
  66e71e6323cfa80b d2dc765a61274ee7 A3A19A5A4A5A3A27: (Бета) Це поле потребує ввімкненої функціональної можливості AtomicWriteVolumeUserFields.
io.k8s.api.core.v1.Lifecycle:
- 0e067c521aa7cfe7 A93: Дії, які система керування має виконувати у відповідь на події життєвого циклу контейнера.
  6e32003f7ab4b1bf 6470551b3ab4938c A5A3A7A2A134: 'Обробники PostStart і PreStop блокують керування контейнером, доки дія не завершиться, якщо тільки процес контейнера не зазнає збою: тоді роботу обробника буде перервано.'
io.k8s.api.core.v1.Lifecycle/postStart:
- 8217e6e095c51014 A3A47: Викликається відразу після створення контейнера.
  3ff2364bcac36eb4 b9d3cee75ef04aec A79: Якщо обробник зазнає збою, контейнер буде зупинено й перезапущено відповідно до його політики перезапуску.
  12e1b09b619a0c60 f56805ce581165a5 A55: Інші дії з керування контейнером блокуються, доки хук не завершиться.
  c723c5913cf8f856 c6efcabbc881a944 A83: 'Докладніше: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/preStop:
- 543211d0f51db84c A2A57AAA88: Викликається безпосередньо перед тим, як контейнер буде зупинено через запит до API або подію керування (невдалу пробу життєздатності чи запуску, витіснення, конкуренцію за ресурси тощо).
  f79f17e9f8d429e8 b71caef3dfe27807 A48: Обробник не викликається, якщо контейнер аварійно зупиняється або завершується сам.
  16764084d45b1c40 0b574f9f32ddba51 A2A49A2A17: Відлік періоду належного завершення пода починається до виконання хука PreStop.
  d9334fa7d2ed50d3 9d4ec3703c486c9a A77A50: Незалежно від результату обробника контейнер зрештою завершить роботу в межах цього періоду (якщо не буде затримки через завершувачі).
  9b4098a27cc3d3cc ac4493a9281fe9ec A96: Інші дії з керування контейнером блокуються, доки хук не завершиться або доки не мине період належного завершення.
  aed71457b42275b5 c6efcabbc881a944 A83: 'Докладніше: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/stopSignal:
- 1ea0d2fdc0cb5eea A3A65: Сигнал, який буде надіслано контейнеру під час його зупинки.
  a6fa0178cb7c1ebf 804081fbe78ebffc A58: Якщо не вказано, стандартне значення залежить від використовуваного середовища виконання контейнерів.
  c07cb8b225071d0a 11128c7987650a75 A3A20A26: StopSignal можна задавати лише для подів із непорожнім .spec.os.name
io.k8s.api.core.v1.LifecycleHandler:
- 19cbcccf9fe54f18 A8A61: Конкретна дія, яку слід виконати в хуку життєвого циклу.
  0496ef20ac59cbc2 38734a680e7c693a A29AAAA20: Потрібно вказати рівно одне поле — будь-яке, крім TCPSocket.
io.k8s.api.core.v1.LifecycleHandler/sleep:
- 0e4c280546d5cabe A50: Тривалість паузи, яку має витримати контейнер.
io.k8s.api.core.v1.LifecycleHandler/tcpSocket:
- f5e65825147c4ee3 A9: Застаріло.
  99c6ddfe1337b8ed 8a9956f5f5cb4df7 AAAA7AAA12A8A37: TCPSocket НЕ підтримується як LifecycleHandler; поле збережено задля зворотної сумісності.
  a59cd23791ef003e c881ce68a2d97f4c A80: Це поле не перевіряється, і якщо його вказано, хуки життєвого циклу зазнають збою під час виконання.
- 8a9956f5f5cb4df7 3A7AAA12A8A37: Поле tcpSocket НЕ підтримується як LifecycleHandler; його збережено задля зворотної сумісності.
  8adb91de833c4619 c881ce68a2d97f4c A80: Це поле не перевіряється, і якщо його вказано, хуки життєвого циклу зазнають збою під час виконання.
  3163c87ff9843e48 f5e65825147c4ee3 A9: Застаріло.
io.k8s.api.core.v1.LimitRange:
- ad10971473e811cc A4A51A8: Задає ліміти використання для кожного виду ресурсів у просторі імен.
io.k8s.api.core.v1.LimitRange/spec:
- cf4dcb6dcd8741ed A27: Ліміти, яких потрібно дотримуватися.
  048fb707392c4bf2 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.LimitRangeItem:
- af9be9db638f1a92 A4A4A58: Визначає мінімальний і максимальний ліміти використання для будь-якого ресурсу відповідного виду.
io.k8s.api.core.v1.LimitRangeItem/default:
- 0b7ff84cfe03bd1e A73: Стандартні ліміти (за іменами ресурсів), які діють, якщо у вимогах до ресурсів не вказано ліміту.
- 78aee4d0df8c38de 49: Значення лімітів за іменами ресурсів.
  55c37f7604a045cd 13e96c6429d06ac2 A74: Вони застосовуються до контейнерів, у яких не вказано власних лімітів для цих ресурсів.
io.k8s.api.core.v1.LimitRangeItem/defaultRequest:
- fd4e21e6358f8351 A6A89: Стандартні запити (за іменами ресурсів), які діють, якщо у вимогах до ресурсів не вказано запиту.
- cd37c22cda25dbc2 7A50: Значення запитів за іменами ресурсів.
  db34240972fc5378 96315fdaa99f908c A76: Вони застосовуються до контейнерів, у яких не вказано власних запитів на ці ресурси.
io.k8s.api.core.v1.LimitRangeItem/max:
- e6d4fd0219e8208f A42: Верхні межі використання ресурсів (за їхніми іменами) для обʼєктів цього виду.
io.k8s.api.core.v1.LimitRangeItem/maxLimitRequestRatio:
- b83d7be255c383ab A2A4A6A180: Якщо задано, для вказаного ресурсу запит і ліміт мають бути ненульовими, а відношення ліміту до запиту не повинно перевищувати наведеного значення; воно визначає максимальний сплеск використання цього ресурсу.
io.k8s.api.core.v1.LimitRangeItem/min:
- 80ed1b74b068fd77 A42: Нижні межі використання ресурсів (за їхніми іменами) для обʼєктів цього виду.
io.k8s.api.core.v1.LimitRangeItem/type:
- 35d6c10b5b4d1f35 A35: Тип ресурсу, до якого застосовується цей ліміт.
io.k8s.api.core.v1.LimitRangeList:
- 00eace621d0855d8 22: Список обʼєктів {item}.
io.k8s.api.core.v1.LimitRangeList/items:
- 368f28265a10e13b A13A4A11: Список обʼєктів LimitRange.
  8ebacc88733e4430 ee4ae2d15ae53470 A74: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.LimitRangeSpec:
- ca7928422ba9fcb8 A4A4A54: Визначає мінімальний і максимальний ліміти використання для ресурсів відповідного виду.
io.k8s.api.core.v1.LimitRangeSpec/limits:
- 574a1807bd4a49a7 A16A4A4A25: Список обʼєктів LimitRangeItem, що задають чинні ліміти.
io.k8s.api.core.v1.LinuxContainerUser:
- 09fe8b4af28996ad A4A8A38A14: Ідентифікаційні дані користувача в контейнерах Linux
io.k8s.api.core.v1.LinuxContainerUser/gid:
- 71224f8e0ed01332 AAA63: Основний gid, початково призначений першому процесу в контейнері
io.k8s.api.core.v1.LinuxContainerUser/supplementalGroups:
- 74ec0f83d97e936f A11A77: Додаткові групи, початково призначені першому процесу в контейнері
io.k8s.api.core.v1.LinuxContainerUser/uid:
- 001b8ac999861323 AAA63: Основний uid, початково призначений першому процесу в контейнері
io.k8s.api.core.v1.LoadBalancerIngress:
- 1784fbcdf43dc531 A3A7A108: 'Статус точки вхідного трафіку балансувальника навантаження: до такої точки слід надсилати трафік, призначений для сервісу.'
io.k8s.api.core.v1.LoadBalancerIngress/hostname:
- ce769a1ce8de7514 A47AAA14AAA13: Задається, якщо точку вхідного трафіку балансувальника навантаження визначено імʼям DNS (зазвичай у балансувальниках AWS)
io.k8s.api.core.v1.LoadBalancerIngress/ip:
- 58823eef3cabcb02 AA40AA14AAA2A3A17: Задається, якщо точку вхідного трафіку балансувальника навантаження визначено IP-адресою (зазвичай у балансувальниках GCE або OpenStack)
io.k8s.api.core.v1.LoadBalancerIngress/ipMode:
- 8df21d8779e9615d AAA30AA53: Визначає поведінку IP-адреси балансувальника навантаження; можна вказувати лише разом із полем ip.
  b218c4d912a52126 1b2de7ed36123e6c A12AAA79AA7: Значення "VIP" означає, що трафік доставляється на вузол, а адресою призначення є IP-адреса й порт балансувальника навантаження.
  f84d6cc69a11cc9f 67cfb1e80e2377ad A12A80AA20AA7: Значення "Proxy" означає, що трафік доставляється на вузол або в под, а адресою призначення є IP-адреса й порт відповідно вузла або пода.
  fb890e51c2223e12 72721d542dc3580f A64: Реалізації сервісів можуть використовувати цю інформацію, щоб коригувати маршрутизацію трафіку.
io.k8s.api.core.v1.LoadBalancerIngress/ports:
- 0a9534c124641fbf A34A54: Список записів про порти сервісу. Якщо список використовується, у ньому має бути запис для кожного порту, визначеного в сервісі
io.k8s.api.core.v1.LoadBalancerStatus:
- de1fe482c6d5fb28 A3A7A39: Статус балансувальника навантаження.
io.k8s.api.core.v1.LoadBalancerStatus/ingress:
- 62db29d8d2245337 A54: Список точок вхідного трафіку балансувальника навантаження.
  a6f9989d45607e76 581be40c1a9fdf8f A59: Трафік, призначений для сервісу, слід надсилати до цих точок.
io.k8s.api.core.v1.LocalObjectReference:
- 9b2716ed2f6c4072 A4A5A88: Містить достатньо інформації, щоб знайти в тому самому просторі імен обʼєкт, на який вказує посилання.
io.k8s.api.core.v1.LocalVolumeSource/fsType:
- 47982f3d5a6ab560 2A29A19A17A53A11A52: 'Тип файлової системи для монтування. Застосовується лише тоді, коли Path є блоковим пристроєм. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, діє стандартна поведінка: файлова система вибирається автоматично.'
io.k8s.api.core.v1.LocalVolumeSource/path:
- 891acbaf200a369e 37: Повний шлях до тому на вузлі.
  6b4bc992387d1c1c 8e8a2725b9192729 A48: Це може бути тека або блоковий пристрій (диск, розділ тощо).
io.k8s.api.core.v1.ModifyVolumeStatus:
- 72ded84263be914d A5A5A32A9A5A14: Статус операції ControllerModifyVolume
io.k8s.api.core.v1.ModifyVolumeStatus/status:
- 4dd79ad3e2973b79 22A9A5A14: Статус операції ControllerModifyVolume.
  4a3041555a038564 d27ba0ab04b14fc7 A28: 'Вона може перебувати в одному з таких станів:'
- 62a2fed3d6e08c44 A6: Pending
- 4fbf50b6f9de72d3 A22A9A5A60A5A9A15: Pending означає, що PersistentVolumeClaim не можна змінити через невиконані вимоги, наприклад через те, що вказаного VolumeAttributesClass не існує.
- 248280e95e63068a A1A7: InProgress
- 6569801c7d14b595 A1A44: InProgress означає, що до тому саме вносяться зміни.
- a02ed927842e73b8 A9: Infeasible
- d2f388671fc920c2 A61AAA6: Infeasible означає, що драйвер CSI відхилив запит як недопустимий.
  64a6abe2e528de36 07570db95a9b508b A22A5A9A22: Щоб усунути помилку, потрібно вказати допустимий VolumeAttributesClass.
- 71cd54bea3a158e4 A3A31: 'Примітка: у майбутньому можуть зʼявитися нові статуси.'
  dd1bb41713ea0f73 13045281d54c1b5a A57: Споживачам слід перевіряти, чи немає невідомих статусів, і в разі їх появи коректно завершувати операцію з помилкою.
io.k8s.api.core.v1.ModifyVolumeStatus/targetVolumeAttributesClassName:
- d0dc1b065dac8391 6A5A9A4A17A5A9A7AAA24: Імʼя обʼєкта VolumeAttributesClass, з яким зараз узгоджується PVC
io.k8s.api.core.v1.NFSVolumeSource:
- d5285a99b280cb97 A11AAA31: Том NFS, змонтований на час існування пода.
  ccd3ced541e5f221 d49c3fd947b618b9 AAA40AAA14: Томи NFS не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.NFSVolumeSource/path:
- 0fa09cf37ca21fcb 23AAA6: Шлях, експортований сервером NFS.
  6f78ddaafc04e03d 4ccefcb13b583c49 A53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/readOnly:
- 5e6b1b87e6c2e78d 4A19AAA40: Якщо true, експортований ресурс NFS примусово монтується лише для читання.
  d0fe9baeefa7d86a 091922e67c5d0453 A14: Стандартно — false.
  5f6da1e504b343a3 4ccefcb13b583c49 A53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/server:
- 6afd75e467587390 21AA12AAA6: Імʼя хоста або IP-адреса сервера NFS.
  369fb8bc708ba458 4ccefcb13b583c49 A53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Namespace:
- 0e420026161aa0d9 A25A4: Задає область дії імен.
  1f3e29ab33218018 c7e6eae0160bb00f A32: Використовувати кілька просторів імен необовʼязково.
io.k8s.api.core.v1.Namespace/spec:
- 5c705aa918167cb5 A26A8: Визначає поведінку простору імен.
  4edc6fd7e5114a14 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Namespace/status:
- 684d5bceb6e221b2 A33A8: Поточний статус простору імен.
  db8dd6dc4c59cb7d 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NamespaceCondition:
- a49dd26d71fc89d3 A8A44: Докладні відомості про стан простору імен.
io.k8s.api.core.v1.NamespaceCondition/reason:
- 93552c44ec2510ff 24A4A39: 'Унікальна причина останньої зміни статусу умови: одне слово у форматі CamelCase.'
io.k8s.api.core.v1.NamespaceCondition/type:
- e19eb499f07e9b6c A33: Тип умови контролера простору імен.
io.k8s.api.core.v1.NamespaceList/items:
- aae2c2a1b9abe08d A15A24: Список обʼєктів Namespace.
  c9dad1a519e07d0d 50b79fed62f86b65 A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.NamespaceSpec:
- a5df459d058717f0 A8A28A8: Атрибути простору імен.
io.k8s.api.core.v1.NamespaceSpec/finalizers:
- e4c5fcddc5e8b019 A82: Непрозорий список значень, який має бути порожнім, щоб обʼєкт можна було остаточно видалити зі сховища.
  3db51d65b835644c 24e722b4663b0320 A60: 'Докладніше: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
io.k8s.api.core.v1.NamespaceStatus:
- 1f42db571300eb84 A8A42A8: Відомості про поточний статус простору імен.
io.k8s.api.core.v1.NamespaceStatus/conditions:
- 3b820059b52514aa A64: Останні доступні дані про поточний стан простору імен.
io.k8s.api.core.v1.NamespaceStatus/phase:
- fbf5c61f491f59b5 A44: Поточна фаза життєвого циклу простору імен.
  965de2f26771de79 24e722b4663b0320 A60: 'Докладніше: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
- e3cec960a0486747 45: означає, що простір імен доступний для використання в системі
- c99fe481dbaff5dd 48: означає, що триває належне завершення роботи простору імен
io.k8s.api.core.v1.Node:
- 37145a73f596ac3c A18A9: Робочий вузол у Kubernetes.
  1bd73ec810da95e7 01ad591cdbf407c1 A50: Кожен вузол матиме унікальний ідентифікатор у кеші (тобто в etcd).
io.k8s.api.core.v1.Node/spec:
- 4038cc1179e0172d A28: Визначає поведінку вузла.
  dd9114f6d89a49ef 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Node/status:
- f5bab69fed86efe7 A34: Останній зафіксований статус вузла.
  10482668d1de0d5f f0fa8bd598cf121e A19: Заповнює система.
  8ec0cd21e7f787ae 4fed3970dcc0d31d A7: Лише для читання.
  387ced3979121b0b 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- a2925236b7bdd5bd 46: Останній зафіксований статус вузла.
  2de85e26e864bf07 f0fa8bd598cf121e A19: Заповнює система.
  44f90dbd85689c83 4fed3970dcc0d31d A7: Лише для читання.
  fd4954c4caf3fa3e 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NodeAddress:
- a134377b74ad0dce A3A43: Відомості про адресу вузла.
io.k8s.api.core.v1.NodeAddress/address:
- b5f93260cfaf2994 A13: Адреса вузла.
- 5a2bd122ebff1276 23: Адреса вузла.
io.k8s.api.core.v1.NodeAddress/type:
- 31d9a6abe8410e97 A19A7A7AA2A7AA: 'Тип адреси вузла: Hostname, ExternalIP або InternalIP.'
- 024453693c077598 29A7A7AA2A7AA: 'Тип адреси вузла: Hostname, ExternalIP або InternalIP.'
io.k8s.api.core.v1.NodeAffinity:
- 5ef233f9bd19478b A48: Група правил планування за спорідненістю з вузлами.
io.k8s.api.core.v1.NodeAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 365de54c13783c65 A151: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази спорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  24c74bd6e59192d9 267f07b7487aa9c4 A135A5A142A54: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й додає "weight" до суми, якщо вузол задовольняє відповідні matchExpressions; перевагу отримують вузли з найбільшою сумою.'
- bfa7ce9179656221 9A5A9A6A5A173: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази спорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  fc739ac4c65c1061 267f07b7487aa9c4 A135A5A142A54: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й додає "weight" до суми, якщо вузол задовольняє відповідні matchExpressions; перевагу отримують вузли з найбільшою сумою.'
io.k8s.api.core.v1.NodeAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- a65d35106c0bfb24 A104: Якщо вимоги спорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  b2e2d2ce39df96b8 717fde8b71440ae2 A157: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення), система згодом може спробувати виселити под із вузла, але це не гарантовано.
- 8bf0bff0cbd44d1a 8A5A9A6A5A126: Якщо вимоги спорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  1d9a5ac22697cc3a 717fde8b71440ae2 A157: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення), система згодом може спробувати виселити под із вузла, але це не гарантовано.
io.k8s.api.core.v1.NodeAllocatableMappedResources:
- 9101d8e9f15e9fa7 A3A10A5A57: Обсяги, виділені за зіставленням із доступних для виділення ресурсів вузла.
io.k8s.api.core.v1.NodeAllocatableMappedResources/name:
- 5567f8384ff9b7e0 A36: Імʼя ресурсу (наприклад, cpu, memory).
io.k8s.api.core.v1.NodeAllocatableMappedResources/quantity:
- ee606660c2110b2a A68: Загальний обсяг ресурсу вузла (allocatable), виділений за заявкою.
  8718cbeef087adf4 e426f89f755f0c22 A70: Пристрої, виділені за цією заявкою, спільні для всіх контейнерів, що на неї посилаються.
  a855fc19c0c0ce37 74adf87a557d6a17 A132: kubelet додає це значення до запитів і лімітів у cgroup рівня пода, а також до лімітів у cgroup кожного контейнера, що посилається на заявку.
io.k8s.api.core.v1.NodeAllocatableOverheadResources:
- 13e44833726cd15d A3A10A7A53: Ресурси, виділені на додаткові накладні витрати.
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perContainer:
- 4e95fbaeab95ecb4 A2A79A38A10A7A4A17A55A7A2A2A2A8A2A9A38: 'Змінний обсяг накладних витрат, що нараховується за кожен контейнер, який посилається на заявку. Такі контейнери перелічено в `nodeAllocatableResourceClaimStatuses.containers`. Загальний обсяг накладних витрат, виділений за заявкою, обчислюється так: Quantity = PerPod + (PerContainer * NumReferences). kubelet враховує ці накладні витрати в cgroup:'
- cf389992a196d3fd A103A2A13: Завдяки цьому будь-який окремий контейнер може скористатися ресурсами, відведеними на накладні витрати пода, а батьківська cgroup обмежує загальне використання так, щоб PerPod було враховано рівно один раз.
  ab859824b0b84e3e 9c7c02450f3dd522 A11A2A4A2A23: Потрібно вказати щонайменше одне з полів PerPod і PerContainer.
  8c00ab44c7a56599 3ea328ada2ac0e63 A40: Конфігурація без жодного з них недопустима.
io.k8s.api.core.v1.NodeAllocatableOverheadResources/perPod:
- 8b1d7d565d221b8a A2A42: Фіксований обсяг накладних витрат, що виділяється на кожен под.
  9394602bfb29a0a4 1f5b4e3d83d289d1 A178: Він додається до ліміту кожного контейнера, тож окремі контейнери можуть скористатися цими ресурсами, а ліміт батьківської cgroup обмежує загальне використання на рівні пода, де накладні витрати враховано рівно один раз.
  fa65211bfeba557f 9c7c02450f3dd522 A11A2A4A2A23: Потрібно вказати щонайменше одне з полів PerPod і PerContainer.
  5ada7b4c502cbe06 3ea328ada2ac0e63 A40: Конфігурація без жодного з них недопустима.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus:
- 3a2c8df137e37680 A3A10A7A4A61AAA: Статус ресурсів вузла (allocatable), виділених через DRA.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/containers:
- 0d59a5ed1994fba2 A67: Імена всіх контейнерів цього пода, які посилаються на заявку.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/mapping:
- f23ed16d910dc78e A65A10A20: Ресурси, виділені через пристрої, для яких задано зіставлення в полі `nodeAllocatableResources[...].mapping` специфікації пристрою.
  94499c1bc1554e27 8001488e03d1304f A63: За цими даними kubelet застосовує обмеження cgroup на рівні пода й контейнерів.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/overhead:
- f26d0ad2f249a3f3 A66A10A21: Ресурси, виділені через пристрої, для яких задано зіставлення в полі `nodeAllocatableResources[...].overhead` специфікації пристрою.
  0a5ddbadf65c927a 8001488e03d1304f A63: За цими даними kubelet застосовує обмеження cgroup на рівні пода й контейнерів.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resourceClaimName:
- 9c79ba193fa98ff6 A7A4A90: Заявка на ресурс, на яку посилається под і за якою виділено ці ресурси вузла (allocatable).
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resources:
- edf8d18f8c48fd62 A87: Мапа, де ключ — імʼя ресурсу вузла (allocatable), а значення — сумарний обсяг, виділений за заявкою.
io.k8s.api.core.v1.NodeCondition:
- 61893d84ed01b998 A3A44: Відомості про стан вузла.
io.k8s.api.core.v1.NodeCondition/lastHeartbeatTime:
- 1a98d21f63984e66 A37: Час, коли востаннє надійшло оновлення цієї умови.
- cb111967bbfdd553 4A8A46: Час, коли востаннє надійшло оновлення цієї умови.
io.k8s.api.core.v1.NodeCondition/message:
- f3a7c3bbb297777d 66: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.api.core.v1.NodeCondition/reason:
- b49cfc1261f63806 52: Причина останньої зміни статусу умови (стисло).
io.k8s.api.core.v1.NodeCondition/type:
- ae358695379e6d06 A18: Тип умови вузла.
- c912190281715dd1 28: Тип умови вузла.
io.k8s.api.core.v1.NodeConfigSource:
- 81b28110cdba6e33 A3A5A40: Визначає джерело конфігурації вузла.
  3a990fb39b7d0f6a f7aa2ea9eb93a65f A46: Рівно одне вкладене поле (не враховуючи metadata) має бути відмінним від nil.
  d038e0dfa56b8058 8786136754e2a480 A3AAA17: Цей API застарів у версії 1.22
io.k8s.api.core.v1.NodeConfigSource/configMap:
- 7b433f0d261a4c2a A5A17A4A5A2: Посилання на ConfigMap вузла
io.k8s.api.core.v1.NodeConfigStatus:
- 8422828c67947c0c A3A5A44A3A3A5A5: Статус конфігурації, призначеної через Node.Spec.ConfigSource.
io.k8s.api.core.v1.NodeConfigStatus/active:
- 2d65993478dd524d A55: Конфігурація з контрольної точки, яку вузол зараз використовує.
  ef34700702d08a2d 74d8e0d4fa9cc029 A46A25A3A4A45A29: Це або поточна версія конфігурації Assigned, або поточна конфігурація LastKnownGood — залежно від того, чи виникає помилка під час спроби використати Assigned.
io.k8s.api.core.v1.NodeConfigStatus/assigned:
- bb94ad370e099336 A54: Конфігурація з контрольної точки, яку вузол спробує використати.
  b63e090d142cc588 d733bad9479b55fd A3A3A3A5A109: Після оновлення Node.Spec.ConfigSource вузол зберігає в контрольній точці на локальному диску вміст відповідної конфігурації та запис про те, яку конфігурацію слід використовувати.
  feaa5f232f6116df fd60688a73b11ad8 A73A7: За цим записом вузол вибирає контрольну точку конфігурації, а сам запис показує в полі Assigned.
  1f2c4ea5cb182759 f12baf96df207be0 A68: Assigned оновлюється в статусі лише після збереження запису на диску.
  d203070b1725d553 8e0f4869e9033ea1 A6A33A16A67A7: 'Після перезапуску kubelet намагається зробити конфігурацію Assigned активною (Active): завантажує й перевіряє вміст контрольної точки, на яку вказує Assigned.'
io.k8s.api.core.v1.NodeConfigStatus/error:
- 4ab862e4b64e4ac1 A38A3A5A10A11: Опис проблем, що виникли під час узгодження Spec.ConfigSource з конфігурацією Active.
  f854e849bc9a5392 6a07d2e7030f6027 A45A3A5A15A59A3A5A34A16: Помилки можуть виникати, наприклад, під час збереження Spec.ConfigSource у локальному записі Assigned, збереження повʼязаного зі Spec.ConfigSource вмісту в контрольній точці, завантаження чи перевірки конфігурації Assigned тощо.
  388eee25a352552d 1e9155b1f3baf61c A48: Вони трапляються на різних етапах синхронізації конфігурації.
  c032bef7b109a3c9 ed90e4bc35b8315f A69A3A4A22A13: Помилки на ранніх етапах (наприклад, під час отримання конфігурації або її збереження в контрольній точці) не призведуть до відкату до LastKnownGood і можуть зникнути, коли kubelet повторить спробу.
  04032aed405c22d8 1470bfa506ca6597 A73A3A4A3: Помилки на пізніших етапах (наприклад, під час завантаження або перевірки конфігурації з контрольної точки) призведуть до відкату до LastKnownGood.
  e84b1e4e0989d921 ee455190f23dc8d2 A77A3A5A5: У такому разі помилку зазвичай можна усунути, виправивши конфігурацію, призначену в Spec.ConfigSource.
  0855e55c55494408 d0fd0d098b768d63 A73A9: Додаткову інформацію для налагодження можна знайти в журналі kubelet за текстом помилки.
  e2d7d5a70cd57975 554cfe3d6454ac15 A74A46A14A14: Поле Error описує помилку у формі, зрозумілій людині; програми можуть перевіряти, чи воно порожнє, але їм не слід покладатися на те, що його текст буде однаковим у різних версіях kubelet.
io.k8s.api.core.v1.NodeConfigStatus/lastKnownGood:
- ba32acaff7e58d45 A3A4A93A13: Конфігурація з контрольної точки, до якої вузол повернеться, якщо під час спроби використати конфігурацію Assigned станеться помилка.
  bd3a3685f0d16562 901a00ae1a9ab32b A2A23A3A4A37A31: Конфігурація Assigned стає LastKnownGood, коли вузол визнає її стабільною та правильною.
  f5e08d1cc505c79b 6194a5a34be4ab60 A72A22: Наразі для цього передбачено 10-хвилинний випробувальний період, що починається з оновлення локального запису про конфігурацію Assigned.
  9712e365ab5af685 b1be51ca804c2e5c A4A15A37A3A4A3: Якщо наприкінці цього періоду конфігурація Assigned активна (Active), вона стає LastKnownGood.
  9304afbd99fcce9a 206196555de22587 A9A3A5A36A3A4A77: 'Зауважте: якщо Spec.ConfigSource скинуто до nil (тобто діють локальні стандартні значення), LastKnownGood також негайно скидається до nil, оскільки локальна стандартна конфігурація завжди вважається правильною.'
  c97711bc8cd56337 cd66d6d2026f093c A133: Не слід робити припущень про те, як вузол визначає стабільність і правильність конфігурації, оскільки в майбутньому цей механізм може змінитися або стати налаштовуваним.
io.k8s.api.core.v1.NodeDaemonEndpoints:
- e5d33ac89c9423c4 A3A5A45A3: Список портів, які відкрили запущені на вузлі демони.
io.k8s.api.core.v1.NodeDaemonEndpoints/kubeletEndpoint:
- b16fbfe2112448c0 A14A17: Точка доступу, на якій kubelet очікує на зʼєднання.
io.k8s.api.core.v1.NodeFeatures:
- f50193f1395fd212 A3A48AAA14: Набір функцій, доступних у реалізації CRI.
  101c0e9b0571d585 385fc12cb654ffae A24A3A73: Функції в NodeFeatures мають залежати лише від реалізації CRI, а не від обробників середовища виконання.
io.k8s.api.core.v1.NodeFeatures/supplementalGroupsPolicy:
- fcb230ca42ac95b7 A11A5A36A11A5A8A8A3: Має значення true, якщо середовище виконання підтримує SupplementalGroupsPolicy і ContainerUser.
io.k8s.api.core.v1.NodeList:
- 5632d3f66dc131f8 A3A22A37: Повний список вузлів, зареєстрованих на головному вузлі (master).
io.k8s.api.core.v1.NodeList/items:
- 12cc05b3d67974a1 A10: Список вузлів
io.k8s.api.core.v1.NodePodPreemptionPolicy:
- 1b2e868fe366b10d A3A2A9A68: Політики витіснення подів, що діють на рівні цього вузла.
io.k8s.api.core.v1.NodePodPreemptionPolicy/disableResizePreemption:
- 2cf3019410a3f401 A6A5A97A45: Список власників (наприклад, автомасштабувальників, операторів, адміністраторів), які попросили заборонити планувальнику й kubelet витісняти поди з цього вузла заради зміни розміру пода на місці.
  c7a70670c3a59753 9d1ed2d18a7992bf A62: Якщо список не порожній, на цьому вузлі вимкнено витіснення, спричинене зміною розміру.
  d24a6fa25a89febc 19ccc4e1c82d61d7 A39A1A4A2A7A6A8A20: Це альфа-поле, яке потребує ввімкненої функціональної можливості InPlacePodVerticalScalingSchedulerPreemption.
- 2cf3019410a3f401 7A5A97A45: Список власників (наприклад, автомасштабувальників, операторів, адміністраторів), які попросили заборонити планувальнику й kubelet витісняти поди з цього вузла заради зміни розміру пода на місці.
  c7a70670c3a59753 9d1ed2d18a7992bf A62: Якщо список не порожній, на цьому вузлі вимкнено витіснення, спричинене зміною розміру.
  bf0ec322f4252c05 bff85555f64068ab A29A1A4A2A7A6A8A47: Це бета-поле, яке потребує ввімкненої функціональної можливості InPlacePodVerticalScalingSchedulerPreemption (стандартно її ввімкнено).
io.k8s.api.core.v1.NodeRuntimeHandler:
- f9cc100ce07805cb A3A6A39: Набір відомостей про обробник середовища виконання.
io.k8s.api.core.v1.NodeRuntimeHandler/features:
- 90d0456c3977991f A16: Підтримувані функції.
- 12a374b6cd204234 35: Набір підтримуваних функцій.
io.k8s.api.core.v1.NodeRuntimeHandler/name:
- cb46b24761d34768 A17: Імʼя обробника середовища виконання.
  695a553e56036364 1da6799119460bec A31: Для стандартного обробника порожнє.
- 505e37cb88755d01 27: Імʼя обробника середовища виконання.
  66d18bfda5149f2a 1da6799119460bec A31: Для стандартного обробника порожнє.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures:
- 5a7ac277c0f8be49 A3A6A6A53: Набір функцій, які реалізує обробник середовища виконання.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/cgroupNamespaces:
- ea984f4163560f9c 6A130: Має значення true, якщо обробник середовища виконання дає змогу вказувати, чи використовувати простір імен cgroup хоста для привілейованих і непривілейованих контейнерів.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/recursiveReadOnlyMounts:
- d1330fad8af4271a A8A3A3A43A8A3A3A5: Має значення true, якщо обробник середовища виконання підтримує RecursiveReadOnlyMounts.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/userNamespaces:
- 6e04a18588e4e8cd A3A47A3A28: Має значення true, якщо обробник середовища виконання підтримує UserNamespaces, зокрема для томів.
io.k8s.api.core.v1.NodeSelector:
- dec0e7061188211b A101AA47: Селектор вузлів обʼєднує результати одного або кількох запитів, що відбирають вузли за мітками, тобто поєднує умови селектора логічним «АБО».
io.k8s.api.core.v1.NodeSelector/nodeSelectorTerms:
- d0a3630555bbec7f A7: Обовʼязкове поле.
  5c7d35310a406ae0 ea0120b36a028d24 A23: Список умов селектора вузлів.
  1d9755401a88e138 4149ad26bb71ca0a A10AA2: Вони поєднуються логічним «АБО».
- 9873c868cb01020d 4A7A30A10AA2A7A23A10AA2: Список умов селектора вузлів. Вони поєднуються логічним «АБО». Обовʼязкове поле.
io.k8s.api.core.v1.NodeSelectorRequirement:
- 3a867baf9e75b112 A95: Вимога селектора вузлів — це селектор, що містить значення, ключ і оператор, який повʼязує ключ зі значеннями.
io.k8s.api.core.v1.NodeSelectorRequirement/operator:
- 855a3491e85039d9 A40A16A1A2A1A5A3A2A4A4A1: 'Відношення ключа до набору значень. Допустимі оператори: In, NotIn, Exists, DoesNotExist, Gt і Lt.'
- 9cbdcce305e68bb7 49A16A1A2A1A5A3A2A4A4A1: 'Відношення ключа до набору значень. Допустимі оператори: In, NotIn, Exists, DoesNotExist, Gt і Lt.'
io.k8s.api.core.v1.NodeSelectorRequirement/values:
- 4d9a587b42213e41 A20: Масив рядкових значень.
  63088c90409527da bd8ddcfc17d8e0ca A14A3A2A29: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  b10fba88862cd75a 4ba0705e74eb99cb A14A7A3A2A29: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  295e5d2718193038 b4a8bb20c16a5cd8 A14A3A70: Якщо оператор — Gt або Lt, масив values має містити один елемент, який буде інтерпретовано як ціле число.
  19a0faf48ad7e5f1 358b2386333545fc A44: Патч стратегічного злиття замінює цей масив.
- 5175ee352e5c1895 29: Масив рядкових значень.
  768b85acd648288b bd8ddcfc17d8e0ca A14A3A2A29: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  50c9a3d47e215044 4ba0705e74eb99cb A14A7A3A2A29: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  e237f1502977d284 b4a8bb20c16a5cd8 A14A3A70: Якщо оператор — Gt або Lt, масив values має містити один елемент, який буде інтерпретовано як ціле число.
  f02ff59649adbd4a 358b2386333545fc A44: Патч стратегічного злиття замінює цей масив.
io.k8s.api.core.v1.NodeSelectorTerm:
- 965e600883065175 A43: Умова селектора вузлів, яка порожня або має значення null, не охоплює жодного обʼєкта.
  9ddd6f4b6a3a891e cc146bf1a7be1951 A23AAA2: Вимоги умови селектора поєднуються логічним «І».
  c580be16484fb13e 7f0860ba8faa6e41 A2A7A7A29A3A7A3: Тип TopologySelectorTerm реалізує частину можливостей NodeSelectorTerm.
io.k8s.api.core.v1.NodeSelectorTerm/matchExpressions:
- 91821ebe5a36ab5c A43: Список вимог селектора до міток вузла.
- db3b5d66c0135257 5A56: Список вимог селектора до міток вузла.
io.k8s.api.core.v1.NodeSelectorTerm/matchFields:
- ef961705c838ba36 A43: Список вимог селектора до полів вузла.
- ccdd07a3349e205c 5A51: Список вимог селектора до полів вузла.
io.k8s.api.core.v1.NodeSpec:
- 1ffae8e3c5acccf9 A3A47: Атрибути, з якими створюється вузол.
io.k8s.api.core.v1.NodeSpec/configSource:
- d172da579f58231f A9A60A6A6A12: 'Застаріло: раніше це поле задавало джерело конфігурації вузла для функції DynamicKubeletConfig.'
  2f9dd4996665311a 4402d51ec001115b A19: Цю функцію вилучено.
- d30495d345cad84e 6A66A6A6A12: Раніше це поле задавало джерело конфігурації вузла для функції DynamicKubeletConfig.
  959fce8294e6e666 f5e65825147c4ee3 A9: Застаріло.
  dd9900344affc677 4402d51ec001115b A19: Цю функцію вилучено.
io.k8s.api.core.v1.NodeSpec/externalID:
- f5e65825147c4ee3 A9: Застаріло.
  15d3405b0b94cd7e a22ea12a13d939da A29: Не кожен kubelet задає це поле.
  2c0faaede3dc0552 4c22ad5dd7cd2fc4 A15: Поле слід вилучити після версії 1.13.
  0ce76e3d108b9c67 728b2b6dd31e0286 18: 'Див.: https://issues.k8s.io/61966'
- 6ac3b5dbde8ab284 8AA12: Застаріло.
  6edea39251938f0e a22ea12a13d939da A29: Не кожен kubelet задає це поле.
  2a83637c29612788 4c22ad5dd7cd2fc4 A15: Поле слід вилучити після версії 1.13.
  45017ee05c19b8db 728b2b6dd31e0286 18: 'Див.: https://issues.k8s.io/61966'
io.k8s.api.core.v1.NodeSpec/podCIDR:
- 8392869734a4668e A2AAAA16AA22: Діапазон IP-адрес для подів, призначений вузлу.
io.k8s.api.core.v1.NodeSpec/podCIDRs:
- 1a523a62b1dbfe28 3AAAA14AA33A13: Діапазони IP-адрес, призначені вузлу для його подів.
  632f0a24a2cf244c c7d0ee1b2fb72f7e A46AAAA5: Якщо це поле вказано, запис з індексом 0 має збігатися з полем podCIDR.
  973f9009b290d828 d71b8721db6a6075 A31AA4AA1: Список може містити щонайбільше по одному значенню для IPv4 та IPv6.
io.k8s.api.core.v1.NodeSpec/podPreemptionPolicy:
- 5c47440c2d7a5e13 A2A9A61: Керує витісненням подів на рівні цього вузла.
  8fcad65dff73ede6 19ccc4e1c82d61d7 A39A1A4A2A7A6A8A20: Це альфа-поле, яке потребує ввімкненої функціональної можливості InPlacePodVerticalScalingSchedulerPreemption.
- 5c47440c2d7a5e13 3A9A61: Керує витісненням подів на рівні цього вузла.
  aed20dd3f3f3b852 bff85555f64068ab A29A1A4A2A7A6A8A47: Це бета-поле, яке потребує ввімкненої функціональної можливості InPlacePodVerticalScalingSchedulerPreemption (стандартно її ввімкнено).
io.k8s.api.core.v1.NodeSpec/providerID:
- 78bee9b12f46aff1 AA46A7A3A7A7A3AA: Ідентифікатор вузла, наданий хмарним провайдером, у форматі <ProviderName>://<ProviderSpecificNodeID>
- ccbd5e1bf416b08e 8AA5AA46A7A3A7A7A3AA: Ідентифікатор вузла, наданий хмарним провайдером, у форматі <ProviderName>://<ProviderSpecificNodeID>
io.k8s.api.core.v1.NodeSpec/taints:
- f2996cd6311303d7 A24: Позначки taint вузла, якщо їх вказано.
- ea8ceab16f78f69c 33: Позначки taint вузла, якщо їх вказано.
io.k8s.api.core.v1.NodeSpec/unschedulable:
- 897411f9db030dd8 A47: Визначає, чи можна планувати на вузол нові поди.
  e682dd3ce6677efc 7f6282589ce8550b A25: Стандартно вузол доступний для планування.
  4c8851556322778c 629736347c1a8bc3 A69: 'Докладніше: https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration'
io.k8s.api.core.v1.NodeStatus:
- d3f761fd69fc1602 A3A46: Відомості про поточний статус вузла.
io.k8s.api.core.v1.NodeStatus/addresses:
- b434dbab9b9dc6d7 A32: Список адрес, за якими доступний вузол.
  943e478e06a8b2eb 36a72fea195efac4 A34: Ці дані надає хмарний провайдер, якщо він доступний.
  1942498efb76b6d8 217e1ae8801a714f A60A3A107: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#addresses Примітка: для цього поля оголошено підтримку злиття, але ключ злиття не гарантує унікальності, тому злиття може пошкодити дані.'
  fc1f946ce37cc7aa e084bf7bfec5dfd7 A43: Натомість клієнтам слід використовувати патч із повною заміною.
  e833e6187fd3d357 1951b9288a2d573b A25: 'Приклад: https://pr.k8s.io/79391.'
  9a0b551e6c13ae82 9236ad9bcddcb5c0 A62A3: Споживачам слід виходити з того, що адреси можуть змінюватися протягом існування вузла.
  97a2410cfc143ca5 bdcdccc652a297a3 A59A15A49AAA10AA: 'Однак врахувати таку зміну не завжди можливо: це стосується, наприклад, подів, у статус яких переноситься адреса вузла, і споживачів downward API (status.hostIP).'
io.k8s.api.core.v1.NodeStatus/allocatable:
- 37fb75582ea46367 A68: Ресурси вузла, доступні для планування.
  125ed6e6f58d6b07 6afba82816eb9878 A9A7: Стандартно — значення Capacity.
io.k8s.api.core.v1.NodeStatus/capacity:
- 2c548ad4d37b86f4 A41: Загальний обсяг ресурсів вузла.
  8d93473826a6dc77 bcb5f140faeb19a1 A59: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#capacity'
io.k8s.api.core.v1.NodeStatus/conditions:
- c378d9e996894184 A49: Масив умов, наразі зафіксованих для вузла.
  630db98f3fa12b01 2ddc024d79a32e31 A60: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#condition'
io.k8s.api.core.v1.NodeStatus/config:
- 1c8205f9528092d0 A46A19: Статус конфігурації, призначеної вузлу за допомогою функції динамічної конфігурації kubelet.
io.k8s.api.core.v1.NodeStatus/daemonEndpoints:
- bcb1f6c639a86a81 A29A3: Точки доступу демонів, що працюють на вузлі.
io.k8s.api.core.v1.NodeStatus/declaredFeatures:
- 016b5371b32f2ac1 A7A73: Оголошені вузлом функції, повʼязані з функціональними можливостями (feature gates).
io.k8s.api.core.v1.NodeStatus/features:
- 55061ed12967b02a A48AAA14: Набір функцій, доступних у реалізації CRI.
io.k8s.api.core.v1.NodeStatus/images:
- 1676b7bacf509d3f A30: Список образів контейнерів на цьому вузлі
io.k8s.api.core.v1.NodeStatus/nodeInfo:
- e4daab170b7c8a37 A37: Набір ідентифікаторів та UUID, що однозначно визначають вузол.
  b06c8800715c0e93 57ff97c24b943be6 A55: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#info'
io.k8s.api.core.v1.NodeStatus/phase:
- 47438e1afd31ac5d A3A48: Нещодавно зафіксована фаза життєвого циклу вузла.
  3a5a63ff7def6e93 ffc72161457d0aa0 A50A41: 'Докладніше: https://kubernetes.io/docs/concepts/nodes/node/#phase Це поле застаріло й ніколи не заповнюється.'
- 652352eefa858ccf 58: означає, що система створила або додала вузол, але його ще не налаштовано.
- 29cbc4865b43c689 35A26: означає, що вузол налаштовано й на ньому працюють компоненти Kubernetes.
- c1bd0d460bb58899 40: означає, що вузол вилучено з кластера.
io.k8s.api.core.v1.NodeStatus/runtimeHandlers:
- a5e9429544b26a03 A26: Доступні обробники середовища виконання.
io.k8s.api.core.v1.NodeStatus/volumesAttached:
- f69b8012a3561dae A36: Список томів, приєднаних до вузла.
io.k8s.api.core.v1.NodeStatus/volumesInUse:
- a22c200bd6ea0dda A43: Список томів із підтримкою приєднання, які використовуються (змонтовані) на вузлі.
io.k8s.api.core.v1.NodeSwapStatus:
- d7d70ce23a1a2a94 A3A3A36: Відомості про памʼять підкачування (swap).
io.k8s.api.core.v1.NodeSwapStatus/capacity:
- aba1f07016b12145 A29: Загальний обсяг памʼяті підкачування (swap) у байтах.
- e4f032c5eede4bfb 43: Загальний обсяг памʼяті підкачування (swap) у байтах.
io.k8s.api.core.v1.NodeSystemInfo:
- 2404ae417c95552f A3A5A44: Набір ідентифікаторів та UUID, що однозначно визначають вузол.
io.k8s.api.core.v1.NodeSystemInfo/architecture:
- a38524778075eafd A2A28: Архітектура за даними вузла
- b077056d1cf979e7 29: Архітектура за даними вузла.
io.k8s.api.core.v1.NodeSystemInfo/bootID:
- 45fa1aa292a6ec8d A3AA17: Ідентифікатор завантаження, який повідомляє вузол.
- ec47c5cb908c2489 4AA17: Ідентифікатор завантаження, який повідомляє вузол.
io.k8s.api.core.v1.NodeSystemInfo/containerRuntimeVersion:
- 3eb7eca70b5141c3 A8A6A43AAA12: Версія середовища виконання контейнерів (ContainerRuntime), яку вузол повідомляє через віддалений API цього середовища (наприклад, containerd://1.4.2).
- fc20b64e4c62076c 9A6A43AAA12: Версія середовища виконання контейнерів, яку вузол повідомляє через віддалений API цього середовища (наприклад, containerd://1.4.2).
io.k8s.api.core.v1.NodeSystemInfo/kernelVersion:
- 8fb1e0dfde8f5cb7 A5A41: Версія ядра, яку вузол повідомляє за даними 'uname -r' (наприклад, 3.16.0-0.bpo.4-amd64).
- ed52d0868176b8ac 6A14A41: Версія ядра, яку вузол повідомляє за даними 'uname -r' (наприклад, 3.16.0-0.bpo.4-amd64).
io.k8s.api.core.v1.NodeSystemInfo/kubeProxyVersion:
- 324de79a28ed01db A9A3A4A23: 'Застаріло: поле містить версію KubeProxy, яку повідомляє вузол.'
- 0e14b5f619bdcba5 4A4A33: Версія kube-proxy, яку повідомляє вузол; поле застаріло.
io.k8s.api.core.v1.NodeSystemInfo/kubeletVersion:
- 447a77eb8dc90b5d A6A23: Версія kubelet, яку повідомляє вузол.
- ae1bd3e01678f5fd 7A23: Версія kubelet, яку повідомляє вузол.
io.k8s.api.core.v1.NodeSystemInfo/machineID:
- c4656326b02e9c0d A6AA17: MachineID, який повідомляє вузол.
  d8b9cd1d02f70bef af27f28f20162213 A61: Для однозначної ідентифікації машини в кластері краще використовувати це поле.
  7862721184673b9b b3dd917c93827fa9 A63: 'Докладніше — у man(5) machine-id: http://man7.org/linux/man-pages/man5/machine-id.5.html'
io.k8s.api.core.v1.NodeSystemInfo/operatingSystem:
- 1db2f099a25d73ad A2A8A22: Операційна система за даними вузла
- 42bb4a92016df22d 9A22: Операційна система за даними вузла.
io.k8s.api.core.v1.NodeSystemInfo/osImage:
- 5ea1d21425fd8a38 AAA39A5AAAA10: Образ ОС, відомості про який вузол бере з /etc/os-release (наприклад, Debian GNU/Linux 7 (wheezy)).
- 3e5253728f021ae2 2A39A5AAAA10: Образ ОС, відомості про який вузол бере з /etc/os-release (наприклад, Debian GNU/Linux 7 (wheezy)).
io.k8s.api.core.v1.NodeSystemInfo/runningInUserNamespace:
- 5492b8eff4b0377e A38: Чи працює вузол у просторі імен користувачів.
- 642b0c369790295d 7A1A3A56: Чи працює вузол у просторі імен користувачів.
io.k8s.api.core.v1.NodeSystemInfo/swap:
- bb53ada7b25bb940 A3A20: Відомості про памʼять підкачування (swap), які надає вузол.
- 1228443023cb7290 21: Відомості про памʼять підкачування (swap), які надає вузол.
io.k8s.api.core.v1.NodeSystemInfo/systemUUID:
- 5a6275122433408c A5AAAA17: SystemUUID, який повідомляє вузол.
  6f96cc1a84f90399 b055715c41327f68 A29A6AA11: Для однозначної ідентифікації машини краще використовувати MachineID.
  6eb2721999015ce3 51264f53724cc227 A20A2A84: 'Це поле стосується лише хостів Red Hat: https://access.redhat.com/documentation/en-us/red_hat_subscription_management/1/html/rhsm/uuid'
io.k8s.api.core.v1.ObjectFieldSelector:
- 5306a790d8745ce1 A5A4A16AAAA23: Вибирає поле обʼєкта з урахуванням версії API (APIVersioned).
io.k8s.api.core.v1.ObjectFieldSelector/apiVersion:
- c6459141d3ef9952 A20A4A32: Версія схеми, за якою записано FieldPath; стандартно — "v1".
- 32d4dc711fa0f6c4 3A32A4A32: Версія схеми, за якою записано FieldPath; стандартно — "v1".
io.k8s.api.core.v1.ObjectFieldSelector/fieldPath:
- 72863a8cccfdb773 A35AAA7: Шлях до потрібного поля у вказаній версії API.
- f2f6f08c13c2e981 5A44AAA7: Шлях до потрібного поля у вказаній версії API.
io.k8s.api.core.v1.ObjectReference:
- af0a0d157acd1e3e A5A73: Містить достатньо інформації, щоб переглянути або змінити обʼєкт, на який вказує посилання.
io.k8s.api.core.v1.ObjectReference/fieldPath:
- 148af4be84f71bf0 A80AAAAA34A22: Якщо посилання вказує на частину обʼєкта, а не на весь обʼєкт, цей рядок має містити допустимий вираз доступу до поля JSON/Go, як-от desiredState.manifest.containers[2].
  5749d1e7dfdcfe48 3e166e86844ff9de A226: 'Наприклад, якщо посилання вказує на контейнер у поді, значення матиме такий вигляд: "spec.containers{name}" (де "name" — імʼя контейнера, що спричинив подію) або, якщо імʼя контейнера не вказано, "spec.containers[2]" (контейнер з індексом 2 у цьому поді).'
  cb445075c7ba8505 7fb3fdbeee31e94d A73: Цей синтаксис вибрано лише для того, щоб мати чітко визначений спосіб посилатися на частину обʼєкта.
- 0607b9675f6af17e 5A84AAAAA34A22: Якщо посилання вказує на частину обʼєкта, а не на весь обʼєкт, цей рядок має містити допустимий вираз доступу до поля JSON/Go, як-от desiredState.manifest.containers[2].
  cbdf238f19cd6b7c 3e166e86844ff9de A226: 'Наприклад, якщо посилання вказує на контейнер у поді, значення матиме такий вигляд: "spec.containers{name}" (де "name" — імʼя контейнера, що спричинив подію) або, якщо імʼя контейнера не вказано, "spec.containers[2]" (контейнер з індексом 2 у цьому поді).'
  d814091849a66b10 7fb3fdbeee31e94d A73: Цей синтаксис вибрано лише для того, щоб мати чітко визначений спосіб посилатися на частину обʼєкта.
io.k8s.api.core.v1.ObjectReference/name:
- a22bd279cbfa3500 A16: Імʼя обʼєкта, на який вказує посилання.
  aad3213665505503 3450d4a4f04a8abd A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ObjectReference/namespace:
- e602de034c17cecb A21: Простір імен обʼєкта, на який вказує посилання.
  dbaf50ee6615ebb8 50b79fed62f86b65 A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.ObjectReference/resourceVersion:
- 47805e62bd564324 A15A37: Конкретне значення resourceVersion, на яке вказує це посилання, якщо таке є.
  47582cc10fa9ae86 0f908080681e18c3 A108: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
- 1fac2d458556a0f0 8A27A37: Конкретне значення resourceVersion, на яке вказує це посилання, якщо таке є.
  0a9782697168025d 0f908080681e18c3 A108: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.api.core.v1.ObjectReference/uid:
- 190e73541192c7e4 AAA13: UID обʼєкта, на який вказує посилання.
  53fd607018d1a804 c09b205d67d45bc4 A71: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#uids'
io.k8s.api.core.v1.PersistentVolume:
- 63a580ea70630a21 A9A5AA46: Постійний том (PV) — це ресурс сховища, який створює адміністратор.
  e5194d077ecf5150 27ad67ccc979c95b A19: Цей ресурс подібний до вузла.
  169d7b891aa41fc9 380272248e693ac8 A60: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/spec:
- a987d5286d2952ec 61: Специфікація постійного тому, який належить кластеру.
  249f939f2e8c8fa8 7d2aa9c277e27dcd A27: Том створює адміністратор.
  606934198f1b3a25 9d67924fe9ad4223 A77: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/status:
- e937d2c9d5d60a88 65: Поточні відомості про постійний том і його статус.
  dcea98519f26d541 f0fa8bd598cf121e A19: Заповнює система.
  f2a1ead27859e4fc 4fed3970dcc0d31d A7: Лише для читання.
  d22011089e0b7ded 9d67924fe9ad4223 A77: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeClaim:
- 7254edbc6c733d36 A9A5A49: Заявка, якою користувач запитує постійний том і закріплює його за собою
io.k8s.api.core.v1.PersistentVolumeClaim/spec:
- cb9f33f4b04a0597 66: Бажані характеристики тому, який запитує автор пода.
  5016de3fe9a4b0f9 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaim/status:
- c5a2a565b2f74d92 67: Поточні відомості про заявку на постійний том та її статус.
  e94aafe4add112b0 4fed3970dcc0d31d A7: Лише для читання.
  186990a2972298b7 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimCondition:
- 3cbb65c1e175e687 A9A5A4A38: Докладні відомості про стан PVC
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastProbeTime:
- 62a5059277223cc4 4A4A32: Час перевірки умови.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastTransitionTime:
- 602af163eaf5fe88 4A9A58: Час останньої зміни статусу умови.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/message:
- 2da96dd3a59d3158 68: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/reason:
- 5081425aa76c8699 105: Унікальна причина останньої зміни статусу умови; має бути коротким машиночитаним рядком.
  6b05fad78605d10f 94c2a7204292439d A10A59: Значення "Resizing" означає, що триває зміна розміру відповідного постійного тому.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/status:
- ab91e7c4ec505e4f A30: Статус умови.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: 'Можливі значення: True, False, Unknown.'
  eb00ea06d96e79cf 43a31fdefc48a3e3 A133A8: 'Докладніше: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=state%20of%20pvc-,conditions.status,-(string)%2C%20required'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/type:
- 76455aad9d2e61c3 A26: Тип умови.
  36d33db7dea6a876 b0e0303245673dcd A106A5A6A9A5A4A28: 'Докладніше: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=set%20to%20%27ResizeStarted%27.-,PersistentVolumeClaimCondition,-contains%20details%20about'
io.k8s.api.core.v1.PersistentVolumeClaimList/items:
- 0757a86b0baf5fe4 36: Список заявок на постійні томи.
  72b2dd18fbb4e449 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimSpec:
- 66ab70dee70f0c0a A9A5A4A57A34: Задає спільні атрибути пристроїв зберігання й дає змогу вказати джерело (Source) для атрибутів конкретного провайдера
io.k8s.api.core.v1.PersistentVolumeClaimSpec/accessModes:
- 23f7886498f8212e 6A52: Бажані режими доступу до тому.
  d2241dc8a5818e3f a95268c2c120d92b A71: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSource:
- d3475e099547d504 4A34: 'У цьому полі можна вказати одне з двох:'
- f139d68c223362c9 A9A5A32A5A7: Наявний обʼєкт VolumeSnapshot (snapshot.storage.k8s.io/VolumeSnapshot)
- 8eee43d5695ecb4b A9AAAA9A5A4: Наявний PVC (PersistentVolumeClaim)
- f862ab3371b5ba60 A133: Якщо постачальник або зовнішній контролер підтримує вказане джерело даних, він створить новий том із вмістом цього джерела.
  a4e78e2999ea4c4f a42e3c0ad66791e6 A6A2A5A3A29A31A5A9A5A28A13A5A25: Коли ввімкнено функціональну можливість AnyVolumeDataSource, вміст dataSource копіюватиметься в dataSourceRef, а якщо не вказано dataSourceRef.namespace, то й вміст dataSourceRef — у dataSource.
  9a3eb6fa61d52af7 df84325ba802f8b6 A32A5A23A5: Якщо простір імен вказано, dataSourceRef не копіюватиметься в dataSource.
- f862ab3371b5ba60 A133: Якщо постачальник або зовнішній контролер підтримує вказане джерело даних, він створить новий том із вмістом цього джерела.
  473818d5042e64ad 2333381615077b36 4A31A5A9A5A28A13A5A25: Вміст dataSource копіюватиметься в dataSourceRef, а якщо не вказано dataSourceRef.namespace, то й вміст dataSourceRef — у dataSource.
  963ea3d45cc8aeb5 df84325ba802f8b6 A32A5A23A5: Якщо простір імен вказано, dataSourceRef не копіюватиметься в dataSource.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSourceRef:
- 16e011ee79dfbd86 4A5A82: Обʼєкт, даними з якого слід заповнити том, якщо потрібен непорожній том.
  93eaaebcce0ae72b 0eed650e6ccd75e7 A30AAA21A9A5A10: Це може бути будь-який обʼєкт із групи API з непорожнім імʼям (тобто не з основної) або обʼєкт PersistentVolumeClaim.
  031885fad581243a b3c2a065207383b8 A135: Якщо поле задано, том вдасться привʼязати, лише коли тип вказаного обʼєкта відповідає одному зі встановлених заповнювачів томів або динамічних постачальників.
  b7a6fae764f4ee52 44ffba9d46bfdba3 A44A66: Це поле замінить dataSource, тож якщо обидва поля непорожні, їхні значення мають збігатися.
  a2c7b6a9511d0b90 ff14cc4904c67f42 A56A5A16A12A5A77: Якщо в dataSourceRef не вказано простір імен і заповнено лише одне з двох полів (dataSource або dataSourceRef), то задля зворотної сумісності друге автоматично отримає те саме значення.
  1611e5b765d3ab0e ef0a63fc6e16a4c7 A29A5A6A40: Коли в dataSourceRef вказано простір імен, dataSource не отримує того самого значення й має бути порожнім.
  243c6eb69e7b1f8d 3ea1c85eaab99301 A43A12A5A2: 'Між dataSource і dataSourceRef є три важливі відмінності:'
- 19324fa29616f881 A8A44A5A32A9A5A11: dataSource допускає лише два конкретні типи обʼєктів, тоді як dataSourceRef допускає будь-який обʼєкт не з основної групи, а також обʼєкти PersistentVolumeClaim.
- 9bdccb5e8eb17f7c A8A44A5A68: dataSource ігнорує недозволені значення (відкидає їх), тоді як dataSourceRef зберігає всі значення, а недозволене значення в цьому полі спричиняє помилку.
- 6cc180fad357c5e6 A8A31A5A30: dataSource допускає лише локальні обʼєкти, тоді як dataSourceRef допускає обʼєкти в будь-яких просторах імен.
- 68845a7e789bf3fe A3A24A2A5A3A27: (Бета) Це поле потребує ввімкненої функціональної можливості AnyVolumeDataSource.
  59f9d73a8d34cc58 2c6f756da67a8167 A4A27A5A13A4A8A5A3A27: (Альфа) Поле namespace у dataSourceRef потребує ввімкненої функціональної можливості CrossNamespaceVolumeDataSource.
- 2c6f756da67a8167 A4A27A5A13A4A8A5A3A27: (Альфа) Поле namespace у dataSourceRef потребує ввімкненої функціональної можливості CrossNamespaceVolumeDataSource.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/resources:
- 5542a8cc6a62d39b 57: Мінімальний обсяг ресурсів, який повинен мати том.
  cca85dccf6dce5bc c6a0022675be040e A138: Користувачі можуть знижувати вимоги до ресурсів порівняно з попереднім значенням, але нове значення все одно має перевищувати ємність, записану в полі status заявки.
  7bc7f7f3d01eb5d7 d4e694f98385db99 A69: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
- 5542a8cc6a62d39b 57: Мінімальний обсяг ресурсів, який повинен мати том.
  a3e14bdb48698063 b4d6eafaa1d454c7 A1A6A5A8A161: Якщо ввімкнено функцію RecoverVolumeExpansionFailure, користувачі можуть знижувати вимоги до ресурсів порівняно з попереднім значенням, але нове значення все одно має перевищувати ємність, записану в полі status заявки.
  7c45ef2cc33a54ef d4e694f98385db99 A69: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/selector:
- a203a8c92552a498 52: Запит за мітками, що відбирає томи-кандидати для привʼязування.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/storageClassName:
- 9359ff9865fb8be8 7A4A17A6A22: Імʼя обʼєкта StorageClass, потрібного для заявки.
  09f96e81607b6bb7 e7fcc368f1db74fb A65: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#class-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeAttributesClassName:
- 7435c9be9513398a 6A9A4A20A5A9A19: Дає змогу задати VolumeAttributesClass для цієї заявки.
  b6f08049d2a0813e db25a2d57c7f3e1d A13AAA75A5A9A4: Якщо вказано, драйвер CSI створить або оновить том з атрибутами, визначеними у відповідному VolumeAttributesClass.
  225eb99a877d5aad e11703667f533dd1 A34A4A39: Це поле має інше призначення, ніж storageClassName; його можна змінити після створення заявки.
  195b6a3645141255 1ee7f30585836257 A37A5A9A27: Порожній рядок або значення nil означає, що до заявки не буде застосовано жодного VolumeAttributesClass.
  f21948a8390831fc 2d81b72872400eaa A17A91: Якщо заявка переходить у стан помилки Infeasible, цьому полю можна повернути попереднє значення (зокрема nil), щоб скасувати зміну.
  ad2a1c1fe6dae938 3c130f6571f4abbe A30A9A20A9A5A16A33A5A36: Якщо ресурсу, на який посилається volumeAttributesClass, не існує, цей PersistentVolumeClaim перебуватиме в стані Pending (це видно в полі modifyVolumeStatus), доки такий ресурс не зʼявиться.
  5c447265f03f68cc fb294d463e5aaf4f A66: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/'
- 7435c9be9513398a 6A9A4A20A5A9A19: Дає змогу задати VolumeAttributesClass для цієї заявки.
  b6f08049d2a0813e db25a2d57c7f3e1d A13AAA75A5A9A4: Якщо вказано, драйвер CSI створить або оновить том з атрибутами, визначеними у відповідному VolumeAttributesClass.
  225eb99a877d5aad e11703667f533dd1 A34A4A39: Це поле має інше призначення, ніж storageClassName; його можна змінити після створення заявки.
  53e798c01ad93a31 b5034a975d01f84b A28A5A9A83: Порожній рядок означає, що до заявки не буде застосовано жодного VolumeAttributesClass, але вже задане значення не можна скинути до порожнього рядка.
  67e11227348a6a8c 2896518a6d0c81cb A18A9A5A23A5A9A54: Якщо поле не вказано й PersistentVolumeClaim не привʼязано, контролер persistentvolume задасть стандартний VolumeAttributesClass (за його наявності).
  95bcf5dae8f72c05 3c130f6571f4abbe A30A9A20A9A5A16A33A5A36: Якщо ресурсу, на який посилається volumeAttributesClass, не існує, цей PersistentVolumeClaim перебуватиме в стані Pending (це видно в полі modifyVolumeStatus), доки такий ресурс не зʼявиться.
  95813c7819a36f59 363cabe8c8fa63f4 A66A3A24A5A9A38: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/ (Бета) Це поле потребує ввімкненої функціональної можливості VolumeAttributesClass (стандартно її вимкнено).'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeMode:
- e8f7666e2f07f1ab 6A46: Тип тому, потрібний для заявки.
  c781907f94698051 242bc6a1cb3750db A6A44: Якщо поля немає в специфікації заявки, діє значення Filesystem.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeName:
- 2c8306b434cf0ce6 6A29A9A21: Посилання на привʼязаний обʼєкт PersistentVolume, що надає сховище для цієї заявки.
io.k8s.api.core.v1.PersistentVolumeClaimStatus:
- 81ae710c01a83798 A9A5A4A47: Поточний статус заявки на постійний том.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/accessModes:
- 472847ca44f1ffac 6A51AAA3: Фактичні режими доступу до тому, привʼязаного до PVC.
  31e0e270595e7be5 a95268c2c120d92b A71: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResourceStatuses:
- bb99e4de9459de6d 9A7A52AAA: Статус ресурсу, розмір якого змінюється в цьому PVC.
  32de1fbe5c6b662f bcb2e3fc3288695c A21A20: Імена ключів відповідають стандартному синтаксису міток Kubernetes.
  0b9825261fb4f8ca b024a043b4926bca A19: 'Допустимі значення:'
- b1da4d680e040c39 A13: 'Ключі без префікса:'
- e6f0c10312b3fb00 29: storage — ємність тому.
- e0afeba721ff6a3a A87: Для власних ресурсів потрібно використовувати визначені реалізацією імена з префіксом, як-от "example.com/my-custom-resource"
- 3c05d64ae55378df A105: За винятком наведених вище значень, ключі без префікса або з префіксом kubernetes.io вважаються зарезервованими, тож використовувати їх не можна.
- 73b2f09b5429da1c A4A7A32: 'ClaimResourceStatus може вказувати на один із таких станів:'
- f81ed03184415560 A9A5A1A7A64: 'ControllerResizeInProgress: встановлюється, коли контролер зміни розміру починає змінювати розмір тому на боці площини управління.'
- 4418efa91c3c0a65 A9A5A5A62: 'ControllerResizeFailed: встановлюється, коли контролер зміни розміру не зміг виконати операцію через невиправну помилку.'
- 6bc232f15343452b A3A5A6A98: 'NodeResizePending: встановлюється, коли контролер зміни розміру завершив змінювати розмір тому, але потрібна подальша зміна розміру на вузлі.'
- c95e580face3710a A3A5A1A7A41: 'NodeResizeInProgress: встановлюється, коли kubelet починає змінювати розмір тому.'
- 3aaabbfe3153843d A3A5A5A55: 'NodeResizeFailed: встановлюється, коли kubelet не зміг змінити розмір через невиправну помилку.'
  13789afcff7adaef d2b8dbf4ebc687b4 A21A3A5A5: У разі тимчасових помилок NodeResizeFailed не встановлюється.
- 54c785e430672453 A21AAA52: 'Наприклад, під час збільшення ємності PVC це поле може набувати одного з таких значень:'
- 85c6c2dc9270f940 A36A6A5A8A13: Це альфа-поле, яке потребує ввімкненої функції RecoverVolumeExpansionFailure.
- ad6e1e97af9b9a4e 18A7A12A9A5A1A7: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeInProgress"
- a4b5ccfc8841ef20 18A7A12A9A5A5: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeFailed"
- b0d94757bd5d3c23 18A7A12A3A5A6: pvc.status.allocatedResourceStatus['storage'] = "NodeResizePending"
- c3bdd1eed64065f1 18A7A12A3A5A1A7: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeInProgress"
- 407ca7fa5a2ad6c6 18A7A12A3A5A5: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeFailed"
- c08bd0446ea91558 A71AAA: Якщо поле не задано, розмір цього PVC зараз не змінюється.
- 4b54540f41a0a145 A22AAA35A5A4A7A52: Контролер, який отримує оновлення PVC з раніше невідомим resourceName або ClaimResourceStatus, має ігнорувати це оновлення, виконуючи своє завдання.
  5b183758dfb5b792 564d056b61fbf58b A83AAA50AAA: Наприклад, контролер, що відповідає лише за зміну ємності тому, має ігнорувати оновлення PVC, які змінюють інші допустимі ресурси, повʼязані з PVC.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResources:
- 7fe344ad33cf513d 9A38AAA20: Ресурси, виділені для PVC, зокрема його ємність.
  f091da3195d69ff2 bcb2e3fc3288695c A21A20: Імена ключів відповідають стандартному синтаксису міток Kubernetes.
  223c885796af8260 b024a043b4926bca A19: 'Допустимі значення:'
- 38229fe4d790ac16 A91: Вказана тут ємність може бути більшою за фактичну, якщо надійшов запит на розширення тому.
  21ac3e9e5a04daa2 afff41cae653b30d A41A11AAA19: У квоті сховища враховується більше зі значень allocatedResources і PVC.spec.resources.
  9553b6bd53a63570 61ced446f2ed0734 A10A16AAA43: Якщо allocatedResources не задано, для обчислення квоти використовується лише PVC.spec.resources.
  8cc71e7b6f6ab3a0 873dba65472eb444 A50A128: Якщо ємність у запиті на розширення тому зменшено, allocatedResources зменшується лише тоді, коли не виконується жодна операція розширення і фактична ємність тому не перевищує запитаної.
- d64da507015c7ef2 A22AAA35A50: Контролер, який отримує оновлення PVC з раніше невідомим resourceName, має ігнорувати це оновлення, виконуючи своє завдання.
  577cee84c9d520c2 564d056b61fbf58b A83AAA50AAA: Наприклад, контролер, що відповідає лише за зміну ємності тому, має ігнорувати оновлення PVC, які змінюють інші допустимі ресурси, повʼязані з PVC.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/capacity:
- 8ec3288d20bfef64 57: Фактичні ресурси тому, що надає сховище для заявки.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/conditions:
- 041007dd4387a6a8 22A31: Поточний стан заявки на постійний том.
  5178ecef00a3b131 c6418e468746c00e A48A19A7: Якщо триває зміна розміру відповідного постійного тому, буде встановлено умову 'Resizing'.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/currentVolumeAttributesClassName:
- e9252ccc8202b03c 7A5A9A4A24A5A9A7AAA7: Імʼя обʼєкта VolumeAttributesClass, який наразі застосовано до PVC.
  91f634ed57de47f1 89af3800afb86c3f A17A5A8A17A9A5A4: Якщо не задано, до цього PersistentVolumeClaim не застосовано жодного VolumeAttributeClass.
- d10a73e27423315d 7A5A9A4A24A5A9A7AAA7A17A5A8A17A9A5A4A34A5A9A23: Імʼя обʼєкта VolumeAttributesClass, який наразі застосовано до PVC. Якщо не задано, до цього PersistentVolumeClaim не застосовано жодного VolumeAttributeClass. Це бета-поле, яке потребує ввімкненої функції VolumeAttributesClass (стандартно її вимкнено).
io.k8s.api.core.v1.PersistentVolumeClaimStatus/healthStatus:
- afeb8979cb39fe26 6A85: Останні отримані від контролера відомості про справність тому, привʼязаного до цієї заявки.
- afeb8979cb39fe26 6A85: Останні отримані від контролера відомості про справність тому, привʼязаного до цієї заявки.
  adee787bd146c79d 74c29b0cca9b0367 A39AAAA5A16: Це альфа-поле, яке потребує ввімкненої функціональної можливості CSIVolumeHealth.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/modifyVolumeStatus:
- 72ded84263be914d A5A5A32A9A5A14: Статус операції ControllerModifyVolume.
  edf2108cb07f7200 cc7c95ee606bfa69 A23A5A28: Якщо не задано, операція ModifyVolume зараз не виконується.
- 72ded84263be914d A5A5A32A9A5A14: Статус операції ControllerModifyVolume.
  edf2108cb07f7200 cc7c95ee606bfa69 A23A5A28: Якщо не задано, операція ModifyVolume зараз не виконується.
  c5c808b2016a42d5 1b8af6773a3bf93a A34A5A9A23: Це бета-поле, яке потребує ввімкненої функції VolumeAttributesClass (стандартно її вимкнено).
io.k8s.api.core.v1.PersistentVolumeClaimStatus/phase:
- 67394340dd6c34f3 32A9A5A4: Поточна фаза обʼєкта PersistentVolumeClaim.
- 3b807ec38a12f8b3 7A9A5A17: використовується для привʼязаних обʼєктів PersistentVolumeClaim
- e4e0b7ba3810ca63 7A9A5A28A9A5: використовується для обʼєктів PersistentVolumeClaim, які втратили свій PersistentVolume.
  3e7c8f402075aee3 4ea13cf3c649a354 A18A9A60: Заявку було привʼязано до PersistentVolume, але цього тому більше не існує, а всі дані на ньому втрачено.
- 7708ee50b1b76aaa 7A9A5A23: використовується для обʼєктів PersistentVolumeClaim, які ще не привʼязано
io.k8s.api.core.v1.PersistentVolumeClaimTemplate:
- a197b7ae1505689a A9A5A4A22A9A5A21A8A5A5: Шаблон для створення обʼєктів PersistentVolumeClaim у складі EphemeralVolumeSource.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/metadata:
- 8cb2a0f1837b913e A52AAA14: Може містити мітки й анотації, які буде скопійовано в PVC під час його створення.
  978a02fb3f9d4c29 8041fe4efe093384 A55: 'Інші поля не дозволено: їх буде відхилено під час перевірки.'
- 6f7fcf7f6e9ca233 61AAA14: Може містити мітки й анотації, які буде скопійовано в PVC під час його створення.
  0bc09171663c9186 8041fe4efe093384 A55: 'Інші поля не дозволено: їх буде відхилено під час перевірки.'
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/spec:
- 4242dcfe9de5d08e A21A9A5A4: Специфікація обʼєкта PersistentVolumeClaim.
  c8c7cc66545ee29e 8201b2bc432274d5 A39AAA31: Увесь вміст без змін копіюється в PVC, що створюється з цього шаблону.
  5740aa8200680df8 4c1252e72a21879f A17A9A5A20: Тут допустимі ті самі поля, що й у PersistentVolumeClaim.
- 3b33f9e5f6a9d0c3 28A9A5A4: Специфікація обʼєкта PersistentVolumeClaim.
  0f67e35ac6bbf4e0 8201b2bc432274d5 A39AAA31: Увесь вміст без змін копіюється в PVC, що створюється з цього шаблону.
  87ae486743cdcb15 4c1252e72a21879f A17A9A5A20: Тут допустимі ті самі поля, що й у PersistentVolumeClaim.
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource:
- a4c9f4729580dbf7 A9A5A4A5A23AAA18: Посилання на PVC користувача в тому самому просторі імен.
  1e5ab78a0cfe446a 463294e4e4a7bae6 A22AA28: Цей том знаходить привʼязаний PV і монтує його для пода.
  6876ecb6195139b3 b5af2d36ca8fd39e AA9A5A4A5A84: По суті, PersistentVolumeClaimVolumeSource — це обгортка для тому іншого типу, що належить комусь іншому (системі).
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/claimName:
- 519176b78a00da25 5A15A9A5A45: Імʼя обʼєкта PersistentVolumeClaim у тому самому просторі імен, що й под, який використовує цей том.
  9d0c66ec7a35e60e 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/readOnly:
- c3f143c79ca61f0a 4A3A11A3A12A5A5: Примусово вмикає ReadOnly у VolumeMounts.
  0c2b326def1b7a0f 3fd74532dcf62b72 A11: Стандартно — false.
io.k8s.api.core.v1.PersistentVolumeList/items:
- a1d78130ea6fb538 31: Список постійних томів.
  04397eddb0a169f5 380272248e693ac8 A60: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeSpec:
- d6d93792f00e8cc7 A9A5A40: Специфікація постійного тому.
io.k8s.api.core.v1.PersistentVolumeSpec/accessModes:
- 866ffadc285fb153 6A40: Усі можливі способи монтування тому.
  8da1ce0dd88d5cf1 ebab16b368d57c52 A71: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes'
io.k8s.api.core.v1.PersistentVolumeSpec/awsElasticBlockStore:
- 3d0bfb6b0b02a89c 3A6A4A16AAAA69: Дисковий ресурс AWS, який приєднується до хоста kubelet, а потім надається поду.
  129331dbbad64fdb 9ea336820ed58805 A9AAAA6A4A16: 'Застаріло: тип тому AWSElasticBlockStore не рекомендовано використовувати.'
  fddbb918d031dce9 833336e68437d281 A27A6A4A38AAA6: Усі операції для вбудованого (in-tree) типу awsElasticBlockStore переспрямовуються до драйвера CSI ebs.csi.aws.com.
  4a24c88a0ad03e84 5144efc71a5c633b A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
- 9ea336820ed58805 A9AAAA6A4A16: 'Застаріло: тип тому AWSElasticBlockStore не рекомендовано використовувати.'
  a5bacb38d41bfccf 833336e68437d281 A27A6A4A38AAA6: Усі операції для вбудованого (in-tree) типу awsElasticBlockStore переспрямовуються до драйвера CSI ebs.csi.aws.com.
  9288678dae995dda 5144efc71a5c633b A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.PersistentVolumeSpec/azureDisk:
- ce80b44bce4c397a 5A15A4A3A37: Диск Azure Data Disk, змонтований на хості й підключений до пода монтуванням із привʼязкою (bind mount).
  66517055773bba45 9e3489e8922a34f3 A9A4A15: 'Застаріло: тип тому AzureDisk не рекомендовано використовувати.'
  b0224be3c26a366d 83bbb5dbc74f1107 A29A40AAA6: Усі операції для вбудованого (in-tree) типу azureDisk переспрямовуються до драйвера CSI disk.csi.azure.com.
- 9e3489e8922a34f3 A9A4A15: 'Застаріло: тип тому AzureDisk не рекомендовано використовувати.'
  8dbf9f3c34d9a502 83bbb5dbc74f1107 A29A40AAA6: Усі операції для вбудованого (in-tree) типу azureDisk переспрямовуються до драйвера CSI disk.csi.azure.com.
io.k8s.api.core.v1.PersistentVolumeSpec/azureFile:
- 84d3a164d05d1232 5A15A4A3A40: Ресурс Azure File Service, змонтований на хості й підключений до пода монтуванням із привʼязкою (bind mount).
  3682c5e53273ff7f 95b89597c1073fd9 A9A4A15: 'Застаріло: тип тому AzureFile не рекомендовано використовувати.'
  c6d4b77954d3144f 99c3281419b21b03 A29A40AAA6: Усі операції для вбудованого (in-tree) типу azureFile переспрямовуються до драйвера CSI file.csi.azure.com.
- 95b89597c1073fd9 A9A4A15: 'Застаріло: тип тому AzureFile не рекомендовано використовувати.'
  6da4a716a5aebad5 99c3281419b21b03 A29A40AAA6: Усі операції для вбудованого (in-tree) типу azureFile переспрямовуються до драйвера CSI file.csi.azure.com.
io.k8s.api.core.v1.PersistentVolumeSpec/capacity:
- cdd075e326ea5346 66: Опис ресурсів і ємності постійного тому.
  891df08a545d9933 513d6024b61be47b A68: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#capacity'
io.k8s.api.core.v1.PersistentVolumeSpec/cephfs:
- bc9af3495c06fd81 4AA11A3AA37: Том Ceph FS, змонтований на хості на час існування пода.
  7b63e7903d0f59b3 d3f675403639343c A9A3AA53: 'Застаріло: тип тому CephFS не рекомендовано використовувати, а вбудований (in-tree) тип cephfs більше не підтримується.'
- d3f675403639343c A9A3AA53: 'Застаріло: тип тому CephFS не рекомендовано використовувати, а вбудований (in-tree) тип cephfs більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/cinder:
- 477a59f14947a9f8 68: Том cinder, приєднаний до хоста kubelet і змонтований на ньому.
  85edf1fa7fca9488 1de7f70a5c7c673f A9A17: 'Застаріло: тип тому Cinder не рекомендовано використовувати.'
  f68d10782bec3d83 1a1dffb154c2c4ab A73AAA6: Усі операції для вбудованого (in-tree) типу cinder переспрямовуються до драйвера CSI cinder.csi.openstack.org.
  bbcb3287b062bb0c a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
- 1de7f70a5c7c673f A9A17: 'Застаріло: тип тому Cinder не рекомендовано використовувати.'
  7bfb46844c830f27 1a1dffb154c2c4ab A73AAA6: Усі операції для вбудованого (in-tree) типу cinder переспрямовуються до драйвера CSI cinder.csi.openstack.org.
  6390098a911f3abd a4e1edb433da0425 A37AAAAAA2: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/claimRef:
- e68879f8d086e937 5A38A9A8A9A5A4: Частина двосторонньої привʼязки між PersistentVolume і PersistentVolumeClaim.
  7efeef9d457a4704 c55aa5a91fd1887a A26: Якщо том привʼязано, очікується значення, відмінне від nil.
  8770d018cab73188 760410a2e17bb1db 5A5A32AA3AAA: Визначальним для привʼязки між PV і PVC є поле claim.VolumeName.
  a283a32049a8d271 dbbbb9c148d55cf7 A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#binding'
io.k8s.api.core.v1.PersistentVolumeSpec/csi:
- 78132530f3bf91f3 45AAA6: Сховище, яким керує зовнішній драйвер CSI.
io.k8s.api.core.v1.PersistentVolumeSpec/fc:
- 27f46bc74dbe8ee4 13A4A72: Ресурс Fibre Channel, який приєднується до хоста kubelet, а потім надається поду.
io.k8s.api.core.v1.PersistentVolumeSpec/flexVolume:
- 11e2023c2e7f2cc1 4A84: Універсальний том, який створюється або приєднується за допомогою втулка на основі exec.
  6bc4e449eaa23e83 bf727a954007bfdc A9A3A17: 'Застаріло: тип тому FlexVolume не рекомендовано використовувати.'
  81aade89c64d136d 02a475fb0957419e A13AAAA12: Натомість варто використовувати CSIDriver.
- bf727a954007bfdc A9A3A17: 'Застаріло: тип тому FlexVolume не рекомендовано використовувати.'
  7e2bfb6b45b8774d 02a475fb0957419e A13AAAA12: Натомість варто використовувати CSIDriver.
io.k8s.api.core.v1.PersistentVolumeSpec/flocker:
- 86851a49647d4483 18A71: Том Flocker, який приєднується до хоста kubelet і надається поду.
  3b77707bbd84d350 a9866b3f23ff9aaa A15A32: Для цього має працювати сервіс керування Flocker.
  adaa5a2e4731044b c182949010cf05fb A9A60: 'Застаріло: тип тому Flocker не рекомендовано використовувати, а вбудований (in-tree) тип flocker більше не підтримується.'
- c182949010cf05fb A9A60: 'Застаріло: тип тому Flocker не рекомендовано використовувати, а вбудований (in-tree) тип flocker більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/gcePersistentDisk:
- 2091665afb7b9481 3A9A14AAAA69: Дисковий ресурс GCE, який приєднується до хоста kubelet, а потім надається поду.
  f5d22fc57940a4e3 8fac1b7f0f49e27a A19: Цей том створює адміністратор.
  8bf241394d049e3b 99bd0e43df77b2e0 A9AAAA9A15: 'Застаріло: тип тому GCEPersistentDisk не рекомендовано використовувати.'
  1573314d5220ab08 2eeebcdfe7abd652 A27A9A42AAA6: Усі операції для вбудованого (in-tree) типу gcePersistentDisk переспрямовуються до драйвера CSI pd.csi.storage.gke.io.
  12240aa0c1918ebe 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
- 99bd0e43df77b2e0 A9AAAA9A15: 'Застаріло: тип тому GCEPersistentDisk не рекомендовано використовувати.'
  806bffa30c29d03b 2eeebcdfe7abd652 A27A9A42AAA6: Усі операції для вбудованого (in-tree) типу gcePersistentDisk переспрямовуються до драйвера CSI pd.csi.storage.gke.io.
  d8e4ac7fe2a2d7b0 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.PersistentVolumeSpec/glusterfs:
- a6c0570c1c4b9404 20A53: Том Glusterfs, який приєднується до хоста й надається поду.
  5cec0f7ff90ede31 8fac1b7f0f49e27a A19: Цей том створює адміністратор.
  231ab46e3000cf88 519120f86ac5f5a3 A9A64: 'Застаріло: тип тому Glusterfs не рекомендовано використовувати, а вбудований (in-tree) тип glusterfs більше не підтримується.'
  0cb7eaf6c48f4e6e 9e923b9eab3bc5b8 A40AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md'
- 519120f86ac5f5a3 A9A64: 'Застаріло: тип тому Glusterfs не рекомендовано використовувати, а вбудований (in-tree) тип glusterfs більше не підтримується.'
  4429b14344ad90d8 9e923b9eab3bc5b8 A40AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/hostPath:
- 19b64fb698f50908 4A32: Тека на хості.
  bcfb9b6a080b3735 919303f208bc8b69 A30: Цю теку створює розробник або тестувальник.
  cedc525ea1517a96 edb37661e608a0a4 A49: Придатна лише для розробки й тестування на одному вузлі!
  14b3ee21ebcb6924 c7f50e558d60f84d A37AAAAAAAAAAA19: Сховище на хості взагалі не підтримується і НЕ ПРАЦЮВАТИМЕ в кластері з кількох вузлів.
  ad3ae10f15975fe4 2bdc2722e53a4a0d A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.PersistentVolumeSpec/iscsi:
- 6ff7211ad740515a 17AAAAAA69: Дисковий ресурс ISCSI, який приєднується до хоста kubelet, а потім надається поду.
  17d081eed4cc379a 8fac1b7f0f49e27a A19: Цей том створює адміністратор.
io.k8s.api.core.v1.PersistentVolumeSpec/local:
- dee377bf4b07a581 54: Безпосередньо приєднане сховище, що має спорідненість із вузлом
io.k8s.api.core.v1.PersistentVolumeSpec/mountOptions:
- bcdd74025e0af8d7 5A37: Список параметрів монтування, наприклад ["ro", "soft"].
  9818908849654088 b19adba9656166a3 A44: 'Параметри монтування не перевіряються: якщо хоча б один із них недопустимий, монтування просто завершиться помилкою.'
  08287c90ab45cc9a ae738f6117599724 A72: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#mount-options'
io.k8s.api.core.v1.PersistentVolumeSpec/nfs:
- c77f49e45069a2e1 15AAA14: Том NFS, змонтований на хості.
  dc04f9fc4125106a 8fac1b7f0f49e27a A19: Цей том створює адміністратор.
  1279d26a4756329e 4ccefcb13b583c49 A53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.PersistentVolumeSpec/nodeAffinity:
- d965b32d8f16c46a 4A70: Обмежує коло вузлів, з яких доступний цей том.
  7d09d8a4f7e6a478 c3133465b46414ba A54: Це поле впливає на планування подів, які використовують цей том.
  2b672554a610151f a5571f7f95181d2a A19A6AAA3A27: Поле можна змінювати, якщо ввімкнено функціональну можливість MutablePVNodeAffinity.
- d965b32d8f16c46a 4A70: Обмежує коло вузлів, з яких доступний цей том.
  7d09d8a4f7e6a478 c3133465b46414ba A54: Це поле впливає на планування подів, які використовують цей том.
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- 32fbf6b6aaab1569 10A5A6A66: Визначає, що відбувається з постійним томом після його звільнення від заявки.
  8acb530059cffbc0 c23bb5f477e7f075 A14A30A9A6A37A9A9A16: 'Допустимі варіанти: Retain (стандартно для обʼєктів PersistentVolume, створених вручну), Delete (стандартно для динамічно створених обʼєктів PersistentVolume) і Recycle (застарілий).'
  b33fdcde3cbdafad d55e3db93cfa4983 A52A9A5: Для варіанта Recycle потрібно, щоб його підтримував втулок томів, який обслуговує цей PersistentVolume.
  29c5f1112cef3dbc 8772abd51e8890e6 A70: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#reclaiming'
io.k8s.api.core.v1.PersistentVolumeSpec/photonPersistentDisk:
- 732bda86cd00db8e 6A9A14A5A62: Постійний диск PhotonController, приєднаний до хоста kubelet і змонтований на ньому.
  2137da68f2252c32 2f0e46d586974038 A9A5A9A33A9A26: 'Застаріло: тип тому PhotonPersistentDisk не рекомендовано використовувати, а вбудований (in-tree) тип photonPersistentDisk більше не підтримується.'
- 2f0e46d586974038 A9A5A9A33A9A26: 'Застаріло: тип тому PhotonPersistentDisk не рекомендовано використовувати, а вбудований (in-tree) тип photonPersistentDisk більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/portworxVolume:
- 03e248dee989fda7 8A69: Том portworx, приєднаний до хоста kubelet і змонтований на ньому.
  46aea65a0aa8bfcd db50a97dd8ef0eb7 A9A7A17: 'Застаріло: тип тому PortworxVolume не рекомендовано використовувати.'
  8f5ed35f71c038a4 00c23b94fe511417 A32A41AAA6: Усі операції для вбудованого (in-tree) типу portworxVolume переспрямовуються до драйвера CSI pxd.portworx.com.
- 03e248dee989fda7 8A69: Том portworx, приєднаний до хоста kubelet і змонтований на ньому.
  46aea65a0aa8bfcd db50a97dd8ef0eb7 A9A7A17: 'Застаріло: тип тому PortworxVolume не рекомендовано використовувати.'
  d0d2be7c01dfdedb 3ef1e6457f810a36 A32A41AAA13AAAA8A22: Усі операції для вбудованого (in-tree) типу portworxVolume переспрямовуються до драйвера CSI pxd.portworx.com, коли ввімкнено функціональну можливість CSIMigrationPortworx.
- db50a97dd8ef0eb7 A9A7A17: 'Застаріло: тип тому PortworxVolume не рекомендовано використовувати.'
  8f867ba194c3d237 00c23b94fe511417 A32A41AAA6: Усі операції для вбудованого (in-tree) типу portworxVolume переспрямовуються до драйвера CSI pxd.portworx.com.
io.k8s.api.core.v1.PersistentVolumeSpec/quobyte:
- f6accc7e070f78e5 18A43: Том Quobyte, змонтований на хості на час існування пода.
  39eb7da9be6b5311 07b1335df6d1b867 A9A60: 'Застаріло: тип тому Quobyte не рекомендовано використовувати, а вбудований (in-tree) тип quobyte більше не підтримується.'
- 07b1335df6d1b867 A9A60: 'Застаріло: тип тому Quobyte не рекомендовано використовувати, а вбудований (in-tree) тип quobyte більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/rbd:
- 86dbec30ef1df298 14A4A4A42: Том Rados Block Device, змонтований на хості на час існування пода.
  aa5cefb0297ad265 79f79e0c3b0a7b50 A9AAA50: 'Застаріло: тип тому RBD не рекомендовано використовувати, а вбудований (in-tree) тип rbd більше не підтримується.'
  8a75513304eb570d b3c4a5f7d8e2ed05 A34AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md'
- 79f79e0c3b0a7b50 A9AAA50: 'Застаріло: тип тому RBD не рекомендовано використовувати, а вбудований (in-tree) тип rbd більше не підтримується.'
  4d6e8f97979be486 b3c4a5f7d8e2ed05 A34AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/scaleIO:
- 305138e3787917d6 5AA11A4AA36A14: Постійний том ScaleIO, приєднаний до вузлів Kubernetes і змонтований на них.
  6050dcb87a43eb09 24a248d810c3be8c A9A4AA29AA23: 'Застаріло: тип тому ScaleIO не рекомендовано використовувати, а вбудований (in-tree) тип scaleIO більше не підтримується.'
- 24a248d810c3be8c A9A4AA29AA23: 'Застаріло: тип тому ScaleIO не рекомендовано використовувати, а вбудований (in-tree) тип scaleIO більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/storageClassName:
- 50b7b10a368603be 7A4A14A6A38: Імʼя обʼєкта StorageClass, до якого належить цей постійний том.
  c7262514a0d6cd16 848b1390c4e81737 A46A6A4: Порожнє значення означає, що цей том не належить до жодного StorageClass.
io.k8s.api.core.v1.PersistentVolumeSpec/storageos:
- d0ddd38990284aa6 7AA11A6AA64: Том StorageOS, який приєднується до хоста kubelet і монтується в под.
  dd55acc3a18aaefe abd56a2ffadf5654 A9A6AA56: 'Застаріло: тип тому StorageOS не рекомендовано використовувати, а вбудований (in-tree) тип storageos більше не підтримується.'
  99da569a19340220 f042ff0ce7e1a169 A40AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/storageos/README.md'
- abd56a2ffadf5654 A9A6AA56: 'Застаріло: тип тому StorageOS не рекомендовано використовувати, а вбудований (in-tree) тип storageos більше не підтримується.'
  f2682096f672875d f042ff0ce7e1a169 A40AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/storageos/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/volumeAttributesClassName:
- 0f7f318b26d00e20 A5A5A9A38: Імʼя обʼєкта VolumeAttributesClass, до якого належить цей постійний том.
  2c87356617913cd5 05a421e824b669cd A21: Порожнє значення не допускається.
  12f796bf3da67039 dd40b09625961866 A63A5A9A4: Якщо поле не задано, том не належить до жодного VolumeAttributesClass.
  905eac0143a949c3 f67974a72630759e A37AAA55: Поле можна змінювати; зокрема, це може зробити драйвер CSI після успішного переведення тому до нового класу.
  b5a73c17ee58675f dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: Якщо PersistentVolume ще не привʼязано, під час привʼязування його volumeAttributesClassName зіставлятиметься з непривʼязаними обʼєктами PersistentVolumeClaim.
- 0f7f318b26d00e20 A5A5A9A38: Імʼя обʼєкта VolumeAttributesClass, до якого належить цей постійний том.
  2c87356617913cd5 05a421e824b669cd A21: Порожнє значення не допускається.
  12f796bf3da67039 dd40b09625961866 A63A5A9A4: Якщо поле не задано, том не належить до жодного VolumeAttributesClass.
  905eac0143a949c3 f67974a72630759e A37AAA55: Поле можна змінювати; зокрема, це може зробити драйвер CSI після успішного переведення тому до нового класу.
  b5a73c17ee58675f dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: Якщо PersistentVolume ще не привʼязано, під час привʼязування його volumeAttributesClassName зіставлятиметься з непривʼязаними обʼєктами PersistentVolumeClaim.
  188d445e85dc6e88 1b8af6773a3bf93a A34A5A9A23: Це бета-поле, яке потребує ввімкненої функції VolumeAttributesClass (стандартно її вимкнено).
- 9b57317627803904 6A9A4A14A5A9A38: Імʼя обʼєкта VolumeAttributesClass, до якого належить цей постійний том.
  354fbdad4fc351c0 05a421e824b669cd A21: Порожнє значення не допускається.
  64123886fdc8a7b5 dd40b09625961866 A63A5A9A4: Якщо поле не задано, том не належить до жодного VolumeAttributesClass.
  59b268440c97cee8 f67974a72630759e A37AAA55: Поле можна змінювати; зокрема, це може зробити драйвер CSI після успішного переведення тому до нового класу.
  e4b9f11b18a530ea dcb1a25431d395a1 A11A9A14A9A4A27A9A5A28: Якщо PersistentVolume ще не привʼязано, під час привʼязування його volumeAttributesClassName зіставлятиметься з непривʼязаними обʼєктами PersistentVolumeClaim.
io.k8s.api.core.v1.PersistentVolumeSpec/volumeMode:
- 74f2b479b6e71adf 6A86: Визначає, чи том використовуватиметься з файловою системою, чи залишиться неформатованим блоковим пристроєм.
  11b8b5797f037622 5d5b1fe718a10fbe A6A39: Якщо поля немає в специфікації, діє значення Filesystem.
- b11545e942d78c03 75: означає, що на томі не буде створено файлової системи й він залишиться неформатованим блоковим пристроєм.
- 87686dcba78b0092 48: означає, що на томі буде створено або вже створено файлову систему.
io.k8s.api.core.v1.PersistentVolumeSpec/vsphereVolume:
- f9d36fb4c04cfeeb 7A17A50: Том vSphere, приєднаний до хоста kubelet і змонтований на ньому.
  bd9a14f5ebdd85df e6e48eb7d3bae075 A9A6A17: 'Застаріло: тип тому VsphereVolume не рекомендовано використовувати.'
  2a1afe4253f37f2d d0e939e636afae4b A31A46AAA6: Усі операції для вбудованого (in-tree) типу vsphereVolume переспрямовуються до драйвера CSI csi.vsphere.vmware.com.
- e6e48eb7d3bae075 A9A6A17: 'Застаріло: тип тому VsphereVolume не рекомендовано використовувати.'
  8b2b76b1bb139e61 d0e939e636afae4b A31A46AAA6: Усі операції для вбудованого (in-tree) типу vsphereVolume переспрямовуються до драйвера CSI csi.vsphere.vmware.com.
io.k8s.api.core.v1.PersistentVolumeStatus:
- 1d228ad832af37f1 A9A5A42: Поточний статус постійного тому.
io.k8s.api.core.v1.PersistentVolumeStatus/lastPhaseTransitionTime:
- 00228f433a457c50 4A4A9A115: Час останньої зміни фази; щоразу, коли том переходить до іншої фази, сюди автоматично записується поточний час.
io.k8s.api.core.v1.PersistentVolumeStatus/message:
- c1c3a14c7e30d7f3 77: Зрозуміле людині повідомлення з подробицями про те, чому том перебуває в цьому стані.
io.k8s.api.core.v1.PersistentVolumeStatus/phase:
- adda58b1d85f8d33 65: 'Фаза тому: доступний, привʼязаний до заявки або звільнений від неї.'
  44874ecd0a311706 a17dc2a3e2037cd7 A65: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#phase'
- c8c3d7cecc1d63b5 7A9A24A45A9A5A5: використовується для ще не привʼязаних обʼєктів PersistentVolume. Томами у фазі Available розпоряджається компонент привʼязування, який добирає їх для обʼєктів PersistentVolumeClaim
- cdc3dfcf78c6cd8f 7A9A18: використовується для привʼязаних обʼєктів PersistentVolume
- f87d4c4ab0696539 7A9A74: використовується для обʼєктів PersistentVolume, які не вдалося правильно очистити для повторного використання або видалити після звільнення від заявки
- d1fb91929f5f4269 7A9A25: використовується для недоступних обʼєктів PersistentVolume
- 8fb1d088b7a793df 7A9A19A9A5A162: використовується для обʼєктів PersistentVolume після видалення привʼязаного до них PersistentVolumeClaim. Звільнені томи потрібно очистити, перш ніж вони знову стануть доступними. За допомогою цієї фази компонент, що привʼязує заявки на постійні томи, повідомляє іншому процесу, що ресурс треба підготувати до повторного використання
io.k8s.api.core.v1.PersistentVolumeStatus/reason:
- 4788a8f4cb16313d 14A4A78AAA: Короткий рядок у форматі CamelCase з описом збою, призначений для програмної обробки й зручного відображення в CLI.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource:
- 01d604f9133e7912 A10A5A31: Ресурс постійного диска Photon Controller.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource/pdID:
- 015b9f9abbf3a675 2AA5AA14A5A23: Ідентифікатор постійного диска Photon Controller
io.k8s.api.core.v1.Pod:
- 13d8a7f9c8a5eb4c A44: Набір контейнерів, які можуть працювати на хості.
  3469965705891280 ccdc5ad9a664fe0f A50: Такі ресурси створюють клієнти, а планувальник розподіляє їх між хостами.
io.k8s.api.core.v1.Pod/spec:
- d80a9cf4650503b2 A40: Специфікація бажаної поведінки пода.
  ba554bb5e7aa1a2b 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 12aa1885dbe48ea2 50: Специфікація бажаної поведінки пода.
  92dfe5187f3342a8 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Pod/status:
- 9b3a84457c1e1915 A33: Останній зафіксований статус пода.
  1a09aaa1f7932542 0685be9c3352b2f9 A23: Ці дані можуть бути неактуальними.
  d2d34dfa32c51e42 f0fa8bd598cf121e A19: Заповнює система.
  ff99f83d060cf0db 4fed3970dcc0d31d A7: Лише для читання.
  fca7ba39e7e2ca2b 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- fc465975c2024a77 45: Останній зафіксований статус пода.
  9e938c718da535c3 0685be9c3352b2f9 A23: Ці дані можуть бути неактуальними.
  5d936a3178fb19cd f0fa8bd598cf121e A19: Заповнює система.
  6be34ceefe0ae2a9 4fed3970dcc0d31d A7: Лише для читання.
  238e46e45a1ecce3 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.PodAffinity:
- 7a9f9657b5e9d012 A51: Група правил планування за спорідненістю між подами.
io.k8s.api.core.v1.PodAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 365de54c13783c65 A151: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази спорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  ab47e955cb6bcd8f 532d4ac4adc0e090 A135A5A152A7A47: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й додає "weight" до суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; перевагу отримують вузли з найбільшою сумою.'
- bfa7ce9179656221 9A5A9A6A5A173: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази спорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  7631eb79b4e586bd 532d4ac4adc0e090 A135A5A152A7A47: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й додає "weight" до суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; перевагу отримують вузли з найбільшою сумою.'
io.k8s.api.core.v1.PodAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- a65d35106c0bfb24 A104: Якщо вимоги спорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  5871bba135844de1 46fd25f53df57531 A164: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення мітки пода), система згодом може спробувати виселити под із вузла, але це не гарантовано.
  9883b4cc66d73786 f603dbedd75c958c A64A7A42: Якщо елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі ці умови (анти)спорідненості.
- 8bf0bff0cbd44d1a 8A5A9A6A5A126: Якщо вимоги спорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  46552bcb9951ec16 46fd25f53df57531 A164: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення мітки пода), система згодом може спробувати виселити под із вузла, але це не гарантовано.
  b1c5ce002e478a82 f603dbedd75c958c A64A7A42: Якщо елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі ці умови спорідненості.
io.k8s.api.core.v1.PodAffinityTerm:
- 989a0c5a0a1817bb A43A175A56: Визначає набір подів (тих, що відповідають labelSelector у заданих просторах імен), разом із якими цей под слід розміщувати (спорідненість) або не слід (антиспорідненість). Поди вважаються розміщеними разом, якщо мітка з ключем <topologyKey> має однакове значення на вузлі цього пода й на вузлі хоча б одного пода з набору
io.k8s.api.core.v1.PodAffinityTerm/labelSelector:
- 57e660a0f324c68f A43: Запит, що відбирає ресурси (у цьому випадку поди) за мітками.
  8fc08d61b94a3432 2e03b46012673be6 A12A2A7A16A3: Якщо він дорівнює null, цей PodAffinityTerm не охоплює жодного пода.
- 07d69dd7bb9fd2eb 5A53: Запит, що відбирає ресурси (у цьому випадку поди) за мітками.
  3cf47f78a0d61c72 2e03b46012673be6 A12A2A7A16A3: Якщо він дорівнює null, цей PodAffinityTerm не охоплює жодного пода.
io.k8s.api.core.v1.PodAffinityTerm/matchLabelKeys:
- 902a78cc88ae6024 A4A4A68: Набір ключів міток, що визначає, які поди враховувати.
  ddfe1b67dd31a1aa d0447aafe72cdbc6 A88A119: Значення цих ключів беруться з міток нового пода; отримані пари «ключ — значення» обʼєднуються з `labelSelector` як `key in (value)` і визначають групу наявних подів, щодо яких перевіряється (анти)спорідненість нового пода.
  937f43779a77ccd9 33f1d2086d5de3c2 A51: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  b3f68e376095e216 f5df72c0d50bf0c3 A21: Стандартно — порожнє значення.
  a41691213bfefdb7 cc2b0f630cf17215 A38A4A11A7: Заборонено вказувати той самий ключ і в matchLabelKeys, і в labelSelector.
  829322763dd194dc 6ed502bb2600322f A8A4A23A14: Крім того, matchLabelKeys не можна задавати, коли labelSelector не задано.
- 902a78cc88ae6024 A4A4A68: Набір ключів міток, що визначає, які поди враховувати.
  ddfe1b67dd31a1aa d0447aafe72cdbc6 A88A119: Значення цих ключів беруться з міток нового пода; отримані пари «ключ — значення» обʼєднуються з `labelSelector` як `key in (value)` і визначають групу наявних подів, щодо яких перевіряється (анти)спорідненість нового пода.
  937f43779a77ccd9 33f1d2086d5de3c2 A51: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  b3f68e376095e216 f5df72c0d50bf0c3 A21: Стандартно — порожнє значення.
  a41691213bfefdb7 cc2b0f630cf17215 A38A4A11A7: Заборонено вказувати той самий ключ і в matchLabelKeys, і в labelSelector.
  829322763dd194dc 6ed502bb2600322f A8A4A23A14: Крім того, matchLabelKeys не можна задавати, коли labelSelector не задано.
  66ab4319fae7deda 82127493319008fc A34A4A4A3A1A2A34: Це бета-поле, яке потребує ввімкненої функціональної можливості MatchLabelKeysInPodAffinity (стандартно її ввімкнено).
io.k8s.api.core.v1.PodAffinityTerm/mismatchLabelKeys:
- f34062a5755332b1 A7A4A68: Набір ключів міток, що визначає, які поди враховувати.
  42b3fcdb1f075bc8 5c477995f55a3cde A88A122: Значення цих ключів беруться з міток нового пода; отримані пари «ключ — значення» обʼєднуються з `labelSelector` як `key notin (value)` і визначають групу наявних подів, щодо яких перевіряється (анти)спорідненість нового пода.
  f55e917f034b3ecc 33f1d2086d5de3c2 A51: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  fc91a98641614175 f5df72c0d50bf0c3 A21: Стандартно — порожнє значення.
  001eee8e1d185f3c 37c336bec5a99a97 A41A4A11A7: Заборонено вказувати той самий ключ і в mismatchLabelKeys, і в labelSelector.
  c834256b5b28689f 18a67626156dc655 A11A4A23A14: Крім того, mismatchLabelKeys не можна задавати, коли labelSelector не задано.
- f34062a5755332b1 A7A4A68: Набір ключів міток, що визначає, які поди враховувати.
  42b3fcdb1f075bc8 5c477995f55a3cde A88A122: Значення цих ключів беруться з міток нового пода; отримані пари «ключ — значення» обʼєднуються з `labelSelector` як `key notin (value)` і визначають групу наявних подів, щодо яких перевіряється (анти)спорідненість нового пода.
  f55e917f034b3ecc 33f1d2086d5de3c2 A51: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  fc91a98641614175 f5df72c0d50bf0c3 A21: Стандартно — порожнє значення.
  001eee8e1d185f3c 37c336bec5a99a97 A41A4A11A7: Заборонено вказувати той самий ключ і в mismatchLabelKeys, і в labelSelector.
  c834256b5b28689f 18a67626156dc655 A11A4A23A14: Крім того, mismatchLabelKeys не можна задавати, коли labelSelector не задано.
  bfdaebe5c665cba8 82127493319008fc A34A4A4A3A1A2A34: Це бета-поле, яке потребує ввімкненої функціональної можливості MatchLabelKeysInPodAffinity (стандартно її ввімкнено).
io.k8s.api.core.v1.PodAffinityTerm/namespaceSelector:
- 1e845691348c27d0 A52: Запит, що відбирає за мітками простори імен, у яких діє умова.
  c65019ac0e87c791 16ff141745425b4e A95: Умова діє і в просторах імен, вибраних цим селектором, і в тих, що перелічені в полі namespaces.
  10c21c5c0bc46535 20d8c4e09cc0aa19 62: Якщо селектор дорівнює null, а список namespaces порожній або дорівнює null, мається на увазі простір імен цього пода.
  331e2d0a09f461af 87991f4f3c480614 A34: Порожній селектор ({}) охоплює всі простори імен.
- cb550a7a9dfddf78 9A62: Запит, що відбирає за мітками простори імен, у яких діє умова спорідненості.
  0fb300d1a0e6d919 16ff141745425b4e A95: Вона діє і в просторах імен, вибраних цим селектором, і в тих, що перелічені в полі namespaces.
  4954d7ef2259e535 20d8c4e09cc0aa19 62: Якщо селектор дорівнює null, а список namespaces порожній або дорівнює null, мається на увазі простір імен цього пода.
  16a97e5a37f77dc1 87991f4f3c480614 A34: Порожній селектор ({}) охоплює всі простори імен.
io.k8s.api.core.v1.PodAffinityTerm/namespaces:
- 20a26af6a53ba21f 66: Статичний список просторів імен, у яких діє умова.
  924dbd33c969747e ef5e3cb407302799 A86A7: Умова діє і в просторах імен, перелічених у цьому полі, і в тих, які вибирає namespaceSelector.
  4a2177a4b00306da c89e59e429fa7ce9 41A29: Якщо список namespaces порожній або дорівнює null, а namespaceSelector дорівнює null, мається на увазі простір імен цього пода.
io.k8s.api.core.v1.PodAffinityTerm/topologyKey:
- 89cfee65d47eb81c A84A105A58: Цей под слід розміщувати (спорідненість) або не слід розміщувати (антиспорідненість) разом із подами, що відповідають labelSelector у вказаних просторах імен; поди вважаються розміщеними разом, якщо мітка з ключем topologyKey має однакове значення на вузлі цього пода й на вузлі хоча б одного з вибраних подів.
  1501e8f8eab83598 7d0cd273a7a6138f A12A14: Значення topologyKey не може бути порожнім.
- 11b61735d56a329a 8A68: Ключ мітки вузла, якою система позначає такий домен топології.
  56f9793478c26fbe 89cfee65d47eb81c A84A105A58: Цей под слід розміщувати (спорідненість) або не слід розміщувати (антиспорідненість) разом із подами, що відповідають labelSelector у вказаних просторах імен; поди вважаються розміщеними разом, якщо мітка з ключем topologyKey має однакове значення на вузлі цього пода й на вузлі хоча б одного з вибраних подів.
  fb2b1c16b9ad1d5e 7d0cd273a7a6138f A12A14: Значення topologyKey не може бути порожнім.
io.k8s.api.core.v1.PodAntiAffinity:
- 488e2aa00d571456 A59: Група правил планування за антиспорідненістю між подами.
io.k8s.api.core.v1.PodAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- b9f1d98ed0c8b456 A155: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази антиспорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  ce04223a66b08a7c 40098c7cccf58500 A135A5A163A7A47: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази антиспорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й віднімає "weight" від суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; перевагу отримують вузли з найбільшою сумою.'
- b9f1d98ed0c8b456 A155: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази антиспорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  442a0e4ec8023869 43e84c584681a33f A135A5A156A7A47: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази антиспорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й додає "weight" до суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; перевагу отримують вузли з найбільшою сумою.'
- 24129a9f58f82682 9A5A9A6A5A177: Планувальник намагатиметься розміщувати поди на вузлах, які задовольняють вирази антиспорідненості, вказані в цьому полі, але може вибрати вузол, який порушує один або кілька з них.
  a6240ec89379505b 40098c7cccf58500 A135A5A163A7A47: 'Найкращим вважається вузол із найбільшою сумою ваг: для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази антиспорідненості requiredDuringScheduling тощо), планувальник перебирає елементи цього поля й віднімає "weight" від суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; перевагу отримують вузли з найбільшою сумою.'
io.k8s.api.core.v1.PodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 976bfce5e458e607 A108: Якщо вимоги антиспорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  fc22d6128c572920 561904f65797fc0f A168: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення мітки пода), система згодом може спробувати виселити под із вузла, але це не гарантовано.
  27d47ab0a8e6f2da f603dbedd75c958c A64A7A42: Якщо елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі ці умови (анти)спорідненості.
- c0232ac2cde4a386 8A5A9A6A5A130: Якщо вимоги антиспорідненості, вказані в цьому полі, не виконуються на момент планування, планувальник не розмістить под на вузлі.
  c07687c4efeec9c0 561904f65797fc0f A168: Якщо вони перестануть виконуватися під час роботи пода (наприклад, через оновлення мітки пода), система згодом може спробувати виселити под із вузла, але це не гарантовано.
  0ccabcebf6efca2e f603dbedd75c958c A64A7A42: Якщо елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі ці умови антиспорідненості.
io.k8s.api.core.v1.PodCertificateProjection:
- cadbe782150231a7 A2A10A31A29: Надає приватний ключ і сертифікат X.509 у файловій системі пода.
io.k8s.api.core.v1.PodCertificateProjection/certificateChainPath:
- e94897f4b317bd29 A53: Шлях у проєцьованому томі, за яким буде записано ланцюжок сертифікатів.
- 35f47bd8eb4d219c A34A5A3: У більшості застосунків слід використовувати credentialBundlePath.
  b754d564afbd4dc1 217829536d579e58 A11A17A4A115: Якщо ви використовуєте keyPath і certificateChainPath, застосунок має перевіряти, чи узгоджені ключ і кінцевий сертифікат, оскільки він може прочитати файли саме під час ротації.
- b9b67cf088ec1365 11A4A68: Шлях у проєцьованому томі, за яким буде записано ланцюжок сертифікатів.
io.k8s.api.core.v1.PodCertificateProjection/credentialBundlePath:
- 47427daf82c43225 A53: Шлях у проєцьованому томі, за яким буде записано набір облікових даних.
- 99a08a7ad9ef074f A51AAA6: Набір облікових даних — це один файл, що містить кілька блоків PEM.
  771b8e4d7c211506 931427ec0b0518f7 A7AAA8AAAAAAAAAA16AAAA10: Перший блок PEM — це блок PRIVATE KEY, що містить приватний ключ PKCS#8.
- 2aaf2d9a118cb7cf A20AAAAAAAAAAA77: Решта блоків — це блоки CERTIFICATE, що містять виданий підписувачем ланцюжок сертифікатів (кінцевий і всі проміжні, якщо вони є).
- 241a76677a5bba22 A14A5A11A85: Завдяки credentialBundlePath код застосунку в поді може за одне атомарне читання отримати узгоджені ключ і ланцюжок сертифікатів.
  9cd77b092a810ccf 8121297a64c88f53 A115: Якщо спроєціювати їх в окремі файли, застосунку доведеться додатково перевіряти, що кінцевий сертифікат видано для цього ключа.
- 5fea20e8475bd5a1 10A5A60: Шлях у проєцьованому томі, за яким буде записано набір облікових даних.
io.k8s.api.core.v1.PodCertificateProjection/keyPath:
- 03a80392e7470dee A40: Шлях у проєцьованому томі, за яким буде записано ключ.
- 01f44f86fac9d480 3A47: Шлях у проєцьованому томі, за яким буде записано ключ.
io.k8s.api.core.v1.PodCertificateProjection/keyType:
- 54c7fd56a31035fb A15A27: Тип пари ключів, яку kubelet згенерує для пода.
- f81a0a1b21a51a6d A13AAAAAAAAAAAAAAAAAAAAAAAA3AA: 'Допустимі значення: "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521" і "ED25519".'
- 84cdb24a183efedc 3A21A27: Тип пари ключів, яку kubelet згенерує для пода.
- bbefbbccd28f7265 A13AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA3AAAAA: 'Допустимі значення: "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519", "MLDSA44", "MLDSA65" і "MLDSA87".'
- 0f548142a08117c8 AAAAA29A2A10AAAAA20: Типи ключів MLDSA дозволено, лише коли ввімкнено функціональну можливість PodCertificateMLDSA.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- 4b81d6514631dd11 A36A2A10A35: kubelet без змін копіює це значення в обʼєкти PodCertificateRequest, які він генерує для цієї проєкції.
io.k8s.api.core.v1.PodCertificateProjection/signerName:
- 1994328cc32c4952 A16AAA28: Підписувач, якому kubelet адресуватиме згенеровані запити CSR.
- 9a142eac76838abd 6A23: Імʼя підписувача.
  95ee6e470435a37f 1994328cc32c4952 A16AAA28: Цьому підписувачу kubelet адресуватиме згенеровані запити CSR.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- d1a226ad35f3d1c0 4A77: Дає авторам подів змогу передавати підписувачу додаткову інформацію.
  f4aff0d66444ab16 2ada6e2af291a707 A54: Kubernetes ніяк не обмежує й не перевіряє ці метадані.
- bb53d16cccd1f51b A48A3A20A2A10A17A13: Ці значення без змін копіюються в поле `spec.unverifiedUserAnnotations` обʼєктів PodCertificateRequest, які створює kubelet.
io.k8s.api.core.v1.PodCondition:
- 55a872fa1c413a2f A2A54: Відомості про поточний стан цього пода.
io.k8s.api.core.v1.PodCondition/lastProbeTime:
- 3eefe96efc28681e A27: Час останньої перевірки умови.
- 68f8dcac25f1566b 4A4A36: Час останньої перевірки умови.
io.k8s.api.core.v1.PodCondition/observedGeneration:
- 7e35c7b421248759 A73: Якщо задано, містить значення .metadata.generation, на основі якого встановлено умову пода.
- 7e35c7b421248759 A73: Якщо задано, містить значення .metadata.generation, на основі якого встановлено умову пода.
  423f64b9750b5410 7640363e55288e2a A2A2A7A9A45: Щоб використовувати це поле, потрібно ввімкнути функціональну можливість PodObservedGenerationTracking.
- 7e35c7b421248759 A73: Якщо задано, містить значення .metadata.generation, на основі якого встановлено умову пода.
  a0b460c05510a1a5 0abc4ae801489d3d A17: Це альфа-поле.
  758b484f137ca6f9 a9a110c05f334199 A5A2A7A9A29: Щоб використовувати його, увімкніть PodObservedGenerationTracking.
- 890432d4152c1963 8A83: Якщо задано, містить значення .metadata.generation, на основі якого встановлено умову пода.
io.k8s.api.core.v1.PodCondition/status:
- ab91e7c4ec505e4f A30: Статус умови.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: 'Можливі значення: True, False, Unknown.'
  b0f28aad0b18f2b0 8d1112db3d7341f9 A74: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodCondition/type:
- 76455aad9d2e61c3 A26: Тип умови.
  17c7d4b0ce4b1421 8d1112db3d7341f9 A74: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodDNSConfig:
- 5982185ae78b12f2 A2AAAA15AAA46AAAA5: Параметри DNS пода на додачу до згенерованих на основі DNSPolicy.
io.k8s.api.core.v1.PodDNSConfig/nameservers:
- 72de9062aa7914af A6AAA10AA9: Список IP-адрес DNS-серверів.
  e66220ba68a26d11 bb24a765ba5e91b1 A50AAAA5: Цей список буде дописано до базового списку серверів імен, сформованого на основі DNSPolicy.
  6d90dd4b2bbeef36 6a1ee38094dca16d A33: Дублікати серверів імен буде вилучено.
- 9b6ba7ee163e7976 20AAA10AA9: Список IP-адрес DNS-серверів.
  a674a6ed40c02b5e bb24a765ba5e91b1 A50AAAA5: Цей список буде дописано до базового списку серверів імен, сформованого на основі DNSPolicy.
  80b5ab0becf88b6c 6a1ee38094dca16d A33: Дублікати серверів імен буде вилучено.
io.k8s.api.core.v1.PodDNSConfig/options:
- 787972f6a445353c A6AAA15: Список параметрів резолвера DNS.
  ff8bde8cde796bb9 2fc6277844edbab1 A46AAAA5: Цей список буде обʼєднано з базовими параметрами, згенерованими на основі DNSPolicy.
  19e2dbd48d16b9f8 9da1bb71c09065fb A29: Дублікати записів буде вилучено.
  1dcad22f7fef1179 8d34567ebe6f2846 A23A42AAAA5: Параметри розпізнавання імен, задані в Options, матимуть пріоритет над параметрами з базової DNSPolicy.
- 7ef0e6c297b12efc 16AAA15: Список параметрів резолвера DNS.
  8e2ac04572b00071 2fc6277844edbab1 A46AAAA5: Цей список буде обʼєднано з базовими параметрами, згенерованими на основі DNSPolicy.
  d1bee4d5acb17458 9da1bb71c09065fb A29: Дублікати записів буде вилучено.
  ca048aab60f8bb5b 8d34567ebe6f2846 A23A42AAAA5: Параметри розпізнавання імен, задані в Options, матимуть пріоритет над параметрами з базової DNSPolicy.
io.k8s.api.core.v1.PodDNSConfig/searches:
- b631004a6b5f177d A6AAA30: Список доменів DNS, у яких виконується пошук імен хостів.
  b33fda9a78591387 c95de0dfbd2e0bcf A50AAAA5: Цей список буде дописано до базових шляхів пошуку, згенерованих на основі DNSPolicy.
  16532016114ef5b6 7ab1b532714a1b9f A33: Дублікати шляхів пошуку буде вилучено.
- 6d58c8418dcb129e 17AAA30: Список доменів DNS, у яких виконується пошук імен хостів.
  b4c01cd84ea63eeb c95de0dfbd2e0bcf A50AAAA5: Цей список буде дописано до базових шляхів пошуку, згенерованих на основі DNSPolicy.
  f263c5aec22e6658 7ab1b532714a1b9f A33: Дублікати шляхів пошуку буде вилучено.
io.k8s.api.core.v1.PodDNSConfigOption:
- 3446670ccd60aa69 A2AAAA5A12AAA21: Параметри резолвера DNS пода.
io.k8s.api.core.v1.PodDNSConfigOption/name:
- 3d8321aebc768349 A9AAA19: Імʼя цього параметра резолвера DNS.
  1c08c649c30be4f0 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.core.v1.PodDNSConfigOption/value:
- 6b6891c1fa88c4df A10AAA20: Значення цього параметра резолвера DNS.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus:
- 4b44c3ff8de9f0a2 A2A7A7A4A18A2A43AAA: Зберігається в PodStatus для запитів на розширені ресурси, що надаються через DRA.
  9c2fb47a9a5f7e9b 6fb50e12f85d5421 A49A7A25: Містить згенероване імʼя відповідного спеціального обʼєкта ResourceClaim, який створив планувальник.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/requestMappings:
- f3e7a9549e895aec A6A62AAA29A7A4: Зіставляє пару <container, extended resource backed by DRA> (контейнер і розширений ресурс, що надається через DRA) із запитом на пристрій у згенерованому обʼєкті ResourceClaim.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/resourceClaimName:
- c6cb7af9e6b76675 A7A4A17A7A26A21A2: Імʼя обʼєкта ResourceClaim, згенерованого для пода в його просторі імен.
io.k8s.api.core.v1.PodIP:
- 0a405a8edfb504fb A2AA17AA24: Одна IP-адреса, виділена поду.
io.k8s.api.core.v1.PodIP/ip:
- 70b443c8093a9cba AA5AA23: IP-адреса, призначена поду
io.k8s.api.core.v1.PodList/items:
- cb41f0d3962ebba2 A9: Список подів.
  4716709a26a8cf17 8fbb44305612f94f A76: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md'
io.k8s.api.core.v1.PodOS:
- 9b9ea26ed8c3fb33 A2AA10AA16: Параметри ОС пода.
io.k8s.api.core.v1.PodOS/name:
- 73914699f522ba67 A32: Назва операційної системи.
  da4309798b00f0b6 4b2e1848733e0034 A44: Наразі підтримуються значення linux і windows.
  d0aa05e63bbc03e4 a13c2b30fed885f9 A133A87: 'У майбутньому можуть зʼявитися інші значення з цього переліку: https://github.com/opencontainers/runtime-spec/blob/master/config.md#platform-specific-configuration Клієнтам слід враховувати, що можуть надходити й інші значення, і трактувати нерозпізнані значення цього поля як os: null'
io.k8s.api.core.v1.PodReadinessGate:
- 3d517a4733836cd6 A2A8A38: Посилання на умову пода
io.k8s.api.core.v1.PodReadinessGate/conditionType:
- 49a8886d584e4919 A8A59: Посилання на умову відповідного типу зі списку умов пода.
io.k8s.api.core.v1.PodResourceClaim:
- 62ec94639c1a417f A2A7A24A7A29A7A4A29A7A13: Посилається рівно на один ResourceClaim — або безпосередньо, або через імʼя ResourceClaimTemplate, з якого потім створюється ResourceClaim для пода.
- 9096d18405f937a4 A39A7A13A2: До посилання додається імʼя, яке однозначно ідентифікує ResourceClaim усередині пода.
  914435ad2e7e14a2 7bb922ba216d22ca A28A7A27: Контейнери, яким потрібен доступ до ResourceClaim, посилаються на нього за цим імʼям.
- d7431f428147f094 A6AAAA7A7A32A12A2A5A2A7A16A2A4A7A30A3A7A4A6A7A4A7A3: Коли функціональну можливість DRAWorkloadResourceClaims увімкнено й цей под належить до PodGroup, PodResourceClaim вважається відповідником PodGroupResourceClaim, якщо всі їхні поля однакові (Name, ResourceClaimName і ResourceClaimTemplateName).
  ed108d9c33daf17a d63642327b476676 A29A7A19A8A2A18A2A6A7A4A5A7A25A3: Така заявка посилається на один ResourceClaim, спільний для всіх подів у PodGroup і зарезервований у ResourceClaimStatus.ReservedFor для PodGroup, а не для окремих подів.
io.k8s.api.core.v1.PodResourceClaim/name:
- c359b1ae647849cd A50: Імʼя, що однозначно ідентифікує цю заявку на ресурс усередині пода.
  db4d3755db1ef287 56f4467b1a5a808e A10AAAAAAAA: Значення має бути у форматі DNS_LABEL.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- cd7731fd58319d29 A7A4A15A7A37: Імʼя обʼєкта ResourceClaim у тому самому просторі імен, що й цей под.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 7488f1c21a1b107f A7A4A7A15A7A4A40: Імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен, що й цей под.
- 472ea34fd2523e01 A32A7A29: За шаблоном буде створено новий ResourceClaim, привʼязаний до цього пода.
  16992d539337b447 00d6d4142dc68938 A22A7A21: Разом із подом буде видалено й ResourceClaim.
  e8646ca211309202 a47d7e681f7026e8 A85A7A42A4A7: Унікальне імʼя обʼєкта ResourceClaim складатиметься з імені пода, імені ресурсу та згенерованої частини; його буде записано в pod.status.resourceClaimStatuses.
- 90bd99e60519c096 A6AAAA7A7A44A2A16A2A4A7A15A6A7A4A7A7A2A7A17A7A19A2A4: Коли функціональну можливість DRAWorkloadResourceClaims увімкнено й под належить до PodGroup, де визначено PodGroupResourceClaim із такими самими значеннями Name і ResourceClaimTemplateName, цей PodResourceClaim вказує на ResourceClaim, згенерований для PodGroup.
  605a6188fc1a42f9 35d2f88b5de792e8 A38A2A7A15A2A4A7A5A6A7A4A7A24A7A4: Цей згенерований ResourceClaim спільний для всіх подів групи, у яких є рівнозначний PodResourceClaim із тими самими Name і ResourceClaimTemplateName, що й у PodGroupResourceClaim.
  9d59a2d6233ff506 d831976efe30cf18 A7A18A2A17A2A34A2A29: Обʼєкти ResourceClaim, згенеровані для PodGroup, належать цій групі, і їхній життєвий цикл повʼязано з нею, а не з окремим подом.
io.k8s.api.core.v1.PodResourceClaimStatus:
- 5baf0a1bbadf889d A2A7A4A18A2A12A2A7A20A7A4A7: Зберігається в PodStatus для кожного PodResourceClaim, який посилається на ResourceClaimTemplate.
  214a1fb55873af7c 12adde30814e51c0 A42A7A4: Містить згенероване імʼя відповідного обʼєкта ResourceClaim.
io.k8s.api.core.v1.PodResourceClaimStatus/name:
- c359b1ae647849cd A50: Імʼя, що однозначно ідентифікує цю заявку на ресурс усередині пода.
  1735a9f92602d776 d2bfa99c9da334dc A45A37AAAAAAAA: Значення має збігатися з імʼям запису в pod.spec.resourceClaims, а отже, мати формат DNS_LABEL.
io.k8s.api.core.v1.PodResourceClaimStatus/resourceClaimName:
- 7288f355127702e4 A6AAAA7A7A40A2A7A12A2A4A7A13A3A2A26A7A30A2A4: Якщо функцію DRAWorkloadResourceClaims увімкнено й відповідна заявка PodResourceClaim збігається із заявкою PodGroupResourceClaim у групі PodGroup цього пода, поле містить імʼя обʼєкта ResourceClaim, згенерованого й зарезервованого для PodGroup.
- d8d349592e3b2455 A27A7A19: Якщо не задано, генерувати ResourceClaim не було потреби.
  67e51169c54153da 715287d1cf6069ad A17A32: У такому разі запис pod.spec.resourceClaims можна ігнорувати.
- c6cb7af9e6b76675 A7A4A17A7A26A21A2: Імʼя обʼєкта ResourceClaim, згенерованого для пода в його просторі імен.
  a8abe2e8721f283c d8d349592e3b2455 A27A7A19: Якщо не задано, генерувати ResourceClaim не було потреби.
  485377e7a2eef019 715287d1cf6069ad A17A32: У такому разі запис pod.spec.resourceClaims можна ігнорувати.
io.k8s.api.core.v1.PodSchedulingGate:
- 257e8461eafc7f2c A2A9A18A22: Шлюз, який додають до пода, щоб контролювати планування цього пода.
io.k8s.api.core.v1.PodSchedulingGate/name:
- 689c8182c8dc2b96 A22: Імʼя шлюзу планування.
  70bbfcb058256065 c15e9d5f861ee8df A41: Кожен шлюз планування повинен мати унікальне значення в полі name.
io.k8s.api.core.v1.PodSchedulingGroup:
- 1a64a04ff4bf7cd6 A2A9A52A11: Ідентифікує створений під час виконання екземпляр групи планування, до якого належить под.
  2760f300bd0c60f8 34e13452912d24e4 A69: Ці дані потрібні планувальнику, щоб розміщувати поди з урахуванням робочого навантаження.
  4591126c3800c11f 1a7c7929f740071c A29: Потрібно вказати рівно одне поле.
io.k8s.api.core.v1.PodSchedulingGroup/podGroupName:
- f997538bdf0c08ac A2A4A34A2A53: Імʼя окремого обʼєкта PodGroup, який є екземпляром цієї групи під час виконання.
  516f2ff28af95dc7 26189daf4a6334bf A6AAA9: Має бути піддоменом DNS.
io.k8s.api.core.v1.PodSecurityContext:
- d4159b5b38b6d0ba A2A7A63: Атрибути безпеки на рівні пода та спільні налаштування контейнерів.
  103c7564f2de2053 675c3d39bc774592 A42A6: Деякі поля є також у container.securityContext.
  7188c8fbc7b30c03 01dcd6fd5314d92b A29A37A2A7A6: Значення полів container.securityContext мають перевагу над значеннями полів PodSecurityContext.
io.k8s.api.core.v1.PodSecurityContext/appArmorProfile:
- a24d9760fd145b68 3A4A11A2A40: Параметри AppArmor для контейнерів цього пода.
  b6ab8d5c656f29c4 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/fsGroup:
- c2654ae260cd9cb9 A56: Спеціальна додаткова група, що застосовується до всіх контейнерів у поді.
  b62262df901f118a f55866920781c5b7 A22A55: 'Для томів деяких типів kubelet може передати права власності поду:'
- 54c72ded1465351d A8AAA9AAA4: Групою-власником (GID) стає FSGroup
- 395bf35c4d7d6a8a A55AAA4: Встановлюється біт setgid (нові файли, створені в томі, належатимуть FSGroup)
- 6935137e14d8aee1 A19AA9: До бітів прав доступу застосовується побітове «АБО» з rw-rw----
- f10967f5a8cf4bbc A9A56: Якщо не задано, kubelet не змінюватиме ні власника, ні прав доступу жодного тому.
  4938ca9f97807140 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- ed653a17ba83d434 2A63: Спеціальна додаткова група, що застосовується до всіх контейнерів у поді.
  329d4bba28307f1d f55866920781c5b7 A22A55: 'Для томів деяких типів kubelet може передати права власності поду:'
io.k8s.api.core.v1.PodSecurityContext/fsGroupChangePolicy:
- cf904a7c1260d17c 2A4A5A87A2: Визначає, як змінювати власника тому й права доступу, перш ніж надати том поду.
  756874d41bafd331 807e40f2213fc206 A48A32: Це поле застосовуватиметься лише до типів томів, для яких власника (і права доступу) можна задавати через fsGroup.
  95bb8ecb1eeae98b 5c6c4a8a5b188e85 A72: Воно не впливатиме на типи ефемерних томів, як-от secret, configmaps і emptydir.
  cc9a1fe2c931388c 1bc1cd7693ab5a74 A13A1A3A10A5: 'Допустимі значення: "OnRootMismatch" і "Always".'
  e60cc80ca0cd391a 07e9817b28305f52 A13A11: Якщо не вказано, використовується "Always".
  721d78808d0e034d 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 39c8691ad0fcb648 94A2: вказує, що власника тому й права доступу слід змінювати щоразу, коли том монтується в поді.
  842b99278d612c01 7a87597fd795ff35 A21: Це стандартна поведінка.
- d56a62694f9dc461 147: вказує, що власника й права доступу цього тому буде змінено, лише якщо власник і права доступу кореневої теки не відповідають очікуваним для тому.
  08d7238225d71e3e fca0c785070dee8e A71: Це може пришвидшити зміну власника й прав доступу.
io.k8s.api.core.v1.PodSecurityContext/runAsGroup:
- 6f48e049840e559d A2AAA39: GID, з яким запускається точка входу процесу контейнера.
  1cfb01d5c4983da9 582f9a7a8d39265c A24: Якщо не задано, використовується стандартне значення середовища виконання.
  2bb95a79c0fb03a1 eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  92ec12327e56e968 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  13b29f4c5bd980c8 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 3da6299609e2b741 3A1A9AAA39: GID, з яким запускається точка входу процесу контейнера.
  3b8e3c889cbe24f6 582f9a7a8d39265c A24: Якщо не задано, використовується стандартне значення середовища виконання.
  25b3a5da87de6943 eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  3b9ad50e2827659e ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  efcdfa17348bf441 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/runAsNonRoot:
- 92d1f40aceda4928 A45: Вказує, що контейнер не повинен працювати від імені користувача root.
  592e5511062cb9d0 681b42b9e8b16f34 A8A61AAA38: Якщо true, kubelet під час виконання перевірить образ і не запустить контейнер, якщо той мав би працювати з UID 0 (root).
  2f5bca854babe9b4 b2b0d6043c77fcb0 A44: Якщо не задано або false, така перевірка не виконуватиметься.
  0795c14ec01dbf4f eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  f2850e9f1803cdf8 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
- 9d1d4e79ef75018e 3A1A2A49: Вказує, що контейнер не повинен працювати від імені користувача root.
  f721977b2ab10707 681b42b9e8b16f34 A8A61AAA38: Якщо true, kubelet під час виконання перевірить образ і не запустить контейнер, якщо той мав би працювати з UID 0 (root).
  b0ddf92226f99cb8 b2b0d6043c77fcb0 A44: Якщо не задано або false, така перевірка не виконуватиметься.
  01881c802fada685 eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  5c9f93718f7f42d4 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
io.k8s.api.core.v1.PodSecurityContext/runAsUser:
- 26ed8c84165f978b A2AAA39: UID, з яким запускається точка входу процесу контейнера.
  ba40a1e79409b230 82dce5a843f1d89c A50: Якщо не вказано, стандартно — користувач із метаданих образу.
  e51b51000a47cc81 eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  9977fb629b0d75fd ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  7f12dbb087279944 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 5aa9ffb1fd4631f2 3A1A8AAA39: UID, з яким запускається точка входу процесу контейнера.
  c2314652338859f0 82dce5a843f1d89c A50: Якщо не вказано, стандартно — користувач із метаданих образу.
  f2d70a6a995791dc eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  124504853f44ae02 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  1c56ffca1bee80a5 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/seLinuxChangePolicy:
- 04e2fe834ff17fde 2A4A5A28AAA39A2: Визначає, як мітка SELinux контейнера застосовується до всіх томів пода.
  36605f4db6632a9a 2ac8308f0cb42ed5 A35AAA29AAA4: Поле не діє на вузлах, які не підтримують SELinux, і для томів, які його не підтримують.
  576ff194e6a15701 51e106c31b8c83b9 A13A4A8A8: 'Допустимі значення: "MountOption" і "Recursive".'
- 2e0356507f4984f2 A38A30: '"Recursive" означає, що середовище виконання контейнерів змінює мітки всіх файлів на всіх томах пода.'
  a4d7310cfa93ff22 d47a5785abdcee04 A67A36: Для великих томів це може тривати довго, зате привілейовані й непривілейовані поди можуть спільно використовувати той самий том на тому самому вузлі.
- e8786603366a5137 A4A22A32: '"MountOption" означає, що всі придатні томи пода монтуються з параметром `-o context`.'
  8351664de0a5112d 27cc80d6cbcb07a4 A14A37AAA9: Для цього всі поди зі спільним томом повинні мати однакову мітку SELinux.
  694a4ae5112c555f f1c611201ed42fa4 A64A3: Привілейовані й непривілейовані поди не можуть спільно використовувати той самий том.
  4d1aff8bfb49e42a 4dea665fac4bd448 A23A4A10AAAA13AAA12AAA15AAA26A4A15AAAA13: 'Придатними є вбудовані (in-tree) томи FibreChannel та iSCSI, а також усі томи CSI, драйвер яких оголошує підтримку SELinux, задаючи spec.seLinuxMount: true у своєму екземплярі CSIDriver.'
  857420770bd652e9 954b53632b8f1f4a A41: Мітки інших томів завжди змінюються рекурсивно.
  5c74527ad1ddffb2 0dc3d41cb81db2c4 A4A27AAA4A24: Значення "MountOption" дозволено лише тоді, коли ввімкнено функціональну можливість SELinuxMount.
- e8786603366a5137 A4A22A32: '"MountOption" означає, що всі придатні томи пода монтуються з параметром `-o context`.'
  8351664de0a5112d 27cc80d6cbcb07a4 A14A37AAA9: Для цього всі поди зі спільним томом повинні мати однакову мітку SELinux.
  694a4ae5112c555f f1c611201ed42fa4 A64A3: Привілейовані й непривілейовані поди не можуть спільно використовувати той самий том.
  4d1aff8bfb49e42a 4dea665fac4bd448 A23A4A10AAAA13AAA12AAA15AAA26A4A15AAAA13: 'Придатними є вбудовані (in-tree) томи FibreChannel та iSCSI, а також усі томи CSI, драйвер яких оголошує підтримку SELinux, задаючи spec.seLinuxMount: true у своєму екземплярі CSIDriver.'
  857420770bd652e9 954b53632b8f1f4a A41: Мітки інших томів завжди змінюються рекурсивно.
- 33251f512bfa6f94 A16AAA4A24A4A11: Якщо не вказано й функціональну можливість SELinuxMount увімкнено, використовується "MountOption".
  d7593550fce0aa5e 6a45cb7e742cd5f9 A16AAA4A25A4A14A3A4A3A12A26: Якщо не вказано й функціональну можливість SELinuxMount вимкнено, для томів ReadWriteOncePod використовується "MountOption", а для всіх інших томів — "Recursive".
- 41589382bd2d91f9 A13A4A11: Якщо не вказано, використовується "MountOption".
- c81764277861c7bf A19A11AAA20A2A7A10A7A21: Це поле впливає лише на поди, для яких мітку SELinux задано або в PodSecurityContext, або в SecurityContext усіх контейнерів.
- f0c59c7d5719853a A2A41A4A5A35A8A12: Усім подам, які використовують той самий том, слід задавати однакове значення seLinuxChangePolicy, інакше деякі з них можуть застрягти в стані ContainerCreating.
  e73f0a4f54edb33b 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/seLinuxOptions:
- d08ef0735a64d4ef A2AAA37: Контекст SELinux, що застосовується до всіх контейнерів.
  eea96faa6cc27925 90497c8ee4c0053e A50AAA27: Якщо не вказано, середовище виконання контейнерів призначить кожному контейнеру випадковий контекст SELinux.
  a9b0890a8b2c9dcf eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  fd937b14a857f530 ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  3336be237f88913a 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 04f502ac0d16a429 2A4A11AAA37: Контекст SELinux, що застосовується до всіх контейнерів.
  a78cf5cde9d91cfe 90497c8ee4c0053e A50AAA27: Якщо не вказано, середовище виконання контейнерів призначить кожному контейнеру випадковий контекст SELinux.
  3b38494cbc92f5da eed73b8c0a629553 A13A7A6: Це значення також можна задати в SecurityContext.
  4e1c90313a16dbdc ee466e4ae562bd78 A10A7A9A2A7A25A7A37: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення із SecurityContext.
  6561cf0235952638 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/seccompProfile:
- 6d1501634dcb9363 A45: Параметри seccomp для контейнерів цього пода.
  b3a798694eed7bd5 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- b63bd54ab4e69eec 7A54: Параметри seccomp для контейнерів цього пода.
  657cb928f138ce6e 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroups:
- 5aed4813b97a9896 A86AAA5A15: Список груп, які призначаються першому процесу кожного контейнера на додачу до основного GID контейнера та fsGroup (якщо вказано).
  ac057154ae0ddac8 67bfdc4032c7e862 A4A11A5A36A5A103: Якщо функцію SupplementalGroupsPolicy увімкнено, поле supplementalGroupsPolicy визначає, чи цей список доповнює групи, визначені в образі контейнера, чи замінює їх.
  8e63340d37b81b7d b6758c687e323f16 A126A5A10: Якщо не вказано, додаткові групи не призначаються, хоча групи з образу контейнера все одно можуть використовуватися — залежно від поля supplementalGroupsPolicy.
  61f862dfb1735c0a 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 9232a3ec3ccf6930 12A94AAA5A15: Список груп, які призначаються першому процесу кожного контейнера на додачу до основного GID контейнера та fsGroup (якщо вказано).
  737a8bf41321db95 67bfdc4032c7e862 A4A11A5A36A5A103: Якщо функцію SupplementalGroupsPolicy увімкнено, поле supplementalGroupsPolicy визначає, чи цей список доповнює групи, визначені в образі контейнера, чи замінює їх.
  d7a523738aba688e b6758c687e323f16 A126A5A10: Якщо не вказано, додаткові групи не призначаються, хоча групи з образу контейнера все одно можуть використовуватися — залежно від поля supplementalGroupsPolicy.
  f630b3b8191180b3 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroupsPolicy:
- 380b27b040e63f6d A68: Визначає, як формується список додаткових груп для першого процесу кожного контейнера.
  6655a7c621aae3db dd12ccb491481ea0 A13A7A5: 'Допустимі значення: "Merge" і "Strict".'
  2b033843d9a20426 f61c6c1901e85f28 A13A10: Якщо не вказано, використовується "Merge".
  700fbb7b8715765d 438ed1d8d7da234a A4A23A11A5A83: (Альфа) Це поле потребує ввімкненої функціональної можливості SupplementalGroupsPolicy, а середовище виконання контейнерів має підтримувати цю функцію.
  6fe702d1286375f0 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- ef0a67e63f52fb98 30A11A8A1A15A7A81: означає, що SupplementalGroups і FsGroup контейнера (вказані в SecurityContext) буде обʼєднано з групами основного користувача, визначеними в образі контейнера (у /etc/group).
- d3ca429dcc5f0993 30A11A8A1A15A7A60: означає, що SupplementalGroups і FsGroup контейнера (вказані в SecurityContext) буде використано замість будь-яких груп, визначених в образі контейнера.
- 4e931344766db333 12A5A74: Визначає, як формується список додаткових груп для першого процесу кожного контейнера.
  da8ab265dd54db8f dd12ccb491481ea0 A13A7A5: 'Допустимі значення: "Merge" і "Strict".'
  cfabce88bcbf5c38 f61c6c1901e85f28 A13A10: Якщо не вказано, використовується "Merge".
  df1eadb6d35377d1 a858e3c19536e30d A52: Середовище виконання контейнерів має підтримувати цю функцію.
  34f5732a97e96309 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/sysctls:
- f1eb839c89ad0446 A47: Список заданих для пода параметрів sysctl, що діють у межах простору імен.
  4ca971a6b6d5c8f6 1518055c2fd5025e A63: Поди з параметрами sysctl, яких не підтримує середовище виконання контейнерів, можуть не запуститися.
  0375f9bebba20c20 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.PodSecurityContext/windowsOptions:
- f4ed2b90fde413e3 A2A44: Налаштування для Windows, що застосовуються до всіх контейнерів.
  382a0f6ff38c0e1a 2fff237770baa70f A39A7A16: Якщо не вказано, буде використано параметри із SecurityContext контейнера.
  03d3c5ba2c475c8d 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  17c655d4e62b9413 326be444ef9ea8c8 A48: Це поле не можна задавати, якщо spec.os.name має значення linux.
- 5741750d64075106 7A11A44: Налаштування для Windows, що застосовуються до всіх контейнерів.
  7ddf2db7ddedd6f1 2fff237770baa70f A39A7A16: Якщо не вказано, буде використано параметри із SecurityContext контейнера.
  e8d7d884e9543241 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  3622cc93e2c5be12 326be444ef9ea8c8 A48: Це поле не можна задавати, якщо spec.os.name має значення linux.
io.k8s.api.core.v1.PodSpec:
- 0199af52284361e9 A2A23: Опис пода.
io.k8s.api.core.v1.PodSpec/activeDeadlineSeconds:
- 64289ce0eb861405 A60A4A74: 'Необовʼязкове поле: час у секундах від StartTime, протягом якого под може бути активним на вузлі; після цього система намагатиметься позначити под як такий, що зазнав збою, і примусово завершити його контейнери.'
  fbd2a14ac6bacf2e a882ea892a043c85 A26: Значення має бути додатним цілим числом.
- 337044cccf0adc13 6A7A72A4A74: 'Необовʼязкове поле: час у секундах від StartTime, протягом якого под може бути активним на вузлі; після цього система намагатиметься позначити под як такий, що зазнав збою, і примусово завершити його контейнери.'
  0194324366f956c5 a882ea892a043c85 A26: Значення має бути додатним цілим числом.
io.k8s.api.core.v1.PodSpec/affinity:
- c318169ef32fc42e A38: Обмеження планування пода, якщо їх вказано
- 6db39a498647e308 45: Обмеження планування пода
io.k8s.api.core.v1.PodSpec/automountServiceAccountToken:
- 76a61582b2253975 A8A6A6A68: Вказує, чи слід автоматично монтувати токен службового облікового запису.
io.k8s.api.core.v1.PodSpec/containers:
- 64d469172886ad21 A32: Список контейнерів, що належать поду.
  9612847d2a8f5a40 ffcc89431cf6de76 A40: Наразі контейнери не можна додавати чи вилучати.
  57f782f9cc83337a bc5ba9b300388cb0 A32A2: У поді має бути принаймні один контейнер.
  2f6d12e25276c377 d2ca280e92af802b A14: Не можна оновити.
- 81e96ae875889b6c 48: Список контейнерів, що належать поду.
  9808af46d1381587 ffcc89431cf6de76 A40: Наразі контейнери не можна додавати чи вилучати.
  383c60e4a5e586c8 bc5ba9b300388cb0 A32A2: У поді має бути принаймні один контейнер.
  01411de17dd2bb92 d2ca280e92af802b A14: Не можна оновити.
io.k8s.api.core.v1.PodSpec/dnsConfig:
- d72b888d62e2b441 A11AAA16: Параметри DNS пода.
  76269fc8be62bc3f 01eb30938ba16125 A48AAA20AAAA5: Вказані тут параметри буде обʼєднано з конфігурацією DNS, згенерованою на основі DNSPolicy.
- 2cd0ca6e4d852ec5 3A17AAA16: Параметри DNS пода.
  bf29f1aa857c9dd2 01eb30938ba16125 A48AAA20AAAA5: Вказані тут параметри буде обʼєднано з конфігурацією DNS, згенерованою на основі DNSPolicy.
io.k8s.api.core.v1.PodSpec/dnsPolicy:
- 5bf29e1539f38402 A2AAA15: Політика DNS пода.
  93626d4d89d4b5e2 37da37be8af6bf19 A9A6A4: Стандартно — "ClusterFirst".
  9092b8cf4bdca7ca 080c3625cb96666b A13A6A4A3A3A2A6A4A8A3: 'Допустимі значення: ''ClusterFirstWithHostNet'', ''ClusterFirst'', ''Default'' або ''None''.'
  848a635c9da3326b 7a605040390ff2c4 AAA17AAAA42AAAA5: Параметри DNS, задані в DNSConfig, буде обʼєднано з політикою, вибраною в DNSPolicy.
  4bf9bdc3290e72bf f86e8fe63f58ffd5 A5AAA23A22AAA18A6A4A3A3A2: Щоб параметри DNS діяли й тоді, коли ввімкнено hostNetwork, потрібно явно вказати політику DNS 'ClusterFirstWithHostNet'.
- b058d43938728c42 35AAA15A72AAA8: вказує, що под має спершу звертатися до DNS кластера (якщо той доступний, а hostNetwork не дорівнює true) і лише потім — використовувати стандартні налаштування DNS, які визначає kubelet.
- 2439fef776d98b4d 35AAA65AAA8: вказує, що под має спершу звертатися до DNS кластера (якщо той доступний) і лише потім — використовувати стандартні налаштування DNS, які визначає kubelet.
- 6eafd92771048b98 59AAA8: вказує, що под має використовувати стандартні налаштування DNS, які визначає kubelet.
- 225ed23fd6c76c3c 33AAA8: вказує, що под має використовувати порожні налаштування DNS.
  1aec4fa98b8b558d 9aa6fbb5fc31b355 AAA59AAAA5: Параметри DNS, як-от сервери імен і шляхи пошуку, слід визначати через DNSConfig.
- f142384bc756ac97 3A12AAA15: Політика DNS пода.
  9ddda34890b0b54d 37da37be8af6bf19 A9A6A4: Стандартно — "ClusterFirst".
  defb1f8a319891a5 080c3625cb96666b A13A6A4A3A3A2A6A4A8A3: 'Допустимі значення: ''ClusterFirstWithHostNet'', ''ClusterFirst'', ''Default'' або ''None''.'
  096b1e2eda9afb13 7a605040390ff2c4 AAA17AAAA42AAAA5: Параметри DNS, задані в DNSConfig, буде обʼєднано з політикою, вибраною в DNSPolicy.
  ff8ff4688e2386ab f86e8fe63f58ffd5 A5AAA23A22AAA18A6A4A3A3A2: Щоб параметри DNS діяли й тоді, коли ввімкнено hostNetwork, потрібно явно вказати політику DNS 'ClusterFirstWithHostNet'.
io.k8s.api.core.v1.PodSpec/enableServiceLinks:
- 90e4c70668346a17 A5A6A107A10: Вказує, чи слід додавати інформацію про сервіси до змінних середовища пода у форматі, прийнятому для звʼязків між контейнерами Docker (links).
  5f5d73f26260380a b5cc62f82b1f409b A7A13: 'Необовʼязкове поле: стандартно — true.'
io.k8s.api.core.v1.PodSpec/ephemeralContainers:
- c8b48b0d1119c2ed A36: Список ефемерних контейнерів, запущених у цьому поді.
  559cbe856c60c86e 43137bc4bb1273cb A85: Ефемерні контейнери можна запускати в наявному поді, щоб користувач міг виконати певні дії, як-от налагодження.
  ba9df8fcbc8e4b20 e6aa56f34cfa7232 A81: Цей список не можна вказати під час створення пода й не можна змінити оновленням специфікації пода.
  46604340f7e08c7e 951ddb879cbe9789 A86: Щоб додати ефемерний контейнер до наявного пода, використовуйте його підресурс ephemeralcontainers.
- 004e546573e77e7b 9A51: Список ефемерних контейнерів, запущених у цьому поді.
  da4a45d1afd127b7 43137bc4bb1273cb A85: Ефемерні контейнери можна запускати в наявному поді, щоб користувач міг виконати певні дії, як-от налагодження.
  8367172438954057 e6aa56f34cfa7232 A81: Цей список не можна вказати під час створення пода й не можна змінити оновленням специфікації пода.
  7bab3845e251e8d3 951ddb879cbe9789 A86: Щоб додати ефемерний контейнер до наявного пода, використовуйте його підресурс ephemeralcontainers.
io.k8s.api.core.v1.PodSpec/evictionResponders:
- 49799fa8ad154559 8A39A15A7A7: Посилання на обробники виселення, які реагують на обʼєкти Eviction, створені на основі EvictionRequest.
  f7e331b1c5df374e 93b3eeb98881f7be A46A7A7AAA38: Обробники мають стежити за виселенням і обмінюватися даними через API ресурсу Eviction, щоб допомогти поду належно завершити роботу.
  53dfcc775fdc7e91 8c2301d9a7e13e4c A68: Обробники вибираються по черзі відповідно до вказаного пріоритету.
- 3aa01102315f8412 A36: Список може містити щонайбільше 10 обробників.
  67a525eab2636f58 dee161b6bcbbcc11 A43A2A18A9: Обробники не підтримуються, якщо под належить до PodGroup (задано .spec.schedulingGroup).
  e7e55398b8960d30 f2cd3d607fe8ec99 A54: Це поле можна задати лише під час створення, надалі воно незмінне.
- 5ac0eccca8c806c8 A91A13A13: Обробники мають періодично звітувати про перебіг виселення, оновлюючи поле .status.responders[].heartbeatTime обʼєкта Eviction.
  3203be21f7adfdf1 c89553828f01c9c7 A60A7AAA75: Якщо поле не оновлено протягом строку, який Eviction API відводить на сигнал активності (наразі 20 хвилин), виселення передається наступному обробнику з нижчим пріоритетом.
  3069ff58d6a893c9 e0da97fda25e91c9 A124A7AAA27: 'Якщо інших обробників немає, останнім спрацює стандартний обробник imperative-eviction.k8s.io/evictor із пріоритетом 100: він виселить под через імперативний Eviction API (підресурс pods/<name>/eviction).'
io.k8s.api.core.v1.PodSpec/hostAliases:
- 6aa1ebda6f2b390e A3A32AA50: Необовʼязковий список хостів та IP-адрес, які буде додано до файлу hosts пода, якщо їх вказано.
io.k8s.api.core.v1.PodSpec/hostIPC:
- 2e7ad85700712264 A22: Використовувати простір імен IPC хоста.
  7bd9eaeaebbf10ab 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
- 2d860c919a8fa53a 4AAA24: Використовувати простір імен IPC хоста.
  6cfabe1d26ccf929 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
io.k8s.api.core.v1.PodSpec/hostNetwork:
- ea6368bd9b3bce30 A32: Вмикає для цього пода мережу хоста.
  f9a2c99b362177c9 ef131f75450a9808 A26: Под використовуватиме мережевий простір імен хоста.
  11e66284e99cd592 3503526086440102 A8A3A48: Якщо HostNetwork увімкнено, слід вказати порти, щоб про них знав планувальник.
  694550a1828fc280 4fd7cb4ca7119297 A7A25A44A21A54A3: Коли `hostNetwork` дорівнює true, поле `hostPort` у визначенні кожного порту має збігатися з `containerPort`, а якщо його не вказано, стандартно береться значення `containerPort`.
  765ed6ad5644f0f6 b0da8922bf08d227 A13: Стандартно — false.
- ea6368bd9b3bce30 A32: Вмикає для цього пода мережу хоста.
  f9a2c99b362177c9 ef131f75450a9808 A26: Под використовуватиме мережевий простір імен хоста.
  41c3a5207602f4ed 3c99ebcbcd06ef77 A53: Якщо цей параметр задано, потрібно вказати порти, які використовуватимуться.
  8e20a3762d4880d3 b0da8922bf08d227 A13: Стандартно — false.
- 52dfe37432a50288 4A58: Вказує, що под має використовувати мережевий простір імен хоста.
  6470e4ef5bbc59d1 3503526086440102 A12A48: Якщо hostNetwork увімкнено, слід вказати порти, щоб про них знав планувальник.
  250b72f9ca9db6c8 4fd7cb4ca7119297 A7A25A44A21A54A3: Коли `hostNetwork` дорівнює true, вказані поля `hostPort` у визначеннях портів мають збігатися з `containerPort`, а невказані поля `hostPort` стандартно отримують значення `containerPort`.
  c4bbf371052dd9e6 b0da8922bf08d227 A13: Стандартно — false.
  25c945407c43b875 0f6475a942fc9767 A10A52: 'Якщо true, не можна задавати podNetwork: под не має власного мережевого простору імен.'
io.k8s.api.core.v1.PodSpec/hostPID:
- b985874c473fd72b A22: Використовувати простір імен PID хоста.
  8d896b27f253215b 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
- 3ff6329aac0bf18a 4AAA24: Використовувати простір імен PID хоста.
  056553867869ac06 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
io.k8s.api.core.v1.PodSpec/hostUsers:
- 0fe9e25fd0a488dd A23: Використовувати простір імен користувачів хоста.
  cb92ce102e794f0e e3f685390c2d4529 A7A12: 'Необовʼязкове поле: стандартно — true.'
  af74e092a6d1d20a 41d8642fb2672ac1 A156AAAAAAAAAAAA: Якщо значення дорівнює true або його не задано, под буде запущено в просторі імен користувачів хоста; це корисно, коли под потребує функції, доступної лише там, як-от завантаження модуля ядра з CAP_SYS_MODULE.
  7c2eb2e6e434048f a5ad6e1d94b42ff1 A41: Якщо false, для пода створюється новий простір імен користувачів (userns).
  d60d15d6dd88d4fc 75c4c9d22db58509 A151: Значення false послаблює наслідки вразливостей, через які можна вийти за межі контейнера, і водночас дає змогу запускати контейнери від імені root без справжніх привілеїв root на хості.
- 0fe9e25fd0a488dd A23: Використовувати простір імен користувачів хоста.
  cb92ce102e794f0e e3f685390c2d4529 A7A12: 'Необовʼязкове поле: стандартно — true.'
  af74e092a6d1d20a 41d8642fb2672ac1 A156AAAAAAAAAAAA: Якщо значення дорівнює true або його не задано, под буде запущено в просторі імен користувачів хоста; це корисно, коли под потребує функції, доступної лише там, як-от завантаження модуля ядра з CAP_SYS_MODULE.
  7c2eb2e6e434048f a5ad6e1d94b42ff1 A41: Якщо false, для пода створюється новий простір імен користувачів (userns).
  d60d15d6dd88d4fc 75c4c9d22db58509 A151: Значення false послаблює наслідки вразливостей, через які можна вийти за межі контейнера, і водночас дає змогу запускати контейнери від імені root без справжніх привілеїв root на хості.
  683b716656d04c65 3041769ed668bad1 A58A3A9A13: Це альфа-поле, і його враховують лише сервери, на яких увімкнено функцію UserNamespacesSupport.
- 47df2107f70f49ef 4A46: Вказує, чи використовувати простір імен користувачів хоста.
  2c5bc50568a73434 e3f685390c2d4529 A7A12: 'Необовʼязкове поле: стандартно — true.'
  25bc4069d7ddc995 41d8642fb2672ac1 A156AAAAAAAAAAAA: Якщо значення дорівнює true або його не задано, под буде запущено в просторі імен користувачів хоста; це корисно, коли под потребує функції, доступної лише там, як-от завантаження модуля ядра з CAP_SYS_MODULE.
  a365e42930443b8f a5ad6e1d94b42ff1 A41: Якщо false, для пода створюється новий простір імен користувачів (userns).
  372f7511713bffb8 75c4c9d22db58509 A151: Значення false послаблює наслідки вразливостей, через які можна вийти за межі контейнера, і водночас дає змогу запускати контейнери від імені root без справжніх привілеїв root на хості.
io.k8s.api.core.v1.PodSpec/hostname:
- 49fd6126c4fae1be A24A2A58: Імʼя хоста пода. Якщо не вказано, под отримає імʼя хоста, визначене системою.
- d93eebd6f4b294ec 33A2A58: Імʼя хоста пода. Якщо не вказано, под отримає імʼя хоста, визначене системою.
io.k8s.api.core.v1.PodSpec/hostnameOverride:
- b4d7be2bb296d06f A7A71: Явно перевизначає імʼя хоста, яке бачить сам под.
  96d82da3ea79691a 1dde7ef869abd927 A55AAA7: Це поле визначає лише імʼя хоста пода й не впливає на його записи DNS.
  1ad120ff7c1ade51 179e95fde5f91bc2 A34: 'Коли в цьому полі задано непорожній рядок:'
- 7d7872ffe595a47c A54: Це значення має пріоритет над значеннями, заданими в `hostname` і `subdomain`.
- 27eb9b29f9c758e6 A2A31: Це значення стає імʼям хоста пода.
- ef1973e523d81c8a 3A7A1AAAA21: '`setHostnameAsFQDN` має дорівнювати nil або false.'
- d27c8b66058da18b 4A22: '`hostNetwork` має дорівнювати false.'
- 600efeb1fc25e6f8 A20AAA20AAA26: Значення має бути допустимим піддоменом DNS за визначенням RFC 1123 і містити щонайбільше 64 символи.
  2085ca6a3dc6bc3e dddb543e4b6f6997 A10A7A29: Потребує ввімкненої функціональної можливості HostnameOverride.
- 600efeb1fc25e6f8 A20AAA20AAA26: Значення має бути допустимим піддоменом DNS за визначенням RFC 1123 і містити щонайбільше 64 символи.
io.k8s.api.core.v1.PodSpec/imagePullSecrets:
- 21e8fc357c287eaa A4A3A100A2A3: Необовʼязковий список посилань на обʼєкти Secret із того самого простору імен, за допомогою яких завантажують образи, вказані у цьому PodSpec.
  97ab01adb843b6cd ecdd68197700bbed A79: Якщо список задано, ці обʼєкти буде передано відповідним завантажувачам образів.
  c97715cca63fafe0 82bfda277e80628c A84: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.PodSpec/initContainers:
- 4c545b92265cf7eb A46: Список контейнерів ініціалізації, що належать поду.
  29f4862f65d59250 7f30013ffd19a3c2 A60: Контейнери ініціалізації виконуються по черзі перед запуском звичайних контейнерів.
  6987d5fbfa337a65 411e34841fee47e2 A85A5: Якщо хоча б один контейнер ініціалізації зазнає збою, це вважається збоєм пода, і подальші дії визначає його restartPolicy.
  a77a59716b4ec3ae 97b11b6139ac6ee7 A71: Імʼя контейнера ініціалізації або звичайного контейнера має бути унікальним серед усіх контейнерів.
  9c75975150be3476 2b82a05ca9cba638 A23A15A14A15A12: Для контейнерів ініціалізації не можна задавати дії життєвого циклу, а також проби готовності, життєздатності чи запуску.
  f3360af92ea46a6c 640cc9cc24ab5d1b A10A171: 'Значення resourceRequirements контейнера ініціалізації враховуються під час планування так: для кожного типу ресурсу знаходять найбільший запит або ліміт, порівнюють його із сумою для звичайних контейнерів і беруть більше значення.'
  fa4096eb8e83b063 97214e4c8196116d A48: Ліміти застосовуються до контейнерів ініціалізації аналогічно.
  dc3de3e912aa8e0d a1fb34f9831da86e A44: Наразі контейнери ініціалізації не можна додавати чи вилучати.
  027d8e68ccb9a054 d2ca280e92af802b A14: Не можна оновити.
  fa8e13af89fdbcf8 148bd24ded4183cd A63: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
- 4c545b92265cf7eb A46: Список контейнерів ініціалізації, що належать поду.
  29f4862f65d59250 7f30013ffd19a3c2 A60: Контейнери ініціалізації виконуються по черзі перед запуском звичайних контейнерів.
  6987d5fbfa337a65 411e34841fee47e2 A85A5: Якщо хоча б один контейнер ініціалізації зазнає збою, це вважається збоєм пода, і подальші дії визначає його restartPolicy.
  a77a59716b4ec3ae 97b11b6139ac6ee7 A71: Імʼя контейнера ініціалізації або звичайного контейнера має бути унікальним серед усіх контейнерів.
  9c75975150be3476 2b82a05ca9cba638 A23A15A14A15A12: Для контейнерів ініціалізації не можна задавати дії життєвого циклу, а також проби готовності, життєздатності чи запуску.
  74a5def9e516e69c 1cbe0d40b0956487 A10A173: 'Значення resourceRequirements контейнера ініціалізації враховуються під час планування так: для кожного типу ресурсу знаходять найбільший запит або ліміт, порівнюють його із сумою для звичайних контейнерів і беруть більше значення.'
  6222447e9b84133f 97214e4c8196116d A48: Ліміти застосовуються до контейнерів ініціалізації аналогічно.
  65242c441bf099b3 a1fb34f9831da86e A44: Наразі контейнери ініціалізації не можна додавати чи вилучати.
  b4487f8e0f21e796 d2ca280e92af802b A14: Не можна оновити.
  c3ec7dbd7d8ee3cd 148bd24ded4183cd A63: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
- 588e2b74626d0823 4A61: Список контейнерів ініціалізації, що належать поду.
  d05852018636a808 7f30013ffd19a3c2 A60: Контейнери ініціалізації виконуються по черзі перед запуском звичайних контейнерів.
  bdb6c663d2b9ce7a 411e34841fee47e2 A85A5: Якщо хоча б один контейнер ініціалізації зазнає збою, це вважається збоєм пода, і подальші дії визначає його restartPolicy.
  39e51d35aa703482 97b11b6139ac6ee7 A71: Імʼя контейнера ініціалізації або звичайного контейнера має бути унікальним серед усіх контейнерів.
  cff943f8c1b2050a 2b82a05ca9cba638 A23A15A14A15A12: Для контейнерів ініціалізації не можна задавати дії життєвого циклу, а також проби готовності, життєздатності чи запуску.
  e5f69c369f256dcc 640cc9cc24ab5d1b A10A171: 'Значення resourceRequirements контейнера ініціалізації враховуються під час планування так: для кожного типу ресурсу знаходять найбільший запит або ліміт, порівнюють його із сумою для звичайних контейнерів і беруть більше значення.'
  d2755ed3446928b0 97214e4c8196116d A48: Ліміти застосовуються до контейнерів ініціалізації аналогічно.
  89d826214410430a a1fb34f9831da86e A44: Наразі контейнери ініціалізації не можна додавати чи вилучати.
  071e07d57f596f0b d2ca280e92af802b A14: Не можна оновити.
  ec1754b4927f238f 148bd24ded4183cd A63: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
io.k8s.api.core.v1.PodSpec/nodeName:
- 45d3b263f993473f A3A41: Вузол, на який заплановано цей под.
  2b5d0bf19ea85a47 ed2b00f7e3a3375a A70A3: Якщо поле порожнє, под може бути розміщено за допомогою планувальника, вказаного в schedulerName.
  710d1a8074ffd93e cc5b1dfe46e5bf34 A80: Щойно поле задано, за життєвий цикл пода відповідає kubelet цього вузла.
  138f9df954702d01 2bad43e89cb380ce A76: Не слід вказувати в цьому полі вузол, на який ви хотіли б запланувати под.
  f6ef2ca8f6af2b03 334727788eed64e6 68: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename
io.k8s.api.core.v1.PodSpec/nodeSelector:
- 72deff31f9f27a6c A3A54: Селектор, якому має відповідати вузол, щоб на ньому можна було розмістити под.
  4fd9a4b3f1831b0c e763838ae933affb A65: Планувальник розмістить под на вузлі, лише якщо мітки вузла відповідають селектору.
  792a2298f8f5ba17 aa401186dfab09dc A62: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/assign-pod-node/'
io.k8s.api.core.v1.PodSpec/os:
- 1adfb793a6458125 A11AA23: ОС контейнерів у поді.
  3dbe1bc37855a839 2313cfb9008aa842 A48: Якщо це поле задано, використання деяких полів пода й контейнерів обмежено.
- 7487b58fff23aeec A4AA54A13A6: 'Якщо в полі OS задано linux, не можна задавати такі поля: securityContext.windowsOptions'
- 4084b967a6afd2bb A4AA45: 'Якщо в полі OS задано windows, не можна задавати такі поля:'
- 5ddeb7ad47f04376 8AAA: spec.hostPID
- ff5702e0bc0c4d60 8AAA: spec.hostIPC
- 92bc4a1ae81cdb73 8A4: spec.hostUsers
- 1377ac5ca7e16eeb 13: spec.resources
- c24ebc3ca1684b59 12A9A4A6: spec.securityContext.appArmorProfile
- c3193809d2c364a8 12A8A4A6: spec.securityContext.seLinuxOptions
- 437f304235f5b281 12A13A6: spec.securityContext.seccompProfile
- f8b8ddb8b07f4b24 12A8A4: spec.securityContext.fsGroup
- 05c85eadddc26a3e 12A8A4A5A5: spec.securityContext.fsGroupChangePolicy
- 9b8e020c234af583 12A13: spec.securityContext.sysctls
- 40b71bfdab779e81 9A6A8: spec.shareProcessNamespace
- 23767271bad2657a 12A9A1A3: spec.securityContext.runAsUser
- 5c9cac77ed1e4031 12A9A1A4: spec.securityContext.runAsGroup
- 9567d2e64119586a 12A18A5: spec.securityContext.supplementalGroups
- d95a683b036e534e 12A18A5A5: spec.securityContext.supplementalGroupsPolicy
- 579c0aa6e4c9d4d0 22A9A4A6: spec.containers[*].securityContext.appArmorProfile
- 457c82b183320fdd 22A8A4A6: spec.containers[*].securityContext.seLinuxOptions
- cebb4defcec0f30b 22A13A6: spec.containers[*].securityContext.seccompProfile
- ceb34087bf983a1c 22A18: spec.containers[*].securityContext.capabilities
- 6727cc87dcda5ba1 22A10A3A3A9: spec.containers[*].securityContext.readOnlyRootFilesystem
- 7ac62696ea3e994a 22A16: spec.containers[*].securityContext.privileged
- dd11e567e93fb699 22A11A8A9: spec.containers[*].securityContext.allowPrivilegeEscalation
- aea52e49e1f1bc2e 22A10A4: spec.containers[*].securityContext.procMount
- 351281974aa9cf80 22A9A1A3: spec.containers[*].securityContext.runAsUser
- 87b2601c26f1825e 22A9A1A4: spec.containers[*].securityContext.runAsGroup
- ade186b94b74f48e 14AA23: ОС контейнерів у поді.
  736f9923deec1ff2 2313cfb9008aa842 A48: Якщо це поле задано, використання деяких полів пода й контейнерів обмежено.
- 97991a1fa48e37d8 22A12A6: spec.containers[*].securityContext.cgroupOptions
io.k8s.api.core.v1.PodSpec/overhead:
- 7cc499d218126c67 A70A6A4: Накладні витрати ресурсів на роботу пода з певним RuntimeClass.
  2fc9d4f43d415a05 12669a2c4ab936bb A47A6A23: Контролер допуску RuntimeClass автоматично заповнює це поле на етапі допуску.
  7d045423bb63a201 5aee8fbed62e7c2c A4A6A54A16: Якщо контролер допуску RuntimeClass увімкнено, overhead не можна задавати в запитах на створення обʼєкта Pod.
  c92c5e7309f1fd19 bc2a657854f978e9 A2A6A33A46: Запити, у яких overhead уже задано, цей контролер відхилятиме.
  5af2db5e37eed124 30da4f300f1621eb A1A6A32A2A3A51A6A46: Якщо RuntimeClass налаштовано й вибрано в PodSpec, Overhead отримає значення, визначене у відповідному RuntimeClass, інакше поле залишиться незаданим і вважатиметься нульовим.
  e74ebd621ea6f619 0e2aa8d75e2ff435 A53AAAAAA2: 'Докладніше: https://git.k8s.io/enhancements/keps/sig-node/688-pod-overhead/README.md'
io.k8s.api.core.v1.PodSpec/podNetwork:
- c439f3232f86bb8f 3A28A34: Визначає, чи приєднується под без hostNetwork до мережі подів.
  655e83b4ef82a5b2 8d977452a84328b6 A35: Значення "Default" приєднує под до мережі подів.
  3c3b20e2a68d4900 be3633453e268daa A108: Значення "Isolated" надає поду ізольований мережевий простір імен, у якому налаштовано лише інтерфейс loopback і який не приєднано до мережі подів.
  31e99ddfd473200c f62215f2fed6773d A25A12: Це поле не можна задавати, якщо hostNetwork дорівнює true.
  3d714b5ba5854cb7 01b801d20c540c31 A9A35A18: Якщо поле не задано, для подів без hostNetwork воно діє так, ніби має значення "Default".
  0d61fc18126caf60 0481fd3705d1772e A7A11A57: Для пода зі значенням "Isolated" не дозволено hostPort, а також проби й обробники життєвого циклу, які використовують мережу.
  fbd9ea403e057e45 569ba5cebe19fcb6 A21A3: В обʼєктах Pod це поле незмінне.
- 7f5a9d8173983dd5 43A46: приєднує под до мережі подів (мережі, до якої Kubernetes підключає кожен под, якщо той від цього не відмовився).
  7f8f754ac997611f 0cdbb300e57d72c5 A76AA1: Середовище виконання контейнерів налаштовує мережу згідно зі своєю конфігурацією, а под отримує IP-адреси.
  b79daa069e6df6ef b9e51315c03fabf6 A36A10: Це поведінка, що склалася історично (для подів без hostNetwork).
- afd1eb888a55ad9b 34: не приєднує под до мережі подів.
  f097d3ebadf8ffdc 6490cfac2303f01f A73: Под отримує ізольований мережевий простір імен, у якому налаштовано лише інтерфейс loopback.
  254583201d4eb116 775424fc35644107 A9AA41A7: Поле podIPs пода залишається незаданим, і обʼєкти Service ніколи не вибирають цей под.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- e666d22c981fd688 A9A10A39: Політика витіснення подів із нижчим пріоритетом.
  d11076fbadf395cd 63fc517f1016793e A4A4A6A4A7: 'Одне зі значень: Never, PreemptLowerPriority.'
  6e92cd81df46eedf 9e7e93dc5f95289f A9A6A4A14: Якщо не задано, стандартно — PreemptLowerPriority.
- e666d22c981fd688 A9A10A39: Політика витіснення подів із нижчим пріоритетом.
  d11076fbadf395cd 63fc517f1016793e A4A4A6A4A7: 'Одне зі значень: Never, PreemptLowerPriority.'
  d4ac4bd807152230 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  eed0efa4d8a16c60 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  80786ab780542efd 9e7e93dc5f95289f A9A6A4A14: Якщо не задано, стандартно — PreemptLowerPriority.
io.k8s.api.core.v1.PodSpec/priority:
- abfb5e75c0eed9e5 A15: Значення пріоритету.
  53dd40b9dd77f968 d5cc501908b813f9 A59: Різні компоненти системи використовують це поле, щоб визначити пріоритет пода.
  807cc594cf1bd41b 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  5241bcd1d3b2ad66 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  3227304088b2c259 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
- 6c70021670cd8758 33: Значення пріоритету.
  9f8e1df11b6fe635 d5cc501908b813f9 A59: Різні компоненти системи використовують це поле, щоб визначити пріоритет пода.
  cb74eeedc27d6a34 36bdced7b70aae71 A3A7A8A53: Якщо контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  e71291a38a7c76a1 dbbc02d8bf4d1797 A43A7A4A3: Контролер допуску заповнює це поле на основі PriorityClassName.
  61e7565fdd59fa0d 8a09108236d0e20b A36: Що більше значення, то вищий пріоритет.
io.k8s.api.core.v1.PodSpec/priorityClassName:
- 0d782e96d197ffbb A34: Якщо вказано, визначає пріоритет пода.
  225ff57f584879b4 312ef81593102c46 132: '"system-node-critical" і "system-cluster-critical" — це два спеціальні ключові слова, що позначають найвищі пріоритети, причому перший із них вищий.'
  e04c5d87495df57c fe9d93e8c21f85f6 A35A7A22: Будь-яке інше імʼя потрібно визначити, створивши обʼєкт PriorityClass із цим імʼям.
  f25a102e1b88cfeb d835e20b77d63254 A64: Якщо не вказано, под отримає стандартний пріоритет, а за його відсутності — нульовий.
- 5bf03f1b06b2769f 8A4A38: Якщо вказано, визначає пріоритет пода.
  d204cddb52eac5fe 312ef81593102c46 132: '"system-node-critical" і "system-cluster-critical" — це два спеціальні ключові слова, що позначають найвищі пріоритети, причому перший із них вищий.'
  a0675a0d06bba856 fe9d93e8c21f85f6 A35A7A22: Будь-яке інше імʼя потрібно визначити, створивши обʼєкт PriorityClass із цим імʼям.
  4ddadd3944489774 d835e20b77d63254 A64: Якщо не вказано, под отримає стандартний пріоритет, а за його відсутності — нульовий.
io.k8s.api.core.v1.PodSpec/readinessGates:
- a4cc320b045a6351 A57A38AAA58A3A62: 'Якщо вказано, для визначення готовності пода буде перевірено всі шлюзи готовності. Под готовий, коли всі його контейнери готові ТА всі умови, вказані в шлюзах готовності, мають статус "True". Докладніше: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
- 711c8cebd2525784 9A62A38AAA58A3A62: 'Якщо вказано, для визначення готовності пода буде перевірено всі шлюзи готовності. Под готовий, коли всі його контейнери готові ТА всі умови, вказані в шлюзах готовності, мають статус "True". Докладніше: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
io.k8s.api.core.v1.PodSpec/resourceClaims:
- 3b0a974900bf9a0b A7A17A7A40A18: Обʼєкти ResourceClaim, за якими потрібно виділити й зарезервувати ресурси, перш ніж под зможе запуститися.
  49ea5a2aed9ad7d6 4b545bf92ce12c70 A69: Доступ до ресурсів отримають контейнери, які посилаються на них за імʼям.
- 3cbae1195f21f9b6 A35A6A7A29: Це стабільне поле, але воно потребує ввімкненої функціональної можливості DynamicResourceAllocation.
- cb4a6c2e06710c50 A39A6A7A20: Це альфа-поле, яке потребує ввімкненої функціональної можливості DynamicResourceAllocation.
io.k8s.api.core.v1.PodSpec/resources:
- 22a0fb505233c2e7 A26AAA3A45: Загальний обсяг ресурсів CPU і памʼяті, потрібний усім контейнерам у поді.
  d9965d953cf1bff1 8435f75e4c98fb14 A19A10A46: Поле дає змогу вказувати запити й ліміти лише для ресурсів "cpu", "memory" і "hugepages-".
  5b75662c2fbc9d9c 6997f90d4142c1d8 A7A20: ResourceClaims не підтримуються.
- 22a0fb505233c2e7 A26AAA3A45: Загальний обсяг ресурсів CPU і памʼяті, потрібний усім контейнерам у поді.
  a580c0ed45cff67d 79347bf212d941e0 A19A10A37: Поле дає змогу вказувати запити й ліміти лише для ресурсів "cpu" і "memory".
  7e6605dc5b02e525 6997f90d4142c1d8 A7A20: ResourceClaims не підтримуються.
- 61f439f55461f541 A114: Це поле дає змогу точно керувати виділенням ресурсів для всього пода й спільно використовувати ці ресурси в його контейнерах.
- 2e1e0f08190c2bfd A39A2A4A19: Це альфа-поле, яке потребує ввімкненої функціональної можливості PodLevelResources.
- ee21d46af3f98c8d A83: 'Якщо ліміт не вказано на рівні пода, под обмежено сукупним лімітом його контейнерів:'
- 189a303e00ca4346 A123: Для cpu і memory сукупний ліміт використовується, лише якщо ліміт вказано в кожному контейнері ініціалізації та кожному звичайному контейнері; інакше под не обмежено щодо цього ресурсу.
- 866c4d752da12aa7 A70: Для hugepages ліміти контейнерів підсумовуються, а невказані значення вважаються рівними 0.
- 4ffac0ade1d88288 A77: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.PodSpec/restartPolicy:
- e0c752b683506fe3 A40: Політика перезапуску для всіх контейнерів у поді.
  be905767e24a53f9 b2c8c8d6a5c02ddf A4A5A1A6A4: 'Одне зі значень: Always, OnFailure, Never.'
  eda046b3ba2f6361 b918da77a2adea0f A51: У деяких контекстах може бути дозволено лише частину цих значень.
  edadbe2731670df7 a8041d4b27ae1402 A8A5: Стандартно — Always.
  7e92aac4e0671c19 03199fc6fac946ca A74: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
- bbecb2c6968695a7 7A51: Політика перезапуску для всіх контейнерів у поді.
  fb98602e8f0ded15 b2c8c8d6a5c02ddf A4A5A1A6A4: 'Одне зі значень: Always, OnFailure, Never.'
  7e3d45c9f0a3212f b918da77a2adea0f A51: У деяких контекстах може бути дозволено лише частину цих значень.
  7ea335fc24aec2a3 a8041d4b27ae1402 A8A5: Стандартно — Always.
  d7bedd403ccc1975 03199fc6fac946ca A74: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
io.k8s.api.core.v1.PodSpec/runtimeClassName:
- ae3998aee2b94cfb A6A4A12A6A57: Посилання на обʼєкт RuntimeClass (група node.k8s.io), з яким слід запускати цей под.
  f8159786af49d81b af3686aae2891406 A3A6A50: Якщо жоден ресурс RuntimeClass не відповідає вказаному класу, под не буде запущено.
  1a4a2e5119b837fe bdf57ad67c8e1c78 A22A6A89: Якщо поле не задано або воно порожнє, буде використано RuntimeClass "legacy" — неявний клас із порожнім визначенням і стандартним обробником середовища виконання.
  04e44a9285aaa3bd 3466960d417bafad A54: 'Докладніше: https://git.k8s.io/enhancements/keps/sig-node/585-runtime-class'
io.k8s.api.core.v1.PodSpec/schedulerName:
- 6a6c415b8c8eabb5 A52: Якщо вказано, розміщенням пода керуватиме саме цей планувальник.
  aa9c8868bedbcf22 95fbd30e8736b799 A53: Якщо не вказано, це робитиме стандартний планувальник.
- e9a24a96a0d53c8d 9A40: Планувальник, який керуватиме розміщенням пода.
  6a203fcb5d93b34f 95fbd30e8736b799 A53: Якщо не вказано, це робитиме стандартний планувальник.
io.k8s.api.core.v1.PodSpec/schedulingGates:
- 5f4c564a66ba6600 A9A66: Непрозорий список значень, наявність яких блокує планування пода.
  d585c06e26480043 3b9d668bff9e3189 A11A33A9A54: Якщо список schedulingGates не порожній, под залишатиметься в стані SchedulingGated, а планувальник не намагатиметься його запланувати.
- 494b11f7556a7140 A9A59: SchedulingGates можна задати лише під час створення пода, а надалі їх можна тільки вилучати.
io.k8s.api.core.v1.PodSpec/schedulingGroup:
- 1e6578231639b867 A9A75A11: Посилання на обʼєкт часу виконання, який обʼєднує поди в групу для планування і до якого безпосередньо належить цей под.
  0ffac0781b48a675 4521bfac254207e5 A87: За цим полем планувальник визначає групу й застосовує відповідні політики планування групи.
  055ff8188c486f48 08ad7fee7ecabc43 A58A79: Належність до групи впливає також на інші аспекти життєвого циклу пода, важливі в ширшому контексті планування, як-от витіснення та приєднання ресурсів.
  f8368ec980221ec2 a951daee3ab7b7f9 A16A43: Якщо не вказано, в усіх цих аспектах под розглядається як окрема одиниця.
  f6b4c1533fa0b1b2 c4ea54ed0a568ec8 A57A11: Коли створюють под, обʼєкта групи, на який посилається це поле, може ще не бути.
  59b3b0f52c8d01f7 088916d52c986899 A84: Це поле незмінне, але обʼєкт групи з тим самим імʼям можна створити заново з іншими політиками.
  19def76f6ec29d13 f8db8750b4875246 A84: Якщо зробити це під час планування пода, розміщення може не відповідати очікуваним політикам.
- 1e6578231639b867 10A75A11: Посилання на обʼєкт часу виконання, який обʼєднує поди в групу для планування і до якого безпосередньо належить цей под.
  0ffac0781b48a675 4521bfac254207e5 A87: За цим полем планувальник визначає групу й застосовує відповідні політики планування групи.
  055ff8188c486f48 08ad7fee7ecabc43 A58A79: Належність до групи впливає також на інші аспекти життєвого циклу пода, важливі в ширшому контексті планування, як-от витіснення, приєднання ресурсів тощо.
  f8368ec980221ec2 a951daee3ab7b7f9 A16A43: Якщо не вказано, в усіх цих аспектах под розглядається як окрема одиниця.
  f6b4c1533fa0b1b2 c4ea54ed0a568ec8 A57A11: Коли створюють под, обʼєкта групи, на який посилається це поле, може ще не бути.
  98122151ea59fa8b b42f8eab4ad6d16b A19: Це поле незмінне.
  d3953bb8250a6bc6 0823fe35dd9ad8a2 A28A2A52: Планувальник не може розрізнити екземпляри PodGroup часу виконання, які повторно використовують той самий простір імен та імʼя.
  51ce1251f08fcf56 666832d4fd96457c A23A2A30: Контролерам слід використовувати нове імʼя PodGroup для кожного екземпляра часу виконання.
  ebb8a34da6c98162 dc771a967aec7a5e A15A2A36A45: Якщо повторно використати імʼя для PodGroup з іншими політиками, розміщення подів може не відповідати очікуваним політикам.
io.k8s.api.core.v1.PodSpec/securityContext:
- ba0096748d3f0348 A7A63: Атрибути безпеки на рівні пода та спільні налаштування контейнерів.
  0a0c73b6f9f64599 b00d5bb0ac4f8cc4 A7A14: 'Необовʼязкове поле: стандартно — порожнє значення.'
  ded4b5314689374a 7b1a19ad806927af A44: Стандартні значення кожного поля див. в описі типу.
io.k8s.api.core.v1.PodSpec/serviceAccount:
- abc40c0e4f64571f A9A6A27A6A6A3: Застарілий псевдонім для ServiceAccountName.
  f9daffbd2e761904 f5f2cea433e9b90e A9A9A6A10: 'Застаріло: натомість використовуйте serviceAccountName.'
- 0932016ec5388ef9 7A27A6A6A3: Застарілий псевдонім для ServiceAccountName.
- f5f2cea433e9b90e A9A9A6A10: 'Застаріло: натомість використовуйте serviceAccountName.'
io.k8s.api.core.v1.PodSpec/serviceAccountName:
- 1d39c3aba3e0f5ed A6A6A17A6A23: Імʼя обʼєкта ServiceAccount, з яким працюватиме цей под.
  b50451bbc71afcf7 13fdba67112387cb A77: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.PodSpec/setHostnameAsFQDN:
- 6cdff6da0f56ce32 A45AAAA31: Якщо true, імʼям хоста пода стане його FQDN, а не стандартне коротке імʼя.
  ea64618041af3403 40d5fdac689d7b16 A1A33AAAA60: У контейнерах Linux FQDN записується в поле hostname ядра (поле nodename у struct utsname).
  88b5deba3501b5b5 caf07e9f1b7c0bba A1A75AAAAAAAAAAAAAAAAAAAAAAA6A6A2A7A4A11AAAA: У контейнерах Windows FQDN записується в параметр hostname ключа реєстру HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters.
  a65f373b2ae783ac 4841b42568f3ee42 A16AAAA15: Якщо под не має FQDN, це поле ні на що не впливає.
  08266c8a95b26625 b0da8922bf08d227 A13: Стандартно — false.
- 899cee2c8e003afc 3A7A1AAAA46AAAA31: Якщо true, імʼям хоста пода стане його FQDN, а не стандартне коротке імʼя.
  716252ee04a9e93e 40d5fdac689d7b16 A1A33AAAA60: У контейнерах Linux FQDN записується в поле hostname ядра (поле nodename у struct utsname).
  8b7938d68c7408b3 caf07e9f1b7c0bba A1A75AAAAAAAAAAAAAAAAAAAAAAA6A6A2A7A4A11AAAA: У контейнерах Windows FQDN записується в параметр hostname ключа реєстру HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters.
  c8cf355c2e6a856b 4841b42568f3ee42 A16AAAA15: Якщо под не має FQDN, це поле ні на що не впливає.
  0573ddef762b9996 b0da8922bf08d227 A13: Стандартно — false.
io.k8s.api.core.v1.PodSpec/shareProcessNamespace:
- 7a3b924ec08440e4 A58: Використовувати спільний простір імен процесів для всіх контейнерів пода.
  322087e303072d8a 87b738378adbfcb9 A137AAA: Якщо це поле задано, контейнери зможуть бачити процеси інших контейнерів того самого пода й надсилати їм сигнали, а перший процес у кожному контейнері не отримає PID 1.
  f6096081d3d96463 51a8bf829817020a A3AAA3A4A6A23: HostPID і ShareProcessNamespace не можна задавати одночасно.
  a45d851c715047f3 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
- f8e38c055de4beaf 5A6A85: Вказує, чи використовувати спільний простір імен процесів для всіх контейнерів пода.
  56015f669ef5e578 87b738378adbfcb9 A137AAA: Якщо це поле задано, контейнери зможуть бачити процеси інших контейнерів того самого пода й надсилати їм сигнали, а перший процес у кожному контейнері не отримає PID 1.
  a2720480dab891c2 51a8bf829817020a A3AAA3A4A6A23: HostPID і ShareProcessNamespace не можна задавати одночасно.
  bff73ff8733ed859 8f5d2e916026ee8c A7A13: 'Необовʼязкове поле: стандартно — false.'
io.k8s.api.core.v1.PodSpec/subdomain:
- d2e4d7f5d4fdde72 A27A61: Якщо вказано, повним імʼям хоста пода буде "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>".
  539256b1ccf08cee 0806bd275b684c28 A46: Якщо не вказано, под узагалі не матиме доменного імені.
- 0c7ca9422407a0fb 35A2: Піддомен пода.
  f32685af694b4ce0 d2e4d7f5d4fdde72 A27A61: Якщо вказано, повним імʼям хоста пода буде "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>".
  3aaf77c1253c7eac 0806bd275b684c28 A46: Якщо не вказано, под узагалі не матиме доменного імені.
io.k8s.api.core.v1.PodSpec/terminationGracePeriodSeconds:
- 747251f293cc03b5 A56: 'Необовʼязкове поле: час у секундах, потрібний поду для належного завершення роботи.'
  80817f77c026f2d7 6069fb2bbfbcbcd2 A28: Цей час можна зменшити в запиті на видалення.
  6aee03c5936655c9 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  19aa1df3aa57ab0e bf073d3e2e0128f3 A74: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  a14511cd5c46b364 a8a310e15a0f1fa7 A53: Якщо це значення дорівнює nil, діє стандартний період належного завершення.
  1e9f8c82318ae066 4c7d8aeffaafaf04 A150: Період належного завершення — це час у секундах від надсилання процесам пода сигналу завершення до їх примусової зупинки сигналом kill.
  977c9816cedf4c3f afe8fd39e9c8959a A57: Задайте значення, більше за очікувану тривалість завершальних дій вашого процесу.
  6c3c36ccfb4aca6b 4e11cdec1c3d7bb3 A16: Стандартно — 30 секунд.
- 02acdd5d647dbba3 11A4A5A68: 'Необовʼязкове поле: час у секундах, потрібний поду для належного завершення роботи.'
  4110d64e7264e5d1 6069fb2bbfbcbcd2 A28: Цей час можна зменшити в запиті на видалення.
  b24f23a737b01429 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  6952a19259a7acae bf073d3e2e0128f3 A74: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  4ab72eb5f7360889 a8a310e15a0f1fa7 A53: Якщо це значення дорівнює nil, діє стандартний період належного завершення.
  2be13adbd07b13b1 4c7d8aeffaafaf04 A150: Період належного завершення — це час у секундах від надсилання процесам пода сигналу завершення до їх примусової зупинки сигналом kill.
  cfd1d25875f6a102 afe8fd39e9c8959a A57: Задайте значення, більше за очікувану тривалість завершальних дій вашого процесу.
  21b69be26c647e15 4e11cdec1c3d7bb3 A16: Стандартно — 30 секунд.
io.k8s.api.core.v1.PodSpec/tolerations:
- 0ba3ba04d69539ec A28: Толерантності пода, якщо їх вказано.
- 593ff3aff5313766 38: Толерантності пода.
io.k8s.api.core.v1.PodSpec/topologySpreadConstraints:
- 0d060faba597351f A7A5A68: Описує, як групу подів слід розподіляти між доменами топології.
  bef8bd5642a793d1 ef03a89c0c57143c A57: Планувальник розміщуватиме поди з дотриманням цих обмежень.
  59dc0a6be3104dc9 4b60322b889c6c15 A10A5A13AAA2: Усі topologySpreadConstraints поєднуються логічним «І».
io.k8s.api.core.v1.PodSpec/volumes:
- b3dadc3870e226bb A57: Список томів, які можна змонтувати в контейнерах пода.
  90e99f1a7b8b40be 6e582a9ac8278c4a A50: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes'
- f80b0481b4da4dba 70: Список томів, які можна змонтувати в контейнерах пода.
  1d1fb67517a55b6b 6e582a9ac8278c4a A50: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes'
io.k8s.api.core.v1.PodSpec/workloadRef:
- a3ae2d6245eaeae1 A7A25A21A11: Посилання на обʼєкт Workload, до якого належить цей под.
  71eab74872cd7bdb 52f65731cefec2ec A41A2A45: За цим полем планувальник визначає PodGroup і застосовує відповідні політики планування групи.
  8722d694ace62560 b54dfd56b9be5332 A2A57A11: Коли створюють под, обʼєкта Workload, на який посилається це поле, може ще не бути.
  a2e3b970b52e6e0e 6da91154611e74cc A23A63: Це поле незмінне, але обʼєкт Workload із тим самим імʼям можна створити заново з іншими політиками.
  7fb7e5763d404043 f8db8750b4875246 A84: Якщо зробити це під час планування пода, розміщення може не відповідати очікуваним політикам.
io.k8s.api.core.v1.PodStatus:
- 5496c904ad95befc A2A46: Відомості про статус пода.
  4ae96c39cf61503c 0c23ad8a028dc0e3 A98: Статус може відставати від фактичного стану системи, особливо якщо вузол, на якому розміщено под, не може звʼязатися з площиною управління.
io.k8s.api.core.v1.PodStatus/allocatedResources:
- 2436a178e28a8b01 A8A54: Загальний обсяг ресурсів, які вузол виділив цьому поду за його запитами.
  b195361c2d71df78 62470fb244e42dd2 A86: Якщо запити на рівні пода не задано, це буде сума запитів усіх контейнерів у поді.
- 53833982d8ef111c A8A78: Загальний обсяг ресурсів, які вузол виділив цьому поду за його запитами, включно з pod.spec.overhead.
  10b4efc2377bd0b3 d23d12e78d2f29f4 A116: Якщо запити на рівні пода не задано, це будуть сукупні запити всіх контейнерів у поді плюс pod.spec.overhead, якщо це поле вказано.
io.k8s.api.core.v1.PodStatus/conditions:
- 3df3ed80fc6c0ea8 A23: Поточний робочий стан пода.
  6dbcb31d68a49fc2 8d1112db3d7341f9 A74: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodStatus/containerStatuses:
- 6b2f97362d9feff8 A28: Статуси контейнерів у цьому поді.
  d7afa1dc8982ae0c 8e55adb158b3d6e2 A98: Кожен контейнер у поді повинен мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів пода.
  aba366d3d1375ed4 a54d8cc035cd0e42 A23: Проте система цього не перевіряє.
  619a7e73d908db96 8ea2e574fed24d4f A96A61: 'Якщо список містить статус контейнера, якого не існує, або повторювані імена, то поведінку компонентів Kubernetes не визначено: вони можуть ігнорувати такі статуси.'
  47ca38745b991fcb 825ac8215a60887a A82: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/ephemeralContainerStatuses:
- 213c8826ff29db8e A52: Статуси всіх ефемерних контейнерів, які запускалися в цьому поді.
  101b22622b54ac2f bb67e4941ea7c9b4 A107: Кожен ефемерний контейнер у поді повинен мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів пода.
  3d90b6915e47d62d a54d8cc035cd0e42 A23: Проте система цього не перевіряє.
  ec5363de0d334c15 8ea2e574fed24d4f A96A61: 'Якщо список містить статус контейнера, якого не існує, або повторювані імена, то поведінку компонентів Kubernetes не визначено: вони можуть ігнорувати такі статуси.'
  a6e074244de9c798 825ac8215a60887a A82: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/extendedResourceClaimStatus:
- 0d86cbb2f3369a35 A36AAA: Статус заявки на розширений ресурс, який надається через DRA.
io.k8s.api.core.v1.PodStatus/extraNodeAllocatableResources:
- 7c377df4acebae9d 5A3A10A128AAA6: Список доступних для виділення ресурсів вузла, які под і його контейнери використовують понад свою специфікацію, наприклад для пристроїв, виділених за заявками DRA цього пода.
  d74f44f3fe2a86aa 436feb76d8ce2c8c A38: Планувальник задає їх, перш ніж привʼязати под.
  70afe29434196928 fb5d8c28b2acee41 A26A190: Дозволено ресурси, які вказано в `status.allocatable` обʼєкта v1.Node і які не є розширеними (див. https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources), як-от "cpu", "memory", "ephemeral-storage" і "hugepages-<size>".
- 4ff7071fe1e989ad A40A49: Список містить один запис пода з порожнім containerName і щонайбільше по одному запису для кожного контейнера ініціалізації або звичайного контейнера.
  b57dff93e3f3a6f7 9b2c293de9234d9e A150: Загальний обсяг ресурсів пода — це його специфікація плюс запис пода, тож запис пода має покривати те, що записи контейнерів додають до пікового значення за специфікацією з урахуванням контейнерів ініціалізації, sidecar-контейнерів і звичайних контейнерів.
  caeeb4e5086f8d08 c71286aef5043071 A112: Для ресурсів, заданих на рівні пода (`spec.resources`), загальним обсягом є саме задане там значення, і воно вже має включати додаткові ресурси.
io.k8s.api.core.v1.PodStatus/hostIP:
- bab9a7ea0f5e5c38 4AA8AA39: IP-адреса хоста, на який призначено под.
  f55dbd1b25126109 522972b69bf1faa2 A28: Поле порожнє, якщо под ще не запустився.
  b0c0982d52ec9741 44795dd4e400a433 A67A3AA49: Под може потрапити на вузол, де kubelet працює з помилками; тоді HostIP не оновиться, хоча вузол уже призначено
io.k8s.api.core.v1.PodStatus/hostIPs:
- 8e081260e136855d 4AA9AA27: IP-адреси, виділені хосту.
  d8f83e034f6473b3 23f3eb9a00ef6878 A50AA5: Якщо це поле вказано, перший запис має збігатися з полем hostIP.
  391414bb2945613f d4c3d2010050d7ba A38: Цей список порожній, якщо под ще не запустився.
  5ca03b0c3216b00f 25e104082ec1fa78 A68A3AA54: Под може потрапити на вузол, де kubelet працює з помилками; тоді HostIPs не оновиться, хоча вузол уже призначено.
io.k8s.api.core.v1.PodStatus/initContainerStatuses:
- 69d18288a4854952 A32: Статуси контейнерів ініціалізації в цьому поді.
  df5267b59c58745d f01558009c40534b A110A6: Останній успішно завершений контейнер ініціалізації, що не підлягає перезапуску, матиме ready = true, а в останнього запущеного контейнера буде задано startTime.
  4dbaf7ebb8666e0f 0c88d92d4cb61718 A102: Кожен контейнер ініціалізації в поді повинен мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів пода.
  b622d074963e448c a54d8cc035cd0e42 A23: Проте система цього не перевіряє.
  6e97ee2c80087632 8ea2e574fed24d4f A96A61: 'Якщо список містить статус контейнера, якого не існує, або повторювані імена, то поведінку компонентів Kubernetes не визначено: вони можуть ігнорувати такі статуси.'
  56957c8fcc356947 323cde052e1a92bd A82: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/message:
- f503e35bfa67f5a2 A68: Зрозуміле людині повідомлення з подробицями про те, чому под перебуває в цьому стані.
io.k8s.api.core.v1.PodStatus/nodeAllocatableResourceClaimStatuses:
- ea16a48cda01353f A3A10A7A4A84AAA6: Статус ресурсів вузла (allocatable), виділених цьому поду за заявками DRA.
  15d8b349ceeabac3 1c2436f19096535e A40A134: До них належать ресурси, які наразі вказано в `status.allocatable` обʼєкта v1.Node, крім розширених (див. https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources).
  3ebce6a7110fd1bd 9f0c49a37ca4c9e5 A51: 'Приклади: "cpu", "memory", "ephemeral-storage" і hugepages.'
io.k8s.api.core.v1.PodStatus/nominatedNodeName:
- d5b182ef470a09c9 9A3A137: Задається лише тоді, коли цей под витісняє інші поди на вузлі, але його не можна запланувати відразу, бо для витіснених подів триває період належного завершення.
  090bf4cf6169bc40 5dc53e35ccc8a196 A59: Це поле не гарантує, що под буде розміщено на цьому вузлі.
  ec3cad1610beba96 98f63fcec06279e8 A72: Планувальник може вирішити розмістити под деінде, якщо інші вузли стануть доступними раніше.
  c2d82608a370d38c 74be448c6266fa09 A97: Планувальник також може вирішити віддати ресурси цього вузла поду з вищим пріоритетом, створеному після витіснення.
  b107d5f960cdef5c af21a78713324044 A35A2A7A24: Тож після планування пода це поле може відрізнятися від PodSpec.nodeName.
io.k8s.api.core.v1.PodStatus/observedGeneration:
- 32676edc426304bb A70: Якщо задано, містить значення .metadata.generation, на основі якого сформовано статус пода.
  3a80ed9c5bda9836 7640363e55288e2a A2A2A7A9A45: Щоб використовувати це поле, потрібно ввімкнути функціональну можливість PodObservedGenerationTracking.
- 32676edc426304bb A70: Якщо задано, містить значення .metadata.generation, на основі якого сформовано статус пода.
  d3da51c7c7587a78 0abc4ae801489d3d A17: Це альфа-поле.
  22358e9b8c67ffde a9a110c05f334199 A5A2A7A9A29: Щоб використовувати його, увімкніть PodObservedGenerationTracking.
io.k8s.api.core.v1.PodStatus/phase:
- eee83781b2e2f111 A10A37A18: Фаза в загальних рисах показує, на якому етапі життєвого циклу перебуває под.
  9b3ed8c598d2a944 397bbd36a952a621 A114: Масив conditions, поля reason і message та масиви статусів окремих контейнерів містять докладнішу інформацію про статус пода.
  13e2438f363d1c35 e6fd5f9baf5d8ad3 A30: 'Є пʼять можливих значень фази:'
- d58f3cb91f9fe3ad A6A25A64: 'Pending: система Kubernetes прийняла под, але щонайменше один образ контейнера ще не створено.'
  da4c6b1d62078d91 a587abf6ff8f61ae A103: Ця фаза охоплює час до планування пода, а також завантаження образів через мережу, яке може тривати досить довго.
  50ae81abddf285e1 48f5e69ec41a3bb0 A6A60: 'Running: под привʼязано до вузла, і всі контейнери створено.'
  8c6da926f2f8f8db 990f2b1ad33a5402 A70: Принаймні один контейнер усе ще працює або саме запускається чи перезапускається.
  760ac064e4be8a74 19afe746d030a213 A8A64: 'Succeeded: усі контейнери в поді успішно завершили роботу, і їх не буде перезапущено.'
  5dc17d52c94f789b a67df7d15339d155 A5A78: 'Failed: усі контейнери в поді завершили роботу, і принаймні один — зі збоєм.'
  374164d8046f94f8 655d458e6fcc04c0 A66: Тобто або контейнер завершився з ненульовим кодом, або його зупинила система.
  df9e2fd5a2fa230d cf7501f7180bec24 A6A101: 'Unknown: з якоїсь причини не вдалося отримати стан пода (зазвичай через помилку звʼязку з хостом пода).'
- 27702b35779b9dd5 A69: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-phase'
- e3b3a9159a722229 138: означає, що всі контейнери в поді завершили роботу, і принаймні один — зі збоєм (він повернув ненульовий код завершення або його зупинила система).
- 689d9b5d97df6dcd 81: означає, що система прийняла под, але щонайменше один контейнер ще не запущено.
  e5b2ed3ec6914cc7 c2f8700970a7147f A79: Ця фаза охоплює очікування привʼязки до вузла, а також завантаження образів на хост.
- 582fdbb1bb82c310 66: означає, що под привʼязано до вузла й усі контейнери запущено.
  909f68a8849d954b ef9c69584694d059 A64: Принаймні один контейнер усе ще працює або саме перезапускається.
- ffb27fe5b343c96f 130: означає, що всі контейнери в поді самостійно припинили роботу з кодом завершення 0 і система не перезапускатиме жодного з них.
- 7e5ba2dcc16994d3 111: означає, що з якоїсь причини не вдалося отримати стан пода (зазвичай через помилку звʼязку з хостом пода).
  8e76589e5a72e123 317a982ba97d0456 A9A33: 'Застаріло: це значення не встановлюється з 2015 року (74da3b14b0c0f658b3bb8d2def5094686d0e9095)'
io.k8s.api.core.v1.PodStatus/podIP:
- 0aacee06e52c2ed1 3AA24: IP-адреса, виділена поду.
  5bfdf1528c2436ae 7653858220f68045 A30: Маршрутизується принаймні в межах кластера.
  91df59cd06000ac0 ed0017deaa07e660 A21: Поле порожнє, якщо адресу ще не виділено.
io.k8s.api.core.v1.PodStatus/podIPs:
- e2cea6049dc61d3c 3AA9AA26: IP-адреси, виділені поду.
  46cc533bce2fc6f1 198c204e3b7b56c2 A46AA5: Якщо це поле вказано, запис з індексом 0 має збігатися з полем podIP.
  b8047bd8bfc0013f 0b8c449ef4984c11 A37AA4AA1: Кожному поду можна виділити щонайбільше по одній адресі IPv4 та IPv6.
  cf337e4f608fbd06 ec1522a80b782f19 A18AA21: Цей список порожній, якщо ще не виділено жодної IP-адреси.
io.k8s.api.core.v1.PodStatus/qosClass:
- 80f9044bfc3b5231 A2A8A6AAA57A2A2AAAA20AAA7A78: 'Клас якості обслуговування (QOS), призначений поду на основі вимог до ресурсів. Доступні класи QOS перелічено в типі PodQOSClass. Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#quality-of-service-classes'
- 1bce15b2bf2d0c9f 5A3A13: означає клас якості обслуговування BestEffort.
- 8da04213756552bd 5A16: означає клас якості обслуговування Burstable.
- 298b4dac95c0cd41 5A17: означає клас якості обслуговування Guaranteed.
io.k8s.api.core.v1.PodStatus/reason:
- 1af39498c8320b96 A5A4A56A6: Коротке повідомлення у форматі CamelCase з подробицями про те, чому под перебуває в цьому стані, наприклад 'Evicted'
io.k8s.api.core.v1.PodStatus/resize:
- d256c3f545affed0 A46A36A55A7A9A36A2A5A9A2A5A1A7A2A5A53A36A2A5A1A98: 'Статус бажаної зміни обсягу ресурсів для контейнерів пода. Порожній, якщо жодна така зміна не очікує на виконання. Після будь-якої зміни ресурсів контейнерів поле автоматично отримує значення "Proposed". Застаріло: статус зміни розміру перенесено до двох умов пода — PodResizePending і PodResizeInProgress. Умова PodResizePending вказуватиме, що розмір у специфікації змінено, але kubelet ще не виділив ресурси. Умова PodResizeInProgress вказуватиме, що зміна розміру триває; вона має бути в статусі щоразу, коли виділені ресурси відрізняються від підтверджених.'
- ebac47365eaf6533 A46: Статус бажаної зміни обсягу ресурсів для контейнерів пода.
  ed14c799ba33cfa3 70e3ae9ce424b68c A36: Порожній, якщо жодна така зміна не очікує на виконання.
  407414dc1c664464 add9574e978f0cc5 A55A7: Після будь-якої зміни ресурсів контейнерів поле автоматично отримує значення "Proposed"
- fcdb45a86e461e06 A9A36A2A5A9A2A5A1A7: 'Застаріло: статус зміни розміру перенесено до двох умов пода — PodResizePending і PodResizeInProgress.'
  21c933beafc3665c 0029da6c446f2ed1 A2A5A53A36: Умова PodResizePending вказуватиме, що розмір у специфікації змінено, але kubelet ще не виділив ресурси.
  36c213b4bddbb8d1 20599e4065d0c861 A2A5A1A98: Умова PodResizeInProgress вказуватиме, що зміна розміру триває; вона має бути в статусі щоразу, коли виділені ресурси відрізняються від підтверджених.
io.k8s.api.core.v1.PodStatus/resources:
- da6377025e610a61 A119A2A3A8: Запити й ліміти обчислювальних ресурсів, застосовані на рівні пода, якщо в PodSpec.Resources задано такі запити або ліміти
- 8dd7f74a14faa2c2 A119A2A3A141A2A3A8: Запити й ліміти обчислювальних ресурсів, застосовані на рівні пода, якщо в PodSpec.Resources задано запити або ліміти рівня пода, плюс pod.spec.overhead, якщо це поле вказано (у разі лімітів додається лише до ненульових; kubelet версій, раніших за v1.38, може не враховувати накладні витрати в запитах на памʼять і hugepages, коли їх задано в PodSpec.Resources).
io.k8s.api.core.v1.PodStatus/startTime:
- ebdc2aa62fb94cac AAA47A6: Дата й час (у форматі RFC 3339), коли kubelet підтвердив отримання обʼєкта.
  c47165acb3aab15c 3476f1874a148f65 A14A39: Це відбувається до того, як kubelet завантажить образи контейнерів для пода.
io.k8s.api.core.v1.PodStatus/volumeHealth:
- a386e3823bcf9ead 6A57: Отримані від вузла відомості про справність кожного з томів, якими користується под.
  372ec331ccef3279 4c5c0999842f628f A33: Це поле заповнює kubelet на вузлі пода.
io.k8s.api.core.v1.PodStatus/volumeStatuses:
- a26a19a6cd2de63f A5A56: Статус окремих томів, які використовує цей под.
  9b70a7296550aaec e84566241cb585a0 A39AAAA5A7A6A3A4A8A17: Це альфа-поле, яке потребує ввімкненої функціональної можливості CSIVolumeHealth або DynamicNodeLocalEphemeralVolumes.
io.k8s.api.core.v1.PodTemplate:
- 61887949e47e7827 A2A58: Шаблон для створення копій заздалегідь визначеного пода.
io.k8s.api.core.v1.PodTemplate/template:
- 1760e9166315bea5 A57: Описує поди, які буде створено з цього шаблону пода.
  19f372df06c301f9 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.PodTemplateList/items:
- 7cf6a48b6f81dea7 A17: Список шаблонів подів
io.k8s.api.core.v1.PodTemplateSpec:
- 3a85752c854f52fd A2A7A57: Дані, які має містити под, створений із шаблону
io.k8s.api.core.v1.PodTemplateSpec/metadata:
- 58f15de311e2130c A22: Стандартні метадані обʼєкта.
  37496b166afb351d 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
- c891b233fee76839 36: Стандартні метадані обʼєкта.
  152dee380df2741a 03d756ab96962417 A84: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.core.v1.PodVolumeHealth:
- 04f6fb5746d1b9b5 A2A5A63AAA23: Відомості про справність тому, підключеного до пода; їх передає через kubelet втулок CSI на вузлі.
io.k8s.api.core.v1.PodVolumeHealth/healthConditions:
- 14064a0e15f34ec8 50AAA33: Несправності цього тому, про які повідомив втулок CSI на цьому вузлі.
  06d7139590ca46be 96af74948b026d28 A28: У списку може бути щонайбільше 16 несправностей.
io.k8s.api.core.v1.PodVolumeHealth/name:
- 0274dff6cfa49420 34: Відповідає запису в pod.spec.volumes.
io.k8s.api.core.v1.PodVolumeStatus:
- e363f3e8766d9861 A2A5A54: Статус одного з томів, які використовує под.
io.k8s.api.core.v1.PodVolumeStatus/healthStatus:
- 80ecb875a6c98ab5 6A32AAA36: Відомості про справність цього тому на вузлі пода, отримані від втулка CSI на вузлі.
  66e969e050bda42c 27446f185bb47894 A20: Це поле заповнює kubelet.
  a48df6dc68c4ebfb 74c29b0cca9b0367 A39AAAA5A16: Це альфа-поле, яке потребує ввімкненої функціональної можливості CSIVolumeHealth.
io.k8s.api.core.v1.PodVolumeStatus/hostPhase:
- 0276cdb86418bca8 4A53A6A3A6A9: 'Фаза підготовки тому на рівні хоста: Pending, HostMounted, Unmounting.'
  d52578b78645867d b7d60b6e77889f58 A85A22A10: Наразі заповнюється лише для тих типів локальних ефемерних томів вузла, для яких підтримується динамічне оновлення (configMap, secret, projected, emptyDir та image).
  fe9baaa2ddeaec72 c6066c044fdaf98e A39A6A3A4A8A17: Це альфа-поле, яке потребує ввімкненої функціональної можливості DynamicNodeLocalEphemeralVolumes.
- 33f7ffa9652edf0f 13A5A74A5A4A1A4: означає, що VolumeManager успішно підготував і змонтував том на хості вузла (том позначено як готовий в ActualStateOfWorld).
- 640a5f4b671b2364 39A3A59A5A6: означає, що том додано до pod.Spec.Volumes і він очікує на виділення на вузлі або на те, щоб VolumeManager підготував чи змонтував його на хості.
- 954f3119bc9099ff 55A9A95: означає, що kubelet допустив вилучення тому й врахував це у виділених ресурсах, а тепер чекає, доки завершать роботу всі вилучені контейнери, які посилаються на том, і розмонтовує його на хості.
io.k8s.api.core.v1.PodVolumeStatus/name:
- bc36d5ffa2b3e1f1 100: Відповідає запису в pod.spec.volumes або імені динамічно вилученого тому, який усе ще розмонтовується на вузлі.
io.k8s.api.core.v1.PortStatus:
- 621fad98fdd32446 A3A46: Відомості про помилку, повʼязану з портом сервісу
io.k8s.api.core.v1.PortStatus/error:
- f0af9fc49ea3a687 A42A50: 'Опис проблеми з портом сервісу. Формат помилки має відповідати таким правилам:'
io.k8s.api.core.v1.PortStatus/port:
- 0417d5bbd79ad59c A61: Номер порту сервісу, статус якого тут записано
io.k8s.api.core.v1.PortStatus/protocol:
- aa1b140f59a7a8d6 A63A20AAAAAAAAAA: 'Протокол порту сервісу, статус якого тут записано. Підтримувані значення: "TCP", "UDP", "SCTP"'
io.k8s.api.core.v1.PortworxVolumeSource:
- 5b5fdd3c548f93cb A7A5A16A21: Том Portworx.
io.k8s.api.core.v1.PortworxVolumeSource/fsType:
- f8ed008fdd3867a2 1AA37A53A7A37: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs". Якщо не вказано, використовується "ext4".
io.k8s.api.core.v1.PortworxVolumeSource/volumeID:
- 8a5c91b3b2a08fc6 6AA19A13: Однозначно ідентифікує том Portworx
io.k8s.api.core.v1.PreferredSchedulingTerm:
- e377923b9cc3509c A74: Порожня рекомендаційна умова планування охоплює всі обʼєкти з неявною вагою 0 (тобто ні на що не впливає).
  70fe01f77c5706fc aa5157332b5e5e08 A56: Така умова зі значенням null не охоплює жодного обʼєкта (тобто теж ні на що не впливає).
io.k8s.api.core.v1.PreferredSchedulingTerm/preference:
- e2f7085998dff719 A52: Умова селектора вузлів, повʼязана з відповідною вагою.
- ac2daa9c2cd8d016 65: Умова селектора вузлів, повʼязана з відповідною вагою.
io.k8s.api.core.v1.PreferredSchedulingTerm/weight:
- b2e4282fed7373ba A47A7A13: Вага (від 1 до 100), що враховується в разі збігу з відповідним nodeSelectorTerm.
- 2e1e45a5d2edd502 59A7A13: Вага (від 1 до 100), що враховується в разі збігу з відповідним nodeSelectorTerm.
io.k8s.api.core.v1.Probe:
- 46231eb4a3f6d8fb A105: Перевірка справності контейнера, яка визначає, чи він життєздатний або чи готовий приймати трафік.
io.k8s.api.core.v1.Probe/exec:
- d5f083850adb7f1c A43: Команда, яку потрібно виконати в контейнері.
io.k8s.api.core.v1.Probe/failureThreshold:
- 012c1ea498e1e4ee A76: Мінімальна кількість невдалих спроб поспіль, після якої проба, що раніше була успішною, вважається невдалою.
  f59a7424424dcb26 61f3e9e5a73c5aae A9: Стандартно — 3.
  12cc937833f2efea 61b0297dd70d2286 A13: Мінімальне значення — 1.
- b44677fb69ea8fd2 7A90: Мінімальна кількість невдалих спроб поспіль, після якої проба, що раніше була успішною, вважається невдалою.
  7153f735c2fda893 61f3e9e5a73c5aae A9: Стандартно — 3.
  30f5f8ca1c75f21d 61b0297dd70d2286 A13: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/grpc:
- ae7d168a83983478 AAAA10AAAAA5A4A6: Задає запит gRPC HealthCheckRequest.
io.k8s.api.core.v1.Probe/httpGet:
- ce925e6c512cc931 AAAAA13AAAAAAA16: Запит HTTP GET, який потрібно виконати.
io.k8s.api.core.v1.Probe/initialDelaySeconds:
- 37526ce7980f9208 A73: Кількість секунд від запуску контейнера до початку виконання проб життєздатності.
  6e68ae876e819c97 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 62a916689c78171a 7A4A85: Кількість секунд від запуску контейнера до початку виконання проб життєздатності.
  706fc6b2a2721a82 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Probe/periodSeconds:
- 251d7eb7539d8742 A33: Як часто (у секундах) виконувати пробу.
  d93c52d265524d9a 4a875f55e8c1d148 A15: Стандартно — 10 секунд.
  ff70e37e0c624c9e 61b0297dd70d2286 A13: Мінімальне значення — 1.
- 669b87cd1c77a035 6A42: Як часто (у секундах) виконувати пробу.
  6afb577facb1cabd 4a875f55e8c1d148 A15: Стандартно — 10 секунд.
  996ab8f6daef8197 61b0297dd70d2286 A13: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/successThreshold:
- 79cc17fba70b0784 A78: Мінімальна кількість успішних спроб поспіль, після якої проба, що раніше була невдалою, вважається успішною.
  73610c679d4a30f1 0b370f0837de1e0a A9: Стандартно — 1.
  b1c5eb31c721aa19 d9ad30b2d09b1208 A26: Для проб життєздатності й запуску має дорівнювати 1.
  e46fb19218281f57 61b0297dd70d2286 A13: Мінімальне значення — 1.
- c1532b947191a2ed 7A92: Мінімальна кількість успішних спроб поспіль, після якої проба, що раніше була невдалою, вважається успішною.
  a57f3a80d3d80bfb 0b370f0837de1e0a A9: Стандартно — 1.
  ba339e46f10ac509 d9ad30b2d09b1208 A26: Для проб життєздатності й запуску має дорівнювати 1.
  75e7c150c687076f 61b0297dd70d2286 A13: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/tcpSocket:
- 64ee5f6a9b2f549e AAAA28AAA4: Задає зʼєднання з TCP-портом.
io.k8s.api.core.v1.Probe/terminationGracePeriodSeconds:
- fd0859d7f4b3543b A72: 'Необовʼязкове поле: час у секундах, потрібний поду для належного завершення роботи в разі невдачі проби.'
  5bd746e51910f28c 4c7d8aeffaafaf04 A150: Період належного завершення — це час у секундах від надсилання процесам пода сигналу завершення до їх примусової зупинки сигналом kill.
  6478276cff517d8d afe8fd39e9c8959a A57: Задайте значення, більше за очікувану тривалість завершальних дій вашого процесу.
  456eac39ac26e500 3972ad94defb3b31 A33A4A5A16: Якщо це значення дорівнює nil, буде використано terminationGracePeriodSeconds пода.
  ba26712938f9ca67 998ff9da2b119353 A54: Інакше це значення має перевагу над значенням зі специфікації пода.
  8e40ccec37bb9834 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  7401f558ea022c55 bf073d3e2e0128f3 A74: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  24ff93260bacc79a 94cf8375d96ff73c A34A4A10A4A16: Це бета-поле, яке потребує ввімкненої функціональної можливості ProbeTerminationGracePeriod.
  01870b2da3621e0a 61b0297dd70d2286 A13: Мінімальне значення — 1.
  bc2a59fc814f55f8 dce5845b64db6f4c 15A4A5A19: Якщо не задано, використовується spec.terminationGracePeriodSeconds.
- 8efb214dbaa9672b 11A4A5A84: 'Необовʼязкове поле: час у секундах, потрібний поду для належного завершення роботи в разі невдачі проби.'
  c28ffd0abc68c519 4c7d8aeffaafaf04 A150: Період належного завершення — це час у секундах від надсилання процесам пода сигналу завершення до їх примусової зупинки сигналом kill.
  582ee7ea3840eeca afe8fd39e9c8959a A57: Задайте значення, більше за очікувану тривалість завершальних дій вашого процесу.
  d2206ed151cddd30 3972ad94defb3b31 A33A4A5A16: Якщо це значення дорівнює nil, буде використано terminationGracePeriodSeconds пода.
  8eda47e59f38ec1f 998ff9da2b119353 A54: Інакше це значення має перевагу над значенням зі специфікації пода.
  612a8c785efb8137 32ece9309e362e6a A28: Значення має бути невідʼємним цілим числом.
  bf2fab7bb835ef84 bf073d3e2e0128f3 A74: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  be2f0e4de18f319c 94cf8375d96ff73c A34A4A10A4A16: Це бета-поле, яке потребує ввімкненої функціональної можливості ProbeTerminationGracePeriod.
  943070e0a2408efd 61b0297dd70d2286 A13: Мінімальне значення — 1.
  6fe7d40851f4ed7e dce5845b64db6f4c 15A4A5A19: Якщо не задано, використовується spec.terminationGracePeriodSeconds.
io.k8s.api.core.v1.Probe/timeoutSeconds:
- 548c06f818529391 A40: Час очікування проби в секундах.
  6d211f15225fa255 723330defc2f66d0 A15: Стандартно — 1 секунда.
  6b4d00513ec1605a 61b0297dd70d2286 A13: Мінімальне значення — 1.
  8e7cd80bb91e6a88 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
- 80a706183e1d9626 7A52: Час очікування проби в секундах.
  03b45057057aacee 723330defc2f66d0 A15: Стандартно — 1 секунда.
  da7c0427c5db04be 61b0297dd70d2286 A13: Мінімальне значення — 1.
  f50db24cfd6a9408 33512e53f46ab66f A76: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.ProjectedVolumeSource:
- 286c5cd273f0313f A31: Джерело проєцьованого тому
io.k8s.api.core.v1.ProjectedVolumeSource/defaultMode:
- 803f99943487b483 7A60: Стандартні біти прав доступу для створених файлів.
  3ea836df1bce92db 35cc91b819e96597 A52: Значення має бути вісімковим числом від 0000 до 0777 або десятковим від 0 до 511.
  2a32192f8749eb9e 5273ea850a4581df AAAA32AAAA32: YAML приймає і вісімкові, і десяткові значення, а в JSON біти прав доступу потрібно задавати десятковим числом.
  cd7edcc82650b60f c2fb94deb0e576b9 A50: На теки в шляху це поле не впливає.
  9581fbffcd8d79c3 cf88f3d682df95c3 A63A37: Це налаштування може конфліктувати з іншими параметрами, що впливають на права доступу до файлу, як-от fsGroup, тож у результаті може бути встановлено інші біти.
io.k8s.api.core.v1.ProjectedVolumeSource/sources:
- 89f9b14317146279 35: Список проєкцій томів.
  530d275ef366ca8e 31354f1b84fa904e A34: Кожен запис у цьому списку відповідає за одне джерело.
io.k8s.api.core.v1.QuobyteVolumeSource:
- 6648d2b6d2399b5f A10A37: Том Quobyte, змонтований на час існування пода.
  ccb6b896d1e04651 7cd8d0636005612d A46AAA14: Томи Quobyte не підтримують ні керування правами власності, ні зміни міток SELinux.
io.k8s.api.core.v1.QuobyteVolumeSource/group:
- 079af5b801c5aab9 24A15: Група, від імені якої відбувається доступ до тому. Стандартно групи немає
io.k8s.api.core.v1.QuobyteVolumeSource/readOnly:
- 59862a04150f1bab 4A19A46: Якщо true, том Quobyte примусово монтується лише для читання.
  badf86a03e7a1bef 091922e67c5d0453 A14: Стандартно — false.
io.k8s.api.core.v1.QuobyteVolumeSource/registry:
- 639fdda25b3aed48 35A6A123: Один або кілька сервісів Quobyte Registry, що слугують центральним реєстром томів; задаються рядком із парами host:port (кілька записів розділяють комами)
io.k8s.api.core.v1.QuobyteVolumeSource/tenant:
- eca323db176e0dbb 20A17A6A29A34: Орендар (tenant), якому належить цей том Quobyte у бекенді. Використовується з динамічно створеними томами Quobyte; значення задає втулок
io.k8s.api.core.v1.QuobyteVolumeSource/user:
- aa929b8697abb6e3 23A27: Користувач, від імені якого відбувається доступ до тому. Стандартно — користувач службового облікового запису
io.k8s.api.core.v1.QuobyteVolumeSource/volume:
- b52133ad106a60f3 45A18: Рядок, що вказує за імʼям на вже створений том Quobyte.
io.k8s.api.core.v1.RBDPersistentVolumeSource:
- bb60fb501fe31de1 A10A4A4A36: Том Rados Block Device, змонтований на час існування пода.
  aaeb0925217e7deb 873daa73407809df AAA36AAA14: Томи RBD підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.RBDPersistentVolumeSource/fsType:
- 444d6f5026354051 2A51: Тип файлової системи на томі, який потрібно змонтувати.
  8e73d7d945f22dac e5535bdefc3b5d08 A2A61: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  accba40caf0eabec d41e6e42b206d07b A17: 'Приклади: "ext4", "xfs", "ntfs".'
  568d4e497a3a6faf d6610d3b566c0001 A37: Якщо не вказано, використовується "ext4".
  b0184e0e91179740 111c959632b3db73 A53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#rbd'
io.k8s.api.core.v1.RBDPersistentVolumeSource/image:
- f9e754b5ce6235f4 24: Імʼя образу rados.
  7b752dbcd5516fb0 b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/keyring:
- 0085db99d9971d65 28AAAA3: Шлях до вʼязки ключів для RBDUser.
  0d59f903953625af 7abb3644d35e9fc2 A22: Стандартно — /etc/ceph/keyring.
  d347942d67176404 b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/monitors:
- 90012b587cae8077 23A11: Набір моніторів Ceph.
  e46307fc0941e94c b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/pool:
- 61a937eaaf95b40b 22: Імʼя пулу rados.
  842cc0c9d9acafb8 932e4d79f361ffa6 A11: Стандартно — rbd.
  1bebded516d96014 b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/readOnly:
- f80df0f5d2668e13 4A19A3A12A5A5: Значення true примусово вмикає ReadOnly у VolumeMounts.
  79b69a92f00aa061 091922e67c5d0453 A14: Стандартно — false.
  d317c070eaad0dff b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/secretRef:
- afab2cb35d3a66b0 6A36AAAA3: Імʼя обʼєкта Secret із даними автентифікації для RBDUser.
  8199b691272b23da 02b5fa3e9b3ba1f3 A25: Якщо вказано, має пріоритет над keyring.
  c47396d1623a8d8a af584b723f7d30ba A11: Стандартно — nil.
  caa986b70688cc20 b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/user:
- b4a93cf914c446a0 22: Імʼя користувача rados.
  872ee3f0669dae9b 228f484b0251ed95 A13: Стандартно — admin.
  586ddbaf9939b62b b8e68a98a6a47bc1 A34AAAAAA12: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.ReplicationController:
- cbffc65a8d08ed29 A10A59: Конфігурація контролера реплікації.
io.k8s.api.core.v1.ReplicationController/metadata:
- 5e7d740297ee432f A4A8A10A49A38: Якщо мітки обʼєкта ReplicationController порожні, стандартно він отримує ті самі мітки, що й поди, якими він керує.
io.k8s.api.core.v1.ReplicationController/spec:
- 25a07ad089e20d4d A72: Специфікація бажаної поведінки контролера реплікації.
  b8016bd7bb6bc3fa 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationController/status:
- 66b2aa1185d61216 A62: Останній зафіксований статус контролера реплікації.
  d533afd044092d15 00ff8fa043eac153 A39: Ці дані можуть оновлюватися з певною затримкою.
  a46b9741e8eb5947 f0fa8bd598cf121e A19: Заповнює система.
  292d119edcebb889 4fed3970dcc0d31d A7: Лише для читання.
  81cdf8d778100a55 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationControllerCondition:
- 5e9bbf68b47ee0d1 A10A9A64: Стан контролера реплікації в певний момент.
io.k8s.api.core.v1.ReplicationControllerCondition/type:
- c86240314fe438c6 A35: Тип умови контролера реплікації.
- 106478b6a6ee861c 45: Тип умови контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerList:
- b0d2f9657bf5d609 A10A9A40: Колекція контролерів реплікації.
io.k8s.api.core.v1.ReplicationControllerList/items:
- 94f23bbb0cf2fdb2 A27: Список контролерів реплікації.
  4067f230c454bc7c 490dd5e4f94bf7d2 A77: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec:
- c217d3ec5e96210a A10A9A45: Специфікація контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerSpec/replicas:
- aa51cf8bab7b5fe9 A35: Бажана кількість реплік.
  292af194a4e74207 55096383b11f2b16 A59: Поле є вказівником, що дає змогу відрізнити явно заданий нуль від невказаного значення.
  506396ffff13dbe2 0b370f0837de1e0a A9: Стандартно — 1.
  2cfd19128bb6dbc1 753b5d4c264e7272 A105: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec/selector:
- c916edce833ea4bd A46A12: Запит, що відбирає поди за мітками; кількість цих подів має відповідати значенню Replicas.
  684bc6da43749b1a bbdac7bfc9965cb9 A1A50A10: Якщо селектор порожній, стандартно використовуються мітки з шаблону пода.
  41b3f2e29edfb52a ed5a7b0b6bb76b6a A104A10: Ключі та значення міток, які повинен мати под, щоб ним керував цей контролер реплікації; якщо поле порожнє, стандартно використовуються мітки з шаблону пода.
  afa4126317a06c1a 29fd5591c690d415 A82: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.core.v1.ReplicationControllerSpec/template:
- aa99eb8b66195488 A87: Опис пода, який буде створено в разі нестачі реплік.
  23390eb57e162a1b 56b0277a71f11c32 A23A7A2: Має перевагу над TemplateRef.
  9b527160011bd4b2 b1cf055c4386493a A32A12A5: Єдине дозволене значення template.spec.restartPolicy — "Always".
  065457caad548708 40c763349b52f946 A88: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.core.v1.ReplicationControllerStatus:
- 3e7adb049b59377d A10A9A55: Поточний статус контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/availableReplicas:
- f3a98a5e18b02f3b A45A4A34: Кількість доступних (готових протягом щонайменше minReadySeconds) реплік цього контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/conditions:
- 4435930e4a8ba2fc A76: Останні доступні відомості про поточний стан контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/fullyLabeledReplicas:
- 876483a68a2c2c07 A87: Кількість подів, мітки яких відповідають міткам із шаблону пода в цьому контролері реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/observedGeneration:
- 142a2847f917e095 A7A76: Останнє зафіксоване покоління контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/readyReplicas:
- 821d31424f500045 A51: Кількість готових реплік цього контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/replicas:
- 8de7e31a18e9352f A48: Остання зафіксована кількість реплік.
  f6087b0188a21404 753b5d4c264e7272 A105: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ResourceClaim:
- 6068ec8a44ba9b81 A7A24A2A3A7A5: Посилається на один запис у PodSpec.ResourceClaims.
io.k8s.api.core.v1.ResourceClaim/name:
- 6d62ca31781d75f3 A46A10A22: Має збігатися з імʼям одного із записів у pod.spec.resourceClaims пода, у якому використано це поле.
  8eea4a3f4add52f7 fb341f328d28225a A43: Так відповідний ресурс стає доступним усередині контейнера.
io.k8s.api.core.v1.ResourceClaim/request:
- 1c78eb73efa4098f A52: Імʼя одного із запитів у вказаній заявці.
  431618c3c20257c8 b5a13045e25f182d A78: Якщо поле порожнє, стають доступними всі ресурси заявки, інакше — лише результат цього запиту.
io.k8s.api.core.v1.ResourceFieldSelector:
- afbac55248c82991 A7A4A64: Ресурси контейнера (cpu, memory) і формат їх виведення
io.k8s.api.core.v1.ResourceFieldSelector/containerName:
- 851cf884eeca9f06 A48: 'Імʼя контейнера: обовʼязкове для томів, необовʼязкове для змінних середовища'
- e7724a356494043e 9A62: 'Імʼя контейнера: обовʼязкове для томів, необовʼязкове для змінних середовища'
io.k8s.api.core.v1.ResourceFieldSelector/divisor:
- 0160ca1d8308abd5 A54: Формат, у якому виводяться значення ресурсів; стандартно — "1"
- 2dd2d763a613a399 70: Необовʼязкове поле, яке вказує, як слід масштабувати значення ресурсу контейнера.
  b718cf7ff07bce9b 57ad5fa9a4dea1bb A48: Якщо не задано або дорівнює 0, значення ресурсу не масштабується (вважається, що divisor дорівнює 1).
io.k8s.api.core.v1.ResourceFieldSelector/resource:
- 38885460c1657203 A23: 'Обовʼязкове поле: ресурс, який потрібно вибрати'
- d2e0f6cc0990c878 29: Ресурс, який потрібно вибрати
io.k8s.api.core.v1.ResourceHealth:
- d5f2e7519a6ad65a A7A35: Справність ресурсу.
  c33db53934ae0ff4 87516598d13eb6bd A36: Містить найновіші відомості про справність пристрою.
  9de1ab2fac5da754 1d93b1b718dee7ce A12AAA12: Це частина KEP https://kep.k8s.io/4680.
io.k8s.api.core.v1.ResourceHealth/health:
- 4ee5fa54538b0803 A18: Справність ресурсу.
  440dddae7b67c5d9 ab6bdbdb142b5b49 10: 'Може мати одне зі значень:'
- f71963b0caea73cd A22: 'Healthy: працює нормально'
- 4d4b4094a377f130 A25: 'Unhealthy: повідомлено про несправність.'
  4da9898ec118d981 89351de65a27b58a A105: Вона вважається тимчасовою, оскільки наразі немає механізму, який розрізняв би тимчасові й постійні проблеми.
- 52ce1346a9eae116 A6A26: 'Unknown: статус неможливо визначити.'
  014e94b37c6776f4 ee166855a4fd441d A9A5A49: Наприклад, реєстрацію втулка пристроїв було скасовано й досі не поновлено.
- e309d8b34cfbbb15 A30A10A8A5: У майбутньому може зʼявитися статус PermanentlyUnhealthy.
io.k8s.api.core.v1.ResourceHealth/message:
- 0d8184908f432658 A37A7AAA27: Зрозуміле людині пояснення до Health (наприклад, "ECC error count exceeded threshold").
  f1f299536a9b4998 bfe41a9c23fafa67 A35A7A5A5A20AAA39: kubelet заповнює це поле, якщо ввімкнено ResourceHealthStatusMessage і втулок DRA повертає повідомлення; інакше поле дорівнює null.
io.k8s.api.core.v1.ResourceHealth/resourceID:
- 20ce1bb328fc6013 A7AA34: Унікальний ідентифікатор ресурсу.
  7c231cb64b10878f 7de54fffad5726e2 A5A7AA22: Докладніше — в описі типу ResourceID.
io.k8s.api.core.v1.ResourceQuota:
- 4b33b74f7a080fcb A7A54: Задає сукупні квоти, що діють окремо в кожному просторі імен
io.k8s.api.core.v1.ResourceQuota/spec:
- 894844f4b5b1b868 A25: Бажана квота.
  ef4b3576aa6fd6cb 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuota/status:
- 96dc3dbe9ebaa445 A52: Фактично застосована квота та її поточне використання.
  f761f63da5ad5486 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuotaList/items:
- 9bb6b27875deeaeb A13A7A11: Список обʼєктів ResourceQuota.
  3db11d0fbd7b8fc4 2fef739e6f0a34bb A56: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec:
- a95cbc73b920eb1f A7A4A42A4: Бажані жорсткі ліміти, які має забезпечувати квота.
io.k8s.api.core.v1.ResourceQuotaSpec/hard:
- ddc78dc0420a424e 51: Набір бажаних жорстких лімітів для кожного вказаного ресурсу.
  2a84aa1ffc776313 2fef739e6f0a34bb A56: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec/scopeSelector:
- d5db606b9cd6e317 5A98A4A7A38: Як і scopes, це набір фільтрів, яким має відповідати кожен врахований у квоті обʼєкт, але тут фільтри задають оператором ScopeSelectorOperator у поєднанні з можливими значеннями.
  a9815734671be351 fc87278709928d66 A28AAA5A37: Квота поширюється на ресурс, лише якщо він відповідає І scopes, І scopeSelector (якщо їх вказано у специфікації).
io.k8s.api.core.v1.ResourceQuotaSpec/scopes:
- cf223a74ce764ca9 A57: Набір фільтрів, яким має відповідати кожен обʼєкт, що враховується у квоті.
  e4d31ad00294d0e8 c971f3aa3f8870dd A38: Якщо не вказано, квота поширюється на всі обʼєкти.
- 13289f42911efbe4 66: Набір фільтрів, яким має відповідати кожен обʼєкт, що враховується у квоті.
  35bfdd2598b9b8af c971f3aa3f8870dd A38: Якщо не вказано, квота поширюється на всі обʼєкти.
io.k8s.api.core.v1.ResourceQuotaStatus:
- 435e348732a49e64 A7A4A47: Застосовані жорсткі ліміти й зафіксоване використання.
io.k8s.api.core.v1.ResourceQuotaStatus/hard:
- cc183578c5caab3f A51: Набір застосованих жорстких лімітів для кожного вказаного ресурсу.
  eefba21f9d58e749 2fef739e6f0a34bb A56: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaStatus/used:
- 6449bfa260b3d617 A60: Сумарний обсяг ресурсу, що за останніми даними використовується в просторі імен.
io.k8s.api.core.v1.ResourceRequirements:
- c6d22c3519756386 A7A50: Вимоги до обчислювальних ресурсів.
io.k8s.api.core.v1.ResourceRequirements/claims:
- ee5bb33bef5a513d A50A31: Імена ресурсів зі spec.resourceClaims, які використовує цей контейнер.
- 19b9da9dafc7608c A20A6A7A20: Це поле залежить від функціональної можливості DynamicResourceAllocation.
- b42f8eab4ad6d16b A19: Це поле незмінне.
  e722df32baf4c0e6 e57a41c991111284 A26: Його можна задавати лише для контейнерів.
io.k8s.api.core.v1.ResourceRequirements/limits:
- 7826ce06225a1189 56: Максимально дозволений обсяг обчислювальних ресурсів.
  cce138de8386aa1a b6668732f73c49b9 A26: 'Коли kubelet застосовує ліміти через cgroup:'
- 2dbbca250eff44ec 56: 'cpu і memory: ліміт 0 рівнозначний невказаному ліміту.'
  97bc5cd2e408a901 6997d8e668d07511 A67: Якщо ліміт не вказано ні для контейнера, ні для пода, ресурс не обмежено.
- f386ef540c47e494 53: 'hugepages: невказаний ліміт рівнозначний ліміту 0.'
  e195fa7c4ce7996e 4ffac0ade1d88288 A77: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.ResourceStatus:
- e3c6b1618f13f3ff A7A53A2: Статус одного ресурсу, виділеного поду.
io.k8s.api.core.v1.ResourceStatus/name:
- 3469eb449e9c65cd A16: Імʼя ресурсу.
  b95178a591cabce8 967bfe9fc62fe133 A37AAA44: Має бути унікальним у межах пода, а для ресурсу, що не належить до DRA, — збігатися з одним із ресурсів зі специфікації пода.
  3e23b84150731ff2 cd52b5459e791f24 A2AAA44: Для ресурсів DRA значення має бути "claim:<claim_name>/<request>".
  e29d8ee3a2d0297d ee821f057f61510b A98: Якщо цей статус стосується контейнера, "claim_name" і "request" мають відповідати одній із заявок цього контейнера.
- 3469eb449e9c65cd A16: Імʼя ресурсу.
  b95178a591cabce8 967bfe9fc62fe133 A37AAA44: Має бути унікальним у межах пода, а для ресурсу, що не належить до DRA, — збігатися з одним із ресурсів зі специфікації пода.
  ff920874e55186c1 67616174dabafe36 A2AAA142: Для ресурсів DRA значення має бути "claim:<claim_name>/<request>", якщо container.resources.claims[*].request задано, або "claim:<claim_name>", якщо container.resources.claims[*].request порожнє.
  5b62cf17de7ccf70 e9ff5c2a99fa77d5 A2AAA110A7A4A5: Для розширених ресурсів, що надаються через DRA, використовується "claim:<claim_name>/<request>", якщо імена заявки й запиту записано в pod.status.extendedResourceClaimStatus.
  4841595f5516d5df ee821f057f61510b A98: Якщо цей статус стосується контейнера, "claim_name" і "request" мають відповідати одній із заявок цього контейнера.
io.k8s.api.core.v1.ResourceStatus/resources:
- 49a0756e67e78792 A26: Список відомостей про справність унікальних ресурсів.
  a10613fb4ce03c02 5afe22a50c8019c4 A43AA12: Кожен елемент містить унікальний ідентифікатор ресурсу й дані про його справність.
  31cc1dee9dfeed48 50e813c27e0af258 A26A10AA45A7A3: Ідентифікатор має однозначно визначати ресурс, виділений поду на вузлі, принаймні доки існує под.
  3143a5d9debbb9d1 7f0e36f8eb605925 A6A11A38AA32: Якщо такий самий ідентифікатор є в статусі іншого пода на цьому вузлі, це має бути той самий ресурс, спільний для обох подів.
  8c63dbc239f5145f 6f7452ec817f2232 A2A7AA54: Формат ідентифікатора для різних випадків описано у визначенні типу ResourceID.
- 6bd7b9a5b5a700bf 41: Список відомостей про справність унікальних ресурсів.
  4c8a89cd45b1efb8 5afe22a50c8019c4 A43AA12: Кожен елемент містить унікальний ідентифікатор ресурсу й дані про його справність.
  e9739cf75822600e 50e813c27e0af258 A26A10AA45A7A3: Ідентифікатор має однозначно визначати ресурс, виділений поду на вузлі, принаймні доки існує под.
  3066648b11c69a01 7f0e36f8eb605925 A6A11A38AA32: Якщо такий самий ідентифікатор є в статусі іншого пода на цьому вузлі, це має бути той самий ресурс, спільний для обох подів.
  0ac7b21a6c832d29 6f7452ec817f2232 A2A7AA54: Формат ідентифікатора для різних випадків описано у визначенні типу ResourceID.
io.k8s.api.core.v1.SELinuxOptions:
- 45fc27b5d9ce13a6 AAA4A43: Мітки, які потрібно застосувати до контейнера
io.k8s.api.core.v1.SELinuxOptions/level:
- 1e65ed364f92693c A6AAA39: Мітка рівня SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/role:
- 440937366b42975b A6AAA38: Мітка ролі SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/type:
- be4924523474af6e A6AAA38: Мітка типу SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/user:
- f6900608d63a6c7c A6AAA38: Мітка користувача SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource:
- 15a0b6ba44a1f906 A4AAA9A5A26A4AA6: Постійний том ScaleIO
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/fsType:
- 45768ea90c6e56d6 2A29A53A11A11: Тип файлової системи для монтування. Операційна система хоста має підтримувати цей тип. Наприклад, "ext4", "xfs", "ntfs". Стандартно — "xfs".
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/gateway:
- a7eb9701293b6c8a 28A4AAAAAA6: Адреса хоста, на якому працює шлюз API ScaleIO.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/protectionDomain:
- 072e65ff2d412751 10A19A4AAA9A28: Імʼя домену захисту ScaleIO для налаштованого сховища.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/secretRef:
- d2b61e666e1f66bb 6A26A4AA32: Посилання на Secret із даними користувача ScaleIO та іншою конфіденційною інформацією.
  93999e90d4826951 3f86857a3a4bfecc A18A21: Якщо його не вказано, операція входу (Login) завершиться помилкою.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/sslEnabled:
- e94da605e4142e49 3A30AAA17A18: Прапорець, що вмикає або вимикає SSL для звʼязку зі шлюзом; стандартно — false
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storageMode:
- ee67ee063bb455c3 7A47A4A12A3A10: 'Вказує, яким має бути сховище для тому: ThickProvisioned чи ThinProvisioned.'
  d416e645a0cbf655 f4d28d3c4c68a7a6 A8A3A10: Стандартно — ThinProvisioned.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storagePool:
- d2220a960cf16f61 7A8A4AAA6A36: Пул сховища ScaleIO, повʼязаний із доменом захисту.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/system:
- 06d94bef81f3899a 47A4AA: Імʼя системи зберігання, налаштоване в ScaleIO.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/volumeName:
- 40056150f4151fdb 6A40A4AA42: Імʼя тому, вже створеного в системі ScaleIO і повʼязаного з цим джерелом.
io.k8s.api.core.v1.ScaleIOVolumeSource:
- afe83c3f51d5a504 A4AAA5A26A4AA6: Постійний том ScaleIO
io.k8s.api.core.v1.ScaleIOVolumeSource/sslEnabled:
- 5cec6d8bfe1ae5ca 3A6A16AAA17A18: Прапорець, що вмикає або вимикає SSL для звʼязку зі шлюзом; стандартно — false
io.k8s.api.core.v1.ScopeSelector:
- da64cd58becdc9b0 A26AAA64: Селектор області дії поєднує логічним «І» всі свої вимоги, кожна з яких відбирає ресурси за областю дії.
io.k8s.api.core.v1.ScopeSelector/matchExpressions:
- 09b0a489926dbc15 A52: Список вимог селектора, що відбирають ресурси за областю дії.
- 0a5a5a153ac1034a 5A65: Список вимог селектора, що відбирають ресурси за областю дії.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement:
- f886184845af2d0c A117: Вимога селектора, що відбирає ресурси за областю дії; містить значення, імʼя області дії та оператор, який повʼязує це імʼя зі значеннями.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/operator:
- 17439a3bdce542f5 A42: Відношення між областю дії та набором значень.
  bb06395b80ec3ffa 033cddc20727dc9b A16A1A2A1A5A3A2A4: 'Допустимі оператори: In, NotIn, Exists, DoesNotExist.'
- 8d85f389f6cd9378 51: Відношення між областю дії та набором значень.
  a0ca56ab20d33fa7 033cddc20727dc9b A16A1A2A1A5A3A2A4: 'Допустимі оператори: In, NotIn, Exists, DoesNotExist.'
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/scopeName:
- a6dc9899dfaa3680 A40: Імʼя області дії, до якої застосовується селектор.
- 2f0639fb299a39b4 A51: Охоплює всі поди з класом якості обслуговування «без гарантій» (best effort)
- 43995de3e8948725 A63: Охоплює всі поди, у яких зазначено (анти)спорідненість із подами з інших просторів імен.
- 0adbd39f1ac004f7 A56: Охоплює всі поди з класом якості обслуговування, відмінним від «без гарантій» (best effort)
- 8448c9c12f590a45 A32A7A11: Охоплює всі поди, у яких spec.activeDeadlineSeconds дорівнює nil
- 09bbcee6ec1b0631 A47: Охоплює всі поди, у яких зазначено клас пріоритету
- da2f66d2d0e46382 A32A7A6: Охоплює всі поди, у яких spec.activeDeadlineSeconds >=0
- 8313059d0abf20f3 A55: Охоплює всі обʼєкти PVC, у яких зазначено клас атрибутів тому.
- 5602c4e30057409d 5A46: Імʼя області дії, до якої застосовується селектор.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/values:
- 4d9a587b42213e41 A20: Масив рядкових значень.
  63088c90409527da bd8ddcfc17d8e0ca A14A3A2A29: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  b10fba88862cd75a 4ba0705e74eb99cb A14A7A3A2A29: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  56d7a2a5c23410a1 358b2386333545fc A44: Патч стратегічного злиття замінює цей масив.
io.k8s.api.core.v1.SeccompProfile:
- 64485adade0ea65d A6A49: Налаштування профілю seccomp пода або контейнера.
  e8d1fb5c71c7be1c 386d3ab87925a3c9 A27: Можна задати лише одне джерело профілю.
io.k8s.api.core.v1.SeccompProfile/localhostProfile:
- 238b78b1ebd5e01f 9A58: Вказує, що слід використовувати профіль, визначений у файлі на вузлі.
  04d55ff34d54e154 40b2c9d5ba3d4f0c A43: Щоб профіль працював, його потрібно заздалегідь налаштувати на вузлі.
  b94b1d2f55abc5e5 6634eaf0e393d525 A73: Шлях задається відносно теки профілів seccomp, налаштованої в kubelet, і не повинен виходити за її межі.
  c2002787f4766c4c 1499e47a9cbc6cbd A16A8: Потрібно задати, якщо type дорівнює "Localhost".
  a8e701fc8359a0e8 b0ae6107a63894ad A3AAA20: НЕ можна задавати для жодного іншого типу.
io.k8s.api.core.v1.SeccompProfile/oci:
- 616737d346bac3f5 49AAA8: Профіль seccomp, який зберігається як артефакт у реєстрі OCI.
  ddd5ec619005e460 fb4c1e5098a499e6 A107: Середовище виконання контейнерів обʼєднує цей профіль із базовим, тож підсумковий профіль дозволяє операцію, лише якщо її дозволяють обидва.
  c3b692fe69730798 89a4cead9a65b71f A16AAA: Потрібно задати, якщо type дорівнює "OCI".
  cffddc704d26c78e b0ae6107a63894ad A3AAA20: НЕ можна задавати для жодного іншого типу.
  e465db316f203cbc aa11557f4f35f450 A39A7A6AAA11: Це альфа-поле, яке потребує ввімкненої функціональної можливості SecurityProfileOCI.
io.k8s.api.core.v1.SeccompProfile/type:
- aa01fd915b96591c 51: Тип профілю seccomp, який буде застосовано.
  850ae624f38b8aac 3e8dd211b401f9ad A14: 'Допустимі варіанти:'
- efbccd61aca05b1d A51: Localhost — слід використовувати профіль, визначений у файлі на вузлі.
  df08705fdbad3544 941bea1554ae469b A6A51: RuntimeDefault — слід використовувати стандартний профіль середовища виконання контейнерів.
  a06c8b59020ab22b 4c9b83ba0156b8bd A33: Unconfined — не слід застосовувати жодного профілю.
- f2edbcfeba924354 52: вказує, що слід використовувати профіль, визначений у файлі на вузлі.
  a4e6bec945f551f7 775c517920525629 A46: Розташування файлу задається відносно <kubelet-root-dir>/seccomp.
- a48b99dc9b0c807c 50: позначає профіль seccomp, стандартний для середовища виконання контейнерів.
- 450cb955a77a7acc 34AAA10: вказує, що жоден профіль seccomp не застосовується (режим unconfined).
- 941bea1554ae469b A6A51: RuntimeDefault — слід використовувати стандартний профіль середовища виконання контейнерів.
- 4c9b83ba0156b8bd A33: Unconfined — не слід застосовувати жодного профілю.
- efbccd61aca05b1d A51: Localhost — слід використовувати профіль, визначений у файлі на вузлі.
  df08705fdbad3544 941bea1554ae469b A6A51: RuntimeDefault — слід використовувати стандартний профіль середовища виконання контейнерів.
  a06c8b59020ab22b 4c9b83ba0156b8bd A33: Unconfined — не слід застосовувати жодного профілю.
  53cebb9cd7ce38cd 512c2573d3810c42 AAA20AAA52A6: OCI — слід використовувати профіль, завантажений із реєстру OCI та обʼєднаний із базовим профілем (див. oci.baseProfile).
  1e39315acd9b82f9 96b6b17987b95eb9 A79: Привілейовані контейнери не можуть його використовувати незалежно від того, задано його для контейнера чи успадковано від пода.
  df8a6a92ca696937 57d04c0237dcf816 A39A7A6AAA11: Це альфа-значення, яке потребує ввімкненої функціональної можливості SecurityProfileOCI.
- 6d1d0bfe9816e96e 29AAA20: вказує, що слід використовувати профіль, завантажений із реєстру OCI.
io.k8s.api.core.v1.Secret:
- 426256f8fba426f5 A34: Містить секретні дані певного типу.
  fbe2521bf6954f2f f8427e06e58d233f A28A22A2A5A8: Загальний розмір значень у полі Data має бути меншим за MaxSecretSize байтів.
io.k8s.api.core.v1.Secret/data:
- 3470cf0ec00b5e8f A24: Секретні дані.
  891834fa95431026 1487fcede1f05820 A43: Кожен ключ має складатися з латинських літер, цифр і символів '-', '_' або '.'.
  add41559fca913ae dab742de9436caf4 A105: У серіалізованому вигляді секретні дані — це рядок base64, у якому закодовано довільне (можливо, нерядкове) значення.
  f7206e622278a0c2 c79b0710a92a36d0 A41: Кодування описано в https://tools.ietf.org/html/rfc4648#section-4
io.k8s.api.core.v1.Secret/immutable:
- 318372d654a90467 A45A51: Якщо true, дані в обʼєкті Secret не можна оновити (змінювати можна лише його метадані).
  d478ac32db0e3d9b 27eea3eca28eda39 A43: Якщо значення не дорівнює true, поле можна змінити будь-коли.
  02eef67448ee15b1 7257d0d6ef7b8577 A13: Стандартно — nil.
- 004a2fc9853481ee 46A51: Якщо true, дані в обʼєкті Secret не можна оновити (змінювати можна лише його метадані).
  9f2df9bba7e9cac7 27eea3eca28eda39 A43: Якщо значення не дорівнює true, поле можна змінити будь-коли.
  9f83458f759fa8da 7257d0d6ef7b8577 A13: Стандартно — nil.
io.k8s.api.core.v1.Secret/stringData:
- e8087104b255dcfa 6A50: Дає змогу вказувати недвійкові секретні дані у вигляді рядків.
  a0641904afbe2a7e 8dc0b064269c2278 A47: Це допоміжне вхідне поле, доступне лише для запису.
  421907668c454a1c 0182858b1dfc7286 A75: Під час запису всі ключі та значення додаються до поля data й замінюють наявні значення.
  ee3de0eee83b84eb b583f8512f52c359 A8A39AAA: API ніколи не повертає поле stringData під час читання обʼєкта.
io.k8s.api.core.v1.Secret/type:
- 5be34e1e0db4607f A47: Полегшує програмну обробку секретних даних.
  6033e2919060ff03 ebdabfc4d2e4910c A66: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
- 161afdc230e04dfc 54: Полегшує програмну обробку секретних даних.
  dc23f0bb11cbaf34 ebdabfc4d2e4910c A66: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
io.k8s.api.core.v1.SecretEnvSource:
- 4d858a8cac07d285 A5A2A13A42: Вибирає обʼєкт Secret, з якого беруться змінні середовища.
- 6163bedd3730b9b1 A21A6A59: Пари «ключ — значення» з поля Data цільового обʼєкта Secret буде подано як змінні середовища.
io.k8s.api.core.v1.SecretEnvSource/optional:
- 894cdfc877bd3425 A16A18: Вказує, чи має обовʼязково існувати Secret
- 537d836dc2ef5433 27A18: Вказує, чи має обовʼязково існувати Secret
io.k8s.api.core.v1.SecretKeySelector:
- b65463bb035d04d5 A5A2A21A5: Вибирає ключ обʼєкта Secret.
io.k8s.api.core.v1.SecretKeySelector/key:
- 6c2ccc21be9b181a A28: Ключ, який потрібно вибрати з обʼєкта Secret.
  2219a24ae25117ae 6bc0654c51849864 A20: Має бути допустимим ключем Secret.
- 87047ab679702067 34: Ключ, який потрібно вибрати з обʼєкта Secret.
  0edede31f14cf937 6bc0654c51849864 A20: Має бути допустимим ключем Secret.
io.k8s.api.core.v1.SecretKeySelector/optional:
- 03423bb112d1c392 A16A26: Вказує, чи має обовʼязково існувати Secret або його ключ
- bb9a6bb353cb03ba 27A26: Вказує, чи має обовʼязково існувати Secret або його ключ
io.k8s.api.core.v1.SecretList/items:
- 072d507274af9f32 A26: Список обʼєктів Secret.
  d577d80cb695dc5d efaba6f6fb4ee34b A55: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.SecretProjection:
- 4a45c0fc4dd9bfd0 A32: Подає Secret як проєцьований том.
- ae7209960d0c5cd8 A21A6A65A22: Вміст поля Data цільового обʼєкта Secret буде подано в проєцьованому томі як файли, іменами яких стануть ключі з поля Data.
  8acf20ce17c1d5c7 dfaa542e78ded32f A64: Зауважте, що це те саме, що й джерело тому secret, але без змоги задати стандартні права доступу.
io.k8s.api.core.v1.SecretProjection/optional:
- 81cdcc2beaab308c 30A26: Вказує, чи має обовʼязково існувати Secret або його ключ
io.k8s.api.core.v1.SecretReference:
- b7ddd772c627423b A5A19A5A8: Посилання на обʼєкт Secret.
  f4da5715019575ea d1ea20488ecea293 A51: Містить достатньо інформації, щоб отримати Secret із будь-якого простору імен
io.k8s.api.core.v1.SecretReference/name:
- 892f6bf4bee49b30 54: Імʼя обʼєкта Secret, унікальне в межах простору імен.
io.k8s.api.core.v1.SecretReference/namespace:
- b0f1c0397b780b0e 60: Простір імен, у межах якого імʼя обʼєкта Secret має бути унікальним.
io.k8s.api.core.v1.SecretVolumeSource:
- 2748fa6629734e56 A6A16: Подає Secret як том.
- ac91da682eadde57 A21A6A56A22: Вміст поля Data цільового обʼєкта Secret буде подано в томі як файли, іменами яких стануть ключі з поля Data.
  33c226d00d900428 f6f7309ae9367323 A41AAA14: Томи Secret підтримують керування правами власності та зміну міток SELinux.
io.k8s.api.core.v1.SecretVolumeSource/items:
- 9c429b886e6ce597 5A33A23A77: Якщо items не задано, кожну пару «ключ — значення» з поля Data вказаного обʼєкта Secret буде спроєцьовано в том як файл, імʼям якого є ключ, а вмістом — значення.
  13848f7684e7e30f 9664de2f8066a08b A90: Якщо задано, перелічені ключі буде спроєцьовано за відповідними шляхами, а решти ключів у томі не буде.
  34fdbc6f89d5eb02 8ee9e1328fd08d75 A38A52: Якщо вказано ключ, якого немає в Secret, і його не позначено як необовʼязковий, налаштувати том не вдасться.
  e54de559a4a32be6 b9fc8ab05939ac3d A52: Шляхи мають бути відносними й не можуть містити елемент '..' або починатися з '..'.
io.k8s.api.core.v1.SecretVolumeSource/optional:
- 684babe1e0ff8fc6 30A27: Вказує, чи мають обовʼязково існувати Secret або його ключі
io.k8s.api.core.v1.SecretVolumeSource/secretName:
- 4925a306b677b635 6A46: Імʼя потрібного обʼєкта Secret у просторі імен пода.
  a5dbc7a14343ffc4 ba338c3839a7f576 A56: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.SecurityContext:
- 0623d0ac34bfdefd A7A61: Конфігурація безпеки, яку буде застосовано до контейнера.
  c11c42d5b1e53445 d3a0369e786085bd A25A7A9A2A7A6: Деякі поля є і в SecurityContext, і в PodSecurityContext.
  a183ed5529fa5aa3 a3eecdbe4e6b8d19 A24A7A20: Якщо поле задано в обох, перевагу мають значення в SecurityContext.
io.k8s.api.core.v1.SecurityContext/allowPrivilegeEscalation:
- bcff63df866bb824 A4A8A73: Визначає, чи може процес отримати більше привілеїв, ніж його батьківський процес.
  1cb17dc4ef8f3bf4 e1a7e649691640f5 A72: Це логічне значення безпосередньо керує тим, чи буде для процесу контейнера встановлено прапорець no_new_privs.
  7838bdcf46e0f9c7 0d404e7f2ac66ea4 A4A8A39: 'AllowPrivilegeEscalation завжди дорівнює true, коли контейнер:'
- 1c7309e746c5016a 5A9: працює в привілейованому режимі (Privileged)
- e6b3edc1880617be 3AAAAAAAAAAA: має CAP_SYS_ADMIN
- 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/appArmorProfile:
- 3b47e01b1387d88e 3A4A11A2A31: Параметри AppArmor для цього контейнера.
  6fbb6fa4914afe46 67033d37467b9d08 A34A4A6: Якщо задано, цей профіль перевизначає appArmorProfile пода.
  6707472641045d29 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/capabilities:
- feadc86cab08a928 A44: Можливості Linux, які потрібно додати або вилучити під час запуску контейнерів.
  3c809d32995ca8a4 573bd7f67af3684d A64: Стандартно — стандартний набір можливостей, який надає середовище виконання контейнерів.
  89221eefff27e083 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 2e170f18b61f9d27 59: Можливості Linux, які потрібно додати або вилучити під час запуску контейнерів.
  583d02be5ebe3cff 573bd7f67af3684d A64: Стандартно — стандартний набір можливостей, який надає середовище виконання контейнерів.
  6eb604c954deb368 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/cgroupOptions:
- 811084ee74cf398c 6A43: Параметри cgroup для цього контейнера.
  0c142935c93bb074 2d0da324479d859f A6A68A15A5A6: Якщо вказано mountMode, планувальник розміщує под лише на вузлі, у якого status.declaredFeatures містить CgroupOptions.
  97fbe308554c086c 9f7c3c6e4e86b859 A4A19A5A28: (Альфа) Це поле потребує ввімкненої функціональної можливості CgroupOptions.
  16d0d6c0be5ac5c3 c4fbe6d9ff0e86d8 A66: Це поле не можна задавати для ефемерних контейнерів або якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/privileged:
- 2dafd080c09c28f8 A27: Запускати контейнер у привілейованому режимі.
  77a63904ca47de33 14b91a77b28dde47 A69: Процеси в привілейованих контейнерах фактично мають права root на хості.
  ff8eafae874292b0 091922e67c5d0453 A14: Стандартно — false.
  d1fb4a0968d0dc61 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- eeb19093a7eb15e7 56: Вказує, чи запускати контейнер у привілейованому режимі.
  331d4eeb87265c81 14b91a77b28dde47 A69: Процеси в привілейованих контейнерах фактично мають права root на хості.
  0f1d452b58755f98 091922e67c5d0453 A14: Стандартно — false.
  e4a1dff98f0570e4 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/procMount:
- ad77c3b3cf3eb252 4A50: Тип монтування proc для контейнерів.
  c9eb3e159d6be104 e72e17faea0f61c3 A16A72: 'Стандартно — Default: які шляхи маскувати, а які відкрити лише для читання, визначають стандартні налаштування середовища виконання контейнерів.'
  0548e56d21178f09 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- ad77c3b3cf3eb252 4A50: Тип монтування proc для контейнерів.
  c9eb3e159d6be104 e72e17faea0f61c3 A16A72: 'Стандартно — Default: які шляхи маскувати, а які відкрити лише для читання, визначають стандартні налаштування середовища виконання контейнерів.'
  57775eebda07c894 533c5ba98813d451 A14A3A4A25: Потребує ввімкненої функціональної можливості ProcMountType.
  a19f0d43240ace03 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 545aa0b83c267cba 63: означає, що масковані шляхи в /proc і шляхи, доступні лише для читання, задано стандартними налаштуваннями середовища виконання контейнерів.
  13345784975042ae eebdb373d0dd79bc A104: Більшість таких середовищ маскують певні шляхи в /proc, щоб випадково не відкрити небезпечний доступ до спеціальних пристроїв або інформації.
- 98062af4835b4b37 125: обходить маскування, стандартне для середовища виконання контейнерів, і гарантує, що новостворений /proc контейнера залишиться без змін.
io.k8s.api.core.v1.SecurityContext/readOnlyRootFilesystem:
- 63aaf3a181f5f0ed A45: Чи доступна коренева файлова система цього контейнера лише для читання.
  8e8f8a2f8185b0b5 cf7c9b1aedda547a A13: Стандартно — false.
  169eb17e2475851e 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- c8d9fe1258252905 4A3A3A64: Чи доступна коренева файлова система цього контейнера лише для читання.
  3c88d969beefb33f cf7c9b1aedda547a A13: Стандартно — false.
  525e79ab0a7a3fe9 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/runAsGroup:
- 6f48e049840e559d A2AAA39: GID, з яким запускається точка входу процесу контейнера.
  1cfb01d5c4983da9 582f9a7a8d39265c A24: Якщо не задано, використовується стандартне значення середовища виконання.
  cdef2621a3dd7ee8 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  bbc24fa333af68f4 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  b685245660c4a43e 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 3da6299609e2b741 3A1A9AAA39: GID, з яким запускається точка входу процесу контейнера.
  3b8e3c889cbe24f6 582f9a7a8d39265c A24: Якщо не задано, використовується стандартне значення середовища виконання.
  298df9dda458e80c ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  39371eb6fdf180d1 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  7ec7a88fc6bd909c 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/runAsNonRoot:
- 92d1f40aceda4928 A45: Вказує, що контейнер не повинен працювати від імені користувача root.
  592e5511062cb9d0 681b42b9e8b16f34 A8A61AAA38: Якщо true, kubelet під час виконання перевірить образ і не запустить контейнер, якщо той мав би працювати з UID 0 (root).
  2f5bca854babe9b4 b2b0d6043c77fcb0 A44: Якщо не задано або false, така перевірка не виконуватиметься.
  506a9348f5e8ec66 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  f93ac75616b553a9 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
- 9d1d4e79ef75018e 3A1A2A49: Вказує, що контейнер не повинен працювати від імені користувача root.
  f721977b2ab10707 681b42b9e8b16f34 A8A61AAA38: Якщо true, kubelet під час виконання перевірить образ і не запустить контейнер, якщо той мав би працювати з UID 0 (root).
  b0ddf92226f99cb8 b2b0d6043c77fcb0 A44: Якщо не задано або false, така перевірка не виконуватиметься.
  8d5b507aede8ce5d ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  1d72c9e52b1f487f 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
io.k8s.api.core.v1.SecurityContext/runAsUser:
- 26ed8c84165f978b A2AAA39: UID, з яким запускається точка входу процесу контейнера.
  ba40a1e79409b230 82dce5a843f1d89c A50: Якщо не вказано, стандартно — користувач із метаданих образу.
  ed70ecbcf8b21b98 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  69853b112af1fedc 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  26a8724626415ba5 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 5aa9ffb1fd4631f2 3A1A8AAA39: UID, з яким запускається точка входу процесу контейнера.
  c2314652338859f0 82dce5a843f1d89c A50: Якщо не вказано, стандартно — користувач із метаданих образу.
  b0c5c1642659ffd9 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  0e1e2d878da50d00 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  f7c0e89329b98db1 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/seLinuxOptions:
- 4cf772aeb921b8ec A2AAA36: Контекст SELinux, що застосовується до контейнера.
  2f34b27a52164271 90497c8ee4c0053e A50AAA27: Якщо не вказано, середовище виконання контейнерів призначить кожному контейнеру випадковий контекст SELinux.
  bffd88bb54b82a36 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  f3abc132c3615a32 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  e87473db34681d09 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- 956253ce1e148a00 2A4A11AAA36: Контекст SELinux, що застосовується до контейнера.
  692c81ec7c71c34d 90497c8ee4c0053e A50AAA27: Якщо не вказано, середовище виконання контейнерів призначить кожному контейнеру випадковий контекст SELinux.
  1be1ab449b8f89ad ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  ba128fa21293c019 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  27368fdec18184f5 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/seccompProfile:
- 39f8539daf801e56 A36: Параметри seccomp для цього контейнера.
  6e50df3af982f1ec 24a3b745c43c015a A92: Якщо параметри seccomp вказано і на рівні пода, і на рівні контейнера, параметри контейнера перевизначають параметри пода.
  bdb4b5fb4ef019ab 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
- ad510d1c0caee932 7A45: Параметри seccomp для цього контейнера.
  6c41f3a7923b94de 24a3b745c43c015a A92: Якщо параметри seccomp вказано і на рівні пода, і на рівні контейнера, параметри контейнера перевизначають параметри пода.
  6068bd714e513e71 90ef0b4c90a79448 A50: Це поле не можна задавати, якщо spec.os.name має значення windows.
io.k8s.api.core.v1.SecurityContext/windowsOptions:
- f4ed2b90fde413e3 A2A44: Налаштування для Windows, що застосовуються до всіх контейнерів.
  4e17ad871edd2d47 286d68145972b4b5 A29A2A7A16: Якщо не вказано, буде використано параметри з PodSecurityContext.
  620edb979c2d3333 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  7fcf5efa86a37809 326be444ef9ea8c8 A48: Це поле не можна задавати, якщо spec.os.name має значення linux.
- 5741750d64075106 7A11A44: Налаштування для Windows, що застосовуються до всіх контейнерів.
  a7231eb84bc500ce 286d68145972b4b5 A29A2A7A16: Якщо не вказано, буде використано параметри з PodSecurityContext.
  86be516b76a8aa2e 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
  e6c6f54d552bf72c 326be444ef9ea8c8 A48: Це поле не можна задавати, якщо spec.os.name має значення linux.
io.k8s.api.core.v1.SecurityProfileOCI:
- cf72cb0d1f894b04 A7A6AAA48AAA33: Посилання на профіль безпеки, який зберігається як артефакт у реєстрі OCI, з необовʼязковим базовим профілем.
io.k8s.api.core.v1.SecurityProfileOCI/baseProfile:
- d507e049a3ca227f 4A75AAA7: Необовʼязковий базовий профіль, який середовище виконання контейнерів обʼєднує з профілем OCI.
  40b60fc97e33401a 18d2a0f96af5067c A54: Підсумковий профіль дозволяє операцію, лише якщо її дозволяють обидва.
  3040ed78f7650c20 f627391065bdc813 A53A32: Якщо поле пропущено, базовим є стандартний профіль середовища виконання контейнерів; базовий профіль типу Localhost замінює його.
io.k8s.api.core.v1.SecurityProfileOCI/ref:
- b4ec298252662e28 8AAA21: Посилання OCI на профіль.
  66c1dad0b74fe404 e31f0b83df238db3 A161: Це має бути закріплене за дайджестом посилання в канонічній формі, registry/repository@<algorithm>:<digest>, з явно вказаним реєстром (наприклад, docker.io/library/profile, а не profile чи docker.io/profile).
  98d19e1d1ed94224 ddb3103c0b3eeca5 A14: Теги відхиляються.
  28dad4aa943bf97a 4ee2a5dcab630b91 A34: Алгоритмом дайджесту має бути sha256, sha384 або sha512.
  f81098f45e938c5b 1b1f0638ad16e6a4 A27: Максимальна довжина — 1024 символи.
  99e5f420ad61e1e9 ac2ec5a7159f157f A138: 'Секрети для завантаження збираються так само, як для образу контейнера: з облікових даних вузла та із секретів для завантаження образів, вказаних у службовому обліковому записі й у специфікації пода.'
io.k8s.api.core.v1.SecurityProfileOCIBase:
- 8aa833ab2dddbbf1 A7A6AAAA30AAA15: Задає базовий профіль для профілю безпеки OCI.
io.k8s.api.core.v1.SecurityProfileOCIBase/localhostProfile:
- a02dd1399de7aba5 9A62: Вказує, що слід використовувати базовий профіль, визначений у файлі на вузлі.
  a9ac6b625715c59b 40b2c9d5ba3d4f0c A43: Щоб профіль працював, його потрібно заздалегідь налаштувати на вузлі.
  55ed1636f42df384 b09ab60e482fa34d A99: Шлях має бути непорожнім і містити щонайбільше 4096 символів; він задається відносно теки профілів seccomp, налаштованої в kubelet, і не повинен виходити за її межі.
  c3d2bad6b0c98c70 1499e47a9cbc6cbd A16A8: Потрібно задати, якщо type дорівнює "Localhost".
  357c6105f56a4c36 b0ae6107a63894ad A3AAA20: НЕ можна задавати для жодного іншого типу.
io.k8s.api.core.v1.SecurityProfileOCIBase/type:
- fe1207709990ac35 48: Вид базового профілю, який буде застосовано.
  baf3ec1f57940f25 3e8dd211b401f9ad A14: 'Допустимі варіанти:'
- f2edbcfeba924354 52: вказує, що слід використовувати профіль, визначений у файлі на вузлі.
  6beb6d89d2476737 a8520af3ad3e20ea A58: Для seccomp розташування файлу задається відносно <kubelet-root-dir>/seccomp.
- 4d90dcb3c7287373 43: позначає стандартний профіль середовища виконання контейнерів.
io.k8s.api.core.v1.Service:
- a56407e0ff497b3c A183: 'Іменована абстракція програмного сервісу (наприклад, mysql), що має дві складові: локальний порт (наприклад, 3306), на якому проксі приймає зʼєднання, і селектор подів, які відповідатимуть на надіслані через проксі запити.'
io.k8s.api.core.v1.Service/spec:
- ede20d262f29de1e A31: Поведінка сервісу.
  a0076f62eedc4384 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Service/status:
- a56716272278103d A37: Останній зафіксований статус сервісу.
  ab7c6eabc0596ecc f0fa8bd598cf121e A19: Заповнює система.
  0ea561633496c523 4fed3970dcc0d31d A7: Лише для читання.
  79f05b7f20033688 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- f5b3c8f048e14d3f 49: Останній зафіксований статус сервісу.
  520e0ca8be555880 f0fa8bd598cf121e A19: Заповнює система.
  c3fb1c11ca3a741e 4fed3970dcc0d31d A7: Лише для читання.
  63c807f051d90075 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ServiceAccount:
- 05da40e5ba86b52a A6A19: 'Повʼязує між собою:'
- 3203b1c849cff54e 64: імʼя облікового запису, зрозуміле користувачам і, можливо, суміжним системам
- aaa7ad88120472a9 45: субʼєкта (principal), якого можна автентифікувати й авторизувати
- b1f1b7f745f85a89 13: набір обʼєктів Secret
io.k8s.api.core.v1.ServiceAccount/automountServiceAccountToken:
- 4798f24abc2909d1 A8A6A6A63AAA25: Вказує, чи слід автоматично монтувати токен API в поди, що працюють від імені цього службового облікового запису.
  70443adcb1e351ec 0ca989a6d8cb7d59 A27: Можна перевизначити на рівні пода.
io.k8s.api.core.v1.ServiceAccount/imagePullSecrets:
- 2be98e117fcafd8e A4A3A99A6A6: Список посилань на обʼєкти Secret у тому самому просторі імен, за допомогою яких завантажуються всі образи для подів, що посилаються на цей ServiceAccount.
  b97dff1ace2aa3a3 6a54e2cad072f0e6 A4A3A21A13A29A4A3A33: ImagePullSecrets відрізняються від Secrets тим, що Secrets можна змонтувати в под, а до ImagePullSecrets звертається лише kubelet.
  28bbdddf498078f9 560a9e51ea15f9f4 A84: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images/#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.ServiceAccount/secrets:
- 5f633be220b0b930 A67A6A21: Список обʼєктів Secret у тому самому просторі імен, які дозволено використовувати подам, що працюють від імені цього ServiceAccount.
  c4a6af2b73a942cb 150b0c0b2b03a32a A105: Це обмеження діє на поди, лише якщо службовий обліковий запис має анотацію "kubernetes.io/enforce-mountable-secrets" зі значенням "true".
  947eb60114129520 ca5f0fd38bd69484 A65: Анотація "kubernetes.io/enforce-mountable-secrets" застаріла у версії v1.32.
  cb2899b8cbb7cdca 9b6a5ac2ac95b632 A54: Щоб розмежувати доступ до змонтованих обʼєктів Secret, краще використовувати окремі простори імен.
  8a4c7daa7f2c81ed 624fc74c8e59c825 A87: Не слід шукати через це поле автоматично згенеровані обʼєкти Secret із токенами службових облікових записів, щоб використовувати їх поза подами.
  5e5768c9e3902e83 a32bf9bc94ed1b9f A42A4A6AAA48: Натомість можна запитувати токени безпосередньо через API TokenRequest або створювати обʼєкти Secret із такими токенами вручну.
  7035373e06908b53 efaba6f6fb4ee34b A55: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.ServiceAccountList:
- 27e918c2be253a70 A6A6A12A6A13: Список обʼєктів ServiceAccount
io.k8s.api.core.v1.ServiceAccountList/items:
- 8cb9f87c30d266a9 A5A6A7: Список обʼєктів ServiceAccount.
  dba2a363f8512322 13fdba67112387cb A77: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.ServiceAccountTokenProjection:
- f5bfa1a782ae0b06 A6A6A4A54: Проєцьований том із токеном службового облікового запису.
  350d8559358c2eff 4af43d8cebc5e24e A91AAA1A9AAAA16: За допомогою цієї проєкції можна помістити токен службового облікового запису у файлову систему запущеного пода, щоб використовувати його у зверненнях до сервера API Kubernetes або інших API.
io.k8s.api.core.v1.ServiceAccountTokenProjection/audience:
- ff08941e2893151c 39: Аудиторія, для якої призначено токен.
  8973bfc5516e17a5 76115b94e1663c85 A115: Отримувач токена повинен ідентифікувати себе за ідентифікатором, вказаним в аудиторії токена, інакше йому слід відхилити токен.
  5744a0bd341ef853 7f33703ee569f0b2 A47: Стандартно аудиторією є ідентифікатор сервера API.
io.k8s.api.core.v1.ServiceAccountTokenProjection/expirationSeconds:
- ce43a76758bdb1dd 10A62A94A111A36: Запитаний строк дії токена службового облікового запису. Коли строк дії токена наближатиметься до кінця, втулок томів kubelet завчасно виконає його ротацію. kubelet почне намагатися виконати ротацію, коли мине понад 80 відсотків строку дії токена або понад 24 години від його видачі. Стандартно — 1 година; значення має становити щонайменше 10 хвилин.
io.k8s.api.core.v1.ServiceAccountTokenProjection/path:
- 33060487feac0688 66: Шлях (відносно точки монтування) до файлу, у який потрібно спроєціювати токен.
io.k8s.api.core.v1.ServiceList:
- c948ee66af77037d A6A23: Список сервісів.
io.k8s.api.core.v1.ServiceList/items:
- 3baf75b818617ccf A13: Список сервісів
io.k8s.api.core.v1.ServicePort:
- 55dc93c91e31128d A6A36: Відомості про порт сервісу.
io.k8s.api.core.v1.ServicePort/appProtocol:
- 22786bf07ad87e76 3A42: Прикладний протокол цього порту.
  824b7062ede4a260 905be9877a56c7e2 A85: Це підказка, завдяки якій реалізації можуть надавати ширші можливості для відомих їм протоколів.
  435f1856ea17791a f3bfae5dfa6d8a5a A23A20: Значення поля має відповідати стандартному синтаксису міток Kubernetes.
  568473546343b230 b024a043b4926bca A19: 'Допустимі значення:'
io.k8s.api.core.v1.ServicePort/name:
- c4632686ef384fa4 A32: Імʼя цього порту в межах сервісу.
  5b0524f047b6e00e 56f4467b1a5a808e A10AAAAAAAA: Значення має бути у форматі DNS_LABEL.
  81168da3ed244fbe 50c9a23f7e2fcb7f A14A6A22: Усі порти в ServiceSpec повинні мати унікальні імена.
  f5760a683bf8d7fd adb7ccaa1516a78b A30A36A7A3: У точках доступу сервісу таке саме значення має бути в полі 'name' обʼєкта EndpointPort.
  4d3b37b8409f9230 6e25d4d6a5f1361a A16A6A25: Поле необовʼязкове, якщо в цьому сервісі визначено лише один ServicePort.
- b694b92778e61c76 39: Імʼя цього порту в межах сервісу.
  9c2e781b28359708 56f4467b1a5a808e A10AAAAAAAA: Значення має бути у форматі DNS_LABEL.
  cb3baa2a0c48322a 50c9a23f7e2fcb7f A14A6A22: Усі порти в ServiceSpec повинні мати унікальні імена.
  9ed988a026ba6aaf adb7ccaa1516a78b A30A36A7A3: У точках доступу сервісу таке саме значення має бути в полі 'name' обʼєкта EndpointPort.
  423cb0cc8faf8906 6e25d4d6a5f1361a A16A6A25: Поле необовʼязкове, якщо в цьому сервісі визначено лише один ServicePort.
io.k8s.api.core.v1.ServicePort/nodePort:
- 3cf302fb932f7226 A53A3A5A3A7: Порт на кожному вузлі, через який надається доступ до цього сервісу, коли type дорівнює NodePort або LoadBalancer.
  f7d4aa21fba37d6a 3b5767bfec7b2650 A25: Зазвичай його призначає система.
  38d81ebc7cb3097a 0bb958f5c04ea759 A77: Якщо вказаний порт належить до допустимого діапазону й не зайнятий, буде використано саме його; інакше операція завершиться помилкою.
  cf3b0f5ae6249410 8fed37b3ba8c3df6 A39A17: Якщо не вказано, порт буде виділено за умови, що він потрібен цьому сервісу.
  8238053a8a7b42d1 48c5a40549efd044 A34A40: Якщо вказати це поле для сервісу, якому воно не потрібне, створити сервіс не вдасться.
  5c528f19f30ec3be 1b099d7693c0271c A32A40A3A5A6AA: Це поле буде очищено, якщо після оновлення сервіс його більше не потребуватиме (наприклад, через зміну типу з NodePort на ClusterIP).
  b769fda9f7ffd70a 6f043429f02677fc A73: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
- a1dbe134d945a559 4A59A3A5A3A7: Порт на кожному вузлі, через який надається доступ до цього сервісу, коли type дорівнює NodePort або LoadBalancer.
  94c055d969e0774b 3b5767bfec7b2650 A25: Зазвичай його призначає система.
  e1d6d4b4bea2a945 0bb958f5c04ea759 A77: Якщо вказаний порт належить до допустимого діапазону й не зайнятий, буде використано саме його; інакше операція завершиться помилкою.
  997d3a7fa71ccf68 8fed37b3ba8c3df6 A39A17: Якщо не вказано, порт буде виділено за умови, що він потрібен цьому сервісу.
  82037f4e95551563 48c5a40549efd044 A34A40: Якщо вказати це поле для сервісу, якому воно не потрібне, створити сервіс не вдасться.
  c4e8de31361e9508 1b099d7693c0271c A32A40A3A5A6AA: Це поле буде очищено, якщо після оновлення сервіс його більше не потребуватиме (наприклад, через зміну типу з NodePort на ClusterIP).
  56864dd792400b7f 6f043429f02677fc A73: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
io.k8s.api.core.v1.ServicePort/port:
- 6dc6f8ec4a8e5bc7 A36: Порт, який відкриватиме цей сервіс.
- 37560782fc005360 43: Порт, який відкриватиме цей сервіс.
io.k8s.api.core.v1.ServicePort/protocol:
- 1c6ae3a7598228eb A2AA19: IP-протокол цього порту.
  2a05494f3f0f861b e1999cc2cf52fc64 A7AAAAAA3AAAA: Підтримуються "TCP", "UDP" і "SCTP".
  725de316203433ff 9ffe818fc107bf8e A8AAA: Стандартно — TCP.
- 7fbbc08b30194ed6 13AA19: IP-протокол цього порту.
  c215206a1638fb98 e1999cc2cf52fc64 A7AAAAAA3AAAA: Підтримуються "TCP", "UDP" і "SCTP".
  d6b74b92a7cee9a4 9ffe818fc107bf8e A8AAA: Стандартно — TCP.
io.k8s.api.core.v1.ServicePort/targetPort:
- 89f53767a233ea6a A57: Номер або імʼя порту, до якого потрібно звертатися в цільових подах сервісу.
  0121552eb816e752 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  c5a431558bd1ea03 beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
  47dc0c0e500c18da edf09390ec27d8b8 A53A17: Якщо це рядок, система шукатиме порт із таким імʼям у контейнерах цільового пода.
  3f26e3f2e6c28b0f 08d7f1038a94cc00 A60: Якщо не вказано, використовується значення поля 'port' (номер порту не змінюється).
  db0f620dbd389893 ef9a367b58121c25 A39AAA45: Для сервісів із clusterIP=None це поле ігнорується; його слід пропустити або задати в ньому те саме значення, що й у полі 'port'.
  f1743be9f39943a6 ba820525a965ebff A77: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
- d5f0d00ddc25facb 6A66: Номер або імʼя порту, до якого потрібно звертатися в цільових подах сервісу.
  2596d9b04905911c 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  f1a3a2157dca2ecd beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
  50b6e475205ba840 edf09390ec27d8b8 A53A17: Якщо це рядок, система шукатиме порт із таким імʼям у контейнерах цільового пода.
  dd4e0e6abb836feb 08d7f1038a94cc00 A60: Якщо не вказано, використовується значення поля 'port' (номер порту не змінюється).
  39e6ef4190839c78 ef9a367b58121c25 A39AAA45: Для сервісів із clusterIP=None це поле ігнорується; його слід пропустити або задати в ньому те саме значення, що й у полі 'port'.
  f8cf806f0f3bc1cc ba820525a965ebff A77: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
io.k8s.api.core.v1.ServiceSpec:
- bcbf4c02da38df70 A6A51: Атрибути сервісу, які задає користувач.
io.k8s.api.core.v1.ServiceSpec/allocateLoadBalancerNodePorts:
- 05a9af92ddf822ab 8A3A7A3A13A3A51A3A7: Визначає, чи виділяти автоматично порти NodePort для сервісів типу LoadBalancer.
  7b015c29b983dd28 8dd33b227cfbad27 A12: Стандартно — "true".
  3946104187bf24bc 1c3032be207bb06d A53A3A4: Можна задати "false", якщо балансувальник навантаження кластера не використовує порти NodePort.
  8d74cd50c1b49996 0e1f42dc029736f2 A26A3A71: Якщо клієнт запитує конкретні порти NodePort (вказавши їхні номери), їх буде виділено незалежно від значення цього поля.
  62488f24cc5b1c29 0cf2f6f410174e11 A39A3A55: Це поле можна задавати лише для сервісів типу LoadBalancer; у разі зміни типу на будь-який інший його буде очищено.
io.k8s.api.core.v1.ServiceSpec/clusterIP:
- 4128ad4e0fca7974 7AA5AA47: IP-адреса сервісу; зазвичай система вибирає її випадково.
  b095190977cba776 4644f48770a02632 A141: Якщо вказана вручну адреса належить до діапазону, налаштованого в системі, і не зайнята, її буде виділено сервісу; інакше створити сервіс не вдасться.
  b50830e3866784cc 47a6a81d40bae36c A75A7A66A7A62: Під час оновлення це поле не можна змінити, крім випадків, коли водночас type змінюється на ExternalName (тоді це поле має бути порожнім) або з ExternalName на інший тип (тоді його можна вказати, як описано вище).
  3d05016cb9e87475 edf4bc2973a5eef6 A13A22AA7: 'Допустимі значення: "None", порожній рядок ("") або коректна IP-адреса.'
  cdcd603dd2792778 4a1f8686c4060335 A12A33AA78: Значення "None" створює сервіс без віртуальної IP-адреси (headless); це корисно, коли бажано зʼєднуватися з точками доступу напряму, а проксіювання не потрібне.
  d01e10c3b546ecc5 cb7da28433bf7d39 A17A6AAA3A6A3A7: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  ffabba5a88e204b1 8f62eef490498eb8 A34A12A7A19: Якщо вказати це поле для сервісу типу ExternalName, створити сервіс не вдасться.
  5e28113aeea1b6ce 14bdb59f611fb790 A32A12A7A3: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
  f1963f82dbc258f3 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/clusterIPs:
- 6b8cdececf8e4ab0 A6AA10AA59: Список IP-адрес цього сервісу; зазвичай система вибирає їх випадково.
  832dc25648204067 4644f48770a02632 A141: Якщо вказана вручну адреса належить до діапазону, налаштованого в системі, і не зайнята, її буде виділено сервісу; інакше створити сервіс не вдасться.
  e993555421fdcf01 aa63edb20fe955fb A75A7A66A7A62: Під час оновлення це поле не можна змінити, крім випадків, коли водночас type змінюється на ExternalName (тоді це поле має бути порожнім) або з ExternalName на інший тип (тоді його можна вказати, як описано вище).
  eca22ba9ac85f137 edf4bc2973a5eef6 A13A22AA7: 'Допустимі значення: "None", порожній рядок ("") або коректна IP-адреса.'
  b665af6fae3307b6 4a1f8686c4060335 A12A33AA78: Значення "None" створює сервіс без віртуальної IP-адреси (headless); це корисно, коли бажано зʼєднуватися з точками доступу напряму, а проксіювання не потрібне.
  4754e8df9e343465 cb7da28433bf7d39 A17A6AAA3A6A3A7: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  ce310f3245e5a8b6 8f62eef490498eb8 A34A12A7A19: Якщо вказати це поле для сервісу типу ExternalName, створити сервіс не вдасться.
  d96b124f1d27ec31 14bdb59f611fb790 A32A12A7A3: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
  ab0e7e3bd2b0ee62 c45f91ea414a27c2 A57AA5: Якщо це поле не вказано, його буде заповнено значенням поля clusterIP.
  ab9345d7eb6a392f fda7b7e6e41f988d A49AA11AA16: Якщо це поле вказано, клієнти повинні подбати, щоб clusterIPs[0] і clusterIP мали однакове значення.
- 82d1ceb8be1b9943 A44AA14: Це поле може містити щонайбільше два записи (IP-адреси обох стеків у будь-якому порядку).
  f087c1922bb49dac 0f428397913d4c8b A4AA33A12: Ці IP-адреси мають відповідати значенням поля ipFamilies.
  ec71e8732032cc4b c5585d491eed2c7b A10AA6A25A5A10: Обидва поля, clusterIPs та ipFamilies, залежать від ipFamilyPolicy.
  e596345337cde70c 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/externalIPs:
- de417250aeef86d4 8AA10AA69: Список IP-адрес, на які вузли кластера також прийматимуть трафік цього сервісу.
  6c9ccb3bd8304cd6 033e65c4df63999d A4AA16A9: Kubernetes не керує цими IP-адресами.
  4ed11ac50a26a59b 8129979d6efb0c1b A63AA: Користувач відповідає за те, щоб трафік надходив на вузол із цією IP-адресою.
  36748dc0c00a712c 74ac59981a8d93aa A55A15: Поширений приклад — зовнішні балансувальники навантаження, які не є частиною системи Kubernetes.
io.k8s.api.core.v1.ServiceSpec/externalName:
- 10a6df88452e9946 8A84AAAAAAAA6: Зовнішнє імʼя, яке механізми виявлення повертатимуть як псевдонім цього сервісу (наприклад, запис DNS CNAME).
  c3123d067ed48cc5 508b89784d0161cf A23: Проксіювання не відбуватиметься.
  bbe74941f5209cff 69e64a402d40a3cf A15AAA51A7A3: Значення має бути імʼям хоста в нижньому регістрі згідно з RFC-1123 (https://tools.ietf.org/html/rfc1123), а поле `type` повинно мати значення "ExternalName".
io.k8s.api.core.v1.ServiceSpec/externalTrafficPolicy:
- e65dc72b8c8abd23 8A6A67A32A3A4A7AA4A3A7AA1: Описує, як вузли розподіляють трафік сервісу, що надходить на одну з його «зовнішніх» адрес (порти NodePort, ExternalIPs та IP-адреси LoadBalancer).
  a95b99e4513157c8 102ab618797931cf A6A233AA: Якщо задано "Local", проксі налаштує сервіс, виходячи з того, що трафік між вузлами розподілятимуть зовнішні балансувальники навантаження, тож кожен вузол доставлятиме трафік лише до розміщених на ньому точок доступу сервісу й не маскуватиме IP-адресу клієнта.
  54da59337dd9b8ff f6f7f6f1d1b45a96 A55: (Трафік, помилково надісланий на вузол без точок доступу, буде відкинуто.)
  bde4ea6411e9428c af47af682828c2f8 A14A100: За стандартного значення "Cluster" трафік рівномірно розподіляється між усіма точками доступу (на це можуть впливати топологія та інші функції).
  08de4928eed6d85d 181a966665e002f1 A22A7AA2A3A7AA33A35A3A76: Зауважте, що трафік, надісланий зсередини кластера на зовнішню IP-адресу або IP-адресу LoadBalancer, завжди оброблятиметься за правилами "Cluster", але клієнтам, які надсилають трафік на NodePort зсередини кластера, можливо, доведеться враховувати політику трафіку під час вибору вузла.
- ac16a7578ec06d36 27: спрямовує трафік до всіх точок доступу.
- 44f85973f7fcd6f4 18AA118: 'зберігає IP-адресу джерела: трафік спрямовується лише до точок доступу на вузлі, на який він надійшов (а якщо локальних точок доступу немає — відкидається).'
io.k8s.api.core.v1.ServiceSpec/healthCheckNodePort:
- 9e21b2c617311ecf 6A4A3A30A16: Порт nodePort для перевірки справності сервісу.
  2d42858396fab65b 9457e443c07e30b2 A29A3A18A6A12A4: Застосовується лише тоді, коли для type задано LoadBalancer, а для externalTrafficPolicy — Local.
  dfef485df662355d 3db4203eb699dcfc A52: Якщо вказаний порт належить до допустимого діапазону й не зайнятий, буде використано саме його.
  697fce86e4245311 28f2840cbe87762a A47: Якщо не вказано, значення буде виділено автоматично.
  e73060605d18ba71 13cc2dc0a2c9c4ab A99: Зовнішні системи (наприклад, балансувальники навантаження) можуть використовувати цей порт, щоб визначити, чи є на певному вузлі точки доступу цього сервісу.
  cf27698665a545c8 48c5a40549efd044 A34A40: Якщо вказати це поле для сервісу, якому воно не потрібне, створити сервіс не вдасться.
  4e9bc83bc219d124 6a4029bac60cfa39 A32A36: Це поле буде очищено, якщо після оновлення сервіс його більше не потребуватиме (наприклад, через зміну типу).
  c8dd62e002031c74 f95b324b49360811 A30: Задане значення оновити не можна.
io.k8s.api.core.v1.ServiceSpec/internalTrafficPolicy:
- aa2c27a514826ee4 A7A6A62A6AA: Описує, як вузли розподіляють трафік сервісу, що надходить на ClusterIP.
  4100186a0ade4d68 72b7217b841d0a11 A6A132: Якщо задано "Local", проксі вважатиме, що подам потрібно взаємодіяти лише з точками доступу сервісу на своєму вузлі, і відкидатиме трафік, якщо локальних точок доступу немає.
  7fda1dc12555ef73 af47af682828c2f8 A14A100: За стандартного значення "Cluster" трафік рівномірно розподіляється між усіма точками доступу (на це можуть впливати топологія та інші функції).
- 76a020ff70f9e7df 99: спрямовує трафік лише до точок доступу на тому самому вузлі, що й под-клієнт (якщо локальних точок доступу немає, трафік відкидається).
io.k8s.api.core.v1.ServiceSpec/ipFamilies:
- 6844480d22e4838d AAA16AA10AA1AA22: Список сімейств IP-адрес (наприклад, IPv4, IPv6), призначених цьому сервісу.
  e3d7ab17816a4087 df2379be921ff1dc A73A5A10: Зазвичай це поле заповнюється автоматично на основі конфігурації кластера та поля ipFamilyPolicy.
  8f0aacd4d85e533a 6281cdfca25fa060 A75A5A62: Якщо вказане вручну сімейство доступне в кластері й ipFamilyPolicy його дозволяє, буде використано саме його; інакше створити сервіс не вдасться.
  e480ccf84b947562 472043aa633d9d94 A67AA41AA11A6: 'Це поле можна змінювати з обмеженнями: дозволено додати або вилучити друге сімейство IP-адрес, але не змінити основне сімейство сервісу.'
  a506db085b2e6df6 2ac76e06e430dbf7 A13AA4AA1: 'Допустимі значення: "IPv4" і "IPv6".'
  fbf5c269bcbbf780 97af169114d17779 A21A14A6AAA3A6A3A37: Це поле застосовується лише до сервісів типів ClusterIP, NodePort і LoadBalancer, зокрема й до сервісів без кластерної IP-адреси ("headless").
  4d54f58a4b91dbd9 14bdb59f611fb790 A32A12A7A3: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
- 6dbe53185ee2f4ab A65: Це поле може містити щонайбільше два записи (сімейства обох стеків у будь-якому порядку).
  a93ffd4eb5707149 bba366ec573f6a3e A49AA17: Ці сімейства мають відповідати значенням поля clusterIPs, якщо його вказано.
  a390b0197f8164e1 c5585d491eed2c7b A10AA6A25A5A10: Обидва поля, clusterIPs та ipFamilies, залежать від ipFamilyPolicy.
io.k8s.api.core.v1.ServiceSpec/ipFamilies/items:
- 0da289b1de23d2c2 AAA18AAA5AA3AA1: Сімейство IP-адрес (IPv4 або IPv6).
  40dc3b43ff18f759 3cdd1561eab35c75 A35AA31A7: Цей тип позначає сімейство IP-адреси, заданої в іншому типі (наприклад, service.spec.ipFamilies).
io.k8s.api.core.v1.ServiceSpec/ipFamilyPolicy:
- 4c4721f86aa8bb28 AAA5A56A6: Визначає, чи є двостековий режим бажаним або обовʼязковим для цього сервісу.
  e796a9778665e0e0 f4abbbac0596e39c A47A5A4: Якщо значення не вказано, це поле отримає значення SingleStack.
  32c3193059082b26 3b807018a65fb3d3 A12A5A11AA6A5A3A7AA46AA29A6A3A7AA50: 'Можливі режими: "SingleStack" (одне сімейство IP-адрес), "PreferDualStack" (два сімейства IP-адрес у кластерах із двостековою конфігурацією або одне сімейство IP-адрес в одностекових кластерах) або "RequireDualStack" (два сімейства IP-адрес у кластерах із двостековою конфігурацією, інакше — помилка).'
  56b74ac0a7d875b0 12459e7762ba253d A4A17AA34: Поля ipFamilies і clusterIPs залежать від значення цього поля.
  f78eaa0c2a2f07cf 14bdb59f611fb790 A45A7A3: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
- 57bec4adf430e4dc 78: вказує, що цей сервіс надає перевагу двостековому режиму, якщо його налаштовано в кластері.
  a89c834dc3dfa3c7 8849be701a0263fb A69AAA5: Якщо двостековий режим у кластері не налаштовано, сервісу буде призначено одне сімейство IPFamily.
  3466f07f8921c372 73f5809297ddf6e3 A4AAA28A45AAA27: Якщо IPFamily не задано в service.spec.ipFamilies, сервісу буде призначено стандартне сімейство IPFamily, налаштоване в кластері
- c743650de89da95e 41: вказує, що цей сервіс потребує двостекового режиму.
  2f6747f3da0224ac 3ec614bfb60e3f6c A4AAA5A5A6A3A53: Використання IPFamilyPolicyRequireDualStack в одностековому кластері призведе до помилок перевірки.
  126b05af2de3cfbe 94153371405eac97 A2AAA63A7: Сімейства IPFamilies, призначені цьому сервісу (та їхній порядок), визначаються за service.spec.ipFamilies.
  b19fc84396d275b1 2d4254b6b75027ba A14A84: Якщо service.spec.ipFamilies не вказано, сімейства буде призначено згідно з налаштуваннями кластера.
  240f426269c8236f 48f788754396de2b A14A40AAA27: Якщо service.spec.ipFamilies має лише один запис, сервер API додасть друге сімейство IPFamily
- 2047fe1695c01895 47AAA5: вказує, що цей сервіс повинен мати одне сімейство IPFamily.
  c688056b4a4cb646 9beab64ff8e3a836 A2AAA32AAA50A12: Це буде стандартне сімейство IPFamily кластера або сімейство, вказане в полі service.spec.ipFamilies
io.k8s.api.core.v1.ServiceSpec/loadBalancerClass:
- 74ce38884a763e74 4A7A49A15: Клас реалізації балансувальника навантаження, до якого належить цей сервіс.
  5959102088530ff2 e2ebe2538af498c3 A112: Якщо вказано, значення цього поля має бути ідентифікатором у форматі мітки з необовʼязковим префіксом, наприклад "internal-vip" або "example.com/internal-vip".
  ddab47e874e01979 68438d2425d44409 A36: Імена без префікса зарезервовано для кінцевих користувачів.
  325cda257987653b 822e1ccc778bb79d A27A12A3A7: Це поле можна задавати лише тоді, коли тип сервісу — 'LoadBalancer'.
  6c9c0ae6e2d4e914 784a828b563838b3 A148: Якщо не задано, використовується стандартна реалізація балансувальника навантаження; наразі її зазвичай забезпечує інтеграція з хмарним провайдером, але це правило має стосуватися будь-якої стандартної реалізації.
  9930842cbb03ab25 aa7ae252b6d2775e A59A25: Якщо задано, вважається, що певна реалізація балансувальника навантаження спостерігає за сервісами з відповідним класом.
  89f5c4ba71118f0e 3b5ca0c622f97683 A63A23: Будь-яка стандартна реалізація балансувальника навантаження (наприклад, від хмарного провайдера) має ігнорувати сервіси, у яких задано це поле.
  d6f8e6a4a3d3fe3b 084122e52175e1f8 A43A12A3A7: Це поле можна задавати лише під час створення сервісу типу 'LoadBalancer' або зміни типу сервісу на 'LoadBalancer'.
  991973d4e6b7f42a 77ca6c4bde60aa3a A23: Задане значення змінити не можна.
  d0ca9058df7105d8 a8fbb1f2251bd301 A46A3A11: Це поле буде очищено в разі зміни типу сервісу на будь-який, крім 'LoadBalancer'.
io.k8s.api.core.v1.ServiceSpec/loadBalancerIP:
- 3b83bce7c18139f7 A12A6A3A3A7: Застосовується лише до сервісів типу LoadBalancer.
  c15f940fcaef5f73 250da8fe2a4c3630 A77A7AA26: Робота цієї функції залежить від того, чи дає хмарний провайдер змогу вказати loadBalancerIP під час створення балансувальника навантаження.
  b1f380c20a7de859 0585d2b0ce58d126 A63: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
  994bd14eff1967b0 e26911c398209ba5 A9A65: 'Застаріло: це поле визначено недостатньо чітко, і різні реалізації тлумачать його по-різному.'
  14b179fc17519a8c cc66af3ceceaa985 A46: Це поле робить конфігурацію непереносною й може не підтримувати двостековий режим.
  e5872934791be142 7fb72da7e2ceebe0 A68: Радимо використовувати анотації конкретної реалізації, якщо вони є.
- 35000cd549388c90 4A7AA13A6A3A3A7: Застосовується лише до сервісів типу LoadBalancer.
  40804a481cc1359a 250da8fe2a4c3630 A77A7AA26: Робота цієї функції залежить від того, чи дає хмарний провайдер змогу вказати loadBalancerIP під час створення балансувальника навантаження.
  7dae18f843d52da9 0585d2b0ce58d126 A63: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
- e26911c398209ba5 A9A65: 'Застаріло: це поле визначено недостатньо чітко, і різні реалізації тлумачать його по-різному.'
  c155a31f9c8588df cc66af3ceceaa985 A46: Це поле робить конфігурацію непереносною й може не підтримувати двостековий режим.
  43e864dac1b85770 7fb72da7e2ceebe0 A68: Радимо використовувати анотації конкретної реалізації, якщо вони є.
io.k8s.api.core.v1.ServiceSpec/loadBalancerSourceRanges:
- 34d738593314ed1c A129AA1: Якщо поле вказано й платформа його підтримує, балансувальник навантаження хмарного провайдера пропускатиме трафік лише від клієнтів із переліченими IP-адресами.
  e418c9924b0a2b89 822300ade9e4f59b A63: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
  aa9401f1191f2b62 5f4fa3f3b48febf1 A83: 'Докладніше: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
- 751ffb1efdacb109 4A7A5A5A129AA1: Якщо поле вказано й платформа його підтримує, балансувальник навантаження хмарного провайдера пропускатиме трафік лише від клієнтів із переліченими IP-адресами.
  be8d14a7620cc04f 822300ade9e4f59b A63: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
  b0e5715e08c020cc 5f4fa3f3b48febf1 A83: 'Докладніше: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
io.k8s.api.core.v1.ServiceSpec/ports:
- 9ef26c27d90c5306 A40: Список портів, які відкриває цей сервіс.
  de743fcd135e61f8 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- 17f0cc82f4c35a9f 48: Список портів, які відкриває цей сервіс.
  a60c0f69f9970afe 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/publishNotReadyAddresses:
- 65fe58060675f6c3 7A2A4A59A50: Вказує, що будь-який агент, який працює з точками доступу цього сервісу, має ігнорувати всі ознаки готовності чи неготовності.
  16bf85af8a6ee13e 998c8ede3f1398d4 A41A7A3A7A17AAAAAA13A31: Це поле задають насамперед для того, щоб сервіс без кластерної IP-адреси (headless), який належить до StatefulSet, публікував записи DNS SRV своїх подів і поди могли виявляти один одного.
  2e7c9058e54efd0f ad753a0a30d967f4 A2A32A11A7A16A69A19: Контролери Kubernetes, які генерують ресурси Endpoints і EndpointSlice для сервісів, у такому разі вважають усі точки доступу готовими ("ready"), навіть якщо самі поди не готові.
  2a374e545685d9bb 909ae06a3fb014bc A21A37A10A7A40: На цю поведінку можуть покладатися агенти, які отримують із ресурсів Endpoints або EndpointSlice лише точки доступу, згенеровані в Kubernetes.
io.k8s.api.core.v1.ServiceSpec/selector:
- 87dba707428bbdc2 A66: Спрямовує трафік сервісу до подів, у яких ключі та значення міток відповідають цьому селектору.
  44656b491c97de6a c141c14f41b7d047 A85A22: Якщо поле порожнє або його немає, вважається, що точками доступу сервісу керує зовнішній процес, і Kubernetes їх не змінюватиме.
  079b3cf045452710 cb7da28433bf7d39 A17A6AAA3A6A3A7: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  07ca60ef92d1f0fa 4cc682e5d839b148 A14A7A3: Ігнорується, якщо type дорівнює ExternalName.
  7a867ed2da4b32f3 2680a69be0dc7e59 A61: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/'
- 51034045d4b7a80c 76: Спрямовує трафік сервісу до подів, у яких ключі та значення міток відповідають цьому селектору.
  8aaf0c2ae07ea997 c141c14f41b7d047 A85A22: Якщо поле порожнє або його немає, вважається, що точками доступу сервісу керує зовнішній процес, і Kubernetes їх не змінюватиме.
  80df436bef119620 cb7da28433bf7d39 A17A6AAA3A6A3A7: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  6592eb94dc15ca80 4cc682e5d839b148 A14A7A3: Ігнорується, якщо type дорівнює ExternalName.
  29fb92849b294393 2680a69be0dc7e59 A61: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/'
io.k8s.api.core.v1.ServiceSpec/sessionAffinity:
- 8e951de88a104b62 A7A5AA3A3: Підтримує "ClientIP" і "None".
  055575b2e31ac4dd 0ae02eff663d66c8 A28: Забезпечує спорідненість сеансу.
  74d2c92e4f794b3f b15ab0e6fc7605b2 A11AA20: Вмикає спорідненість сеансу за IP-адресою клієнта.
  a040beeaf3b968cc c11957940658a3a6 A5A5AA2A3: Має бути ClientIP або None.
  fbfdea36eeddaf16 91b509a8891c7e2b A9A3: Стандартно — None.
  80a964ccf043e80f 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- fe444ba63dabdbd3 5A5AA5: задає спорідненість сеансу за IP-адресою клієнта.
- ada211e789019997 17: означає, що спорідненості сеансу немає.
- 58dd059a1df1fd57 7A15A5AA3A3: Підтримує "ClientIP" і "None".
  c90217adc7d63100 0ae02eff663d66c8 A28: Забезпечує спорідненість сеансу.
  c1b6e973024de741 b15ab0e6fc7605b2 A11AA20: Вмикає спорідненість сеансу за IP-адресою клієнта.
  535c9d57fcf90cc5 c11957940658a3a6 A5A5AA2A3: Має бути ClientIP або None.
  52c81baf0af1c01d 91b509a8891c7e2b A9A3: Стандартно — None.
  98c1b363e447b958 669625faa14ee43c A88: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/sessionAffinityConfig:
- 1b74d3735b6bfb62 7A7A47: Налаштування спорідненості сеансу.
io.k8s.api.core.v1.ServiceSpec/trafficDistribution:
- 0b7cb9ceb14a4f15 A6A69A15: Дає змогу вказати бажаний спосіб розподілу трафіку між точками доступу сервісу.
  69b48aaea9066078 d3d22bb627a68358 A79: Реалізації можуть використовувати це поле як підказку, але не зобовʼязані суворо її дотримуватися.
  fdab63495e70f699 1b89b99be415a0f8 A68: Якщо поле не задано, реалізація застосує свою стандартну стратегію маршрутизації.
  399dfb6fee5fc82f eacab983b9cd38d2 A6A5A64: Якщо задано "PreferClose", реалізації мають віддавати перевагу точкам доступу в тій самій зоні.
- 0b7cb9ceb14a4f15 A6A69A15: Дає змогу вказати бажаний спосіб розподілу трафіку між точками доступу сервісу.
  69b48aaea9066078 d3d22bb627a68358 A79: Реалізації можуть використовувати це поле як підказку, але не зобовʼязані суворо її дотримуватися.
  fdab63495e70f699 1b89b99be415a0f8 A68: Якщо поле не задано, реалізація застосує свою стандартну стратегію маршрутизації.
  f805e56369b1d9db 69c68b2c1a970159 A6A5A79: Якщо задано "PreferClose", реалізації мають віддавати перевагу топологічно близьким точкам доступу (наприклад, у тій самій зоні).
  09d58d94028afb30 a0a8e451deee6724 A34A6A6A18: Це бета-поле, яке потребує ввімкненої функції ServiceTrafficDistribution.
io.k8s.api.core.v1.ServiceSpec/type:
- e9e2fd777f934061 20A15: Визначає, як надається доступ до сервісу.
  1898fa5e9e1435f6 23951480c69a74dd A9A6AA: Стандартно — ClusterIP.
  8f2722091d187d56 4a9d9ab7f2c7c4d7 A14A7A3A6AAA3A6A3A7: 'Допустимі варіанти: ExternalName, ClusterIP, NodePort і LoadBalancer.'
  506fa7ad2615b91e 96adc7da10e9e7c5 A6AA25AA34: '"ClusterIP" виділяє внутрішньокластерну IP-адресу для балансування навантаження між точками доступу.'
  cf4b0766b94cc9ce 612f8f367e9a3dbb A80A16A7A11: Точки доступу визначає селектор, а якщо його не вказано — створений вручну обʼєкт Endpoints чи обʼєкти EndpointSlice.
  a795d6bf2c123af2 deb11d8b97724c6c A8AA2A12AA73AA: Якщо clusterIP дорівнює "None", віртуальна IP-адреса не виділяється, і замість неї публікується набір точок доступу.
  12a779fa0308dbaa ddadcc409344c7d3 A3A11A6AA69AA: '"NodePort" ґрунтується на ClusterIP і виділяє на кожному вузлі порт, який спрямовує трафік до тих самих точок доступу, що й clusterIP.'
  dae874fc59ec7005 1454dedc88ea5e8b A3A15A3A104AA: '"LoadBalancer" ґрунтується на NodePort і створює зовнішній балансувальник навантаження (якщо хмарна платформа це підтримує), який спрямовує трафік до тих самих точок доступу, що й clusterIP.'
  34989dcea9500067 f2a90c7ab7d9a1f2 A7A43A3: '"ExternalName" робить цей сервіс псевдонімом імені, вказаного в externalName.'
  6d9ba9b580b9f28a ce16152be0c1db65 A29A7A11: Для сервісів ExternalName деякі інші поля не діють.
  a5c3de52b834169d 905626c92367b03b A91: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types'
- 983e5c611046c293 62AA: означає, що сервіс буде доступний лише всередині кластера, через кластерну IP-адресу.
- 4a1ea496482acfd0 89AAAAA47: означає, що сервіс складається лише з посилання на зовнішнє імʼя, яке kubedns або його аналог повертатиме як запис CNAME; доступ до подів не надається, і проксіювання не відбувається.
- 7dd05a6d60b2f6b9 91A3A7: означає, що сервіс буде доступний так само, як сервіс типу 'NodePort', а також через зовнішній балансувальник навантаження (якщо хмарний провайдер це підтримує).
- e9ef7a6511bea25f 58A6AA4: означає, що сервіс буде доступний так само, як сервіс типу 'ClusterIP', а також через один порт на кожному вузлі.
io.k8s.api.core.v1.ServiceStatus:
- 01db8615319df83c A6A41: Поточний статус сервісу.
io.k8s.api.core.v1.ServiceStatus/conditions:
- a47ad9a0feac78b2 A18: Поточний стан сервісу
io.k8s.api.core.v1.ServiceStatus/loadBalancer:
- 34b96d3171ac5346 A3A62: Поточний статус балансувальника навантаження, якщо він є.
io.k8s.api.core.v1.SessionAffinityConfig:
- 8756a16bb778b2ae A6A7A49: Налаштування спорідненості сеансу.
io.k8s.api.core.v1.SessionAffinityConfig/clientIP:
- cc190a0ce6df9f29 6AA27A5AA20: Налаштування спорідненості сеансу за IP-адресою клієнта.
io.k8s.api.core.v1.SleepAction:
- 4d0931317597a61d A4A26: Дія "sleep" (пауза).
io.k8s.api.core.v1.SleepAction/seconds:
- bae4ea7bcfb2eb4a A33: Тривалість паузи в секундах.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource:
- ed6ed9fd55943d97 A10A6AA24: Постійний том StorageOS.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/secretRef:
- 1b9c539835e58a5a 6A40A6AAAAA11: Обʼєкт Secret, з якого беруться облікові дані для API StorageOS.
  51b8a854b1e01431 bdff2d98598d4949 A41: Якщо не вказано, система спробує використати стандартні значення.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeName:
- 6231d4a22b44c8a6 6A30A6AA6: Зрозуміле людині імʼя тому StorageOS.
  98eea35bb67b1f6e d895d90ec52613f9 A39: Імена томів унікальні лише в межах простору імен.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeNamespace:
- c5dcf8032e982815 6A42A6AA: Область дії тому в StorageOS.
  9dce1a730a8b9a66 b65e9f1416f5e46c A30A22: Якщо простір імен не вказано, буде використано простір імен пода.
  4161cea1ce7b830c da1413d49074785c A12A38A6AA21: Завдяки цьому імена в StorageOS можна розмежувати так само, як у Kubernetes, і тісніше інтегрувати ці системи.
  3cc956875a06c50d 37f7b7b59ae7fb37 A2A5A41: Щоб перевизначити стандартну поведінку, задайте у VolumeName будь-яке імʼя.
  ba6c8320b96fab95 de31a1b376871d44 A43A6AA: Задайте "default", якщо ви не використовуєте простори імен у StorageOS.
  741ba78d7c161f65 2cd9c6114da15047 A32A6AA13: Простори імен, яких ще немає в StorageOS, буде створено.
io.k8s.api.core.v1.Sysctl:
- f446f02999a6026c A35: Параметр ядра, який потрібно задати
io.k8s.api.core.v1.Sysctl/name:
- 714f00c5085993a0 A19: Імʼя властивості, яку потрібно задати
io.k8s.api.core.v1.Sysctl/value:
- 3c7e7c3ecc05608d A20: Значення властивості, яку потрібно задати
io.k8s.api.core.v1.TCPSocketAction:
- 19f5f8c9e1978293 AAAA5A43: Дія, що полягає у відкритті сокета
io.k8s.api.core.v1.TCPSocketAction/host:
- 724b9f49825b2e1f A7A34AA: 'Необовʼязкове поле: імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.'
- 5e5df727b7cacb0b 52AA: Необовʼязкове імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.
io.k8s.api.core.v1.TCPSocketAction/port:
- 8bbcb29d696fa23a A42: Номер або імʼя порту контейнера, до якого потрібно звернутися.
  0c97671b32391f3e 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  5543c85997555829 beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
- e015ae6cf3fb52aa 52: Номер або імʼя порту контейнера, до якого потрібно звернутися.
  847bf8391ea07a89 2848550d3de5ea06 A23: Номер має бути в діапазоні від 1 до 65535.
  e9f56f9247d73c29 beac2120432c89ee A11AAAAAAAAAAA: Імʼя має бути у форматі IANA_SVC_NAME.
io.k8s.api.core.v1.Taint:
- 9a8b09cd81ad7559 A10A58A4: Вузол із цією позначкою taint впливає на кожен под, який не має до неї толерантності, так, як задано в полі "effect".
io.k8s.api.core.v1.Taint/effect:
- d0a3630555bbec7f A7: Обовʼязкове поле.
  6de4012d239f7ad2 4821fb55ad5aae2b A49: Ефект позначки taint для подів, які не мають до неї толерантності.
  bf37acac44f0be19 e24de4490dc8c0b4 A14A1A7A5A1A10A1A6: 'Допустимі ефекти: NoSchedule, PreferNoSchedule і NoExecute.'
- cc7c0e82b776bfa4 A50: Виселяти всі вже запущені поди, які не мають толерантності до позначки taint.
  c6bdeed06e466416 b3a0b0d1019df1ab A18A3A9: Наразі це забезпечує NodeController.
- f715ef3ce42d23c0 A89A90: Не планувати на вузол нові поди без толерантності до позначки taint, але дозволяти запуск усіх подів, переданих до kubelet в обхід планувальника, і подальшу роботу всіх уже запущених подів.
  1e88c917b3d4470b cf74ad549028ce09 A21: За дотримання цього правила відповідає планувальник.
- e55c893cc96205b1 A3A4A5A1A119: 'Діє як TaintEffectNoSchedule, але без повної заборони: планувальник лише намагається не розміщувати нові поди на вузлі.'
  27f43fe648fb282b cf74ad549028ce09 A21: За дотримання цього правила відповідає планувальник.
- 0cd1a43b0fff8293 58: Ефект позначки taint для подів, які не мають до неї толерантності.
  2730ea3e32c97d56 d0a3630555bbec7f A7: Обовʼязкове поле.
  a4a9fc61a193cb80 e24de4490dc8c0b4 A14A1A7A5A1A10A1A6: 'Допустимі ефекти: NoSchedule, PreferNoSchedule і NoExecute.'
io.k8s.api.core.v1.Taint/key:
- d0a3630555bbec7f A7: Обовʼязкове поле.
  7858fe67efe8bfd0 96ebab7c71237adf A28: Ключ позначки taint, яку буде застосовано до вузла.
- a03e39297f1d900d 34A7A28: Ключ позначки taint, яку буде застосовано до вузла. Обовʼязкове поле.
io.k8s.api.core.v1.Taint/timeAdded:
- 623684600c19d76d A3A44: Час додавання позначки taint.
- 623684600c19d76d A3A44: Час додавання позначки taint.
  069a15282c016493 3309ee8cea11054c A17A1A12: Записується лише для позначок taint з ефектом NoExecute.
io.k8s.api.core.v1.Taint/value:
- 004737acda4c764d A38: Значення, що відповідає ключу позначки taint.
- cde1d4a401e97356 46: Значення, що відповідає ключу позначки taint.
io.k8s.api.core.v1.Toleration:
- d4879ea9cc20e36b A9A104: Под, до якого додано цей обʼєкт Toleration, має толерантність до будь-якої позначки taint, що відповідає трійці <key,value,effect> за оператором зіставлення <operator>.
io.k8s.api.core.v1.Toleration/effect:
- 2b795a2f35adab73 A35: Ефект позначки taint, якого стосується толерантність.
  532de83d02af6e3a b50316abc578bae3 A29: Порожнє значення охоплює всі ефекти позначок taint.
  819446514d70ea85 7aa15ab5171a742f A28A1A7A5A1A10A1A6: Якщо вказано, дозволені значення — NoSchedule, PreferNoSchedule і NoExecute.
io.k8s.api.core.v1.Toleration/key:
- 2f09011bdfbc4def A41: Ключ позначки taint, якого стосується толерантність.
  690dfe4810d4546a 64157673cee2822e A26: Порожнє значення охоплює всі ключі позначок taint.
  8a3b796c20606326 1a43706de040a253 A28A51: Якщо ключ порожній, оператор має бути Exists; таке поєднання охоплює всі значення й усі ключі.
io.k8s.api.core.v1.Toleration/operator:
- 8a005186e0437974 A44: Відношення ключа до значення.
  e7aa899f62b54784 f5e99e8bf539b980 A16A5A4A4A1: Допустимі оператори — Exists, Equal, Lt і Gt.
  cbab2039e89ddb04 788849e58a32c02b A9A4: Стандартно — Equal.
  c35595be86bba760 cd9a9914020587cd A86: Exists рівнозначний символу підстановки для значення, тож под може мати толерантність до всіх позначок taint певної категорії.
  683870a207b386e3 60083b59d543485e A4A45A4A9A9A8: Lt і Gt порівнюють числа (для цього потрібна функціональна можливість TaintTolerationComparisonOperators).
- 8a005186e0437974 A44: Відношення ключа до значення.
  055db9be78771dc6 16ec58c3fe97a53c A16A8A4: Допустимі оператори — Exists і Equal.
  c598eca122442ab5 788849e58a32c02b A9A4: Стандартно — Equal.
  7d540bfb2de097bd cd9a9914020587cd A86: Exists рівнозначний символу підстановки для значення, тож под може мати толерантність до всіх позначок taint певної категорії.
io.k8s.api.core.v1.Toleration/tolerationSeconds:
- a5a37b504af3bfd4 A9A63A1A50: Час, протягом якого діє толерантність до позначки taint (толерантність повинна мати ефект NoExecute, інакше це поле ігнорується).
  4112b6eab5dababa 61d843ac9c16a67f A61: Стандартно не задано, тобто толерантність діє безстроково (не виселяти).
  cf1d3a6f256c9627 8ce71a9dffb39102 A62: Нульове й відʼємні значення система розглядатиме як 0 (виселити негайно).
io.k8s.api.core.v1.Toleration/value:
- 21f4defe3ea75d75 A41: Значення позначки taint, якому відповідає толерантність.
  a2ae274d18280c76 eb799664b9ca6b11 A14A53: Якщо оператор — Exists, значення має бути порожнім, інакше це просто звичайний рядок.
io.k8s.api.core.v1.TopologySpreadConstraint:
- 4db084b9692994f5 A7A5A62: Визначає, як розподіляти відповідні поди в заданій топології.
io.k8s.api.core.v1.TopologySpreadConstraint/labelSelector:
- b610e317794de487 A4A31: Селектор міток для пошуку відповідних подів.
  7daefe567b03a104 a68b181b1937214c A99: Саме відібрані ним поди враховуються, коли визначається кількість подів у кожному домені топології.
io.k8s.api.core.v1.TopologySpreadConstraint/matchLabelKeys:
- 9154b5f4df134d2e A4A4A72: Набір ключів міток, за якими вибираються поди для обчислення розподілу.
  f41a26d4fa934aa9 f7c06a512b744060 A73AAA11A88: Значення цих ключів беруться з міток нового пода; отримані пари «ключ — значення» поєднуються з labelSelector логічним «І» і визначають групу наявних подів, за якою обчислюється розподіл для нового пода.
  c37b315255120ca7 cc2b0f630cf17215 A33A4A4A6A4A7: Заборонено вказувати той самий ключ і в MatchLabelKeys, і в LabelSelector.
  02fea8216acbd1a3 21c4509724f5aaa7 A4A4A18A4A14: MatchLabelKeys не можна задавати, коли LabelSelector не задано.
  588a7a6140292d44 33f1d2086d5de3c2 A51: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  aa101147d574eb05 ce74fbe47aa9900a A41A7: Значення null або порожній список означає, що поди відбираються лише за labelSelector.
- f9837ed6ee62417e A29A4A4A3A1A2A7A43: Це бета-поле, яке потребує ввімкненої функціональної можливості MatchLabelKeysInPodTopologySpread (стандартно її ввімкнено).
io.k8s.api.core.v1.TopologySpreadConstraint/maxSkew:
- a4a2f65e1f0f6862 A2A56: Визначає, наскільки нерівномірно можна розподіляти поди.
  972c138029503e59 15ac5b6cb8928640 A7A12A1A2A108: Коли `whenUnsatisfiable=DoNotSchedule`, це найбільша дозволена різниця між кількістю відповідних подів у цільовій топології та глобальним мінімумом.
  a91c53d5abb0e283 e272c8d1db28d53c A109A2A6: Глобальний мінімум — це мінімальна кількість відповідних подів у придатному домені або нуль, якщо кількість придатних доменів менша за MinDomains.
  ed432ce9ae9912f8 8b662ee83a979035 A23A2A33A15A27: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 2/2/1: у цьому випадку глобальний мінімум дорівнює 1.'
  6191e0d5f9019fc3 d1bca1ee8e9383a1 12AAAAA: '| zone1 | zone2 | zone3 | | P P | P P | P |'
- 0bd39afbb8cbe4e0 2A2A84A5A20A2A3: якщо MaxSkew дорівнює 1, новий под можна запланувати лише в zone3, щоб розподіл став 2/2/2; у разі планування в zone1 (zone2) фактичний перекіс ActualSkew(3-1) у цій зоні перевищив би MaxSkew(1).
- 5f6bbb58e6f2a3d9 2A2A41: якщо MaxSkew дорівнює 2, новий под можна запланувати в будь-яку зону.
- 933c0fe33ddfc339 A7A12A7A60: Коли `whenUnsatisfiable=ScheduleAnyway`, перевагу отримують топології, які задовольняють це обмеження.
  131869efdd17673f e3d57ef04f48a19d A16: Обовʼязкове поле.
  2e2b54fd436c77fd 0f26a311104bedf6 A28: Стандартно — 1; значення 0 не дозволено.
io.k8s.api.core.v1.TopologySpreadConstraint/minDomains:
- d34ca89d36f227da A2A46: Мінімальна кількість придатних доменів.
  6479f191e005f0fc 6cf5ccbdc38bd5ef A66A6A2A7A49A14: Коли кількість придатних доменів із відповідними ключами топології менша за minDomains, механізм топологічного розподілу подів обчислює перекіс, вважаючи «глобальний мінімум» нульовим.
  f67d14bf795cefdb e7a172f33b1043d6 A78A38: Коли таких доменів не менше ніж minDomains, це значення не впливає на планування.
  1923584c256dbc83 688c5255f8b60cb7 A51A38A3A17: Отже, коли придатних доменів менше ніж minDomains, планувальник не розмістить у цих доменах більше ніж maxSkew подів.
  e47bbf99719a7752 3c43a26705d9c83c A35A2A15: Якщо значення дорівнює nil, обмеження діє так, ніби MinDomains дорівнює 1.
  cfaa78b3e83b84f5 9f20aa39afe385d9 A32: Допустимі значення — цілі числа, більші за 0.
  c6bcbd5872325e86 b7cbe87e59cb7832 A16A3A18A1A2A7: Коли значення не дорівнює nil, WhenUnsatisfiable має дорівнювати DoNotSchedule.
- 167e33d7b5532076 A23A2A10A2A36A27AAAAAAA27A2A32: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 2, для MinDomains задано 5, а поди з однаковим labelSelector розподілено як 2/2/2: | zone1 | zone2 | zone3 | | P P | P P | P P | Кількість доменів менша за 5 (MinDomains), тож «глобальний мінімум» вважається нульовим.'
  f54a7f1e3c0beff5 fc026dd6ec8bc535 A36A54A46A2A3: У цій ситуації новий под із таким самим labelSelector не можна запланувати, бо в будь-якій із трьох зон він спричинить перекіс 3 (3 - 0), а це перевищує MaxSkew.
- 28fc18755f076d64 A23A2A10A2A36A15: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 2, для MinDomains задано 5, а поди з однаковим labelSelector розподілено як 2/2/2:'
io.k8s.api.core.v1.TopologySpreadConstraint/nodeAffinityPolicy:
- b24c6702a53ec020 A3A7A28A7A11A43: Вказує, як враховувати nodeAffinity/nodeSelector пода, обчислюючи перекіс у топологічному розподілі подів.
  11ad184c8f87df2a 8c6dfb9e90bcd7d5 A9: 'Варіанти:'
- b284e19e146f593a A25A11A35: 'Honor: в обчисленнях враховуються лише вузли, що відповідають nodeAffinity/nodeSelector.'
- be8f364a6da4ea14 A9A11A17: 'Ignore: nodeAffinity/nodeSelector ігноруються.'
  a7894428ef1d73fe a9a57c9d64e33bf3 A35: В обчисленнях враховуються всі вузли.
- c9625497358bcfe5 A43A10: Якщо значення дорівнює nil, діє політика Honor.
- c9625497358bcfe5 A43A10: Якщо значення дорівнює nil, діє політика Honor.
  6309b8175e4b5ac9 8ccd9cbe3aa96a3f A41A3A8A5A1A2A7A16: Це бета-функція, яку стандартно ввімкнено через функціональну можливість NodeInclusionPolicyInPodTopologySpread.
- 9a75ed5b18097302 67: означає, що цю директиву планування потрібно враховувати, обчислюючи перекіс у топологічному розподілі подів.
- 6176acfc33d331b6 70: означає, що цю директиву планування потрібно ігнорувати, обчислюючи перекіс у топологічному розподілі подів.
io.k8s.api.core.v1.TopologySpreadConstraint/nodeTaintsPolicy:
- 1e0149bf8965c50e A3A5A74: Вказує, як враховувати позначки taint вузлів, обчислюючи перекіс у топологічному розподілі подів.
  c9041a03d4a9da37 8c6dfb9e90bcd7d5 A9: 'Варіанти:'
- 0142851188da2999 A90: 'Honor: враховуються вузли без позначок taint, а також вузли з позначками taint, до яких новий под має толерантність.'
- 9bc84fe6fec4c9ae A25: 'Ignore: позначки taint вузлів ігноруються.'
  b64b7e7369f383ba f66471559def2408 A18: Враховуються всі вузли.
- 55a3134d87d61ab7 A43A11: Якщо значення дорівнює nil, діє політика Ignore.
- 55a3134d87d61ab7 A43A11: Якщо значення дорівнює nil, діє політика Ignore.
  5937d170a92224b0 8ccd9cbe3aa96a3f A41A3A8A5A1A2A7A16: Це бета-функція, яку стандартно ввімкнено через функціональну можливість NodeInclusionPolicyInPodTopologySpread.
io.k8s.api.core.v1.TopologySpreadConstraint/topologyKey:
- a055ec6de8cadb96 A7A22: Ключ міток вузлів.
  2b8f62c1a7bea304 5f60e0ec5512501c A81: Вузли, що мають мітку з цим ключем і тим самим значенням, належать до однієї топології.
  f9cb786e29f6dae2 950e9c4f3e6b646a A75: Кожна пара <key, value> вважається «кошиком», і планувальник намагається розподілити поди між кошиками рівномірно.
  857c6bf1f631df32 944e80bc0598f78f A46: Домен — це конкретний екземпляр топології.
  3c5261e6425fcc52 aa863bd7eaad65e7 A71A7A12A5A5: Придатний домен — це домен, вузли якого відповідають вимогам nodeAffinityPolicy і nodeTaintsPolicy.
  b3822ba051ee7235 f093315fda95c3af 2A1A7A28A26: Наприклад, якщо TopologyKey дорівнює "kubernetes.io/hostname", кожен вузол є доменом цієї топології.
  f76ebb57e6e72ac7 6cef066cea3e80da A4A7A59: А якщо TopologyKey дорівнює "topology.kubernetes.io/zone", кожна зона є доменом цієї топології.
  c3a69ab5487eeb8d e3d57ef04f48a19d A16: Обовʼязкове поле.
io.k8s.api.core.v1.TopologySpreadConstraint/whenUnsatisfiable:
- 1fa1a90dab44e494 A3A74: Вказує, що робити з подом, якщо він не задовольняє обмеження розподілу.
- 7777030511a65a7a A1A2A46: DoNotSchedule (стандартно) наказує планувальнику не планувати його.
- 47b1748ce83b7051 A7A114: ScheduleAnyway наказує планувальнику розмістити под будь-де, але надати перевагу топологіям, які допоможуть зменшити перекіс.
- aabd43b545452c6b A22A88A2A17: Обмеження вважається нездійсненним ("Unsatisfiable") для нового пода тоді й лише тоді, коли кожен можливий варіант його розміщення на вузлі порушив би "MaxSkew" хоча б в одній топології.
  27469b049ca9c630 6ea65131ed8f5d4e A23A2A33A27AAAAAA1A3A19A1A2A56A5A22A2A3: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 3/1/1: | zone1 | zone2 | zone3 | | P P P | P | P | Якщо для WhenUnsatisfiable задано DoNotSchedule, новий под можна розмістити лише в zone2 (zone3), щоб розподіл став 3/2/1 (3/1/2), оскільки ActualSkew(2-1) у zone2 (zone3) задовольняє MaxSkew(1).'
  51047393382ed437 30fe555d0c9d98bd A77: Інакше кажучи, кластер може залишатися незбалансованим, але планувальник не *посилить* дисбалансу.
  0221433524d1c031 e3d57ef04f48a19d A16: Обовʼязкове поле.
- d4f438dff9c00d6b 70: наказує планувальнику не планувати под, якщо обмеження не виконуються.
- 1298b3af474589d0 69: наказує планувальнику запланувати под, навіть якщо обмеження не виконуються.
- aabd43b545452c6b A22A88A2A17: Обмеження вважається нездійсненним ("Unsatisfiable") для нового пода тоді й лише тоді, коли кожен можливий варіант його розміщення на вузлі порушив би "MaxSkew" хоча б в одній топології.
  1d68a97a262c444e 1f6a31a8d60eb47b A23A2A33A15: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 3/1/1:'
io.k8s.api.core.v1.TypedLocalObjectReference:
- c9000faf5c3618e8 A4A4A5A93: Містить достатньо інформації, щоб знайти в тому самому просторі імен типізований обʼєкт, на який вказує посилання.
io.k8s.api.core.v1.TypedObjectReference:
- 797f7683e0c6cf19 A4A5A71: Містить достатньо інформації, щоб знайти за посиланням обʼєкт певного типу
io.k8s.api.core.v1.TypedObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: Група ресурсу, на який вказує посилання.
  17b0242f9b6fd1e5 3a549eecd26a7188 A1AAAA30A18AAA5: Якщо APIGroup не задано, вказаний Kind має належати до основної групи API.
  e17c45e8a6bf55fb de8811854afc15ad A25AAAA14: Для решти типів (сторонніх) поле APIGroup обовʼязкове.
io.k8s.api.core.v1.TypedObjectReference/namespace:
- a90ea93506d5423c A47A54A8A88A5A8A27A4A19A4A8A5A3A27: 'Простір імен ресурсу, на який вказує посилання. Зауважте: якщо простір імен вказано, у ньому має бути обʼєкт gateway.networking.k8s.io/ReferenceGrant, щоб власник цього простору імен міг дозволити таке посилання. Докладніше — у документації ReferenceGrant. (Альфа) Це поле потребує ввімкненої функціональної можливості CrossNamespaceVolumeDataSource.'
io.k8s.api.core.v1.Volume:
- 7fe1f24eb217ac3a A72: Іменований том у поді, доступний будь-якому його контейнеру.
io.k8s.api.core.v1.Volume/configMap:
- 9a3f77d7b9fd6c83 6A19A30: Обʼєкт ConfigMap, даними з якого слід заповнити цей том
io.k8s.api.core.v1.Volume/csi:
- f4b49b72f07a6295 3A8A6A64AAA7: Ефемерне сховище, яким керують певні зовнішні драйвери CSI (Container Storage Interface).
io.k8s.api.core.v1.Volume/downwardAPI:
- 8f325ddf9d129aa2 8AAA18AAA39: Дані downward API про под, якими слід заповнити цей том
io.k8s.api.core.v1.Volume/emptyDir:
- cf8f97c843a0c9bf 5A54: Тимчасова тека, яка існує стільки ж, скільки й под.
  10a47817bc54f547 f5822aa409e101e3 A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.Volume/ephemeral:
- 193eb6e4b20cb88b 62: Том, яким керує драйвер сховища кластера.
  956fdea5d4d87b54 d9df246b7fab724c A107: 'Життєвий цикл цього тому повʼязано з подом, у якому його визначено: том буде створено перед запуском пода й видалено разом із подом.'
- aa26fd08a5ed6dad A230A9A5A7A8A5A62A9A5A4: 'Використовуйте його, якщо: а) том потрібен лише під час роботи пода, б) потрібні функції звичайних томів, як-от відновлення зі знімка або відстеження ємності, в) драйвер сховища вказано через клас сховища та г) драйвер сховища підтримує динамічне створення томів через PersistentVolumeClaim (докладніше про звʼязок між цим типом томів і PersistentVolumeClaim див. в EphemeralVolumeSource).'
- cb4a0a7ecca8dcfb A2A9A5A28AAA64: Для томів, які зберігаються довше, ніж існує окремий под, використовуйте PersistentVolumeClaim або API конкретного виробника.
- 0148e222a2103e0e A2AAA40AAA76: Для легких локальних ефемерних томів використовуйте CSI, якщо драйвер CSI призначено для такого використання; докладніше див. у документації драйвера.
- 4f267ac7abd341fa A69: Под може одночасно використовувати ефемерні томи обох типів і постійні томи.
- 505bc00fa0d435cc A8: 'Використовуйте його, якщо:'
- ba2e28aa1faef508 36: том потрібен лише під час роботи пода,
- 86f387b6b502b162 75: потрібні функції звичайних томів, як-от відновлення зі знімка або відстеження ємності,
- f914c14f021d9423 50: драйвер сховища вказано через клас сховища та
- 5b73ceb16432b446 57A9A5A7A8A5A62A9A5A4: драйвер сховища підтримує динамічне створення томів через PersistentVolumeClaim (докладніше про звʼязок між цим типом томів і PersistentVolumeClaim див. в EphemeralVolumeSource).
io.k8s.api.core.v1.Volume/flocker:
- 7d1494acd1ab6ccf 18A42: Том Flocker, приєднаний до хоста kubelet.
  92bc54d924cbb800 a9866b3f23ff9aaa A15A32: Для цього має працювати сервіс керування Flocker.
  3bce5fbf25ff6794 c182949010cf05fb A9A60: 'Застаріло: тип тому Flocker не рекомендовано використовувати, а вбудований (in-tree) тип flocker більше не підтримується.'
io.k8s.api.core.v1.Volume/gcePersistentDisk:
- 2091665afb7b9481 3A9A14AAAA69: Дисковий ресурс GCE, який приєднується до хоста kubelet, а потім надається поду.
  6744ef136306a791 99bd0e43df77b2e0 A9AAAA9A15: 'Застаріло: тип тому GCEPersistentDisk не рекомендовано використовувати.'
  2063934bece5afae 2eeebcdfe7abd652 A27A9A42AAA6: Усі операції для вбудованого (in-tree) типу gcePersistentDisk переспрямовуються до драйвера CSI pd.csi.storage.gke.io.
  93457288294f4f41 3d59d7d9b306107a A67: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.Volume/gitRepo:
- c6b2ac324d2322a1 3A48: Репозиторій git у певній ревізії.
  269b9581f44b6b12 77fdf4ad3c14d832 A9A2A15: 'Застаріло: тип тому GitRepo не рекомендовано використовувати.'
  041282221b52a424 608ba8fa4631a012 A39A4A8A3A45A4A9A12: Щоб надати контейнеру репозиторій git, змонтуйте EmptyDir в InitContainer, який клонує репозиторій за допомогою git, а потім змонтуйте EmptyDir у контейнер пода.
io.k8s.api.core.v1.Volume/glusterfs:
- 6e2169c4b2a179f6 20A45: Том Glusterfs, змонтований на хості на час існування пода.
  ad991ed701b83f59 519120f86ac5f5a3 A9A64: 'Застаріло: тип тому Glusterfs не рекомендовано використовувати, а вбудований (in-tree) тип glusterfs більше не підтримується.'
- 6e2169c4b2a179f6 20A45: Том Glusterfs, змонтований на хості на час існування пода.
  ad991ed701b83f59 519120f86ac5f5a3 A9A64: 'Застаріло: тип тому Glusterfs не рекомендовано використовувати, а вбудований (in-tree) тип glusterfs більше не підтримується.'
  76c90806831c72e6 9e923b9eab3bc5b8 A40AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md'
- 519120f86ac5f5a3 A9A64: 'Застаріло: тип тому Glusterfs не рекомендовано використовувати, а вбудований (in-tree) тип glusterfs більше не підтримується.'
io.k8s.api.core.v1.Volume/hostPath:
- 001f87adee468f0f 4A91: Наявний файл або тека на хості, до яких контейнер отримує прямий доступ.
  cff585fdf0f5d344 d0848a57a8d869aa A89: Здебільшого це використовують для системних агентів або інших привілейованих компонентів, яким дозволено бачити хост.
  08ee907292046401 d37fb4e660545c40 A17AAA8: Більшості контейнерів це НЕ знадобиться.
  c223df6bb201d376 2bdc2722e53a4a0d A58: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.Volume/image:
- 2aec3d3a4bcd8787 17AAA71: Обʼєкт OCI (образ контейнера або артефакт), завантажений і змонтований на хості kubelet.
  6d75a3ea652c0cb7 79884f6cdc4f416e A46A3A20: 'Звідки взяти обʼєкт для тому під час запуску пода, залежить від значення PullPolicy:'
- c1430fa130cbfc16 A47: 'Always: kubelet завжди намагається завантажити вказаний обʼєкт.'
  e9d535506aa1bd42 2dc89b92b2cae710 A24A13: Якщо завантаження не вдасться, контейнер не буде створено.
- 36e98cfd3d85dd2c A68: 'Never: kubelet ніколи не завантажує вказаний обʼєкт і використовує лише локальний образ або артефакт.'
  d05ea40a82c90c73 8b78d817a291f022 A49: Якщо локально обʼєкта немає, контейнер не буде створено.
- 6eb55d8da16fdbb6 A1A2A59: 'IfNotPresent: kubelet завантажує вказаний обʼєкт, якщо його ще немає на диску.'
  dc628759d2a2785d 0c663cdd41b7a671 A64: Якщо обʼєкта немає на диску й завантажити його не вдасться, контейнер не буде створено.
- 473c44c9adcbbf51 A117: Якщо под видалити й створити заново, система повторно визначить, на який образ вказує посилання, тож новий под отримає оновлений вміст із віддаленого джерела.
  5d1d13afdbd02927 dddef7858eb734ae A104: Якщо під час запуску пода не вдасться знайти або завантажити образ, це заблокує запуск контейнерів і може спричинити значну затримку.
  087c4aaa5375046b e5a9ece2a383756d A85: Після збою система повторюватиме спроби зі звичайною для томів затримкою (backoff), а відомості про збої зʼявлятимуться в полях reason і message пода.
  75b701174ac62ae3 b999df47e57b9488 A172: Які типи обʼєктів можна змонтувати як такий том, залежить від реалізації середовища виконання контейнерів на хості; серед них мають бути щонайменше всі типи, допустимі в полі image контейнера.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: 'Обʼєкт OCI монтується в одну теку (spec.containers[*].volumeMounts.mountPath): шари маніфесту обʼєднуються так само, як для образів контейнерів.'
  772aca22cdd4fea2 fe17ae10b7c92dfe A31: Том буде змонтовано лише для читання (ro).
  0c66dbf27bc47b17 ef2eae93d7db52d2 A60A18: Монтування підшляхів для контейнерів (spec.containers[*].volumeMounts.subpath) не підтримується у версіях, що передують 1.33.
  3d2609b3620a652b 24a76364e66e4f70 A19A8A4A5A32: Поле spec.securityContext.fsGroupChangePolicy не впливає на цей тип томів.
- 473c44c9adcbbf51 A117: Якщо под видалити й створити заново, система повторно визначить, на який образ вказує посилання, тож новий под отримає оновлений вміст із віддаленого джерела.
  5d1d13afdbd02927 dddef7858eb734ae A104: Якщо під час запуску пода не вдасться знайти або завантажити образ, це заблокує запуск контейнерів і може спричинити значну затримку.
  087c4aaa5375046b e5a9ece2a383756d A85: Після збою система повторюватиме спроби зі звичайною для томів затримкою (backoff), а відомості про збої зʼявлятимуться в полях reason і message пода.
  75b701174ac62ae3 b999df47e57b9488 A172: Які типи обʼєктів можна змонтувати як такий том, залежить від реалізації середовища виконання контейнерів на хості; серед них мають бути щонайменше всі типи, допустимі в полі image контейнера.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: 'Обʼєкт OCI монтується в одну теку (spec.containers[*].volumeMounts.mountPath): шари маніфесту обʼєднуються так само, як для образів контейнерів.'
  a787a5f5e9c3830c 41d50fa0205ed09b A58: Том буде змонтовано лише для читання (ro) і без можливості виконувати файли (noexec).
  5641e3b0defb2478 ef2eae93d7db52d2 A60A18: Монтування підшляхів для контейнерів (spec.containers[*].volumeMounts.subpath) не підтримується у версіях, що передують 1.33.
  3e4803386b5e285f 24a76364e66e4f70 A19A8A4A5A32: Поле spec.securityContext.fsGroupChangePolicy не впливає на цей тип томів.
- 473c44c9adcbbf51 A117: Якщо под видалити й створити заново, система повторно визначить, на який образ вказує посилання, тож новий под отримає оновлений вміст із віддаленого джерела.
  5d1d13afdbd02927 dddef7858eb734ae A104: Якщо під час запуску пода не вдасться знайти або завантажити образ, це заблокує запуск контейнерів і може спричинити значну затримку.
  087c4aaa5375046b e5a9ece2a383756d A85: Після збою система повторюватиме спроби зі звичайною для томів затримкою (backoff), а відомості про збої зʼявлятимуться в полях reason і message пода.
  75b701174ac62ae3 b999df47e57b9488 A172: Які типи обʼєктів можна змонтувати як такий том, залежить від реалізації середовища виконання контейнерів на хості; серед них мають бути щонайменше всі типи, допустимі в полі image контейнера.
  22b54e0aa8a6fee1 c46827d8b9728668 A2AAA55A10A61: 'Обʼєкт OCI монтується в одну теку (spec.containers[*].volumeMounts.mountPath): шари маніфесту обʼєднуються так само, як для образів контейнерів.'
  a787a5f5e9c3830c 41d50fa0205ed09b A58: Том буде змонтовано лише для читання (ro) і без можливості виконувати файли (noexec).
  885f6087405505ab 6ce000844eb3ea32 A60A12: Монтування підшляхів для контейнерів (spec.containers[*].volumeMounts.subpath) не підтримується.
  853a71037d1b44f9 24a76364e66e4f70 A19A8A4A5A32: Поле spec.securityContext.fsGroupChangePolicy не впливає на цей тип томів.
io.k8s.api.core.v1.Volume/iscsi:
- 6ff7211ad740515a 17AAAAAA69: Дисковий ресурс ISCSI, який приєднується до хоста kubelet, а потім надається поду.
  ffa43a7d0dc5d09f ca0a3eb166bc49fd A55: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes/#iscsi'
- 6ff7211ad740515a 17AAAAAA69: Дисковий ресурс ISCSI, який приєднується до хоста kubelet, а потім надається поду.
  74f2405bd666a5c8 dc405d384c24409d A36AAAAAA2: 'Докладніше: https://examples.k8s.io/volumes/iscsi/README.md'
io.k8s.api.core.v1.Volume/name:
- d86604d092481495 15: Імʼя тому.
  f4ede310e973fb81 75526073dafdd598 A6AAAAAAAA21: Має відповідати формату DNS_LABEL і бути унікальним у межах пода.
  bc46090e64d33b27 3450d4a4f04a8abd A72: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.Volume/nfs:
- 0c409b3b4741ad4a 15AAA37A53: 'Том NFS, змонтований на хості на час існування пода. Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Volume/persistentVolumeClaim:
- d1e0f13d17e4d07c 10A5A4A5A28A9A5A22: Посилання на PersistentVolumeClaim у тому самому просторі імен.
  7288a67030744829 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
- 63b3e7a2e10a02b1 10A5A27A9A5A22: Посилання на PersistentVolumeClaim у тому самому просторі імен.
  c8792ede4ca429c8 503a548837497cff A82: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.Volume/projected:
- 3b4ff8843eb739a8 62AAA: Елементи проєцьованого тому, який обʼєднує ресурси Secret, ConfigMap і downward API
io.k8s.api.core.v1.Volume/rbd:
- 86dbec30ef1df298 14A4A4A42: Том Rados Block Device, змонтований на хості на час існування пода.
  aa5cefb0297ad265 79f79e0c3b0a7b50 A9AAA50: 'Застаріло: тип тому RBD не рекомендовано використовувати, а вбудований (in-tree) тип rbd більше не підтримується.'
- 79f79e0c3b0a7b50 A9AAA50: 'Застаріло: тип тому RBD не рекомендовано використовувати, а вбудований (in-tree) тип rbd більше не підтримується.'
io.k8s.api.core.v1.Volume/secret:
- 3431d99482ae7413 51: Обʼєкт Secret, даними з якого слід заповнити цей том.
  4f203be79f1ed2b0 ba338c3839a7f576 A56: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.Volume/storageos:
- 857dfe9791638c60 7AA11A6AA26A14: Том StorageOS, приєднаний до вузлів Kubernetes і змонтований на них.
  09a80721b4a08cf1 abd56a2ffadf5654 A9A6AA56: 'Застаріло: тип тому StorageOS не рекомендовано використовувати, а вбудований (in-tree) тип storageos більше не підтримується.'
- abd56a2ffadf5654 A9A6AA56: 'Застаріло: тип тому StorageOS не рекомендовано використовувати, а вбудований (in-tree) тип storageos більше не підтримується.'
io.k8s.api.core.v1.VolumeDevice:
- 7d152a1371e41768 6A55: Описує, як неформатований блоковий пристрій підключається всередині контейнера.
io.k8s.api.core.v1.VolumeDevice/devicePath:
- 176cc2d74c649f25 6A59: Шлях усередині контейнера, за яким буде доступний пристрій.
io.k8s.api.core.v1.VolumeDevice/name:
- 26307ee3be6c949a 33A5A12: Має збігатися з імʼям persistentVolumeClaim у поді
io.k8s.api.core.v1.VolumeHealthCondition:
- 561c949fcce77af9 A5A5A60: Несправність тому, про яку надійшло повідомлення.
- 376f931ab2ef2e31 A5A5A52: Умова справності тому, про яку надійшло повідомлення.
  a9f0554a1cdd84fd 8087fb759447e543 A9AAA52: І под, і PVC використовують цей тип, щоб повідомляти про справність тому у своїх полях статусу.
io.k8s.api.core.v1.VolumeHealthCondition/message:
- 253e9ad03aef1f3f 34: Опис, зрозумілий людині.
  c9fb3caa7fe13510 0b74c37abe0ba989 A38: Максимальна дозволена довжина повідомлення — 1024 байти.
io.k8s.api.core.v1.VolumeHealthCondition/reason:
- 8a496990ce902338 14A4A25: Стисла машиночитана причина у форматі CamelCase.
  09932b0831cb8fca 696551838f08ecc5 A58: Разом зі status вона однозначно ідентифікує запис умови.
  d6cea2a9d690ce3e 0fbe607cd6fb443e A37: Максимальна дозволена довжина причини — 256 байтів.
io.k8s.api.core.v1.VolumeHealthCondition/status:
- 2f75776047b5a801 41: Машиночитана категорія справності.
  ce7cd48b4233b698 6690c5bdaa4d045a A13: 'Можливі значення:'
- 58259a62b77d6b72 A36: '"Inaccessible": до тому неможливо отримати доступ.'
- 493e9f8851166597 A50: '"Degraded": том працює з обмеженими можливостями.'
- d2510fcb321f2b42 A3A37: '"DataLoss": у томі виявлено втрату даних.'
- 2f75776047b5a801 41: Машиночитана категорія справності.
  928ac0d0fba577d0 0f48bb7964b96017 A16: 'Можливі значення:'
- 78f1c2d5c5a6a018 A53A25: '"Unknown": драйвер повідомив невідомий статус справності або статус, якого Kubernetes не розпізнає.'
  69ad992ddba0ee6d 915970f7115b176e A34: Том не можна вважати справним.
- a487e27d30796c92 A24: '"Healthy": том справний.'
- a21bf0ea1d717d24 A45A5A5A5A6AAA10: Це поле допускає, що зі змінами специфікації CSI до переліку VolumeHealthStatusType додаватимуться нові значення.
  bd44a35c2974bd55 abb543d0be77a265 A16AAA33A32: Майбутня версія драйвера CSI може повідомляти про умови справності, не відомі компонентам Kubernetes.
- 05d2ae4dbe2e5804 A44A5A5A5A32: Компонент, який записує дані й не вміє обробляти отримане нове значення VolumeHealthStatusType, може класифікувати статус як невідомий.
- 5e861df3d1335581 A36A5A5A5A3AAAA35: Компонент, який читає дані й не вміє обробляти нове значення VolumeHealthStatusType, МАЄ використовувати його лише для звітування про справність.
- 283b70d6d8fc50a5 43: означає, що в томі виявлено втрату даних.
- 5362f098aa87d819 55: означає, що том працює, але з обмеженими можливостями.
- 12fc4cf3b848041a 52: означає, що том справний і проблем із ним немає.
- 5c6291036f106e7e 34: означає, що до тому неможливо отримати доступ.
- 97ffd4aa3b4406fa 60A25: означає, що драйвер повідомив невідомий статус справності або статус, якого Kubernetes не розпізнає.
  127a5dc923add0ff 915970f7115b176e A34: Том не можна вважати справним.
io.k8s.api.core.v1.VolumeHealthStatus:
- c5c2157f4398f295 A5A5A53AAA16: Відомості про справність тому, отримані від втулка контролера CSI.
- 931dea2a307453eb A5A5A51AAA22: Відомості про справність тому, отримані від втулка контролера CSI або втулка CSI на вузлі.
io.k8s.api.core.v1.VolumeHealthStatus/healthConditions:
- e58df028e9d79e55 50AAA16: Набір несправностей, про які повідомив втулок контролера CSI.
  8c7eda6d905aafea 6f52c592b23dac71 A33: Порожній список означає, що несправностей немає.
  041766e75b659e68 96af74948b026d28 A28: У списку може бути щонайбільше 16 несправностей.
- 7d5951d1782c9f8e 6A46AAA6: Набір умов справності, про які повідомив втулок CSI.
  0e050acc4945e782 96af74948b026d28 A28: Можна повідомити щонайбільше про 16 умов.
  e55fe081338cb2fe 1fc9bcc72bbf5fa7 A18AAA59: Порожній список означає, що драйвер CSI або не підтримує відомостей про справність томів, або ще не надав їх.
  130004a33b84c3d4 4a270fbba8086fee A52A25: Якщо драйвер підтримує відомості про справність томів і том справний, повідомляється умова Healthy.
io.k8s.api.core.v1.VolumeHealthStatus/lastTransitionTime:
- 958749ba8df796a4 4A9A47: Час, коли вперше зʼявився поточний набір умов.
- 97dbe79c53e0401d 4A9A54: Час, коли вперше зʼявився поточний набір пар (status, reason).
  10d1533cb465bbc7 177054dff64cb119 4A9A54A15: Значення lastTransitionTime не змінюється, якщо в healthConditions змінюється лише повідомлення (message).
io.k8s.api.core.v1.VolumeMount:
- bd64f27c982a0e47 A5A25A21: Монтування тому всередині контейнера.
io.k8s.api.core.v1.VolumeMount/bindMountOptions:
- 34374a5e0e55bbc8 4A4A88: Список додаткових параметрів монтування з привʼязкою (bind mount), які застосовуються, коли цей том монтується в контейнер.
  3fde7ef764b3b2e0 b05277cf81e07062 A35: 'Дозволені значення: noexec, nodev і nosuid.'
  a99860e1a9897e7f 938214ae541a9903 A7A33A11: Це параметри монтування Linux, і на вузлах Windows вони не діють.
  e84b9ea3e16575c0 4946cff6c5e452c8 A38: Поле не підтримується для томів на основі образу.
  405ead58462c6932 0b1b11011bd51419 A39A5A3A4A17: Це альфа-поле, яке потребує ввімкненої функціональної можливості VolumeBindMountOptions.
io.k8s.api.core.v1.VolumeMount/mountPath:
- 1444fbfc3e428580 A52: Шлях усередині контейнера, за яким слід змонтувати том.
  c136dd7af4256f05 c3cfce3b9fa0cc46 A13: Не повинен містити ':'.
- 1444fbfc3e428580 A52: Шлях усередині контейнера, за яким слід змонтувати том.
- cb01dffbf582e2e6 5A61: Шлях усередині контейнера, за яким слід змонтувати том.
io.k8s.api.core.v1.VolumeMount/mountPropagation:
- 2ac74774ec858204 5A84: Визначає, як монтування поширюються від хоста до контейнера й у зворотному напрямку.
  b3611ed328ff6702 de5c8035ef853ac3 A9A4A10A9: Якщо не задано, використовується MountPropagationNone.
  ed50ee32082fae3b 8f47dea774fca1e8 A16: У версії 1.10 це бета-поле.
  6c7d382575dea84f 2ac0a3381ab08784 A3A8A3A10A1A11A6A4A16A31A3: Коли для RecursiveReadOnly задано IfPossible або Enabled, для MountPropagation потрібно задати None або нічого не вказувати (тоді стандартно — None).
- e80067854f1701f5 151: означає, що нові монтування з хоста або інших контейнерів зʼявлятимуться в томі контейнера, а монтування в цьому томі поширюватимуться з контейнера на хост або в інші контейнери.
  b3610a4b87295d5f 7da924ed1fbc912c A66A15: Зауважте, що цей режим рекурсивно застосовується до всіх монтувань у томі ("rshared" у термінології Linux).
- 98ca1ac708e806e9 159: означає, що нові монтування з хоста або інших контейнерів зʼявлятимуться в томі контейнера, але файлові системи, змонтовані всередині контейнера, не поширюватимуться на хост або в інші контейнери.
  385ae4e7b3896786 d88d10e5ebfc33ae A65A15: Зауважте, що цей режим рекурсивно застосовується до всіх монтувань у томі ("rslave" у термінології Linux).
- c1fb828188991ff7 162: означає, що нові монтування з хоста або інших контейнерів не зʼявлятимуться в томі контейнера, а файлові системи, змонтовані всередині контейнера, не поширюватимуться на хост або в інші контейнери.
  21254036c358a165 d6831421e06b453d A37A15: Зауважте, що цей режим відповідає "private" у термінології Linux.
io.k8s.api.core.v1.VolumeMount/name:
- 221264ae41296c09 A15A6A5: Має збігатися з імʼям (Name) одного з томів.
- 6fd304965acd5362 16A6A5: Має збігатися з імʼям (Name) одного з томів.
io.k8s.api.core.v1.VolumeMount/readOnly:
- ac20eeccbc3aeabd A56: Якщо true, том монтується лише для читання, інакше (false або не вказано) — для читання й запису.
  96d565256aa5014d 091922e67c5d0453 A14: Стандартно — false.
- 2d7784716dadbdf1 4A60: Якщо true, том монтується лише для читання, інакше (false або не вказано) — для читання й запису.
  ab012184e093596b 091922e67c5d0453 A14: Стандартно — false.
io.k8s.api.core.v1.VolumeMount/recursiveReadOnly:
- 5c24b84065b0a99f A8A3A59: Визначає, чи слід застосовувати режим «лише для читання» до монтувань рекурсивно.
- 37e7a883e2184b05 A1A3A51: Якщо ReadOnly дорівнює false, це поле не має сенсу, і його не можна вказувати.
- 0744bbe784a19605 A1A3A28A43: Якщо ReadOnly дорівнює true, а в цьому полі задано Disabled, режим «лише для читання» не застосовується до монтування рекурсивно.
  2d26760cd76a258a f73342a79f7df498 A17A1A76: Якщо задано IfPossible, режим застосовується рекурсивно за умови, що це підтримує середовище виконання контейнерів.
  7894fe8f0c7d906f 8ac8b3370b8328b1 A17A150: Якщо задано Enabled, режим застосовується рекурсивно за тієї самої умови, а без такої підтримки под не запуститься і буде видано помилку із зазначенням причини.
- f9d2b0fd1393dcca A17A1A9A6A4A21A33A3: Якщо в цьому полі задано IfPossible або Enabled, для MountPropagation потрібно задати None або нічого не вказувати (тоді стандартно — None).
- dfa5e7eb41f31f60 A51A7: Якщо поле не вказано, це рівнозначно Disabled.
io.k8s.api.core.v1.VolumeMount/subPath:
- b7e66f11569cde57 A61: Шлях до тієї частини тому, яку слід змонтувати в контейнер.
  78951a5a6e644c7e edfd70dd83c06fe2 A20: Стандартно — "" (корінь тому).
- 75e2be7080301042 3A70: Шлях до тієї частини тому, яку слід змонтувати в контейнер.
  0c88d2d3a0e41ef2 edfd70dd83c06fe2 A20: Стандартно — "" (корінь тому).
io.k8s.api.core.v1.VolumeMount/subPathExpr:
- 98340274679e31a8 A69: Шлях (із підставлянням змінних) до тієї частини тому, яку слід змонтувати в контейнер.
  f93a20ce469f1e07 917981583d84f2ba A17A2A35AAAAAAA40: Діє подібно до SubPath, але посилання на змінні середовища $(VAR_NAME) замінюються значеннями із середовища контейнера.
  97cbdca758e124fc edfd70dd83c06fe2 A20: Стандартно — "" (корінь тому).
  c066494415f92b2c 96e7f3670379edc0 A2A3A6A2A23: SubPathExpr і SubPath взаємовиключні.
- 77c665e0af2af875 3A3A78: Шлях (із підставлянням змінних) до тієї частини тому, яку слід змонтувати в контейнер.
  a0874eba37730e3f 917981583d84f2ba A17A2A35AAAAAAA40: Діє подібно до SubPath, але посилання на змінні середовища $(VAR_NAME) замінюються значеннями із середовища контейнера.
  0a4bbb0d7d59d1a0 edfd70dd83c06fe2 A20: Стандартно — "" (корінь тому).
  63d0fd7c22f0bb21 96e7f3670379edc0 A2A3A6A2A23: SubPathExpr і SubPath взаємовиключні.
io.k8s.api.core.v1.VolumeMountStatus:
- 38856c372608b579 A5A4A30: Статус монтування томів.
io.k8s.api.core.v1.VolumeMountStatus/mountPath:
- 84e76beaf67fed24 A4A27A5A4: Відповідає значенню в початковому VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/name:
- 277e191f287b651d A36A5A4: Відповідає імені початкового VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/readOnly:
- 5771c2ce183334ed A3A27A5A4: Відповідає значенню в початковому VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/recursiveReadOnly:
- 08aca0d1be54c782 A8A3A14A7A39: Потрібно задати Disabled чи Enabled або не вказувати значення (для монтувань без режиму «лише для читання»).
  36fa8236acd88baf 8e640eef8b77b11c A1A1A25A5A22A9A31: Значення IfPossible у початковому VolumeMount потрібно перетворити на Disabled або Enabled залежно від результату монтування.
io.k8s.api.core.v1.VolumeMountStatus/volumeStatus:
- 65130cd0a05fe0f6 6A60: Статус змонтованого тому; вміст статусу залежить від типу тому.
io.k8s.api.core.v1.VolumeNodeAffinity:
- 35215a6a7a9dca2c A5A3A70: Обмежує коло вузлів, з яких доступний цей том.
io.k8s.api.core.v1.VolumeNodeAffinity/required:
- a69f174d55b51ec4 49: Жорсткі обмеження, яким мають відповідати вузли.
io.k8s.api.core.v1.VolumeProjection:
- 1836634e6231acc4 A61: Джерело, яке можна проєціювати разом з іншими підтримуваними типами томів.
  4affe2e7ea29a597 bf2fa32062a13e27 A31: Потрібно задати рівно одне з цих полів.
io.k8s.api.core.v1.VolumeProjection/clusterTrustBundle:
- 60cf939296051c5f A6A4A35A12A6A4A32: Дає поду доступ до поля `.spec.trustBundle` обʼєктів ClusterTrustBundle через файл, що оновлюється автоматично.
- 0d7222c36bbffdae A14A6A4A5A20: Це альфа-функція, яка потребує ввімкненої функціональної можливості ClusterTrustBundleProjection.
- 4a2913980e7d3611 A6A4A84: Обʼєкти ClusterTrustBundle можна вибирати або за імʼям, або за поєднанням імені підписувача та селектора міток.
- 47302489074171c0 A42AAA35: kubelet суворо нормалізує вміст PEM, який записує у файлову систему пода.
  417ddbfef82478ae 8c4e4e4fe377eda4 A7AAA58: Рідковживані елементи PEM, як-от коментарі між блоками та заголовки блоків, вилучаються.
  c4b1f3a408f349cd 0963cff9ac33a4fc A26: Дублікати сертифікатів усуваються.
  70cc2b2cd754c84c 5f9246f945e088d0 A51A31: Порядок сертифікатів у файлі довільний, і kubelet може з часом його змінювати.
io.k8s.api.core.v1.VolumeProjection/configMap:
- 4aae6c762fdb011d 6A27A15: Відомості про дані ConfigMap, які потрібно спроєціювати
io.k8s.api.core.v1.VolumeProjection/downwardAPI:
- 866d8e4e69d13782 8AAA27AAA13: Відомості про дані downwardAPI, які потрібно спроєціювати
io.k8s.api.core.v1.VolumeProjection/podCertificate:
- 5bc928a8263102ef A91AAA14: Проєціює набір облікових даних (приватний ключ і ланцюжок сертифікатів) з автоматичною ротацією; з ним под може працювати як клієнт або сервер TLS.
- 0b03d9c90f39e531 A42A2A10A22: kubelet генерує приватний ключ і з його допомогою надсилає PodCertificateRequest вказаному підписувачу.
  9aa24069dd0a1d7c 08e63d4a33ac2405 A56A55: Щойно підписувач схвалить запит і видасть ланцюжок сертифікатів, kubelet запише ключ і ланцюжок сертифікатів у файлову систему пода.
  632eb04bef8de110 08d0fbe9db579662 A58A40: Под не запускається, доки не буде видано сертифікати для всіх джерел podCertificate у проєцьованих томах із його специфікації.
- 3a06596058a7a841 A80A2A10A6A5A4A6A10: kubelet почне намагатися виконати ротацію сертифіката з моменту, який підписувач вказав у позначці часу PodCertificateRequest.Status.BeginRefreshAt.
- 9c6c071864a681fe A49A5A40A17A4A9: kubelet може записати або один файл, вказаний у полі credentialBundlePath, або окремі файли, вказані в полях keyPath і certificateChainPath.
- 558d669d1c31e60b A33AAA6: Набір облікових даних — це один файл у форматі PEM.
  5ac9fdd469c28a7a ed0e38047503e67c A7AAA22AAAA21AAA110: Перший запис PEM — це приватний ключ (у форматі PKCS#8), а решта записів PEM — ланцюжок сертифікатів, виданий підписувачем (як правило, підписувачі повертають ланцюжок сертифікатів у порядку від кінцевого до кореневого).
- 0e47a5d0c44be978 A78: Краще використовувати набір облікових даних, оскільки код вашого застосунку може прочитати його атомарно.
  000703b7a1fac708 fa6b7904061395e9 A10A17A4A46: Якщо ви використовуєте keyPath і certificateChainPath, застосунку доведеться прочитати два файли окремо.
  5e0f48163ee14173 20fdf403a339b772 A119: Якщо читання збігеться в часі з ротацією сертифіката, прочитані приватний ключ і кінцевий сертифікат можуть не відповідати один одному.
  b8125c67122396b6 32d62a870ec88a4a A76: Застосунок має виявляти це й перечитувати файли, доки ключ і сертифікат не будуть узгоджені.
- 19d77478512dc56f A143: Вказаний підписувач сам вибирає формат сертифіката; як користуватися його сертифікатами, описано в документації до реалізації підписувача.
- d14e184bae9b6edb 3A102AAA14: Проєціює набір облікових даних (приватний ключ і ланцюжок сертифікатів) з автоматичною ротацією; з ним под може працювати як клієнт або сервер TLS.
io.k8s.api.core.v1.VolumeProjection/secret:
- ec3ebe0ca1065759 44: Відомості про дані Secret, які потрібно спроєціювати
io.k8s.api.core.v1.VolumeProjection/serviceAccountToken:
- 0f37a5e4b5311581 7A6A32A6A17: Відомості про дані serviceAccountToken, які потрібно спроєціювати
io.k8s.api.core.v1.VolumeResourceRequirements:
- aaad41e2d6ff290f A5A7A60: Вимоги до ресурсів сховища для тому.
io.k8s.api.core.v1.VolumeResourceRequirements/limits:
- 7826ce06225a1189 A55: Максимально дозволений обсяг обчислювальних ресурсів.
  78c3a0ce21e33f64 ee4ae2d15ae53470 A74: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeResourceRequirements/requests:
- c96b1c15d5d4cb00 A58: Мінімально потрібний обсяг обчислювальних ресурсів.
  7c26584fd1cde9a5 0f51eee96b0a9346 A1A41A71: Якщо Requests для контейнера пропущено, стандартно береться явно вказане значення Limits, а за його відсутності — значення, визначене реалізацією.
  a713d35261b3fedc 63a41c9ec62cf490 A19A5: Requests не може перевищувати Limits.
  676f8ac1d8f27fe2 ee4ae2d15ae53470 A74: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeStatus:
- 9a2a9740731cb2dd A5A40: Статус змонтованого тому.
  54bfd436ddba890f e3a0293e8f55e20a A35: Можна вказати щонайбільше одне з полів.
io.k8s.api.core.v1.VolumeStatus/image:
- 2aec3d3a4bcd8787 17AAA71: Обʼєкт OCI (образ контейнера або артефакт), завантажений і змонтований на хості kubelet.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource:
- 9a654afb457cf2ff A11A19: Том vSphere.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyID:
- d955255bec7f1a62 7A5AA12A5A4A9AAAA7AA17A6A5A3: Ідентифікатор профілю SPBM (керування сховищем на основі політик), повʼязаний зі StoragePolicyName.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyName:
- 022318a81866cca6 7A5A15A5A4A9AAAA11: Імʼя профілю SPBM (керування сховищем на основі політик).
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/volumePath:
- 8828140daa146b01 6A27A15: Шлях, що ідентифікує файл vmdk тому vSphere
io.k8s.api.core.v1.WeightedPodAffinityTerm:
- 24485b24bc882e9c A26A7A2A7A51: Щоб знайти найкращі вузли, для кожного вузла підсумовуються ваги всіх полів WeightedPodAffinityTerm, яким він відповідає
io.k8s.api.core.v1.WeightedPodAffinityTerm/podAffinityTerm:
- d0a3630555bbec7f A7: Обовʼязкове поле.
  d5a94ce58723a5cc 7b418c0ffd873ca5 A51: Умова спорідненості подів, повʼязана з відповідною вагою.
- 77a0e9c7ab484fbf 3A7A57: Умова спорідненості подів, повʼязана з відповідною вагою.
  c24dc72123eb94dd d0a3630555bbec7f 8: Обовʼязкове поле.
io.k8s.api.core.v1.WeightedPodAffinityTerm/weight:
- ac46b4e1f3c0507e 47A7A13: Вага (від 1 до 100), що враховується в разі збігу з відповідним podAffinityTerm.
io.k8s.api.core.v1.WindowsSecurityContextOptions:
- 04499ab046cb687a A6A7A6A13A35: Параметри та облікові дані для Windows.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpec:
- 94573f692c6cb67c AAAAA9A13AAAA78AAAA24AAAAA9A3A8: Поле, у яке вебхук допуску GMSA (https://github.com/kubernetes-sigs/windows-gmsa) вставляє вміст специфікації облікових даних GMSA, вказаної в полі GMSACredentialSpecName.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpecName:
- d45d0ce82d74459b AAAAA9A3A17AAAA19: Імʼя специфікації облікових даних GMSA, яку потрібно використовувати.
io.k8s.api.core.v1.WindowsSecurityContextOptions/hostProcess:
- 303be8a92db5bf96 A3A42A3A15: Визначає, чи слід запускати контейнер у режимі 'Host Process'.
  ab0e704b0886058e e85c58e26c16fc83 A5A37A3A37A3A22A3A16: Усі контейнери пода повинні мати однакове фактичне значення HostProcess (поєднувати контейнери HostProcess з іншими не можна).
  412bb6a3e74ad720 7da104953939034c A11A3A16A3A25: Крім того, якщо HostProcess дорівнює true, для HostNetwork також потрібно задати true.
io.k8s.api.core.v1.WindowsSecurityContextOptions/runAsUserName:
- 67eb230e0e81804c A2A3A5A45: Імʼя користувача Windows (UserName), під яким запускається точка входу процесу контейнера.
  656d0bb801628d3c bc5b8f562849c65f A53: Якщо не вказано, стандартно — користувач із метаданих образу.
  9ac3d7a8bc82d385 ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  1232425902bab701 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
- 127320345dc27f8c 3A1A3A8A3A5A45: Імʼя користувача Windows (UserName), під яким запускається точка входу процесу контейнера.
  c54af225f87ddf08 bc5b8f562849c65f A53: Якщо не вказано, стандартно — користувач із метаданих образу.
  69f413d017bf059a ea893e070db97479 A13A2A7A6: Це значення також можна задати в PodSecurityContext.
  f5b4e6f47ecaf36f 77cfcfcd870b08e2 A10A7A9A2A7A25A7A21: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення із SecurityContext.
io.k8s.api.core.v1.WorkloadReference:
- a4387107603c79a4 A7A21A16A2A19A11: Ідентифікує обʼєкт Workload і групу PodGroup, до яких належить под.
  e9c01a662a4c34ed 34e13452912d24e4 A69: Ці дані потрібні планувальнику, щоб розміщувати поди з урахуванням робочого навантаження.
io.k8s.api.core.v1.WorkloadReference/name:
- 06eec29824435739 A22A17A11: Імʼя обʼєкта Workload, до якого належить цей под.
  28757599093a5a6f ece4f633034d8877 A36A2: Workload має бути в тому самому просторі імен, що й под.
  7d6d90d558f3b698 b2b8ce1944264864 A25A10A31A51: Якщо імʼя не відповідає жодному наявному Workload, под неможливо буде запланувати, доки kube-scheduler не виявить, що такий обʼєкт Workload створено.
  ff3dec18861e8ec9 c2bc9f6e311bea22 A8AAA9: Значення має бути піддоменом DNS.
io.k8s.api.core.v1.WorkloadReference/podGroup:
- daa4d77bcc3c8788 A2A18A2A13A15A11: Імʼя групи PodGroup у Workload, до якої належить цей под.
  011943e3f94a6133 b291c0fa9808e63d A25A2A13A10A33A53: Якщо воно не відповідає жодній наявній PodGroup у Workload, под неможливо буде запланувати, доки kube-scheduler не виявить, що обʼєкт Workload створено заново.
  e30f6fb71d2bee47 ab9e0f31eb2efba5 A8AAA5: Має бути міткою DNS.
io.k8s.api.core.v1.WorkloadReference/podGroupReplicaKey:
- 22a173ee55b34f3d A2A4A6A29A2A15A9: Ключ репліки PodGroup, до якої належить цей под.
  d0496c2d92b4b85b 5fda334be24d3cd9 A69: Дає змогу розрізняти поди з різних реплік тієї самої групи подів.
  1c90643ff6c70a98 95a17fd167542ad3 A48: Політика групи подів застосовується до кожної репліки окремо.
  6db5291298499303 8cf0171dc77c1ed8 A15AAA5: Якщо задано, значення має бути міткою DNS.
