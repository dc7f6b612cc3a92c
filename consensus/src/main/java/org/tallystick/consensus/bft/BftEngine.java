package org.tallystick.consensus.bft;

import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineInspector;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.Experimental;

/**
 * The Byzantine fault tolerant consensus engine, {@code bft}, with immediate finality. Under partial synchrony it tolerates
 * Byzantine validators with less than a third of the voting power. It implements Simplex (Chan and Pass, TCC 2023) with
 * notarize, nullify and finalize votes, as specified in {@code ledger-core/docs/reference/consensus-bft.md}.
 *
 * <p>Stateless; several nodes may share an instance.
 */
public final class BftEngine implements ConsensusEngine {
    /** The name of this engine in a genesis. */
    public static final String NAME = "bft";

    private final FinalityVerifier verifier = new BftFinalityVerifier();

    /** Creates the engine. */
    public BftEngine() {}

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
    public boolean certifiesHonestExecution() {
        return true;
    }

    @Override
    @Experimental
    public boolean supportsReadBarrier() {
        return true;
    }

    @Override
    @Experimental
    public EvidenceVerifier evidenceVerifier() {
        return new BftEvidence();
    }

    @Override
    @Experimental
    public EngineInspector inspector() {
        return new BftInspector();
    }

    @Override
    @Experimental
    public ConsensusProtocol create(EngineContext context) {
        return new BftProtocol(context);
    }
}
