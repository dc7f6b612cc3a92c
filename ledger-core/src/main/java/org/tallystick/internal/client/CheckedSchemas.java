package org.tallystick.internal.client;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.common.schema.SchemaEvolution;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The schemas of one set of active contract versions, and how the application's record classes differ from them. Thread-safe. */
public final class CheckedSchemas {
    private final SortedMap<String, SchemaDecoder> decoders;
    private final Map<ContractCodec, List<String>> conflicts = new ConcurrentHashMap<>();

    public CheckedSchemas(Map<String, SchemaDecoder> decoders) {
        this.decoders = Collections.unmodifiableSortedMap(new TreeMap<>(decoders));
    }

    /** See {@link org.tallystick.api.ContractCodecs#schemas}. */
    public SortedMap<String, SchemaDecoder> decoders() {
        return decoders;
    }

    /** Returns the incompatibilities between the host's records of a contract and the ledger's encoding; empty if there are none. */
    public List<String> conflicts(ContractCodec own) {
        SchemaDecoder ofLedger = decoders.get(own.id().name());
        return ofLedger == null
                ? List.of()
                : conflicts.computeIfAbsent(own, unused -> SchemaEvolution.conflicts(ofLedger.schema(), own.schema()));
    }

    /** Throws {@link LedgerException} if a codec has {@link #conflicts}. */
    public ContractCodec requireCompatible(ContractCodec own) {
        List<String> found = conflicts(own);
        if (!found.isEmpty()) {
            throw new LedgerException("this application's records of " + own.id() + " differ from the ledger's: "
                    + String.join("; ", found) + ". Build it with the classes of a released version");
        }
        return own;
    }
}
