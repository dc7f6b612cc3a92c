package org.tallystick.examples.municipality.invoices;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.Hash;

/** Aggregates a party's work statements and credits from the SQL projection. Thread-safe; methods block. */
public record WorkSums(Organisation organisation) {
    private static final String GROUPS = "entry_agreement, entry_period, state, invoice_year";
    private static final String SUMS = "select " + GROUPS
            + ", sum(case when entry_credits is null then amount else 0 end) as work_cents"
            + ", sum(case when entry_credits is null then 0 else amount end) as credit_cents"
            + " from ledger_agreement_works where %s = ? group by " + GROUPS;

    /**
     * The total of the work statements with the same agreement, period and state.
     *
     * @param invoiceYear the year of the invoice date; 0 if not billed
     * @param cents excluding VAT. Credits are deducted once both sides have signed
     */
    public record WorkSum(Hash agreement, YearMonth period, WorkState state, int invoiceYear, long cents) {
        /** Whether the supplier has signed it and the client has not rejected it. */
        public boolean isDone() {
            return state.awaitsClient() || state == WorkState.ACCEPTED || state == WorkState.BILLED;
        }

        /** Whether the supplier must resubmit or withdraw the work. */
        public boolean needsCorrection() {
            return state == WorkState.DISPUTED || state == WorkState.OUTDATED;
        }
    }

    /** The sums by agreement. A client does not see what its supplier is still preparing. */
    public Map<Hash, List<WorkSum>> of(Party party) {
        return Stream.concat(
                        select("supplier_name", party),
                        select("client_name", party).filter(sum -> sum.state() != WorkState.PREPARED))
                .collect(Collectors.groupingBy(WorkSum::agreement));
    }

    /** Totals the sums that match a condition, in cents. */
    public static long total(List<WorkSum> sums, Predicate<WorkSum> condition) {
        return sums.stream().filter(condition).mapToLong(WorkSum::cents).sum();
    }

    private Stream<WorkSum> select(String side, Party party) {
        return organisation.kit().lists().select(SUMS.formatted(side), WorkSums::sum, party.name()).stream();
    }

    private static WorkSum sum(ResultSet row) throws SQLException {
        WorkState state = WorkState.valueOf(row.getString("state"));
        long credited = state == WorkState.BILLED ? row.getLong("credit_cents") : 0;
        return new WorkSum(
                Hash.fromHex(row.getString("entry_agreement")),
                YearMonth.parse(row.getString("entry_period")),
                state,
                row.getInt("invoice_year"),
                row.getLong("work_cents") - credited);
    }
}
