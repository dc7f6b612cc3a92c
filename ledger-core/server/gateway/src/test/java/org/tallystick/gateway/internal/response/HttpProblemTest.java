package org.tallystick.gateway.internal.response;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.TestRequests;

class HttpProblemTest {
    private static String problemOf(Throwable fault) {
        return TestRequests.describe(TestRequests.problemOf(fault));
    }

    @Test
    void eachKnownFaultHasItsStatusAlsoInsideAFuture() {
        assertThat(problemOf(new CompletionException(new NumberFormatException("x"))))
                .isEqualTo("400 MALFORMED");
        assertThat(problemOf(new ExecutionException(new LedgerBusyException("full"))))
                .isEqualTo("503 BUSY");
        assertThat(problemOf(new InterruptedException())).isEqualTo("503 NOT_RUNNING");
        assertThat(problemOf(new WebApplication.OperationRejectedException("WrongPin")))
                .isEqualTo("422 WrongPin");
    }

    @Test
    void anUnexpectedFaultTellsTheClientNothingOfItself() {
        GatewayResponse response = TestRequests.problemOf(new IllegalStateException("/secret/path"))
                .toResponse();

        assertThat(response.status()).isEqualTo(HttpStatus.INTERNAL_SERVER_ERROR);
        assertThat(new String(response.body().toArray(), StandardCharsets.UTF_8))
                .contains("\"reason\":\"INTERNAL\"")
                .doesNotContain("secret", "IllegalState");
    }
}
