package org.tallystick.examples.municipality.families;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.Annex;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.families.FamilyOperations.Obstacle;
import org.tallystick.examples.municipality.families.Register.Entitled;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Checks whether a family can be erased, prepares the erasure, and lists past erasures. */
record Erasures(Town town) {
    /** Gives a family time to notice misuse of its entitlements before the evidence can be erased. */
    static final int QUIET_DAYS = 90;

    private static final int PAGE = 50;

    /** The ledger numbers the erasures of all organisations in one sequence. */
    private static final String NUMBERS =
            "select order_ from ledger_attachments_erasure_pending_events where order_ < ?"
                    + " union select order_ from ledger_attachments_erasure_ordered_events where order_ < ? order by 1 desc limit "
                    + PAGE;

    List<Obstacle> obstacles(Version<Household> version) {
        RightQueries lists = new RightQueries(town);
        Set<Obstacle> found = new LinkedHashSet<>();
        if (!town.hasAllEvents()) { // a recent use may be among them
            found.add(new Obstacle("EventsMissing", Optional.empty()));
        }
        List<Instant> uses = new ArrayList<>(redirections(version));
        for (AccountId id : version.value().rights()) {
            town.kit().query(new RightOf(id)).ifPresent(right -> {
                if (!right.blocked() && !town.schemes().get(right.scheme()).hasEnded()) {
                    found.add(new Obstacle("StillRunning", Optional.empty()));
                }
                if (!right.budget().reserved().isZero() || lists.awaitsRefund(id)) {
                    found.add(new Obstacle("StillOwed", Optional.empty()));
                }
                lists.lastUse(id).ifPresent(uses::add);
            });
        }
        for (AccountId payee : version.value().payees()) {
            if (lists.hasOpenBalance(payee)) {
                found.add(new Obstacle("StillOwed", Optional.empty()));
            }
            lists.lastUse(payee).ifPresent(uses::add);
        }
        if (Annexes.of(town, version.id()).stream().anyMatch(Annex::isOpen)) {
            found.add(new Obstacle("StillOpen", Optional.empty()));
        }
        uses.stream()
                .max(Comparator.naturalOrder())
                .map(last -> Town.day(last).plusDays(QUIET_DAYS))
                .filter(town.today()::isBefore)
                .ifPresent(until -> found.add(new Obstacle("RecentlyUsed", Optional.of(until))));
        return List.copyOf(found);
    }

    /** When an account, an address or a letter changed, or a member with rights left. */
    private List<Instant> redirections(Version<Household> current) {
        List<Version<Household>> history = town.dossiers().history(current.id(), Household.class);
        List<Instant> times = new ArrayList<>();
        for (int i = 1; i < history.size(); i++) {
            Version<Household> after = history.get(i - 1);
            if (redirects(history.get(i).value(), after.value())) {
                times.add(Versions.effectiveSince(town, after));
            }
        }
        return times;
    }

    /** Ignores members whose rights were zeroed by undoing a list, as they no longer belong to any household. */
    private boolean redirects(Household before, Household after) {
        return !before.accounts().equals(after.accounts())
                || !PersonalDetails.isSameAddress(before.address(), after.address())
                || !before.parents().stream()
                        .map(Erasures::destination)
                        .toList()
                        .equals(after.parents().stream()
                                .map(Erasures::destination)
                                .toList())
                || before.rights().stream()
                        .filter(right -> !after.rights().contains(right))
                        .anyMatch(right -> town.households().byRight(right).isPresent());
    }

    private static List<Object> destination(Guardian guardian) {
        return List.of(guardian.letter(), guardian.address());
    }

    /** Erases the family's own dossier first, and the rest only if it is unchanged. The marks are part of the same step. */
    List<Step> steps(Hash id, Clerk clerk) {
        Version<Household> version = town.households().getForUpdate(id);
        obstacles(version).stream().findFirst().ifPresent(obstacle -> {
            throw Operation.rejection(
                    obstacle.reason(), "until", obstacle.until().orElse(null));
        });
        Annexes.finish(town, id, clerk);
        Dossiers dossiers = town.dossiers();
        List<Step> own = dossiers.erasure(List.of(id));
        List<Step> steps = new ArrayList<>(own);
        steps.set(0, marks(version.value(), clerk).and(own.get(0)));
        Call<?> unchanged = own.get(0).calls().get(0);
        stepsOfAnnexes(id)
                .forEach(step -> steps.add(step.calls().size() > Clerk.MAX_BATCH_CALLS ? step : step.and(unchanged)));
        return steps;
    }

    /** A step reverts if another order erases its dossier first, so each such dossier gets a separate step. */
    private List<Step> stepsOfAnnexes(Hash household) {
        List<Hash> own = new ArrayList<>();
        List<Hash> common = new ArrayList<>();
        Annexes.of(town, household).forEach(annex -> (annex.isCommon() ? common : own).addAll(annex.dossiers()));
        return Stream.concat(Stream.of(own), common.stream().map(List::of))
                .flatMap(ids -> town.dossiers().erasure(ids).stream())
                .toList();
    }

    /**
     * Files the marks that must be retained for rights in active schemes, and returns the calls that adopt them until those
     * schemes end.
     */
    private Step marks(Household household, Clerk clerk) {
        List<Call<?>> calls = new ArrayList<>();
        Register register = new TownRegister(town);
        for (SchemeView view : town.schemes().running()) {
            List<Member> beneficiaries = household.members().stream()
                    .filter(member -> member.schemes().contains(view.scheme()))
                    .filter(member -> register.entitled(member, view.scheme()) == Entitled.ALREADY)
                    .toList();
            if (!beneficiaries.isEmpty()) {
                Version<ErasedGrants> draft =
                        clerk.draft(Edit.create(ErasedGrants.of(town, view.scheme(), beneficiaries)));
                town.dossiers().adoption(draft).calls().stream()
                        .filter(Adopt.class::isInstance)
                        .forEach(calls::add);
                calls.add(ErasedGrants.keepUntil(draft, view.plan().terms().until()));
            }
        }
        return new Step(calls);
    }

    /** Cancels an erasure. For a family's dossier, also cancels the erasures of everything that it submitted. */
    List<Step> cancel(long number) {
        ErasureOrder erasureOrder = receipt(number).order();
        Operation.require(
                erasureOrder.status() == OrderStatus.PENDING && town.kit().now().isBefore(erasureOrder.dueAt()),
                "TooLateToCancel");
        Set<Long> numbers = new LinkedHashSet<>(List.of(number));
        town
                .kit()
                .query(new EntryOf(erasureOrder.commitments().get(0)))
                .map(entry -> entry.terms().subject().hash())
                .flatMap(id -> town.dossiers().find(id, Household.class))
                .stream()
                .flatMap(household -> Stream.concat(
                        Stream.of(household.id()),
                        Annexes.of(town, household.id()).stream().flatMap(annex -> annex.dossiers().stream())))
                .flatMap(id -> town.dossiers().history(id, Record.class).stream())
                .flatMap(version -> town.kit().query(new EntryOf(version.commitment())).stream())
                .forEach(entry -> numbers.addAll(entry.pendingOrders()));
        return numbers.stream()
                .map(pending -> Step.of(new CancelErasure(pending)))
                .toList();
    }

    private ErasureReceipt receipt(long number) {
        return town.kit().query(new ReceiptOf(number)).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    List<ErasureReceipt> list(Optional<Long> before) {
        long bound = before.orElse(Long.MAX_VALUE);
        return town.kit().lists().select(NUMBERS, row -> row.getLong(1), bound, bound).stream()
                .map(this::receipt)
                .toList();
    }

    Blob prove(long number) {
        receipt(number);
        return Blob.of(town.kit()
                .ledger()
                .prove(new ReceiptOf(number))
                .join()
                .resultOrThrow()
                .toBytes());
    }
}
