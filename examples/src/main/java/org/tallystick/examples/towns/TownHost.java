package org.tallystick.examples.towns;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governor;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** One town's host. It runs the town's own ledger, named after the town, and the settlement ledger. */
final class TownHost implements AutoCloseable {
    static final String SETTLEMENT = "settlement";

    final String name;
    final NodeHost host;

    /** The voting key to which the town can change on its own ledger. */
    final PrivateKey nextVotingKey = PrivateKey.generate(new SecureRandom());

    private final NodeSettings settings;

    /** Generates keys in a directory, and opens an empty host on an ephemeral port. */
    TownHost(String name, Path directory, Map<Setting, String> extraSettings) {
        Map<Setting, String> given = new HashMap<>(Map.of(
                Setting.DIRECTORY, directory.resolve(name).toString(),
                Setting.LISTEN, "127.0.0.1:0",
                Setting.PROJECTION, "false"));
        given.putAll(extraSettings);
        this.name = name;
        this.settings = new NodeSettings("", given);
        settings.createKeys();
        this.host = NodeHost.builder(settings)
                .contract(new CityPass())
                .contract(new Settlement())
                .customize((tenant, builder) -> {
                    if (tenant.equals(name)) {
                        builder.additionalValidatorKey(nextVotingKey);
                    }
                })
                .open();
    }

    /** Returns this town's public member details. */
    LedgerTemplate.Member card() {
        Governor governor =
                new Governor(name, account(), settings.recoveryKey(true).publicKey());
        return new LedgerTemplate.Member(settings.validator(name), governor, List.of(host.listenAddress()));
    }

    AccountId account() {
        return AccountCodec.idOf(settings.account().publicKey());
    }

    Ledger own() {
        return host.ledger(name).orElseThrow();
    }

    Ledger settlement() {
        return host.ledger(SETTLEMENT).orElseThrow();
    }

    /** The town's account on one of its ledgers. */
    AccountClient on(Ledger ledger) {
        return settings.client(ledger);
    }

    @Override
    public void close() {
        try (settings) {
            host.close();
        }
    }
}
