package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyAct;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.contracts.agreement.TermsRecords.RelaySupplier;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.RejectLines;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/** Random calls by every role, from one seed. About one in eight has a wrong sender, signer, state or value. */
final class AgreementSimulation extends WorkFixture {
    private static final List<String> FUNCTIONS =
            List.of(Agreement.TEAM_LEAD, Agreement.BUDGET_HOLDER, Agreement.MANAGER);
    private static final int MAX_DEALS = 8;

    /** The calls and decisions that have succeeded, and the reasons of those that have not. */
    final Set<String> reached = new TreeSet<>();

    private final Random random;
    private final AgreementModel books = new AgreementModel(outsideKey);
    private final AgreementModelAudit audit = new AgreementModelAudit(harness, books);
    private final List<MemberFixture> members;
    private final List<Party> parties;
    private final List<Move> moves = new ArrayList<>();
    private Duration stopped = Duration.ZERO;

    private interface Move {
        void make() throws ContractRevert;
    }

    AgreementSimulation(long seed) throws ContractRevert {
        random = new Random(seed);
        setUpParties();
        admitOutside();
        members = List.of(client, supplier, third);
        parties = List.of(client.party, supplier.party, third.party, outside);
        for (MemberFixture member : members) {
            FUNCTIONS.forEach(role -> books.staff.put(keyOf(member, role), Map.entry(role, member.party)));
            List.of(2027, 2028).forEach(year -> books.budgets.put(new BudgetYear(member.party, year), YEAR_BUDGET));
        }
        often(26, this::prepare);
        often(7, this::prepareCredit);
        often(26, () -> decide(WorkDecision.APPROVE, state -> state == WorkState.PREPARED));
        often(12, () -> decide(WorkDecision.ACCEPT, WorkState::awaitsClient));
        often(2, () -> decide(WorkDecision.DISPUTE, WorkState::awaitsClient));
        often(2, () -> decide(WorkDecision.WITHDRAW, state -> true));
        often(12, this::checkLines);
        often(3, this::tryAScheduledCall);
        often(8, () -> runDueCalls(any(members)));
        often(2, this::proposeAny);
        often(2, this::setBudget);
        often(6, this::respondToProposal);
        often(8, () -> harness.advance(Duration.ofHours(random.nextInt(300))));
        List.<Move>of(this::giveNotice, this::changeStaff, this::suspendOrReinstate, this::stop)
                .forEach(move -> often(1, move));
    }

    private void often(int times, Move move) {
        moves.addAll(Collections.nCopies(times, move));
    }

    /** Performs one step. A revert is a valid outcome; any other exception is a failure. */
    void move() throws ContractRevert {
        try {
            boolean hasAgreements = running().size() >= 3 || books.deals.size() >= MAX_DEALS;
            (hasAgreements ? any(moves) : any(List.<Move>of(this::proposeAny, this::respondToProposal))).make();
        } catch (ContractRevert refused) {
            reached.add(refused.reason().orElseThrow().getClass().getSimpleName());
        }
        audit.checkTotals();
    }

    /** Lets all deadlines pass, bills pending work, and returns the number of invoices. */
    int finish() throws ContractRevert {
        harness.advance(Duration.ofDays(100));
        for (MemberFixture member : members) {
            while (!harness.query(new ErrandsOf(member.party, harness.now())).isEmpty()) {
                runDueCalls(member);
            }
        }
        audit.checkTotals();
        return audit.checkInvoices(parties, today().getYear());
    }

    private void proposeAny() throws ContractRevert {
        ProposeTerms call;
        if (running().size() < 4 && books.deals.size() < MAX_DEALS) {
            Party seller = any(parties);
            Party buyer = seller.isOutside() ? client.party : any(members).party;
            call = ProposeTerms.first(buyer, anyTerms(buyer, seller));
        } else {
            DealModel deal = anyDeal();
            Party buyer =
                    random.nextInt(5) == 0 ? any(members).party : deal.terms().client();
            Party seller = random.nextInt(5) == 0 ? any(parties) : deal.terms().supplier();
            call = new ProposeTerms(
                    mostly(deal.terms().client()), deal.id, deal.versions.size() + 1, anyTerms(buyer, seller));
        }
        orderFor(call.by(), call);
        books.proposed(call);
    }

    private AgreementTerms anyTerms(Party buyer, Party seller) {
        return draft().with(draft -> {
                    draft.client = buyer;
                    draft.supplier = seller;
                    draft.lastDay = today().plusDays(200 + random.nextInt(500));
                    draft.rates =
                            List.of(Decimal.of(1 + random.nextInt(12_000), 2), Decimal.of(1 + random.nextInt(99), 2));
                    draft.maximum = Amount.of(150_000 + random.nextInt(1_500_000));
                    draft.vat = any(List.of(
                            draft.vat,
                            new Vat(VatCategory.S, Decimal.of(55, 1)),
                            new Vat(VatCategory.O, Decimal.ZERO)));
                    draft.indexing = new Indexing(Decimal.of(random.nextInt(900), 2), 2026);
                    draft.clientMandates = new SigningLimits(Amount.of(random.nextInt(200_000)), Amount.of(300_000));
                    draft.silence = new Silence(1 + random.nextInt(5), Amount.of(random.nextInt(200_000)));
                    draft.billAtOnce = random.nextBoolean();
                })
                .terms();
    }

    private void respondToProposal() throws ContractRevert {
        List<DealModel> open = books.deals.values().stream()
                .filter(deal -> deal.proposal.isPresent())
                .toList();
        if (open.isEmpty()) {
            return;
        }
        DealModel deal = any(open);
        Party by = mostly(any(deal.awaited));
        Hash hash = deal.proposal.orElseThrow().hash();
        if (random.nextInt(5) == 0) {
            act(new DeclineTerms(by, deal.id, deal.versions.size() + 1, hash));
            deal.proposal = Optional.empty();
        } else {
            SignTerms sign = new SignTerms(by, deal.id, deal.versions.size() + 1, hash);
            act(sign);
            books.signed(sign);
        }
    }

    private void giveNotice() throws ContractRevert {
        DealModel deal = anyDeal();
        EndAgreement notice =
                new EndAgreement(mostly(deal.terms().supplier()), deal.id, today().plusDays(random.nextInt(200)));
        LocalDate today = today();
        act(notice);
        books.ended(notice, today);
    }

    private void setBudget() throws ContractRevert {
        SetYearBudget set =
                new SetYearBudget(any(members).party, today().getYear(), Amount.of(random.nextInt(900_000)));
        orderFor(set.party(), set);
        books.budgets.put(new BudgetYear(set.party(), set.year()), set.maximum().units());
    }

    private void prepare() throws ContractRevert {
        DealModel deal = isWrong() || running().isEmpty() ? anyDeal() : any(running());
        agreement = deal.id;
        YearMonth period = YearMonth.from(today()).minusMonths(isWrong() ? random.nextInt(14) - 1 : random.nextInt(2));
        WorkItem[] items = random.nextInt(12) == 0
                ? new WorkItem[] {WorkItem.milestone(random.nextInt(3))}
                : new WorkItem[] {WorkItem.rate(0, anyQuantity(1_500)), WorkItem.rate(1, anyQuantity(30_000))};
        prepare(
                entry(period, "worker " + random.nextInt(8), items),
                deal.terms().supplier());
    }

    private long anyQuantity(long bound) {
        return random.nextInt(25) == 0
                ? any(List.of(0L, -1L, 100_000_000L, Long.MAX_VALUE))
                : 1 + random.nextLong(bound);
    }

    private void prepareCredit() throws ContractRevert {
        Optional<WorkStatementModel> found = anyWork(state -> state == WorkState.BILLED);
        if (found.isPresent()) {
            boolean isWhole = random.nextInt(3) == 0;
            WorkItem[] items = found.get().entry.items().stream()
                    .map(item ->
                            isWhole ? item : new WorkItem(item.kind(), item.index(), anyQuantity(item.hundredths())))
                    .toArray(WorkItem[]::new);
            prepare(credit(found.get().entry.id(), items), found.get().terms.supplier());
        }
    }

    private void prepare(WorkEntry entry, Party seller) throws ContractRevert {
        AccountId key = anyKey(seller, FUNCTIONS);
        LocalDate today = today();
        sendFor(seller, preparing(key, entry));
        books.prepared(entry, key, today);
    }

    private void decide(WorkDecision decision, Predicate<WorkState> fits) throws ContractRevert {
        Optional<WorkStatementModel> found = anyWork(fits);
        if (found.isPresent()) {
            WorkStatementModel work = found.get();
            boolean isSuppliers = decision == WorkDecision.APPROVE || decision == WorkDecision.WITHDRAW;
            Party side = isSuppliers ? work.terms.supplier() : work.terms.client();
            AccountId key = anyKey(side, FUNCTIONS.subList(1, 3));
            sendFor(side, deciding(key, decision, work.entry.id()));
            books.decided(work, decision, key);
            reached.add(decision + (work.lowers.isPresent() ? " a credit" : ""));
        }
    }

    private void checkLines() throws ContractRevert {
        Optional<WorkStatementModel> found = anyWork(state -> state == WorkState.APPROVED);
        if (found.isPresent()) {
            List<Hash> ids = List.of(found.get().entry.id());
            boolean isRight = random.nextInt(8) > 0;
            Party buyer = found.get().terms.client();
            assertThat(sendFor(buyer, isRight ? new AcknowledgeWork(ids) : new RejectLines(ids, true)))
                    .isEqualTo(buyer);
            AgreementModel.move(found.get(), WorkState.APPROVED, isRight ? WorkState.ACKNOWLEDGED : WorkState.DISPUTED);
        }
    }

    /** One that need not be due. */
    private void tryAScheduledCall() throws ContractRevert {
        Optional<WorkStatementModel> found = anyWork(state -> state.awaitsClient() || state == WorkState.ACCEPTED);
        if (found.isPresent()) {
            WorkEntry entry = found.get().entry;
            ScheduledWorkCall dueCall = switch (found.get().state) {
                case ACKNOWLEDGED -> new AnnounceSilence(List.of(entry.id()));
                case ACCEPTED -> new IssueInvoice(entry.agreement(), entry.version(), entry.period());
                default -> new AcceptBySilence(List.of(entry.id()));
            };
            Instant running = harness.now().minus(stopped);
            sendFor(found.get().terms.supplier(), dueCall);
            books.ran(dueCall, running);
        }
    }

    private void runDueCalls(MemberFixture member) throws ContractRevert {
        for (ScheduledWorkCall dueCall : harness.query(new ErrandsOf(member.party, harness.now()))) {
            Instant running = harness.now().minus(stopped);
            assertThatNoException().as("an errand that is due").isThrownBy(() -> member.send(dueCall));
            reached.add(dueCall.getClass().getSimpleName());
            books.ran(dueCall, running);
        }
    }

    /** All who had left come back, and one leaves. */
    private void changeStaff() throws ContractRevert {
        for (MemberFixture member : members) {
            for (String role : FUNCTIONS) {
                if (books.staff.put(keyOf(member, role), Map.entry(role, member.party)) == null) {
                    harness.grant(keyOf(member, role), role, member.party.name());
                }
            }
        }
        MemberFixture member = any(members);
        String role = any(FUNCTIONS);
        member.dismiss(keyOf(member, role), role);
        books.staff.remove(keyOf(member, role));
    }

    private void suspendOrReinstate() throws ContractRevert {
        Optional<Instant> suspended =
                harness.query(new PartyOf(outside)).orElseThrow().suspended();
        if (suspended.isPresent()) {
            orderFor(outside, new ReinstateSupplier(outside, suspended.get()));
        } else {
            assertThat(sendFor(outside, new SuspendSupplier(outside))).isEqualTo(client.party);
        }
        books.isOutsideSuspended = suspended.isEmpty();
    }

    /** How long a stop has lasted is the word of the contract {@code access}. */
    private void stop() throws ContractRevert {
        stopFor(Duration.ofDays(3));
        harness.advance(Duration.ofDays(4));
        stopped = harness.query(new TimeStopped(harness.now()));
    }

    private <A extends PartyAct & Call<Void>> void act(A act) throws ContractRevert {
        if (act.by().isOutside()) {
            AccountId key = anyKey(outside, FUNCTIONS);
            asOutside(key, act);
            assertThat(key.equals(outsideKey) && !books.isOutsideSuspended).isTrue();
            reached.add(RelaySupplier.class.getSimpleName());
        } else {
            orderFor(act.by(), act);
        }
    }

    private void orderFor(Party party, Call<Void> call) throws ContractRevert {
        MemberFixture sender = hostOf(mostly(party));
        sender.order(call);
        assertThat(sender).as("the office that acts for a party").isEqualTo(hostOf(party));
        reached.add(call.getClass().getSimpleName());
    }

    /** Returns the member whose clerk sent the call. */
    private Party sendFor(Party party, Call<Void> call) throws ContractRevert {
        MemberFixture sender = hostOf(mostly(party));
        sender.send(call);
        reached.add(call.getClass().getSimpleName());
        return sender.party;
    }

    private AccountId anyKey(Party party, List<String> functions) {
        if (isWrong()) {
            MemberFixture member = any(members);
            return any(List.of(keyOf(member, any(FUNCTIONS)), member.teamLead, member.clerk, outsideKey));
        }
        return party.isOutside() ? outsideKey : keyOf(hostOf(party), any(functions));
    }

    private static AccountId keyOf(MemberFixture member, String role) {
        return List.of(member.teamLead, member.budgetHolder, member.manager).get(FUNCTIONS.indexOf(role));
    }

    private MemberFixture hostOf(Party party) {
        return members.get(parties.indexOf(new Party(party.host())));
    }

    private Optional<WorkStatementModel> anyWork(Predicate<WorkState> fits) {
        Predicate<WorkState> wanted = isWrong() ? state -> true : fits;
        List<WorkStatementModel> works = books.works.values().stream()
                .filter(work -> wanted.test(work.state))
                .toList();
        return works.isEmpty() ? Optional.empty() : Optional.of(any(works));
    }

    private DealModel anyDeal() {
        return any(books.deals.values().stream()
                .filter(deal -> !deal.versions.isEmpty())
                .toList());
    }

    private List<DealModel> running() {
        return books.deals.values().stream()
                .filter(deal -> !deal.versions.isEmpty() && !deal.lastDay().isBefore(today()))
                .toList();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(harness.now(), ZoneOffset.UTC);
    }

    private Party mostly(Party right) {
        return isWrong() ? any(parties) : right;
    }

    private boolean isWrong() {
        return random.nextInt(16) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
