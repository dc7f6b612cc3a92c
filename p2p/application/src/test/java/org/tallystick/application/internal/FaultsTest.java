package org.tallystick.application.internal;

import java.util.concurrent.CompletionException;
import java.io.IOException;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.LedgerException;
import java.util.Objects;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.api.RevertedException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

class FaultsTest {
    @Test
    void noMessageOfAnUnknownFaultReachesCallerOrLog() {
        RuntimeException fault = new IllegalArgumentException("Zoë", new IOException("Zoë"));

        assertThat(Faults.forCaller("Pay", fault, true))
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasStackTraceContaining("IOException")
                .satisfies(thrown -> assertThat(Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause))
                        .noneMatch(cause -> cause.getMessage().contains("Zoë")));
        assertThat(Faults.describe(fault)).doesNotContain("Zoë");
    }

    @Test
    void onlyStaffLearnMoreOfARevertThanItsCode() {
        RuntimeException revert = new CompletionException(new RevertedException("NotEnoughLeft", "300 granted"));

        assertThat(((OperationRejectedException) Faults.forCaller("Pay", revert, false)).values())
                .isEmpty();
        assertThat(((OperationRejectedException) Faults.forCaller("Pay", revert, true)).values())
                .containsKey("text");
    }

    @Test
    void whatMayPassIsBusy() {
        assertThat(Faults.forCaller("Pay", new LedgerException("the device is away"), false))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(Faults.forCaller("Pay", new RevertedException("IndexBehind", ""), false))
                .isInstanceOf(LedgerBusyException.class);
    }
}
