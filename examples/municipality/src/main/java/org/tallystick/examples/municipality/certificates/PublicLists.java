package org.tallystick.examples.municipality.certificates;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Kit;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.KindOf;
import org.tallystick.gateway.WebApplication.Document;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Unauthenticated endpoints for verifiers and wallets. No URL identifies a certificate, so the town does not learn which one is
 * verified. Thread-safe.
 */
final class PublicLists {
    private static final Pattern NUMBERED = Pattern.compile("(status|kinds)/([1-9][0-9]{0,4})");

    private final Kit kit;
    private final IssuerKeys keys;
    private final String address;
    private Optional<Hash> provenAt = Optional.empty(); // guarded by this, as is the next field
    private Bytes knowledge = Bytes.EMPTY;

    PublicLists(Kit kit, IssuerKeys keys, String address) {
        this.kit = kit;
        this.keys = keys;
        this.address = address;
    }

    Optional<Document> at(String path) {
        if (path.equals("knowledge")) {
            return Optional.of(new Document("application/octet-stream", knowledge()));
        }
        Matcher numbered = NUMBERED.matcher(path);
        if (!numbered.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(numbered.group(2));
        return numbered.group(1).equals("status") ? statusList(number) : typeMetadata(number);
    }

    /** The proof is cached until the next block. */
    private synchronized Bytes knowledge() {
        Optional<Hash> head = Optional.of(kit.ledger().head().hash());
        if (!head.equals(provenAt)) {
            knowledge =
                    kit.ledger().prove(new Everything()).join().resultOrThrow().toBytes();
            provenAt = head;
        }
        return knowledge;
    }

    /** A list is signed by its own key, or by the current key if that one is lost. A stolen key is used only as a last resort. */
    private Optional<Document> statusList(int key) {
        TownCatalogue catalogue = TownCatalogue.of(kit);
        return catalogue.key(key).map(list -> {
            Optional<IssuerKeys.HeldKey> own = keys.held(list.key());
            CertificateIssuer signer = own.filter(
                            held -> held.admitted().stolen().isEmpty())
                    .or(() -> keys.signing(catalogue))
                    .or(() -> own)
                    .orElseThrow(() -> new LedgerBusyException("the issuer has no key with which to sign this list"))
                    .issuer();
            return new Document(
                    "application/statuslist+jwt", Bytes.utf8(signer.statusListToken(list, catalogue.now())));
        });
    }

    private Optional<Document> typeMetadata(int kind) {
        return kit.query(new KindOf(kind))
                .filter(found -> found.definition().issuer().equals(kit.organisation()))
                .map(found ->
                        new Document("application/json", Bytes.utf8(CertificateIssuer.typeMetadata(address, found))));
    }
}
