package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.fixtures.Programs;

/** The CLI behind its real launcher, as cron and systemd start it: no locale, no HOME, no terminal, and any umask. */
@EnabledOnOs(OS.LINUX)
class ProcessEnvironmentIT extends Terminal {
    private static final String NOTES = """
        import java.util.*;
        import org.tallystick.contract.*;
        import org.tallystick.model.MaxBytes;
        import org.tallystick.contract.Published;
        public class Notes extends RecordContract {
            public record Echo(@Published @MaxBytes(50) String text) implements Call<String> {}
            public record Grab(int size) implements Call<Integer> {}
            public record Peek(int size) implements Query<Integer> {}
            public Notes() {
                super("notes", 1);
                call(Echo.class, (echo, state) -> echo.text());
                call(Grab.class, (grab, state) -> new ArrayList<Long>(grab.size()).size());
                query(Peek.class, (peek, state) -> new ArrayList<Long>(peek.size()).size());
            }
        }
        """;

    private static final String DEVELOPMENT = "TALLYSTICK_DEVELOPMENT=true TALLYSTICK_LISTEN=127.0.0.1:0";

    /** Root reads every directory, unless it gives up its capabilities. */
    private static final String PLAIN_USER =
            System.getProperty("user.name").equals("root") ? "setpriv --bounding-set=-all " : "";

    /** Scripts have the command {@code tallystick}, and {@code $cafe} for "Café" in UTF-8. */
    private ProcessBuilder shell(String script) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("bin"));
        if (Files.notExists(bin.resolve("tallystick"))) {
            Files.writeString(bin.resolve("tallystick"), "#!/bin/sh\nset -eu\n. \"$launcher\"\n");
            Files.setPosixFilePermissions(bin.resolve("tallystick"), PosixFilePermissions.fromString("rwx------"));
        }
        ProcessBuilder shell =
                new ProcessBuilder("/bin/sh", "-c", "umask 0; cafe=$(printf 'Caf\\303\\251'); " + script);
        shell.environment().clear();
        shell.environment().put("PATH", bin + ":/usr/bin:/bin");
        shell.environment().put("TALLYSTICK_DIRECTORY", "a");
        shell.environment().put("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        shell.environment().put("launcher", Path.of("launch.sh").toRealPath().toString());
        shell.environment().put("java", System.getProperty("java.home") + "/bin/java");
        shell.environment().put("classpath", System.getProperty("java.class.path"));
        return shell.directory(directory.toFile());
    }

    private String run(String script, Exit expected) throws Exception {
        Programs.Ended ended = Programs.attempt(shell(script));
        assertThat(ended.code()).as("%s: %s", script, ended.output()).isEqualTo(expected.ordinal());
        return ended.output();
    }

    @Test
    void aNodeAndItsCommandsHoldUpUnderAServiceManager() throws Exception {
        ok("a", "init a --listen " + freeAddress());
        Jars.build(directory.resolve("notes.jar"), NOTES);
        ok("a", "join genesis.json " + member("id", "a", "create towns a/card.json --jar notes.jar"));
        Process node = start(
                "a", shell("JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError exec tallystick run <&- >/dev/full 2>&-"));
        ok("a", "status --wait --timeout 200");

        argumentsAreSignedAsTypedOrNotAtAll();
        lostOutputHasItsOwnCode();
        commandsTakeTheCollectorThatWasChosenForTheNode();
        theNodeNeverTakesItsOwnStreamsForTheCallers();
        aHugeArrayEndsOnlyItsQueryOrCall();

        run("for signal in HUP USR1 USR2; do kill -$signal " + node.pid() + "; done", Exit.OK);
        ok("a", "store backup whole");
        otherUsersCanReadNothing();
        node.destroy();
        assertThat(node.waitFor()).as("the exit code after SIGTERM").isZero();

        Path ofKilledRestore = Files.createDirectories(directory.resolve("a/restoring/store"));
        run("mv a/store old && cat whole | tallystick store restore /dev/stdin", Exit.OK);
        assertThat(ofKilledRestore.getParent()).doesNotExist();
        relativeNamesStayInAWorkingDirectoryThatCannotBeListed();
        aFileIsWrittenIntoADirectoryThatCannotBeListed();
        assertThat(run("TALLYSTICK_DATABASE_URL='jdbc:postgresql://host?password=hunter2' tallystick run", Exit.USAGE))
                .contains("database.url")
                .doesNotContain("hunter2");
    }

    /** Java would end with the code of a wrong passphrase, after which the unit of systemd starts no node again. */
    @Test
    void noOptionMakesJavaExitAtAFullHeap() throws Exception {
        assertThat(run("JAVA_OPTS='-XX:+ExitOnOutOfMemoryError -XX:+PrintFlagsFinal' tallystick run --help", Exit.OK))
                .containsPattern(" ExitOnOutOfMemoryError += false");
    }

    @Test
    void aNodeIn512MegabytesHasAFixedHeapThatLeavesRoomForNativeMemory() throws Exception {
        String output = run("JAVA_OPTS='-XX:MaxRAM=512m -XX:+PrintFlagsFinal' tallystick run --help", Exit.OK);
        String heap = output.replaceFirst("(?s).* MaxHeapSize += (\\d+).*", "$1");

        assertThat(512 - (Long.parseLong(heap) >> 20)).isGreaterThanOrEqualTo(300);
        assertThat(output)
                .containsPattern(" InitialHeapSize += " + heap)
                .containsPattern(" AlwaysPreTouch += true")
                .containsPattern(" UseAdaptiveSizePolicy += false");
    }

    @Test
    void aJavaThatCannotTrimNativeMemoryStillStartsANode() throws Exception {
        String recent =
                "printf '#!/bin/sh\\necho \"$*\"' >java; chmod +x java; export java=./java JAVA_OPTS=-XX:MaxRAM=512m; ";
        String old = recent.replace("echo", "case $* in *Trim*) exit 1;; esac; echo");

        assertThat(run(recent + "tallystick run", Exit.OK)).contains("-XX:TrimNativeHeapInterval=");
        assertThat(run(old + "tallystick run", Exit.OK)).contains("-XX:+AlwaysPreTouch");
    }

    @Test
    void aNodeHasTwoMallocArenasUnlessAnotherNumberWasChosen() throws Exception {
        String probe = "printf '#!/bin/sh\\nprintenv MALLOC_ARENA_MAX' >probe; chmod +x probe; export java=./probe; ";

        assertThat(run(probe + "tallystick run; MALLOC_ARENA_MAX=8 tallystick run", Exit.OK))
                .isEqualTo("2\n8\n");
    }

    @Test
    void aNodeGetsTheParallelCollectorUnlessItHasTenantsOrAnotherWasChosen() throws Exception {
        String flags = "JAVA_OPTS='-XX:+AlwaysActAsServerClassMachine -XX:+PrintFlagsFinal' tallystick run --help";
        assertThat(run(flags, Exit.OK)).containsPattern(" UseParallelGC += true");
        for (String script : List.of(
                "JAVA_TOOL_OPTIONS=-XX:+UseG1GC " + flags,
                "TALLYSTICK_TENANTS=true " + flags,
                "mkdir host && printf 'tenants = true' >host/tallystick.properties && " + flags + " -d host")) {
            assertThat(run(script, Exit.OK)).as(script).containsPattern(" UseG1GC += true");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNodeUsesNativeSignaturesAndEpoll() throws Exception {
        assertThat(logOfALedger("")).contains("checks single signatures", "(epoll)");
        assertThat(logOfALedger("TALLYSTICK_SIGNATURES=portable")).doesNotContain("checks single signatures");
    }

    @Test
    void aNodeRunsWithoutThemIfTheirLibrariesCannotBeUnpacked() throws Exception {
        String broken = "JAVA_OPTS=\"$JAVA_OPTS -Dcom.amazon.corretto.crypto.provider.tmpdir=/dev/null"
                + " -Dio.netty.transport.noNative=true\"";

        assertThat(logOfALedger(broken)).contains("without a native provider", "temporary directory", "(nio)");
        assertThat(run(broken + " TALLYSTICK_SIGNATURES=native " + DEVELOPMENT + " tallystick run", Exit.USAGE))
                .contains("AmazonCorrettoCryptoProvider does not load");
    }

    /** Runs a single node until it has finalized a call. */
    private String logOfALedger(String variables) throws Exception {
        Process node = start("a", shell(variables + " " + DEVELOPMENT + " exec tallystick run >log 2>&1"));
        ok("a", "status --wait --timeout 200");
        ok("a", "call token Issue symbol=EUR amount=1 --new-account to=" + "1".repeat(64));
        node.destroy();
        node.waitFor();
        return Files.readString(directory.resolve("log"));
    }

    @Test
    void aReducedRuntimeIsToldWhichModuleItLacks() throws Exception {
        assertThat(run("JAVA_OPTS='--limit-modules java.logging' tallystick run", Exit.FAILED))
                .startsWith("tallystick: the Java runtime lacks the module java.sql");
    }

    private void argumentsAreSignedAsTypedOrNotAtAll() throws Exception {
        assertThat(run("LANG= tallystick call notes Echo text=$cafe", Exit.OK)).endsWith("\nCafé\n");
        String height = member("height", "a", "status --wait --timeout 200");
        assertThat(run("tallystick call notes Echo text=$(printf 'Caf\\351')", Exit.USAGE))
                .contains("argument 4 is not valid UTF-8");
        assertThat(run(
                        "$java -cp $classpath " + TallystickCli.class.getName() + " call notes Echo text=$cafe",
                        Exit.USAGE))
                .contains("Set LC_ALL");
        assertThat(member("height", "a", "status --wait --timeout 200")).isEqualTo(height);
    }

    private void relativeNamesStayInAWorkingDirectoryThatCannotBeListed() throws Exception {
        assertThat(run(
                        "mkdir -m 300 drop && cd drop && trap 'chmod 700 .' EXIT && " + PLAIN_USER + "tallystick keys",
                        Exit.USAGE))
                .contains("/drop/a/node.p12");
    }

    private void aFileIsWrittenIntoADirectoryThatCannotBeListed() throws Exception {
        run(
                "mkdir -m 300 inbox && trap 'chmod 700 inbox' EXIT && " + PLAIN_USER
                        + "tallystick tenant template inbox/towns.json a/card.json=127.0.0.1:1",
                Exit.OK);
        assertThat(directory.resolve("inbox/towns.json")).isNotEmptyFile();
    }

    private void commandsTakeTheCollectorThatWasChosenForTheNode() throws Exception {
        run("JAVA_OPTS=\"$JAVA_OPTS -XX:+UseG1GC\" tallystick status", Exit.OK);
        run("JAVA_TOOL_OPTIONS=-XX:+UseParallelGC tallystick poll verify --help", Exit.OK);
    }

    private void lostOutputHasItsOwnCode() throws Exception {
        assertThat(run("tallystick call notes Echo text=full >/dev/full", Exit.OUTPUT_LOST))
                .contains("was executed");
        run("tallystick status <&- >&- 2>&-", Exit.OUTPUT_LOST);
    }

    private void theNodeNeverTakesItsOwnStreamsForTheCallers() throws Exception {
        assertThat(run("cat a/card.json | tallystick propose admit /dev/stdin", Exit.USAGE))
                .contains("a different file in the node's process");
        assertThat(type("a", "store backup /proc/self/cwd/elsewhere").err())
                .contains("a different file in the node's process");
    }

    private void aHugeArrayEndsOnlyItsQueryOrCall() {
        Typed query = type("a", "query notes Peek size=2147483647");
        assertThat(query.err()).contains("the code allocates more than", "Notes.java:");
        Typed call = type("a", "call notes Grab size=2147483647");
        assertThat(call.exit()).isEqualTo(Exit.REJECTED);
        assertThat(call.out() + call.err()).containsIgnoringCase("resource");
        ok("a", "call notes Grab size=1");
    }

    private void otherUsersCanReadNothing() throws IOException {
        for (String name : List.of("whole", "a", "a/store", "a/store/db/CURRENT", "a/lists")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))))
                    .as(name)
                    .endsWith("------");
        }
    }
}
