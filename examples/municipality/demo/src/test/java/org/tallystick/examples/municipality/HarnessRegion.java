package org.tallystick.examples.municipality;

import java.io.BufferedReader;
import java.io.StringReader;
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
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.demo.FakePolicyRecords;
import org.tallystick.examples.municipality.harness.HarnessRace;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;

/**
 * Test harness with organisations that run agreements and care on one new, empty ledger. Its clock starts on 1 March 2027 and
 * advances one second per transaction. {@link HarnessTown#assertRejected} checks rejections. Not thread-safe.
 */
public final class HarnessRegion {
    private static final LocalDate FIRST_DAY = LocalDate.of(2027, 3, 1);
    private static final LocalTime MORNING = LocalTime.of(10, 0);

    private final TownHarnessLedger ledger = new TownHarnessLedger();
    private final Map<String, HarnessOrganisation> organisations = new LinkedHashMap<>();
    private final StringBuilder policies = new StringBuilder();

    /** Makes a statement from what makes it fresh. */
    public interface Fresh<S extends Statement> {
        /** With a number that no statement has had, an end in five minutes, and no submitter. */
        S of(long number, Instant validUntil, Optional<AccountId> submitter);
    }

    /** Has no organisation yet. */
    public HarnessRegion() {
        ledger.harness().timeZone(Town.ZONE);
        advanceTo(FIRST_DAY);
    }

    /** Returns the organisation with a ledger name, creating it on first use. */
    public HarnessOrganisation organisation(String id) {
        return organisations.containsKey(id) ? organisations.get(id) : create(id, Map.of());
    }

    /** Creates an organisation with the given application options; the others keep their defaults. */
    public HarnessOrganisation create(String id, Map<String, String> options) {
        HarnessOrganisation created = new HarnessOrganisation(
                ledger,
                id,
                options,
                new PolicyRegister(() -> new BufferedReader(new StringReader(policies.toString()))));
        organisations.put(id, created);
        return created;
    }

    /** Adds a mother's address to her policy at the insurer. */
    public Mother insure(Mother mother) {
        policies.append(FakePolicyRecords.lineOf(mother));
        return mother;
    }

    /** For what this class lacks. */
    public ContractTestHarness harness() {
        return ledger.harness();
    }

    /** The account of a name, such as that of an outside supplier or a mother. It has no role. */
    public AccountId account(String name) {
        return ledger.harness().account(name);
    }

    /** Lets a rival act between the steps of a request. */
    public HarnessRace race() {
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
        return ledger.harness().sign(signer, statement.of(ledger.nextNumber(), end, Optional.empty()));
    }

    /** The time of the next transaction. */
    public Instant now() {
        return ledger.harness().now();
    }

    /** The region's day. */
    public LocalDate today() {
        return Town.day(now());
    }

    /** Moves the clock on, and nothing else. */
    public void advance(Duration by) {
        ledger.harness().advance(by);
    }

    /** Moves the clock on to the morning of a later day, and nothing else. */
    public void advanceTo(LocalDate day) {
        ledger.harness().advanceTo(day.atTime(MORNING).atZone(Town.ZONE).toInstant());
    }

    /** Runs each periodic task once at each online organisation, in creation order. */
    public void runTasks() {
        organisations.values().stream().filter(each -> !each.isAway()).forEach(HarnessOrganisation::runTasks);
    }

    /**
     * Runs all tasks until a round of them makes no transaction.
     *
     * @throws AssertionError if they never stop
     */
    public void settle() {
        for (int round = 0; round < 50; round++) {
            long before = ledger.harness().nextHeight();
            runTasks();
            if (ledger.harness().nextHeight() == before) {
                return;
            }
        }
        throw new AssertionError("the tasks go on making transactions");
    }
}
