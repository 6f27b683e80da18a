# Model-written translations of the titles that Apiglot gives to the API groups of Kubernetes.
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
