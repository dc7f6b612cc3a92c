package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

class HandlerExceptionMapperTest {
    private final HandlerExceptionMapper faults = new HandlerExceptionMapper();

    @Test
    void noMessageOfAnUnknownFaultReachesCallerOrLog() {
        RuntimeException fault = new IllegalArgumentException("Zoë", new IOException("Zoë"));

        assertThat(faults.forCaller("Pay", fault, true))
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasStackTraceContaining("IOException")
                .satisfies(
                        thrown -> assertThat(Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause))
                                .noneMatch(cause -> cause.getMessage().contains("Zoë")));
        assertThat(HandlerExceptionMapper.describe(fault)).doesNotContain("Zoë");
    }

    @Test
    void onlyStaffLearnMoreOfARevertThanItsCode() {
        RuntimeException revert = new CompletionException(new RevertedException("NotEnoughLeft", "300 granted"));

        assertThat(((OperationRejectedException) faults.forCaller("Pay", revert, false)).values())
                .isEmpty();
        assertThat(((OperationRejectedException) faults.forCaller("Pay", revert, true)).values())
                .containsKey("text");
    }

    @Test
    void whatMayPassIsBusy() {
        assertThat(faults.forCaller("Pay", new LedgerException("the device is away"), false))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(faults.forCaller("Pay", new RevertedException("IndexBehind", ""), false))
                .isInstanceOf(LedgerBusyException.class);
    }

    @Test
    void aFaultOfNotesIsLoggedOnceForAllOrdersAndHidesNoOther() {
        Hash first = Hash.ofWords(1, 0, 0, 0);
        Hash second = Hash.ofWords(2, 0, 0, 0);
        Hash third = Hash.ofWords(3, 0, 0, 0);
        RuntimeException repeated = new IllegalStateException("Private name");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream standardError = System.err;

        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            List.of(first, first, second).forEach(order -> faults.logNotesFailure(order, repeated));
            faults.logNotesFailure(third, new IllegalStateException("Private name"));
        } finally {
            System.setErr(standardError);
        }

        assertThat(log.toString(StandardCharsets.UTF_8))
                .containsOnlyOnce(first.toString())
                .contains(third.toString(), "IllegalStateException")
                .doesNotContain(second.toString(), "Private name");
    }
}
