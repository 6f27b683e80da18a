# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apps.v1.ControllerRevision:
- fe452b3f304d5531 A9A47: 컨트롤러리비전(ControllerRevision)은 상태 데이터의 스냅샷으로, 변경할 수 없다.
  d626d7f98eebb9f1 6effa60ef3d2a59e A89: 내부 상태가 담긴 오브젝트의 직렬화와 역직렬화는 클라이언트가 담당한다.
  cc6708419089bf88 48acc7a770216634 A4A9A50: 컨트롤러리비전은 일단 생성되면 업데이트할 수 없다.
  93517df4ebb9eaed 713bb4dbd5322d9e A2AAAA58A8: Data 필드를 변경하려는 요청은 모두 API 서버의 검증을 통과하지 못한다.
  dc8f1a458fb10899 b31601dc637b050f A9A27: 다만 컨트롤러리비전을 삭제할 수는 있다.
  316257fddcb29d54 401c616df0ae387d A27A5A5A7A49: 데몬셋 컨트롤러와 스테이트풀셋 컨트롤러가 모두 업데이트와 롤백에 사용하므로 이 오브젝트는 베타이다.
  18ace75f16e9af5f d1e59f5d33130647 A105: 그러나 향후 릴리스에서 이름과 표현 방식이 바뀔 수 있으므로, 클라이언트는 이 오브젝트가 안정적이라고 가정해서는 안 된다.
  bd20d32b256e99c4 9d753b0f6311080f A39: 주로 컨트롤러가 내부적으로 사용하는 오브젝트이다.
io.k8s.api.apps.v1.ControllerRevision/data:
- 693c563fc93e68f6 A42: 상태를 직렬화한 데이터이다.
io.k8s.api.apps.v1.ControllerRevision/revision:
- ec25e942f7d4f0ab A50A3: Data가 나타내는 상태의 리비전이다.
io.k8s.api.apps.v1.DaemonSet:
- dd48fbfcb2b05db4 A5A40: 데몬셋(DaemonSet)의 구성을 나타낸다.
io.k8s.api.apps.v1.DaemonSet/spec:
- 61af2160d14dea3e A32: 이 데몬셋의 의도한 동작이다.
  4820005736651364 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- f9faf91191baacfc 44: 이 데몬셋의 의도한 동작이다.
  b82b9f3c9e257565 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSet/status:
- 987145e07cfa16a2 A30: 이 데몬셋의 현재 상태이다.
  c3214300f79403ac 00ff8fa043eac153 A39: 이 데이터에는 최신 상태가 다소 늦게 반영될 수 있다.
  a9a02e679335688e f0fa8bd598cf121e A19: 시스템이 채운다.
  84d97fe1076bbeb7 4fed3970dcc0d31d A7: 읽기 전용이다.
  a98e7bb22174e9d8 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
- cd746eb5c32895e5 39: 이 데몬셋의 현재 상태이다.
  685d374c0268f601 00ff8fa043eac153 A39: 이 데이터에는 최신 상태가 다소 늦게 반영될 수 있다.
  d1d37d6660a061da f0fa8bd598cf121e A19: 시스템이 채운다.
  6467646c5f7f3ce4 4fed3970dcc0d31d A7: 읽기 전용이다.
  ba89726f06da5f65 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.DaemonSetCondition/type:
- 4690a7b5be649057 A5A5A11: 데몬셋 컨디션의 타입이다.
io.k8s.api.apps.v1.DaemonSetList:
- ce94739bf4fedf5b A5A2A28: 데몬셋 목록이다.
io.k8s.api.apps.v1.DaemonSetList/items:
- 924277be7acf28b6 A16: 데몬셋 목록이다.
io.k8s.api.apps.v1.DaemonSetSpec:
- 0a0943e5b658ea96 A5A2A33: 데몬셋의 명세이다.
io.k8s.api.apps.v1.DaemonSetSpec/minReadySeconds:
- 2b1d0927380fb2b4 A45A5A78: 새로 생성된 데몬셋 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  4265149fd25fdfc3 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
- e3aba33e208a0346 3A4A54A5A78: 새로 생성된 데몬셋 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  a71c36368edf5cf5 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.apps.v1.DaemonSetSpec/revisionHistoryLimit:
- ffb95cd1738d3f4b A43: 롤백할 수 있도록 보존할 이전 이력의 개수이다.
  cec27ce582eea6dd a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  1937fd177310e1a4 ce3699353252140b A9: 기본값은 10이다.
- b908931f90657f0d 8A6A59: 롤백할 수 있도록 보존할 이전 리비전의 최대 개수이다.
  9f6170f7f7e9acd5 a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  7b20a1d733d9acef ce3699353252140b A9: 기본값은 10이다.
io.k8s.api.apps.v1.DaemonSetSpec/selector:
- af29c82b1d83e024 A46: 데몬셋이 관리하는 파드를 선택하는 레이블 쿼리이다.
  0b5e9dc52afa3e1c 46eb59b5ece0b932 A29: 파드가 제어 대상이 되려면 이 쿼리와 일치해야 한다.
  71a563f5e9b9d95e e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
  2bf60721f3fff009 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
- 6dc4da99757fa38f 65: 데몬셋이 관리하는 파드를 식별하는 레이블 쿼리이다.
  5a639a14e1cc5a33 46eb59b5ece0b932 A29: 파드가 제어 대상이 되려면 이 쿼리와 일치해야 한다.
  2c89e66a43d4c6fc e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
  2e258d99ef7fb3c8 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.DaemonSetSpec/template:
- 1afd0d9cde481f7a A43: 생성할 파드를 정의하는 오브젝트이다.
  78a1b2356ad87910 14dc7a33cb95653a A2A5A121: 데몬셋은 템플릿의 노드 셀렉터와 일치하는 모든 노드(노드 셀렉터를 지정하지 않으면 모든 노드)에 이 파드의 복사본을 정확히 하나씩 생성한다.
  29538727aabc7475 b1cf055c4386493a A32A12A5: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
  0718a7bfd2380100 40c763349b52f946 A88: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
- 5b826e3980bf19bf 40: 생성할 파드를 정의한다.
  2759881104ab188a 14dc7a33cb95653a A2A5A121: 데몬셋은 템플릿의 노드 셀렉터와 일치하는 모든 노드(노드 셀렉터를 지정하지 않으면 모든 노드)에 이 파드의 복사본을 정확히 하나씩 생성한다.
  1205fe75227dfdba b1cf055c4386493a A32A12A5: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
  61949ae033566eb7 40c763349b52f946 A88: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.DaemonSetSpec/updateStrategy:
- 369c54e5fccd6183 A32A5A17: 기존 데몬셋 파드를 새 파드로 교체하는 업데이트 전략이다.
- 8cc0990f9a271d91 6A24A5A17: 기존 데몬셋 파드를 새 파드로 교체하는 업데이트 전략이다.
io.k8s.api.apps.v1.DaemonSetStatus:
- 87130ac18ddde99d A5A2A43: 데몬셋의 현재 상태를 나타낸다.
io.k8s.api.apps.v1.DaemonSetStatus/collisionCount:
- 2deb6ff17d824cee A26A5A2: 데몬셋의 해시 충돌 횟수이다.
  3050c51e646f89a5 f9f5b790f148e396 A2A5A93A9A7: 데몬셋 컨트롤러는 최신 컨트롤러리비전의 이름을 만들 때 이 필드를 사용하여 충돌을 피한다.
- c67dff9f7fe8a7ed 9A37A5A2: 데몬셋의 해시 충돌 횟수이다.
  2672785dd2d59dff f9f5b790f148e396 A2A5A93A9A7: 데몬셋 컨트롤러는 최신 컨트롤러리비전의 이름을 만들 때 이 필드를 사용하여 충돌을 피한다.
io.k8s.api.apps.v1.DaemonSetStatus/conditions:
- fa122ad0121b9133 A42A5A15: 데몬셋의 현재 상태를 가장 최근에 관측한 결과이다.
- f7e9998a0f9fad81 48A5A15: 데몬셋의 현재 상태를 가장 최근에 관측한 결과의 목록이다.
io.k8s.api.apps.v1.DaemonSetStatus/currentNumberScheduled:
- 1be86d3163887770 A76: 데몬 파드를 실행해야 하는 노드 중 실제로 데몬 파드를 1개 이상 실행 중인 노드의 수이다.
  c51678be3ec03e45 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- b9a386d03f3c4366 7A5A87: 데몬 파드를 실행해야 하는 노드 중 실제로 데몬 파드를 1개 이상 실행 중인 노드의 수이다.
  1a160604b099d0d1 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/desiredNumberScheduled:
- 2f1d118fb9093239 A93: 데몬 파드를 실행해야 하는 노드의 총수이다(데몬 파드를 올바르게 실행 중인 노드 포함).
  5a29b6433c7e8413 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- 4e827db2c6c53ed4 7A5A104: 데몬 파드를 실행해야 하는 노드의 총수이다(데몬 파드를 올바르게 실행 중인 노드 포함).
  c38a8fa2cb6fc43b 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberAvailable:
- a0e0b2ae215ad06a A117A4A6: 데몬 파드를 실행해야 하는 노드 중, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비 상태인) 데몬 파드가 하나 이상 있는 노드의 수이다.
- c05221640f244f67 6A128A4A6: 데몬 파드를 실행해야 하는 노드 중, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비 상태인) 데몬 파드가 하나 이상 있는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/numberMisscheduled:
- 479bea8ae97ff1d0 A75: 데몬 파드의 실행 대상이 아닌데도 데몬 파드를 실행 중인 노드의 수이다.
  6a57f5638b8a9575 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
- 7845bd070583f079 6A89: 데몬 파드의 실행 대상이 아닌데도 데몬 파드를 실행 중인 노드의 수이다.
  b619cef377caeda1 4c3d5d5b153e8db0 A65: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/'
io.k8s.api.apps.v1.DaemonSetStatus/numberReady:
- bd3fbb2e64364213 6A95A4A8: 데몬 파드를 실행해야 하는 노드 중, 실행 중이고 Ready 컨디션을 충족하는 데몬 파드가 하나 이상 있는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/numberUnavailable:
- d4f4654a45b91344 A112A4A6: 데몬 파드를 실행해야 하는 노드 중, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비 상태인) 데몬 파드가 하나도 없는 노드의 수이다.
- aa8a88ba8f35c3f1 6A125A4A6: 데몬 파드를 실행해야 하는 노드 중, 실행 중이고 사용 가능한(spec.minReadySeconds 이상 준비 상태인) 데몬 파드가 하나도 없는 노드의 수이다.
io.k8s.api.apps.v1.DaemonSetStatus/observedGeneration:
- f99034e036b8f849 A54: 데몬셋 컨트롤러가 가장 최근에 관측한 세대이다.
- ec7720a63ce8a4ed 8A66: 데몬셋 컨트롤러가 가장 최근에 관측한 세대이다.
io.k8s.api.apps.v1.DaemonSetStatus/updatedNumberScheduled:
- 29dddda35c13af90 A50: 업데이트된 데몬 파드를 실행 중인 노드의 총수이다.
- 9fbdd0ab949eb42f 7A5A61: 업데이트된 데몬 파드를 실행 중인 노드의 총수이다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy:
- 09f50652dc7cd5d9 A5A2A5A50A5A2: 데몬셋의 업데이트 전략을 제어하는 데 사용하는 구조체이다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/rollingUpdate:
- d031ad977277f5d4 A24: 롤링 업데이트 구성 파라미터이다.
  eccc661ae4459a06 1621405c12d2aa46 A16A6A5: type = "RollingUpdate"인 경우에만 존재한다.
- 6743494b13d1cd55 7A17: 롤링 업데이트 구성 파라미터이다.
  b979669f3ff25ef8 1621405c12d2aa46 A16A6A5: type = "RollingUpdate"인 경우에만 존재한다.
io.k8s.api.apps.v1.DaemonSetUpdateStrategy/type:
- 7749ef290abb2e82 A20: 데몬셋 업데이트의 타입이다.
  776d55e8656fcb1d 61b8c60527cb0722 A4A6A7A1A5: '"RollingUpdate" 또는 "OnDelete"이다.'
  93a4d9fd4a610b3b 13c94e3cd4eb94dd A8A6A5: 기본값은 RollingUpdate이다.
- 2a1afe5ce5ecef28 A36: 이전 데몬이 종료되었을 때만 교체한다.
- 95d84851e00cc6ca A85: 롤링 업데이트 방식으로 한 노드씩 차례로 이전 데몬을 새 데몬으로 교체한다.
io.k8s.api.apps.v1.Deployment:
- 96c9a4b5b366617f A37A6A6A3: 디플로이먼트(Deployment)는 파드와 레플리카셋을 선언적으로 업데이트할 수 있게 한다.
io.k8s.api.apps.v1.Deployment/status:
- 6a74d960d1dbb743 42A9: 가장 최근에 관측한 디플로이먼트의 상태이다.
io.k8s.api.apps.v1.DeploymentCondition:
- cbfdbce05259bbca A9A53: 특정 시점의 디플로이먼트 상태를 나타낸다.
io.k8s.api.apps.v1.DeploymentCondition/lastUpdateTime:
- 412ef21dda53fd6d A33: 이 컨디션이 마지막으로 업데이트된 시각이다.
- 49d309b3b8522157 4A5A39: 이 컨디션이 마지막으로 업데이트된 시각이다.
io.k8s.api.apps.v1.DeploymentCondition/type:
- acbd2bd2b7387bbe A24: 디플로이먼트 컨디션의 타입이다.
io.k8s.api.apps.v1.DeploymentList/items:
- 812443afa9ca247e A15A10: 디플로이먼트 목록이다.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration:
- b245c26734a52298 A9A9A82A9: scheduling.k8s.io의 재사용 가능한 스케줄링 구성 요소를 디플로이먼트에서 사용하도록 조합한 것이다.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/disruptionMode:
- 53fb2010eff7366b 10A27A28: 디플로이먼트의 파드를 중단할 수 있는 모드를 정의한다.
  878fec5a249562d7 668c72732696db76 A4A7A2: Single과 All 중 하나이다.
  1a8492d5995b50ad 0275c49f37c0e156 A46: 생략하면 파드별로 중단하는 표준 동작이 사용된다.
  103890aaa169b31b 40a27c3a56f65752 A2A29A5: All 모드를 사용하려면 schedulingPolicy가 gang이어야 한다.
  64b3c5d41c2ce41d 7a46885eae486dba 10A33: disruptionMode는 스케줄러의 선점에만 영향을 준다.
  2993d60a2f95fea5 bab0c68561ff61b1 A24A2A9A6: 축출이나 PodDisruptionBudget에는 영향을 주지 않는다.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/resourceClaims:
- e302a813f5bed7e0 8A17A7A21A8A9: 디플로이먼트의 파드가 서로 공유할 수 있는 리소스클레임을 정의한다.
  95efa933684c093c 0a9f4145baa21297 A32A2A34A3A7A19A2A17: 파드그룹의 클레임에 할당된 디바이스를 파드에서 사용하려면, 그와 정확히 일치하는 클레임을 파드의 Spec.ResourceClaims에 정의한다.
  61afa796333eced0 7fe6507617ace9c1 A43A7A6A7A4A7: 두 클레임은 이름이 같아야 하고 같은 리소스클레임 또는 리소스클레임템플릿을 참조해야 한다.
  15f51e70319fbef9 68995d1b01d32a87 A49A2A4: 클레임은 최대 4개까지 설정할 수 있으며, 이는 생성되는 파드그룹의 한도와 같다.
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/schedulingConstraints:
- 9465c00d3972ddae 10A62A14: '디플로이먼트의 파드에 적용할 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
io.k8s.api.apps.v1.DeploymentSchedulingConfiguration/schedulingPolicy:
- 2fd7410f5718ce8f 10A38A9: 이 디플로이먼트의 스케줄링 정책을 정의한다.
  a804b67c020f46b7 0c5ddb251bba3941 A25A17A16: spec.scheduling.schedulingPolicy를 생략하면 Basic 정책이 사용된다.
  86309fd3b00cf171 142eb6b160db576f A20A6A12: 생략하지 않으면 Basic과 Gang 중 정확히 하나를 설정해야 한다.
  2ff61fb1483467dc 3b3d071471b93612 A2A6A38: Gang의 경우 minCount를 생략하여 그 값이 replicas에서 도출되게 할 수 있다.
io.k8s.api.apps.v1.DeploymentSpec:
- 557f2a5631d17b08 A9A46A9: 디플로이먼트의 의도한 동작을 정의한 명세이다.
io.k8s.api.apps.v1.DeploymentSpec/paused:
- 2128282bc6bd974c A33: 디플로이먼트가 일시 정지되었는지를 나타낸다.
- e26b6ee7b5af95bf 40: 디플로이먼트가 일시 정지되었는지를 나타낸다.
io.k8s.api.apps.v1.DeploymentSpec/progressDeadlineSeconds:
- f5438133a84daa44 A80: 디플로이먼트가 진척 없이 머무를 수 있는 최대 시간(초)으로, 이 시간이 지나면 실패한 것으로 간주된다.
  5b3ac6920a3a3a2b 0c67e710075cee81 A78A7A7A48: 디플로이먼트 컨트롤러는 실패한 디플로이먼트도 계속 처리하며, 디플로이먼트 상태에는 사유가 ProgressDeadlineExceeded인 컨디션이 나타난다.
  0322a9dcd671da9c 6b04359e288f2045 A65: 디플로이먼트가 일시 정지된 동안에는 진행 상황을 평가하지 않는다.
  82daeacf20741875 4f8fe2e6480b1953 A10: 기본값은 600s이다.
- e1eb096a3254285c 8A7A89: 디플로이먼트가 진척 없이 머무를 수 있는 최대 시간(초)으로, 이 시간이 지나면 실패한 것으로 간주된다.
  c54285aedcaceb2a 0c67e710075cee81 A78A7A7A48: 디플로이먼트 컨트롤러는 실패한 디플로이먼트도 계속 처리하며, 디플로이먼트 상태에는 사유가 ProgressDeadlineExceeded인 컨디션이 나타난다.
  2161abccfe0b3031 6b04359e288f2045 A65: 디플로이먼트가 일시 정지된 동안에는 진행 상황을 평가하지 않는다.
  bc6895b22ecf94a5 4f8fe2e6480b1953 A10: 기본값은 600s이다.
io.k8s.api.apps.v1.DeploymentSpec/replicas:
- 33a01d68468c82c2 A18: 의도한 파드 수이다.
  8b912d7a9230bbaf a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  cfb96cc41714e25b 0b370f0837de1e0a A9: 기본값은 1이다.
- af354601deac68d7 32: 의도한 파드 수이다.
  bdf269bc9b0552f6 a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  1a00afc2d460039f 0b370f0837de1e0a A9: 기본값은 1이다.
io.k8s.api.apps.v1.DeploymentSpec/revisionHistoryLimit:
- fce5983178c01390 A13A6A26: 롤백할 수 있도록 보존할 이전 레플리카셋의 개수이다.
  1b01ccd7719366ed a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  796adae1d755d4c6 ce3699353252140b A9: 기본값은 10이다.
- 2139fbc54285c9e7 8A6A27A6A26: 롤백할 수 있도록 보존할 이전 레플리카셋의 최대 개수이다.
  cbbceda97e25e752 a95a1efc36a5d405 A60: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  0adb9dfb92d2dfe3 ce3699353252140b A9: 기본값은 10이다.
io.k8s.api.apps.v1.DeploymentSpec/scheduling:
- 006578d3c63aa8e1 20A12A29A9: 이 디플로이먼트의 워크로드 인식 스케줄링 구성을 정의한다.
  5bba17037783def0 73f7a98697efa690 A103: 설정하면 스케줄링 정책(basic 또는 gang), 토폴로지 제약 조건, 중단 모드, 공유 리소스클레임을 지정한다.
  a178312d5ffb1679 03de87b2a68879ca A28A9A2A19A39: spec.scheduling을 생략하면 워크로드나 파드그룹이 생성되지 않으며, 디플로이먼트는 파드를 하나씩 스케줄링하는 표준 방식을 사용한다.
  f7b40e583170efe7 ebd33d722c2cbe2d A20A7A3A20: 이 필드는 WorkloadWithDeployment 기능 게이트로 제어된다.
  2f953dba5528858a 7d3bca961eb498d0 A45A12A4: 한번 설정하면 이 필드는 schedulingPolicy.gang.minCount 외에는 변경할 수 없다.
- d5c92b1553fa637a A36A18: scheduling 필드는 디플로이먼트를 생성할 때만 설정할 수 있다.
- d8f886b8201e8fa3 A14A25A7: schedulingPolicy가 gang이면 strategy.type이 Recreate여야 한다.
- 235243c0824ae774 A13A12A35A4: schedulingPolicy.gang.minCount를 설정하면 replicas는 0이거나 minCount 이상이어야 한다.
- e5f7f36508cf0817 22A15: template.spec.schedulingGroup은 설정해서는 안 된다.
io.k8s.api.apps.v1.DeploymentSpec/selector:
- 652e3fd7cef5894d A19: 파드의 레이블 셀렉터이다.
  88c64c4e3dab2973 90d9fe44a3bf9119 A7A6A66: 기존 레플리카셋 중 파드가 이 셀렉터와 일치하는 레플리카셋이 이 디플로이먼트의 영향을 받는다.
  46f6f055c8bd48fc e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
- 002d756d993650c8 31: 파드의 레이블 셀렉터이다.
  564dc358232546a1 90d9fe44a3bf9119 A7A6A66: 기존 레플리카셋 중 파드가 이 셀렉터와 일치하는 레플리카셋이 이 디플로이먼트의 영향을 받는다.
  883f25b3aaf1d14b e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
io.k8s.api.apps.v1.DeploymentSpec/strategy:
- 021f4e351a128f63 A57: 기존 파드를 새 파드로 교체하는 데 사용할 디플로이먼트 전략이다.
- 5a57fc42c3caa970 30A24: 기존 디플로이먼트 파드를 새 파드로 교체하는 데 사용할 전략이다.
io.k8s.api.apps.v1.DeploymentSpec/template:
- 12aa33e792935412 A40: 생성할 파드를 정의한다.
  7f9b2b382eddfd59 b1cf055c4386493a A32A12A5: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
io.k8s.api.apps.v1.DeploymentStatus:
- 1011cafd9058a56f A9A41A9: 가장 최근에 관측한 디플로이먼트의 상태이다.
io.k8s.api.apps.v1.DeploymentStatus/availableReplicas:
- cf2dc44e32ebd3c9 A57A4A30: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 총수이다.
- 80a7627dd6aa0513 A43A4A30: 이 디플로이먼트의 대상 파드 중 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 총수이다.
- 37c79f8a35d0efc8 9A70A4A30: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/collisionCount:
- a451452050e9c9ec A26A9: 디플로이먼트의 해시 충돌 횟수이다.
  7f15f0d99e10eb8e 62c3e3de23b19e8b A2A100A6A2: 디플로이먼트 컨트롤러는 최신 레플리카셋의 이름을 만들 때 이 필드를 사용하여 충돌을 피한다.
- 29c1b1da919efd95 9A37A9: 디플로이먼트의 해시 충돌 횟수이다.
  62d58473ed93b6fa 62c3e3de23b19e8b A2A100A6A2: 디플로이먼트 컨트롤러는 최신 레플리카셋의 이름을 만들 때 이 필드를 사용하여 충돌을 피한다.
io.k8s.api.apps.v1.DeploymentStatus/conditions:
- a94052f174dc1fcf A65: 디플로이먼트의 현재 상태를 가장 최근에 관측한 결과이다.
- 6f30b35edce61260 71: 디플로이먼트의 현재 상태를 가장 최근에 관측한 결과의 목록이다.
io.k8s.api.apps.v1.DeploymentStatus/observedGeneration:
- 79438c5304b354bc A45: 디플로이먼트 컨트롤러가 관측한 세대이다.
- fc1acbf86b275da3 8A57: 디플로이먼트 컨트롤러가 관측한 세대이다.
io.k8s.api.apps.v1.DeploymentStatus/readyReplicas:
- 776dcd1b6026a457 A44A14A4A8: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 Ready 컨디션을 충족하는 파드의 총수이다.
- c57db478130645aa 5A38A14A4A8: 이 디플로이먼트의 대상 파드 중 Ready 컨디션을 충족하는 파드의 수이다.
- 22730373989365de 5A57A14A4A8: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 Ready 컨디션을 충족하는 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/replicas:
- 33753d141ceb8c51 A81: 이 디플로이먼트의 대상 파드(레이블이 셀렉터와 일치하는 파드) 중 종료 중이 아닌 파드의 총수이다.
- 1d69c584c239d04f A80: 이 디플로이먼트의 대상 파드(레이블이 셀렉터와 일치하는 파드) 중 종료되지 않은 파드의 총수이다.
- 8951feb47674cf47 95: 이 디플로이먼트의 대상 파드(레이블이 셀렉터와 일치하는 파드) 중 종료 중이 아닌 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStatus/terminatingReplicas:
- 716678592ebf4db5 A51: 이 디플로이먼트의 대상 파드 중 종료 중인 파드의 총수이다.
  d47a5c7dd3a70a5a f80e1b4a709da1b8 A42A31A7A19: 종료 중인 파드란 .metadata.deletionTimestamp가 null이 아니고 .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
- 9b6914757de9fdc4 A34A9A6A2A10A30: 베타 필드이며 DeploymentReplicaSetTerminatingReplicas 기능을 활성화해야 한다(기본적으로 활성화됨).
- 0abc4ae801489d3d A17: 알파 필드이다.
  0f0052b94cc4df64 37ec4404965e6312 A5A9A6A2A10A29: 이 필드를 사용하려면 DeploymentReplicaSetTerminatingReplicas를 활성화해야 한다.
- 46a222a870651884 11A59: 이 디플로이먼트의 대상 파드 중 종료 중인 파드의 수이다.
  e0dfea5780da8d2c f80e1b4a709da1b8 A42A31A7A19: 종료 중인 파드란 .metadata.deletionTimestamp가 null이 아니고 .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
io.k8s.api.apps.v1.DeploymentStatus/unavailableReplicas:
- 4adba266a9ac525b A51: 이 디플로이먼트의 대상 파드 중 사용할 수 없는 파드의 총수이다.
  322a6b1902f8ab3d 407255d8f4258338 A84: 즉, 디플로이먼트의 가용 용량이 100%가 되는 데 더 필요한 파드의 총수이다.
  4691fa13a6c36016 51e3c974cb7c0a25 A83: 실행 중이지만 아직 사용할 수 없는 파드일 수도 있고, 아직 생성되지 않은 파드일 수도 있다.
- f76cdb19971d8eb3 11A64: 이 디플로이먼트의 대상 파드 중 사용할 수 없는 파드의 총수이다.
  683ace8b84a75e3a 407255d8f4258338 A84: 즉, 디플로이먼트의 가용 용량이 100%가 되는 데 더 필요한 파드의 총수이다.
  e182dfee4ff46d9d 51e3c974cb7c0a25 A83: 실행 중이지만 아직 사용할 수 없는 파드일 수도 있고, 아직 생성되지 않은 파드일 수도 있다.
io.k8s.api.apps.v1.DeploymentStatus/updatedReplicas:
- 281190ca8635a2de A84: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 의도한 템플릿 명세를 따르는 파드의 총수이다.
- 9b517ac6811bae54 A83: 이 디플로이먼트의 대상 파드 중 종료되지 않았고 의도한 템플릿 명세를 따르는 파드의 총수이다.
- af11cee84f6eb38a 7A94: 이 디플로이먼트의 대상 파드 중 종료 중이 아니고 의도한 템플릿 명세를 따르는 파드의 총수이다.
io.k8s.api.apps.v1.DeploymentStrategy:
- 1947b4ecd08f23b8 A9A51: 기존 파드를 새 파드로 교체하는 방법을 정의한다.
io.k8s.api.apps.v1.DeploymentStrategy/rollingUpdate:
- d031ad977277f5d4 A24: 롤링 업데이트 구성 파라미터이다.
  e6108e47cc8460b8 cc8d17771744cfed A12A9A7A3A6A5: DeploymentStrategyType = RollingUpdate인 경우에만 존재한다.
- 6743494b13d1cd55 7A17: 롤링 업데이트 구성 파라미터이다.
  cdfcddb4ba06a4a9 c848cd2b0f671ea4 A16A6A5: type = RollingUpdate인 경우에만 존재한다.
io.k8s.api.apps.v1.DeploymentStrategy/type:
- 9bc2e66cb14896d8 A15: 디플로이먼트의 타입이다.
  7bfae3b27e43f555 5b2fca04b09766a9 A4A9A6A5: '"Recreate" 또는 "RollingUpdate"이다.'
  0a3299455d404630 13c94e3cd4eb94dd A8A6A5: 기본값은 RollingUpdate이다.
- c89e6137228acb39 A39: 새 파드를 생성하기 전에 기존 파드를 모두 종료한다.
- eb3db64991012eb1 A12A6A55A6A22: 롤링 업데이트로 이전 레플리카셋을 새 레플리카셋으로 교체한다. 즉, 점진적으로 이전 레플리카셋을 스케일 다운하고 새 레플리카셋을 스케일 업한다.
io.k8s.api.apps.v1.ReplicaSet:
- 0d9f0dead3945fdd A6A66: 레플리카셋(ReplicaSet)은 지정한 수의 파드 레플리카가 항상 실행되도록 보장한다.
io.k8s.api.apps.v1.ReplicaSet/metadata:
- b3ce0416a99ad8d4 A4A8A6A42A10A6A9: 레플리카셋의 레이블이 비어 있으면, 관리하는 파드와 같은 레이블이 기본값으로 설정된다.
io.k8s.api.apps.v1.ReplicaSet/spec:
- ccc7ae1aa06056d7 A51A6A2: 레플리카셋의 의도한 동작을 정의한 명세이다.
  131f20873c9b067a 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSet/status:
- a18fb7a503adcefa A41A6A2: 가장 최근에 관측한 레플리카셋의 상태이다.
  32238a10f3155974 00ff8fa043eac153 A39: 이 데이터에는 최신 상태가 다소 늦게 반영될 수 있다.
  4a66d43a6095e3a8 f0fa8bd598cf121e A19: 시스템이 채운다.
  c6fff59f65bc7f0d 4fed3970dcc0d31d A7: 읽기 전용이다.
  3dc2c0835f7c5c96 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.apps.v1.ReplicaSetCondition:
- 7a1d388910b357aa A6A2A53: 특정 시점의 레플리카셋 상태를 나타낸다.
io.k8s.api.apps.v1.ReplicaSetCondition/type:
- 25c89f832702a337 A24: 레플리카셋 컨디션의 타입이다.
io.k8s.api.apps.v1.ReplicaSetList/items:
- d74b18eeae9ec630 A5A6A3: 레플리카셋 목록이다.
  5e6d3322f23747cf df6c206ee7d89d54 A66: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- d74b18eeae9ec630 A5A6A3: 레플리카셋 목록이다.
  7ed2c81bf7b0db37 490dd5e4f94bf7d2 A77: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetSpec/replicas:
- 92336925dfbaa7dc A31: 의도한 파드 수이다.
  9553da53c9ef5368 55096383b11f2b16 A59: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  53799768a7ac83af 0b370f0837de1e0a A9: 기본값은 1이다.
  d2c2e2c97cf9bcdf df6c206ee7d89d54 A66: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- aa51cf8bab7b5fe9 A35: 의도한 레플리카 수이다.
  292af194a4e74207 55096383b11f2b16 A59: 0을 명시한 경우와 값을 지정하지 않은 경우를 구분하기 위해 포인터로 정의되어 있다.
  506396ffff13dbe2 0b370f0837de1e0a A9: 기본값은 1이다.
  4a403d5df34c9f3f e5be26d324b4226b A105: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller/#what-is-a-replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetSpec/selector:
- 2d23e26b2579743e A58: 파드를 선택하는 레이블 쿼리로, 선택된 파드 수가 레플리카 수와 일치해야 한다.
  1142910b09dd021d 4da01fc7be17a742 A67: 레이블 키와 값이 여기에 지정한 것과 일치하는 파드만 이 레플리카셋의 제어를 받는다.
  09840548f68f4151 e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
  44db9b1aa4cfc616 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.ReplicaSetSpec/template:
- aa99eb8b66195488 A87: 레플리카 부족이 감지되면 생성할 파드를 정의하는 오브젝트이다.
  e9965a3043019edb a4f8807951a6ccee A77: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#pod-template'
- aa99eb8b66195488 A87: 레플리카 부족이 감지되면 생성할 파드를 정의하는 오브젝트이다.
  12cc8088bd548e5e 40c763349b52f946 A88: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller#pod-template'
io.k8s.api.apps.v1.ReplicaSetStatus:
- c9c51f4aa7ac298b A6A2A34A6A2: 레플리카셋의 현재 상태를 나타낸다.
io.k8s.api.apps.v1.ReplicaSetStatus/availableReplicas:
- 9378891892ef57b0 A55A4A23: 이 레플리카셋의 파드 중 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 수이다.
- bd35a0d2e55d63ba A45A4A23: 이 레플리카셋의 사용 가능한(minReadySeconds 이상 준비 상태인) 레플리카 수이다.
- ccf575ec19f8f133 9A65A4A13A6A2: 이 레플리카셋의 파드 중 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/conditions:
- 775ca8ab40e6e25b A65: 레플리카셋의 현재 상태를 가장 최근에 관측한 결과이다.
- 9905cb1102b85b60 48A6A15: 레플리카셋의 현재 상태를 가장 최근에 관측한 결과의 목록이다.
io.k8s.api.apps.v1.ReplicaSetStatus/fullyLabeledReplicas:
- bc49c61b5258d43c A90: 종료 중이 아니고 레이블이 레플리카셋의 파드 템플릿 레이블과 일치하는 파드 수이다.
- b28e257183652329 A76: 레이블이 레플리카셋의 파드 템플릿 레이블과 일치하는 파드 수이다.
- 82b158f29a1f32df 5A6A90A6A2: 종료 중이 아니고 레이블이 레플리카셋의 파드 템플릿 레이블과 일치하는 파드 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/observedGeneration:
- 6d81ad0f4013780e A7A55A6A2: 가장 최근에 관측한 레플리카셋의 세대이다.
io.k8s.api.apps.v1.ReplicaSetStatus/readyReplicas:
- f8cccfbf606461d8 A42A6A7A4A8: 이 레플리카셋의 대상 파드 중 종료 중이 아니고 Ready 컨디션을 충족하는 파드의 수이다.
- c94406b317e96378 5A38A6A7A4A8: 이 레플리카셋의 대상 파드 중 Ready 컨디션을 충족하는 파드의 수이다.
- aecf9a3da726bd89 5A52A6A7A4A8: 이 레플리카셋의 대상 파드 중 종료 중이 아니고 Ready 컨디션을 충족하는 파드의 수이다.
io.k8s.api.apps.v1.ReplicaSetStatus/replicas:
- 10ebc6683fee87fa A58: 종료 중이 아닌 파드의 수를 가장 최근에 관측한 값이다.
  143a043e4eddce88 df6c206ee7d89d54 A66: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset'
- 8de7e31a18e9352f A48: 가장 최근에 관측한 레플리카 수이다.
  398e113767a8a203 e5be26d324b4226b A105: '자세한 정보: https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller/#what-is-a-replicationcontroller'
io.k8s.api.apps.v1.ReplicaSetStatus/terminatingReplicas:
- f04896cb35d5d807 A42: 이 레플리카셋에서 종료 중인 파드의 수이다.
  a1a5931b9f7cf6ce f80e1b4a709da1b8 A42A31A7A19: 종료 중인 파드란 .metadata.deletionTimestamp가 null이 아니고 .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
- a84b424fe7f9635e 11A42A6A2: 이 레플리카셋에서 종료 중인 파드의 수이다.
  d6826a242ad93a78 f80e1b4a709da1b8 A42A31A7A19: 종료 중인 파드란 .metadata.deletionTimestamp가 null이 아니고 .status.phase가 아직 Failed나 Succeeded에 도달하지 않은 파드이다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet:
- df995ed9ba316533 A54: 데몬셋 롤링 업데이트의 의도한 동작을 제어하는 명세이다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxSurge:
- e409bbd3c1c83ea6 A45A5A25A5A25: 사용 가능한 기존 데몬셋 파드가 있는 노드 중, 업데이트 도중에 새 버전의 데몬셋 파드도 함께 둘 수 있는 노드의 최대 개수이다.
  408c21db453c6e32 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  f7039d25f3e288af 5010594d50dd1e91 A13A2A12: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  7161412922e22955 b62b6e69d40beb37 A63: 백분율을 절대 개수로 환산할 때는 올림하며, 최솟값은 1이다.
  526219a106e4b293 e3688a2922734711 A13: 기본값은 0이다.
  5ea1d46df1d83854 1143e696e14bcb0d A96A5A66: '예: 이 값을 30%로 설정하면 데몬 파드를 실행해야 하는 전체 노드(즉, status.desiredNumberScheduled) 중 최대 30%에서 새 파드를 먼저 생성한 뒤 이전 파드를 삭제된 것으로 표시할 수 있다.'
  460c4614b82cc924 49d8868d7ab5d983 A41: 업데이트가 시작되면 먼저 노드의 30%에서 새 파드를 실행한다.
  21274fc235fe69c0 f8bac6c0d41655a1 A26A17A4A12A5A30: 업데이트된 파드가 사용 가능해지면(minReadySeconds 이상 Ready 상태) 그 노드의 이전 데몬셋 파드는 삭제된 것으로 표시된다.
  17bdce7f3e13fbad 873494f359a70400 A40A113: 어떤 이유로든(Ready가 false로 전환, 축출, 드레이닝) 이전 파드를 사용할 수 없게 되면 초과 생성 한도와 관계없이 그 노드에 업데이트된 파드가 즉시 생성된다.
  1eab2e78c6800a66 bf7d748620c54d8b A212: 초과 생성을 허용하면 준비성 검사가 실패할 경우 어느 노드에서든 데몬셋이 소비하는 리소스가 두 배가 될 수 있으므로, 리소스를 많이 쓰는 데몬셋은 중단 상황에서 축출을 일으킬 수 있다는 점을 고려해야 한다.
- e409bbd3c1c83ea6 A45A5A25A5A25: 사용 가능한 기존 데몬셋 파드가 있는 노드 중, 업데이트 도중에 새 버전의 데몬셋 파드도 함께 둘 수 있는 노드의 최대 개수이다.
  408c21db453c6e32 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  f7039d25f3e288af 5010594d50dd1e91 A13A2A12: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  7161412922e22955 b62b6e69d40beb37 A63: 백분율을 절대 개수로 환산할 때는 올림하며, 최솟값은 1이다.
  526219a106e4b293 e3688a2922734711 A13: 기본값은 0이다.
  5ea1d46df1d83854 1143e696e14bcb0d A96A5A66: '예: 이 값을 30%로 설정하면 데몬 파드를 실행해야 하는 전체 노드(즉, status.desiredNumberScheduled) 중 최대 30%에서 새 파드를 먼저 생성한 뒤 이전 파드를 삭제된 것으로 표시할 수 있다.'
  460c4614b82cc924 49d8868d7ab5d983 A41: 업데이트가 시작되면 먼저 노드의 30%에서 새 파드를 실행한다.
  21274fc235fe69c0 f8bac6c0d41655a1 A26A17A4A12A5A30: 업데이트된 파드가 사용 가능해지면(minReadySeconds 이상 Ready 상태) 그 노드의 이전 데몬셋 파드는 삭제된 것으로 표시된다.
  22d182b18d64b8e3 8feb2b6ecd3f91e0 A40A114: 어떤 이유로든(Ready가 false로 전환, 축출, 드레이닝) 이전 파드를 사용할 수 없게 되면 초과 생성 한도와 관계없이 그 노드에 업데이트된 파드가 즉시 생성된다.
  59872d53a8cfa35b bf7d748620c54d8b A212: 초과 생성을 허용하면 준비성 검사가 실패할 경우 어느 노드에서든 데몬셋이 소비하는 리소스가 두 배가 될 수 있으므로, 리소스를 많이 쓰는 데몬셋은 중단 상황에서 축출을 일으킬 수 있다는 점을 고려해야 한다.
- 8a73beda07f09acc 3A52A5A25A5A19: 사용 가능한 기존 데몬셋 파드가 있는 노드 중, 업데이트 도중에 새 버전의 데몬셋 파드도 함께 둘 수 있는 노드의 최대 개수이다.
  6c4f8038c2bbe0c2 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  4a071eb35b79dc5a 5010594d50dd1e91 A13A2A12: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  15512897b9cbbe24 b62b6e69d40beb37 A63: 백분율을 절대 개수로 환산할 때는 올림하며, 최솟값은 1이다.
  c190413810ce2f80 e3688a2922734711 A13: 기본값은 0이다.
  b97174ebe69c4e06 1143e696e14bcb0d A96A5A66: '예: 이 값을 30%로 설정하면 데몬 파드를 실행해야 하는 전체 노드(즉, status.desiredNumberScheduled) 중 최대 30%에서 새 파드를 먼저 생성한 뒤 이전 파드를 삭제된 것으로 표시할 수 있다.'
  af8a3a13859b1c82 49d8868d7ab5d983 A41: 업데이트가 시작되면 먼저 노드의 30%에서 새 파드를 실행한다.
  714d2e91c259ad16 f8bac6c0d41655a1 A26A17A4A12A5A30: 업데이트된 파드가 사용 가능해지면(minReadySeconds 이상 Ready 상태) 그 노드의 이전 데몬셋 파드는 삭제된 것으로 표시된다.
  bf441a916583fc04 873494f359a70400 A40A113: 어떤 이유로든(Ready가 false로 전환, 축출, 드레이닝) 이전 파드를 사용할 수 없게 되면 초과 생성 한도와 관계없이 그 노드에 업데이트된 파드가 즉시 생성된다.
  17634fb40450371a bf7d748620c54d8b A212: 초과 생성을 허용하면 준비성 검사가 실패할 경우 어느 노드에서든 데몬셋이 소비하는 리소스가 두 배가 될 수 있으므로, 리소스를 많이 쓰는 데몬셋은 중단 상황에서 축출을 일으킬 수 있다는 점을 고려해야 한다.
io.k8s.api.apps.v1.RollingUpdateDaemonSet/maxUnavailable:
- 6a5dc3ae05013a4a A17A5A41A55A5A29A51A13A2A6A13A96A5A56A37A5A24A5A18A48A5A47A5A43: '업데이트하는 동안 사용 불가 상태로 둘 수 있는 데몬셋 파드의 최대 개수이다. 절대 개수(예: 5) 또는 업데이트 시작 시점의 전체 데몬셋 파드 수 대비 백분율(예: 10%)로 지정할 수 있다. 백분율을 절대 개수로 환산할 때는 올림한다. MaxSurge가 0이면 이 값은 0일 수 없다. 기본값은 1이다. 예: 이 값을 30%로 설정하면 업데이트 때문에 파드가 동시에 중지되는 노드는 데몬 파드를 실행해야 하는 전체 노드(즉, status.desiredNumberScheduled)의 30%를 넘지 않는다. 업데이트가 시작되면 먼저 해당 데몬셋 파드의 최대 30%를 중지하고 그 자리에 새 데몬셋 파드를 실행한다. 새 파드가 사용 가능해지면 다른 데몬셋 파드로 넘어가므로, 업데이트하는 동안에도 원래 데몬셋 파드 수의 70% 이상은 항상 사용할 수 있다.'
- b562d01d71f510b3 3A30A5A41A55A5A29A51A13A2A6A13A96A5A56A37A5A24A5A18A48A5A47A5A43: '업데이트하는 동안 사용 불가 상태로 둘 수 있는 데몬셋 파드의 최대 개수이다. 절대 개수(예: 5) 또는 업데이트 시작 시점의 전체 데몬셋 파드 수 대비 백분율(예: 10%)로 지정할 수 있다. 백분율을 절대 개수로 환산할 때는 올림한다. MaxSurge가 0이면 이 값은 0일 수 없다. 기본값은 1이다. 예: 이 값을 30%로 설정하면 업데이트 때문에 파드가 동시에 중지되는 노드는 데몬 파드를 실행해야 하는 전체 노드(즉, status.desiredNumberScheduled)의 30%를 넘지 않는다. 업데이트가 시작되면 먼저 해당 데몬셋 파드의 최대 30%를 중지하고 그 자리에 새 데몬셋 파드를 실행한다. 새 파드가 사용 가능해지면 다른 데몬셋 파드로 넘어가므로, 업데이트하는 동안에도 원래 데몬셋 파드 수의 70% 이상은 항상 사용할 수 있다.'
io.k8s.api.apps.v1.RollingUpdateDeployment:
- 52e82dcc326bde97 A45: 롤링 업데이트의 의도한 동작을 제어하는 명세이다.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxSurge:
- f5b9b9d130ab8051 A66: 의도한 파드 수를 초과하여 스케줄링할 수 있는 파드의 최대 개수이다.
  cab81131b380974c fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  fea93b838318f489 5010594d50dd1e91 A13A2A12: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  6c7a1ad384440203 ec038d6ed017213d A51: 백분율을 절대 개수로 환산할 때는 올림한다.
  16ecd0a7c392269a b00b5a67347c04f2 A9: 기본값은 25%이다.
  74774844df72f5e1 bcde3f717a9de7b3 A27A6A113: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때, 이전 파드와 새 파드의 총수가 의도한 파드 수의 130%를 초과하지 않는 범위에서 새 레플리카셋을 즉시 스케일 업할 수 있다.'
  3d2178fff1644cb0 64cb046d596e707e A27A6A103: 이전 파드가 종료되면 새 레플리카셋을 더 스케일 업할 수 있으며, 업데이트하는 동안 실행 중인 파드의 총수는 항상 의도한 파드 수의 130% 이하로 유지된다.
- bb03f6b050ff5aae 3A73: 의도한 파드 수를 초과하여 스케줄링할 수 있는 파드의 최대 개수이다.
  bc4b9d42fe9370e0 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  ea70085ecd2a76ae 5010594d50dd1e91 A13A2A12: MaxUnavailable이 0이면 이 값은 0일 수 없다.
  99fffe6458c0adfe ec038d6ed017213d A51: 백분율을 절대 개수로 환산할 때는 올림한다.
  2c090acfda42b865 b00b5a67347c04f2 A9: 기본값은 25%이다.
  6f0b556dc0b87cee bcde3f717a9de7b3 A27A6A113: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때, 이전 파드와 새 파드의 총수가 의도한 파드 수의 130%를 초과하지 않는 범위에서 새 레플리카셋을 즉시 스케일 업할 수 있다.'
  76909a79c827edaa 64cb046d596e707e A27A6A103: 이전 파드가 종료되면 새 레플리카셋을 더 스케일 업할 수 있으며, 업데이트하는 동안 실행 중인 파드의 총수는 항상 의도한 파드 수의 130% 이하로 유지된다.
io.k8s.api.apps.v1.RollingUpdateDeployment/maxUnavailable:
- fb6cabd259dbff45 A56: 업데이트하는 동안 사용 불가 상태로 둘 수 있는 파드의 최대 개수이다.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  bf18d77817dd6cb5 a761b6e6a6fe6da3 A53: 백분율을 절대 개수로 환산할 때는 내림한다.
  89bf4ea986901293 86e435c50852d00a A13A2A6: MaxSurge가 0이면 이 값은 0일 수 없다.
  9641802206283489 b00b5a67347c04f2 A9: 기본값은 25%이다.
  025e59619dc25a03 e844779dbdeb7620 A27A6A69: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때 이전 레플리카셋을 의도한 파드 수의 70%가 될 때까지 즉시 스케일 다운할 수 있다.'
  6f20b6d84334a85a 0cfe4315f68ae67e A21A6A49A6A90: 새 파드가 준비되면 이전 레플리카셋을 더 스케일 다운하고 이어서 새 레플리카셋을 스케일 업할 수 있으며, 업데이트하는 동안 사용 가능한 파드의 총수는 항상 의도한 파드 수의 70% 이상으로 유지된다.
- 0fbe90e6b0c742ea 3A69: 업데이트하는 동안 사용 불가 상태로 둘 수 있는 파드의 최대 개수이다.
  48a2ccb375cfa4f3 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  23c5c07490e21cc7 a761b6e6a6fe6da3 A53: 백분율을 절대 개수로 환산할 때는 내림한다.
  e2549f9ddeb9f96f 86e435c50852d00a A13A2A6: MaxSurge가 0이면 이 값은 0일 수 없다.
  c2598ef97596b2ac b00b5a67347c04f2 A9: 기본값은 25%이다.
  113d63d4879dd469 e844779dbdeb7620 A27A6A69: '예: 이 값을 30%로 설정하면 롤링 업데이트가 시작될 때 이전 레플리카셋을 의도한 파드 수의 70%가 될 때까지 즉시 스케일 다운할 수 있다.'
  6e00e213bfdaebdf 0cfe4315f68ae67e A21A6A49A6A90: 새 파드가 준비되면 이전 레플리카셋을 더 스케일 다운하고 이어서 새 레플리카셋을 스케일 업할 수 있으며, 업데이트하는 동안 사용 가능한 파드의 총수는 항상 의도한 파드 수의 70% 이상으로 유지된다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy:
- b2b0cab503beaddd A6A5A7A2A38A6A5A7A2A7A3: RollingUpdateStatefulSetStrategyType의 파라미터를 전달하는 데 사용한다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/maxUnavailable:
- fb6cabd259dbff45 A56: 업데이트하는 동안 사용 불가 상태로 둘 수 있는 파드의 최대 개수이다.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  7c43714a0b0787bb ec038d6ed017213d A51: 백분율을 절대 개수로 환산할 때는 올림한다.
  6997a1d75dbac96b 08261490494b9ab9 A11: 이 값은 0일 수 없다.
  0b11604c74af8b81 0b370f0837de1e0a A9: 기본값은 1이다.
  9517812f610d7771 910b64bfaba45003 A40: 베타 필드이며 기본적으로 활성화되어 있다.
  026746107e266aeb 6e18e8ff3ac6ecb2 A35A7: 이 필드는 0부터 Replicas-1까지의 모든 파드에 적용된다.
  0c6a981373c7241f 2a909c8201c1aaed A46A29A2A10: 즉, 0부터 Replicas-1까지의 파드 중 사용할 수 없는 파드가 있으면 MaxUnavailable 계산에 포함된다.
  6643e92188e0918f 4ee81e17db41b8c2 A35A6A7A9A5: 이 설정은 podManagementPolicy가 OrderedReady이면 효과가 없을 수 있다.
  0474d16781c6ab07 398158d7b021cf01 A54: 이 정책에서는 파드가 항상 한 번에 하나씩 생성되고 준비된다.
- fb6cabd259dbff45 A56: 업데이트하는 동안 사용 불가 상태로 둘 수 있는 파드의 최대 개수이다.
  b2293d36a4fa4e90 fda936a3eb2c8efd A55: '절대 개수(예: 5) 또는 의도한 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  7c43714a0b0787bb ec038d6ed017213d A51: 백분율을 절대 개수로 환산할 때는 올림한다.
  6997a1d75dbac96b 08261490494b9ab9 A11: 이 값은 0일 수 없다.
  0b11604c74af8b81 0b370f0837de1e0a A9: 기본값은 1이다.
  639d776d5f13285e 93431a8230b70f1f A58A2A10A7A9: 알파 필드이며 MaxUnavailableStatefulSet 기능을 활성화한 서버에서만 적용된다.
  d45cd2c8986ec41a 6e18e8ff3ac6ecb2 A35A7: 이 필드는 0부터 Replicas-1까지의 모든 파드에 적용된다.
  6f347c4c6c6f998b 2a909c8201c1aaed A46A29A2A10: 즉, 0부터 Replicas-1까지의 파드 중 사용할 수 없는 파드가 있으면 MaxUnavailable 계산에 포함된다.
- 0fbe90e6b0c742ea 3A69: 업데이트하는 동안 사용 불가 상태로 둘 수 있는 파드의 최대 개수이다.
  a8fdc8a9af3e336c 906cbe32851acd84 A64: '절대 개수(예: 5) 또는 업데이트 범위의 파드 수 대비 백분율(예: 10%)로 지정할 수 있다.'
  13aaa23d250c148a a761b6e6a6fe6da3 A53: 백분율을 절대 개수로 환산할 때는 내림한다.
  2c2b391f269870d6 08261490494b9ab9 A11: 이 값은 0일 수 없다.
  7b74be390ac8af1f 0b370f0837de1e0a A9: 기본값은 1이다.
  70ea77bf79051f9f 910b64bfaba45003 A40: 베타 필드이며 기본적으로 활성화되어 있다.
  fc3be24bd6951668 06cc0cef6a6be3d8 A68A12A7: 이 필드는 업데이트 범위(순번이 Partition 이상 Replicas-1 이하)의 파드에만 적용된다.
  b22a3977ed4deb13 1e5a8abe075dbcdd A19A28A2A10: 순번이 Partition 미만인 사용 불가 파드는 MaxUnavailable 계산에 포함되지 않는다.
  94eb5c0a39dd2d96 23493df019c1672c A3A2A73A7A26: MaxUnavailable이 백분율이면 전체 레플리카가 아니라 이 업데이트 범위의 파드 수(Replicas - Partition)를 기준으로 계산한다.
  4e3d13833f45af84 4ee81e17db41b8c2 A35A6A7A9A5: 이 설정은 podManagementPolicy가 OrderedReady이면 효과가 없을 수 있다.
  7980e9d469ff52f0 398158d7b021cf01 A54: 이 정책에서는 파드가 항상 한 번에 하나씩 생성되고 준비된다.
io.k8s.api.apps.v1.RollingUpdateStatefulSetStrategy/partition:
- b01929e19e9eb221 A37A7A31: 업데이트할 때 스테이트풀셋을 나누는 기준이 되는 순번이다.
  6601ee880cac5d60 4d950b144d27f2f2 A37A9A18: 롤링 업데이트 중에는 순번 Replicas-1부터 Partition까지의 모든 파드가 업데이트된다.
  d466a1a295e2b20f 8b2938a9e7c0e37e A17A25: 순번 Partition-1부터 0까지의 모든 파드는 그대로 유지된다.
  2d2e1b09f60214aa 409e10ffa8267c19 A49: 카나리 배포에 유용하다.
  569229589f1920b7 1ac9a90043203f44 A16: 기본값은 0이다.
io.k8s.api.apps.v1.StatefulSet:
- 6217db126833c5b6 A7A46: 스테이트풀셋(StatefulSet)은 신원이 일관되게 유지되는 파드 집합을 나타낸다.
  27bf9a2d835fbec5 866cab96bce8bf07 A21: 신원은 다음과 같이 정의된다.
- 825e3af44c677e69 A6A12AAA11: '네트워크: 고정된 DNS 이름과 호스트네임 하나.'
- f0fca53f2cbce1c9 A6A5A5A16: '스토리지: 요청한 만큼의 VolumeClaim.'
- 1b06396ac9154760 A2A7A74: 스테이트풀셋은 같은 네트워크 신원이 항상 같은 스토리지 신원에 매핑되도록 보장한다.
io.k8s.api.apps.v1.StatefulSet/spec:
- 8578a3e4394e4dfd A45: 이 스테이트풀셋의 파드에 부여하려는 신원을 정의한다.
io.k8s.api.apps.v1.StatefulSet/status:
- 999aaee91261468e A25A9A7A2: 이 스테이트풀셋에 있는 파드의 현재 상태이다.
  60d64b669e9bc43d 00ff8fa043eac153 A39: 이 데이터에는 최신 상태가 다소 늦게 반영될 수 있다.
io.k8s.api.apps.v1.StatefulSetCondition:
- 0b37afed9066f4ab A7A2A54: 특정 시점의 스테이트풀셋 상태를 나타낸다.
io.k8s.api.apps.v1.StatefulSetCondition/type:
- e151d7f0848f0e48 A25: 스테이트풀셋 컨디션의 타입이다.
io.k8s.api.apps.v1.StatefulSetList/items:
- e00991091b774e51 A27: 스테이트풀셋 목록이다.
io.k8s.api.apps.v1.StatefulSetOrdinals:
- 3c27012523f8b24b A7A2A62A7A2: 이 스테이트풀셋에서 레플리카 순번을 지정하는 정책이다.
io.k8s.api.apps.v1.StatefulSetOrdinals/start:
- 03d9426b765ab8b7 49: 첫 번째 레플리카의 인덱스를 나타내는 숫자이다.
  b22b2b704b8faaae 2463d2f311831598 A132A7A11: '레플리카 이름의 번호를 기본값인 0 대신 다른 인덱스(예: 1)부터 매기거나, 한 스테이트풀셋에서 다른 스테이트풀셋으로 레플리카를 점진적으로 옮기는 과정을 조율하는 데 사용할 수 있다.'
  a8a7ec84e01a06c6 5541962f607934de A34: 설정하면 레플리카 인덱스의 범위는 다음과 같다.
- 795ab6c84a01d4c7 A16: 설정하지 않으면 기본값은 0이다.
  68b0236d614eb479 97f72e9ad31a50ca A29: 레플리카 인덱스의 범위는 다음과 같다.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy:
- 29bf7d09d4b91d94 A7A2A9A5A4A8A30AAA15A7A2A5A4A8: 스테이트풀셋의 VolumeClaimTemplates로 생성한 PVC에 적용하는 정책이다.
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenDeleted:
- daca4fcdbde15b61 A3A28AAA12A7A2A5A4A15A7A11: 스테이트풀셋이 삭제될 때 그 VolumeClaimTemplates로 생성한 PVC를 처리하는 방법을 지정한다.
  30b179eca7e4ca1c f927bc79beec8556 A17A11AAA18A7A10: 기본 정책인 `Retain`에서는 스테이트풀셋을 삭제해도 PVC에 영향이 없다.
  9a0e9c33fb18ee83 633313f3afeef6e7 A2A22AAA12: '`Delete` 정책에서는 해당 PVC가 삭제된다.'
io.k8s.api.apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy/whenScaled:
- 15d03aa723d072c2 A3A27AAA12A7A2A5A4A15A7A14: 스테이트풀셋이 스케일 다운될 때 그 VolumeClaimTemplates로 생성한 PVC를 처리하는 방법을 지정한다.
  092492fd46a09e95 e65d5c0a83362d38 A17A11AAA28: 기본 정책인 `Retain`에서는 스케일 다운해도 PVC에 영향이 없다.
  990c01ac74add36e 5131428e061e5cbd A2A30AAA48: '`Delete` 정책에서는 레플리카 수를 초과하는 파드의 PVC가 모두 삭제된다.'
io.k8s.api.apps.v1.StatefulSetSpec:
- 01d6c1efaf277d46 AA7A2A24A7A2: 스테이트풀셋의 명세이다.
io.k8s.api.apps.v1.StatefulSetSpec/minReadySeconds:
- a680f7ab6b080d4f A118: 새로 생성된 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  b125a20bf7747331 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
- 676e039e8f18247a 3A4A130: 새로 생성된 파드가 준비 상태를 유지해야 하는 최소 시간(초)으로, 이 시간 동안 비정상 종료된 컨테이너가 없어야 사용 가능한 파드로 간주된다.
  96b6af0df7955928 037b61c6f3e74bc4 A54: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.apps.v1.StatefulSetSpec/ordinals:
- f873dc1fdd50c0d4 47A7A2: 스테이트풀셋에서 레플리카 인덱스를 매기는 방식을 제어한다.
  413adb43385ab396 b2be4e294395e61c A114: 기본적으로 첫 번째 레플리카에 인덱스 "0"을 지정하고, 레플리카가 추가로 요청될 때마다 인덱스를 1씩 늘린다.
io.k8s.api.apps.v1.StatefulSetSpec/persistentVolumeClaimRetentionPolicy:
- 20d2d16d3f62e783 10A5A4A8A67A4A8: volumeClaimTemplates로 생성된 퍼시스턴트볼륨클레임의 라이프사이클을 정의한다.
  efd5dd3ae2221929 f28e1084df879d0e A82: 기본적으로 모든 퍼시스턴트볼륨클레임은 필요에 따라 생성되며 수동으로 삭제할 때까지 보존된다.
  390dcd5693a17ee4 dbeaa36b50db314d A135: 이 정책을 사용하면 라이프사이클을 바꿀 수 있는데, 예를 들어 스테이트풀셋이 삭제되거나 스케일 다운으로 파드가 제거될 때 해당 퍼시스턴트볼륨클레임을 삭제할 수 있다.
io.k8s.api.apps.v1.StatefulSetSpec/podManagementPolicy:
- af40ba20bfea9c1f 3A9A91: 처음 스케일 업할 때, 노드의 파드를 교체할 때, 스케일 다운할 때 파드를 생성하는 방식을 제어한다.
  3c219e4f19d5263c 6d35444f4c8d6e2f A17A6A112: 기본 정책인 `OrderedReady`에서는 파드를 오름차순(pod-0, pod-1 순)으로 생성하며, 컨트롤러는 각 파드가 준비될 때까지 기다린 후 다음으로 넘어간다.
  b6a81d4e55199d95 bac15e7f55258a10 A49: 스케일 다운할 때는 반대 순서로 파드를 제거한다.
  9fe9716de5f86f7b b2b23880543485e7 A21A109: 또 다른 정책인 `Parallel`에서는 기다리지 않고 의도한 규모에 맞게 파드를 병렬로 생성하며, 스케일 다운할 때는 모든 파드를 한 번에 삭제한다.
- fcb6d85f760d5960 137: 스케일 업할 때는 항상 오름차순으로 파드를 생성하고 스케일 다운할 때는 항상 내림차순으로 처리하며, 앞선 파드가 준비되거나 종료되어야 다음으로 넘어간다.
  e73039deeb3b6d4a b2ceec4f61f710fc A33: 파드는 한 번에 최대 하나만 변경된다.
- 14fbf6db5f9ae1f1 117: 스테이트풀셋의 레플리카 수가 변경되는 즉시 파드를 생성하고 삭제하며, 파드가 준비되거나 종료를 마칠 때까지 기다리지 않는다.
io.k8s.api.apps.v1.StatefulSetSpec/replicas:
- f7712cd170bec1a2 46A7: 지정한 Template으로 만들려는 레플리카 수이다.
  f412ad0c8543ea22 8915459085f405ba A59A55: 같은 Template으로 만든 인스턴스라는 점에서 레플리카이지만, 저마다 일관된 신원을 유지한다.
  2b359231ca7a6f0e a95636e8707b5ece A22: 지정하지 않으면 기본값은 1이다.
io.k8s.api.apps.v1.StatefulSetSpec/revisionHistoryLimit:
- f45511ca1c26e7ef 8A6A58A7A18: 스테이트풀셋의 리비전 이력에 유지할 리비전의 최대 개수이다.
  585d6086c10fb2a2 ae7ea1b05e064b9b A72A7A2A10: 리비전 이력은 현재 적용된 StatefulSetSpec 버전을 제외한 모든 리비전으로 구성된다.
  d6dd8afba68305e7 763a26a99bbd71b1 A16: 기본값은 10이다.
io.k8s.api.apps.v1.StatefulSetSpec/selector:
- 2d23e26b2579743e 59: 파드를 선택하는 레이블 쿼리로, 선택된 파드 수가 레플리카 수와 일치해야 한다.
  63d91f16a4d5ceb4 e8e7e8da5f8598e7 A31: 이 셀렉터는 파드 템플릿의 레이블과 일치해야 한다.
  1edcbe1559a489c9 29fd5591c690d415 A82: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors'
io.k8s.api.apps.v1.StatefulSetSpec/serviceName:
- bd15ed52c0e7faa5 7A39A7A2: 이 스테이트풀셋을 관리하는 서비스의 이름이다.
  a2353654a9f58daa 2064fe421a0775bd A28A7A47: 이 서비스는 스테이트풀셋보다 먼저 존재해야 하며, 스테이트풀셋의 네트워크 신원을 담당한다.
  4b1f9f272f48461f 8797877bb969c509 A6AAA53A61A7A12: 파드에는 pod-specific-string.serviceName.default.svc.cluster.local 패턴을 따르는 DNS/호스트네임이 부여되며, 여기서 "pod-specific-string"은 스테이트풀셋 컨트롤러가 관리한다.
io.k8s.api.apps.v1.StatefulSetSpec/template:
- aa99eb8b66195488 88: 레플리카 부족이 감지되면 생성할 파드를 정의하는 오브젝트이다.
  6ba57a55b9b2c45a 43f7e16b6212321c A21A7A17A45A7A2: 스테이트풀셋이 만들어 내는 각 파드는 이 Template을 따르지만, 스테이트풀셋의 나머지 파드와 구별되는 고유한 신원을 지닌다.
  a44d74ab098d604c 2818b4a6575d82e1 A53: 각 파드의 이름은 <statefulsetname>-<podindex> 형식으로 지정된다.
  4c128c6c059dfd53 afb4847d0a9619c7 A16A7A40: 예를 들어 이름이 "web"인 스테이트풀셋에서 인덱스 번호가 "3"인 파드의 이름은 "web-3"이 된다.
  404fa762f28750d8 b1cf055c4386493a A32A12A5: 허용되는 template.spec.restartPolicy 값은 "Always"뿐이다.
io.k8s.api.apps.v1.StatefulSetSpec/updateStrategy:
- 19446bf3ece9ef13 6A19A7A2A5A33A8A7A23A7: Template이 수정되었을 때 스테이트풀셋의 파드를 업데이트하는 데 사용할 StatefulSetUpdateStrategy이다.
io.k8s.api.apps.v1.StatefulSetSpec/volumeClaimTemplates:
- cf2e84e484633c73 6A4A52: 파드가 참조할 수 있는 클레임의 목록이다.
  c61533f9078d5ad1 24b00c2b4f65e5d4 A2A7A96: 스테이트풀셋 컨트롤러는 파드의 신원이 유지되도록 네트워크 신원을 클레임에 매핑한다.
  4f772243ad00dd01 38a76a836285f6d0 A57A31: 이 목록의 각 클레임은 템플릿의 컨테이너 중 적어도 한 곳에 같은 이름의 volumeMount가 있어야 한다.
  1f6ad194181c482d 67f5baaa4cec9af7 A72: 이 목록의 클레임은 템플릿에 있는 같은 이름의 볼륨보다 우선한다.
io.k8s.api.apps.v1.StatefulSetStatus/availableReplicas:
- 3c5ec85604981efb A43A4A31: 이 스테이트풀셋의 대상 파드 중 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 총수이다.
- 0e5184247d2e97e8 9A65A4A20A7A2: 이 스테이트풀셋의 대상 파드 중 종료 중이 아니고 사용 가능한(minReadySeconds 이상 준비 상태인) 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/collisionCount:
- bca9b0a5a1e73422 9A36A7A2: 스테이트풀셋의 해시 충돌 횟수이다.
  7e694f0a6ac654f6 a96346792d8f09bd A2A7A93A9A7: 스테이트풀셋 컨트롤러는 최신 컨트롤러리비전의 이름을 만들 때 이 필드를 사용하여 충돌을 피한다.
io.k8s.api.apps.v1.StatefulSetStatus/conditions:
- c6048d1c0e7ee5e7 A66: 스테이트풀셋의 현재 상태를 가장 최근에 관측한 결과이다.
- 6db18fc89bf11448 48A7A15: 스테이트풀셋의 현재 상태를 가장 최근에 관측한 결과의 목록이다.
io.k8s.api.apps.v1.StatefulSetStatus/currentReplicas:
- 4c9e33ea98ca8f2d 7A20A15A7A19A7A27A7: currentRevision이 가리키는 스테이트풀셋 버전으로 스테이트풀셋 컨트롤러가 생성한 파드 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/currentRevision:
- 904dbed4b3ec3bfd 7A41A7A16A23A7: 비어 있지 않으면 [0,currentReplicas) 구간의 파드를 생성하는 데 사용된 스테이트풀셋의 버전을 나타낸다.
io.k8s.api.apps.v1.StatefulSetStatus/observedGeneration:
- 90a052d2c52b86ba 8A49A7A2: 가장 최근에 관측한 이 스테이트풀셋의 세대이다.
  5526e5d40f744d87 c10a0e92027c10b4 A17A7A42AAAA5: 스테이트풀셋이 변경될 때 API 서버가 업데이트하는 세대 값에 해당한다.
io.k8s.api.apps.v1.StatefulSetStatus/readyReplicas:
- d5d7ba8e1ab02cea 5A38A7A7A4A8: 이 스테이트풀셋용으로 생성된 파드 중 Ready 컨디션을 충족하는 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/replicas:
- 31ad5a0a0287d830 21A15A7A12: 스테이트풀셋 컨트롤러가 생성한 파드의 수이다.
io.k8s.api.apps.v1.StatefulSetStatus/updateRevision:
- a4fe3b832e913302 6A41A7A16A31A15: 비어 있지 않으면 [replicas-updatedReplicas,replicas) 구간의 파드를 생성하는 데 사용된 스테이트풀셋의 버전을 나타낸다.
- df52e2765e968a62 6A31A7A16A31A15: '[replicas-updatedReplicas,replicas) 구간의 파드를 생성하는 데 사용된 스테이트풀셋의 버전을 나타낸다.'
io.k8s.api.apps.v1.StatefulSetStatus/updatedReplicas:
- b26142c5de2594b1 7A20A15A7A19A7A26A7: updateRevision이 가리키는 스테이트풀셋 버전으로 스테이트풀셋 컨트롤러가 생성한 파드 수이다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy:
- 3c9ce430d88ac150 A7A2A5A34A7A35: 스테이트풀셋 컨트롤러가 업데이트에 사용할 전략이다.
  b3f973de64268d59 fe73f04edea24831 A82: 지정한 전략으로 업데이트하는 데 필요한 추가 파라미터도 모두 포함한다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/rollingUpdate:
- a908dd96712366db A6A38A5A6A5A7A2A7A3: Type이 RollingUpdateStatefulSetStrategyType일 때 파라미터를 전달하는 데 사용한다.
io.k8s.api.apps.v1.StatefulSetUpdateStrategy/type:
- baae3e50d1c493d5 A24A7A2A5A7: StatefulSetUpdateStrategy의 타입을 나타낸다.
  c50e320bc827aba6 13c94e3cd4eb94dd A8A6A5: 기본값은 RollingUpdate이다.
- 03125686f346c503 25: 레거시 방식으로 동작한다.
  31c15f8e314ead0c 1acdbe067b248740 A50: 버전 추적과 순차적 롤링 재시작이 비활성화된다.
  59b3d502ff3bd341 0e19ed416dcc4263 A22A7A2A29: 파드를 수동으로 삭제하면 StatefulSetSpec에 따라 다시 생성된다.
  2317bd3dd6aded23 219622cd539e0a35 A79A7A10A7: 이 전략으로 스케일링하면 스테이트풀셋의 currentRevision이 나타내는 명세 버전을 따른다.
- 62db75d23512a662 37A8A7A18A7A21: 스테이트풀셋의 모든 파드에 스테이트풀셋의 순서 제약 조건에 따라 업데이트를 적용한다.
  b6ce5623e161220e 982c49d4cf750b43 A48A57A7A9A7: 이 전략으로 스케일링하면 새 파드는 스테이트풀셋의 updateRevision이 나타내는 명세 버전으로 생성된다.
- d00396764a86abd8 30: 순서에 따른 롤링 재시작을 비활성화한다.
  0752ca9e7a932cc1 212d159188d68cc7 A78A7A10A17A7: 버전 추적은 가능한 범위에서 수행되며, 컨트롤러는 스테이트풀셋의 currentRevision이 최종적으로 updateRevision에 수렴하도록 시도한다.
  b77361fd4c50cf1d 0e19ed416dcc4263 A22A7A2A29: 파드를 수동으로 삭제하면 StatefulSetSpec에 따라 파드가 다시 생성된다.
  c9e1279fd2aa1fa3 982c49d4cf750b43 A48A57A7A9A7: 이 전략으로 스케일링 작업을 수행하면 새 파드는 스테이트풀셋의 updateRevision이 나타내는 명세 버전으로 생성된다.
- c01a0b950fc75b00 93: 새 리비전의 파드를 하나라도 생성하기 전에 기존 파드를 모두 삭제하고 완전히 종료한다.
  2931ecc2ac54d21d 7e3c44a1e1bb84b6 A31A24: 따라서 이전 리비전의 파드와 새 리비전의 파드가 동시에 실행되는 일이 없다.
  01a97a9bcb1db8e0 5d139542289a48f4 A33A7A2A7A18: 베타 타입이며 StatefulSetRecreateStrategy 기능 게이트를 활성화해야 한다.
  9dcfa72987c142c9 5a7638560396fc4f A13A112: 기능 게이트가 활성화되어 있으면 Recreate 전략으로 전환할 수 있으며, 이 전략에서 다른 업데이트 전략으로 전환할 수도 있다.
  d7b1b5b0aa98de7f 2b62bc031f763b39 7A3A7A2A7A7: +featureGate=StatefulSetRecreateStrategy
- c01a0b950fc75b00 93: 새 리비전의 파드를 하나라도 생성하기 전에 기존 파드를 모두 삭제하고 완전히 종료한다.
  2931ecc2ac54d21d 7e3c44a1e1bb84b6 A31A24: 따라서 이전 리비전의 파드와 새 리비전의 파드가 동시에 실행되는 일이 없다.
  ec9190c7b96d64a7 640d19953234c50a A35A7A2A7A18: 알파 타입이며 StatefulSetRecreateStrategy 기능 게이트를 활성화해야 한다.
  f163df93d73c7f82 5a7638560396fc4f A13A112: 기능 게이트가 활성화되어 있으면 Recreate 전략으로 전환할 수 있으며, 이 전략에서 다른 업데이트 전략으로 전환할 수도 있다.
  e724f0e3c2bee92c 2b62bc031f763b39 7A3A7A2A7A7: +featureGate=StatefulSetRecreateStrategy
