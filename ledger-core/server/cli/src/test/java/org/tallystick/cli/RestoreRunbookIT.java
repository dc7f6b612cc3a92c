package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.support.AtomicFiles;

/**
 * The runbook's cases for restores and the first start, on standalone nodes. Each checks the cause that {@code status} names,
 * runs the commands that it prints, and sees a call become final with nothing lost.
 */
@Timeout(900)
class RestoreRunbookIT extends Terminal {
    private static final String LOST_VOTES = "neither its journal nor its signing watermark records";
    private static final Pattern DECLARATION = Pattern.compile("`(TALLYSTICK_DECLARE_LOSS)=(\\w+) tallystick run`");

    private long total;

    @Test
    void threeOfFourStartAndTheWholeNetworkIsRestoredFromBackupsOfDifferentHeights() throws Exception {
        List<String> all = List.of("a", "b", "c", "d");
        createNetwork(true, "a", "b", "c", "d");
        startAll(List.of("a", "b", "c"));
        add("a");
        start("d");
        awaitVoting("d");

        for (String node : all) {
            add(node);
            ok(node, "store backup " + node + ".backup");
        }
        stopAll(all);
        for (String node : all) {
            assertThat(restore(node)).contains("votes again once it has caught up");
        }
        startAll(all);
        add("a");

        stop("d");
        moveToNewMachine("d");
        start("d");
        startNewEpoch("d", List.of("a", "b", "c"));
        stop("c");
        add("d");
    }

    @Test
    void aWholeNetworkOnNewMachinesIsRecoveredFromItsHighestBackup() throws Exception {
        List<String> all = List.of("a", "b", "c");
        createNetwork(true, "a", "b", "c");
        startAll(all);
        for (String node : all) {
            add(node);
            ok(node, "store backup " + node + ".backup");
        }
        stopAll(all);
        for (String node : all) {
            moveToNewMachine(node);
        }
        startAll(all);

        for (String node : all) {
            until(node, "query counter Total", Long.toString(total));
        }
        String status = awaitStatus("a", "Too few validators can vote");
        assertThat(status).contains(LOST_VOTES, "2 of the governors").doesNotContain("propose epoch", "reconnect");
        String recover = printed(status, "recover sign").replace("FILE", "recovery.signed");
        ok("b", recover.replace("KEY", "b/recovery.p12"));
        String id = member("id", "a", recover.replace("KEY", "a/recovery.p12"));
        for (String node : List.of("b", "c")) {
            ok(node, printed(status, "recover accept").replace("ID", id));
        }
        add("c");
    }

    @Test
    void twoOrganisationsWhoseBackupsLackTheLastBlockDeclareItsLoss() throws Exception {
        List<String> all = List.of("a", "b");
        createNetwork(true, "a", "b");
        startAll(all);
        for (String node : all) {
            add(node);
            ok(node, "store backup " + node + ".backup");
        }
        ok("a", "call counter Add times=100"); // in no backup
        stopAll(all);
        for (String node : all) {
            restore(node);
        }
        startAll(all);

        until("a", "query counter Total", Long.toString(total));
        declareLoss(all, "older than its signing watermark");
        add("a");
    }

    @Test
    void threeOfFourWithCopiedKeysNameTheFourthAndStartAfterADeclaration() throws Exception {
        List<String> online = List.of("a", "b", "c");
        createNetwork(true, "a", "b", "c", "d");
        for (String node : online) {
            Path keys = directory.resolve(node).resolve("node.p12");
            Path copy = Files.copy(keys, directory.resolve("copy.p12"), StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(copy, keys, StandardCopyOption.REPLACE_EXISTING);
        }
        startAll(online);

        awaitStatus("a", "1 more of these validators: d. Remedy: First start or reconnect: d.");
        declareLoss(online, "cannot tell a first start from a lost disk");
        add("a");
    }

    private void startNewEpoch(String suspended, List<String> governors) throws Exception {
        String status = awaitStatus(suspended, "The others have a quorum");
        assertThat(status).contains(LOST_VOTES).doesNotContain("tallystick recover");
        assertThat(type(suspended, "recover sign needless.signed d --key d/recovery.p12")
                        .err())
                .contains("have a quorum");
        String id = member("id", governors.get(0), printed(status, "propose"));
        for (String governor : governors.subList(1, governors.size())) {
            until(governor, "vote", id);
            ok(governor, printed(status, "vote").replace("ID", id));
        }
        awaitVoting(suspended);
    }

    private void declareLoss(List<String> nodes, String cause) throws Exception {
        Map<String, ProcessBuilder> restarts = new HashMap<>();
        for (String node : nodes) {
            Matcher printed = DECLARATION.matcher(awaitStatus(node, cause));
            assertThat(printed.find()).isTrue();
            ProcessBuilder run = java(System.getProperty("java.class.path"), TallystickCli.class, "run", "-d", node);
            run.environment().put(printed.group(1), printed.group(2));
            restarts.put(node, run);
        }
        stopAll(nodes);
        for (String node : nodes) {
            start(node, restarts.get(node));
        }
    }

    private String restore(String node) throws IOException {
        AtomicFiles.deleteTree(directory.resolve(node).resolve("store"));
        return ok(node, "store restore " + node + ".backup");
    }

    private void moveToNewMachine(String node) throws IOException {
        AtomicFiles.deleteTree(directory.resolve(node).resolve("watermarks"));
        assertThat(restore(node)).contains("There is no signing watermark", "tallystick status");
    }

    private void startAll(List<String> nodes) throws IOException {
        for (String node : nodes) {
            start(node);
        }
    }

    private void stopAll(List<String> nodes) throws InterruptedException {
        for (String node : nodes) {
            stop(node);
        }
    }

    /** Makes a call final, and checks that all earlier ones still count. */
    private void add(String node) throws Exception {
        awaitVoting(node);
        assertThat(member("value", node, "call counter Add times=1")).isEqualTo(Long.toString(++total));
    }

    private void awaitVoting(String node) {
        awaitStatus(node, "The node is finalizing transactions");
    }

    /** Returns the node's status in one line, once it contains a text. */
    private String awaitStatus(String node, String text) {
        return await().atMost(Duration.ofSeconds(150))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> type(node, "status").out().replaceAll("\\s+", " "), status -> status.contains(text));
    }

    private static String printed(String status, String command) {
        Matcher matcher = Pattern.compile("`tallystick (" + command + "[^`]*)`").matcher(status);
        assertThat(matcher.find()).as("%s in: %s", command, status).isTrue();
        return matcher.group(1);
    }
}
