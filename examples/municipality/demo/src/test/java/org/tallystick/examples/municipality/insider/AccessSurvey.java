package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.api.ProofRequest;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.ApplicationService;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.insider.GatewayProbe.ProbeResponse;
import org.tallystick.examples.municipality.lookups.LookupsPart.MyLookups;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import tools.jackson.databind.json.JsonMapper;

/** Finds out what a key can reach at one organisation, by trying the routes of its gateway and the operations of its application. */
final class AccessSurvey {
    private static final Map<String, String> SUBJECTS_BY_ROLE = Map.of(
            Town.OFFICER, "benefits",
            Town.CERTIFICATE_OFFICER, "certificates",
            Town.POLL_OFFICER, "polls",
            Organisation.BUDGET_HOLDER, "agreements",
            CarePart.OFFICE, "care");

    private final DemoTown town;
    private final SamplePayment payment;
    private final Set<String> routes = new TreeSet<>();
    private final Set<String> contracts;
    private final Map<Class<?>, Set<String>> departments;
    /** Those that reject an unknown key. */
    private final List<Class<?>> restrictedOperations;

    /** The transaction in which a shop booked a child's payment. */
    record SamplePayment(Hash transaction, long height, AccountId shop) {}

    AccessSurvey(DemoTown town, String organisation, SamplePayment payment) {
        this.town = town;
        this.payment = payment;
        this.contracts = new TreeSet<>(town.ledger().state().schemas().keySet());
        GatewayProbe visitor = new GatewayProbe(town, organisation, town.key("visitor without a role"));
        new JsonMapper()
                .readTree(visitor.get("/v1/openapi.json").body().toUtf8())
                .get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .propertyNames()
                        .forEach(
                                method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + template(path.getKey()))));
        this.departments = town.node(organisation)
                .service(ApplicationService.class)
                .orElseThrow()
                .departmentsByOperation();
        this.restrictedOperations = departments.keySet().stream()
                .filter(operation -> !accepts(visitor, operation))
                .toList();
    }

    /** Fails if the survey would overlook a route or an operation. */
    void checkClassified() {
        assertThat(routes)
                .as("routes that RouteClass does not list")
                .filteredOn(route -> RouteClass.of(route).isEmpty())
                .isEmpty();
        assertThat(restrictedOperations)
                .as("restricted operations of the town that belong to no subject")
                .filteredOn(operation -> subjectsOf(operation).isEmpty() && operation != MyLookups.class)
                .allMatch(operation -> operation.getName().startsWith("org.tallystick.application."));
    }

    /** A resident's look-ups span all subjects, so the table has no cell for them. */
    boolean showsOwnLookups(GatewayProbe key) {
        return accepts(key, MyLookups.class);
    }

    /** The OpenAPI document repeats some routes for each member of each contract. */
    private static String template(String path) {
        return path.replaceFirst(
                "^/v1/contracts/[^/]+/(calls|queries|rows|history)/[^/]+(/value)?$",
                "/v1/contracts/{contract}/$1/{name}$2");
    }

    /** Returns the cells of a key's row in the table of {@code who-can-do-what.md}. */
    List<String> cellsOf(GatewayProbe key) {
        Set<String> readable = contracts.stream()
                .filter(contract -> agree(
                        key,
                        RouteClass.CONTRACT,
                        route -> !probe(key, route, contract).isDenied()))
                .collect(Collectors.toCollection(TreeSet::new));
        boolean readsAll = agree(
                key,
                RouteClass.LEDGER,
                route -> !probe(key, route, "entitlement").isDenied());
        boolean readsHeaders = agree(
                key,
                RouteClass.HEADERS,
                route -> !probe(key, route, "entitlement").isDenied());
        assertThat(List.of("/v1/streams/events?from=x", "/v1/streams/rows?from=x"))
                .allMatch(allContracts -> key.get(allContracts).isDenied() != readsAll);
        assertThat(routesOf(RouteClass.SENDER))
                .filteredOn(route -> route.startsWith("GET"))
                .allMatch(route -> probe(key, route, "entitlement").isDenied() != readsAll);
        checkTransactions(key, readable.contains("entitlement"));

        Set<String> subjects = new TreeSet<>();
        restrictedOperations.stream()
                .filter(operation -> !subjects.containsAll(subjectsOf(operation)) && accepts(key, operation))
                .forEach(operation -> subjects.addAll(subjectsOf(operation)));
        return List.of(
                list(subjects),
                yesOrNo(accepts(key, ListOrders.class)),
                yesOrNo(accepts(key, ListJournal.class)),
                yesOrNo(readsHeaders),
                readsAll && readable.equals(contracts) ? "all" : list(readable));
    }

    private void checkTransactions(GatewayProbe key, boolean readsPayments) {
        List<String> revealing = routesOf(RouteClass.TRANSACTION).stream()
                .filter(route -> probe(key, route, "entitlement").reveals(payment.shop()))
                .toList();
        if (readsPayments) {
            assertThat(revealing)
                    .contains(
                            "GET /v1/blocks/{block}", "GET /v1/transactions/{id}", "GET /v1/proofs/transactions/{id}");
        } else if (key.account().equals(payment.shop())) {
            assertThat(revealing).as("a sender's own transaction").containsOnly("GET /v1/encoded/transactions/{id}");
        } else {
            assertThat(revealing).isEmpty();
        }
    }

    /** All routes of a class must give a key the same access. */
    private boolean agree(GatewayProbe key, RouteClass routeClass, Predicate<String> isAllowed) {
        Map<Boolean, List<String>> outcomes =
                routesOf(routeClass).stream().collect(Collectors.groupingBy(isAllowed::test));
        assertThat(outcomes)
                .as("routes of the class %s for %s", routeClass, key.account())
                .hasSize(1);
        return outcomes.containsKey(true);
    }

    private List<String> routesOf(RouteClass routeClass) {
        return routes.stream()
                .filter(route -> RouteClass.of(route).equals(Optional.of(routeClass)))
                .toList();
    }

    /** Authorisation comes first, so any other error means that the key has access. An invalid start ends a stream at once. */
    private ProbeResponse probe(GatewayProbe key, String route, String contract) {
        String[] parts = route.split(" ");
        String path = parts[1].replace("{contract}", contract)
                .replace("{id}", payment.transaction().toHex())
                .replace("{account}", Hash.ZERO.toHex())
                .replaceAll("\\{(block|height)}", Long.toString(payment.height()))
                .replaceAll("\\{\\w+}", "1");
        if (path.matches("/v1/streams/(events|rows)")) {
            path += "?from=x&contract=" + contract;
        } else if (path.matches("/v1/(streams|encoded/events|encoded/receipts)/.*")) {
            path += "?from=x";
        }
        return key.send(parts[0], path, bodyOf(path, new ContractId(contract)));
    }

    private static Bytes bodyOf(String path, ContractId contract) {
        Bytes any = Bytes.fromHex("01");
        ProofRequest request =
                path.endsWith("query-proofs") ? ProofRequest.answer(contract, any) : ProofRequest.value(contract, any);
        return path.endsWith("proofs") ? WireCodec.encode(out -> WireCodec.write(request, out)) : Bytes.utf8("[]");
    }

    /** The access rule is checked before a read is parsed, and before the signatures of a write, so no handler runs. */
    private boolean accepts(GatewayProbe key, Class<?> operation) {
        boolean isWrite = Operation.Write.class.isAssignableFrom(operation);
        String body = isWrite ? wronglySignedWrite() : "[]";
        ProbeResponse response = key.send("POST", "/app/" + operation.getSimpleName(), Bytes.utf8(body));
        assertThat(response.body().toUtf8())
                .as(operation.getName())
                .containsAnyOf("NotAllowed", "NotInFunction", isWrite ? "WrongSignature" : "MALFORMED");
        return !response.has("NotAllowed") && !response.has("NotInFunction");
    }

    private String wronglySignedWrite() {
        return new JsonMapper()
                .writeValueAsString(Map.of(
                        "body", "{}",
                        "salt", Hash.ZERO.toHex(),
                        "number", 1,
                        "validUntil",
                                town.now()
                                        .plusSeconds(300)
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .toString(),
                        "signatures", List.of(town.key("visitor without a role").publicKey() + ":" + "00".repeat(64))));
    }

    private List<String> subjectsOf(Class<?> operation) {
        return departments.get(operation).stream()
                .filter(SUBJECTS_BY_ROLE::containsKey)
                .map(SUBJECTS_BY_ROLE::get)
                .toList();
    }

    private static String list(Collection<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private static String yesOrNo(boolean holds) {
        return holds ? "yes" : "no";
    }
}
