package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

/** The CLI's fee offers on a ledger with fees. The ledger is a tenant, whose settings change without another process. */
class FeeOptionsIT extends Terminal {
    @Test
    void aLimitBoundsTheOfferAndATipRaisesThePrice() throws Exception {
        ok("assen", "init assen --listen " + freeAddress());
        String id = member("id", "assen", "create towns assen/card.json --token TALLY --stake 4000000000");
        Files.writeString(directory.resolve("assen/tallystick.properties"), "tenants=true\nlisten=127.0.0.1:0\n");
        start("assen");
        until("assen", "status", "Tenants: 0");
        ok("assen", "tenant add towns genesis.json " + id + " --set fee-limit=10");
        ok("assen", "-t towns status --wait");
        String issue = "-t towns call token Issue symbol=EUR amount=1 to=" + member("account", "assen", "keys");

        assertThat(type("assen", issue).err()).contains("FEE_TOO_LOW", "limit of 10;");
        assertThat(type("assen", issue + " --fee-limit 20").err()).contains("FEE_TOO_LOW", "limit of 20;");
        assertThat(type("assen", issue + " --fee-limit -1").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("assen", issue + " --tip -1").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("assen", "-t towns call registry CancelRelease name=absent --fee-limit 1000000")
                        .err())
                .contains("had no effect", "as transaction ", "paid a fee of");
        long plain = Long.parseLong(member("fee", "assen", issue + " --fee-limit 1000000"));
        assertThat(ok("assen", "-t towns show transaction " + lastTransaction()))
                .containsPattern("Fee: +" + plain + ", paid by assen");
        assertThat(member("fee", "assen", "-t towns show transaction " + lastTransaction()))
                .isEqualTo(Long.toString(plain));
        long tipped = Long.parseLong(member("fee", "assen", issue + " --fee-limit 1000000 --tip 9"));
        assertThat(tipped).as("ten times the price").isBetween(9 * plain, 11 * plain);

        assertThat(type("assen", "-t towns stake bond assen 1000000").err()).contains("limit of 10;");
        assertThat(ok("assen", "-t towns stake bond assen 1000000 --fee-limit 1000000"))
                .contains("paid a fee of");
        assertThat(type("assen", "-t towns stake register 2000000000").err()).contains("--name");
    }

    private String lastTransaction() {
        return ok("assen", "-t towns show account assen").replaceFirst("(?s).*Last sent: +Block \\d+ +(\\w+).*", "$1");
    }
}
