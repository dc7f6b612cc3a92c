package org.tallystick.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;

/** Follows the rules of an Ingress through its Services to the pods, as an ingress controller does. */
final class IngressRoutes {
    private IngressRoutes() {}

    /** Returns the name of the pod for each rule's host and path. The objects must include the Ingress and the Services. */
    static Map<String, String> podsByRoute(Iterable<JsonNode> objects) {
        Map<String, String> podsByService = new HashMap<>();
        Map<String, String> routes = new HashMap<>();
        for (JsonNode object : objects) {
            if (object.get("kind").asText().equals("Service")) {
                podsByService.put(
                        object.at("/metadata/name").asText(),
                        object.at("/spec/selector/statefulset.kubernetes.io~1pod-name")
                                .asText());
            }
            for (JsonNode rule : object.at("/spec/rules")) {
                for (JsonNode path : rule.at("/http/paths")) {
                    routes.put(
                            rule.get("host").asText() + path.get("path").asText(),
                            path.at("/backend/service/name").asText());
                }
            }
        }
        routes.replaceAll((route, service) -> podsByService.get(service));
        return routes;
    }
}
