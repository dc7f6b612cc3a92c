package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

/** A node's process in which something keeps the heap nearly full. */
class FullHeapIT extends Terminal {
    /** Runs the CLI. After a line on standard input it fills all but about a megabyte of the heap, and then produces garbage. */
    static final class LeakingCli {
        private static final int CHUNK_BYTES = 16 << 10;
        private static final int SPARE_CHUNKS = 64;

        private LeakingCli() {}

        public static void main(String[] args) throws InterruptedException {
            Thread leak = new Thread(LeakingCli::leak);
            leak.setDaemon(true);
            leak.start();
            TallystickCli.main(args);
        }

        private static void leak() {
            new Scanner(System.in, StandardCharsets.UTF_8).nextLine();
            Deque<byte[]> retained = new ArrayDeque<>(1 << 16);
            boolean isFull = false;
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (System.nanoTime() - deadline < 0) {
                try {
                    retained.addLast(new byte[CHUNK_BYTES]);
                    if (isFull) {
                        retained.removeLast();
                    }
                } catch (OutOfMemoryError e) {
                    isFull = true;
                    for (int i = 0; i < SPARE_CHUNKS; i++) {
                        retained.pollLast();
                    }
                }
            }
        }
    }

    @Test
    void theProcessExitsForARestartAndLosesNothing() throws Exception {
        ok("a", "init a --listen " + freeAddress());
        ok("a", "join genesis.json " + member("id", "a", "create towns a/card.json"));
        File log = directory.resolve("node.log").toFile();
        ProcessBuilder command = java(System.getProperty("java.class.path"), LeakingCli.class, "run", "-d", "a");
        Process node = start("a", command.redirectErrorStream(true).redirectOutput(log));
        ok("a", "status --wait --timeout 200");
        ok("a", "kv put notes greeting hello");

        node.getOutputStream().write('\n');
        node.getOutputStream().flush();

        assertThat(node.waitFor(3, TimeUnit.MINUTES)).as("has exited").isTrue();
        assertThat(node.exitValue()).isEqualTo(Exit.FAILED.ordinal());
        assertThat(Files.readString(log.toPath())).contains("The heap", "full", "-Xmx");
        start("a");
        ok("a", "status --wait --timeout 200");
        assertThat(type("a", "kv get notes greeting").out()).contains("hello");
    }
}
