package org.tallystick.codec;

import java.util.Objects;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;

/**
 * The statement by which governors recover a ledger without quorum. It names the block to continue from, and the new
 * configuration. They sign it offline, each on a separate machine. Every node derives the same empty block from it, which
 * ends the epoch.
 *
 * @param height of the latest final block on any node
 * @param block its hash
 * @param timestamp of the block that follows it, in milliseconds since 1970-01-01T00:00Z; above that of the block named
 * @param config the new configuration; derive it from the current one with {@link LedgerConfig#next}
 */
public record RecoveryStatement(long height, Hash block, long timestamp, LedgerConfig config) {
    public RecoveryStatement {
        Objects.requireNonNull(block, "block");
        Objects.requireNonNull(config, "config");
        if (height < 0 || timestamp < 0) {
            throw new IllegalArgumentException("the height and timestamp of a recovery must not be negative");
        }
        if (config.validators().size() > Governance.MAX_VALIDATORS) {
            throw new IllegalArgumentException("a recovery has at most " + Governance.MAX_VALIDATORS + " validators");
        }
    }

    /** Returns the signed message: purpose, chain id, version, height, block, timestamp and configuration. */
    public Bytes message(Hash chainId) {
        CanonicalWriter content = new CanonicalWriter(1024).u8(1);
        write(content);
        return Bytes.wrap(SigningDomain.RECOVERY.message(chainId, content.toArray()));
    }

    /** The id by which operators and verifiers accept this recovery: SHA-256 of {@link #message}. */
    public Hash id(Hash chainId) {
        return Sha256.hash(message(chainId).toArray());
    }

    void write(CanonicalWriter out) {
        ConfigCodec.write(config, out.u64(height).hash(block).u64(timestamp));
    }

    static RecoveryStatement read(CanonicalReader in) throws MalformedException {
        long height = in.u64("height");
        Hash block = in.hash("block");
        long timestamp = in.u64("timestamp");
        return in.part("recovery", reader -> new RecoveryStatement(height, block, timestamp, ConfigCodec.read(reader)));
    }
}
