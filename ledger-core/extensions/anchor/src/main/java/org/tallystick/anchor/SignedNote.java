package org.tallystick.anchor;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.anchor.internal.MlDsaCosignature;
import org.tallystick.anchor.internal.NoteAlgorithm;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.support.Experimental;

/**
 * A signed note (c2sp.org/signed-note), the format in which transparency logs publish checkpoints. The encoding is canonical.
 * Immutable.
 *
 * @param text ends with a newline, and has no other control characters
 * @param signatures 1 to {@link #MAX_SIGNATURES}; none has been checked before {@link #verify}
 */
@Experimental
public record SignedNote(String text, List<Line> signatures) {
    /** The maximum number of signatures in a note. */
    public static final int MAX_SIGNATURES = 100;

    /** The maximum size of a parsed note, in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    private static final String DASH = "— ";

    /** Validates the format. */
    public SignedNote {
        signatures = List.copyOf(signatures);
        require(text.endsWith("\n"), "the text of a note ends with a newline");
        require(text.chars().allMatch(c -> c >= ' ' || c == '\n'), "a note has no control characters but newlines");
        require(!signatures.isEmpty(), "a note has a signature");
        require(signatures.size() <= MAX_SIGNATURES, "a note has at most " + MAX_SIGNATURES + " signatures");
    }

    /**
     * A signature line of a note.
     *
     * @param name the key name: non-empty, without spaces or '+'
     * @param keyId see {@link VerifierKey#id()}
     */
    public record Line(String name, int keyId, Bytes signature) {
        /** Validates the format. */
        public Line {
            requireName(name);
            require(signature.size() > 0, "a signature has bytes after the id of its key");
        }
    }

    /**
     * A key that verifies notes. Its text format is the specification's "vkey": {@code name+id+Base64}.
     *
     * @param material the type, 1 for Ed25519 or 6 for ML-DSA-44 (c2sp.org/tlog-cosignature), and then the public key
     */
    public record VerifierKey(String name, Bytes material) {
        /** Validates the format. */
        public VerifierKey {
            requireName(name);
            require(NoteAlgorithm.of(material).isPresent(), "a verifier key is one of Ed25519 or ML-DSA-44");
        }

        /** Creates a named Ed25519 verifier key. */
        public static VerifierKey of(String name, PublicKey key) {
            return new VerifierKey(name, NoteAlgorithm.ED25519.material(key.encoded()));
        }

        /**
         * Parses the output of {@link #toString()}.
         *
         * @throws MalformedException for any other text, or if the id does not match the key
         */
        public static VerifierKey parse(String text) throws MalformedException {
            String[] parts = text.split("\\+", 3);
            try {
                require(parts.length == 3, "a verifier key has a name, an id and the key, joined by '+'");
                VerifierKey key = new VerifierKey(parts[0], fromBase64(parts[2]));
                require(key.toString().equals(text), "the id of the verifier key does not fit its name and key");
                return key;
            } catch (IllegalArgumentException e) {
                throw new MalformedException(e.getMessage());
            }
        }

        /** The first four bytes of the SHA-256 of name, newline and material. */
        public int id() {
            Bytes named = new CanonicalWriter(128)
                    .raw(Bytes.utf8(name + "\n"))
                    .raw(material)
                    .toBytes();
            return Sha256.hash(named).toBytes().toBuffer().getInt();
        }

        @Override
        public String toString() {
            return name + "+" + HexFormat.of().toHexDigits(id()) + "+" + toBase64(material);
        }
    }

    /** Signs a text with a named Ed25519 key. Blocks until the signer returns. */
    public static SignedNote sign(String text, String name, Signer signer) {
        Bytes signature = signer.sign(text.getBytes(StandardCharsets.UTF_8));
        return new SignedNote(
                text,
                List.of(new Line(name, VerifierKey.of(name, signer.publicKey()).id(), signature)));
    }

    /**
     * Parses a note without verifying its signatures.
     *
     * @throws MalformedException if the input is not a note or exceeds {@link #MAX_BYTES}
     */
    public static SignedNote parse(Bytes note) throws MalformedException {
        try {
            require(note.size() <= MAX_BYTES, "a note has at most " + MAX_BYTES + " bytes");
            String all =
                    StandardCharsets.UTF_8.newDecoder().decode(note.toBuffer()).toString();
            int emptyLine = all.lastIndexOf("\n\n") + 1;
            require(emptyLine > 0 && all.endsWith("\n"), "a note has a text, an empty line, and lines with signatures");
            List<Line> lines = all.substring(emptyLine + 1)
                    .lines()
                    .map(SignedNote::parseLine)
                    .toList();
            SignedNote read = new SignedNote(all.substring(0, emptyLine), lines);
            require(read.toBytes().equals(note), "a note has no control characters but newlines");
            return read;
        } catch (CharacterCodingException e) {
            throw new MalformedException("a note is UTF-8");
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage());
        }
    }

    /** Returns a copy of this note with the signature appended. */
    public SignedNote with(Line signature) {
        List<Line> all = new ArrayList<>(signatures);
        all.add(signature);
        return new SignedNote(text, all);
    }

    /**
     * Verifies the signatures of trusted keys and ignores all others.
     *
     * @return the trusted keys that signed; never empty
     * @throws MalformedException if no trusted key signed, or a signature attributed to one is invalid
     */
    public List<VerifierKey> verify(Collection<VerifierKey> trusted) throws MalformedException {
        List<VerifierKey> signers = new ArrayList<>();
        for (VerifierKey key : trusted) {
            List<Line> own = signatures.stream()
                    .filter(line -> line.name().equals(key.name()) && line.keyId() == key.id())
                    .toList();
            if (!own.stream().allMatch(line -> verifies(key, line.signature()))) {
                throw new MalformedException(
                        "the signature of the key " + HexFormat.of().toHexDigits(key.id()) + " is wrong");
            }
            if (!own.isEmpty() && !signers.contains(key)) {
                signers.add(key);
            }
        }
        if (signers.isEmpty()) {
            throw new MalformedException("none of the trusted keys has signed the note");
        }
        return List.copyOf(signers);
    }

    /** Encodes the note in its file format. */
    public Bytes toBytes() {
        StringBuilder note = new StringBuilder(text).append('\n');
        for (Line line : signatures) {
            ByteBuffer signed = ByteBuffer.allocate(
                            Integer.BYTES + line.signature().size())
                    .putInt(line.keyId())
                    .put(line.signature().toBuffer());
            note.append(DASH + line.name() + " " + toBase64(Bytes.wrap(signed.array())) + "\n");
        }
        return Bytes.utf8(note.toString());
    }

    /** Returns the digest that a {@link org.tallystick.anchor.witness.Witness} time-stamps: the SHA-256 of the file, including signatures. */
    public Hash digest() {
        return Sha256.hash(toBytes());
    }

    private static Line parseLine(String line) {
        String[] parts = line.split(" ", -1);
        require(line.startsWith(DASH) && parts.length == 3, "a signature's line has a dash, a name and Base64");
        Bytes signed = fromBase64(parts[2]);
        require(signed.size() > Integer.BYTES, "a signature has bytes after the id of its key");
        return new Line(
                parts[1], signed.toBuffer().getInt(), signed.slice(Integer.BYTES, signed.size() - Integer.BYTES));
    }

    private static Bytes fromBase64(String text) {
        Bytes decoded = Bytes.wrap(Base64.getDecoder().decode(text));
        require(toBase64(decoded).equals(text), "Base64 has its padding, and no spare bits");
        return decoded;
    }

    private static String toBase64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }

    private static void requireName(String name) {
        boolean isPlain =
                name.codePoints().noneMatch(c -> c == '+' || Character.isSpaceChar(c) || Character.isISOControl(c));
        require(!name.isEmpty() && isPlain, "the name of a key is not empty, and has no space and no '+'");
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** Verifies a signature, without its key id, over this note's text. */
    private boolean verifies(VerifierKey key, Bytes signature) {
        Bytes publicKey = key.material().slice(1, key.material().size() - 1);
        return switch (NoteAlgorithm.of(key.material()).orElseThrow()) {
            case ED25519 ->
                new Ed25519Verifier()
                        .verify(
                                new PublicKey(SignatureScheme.ED25519, publicKey),
                                text.getBytes(StandardCharsets.UTF_8),
                                signature);
            case ML_DSA_44 -> verifiesCosignature(key.name(), publicKey, signature);
        };
    }

    private boolean verifiesCosignature(String name, Bytes publicKey, Bytes signature) {
        try {
            HistoryHead head = HistoryHead.parse(text);
            return MlDsaCosignature.verify(publicKey, name, head.origin(), head.size(), head.root(), signature);
        } catch (MalformedException noCheckpoint) {
            return false;
        }
    }
}
