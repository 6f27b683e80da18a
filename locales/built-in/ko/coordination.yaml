# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.coordination.v1.Lease:
- a1b83f2b83c7770d: Lease는 리스 개념을 정의한다.
io.k8s.api.coordination.v1.Lease/spec:
- dcd1d399f83e8d29: spec은 리스의 명세를 담는다.
  bb30df2f3ff58c06: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.coordination.v1.LeaseSpec:
- 59321a929089db1e: LeaseSpec은 리스의 명세이다.
io.k8s.api.coordination.v1.LeaseSpec/acquireTime:
- 1cc5d33cbb2fc274: acquireTime은 현재 리스를 획득한 시각이다.
io.k8s.api.coordination.v1.LeaseSpec/holderIdentity:
- 98ad7190714dc091: holderIdentity는 현재 리스 보유자의 신원을 담는다.
  47e0acf088357f99: 조정된 리더 선출(Coordinated Leader Election)을 사용하면 보유자의 신원은 선출된 LeaseCandidate.metadata.name 필드와 같아야 한다.
io.k8s.api.coordination.v1.LeaseSpec/leaseDurationSeconds:
- 867f3824c8c91eee: leaseDurationSeconds는 리스의 후보가 리스를 강제로 획득하기 위해 기다려야 하는 기간이다.
  8a08e85d555d7bbb: 마지막으로 관측된 renewTime의 시각을 기준으로 측정된다.
io.k8s.api.coordination.v1.LeaseSpec/leaseTransitions:
- 78f337e4e731083f: leaseTransitions는 리스가 보유자 간에 전환된 횟수이다.
io.k8s.api.coordination.v1.LeaseSpec/preferredHolder:
- 18cf273eba3ffe42: PreferredHolder는 리스에 더 적합한 보유자가 있으므로 리스를 내놓아야 한다는 것을 리스 보유자에게 알린다.
  500da911c7463d28: 이 필드는 Strategy도 설정된 경우에만 설정할 수 있다.
io.k8s.api.coordination.v1.LeaseSpec/renewTime:
- 338b9f39956e2da1: renewTime은 리스의 현재 보유자가 리스를 마지막으로 업데이트한 시각이다.
io.k8s.api.coordination.v1.LeaseSpec/strategy:
- 93f0d9d7d9e19b0f: Strategy는 조정된 리더 선출에서 리더를 고르는 전략을 나타낸다.
  553d579a456f4083: 이 필드를 지정하지 않으면 이 리스에는 활성화된 조정이 없다.
  689d7f9489323ea4: (알파) 이 필드를 사용하려면 CoordinatedLeaderElection 기능 게이트를 활성화해야 한다.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/leaseName:
- b7a85b2af6cb4f18: LeaseName은 이 후보가 차지하려고 경쟁하는 리스의 이름이다.
  bbf23e7cc09e052a: 이 필드는 변경할 수 없다.
io.k8s.api.coordination.v1beta1.LeaseCandidate:
- e688a280cf79d940: LeaseCandidate는 리스 오브젝트의 후보를 정의한다.
  e135eabf56103048: 후보는 조정된 리더 선출이 후보 목록에서 가장 적합한 리더를 고를 수 있도록 생성된다.
io.k8s.api.coordination.v1beta1.LeaseCandidateList:
- efdbbc518327ad20: LeaseCandidateList는 리스 오브젝트의 목록이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec:
- 1d9907de6a80cab3: LeaseCandidateSpec은 리스의 명세이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/binaryVersion:
- cdfc2ed5e34c64af: BinaryVersion은 바이너리 버전이다.
  1c3a97601c657b3e: 앞에 `v`가 없는 semver 형식이어야 한다.
  264a17c93a7481ec: 이 필드는 필수이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/emulationVersion:
- ecb49555b19cc531: EmulationVersion은 에뮬레이션 버전이다.
  184c529db03f584c: 앞에 `v`가 없는 semver 형식이어야 한다.
  1480e4b502dc4581: EmulationVersion은 BinaryVersion 이하여야 한다.
  2e53aec5ef80fdc8: 이 필드는 전략이 "OldestEmulationVersion"일 때 필수이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/leaseName:
- b7a85b2af6cb4f18: LeaseName은 이 후보가 차지하려고 경쟁하는 리스의 이름이다.
  7b588c63bc702b11: 이 필드에 대한 제한은 Lease.name과 같다.
  b86c3ceaf895eaf9: 여러 리스 후보가 같은 Lease.name을 참조할 수 있다.
  841bae638bc6ff98: 이 필드는 변경할 수 없다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/pingTime:
- ce02a85feb27ccad: PingTime은 서버가 LeaseCandidate에 갱신을 마지막으로 요청한 시각이다.
  b52fc1e497785b0a: 이 요청은 자격을 잃은 LeaseCandidate가 있는지 확인하기 위해 리더 선출 중에만 이루어진다.
  a0cf3464fe363393: PingTime이 업데이트되면 LeaseCandidate는 RenewTime을 업데이트하여 응답한다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/renewTime:
- 6d263a57ac81d9b8: RenewTime은 LeaseCandidate가 마지막으로 업데이트된 시각이다.
  07320ca4adf21c1a: 리스에 리더 선출이 필요할 때마다 PingTime 필드가 업데이트되어, RenewTime을 업데이트해야 함을 LeaseCandidate에 알린다.
  5955052abd81a1c4: 또한 예전 LeaseCandidate 오브젝트는 마지막 갱신 후 몇 시간이 지나면 가비지 컬렉션된다.
  9f327739129ef8d8: 여전히 활성 상태인 LeaseCandidate가 가비지 컬렉션되지 않도록 PingTime 필드는 정기적으로 업데이트된다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/strategy:
- 77d9ffb6b323a404: Strategy는 조정된 리더 선출이 리더를 고르는 데 사용할 전략이다.
  34744c85d72d5052: 같은 리스의 여러 후보가 서로 다른 전략을 반환하면 BinaryVersion이 가장 최신인 후보가 제공한 전략이 사용된다.
  a1592eece11fdb53: 그래도 충돌이 있으면 이는 사용자 오류이며, 해결될 때까지 조정된 리더 선출은 그 리스를 운용하지 않는다.
