package org.tallystick.consensus.poa;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.support.Experimental;

/**
 * The settings of {@code poa} in the ledger's parameters.
 *
 * @param periodMs the block period: how long the in-turn authority waits after a block, to batch transactions; 0 to 60,000 ms
 * @param backupMs the additional delay for each successive out-of-turn authority; 1 to 60,000 ms. It must exceed the block
 *     propagation time, or forks become frequent
 */
@Experimental
public record PoaSettings(int periodMs, int backupMs) {
    private static final int VERSION = 1;
    private static final int MAX_MILLIS = 60_000;
    private static final int DEFAULT_PERIOD = 10;

    /** Checks the bounds. */
    public PoaSettings {
        if (periodMs < 0 || periodMs > MAX_MILLIS) {
            throw new IllegalArgumentException("the period must be from 0 to 60000 ms, not " + periodMs);
        }
        if (backupMs < 1 || backupMs > MAX_MILLIS) {
            throw new IllegalArgumentException("the backup's delay must be from 1 to 60000 ms, not " + backupMs);
        }
    }

    /** Encodes these as the engine settings of the ledger's parameters. */
    public Bytes encode() {
        return new CanonicalWriter(16).u8(VERSION).u32(periodMs).u32(backupMs).toBytes();
    }

    /**
     * Reads the settings from a ledger's parameters. The defaults are a period of 10 ms and the view timeout as the backup
     * delay.
     *
     * @throws IllegalArgumentException if the settings are not valid for this engine
     */
    public static PoaSettings of(Parameters parameters) {
        Bytes encoded = parameters.engineSettings();
        if (encoded.size() == 0) {
            return new PoaSettings(DEFAULT_PERIOD, parameters.viewTimeoutMs());
        }
        CanonicalReader in = CanonicalReader.of(encoded);
        try {
            if (in.u8("version") != VERSION) {
                throw new IllegalArgumentException("the engine settings are not those of poa, version 1");
            }
            PoaSettings settings = new PoaSettings(in.u32("period", MAX_MILLIS), in.u32("backup's delay", MAX_MILLIS));
            in.end("settings of poa");
            return settings;
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the engine settings are not those of poa: " + e.getMessage(), e);
        }
    }
}
