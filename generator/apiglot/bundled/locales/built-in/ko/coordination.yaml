# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.coordination.v1.Lease:
- 72e75ef32f04ef21 A24: 리스(Lease)는 임대라는 개념을 정의한다.
io.k8s.api.coordination.v1.Lease/spec:
- cfdebd1b271b475a 33A4: 리스의 명세를 담는다.
  8ee2f149247a476a 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.coordination.v1.LeaseSpec:
- afa0e9eee0c9ec7f A4A22A4: 리스의 명세이다.
io.k8s.api.coordination.v1.LeaseSpec/acquireTime:
- 3f3fdc571ad45175 7A40: 현재 리스를 획득한 시각이다.
io.k8s.api.coordination.v1.LeaseSpec/holderIdentity:
- ab5d6f910204dde5 6A52: 현재 리스 보유자의 신원이다.
  26a35a032e50d280 982fe8b04acf699d A1A10A5A53A4A25: 코디네이션 기반 리더 선출을 사용하면 보유자의 신원은 선출된 후보의 LeaseCandidate.metadata.name 필드와 같아야 한다.
io.k8s.api.coordination.v1.LeaseSpec/leaseDurationSeconds:
- 98d9c3d58449fdc9 5A7A66: 리스 후보가 리스를 강제로 획득하기 전에 기다려야 하는 시간이다.
  87d8866f74c8b2c8 e575b27293598b29 A46A3: 마지막으로 관측한 renewTime을 기준으로 측정한다.
io.k8s.api.coordination.v1.LeaseSpec/leaseTransitions:
- 02a63e8e9ad6a571 5A56: 리스 보유자가 바뀐 횟수이다.
io.k8s.api.coordination.v1.LeaseSpec/preferredHolder:
- 42d8da55ecf9247e A8A77: 더 적합한 보유자가 있으니 리스를 넘겨야 한다고 현재 보유자에게 알린다.
  27c69eb764f3c4e4 021db4d9fd58aa19 A22A16: 이 필드는 Strategy도 설정된 경우에만 설정할 수 있다.
io.k8s.api.coordination.v1.LeaseSpec/renewTime:
- 4de2b9a2c7b185d2 5A60: 리스의 현재 보유자가 리스를 마지막으로 업데이트한 시각이다.
io.k8s.api.coordination.v1.LeaseSpec/strategy:
- 4e906dc170a7a9b9 A74: 코디네이션 기반 리더 선출에서 리더를 고르는 전략이다.
  98bd7edbf618a968 ba0f0fc74aa26da5 A62: 지정하지 않으면 이 리스에는 코디네이션이 적용되지 않는다.
  a5317b8db9c01c4d ea1729a07792f0cf A4A24A10A5A29: (알파) 이 필드를 사용하려면 CoordinatedLeaderElection 기능 게이트를 활성화해야 한다.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/leaseName:
- af4d1be8aabf2249 A4A55: 이 후보가 차지하려고 경쟁하는 리스의 이름이다.
  fff3d82d9eff0283 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/strategy:
- 15e900a45beb25c1 A75: 코디네이션 기반 리더 선출에서 리더를 고르는 데 사용할 전략이다.
  28c1a93226ef5a0d 0dce761119e4121a A29A75A5A16: 같은 리스의 여러 후보가 서로 다른 전략을 반환하면 BinaryVersion이 최신인 후보의 전략을 사용한다.
  4805b58dcebccf42 4361fa39d823e8e6 A82A17: 그래도 충돌하면 사용자 오류이며, 충돌이 해결될 때까지 그 리스에서는 코디네이션 기반 리더 선출이 동작하지 않는다.
  c06398e58e524177 ea1729a07792f0cf A4A24A10A5A29: (알파) 이 필드를 사용하려면 CoordinatedLeaderElection 기능 게이트를 활성화해야 한다.
io.k8s.api.coordination.v1beta1.LeaseCandidate:
- 01537bfe5035156b A4A29A10: 리스캔디데이트(LeaseCandidate)는 리스 오브젝트의 후보를 정의한다.
  072bb7a8d696b792 61533cf48708b834 A96: 후보를 생성해 두면 코디네이션 기반 리더 선출 과정에서 목록에 있는 가장 적합한 후보가 리더로 뽑힌다.
io.k8s.api.coordination.v1beta1.LeaseCandidateList:
- 75d7f126caa4f617 A4A8A12A11: 리스 목록이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec:
- 1f8a3ecc7058bb06 A4A8A22A4: 리스의 명세이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/binaryVersion:
- 2da7a007923c9ca6 A5A24: 바이너리 버전이다.
  4479b2921796a0bc 4655106ed91c55f9 A37: 앞에 `v`가 없는 semver 형식이어야 한다.
  2be72b69a66fe40b 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/emulationVersion:
- 05c0b52c9708d1b5 A8A27: 에뮬레이션 버전이다.
  86c620098615c74a 4655106ed91c55f9 A37: 앞에 `v`가 없는 semver 형식이어야 한다.
  a3de8fff02320f08 e2d888e3afa06f34 A8A29A5A6: EmulationVersion은 BinaryVersion 이하여야 한다.
  3650da14f916012f bcd2db7836fe2024 A32A5A8A6: 이 필드는 전략이 "OldestEmulationVersion"일 때 필수이다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/leaseName:
- af4d1be8aabf2249 A4A55: 이 후보가 차지하려고 경쟁하는 리스의 이름이다.
  ca41966c46c764df 7a91aae16a924277 A33A8: 이 필드의 제한 사항은 Lease.name과 같다.
  9f8d7face3c79d2d cbcd4f394baf3e0e A41A8: 여러 리스 후보가 같은 Lease.name을 참조할 수 있다.
  0fe1cb8ce0a1d32e b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/pingTime:
- 6176b023db919819 A3A44A4A15: 서버가 리스캔디데이트에 갱신을 마지막으로 요청한 시각이다.
  3fa424e445b5899e 843f8f0660942bdb A43A4A29: 이 요청은 자격을 잃은 리스캔디데이트가 있는지 확인하기 위한 것으로, 리더 선출 중에만 보낸다.
  f4a63caa2c139e78 87f6cca8814d9655 A3A3A15A4A29A4A3: PingTime이 업데이트되면 리스캔디데이트는 RenewTime을 업데이트하여 응답한다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/renewTime:
- f8c6c5592fb32101 A4A19A4A22: 리스캔디데이트가 마지막으로 업데이트된 시각이다.
  67a67a638ee8f6a0 939013bbb293b035 A7A30A3A30A4A31A4A3: 리스에서 리더를 선출해야 할 때마다 PingTime 필드를 업데이트하여 리스캔디데이트에 RenewTime을 업데이트하라고 알린다.
  1a5d869590c35b8e 236e1f61475cd092 A2A4A71: 또한 마지막 갱신 후 몇 시간이 지난 오래된 리스캔디데이트 오브젝트는 가비지 수집된다.
  987068daef15dc5c a004f434d0832a9f A2A3A66A4A9: 아직 활동 중인 리스캔디데이트가 가비지 수집되지 않도록 PingTime 필드를 정기적으로 업데이트한다.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/strategy:
- 15e900a45beb25c1 A75: 코디네이션 기반 리더 선출에서 리더를 고르는 데 사용할 전략이다.
  28c1a93226ef5a0d 0dce761119e4121a A29A75A5A16: 같은 리스의 여러 후보가 서로 다른 전략을 반환하면 BinaryVersion이 최신인 후보의 전략을 사용한다.
  4805b58dcebccf42 4361fa39d823e8e6 A82A17: 그래도 충돌하면 사용자 오류이며, 충돌이 해결될 때까지 그 리스에서는 코디네이션 기반 리더 선출이 동작하지 않는다.
