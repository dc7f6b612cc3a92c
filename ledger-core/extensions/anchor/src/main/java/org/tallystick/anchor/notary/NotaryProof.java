package org.tallystick.anchor.notary;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.contract.Notary.NotarizationOf;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.contract.Notary.SignedRoot;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;

/**
 * A self-contained proof of existence for a set of files: their names, sizes, hashes and salts, and the ledger's proof of their
 * Merkle root. Immutable and thread-safe.
 *
 * <ol>
 * <li>{@link #prepare} generates the salts. Store the result first: without them, an entry on the ledger proves nothing.
 * <li>Submit {@link Notary.Notarize} with the {@link #root}, or {@link Notary.NotarizeSigned} with the {@link #ownership}.
 * <li>Have a node prove the {@link #request}, and add the result with {@link #withLedgerProof}.
 * </ol>
 *
 * <p>A verifier calls {@link #read} and {@link #verify}, and needs no node. See {@code docs/features/anchors.md} for the
 * format.
 */
public final class NotaryProof {
    /** The maximum number of files under one root. */
    public static final int MAX_FILES = 50_000;

    /** The maximum size of a parsed proof, in bytes. */
    public static final int MAX_BYTES = 64 << 20;

    private static final Bytes MAGIC = Bytes.utf8("tallystick/notar");
    private static final int VERSION = 1;
    private static final Notary CONTRACT = new Notary();

    private final SignedRoot key;
    private final FileTree tree;
    private final Bytes ledgerProof;

    private NotaryProof(SignedRoot key, FileTree tree, Bytes ledgerProof) {
        this.key = key;
        this.tree = tree;
        this.ledgerProof = ledgerProof;
    }

    /**
     * Assigns each file a random 32-byte salt. The result does not contain a ledger proof yet.
     *
     * @param signer the only account that may sign the root
     * @throws IllegalArgumentException if there are no files, or more than {@link #MAX_FILES}
     */
    public static NotaryProof prepare(List<NotarizedFile> files, Optional<AccountId> signer) {
        SecureRandom random = JdkProvider.random();
        return prepare(files, signer, () -> {
            byte[] salt = new byte[Hash.SIZE];
            random.nextBytes(salt);
            return Hash.of(salt);
        });
    }

    static NotaryProof prepare(List<NotarizedFile> files, Optional<AccountId> signer, Supplier<Hash> salts) {
        if (files.isEmpty() || files.size() > MAX_FILES) {
            throw new IllegalArgumentException("a root covers 1 to " + MAX_FILES + " files, not " + files.size());
        }
        FileTree tree = FileTree.of(files, salts);
        return new NotaryProof(new SignedRoot(tree.root(signer), signer), tree, Bytes.EMPTY);
    }

    /** Returns whether the bytes start like a notary proof rather than a ledger proof. */
    public static boolean isNotaryProof(Bytes file) {
        return CanonicalReader.sharing(file).take(MAGIC);
    }

    /** Parses a file without verifying it. */
    public static NotaryProof read(Bytes file) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(file);
        if (file.size() > MAX_BYTES || !in.take(MAGIC)) {
            throw new MalformedException("it is not a notary's proof of at most 64 MiB");
        }
        in.version("a notary's proof", VERSION);
        Optional<AccountId> signer = Optional.of(in.hash("the signer"))
                .filter(id -> !id.equals(Hash.ZERO))
                .map(AccountId::new);
        FileTree tree = FileTree.read(in);
        Bytes ledgerProof = in.raw("the ledger's proof", in.remaining());
        return new NotaryProof(new SignedRoot(tree.root(signer), signer), tree, ledgerProof);
    }

    /** Returns the encoded proof. It reveals the file names and sizes, and allows guesses of the contents to be tested. */
    public Bytes toBytes() {
        return new CanonicalWriter(ledgerProof.size())
                .raw(MAGIC)
                .u8(VERSION)
                .hash(key.signer().map(AccountId::hash).orElse(Hash.ZERO))
                .part(tree::write)
                .raw(ledgerProof)
                .toBytes();
    }

    /** Returns the Merkle root over all files, including hidden ones. */
    public Hash root() {
        return key.root();
    }

    /** Returns the root and its signer, which form the key of the ledger entry. */
    public SignedRoot key() {
        return key;
    }

    /** Returns the disclosed files, in random order. */
    public List<NotarizedFile> files() {
        return List.copyOf(tree.files());
    }

    /**
     * Returns the payload of the signed statement for a root. Its number is derived from the root, so no counter is needed.
     *
     * @param follows the root of the earlier version, which the same account has signed
     */
    public static Ownership ownership(Hash root, Optional<Hash> follows, Instant validUntil) {
        return new Ownership(root, follows, root.word(0) >>> 1, validUntil, Optional.empty());
    }

    /** Returns the proof request. Any node can serve it at any later time, because the entry is part of the state. */
    public ProofRequest request() {
        return requestFor(key);
    }

    /** Returns the proof request for a service that knows only the root and the signer. */
    public static ProofRequest requestFor(SignedRoot key) {
        return ProofRequest.answer(CONTRACT.id(), CONTRACT.codec().encode(new NotarizationOf(key)));
    }

    /** Returns the embedded ledger proof, with or without an anchor; empty if this proof has only been prepared. */
    public Bytes ledgerProof() {
        return ledgerProof;
    }

    /** Returns a copy with this ledger proof, which is not verified here. */
    public NotaryProof withLedgerProof(Bytes proof) {
        return new NotaryProof(key, tree, proof);
    }

    /**
     * Returns a copy with the earliest covering anchor, or with the renewals of its existing anchor. Blocks on disk I/O.
     *
     * @throws LedgerException when the node has no such anchor, or not yet; {@link AnchoredProof#findAnchor} tells these apart
     * @throws MalformedException when the ledger's proof is missing or cannot be read
     */
    public NotaryProof withAnchorFrom(Ledger ledger) throws MalformedException {
        AnchoredProof parts = AnchoredProof.read(ledgerProof);
        return withLedgerProof(
                parts.with(parts.findAnchor(ledger).orElseThrow()).toBytes());
    }

    /**
     * Returns a proof that discloses only some files. The others appear as salted hashes, whose count hints at their number.
     *
     * @throws IllegalArgumentException unless these are one or more of {@link #files}
     */
    public NotaryProof only(Collection<NotarizedFile> shown) {
        Set<NotarizedFile> chosen = Set.copyOf(shown);
        if (chosen.isEmpty() || !Set.copyOf(tree.files()).containsAll(chosen)) {
            throw new IllegalArgumentException("choose one or more of the files that the proof shows");
        }
        return new NotaryProof(key, tree.only(chosen::contains, key.signer()), ledgerProof);
    }

    /** Verifies a file offline. Never throws on bad input. */
    public static NotaryVerdict verify(Bytes file, LightClient client) {
        try {
            return read(file).verify(client);
        } catch (MalformedException e) {
            return new NotaryVerdict.Unproven(Reason.UNREADABLE, "not a readable proof: " + e.getMessage());
        }
    }

    /** Verifies this proof offline. Never throws on bad input. */
    public NotaryVerdict verify(LightClient client) {
        if (ledgerProof.size() == 0) {
            return new NotaryVerdict.Unproven(Reason.UNREADABLE, "it is unfinished, and has no proof of the ledger");
        }
        AnchoredProof parts;
        try {
            parts = AnchoredProof.read(ledgerProof);
        } catch (MalformedException e) {
            return new NotaryVerdict.Unproven(Reason.UNREADABLE, "its anchor cannot be read: " + e.getMessage());
        }
        VerificationResult result = client.verify(parts.proof());
        if (result instanceof VerificationResult.Rejected rejected) {
            return new NotaryVerdict.Unproven(rejected.reason(), rejected.message());
        }
        VerificationResult.Verified verified = (VerificationResult.Verified) result;
        return entryIn(verified)
                .<NotaryVerdict>map(entry -> new NotaryVerdict.Proven(key, entry, files(), verified, parts.evidence()))
                .orElseGet(() -> new NotaryVerdict.Unproven(
                        Reason.BAD_CLAIM,
                        "the ledger's proof has no entry for these files: they were never recorded, or a name, hash,"
                                + " salt or the signer was changed"));
    }

    private Optional<Notarization> entryIn(VerificationResult.Verified verified) {
        try {
            return verified.answer(CONTRACT, new NotarizationOf(key));
        } catch (ContractRevert | LedgerException aboutAnotherKey) {
            return Optional.empty();
        }
    }
}
