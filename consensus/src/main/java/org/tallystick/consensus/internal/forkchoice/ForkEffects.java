package org.tallystick.consensus.internal.forkchoice;

import java.util.function.Consumer;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/** Collects the effects of an event. */
public final class ForkEffects {
    private final ForkCodec codec;
    private final boolean isValidator;
    private Consumer<Effect> sink = effect -> {
        throw new IllegalStateException("no event is being handled");
    };

    ForkEffects(ForkCodec codec, boolean isValidator) {
        this.codec = codec;
        this.isValidator = isValidator;
    }

    void open(Consumer<Effect> effects) {
        sink = effects;
    }

    /** Emits an effect. */
    public void emit(Effect effect) {
        sink.accept(effect);
    }

    /** Sets a timer. */
    public void timer(int timer, long delayMillis) {
        sink.accept(new Effect.SetTimer(timer, delayMillis));
    }

    /** Stops a timer. */
    public void cancel(int timer) {
        sink.accept(new Effect.CancelTimer(timer));
    }

    /** Sends to all other validators; observers send nothing. */
    void broadcast(ForkMessage message) {
        if (isValidator) {
            sink.accept(codec.broadcast(message));
        }
    }

    void send(NodeId to, ForkMessage message) {
        sink.accept(codec.broadcast(message).to(to));
    }
}
