{{/* Checks what values.schema.json cannot explain, and reports all problems at once. */}}
{{- define "tallystick.validate" -}}
{{- $values := .Values }}
{{- $name := .Release.Name }}
{{- $isTestnet := eq $values.mode "testnet" }}
{{- $isTenants := eq $values.mode "tenants" }}
{{- $hasDatabase := or $values.database.url $values.database.deploy }}

{{- /* Each message, with the condition under which it applies. */}}
{{- $checks := dict
  "choose a release name of at most 40 lower-case letters, digits and dashes that starts with a letter"
    (not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name))
  "set image.repository to where you have pushed the image"
    (not $values.image.repository)
  "set existingSecret to the name of a Secret with node.p12, account.p12, gateway.p12 and passphrase"
    (and (not $isTestnet) (not $values.existingSecret))
  "set genesisConfigMap to the name of a ConfigMap with genesis.json"
    (and (not $isTenants) (not $values.genesisConfigMap))
  "set gateway.addresses to the https://HOST:PORT under which clients reach the gateway"
    (and (not $isTestnet) (not $values.gateway.addresses))
  "testnet.nodes is empty; use the values.yaml of tallystick testnet --for helm"
    (and $isTestnet (not $values.testnet.nodes))
  "remove testnet.nodes, or set mode to testnet"
    (and (not $isTestnet) $values.testnet.nodes)
  "remove existingSecret, announce and database: the nodes of a test network cannot share them"
    (and $isTestnet (or $values.existingSecret $values.announce $hasDatabase))
  "remove genesisConfigMap, peers and announce: tenants get these from their genesis template"
    (and $isTenants (or $values.genesisConfigMap $values.peers $values.announce))
  "remove gateway.subdomains, tenants.hosts and tenants.templatesConfigMap, or set mode to tenants"
    (and (not $isTenants) (or $values.gateway.subdomains $values.tenants.hosts $values.tenants.templatesConfigMap))
  "set gateway.proxies to the address range of the ingress controller, or all anonymous clients share one rate limit"
    (and $isTenants (not $values.gateway.proxies))
  "set only one of database.url and database.deploy"
    (and $values.database.url $values.database.deploy)
  "set database.existingSecret to the name of a Secret with database-password"
    (and $hasDatabase (not $values.database.existingSecret))
  "remove the password from database.url, and put it into database.existingSecret"
    (regexMatch "(?i)[?&]password=" $values.database.url)
  "add metrics to gateway.public, or Prometheus cannot read them"
    (and $values.monitoring.serviceMonitor (not $isTenants) (not (has "metrics" $values.gateway.public)) (not (has "all" $values.gateway.public)))
}}

{{- range $tenant, $host := $values.tenants.hosts }}
{{- $_ := set $checks
  (printf "tenants.hosts.%s is %d; raise tenants.replicas, or move that tenant to a host with a lower number" $tenant (int $host))
  (ge (int $host) (int $values.tenants.replicas)) }}
{{- end }}

{{- $environment := include "tallystick.environment" (dict "root" . "name" $name) | fromYaml }}
{{- range $key := keys $values.settings }}
{{- $variable := printf "TALLYSTICK_%s" ($key | upper | replace "." "_" | replace "-" "_") }}
{{- $isPerPod := has $key (list "listen" "gateway.listen" "host.listen") }}
{{- $_ := set $checks (printf "remove settings.%s, which the chart sets; helm show values lists its own values" $key) (or $isPerPod (hasKey $environment $variable)) }}
{{- end }}

{{- /* This compares with the cluster, so helm template skips it. */}}
{{- if .Release.IsUpgrade }}
{{- $settings := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-settings" $name) }}
{{- $mode := dig "data" "mode" $values.mode $settings }}
{{- $_ := set $checks (printf "keep mode=%s, or install another release: the volumes belong to that mode" $mode) (ne $mode $values.mode) }}
{{- end }}

{{- $problems := list }}
{{- range $message, $applies := $checks }}
{{- if $applies }}
{{- $problems = append $problems $message }}
{{- end }}
{{- end }}
{{- if $problems }}
{{- fail (printf "the values are incomplete or inconsistent:\n- %s" (join "\n- " $problems)) }}
{{- end }}
{{- end }}
