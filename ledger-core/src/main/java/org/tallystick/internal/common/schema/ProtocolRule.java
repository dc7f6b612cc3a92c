package org.tallystick.internal.common.schema;

import org.tallystick.model.Parameters;

/**
 * The rules in which the protocol versions differ. Stored blocks must replay, so a rule never applies below its version, and
 * the code that it replaces stays. New calls or tables also need a new {@linkplain BuiltInVersions#versionIn version} of their
 * built-in contract.
 */
public enum ProtocolRule {
    /** Each signature of a transaction after the first costs resource units. */
    BILLED_SIGNATURES(2),

    /** Adding a governor raises the approval threshold to at least a majority. */
    MAJORITY_OF_GOVERNORS(3),

    /** The members contract records the organisations that an account has left. */
    FORMER_ORGANISATIONS(3),

    /** Each organisation starts with a gatekeeper, with which its node admits the keys of its application. */
    OWN_GATEKEEPERS(3),

    /** A gatekeeper's erasure orders and cancellations use its reserved capacity, since it erases private data. */
    GATEKEEPERS_ERASE(3),

    /** A device's signature of an order counts only while the device has the role with which it signed. */
    SIGNERS_KEEP_ROLES(3),

    /** Gatekeepers are the default admins of the {@code LocalReaderRole}, which their organisation's gateways accept. */
    LOCAL_READERS(3),

    /** A write to another organisation's log or store needs the writer's acceptance of its owner. */
    ACCEPTED_OWNERS(3),

    /** A recovery admits a validator's new node to the organisation of that name. */
    RECOVERY_ADMITS_NODES(3),

    /** Replacing an allowance needs the expected one. */
    EXPECTED_ALLOWANCES(3),

    /** A built-in contract that cannot spend tokens receives none. */
    NO_STRANDED_TOKENS(3),

    /** Idempotency keys never expire, and count as the payer's state. */
    PERMANENT_IDEMPOTENCY_KEYS(3),

    /** Quotas apply from the admission of the second organisation. */
    QUOTAS_FROM_SECOND_MEMBER(3),

    /** Contract code pays for all the memory of the texts and bytes that it creates, and of the buffers that it grows. */
    CHARGED_GROWTH(3),

    /** A call that exceeds a {@link org.tallystick.internal.common.text.CallLimit} reverts with its code, instead of failing. */
    NAMED_LIMITS(3),

    /** The node of a sole governor does not start with changed code under a contract's active version. */
    NO_IGNORED_EDITS(3),

    /** A sender may sign the Merkle root of several transactions, instead of each one. */
    BATCH_SIGNATURES(3),

    /** Keepers build an index that a release adds, and a scan of it fails while more than 100 rows are not indexed. */
    BUILT_INDEXES(3);

    private final int since;

    ProtocolRule(int since) {
        this.since = since;
    }

    /** Returns the first protocol version that has this rule. */
    public int since() {
        return since;
    }

    /** Returns whether a ledger with these parameters has this rule. */
    public boolean appliesTo(Parameters parameters) {
        return parameters.protocol() >= since;
    }
}
