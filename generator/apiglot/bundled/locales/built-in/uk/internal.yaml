# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion:
- b70660953afe7dcc A1AAA106: Екземпляр сервера API повідомляє, яку версію він може декодувати і в яку версію кодує обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/apiServerID:
- e664117629b190b1 3A5AA5AA14AAA6: Ідентифікатор сервера API, який надав ці відомості.
- 70c46d369f241883 A2AA14AAA6: Ідентифікатор сервера API, який надав ці відомості.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/decodableVersions:
- 36df772bda29c295 9A32AAA23: Версії кодування, які сервер API підтримує під час декодування.
  e6660408531b6af2 fe2b3ff4f194ce64 A2AAA44: Сервер API може декодувати обʼєкти, закодовані в цих версіях.
  e2fa955d4012893c ac7e90e5696a75d6 A10A34A7: encodingVersion має входити до decodableVersions.
- fe2b3ff4f194ce64 A2AAA44: Сервер API може декодувати обʼєкти, закодовані в цих версіях.
  ff03e28fe21c459b ac7e90e5696a75d6 A10A34A7: encodingVersion має входити до decodableVersions.
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/encodingVersion:
- 6b0de98e9c6c9fb9 8A9AAA58: Версія, у яку сервер API кодує обʼєкт, зберігаючи його в бекенді (наприклад, etcd).
- 0226c4c8af65a888 A2AAA69: Версія, у яку сервер API кодує обʼєкт, зберігаючи його в бекенді (наприклад, etcd).
io.k8s.api.apiserverinternal.v1alpha1.ServerStorageVersion/servedVersions:
- fd7a6a7cf71a5f2c 6A26AAA14: Список усіх версій, які може обслуговувати сервер API.
  784adcc7ea7f04aa 79c7a51e7684d4a5 A8A21A5A7: DecodableVersions має містити всі ServedVersions.
- 6555d0e6d65dc5a2 A2AAA27: Сервер API може обслуговувати ці версії.
  69ffc2463f37f30c 79c7a51e7684d4a5 A8A21A5A7: DecodableVersions має містити всі ServedVersions.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion:
- 234b787c01b50135 A32: Версія зберігання певного ресурсу.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/metadata:
- 86f3d6eaae99da3b A21: Імʼя має вигляд <group>.<resource>.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/spec:
- d665fd224c71434e 17: Порожня специфікація.
  553ea49bacb0232e 479e7dc85e55b0e4 A19A9AAA5: Її додано, щоб дотриматися стилю API Kubernetes.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersion/status:
- ab2672dd68675541 21AAA78: Відомості про версію, з якої екземпляр сервера API може декодувати обʼєкти і в яку може їх кодувати, зберігаючи в бекенді.
- ee1633b5508daa65 AAA109: Екземпляри сервера API повідомляють, яку версію вони можуть декодувати і в яку версію кодують обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition:
- aad94ba55f9a2003 A28A21: Стан storageVersion у певний момент.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/message:
- 1c0e51e7b10c6840 64: Зрозумілий людині рядок із подробицями про зміну статусу.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/observedGeneration:
- a9bb86a7412036b2 8A83: Якщо задано, містить значення .metadata.generation, на підставі якого встановлено умову.
- c02a9111b16ac064 A70: Якщо задано, містить значення .metadata.generation, на підставі якого встановлено умову.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/reason:
- 049266505b67a228 36: Причина останньої зміни статусу умови.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/type:
- 030ac03b86d74132 18: Тип умови.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList:
- 857554b518b9b50f A6A6A7: Список обʼєктів StorageVersion.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionList/items:
- ff7ea1642df5e13a A16A6A6: Список обʼєктів StorageVersion.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionSpec:
- b8f33bb139ba2cde A6A6A16: Порожня специфікація.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus:
- 4241fc7f36a8ca2e AAA110: Екземпляри сервера API повідомляють, які версії вони можуть декодувати і в яку версію кодують обʼєкти, зберігаючи їх у бекенді.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/commonEncodingVersion:
- 0a35ae746f2c3adc 6A7A42AAA35: Версія зберігання, у яку кодуються обʼєкти, якщо вона однакова в усіх екземплярах сервера API.
  fabb10a9a82bb14e 86bb67f405c93159 A51: Якщо вони не мають спільної версії зберігання, це поле залишається порожнім.
  32d50b33c2e940fd 66fc7798917c6e06 AAA37A6A79: Щоб це поле відповідало дійсності, сервери API мають завершити оновлення свого елемента storageVersionStatus, перш ніж обслуговувати операції запису.
- 63977f2d8710398d A4AAA82: Якщо всі екземпляри сервера API кодують обʼєкти в ту саму версію зберігання, її вказано тут.
  2ced39c354549e01 20e3145661a5fc8f A28: Інакше це поле залишається порожнім.
  7ca05bb69fa40565 66fc7798917c6e06 AAA37A6A79: Щоб це поле відповідало дійсності, сервери API мають завершити оновлення свого елемента storageVersionStatus, перш ніж обслуговувати операції запису.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/conditions:
- 3b78a61d2c05ad35 57A12: Останні доступні відомості про стан storageVersion.
- f5e97dd00d6afe17 A41A12: Останні доступні відомості про стан storageVersion.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionStatus/storageVersions:
- 77e4c2fa90c5479b 7A34AAA14: Версії, про які повідомив кожен екземпляр сервера API.
- 4269dff2cb5f8107 A21AAA14: Версії, про які повідомив кожен екземпляр сервера API.
