package org.tallystick.benchmarks.load.driver;

import java.nio.file.Path;
import org.tallystick.Tallystick;

/** The smallest application: creates a ledger, and prints a line when its first append is final. */
public final class FirstWrite {
    static final String LOG = "load";
    static final String FINAL = "final";

    private FirstWrite() {}

    /** Takes the ledger's directory and the text to append. */
    public static void main(String[] args) {
        try (Tallystick ledger = Tallystick.open(Path.of(args[0]))) {
            ledger.log(LOG).append(args[1]).join();
            System.out.println(FINAL);
        }
    }
}
