{{- $isTenants := eq .Values.mode "tenants" }}
{{- range $name := include "tallystick.names" . | splitList " " }}
---
# Names each pod, and resolves to all of them.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  labels:
    {{- include "tallystick.labels" $ | nindent 4 }}
    app.kubernetes.io/component: headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a node becomes ready only after connecting to its peers, and its metrics matter most before that
  selector:
    {{- include "tallystick.selector" $ | nindent 4 }}
    app.kubernetes.io/component: {{ quote $name }}
  ports:
    - {name: peers, port: 30303}
    - {name: https, port: 8443}
    {{- if $isTenants }}
    - {name: moves, port: 30304}
    {{- end }}
{{- end }}
{{- if ne .Values.mode "testnet" }}
{{- $annotations := deepCopy .Values.service.annotations }}
{{- if include "tallystick.usesTraefik" . }}
{{- $transport := printf "%s-%s@kubernetescrd" .Release.Namespace .Release.Name }}
{{- $annotations = merge $annotations (dict "traefik.ingress.kubernetes.io/service.serverstransport" $transport) }}
{{- end }}
{{- range $number := until ($isTenants | ternary (int .Values.tenants.replicas) 1) }}
{{- $pod := printf "%s-%d" $.Release.Name $number }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $isTenants | ternary $pod $.Release.Name }}-public
  labels: {{- include "tallystick.labels" $ | nindent 4 }}
  {{- with $annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $.Values.service.type }}
  {{- if ne $.Values.service.type "ClusterIP" }}
  externalTrafficPolicy: Local # the network policy and the rate limits need the client's own address
  {{- end }}
  publishNotReadyAddresses: {{ not $isTenants }}
  selector:
    {{- include "tallystick.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports:
    - {name: https, port: 8443, appProtocol: https}
    - {name: peers, port: 30303}
{{- end }}
{{- end }}
