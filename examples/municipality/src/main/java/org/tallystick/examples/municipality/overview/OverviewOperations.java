package org.tallystick.examples.municipality.overview;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementPhase;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.model.Hash;

/** The operation for the home screen of staff and outside suppliers, and its response. Amounts are in cents. */
public final class OverviewOperations {
    private OverviewOperations() {}

    /**
     * Returns the signed agreements of the caller's party and the caller's pending tasks. {@code year} applies to the chart and
     * budget.
     */
    public record ShowOverview(Optional<Integer> year) implements Operation.Read<Overview> {}

    /**
     * The response.
     *
     * @param years that can be chosen
     * @param budget of the caller's party as a client
     * @param waiting the most urgent first
     * @param undelivered entries that the financial system does not have yet, if the caller can see to that. Usually they are a
     *     second old, so the page asks the link whether it fails
     * @param nextStep on the way to a first invoice; empty once there is one
     */
    public record Overview(
            LocalDate today,
            int year,
            List<Integer> years,
            Optional<YearBudget> budget,
            List<AgreementFigures> agreements,
            List<WaitingChore> waiting,
            int undelivered,
            Optional<NextStep> nextStep) {}

    /**
     * An agreement as seen by the caller's party.
     *
     * @param isTransferred whether another party has replaced the caller's; if so, only the caller's own work is counted
     * @param months the months of the selected year that have work
     */
    public record AgreementFigures(
            Hash id,
            String title,
            String counterpart,
            boolean isClient,
            AgreementPhase phase,
            boolean isTransferred,
            AgreementSums figures,
            List<MonthFigures> months) {}

    /**
     * The amounts of an agreement's whole life, without VAT and less credits. {@code agreed = done + byOthers + left}.
     *
     * @param done signed by the supplier and not rejected; {@code awaiting} is the part that the client has not answered
     * @param disputed disputed or outdated, and not yet corrected
     * @param byOthers done for or by the party whose place the caller's has taken
     */
    public record AgreementSums(
            long agreed, long done, long awaiting, long disputed, long billed, long paid, long byOthers, long left) {}

    /** The work for the period starting in a month (1-based), and the amounts billed and paid so far. */
    public record MonthFigures(int month, long done, long billed, long paid) {}

    /** The onboarding steps leading to a first invoice. */
    public enum StartingStep {
        /** Publish the organisation's details. */
        PARTICULARS,
        /** Propose terms, or wait for a proposal. */
        PROPOSE,
        /** Both sides sign the terms. */
        SIGN,
        /** The supplier submits a work statement. */
        STATE,
        /** Both sides sign the work statement, which triggers the invoice. */
        ACCEPT
    }

    /**
     * The next onboarding step.
     *
     * @param isYours whether the caller can start it
     * @param order an order for this step that has not been executed yet
     */
    public record NextStep(StartingStep step, boolean isYours, Optional<Hash> order) {}

    /** Kinds of pending task, most urgent first. */
    public enum ChoreKind {
        /** These work statements are accepted by silence after the given day. */
        ANSWER_NOTICE,
        /** A mother has contested a phone of a case on these work statements, so they need a credit. */
        CONTESTED_CARE,
        /** The financial system has rejected entries. */
        REFUSED_ENTRIES,
        /** Incoming invoices are overdue. */
        PAY_OVERDUE,
        /** A colleague's order is awaiting approval. */
        APPROVE_ORDER,
        /** Another party has proposed terms. */
        SIGN_TERMS,
        /** Another party has proposed a netting. */
        SIGN_NETTING,
        /** Transfers have been ordered, but their payment file has not been downloaded. */
        FETCH_TRANSFERS,
        /** Payments or financial system reports did not match an invoice. */
        CLEAR_DISCREPANCIES,
        /** The client has no budget for this year, so its suppliers cannot submit work. */
        SET_BUDGET,
        /** The client must accept or dispute work statements. */
        ACCEPT_WORK,
        /** The client must accept or dispute credits. */
        ACCEPT_CREDIT,
        /** A second person at the supplier must approve work statements. */
        APPROVE_WORK,
        /** A second person at the supplier must approve credits. */
        APPROVE_CREDIT,
        /** Work statements were disputed by the client or invalidated by an amendment. */
        CORRECT_WORK,
        /** The client has requested a credit. */
        ANSWER_WISH,
        /** The period has ended without a work statement. */
        STATE_WORK,
        /** Outgoing invoices are overdue. */
        CHASE_OVERDUE
    }

    /**
     * The caller's pending tasks of one kind.
     *
     * @param subject the id of the agreement or the order, if they belong to one
     * @param title that of the agreement, the kind of the order, or the other party's name; may be empty
     * @param period of statements, by its first month
     * @param day the last day to act, if there is one
     */
    public record WaitingChore(
            ChoreKind kind,
            Optional<Hash> subject,
            String title,
            Optional<YearMonth> period,
            int count,
            long cents,
            Optional<LocalDate> day) {
        static WaitingChore of(ChoreKind kind, int count, long cents) {
            return new WaitingChore(kind, Optional.empty(), "", Optional.empty(), count, cents, Optional.empty());
        }

        static WaitingChore about(ChoreKind kind, Optional<Hash> subject, String title, long cents) {
            return new WaitingChore(kind, subject, title, Optional.empty(), 1, cents, Optional.empty());
        }
    }
}
