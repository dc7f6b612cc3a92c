package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PendingSubmissionsTest {
    private static final Hash ID = Sha256.hash(Bytes.utf8("a transaction"));
    private static final SubmitResult KNOWN = new SubmitResult.Dropped(ID, "for the test");

    private final CompletableFuture<SubmitResult> future = new CompletableFuture<>();

    @Test
    void anExpiredSubmissionNamesTheCause() {
        PendingSubmissions submissions = new PendingSubmissions();
        submissions.add(ID, 1, future, false);
        submissions.expire(1, Optional.of("Not voting."));
        assertThat(future).isNotDone();
        submissions.expire(2, Optional.of("Not voting."));
        assertThat(future.getNow(KNOWN).toString()).contains("it has expired", "Not voting.");
    }

    @Test
    void rejectionOfOneCopyLeavesOthersWaiting() {
        PendingSubmissions submissions = new PendingSubmissions();
        CompletableFuture<SubmitResult> bad = new CompletableFuture<>();
        submissions.add(ID, 1, future, false);
        submissions.add(ID, 1, bad, false);
        SubmitResult rejected =
                new SubmitResult.Rejected(new Rejection(Rejection.Reason.BAD_SIGNATURE, "for the test"));
        submissions.reject(ID, bad, rejected);
        assertThat(bad).isCompletedWithValue(rejected);
        assertThat(future).isNotDone();
        submissions.complete(ID, KNOWN);
        assertThat(future).isCompletedWithValue(KNOWN);
        assertThat(submissions.isEmpty()).isTrue();
    }

    @Test
    void clientsAtTheLimitLeaveCapacityForTheNodesOwnCalls() {
        PendingSubmissions submissions = new PendingSubmissions();
        int copies = 0;
        while (submissions.add(ID, 1, future, false)) {
            copies++;
        }
        assertThat(copies).isEqualTo(1_000);
        assertThat(submissions.add(ID, 1, future, true)).isTrue();

        int others = 0;
        while (submissions.add(Sha256.hash(Bytes.utf8("other " + others)), 1, future, false)) {
            others++;
        }
        assertThat(submissions.add(Hash.ZERO, 1, future, true)).isTrue();
    }
}
