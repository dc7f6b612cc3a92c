package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.notary.NotaryPart;
import org.tallystick.model.Hash;

/** Configures the demo town's node to anchor the ledger with a fake time-stamp authority. Thread-safe. */
public final class DemoAnchoring {
    /** The name of the authority, and of its witness. */
    public static final String AUTHORITY = "Demo time-stamp authority";

    /** The authority's root certificate file, in the town's directory. */
    public static final String ROOT_FILE = "authority.pem";

    /** Time-stamps are renewed when this percentage of a certificate's lifetime remains. Its successor is available from 50%. */
    private static final int RENEWAL_PERCENT = 45;

    private final DemoTown town;
    private final Duration interval;
    private final Duration certificateLife;
    private final FakeTimeStampAuthority authority;

    DemoAnchoring(DemoTown town, Duration interval, Duration certificateLife) {
        this.town = town;
        this.interval = interval;
        this.certificateLife = certificateLife;
        this.authority =
                new FakeTimeStampAuthority(AUTHORITY, secret("authority").toHex(), town.clock(), certificateLife);
    }

    private Hash secret(String use) {
        return Sha256.hash(town.key(use).sign(new byte[0]));
    }

    /** Returns the authority, whose root certificate is stable across restarts of this town. */
    public FakeTimeStampAuthority authority() {
        return authority;
    }

    /** The keys that sign the checkpoints: Ed25519 and ML-DSA-44. */
    public List<SignedNote.VerifierKey> verifierKeys() {
        try (AnchorService unstarted = newService()) {
            return unstarted.verifierKeys(town.ledger().chainId());
        }
    }

    /** Writes the authority's root certificate and configures the notary page to trust it. */
    void install() throws IOException {
        Path root = Files.writeString(town.directory().resolve(ROOT_FILE), authority.rootPem());
        town.set(DemoTown.TOWN, Map.of("application." + NotaryPart.AUTHORITIES.key(), root.toString()));
    }

    /** Creates the service for one run of the town's node. */
    AnchorService newService() {
        return AnchorService.builder(
                        town.key("anchorer"), town.home(DemoTown.TOWN).resolve("anchors"))
                .witness(authority.witness())
                .every(interval)
                .renewBefore(certificateLife.multipliedBy(RENEWAL_PERCENT).dividedBy(100))
                .poll(Duration.ofMillis(100))
                .mlDsa(secret("anchorer's ML-DSA key").toArray())
                .build();
    }

    /** Has the governors admit the service account and grant its role, if not already done. */
    void grantMandate() {
        if (town.query(new AccessContract.HoldersOf(Anchors.ANCHORER, Optional.empty()))
                .isEmpty()) {
            try (AnchorService unstarted = newService()) {
                town.decide(new MembersContract.AdmitAccount(DemoTown.TOWN, unstarted.account()), unstarted.mandate());
            }
        }
    }
}
