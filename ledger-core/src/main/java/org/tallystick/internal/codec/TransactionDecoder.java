package org.tallystick.internal.codec;

import java.security.DigestException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/**
 * Decodes transactions sequentially, by the rules of {@link TransactionCodec}. Reuses its digest and the values that
 * consecutive transactions usually share; a transaction's parts are slices of its encoding. Not thread-safe; create one per
 * block or batch.
 */
public final class TransactionDecoder {
    private static final int LEAF = 0x00;
    private static final int MAX_CONTRACT_NAME = 64;
    private static final Bytes ID_TAG = Bytes.utf8("tallystick/txid ");

    private final MessageDigest digest = Sha256.digest();
    private final byte[] hashed = new byte[Hash.SIZE];
    private final CanonicalReader in = CanonicalReader.sharing(Bytes.EMPTY);
    private Hash chainId = Hash.ZERO; // from the previous transaction
    private Bytes contractName = Bytes.EMPTY;
    private ContractId contract;

    /** Decodes a transaction, rejecting trailing bytes. Does not verify signatures. */
    public EncodedTransaction decode(Bytes encoded) throws MalformedException {
        return decode(encoded, null);
    }

    /** Decodes a transaction using a precomputed leaf hash, which may be null. */
    EncodedTransaction decode(Bytes encoded, Hash leaf) throws MalformedException {
        if (encoded.size() > TransactionCodec.MAX_BYTES) {
            throw new MalformedException(
                    "a transaction has at most " + TransactionCodec.MAX_BYTES + " bytes, not " + encoded.size());
        }
        in.restart(encoded);
        try {
            Transaction body = readBody();
            int bodySize = in.position();
            SignedTransaction transaction = new SignedTransaction(
                    body, readSignatures(), body.sponsor().isPresent() ? readSignatures() : List.of());
            in.end("transaction");
            return withHashes(transaction, encoded, bodySize, leaf);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("transaction: " + e.getMessage(), e);
        }
    }

    /** Combines a transaction with its encoding, which starts with the body. */
    EncodedTransaction withHashes(SignedTransaction transaction, Bytes encoded, int bodySize, Hash knownLeaf) {
        ID_TAG.updateDigest(digest);
        encoded.updateDigest(digest, 0, bodySize);
        Hash id = digest();
        Hash leaf = knownLeaf;
        if (leaf == null) {
            digest.update((byte) LEAF);
            encoded.updateDigest(digest);
            leaf = digest();
        }
        return new EncodedTransaction(transaction, id, leaf, encoded);
    }

    /** Computes the transaction id from an encoded body. */
    static Hash id(CanonicalWriter body) {
        MessageDigest digest = Sha256.digest();
        ID_TAG.updateDigest(digest);
        return Hash.of(digest.digest(body.toArray()));
    }

    private Hash digest() {
        try {
            digest.digest(hashed, 0, hashed.length);
        } catch (DigestException e) {
            throw new IllegalStateException("unexpected SHA-256 digest length", e);
        }
        return Hash.of(hashed, 0);
    }

    private Transaction readBody() throws MalformedException {
        int version = in.u8("transaction version");
        if (version != TransactionEncoder.VERSION && version != TransactionEncoder.WITH_FEE) {
            throw new MalformedException("transaction version " + version + " is not known; 1 and 2 are");
        }
        return new Transaction(
                readChainId(),
                new AccountId(in.hash("sender")),
                in.u16("lane"),
                in.u64("sequence"),
                in.u64("valid-until"),
                readContract(),
                in.bytes32("call", TransactionCodec.MAX_BYTES),
                in.u64("resource limit"),
                readAttachments(),
                version == TransactionEncoder.WITH_FEE ? Optional.of(readFee()) : Optional.empty());
    }

    private Fee readFee() throws MalformedException {
        Amount max = Amount.of(in.u64("highest fee"));
        long tip = in.u64("tip");
        int sponsors = in.u8("number of sponsors");
        if (sponsors > 1) {
            throw new MalformedException("a transaction has 0 or 1 sponsors, not " + sponsors);
        }
        return new Fee(max, tip, sponsors == 1 ? Optional.of(new AccountId(in.hash("sponsor"))) : Optional.empty());
    }

    private Hash readChainId() throws MalformedException {
        chainId = in.hash("chain id", chainId);
        return chainId;
    }

    private ContractId readContract() throws MalformedException {
        Bytes name = in.bytes16("contract", MAX_CONTRACT_NAME, contractName);
        if (contract == null || !name.equals(contractName)) {
            contract = new ContractId(CanonicalReader.text("contract", name));
            contractName = name.compact();
        }
        return contract;
    }

    private List<Hash> readAttachments() throws MalformedException {
        int count = in.u8("number of attachments");
        return count == 0 ? List.of() : in.list(count, reader -> reader.hash("attachment"));
    }

    private List<TransactionSignature> readSignatures() throws MalformedException {
        int count = in.u8("number of signatures");
        // one signature is the common case
        return count == 1 ? List.of(readSignature()) : in.list(count, reader -> readSignature());
    }

    private TransactionSignature readSignature() throws MalformedException {
        PublicKey key = in.publicKey("signing key");
        return new TransactionSignature(key, in.raw("signature", key.scheme().signatureSize()));
    }
}
