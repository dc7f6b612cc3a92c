package org.tallystick.internal.node.mempool;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.BatchSignatures;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.TransactionSignature;

/**
 * Collects the signatures of several transactions, and verifies them in one call of the verifier. Each transaction's root is
 * computed from its own path, so two transactions share a check only if its key, message and signature are identical. Not
 * thread-safe; create one for each round.
 */
final class SignatureRound {
    /** Starts the input of a fingerprint. That of a Merkle leaf starts with 0, and that of a node with 1. */
    private static final byte FINGERPRINT = 2;

    private final Hash chainId;
    private final SignatureCache batchSignatureCache;
    private final int transactionCount;
    private final List<SignatureCheck> checks;
    private final Map<Hash, Integer> batchChecks = new HashMap<>(); // indexes of checks, by fingerprint
    private MessageDigest digest; // created for the first batch signature

    /** Pairs of indexes: a transaction, and a check that it must pass. An object for each pair would triple their size. */
    private int[] dependencies;

    private int dependenciesEnd;

    /** @param batchSignatureCache the fingerprints of valid batch signatures, which this round reads and adds to */
    SignatureRound(Hash chainId, SignatureCache batchSignatureCache, int transactionCount) {
        this.chainId = chainId;
        this.batchSignatureCache = batchSignatureCache;
        this.transactionCount = transactionCount;
        this.checks = new ArrayList<>(transactionCount);
        this.dependencies = new int[2 * transactionCount];
    }

    /** Adds a transaction. The sender and the sponsor sign different messages, so no signature is valid in the other role. */
    void add(int index, EncodedTransaction transaction) {
        SignedTransaction signed = transaction.transaction();
        Bytes message = Bytes.wrap(BatchSignatures.senderMessage(chainId, transaction.id(), signed.batchPath()));
        if (signed.batchPath().isPresent()) {
            addShared(index, signed.signatures(), message);
        } else {
            addPlain(index, signed.signatures(), message);
        }
        if (!signed.sponsorSignatures().isEmpty()) {
            Bytes sponsorMessage = Bytes.wrap(TransactionCodec.sponsorMessage(chainId, transaction.id()));
            addPlain(index, signed.sponsorSignatures(), sponsorMessage);
        }
    }

    private void addPlain(int transaction, List<TransactionSignature> signatures, Bytes message) {
        for (int i = 0; i < signatures.size(); i++) {
            addDependency(transaction, addCheck(signatures.get(i), message));
        }
    }

    private void addShared(int transaction, List<TransactionSignature> signatures, Bytes message) {
        for (TransactionSignature signature : signatures) {
            Hash fingerprint = fingerprint(signature, message);
            if (!batchSignatureCache.contains(fingerprint)) {
                int check = batchChecks.computeIfAbsent(fingerprint, absent -> addCheck(signature, message));
                addDependency(transaction, check);
            }
        }
    }

    private void addDependency(int transaction, int check) {
        if (dependenciesEnd == dependencies.length) {
            dependencies = Arrays.copyOf(dependencies, 2 * dependenciesEnd + 2);
        }
        dependencies[dependenciesEnd++] = transaction;
        dependencies[dependenciesEnd++] = check;
    }

    private int addCheck(TransactionSignature signature, Bytes message) {
        checks.add(new SignatureCheck(signature.key(), message, signature.signature()));
        return checks.size() - 1;
    }

    /** Hashes all inputs of a verification. The scheme fixes the sizes of the key and the signature. */
    private Hash fingerprint(TransactionSignature signature, Bytes message) {
        if (digest == null) {
            digest = Sha256.digest();
        }
        digest.update(FINGERPRINT);
        digest.update((byte) signature.key().scheme().tag());
        signature.key().encoded().updateDigest(digest);
        signature.signature().updateDigest(digest);
        message.updateDigest(digest);
        return Hash.of(digest.digest());
    }

    /** Returns, for each index, whether all signatures that were added under it are valid. */
    boolean[] verify(SignatureVerifier verifier) {
        boolean[] passed = verifier.verifyAll(checks);
        batchChecks.forEach((fingerprint, check) -> {
            if (passed[check]) {
                batchSignatureCache.add(fingerprint);
            }
        });
        boolean[] valid = new boolean[transactionCount];
        Arrays.fill(valid, true);
        for (int i = 0; i < dependenciesEnd; i += 2) {
            valid[dependencies[i]] &= passed[dependencies[i + 1]];
        }
        return valid;
    }
}
