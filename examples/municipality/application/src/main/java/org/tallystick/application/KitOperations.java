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

/** Built-in operations of every application, and their responses. Lists are sorted newest first, with 50 items per page. */
public final class KitOperations {
    private KitOperations() {}

    /** Requests the parameters that a client needs to sign a write. Open to any key. */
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

    /** Requests the names of staff keys, and the titles of listed dossiers whose id is an account. Used by the block explorer. */
    public record AccountNames(@MaxItems(100) List<AccountId> accounts) implements Read<List<AccountName>> {}

    /** An account that has a name. */
    public record AccountName(AccountId account, String name) {}

    /**
     * The body of a write.
     *
     * @param body the operation's JSON
     * @param salt random; prevents guessing the body from its on-chain hash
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
        /** Returns the intent that the caller signs. */
        public Intent intent(String organisation, String operation) {
            Bytes text = Bytes.utf8(body);
            byte[] salted = Arrays.copyOf(salt.toArray(), Hash.SIZE + text.size());
            text.copyTo(salted, Hash.SIZE);
            return new Intent(organisation, operation, Sha256.hash(salted), number, validUntil, Optional.empty());
        }

        /** Omits the body, which must not be logged. */
        @Override
        public String toString() {
            return "write " + number;
        }
    }

    /**
     * Lists the signed orders that match all given filters.
     *
     * @param open true for open orders, false for finished ones
     * @param person the preparer, approver or rejecter
     * @param dossier a dossier of which the order adopted a version
     * @param from the earliest preparation time, inclusive
     * @param until the latest preparation time, exclusive
     * @param before the {@code next} cursor of the previous page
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
        /** Requests the first page of all orders, or of open orders only. */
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

    /** A page of orders, with the cursor for the next page. */
    public record OrderPage(List<Summary> orders, Optional<Hash> next) {}

    /** Requests the caller's {@link WorkQueue}. */
    public record ListPendingTasks() implements Read<List<PendingTask>> {}

    /** Requests the status of an order or draft. Cheap enough to poll during execution. */
    public record OrderStanding(Hash order) implements Read<Summary> {}

    /** Requests an overview of an order or draft. */
    public record ShowOrder(Hash order) implements Read<OrderView> {}

    /**
     * An overview derived from an order's calls.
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

    /** The number of times an order makes a given call, and the totals of its amounts. */
    public record CallTotal(String contract, String name, int count, List<AmountSum> sums) {}

    /** The total of a field in one unit, as a decimal integer; the unit is empty if the contract declares none. */
    public record AmountSum(String field, String unit, String sum) {}

    /**
     * Lists an order's steps in sequence, starting at an index.
     *
     * @param call selects steps that make a call with this name
     * @param field selects steps that change this entry of {@link OrderView#changedFields}
     * @param failed if true, selects steps that reverted
     */
    public record ShowSteps(
            Hash order, int from, Optional<String> call, Optional<String> field, Optional<Boolean> failed)
            implements Read<StepPage> {
        /** Without a filter. */
        public static ShowSteps of(Hash order, int from) {
            return new ShowSteps(order, from, Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** A page of steps, with the start index of the next page. */
    public record StepPage(List<StepView> steps, Optional<Integer> next) {}

    /** A step. It has taken effect if it has run and has no failure. */
    public record StepView(int index, List<CallView> calls, boolean hasRun, Optional<FailureView> failure) {}

    /**
     * A call within a step.
     *
     * @param name empty if no schema describes the bytes
     * @param value the call as serialized by the gateway
     * @param change present if the call adopts a draft
     */
    public record CallView(
            String contract, Bytes call, String name, Optional<Object> value, Optional<VersionChange> change) {}

    /** Why a step reverted: the index of the call, and the contract's reason with its message by language. */
    public record FailureView(int call, String reason, Map<String, String> text) {}

    /** Returns an order's encoded steps from an index, so that a client can compute their hash. A page holds about 1 MiB. */
    public record OrderCalls(Hash order, int from) implements Read<CallPage> {}

    /** A page of encoded steps, with the start index of the next page. */
    public record CallPage(List<ApprovalsContract.Step> steps, Optional<Integer> next) {}

    /** Relays the preparer's signature of a draft. */
    public record SubmitOrder(Signed<ApprovalsContract.PrepareOrder> signed) implements Write<Void> {}

    /** Relays an approval. The service then executes the order. */
    public record SubmitApproval(Signed<ApprovalsContract.ApproveOrder> signed) implements Write<Void> {}

    /** Relays a rejection. */
    public record SubmitRejection(Signed<ApprovalsContract.RejectOrder> signed) implements Write<Void> {}

    /**
     * Lists the journal entries that match all given filters.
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

    /** A page of entries, with the cursor for the next page. */
    public record JournalPage(List<EntryView> entries, Optional<Long> next) {}

    /**
     * An entry of the journal.
     *
     * @param isWrite whether the key has signed it; reads are self-reported by the service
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

    /** A dossier and the version filed for it; version 0 means that it was only read. */
    public record TouchView(Hash id, int version) {}

    /**
     * Requests the diff between a version and its predecessor. A private kind has content here only if it
     * {@linkplain Dossiers.Kind#showsChanges() opts in}.
     */
    public record ShowChange(Hash dossier, int version) implements Read<VersionChange> {}

    /** Whether a version's content can be shown. */
    public enum Visibility {
        /** It is shown. */
        SHOWN,
        /** This node or this caller may not read it. */
        PRIVATE,
        /** It is erased or expired. */
        ERASED
    }

    /**
     * The differences between a version and the one it replaces. If the replaced version is erased, all fields count as new.
     *
     * @param title the kind's first searchable text, such as a name
     * @param order the order that adopted the version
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
