{{- $values := .Values }}
{{- $isTenants := eq $values.mode "tenants" }}
{{- $hasDatabase := include "tallystick.databaseUrl" . }}
{{- range $name := include "tallystick.names" . | splitList " " }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
  labels: {{- include "tallystick.labels" $ | nindent 4 }}
spec:
  {{- if $isTenants }}
  replicas: {{ int $values.tenants.replicas }}
  {{- else }}
  replicas: 1 # never more: two nodes with one voting key would double-sign
  {{- end }}
  serviceName: {{ quote $name }}
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain} # volumes store consensus votes
  selector:
    matchLabels:
      {{- include "tallystick.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ quote $name }}
  template:
    metadata:
      labels:
        {{- include "tallystick.selector" $ | nindent 8 }}
        app.kubernetes.io/component: {{ quote $name }}
      annotations:
        {{- /* Restarts the pods when a setting changes. */}}
        checksum/settings: {{ print (include "tallystick.environment" (dict "root" $ "name" $name)) (include "tallystick.properties" $) | sha256sum | quote }}
        {{- with $values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ $isTenants | ternary 120 60 }}
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      {{- with $values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- range $field := list "nodeSelector" "tolerations" "affinity" }}
      {{- with get $values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
        - name: node
          image: {{ printf "%s:%s" $values.image.repository (default $.Chart.AppVersion $values.image.tag) | quote }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          {{- if $values.maintenance }}
          command: [/bin/sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
          {{- else }}
          args: [run]
          startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 60}
          livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 5}
          {{- end }}
          envFrom: [{configMapRef: {name: {{ $name }}-environment}}]
          env:
            - {name: JAVA_OPTS, value: {{ quote $values.javaOptions }}}
            {{- if $isTenants }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: TALLYSTICK_HOST_LISTEN, value: "$(POD_IP):30304"}
            - {name: TALLYSTICK_LISTEN, value: "$(POD_IP):30303"}
            - {name: TALLYSTICK_GATEWAY_LISTEN, value: "$(POD_IP):8443"}
            {{- end }}
          ports:
            - {name: peers, containerPort: 30303}
            - {name: https, containerPort: 8443}
            {{- if $isTenants }}
            - {name: moves, containerPort: 30304}
            {{- end }}
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /data/tallystick.properties, subPath: tallystick.properties, readOnly: true}
            - {name: watermarks, mountPath: /watermarks}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            {{- if not $isTenants }}
            - {name: ledger, mountPath: /ledger, readOnly: true}
            {{- end }}
            {{- if $values.tenants.templatesConfigMap }}
            - {name: templates, mountPath: /templates, readOnly: true}
            {{- end }}
            {{- if $hasDatabase }}
            - {name: database, mountPath: /database, readOnly: true}
            {{- end }}
            {{- with $values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: settings, configMap: {name: {{ $.Release.Name }}-settings}}
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - {name: secrets, secret: {secretName: {{ default $name $values.existingSecret | quote }}, defaultMode: 288}} # r--r-----
        {{- if not $isTenants }}
        - {name: ledger, configMap: {name: {{ quote $values.genesisConfigMap }}}}
        {{- end }}
        {{- with $values.tenants.templatesConfigMap }}
        - {name: templates, configMap: {name: {{ quote . }}}}
        {{- end }}
        {{- if $hasDatabase }}
        - {name: database, secret: {secretName: {{ quote $values.database.existingSecret }}, defaultMode: 288}}
        {{- end }}
        {{- with $values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- range $claim := list "data" "watermarks" }}
    - metadata: {name: {{ $claim }}}
      spec: {{- include "tallystick.claim" (dict "accessMode" $values.persistence.accessMode "volume" (get $values.persistence $claim)) | nindent 8 }}
    {{- end }}
{{- end }}
