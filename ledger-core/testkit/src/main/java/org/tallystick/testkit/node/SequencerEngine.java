package org.tallystick.testkit.node;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.FinalityVerifier;

/** A single-node engine that orders transactions and finalizes them without consensus. */
public final class SequencerEngine implements ConsensusEngine {
    private static final Bytes CERTIFICATE = Bytes.utf8("because I say so");

    @Override
    public String name() {
        return "sequencer";
    }

    /** Allows governance on a ledger with this engine, which ends epochs but ignores the validator set. */
    @Override
    public boolean supportsReconfiguration() {
        return true;
    }

    @Override
    public FinalityVerifier finalityVerifier(Parameters parameters) {
        return new FinalityVerifier() {
            @Override
            public boolean isFinal(
                    Hash chainId,
                    ValidatorSet validators,
                    BlockHeader header,
                    Hash hash,
                    Bytes certificate,
                    SignatureVerifier signatures) {
                return certificate.equals(CERTIFICATE);
            }
        };
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        return new Sequencer();
    }

    private static final class Sequencer implements ConsensusProtocol {
        private Hash head;
        private boolean building;
        private boolean hasNewWork;
        private boolean epochEnds;
        private long position;

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {
            if (event instanceof EngineEvent.Start start) {
                head = start.headHash();
                position = start.journal().size();
                epochEnds = start.epochInfo().isEnding();
                build(effects);
            } else if (event instanceof EngineEvent.PendingTransactions work) {
                hasNewWork |= work.readyTransactions() > 0; // sticky, as work may arrive while a block is being built
                build(effects);
            } else if (event instanceof EngineEvent.Built built) {
                building = built.block().isPresent();
                built.block().ifPresent(block -> {
                    effects.accept(new Effect.Persist(++position, block.hash().toBytes()));
                    effects.accept(new Effect.Finalize(block.hash(), CERTIFICATE));
                });
                build(effects);
            } else if (event instanceof EngineEvent.Finalized done) {
                building = false;
                head = done.hash();
                epochEnds = done.epochInfo().isEnding();
                build(effects);
            }
        }

        private void build(Consumer<Effect> effects) {
            if ((hasNewWork || epochEnds) && !building) {
                hasNewWork &= epochEnds; // the last block of an epoch is empty, so the calls are still pending
                building = true;
                effects.accept(new Effect.Build(1, head, Bytes.EMPTY, epochEnds));
            }
        }

        @Override
        public EngineStatus status() {
            return new EngineStatus(0, position, EngineStatus.Role.VALIDATOR, building, List.of(), "ordering");
        }
    }
}
