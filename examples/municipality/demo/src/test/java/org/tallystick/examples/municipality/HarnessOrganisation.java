package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.examples.municipality.app.TownMandate;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.harness.HarnessService;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.AccountId;

/** One organisation of a {@link HarnessRegion}, with its service, its dossiers and all parts for agreements and care. For one thread. */
public final class HarnessOrganisation {
    private final TownHarnessLedger ledger;
    private final HarnessService service;
    private final Organisation organisation;
    private final Set<AccountId> appointed = new HashSet<>();

    HarnessOrganisation(TownHarnessLedger ledger, String id, Map<String, String> options, PolicyRegister policies) {
        this.ledger = ledger;
        HarnessKit kit = new HarnessKit(ledger, id);
        Mandate mandate = new Mandate(id, kit.service(), ledger.harness().custodians(id))
                .printService(HarnessService.printerKey())
                .retainFor(TownMandate.RETENTION_DAYS)
                .cancellableWithin(TownMandate.CANCELLATION_HOURS);
        ledger.decide(TownMandate.addAgreements(mandate).office(CarePart.OFFICE).calls());

        Map<String, String> settings = new HashMap<>();
        new TownApplication().options().forEach(option -> settings.put(option.key(), option.preset()));
        settings.putAll(options);
        this.service = new HarnessService(kit, settings);
        service.keep(Kind.of(StaffName.class).listed());
        this.organisation = new Organisation(
                kit, id, URI.create("http://127.0.0.1/app/"), PopulationRegister.notConnected(), policies);
        TownApplication.installParts(organisation, EnumSet.of(TownSubject.AGREEMENTS, TownSubject.CARE), service);
    }

    /** What its parts share. */
    public Organisation organisation() {
        return organisation;
    }

    /** Its name on the ledger. */
    public String id() {
        return organisation.id();
    }

    /** One of the persons with a role, counted from 0, on a confirmed device. The person is appointed at the first call. */
    public AccountId staff(String role, int index) {
        AccountId person = ledger.harness().account(role + " " + index + " of " + id());
        if (appointed.add(person)) {
            ledger.appoint(id(), role, person);
        }
        return person;
    }

    /** Returns the budget holder with the given index. */
    public AccountId budgetHolder(int index) {
        return staff(Organisation.BUDGET_HOLDER, index);
    }

    /** Its manager. */
    public AccountId manager() {
        return staff(Organisation.MANAGER, 0);
    }

    /** Its team lead. */
    public AccountId teamLead() {
        return staff(Organisation.TEAM_LEAD, 0);
    }

    /** A person loses a role, as one who has left. */
    public void dismiss(AccountId person, String role) {
        ledger.decide(List.of(new AccessContract.Revoke(new Holder(role, person, id()))));
    }

    /** An operation of any caller at this organisation's node. The caller also signs an order that it drafts. */
    public <R> R call(AccountId caller, Operation<R> operation) {
        return service.call(caller, operation);
    }

    /** The same from an address that keys can share. */
    public <R> R callFrom(String address, AccountId caller, Operation<R> operation) {
        return service.callFrom(address, caller, operation);
    }

    /** Asserts that an operation is rejected with the given reason. Returns the rejection's values. */
    public Map<String, Object> rejects(String reason, AccountId caller, Operation<?> operation) {
        return HarnessTown.assertRejected(reason, () -> call(caller, operation));
    }

    /** Approves an order as the second budget holder. Returns the reasons for any failed steps. */
    public List<String> tryToApprove(Draft order) {
        return service.approve(budgetHolder(1), order);
    }

    /** The same with another approver. */
    public List<String> tryToApprove(AccountId approver, Draft order) {
        return service.approve(approver, order);
    }

    /** The same for an order of which no step may fail. */
    public Draft approve(Draft order) {
        assertThat(tryToApprove(order)).as("the failed steps").isEmpty();
        return order;
    }

    /** The first budget holder prepares an order, and the second approves it. */
    public Draft carryOut(Operation.Write<Draft> operation) {
        return approve(call(budgetHolder(0), operation));
    }

    /** The second budget holder rejects an order. */
    public void reject(Draft order) {
        service.reject(budgetHolder(1), order);
    }

    /** Returns all letters that the print service has received, oldest first. */
    public List<PostalLetter> letters() {
        return service.letters();
    }

    /** Returns the current state of an order. */
    public Content content(Draft order) {
        return service.content(order);
    }

    /** What an approver reads with an order now. */
    public List<Note> notes(Draft order) {
        return service.notes(order);
    }

    /** Makes a call as the budget holders' office, bypassing all operations. */
    public <R> R order(Call<R> call) {
        return ledger.order(new Office(Organisation.BUDGET_HOLDER, id()), call);
    }

    /** Calls and files as the service, past all operations: for a node that lies. */
    public Clerk clerk() {
        return service.clerk();
    }

    /** The warnings of its application. */
    public List<String> health() {
        return service.health();
    }

    /** Runs each repeated task of its service once. */
    public void runTasks() {
        service.runTasks();
    }

    /** While it is away, the region leaves out its tasks, and others cannot read what it has shared. */
    public void setAway(boolean isAway) {
        ledger.setUnreachable(id(), isAway);
    }

    boolean isAway() {
        return ledger.isAway(id());
    }
}
