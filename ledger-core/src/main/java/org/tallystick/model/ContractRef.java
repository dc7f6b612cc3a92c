package org.tallystick.model;

import java.util.Objects;
import java.util.Optional;

/**
 * A contract entry in a genesis. The chain id commits to the code only through its hash, so nodes need the classes but
 * verifiers do not. Immutable.
 *
 * @param id the contract
 * @param version from 1
 * @param schema its calls, queries and events, as JSON; empty for a contract without records, and may be for
 *     a built-in one
 * @param codeHash the {@linkplain ContractCode#hash hash} of its code; empty for a built-in contract
 * @param code its classes; empty also in a genesis that was read {@linkplain Genesis#withoutClasses without them}
 */
public record ContractRef(
        ContractId id, int version, Bytes schema, Optional<Hash> codeHash, Optional<ContractCode> code) {
    /** Maximum schema size in bytes; a schema is stored as one state value. */
    public static final int MAX_SCHEMA = 64 << 10;

    /** A built-in contract. */
    public ContractRef(ContractId id, int version) {
        this(id, version, Bytes.EMPTY);
    }

    /** Creates a reference to a built-in contract, including its schema. */
    public ContractRef(ContractId id, int version, Bytes schema) {
        this(id, version, schema, Optional.empty(), Optional.empty());
    }

    /**
     * Validates the limits and checks that the code matches the other components.
     *
     * @throws IllegalArgumentException if a component is invalid; the message names it
     */
    public ContractRef {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(schema, "schema");
        Objects.requireNonNull(codeHash, "codeHash");
        if (version < 1) {
            throw new IllegalArgumentException("a contract version must be at least 1, not " + version);
        }
        if (schema.size() > MAX_SCHEMA) {
            throw new IllegalArgumentException(
                    "the schema of " + id + " has " + schema.size() + " bytes, at most " + MAX_SCHEMA);
        }
        if (code.isPresent()) {
            ContractCode given = code.get();
            if (!given.id().equals(id)
                    || given.version() != version
                    || !given.schema().equals(schema)) {
                throw new IllegalArgumentException(
                        "the code given for version " + version + " of " + id + " has another name, version or schema");
            }
            if (!codeHash.equals(Optional.of(given.hash()))) {
                throw new IllegalArgumentException("the code of " + id + " has the hash " + given.hash() + ", not "
                        + codeHash.map(Hash::toHex).orElse("none"));
            }
        }
    }

    /** Creates a reference that includes the contract's code. */
    public static ContractRef of(ContractCode code) {
        return new ContractRef(code.id(), code.version(), code.schema(), Optional.of(code.hash()), Optional.of(code));
    }

    ContractRef withoutClasses() {
        return new ContractRef(id, version, schema, codeHash, Optional.empty());
    }
}
