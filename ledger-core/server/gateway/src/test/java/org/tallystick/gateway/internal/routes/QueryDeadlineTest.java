package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.response.HttpProblem;

class QueryDeadlineTest {
    private final QueryDeadline deadline = new QueryDeadline(Duration.ZERO);

    private String outcomeOf(String kind, CompletableFuture<String> query) throws Exception {
        try {
            return deadline.await(kind, () -> query);
        } catch (HttpProblem problem) {
            return TestRequests.describe(problem);
        }
    }

    @Test
    void aKindThatHangsIsRejectedUntilItReturnsAndStopsNoOtherKind() throws Exception {
        CompletableFuture<String> hanging = new CompletableFuture<>();
        CompletableFuture<String> prompt = CompletableFuture.completedFuture("answer");

        assertThat(outcomeOf("slow", hanging)).isEqualTo("504 TIMEOUT");
        assertThat(outcomeOf("slow", prompt)).isEqualTo("503 BUSY");
        assertThat(outcomeOf("other", prompt)).isEqualTo("answer");

        hanging.complete("late");
        assertThat(outcomeOf("slow", prompt)).isEqualTo("answer");
    }
}
