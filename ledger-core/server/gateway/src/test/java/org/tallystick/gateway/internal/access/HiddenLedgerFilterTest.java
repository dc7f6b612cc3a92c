package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The clock starts at 0, and only the test advances it. */
class HiddenLedgerFilterTest {
    private static final Hash CHAIN_ID = Sha256.hash(Bytes.utf8("hidden"));
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MOMENT = Duration.ofMillis(1);

    private final ManualRuntime runtime = new ManualRuntime();
    private final HiddenLedgerFilter screening = new HiddenLedgerFilter(
            runtime, new WorkBudgets(100, runtime::nanoTime), SignatureProvider.PORTABLE.verifier(), TIMEOUT);

    private record FakeHiddenLedger(Hash chainId, boolean hasAccount, CompletableFuture<Boolean> answer)
            implements HiddenLedgerFilter.HiddenLedger {
        @Override
        public boolean mayKnow(GatewayRequest head, AccessToken statement) {
            return hasAccount;
        }

        @Override
        public boolean hasSession(GatewayRequest head) {
            return false;
        }

        @Override
        public CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress) {
            return answer;
        }
    }

    private static GatewayRequest signed(Hash chainId, long untilSeconds) {
        AccessToken statement = AccessToken.sign(
                chainId, TestRequests.GATEWAY, Town.id(FAMILY), Instant.ofEpochSecond(untilSeconds), FAMILY);
        return TestRequests.head("GET", "/v1/status", Map.of("authorization", "Bearer " + statement.token()));
    }

    private CompletableFuture<Boolean> screen(Hash signedFor, Optional<CompletableFuture<Boolean>> ledgerResult) {
        return screenAt(signedFor, ledgerResult.map(answer -> new FakeHiddenLedger(CHAIN_ID, true, answer)));
    }

    private CompletableFuture<Boolean> screenAt(Hash signedFor, Optional<FakeHiddenLedger> ledger) {
        CompletableFuture<Boolean> isKnown =
                screening.authenticate(signed(signedFor, 60), new RequestProgress(TestRequests.CLIENT), ledger);
        assertThat(runtime.waitingExecutors())
                .as("the signature is checked in every case")
                .containsExactly("sign-ins");
        runtime.runTasks();
        return isKnown;
    }

    @Test
    void aKnownReaderPassesImmediately() {
        assertThat(screen(CHAIN_ID, Optional.of(CompletableFuture.completedFuture(true))))
                .isCompletedWithValue(true);
    }

    @Test
    void everyRejectionComesAtTheSameTime() {
        List<CompletableFuture<Boolean>> rejections = List.of(
                screen(CHAIN_ID, Optional.empty()),
                screen(Hash.ZERO, Optional.of(CompletableFuture.completedFuture(true))),
                screen(CHAIN_ID, Optional.of(CompletableFuture.completedFuture(false))),
                screen(CHAIN_ID, Optional.of(CompletableFuture.failedFuture(new IllegalStateException("failed")))));

        runtime.advance(HiddenLedgerFilter.REJECTION_DELAY.minus(MOMENT));
        assertThat(rejections).noneMatch(CompletableFuture::isDone);
        runtime.advance(MOMENT);
        assertThat(rejections).allSatisfy(rejection -> assertThat(rejection).isCompletedWithValue(false));
    }

    @Test
    void aSlowLedgerDoesNotDelayRejectingANonMember() {
        FakeHiddenLedger slow = new FakeHiddenLedger(CHAIN_ID, /* hasAccount= */ false, new CompletableFuture<>());
        CompletableFuture<Boolean> isKnown = screenAt(CHAIN_ID, Optional.of(slow));

        runtime.advance(HiddenLedgerFilter.REJECTION_DELAY.minus(MOMENT));
        assertThat(isKnown).isNotDone();
        runtime.advance(MOMENT);
        assertThat(isKnown).isCompletedWithValue(false);
    }

    @Test
    void aReaderWaitsForASlowLedger() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        CompletableFuture<Boolean> isKnown = screen(CHAIN_ID, Optional.of(answer));

        runtime.advance(TIMEOUT.minus(MOMENT));
        answer.complete(true);

        assertThat(isKnown).isCompletedWithValue(true);
    }

    @Test
    void aLedgerThatHangsCountsAsAbsent() {
        CompletableFuture<Boolean> isKnown = screen(CHAIN_ID, Optional.of(new CompletableFuture<>()));

        runtime.advance(TIMEOUT);
        runtime.advance(MOMENT);

        assertThat(isKnown).isCompletedWithValue(false);
    }

    @Test
    void aRejectionForTheTimeTellsTheTime() {
        HttpProblem tooLong = screening.rejectionOf(signed(CHAIN_ID, 601));

        assertThat(tooLong.reason()).isEqualTo("VALID_TOO_LONG");
        assertThat(tooLong.document().values()).contains(Map.of("time", "1970-01-01T00:00:00Z"));
        assertThat(screening.rejectionOf(signed(CHAIN_ID, 600)).reason()).isEqualTo("UNKNOWN_READER");
    }
}
