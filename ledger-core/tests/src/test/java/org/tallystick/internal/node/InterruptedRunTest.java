package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.ASSEN_OFFICER;
import static org.tallystick.internal.node.SharedLedger.BREDA_OFFICER;
import static org.tallystick.internal.node.SharedLedger.bytes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.accounts.AccountsContract.ChangeKeys;
import org.tallystick.contract.accounts.AccountsContract.Keys;
import org.tallystick.contract.governance.GovernanceContract.Propose;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.Receipt;
import org.tallystick.testkit.MockSigner;

/** Each call of a run gets a true result, and runs at most once, if its account or the ledger changes while it is pending. */
@Timeout(120)
class InterruptedRunTest {
    private static final int CALLS = 18;
    private static final int GAP_INTERVAL = 9;

    enum Change {
        NEW_KEYS,
        LOW_QUOTA,
        PROTOCOL_3
    }

    private static CompletableFuture<?> start(Change change, SharedLedger network) {
        Keys other = new Keys(List.of(MockSigner.numbered(999).publicKey()), 1, List.of());
        return switch (change) {
            case NEW_KEYS -> network.as(ASSEN).call(new ChangeKeys(other));
            case LOW_QUOTA -> propose(network, new SetQuota("assen", Optional.of(new Quota(10_000, 1 << 30))));
            case PROTOCOL_3 -> propose(network, Release.protocol(3, 0));
        };
    }

    private static CompletableFuture<?> propose(SharedLedger network, Call<?> call) {
        return network.as(SharedLedger.GOVERNOR)
                .call(new Propose(network.ledger.governance().proposal(call)));
    }

    /** Some calls cannot be decoded, so they leave a gap. */
    private static Bytes callData(Shelf shelf, int number) {
        return number % GAP_INTERVAL == 4
                ? Bytes.utf8("undecodable " + number)
                : shelf.codec().encode(new Shelf.Put(number, bytes(number % 3 * 400)));
    }

    @ParameterizedTest
    @EnumSource(Change.class)
    void eachCallEndsWithItsTrueResult(Change change) {
        try (SharedLedger network = new SharedLedger(change == Change.PROTOCOL_3 ? 2 : 3, MempoolLimits.DEFAULT)) {
            network.admit("assen", ASSEN_OFFICER);
            network.admit("breda", BREDA_OFFICER);
            AccountClient clerk = network.as(ASSEN);
            List<Bytes> data = IntStream.range(0, 2 * CALLS)
                    .mapToObj(number -> callData(network.shelf, number))
                    .toList();
            List<CompletableFuture<SubmitResult>> calls = new ArrayList<>();

            network.pause();
            data.subList(0, CALLS).forEach(call -> calls.add(clerk.callForOutcome(network.shelf.id(), call)));
            FeeLedger.until(() -> network.ledger.operations().metrics().pending() > CALLS - CALLS / GAP_INTERVAL);
            CompletableFuture<?> changed = start(change, network);
            network.resume();
            changed.join();
            data.subList(CALLS, 2 * CALLS).forEach(call -> calls.add(clerk.callForOutcome(network.shelf.id(), call)));
            List<SubmitResult> results =
                    calls.stream().map(CompletableFuture::join).toList();

            List<Bytes> executed = executedCalls(network.ledger);
            for (int number = 0; number < data.size(); number++) {
                SubmitResult result = results.get(number);
                int least = result instanceof SubmitResult.Final ? 1 : 0;
                int most = result instanceof SubmitResult.Rejected ? 0 : 1;
                assertThat(Collections.frequency(executed, data.get(number)))
                        .as("call %d, %s", number, result)
                        .isBetween(least, most);
            }
        }
    }

    private static List<Bytes> executedCalls(Ledger ledger) {
        List<Bytes> calls = new ArrayList<>();
        for (long height = 1; height <= ledger.head().height(); height++) {
            FinalBlock block = ledger.chain().block(height).join().orElseThrow();
            for (Receipt receipt : block.receipts()) {
                var signed = ledger.chain().transaction(receipt.transactionId()).join();
                calls.add(signed.orElseThrow().body().call());
            }
        }
        return calls;
    }
}
