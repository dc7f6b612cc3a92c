package org.tallystick.consensus.bft;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/** Collects the effects of an event. */
final class BftEffects {
    private final Committee committee;
    private final BftMessageCodec codec;
    private Consumer<Effect> sink = effect -> {
        throw new IllegalStateException("no event is being handled");
    };

    BftEffects(Committee committee, BftMessageCodec codec) {
        this.committee = committee;
        this.codec = codec;
    }

    void open(Consumer<Effect> effects) {
        sink = effects;
    }

    void emit(Effect effect) {
        sink.accept(effect);
    }

    /** Sends items for the first time; see {@link #broadcast(List, boolean)}. */
    void broadcast(List<Item> items) {
        broadcast(items, /* repeat= */ false);
    }

    /** Sends to all other validators. Observers send nothing. */
    void broadcast(List<Item> items, boolean repeat) {
        if (committee.isMember() && committee.size() > 1 && !items.isEmpty()) {
            sink.accept(codec.broadcast(new Envelope(repeat, items)));
        }
    }

    void send(NodeId to, List<Item> items, boolean repeat) {
        if (!items.isEmpty()) {
            sink.accept(codec.broadcast(new Envelope(repeat, items)).to(to));
        }
    }

    void timer(int timer, long delayMillis) {
        sink.accept(new Effect.SetTimer(timer, delayMillis));
    }

    void cancel(int timer) {
        sink.accept(new Effect.CancelTimer(timer));
    }
}
