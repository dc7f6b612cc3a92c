package org.tallystick.spi.consensus;

import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;

/**
 * A consensus engine, as a plug-in. Its constructor has no effect; one object may serve several nodes. See
 * {@code ledger-core/docs/extend/writing-an-engine.md}.
 */
public interface ConsensusEngine {
    /** The name that a genesis asks for, such as {@code bft}. */
    String name();

    /**
     * Rejects validators and parameters that the engine cannot run with; by default none. Called before a node opens,
     * and on a ledger with governors for everything that they propose, from any thread: there the answer is part of the
     * ledger's outcomes, so it must depend on nothing but the arguments, and be the same in every version.
     *
     * @throws IllegalArgumentException says what is wrong and what would be right
     */
    default void require(ValidatorSet validators, Parameters parameters) {}

    /**
     * The number of voting validators that suffice for progress, whichever they are; used for health. Where validators
     * {@linkplain ValidatorSet#hasPowers have powers}, fewer suffice if they hold a {@linkplain ValidatorSet#quorum quorum}.
     */
    default int requiredOnline(ValidatorSet validators) {
        return validators.sufficientCount();
    }

    /**
     * The average interval between blocks under load, in milliseconds; by default 0, for an engine without a fixed
     * interval. Transactions for a few such blocks may wait before a node rejects more as {@code BUSY}. Stateless.
     */
    default int blockIntervalMillis(Parameters parameters) {
        return 0;
    }

    /** Verifies certificates without a running protocol, for synchronization and light clients. Stateless. */
    FinalityVerifier finalityVerifier(Parameters parameters);

    /** The engine's own rule for headers, beside the ledger's; by default none. Stateless. */
    default HeaderRule headerRule(Parameters parameters) {
        return HeaderRule.NONE;
    }

    /**
     * Whether the engine supports changes of validators and parameters. It then follows {@link EpochInfo}: it fills an
     * ending epoch with empty blocks, and continues with the configuration that a final block announces. One that does not
     * cannot run a ledger that has governors.
     */
    default boolean supportsReconfiguration() {
        return false;
    }

    /** Verifies evidence that {@link Effect.ReportEquivocation} reported on any node; by default rejects all. Stateless. */
    default EvidenceVerifier evidenceVerifier() {
        return EvidenceVerifier.NONE;
    }

    /** A new protocol instance for one node. It does nothing until it handles {@link EngineEvent.Start}. */
    ConsensusProtocol create(EngineContext context);
}
