package org.tallystick.spring;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.tallystick.api.AccountClient;
import org.tallystick.api.FinalEvent;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;

/** A contract, and what an application has around it. */
public final class Bell extends RecordContract {
    public record Ring(long number) implements Call<Void> {}

    public record Rung(long number) implements Event {}

    public Bell() {
        super("bell", 1);
        act(Ring.class, (ring, context) -> context.emit(new Rung(ring.number())));
    }

    public static class Ear {
        final BlockingQueue<FinalEvent<Rung>> heard = new LinkedBlockingQueue<>();

        @LedgerEventListener("ear")
        void hear(FinalEvent<Rung> rung) {
            heard.add(rung);
        }
    }

    /** Rings once, and waits until that is heard. */
    public record Visitor(AccountClient account, Ear ear) implements Callable<Object> {
        @Override
        public Object call() throws InterruptedException {
            account.call(new Ring(7)).join().resultOrThrow();
            return ear.heard.take().event().number();
        }
    }
}
