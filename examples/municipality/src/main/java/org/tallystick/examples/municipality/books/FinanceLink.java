package org.tallystick.examples.municipality.books;

import java.util.List;
import java.util.Optional;

/**
 * Connection to an organisation's financial system, as specified in {@code docs/integrations.md}. Methods block and are
 * safe to retry after a failure or crash. One thread at a time may deliver, and one may read and acknowledge reports.
 */
interface FinanceLink {
    /** Maximum number of reports per read. */
    int MAX_REPORTS = 100;

    /** Acknowledgement of a report, with its {@link ReportOutcome}. */
    record Answer(String id, ReportOutcome result) {}

    /**
     * Delivers an entry unless the receiver already has it. Unless rejected, it is durably stored when this returns.
     *
     * @return the receiver's reason, possibly empty, if it permanently rejects the entry
     * @throws FinanceLinkException if the outcome is unknown
     */
    Optional<String> deliver(OutgoingEntry parcel) throws FinanceLinkException;

    /** Returns the oldest unacknowledged reports. */
    List<FinanceReport> reports() throws FinanceLinkException;

    /** Acknowledges reports from the last read, so that they are not returned again. */
    void acknowledge(List<Answer> answers) throws FinanceLinkException;
}
