package org.tallystick.anchor.notary;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.notary.Notary;
import org.tallystick.contracts.notary.Notary.Notarization;
import org.tallystick.contracts.notary.Notary.NotarizationOf;
import org.tallystick.contracts.notary.Notary.Ownership;
import org.tallystick.contracts.notary.Notary.SignedRoot;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;

/**
 * The one file that proves when some files existed: their names, sizes, hashes and salts, and the ledger's proof of their root.
 * Immutable, safe for use by several threads.
 *
 * <ol>
 *   <li>{@link #prepare} draws the salts. Store the result first: without them, an entry on the ledger proves nothing.
 *   <li>Send {@link Notary.Notarize} with the {@link #root}, or {@link Notary.NotarizeSigned} with the {@link #ownership}.
 *   <li>Have a node prove the {@link #request}, and put that in with {@link #withLedgerProof}.
 * </ol>
 *
 * <p>A reader calls {@link #read} and {@link #verify}, and needs no node. {@code docs/reference/notary.md} has the format.
 */
public final class NotaryProof {
    /** The most files under one root. */
    public static final int MAX_FILES = 50_000;

    /** The most bytes in a file that is read. */
    public static final int MAX_BYTES = 64 << 20;

    private static final Bytes MARK = Bytes.utf8("tallystick/notar");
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
     * Gives each file a random salt of 32 bytes. The result has no proof of the ledger yet.
     *
     * @param signer the account that will sign the root; no other can
     * @throws IllegalArgumentException without files, or with more than {@link #MAX_FILES}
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

    /** Whether bytes begin as a notary's proof does, and not as a proof of the ledger. */
    public static boolean isOne(Bytes file) {
        return CanonicalReader.sharing(file).take(MARK);
    }

    /** Reads a file, and verifies nothing. */
    public static NotaryProof read(Bytes file) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(file);
        if (file.size() > MAX_BYTES || !in.take(MARK)) {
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

    /** The file. Its reader learns the names and sizes, and can test guesses of the contents. */
    public Bytes toBytes() {
        return new CanonicalWriter(ledgerProof.size())
                .raw(MARK)
                .u8(VERSION)
                .hash(key.signer().map(AccountId::hash).orElse(Hash.ZERO))
                .part(tree::write)
                .raw(ledgerProof)
                .toBytes();
    }

    /** The root over all files, also those that were cut away. */
    public Hash root() {
        return key.root();
    }

    /** The root and its signer, by which the ledger finds the entry. */
    public SignedRoot key() {
        return key;
    }

    /** The files that it shows, in a random order. */
    public List<NotarizedFile> files() {
        return List.copyOf(tree.files());
    }

    /**
     * The statement that the signer of a root signs. Its number follows from the root, so no counter is needed.
     *
     * @param follows the root of the earlier version, which the same account has signed
     */
    public static Ownership ownership(Hash root, Optional<Hash> follows, Instant validUntil) {
        return new Ownership(root, follows, root.word(0) >>> 1, validUntil, Optional.empty());
    }

    /** What a node must prove. Any node can, at any later time: the entry is part of the state. */
    public ProofRequest request() {
        return requestFor(key);
    }

    /** The same for a service, which sees only the root and the signer. */
    public static ProofRequest requestFor(SignedRoot key) {
        return ProofRequest.answer(CONTRACT.id(), CONTRACT.codec().encode(new NotarizationOf(key)));
    }

    /** The proof file of the ledger in it, with or without an anchor; empty if it has only been prepared. */
    public Bytes ledgerProof() {
        return ledgerProof;
    }

    /** The same files with this proof file of the ledger, which is not checked here. */
    public NotaryProof withLedgerProof(Bytes proof) {
        return new NotaryProof(key, tree, proof);
    }

    /**
     * The same with the earliest anchor that covers it, or with the renewals of the one that it has. Blocks on the node's disk.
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
     * A proof for some of the files. Of the others it has only salted hashes, whose number suggests how many there are.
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

    /** Verifies it offline. Never throws on bad input. */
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
