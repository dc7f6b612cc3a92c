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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    /** {@code held} while a shop is suspended, and after a return until the account has been confirmed or changed. */
    record Owed(Member payee, Hash dossier, String name, String iban, long cents, boolean held, boolean suspended) {}

    record PayoutLine(long period, Scheme scheme, LocalDate execution, long cents, Settlement settlement) {}

    record PeriodView(long period, LocalDate execution, int transfers, long cents, long open, long returned) {}

    /** {@code begun} cents are in the open period already, because closing it was interrupted. */
    record PayoutOverview(long period, long begun, List<Owed> owed, List<PeriodView> periods) {}

    /** {@code doubtful} has the references that are ours but have another amount or kind, or are debited twice. */
    record Reconciled(int debited, int returned, int known, int foreign, List<String> doubtful) {}

    @Endpoint(Caller.OFFICER)
    PayoutOverview payouts() {
        long open = town.books.openPeriod();
        List<PeriodView> periods = town.books.periods.descendingKeySet().stream()
                .limit(60)
                .map(period -> {
                    List<PayoutId> all = of(period);
                    return new PeriodView(
                            period,
                            execution(period),
                            all.size(),
                            all.stream().mapToLong(this::cents).sum(),
                            count(all, Settlement.ORDERED),
                            count(all, Settlement.RETURNED));
                })
                .toList();
        return new PayoutOverview(open, of(open).stream().mapToLong(this::cents).sum(), owed(), periods);
    }

    private List<Owed> owed() {
        List<Owed> owed = new ArrayList<>();
        for (Member payee : town.books.payees) {
            Shop shop = town.ask(new ShopOf(payee.scheme(), payee.account()));
            long units = shop.earned().units() - shop.paidOut().units();
            if (units != 0) {
                Hash id = dossierOf(payee);
                Optional<Sheet<Casework.Payee>> sheet = town.dossiers.find(id, Casework.Payee.class);
                boolean suspended = shop.admission() == Admission.DECLINED;
                Instant returned = town.books.returns.get(payee);
                boolean held = suspended || sheet.isEmpty() || (returned != null && !accountSavedAfter(id, returned));
                owed.add(new Owed(
                        payee,
                        id,
                        sheet.map(business -> business.matter().name()).orElse(""),
                        sheet.map(business -> business.matter().iban()).orElse(""),
                        units * town.plan(payee.scheme()).terms().cents(),
                        held,
                        suspended));
            }
        }
        owed.sort(Comparator.comparing(Owed::name));
        return owed;
    }

    /** Whether a later version of the dossier has another account, or changes nothing and so confirms it. */
    private boolean accountSavedAfter(Hash dossier, Instant time) {
        List<Sheet<Matter>> all = town.dossiers.history(dossier);
        return IntStream.range(0, all.size() - 1)
                .anyMatch(i -> all.get(i).at().isAfter(time)
                        && all.get(i).matter() instanceof Casework.Payee next
                        && all.get(i + 1).matter() instanceof Casework.Payee old
                        && (next.equals(old) || !next.iban().equals(old.iban())));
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
            require(!of(period).isEmpty(), "NothingDue");
            town.call(new ClosePeriod(Casework.TOWN, period));
        }
    }

    /** With the names and accounts of the moment of closing. Refused once a statement has shown that the bank has it. */
    @Endpoint(Caller.OFFICER)
    String paymentFile(long period) {
        Instant closed = town.books.periods.get(period);
        require(closed != null, "NotFound");
        List<PayoutId> all = of(period);
        require(count(all, Settlement.ORDERED) == all.size(), "BankHasIt");
        List<SepaFiles.CreditTransfer> transfers = new ArrayList<>();
        for (PayoutId id : all) {
            Casework.Payee payee = (Casework.Payee) town.dossiers.history(dossierOf(id.payee())).stream()
                    .filter(version -> version.at().isBefore(closed))
                    .findFirst()
                    .orElseThrow(() -> new OperationRejectedException("NotFound"))
                    .matter();
            transfers.add(new SepaFiles.CreditTransfer(
                    reference(id),
                    payee.name(),
                    payee.iban(),
                    cents(id),
                    town.offer(id.payee().scheme()).title() + ", periode " + period));
        }
        transfers.sort(Comparator.comparing(SepaFiles.CreditTransfer::reference));
        return bank.write(
                town.ledger.chainId().toHex().substring(0, 20) + "-" + period, closed, execution(period), transfers);
    }

    /** Statements may come in any order, and more than once. */
    @Endpoint(Caller.OFFICER)
    Reconciled readStatement(byte[] file) {
        Map<String, PayoutId> ours = town.books.payouts.keySet().stream()
                .filter(id -> id.period() < town.books.openPeriod())
                .collect(Collectors.toMap(this::reference, id -> id));
        Map<PayoutId, Hash> debits = new HashMap<>(town.books.debits);
        Set<Settle> said = new LinkedHashSet<>();
        List<String> doubtful = new ArrayList<>();
        List<SepaFiles.StatementLine> lines = bank.read(file);
        for (SepaFiles.StatementLine line : lines) {
            PayoutId id = ours.get(line.reference().toUpperCase(Locale.ROOT));
            Hash entry = town.secret("entry " + line.reference() + line.booking());
            if (id != null
                    && (line.cents() != cents(id)
                            || line.debit() == line.returned()
                            || (line.debit()
                                    && !debits.computeIfAbsent(id, first -> entry)
                                            .equals(entry))
                            || !said.add(
                                    new Settle(id, line.debit() ? Settlement.DEBITED : Settlement.RETURNED, entry)))) {
                doubtful.add(line.reference());
            }
        }
        List<Settle> news = said.stream()
                .filter(settle ->
                        !doubtful.contains(reference(settle.payout())) || settle.settlement() == Settlement.DEBITED)
                .filter(settle -> settle.settlement().compareTo(settlement(settle.payout())) > 0)
                .toList();
        town.callAll(news);
        int debited = (int) news.stream()
                .filter(settle -> settle.settlement() == Settlement.DEBITED)
                .count();
        return new Reconciled(
                debited,
                news.size() - debited,
                said.size() - news.size(),
                lines.size() - said.size() - doubtful.size(),
                doubtful);
    }

    /** Only an officer changes an account: a stolen phone or till must not redirect money. */
    @Endpoint(Caller.OFFICER)
    void setAccount(Hash id, String iban) {
        Sheet<Casework.Payee> sheet = town.dossiers.get(id, Casework.Payee.class);
        String checked = SepaFiles.requireIban(iban);
        town.dossiers.revise(
                sheet,
                sheet.matter() instanceof Family old
                        ? new Family(
                                old.number(),
                                old.name(),
                                old.address(),
                                checked,
                                old.income(),
                                old.children(),
                                old.salt())
                        : new Business(sheet.matter().name(), checked, ((Business) sheet.matter()).trade()));
    }

    @Endpoint(Caller.SHOP)
    List<PayoutLine> myPayouts(AccountId caller) {
        return town.books.payouts.keySet().stream()
                .filter(id -> id.payee().account().equals(caller))
                .sorted(Comparator.comparing(PayoutId::period).reversed())
                .limit(100)
                .map(id -> new PayoutLine(
                        id.period(), id.payee().scheme(), execution(id.period()), cents(id), settlement(id)))
                .toList();
    }

    private List<PayoutId> of(long period) {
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
        return id.period() + "-" + secret.toHex().substring(0, 24).toUpperCase(Locale.ROOT);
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
