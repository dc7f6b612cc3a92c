{{- if eq .Values.mode "tenants" }}
{{- $ingress := .Values.tenants.ingress -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "tallystick.labels" . | nindent 4 }}
  {{- with $ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts:
        {{- range .Values.gateway.addresses }}
        - {{ quote (urlParse .).hostname }}
        {{- end }}
        {{- range .Values.gateway.subdomains }}
        - "*.{{ (urlParse .).hostname }}"
        {{- end }}
      {{- with $ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  {{- /* Other names go to host 0, which responds as for a hidden ledger. The controller's own 404 would reveal the tenants. */}}
  rules:
    {{- range .Values.gateway.addresses }}
    {{- $prefix := trimSuffix "/" (urlParse .).path }}
    - host: {{ quote (urlParse .).hostname }}
      http:
        paths:
          {{- range $tenant, $host := $.Values.tenants.hosts }}
          {{ include "tallystick.route" (dict "root" $ "path" (printf "%s/ledgers/%s" $prefix $tenant) "host" $host) }}
          {{- end }}
          {{ include "tallystick.route" (dict "root" $ "path" (default "/" $prefix) "host" 0) }}
    {{- end }}
    {{- range $domain := .Values.gateway.subdomains }}
    {{- range $tenant, $host := $.Values.tenants.hosts }}
    - host: "{{ $tenant }}.{{ (urlParse $domain).hostname }}"
      http:
        paths:
          {{ include "tallystick.route" (dict "root" $ "path" "/" "host" $host) }}
    {{- end }}
    {{- end }}
{{- with .Values.gateway.subdomains }}
---
# Traefik prefers the longest rule, which can be that of a wildcard. A priority applies to a whole Ingress.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $.Release.Name }}-wildcard
  labels: {{- include "tallystick.labels" $ | nindent 4 }}
  annotations: {{- merge (dict "traefik.ingress.kubernetes.io/router.priority" "1") $ingress.annotations | toYaml | nindent 4 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts:
        {{- range . }}
        - "*.{{ (urlParse .).hostname }}"
        {{- end }}
      {{- with $ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    {{- range . }}
    - host: "*.{{ (urlParse .).hostname }}"
      http:
        paths:
          {{ include "tallystick.route" (dict "root" $ "path" "/" "host" 0) }}
    {{- end }}
{{- end }}
{{- end }}
