package org.tallystick.examples.municipality;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.examples.municipality.bench.BenchLedger;
import org.tallystick.examples.municipality.bench.BenchRace;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractBench;

/**
 * Organisations with agreements and care on one new, empty ledger, for one unit test. It begins on 1 March 2027, and its clock moves
 * a second with each transaction. {@link BenchTown#assertRefused} checks refusals. For one thread.
 */
public final class BenchRegion {
    private static final LocalDate FIRST_DAY = LocalDate.of(2027, 3, 1);
    private static final LocalTime MORNING = LocalTime.of(10, 0);

    private final BenchLedger ledger = new BenchLedger();
    private final Map<String, BenchOrganisation> organisations = new LinkedHashMap<>();

    /** Makes a statement from what makes it fresh. */
    public interface Fresh<S extends Statement> {
        /** With a number that no statement has had, an end in five minutes, and no submitter. */
        S of(long number, Instant validUntil, Optional<AccountId> submitter);
    }

    /** Has no organisation yet. */
    public BenchRegion() {
        ledger.bench().timeZone(Town.ZONE);
        advanceTo(FIRST_DAY);
    }

    /** The organisation with a name on the ledger. It is founded at the first call. */
    public BenchOrganisation organisation(String id) {
        return organisations.containsKey(id) ? organisations.get(id) : found(id, Map.of());
    }

    /** Founds an organisation with some of the application's options; the others have their presets. */
    public BenchOrganisation found(String id, Map<String, String> options) {
        BenchOrganisation founded = new BenchOrganisation(ledger, id, options);
        organisations.put(id, founded);
        return founded;
    }

    /** For what this class lacks. */
    public ContractBench bench() {
        return ledger.bench();
    }

    /** The account of a name, such as that of an outside supplier or a mother. It has no role. */
    public AccountId account(String name) {
        return ledger.bench().account(name);
    }

    /** Lets a rival act between the steps of a request. */
    public BenchRace race() {
        return ledger.race();
    }

    /** Asks a contract. */
    public <R> R query(Query<R> query) {
        return ledger.query(query);
    }

    /** A transaction of an admitted account. */
    public <R> R send(AccountId sender, Call<R> call) {
        return ledger.send(sender, call);
    }

    /** Has the governors make some calls. */
    public void decide(Call<?>... calls) {
        ledger.decide(List.of(calls));
    }

    /** A fresh statement of an account. */
    public <S extends Statement> Signed<S> sign(AccountId signer, Fresh<S> statement) {
        Instant end = now().plus(Duration.ofMinutes(5));
        return ledger.bench().sign(signer, statement.of(ledger.nextNumber(), end, Optional.empty()));
    }

    /** The time of the next transaction. */
    public Instant now() {
        return ledger.bench().now();
    }

    /** The region's day. */
    public LocalDate today() {
        return Town.day(now());
    }

    /** Moves the clock on, and nothing else. */
    public void advance(Duration by) {
        ledger.bench().advance(by);
    }

    /** Moves the clock on to the morning of a later day, and nothing else. */
    public void advanceTo(LocalDate day) {
        ledger.bench().advanceTo(day.atTime(MORNING).atZone(Town.ZONE).toInstant());
    }

    /** Runs each repeated task once, at each organisation that is not away, in the order of their founding. */
    public void runTasks() {
        organisations.values().stream().filter(each -> !each.isAway()).forEach(BenchOrganisation::runTasks);
    }

    /**
     * Runs all tasks until a round of them makes no transaction.
     *
     * @throws AssertionError if they never stop
     */
    public void settle() {
        for (int round = 0; round < 50; round++) {
            long before = ledger.bench().nextHeight();
            runTasks();
            if (ledger.bench().nextHeight() == before) {
                return;
            }
        }
        throw new AssertionError("the tasks go on making transactions");
    }
}
