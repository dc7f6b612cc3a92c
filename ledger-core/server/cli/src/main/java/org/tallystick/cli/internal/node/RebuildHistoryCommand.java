package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.Health;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.ProgressBar;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import picocli.CommandLine.Command;

/** Has the running node rebuild its key history, and shows the progress. The node continues if the command is interrupted. */
@Command(name = "rebuild-history", description = "Fill the gaps in the running node's key history from its blocks.")
final class RebuildHistoryCommand implements Local {
    @Override
    public Reply run(CommandContext program) throws IOException, InterruptedException, MalformedException {
        try (ProgressBar bar = new ProgressBar(program.terminal(), 0, System::nanoTime)) {
            Map<String, JsonNode> progress = await(program);
            while (!progress.containsKey("complete")) {
                if (progress.containsKey("to")) {
                    bar.draw("Executed block " + progress.get("replayed").text() + " of "
                            + progress.get("to").text());
                }
                progress = await(program);
            }
        }
        return Reply.ok("The key history is complete.").with("complete", true);
    }

    private static Map<String, JsonNode> await(CommandContext program)
            throws IOException, InterruptedException, MalformedException {
        return JsonText.parse(program.executeOnNode(List.of("store", Await.NAME, "--json")))
                .members();
    }

    /** Starts the rebuild unless it is running, and waits briefly for its end. */
    @Command(name = Await.NAME, hidden = true)
    static final class Await implements Remote {
        static final String NAME = "await-history";

        @Override
        public Reply run(RunningNode node) throws InterruptedException {
            try {
                node.ledger().operations().rebuildHistory().get(1, TimeUnit.SECONDS);
                return Reply.ok("").with("complete", true);
            } catch (ExecutionException e) {
                throw new CompletionException(e.getCause());
            } catch (TimeoutException e) {
                return node.ledger().health().findings(Health.Cause.KEY_HISTORY_GAP).stream()
                        .findFirst()
                        .map(gap -> Reply.ok("")
                                .with("replayed", gap.details().get("replayed"))
                                .with("to", gap.details().get("to")))
                        .orElse(Reply.ok(""));
            }
        }
    }
}
