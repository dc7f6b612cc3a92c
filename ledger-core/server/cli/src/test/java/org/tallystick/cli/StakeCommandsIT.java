package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

/** Runs the staking guide: one founding member, and a non-member that becomes a validator and takes over the ledger. */
class StakeCommandsIT extends Terminal {
    @Test
    void aNonMemberJoinsBondsIsElectedAndContinuesWithoutTheFounder() throws Exception {
        String founder = freeAddress();
        ok("assen", "init assen --listen " + founder);
        String id = member(
                "id",
                "assen",
                "create towns assen/card.json --token TALLY --stake 4000000000"
                        + " --round 3s --election-interval 3s --unbonding 20m");
        ok("assen", "join genesis.json " + id);
        start("assen");

        ok("breda", "init breda --listen " + freeAddress());
        assertThat(ok("breda", "join genesis.json " + id + " --peers " + founder))
                .contains("Unbonding:  20m");
        start("breda");
        until("breda", "status", "The node is finalizing transactions");
        assertThat(type("breda", "stake register 2000000000").exit())
                .as("without tokens")
                .isEqualTo(Exit.REJECTED);
        ok("assen", "status --wait");
        ok(
                "assen",
                "call token Transfer asset=" + member("asset", "assen", "stake") + " to="
                        + member("account", "breda", "keys") + " amount=3000000000 --new-account");
        until(
                "breda",
                "query token BalanceOf asset=" + member("asset", "breda", "stake") + " account="
                        + member("account", "breda", "keys"),
                "3000000000");

        assertThat(type("breda", "stake register 5").err()).contains("at least 1000000000");
        ok("breda", "stake register 2000000000 --commission 5");
        until("assen", "stake", "33.3%");

        assertThat(type("assen", "stake bond cuijk 5").exit()).isEqualTo(Exit.USAGE);
        untilDone("assen", "stake unbond assen 4000000000");
        until("breda", "stake", "100.0%");
        until("assen", "stake", "it is released at");
        stop("assen");
        untilDone("breda", "stake claim breda");
    }

    /** Near an epoch boundary, a node may briefly report that calls cannot be finalised, and submit nothing. */
    private void untilDone(String node, String command) {
        until(node, command, "Final in block");
    }
}
