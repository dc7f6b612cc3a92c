package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.node.SignboardExtension.FONT;
import static org.tallystick.node.SignboardExtension.LAMPS;
import static org.tallystick.node.SignboardExtension.OWNER;
import static org.tallystick.node.SignboardExtension.TEXT;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.LedgerException;
import org.tallystick.node.SignboardExtension.Signboard;
import org.tallystick.node.cluster.LocalCluster;

@Timeout(300)
class NodeExtensionTest {
    private static final String ANY_PORT = "127.0.0.1:0";

    @TempDir
    private Path directory;

    private record StubExtension(List<Setting> settings, Consumer<InstallContext> installer) implements NodeExtension {
        @Override
        public void install(InstallContext node) {
            installer.accept(node);
        }
    }

    private static NodeExtension declaring(String key) {
        return new StubExtension(List.of(Setting.of(key, "", "A test")), node -> {});
    }

    private NodeSettings settings(Map<Setting, String> values, NodeExtension... extensions) {
        Map<Setting, String> given = new HashMap<>(values);
        given.put(Setting.DIRECTORY, directory.toString());
        return new NodeSettings("", given, Map.of(), ExtensionRegistry.of(extensions));
    }

    private void install(Consumer<InstallContext> installer) {
        settings(Map.of(), new StubExtension(List.of(), installer)).addServices(new LedgerBuilder(), Optional.empty());
    }

    private <T> T withSignboard(Callable<T> action) throws Exception {
        return SignboardExtension.discovering(SignboardExtension.class.getName(), directory, action);
    }

    private static String signboardOf(Ledger ledger) throws IOException {
        HttpGateway gateway = ledger.service(HttpGateway.class).orElseThrow();
        try (InputStream body = gateway.uri().resolve("signboard").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aDiscoveredSettingIsReadFromItsDefaultTheFileOrTheEnvironment() throws Exception {
        Files.writeString(directory.resolve(SettingsFile.NAME), "signboard.text=file\nsignboard.owner=file");

        NodeSettings settings =
                withSignboard(() -> NodeSettings.load(directory, Map.of("TALLYSTICK_SIGNBOARD_OWNER", "variable")));

        assertThat(List.of(LAMPS, TEXT, OWNER)).map(settings::text).containsExactly("1", "file", "variable");
    }

    @Test
    void aMisspeltSettingOfAnExtensionGetsItsCorrection() throws Exception {
        Files.writeString(directory.resolve(SettingsFile.NAME), "signbord.text=a");

        assertThatThrownBy(() -> withSignboard(() -> NodeSettings.load(directory, Map.of())))
                .hasMessageEndingWith("or write signboard.text");
    }

    @Test
    void aSettingThatResemblesNoneSuggestsAMissingExtension() {
        assertThatThrownBy(() -> SettingsFile.of(Map.of("greeter.salutation", "a"), Map.of(), ExtensionRegistry.of()))
                .hasMessageContainingAll("there is no setting greeter.salutation", "extension", "TALLYSTICK_CLASSPATH")
                .hasMessageNotContaining("or write");
        assertThat(SettingException.unknown("tallystick.greeter", List.of("tallystick.listen")))
                .hasMessageNotContaining("or write");
        assertThat(SettingException.unknown("application.colour", List.of("application.tune")))
                .hasMessage("there is no setting application.colour; remove it");
    }

    @Test
    void settingsAreValidatedBeforeAnExtensionIsInstalled() {
        NodeExtension strict = new NodeExtension() {
            @Override
            public void validate(NodeSettings settings) {
                throw new SettingException("set the owner");
            }

            @Override
            public void install(InstallContext node) {
                throw new AssertionError("installed without validation");
            }
        };

        assertThatThrownBy(() -> settings(Map.of(), strict).addServices(new LedgerBuilder(), Optional.empty()))
                .hasMessage("set the owner");
    }

    @ParameterizedTest
    @CsvSource({"anchor.minutes, anchor", "trustee, ballot", "other-relays, ballot", "bridges, relay"})
    void aSettingOfAnAbsentExtensionNamesTheArtifact(String key, String artifact) {
        ExtensionRegistry none = ExtensionRegistry.of();
        String remedy = "add org.tallystick:tallystick-" + artifact + ",";

        assertThatThrownBy(() -> SettingsFile.of(Map.of(key, "1"), Map.of(), none))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(key, remedy);
        assertThatThrownBy(() -> SettingsFile.of(Map.of(), Map.of(Setting.variableOf(key), "1"), none))
                .hasMessageContainingAll(key, remedy);
        assertThatThrownBy(() -> settings(Map.of(Setting.of(key, "", "A test"), "1")))
                .hasMessageContainingAll(key, remedy);
    }

    @Test
    void anUndeclaredSettingCanBeNeitherGivenNorRead() {
        assertThatThrownBy(() -> settings(Map.of(TEXT, "a")))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("no extension on the class path declares signboard.text");
        assertThatThrownBy(() -> settings(Map.of()).text(TEXT)).hasMessageContaining("signboard.text is not declared");
    }

    @Test
    void twoSettingsWithTheSameKeyOrVariableAreRejected() {
        assertThatThrownBy(() -> ExtensionRegistry.of(declaring("listen")))
                .isInstanceOf(LedgerException.class)
                .hasMessageContainingAll("both the node and", StubExtension.class.getName(), "listen");
        assertThatThrownBy(() -> ExtensionRegistry.of(new SignboardExtension(), declaring("signboard-text")))
                .hasMessageContainingAll(SignboardExtension.class.getName(), StubExtension.class.getName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Text", "a_b", "a.", "application.text", "application-text"})
    void aMalformedOrReservedKeyIsRejected(String key) {
        assertThatThrownBy(() -> Setting.of(key, "", "A test")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anExtensionThatThrowsIsNamedUnlessItRejectsASetting() {
        RuntimeException bug = new IllegalStateException("broken");

        assertThatThrownBy(() -> install(node -> {
                    throw bug;
                }))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining(StubExtension.class.getName())
                .hasCause(bug);
        assertThatThrownBy(() -> install(node -> node.settings().read(Setting.LISTEN, Integer::parseInt)))
                .isInstanceOf(SettingException.class)
                .hasMessageStartingWith("change listen:");
    }

    @Test
    void anExtensionThatCannotBeLoadedFailsTheStart() {
        assertThatThrownBy(
                        () -> SignboardExtension.discovering("example.Absent", directory, ExtensionRegistry::discover))
                .isInstanceOf(LedgerException.class)
                .hasMessageContainingAll("cannot be loaded", "example.Absent");
    }

    @Test
    void traitsDecideWhatATenantInherits() {
        NodeSettings host = settings(Map.of(TEXT, "host", OWNER, "host"), new SignboardExtension());
        TenantSettings delft = new TenantSettings(host, "delft");

        NodeSettings inheriting = delft.with(Map.of());
        assertThat(inheriting.text(TEXT)).isEqualTo("host");
        assertThat(inheriting.text(OWNER)).isEmpty();
        assertThat(inheriting.path(FONT)).isEqualTo(directory.resolve("font.ttf"));
        assertThat(delft.with(Map.of(FONT.key(), "own.ttf")).path(FONT))
                .isEqualTo(delft.directory().resolve("own.ttf"));
        assertThatThrownBy(() -> delft.with(Map.of(LAMPS.key(), "2"))).hasMessageContaining("the host sets it");
    }

    @Test
    @Tag("slow")
    void aSingleNodeGetsTheContractTheServiceAndTheRoute() throws IOException {
        Map<Setting, String> values = Map.of(
                Setting.DEVELOPMENT, "true", Setting.LISTEN, ANY_PORT, Setting.GATEWAY_LISTEN, ANY_PORT, TEXT, "open");

        try (NodeSettings settings = settings(values, new SignboardExtension());
                Ledger ledger = settings.addServices(settings.builder(List.of()), Optional.empty())
                        .open()) {
            assertThat(ledger.genesis().lists(new Notebook().id())).isTrue();
            assertThat(ledger.service(Signboard.class).orElseThrow().isOfTenant).isFalse();
            assertThat(signboardOf(ledger)).isEqualTo("open");
        }
    }

    @Test
    @Tag("slow")
    void eachTenantGetsItsOwnInstallationAndAnInvalidOneIsNotAdmitted() throws Exception {
        try (TestHost us = withSignboard(
                () -> TestHost.withNewKeys(directory.resolve("us"), Map.of(Setting.GATEWAY_LISTEN, ANY_PORT)))) {
            us.start().host.createTenant("delft", us.template(), List.of("us"), Map.of(TEXT.key(), "Delft"));
            us.createAlone("gouda", us.template());

            assertThat(signboardOf(us.running("delft"))).isEqualTo("Delft");
            assertThat(us.running("delft").service(Signboard.class).orElseThrow().isOfTenant)
                    .isTrue();
            assertThat(us.running("gouda").service(Signboard.class)).isEmpty();
            assertThatThrownBy(() -> us.host.createTenant(
                            "leiden", us.template(), List.of("us"), Map.of(TEXT.key(), "a".repeat(21))))
                    .hasMessageContaining("signboard.text: it is too long");
            assertThat(us.names()).containsExactly("delft", "gouda");
        }
    }

    @Test
    @Tag("slow")
    void aLocalClusterWithSettingsInstallsExtensionsAlsoInAnAttachedProcess() throws Exception {
        Path home = directory.resolve("cluster");
        LocalCluster.Builder builder =
                LocalCluster.in(home).validators(1).setting(TEXT, "open").setting(Setting.GATEWAY_LISTEN, ANY_PORT);

        try (LocalCluster cluster = withSignboard(() -> builder.create().startAll())) {
            assertThat(cluster.genesis().lists(new Notebook().id())).isTrue();
            assertThat(cluster.node(0).service(Signboard.class).orElseThrow().account)
                    .isEqualTo(AccountCodec.idOf(cluster.governorKey(0).publicKey()));
            cluster.stop(0);

            try (Ledger attached =
                    withSignboard(() -> LocalCluster.attach(home).builder(0).open())) {
                assertThat(signboardOf(attached)).isEqualTo("open");
            }
        }
        assertThatThrownBy(() -> builder.setting(Setting.LISTEN, ANY_PORT))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aContractWithTheSameIdDoesNotReplaceThatOfAnExtension() throws IOException {
        Contract<?> namesake = new RecordContract("notebook", 1) {};

        try (NodeSettings settings = settings(Map.of(TEXT, "open"), new SignboardExtension())) {
            assertThat(settings.withConfiguredContracts(List.of(new Notebook())))
                    .hasSize(1);
            assertThat(settings.withConfiguredContracts(List.of(namesake)))
                    .hasSize(2)
                    .last()
                    .isInstanceOf(Notebook.class);
        }
    }
}
