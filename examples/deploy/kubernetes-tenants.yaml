# One organisation's multi-tenant hosts. Apply it in a dedicated namespace; ledger-core/docs/run/deploy.md has the commands.
apiVersion: v1
kind: ConfigMap
metadata: {name: hosts}
data:
  TALLYSTICK_GATEWAY_ADDRESSES: https://ledgers.assen.example:8443 # change
  TALLYSTICK_GATEWAY_SUBDOMAINS: https://ledgers.assen.example:8443 # change; the certificate needs *. before it too
  TALLYSTICK_GATEWAY_PROXIES: 10.244.0.0/16 # change: the addresses of the pods, which forward to each other
  TALLYSTICK_DATABASE_URL: jdbc:postgresql://lists:5432/postgres?user=postgres # change, if you have a database
  TALLYSTICK_DATABASE_PASSWORD_FILE: /database/database-password
  TALLYSTICK_DIRECTORY: /data
  TALLYSTICK_WATERMARKS: /watermarks
  TALLYSTICK_TENANTS: "true"
  TALLYSTICK_HOST_PODS_FILE: /pods/count
  TALLYSTICK_HOST_CACHE_MB: "256"
  TALLYSTICK_QUOTA_MB: "2000"
  TALLYSTICK_GATEWAY_KEY_STORE: /secrets/gateway.p12
  TALLYSTICK_GATEWAY_PASSWORD_FILE: /secrets/passphrase
  TALLYSTICK_GATEWAY_TOKEN_FILE: /secrets/metrics-token
  TALLYSTICK_PASSPHRASE_FILE: /secrets/passphrase
  TALLYSTICK_KEYS: /secrets/node.p12
  TALLYSTICK_ACCOUNT: /secrets/account.p12
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: hosts}
spec:
  serviceName: hosts
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain} # volumes store consensus votes
  selector: {matchLabels: {app: hosts}}
  template:
    metadata: {labels: {app: hosts}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: host
          image: registry.example/tallystick:0.1.0 # change
          args: [run]
          envFrom: [{configMapRef: {name: hosts}}]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: TALLYSTICK_HOST_POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: TALLYSTICK_HOST_POD_ADDRESS, value: "hosts-{}.hosts.$(NAMESPACE).svc:30304"}
            - {name: TALLYSTICK_HOST_LISTEN, value: "$(POD_IP):30304"}
            - {name: TALLYSTICK_LISTEN, value: "$(POD_IP):30303"}
            - {name: TALLYSTICK_GATEWAY_LISTEN, value: "$(POD_IP):8443"}
          ports:
            - {name: peers, containerPort: 30303}
            - {name: moves, containerPort: 30304}
            - {name: https, containerPort: 8443}
          resources: {requests: {cpu: "2", memory: 4Gi}, limits: {memory: 4Gi}}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 60}
          livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: watermarks, mountPath: /watermarks}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
            - {name: pods, mountPath: /pods, readOnly: true} # no subPath, which would not follow a change
            - {name: templates, mountPath: /templates, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - {name: secrets, secret: {secretName: hosts, defaultMode: 288}} # r--r-----
        - {name: database, secret: {secretName: lists, defaultMode: 288}}
        - {name: pods, configMap: {name: pods}}
        - {name: templates, configMap: {name: templates}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 200Gi}}}
    - metadata: {name: watermarks} # prevents double signing; exclude it from snapshots and restores
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}
---
# Names each pod, and resolves to all of them.
apiVersion: v1
kind: Service
metadata: {name: hosts, labels: {app: hosts}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # tenants connect to their peers while others are still starting
  selector: {app: hosts}
  ports: [{name: peers, port: 30303}, {name: moves, port: 30304}, {name: https, port: 8443}]
---
apiVersion: v1
kind: Service
metadata: {name: hosts-public}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # rate limits apply per client address
  selector: {app: hosts}
  ports: [{name: https, port: 8443}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: hosts}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app: hosts}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: hosts}
spec:
  podSelector: {matchLabels: {app: hosts}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 30303}]
      from: [{ipBlock: {cidr: 192.0.2.0/24}}] # change: the other organisations
    - ports: [{port: 30304}, {port: 8443}]
      from: [{podSelector: {matchLabels: {app: hosts}}}]
    - ports: [{port: 8443}]
      from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
        - ipBlock: {cidr: 198.51.100.0/24} # change: the users of the web UI
  egress:
    - ports: [{port: 30303}, {port: 53, protocol: UDP}, {port: 53}]
    - ports: [{port: 30304}, {port: 8443}]
      to: [{podSelector: {matchLabels: {app: hosts}}}]
    - ports: [{port: 5432}]
      to: [{podSelector: {matchLabels: {app: lists}}}]
---
# The SQL projection of all pods, with one schema per tenant. The hosts rebuild it if this volume is lost.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lists}
spec:
  replicas: 1
  serviceName: lists
  selector: {matchLabels: {app: lists}}
  template:
    metadata: {labels: {app: lists}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: postgres
          image: docker.io/library/postgres:17
          env:
            - {name: POSTGRES_PASSWORD_FILE, value: /database/database-password}
            - {name: PGDATA, value: /data/postgres}
          ports: [{name: sql, containerPort: 5432}]
          resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          readinessProbe: {exec: {command: [pg_isready, --host=127.0.0.1]}, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - {name: database, secret: {secretName: lists, defaultMode: 288}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 100Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: lists}
spec:
  clusterIP: None
  selector: {app: lists}
  ports: [{name: sql, port: 5432}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: lists}
spec:
  podSelector: {matchLabels: {app: lists}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 5432}]
      from: [{podSelector: {matchLabels: {app: hosts}}}]
