package org.tallystick.examples.quickstart;

import java.nio.file.Path;
import org.tallystick.Tallystick;

/** Opens a ledger, appends an entry to a log, reads it back, and verifies its proof. */
public class Quickstart {
    public static void main(String[] args) {
        try (var ledger = Tallystick.open(Path.of("ledger"))) {
            var log = ledger.log("orders");
            long index = log.append("3 lamps").join();
            System.out.println("Entry " + index + ": "
                    + log.get(index).join().orElseThrow().text());
            var proven = log.prove(index).join().verify(ledger.lightClient());
            System.out.println("Verified: " + proven.text() + ", appended at " + proven.time());
        }
    }
}
