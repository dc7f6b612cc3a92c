package org.tallystick.examples.claims;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.api.Health;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;

/** The quickstart's ledger, whose only node is the custodian of the bills of {@link SchoolCosts}. */
final class SoleCustodianFixture implements AutoCloseable {
    private static final List<String> KEY_FILES =
            List.of("node.p12", "account.p12", "genesis.json", "card.json", "passphrase");

    final Path home;
    final Path mirror;
    final AdjustableClock clock = new AdjustableClock();
    Tallystick ledger;

    private final Path backups;

    SoleCustodianFixture(Path directory) throws IOException {
        this.home = directory.resolve("ledger");
        this.mirror = Files.createDirectory(directory.resolve("mirror"));
        this.backups = Files.createDirectory(directory.resolve("backups"));
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90));
    }

    /** Starts or restarts the node. */
    void open(UnaryOperator<TallystickBuilder> options) {
        close();
        ledger = options.apply(Tallystick.builder(home)
                        .name("town")
                        .contracts(new SchoolCosts())
                        .customize(node -> node.clock(clock)))
                .open();
    }

    void openWithMirror(String... declaredLosses) {
        open(node -> node.setting("attachment-mirror", mirror.toString())
                .setting("declare-loss", String.join(",", declaredLosses)));
    }

    void defineClass(int days, int cancellationHours) {
        decide(new AccessContract.Grant(
                new AccessContract.Holder("controller", ledger.account().id(), "town"),
                AccessContract.Terms.UNLIMITED));
        setClass(days, cancellationHours);
    }

    void setClass(int days, int cancellationHours) {
        ledger.account()
                .call(new SetClass(
                        new DataClass("town", "benefits"),
                        days,
                        cancellationHours,
                        List.of(ledger.nodeId().key())))
                .join();
    }

    private void decide(Call<?> call) {
        ledger.account()
                .call(new GovernanceContract.Propose(ledger.governance().proposal(call)))
                .join();
    }

    Hash deposit(String child) {
        SchoolCosts.Bill bill = new SchoolCosts.Bill(child, "NL00TEST", Blob.of(Bytes.wrap(new byte[150_000])));
        return ledger.account()
                .call(new SchoolCosts.Claim(Attachment.of(bill), Amount.of(1)))
                .join()
                .value();
    }

    String read(Hash bill) {
        return ledger.attachments()
                .read(bill, ledger.account().id(), "")
                .as(SchoolCosts.Bill.class)
                .child();
    }

    long erase(Hash bill) {
        return ledger.account().call(new Erase(List.of(bill))).join().value();
    }

    ErasureReceipt receipt(long order) {
        return ledger.query(new ReceiptOf(order)).join().orElseThrow();
    }

    /** Waits for a health finding with these words, and returns it. */
    String awaitFinding(String words) {
        return eventually()
                .until(
                        () -> ledger.health().findings().stream()
                                .map(Health.Finding::describe)
                                .filter(finding -> finding.contains(words))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    static String lossCodeIn(String message) {
        Matcher code = Pattern.compile("declare-loss=(\\w+)").matcher(message);
        if (!code.find()) {
            throw new AssertionError("no loss code in: " + message);
        }
        return code.group(1);
    }

    /** Returns the files of an attachment below a directory. */
    static List<Path> filesOf(Hash bill, Path directory) {
        try (Stream<Path> parts = Files.list(directory)) {
            List<Path> found = new ArrayList<>();
            for (Path part : parts.filter(Files::isDirectory).toList()) {
                AtomicFiles.namesIn(part).stream()
                        .filter(name -> name.startsWith("data-" + bill))
                        .forEach(name -> found.add(part.resolve(name)));
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Follows the quickstart's steps for production. */
    void backUp() throws IOException {
        for (String name : KEY_FILES) {
            Files.copy(home.resolve(name), backups.resolve(name));
        }
        ledger.operations().backup(backups.resolve("blocks")).join();
    }

    /** Deletes the node's directory, and restores what {@link #backUp} has saved. */
    void loseAndRestore() throws IOException {
        Genesis genesis = ledger.genesis();
        loseAllButTheKeys();
        restore(genesis);
    }

    /** Deletes the node's directory, and puts back only the keys and the genesis. */
    void loseAllButTheKeys() throws IOException {
        close();
        AtomicFiles.deleteTree(home);
        Files.createDirectory(home);
        for (String name : KEY_FILES) {
            Files.copy(backups.resolve(name), home.resolve(name));
        }
    }

    /** Replaces only the blocks by those of the backup. */
    void restoreBlocks() throws IOException {
        Genesis genesis = ledger.genesis();
        close();
        AtomicFiles.deleteTree(home.resolve("store"));
        restore(genesis);
    }

    private void restore(Genesis genesis) {
        LedgerStores.restore(
                backups.resolve("blocks"), RocksDbStorage.at(home.resolve("store")), genesis, new BftEngine());
    }

    @Override
    public void close() {
        if (ledger != null) {
            ledger.close();
            ledger = null;
        }
    }
}
