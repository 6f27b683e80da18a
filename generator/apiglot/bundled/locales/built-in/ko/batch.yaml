# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.batch.v1.CronJob:
- fe7882b062b6b524 A3A44: 단일 크론잡(CronJob)의 구성을 나타낸다.
io.k8s.api.batch.v1.CronJob/spec:
- 9479965a4cfd962a A62: 스케줄을 포함하여 크론잡의 의도한 동작을 정의한 명세이다.
  b604eb0259971e35 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 4a3619c9a3b58a90 72: 스케줄을 포함하여 크론잡의 의도한 동작을 정의한 명세이다.
  c1d47ea95b984b59 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJob/status:
- 6baa8c1dc34da911 A22: 크론잡의 현재 상태이다.
  2946fad33da7558c 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 5bca8e78f3027cf1 34: 크론잡의 현재 상태이다.
  9970462c44ea0c70 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.CronJobList:
- 918354f0fff6647e A3A2A26: 크론잡 목록이다.
io.k8s.api.batch.v1.CronJobList/items:
- 4c1d0c53026a79f6 16A3A3: 크론잡 목록이다.
io.k8s.api.batch.v1.CronJobSpec:
- 163084eea99edefd A3A2A66: 잡의 실행 방식과 실제 실행 시점을 정의한다.
io.k8s.api.batch.v1.CronJobSpec/concurrencyPolicy:
- 1f29f81faeb95f1a A41A2: 잡의 동시 실행을 처리하는 방법을 지정한다.
  60ac84ce1d24adb1 867eade567bb07d2 A13: 허용 값은 다음과 같다.
- 09a7157255d09ae4 A17A3A20: '"Allow"(기본값): 크론잡의 동시 실행을 허용한다.'
- cd6b9d04d17e841f A70: '"Forbid": 동시 실행을 금지하며, 이전 실행이 아직 끝나지 않았으면 다음 실행을 건너뛴다.'
- f7b0c2281bb118da A56: '"Replace": 현재 실행 중인 잡을 취소하고 새 잡으로 교체한다.'
- a31a7eae7a60bf23 6A3A20: 크론잡의 동시 실행을 허용한다.
- a443ee788e9e428a 62: 동시 실행을 금지하며, 이전 실행이 아직 끝나지 않았으면 다음 실행을 건너뛴다.
- ee34e82f9c0cf143 50: 현재 실행 중인 잡을 취소하고 새 잡으로 교체한다.
- d99990600fc52ce1 11A47A2: 잡의 동시 실행을 처리하는 방법을 지정한다.
  dd8612a137c066fa 867eade567bb07d2 A13: 허용 값은 다음과 같다.
io.k8s.api.batch.v1.CronJobSpec/failedJobsHistoryLimit:
- 052e50d405eb5a51 A36: 실패로 끝난 잡의 보존 개수이다.
  8bd980fc8f5355b9 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  fa5bdf9ab46a73e8 0b370f0837de1e0a A9: 기본값은 1이다.
- 518656a0490039ba 6A3A6A43: 실패로 끝난 잡의 보존 개수이다.
  c98e7fb79fe00200 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  005e65357ed274e3 0b370f0837de1e0a A9: 기본값은 1이다.
io.k8s.api.batch.v1.CronJobSpec/jobTemplate:
- 78c5b7d0266da98e A45A3A2: 크론잡을 실행할 때 생성할 잡을 지정한다.
- 8c1106ed943797f0 3A53A3A2: 크론잡을 실행할 때 생성할 잡을 지정한다.
io.k8s.api.batch.v1.CronJobSpec/schedule:
- 628b0cc293457253 A12A35A3: Cron 형식의 스케줄이다(https://en.wikipedia.org/wiki/Cron 참고).
- 57c780d53b7206a0 23A35A3: Cron 형식의 스케줄이다(https://en.wikipedia.org/wiki/Cron 참고).
io.k8s.api.batch.v1.CronJobSpec/startingDeadlineSeconds:
- ded1f1593f7c760b A76: '선택 사항: 어떤 이유로든 예정된 시각을 놓친 잡을 시작할 수 있는 기한(초)이다.'
  87cb09aa9bb16a8c 049a571cad208bb6 A44: 실행 시기를 놓친 잡은 실패한 것으로 집계된다.
- df56600fab0a3916 8A7A88: '선택 사항: 어떤 이유로든 예정된 시각을 놓친 잡을 시작할 수 있는 기한(초)이다.'
  db1441f70379f2a2 049a571cad208bb6 A44: 실행 시기를 놓친 잡은 실패한 것으로 집계된다.
io.k8s.api.batch.v1.CronJobSpec/successfulJobsHistoryLimit:
- 6c75ae3019ef0bb1 A40: 성공으로 끝난 잡의 보존 개수이다.
  7d883a8fae93f102 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  6c34d139f4dca591 61f3e9e5a73c5aae A9: 기본값은 3이다.
- b65a489db0b2d134 10A3A6A47: 성공으로 끝난 잡의 보존 개수이다.
  3b541c2daaa24b0e 32ece9309e362e6a A28: 값은 음이 아닌 정수여야 한다.
  a89398cb2063bd7a 61f3e9e5a73c5aae A9: 기본값은 3이다.
io.k8s.api.batch.v1.CronJobSpec/suspend:
- f131c8e0c05964e2 A94: 컨트롤러가 이후의 실행을 일시 중지하게 하는 플래그이며, 이미 시작된 실행에는 적용되지 않는다.
  feeb5f2165498891 091922e67c5d0453 A14: 기본값은 false이다.
- 3fd784c2e4033fe0 105: 컨트롤러가 이후의 실행을 일시 중지하게 하는 플래그이며, 이미 시작된 실행에는 적용되지 않는다.
  1488513bb99faee6 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.api.batch.v1.CronJobSpec/timeZone:
- 1e08f323fbc08c74 A59A24: 지정한 스케줄의 시간대 이름이다(https://en.wikipedia.org/wiki/List_of_tz_database_time_zones 참고).
  b3ab44dba03e37ab e9689e6daf69ef1a A74: 지정하지 않으면 기본값은 kube-controller-manager 프로세스의 시간대이다.
  bf92255aeb7699ff 7df34585a7337d07 A91AAA12A3A50: 크론잡을 검증할 때는 API 서버가, 실행할 때는 컨트롤러 매니저가 시스템 전역 시간대 데이터베이스에서 유효한 시간대 이름의 집합과 시간대 오프셋을 로드한다.
  1aada221c20bf23e 77c324b7810c8443 A80: 시스템 전역 시간대 데이터베이스를 찾을 수 없으면 번들로 포함된 데이터베이스를 대신 사용한다.
  1a7056197e3d84e9 4bcc810f06882234 A50A3A70A41A6A3A3: 크론잡이 존재하는 동안 시간대 이름이 유효하지 않게 되거나 호스트 구성이 바뀌어 그렇게 되면, 컨트롤러는 새 잡 생성을 중지하고 사유가 UnknownTimeZone인 시스템 이벤트를 생성한다.
  39545df268c2bc8f 7682821a2f2fd9e8 A92: 자세한 내용은 https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones 문서를 참고한다.
- a4b467542b904aef 4A65A24: 지정한 스케줄의 시간대 이름이다(https://en.wikipedia.org/wiki/List_of_tz_database_time_zones 참고).
  c2173ddd251bae00 e9689e6daf69ef1a A74: 지정하지 않으면 기본값은 kube-controller-manager 프로세스의 시간대이다.
  5260247c8ae8ac4b 7df34585a7337d07 A91AAA12A3A50: 크론잡을 검증할 때는 API 서버가, 실행할 때는 컨트롤러 매니저가 시스템 전역 시간대 데이터베이스에서 유효한 시간대 이름의 집합과 시간대 오프셋을 로드한다.
  6598e8e003dd789f 77c324b7810c8443 A80: 시스템 전역 시간대 데이터베이스를 찾을 수 없으면 번들로 포함된 데이터베이스를 대신 사용한다.
  8a63a1dd11335ab2 4bcc810f06882234 A50A3A70A41A6A3A3: 크론잡이 존재하는 동안 시간대 이름이 유효하지 않게 되거나 호스트 구성이 바뀌어 그렇게 되면, 컨트롤러는 새 잡 생성을 중지하고 사유가 UnknownTimeZone인 시스템 이벤트를 생성한다.
  d02377cf0d7addbe 7682821a2f2fd9e8 A92: 자세한 내용은 https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#time-zones 문서를 참고한다.
io.k8s.api.batch.v1.CronJobStatus:
- 2bd63766c342498c A3A2A40: 크론잡의 현재 상태를 나타낸다.
io.k8s.api.batch.v1.CronJobStatus/active:
- 2539b0e340b6c684 A36: 현재 실행 중인 잡을 가리키는 포인터의 목록이다.
io.k8s.api.batch.v1.CronJobStatus/lastScheduleTime:
- 5bd8f68cf5ccd477 A58: 가장 최근에 잡 스케줄링에 성공한 시각이다.
io.k8s.api.batch.v1.CronJobStatus/lastSuccessfulTime:
- 80ae58fb6c2a20b0 A55: 가장 최근에 잡이 성공적으로 완료된 시각이다.
io.k8s.api.batch.v1.Job:
- bcba1176a02ece29 A40: 단일 잡(Job)의 구성을 나타낸다.
io.k8s.api.batch.v1.Job/spec:
- 1bd8153db70b1e49 A38: 잡의 의도한 동작을 정의한 명세이다.
  2b4b54ebaf7277b7 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 3a3a39867fcdf04c 48: 잡의 의도한 동작을 정의한 명세이다.
  3b24de388a70b5bc 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.Job/status:
- 3770199177a43b01 A18: 잡의 현재 상태이다.
  0a6359483b102845 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- 910eb5ddab4d3077 30: 잡의 현재 상태이다.
  3666b69678aca795 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.JobCondition:
- 5ee4d99ec7634e57 A2A35: 잡의 현재 상태를 나타낸다.
io.k8s.api.batch.v1.JobCondition/lastProbeTime:
- b74ef1d4415c719c A29: 컨디션을 마지막으로 확인한 시각이다.
- cfc3b7688f73988d 4A4A38: 컨디션을 마지막으로 확인한 시각이다.
io.k8s.api.batch.v1.JobCondition/message:
- 8eba7eb6a53ad574 65: 마지막 상태 전환의 세부 정보를 사람이 읽을 수 있게 설명한 메시지이다.
io.k8s.api.batch.v1.JobCondition/reason:
- a6855d4f6396cc9f 52: 컨디션의 상태가 마지막으로 바뀐 사유를 간략히 나타낸다.
io.k8s.api.batch.v1.JobCondition/type:
- 0920ea8609d72390 A17A9A5: 잡 컨디션의 타입으로, Complete 또는 Failed이다.
- 80dea2550d3630d4 27A9A5: 잡 컨디션의 타입으로, Complete 또는 Failed이다.
io.k8s.api.batch.v1.JobList:
- 8ee643a154fc9ee7 A2A22: 잡 목록이다.
io.k8s.api.batch.v1.JobList/items:
- ceb0eb58ceabdd2a 16A3: 잡 목록이다.
io.k8s.api.batch.v1.JobSchedulingConfiguration:
- d21c3cfc9f368cc3 A2A9A68: 워크로드 인식 스케줄링의 재사용 가능한 구성 요소를 조합한 것이다.
io.k8s.api.batch.v1.JobSchedulingConfiguration/disruptionMode:
- 2dfe6151296193db A9A27A21: 잡의 파드를 어떤 모드로 중단할 수 있는지 정의한다.
  dfbe52bbcaef35e4 58d7305b119278a9 A4A5A2: Single, All 중 하나이다.
  740d3601570a9fee 2a2912cee7b4929f A89: 생성 후에는 이 필드를 변경할 수 없다(필드를 추가하거나 제거할 수 없고 선택한 모드도 바꿀 수 없다).
io.k8s.api.batch.v1.JobSchedulingConfiguration/resourceClaims:
- 0748c69d3368be1e A7A17A7A21A8A2: 잡의 파드가 서로 공유할 수 있는 리소스클레임을 정의한다.
  be46b1537d5f2ab1 0a9f4145baa21297 A32A2A34A3A7A19A2A17: 파드그룹의 클레임에 할당된 디바이스를 파드에서 사용하려면, 그와 정확히 일치하는 클레임을 파드의 Spec.ResourceClaims에 정의한다.
  fadc1dae9d9d0065 7fe6507617ace9c1 A43A7A6A7A4A7: 두 클레임은 이름이 같아야 하고 같은 리소스클레임 또는 리소스클레임템플릿을 참조해야 한다.
  0080c169d098f10f 68995d1b01d32a87 A49A2A4: 클레임은 최대 4개까지 설정할 수 있으며, 이는 생성되는 파드그룹의 한도와 같다.
  4be76e4ec51d5229 e6b36118cc1a1b50 A73: 생성 후에는 이 목록을 변경할 수 없다(항목 추가, 제거, 수정 모두 불가).
io.k8s.api.batch.v1.JobSchedulingConfiguration/schedulingConstraints:
- c15105fb511cdeb8 A9A54A7: '잡의 파드에 적용할 스케줄링 제약 조건(예: 토폴로지)을 정의한다.'
  a18140796a7197ce baeb5e87c393e47c A32: 이 필드는 생성 후에 변경할 수 없다.
io.k8s.api.batch.v1.JobSchedulingConfiguration/schedulingPolicy:
- b896dc18223fffa2 A9A38A2: 이 잡의 스케줄링 정책을 정의한다.
  e0a0b75d940132ed a4f344027c719ae2 A11A6A12: Basic과 Gang 중 정확히 하나를 설정해야 한다.
  3a0cb4cc8c56107e a55f925c4be1f452 A63: 생성 후에는 이 필드를 변경할 수 없다(정책 추가와 제거 모두 불가).
  6663433db0ba3392 7b763e73de6dc846 A69A12A16: 정책의 종류(basic/gang)는 별도로 작성된 검증 로직이 변경을 막으며, schedulingPolicy.gang.minCount만 변경할 수 있다.
io.k8s.api.batch.v1.JobSpec:
- ee8b5218f36a5855 A2A42: 잡의 실행 방식을 정의한다.
io.k8s.api.batch.v1.JobSpec/activeDeadlineSeconds:
- dcc98245ff4d5bdb A46A95: 잡이 startTime부터 계속 액티브 상태로 있을 수 있는 기간(초, 양의 정수만 허용)으로, 이 기간이 지나면 시스템이 잡의 종료를 시도한다.
  4fe2cae5c05609ee a1a536433e48fc55 A2A88A16: 잡이 생성 시점에 또는 업데이트로 일시 중지되면 이 타이머는 사실상 멈추고, 잡이 재개될 때 재설정된다.
- fb9d8243afca1da7 6A7A53A95: 잡이 startTime부터 계속 액티브 상태로 있을 수 있는 기간(초, 양의 정수만 허용)으로, 이 기간이 지나면 시스템이 잡의 종료를 시도한다.
  94828483746137b1 a1a536433e48fc55 A2A88A16: 잡이 생성 시점에 또는 업데이트로 일시 중지되면 이 타이머는 사실상 멈추고, 잡이 재개될 때 재설정된다.
io.k8s.api.batch.v1.JobSpec/backoffLimit:
- f5ed5eee44d893c5 A52: 이 잡을 실패로 표시하기 전까지의 재시도 횟수를 지정한다.
  d811383fa8010269 6a8ea97b994649c5 A22A4A2A8A6A13: backoffLimitPerIndex(Indexed 잡 전용)를 지정하지 않는 한 기본값은 6이다.
  fb175aa1a1074c88 7793c30951329a9c A10A4A2A22A14: backoffLimitPerIndex를 지정하면 backoffLimit의 기본값은 2147483647이다.
- f5ed5eee44d893c5 A52: 이 잡을 실패로 표시하기 전까지의 재시도 횟수를 지정한다.
  fc92845a9badd86d e79cb4a7f60d2471 A9: 기본값은 6이다.
- c44d50c85d6e2b30 7A57: 이 잡을 실패로 표시하기 전까지의 재시도 횟수를 지정한다.
  33f6c305d021593a 6a8ea97b994649c5 A22A4A2A8A6A13: backoffLimitPerIndex(Indexed 잡 전용)를 지정하지 않는 한 기본값은 6이다.
  d6cd343757d30216 7793c30951329a9c A10A4A2A22A14: backoffLimitPerIndex를 지정하면 backoffLimit의 기본값은 2147483647이다.
io.k8s.api.batch.v1.JobSpec/backoffLimitPerIndex:
- 001a600a346a7df5 A80: 인덱스별 재시도 횟수의 한도로, 이를 넘으면 그 인덱스는 실패로 표시된다.
  fb71a7937a8aaeae c387891c24450324 A99: 활성화하면 인덱스별 실패 횟수가 파드의 batch.kubernetes.io/job-index-failure-count 어노테이션에 기록된다.
  0f58d72e4ee5b62c 11dc148952516f47 A17A13A3A12A18A4: 잡의 completionMode가 Indexed이고 파드의 재시작 정책이 Never인 경우에만 설정할 수 있다.
  5d738a5f3d28e138 6f9af0fbc0293aec A18: 이 필드는 변경할 수 없다.
- 001a600a346a7df5 A80: 인덱스별 재시도 횟수의 한도로, 이를 넘으면 그 인덱스는 실패로 표시된다.
  fb71a7937a8aaeae c387891c24450324 A99: 활성화하면 인덱스별 실패 횟수가 파드의 batch.kubernetes.io/job-index-failure-count 어노테이션에 기록된다.
  0f58d72e4ee5b62c 11dc148952516f47 A17A13A3A12A18A4: 잡의 completionMode가 Indexed이고 파드의 재시작 정책이 Never인 경우에만 설정할 수 있다.
  5d738a5f3d28e138 6f9af0fbc0293aec A18: 이 필드는 변경할 수 없다.
  ddafbd059b63627c 3ed75ea74817910f A19: 베타 필드이다.
  f2bbd0e0a7dfe4e7 fe3d45af1d512ca8 A17A2A6A4A2A40: '`JobBackoffLimitPerIndex` 기능 게이트가 활성화되어 있으면 사용할 수 있다(기본적으로 활성화됨).'
- 40515e1c44c77a9b 7A4A2A85: 인덱스별 재시도 횟수의 한도로, 이를 넘으면 그 인덱스는 실패로 표시된다.
  d3305f2e5d2b90ff c387891c24450324 A99: 활성화하면 인덱스별 실패 횟수가 파드의 batch.kubernetes.io/job-index-failure-count 어노테이션에 기록된다.
  6f36c57b20547c0a 11dc148952516f47 A17A13A3A12A18A4: 잡의 completionMode가 Indexed이고 파드의 재시작 정책이 Never인 경우에만 설정할 수 있다.
  fa47ebdbb28ac3e6 6f9af0fbc0293aec A18: 이 필드는 변경할 수 없다.
io.k8s.api.batch.v1.JobSpec/completionMode:
- aeaa56c1deed01e4 10A15A23: 파드의 완료를 추적하는 방법을 지정한다.
  2e7477c26f8a0758 5107a04a3d41f466 A6A2A15A6: '`NonIndexed`(기본값) 또는 `Indexed`이다.'
- 9a743003e97c6a1b A2A18A75A3: '`NonIndexed`에서는 성공적으로 완료된 파드가 .spec.completions개가 되면 잡이 완료된 것으로 간주된다.'
  0ee6b260194000d3 654cec5548af22d8 A3A35: 어느 파드가 완료되든 똑같이 취급한다.
- 5cc81f8d1c1199be A18A6A112: '`Indexed`에서는 잡의 각 파드에 0부터 (.spec.completions - 1)까지의 완료 인덱스가 부여되며, 이 인덱스는 batch.kubernetes.io/job-completion-index 어노테이션에서 확인할 수 있다.'
  fe6faaa3a6321743 a150b7a06e7f36f3 A2A57A14: 인덱스마다 성공적으로 완료된 파드가 하나씩 있으면 잡이 완료된 것으로 간주된다.
  30f873a30389d4d6 18d5b90ad683973f A10A77: 값이 `Indexed`이면 .spec.completions를 지정해야 하고 `.spec.parallelism`은 10^5 이하여야 한다.
  2d9cfd1f8a6027c0 ccc8ed8111f4da95 A9A2A45A34: 또한 파드 이름은 `$(job-name)-$(index)-$(random-string)` 형식이 되고, 파드 호스트네임은 `$(job-name)-$(index)` 형식이 된다.
- d66ccac8f0ddfba7 A39: 앞으로 완료 모드가 더 추가될 수 있다.
  2024ff2bf11ddf76 58c3221a7eebb31a A4A122A2: 잡 컨트롤러는 모드를 인식하지 못하면(업그레이드 중 버전 차이(skew) 때문에 생길 수 있다) 그 잡의 업데이트를 건너뛴다.
- ebb90cbe6b776b45 3A16: 잡 완료 모드이다.
  800102a607ba9622 00da5ab1f1971347 A12A6A53: 이 모드에서는 잡의 각 파드에 0부터 (.spec.completions - 1)까지의 완료 인덱스가 부여된다.
  a96fd8792f4a2182 742470ba85c663c7 A2A27A33: 완료 인덱스마다 파드가 하나씩 완료되면 잡이 완료된 것으로 간주된다.
- ebb90cbe6b776b45 3A16: 잡 완료 모드이다.
  8928b4d790f74fa0 7abcda30687c8160 A12A75A3: 이 모드에서는 성공적으로 완료된 파드가 .spec.completions개가 되면 잡이 완료된 것으로 간주된다.
  b27028969408f7ac aa6bdaca73feeab1 A37: 어느 파드가 완료되든 똑같이 취급한다.
io.k8s.api.batch.v1.JobSpec/completions:
- d49a791366a753da A71: 잡을 실행할 때 성공적으로 끝나야 하는 파드 수를 지정한다.
  a4c9a8c052541fda b27880a93628666f A107: null로 설정하면 파드가 하나라도 성공할 때 모든 파드가 성공한 것으로 보며, parallelism에는 임의의 양수를 지정할 수 있다.
  b97166a20ff538b9 0a25a3f2673c3e0e A86: 1로 설정하면 parallelism이 1로 제한되고, 그 파드가 성공하면 잡이 성공한 것으로 본다.
  3b2421c07d7de09a a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 8886ffec17bbeb6a 83: 잡을 실행할 때 성공적으로 끝나야 하는 파드 수를 지정한다.
  36b2a61d75010a88 b27880a93628666f A107: null로 설정하면 파드가 하나라도 성공할 때 모든 파드가 성공한 것으로 보며, parallelism에는 임의의 양수를 지정할 수 있다.
  d7103538b9c7559b 0a25a3f2673c3e0e A86: 1로 설정하면 parallelism이 1로 제한되고, 그 파드가 성공하면 잡이 성공한 것으로 본다.
  65d572f0f54ec8b1 a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/managedBy:
- e4786e34bf859f1f A6A40A2: 잡을 관리하는 컨트롤러를 나타낸다.
  d482b8a624b4367a 4355d2ab557225d5 A4A131A31: 쿠버네티스 잡 컨트롤러는 이 필드가 아예 없거나 필드 값이 예약된 문자열 `kubernetes.io/job-controller`인 잡을 조정하지만, 사용자 정의 값이 지정된 잡은 조정하지 않는다.
  3558c22426f38c85 b22968d96f294da1 A107AAA: '값은 도메인 접두사가 붙은 유효한 경로(예: acme.io/foo)여야 하며, 첫 번째 "/" 앞부분은 RFC 1123에 정의된 유효한 서브도메인이어야 한다.'
  0ce1d220799fe980 629b26cf62cfcf9c A39AAAAA24AAA: 첫 번째 "/" 뒤의 모든 문자는 RFC 3986에 정의된 유효한 HTTP 경로 문자여야 한다.
  da2792f5fb3b8e60 52e8470cdc459f83 A29: 값은 63자를 초과할 수 없다.
  af7bb32bdb1ec8f3 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
- 3ed75ea74817910f A19: 베타 필드이다.
  08f28f869da08f8f 00ecf5a5e8517a40 A55A2A6A26: 잡 컨트롤러는 JobManagedBy 기능 게이트가 활성화되어 있을 때(기본적으로 활성화됨) 이 필드의 설정을 허용한다.
io.k8s.api.batch.v1.JobSpec/manualSelector:
- 00c64978f4edc2fe 6A51: 파드 레이블과 파드 셀렉터의 생성을 제어한다.
  da825641d6c6b719 8d206a475194add2 A10A46: '`manualSelector`는 그 동작을 확실히 아는 경우가 아니면 설정하지 않는다.'
  9de89dda89a3ae38 019c25f63df5eb1f A86: false이거나 설정하지 않으면 시스템이 이 잡에 고유한 레이블을 골라 파드 템플릿에 추가한다.
  2016332f719a3824 d25742deae51ec8b A73: true이면 사용자가 직접 고유한 레이블을 고르고 셀렉터를 지정해야 한다.
  c771f9f7dcbaeafb ec4937280eb18412 A70: 레이블이 고유하지 않으면 이 잡과 다른 잡이 올바르게 동작하지 않을 수 있다.
  ac88581a1daea479 c43ac58a0f10d1e3 A6A14A57AAA: 다만 이전의 `extensions/v1beta1` API로 생성된 잡에서는 `manualSelector=true`로 되어 있을 수 있다.
  3ff575811d6a9d7c fdd1e4b3a85b7eb8 A103: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/#specifying-your-own-pod-selector'
io.k8s.api.batch.v1.JobSpec/maxFailedIndexes:
- 0855682397f4683a A55A21A4A2A9: backoffLimitPerIndex가 설정된 경우, 잡을 실패로 표시하기 전까지 허용할 실패 인덱스의 최대 개수를 지정한다.
  033c076580609990 d2677398e74ff69b A53A12A32: 실패한 인덱스 수가 이 값을 초과하면 잡 전체가 Failed로 표시되고 실행이 종료된다.
  494467a216539f7c f107f419792b82b2 A72A7A11: null로 두면 모든 인덱스가 계속 실행되며 잡에 `Complete` 컨디션이 설정된다.
  72b7a4441ec046c5 6184321cc48fa1ca A30A4A2A9: backoffLimitPerIndex가 설정된 경우에만 지정할 수 있다.
  7ed87baf9c423b8e 6762ef4d9fd5a2a2 A27: null 또는 completions 이하의 값을 지정할 수 있다.
  cd46522df3dbafc6 31817fb734a83def A65: completions가 10^5보다 크면 필수이며 10^4 이하여야 한다.
- 0855682397f4683a A55A21A4A2A9: backoffLimitPerIndex가 설정된 경우, 잡을 실패로 표시하기 전까지 허용할 실패 인덱스의 최대 개수를 지정한다.
  033c076580609990 d2677398e74ff69b A53A12A32: 실패한 인덱스 수가 이 값을 초과하면 잡 전체가 Failed로 표시되고 실행이 종료된다.
  494467a216539f7c f107f419792b82b2 A72A7A11: null로 두면 모든 인덱스가 계속 실행되며 잡에 `Complete` 컨디션이 설정된다.
  72b7a4441ec046c5 6184321cc48fa1ca A30A4A2A9: backoffLimitPerIndex가 설정된 경우에만 지정할 수 있다.
  7ed87baf9c423b8e 6762ef4d9fd5a2a2 A27: null 또는 completions 이하의 값을 지정할 수 있다.
  cd46522df3dbafc6 31817fb734a83def A65: completions가 10^5보다 크면 필수이며 10^4 이하여야 한다.
  bac68f934b4c725d 3ed75ea74817910f A19: 베타 필드이다.
  77262b5004bda3db fe3d45af1d512ca8 A17A2A6A4A2A40: '`JobBackoffLimitPerIndex` 기능 게이트가 활성화되어 있으면 사용할 수 있다(기본적으로 활성화됨).'
- 53748d5d4d0f4fdb 3A5A62A21A4A2A9: backoffLimitPerIndex가 설정된 경우, 잡을 실패로 표시하기 전까지 허용할 실패 인덱스의 최대 개수를 지정한다.
  69f0aac1b3c6bf31 d2677398e74ff69b A53A12A32: 실패한 인덱스 수가 이 값을 초과하면 잡 전체가 Failed로 표시되고 실행이 종료된다.
  3362adbff8067a85 f107f419792b82b2 A72A7A11: null로 두면 모든 인덱스가 계속 실행되며 잡에 `Complete` 컨디션이 설정된다.
  2fe1af4713812a75 6184321cc48fa1ca A30A4A2A9: backoffLimitPerIndex가 설정된 경우에만 지정할 수 있다.
  443a2ba3ffdc9662 6762ef4d9fd5a2a2 A27: null 또는 completions 이하의 값을 지정할 수 있다.
  74a352cee4c4bf92 31817fb734a83def A65: completions가 10^5보다 크면 필수이며 10^4 이하여야 한다.
io.k8s.api.batch.v1.JobSpec/parallelism:
- c17b847edca3f436 A66: 잡이 동시에 실행할 파드의 의도한 최대 개수를 지정한다.
  961c105ee3c053c9 4a999f3bcae4964b A159: ((.spec.completions - .status.successful) < .spec.parallelism)인 경우, 즉 남은 작업이 최대 병렬 처리 수보다 적은 경우에는 안정 상태에서 실제로 실행되는 파드 수가 이 값보다 적다.
  f61c6342c81627af a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 4c9aa93f4d6efe59 78: 잡이 동시에 실행할 파드의 의도한 최대 개수를 지정한다.
  d2e366d27586363d 4a999f3bcae4964b A159: ((.spec.completions - .status.successful) < .spec.parallelism)인 경우, 즉 남은 작업이 최대 병렬 처리 수보다 적은 경우에는 안정 상태에서 실제로 실행되는 파드 수가 이 값보다 적다.
  cdee7b48dd932a48 a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/podFailurePolicy:
- ce64b0101cfb9d68 A37: 실패한 파드를 처리하는 정책을 지정한다.
  de82c23696511625 a57b0fceb9231238 A103: 구체적으로는 여러 액션과, 각 액션을 수행하려면 충족해야 하는 조건을 지정할 수 있다.
  4850f28fe31730b1 225737818647868b A136A4: 비어 있으면 기본 동작에 따라 실패한 파드의 카운터(잡의 .status.failed 필드)를 올린 뒤 그 값을 backoffLimit과 비교한다.
  a61321b7dfa6da30 313f61769f082dd1 A44A5A1A6: 이 필드는 restartPolicy=OnFailure와 함께 사용할 수 없다.
- ea188f395d128874 3A6A43: 실패한 파드를 처리하는 정책을 지정한다.
  fae7bfef129c7616 a57b0fceb9231238 A103: 구체적으로는 여러 액션과, 각 액션을 수행하려면 충족해야 하는 조건을 지정할 수 있다.
  7064dbc029457f83 225737818647868b A136A4: 비어 있으면 기본 동작에 따라 실패한 파드의 카운터(잡의 .status.failed 필드)를 올린 뒤 그 값을 backoffLimit과 비교한다.
  051140f9ffb6644d 313f61769f082dd1 A44A5A1A6: 이 필드는 restartPolicy=OnFailure와 함께 사용할 수 없다.
io.k8s.api.batch.v1.JobSpec/podReplacementPolicy:
- 98a9e7b1ff08ecee 3A10A37A3: 교체 파드를 언제 생성할지 지정한다.
  7e7849436eec23a6 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
- 052e7ac90eada94e A10A1A70A16: 'TerminatingOrFailed: 파드가 종료 중이거나(metadata.deletionTimestamp가 있음) 실패하면 파드를 다시 생성한다.'
- 181b2779e5ffb663 A39A27A7A34A2: 'Failed: 이전에 생성된 파드가 완전히 종료될 때까지(단계가 Failed 또는 Succeeded가 될 때까지) 기다린 후 교체 파드를 생성한다.'
- 2c8165957763115d A11A6A5A29: podFailurePolicy를 사용할 때는 Failed만 허용된다.
  dda844a1123c79a2 d30cbfc2523ef5c6 A10A1A8A28A6A15: podFailurePolicy를 사용하지 않을 때는 TerminatingOrFailed와 Failed가 허용된다.
- 2c8165957763115d A11A6A5A29: podFailurePolicy를 사용할 때는 Failed만 허용된다.
  dda844a1123c79a2 d30cbfc2523ef5c6 A10A1A8A28A6A15: podFailurePolicy를 사용하지 않을 때는 TerminatingOrFailed와 Failed가 허용된다.
  f63c424c63042289 4993dc08bc558591 A16: 베타 필드이다.
  fffb9166a8dbf4a8 ee8b14a14b076e00 A17A2A2A10A18: 사용하려면 JobPodReplacementPolicy 기능 토글을 활성화해야 한다.
  af27d8b2fb8abc0a 027a07cc19729408 A16: 이 토글은 기본적으로 켜져 있다.
- 83458d19ebc9ee2e 34A27A7A34A2: 이전에 생성된 파드가 완전히 종료될 때까지(단계가 Failed 또는 Succeeded가 될 때까지) 기다린 후 교체 파드를 생성한다.
- a486801b3454fcb9 65A16: 파드가 종료 중이거나(metadata.deletionTimestamp가 있음) 실패하면 파드를 다시 생성한다.
io.k8s.api.batch.v1.JobSpec/scheduling:
- 04d22c1c16b0a067 20A12A29A2: 이 잡의 워크로드 인식 스케줄링 구성을 정의한다.
  08031dd4291b2795 73f7a98697efa690 A103: 이 필드로 스케줄링 정책(basic 또는 gang), 토폴로지 제약 조건, 중단 모드, 공유 리소스클레임을 지정할 수 있다.
  0419b3faeba73fa6 5ebefa8289b0b406 A13A76: 생략하면 기본값으로 basic 스케줄링 정책이 적용되어, 표준 방식대로 파드를 하나씩 스케줄링한다.
  35931f1f538977ef 381687978813c9af A34A7A3A13: 알파 필드이며 WorkloadWithJob 기능 게이트를 활성화해야 한다.
  809e625bc7e3bfc0 d2c2aae924cd5059 A64A29: 생성 후에는 policy.gang.minCount 외에 어떤 값도 변경할 수 없으며, 이 필드를 추가하거나 제거할 수도 없다.
- 04d22c1c16b0a067 20A12A29A2: 이 잡의 워크로드 인식 스케줄링 구성을 정의한다.
  08031dd4291b2795 73f7a98697efa690 A103: 설정하면 스케줄링 정책(basic 또는 gang), 토폴로지 제약 조건, 중단 모드, 공유 리소스클레임을 지정한다.
  0419b3faeba73fa6 5ebefa8289b0b406 A13A76: 생략하면 잡에 기본값으로 basic 스케줄링 정책이 적용되어, 표준 방식대로 파드를 하나씩 스케줄링한다.
  b7d019bed2389245 646c3937ac62938d A20A7A3A13: 이 필드는 WorkloadWithJob 기능 게이트로 제어된다.
- d2c2aae924cd5059 A64A29: 이 필드는 설정 여부까지 포함하여 변경할 수 없으며, 생성 후에는 policy.gang.minCount만 변경할 수 있다.
io.k8s.api.batch.v1.JobSpec/selector:
- 44a07a07e638f985 A44: 파드를 선택하는 레이블 쿼리로, 선택된 파드의 수가 잡의 파드 수와 일치해야 한다.
  f2232b724be65089 ffdef6313e7a66ed A35: 보통은 시스템이 이 필드를 대신 설정한다.
  65cf0b96d7b7ca7a 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
- a824efbd74045dca 55: 파드를 선택하는 레이블 쿼리로, 선택된 파드의 수가 잡의 파드 수와 일치해야 한다.
  9b0d7e277be3b032 ffdef6313e7a66ed A35: 보통은 시스템이 이 필드를 대신 설정한다.
  be2a749accf6e13e 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.batch.v1.JobSpec/successPolicy:
- bee5759dbd818f77 7A30A26: 잡을 언제 성공으로 판정할 수 있는지 정하는 정책이다.
  2959e78ee81a5ad8 1eec426faa388b8f A34A77: 비어 있으면 기본 동작이 적용되어, 성공한 파드 수가 completions와 같을 때만 잡이 성공으로 판정된다.
  d928ebf6affb1d9b 0fd6e1de8d520826 A57A6A3: 이 필드는 일단 지정하면 변경할 수 없으며, Indexed 잡에서만 동작한다.
  dc1f8c07449efd7c 3c307b3897059ae9 A6A10A6A34: 잡이 SuccessPolicy를 충족하면 남아 있는 파드는 종료된다.
- 3ed75ea74817910f A19: 베타 필드이다.
  d0cc2077f5b57279 5720ffc859c0f236 A29A2A6A32: 이 필드를 사용하려면 `JobSuccessPolicy` 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.batch.v1.JobSpec/suspend:
- 48eabff2e6dffb53 26A24A8: 잡 컨트롤러가 파드를 생성해야 하는지를 지정한다.
  67c361de5cfecccb 8e13cf674410a968 A2A33A18A12: suspend를 true로 설정하여 잡을 생성하면 잡 컨트롤러는 파드를 생성하지 않는다.
  5969a8a57a1d6fb6 91a525e7b0bfc146 A2A57A31A21A2: 생성 후에 잡이 일시 중지되면(즉, 플래그가 false에서 true로 바뀌면) 잡 컨트롤러는 이 잡과 연관된 모든 액티브 파드를 삭제한다.
  41feb344aea1796d 818e537b5c32bd0f A49: 사용자는 이 상황을 그레이스풀하게 처리하도록 워크로드를 설계해야 한다.
  346891619ca3ff12 4732da89acf71082 A10A14A4A13A25A5A7A14: 잡을 일시 중지하면 잡의 StartTime 필드가 재설정되어, 사실상 ActiveDeadlineSeconds 타이머도 재설정된다.
  5f71d38494619aca 091922e67c5d0453 A14: 기본값은 false이다.
io.k8s.api.batch.v1.JobSpec/template:
- 9a4e1e2e9ee5b09e A48: 잡을 실행할 때 생성할 파드를 정의한다.
  bd1b3f67203fd936 57eb45f80733e9a3 A32A14A6A1A6: template.spec.restartPolicy의 허용 값은 "Never" 또는 "OnFailure"뿐이다.
  e6d620ea63c88eaf a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
- 456099bcc6a29b7f 57: 잡을 실행할 때 생성할 파드를 정의한다.
  e6c0ce7910d2b2cc 57eb45f80733e9a3 A32A14A6A1A6: template.spec.restartPolicy의 허용 값은 "Never" 또는 "OnFailure"뿐이다.
  9011629838916a15 a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobSpec/ttlSecondsAfterFinished:
- 507ffedb69a17b61 3A6A4A27A32A9A5: 실행이 끝난(Complete 또는 Failed) 잡의 수명을 제한한다.
  d30e4cd9f412bfc0 fece95b1bc90f7dd A18A6A4A15A46: 이 필드를 설정한 잡은 끝난 후 ttlSecondsAfterFinished가 지나면 자동 삭제 대상이 된다.
  8c22369dbd85ce51 e3f0413c5ab7d9dd A6A63: '잡을 삭제할 때도 라이프사이클에서 보장하는 절차(예: 파이널라이저)는 그대로 따른다.'
  63eb0c645a1a07df 038dace8eb720fea A20A28: 이 필드를 설정하지 않으면 잡은 자동으로 삭제되지 않는다.
  8602646ce75360c0 f843d487780f9c12 A24A54: 이 필드를 0으로 설정하면 잡은 끝난 직후 삭제 대상이 된다.
io.k8s.api.batch.v1.JobStatus/active:
- 11d6aa48ffa809bb A69A8: 대기 중이거나 실행 중인 파드 가운데 종료 중이 아닌(deletionTimestamp가 없는) 파드의 수이다.
  f3dbc91cbd87b93a c26a49accd55c8eb A28: 끝난 잡에서는 값이 0이다.
io.k8s.api.batch.v1.JobStatus/completedIndexes:
- cf0bdac91ae06c97 9A48A3A19: .spec.completionMode = "Indexed"일 때 완료된 인덱스를 텍스트 형식으로 담는다.
  8897efb3820a71ad aba77f994cffff1f A57: 인덱스는 쉼표로 구분된 10진 정수로 표현된다.
  7886cec365ba81e1 8fab86d65b0c0ac3 A35: 숫자는 오름차순으로 나열된다.
  f377101137d8da0f 300fb8e86ab76363 A108: 숫자가 세 개 이상 연속되면 첫 숫자와 마지막 숫자를 하이픈으로 이어 줄여 쓴다.
  d9e76df581a7f01d c1473adce313ed67 A56: 예를 들어 완료된 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
io.k8s.api.batch.v1.JobStatus/completionTime:
- 81e5d642992bbd61 A35: 잡이 완료된 시각을 나타낸다.
  6ad573d7d637d763 053eb2fdb09fde76 A67: 이 시각이 여러 작업의 실제 선후 관계와 일치한다는 보장은 없다.
  c86645559fb1a1e2 4e44f637796ea2d9 A16AAA11AAA: RFC3339 형식으로 표현되며 UTC 기준이다.
  9857893914aa8adb 3b253d708d75641d A62: 완료 시각은 잡이 성공적으로 끝날 때에만 설정된다.
  9a57e019f4b7c94e 740f20585c842083 A31: 값은 업데이트하거나 제거할 수 없다.
  8ef7baeaab94ec14 92dbd5ae5dd96fea A51A8: 값은 startTime 필드와 같거나 그보다 늦은 시점을 나타낸다.
io.k8s.api.batch.v1.JobStatus/conditions:
- 0d85940ef3da8d3e A52: 오브젝트의 현재 상태를 가장 최근에 관측한 결과이다.
  7efa1c1d48d3675c de2fb4dfa6737e5c A4A37A18: 잡이 실패하면 타입이 "Failed"이고 상태가 true인 컨디션이 생긴다.
  f13980aa34657186 87d01df9ee4ebddb A4A43A28A50: 잡이 일시 중지되면 타입이 "Suspended"이고 상태가 true인 컨디션이 생기며, 잡이 재개되면 이 컨디션의 상태는 false가 된다.
  5ba4cfbf0a754797 5e986f4cd76113df A4A43A20: 잡이 완료되면 타입이 "Complete"이고 상태가 true인 컨디션이 생긴다.
- 642fcfe8cbb9e0cb A57A9A5: 잡은 최종 컨디션인 "Complete" 또는 "Failed"에 도달하면 끝난 것으로 간주된다.
  f28a9b0e278dc63d 7093d8de0d4ac507 AA19A10A15: 잡에 "Complete" 컨디션과 "Failed" 컨디션이 동시에 있을 수는 없다.
  8ac9248a69b77bda 6f1e271390121bfc A26A10A6A15: '"Complete" 컨디션과 "FailureTarget" 컨디션도 동시에 있을 수 없다.'
  db42105006875d44 441bc3126e54b469 A2A7A8A6A31: '"Complete", "Failed", "FailureTarget" 컨디션은 비활성화할 수 없다.'
- a76beb9eaa400c7f A75: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/jobs-run-to-completion/'
io.k8s.api.batch.v1.JobStatus/failed:
- f242fd65f9333a67 A31A5: Failed 단계에 도달한 파드의 수이다.
  2c8dc7a82fcf7d98 a7829dba302567f9 A29: 값은 단조 증가한다.
io.k8s.api.batch.v1.JobStatus/failedIndexes:
- 4f112d0a367e94a9 A5A42A4A2A9: spec.backoffLimitPerIndex가 설정된 경우 실패한 인덱스를 담는다.
  d408483db4c8b34a 1b31b8229180dc87 A64A58: 인덱스는 `completedIndexes` 필드와 유사한 텍스트 형식, 즉 쉼표로 구분된 10진 정수로 표현된다.
  2bb975fb741e3f38 8fab86d65b0c0ac3 A35: 숫자는 오름차순으로 나열된다.
  6cf39c670af7be2c 300fb8e86ab76363 A108: 숫자가 세 개 이상 연속되면 첫 숫자와 마지막 숫자를 하이픈으로 이어 줄여 쓴다.
  b04213e053956596 e5f1d494554288d5 A53: 예를 들어 실패한 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
  272de26f2aa415be 94c43a7fba59c90a A61: 실패한 인덱스의 집합은 완료된 인덱스의 집합과 겹칠 수 없다.
- 3ed75ea74817910f A19: 베타 필드이다.
  9bc79583e12a26e6 fe3d45af1d512ca8 A17A2A6A4A2A40: '`JobBackoffLimitPerIndex` 기능 게이트가 활성화되어 있으면 사용할 수 있다(기본적으로 활성화됨).'
io.k8s.api.batch.v1.JobStatus/ready:
- 5f965e6196ee47a8 A30A49A8: Ready 컨디션을 충족하고 종료 중이 아닌(deletionTimestamp가 없는) 액티브 파드의 수이다.
io.k8s.api.batch.v1.JobStatus/startTime:
- 9aab86185c6c5d05 A54: 잡 컨트롤러가 잡을 처리하기 시작한 시각을 나타낸다.
  5050ad2f7dd19685 b3f7cfc892c4cc02 A4A75: 잡이 일시 중지 상태로 생성되면 처음 재개될 때까지 이 필드는 설정되지 않는다.
  5d5fdc4721a5ea92 ee40a8f8dbea35f9 A25A25: 이 필드는 일시 중지된 잡이 재개될 때마다 재설정된다.
  18ef05e848916d2f 4e44f637796ea2d9 A16AAA11AAA: RFC3339 형식으로 표현되며 UTC 기준이다.
- 076d6e9124f15ec1 A51: 이 필드는 한번 설정되면 잡이 일시 중지된 경우에만 제거할 수 있다.
  f9adc49b0e33ba83 a5ac289622ed8688 A57: 잡이 일시 중지 상태가 아니거나 이미 끝났으면 수정할 수 없다.
io.k8s.api.batch.v1.JobStatus/succeeded:
- 116f430d4de09c85 A31A8: Succeeded 단계에 도달한 파드의 수이다.
  82f94a9f6625961d 2f6adbea269afbd6 A42: 명세가 같으면 값은 단조 증가한다.
  6007e669feb57721 488c2b93b8c61839 A60: 다만 탄력적 Indexed 잡을 스케일 다운하면 감소할 수 있다.
io.k8s.api.batch.v1.JobStatus/terminating:
- 8fa5e907079cba23 A40A8A22A8: 종료 중인(Pending 또는 Running 단계이면서 deletionTimestamp가 있는) 파드의 수이다.
- 3ed75ea74817910f A19: 베타 필드이다.
  8a355fb33bdeff65 eb13dee985b5f23e A50A2A2A10A30: 잡 컨트롤러는 JobPodReplacementPolicy 기능 게이트가 활성화되어 있을 때(기본적으로 활성화됨) 이 필드를 채운다.
io.k8s.api.batch.v1.JobStatus/uncountedTerminatedPods:
- bb7dbc99b25c4d29 9A9A11AAA3A79: 종료되었지만 잡 컨트롤러가 아직 상태 카운터에 반영하지 않은 파드의 UID이다.
- 936bdfe915337b8e A40: 잡 컨트롤러는 파이널라이저를 붙여 파드를 생성한다.
  5290dfad3cb073f3 20e9eb97e5ff0ed3 A89: 파드가 종료되면(성공 또는 실패) 컨트롤러는 이를 잡 상태에 반영하기 위해 다음 세 단계를 수행한다.
- 845a0bdeda01c06b A8AAA22: 이 필드의 배열에 파드 UID를 추가한다.
- 1622a48ce84204f9 A20: 파드 파이널라이저를 제거한다.
- b0993be0eafd69ef A11AAA51: 해당 카운터를 증가시키면서 배열에서 파드 UID를 제거한다.
- 2292fb51056a1fb2 A67: 예전 잡은 이 필드로 추적되지 않을 수 있으며, 이 경우 필드는 null로 남는다.
  5c48588c096a1acf b8c355272fce6d73 A33: 끝난 잡에서는 이 구조체가 비어 있다.
io.k8s.api.batch.v1.JobTemplateSpec:
- 86bdaae431eeabd5 A2A7A20A36: 템플릿으로 생성하는 잡에 들어가야 할 데이터를 정의한다.
io.k8s.api.batch.v1.JobTemplateSpec/metadata:
- 3dd710f736b19064 A54: 이 템플릿으로 생성하는 잡의 표준 오브젝트 메타데이터이다.
  72b7d9a6aede57a9 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
- 8ceeb68341c0f04b 68: 이 템플릿으로 생성하는 잡의 표준 오브젝트 메타데이터이다.
  73cd3f42ef99b87e 03d756ab96962417 A84: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.api.batch.v1.JobTemplateSpec/spec:
- eb4387b27b1de677 A40: 잡의 의도한 동작을 정의한 명세이다.
  3bf47a3d13b19c7b 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- fe6eb17cf7589d82 50: 잡의 의도한 동작을 정의한 명세이다.
  d92d6e9944afe37c 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.batch.v1.PodFailurePolicy:
- b038328570cedfab A2A6A46A4: 실패한 파드가 backoffLimit에 미치는 영향을 정의한다.
io.k8s.api.batch.v1.PodFailurePolicy/rules:
- fe75dbbd38face59 A27: 파드 실패 정책 규칙의 목록이다.
  14a2f5b46dd06e60 0ef0e53718898971 A26: 규칙은 순서대로 평가된다.
  cd450fddc119fea7 56d4ad2cb7085761 A16A41: 파드 실패와 일치하는 규칙이 나오면 나머지 규칙은 무시된다.
  116c4c74a7791a93 3323986bedca3805 A19A101A4: 파드 실패와 일치하는 규칙이 없으면 기본 동작에 따라 파드 실패 카운터를 올린 뒤 그 값을 backoffLimit과 비교한다.
  e684a7b11bb26c95 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
- c1e33ba7138101df 35: 파드 실패 정책 규칙의 목록이다.
  48ea4c805b8f1f55 0ef0e53718898971 A26: 규칙은 순서대로 평가된다.
  5ca4eb473722fba6 56d4ad2cb7085761 A16A41: 파드 실패와 일치하는 규칙이 나오면 나머지 규칙은 무시된다.
  30b09e54c0a782bd 3323986bedca3805 A19A101A4: 파드 실패와 일치하는 규칙이 없으면 기본 동작에 따라 파드 실패 카운터를 올린 뒤 그 값을 backoffLimit과 비교한다.
  9edc871c7e1f01c3 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement:
- ee647a32d0032557 A2A6A5A1A3A4A82: 실패한 파드를 컨테이너 종료 코드에 따라 처리하기 위한 요구 사항을 정의한다.
  d59c1a71eeb18d8b 8af4d8211b209dbb A42A75A20A8A18A20: 구체적으로는 각 앱 컨테이너의 상태(파드의 .status.containerStatuses 필드)와 초기화 컨테이너의 상태(파드의 .status.initContainerStatuses 필드)에서 .state.terminated.exitCode를 조회한다.
  ab3dbd0ac2415200 2a457d54a3ebabcc A71: 성공적으로 완료된(종료 코드 0) 컨테이너는 요구 사항 검사에서 제외된다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/containerName:
- af923d04dd6810b9 A62: 지정한 이름의 컨테이너에서만 종료 코드를 검사한다.
  1c18257385e21d89 6c2bc68c5a0fa8aa A36: null이면 규칙은 모든 컨테이너에 적용된다.
  d6ac9ef1cb291dcd a32816eb3c916919 A46A29: 지정하는 경우 파드 템플릿에 있는 컨테이너 또는 initContainer의 이름 중 하나와 일치해야 한다.
- a0aff68cf3a9b805 9A66: 지정한 이름의 컨테이너에서만 종료 코드를 검사한다.
  85b8978b3652b325 6c2bc68c5a0fa8aa A36: null이면 규칙은 모든 컨테이너에 적용된다.
  5160a4072509785a a32816eb3c916919 A46A29: 지정하는 경우 파드 템플릿에 있는 컨테이너 또는 initContainer의 이름 중 하나와 일치해야 한다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/operator:
- 90d49ca62d118adb A73: 컨테이너 종료 코드와 지정한 값 사이의 관계를 나타낸다.
  1e53bf2ae495012a 2a457d54a3ebabcc A71: 성공적으로 완료된(종료 코드 0) 컨테이너는 요구 사항 검사에서 제외된다.
  816fbf0304a0cea2 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
- 2c4f8083b991c608 A125A35: 'In: 컨테이너 종료 코드(''containerName'' 필드로 제한하지 않았고 컨테이너가 여럿이면 코드도 여러 개일 수 있다) 중 적어도 하나가 지정된 값의 집합에 있으면 요구 사항이 충족된다.'
- e249f2ef54910901 A2A125A38: 'NotIn: 컨테이너 종료 코드(''containerName'' 필드로 제한하지 않았고 컨테이너가 여럿이면 코드도 여러 개일 수 있다) 중 적어도 하나가 지정된 값의 집합에 없으면 요구 사항이 충족된다.'
- fdc07f72f34ea8a8 A48: 앞으로 값이 더 추가될 수 있다.
  d512215b51463914 30a0d49ac1fc5dea A74: 클라이언트는 알 수 없는 연산자가 있으면 요구 사항이 충족되지 않은 것으로 간주해야 한다.
- 4f26840e0a9c28c0 82: 컨테이너 종료 코드와 지정한 값 사이의 관계를 나타낸다.
  b13cc415ddb10d4b 2a457d54a3ebabcc A71: 성공적으로 완료된(종료 코드 0) 컨테이너는 요구 사항 검사에서 제외된다.
  6d96b5d8ae8d8f28 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
io.k8s.api.batch.v1.PodFailurePolicyOnExitCodesRequirement/values:
- 05ad8913eb4c0062 A22: 값의 집합을 지정한다.
  fb1729bda03ecf88 8ed9c98f4f934d26 A124: 반환된 각 컨테이너 종료 코드(컨테이너가 여럿이면 코드도 여러 개일 수 있다)는 연산자에 따라 이 값의 집합과 비교된다.
  3355da78023aa669 7107952c2c81146b A54: 값의 목록은 정렬되어 있어야 하며 중복이 있어서는 안 된다.
  8947682bf81501a6 2e37a399be308569 A22A9: In 연산자에는 값 '0'을 사용할 수 없다.
  5dc032e828c3c1af d5ee8d7f7c095bd4 A26: 요소가 적어도 하나 필요하다.
  00bfcb0b2badbc5b 33d3cb1429805e8c A23: 요소는 최대 255개까지 허용된다.
- 77f610660c70b7c5 29: 값의 집합을 지정한다.
  fbbea6c87a53d12c 8ed9c98f4f934d26 A124: 반환된 각 컨테이너 종료 코드(컨테이너가 여럿이면 코드도 여러 개일 수 있다)는 연산자에 따라 이 값의 집합과 비교된다.
  17825f1b71b9e412 7107952c2c81146b A54: 값의 목록은 정렬되어 있어야 하며 중복이 있어서는 안 된다.
  53835dc3d6188c2d 2e37a399be308569 A22A9: In 연산자에는 값 '0'을 사용할 수 없다.
  132165d7e4d62ef5 d5ee8d7f7c095bd4 A26: 요소가 적어도 하나 필요하다.
  a11fe0220d76efab 33d3cb1429805e8c A23: 요소는 최대 255개까지 허용된다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern:
- eaf99840d24a0b45 A2A6A5A1A2A9A58: 실제 파드 컨디션의 타입과 대조할 패턴이다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/status:
- 5ee839e52d5241bd A19A17: 일치해야 하는 파드 컨디션 상태를 지정한다.
  a76d601c51260017 61929437d5452299 A80: 파드 컨디션과 일치하려면 지정한 상태가 파드 컨디션의 상태와 같아야 한다.
  0a959e741c724662 d099c59bbebbc5f7 A9A3: 기본값은 True이다.
- 24c775723acf9bb5 26A17: 일치해야 하는 파드 컨디션 상태를 지정한다.
  f7047a4827d19872 61929437d5452299 A80: 파드 컨디션과 일치하려면 지정한 상태가 파드 컨디션의 상태와 같아야 한다.
  dd8a7ff8d7641326 d099c59bbebbc5f7 A9A3: 기본값은 True이다.
io.k8s.api.batch.v1.PodFailurePolicyOnPodConditionsPattern/type:
- 65330c020334662f A19A15: 일치해야 하는 파드 컨디션 타입을 지정한다.
  6ae055411718dbc9 d660f74dc9466eaa A73: 파드 컨디션과 일치하려면 지정한 타입이 파드 컨디션의 타입과 같아야 한다.
- 6292da7ac1bfb66d 24A15: 일치해야 하는 파드 컨디션 타입을 지정한다.
  399f53794bf9e652 d660f74dc9466eaa A73: 파드 컨디션과 일치하려면 지정한 타입이 파드 컨디션의 타입과 같아야 한다.
io.k8s.api.batch.v1.PodFailurePolicyRule:
- 015875a2652de488 A2A6A5A60: 요구 사항이 충족될 때 파드 실패를 처리하는 방법을 정의한다.
  d48a8362a24fd5c4 2fddd5876a3de875 A6A3A9A2A38: 각 규칙에는 onExitCodes와 onPodConditions 중 하나만 사용할 수 있다.
io.k8s.api.batch.v1.PodFailurePolicyRule/action:
- 7d8ff8bf459c59a4 A66: 요구 사항이 충족될 때 파드 실패에 적용할 액션을 지정한다.
  0d8cda4cf57813a2 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
- 0223e49974e9dc14 A3A35A35: 'FailJob: 파드의 잡을 Failed로 표시하고 실행 중인 모든 파드를 종료한다.'
- 64f810fb2ed07903 A3A39A26: 'FailIndex: 파드의 인덱스를 Failed로 표시하고 재시작하지 않는다.'
- 64f810fb2ed07903 A3A39A26: 'FailIndex: 파드의 인덱스를 Failed로 표시하고 재시작하지 않는다.'
  19fb83322da97694 167b8f83e7f01d14 A19: 이 값은 베타 수준이다.
  de8e792cf3ad1d43 fe3d45af1d512ca8 A17A2A6A4A2A40: '`JobBackoffLimitPerIndex` 기능 게이트가 활성화되어 있으면 사용할 수 있다(기본적으로 활성화됨).'
- d45874767c901309 A45A47: 'Ignore: .backoffLimit과 비교하는 카운터를 늘리지 않고 교체 파드를 생성한다.'
- 3794fe053f850c25 A74A17: 'Count: 파드를 기본 방식으로 처리하여 .backoffLimit과 비교하는 카운터를 늘린다.'
- fdc07f72f34ea8a8 A48: 앞으로 값이 더 추가될 수 있다.
  85412968a9fbda3f 4a5a1acb38d81e51 A51: 클라이언트는 알 수 없는 액션이 지정된 규칙을 건너뛰어야 한다.
- 63dd695b88d4557f A104A54: 파드 실패 시 적용할 수 있는 액션으로, 실패를 기본 방식으로 처리하여 .backoffLimit과 비교하는 카운터(잡의 .status.failed 필드)를 늘린다.
- 9905560f3bd27b55 A50A46: 파드 실패 시 적용할 수 있는 액션으로, 잡의 인덱스를 실패로 표시하여 그 인덱스가 재시작되지 않게 한다.
  67ed46e528645a31 f7f65cf4daab58be A33A4A2A9: 이 액션은 backoffLimitPerIndex가 설정된 경우에만 사용할 수 있다.
- ee58f3a6c4b377a9 A59A31: 파드 실패 시 적용할 수 있는 액션으로, 파드의 잡을 Failed로 표시하고 실행 중인 모든 파드를 종료한다.
- b81ff3804f105833 A67A84: 파드 실패 시 적용할 수 있는 액션으로, .backoffLimit과 비교하는 카운터(잡의 .status.failed 필드)를 늘리지 않고 교체 파드를 생성한다.
- da309bf49182395a 73: 요구 사항이 충족될 때 파드 실패에 적용할 액션을 지정한다.
  edc7a74f9d2227b5 0f48bb7964b96017 A16: 허용 값은 다음과 같다.
io.k8s.api.batch.v1.PodFailurePolicyRule/name:
- 5260969ba8b86eb8 29: 파드 실패 정책 규칙의 이름이다.
  21f2a3c071c5eda5 dc00d3daa8f90412 A15A3A16A24A25: 액션이 FailJob인 규칙 때문에 잡이 실패하면 그 규칙의 이름이 잡 실패 컨디션의 메시지에 포함된다.
  90ed4c3db4f1b69b 5b7d265fa780eaa4 A24A2A6A5: 컨디션의 사유는 그대로 PodFailurePolicy이다.
  b3926951fc7ef649 c09a6003dbae6637 A57: 이름이 없는 규칙은 메시지에서 0부터 시작하는 인덱스로 식별된다.
  d9411e29b55e342c 4953143d7072dc75 A21AAA145A2: 이름은 비어 있지 않은 63자 이하의 DNS 레이블로서 소문자 영숫자나 하이픈만 포함하고 영숫자로 시작하고 끝나야 하며, 잡 안에서 고유해야 한다.
  fc3efd3a436296e1 71184459bfe33f0a A58A2A6A5A14: 알파 필드이며 PodFailurePolicyName 기능 게이트를 활성화한 서버에서만 적용된다.
io.k8s.api.batch.v1.PodFailurePolicyRule/onExitCodes:
- c37391386c8d3068 A46: 컨테이너 종료 코드에 관한 요구 사항이다.
- e5330cb460ce24fa 2A3A51: 컨테이너 종료 코드에 관한 요구 사항이다.
io.k8s.api.batch.v1.PodFailurePolicyRule/onPodConditions:
- 2ef7c7d0117fa04b A41: 파드 컨디션에 관한 요구 사항이다.
  67304d1c7402a35d f674866bb8fd3b41 A55: 요구 사항은 파드 컨디션 패턴의 목록으로 표현된다.
  f36e6ac4eddf8752 74d0590aa8b8c62d A70: 패턴이 하나라도 실제 파드 컨디션과 일치하면 요구 사항이 충족된다.
  b6da4dfc7c19a211 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
- 5988a35e0dd3be6f 2A2A51: 파드 컨디션에 관한 요구 사항이다.
  4e76d9e2d272e8ad f674866bb8fd3b41 A55: 요구 사항은 파드 컨디션 패턴의 목록으로 표현된다.
  558e6cbbbc687fef 74d0590aa8b8c62d A70: 패턴이 하나라도 실제 파드 컨디션과 일치하면 요구 사항이 충족된다.
  66f8e6a6df4577a6 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.SuccessPolicy:
- f79bb35517cd3b8d A6A19A56: 일부 인덱스의 성공을 근거로 잡을 성공으로 판정하는 조건을 정의한다.
io.k8s.api.batch.v1.SuccessPolicy/rules:
- 58c6bdce51286926 58A51: '`.status.succeeded >= .spec.completions`가 되기 전에 잡을 성공으로 판정하는 규칙의 목록으로, 그중 하나만 충족하면 된다.'
  b21bd5a6a5b50f30 9b371a379ca3f882 A25A6A7A47: 규칙 중 하나라도 충족되면 "SuccessCriteriaMet" 컨디션이 추가되고 남아 있는 파드는 제거된다.
  ec5c522f4deebfaa 45845084fdc3b9cc A23A8A16: 이러한 잡에는 최종적으로 "Complete" 컨디션이 설정된다.
  18a871d65a85e598 73e05cbd8a690ed8 A40A6A40: 또한 이 규칙은 순서대로 평가되며, 잡이 규칙 중 하나를 충족하면 다른 규칙은 무시된다.
  0c751bf362aad23f 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
- 58c6bdce51286926 58A51: '`.status.succeeded >= .spec.completions`가 되기 전에 잡을 성공으로 판정하는 규칙의 목록으로, 그중 하나만 충족하면 된다.'
  08ccce3297f46050 d4a5ea4d98bf34c0 A25A8A7A47: 규칙 중 하나라도 충족되면 "SucceededCriteriaMet" 컨디션이 추가되고 남아 있는 파드는 제거된다.
  4d4bd7ec776414cf 45845084fdc3b9cc A23A8A16: 이러한 잡에는 최종적으로 "Complete" 컨디션이 설정된다.
  5e73b5366657e618 73e05cbd8a690ed8 A40A6A40: 또한 이 규칙은 순서대로 평가되며, 잡이 규칙 중 하나를 충족하면 다른 규칙은 무시된다.
  e08969fade403f73 1cb745089eae1183 A23: 요소는 최대 20개까지 허용된다.
io.k8s.api.batch.v1.SuccessPolicyRule:
- 4a01e6023b643acd A6A5A29A13: 잡을 성공으로 판정하는 규칙을 정의한다.
  797c3de1448f83aa bca44c9ac0fe1e0b A39A17A13: 각 규칙에는 "succeededIndexes"와 "succeededCount" 중 적어도 하나를 지정해야 한다.
io.k8s.api.batch.v1.SuccessPolicyRule/succeededCount:
- 1215bd7e027bc783 9A76A2: 잡에서 실제로 성공해야 하는 인덱스의 최소 개수를 지정한다.
  a2b951b3577469ef 06723edeeb483929 A12A28A68A6: succeededCount를 succeededIndexes와 함께 사용하면 succeededIndexes로 지정한 인덱스만 검사한다.
  a619681f4b3faf79 80440f0c6e9781f1 A27A17A34A70: 예를 들어 succeededIndexes가 "1-4"이고 succeededCount가 "3"이며 완료된 인덱스가 "1", "3", "5"이면, 그 규칙에서는 "1"과 "3" 인덱스만 고려되므로 잡은 성공으로 판정되지 않는다.
  246af9bd21a526f9 afdc6138d72f3f58 A73: 이 필드가 null이면 기본값이 적용되지 않으며 평가되지도 않는다.
  e16f7213f34fe7cc 46fca2946efc7e20 A39: 지정하는 경우 양의 정수여야 한다.
io.k8s.api.batch.v1.SuccessPolicyRule/succeededIndexes:
- c4233282555c3f6e 9A93A2: 잡에서 실제로 성공해야 하는 인덱스의 집합을 지정한다.
  778810a8644f7002 f7bab870335b7b45 A71: 인덱스 목록은 0부터 ".spec.completions-1"까지의 범위 안에 있어야 하며 중복이 있어서는 안 된다.
  78fc6fa69a4812c9 d5ee8d7f7c095bd4 A26: 요소가 적어도 하나 필요하다.
  1f8eabcfad1fc4d8 44e23b26fd2e8442 A51: 인덱스는 쉼표로 구분된 구간으로 표현된다.
  10f78d23fb01cf4b aff8687c6b6c2112 A73: 구간은 10진 정수 하나이거나 하이픈으로 이은 10진 정수 두 개이다.
  9cebec9f0c832609 cff132c19650fc51 A83: 연속된 숫자는 첫 숫자와 마지막 숫자를 하이픈으로 이어 나타낸다.
  060a2f3e4dedceca c1473adce313ed67 A56: 예를 들어 완료된 인덱스가 1, 3, 4, 5, 7이면 "1,3-5,7"로 표현된다.
  892251ba0b1c4fc6 56934189ce5327e6 A78: 이 필드가 null이면 기본값이 적용되지 않으며 평가되지도 않는다.
io.k8s.api.batch.v1.UncountedTerminatedPods:
- 68ec1d27fd8dc423 A8A9A8AAA3A45A16: 종료되었지만 잡 상태 카운터에 반영되지 않은 파드의 UID이다.
io.k8s.api.batch.v1.UncountedTerminatedPods/failed:
- bf0f37e8d987cacf 11AAA9A3: 실패한 파드의 UID이다.
io.k8s.api.batch.v1.UncountedTerminatedPods/succeeded:
- b1fbe185de1e0673 14AAA12A3: 성공한 파드의 UID이다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupAllDisruptionMode:
- 81dffb0db623227f A7A2A4A2A9A56: 그룹의 모든 파드를 함께 중단해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupBasicSchedulingPolicy:
- b8d09eac6ad3bd82 A7A2A4A4A9A22A27: 쿠버네티스의 표준 스케줄링 동작을 나타낸다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode:
- 14898a9dd74caf43 A7A2A4A9A53: 그룹의 개별 파드를 어떤 방식으로 중단할 수 있는지 정의한다.
  7bdeaeef0dd2caad a00f474dd0500a59 A22: 모드를 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode/all:
- 765c873c9e524c10 56: 그룹의 모든 파드를 함께 중단해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupDisruptionMode/single:
- b63f04a4c238daa6 63: 파드를 서로 독립적으로 중단할 수 있음을 나타낸다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy:
- 4e73a8c6a4a57674 A7A2A4A3A9A54: 갱(전부 아니면 전무) 스케줄링의 파라미터를 정의한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy/minCount:
- 1a789a684e227731 3A96: 스케줄러가 그룹 전체를 수락하려면 동시에 스케줄링되어야 하는 파드의 최소 개수이다.
  dc315f280c04feed 1714f0cded0b1f62 A18: 이 필드는 선택 사항이다.
  cad0de96a027af61 8b87cb23126c2812 A86A2: '지정하지 않으면 컨트롤러가 상황에 맞는 적절한 기본값(예: 잡에서는 parallelism)을 넣어야 한다.'
  67c475e7ad9250df 82010068fdc6b1e2 A28: 설정하는 경우 양의 정수여야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim:
- cc329cd10209847c A7A2A4A7A67: 그룹의 파드가 공유하는 동적 리소스클레임을 참조한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/name:
- 2bda2adc4f4db39b 53: 그룹 안에서 이 리소스클레임을 고유하게 식별한다.
  44ee88cc9797b7d2 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
  a814a8a56fa74cfa 60dd60b706a6c33a A8AAAAAAAA: DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/resourceClaimName:
- 8f15f7f51c77bef2 8A4A15A7A28: 같은 네임스페이스에 있는 리소스클레임 오브젝트의 이름이다.
  d5818f2033f174e8 1714f0cded0b1f62 A18: 이 필드는 선택 사항이다.
  07fedf26dd0fd229 b92aa40762598df0 A38: 지정하지 않으면 리소스클레임을 사용하지 않는다.
  4b152937c0ff0117 dbba1c24bada13d7 A13AAA9: 설정하는 경우 DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupResourceClaim/resourceClaimTemplateName:
- 3ead5994e521fa80 8A4A7A15A7A4A31: 같은 네임스페이스에 있는 리소스클레임템플릿 오브젝트의 이름이다.
  dacdf2c280a7a2c8 1714f0cded0b1f62 A18: 이 필드는 선택 사항이다.
  3425b8425b125eb8 decb24486730c2f5 A46: 지정하지 않으면 리소스클레임템플릿을 사용하지 않는다.
  ffe81b439d0d54bc dbba1c24bada13d7 A13AAA9: 설정하는 경우 DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints:
- b53d3ad682179566 A7A2A4A9A61: 리프 수준의 스케줄링 제약 조건(토폴로지 등)을 정의한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints/topology:
- 0cb4f2eed67c1bc0 72: 파드그룹의 모든 파드에 적용하려는 토폴로지 배치를 지정한다.
  b609ab4026fab239 e25b5b4c686a3ccb A36: 설정하지 않으면 토폴로지 배치를 요청하지 않는다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy:
- 7551cfd218bb807a A7A2A4A9A74: 워크로드 컨트롤러가 관리하는 파드 집합의 스케줄링 정책을 정의한다.
  3d957762f8213510 5dd9d013ae92b088 A24: 정책을 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy/basic:
- da4af7e77158eac6 34A39: 파드를 하나씩 스케줄링하는 쿠버네티스의 표준 동작을 사용하도록 지정한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy/gang:
- 1b81aacf3ab35dca 44: 파드를 모두 스케줄링하거나 하나도 스케줄링하지 않는 방식을 지정한다.
io.k8s.api.scheduling.v1alpha3.WorkloadPodGroupSingleDisruptionMode:
- 5f7039a20d9fa4eb A7A2A4A5A9A57: 개별 파드를 독립적으로 중단할 수 있음을 나타낸다.
