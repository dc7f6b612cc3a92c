package org.tallystick.node.cli;

import static org.tallystick.codec.JsonText.object;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Say whether the ledger works here, and if not, what to do.")
final class StatusCommand implements Remote {
    @Option(names = "--wait", description = "First wait up to a minute until calls can become final.")
    private boolean waits;

    @Override
    public Reply run(RunningNode node) {
        Ledger ledger = node.ledger();
        ledger.ready()
                .completeOnTimeout(null, waits ? 60 : 0, TimeUnit.SECONDS)
                .exceptionally(failed -> null)
                .join();
        Metrics now = ledger.operations().metrics();
        Health health = now.health();
        Map<String, Object> validators = new LinkedHashMap<>();
        now.validators().forEach(one -> validators.put(one.name(), one.online() ? "online" : "offline"));
        Map<String, Object> versions = new LinkedHashMap<>();
        ledger.state()
                .schemas()
                .forEach((name, decoder) -> versions.put(name, decoder.schema().version()));
        String text = health.describe() + "\nLedger:     " + ledger.chainId() + "\nLast block: "
                + now.head().height() + " of " + now.head().timestamp() + ", epoch " + now.epoch() + "\nValidators: "
                + line(validators) + "\nContracts:  " + line(versions);
        return new Reply(
                health instanceof Health.Running running
                        ? running.warnings().isEmpty() ? Exit.OK : Exit.ATTENTION
                        : Exit.NOT_READY,
                text,
                object(
                        "state",
                        health.code(),
                        "detail",
                        health.describe(),
                        "id",
                        ledger.chainId(),
                        "height",
                        "" + now.head().height(),
                        "block",
                        now.head().hash(),
                        "epoch",
                        "" + now.epoch(),
                        "peers",
                        now.peers(),
                        "validators",
                        validators,
                        "contracts",
                        versions));
    }

    private static String line(Map<String, Object> all) {
        return all.keySet().stream().map(name -> name + " " + all.get(name)).collect(Collectors.joining(", "));
    }
}
