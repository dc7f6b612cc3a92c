package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateRegistrySnapshot;
import org.tallystick.certificates.CertificateVerdict;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.demo.CertificateDesk;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.story.TrackedCertificate.CodeForm;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** Verifies certificates offline with the last fetched verification data, and measures the latency. Not thread-safe. */
final class Landlord {
    private static final int CORRUPTED_POSITIONS = 20;
    private static final int MAX_CHECK_MILLIS = 50;

    private final CertificateScene scene;
    private final CertificateDesk desk;
    private final LightClient client;
    private final Timings checks = new Timings();
    private final Timings updates = new Timings();
    private CertificateRegistrySnapshot knowledge; // null before the first update
    private int largestFile;

    Landlord(CertificateScene scene, CertificateDesk desk) {
        this.scene = scene;
        this.desk = desk;
        this.client = scene.lightClient();
    }

    CertificateRegistrySnapshot knowledge() {
        return knowledge;
    }

    /** Fetches the town's verification data, and verifies it from the trust file or the previous data. */
    void update() {
        long height = scene.town().node(DemoTown.TOWN).head().height();
        DemoWait.await("knowledge of block " + height, () -> {
            Bytes file = desk.knowledgeFile();
            largestFile = Math.max(largestFile, file.size());
            knowledge = updates.of(() -> updated(file)).orElseThrow();
            return knowledge.height() >= height;
        });
    }

    private Optional<CertificateRegistrySnapshot> updated(Bytes file) {
        try {
            return knowledge == null ? read(file) : Optional.of(knowledge.updatedBy(client, file));
        } catch (MalformedException rejected) {
            return Optional.empty();
        }
    }

    /** Reads a registry snapshot from a file, if its proof is valid. */
    Optional<CertificateRegistrySnapshot> read(Bytes file) {
        try {
            return Optional.of(CertificateRegistrySnapshot.verify(client, file));
        } catch (MalformedException rejected) {
            return Optional.empty();
        }
    }

    /** Verifies a certificate text and records whether the verdict is as expected. */
    CertificateVerdict expect(String name, Status expected, String text, Instant now) {
        return counted(name, expected, () -> knowledge.check(text, now));
    }

    /** Variant that also requires the bearer's response to a challenge. */
    CertificateVerdict expect(String name, Status expected, String text, Instant now, Challenge challenge) {
        return counted(name, expected, () -> knowledge.check(text, now, challenge));
    }

    private CertificateVerdict counted(String name, Status expected, Supplier<CertificateVerdict> check) {
        CertificateVerdict verdict = checks.of(check);
        scene.verdicts().expect(name, expected, verdict.status());
        return verdict;
    }

    /** Verifies both formats of each certificate. A valid one must also match the applicant's record exactly. */
    void check(List<TrackedCertificate> certificates) {
        Instant now = scene.town().now();
        for (TrackedCertificate certificate : certificates) {
            for (CodeForm form : CodeForm.values()) {
                Status expected = certificate.expected(form, now);
                CertificateVerdict verdict = checks.of(() -> knowledge.check(certificate.text(form), now));
                boolean isAltered = verdict.isValid()
                        && !verdict.shown().orElseThrow().values().equals(certificate.values());
                String name = (form + " " + expected).toLowerCase(Locale.ROOT).replace('_', ' ');
                scene.verdicts().expect(name, expected, isAltered ? "other values" : verdict.status());
            }
        }
    }

    /** Reads each certificate's status list, as a wallet would. */
    void checkAsAWallet(List<TrackedCertificate> certificates) throws MalformedException {
        Map<Integer, String> lists = new HashMap<>();
        for (TrackedCertificate certificate : certificates) {
            int key = certificate.view().key();
            String token = lists.computeIfAbsent(key, desk::statusList);
            Instant now = scene.town().now();
            boolean isRevoked = knowledge.isRevokedForWallets(token, key, certificate.index(), now);
            scene.verdicts().expect("status list of wallets", certificate.isRevokedForWallets(now), isRevoked);
        }
    }

    /** Checks that a stale but valid file, and the current file with one byte changed, have no effect. */
    void resistFalseUpdates(Bytes old) {
        long height = knowledge.height();
        knowledge = updated(old).orElse(knowledge);
        scene.verdicts().expect("old knowledge offered again", height, knowledge.height());
        Bytes file = desk.knowledgeFile();
        for (int place = file.size() - 1; place > 0; place -= file.size() / CORRUPTED_POSITIONS) {
            scene.verdicts().expect("knowledge changed", Optional.empty(), read(Verdicts.corrupted(file, place)));
        }
    }

    void report(ScenarioResults results) {
        double usual = checks.percentile(95);
        results.check("check_ms_p95", usual, usual <= MAX_CHECK_MILLIS);
        results.note("knowledge_ms_p95", updates.percentile(95));
        results.note("knowledge_bytes_max", largestFile);
    }
}
