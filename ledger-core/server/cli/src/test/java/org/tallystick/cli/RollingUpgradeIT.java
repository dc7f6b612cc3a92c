package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** Replaces the library on four nodes, one at a time. {@code examples/rolling-upgrade.sh} gives it the jars of an earlier commit. */
@Tag("on-demand")
class RollingUpgradeIT extends Terminal {
    /** Uses only what both versions have. For each line of its input it issues one unit, and prints how many exist. */
    public static final class Host {
        public static void main(String[] words) throws Exception {
            Path home = Path.of(words[0]);
            char[] passphrase = Files.readString(home.resolve("passphrase")).toCharArray();
            List<InetSocketAddress> all = Stream.of(words[2].split(","))
                    .map(port -> new InetSocketAddress("127.0.0.1", Integer.parseInt(port.split(":")[1])))
                    .toList();
            try (Ledger ledger = new LedgerBuilder()
                    .genesis(GenesisFile.load(home.resolve("genesis.json")))
                    .identity(Identity.openOrCreate(home.resolve("node.p12"), passphrase))
                    .storage(RocksDbStorage.at(home.resolve("store")))
                    .transport(NettyTransport.listen(all.get(Integer.parseInt(words[1])))
                            .bootstrap(all))
                    .engine(new BftEngine())
                    .open()) {
                AccountClient own = ledger.account(KeyFile.open(home.resolve("account.p12"), "account", passphrase));
                while (System.in.read() >= 0) {
                    ledger.ready().join();
                    Hash asset = own.callForOutcome(new TokenContract.Issue("A", own.id(), Amount.of(1)))
                            .join()
                            .resultOrThrow();
                    System.out.println(ledger.query(new TokenContract.BalanceOf(asset, own.id()))
                            .join());
                }
            }
        }
    }

    @Test
    void oldAndNewNodesFormQuorumsAndNewOnesOpenOldStores() throws Exception {
        String[] names = {"a", "b", "c", "d"};
        String peers = createNetwork(false, names).replaceAll(".* ", "");
        String old = Objects.requireNonNull(System.getProperty("tallystick.previous"))
                + File.pathSeparator
                + Path.of("target/test-classes").toAbsolutePath();
        Process[] nodes = new Process[4];
        int[] issued = new int[4];
        for (int i = 0; i < 4; i++) {
            nodes[i] = start(names[i], java(old, Host.class, names[i], "" + i, peers));
        }
        callAtEach(nodes, issued);
        for (int i = 0; i < 4; i++) {
            stop(names[i]);
            callAtEach(nodes, issued); // all three that are left must agree
            nodes[i] =
                    start(names[i], java(System.getProperty("java.class.path"), Host.class, names[i], "" + i, peers));
            callAtEach(nodes, issued);
        }
        assertThat(issued).containsOnly(8);
    }

    private static void callAtEach(Process[] nodes, int[] issued) throws IOException {
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i].isAlive()) {
                nodes[i].getOutputStream().write('\n');
                nodes[i].getOutputStream().flush();
                assertThat(nodes[i].inputReader(StandardCharsets.UTF_8).readLine())
                        .isEqualTo("" + ++issued[i]);
            }
        }
    }
}
