package org.tallystick.contract.approvals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.approvals.DeviceRecords.Confirm;
import org.tallystick.contract.approvals.DeviceRecords.Device;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.WithdrawDevice;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.Outcome;
import org.tallystick.model.Transaction;
import org.tallystick.support.Experimental;

/**
 * Built-in contract for four-eyes approval. An {@link Office} has a keyless account, which executes calls only after one person
 * has prepared them and another has approved them. See {@code ledger-core/docs/features/approvals.md}.
 *
 * <p>Persons create signed statements, which any account with write access can relay unless the office is
 * {@link #RESTRICTED}. Instances are stateless and thread-safe.
 */
@RecordGroups(DeviceRecords.class)
public final class ApprovalsContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = Genesis.APPROVALS_CONTRACT;

    /** The contract version. */
    public static final int VERSION = 1;

    /** The role that binds keys to persons. */
    public static final String REGISTRAR = "registrar";

    /**
     * The role that restricts an office to the orders of an application. While the office's account has it, only a {@link #CLERK}
     * can submit {@link Prepare} and {@link Approve}, so staff cannot have the office make calls of their own choosing.
     */
    public static final String RESTRICTED = "restricted-office";

    /** The role that submits the signed statements of a {@link #RESTRICTED} office, in that office's scope. */
    public static final String CLERK = "clerk";

    /** Maximum time for which an order stays open. */
    public static final Duration MAX_OPEN = Duration.ofDays(30);

    /** Maximum number of steps per order. */
    public static final int MAX_STEPS = 1_000_000;

    /** Maximum number of open orders per preparer and office. */
    public static final int MAX_OPEN_OF_PERSON = 64;

    /** Maximum number of open orders per office. */
    public static final int MAX_OPEN_OF_OFFICE = 512;

    private static final ContractCodec CODEC = new ApprovalsContract().codec();

    /**
     * Defines who may prepare and approve orders. An office needs no registration, and has only the roles granted to its
     * {@link #account}.
     *
     * @param role the role required to prepare orders
     * @param scope the scope of the roles, and the exact scope in which the persons are enrolled
     * @param approverRole the role required to approve orders
     */
    public record Office(
            @MaxBytes(32) String role,
            @MaxBytes(64) String scope,
            @MaxBytes(32) String approverRole) {
        /** Rejects an invalid role or scope. */
        public Office {
            OrderValidation.requireRole(role, scope);
            OrderValidation.requireRole(approverRole, scope);
        }

        /** Creates an office whose orders can be signed by any two holders of the same role. */
        public Office(String role, String scope) {
            this(role, scope, role);
        }

        /** Returns the keyless account that sends the office's calls. It is the same on every ledger. */
        public AccountId account() {
            return OrderHashes.accountOf(this);
        }
    }

    /**
     * Calls that an office executes atomically.
     *
     * @param calls 1 to 32 calls that are allowed in a batch; none to {@code accounts} or {@code approvals}
     */
    public record Step(@MaxItems(BatchContract.MAX_CALLS) List<Part> calls) {
        /** Throws {@link IllegalArgumentException} for calls that an office cannot make. */
        public Step {
            calls = List.copyOf(calls);
            OrderValidation.requireStep(calls);
        }

        /** Encodes call records; {@code codecs} maps each record class to its contract's codec. */
        public static Step of(List<? extends Call<?>> calls, Function<Class<?>, ContractCodec> codecs) {
            return new Step(BatchContract.Batch.of(calls, codecs).calls());
        }
    }

    /**
     * The statement that the preparer signs.
     *
     * @param kind a display name, such as {@code close-period}: letters, digits and {@code ._-}. It does not constrain the
     *     calls
     * @param hash {@link #hashOf} the steps
     * @param steps the number of steps
     * @param expiresAt the time from which no step can run; at most {@link #MAX_OPEN} ahead
     */
    @Label(in = "en", value = "Prepare an order \"{kind}\" of {steps} steps for \"{office.scope}\".")
    @Label(in = "nl", value = "Bereid een opdracht \"{kind}\" van {steps} stappen voor \"{office.scope}\" voor.")
    public record PrepareOrder(
            Office office,
            @Published @MaxBytes(48) String kind,
            Hash hash,
            int steps,
            Instant expiresAt,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {
        /** Checks the kind and the number of steps. */
        public PrepareOrder {
            OrderValidation.requireKind(kind);
            OrderValidation.requireStepCount(steps);
        }

        /** Computes the order id for the given ledger and preparer. */
        public Hash id(Hash chainId, AccountId preparer) {
            return OrderHashes.idOf(chainId, preparer, this);
        }
    }

    /** The statement that the approver signs. It repeats the office and {@code hash}, so the approver need not trust the id. */
    @Label(in = "en", value = "Approve the order {order} for \"{office.scope}\".")
    @Label(in = "nl", value = "Keur de opdracht {order} voor \"{office.scope}\" goed.")
    public record ApproveOrder(
            Office office, Hash order, Hash hash, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /** The statement that a person signs to reject an order. */
    @Label(in = "en", value = "Reject the order {order}.")
    @Label(in = "nl", value = "Wijs de opdracht {order} af.")
    public record RejectOrder(Hash order, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /**
     * Permanently binds an account to a person. Idempotent. Needs the role {@link #REGISTRAR} in the scope.
     *
     * @param person a pseudonym, the same for all accounts of one person
     */
    @Label(in = "en", value = "Enrol {account} in \"{scope}\" as the person {person}.")
    @Label(in = "nl", value = "Schrijf {account} in \"{scope}\" in als de persoon {person}.")
    public record Enrol(@MaxBytes(64) String scope, AccountId account, Hash person) implements Call<Void> {
        /** Rejects an invalid scope. */
        public Enrol {
            OrderValidation.requireRole(REGISTRAR, scope);
        }
    }

    /** Opens an order, and returns its id. The signer must be enrolled and confirmed, and currently have the office's role. */
    @Label(in = "en", value = "Submit an order \"{signed.statement.kind}\" that {signed.signer} has prepared.")
    @Label(in = "nl", value = "Dien een opdracht \"{signed.statement.kind}\" in die {signed.signer} heeft voorbereid.")
    public record Prepare(Signed<PrepareOrder> signed) implements Call<Hash> {}

    /**
     * Approves an order. The signer must be confirmed, be a different person from the preparer, and currently have the approver
     * role.
     */
    @Label(in = "en", value = "Submit the approval of {signed.signer} for the order {signed.statement.order}.")
    @Label(in = "nl", value = "Dien de goedkeuring van {signed.signer} in voor de opdracht {signed.statement.order}.")
    public record Approve(Signed<ApproveOrder> signed) implements Call<Void> {}

    /**
     * Cancels an open order; executed steps are not rolled back. The signer must be enrolled, and currently have one of the
     * office's roles.
     */
    @AllowedWhilePaused
    @Label(in = "en", value = "Submit the rejection by {signed.signer} of the order {signed.statement.order}.")
    @Label(in = "nl", value = "Dien de afwijzing door {signed.signer} in van de opdracht {signed.statement.order}.")
    public record Reject(Signed<RejectOrder> signed) implements Call<Void> {}

    /**
     * Executes the next step of an approved order; see {@link #runsOf}. Any account may send it, in a separate transaction.
     *
     * <p>The call succeeds even if the step reverts. It reverts, leaving the step pending, while a contract of the step is
     * paused, or the preparer's or approver's device is withdrawn or has lost the role with which it signed.
     *
     * @param index the zero-based index of the step
     * @param rest the hash of the remaining steps; all zeros after the last
     */
    @Label(in = "en", value = "Execute a step of the order {order}.")
    @Label(in = "nl", value = "Voer een stap van de opdracht {order} uit.")
    public record Run(Hash order, int index, Step step, Hash rest) implements Call<StepResult> {}

    /** A step's outcome: the encoded result of each call, or a failure and no results. */
    public record StepResult(List<Bytes> answers, Optional<StepFailure> failure) {}

    /** A step's failure: the zero-based index of the reverted call, and the reason and path as in receipts. */
    public record StepFailure(
            int call,
            @MaxBytes(64) String contract,
            @MaxBytes(Outcome.MAX_CODE) String code,
            @MaxBytes(Outcome.MAX_VALUES) Bytes values,
            @MaxItems(Outcome.MAX_PATH) List<@MaxBytes(64) String> path) {
        /** For {@link ContractCodec#reason}. */
        public Outcome.Reverted reverted() {
            return new Outcome.Reverted(
                    new ContractId(contract),
                    code,
                    values,
                    OptionalInt.empty(),
                    path.stream().map(ContractId::new).toList());
        }
    }

    /** The lifecycle state of an order. Expiry is not a state: see {@link Order#isOpenAt}. */
    public enum OrderState {
        /** Awaiting approval by a second person. */
        @Label(in = "en", value = "waits for approval")
        @Label(in = "nl", value = "wacht op goedkeuring")
        PREPARED,
        /** Approved, with steps left to run. */
        @Label(in = "en", value = "approved")
        @Label(in = "nl", value = "goedgekeurd")
        APPROVED,
        /** All steps have run; some may have failed. */
        @Label(in = "en", value = "executed")
        @Label(in = "nl", value = "uitgevoerd")
        DONE,
        /** A person has rejected it. */
        @Label(in = "en", value = "rejected")
        @Label(in = "nl", value = "afgewezen")
        REJECTED
    }

    /** A signer, and the timestamp of the block that included the signed statement. */
    public record Signatory(AccountId account, Hash person, Instant at) {}

    /**
     * The execution progress of an order.
     *
     * @param done how many have taken effect
     * @param failed how many have reverted
     * @param rest the hash of those that have not run
     * @param at when the order changed last
     */
    public record Progress(int done, int failed, Hash rest, Instant at) {
        /** The index of the step that runs next. */
        public int next() {
            return done + failed;
        }
    }

    /** An order, as stored permanently in the {@code orders} table. The first five fields are those of {@link PrepareOrder}. */
    public record Order(
            Office office,
            @MaxBytes(48) String kind,
            Hash hash,
            int steps,
            Instant expiresAt,
            OrderState state,
            Signatory preparer,
            Optional<Signatory> approver,
            Optional<Signatory> rejecter,
            Progress progress) {
        /** Whether the order is neither closed nor expired at the given time. */
        public boolean isOpenAt(Instant time) {
            return (state == OrderState.PREPARED || state == OrderState.APPROVED) && time.isBefore(expiresAt);
        }
    }

    /** Key of the {@code enrolments} and {@code devices} tables. */
    record Enrolment(@MaxBytes(64) String scope, AccountId account) {}

    /** An account's enrolment: the person, the registrar and the time. */
    record EnrolledAs(Hash person, AccountId registrar, Instant since) {}

    /** Key of the {@code failures} table. */
    record StepOfOrder(Hash order, int index) {}

    /** Looks up an order by id. */
    public record OrderOf(Hash order) implements Query<Optional<Order>> {}

    /** Returns the reason a step failed, or empty if it has not failed. */
    @Experimental
    public record FailureOf(Hash order, int index) implements Query<Optional<StepFailure>> {}

    /** Returns the person an account is enrolled as in exactly this scope. */
    @Experimental
    public record PersonOf(@MaxBytes(64) String scope, AccountId account) implements Query<Optional<Hash>> {}

    /** Looks up an office by its account; available once the office has its first order. */
    @Experimental
    public record OfficeOf(AccountId account) implements Query<Optional<Office>> {}

    /** An account was bound to a person. */
    @Label(in = "en", value = "{sender} enrolled {account} as the person {person}.")
    @Label(in = "nl", value = "{sender} schreef {account} in als de persoon {person}.")
    @Experimental
    public record Enrolled(@MaxBytes(64) String scope, AccountId account, Hash person) implements Event {}

    /** An order was prepared and is awaiting approval. */
    @Label(in = "en", value = "The person {person} prepared the order {order} (\"{kind}\").")
    @Label(in = "nl", value = "De persoon {person} bereidde de opdracht {order} (\"{kind}\") voor.")
    @Experimental
    public record OrderPrepared(
            Hash order, Office office, @MaxBytes(48) String kind, Hash person) implements Event {}

    /** An order was approved and may run. */
    @Label(in = "en", value = "The person {person} approved the order {order}.")
    @Label(in = "nl", value = "De persoon {person} keurde de opdracht {order} goed.")
    @Experimental
    public record OrderApproved(Hash order, Hash person) implements Event {}

    /** An order was rejected; no further step runs. */
    @Label(in = "en", value = "The person {person} rejected the order {order}.")
    @Label(in = "nl", value = "De persoon {person} wees de opdracht {order} af.")
    @Experimental
    public record OrderRejected(Hash order, Hash person) implements Event {}

    /** A step has succeeded, and emitted the preceding events in the receipt. The order is complete when no steps are left. */
    @Label(in = "en", value = "A step of the order {order} was executed; {left} to go.")
    @Label(in = "nl", value = "Een stap van de opdracht {order} is uitgevoerd; nog {left} te gaan.")
    @Experimental
    public record StepDone(Hash order, int index, int left, AccountId office) implements Event {}

    /** A step has reverted. The order continues, and is complete when no steps are left. */
    @Label(in = "en", value = "A step of the order {order} had no effect ({failure.code}); {left} to go.")
    @Label(in = "nl", value = "Een stap van de opdracht {order} had geen effect ({failure.code}); nog {left} te gaan.")
    @Experimental
    public record StepFailed(Hash order, int index, int left, StepFailure failure) implements Event {}

    /** The call is allowed only as part of an order or proposal. */
    @Label(in = "en", value = "One person must prepare this, and another must approve it.")
    @Label(in = "nl", value = "Eén persoon moet dit voorbereiden, en een ander moet het goedkeuren.")
    @Experimental
    public record NeedsApproval() implements Reason {}

    /** No registrar has bound the signer to a person in the office's scope. */
    @Label(in = "en", value = "{account} is not enrolled in \"{scope}\".")
    @Label(in = "nl", value = "{account} is niet ingeschreven in \"{scope}\".")
    record NotEnrolled(@MaxBytes(64) String scope, AccountId account) implements Reason {}

    /** The account is bound to another person. */
    @Label(in = "en", value = "{account} is enrolled as another person.")
    @Label(in = "nl", value = "{account} is ingeschreven als een andere persoon.")
    record AlreadyEnrolled(AccountId account) implements Reason {}

    /** The approver and the preparer are the same person. */
    @Label(in = "en", value = "Another person than the preparer must approve.")
    @Label(in = "nl", value = "Een ander dan de voorbereider moet goedkeuren.")
    @Experimental
    public record SamePerson() implements Reason {}

    /** No order has this id. */
    @Label(in = "en", value = "There is no order {order}.")
    @Label(in = "nl", value = "Er is geen opdracht {order}.")
    record UnknownOrder(Hash order) implements Reason {}

    /** The approval's office or hash does not match the order, or the step differs from the approved one. */
    @Label(in = "en", value = "This differs from what was prepared.")
    @Label(in = "nl", value = "Dit wijkt af van wat is voorbereid.")
    record NotAsPrepared() implements Reason {}

    /** The order's state does not allow this call. */
    @Label(in = "en", value = "This is not possible now; the state of the order is: {state}.")
    @Label(in = "nl", value = "Dit kan nu niet; de status van de opdracht is: {state}.")
    @Experimental
    public record WrongOrderState(OrderState state) implements Reason {}

    /** The order has expired. */
    @Label(in = "en", value = "The order expired at {expiresAt}.")
    @Label(in = "nl", value = "De opdracht is verlopen op {expiresAt}.")
    record OrderExpired(Instant expiresAt) implements Reason {}

    /** The order would stay open for longer than {@link #MAX_OPEN}. */
    @Label(in = "en", value = "An order expires within 30 days.")
    @Label(in = "nl", value = "Een opdracht verloopt binnen 30 dagen.")
    record OpenTooLong() implements Reason {}

    /** The person or office has reached its limit of open orders. */
    @Label(in = "en", value = "There are {limit} open orders already. Finish or reject some first.")
    @Label(in = "nl", value = "Er staan al {limit} opdrachten open. Rond er eerst enkele af, of wijs ze af.")
    record TooManyOrders(int limit) implements Reason {}

    /** The step has already run, or an earlier step is still pending. */
    @Label(in = "en", value = "This step is out of sequence; {next} steps have run.")
    @Label(in = "nl", value = "Deze stap is niet aan de beurt; er zijn {next} stappen geweest.")
    record NotNextStep(int next) implements Reason {}

    /** On a permissioned ledger, an office can act only while its account is admitted. */
    @Label(in = "en", value = "The office's account {account} is not admitted.")
    @Label(in = "nl", value = "Het account {account} van het bureau is niet toegelaten.")
    record OfficeNotAdmitted(AccountId account) implements Reason {}

    /** A {@link Run} is part of a proposal, or its transaction lists attachments. */
    @Label(in = "en", value = "A step needs a transaction of its own, without attachments.")
    @Label(in = "nl", value = "Een stap vraagt een eigen transactie, zonder bijlagen.")
    record NeedsOwnTransaction() implements Reason {}

    /** The events or results of a step exceed the limits of a receipt. */
    @Label(in = "en", value = "The step has more than 63 events or 4,000 bytes of return values.")
    @Label(in = "nl", value = "De stap geeft meer dan 63 meldingen of 4.000 bytes antwoord.")
    record StepTooLarge() implements Reason {}

    /** Has no settings. */
    public ApprovalsContract() {
        super(ID.name(), VERSION);
        labels("en", ApprovalsLabels.ENGLISH);
        labels("nl", ApprovalsLabels.DUTCH);
        StateMap<Hash, Order> orders = table("orders", Hash.class, Order.class);
        Enrolments enrolments = new Enrolments(table("enrolments", Enrolment.class, EnrolledAs.class));
        StateMap<StepOfOrder, StepFailure> failures = table("failures", StepOfOrder.class, StepFailure.class);
        StateMap<AccountId, Office> offices = table("offices", AccountId.class, Office.class);
        OrderRepository book = new OrderRepository(orders, table("open", OrderRepository.Slot.class, Hash.class));
        DeviceRules devices = new DeviceRules(
                enrolments,
                table("devices", Enrolment.class, Device.class),
                unorderedTable("vouchers", Enrolment.class, AccountId.class));
        SigningRules signing = new SigningRules(book, enrolments, devices, offices);
        voidCall(Enrol.class, enrolments::enrol);
        voidCall(Vouch.class, devices::vouch);
        voidCall(Confirm.class, devices::confirm);
        voidCall(AppointDevice.class, devices::appoint);
        voidCall(WithdrawDevice.class, devices::withdraw);
        call(Prepare.class, signing::prepare);
        voidCall(Approve.class, signing::approve);
        voidCall(Reject.class, signing::reject);
        call(Run.class, new StepRules(book, devices, failures)::run);
        query(OrderOf.class, (of, state) -> orders.get(state, of.order()));
        query(FailureOf.class, (of, state) -> failures.get(state, new StepOfOrder(of.order(), of.index())));
        query(PersonOf.class, (of, state) -> enrolments.personOf(state, of.scope(), of.account()));
        query(
                IsConfirmed.class,
                (of, state) -> devices.deviceOf(state, of.scope(), of.account()).isPresent());
        query(OfficeOf.class, (of, state) -> offices.get(state, of.account()));
    }

    /**
     * Computes the hash that preparer and approver sign. Throws {@link IllegalArgumentException} unless there are 1 to
     * {@link #MAX_STEPS} steps.
     */
    public static Hash hashOf(List<Step> steps) {
        return OrderHashes.chainOf(steps).get(0);
    }

    /** Builds the calls that execute an order, for {@code AccountClient.callInOrder}. Throws like {@link #hashOf}. */
    public static List<Run> runsOf(Hash order, List<Step> steps) {
        return OrderHashes.runsOf(order, steps);
    }

    /** Returns the calls of the step in a transaction; empty unless it is a {@link Run}. The calls may have reverted. */
    public static List<Part> partsOf(Transaction body) {
        return runIn(body).map(run -> run.step().calls()).orElse(List.of());
    }

    /** Returns the encoded result of each of {@link #partsOf}; empty unless the step succeeded. */
    public static List<Bytes> resultsOf(Transaction body, Outcome outcome) throws MalformedException {
        Optional<Run> run = runIn(body);
        return run.isPresent() && outcome instanceof Outcome.Succeeded succeeded
                ? CODEC.decodeResult(run.get(), succeeded.result()).answers()
                : List.of();
    }

    private static Optional<Run> runIn(Transaction body) {
        try {
            return body.contract().equals(ID) && CODEC.call(body.call()) instanceof Run run
                    ? Optional.of(run)
                    : Optional.empty();
        } catch (MalformedException e) { // call data in a block can be arbitrary bytes
            return Optional.empty();
        }
    }
}
