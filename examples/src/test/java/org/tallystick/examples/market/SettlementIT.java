package org.tallystick.examples.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.RevertedException;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;

/** The examples of contracts that call contracts, on four validators, through the remote client. */
@Timeout(900)
class SettlementIT {
    private static final ContractId ITEMS = new ContractId("items");
    private static final ContractId ESCROW = new ContractId("escrow");
    private static final ContractId AUCTION = new ContractId("auction");

    @TempDir
    private Path directory;

    private LocalCluster cluster;
    private RemoteLedger ledger;
    private AccountClient seller;
    private AccountClient buyer;
    private AccountClient rival;
    private Hash asset;
    private TokenContract.Asset euro;

    @BeforeEach
    void start() {
        cluster = LocalCluster.in(directory.resolve("cluster"))
                .contract(new ItemRegistry())
                .contract(new Escrow())
                .contract(new Auction())
                .create();
        connect(Duration.ZERO);
        AccountClient gatekeeper = cluster.node(0).account(cluster.governorKey(0));
        String organisation = cluster.node(0)
                .query(new MembersContract.OrganisationOf(gatekeeper.id()))
                .join()
                .orElseThrow();
        for (String name : List.of("bank", "seller", "buyer", "rival")) {
            AccountId account = ledger.account(cluster.accountKey(name)).id();
            gatekeeper
                    .call(new MembersContract.AdmitAccount(organisation, account))
                    .join();
        }
        cluster.awaitSameHead();
        AccountClient bank = ledger.account(cluster.accountKey("bank"));

        asset = bank.call(new TokenContract.CreateAsset("EUR", 2, Optional.empty()))
                .join()
                .value();
        euro = ledger.query(new TokenContract.AssetOf(asset)).join().orElseThrow();
        bank.call(new TokenContract.Issue("EUR", buyer.id(), euro.parse("100.00")))
                .join();

        bank.call(new TokenContract.Issue("EUR", rival.id(), euro.parse("100.00")))
                .join();
    }

    /** Starts or restarts all nodes, and connects a new client. Their clocks are ahead by a duration. */
    private void connect(Duration ahead) {
        Clock clock = Clock.offset(Clock.systemUTC(), ahead);
        List<HttpGateway> gateways = new ArrayList<>();
        cluster.stopAll();
        for (int index = 0; index < cluster.size(); index++) {
            HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
            cluster.start(index, node -> node.clock(clock).service(gateway));
            gateways.add(gateway);
        }
        cluster.awaitRunning();
        List<URI> addresses = gateways.stream().map(HttpGateway::uri).toList();
        ledger = RemoteLedger.builder(cluster.node(0).chainId())
                .gateways(addresses)
                .contract(new ItemRegistry())
                .clock(clock)
                .connect();
        seller = ledger.account(cluster.accountKey("seller"));
        buyer = ledger.account(cluster.accountKey("buyer"));
        rival = ledger.account(cluster.accountKey("rival"));
    }

    @AfterEach
    void stop() {
        try (LocalCluster nodes = cluster) {
            ledger.close();
            nodes.stopAll();
        }
    }

    @Test
    void tradesAndAnAuctionSurviveAnUpgradeAndAPauseOfTheRegistry() throws Exception {
        Instant deadline = Instant.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.MILLIS);
        long bicycle = mint("a bicycle");
        sell(bicycle, deadline);
        assertThat(ownerOf(bicycle)).isEqualTo(buyer.id());
        assertThat(balanceOf(seller.id())).isEqualTo("12.50 EUR");

        long piano = mint("a piano");
        long stolen = mint("stolen");
        long pianoTrade = agree(piano, deadline);
        long stolenTrade = agree(stolen, deadline);
        long painting = mint("a painting");
        long lot = offer(painting, deadline);
        bid(rival, lot, "10.00");

        releaseRegistryThatFreezesStolenItems();
        RevertedException frozen = revertOf(seller, new Escrow.Deliver(stolenTrade));
        assertThat(frozen).hasMessage("escrow > items: this item is reported stolen");
        assertThat(frozen.contract()).contains(ITEMS);
        deliverAfterAPause(pianoTrade);
        assertThat(ownerOf(piano)).isEqualTo(buyer.id());
        bid(buyer, lot, "30.00");
        assertThat(balanceOf(ESCROW.account())).isEqualTo("20.00 EUR");

        ledger.close();
        connect(Duration.ofHours(2));
        assertThat(revertOf(seller, new Escrow.Deliver(stolenTrade)).reason()).contains(new Escrow.TooLate());
        buyer.call(new Escrow.Refund(stolenTrade)).join();
        rival.call(new Auction.Close(lot)).join();

        assertThat(List.of(ownerOf(stolen), ownerOf(painting))).containsExactly(seller.id(), buyer.id());
        assertThat(List.of(seller.id(), buyer.id(), rival.id(), ESCROW.account(), AUCTION.account()))
                .map(this::balanceOf)
                .containsExactly("62.50 EUR", "37.50 EUR", "100.00 EUR", "0.00 EUR", "0.00 EUR");
        List<Long> transferred = new CopyOnWriteArrayList<>();
        ledger.subscribe(
                ItemRegistry.Transferred.class,
                ChainCursor.START,
                event -> transferred.add(event.event().item()));
        await().atMost(Duration.ofMinutes(2))
                .until(() -> transferred.equals(List.of(bicycle, painting, piano, painting)));
        cluster.awaitSameHead();
    }

    private void sell(long item, Instant deadline) {
        AccountId escrow = new ContractId("escrow").account();
        Price price = new Price(asset, euro.parse("12.50"));

        TokenContract.Approve allow = new TokenContract.Approve(asset, escrow, price.amount(), deadline);
        Escrow.Buy buy = new Escrow.Buy(seller.id(), item, price, deadline);
        long trade = buyer.call(CallBatch.of(allow, buy)).join().value().of(buy);

        seller.call(CallBatch.of(new ItemRegistry.Approve(item, Optional.of(escrow)), new Escrow.Deliver(trade)))
                .join();
    }

    /** The ledger's instants are whole milliseconds. */
    private static Instant in(Duration time) {
        return Instant.now().plus(time).truncatedTo(ChronoUnit.MILLIS);
    }

    private long mint(String description) {
        return seller.call(new ItemRegistry.Mint(description)).join().value();
    }

    /** Opens a trade that the seller only has to deliver. */
    private long agree(long item, Instant deadline) {
        Amount amount = euro.parse("20.00");
        seller.call(new ItemRegistry.Approve(item, Optional.of(ESCROW.account())))
                .join();
        TokenContract.Approve allow = new TokenContract.Approve(asset, ESCROW.account(), amount, deadline);
        Escrow.Buy buy = new Escrow.Buy(seller.id(), item, new Price(asset, amount), deadline);
        return buyer.call(CallBatch.of(allow, buy)).join().value().of(buy);
    }

    private long offer(long item, Instant endsAt) {
        seller.call(new ItemRegistry.Approve(item, Optional.of(AUCTION.account())))
                .join();
        return seller.call(new Auction.Offer(item, new Price(asset, euro.parse("10")), endsAt))
                .join()
                .value();
    }

    private void bid(AccountClient bidder, long lot, String amount) {
        Price price = new Price(asset, euro.parse(amount));
        Instant expiry = in(Duration.ofMinutes(30));
        bidder.call(CallBatch.of(
                        new TokenContract.Approve(asset, AUCTION.account(), price.amount(), expiry),
                        new Auction.Bid(lot, price)))
                .join();
    }

    private void deliverAfterAPause(long trade) {
        AccessContract.Veto veto = new AccessContract.Veto(ITEMS.name(), "");
        Instant until = in(Duration.ofDays(1));
        cluster.decide(new AccessContract.Stop(veto, new AccessContract.Halt("Transfer", "audit", until)));
        RevertedException paused = revertOf(seller, new Escrow.Deliver(trade));
        assertThat(paused.code()).isEqualTo("Stopped");
        assertThat(paused.path()).containsExactly(ESCROW, ITEMS);

        cluster.decide(new AccessContract.Resume(veto));
        seller.call(new Escrow.Deliver(trade)).join();
    }

    /** Version 2 has another rule, and its {@code Transfer} has a field that the callers' copies lack. */
    private void releaseRegistryThatFreezesStolenItems() throws Exception {
        String source = Files.readString(Path.of("src/main/java/org/tallystick/examples/market/ItemRegistry.java"))
                .replace("\"items\", 1", "\"items\", 2")
                .replace(
                        "AccountId to) implements Call",
                        "AccountId to, @org.tallystick.contract.Added Optional<String> memo) implements Call")
                .replace("AccountId sender = context.sender();", """
                        AccountId sender = context.sender();
                        if (item.description().equals("stolen")) {
                            throw new ContractRevert("this item is reported stolen");
                        }""");
        Path file = Files.writeString(directory.resolve("ItemRegistry.java"), source);
        Path classes = directory.resolve("version-2");
        Path jar = directory.resolve("version-2.jar");
        String classPath = System.getProperty("java.class.path");
        run("javac", "-proc:none", "--release", "17", "-cp", classPath, "-d", classes.toString(), file.toString());
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");

        Ledger node = cluster.node(0);
        ContractCode code = LedgerGovernance.codeIn(jar).get(0);
        Release release = node.governance()
                .upload(node.account(cluster.governorKey(0)), code)
                .join();
        cluster.decide(release.withGracePeriod(Duration.ZERO));
        await().atMost(Duration.ofMinutes(2))
                .until(() ->
                        node.query(new RegistryContract.AllVersions()).join().versionOf(ITEMS.name()) == 2);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private static RevertedException revertOf(AccountClient sender, Call<?> call) {
        return (RevertedException) catchThrowableOfType(CompletionException.class, sender.call(call)::join)
                .getCause();
    }

    private AccountId ownerOf(long item) {
        return ledger.query(new ItemRegistry.ItemOf(item)).join().owner();
    }

    private String balanceOf(AccountId account) {
        return euro.format(
                ledger.query(new TokenContract.BalanceOf(asset, account)).join());
    }
}
