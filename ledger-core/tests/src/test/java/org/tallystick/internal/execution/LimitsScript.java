package org.tallystick.internal.execution;

import static org.tallystick.internal.execution.ChainRecorder.SUCCEEDED;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;

import java.util.List;
import org.example.limits.LimitsContract;
import org.example.limits.LimitsContract.Run;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;

/** The calls of the recorded chain {@code limits.txt}. */
final class LimitsScript {
    static final ContractCodec CODEC = new LimitsContract().codec();

    /** Each takes more than 32 MiB. */
    static final List<Run> GROWTH = List.of(
            new Run("grow numbers", 700_000),
            new Run("grow hashes", 40_000),
            new Run("grow bytes", 20_000),
            new Run("grow texts", 12_000));

    static final List<Limit> LIMITS = List.of(
            new Limit("events", 64, "too-many-events"),
            new Limit("event", 4_095, "event-too-large"),
            new Limit("text field", 4, "field-too-large"),
            new Limit("bytes field", 4, "field-too-large"),
            new Limit("list field", 4, "field-too-large"),
            new Limit("key", 256, "invalid-key-size"),
            new Limit("table key", 254, "invalid-key-size"),
            new Limit("value", 65_529, "value-too-large"),
            new Limit("page", 1_000, "invalid-page-size"),
            new Limit("queries", 8, "query-too-deep"),
            new Limit("digits", 1_000, "number-too-large"),
            new Limit("reason", 511, "reason-too-large"),
            new Limit("code", 64, "invalid-revert-code"),
            new Limit("result", 4_095, "result-too-large"));

    /** A call that is within a limit up to the size {@code max}, and the code that names the limit from protocol 3. */
    record Limit(String name, int max, String code) {}

    private LimitsScript() {}

    /** Sends all calls, and expects the receipts of the chain's protocol. */
    static void sendAll(ChainRecorder chain) {
        boolean isOld = chain.config().parameters().protocol() < 3;
        for (Run run : GROWTH) {
            send(chain, new Run(run.name(), 10), SUCCEEDED);
            send(chain, run, isOld ? SUCCEEDED : "failed OUT_OF_RESOURCES");
        }
        chain.block(() -> {
            for (Limit limit : LIMITS) {
                send(chain, new Run(limit.name(), limit.max()), SUCCEEDED + "|reverted (Declined|x+),");
                send(chain, new Run(limit.name(), limit.max() + 1), isOld ? "EXCEPTION" : "reverted " + limit.code());
            }
            send(chain, new Run("caught", 65), SUCCEEDED);
            send(chain, new Run("bug", 0), "failed EXCEPTION");
        });
    }

    static void send(ChainRecorder chain, Run run, String expected) {
        chain.send(chain.body(GOVERNOR, run, CODEC), expected, GOVERNOR);
    }

    static void raiseProtocol(ChainRecorder chain, int protocol) {
        Release release = Release.protocol(protocol, 0);
        chain.call(GOVERNOR, chain.proposal(release));
        chain.block(() -> {
            for (int i = 0; i < ChainScripts.ORGANISATIONS.size(); i++) {
                chain.call(ChainScripts.VOTING_KEY + i, new RegistryContract.Announce(release, true));
            }
        });
        chain.finishEpoch();
    }
}
