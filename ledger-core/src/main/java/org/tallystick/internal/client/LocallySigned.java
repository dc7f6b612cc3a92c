package org.tallystick.internal.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/**
 * A transaction that only the library's in-memory signers have signed. Its signatures are valid by construction, so admission
 * skips their verification. It cannot be forged, since the only way to obtain one is to sign. Immutable.
 */
public final class LocallySigned {
    private final SignedTransaction transaction;
    private final Hash id;
    private final Bytes encoded;

    private LocallySigned(SignedTransaction transaction, Hash id) {
        this.transaction = transaction;
        this.id = id;
        this.encoded = TransactionCodec.encode(transaction);
    }

    /** Signs as {@link TransactionCodec#sign} does. Signs nothing unless all signers are in-memory ones. */
    public static Optional<LocallySigned> sign(Transaction body, List<Signer> signers) {
        List<Signer> snapshot = List.copyOf(signers);
        if (!snapshot.stream().allMatch(SignatureProvider::isInMemory)) {
            return Optional.empty();
        }
        Hash id = TransactionCodec.id(body);
        byte[] message = TransactionCodec.signingMessage(body.chainId(), id);
        List<TransactionSignature> signatures = new ArrayList<>(snapshot.size());
        for (Signer signer : snapshot) {
            signatures.add(new TransactionSignature(signer.publicKey(), signer.sign(message)));
        }
        signatures.sort(Comparator.comparing(TransactionSignature::key));
        return Optional.of(new LocallySigned(new SignedTransaction(body, signatures), id));
    }

    public SignedTransaction transaction() {
        return transaction;
    }

    /**
     * Returns the encoding of a submitted transaction if it is this very object, and unmodified. An id would not identify it,
     * since it excludes the signatures. The bytes are compared because the call may wrap an array of the application.
     */
    @SuppressWarnings("ReferenceEquality")
    public Optional<EncodedTransaction> recognise(SignedTransaction submitted) {
        return submitted == transaction && TransactionCodec.encode(submitted).equals(encoded)
                ? Optional.of(EncodedTransaction.of(transaction, id, encoded))
                : Optional.empty();
    }
}
