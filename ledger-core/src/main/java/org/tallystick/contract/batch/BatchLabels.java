package org.tallystick.contract.batch;

/** What people read of the contract {@code batch}, besides the labels on its records. */
final class BatchLabels {
    static final String ENGLISH = """
            batch = several calls
            runDue = run a call that is due
            """;

    static final String DUTCH = """
            batch = meerdere opdrachten
            call = opdracht
            calls = opdrachten
            contract = contract
            runDue = geplande opdracht uitvoeren
            """;

    private BatchLabels() {}
}
