package org.tallystick.node;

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
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRegistry;

/** A host in a directory, which a test stops and starts. */
final class TestHost implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final NodeSettings settings;
    UnaryOperator<NodeHost.Builder> options = builder -> builder;
    NodeHost host;

    TestHost(Path directory, Map<Setting, String> further) {
        Map<Setting, String> given = new HashMap<>(Map.of(
                Setting.DIRECTORY, directory.toString(),
                Setting.LISTEN, "127.0.0.1:0",
                Setting.HOST_LISTEN, "127.0.0.1:0",
                Setting.PROJECTION, "false"));
        given.putAll(further);
        settings = new NodeSettings("", given);
    }

    /** The first host of a new organisation; not started. */
    static TestHost withNewKeys(Path directory, Map<Setting, String> further) {
        TestHost first = new TestHost(directory, further);
        first.settings.createKeys();
        return first;
    }

    /** Another host of this organisation; not started. */
    TestHost sibling(Path directory, Map<Setting, String> further) throws IOException {
        Files.createDirectories(directory);
        for (String file : List.of("node.p12", "account.p12", "passphrase")) {
            Files.copy(settings.file(file), directory.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return new TestHost(directory, further);
    }

    static ConditionFactory awaitWithTimeout() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    TestHost start() {
        host = options.apply(NodeHost.builder(settings)).open();
        return this;
    }

    void restart() {
        host.close();
        start();
    }

    /** Stops the host, and changes a record as a kill in the middle of a step would have left it. */
    void killedWith(String name, UnaryOperator<TenantRecord> change) throws IOException {
        host.close();
        try (TenantRegistry register = TenantRegistry.open(settings.file("register"), "")) {
            register.put(change.apply(register.named(name).orElseThrow()));
        }
    }

    AccountId account() {
        return AccountCodec.idOf(settings.account().publicKey());
    }

    Member member(String name, String... peers) {
        PublicKey recovery = settings.account().publicKey();
        return new Member(settings.validator(name), new Governor(name, account(), recovery), List.of(peers));
    }

    Genesis model() {
        return NodeSettings.singleNodeGenesis(
                settings.identity(), settings.account().publicKey(), List.of());
    }

    /** A template whose only member, {@code us}, is this organisation. */
    LedgerTemplate template() {
        return new LedgerTemplate(model(), List.of(member("us")), List.of());
    }

    Hash createAlone(String name, LedgerTemplate template) {
        return host.createTenant(name, template, List.of("us"), Map.of());
    }

    Path directoryOf(String name) {
        return settings.file("tenants").resolve(name);
    }

    Ledger running(String name) {
        awaitWithTimeout()
                .untilAsserted(() -> assertThat(host.ledger(name)
                                .filter(ledger -> ledger.health().isRunning()))
                        .as("%s", host.tenant(name))
                        .isPresent());
        return host.ledger(name).orElseThrow();
    }

    /** Makes a call final, and returns the height after it. */
    long write(String name) {
        Ledger ledger = running(name);
        host.settings(name)
                .orElseThrow()
                .client(ledger)
                .callForOutcome(new TokenContract.Issue("EUR", account(), Amount.of(1)))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join()
                .resultOrThrow();
        return ledger.head().height();
    }

    List<String> names() {
        return host.tenants().stream().map(NodeHost.Tenant::name).toList();
    }

    @Override
    public void close() {
        if (host != null) {
            host.close();
        }
        settings.close();
    }
}
