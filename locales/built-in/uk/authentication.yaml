# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authentication.v1.BoundObjectReference:
- f1b9f5732bfa05c7: BoundObjectReference — це посилання на обʼєкт, до якого привʼязано токен.
io.k8s.api.authentication.v1.BoundObjectReference/apiVersion:
- 6d6dcc9cb168495f: apiVersion — це версія API обʼєкта, на який указує посилання.
io.k8s.api.authentication.v1.BoundObjectReference/kind:
- d16e8649ebd1550a: Вид обʼєкта, на який указує посилання.
  c4fe63b4e96211b9: 'Допустимі види: ''Pod'' і ''Secret''.'
- c5af91d5f2aa2b51: Вид обʼєкта, на який указує посилання.
  8fd8cfb53af842d4: 'Допустимі види: ''Pod'' і ''Secret''.'
io.k8s.api.authentication.v1.BoundObjectReference/name:
- a22bd279cbfa3500: Імʼя обʼєкта, на який указує посилання.
- 2595d45e743ed5cc: Імʼя обʼєкта, на який указує посилання.
io.k8s.api.authentication.v1.BoundObjectReference/uid:
- 190e73541192c7e4: uid обʼєкта, на який указує посилання.
- 2c3b17a109b002e7: UID обʼєкта, на який указує посилання.
io.k8s.api.authentication.v1.SelfSubjectReview:
- e86eb0421d9fe5e2: SelfSubjectReview містить інформацію, яку kube-apiserver має про користувача, що надсилає цей запит.
  d92795ac235f3060: У разі дії від імені іншого користувача (impersonation) користувачі отримають інформацію про того користувача, від імені якого діють.
  46d76622101a0626: Якщо використовується дія від імені іншого користувача або автентифікація за заголовками запиту, регістр усіх додаткових ключів ігноруватиметься, і їх буде повернуто в нижньому регістрі.
io.k8s.api.authentication.v1.SelfSubjectReview/status:
- 4fbbf5deb4e15975: status заповнюється сервером і містить атрибути користувача.
- 4af30302c285c983: Status заповнюється сервером і містить атрибути користувача.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus:
- 7e91ccfdf9cd7384: SelfSubjectReviewStatus заповнюється kube-apiserver і надсилається назад користувачеві.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus/userInfo:
- 3566d91ba32b464e: userInfo — це набір атрибутів користувача, що надсилає цей запит.
- d4c921494ecf6336: Атрибути користувача, що надсилає цей запит.
io.k8s.api.authentication.v1.TokenRequest:
- 78c165c9989db89d: TokenRequest запитує токен для заданого службового облікового запису.
io.k8s.api.authentication.v1.TokenRequest/status:
- 757d62a81cb61298: status заповнюється сервером і вказує, чи можна автентифікувати токен.
- 83305583c74e6b44: Status заповнюється сервером і вказує, чи можна автентифікувати токен.
io.k8s.api.authentication.v1.TokenRequestSpec:
- 46a8e9d52fa963e9: TokenRequestSpec містить надані клієнтом параметри запиту токена.
io.k8s.api.authentication.v1.TokenRequestSpec/audiences:
- 869080389e2b9c97: audiences — це аудиторії, для яких призначено токен.
  07f88b2aaa38d9e2: Одержувач токена повинен ідентифікувати себе одним з ідентифікаторів зі списку аудиторій токена, а інакше має відхилити токен.
  9d0f04460acf2b51: Токен, виданий для кількох аудиторій, можна використовувати для автентифікації в будь-якій із перелічених аудиторій, але це передбачає високий рівень довіри між цільовими аудиторіями.
- ab523bd41a71fb38: Audiences — це аудиторії, для яких призначено токен.
  cf1b6c01976d4873: Одержувач токена повинен ідентифікувати себе одним з ідентифікаторів зі списку аудиторій токена, а інакше має відхилити токен.
  b94ef48576d66d1d: Токен, виданий для кількох аудиторій, можна використовувати для автентифікації в будь-якій із перелічених аудиторій, але це передбачає високий рівень довіри між цільовими аудиторіями.
io.k8s.api.authentication.v1.TokenRequestSpec/boundObjectRef:
- c8de3903a9bc749d: boundObjectRef — це посилання на обʼєкт, до якого буде привʼязано токен.
  0144b1510058fef4: Токен буде дійсним лише доти, доки існує привʼязаний обʼєкт.
  37714d8f4c5da9d6: 'ПРИМІТКА: точка доступу TokenReview сервера API перевірятиме BoundObjectRef, але інші аудиторії можуть цього не робити.'
  924241d8b3e26a03: Якщо потрібне швидке відкликання, задавайте невелике значення ExpirationSeconds.
- b63d98ffb97f3293: BoundObjectRef — це посилання на обʼєкт, до якого буде привʼязано токен.
  31f0f965243a6cc9: Токен буде дійсним лише доти, доки існує привʼязаний обʼєкт.
  d8de52510c3a8982: 'ПРИМІТКА: точка доступу TokenReview сервера API перевірятиме BoundObjectRef, але інші аудиторії можуть цього не робити.'
  cc530d1678aa7acb: Якщо потрібне швидке відкликання, задавайте невелике значення ExpirationSeconds.
io.k8s.api.authentication.v1.TokenRequestSpec/expirationSeconds:
- b865728abba3cc01: expirationSeconds — це запитаний строк дії запиту.
  0b80b4b10b2cc793: Видавець токена може повернути токен з іншим строком дії, тож клієнту потрібно перевіряти поле 'expiration' у відповіді.
- 5420d77cc90352a8: ExpirationSeconds — це запитаний строк дії запиту.
  e732c3439dc8b303: Видавець токена може повернути токен з іншим строком дії, тож клієнту потрібно перевіряти поле 'expiration' у відповіді.
io.k8s.api.authentication.v1.TokenRequestStatus:
- 17099e621ce6a3e1: TokenRequestStatus — це результат запиту токена.
io.k8s.api.authentication.v1.TokenRequestStatus/expirationTimestamp:
- 32499532d8f01a9d: expirationTimestamp — це час закінчення строку дії повернутого токена.
- c3633ba691d2d7a5: ExpirationTimestamp — це час закінчення строку дії повернутого токена.
io.k8s.api.authentication.v1.TokenReview:
- 2d45cff2d11fcb9e: TokenReview намагається автентифікувати токен як такий, що належить відомому користувачеві.
  f361ffcb84faebd7: 'Примітка: у kube-apiserver втулок автентифікатора, що перевіряє токени через вебхук, може кешувати запити TokenReview.'
io.k8s.api.authentication.v1.TokenReview/status:
- 21dbf2bf2c535a84: status заповнюється сервером і вказує, чи можна автентифікувати запит.
- 010b92a808f66dcd: Status заповнюється сервером і вказує, чи можна автентифікувати запит.
io.k8s.api.authentication.v1.TokenReviewSpec:
- 3e425f3f11b2f772: TokenReviewSpec — це опис запиту на автентифікацію токена.
io.k8s.api.authentication.v1.TokenReviewSpec/audiences:
- efd391a6448efc05: audiences — це список ідентифікаторів, якими ідентифікує себе сервер ресурсів, якому предʼявлено токен.
  da976a4a25a430c5: Автентифікатори токенів, що враховують аудиторію, перевірятимуть, що токен призначено принаймні для однієї з аудиторій у цьому списку.
  7786e88674990b34: Якщо аудиторій не вказано, стандартно використовуватиметься аудиторія apiserver Kubernetes.
- d22577f994d607b9: Audiences — це список ідентифікаторів, якими ідентифікує себе сервер ресурсів, якому предʼявлено токен.
  c056a596c834b6e9: Автентифікатори токенів, що враховують аудиторію, перевірятимуть, що токен призначено принаймні для однієї з аудиторій у цьому списку.
  160067de99350212: Якщо аудиторій не вказано, стандартно використовуватиметься аудиторія apiserver Kubernetes.
io.k8s.api.authentication.v1.TokenReviewSpec/token:
- 1cb53140ece9abd7: token — це непрозорий токен предʼявника (bearer token).
- 6c63390ee963bc3a: Token — це непрозорий токен предʼявника (bearer token).
io.k8s.api.authentication.v1.TokenReviewStatus:
- 4bea7c22bfd2dc0b: TokenReviewStatus — це результат запиту на автентифікацію токена.
io.k8s.api.authentication.v1.TokenReviewStatus/audiences:
- 9e398a53d7b34341: audiences — це вибрані автентифікатором ідентифікатори аудиторій, сумісні і з TokenReview, і з токеном.
  ae140b50b26e6d5a: Ідентифікатор — це будь-який ідентифікатор із перетину аудиторій TokenReviewSpec та аудиторій токена.
  451580baf9aa4961: Клієнту API TokenReview, який задає поле spec.audiences, слід перевіряти, що в полі status.audiences повернуто сумісний ідентифікатор аудиторії, щоб переконатися, що сервер TokenReview враховує аудиторію.
  7059d7baf4de80ab: Якщо TokenReview повертає порожнє поле status.audience, а status.authenticated має значення "true", токен дійсний для аудиторії сервера API Kubernetes.
- 14e5fdcfbe743c0b: Audiences — це вибрані автентифікатором ідентифікатори аудиторій, сумісні і з TokenReview, і з токеном.
  3c031a41a4687c15: Ідентифікатор — це будь-який ідентифікатор із перетину аудиторій TokenReviewSpec та аудиторій токена.
  06d1e2dc8e1a83b3: Клієнту API TokenReview, який задає поле spec.audiences, слід перевіряти, що в полі status.audiences повернуто сумісний ідентифікатор аудиторії, щоб переконатися, що сервер TokenReview враховує аудиторію.
  9376f70236a2d044: Якщо TokenReview повертає порожнє поле status.audience, а status.authenticated має значення "true", токен дійсний для аудиторії сервера API Kubernetes.
io.k8s.api.authentication.v1.TokenReviewStatus/authenticated:
- ed06b3e4a8e6c6b5: authenticated вказує, що токен було повʼязано з відомим користувачем.
- 097a6464e682d467: Authenticated вказує, що токен було повʼязано з відомим користувачем.
io.k8s.api.authentication.v1.TokenReviewStatus/error:
- b27fea84d07ed543: error вказує, що токен не вдалося перевірити
- 31a31cfea9afe3f0: Error вказує, що токен не вдалося перевірити
io.k8s.api.authentication.v1.TokenReviewStatus/user:
- 3de7ffbb582b709f: user — це UserInfo, повʼязаний із наданим токеном.
- 1a228302194c5dd8: User — це UserInfo, повʼязаний із наданим токеном.
io.k8s.api.authentication.v1.UserInfo:
- a7940e3633c42ac1: UserInfo містить інформацію про користувача, потрібну для реалізації інтерфейсу user.Info.
io.k8s.api.authentication.v1.UserInfo/extra:
- d4e0ad4309e9fc10: extra — це будь-яка додаткова інформація, надана автентифікатором.
- 9e8a0d91d9c50ff1: Будь-яка додаткова інформація, надана автентифікатором.
io.k8s.api.authentication.v1.UserInfo/groups:
- c9c6512e91be3d4c: groups — це імена груп, до яких належить цей користувач.
- 5e87a0620653a698: Імена груп, до яких належить цей користувач.
io.k8s.api.authentication.v1.UserInfo/uid:
- e404403b5a8f068d: uid — це унікальне значення, що ідентифікує цього користувача в часі.
  8240b3ee404b27a7: Якщо цього користувача видалити й додати іншого з тим самим іменем, вони матимуть різні UID.
- 20eb0fc3e3667cc5: Унікальне значення, що ідентифікує цього користувача в часі.
  716c13c7d0f696b8: Якщо цього користувача видалити й додати іншого з тим самим іменем, вони матимуть різні UID.
io.k8s.api.authentication.v1.UserInfo/username:
- 6cc1bf07ef9b2051: username — це імʼя, що однозначно ідентифікує цього користувача серед усіх активних користувачів.
- c0eee47445b8a223: Імʼя, що однозначно ідентифікує цього користувача серед усіх активних користувачів.
