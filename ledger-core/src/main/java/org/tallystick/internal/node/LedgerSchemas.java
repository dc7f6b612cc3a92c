package org.tallystick.internal.node;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.contract.registry.Versions.InForce;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.schema.SchemaEvolution;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.SchemaDecoder;

/**
 * The schemas with which a node reads its ledger. They come from the state, so they are the same on every node, whatever
 * code it has loaded. The store is read only after a release. Safe for use by several threads.
 */
final class LedgerSchemas {
    private final Genesis genesis;
    private final Versions first;
    /** Every ledger has this contract without listing it. */
    private final SchemaDecoder batch =
            new SchemaDecoder(BuiltInContracts.BATCH.codec().schema());

    private volatile Reading last = reading(List.of(), Map.of());

    /**
     * The schemas while some versions are in force.
     *
     * @param conflicts by the host's codecs that have been held against these schemas
     */
    private record Reading(
            List<InForce> inForce,
            SortedMap<String, SchemaDecoder> decoders,
            Map<ContractCodec, List<String>> conflicts) {}

    LedgerSchemas(Genesis genesis) {
        this.genesis = genesis;
        this.first = Versions.of(genesis);
    }

    /** See {@link org.tallystick.api.LedgerState#schemas}. */
    SortedMap<String, SchemaDecoder> decoders(FinalChain chain) {
        return reading(chain).decoders();
    }

    /** Why the host's records of a contract would misread the ledger's bytes, or be misread; empty if they agree. */
    List<String> conflicts(FinalChain chain, ContractCodec own) {
        Reading reading = reading(chain);
        SchemaDecoder ofLedger = reading.decoders().get(own.id().name());
        if (ofLedger == null) {
            return List.of();
        }
        return reading.conflicts()
                .computeIfAbsent(own, unused -> SchemaEvolution.conflicts(ofLedger.schema(), own.schema()));
    }

    /** Throws {@link LedgerException} if a codec has {@link #conflicts}. */
    ContractCodec requireAgreement(FinalChain chain, ContractCodec own) {
        List<String> conflicts = conflicts(chain, own);
        if (!conflicts.isEmpty()) {
            throw new LedgerException("this application's records of " + own.id() + " differ from the ledger's: "
                    + String.join("; ", conflicts) + ". Build it with the classes of a released version");
        }
        return own;
    }

    private Reading reading(FinalChain chain) {
        Reading known = last;
        return known.inForce().equals(inForce(chain.head())) ? known : renew(chain);
    }

    private Reading reading(List<InForce> inForce, Map<String, SchemaDecoder> ofThose) {
        SortedMap<String, SchemaDecoder> all = new TreeMap<>(ofThose);
        all.put(BatchContract.ID.name(), batch);
        return new Reading(inForce, Collections.unmodifiableSortedMap(all), new ConcurrentHashMap<>());
    }

    private List<InForce> inForce(BlockState block) {
        List<InForce> listed = block.versions().inForce();
        return listed.isEmpty() ? first.inForce() : listed; // a ledger without a registry keeps those of its genesis
    }

    private synchronized Reading renew(FinalChain chain) {
        List<InForce> inForce = inForce(chain.head());
        if (!inForce.equals(last.inForce())) {
            Map<String, SchemaDecoder> decoders = new HashMap<>();
            for (InForce version : inForce) {
                Optional<SchemaDecoder> decoder = last.inForce().contains(version)
                        ? Optional.ofNullable(last.decoders().get(version.name()))
                        : schema(version, chain).map(SchemaDecoder::new);
                decoder.ifPresent(found -> decoders.put(version.name(), found));
            }
            last = reading(inForce, decoders);
        }
        return last;
    }

    private Optional<ContractSchema> schema(InForce version, FinalChain chain) {
        Optional<Bytes> founded = genesis.contracts().stream()
                .filter(listed -> InForce.of(listed).equals(version))
                .map(ContractRef::schema)
                .filter(json -> json.size() > 0)
                .findFirst();
        if (founded.isPresent()) {
            return founded.map(SchemaHistory::parse);
        }
        RecordContract known = BuiltInContracts.named(version.name()).orElse(null);
        if (known != null
                && known.version() == version.version()
                && version.code().isEmpty()) {
            return Optional.of(known.codec().schema()); // the state has it too, but without labels
        }
        return first.inForce().contains(version) ? Optional.empty() : released(version, chain);
    }

    private static Optional<ContractSchema> released(InForce version, FinalChain chain) {
        try (ChainView view = chain.view()) {
            List<ContractSchema> all = SchemaHistory.schemas(view::state, new ContractId(version.name()));
            List<ContractSchema> earlier = all.stream()
                    .filter(schema -> schema.version() < version.version())
                    .toList();
            return all.stream().skip(earlier.size()).findFirst().map(schema -> schema.withHistory(earlier));
        }
    }
}
