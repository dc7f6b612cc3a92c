package org.tallystick.examples.municipality;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Definition;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.WhileCurrent;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Content;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RevokeLetter;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.EndedAccess.AccessEnd;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Compares households with the population register: at sign-in, before a credit is used, after an order, and daily. It ends access, revokes the keys that
 * depended on it, tells the adults, and puts open questions on the work list. It never starts access. Every step is idempotent, so
 * the next check completes an interrupted one. Thread-safe; methods block.
 */
public record AccessFollowUp(Town town) {
    /** A larger order, such as a list, leaves its other households to {@link RegisterSweep}. */
    private static final int MAX_CHECKED_AFTER_ORDER = 20;

    /** A check within this time repeats the notice, in case it was interrupted. The outboxes ignore a repetition. */
    private static final Duration NOTICE_RETRY_PERIOD = Duration.ofDays(2);

    /** The dossier is filed again at this age, so that it cannot expire before its household. */
    private static final Duration RENEWAL_AGE = Duration.ofDays(365);

    /** Registers the dossier kinds on both nodes, and the checks on the town's node. */
    public static void install(Town town, Definition application) {
        application.keep(EndedAccess.KIND);
        application.keep(AccessReview.KIND);
        application.keep(AccessDecision.KIND);
        application.keep(PaperRecipient.KIND);
        if (town.isOperator()) {
            application.every(RegisterSweep.INTERVAL, new RegisterSweep(town)::run);
            town.kit().residents().beforeSignIn(new AccessFollowUp(town)::checkResident);
        }
    }

    /** Returns the dossiers about access that are erased with a household. */
    public static Annex annex(Town town, Hash household) {
        Stream<Version<?>> ends = town.dossiers().history(household, Household.class).stream()
                .flatMap(version -> version.value().parents().stream())
                .flatMap(adult -> town.access().endedOf(adult).stream());
        List<Hash> ids = Stream.of(
                        ends,
                        town.dossiers().find(AccessReview.idOf(household), AccessReview.class).stream(),
                        town.dossiers().lookup(PaperRecipient.BY_HOUSEHOLD, household).stream(),
                        town.dossiers().lookup(AccessDecision.BY_HOUSEHOLD, household).stream())
                .<Hash>flatMap(versions -> versions.map(Version::id))
                .distinct()
                .toList();
        return new Annex(ids, /* isOpen= */ false, /* isCommon= */ false);
    }

    private void checkResident(String bsn, Clerk clerk) {
        town.households()
                .byParentBsn(bsn)
                .forEach(adult -> tryToCheck(adult.household().id(), clerk));
    }

    /** Checks the households that an order has changed or relied on. */
    public void afterOrder(Content order, Clerk clerk) {
        List<Hash> ids = Stream.concat(
                        order.executedCalls(Adopt.class).stream().map(Adopt::version),
                        order.executedCalls(WhileCurrent.class).stream().map(WhileCurrent::version))
                .map(version -> version.dossier().id())
                .distinct()
                .filter(id -> town.dossiers().find(id, Household.class).isPresent())
                .limit(MAX_CHECKED_AFTER_ORDER)
                .toList();
        Clerk.forEach(ids, id -> tryToCheck(id, clerk));
    }

    /** Like {@link #check}, but during an outage of the register it only revokes the keys of access that has already ended. */
    public void tryToCheck(Hash household, Clerk clerk) {
        try {
            check(household, new AuthorityCheck(town), clerk);
        } catch (OperationRejectedException e) {
            if (!isOutage(e)) {
                throw e;
            }
            town.dossiers().find(household, Household.class).ifPresent(version -> revokeKeys(version, clerk));
        }
    }

    static boolean isOutage(OperationRejectedException e) {
        return "RegisterUnavailable".equals(e.getMessage());
    }

    /** Checks one household. Rejects the operation with {@code RegisterUnavailable} during an outage. */
    public void check(Hash household, AuthorityCheck register, Clerk clerk) {
        check(household, register, clerk, () -> {});
    }

    /** @param onEnforced runs once the keys are revoked, before the work list and the notices are updated */
    void check(Hash household, AuthorityCheck register, Clerk clerk, Runnable onEnforced) {
        try {
            checkOnce(household, register, clerk, onEnforced);
        } catch (RevertedException | OperationRejectedException e) {
            if (e instanceof OperationRejectedException && !"Overtaken".equals(e.getMessage())) {
                throw e;
            }
            checkOnce(
                    household, register, clerk, onEnforced); // a concurrent check or order may have taken the same step
        }
    }

    private void checkOnce(Hash household, AuthorityCheck register, Clerk clerk, Runnable onEnforced) {
        town.dossiers()
                .find(household, Household.class)
                .filter(version -> !town.households().isBeingErased(version))
                .ifPresent(version -> {
                    Households.addressees(version).forEach(adult -> endAccess(adult, register, clerk));
                    revokeKeys(version, clerk);
                    phonesToBlock(version, register)
                            .forEach(letter -> town.kit().devices().block(clerk, letter, version.id()));
                    onEnforced.run();
                    updateReview(version, register, clerk);
                    Households.addressees(version).forEach(adult -> announce(adult, register, clerk));
                });
    }

    /** Whether {@link #check} would end access or revoke a key. Writes nothing, and is rejected in the same way during an outage. */
    boolean isOutdated(Version<Household> version, AuthorityCheck register) {
        return Households.addressees(version)
                        .anyMatch(adult -> !newEnds(adult, register).isEmpty())
                || !phonesToBlock(version, register).isEmpty()
                || !revocations(version).isEmpty();
    }

    private List<AccessEnd> newEnds(Addressee adult, AuthorityCheck register) {
        Instant now = town.kit().now();
        List<AccessEnd> added = new ArrayList<>();
        for (Member member : town.access().membersOf(adult)) {
            AccessFinding finding = register.finding(adult.household().value(), adult.parent(), member);
            if (finding.endsAccess()) {
                added.add(new AccessEnd(
                        adult.guardian().entryFor(member).orElseThrow().id(), finding, now));
            }
        }
        return added;
    }

    private void endAccess(Addressee adult, AuthorityCheck register, Clerk clerk) {
        Optional<Version<EndedAccess>> old = town.access().endedOf(adult.guardian());
        List<AccessEnd> added = new ArrayList<>(newEnds(adult, register));
        boolean isOld = old.filter(version ->
                        version.at().plus(RENEWAL_AGE).isBefore(town.kit().now()))
                .isPresent();
        if (isOld || !added.isEmpty()) {
            old.ifPresent(version -> added.addAll(0, version.value().ends()));
            EndedAccess next = new EndedAccess(List.copyOf(added));
            clerk.file(old.map(version -> version.revise(next))
                    .orElseGet(() -> Edit.create(EndedAccess.idOf(adult.guardian()), next)));
        }
    }

    private void revokeKeys(Version<Household> version, Clerk clerk) {
        // An order may meanwhile have given the letter's slot to another adult.
        Call<?> guard = town.dossiers().whileCurrent(version);
        Clerk.forEach(revocations(version), call -> clerk.callTogether(List.of(guard, call)));
    }

    /**
     * Returns the calls that revoke each letter, phone, card and coupon of an adult who has no access to its entitlement, and each
     * letter that is no longer on file: an order can fail after it has adopted the household.
     */
    private List<Call<?>> revocations(Version<Household> version) {
        List<Call<?>> calls = new ArrayList<>();
        Map<Hash, List<AccountId>> rightsByPerson = new HashMap<>();
        Households.addressees(version)
                .forEach(adult -> rightsByPerson.put(
                        adult.guardian().person(), town.access().rightsOf(adult)));
        Printings printings = new Printings(town);
        for (Parent parent : Parent.values()) {
            Optional<Guardian> adult = version.value().guardian(parent);
            for (AccountId right : version.value().rights()) {
                town.kit()
                        .query(new LetterOf(right, parent))
                        .filter(letter -> adult.isEmpty()
                                || !rightsByPerson.get(adult.get().person()).contains(right)
                                || printings.isOfOtherLetter(
                                        letter.key(), adult.get().letter()))
                        .ifPresent(letter -> calls.add(new RevokeLetter(right, parent)));
            }
        }
        for (Version<PaperRecipient> paper : town.dossiers().lookup(PaperRecipient.BY_HOUSEHOLD, version.id())) {
            List<AccountId> own = rightsByPerson.getOrDefault(paper.value().person(), List.of());
            paper.value().cards().stream()
                    .filter(account -> town.kit()
                            .query(new CardOf(account))
                            .filter(card -> card.isActive() && !own.contains(card.right()))
                            .isPresent())
                    .forEach(account -> calls.add(new BlockCard(account)));
        }
        return calls;
    }

    /** Returns the letters of dead adults whose phone is not blocked. It would still show their own messages and bank account. */
    private List<Hash> phonesToBlock(Version<Household> version, AuthorityCheck register) {
        return Households.addressees(version)
                .filter(register::hasDied)
                .map(adult -> adult.guardian().letter().hash())
                .filter(letter -> town.kit()
                        .devices()
                        .find(letter)
                        .filter(log -> log.value().isBlocked())
                        .isEmpty())
                .toList();
    }

    private void updateReview(Version<Household> version, AuthorityCheck register, Clerk clerk) {
        Household household = version.value();
        boolean isOpen = household.members().stream()
                .filter(member -> town.access().adultsOf(version, member).isEmpty()
                        || household.parentsOnFile(member).stream()
                                .anyMatch(parent -> register.needsDecision(household, parent, member)))
                .anyMatch(this::hasBalance);
        fileReview(version, isOpen, clerk);
    }

    /** Lists a household that cannot be checked, until a check succeeds. */
    void putOnWorkList(Hash household, Clerk clerk) {
        town.dossiers()
                .find(household, Household.class)
                .filter(version -> !town.households().isBeingErased(version))
                .ifPresent(version -> fileReview(version, /* isOpen= */ true, clerk));
    }

    private void fileReview(Version<Household> version, boolean isOpen, Clerk clerk) {
        Hash id = AccessReview.idOf(version.id());
        Optional<Version<AccessReview>> old = town.dossiers().find(id, AccessReview.class);
        if (isOpen != old.filter(review -> review.value().isOpen()).isPresent()) {
            AccessReview next = new AccessReview(version.id(), isOpen);
            clerk.file(old.map(review -> review.revise(next)).orElseGet(() -> Edit.create(id, next)));
        }
    }

    /** Whether a member has anything left to spend. */
    public boolean hasBalance(Member member) {
        return member.rights().stream()
                .flatMap(id -> town.kit().query(new RightOf(id)).stream())
                .anyMatch(right -> !right.blocked()
                        && !right.budget().left().isZero()
                        && !town.schemes().get(right.scheme()).hasEnded());
    }

    /** A death is not announced: the family knows, and an officer gets the task. */
    private void announce(Addressee adult, AuthorityCheck register, Clerk clerk) {
        Instant since = town.kit().now().minus(NOTICE_RETRY_PERIOD);
        town.access().endsOf(adult.guardian()).stream()
                .filter(end -> end.finding() != AccessFinding.ADULT_DIED && end.finding() != AccessFinding.MEMBER_DIED)
                .map(AccessEnd::at)
                .filter(at -> at.isAfter(since) && !register.hasDied(adult))
                .distinct()
                .forEach(at -> new FamilyNotices(town).sendEndOfAccess(adult, at, register, clerk));
    }
}
