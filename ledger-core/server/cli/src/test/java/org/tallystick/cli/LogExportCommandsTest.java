package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.StandaloneLedger;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.proof.LogHead;

/** A log is read by time, exported, and audited with the CLI. */
@Tag("slow")
class LogExportCommandsTest extends Terminal {
    private static final String CHECK = "check-export sales ";

    @Test
    void anAuditorVerifiesExportsAndKeepsAHead() throws Exception {
        createNetwork(false, "a");
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.resolve("a").toString(),
                        Setting.PROJECTION,
                        "false",
                        Setting.LISTEN,
                        "127.0.0.1:0"),
                Map.of());
        try (Ledger ledger = StandaloneLedger.open(settings);
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            new Thread(new FutureTask<>(() -> {
                        ControlSocket.serve(control, new RunningNode(ledger, settings), TallystickCli::executeAt);
                        return null;
                    }))
                    .start();
            ledger.ready().join();
            List.of("one", "=2", "three").forEach(text -> ok("a", "log append sales " + text));
            ledger.trust().save(directory.resolve("kept.json"));

            entriesAreSelectedByTime();
            anExportYieldsItsEntriesAndAHead();
            aLaterExportExtendsTheHead();
            mistakesAreExplained();
            proofsAreLinkedOnRequest();
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString())).noneMatch(name -> name.startsWith("."));
        }
    }

    private void entriesAreSelectedByTime() throws Exception {
        String second = member("time", "a", "log get sales 1");
        String third = member("time", "a", "log get sales 2");
        String period = " --since " + second + " --until " + third;

        assertThat(ok("a", "log read sales" + period)).matches("1 .* =2");
        assertThat(ok("a", "log read sales --limit 1 --until " + third)).endsWith("More: --from 1 --until " + third);
        assertThat(ok("a", "log export sales period" + period)).contains("1 entry");
        assertThat(ok("a", CHECK + "period --trust kept.json"))
                .contains("has entry 1 of the log sales", "no other entries from ");
        assertThat(Instant.parse(member("until", "a", CHECK + "period --trust kept.json")))
                .isEqualTo(Instant.parse(third));
        ok("a", CHECK + "period --trust kept.json" + period);
        ok("a", CHECK + "period --trust kept.json --from 1 --to 2");
        for (String more : List.of("--from 0", "--from 1", "--since " + second, "--until " + third)) {
            fails(CHECK + "period --trust kept.json " + more, Exit.REJECTED, "the export has entry 1");
        }
        String future = " --since 2999-01-01T00:00:00Z --until 2999-02-01T00:00:00Z";
        assertThat(ok("a", "log export sales future" + future)).contains("complete only up to the latest block");
        fails(CHECK + "future --trust kept.json" + future, Exit.REJECTED, "made after the first block");
    }

    private void anExportYieldsItsEntriesAndAHead() throws IOException {
        assertThat(ok("a", "log export sales first")).contains("3 entries");

        assertThat(ok("a", CHECK + "first --trust kept.json --csv out.csv --jsonl out.jsonl --save-head head"))
                .contains("entries 0 to 2", "One validator alone, \"a\"", "No kept head was compared");
        assertThat(Files.readAllLines(directory.resolve("out.jsonl")))
                .hasSize(3)
                .contains(ok("a", "log get sales 1 --json"));
        assertThat(Files.readString(directory.resolve("out.csv"))).contains("\"'=2\"");
    }

    private void aLaterExportExtendsTheHead() throws IOException {
        for (Path edited : List.of(directory.resolve("head"), directory.resolve("kept.json"))) {
            Files.writeString(edited, "\uFEFF" + Files.readString(edited).replace("\n", "\r\n"));
        }
        ok("a", "log append sales four");
        ok("a", "log export sales second");

        fails(CHECK + "second --trust kept.json --save-head head", Exit.USAGE, "also give it as --extends");
        assertThat(ok("a", CHECK + "second --trust kept.json --extends head --save-head head"))
                .contains("The 3 entries of your head are unchanged");
        assertThat(LogHead.load(directory.resolve("head")).to()).isEqualTo(4);
        fails(CHECK + "first --trust kept.json --extends head --csv none.csv", Exit.REJECTED, "older than the head");
        assertThat(directory.resolve("none.csv")).doesNotExist();
    }

    private void mistakesAreExplained() {
        fails(CHECK + "first --trust genesis.json", Exit.REJECTED, "--accept-one-signer");
        ok("a", CHECK + "first --trust genesis.json --accept-one-signer");
        fails("check-export other first --trust kept.json", Exit.REJECTED, "not of other");
        fails(CHECK + "out.csv --trust kept.json", Exit.REJECTED, "as an export does");
        fails(CHECK + "first --trust kept.json --extends out.csv", Exit.USAGE, "is not the head of a log");
        fails("log export sales first", Exit.USAGE, "exists already");
        fails("log export sale third", Exit.REJECTED, "nothing has been written");
        fails("log export sales missing/third", Exit.USAGE, "missing does not exist");
        fails("log export sales third --since 2026-01-31", Exit.USAGE, "needs a time with its zone");
        fails("log export sales third --from 9", Exit.USAGE, "has 4 entries");
    }

    private void proofsAreLinkedOnRequest() {
        long height =
                TrustFile.load(directory.resolve("kept.json")).checkpoint().height();
        ok("a", "kv put prices apple 120");
        ok("a", "log prove sales 0 entry --link " + height);
        ok("a", "kv prove prices apple value --link " + height);

        for (String proof : List.of("entry", "value")) {
            assertThat(ok("a", "check-proof " + proof + " --trust kept.json --require-continuity"))
                    .contains("is linked to your checkpoint");
        }
        assertThat(type("a", "check-proof first --trust kept.json").err()).contains("tallystick check-export");
    }

    private void fails(String command, Exit exit, String message) {
        Typed typed = type("a", command);
        assertThat(typed.exit()).as("%s", typed).isEqualTo(exit);
        assertThat(typed.err()).contains(message);
    }
}
