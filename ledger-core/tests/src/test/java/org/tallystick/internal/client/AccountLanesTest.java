package org.tallystick.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** How a client that uses only some of the lanes keeps clear of other processes. */
class AccountLanesTest {
    private static final int WIDTH = 128;
    private static final AccountId ACCOUNT = new AccountId(Hash.ZERO);
    private static final long VALID_UNTIL = 1_000_000;
    private static final SubmitResult RECEIPT = new SubmitResult.Final(new Receipt(
            Hash.ZERO,
            1,
            0,
            new Outcome.Succeeded(Bytes.EMPTY),
            1,
            List.of(),
            Bytes.wrap(new byte[Receipt.SALT_SIZE])));

    private final SimRuntime runtime =
            new SimRuntime(0, new SimScheduler(), new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final SigningBackend backend = (SigningBackend) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {SigningBackend.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "parameters" -> Parameters.DEFAULT;
                case "maxLanesInUse" -> WIDTH;
                case "now" -> 1L;
                case "nextSequence" -> CompletableFuture.completedFuture(0L);
                default -> throw new AssertionError(method);
            });
    private final AccountLanes lanes =
            new AccountLanes(backend, new RetryDelays(runtime, new CallbackDispatcher(runtime.serial("test"))));
    private final List<Integer> assigned = new ArrayList<>();

    private void end(int lane, SubmitResult result) {
        Transaction body = Transaction.builder(Hash.ZERO, ACCOUNT)
                .laneAndSequence(lane, 0)
                .validUntil(Instant.ofEpochMilli(VALID_UNTIL))
                .call(TokenContract.ID, Bytes.EMPTY)
                .resourceLimit(1)
                .build();
        lanes.watch(body, CompletableFuture.completedFuture(result)).join();
    }

    @Test
    void theLowestFreeLaneGoesToTheCallThatHasWaitedLongest() {
        List<AccountLanes.Slot> slots = new ArrayList<>();
        for (int i = 0; i < WIDTH + 2; i++) {
            lanes.acquire(ACCOUNT, VALID_UNTIL + i).thenAccept(slots::add);
        }
        end(0, RECEIPT); // ends the probing
        assertThat(slots).hasSize(WIDTH + 1);

        lanes.release(slots.get(70));
        lanes.release(slots.get(70)); // no longer its lane
        assertThat(slots.get(WIDTH + 1).lane).isEqualTo(slots.get(70).lane);
        assertThat(lanes.acquire(ACCOUNT, VALID_UNTIL)).isNotDone();

        List.of(100, 90, 80).forEach(index -> lanes.release(slots.get(index)));
        assertThat(lanes.acquire(ACCOUNT, VALID_UNTIL).join().lane).isEqualTo(slots.get(80).lane);
    }

    @Test
    void aBurstProbesItsRangeAndMovesOnAfterACollision() {
        for (int i = 0; i < 1_000; i++) {
            lanes.acquire(ACCOUNT, VALID_UNTIL).thenAccept(slot -> assigned.add(slot.lane));
        }
        assertThat(assigned).containsExactly(0, 1, 2, 3);

        assigned.clear();
        lanes.avoid(0);
        lanes.avoid(1); // no longer in its range
        end(2, RECEIPT);
        int first = assigned.get(0);
        assertThat(first).isGreaterThanOrEqualTo(WIDTH);
        assertThat(assigned).containsExactly(first, first + 1, first + 2, first + 3);

        end(first, RECEIPT);
        assertThat(assigned).hasSize(WIDTH + 1).allMatch(lane -> lane >= first && lane < first + WIDTH);
    }
}
