# One measured run: pod 0 is the load generator, and each other pod a validator. See ledger-core/docs/extend/benchmarks.md.
apiVersion: batch/v1
kind: Job
metadata: {name: tallystick-bench}
spec:
  completionMode: Indexed
  completions: 5 # VALIDATORS + 1
  parallelism: 5 # the same
  successPolicy: {rules: [{succeededIndexes: "0"}]} # the job ends when the load generator exits
  backoffLimit: 0 # a run that loses a pod is invalid
  activeDeadlineSeconds: 3600
  template:
    metadata: {labels: {app: tallystick-bench}}
    spec:
      subdomain: tallystick-bench
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: tallystick-bench}}
      containers:
        - name: bench
          image: registry.example/tallystick-bench:0.11.0-SNAPSHOT
          args: [--network=lan, "--load=clients=200,pause=0ms,node=own", --for=60s, --seed=1] # options of "lab cluster"
          env:
            - {name: VALIDATORS, value: "4"}
            - {name: JOB_NAME, value: tallystick-bench}
            - {name: KEY_FILE, value: /keys/key}
          resources: {requests: {cpu: "2", memory: 1Gi}, limits: {memory: 2Gi}} # a CPU limit would cause throttling
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: scratch, mountPath: /scratch}
            - {name: tmp, mountPath: /tmp}
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - {name: scratch, emptyDir: {}} # the disk that is measured
        - {name: tmp, emptyDir: {}}
        - {name: keys, secret: {secretName: tallystick-bench, defaultMode: 288}} # r--r-----
---
apiVersion: v1
kind: Service
metadata: {name: tallystick-bench}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: tallystick-bench}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: tallystick-bench}
spec:
  podSelector: {matchLabels: {app: tallystick-bench}}
  policyTypes: [Ingress]
  ingress: [{from: [{podSelector: {matchLabels: {app: tallystick-bench}}}]}]
