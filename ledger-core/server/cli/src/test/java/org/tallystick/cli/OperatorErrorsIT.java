package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

class OperatorErrorsIT extends Terminal {
    private void fails(String command, Exit exit, String text, String... setting) {
        if (setting.length > 0) {
            environment.put("TALLYSTICK_" + setting[0], setting[1]);
        }
        Typed typed = type("a", command);
        assertThat(typed.err()).contains(text).hasLineCount(1).doesNotContain("Exception");
        assertThat(typed.exit()).as(typed.err()).isEqualTo(exit);
        Stream.of(setting).limit(1).forEach(name -> environment.remove("TALLYSTICK_" + name));
    }

    @Test
    void eachEndsInOneSentenceAndItsExitCodeAndDamagesNothing() throws Exception {
        String join = createNetwork(true, "a");
        fails("status", Exit.NOT_READY, "start it with tallystick run");
        fails("init a", Exit.USAGE, "has a node already");
        start("a");
        ok("a", "status --wait");
        fails("run", Exit.IN_USE, "another process");
        fails("store verify", Exit.IN_USE, "another process");
        ok("a", "call counter add times=3");
        fails("call counter Add time=3", Exit.USAGE, "times is missing; write Add times=LONG");
        fails("call access SetAdminRole role=x admin=y", Exit.REJECTED, "requires a governance proposal");
        String nonMember = member("account", "a", "keys --new other.p12 --export other.pem");
        String removed = member("account", "a", "keys --new removed.p12");
        ok("a", "admit " + removed);
        ok("a", "admit " + removed + " --revoke");
        fails("call counter Add times=1 --key removed.p12", Exit.REJECTED, "not admitted");
        assertThat(ok(
                        "a",
                        "propose call access GrantToGuest holder.role=reader holder.scope= terms.upTo=0 holder.account="
                                + nonMember))
                .contains("executed");
        ok("a", "store backup whole");
        fails("store restore whole", Exit.IN_USE, "move it away");
        stop("a");

        Path guess = Files.writeString(directory.resolve("a/guess"), "a guess");
        Files.setPosixFilePermissions(guess, PosixFilePermissions.fromString("rw-r--r--"));
        fails("run", Exit.USAGE, "chmod 600", "PASSPHRASE_FILE", "guess");
        Files.setPosixFilePermissions(guess, PosixFilePermissions.fromString("rw-------"));
        fails("run", Exit.KEYS, "wrong passphrase", "PASSPHRASE_FILE", "guess");
        fails("run", Exit.USAGE, "change the setting peers: expected HOST:PORT", "PEERS", "somewhere");
        fails("run", Exit.USAGE, "gateway.key-store", "GATEWAY_LISTEN", "0.0.0.0:8443");
        ok("a", "create other a/card.json --out other.json");
        fails(join.replace("genesis.json", "other.json"), Exit.OTHER_LEDGER, "another ledger");
        fails("run", Exit.OTHER_LEDGER, "holds chain", "GENESIS", "../other.json");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fails("run", Exit.IN_USE, "cannot listen", "LISTEN", "127.0.0.1:" + taken.getLocalPort());
        }
        assertThat(ok("a", "store verify")).contains("Corrupt records: 0");

        Files.move(directory.resolve("a/store"), directory.resolve("old"));
        Files.write(directory.resolve("half"), Arrays.copyOf(Files.readAllBytes(directory.resolve("whole")), 5_000));
        fails("store restore half", Exit.DAMAGED, "truncated");
        ok("a", "store restore whole");
        Files.writeString(directory.resolve("a/tallystick.properties"), "peer=x:1");
        fails("run", Exit.USAGE, "or write peers");
    }

    @Test
    void aStoreThatIsAbsentIsReplacedOnlyWhenItsLossIsDeclared() throws Exception {
        createNetwork(false, "a");
        start("a");
        ok("a", "status --wait");
        stop("a");
        Files.move(directory.resolve("a/store"), directory.resolve("unmounted"));
        fails("run", Exit.DAMAGED, "Mount its volume", "DECLARE_LOSS", "yes");
        String code = type("a", "run").err().replaceFirst("(?s).*declare-loss=(\\w+).*", "$1");
        environment.put("TALLYSTICK_DECLARE_LOSS", code);
        start("a");
        ok("a", "status --wait");
    }

    @Test
    void aClockTenMinutesBehindIsNamed() throws Exception {
        createNetwork(false, "a");
        Path genesis = directory.resolve("a/genesis.json");
        Files.writeString(
                genesis,
                Files.readString(genesis)
                        .replaceFirst("(timestamp_ms\": )\\d+", "$1" + (System.currentTimeMillis() + 600_000)));
        start("a");
        Typed status = type("a", "status --wait");
        assertThat(status.out()).containsPattern("clock is (5\\d|60)0 s behind");
        assertThat(status.exit()).isEqualTo(Exit.ATTENTION);
    }
}
