package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.ContractId;

/** A contract can neither block on the host's log, nor flood or forge it. */
class AsyncContractLogTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> lines = new ArrayList<>();
    private long now;
    private boolean isBroken;
    private final ContractLog log = new AsyncContractLog(tasks::add, () -> now, this::logger);

    private Logger logger(String name) {
        return (Logger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    if (isBroken) {
                        throw new StackOverflowError();
                    } else if (method.getName().startsWith("is")) {
                        return !method.getName().equals("isDebugEnabled");
                    }
                    lines.add(method.getName() + " " + name + " " + arguments[1]);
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
