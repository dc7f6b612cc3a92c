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
 * A governance recovery, signed by governors. It is stored beside the recovery block, in place of the validators'
 * certificate.
 *
 * @param statement what they say
 * @param signatures theirs, strictly ascending by key, 1 to {@link Governance#MAX_GOVERNORS}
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

    /** One governor's signature; made where its recovery key is kept. */
    public static TransactionSignature sign(RecoveryStatement statement, Hash chainId, Signer recoveryKey) {
        return new TransactionSignature(
                recoveryKey.publicKey(),
                recoveryKey.sign(statement.message(chainId).toArray()));
    }

    /** Whether a block is a recovery block, certified by governors instead of validators. */
    public static boolean standsBeside(BlockHeader header) {
        return header.engineFields().equals(MARK);
    }

    /** The mark of a recovery block in its engine fields. */
    public static Bytes mark() {
        return MARK;
    }

    /** Combines signatures that were made separately. */
    public static RecoveryCertificate of(RecoveryStatement statement, List<TransactionSignature> signatures) {
        return new RecoveryCertificate(
                statement,
                signatures.stream()
                        .sorted(Comparator.comparing(TransactionSignature::key))
                        .toList());
    }

    /** Whether enough governors have signed, and no other key. Give those of the epoch that the recovery ends. */
    public boolean isGood(Hash chainId, Governance governance, SignatureVerifier verifier) {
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

    /** Reads a certificate that fills the input exactly; whether it is good is another question. */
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
