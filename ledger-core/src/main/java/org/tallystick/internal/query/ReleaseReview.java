package org.tallystick.internal.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.api.Preview;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.code.QueryNames;
import org.tallystick.internal.contract.ReleaseRules;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.schema.SchemaDifference;
import org.tallystick.internal.schema.SchemaEvolution;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;

/** Tells what speaks against code, and what it would change, from its bytes and a state. Runs none of it; may block. */
record ReleaseReview(CarriedContracts contracts, Versions versions, StateReads state) {
    /** Why no node would run code, or the registry would revert its release; empty if neither. */
    private List<String> problems(ContractCode code) {
        String name = code.id().name();
        List<String> problems = new ArrayList<>();
        int inForce = versions.versionOf(name);
        if (ReleaseRules.isBuiltIn(name)) {
            problems.add(name + " is the name of a built-in contract; give yours another");
        } else if (code.version() <= inForce) {
            problems.add("version " + inForce + " is in force; give the contract the number " + (inForce + 1L));
        } else {
            problems.addAll(SchemaEvolution.problems(
                    SchemaHistory.texts(state, code.id()), code.id(), code.version(), code.schema()));
        }
        problems.addAll(LoadedCode.problems(code));
        if (problems.isEmpty()) {
            problems.addAll(brokenCallers(code));
        }
        return problems;
    }

    /** A contract finds another by the class name of a query, so exactly one must go on answering to that name. */
    private List<String> brokenCallers(ContractCode next) {
        Stream<Hash> inForce = versions.inForce().stream().flatMap(version -> version.code().stream());
        Stream<Hash> coming = versions.coming().stream()
                .filter(release -> !release.name().equals(next.id().name()))
                .flatMap(release -> release.code().stream());
        List<ContractCode> before = Stream.concat(inForce, coming)
                .flatMap(hash -> contracts.code(hash, state).stream())
                .toList();
        List<ContractCode> after = new ArrayList<>(before);
        after.removeIf(code -> code.id().equals(next.id()));
        after.add(next);
        Map<String, List<ContractId>> answering = answering(after);
        List<String> problems = new ArrayList<>();
        answering(before).forEach((query, owners) -> {
            List<ContractId> now = answering.getOrDefault(query, List.of());
            for (ContractCode caller : after) {
                boolean asks = caller.classes().containsKey(query)
                        && !owners.contains(caller.id())
                        && !now.contains(caller.id());
                if (asks && owners.size() == 1 && !now.equals(owners)) {
                    problems.add(caller.id() + " asks " + owners.get(0) + " with the class " + query
                            + (now.isEmpty()
                                    ? "; keep that name for the query"
                                    : "; give your query another class name"));
                }
            }
        });
        return problems.stream().distinct().toList();
    }

    /** The contracts that answer each query, by the name of its class. */
    private static Map<String, List<ContractId>> answering(List<ContractCode> all) {
        Map<String, List<ContractId>> byQuery = new TreeMap<>();
        for (ContractCode code : all) {
            if (code.schema().size() > 0) {
                QueryNames.of(code, SchemaHistory.parse(code.schema()))
                        .forEach(query -> byQuery.computeIfAbsent(query, unused -> new ArrayList<>())
                                .add(code.id()));
            }
        }
        byQuery.replaceAll((query, owners) -> owners.stream().distinct().toList());
        return byQuery;
    }

    /** For a release that names code. */
    Preview.CodeReview of(Release release, Locale reader) {
        ContractCode code = RegistryState.code(
                        state.of(RegistryContract.ID), release.code().orElseThrow())
                .orElse(null);
        if (code == null) {
            return new Preview.CodeReview(
                    release, List.of(), List.of("the code is not on the ledger, so it was not checked"));
        }
        if (!release.isOf(code)) {
            return new Preview.CodeReview(release, List.of(), List.of("the code is that of " + code));
        }
        return new Preview.CodeReview(release, difference(code, reader), problems(code));
    }

    /** For code that need not be on the ledger. */
    Preview.CodeReview of(ContractCode code, Locale reader) {
        return new Preview.CodeReview(Release.of(code), difference(code, reader), problems(code));
    }

    private List<String> difference(ContractCode code, Locale reader) {
        List<String> lines = new ArrayList<>(ofSchemas(code, reader));
        String settings = reader.getLanguage().equals("nl") ? "Instellingen: " : "Settings: ";
        LoadedCode.settingsInWords(code).ifPresent(values -> lines.add(settings + values));
        return lines;
    }

    private List<String> ofSchemas(ContractCode code, Locale reader) {
        try {
            ContractSchema next = ContractSchema.parse(code.schema().toUtf8());
            Optional<Bytes> json = SchemaHistory.schema(
                    state, code.id(), versions.versionOf(code.id().name()));
            return json.isEmpty()
                    ? SchemaDifference.inWords(next, reader.getLanguage())
                    : SchemaDifference.inWords(ContractSchema.parse(json.get().toUtf8()), next, reader.getLanguage());
        } catch (MalformedException e) {
            return List.of(); // a contract without records; else the problems say so
        }
    }
}
