package org.tallystick.contract.approvals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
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

/**
 * The built-in contract for approval by two. An {@link Office} has an account without keys, which makes calls only when one
 * person has prepared them and another has approved them. {@code ledger-core/docs/run/approval-by-two.md} is the guide.
 *
 * <p>Persons sign statements, and any account that may write relays them. An instance keeps no state, and is safe for use by
 * several threads.
 */
public final class ApprovalsContract extends DeviceRecords {
    /** The name under which a genesis lists it. */
    public static final ContractId ID = Genesis.APPROVALS_CONTRACT;

    /** The role that binds keys to persons. */
    public static final String REGISTRAR = "registrar";

    /** For how long at most an order stays open. */
    public static final Duration MAX_OPEN = Duration.ofDays(30);

    /** The most steps of an order. */
    public static final int MAX_STEPS = 1_000_000;

    /** The most open orders that one person has prepared for one office. */
    public static final int MAX_OPEN_OF_PERSON = 64;

    /** The most open orders of an office. */
    public static final int MAX_OPEN_OF_OFFICE = 512;

    private static final ContractCodec CODEC = new ApprovalsContract().codec();

    /**
     * Who may act together. It needs no registration, and has no power but the roles that its {@link #account} is given.
     *
     * @param role its holders prepare orders
     * @param scope in which they hold the role, and in exactly which they are enrolled
     * @param approverRole its holders approve orders
     */
    public record Office(
            @MaxBytes(32) String role,
            @MaxBytes(64) String scope,
            @MaxBytes(32) String approverRole) {
        /** Rejects what is no role or no scope. */
        public Office {
            OrderForms.requireRole(role, scope);
            OrderForms.requireRole(approverRole, scope);
        }

        /** An office whose orders any two holders of one role sign. */
        public Office(String role, String scope) {
            this(role, scope, role);
        }

        /** The sender of the office's calls; the same on every ledger. No key belongs to it. */
        public AccountId account() {
            return OrderHashes.accountOf(this);
        }
    }

    /**
     * Calls that an office makes together, all or none.
     *
     * @param calls 1 to 32 that could stand in a batch; none of {@code accounts} or {@code approvals}
     */
    public record Step(@MaxItems(BatchContract.MAX_CALLS) List<Part> calls) {
        /** Throws {@link IllegalArgumentException} for calls that an office cannot make. */
        public Step {
            calls = List.copyOf(calls);
            OrderForms.requireStep(calls);
        }

        /** Encodes calls that are records; {@code codecs} gives the codec of the contract that a record belongs to. */
        public static Step of(List<? extends Call<?>> calls, Function<Class<?>, ContractCodec> codecs) {
            return new Step(BatchContract.Batch.of(calls, codecs).calls());
        }
    }

    /**
     * What the preparer signs.
     *
     * @param kind a name for lists, such as {@code close-period}: letters, digits and {@code ._-}. It binds no call
     * @param hash {@link #hashOf} the steps
     * @param steps how many there are
     * @param expiresAt from when no step runs any more; at most {@link #MAX_OPEN} ahead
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
            OrderForms.requireKind(kind);
            OrderForms.requireStepCount(steps);
        }

        /** The id that the order gets on a ledger when an account signs this. */
        public Hash id(Hash chainId, AccountId preparer) {
            return OrderHashes.idOf(chainId, preparer, this);
        }
    }

    /** What the approver signs. It names office and {@code hash} too, so the approver need not trust the id. */
    @Label(in = "en", value = "Approve the order {order} for \"{office.scope}\".")
    @Label(in = "nl", value = "Keur de opdracht {order} voor \"{office.scope}\" goed.")
    public record ApproveOrder(
            Office office, Hash order, Hash hash, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /** What a person signs to end an order. */
    @Label(in = "en", value = "Reject the order {order}.")
    @Label(in = "nl", value = "Wijs de opdracht {order} af.")
    public record RejectOrder(Hash order, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /**
     * Binds an account to a person, for good; a repetition changes nothing. Needs the role {@link #REGISTRAR} in the scope.
     *
     * @param person a pseudonym, the same for all accounts of one person
     */
    @Label(in = "en", value = "Enrol {account} in \"{scope}\" as the person {person}.")
    @Label(in = "nl", value = "Schrijf {account} in \"{scope}\" in als de persoon {person}.")
    public record Enrol(@MaxBytes(64) String scope, AccountId account, Hash person) implements Call<Void> {
        /** Rejects what is no scope. */
        public Enrol {
            OrderForms.requireRole(REGISTRAR, scope);
        }
    }

    /** Opens an order, and answers with its id. The signer must be enrolled and confirmed, and hold the office's role now. */
    @Label(in = "en", value = "Submit an order \"{signed.statement.kind}\" that {signed.signer} has prepared.")
    @Label(in = "nl", value = "Dien een opdracht \"{signed.statement.kind}\" in die {signed.signer} heeft voorbereid.")
    public record Prepare(Signed<PrepareOrder> signed) implements Call<Hash> {}

    /** Lets an order run. The signer must be confirmed, be another person than the preparer, and hold the approvers' role now. */
    @Label(in = "en", value = "Submit the approval of {signed.signer} for the order {signed.statement.order}.")
    @Label(in = "nl", value = "Dien de goedkeuring van {signed.signer} in voor de opdracht {signed.statement.order}.")
    public record Approve(Signed<ApproveOrder> signed) implements Call<Void> {}

    /** Ends an open order; steps that have run stay. The signer must be enrolled, and hold one of the office's roles now. */
    @AlwaysPossible
    @Label(in = "en", value = "Submit the rejection by {signed.signer} of the order {signed.statement.order}.")
    @Label(in = "nl", value = "Dien de afwijzing door {signed.signer} in van de opdracht {signed.statement.order}.")
    public record Reject(Signed<RejectOrder> signed) implements Call<Void> {}

    /**
     * Makes the next step of an approved order; {@link #runsOf} makes these. Any account may send it, in a transaction of its own.
     *
     * <p>It succeeds also when the step reverts. It reverts, and the step stays due, while a contract of the step is stopped
     * or the device of the preparer or the approver is withdrawn.
     *
     * @param index of the step, from 0
     * @param rest the hash of the steps after it; all zeros after the last
     */
    @Label(in = "en", value = "Carry out a step of the order {order}.")
    @Label(in = "nl", value = "Voer een stap van de opdracht {order} uit.")
    public record Run(Hash order, int index, Step step, Hash rest) implements Call<StepResult> {}

    /** How a step has ended: with the encoded answer to each call, or with a failure and no answers. */
    public record StepResult(List<Bytes> answers, Optional<StepFailure> failure) {}

    /** Why a step had no effect: the place of the call that reverted, from 0, and the reason as a receipt would have it. */
    public record StepFailure(
            int call,
            @MaxBytes(64) String contract,
            @MaxBytes(Outcome.MAX_CODE) String code,
            @MaxBytes(Outcome.MAX_VALUES) Bytes values) {
        /** For {@link ContractCodec#reason}. */
        public Outcome.Reverted reverted() {
            return new Outcome.Reverted(new ContractId(contract), code, values);
        }
    }

    /** How far an order is. Expiry is no state: see {@link Order#isOpenAt}. */
    public enum OrderState {
        /** It waits for a second person. */
        @Label(in = "en", value = "waits for approval")
        @Label(in = "nl", value = "wacht op goedkeuring")
        PREPARED,
        /** It has steps left to run. */
        @Label(in = "en", value = "approved")
        @Label(in = "nl", value = "goedgekeurd")
        APPROVED,
        /** All its steps have run; some may have failed. */
        @Label(in = "en", value = "carried out")
        @Label(in = "nl", value = "uitgevoerd")
        DONE,
        /** A person has ended it. */
        @Label(in = "en", value = "rejected")
        @Label(in = "nl", value = "afgewezen")
        REJECTED
    }

    /** Who has signed, and the time of the block that took the statement. */
    public record Signatory(AccountId account, Hash person, Instant at) {}

    /**
     * How far the steps of an order have run.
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

    /** An order, as the table {@code orders} keeps it for good. The first five fields are those of {@link PrepareOrder}. */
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
        /** Whether it has neither ended nor expired. */
        public boolean isOpenAt(Instant time) {
            return (state == OrderState.PREPARED || state == OrderState.APPROVED) && time.isBefore(expiresAt);
        }
    }

    /** The key of the tables {@code enrolments} and {@code devices}. */
    public record Enrolment(@MaxBytes(64) String scope, AccountId account) {}

    /** As whom an account is enrolled, by whom, and since when. */
    public record EnrolledAs(Hash person, AccountId registrar, Instant since) {}

    /** The key of the table {@code failures}. */
    public record StepOfOrder(Hash order, int index) {}

    /** The order with an id. */
    public record OrderOf(Hash order) implements Query<Optional<Order>> {}

    /** Why a step has failed; empty unless it has. */
    public record FailureOf(Hash order, int index) implements Query<Optional<StepFailure>> {}

    /** The person as whom an account is enrolled in exactly this scope. */
    public record PersonOf(@MaxBytes(64) String scope, AccountId account) implements Query<Optional<Hash>> {}

    /** The office of an account, from its first order on. */
    public record OfficeOf(AccountId account) implements Query<Optional<Office>> {}

    /** An account was bound to a person. */
    @Label(in = "en", value = "{sender} enrolled {account} as the person {person}.")
    @Label(in = "nl", value = "{sender} schreef {account} in als de persoon {person}.")
    public record Enrolled(@MaxBytes(64) String scope, AccountId account, Hash person) implements Event {}

    /** An order waits for approval. */
    @Label(in = "en", value = "The person {person} prepared the order {order} (\"{kind}\").")
    @Label(in = "nl", value = "De persoon {person} bereidde de opdracht {order} (\"{kind}\") voor.")
    public record OrderPrepared(
            Hash order, Office office, @MaxBytes(48) String kind, Hash person) implements Event {}

    /** An order may run. */
    @Label(in = "en", value = "The person {person} approved the order {order}.")
    @Label(in = "nl", value = "De persoon {person} keurde de opdracht {order} goed.")
    public record OrderApproved(Hash order, Hash person) implements Event {}

    /** No further step of an order runs. */
    @Label(in = "en", value = "The person {person} rejected the order {order}.")
    @Label(in = "nl", value = "De persoon {person} wees de opdracht {order} af.")
    public record OrderRejected(Hash order, Hash person) implements Event {}

    /** A step has taken effect; the events before this one in the receipt are its own. The order is done when none is left. */
    @Label(in = "en", value = "A step of the order {order} was carried out; {left} to go.")
    @Label(in = "nl", value = "Een stap van de opdracht {order} is uitgevoerd; nog {left} te gaan.")
    public record StepDone(Hash order, int index, int left, AccountId office) implements Event {}

    /** A step has reverted, and had no effect. The order goes on; it is done when none is left. */
    @Label(in = "en", value = "A step of the order {order} had no effect ({failure.code}); {left} to go.")
    @Label(in = "nl", value = "Een stap van de opdracht {order} had geen effect ({failure.code}); nog {left} te gaan.")
    public record StepFailed(Hash order, int index, int left, StepFailure failure) implements Event {}

    /** The call counts only as part of an order or of a proposal. */
    @Label(in = "en", value = "One person must prepare this, and another must approve it.")
    @Label(in = "nl", value = "Eén persoon moet dit voorbereiden, en een ander moet het goedkeuren.")
    public record NeedsApproval() implements Reason {}

    /** No registrar has bound the signer to a person in the office's scope. */
    @Label(in = "en", value = "{account} is not enrolled in \"{scope}\".")
    @Label(in = "nl", value = "{account} is niet ingeschreven in \"{scope}\".")
    public record NotEnrolled(@MaxBytes(64) String scope, AccountId account) implements Reason {}

    /** The account is bound to another person. */
    @Label(in = "en", value = "{account} is enrolled as another person.")
    @Label(in = "nl", value = "{account} is ingeschreven als een andere persoon.")
    public record AlreadyEnrolled(AccountId account) implements Reason {}

    /** The approver is the person who has prepared the order. */
    @Label(in = "en", value = "Another person than the preparer must approve.")
    @Label(in = "nl", value = "Een ander dan de voorbereider moet goedkeuren.")
    public record SamePerson() implements Reason {}

    /** No order has this id. */
    @Label(in = "en", value = "There is no order {order}.")
    @Label(in = "nl", value = "Er is geen opdracht {order}.")
    public record UnknownOrder(Hash order) implements Reason {}

    /** The approval names another office or hash than the order has, or the step is not the one that was approved. */
    @Label(in = "en", value = "This differs from what was prepared.")
    @Label(in = "nl", value = "Dit wijkt af van wat is voorbereid.")
    public record NotAsPrepared() implements Reason {}

    /** The order is not in the state that the call needs. */
    @Label(in = "en", value = "This is not possible now; the state of the order is: {state}.")
    @Label(in = "nl", value = "Dit kan nu niet; de status van de opdracht is: {state}.")
    public record WrongOrderState(OrderState state) implements Reason {}

    /** The order's time is over. */
    @Label(in = "en", value = "The order expired at {expiresAt}.")
    @Label(in = "nl", value = "De opdracht is verlopen op {expiresAt}.")
    public record OrderExpired(Instant expiresAt) implements Reason {}

    /** The order would stay open for longer than {@link #MAX_OPEN}. */
    @Label(in = "en", value = "An order expires within 30 days.")
    @Label(in = "nl", value = "Een opdracht verloopt binnen 30 dagen.")
    public record OpenTooLong() implements Reason {}

    /** The person or the office has as many open orders as it may. */
    @Label(in = "en", value = "There are {limit} open orders already. Finish or reject some first.")
    @Label(in = "nl", value = "Er staan al {limit} opdrachten open. Rond er eerst enkele af, of wijs ze af.")
    public record TooManyOrders(int limit) implements Reason {}

    /** The step has run already, or an earlier one has not. */
    @Label(in = "en", value = "It is not this step's turn; {next} steps have run.")
    @Label(in = "nl", value = "Deze stap is niet aan de beurt; er zijn {next} stappen geweest.")
    public record NotNextStep(int next) implements Reason {}

    /** On a ledger with members, an office acts only while its account is admitted. */
    @Label(in = "en", value = "The office's account {account} is not admitted.")
    @Label(in = "nl", value = "Het account {account} van het bureau is niet toegelaten.")
    public record OfficeNotAdmitted(AccountId account) implements Reason {}

    /** A {@link Run} stands in a proposal, or its transaction lists attachments. */
    @Label(in = "en", value = "A step needs a transaction of its own, without attachments.")
    @Label(in = "nl", value = "Een stap vraagt een eigen transactie, zonder bijlagen.")
    public record NeedsOwnTransaction() implements Reason {}

    /** The calls of a step have more events or longer answers together than a receipt holds. */
    @Label(in = "en", value = "The step has more than 63 events or 4,000 bytes of answers.")
    @Label(in = "nl", value = "De stap geeft meer dan 63 meldingen of 4.000 bytes antwoord.")
    public record StepTooLarge() implements Reason {}

    /** Has no settings. */
    public ApprovalsContract() {
        super(ID.name(), 1);
        labels("en", ApprovalsLabels.ENGLISH);
        labels("nl", ApprovalsLabels.DUTCH);
        StateMap<Hash, Order> orders = table("orders", Hash.class, Order.class);
        Enrolments enrolments = new Enrolments(table("enrolments", Enrolment.class, EnrolledAs.class));
        StateMap<StepOfOrder, StepFailure> failures = table("failures", StepOfOrder.class, StepFailure.class);
        StateMap<AccountId, Office> offices = table("offices", AccountId.class, Office.class);
        OrderBook book = new OrderBook(orders, table("open", OrderBook.Slot.class, Hash.class));
        DeviceRules devices = new DeviceRules(
                enrolments,
                table("devices", Enrolment.class, Device.class),
                lookup("vouchers", Enrolment.class, AccountId.class));
        SigningRules signing = new SigningRules(book, enrolments, devices, offices);
        act(Enrol.class, enrolments::enrol);
        act(Vouch.class, devices::vouch);
        act(Confirm.class, devices::confirm);
        act(AppointDevice.class, devices::appoint);
        act(WithdrawDevice.class, devices::withdraw);
        call(Prepare.class, signing::prepare);
        act(Approve.class, signing::approve);
        act(Reject.class, signing::reject);
        call(Run.class, new StepRules(book, devices, failures)::run);
        query(OrderOf.class, (of, state) -> orders.get(state, of.order()));
        query(FailureOf.class, (of, state) -> failures.get(state, new StepOfOrder(of.order(), of.index())));
        query(PersonOf.class, (of, state) -> enrolments.personOf(state, of.scope(), of.account()));
        query(
                IsConfirmed.class,
                (of, state) -> devices.deviceOf(state, of.scope(), of.account()).isPresent());
        query(OfficeOf.class, (of, state) -> offices.get(state, of.account()));
    }

    /** The hash that both persons sign. Throws {@link IllegalArgumentException} unless there are 1 to {@link #MAX_STEPS}. */
    public static Hash hashOf(List<Step> steps) {
        return OrderHashes.chainOf(steps).get(0);
    }

    /** The calls that carry out an order, for {@code AccountClient.callInOrder}. Throws as {@link #hashOf}. */
    public static List<Run> runsOf(Hash order, List<Step> steps) {
        return OrderHashes.runsOf(order, steps);
    }

    /** The calls of the step that a transaction asks for; none unless it is a {@link Run}. They may have had no effect. */
    public static List<Part> partsOf(Transaction body) {
        return runIn(body).map(run -> run.step().calls()).orElse(List.of());
    }

    /** The encoded answer to each of {@link #partsOf}; none unless the step has taken effect. */
    public static List<Bytes> answersOf(Transaction body, Outcome outcome) throws MalformedException {
        Optional<Run> run = runIn(body);
        return run.isPresent() && outcome instanceof Outcome.Succeeded succeeded
                ? CODEC.answer(run.get(), succeeded.result()).answers()
                : List.of();
    }

    private static Optional<Run> runIn(Transaction body) {
        try {
            return body.contract().equals(ID) && CODEC.call(body.call()) instanceof Run run
                    ? Optional.of(run)
                    : Optional.empty();
        } catch (MalformedException e) { // a block may have any bytes as a call
            return Optional.empty();
        }
    }
}
