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

    AttachmentRecords() {
        super("attachments", 1);
    }

    /** Makes or changes a retention class. The days count from the registration of each later attachment. */
    @Label(in = "en", value = "Keep {dataClass.name} of {dataClass.organisation} for {days} days.")
    @Label(in = "nl", value = "Bewaar {dataClass.name} van {dataClass.organisation} {days} dagen.")
    public record SetClass(
            DataClass dataClass, int days, @MaxItems(8) List<PublicKey> nodes) implements Call<Void> {
        /** Checks the term. */
        public SetClass {
            if (days < 1 || days > 40_000) {
                throw new IllegalArgumentException("a term has 1 to 40,000 days, not " + days);
            }
        }
    }

    /** Lets those with a role in the organisation's scope read a class for a purpose. A time in the past ends that. */
    @Label(in = "en", value = "Let {grant.role} read {dataClass.name} for {grant.purpose} until {grant.until}.")
    @Label(in = "nl", value = "Laat {grant.role} {dataClass.name} lezen voor {grant.purpose} tot {grant.until}.")
    public record AllowReading(DataClass dataClass, ReadGrant grant) implements Call<Void> {}

    /** Made by the ledger for each attachment in a call, with the record and class that the field asks for. */
    public record Register(
            Deposit deposit,
            @MaxBytes(64) String kind,
            @MaxBytes(32) String className) implements Call<Void> {}

    /** Orders all holders to erase; answers with the order's number. */
    public record Erase(@MaxItems(MAX_BATCH) List<Hash> commitments) implements Call<Long> {}

    /** Orders the erasure of what is past its term, as far as one order goes. For any account; holders send it by themselves. */
    public record Expire() implements Call<Void> {}

    /** Moves the end of a term, as when a benefit has ended. */
    public record KeepUntil(Hash commitment, Instant until) implements Call<Void> {}

    /** Begins or ends a legal hold for a case. For the role {@code legal-hold} only; the reference must name no person. */
    public record SetHold(
            Hash commitment, @Published @MaxBytes(64) String reference, boolean frozen) implements Call<Void> {}

    /** A holder's word, signed with its node key, that it has carried out all orders up to a number. */
    @Label(in = "en", value = "Note that this node has carried out the erasure orders up to {upTo}.")
    @Label(in = "nl", value = "Noteer dat deze node de wisopdrachten tot en met {upTo} heeft uitgevoerd.")
    public record Confirm(long upTo) implements Call<Void> {}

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

    /** An order with the word of each holder. A proof of this answer is the receipt. */
    public record ReceiptOf(long order) implements Query<Optional<ErasureReceipt>> {}

    /** The root that a node's account has fixed for a day. */
    public record LogRootOf(AccountId node, long day) implements Query<Optional<LogRoot>> {}

    /** What a node's account has to do at a time. */
    public record DutiesOf(AccountId node, Instant now) implements Query<Duties> {}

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

    /** Term, holders and readers of a class. */
    public record ClassRules(int days, List<Custodian> holders, List<ReadGrant> grants) {
        /** Those that get new attachments. */
        public List<Custodian> present() {
            return holders.stream().filter(one -> one.until().isEmpty()).toList();
        }

        /** Whether a node is one of them. */
        public boolean isHeldBy(PublicKey node) {
            return present().stream().anyMatch(one -> one.node().equals(node));
        }

        /** Whether these nodes suffice: two, one of them of the responsible organisation; on a ledger of one node, that one. */
        public boolean isCustody(Collection<PublicKey> nodes, String responsible) {
            List<Custodian> signed =
                    present().stream().filter(one -> nodes.contains(one.node())).toList();
            return signed.size() >= Math.min(2, present().size())
                    && signed.stream().anyMatch(one -> one.organisation().equals(responsible));
        }
    }

    /** An attachment in the register, with its legal holds, its newer version, and the number of the order that erased it. */
    public record Registration(
            Hash commitment,
            DepositTerms terms,
            Instant since,
            Instant until,
            List<String> holds,
            Optional<Hash> replacedBy,
            Optional<Long> erasure) {}

    /** Who or what ordered an erasure. */
    public enum ErasureCause {
        @Label(in = "en", value = "the responsible organisation")
        @Label(in = "nl", value = "de verantwoordelijke organisatie")
        ORGANISATION,
        @Label(in = "en", value = "the end of the retention term")
        @Label(in = "nl", value = "het einde van de bewaartermijn")
        RETENTION,
        @Label(in = "en", value = "a majority of the governors")
        @Label(in = "nl", value = "een meerderheid van de bestuurders")
        MAJORITY
    }

    /** An order, with every node that may have held one of its attachments. */
    public record ErasureOrder(
            long number,
            ErasureCause cause,
            Instant at,
            long height,
            List<Hash> commitments,
            List<Custodian> holders) {}

    /** When and by which transaction a holder said that it has erased. */
    public record Word(Instant at, Hash transaction) {}

    /** A holder with its word, unless that is missing. */
    public record HolderWord(Custodian holder, Optional<Word> word) {}

    /** How far an order has been carried out. */
    public record ErasureReceipt(ErasureOrder order, List<HolderWord> words) {
        /** The holders that have not given their word. */
        public List<Custodian> missing() {
            return words.stream()
                    .filter(one -> one.word().isEmpty())
                    .map(HolderWord::holder)
                    .toList();
        }
    }

    /** The number of readings of a day, and the RFC 6962 root of their lines. */
    public record LogRoot(long readings, Hash root) {}

    /** The numbers of entries, orders and changes of holders so far. */
    public record Totals(long entries, long orders, long revisions) {}

    /** The totals; the last order that the node has confirmed, if it is a holder; and whether a term is over. */
    public record Duties(Totals totals, Optional<Long> confirmed, boolean due) {}

    /** An erasure was ordered. */
    @Label(in = "en", value = "Erasure order {order} was given by {cause}. Attachments: {count}.")
    @Label(in = "nl", value = "Wisopdracht {order} is gegeven door {cause}. Bijlagen: {count}.")
    public record ErasureOrdered(long order, ErasureCause cause, int count) implements Event {}

    /** No {@link SetClass} has been made. */
    @Label(in = "en", value = "{dataClass.organisation} has no retention class {dataClass.name}.")
    @Label(in = "nl", value = "{dataClass.organisation} heeft geen bewaarklasse {dataClass.name}.")
    public record UnknownClass(DataClass dataClass) implements Reason {}

    /** Of a class or a deposit. */
    @Label(in = "en", value = "This needs two members' nodes as holders, one of the responsible organisation.")
    @Label(in = "nl", value = "Hiervoor zijn twee nodes van leden nodig, een van de verantwoordelijke organisatie.")
    public record NoCustody() implements Reason {}

    /** The terms do not fit the call. */
    @Label(in = "en", value = "The attachment is too old, or of another sender or kind.")
    @Label(in = "nl", value = "De bijlage is te oud, of van een andere afzender of soort.")
    public record WrongDeposit() implements Reason {}

    /** Of a rectification. */
    @Label(in = "en", value = "Only the newest version of the same kind, class and person can be replaced.")
    @Label(in = "nl", value = "Alleen de nieuwste versie van dezelfde soort, klasse en persoon is te vervangen.")
    public record CannotReplace() implements Reason {}

    /** No final call has named it. */
    @Label(in = "en", value = "There is no attachment {commitment}.")
    @Label(in = "nl", value = "Er is geen bijlage {commitment}.")
    public record UnknownAttachment(Hash commitment) implements Reason {}

    /** It is gone. */
    @Label(in = "en", value = "This was erased by order {order}.")
    @Label(in = "nl", value = "Dit is gewist door opdracht {order}.")
    public record AlreadyErased(long order) implements Reason {}

    /** It is frozen. */
    @Label(in = "en", value = "{commitment} is frozen for the legal case {reference}, and cannot be erased.")
    @Label(in = "nl", value = "{commitment} is bevroren voor de rechtszaak {reference} en kan niet worden gewist.")
    public record UnderLegalHold(
            Hash commitment, @MaxBytes(64) String reference) implements Reason {}

    /** No grant covers it, or the term is over. */
    @Label(in = "en", value = "This account may not read this for the purpose {purpose}, or no longer.")
    @Label(in = "nl", value = "Dit account mag dit niet of niet meer lezen voor het doel {purpose}.")
    public record MayNotRead(@MaxBytes(32) String purpose) implements Reason {}

    /** Of {@link Confirm} and {@link AnchorLog}. */
    @Label(in = "en", value = "Only a holder can say this, about an order that exists or once about a past day.")
    @Label(in = "nl", value = "Alleen een houder kan dit zeggen, over een bestaande opdracht of een voorbije dag.")
    public record WrongWord() implements Reason {}

    /** Too many holders, grants or holds, or an empty order. */
    @Label(in = "en", value = "This list has 1 to {max} items.")
    @Label(in = "nl", value = "Deze lijst heeft 1 tot {max} regels.")
    public record OutOfBounds(int max) implements Reason {}
}
