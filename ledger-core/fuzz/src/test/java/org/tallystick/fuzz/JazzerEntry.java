package org.tallystick.fuzz;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** The class that Jazzer calls; see {@code .ci/fuzz}. */
public final class JazzerEntry {
    private static FuzzHarness harness;

    private JazzerEntry() {}

    /** Takes the name of a target and, unless an input is replayed, the directory to write its seeds to. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        harness = FuzzTarget.valueOf(arguments[0].toUpperCase(Locale.ROOT)).harness();
        if (arguments.length > 1) {
            for (Bytes seed : harness.seeds()) {
                Files.write(Path.of(arguments[1], Sha256.hash(seed).toHex()), seed.toArray());
            }
        }
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        harness.run(Bytes.wrap(input));
    }
}
