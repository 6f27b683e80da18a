# Model-written translations of the titles that Apiglot gives to the API groups of Kubernetes.
API extensions: API 확장
API registration: API 등록
API server internals: API 서버 내부
Admission registration: 어드미션 등록
Apps: 앱
Authentication: 인증
Authorization: 인가
Autoscaling: 오토스케일링
Batch: 배치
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
