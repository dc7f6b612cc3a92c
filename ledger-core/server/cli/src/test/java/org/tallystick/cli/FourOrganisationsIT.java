package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

@Tag("smoke")
class FourOrganisationsIT extends Terminal {
    private void decide(String change) throws Exception {
        until("a", "status", "The node is finalizing transactions");
        String id = member("id", "a", "propose " + change);
        for (String governor : List.of("b", "c")) {
            until(governor, "vote", id);
            until(governor, "status", "The node is finalizing transactions");
            ok(governor, "vote " + id);
        }
    }

    private void add(String node, long total) throws Exception {
        until(node, "status", "The node is finalizing transactions");
        assertThat(member("value", node, "call counter Add times=10")).isEqualTo("" + total);
    }

    @Test
    void theyCreateALedgerReplaceANodeRestoreABackupAndRecover() throws Exception {
        String[] founders = {"a", "b", "c", "d"};
        String join = createNetwork(true, founders);
        for (String node : founders) {
            start(node);
        }
        add("d", 10);
        ok("d", "store backup monday");

        stop("d");
        ok("e", "init e --listen " + freeAddress());
        assertThat(ok("e", join)).contains("NOT in it");
        decide("admit e/card.json");
        start("e");
        decide("replace d e/card.json");
        until("a", "status", "e online");
        add("e", 20);
        decide("replace-governor d e/card.json");
        until("a", "status", "epoch 2");
        decide("delay 1s"); // from now on the nodes carry decisions out by themselves
        until("a", "status", "epoch 3");

        stop("e");
        Files.move(directory.resolve("e/store"), directory.resolve("lost"));
        ok("e", "store restore monday");
        assertThat(ok("e", "store verify")).contains("Corrupt records: 0");
        start("e");
        until("e", "query counter Total", "20");
        decide("epoch");
        until("e", "status", "epoch 4");
        stop("c");
        add("b", 30); // which needs the vote of the restored node
        until("a", "query counter Total", "30");

        stop("e");
        until("a", "status", "No quorum of validators");
        until("b", "status", "No quorum of validators");
        assertThat(type("a", "call counter Add times=1").exit()).isEqualTo(Exit.NOT_READY);
        ok("a", "recover sign signatures a b --without-governor e"); // with the key of the setting recovery-key
        assertThat(type("d", "recover cosign signatures a b --key d/recovery.p12")
                        .exit())
                .isEqualTo(Exit.KEYS);
        assertThat(type("b", "recover sign signatures b --key b/recovery.p12").exit())
                .isEqualTo(Exit.REJECTED);
        assertThat(ok("c", "recover cosign signatures a b --key c/recovery.p12"))
                .contains("Governor \"c\": account", "Of these 3 governors")
                .doesNotContain("Governor \"e\"");
        String applied = ok("b", "recover sign signatures b a --without-governor e --key b/recovery.p12")
                .strip();
        String recovery = applied.substring(applied.lastIndexOf(' ') + 1);
        until("a", "status", "A peer offers the recovery " + recovery);
        ok("a", "recover accept " + recovery);
        until("a", "status", "The node is finalizing transactions");
        add("a", 40);
        assertThat(ok("a", "checkpoint trusted")).contains("and epoch 5");
        assertThat(ok("a", "store repair")).contains("Corrupt records: 0");
    }
}
