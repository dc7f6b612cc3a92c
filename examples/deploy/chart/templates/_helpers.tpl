{{/* The names of the StatefulSets, separated by spaces. */}}
{{- define "tallystick.names" -}}
{{ eq .Values.mode "testnet" | ternary (join " " .Values.testnet.nodes) .Release.Name }}
{{- end }}

{{/* Selects all node pods of the release. A selector cannot change, so it has no version. */}}
{{- define "tallystick.selector" -}}
app.kubernetes.io/name: tallystick
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "tallystick.databaseSelector" -}}
app.kubernetes.io/name: postgresql
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "tallystick.labels" -}}
{{ include "tallystick.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "tallystick.databaseUrl" -}}
{{ .Values.database.deploy | ternary (printf "jdbc:postgresql://%s-database:5432/postgres?user=postgres" .Release.Name) .Values.database.url }}
{{- end }}

{{/* The specification of a claim. Takes the access mode and the volume's values. */}}
{{- define "tallystick.claim" -}}
accessModes: [{{ .accessMode }}]
resources: {requests: {storage: {{ .volume.size }}}}
{{- with .volume.storageClass }}
storageClassName: {{ quote . }}
{{- end }}
{{- end }}

{{/* Not empty if Traefik may serve the Ingress. Its class can have any name, or be the cluster's default. */}}
{{- define "tallystick.usesTraefik" -}}
{{- if and (eq .Values.mode "tenants") .Values.gateway.addresses }}
{{- if or (contains "traefik" .Values.tenants.ingress.className) (.Capabilities.APIVersions.Has "traefik.io/v1alpha1/ServersTransport") }}true{{ end }}
{{- end }}
{{- end }}

{{/* An Ingress path to a host. Takes the root, the path and the host's number. */}}
{{- define "tallystick.route" -}}
- {path: {{ quote .path }}, pathType: Prefix, backend: {service: {name: {{ .root.Release.Name }}-{{ int .host }}-public, port: {name: https}}}}
{{- end }}

{{/* The environment variables of one StatefulSet that are equal in all its pods. Takes the root and the name. */}}
{{- define "tallystick.environment" -}}
{{- $values := .root.Values -}}
TALLYSTICK_DIRECTORY: /data
TALLYSTICK_WATERMARKS: /watermarks
TALLYSTICK_KEYS: /secrets/node.p12
TALLYSTICK_PASSPHRASE_FILE: /secrets/passphrase
TALLYSTICK_GATEWAY_KEY_STORE: /secrets/gateway.p12
TALLYSTICK_TENANTS: {{ eq $values.mode "tenants" | quote }}
{{- if not (hasKey $values.settings "account") }}
TALLYSTICK_ACCOUNT: /secrets/account.p12
{{- end }}
{{- if not (hasKey $values.settings "gateway.password-file") }}
TALLYSTICK_GATEWAY_PASSWORD_FILE: /secrets/passphrase
{{- end }}
{{- $peers := $values.peers }}
{{- $addresses := $values.gateway.addresses }}
{{- if eq $values.mode "testnet" }}
{{- range without $values.testnet.nodes .name }}
{{- $peers = append $peers (printf "%s:30303" .) }}
{{- end }}
{{- $addresses = concat $addresses (list (printf "https://%s:8443" .name) "https://localhost:8443") }}
{{- end }}
TALLYSTICK_GATEWAY_ADDRESSES: {{ join "," $addresses | quote }}
{{- with $peers }}
TALLYSTICK_PEERS: {{ join "," . | quote }}
{{- end }}
{{- with $values.announce }}
TALLYSTICK_ANNOUNCE: {{ quote . }}
{{- end }}
{{- with $values.gateway.proxies }}
TALLYSTICK_GATEWAY_PROXIES: {{ join "," . | quote }}
{{- end }}
{{- with include "tallystick.databaseUrl" .root }}
TALLYSTICK_DATABASE_URL: {{ quote . }}
TALLYSTICK_DATABASE_PASSWORD_FILE: /database/database-password
{{- end }}
{{- if eq $values.mode "tenants" }}
TALLYSTICK_GATEWAY_TOKEN_FILE: /secrets/metrics-token
TALLYSTICK_GATEWAY_SUBDOMAINS: {{ join "," $values.gateway.subdomains | quote }}
{{- else }}
TALLYSTICK_GENESIS: /ledger/genesis.json
TALLYSTICK_LISTEN: 0.0.0.0:30303
TALLYSTICK_GATEWAY_LISTEN: 0.0.0.0:8443
TALLYSTICK_GATEWAY_PUBLIC: {{ join "," $values.gateway.public | quote }}
{{- end }}
{{- end }}

{{/* The further settings. They are a file because a node ignores an unknown environment variable, but rejects an unknown line. */}}
{{- define "tallystick.properties" -}}
{{- range $key, $value := .Values.settings }}
{{- if kindIs "slice" $value }}
{{- $value = join "," $value }}
{{- else if not (kindIs "string" $value) }}
{{- $value = toJson $value }}
{{- end }}
{{- printf "%s=%s\n" $key (replace "\\" "\\\\" $value) }}
{{- end }}
{{- end }}
