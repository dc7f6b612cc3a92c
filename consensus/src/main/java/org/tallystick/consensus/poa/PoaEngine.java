package org.tallystick.consensus.poa;

import java.util.Optional;
import org.tallystick.consensus.internal.forkchoice.ForkContext;
import org.tallystick.consensus.internal.forkchoice.ForkProtocol;
import org.tallystick.consensus.internal.forkchoice.PathVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.support.Experimental;

/**
 * The proof-of-authority engine, {@code poa}. Authorities seal blocks round-robin, and a backup steps in after a delay. Each
 * seals at most one of any ⌊n/2⌋ + 1 consecutive blocks. The longest chain wins, and a block is final once more than half of
 * the authorities have sealed it or built on it.
 *
 * <p>It tolerates crash faults while more than half of the authorities run, but <em>not</em> Byzantine faults, and it requires
 * message delivery within the backup delay. See {@code ledger-core/docs/reference/consensus-poa-pow.md}.
 *
 * <p>Stateless; several nodes may share an instance.
 */
@Experimental
public final class PoaEngine implements ConsensusEngine {
    /** The name of this engine in a genesis. */
    public static final String NAME = "poa";

    /** Creates the engine. */
    public PoaEngine() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void require(ValidatorSet validators, Parameters parameters) {
        PoaSettings.of(parameters);
        if (validators.hasPowers()) {
            throw new IllegalArgumentException("poa has no voting power; give every validator the power 1, or use bft");
        }
        if (validators.size() > PoaHeaderFields.MAX_AUTHORITIES) {
            throw new IllegalArgumentException("poa has at most 255 authorities, not " + validators.size());
        }
    }

    @Override
    public FaultModel faultModel() {
        return FaultModel.CRASH_MINORITY;
    }

    @Override
    public int requiredOnline(ValidatorSet validators) {
        return PoaHeaderFields.span(validators.size());
    }

    @Override
    public int blockIntervalMillis(Parameters parameters) {
        return PoaSettings.of(parameters).periodMs();
    }

    @Override
    public FinalityVerifier finalityVerifier(Parameters parameters) {
        return new PathVerifier(PoaRules::new, true);
    }

    @Override
    public HeaderRule headerRule(Parameters parameters) {
        return new HeaderRule() {
            @Override
            public Optional<String> violation(
                    ValidatorSet validators, BlockHeader parent, BlockHeader header, Hash hash) {
                return new PoaRules(header.chainId(), validators).violation(parent, header, hash);
            }
        };
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        require(context.validators(), context.parameters());
        PoaRules rules = new PoaRules(context.chainId(), context.validators());
        ForkContext core = new ForkContext(context, rules);
        return new ForkProtocol(core, new Sealer(core, rules, PoaSettings.of(context.parameters())));
    }
}
