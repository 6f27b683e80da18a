# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion:
- 113d29dc206c1821: Екземпляр сервера API повідомляє версію, яку він може декодувати, і версію, у яку він кодує обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/apiServerID:
- 5e5b1004c2dea3bc: apiServerID — це ідентифікатор сервера API, що звітує.
- ab64ed1a5533d997: Ідентифікатор сервера API, що звітує.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/decodableVersions:
- 62f29a481789dd18: decodableVersions — це версії кодування, які сервер API здатен декодувати.
  e383a229181ab047: Сервер API може декодувати обʼєкти, закодовані в цих версіях.
  f8e919bdf62de761: encodingVersion має входити до decodableVersions.
- 7a047ff1fc832928: Сервер API може декодувати обʼєкти, закодовані в цих версіях.
  a0221a71be94e8ca: encodingVersion має входити до decodableVersions.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/encodingVersion:
- 15562a49061f3352: encodingVersion — версія, у яку сервер API кодує обʼєкт, зберігаючи його в бекенді (наприклад, etcd).
- 23ae009baa38e631: У цю версію сервер API кодує обʼєкт, зберігаючи його в бекенді (наприклад, etcd).
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/servedVersions:
- 06ed6eb3d5217daa: servedVersions перелічує всі версії, які може обслуговувати сервер API.
  3d296a9bbb0eff6d: DecodableVersions має містити всі ServedVersions.
- 06a3f9435df9e202: Сервер API може обслуговувати ці версії.
  cc967e8b2e0bc8a8: DecodableVersions має містити всі ServedVersions.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion:
- 43d8883dc06fe096: Версія зберігання певного ресурсу.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/metadata:
- b08c145e21a91581: Імʼя має вигляд <group>.<resource>.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/spec:
- d665fd224c71434e: spec — це порожня специфікація.
  4fba15826269079e: Вона тут для відповідності стилю API Kubernetes.
- ed8feea917524b60: Spec — це порожня специфікація.
  4eba9cbf716aeff1: Вона тут для відповідності стилю API Kubernetes.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/status:
- 5ffa9c8b5a486567: Статус щодо версії, з якої екземпляр сервера API може декодувати і в яку може кодувати обʼєкти, зберігаючи їх у бекенді.
- 3a9a90d62d17b083: Екземпляри сервера API повідомляють версію, яку вони можуть декодувати, і версію, у яку вони кодують обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition:
- 3c4e66f6c8c3b936: Описує стан storageVersion у певний момент.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/message:
- 1c0e51e7b10c6840: message — це зрозумілий людині рядок із подробицями про перехід.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/observedGeneration:
- 1d10ce1bfdd9f7f9: observedGeneration, якщо це поле задано, представляє значення .metadata.generation, на підставі якого було встановлено стан.
- 966d6ac455270b0b: Якщо задано, представляє значення .metadata.generation, на підставі якого було встановлено стан.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/reason:
- 049266505b67a228: Причина останнього переходу стану.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/type:
- 030ac03b86d74132: Тип стану.
- 1e13cdece418eb58: Тип стану.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList:
- 5c4768f49da3bc73: Список обʼєктів StorageVersion.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList/items:
- 8defabaff98f1d20: Items містить список обʼєктів StorageVersion
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionSpec:
- edba5ce16706cf80: StorageVersionSpec — це порожня специфікація.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus:
- 130a3c01bd4bff56: Екземпляри сервера API повідомляють версії, які вони можуть декодувати, і версію, у яку вони кодують обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/commonEncodingVersion:
- d307e9700fa15dd4: commonEncodingVersion містить версію зберігання для кодування, якщо всі екземпляри сервера API використовують ту саму версію.
  8b961190f96849ec: Якщо вони не мають спільної версії зберігання, це поле залишається порожнім.
  3d0fdf37066f3a05: Сервери API мають завершити оновлення свого запису storageVersionStatus, перш ніж обслуговувати операції запису, щоб це поле відповідало дійсності.
- fc865bcfd69d2405: Якщо всі екземпляри сервера API використовують ту саму версію зберігання для кодування, це поле містить цю версію.
  f88bb28fdc099cb8: Інакше це поле залишається порожнім.
  85903206d0129cf1: Сервери API мають завершити оновлення свого запису storageVersionStatus, перш ніж обслуговувати операції запису, щоб це поле відповідало дійсності.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/conditions:
- 9086915d49ea7121: conditions перелічує останні доступні спостереження за станом storageVersion.
- 0a4e7727fc489e9e: Останні доступні спостереження за станом storageVersion.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/storageVersions:
- 940a184fa71a32e6: storageVersions перелічує повідомлені версії для кожного екземпляра сервера API.
- bd38f73657e91b6c: Повідомлені версії для кожного екземпляра сервера API.
