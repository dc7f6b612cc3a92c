package org.tallystick.gateway.internal.openapi;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.gateway.internal.openapi.OpenApiPaths.TypedOperation;
import org.tallystick.gateway.internal.response.Documents;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteDescription;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.model.ContractId;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;

/** Generates an OpenAPI 3.1 document from the routes, the records in {@link Documents} and the contract schemas. */
final class OpenApi {
    private static final Set<ContractId> EXPERIMENTAL_CONTRACTS =
            Set.of(FeesContract.ID, StakingContract.ID, BridgeContract.ID);

    private final SchemaComponents components = new SchemaComponents();
    private final OpenApiPaths paths = new OpenApiPaths(components);
    private final GeneratedNames typeNames = GeneratedNames.ofTypes();

    private OpenApi() {}

    /**
     * The document, as plain JSON values.
     *
     * @param network the name of the ledger
     * @param server the address under which the client has reached the gateway
     */
    static Map<String, Object> describe(
            List<Route> routes, List<ContractSchema> contracts, String network, URI server) {
        OpenApi document = new OpenApi();
        document.addFixedRoutes(routes);
        contracts.forEach(contract -> document.addRoutesOf(contract, routes));
        return document.toJson(network, server);
    }

    /** These reserve their names first, so that a contract cannot cause a gateway type to be renumbered. */
    private void addFixedRoutes(List<Route> routes) {
        components.schemaOf(RowDocument.class); // used by stream messages, which no operation references
        for (Route route : routes) {
            RouteDescription description = route.description();
            if (description.expansion().isEmpty()) {
                Optional<Map<String, Object>> request =
                        description.requestBody().map(components::schemaOf);
                Map<String, Object> response =
                        components.schemaOf(description.response().body());
                paths.add(route, new TypedOperation(route.path(), route.id(), request, response), "");
            }
        }
        components.byName().keySet().forEach(typeNames::tryReserve);
    }

    private void addRoutesOf(ContractSchema contract, List<Route> routes) {
        ContractOperations operations = new ContractOperations(contract, components, typeNames);
        String remark = EXPERIMENTAL_CONTRACTS.contains(contract.contract()) ? " (experimental)" : "";
        for (Route route : routes) {
            Optional<ContractMember> member = route.description().expansion();
            if (member.isPresent()) {
                operations.expand(route, member.get()).forEach(operation -> paths.add(route, operation, remark));
            }
        }
    }

    private Map<String, Object> toJson(String network, URI server) {
        String urlWithoutLastSlash = server.toString().replaceFirst("/$", "");
        Map<String, Object> info = JsonMembers.of("title", "Tallystick: " + SafeText.line(network))
                .and("version", "1")
                .build();
        Map<String, Object> statement = JsonMembers.of("type", "http")
                .and("scheme", "bearer")
                .and("bearerFormat", "ACCOUNT.UNTIL.KEY.SIGNATURE")
                .build();
        Map<String, Object> definitions = JsonMembers.of("schemas", components.byName())
                .and("securitySchemes", Map.of(OpenApiPaths.SECURITY_SCHEME, statement))
                .build();
        return JsonMembers.of("openapi", "3.1.0")
                .and("info", info)
                .and("servers", List.of(Map.of("url", urlWithoutLastSlash)))
                .and("paths", paths.toJson())
                .and("components", definitions)
                .build();
    }
}
