package org.tallystick.proof;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract.EntryPath;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.KeyProofCodec;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.SaltedLeaves;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof.Ancestor;

/** The canonical encoding of a proof file. */
final class ProofCodec {
    /** The maximum file size in bytes. */
    static final int MAX_BYTES = 64 << 20;

    /** The maximum certificate size in bytes, for any engine. */
    static final int MAX_CERTIFICATE = 16 << 20;

    private static final Bytes MAGIC = Bytes.utf8("tallystick/proof");
    private static final int VERSION = 1;
    private static final int MAX_HEADER = 4 << 10;
    private static final int INCLUDED = 1;
    private static final int ENDED = 2;
    private static final int HELD = 3;
    private static final int CONTINUES = 4;
    private static final int LINK = 5;
    private static final int LOGGED = 6;

    private ProofCodec() {}

    static Bytes encode(Proof proof) {
        CanonicalWriter out = new CanonicalWriter(8 << 10);
        out.raw(MAGIC).u8(VERSION).u16(proof.steps().size());
        for (EpochTransition step : proof.steps()) {
            writeHeader(out, step.last());
            out.bytes32(step.certificate());
            ConfigCodec.write(step.next(), out);
        }
        writeHeader(out, proof.attested());
        out.bytes32(proof.certificate()).u8(proof.ancestor().isPresent() ? 1 : 0);
        proof.ancestor().ifPresent(ancestor -> {
            writeHeader(out, ancestor.header());
            writePath(out, ancestor.path());
        });
        out.u16(proof.claims().size());
        proof.claims().forEach(claim -> write(out, claim));
        return Bytes.wrap(out.hash(Sha256.hash(out.toArray())).toArray());
    }

    static Proof decode(Bytes file) throws MalformedException {
        if (file.size() > MAX_BYTES) {
            throw new MalformedException("a proof has at most " + MAX_BYTES + " bytes, not " + file.size());
        }
        CanonicalReader in = CanonicalReader.of(file);
        if (in.take(ExportedRange.MAGIC)) {
            throw new MalformedException(
                    "it is an export of a log; verify it with LogExport, or tallystick check-export");
        }
        if (file.size() < MAGIC.size()
                || !in.raw("mark of a proof", MAGIC.size()).equals(MAGIC)) {
            throw new MalformedException("it does not begin with " + MAGIC.toUtf8() + " as a proof does");
        }
        in.version("proof", VERSION);
        return in.part("proof", unused -> {
            Proof proof = read(in);
            Hash computed = checksum(file, in.position());
            if (!in.hash("checksum").equals(computed)) {
                throw new MalformedException("its checksum is wrong: the file is corrupt or was modified");
            }
            in.end("the proof");
            return proof;
        });
    }

    /**
     * Computes the checksum. Hashes and signatures protect against forgery; the checksum only keeps corruption from producing a
     * valid proof of something else, such as the absence of another key.
     */
    private static Hash checksum(Bytes file, int end) {
        return Sha256.hash(Bytes.copyOf(file.toArray(), 0, end));
    }

    private static Proof read(CanonicalReader in) throws MalformedException {
        int stepCount = in.u16("number of steps");
        if (stepCount > Proof.MAX_STEPS) {
            throw new MalformedException(stepCount + " steps, at most " + Proof.MAX_STEPS);
        }
        List<EpochTransition> steps = in.list(
                stepCount,
                reader -> new EpochTransition(readHeader(reader), readCertificate(reader), ConfigCodec.read(reader)));
        BlockHeader attested = readHeader(in);
        Bytes certificate = readCertificate(in);
        Optional<Ancestor> ancestor =
                readFlag(in, "ancestor") ? Optional.of(new Ancestor(readHeader(in), readPath(in))) : Optional.empty();
        List<Claim> claims = in.list(in.u16("number of claims"), ProofCodec::readClaim);
        return new Proof(steps, attested, certificate, ancestor, claims);
    }

    private static void write(CanonicalWriter out, Claim claim) {
        if (claim instanceof Claim.Included included) {
            out.u8(INCLUDED).u32(included.index());
            out.bytes32(EncodedTransaction.of(included.transaction()).bytes());
            writePath(out, included.path());
        } else if (claim instanceof Claim.Ended ended) {
            out.u8(ENDED).bytes32(ReceiptCodec.encode(ended.receipt()));
            writePath(out, ended.path());
        } else if (claim instanceof Claim.Held held) {
            writeHeld(out.u8(HELD), held);
        } else if (claim instanceof Claim.Logged logged) {
            writeLogged(out.u8(LOGGED), logged);
        } else if (claim instanceof Claim.Continues continues) {
            out.u8(CONTINUES).u64(continues.size()).hash(continues.root());
            writePath(out, continues.path());
        } else if (claim instanceof Claim.Link link) {
            out.u8(LINK).u64(link.height()).hash(link.block());
            writePath(out, link.path());
        } else {
            throw new AssertionError(claim);
        }
    }

    private static Claim readClaim(CanonicalReader in) throws MalformedException {
        int tag = in.u8("kind of claim");
        return switch (tag) {
            case INCLUDED ->
                new Claim.Included(
                        in.u32("transaction index", Integer.MAX_VALUE),
                        EncodedTransaction.decode(in.bytes32("transaction", TransactionCodec.MAX_BYTES))
                                .transaction(),
                        readPath(in));
            case ENDED ->
                new Claim.Ended(ReceiptCodec.decode(in.bytes32("receipt", ReceiptCodec.MAX_BYTES)), readPath(in));
            case HELD -> readHeld(in);
            case LOGGED -> readLogged(in);
            case CONTINUES -> new Claim.Continues(in.u64("size of the history"), in.hash("history root"), readPath(in));
            case LINK -> new Claim.Link(in.u64("linked height"), in.hash("linked block"), readPath(in));
            default -> throw new MalformedException("claim " + tag + " is not known; 1 to 6 are");
        };
    }

    private static void writeLogged(CanonicalWriter out, Claim.Logged logged) {
        EntryPath path = logged.path();
        writeHeld(out, logged.segment());
        out.text(logged.log()).u64(path.segment()).u64(logged.index()).raw(path.salt());
        out.u8(path.content().bytes().isPresent() ? 1 : 0)
                .bytes16(path.content().asBytes());
        writePath(out, path.siblings());
    }

    private static Claim.Logged readLogged(CanonicalReader in) throws MalformedException {
        Claim.Held held = readHeld(in);
        String log = in.text("log", StoreRecords.MAX_NAME);
        long segment = in.u64("segment");
        long index = in.u64("index of the entry");
        Bytes salt = in.raw("salt", SaltedLeaves.SALT_SIZE);
        boolean isBinary = readFlag(in, "bytes");
        Bytes bytes = in.bytes16("content", Content.MAX_BYTES);
        Content content = isBinary ? Content.of(bytes) : Content.of(bytes.toUtf8());
        if (!content.asBytes().equals(bytes)) {
            throw new MalformedException("the text of the entry is not UTF-8");
        }
        return new Claim.Logged(log, index, new EntryPath(segment, content, salt, readPath(in)), held);
    }

    private static void writeHeld(CanonicalWriter out, Claim.Held held) {
        out.text(held.space()).bytes16(held.key());
        out.u8(held.value().isPresent() ? 1 : 0);
        held.value().ifPresent(out::bytes32);
        out.raw(KeyProofCodec.encode(held.proof()));
    }

    private static Claim.Held readHeld(CanonicalReader in) throws MalformedException {
        String space = in.text("name space", 64);
        Bytes key = in.bytes16("state key", Claim.Held.MAX_KEY);
        Optional<Bytes> value =
                readFlag(in, "value") ? Optional.of(in.bytes32("state value", Claim.Held.MAX_VALUE)) : Optional.empty();
        return new Claim.Held(space, key, value, KeyProofCodec.read(in));
    }

    static void writeHeader(CanonicalWriter out, BlockHeader header) {
        out.bytes16(HeaderCodec.encode(header));
    }

    static BlockHeader readHeader(CanonicalReader in) throws MalformedException {
        return HeaderCodec.decode(in.bytes16("block header", MAX_HEADER));
    }

    private static Bytes readCertificate(CanonicalReader in) throws MalformedException {
        return in.bytes32("certificate", MAX_CERTIFICATE);
    }

    static boolean readFlag(CanonicalReader in, String what) throws MalformedException {
        int flag = in.u8("presence of the " + what);
        if (flag > 1) {
            throw new MalformedException("presence of the " + what + " is " + flag + ", not 0 or 1");
        }
        return flag == 1;
    }

    static void writePath(CanonicalWriter out, List<Hash> path) {
        out.u8(path.size());
        path.forEach(out::hash);
    }

    static List<Hash> readPath(CanonicalReader in) throws MalformedException {
        int count = in.u8("length of a path");
        if (count > Claim.MAX_PATH) {
            throw new MalformedException("a path has at most " + Claim.MAX_PATH + " hashes, not " + count);
        }
        return in.list(count, reader -> reader.hash("hash of a path"));
    }
}
