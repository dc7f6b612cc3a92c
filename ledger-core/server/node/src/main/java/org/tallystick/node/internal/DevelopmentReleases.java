package org.tallystick.node.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.VersionRewriter;
import org.tallystick.internal.common.runtime.ServiceFutures;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Governance;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.WallClockDelay;
import org.tallystick.support.internal.Throwables;

/**
 * Development mode: makes a ledger run exactly the application's contract classes. These are ordinary releases by the ledger's
 * only governor. An edit whose version number is not above the active one gets the next number.
 */
public final class DevelopmentReleases {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Ledger ledger;
    private final AccountClient account;

    /** Creates the releases of an open node, which its account signs. */
    public DevelopmentReleases(Ledger ledger, AccountClient account) {
        this.ledger = ledger;
        this.account = account;
    }

    /** Returns why development mode does not apply: a release would affect other parties, or would not be immediate. */
    public Optional<String> obstacle() {
        Optional<Governance> governance = ledger.config().governance();
        List<Validator> validators = ledger.config().validators().validators();
        if (governance.isEmpty()
                || governance.get().governors().size() > 1
                || governance.get().find(account.id()).isEmpty()) {
            return Optional.of("this node's account is not the ledger's only governor");
        } else if (validators.size() > 1 || !validators.get(0).node().equals(ledger.nodeId())) {
            return Optional.of("this node is not the ledger's only validator");
        }
        return governance.filter(rules -> rules.delayMs() > 0).map(rules -> "the ledger's proposals have a timelock");
    }

    /**
     * Releases the new and edited contracts, and blocks until they are active. Does nothing if there is an {@link #obstacle}.
     *
     * @throws LedgerException with the reason if a contract cannot be released, such as an incompatible record
     */
    public void release(List<Contract<?>> contracts) {
        if (obstacle().isPresent()) {
            return;
        }
        try {
            List<ContractCode> codes = contracts.stream()
                    .flatMap(contract -> ContractRefs.of(contract).code().stream())
                    .toList();
            // The previous run may have stopped between a release's approval and its activation.
            Predicate<Versions> isSettled = versions -> codes.stream()
                    .allMatch(code -> versions.next(code.id().name()).isEmpty());
            Versions before = await(isSettled);
            List<ContractCode> changed = codes.stream()
                    .flatMap(code -> nextVersion(code, before).stream())
                    .toList();
            if (changed.isEmpty()) {
                return;
            }
            ServiceFutures.join(ledger.ready(), TIMEOUT);
            // A node that was restored from an old backup learns of further governors only by catching up.
            if (obstacle().isEmpty()) {
                new ReleaseProposer(ledger, account, changed).step();
                await(versions -> changed.stream().allMatch(code -> isActive(code, versions)));
                ThrottledLogger.of(DevelopmentReleases.class)
                        .about(changed)
                        .info("development mode has released {}", changed);
            }
        } catch (CompletionException | IllegalArgumentException | IllegalStateException e) {
            throw ReleaseErrors.of(Throwables.unwrap(e));
        }
    }

    /** Returns the code to release; empty if the ledger runs it already. */
    private static Optional<ContractCode> nextVersion(ContractCode code, Versions versions) {
        int active = versions.versionOf(code.id().name());
        return nextVersion(code, active, candidate -> isActive(candidate, versions));
    }

    /**
     * Returns the code to release, with a version number above the latest; empty if only that number differs from the latest code.
     *
     * @param latest the contract's latest version on the ledger; 0 if it has none
     */
    public static Optional<ContractCode> nextVersion(ContractCode code, int latest, Predicate<ContractCode> isLatest) {
        if (code.version() > latest) {
            return Optional.of(code);
        }
        return isLatest.test(VersionRewriter.withVersion(code, latest))
                ? Optional.empty()
                : Optional.of(VersionRewriter.withVersion(code, latest + 1));
    }

    private static boolean isActive(ContractCode code, Versions versions) {
        return versions.active().stream().map(Versions.ActiveVersion::code).anyMatch(Optional.of(code.hash())::equals);
    }

    private Versions await(Predicate<Versions> condition) {
        WallClockDelay timeout = new WallClockDelay(ledger.hostTime(), TIMEOUT);
        while (true) {
            Versions versions = ledger.query(new RegistryContract.AllVersions()).join();
            if (condition.test(versions)) {
                return versions;
            } else if (timeout.hasElapsed(ledger.hostTime()) || !pause()) {
                throw new IllegalStateException(
                        "a release has not become active. " + ledger.health().describe());
            }
        }
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause() {
        try {
            return !new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
