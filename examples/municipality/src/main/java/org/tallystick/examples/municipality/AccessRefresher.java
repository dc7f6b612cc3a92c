package org.tallystick.examples.municipality;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.JobQueue;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.examples.municipality.Households.Beneficiary;
import org.tallystick.examples.municipality.SharedChecks.Check;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Runs {@link AccessFollowUp} before a request sees or spends a credit, unless the household was checked in the last two minutes.
 * The check is a background job, so it goes on if the request stops waiting. Existing access stays while the register or the dossiers
 * are unavailable. Thread-safe; methods block as {@link SharedChecks#await} does.
 */
public final class AccessRefresher {
    /** A till treats the town as unreachable after four seconds. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private final Town town;
    private final JobQueue jobs;
    private final SharedChecks checks;

    AccessRefresher(Town town, JobQueue jobs) {
        this.town = town;
        this.jobs = jobs;
        this.checks = new SharedChecks(() -> town.kit().hostTime(), MAX_WAIT);
    }

    /** Revokes those of these phone keys, cards and coupons whose holder has lost access. Ignores other accounts. */
    public void refreshCards(List<AccountId> cards) {
        checks.await(cards.stream()
                .flatMap(card -> town.kit().query(new CardOf(card)).stream())
                .filter(Card::isActive)
                .map(Card::right)
                .distinct()
                .map(right -> start(
                        right.hash(), () -> town.households().byRight(right).map(Beneficiary::household)))
                .toList());
    }

    void refreshHouseholds(List<Hash> ids) {
        checks.await(ids.stream()
                .map(id -> start(id, () -> town.dossiers().find(id, Household.class)))
                .toList());
    }

    /** The job looks up the household, since a payment must not depend on the database. */
    private Check start(Hash id, Supplier<Optional<Version<Household>>> household) {
        Check candidate = checks.newCheck();
        Check shared = checks.share(id, candidate);
        if (shared.equals(candidate) && !jobs.offer(clerk -> run(candidate, household, clerk))) {
            candidate.fail();
        }
        return shared;
    }

    private void run(Check check, Supplier<Optional<Version<Household>>> lookup, Clerk clerk) {
        boolean isFollowing = false;
        try {
            Optional<Version<Household>> household = lookup.get();
            Check shared =
                    household.map(version -> checks.share(version.id(), check)).orElse(check);
            if (shared.equals(check)) {
                household.ifPresentOrElse(version -> compare(version, check, clerk), check::succeed);
            } else {
                check.follow(shared);
                isFollowing = true;
            }
        } catch (OperationRejectedException e) {
            if (!AccessFollowUp.isOutage(e)) { // which is a health finding
                throw e;
            }
        } finally {
            if (!isFollowing) {
                check.fail();
            }
        }
    }

    private void compare(Version<Household> household, Check check, Clerk clerk) {
        AccessFollowUp followUp = new AccessFollowUp(town);
        AuthorityCheck register = new AuthorityCheck(town);
        boolean isOutdated = followUp.isOutdated(household, register);
        check.answered();
        if (isOutdated) {
            followUp.check(household.id(), register, clerk, check::succeed);
        }
        check.succeed();
    }
}
