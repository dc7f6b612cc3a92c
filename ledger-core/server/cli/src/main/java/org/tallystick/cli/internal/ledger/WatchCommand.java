package org.tallystick.cli.internal.ledger;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.Subscription;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.node.NodeSettings;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Prints a stream of items until it is interrupted. The control socket has one response per request, so the CLI process repeats
 * a hidden command that waits in the node for the items after a cursor. Once it has started, it outlasts a restart of the node.
 */
public abstract class WatchCommand implements Local {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the log or store.")
    String name;

    @Option(names = "--count", paramLabel = "N", description = "Exit after this many. Default: never.")
    private long count = Long.MAX_VALUE;

    @Option(names = "--owner", paramLabel = "ACCOUNT", description = "Fail unless this account is the owner.")
    private String owner;

    @Spec
    private CommandSpec spec;

    /** Returns the cursor of the first poll. For an empty one, the node replies at once with that of its latest item. */
    abstract String firstCursor();

    /** Returns the hidden command, which replies with {@link #pollReply}. */
    abstract List<String> pollCommand(String cursor);

    @Override
    @SuppressWarnings("unchecked") // the reply comes from pollReply
    public final Reply run(CommandContext program) throws IOException, InterruptedException, MalformedException {
        if (count < 1) {
            throw Exit.USAGE.because("--count is at least 1, not " + count);
        }
        if (owner != null) {
            program.executeOnNode(List.of(spec.parent().name(), "access", "--owner=" + owner, "--", name));
        }
        long left = count;
        NodeSettings node = program.hostSettings();
        String response = program.executeOn(node, pollCommand(firstCursor()));
        while (true) {
            Map<?, ?> reply = (Map<?, ?>) JsonText.valueOf(JsonText.parse(response));
            for (Map<String, ?> item : (List<Map<String, ?>>) reply.get("items")) {
                Reply line = new Reply(Exit.OK, (String) item.get("line"), (Map<String, Object>) item.get("json"));
                if (--left == 0) {
                    return line;
                }
                program.printReply(line);
            }
            if (program.isOutputLost()) {
                throw Exit.OUTPUT_LOST.because("the output was closed");
            }
            response = pollUntilServed(program, node, (String) reply.get("cursor"));
        }
    }

    private String pollUntilServed(CommandContext program, NodeSettings node, String cursor)
            throws InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return program.executeOn(node, pollCommand(cursor));
            } catch (Exit.CommandFailure failure) {
                if (failure.exit != Exit.NOT_READY && failure.exit != Exit.UNKNOWN) {
                    throw failure;
                } else if (isFirst) {
                    program.printNote("waiting for the node, which has stopped or is busy");
                }
            }
            TimeUnit.MILLISECONDS.sleep(RECONNECT_INTERVAL.toMillis());
        }
    }

    /** Waits a few seconds for a subscription's first item, and closes it. Throws if it ends with an error. */
    static void awaitFirst(Subscription subscription, CompletableFuture<?> first)
            throws InterruptedException, ExecutionException {
        try (subscription) {
            CompletableFuture.anyOf(first, subscription.ended()).get(POLL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The reply has no items, and the CLI process polls again.
        }
    }

    static Reply pollReply(List<Reply> items, String cursor) {
        List<Map<String, Object>> lines = items.stream()
                .map(item -> JsonText.object("line", item.text(), "json", item.json()))
                .toList();
        return Reply.ok("").with("items", lines).with("cursor", cursor);
    }
}
