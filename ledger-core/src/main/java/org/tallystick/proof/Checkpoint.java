package org.tallystick.proof;

import java.util.Objects;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;

/**
 * The trust anchor of a light client: a final block, and the configuration of its epoch. All later verification relies on
 * it, so accept one from a trusted source only. Contains no secret.
 *
 * @param chainId the ledger
 * @param height the block's height; 0 for a genesis
 * @param block the block's hash; {@link Hash#ZERO} when only the genesis is known
 * @param config the configuration in force at the block. For the last block of an epoch a node gives the next one; a light
 *     client knows only the one that ends
 */
public record Checkpoint(Hash chainId, long height, Hash block, LedgerConfig config) {
    private static final Bytes MAGIC = Bytes.utf8("tallystick/check");
    private static final int VERSION = 1;

    /** Rejects null and a negative height. */
    public Checkpoint {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(block, "block");
        Objects.requireNonNull(config, "config");
        if (height < 0) {
            throw new IllegalArgumentException("a height is at least 0, not " + height);
        }
    }

    /** The checkpoint of a genesis. */
    public static Checkpoint of(Genesis genesis) {
        return new Checkpoint(GenesisCodec.chainId(genesis), 0, Hash.ZERO, genesis.config());
    }

    /**
     * SHA-256 of {@link #toBytes()}. Compare this with its source, not the block's hash: a forged checkpoint can name a real
     * block beside other validators.
     */
    public Hash id() {
        return Sha256.hash(toBytes());
    }

    /** The canonical encoding, to keep it in a file. */
    public Bytes toBytes() {
        CanonicalWriter out = new CanonicalWriter(1024);
        out.raw(MAGIC).u8(VERSION).hash(chainId).u64(height).hash(block);
        ConfigCodec.write(config, out);
        return out.toBytes();
    }

    /**
     * Reads {@link #toBytes()}.
     *
     * @throws MalformedException when it is not a canonical encoding
     */
    public static Checkpoint read(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        if (encoded.size() < MAGIC.size() || !in.raw("mark", MAGIC.size()).equals(MAGIC)) {
            throw new MalformedException("it does not begin with " + MAGIC.toUtf8() + " as a checkpoint does");
        }
        in.version("checkpoint", VERSION);
        Checkpoint checkpoint =
                new Checkpoint(in.hash("chain id"), in.u64("height"), in.hash("block"), ConfigCodec.read(in));
        in.end("the checkpoint");
        return checkpoint;
    }
}
