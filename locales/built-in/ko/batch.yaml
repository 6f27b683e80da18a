# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.batch.v1.CronJob:
- 9ba967cc65fdf1c2: CronJob은 단일 크론잡의 구성을 나타낸다.
io.k8s.api.batch.v1.CronJob/spec:
- ef531ebf9f522bb1: 스케줄을 포함한 크론잡의 의도한 동작에 대한 명세이다.
  a5a0b22bb3c9df0e: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJob/status:
- fe3cab17e28b8a77: 크론잡의 현재 상태이다.
  c83330959903814e: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJobList:
- afb3a18450787b5f: CronJobList는 크론잡의 컬렉션이다.
io.k8s.api.batch.v1.CronJobList/items:
- 7ee1a1c57e71688b: items는 CronJob 오브젝트의 목록이다.
io.k8s.api.batch.v1.CronJobSpec:
- ef724e2dffad7ebe: CronJobSpec은 잡이 어떻게 실행되고 실제로 언제 실행되는지 기술한다.
io.k8s.api.batch.v1.CronJobSpec/concurrencyPolicy:
- 5d3cbda489af223a: 잡의 동시 실행을 처리하는 방법을 지정한다.
  90e96cab7dba7d9e: '허용 값은 다음과 같다:'
- 02173f47ed30ad1e: '"Allow"(기본값): CronJob의 동시 실행을 허용한다.'
- 157db4cf6e574f41: '"Forbid": 동시 실행을 금지하며, 이전 실행이 아직 끝나지 않았으면 다음 실행을 건너뛴다.'
- 949115224035befe: '"Replace": 현재 실행 중인 잡을 취소하고 새 잡으로 교체한다.'
- 6f1f1dcb54b1f575: CronJob의 동시 실행을 허용한다.
- a443ee788e9e428a: 동시 실행을 금지하며, 이전 실행이 아직 끝나지 않았으면 다음 실행을 건너뛴다.
- ee34e82f9c0cf143: 현재 실행 중인 잡을 취소하고 새 잡으로 교체한다.
io.k8s.api.batch.v1.CronJobSpec/failedJobsHistoryLimit:
- 6f88bf3619e889f3: 실패로 끝난 잡의 보존 개수이다.
  863d3623ec5d8183: 값은 음수가 아닌 정수여야 한다.
  737b12111ced09f6: 기본값은 1이다.
io.k8s.api.batch.v1.CronJobSpec/jobTemplate:
- 8c2a82a9f33255d9: CronJob을 실행할 때 생성될 잡을 지정한다.
io.k8s.api.batch.v1.CronJobSpec/schedule:
- b3d19a80472ed8ca: Cron 형식의 스케줄이며, https://en.wikipedia.org/wiki/Cron 문서를 참고한다.
io.k8s.api.batch.v1.CronJobSpec/startingDeadlineSeconds:
- 301dee36f3b613ad: 어떤 이유로든 잡이 예정된 시각을 놓친 경우 잡을 시작할 수 있는 기한(초)이며 선택 사항이다.
  79149d7fde2c1805: 놓친 잡 실행은 실패한 것으로 집계된다.
io.k8s.api.batch.v1.CronJobSpec/successfulJobsHistoryLimit:
- bf3fbd53acb2d6b3: 성공으로 끝난 잡의 보존 개수이다.
  a9d2403ff62bb958: 값은 음수가 아닌 정수여야 한다.
  92689f0c57964244: 기본값은 3이다.
io.k8s.api.batch.v1.CronJobSpec/suspend:
- ffdbd3a16e31eb6d: 이 플래그는 컨트롤러에 이후의 실행을 일시 중지하도록 지시하며, 이미 시작된 실행에는 적용되지 않는다.
  c06e616f9521213a: 기본값은 false이다.
io.k8s.api.batch.v1.CronJobSpec/timeZone:
- b5355c9e08077e1d: 주어진 스케줄의 시간대 이름이며, https://en.wikipedia.org/wiki/List_of_tz_database_time_zones 문서를 참고한다.
  d7a3eb6573e3edcd: 지정하지 않으면 기본값은 kube-controller-manager 프로세스의 시간대이다.
  8fcbdf960f9e9dda: 유효한 시간대 이름의 집합과 시간대 오프셋은 CronJob 검증 시에는 API 서버가, 실행 시에는 컨트롤러 매니저가 시스템 전역 시간대 데이터베이스에서 로드한다.
  f736224cece61d5e: 시스템 전역 시간대 데이터베이스를 찾을 수 없으면 번들로 포함된 버전의 데이터베이스가 대신 사용된다.
  07ddb4ce9710d16f: CronJob의 수명 동안 또는 호스트 구성의 변경으로 인해 시간대 이름이 유효하지 않게 되면, 컨트롤러는 새 잡의 생성을 중지하고 사유가 UnknownTimeZone인 시스템 이벤트를 생성한다.
  d957f5604113fe70: 자세한 정보는 https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones 문서에서 확인할 수 있다.
io.k8s.api.batch.v1.CronJobStatus:
- 2559a9aa5cf50319: CronJobStatus는 크론잡의 현재 상태를 나타낸다.
io.k8s.api.batch.v1.CronJobStatus/active:
- 3261ad1c446d3050: 현재 실행 중인 잡을 가리키는 포인터의 목록이다.
io.k8s.api.batch.v1.CronJobStatus/lastScheduleTime:
- a7a81d04a6c3d6eb: 잡이 마지막으로 성공적으로 스케줄링된 시각에 대한 정보이다.
io.k8s.api.batch.v1.CronJobStatus/lastSuccessfulTime:
- 78198d1564113c0e: 잡이 마지막으로 성공적으로 완료된 시각에 대한 정보이다.
io.k8s.api.batch.v1.Job:
- 5039e862058df2a9: Job은 단일 잡의 구성을 나타낸다.
io.k8s.api.batch.v1.Job/spec:
- b2c12effb0dff83c: 잡의 의도한 동작에 대한 명세이다.
  e472582651baf403: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.Job/status:
- 0c7b489130e0cf4d: 잡의 현재 상태이다.
  a735267a7bc490d3: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.JobCondition:
- a3982af87e748287: JobCondition은 잡의 현재 상태를 기술한다.
io.k8s.api.batch.v1.JobCondition/lastProbeTime:
- 863b605256747d0b: 컨디션을 마지막으로 확인한 시각이다.
io.k8s.api.batch.v1.JobCondition/type:
- 4aff546625f28be0: 잡 컨디션의 유형으로, Complete 또는 Failed이다.
io.k8s.api.batch.v1.JobList:
- cc7da4962590a2a7: JobList는 잡의 컬렉션이다.
io.k8s.api.batch.v1.JobList/items:
- c859cbaac8f7ae65: items는 잡의 목록이다.
io.k8s.api.batch.v1.JobSpec:
- dea15ae1485e49d2: JobSpec은 잡이 어떻게 실행되는지 기술한다.
io.k8s.api.batch.v1.JobSpec/activeDeadlineSeconds:
- 1831fd726df68121: 시스템이 잡을 종료하려고 시도하기 전까지 잡이 계속 활성 상태로 있을 수 있는 기간을 startTime 기준의 초 단위로 지정하며, 값은 양의 정수여야 한다.
  688ba00201209857: 잡이 (생성 시에 또는 업데이트를 통해) 일시 중지되면 이 타이머는 사실상 멈추고, 잡이 재개될 때 재설정된다.
io.k8s.api.batch.v1.JobSpec/backoffLimit:
- 9c351baf45c0c8e6: 이 잡을 실패로 표시하기 전까지의 재시도 횟수를 지정한다.
  b581b5de6b034764: backoffLimitPerIndex(Indexed 잡 전용)를 지정하지 않는 한 기본값은 6이다.
  a4ca9a4540095cd5: backoffLimitPerIndex를 지정하면 backoffLimit의 기본값은 2147483647이다.
io.k8s.api.batch.v1.JobSpec/backoffLimitPerIndex:
- 5544635d98274916: 인덱스를 실패로 표시하기 전까지 그 인덱스 안에서 재시도할 수 있는 횟수의 한도를 지정한다.
  c4337db060b5520a: 활성화하면 인덱스별 실패 횟수가 파드의 batch.kubernetes.io/job-index-failure-count 어노테이션에 보관된다.
  d9e25bff6ba6e7f1: 잡이 completionMode=Indexed이고 파드의 재시작 정책이 Never인 경우에만 설정할 수 있다.
  0efa41b2066beef7: 이 필드는 변경할 수 없다.
io.k8s.api.batch.v1.JobSpec/completionMode:
- 06c434f1d9c229a6: completionMode는 파드의 완료를 추적하는 방법을 지정한다.
  bf2097b815e77471: '`NonIndexed`(기본값) 또는 `Indexed`일 수 있다.'
- 5b26167e86042be6: '`NonIndexed`는 성공적으로 완료된 파드가 .spec.completions개가 되면 잡이 완료된 것으로 간주됨을 의미한다.'
  d4f8105b11c39291: 각 파드의 완료는 서로 동등하다.
- fb9b52507f668566: '`Indexed`는 잡의 파드가 0부터 (.spec.completions - 1)까지의 연관된 완료 인덱스를 받으며, 이 인덱스를 batch.kubernetes.io/job-completion-index 어노테이션에서 확인할 수 있음을 의미한다.'
  3442aef816b70b4a: 인덱스마다 성공적으로 완료된 파드가 하나씩 있으면 잡이 완료된 것으로 간주된다.
  83244c45c3a1baa8: 값이 `Indexed`이면 .spec.completions를 지정해야 하고 `.spec.parallelism`은 10^5 이하여야 한다.
  d2aad459f6489fab: 또한 파드 이름은 `$(job-name)-$(index)-$(random-string)` 형식이 되고, 파드 호스트네임은 `$(job-name)-$(index)` 형식이 된다.
- e6a1e7df1cfebadd: 앞으로 완료 모드가 더 추가될 수 있다.
  280e8ec508a2fe68: 업그레이드 중에는 버전 차이(skew)로 인해 잡 컨트롤러가 인식하지 못하는 모드를 관측할 수 있으며, 이 경우 컨트롤러는 그 잡에 대한 업데이트를 건너뛴다.
- 2e1b7d112d2b1687: 잡 완료 모드이다.
  56490363247865d9: 이 모드에서 잡의 파드는 0부터 (.spec.completions - 1)까지의 연관된 완료 인덱스를 받는다.
  e016ad38aeae9be4: 완료 인덱스마다 파드가 하나씩 완료되면 잡이 완료된 것으로 간주된다.
- 2e1b7d112d2b1687: 잡 완료 모드이다.
  cb10639ee569e915: 이 모드에서는 성공적으로 완료된 파드가 .spec.completions개가 되면 잡이 완료된 것으로 간주된다.
  55becf43c945d91b: 파드의 완료는 서로 동등하다.
io.k8s.api.batch.v1.JobSpec/completions:
- b88896d23068ca83: 잡을 실행하여 성공적으로 끝내야 하는 파드의 의도한 수를 지정한다.
  a213d71535815055: null로 설정하면 어느 파드든 하나의 성공이 모든 파드의 성공을 나타내며, parallelism이 임의의 양수 값을 가질 수 있다.
  51a2d12860083f73: 1로 설정하면 parallelism이 1로 제한되고 그 파드의 성공이 잡의 성공을 나타낸다.
  b5c69251ac45e857: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/managedBy:
- 62df58a8293e643e: ManagedBy 필드는 잡을 관리하는 컨트롤러를 나타낸다.
  5c2cc18635978288: k8s 잡 컨트롤러는 이 필드가 아예 없거나 필드 값이 예약된 문자열 `kubernetes.io/job-controller`인 잡을 조정(reconcile)하지만, 이 필드에 사용자 정의 값이 있는 잡의 조정은 건너뛴다.
  ca75673cdb7c695b: '값은 도메인 접두사가 붙은 유효한 경로(예: acme.io/foo)여야 하며, 첫 번째 "/" 앞의 모든 문자는 RFC 1123에 정의된 유효한 서브도메인이어야 한다.'
  fb119e00f748c2f5: 첫 번째 "/" 뒤의 모든 문자는 RFC 3986에 정의된 유효한 HTTP 경로 문자여야 한다.
  a2dfbffa184d6583: 값은 63자를 초과할 수 없다.
  dd5edba5ec011731: 이 필드는 변경할 수 없다.
io.k8s.api.batch.v1.JobSpec/manualSelector:
- fb9a2f5b4cb03a76: manualSelector는 파드 레이블과 파드 셀렉터의 생성을 제어한다.
  356ae665c799e86c: 무엇을 하는지 확실히 알지 못하면 `manualSelector`를 설정하지 않은 채로 둔다.
  c6efa418a5434130: false이거나 설정하지 않으면 시스템이 이 잡에 고유한 레이블을 골라 파드 템플릿에 추가한다.
  c299cbf1d3308531: true이면 고유한 레이블을 고르고 셀렉터를 지정할 책임이 사용자에게 있다.
  01440ec153c5a8a6: 고유한 레이블을 고르지 못하면 이 잡과 다른 잡이 올바르게 동작하지 않을 수 있다.
  dc90f137da5d7232: 다만 이전의 `extensions/v1beta1` API로 생성된 잡에서는 `manualSelector=true`를 볼 수도 있다.
  fd227e93e9cdeff1: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/#specifying-your-own-pod-selector'
io.k8s.api.batch.v1.JobSpec/maxFailedIndexes:
- 2d00600c833a1288: backoffLimitPerIndex가 설정된 경우, 잡을 실패로 표시하기 전까지 허용되는 실패한 인덱스의 최대 수를 지정한다.
  585a04fe121497e8: 실패한 인덱스의 수가 이 수를 초과하면 잡 전체가 Failed로 표시되고 실행이 종료된다.
  d7b4a52ab8adcbad: null로 두면 잡은 모든 인덱스의 실행을 계속하며 `Complete` 잡 컨디션으로 표시된다.
  d6062a31ecfa9507: backoffLimitPerIndex가 설정된 경우에만 지정할 수 있다.
  136dbb4eb4f744cd: null이거나 completions 이하일 수 있다.
  7009f606488a80bd: completions가 10^5보다 크면 필수이며 10^4 이하여야 한다.
io.k8s.api.batch.v1.JobSpec/parallelism:
- 36b92f28b7fd0a73: 잡이 어느 시점에서든 실행해야 하는 파드의 의도한 최대 수를 지정한다.
  6f95b1474804f66c: ((.spec.completions - .status.successful) < .spec.parallelism)인 경우, 즉 남은 작업이 최대 병렬 처리 수보다 적은 경우에는 안정 상태에서 실제로 실행되는 파드 수가 이 수보다 적다.
  fb3f3c7d5933c426: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/podFailurePolicy:
- 60d57fea6bccf894: 실패한 파드를 처리하는 정책을 지정한다.
  97f991f507c3a467: 특히 조치의 집합과, 연관된 조치를 취하기 위해 충족해야 하는 조건을 지정할 수 있다.
  d3ca97d0579c885e: 비어 있으면 기본 동작이 적용되어, 실패한 파드의 카운터(잡의 .status.failed 필드로 표현됨)가 증가하고 backoffLimit과 비교된다.
  05e6c8eb8fab296e: 이 필드는 restartPolicy=OnFailure와 함께 사용할 수 없다.
io.k8s.api.batch.v1.JobSpec/podReplacementPolicy:
- 1b1b1b77a172b53f: podReplacementPolicy는 교체 파드를 언제 생성할지 지정한다.
  274f81281a66af7f: '가능한 값은 다음과 같다:'
- 3abd443ac2676255: TerminatingOrFailed는 파드가 종료 중이거나(metadata.deletionTimestamp가 있음) 실패했을 때 파드를 다시 생성함을 의미한다.
- 91005d8759cb6723: Failed는 이전에 생성된 파드가 완전히 종료될 때까지(단계가 Failed 또는 Succeeded가 될 때까지) 기다린 후 교체 파드를 생성함을 의미한다.
- 8e73b4debcc4cf53: podFailurePolicy를 사용할 때는 Failed가 유일한 허용 값이다.
  c477c49fb2003c3a: podFailurePolicy를 사용하지 않을 때는 TerminatingOrFailed와 Failed가 허용 값이다.
- c8136e667d4ea5ed: 이전에 생성된 파드가 완전히 종료될 때까지(단계가 Failed 또는 Succeeded가 될 때까지) 기다린 후 교체 파드를 생성함을 의미한다.
- 9e8969539f490b8c: 파드가 종료 중이거나(metadata.deletionTimestamp가 있음) 실패했을 때 파드를 다시 생성함을 의미한다.
io.k8s.api.batch.v1.JobSpec/selector:
- 375f68168269ccf9: 파드 수와 일치해야 하는 파드에 대한 레이블 쿼리이다.
  d29a5b22876b1849: 보통은 시스템이 이 필드를 대신 설정한다.
  e50e55daf5da0e53: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.batch.v1.JobSpec/successPolicy:
- 0ee01f502ac1ca59: successPolicy는 잡을 언제 성공으로 선언할 수 있는지에 대한 정책을 지정한다.
  4c71f9ef0aeef78b: 비어 있으면 기본 동작이 적용되어, 성공한 파드 수가 completions와 같을 때만 잡이 성공으로 선언된다.
  29934f4e125b6ff2: 이 필드는 일단 지정하면 변경할 수 없으며, Indexed 잡에서만 동작한다.
  898600327411bada: 잡이 SuccessPolicy를 충족하면 남아 있는 파드는 종료된다.
io.k8s.api.batch.v1.JobSpec/suspend:
- 05df4227e782a7d6: suspend는 잡 컨트롤러가 파드를 생성해야 하는지 여부를 지정한다.
  6b35320a03d2e758: suspend를 true로 설정하여 잡을 생성하면 잡 컨트롤러는 파드를 생성하지 않는다.
  6f091e064ae37267: 생성 후에 잡이 일시 중지되면(즉, 플래그가 false에서 true로 바뀌면) 잡 컨트롤러는 이 잡과 연관된 모든 활성 파드를 삭제한다.
  ae1f5429d4786e64: 사용자는 이를 정상적으로(gracefully) 처리하도록 워크로드를 설계해야 한다.
  33e928049dfa352b: 잡을 일시 중지하면 잡의 StartTime 필드가 재설정되어, 사실상 ActiveDeadlineSeconds 타이머도 재설정된다.
  7257e7d42df5eb4e: 기본값은 false이다.
io.k8s.api.batch.v1.JobSpec/template:
- e0d53654aa7465ae: 잡을 실행할 때 생성될 파드를 기술한다.
  1320aa150bbe64c8: template.spec.restartPolicy의 허용 값은 "Never" 또는 "OnFailure"뿐이다.
  420d8f58bc8e2a3e: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/ttlSecondsAfterFinished:
- 45c5a4615d99154f: ttlSecondsAfterFinished는 실행이 끝난(Complete 또는 Failed) 잡의 수명을 제한한다.
  80f87772329b3455: 이 필드를 설정하면 잡이 끝나고 ttlSecondsAfterFinished가 지난 후 잡은 자동 삭제 대상이 된다.
  a66b60e17bc433e7: '잡이 삭제될 때 잡의 라이프사이클 보장(예: 파이널라이저)은 지켜진다.'
  155cef9ca010836a: 이 필드를 설정하지 않으면 잡은 자동으로 삭제되지 않는다.
  5b27e77955638836: 이 필드를 0으로 설정하면 잡은 끝난 직후 삭제 대상이 된다.
io.k8s.api.batch.v1.JobStatus/active:
- c615c6785dfccfac: 대기 중이거나 실행 중인 파드 가운데 종료 중이 아닌(deletionTimestamp가 없는) 파드의 수이다.
  0e2c79cf7dc28d21: 끝난 잡에서는 값이 0이다.
io.k8s.api.batch.v1.JobStatus/completedIndexes:
- d6a7274fce143f71: completedIndexes는 .spec.completionMode = "Indexed"일 때 완료된 인덱스를 텍스트 형식으로 담는다.
  56a3b02b5f118ae6: 인덱스는 쉼표로 구분된 10진 정수로 표현된다.
  2923de41745a74c0: 숫자는 오름차순으로 나열된다.
  30781b5cf22783b0: 세 개 이상의 연속된 숫자는 압축되어, 그 수열의 첫 요소와 마지막 요소를 하이픈으로 구분한 형태로 표현된다.
  5c4f6fd7b94a1bbd: 예를 들어 완료된 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
io.k8s.api.batch.v1.JobStatus/completionTime:
- c1f82ac0e81e7665: 잡이 완료된 시각을 나타낸다.
  e8e8fdd3af6823dd: 별개의 작업 간에 선후 관계(happens-before) 순서대로 설정된다는 보장은 없다.
  392a9f1672a1f2a3: RFC3339 형식으로 표현되며 UTC 기준이다.
  961c2308aaa3cc10: 완료 시각은 잡이 성공적으로 끝날 때 설정되며, 오직 그때만 설정된다.
  f3158276f8dfaef7: 값은 업데이트하거나 제거할 수 없다.
  248338bee7274e91: 값은 startTime 필드와 같거나 그보다 늦은 시점을 나타낸다.
io.k8s.api.batch.v1.JobStatus/conditions:
- c020fb3445bf00fb: 오브젝트의 현재 상태에 대해 확인할 수 있는 최신 관측 결과이다.
  e0a2aa7e43cce425: 잡이 실패하면 컨디션 중 하나는 유형이 "Failed"이고 상태가 true가 된다.
  b4a2867af4a581b3: 잡이 일시 중지되면 컨디션 중 하나는 유형이 "Suspended"이고 상태가 true가 되며, 잡이 재개되면 이 컨디션의 상태는 false가 된다.
  78d8b7f2c3a7292e: 잡이 완료되면 컨디션 중 하나는 유형이 "Complete"이고 상태가 true가 된다.
- 2a76a1577e6da626: 잡은 최종 컨디션인 "Complete" 또는 "Failed"에 도달하면 끝난 것으로 간주된다.
  a5478a5fe709b074: 잡은 "Complete" 컨디션과 "Failed" 컨디션을 동시에 가질 수 없다.
  ca0339cb0a0b7772: 또한 "Complete" 컨디션과 "FailureTarget" 컨디션도 동시에 가질 수 없다.
  cf30d76c868d268f: '"Complete", "Failed", "FailureTarget" 컨디션은 비활성화할 수 없다.'
- d802a6cbbc24865e: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobStatus/failed:
- d73607ecbaa1f65e: Failed 단계에 도달한 파드의 수이다.
  5a861af8db704b8e: 값은 단조 증가한다.
io.k8s.api.batch.v1.JobStatus/failedIndexes:
- 3713e356d5563fc0: FailedIndexes는 spec.backoffLimitPerIndex가 설정된 경우 실패한 인덱스를 담는다.
  10889fdb024bb2c4: 인덱스는 `completedIndexes` 필드와 유사한 텍스트 형식, 즉 쉼표로 구분된 10진 정수로 표현된다.
  c0fdcd2e27306d6c: 숫자는 오름차순으로 나열된다.
  acb073c143bec4cc: 세 개 이상의 연속된 숫자는 압축되어, 그 수열의 첫 요소와 마지막 요소를 하이픈으로 구분한 형태로 표현된다.
  9bb47a8606ba3a6f: 예를 들어 실패한 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
  a14fa155caf3824c: 실패한 인덱스의 집합은 완료된 인덱스의 집합과 겹칠 수 없다.
io.k8s.api.batch.v1.JobStatus/ready:
- 99ca7f838c3eb349: Ready 컨디션이 있고 종료 중이 아닌(deletionTimestamp가 없는) 활성 파드의 수이다.
io.k8s.api.batch.v1.JobStatus/startTime:
- 2d04e5b55fbcb157: 잡 컨트롤러가 잡의 처리를 시작한 시각을 나타낸다.
  e59d8916d64c9396: 잡이 일시 중지 상태로 생성되면 처음 재개될 때까지 이 필드는 설정되지 않는다.
  abcc54e11a016c6e: 이 필드는 잡이 일시 중지에서 재개될 때마다 재설정된다.
  4d646fe61cd1e07e: RFC3339 형식으로 표현되며 UTC 기준이다.
- 968b430847ff0ddb: 한번 설정된 필드는 잡이 일시 중지된 경우에만 제거할 수 있다.
  6d2113e9270c2345: 잡이 일시 중지되지 않았거나 끝난 상태에서는 필드를 수정할 수 없다.
io.k8s.api.batch.v1.JobStatus/succeeded:
- 3422fe30d9d560f6: Succeeded 단계에 도달한 파드의 수이다.
  396a8513818042a3: 주어진 명세에 대해 값은 단조 증가한다.
  d2265f1103881eba: 다만 탄력적 인덱스 잡의 스케일 다운에 따라 감소할 수 있다.
io.k8s.api.batch.v1.JobStatus/terminating:
- 743d354733b177a8: 종료 중인(Pending 또는 Running 단계이면서 deletionTimestamp가 있는) 파드의 수이다.
- 2b52db3d16550faa: 이 필드는 베타 수준이다.
  27052c095aae8148: 잡 컨트롤러는 JobPodReplacementPolicy 기능 게이트가 활성화되어 있을 때(기본적으로 활성화됨) 이 필드를 채운다.
io.k8s.api.batch.v1.JobStatus/uncountedTerminatedPods:
- 98f516e1b17ba69d: uncountedTerminatedPods는 종료되었지만 잡 컨트롤러가 아직 상태 카운터에 반영하지 않은 파드의 UID를 담는다.
- f532e5f245b5b8ea: 잡 컨트롤러는 파이널라이저가 있는 파드를 생성한다.
  61f6bfda950e5186: '파드가 종료되면(성공 또는 실패) 컨트롤러는 이를 잡 상태에 반영하기 위해 세 단계를 수행한다:'
- 66b152f11b0a9b33: 이 필드의 배열에 파드 UID를 추가한다.
- fa05a798d5eca357: 파드 파이널라이저를 제거한다.
- 514e1f4def02ef48: 해당 카운터를 증가시키면서 배열에서 파드 UID를 제거한다.
- 3706129d30b5ef5a: 예전 잡은 이 필드로 추적되지 않을 수 있으며, 이 경우 필드는 null로 남는다.
  32c0aeda2b4565d1: 끝난 잡에서는 이 구조체가 비어 있다.
io.k8s.api.batch.v1.JobTemplateSpec:
- 276f4ce1c54e8933: JobTemplateSpec은 템플릿에서 잡을 생성할 때 그 잡이 가져야 하는 데이터를 기술한다.
io.k8s.api.batch.v1.JobTemplateSpec/metadata:
- 5ed93a2f5a601e08: 이 템플릿에서 생성되는 잡의 표준 오브젝트 메타데이터이다.
  ad9b618def93c957: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.batch.v1.JobTemplateSpec/spec:
- 0946bfa0c62d379b: 잡의 의도한 동작에 대한 명세이다.
  80f2f8e3e00fa0c3: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.PodFailurePolicy:
- d62671dbfa45eb9b: PodFailurePolicy는 실패한 파드가 backoffLimit에 어떤 영향을 주는지 기술한다.
io.k8s.api.batch.v1.PodFailurePolicy/rules:
- 2597e8c675e8b925: 파드 실패 정책 규칙의 목록이다.
  b99eba766e2e8796: 규칙은 순서대로 평가된다.
  3d83d864df4698ff: 어떤 규칙이 파드 실패와 일치하면 나머지 규칙은 무시된다.
  9a08debb1fb3f946: 파드 실패와 일치하는 규칙이 없으면 기본 처리가 적용되어, 파드 실패 카운터가 증가하고 backoffLimit과 비교된다.
  e1ba13ebec74b3b3: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement:
- 1a5c3c178d8c9353: PodFailurePolicyOnExitCodesRequirement는 실패한 파드를 컨테이너 종료 코드에 따라 처리하기 위한 요구 사항을 기술한다.
  0110e7f006012ba2: 구체적으로는 각 앱 컨테이너와 초기화 컨테이너의 상태(각각 파드 상태의 .status.containerStatuses 필드와 .status.initContainerStatuses 필드로 표현됨)에서 .state.terminated.exitCode를 조회한다.
  eddde537b1ad6f4a: 성공적으로 완료된(종료 코드 0) 컨테이너는 요구 사항 검사에서 제외된다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/containerName:
- 098239faaec22cb3: 종료 코드 검사를 지정된 이름의 컨테이너로 제한한다.
  fa6e2f1455bb783d: null이면 규칙은 모든 컨테이너에 적용된다.
  168ad3581a45428c: 지정하는 경우 파드 템플릿에 있는 컨테이너 또는 initContainer의 이름 중 하나와 일치해야 한다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/operator:
- 230ace118b060f7b: 컨테이너 종료 코드와 지정된 값 사이의 관계를 나타낸다.
  5fc0bd6b8e1f57b3: 성공적으로 완료된(종료 코드 0) 컨테이너는 요구 사항 검사에서 제외된다.
  cf43c68d471c8333: '가능한 값은 다음과 같다:'
- cd1eec68124311de: 'In: 컨테이너 종료 코드(''containerName'' 필드로 제한되지 않은 컨테이너가 여러 개이면 여러 개일 수 있다) 중 적어도 하나가 지정된 값의 집합에 있으면 요구 사항이 충족된다.'
- f81635f0a638231b: 'NotIn: 컨테이너 종료 코드(''containerName'' 필드로 제한되지 않은 컨테이너가 여러 개이면 여러 개일 수 있다) 중 적어도 하나가 지정된 값의 집합에 없으면 요구 사항이 충족된다.'
- 8681e4109833d3df: 앞으로 값을 더 추가하는 것이 고려되고 있다.
  cea704a1028526b0: 클라이언트는 알 수 없는 연산자를 만나면 요구 사항이 충족되지 않은 것으로 가정해야 한다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/values:
- 5615f7772423f179: 값의 집합을 지정한다.
  3ae159704b60cefd: 반환된 각 컨테이너 종료 코드(컨테이너가 여러 개이면 여러 개일 수 있다)는 연산자에 따라 이 값의 집합과 비교된다.
  60ec6fc290c2f82a: 값의 목록은 정렬되어 있어야 하며 중복이 있어서는 안 된다.
  136d74b5d3dc4cd2: In 연산자에는 값 '0'을 사용할 수 없다.
  2b33569429dae73e: 요소가 적어도 하나 필요하다.
  fa65a7d9d97d2cfc: 요소는 최대 255개까지 허용된다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern:
- 2ee7bb2c248e1cf7: PodFailurePolicyOnPodConditionsPattern은 실제 파드 컨디션 유형과의 일치 여부를 판단하는 패턴을 기술한다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/status:
- ae7e012a3742c32f: 필요한 파드 컨디션 상태를 지정한다.
  73b1e557a346d187: 파드 컨디션과 일치하려면 지정한 상태가 파드 컨디션의 상태와 같아야 한다.
  0f7ea5b866a3abf2: 기본값은 True이다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/type:
- f3a4ca37c521ac8d: 필요한 파드 컨디션 유형을 지정한다.
  51e9b658e3337cf1: 파드 컨디션과 일치하려면 지정한 유형이 파드 컨디션의 유형과 같아야 한다.
io.k8s.api.batch.v1.PodFailurePolicyRule:
- 41bc5b54b79f6623: PodFailurePolicyRule은 요구 사항이 충족될 때 파드 실패를 처리하는 방법을 기술한다.
  04819a5a4e438920: 각 규칙에는 onExitCodes와 onPodConditions 중 하나를 사용할 수 있지만 둘 다 사용할 수는 없다.
io.k8s.api.batch.v1.PodFailurePolicyRule/action:
- 0d4921b0b64c95a2: 요구 사항이 충족될 때 파드 실패에 대해 취하는 조치를 지정한다.
  d4d84d932b774827: '가능한 값은 다음과 같다:'
- 6161148d8909a55e: 'FailJob: 파드의 잡이 Failed로 표시되고 실행 중인 모든 파드가 종료됨을 나타낸다.'
- efd650f10159c8f8: 'FailIndex: 파드의 인덱스가 Failed로 표시되고 재시작되지 않음을 나타낸다.'
- 89106e0f2147e156: 'Ignore: .backoffLimit에 대한 카운터가 증가하지 않고 교체 파드가 생성됨을 나타낸다.'
- bd392c3c716f314f: 'Count: 파드가 기본 방식으로 처리됨, 즉 .backoffLimit에 대한 카운터가 증가함을 나타낸다.'
- 8681e4109833d3df: 앞으로 값을 더 추가하는 것이 고려되고 있다.
  5b3c6c0ef1b4bf35: 클라이언트는 알 수 없는 조치를 만나면 그 규칙을 건너뛰어야 한다.
- 4b7efea7319af4ea: 파드 실패 시 취할 수 있는 조치로, 파드 실패가 기본 방식으로 처리되어 .backoffLimit에 대한 카운터(잡의 .status.failed 필드로 표현됨)가 증가한다.
- a03fce2bd6fcfcd7: 파드 실패 시 취할 수 있는 조치로, 잡의 인덱스를 실패로 표시하여 이 인덱스 안에서 재시작되지 않게 한다.
  e607e1270c05a1c4: 이 조치는 backoffLimitPerIndex가 설정된 경우에만 사용할 수 있다.
- 5c43cb1d276eae1e: 파드 실패 시 취할 수 있는 조치로, 파드의 잡을 Failed로 표시하고 실행 중인 모든 파드를 종료한다.
- 24c45cb7f985abdc: 파드 실패 시 취할 수 있는 조치로, .backoffLimit에 대한 카운터(잡의 .status.failed 필드로 표현됨)가 증가하지 않고 교체 파드가 생성된다.
io.k8s.api.batch.v1.PodFailurePolicyRule/onExitCodes:
- 5c3b229dfcee57ed: 컨테이너 종료 코드에 대한 요구 사항을 나타낸다.
io.k8s.api.batch.v1.PodFailurePolicyRule/onPodConditions:
- 4c0e3fcdf2a65971: 파드 컨디션에 대한 요구 사항을 나타낸다.
  8fb6aa91349f1678: 요구 사항은 파드 컨디션 패턴의 목록으로 표현된다.
  32f861db89b4cb41: 적어도 하나의 패턴이 실제 파드 컨디션과 일치하면 요구 사항이 충족된다.
  22d71a7896d998c0: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.SuccessPolicy:
- c31d9d8cc83e6e01: SuccessPolicy는 일부 인덱스의 성공을 근거로 잡을 언제 성공으로 선언할 수 있는지 기술한다.
io.k8s.api.batch.v1.SuccessPolicy/rules:
- 69b8f017eae2ffd6: rules는 `.status.succeeded >= .spec.completions`가 되기 전에 잡을 성공으로 선언하기 위한 대안 규칙의 목록을 나타낸다.
  5bdb584f08e481f9: 규칙 중 하나라도 충족되면 "SuccessCriteriaMet" 컨디션이 추가되고 남아 있는 파드는 제거된다.
  2c848d794460c0f5: 이러한 잡의 최종 상태에는 "Complete" 컨디션이 있다.
  eb4404401bef1616: 또한 이 규칙은 순서대로 평가되며, 잡이 규칙 중 하나를 충족하면 다른 규칙은 무시된다.
  c896c4aaadd8dce7: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.SuccessPolicyRule:
- 91e74bff7946a128: SuccessPolicyRule은 잡을 성공으로 선언하는 규칙을 기술한다.
  d161ee2fba5d2a46: 각 규칙에는 "succeededIndexes"와 "succeededCount" 중 적어도 하나를 지정해야 한다.
io.k8s.api.batch.v1.SuccessPolicyRule/succeededCount:
- 6adbddcd684ed7e4: succeededCount는 잡에서 실제로 성공한 인덱스 집합에 필요한 최소 크기를 지정한다.
  406d1ad5f938cbe4: succeededCount를 succeededIndexes와 함께 사용하면 검사는 succeededIndexes로 지정한 인덱스 집합으로만 한정된다.
  a9d53cd502c1d47f: 예를 들어 succeededIndexes가 "1-4"이고 succeededCount가 "3"이며 완료된 인덱스가 "1", "3", "5"이면, 그 규칙에서는 "1"과 "3" 인덱스만 고려되므로 잡은 성공으로 선언되지 않는다.
  9f5e0638340a206a: 이 필드가 null이면 어떤 기본값도 적용되지 않으며 어느 시점에도 평가되지 않는다.
  a95403ce7a2bd356: 지정하는 경우 양의 정수여야 한다.
io.k8s.api.batch.v1.SuccessPolicyRule/succeededIndexes:
- 1060f38a3b084f84: succeededIndexes는 잡에서 실제로 성공한 인덱스 집합에 포함되어야 하는 인덱스의 집합을 지정한다.
  d52cbda5bb45c705: 인덱스 목록은 0부터 ".spec.completions-1"까지의 범위 안에 있어야 하며 중복이 있어서는 안 된다.
  f2ee9c882e4cca6a: 요소가 적어도 하나 필요하다.
  d376176f25da395b: 인덱스는 쉼표로 구분된 구간으로 표현된다.
  46a62543cf320555: 구간은 10진 정수 하나이거나 하이픈으로 구분된 10진 정수 두 개일 수 있다.
  3dc33b481d8bf7c6: 숫자는 수열의 첫 요소와 마지막 요소를 하이픈으로 구분한 형태로 나열된다.
  2e2f8650ec8a447e: 예를 들어 완료된 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
  38fc202132af484a: 이 필드가 null이면 어떤 기본값도 적용되지 않으며 어느 시점에도 평가되지 않는다.
io.k8s.api.batch.v1.UncountedTerminatedPods:
- 9131b30279dff4fb: UncountedTerminatedPods는 종료되었지만 잡 상태 카운터에 반영되지 않은 파드의 UID를 담는다.
io.k8s.api.batch.v1.UncountedTerminatedPods/failed:
- 5698cb7add9e4873: failed는 실패한 파드의 UID를 담는다.
io.k8s.api.batch.v1.UncountedTerminatedPods/succeeded:
- 8f8044312652e455: succeeded는 성공한 파드의 UID를 담는다.
