package org.tallystick.codec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.TransactionEncoder;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/**
 * Canonical encoding of a transaction: the body, then the signatures. The id covers only the body; the Merkle leaf covers both.
 * Stateless and thread-safe.
 */
public final class TransactionCodec {
    /** Maximum size of a signed transaction on any ledger, in bytes; a ledger's parameters set a smaller limit. */
    public static final int MAX_BYTES = 32 << 20;

    private TransactionCodec() {}

    /** The id of a transaction: SHA-256 of the ASCII text {@code "tallystick/txid "} and the encoded body. */
    public static Hash id(Transaction body) {
        return TransactionEncoder.id(body);
    }

    /** The bytes of a body, which its signatures follow in a signed transaction. */
    public static Bytes encodeBody(Transaction body) {
        return TransactionEncoder.body(body).toBytes();
    }

    /**
     * Encodes a transaction with its signatures, which are not verified here.
     *
     * @throws IllegalArgumentException when the encoding would exceed {@link #MAX_BYTES}
     */
    public static Bytes encode(SignedTransaction transaction) {
        return EncodedTransaction.of(transaction).bytes();
    }

    /** Decodes a transaction that fills the input exactly. The signatures are not verified here. */
    public static SignedTransaction decode(Bytes encoded) throws MalformedException {
        return EncodedTransaction.decode(encoded).transaction();
    }

    /** The message that each key of a transaction signs. */
    public static byte[] signingMessage(Hash chainId, Hash id) {
        return SigningDomain.TRANSACTION.message(chainId, id);
    }

    /**
     * Signs a transaction with each of the keys and puts the signatures in their order.
     *
     * @throws IllegalArgumentException when there are none, too many, or two of the same key
     */
    public static SignedTransaction sign(Transaction body, List<? extends Signer> signers) {
        return new SignedTransaction(body, signAll(signingMessage(body.chainId(), id(body)), signers));
    }

    /** The message that each key of a sponsor signs. It differs from the sender's, so it authorizes no call. */
    public static byte[] sponsorMessage(Hash chainId, Hash id) {
        return SigningDomain.SPONSOR.message(chainId, id);
    }

    /**
     * Adds the signatures of the sponsor that a transaction names. The sponsor then pays at most the fee's {@code max}, once.
     *
     * @throws IllegalArgumentException when it names none; and as {@link #sign}
     */
    public static SignedTransaction sponsor(SignedTransaction transaction, List<? extends Signer> signers) {
        Transaction body = transaction.body();
        return new SignedTransaction(
                body, transaction.signatures(), signAll(sponsorMessage(body.chainId(), id(body)), signers));
    }

    private static List<TransactionSignature> signAll(byte[] message, List<? extends Signer> signers) {
        List<TransactionSignature> txSignatures = new ArrayList<>();
        for (Signer signer : signers) {
            txSignatures.add(new TransactionSignature(signer.publicKey(), signer.sign(message.clone())));
        }
        txSignatures.sort(Comparator.comparing(TransactionSignature::key));
        return txSignatures;
    }
}
