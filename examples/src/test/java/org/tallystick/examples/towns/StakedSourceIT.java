package org.tallystick.examples.towns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.StakingTerms;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.p2p.PeerPort;
import org.tallystick.proof.Checkpoint;
import org.tallystick.relay.EventRelay;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A relay from a ledger with stake, whose node prunes its blocks, to a ledger with fees. Both run the engine {@code bft}. */
class StakedSourceIT {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration TRUSTING_PERIOD = Duration.ofMinutes(20);
    private static final StakingTerms TERMS = new StakingTerms(
            4, Amount.of(1_000), Duration.ofMinutes(30), Duration.ofSeconds(4), Duration.ofSeconds(1), 2, 10);

    private final Identity identity = newIdentity();
    private final Identity absent = newIdentity();
    private final PrivateKey key = PrivateKey.generate(RANDOM);
    private final AccountId account = AccountCodec.idOf(key.publicKey());
    private final Economy fees = Economy.of("FEE", Map.of(account, Amount.of(1_000_000_000_000L)));

    @TempDir
    Path directory;

    @Test
    void aRelayReportsPrunedBlocksOnceAndCarriesAnEventAcrossAnElection() {
        Genesis withFees =
                genesisBuilder("shared", new Settlement()).economy(fees).build();
        try (PeerPort port = NettyTransport.listen("127.0.0.1", 0).openPort();
                Ledger delft = open(staked(), identity, NettyTransport.on(port));
                Ledger shared = open(withFees, identity, NettyTransport.listen("127.0.0.1", 0))) {
            meetOnce(delft, port);
            shared.ready().join();
            introduce(delft, shared);
            assertThat(delft.genesis().validators().hasPowers()).isTrue();

            reserve(delft);
            long reserved = delft.head().height();
            while (delft.chain().firstRetained() <= reserved) {
                call(delft, new CityPass.Issue(account, Amount.of(1)));
            }
            try (EventRelay relay = relay(delft, shared)) {
                until(() -> bookmarkOf(delft, shared).isPresent());
                assertThat(relay.warnings()).anyMatch(warning -> warning.contains("has skipped blocks 1 to"));
            }

            reserve(delft);
            long epoch = delft.config().epoch();
            call(delft, new StakingRecords.Bond(account, Amount.of(1_000)));
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                call(delft, new CityPass.Issue(account, Amount.of(1))); // its fee causes a round, which elects
                return delft.config().epoch() > epoch;
            });
            try (EventRelay relay = relay(delft, shared)) {
                until(() -> guaranteed(shared) == 1);
                assertThat(shared.query(new BridgeContract.ClientOf("delft"))
                                .join()
                                .orElseThrow()
                                .epoch())
                        .isGreaterThan(epoch);
                assertThat(relay.warnings()).noneMatch(warning -> warning.contains("skipped"));
            }
        }
    }

    private static Identity newIdentity() {
        return Identity.of(PrivateKey.generate(RANDOM), Optional.of(PrivateKey.generate(RANDOM)));
    }

    private Genesis.Builder genesisBuilder(String name, Contract<?> contract) {
        Governor chair =
                new Governor("chair", account, PrivateKey.generate(RANDOM).publicKey());
        return Genesis.builder(name, BftEngine.NAME, Instant.now())
                .validator(identity.validator("present"))
                .governance(new Governance(List.of(chair), 1, 1))
                .contract(AccessContract.ID, 1)
                .contract(BridgeContract.ID, BridgeContract.VERSION)
                .contract(ContractRefs.of(contract));
    }

    /** One of two validators has a quorum of the power, and the other soon leaves. */
    private Genesis staked() {
        List<Economy.InitialStake> founders = List.of(
                new Economy.InitialStake(account, Amount.of(1_000_000), 0),
                new Economy.InitialStake(new AccountId(Hash.ZERO), Amount.of(1_000), 0));
        return genesisBuilder("delft", new CityPass())
                .validator(absent.validator("absent"))
                .economy(fees.withStaking(TERMS, founders))
                .build();
    }

    private Ledger open(Genesis genesis, Identity node, NettyTransport transport) {
        String store = genesis.network() + (node.equals(absent) ? "-absent" : "");
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(node)
                .contract(genesis.economy().orElseThrow().staking().isPresent() ? new CityPass() : new Settlement())
                .storage(RocksDbStorage.at(directory.resolve(store)))
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS))
                .transport(transport)
                .engine(new BftEngine())
                .open();
    }

    /** A new validator votes only after it has heard the others. */
    private void meetOnce(Ledger delft, PeerPort port) {
        int number = Integer.parseInt(port.listenAddress().replaceFirst(".*:", ""));
        NettyTransport transport =
                NettyTransport.listen("127.0.0.1", 0).bootstrap(List.of(new InetSocketAddress("127.0.0.1", number)));
        try (Ledger other = open(delft.genesis(), absent, transport)) {
            delft.ready().join();
            call(delft, new TokenContract.Issue("EUR", account, Amount.of(1)));
            until(() -> other.head().height() > 0);
        }
    }

    private void introduce(Ledger delft, Ledger shared) {
        Checkpoint first = delft.governance().checkpoint();
        register(shared, "delft", first);
        register(shared, "gouda", new Checkpoint(Hash.ZERO, 0, Hash.ZERO, first.config()));
        register(delft, "settlement", shared.governance().checkpoint());
        AccessContract.Holder issuer = new AccessContract.Holder(CityPass.ISSUER, account, "");
        decide(delft, new AccessContract.Grant(issuer, AccessContract.Terms.UNLIMITED));
        call(delft, new CityPass.Issue(account, Amount.of(100)));
    }

    private void register(Ledger target, String name, Checkpoint checkpoint) {
        Hash id = call(target, new BridgeContract.OfferCheckpoint(checkpoint.toBytes()));
        decide(target, new BridgeContract.Register(name, id, target.head().timestamp(), TRUSTING_PERIOD));
    }

    private EventRelay relay(Ledger source, Ledger target) {
        EventRelay relay = EventRelay.from("delft", () -> Optional.of(source), ledger -> ledger.account(key))
                .carry("citypass", Settlement.Guarantee.class);
        relay.start(target);
        return relay;
    }

    private Optional<BridgeContract.Bookmark> bookmarkOf(Ledger source, Ledger target) {
        CanonicalWriter routes = new CanonicalWriter(128)
                .hash(source.chainId())
                .text("citypass")
                .text("settlement")
                .text("Guarantee");
        return target.query(new BridgeContract.BookmarkOf(account, Sha256.hash(routes.toBytes())))
                .join();
    }

    private void reserve(Ledger delft) {
        call(delft, new CityPass.Reserve(account, Amount.of(1)));
    }

    private static long guaranteed(Ledger shared) {
        return shared.query(new Settlement.PositionOf("delft"))
                .join()
                .guaranteed()
                .units();
    }

    private void decide(Ledger ledger, Call<?> call) {
        call(ledger, new GovernanceContract.Propose(ledger.governance().proposal(call)));
    }

    private <R> R call(Ledger ledger, Call<R> call) {
        return ledger.account(key).callForOutcome(call).join().resultOrThrow();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(condition);
    }
}
