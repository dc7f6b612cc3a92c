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
import org.tallystick.internal.schema.SchemaUnion;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * Cache of the schemas with which a node decodes its ledger. They come from the state, so they are identical on all nodes
 * regardless of the loaded code. The store is read only after a release. Thread-safe.
 */
final class LedgerSchemas {
    private final Genesis genesis;
    private final Versions first;
    /** This contract is implicitly present on every ledger. */
    private final SchemaDecoder batch =
            new SchemaDecoder(BuiltInContracts.batch().codec().schema());

    private volatile SchemaSet last = schemaSet(List.of(), Map.of());

    /**
     * The schemas for one set of active versions.
     *
     * @param conflicts the results of comparing the host's codecs with these schemas
     */
    private record SchemaSet(
            List<InForce> activeVersions,
            SortedMap<String, SchemaDecoder> decoders,
            Map<ContractCodec, List<String>> conflicts) {}

    LedgerSchemas(Genesis genesis) {
        this.genesis = genesis;
        this.first = Versions.of(genesis);
    }

    /** See {@link org.tallystick.api.LedgerState#schemas}. */
    SortedMap<String, SchemaDecoder> decoders(FinalChain chain) {
        return schemaSet(chain).decoders();
    }

    /** Returns the incompatibilities between the host's records of a contract and the ledger's encoding; empty if there are none. */
    List<String> conflicts(FinalChain chain, ContractCodec own) {
        SchemaSet reading = schemaSet(chain);
        SchemaDecoder ofLedger = reading.decoders().get(own.id().name());
        if (ofLedger == null) {
            return List.of();
        }
        return reading.conflicts()
                .computeIfAbsent(own, unused -> SchemaEvolution.conflicts(ofLedger.schema(), own.schema()));
    }

    /** Throws {@link LedgerException} if a codec has {@link #conflicts}. */
    ContractCodec requireCompatible(FinalChain chain, ContractCodec own) {
        List<String> conflicts = conflicts(chain, own);
        if (!conflicts.isEmpty()) {
            throw new LedgerException("this application's records of " + own.id() + " differ from the ledger's: "
                    + String.join("; ", conflicts) + ". Build it with the classes of a released version");
        }
        return own;
    }

    private SchemaSet schemaSet(FinalChain chain) {
        SchemaSet known = last;
        return known.activeVersions().equals(activeVersionsAfter(chain.head())) ? known : reload(chain);
    }

    private SchemaSet schemaSet(List<InForce> activeVersions, Map<String, SchemaDecoder> ofThose) {
        SortedMap<String, SchemaDecoder> all = new TreeMap<>(ofThose);
        all.put(BatchContract.ID.name(), batch);
        return new SchemaSet(activeVersions, Collections.unmodifiableSortedMap(all), new ConcurrentHashMap<>());
    }

    private List<InForce> activeVersionsAfter(BlockState block) {
        List<InForce> listed = block.versions().inForce();
        return listed.isEmpty() ? first.inForce() : listed; // without a registry, the genesis versions stay in effect
    }

    private synchronized SchemaSet reload(FinalChain chain) {
        List<InForce> activeVersions = activeVersionsAfter(chain.head());
        if (!activeVersions.equals(last.activeVersions())) {
            Map<String, SchemaDecoder> decoders = new HashMap<>();
            for (InForce version : activeVersions) {
                Optional<SchemaDecoder> decoder = last.activeVersions().contains(version)
                        ? Optional.ofNullable(last.decoders().get(version.name()))
                        : schema(version, chain).map(SchemaDecoder::new);
                decoder.ifPresent(found -> decoders.put(version.name(), found));
            }
            last = schemaSet(activeVersions, decoders);
        }
        return last;
    }

    private Optional<ContractSchema> schema(InForce version, FinalChain chain) {
        Optional<Bytes> fromGenesis = genesis.contracts().stream()
                .filter(listed -> InForce.of(listed).equals(version))
                .map(ContractRef::schema)
                .filter(json -> json.size() > 0)
                .findFirst();
        if (fromGenesis.isPresent()) {
            return fromGenesis.map(SchemaHistory::parse);
        }
        RecordContract known = BuiltInContracts.named(version.name()).orElse(null);
        if (known != null
                && known.version() == version.version()
                && version.code().isEmpty()) {
            return Optional.of(known.codec().schema()); // the copy in the state has no labels
        }
        return first.inForce().contains(version) ? Optional.empty() : released(version, chain);
    }

    private static Optional<ContractSchema> released(InForce version, FinalChain chain) {
        try (ChainView view = chain.view()) {
            List<ContractSchema> all = SchemaHistory.schemas(view::state, new ContractId(version.name()));
            List<ContractSchema> earlier = all.stream()
                    .filter(schema -> schema.version() < version.version())
                    .toList();
            return all.stream().skip(earlier.size()).findFirst().map(schema -> SchemaUnion.of(earlier, schema));
        }
    }
}
