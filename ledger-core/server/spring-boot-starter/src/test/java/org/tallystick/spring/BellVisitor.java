package org.tallystick.spring;

import java.util.concurrent.Callable;
import org.tallystick.api.AccountClient;

/** Rings the {@link Bell} once and waits until the listener receives the event. */
public record BellVisitor(AccountClient account, BellEar ear) implements Callable<Object> {
    @Override
    public Object call() throws InterruptedException {
        account.callForOutcome(new Bell.Ring(7)).join().resultOrThrow();
        return ear.heard.take().event().number();
    }
}
