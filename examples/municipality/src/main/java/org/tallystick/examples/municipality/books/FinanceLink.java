package org.tallystick.examples.municipality.books;

import java.util.List;
import java.util.Optional;

/**
 * The way to an organisation's financial system, as {@code docs/financial-system.md} specifies it. Methods block, and each can be
 * repeated after a fault or a crash. One thread at a time may deliver, and one may read and answer reports.
 */
interface FinanceLink {
    /** The most reports of one reading. */
    int MAX_REPORTS = 100;

    /** What became of a report: the name of a {@link ReportOutcome}. */
    record Answer(String id, ReportOutcome result) {}

    /**
     * Hands over a parcel, unless the other end has had it. Without a refusal, it is durable there when this returns.
     *
     * @return the receiver's reason, perhaps an empty text, if it refuses this parcel for good
     * @throws LinkFault if the parcel may or may not have arrived
     */
    Optional<String> deliver(Parcel parcel) throws LinkFault;

    /** The oldest reports that have no answer yet. */
    List<FinanceReport> reports() throws LinkFault;

    /** Answers reports of the last reading. They are not read again. */
    void answer(List<Answer> answers) throws LinkFault;
}
