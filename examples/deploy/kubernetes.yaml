# One organisation's node. Apply it in a dedicated namespace; ledger-core/docs/run/deploy.md says what to change first.
apiVersion: v1
kind: ConfigMap
metadata: {name: tallystick}
data:
  TALLYSTICK_PEERS: ledger.breda.example:30303,ledger.cuijk.example:30303,ledger.delft.example:30303
  TALLYSTICK_ANNOUNCE: 192.0.2.1:30303 # of the load balancer
  TALLYSTICK_GATEWAY_ADDRESSES: https://ledger.assen.example:8443
  TALLYSTICK_GATEWAY_LISTEN: 0.0.0.0:8443
  TALLYSTICK_GATEWAY_PUBLIC: metrics
  TALLYSTICK_GATEWAY_KEY_STORE: /secrets/gateway.p12
  TALLYSTICK_GATEWAY_PASSWORD_FILE: /secrets/passphrase
  TALLYSTICK_PASSPHRASE_FILE: /secrets/passphrase
  TALLYSTICK_KEYS: /secrets/node.p12
  TALLYSTICK_WATERMARKS: /watermarks
  TALLYSTICK_ACCOUNT: /secrets/account.p12
  TALLYSTICK_GENESIS: /ledger/genesis.json
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tallystick}
spec:
  replicas: 1 # never more: two nodes with one voting key would double-sign
  serviceName: tallystick
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: tallystick}}
  template:
    metadata: {labels: {app: tallystick}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: node
          image: registry.example/tallystick:0.1.0
          envFrom: [{configMapRef: {name: tallystick}}]
          ports: [{name: peers, containerPort: 30303}, {name: https, containerPort: 8443}]
          resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 60}
          livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: watermarks, mountPath: /watermarks}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: ledger, mountPath: /ledger, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - {name: secrets, secret: {secretName: tallystick, defaultMode: 288}} # r--r-----
        - {name: ledger, configMap: {name: tallystick-ledger}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 50Gi}}}
    - metadata: {name: watermarks} # prevents double signing; exclude it from snapshots and restores
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: tallystick, labels: {app: tallystick}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # the block explorer and metrics matter most when the node is not ready
  selector: {app: tallystick}
  ports: [{name: https, port: 8443}]
---
apiVersion: v1
kind: Service
metadata: {name: tallystick-public}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # the policy below needs the peers' own addresses
  publishNotReadyAddresses: true # a node becomes ready only after connecting to its peers
  selector: {app: tallystick}
  ports: [{name: peers, port: 30303}, {name: https, port: 8443}]
---
# A drain waits until an operator has seen that the other validators are online, and deletes the pod.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tallystick}
spec:
  maxUnavailable: 0
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app: tallystick}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: tallystick}
spec:
  podSelector: {matchLabels: {app: tallystick}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 30303}]
      from: [{ipBlock: {cidr: 192.0.2.0/24}}] # the other organisations
    - ports: [{port: 8443}]
      from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
    - ports: [{port: 8443}]
      from: [{ipBlock: {cidr: 198.51.100.0/24}}] # the users of the block explorer
  egress:
    - ports: [{port: 30303}, {port: 53, protocol: UDP}, {port: 53}]
    - ports: [{port: 5432}]
      to: [{podSelector: {}}]
