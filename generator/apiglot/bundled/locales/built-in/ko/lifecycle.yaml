# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.lifecycle.v1alpha1.Eviction:
- 10535dfe6d6ec15b A108: '이빅션(Eviction)은 축출 절차를 시작하며, 이 절차는 이상적으로는 .spec.target의 그레이스풀한 축출(예: 파드 종료)로 이어져야 한다.'
- 39760adb32cf05f9 A47A7A28A8: evictionrequest-controller는 모든 이빅션리퀘스트에 담긴 의도를 확인하여 이빅션으로 변환한다.
  35e6ef0941551db6 90453f813a980941 A11A16: 이 컨트롤러가 이빅션의 라이프사이클을 관리한다.
  0771bd39c3b9240a bcfb1c77ce22047d A77: 요청자는 요청을 철회한 후에도 .status.requesters에 남는다.
  36f3a8e3c2945dec 4bbb6bdc272f0bc3 A82: 같은 대상의 요청자가 모두 축출 의도를 철회하면 축출이 취소된다.
  2d2c03311a4a22d9 2c4b5c3d8725fd8c A6A7A25A36A45: 이 이빅션의 .spec.target에 해당하는 이빅션리퀘스트가 모두 제거되면 이 이빅션 오브젝트도 결국 가비지 수집된다.
- c771a6155215fe3c A31A24A15A9: 대상이 파드이면 .status.targetResponders는 파드의 .spec.evictionResponders를 바탕으로 채워진다.
- a4013b38730167df A144A7AAA27: 다른 응답자가 없고 대상이 파드이면, 마지막 기본 응답자인 imperative-eviction.k8s.io/evictor(우선순위 100)가 명령형 축출 API(pods/<name>/eviction 하위 리소스)로 파드를 축출한다.
- cded4b53afd71491 A105A19A9: 응답자는 .status.targetResponders에서 자신의 상태가 Active(state == Active)이면, 대상의 축출을 돕기 위해 .status로 상태를 확인하고 알려야 한다.
  13a0b10c9f539cad 5947675607f4d436 A8A128: 그 후 각 응답자는 .status.responders의 ResponderStatus 구조체를 주기적으로 업데이트하여 축출 절차의 진행 상황이나 완료 여부를 보고해야 한다.
  5c6b4fd229a752f5 3b6e2cc8c00f7620 A26A53A7AAA75: 축출 API에 정의된 하트비트 기한(현재 20분) 안에 .status.responders[].heartbeatTime이 업데이트되지 않으면 축출은 우선순위가 더 낮은 다음 응답자에게 넘어간다.
io.k8s.api.lifecycle.v1alpha1.Eviction/metadata:
- 44a42951bac614d4 82: evictionrequest-controller가 설정하는 .metadata.name은 정보 제공용일 뿐이며 바뀔 수 있다.
  13c1b492736b5c62 b36889bb31b97858 56: 대상을 정확히 식별하려면 .spec.target 필드를 사용해야 한다.
- 6f36f64b72fb0f0b 18: 'acme.io/foo: "requester"'
- 679c366c6bf86af8 27: 'acme.io/foo: "requester-responder"'
- 16f424dd0355ba24 18: 'acme.io/foo: "responder"'
- 676a0a7cc02fcb07 A107: 요청자와 응답자의 이름은 레이블 키로 사용되며, 다음 형식 중 하나로 이빅션의 레이블에 추가된다.
- a4a810183064cc76 A8A7A10A30: 사용할 수 있는 역할 레이블 값은 EvictionParticipantRole을 참고한다.
io.k8s.api.lifecycle.v1alpha1.Eviction/spec:
- 164370d87aa53b89 35: 이빅션의 명세를 정의한다.
  23e7f498b3778a64 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.lifecycle.v1alpha1.Eviction/status:
- 9d67be14982b7d07 58: 가장 최근에 관측한 이빅션의 상태이다.
  9604fbafb14e6382 9bd314fba2d1c1ac A48: 응답자와 evictionrequest-controller가 채운다.
  bc923b22c23a40c3 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.lifecycle.v1alpha1.EvictionList/items:
- 024c802c9e5d96fe 16A8: 이빅션 목록이다.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference:
- 854eead0a79d8cea A7A2A79: 같은 네임스페이스에서 참조 대상 파드를 찾기에 충분한 정보를 담는다.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference/name:
- f96ddf6305fa0286 15: 대상의 이름이다.
  671251d6770e14d0 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference/uid:
- ec41ed57cf4c166b 14: 대상의 UID이다.
  2f279b8283507352 b3de576b343404c2 A50AAAA8: 대상의 .metadata.uid에서 확인할 수 있으며 8-4-4-4-12 형식의 소문자 UUID이다.
  66e5d95085c81685 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequest:
- 5babb8cf19df1432 A7A95: '이빅션리퀘스트(EvictionRequest)는 .spec.target을 가능한 한 그레이스풀하게 축출(예: 파드 종료)하기 위한 요청을 정의한다.'
- 4bbb6bdc272f0bc3 A82: 같은 대상의 요청자가 모두 축출 의도를 철회하면 축출이 취소된다.
  43d0729e12941e80 cca30ee358a347bc A9A7A29: 이빅션리퀘스트를 삭제하는 것도 철회로 간주한다.
  536ee40987833e2d 26681a65f335c64f A6A7A41A37: 대상의 이빅션리퀘스트가 모두 제거되면 해당 이빅션도 결국 가비지 수집된다.
- 13038cc6e1803bcc 31A22: 쉽게 조회할 수 있도록 .spec.requester가 이빅션의 레이블로 설정된다.
- 39760adb32cf05f9 A47A7A28A8: evictionrequest-controller는 모든 이빅션리퀘스트에 담긴 의도를 확인하여 이빅션으로 변환한다.
- 7ab64b49ecdf1ab7 A35A7A10A17: 일반적으로 이빅션리퀘스트와 이빅션은 다대다 관계이다.
  7ac54ddf974ae2d4 40afa1fb62f14826 A28: 대상이 파드이면 다대일 관계이다.
- 2833cdeb898be6f3 A44: 대상마다 응답자 집합을 지정할 수 있다.
  8b890d42f9ead394 79f94d82c37646ba A82A26: 응답자는 축출 로직을 구현하는 주체로, 이빅션 오브젝트를 관측하고 진행 상황을 이빅션의 상태에 반영한다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequest/spec:
- b395748bb15ad29a 42: 축출 요청의 명세를 정의한다.
  cc7e627935eaf53c 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.lifecycle.v1alpha1.EvictionRequest/status:
- aaf1c007c5506459 65: 가장 최근에 관측한 축출 요청의 상태이다.
  e3a6c68423eb1ebc 3f352d57887df2f4 A89: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.lifecycle.v1alpha1.EvictionRequestList:
- 4caf20c597e5d7cf A7A6A18A7A16: 이빅션리퀘스트 목록이다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestList/items:
- 418fcaa1e6321266 16A7A7: 이빅션리퀘스트 목록이다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestPodReference:
- 0a8a661ed13a86b1 A7A6A2A79: 같은 네임스페이스에서 참조 대상 파드를 찾기에 충분한 정보를 담는다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec:
- 524a5a316701f9d1 A7A6A23A7A6: 이빅션리퀘스트의 명세이다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec/intent:
- 9d4e9ece5c08529e A73: Withdrawn은 요청자가 더 이상 대상의 축출을 원하지 않는다는 뜻이다.
  25dc0a6723ff461c 882e42c71d9b2aab A74: 같은 대상의 요청자가 모두 의도를 철회하면 축출이 취소된다.
  021d3dc8c2b6a5ae 4beacc9e4faefb20 A23: 취소의 결과는 다음과 같다.
- 2ce5df061b67f8a9 65A74A23A29A45A10A42: 요청자가 더 이상 대상의 축출을 원하지 않는다는 뜻이다. 같은 대상의 요청자가 모두 의도를 철회하면 축출이 취소된다. 취소의 결과는 다음과 같다. - Inactive 상태의 응답자는 앞으로도 실행되지 않는다. - Active 상태의 응답자는 축출을 취소해야 한다. - Completed 또는 Interrupted 상태의 응답자는 아무 조치도 취해서는 안 된다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec/requester:
- 8e086771809ebc59 A45: '도메인 접두사가 있는 유효한 키(예: "acme.io/foo")여야 한다.'
  4a70b241a51559d2 f5a61e99133d8a5f A40: 도메인 이름 *.k8s.io와 *.kubernetes.io는 예약되어 있다.
  b529fe28ed314c82 b78807a726f89d51 A30: 이 필드는 필수이며 변경할 수 없다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus:
- 7d4bc7e44adf4a30 A7A6A56: 마지막으로 관측한 축출 요청의 상태이다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus/conditions:
- e57b78b948d35ef2 A59A29: 축출에 실패한 후 새 Eviction 의도가 제출되면 이 컨디션은 재설정될 수 있다.
- 21cba835391f1c36 A7A27A5A8A39: 이빅션리퀘스트 고유의 컨디션은 TargetEvicted와 Failed이다(evictionrequest-controller가 관리한다).
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus/observedGeneration:
- 9dac74db868b994f 8A11A7A63: evictionrequest-controller가 관측한 이빅션리퀘스트의 .metadata.generation이다.
  407b0fbf2abe5121 96c1e6e670bc1fff A64: 관측된 세대 값은 음수일 수 없으며 늘릴 수만 있다.
  bd0a989a86e98715 824d263ed913edc6 A16: 최솟값은 1이다.
  a7f748cc1aaa8978 68d558b018802f93 A44: 이 필드는 evictionrequest-controller가 관리한다.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestTarget:
- ef7797323ceba5dd A7A6A52: 축출할 오브젝트의 참조를 담는다.
io.k8s.api.lifecycle.v1alpha1.EvictionSpec:
- 88c1dbdb221576a9 A7A23A7: 이빅션의 명세이다.
io.k8s.api.lifecycle.v1alpha1.EvictionSpec/target:
- b7c4589cd16a818d 59: '축출할 오브젝트(예: 파드)의 참조를 담는다.'
  71b50830c0ed4aaf b78807a726f89d51 A30: 이 필드는 필수이며 변경할 수 없다.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus:
- 11979a05759147ad A7A56: 마지막으로 관측한 축출 요청의 상태이다.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/conditions:
- 2b9500d9d5078f34 51: 축출 요청에 관한 정보를 담는다.
- 7e4a2e5f960becaf A36: conditions 목록의 최대 길이는 100이다.
- 13860136cf088483 A78: Failed는 축출 요청을 처리하는 축출 응답자가 더 이상 없다는 뜻이다.
  d8a31420b9545d3f 018e7a7c6230343e A95: '요청이 취소되었거나 어느 응답자도 대상을 축출(예: 파드 종료 또는 삭제)하지 못한 경우에 발생할 수 있다.'
- b23334c1880a9e42 A28A5A8A39: 이빅션 고유의 컨디션은 TargetEvicted와 Failed이다(evictionrequest-controller가 관리한다).
- 84e728d9b01150b8 A5A70: 'TargetEvicted는 대상이 축출되었다는 뜻이다(예: 파드가 종료되거나 삭제됨).'
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/observedGeneration:
- 01f90a16c6aaf2aa 8A11A64: evictionrequest-controller가 관측한 이빅션의 .metadata.generation이다.
  7dbf9f6326397549 96c1e6e670bc1fff A64: 관측된 세대 값은 음수일 수 없으며 늘릴 수만 있다.
  cdb685de77c7f31f 824d263ed913edc6 A16: 최솟값은 1이다.
  f3964968cba7df4a 68d558b018802f93 A44: 이 필드는 evictionrequest-controller가 관리한다.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/requesters:
- 68a2e600deb023c1 74: 대상의 축출을 요청한 엔티티를 식별하는 데 사용한다.
  7ce149801803fb82 f50f42f7bd10a32e A69: 모든 요청자가 축출 의도를 철회하면 축출이 취소된다.
- 98d8c2f1282d9811 A36: requesters 목록의 최대 길이는 100이다.
  ffe57e401469a470 aff196a8638dcd00 A34A34: 이 한도를 초과하면 의도가 Withdrawn인 요청자부터 제거해야 한다.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/responders:
- d160e742343100e2 67: 선언된 응답자별로 축출 절차의 진행 상태를 나타낸다.
- 0c54064757b86e65 A3A8A83: 각 ResponderStatus는 evictionrequest-controller가 초기화하고, 그 후에는 지정된 응답자가 관리한다.
- a6f8bf96403691eb A74A9: 응답자 목록은 .status.targetResponders와 길이 및 .name 필드가 같아야 한다.
  4f4e9feab6795071 9478157e11981cc9 A29A18A44: .targetResponders[].state가 Active인 응답자와 이름(.name)이 같은 항목만 업데이트해야 하며, 변경도 이 항목에만 허용된다.
  9183e0f00ae1b063 1d5c1f2e12d0c18e A36: 목록을 처음 초기화하는 것은 허용된다.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/targetResponders:
- 8f7bd20ebe902ce5 6A107: 차례가 되면 이 이빅션에 응답하여 대상의 그레이스풀한 축출을 도와야 하는 응답자를 참조한다.
  8fb0c4a0f3f4f5b8 ccdcc2811edc37fa A82A15A5A18: 응답자는 지정된 우선순위에 따라 차례로 선택되며, 선택되면 TargetResponder의 .state 필드가 Active 상태로 설정된다.
  3c409e0391e0c8ae c2e57c932750a119 A42: 액티브 응답자는 최대 1개만 허용된다.
  659770efdff67caa ad3a1205225786d9 A34A10A9A13: 각 응답자는 최종적으로 Interrupted, Canceled, Completed 상태 중 하나가 될 수 있다.
  db7931707a183c71 f9ec32e9396113e9 A64: 응답자는 이 상태를 확인하여 자신의 라이프사이클 단계에 맞게 동작해야 한다.
- f752726e9f117a92 A39A15A9: 대상이 파드이면 이 필드는 파드의 .spec.evictionResponders를 바탕으로 채워진다.
  470d5970aa427ce8 1a3ad3ff6499972f A55: 대상에 따라 기본 응답자가 목록에 추가될 수 있다.
- 584f0b17606eb5d8 A36: 응답자 목록의 최대 길이는 11이다.
  604b649e8493cdfd 2f5034b64c606d4c A43: 한번 설정하면 목록의 길이와 키를 변경할 수 없다.
  9d49a8453cbcb96c 68d558b018802f93 A44: 이 필드는 evictionrequest-controller가 관리한다.
- 23af0649abb045b1 86: 대상이 파드이면 우선순위가 100인 imperative-eviction.k8s.io/evictor 응답자가 목록에 추가된다.
  6776ad2394dda360 199c08d8a2887544 A22A7AAA27: 이 응답자는 명령형 축출 API(pods/<name>/eviction 하위 리소스)를 호출한다.
  0e622ed0538af870 8aeff38989d3eddc A25A2A9A36: PodDisruptionBudget이 파드 종료를 막을 수 있으므로 이 호출은 성공하지 못할 수도 있다.
  ed4a014325816e27 5c357969aef5f4c2 A53: 그러면 응답자 메시지를 업데이트하고 백오프를 적용하여 다시 시도한다.
- e9e3554ce6324c24 A16: '기본 응답자:'
io.k8s.api.lifecycle.v1alpha1.EvictionTarget:
- c4b491879afea6ba A7A52: 축출할 오브젝트의 참조를 담는다.
io.k8s.api.lifecycle.v1alpha1.EvictionTarget/pod:
- fdd7a6daa80844e1 51: 축출/종료 대상 파드를 참조한다.
  66e11f36bf5a6e0b 542ceb229ff12f50 A17A2A18A24: 파드그룹에 속한 파드(.spec.schedulingGroup이 설정된 파드)는 지원하지 않는다.
io.k8s.api.lifecycle.v1alpha1.Requester:
- c9689d013b45f024 A71: 대상의 축출을 요청한 엔티티를 식별하는 데 사용한다.
io.k8s.api.lifecycle.v1alpha1.Requester/intent:
- f8e614bc409bbfbd 62: 지정된 대상에 수행할 액션을 지정한다.
- 3bdcdc8abf9d53f2 A64: Eviction은 요청자가 대상의 축출을 원한다는 뜻이다.
- 9d4e9ece5c08529e A73: Withdrawn은 요청자가 더 이상 대상의 축출을 원하지 않는다는 뜻이다.
  d83fc2a93247f343 6472d0f5c8b547d3 A58: 모든 요청자가 의도를 철회하면 축출이 취소된다.
  830a530b7683c28f 4beacc9e4faefb20 A23: 취소의 결과는 다음과 같다.
- bfbbd0c4c3d87726 A29: Inactive 상태의 응답자는 앞으로도 실행되지 않는다.
- 59a472b69141d76a A10A42: Completed 또는 Interrupted 상태의 응답자는 아무 조치도 취해서는 안 된다.
- a72d6ecc5490650a A45: Active 상태의 응답자는 축출을 취소해야 한다.
- d3db0f85376451d6 57: 요청자가 대상의 축출을 원한다는 뜻이다.
- 38a0203d438c1d9c 65A58A23A29A45A10A42: 요청자가 더 이상 대상의 축출을 원하지 않는다는 뜻이다. 모든 요청자가 의도를 철회하면 축출이 취소된다. 취소의 결과는 다음과 같다. - Inactive 상태의 응답자는 앞으로도 실행되지 않는다. - Active 상태의 응답자는 축출을 취소해야 한다. - Completed 또는 Interrupted 상태의 응답자는 아무 조치도 취해서는 안 된다.
io.k8s.api.lifecycle.v1alpha1.Requester/name:
- 9056892f6dff90e2 67: 대상의 축출을 요청한 엔티티를 식별하는 데 사용한다.
- 8e086771809ebc59 A45: '도메인 접두사가 있는 유효한 키(예: "acme.io/foo")여야 한다.'
  90901983ecee46b2 dfa865d2a1542001 A36: 이 필드는 요청자마다 고유해야 한다.
  25e6e4dbc385b369 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus:
- a467bb08423c500b A8A70: 응답자가 맡은 축출 절차의 상태를 마지막으로 관측한 결과이다.
  8117f1a98e7f7e32 962d805e893bd9a4 A64: .name 필드에 지정된 응답자만 이 상태를 업데이트해야 한다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/completionTime:
- d02786635d902e98 10A26A43: 응답자가 축출 요청 처리를 멈춘 시각이다.
  7d6887a1553addc5 6dcaaf449bdd9de8 A135: '완료란 응답자가 축출 절차의 전부 또는 일부를 마쳤다는 뜻이며, 그 결과 대상이 축출되었을 수 있다(예: 파드 종료).'
  2086a920031a5ba2 a62a0fcaefadaabf A35: 설정할 때는 그 시점의 시각을 기록해야 한다.
  1993427f4b8c63d7 f124a21d22808965 A31: 이 필드는 한번 설정하면 변경할 수 없다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/expectedCompletionTime:
- bbac6d0f3b49bbd9 8A9A71: 응답자가 맡은 축출 절차 단계의 예상 종료 시각이다.
  14aa6429f44249c7 23b0efe81da369f9 A26: 과거 시각으로 설정할 수 없다.
  fe15e896f57474af 5f8e27bd31be80a1 A32: 예상할 수 없으면 생략해도 된다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/heartbeatTime:
- 865aae93a8ef784a 9A80: 응답자가 축출 절차를 진행 중이라고 마지막으로 보고한 시각이다.
  8213ebfcce6d246b a62a0fcaefadaabf A35: 설정할 때는 그 시점의 시각을 기록해야 한다.
  b9bb425deac98c3d 9ef2c0b96d9be51b A86: 컨트롤 플레인에 과부하가 걸리지 않도록 응답자는 하트비트를 20초에 한 번보다 자주 보내지 않는 것이 좋다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/message:
- 2c2c91c59594fec4 83: 응답자와 축출 절차의 상태에 관한 세부 정보를 사람이 읽을 수 있는 형태로 제공한다.
  39d48343fbd8ca1c 6ede358448d4afb7 A24: 최대 길이는 4000자이다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/name:
- 37b4c5e053f998e8 48A7: 이빅션에 대응하는 응답자를 식별하는 데 사용한다.
- 8e086771809ebc59 A45: '도메인 접두사가 있는 유효한 키(예: "acme.io/foo")여야 한다.'
  88dab1a7bee4c694 289ff1e96a5495eb A23A40: 이 필드는 쿠버네티스가 초기화하며 응답자마다 고유해야 한다.
  b1b11ba16cd3bce8 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/startTime:
- f67a772c3cb5c095 5A99: 이 응답자가 액티브로 지정되어 축출 요청 처리를 시작해야 하는 시각이다.
  e92748833088f8f9 a62a0fcaefadaabf A35: 설정할 때는 그 시점의 시각을 기록해야 한다.
  57c53b1c340f39f8 9baa51b90e6d703f A23A39: 이 필드는 응답자가 액티브 상태가 될 때 쿠버네티스가 초기화한다.
  fb822e448c5f468e f124a21d22808965 A31: 이 필드는 한번 설정하면 변경할 수 없다.
io.k8s.api.lifecycle.v1alpha1.TargetResponder:
- 64f44c0ad9e610ab A5A51A7: 이빅션에 대응할 응답자를 지정하는 데 사용한다.
  b59d2aea16746713 73fc740c3237130e A46A7AAA65: '응답자는 대상을 그레이스풀하게 축출(예: 파드 종료)할 수 있도록 축출 API로 상태를 확인하고 알려야 한다(.state 참고).'
io.k8s.api.lifecycle.v1alpha1.TargetResponder/name:
- 8e086771809ebc59 A45: '도메인 접두사가 있는 유효한 키(예: "acme.io/foo")여야 한다.'
  a11c15a1ff3d3b13 2c94503fe168faf6 A36: 이 필드는 응답자마다 고유해야 한다.
  c70b1c92c8bbfd49 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.lifecycle.v1alpha1.TargetResponder/priority:
- fbb58e46cbde1e5a A36: 최솟값은 0이고 최댓값은 100000이다.
  8cd87ad7dcf9e63c 8c42a3cf05a1d7c7 A47: 0-999 구간은 접미사가 *.k8s.io인 응답자용으로 예약되어 있다.
  5e47c7fa26580a2f b78807a726f89d51 A30: 이 필드는 필수이며 변경할 수 없다.
io.k8s.api.lifecycle.v1alpha1.TargetResponder/state:
- 1e89c2d0f0375082 64: evictionrequest-controller가 지정하는 상태이다.
  7c368c2f25fcb78b 4912ff86aab2e738 A62: 응답자는 이 상태를 관측하여 자신의 라이프사이클 단계에 맞게 동작해야 한다.
- 20315e60556008b1 A62: Active는 응답자가 실행 중이거나 곧 시작할 예정이라는 뜻이다.
  3181361bb2052acf 91b6a052e9667dd7 A8A18A8A35: 또한 evictionrequest-controller가 ResponderStatus에 startTime을 설정한 상태이다.
- a321c5079f7e43a3 A69A5A8A5: Completed는 응답자가 처리를 성공적으로 완료하고 ResponderStatus에 completionTime을 설정했다는 뜻이다.
- 5ccac02a3cbad80f A43: Canceled는 응답자가 취소되었다는 뜻이다.
  4f40eaf4fd6f334a d9abca24cf416bd1 A20A7A26A25: 즉, 대상이 같고 .spec.intent의 의도가 Eviction인 이빅션리퀘스트가 없다.
- 357058919b5baada A72A5A8A20: Interrupted는 응답자가 시작하지 못했거나 ResponderStatus의 heartbeatTime을 제때 업데이트하지 못했다는 뜻이다.
- f7e4a049c2850aee A15A8A52: 각 응답자에 관한 자세한 내용은 .status.responders의 ResponderStatus를 참고한다.
- 093a338719bf3175 A120: 현재 액티브 상태인 응답자는 .status.responders에서 .name이 자신의 이름인 항목을 업데이트하는 방식으로 축출 절차에 참여해야 한다.
  739602ebcc0e465d 6adb550158a40dd9 A8A91: ResponderStatus의 필드를 주기적으로 업데이트하여 축출 절차의 진행 상황이나 완료 여부를 보고해야 한다.
  2f38a6a166a37117 7a67034662b21d3e A26A58A7AAA75: 축출 API에 정의된 하트비트 기한(현재 20분) 안에 .status.responders[].heartbeatTime 필드가 업데이트되지 않으면 축출은 우선순위가 더 낮은 다음 응답자에게 넘어간다.
  16740dd4cf0ac72f 77a984c0cb5eaa5e A33: 응답자는 한 번에 하나만 액티브 상태일 수 있다.
- cfd781b34e8dbb73 A66: Inactive는 응답자가 아직 이 축출 요청을 처리해서는 안 된다는 뜻이다.
- c16f4219e8ecda73 57: 응답자가 실행 중이거나 곧 시작할 예정이라는 뜻이다.
  ad4e923cf728ffd0 91b6a052e9667dd7 A8A18A8A35: 또한 evictionrequest-controller가 ResponderStatus에 startTime을 설정한 상태이다.
  c61d7f7ae06946ea 093a338719bf3175 A120: 현재 액티브 상태인 응답자는 .status.responders에서 .name이 자신의 이름인 항목을 업데이트하는 방식으로 축출 절차에 참여해야 한다.
  7df276b8f13f0983 6adb550158a40dd9 A8A91: ResponderStatus의 필드를 주기적으로 업데이트하여 축출 절차의 진행 상황이나 완료 여부를 보고해야 한다.
  13a7cdfee1ffbab4 7a67034662b21d3e A26A58A7AAA75: 축출 API에 정의된 하트비트 기한(현재 20분) 안에 .status.responders[].heartbeatTime 필드가 업데이트되지 않으면 축출은 우선순위가 더 낮은 다음 응답자에게 넘어간다.
  7485d39f348b6014 77a984c0cb5eaa5e A33: 응답자는 한 번에 하나만 액티브 상태일 수 있다.
- 291630dd6ad80916 36: 응답자가 취소되었다는 뜻이다.
  c4486cefdedab747 d9abca24cf416bd1 A20A7A26A25: 즉, 대상이 같고 .spec.intent의 의도가 Eviction인 이빅션리퀘스트가 없다.
- aa465d62eba193c5 61A5A8A5: 응답자가 처리를 성공적으로 완료하고 ResponderStatus에 completionTime을 설정했다는 뜻이다.
- bd029941cb6be41b 59: 응답자가 아직 이 축출 요청을 처리해서는 안 된다는 뜻이다.
- 3254fcd56d568d04 62A5A8A20: 응답자가 시작하지 못했거나 ResponderStatus의 heartbeatTime을 제때 업데이트하지 못했다는 뜻이다.
