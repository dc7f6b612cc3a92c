package org.tallystick.attachments.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/**
 * A reader's permission for one node to read one attachment on its behalf.
 *
 * @param reader the account
 * @param purpose that of a grant
 * @param until when the permission ends, by the hosts' clocks
 * @param signatures of the reader's keys; a custodian of the class needs none
 */
record ReadTicket(AccountId reader, String purpose, Instant until, List<TransactionSignature> signatures) {

    static final Duration LIFETIME = Duration.ofMinutes(10);

    /** A ticket's scope: the ledger, the requesting node, and the attachment. */
    record Scope(Hash chainId, NodeId through, Hash commitment) {}

    ReadTicket signedBy(List<Signer> keys, Scope scope) {
        byte[] message = message(scope);
        List<TransactionSignature> signed = keys.stream()
                .map(key -> new TransactionSignature(key.publicKey(), key.sign(message)))
                .toList();
        return new ReadTicket(reader, purpose, until, signed);
    }

    /** The keys that have signed this ticket for a scope. */
    Set<PublicKey> signers(Scope scope, SignatureVerifier verifier) {
        byte[] message = message(scope);
        return signatures.stream()
                .filter(signed -> verifier.verify(signed.key(), message, signed.signature()))
                .map(TransactionSignature::key)
                .collect(Collectors.toSet());
    }

    private byte[] message(Scope scope) {
        CanonicalWriter fields = new CanonicalWriter(PeerRequestCodec.INITIAL_BUFFER_SIZE)
                .publicKey(scope.through().key())
                .hash(scope.commitment())
                .hash(reader.hash())
                .text(purpose)
                .u64(until.toEpochMilli());
        return SigningDomain.READING.message(scope.chainId(), fields.toArray());
    }
}
