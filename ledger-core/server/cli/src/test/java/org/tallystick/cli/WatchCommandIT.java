package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;

/** The commands that follow a log or a store, while their node is restarted. */
class WatchCommandIT extends Terminal {
    private record Watch(FutureTask<Integer> exit, StringWriter out, StringWriter err) {}

    private Watch watch(String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        TallystickCli cli = new TallystickCli(CallerFiles.in(directory), environment, out, err, Optional.empty());
        FutureTask<Integer> exit = new FutureTask<>(() -> cli.execute(("-d a " + command).split(" ")));
        new Thread(exit).start();
        return new Watch(exit, out, err);
    }

    private void startAndWrite(String text) throws Exception {
        start("a");
        ok("a", "status --wait");
        ok("a", "log append audit " + text);
        ok("a", "kv put prices apple " + text);
    }

    private static void awaitText(StringWriter output, String text) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(output.toString()).contains(text));
    }

    @Test
    void aWatchContinuesWhereItWasAfterARestart() throws Exception {
        createNetwork(false, "a");
        assertThat(type("a", "log watch audit").exit()).isEqualTo(Exit.NOT_READY);
        startAndWrite("before");
        Watch entries = watch("log watch audit --from 0 --count 2");
        Watch changes = watch("kv watch prices --from 1 --count 2");
        awaitText(entries.out(), "before");
        awaitText(changes.out(), "before");

        stop("a");
        startAndWrite("after");

        for (Watch watch : new Watch[] {entries, changes}) {
            assertThat(watch.exit().get()).as("%s", watch.err()).isZero();
            assertThat(watch.out().toString().lines())
                    .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                    .containsExactly("before", "after");
            assertThat(watch.err().toString()).containsOnlyOnce("waiting for the node");
        }
    }
}
