package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.Staff;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.examples.municipality.app.TownMandate;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakePopulation;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.harness.HarnessRace;
import org.tallystick.examples.municipality.harness.HarnessService;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.lookups.LookupsPart;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;

/**
 * Test harness with a new, empty town, two officers and an auditor. Its clock starts on 1 March 2027 and advances one second
 * per transaction. {@link HarnessPeople} populates it. Not thread-safe.
 */
public final class HarnessTown {
    private static final Instant START = Instant.parse("2027-03-01T09:00:00Z");
    private static final TownSettings SETTINGS = new TownSettings(
            "Kerfstede",
            "Marktplein 1, 9999 AA Kerfstede",
            "tel. 14 0000",
            "Postbus 1, 9999 ZZ Kerfstede",
            "",
            Optional.of(new IncomeNorms(140_000, 200_000)),
            DemoTown.IBAN,
            Optional.empty(),
            URI.create("http://127.0.0.1/app/"));

    private final TownHarnessLedger ledger = new TownHarnessLedger();
    private final HarnessKit kit = new HarnessKit(ledger);
    private final HarnessService service;
    private final FakePopulation population = new FakePopulation(kit::now);
    private final Town town;
    private final AccountId preparer = account("first officer");
    private final AccountId approver = account("second officer");
    private HarnessService auditorsService;

    /** Creates the town. */
    public HarnessTown() {
        this(FakePopulation::register);
    }

    /** Creates a town with another client for its population register. */
    public HarnessTown(Function<FakePopulation, PopulationRegister> register) {
        this(register, "");
    }

    private HarnessTown(Function<FakePopulation, PopulationRegister> register, String bankFolder) {
        service = new HarnessService(kit, Map.of("bank.folder", bankFolder));
        ContractTestHarness harness = ledger.harness();
        harness.advanceTo(START);
        harness.timeZone(Town.ZONE);
        ledger.decide(new Mandate(HarnessKit.TOWN, kit.service(), harness.custodians(HarnessKit.TOWN))
                .printService(HarnessService.printerKey())
                .retainFor(TownMandate.RETENTION_DAYS)
                .cancellableWithin(TownMandate.CANCELLATION_HOURS)
                .office(Town.OFFICER, Entitlement.ISSUER, Entitlement.PAYER, MembersContract.GATEKEEPER)
                .calls());
        ledger.appoint(HarnessKit.TOWN, Town.OFFICER, preparer, approver);
        town = new Town(
                kit,
                SETTINGS,
                Optional.of(harness.signer(account("pin key"))),
                register.apply(population),
                service.jobs());
        service.keep(Kind.of(StaffName.class).listed());
        LookupsPart.install(town.register(), service);
        TownApplication.installParts(town, service);
    }

    /** Creates a town with a folder for the bank connector. */
    public static HarnessTown withBankFolder(Path folder) {
        return new HarnessTown(FakePopulation::register, folder.toString());
    }

    private HarnessService auditorsService() {
        if (auditorsService == null) {
            ledger.appoint(DemoTown.AUDITOR, Town.AUDITOR, account("auditor"));
            HarnessKit own = kit.auditedBy(DemoTown.AUDITOR);
            auditorsService = new HarnessService(own);
            TownApplication.installParts(
                    new Town(
                            own, SETTINGS, Optional.empty(), PopulationRegister.notConnected(), auditorsService.jobs()),
                    auditorsService);
        }
        return auditorsService;
    }

    /** Asserts that an attempt is rejected, or reverts, with the given reason. Returns the rejection's values. */
    public static Map<String, Object> assertRejected(String reason, ThrowingCallable attempt) {
        Throwable thrown = catchThrowable(attempt);
        if (thrown instanceof RevertedException reverted) {
            assertThat(reverted.code()).isEqualTo(reason);
            return Map.of();
        }
        assertThat(thrown)
                .as("the rejection %s", reason)
                .isInstanceOf(OperationRejectedException.class)
                .hasMessage(reason);
        return ((OperationRejectedException) thrown).values();
    }

    /** The same for an operation of the first officer. */
    public Map<String, Object> rejects(String reason, Operation<?> operation) {
        return assertRejected(reason, () -> officer(operation));
    }

    /** What the parts of the town's own node share. */
    public Town town() {
        return town;
    }

    /** The town's service, to which a test can add operations. */
    public HarnessService service() {
        return service;
    }

    /** The contents of its population register, at first empty. */
    public FakePopulation population() {
        return population;
    }

    /** The account of a name. */
    public AccountId account(String name) {
        return ledger.harness().account(name);
    }

    /** An operation of any caller. */
    public <R> R call(AccountId caller, Operation<R> operation) {
        return service.call(caller, operation);
    }

    /** The same from an address that keys can share. */
    public <R> R callFrom(String address, AccountId caller, Operation<R> operation) {
        return service.callFrom(address, caller, operation);
    }

    /** An operation of the first officer, who also signs the order that it drafts. */
    public <R> R officer(Operation<R> operation) {
        return call(preparer, operation);
    }

    /** The same of the second officer. */
    public <R> R colleague(Operation<R> operation) {
        return call(approver, operation);
    }

    /** Signs a resident in, and returns the key of the session. */
    public AccountId signIn(String bsn) {
        AccountId key = account("session of " + bsn);
        kit.residents().notifyListeners(bsn, clerk());
        kit.residents().signIn(key, bsn);
        return key;
    }

    /** Enrols a further officer, whose name is on file. */
    public AccountId namedOfficer(String name) {
        return namedOfficer(name, Optional.empty());
    }

    /** The same, with the BSN that the staff's identity provider states. */
    public AccountId namedOfficer(String name, Optional<String> bsn) {
        AccountId key = account(name);
        ledger.appoint(HarnessKit.TOWN, Town.OFFICER, key);
        clerk().file(Edit.create(
                kit.personOf(key).orElseThrow(), new StaffName(name, bsn.map(number -> Staff.bsnHash(kit, number)))));
        return key;
    }

    /** An operation at the auditor's node. */
    public <R> R auditor(Operation<R> operation) {
        return auditorsService().call(account("auditor"), operation);
    }

    /** The second officer approves an order. Returns the reasons of the steps that have failed. */
    public List<String> tryToApprove(Draft order) {
        return service.approve(approver, order);
    }

    /** Any officer approves an order. Returns the reasons of the steps that have failed. */
    public List<String> tryToApprove(AccountId officer, Draft order) {
        return service.approve(officer, order);
    }

    /** The second officer approves an order of which no step may fail. */
    public Draft approve(Draft order) {
        assertThat(tryToApprove(order)).as("the failed steps").isEmpty();
        return order;
    }

    /** One officer prepares an order, and the other approves it. */
    public Draft carryOut(Operation.Write<Draft> operation) {
        return approve(officer(operation));
    }

    /** The second officer rejects an order. */
    public void reject(Draft order) {
        service.reject(approver, order);
    }

    /** Returns all letters that the print service has received, oldest first. */
    public List<PostalLetter> letters() {
        return service.letters();
    }

    /** Returns the current state of an order. */
    public Content content(Draft order) {
        return service.content(order);
    }

    /** What an officer reads with an order now. */
    public List<Note> notes(Draft order) {
        return service.notes(order);
    }

    /** The keys of those notes that are warnings. */
    public List<String> warnings(Draft order) {
        return notes(order).stream().filter(Note::isWarning).map(Note::key).toList();
    }

    /** What the auditor reads with an order now. */
    public List<Note> auditorsNotes(Draft order) {
        return auditorsService().notes(order);
    }

    /** Lets a rival act between the steps of a request. */
    public HarnessRace race() {
        return ledger.race();
    }

    /** For what other organisations do. */
    public TownHarnessLedger ledger() {
        return ledger;
    }

    /** Asks a contract. */
    public <R> R query(Query<R> query) {
        return ledger.query(query);
    }

    /** A transaction of an admitted account, such as a shop. */
    public <R> R send(AccountId sender, Call<R> call) {
        return ledger.send(sender, call);
    }

    /** A statement of an account. */
    public <S extends Statement> Signed<S> sign(AccountId signer, S statement) {
        return ledger.harness().sign(signer, statement);
    }

    /** A number that no statement has had. */
    public long nextNumber() {
        return ledger.nextNumber();
    }

    /** The height of the last block. */
    public long height() {
        return ledger.harness().nextHeight() - 1;
    }

    /** The time of the next transaction. */
    public Instant now() {
        return kit.now();
    }

    /** The town's day. */
    public LocalDate today() {
        return town.today();
    }

    /** Moves the clock on, and nothing else. */
    public void advance(Duration by) {
        ledger.harness().advance(by);
    }

    /** Applies the first erasure whose cancellation period has passed, as a custodian's node does. */
    public void enforceErasure() {
        send(kit.service(), new Expire(HarnessKit.TOWN));
    }

    /** The service continues with a new key, and without the old one. */
    public void loseSecrets() {
        kit.loseSecrets();
    }

    /** Removes all events so far from the SQL tables, as on a node bootstrapped from a snapshot. */
    public void skipEvents() {
        ledger.skipEvents();
    }

    /** Acts as the service, past all operations. */
    public Clerk clerk() {
        return service.clerk();
    }

    /** Runs each repeated task of the service once. */
    public void runTasks() {
        service.runTasks();
    }

    /** Runs a whole pass of the daily comparison with the population register. Throws during an outage. */
    public void checkRegister() {
        RegisterSweep sweep = new RegisterSweep(town);
        do {
            sweep.run(clerk());
        } while (!sweep.isComplete());
    }
}
