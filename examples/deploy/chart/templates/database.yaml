{{- if .Values.database.deploy }}
{{- $name := printf "%s-database" .Release.Name }}
{{- $labels := include "tallystick.databaseSelector" . | fromYaml | toJson -}}
# The SQL projection. On multi-tenant hosts it has one schema per tenant.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}, labels: {{ $labels }}}
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {labels: {{ $labels }}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      containers:
        - name: postgres
          image: {{ quote .Values.database.image }}
          env:
            - {name: POSTGRES_PASSWORD_FILE, value: /database/database-password}
            - {name: PGDATA, value: /data/postgres}
          ports: [{name: sql, containerPort: 5432}]
          resources: {{- toYaml .Values.database.resources | nindent 12 }}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          readinessProbe: {exec: {command: [pg_isready, --host=127.0.0.1]}, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - {name: database, secret: {secretName: {{ quote .Values.database.existingSecret }}, defaultMode: 288}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {{- include "tallystick.claim" (dict "accessMode" .Values.persistence.accessMode "volume" .Values.database.persistence) | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}, labels: {{ $labels }}}
spec:
  clusterIP: None
  selector: {{ $labels }}
  ports: [{name: sql, port: 5432}]
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}, labels: {{ $labels }}}
spec:
  podSelector: {matchLabels: {{ $labels }}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 5432}]
      from:
        - podSelector:
            matchLabels: {{- include "tallystick.selector" . | nindent 14 }}
{{- end }}
{{- end }}
