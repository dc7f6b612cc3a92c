package org.tallystick.examples.municipality.families;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.lists.ColumnMapping;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.ListFile.ListLayout;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/** Officers' operations on uploaded lists, and their responses. See {@code docs/families.md}. */
public final class ListOperations {
    private ListOperations() {}

    /**
     * A file, and how to read it. The server keeps no list.
     *
     * @param sheet counted from 0; by default the one whose headings fit best
     * @param mapping by default the suggested one
     * @param schemes those in which the listed people get rights
     */
    public record Upload(
            Blob file,
            Optional<Integer> sheet,
            Optional<ColumnMapping> mapping,
            @MaxItems(8) List<Scheme> schemes) {}

    /** Shows the first lines of a file, and suggests its columns. */
    public record InspectList(Blob file, Optional<Integer> sheet) implements Operation.Read<ListLayout> {}

    /**
     * Dry run of an import. It is a write operation because it can outlast the gateway's timeout, and a retried write joins the
     * one in flight.
     */
    public record PreviewList(Upload upload) implements Operation.Write<ListPreview> {}

    /** Prepares one order for what a list adds or changes. Repeating or resuming a list is the same as uploading it. */
    public record ImportList(Upload upload) implements Operation.Write<Draft> {}

    /**
     * What a list would do.
     *
     * @param postponed the families that do not fit into one order; the next upload of the same list takes them
     * @param alreadyIssued the rights that the listed people have already
     */
    public record ListPreview(
            int newFamilies,
            int changedFamilies,
            int postponed,
            int alreadyIssued,
            List<SchemeTotal> totals,
            List<ListChange> changes,
            List<Remark> remarks) {
        /** The new rights in all schemes. */
        public int grants() {
            return totals.stream().mapToInt(SchemeTotal::grants).sum();
        }
    }

    /** The new rights in one scheme, their worth, and the cents that its budget still allows. */
    public record SchemeTotal(Scheme scheme, int grants, long cents, long room) {}

    /** What a {@link ListChange} is about. */
    public enum Aspect {
        NEW_FAMILY,
        NEW_MEMBER,
        NAME,
        BORN,
        ADDRESS,
        IBAN,
        INCOME
    }

    /** One value before and after; {@code before} is empty for what is new. */
    public record ListChange(int line, String clientNumber, String name, Aspect aspect, String before, String after) {}

    /**
     * A validation message for a row.
     *
     * @param line counted as in a spreadsheet
     * @param detail such as the other line, the other client number, or the title of the scheme; or empty
     */
    public record Remark(
            int line, String clientNumber, String name, Finding finding, String detail, boolean isLeftOut) {}

    /** Dry run of an undo. A write operation for the same reason as {@link PreviewList}. */
    public record PreviewUndo(Hash order) implements Operation.Write<UndoPreview> {}

    /** Prepares the order that undoes a list, as far as nothing was spent or changed since. */
    public record UndoList(Hash order) implements Operation.Write<Draft> {}

    /** The rights that are lowered, the cents that return to the budgets, the dossiers that are set back, and what stays. */
    public record UndoPreview(int rights, long cents, int families, List<Remnant> remnants) {}

    /** Why a part of a list cannot be undone. */
    public enum Hindrance {
        /** Money is spent or reserved. */
        SPENT,
        /** The right has been raised since. */
        RAISED,
        /** The dossier has a later version, or is erased. */
        CHANGED,
        /** The scheme has ended. */
        ENDED
    }

    /** A part of a list that stays. Number and name are empty for a family that is erased. */
    public record Remnant(String clientNumber, String name, Hindrance hindrance, long cents) {}
}
