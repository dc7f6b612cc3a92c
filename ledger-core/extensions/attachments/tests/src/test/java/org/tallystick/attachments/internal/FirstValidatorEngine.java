package org.tallystick.attachments.internal;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.sim.SimEngine;

/** Stub consensus engine, as this module has no real one: validator 0 orders all calls, and other nodes fetch its blocks. */
final class FirstValidatorEngine implements SimEngine, ConsensusEngine {

    private final SequencerEngine sequencer = new SequencerEngine();

    @Override
    public String name() {
        return sequencer.name();
    }

    @Override
    public ConsensusEngine engine() {
        return this;
    }

    @Override
    public ConsensusEngine twin() {
        return this;
    }

    @Override
    public boolean supportsReconfiguration() {
        return true;
    }

    @Override
    public int requiredOnline(ValidatorSet validators) {
        return 1;
    }

    @Override
    public FinalityVerifier finalityVerifier(Parameters parameters) {
        return sequencer.finalityVerifier(parameters);
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        boolean orders = context.validators().get(0).node().equals(context.self());
        return orders ? sequencer.create(context) : new Follower();
    }

    private static final class Follower implements ConsensusProtocol {

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {}

        @Override
        public EngineStatus status() {
            return new EngineStatus(0, 0, EngineStatus.Role.OBSERVER, false, List.of(), "following");
        }
    }
}
