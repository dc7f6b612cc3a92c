package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.defaults.MemberNode.idOf;
import static org.tallystick.examples.defaults.MemberNode.newKey;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.Health;
import org.tallystick.api.KeyValueStore;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.claims.SchoolCosts;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * With the default settings, no member decides, writes or takes alone. A node has no option but its addresses and its listed readers,
 * unless it stands for a ledger of an earlier protocol.
 */
@Tag("smoke")
@Timeout(300)
class SafeDefaultsIT {
    private static final List<String> OTHERS = List.of("breda", "cuijk", "delft");
    private static final Instant FAR_FUTURE = Instant.parse("2099-01-01T00:00:00Z");
    private static final int NEEDS_ATTENTION = 9;

    @TempDir
    private Path directory;

    @Test
    void case1GovernorsAddedWithTheCliDecideByMajority() {
        Path card = MemberNode.init(home("assen"));
        MemberNode.run(0, home("assen"), "create towns", card, "--out", directory.resolve("genesis.json"));
        List<Path> cards = cardsOfOthers();
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            String preview = assen.cli(
                    "propose add-governor",
                    cards.get(0),
                    "+ add-governor",
                    cards.get(1),
                    "+ add-governor",
                    cards.get(2));

            assertThat(preview).contains("1 of 1 -> 3 of 4");
            assertOneVoteRemovesNoGovernor(assen);
        }
    }

    @Test
    void case1GovernorsAddedInJavaDecideByMajority() {
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            assen.ledger().addGovernors(cardsOfOthers().toArray(Path[]::new)).join();

            assertOneVoteRemovesNoGovernor(assen);
        }
    }

    @Test
    void case1GovernorsAddedOverHttpDecideByMajority() {
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            addOthersOverHttp(assen);

            assertOneVoteRemovesNoGovernor(assen);
        }
    }

    @Test
    void case1AStoredMinorityThresholdIsAFindingWithItsRemedy() {
        try (MemberNode assen = MemberNode.open(home("assen"), node -> node.genesis(genesis -> genesis.protocol(1)))) {
            addOthersOverHttp(assen);
            assen.awaitEpoch(1);
        }
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            assertThat(assen.ledger().health().has(Health.Cause.MINORITY_THRESHOLD))
                    .isTrue();
            String status = MemberNode.run(NEEDS_ATTENTION, assen.directory(), "status");
            assertThat(status).contains("a decision needs 1 of 4");

            assen.cli(status.replaceAll("(?s).*`tallystick (propose [^`]+)`.*", "$1"));

            assen.awaitEpoch(2);
            assertThat(assen.cli("status")).contains("a decision needs 3 of 4").doesNotContain("MINORITY_THRESHOLD");
        }
    }

    @Test
    void case2AListedReaderStoresNothingUntilItIsAdmitted() {
        PrivateKey reader = newKey();
        Map<String, Object> entry = Map.of("log", "junk", "content", text("x".repeat(60_000)));
        try (MemberNode assen = openWithReader(reader);
                RemoteLedger remote = assen.remote(reader)) {
            JsonClient http = assen.http(reader);
            for (PrivateKey sender : Stream.concat(
                            Stream.of(reader),
                            Stream.generate(MemberNode::newKey).limit(50))
                    .toList()) {
                assertThatThrownBy(remote.log("junk").as(remote.account(sender)).append("x")::join)
                        .hasMessageContainingAll("NOT_ADMITTED", "tallystick admit " + idOf(sender));
            }
            for (PrivateKey sender : List.of(reader, newKey())) {
                assertThat(http.transact(sender, "log", "Append", Map.of("call", entry))
                                .reason())
                        .isEqualTo("NOT_ADMITTED");
            }
            assertThat(assen.ledger().head().height()).isZero();

            assen.cli("admit", idOf(reader));

            http.call("log", "Append", entry).succeeded();
            assertThat(remote.log("junk").as(remote.account(reader)).append("x").join())
                    .isOne();
        }
    }

    @Test
    void case2TheApplicationsOwnKeysWriteWithoutAFurtherStep() {
        try (Tallystick ledger = Tallystick.open(home("ledger"))) {
            AccountClient clerk = ledger.account(newKey());

            assertThat(ledger.log("audit").append("first").join()).isZero();
            assertThat(ledger.log("orders").as(clerk).append("3 lamps").join()).isZero();
            assertThat(ledger.query(new MembersContract.OrganisationOf(clerk.id()))
                            .join())
                    .isPresent();
        }
    }

    @Test
    void case2TheFounderCanBeRemoved() throws IOException {
        String address = freeAddress();
        Path card = MemberNode.init(home("breda"));
        try (MemberNode assen = MemberNode.open(home("assen"), node -> node.listen(address))) {
            CompletableFuture<Void> added = assen.ledger().addValidators(card);
            Tallystick joined = MemberNode.builder(home("breda"))
                    .peers(address)
                    .join(assen.ledger().genesisFile());
            try (MemberNode breda = new MemberNode(home("breda"), joined)) {
                added.join();
                assen.cli("propose replace-governor assen", card);
                breda.awaitEpoch(2);

                breda.cli("propose remove assen");
                breda.awaitEpoch(3);
                breda.cli("propose call members RemoveOrganisation name=assen");

                assertThat(joined.query(new MembersContract.OrganisationOf(assen.account()))
                                .join())
                        .isEmpty();
                assertThat(breda.http(joined.accountKey())
                                .transact(assen.ledger().accountKey(), "log", "Append", Map.of("call", entry("mine")))
                                .reason())
                        .isEqualTo("NOT_ADMITTED");
                assertThat(joined.log("orders").append("without assen").join()).isZero();
            }
        }
    }

    @Test
    void case3AccessEndsWithMembership() {
        PrivateKey reader = newKey();
        Map<String, Object> second = Map.of("log", "orders", "index", "1");
        try (MemberNode assen = openWithReader(reader);
                RemoteLedger remote = assen.remote(reader)) {
            admitOrganisation(assen, "gouda", reader);
            JsonClient http = assen.http(reader);
            assen.cli("log append orders shared");
            assertThat(remote.log("orders").get(0).join()).isPresent();
            http.query("log", "Get", second).ok();

            assen.cli("propose call members RemoveOrganisation name=gouda");
            assen.cli("log append orders secret");

            assertThatThrownBy(remote.log("orders").get(1)::join).hasMessageContaining("removed");
            assertThat(http.query("log", "Get", second).status()).isEqualTo(403);
            assertThat(http.get("blocks/" + assen.ledger().head().height()).status())
                    .isEqualTo(403);
            assertThat(assen.http(reader)
                            .get("streams/events?contract=log&from=1")
                            .status())
                    .isEqualTo(403);
        }
    }

    @Test
    void case4AWriteToAnotherMembersStoreFailsUntilItsOwnerIsAccepted() {
        PrivateKey squatter = newKey();
        String owner = idOf(squatter).toString();
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            admitOrganisation(assen, "breda", squatter);
            PrivateKey script = assen.admitNewKey();
            JsonClient http = assen.http(script);
            KeyValueStore theirs =
                    assen.ledger().keyValueStore("prices").as(assen.ledger().account(squatter));
            KeyValueStore mine =
                    assen.ledger().keyValueStore("prices").as(assen.ledger().account(newKey()));
            Map<String, Object> put = Map.of("store", "prices", "key", "desk", "content", text("120"));
            theirs.setOpen(true).join();
            theirs.allow(assen.account()).join();
            theirs.allow(idOf(script)).join();

            assertThatThrownBy(mine.put("lamp", "120")::join).hasMessageContainingAll(owner, "breda");
            assertThat(assen.cliRejected("kv put prices chair 120")).contains("breda", "accept-owner");
            assertThat(http.call("kv", "Put", put).reverted()).contains("OwnerNotAccepted", owner);
            assertThat(mine.prove("lamp").join().verify(assen.ledger().lightClient()))
                    .isEmpty();
            assertThat(assen.cliRejected("kv accept-owner prices", assen.account()))
                    .contains("NotOwnedBy");

            mine.acceptOwner(idOf(squatter)).join();
            assen.cli("kv accept-owner prices", owner);
            http.call("kv", "AcceptOwner", Map.of("store", "prices", "owner", owner))
                    .succeeded();

            mine.put("lamp", "120").join();
            assen.cli("kv put prices chair 120");
            http.call("kv", "Put", put).succeeded();
            assertThat(Stream.of("lamp", "chair", "desk").map(key -> assen.cli("kv get prices", key)))
                    .containsOnly("120");
        }
    }

    @Test
    void case4AReaderNamesTheOwnerThatItExpects() {
        PrivateKey squatter = newKey();
        AccountId owner = idOf(squatter);
        try (MemberNode assen = MemberNode.open(home("assen"));
                RemoteLedger remote = assen.remote(assen.admitNewKey())) {
            admitOrganisation(assen, "breda", squatter);
            assen.ledger()
                    .keyValueStore("prices")
                    .as(assen.ledger().account(squatter))
                    .put("lamp", "1")
                    .join();

            KeyValueStore prices = remote.keyValueStore("prices");
            assertThatThrownBy(prices.ownedBy(assen.account()).get("lamp")::join)
                    .hasMessageContaining(owner.toString());
            assertThat(prices.ownedBy(owner).get("lamp").join())
                    .map(KeyValue::owner)
                    .contains(owner);
            for (String read : List.of("kv get prices lamp", "kv watch prices --from 1 --count 1")) {
                assertThat(assen.cliRejected(read, "--owner assen")).contains("prices belongs to", "not to assen");
            }
            assertThat(assen.cli("kv get prices lamp --owner", owner)).isEqualTo("1");
            assertThat(assen.cli("kv watch prices --from 1 --count 1 --owner", owner))
                    .contains("lamp");
        }
    }

    @Test
    void case5AnAllowanceThatWasUsedIsNotReplacedUnawares() {
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            AccountClient owner = assen.ledger().account();
            AccountClient shop = assen.ledger().account(newKey());
            Hash euro = issueEuros(assen);
            owner.call(new TokenContract.Approve(euro, shop.id(), Amount.of(100), FAR_FUTURE))
                    .join();
            shop.call(new TokenContract.TransferFrom(euro, owner.id(), shop.id(), Amount.of(100)))
                    .join();
            String approve = "call token Approve asset=EUR expiresAt=" + FAR_FUTURE + " spender=" + shop.id();
            Map<String, String> lower = Map.of(
                    "asset",
                    euro.toHex(),
                    "spender",
                    shop.id().toString(),
                    "amount",
                    "50",
                    "expiresAt",
                    FAR_FUTURE.toString());

            assertThatThrownBy(owner.call(new TokenContract.Approve(euro, shop.id(), Amount.of(50), FAR_FUTURE))::join)
                    .hasMessageContaining("expected");
            assertThat(assen.cliRejected(approve, "amount=50")).contains("ExpectedAllowanceMissing");
            assertThat(assen.cliRejected(approve, "amount=50 expected=100")).contains("AllowanceChanged");
            assertThat(assen.http(assen.ledger().accountKey())
                            .call("token", "Approve", lower)
                            .reverted())
                    .contains("ExpectedAllowanceMissing");

            assertThatThrownBy(
                            shop.call(new TokenContract.TransferFrom(euro, owner.id(), shop.id(), Amount.of(50)))::join)
                    .hasMessageContaining("InsufficientAllowance");
            assertThat(balance(assen, euro, shop.id())).isEqualTo(Amount.of(100));

            assen.cli(approve, "amount=50 expected=0");
            assen.cli(approve, "amount=0");
            assertThat(assen.ledger()
                            .query(new TokenContract.AllowanceOf(euro, owner.id(), shop.id()))
                            .join())
                    .isEmpty();
        }
    }

    @Test
    void case5TokensReachNeitherTheTokenContractNorAMistypedId() {
        AccountId token = TokenContract.ID.account();
        try (MemberNode assen = MemberNode.open(home("assen"))) {
            Hash euro = issueEuros(assen);
            JsonClient http = assen.http(assen.ledger().accountKey());
            String shop = idOf(assen.admitNewKey()).toString();
            String mistyped = (shop.startsWith("0") ? "1" : "0") + shop.substring(1);
            String transfer = "call token Transfer asset=EUR amount=5 to=";

            assertThatThrownBy(
                            assen.ledger().account().call(new TokenContract.Transfer(euro, token, Amount.of(5)))::join)
                    .hasMessageContaining("cannot spend");
            assertThat(assen.cliRejected(transfer + token)).contains("cannot spend");
            Map<String, String> stranded =
                    Map.of("asset", euro.toHex(), "to", token.toString(), "amount", "5", "memo", "");
            assertThat(http.call("token", "Transfer", stranded).reverted()).contains("CannotReceive");
            assertThat(assen.cliRejected(transfer + mistyped)).contains("never seen", "--new-account");
            assertThat(balance(assen, euro, assen.account())).isEqualTo(Amount.of(1_000));

            assen.cli(transfer + shop);
            assen.cli(transfer + mistyped, "--new-account");
            assertThat(balance(assen, euro, assen.account())).isEqualTo(Amount.of(990));
        }
    }

    @Test
    void case6AnIdempotencyKeyAppendsOnce() {
        AtomicReference<Duration> elapsed = new AtomicReference<>(Duration.ZERO);
        InstantSource time = () -> Instant.now().plus(elapsed.get());
        try (MemberNode assen = MemberNode.open(
                home("assen"), node -> node.customize(builder -> builder.clock(time.withZone(ZoneOffset.UTC))))) {
            AppendOnlyLog orders = assen.ledger().log("orders");
            Map<String, Object> draft = Map.of("call", entry("lamps"), "idempotencyKey", "order-4711");
            orders.withIdempotencyKey("order-4711").append("lamps").join();

            for (int day : new int[] {6, 8, 400}) {
                elapsed.set(Duration.ofDays(day));
                assen.ledger()
                        .log("days")
                        .withIdempotencyKey("day-" + day)
                        .append("a block of this day")
                        .join();
                assertThat(assen.ledger().head().timestamp())
                        .isAfter(Instant.now().plus(Duration.ofDays(day - 1)));

                assertThat(orders.withIdempotencyKey("order-4711")
                                .append("lamps")
                                .join())
                        .isZero();
                assen.cli("log append orders lamps --idempotency-key order-4711");
                assen.http(assen.ledger().accountKey())
                        .transact(assen.ledger().accountKey(), "log", "Append", draft)
                        .finalWith("REPEATED");

                assertThat(orders.size().join()).as("on day %d", day).isOne();
            }
        }
    }

    @Test
    void case7GitStagesNothingOfANode() throws Exception {
        Files.writeString(directory.resolve("App.java"), "");
        Tallystick.open(home("ledger")).close();
        MemberNode.init(home("assen"));
        assertThat(List.of(home("ledger"), home("assen")))
                .allSatisfy(home -> assertThat(home).isDirectoryContaining("glob:**.p12"));

        git("init");
        git("add", ".");

        assertThat(git("ls-files").lines()).containsExactly("App.java");
    }

    @Test
    void case8ChangedCodeStopsALedgerOfMyOwnUntilItIsReleased() throws Exception {
        try (ShopBuilds shop = new ShopBuilds(directory)) {
            Contract<?> changed = shop.build(1, 200);
            Contract<?> next = shop.build(2, 200);
            MemberNode.builder(home("assen"))
                    .contracts(shop.build(1, 100))
                    .open()
                    .close();

            assertThatThrownBy(() -> Tallystick.open(home("assen"), changed).close())
                    .hasMessageContainingAll(
                            "set its version to 2", "ledger.release", "another compiler", "leave it out");

            try (MemberNode withoutTheClass = MemberNode.open(home("assen"))) {
                assertThat(withoutTheClass.cli("query shop Price")).isEqualTo("100");
            }
            try (MemberNode assen = MemberNode.open(home("assen"), node -> node.contracts(next))) {
                assen.ledger().release(next).join();
                assertThat(assen.cli("query shop Price")).isEqualTo("200");
            }
        }
    }

    @Test
    void case8ASharedOrEarlierLedgerKeepsRunningTheReleasedCode() throws Exception {
        try (ShopBuilds shop = new ShopBuilds(directory)) {
            Contract<?> released = shop.build(1, 100);
            Contract<?> changed = shop.build(1, 200);
            try (Tallystick shared = Tallystick.open(home("shared"), released)) {
                shared.addGovernors(MemberNode.init(home("breda"))).join();
            }
            Tallystick.builder(home("earlier"))
                    .contracts(released)
                    .genesis(genesis -> genesis.protocol(1))
                    .open()
                    .close();

            for (String name : List.of("shared", "earlier")) {
                try (MemberNode node = MemberNode.open(home(name), builder -> builder.contracts(changed))) {
                    assertThat(node.cli("query shop Price")).as(name).isEqualTo("100");
                }
            }
        }
    }

    @Test
    void case9AnErasureWaits72HoursForAClassFromJava() {
        try (MemberNode assen = openWithController()) {
            List<PublicKey> nodes = List.of(assen.ledger().nodeId().key());
            assen.ledger()
                    .account()
                    .call(new SetClass(new DataClass("assen", "benefits"), 2555, nodes))
                    .join();

            assertThat(delayOfAnErasure(assen)).hasHours(72);
        }
    }

    @Test
    void case9AnErasureWaits72HoursForAClassFromHttp() {
        try (MemberNode assen = openWithController()) {
            Map<String, Object> fields = Map.of(
                    "dataClass", Map.of("organisation", "assen", "name", "benefits"),
                    "days", 2555,
                    "nodes", List.of(assen.ledger().nodeId().key().toString()));
            assen.http(assen.ledger().accountKey())
                    .call("attachments", "SetClass", fields)
                    .succeeded();

            assertThat(delayOfAnErasure(assen)).hasHours(72);
        }
    }

    @Test
    void case9AnErasureWaits72HoursForAClassFromTheCliUnlessTheControllerChoosesOtherwise() {
        try (MemberNode assen = openWithController()) {
            String setClass = "call attachments SetClass dataClass.organisation=assen dataClass.name=benefits days=2555"
                    + " nodes=[\"" + assen.ledger().nodeId().key() + "\"]";

            assen.cli(setClass);
            assertThat(delayOfAnErasure(assen)).hasHours(72);

            assen.cli(setClass, "cancellationHours=96");
            assertThat(delayOfAnErasure(assen)).hasHours(96);
        }
    }

    private MemberNode openWithController() {
        MemberNode assen = MemberNode.open(
                home("assen"),
                node -> node.contracts(new SchoolCosts()).setting("attachment-mirror", directory.toString()));
        assen.cli(
                "propose call access Grant holder.role=controller holder.account=assen holder.scope=assen terms.upTo=0");
        return assen;
    }

    private Path home(String name) {
        return directory.resolve(name);
    }

    private List<Path> cardsOfOthers() {
        return OTHERS.stream().map(this::home).map(MemberNode::init).toList();
    }

    private MemberNode openWithReader(PrivateKey reader) {
        return MemberNode.open(
                home("assen"),
                node -> node.setting("gateway.readers", idOf(reader).toString()));
    }

    /** Proposes only the additions, so that no client library can amend the threshold. */
    private static void addOthersOverHttp(MemberNode node) {
        List<Map<String, String>> calls = OTHERS.stream()
                .map(name -> new Change.AddGovernor(new Governor(name, idOf(newKey()), newKey().publicKey())))
                .map(call ->
                        node.ledger().state().codec(Change.AddGovernor.class).encode(call))
                .map(encoded -> Map.of("contract", "governance", "call", encoded.toHex()))
                .toList();
        Instant validUntil = Instant.ofEpochSecond(node.ledger().now().getEpochSecond() + 3_600);
        Map<String, Object> proposal = Map.of(
                "epoch",
                "0",
                "atHeight",
                "0",
                "validUntil",
                validUntil.toString(),
                "calls",
                calls,
                "reason",
                "",
                "evidence",
                List.of());
        node.http(node.ledger().accountKey())
                .call("governance", "Propose", Map.of("proposal", proposal))
                .succeeded();
    }

    private static void assertOneVoteRemovesNoGovernor(MemberNode assen) {
        assen.awaitEpoch(1);
        assertThat(assen.cli("status")).contains("a decision needs 3 of 4");

        assertThat(assen.cli("propose remove-governor breda + remove-governor cuijk + remove-governor delft"))
                .contains("Approved by assen; 3 are needed");

        assertThat(assen.ledger().governance().status().join().orElseThrow().open())
                .hasSize(1);
        assertThat(assen.ledger().config().governance().orElseThrow().governors())
                .hasSize(4);
    }

    private static void admitOrganisation(MemberNode node, String name, PrivateKey key) {
        node.cli(
                "propose call members AdmitOrganisation name=" + name,
                "+ call members AdmitAccount organisation=" + name + " account=" + idOf(key));
    }

    private static Map<String, String> text(String value) {
        return Map.of("text", value);
    }

    private static Map<String, Object> entry(String value) {
        return Map.of("log", "orders", "content", text(value));
    }

    private static Hash issueEuros(MemberNode node) {
        return node.ledger()
                .account()
                .call(new TokenContract.Issue("EUR", node.account(), Amount.of(1_000)))
                .join()
                .value();
    }

    private static Amount balance(MemberNode node, Hash asset, AccountId account) {
        return node.ledger().query(new TokenContract.BalanceOf(asset, account)).join();
    }

    /** Deposits a bill, orders its erasure with one key, and returns how long that order can be cancelled. */
    private static Duration delayOfAnErasure(MemberNode node) {
        AccountClient controller = node.ledger().account();
        SchoolCosts.Bill data = new SchoolCosts.Bill("Saartje", "NL00TEST0123456789", InputStream::nullInputStream);
        Hash bill = controller
                .call(new SchoolCosts.Claim(Attachment.of(data), Amount.of(50)))
                .join()
                .value();
        long number = controller
                .call(new AttachmentRecords.Erase(List.of(bill)))
                .join()
                .value();
        ErasureOrder order = node.ledger()
                .query(new AttachmentRecords.ReceiptOf(number))
                .join()
                .orElseThrow()
                .order();
        return Duration.between(order.at(), order.dueAt());
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Runs Git in the project, without the developer's own ignore rules. */
    private String git(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder git = new ProcessBuilder("git", "-c", "core.excludesFile=").directory(directory.toFile());
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        return Programs.run(git);
    }
}
