{{- $monitoring := .Values.monitoring }}
{{- $labels := merge (include "tallystick.labels" . | fromYaml) $monitoring.labels }}
{{- if $monitoring.serviceMonitor }}
{{- /* Prometheus connects to a pod's IP address, so it must be told which name the certificate has. */}}
{{- $tls := dict }}
{{- if eq .Values.mode "testnet" }}
{{- $tls = dict "serverName" "localhost" "ca" (dict "configMap" (dict "name" .Values.genesisConfigMap "key" "ca.pem")) }}
{{- else if .Values.gateway.addresses }}
{{- $tls = dict "serverName" (first .Values.gateway.addresses | urlParse).hostname }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "tallystick.selector" . | nindent 6 }}
      app.kubernetes.io/component: headless
  endpoints:
    - port: https
      scheme: https
      path: /metrics
      tlsConfig: {{- merge (deepCopy $monitoring.tlsConfig) $tls | toYaml | nindent 8 }}
      {{- if eq .Values.mode "tenants" }}
      authorization: {credentials: {name: {{ quote .Values.existingSecret }}, key: metrics-token}}
      {{- end }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: tallystick} # the alert rules use this name
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if $monitoring.prometheusRule }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec: {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  labels: {{- merge (dict) $labels (dict "grafana_dashboard" "1") | toYaml | nindent 4 }}
data:
  tallystick.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- end }}
