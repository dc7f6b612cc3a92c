package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.care.CareLines;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.LineKind;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Dispatches to the {@link LineKind} of each work statement, for one request or task round. Not thread-safe. */
final class LineKinds {
    private final List<LineKind> kinds;
    private final Set<String> unreachable = new HashSet<>();

    /** The first matching kind provides a work statement's lines. Timesheets match everything, so they come last. */
    LineKinds(Organisation organisation, WorkRows rows) {
        this.kinds = List.of(new CareLines(organisation), new TimesheetLines(organisation, rows));
    }

    /** A supplier's node that failed to respond is not queried again. */
    Optional<LineFault> faultOf(WorkRow work) {
        try {
            return unreachable.contains(work.host())
                    ? Optional.of(LineFault.UNREACHABLE)
                    : kindOf(work).faultOf(work);
        } catch (LedgerBusyException away) {
            unreachable.add(work.host());
            return Optional.of(LineFault.UNREACHABLE);
        }
    }

    Optional<Timesheet> sheetOf(WorkRow work) {
        return kindOf(work).sheetOf(work);
    }

    /** Files the client's missing copies, the last one in the same transaction as the call. */
    void copyAndCall(List<WorkRow> works, Clerk clerk, Call<?> call) {
        fileAndCall(LineKind::copiesOf, works, clerk, call);
    }

    /** The same for the dossiers that report the faults to the supplier. */
    void explainAndCall(List<WorkRow> works, Clerk clerk, Call<?> call) {
        fileAndCall(LineKind::findingsOf, works, clerk, call);
    }

    private void fileAndCall(
            BiFunction<LineKind, List<WorkRow>, List<Edit<?>>> dossiers,
            List<WorkRow> works,
            Clerk clerk,
            Call<?> call) {
        List<Edit<?>> edits = new ArrayList<>();
        for (LineKind kind : kinds) {
            edits.addAll(dossiers.apply(
                    kind,
                    works.stream().filter(work -> kindOf(work).equals(kind)).toList()));
        }
        fileAllAndCall(edits, clerk, call);
    }

    static void fileAllAndCall(List<Edit<?>> edits, Clerk clerk, Call<?> call) {
        int last = edits.size() - 1;
        edits.subList(0, Math.max(last, 0)).forEach(edit -> isFiled(edit, clerk));
        if (edits.isEmpty() || !isFiled(edits.get(last), clerk, call)) {
            clerk.call(call);
        }
    }

    /**
     * Returns false if the background task or a colleague filed it first. The id is derived from the lines, so either copy will
     * do.
     */
    private static boolean isFiled(Edit<?> edit, Clerk clerk, Call<?>... with) {
        try {
            clerk.file(edit, with);
            return true;
        } catch (OperationRejectedException | RevertedException rejection) {
            String reason = rejection instanceof RevertedException reverted ? reverted.code() : rejection.getMessage();
            if (!"Overtaken".equals(reason)) {
                throw rejection;
            }
            return false;
        }
    }

    private LineKind kindOf(WorkRow work) {
        return kinds.stream().filter(kind -> kind.covers(work)).findFirst().orElseThrow();
    }
}
