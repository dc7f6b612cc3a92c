package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.cluster.InitialMember;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;

/** The steps of create-a-network.md: organisations that show no private key to each other, and share one genesis. */
@Timeout(120)
class NetworkCreationIT {
    private static final List<String> NAMES = List.of("amersfoort", "bergen", "culemborg", "delft");

    @TempDir
    private Path directory;

    private final List<Ledger> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(Ledger::close);
    }

    private InitialMember organisation(String name) throws IOException {
        return new InitialMember(name, directory.resolve(name), ("the secret of " + name).toCharArray());
    }

    /** What an organisation hands to the others. */
    private String entry(String name) throws IOException {
        Validator validator = organisation(name).validator();
        return "{\"name\": \"%s\", \"key\": \"%s\", \"node\": \"%s\"}"
                .formatted(name, validator.key(), validator.node().key());
    }

    private static String genesis(List<String> entries) {
        return """
                {
                  "format": 1,
                  "network": "founded",
                  "timestamp_ms": 1700000000000,
                  "engine": "bft",
                  "validators": [
                    %s
                  ],
                  "open_network": false,
                  "nodes": [],
                  "parameters": {
                    "protocol": 1,
                    "max_block_bytes": 1048576,
                    "max_block_transactions": 2000,
                    "max_transaction_bytes": 131072,
                    "max_transaction_lifetime_ms": 3600000,
                    "max_resource_limit": 1000000,
                    "max_lanes": 1024,
                    "view_timeout_ms": 1000,
                    "max_view_timeout_ms": 10000,
                    "heartbeat_ms": 0
                  },
                  "contracts": [{"id": "token", "version": 1}],
                  "accounts": []
                }
                """.formatted(String.join(",\n    ", entries));
    }

    @Test
    void organisationsThatShareOneTextHaveOneLedger() throws Exception {
        List<String> entries = new ArrayList<>();
        for (String name : NAMES) {
            entries.add(entry(name));
        }
        String text = genesis(entries);
        Set<Hash> chains = new LinkedHashSet<>();
        for (String name : NAMES) {
            Path file = organisation(name).genesisFile();
            Files.writeString(file, name.equals("delft") ? text.replace("  ", "\t") : text, StandardCharsets.UTF_8);
            chains.add(GenesisCodec.chainId(GenesisFile.load(file)));
        }
        assertThat(chains).as("what they read to one another").hasSize(1);
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String name : NAMES) {
            Ledger node = organisation(name).open(new InetSocketAddress("127.0.0.1", 0), List.copyOf(addresses));
            nodes.add(node);
            addresses.add(address(node));
        }
        await().atMost(Duration.ofSeconds(30))
                .until(() -> nodes.stream().allMatch(node -> node.health().isRunning()));
        TokenLedger.issue(nodes.get(0).account(PrivateKey.generate(new SecureRandom())));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(nodes.stream().map(Ledger::head).collect(Collectors.toSet()))
                        .hasSize(1)
                        .allSatisfy(head -> assertThat(head.height()).isPositive()));
    }

    private static InetSocketAddress address(Ledger node) {
        String[] parts = node.operations().listenAddress().split(":");
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }
}
