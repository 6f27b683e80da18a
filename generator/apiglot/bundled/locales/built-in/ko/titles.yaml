# Model-written translations of the titles that Apiglot gives to the API groups of Kubernetes, and to links.
API extensions: API 익스텐션
API registration: API 등록
API server internals: API 서버 내부
Admission registration: 어드미션 등록
Apps: 앱
Authentication: 인증
Authorization: 인가
Autoscaling: 오토스케일링
Batch: 배치 처리
Certificates: 인증서
Coordination: 코디네이션
Core: 코어
Dynamic resource allocation: 동적 리소스 할당
Events: 이벤트
Flow control: 플로우 제어
Lifecycle: 라이프사이클
Networking: 네트워킹
Node: 노드
Policy: 정책
RBAC: RBAC
Scheduling: 스케줄링
Service discovery: 서비스 디스커버리
Storage: 스토리지
Storage migration: 스토리지 마이그레이션

# The titles of links, by the host of the URL and the English title that Apiglot derives from it.
en.wikipedia.org|List of tz database time zones: 위키백과의 tz 데이터베이스 시간대 목록
"examples.k8s.io|cephfs: how to use it": CephFS 볼륨 사용 예제
examples.k8s.io|glusterfs: GlusterFS 볼륨 예제
"examples.k8s.io|glusterfs: create a pod": GlusterFS 볼륨을 사용하는 파드 예제
examples.k8s.io|iscsi: iSCSI 볼륨 예제
examples.k8s.io|mysql cinder pd: Cinder 볼륨을 사용하는 MySQL 예제
examples.k8s.io|rbd: RBD 볼륨 예제
"examples.k8s.io|rbd: how to use it": RBD 볼륨 사용 예제
examples.k8s.io|storageos: StorageOS 볼륨 예제
git.k8s.io|API conventions: API 규약
"git.k8s.io|API conventions: concurrency control and consistency": "API 규약: 동시성 제어와 일관성"
"git.k8s.io|API conventions: idempotency": "API 규약: 멱등성"
"git.k8s.io|API conventions: metadata": "API 규약: 메타데이터"
"git.k8s.io|API conventions: resources": "API 규약: 리소스"
"git.k8s.io|API conventions: spec and status": "API 규약: 명세와 상태"
"git.k8s.io|API conventions: types kinds": "API 규약: 리소스 종류"
git.k8s.io|pod overhead: 파드 오버헤드 KEP
git.k8s.io|pod readiness gates: 파드 준비성 게이트 KEP
git.k8s.io|runtime class: 런타임클래스 KEP
"github.com|2.0: data types": OpenAPI 2.0 데이터 타입
github.com|health checking: gRPC 헬스 체크 프로토콜
github.com|issues 108255: GitHub 이슈 108255
github.com|user.go: GitHub의 user.go
kubernetes-csi.github.io|ephemeral local volumes: CSI 임시 로컬 볼륨
"kubernetes.io|API concepts: receiving resources as tables": 리소스를 표 형식으로 받기
"kubernetes.io|API concepts: resource versions": API의 리소스 버전
kubernetes.io|annotations: 어노테이션
kubernetes.io|assign pod node: 파드를 실행할 노드 지정
"kubernetes.io|assign pod node: inter pod affinity and anti affinity": 파드 간 어피니티와 안티-어피니티
"kubernetes.io|assign pod node: node affinity": 노드 어피니티
kubernetes.io|cel: 쿠버네티스의 CEL 표현식
kubernetes.io|configure service account: 파드의 서비스어카운트 구성
"kubernetes.io|container lifecycle hooks: container hooks": 컨테이너 라이프사이클 훅
kubernetes.io|create external load balancer: 외부 로드 밸런서 생성
"kubernetes.io|custom resource definitions: field pruning": 사용자 정의 리소스의 필드 프루닝
"kubernetes.io|custom resource definitions: scale subresource": 사용자 정의 리소스의 scale 하위 리소스
kubernetes.io|daemonset: 데몬셋
"kubernetes.io|define command argument container: running a command in a shell": 컨테이너 명령을 셸에서 실행하기
kubernetes.io|field selectors: 필드 셀렉터
"kubernetes.io|garbage collection: foreground deletion": "가비지 수집: 포그라운드 삭제"
kubernetes.io|images: 컨테이너 이미지
"kubernetes.io|images: specifying imagepullsecrets on a pod": 파드에 imagePullSecrets 지정하기
"kubernetes.io|images: updating images": 컨테이너 이미지 업데이트
kubernetes.io|init containers: 초기화 컨테이너
kubernetes.io|jobs run to completion: 잡
"kubernetes.io|jobs run to completion: specifying your own pod selector": 잡의 파드 셀렉터 직접 지정하기
kubernetes.io|kube scheduler: 쿠버네티스 스케줄러
kubernetes.io|labels: 레이블과 셀렉터
"kubernetes.io|labels: label selectors": 레이블 셀렉터
kubernetes.io|manage resources containers: 컨테이너 리소스 관리
"kubernetes.io|manage resources containers: extended resources": 컨테이너의 확장 리소스
kubernetes.io|names: 오브젝트 이름
"kubernetes.io|names: uids": 오브젝트 UID
kubernetes.io|namespaces: 네임스페이스
"kubernetes.io|node status: addresses": "노드 상태: 주소"
"kubernetes.io|node status: capacity": "노드 상태: 용량"
"kubernetes.io|node status: condition": "노드 상태: 컨디션"
"kubernetes.io|node status: info": "노드 상태: 일반 정보"
"kubernetes.io|node: manual node administration": 노드 수동 관리
"kubernetes.io|node: phase": 노드의 단계
kubernetes.io|persistent volumes: 퍼시스턴트볼륨
"kubernetes.io|persistent volumes: access modes": "퍼시스턴트볼륨: 접근 모드"
"kubernetes.io|persistent volumes: binding": "퍼시스턴트볼륨: 바인딩"
"kubernetes.io|persistent volumes: capacity": "퍼시스턴트볼륨: 용량"
"kubernetes.io|persistent volumes: class": "퍼시스턴트볼륨: 스토리지클래스"
"kubernetes.io|persistent volumes: mount options": "퍼시스턴트볼륨: 마운트 옵션"
"kubernetes.io|persistent volumes: persistentvolumeclaims": 퍼시스턴트볼륨클레임
"kubernetes.io|persistent volumes: phase": "퍼시스턴트볼륨: 단계"
"kubernetes.io|persistent volumes: reclaiming": "퍼시스턴트볼륨: 반환"
"kubernetes.io|persistent volumes: resources": 퍼시스턴트볼륨클레임의 리소스
"kubernetes.io|pod lifecycle: container probes": "파드 라이프사이클: 컨테이너 프로브"
"kubernetes.io|pod lifecycle: pod and container status": "파드 라이프사이클: 파드와 컨테이너의 상태"
"kubernetes.io|pod lifecycle: pod conditions": "파드 라이프사이클: 컨디션"
"kubernetes.io|pod lifecycle: pod phase": "파드 라이프사이클: 단계"
"kubernetes.io|pod lifecycle: restart policy": "파드 라이프사이클: 재시작 정책"
kubernetes.io|pod overhead: 파드 오버헤드
"kubernetes.io|pod qos: quality of service classes": 파드의 QoS 클래스
kubernetes.io|replicaset: 레플리카셋
"kubernetes.io|replicaset: pod template": 레플리카셋의 파드 템플릿
kubernetes.io|replicationcontroller: 레플리케이션컨트롤러
"kubernetes.io|replicationcontroller: pod template": 레플리케이션컨트롤러의 파드 템플릿
"kubernetes.io|replicationcontroller: what is a replicationcontroller": 레플리케이션컨트롤러 소개
kubernetes.io|resource quotas: 리소스쿼터
kubernetes.io|runtime class: 런타임클래스
kubernetes.io|secret: 시크릿
"kubernetes.io|secret: secret types": 시크릿 타입
kubernetes.io|security context: 시큐리티 컨텍스트 구성
kubernetes.io|service: 서비스
"kubernetes.io|service: defining a service": 서비스 정의하기
"kubernetes.io|service: publishing services service types": 서비스 타입
"kubernetes.io|service: type nodeport": NodePort 타입 서비스
"kubernetes.io|service: virtual ips and service proxies": 서비스의 가상 IP와 프록시
kubernetes.io|taint and toleration: 테인트와 톨러레이션
kubernetes.io|topology spread constraints: 토폴로지 분배 제약 조건
kubernetes.io|volume attributes classes: 볼륨 속성 클래스
kubernetes.io|volumes: 볼륨
"kubernetes.io|volumes: awselasticblockstore": awsElasticBlockStore 볼륨
"kubernetes.io|volumes: emptydir": emptyDir 볼륨
"kubernetes.io|volumes: gcepersistentdisk": gcePersistentDisk 볼륨
"kubernetes.io|volumes: hostpath": hostPath 볼륨
"kubernetes.io|volumes: iscsi": iSCSI 볼륨
"kubernetes.io|volumes: nfs": NFS 볼륨
"kubernetes.io|volumes: rbd": RBD 볼륨
"kubernetes.io|volumes: secret": secret 볼륨
man7.org|machine id.5: machine-id(5) 매뉴얼 페이지
oxeye.io|golang parameter smuggling attack: Go의 파라미터 스머글링 공격
physics.nist.gov|binary: NIST의 이진 접두사
"pkg.go.dev|cel: OptionalTypes": CEL의 OptionalTypes
"pkg.go.dev|library: Authz": CEL의 Authz 라이브러리
