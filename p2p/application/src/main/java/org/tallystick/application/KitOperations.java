package org.tallystick.application;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Operation.Read;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Signed;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.TransactionSignature;

/** The operations that every application has, with their answers. Lists have the newest first, and 50 items a page. */
public final class KitOperations {
    private KitOperations() {}

    /** What a client needs to sign a write. For anyone. */
    public record AboutKit() implements Read<KitFacts> {}

    /**
     * See {@link Kit}.
     *
     * @param writes the names of the operations that need a signature
     * @param staff the caller, if enrolled
     */
    public record KitFacts(
            String organisation,
            String responsible,
            AccountId service,
            Instant now,
            List<String> writes,
            Optional<Staff> staff) {}

    /** The names of staff keys, and the titles of listed dossiers whose id is an account. For the ledger's page. */
    public record AccountNames(@MaxItems(100) List<AccountId> accounts) implements Read<List<AccountName>> {}

    /** An account that has a name. */
    public record AccountName(AccountId account, String name) {}

    /**
     * The body of a write.
     *
     * @param body the operation's JSON
     * @param salt random; it keeps the ledger's hash of the body from being guessed
     * @param number random; with the key it identifies the request
     * @param validUntil at most ten minutes ahead
     * @param signatures over the {@link Intent}
     */
    public record SignedWrite(
            String body,
            Hash salt,
            long number,
            Instant validUntil,
            @MaxItems(16) List<TransactionSignature> signatures) {
        /** What the caller signs. */
        public Intent intent(String organisation, String operation) {
            Bytes text = Bytes.utf8(body);
            byte[] salted = Arrays.copyOf(salt.toArray(), Hash.SIZE + text.size());
            text.copyTo(salted, Hash.SIZE);
            return new Intent(organisation, operation, Sha256.hash(salted), number, validUntil, Optional.empty());
        }

        /** Without the body, which must not reach a log. */
        @Override
        public String toString() {
            return "write " + number;
        }
    }

    /**
     * Signed orders. All given filters must hold.
     *
     * @param open only those that have not ended, or only those that have
     * @param person has prepared, approved or rejected it
     * @param dossier has got a version by it
     * @param from it was prepared at this time or later
     * @param until it was prepared before this time
     * @param before the {@code next} of the page before
     */
    public record ListOrders(
            Optional<Boolean> open,
            Optional<@MaxBytes(48) String> kind,
            Optional<Hash> person,
            Optional<Hash> dossier,
            Optional<Instant> from,
            Optional<Instant> until,
            Optional<Hash> before)
            implements Read<OrderPage> {
        /** The first page of all orders, or of those that have not ended. */
        public static ListOrders first(boolean onlyOpen) {
            Optional<Boolean> open = onlyOpen ? Optional.of(true) : Optional.empty();
            return new ListOrders(
                    open,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /** Some orders, and where to continue. */
    public record OrderPage(List<Summary> orders, Optional<Hash> next) {}

    /** How far an order or a draft is. Cheap enough to ask while it runs. */
    public record OrderStanding(Hash order) implements Read<Summary> {}

    /** An order or a draft, summed up. */
    public record ShowOrder(Hash order) implements Read<OrderView> {}

    /**
     * All that follows from an order's calls.
     *
     * @param hasCalls false if the service does not have them; then all lists are empty, and nobody should approve it
     * @param number what its preparer signs as the statement's number; only for a draft
     * @param created the dossiers that get their first version
     * @param changed the dossiers that get a later one
     * @param changedFields how many of the latter differ in each field, such as {@code children[].name}
     */
    public record OrderView(
            Summary summary,
            boolean hasCalls,
            Optional<Long> number,
            List<CallTotal> totals,
            int created,
            int changed,
            Map<String, Integer> changedFields,
            List<Note> notes) {}

    /** How often an order makes one call, and the sums of its amounts. */
    public record CallTotal(String contract, String name, int count, List<AmountSum> sums) {}

    /** The sum of a field in one unit, as a whole number in decimal; the unit is empty if the contract gives none. */
    public record AmountSum(String field, String unit, String sum) {}

    /**
     * Steps of an order in their sequence, from an index.
     *
     * @param call only those that make a call with this name
     * @param field only those that change this one of {@link OrderView#changedFields}
     * @param failed only those that have reverted, if true
     */
    public record ShowSteps(
            Hash order, int from, Optional<String> call, Optional<String> field, Optional<Boolean> failed)
            implements Read<StepPage> {
        /** Without a filter. */
        public static ShowSteps of(Hash order, int from) {
            return new ShowSteps(order, from, Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** Some steps, and the index from which to continue. */
    public record StepPage(List<StepView> steps, Optional<Integer> next) {}

    /** A step. It has taken effect if it has run and has no failure. */
    public record StepView(int index, List<CallView> calls, boolean hasRun, Optional<FailureView> failure) {}

    /**
     * A call of a step.
     *
     * @param name empty if no schema describes the bytes
     * @param value as the gateway writes it
     * @param change if it adopts a draft
     */
    public record CallView(
            String contract, Bytes call, String name, Optional<Object> value, Optional<VersionChange> change) {}

    /** Why a step has reverted: the place of the call, and the contract's reason, with its sentence by language. */
    public record FailureView(int call, String reason, Map<String, String> text) {}

    /** The bytes of an order's steps from an index, for a client that computes their hash. A page has about 1 MiB of them. */
    public record OrderCalls(Hash order, int from) implements Read<CallPage> {}

    /** Some steps, and the index from which to continue. */
    public record CallPage(List<ApprovalsContract.Step> steps, Optional<Integer> next) {}

    /** Relays the preparer's signature of a draft. */
    public record SubmitOrder(Signed<ApprovalsContract.PrepareOrder> signed) implements Write<Void> {}

    /** Relays an approval. The service then carries the order out. */
    public record SubmitApproval(Signed<ApprovalsContract.ApproveOrder> signed) implements Write<Void> {}

    /** Relays a rejection. */
    public record SubmitRejection(Signed<ApprovalsContract.RejectOrder> signed) implements Write<Void> {}

    /**
     * The journal. All given filters must hold.
     *
     * @param from at this time or later
     * @param until before this time
     * @param before the {@code next} of the page before
     */
    public record ListJournal(
            Optional<Hash> person,
            Optional<Hash> dossier,
            Optional<String> operation,
            Optional<Instant> from,
            Optional<Instant> until,
            Optional<Long> before)
            implements Read<JournalPage> {
        /** The first page of all entries, or of those about a dossier. */
        public static ListJournal first(Optional<Hash> dossier) {
            return new ListJournal(
                    Optional.empty(), dossier, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** Some entries, and where to continue. */
    public record JournalPage(List<EntryView> entries, Optional<Long> next) {}

    /**
     * An entry of the journal.
     *
     * @param isWrite whether the key has signed it; a reading stands on the service's word
     * @param transaction has the entry, and the first calls that the service made for it
     * @param order that it has drafted, signed or rejected
     * @param dossiers the first 20 of {@code dossierCount}, or the one that was asked for
     */
    public record EntryView(
            long number,
            Instant at,
            AccountId key,
            Optional<Staff> staff,
            String operation,
            boolean isWrite,
            Hash transaction,
            Optional<Hash> order,
            int dossierCount,
            List<TouchView> dossiers) {}

    /** A dossier that was given a version, or only seen if that is 0. */
    public record TouchView(Hash id, int version) {}

    /** Before and after of a version. */
    public record ShowChange(Hash dossier, int version) implements Read<VersionChange> {}

    /** Whether a version's content can be shown. */
    public enum Visibility {
        /** It is shown. */
        SHOWN,
        /** This node may not read it. */
        PRIVATE,
        /** It is erased, or past its term. */
        ERASED
    }

    /**
     * How a version differs from the one that it replaces. If that is erased, all fields count as new.
     *
     * @param title the first searchable text of the kind, such as a name
     * @param order that has adopted it
     */
    public record VersionChange(
            Hash dossier,
            int version,
            Stage stage,
            Visibility visibility,
            Optional<String> kind,
            Optional<String> title,
            boolean isNew,
            Optional<Hash> order,
            List<FieldChange> fields) {}

    /** A field such as {@code children[1].name}, with its values as plain JSON. */
    public record FieldChange(String path, Optional<Object> before, Optional<Object> after) {}
}
