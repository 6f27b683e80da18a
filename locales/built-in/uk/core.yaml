# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource:
- 7f97b786373df0ec: Представляє ресурс постійного диска в AWS.
- b0ece873f252e25e: Диск AWS EBS має існувати до монтування в контейнер.
  ed8adf8d89048a9b: Диск також має бути в тій самій зоні AWS, що й kubelet.
  34a1080c854a979f: Диск AWS EBS можна змонтувати для читання й запису лише один раз.
  46e3bd18a7b8aec7: Томи AWS EBS підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/fsType:
- 0944e056fa171a99: fsType — це тип файлової системи тому, який потрібно змонтувати.
  eae10966a0fdd1ad: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  0a3c681d77e79b4e: 'Приклади: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: Якщо не вказано, неявно вважається "ext4".
  dccf33a7e7f05bec: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/partition:
- 7495278d4b9b90aa: partition — це розділ тому, який потрібно змонтувати.
  889bcbcb7fe4b35e: Якщо не вказано, стандартно монтування виконується за іменем тому.
  9014afc86640319d: 'Приклади: для тому /dev/sda1 розділ указують як "1".'
  cab2ef79f232bd5d: Аналогічно, розділ тому для /dev/sda — "0" (або цю властивість можна залишити порожньою).
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/readOnly:
- 74acd878396f6e75: readOnly зі значенням true примусово встановлює параметр readOnly у VolumeMounts.
  c422c06c9276cb23: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.AWSElasticBlockStoreVolumeSource/volumeID:
- b5fc93072cd7ce45: volumeID — це унікальний ідентифікатор ресурсу постійного диска в AWS (тому Amazon EBS).
  fb2dc2766f471eb1: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.Affinity:
- 188bfad1012b0d38: Affinity — це група правил планування за спорідненістю.
io.k8s.api.core.v1.Affinity/nodeAffinity:
- c4dc7683625fccef: Описує для пода правила планування за спорідненістю з вузлами.
io.k8s.api.core.v1.Affinity/podAffinity:
- 59f6df5a556ecf60: Описує правила планування за спорідненістю подів (наприклад, розмістити цей под на тому самому вузлі, у тій самій зоні тощо, що й деякі інші поди).
io.k8s.api.core.v1.Affinity/podAntiAffinity:
- a25ae70bff68960d: Описує правила планування за антиспорідненістю подів (наприклад, уникати розміщення цього пода на тому самому вузлі, у тій самій зоні тощо, що й деякі інші поди).
io.k8s.api.core.v1.AppArmorProfile:
- e2dcc2127b4e0872: AppArmorProfile визначає налаштування AppArmor пода або контейнера.
io.k8s.api.core.v1.AppArmorProfile/localhostProfile:
- 824a248e7bc82915: localhostProfile указує завантажений на вузлі профіль, який слід використовувати.
  1f4fd33dc4fc54fd: Щоб профіль працював, його потрібно заздалегідь налаштувати на вузлі.
  35df733973d86af7: Значення має збігатися з імʼям, під яким завантажено профіль.
  1098d66901bfc8f3: Потрібно задавати тоді й лише тоді, коли type дорівнює "Localhost".
io.k8s.api.core.v1.AppArmorProfile/type:
- bb4e4d71240ffee2: type указує, який вид профілю AppArmor буде застосовано.
  2653b9e68a47b8a1: 'Допустимі варіанти:'
- 792a68528dbab1a4: Localhost — профіль, заздалегідь завантажений на вузлі.
- 5e0249e26ca35594: RuntimeDefault — стандартний профіль середовища виконання контейнерів.
- d4220d6ecddc82df: Unconfined — обмеження AppArmor не застосовуються.
- 3c0e3f4ab008203c: указує, що слід використовувати профіль, заздалегідь завантажений на вузлі.
- 208916965bd40a80: указує, що слід використовувати стандартний профіль AppArmor середовища виконання контейнерів.
- 926a354ab7baa8cb: указує, що не слід застосовувати жодного профілю AppArmor.
io.k8s.api.core.v1.AttachedVolume:
- 6e5ee7c5976cb69d: AttachedVolume описує том, приєднаний до вузла
io.k8s.api.core.v1.AttachedVolume/devicePath:
- 339205fb43bc400c: DevicePath представляє шлях до пристрою, за яким том має бути доступний
io.k8s.api.core.v1.AttachedVolume/name:
- e3018c9786b63f8b: Імʼя приєднаного тому
io.k8s.api.core.v1.AzureDiskVolumeSource:
- 551b521c3fcf9c07: AzureDisk представляє монтування Azure Data Disk на хості та його привʼязане монтування (bind mount) у под.
io.k8s.api.core.v1.AzureDiskVolumeSource/cachingMode:
- 14097e07a6478aa6: 'cachingMode — це режим кешування на хості: None, Read Only, Read Write.'
io.k8s.api.core.v1.AzureDiskVolumeSource/diskName:
- 84743df6e1827ac9: diskName — це імʼя диска даних у сховищі blob-обʼєктів
io.k8s.api.core.v1.AzureDiskVolumeSource/diskURI:
- e5d73b66d2e3d980: diskURI — це URI диска даних у сховищі blob-обʼєктів
io.k8s.api.core.v1.AzureDiskVolumeSource/fsType:
- 30b1ddc0aa2e8b6a: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, неявно вважається "ext4".
io.k8s.api.core.v1.AzureDiskVolumeSource/kind:
- 38e78bbc93a1ccfc: 'Очікувані значення kind: Shared — кілька blob-дисків на обліковий запис сховища; Dedicated — один blob-диск на обліковий запис сховища; Managed — керований диск даних Azure (лише в керованій групі доступності).'
  71c6286c5ef73580: Стандартно — shared
io.k8s.api.core.v1.AzureDiskVolumeSource/readOnly:
- 18e01b5f4c6d1b31: readOnly стандартно дорівнює false (читання й запис).
  72144669bd722d21: Указане тут ReadOnly примусово встановить налаштування ReadOnly у VolumeMounts.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource:
- 2f45975120ba3136: AzureFile описує монтування Azure File Service на хості та монтування з привʼязкою (bind mount) у под.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/readOnly:
- 0ac7a602d77fd8a7: readOnly стандартно дорівнює false (читання й запис).
  25259df940d19df1: Указане тут ReadOnly примусово встановить налаштування ReadOnly у VolumeMounts.
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretName:
- e89eaa69d285414f: secretName — це імʼя секрету, що містить імʼя та ключ облікового запису сховища Azure
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/secretNamespace:
- ed37d50fc43a6870: secretNamespace — це простір імен секрету, що містить імʼя та ключ облікового запису сховища Azure; стандартно — той самий, що й у пода
io.k8s.api.core.v1.AzureFilePersistentVolumeSource/shareName:
- 5793b6516f7afe2f: shareName — це імʼя спільного ресурсу Azure
io.k8s.api.core.v1.AzureFileVolumeSource/shareName:
- 436f0de0a2f0c128: shareName — це імʼя спільного ресурсу Azure
io.k8s.api.core.v1.Binding:
- afd2768e050ea1eb: Binding повʼязує один обʼєкт з іншим; наприклад, планувальник привʼязує под до вузла.
io.k8s.api.core.v1.Binding/target:
- 0d1b16006cc12bf8: Цільовий обʼєкт, який потрібно привʼязати до стандартного обʼєкта.
io.k8s.api.core.v1.CSIPersistentVolumeSource:
- 309c7aa03179a02c: Представляє сховище, яким керує зовнішній драйвер томів CSI
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerExpandSecretRef:
- 0212d20321fc9c4e: controllerExpandSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання виклику CSI ControllerExpandVolume.
  da8bc6327fe15859: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  ee3457eb8ee277f1: Якщо обʼєкт секрету містить більше ніж один секрет, передаються всі секрети.
io.k8s.api.core.v1.CSIPersistentVolumeSource/controllerPublishSecretRef:
- dc7f96d9baf019b2: controllerPublishSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання викликів CSI ControllerPublishVolume і ControllerUnpublishVolume.
  0566b2a566af5cd2: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  da3178e1baf9a15b: Якщо обʼєкт секрету містить більше ніж один секрет, передаються всі секрети.
io.k8s.api.core.v1.CSIPersistentVolumeSource/driver:
- 058c9171f61de7c0: driver — це імʼя драйвера, який використовується для цього тому.
  6ead686d483301af: Обовʼязкове.
io.k8s.api.core.v1.CSIPersistentVolumeSource/fsType:
- 41b2435d513b5ddb: fsType для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs".
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeExpandSecretRef:
- ebc288d41e31721b: nodeExpandSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання виклику CSI NodeExpandVolume.
  9b6b0fa53e1256d1: Це поле необовʼязкове, його можна не вказувати, якщо секрет не потрібен.
  ba652c532cf936d6: Якщо обʼєкт секрету містить більше ніж один секрет, передаються всі секрети.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodePublishSecretRef:
- 6658ed83768156f3: nodePublishSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання викликів CSI NodePublishVolume і NodeUnpublishVolume.
  7dc379c4ec56cd0d: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  ae746ef63596d666: Якщо обʼєкт секрету містить більше ніж один секрет, передаються всі секрети.
io.k8s.api.core.v1.CSIPersistentVolumeSource/nodeStageSecretRef:
- 1fc0294b8671a84d: nodeStageSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання викликів CSI NodeStageVolume, NodeStageVolume і NodeUnstageVolume.
  86dde16af05b116b: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  fbe383c7776972c1: Якщо обʼєкт секрету містить більше ніж один секрет, передаються всі секрети.
io.k8s.api.core.v1.CSIPersistentVolumeSource/readOnly:
- a56843e7548df32c: Значення readOnly, яке передається в ControllerPublishVolumeRequest.
  f49d5ede7e9fb62b: Стандартно — false (читання й запис).
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeAttributes:
- 8d7b3aaae544280d: volumeAttributes тому, який потрібно опублікувати.
io.k8s.api.core.v1.CSIPersistentVolumeSource/volumeHandle:
- 31be6b1806f7570f: volumeHandle — це унікальне імʼя тому, яке повертає виклик CreateVolume втулка томів CSI, щоб посилатися на том у всіх наступних викликах.
  4c758c3f1c0129bf: Обовʼязкове.
io.k8s.api.core.v1.CSIVolumeSource:
- 9f83a917cc03f6a1: Описує розташування джерела для тому, який потрібно змонтувати і яким керує зовнішній драйвер CSI
io.k8s.api.core.v1.CSIVolumeSource/driver:
- d395792f4dbc1712: driver — це імʼя драйвера CSI, який обслуговує цей том.
  ebc202f4c95a3509: Правильне імʼя, зареєстроване в кластері, уточніть у свого адміністратора.
io.k8s.api.core.v1.CSIVolumeSource/fsType:
- b350d46e803df1fb: fsType — тип файлової системи для монтування. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, відповідному драйверу CSI передається порожнє значення, і він визначить, яку стандартну файлову систему застосувати.
io.k8s.api.core.v1.CSIVolumeSource/nodePublishSecretRef:
- 6658ed83768156f3: nodePublishSecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається драйверу CSI для виконання викликів CSI NodePublishVolume і NodeUnpublishVolume.
  7dc379c4ec56cd0d: Це поле необовʼязкове й може бути порожнім, якщо секрет не потрібен.
  a4ad6c3992212ab8: Якщо обʼєкт секрету містить більше ніж один секрет, передаються посилання на всі секрети.
io.k8s.api.core.v1.CSIVolumeSource/readOnly:
- b44aa37d2eca84ff: readOnly задає для тому конфігурацію «лише для читання».
  18d222e3587a3c4b: Стандартно — false (читання й запис).
io.k8s.api.core.v1.CSIVolumeSource/volumeAttributes:
- e35b972a474c26ea: volumeAttributes зберігає специфічні для драйвера властивості, які передаються драйверу CSI.
  f359969f9445e2b5: Підтримувані значення див. у документації свого драйвера.
io.k8s.api.core.v1.Capabilities:
- 28fbcd818dc0c9b7: Додає та вилучає можливості (capabilities) POSIX для запущених контейнерів.
io.k8s.api.core.v1.Capabilities/add:
- 1b496b537d04beba: Додані можливості (capabilities)
io.k8s.api.core.v1.Capabilities/add/items:
- 36b6948f611207f0: Capability описує тип можливостей (capabilities) POSIX
io.k8s.api.core.v1.Capabilities/drop:
- 9938ec858f74ca8d: Вилучені можливості (capabilities)
io.k8s.api.core.v1.CephFSPersistentVolumeSource:
- 2fb6807eebe7a6c8: Описує монтування файлової системи Ceph, яке існує протягом життя пода. Томи Cephfs не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.CephFSPersistentVolumeSource/monitors:
- a0b44fbe52eea3e2: 'monitors — обовʼязкове поле: Monitors — це набір моніторів Ceph. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/path:
- 416e7e38e286326e: 'path — необовʼязкове поле: використовується як корінь монтування замість повного дерева Ceph; стандартно — /'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/readOnly:
- faed1f8bd82d2dbf: 'readOnly — необовʼязкове поле: стандартно — false (читання й запис).'
  b577cf140e34df31: Указане тут ReadOnly примусово встановить налаштування ReadOnly у VolumeMounts.
  4a6952137f31a4fb: 'Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretFile:
- 069b603fcdedcad3: 'secretFile — необовʼязкове поле: SecretFile — це шлях до вʼязки ключів для User; стандартно — /etc/ceph/user.secret. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/secretRef:
- 6002f7bc54f3adca: 'secretRef — необовʼязкове поле: SecretRef — це посилання на секрет автентифікації для User; стандартно — порожнє значення.'
  cd0eb263e8999d7c: 'Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSPersistentVolumeSource/user:
- 93b7c9c66a17fe29: 'user — необовʼязкове поле: User — це імʼя користувача rados, стандартно — admin. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CephFSVolumeSource/user:
- a6768282db96a2f0: 'user — необовʼязкове поле: User — це імʼя користувача rados, стандартно — admin. Докладніше: https://examples.k8s.io/volumes/cephfs/README.md#how-to-use-it'
io.k8s.api.core.v1.CinderPersistentVolumeSource:
- 75193363f00cedc8: Описує ресурс тому cinder в Openstack.
  166cc3b9d79390ae: Том Cinder повинен існувати до монтування в контейнер.
  7f2988e0df389181: Том також повинен бути в тому самому регіоні, що й kubelet.
  16442d1c4dd3ba3a: Томи Cinder підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.CinderPersistentVolumeSource/fsType:
- 223175397aa84301: fsType — тип файлової системи для монтування.
  7ada77901b2ae659: Має бути типом файлової системи, який підтримує операційна система хоста.
  7351cd6f1f826f6a: 'Приклади: "ext4", "xfs", "ntfs".'
  73c99a9ba0549fa4: Якщо не вказано, неявно вважається "ext4".
  325c78222adf59f6: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/readOnly:
- faed1f8bd82d2dbf: 'readOnly — необовʼязкове поле: стандартно — false (читання й запис).'
  b577cf140e34df31: ReadOnly тут примусово встановлює параметр ReadOnly у VolumeMounts.
  2c619c4637e2fc37: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderPersistentVolumeSource/secretRef:
- fb9825f1bfcc3f7a: 'secretRef — необовʼязкове поле: вказує на обʼєкт секрету, що містить параметри для підключення до OpenStack.'
io.k8s.api.core.v1.CinderPersistentVolumeSource/volumeID:
- bd940c907f7afa53: volumeID використовується для ідентифікації тому в cinder.
  63e71ac62dd19ded: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/fsType:
- 50f337679a77ba3c: fsType — це тип файлової системи для монтування.
  7e42716ffc872c63: Має бути типом файлової системи, який підтримує операційна система хоста.
  5e81f41af6bf9f32: 'Приклади: "ext4", "xfs", "ntfs".'
  0e4608d1be7e5938: Якщо не вказано, неявно вважається "ext4".
  60f2a635a0dad0f6: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/readOnly:
- 0ac7a602d77fd8a7: readOnly стандартно дорівнює false (читання й запис).
  25259df940d19df1: Указане тут ReadOnly примусово встановить налаштування ReadOnly у VolumeMounts.
  e4f529f82588be09: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.CinderVolumeSource/secretRef:
- ffe4db1ebfd829bf: 'secretRef — необовʼязкове поле: указує на обʼєкт секрету з параметрами, що використовуються для підключення до OpenStack.'
io.k8s.api.core.v1.ClientIPConfig:
- ee525345eb9c2b9e: ClientIPConfig представляє налаштування привʼязки сеансу за IP-адресою клієнта.
io.k8s.api.core.v1.ClientIPConfig/timeoutSeconds:
- 5718ac9fbbe8d48f: timeoutSeconds задає тривалість привʼязки сеансу типу ClientIP у секундах.
  00f12432f9508ec1: Значення має бути >0 && <=86400 (1 день), якщо ServiceAffinity == "ClientIP".
  b2fde6721f7cb600: Стандартне значення — 10800 (3 години).
io.k8s.api.core.v1.ClusterTrustBundleProjection:
- 693c3244d7f6060e: ClusterTrustBundleProjection описує, як вибрати набір обʼєктів ClusterTrustBundle і спроєктувати їхній вміст у файлову систему пода.
io.k8s.api.core.v1.ClusterTrustBundleProjection/labelSelector:
- c22dd39e758d0584: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому селектору міток.
  45afae703ee6328c: Діє, лише якщо задано signerName.
  e261e4d22bdc2bdb: Це поле й name є взаємовиключними.
  aa486a650cab2cf2: Якщо не задано, тлумачиться як «не охоплює нічого».
  1b8643d8b81d6320: Якщо задано, але порожнє, тлумачиться як «охоплює все».
io.k8s.api.core.v1.ClusterTrustBundleProjection/name:
- b228068f530c6880: Вибирає один ClusterTrustBundle за імʼям обʼєкта.
  abd3506fd7f42683: Це поле є взаємовиключним із signerName і labelSelector.
io.k8s.api.core.v1.ClusterTrustBundleProjection/optional:
- 871d15b7604bfb5f: Якщо true, не блокувати запуск пода, коли обʼєкти ClusterTrustBundle, на які вказує посилання, недоступні.
  503bec8edc0e33a5: Якщо використовується name, дозволено, щоб названого ClusterTrustBundle не існувало.
  fd33838a6700fb22: Якщо використовується signerName, дозволено, щоб поєднанню signerName і labelSelector не відповідав жоден обʼєкт ClusterTrustBundle.
io.k8s.api.core.v1.ClusterTrustBundleProjection/path:
- fd3fd2c1a0660049: Відносний шлях від кореня тому, за яким потрібно записати набір сертифікатів.
io.k8s.api.core.v1.ClusterTrustBundleProjection/signerName:
- f09cc01d2b9dd192: Вибирає всі обʼєкти ClusterTrustBundle, що відповідають цьому імені підписувача.
  c94b768febc1e564: Це поле й name є взаємовиключними.
  dd05bcacd751f5b3: Вміст усіх вибраних обʼєктів ClusterTrustBundle буде обʼєднано, а дублікати — усунено.
io.k8s.api.core.v1.ComponentCondition:
- fc9a3a33924d3ed0: Інформація про стан компонента.
io.k8s.api.core.v1.ComponentCondition/error:
- 9e25f9503e0bbbca: Код помилки стану компонента.
  26474d097fac7c16: Наприклад, код помилки перевірки справності.
io.k8s.api.core.v1.ComponentCondition/message:
- a5c2c6636865fbd7: Повідомлення про стан компонента.
  8b2546548a523d1b: Наприклад, інформація про перевірку справності.
io.k8s.api.core.v1.ComponentCondition/status:
- 187977b10b099242: Значення стану компонента.
  a02a82a484f96cae: 'Допустимі значення для "Healthy": "True", "False" або "Unknown".'
io.k8s.api.core.v1.ComponentCondition/type:
- 27ff01b9b72df4d3: Тип стану компонента.
  0aa09997df7dba55: 'Допустиме значення: "Healthy"'
io.k8s.api.core.v1.ComponentStatus:
- 12f191211d4ae368: ComponentStatus (і ComponentStatusList) містить інформацію про перевірку кластера.
  1dd91fd443cb862b: 'Застаріло: цей API застарілий у v1.19+'
io.k8s.api.core.v1.ComponentStatus/conditions:
- d6c14dcfc30ddbc5: Список зафіксованих станів компонента
io.k8s.api.core.v1.ComponentStatusList:
- b47807a712039387: Значення всіх станів компонента у вигляді списку обʼєктів ComponentStatus.
  27fe5d61cf22008e: 'Застаріло: цей API застарілий у v1.19+'
io.k8s.api.core.v1.ComponentStatusList/items:
- 40542dc15273a00e: Список обʼєктів ComponentStatus.
io.k8s.api.core.v1.ConfigMap:
- 72c6179accb653aa: ConfigMap містить конфігураційні дані, призначені для використання подами.
io.k8s.api.core.v1.ConfigMap/binaryData:
- 0f97924f59bb587f: BinaryData містить двійкові дані.
  d515a797080c7fb4: Кожен ключ має складатися з літер, цифр, символів '-', '_' або '.'.
  6f7a9787c0dbbb0c: BinaryData може містити послідовності байтів поза діапазоном UTF-8.
  6cced6aaab4ce516: Ключі, що зберігаються в BinaryData, не повинні збігатися з ключами в полі Data; це контролюється під час перевірки.
  843828618ef589d4: Для використання цього поля потрібні apiserver і kubelet версії 1.10+.
io.k8s.api.core.v1.ConfigMap/data:
- 3dca3d816fbdf029: Data містить конфігураційні дані.
  5612bb1e5adf22ea: Кожен ключ має складатися з літер, цифр, символів '-', '_' або '.'.
  9adc8b0635c84529: Для значень із послідовностями байтів не в UTF-8 потрібно використовувати поле BinaryData.
  be14f67179fbaf62: Ключі, що зберігаються в Data, не повинні збігатися з ключами в полі BinaryData; це контролюється під час перевірки.
io.k8s.api.core.v1.ConfigMap/immutable:
- 4dbe2e8ae1e67adb: Immutable зі значенням true гарантує, що дані, які зберігаються в ConfigMap, не можна оновити (змінювати можна лише метадані обʼєкта).
  666dd9f00735e1a7: Якщо значення true не задано, поле можна змінити будь-коли.
  809d8132907b294b: Стандартно — nil.
io.k8s.api.core.v1.ConfigMapEnvSource:
- 534f52843210b50b: ConfigMapEnvSource вибирає обʼєкт ConfigMap, з якого заповнюються змінні середовища.
- cbe8e3791a8de309: Пари «ключ — значення» з поля Data цільового обʼєкта ConfigMap буде подано як змінні середовища.
io.k8s.api.core.v1.ConfigMapEnvSource/optional:
- 883e60d008b4a0d8: Указує, чи обовʼязково має бути визначено ConfigMap
io.k8s.api.core.v1.ConfigMapKeySelector:
- 5432502d2ea8e464: Вибирає ключ з обʼєкта ConfigMap.
io.k8s.api.core.v1.ConfigMapKeySelector/key:
- 33892a6d6ad31168: Ключ, який потрібно вибрати.
io.k8s.api.core.v1.ConfigMapKeySelector/optional:
- bdf3076568ba075a: Указує, чи обовʼязково має бути визначено ConfigMap або його ключ
io.k8s.api.core.v1.ConfigMapList/items:
- fdd455996134b1e0: Items — це список обʼєктів ConfigMap.
io.k8s.api.core.v1.ConfigMapNodeConfigSource:
- d803b07776f73eb4: ConfigMapNodeConfigSource містить інформацію для посилання на ConfigMap як на джерело конфігурації вузла.
  578a496c359bf1de: 'Цей API застарілий, починаючи з 1.22: https://git.k8s.io/enhancements/keps/sig-node/281-dynamic-kubelet-configuration'
io.k8s.api.core.v1.ConfigMapNodeConfigSource/kubeletConfigKey:
- 7e4cdbbaf2db0568: KubeletConfigKey оголошує, який ключ обʼєкта ConfigMap, на який указує посилання, відповідає структурі KubeletConfiguration. Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/name:
- 4cdc48e8cc95ee6b: Name — це metadata.name обʼєкта ConfigMap, на який указує посилання.
  23ddc668d50f918f: Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/namespace:
- 2ad029249e81b446: Namespace — це metadata.namespace обʼєкта ConfigMap, на який указує посилання.
  71623303e3bd7b21: Це поле обовʼязкове в усіх випадках.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/resourceVersion:
- a11cc4467ef5e90f: ResourceVersion — це metadata.ResourceVersion обʼєкта ConfigMap, на який указує посилання.
  f6432abceb7d3e6a: Це поле заборонене в Node.Spec і обовʼязкове в Node.Status.
io.k8s.api.core.v1.ConfigMapNodeConfigSource/uid:
- 129ed9f2add255ed: UID — це metadata.UID обʼєкта ConfigMap, на який указує посилання.
  af5206f1d6969456: Це поле заборонене в Node.Spec і обовʼязкове в Node.Status.
io.k8s.api.core.v1.ConfigMapProjection:
- f1c40b86fbc5f54a: Подає ConfigMap як спроєктований том.
- 52d12cff5878b4be: Вміст поля Data цільового обʼєкта ConfigMap буде подано в спроєктованому томі як файли, іменами яких стануть ключі з поля Data, якщо тільки в елементі items не задано конкретних відповідностей між ключами та шляхами.
  5b4536c13ad19b3e: Зауважте, що це ідентично джерелу тому configmap без стандартного режиму доступу.
io.k8s.api.core.v1.ConfigMapVolumeSource:
- 6bd9cc26f8e60979: Подає ConfigMap як том.
- 20b3d9d589014e08: Вміст поля Data цільового обʼєкта ConfigMap буде подано в томі як файли, іменами яких стануть ключі з поля Data, якщо тільки в елементі items не задано конкретних відповідностей між ключами та шляхами.
  91f5950a08333116: Томи ConfigMap підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.ConfigMapVolumeSource/defaultMode:
- 1d624310c3059c2a: 'defaultMode — необовʼязкове поле: біти режиму доступу, якими стандартно задаються дозволи для створених файлів.'
  fcdb16efdf6c78fe: Має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.
  9dcf235d07c580c0: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  cd5fe1a5c7f36ae6: Стандартно — 0644.
  0d10d98f2d35e07f: Це налаштування не впливає на теки в шляху.
  b7a1402695fba2ea: Воно може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.ConfigMapVolumeSource/items:
- d7e241d50835e33a: Якщо items не вказано, кожну пару «ключ — значення» з поля Data обʼєкта ConfigMap, на який указує посилання, буде спроєктовано в том як файл, імʼям якого є ключ, а вмістом — значення.
  56b8ac482e622677: Якщо вказано, перелічені ключі буде спроєктовано за вказаними шляхами, а неперелічених ключів не буде.
  657b83a3b64c7317: Якщо вказано ключ, якого немає в ConfigMap, налаштування цього тому завершиться помилкою, хіба що його позначено як необовʼязковий.
  8adb5c4339428524: Шляхи мають бути відносними й не можуть містити шлях '..' або починатися з '..'.
io.k8s.api.core.v1.ConfigMapVolumeSource/name:
- 2595d45e743ed5cc: Імʼя обʼєкта, на який указує посилання.
  72ee2981f234f369: Це поле фактично обовʼязкове, але задля зворотної сумісності може бути порожнім.
  ce52dc7eeb625823: Екземпляри цього типу з порожнім значенням у цьому полі майже напевно помилкові.
  e86ae8263fc59bda: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ConfigMapVolumeSource/optional:
- 82c8c4c448f31061: optional указує, чи обовʼязково має бути визначено ConfigMap або його ключі
io.k8s.api.core.v1.Container:
- cfd2457dc3154623: Окремий контейнер застосунку, який потрібно запустити в поді.
io.k8s.api.core.v1.Container/args:
- a9ee0463b5ba3e2b: Аргументи точки входу.
  696bf03bef3faa8f: Якщо їх не вказано, використовується CMD образу контейнера.
  b55f63e4238903d9: Посилання на змінні $(VAR_NAME) розгортаються з використанням середовища контейнера.
  e9bf57b9249b8ba2: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  78038544e245d550: 'Подвійні $$ скорочуються до одного $, що дає змогу екранувати синтаксис $(VAR_NAME): тобто "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  a608ada18b11d6f8: Екрановані посилання ніколи не розгортаються, незалежно від того, існує змінна чи ні.
  3cb589fbcd2665a6: Не можна оновити.
  3043570d33625746: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/command:
- b3417898d7a881b6: Масив точки входу.
  13e181560a21be89: Не виконується в командній оболонці.
  ed247b846b9d8327: Якщо його не вказано, використовується ENTRYPOINT образу контейнера.
  8386a941a9fdb274: Посилання на змінні $(VAR_NAME) розгортаються з використанням середовища контейнера.
  b9c8911c66138220: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  3b8063acefad3970: 'Подвійні $$ скорочуються до одного $, що дає змогу екранувати синтаксис $(VAR_NAME): тобто "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  40e4b696a847be9f: Екрановані посилання ніколи не розгортаються, незалежно від того, існує змінна чи ні.
  a5b066a4a622cfd7: Не можна оновити.
  fa2d0caee0fddd02: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.Container/env:
- 96496d16f1465348: Список змінних середовища, які потрібно задати в контейнері.
  eb1ac86d3b672e69: Не можна оновити.
io.k8s.api.core.v1.Container/envFrom:
- 85e7eed64f9b585b: Список джерел для заповнення змінних середовища в контейнері.
  09f2a21d8006aa1c: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  adce1722331a97c3: Коли ключ є в кількох джерелах, перевагу матиме значення з останнього джерела.
  a2031804d4f94a03: Значення, визначені в Env із таким самим ключем, матимуть перевагу.
  1c126296104f9235: Не можна оновити.
io.k8s.api.core.v1.Container/image:
- 16e6c4949370c099: Імʼя образу контейнера.
  48198846006e2eb3: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб засоби керування конфігурацією вищого рівня могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
io.k8s.api.core.v1.Container/imagePullPolicy:
- 035580c709be0640: Політика завантаження образу.
  621d357b46eefdf7: 'Одне зі значень: Always, Never, IfNotPresent.'
  c45ed09d67c18981: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
  9ad078599e09bfda: Не можна оновити.
  986bb12783f9b39c: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images#updating-images'
- de0b549d7a8312bd: означає, що kubelet завжди намагається завантажити найновіший образ.
  7554271e1d6f017e: Контейнер зазнає збою, якщо завантаження не вдасться.
- 5532dc1a80adccff: означає, що kubelet завантажує образ, якщо його немає на диску.
  bb0235c7356ab22c: Контейнер зазнає збою, якщо образу немає і завантаження не вдасться.
- 84fd402f6cb59b6b: означає, що kubelet ніколи не завантажує образ, а використовує лише локальний образ.
  dcb57722974324fe: Контейнер зазнає збою, якщо образу немає
io.k8s.api.core.v1.Container/lifecycle:
- 3eb06fb2902c870d: Дії, які система керування має виконувати у відповідь на події життєвого циклу контейнера.
  2f6453d851c0e087: Не можна оновити.
io.k8s.api.core.v1.Container/livenessProbe:
- 35a06752748601e1: Періодична проба життєздатності контейнера.
  cc43bcfaa12e2eaa: Якщо проба не вдасться, контейнер буде перезапущено.
  47b4d9e6d491f0a9: Не можна оновити.
  6e701c2d4a958f09: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/name:
- 8a0e193e731feb4d: Імʼя контейнера у форматі DNS_LABEL.
  560035a0d6ea703d: Кожен контейнер у поді повинен мати унікальне імʼя (DNS_LABEL).
  0d1e7c900a15241f: Не можна оновити.
io.k8s.api.core.v1.Container/ports:
- 00c2d25694994ad4: Список портів, які потрібно відкрити в контейнері.
  d86a70ad47c6b99d: Якщо порт тут не вказано, це НЕ заважає йому бути відкритим.
  08dfb4350f936f24: Будь-який порт, що прослуховується на стандартній адресі "0.0.0.0" усередині контейнера, буде доступний із мережі.
  86b2072a46fd95aa: Зміна цього масиву за допомогою strategic merge patch може пошкодити дані.
  74063a01f827feb6: Докладніше див. https://github.com/kubernetes/kubernetes/issues/108255.
  521b653e439259f3: Не можна оновити.
io.k8s.api.core.v1.Container/readinessProbe:
- 754b120055e9d83f: Періодична проба готовності сервісу контейнера.
  efdfd3bfd0cd8d2c: Якщо проба не вдасться, контейнер буде вилучено з точок доступу сервісу.
  b679eb7ba552000a: Не можна оновити.
  108ebea474e4a0a1: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/resizePolicy:
- 04c0fadd54e29f79: Політика зміни розміру ресурсів контейнера.
  0c210db39358e831: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.Container/resources:
- d10ca13e459d24f6: Обчислювальні ресурси, потрібні цьому контейнеру.
  523c24d7dfb081e5: Не можна оновити.
  1dea766ddf9b6f94: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.Container/restartPolicy:
- df943a056140419f: RestartPolicy визначає поведінку перезапуску окремих контейнерів у поді.
  0c1917a390be815e: Це поле перевизначає політику перезапуску рівня пода.
  13b9a3540c66effc: Коли це поле не вказано, поведінку перезапуску визначають політика перезапуску пода й тип контейнера.
  eeda67bce3698c57: 'Крім того, значення "Always" у RestartPolicy для контейнера ініціалізації матиме такий ефект: цей контейнер ініціалізації постійно перезапускатиметься після завершення, доки всі звичайні контейнери не завершать роботу.'
  8984992c2af4a559: Щойно всі звичайні контейнери завершаться, усі контейнери ініціалізації з restartPolicy "Always" буде зупинено.
  56fbccf321f27cfd: Цей життєвий цикл відрізняється від циклу звичайних контейнерів ініціалізації, і такий контейнер часто називають контейнером-супутником ("sidecar").
  9fe89871241306a2: Хоча цей контейнер ініціалізації так само запускається в послідовності контейнерів ініціалізації, перехід до наступного контейнера ініціалізації відбувається без очікування на його завершення.
  eea4877c0fecd51f: Натомість наступний контейнер ініціалізації запускається відразу після запуску цього контейнера ініціалізації або після успішного завершення startupProbe, якщо така проба є.
io.k8s.api.core.v1.Container/restartPolicyRules:
- fa6209c2b264681d: Містить список правил, які перевіряються, щоб визначити, чи слід перезапустити контейнер після його завершення.
  a2977941356982aa: Правила перевіряються по порядку.
  b966f2ecb85087dd: Щойно правило відповідає умові завершення контейнера, решта правил ігнорується.
  61226774981f7b47: Якщо жодне правило не відповідає умові завершення контейнера, політика перезапуску рівня контейнера визначає, чи буде контейнер перезапущено.
  3e799afa16d7d3a3: 'Обмеження для правил:'
- 28ffa5b54f05758e: Дозволено щонайбільше 20 правил.
- f19a68e61743f51f: Правила можуть мати однакову дію.
- d8a7d73eb8645913: Перевірки не забороняють ідентичних правил.
- d465f7cdee5b466d: Коли правила вказано, контейнер ПОВИНЕН явно задавати RestartPolicy, навіть якщо це значення збігається з RestartPolicy пода.
io.k8s.api.core.v1.Container/securityContext:
- 28ae5510f7145855: SecurityContext визначає параметри безпеки, з якими слід запускати контейнер.
  5c03c5dc88448c36: Якщо задано, поля SecurityContext перевизначають відповідні поля PodSecurityContext.
  7d651ab3027f5f7f: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
io.k8s.api.core.v1.Container/startupProbe:
- 504336f9fe35719d: StartupProbe указує, що под успішно ініціалізовано.
  9e3e2914b1735037: Якщо вказано, жодні інші проби не виконуються, доки ця не завершиться успішно.
  f329be1c27aedc8f: Якщо ця проба не вдасться, под буде перезапущено так само, як у разі невдачі livenessProbe.
  26e092d4ddf32d71: Це дає змогу задати на початку життєвого циклу пода, коли завантаження даних або прогрівання кешу може тривати довго, інші параметри проби, ніж під час усталеної роботи.
  cc5c376189a47757: Це поле не можна оновити.
  308c03939bcc7fed: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Container/stdin:
- 4b55e56b502f2fa1: Чи має цей контейнер виділяти буфер для stdin у середовищі виконання контейнерів.
  5057cda960d1a97f: Якщо не задано, читання зі stdin у контейнері завжди повертатиме EOF.
  89e8a61c80583100: Стандартно — false.
io.k8s.api.core.v1.Container/stdinOnce:
- aef998b4fbbe39c8: Чи має середовище виконання контейнерів закривати канал stdin після того, як його було відкрито одним приєднанням.
  06871e13c3c36497: Коли stdin дорівнює true, потік stdin залишатиметься відкритим протягом кількох сеансів приєднання.
  34f107bb3cda63f6: Якщо для stdinOnce задано true, stdin відкривається під час запуску контейнера, є порожнім, доки перший клієнт не приєднається до stdin, а потім залишається відкритим і приймає дані, доки клієнт не відʼєднається; після цього stdin закривається й залишається закритим до перезапуску контейнера.
  08ccd3c457543799: Якщо цей прапорець дорівнює false, процес контейнера, що читає зі stdin, ніколи не отримає EOF.
  0e0617a7cd88bff6: Стандартно — false
io.k8s.api.core.v1.Container/terminationMessagePath:
- 2cf2f35b1825b52c: 'Необовʼязково: шлях, за яким у файлову систему контейнера монтується файл, куди буде записано повідомлення про завершення роботи контейнера.'
  b052280b6207dd1c: Передбачається, що записане повідомлення буде коротким підсумковим статусом, як-от повідомленням про невдалу перевірку твердження (assertion).
  d90f049c7466a070: Вузол обріже його, якщо воно перевищує 4096 байтів.
  8557d5fcb761c863: Загальну довжину повідомлень усіх контейнерів буде обмежено до 12 КБ.
  2fd5064a39a7d65a: Стандартно — /dev/termination-log.
  84d701c84c651b77: Не можна оновити.
io.k8s.api.core.v1.Container/terminationMessagePolicy:
- 9e358be5bd309fed: Указує, як слід заповнювати повідомлення про завершення роботи.
  8da97ad642db07ff: File використовуватиме вміст terminationMessagePath для заповнення повідомлення в статусі контейнера як у разі успіху, так і в разі збою.
  b93ed3fbd361e060: FallbackToLogsOnError використовуватиме останній фрагмент журналу контейнера, якщо файл повідомлення про завершення роботи порожній і контейнер завершився з помилкою.
  d5c7992447329734: Вивід журналу обмежено 2048 байтами або 80 рядками, залежно від того, що менше.
  93176066bbff83cd: Стандартно — File.
  a64dfcb1558681f4: Не можна оновити.
- 7a8529985eb2e458: читатиме найновіший вміст журналів контейнера для повідомлення в статусі контейнера, коли контейнер завершується з помилкою, а terminationMessagePath не має вмісту.
- bd0cf53c91748534: 'це стандартна поведінка: коли контейнер завершується, повідомленням у його статусі стає вміст terminationMessagePath цього контейнера.'
io.k8s.api.core.v1.Container/tty:
- 9d3196857ff5fc26: Чи має цей контейнер виділяти для себе TTY; також потрібно, щоб 'stdin' дорівнювало true.
  6097187ad6960603: Стандартно — false.
io.k8s.api.core.v1.Container/volumeDevices:
- b4b4331e86b57de8: volumeDevices — це список блокових пристроїв, які використовуватиме контейнер.
io.k8s.api.core.v1.Container/volumeMounts:
- 3791b0468f731f13: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  3d0b49ec9e2bbf7c: Не можна оновити.
io.k8s.api.core.v1.Container/workingDir:
- 25ee655d5fefe509: Робоча тека контейнера.
  055f45eec653efd0: Якщо не вказано, буде використано стандартне значення середовища виконання контейнерів, яке може бути налаштовано в образі контейнера.
  b39b3c20d22f306a: Не можна оновити.
io.k8s.api.core.v1.ContainerExtendedResourceRequest:
- 8a3a5ecb216808f9: ContainerExtendedResourceRequest зіставляє імʼя контейнера та імʼя розширеного ресурсу з імʼям запиту пристрою.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/containerName:
- 2dffaf26eb2046f2: Імʼя контейнера, який запитує ресурси.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/requestName:
- d7352871b5f18f51: Імʼя того запиту в спеціальному ResourceClaim, який відповідає розширеному ресурсу.
io.k8s.api.core.v1.ContainerExtendedResourceRequest/resourceName:
- b498a2459c40107e: Імʼя того розширеного ресурсу в цьому контейнері, який забезпечується через DRA.
io.k8s.api.core.v1.ContainerImage:
- fd22fbabd98f1210: Описує образ контейнера
io.k8s.api.core.v1.ContainerImage/names:
- 5c9cdc9a8c5f5605: Імена, під якими відомий цей образ.
  995e988d437a25d7: Наприклад, ["kubernetes.example/hyperkube:v1.0.7", "cloud-vendor.registry.example/cloud-vendor/hyperkube:v1.0.7"]
io.k8s.api.core.v1.ContainerImage/sizeBytes:
- aecb314abb1c38f4: Розмір образу в байтах.
io.k8s.api.core.v1.ContainerPort:
- 4b5e144326022c59: ContainerPort описує мережевий порт в окремому контейнері.
io.k8s.api.core.v1.ContainerPort/containerPort:
- ca981b868f1c5fa9: Номер порту, який потрібно відкрити на IP-адресі пода.
  d6fbe72590b30434: Це має бути допустимий номер порту, 0 < x < 65536.
io.k8s.api.core.v1.ContainerPort/hostIP:
- 0433a9247950b4b2: До якої IP-адреси хоста привʼязати зовнішній порт.
io.k8s.api.core.v1.ContainerPort/hostPort:
- a5426aa9ddb21e11: Номер порту, який потрібно відкрити на хості.
  d631dd5c1857cb58: Якщо вказано, це має бути допустимий номер порту, 0 < x < 65536.
  3913a57de832059a: Якщо вказано HostNetwork, це значення має збігатися з ContainerPort.
  2891aca9e3c02a6e: Більшості контейнерів це не потрібно.
io.k8s.api.core.v1.ContainerPort/name:
- 11b9139438eb228a: Якщо вказано, значення має бути у форматі IANA_SVC_NAME та унікальним у межах пода.
  9529c9a4286a263e: Кожен іменований порт у поді повинен мати унікальне імʼя.
  c9dc725fcfd04a8a: Імʼя порту, на яке можуть посилатися сервіси.
io.k8s.api.core.v1.ContainerPort/protocol:
- c5ff20ef6c41838c: Протокол порту.
  07d8a96542011c94: Має бути UDP, TCP або SCTP.
  3dd881569da84afe: Стандартно — "TCP".
io.k8s.api.core.v1.ContainerResizePolicy:
- f6555dcd288619ee: ContainerResizePolicy описує політику зміни розміру ресурсу контейнера.
io.k8s.api.core.v1.ContainerResizePolicy/resourceName:
- e3a5179b805bc511: Імʼя ресурсу, до якого застосовується ця політика зміни розміру ресурсу.
  7c87d95b649a71fb: 'Підтримувані значення: cpu, memory.'
io.k8s.api.core.v1.ContainerResizePolicy/restartPolicy:
- 5b5af7c8269f2307: Політика перезапуску, що застосовується в разі зміни розміру вказаного ресурсу.
  9e9ab0449770e48d: Якщо не вказано, стандартно — NotRequired.
io.k8s.api.core.v1.ContainerRestartRule:
- 130eac4ec3d96438: ContainerRestartRule описує, як обробляється завершення контейнера.
io.k8s.api.core.v1.ContainerRestartRule/action:
- 1b1f7280493d67dd: Визначає дію, що виконується після завершення контейнера, якщо вимоги задоволено.
  5a879137e607dac8: Єдине можливе значення — "Restart", тобто перезапустити контейнер.
io.k8s.api.core.v1.ContainerRestartRule/exitCodes:
- ca208e8a2341cfde: Описує коди завершення, які перевіряються, коли контейнер завершується.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes:
- 2585f8280030519b: ContainerRestartRuleOnExitCodes описує умову обробки завершеного контейнера на основі його кодів завершення.
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/operator:
- 230ace118b060f7b: Описує відношення між кодами завершення контейнера та вказаними значеннями.
  b544e98700b613e9: 'Можливі значення:'
- 929344655c02529b: 'In: вимогу задоволено, якщо код завершення контейнера входить до набору вказаних значень.'
- 7a0d173eb25d4605: 'NotIn: вимогу задоволено, якщо код завершення контейнера не входить до набору вказаних значень.'
io.k8s.api.core.v1.ContainerRestartRuleOnExitCodes/values:
- 7094f8f388fbc896: Визначає набір значень, з якими звіряються коди завершення контейнера.
  c7b0f474ad0c789e: Дозволено щонайбільше 255 елементів.
io.k8s.api.core.v1.ContainerState:
- d6a14f067a96d8f3: ContainerState містить можливий стан контейнера.
  684ae4a8b33883c8: Можна вказати лише одне з його полів.
  d027623ac9430ec2: Якщо жодного з них не вказано, стандартним є ContainerStateWaiting.
io.k8s.api.core.v1.ContainerState/running:
- c6906ff08bc39a13: Подробиці про контейнер, що працює
io.k8s.api.core.v1.ContainerState/terminated:
- 0e09fe2d5bad5a7d: Подробиці про контейнер, що завершив роботу
io.k8s.api.core.v1.ContainerState/waiting:
- ec6208279572b9d1: Подробиці про контейнер, що очікує
io.k8s.api.core.v1.ContainerStateRunning:
- 36338197558b3bc9: ContainerStateRunning — це стан контейнера, що працює.
io.k8s.api.core.v1.ContainerStateRunning/startedAt:
- 947c3fac7e616708: Час останнього (пере)запуску контейнера
io.k8s.api.core.v1.ContainerStateTerminated:
- e7c43f3c8706b5a9: ContainerStateTerminated — це стан контейнера, що завершив роботу.
io.k8s.api.core.v1.ContainerStateTerminated/containerID:
- 3105691141b7ded2: Ідентифікатор контейнера у форматі '<type>://<container_id>'
io.k8s.api.core.v1.ContainerStateTerminated/exitCode:
- ac5d7efcfdcaf52b: Код, з яким контейнер востаннє завершив роботу
io.k8s.api.core.v1.ContainerStateTerminated/finishedAt:
- 42d446ec64608f2b: Час, коли контейнер востаннє завершив роботу
io.k8s.api.core.v1.ContainerStateTerminated/message:
- 040b2332710f897b: Повідомлення щодо останнього завершення роботи контейнера
io.k8s.api.core.v1.ContainerStateTerminated/reason:
- d0009c8b543f80b2: (Коротка) причина останнього завершення роботи контейнера
io.k8s.api.core.v1.ContainerStateTerminated/signal:
- 6c4e42efa53e000f: Сигнал останнього завершення роботи контейнера
io.k8s.api.core.v1.ContainerStateTerminated/startedAt:
- 7d0187a53cf06399: Час, коли почалося попереднє виконання контейнера
io.k8s.api.core.v1.ContainerStateWaiting:
- 98bf2bdf338ca9a5: ContainerStateWaiting — це стан очікування контейнера.
io.k8s.api.core.v1.ContainerStateWaiting/message:
- ae84044bb87913bc: Повідомлення про те, чому контейнер ще не працює.
io.k8s.api.core.v1.ContainerStateWaiting/reason:
- d762cc3a0bcbfe2a: (Коротка) причина, з якої контейнер ще не працює.
io.k8s.api.core.v1.ContainerStatus:
- f3c941337a3e98b4: ContainerStatus містить подробиці про поточний статус цього контейнера.
io.k8s.api.core.v1.ContainerStatus/allocatedResources:
- b6c725d402d10472: AllocatedResources описує обчислювальні ресурси, які вузол виділив для цього контейнера.
  19407dbaaca7bae0: Kubelet установлює для цього поля значення Container.Resources.Requests після успішного допуску пода та після успішного допуску бажаної зміни розміру пода.
io.k8s.api.core.v1.ContainerStatus/allocatedResourcesStatus:
- f6864e88196bfb68: AllocatedResourcesStatus описує статус різних ресурсів, виділених для цього пода.
io.k8s.api.core.v1.ContainerStatus/containerID:
- 5b3f7fdbcc9a1920: ContainerID — це ідентифікатор контейнера у форматі '<type>://<container_id>'.
  9f8ff6aeffdb0b15: Тут type — ідентифікатор середовища виконання контейнерів, який повертає виклик Version з CRI API (наприклад, "containerd").
io.k8s.api.core.v1.ContainerStatus/image:
- 283191d9c830885f: Image — це імʼя образу контейнера, з якого працює контейнер.
  c10c81be0d756b31: Образ контейнера може не збігатися з образом, використаним у PodSpec, оскільки його могло визначити середовище виконання.
  a1d1b558babe84a5: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images.'
io.k8s.api.core.v1.ContainerStatus/imageID:
- 07f3ce4c97672b88: ImageID — це ідентифікатор образу контейнера.
  fbd4f130bc51101f: Ідентифікатор образу може не збігатися з ідентифікатором образу, використаного в PodSpec, оскільки його могло визначити середовище виконання.
io.k8s.api.core.v1.ContainerStatus/lastState:
- c91306a2dd9d1393: LastTerminationState містить стан контейнера під час останнього завершення роботи, щоб полегшити діагностику аварійних зупинок і перезапусків контейнера.
  097ec0995d2b9ea7: Це поле не заповнюється, якщо контейнер усе ще працює, а RestartCount дорівнює 0.
io.k8s.api.core.v1.ContainerStatus/name:
- f9ec1d5514d3caa2: Name — це DNS_LABEL, що є унікальним імʼям контейнера.
  7a2107ce93c0e7f6: Кожен контейнер у поді повинен мати імʼя, унікальне серед контейнерів усіх типів.
  a07fbfade4776498: Не можна оновити.
io.k8s.api.core.v1.ContainerStatus/ready:
- f4fe646429e3e046: Ready указує, чи проходить контейнер наразі перевірку готовності.
  fa7974aa17327e3e: Значення змінюватиметься в міру виконання проб готовності.
  25a7dd8dc3c5c797: Якщо проб готовності не вказано, це поле стандартно дорівнює true, щойно контейнер повністю запуститься (див. поле Started).
- f4d9de23ee4c0916: Як правило, за цим значенням визначають, чи готовий контейнер приймати трафік.
io.k8s.api.core.v1.ContainerStatus/resources:
- 622815a84b30bc3b: Resources описує запити й ліміти обчислювальних ресурсів, успішно застосовані до запущеного контейнера після його запуску або успішної зміни розміру.
io.k8s.api.core.v1.ContainerStatus/restartCount:
- 2edbda434182b1ed: RestartCount містить кількість перезапусків контейнера.
  9a6ed7e55a67b4c4: Kubelet намагається завжди збільшувати це значення, але трапляється, що стан може бути втрачено через перезапуски вузла, і тоді значення може скинутися до 0.
  be44251f4c049ff5: Значення ніколи не буває відʼємним.
io.k8s.api.core.v1.ContainerStatus/started:
- 9124839cea03bf95: Started указує, чи завершив контейнер свій хук життєвого циклу postStart і чи пройшов пробу запуску.
  cc4483705b5dc6ce: Спочатку дорівнює false і стає true після того, як startupProbe визнано успішною.
  43a9d6f289060ec5: Скидається до false, коли контейнер перезапускається або якщо kubelet тимчасово втрачає стан.
  2d5b6114b95695f0: В обох випадках проби запуску виконуватимуться знову.
  5cfafb9f02edee91: Завжди дорівнює true, коли startupProbe не визначено, а контейнер працює й пройшов хук життєвого циклу postStart.
  76e9a4fd43eb5c1f: Значення null потрібно трактувати так само, як false.
io.k8s.api.core.v1.ContainerStatus/state:
- e633350625894119: State містить подробиці про поточний стан контейнера.
io.k8s.api.core.v1.ContainerStatus/stopSignal:
- e9ee8cd722f8f44e: StopSignal повідомляє фактичний сигнал зупинки для цього контейнера
io.k8s.api.core.v1.ContainerStatus/user:
- 314988ba4bfaea19: User містить інформацію про ідентичність користувача, початково призначену першому процесу контейнера
io.k8s.api.core.v1.ContainerStatus/volumeMounts:
- 94bd4b632d9c88f2: Статус монтувань томів.
io.k8s.api.core.v1.ContainerUser:
- d050bfa60ec773fb: ContainerUser містить інформацію про ідентичність користувача
io.k8s.api.core.v1.ContainerUser/linux:
- 7062e0262d816f36: Linux містить інформацію про ідентичність користувача, початково призначену першому процесу контейнерів у Linux.
  94f7ba9c152f2e29: Зауважте, що фактичну ідентичність під час роботи може бути змінено, якщо процес має для цього достатньо привілеїв.
io.k8s.api.core.v1.DaemonEndpoint:
- 06062dffaa42af5c: DaemonEndpoint містить інформацію про одну точку доступу демона.
io.k8s.api.core.v1.DaemonEndpoint/Port:
- 6d8456a13b83dfd7: Номер порту цієї точки доступу.
io.k8s.api.core.v1.DownwardAPIProjection:
- 78b8c9a675e8cb2b: Описує інформацію downward API для розміщення в спроєктованому томі.
  c9e57c02cf9b5d0d: Зауважте, що це ідентично джерелу тому downwardAPI без стандартного режиму доступу.
io.k8s.api.core.v1.DownwardAPIProjection/items:
- d66037294bdbc7ea: Items — це список файлів DownwardAPIVolume
io.k8s.api.core.v1.DownwardAPIVolumeFile:
- 9c179b3243cc0d6e: DownwardAPIVolumeFile містить інформацію для створення файлу, що містить поле пода
io.k8s.api.core.v1.DownwardAPIVolumeFile/fieldRef:
- 90471fd6f6950cce: 'Обовʼязково: вибирає поле пода; підтримуються лише annotations, labels, name, namespace і uid.'
io.k8s.api.core.v1.DownwardAPIVolumeFile/mode:
- 5e1d535890ccd1c9: 'Необовʼязково: біти режиму доступу, якими задаються дозволи для цього файлу; має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.'
  9cfb667f4504d929: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  750dd2834f344886: Якщо не вказано, буде використано defaultMode цього тому.
  641d3100a79b95d3: Це налаштування може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.DownwardAPIVolumeFile/path:
- dffa5a3f9b444a38: 'Обовʼязково: Path — це відносний шлях до файлу, який буде створено.'
  643d797237a5b5d0: Не повинен бути абсолютним або містити шлях '..'.
  de5878643b9f0110: Має бути в кодуванні utf-8.
  47d8e7e457293dd9: Перший елемент відносного шляху не повинен починатися з '..'
io.k8s.api.core.v1.DownwardAPIVolumeFile/resourceFieldRef:
- 8a3f0d048e8f9c71: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, requests.cpu і requests.memory).'
io.k8s.api.core.v1.DownwardAPIVolumeSource:
- 512353ee485a013d: DownwardAPIVolumeSource описує том, що містить інформацію downward API.
  b4adb4e0e8a7e895: Томи downward API підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.DownwardAPIVolumeSource/defaultMode:
- c8d11139e14fbcb6: 'Необовʼязково: біти режиму доступу, які стандартно використовуються для створених файлів.'
  0d18cf5b16b7125a: 'Необовʼязково: біти режиму доступу, якими стандартно задаються дозволи для створених файлів.'
  c1e6e1bbf152e814: Має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.
  68acdffd4aefc8ca: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  ac1c5a9fb492e9d8: Стандартно — 0644.
  12657a2a16aabdef: Це налаштування не впливає на теки в шляху.
  7d687e90035ce4ba: Воно може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.DownwardAPIVolumeSource/items:
- f68c325dee367863: Items — це список файлів тому downward API
io.k8s.api.core.v1.EmptyDirVolumeSource:
- bde37ac60d5272a5: Описує порожню теку для пода.
  e13b601fbf102e86: Томи з порожньою текою підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.EmptyDirVolumeSource/medium:
- 21aae9ca3607ce98: medium указує, на носії якого типу слід розмістити цю теку.
  62c04fc275623e3c: Стандартно — "", що означає використання стандартного носія вузла.
  1f6fe395eb564d0c: Має бути порожнім рядком (стандартно) або Memory.
  ce8d57a5d228f6f8: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EmptyDirVolumeSource/sizeLimit:
- 87163cb69f803b5f: sizeLimit — це загальний обсяг локального сховища, потрібний для цього тому EmptyDir.
  eb9baa24b5db8c30: Ліміт розміру діє і тоді, коли носієм є памʼять.
  d6e0a017a9c2427d: 'Максимальне використання для EmptyDir у памʼяті дорівнюватиме меншому з двох значень: указаного тут SizeLimit і суми лімітів памʼяті всіх контейнерів у поді.'
  0d99f900e648f2aa: Стандартно — nil, тобто ліміт не визначено.
  9713f3d180c691c6: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.EndpointAddress:
- 0c70c9e746c88b11: EndpointAddress — це кортеж, що описує одну IP-адресу.
  2e3ae955398918a7: 'Застаріло: цей API застарілий у v1.33+.'
io.k8s.api.core.v1.EndpointAddress/hostname:
- 8d7f98b68fecb259: Імʼя хоста цієї точки доступу
io.k8s.api.core.v1.EndpointAddress/ip:
- db09cc4ada14cc22: IP-адреса цієї точки доступу.
  62ebb8353c28ca7b: Не може бути адресою loopback (127.0.0.0/8 або ::1), link-local (169.254.0.0/16 або fe80::/10) чи груповою адресою link-local (224.0.0.0/24 або ff02::/16).
io.k8s.api.core.v1.EndpointAddress/nodeName:
- db60cffbff866c28: 'Необовʼязково: вузол, на якому розміщено цю точку доступу.'
  a18fca499e7d2a86: За цим полем можна визначити точки доступу, локальні для вузла.
io.k8s.api.core.v1.EndpointAddress/targetRef:
- 7f76bf8735b9815f: Посилання на обʼєкт, що надає точку доступу.
io.k8s.api.core.v1.EndpointPort:
- af1c56beaddce00e: EndpointPort — це кортеж, що описує один порт.
  c49caef7285a4327: 'Застаріло: цей API застарілий у v1.33+.'
io.k8s.api.core.v1.EndpointPort/name:
- 74241d81ba25463a: Імʼя цього порту.
  3bd170d95db3bcf1: Воно має збігатися з полем 'name' у відповідному ServicePort.
  f125507417c18d13: Має бути DNS_LABEL.
  5768bcc5a8528cf0: Необовʼязкове лише тоді, коли визначено один порт.
io.k8s.api.core.v1.EndpointPort/port:
- fae8e68f71f74636: Номер порту точки доступу.
io.k8s.api.core.v1.EndpointPort/protocol:
- 25faf8a30124e990: IP-протокол для цього порту.
  ce5316bb61450a3c: Має бути UDP, TCP або SCTP.
  c4eaac7f117654e6: Стандартно — TCP.
io.k8s.api.core.v1.EndpointSubset:
- 635aff7b626104b0: EndpointSubset — це група адрес зі спільним набором портів.
  1ace502a98bf4231: Розгорнута множина точок доступу є декартовим добутком Addresses x Ports.
  fc6625a148e5e6bf: 'Наприклад, якщо задано:'
- ffd5c54479ae49cd: 'Отриману множину точок доступу можна подати так:'
- 37cdd3cb38bc3208: 'Застаріло: цей API застарілий у v1.33+.'
io.k8s.api.core.v1.EndpointSubset/addresses:
- 0964390bd450ead9: IP-адреси, які надають відповідні порти й позначені як готові.
  6b18960dad930e4b: Ці точки доступу слід вважати безпечними для використання балансувальниками навантаження та клієнтами.
io.k8s.api.core.v1.EndpointSubset/notReadyAddresses:
- 2f1ea3e802622b85: IP-адреси, які надають відповідні порти, але наразі не позначені як готові, бо ще не завершили запуск, нещодавно не пройшли перевірку готовності або нещодавно не пройшли перевірку життєздатності.
io.k8s.api.core.v1.EndpointSubset/ports:
- 00178e1529a6721b: Номери портів, доступних на відповідних IP-адресах.
io.k8s.api.core.v1.Endpoints:
- 1abfd6fe749e6c6f: Endpoints — це набір точок доступу, які реалізують власне сервіс.
  54d6d8c8e29d6a95: 'Приклад:'
- d7fdb3580a5fdfb9: Endpoints — це API, збережений задля сумісності, і він містить інформацію не про всі можливості Service.
  b685a0bdc0c86ec1: Щоб отримати повну інформацію про точки доступу Service, використовуйте discoveryv1.EndpointSlice.
- 37cdd3cb38bc3208: 'Застаріло: цей API застарілий у v1.33+.'
  dfb06b460fa521a0: Використовуйте discoveryv1.EndpointSlice.
io.k8s.api.core.v1.Endpoints/subsets:
- b94a0b61ad21c0f1: Множина всіх точок доступу є обʼєднанням усіх підмножин.
  91c7ab0952dd31b8: Адреси розподіляються між підмножинами відповідно до спільних для них IP-адрес.
  188e17ff065a65f1: Якщо одна адреса має кілька портів, частина яких готова, а частина — ні (бо вони належать різним контейнерам), ця адреса відображатиметься в різних підмножинах для різних портів.
  f340335c75202002: Жодна адреса не зʼявиться одночасно в Addresses і NotReadyAddresses тієї самої підмножини.
  21a7efe3c978bb34: Набори адрес і портів, з яких складається сервіс.
io.k8s.api.core.v1.EndpointsList:
- 04b52afaaf2e05b2: EndpointsList — це список точок доступу.
  030a90453d29a68b: 'Застаріло: цей API застарілий у v1.33+.'
io.k8s.api.core.v1.EndpointsList/items:
- 0b693279770f62c2: Список точок доступу.
io.k8s.api.core.v1.EnvFromSource:
- 3ae987f9c519025d: EnvFromSource описує джерело набору обʼєктів ConfigMap або Secret
io.k8s.api.core.v1.EnvFromSource/configMapRef:
- 7e534cb250a65d5b: Обʼєкт ConfigMap, з якого потрібно вибирати
io.k8s.api.core.v1.EnvFromSource/prefix:
- 179dbcaa53c8214c: Необовʼязковий текст, що додається на початку імені кожної змінної середовища.
  3c0806423550c826: Може складатися з будь-яких друкованих символів ASCII, крім '='.
io.k8s.api.core.v1.EnvFromSource/secretRef:
- 94622e6a9786bab1: Обʼєкт Secret, з якого потрібно вибирати
io.k8s.api.core.v1.EnvVar:
- 045b54abb9ab98c3: EnvVar описує змінну середовища, наявну в контейнері.
io.k8s.api.core.v1.EnvVar/name:
- c1e71296f1245502: Імʼя змінної середовища.
  22fbf394f069d3cc: Може складатися з будь-яких друкованих символів ASCII, крім '='.
io.k8s.api.core.v1.EnvVar/value:
- 7c1dd57070e8439e: Посилання на змінні $(VAR_NAME) розгортаються з використанням раніше визначених змінних середовища в контейнері та будь-яких змінних середовища сервісів.
  38c589f994a1d840: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  f776561ff79988f3: 'Подвійні $$ скорочуються до одного $, що дає змогу екранувати синтаксис $(VAR_NAME): тобто "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  66d34fa933acd32c: Екрановані посилання ніколи не розгортаються, незалежно від того, існує змінна чи ні.
  324f65f0d89a2351: Стандартно — "".
io.k8s.api.core.v1.EnvVar/valueFrom:
- 499af4fa3948e552: Джерело значення змінної середовища.
  654af39ec6330349: Не можна використовувати, якщо поле value не порожнє.
io.k8s.api.core.v1.EnvVarSource:
- 82a802cbcc3b925a: EnvVarSource описує джерело значення для EnvVar.
io.k8s.api.core.v1.EnvVarSource/configMapKeyRef:
- f4b7c04db68d3086: Вибирає ключ обʼєкта ConfigMap.
io.k8s.api.core.v1.EnvVarSource/fieldRef:
- c9bef0ccdb8574e7: 'Вибирає поле пода: підтримуються metadata.name, metadata.namespace, `metadata.labels[''<KEY>'']`, `metadata.annotations[''<KEY>'']`, spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.'
io.k8s.api.core.v1.EnvVarSource/fileKeyRef:
- 136577155b3027ec: FileKeyRef вибирає ключ із файлу змінних середовища.
  c3f17b473e96a319: Потребує ввімкненої функціональної можливості EnvFiles.
io.k8s.api.core.v1.EnvVarSource/resourceFieldRef:
- 34f0f72524823655: 'Вибирає ресурс контейнера: наразі підтримуються лише ліміти й запити ресурсів (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory і requests.ephemeral-storage).'
io.k8s.api.core.v1.EnvVarSource/secretKeyRef:
- e4850c1753ca3370: Вибирає ключ секрету в просторі імен пода
io.k8s.api.core.v1.EphemeralContainer:
- 715c26ec6a360920: EphemeralContainer — це тимчасовий контейнер, який можна додати до наявного пода для ініційованих користувачем дій, як-от налагодження.
  803da4ca9511f790: Ефемерні контейнери не мають гарантій щодо ресурсів чи планування, і їх не буде перезапущено, коли вони завершаться або коли под буде вилучено чи перезапущено.
  3b94849abaee3418: kubelet може виселити под, якщо через ефемерний контейнер под перевищить виділені йому ресурси.
- c59b178543b21f12: Щоб додати ефемерний контейнер, використовуйте підресурс ephemeralcontainers наявного пода.
  8ab03c6c992f24fa: Ефемерні контейнери не можна вилучати чи перезапускати.
io.k8s.api.core.v1.EphemeralContainer/args:
- a9ee0463b5ba3e2b: Аргументи точки входу.
  f02fe73ed363de57: Якщо їх не вказано, використовується CMD образу.
  7bc465bb02633361: Посилання на змінні $(VAR_NAME) розгортаються з використанням середовища контейнера.
  d64c7e5a9feb354f: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  88c1097f5d25f1bd: 'Подвійні $$ скорочуються до одного $, що дає змогу екранувати синтаксис $(VAR_NAME): тобто "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  eac7eac1a606fb96: Екрановані посилання ніколи не розгортаються, незалежно від того, існує змінна чи ні.
  a19848cdc377a035: Не можна оновити.
  06c61af4c6b54df2: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/command:
- b3417898d7a881b6: Масив точки входу.
  13e181560a21be89: Не виконується в командній оболонці.
  880eddf0c3c2ff61: Якщо його не вказано, використовується ENTRYPOINT образу.
  67ae184ad9b7c9b4: Посилання на змінні $(VAR_NAME) розгортаються з використанням середовища контейнера.
  bfb6aba540c81aca: Якщо значення змінної не вдається визначити, посилання у вхідному рядку залишиться без змін.
  ad074ace9af33f86: 'Подвійні $$ скорочуються до одного $, що дає змогу екранувати синтаксис $(VAR_NAME): тобто "$$(VAR_NAME)" дасть рядковий літерал "$(VAR_NAME)".'
  431518bcdf8d4b47: Екрановані посилання ніколи не розгортаються, незалежно від того, існує змінна чи ні.
  88246d0778c0c8b3: Не можна оновити.
  0024e2fc0fe0ad1e: 'Докладніше: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#running-a-command-in-a-shell'
io.k8s.api.core.v1.EphemeralContainer/image:
- 16e6c4949370c099: Імʼя образу контейнера.
  3ca5cb05c90baedb: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images'
io.k8s.api.core.v1.EphemeralContainer/lifecycle:
- 4ac9a1bfd9488d7b: Lifecycle не дозволено для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/livenessProbe:
- 70af1e1c57c55882: Проби не дозволено для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/name:
- 2793abc6443b876c: Імʼя ефемерного контейнера у форматі DNS_LABEL.
  b4f25f7158c4df3a: Це імʼя має бути унікальним серед усіх контейнерів, контейнерів ініціалізації та ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/ports:
- 5e18722bfe0e9455: Порти не дозволено для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/resizePolicy:
- 04c0fadd54e29f79: Політика зміни розміру ресурсів контейнера.
io.k8s.api.core.v1.EphemeralContainer/resources:
- b835a5f982d8e962: Ресурси не дозволено задавати для ефемерних контейнерів.
  3384508bb41a1658: Ефемерні контейнери використовують вільні ресурси, уже виділені поду.
io.k8s.api.core.v1.EphemeralContainer/restartPolicy:
- 55ed73cbc4ca930e: Політика перезапуску контейнера, що керує поведінкою перезапуску кожного контейнера в поді.
  4134b5bee6f2b7cd: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/restartPolicyRules:
- fa6209c2b264681d: Містить список правил, які перевіряються, щоб визначити, чи слід перезапустити контейнер після його завершення.
  54d1a6b07df7b550: Це поле не можна задавати для ефемерних контейнерів.
io.k8s.api.core.v1.EphemeralContainer/securityContext:
- e45b98b0b12a179c: 'Необовʼязково: SecurityContext визначає параметри безпеки, з якими слід запускати ефемерний контейнер.'
  5c9d5092a5377301: Якщо задано, поля SecurityContext перевизначають відповідні поля PodSecurityContext.
io.k8s.api.core.v1.EphemeralContainer/targetContainerName:
- 6f44ddc4987adb46: Якщо задано — імʼя контейнера з PodSpec, на який націлено цей ефемерний контейнер.
  e253ec378ecb0544: Ефемерний контейнер буде запущено в просторах імен (IPC, PID тощо) цього контейнера.
  29ae0fdc17f7cbb8: Якщо не задано, ефемерний контейнер використовує простори імен, налаштовані в специфікації пода.
- d9678bc0393b662b: Середовище виконання контейнерів має підтримувати цю функцію.
  0f8a7e9cedaf3cde: Якщо середовище виконання не підтримує націлювання на простори імен, результат задання цього поля не визначено.
io.k8s.api.core.v1.EphemeralContainer/volumeMounts:
- 3791b0468f731f13: Томи пода, які потрібно змонтувати у файлову систему контейнера.
  b822b4bd2071cd3a: Монтування підшляхів (subpath) не дозволено для ефемерних контейнерів.
  5bd4c521533b84c1: Не можна оновити.
io.k8s.api.core.v1.EphemeralVolumeSource:
- b73591312e9bcf6c: Описує ефемерний том, який обслуговує звичайний драйвер сховища.
io.k8s.api.core.v1.EphemeralVolumeSource/volumeClaimTemplate:
- 29fe52e579c83531: Буде використано для створення окремого PVC, щоб виділити том.
  ed424a1030fa3bcb: Под, у який вбудовано цей EphemeralVolumeSource, буде власником PVC, тобто PVC буде видалено разом із подом.
  957cc1d69fa857e0: PVC матиме імʼя `<pod name>-<volume name>`, де `<volume name>` — це імʼя із запису масиву `PodSpec.Volumes`.
  0f8aacdf9ff3250e: Под буде відхилено під час перевірки, якщо обʼєднане імʼя недопустиме для PVC (наприклад, задовге).
- d7a329b5e20e5520: Наявний PVC із таким імʼям, власником якого не є под, *не* буде використано для пода, щоб помилково не використати сторонній том.
  91c423fba7793556: У такому разі запуск пода блокується, доки сторонній PVC не буде вилучено.
  4ce21b97a3c04426: Якщо такий заздалегідь створений PVC призначено для цього пода, то, щойно под зʼявиться, PVC потрібно оновити, додавши посилання на под як на власника.
  d664227802eeabdf: За звичайних умов у цьому не має бути потреби, але це може стати в пригоді під час ручного відновлення пошкодженого кластера.
- fca13cc71196c5e5: Це поле лише для читання, і Kubernetes не вноситиме змін до PVC після його створення.
- 015b14e989eb62f9: Обовʼязкове, не повинно дорівнювати nil.
io.k8s.api.core.v1.Event:
- b60a594891fcbaa8: Event — це звіт про подію десь у кластері.
  9e0a719a4ffcc586: Події зберігаються обмежений час, а їхні тригери й повідомлення можуть із часом змінюватися.
  b50c2a6257bcfbc3: Споживачам подій не слід покладатися на те, що час появи події з певним значенням Reason відображає щоразу той самий тригер, або на те, що події з цим значенням Reason існуватимуть і надалі.
  704929a55785feda: Події слід розглядати як довідкові допоміжні дані, що надаються без гарантій.
io.k8s.api.core.v1.Event/action:
- 97237820ef2cc7b5: Яку дію було виконано або не вдалося виконати щодо обʼєкта Regarding.
io.k8s.api.core.v1.Event/count:
- 668b3bbd2d538351: Скільки разів сталася ця подія.
io.k8s.api.core.v1.Event/eventTime:
- f967adb3a19546e3: Час, коли цю подію було вперше зафіксовано.
io.k8s.api.core.v1.Event/firstTimestamp:
- 9beb283be1583b77: Час, коли подію було вперше записано.
  f16dd23f17fe4f3e: (Час отримання сервером міститься в TypeMeta.)
io.k8s.api.core.v1.Event/involvedObject:
- cbda49f9e22e8974: Обʼєкт, якого стосується ця подія.
io.k8s.api.core.v1.Event/lastTimestamp:
- 9c82833590f7bf21: Час, коли було записано останній випадок цієї події.
io.k8s.api.core.v1.Event/reason:
- da682481e63bb3eb: Це має бути короткий, зрозумілий машині рядок, що вказує причину переходу обʼєкта до його поточного статусу.
io.k8s.api.core.v1.Event/related:
- fe7b390e279d6c55: Необовʼязковий другорядний обʼєкт для складніших дій.
io.k8s.api.core.v1.Event/reportingComponent:
- 0789cf8e31f25dfe: Імʼя контролера, який згенерував цю подію, наприклад `kubernetes.io/kubelet`.
io.k8s.api.core.v1.Event/reportingInstance:
- e7a073b526d961b7: Ідентифікатор екземпляра контролера, наприклад `kubelet-xyzf`.
io.k8s.api.core.v1.Event/series:
- b9a7fc35193692cf: Дані про серію подій, яку представляє ця подія, або nil, якщо це одинична подія.
io.k8s.api.core.v1.Event/source:
- 5d1646fbe6da09c8: Компонент, що повідомляє про цю подію.
  975cf8b90156e248: Має бути коротким, зрозумілим машині рядком.
io.k8s.api.core.v1.Event/type:
- c5b5906ea15149bb: Тип цієї події (Normal, Warning); у майбутньому можуть бути додані нові типи
io.k8s.api.core.v1.EventList:
- 9bcd8258f4fe3b14: EventList — це список подій.
io.k8s.api.core.v1.EventList/items:
- 0caa8ef52bef1985: Список подій
io.k8s.api.core.v1.EventSeries:
- 06aabcb07077f8a2: EventSeries містить інформацію про серію подій, тобто про те, що безперервно відбувалося або відбувається протягом певного часу.
io.k8s.api.core.v1.EventSeries/count:
- 1ace08394c0eeb83: Кількість випадків у цій серії на час останнього сигналу активності (heartbeat)
io.k8s.api.core.v1.EventSeries/lastObservedTime:
- 22186013ad595bff: Час останнього зафіксованого випадку
io.k8s.api.core.v1.EventSource:
- b36cab64b023bf12: EventSource містить інформацію для події.
io.k8s.api.core.v1.EventSource/component:
- df1854dcb70f91a9: Компонент, який згенерував подію.
io.k8s.api.core.v1.EventSource/host:
- 287350bb08c92645: Імʼя вузла, на якому згенеровано подію.
io.k8s.api.core.v1.ExecAction:
- 509fdb85672bd0db: ExecAction описує дію «запустити в контейнері».
io.k8s.api.core.v1.ExecAction/command:
- 5e5d1d662e578e48: Command — це командний рядок, який потрібно виконати всередині контейнера; робоча тека команди — корінь ('/') файлової системи контейнера.
  0eaf3f805511284b: Команда просто запускається через exec, а не в командній оболонці, тож традиційні інструкції оболонки ('|' тощо) не працюватимуть.
  32fcb3f88cb62fa3: Щоб скористатися оболонкою, потрібно явно її викликати.
  738890aea8e99846: Код завершення 0 означає життєздатність/справність, а ненульовий — несправність.
io.k8s.api.core.v1.FCVolumeSource:
- b424e5f67d61969b: Представляє том Fibre Channel.
  d2dec65d564ba7e9: Томи Fibre Channel можна змонтувати для читання й запису лише один раз.
  7942d85c079bd221: Томи Fibre Channel підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.FCVolumeSource/fsType:
- 5a373386412bc33e: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, неявно вважається "ext4".
io.k8s.api.core.v1.FCVolumeSource/lun:
- 96df081b7b3b3dc6: 'lun — необовʼязкове поле: номер LUN цілі FC'
io.k8s.api.core.v1.FCVolumeSource/readOnly:
- faed1f8bd82d2dbf: 'readOnly — необовʼязкове поле: стандартно — false (читання й запис).'
  b577cf140e34df31: ReadOnly тут примусово встановлює параметр ReadOnly у VolumeMounts.
io.k8s.api.core.v1.FCVolumeSource/targetWWNs:
- 1620589d2fc00a6d: 'targetWWNs — необовʼязкове поле: всесвітні імена (WWN) цілей FC'
io.k8s.api.core.v1.FCVolumeSource/wwids:
- 1079800ceeb8c112: 'wwids — необовʼязкове поле: всесвітні ідентифікатори томів FC (wwids). Потрібно задати або wwids, або комбінацію targetWWNs і lun, але не те й інше одночасно.'
io.k8s.api.core.v1.FileKeySelector:
- 8ac21c8c856dca68: FileKeySelector вибирає ключ із файлу змінних середовища.
io.k8s.api.core.v1.FileKeySelector/key:
- 73c9678feb0443ff: Ключ у файлі змінних середовища.
  9aba1895df4c108f: Недопустимий ключ не дасть поду запуститися.
  df725eba266b34ca: Ключі, визначені в джерелі, можуть складатися з будь-яких друкованих символів ASCII, крім '='.
  5ccfcd4a721b5949: Поки функціональна можливість EnvFiles перебуває на етапі альфа, розмір ключа обмежено 128 символами.
io.k8s.api.core.v1.FileKeySelector/optional:
- 54be9937579fd993: Указує, чи обовʼязково має бути визначено файл або його ключ.
  38b81e26e68e2bf9: Якщо файлу або ключа не існує, змінна середовища не публікується.
  e41f23ace535e273: Якщо для optional задано true і вказаного ключа не існує, змінну середовища не буде задано в контейнерах пода.
- 7af0fc8d92de3b36: Якщо для optional задано false і вказаного ключа не існує, під час створення пода буде повернено помилку.
io.k8s.api.core.v1.FileKeySelector/path:
- f39f90eb4b76d0a7: Шлях у томі, за яким потрібно вибрати файл.
  6f963099bdda6765: Має бути відносним і не може містити шлях '..' або починатися з '..'.
io.k8s.api.core.v1.FileKeySelector/volumeName:
- 6ca98dbfd2d09566: Імʼя монтування тому, що містить файл змінних середовища.
io.k8s.api.core.v1.FlexPersistentVolumeSource:
- c42acdc668ce0e06: FlexPersistentVolumeSource представляє універсальний ресурс постійного тому, який виділяється або приєднується за допомогою втулка на основі exec.
io.k8s.api.core.v1.FlexPersistentVolumeSource/driver:
- 058c9171f61de7c0: driver — це імʼя драйвера, який потрібно використовувати для цього тому.
io.k8s.api.core.v1.FlexPersistentVolumeSource/fsType:
- 7652861f6201ee91: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Стандартна файлова система залежить від скрипту FlexVolume.
io.k8s.api.core.v1.FlexPersistentVolumeSource/options:
- 6ee58a04eca7cfcd: 'options — необовʼязкове поле: воно містить додаткові параметри команди, якщо вони є.'
io.k8s.api.core.v1.FlexPersistentVolumeSource/readOnly:
- ceb864eb1876f181: 'readOnly — необовʼязкове поле: стандартно — false (читання й запис).'
  272eb1c24eab085b: Указане тут ReadOnly примусово встановить налаштування ReadOnly у VolumeMounts.
io.k8s.api.core.v1.FlexPersistentVolumeSource/secretRef:
- 934ec21d3140f226: 'secretRef — необовʼязкове поле: SecretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається скриптам втулка.'
  394a1842182460fe: Може бути порожнім, якщо обʼєкт секрету не вказано.
  b9fb18dbc21012af: Якщо обʼєкт секрету містить більше ніж один секрет, скриптам втулка передаються всі секрети.
io.k8s.api.core.v1.FlexVolumeSource:
- 302c115d4a20b07a: FlexVolume описує універсальний ресурс тому, який виділяється/приєднується за допомогою втулка на основі exec.
io.k8s.api.core.v1.FlexVolumeSource/fsType:
- 1a5b3c8c76f418ec: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Стандартна файлова система залежить від скрипту FlexVolume.
io.k8s.api.core.v1.FlexVolumeSource/secretRef:
- 7f71c6ecfb77f71c: 'secretRef — необовʼязкове поле: secretRef — це посилання на обʼєкт секрету з конфіденційною інформацією, яка передається скриптам втулка.'
  3a87da32a1a3879f: Може бути порожнім, якщо обʼєкт секрету не вказано.
  ad73874f9b0925a5: Якщо обʼєкт секрету містить більше ніж один секрет, скриптам втулка передаються всі секрети.
io.k8s.api.core.v1.FlockerVolumeSource:
- f965402d0f731771: Представляє том Flocker, змонтований агентом Flocker.
  212b9db7aa5bc1d6: Слід задати одне й лише одне з полів datasetName і datasetUUID.
  4ab6915749f9aab7: Томи Flocker не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.FlockerVolumeSource/datasetName:
- affd15fb56b88eee: datasetName — це імʼя набору даних, збережене як metadata -> name у наборі даних для Flocker; його слід вважати застарілим
io.k8s.api.core.v1.FlockerVolumeSource/datasetUUID:
- 2a5a3b5cea3e31db: datasetUUID — це UUID набору даних.
  715bd346817c916b: Це унікальний ідентифікатор набору даних Flocker
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource:
- cc838c4f59d24166: Представляє ресурс постійного диска в Google Compute Engine.
- 3406265d5af85c23: GCE PD має існувати до монтування в контейнер.
  a1a2d1038ac2da97: Диск також має бути в тому самому проєкті й тій самій зоні GCE, що й kubelet.
  e9148cf4ec0691d2: GCE PD можна змонтувати лише один раз для читання й запису або багато разів лише для читання.
  45443cd002f537eb: Диски GCE PD підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/fsType:
- b0689857f2e595ef: fsType — це тип файлової системи тому, який потрібно змонтувати.
  125101b671a4d619: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  7af387da17091834: 'Приклади: "ext4", "xfs", "ntfs".'
  2a92e992502e9f75: Якщо не вказано, неявно вважається "ext4".
  2c6198540f61dca0: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/partition:
- 7495278d4b9b90aa: partition — це розділ тому, який потрібно змонтувати.
  889bcbcb7fe4b35e: Якщо не вказано, стандартно монтування виконується за іменем тому.
  9014afc86640319d: 'Приклади: для тому /dev/sda1 розділ указують як "1".'
  cab2ef79f232bd5d: Аналогічно, розділ тому для /dev/sda — "0" (або цю властивість можна залишити порожньою).
  708328ac999d80cf: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/pdName:
- eb71cefa58b45d9c: pdName — це унікальне імʼя ресурсу PD у GCE.
  161a9ea5412cc6ab: Використовується для ідентифікації диска в GCE.
  fdff96959c80b0aa: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GCEPersistentDiskVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: readOnly тут примусово встановлює параметр ReadOnly у VolumeMounts.
  026725429f210c34: Стандартно — false.
  891f4ebc10f6c9de: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.GRPCAction:
- 4173d52d41459158: GRPCAction визначає дію, повʼязану із сервісом GRPC.
io.k8s.api.core.v1.GRPCAction/port:
- a898ec2ed0d2e299: Номер порту сервісу gRPC.
  6954a8eb3a0f4b85: Номер має бути в діапазоні від 1 до 65535.
io.k8s.api.core.v1.GRPCAction/service:
- b78bfa1f08733966: Service — це імʼя сервісу, яке потрібно помістити в запит gRPC HealthCheckRequest (див. https://github.com/grpc/grpc/blob/master/doc/health-checking.md).
- 743935755ce4f625: Якщо не вказано, стандартну поведінку визначає gRPC.
io.k8s.api.core.v1.GitRepoVolumeSource:
- be964476a87378f1: Описує том, заповнений вмістом репозиторію git.
  b4047e4647bbc41b: Томи з репозиторієм git не підтримують керування власниками.
  d94c9bdf62ad979a: Томи з репозиторієм git підтримують зміну міток SELinux.
- 42c1dd936d2df283: 'ЗАСТАРІЛО: GitRepo застарів.'
  6c5a17755e6bf094: Щоб надати контейнеру репозиторій git, змонтуйте EmptyDir в InitContainer, який клонує репозиторій за допомогою git, а потім змонтуйте EmptyDir у контейнер пода.
io.k8s.api.core.v1.GitRepoVolumeSource/directory:
- 92656b71c8dfc695: directory — це імʼя цільової теки.
  4570d1153a1e009d: Не повинно містити '..' або починатися з цих символів.
  ab21eb8ac7f8a113: Якщо задано '.', репозиторієм git буде сама тека тому.
  6e8cdfd0008ac862: В іншому разі, якщо значення вказано, том міститиме репозиторій git у підтеці із заданим імʼям.
io.k8s.api.core.v1.GitRepoVolumeSource/repository:
- 51f67938881ebc0c: repository — це URL-адреса
io.k8s.api.core.v1.GitRepoVolumeSource/revision:
- 70e618413f1cdedc: revision — це хеш коміту для вказаної ревізії.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource:
- f4ded0c97bd2a0b0: Описує монтування Glusterfs, яке існує протягом життя пода.
  729e2bb3d5836ad9: Томи Glusterfs не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpoints:
- 4bdc16cc03705cd5: endpoints — це імʼя точки доступу, що описує топологію Glusterfs.
  cf690878ea4eb796: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/endpointsNamespace:
- 7efb144646eb9dc9: endpointsNamespace — це простір імен, що містить точку доступу Glusterfs.
  06653c7492d54c10: Якщо це поле порожнє, EndpointNamespace стандартно збігається з простором імен привʼязаного PVC.
  8301c37b29fac728: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/path:
- 1377faa730489e85: path — це шлях до тому Glusterfs.
  0d2b8badec5c36c1: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsPersistentVolumeSource/readOnly:
- 06c4a413fdfd1afd: Указане тут readOnly примусово змонтує том Glusterfs із дозволами лише для читання.
  1aaa52a236569d3d: Стандартно — false.
  b5b7779389e1e8b7: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md#create-a-pod'
io.k8s.api.core.v1.GlusterfsVolumeSource/endpoints:
- 4bdc16cc03705cd5: endpoints — це імʼя точки доступу, що описує топологію Glusterfs.
io.k8s.api.core.v1.HTTPGetAction:
- b6087411a971e354: HTTPGetAction описує дію на основі запитів HTTP Get.
io.k8s.api.core.v1.HTTPGetAction/host:
- 8cc1129505b73cfc: Імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.
  1e4043f09351c3a1: Імовірно, натомість вам варто задати "Host" у httpHeaders.
io.k8s.api.core.v1.HTTPGetAction/httpHeaders:
- f969a0b50fe3f5a4: Власні заголовки, які потрібно задати в запиті.
  7bccfbea01b0d274: HTTP дозволяє повторювати заголовки.
io.k8s.api.core.v1.HTTPGetAction/path:
- 2210f68bc352bc1d: Шлях, до якого потрібно звернутися на сервері HTTP.
io.k8s.api.core.v1.HTTPGetAction/port:
- 20963b70471b805e: Імʼя або номер порту контейнера, до якого потрібно звернутися.
  b8b6c0bb1114b746: Номер має бути в діапазоні від 1 до 65535.
  def42c7fef5b8bd3: Імʼя має бути у форматі IANA_SVC_NAME.
io.k8s.api.core.v1.HTTPGetAction/scheme:
- ffec0864b7c5f35c: Схема, що використовується для підключення до хоста.
  fe92158e6adb1a5c: Стандартно — HTTP.
- c6916b45bd5e70cf: означає, що використовуватиметься схема http://
- 18142a04a6857b4e: означає, що використовуватиметься схема https://
io.k8s.api.core.v1.HTTPHeader:
- 2cff4dd0e8ce0a9a: HTTPHeader описує власний заголовок для використання в пробах HTTP
io.k8s.api.core.v1.HTTPHeader/name:
- b5cb95a7314a7581: Імʼя поля заголовка.
  e192919ef7654f7b: Під час виведення його буде зведено до канонічної форми, тож імена, що відрізняються лише регістром, вважатимуться тим самим заголовком.
io.k8s.api.core.v1.HTTPHeader/value:
- 719716bb84e2ad6d: Значення поля заголовка
io.k8s.api.core.v1.HostAlias:
- f63660790b145604: HostAlias містить відповідність між IP-адресою та іменами хостів, яку буде додано як запис до файлу hosts пода.
io.k8s.api.core.v1.HostAlias/hostnames:
- 18d74e2eaa2df4fe: Імена хостів для наведеної вище IP-адреси.
io.k8s.api.core.v1.HostAlias/ip:
- 8470765c8d2144f1: IP-адреса запису у файлі hosts.
io.k8s.api.core.v1.HostIP:
- a3b3ceb4904f9167: HostIP описує одну IP-адресу, виділену хосту.
io.k8s.api.core.v1.HostIP/ip:
- dd50ce478ec07be3: IP — це IP-адреса, призначена хосту
io.k8s.api.core.v1.HostPathVolumeSource:
- 857c80183b0d8129: Представляє шлях на хості, підключений до пода.
  d12195205da035b9: Томи на основі шляху на хості не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.HostPathVolumeSource/path:
- b7418d3c8c3a1eb3: Шлях до теки на хості.
  f1a57f0f9804afea: Якщо шлях є символічним посиланням, буде виконано перехід за посиланням до справжнього шляху.
  fc9517c0f0dbce29: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.HostPathVolumeSource/type:
- fe1b10a633c70521: 'Тип тому HostPath. Стандартно — "". Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
- ee097994bff341ec: Задля зворотної сумісності залиште порожнім, якщо не задано
- 3fb08bdf3b661e27: За вказаним шляхом має існувати блоковий пристрій
- 517540e5bfdcd30b: За вказаним шляхом має існувати символьний пристрій
- 5785bc113eea6caf: За вказаним шляхом має існувати тека
- d354e8024363a3af: Якщо за вказаним шляхом нічого немає, там за потреби буде створено порожню теку з режимом доступу 0755 і тими самими групою та власником, що й у kubelet.
- 82f0ee3e2d7b6fcd: За вказаним шляхом має існувати файл
- 716969840e0ad6a9: Якщо за вказаним шляхом нічого немає, там за потреби буде створено порожній файл із режимом доступу 0644 і тими самими групою та власником, що й у kubelet.
- 1158b44789d50ceb: За вказаним шляхом має існувати сокет UNIX
io.k8s.api.core.v1.ISCSIPersistentVolumeSource:
- 4ecccadf90fb3127: ISCSIPersistentVolumeSource представляє диск ISCSI.
  8791bde5385b168c: Томи ISCSI можна змонтувати для читання й запису лише один раз.
  7e3802f770bae503: Томи ISCSI підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthDiscovery:
- 38b63bcb2e8a1852: chapAuthDiscovery визначає, чи підтримувати автентифікацію CHAP під час виявлення iSCSI (Discovery)
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/chapAuthSession:
- 7ca59b615daa953a: chapAuthSession визначає, чи підтримувати автентифікацію CHAP для сеансу iSCSI (Session)
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/fsType:
- 0944e056fa171a99: fsType — це тип файлової системи тому, який потрібно змонтувати.
  eae10966a0fdd1ad: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  0a3c681d77e79b4e: 'Приклади: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: Якщо не вказано, неявно вважається "ext4".
  5a4387247da6d75d: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#iscsi'
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/initiatorName:
- de5d4fce9f00eb35: initiatorName — це власне імʼя ініціатора iSCSI.
  7d5a39426a8a02fe: Якщо initiatorName указано одночасно з iscsiInterface, для зʼєднання буде створено новий інтерфейс iSCSI <target portal>:<volume name>.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iqn:
- 8f201c30fef4ba81: iqn — це кваліфіковане імʼя iSCSI (iSCSI Qualified Name) цілі.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/iscsiInterface:
- 4f78f5c3e3210c98: iscsiInterface — це імʼя інтерфейсу, який використовує транспорт iSCSI.
  bdc88feeda088692: Стандартно — 'default' (tcp).
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/lun:
- fae616af4b94c091: lun — це номер LUN цілі iSCSI.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/portals:
- 8279e1d45ac6186e: portals — це список порталів цілі iSCSI.
  2f206569eff52ad5: Портал — це або IP-адреса, або ip_addr:port, якщо порт відрізняється від стандартного (зазвичай це TCP-порти 860 і 3260).
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: Указане тут readOnly примусово встановить налаштування ReadOnly у VolumeMounts.
  026725429f210c34: Стандартно — false.
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/secretRef:
- 840beae3f94f72ed: secretRef — це секрет CHAP для автентифікації цілі та ініціатора iSCSI
io.k8s.api.core.v1.ISCSIPersistentVolumeSource/targetPortal:
- 3c0455c318539b21: targetPortal — це портал цілі iSCSI.
  ccfd7c76f68809be: Портал — це або IP-адреса, або ip_addr:port, якщо порт відрізняється від стандартного (як правило, це порти TCP 860 і 3260).
io.k8s.api.core.v1.ISCSIVolumeSource:
- c0d1a4865c79c235: Описує диск ISCSI.
  9a2a6bb9abb7eb6d: Томи ISCSI можна змонтувати для читання й запису лише один раз.
  677df76144f860e8: Томи ISCSI підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.ISCSIVolumeSource/iqn:
- a02aa8378d7700b3: iqn — це кваліфіковане імʼя iSCSI (iSCSI Qualified Name) цілі.
io.k8s.api.core.v1.ISCSIVolumeSource/lun:
- fa3e633abc540148: lun — це номер Lun цілі iSCSI.
io.k8s.api.core.v1.ISCSIVolumeSource/portals:
- 8279e1d45ac6186e: portals — це список порталів цілі iSCSI.
  f40a5c0c4354ecb2: Портал — це або IP-адреса, або ip_addr:port, якщо порт відрізняється від стандартного (як правило, це порти TCP 860 і 3260).
io.k8s.api.core.v1.ImageVolumeSource:
- 0f18e5c0c665da8d: ImageVolumeSource описує ресурс тому на основі образу.
io.k8s.api.core.v1.ImageVolumeSource/pullPolicy:
- f490f03c593732ab: Політика завантаження обʼєктів OCI.
  c1c224329bf1b667: 'Можливі значення: Always: kubelet завжди намагається завантажити обʼєкт за посиланням.'
  9bc5578a60add117: Якщо завантаження не вдасться, створення контейнера завершиться невдало.
  ab87d38db151d181: 'Never: kubelet ніколи не завантажує обʼєкт за посиланням і використовує лише локальний образ або артефакт.'
  37886005c94530d1: Якщо обʼєкта за посиланням немає, створення контейнера завершиться невдало.
  03192302cca26c68: 'IfNotPresent: kubelet завантажує обʼєкт за посиланням, якщо його ще немає на диску.'
  87dd60bdfb8b22f8: Якщо обʼєкта за посиланням немає і завантаження не вдасться, створення контейнера завершиться невдало.
  a0448929382deef4: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
- f490f03c593732ab: Політика завантаження обʼєктів OCI.
  599cafc3bb3c6b5d: 'Можливі значення:'
- ced22ab11acbca15: Стандартно — Always, якщо вказано тег :latest, інакше — IfNotPresent.
io.k8s.api.core.v1.ImageVolumeSource/reference:
- c0df09dd042c92c1: 'Обовʼязково: посилання на образ або артефакт, який потрібно використовувати.'
  82c5559ceeca51fc: Діє так само, як pod.spec.containers[*].image.
  edb182eb73ad90cb: 'Секрети для завантаження буде зібрано так само, як для образу контейнера: з облікових даних вузла, секретів для завантаження образів зі службового облікового запису (SA) і секретів для завантаження образів зі специфікації пода.'
  fb6b5461ddf855a5: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images Це поле необовʼязкове, щоб засоби керування конфігурацією вищого рівня могли задавати стандартні образи контейнерів або перевизначати їх у контролерах робочих навантажень, як-от Deployment і StatefulSet.'
io.k8s.api.core.v1.ImageVolumeStatus:
- 9667ca6254c174ae: ImageVolumeStatus описує статус тому на основі образу.
io.k8s.api.core.v1.ImageVolumeStatus/imageRef:
- d7a91980dfd665f0: ImageRef — це дайджест образу, використаного для цього тому.
  786e06045b738b37: Його значення має бути подібним до status.containerStatuses[i].imageID пода.
  c12243d67b00a6f3: Довжина ImageRef не має перевищувати 256 символів.
io.k8s.api.core.v1.KeyToPath:
- 1c1ee94b2ada86e8: Зіставляє рядковий ключ зі шляхом у томі.
io.k8s.api.core.v1.KeyToPath/key:
- cec37bc4f789f356: key — це ключ, який потрібно спроєктувати.
io.k8s.api.core.v1.KeyToPath/mode:
- f0048ed9bf772845: 'mode — необовʼязкове поле: біти режиму доступу, якими задаються дозволи для цього файлу.'
  843fa43082856c52: Має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.
  17ce869bbfe4cc8b: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  b9a664845be4942c: Якщо не вказано, буде використано defaultMode цього тому.
  1d784d6b6c59823d: Це налаштування може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.KeyToPath/path:
- 64ce146976deb455: path — це відносний шлях до файлу, з яким зіставляється ключ.
  f1a53adaec6d81b0: Не може бути абсолютним шляхом.
  d11dac73ce26af29: Не може містити елемент шляху '..'.
  047eab2da8f14f59: Не може починатися з рядка '..'.
io.k8s.api.core.v1.Lifecycle:
- 41263e143f164581: Lifecycle описує дії, які система керування має виконувати у відповідь на події життєвого циклу контейнера.
  0bbed9fc13f751db: Для обробників життєвого циклу PostStart і PreStop керування контейнером блокується до завершення дії, крім випадку, коли процес контейнера зазнає збою, — тоді роботу обробника буде перервано.
io.k8s.api.core.v1.Lifecycle/postStart:
- e9a86714a8f2fe3b: PostStart викликається відразу після створення контейнера.
  5f20d63caa1a9b8f: Якщо обробник зазнає збою, роботу контейнера буде завершено, і його буде перезапущено відповідно до його політики перезапуску.
  b9a4e611851689ab: Інші дії з керування контейнером блокуються, доки хук не завершиться.
  8660992ccfbfa339: 'Докладніше: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/preStop:
- 65fb30b62ae68126: PreStop викликається безпосередньо перед завершенням роботи контейнера через запит API або подію керування, як-от невдача проби життєздатності чи запуску, витіснення, конкуренція за ресурси тощо.
  3c3436a82f6a6c68: Обробник не викликається, якщо контейнер аварійно зупиняється або завершується сам.
  f0bd7b565957f8d8: Відлік пільгового періоду (grace period) завершення роботи пода починається до виконання хука PreStop.
  7265b659fc061447: Незалежно від результату обробника контейнер зрештою завершить роботу в межах пільгового періоду завершення роботи пода (якщо цього не затримають завершувачі).
  47a55c4ccec587f8: Інші дії з керування контейнером блокуються, доки хук не завершиться або доки не мине пільговий період завершення роботи.
  88baed28937da56c: 'Докладніше: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks'
io.k8s.api.core.v1.Lifecycle/stopSignal:
- 4d823a9eb105f480: StopSignal визначає, який сигнал буде надіслано контейнеру під час його зупинки.
  2c803d990a4e593d: Якщо не вказано, стандартне значення визначається середовищем виконання контейнерів, яке використовується.
  ca9d4151fc21ee3e: StopSignal можна задавати лише для подів із непорожнім .spec.os.name
io.k8s.api.core.v1.LifecycleHandler:
- d240e3412e0281c0: LifecycleHandler визначає конкретну дію, яку слід виконати в хуку життєвого циклу.
  4969fff90c0af165: Потрібно вказати одне й лише одне з полів, за винятком TCPSocket.
io.k8s.api.core.v1.LifecycleHandler/sleep:
- 0638e31dfda675e5: Sleep задає тривалість паузи, яку має витримати контейнер.
io.k8s.api.core.v1.LifecycleHandler/tcpSocket:
- 6b2e8f83dd8e811e: Застаріло.
  3da3c834a6816140: TCPSocket НЕ підтримується як LifecycleHandler і збережено задля зворотної сумісності.
  b029e0272ca6278d: Це поле не перевіряється, і якщо його вказано, хуки життєвого циклу зазнають збою під час виконання.
io.k8s.api.core.v1.LimitRange:
- 1035fa853d3e07d5: LimitRange задає ліміти використання для кожного виду ресурсів у просторі імен.
io.k8s.api.core.v1.LimitRange/spec:
- 940e93ee093a4105: Spec визначає ліміти, що застосовуються.
  b3c672d357250462: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.LimitRangeItem:
- f8091c8e30c4873c: LimitRangeItem визначає мінімальний і максимальний ліміт використання для будь-якого ресурсу відповідного виду.
io.k8s.api.core.v1.LimitRangeItem/default:
- 887fd066e94651bc: Стандартне значення ліміту у вимогах до ресурсів за іменем ресурсу, якщо ліміт ресурсу не вказано.
io.k8s.api.core.v1.LimitRangeItem/defaultRequest:
- 787d0cbe395f5ce9: DefaultRequest — це стандартне значення запиту у вимогах до ресурсів за іменем ресурсу, якщо запит ресурсу не вказано.
io.k8s.api.core.v1.LimitRangeItem/max:
- 6c27f3847d7125a3: Обмеження максимального використання для цього виду за іменем ресурсу.
io.k8s.api.core.v1.LimitRangeItem/maxLimitRequestRatio:
- 32b9f23d35bb1b66: Якщо MaxLimitRequestRatio вказано, названий ресурс повинен мати ненульові запит і ліміт, причому частка від ділення ліміту на запит має бути меншою за вказане значення або дорівнювати йому; це максимальний сплеск використання названого ресурсу.
io.k8s.api.core.v1.LimitRangeItem/min:
- 2bf09c16022afbb5: Обмеження мінімального використання для цього виду за іменем ресурсу.
io.k8s.api.core.v1.LimitRangeItem/type:
- c4697ffc324c699e: Тип ресурсу, до якого застосовується цей ліміт.
io.k8s.api.core.v1.LimitRangeList:
- 00eace621d0855d8: '{kind} — це список обʼєктів {item}.'
io.k8s.api.core.v1.LimitRangeList/items:
- bf4c585c11220b7f: Items — це список обʼєктів LimitRange.
  c757ac986d0d111d: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.LimitRangeSpec:
- 7239a4a89a672b25: LimitRangeSpec визначає мінімальний і максимальний ліміт використання для ресурсів відповідного виду.
io.k8s.api.core.v1.LimitRangeSpec/limits:
- c33b82a03c181f57: Limits — це список обʼєктів LimitRangeItem, що застосовуються.
io.k8s.api.core.v1.LinuxContainerUser:
- 09024c420d697d28: LinuxContainerUser містить інформацію про ідентичність користувача в контейнерах Linux
io.k8s.api.core.v1.LinuxContainerUser/gid:
- 478150b75049b50f: GID — це основний gid, початково призначений першому процесу в контейнері
io.k8s.api.core.v1.LinuxContainerUser/supplementalGroups:
- ca1816f6b983d04f: SupplementalGroups — це додаткові групи, початково призначені першому процесу в контейнері
io.k8s.api.core.v1.LinuxContainerUser/uid:
- b4be12a5ee384967: UID — це основний uid, початково призначений першому процесу в контейнері
io.k8s.api.core.v1.LoadBalancerIngress:
- 1e567d1b0f65f983: 'LoadBalancerIngress представляє статус точки вхідного трафіку балансувальника навантаження: трафік, призначений для сервісу, слід надсилати до точки вхідного трафіку.'
io.k8s.api.core.v1.LoadBalancerIngress/hostname:
- 609788339bea243b: Hostname задається для точок вхідного трафіку балансувальника навантаження, що працюють на основі DNS (зазвичай це балансувальники навантаження AWS)
io.k8s.api.core.v1.LoadBalancerIngress/ip:
- 512eff9398653d5f: IP задається для точок вхідного трафіку балансувальника навантаження, що працюють на основі IP-адрес (зазвичай це балансувальники навантаження GCE або OpenStack)
io.k8s.api.core.v1.LoadBalancerIngress/ipMode:
- 4c88c14ba0bad47b: IPMode визначає, як поводиться IP-адреса балансувальника навантаження, і його можна вказувати лише тоді, коли вказано поле ip.
  1fd9c96097623539: Значення "VIP" означає, що трафік доставляється на вузол, причому адресою призначення є IP-адреса й порт балансувальника навантаження.
  85b0a214b9002fdb: Значення "Proxy" означає, що трафік доставляється на вузол або в под, причому адресою призначення є IP-адреса вузла й порт вузла або IP-адреса й порт пода.
  270be1a0c34ec484: Реалізації сервісів можуть використовувати цю інформацію, щоб коригувати маршрутизацію трафіку.
io.k8s.api.core.v1.LoadBalancerIngress/ports:
- 76ca32a1d1e84b29: Ports — це список записів про порти сервісу. Якщо він використовується, у ньому має бути запис для кожного порту, визначеного в сервісі
io.k8s.api.core.v1.LoadBalancerStatus:
- 2835dd02d95f3769: LoadBalancerStatus представляє статус балансувальника навантаження.
io.k8s.api.core.v1.LoadBalancerStatus/ingress:
- 1669e1e4c773e447: Ingress — це список точок вхідного трафіку балансувальника навантаження.
  c1a2ee4165399dc4: Трафік, призначений для сервісу, слід надсилати до цих точок вхідного трафіку.
io.k8s.api.core.v1.LocalObjectReference:
- d3f614e7d4d616b0: LocalObjectReference містить достатньо інформації, щоб знайти в тому самому просторі імен обʼєкт, на який указує посилання.
io.k8s.api.core.v1.LocalVolumeSource:
- ac00216b4c406132: Local представляє безпосередньо приєднане сховище зі спорідненістю з вузлами
io.k8s.api.core.v1.LocalVolumeSource/fsType:
- 24877b3bf8e7b56a: fsType — це тип файлової системи для монтування. Застосовується лише тоді, коли Path є блоковим пристроєм. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, стандартно файлова система вибирається автоматично.
io.k8s.api.core.v1.LocalVolumeSource/path:
- 891acbaf200a369e: path — повний шлях до тому на вузлі.
  75bf8e3118bcdf32: Це може бути або тека, або блоковий пристрій (диск, розділ, ...).
io.k8s.api.core.v1.ModifyVolumeStatus:
- e9ff2c06d72086c5: ModifyVolumeStatus представляє обʼєкт статусу операції ControllerModifyVolume
io.k8s.api.core.v1.ModifyVolumeStatus/status:
- 439abbfd885e64c7: status — це статус операції ControllerModifyVolume.
  98e642ae438610df: 'Вона може перебувати в будь-якому з таких станів:'
- 331551b0de4157c9: Pending
- 8fc3e169ce29db8e: Pending означає, що PersistentVolumeClaim не можна змінити через невиконані вимоги, наприклад через те, що вказаного VolumeAttributesClass не існує
- 8de4716dbb0eb5b1: InProgress
- c8050023fe9fea6c: InProgress означає, що том змінюється
- 32946010c816004d: Infeasible
- 17cc347f2368bfca: Infeasible означає, що драйвер CSI відхилив запит як недопустимий.
  a67e464ac7f7de2e: Щоб усунути помилку, потрібно вказати допустимий VolumeAttributesClass
- 6cf1c6e76d9c5206: 'Примітка: у майбутньому можуть бути додані нові статуси.'
  86bc82cfdb346d0e: Споживачам слід перевіряти, чи немає невідомих статусів, і належним чином реагувати на них помилкою.
io.k8s.api.core.v1.ModifyVolumeStatus/targetVolumeAttributesClassName:
- 2a31749d87c294b5: targetVolumeAttributesClassName — це імʼя VolumeAttributesClass, з яким зараз узгоджується PVC
io.k8s.api.core.v1.NFSVolumeSource:
- e666ae47a79fc7c9: Представляє монтування NFS, яке зберігається протягом існування пода.
  0b1dda5f35f77a71: Томи NFS не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.NFSVolumeSource/path:
- f0507ce06cf627ac: Шлях, який експортує сервер NFS.
  763d18eb1f96dc9b: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/readOnly:
- be337331d25455f4: readOnly тут примусово монтує експорт NFS із правами лише для читання.
  07bc543a278ccd2c: Стандартно — false.
  98a02779281a6b40: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.NFSVolumeSource/server:
- 99387a0e4155c604: server — це імʼя хоста або IP-адреса сервера NFS.
  229b90883a15fa21: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Namespace:
- 4f925c270e688072: Namespace задає область дії для імен.
  c5134eb86b14e465: Використовувати кілька просторів імен необовʼязково.
io.k8s.api.core.v1.Namespace/spec:
- e8e1ecdde91e0213: Spec визначає поведінку простору імен.
  42f9f0d829204a6b: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Namespace/status:
- ad6c3051b7f2877d: Status описує поточний статус простору імен.
  2d01cb4b395c4379: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NamespaceCondition:
- a0bc0a969d294b67: NamespaceCondition містить докладні відомості про стан простору імен.
io.k8s.api.core.v1.NamespaceCondition/type:
- 2ab7a17d8721c65d: Тип стану контролера простору імен.
io.k8s.api.core.v1.NamespaceList/items:
- efb3c0866ea527f5: Items — це перелік обʼєктів Namespace у списку.
  2f57d4b68e0a98a2: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.NamespaceSpec:
- ccda910f4275e312: NamespaceSpec описує атрибути простору імен.
io.k8s.api.core.v1.NamespaceSpec/finalizers:
- cd97675d8847c9eb: Finalizers — це непрозорий список значень, який має бути порожнім, щоб обʼєкт можна було остаточно видалити зі сховища.
  e3cf53c81aadf366: 'Докладніше: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
io.k8s.api.core.v1.NamespaceStatus:
- fa194523ef6c2697: NamespaceStatus — це інформація про поточний статус простору імен.
io.k8s.api.core.v1.NamespaceStatus/conditions:
- b7e0632dd62e23c3: Представляє останні доступні спостереження за поточним станом простору імен.
io.k8s.api.core.v1.NamespaceStatus/phase:
- 1a6437cbe62c45cb: Phase — це поточна фаза життєвого циклу простору імен.
  cb973adc7edd2e6c: 'Докладніше: https://kubernetes.io/docs/tasks/administer-cluster/namespaces/'
- e3cec960a0486747: означає, що простір імен доступний для використання в системі
- c99fe481dbaff5dd: означає, що триває належне завершення роботи простору імен
io.k8s.api.core.v1.Node:
- 7f0a6b1b36b02e80: Node — це робочий вузол у Kubernetes.
  dd593efde8aa509f: Кожен вузол матиме унікальний ідентифікатор у кеші (тобто в etcd).
io.k8s.api.core.v1.Node/spec:
- 7d596cf29e1a1be1: Spec визначає поведінку вузла.
  be27c41f599dd360: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Node/status:
- a25529b99b2ba44d: Останній зафіксований статус вузла.
  5cf6214d64dc3fcb: Заповнюється системою.
  9c97e32424d4ee94: Лише для читання.
  ee2d097e311ef7a6: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.NodeAddress:
- 418ae0ac270ac7c8: NodeAddress містить інформацію про адресу вузла.
io.k8s.api.core.v1.NodeAddress/address:
- 51257518a22e890d: Адреса вузла.
io.k8s.api.core.v1.NodeAddress/type:
- cda208bbb29e23c0: 'Тип адреси вузла, одне зі значень: Hostname, ExternalIP або InternalIP.'
io.k8s.api.core.v1.NodeAffinity:
- b9e2addb8c360113: Спорідненість із вузлами — це група правил планування за спорідненістю з вузлами.
io.k8s.api.core.v1.NodeAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 23c52c1f789d3279: Планувальник надаватиме перевагу плануванню подів на вузли, які задовольняють вирази спорідненості, указані в цьому полі, але може вибрати вузол, який порушує один або кілька з цих виразів.
  9527cd872dcd54c6: Найбільшу перевагу має вузол із найбільшою сумою ваг, тобто для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), обчислюють суму, перебираючи елементи цього поля й додаючи "weight" до суми, якщо вузол задовольняє відповідні matchExpressions; найбільшу перевагу мають вузли з найбільшою сумою.
io.k8s.api.core.v1.NodeAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 1b0a844b0bee06e7: Якщо вимоги спорідненості, указані в цьому полі, не виконуються під час планування, под не буде заплановано на вузол.
  455e7f44432a9a4d: Якщо вимоги спорідненості, указані в цьому полі, перестануть виконуватися в якийсь момент роботи пода (наприклад, через оновлення), система може згодом спробувати виселити под із його вузла, а може й не спробувати.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus:
- f4e869a97f327571: NodeAllocatableResourceClaimStatus описує статус доступних для виділення ресурсів вузла, виділених через DRA.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/containers:
- 495cbd60047e44aa: Containers перелічує імена всіх контейнерів у цьому поді, які посилаються на запит.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resourceClaimName:
- 0127b05b60a2efdb: ResourceClaimName — це запит на ресурс, на який посилається под і за яким відбулося це виділення доступних для виділення ресурсів вузла.
io.k8s.api.core.v1.NodeAllocatableResourceClaimStatus/resources:
- 228aefaf47baa93e: Resources — це мапа, що зіставляє імʼя доступного для виділення ресурсу вузла із сумарною кількістю, виділеною для запиту.
io.k8s.api.core.v1.NodeCondition:
- 6680bb53195b43cb: NodeCondition містить інформацію про стан вузла.
io.k8s.api.core.v1.NodeCondition/lastHeartbeatTime:
- bccd678bb77309d0: Час, коли востаннє було отримано оновлення щодо цього стану.
io.k8s.api.core.v1.NodeCondition/type:
- 8a2d17b791adddd9: Тип стану вузла.
io.k8s.api.core.v1.NodeConfigSource:
- 039a7750c8fd86f8: NodeConfigSource визначає джерело конфігурації вузла.
  7e602d6ace6c59e9: Рівно одне вкладене поле (не враховуючи metadata) має бути відмінним від nil.
  9eb82315cd023da9: Цей API застарілий, починаючи з 1.22
io.k8s.api.core.v1.NodeConfigSource/configMap:
- 71ac500d9b16178b: ConfigMap — це посилання на ConfigMap вузла
io.k8s.api.core.v1.NodeConfigStatus:
- 8a0eb6aef6796d8e: NodeConfigStatus описує статус конфігурації, призначеної через Node.Spec.ConfigSource.
io.k8s.api.core.v1.NodeConfigStatus/active:
- 3bae122d9631c527: Active повідомляє збережену в контрольній точці конфігурацію, яку вузол зараз використовує.
  0dba2a40f9380d6a: Active представлятиме або поточну версію конфігурації Assigned, або поточну конфігурацію LastKnownGood — залежно від того, чи призводить до помилки спроба використати конфігурацію Assigned.
io.k8s.api.core.v1.NodeConfigStatus/assigned:
- 479fe1170f6ef962: Assigned повідомляє збережену в контрольній точці конфігурацію, яку вузол спробує використати.
  4740143bf6f739e2: Коли Node.Spec.ConfigSource оновлюється, вузол зберігає відповідний вміст конфігурації в контрольній точці на локальному диску разом із записом, що вказує потрібну конфігурацію.
  301466924a596610: За цим записом вузол вибирає контрольну точку конфігурації та повідомляє цей запис у полі Assigned.
  85dcc6422fabaf9e: Assigned оновлюється в статусі лише після того, як запис збережено в контрольній точці на диску.
  519623eefcc94775: Після перезапуску kubelet намагається зробити конфігурацію Assigned конфігурацією Active, завантажуючи й перевіряючи збережений у контрольній точці вміст, на який указує Assigned.
io.k8s.api.core.v1.NodeConfigStatus/error:
- c2c673d3300a86ca: Error описує будь-які проблеми під час узгодження Spec.ConfigSource з конфігурацією Active.
  49e55024d30a35b4: Помилки можуть виникати, наприклад, під час спроби зберегти контрольну точку Spec.ConfigSource у локальному записі Assigned, спроби зберегти в контрольній точці вміст, повʼязаний зі Spec.ConfigSource, спроби завантажити або перевірити конфігурацію Assigned тощо.
  dd38a014a0fed9c3: Помилки можуть виникати на різних етапах синхронізації конфігурації.
  c692a174e1963fcd: Помилки на ранніх етапах (наприклад, помилки отримання конфігурації або її збереження в контрольній точці) не призведуть до відкочування до LastKnownGood і можуть зникнути під час повторних спроб kubelet.
  86403157070d17d7: Помилки на пізніших етапах (наприклад, під час завантаження або перевірки конфігурації з контрольної точки) призведуть до відкочування до LastKnownGood.
  91e80bdc6d76b364: В останньому випадку помилку зазвичай можна усунути, виправивши конфігурацію, призначену в Spec.ConfigSource.
  6ae3ffaf9e8fef27: Додаткову інформацію для налагодження можна знайти, пошукавши повідомлення про помилку в журналі kubelet.
  f65b8b2993c3cf63: Error — це зрозумілий людині опис стану помилки; програми можуть перевіряти, чи поле Error порожнє, але їм не слід покладатися на незмінність тексту Error у різних версіях kubelet.
io.k8s.api.core.v1.NodeConfigStatus/lastKnownGood:
- 4ca26e036fe76351: LastKnownGood повідомляє збережену в контрольній точці конфігурацію, до якої вузол повернеться, якщо під час спроби використати конфігурацію Assigned станеться помилка.
  4739d4d7d0bbf532: Конфігурація Assigned стає конфігурацією LastKnownGood, коли вузол визначає, що конфігурація Assigned стабільна й правильна.
  3ea0a41b5f9c8383: Наразі це реалізовано як 10-хвилинний випробувальний період, що починається з оновлення локального запису про конфігурацію Assigned.
  4232da0dacc1965b: Якщо наприкінці цього періоду конфігурація Assigned є конфігурацією Active, вона стає LastKnownGood.
  2210753854d1796b: 'Зауважте: якщо Spec.ConfigSource скинуто до nil (використовувати локальні стандартні значення), LastKnownGood також негайно скидається до nil, оскільки локальна стандартна конфігурація завжди вважається справною.'
  46c1af99b37bb551: Не слід робити припущень про те, як вузол визначає стабільність і правильність конфігурації, оскільки в майбутньому цей спосіб може змінитися або стати налаштовуваним.
io.k8s.api.core.v1.NodeDaemonEndpoints:
- 955084402e905e3b: NodeDaemonEndpoints перелічує порти, відкриті демонами, що працюють на вузлі.
io.k8s.api.core.v1.NodeDaemonEndpoints/kubeletEndpoint:
- cac0dcd170f30e23: Точка доступу, на якій kubelet очікує на зʼєднання.
io.k8s.api.core.v1.NodeFeatures:
- 1911d511e4cf0e4a: NodeFeatures описує набір функцій, які забезпечує реалізація CRI.
  d9c177a09bddc3c3: Функції, що містяться в NodeFeatures, мають залежати лише від реалізації CRI, незалежно від обробників середовища виконання.
io.k8s.api.core.v1.NodeFeatures/supplementalGroupsPolicy:
- b1c3994123456ab9: SupplementalGroupsPolicy має значення true, якщо середовище виконання підтримує SupplementalGroupsPolicy і ContainerUser.
io.k8s.api.core.v1.NodeList:
- 6928dc8169502e8c: NodeList — це повний список усіх вузлів, зареєстрованих на головному вузлі (master).
io.k8s.api.core.v1.NodeList/items:
- 5a2e16faea457468: Список вузлів
io.k8s.api.core.v1.NodeRuntimeHandler:
- 08a42586bf9c32e1: NodeRuntimeHandler — це набір відомостей про обробник середовища виконання.
io.k8s.api.core.v1.NodeRuntimeHandler/features:
- 6f60dc56f0e22a98: Підтримувані функції.
io.k8s.api.core.v1.NodeRuntimeHandler/name:
- b6a3d72ad9254fed: Імʼя обробника середовища виконання.
  7e656f01f659a223: Порожнє для стандартного обробника середовища виконання.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures:
- fe6ef2dd2fbd1548: NodeRuntimeHandlerFeatures — це набір функцій, які реалізує обробник середовища виконання.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/recursiveReadOnlyMounts:
- 235381a9e9ec2556: RecursiveReadOnlyMounts має значення true, якщо обробник середовища виконання підтримує RecursiveReadOnlyMounts.
io.k8s.api.core.v1.NodeRuntimeHandlerFeatures/userNamespaces:
- 02d24efc9346143e: UserNamespaces має значення true, якщо обробник середовища виконання підтримує UserNamespaces, зокрема для томів.
io.k8s.api.core.v1.NodeSelector:
- 75faf14b8658a706: Селектор вузлів представляє обʼєднання результатів одного або кількох запитів за мітками до множини вузлів; тобто він представляє логічне АБО селекторів, заданих умовами селектора вузлів.
io.k8s.api.core.v1.NodeSelector/nodeSelectorTerms:
- 4850b174b713d88c: Обовʼязкове.
  489e08d00ac7f1ab: Список умов селектора вузлів.
  546b3796c432e389: Умови поєднуються логічним АБО.
io.k8s.api.core.v1.NodeSelectorRequirement:
- 40a16e20944778f3: Вимога селектора вузлів — це селектор, що містить значення, ключ і оператор, який повʼязує ключ зі значеннями.
io.k8s.api.core.v1.NodeSelectorRequirement/operator:
- 67f674d23aa3c7da: 'Представляє відношення ключа до набору значень. Допустимі оператори: In, NotIn, Exists, DoesNotExist, Gt і Lt.'
io.k8s.api.core.v1.NodeSelectorRequirement/values:
- bf4a6c9940133773: Масив рядкових значень.
  804c3b367ee9d22a: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  ba57b134dcd93510: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  71cae8b07eb26618: Якщо оператор — Gt або Lt, масив values має містити один елемент, який буде інтерпретовано як ціле число.
  c039fa67802cd1f6: Під час застосування патча стратегічного злиття цей масив замінюється.
io.k8s.api.core.v1.NodeSelectorTerm:
- 7d4c182b8677828b: Умові селектора вузлів, що дорівнює null або є порожньою, не відповідає жоден обʼєкт.
  324cfd74c92e2dd0: Її вимоги поєднуються логічним І.
  5ecac3bff8f89266: Тип TopologySelectorTerm реалізує підмножину NodeSelectorTerm.
io.k8s.api.core.v1.NodeSelectorTerm/matchExpressions:
- 6ded70d1d771066d: Список вимог селектора вузлів за мітками вузла.
io.k8s.api.core.v1.NodeSelectorTerm/matchFields:
- 9daf8147cc1c9a87: Список вимог селектора вузлів за полями вузла.
io.k8s.api.core.v1.NodeSpec:
- 808ce7c2d6e5f1d1: NodeSpec описує атрибути, з якими створюється вузол.
io.k8s.api.core.v1.NodeSpec/configSource:
- e8295dcb75e57dc3: 'Застаріло: раніше використовувалося, щоб указати джерело конфігурації вузла для функції DynamicKubeletConfig.'
  bceb8ba333eb9592: Цю функцію вилучено.
io.k8s.api.core.v1.NodeSpec/externalID:
- 6b2e8f83dd8e811e: Застаріло.
  93a5c478b41311e8: Не всі kubelet задаватимуть це поле.
  7bb7d6f830ee6196: Вилучити поле після 1.13.
  f91cd058722c9f83: 'Див.: https://issues.k8s.io/61966'
io.k8s.api.core.v1.NodeSpec/podCIDR:
- ce3f911959028086: PodCIDR представляє діапазон IP-адрес подів, призначений вузлу.
io.k8s.api.core.v1.NodeSpec/podCIDRs:
- e739496ada286323: podCIDRs представляє діапазони IP-адрес, призначені вузлу для використання подами на цьому вузлі.
  4bb87474be1e312f: Якщо це поле вказано, запис з індексом 0 має збігатися з полем podCIDR.
  f65346f9aaf4b708: Воно може містити щонайбільше по 1 значенню для IPv4 та IPv6.
io.k8s.api.core.v1.NodeSpec/providerID:
- 4d12790e7201a8d6: 'Ідентифікатор вузла, призначений хмарним провайдером, у форматі: <ProviderName>://<ProviderSpecificNodeID>'
io.k8s.api.core.v1.NodeSpec/taints:
- 2bd47495f9d153de: Позначки taint вузла, якщо їх указано.
io.k8s.api.core.v1.NodeSpec/unschedulable:
- 2f2a2a6f6f6b4d3c: Unschedulable визначає, чи можна планувати на вузол нові поди.
  2d3f424addc5ff82: Стандартно вузол доступний для планування.
  71b8e5c31857f06a: 'Докладніше: https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration'
io.k8s.api.core.v1.NodeStatus:
- 026728a97c88d851: NodeStatus — це інформація про поточний статус вузла.
io.k8s.api.core.v1.NodeStatus/addresses:
- d9ed74ee9592a255: Список адрес, за якими доступний вузол.
  990849c1d9eb912e: Запитується в хмарного провайдера, якщо він доступний.
  9292d4d1b17b9816: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#addresses Примітка: це поле оголошено придатним до злиття, але ключ злиття недостатньо унікальний, що може призвести до пошкодження даних під час злиття.'
  1d16c58ff2407107: Натомість клієнтам слід використовувати патч із повною заміною.
  5f6b710dcd3f9310: Див. https://pr.k8s.io/79391 як приклад.
  3d15dd97760e61f8: Споживачам слід виходити з того, що адреси можуть змінюватися протягом існування вузла.
  31193f43a1a8c416: Однак є винятки, коли це може бути неможливо, як-от поди, що успадковують адресу вузла у власному статусі, або споживачі downward API (status.hostIP).
io.k8s.api.core.v1.NodeStatus/allocatable:
- f7e19963e59cc9cf: Allocatable представляє ресурси вузла, доступні для планування.
  bb7a57f1f540884b: Стандартно дорівнює Capacity.
io.k8s.api.core.v1.NodeStatus/capacity:
- 1a448df8fbacdb91: Capacity представляє загальний обсяг ресурсів вузла.
  9172cc99f354e713: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#capacity'
io.k8s.api.core.v1.NodeStatus/conditions:
- 39cb34c76b2e987d: Conditions — це масив поточних зафіксованих станів вузла.
  280ceb88e051da12: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#condition'
io.k8s.api.core.v1.NodeStatus/config:
- af31c974f6aa85fd: Статус конфігурації, призначеної вузлу за допомогою функції динамічної конфігурації kubelet.
io.k8s.api.core.v1.NodeStatus/daemonEndpoints:
- ee54bdb9a8be0a21: Точки доступу демонів, що працюють на вузлі.
io.k8s.api.core.v1.NodeStatus/declaredFeatures:
- a2d6b638c73ccc42: DeclaredFeatures представляє оголошені вузлом функції, повʼязані з функціональними можливостями.
io.k8s.api.core.v1.NodeStatus/features:
- 500f1d731f34550b: Features описує набір функцій, які забезпечує реалізація CRI.
io.k8s.api.core.v1.NodeStatus/images:
- 1f9782b6e843264b: Список образів контейнерів на цьому вузлі
io.k8s.api.core.v1.NodeStatus/nodeInfo:
- 8b6d7897276585a4: Набір ідентифікаторів та UUID для однозначної ідентифікації вузла.
  d37385bd0e6fbaa3: 'Докладніше: https://kubernetes.io/docs/reference/node/node-status/#info'
io.k8s.api.core.v1.NodeStatus/phase:
- 7eaab60a36a79ce7: NodePhase — це нещодавно зафіксована фаза життєвого циклу вузла.
  8c10af6c0c78ea48: 'Докладніше: https://kubernetes.io/docs/concepts/nodes/node/#phase Це поле ніколи не заповнюється й тепер застаріле.'
- 652352eefa858ccf: означає, що система створила або додала вузол, але його не налаштовано.
- 0a577397f9937b78: означає, що вузол налаштовано й на ньому працюють компоненти Kubernetes.
- c1bd0d460bb58899: означає, що вузол вилучено з кластера.
io.k8s.api.core.v1.NodeStatus/runtimeHandlers:
- 6a1c587049aa7b5c: Доступні обробники середовища виконання.
io.k8s.api.core.v1.NodeStatus/volumesAttached:
- 9f4fb40d503ef2df: Список томів, приєднаних до вузла.
io.k8s.api.core.v1.NodeStatus/volumesInUse:
- 49df51eb60bd2879: Список придатних до приєднання томів, які використовує (змонтував) вузол.
io.k8s.api.core.v1.NodeSwapStatus:
- 035102f3a1bc6b19: NodeSwapStatus представляє інформацію про памʼять підкачування (swap).
io.k8s.api.core.v1.NodeSwapStatus/capacity:
- e3ceb0096ff79423: Загальний обсяг памʼяті підкачування (swap) у байтах.
io.k8s.api.core.v1.NodeSystemInfo:
- 647982aa631e83b6: NodeSystemInfo — це набір ідентифікаторів та UUID для однозначної ідентифікації вузла.
io.k8s.api.core.v1.NodeSystemInfo/architecture:
- 29acde3428501c54: Архітектура, яку повідомляє вузол
io.k8s.api.core.v1.NodeSystemInfo/bootID:
- 79530b262278f016: Ідентифікатор завантаження, який повідомляє вузол.
io.k8s.api.core.v1.NodeSystemInfo/containerRuntimeVersion:
- 9f58ddbec392c9e3: Версія ContainerRuntime, яку вузол повідомляє через віддалений API середовища виконання (наприклад, containerd://1.4.2).
io.k8s.api.core.v1.NodeSystemInfo/kernelVersion:
- 14a70ab643f3c620: Версія ядра, яку вузол повідомляє за даними 'uname -r' (наприклад, 3.16.0-0.bpo.4-amd64).
io.k8s.api.core.v1.NodeSystemInfo/kubeProxyVersion:
- 7a72c9c6e9120407: 'Застаріло: версія KubeProxy, яку повідомляє вузол.'
io.k8s.api.core.v1.NodeSystemInfo/kubeletVersion:
- fdc4ce18e58ff43a: Версія kubelet, яку повідомляє вузол.
io.k8s.api.core.v1.NodeSystemInfo/machineID:
- 3067b3c80262e70d: MachineID, який повідомляє вузол.
  249ffb18dce0b9ac: Для однозначної ідентифікації машини в кластері краще використовувати це поле.
  b9405fa7656a7e04: 'Докладніше — у man(5) machine-id: http://man7.org/linux/man-pages/man5/machine-id.5.html'
io.k8s.api.core.v1.NodeSystemInfo/operatingSystem:
- 239dfe883ff4786c: Операційна система, яку повідомляє вузол
io.k8s.api.core.v1.NodeSystemInfo/osImage:
- c81014e101ad6953: Образ ОС, який вузол повідомляє за даними /etc/os-release (наприклад, Debian GNU/Linux 7 (wheezy)).
io.k8s.api.core.v1.NodeSystemInfo/swap:
- 00ac5bac36acc972: Інформація про памʼять підкачування (swap), яку повідомляє вузол.
io.k8s.api.core.v1.NodeSystemInfo/systemUUID:
- fe9a02ffe84f629f: SystemUUID, який повідомляє вузол.
  f1ba45023f209aa7: Для однозначної ідентифікації машини краще використовувати MachineID.
  14243fb247f9ba83: Це поле специфічне для хостів Red Hat https://access.redhat.com/documentation/en-us/red_hat_subscription_management/1/html/rhsm/uuid
io.k8s.api.core.v1.ObjectFieldSelector:
- 40bf942360394d3f: ObjectFieldSelector вибирає поле обʼєкта з урахуванням версії API (APIVersioned).
io.k8s.api.core.v1.ObjectFieldSelector/apiVersion:
- 42373e4610421b2a: Версія схеми, у термінах якої записано FieldPath; стандартно — "v1".
io.k8s.api.core.v1.ObjectFieldSelector/fieldPath:
- ba3c7500d6e1ecc0: Шлях до поля, яке потрібно вибрати, у вказаній версії API.
io.k8s.api.core.v1.ObjectReference:
- be3ac0d58dea3867: ObjectReference містить достатньо інформації, щоб переглянути або змінити обʼєкт, на який указує посилання.
io.k8s.api.core.v1.ObjectReference/fieldPath:
- 63c1e76fdb93b4b5: Якщо посилання вказує на частину обʼєкта, а не на весь обʼєкт, цей рядок має містити коректний вираз доступу до поля JSON/Go, як-от desiredState.manifest.containers[2].
  d068f2640167953f: 'Наприклад, якщо посилання вказує на контейнер у поді, значення матиме такий вигляд: "spec.containers{name}" (де "name" — імʼя контейнера, що спричинив подію) або, якщо імʼя контейнера не вказано, "spec.containers[2]" (контейнер з індексом 2 у цьому поді).'
  b6e5d06feee0c4a7: Цей синтаксис вибрано лише для того, щоб мати якийсь чітко визначений спосіб посилатися на частину обʼєкта.
io.k8s.api.core.v1.ObjectReference/name:
- 2595d45e743ed5cc: Імʼя обʼєкта, на який указує посилання.
  70cc0f966e1e1aa2: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.ObjectReference/namespace:
- 25cc8fe041009c4f: Простір імен обʼєкта, на який указує посилання.
  826f81e194457a05: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/'
io.k8s.api.core.v1.ObjectReference/resourceVersion:
- 02add465346cfdbc: Конкретне значення resourceVersion, на яке вказує це посилання, якщо таке є.
  8c32cd4731ea335a: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.api.core.v1.ObjectReference/uid:
- 2c3b17a109b002e7: UID обʼєкта, на який указує посилання.
  9cd2934620ef2925: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#uids'
io.k8s.api.core.v1.PersistentVolume:
- 1105bea034de41f6: PersistentVolume (PV) — це ресурс сховища, виділений адміністратором.
  322ad8bd93ccee78: Він аналогічний вузлу.
  aada00d58d692540: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/spec:
- a987d5286d2952ec: spec визначає специфікацію постійного тому, що належить кластеру.
  2ad135c0805cf1e2: Виділяється адміністратором.
  d6a44fe6a00580a6: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolume/status:
- e937d2c9d5d60a88: status представляє поточну інформацію про постійний том і його статус.
  7291ddc0a5719d03: Заповнюється системою.
  bc66f67f9b8bf910: Лише для читання.
  d8fa929da72d1171: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeClaim:
- e95f8d0504819882: PersistentVolumeClaim — це запит користувача на постійний том і заявка на право користуватися ним
io.k8s.api.core.v1.PersistentVolumeClaim/spec:
- cb9f33f4b04a0597: spec визначає бажані характеристики тому, який запитує автор пода.
  ebf0f1553f6b20e7: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaim/status:
- c5a2a565b2f74d92: status представляє поточну інформацію про запит на постійний том і його статус.
  edfc79de9b62df48: Лише для читання.
  d0a5c51f6be1abbe: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimCondition:
- 6604c2c5ec7d2216: PersistentVolumeClaimCondition містить докладні відомості про стан PVC
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastProbeTime:
- 3645f9af9b42a3f6: lastProbeTime — це час, коли було перевірено стан.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/lastTransitionTime:
- 8d2f3208a8327c99: lastTransitionTime — це час, коли стан перейшов від одного значення до іншого.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/message:
- 2da96dd3a59d3158: message — це зрозуміле людині повідомлення з подробицями про останній перехід.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/reason:
- 5081425aa76c8699: reason — це унікальний рядок, який має бути коротким і зрозумілим машині та вказує причину останнього переходу стану.
  fd23b98f398022e2: Якщо він містить "Resizing", це означає, що розмір базового постійного тому змінюється.
io.k8s.api.core.v1.PersistentVolumeClaimCondition/status:
- c1e5685e1784d865: Status — це значення стану.
  63832ea321911091: Може бути True, False, Unknown.
  691b79d63801eee3: 'Докладніше: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=state%20of%20pvc-,conditions.status,-(string)%2C%20required'
io.k8s.api.core.v1.PersistentVolumeClaimCondition/type:
- 64f56196db811698: Type — це тип стану.
  4e0429ce93e46c27: 'Докладніше: https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/#:~:text=set%20to%20%27ResizeStarted%27.-,PersistentVolumeClaimCondition,-contains%20details%20about'
io.k8s.api.core.v1.PersistentVolumeClaimList/items:
- 0757a86b0baf5fe4: items — це список запитів на постійні томи.
  ad0269ac68f79966: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimSpec:
- aacc760a20119816: PersistentVolumeClaimSpec описує спільні атрибути пристроїв сховища й дає змогу вказати Source для атрибутів, специфічних для провайдера
io.k8s.api.core.v1.PersistentVolumeClaimSpec/accessModes:
- 00c296643301dd1a: accessModes містить бажані режими доступу, які має мати том.
  51ef0a96fb341768: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSource:
- 78bff133de2e0728: 'У полі dataSource можна вказати одне з двох:'
- aaf57bcf53dcb8a8: Наявний обʼєкт VolumeSnapshot (snapshot.storage.k8s.io/VolumeSnapshot)
- 24090dc882c2b76d: Наявний PVC (PersistentVolumeClaim)
- 8dde3d3a27157446: Якщо постачальник або зовнішній контролер підтримує вказане джерело даних, він створить новий том на основі вмісту цього джерела даних.
  79641407c30a3a60: Коли ввімкнено функціональну можливість AnyVolumeDataSource, вміст dataSource копіюватиметься в dataSourceRef, а вміст dataSourceRef копіюватиметься в dataSource, якщо dataSourceRef.namespace не вказано.
  b1b0ce9ec4815a4d: Якщо простір імен указано, dataSourceRef не копіюватиметься в dataSource.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/dataSourceRef:
- d6f6898ce99e5e3c: dataSourceRef вказує обʼєкт, даними з якого треба заповнити том, якщо потрібен непорожній том.
  ba4a6fc4c6c2f8e5: Це може бути будь-який обʼєкт із непорожньої групи API (обʼєкт не з основної групи) або обʼєкт PersistentVolumeClaim.
  6080fb0672b55d15: Коли це поле вказано, привʼязування тому буде успішним, лише якщо тип указаного обʼєкта відповідає якомусь установленому заповнювачу томів або динамічному постачальнику.
  2061d70a29a9f2bd: Це поле замінить функціональність поля dataSource, а отже, якщо обидва поля непорожні, вони повинні мати однакове значення.
  2c282162f6f79780: Задля зворотної сумісності, коли в dataSourceRef не вказано простір імен, обидва поля (dataSource і dataSourceRef) автоматично отримають однакове значення, якщо одне з них порожнє, а інше — непорожнє.
  ab3dbd607a54f9f0: Коли в dataSourceRef вказано простір імен, dataSource не отримує того самого значення й має бути порожнім.
  fc03fcf00cfea365: 'Між dataSource і dataSourceRef є три важливі відмінності:'
- 8e6e3d5783f8e2e8: dataSource допускає лише два конкретні типи обʼєктів, тоді як dataSourceRef допускає будь-який обʼєкт не з основної групи, а також обʼєкти PersistentVolumeClaim.
- 258c9af4bb2b8d4f: dataSource ігнорує недозволені значення (відкидає їх), тоді як dataSourceRef зберігає всі значення й генерує помилку, якщо вказано недозволене значення.
- b1db9b037fc65b1f: dataSource допускає лише локальні обʼєкти, тоді як dataSourceRef допускає обʼєкти в будь-яких просторах імен.
- dabeb7366a9c8fe0: (Бета) Використання цього поля потребує ввімкненої функціональної можливості AnyVolumeDataSource.
  bc436a6608d64222: (Альфа) Використання поля namespace у dataSourceRef потребує ввімкненої функціональної можливості CrossNamespaceVolumeDataSource.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/resources:
- 5542a8cc6a62d39b: resources представляє мінімальні ресурси, які має мати том.
  94dc0baba8fecd66: Користувачам дозволено вказувати вимоги до ресурсів, нижчі за попереднє значення, але вони все одно мають бути вищими за ємність, записану в полі status запиту на том.
  16f0cb290434977b: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#resources'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/selector:
- a203a8c92552a498: selector — це запит за мітками для вибору томів, які розглядаються для привʼязування.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/storageClassName:
- fa8cd90d882d132f: storageClassName — це імʼя StorageClass, якого потребує запит на том.
  3daba6da05e2f6ad: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#class-1'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeAttributesClassName:
- 337867b993b030ec: За допомогою volumeAttributesClassName можна задати VolumeAttributesClass, який використовує цей запит на том.
  4a8ddb4330b66a3e: Якщо вказано, драйвер CSI створить або оновить том з атрибутами, визначеними у відповідному VolumeAttributesClass.
  15e5cda2ee6496b5: Це поле має інше призначення, ніж storageClassName; його можна змінити після створення запиту на том.
  85f311d93c4f0105: Порожній рядок або значення nil означає, що до запиту на том не буде застосовано жодного VolumeAttributesClass.
  a750337d7245c891: Якщо запит на том переходить у стан помилки Infeasible, цьому полю можна повернути попереднє значення (зокрема nil), щоб скасувати зміну.
  50bad1d423e17590: Якщо ресурсу, на який посилається volumeAttributesClass, не існує, цей PersistentVolumeClaim перебуватиме в стані Pending, що відображається в полі modifyVolumeStatus, доки такий ресурс не зʼявиться.
  cc50e51d59ad7dee: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/'
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeMode:
- 4230768e8ae20863: volumeMode визначає, том якого типу потрібен для запиту на том.
  bef04ec610d8fd07: Якщо поля немає в специфікації запиту, мається на увазі значення Filesystem.
io.k8s.api.core.v1.PersistentVolumeClaimSpec/volumeName:
- 298b28a1aafc593d: volumeName — це посилання привʼязки на PersistentVolume, що забезпечує цей запит на том.
io.k8s.api.core.v1.PersistentVolumeClaimStatus:
- 7c584aa9bd22c802: PersistentVolumeClaimStatus — це поточний статус запиту на постійний том.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/accessModes:
- 70f949acf20cd045: accessModes містить фактичні режими доступу, які має том, що забезпечує PVC.
  bc952bc2dc8b2331: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes-1'
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResourceStatuses:
- a576f42cc74af8d5: allocatedResourceStatuses зберігає статус ресурсу, розмір якого змінюється для цього PVC.
  4d95cff233b28e52: Імена ключів відповідають стандартному синтаксису міток Kubernetes.
  3c28d7b7ff3981ba: 'Допустимим є одне з таких значень:'
- 6d3f20d9f0ae9fc2: 'Ключі без префікса:'
- e6f0c10312b3fb00: storage — ємність тому.
- d9557954b308f0ee: Для власних ресурсів потрібно використовувати визначені реалізацією імена з префіксом, як-от "example.com/my-custom-resource"
- 62eb524b2125a773: За винятком наведених вище значень, ключі без префікса або з префіксом kubernetes.io вважаються зарезервованими, а отже, використовувати їх не можна.
- 1375c9a7cfcdd894: 'ClaimResourceStatus може перебувати в будь-якому з таких станів:'
- 954f02ec096cd451: 'ControllerResizeInProgress: стан, що встановлюється, коли контролер зміни розміру починає змінювати розмір тому в панелі управління.'
- 5ee54081309565d9: 'ControllerResizeFailed: стан, що встановлюється, коли зміна розміру в контролері зміни розміру завершилася невиправною помилкою.'
- 4e9ac3eb72b558be: 'NodeResizePending: стан, що встановлюється, коли контролер зміни розміру завершив змінювати розмір тому, але потрібна подальша зміна розміру тому на вузлі.'
- bded566dfa068f0f: 'NodeResizeInProgress: стан, що встановлюється, коли kubelet починає змінювати розмір тому.'
- b199074ad6d86fe9: 'NodeResizeFailed: стан, що встановлюється, коли зміна розміру в kubelet завершилася невиправною помилкою.'
  c3314d5b10f5dd04: Тимчасові помилки не встановлюють NodeResizeFailed.
- e1524f5016278318: 'Наприклад, під час розширення PVC для збільшення ємності це поле може мати один із таких станів:'
- 81c265d2b557d41c: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeInProgress"
- a1075410cf7af6da: pvc.status.allocatedResourceStatus['storage'] = "ControllerResizeFailed"
- 936f0bd540d6f806: pvc.status.allocatedResourceStatus['storage'] = "NodeResizePending"
- 62d85d56353d2b95: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeInProgress"
- 02d04d7fe2befe1c: pvc.status.allocatedResourceStatus['storage'] = "NodeResizeFailed"
- 56ed3c4ea5f016a5: Якщо це поле не задано, це означає, що для цього PVC не виконується жодна операція зміни розміру.
- 9557a2b876b2332f: Контролер, який отримує оновлення PVC з раніше невідомим resourceName або ClaimResourceStatus, має ігнорувати це оновлення в межах свого призначення.
  c66c097b5c20d111: Наприклад, контролер, що відповідає лише за зміну ємності тому, має ігнорувати оновлення PVC, які змінюють інші допустимі ресурси, повʼязані з PVC.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/allocatedResources:
- 9d12573184a1d326: allocatedResources відстежує ресурси, виділені для PVC, зокрема його ємність.
  14ff75ae98ad8d13: Імена ключів відповідають стандартному синтаксису міток Kubernetes.
  70a3cfc6a3610061: 'Допустимим є одне з таких значень:'
- e9ff014cf08e8846: Указана тут ємність може бути більшою за фактичну, коли запитано операцію розширення тому.
  8ee288571efbf6b4: Для квоти сховища використовується більше зі значень allocatedResources і PVC.spec.resources.
  284291e93bc3b293: Якщо allocatedResources не задано, для обчислення квоти використовується лише PVC.spec.resources.
  98e99bcaeb96d067: Якщо ємність у запиті на розширення тому зменшено, allocatedResources зменшується лише тоді, коли не виконується жодна операція розширення і фактична ємність тому дорівнює запитаній або менша за неї.
- 7682ae4a2702ea57: Контролер, який отримує оновлення PVC з раніше невідомим resourceName, має ігнорувати це оновлення в межах свого призначення.
  7f8f1c01dbf9e5e3: Наприклад, контролер, що відповідає лише за зміну ємності тому, має ігнорувати оновлення PVC, які змінюють інші допустимі ресурси, повʼязані з PVC.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/capacity:
- 8ec3288d20bfef64: capacity представляє фактичні ресурси базового тому.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/conditions:
- 3493ba837437e43a: conditions — це поточний стан запиту на постійний том.
  1a70ee0420b44726: Якщо розмір базового постійного тому змінюється, буде встановлено стан 'Resizing'.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/currentVolumeAttributesClassName:
- f84d65f8815f512f: currentVolumeAttributesClassName — це поточне імʼя VolumeAttributesClass, який використовує PVC.
  c3a0ef1a1a68d05d: Якщо не задано, до цього PersistentVolumeClaim не застосовано жодного VolumeAttributeClass
io.k8s.api.core.v1.PersistentVolumeClaimStatus/modifyVolumeStatus:
- e9ff2c06d72086c5: ModifyVolumeStatus представляє обʼєкт статусу операції ControllerModifyVolume.
  769dbe083bae84db: Якщо не задано, жодної спроби виконати операцію ModifyVolume зараз не відбувається.
io.k8s.api.core.v1.PersistentVolumeClaimStatus/phase:
- 87d0c9a70b330866: phase представляє поточну фазу PersistentVolumeClaim.
- 0d81c50825286cee: використовується для привʼязаних обʼєктів PersistentVolumeClaim
- 1626d95d745910e0: використовується для обʼєктів PersistentVolumeClaim, які втратили свій базовий PersistentVolume.
  5f615d7b6fa0f1a3: Запит на том було привʼязано до PersistentVolume, але цей том більше не існує, а всі дані на ньому втрачено.
- 82722c41acf87278: використовується для обʼєктів PersistentVolumeClaim, які ще не привʼязано
io.k8s.api.core.v1.PersistentVolumeClaimTemplate:
- 23b3b0a63c4c9e1a: PersistentVolumeClaimTemplate використовується для створення обʼєктів PersistentVolumeClaim у складі EphemeralVolumeSource.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/metadata:
- 77032bc3c8c12fe2: Може містити мітки й анотації, які буде скопійовано в PVC під час його створення.
  b25eeaa25fb16da8: Жодні інші поля не дозволено, і їх буде відхилено під час перевірки.
io.k8s.api.core.v1.PersistentVolumeClaimTemplate/spec:
- 9cf7e8d0bc669994: Специфікація для PersistentVolumeClaim.
  a542718d432a548c: Увесь вміст без змін копіюється в PVC, що створюється з цього шаблону.
  f99fae3dfe5371fd: Тут допустимі ті самі поля, що й у PersistentVolumeClaim.
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource:
- b14d205babfbcc39: PersistentVolumeClaimVolumeSource посилається на PVC користувача в тому самому просторі імен.
  1e249dc5c7dcd7e8: Цей том знаходить привʼязаний PV і монтує його для пода.
  9f69fc75dd50efa3: По суті, PersistentVolumeClaimVolumeSource — це обгортка для іншого типу тому, власником якого є хтось інший (система).
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/claimName:
- cbe0097ebf0b88c4: claimName — це імʼя обʼєкта PersistentVolumeClaim у тому самому просторі імен, що й под, який використовує цей том.
  c8b627195468910e: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.PersistentVolumeClaimVolumeSource/readOnly:
- 21c3b5c241765546: readOnly примусово встановить налаштування ReadOnly у VolumeMounts.
  fa0ac97603989c79: Стандартно — false.
io.k8s.api.core.v1.PersistentVolumeList/items:
- a1d78130ea6fb538: items — це список постійних томів.
  d704694265294edf: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes'
io.k8s.api.core.v1.PersistentVolumeSpec:
- be16e7b5f71744de: PersistentVolumeSpec — це специфікація постійного тому.
io.k8s.api.core.v1.PersistentVolumeSpec/accessModes:
- 748f0384d3d82e8f: accessModes містить усі способи, якими можна змонтувати том.
  d9c1512e5f44fd53: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#access-modes'
io.k8s.api.core.v1.PersistentVolumeSpec/awsElasticBlockStore:
- 19737d490ef48bdb: awsElasticBlockStore описує дисковий ресурс AWS, який приєднується до хост-машини kubelet, а потім надається поду.
  df77ab1f20b6fbd2: 'Застаріло: AWSElasticBlockStore застарів.'
  4196aabdcc0f4fb9: Усі операції для вбудованого (in-tree) типу awsElasticBlockStore переспрямовуються до драйвера CSI ebs.csi.aws.com.
  06d83c2cd7f0f8d7: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#awselasticblockstore'
io.k8s.api.core.v1.PersistentVolumeSpec/azureDisk:
- e00c22f58db98373: azureDisk описує монтування Azure Data Disk на хості та монтування з привʼязкою (bind mount) у под.
  88a214dc817e9d87: 'Застаріло: AzureDisk застарів.'
  7d1aabfca7923303: Усі операції для вбудованого (in-tree) типу azureDisk переспрямовуються до драйвера CSI disk.csi.azure.com.
io.k8s.api.core.v1.PersistentVolumeSpec/azureFile:
- 9fd67fa52a7a1111: azureFile описує монтування Azure File Service на хості та монтування з привʼязкою (bind mount) у под.
  df824dc32e537f9c: 'Застаріло: AzureFile застарів.'
  a906226f77518c7d: Усі операції для вбудованого (in-tree) типу azureFile переспрямовуються до драйвера CSI file.csi.azure.com.
io.k8s.api.core.v1.PersistentVolumeSpec/capacity:
- cdd075e326ea5346: capacity — це опис ресурсів і ємності постійного тому.
  f37ba78923a361c9: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#capacity'
io.k8s.api.core.v1.PersistentVolumeSpec/cephfs:
- 15c8fcf433c7c44f: cephFS описує монтування Ceph FS на хості, яке існує стільки ж, скільки й под.
  5a5be6996e8bc3b4: 'Застаріло: CephFS застарів, і вбудований (in-tree) тип cephfs більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/cinder:
- 477a59f14947a9f8: cinder описує том cinder, приєднаний і змонтований на хост-машині kubelet.
  023ab4e6ea3eeced: 'Застаріло: Cinder застарів.'
  b7eb0fbf9a9f9fda: Усі операції для вбудованого (in-tree) типу cinder переспрямовуються до драйвера CSI cinder.csi.openstack.org.
  958d68b593a9223d: 'Докладніше: https://examples.k8s.io/mysql-cinder-pd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/claimRef:
- f5b51c3223fedda2: claimRef — це частина двосторонньої привʼязки між PersistentVolume і PersistentVolumeClaim.
  dc99fef4f7207b56: Очікується, що за наявності привʼязки значення відмінне від nil.
  5307058b81b67925: Визначальною привʼязкою між PV і PVC є claim.VolumeName.
  98b2f13d66e7bfbd: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#binding'
io.k8s.api.core.v1.PersistentVolumeSpec/csi:
- b7598ea4c9caaf64: csi представляє сховище, яке обслуговує зовнішній драйвер CSI.
io.k8s.api.core.v1.PersistentVolumeSpec/fc:
- da45a57999469176: fc описує ресурс Fibre Channel, який приєднується до хост-машини kubelet, а потім надається поду.
io.k8s.api.core.v1.PersistentVolumeSpec/flexVolume:
- 171425573c145f58: flexVolume описує універсальний ресурс тому, який виділяється/приєднується за допомогою втулка на основі exec.
  93d1f89a82122159: 'Застаріло: FlexVolume застарів.'
  9875b9a2548d7968: Розгляньте можливість натомість використовувати CSIDriver.
io.k8s.api.core.v1.PersistentVolumeSpec/flocker:
- 56836ef6a26770b2: flocker представляє том Flocker, який приєднується до хоста kubelet і надається поду для використання.
  90eaf9b658762b7a: Для цього має працювати сервіс керування Flocker.
  d0dab37fed40d30a: 'Застаріло: Flocker є застарілим, а вбудований (in-tree) тип flocker більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/gcePersistentDisk:
- 4e142a88a10983f4: gcePersistentDisk представляє ресурс диска GCE, який приєднується до хоста kubelet, а потім надається поду.
  9cd9c50440558f85: Виділяється адміністратором.
  9e19a5ef2a124023: 'Застаріло: GCEPersistentDisk є застарілим.'
  2b9bd31ba1529ac1: Усі операції для вбудованого (in-tree) типу gcePersistentDisk переспрямовуються до драйвера CSI pd.csi.storage.gke.io.
  7e3b060941a18196: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.PersistentVolumeSpec/glusterfs:
- 16c1638f78e495a4: glusterfs представляє том Glusterfs, який приєднується до хоста й надається поду.
  b635b16f1af6e423: Виділяється адміністратором.
  812992ee58823360: 'Застаріло: Glusterfs є застарілим, а вбудований (in-tree) тип glusterfs більше не підтримується.'
  442d2bb96b72f696: 'Докладніше: https://examples.k8s.io/volumes/glusterfs/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/hostPath:
- a3189b681d5d560c: hostPath представляє теку на хості.
  7aaa18fff83b678c: Виділяється розробником або тестувальником.
  d545ab500d8ebf31: Це корисно лише для розробки й тестування на одному вузлі!
  6dfa9418c7aa659e: Сховище на хості жодним чином не підтримується і НЕ ПРАЦЮВАТИМЕ в кластері з кількох вузлів.
  3d871c67bfd066e7: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.PersistentVolumeSpec/iscsi:
- efb54cc38c9d213d: iscsi представляє ресурс диска ISCSI, який приєднується до хоста kubelet, а потім надається поду.
  959dae712e7876c9: Виділяється адміністратором.
io.k8s.api.core.v1.PersistentVolumeSpec/local:
- dee377bf4b07a581: local представляє безпосередньо приєднане сховище зі спорідненістю з вузлами
io.k8s.api.core.v1.PersistentVolumeSpec/mountOptions:
- 628a0e16aec2b8f2: mountOptions — це список параметрів монтування, наприклад ["ro", "soft"].
  73b0c4a434a7a144: 'Не перевіряється: якщо якийсь із них недопустимий, монтування просто завершиться помилкою.'
  5cc0a70e6e8d9e80: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#mount-options'
io.k8s.api.core.v1.PersistentVolumeSpec/nfs:
- a85b1acaca1d7c13: nfs представляє монтування NFS на хості.
  ee04c0c6eaeff115: Виділяється адміністратором.
  bebb29a732b5a591: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.PersistentVolumeSpec/nodeAffinity:
- 12de2c5b82588661: nodeAffinity визначає обмеження щодо того, з яких вузлів доступний цей том.
  c972caa675e6d85a: Це поле впливає на планування подів, які використовують цей том.
  3ff7acd0653c0761: Це поле змінне, якщо ввімкнено функціональну можливість MutablePVNodeAffinity.
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- 2c422e5169f9528b: persistentVolumeReclaimPolicy визначає, що відбувається з постійним томом, коли його звільнено від запиту на том.
  9bc925cc6c0a038b: 'Допустимі варіанти: Retain (стандартно для обʼєктів PersistentVolume, створених вручну), Delete (стандартно для динамічно виділених обʼєктів PersistentVolume) і Recycle (застарілий).'
  ba4184b70141f7f0: Для варіанта Recycle потрібно, щоб його підтримував втулок томів, на якому ґрунтується цей PersistentVolume.
  a921c0afcae06f20: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#reclaiming'
io.k8s.api.core.v1.PersistentVolumeSpec/photonPersistentDisk:
- 8b1c24321f30ce61: photonPersistentDisk описує постійний диск PhotonController, приєднаний і змонтований на хост-машині kubelet.
  c6811351950da7a2: 'Застаріло: PhotonPersistentDisk застарів, і вбудований (in-tree) тип photonPersistentDisk більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/portworxVolume:
- 47e6c64002b2cd7b: portworxVolume описує том portworx, приєднаний і змонтований на хост-машині kubelet.
  4c62743c8835dfe6: 'Застаріло: PortworxVolume застарів.'
  ff942d0a6099c3a7: Усі операції для вбудованого (in-tree) типу portworxVolume переспрямовуються до драйвера CSI pxd.portworx.com.
- 47e6c64002b2cd7b: portworxVolume описує том portworx, приєднаний і змонтований на хост-машині kubelet.
  4c62743c8835dfe6: 'Застаріло: PortworxVolume застарів.'
  52da7c0f4d976d62: Усі операції для вбудованого (in-tree) типу portworxVolume переспрямовуються до драйвера CSI pxd.portworx.com, коли ввімкнено функціональну можливість CSIMigrationPortworx.
io.k8s.api.core.v1.PersistentVolumeSpec/quobyte:
- de4e459aaf73a8be: quobyte описує монтування Quobyte на хості, яке існує стільки ж, скільки й под.
  b89ea2867e4da1f0: 'Застаріло: Quobyte застарів, і вбудований (in-tree) тип quobyte більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/rbd:
- 15e8303ffb5a0f9f: rbd представляє монтування Rados Block Device на хості, яке існує стільки ж, скільки й под.
  b6bfa9b5b87e2c85: 'Застаріло: RBD є застарілим, а вбудований (in-tree) тип rbd більше не підтримується.'
  bd00d96b1c3f4586: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/scaleIO:
- d4aba47f59b29b61: scaleIO описує постійний том ScaleIO, приєднаний і змонтований на вузлах Kubernetes.
  f7aae1ef275ebdef: 'Застаріло: ScaleIO застарів, і вбудований (in-tree) тип scaleIO більше не підтримується.'
io.k8s.api.core.v1.PersistentVolumeSpec/storageClassName:
- 713f9c0c29e045fe: storageClassName — це імʼя StorageClass, до якого належить цей постійний том.
  5027aa0a643f027d: Порожнє значення означає, що цей том не належить до жодного StorageClass.
io.k8s.api.core.v1.PersistentVolumeSpec/storageos:
- 850bfc83b927b34c: storageOS представляє том StorageOS, який приєднується до хоста kubelet і монтується в под.
  b59e8cc14d193154: 'Застаріло: StorageOS є застарілим, а вбудований (in-tree) тип storageos більше не підтримується.'
  b02c05d890b4d141: 'Докладніше: https://examples.k8s.io/volumes/storageos/README.md'
io.k8s.api.core.v1.PersistentVolumeSpec/volumeAttributesClassName:
- a6372a8bf9941f91: Імʼя VolumeAttributesClass, до якого належить цей постійний том.
  c74472247756b552: Порожнє значення не допускається.
  a4b8dbff63840527: Якщо це поле не задано, це означає, що том не належить до жодного VolumeAttributesClass.
  52ce0f4ce9e6821b: Це поле змінне, і драйвер CSI може змінити його після успішного оновлення тому до нового класу.
  d90fab1c5bc855f1: Для непривʼязаного PersistentVolume значення volumeAttributesClassName під час привʼязування зіставлятиметься з непривʼязаними обʼєктами PersistentVolumeClaim.
io.k8s.api.core.v1.PersistentVolumeSpec/volumeMode:
- a59463e19630ce6b: volumeMode визначає, чи призначено том для використання з відформатованою файловою системою, чи він має залишатися в неформатованому блоковому стані.
  770ef21f717db1e6: Якщо поля немає в специфікації, мається на увазі значення Filesystem.
- b11545e942d78c03: означає, що том не буде відформатовано у файлову систему й він залишиться неформатованим (raw) блоковим пристроєм.
- 87686dcba78b0092: означає, що том буде відформатовано або вже відформатовано у файлову систему.
io.k8s.api.core.v1.PersistentVolumeSpec/vsphereVolume:
- f2da94d238557cbf: vsphereVolume описує том vSphere, приєднаний і змонтований на хост-машині kubelet.
  65f1e69080813efd: 'Застаріло: VsphereVolume застарів.'
  79d14d1ebc427394: Усі операції для вбудованого (in-tree) типу vsphereVolume переспрямовуються до драйвера CSI csi.vsphere.vmware.com.
io.k8s.api.core.v1.PersistentVolumeStatus:
- 23ee236b583f6f48: PersistentVolumeStatus — це поточний статус постійного тому.
io.k8s.api.core.v1.PersistentVolumeStatus/lastPhaseTransitionTime:
- ae578707f478db7d: lastPhaseTransitionTime — це час переходу з однієї фази до іншої; щоразу, коли том переходить до іншої фази, значення автоматично скидається до поточного часу.
io.k8s.api.core.v1.PersistentVolumeStatus/message:
- c1c3a14c7e30d7f3: message — це зрозуміле людині повідомлення з подробицями про те, чому том перебуває в цьому стані.
io.k8s.api.core.v1.PersistentVolumeStatus/phase:
- adda58b1d85f8d33: phase вказує, чи том доступний, привʼязаний до запиту на том або звільнений від нього.
  362adbeaae57b415: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#phase'
- edafac08f2326b96: використовується для обʼєктів PersistentVolume, які ще не привʼязано. Томи у фазі Available утримує компонент привʼязування, зіставляючи їх з обʼєктами PersistentVolumeClaim
- b7ee1d28ddf12dfb: використовується для привʼязаних обʼєктів PersistentVolume
- 6e796271387a919b: використовується для обʼєктів PersistentVolume, які не вдалося правильно очистити для повторного використання або видалити після звільнення від запиту на том
- aa567bf3850302be: використовується для недоступних обʼєктів PersistentVolume
- 03f849863f6643ed: використовується для обʼєктів PersistentVolume, привʼязаний PersistentVolumeClaim яких видалено; звільнені томи потрібно очистити для повторного використання, перш ніж вони знову стануть доступними; цією фазою компонент привʼязування запитів на постійні томи сигналізує іншому процесу, що ресурс треба повернути для повторного використання
io.k8s.api.core.v1.PersistentVolumeStatus/reason:
- b8e48a7b3b725a4a: reason — це короткий рядок у форматі CamelCase, що описує будь-який збій і призначений для машинного розбору й охайного показу в CLI.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource:
- b9705f601a0515db: Представляє ресурс постійного диска Photon Controller.
io.k8s.api.core.v1.PhotonPersistentDiskVolumeSource/pdID:
- 0a03981c26a87021: pdID — це ідентифікатор постійного диска Photon Controller
io.k8s.api.core.v1.Pod:
- 1dbd5bb0154e9b7b: Pod — це набір контейнерів, які можуть працювати на хості.
  94af713062ae1196: Цей ресурс створюють клієнти, і він планується на хости.
io.k8s.api.core.v1.Pod/spec:
- cf36bf0248f7fb6f: Специфікація бажаної поведінки пода.
  f671f5cbc755cce7: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.Pod/status:
- ebb24e76887348d1: Останній зафіксований статус пода.
  7575dadd5d9d50df: Ці дані можуть бути неактуальними.
  512c184085e49f0f: Заповнюється системою.
  ea96ef1b2e3379fd: Лише для читання.
  af4a7681f168b583: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.PodAffinity:
- 8e81ead636e592f9: Спорідненість подів — це група правил планування за спорідненістю між подами.
io.k8s.api.core.v1.PodAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 23c52c1f789d3279: Планувальник надаватиме перевагу плануванню подів на вузли, які задовольняють вирази спорідненості, указані в цьому полі, але може вибрати вузол, який порушує один або кілька з цих виразів.
  383d293bd0d1f3aa: Найбільшу перевагу має вузол із найбільшою сумою ваг, тобто для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази спорідненості requiredDuringScheduling тощо), обчислюють суму, перебираючи елементи цього поля й додаючи "weight" до суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; найбільшу перевагу мають вузли з найбільшою сумою.
io.k8s.api.core.v1.PodAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 1b0a844b0bee06e7: Якщо вимоги спорідненості, указані в цьому полі, не виконуються під час планування, под не буде заплановано на вузол.
  36b2de2e82a6e034: Якщо вимоги спорідненості, указані в цьому полі, перестануть виконуватися в якийсь момент роботи пода (наприклад, через оновлення мітки пода), система може згодом спробувати виселити под із його вузла, а може й не спробувати.
  1e8b0991edd18846: Коли елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі умови.
io.k8s.api.core.v1.PodAffinityTerm:
- aa93a23c3dfedcdc: Визначає набір подів (а саме тих, що відповідають labelSelector у заданих просторах імен), з якими цей под слід розміщувати разом (спорідненість) або не слід розміщувати разом (антиспорідненість), де розміщення разом означає роботу на вузлі, у якого значення мітки з ключем <topologyKey> збігається зі значенням цієї мітки будь-якого вузла, на якому працює под із цього набору подів
io.k8s.api.core.v1.PodAffinityTerm/labelSelector:
- 98f9027361fe074f: Запит за мітками до набору ресурсів, у цьому випадку подів.
  2d34583337575b6b: Якщо він дорівнює null, цей PodAffinityTerm не охоплює жодного пода.
io.k8s.api.core.v1.PodAffinityTerm/matchLabelKeys:
- ac1ad65e80e508a0: MatchLabelKeys — це набір ключів міток пода для вибору подів, які буде враховано.
  39f7657a424be934: За цими ключами знаходять значення серед міток нового пода, і ці мітки «ключ — значення» обʼєднуються з `labelSelector` як `key in (value)`, щоб вибрати групу наявних подів, які буде враховано для (анти)спорідненості нового пода з подами.
  fc9fda05f81ac02c: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  f553d3099658c311: Стандартне значення — порожнє.
  c3836939902d8703: Заборонено вказувати той самий ключ і в matchLabelKeys, і в labelSelector.
  dcf30ed4bbe2e31a: Крім того, matchLabelKeys не можна задавати, коли labelSelector не задано.
io.k8s.api.core.v1.PodAffinityTerm/mismatchLabelKeys:
- 1c734b62f7242afb: MismatchLabelKeys — це набір ключів міток пода для вибору подів, які буде враховано.
  347f43a9e6b2480d: За цими ключами знаходять значення серед міток нового пода, і ці мітки «ключ — значення» обʼєднуються з `labelSelector` як `key notin (value)`, щоб вибрати групу наявних подів, які буде враховано для (анти)спорідненості нового пода з подами.
  b20e74bcb3f3edeb: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  a73b3c35309c02ef: Стандартне значення — порожнє.
  cfa7bb9b17c42cd5: Заборонено вказувати той самий ключ і в mismatchLabelKeys, і в labelSelector.
  07ef19e9026e458e: Крім того, mismatchLabelKeys не можна задавати, коли labelSelector не задано.
io.k8s.api.core.v1.PodAffinityTerm/namespaceSelector:
- 97ebd5754e8315c7: Запит за мітками до набору просторів імен, до яких застосовується умова.
  4f41ffbf822a3bff: Умова застосовується до обʼєднання просторів імен, вибраних цим полем, і тих, що перелічені в полі namespaces.
  c6f51e4afb729b48: Селектор зі значенням null разом зі списком namespaces, що дорівнює null або порожній, означає «простір імен цього пода».
  d4d812bb3a9b74f3: Порожній селектор ({}) охоплює всі простори імен.
io.k8s.api.core.v1.PodAffinityTerm/namespaces:
- 20a26af6a53ba21f: namespaces визначає статичний список імен просторів імен, до яких застосовується умова.
  62f707054f0ab492: Умова застосовується до обʼєднання просторів імен, перелічених у цьому полі, і тих, що вибрані через namespaceSelector.
  2ed1c9ac6fdf11b4: Список namespaces, що дорівнює null або порожній, разом із namespaceSelector зі значенням null означає «простір імен цього пода».
io.k8s.api.core.v1.PodAffinityTerm/topologyKey:
- a77e31a2c5c05e2e: Цей под слід розміщувати разом (спорідненість) або не слід розміщувати разом (антиспорідненість) із подами, що відповідають labelSelector у вказаних просторах імен, де розміщення разом означає роботу на вузлі, у якого значення мітки з ключем topologyKey збігається зі значенням цієї мітки будь-якого вузла, на якому працює будь-який із вибраних подів.
  8ac2c6c9ebf24959: Порожній topologyKey не дозволено.
io.k8s.api.core.v1.PodAntiAffinity:
- d4a4685c4c93fed5: Антиспорідненість подів — це група правил планування за антиспорідненістю між подами.
io.k8s.api.core.v1.PodAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution:
- 13807657f4d1b1c6: Планувальник надаватиме перевагу плануванню подів на вузли, які задовольняють вирази антиспорідненості, указані в цьому полі, але може вибрати вузол, який порушує один або кілька з цих виразів.
  e33604c7bc2e36cd: Найбільшу перевагу має вузол із найбільшою сумою ваг, тобто для кожного вузла, що відповідає всім вимогам планування (запит ресурсів, вирази антиспорідненості requiredDuringScheduling тощо), обчислюють суму, перебираючи елементи цього поля й віднімаючи "weight" від суми, якщо на вузлі є поди, які задовольняють відповідний podAffinityTerm; найбільшу перевагу мають вузли з найбільшою сумою.
io.k8s.api.core.v1.PodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution:
- 464db3b527e6a934: Якщо вимоги антиспорідненості, указані в цьому полі, не виконуються під час планування, под не буде заплановано на вузол.
  67476ea81fbed182: Якщо вимоги антиспорідненості, указані в цьому полі, перестануть виконуватися в якийсь момент роботи пода (наприклад, через оновлення мітки пода), система може згодом спробувати виселити под із його вузла, а може й не спробувати.
  89d6208dffbbce86: Коли елементів кілька, береться перетин списків вузлів, що відповідають кожному podAffinityTerm, тобто мають виконуватися всі умови.
io.k8s.api.core.v1.PodCertificateProjection:
- 83feeb0ee4b0c221: PodCertificateProjection надає приватний ключ і сертифікат X.509 у файловій системі пода.
io.k8s.api.core.v1.PodCertificateProjection/certificateChainPath:
- 4e5651e61ec981ff: Записати ланцюжок сертифікатів за цим шляхом у спроєктованому томі.
- 6c1cfdb602b1ea39: У більшості застосунків слід використовувати credentialBundlePath.
  40a7a7be3d3eb506: У разі використання keyPath і certificateChainPath ваш застосунок має перевіряти, чи узгоджені ключ і кінцевий сертифікат, оскільки файли може бути прочитано посеред ротації.
io.k8s.api.core.v1.PodCertificateProjection/credentialBundlePath:
- 95a9fe7a1676bfdf: Записати набір облікових даних за цим шляхом у спроєктованому томі.
- 93e228e443b20b7c: Набір облікових даних — це один файл, що містить кілька блоків PEM.
  da73bc009926fd7a: Перший блок PEM — це блок PRIVATE KEY, що містить приватний ключ PKCS#8.
- 82ccd2fbe3ab314f: Решта блоків — це блоки CERTIFICATE, що містять виданий підписувачем ланцюжок сертифікатів (кінцевий і всі проміжні, якщо вони є).
- 7b4be6532587f35b: Використання credentialBundlePath дає коду застосунку у вашому поді змогу одним атомарним читанням отримати узгоджені ключ і ланцюжок сертифікатів.
  17ace79c735ff0e8: Якщо спроєктувати їх в окремі файли, код вашого застосунку муситиме додатково перевіряти, що кінцевий сертифікат видано для цього ключа.
io.k8s.api.core.v1.PodCertificateProjection/keyPath:
- e543823b4490f5e8: Записати ключ за цим шляхом у спроєктованому томі.
io.k8s.api.core.v1.PodCertificateProjection/keyType:
- cc1b9aa91db1fa8b: Тип пари ключів, яку kubelet згенерує для пода.
- 887fb391a86cd549: 'Допустимі значення: "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521" і "ED25519".'
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- fea18f043466b5f8: Kubelet без змін копіює це значення в обʼєкти PodCertificateRequest, які він генерує для цієї проєкції.
io.k8s.api.core.v1.PodCertificateProjection/signerName:
- 71770eea0c2dd5a1: Запити CSR, які генерує kubelet, буде адресовано цьому підписувачу.
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 60d4b3c2e7e99d92: userAnnotations дає авторам подів змогу передавати додаткову інформацію реалізації підписувача.
  7396049fb4dc3dcb: Kubernetes жодним чином не обмежує й не перевіряє ці метадані.
- 48fddf085459afe1: Ці значення без змін копіюються в поле `spec.unverifiedUserAnnotations` обʼєктів PodCertificateRequest, які створює kubelet.
io.k8s.api.core.v1.PodCondition:
- b2db72a487202746: PodCondition містить подробиці про поточний стан (condition) цього пода.
io.k8s.api.core.v1.PodCondition/lastProbeTime:
- dc003ee8d423a802: Час останньої перевірки стану.
io.k8s.api.core.v1.PodCondition/observedGeneration:
- 5726e2b0bf94abd2: Якщо задано, відповідає значенню .metadata.generation, на основі якого було встановлено стан (condition) пода.
- 5726e2b0bf94abd2: Якщо задано, відповідає значенню .metadata.generation, на основі якого було встановлено стан (condition) пода.
  df90a459f5c24197: Щоб використовувати це поле, потрібно ввімкнути функціональну можливість PodObservedGenerationTracking.
io.k8s.api.core.v1.PodCondition/status:
- c1e5685e1784d865: Status — це значення стану (condition).
  63832ea321911091: Може бути True, False, Unknown.
  4119780ae1d1793e: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodCondition/type:
- 64f56196db811698: Type — це тип стану.
  043910f765ac7040: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodDNSConfig:
- aa9302b831b271ab: PodDNSConfig визначає параметри DNS пода на додачу до згенерованих на основі DNSPolicy.
io.k8s.api.core.v1.PodDNSConfig/nameservers:
- 04bc38cc7a200c57: Список IP-адрес серверів імен DNS.
  7e4eb1ba40eb36ea: Його буде дописано до базових серверів імен, згенерованих на основі DNSPolicy.
  1f8fb1912e8fe62a: Дублікати серверів імен буде вилучено.
io.k8s.api.core.v1.PodDNSConfig/options:
- 1738eb42a68b3a2e: Список параметрів резолвера DNS.
  f4d821be7182515b: Його буде обʼєднано з базовими параметрами, згенерованими на основі DNSPolicy.
  7a1c9eaf805d6da1: Дублікати записів буде вилучено.
  af2bc268197c391b: Параметри розпізнавання імен, задані в Options, перевизначать ті, що є в базовій DNSPolicy.
io.k8s.api.core.v1.PodDNSConfig/searches:
- 7376aa01a5ac7a9d: Список доменів пошуку DNS для пошуку імен хостів.
  a86d27bb3064e8af: Його буде дописано до базових шляхів пошуку, згенерованих на основі DNSPolicy.
  f7ad4a0dcf0c3b8d: Дублікати шляхів пошуку буде вилучено.
io.k8s.api.core.v1.PodDNSConfigOption:
- c01f558f2bcdb9e3: PodDNSConfigOption визначає параметри резолвера DNS для пода.
io.k8s.api.core.v1.PodDNSConfigOption/name:
- cd701a3aece5d825: Name — це імʼя цього параметра резолвера DNS.
  a0133678d39bccc9: Обовʼязкове.
io.k8s.api.core.v1.PodDNSConfigOption/value:
- 01c4e43c2cf0505b: Value — це значення цього параметра резолвера DNS.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus:
- 0facd311adf3599b: PodExtendedResourceClaimStatus зберігається в PodStatus для запитів розширених ресурсів, що забезпечуються через DRA.
  b2e38c8227c5976f: Він зберігає згенероване імʼя відповідного спеціального обʼєкта ResourceClaim, створеного планувальником.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/requestMappings:
- b543cd9ea0ba04ae: RequestMappings визначає відповідність між парою <container, extended resource backed by DRA> (контейнер і розширений ресурс, що забезпечується через DRA) та запитом пристрою в згенерованому ResourceClaim.
io.k8s.api.core.v1.PodExtendedResourceClaimStatus/resourceClaimName:
- de6df1239dab58d2: ResourceClaimName — це імʼя обʼєкта ResourceClaim, згенерованого для пода в просторі імен цього пода.
io.k8s.api.core.v1.PodIP:
- 60033177571e0e1f: PodIP описує одну IP-адресу, виділену поду.
io.k8s.api.core.v1.PodIP/ip:
- 7ccdbee12b5efe01: IP — це IP-адреса, призначена поду
io.k8s.api.core.v1.PodList/items:
- ab5fa110402a4e44: Список подів.
  6f12382bffa23c63: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md'
io.k8s.api.core.v1.PodOS:
- f152e43200734b67: PodOS визначає параметри ОС пода.
io.k8s.api.core.v1.PodOS/name:
- 1844c2300b4ddd56: Name — це імʼя операційної системи.
  1be7f1465592bf64: Наразі підтримуються значення linux і windows.
  c318eda52931632c: 'У майбутньому може бути визначено додаткове значення, і воно може бути одним із таких: https://github.com/opencontainers/runtime-spec/blob/master/config.md#platform-specific-configuration Клієнтам слід бути готовими обробляти додаткові значення й трактувати нерозпізнані значення цього поля як os: null'
io.k8s.api.core.v1.PodReadinessGate:
- 538eb65bab0d054a: PodReadinessGate містить посилання на стан (condition) пода
io.k8s.api.core.v1.PodReadinessGate/conditionType:
- a436941b8b202403: ConditionType посилається на стан (condition) відповідного типу в списку станів пода.
io.k8s.api.core.v1.PodResourceClaim:
- a62b8fc5f29df797: PodResourceClaim посилається рівно на один ResourceClaim — або безпосередньо, або через імʼя ResourceClaimTemplate, з якого потім створюється ResourceClaim для пода.
- 64671ecf9a927a94: Він додає до цього посилання імʼя, яке однозначно ідентифікує ResourceClaim усередині пода.
  cbf8fd24e4ab5c22: Контейнери, яким потрібен доступ до ResourceClaim, посилаються на нього за цим імʼям.
- 9ea635826b20a96f: Коли функціональну можливість DRAWorkloadResourceClaims увімкнено й цей под належить до PodGroup, PodResourceClaim зіставляється з PodGroupResourceClaim, якщо всі їхні поля однакові (Name, ResourceClaimName і ResourceClaimTemplateName).
  bdf66eeac40170df: Зіставлений запит посилається на один ResourceClaim, спільний для всіх подів у PodGroup і зарезервований у ResourceClaimStatus.ReservedFor для PodGroup, а не для окремих подів.
io.k8s.api.core.v1.PodResourceClaim/name:
- d560cd7fc9fc18d3: Name однозначно ідентифікує цей запит на ресурс усередині пода.
  e1e841bd6fef68e6: Значення має бути у форматі DNS_LABEL.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- 9cbbb26dd53fd572: ResourceClaimName — це імʼя обʼєкта ResourceClaim у тому самому просторі імен, що й цей под.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- 415b96debbf1f8f7: ResourceClaimTemplateName — це імʼя обʼєкта ResourceClaimTemplate у тому самому просторі імен, що й цей под.
- 00138761dfd158f8: Шаблон буде використано для створення нового обʼєкта ResourceClaim, який буде привʼязано до цього пода.
  9453e32949c5d4c4: Коли цей под буде видалено, ResourceClaim також буде видалено.
  5a891bc52218f650: З імені пода, імені ресурсу та згенерованої частини буде утворено унікальне імʼя для ResourceClaim, яке буде записано в pod.status.resourceClaimStatuses.
- e08d2542081b9fac: Коли функціональну можливість DRAWorkloadResourceClaims увімкнено й под належить до PodGroup, що визначає PodGroupResourceClaim із такими самими Name і ResourceClaimTemplateName, цей PodResourceClaim указує на ResourceClaim, згенерований для PodGroup.
  235dd08cfe9b2f9b: Усі поди в групі, які визначають еквівалентний PodResourceClaim, що збігається з PodGroupResourceClaim за Name і ResourceClaimTemplateName, спільно використовують той самий згенерований ResourceClaim.
  1d90ae69aeb04746: Власником обʼєктів ResourceClaim, згенерованих для PodGroup, є PodGroup, і їхні життєві цикли повʼязано з PodGroup, а не з будь-яким окремим подом.
io.k8s.api.core.v1.PodResourceClaimStatus:
- d1c1f3bbd5e845fe: PodResourceClaimStatus зберігається в PodStatus для кожного PodResourceClaim, який посилається на ResourceClaimTemplate.
  897cda9ee0494440: Він зберігає згенероване імʼя відповідного обʼєкта ResourceClaim.
io.k8s.api.core.v1.PodResourceClaimStatus/name:
- d560cd7fc9fc18d3: Name однозначно ідентифікує цей запит на ресурс усередині пода.
  a3378bfc67d34b4f: Значення має збігатися з імʼям запису в pod.spec.resourceClaims, а отже, рядок має бути у форматі DNS_LABEL.
io.k8s.api.core.v1.PodResourceClaimStatus/resourceClaimName:
- 3bc79c32c7182cd9: Коли функцію DRAWorkloadResourceClaims увімкнено й відповідний PodResourceClaim збігається із запитом PodGroupResourceClaim групи PodGroup цього пода, це поле містить імʼя обʼєкта ResourceClaim, згенерованого й зарезервованого для PodGroup.
- a00c3ac8f73cf759: Якщо це поле не задано, то генерувати ResourceClaim не було потреби.
  29e21585e42a0363: У такому разі запис pod.spec.resourceClaims можна ігнорувати.
- de6df1239dab58d2: ResourceClaimName — це імʼя обʼєкта ResourceClaim, згенерованого для пода в просторі імен цього пода.
  ddc317f524978358: Якщо це поле не задано, то генерувати ResourceClaim не було потреби.
  8ebda91a79ab188e: У такому разі запис pod.spec.resourceClaims можна ігнорувати.
io.k8s.api.core.v1.PodSchedulingGate:
- 95ed1e15a6e3ec26: PodSchedulingGate повʼязується з подом, щоб контролювати його планування.
io.k8s.api.core.v1.PodSchedulingGate/name:
- cae44bf6877123b9: Імʼя шлюзу планування.
  215dc65cb6660d18: Кожен шлюз планування повинен мати унікальне значення в полі name.
io.k8s.api.core.v1.PodSchedulingGroup:
- 0c28031234ddd627: PodSchedulingGroup ідентифікує наявний під час виконання екземпляр групи планування, до якого належить под.
  79f58db1265ea971: Планувальник використовує цю інформацію, щоб застосувати семантику планування з урахуванням робочого навантаження.
  9c4c44049b1adeec: Потрібно вказати рівно одне поле.
io.k8s.api.core.v1.PodSchedulingGroup/podGroupName:
- 631596c46c9ccf18: PodGroupName визначає імʼя самостійного обʼєкта PodGroup, який представляє екземпляр цієї групи під час виконання.
  fdeb96c3f888d3e7: Має бути піддоменом DNS.
io.k8s.api.core.v1.PodSecurityContext:
- 4dc0ac13f7049fa3: PodSecurityContext містить атрибути безпеки рівня пода та спільні налаштування контейнерів.
  d35e3e3668d10954: Деякі поля є також у container.securityContext.
  8a3736578e4a79f1: Значення полів container.securityContext мають перевагу над значеннями полів PodSecurityContext.
io.k8s.api.core.v1.PodSecurityContext/appArmorProfile:
- 3d9a7f40f6f01390: appArmorProfile — це параметри AppArmor, які використовуватимуть контейнери в цьому поді.
  0274b26f0d08ae60: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/fsGroup:
- 38183854a697f4da: Спеціальна додаткова група, що застосовується до всіх контейнерів у поді.
  25658c8e3d748ca6: 'Деякі типи томів дають kubelet змогу змінити власника тому так, щоб том належав поду:'
- c4fd06fc3e8eed17: GID власника дорівнюватиме FSGroup
- 1b93f9c71340c358: Встановлюється біт setgid (нові файли, створені в томі, належатимуть FSGroup)
- 24a7000d1eac0f83: Біти дозволів поєднуються побітовим «АБО» з rw-rw----
- e55d7e25b58d371e: Якщо не задано, kubelet не змінюватиме ні власника, ні дозволів жодного тому.
  fb7ce315811cefab: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/fsGroupChangePolicy:
- 88fb44a1d6adc7a8: fsGroupChangePolicy визначає, як змінюються власник і дозволи тому, перш ніж том стане доступним усередині пода.
  e27b6d087266fc9a: Це поле застосовуватиметься лише до типів томів, які підтримують визначення власника (і дозволів) на основі fsGroup.
  2deb28f4d2c14a64: Воно не впливатиме на ефемерні типи томів, як-от secret, configmaps і emptydir.
  828733bfdeaad6f3: 'Допустимі значення: "OnRootMismatch" і "Always".'
  d2b5716db6bfdc42: Якщо не вказано, використовується "Always".
  0dd9670286ab53b6: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
- ddb14fc241ff57c7: указує, що слід змінювати власника й дозволи тому щоразу, коли том монтується в поді.
  8f0e4f5195567d57: Це стандартна поведінка.
- d56a62694f9dc461: указує, що власника й дозволи цього тому буде змінено лише тоді, коли дозволи та власник кореневої теки не відповідають очікуваним дозволам тому.
  f1a7f61ebc942fdf: Це може допомогти скоротити час, потрібний для зміни власника й дозволів тому.
io.k8s.api.core.v1.PodSecurityContext/runAsGroup:
- 1fb092e4f2a335dd: GID, з яким запускається точка входу процесу контейнера.
  9ce0435c00617de8: Якщо не задано, використовується стандартне значення середовища виконання.
  35677fd7bbf97ed1: Також можна задати в SecurityContext.
  35e79f8bfea3407c: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення, указане в SecurityContext.
  347dbd9508fd4d55: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/runAsNonRoot:
- ae53d9d874378ef2: Указує, що контейнер повинен працювати від імені користувача, відмінного від root.
  4c055a0bc480c7be: Якщо true, kubelet перевірить образ під час виконання, щоб переконатися, що той не запускається з UID 0 (root), і не запустить контейнер, якщо образ запускається саме так.
  9d8d6e2a2fd42a89: Якщо не задано або false, така перевірка не виконуватиметься.
  c77e85ae180decda: Також можна задати в SecurityContext.
  0c84f40365a78849: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
io.k8s.api.core.v1.PodSecurityContext/runAsUser:
- 9be6aa465b306262: UID, з яким запускається точка входу процесу контейнера.
  9e3b5fa734944521: Якщо не вказано, стандартно — користувач, указаний у метаданих образу.
  24952b941ac4df25: Також можна задати в SecurityContext.
  9b037ad84927aa7c: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення, указане в SecurityContext.
  a8e7d6ab2411906b: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/seLinuxChangePolicy:
- a81c15fda0140f4c: seLinuxChangePolicy визначає, як мітка SELinux контейнера застосовується до всіх томів, які використовує под.
  c194f10d0b7150f9: Поле не діє на вузлах, які не підтримують SELinux, і для томів, які не підтримують SELinux.
  8fad1638376f2016: 'Допустимі значення: "MountOption" і "Recursive".'
- ba42fb55e4a1f982: '"Recursive" означає, що середовище виконання контейнерів змінює мітки всіх файлів на всіх томах пода.'
  2aff4d86b3b38a66: Для великих томів це може бути повільно, але дає змогу привілейованим і непривілейованим подам спільно використовувати той самий том на тому самому вузлі.
- b980d7c884ccb814: '"MountOption" монтує всі придатні томи пода з параметром монтування `-o context`.'
  eb500701adfb1766: Для цього потрібно, щоб усі поди, які спільно використовують той самий том, мали однакову мітку SELinux.
  7832c3cd9d4abe60: Привілейовані й непривілейовані поди не можуть спільно використовувати той самий том.
  7512c2374d7a4e66: 'Придатними є вбудовані (in-tree) томи FibreChannel та iSCSI, а також усі томи CSI, драйвер CSI яких оголошує підтримку SELinux, задаючи spec.seLinuxMount: true у своєму екземплярі CSIDriver.'
  bc0037e06d12b9b5: Мітки інших томів завжди змінюються рекурсивно.
  ab63d75aba728e1c: Значення "MountOption" дозволено лише тоді, коли ввімкнено функціональну можливість SELinuxMount.
- a10000bd9ee65df6: Якщо не вказано й функціональну можливість SELinuxMount увімкнено, використовується "MountOption".
  67ce65ba9a0c25d3: Якщо не вказано й функціональну можливість SELinuxMount вимкнено, для томів ReadWriteOncePod використовується "MountOption", а для всіх інших томів — "Recursive".
- 84bdd5e6558830c0: Це поле впливає лише на поди, для яких мітку SELinux задано або в PodSecurityContext, або в SecurityContext усіх контейнерів.
- 0a4c9821b06c31c2: Усі поди, які використовують той самий том, мають використовувати однакове значення seLinuxChangePolicy, інакше деякі поди можуть застрягти в стані ContainerCreating.
  6bb7940aa6521d56: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/seLinuxOptions:
- cc2ec22a709258e7: Контекст SELinux, що застосовується до всіх контейнерів.
  abcd5f492d521c76: Якщо не вказано, середовище виконання контейнерів виділить випадковий контекст SELinux для кожного контейнера.
  4a8ce6ab5bfc59cb: Також можна задати в SecurityContext.
  76a2068843543252: Якщо задано і в SecurityContext, і в PodSecurityContext, для цього контейнера перевагу має значення, указане в SecurityContext.
  667ebefc802c6b81: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/seccompProfile:
- f70c7c711f326a08: Параметри seccomp, які використовуватимуть контейнери в цьому поді.
  bb237e19f4f00e3d: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroups:
- 321c6e622b7c4676: Список груп, що застосовуються до першого процесу, запущеного в кожному контейнері, на додачу до основного GID контейнера та fsGroup (якщо вказано).
  dbe80773f8487f90: Якщо функцію SupplementalGroupsPolicy увімкнено, поле supplementalGroupsPolicy визначає, доповнюють ці групи будь-яке членство в групах, визначене в образі контейнера, чи замінюють його.
  30ddecd803d6ae2d: Якщо не вказано, жодні додаткові групи не додаються, хоча членство в групах, визначене в образі контейнера, усе одно може використовуватися залежно від поля supplementalGroupsPolicy.
  8b7028f98ac3ea12: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/supplementalGroupsPolicy:
- fa1981b55d55084e: Визначає, як обчислюються додаткові групи перших процесів контейнерів.
  7c05152c0e1a6dca: 'Допустимі значення: "Merge" і "Strict".'
  7491311447a9b8e1: Якщо не вказано, використовується "Merge".
  fee3b6db88ca4347: (Альфа) Використання цього поля потребує ввімкненої функціональної можливості SupplementalGroupsPolicy, а середовище виконання контейнерів має підтримувати цю функцію.
  e6813d91dd646304: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
- 81b388dd0b905bae: означає, що надані для контейнера SupplementalGroups і FsGroup (указані в SecurityContext) буде обʼєднано з групами основного користувача, визначеними в образі контейнера (у /etc/group).
- d84dbc2e94c15ca7: означає, що надані для контейнера SupplementalGroups і FsGroup (указані в SecurityContext) буде використано замість будь-яких груп, визначених в образі контейнера.
io.k8s.api.core.v1.PodSecurityContext/sysctls:
- edb89de4ab46b175: Sysctls містить список параметрів sysctl, що діють у просторі імен і використовуються для пода.
  9c2b90ed3125c119: Поди з параметрами sysctl, які не підтримуються (середовищем виконання контейнерів), можуть не запуститися.
  7725cd69ed2e4726: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.PodSecurityContext/windowsOptions:
- f36f3d6b41b51bac: Специфічні для Windows налаштування, що застосовуються до всіх контейнерів.
  bc2466d1db5070cb: Якщо не вказано, буде використано параметри з SecurityContext контейнера.
  593a596c3d55c112: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
  f82f2db11a39f7cf: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює linux.
io.k8s.api.core.v1.PodSpec:
- 4f61946e5af1f0b6: PodSpec — це опис пода.
io.k8s.api.core.v1.PodSpec/activeDeadlineSeconds:
- eea5c8f23a98227e: Необовʼязкова тривалість у секундах, протягом якої под може бути активним на вузлі, рахуючи від StartTime, перш ніж система почне активно намагатися позначити його як такий, що зазнав збою, і примусово завершити повʼязані контейнери.
  94d37921ffeb5284: Значення має бути додатним цілим числом.
io.k8s.api.core.v1.PodSpec/affinity:
- 365d00ad77ef2a01: Якщо вказано — обмеження планування пода
io.k8s.api.core.v1.PodSpec/automountServiceAccountToken:
- 4b116117bc91d365: AutomountServiceAccountToken указує, чи слід автоматично монтувати токен службового облікового запису.
io.k8s.api.core.v1.PodSpec/containers:
- 3d405142b8fe3acf: Список контейнерів, що належать поду.
  f4baadf4032f38bf: Наразі контейнери не можна додавати чи вилучати.
  068ae70c7544d715: У поді має бути принаймні один контейнер.
  c3fe21c05f8485e6: Не можна оновити.
io.k8s.api.core.v1.PodSpec/dnsConfig:
- 2517908d6d30f88e: Визначає параметри DNS пода.
  e99db95980b377e4: Указані тут параметри буде обʼєднано з конфігурацією DNS, згенерованою на основі DNSPolicy.
io.k8s.api.core.v1.PodSpec/dnsPolicy:
- 6a7b354927a07e36: Задає політику DNS для пода.
  43e76c0fa8a33b83: Стандартно — "ClusterFirst".
  70860259fa980ea0: 'Допустимі значення: ''ClusterFirstWithHostNet'', ''ClusterFirst'', ''Default'' або ''None''.'
  a7e71621ca7facb3: Параметри DNS, задані в DNSConfig, буде обʼєднано з політикою, вибраною в DNSPolicy.
  6d0a3d37801c5447: Щоб задати параметри DNS разом із hostNetwork, потрібно явно вказати політику DNS 'ClusterFirstWithHostNet'.
- 11a3fc94ed44449e: указує, що под має спершу використовувати DNS кластера, якщо той доступний (крім випадку, коли hostNetwork дорівнює true), а потім переходити до стандартних (визначених kubelet) налаштувань DNS.
- ad31b02db04d72c2: указує, що под має спершу використовувати DNS кластера, якщо той доступний, а потім переходити до стандартних (визначених kubelet) налаштувань DNS.
- d963d5e3d69f3ca9: указує, що под має використовувати стандартні (визначені kubelet) налаштування DNS.
- 2f376d9f763c8c2f: указує, що под має використовувати порожні налаштування DNS.
  a933524d629042f1: Параметри DNS, як-от сервери імен і шляхи пошуку, слід визначати через DNSConfig.
io.k8s.api.core.v1.PodSpec/enableServiceLinks:
- 3362daad24e365b1: EnableServiceLinks указує, чи слід додавати інформацію про сервіси до змінних середовища пода відповідно до синтаксису звʼязків (links) Docker.
  e147b36331d97f93: 'Необовʼязково: стандартно — true.'
io.k8s.api.core.v1.PodSpec/ephemeralContainers:
- ff25ef59799da498: Список ефемерних контейнерів, запущених у цьому поді.
  d7e36822d85835e3: Ефемерні контейнери можна запускати в наявному поді, щоб виконувати ініційовані користувачем дії, як-от налагодження.
  ffaa8e7c30960fc2: Цей список не можна вказати під час створення пода й не можна змінити оновленням специфікації пода.
  065a13a6105f3a3d: Щоб додати ефемерний контейнер до наявного пода, використовуйте підресурс пода ephemeralcontainers.
io.k8s.api.core.v1.PodSpec/hostAliases:
- a0182f0e62b7aecb: HostAliases — це необовʼязковий список хостів та IP-адрес, які, якщо їх указано, буде додано до файлу hosts пода.
io.k8s.api.core.v1.PodSpec/hostIPC:
- 3dceb6cbf737d3e8: Використовувати простір імен ipc хоста.
  5a3ef743eaac7086: 'Необовʼязково: стандартно — false.'
io.k8s.api.core.v1.PodSpec/hostNetwork:
- 8a113eb8d65f40c2: Для цього пода запитано мережу хоста.
  29954732c90fcd60: Використовувати мережевий простір імен хоста.
  6c7af695b1bf1395: У разі використання HostNetwork слід указати порти, щоб про них знав планувальник.
  eea1a06d158b6657: Коли `hostNetwork` дорівнює true, указані поля `hostPort` у визначеннях портів мають збігатися з `containerPort`, а невказані поля `hostPort` у визначеннях портів стандартно отримують значення `containerPort`.
  d188d057a4b5cb95: Стандартно — false.
io.k8s.api.core.v1.PodSpec/hostPID:
- a542c88a2de2e65b: Використовувати простір імен pid хоста.
  07424bd447c7d251: 'Необовʼязково: стандартно — false.'
io.k8s.api.core.v1.PodSpec/hostUsers:
- ac5e63e13032d62d: Використовувати простір імен користувачів хоста.
  0f713ade38cb2fda: 'Необовʼязково: стандартно — true.'
  61a3f0c8b6c27b24: Якщо задано true або поля немає, под буде запущено в просторі імен користувачів хоста; це корисно, коли под потребує функції, доступної лише в просторі імен користувачів хоста, як-от завантаження модуля ядра з CAP_SYS_MODULE.
  9f4cc596eac3ba26: Якщо задано false, для пода створюється новий простір імен користувачів (userns).
  3798231e020445f6: Значення false допомагає зменшити ризик від вразливостей, повʼязаних із виходом за межі контейнера, і навіть дає користувачам змогу запускати контейнери від імені root, не маючи насправді привілеїв root на хості.
- ac5e63e13032d62d: Використовувати простір імен користувачів хоста.
  0f713ade38cb2fda: 'Необовʼязково: стандартно — true.'
  61a3f0c8b6c27b24: Якщо задано true або поля немає, под буде запущено в просторі імен користувачів хоста; це корисно, коли под потребує функції, доступної лише в просторі імен користувачів хоста, як-от завантаження модуля ядра з CAP_SYS_MODULE.
  9f4cc596eac3ba26: Якщо задано false, для пода створюється новий простір імен користувачів (userns).
  3798231e020445f6: Значення false допомагає зменшити ризик від вразливостей, повʼязаних із виходом за межі контейнера, і навіть дає користувачам змогу запускати контейнери від імені root, не маючи насправді привілеїв root на хості.
  43383f47350a24fb: Це поле рівня альфа, і його враховують лише сервери, на яких увімкнено функцію UserNamespacesSupport.
io.k8s.api.core.v1.PodSpec/hostname:
- 35521112673def73: Визначає імʼя хоста пода. Якщо не вказано, імʼя хоста пода отримає значення, визначене системою.
io.k8s.api.core.v1.PodSpec/hostnameOverride:
- 243a7b5a88dc615f: HostnameOverride явно перевизначає імʼя хоста пода, яким його бачить сам под.
  6c52fbb4454e79a3: Це поле визначає лише імʼя хоста пода й не впливає на його записи DNS.
  cd2d4733e49990d8: 'Коли в цьому полі задано непорожній рядок:'
- 6a295d1f14ed796b: Воно має перевагу над значеннями, заданими в `hostname` і `subdomain`.
- d934c97a20f21294: Імʼя хоста пода отримає це значення.
- 9e9c46a105d873e7: '`setHostnameAsFQDN` має дорівнювати nil або false.'
- 99939056e05968a6: '`hostNetwork` має дорівнювати false.'
- 48b8ad7767b62d11: Це поле має бути допустимим піддоменом DNS за визначенням RFC 1123 і містити щонайбільше 64 символи.
  e039ef98e83764e0: Потребує ввімкненої функціональної можливості HostnameOverride.
io.k8s.api.core.v1.PodSpec/imagePullSecrets:
- 2f7033132a7c9729: ImagePullSecrets — це необовʼязковий список посилань на секрети в тому самому просторі імен, які використовуються для завантаження будь-яких образів, задіяних у цьому PodSpec.
  85d660324a9c5024: Якщо вказано, ці секрети буде передано для використання окремим реалізаціям завантажувача образів.
  d53cc425febd9c4d: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.PodSpec/initContainers:
- 92d8becbd421de27: Список контейнерів ініціалізації, що належать поду.
  3380122165615ecf: Контейнери ініціалізації виконуються по порядку перед запуском контейнерів.
  ff87cd11941fefbc: Якщо будь-який контейнер ініціалізації зазнає збою, вважається, що под зазнав збою, і його обробляють відповідно до його restartPolicy.
  a499227daeae3a9c: Імʼя контейнера ініціалізації або звичайного контейнера має бути унікальним серед усіх контейнерів.
  f532e4c1d13ab809: Контейнери ініціалізації не можуть мати дій життєвого циклу, проб готовності, проб життєздатності чи проб запуску.
  eb0f43fc9642cb68: 'Значення resourceRequirements контейнера ініціалізації враховуються під час планування так: для кожного типу ресурсу знаходять найбільший запит/ліміт, а потім беруть більше з двох — це значення або суму для звичайних контейнерів.'
  b55fee9518b713ba: Ліміти застосовуються до контейнерів ініціалізації подібним чином.
  ee62420815f94fa6: Наразі контейнери ініціалізації не можна додавати чи вилучати.
  2aa6938a88a8f4b3: Не можна оновити.
  b1461f585f8ceb78: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/'
io.k8s.api.core.v1.PodSpec/nodeName:
- d1f3885718ea3f9f: NodeName указує, на який вузол заплановано цей под.
  7da43c63d6533b54: Якщо поле порожнє, цей под є кандидатом на планування планувальником, визначеним у schedulerName.
  6d9938dbaacb07f9: Щойно це поле задано, kubelet цього вузла стає відповідальним за життєвий цикл цього пода.
  5c4f96e168f13bcd: Це поле не слід використовувати, щоб висловити побажання запланувати под на певний вузол.
  e1e6c1ddc9847948: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename
io.k8s.api.core.v1.PodSpec/nodeSelector:
- 29b77eb32e73d792: NodeSelector — це селектор, який має бути істинним, щоб под підходив для вузла.
  313c59823f2bb960: Селектор, який має відповідати міткам вузла, щоб под було заплановано на цей вузол.
  2bd30a97ddc6de09: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/assign-pod-node/'
io.k8s.api.core.v1.PodSpec/os:
- a4a6a6dd7a86fec5: Визначає ОС контейнерів у поді.
  1d6f61b3745064e6: Якщо це поле задано, на деякі поля пода й контейнерів діють обмеження.
- 61552704168ef407: 'Якщо в полі OS задано linux, не можна задавати такі поля: -securityContext.windowsOptions'
- e4a78bd487d447ab: 'Якщо в полі OS задано windows, не можна задавати такі поля:'
- 7e401845fcdf2c2c: spec.hostPID
- 1b78c6e6fd050ea9: spec.hostIPC
- 725a110aaf2795a4: spec.hostUsers
- 1377ac5ca7e16eeb: spec.resources
- a93259d162cd2cd8: spec.securityContext.appArmorProfile
- 52b001dd475749c8: spec.securityContext.seLinuxOptions
- 6a8db64565cdf46c: spec.securityContext.seccompProfile
- 66cf4ca2631950f3: spec.securityContext.fsGroup
- f16971bbf55d213b: spec.securityContext.fsGroupChangePolicy
- dca7cacf55e44885: spec.securityContext.sysctls
- 51a141430a160e19: spec.shareProcessNamespace
- c9b5d1db9ccb2a3a: spec.securityContext.runAsUser
- 47edbea8d384b2ec: spec.securityContext.runAsGroup
- 4981ebd8961dc555: spec.securityContext.supplementalGroups
- 0c9e32c859289204: spec.securityContext.supplementalGroupsPolicy
- c9b62a416d49c958: spec.containers[*].securityContext.appArmorProfile
- b32bd0115ff24546: spec.containers[*].securityContext.seLinuxOptions
- 6cddebb83826fe0a: spec.containers[*].securityContext.seccompProfile
- fe71ca0c273b4279: spec.containers[*].securityContext.capabilities
- 8ad196c4f34ad015: spec.containers[*].securityContext.readOnlyRootFilesystem
- 9228ba9beb9db743: spec.containers[*].securityContext.privileged
- 6e96d615936ac7e3: spec.containers[*].securityContext.allowPrivilegeEscalation
- 38acd27ada3713fd: spec.containers[*].securityContext.procMount
- b3e30f7833360baf: spec.containers[*].securityContext.runAsUser
- 4a6287890449d830: spec.containers[*].securityContext.runAsGroup
io.k8s.api.core.v1.PodSpec/overhead:
- 617bdcddb4335244: Overhead описує накладні витрати ресурсів, повʼязані з роботою пода для певного RuntimeClass.
  a52e4193caa0e71e: Це поле автоматично заповнить контролер допуску RuntimeClass під час допуску.
  6f8530b797bf3ea0: Якщо контролер допуску RuntimeClass увімкнено, overhead не можна задавати в запитах на створення обʼєкта Pod.
  ec93156f5dbb20aa: Контролер допуску RuntimeClass відхилятиме запити на створення обʼєкта Pod, у яких overhead уже задано.
  b1d5f053092f675f: Якщо RuntimeClass налаштовано й вибрано в PodSpec, Overhead отримає значення, визначене у відповідному RuntimeClass, інакше поле залишиться незаданим і вважатиметься нульовим.
  c4e8d4de6ec3d841: 'Докладніше: https://git.k8s.io/enhancements/keps/sig-node/688-pod-overhead/README.md'
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 063e71b2f1c560a4: PreemptionPolicy — це політика витіснення подів із нижчим пріоритетом.
  b9cc7bdf69539ff0: 'Одне зі значень: Never, PreemptLowerPriority.'
  3bc6742b73f147b5: Якщо не задано, стандартно — PreemptLowerPriority.
io.k8s.api.core.v1.PodSpec/priority:
- 7da71d0b51601f3c: Значення пріоритету.
  f681e3a91c9bf061: Різні компоненти системи використовують це поле, щоб визначити пріоритет пода.
  1b82c5706a072b69: Коли контролер допуску Priority увімкнено, він не дає користувачам задавати це поле.
  7eca16b22c4323b3: Контролер допуску заповнює це поле на основі PriorityClassName.
  b03d32202c677774: Що більше значення, то вищий пріоритет.
io.k8s.api.core.v1.PodSpec/priorityClassName:
- bf73fc92bb7908ac: Якщо вказано, визначає пріоритет пода.
  84e097090153f793: '"system-node-critical" і "system-cluster-critical" — це два спеціальні ключові слова, що позначають найвищі пріоритети, причому перше з них — найвищий.'
  1ba046738a2d59a9: Будь-яке інше імʼя потрібно визначити, створивши обʼєкт PriorityClass із цим імʼям.
  1657ccb3a93c6c44: Якщо не вказано, пріоритет пода буде стандартним або нульовим, якщо стандартного немає.
io.k8s.api.core.v1.PodSpec/readinessGates:
- 6af6cd250e484faa: 'Якщо вказано, для визначення готовності пода буде перевірено всі умови готовності (readiness gates). Под готовий, коли всі його контейнери готові ТА всі стани, указані в умовах готовності, мають значення "True". Докладніше: https://git.k8s.io/enhancements/keps/sig-network/580-pod-readiness-gates'
io.k8s.api.core.v1.PodSpec/resourceClaims:
- 0d3837efd32fade6: ResourceClaims визначає, які обʼєкти ResourceClaim потрібно виділити й зарезервувати, перш ніж поду буде дозволено запуститися.
  024b1ee12b77523f: Ресурси стануть доступними тим контейнерам, які використовують їх за імʼям.
- c6bd571da06a51f4: Це стабільне поле, але воно потребує ввімкненої функціональної можливості DynamicResourceAllocation.
io.k8s.api.core.v1.PodSpec/resources:
- 799a3cd1117ba74f: Resources — це загальний обсяг ресурсів CPU і памʼяті, потрібних усім контейнерам у поді.
  2ee2ba1ae7b17238: Поле дає змогу вказувати запити й ліміти лише для імен ресурсів "cpu", "memory" і "hugepages-".
  46fe5f1bd9052c07: ResourceClaims не підтримуються.
- d883951af70f3712: Це поле забезпечує точне керування виділенням ресурсів для всього пода, даючи контейнерам у поді змогу спільно використовувати ресурси.
- c6afc115683e4031: Це поле рівня альфа, і воно потребує ввімкненої функціональної можливості PodLevelResources.
io.k8s.api.core.v1.PodSpec/restartPolicy:
- 664dde301bcb1766: Політика перезапуску для всіх контейнерів у поді.
  eccb380e63089502: 'Одне зі значень: Always, OnFailure, Never.'
  6d733e95cde224bd: У деяких контекстах може бути дозволено лише частину цих значень.
  1deedf37ec4afa59: Стандартно — Always.
  62fc2676bdc9a3cb: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy'
io.k8s.api.core.v1.PodSpec/runtimeClassName:
- 2a76a8b13f4a3407: RuntimeClassName посилається на обʼєкт RuntimeClass у групі node.k8s.io, який слід використовувати для запуску цього пода.
  f1acf9a7f7a9f0e2: Якщо жоден ресурс RuntimeClass не відповідає названому класу, под не буде запущено.
  93dd1db97c477ab3: Якщо поле не задано або воно порожнє, буде використано RuntimeClass "legacy" — неявний клас із порожнім визначенням, який використовує стандартний обробник середовища виконання.
  09c6673b8d8a4f23: 'Докладніше: https://git.k8s.io/enhancements/keps/sig-node/585-runtime-class'
io.k8s.api.core.v1.PodSpec/schedulerName:
- 6508f8be34f5c375: Якщо вказано, розміщенням пода займатиметься вказаний планувальник.
  aa98eea158909112: Якщо не вказано, розміщенням пода займатиметься стандартний планувальник.
io.k8s.api.core.v1.PodSpec/schedulingGates:
- 1b8fbba344c45b56: SchedulingGates — це непрозорий список значень, які, якщо їх указано, блокуватимуть планування пода.
  dd49d5c0b66e7f7d: Якщо список schedulingGates не порожній, под залишатиметься в стані SchedulingGated, а планувальник не намагатиметься його запланувати.
- 25c8cae57f4373c7: SchedulingGates можна задати лише під час створення пода, а після цього — лише вилучати.
io.k8s.api.core.v1.PodSpec/schedulingGroup:
- eb4bfae7b40a5459: SchedulingGroup містить посилання на обʼєкт часу виконання, який групує поди для планування і до якого безпосередньо належить цей под.
  29805e0ea1a4c1f2: Планувальник використовує це поле, щоб визначити групу й застосувати правильні політики планування групи.
  7964176dc4d4c455: Належність до групи впливає також на інші аспекти життєвого циклу пода, важливі в ширшому контексті планування, як-от витіснення, приєднання ресурсів тощо.
  3d969356ea4d84e8: Якщо не вказано, в усіх цих аспектах под розглядається як окрема одиниця.
  0ac81f2c76b319b2: Обʼєкта групи, на який посилається це поле, може не бути на момент створення пода.
  81be58b9f7868dd0: Це поле незмінне, але обʼєкт групи з тим самим імʼям можна створити заново з іншими політиками.
  df913325c5d9f9e1: Якщо зробити це під час планування пода, розміщення може не відповідати очікуваним політикам.
io.k8s.api.core.v1.PodSpec/securityContext:
- a578807c55a33911: SecurityContext містить атрибути безпеки рівня пода та спільні налаштування контейнерів.
  6be40971c8b2de04: 'Необовʼязково: стандартно — порожнє значення.'
  1d80b21974f4537d: Стандартні значення кожного поля див. в описі типу.
io.k8s.api.core.v1.PodSpec/serviceAccount:
- f8814666f16790d3: DeprecatedServiceAccount — це застарілий псевдонім для ServiceAccountName.
  41d3e105ba60e7b9: 'Застаріло: натомість використовуйте serviceAccountName.'
io.k8s.api.core.v1.PodSpec/serviceAccountName:
- 1a9c5977ecd6fd68: ServiceAccountName — це імʼя обʼєкта ServiceAccount, який використовується для запуску цього пода.
  ea5bd94c852f3a04: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.PodSpec/setHostnameAsFQDN:
- f10ac158e8ed9f16: Якщо true, імʼям хоста пода стане FQDN пода, а не коротке імʼя (яке використовується стандартно).
  b20c12b012cb49e1: У контейнерах Linux це означає запис FQDN у поле hostname ядра (поле nodename у struct utsname).
  e478c0fbdca54ec5: У контейнерах Windows це означає запис FQDN у значення реєстру hostname для ключа реєстру HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Tcpip\\Parameters.
  2ba1cf87b176d441: Якщо под не має FQDN, це ні на що не впливає.
  1188364cc3e48726: Стандартно — false.
io.k8s.api.core.v1.PodSpec/shareProcessNamespace:
- c34f612169695c33: Використовувати єдиний простір імен процесів, спільний для всіх контейнерів у поді.
  ce5cc00751d52e19: Коли це поле задано, контейнери зможуть бачити процеси інших контейнерів того самого пода й надсилати їм сигнали, а перший процес у кожному контейнері не отримає PID 1.
  d56c979d663667b1: HostPID і ShareProcessNamespace не можна задавати одночасно.
  bb6ce1886888989b: 'Необовʼязково: стандартно — false.'
io.k8s.api.core.v1.PodSpec/subdomain:
- 6d3b564c2c4d1cda: Якщо вказано, повним імʼям хоста пода буде "<hostname>.<subdomain>.<pod namespace>.svc.<cluster domain>".
  e6d2ff4b9357ae18: Якщо не вказано, под узагалі не матиме доменного імені.
io.k8s.api.core.v1.PodSpec/terminationGracePeriodSeconds:
- 793644bc72754eb0: Необовʼязкова тривалість у секундах, потрібна поду, щоб належним чином завершити роботу.
  43b17acecc9927c3: Її можна зменшити в запиті на видалення.
  0a7a67de28b4e501: Значення має бути невідʼємним цілим числом.
  6c9ed998fa86a4fa: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  fdd29301c030eda0: Якщо це значення дорівнює nil, натомість буде використано стандартний пільговий період (grace period).
  c675b95cbd38b402: Пільговий період — це час у секундах від моменту, коли процесам, що працюють у поді, надіслано сигнал завершення, до моменту, коли процеси примусово зупиняють сигналом kill.
  7570a7b50d8993cf: Задайте значення, більше за очікуваний час очищення для вашого процесу.
  1230d29dea45edd4: Стандартно — 30 секунд.
io.k8s.api.core.v1.PodSpec/tolerations:
- 6a6af3e3fff577c3: Якщо вказано — толерантності пода.
io.k8s.api.core.v1.PodSpec/topologySpreadConstraints:
- 065294f692c8c137: TopologySpreadConstraints описує, як групу подів слід розподіляти між доменами топології.
  4654cad57f55be9f: Планувальник плануватиме поди так, щоб дотримуватися обмежень.
  aab011974af16df5: Усі topologySpreadConstraints поєднуються логічним «І».
io.k8s.api.core.v1.PodSpec/volumes:
- 2ebee78f819a8d77: Список томів, які можна змонтувати в контейнерах, що належать поду.
  0b57bce40d1d8ca6: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes'
io.k8s.api.core.v1.PodSpec/workloadRef:
- 258e24f6b230af3f: WorkloadRef містить посилання на обʼєкт Workload, до якого належить цей под.
  93da0dafeba6c89a: Планувальник використовує це поле, щоб визначити PodGroup і застосувати правильні політики планування групи.
  5503da808f2f2d95: Обʼєкта Workload, на який посилається це поле, може не бути на момент створення пода.
  b21f5f7107d8cbda: Це поле незмінне, але обʼєкт Workload із тим самим імʼям можна створити заново з іншими політиками.
  a328fcd80e5c59af: Якщо зробити це під час планування пода, розміщення може не відповідати очікуваним політикам.
io.k8s.api.core.v1.PodStatus:
- 542b8223cc7f5fdb: PodStatus містить інформацію про статус пода.
  ca98c2570d8062a1: Статус може відставати від фактичного стану системи, особливо якщо вузол, на якому розміщено под, не може звʼязатися з панеллю управління.
io.k8s.api.core.v1.PodStatus/allocatedResources:
- dbbd9caa976ee681: AllocatedResources — це сумарні запити, які вузол виділив для цього пода.
  c15190b4ef012aff: Якщо запити рівня пода не задано, це буде сума запитів усіх контейнерів у поді.
io.k8s.api.core.v1.PodStatus/conditions:
- fe2700952c7ec435: Поточний робочий стан пода.
  ecb34ec8cee5aa2c: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-conditions'
io.k8s.api.core.v1.PodStatus/containerStatuses:
- 387ba3cd022e10a0: Статуси контейнерів у цьому поді.
  a54686dd4e807e2a: Кожен контейнер у поді має мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів у поді.
  69a098d6231c9251: Проте дотримання цього не контролюється.
  32fa67aceac4de0b: Якщо в списку є статус контейнера, якого не існує, або в списку повторюються імена, поведінка різних компонентів Kubernetes не визначена, і ці статуси можуть ігноруватися.
  e60ae8ceb9fe1a0c: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/ephemeralContainerStatuses:
- 7d4132f4a26afdfd: Статуси всіх ефемерних контейнерів, які запускалися в цьому поді.
  144b494ddad92054: Кожен ефемерний контейнер у поді має мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів у поді.
  6aaa82f20acb756e: Проте дотримання цього не контролюється.
  6e165cc3faa51611: Якщо в списку є статус контейнера, якого не існує, або в списку повторюються імена, поведінка різних компонентів Kubernetes не визначена, і ці статуси можуть ігноруватися.
  b0e7c0d1f67243b6: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/extendedResourceClaimStatus:
- 62449644c4b19d93: Статус запиту на розширений ресурс, що забезпечується через DRA.
io.k8s.api.core.v1.PodStatus/hostIP:
- 37fbe793757fd71a: hostIP містить IP-адресу хоста, на який призначено под.
  0ac9c2a2dbf2c8fe: Порожнє, якщо под ще не запустився.
  6ffeb64ed29a4a89: Под може бути призначено на вузол, де є проблема з kubelet, а це означає, що HostIP не оновиться, навіть якщо поду призначено вузол
io.k8s.api.core.v1.PodStatus/hostIPs:
- fe4fb78249f09abc: hostIPs містить IP-адреси, виділені хосту.
  acf5dc11c40286ea: Якщо це поле вказано, перший запис має збігатися з полем hostIP.
  2840b3d0fcb3b6eb: Цей список порожній, якщо под ще не запустився.
  ff663c589ee60900: Под може бути призначено на вузол, де є проблема з kubelet, а це означає, що HostIPs не оновиться, навіть якщо цьому поду призначено вузол.
io.k8s.api.core.v1.PodStatus/initContainerStatuses:
- c76f253bbf0ce0d3: Статуси контейнерів ініціалізації в цьому поді.
  7aee046142d69a29: Останній успішний контейнер ініціалізації, що не підлягає перезапуску, матиме ready = true, а в останнього запущеного контейнера буде задано startTime.
  dd4fc61738297160: Кожен контейнер ініціалізації в поді має мати щонайбільше один статус у цьому списку, а всі статуси мають стосуватися контейнерів у поді.
  3bf1a7ac7d687765: Проте дотримання цього не контролюється.
  4fa17dc9f7dde56c: Якщо в списку є статус контейнера, якого не існує, або в списку повторюються імена, поведінка різних компонентів Kubernetes не визначена, і ці статуси можуть ігноруватися.
  cf12eff6c2b4d3df: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-and-container-status'
io.k8s.api.core.v1.PodStatus/message:
- 842ff0f776eda7b1: Зрозуміле людині повідомлення з подробицями про те, чому под перебуває в цьому стані.
io.k8s.api.core.v1.PodStatus/nodeAllocatableResourceClaimStatuses:
- 7003af400ec99965: NodeAllocatableResourceClaimStatuses містить статус доступних для виділення ресурсів вузла, які було виділено для цього пода через запити DRA.
  3bc1866c48a385db: Сюди входять ресурси, наразі зазначені в `status.allocatable` обʼєкта v1.Node, які не є розширеними ресурсами (див. https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources).
  80d4ab846f62c2c2: Серед прикладів — "cpu", "memory", "ephemeral-storage" і hugepages.
io.k8s.api.core.v1.PodStatus/nominatedNodeName:
- 6976d5aba1315cd1: nominatedNodeName задається лише тоді, коли цей под витісняє інші поди на вузлі, але його не можна запланувати відразу, бо витіснені поди отримують час на належне завершення роботи.
  7cc86b801be076cf: Це поле не гарантує, що под буде заплановано на цей вузол.
  dc4a50caf6577dab: Планувальник може вирішити розмістити под деінде, якщо інші вузли стануть доступними раніше.
  73de408a031697a2: Планувальник також може вирішити віддати ресурси цього вузла поду з вищим пріоритетом, створеному після витіснення.
  1012e13a9308904b: Як наслідок, це поле може відрізнятися від PodSpec.nodeName, коли под буде заплановано.
io.k8s.api.core.v1.PodStatus/observedGeneration:
- e8d56d07e0fbec2c: Якщо задано, відповідає значенню .metadata.generation, на основі якого було встановлено статус пода.
  0d0154dcdf3abbb9: Щоб використовувати це поле, потрібно ввімкнути функціональну можливість PodObservedGenerationTracking.
io.k8s.api.core.v1.PodStatus/phase:
- ee696954d42eed8b: Фаза пода — це простий узагальнений опис того, на якому етапі життєвого циклу перебуває под.
  c5e7e9e78dfcd9ce: Масив conditions, поля reason і message та масиви статусів окремих контейнерів містять докладнішу інформацію про статус пода.
  8583ea3efd9802bb: 'Є пʼять можливих значень фази:'
- 2bf60616a6bd8089: 'Pending: система Kubernetes прийняла под, але один або кілька образів контейнерів не створено.'
  4dc32ca4ceaea7de: Сюди входить час до планування, а також час завантаження образів через мережу, яке може бути тривалим.
  035571312257cd9c: 'Running: под привʼязано до вузла, і всі контейнери створено.'
  2f12cfe8e8a39d66: Принаймні один контейнер усе ще працює або саме запускається чи перезапускається.
  2fa4a83441c86ec9: 'Succeeded: усі контейнери в поді успішно завершили роботу, і їх не буде перезапущено.'
  2b61c87fd54d3415: 'Failed: усі контейнери в поді завершили роботу, і принаймні один контейнер завершив її зі збоєм.'
  17c522c4e20882bb: Контейнер або завершився з ненульовим статусом, або його роботу завершила система.
  8a082ca5711d3020: 'Unknown: з якоїсь причини не вдалося отримати стан пода, як правило, через помилку звʼязку з хостом пода.'
- 2a348f2d4b44db96: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#pod-phase'
- e3b3a9159a722229: означає, що всі контейнери в поді завершили роботу, і принаймні один контейнер завершив її зі збоєм (завершився з ненульовим кодом завершення або його зупинила система).
- 689d9b5d97df6dcd: означає, що система прийняла под, але один або кілька контейнерів не запущено.
  7c9943d91bc023e2: Сюди входить час до привʼязки до вузла, а також час завантаження образів на хост.
- 582fdbb1bb82c310: означає, що под привʼязано до вузла й усі контейнери запущено.
  01f1f7994a1014cd: Принаймні один контейнер усе ще працює або саме перезапускається.
- ffb27fe5b343c96f: означає, що всі контейнери в поді самостійно завершили роботу з кодом завершення контейнера 0, і система не перезапускатиме жодного з цих контейнерів.
- 7e5ba2dcc16994d3: означає, що з якоїсь причини не вдалося отримати стан пода, як правило, через помилку звʼязку з хостом пода.
  d6315bb36fb0bc95: 'Застаріло: не встановлюється з 2015 року (74da3b14b0c0f658b3bb8d2def5094686d0e9095)'
io.k8s.api.core.v1.PodStatus/podIP:
- 55954187e361429f: Адреса podIP, виділена поду.
  447ebf8248c3eb56: Маршрутизується принаймні в межах кластера.
  89960d8e4dc1c44b: Порожнє, якщо адресу ще не виділено.
io.k8s.api.core.v1.PodStatus/podIPs:
- 2cd784a0a4980766: podIPs містить IP-адреси, виділені поду.
  ff6fd2a554152c2e: Якщо це поле вказано, запис з індексом 0 має збігатися з полем podIP.
  ae91d004e787c184: Подам можна виділити щонайбільше по 1 значенню для IPv4 та IPv6.
  f53f17e5af9895bf: Цей список порожній, якщо ще не виділено жодної IP-адреси.
io.k8s.api.core.v1.PodStatus/qosClass:
- 25295eefb26fe124: 'Клас якості обслуговування (QOS), призначений поду на основі вимог до ресурсів. Доступні класи QOS див. у типі PodQOSClass. Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#quality-of-service-classes'
- 91ac7f57a9f6f5ae: це клас якості обслуговування BestEffort.
- 1a3525407647ef83: це клас якості обслуговування Burstable.
- adcb020043aef1e1: це клас якості обслуговування Guaranteed.
io.k8s.api.core.v1.PodStatus/reason:
- 63cdd898e13d4ed2: Коротке повідомлення у форматі CamelCase з подробицями про те, чому под перебуває в цьому стані, наприклад 'Evicted'
io.k8s.api.core.v1.PodStatus/resize:
- 6e78608ee0297911: 'Статус бажаної зміни розміру ресурсів для контейнерів пода. Порожній, якщо жодна зміна розміру ресурсів не очікує на виконання. Будь-які зміни ресурсів контейнерів автоматично встановлять тут значення "Proposed". Застаріло: статус зміни розміру перенесено до двох станів (conditions) пода — PodResizePending і PodResizeInProgress. PodResizePending відстежуватиме випадки, коли розмір у специфікації змінено, але kubelet ще не виділив ресурси. PodResizeInProgress відстежуватиме зміни розміру, що тривають, і має бути наявним щоразу, коли виділені ресурси != підтверджені ресурси.'
io.k8s.api.core.v1.PodStatus/resources:
- 941c76d1fd7838cd: Resources описує запити й ліміти обчислювальних ресурсів, застосовані на рівні пода, якщо в PodSpec.Resources задано запити або ліміти рівня пода
io.k8s.api.core.v1.PodStatus/startTime:
- 0a08b63de8349ea4: Дата й час у форматі RFC 3339, коли kubelet підтвердив отримання обʼєкта.
  f08eddc9363778a4: Це відбувається до того, як kubelet завантажить образи контейнерів для пода.
io.k8s.api.core.v1.PodTemplate:
- b78d02b96cba8c6c: PodTemplate описує шаблон для створення копій наперед визначеного пода.
io.k8s.api.core.v1.PodTemplate/template:
- e78cc120543273a3: Template визначає поди, які буде створено з цього шаблону пода.
  47aa4498d18476e6: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.PodTemplateList/items:
- 73ef36497f0ad8d6: Список шаблонів подів
io.k8s.api.core.v1.PodTemplateSpec:
- 348987b9bb95f99c: PodTemplateSpec описує дані, які має мати под, створений із шаблону
io.k8s.api.core.v1.PodTemplateSpec/metadata:
- 8db8c6ab47dfa9a3: Стандартні метадані обʼєкта.
  87b0b1ffd3f26d02: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.core.v1.PortStatus:
- 304709e60b9be6b4: PortStatus представляє стан помилки порту сервісу
io.k8s.api.core.v1.PortStatus/error:
- af12ad343d941b38: 'Error призначено для запису проблеми з портом сервісу. Формат помилки має відповідати таким правилам:'
io.k8s.api.core.v1.PortStatus/port:
- f7a5cb59301e1ebb: Port — це номер порту сервісу, статус якого тут записано
io.k8s.api.core.v1.PortStatus/protocol:
- 7fcd34bce94102b6: 'Protocol — це протокол порту сервісу, статус якого тут записано. Підтримувані значення: "TCP", "UDP", "SCTP"'
io.k8s.api.core.v1.PortworxVolumeSource:
- 4619c12bc28e90aa: PortworxVolumeSource представляє ресурс тому Portworx.
io.k8s.api.core.v1.PortworxVolumeSource/fsType:
- 73e1ba80dd641811: fSType представляє тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs". Якщо не вказано, неявно вважається "ext4".
io.k8s.api.core.v1.PortworxVolumeSource/volumeID:
- f077ebee2d0e586f: volumeID однозначно ідентифікує том Portworx
io.k8s.api.core.v1.PreferredSchedulingTerm:
- edbae0831608c9b5: Порожня бажана умова планування охоплює всі обʼєкти з неявною вагою 0 (тобто ні на що не впливає).
  33e14fde42f1a902: Бажана умова планування зі значенням null не охоплює жодного обʼєкта (тобто теж ні на що не впливає).
io.k8s.api.core.v1.PreferredSchedulingTerm/preference:
- 83f06a3662969df3: Умова селектора вузлів, повʼязана з відповідною вагою.
io.k8s.api.core.v1.PreferredSchedulingTerm/weight:
- df8d18763bbd03cf: Вага, повʼязана зі збігом із відповідним nodeSelectorTerm, у діапазоні 1-100.
io.k8s.api.core.v1.Probe:
- 76064b62aa3b0cfa: Probe описує перевірку справності, яка виконується для контейнера, щоб визначити, чи він життєздатний або чи готовий приймати трафік.
io.k8s.api.core.v1.Probe/exec:
- a6eb6c07b0880d80: Exec визначає команду, яку потрібно виконати в контейнері.
io.k8s.api.core.v1.Probe/failureThreshold:
- afacea784a613684: Мінімальна кількість невдач поспіль, щоб проба вважалася невдалою після того, як була успішною.
  612b28b1f12bdfda: Стандартно — 3.
  7566fa9d9dcd87de: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/grpc:
- 84bbf1fdfb183687: GRPC визначає запит GRPC HealthCheckRequest.
io.k8s.api.core.v1.Probe/httpGet:
- 7f6df0b973fdd7e2: HTTPGet визначає запит HTTP GET, який потрібно виконати.
io.k8s.api.core.v1.Probe/initialDelaySeconds:
- cf99a012507f8ad0: Кількість секунд від запуску контейнера до початку виконання проб життєздатності.
  72ef0f38ac03d602: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.Probe/periodSeconds:
- eca4b334cb7af542: Як часто (у секундах) виконувати пробу.
  1fd513125078100b: Стандартно — 10 секунд.
  2294dba5ec662c81: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/successThreshold:
- f24e1778a88943a7: Мінімальна кількість успіхів поспіль, щоб проба вважалася успішною після того, як була невдалою.
  ecd5af8638eb45e3: Стандартно — 1.
  15ca75a61577d2ce: Для проб життєздатності й запуску має дорівнювати 1.
  f96097ba62f35707: Мінімальне значення — 1.
io.k8s.api.core.v1.Probe/tcpSocket:
- de730f1dda99eeb6: TCPSocket визначає зʼєднання з портом TCP.
io.k8s.api.core.v1.Probe/terminationGracePeriodSeconds:
- 2ab4423fd7447ab8: Необовʼязкова тривалість у секундах, потрібна поду, щоб належним чином завершити роботу в разі невдачі проби.
  d776e402723aab2f: Пільговий період (grace period) — це час у секундах від моменту, коли процесам, що працюють у поді, надіслано сигнал завершення, до моменту, коли процеси примусово зупиняють сигналом kill.
  33f5a80949b336d1: Задайте значення, більше за очікуваний час очищення для вашого процесу.
  da37b7d61cbfaec9: Якщо це значення дорівнює nil, буде використано terminationGracePeriodSeconds пода.
  3d0b2ff2c63e1c32: Інакше це значення перевизначає значення, указане в специфікації пода.
  e67477dc1d90001f: Значення має бути невідʼємним цілим числом.
  a5b217639e3d5fa0: Нульове значення означає негайну зупинку сигналом kill (без можливості коректно завершити роботу).
  415acf74363af726: Це поле рівня бета, і воно потребує ввімкненої функціональної можливості ProbeTerminationGracePeriod.
  e72015b1810cf505: Мінімальне значення — 1.
  95d04bfda41f721a: Якщо не задано, використовується spec.terminationGracePeriodSeconds.
io.k8s.api.core.v1.Probe/timeoutSeconds:
- 858ca68aba4c7e2b: Кількість секунд, після якої спливає час очікування проби.
  a79b3eb4433609da: Стандартно — 1 секунда.
  f6fa596747fc628f: Мінімальне значення — 1.
  95e9dd18dd114252: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes'
io.k8s.api.core.v1.ProjectedVolumeSource:
- e07d7384fbb3273a: Описує джерело спроєктованого тому
io.k8s.api.core.v1.ProjectedVolumeSource/defaultMode:
- 2ec19eac52a13332: defaultMode — це біти режиму доступу, якими стандартно задаються дозволи для створених файлів.
  a93e314db1753635: Має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.
  fcdd52d12a4cd407: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  a4cfaa8cf2783510: Це налаштування не впливає на теки в шляху.
  8ee5914bbad6dcb8: Воно може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.ProjectedVolumeSource/sources:
- 89f9b14317146279: sources — це список проєкцій томів.
  813cbe03be510e48: Кожен запис у цьому списку відповідає за одне джерело.
io.k8s.api.core.v1.QuobyteVolumeSource:
- c8fea3b7936c687f: Представляє монтування Quobyte, яке зберігається протягом існування пода.
  e527dd0aaa01ddc3: Томи Quobyte не підтримують ні керування власниками, ні зміну міток SELinux.
io.k8s.api.core.v1.QuobyteVolumeSource/group:
- 83b0fca1fb225289: Група, з якою зіставляється доступ до тому. Стандартно групи немає
io.k8s.api.core.v1.QuobyteVolumeSource/readOnly:
- b91cde54415d0a92: readOnly тут примусово монтує том Quobyte із правами лише для читання.
  4c08a2caaf2ae820: Стандартно — false.
io.k8s.api.core.v1.QuobyteVolumeSource/registry:
- 84cd06bd592d66c5: registry представляє один або кілька сервісів Quobyte Registry, які задаються рядком у вигляді пари host:port (кілька записів розділяються комами) і слугують центральним реєстром томів
io.k8s.api.core.v1.QuobyteVolumeSource/tenant:
- 6d23d004c91bc3bb: Орендар (tenant), якому належить цей том Quobyte у бекенді. Використовується з динамічно виділеними томами Quobyte; значення задає втулок
io.k8s.api.core.v1.QuobyteVolumeSource/user:
- c8ee1b83e4290cf9: Користувач, з яким зіставляється доступ до тому. Стандартно — користувач службового облікового запису
io.k8s.api.core.v1.QuobyteVolumeSource/volume:
- d99d856245f06ed3: volume — це рядок, що посилається за іменем на вже створений том Quobyte.
io.k8s.api.core.v1.RBDPersistentVolumeSource:
- 0dd0bc5e71250d7e: Описує монтування Rados Block Device, яке існує протягом життя пода.
  6dcdbea2a2c6c0c2: Томи RBD підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.RBDPersistentVolumeSource/fsType:
- 0944e056fa171a99: fsType — це тип файлової системи тому, який потрібно змонтувати.
  eae10966a0fdd1ad: 'Порада: переконайтеся, що операційна система хоста підтримує цей тип файлової системи.'
  0a3c681d77e79b4e: 'Приклади: "ext4", "xfs", "ntfs".'
  c011c71570d47be8: Якщо не вказано, неявно вважається "ext4".
  dd7990f447c5df7f: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#rbd'
io.k8s.api.core.v1.RBDPersistentVolumeSource/image:
- f9e754b5ce6235f4: image — це імʼя образу rados.
  edd58b5fba553130: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/keyring:
- 4ed91545aaa843a9: keyring — це шлях до вʼязки ключів для RBDUser.
  8d0349fa286d5431: Стандартно — /etc/ceph/keyring.
  98d550f225339960: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/monitors:
- 607800530b8c8ac7: monitors — це набір моніторів Ceph.
  73530735c9723e63: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/pool:
- 61a937eaaf95b40b: pool — це імʼя пулу rados.
  146c316e75a4ca36: Стандартно — rbd.
  afc4705bb20636a5: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/readOnly:
- bafbc0a0d4b8d9ac: Указане тут readOnly примусово встановить налаштування ReadOnly у VolumeMounts.
  026725429f210c34: Стандартно — false.
  fa817245cca8f8e4: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/secretRef:
- 741e98709f40eb45: secretRef — це імʼя секрету автентифікації для RBDUser.
  612b04fb4a91e507: Якщо вказано, перевизначає keyring.
  7bf1ebbb414a0b2c: Стандартно — nil.
  1e8c20ca38ce7e3a: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.RBDPersistentVolumeSource/user:
- b4a93cf914c446a0: user — це імʼя користувача rados.
  407b12be960d20d4: Стандартно — admin.
  413ad0326fabcf87: 'Докладніше: https://examples.k8s.io/volumes/rbd/README.md#how-to-use-it'
io.k8s.api.core.v1.ReplicationController:
- 4a6b0c829ef20576: ReplicationController представляє конфігурацію контролера реплікації.
io.k8s.api.core.v1.ReplicationController/metadata:
- 65504592a6392801: Якщо мітки обʼєкта ReplicationController порожні, стандартно вони стають такими самими, як у подів, якими керує контролер реплікації.
io.k8s.api.core.v1.ReplicationController/spec:
- b9d8346edf3aa94e: Spec визначає специфікацію бажаної поведінки контролера реплікації.
  e524e4a1fd72d1d8: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationController/status:
- e196b4ae7d4692a0: Status — це останній зафіксований статус контролера реплікації.
  9a9b01666f86dbc6: Ці дані можуть на певний час відставати від дійсності.
  c579573157747bc6: Заповнюється системою.
  b1e84bde89c9e6ed: Лише для читання.
  0f73b200b30e4e2a: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ReplicationControllerCondition:
- 9938d0f204cb4388: ReplicationControllerCondition описує стан контролера реплікації в певний момент.
io.k8s.api.core.v1.ReplicationControllerCondition/type:
- 2a924f1dc4bab5ca: Тип стану контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerList:
- d490b37062120d39: ReplicationControllerList — це колекція контролерів реплікації.
io.k8s.api.core.v1.ReplicationControllerList/items:
- 0f9a066c7a944c52: Список контролерів реплікації.
  7653028290f38d97: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec:
- c658eea618638dcc: ReplicationControllerSpec — це специфікація контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerSpec/replicas:
- 9a97dad2433012eb: Replicas — це бажана кількість реплік.
  d6fbe7a9a91f58ab: Це вказівник, щоб відрізняти явно заданий нуль від невказаного значення.
  803e3563aa8dbf11: Стандартно — 1.
  176b9a7ef41c5fc4: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ReplicationControllerSpec/selector:
- f72aac2083de912a: Selector — це запит за мітками для вибору подів, кількість яких має відповідати значенню Replicas.
  051d354574bff5f1: Якщо Selector порожній, стандартно використовуються мітки з шаблону пода.
  a4713092a0179206: Ключі та значення міток, які мають збігатися, щоб подом керував цей контролер реплікації; якщо поле порожнє, стандартно використовуються мітки з шаблону пода.
  d42082a2d33257e7: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.core.v1.ReplicationControllerSpec/template:
- fa64d7727a966e2a: Template — це обʼєкт, що описує под, який буде створено, якщо виявиться, що реплік недостатньо.
  ab101a7ed5a8fb6e: Має перевагу над TemplateRef.
  d065ce31c6b89c5a: Єдине дозволене значення template.spec.restartPolicy — "Always".
  4634fedc6cebd35c: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.core.v1.ReplicationControllerStatus:
- 06c6390dfc77a559: ReplicationControllerStatus представляє поточний статус контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/availableReplicas:
- a142dc534f007044: Кількість доступних реплік (готових протягом щонайменше minReadySeconds) цього контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/conditions:
- 4ab86c870342b5e6: Представляє останні доступні спостереження за поточним станом контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/fullyLabeledReplicas:
- 82a474070072f741: Кількість подів, мітки яких відповідають міткам шаблону пода контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/observedGeneration:
- bfc2e9d5bd6cc9e5: ObservedGeneration відображає покоління останнього зафіксованого контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/readyReplicas:
- d6c7949552a92960: Кількість готових реплік цього контролера реплікації.
io.k8s.api.core.v1.ReplicationControllerStatus/replicas:
- 7d883cd14bc4fbb0: Replicas — це остання зафіксована кількість реплік.
  cf3776087814c32a: 'Докладніше: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#what-is-a-replicationcontroller'
io.k8s.api.core.v1.ResourceClaim:
- f4aa80b0b01cbdd2: ResourceClaim посилається на один запис у PodSpec.ResourceClaims.
io.k8s.api.core.v1.ResourceClaim/name:
- 3a9ad1a9b57277ae: Name має збігатися з імʼям одного запису в pod.spec.resourceClaims пода, у якому використано це поле.
  8c4b3c6ca89aa86d: Це робить відповідний ресурс доступним усередині контейнера.
io.k8s.api.core.v1.ResourceClaim/request:
- 16a84a16a59d72ec: Request — це імʼя, вибране для запиту (request) у складі запиту на ресурс (claim), на який указує посилання.
  db8ed4027c38fed1: Якщо поле порожнє, стає доступним усе із запиту на ресурс, інакше — лише результат цього запиту (request).
io.k8s.api.core.v1.ResourceFieldSelector:
- ff2b281651176eb5: ResourceFieldSelector описує ресурси контейнера (cpu, memory) і формат їх виведення
io.k8s.api.core.v1.ResourceFieldSelector/containerName:
- fa00138fb23220bc: 'Імʼя контейнера: обовʼязкове для томів, необовʼязкове для змінних середовища'
io.k8s.api.core.v1.ResourceFieldSelector/divisor:
- 54caf03b89ebf2b0: Визначає формат виведення ресурсів, дані про які надаються; стандартно — "1"
io.k8s.api.core.v1.ResourceFieldSelector/resource:
- 51d33284ccd231b4: 'Обовʼязково: ресурс, який потрібно вибрати'
io.k8s.api.core.v1.ResourceHealth:
- fc6d83cbdbcb7b5f: ResourceHealth описує справність ресурсу.
  845cd2b673b122b1: Містить найновішу інформацію про справність пристрою.
  b3153da2b2bad90b: Це частина KEP https://kep.k8s.io/4680.
io.k8s.api.core.v1.ResourceHealth/health:
- b6d04e76ab99605b: Справність ресурсу.
  628b178ea35844aa: 'Може мати одне зі значень:'
- c345741e2c787823: 'Healthy: працює нормально'
- f22c0e58fd44442a: 'Unhealthy: повідомлено про несправність.'
  048a6a93b65518ba: Ми вважаємо це тимчасовою несправністю, оскільки наразі не маємо механізму, щоб розрізняти тимчасові й постійні проблеми.
- 41c5d4719d79bad9: 'Unknown: статус неможливо визначити.'
  e51457a31676b979: Наприклад, реєстрацію втулка пристроїв було скасовано, і відтоді його не зареєстровано повторно.
- 97c94cf72754994b: У майбутньому ми, можливо, запровадимо статус PermanentlyUnhealthy.
io.k8s.api.core.v1.ResourceHealth/message:
- e2e6d15d525a2acf: Message надає зрозумілий людині контекст для Health (наприклад, "ECC error count exceeded threshold").
  60b19a0d597a3490: Це поле заповнює kubelet, коли ввімкнено ResourceHealthStatusMessage, якщо втулок DRA повертає повідомлення, а в іншому разі воно дорівнює null.
io.k8s.api.core.v1.ResourceHealth/resourceID:
- 9903abf92ee45763: ResourceID — це унікальний ідентифікатор ресурсу.
  e5e13c2af6a2d6f1: Докладніше див. в описі типу ResourceID.
io.k8s.api.core.v1.ResourceQuota:
- 87151ed3275390b3: ResourceQuota задає сукупні обмеження квоти, що застосовуються до кожного простору імен окремо
io.k8s.api.core.v1.ResourceQuota/spec:
- fc277c12a1af71e0: Spec визначає бажану квоту.
  e069f256f6723463: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuota/status:
- ba926c4e438cc6df: Status визначає квоту, що фактично застосовується, та її поточне використання.
  6699bef918f17b7e: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.ResourceQuotaList/items:
- 3771ab29ae0e7da8: Items — це список обʼєктів ResourceQuota.
  42fee5f3ed0dc751: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec:
- 648162b7dcf54348: ResourceQuotaSpec визначає бажані жорсткі ліміти, які потрібно застосовувати для квоти.
io.k8s.api.core.v1.ResourceQuotaSpec/hard:
- ddc78dc0420a424e: hard — це набір бажаних жорстких лімітів для кожного названого ресурсу.
  9d802ff9ba63dcb3: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaSpec/scopeSelector:
- 608a9d1a9d431dce: scopeSelector — це, як і scopes, набір фільтрів, яким має відповідати кожен обʼєкт, відстежуваний квотою, але ці фільтри виражено за допомогою ScopeSelectorOperator у поєднанні з можливими значеннями.
  0c8117a7fee841c8: Щоб ресурс вважався відповідним, він має відповідати І scopes, І scopeSelector (якщо вказано в специфікації).
io.k8s.api.core.v1.ResourceQuotaSpec/scopes:
- 54afb1102506baea: Набір фільтрів, яким має відповідати кожен обʼєкт, відстежуваний квотою.
  f92252f35416c2af: Якщо не вказано, квота поширюється на всі обʼєкти.
io.k8s.api.core.v1.ResourceQuotaStatus:
- ef90974a1e643280: ResourceQuotaStatus визначає застосовані жорсткі ліміти й зафіксоване використання.
io.k8s.api.core.v1.ResourceQuotaStatus/hard:
- e1c8be68099ddb6a: Hard — це набір застосованих жорстких лімітів для кожного названого ресурсу.
  3774b604e68c4b1a: 'Докладніше: https://kubernetes.io/docs/concepts/policy/resource-quotas/'
io.k8s.api.core.v1.ResourceQuotaStatus/used:
- 7e682da4e8213518: Used — це поточне зафіксоване загальне використання ресурсу в просторі імен.
io.k8s.api.core.v1.ResourceRequirements:
- 59e1b96a6e050fa6: ResourceRequirements описує вимоги до обчислювальних ресурсів.
io.k8s.api.core.v1.ResourceRequirements/claims:
- e1c444a23bb961f6: Claims перелічує імена ресурсів, визначених у spec.resourceClaims, які використовує цей контейнер.
- 16e193936536bdce: Це поле залежить від функціональної можливості DynamicResourceAllocation.
- a5c6a5667f7fecf5: Це поле незмінне.
  4aa8ef6b6dc4da41: Його можна задавати лише для контейнерів.
io.k8s.api.core.v1.ResourceStatus:
- f0484f1506646a4b: ResourceStatus описує статус одного ресурсу, виділеного поду.
io.k8s.api.core.v1.ResourceStatus/name:
- dee870968d1591ea: Імʼя ресурсу.
  5c79c848d83c6202: Має бути унікальним у межах пода, а для ресурсу, що не належить до DRA, — збігатися з одним із ресурсів зі специфікації пода.
  c582cdab05d3b89c: Для ресурсів DRA значення має бути "claim:<claim_name>/<request>".
  842b7b0d26d0a23f: Коли цей статус повідомляється для контейнера, "claim_name" і "request" мають відповідати одному із запитів на ресурси цього контейнера.
io.k8s.api.core.v1.ResourceStatus/resources:
- d4621cb2b173c089: Список даних про справність унікальних ресурсів.
  5343975da3d66b5e: Кожен елемент списку містить унікальний ідентифікатор ресурсу та його справність.
  4b722c365d1ff0ff: Принаймні протягом життя пода ідентифікатор ресурсу повинен однозначно ідентифікувати ресурс, виділений поду на вузлі.
  bec959c59d8e9e89: Якщо інший под на тому самому вузлі повідомляє статус із тим самим ідентифікатором ресурсу, це має бути той самий ресурс, який вони використовують спільно.
  20a2c8f11a2f911b: Конкретний формат ідентифікатора для різних випадків використання див. у визначенні типу ResourceID.
io.k8s.api.core.v1.SELinuxOptions:
- b6929b90f7c94d6e: SELinuxOptions — це мітки, які потрібно застосувати до контейнера
io.k8s.api.core.v1.SELinuxOptions/level:
- 0bb8b19a1731beec: Level — це мітка рівня SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/role:
- 1e8e7eba2e80de7e: Role — це мітка ролі SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/type:
- 23e0bf2690d1d879: Type — це мітка типу SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.SELinuxOptions/user:
- 3a773bb883eac384: User — це мітка користувача SELinux, що застосовується до контейнера.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource:
- 72668f751f1c773d: ScaleIOPersistentVolumeSource представляє постійний том ScaleIO
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/fsType:
- 5f065d7cefa3d6a3: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Стандартно — "xfs".
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/gateway:
- 1df4a09b19a16083: gateway — це адреса хоста шлюзу API ScaleIO.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/protectionDomain:
- ae704f987b25e683: protectionDomain — це імʼя домену захисту ScaleIO для налаштованого сховища.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/secretRef:
- 53c57981a28eaa2c: secretRef посилається на секрет із даними користувача ScaleIO та іншою конфіденційною інформацією.
  af400553aa5c707e: Якщо його не вказано, операція входу (Login) завершиться невдало.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/sslEnabled:
- 4c473b70c59e9faa: sslEnabled — це прапорець, що вмикає або вимикає звʼязок із Gateway через SSL; стандартно — false
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storageMode:
- 7e4a792befbf2edc: 'storageMode указує, яким має бути сховище для тому: ThickProvisioned чи ThinProvisioned.'
  debd1e97c9351403: Стандартно — ThinProvisioned.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/storagePool:
- 5925054dffe773da: storagePool — це пул сховища ScaleIO, повʼязаний із доменом захисту.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/system:
- 67f3262ac4ca9579: system — це імʼя системи сховища, налаштоване в ScaleIO.
io.k8s.api.core.v1.ScaleIOPersistentVolumeSource/volumeName:
- 17c9dde08fb3bf56: volumeName — це імʼя вже створеного в системі ScaleIO тому, який повʼязано з цим джерелом тому.
io.k8s.api.core.v1.ScaleIOVolumeSource:
- fa57a32dff39500c: ScaleIOVolumeSource описує постійний том ScaleIO
io.k8s.api.core.v1.ScaleIOVolumeSource/sslEnabled:
- 32914d255b3a2ddf: sslEnabled — прапорець, що вмикає або вимикає звʼязок зі шлюзом (Gateway) через SSL; стандартно — false
io.k8s.api.core.v1.ScopeSelector:
- 8bb7f331c4dd1ab7: Селектор області дії представляє логічне І селекторів, заданих вимогами селектора ресурсів з областю дії.
io.k8s.api.core.v1.ScopeSelector/matchExpressions:
- 3f44c476e7d11224: Список вимог селектора області дії за областю дії ресурсів.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement:
- edb658d3f41c0942: Вимога селектора ресурсів з областю дії — це селектор, що містить значення, імʼя області дії та оператор, який повʼязує імʼя області дії зі значеннями.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/operator:
- e689021c537a87b8: Представляє відношення області дії до набору значень.
  4b8a726b60ed105c: 'Допустимі оператори: In, NotIn, Exists, DoesNotExist.'
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/scopeName:
- 4e12f8dafc44acbf: Імʼя області дії, до якої застосовується селектор.
- 97d8f02b7f65090a: Охоплює всі обʼєкти подів, якість обслуговування яких належить до класу «без гарантій» (best effort)
- e89656d02a61b93e: Охоплює всі обʼєкти подів, у яких зазначено (анти)спорідненість подів між різними просторами імен.
- a4ca03a953871865: Охоплює всі обʼєкти подів, якість обслуговування яких не належить до класу «без гарантій» (best effort)
- 61e246f7d01db7ae: Охоплює всі обʼєкти подів, у яких spec.activeDeadlineSeconds дорівнює nil
- db0ddd6ecaa2a89c: Охоплює всі обʼєкти подів, у яких зазначено клас пріоритету
- 86ba8fa7deb36d7f: Охоплює всі обʼєкти подів, у яких spec.activeDeadlineSeconds >=0
- ddc73c74769397ab: Охоплює всі обʼєкти PVC, у яких зазначено клас атрибутів тому.
io.k8s.api.core.v1.ScopedResourceSelectorRequirement/values:
- bf4a6c9940133773: Масив рядкових значень.
  804c3b367ee9d22a: Якщо оператор — In або NotIn, масив values має бути непорожнім.
  ba57b134dcd93510: Якщо оператор — Exists або DoesNotExist, масив values має бути порожнім.
  4cf807f0cfeac238: Під час застосування патча стратегічного злиття цей масив замінюється.
io.k8s.api.core.v1.SeccompProfile:
- 5e974103efa8e0e7: SeccompProfile визначає налаштування профілю seccomp пода або контейнера.
  f9f719ffdde05d3f: Можна задати лише одне джерело профілю.
io.k8s.api.core.v1.SeccompProfile/localhostProfile:
- 15e684980091db15: localhostProfile указує, що слід використовувати профіль, визначений у файлі на вузлі.
  aec7b4775dda1fd7: Щоб профіль працював, його потрібно заздалегідь налаштувати на вузлі.
  6d74a35ef280f98a: Має бути низхідним шляхом відносно налаштованого в kubelet розташування профілів seccomp.
  ab6e340625bb767c: Потрібно задати, якщо type дорівнює "Localhost".
  66940e5aa81f774e: НЕ можна задавати для жодного іншого типу.
io.k8s.api.core.v1.SeccompProfile/type:
- aa01fd915b96591c: type указує, який вид профілю seccomp буде застосовано.
  7a2819fa530c45b8: 'Допустимі варіанти:'
- 8d63d182590bec40: Localhost — слід використовувати профіль, визначений у файлі на вузлі.
  6286437b7a3ff815: RuntimeDefault — слід використовувати стандартний профіль середовища виконання контейнерів.
  d7d6f255122866f1: Unconfined — не слід застосовувати жодного профілю.
- f2edbcfeba924354: указує, що слід використовувати профіль, визначений у файлі на вузлі.
  641463ad3252ed5a: Розташування файлу задається відносно <kubelet-root-dir>/seccomp.
- a48b99dc9b0c807c: позначає стандартний профіль seccomp середовища виконання контейнерів.
- eb127341621aef0f: указує, що жоден профіль seccomp не застосовується (інша назва — unconfined).
- 8d63d182590bec40: Localhost — слід використовувати профіль, визначений у файлі на вузлі.
- a6cdb69adaf8894d: RuntimeDefault — слід використовувати стандартний профіль середовища виконання контейнерів.
- b0ca15b0c5655497: Unconfined — не слід застосовувати жодного профілю.
io.k8s.api.core.v1.Secret:
- d3e72aa04eb7dff8: Secret містить секретні дані певного типу.
  203759181867eac3: Загальний розмір значень у полі Data має бути меншим за MaxSecretSize байтів.
io.k8s.api.core.v1.Secret/data:
- 7791ac6cfc3eabc3: Data містить секретні дані.
  1e31b3444bb414b4: Кожен ключ має складатися з літер, цифр, символів '-', '_' або '.'.
  bec272367e518908: Серіалізована форма секретних даних — це рядок у кодуванні base64, який тут представляє довільне (можливо, нерядкове) значення даних.
  0668b1457476c767: Описано в https://tools.ietf.org/html/rfc4648#section-4
io.k8s.api.core.v1.Secret/immutable:
- 5f460315b507d3d8: Immutable зі значенням true гарантує, що дані, які зберігаються в Secret, не можна оновити (змінювати можна лише метадані обʼєкта).
  d24c0d62db272dd9: Якщо значення true не задано, поле можна змінити будь-коли.
  e2f72dd33979e5c9: Стандартно — nil.
io.k8s.api.core.v1.Secret/stringData:
- f5eaf1f417692e60: stringData дає змогу вказувати недвійкові секретні дані у вигляді рядків.
  c16c343d02c42fd3: Це поле надано для зручності як вхідне поле лише для запису.
  bc295cb5eba9a841: Під час запису всі ключі та значення зливаються в поле data, перезаписуючи будь-які наявні значення.
  0e7e781865257acd: Поле stringData ніколи не виводиться під час читання з API.
io.k8s.api.core.v1.Secret/type:
- 5305740653f42ca1: Використовується, щоб полегшити програмну обробку секретних даних.
  5f780911b5baff62: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret/#secret-types'
io.k8s.api.core.v1.SecretEnvSource:
- 08e6a1f3df16a16b: SecretEnvSource вибирає обʼєкт Secret, з якого заповнюються змінні середовища.
- f45829d06576546d: Пари «ключ — значення» з поля Data цільового обʼєкта Secret буде подано як змінні середовища.
io.k8s.api.core.v1.SecretEnvSource/optional:
- 791690e78302d06f: Указує, чи обовʼязково має бути визначено Secret
io.k8s.api.core.v1.SecretKeySelector:
- d75956b05270b055: SecretKeySelector вибирає ключ обʼєкта Secret.
io.k8s.api.core.v1.SecretKeySelector/key:
- 11e6e50b9b8ac7f8: Ключ секрету, з якого потрібно вибирати.
  477ecb78c7f510e6: Має бути допустимим ключем секрету.
io.k8s.api.core.v1.SecretKeySelector/optional:
- 6e61d5dc41241bda: Указує, чи обовʼязково має бути визначено Secret або його ключ
io.k8s.api.core.v1.SecretList/items:
- 65743ba09d1a1d0b: Items — це список обʼєктів секретів.
  404fce52ee15de46: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.SecretProjection:
- ae65cec65a625ea9: Подає секрет як спроєктований том.
- 84693bfe99b05ab3: Вміст поля Data цільового обʼєкта Secret буде подано в спроєктованому томі як файли, іменами яких стануть ключі з поля Data.
  037e4e6d1aa2d79e: Зауважте, що це ідентично джерелу тому secret без стандартного режиму доступу.
io.k8s.api.core.v1.SecretProjection/items:
- d2b6ce1de5d2de1c: Якщо items не вказано, кожну пару «ключ — значення» з поля Data обʼєкта Secret, на який указує посилання, буде спроєктовано в том як файл, імʼям якого є ключ, а вмістом — значення.
  d85430b27afab385: Якщо вказано, перелічені ключі буде спроєктовано за вказаними шляхами, а неперелічених ключів не буде.
  447cf058c3f143f0: Якщо вказано ключ, якого немає в Secret, налаштування цього тому завершиться помилкою, хіба що його позначено як необовʼязковий.
  3fa439dd027741a9: Шляхи мають бути відносними й не можуть містити шлях '..' або починатися з '..'.
io.k8s.api.core.v1.SecretProjection/optional:
- 0a77ef6b7a769f05: Поле optional указує, чи обовʼязково має бути визначено Secret або його ключ
io.k8s.api.core.v1.SecretReference:
- eac01c2f0a6e2ae1: SecretReference представляє посилання на секрет.
  dd9398f1f168a712: Воно містить достатньо інформації, щоб отримати секрет у будь-якому просторі імен
io.k8s.api.core.v1.SecretReference/name:
- 892f6bf4bee49b30: name — унікальне в межах простору імен імʼя для посилання на ресурс секрету.
io.k8s.api.core.v1.SecretReference/namespace:
- b0f1c0397b780b0e: namespace визначає простір, у межах якого імʼя секрету має бути унікальним.
io.k8s.api.core.v1.SecretVolumeSource:
- 6be014e4c68df438: Подає Secret як том.
- a44012a692e871e5: Вміст поля Data цільового обʼєкта Secret буде подано в томі як файли, іменами яких стануть ключі з поля Data.
  9f78f1b99e13bb51: Томи Secret підтримують керування власниками та зміну міток SELinux.
io.k8s.api.core.v1.SecretVolumeSource/defaultMode:
- ff1820d91f6128e6: 'defaultMode — необовʼязкове поле: біти режиму доступу, якими стандартно задаються дозволи для створених файлів.'
  4647729f9635741a: Має бути вісімковим значенням від 0000 до 0777 або десятковим значенням від 0 до 511.
  c228ec9fd4b9a516: YAML приймає і вісімкові, і десяткові значення, а JSON потребує десяткових значень для бітів режиму доступу.
  b9d19c4107f18330: Стандартно — 0644.
  75a020579ee8d54b: Це налаштування не впливає на теки в шляху.
  dc815891a92a732d: Воно може конфліктувати з іншими параметрами, що впливають на режим доступу до файлу, як-от fsGroup, і в результаті може бути встановлено інші біти режиму доступу.
io.k8s.api.core.v1.SecretVolumeSource/items:
- 43a48fdc3280592d: Якщо items не вказано, кожну пару «ключ — значення» з поля Data обʼєкта Secret, на який указує посилання, буде спроєктовано в том як файл, імʼям якого є ключ, а вмістом — значення.
  3d044700b51cf775: Якщо вказано, перелічені ключі буде спроєктовано за вказаними шляхами, а неперелічених ключів не буде.
  d7f469f0eae30990: Якщо вказано ключ, якого немає в Secret, налаштування цього тому завершиться помилкою, хіба що його позначено як необовʼязковий.
  1b00e424160454b7: Шляхи мають бути відносними й не можуть містити шлях '..' або починатися з '..'.
io.k8s.api.core.v1.SecretVolumeSource/optional:
- 2b3930208a2a3fa8: Поле optional указує, чи обовʼязково має бути визначено Secret або його ключі
io.k8s.api.core.v1.SecretVolumeSource/secretName:
- 86f2fbd7fe7ac204: secretName — це імʼя потрібного секрету в просторі імен пода.
  0b45c220829cd7ab: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.SecurityContext:
- 8ce0f94a2bb9901f: SecurityContext містить конфігурацію безпеки, яку буде застосовано до контейнера.
  dc44d2b01f153bf2: Деякі поля є і в SecurityContext, і в PodSecurityContext.
  000ca643c6fd07e6: Коли задано обидва, перевагу мають значення в SecurityContext.
io.k8s.api.core.v1.SecurityContext/allowPrivilegeEscalation:
- 265dfc01559cbe2d: AllowPrivilegeEscalation визначає, чи може процес отримати більше привілеїв, ніж його батьківський процес.
  f49dcd077d77753b: Це логічне значення безпосередньо визначає, чи буде для процесу контейнера встановлено прапорець no_new_privs.
  d67c1c49c1a69d53: 'AllowPrivilegeEscalation завжди дорівнює true, коли контейнер:'
- ca0d405e37d68468: запущено як привілейований (Privileged)
- f4054dd83ec93a55: має CAP_SYS_ADMIN
- 43d1a0d615f89193: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/appArmorProfile:
- 8c6c3b9f90e5d0f1: appArmorProfile — це параметри AppArmor, які використовуватиме цей контейнер.
  e8782d4a8f552536: Якщо задано, цей профіль перевизначає appArmorProfile пода.
  9c1d81a2051244df: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/capabilities:
- a40eebb980b30b3d: Можливості (capabilities), які потрібно додати або вилучити під час запуску контейнерів.
  4e0067546024ae71: Стандартно — типовий набір можливостей, які надає середовище виконання контейнерів.
  9dba5a59fe25187c: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/privileged:
- 28949734e7deb2da: Запускати контейнер у привілейованому режимі.
  512ec5357363a7b3: Процеси в привілейованих контейнерах по суті еквівалентні root на хості.
  0ae26c52e91ca1a6: Стандартно — false.
  e5875975ebbab993: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/procMount:
- 293b1cdfde3ee389: procMount позначає тип монтування proc, який використовується для контейнерів.
  3d3191b7f1cd5e7d: Стандартне значення — Default, за якого для шляхів лише для читання та маскованих шляхів використовуються стандартні налаштування середовища виконання контейнерів.
  0e2587f67f18eb2d: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
- 545aa0b83c267cba: використовує стандартні налаштування середовища виконання контейнерів для шляхів лише для читання та маскованих шляхів у /proc.
  226af818e383d25f: Більшість середовищ виконання контейнерів маскують певні шляхи в /proc, щоб уникнути випадкового небезпечного розкриття спеціальних пристроїв або інформації.
- 98062af4835b4b37: обходить стандартне маскування, яке виконує середовище виконання контейнерів, і гарантує, що новостворений /proc контейнера залишиться недоторканим, без жодних змін.
- 293b1cdfde3ee389: procMount позначає тип монтування proc, який використовується для контейнерів.
  3d3191b7f1cd5e7d: Стандартне значення — Default, за якого для шляхів лише для читання та маскованих шляхів використовуються стандартні налаштування середовища виконання контейнерів.
  4ab26008cc1ef29f: Це потребує ввімкненого прапорця функції ProcMountType.
  10cfeb8fe0dbc523: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/readOnlyRootFilesystem:
- e74dfbd130a4ec31: Чи має цей контейнер кореневу файлову систему лише для читання.
  7c714581dbde87da: Стандартно — false.
  bc71102dbe44608f: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/runAsGroup:
- 1fb092e4f2a335dd: GID, з яким запускається точка входу процесу контейнера.
  9ce0435c00617de8: Якщо не задано, використовується стандартне значення середовища виконання.
  e1d31bf28d389978: Також можна задати в PodSecurityContext.
  c33ff48ab52213b7: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
  f5271116c48b3808: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/runAsNonRoot:
- ae53d9d874378ef2: Указує, що контейнер повинен працювати від імені користувача, відмінного від root.
  4c055a0bc480c7be: Якщо true, kubelet перевірить образ під час виконання, щоб переконатися, що той не запускається з UID 0 (root), і не запустить контейнер, якщо образ запускається саме так.
  9d8d6e2a2fd42a89: Якщо не задано або false, така перевірка не виконуватиметься.
  07f1108bed059d7e: Також можна задати в PodSecurityContext.
  23045cf4ccb4ef95: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
io.k8s.api.core.v1.SecurityContext/runAsUser:
- 9be6aa465b306262: UID, з яким запускається точка входу процесу контейнера.
  9e3b5fa734944521: Якщо не вказано, стандартно — користувач, указаний у метаданих образу.
  6eb5bd2afbaf5a93: Також можна задати в PodSecurityContext.
  6bfe8ffd0690602c: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
  7e17297777b6a804: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/seLinuxOptions:
- 255821282d9b6404: Контекст SELinux, що застосовується до контейнера.
  cd4ae0aff20449b5: Якщо не вказано, середовище виконання контейнерів виділить випадковий контекст SELinux для кожного контейнера.
  25c58d626ad34b9a: Також можна задати в PodSecurityContext.
  b1738ca857260743: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
  6419d427e80cac85: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/seccompProfile:
- 1bb2190657e848cb: Параметри seccomp, які використовуватиме цей контейнер.
  5dd97e2796603503: Якщо параметри seccomp указано і на рівні пода, і на рівні контейнера, параметри контейнера перевизначають параметри пода.
  dc56ddccf83ba215: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює windows.
io.k8s.api.core.v1.SecurityContext/windowsOptions:
- f36f3d6b41b51bac: Специфічні для Windows налаштування, що застосовуються до всіх контейнерів.
  4e27bb6604911b04: Якщо не вказано, буде використано параметри з PodSecurityContext.
  80c2107e24781102: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
  46040144e9c39549: Зауважте, що це поле не можна задавати, коли spec.os.name дорівнює linux.
io.k8s.api.core.v1.Service:
- 5e59107fcbf2bada: Service — це іменована абстракція програмного сервісу (наприклад, mysql), що складається з локального порту (наприклад, 3306), який прослуховує проксі, і селектора, який визначає, які поди відповідатимуть на запити, надіслані через проксі.
io.k8s.api.core.v1.Service/spec:
- 76351352631526a5: Spec визначає поведінку сервісу.
  fc12bd2a0dd0e218: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.core.v1.Service/status:
- 5b40af3777771263: Останній зафіксований статус сервісу.
  8fb8e8332ae9a64e: Заповнюється системою.
  8d30620fe05c0429: Лише для читання.
  83efee4e634873e9: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.core.v1.ServiceAccount:
- a2ab2be2065d02a4: 'ServiceAccount повʼязує між собою:'
- 3203b1c849cff54e: імʼя ідентичності, зрозуміле користувачам і, можливо, периферійним системам
- aaa7ad88120472a9: субʼєкта (principal), якого можна автентифікувати й авторизувати
- b1f1b7f745f85a89: набір секретів
io.k8s.api.core.v1.ServiceAccount/automountServiceAccountToken:
- c43ddf8922fa89df: AutomountServiceAccountToken вказує, чи слід автоматично монтувати токен API в поди, що працюють від імені цього службового облікового запису.
  521b24ff87da434b: Можна перевизначити на рівні пода.
io.k8s.api.core.v1.ServiceAccount/imagePullSecrets:
- 21c2ed646c6f9f75: ImagePullSecrets — це список посилань на секрети в тому самому просторі імен, які використовуються для завантаження будь-яких образів у подах, що посилаються на цей ServiceAccount.
  84a2a44234699e33: ImagePullSecrets відрізняються від Secrets тим, що Secrets можна змонтувати в под, а до ImagePullSecrets звертається лише kubelet.
  6393da1dc070eeba: 'Докладніше: https://kubernetes.io/docs/concepts/containers/images/#specifying-imagepullsecrets-on-a-pod'
io.k8s.api.core.v1.ServiceAccount/secrets:
- 5e847fe8886297ae: Secrets — це список секретів у тому самому просторі імен, які дозволено використовувати подам, що працюють із цим ServiceAccount.
  220d83e4ef4176ee: Поди обмежені цим списком, лише якщо цей службовий обліковий запис має анотацію "kubernetes.io/enforce-mountable-secrets" зі значенням "true".
  5c1b29a48064b706: Анотація "kubernetes.io/enforce-mountable-secrets" застаріла, починаючи з v1.32.
  d18e52d4b91ebbfa: Щоб ізолювати доступ до змонтованих секретів, краще використовувати окремі простори імен.
  f9cde3602939b381: Це поле не слід використовувати для пошуку автоматично згенерованих секретів із токенами службових облікових записів, щоб застосовувати їх поза подами.
  2a72c646397fbf18: Натомість токени можна запитувати безпосередньо через API TokenRequest або створювати секрети з токенами службових облікових записів вручну.
  f50b151c27658f56: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/secret'
io.k8s.api.core.v1.ServiceAccountList:
- 977cabe495a78fc4: ServiceAccountList — це список обʼєктів ServiceAccount
io.k8s.api.core.v1.ServiceAccountList/items:
- 9cc132d1a672857c: Список обʼєктів ServiceAccount.
  0795162d73eeb721: 'Докладніше: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/'
io.k8s.api.core.v1.ServiceAccountTokenProjection:
- e7039290155ff826: ServiceAccountTokenProjection описує спроєктований том із токеном службового облікового запису.
  a31168e18612f3c7: За допомогою цієї проєкції можна помістити токен службового облікового запису у файлову систему пода під час виконання, щоб використовувати його для звернень до API (сервера API Kubernetes або інших).
io.k8s.api.core.v1.ServiceAccountTokenProjection/audience:
- ff08941e2893151c: audience — це аудиторія, для якої призначено токен.
  4220a719a6c58b12: Отримувач токена повинен ідентифікувати себе ідентифікатором, указаним в аудиторії токена, а інакше йому слід відхилити токен.
  f4973b396b4285eb: Стандартно аудиторією є ідентифікатор сервера API.
io.k8s.api.core.v1.ServiceAccountTokenProjection/expirationSeconds:
- 70254cef07986e13: expirationSeconds — це запитаний строк дії токена службового облікового запису. Коли строк дії токена наближатиметься до кінця, втулок томів kubelet завчасно виконає ротацію токена службового облікового запису. kubelet почне спроби ротації токена, якщо вік токена перевищує 80 відсотків його часу життя або якщо вік токена перевищує 24 години. Стандартно — 1 година; значення має бути щонайменше 10 хвилин.
io.k8s.api.core.v1.ServiceAccountTokenProjection/path:
- 33060487feac0688: path — це шлях (відносно точки монтування) до файлу, у який потрібно спроєктувати токен.
io.k8s.api.core.v1.ServiceList:
- ce3864f046f9d11a: ServiceList містить список сервісів.
io.k8s.api.core.v1.ServiceList/items:
- 2f04324e8462f80b: Список сервісів
io.k8s.api.core.v1.ServicePort:
- feb914e46ab944cd: ServicePort містить інформацію про порт сервісу.
io.k8s.api.core.v1.ServicePort/name:
- 6301da31b50c8975: Імʼя цього порту в межах сервісу.
  a82bc47d26b7c63a: Значення має бути у форматі DNS_LABEL.
  cecfad5534c49582: Усі порти в ServiceSpec повинні мати унікальні імена.
  2e74ab6fffeaf6e7: Під час розгляду точок доступу сервісу це значення має збігатися з полем 'name' в EndpointPort.
  7991f7c902867fcd: Необовʼязкове, якщо в цьому сервісі визначено лише один ServicePort.
io.k8s.api.core.v1.ServicePort/nodePort:
- 3c59cc91de1e1e95: Порт на кожному вузлі, через який надається доступ до цього сервісу, коли type дорівнює NodePort або LoadBalancer.
  bd0596f0e39d3327: Зазвичай його призначає система.
  f94eff3fdc4c925f: Якщо значення вказано, воно належить до діапазону й не використовується, буде використано його, інакше операція завершиться невдало.
  1cf57b19ac35dbac: Якщо не вказано, порт буде виділено, якщо цей сервіс його потребує.
  62db3c16ba2ed556: Якщо це поле вказано під час створення сервісу, якому воно не потрібне, створення завершиться невдало.
  a0da6b461faa1001: Це поле буде очищено, якщо після оновлення сервіс його більше не потребуватиме (наприклад, через зміну типу з NodePort на ClusterIP).
  6ad2ccf368a100b7: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport'
io.k8s.api.core.v1.ServicePort/port:
- ffff4fe86393d4b0: Порт, який відкриватиме цей сервіс.
io.k8s.api.core.v1.ServicePort/protocol:
- 25faf8a30124e990: Протокол IP для цього порту.
  58df839373977cb5: Підтримуються "TCP", "UDP" і "SCTP".
  475674cfcff332af: Стандартно — TCP.
io.k8s.api.core.v1.ServicePort/targetPort:
- e324193dcf0cc19c: Номер або імʼя порту, до якого потрібно звертатися в подах, на які націлено сервіс.
  e6da3850655cee54: Номер має бути в діапазоні від 1 до 65535.
  50cf2a50c0cc7f72: Імʼя має бути у форматі IANA_SVC_NAME.
  870f4f85287bf8a1: Якщо це рядок, його шукатимуть як іменований порт серед портів контейнерів цільового пода.
  7d561ad34abc77df: Якщо не вказано, використовується значення поля 'port' (тотожна відповідність).
  698ba0aeccb1334d: Для сервісів із clusterIP=None це поле ігнорується, і його слід пропустити або задати рівним полю 'port'.
  75fce5534822c989: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service'
io.k8s.api.core.v1.ServiceSpec:
- f152b1653a57e4cd: ServiceSpec описує атрибути, які користувач створює для сервісу.
io.k8s.api.core.v1.ServiceSpec/allocateLoadBalancerNodePorts:
- a793a23befaaea40: allocateLoadBalancerNodePorts визначає, чи будуть порти NodePort автоматично виділятися для сервісів типу LoadBalancer.
  77e4f8db98c7ddab: Стандартно — "true".
  355c570c8b9e5d5b: Можна задати "false", якщо балансувальник навантаження кластера не покладається на порти NodePort.
  69570c854f2f9945: Якщо клієнт запитує конкретні порти NodePort (указуючи значення), ці запити буде враховано незалежно від цього поля.
  e0e3ca2f660aac44: Це поле можна задавати лише для сервісів типу LoadBalancer, і його буде очищено, якщо тип зміниться на будь-який інший.
io.k8s.api.core.v1.ServiceSpec/clusterIP:
- 3957c97b2c5f789c: clusterIP — це IP-адреса сервісу, яка зазвичай призначається випадково.
  0f68da14d81c6c17: Якщо адресу вказано вручну, вона належить до діапазону (згідно з конфігурацією системи) і не використовується, її буде виділено сервісу; інакше створення сервісу завершиться невдало.
  546d501a4a75004c: Це поле не можна змінювати під час оновлень, крім випадків, коли поле type водночас змінюється на ExternalName (для чого це поле має бути порожнім) або поле type змінюється з ExternalName на інший тип (у такому разі це поле за бажанням можна вказати, як описано вище).
  cbf55d17a056e46c: 'Допустимі значення: "None", порожній рядок ("") або допустима IP-адреса.'
  c3db98812a30f4a7: Значення "None" створює «headless-сервіс» (без віртуальної IP-адреси), що корисно, коли перевага надається прямим зʼєднанням із точками доступу, а проксіювання не потрібне.
  aecd69c306d6a01f: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  bb9837f2dbea1896: Якщо це поле вказано під час створення сервісу типу ExternalName, створення завершиться невдало.
  0ca1f13ba922fd2b: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
  0519725ddd575a11: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/clusterIPs:
- bc36e688b29a3fde: ClusterIPs — це список призначених цьому сервісу IP-адрес, які зазвичай призначаються випадково.
  f6ca17c03c9c3fea: Якщо адресу вказано вручну, вона належить до діапазону (згідно з конфігурацією системи) і не використовується, її буде виділено сервісу; інакше створення сервісу завершиться невдало.
  502fb693debb49ff: Це поле не можна змінювати під час оновлень, крім випадків, коли поле type водночас змінюється на ExternalName (для чого це поле має бути порожнім) або поле type змінюється з ExternalName на інший тип (у такому разі це поле за бажанням можна вказати, як описано вище).
  c443d033f9bb1632: 'Допустимі значення: "None", порожній рядок ("") або допустима IP-адреса.'
  35413543780fa511: Значення "None" створює «headless-сервіс» (без віртуальної IP-адреси), що корисно, коли перевага надається прямим зʼєднанням із точками доступу, а проксіювання не потрібне.
  515d14595a469ea4: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  d3f985671a5ae636: Якщо це поле вказано під час створення сервісу типу ExternalName, створення завершиться невдало.
  90852e3d85ecfcb6: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
  6f8f213564fa7a0d: Якщо це поле не вказано, його буде ініціалізовано з поля clusterIP.
  687346ee4d82e2b4: Якщо це поле вказано, клієнти повинні забезпечити, щоб clusterIPs[0] і clusterIP мали однакове значення.
- b12e20a266d0b347: Це поле може містити щонайбільше два записи (двостекові IP-адреси в будь-якому порядку).
  581b893751c0edbc: Ці IP-адреси мають відповідати значенням поля ipFamilies.
  217a9f2c05bd0a46: І clusterIPs, і ipFamilies регулюються полем ipFamilyPolicy.
  5d9dd68c09b4451c: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/externalIPs:
- 0cc7b43918b6498c: externalIPs — це список IP-адрес, для яких вузли кластера також прийматимуть трафік цього сервісу.
  d891cf27d848c55e: Kubernetes не керує цими IP-адресами.
  cbf8dc98b93a3f9f: Користувач відповідає за те, щоб трафік надходив на вузол із цією IP-адресою.
  5f310a7b85437b62: Поширений приклад — зовнішні балансувальники навантаження, які не є частиною системи Kubernetes.
io.k8s.api.core.v1.ServiceSpec/externalName:
- 36b83dbadee0997d: externalName — це зовнішнє посилання, яке механізми виявлення повертатимуть як псевдонім цього сервісу (наприклад, запис DNS CNAME).
  982d5dd21203fc25: Проксіювання не відбуватиметься.
  b7562c048b574773: Значення має бути імʼям хоста за RFC-1123 (https://tools.ietf.org/html/rfc1123) у нижньому регістрі й потребує, щоб `type` дорівнював "ExternalName".
io.k8s.api.core.v1.ServiceSpec/externalTrafficPolicy:
- 7962c6bed178c08d: externalTrafficPolicy описує, як вузли розподіляють трафік сервісу, що надходить на одну з його «зовнішніх» адрес (порти NodePort, ExternalIPs та IP-адреси LoadBalancer).
  d33120acdadb81f8: Якщо задано "Local", проксі налаштує сервіс із припущенням, що про балансування трафіку сервісу між вузлами подбають зовнішні балансувальники навантаження, тож кожен вузол доставлятиме трафік лише до локальних для цього вузла точок доступу сервісу, не маскуючи IP-адресу клієнта-джерела.
  9ae4a0a925e4d3d7: (Трафік, помилково надісланий на вузол без точок доступу, буде відкинуто.)
  c1cdc63e10b9cebe: Стандартне значення, "Cluster", використовує звичайну поведінку — рівномірну маршрутизацію до всіх точок доступу (яку можуть змінювати топологія та інші функції).
  a0b90f88ccfc7fd1: Зауважте, що до трафіку, надісланого на зовнішню IP-адресу або IP-адресу LoadBalancer зсередини кластера, завжди застосовуватиметься семантика "Cluster", але клієнтам, які надсилають трафік на NodePort зсередини кластера, може знадобитися враховувати політику трафіку, вибираючи вузол.
- ac16a7578ec06d36: спрямовує трафік до всіх точок доступу.
- eb3ee7768315096f: зберігає IP-адресу джерела трафіку, спрямовуючи його лише до точок доступу на тому самому вузлі, на який трафік надійшов (і відкидаючи трафік, якщо локальних точок доступу немає).
io.k8s.api.core.v1.ServiceSpec/healthCheckNodePort:
- f3f9a2822815a439: healthCheckNodePort визначає nodePort для перевірки справності сервісу.
  1f0f05a5e1d7d182: Застосовується лише тоді, коли для type задано LoadBalancer, а для externalTrafficPolicy — Local.
  5e1eff877a9b7266: Якщо значення вказано, воно належить до діапазону й не використовується, буде використано його.
  dc9c17e51a031d37: Якщо не вказано, значення буде виділено автоматично.
  7f457535ae166072: Зовнішні системи (наприклад, балансувальники навантаження) можуть використовувати цей порт, щоб визначити, чи є на певному вузлі точки доступу цього сервісу.
  5da5b3dd8e437f72: Якщо це поле вказано під час створення сервісу, якому воно не потрібне, створення завершиться невдало.
  8106cc2f201c11a0: Це поле буде очищено, якщо після оновлення сервіс його більше не потребуватиме (наприклад, через зміну типу).
  a1d255e3c28a94e0: Щойно це поле задано, його не можна оновити.
io.k8s.api.core.v1.ServiceSpec/internalTrafficPolicy:
- 5d49f1a2b75694cb: InternalTrafficPolicy описує, як вузли розподіляють трафік сервісу, що надходить на ClusterIP.
  9023de63a31b29b5: Якщо задано "Local", проксі вважатиме, що подам потрібно взаємодіяти лише з точками доступу сервісу на тому самому вузлі, що й под, і відкидатиме трафік, якщо локальних точок доступу немає.
  e12b82a0ce8a2e09: Стандартне значення, "Cluster", використовує звичайну поведінку — рівномірну маршрутизацію до всіх точок доступу (яку можуть змінювати топологія та інші функції).
- 76a020ff70f9e7df: спрямовує трафік лише до точок доступу на тому самому вузлі, що й под-клієнт (відкидаючи трафік, якщо локальних точок доступу немає).
io.k8s.api.core.v1.ServiceSpec/ipFamilies:
- 5cefb87b351bd426: IPFamilies — це список сімейств IP-адрес (наприклад, IPv4, IPv6), призначених цьому сервісу.
  2ba7725437ddd637: Зазвичай це поле заповнюється автоматично на основі конфігурації кластера та поля ipFamilyPolicy.
  4778c9cae4752680: Якщо це поле вказано вручну, запитане сімейство доступне в кластері й ipFamilyPolicy його дозволяє, буде використано його; інакше створення сервісу завершиться невдало.
  24d362156e6e397d: 'Це поле умовно змінне: воно дає змогу додати або вилучити додаткове сімейство IP-адрес, але не дає змінити основне сімейство IP-адрес сервісу.'
  95c3614e3da33992: 'Допустимі значення: "IPv4" і "IPv6".'
  3ec0130f4b258158: Це поле застосовується лише до сервісів типів ClusterIP, NodePort і LoadBalancer, зокрема й до сервісів без кластерної IP-адреси ("headless").
  cd2e060ee66a0a9b: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
- 577aefd348765fc0: Це поле може містити щонайбільше два записи (двостекові сімейства в будь-якому порядку).
  458d959cb632e654: Ці сімейства мають відповідати значенням поля clusterIPs, якщо його вказано.
  ea1c15b7d50f06d8: І clusterIPs, і ipFamilies регулюються полем ipFamilyPolicy.
io.k8s.api.core.v1.ServiceSpec/ipFamilies/items:
- b0ad8a2f4d06c5fa: IPFamily описує сімейство IP-адрес (IPv4 або IPv6).
  ac965e27d990c2ef: Цей тип використовується, щоб указати сімейство IP-адреси, заданої певним типом (наприклад, service.spec.ipFamilies).
io.k8s.api.core.v1.ServiceSpec/ipFamilyPolicy:
- 88bfa47e7308e507: IPFamilyPolicy описує двостековість, яку запитує або якої потребує цей сервіс.
  37a5c2f7bb4da3c2: Якщо значення не вказано, це поле отримає значення SingleStack.
  d8b357571c67d752: Сервіси можуть бути "SingleStack" (одне сімейство IP-адрес), "PreferDualStack" (два сімейства IP-адрес у кластерах із двостековою конфігурацією або одне сімейство IP-адрес в одностекових кластерах) або "RequireDualStack" (два сімейства IP-адрес у кластерах із двостековою конфігурацією, інакше — помилка).
  d5dac7b2a4db9f96: Поля ipFamilies і clusterIPs залежать від значення цього поля.
  5357fd65ef9c8d85: Це поле буде очищено в разі зміни типу сервісу на ExternalName.
- 57bec4adf430e4dc: указує, що цей сервіс надає перевагу двостековому режиму, коли кластер має двостекову конфігурацію.
  dd8f102b889a3461: Якщо кластер не має двостекової конфігурації, сервісу буде призначено одне сімейство IPFamily.
  cd74521e0636b4f5: Якщо IPFamily не задано в service.spec.ipFamilies, сервісу буде призначено стандартне сімейство IPFamily, налаштоване в кластері
- c743650de89da95e: указує, що цей сервіс потребує двостекового режиму.
  5127dc2473782045: Використання IPFamilyPolicyRequireDualStack в одностековому кластері призведе до помилок перевірки.
  257916a977f238f4: Сімейства IPFamilies, призначені цьому сервісу (та їхній порядок), визначаються за service.spec.ipFamilies.
  ca58e977dbf7a85f: Якщо service.spec.ipFamilies не вказано, їх буде призначено відповідно до того, як їх налаштовано в кластері.
  ee5c97c16b8132ce: Якщо service.spec.ipFamilies має лише один запис, сервер API додасть друге сімейство IPFamily
- 0fd8bd3ddfcc6705: указує, що цей сервіс повинен мати одне сімейство IPFamily.
  8fdff3510a0291c5: Призначене сімейство IPFamily визначається за стандартним IPFamily, яке використовує кластер, або за полем service.spec.ipFamilies
io.k8s.api.core.v1.ServiceSpec/loadBalancerClass:
- 7c48e4255e4b938c: loadBalancerClass — це клас реалізації балансувальника навантаження, до якого належить цей сервіс.
  90796780ae235dfd: Якщо вказано, значення цього поля має бути ідентифікатором у стилі мітки з необовʼязковим префіксом, наприклад "internal-vip" або "example.com/internal-vip".
  759e526901b937b1: Імена без префікса зарезервовано для кінцевих користувачів.
  c64594547270cf5a: Це поле можна задавати лише тоді, коли тип сервісу — 'LoadBalancer'.
  fc877ab3bce91b2e: Якщо не задано, використовується стандартна реалізація балансувальника навантаження; сьогодні це, як правило, відбувається через інтеграцію з хмарним провайдером, але має стосуватися будь-якої стандартної реалізації.
  cc5b305911abfa72: Якщо задано, вважається, що певна реалізація балансувальника навантаження спостерігає за сервісами з відповідним класом.
  dc2c44f0f081e390: Будь-яка стандартна реалізація балансувальника навантаження (наприклад, хмарні провайдери) має ігнорувати сервіси, у яких задано це поле.
  9a1162cfb2d8d753: Це поле можна задавати лише під час створення сервісу типу 'LoadBalancer' або зміни типу сервісу на 'LoadBalancer'.
  56d682455a0c4cd2: Щойно поле задано, його не можна змінити.
  7a62b0b71d6a7ada: Це поле буде очищено в разі зміни типу сервісу на відмінний від 'LoadBalancer'.
io.k8s.api.core.v1.ServiceSpec/loadBalancerIP:
- cb898781538e447e: Застосовується лише до сервісів типу LoadBalancer.
  0a3b37d3e607b436: Ця функція залежить від того, чи дає використовуваний хмарний провайдер змогу вказувати loadBalancerIP під час створення балансувальника навантаження.
  80dc5dd81a65da0d: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
  297c42c1eb852495: 'Застаріло: це поле було недостатньо чітко визначено, і його зміст різниться залежно від реалізації.'
  b127696cc06999e1: Його використання не є переносним, і воно може не підтримувати двостековий режим.
  cb8e7b8e52f48058: Користувачам рекомендовано використовувати анотації конкретної реалізації, коли вони доступні.
io.k8s.api.core.v1.ServiceSpec/loadBalancerSourceRanges:
- 42ab6d4799d171fa: Якщо вказано і платформа це підтримує, трафік через балансувальник навантаження хмарного провайдера буде обмежено вказаними IP-адресами клієнтів.
  fe954f0be9d9e842: Це поле ігноруватиметься, якщо хмарний провайдер не підтримує цю функцію.
  5383f38d7cf85872: 'Докладніше: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/'
io.k8s.api.core.v1.ServiceSpec/ports:
- 2ef46a9d2de969fe: Список портів, які відкриває цей сервіс.
  edf41eda296f5dac: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
io.k8s.api.core.v1.ServiceSpec/publishNotReadyAddresses:
- 3dfd4de3abecc33d: publishNotReadyAddresses указує, що будь-який агент, який працює з точками доступу цього сервісу, має нехтувати будь-якими ознаками готовності чи неготовності.
  a3ec3c14184c41db: Це поле задають насамперед для того, щоб сервіс без кластерної IP-адреси (headless), який належить до StatefulSet, поширював записи DNS SRV для своїх подів задля виявлення ними один одного.
  0378856588968781: Контролери Kubernetes, які генерують ресурси Endpoints і EndpointSlice для сервісів, тлумачать це так, що всі точки доступу вважаються готовими ("ready"), навіть якщо самі поди не готові.
  fe92b9989f7ab1ab: Агенти, які використовують лише згенеровані Kubernetes точки доступу через ресурси Endpoints або EndpointSlice, можуть безпечно покладатися на цю поведінку.
io.k8s.api.core.v1.ServiceSpec/selector:
- 1f8319b9fa6fa97c: Спрямовувати трафік сервісу до подів, у яких ключі та значення міток відповідають цьому селектору.
  a6aea176f45cdae5: Якщо поле порожнє або його немає, вважається, що точками доступу сервісу керує зовнішній процес, і Kubernetes їх не змінюватиме.
  ad2c2b480841a633: Застосовується лише до типів ClusterIP, NodePort і LoadBalancer.
  fa49e2f7240d5167: Ігнорується, якщо type дорівнює ExternalName.
  5732c468f45e78fd: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/'
io.k8s.api.core.v1.ServiceSpec/sessionAffinity:
- 4a823934d843b043: Підтримує "ClientIP" і "None".
  63c6fb160bd00253: Використовується для підтримання привʼязки сеансу.
  d11c25bcf8237663: Вмикає привʼязку сеансу на основі IP-адреси клієнта.
  2b0197ff116b434e: Має бути ClientIP або None.
  636dddaecb556a53: Стандартно — None.
  0229115f5b398e03: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#virtual-ips-and-service-proxies'
- 4e6b1228800ade30: на основі IP-адреси клієнта.
- ada211e789019997: '- без привʼязки сеансу.'
io.k8s.api.core.v1.ServiceSpec/sessionAffinityConfig:
- 95060812fde26c69: sessionAffinityConfig містить налаштування привʼязки сеансу.
io.k8s.api.core.v1.ServiceSpec/trafficDistribution:
- ea0171ba69ecaf7a: TrafficDistribution дає змогу висловити побажання щодо того, як трафік розподіляється між точками доступу сервісу.
  b2b7b1d8f1431437: Реалізації можуть використовувати це поле як підказку, але не зобовʼязані гарантувати суворе його дотримання.
  c553b6dba5ba7b62: Якщо поле не задано, реалізація застосує свою стандартну стратегію маршрутизації.
  352bbfd385d2be4d: Якщо задано "PreferClose", реалізації мають надавати пріоритет точкам доступу в тій самій зоні.
io.k8s.api.core.v1.ServiceSpec/type:
- dd527649fdd7731f: type визначає, як надається доступ до сервісу.
  b1e570bf193bbb2f: Стандартно — ClusterIP.
  7b0eadfc4028a568: 'Допустимі варіанти: ExternalName, ClusterIP, NodePort і LoadBalancer.'
  d2e2f0092706a0f9: '"ClusterIP" виділяє внутрішню IP-адресу кластера для балансування навантаження між точками доступу.'
  cff99d714184e8b2: Точки доступу визначаються селектором або, якщо його не вказано, створенням вручну обʼєкта Endpoints чи обʼєктів EndpointSlice.
  a8d0fb66e5a45869: Якщо clusterIP дорівнює "None", віртуальна IP-адреса не виділяється, а точки доступу публікуються як набір точок доступу, а не як віртуальна IP-адреса.
  2222d29bbb778202: '"NodePort" ґрунтується на ClusterIP і виділяє на кожному вузлі порт, який спрямовує трафік до тих самих точок доступу, що й clusterIP.'
  6f34e30a6d623323: '"LoadBalancer" ґрунтується на NodePort і створює зовнішній балансувальник навантаження (якщо це підтримується в поточній хмарі), який спрямовує трафік до тих самих точок доступу, що й clusterIP.'
  88aab0a00044f19c: '"ExternalName" робить цей сервіс псевдонімом указаного externalName.'
  74f75a99feeb9fc3: Кілька інших полів не застосовуються до сервісів ExternalName.
  19c397ddf80e313b: 'Докладніше: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types'
- d1bde177a0953f4a: означає, що сервіс буде доступний лише всередині кластера, через кластерну IP-адресу.
- 0b6b1aafb93c07e7: означає, що сервіс складається лише з посилання на зовнішнє імʼя, яке kubedns або його аналог повертатиме як запис CNAME, без надання доступу до будь-яких подів чи їх проксіювання.
- a409ef302d0b0268: означає, що доступ до сервісу буде надано через зовнішній балансувальник навантаження (якщо хмарний провайдер це підтримує) на додачу до типу 'NodePort'.
- 7d33167770e11723: означає, що доступ до сервісу буде надано на одному порту кожного вузла на додачу до типу 'ClusterIP'.
io.k8s.api.core.v1.ServiceStatus:
- 52ec13212941a63f: ServiceStatus описує поточний статус сервісу.
io.k8s.api.core.v1.ServiceStatus/conditions:
- f0d6643e56d4023e: Поточний стан сервісу
io.k8s.api.core.v1.ServiceStatus/loadBalancer:
- 9ba55ea9ca9bb526: LoadBalancer містить поточний статус балансувальника навантаження, якщо він є.
io.k8s.api.core.v1.SessionAffinityConfig:
- 03f9e7e033b40bed: SessionAffinityConfig представляє налаштування привʼязки сеансу.
io.k8s.api.core.v1.SessionAffinityConfig/clientIP:
- e45d79f5e2f87707: clientIP містить налаштування привʼязки сеансу за IP-адресою клієнта.
io.k8s.api.core.v1.SleepAction:
- 33fa3162268a9aea: SleepAction описує дію "sleep" (пауза).
io.k8s.api.core.v1.SleepAction/seconds:
- 088eedaef7a5024c: Seconds — це тривалість паузи в секундах.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource:
- 807c9693714b1a0b: Описує ресурс постійного тому StorageOS.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/secretRef:
- d21efd61c6b39284: secretRef визначає секрет, з якого потрібно отримати облікові дані для API StorageOS.
  e12401a65ecdbb60: Якщо не вказано, буде зроблено спробу використати стандартні значення.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeName:
- 3faf7a9d37a586d7: volumeName — це зрозуміле людині імʼя тому StorageOS.
  7c0c2e89c5912a85: Імена томів унікальні лише в межах простору імен.
io.k8s.api.core.v1.StorageOSPersistentVolumeSource/volumeNamespace:
- fba3f0d25805b153: volumeNamespace визначає область дії тому в StorageOS.
  ed63367105effd31: Якщо простір імен не вказано, буде використано простір імен пода.
  b07afa90eb5e6ef0: Це дає змогу відтворити в StorageOS області дії імен Kubernetes для тіснішої інтеграції.
  fb4c20049c5ba8df: Щоб перевизначити стандартну поведінку, задайте у VolumeName будь-яке імʼя.
  9d83c004c0cbee42: Задайте "default", якщо ви не використовуєте простори імен у StorageOS.
  0becffa7b8614300: Простори імен, яких ще немає в StorageOS, буде створено.
io.k8s.api.core.v1.Sysctl:
- ce38fa2dd1c29422: Sysctl визначає параметр ядра, який потрібно задати
io.k8s.api.core.v1.Sysctl/name:
- 35bb9012913332c8: Імʼя властивості, яку потрібно задати
io.k8s.api.core.v1.Sysctl/value:
- 9aa9b796d6d31704: Значення властивості, яку потрібно задати
io.k8s.api.core.v1.TCPSocketAction:
- 5a3b6dc51a6ea88c: TCPSocketAction описує дію на основі відкриття сокета
io.k8s.api.core.v1.TCPSocketAction/host:
- 3b34823825fdcada: 'Необовʼязково: імʼя хоста, до якого потрібно підключитися; стандартно — IP-адреса пода.'
io.k8s.api.core.v1.TCPSocketAction/port:
- 27f54ed0070c16b6: Номер або імʼя порту контейнера, до якого потрібно звернутися.
  b4508019a94f5850: Номер має бути в діапазоні від 1 до 65535.
  23ea7533590cd7ba: Імʼя має бути у форматі IANA_SVC_NAME.
io.k8s.api.core.v1.Taint:
- 22b21d1312203cae: Вузол, до якого додано цю позначку taint, справляє ефект "effect" на будь-який под, що не толерує цю позначку taint.
io.k8s.api.core.v1.Taint/effect:
- 4850b174b713d88c: Обовʼязкове.
  7176499709ba513f: Ефект позначки taint для подів, які її не толерують.
  c78ccf49e83da45e: 'Допустимі ефекти: NoSchedule, PreferNoSchedule і NoExecute.'
- 7d5b2ab4a4d367b8: Виселяти всі вже запущені поди, які не толерують позначку taint.
  4eb7de98aeb2912f: Наразі це забезпечує NodeController.
- 525e93c0849840b6: Не дозволяти планувати нові поди на вузол, якщо вони не толерують позначку taint, але дозволяти запускатися всім подам, переданим kubelet в обхід планувальника, і дозволяти всім уже запущеним подам працювати далі.
  ba94392a2cdac1d9: Це забезпечує планувальник.
- b49c67c921c8aa1d: Подібно до TaintEffectNoSchedule, але планувальник намагається не планувати нові поди на вузол, замість того щоб повністю забороняти планування нових подів на вузол.
  da83f9e0e0415efa: Це забезпечує планувальник.
io.k8s.api.core.v1.Taint/key:
- 4850b174b713d88c: Обовʼязкове.
  e93508662ff3bb32: Ключ позначки taint, яку буде застосовано до вузла.
io.k8s.api.core.v1.Taint/timeAdded:
- 013a59f252871e72: TimeAdded представляє час, коли було додано позначку taint.
io.k8s.api.core.v1.Taint/value:
- 394365d6f0dd54fa: Значення позначки taint, що відповідає її ключу.
io.k8s.api.core.v1.Toleration:
- dd538424a4c9ba0d: Под, до якого додано цю толерантність (Toleration), толерує будь-яку позначку taint, що відповідає трійці <key,value,effect> за оператором зіставлення <operator>.
io.k8s.api.core.v1.Toleration/effect:
- c8f32cf4878d9ae9: Effect указує, якому ефекту позначки taint має відповідати толерантність.
  af81b7a138fbe6df: Порожнє значення охоплює всі ефекти позначок taint.
  ce50a2f124877e21: Якщо вказано, дозволені значення — NoSchedule, PreferNoSchedule і NoExecute.
io.k8s.api.core.v1.Toleration/key:
- 320ed4e1ab80438e: Key — це ключ позначки taint, до якого застосовується толерантність.
  97f20e111ae34b8b: Порожнє значення охоплює всі ключі позначок taint.
  ef352861dc0466d6: Якщо ключ порожній, operator має дорівнювати Exists; таке поєднання охоплює всі значення та всі ключі.
io.k8s.api.core.v1.Toleration/operator:
- 28009f179f9a3aac: Operator описує відношення ключа до значення.
  f03452ce21697187: 'Допустимі оператори: Exists, Equal, Lt і Gt.'
  d90237863ba259ce: Стандартно — Equal.
  79e6c7ca4b728609: Exists еквівалентний символу підстановки для значення, тож под може толерувати всі позначки taint певної категорії.
  1d3404fd3bbd274f: Lt і Gt виконують числові порівняння (потребує ввімкненої функціональної можливості TaintTolerationComparisonOperators).
io.k8s.api.core.v1.Toleration/tolerationSeconds:
- d28d85eba27396a0: TolerationSeconds задає час, протягом якого толерантність (вона повинна мати ефект NoExecute, інакше це поле ігнорується) толерує позначку taint.
  1a6fbe098347d9b0: Стандартно поле не задано, що означає толерувати позначку taint безстроково (не виселяти).
  f8ce50ec4357dfca: Нульове та відʼємні значення система трактуватиме як 0 (виселити негайно).
io.k8s.api.core.v1.Toleration/value:
- 117c55692c9b8618: Value — це значення позначки taint, якому відповідає толерантність.
  3c888ad5521bbe55: Якщо оператор — Exists, значення має бути порожнім, інакше це просто звичайний рядок.
io.k8s.api.core.v1.TopologySpreadConstraint:
- b5a68024b27240fd: TopologySpreadConstraint визначає, як розподіляти відповідні поди в заданій топології.
io.k8s.api.core.v1.TopologySpreadConstraint/labelSelector:
- b2fbac82398411aa: LabelSelector використовується для пошуку відповідних подів.
  91797eba8eb7bbcc: Поди, що відповідають цьому селектору міток, підраховуються, щоб визначити кількість подів у їхньому домені топології.
io.k8s.api.core.v1.TopologySpreadConstraint/matchLabelKeys:
- 4d9aa33c7ed3a09a: MatchLabelKeys — це набір ключів міток пода для вибору подів, за якими обчислюватиметься розподіл.
  f6d17d4e765f4e89: За цими ключами знаходять значення серед міток нового пода, і ці мітки «ключ — значення» поєднуються логічним «І» з labelSelector, щоб вибрати групу наявних подів, за якими обчислюватиметься розподіл для нового пода.
  b2748502f4b281da: Заборонено вказувати той самий ключ і в MatchLabelKeys, і в LabelSelector.
  035ec86885e9ac84: MatchLabelKeys не можна задавати, коли LabelSelector не задано.
  348da18f262b1080: Ключі, яких немає серед міток нового пода, ігноруватимуться.
  c8a2a7cc506b1762: Значення null або порожній список означає зіставлення лише з labelSelector.
- ebb654e5f720fc6e: Це поле рівня бета, і воно потребує ввімкненої функціональної можливості MatchLabelKeysInPodTopologySpread (стандартно ввімкнена).
io.k8s.api.core.v1.TopologySpreadConstraint/maxSkew:
- 9cc835b837cd8953: MaxSkew описує, наскільки нерівномірно можуть бути розподілені поди.
  3804d8f84e3bc019: Коли `whenUnsatisfiable=DoNotSchedule`, це максимально дозволена різниця між кількістю відповідних подів у цільовій топології та глобальним мінімумом.
  195f913f7c58cf8c: Глобальний мінімум — це мінімальна кількість відповідних подів у придатному домені або нуль, якщо кількість придатних доменів менша за MinDomains.
  938ae72451c0b6ba: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 2/2/1: у цьому випадку глобальний мінімум дорівнює 1.'
  c90a0a5e1cfca2de: '| zone1 | zone2 | zone3 | | P P | P P | P |'
- 1bce2b9cb27e3892: якщо MaxSkew дорівнює 1, новий под можна запланувати лише в zone3, щоб розподіл став 2/2/2; планування в zone1(zone2) призвело б до того, що ActualSkew(3-1) у zone1(zone2) порушив би MaxSkew(1).
- fac446001ca2ebf9: якщо MaxSkew дорівнює 2, новий под можна запланувати в будь-яку зону.
- 684662f535b7da11: Коли `whenUnsatisfiable=ScheduleAnyway`, це значення використовується, щоб надати перевагу топологіям, які його задовольняють.
  33b5da9f0478138c: Це обовʼязкове поле.
  f1a4bbe8d39c3561: Стандартне значення — 1, а 0 не дозволено.
- 9cc835b837cd8953: MaxSkew описує, наскільки нерівномірно можуть бути розподілені поди.
  3804d8f84e3bc019: Коли `whenUnsatisfiable=DoNotSchedule`, це максимально дозволена різниця між кількістю відповідних подів у цільовій топології та глобальним мінімумом.
  195f913f7c58cf8c: Глобальний мінімум — це мінімальна кількість відповідних подів у придатному домені або нуль, якщо кількість придатних доменів менша за MinDomains.
  938ae72451c0b6ba: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 2/2/1: у цьому випадку глобальний мінімум дорівнює 1.'
io.k8s.api.core.v1.TopologySpreadConstraint/minDomains:
- 748c5104c89d2ab5: MinDomains указує мінімальну кількість придатних доменів.
  d4b695a1d3155fec: Коли кількість придатних доменів із відповідними ключами топології менша за minDomains, механізм топологічного розподілу подів вважає «глобальний мінімум» рівним 0, а потім обчислює перекіс.
  d0ae50a7041e168d: А коли кількість придатних доменів із відповідними ключами топології дорівнює minDomains або перевищує його, це значення не впливає на планування.
  260329905836350f: Як наслідок, коли кількість придатних доменів менша за minDomains, планувальник не запланує в ці домени більше ніж maxSkew подів.
  f8a3f6f16ab96036: Якщо значення дорівнює nil, обмеження діє так, ніби MinDomains дорівнює 1.
  b9891e5e84ae943f: Допустимі значення — цілі числа, більші за 0.
  970c1a92d1d0ed7f: Коли значення не дорівнює nil, WhenUnsatisfiable має дорівнювати DoNotSchedule.
- 1b2a0ec999f088ba: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 2, для MinDomains задано 5, а поди з однаковим labelSelector розподілено як 2/2/2: | zone1 | zone2 | zone3 | | P P | P P | P P | Кількість доменів менша за 5(MinDomains), тож «глобальний мінімум» вважається рівним 0.'
  8365c8ecaaffeb9d: У цій ситуації новий под із таким самим labelSelector не можна запланувати, бо обчислений перекіс дорівнюватиме 3(3 - 0), якщо новий под запланувати в будь-яку з трьох зон, а це порушить MaxSkew.
- df8c0c3b473da0a0: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 2, для MinDomains задано 5, а поди з однаковим labelSelector розподілено як 2/2/2:'
io.k8s.api.core.v1.TopologySpreadConstraint/nodeAffinityPolicy:
- 4f287b136afc9947: NodeAffinityPolicy указує, як враховуватимуться nodeAffinity/nodeSelector пода під час обчислення перекосу топологічного розподілу подів.
  943fb46b1fd6b309: 'Варіанти:'
- 0332bfa4d95f865e: 'Honor: в обчисленнях враховуються лише вузли, що відповідають nodeAffinity/nodeSelector.'
- 00a0d867f6086fe6: 'Ignore: nodeAffinity/nodeSelector ігноруються.'
  023919fd43421eb7: В обчисленнях враховуються всі вузли.
- 2e028b6a265e49a5: Якщо це значення дорівнює nil, поведінка еквівалентна політиці Honor.
- 9a75ed5b18097302: означає, що цю директиву планування потрібно враховувати під час обчислення перекосу топологічного розподілу подів.
- 6176acfc33d331b6: означає, що цю директиву планування потрібно ігнорувати під час обчислення перекосу топологічного розподілу подів.
io.k8s.api.core.v1.TopologySpreadConstraint/nodeTaintsPolicy:
- 0068970d664b6669: NodeTaintsPolicy указує, як враховуватимуться позначки taint вузлів під час обчислення перекосу топологічного розподілу подів.
  868fd51759adb5db: 'Варіанти:'
- 0402f21ebef66b56: 'Honor: враховуються вузли без позначок taint, а також вузли з позначками taint, до яких новий под має толерантність.'
- 4747b1894aa9e341: 'Ignore: позначки taint вузлів ігноруються.'
  72cab88f1c85e0a9: Враховуються всі вузли.
- 24d7ffb627b60f51: Якщо це значення дорівнює nil, поведінка еквівалентна політиці Ignore.
io.k8s.api.core.v1.TopologySpreadConstraint/topologyKey:
- 6cc9f18b17df133c: TopologyKey — це ключ міток вузлів.
  031d4d210b4ad2f7: Вузли, що мають мітку з цим ключем та однаковими значеннями, вважаються такими, що належать до однієї топології.
  d5ca1f1bdb6d59c6: Кожну пару <key, value> ми розглядаємо як «кошик» і намагаємося помістити в кожен кошик збалансовану кількість подів.
  c196349fd7f1635c: Доменом ми називаємо конкретний екземпляр топології.
  4692fa9a7da1921e: Крім того, придатним доменом ми називаємо домен, вузли якого відповідають вимогам nodeAffinityPolicy і nodeTaintsPolicy.
  98764a60341d6ee7: Наприклад, якщо TopologyKey дорівнює "kubernetes.io/hostname", кожен вузол є доменом цієї топології.
  52ae24f7c2748c32: А якщо TopologyKey дорівнює "topology.kubernetes.io/zone", кожна зона є доменом цієї топології.
  b58337d2839f2805: Це обовʼязкове поле.
io.k8s.api.core.v1.TopologySpreadConstraint/whenUnsatisfiable:
- 82a0bc6217fcf7b7: WhenUnsatisfiable указує, що робити з подом, якщо він не задовольняє обмеження розподілу.
- df856334589ddd49: DoNotSchedule (стандартно) наказує планувальнику не планувати його.
- 9c6584d0a63835ef: ScheduleAnyway наказує планувальнику запланувати под у будь-якому місці, але надавати перевагу топологіям, які допоможуть зменшити перекіс.
- 2e5da744987f2d01: Обмеження вважається нездійсненним ("Unsatisfiable") для нового пода тоді й лише тоді, коли кожне можливе призначення цього пода на вузол порушило б "MaxSkew" у якійсь топології.
  8008e57d5f2091f7: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 3/1/1: | zone1 | zone2 | zone3 | | P P P | P | P | Якщо для WhenUnsatisfiable задано DoNotSchedule, новий под можна запланувати лише в zone2(zone3), щоб розподіл став 3/2/1(3/1/2), оскільки ActualSkew(2-1) у zone2(zone3) задовольняє MaxSkew(1).'
  78b33329f60055fa: Інакше кажучи, кластер може залишатися незбалансованим, але планувальник не зробить його *ще більш* незбалансованим.
  1d358b6dce38deb4: Це обовʼязкове поле.
- d4f438dff9c00d6b: наказує планувальнику не планувати под, коли обмеження не задоволено.
- 1298b3af474589d0: наказує планувальнику запланувати под, навіть якщо обмеження не задоволено.
- 2e5da744987f2d01: Обмеження вважається нездійсненним ("Unsatisfiable") для нового пода тоді й лише тоді, коли кожне можливе призначення цього пода на вузол порушило б "MaxSkew" у якійсь топології.
  1c3516e77155aa2f: 'Наприклад, у кластері з 3 зонами для MaxSkew задано 1, а поди з однаковим labelSelector розподілено як 3/1/1:'
io.k8s.api.core.v1.TypedLocalObjectReference:
- ad99f83aad5df72b: TypedLocalObjectReference містить достатньо інформації, щоб знайти в тому самому просторі імен типізований обʼєкт, на який указує посилання.
io.k8s.api.core.v1.TypedObjectReference:
- 06d45d7b878c78cc: TypedObjectReference містить достатньо інформації, щоб знайти типізований обʼєкт, на який указує посилання
io.k8s.api.core.v1.TypedObjectReference/apiGroup:
- 63c837f52aaa2eb2: APIGroup — це група ресурсу, на який указує посилання.
  574c203eb68dd224: Якщо APIGroup не вказано, указаний Kind має належати до основної групи API.
  f281e24a841bd849: Для будь-яких інших, сторонніх типів поле APIGroup обовʼязкове.
io.k8s.api.core.v1.TypedObjectReference/namespace:
- 608f97a460289d3e: 'Namespace — це простір імен ресурсу, на який указує посилання. Зауважте: коли простір імен указано, у просторі імен обʼєкта, на який указує посилання, має бути обʼєкт gateway.networking.k8s.io/ReferenceGrant, щоб власник цього простору імен міг прийняти посилання. Подробиці див. у документації ReferenceGrant. (Альфа) Це поле потребує ввімкненої функціональної можливості CrossNamespaceVolumeDataSource.'
io.k8s.api.core.v1.Volume:
- 6970128b075990c1: Volume описує іменований том у поді, до якого може мати доступ будь-який контейнер у поді.
io.k8s.api.core.v1.Volume/configMap:
- 6d76f01092be1f49: configMap описує обʼєкт configMap, яким слід заповнити цей том
io.k8s.api.core.v1.Volume/csi:
- 32112d5f69f4c9dd: csi (Container Storage Interface) описує ефемерне сховище, яке обслуговують певні зовнішні драйвери CSI.
io.k8s.api.core.v1.Volume/downwardAPI:
- 3aa95e06665b0787: downwardAPI описує дані downward API про под, якими слід заповнити цей том
io.k8s.api.core.v1.Volume/emptyDir:
- 0f54d2e2981b1ff6: emptyDir описує тимчасову теку, яка існує стільки ж, скільки й под.
  2e920014b62a88c8: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#emptydir'
io.k8s.api.core.v1.Volume/ephemeral:
- 193eb6e4b20cb88b: ephemeral описує том, який обслуговує драйвер сховища кластера.
  e1a08e10bf133937: 'Життєвий цикл цього тому повʼязано з подом, який його визначає: том буде створено перед запуском пода й видалено, коли под буде вилучено.'
- 1489254be146e6f9: 'Використовуйте його, якщо: а) том потрібен лише під час роботи пода, б) потрібні функції звичайних томів, як-от відновлення зі знімка або відстеження ємності, в) драйвер сховища вказано через клас сховища та г) драйвер сховища підтримує динамічне виділення томів через PersistentVolumeClaim (докладніше про звʼязок між цим типом томів і PersistentVolumeClaim див. в EphemeralVolumeSource).'
- 906b3e885d1e9336: Для томів, які зберігаються довше за життєвий цикл окремого пода, використовуйте PersistentVolumeClaim або один з API конкретних виробників.
- b413a4f7fd956cb0: Для легких локальних ефемерних томів використовуйте CSI, якщо драйвер CSI призначено для такого використання; докладніше див. у документації драйвера.
- fc15beb336ca7c38: Под може одночасно використовувати обидва типи ефемерних томів і постійні томи.
- 96d6247710ea3123: 'Використовуйте його, якщо:'
- 2e0364d7b09bb0b7: том потрібен лише під час роботи пода,
- 2f5db45b9cb74555: потрібні функції звичайних томів, як-от відновлення зі знімка або відстеження ємності,
- f914c14f021d9423: драйвер сховища вказано через клас сховища, і
- 4bbb99d25e0f84f9: драйвер сховища підтримує динамічне виділення томів через PersistentVolumeClaim (докладніше про звʼязок між цим типом томів і PersistentVolumeClaim див. в EphemeralVolumeSource).
io.k8s.api.core.v1.Volume/flocker:
- 871f96109779bbb6: flocker описує том Flocker, приєднаний до хост-машини kubelet.
  920ec7650e8165e7: Для цього має працювати сервіс керування Flocker.
  0dfed0df15730e2c: 'Застаріло: Flocker застарів, і вбудований (in-tree) тип flocker більше не підтримується.'
io.k8s.api.core.v1.Volume/gcePersistentDisk:
- 4e142a88a10983f4: gcePersistentDisk описує дисковий ресурс GCE, який приєднується до хост-машини kubelet, а потім надається поду.
  021bc24390db32cc: 'Застаріло: GCEPersistentDisk застарів.'
  d251594bdfb8906a: Усі операції для вбудованого (in-tree) типу gcePersistentDisk переспрямовуються до драйвера CSI pd.csi.storage.gke.io.
  d4bfd8da6323f46b: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#gcepersistentdisk'
io.k8s.api.core.v1.Volume/gitRepo:
- ed7bd324ce7814a3: gitRepo описує репозиторій git у певній ревізії.
  8f94f8347d798d77: 'Застаріло: GitRepo застарів.'
  898efd53e23be3dc: Щоб надати контейнеру репозиторій git, змонтуйте EmptyDir в InitContainer, який клонує репозиторій за допомогою git, а потім змонтуйте EmptyDir у контейнер пода.
io.k8s.api.core.v1.Volume/glusterfs:
- bba4c7fab08fdde2: glusterfs описує монтування Glusterfs на хості, яке існує стільки ж, скільки й под.
  0df9484e4f75d302: 'Застаріло: Glusterfs застарів, і вбудований (in-tree) тип glusterfs більше не підтримується.'
io.k8s.api.core.v1.Volume/hostPath:
- 5977ee62cd580aed: hostPath описує вже наявний файл або теку на хост-машині, до яких контейнер отримує прямий доступ.
  3df54c07ff2b09ce: Здебільшого це використовують для системних агентів або інших привілейованих компонентів, яким дозволено бачити хост-машину.
  44a7a512e42c8560: Більшості контейнерів це НЕ знадобиться.
  e4347102f9e782e9: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#hostpath'
io.k8s.api.core.v1.Volume/image:
- fb2d3a8e11ae1a1b: image описує обʼєкт OCI (образ контейнера або артефакт), завантажений і змонтований на хост-машині kubelet.
  c69ff2c044677ce6: 'Том визначається під час запуску пода залежно від того, яке значення PullPolicy указано:'
- b22afa9d5284f6c8: 'Always: kubelet завжди намагається завантажити обʼєкт за посиланням.'
  cc7d6c4bd5f5f2b3: Якщо завантаження не вдасться, створення контейнера завершиться невдало.
- 1431d54b64c3a403: 'Never: kubelet ніколи не завантажує обʼєкт за посиланням і використовує лише локальний образ або артефакт.'
  4b762db8063e28b2: Якщо обʼєкта за посиланням немає, створення контейнера завершиться невдало.
- f6c3ca5afdc15a9b: 'IfNotPresent: kubelet завантажує обʼєкт за посиланням, якщо його ще немає на диску.'
  82e372923ebf4aed: Якщо обʼєкта за посиланням немає і завантаження не вдасться, створення контейнера завершиться невдало.
- cee3f8eca84d9283: Том визначається заново, якщо под видалено й створено повторно, тобто новий віддалений вміст стане доступним після повторного створення пода.
  4e23beb13739394f: Якщо під час запуску пода не вдасться визначити або завантажити образ, це заблокує запуск контейнерів і може спричинити значну затримку.
  b290a581c51276bd: Невдалі спроби повторюватимуться зі звичайною для томів затримкою повторних спроб, а відомості про них зʼявлятимуться в полях reason і message пода.
  26002466d6f6bfe9: Типи обʼєктів, які може монтувати цей том, визначає реалізація середовища виконання контейнерів на хост-машині, і вони мають охоплювати щонайменше всі допустимі типи, які підтримує поле image контейнера.
  ccbd1530e05354b7: Обʼєкт OCI монтується в одну теку (spec.containers[*].volumeMounts.mountPath) з обʼєднанням шарів маніфесту так само, як для образів контейнерів.
  2fd23187662eeeef: Том буде змонтовано лише для читання (ro).
  da6ce168d4cc6797: Монтування підшляхів для контейнерів (spec.containers[*].volumeMounts.subpath) не підтримується у версіях, раніших за 1.33.
  8b325f527f821320: Поле spec.securityContext.fsGroupChangePolicy не впливає на цей тип томів.
- cee3f8eca84d9283: Том визначається заново, якщо под видалено й створено повторно, тобто новий віддалений вміст стане доступним після повторного створення пода.
  4e23beb13739394f: Якщо під час запуску пода не вдасться визначити або завантажити образ, це заблокує запуск контейнерів і може спричинити значну затримку.
  b290a581c51276bd: Невдалі спроби повторюватимуться зі звичайною для томів затримкою повторних спроб, а відомості про них зʼявлятимуться в полях reason і message пода.
  26002466d6f6bfe9: Типи обʼєктів, які може монтувати цей том, визначає реалізація середовища виконання контейнерів на хост-машині, і вони мають охоплювати щонайменше всі допустимі типи, які підтримує поле image контейнера.
  ccbd1530e05354b7: Обʼєкт OCI монтується в одну теку (spec.containers[*].volumeMounts.mountPath) з обʼєднанням шарів маніфесту так само, як для образів контейнерів.
  41a920535363166c: Том буде змонтовано лише для читання (ro) і без можливості виконувати файли (noexec).
  78860db4f50e0fd5: Монтування підшляхів для контейнерів (spec.containers[*].volumeMounts.subpath) не підтримується у версіях, раніших за 1.33.
  d5646067ad725a42: Поле spec.securityContext.fsGroupChangePolicy не впливає на цей тип томів.
io.k8s.api.core.v1.Volume/iscsi:
- efb54cc38c9d213d: iscsi описує дисковий ресурс ISCSI, який приєднується до хост-машини kubelet, а потім надається поду.
  fe5bf08fefcbf420: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes/#iscsi'
io.k8s.api.core.v1.Volume/name:
- d86604d092481495: Імʼя тому.
  6296020921bcf9fa: Має бути у форматі DNS_LABEL та унікальним у межах пода.
  7584550bf33300e7: 'Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.core.v1.Volume/nfs:
- f54939c7a0a14a1a: 'nfs описує монтування NFS на хості, яке існує стільки ж, скільки й под. Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#nfs'
io.k8s.api.core.v1.Volume/persistentVolumeClaim:
- 6909688a390e819c: persistentVolumeClaimVolumeSource описує посилання на PersistentVolumeClaim у тому самому просторі імен.
  7965ebe84d46b258: 'Докладніше: https://kubernetes.io/docs/concepts/storage/persistent-volumes#persistentvolumeclaims'
io.k8s.api.core.v1.Volume/projected:
- f7ce6cbeb04ece2a: 'projected — елементи для ресурсів, зібраних в одному місці: секретів, обʼєктів ConfigMap і downward API'
io.k8s.api.core.v1.Volume/rbd:
- 15e8303ffb5a0f9f: rbd описує монтування Rados Block Device на хості, яке існує стільки ж, скільки й под.
  b6bfa9b5b87e2c85: 'Застаріло: RBD застарів, і вбудований (in-tree) тип rbd більше не підтримується.'
io.k8s.api.core.v1.Volume/secret:
- 3431d99482ae7413: secret описує секрет, яким слід заповнити цей том.
  f5b425ca9fc4356c: 'Докладніше: https://kubernetes.io/docs/concepts/storage/volumes#secret'
io.k8s.api.core.v1.Volume/storageos:
- 9e6d53a984c5917f: storageOS описує том StorageOS, приєднаний і змонтований на вузлах Kubernetes.
  b6efb010b65a0993: 'Застаріло: StorageOS застарів, і вбудований (in-tree) тип storageos більше не підтримується.'
io.k8s.api.core.v1.VolumeDevice:
- cbc2c7896e9a926e: volumeDevice описує зіставлення неформатованого (raw) блокового пристрою всередині контейнера.
io.k8s.api.core.v1.VolumeDevice/devicePath:
- 52f07285fb417490: devicePath — це шлях усередині контейнера, з яким буде зіставлено пристрій.
io.k8s.api.core.v1.VolumeDevice/name:
- fa57e5646e3882da: name має збігатися з імʼям persistentVolumeClaim у поді
io.k8s.api.core.v1.VolumeMount:
- 2e95399c612e4389: VolumeMount описує монтування тому всередині контейнера.
io.k8s.api.core.v1.VolumeMount/mountPath:
- e95be0c48f47375c: Шлях усередині контейнера, за яким слід змонтувати том.
  3bdde9a442c364c1: Не повинен містити ':'.
io.k8s.api.core.v1.VolumeMount/mountPropagation:
- 53b79c5c48b4f1f8: mountPropagation визначає, як монтування поширюються від хоста до контейнера й у зворотному напрямку.
  92bb03c423c97f57: Якщо не задано, використовується MountPropagationNone.
  bf41987275e3962e: У версії 1.10 це поле рівня бета.
  7ac919b28b093fee: Коли для RecursiveReadOnly задано IfPossible або Enabled, MountPropagation має дорівнювати None або бути невказаним (тоді стандартно — None).
- e80067854f1701f5: означає, що том у контейнері отримуватиме нові монтування від хоста або інших контейнерів, а його власні монтування поширюватимуться з контейнера на хост або інші контейнери.
  40d837ce690042b5: Зауважте, що цей режим рекурсивно застосовується до всіх монтувань у томі ("rshared" у термінології Linux).
- 98ca1ac708e806e9: означає, що том у контейнері отримуватиме нові монтування від хоста або інших контейнерів, але файлові системи, змонтовані всередині контейнера, не поширюватимуться на хост або інші контейнери.
  16e46ca7f2044ded: Зауважте, що цей режим рекурсивно застосовується до всіх монтувань у томі ("rslave" у термінології Linux).
- c1fb828188991ff7: означає, що том у контейнері не отримуватиме нових монтувань від хоста або інших контейнерів, а файлові системи, змонтовані всередині контейнера, не поширюватимуться на хост або інші контейнери.
  2647ec2b6ed7fcdb: Зауважте, що цей режим відповідає "private" у термінології Linux.
io.k8s.api.core.v1.VolumeMount/name:
- 6dfbe35f3d797b16: Це значення має збігатися з імʼям (Name) одного з томів.
io.k8s.api.core.v1.VolumeMount/readOnly:
- 1c8f0cc84e564cce: Якщо true, монтується лише для читання, інакше (false або не вказано) — для читання й запису.
  a9aedcfd30bc39fb: Стандартно — false.
io.k8s.api.core.v1.VolumeMount/recursiveReadOnly:
- d94f81c64476665d: RecursiveReadOnly визначає, чи слід обробляти монтування лише для читання рекурсивно.
- 79f2c659542bb4fb: Якщо ReadOnly дорівнює false, це поле не має сенсу, і його не можна вказувати.
- 6eba991548353933: Якщо ReadOnly дорівнює true, а в цьому полі задано Disabled, монтування не стає рекурсивно доступним лише для читання.
  d620d080fc98509d: Якщо в цьому полі задано IfPossible, монтування стає рекурсивно доступним лише для читання, якщо це підтримує середовище виконання контейнерів.
  1f14256e086abe7a: Якщо в цьому полі задано Enabled, монтування стає рекурсивно доступним лише для читання, якщо це підтримує середовище виконання контейнерів, інакше под не буде запущено й буде згенеровано помилку із зазначенням причини.
- b8b4c307a9b950b6: Якщо в цьому полі задано IfPossible або Enabled, MountPropagation має дорівнювати None (або бути невказаним, і тоді стандартно — None).
- 72074eb0e6e3f724: Якщо це поле не вказано, воно вважається еквівалентним Disabled.
io.k8s.api.core.v1.VolumeMount/subPath:
- f043fcf835e3211a: Шлях у томі, з якого слід змонтувати том контейнера.
  386bbe5c53aa0c54: Стандартно — "" (корінь тому).
io.k8s.api.core.v1.VolumeMount/subPathExpr:
- 49cee6e7112d6fe7: Розгорнутий шлях у томі, з якого слід змонтувати том контейнера.
  995fc1725a3de7fc: Діє подібно до SubPath, але посилання на змінні середовища $(VAR_NAME) розгортаються з використанням середовища контейнера.
  41feb7a78934e08f: Стандартно — "" (корінь тому).
  1547f640dada19d8: SubPathExpr і SubPath є взаємовиключними.
io.k8s.api.core.v1.VolumeMountStatus:
- fa56617042a7e0ce: VolumeMountStatus показує статус монтувань томів.
io.k8s.api.core.v1.VolumeMountStatus/mountPath:
- 2933230935eaba81: MountPath відповідає початковому VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/name:
- a0fad657403a7e47: Name відповідає імені початкового VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/readOnly:
- a5083562f6b56564: ReadOnly відповідає початковому VolumeMount.
io.k8s.api.core.v1.VolumeMountStatus/recursiveReadOnly:
- 1303ebed137123cd: RecursiveReadOnly має дорівнювати Disabled чи Enabled або бути невказаним (для монтувань, що не є монтуваннями лише для читання).
  030c5388091f148a: Значення IfPossible у початковому VolumeMount потрібно перетворити на Disabled або Enabled залежно від результату монтування.
io.k8s.api.core.v1.VolumeMountStatus/volumeStatus:
- bc077bbd53e80c2b: volumeStatus описує статус змонтованого тому, специфічний для його типу.
io.k8s.api.core.v1.VolumeNodeAffinity:
- 64a511046f0086dd: VolumeNodeAffinity визначає обмеження щодо того, з яких вузлів доступний цей том.
io.k8s.api.core.v1.VolumeNodeAffinity/required:
- a69f174d55b51ec4: required задає для вузлів жорсткі обмеження, які мають виконуватися.
io.k8s.api.core.v1.VolumeProjection:
- f2125f17916b1473: Проєкція, яку можна спроєктувати разом з іншими підтримуваними типами томів.
  39f6a3832c5de7d8: Потрібно задати рівно одне з цих полів.
io.k8s.api.core.v1.VolumeProjection/clusterTrustBundle:
- 28b59dcbc88459bc: ClusterTrustBundle дає поду доступ до поля `.spec.trustBundle` обʼєктів ClusterTrustBundle через файл, що оновлюється автоматично.
- 6e8c9ac682191994: Рівень альфа; потребує ввімкненої функціональної можливості ClusterTrustBundleProjection.
- a98196128606ac19: Обʼєкти ClusterTrustBundle можна вибирати або за імʼям, або за поєднанням імені підписувача та селектора міток.
- 4c4a21ea669c392c: Kubelet виконує агресивну нормалізацію вмісту PEM, що записується у файлову систему пода.
  260c6ba975a1ca5e: Рідковживані елементи PEM, як-от коментарі між блоками та заголовки блоків, вилучаються.
  0509dd50fa585103: Дублікати сертифікатів усуваються.
  2f9015e6569a7670: Порядок сертифікатів у файлі довільний, і kubelet може з часом його змінювати.
io.k8s.api.core.v1.VolumeProjection/configMap:
- e173af86d296af9d: configMap — інформація про дані configMap, які потрібно спроєктувати
io.k8s.api.core.v1.VolumeProjection/downwardAPI:
- 6631c0fd8374f181: downwardAPI — інформація про дані downwardAPI, які потрібно спроєктувати
io.k8s.api.core.v1.VolumeProjection/podCertificate:
- 3f7f3e243f709583: Проєктує набір облікових даних (приватний ключ і ланцюжок сертифікатів) з автоматичною ротацією, який под може використовувати як клієнт або сервер TLS.
- 40ecf55c00984058: Kubelet генерує приватний ключ і з його допомогою надсилає PodCertificateRequest названому підписувачу.
  dda384a7ecab6b2e: Щойно підписувач схвалить запит і видасть ланцюжок сертифікатів, kubelet записує ключ і ланцюжок сертифікатів у файлову систему пода.
  3f34bc2fdbb9da7b: Под не запускається, доки не буде видано сертифікати для кожного джерела podCertificate спроєктованого тому в його специфікації.
- 72ec7392efab6fac: Kubelet почне спроби ротації сертифіката в момент, який підписувач указав у позначці часу PodCertificateRequest.Status.BeginRefreshAt.
- e17592629003c4fc: Kubelet може записати один файл, указаний у полі credentialBundlePath, або окремі файли, указані в полях keyPath і certificateChainPath.
- 29e56d3fedad8c3d: Набір облікових даних — це один файл у форматі PEM.
  163634f854707103: Перший запис PEM — це приватний ключ (у форматі PKCS#8), а решта записів PEM — ланцюжок сертифікатів, виданий підписувачем (як правило, підписувачі повертають ланцюжок сертифікатів у порядку від кінцевого до кореневого).
- b3c7bbf9da1ae2a7: Надавайте перевагу формату набору облікових даних, оскільки код вашого застосунку може прочитати його атомарно.
  14c8c2ab45cef99c: Якщо ви використовуєте keyPath і certificateChainPath, ваш застосунок повинен виконати два окремі читання файлів.
  b1a13d4bb8eddfcd: Якщо вони збіжаться в часі з ротацією сертифіката, прочитані приватний ключ і кінцевий сертифікат можуть не відповідати один одному.
  e7ee0a3b089404cc: Вашому застосунку потрібно буде перевіряти цю ситуацію й повторювати читання, доки вони не стануть узгодженими.
- 7742b0f4522b61f9: Названий підписувач сам вибирає формат сертифіката, який він видає; щоб дізнатися, як використовувати видані ним сертифікати, див. документацію реалізації підписувача.
io.k8s.api.core.v1.VolumeProjection/secret:
- ec3ebe0ca1065759: secret — інформація про дані секрету, які потрібно спроєктувати
io.k8s.api.core.v1.VolumeProjection/serviceAccountToken:
- ed35e6984c406c42: serviceAccountToken — це інформація про дані serviceAccountToken, які потрібно спроєктувати
io.k8s.api.core.v1.VolumeResourceRequirements:
- 2e46dfe2f5129ae1: VolumeResourceRequirements описує вимоги до ресурсів сховища для тому.
io.k8s.api.core.v1.VolumeResourceRequirements/limits:
- e0245a9587b251bf: Limits описує максимально дозволений обсяг обчислювальних ресурсів.
  5290cdf7dc028f4a: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeResourceRequirements/requests:
- 23771aa130bbe9fd: Requests описує мінімально потрібний обсяг обчислювальних ресурсів.
  c7182abe3c5fa8af: Якщо Requests для контейнера пропущено, стандартно береться значення Limits, якщо його вказано явно, а інакше — значення, визначене реалізацією.
  fcd5599cd293e9d6: Requests не може перевищувати Limits.
  bcfa06e7116ebc79: 'Докладніше: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
io.k8s.api.core.v1.VolumeStatus:
- 3a9cda3f66c6a980: VolumeStatus описує статус змонтованого тому.
  e7df8e4c5c456b2f: Потрібно вказувати щонайбільше одне з його полів.
io.k8s.api.core.v1.VolumeStatus/image:
- fb2d3a8e11ae1a1b: image описує обʼєкт OCI (образ контейнера або артефакт), завантажений і змонтований на хост-машині kubelet.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource:
- 9ad321bdeecc29f7: Представляє ресурс тому vSphere.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/fsType:
- 4c71138aec28f467: fsType — це тип файлової системи для монтування. Має бути типом файлової системи, який підтримує операційна система хоста. Наприклад, "ext4", "xfs", "ntfs". Якщо не вказано, неявно вважається "ext4".
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyID:
- 3bf5eb77d94dc576: storagePolicyID — це ідентифікатор профілю керування сховищем на основі політик (SPBM), повʼязаний зі StoragePolicyName.
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/storagePolicyName:
- 19739f4191a52583: storagePolicyName — це імʼя профілю керування сховищем на основі політик (SPBM).
io.k8s.api.core.v1.VsphereVirtualDiskVolumeSource/volumePath:
- 03754e719576c04f: volumePath — це шлях, що ідентифікує vmdk тому vSphere
io.k8s.api.core.v1.WeightedPodAffinityTerm:
- f1e6582082003298: Ваги всіх полів WeightedPodAffinityTerm, для яких є збіг, підсумовуються для кожного вузла, щоб знайти вузли з найбільшою перевагою
io.k8s.api.core.v1.WeightedPodAffinityTerm/podAffinityTerm:
- 4850b174b713d88c: Обовʼязкове.
  677511db7d8f128d: Умова спорідненості подів, повʼязана з відповідною вагою.
io.k8s.api.core.v1.WeightedPodAffinityTerm/weight:
- 6618b41ccd2edea0: Вага, повʼязана зі збігом із відповідним podAffinityTerm, у діапазоні 1-100.
io.k8s.api.core.v1.WindowsSecurityContextOptions:
- 0c7e80b985b817bd: WindowsSecurityContextOptions містить специфічні для Windows параметри та облікові дані.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpec:
- 84e28857bdea08c1: GMSACredentialSpec — це поле, у яке вебхук допуску GMSA (https://github.com/kubernetes-sigs/windows-gmsa) вставляє вміст специфікації облікових даних GMSA, названої в полі GMSACredentialSpecName.
io.k8s.api.core.v1.WindowsSecurityContextOptions/gmsaCredentialSpecName:
- 7a0c3a3d214ad6a0: GMSACredentialSpecName — це імʼя специфікації облікових даних GMSA, яку потрібно використовувати.
io.k8s.api.core.v1.WindowsSecurityContextOptions/hostProcess:
- b402e971dd7958bc: HostProcess визначає, чи слід запускати контейнер як контейнер 'Host Process'.
  65005ac614bd0e98: Усі контейнери пода повинні мати однакове фактичне значення HostProcess (не дозволено поєднувати контейнери HostProcess із контейнерами, що не є HostProcess).
  555168e5c6d6ec43: Крім того, якщо HostProcess дорівнює true, для HostNetwork також потрібно задати true.
io.k8s.api.core.v1.WindowsSecurityContextOptions/runAsUserName:
- 105cfe9e09cd0389: Імʼя користувача (UserName) у Windows, від імені якого запускається точка входу процесу контейнера.
  73575f70cc439bce: Якщо не вказано, стандартно — користувач, указаний у метаданих образу.
  aaa2928c9c56f7bd: Також можна задати в PodSecurityContext.
  9321b35888fbcbf0: Якщо задано і в SecurityContext, і в PodSecurityContext, перевагу має значення, указане в SecurityContext.
io.k8s.api.core.v1.WorkloadReference:
- c1449ed5af01ddc1: WorkloadReference ідентифікує обʼєкт Workload і групу PodGroup, до яких належить под.
  893c04b4afb69c04: Планувальник використовує цю інформацію, щоб застосувати семантику планування з урахуванням робочого навантаження.
io.k8s.api.core.v1.WorkloadReference/name:
- a401d4301db68ac6: Name визначає імʼя обʼєкта Workload, до якого належить цей под.
  ea6742a97341b135: Workload має бути в тому самому просторі імен, що й под.
  6d5971f521cee4a0: Якщо імʼя не відповідає жодному наявному Workload, под неможливо буде запланувати, доки обʼєкт Workload не буде створено і його не виявить kube-scheduler.
  f323a79c70bf3871: Значення має бути піддоменом DNS.
io.k8s.api.core.v1.WorkloadReference/podGroup:
- 63669a8d6917fdb1: PodGroup — це імʼя групи PodGroup у Workload, до якої належить цей под.
  33447d1d73f5dce2: Якщо воно не відповідає жодній наявній PodGroup у Workload, под неможливо буде запланувати, доки обʼєкт Workload не буде створено заново і його не виявить kube-scheduler.
  3ebeefada3c419fe: Значення має бути міткою DNS.
io.k8s.api.core.v1.WorkloadReference/podGroupReplicaKey:
- 9a8c3fbe67a7e53b: PodGroupReplicaKey визначає ключ репліки PodGroup, до якої належить цей под.
  2964ac649a8ce89f: Він використовується, щоб розрізняти поди, які належать до різних реплік тієї самої групи подів.
  6b29882b4ec7e795: Політика групи подів застосовується до кожної репліки окремо.
  128a1f98d1a8a3a8: Якщо задано, значення має бути міткою DNS.
