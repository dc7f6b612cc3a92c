package org.tallystick.examples.municipality.lines;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;

/**
 * Strategy for reading, validating and copying the lines of one kind of work statement. The supplier's node uses it before
 * relaying an approval, and the client's node before acknowledging or relaying an acceptance. {@link org.tallystick.examples.municipality.statements.LineKinds} lists the
 * implementations.
 *
 * <p>An instance serves one request or task round on one thread, and may cache what it reads. Methods may block.
 */
public interface LineKind {
    /** Whether the lines of a statement are of this kind. */
    boolean covers(WorkRow work);

    /**
     * Validates the untrusted lines, read from this node's dossiers or else from the supplier's.
     *
     * @throws LedgerBusyException if no custodian currently serves them
     */
    Optional<LineFault> faultOf(WorkRow work);

    /** Returns the dossiers that the client's node must file to hold its own copy of valid lines; empty if it already has them. */
    List<Edit<?>> copiesOf(List<WorkRow> works);

    /** The dossiers through which the client's node reports the findings of {@link #faultOf} to the supplier. None by default. */
    default List<Edit<?>> findingsOf(List<WorkRow> works) {
        return List.of();
    }

    /**
     * Returns the timesheet shown to both parties. Fetches nothing from the supplier's node beyond what {@link #faultOf} has
     * read.
     */
    Optional<Timesheet> sheetOf(WorkRow work);
}
