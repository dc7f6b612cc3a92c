{{- include "tallystick.validate" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-settings
  labels: {{- include "tallystick.labels" . | nindent 4 }}
data:
  mode: {{ .Values.mode }}
  tallystick.properties: {{ include "tallystick.properties" . | quote }}
{{- range $name := include "tallystick.names" . | splitList " " }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-environment
  labels: {{- include "tallystick.labels" $ | nindent 4 }}
data: {{- include "tallystick.environment" (dict "root" $ "name" $name) | nindent 2 }}
{{- end }}
