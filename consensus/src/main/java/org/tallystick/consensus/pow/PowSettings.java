package org.tallystick.consensus.pow;

import java.math.BigInteger;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.support.Experimental;

/**
 * The settings of {@code pow} in the ledger's parameters.
 *
 * @param depth how many blocks on top of a block make it final, k; 1 to 100
 * @param intervalMs the target block interval while work is pending; 10 to 3,600,000 ms
 * @param halfLifeMs the lag that halves the difficulty; from the interval to 10⁹ ms
 * @param anchorTarget the target of a chain that is on time, in compact form; at most the easiest, {@code 0x207fffff}
 */
@Experimental
public record PowSettings(int depth, int intervalMs, int halfLifeMs, int anchorTarget) {
    private static final int VERSION = 1;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_INTERVAL = 3_600_000;
    private static final int MAX_HALF_LIFE = 1_000_000_000;

    /** Final after six confirmations of about half a second each, with little CPU time. */
    private static final PowSettings DEFAULT = of(6, 500, 30_000, 200_000);

    /** Checks the bounds. */
    public PowSettings {
        check("depth", depth, 1, MAX_DEPTH);
        check("interval", intervalMs, 10, MAX_INTERVAL);
        check("half-life", halfLifeMs, intervalMs, MAX_HALF_LIFE);
        if (!Target.isCanonical(anchorTarget)) {
            throw new IllegalArgumentException("0x" + Integer.toHexString(anchorTarget)
                    + " is not a valid compact target: it must be positive and at most 0x207fffff");
        }
    }

    private static void check(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "the " + name + " must be from " + min + " to " + max + ", not " + value);
        }
    }

    /**
     * Creates settings whose anchor needs the given average number of attempts, rounded up to a representable target.
     *
     * @param tries at least 2
     */
    public static PowSettings of(int depth, int intervalMs, int halfLifeMs, long tries) {
        if (tries < 2) {
            throw new IllegalArgumentException("a block takes at least 2 tries on average, not " + tries);
        }
        BigInteger target =
                BigInteger.ONE.shiftLeft(256).divide(BigInteger.valueOf(tries)).subtract(BigInteger.ONE);
        return new PowSettings(depth, intervalMs, halfLifeMs, Target.encode(target.min(Target.EASIEST)));
    }

    /** Encodes these as the engine settings of the ledger's parameters. */
    public Bytes encode() {
        return new CanonicalWriter(32)
                .u8(VERSION)
                .u8(depth)
                .u32(intervalMs)
                .u32(halfLifeMs)
                .u32(anchorTarget)
                .toBytes();
    }

    /**
     * Reads the settings from a ledger's parameters. The defaults are a depth of 6, an interval of 500 ms, a half-life of 30 s
     * and 200,000 tries, which suit only a test network.
     *
     * @throws IllegalArgumentException if the settings are not valid for this engine
     */
    public static PowSettings of(Parameters parameters) {
        if (parameters.engineSettings().size() == 0) {
            return DEFAULT;
        }
        CanonicalReader in = CanonicalReader.of(parameters.engineSettings());
        try {
            if (in.u8("version") != VERSION) {
                throw new IllegalArgumentException("the engine settings are not those of pow, version 1");
            }
            PowSettings settings = new PowSettings(
                    in.u8("depth"),
                    in.u32("interval", MAX_INTERVAL),
                    in.u32("half-life", MAX_HALF_LIFE),
                    in.u32("target", Integer.MAX_VALUE));
            in.end("settings of pow");
            return settings;
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the engine settings are not those of pow: " + e.getMessage(), e);
        }
    }
}
