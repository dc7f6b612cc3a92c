package org.tallystick.examples.municipality.demo;

import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.application.ApplicationClient;
import org.tallystick.contract.ContractCodec;
import org.tallystick.examples.municipality.notary.NotaryPart.ProveRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordSignedRoot;
import org.tallystick.model.Hash;

/**
 * HTTP client that simulates the notary page. Thread-safe.
 *
 * @param client with any key, which is the owner's for signed roots. One key gets 120 calls of each operation a minute.
 */
public record NotaryDesk(ApplicationClient client) {
    private static final ContractCodec NOTARY = new Notary().codec();

    /** Records files under one root without a signer. */
    public NotaryProof notarize(List<NotarizedFile> files) {
        NotaryProof prepared = NotaryProof.prepare(files, Optional.empty());
        client.call(new RecordRoot(prepared.root()));
        return provenAgain(prepared);
    }

    /** Records files signed with the client's key, optionally as the next version of an entry signed with that key. */
    public NotaryProof notarizeSigned(List<NotarizedFile> files, Optional<NotaryProof> earlier) {
        NotaryProof prepared = NotaryProof.prepare(files, Optional.of(client.account()));
        Optional<Hash> follows = earlier.map(NotaryProof::root);
        client.call(new RecordSignedRoot(client.signStatement(
                NOTARY, (number, end) -> new Ownership(prepared.root(), follows, number, end, Optional.empty()))));
        return provenAgain(prepared);
    }

    /** Returns a fresh proof for the same files, attested by the current validators. */
    public NotaryProof provenAgain(NotaryProof proof) {
        return proof.withLedgerProof(
                client.call(new ProveRoot(proof.root(), proof.key().signer())));
    }
}
