package org.tallystick.examples.quickstart;

import java.nio.file.Path;
import org.tallystick.Tallystick;

/** Opens a ledger with the contract, and calls it. */
public class CountLamps {
    public static void main(String[] args) {
        try (var ledger = Tallystick.open(Path.of("tally-ledger"), new Tally())) {
            long lamps = ledger.account().call(new Tally.Count("lamp")).join().value();
            System.out.println(lamps + " counted so far");
        }
    }
}
