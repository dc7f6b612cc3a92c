package org.tallystick.cli.internal.governance;

import static org.tallystick.codec.JsonText.object;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.internal.JoiningConsent;

/**
 * The contract version section of {@code status}.
 *
 * @param active the versions whose code is on the ledger; built-in contracts have none
 * @param pending the versions that the governors have decided on
 * @param withheld the code that this node needs, and that its operator has not consented to
 */
public record VersionReport(List<Versions.ActiveVersion> active, List<PendingRelease> pending, List<Hash> withheld) {
    /**
     * A release that is not active yet.
     *
     * @param announced the names of the validators that will run it
     * @param quorum the number of validators required; with voting powers, the number that always suffices
     * @param awaited the names of the other validators
     * @param graceEndsAt until when all validators are required; empty once a quorum suffices
     */
    record PendingRelease(
            Release release, List<String> announced, int quorum, List<String> awaited, Optional<Instant> graceEndsAt) {}

    public static VersionReport of(RunningNode node, Health health) {
        Versions versions = node.versions();
        return new VersionReport(
                versions.active().stream()
                        .filter(version -> version.code().isPresent())
                        .toList(),
                versions.coming().stream()
                        .map(release -> pendingRelease(node.ledger(), release))
                        .toList(),
                withheldIn(health));
    }

    private static PendingRelease pendingRelease(Ledger ledger, Release release) {
        ValidatorSet validators = ledger.config().validators();
        RegistryContract.Progress progress =
                ledger.query(new RegistryContract.ProgressOf(release.name())).join();
        List<String> announced = validators.validators().stream()
                .filter(validator -> progress.carriers().contains(validator.key()))
                .map(Validator::name)
                .sorted()
                .toList();
        return new PendingRelease(
                release,
                announced,
                validators.sufficientCount(),
                progress.awaited(validators),
                progress.graceEndsAt().filter(ledger.now()::isBefore));
    }

    /** Omits code that has a problem, since it would not run even with consent. */
    static List<Hash> withheldIn(Health health) {
        return JoiningConsent.withheldIn(health);
    }

    /** Returns the text lines, in the layout of {@code status}. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Versions.ActiveVersion version : active) {
            lines.add("Active:     " + version.name() + " " + version.version() + " since block " + version.since()
                    + withCode(version.code()));
        }
        for (PendingRelease next : pending) {
            Release release = next.release();
            String from = release.height() == 0 ? "" : " from block " + release.height();
            String names = next.announced().isEmpty() ? "no validator" : String.join(", ", next.announced());
            lines.add("Coming:     " + release.name() + " " + release.version() + from + withCode(release.code()));
            lines.add("            announced by " + names + "; it needs " + next.quorum());
            if (!next.awaited().isEmpty()) {
                lines.add("            waiting for " + String.join(", ", next.awaited())
                        + next.graceEndsAt().map(time -> " until " + time).orElse(""));
            }
        }
        if (!withheld.isEmpty()) {
            lines.add("Without your consent this node stops at that version's first block, takes no");
            lines.add("calls, and counts as down. To review the code, and to consent:");
        }
        for (Hash code : withheld) {
            lines.add("tallystick contract export " + code + " review.jar");
            lines.add("tallystick contract accept " + code);
        }
        return lines;
    }

    private static String withCode(Optional<Hash> code) {
        return code.map(hash -> ", code " + hash).orElse("");
    }

    public List<Map<String, Object>> activeAsJson() {
        return active.stream()
                .map(version -> object(
                        "name", version.name(),
                        "version", version.version(),
                        "code", version.code().orElseThrow(),
                        "since", Long.toString(version.since())))
                .toList();
    }

    public List<Map<String, Object>> pendingAsJson() {
        return pending.stream()
                .map(next -> object(
                        "name",
                        next.release().name(),
                        "version",
                        next.release().version(),
                        "code",
                        next.release().code().orElse(null),
                        "height",
                        Long.toString(next.release().height()),
                        "announced",
                        next.announced(),
                        "awaited",
                        next.awaited(),
                        "graceEndsAt",
                        next.graceEndsAt().map(Instant::toString).orElse(null),
                        "quorum",
                        next.quorum()))
                .toList();
    }
}
