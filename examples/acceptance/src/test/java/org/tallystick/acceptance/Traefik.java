package org.tallystick.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A real Traefik as the ingress controller of a {@link ControlPlane}, with the providers that its Helm chart enables. */
final class Traefik implements AutoCloseable {
    private static final List<String> KINDS = List.of(
            "IngressRoute",
            "IngressRouteTCP",
            "IngressRouteUDP",
            "Middleware",
            "MiddlewareTCP",
            "ServersTransport",
            "ServersTransportTCP",
            "TLSOption",
            "TLSStore",
            "TraefikService");

    /** Has no schema: Traefik's program does not include its definitions. */
    private static final String DEFINITION = """
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %2$s.traefik.io}
        spec:
          group: traefik.io
          scope: Namespaced
          names: {kind: %1$s, plural: %2$s}
          versions:
            - name: v1alpha1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """;

    private static final String INGRESS_CLASS = """
        apiVersion: networking.k8s.io/v1
        kind: IngressClass
        metadata: {name: traefik}
        spec: {controller: traefik.io/ingress-controller}
        """;

    /** The type IPv4 does not take the loopback addresses of the test's pods. */
    private static final String ENDPOINTS = """
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata: {name: %1$s, labels: {kubernetes.io/service-name: %1$s}}
        addressType: FQDN
        endpoints: [{addresses: ["%2$s"], conditions: {ready: true, serving: true}}]
        ports: [{name: https, port: 8443}]
        """;

    private final ControlPlane cluster;
    private final Path directory;
    private final String address;
    private Optional<Process> process = Optional.empty();

    Traefik(ControlPlane cluster, Path directory, String address) throws IOException {
        this.cluster = cluster;
        this.directory = Files.createDirectories(directory);
        this.address = address;
    }

    String address() {
        return address;
    }

    /** Creates the ingress class and the resource definitions. */
    void install() throws Exception {
        StringBuilder objects = new StringBuilder(INGRESS_CLASS);
        KINDS.forEach(kind -> objects.append(DEFINITION.formatted(kind, kind.toLowerCase(Locale.ROOT) + "s")));
        apply(objects);
        cluster.shell(directory, "kubectl wait --for=condition=Established --timeout=120s crd --all");
    }

    /** Starts Traefik anew, with the certificates of a file as those of the public authorities. It contacts only the cluster. */
    void restart(Path publicAuthorities) throws IOException {
        close();
        ProcessBuilder command = new ProcessBuilder(
                "traefik",
                "--global.checkNewVersion=false",
                "--global.sendAnonymousUsage=false",
                "--entryPoints.websecure.address=" + address,
                "--entryPoints.websecure.http.tls=true",
                "--providers.kubernetesIngress=true",
                "--providers.kubernetesCRD=true",
                "--log.level=INFO");
        command.environment().keySet().retainAll(List.of("PATH"));
        command.environment()
                .putAll(Map.of(
                        "KUBECONFIG", cluster.kubeconfig().toString(), "SSL_CERT_FILE", publicAuthorities.toString()));
        process = Optional.of(command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(new File("target/traefik.log"))
                .start());
    }

    /** Publishes the address of each host's Service, as the cluster does for pods that a kubelet reports as ready. */
    void publishEndpoints(FakeKubelet pods) throws Exception {
        StringBuilder slices = new StringBuilder();
        for (JsonNode service : cluster.get("services")) {
            String pod = service.at("/spec/selector/statefulset.kubernetes.io~1pod-name")
                    .asText();
            if (pods.names().contains(pod)) {
                slices.append(ENDPOINTS.formatted(service.at("/metadata/name").asText(), pods.ipOf(pod)));
            }
        }
        apply(slices);
    }

    private void apply(CharSequence objects) throws Exception {
        Files.writeString(directory.resolve("objects.yaml"), objects);
        cluster.shell(directory, "kubectl apply -f objects.yaml");
    }

    @Override
    public void close() {
        process.ifPresent(running -> running.destroyForcibly().onExit().join());
    }
}
