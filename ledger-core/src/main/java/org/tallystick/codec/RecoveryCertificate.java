package org.tallystick.codec;

import java.util.Comparator;
import java.util.List;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/**
 * A governance recovery, signed by governors. It is stored with the recovery block, in place of the validators' certificate.
 *
 * @param statement the signed recovery statement
 * @param signatures the governors' signatures, strictly ascending by key; 1 to {@link Governance#MAX_GOVERNORS}
 */
public record RecoveryCertificate(RecoveryStatement statement, List<TransactionSignature> signatures) {
    private static final Bytes MARK = Bytes.utf8("recovery");

    private static final int VERSION = 1;

    public RecoveryCertificate {
        signatures = List.copyOf(signatures);
        if (signatures.isEmpty() || signatures.size() > Governance.MAX_GOVERNORS) {
            throw new IllegalArgumentException("a recovery has 1 to 64 signatures, not " + signatures.size());
        }
        for (int i = 1; i < signatures.size(); i++) {
            if (signatures.get(i - 1).key().compareTo(signatures.get(i).key()) >= 0) {
                throw new IllegalArgumentException("recovery signatures must ascend by key, without duplicates");
            }
        }
    }

    /** Creates one governor's signature with its recovery key. */
    public static TransactionSignature sign(RecoveryStatement statement, Hash chainId, Signer recoveryKey) {
        return new TransactionSignature(
                recoveryKey.publicKey(),
                recoveryKey.sign(statement.message(chainId).toArray()));
    }

    /** Whether a block is a recovery block, certified by governors instead of validators. */
    public static boolean isRecoveryBlock(BlockHeader header) {
        return header.engineFields().equals(MARK);
    }

    /** Returns the marker in a recovery block's engine fields. */
    public static Bytes mark() {
        return MARK;
    }

    /** Builds a certificate from separately collected signatures. */
    public static RecoveryCertificate of(RecoveryStatement statement, List<TransactionSignature> signatures) {
        return new RecoveryCertificate(
                statement,
                signatures.stream()
                        .sorted(Comparator.comparing(TransactionSignature::key))
                        .toList());
    }

    /** Returns whether enough governors, and no other keys, have signed. Pass the governance of the epoch that the recovery ends. */
    public boolean isValid(Hash chainId, Governance governance, SignatureVerifier verifier) {
        byte[] message = statement.message(chainId).toArray();
        List<PublicKey> keys =
                governance.governors().stream().map(Governor::recoveryKey).toList();
        return signatures.size() >= governance.recoveryThreshold()
                && signatures.stream()
                        .allMatch(signature -> keys.contains(signature.key())
                                && verifier.verify(signature.key(), message, signature.signature()));
    }

    public Bytes encode() {
        CanonicalWriter out = new CanonicalWriter(1024).u8(VERSION);
        statement.write(out);
        out.u8(signatures.size());
        signatures.forEach(signature -> out.publicKey(signature.key()).raw(signature.signature()));
        return out.toBytes();
    }

    /** Decodes a certificate that consumes the entire input. Does not verify it. */
    public static RecoveryCertificate decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        in.version("recovery", VERSION);
        RecoveryStatement statement = RecoveryStatement.read(in);
        List<TransactionSignature> signatures = in.list(in.u8("number of signatures"), reader -> {
            PublicKey key = reader.publicKey("governor's key");
            return new TransactionSignature(
                    key, reader.raw("signature", key.scheme().signatureSize()));
        });
        in.end("recovery");
        return in.part("recovery", reader -> new RecoveryCertificate(statement, signatures));
    }
}
