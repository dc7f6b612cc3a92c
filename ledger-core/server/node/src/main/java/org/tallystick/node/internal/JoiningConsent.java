package org.tallystick.node.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * An operator's advance consent to the code that the governors release until its node becomes a validator. It is a file in the
 * node's directory, which the node deletes at that point, so a later removal of the validator does not renew it. Not thread-safe.
 */
public final class JoiningConsent {
    /** The file's name in a node's directory. */
    public static final String FILE = "accept-code";

    private final Ledger ledger;
    private final JoiningNode node;
    private final Path file;
    private boolean isActive;

    JoiningConsent(Ledger ledger, JoiningNode node) {
        this.ledger = ledger;
        this.node = node;
        this.file = node.files().apply(FILE);
        this.isActive = Files.exists(file);
    }

    /** Gives the consent for the next start of a node, in the {@link #FILE} of its directory. */
    public static void give(Path file) throws IOException {
        AtomicFiles.replaceText(
                file, "This node accepts all released code until it is a validator. To end that, delete this file.\n");
    }

    /** Returns the code that a node needs and lacks consent for. Omits code that would not run even with consent. */
    public static List<Hash> withheldIn(Health health) {
        return health.findings(Health.Cause.AWAITING_CONSENT).stream()
                .flatMap(finding -> finding.detail("code").stream())
                .map(Hash::fromHex)
                .distinct()
                .toList();
    }

    /** Starts to accept the next code that the node needs; empty if there is none, or the consent has ended. */
    Optional<CompletableFuture<Void>> acceptNext() {
        isActive = isActive && Files.exists(file);
        if (!isActive) {
            return Optional.empty();
        }
        // Read first: a release that follows the node's admission must not be accepted.
        Optional<Hash> next = withheldIn(ledger.health()).stream().findFirst();
        if (ledger.config().validators().indexOf(node.identity().get().nodeId()).isPresent()) {
            end();
            return Optional.empty();
        }
        return next.map(code -> {
            ThrottledLogger.of(JoiningConsent.class)
                    .about(code)
                    .info("Accepting the code {}, as {} allows.", code, file);
            return ledger.governance().acceptCode(code);
        });
    }

    private void end() {
        try {
            AtomicFiles.deleteTree(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be deleted; delete it by hand", e);
        } finally {
            isActive = false;
        }
    }
}
