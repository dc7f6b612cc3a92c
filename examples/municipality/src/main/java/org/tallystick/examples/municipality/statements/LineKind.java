package org.tallystick.examples.municipality.statements;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;

/**
 * How a node reads, checks and copies the lines of one kind of statement. The supplier's node asks before it relays an approval, and
 * the client's node before it acknowledges or relays an acceptance. {@link LineKinds} lists the kinds.
 *
 * <p>An instance serves one request or one round of a task, on one thread, and may remember what it has read. Methods may block.
 */
public interface LineKind {
    /** Whether the lines of a statement are of this kind. */
    boolean covers(WorkRow work);

    /**
     * What is wrong with the lines, which come from this node's own dossiers or else from the supplier's. They are untrusted.
     *
     * @throws LedgerBusyException if no holder delivers them now
     */
    Optional<LineFault> faultOf(WorkRow work);

    /** The dossiers that the client's node must file to have its own copy of lines without a fault. None if it has them. */
    List<Edit<?>> copiesOf(List<WorkRow> works);

    /** The dossiers by which the client's node tells the supplier what {@link #faultOf} has found. None by default. */
    default List<Edit<?>> findingsOf(List<WorkRow> works) {
        return List.of();
    }

    /** What both parties' screens show. It asks the supplier's node for nothing that {@link #faultOf} has not read. */
    Optional<Timesheet> sheetOf(WorkRow work);
}
