# The deployment guide has an example for each mode. No value is a secret: keys and passwords come from existing Secrets.

# node: one organisation's node. testnet: the network that "tallystick testnet --for helm" writes. tenants: multi-tenant hosts.
# Hosting tenants that do not trust each other's contract code is experimental: they share a JVM without a sandbox.
mode: node

image:
  # Where you have pushed the image of the CLI archive's deploy/Containerfile. Required.
  repository: ""
  # The chart's appVersion if empty.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets with credentials for the registry.
  pullSecrets: []

# The Secret with node.p12, account.p12, gateway.p12 and passphrase; in the mode tenants also metrics-token.
existingSecret: ""
# The ConfigMap with genesis.json. Not for the mode tenants.
genesisConfigMap: ""
# HOST:PORT of the other organisations' nodes.
peers: []
# IP:PORT at which they reach this node, usually the load balancer's.
announce: ""

gateway:
  # https://HOST:PORT under which clients reach the gateway. The certificate must be valid for them.
  addresses: []
  # Scopes that need no sign-in. Not for the mode tenants, where each tenant sets its own.
  public: [metrics]
  # Address ranges of reverse proxies. In the mode tenants, also that of the ingress controller.
  proxies: []
  # In the mode tenants: https://DOMAIN:PORT under which each tenant has the host name NAME.DOMAIN.
  subdomains: []

# Further lines of tallystick.properties, such as "keep-blocks: 100000". A node does not start with an unknown setting.
settings: {}
# Options for the JVM. By default the heap is 40 % of the memory limit.
javaOptions: ""
# Keeps the pods and their volumes but runs no node, for "tallystick store restore" and "tallystick store verify".
maintenance: false

# The SQL projection uses H2 on the data volume unless url or deploy is set.
database:
  # jdbc:postgresql://HOST:PORT/DATABASE?user=USER, without a password.
  url: ""
  # The Secret with database-password.
  existingSecret: ""
  # Runs one PostgreSQL pod. The nodes rebuild the tables if its volume is lost.
  deploy: false
  image: postgres:17
  resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}
  persistence: {size: 100Gi, storageClass: ""}

tenants:
  # The number of hosts: the pods RELEASE-0, RELEASE-1 and so on.
  replicas: 2
  # The number of each tenant's host, such as "delft: 1". Other names are routed to host 0.
  # This only routes requests: create a tenant on its host, and move it with "tallystick tenant move".
  hosts: {}
  # The Ingress for gateway.addresses and gateway.subdomains. Its controller must connect to the hosts with HTTPS, and
  # verify their certificate for the first address's name. For Traefik, the chart creates a ServersTransport that does.
  ingress:
    className: ""
    annotations: {}
    # The Secret with the certificate for those names. The controller's default if empty.
    tlsSecret: ""
    # For Traefik: a Secret with ca.crt, if a private authority has issued the certificate in gateway.p12.
    caSecret: ""
  # A ConfigMap of genesis templates, mounted at /templates.
  templatesConfigMap: ""

testnet:
  # The name of each node's StatefulSet, Service and existing Secret.
  nodes: []

resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}

# Kubernetes does not allow changes to these after the installation. To grow a volume, edit its claim.
persistence:
  # ReadWriteOncePod needs a CSI driver. Use ReadWriteOnce without one.
  accessMode: ReadWriteOncePod
  data: {size: 50Gi, storageClass: ""}
  # The signing watermark prevents double signing. Exclude this volume from snapshots and restores.
  watermarks: {size: 1Gi, storageClass: ""}

# The Service RELEASE-public, or RELEASE-N-public for each host, for peers and clients outside the cluster. A test network has none.
service:
  type: LoadBalancer
  annotations: {}

networkPolicy:
  enabled: true
  # Address ranges that may connect to the peer port. Peers also authenticate with their node keys.
  peerCidrs: [0.0.0.0/0]
  # Address ranges that may use the gateway, besides the pods of this namespace and of monitoringNamespace.
  clientCidrs: []
  monitoringNamespace: monitoring
  # Further NetworkPolicy rules, for example for an ingress controller, an HSM, Vault or a witness.
  extraIngress: []
  extraEgress: []

podDisruptionBudget:
  enabled: true

monitoring:
  # These two need the Prometheus Operator.
  serviceMonitor: false
  prometheusRule: false
  # A ConfigMap with the label that Grafana's sidecar looks for.
  dashboard: false
  # Labels for all three, by which your Prometheus selects them.
  labels: {}
  # Added to the ServiceMonitor's tlsConfig, for example the "ca" of a private authority.
  tlsConfig: {}

podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
# For an application's jars, or an HSM's library.
extraVolumes: []
extraVolumeMounts: []
