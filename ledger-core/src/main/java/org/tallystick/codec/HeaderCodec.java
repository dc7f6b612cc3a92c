package org.tallystick.codec;

import java.security.MessageDigest;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/** Canonical encoding of a block header, and the block hash. */
@Experimental
public final class HeaderCodec {
    private static final int VERSION = 1;
    private static final byte[] TAG = Bytes.utf8("tallystick/block").toArray();

    private HeaderCodec() {}

    public static Bytes encode(BlockHeader header) {
        return new CanonicalWriter(400)
                .u16(VERSION)
                .hash(header.chainId())
                .u64(header.height())
                .hash(header.parent())
                .u64(header.timestamp())
                .publicKey(header.proposer())
                .u32(header.transactionCount())
                .hash(header.transactionRoot())
                .hash(header.receiptRoot())
                .hash(header.stateRoot())
                .hash(header.historyRoot())
                .hash(header.configHash())
                .hash(header.nextConfigHash())
                .bytes16(header.engineFields())
                .toBytes();
    }

    /** Decodes a header, rejecting trailing bytes. */
    public static BlockHeader decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "block header", HeaderCodec::read);
    }

    /** Reads a header at the reader's current position. */
    public static BlockHeader read(CanonicalReader in) throws MalformedException {
        int version = in.u16("header version");
        if (version != VERSION) {
            throw new MalformedException(
                    "header version " + version + " is not supported; the current version is " + VERSION);
        }
        return new BlockHeader(
                in.hash("chain id"),
                in.u64("height"),
                in.hash("parent"),
                in.u64("timestamp"),
                in.publicKey("proposer"),
                in.u32("transaction count", Integer.MAX_VALUE),
                in.hash("transaction root"),
                in.hash("receipt root"),
                in.hash("state root"),
                in.hash("history root"),
                in.hash("config hash"),
                in.hash("next config hash"),
                in.bytes16("engine fields", BlockHeader.MAX_ENGINE_FIELDS));
    }

    /** The block's hash: SHA-256 of the ASCII text {@code tallystick/block} and the encoded header. */
    public static Hash hash(BlockHeader header) {
        return hash(encode(header));
    }

    /** Returns the block hash of an encoded header. */
    public static Hash hash(Bytes encodedHeader) {
        MessageDigest digest = Sha256.digest();
        digest.update(TAG);
        encodedHeader.updateDigest(digest);
        return Hash.of(digest.digest());
    }
}
