package org.tallystick.consensus.bft;

import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.FinalityVerifier;

/**
 * The BFT consensus engine, {@code bft}, with immediate finality. It tolerates faulty validators with less than a third of the voting power, under
 * partial synchrony. It is Simplex (Chan and Pass, TCC 2023) in its notarize, nullify and finalize form. What it does, byte
 * for byte, stands in {@code ledger-core/docs/reference/consensus-bft.md}.
 *
 * <p>One object may serve several nodes; it has no state.
 */
public final class BftEngine implements ConsensusEngine {
    /** The name of this engine in a genesis. */
    public static final String NAME = "bft";

    private final FinalityVerifier verifier = new BftFinalityVerifier();
    private final boolean hasHadOthers;

    /** Does nothing. */
    public BftEngine() {
        this(false);
    }

    private BftEngine(boolean hasHadOthers) {
        this.hasHadOthers = hasHadOthers;
    }

    /**
     * The engine for a validator that was once the only one, on a ledger that has had others since. With an empty vote journal it
     * does not vote in an epoch without others. It would else take an old backup, or the genesis, for the end of the chain.
     */
    public static BftEngine noLongerAlone() {
        return new BftEngine(true);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public FinalityVerifier finalityVerifier(Parameters parameters) {
        return verifier;
    }

    @Override
    public boolean supportsReconfiguration() {
        return true;
    }

    @Override
    public EvidenceVerifier evidenceVerifier() {
        return new BftEvidence();
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        return new BftProtocol(context, hasHadOthers);
    }
}
