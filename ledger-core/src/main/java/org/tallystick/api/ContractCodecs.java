package org.tallystick.api;

import java.util.Optional;
import java.util.SortedMap;
import org.tallystick.contract.ContractCodec;
import org.tallystick.model.ContractId;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.Experimental;

/** The encodings of a ledger's contracts: the application's record classes, and the ledger's own schemas. Thread-safe. */
public interface ContractCodecs {
    /**
     * Returns the active schemas and labels by contract name, each
     * {@linkplain SchemaDecoder#withHistory merged with its earlier versions}. They come from the ledger's state, so every
     * node can decode all calls, events, reasons and attachments ever written. On a node, the first call after a release reads
     * the store.
     */
    @Experimental
    SortedMap<String, SchemaDecoder> schemas();

    /**
     * Returns the codec of the contract that declares a call, query or event.
     *
     * @throws IllegalArgumentException if the ledger has no such contract
     * @throws org.tallystick.model.LedgerException if this application's classes define a name differently from the ledger, so
     *     data would be decoded incorrectly. Classes from an earlier or later contract version are compatible.
     */
    ContractCodec codec(Class<?> type);

    /** Returns the codec of this application's newest version of a contract; empty if none has records that match the ledger's. */
    Optional<ContractCodec> codec(ContractId contract);
}
