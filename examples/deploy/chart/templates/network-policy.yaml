{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- $ownPods := dict "podSelector" (dict "matchLabels" (include "tallystick.selector" . | fromYaml)) | toJson }}
{{- $peerPorts := list "30303" }}
{{- range .Values.peers }}
{{- $peerPorts = append $peerPorts (regexFind "[0-9]+$" .) }}
{{- end -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "tallystick.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "tallystick.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- /* No "from" is ever empty, which would admit every address. */}}
    - ports: [{port: 30303}]
      from:
        - {{ $ownPods }}
        {{- range $policy.peerCidrs }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
    - ports: [{port: 8443}]
      from:
        - podSelector: {}
        {{- with $policy.monitoringNamespace }}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ quote . }}}}
        {{- end }}
        {{- range $policy.clientCidrs }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
    {{- if eq .Values.mode "tenants" }}
    - ports: [{port: 30304}]
      from: [{{ $ownPods }}]
    {{- end }}
    {{- with $policy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53}
        {{- range uniq $peerPorts }}
        - {port: {{ . }}}
        {{- end }}
    {{- if eq .Values.mode "tenants" }}
    - ports: [{port: 30304}]
      to: [{{ $ownPods }}]
    {{- end }}
    {{- if .Values.database.deploy }}
    - ports: [{port: 5432}]
      to:
        - podSelector:
            matchLabels: {{- include "tallystick.databaseSelector" . | nindent 14 }}
    {{- else if .Values.database.url }}
    - ports: [{port: {{ regexFind ":[0-9]+/" .Values.database.url | trimAll ":/" | default "5432" }}}]
    {{- end }}
    {{- with $policy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
