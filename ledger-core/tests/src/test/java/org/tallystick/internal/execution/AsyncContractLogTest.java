package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.ContractId;

/** A contract can neither block on the host's log, nor flood or forge it. */
class AsyncContractLogTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> lines = new ArrayList<>();
    private final List<Throwable> traces = new ArrayList<>();
    private long now;
    private boolean isBroken;
    private final ContractLog log = new AsyncContractLog(tasks::add, () -> now, true, this::logger);

    private Logger logger(String name) {
        return (Logger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    if (isBroken) {
                        throw new StackOverflowError();
                    } else if (method.getName().startsWith("is")) {
                        return !method.getName().equals("isDebugEnabled");
                    }
                    Object[] values = (Object[]) arguments[1];
                    lines.add(method.getName() + " " + name + " " + values[0]);
                    if (values.length > 1) {
                        traces.add((Throwable) values[1]);
                    }
                    return null;
                });
    }

    private void write(int count, Level level, String message) {
        log.write(new ContractId("shop"), "query", Collections.nCopies(count, new LogBuffer.Entry(level, message)));
    }

    @Test
    void aLineIsEscapedAndWrittenLaterUnderTheContractsId() {
        write(1, Level.WARNING, "sold\nERROR forged");
        assertThat(lines).isEmpty();

        tasks.remove().run();

        assertThat(lines).containsExactly("warn tallystick.contract.shop (query) sold\\u000aERROR forged");
    }

    @Test
    void anExceptionIsLoggedAsAnEscapedAndBoundedCopy() {
        String hostile = "\nERROR forged".repeat(1_000);
        StackTraceElement frame = new StackTraceElement("contract-shop-v1", null, null, hostile, hostile, hostile, 7);
        RuntimeException thrown = new IllegalStateException(hostile);
        thrown.setStackTrace(Collections.nCopies(1_000, frame).toArray(StackTraceElement[]::new));

        watch(() -> {
            throw thrown;
        });
        tasks.remove().run();

        assertThat(lines).containsExactly("warn tallystick.contract.shop (query) failed");
        assertThat(traces.get(0).getMessage()).doesNotContain("\n").hasSizeLessThan(500);
        assertThat(traces.get(0).getStackTrace())
                .hasSize(ContractFrames.MAX_FRAMES)
                .allSatisfy(
                        copy -> assertThat(copy.toString()).doesNotContain("\n").hasSizeLessThan(1_000));
    }

    @Test
    void aRevertWithoutALineOfContractCodeIsNotLogged() {
        watch(() -> {
            throw new ContractRevert("from a built-in contract");
        });

        assertThat(tasks).isEmpty();
    }

    private void watch(ExecutionLimiter.Work<Void, ContractRevert> work) {
        assertThatException().isThrownBy(() -> log.watch(new ContractId("shop"), () -> "query", work));
    }

    @Test
    void aFloodIsDroppedAndCounted() {
        write(5_000, Level.INFO, "again");
        write(5_000, Level.INFO, "again");
        assertThat(tasks).hasSize(1);
        tasks.remove().run();
        assertThat(lines).hasSize(1_000).first().asString().contains("after 8000 dropped lines");

        now += 1_000_000_000;
        write(1, Level.INFO, "later");
        tasks.remove().run();

        assertThat(lines).last().asString().endsWith("(query, after 1000 dropped lines) later");
    }

    @Test
    void aDisabledLevelDoesNotUseTheRateLimitAndAFailingBackendIsSurvived() {
        write(2_000, Level.DEBUG, "detail");
        tasks.remove().run();
        isBroken = true;
        write(1, Level.INFO, "lost");
        tasks.remove().run();
        isBroken = false;

        write(1, Level.ERROR, "kept");
        tasks.remove().run();

        assertThat(lines).containsExactly("error tallystick.contract.shop (query, after 1 dropped lines) kept");
    }
}
