package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Genesis;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.internal.MemberCard;

/** What {@code init}, {@code found} and {@code join} write, and what they reject. No node is started. */
@Tag("slow")
class NetworkSetupTest extends Terminal {
    private Map<String, String> settingsOf(String node) throws IOException {
        return SettingsFile.read(directory.resolve(node));
    }

    @Test
    void anEngineWithFixedValidatorsGetsNoGovernorsAndItsOwnFaultThreshold() {
        List.of("a", "b", "c").forEach(name -> ok(name, "init " + name));
        String found = "create towns a/card.json b/card.json c/card.json --engine ";

        assertThat(type("a", found + "paxos").err()).contains("bft, poa, pow", "--engine-jar");
        assertThat(type("a", found + "poa --threshold 1").err()).contains("has no governors; leave out --threshold");
        assertThat(ok("a", found + "poa"))
                .contains("1 may fail", "Engine:", "Your card is in it")
                .doesNotContain("Governors");
    }

    @Test
    void aNewLedgerIsClosedUnlessItsCreatorOpensIt() {
        ok("a", "init a");
        assertThat(type("coordinator", "create towns a/card.json --closed").err())
                .contains("leave out --closed");

        ok("coordinator", "create towns a/card.json");
        ok("a", "tenant template towns.json a/card.json=a:1");
        for (Genesis genesis : List.of(
                GenesisFile.load(directory.resolve("genesis.json")),
                LedgerTemplate.load(directory.resolve("towns.json")).genesis("pair", List.of("a")))) {
            assertThat(genesis.lists(Genesis.MEMBERS_CONTRACT)).isTrue();
            assertThat(genesis.openNetwork()).isFalse();
            assertThat(genesis.parameters().protocol()).isEqualTo(3);
        }
        assertThat(ok("coordinator", "create towns a/card.json --open --out open.json"))
                .contains("any node may connect", "any account may make calls");
    }

    @Test
    void addressesTravelFromTheCardsToTheSettingsAndDoNotChangeTheChainId() throws Exception {
        ok("a", "init a --address a.example:7000");
        ok("b", "init b --listen 10.0.0.2:7001");
        String id = member("id", "a", "create towns a/card.json b/card.json");

        assertThat(settingsOf("a")).containsEntry("listen", "0.0.0.0:7000").containsEntry("peers", "10.0.0.2:7001");
        assertThat(ok("b", "join genesis.json " + id)).contains("Peers:      a.example:7000\n", "unchanged");

        Path edited = directory.resolve("edited.json");
        Files.writeString(
                edited, Files.readString(directory.resolve("b/genesis.json")).replace("a.example", "x"));
        assertThat(ok("c", "init c --listen 0.0.0.0:7002 --join edited.json " + id))
                .contains("tallystick propose add CARD")
                .doesNotContain("NOT in it");
        assertThat(settingsOf("c")).containsEntry("peers", "x:7000,10.0.0.2:7001");
        assertThat(MemberCard.read(directory.resolve("c/card.json")).address()).isEmpty();
        assertThat(directory.resolve("c/accept-code")).doesNotExist();
        assertThat(ok("c", "join edited.json " + id)).contains("NOT in it", "tallystick propose add CARD");
    }

    @Test
    void anAddressCannotAddASettingAndAWrongChainIdCreatesNoKeys() throws Exception {
        assertThat(type("a", "init a --address 0.0.0.0:7000").err()).contains("that other nodes dial");
        assertThat(type("a", "init a --accept-code").err()).contains("--join");
        ok("a", "init a --address a.example:7000");
        String id = member("id", "a", "create towns a/card.json");
        for (String file : new String[] {"genesis.json", "a/card.json"}) {
            Path path = directory.resolve(file);
            Files.writeString(
                    path, Files.readString(path).replace("a.example:7000", "a:1\\naccept-decided-code=true\\n#:1"));
        }

        assertThat(type("b", "init b --join genesis.json " + id).err()).contains("expected HOST:PORT");
        assertThat(type("b", "create towns a/card.json --out other.json").err()).contains("expected HOST:PORT");
        assertThat(type("b", "init b --join a/genesis.json " + "0".repeat(64)).exit())
                .isEqualTo(Exit.OTHER_LEDGER);
        assertThat(directory.resolve("b")).doesNotExist();
    }

    @Test
    void theCoordinatorJoinsOnlyWithItsOwnCardAndCanCorrectAGenesisUntilItsNodeHasRun() throws Exception {
        ok("a", "init a");
        ok("impostor", "init a");
        Path joined = directory.resolve("a/genesis.json");

        assertThat(ok("a", "create towns impostor/card.json --out 0.json")).contains("has not joined");
        assertThat(joined).doesNotExist();

        ok("a", "create twons a/card.json --out 1.json");
        ok("a", "create towns a/card.json --out 2.json");
        Files.createDirectory(directory.resolve("a/store"));
        assertThat(ok("a", "create other a/card.json --out 3.json")).contains("stays in the other ledger");
        assertThat(GenesisFile.load(joined).network()).isEqualTo("towns");
    }
}
