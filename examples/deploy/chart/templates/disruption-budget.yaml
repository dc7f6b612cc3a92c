{{- if .Values.podDisruptionBudget.enabled -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "tallystick.labels" . | nindent 4 }}
spec:
  {{- if eq .Values.mode "node" }}
  maxUnavailable: 0 # a drain waits until an operator has seen that the other validators are online, and deletes the pod
  {{- else }}
  maxUnavailable: 1
  {{- end }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "tallystick.selector" . | nindent 6 }}
{{- end }}
