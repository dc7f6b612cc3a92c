package org.tallystick.testkit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * The result of one execution of a transaction on a {@link ContractTestHarness}.
 *
 * @param violation why the ledger would leave the transaction out of a block, if it would
 * @param executed the receipt and the changes of the state
 * @param thrown why the call did not succeed, with the stack trace of the contract
 * @param lastRevert the revert that last left a handler, even if the call has succeeded
 * @param steps the steps that were billed
 */
record HarnessRun(
        Optional<Violation> violation,
        BlockState.Executed executed,
        Optional<Throwable> thrown,
        Optional<Exception> lastRevert,
        long steps) {
    /** The receipt; present only if there was no violation. */
    Receipt receipt() {
        return executed.receipts().receipts().get(0);
    }

    /** Whether a limit ended the call, which might therefore not end in uninstrumented classes. */
    boolean wasAborted() {
        return thrown.orElse(null) instanceof ExecutionLimitError
                || receipt().outcome().equals(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
    }

    /** The named results that must be identical on every node. */
    private Map<String, Object> consensusResults() {
        Map<String, Object> facts = new TreeMap<>();
        facts.put("whether there is an outcome", violation);
        for (Receipt receipt : executed.receipts().receipts()) {
            facts.put("the outcome", receipt.outcome());
            facts.put("the resources used", receipt.resourcesUsed());
            facts.put("the events", receipt.events());
            facts.put("the calls to other contracts", receipt.calls());
        }
        executed.changes()
                .forEach((key, value) ->
                        facts.put("the value of state key " + text(key.key().key()), value));
        return facts;
    }

    /** A key in quotation marks if it is printable ASCII, else in hexadecimal. */
    private static String text(Bytes key) {
        String text = new String(key.toArray(), StandardCharsets.ISO_8859_1);
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? '"' + text + '"' : key.toHex();
    }

    /** Throws an {@link AssertionError} that lists the differences between two executions, if any. */
    void requireSame(HarnessRun other) {
        Map<String, Object> here = consensusResults();
        Map<String, Object> elsewhere = other.consensusResults();
        if (here.equals(elsewhere)) {
            return;
        }
        List<String> different = new ArrayList<>();
        Map<String, Object> all = new TreeMap<>(elsewhere);
        all.putAll(here);
        for (String fact : all.keySet()) {
            if (!Objects.equals(here.get(fact), elsewhere.get(fact))) {
                different.add(
                        fact + " is " + here.get(fact) + " on one node and " + elsewhere.get(fact) + " on another");
            }
        }
        throw new AssertionError(
                "the call would split the ledger, as two executions differ: " + String.join("; ", different));
    }
}
