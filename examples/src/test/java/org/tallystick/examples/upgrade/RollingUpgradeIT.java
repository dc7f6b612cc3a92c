package org.tallystick.examples.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.upgrade.MixedNetwork.NODES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.KeyValueStore;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

/**
 * Follows the upgrade guide on a network of the previous release, while remote clients write. {@code examples/rolling-upgrade.sh}
 * builds that release.
 */
@Tag("on-demand")
@Timeout(1_800)
class RollingUpgradeIT {
    private static final Path GUIDE = Path.of("../ledger-core/docs/run/upgrade.md");
    private static final List<String> OFFICES = List.of("north", "south");
    private static final long ALLOWANCE = 100_000;

    private final Installation previous = Installation.previous();
    private final Installation current = Installation.current();
    private final Set<String> commandsRun = new HashSet<>();
    private final Map<String, Object> oldResults = new LinkedHashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MixedNetwork network;
    private String owner;
    private Hash asset;

    @AfterEach
    void stopProcesses() {
        network.close();
    }

    @ParameterizedTest(name = "with members: {0}")
    @ValueSource(booleans = {false, true})
    void nothingIsLostOrDoubledAndOldFilesVerify(boolean hasMembers) throws Exception {
        network = new MixedNetwork(directory);
        String readers = OFFICES.stream().map(office -> idOf(office).toString()).collect(Collectors.joining(","));
        network.create(previous, hasMembers ? "--closed" : "", "hold-for=assen\ngateway.readers=" + readers + "\n");
        setUpLedger(hasMembers);
        network.openOffice("north", previous, owner, "assen");
        network.openOffice("south", previous, owner, "cuijk");
        network.awaitRounds(6);
        keepResultsAndProofs();
        network.run("delft", fromGuide("store backup"));

        replace("assen", current);
        replace("assen", previous); // the way back
        for (String node : NODES) {
            replace(node, current);
        }
        network.closeOffice("north");
        network.openOffice("north", current, owner, "breda"); // the other office is left behind
        network.awaitRounds(4);
        decide(fromGuide("propose protocol"));
        for (String node : NODES) {
            network.awaitOutput(node, fromGuide("status --wait"), "protocol 3");
        }
        network.awaitRounds(8);
        String grant = fromGuide("propose call access Grant");
        if (hasMembers) {
            decide(grant.replace("ACCOUNT", owner).replace("ORGANISATION", "assen"));
            network.run("assen", "admit " + idOf("west") + " --read");
        }

        restoreOldBackup("delft");
        for (String office : OFFICES) {
            network.closeOffice(office);
        }
        checkOldProofs();
        for (String node : NODES) {
            checkNode(node);
        }
        for (String node : NODES) {
            checkFiles(node);
        }
        assertThat(commandsRun).containsExactlyInAnyOrderElementsOf(guideCommands());
    }

    private static AccountId idOf(String office) {
        return AccountCodec.idOf(Office.keyOf(office).publicKey());
    }

    private static Set<String> guideCommands() throws IOException {
        return Files.readAllLines(GUIDE).stream()
                .filter(line -> line.startsWith("tallystick "))
                .map(line -> line.substring("tallystick ".length()).replaceFirst(" *#.*", ""))
                .collect(Collectors.toSet());
    }

    private String fromGuide(String start) throws IOException {
        List<String> found = guideCommands().stream()
                .filter(command -> command.startsWith(start))
                .toList();
        assertThat(found).as("commands that start with %s", start).hasSize(1);
        commandsRun.add(found.get(0));
        return found.get(0);
    }

    private void decide(String proposal) throws Exception {
        String id = network.field("id", "assen", proposal);
        for (String governor : List.of("breda", "cuijk")) {
            network.awaitOutput(governor, "vote", id);
            network.run(governor, fromGuide("vote").replace("ID", id));
        }
    }

    /** Assen owns a token, a store and a log for each office. The offices may write to them, and spend an allowance. */
    private void setUpLedger(boolean hasMembers) throws Exception {
        owner = network.field("account", "assen", "keys");
        asset = TokenContract.assetId(AccountId.fromHex(owner), "EUR");
        StringBuilder proposal = new StringBuilder("propose call access Grant holder.role=controller holder.account="
                + owner + " holder.scope=assen terms.upTo=0");
        for (String office : hasMembers ? OFFICES : List.<String>of()) {
            proposal.append(" + call members AdmitAccount organisation=breda account=" + idOf(office));
        }
        decide(proposal.toString());
        List<String> custodians = new ArrayList<>();
        for (String node : NODES) {
            custodians.add('"' + network.field("node", node, "keys") + '"');
        }
        network.awaitOutput(
                "assen",
                "call attachments SetClass dataClass.organisation=assen dataClass.name=debtors days=365"
                        + " cancellationHours=24 nodes=[" + String.join(",", custodians) + "]",
                "");
        network.run("assen", "call token Issue symbol=EUR to=" + owner + " amount=1000000");
        network.run("assen", "kv put rounds fixed old");
        for (String office : OFFICES) {
            network.run(
                    "assen",
                    "call token Approve asset=" + asset + " spender=" + idOf(office) + " amount=" + ALLOWANCE
                            + " expiresAt=2099-01-01T00:00:00Z");
            network.run("assen", "log append " + office + " 0 --idempotency-key first-" + office);
            network.run("assen", "log allow " + office + " " + idOf(office));
            network.run("assen", "kv allow rounds " + idOf(office));
        }
    }

    private void keepResultsAndProofs() throws Exception {
        for (String read : List.of(
                "kv get rounds fixed",
                "history kv entries store=rounds key=fixed",
                "log get north 3",
                "show block 4")) {
            oldResults.put(read, network.json("assen", read));
        }
        network.run("assen", "checkpoint old.checkpoint");
        network.run("assen", "log prove north 3 log.proof");
        network.run("assen", "kv prove rounds fixed key.proof");
        network.run(
                "assen",
                "prove allowance.proof token AllowanceOf asset=%s owner=%s spender=%s"
                        .formatted(asset, owner, idOf("north")));
        network.run("assen", "prove call.proof " + network.field("transaction", "assen", "log get north 3"));
    }

    private void replace(String node, Installation version) throws Exception {
        network.stop(node);
        network.awaitRounds(2); // the other three must agree, whatever their versions
        network.start(node, version, fromGuide("run"));
        network.awaitOutput(node, fromGuide("status --wait"), "");
        network.awaitRounds(2);
    }

    /** The node then executes the blocks of the mixed network, and those that raise the protocol. */
    private void restoreOldBackup(String node) throws Exception {
        network.stop(node);
        AtomicFiles.deleteTree(directory.resolve(node).resolve("store"));
        network.run(node, fromGuide("store backup").replace("store backup", "store restore"));
        network.start(node, current, fromGuide("run"));
        network.awaitOutput(node, fromGuide("status --wait"), "protocol 3");
        network.awaitRounds(2);
    }

    private void checkOldProofs() throws Exception {
        for (String proof : List.of("log.proof", "key.proof", "allowance.proof", "call.proof")) {
            network.run("breda", fromGuide("check-proof").replace("FILE", proof).replace("ledger/", "breda/"));
            network.run("breda", "check-proof " + proof + " --genesis genesis.json --checkpoint old.checkpoint");
        }
    }

    private void checkNode(String node) throws Exception {
        for (Map.Entry<String, Object> old : oldResults.entrySet()) {
            assertContains(network.json(node, old.getKey()), old.getValue());
        }
        for (String office : OFFICES) {
            try (RemoteLedger ledger = RemoteLedger.builder(Hash.fromHex(network.chainId()))
                    .gateways(List.of(network.gateway(node)))
                    .signIn(Office.keyOf(office))
                    .connect()) {
                network.run(node, "log size " + office + " --read-barrier");
                checkOffice(ledger, office);
            }
        }
    }

    /** A later version may add fields. */
    private static void assertContains(Object actual, Object old) {
        if (old instanceof Map<?, ?> fields && actual instanceof Map<?, ?> actualFields) {
            fields.forEach((name, value) -> assertContains(actualFields.get(name), value));
        } else if (old instanceof List<?> items && actual instanceof List<?> actualItems) {
            assertThat(actualItems).hasSameSizeAs(items);
            for (int i = 0; i < items.size(); i++) {
                assertContains(actualItems.get(i), items.get(i));
            }
        } else {
            assertThat(actual).isEqualTo(old);
        }
    }

    private void checkOffice(RemoteLedger ledger, String office) throws IOException {
        long count = network.rounds(office);
        List<String> numbers =
                LongStream.rangeClosed(1, count).mapToObj(Long::toString).toList();
        AccountId account = idOf(office);
        assertThat(entriesOf(ledger, office)).isEqualTo(numbers);
        assertThat(historyOf(ledger.keyValueStore("rounds"), office)).isEqualTo(numbers);
        assertThat(ledger.query(new Invoices.Booked(office)).join()).isEqualTo(count * Office.BOOKINGS_PER_ROUND);
        assertThat(ledger.query(new TokenContract.BalanceOf(asset, account)).join())
                .isEqualTo(Amount.of(count));
        assertThat(ledger.query(new TokenContract.AllowanceOf(asset, AccountId.fromHex(owner), account))
                        .join()
                        .map(TokenContract.Allowance::amount))
                .contains(Amount.of(ALLOWANCE - count));
        assertThat(ledger.log(office)
                        .prove(1)
                        .join()
                        .verify(ledger.lightClient())
                        .text())
                .isEqualTo("1");
        AccountClient subject = ledger.account(Office.keyOf(office));
        assertThat(network.printed(office, "debtor ")).hasSizeGreaterThan(4).allSatisfy(line -> {
            String[] words = line.split(" ");
            assertThat(subject.read(Hash.fromHex(words[2]), Invoices.Debtor.class)
                            .join())
                    .isEqualTo(new Invoices.Debtor(words[1]));
        });
    }

    /** Omits the owner's first entry. */
    private static List<String> entriesOf(RemoteLedger ledger, String log) {
        List<String> texts = new ArrayList<>();
        while (texts.size() + 1 < ledger.log(log).size().join()) {
            ledger.log(log).read(texts.size() + 1L, 100).join().entries().stream()
                    .map(LogEntry::text)
                    .forEach(texts::add);
        }
        return texts;
    }

    /** Returns the values of a key, oldest first. */
    private static List<String> historyOf(KeyValueStore store, String key) {
        List<String> values = new ArrayList<>();
        KeyHistory<KeyValueContract.Entry> page = store.history(key).join();
        while (true) {
            for (KeyChange<KeyValueContract.Entry> change : page.changes()) {
                values.add(0, change.value().orElseThrow().content().text().orElseThrow());
            }
            if (page.next().isEmpty()) {
                return values;
            }
            page = store.history(key, page.next().get()).join();
        }
    }

    /** Stops the node, so it must be called for all nodes in turn. */
    private void checkFiles(String node) throws Exception {
        network.stop(node);
        network.run(node, "store verify");
        assertThat(network.errors(node)).doesNotContain(" ERROR ");
        long rounds = network.rounds("north") + network.rounds("south");
        String url = "jdbc:h2:" + directory.resolve(node).resolve("lists/lists") + ";IFEXISTS=TRUE";
        try (Connection database = DriverManager.getConnection(url)) {
            assertThat(numberIn(database, "select count(*) from ledger_token_transferred_events"))
                    .isEqualTo(rounds);
            assertThat(numberIn(database, "select sum(value_) from ledger_invoices_booked"))
                    .isEqualTo(rounds * Office.BOOKINGS_PER_ROUND);
        }
    }

    private static long numberIn(Connection database, String query) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }
}
