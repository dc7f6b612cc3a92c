package org.tallystick.consensus.bft;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.SimCrypto;

/** Base class for protocol-aware Byzantine validators, which decode received messages and respond arbitrarily. */
abstract class BftByzantineBehaviour implements ConsensusProtocol {
    final EngineContext context;
    final SimCrypto crypto;
    final RandomGenerator random;
    Committee committee;
    BftMessageCodec codec;
    private final ConsensusProtocol honest;
    private Consumer<Effect> effects = effect -> {};
    private NodeId sender; // of the message that is being handled

    BftByzantineBehaviour(ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        this.honest = honest;
        this.context = context;
        this.crypto = crypto;
        this.random = random;
        committee = new Committee(context);
        codec = new BftMessageCodec(context.chainId(), committee.epoch(), committee.size());
    }

    /** Called for each received item. */
    abstract void onReceived(Item item);

    /** Whether what the honest protocol says is passed on. */
    boolean passes(Effect effect) {
        return true;
    }

    @Override
    public void handle(EngineEvent event, Consumer<Effect> sink) {
        effects = sink;
        if (event instanceof EngineEvent.Finalized last
                && last.epochInfo().config().epoch() > committee.epoch()) {
            committee = new Committee(context.in(last.epochInfo().config()));
            codec = new BftMessageCodec(context.chainId(), committee.epoch(), committee.size());
        }
        honest.handle(event, effect -> {
            if (passes(effect)) {
                sink.accept(effect);
            }
        });
        if (event instanceof EngineEvent.Received received && committee.isMember()) {
            sender = received.from();
            items(received.message()).forEach(this::onReceived);
        }
    }

    /** What is in a message; nothing when it cannot be read. */
    List<Item> items(Bytes message) {
        try {
            return codec.decode(message).items();
        } catch (MalformedException e) {
            return List.of();
        }
    }

    @Override
    public EngineStatus status() {
        return honest.status();
    }

    /** Signs anything for this chain as another validator's key would, were it this one's. */
    Vote sign(Subject subject) {
        return committee.sign(subject);
    }

    /** What a validator signed, or would sign, on another chain or in another epoch. */
    Bytes foreign(int validator, Subject subject, Hash chain, long epoch) {
        Signer signer = crypto.validator(validator);
        return signer.sign(subject.signedMessage(chain, epoch));
    }

    void sendTo(int to, Item item) {
        if (to != committee.self()) {
            effects.accept(new Effect.Send(node(to), codec.encode(item)));
        }
    }

    /** Responds to the node that has delivered the current item. */
    void reply(Item item) {
        effects.accept(new Effect.Send(sender, codec.encode(item)));
    }

    void sendToAll(Item item) {
        for (int i = 0; i < committee.size(); i++) {
            sendTo(i, item);
        }
    }

    int someone() {
        return random.nextInt(committee.size());
    }

    private NodeId node(int validator) {
        return committee.node(validator);
    }
}
