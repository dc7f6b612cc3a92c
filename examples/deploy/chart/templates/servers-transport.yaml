{{- if include "tallystick.usesTraefik" . }}
# Without it, Traefik verifies a host's certificate for the pod's IP address, and responds with 500.
apiVersion: traefik.io/v1alpha1
kind: ServersTransport
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "tallystick.labels" . | nindent 4 }}
spec:
  serverName: {{ quote (first .Values.gateway.addresses | urlParse).hostname }}
  {{- with .Values.tenants.ingress.caSecret }}
  rootCAsSecrets: [{{ quote . }}] {{- /* rootCAs needs Traefik 3.4 */}}
  {{- end }}
{{- end }}
