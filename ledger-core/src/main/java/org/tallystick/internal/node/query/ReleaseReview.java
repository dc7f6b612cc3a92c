package org.tallystick.internal.node.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Preview;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.code.ProtocolNeeds;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.internal.common.schema.SchemaDifference;
import org.tallystick.internal.common.schema.SchemaEvolution;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;

/**
 * Static review of contract code against a state: reports problems and the changes that it would cause. Never runs the code;
 * may block.
 */
record ReleaseReview(ContractResolver contracts, Versions versions, int protocol, StateReads state) {
    static ReleaseReview of(ContractResolver contracts, ChainView view) {
        int protocol = view.head().epochInfo().config().parameters().protocol();
        return new ReleaseReview(contracts, view.head().versions(), protocol, view::state);
    }

    /** Returns the reasons why nodes would reject the code or the registry would revert its release; empty if there are none. */
    private List<String> problems(ContractCode code) {
        String name = code.id().name();
        List<String> problems = new ArrayList<>();
        int activeVersion = versions.versionOf(name);
        if (ReleaseRules.isBuiltIn(name)) {
            problems.add(name + " is the name of a built-in contract; rename your contract");
        } else if (code.version() <= activeVersion) {
            problems.add(
                    "version " + activeVersion + " is active; set the contract's version to " + (activeVersion + 1L));
        } else {
            problems.addAll(SchemaEvolution.problems(
                    SchemaHistory.texts(state, code.id()), code.id(), code.version(), code.schema()));
        }
        List<String> ofCode = LoadedCode.problems(code);
        problems.addAll(ofCode.isEmpty() ? ProtocolNeeds.problems(code, protocol) : ofCode);
        return problems;
    }

    /** Reviews code that is released together and need not be on-chain. Results are in input order. */
    List<Preview.CodeReview> ofCode(List<ContractCode> together, Locale reader) {
        List<List<String>> ownProblems = together.stream().map(this::problems).toList();
        Map<Integer, RequestConflicts.Party> validated = new TreeMap<>(); // only validated code is analysed further
        for (int i = 0; i < together.size(); i++) {
            if (ownProblems.get(i).isEmpty()) {
                validated.put(i, RequestConflicts.Party.of(together.get(i)));
            }
        }
        List<RequestConflicts.Party> coming = parties(versions.coming().stream().map(Release::code));
        coming.addAll(validated.values());
        RequestConflicts clashes =
                new RequestConflicts(parties(versions.active().stream().map(Versions.ActiveVersion::code)), coming);

        List<Preview.CodeReview> reviews = new ArrayList<>();
        for (int i = 0; i < together.size(); i++) {
            ContractCode code = together.get(i);
            List<String> problems = validated.containsKey(i) ? clashes.causedBy(validated.get(i)) : ownProblems.get(i);
            reviews.add(new Preview.CodeReview(Release.of(code), difference(code, reader), problems));
        }
        return reviews;
    }

    private List<RequestConflicts.Party> parties(Stream<Optional<Hash>> hashes) {
        return hashes.flatMap(Optional::stream)
                .flatMap(hash -> contracts.code(hash, state).stream())
                .map(RequestConflicts.Party::of)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Reviews the releases of a proposal that reference code, in order. Duplicate code is checked once. */
    List<Preview.CodeReview> ofReleases(List<Release> releases, Locale reader) {
        Map<Hash, Optional<ContractCode>> uploaded = new HashMap<>();
        Map<Hash, ContractCode> together = new LinkedHashMap<>();
        for (Release release : releases) {
            Hash hash = release.code().orElseThrow();
            uploaded.computeIfAbsent(hash, any -> RegistryState.code(state.of(RegistryContract.ID), any))
                    .filter(release::isOf)
                    .ifPresent(code -> together.put(hash, code));
        }
        List<Hash> order = List.copyOf(together.keySet());
        List<Preview.CodeReview> found = order.isEmpty() ? List.of() : ofCode(List.copyOf(together.values()), reader);

        List<Preview.CodeReview> reviews = new ArrayList<>();
        for (Release release : releases) {
            Hash hash = release.code().orElseThrow();
            Optional<ContractCode> code = uploaded.get(hash);
            if (code.filter(release::isOf).isPresent()) {
                Preview.CodeReview review = found.get(order.indexOf(hash));
                reviews.add(new Preview.CodeReview(release, review.difference(), review.problems()));
            } else {
                String problem = code.map(other -> "the code belongs to " + other)
                        .orElse("the code is not on the ledger, so it was not checked");
                reviews.add(new Preview.CodeReview(release, List.of(), List.of(problem)));
            }
        }
        return reviews;
    }

    private List<String> difference(ContractCode code, Locale reader) {
        List<String> lines = new ArrayList<>(ofSchemas(code, reader));
        String settings = reader.getLanguage().equals("nl") ? "Instellingen: " : "Settings: ";
        LoadedCode.describeSettings(code).ifPresent(values -> lines.add(settings + values));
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
            return List.of(); // not record-based, or already reported as a problem
        }
    }
}
