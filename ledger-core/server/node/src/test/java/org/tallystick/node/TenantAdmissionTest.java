package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;

/** Admissions that fail, and so must leave nothing behind. {@link NodeHostTest} has those that succeed. */
@Tag("slow")
class TenantAdmissionTest {
    @TempDir
    private static Path directory;

    private static TestHost us;
    private static LedgerTemplate template;
    private static TenantRegistry register;
    private static SharedResources resources;
    private static Tenants tenants;

    private final TenantAdmission admission = new TenantAdmission(us.settings, tenants, resources);

    @BeforeAll
    static void assemble() throws IOException {
        us = TestHost.withNewKeys(directory, Map.of());
        template = us.template();
        register = TenantRegistry.open(us.settings.file("register"), "");
        resources =
                new SharedResources(us.settings, new SharedResources.Additions(List.of(), Optional.empty(), List.of()));
        tenants = new Tenants(us.settings, register, resources);
        tenants.files().prepare(register);
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(register.tenants()).isEmpty();
        assertThat(us.settings.file("drafts")).isEmptyDirectory();
    }

    @AfterAll
    static void takeApart() throws IOException {
        resources.close();
        register.close();
        us.close();
    }

    private static Genesis genesis(String name) {
        return template.genesis(name, List.of("us"));
    }

    private void add(String name, Map<String, String> settings) {
        admission.add(name, genesis(name), settings, draft -> {});
    }

    @Test
    void settingsCannotLeadATenantToTheFilesOrPortsOfItsHost() {
        for (String key : List.of("directory", "keys", "passphrase-file", "listen", "database.url")) {
            assertThatThrownBy(() -> add("assen", Map.of(key, ".."))).hasMessageContaining("the host sets it");
        }
        assertThatThrownBy(() -> add("assen", Map.of("quota-mb", "-1"))).hasMessageContaining("quota-mb");
    }

    @Test
    void aTemplateThatGivesThisHostsSeatAnotherVotingKeyIsRejected() {
        Member own = us.member("us");
        Validator usurper = new Validator(
                "us",
                PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey(),
                own.validator().node());
        LedgerTemplate forged =
                new LedgerTemplate(us.model(), List.of(new Member(usurper, own.governor(), List.of())), List.of());

        assertThatThrownBy(() -> admission.createFromTemplate("breda", forged, List.of("us"), Map.of()))
                .hasMessageContaining("has this host's keys");
    }

    @Test
    void aDraftThatCannotBeFilledClaimsNothing() {
        assertThatThrownBy(() -> admission.add("cuijk", genesis("cuijk"), Map.of(), draft -> {
                    throw new IOException("no room");
                }))
                .hasMessage("cuijk: no room");

        assertThat(register.of(GenesisCodec.chainId(genesis("cuijk")))).isEmpty();
    }

    @Test
    void aCopyOfALedgerThatHasMovedAwayIsNeitherAdoptedNorChanged() throws IOException {
        Genesis genesis = genesis("ede");
        HostRef holder = new HostRef("other", "other:1");
        register.put(new TenantRecord(GenesisCodec.chainId(genesis), "ede", Stage.AWAY, 1, holder, false));
        Path copy = Files.createDirectory(us.directoryOf("ede"));
        GenesisFile.save(copy.resolve("genesis.json"), genesis);

        assertThatThrownBy(() -> add("ede", Map.of("declare-loss", "guessed"))).hasMessageContaining("has moved to");

        assertThat(copy.resolve(SettingsFile.NAME)).doesNotExist();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void otherFilesOrABrokenLinkInTheTenantsPlaceAreLeftAlone() throws IOException {
        GenesisFile.save(Files.createDirectory(us.directoryOf("goes")).resolve("genesis.json"), genesis("other"));
        Files.createSymbolicLink(us.directoryOf("hoorn"), directory.resolve("unmounted"));

        for (String name : List.of("goes", "hoorn")) {
            assertThatThrownBy(() -> add(name, Map.of()))
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("move it away");
        }
    }
}
