package org.tallystick.spring;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.tallystick.api.FinalEvent;

/** Listens to the {@link Bell}. */
public class BellEar {
    final BlockingQueue<FinalEvent<Bell.Rung>> heard = new LinkedBlockingQueue<>();

    @LedgerEventListener("ear")
    void hear(FinalEvent<Bell.Rung> rung) {
        heard.add(rung);
    }
}
