package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Kit;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.Refresh;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.KeyStanding;

/**
 * Background task that keeps verification data fresh on an idle ledger, and warns before the signing period ends. Runs on one
 * thread.
 */
final class CertificateMaintenanceTask {
    /** Approximate maximum age of newly fetched verification data. */
    static final Duration MAX_IDLE_TIME = Duration.ofHours(1);

    static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

    private final Kit kit;
    private final IssuerKeys keys;
    private volatile List<String> warnings = List.of();

    CertificateMaintenanceTask(Kit kit, IssuerKeys keys) {
        this.kit = kit;
        this.keys = keys;
    }

    List<String> warnings() {
        return warnings;
    }

    void run(Clerk clerk) {
        TownCatalogue catalogue = TownCatalogue.of(kit);
        if (catalogue.keys().isEmpty()) {
            return;
        }
        warnings = warningAbout(catalogue).stream().toList();
        if (needsBlock(catalogue, kit.ledger().head().timestamp())) {
            clerk.call(new Refresh());
        }
    }

    /** A new block gives the verification data a recent timestamp, and drops the status lists of expired keys. */
    static boolean needsBlock(TownCatalogue catalogue, Instant lastBlock) {
        List<KeyStatus> listed = catalogue.keys().stream()
                .filter(status -> !status.statusPages().isEmpty())
                .toList();
        boolean hasNeedlessList =
                listed.stream().anyMatch(status -> catalogue.standingOf(status.key()) == KeyStanding.EXPIRED);
        boolean isStale = lastBlock.plus(MAX_IDLE_TIME).isBefore(catalogue.now());
        return hasNeedlessList || (isStale && !listed.isEmpty());
    }

    private Optional<String> warningAbout(TownCatalogue catalogue) {
        if (keys.isIssuingSuspended()) {
            return Optional.of(
                    "Issuing certificates is suspended by a theft report. Have a second officer approve or reject it, under Approvals.");
        }
        String remedy = " Have two officers admit a key, under Keys at the desk for certificates.";
        Optional<IssuerKey> signing = keys.signing(catalogue).map(IssuerKeys.HeldKey::admitted);
        if (signing.isEmpty()) {
            return Optional.of("This server has no key that can sign certificates." + remedy);
        }
        return signing.filter(key -> key.signsUntil().isBefore(catalogue.now().plus(EXPIRY_WARNING_PERIOD)))
                .map(key -> "The key for certificates signs until " + Town.day(key.signsUntil()) + "." + remedy);
    }
}
