package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.ClosePeriod;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.NothingDue;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayoutId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settle;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settlement;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.ShopOf;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.Matter;
import org.tallystick.examples.municipality.Dossiers.Sheet;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Money out. The contract puts each cent into one period, and a period's file follows from the ledger alone. */
record PayoutEndpoints(TownService town, SepaFiles bank) {
    private static final int MAX_LISTED_PERIODS = 60;
    private static final int MAX_LISTED_PAYOUTS = 100;

    // With the number of the period, these fit the 35 characters of an id in a SEPA file.
    private static final int MESSAGE_ID_DIGITS = 20;
    private static final int REFERENCE_DIGITS = 24;

    /** {@code held} while a shop is suspended, and after a return until the account has been confirmed or changed. */
    record Owed(Member payee, Hash dossier, String name, String iban, long cents, boolean held, boolean suspended) {}

    record PayoutLine(long period, Scheme scheme, LocalDate execution, long cents, Settlement settlement) {}

    /** A closed period. {@code open} and {@code returned} count some of its transfers. */
    record PeriodView(long period, LocalDate execution, int transfers, long cents, long open, long returned) {}

    /** {@code begun} cents are in the open period already, because closing it was interrupted. */
    record PayoutOverview(long period, long begun, List<Owed> owed, List<PeriodView> periods) {}

    /** {@code doubtful} has the references that are ours but have another amount or kind, or are debited twice. */
    record Reconciled(int debited, int returned, int known, int foreign, List<String> doubtful) {}

    @Endpoint(Caller.OFFICER)
    PayoutOverview payouts() {
        long open = town.books.openPeriod();
        List<PeriodView> periods = town.books.periods.descendingKeySet().stream()
                .limit(MAX_LISTED_PERIODS)
                .map(this::periodView)
                .toList();
        return new PayoutOverview(open, totalCents(payoutsOf(open)), owed(), periods);
    }

    private PeriodView periodView(long period) {
        List<PayoutId> payouts = payoutsOf(period);
        return new PeriodView(
                period,
                execution(period),
                payouts.size(),
                totalCents(payouts),
                count(payouts, Settlement.ORDERED),
                count(payouts, Settlement.RETURNED));
    }

    private long totalCents(List<PayoutId> payouts) {
        return payouts.stream().mapToLong(this::cents).sum();
    }

    private List<Owed> owed() {
        return town.books.payees.stream()
                .flatMap(payee -> owedTo(payee).stream())
                .sorted(Comparator.comparing(Owed::name))
                .toList();
    }

    /** Empty if the town and the payee are even. */
    private Optional<Owed> owedTo(Member payee) {
        Shop shop = town.ask(new ShopOf(payee.scheme(), payee.account()));
        long units = shop.earned().units() - shop.paidOut().units();
        if (units == 0) {
            return Optional.empty();
        }
        long cents = units * town.plan(payee.scheme()).terms().cents();
        Hash dossier = dossierOf(payee);
        Optional<Casework.Payee> details =
                town.dossiers.find(dossier, Casework.Payee.class).map(Sheet::matter);
        String name = details.map(Casework.Payee::name).orElse("");
        String iban = details.map(Casework.Payee::iban).orElse("");

        Instant returned = town.books.returns.get(payee);
        boolean accountInDoubt = returned != null && !accountSavedAfter(dossier, returned);
        boolean suspended = shop.admission() == Admission.DECLINED;
        boolean held = suspended || details.isEmpty() || accountInDoubt;
        return Optional.of(new Owed(payee, dossier, name, iban, cents, held, suspended));
    }

    private boolean accountSavedAfter(Hash dossier, Instant time) {
        List<Sheet<Matter>> newestFirst = town.dossiers.history(dossier);
        for (int i = 0; i + 1 < newestFirst.size(); i++) {
            Sheet<Matter> version = newestFirst.get(i);
            Sheet<Matter> previous = newestFirst.get(i + 1);
            if (version.at().isAfter(time) && savesAccount(previous.matter(), version.matter())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a version of a dossier has another account, or changes nothing and so confirms the account. */
    private static boolean savesAccount(Matter previous, Matter version) {
        if (previous instanceof Casework.Payee before && version instanceof Casework.Payee after) {
            return after.equals(before) || !after.iban().equals(before.iban());
        }
        return false;
    }

    /** A shop in a scheme with tills, else the family whose card has claimed. */
    private Hash dossierOf(Member payee) {
        return town.offer(payee.scheme()).form().atTill()
                ? payee.account().hash()
                : town.ownerOf(payee)
                        .flatMap(town.dossiers::relative)
                        .map(Dossiers.Relative::family)
                        .orElse(Hash.ZERO);
    }

    /** Does nothing if this period is closed already. */
    @Endpoint(Caller.OFFICER)
    synchronized void closePeriod(long period) {
        if (period == town.books.openPeriod()) {
            town.callAll(
                    owed().stream()
                            .filter(debt -> debt.cents() > 0 && !debt.held())
                            .map(debt -> new PayOut(
                                    debt.payee().scheme(), debt.payee().account()))
                            .toList(),
                    NothingDue.class);
            require(!payoutsOf(period).isEmpty(), "NothingDue");
            town.call(new ClosePeriod(Casework.TOWN, period));
        }
    }

    /** With the names and accounts of the moment of closing. Refused once a statement has shown that the bank has it. */
    @Endpoint(Caller.OFFICER)
    String paymentFile(long period) {
        Instant closed = town.books.periods.get(period);
        require(closed != null, "NotFound");
        List<PayoutId> payouts = payoutsOf(period);
        require(count(payouts, Settlement.ORDERED) == payouts.size(), "BankHasIt");
        List<SepaFiles.CreditTransfer> transfers = payouts.stream()
                .map(payout -> transferOf(payout, closed))
                .sorted(Comparator.comparing(SepaFiles.CreditTransfer::reference))
                .toList();
        String messageId = town.ledger.chainId().toHex().substring(0, MESSAGE_ID_DIGITS) + "-" + period;
        return bank.write(messageId, closed, execution(period), transfers);
    }

    private SepaFiles.CreditTransfer transferOf(PayoutId payout, Instant closed) {
        Sheet<Matter> atClosing = town.dossiers.history(dossierOf(payout.payee())).stream()
                .filter(version -> version.at().isBefore(closed))
                .findFirst()
                .orElseThrow(() -> new OperationRejectedException("NotFound"));
        Casework.Payee payee = (Casework.Payee) atClosing.matter();
        String text = town.offer(payout.payee().scheme()).title() + ", periode " + payout.period();
        return new SepaFiles.CreditTransfer(reference(payout), payee.name(), payee.iban(), cents(payout), text);
    }

    /** Statements may come in any order, and more than once. */
    @Endpoint(Caller.OFFICER)
    Reconciled readStatement(byte[] file) {
        List<SepaFiles.StatementLine> lines = bank.read(file);
        Reconciliation reconciliation = new Reconciliation();
        lines.forEach(reconciliation::add);
        List<Settle> news = reconciliation.news();
        town.callAll(news);

        int debited = (int) news.stream()
                .filter(settle -> settle.settlement() == Settlement.DEBITED)
                .count();
        int returned = news.size() - debited;
        int known = reconciliation.reported.size() - news.size();
        int foreign = lines.size() - reconciliation.reported.size() - reconciliation.doubtful.size();
        return new Reconciled(debited, returned, known, foreign, reconciliation.doubtful);
    }

    /** Matches the lines of one statement with the payouts of the closed periods. */
    private final class Reconciliation {
        /** What the lines that agree with their payouts say. */
        final Set<Settle> reported = new LinkedHashSet<>();

        /** The references of the lines that do not agree. */
        final List<String> doubtful = new ArrayList<>();

        private final Map<String, PayoutId> byReference = town.books.payouts.keySet().stream()
                .filter(payout -> payout.period() < town.books.openPeriod())
                .collect(Collectors.toMap(PayoutEndpoints.this::reference, Function.identity()));

        /** The entry that first debited each payout, in an earlier statement or in this one. */
        private final Map<PayoutId, Hash> firstDebits = new HashMap<>(town.books.debits);

        void add(SepaFiles.StatementLine line) {
            PayoutId payout = byReference.get(line.reference().toUpperCase(Locale.ROOT));
            if (payout != null && !accept(payout, line)) {
                doubtful.add(line.reference());
            }
        }

        /** Adds a line to {@link #reported}, unless it differs from its payout, debits it again or repeats a line. */
        private boolean accept(PayoutId payout, SepaFiles.StatementLine line) {
            boolean isDebitOrReturn = line.debit() != line.returned();
            if (line.cents() != cents(payout) || !isDebitOrReturn) {
                return false;
            }
            Hash entry = town.secret("entry " + line.reference() + line.booking());
            if (line.returned()) {
                return reported.add(new Settle(payout, Settlement.RETURNED, entry));
            }
            firstDebits.putIfAbsent(payout, entry);
            return firstDebits.get(payout).equals(entry) && reported.add(new Settle(payout, Settlement.DEBITED, entry));
        }

        /** What the ledger does not know yet. A doubtful payout is not booked as returned: it would be paid again. */
        List<Settle> news() {
            return reported.stream()
                    .filter(settle ->
                            settle.settlement() == Settlement.DEBITED || !doubtful.contains(reference(settle.payout())))
                    .filter(settle -> settle.settlement().compareTo(settlement(settle.payout())) > 0)
                    .toList();
        }
    }

    /** Only an officer changes an account: a stolen phone or till must not redirect money. */
    @Endpoint(Caller.OFFICER)
    void setAccount(Hash id, String iban) {
        Sheet<Casework.Payee> sheet = town.dossiers.get(id, Casework.Payee.class);
        String checked = SepaFiles.requireIban(iban);
        town.dossiers.revise(sheet, withIban(sheet.matter(), checked));
    }

    private static Matter withIban(Casework.Payee payee, String iban) {
        if (payee instanceof Family family) {
            return new Family(
                    family.number(),
                    family.name(),
                    family.address(),
                    iban,
                    family.income(),
                    family.children(),
                    family.salt());
        }
        Business business = (Business) payee;
        return new Business(business.name(), iban, business.trade());
    }

    @Endpoint(Caller.SHOP)
    List<PayoutLine> myPayouts(AccountId caller) {
        return town.books.payouts.keySet().stream()
                .filter(id -> id.payee().account().equals(caller))
                .sorted(Comparator.comparing(PayoutId::period).reversed())
                .limit(MAX_LISTED_PAYOUTS)
                .map(id -> new PayoutLine(
                        id.period(), id.payee().scheme(), execution(id.period()), cents(id), settlement(id)))
                .toList();
    }

    private List<PayoutId> payoutsOf(long period) {
        return town.books.payouts.keySet().stream()
                .filter(id -> id.period() == period)
                .toList();
    }

    private long count(List<PayoutId> all, Settlement wanted) {
        return all.stream().filter(id -> settlement(id) == wanted).count();
    }

    private Settlement settlement(PayoutId id) {
        return town.books.payouts.get(id).settlement();
    }

    private long cents(PayoutId id) {
        return town.books
                .payouts
                .get(id)
                .units()
                .times(town.plan(id.payee().scheme()).terms().cents())
                .units();
    }

    /** Keyed, so that a bank statement does not lead to a pseudonym on the ledger. */
    private String reference(PayoutId id) {
        Hash secret = town.secret("payout " + id.period() + " "
                + id.payee().scheme().name() + " " + id.payee().account());
        return id.period() + "-" + secret.toHex().substring(0, REFERENCE_DIGITS).toUpperCase(Locale.ROOT);
    }

    /** The first weekday after the closing. */
    private LocalDate execution(long period) {
        LocalDate next = TownService.day(town.books.periods.getOrDefault(period, town.now()))
                .plusDays(1);
        return next.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0
                ? next.with(TemporalAdjusters.next(DayOfWeek.MONDAY))
                : next;
    }
}
