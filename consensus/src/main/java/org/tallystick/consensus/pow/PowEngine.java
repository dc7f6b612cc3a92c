package org.tallystick.consensus.pow;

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
 * The proof-of-work engine, {@code pow}: double SHA-256 with aserti3-2d difficulty adjustment. The chain with the most work
 * wins, and a block is final at depth k. For demonstration and research: its guarantees are probabilistic, and depend on the
 * honest share of the hash power and on network delay relative to the block interval. See
 * {@code ledger-core/docs/reference/consensus-poa-pow.md}.
 *
 * <p>Stateless; several nodes may share an instance.
 */
@Experimental
public final class PowEngine implements ConsensusEngine {
    /** The name of this engine in a genesis. */
    public static final String NAME = "pow";

    private final PowMining mining;

    /** Creates the engine with throttled mining. */
    public PowEngine() {
        this(PowMining.THROTTLED);
    }

    /** Creates the engine with the given mining rate. */
    public PowEngine(PowMining mining) {
        this.mining = mining;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void require(ValidatorSet validators, Parameters parameters) {
        if (validators.hasPowers()) {
            throw new IllegalArgumentException("pow has no voting power; give every validator the power 1, or use bft");
        }
        PowSettings.of(parameters);
    }

    /** Fewer than half of the miners may be Byzantine, provided that all have the same hash power; the guarantee is probabilistic. */
    @Override
    public FaultModel faultModel() {
        return new FaultModel(2, /* isByzantine= */ true);
    }

    @Override
    public int requiredOnline(ValidatorSet validators) {
        return 1;
    }

    @Override
    public int blockIntervalMillis(Parameters parameters) {
        return PowSettings.of(parameters).intervalMs();
    }

    @Override
    public FinalityVerifier finalityVerifier(Parameters parameters) {
        PowSettings settings = PowSettings.of(parameters);
        return new PathVerifier((chainId, validators) -> new PowRules(chainId, validators, settings), false);
    }

    @Override
    public HeaderRule headerRule(Parameters parameters) {
        PowSettings settings = PowSettings.of(parameters);
        return new HeaderRule() {
            @Override
            public Optional<String> violation(
                    ValidatorSet validators, BlockHeader parent, BlockHeader header, Hash hash) {
                return new PowRules(header.chainId(), validators, settings).violation(parent, header, hash);
            }

            @Override
            public boolean certificatesAttestExecution() {
                // work does not prove execution: a miner with enough hash power can certify invalid blocks
                return false;
            }
        };
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        PowSettings settings = PowSettings.of(context.parameters());
        PowRules rules = new PowRules(context.chainId(), context.validators(), settings);
        ForkContext core = new ForkContext(context, rules);
        return new ForkProtocol(core, new Miner(core, rules, settings, mining));
    }
}
