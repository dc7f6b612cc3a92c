package org.tallystick.examples.upgrade;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** Four validators with their governors, and an observer, in one process: each on its own port and in its own directory. */
final class UpgradeCluster implements AutoCloseable {
    static final int VALIDATORS = 4;

    private final Path directory;
    private final List<Identity> identities = Stream.generate(() -> Identity.of(newKey(), Optional.of(newKey())))
            .limit(VALIDATORS + 1)
            .toList();
    private final List<PrivateKey> governors =
            Stream.generate(UpgradeCluster::newKey).limit(VALIDATORS).toList();
    private final Map<Integer, Ledger> nodes = new ConcurrentSkipListMap<>();
    private final Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final Genesis genesis;

    UpgradeCluster(Path directory) {
        this.directory = directory;
        Genesis.Builder founding = Genesis.builder("upgrade", BftEngine.NAME, Instant.now())
                .parameters(Parameters.DEFAULT.toBuilder()
                        .viewTimeout(Duration.ofMillis(500), Duration.ofSeconds(10))
                        .build())
                .contract(TokenContract.ID, TokenContract.VERSION)
                .contract(new Visits().ref())
                .node(identities.get(VALIDATORS).nodeId());
        List<Governor> seats = new ArrayList<>();
        for (int i = 0; i < VALIDATORS; i++) {
            founding.validator(identities.get(i).validator("node " + i));
            seats.add(new Governor(
                    "governor " + i, AccountCodec.idOf(governors.get(i).publicKey()), newKey().publicKey()));
        }
        seats.sort(Comparator.comparing(Governor::account));
        genesis = founding.governance(new Governance(seats, 3, 3)).build();
    }

    static PrivateKey newKey() {
        return PrivateKey.generate(new SecureRandom());
    }

    /** Starts or restarts a node with some contracts. */
    Ledger start(int number, Contract<?>... contracts) {
        Optional.ofNullable(nodes.get(number)).ifPresent(Ledger::close);
        addresses.remove(number);
        LedgerBuilder builder = Ledger.builder()
                .genesis(genesis)
                .identity(identities.get(number))
                .storage(RocksDbStorage.at(directory.resolve("node-" + number)))
                .transport(NettyTransport.listen("127.0.0.1", 0).bootstrap(List.copyOf(addresses.values())))
                .engine(new BftEngine())
                .snapshotSyncAbove(Long.MAX_VALUE); // so that a new node executes every version
        Stream.of(contracts).forEach(builder::contract);
        Ledger node = builder.open();
        addresses.put(
                number,
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(node.operations().listenAddress().replaceFirst(".*:", ""))));
        nodes.put(number, node);
        return node;
    }

    Ledger node(int number) {
        return nodes.get(number);
    }

    /** The validators in turn, without those that are not in step. */
    Ledger anyNode() {
        Ledger node = node(turn.incrementAndGet() % VALIDATORS);
        return node.health().isRunning() ? node : node(turn.incrementAndGet() % VALIDATORS);
    }

    /** Three governors decide on a call. */
    void decide(Call<?> call) {
        Ledger node = node(0);
        AccountClient first = node.account(governors.get(0));
        Hash id = first.call(new GovernanceContract.Propose(node.governance().proposal(call)))
                .join()
                .resultOrThrow();
        for (PrivateKey other : governors.subList(1, 3)) {
            node.account(other)
                    .call(new GovernanceContract.Approve(first.id(), id))
                    .join()
                    .resultOrThrow();
        }
    }

    /** Whether all nodes have the same last block and state root. */
    boolean agree() {
        return nodes.values().stream().map(Ledger::head).distinct().count() == 1;
    }

    @Override
    public String toString() {
        return nodes.values().stream()
                .map(node -> node.head().height() + " " + node.health())
                .toList()
                .toString();
    }

    @Override
    public void close() {
        nodes.values().forEach(Ledger::close);
    }
}
