package org.tallystick.contract.attachments;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.PublicKey;

/** The records of {@link AttachmentsContract}. Calls are for the organisation's controllers and the governors, unless they say otherwise. */
public abstract class AttachmentRecords extends RecordContract {
    /** The most attachments in an order, and the most items in an answer. */
    public static final int MAX_BATCH = 100;

    /** The most organisations that a node names in a {@link CheckIn}. */
    public static final int MAX_CONSENTS = 64;

    /** In {@link CheckIn#holdsFor}: the node holds for every organisation that names it. */
    public static final String EVERY_ORGANISATION = "*";

    /** The holders that must sign for a deposit. */
    static final int MIN_CUSTODIANS = 2;

    AttachmentRecords() {
        super("attachments", 1);
        labels("en", AttachmentsLabels.ENGLISH);
        labels("nl", AttachmentsLabels.DUTCH);
    }

    /**
     * Makes or changes a retention class.
     *
     * @param days the term, 1 to 40,000; counts from the registration of each later attachment, and never ends within
     *     the call-off period
     * @param callOffHours for how long an {@link Erase} waits and can be {@linkplain CallOff called off}, 0 to 720; with 0 it
     *     comes into force at once. After a reduction no order comes into force before the old period has passed once.
     * @param nodes asked to hold it; each is a holder only while it {@linkplain CheckIn consents}
     */
    @Label(
            in = "en",
            value = "Keep {dataClass.name} of {dataClass.organisation} for {days} days."
                    + " An erasure can be called off for {callOffHours} hours.")
    @Label(
            in = "nl",
            value = "Bewaar {dataClass.name} van {dataClass.organisation} {days} dagen."
                    + " Een wisopdracht is {callOffHours} uur in te trekken.")
    public record SetClass(
            DataClass dataClass,
            int days,
            int callOffHours,
            @MaxItems(8) List<PublicKey> nodes) implements Call<Void> {
        /** Checks the term and the period. */
        public SetClass {
            if (days < 1 || days > 40_000) {
                throw new IllegalArgumentException("a term has 1 to 40,000 days, not " + days);
            }
            if (callOffHours < 0 || callOffHours > 720) {
                throw new IllegalArgumentException("a call-off period has 0 to 720 hours, not " + callOffHours);
            }
        }
    }

    /** Lets those with a role in the organisation's scope read a class for a purpose. A time in the past ends that. */
    @Label(in = "en", value = "Let {grant.role} read {dataClass.name} for {grant.purpose} until {grant.until}.")
    @Label(in = "nl", value = "Laat {grant.role} {dataClass.name} lezen voor {grant.purpose} tot {grant.until}.")
    public record AllowReading(DataClass dataClass, ReadGrant grant) implements Call<Void> {}

    /**
     * Made by the ledger for each attachment in a call, with the record and class that the field asks for. It is undone if that
     * call reverts. Sent by anybody else, also in a batch or a proposal, it reverts with the code {@code only-for-the-ledger}.
     */
    public record Register(
            Deposit deposit,
            @MaxBytes(64) String kind,
            @MaxBytes(32) String className) implements Call<Void> {}

    /**
     * Orders all holders to erase; answers with the order's number. If the class has a call-off period, the order names
     * attachments of that class only, and is {@linkplain OrderStatus#PENDING pending} until the period has passed. An order of
     * the governors may name attachments that a controller's order names too, so that no controller can make it revert.
     */
    public record Erase(@MaxItems(MAX_BATCH) List<Hash> commitments) implements Call<Long> {}

    /** Cancels a pending order within its period. Also for the role {@code legal-hold}; an order of the governors only for them. */
    @Label(in = "en", value = "Call off erasure order {order}.")
    @Label(in = "nl", value = "Trek wisopdracht {order} in.")
    public record CallOff(long order) implements Call<Void> {}

    /**
     * Puts one pending order of an organisation into force if its period has passed, or else orders the erasure of what is past
     * its term, as far as one order goes. For any account; the organisation's holders send it by themselves.
     */
    public record Expire(@MaxBytes(64) String organisation) implements Call<Void> {}

    /** Moves the end of a term, as when a benefit has ended. A term cannot be shortened to end within the call-off period. */
    public record KeepUntil(Hash commitment, Instant until) implements Call<Void> {}

    /** Begins or ends a legal hold for a case. For the role {@code legal-hold} only; the reference must name no person. A new hold calls off pending orders. */
    public record SetHold(
            Hash commitment, @Published @MaxBytes(64) String reference, boolean frozen) implements Call<Void> {}

    /**
     * A node's statement, signed with its node key, of the store that it has and the organisations whose attachments it is
     * willing to hold. Only for a node that a class has named, which sends it by itself.
     *
     * @param store reverts with {@link StoreLost} if it is another store than the recorded one, or an older copy of that
     * @param lossDeclared the operator has declared the recorded store lost; receipts say so from then on
     * @param holdsFor names of organisations, or {@link #EVERY_ORGANISATION}; consent ends for those that are left out
     */
    @Label(in = "en", value = "Note this node's store, and that it holds attachments for {holdsFor}.")
    @Label(in = "nl", value = "Noteer de opslag van deze node, en dat die bijlagen bewaart voor {holdsFor}.")
    public record CheckIn(
            StoreMark store,
            boolean lossDeclared,
            @MaxItems(MAX_CONSENTS) List<@MaxBytes(64) String> holdsFor) implements Call<Void> {}

    /** A holder's signed word that it has carried out all orders up to one, named by its {@code turn} and {@code turnHash}. */
    @Label(in = "en", value = "Note that this node has carried out the first {upTo} erasure orders in force.")
    @Label(in = "nl", value = "Noteer dat deze node de eerste {upTo} geldende wisopdrachten heeft uitgevoerd.")
    public record Confirm(long upTo, Hash turnHash) implements Call<Void> {}

    /** A holder fixes the root of its log of readings for a past day, counted from 1970 in UTC; once. */
    public record AnchorLog(long day, LogRoot log) implements Call<Void> {}

    /** The entry of an attachment, also of an erased one. */
    public record EntryOf(Hash commitment) implements Query<Optional<Registration>> {}

    /** The entries in the order of their registration, from a number, counted from 0. */
    public record EntriesFrom(long number) implements Query<List<Registration>> {}

    /** The entries about a person, in the order of their commitments. */
    public record EntriesAbout(AccountId subject, Optional<Hash> after) implements Query<List<Registration>> {}

    /** The rules of a class. */
    public record RulesOf(DataClass dataClass) implements Query<ClassRules> {}

    /** The entry, if an account may read the attachment for a purpose; otherwise it reverts. */
    public record RequireReader(
            Hash commitment, AccountId reader, @MaxBytes(32) String purpose, Instant at)
            implements Query<Registration> {}

    /** An order with the confirmation of each holder. A proof of this answer is the receipt. */
    public record ReceiptOf(long order) implements Query<Optional<ErasureReceipt>> {}

    /** The root that a node's account has fixed for a day. */
    public record LogRootOf(AccountId node, long day) implements Query<Optional<LogRoot>> {}

    /** The order that came into force in a turn, counted from 1. */
    public record OrderInTurn(long turn) implements Query<Optional<ErasureOrder>> {}

    /** What the register has of a node's account. */
    public record DutiesOf(AccountId node) implements Query<Duties> {}

    /** The organisations that a node's account holds for, and for which an {@link Expire} has an effect at a time. */
    public record DueFor(AccountId node, Instant now) implements Query<List<String>> {}

    /** Who may read, why, and until when. */
    public record ReadGrant(
            @MaxBytes(32) String role,
            @Published @MaxBytes(32) String purpose,
            Instant until) {
        /** Checks that it names both. */
        public ReadGrant {
            if (role.isEmpty() || purpose.isEmpty()) {
                throw new IllegalArgumentException("a grant names a role and a purpose");
            }
        }
    }

    /** A node that holds a class, or did until a time. A former one keeps what it has until that is erased. */
    public record Custodian(PublicKey node, String organisation, Optional<Instant> until) {}

    /**
     * The rules of a class.
     *
     * @param days the term of new attachments
     * @param callOffHours for how long an order can be called off
     * @param holders nodes that are or were both named by the class and consenting
     * @param invited nodes that the class names, and that do not consent; they have no duties and get no new attachments
     * @param grants who may read
     */
    public record ClassRules(
            int days, int callOffHours, List<Custodian> holders, List<Custodian> invited, List<ReadGrant> grants) {
        /** The present holders, which get new attachments. */
        public List<Custodian> present() {
            return holders.stream().filter(holder -> holder.until().isEmpty()).toList();
        }

        /** Whether a node is a present holder. */
        public boolean isHeldBy(PublicKey node) {
            return present().stream().anyMatch(holder -> holder.node().equals(node));
        }

        /** Whether these nodes suffice: two, one of them of the responsible organisation; on a ledger of one node, that one. */
        public boolean isCustody(Collection<PublicKey> nodes, String responsible) {
            List<Custodian> signed = present().stream()
                    .filter(holder -> nodes.contains(holder.node()))
                    .toList();
            return signed.size() >= Math.min(MIN_CUSTODIANS, present().size() + invited.size())
                    && signed.stream().anyMatch(holder -> holder.organisation().equals(responsible));
        }
    }

    /** An attachment in the register, with its legal holds, its newer version, the number of the order in force that erases it, and those of pending ones. */
    public record Registration(
            Hash commitment,
            DepositTerms terms,
            Instant since,
            Instant until,
            List<String> holds,
            Optional<Hash> replacedBy,
            Optional<Long> erasure,
            List<Long> pendingOrders) {
        static Registration fresh(Hash commitment, DepositTerms terms, Instant since, Instant until) {
            return new Registration(
                    commitment, terms, since, until, List.of(), Optional.empty(), Optional.empty(), List.of());
        }

        Registration keptUntil(Instant end) {
            return new Registration(commitment, terms, since, end, holds, replacedBy, erasure, pendingOrders);
        }

        Registration withHolds(List<String> cases) {
            return new Registration(commitment, terms, since, until, cases, replacedBy, erasure, pendingOrders);
        }

        Registration withNewer(Hash newer) {
            return new Registration(commitment, terms, since, until, holds, Optional.of(newer), erasure, pendingOrders);
        }

        Registration withPendingOrders(List<Long> orders) {
            return new Registration(commitment, terms, since, until, holds, replacedBy, erasure, orders);
        }

        /** The first order that erased it stays. */
        Registration erasedBy(long order) {
            Optional<Long> first = erasure.or(() -> Optional.of(order));
            return new Registration(commitment, terms, since, until, holds, replacedBy, first, List.of());
        }
    }

    /** Who or what ordered an erasure. */
    public enum ErasureCause {
        @Label(in = "en", value = "the responsible organisation")
        @Label(in = "nl", value = "de verantwoordelijke organisatie")
        ORGANISATION,
        @Label(in = "en", value = "the end of the retention term")
        @Label(in = "nl", value = "het einde van de bewaartermijn")
        RETENTION,
        @Label(in = "en", value = "a decision of the governors")
        @Label(in = "nl", value = "een besluit van de bestuurders")
        MAJORITY
    }

    /** Where an order stands. Only an order in force is carried out. */
    public enum OrderStatus {
        @Label(in = "en", value = "pending")
        @Label(in = "nl", value = "in afwachting")
        PENDING,
        @Label(in = "en", value = "in force")
        @Label(in = "nl", value = "van kracht")
        IN_FORCE,
        @Label(in = "en", value = "called off")
        @Label(in = "nl", value = "ingetrokken")
        CALLED_OFF
    }

    /**
     * An erasure order.
     *
     * @param number counts the orders as they are given, from 1
     * @param cause who or what gave it
     * @param at when it was given
     * @param dueAt the end of its call-off period; equal to {@code at} without one
     * @param status where it stands
     * @param turn counts the orders as they come into force, from 1; 0 while this one is not in force
     * @param turnHash covers this order and all before it in force, so that no other history has it; zero without a turn
     * @param height of the block in which it got its status
     * @param heldSince no holder had one of its attachments before this time
     * @param commitments its attachments
     * @param holders every node that may have held one of them
     */
    public record ErasureOrder(
            long number,
            ErasureCause cause,
            Instant at,
            Instant dueAt,
            OrderStatus status,
            long turn,
            Hash turnHash,
            long height,
            Instant heldSince,
            List<Hash> commitments,
            List<Custodian> holders) {}

    /** A holder's confirmation: its time, its transaction, and when the holder had last declared a store lost. */
    public record Word(Instant at, Hash transaction, Optional<Instant> lastLoss) {}

    /**
     * A holder's part of a receipt.
     *
     * @param holder the node
     * @param word empty while it has not signed
     * @param loss when it declared the loss of a store that may have had the attachments; its confirmation does not cover that store
     */
    public record HolderWord(Custodian holder, Optional<Word> word, Optional<Instant> loss) {}

    /** How far an order has been carried out. */
    public record ErasureReceipt(ErasureOrder order, List<HolderWord> words) {
        /** The holders that have not confirmed; all of them unless the order is in force. */
        public List<Custodian> missing() {
            return words.stream()
                    .filter(part -> part.word().isEmpty())
                    .map(HolderWord::holder)
                    .toList();
        }

        /** The holders whose confirmation does not cover a store that they had lost. */
        public List<Custodian> withLoss() {
            return words.stream()
                    .filter(part -> part.loss().isPresent())
                    .map(HolderWord::holder)
                    .toList();
        }

        /** Whether the order is in force, and every holder has signed for every store that may have had the attachments. */
        public boolean isComplete() {
            return order.status() == OrderStatus.IN_FORCE
                    && missing().isEmpty()
                    && withLoss().isEmpty();
        }
    }

    /**
     * Identifies a node's store of attachments and its age.
     *
     * @param id random, chosen when the store is made
     * @param generation rises at each start and after new attachments, so that an older copy has a lower one
     */
    public record StoreMark(Hash id, long generation) {
        /** The mark of a node that has not made a store yet. */
        public static final StoreMark NONE = new StoreMark(Hash.ZERO, 0);

        /** The code with which an operator declares that this store, vault included, is gone for good. */
        public String lossCode() {
            return id.toHex().substring(0, 12);
        }

        /** Whether this is the recorded store or a later state of it, or nothing was recorded. */
        public boolean continues(StoreMark recorded) {
            return recorded.id.equals(Hash.ZERO) || (id.equals(recorded.id) && generation >= recorded.generation);
        }
    }

    /** The number of readings of a day, and the RFC 6962 root of their lines. */
    public record LogRoot(long readings, Hash root) {}

    /** The numbers of entries, orders given, and orders in force so far. */
    public record Totals(long entries, long orders, long turns) {}

    /**
     * What the register has of a node.
     *
     * @param totals of the register
     * @param confirmed the last turn that it has confirmed; empty unless a class has named it
     * @param store of its last {@link CheckIn}
     * @param holdsFor of its last {@link CheckIn}
     * @param revisions counts the changes that may have made it a holder of earlier entries
     */
    public record Duties(
            Totals totals, Optional<Long> confirmed, StoreMark store, List<String> holdsFor, long revisions) {}

    /** An order was given, and waits for the end of its call-off period. */
    @Label(in = "en", value = "Erasure order {order} can be called off until {dueAt}. Attachments: {count}.")
    @Label(in = "nl", value = "Wisopdracht {order} is in te trekken tot {dueAt}. Bijlagen: {count}.")
    public record ErasurePending(long order, Instant dueAt, int count) implements Event {}

    /** A pending order was cancelled, by a call or by a legal hold. */
    @Label(in = "en", value = "Erasure order {order} was called off.")
    @Label(in = "nl", value = "Wisopdracht {order} is ingetrokken.")
    public record ErasureCalledOff(long order) implements Event {}

    /** An attachment will be erased sooner than its term said. */
    @Label(in = "en", value = "The term of {commitment} was shortened to {until}.")
    @Label(in = "nl", value = "De bewaartermijn van {commitment} is verkort tot {until}.")
    public record TermShortened(Hash commitment, Instant until) implements Event {}

    /** Later attachments of a class will be kept for fewer days. */
    @Label(in = "en", value = "New attachments of {dataClass.name} are now kept for only {days} days.")
    @Label(in = "nl", value = "Nieuwe bijlagen van {dataClass.name} worden nog maar {days} dagen bewaard.")
    public record ClassTermShortened(DataClass dataClass, int days) implements Event {}

    /** Orders of a class will wait less. */
    @Label(in = "en", value = "The call-off period of {dataClass.name} was shortened to {hours} hours.")
    @Label(in = "nl", value = "De intrektermijn van {dataClass.name} is verkort tot {hours} uur.")
    public record CallOffShortened(DataClass dataClass, int hours) implements Event {}

    /** The sender's operator has declared its store of attachments lost. */
    @Label(in = "en", value = "The node with the account {node} has lost its store of attachments.")
    @Label(in = "nl", value = "De node met het account {node} is zijn opslag van bijlagen kwijt.")
    public record LossDeclared(AccountId node) implements Event {}

    /** An order has come into force. */
    @Label(in = "en", value = "Erasure order {order} was given by {cause}. Attachments: {count}.")
    @Label(in = "nl", value = "Wisopdracht {order} is gegeven door {cause}. Bijlagen: {count}.")
    public record ErasureOrdered(long order, ErasureCause cause, int count) implements Event {}

    /** No {@link SetClass} has been made. */
    @Label(in = "en", value = "{dataClass.organisation} has no retention class {dataClass.name}.")
    @Label(in = "nl", value = "{dataClass.organisation} heeft geen bewaarklasse {dataClass.name}.")
    public record UnknownClass(DataClass dataClass) implements Reason {}

    /** A class names too few nodes, or too few of its holders have signed for a deposit. */
    @Label(in = "en", value = "This needs two members' nodes as holders, one of the responsible organisation.")
    @Label(in = "nl", value = "Hiervoor zijn twee nodes van leden nodig, een van de verantwoordelijke organisatie.")
    public record NoCustody() implements Reason {}

    /** The terms do not fit the call. */
    @Label(in = "en", value = "The attachment is too old, or of another sender or kind.")
    @Label(in = "nl", value = "De bijlage is te oud, of van een andere afzender of soort.")
    public record WrongDeposit() implements Reason {}

    /** The old version is already replaced, or has another record, class or subject. */
    @Label(in = "en", value = "Only the newest version of the same kind, class and person can be replaced.")
    @Label(in = "nl", value = "Alleen de nieuwste versie van dezelfde soort, klasse en persoon is te vervangen.")
    public record CannotReplace() implements Reason {}

    /** No final call has named the attachment. */
    @Label(in = "en", value = "There is no attachment {commitment}.")
    @Label(in = "nl", value = "Er is geen bijlage {commitment}.")
    public record UnknownAttachment(Hash commitment) implements Reason {}

    /** An order in force names the attachment. */
    @Label(in = "en", value = "This was erased by order {order}.")
    @Label(in = "nl", value = "Dit is gewist door opdracht {order}.")
    public record AlreadyErased(long order) implements Reason {}

    /** A pending order names the attachment. */
    @Label(in = "en", value = "Order {order} erases this already, unless it is called off.")
    @Label(in = "nl", value = "Opdracht {order} wist dit al, tenzij die wordt ingetrokken.")
    public record AlreadyOrdered(long order) implements Reason {}

    /** An {@link Erase} names several classes, and one of them has a call-off period. */
    @Label(in = "en", value = "An order that can be called off names attachments of one class only.")
    @Label(in = "nl", value = "Een opdracht die in te trekken is, noemt bijlagen van maar één klasse.")
    public record MixedClasses() implements Reason {}

    /** The order is not pending, its period is over, or it is the governors' and the sender is not. */
    @Label(in = "en", value = "Order {order} is not pending, or this account cannot call it off.")
    @Label(in = "nl", value = "Opdracht {order} is niet in afwachting, of dit account kan die niet intrekken.")
    public record CannotCallOff(long order) implements Reason {}

    /** {@link KeepUntil} would end a term within the call-off period. */
    @Label(in = "en", value = "The call-off period lets this term end on {earliest} at the earliest.")
    @Label(in = "nl", value = "Door de intrektermijn kan deze bewaartermijn niet eindigen voor {earliest}.")
    public record TooSoon(Instant earliest) implements Reason {}

    /** A {@link CheckIn} shows another or an older store, and declares no loss. */
    @Label(
            in = "en",
            value = "This node had another or a newer store of attachments. Its operator must declare the loss.")
    @Label(
            in = "nl",
            value = "Deze node had een andere of nieuwere opslag van bijlagen. De beheerder moet het verlies melden.")
    public record StoreLost() implements Reason {}

    /** A legal hold forbids the erasure. */
    @Label(in = "en", value = "{commitment} is frozen for the legal case {reference}, and cannot be erased.")
    @Label(in = "nl", value = "{commitment} is bevroren voor de rechtszaak {reference} en kan niet worden gewist.")
    public record UnderLegalHold(
            Hash commitment, @MaxBytes(64) String reference) implements Reason {}

    /** No grant covers the reader and purpose, or the term is over. */
    @Label(in = "en", value = "This account may not read this for the purpose {purpose}, or no longer.")
    @Label(in = "nl", value = "Dit account mag dit niet of niet meer lezen voor het doel {purpose}.")
    public record MayNotRead(@MaxBytes(32) String purpose) implements Reason {}

    /** No class names the sending node, or its {@link Confirm} or {@link AnchorLog} has a turn or day that this ledger lacks. */
    @Label(in = "en", value = "Only a holder can say this, about an order that exists or once about a past day.")
    @Label(in = "nl", value = "Alleen een houder kan dit zeggen, over een bestaande opdracht of een voorbije dag.")
    public record WrongWord() implements Reason {}

    /** Too many holders, grants or holds, or an empty order. */
    @Label(in = "en", value = "This list has 1 to {max} items.")
    @Label(in = "nl", value = "Deze lijst heeft 1 tot {max} regels.")
    public record OutOfBounds(int max) implements Reason {}
}
