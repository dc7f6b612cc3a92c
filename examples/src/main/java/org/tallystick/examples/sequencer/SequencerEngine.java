package org.tallystick.examples.sequencer;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.VoteJournal;

/**
 * Minimal single-sequencer consensus engine, intended as a starting point. The first validator orders all transactions, and its
 * signature finalises a block; the other nodes validate and follow. The chain halts while the sequencer is down, and may fork
 * if the sequencer is Byzantine or loses its disk.
 */
public final class SequencerEngine implements ConsensusEngine {
    /** The engine name used in the genesis. */
    public static final String NAME = "sequencer";

    private static final int MAX_HEADER = 4 << 10;
    private static final int MAX_BODY = 32 << 20;
    private static final int MAX_SIGNATURE = 8 << 10;

    /** Creates the engine. */
    public SequencerEngine() {}

    @Override
    public String name() {
        return NAME;
    }

    /** No validator may be Byzantine. Any may crash, but there is no progress until the sequencer is back. */
    @Override
    public FaultModel faultModel() {
        return FaultModel.CRASH_MINORITY;
    }

    /** The sequencer. */
    @Override
    public int requiredOnline(ValidatorSet validators) {
        return 1;
    }

    /** A certificate is the sequencer's signature. */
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
                PublicKey sequencer = validators.get(0).key();
                return header.chainId().equals(chainId)
                        && certificate.size() == sequencer.scheme().signatureSize()
                        && signatures.verify(sequencer, statement(chainId, header.height(), hash), certificate);
            }
        };
    }

    @Override
    public ConsensusProtocol create(EngineContext context) {
        return new Sequencer(context);
    }

    private static byte[] statement(Hash chainId, long height, Hash block) {
        byte[] content =
                new CanonicalWriter(64).text(NAME).u64(height).hash(block).toArray();
        return SigningDomain.CONSENSUS.message(chainId, content);
    }

    /** A block and the sequencer's signature; the message between nodes, and the record in the journal. */
    private record Signed(ProposedBlock block, Bytes signature) {
        Bytes encode() {
            return new CanonicalWriter(1024)
                    .bytes16(HeaderCodec.encode(block.header()))
                    .bytes32(block.body())
                    .bytes16(signature)
                    .toBytes();
        }

        static Signed decode(Bytes encoded) throws MalformedException {
            CanonicalReader in = CanonicalReader.of(encoded);
            Bytes header = in.bytes16("header", MAX_HEADER);
            Bytes body = in.bytes32("body", MAX_BODY);
            Bytes signature = in.bytes16("signature", MAX_SIGNATURE);
            in.end("message");
            try {
                return new Signed(
                        new ProposedBlock(HeaderCodec.decode(header), HeaderCodec.hash(header), body), signature);
            } catch (IllegalArgumentException e) {
                throw new MalformedException("header: " + e.getMessage(), e);
            }
        }

        long height() {
            return block.header().height();
        }
    }

    /** One node's state machine. Single-threaded and non-blocking; all actions are emitted as effects. */
    private static final class Sequencer implements ConsensusProtocol {
        private static final int RESEND_TIMER = 1;
        private static final long RESEND_INTERVAL_MS = 1_000;

        private final EngineContext context;
        private final PublicKey sequencer;
        private final boolean isLeader;
        private Hash head;
        private long height;
        private long signedHeight; // from the watermark: a restored store may lack blocks up to it
        private int ready;
        private boolean resendScheduled;
        private boolean building;
        private boolean hasNewTransactions; // since the current build was requested
        private long request; // id of the latest request to the node; earlier responses are stale
        private EngineEvent.Received next; // one message buffered while another is processed, or null
        private Signed candidate; // the one block that is being checked or made final; null when there is none

        Sequencer(EngineContext context) {
            this.context = context;
            this.sequencer = context.validators().get(0).key();
            this.isLeader = context.signer()
                    .map(signer -> signer.publicKey().equals(sequencer))
                    .orElse(false);
        }

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {
            if (event instanceof EngineEvent.Start start) {
                start(start, effects);
            } else if (event instanceof EngineEvent.PendingTransactions work) {
                ready = work.readyTransactions();
                hasNewTransactions = true;
            } else if (event instanceof EngineEvent.Built built) {
                built(built, effects);
            } else if (event instanceof EngineEvent.Received received) {
                next = received;
            } else if (event instanceof EngineEvent.Verified verified) {
                if (candidate != null && verified.request() == request) {
                    if (verified.allGood()) {
                        effects.accept(new Effect.Check(candidate.block(), true));
                    } else {
                        candidate = null;
                    }
                }
            } else if (event instanceof EngineEvent.Checked checked) {
                checked(checked, effects);
            } else if (event instanceof EngineEvent.Finalized done) {
                head = done.hash();
                height = done.head().height();
                candidate = null;
            } else if (event instanceof EngineEvent.TimerFired) {
                resendScheduled = false;
                effects.accept(new Effect.RebroadcastPending());
            }
            advance(effects);
        }

        private void start(EngineEvent.Start start, Consumer<Effect> effects) {
            head = start.headHash();
            height = start.head().height();
            signedHeight = start.watermark().signed().view();
            effects.accept(new Effect.SetNextLeaders(
                    List.of(context.validators().get(0).node())));
            if (isLeader && !start.journal().isEmpty()) {
                List<VoteJournal.Entry> journal = start.journal();
                try {
                    Signed last = Signed.decode(
                            Bytes.wrap(journal.get(journal.size() - 1).data()));
                    if (last.height() == height + 1) { // signed, but not final here: it must be this one and no other
                        candidate = last;
                        effects.accept(new Effect.RaiseWatermark(new SigningPosition(0, last.height(), 0)));
                        effects.accept(new Effect.Check(last.block(), true));
                    }
                } catch (MalformedException e) {
                    throw new IllegalStateException("the vote journal was written by a different engine", e);
                }
            }
        }

        /** The leader builds one block at a time; followers forward pending transactions to it. */
        private void advance(Consumer<Effect> effects) {
            if (next != null && candidate == null && head != null) {
                EngineEvent.Received message = next;
                next = null;
                received(message.from(), message.message(), effects);
            }
            if (isLeader && height >= signedHeight && ready > 0 && !building && candidate == null) {
                building = true;
                hasNewTransactions = false;
                effects.accept(new Effect.Build(++request, head, Bytes.EMPTY, false));
            } else if (!isLeader && ready > 0 && !resendScheduled) {
                resendScheduled = true;
                effects.accept(new Effect.SetTimer(RESEND_TIMER, RESEND_INTERVAL_MS));
            }
        }

        private void built(EngineEvent.Built built, Consumer<Effect> effects) {
            building = false;
            if (built.block().isEmpty()) {
                ready = hasNewTransactions ? ready : 0; // the node reports new transactions again
                return;
            }
            ProposedBlock block = built.block().get();
            byte[] statement = statement(context.chainId(), block.header().height(), block.hash());
            candidate = new Signed(block, context.signer().orElseThrow().sign(statement));
            Bytes message = candidate.encode();
            effects.accept(new Effect.RaiseWatermark(new SigningPosition(0, candidate.height(), 0)));
            // Write-ahead: the node runs the next two effects only after this one is on disk.
            effects.accept(new Effect.Persist(block.header().height(), message));
            effects.accept(new Effect.Finalize(block.hash(), candidate.signature()));
            effects.accept(new Effect.Broadcast(message));
            effects.accept(new Effect.Discard(block.header().height()));
        }

        /** Handles an untrusted message, but only if it can be the next block. Missed blocks are fetched by sync. */
        private void received(NodeId from, Bytes message, Consumer<Effect> effects) {
            if (isLeader) {
                return;
            }
            try {
                Signed signed = Signed.decode(message);
                BlockHeader header = signed.block().header();
                if (signed.height() > height + 1) {
                    effects.accept(new Effect.CatchUp(from, signed.height()));
                } else if (header.parent().equals(head)
                        && signed.signature().size() == sequencer.scheme().signatureSize()) {
                    candidate = signed;
                    byte[] statement = statement(
                            context.chainId(), signed.height(), signed.block().hash());
                    SignatureCheck check = new SignatureCheck(sequencer, Bytes.wrap(statement), signed.signature());
                    effects.accept(new Effect.Verify(++request, List.of(check)));
                }
            } catch (MalformedException e) {
                return; // network input must never crash a node
            }
        }

        private void checked(EngineEvent.Checked checked, Consumer<Effect> effects) {
            if (candidate == null || !candidate.block().hash().equals(checked.block())) {
                return;
            }
            if (checked.result() instanceof CheckResult.Valid) {
                effects.accept(new Effect.Finalize(checked.block(), candidate.signature()));
                if (isLeader) {
                    effects.accept(new Effect.Broadcast(candidate.encode()));
                }
            } else {
                candidate = null;
            }
        }

        @Override
        public EngineStatus status() {
            EngineStatus.Role role = isLeader ? EngineStatus.Role.VALIDATOR : EngineStatus.Role.OBSERVER;
            if (isLeader && height < signedHeight) {
                role = EngineStatus.Role.BELOW_WATERMARK;
            }
            String detail = (isLeader ? "orders" : "follows") + ", at height " + height;
            return new EngineStatus(context.validators().epoch(), height, role, ready > 0, List.of(), detail);
        }
    }
}
