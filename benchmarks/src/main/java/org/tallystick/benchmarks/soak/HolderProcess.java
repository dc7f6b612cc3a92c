package org.tallystick.benchmarks.soak;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Identity;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.Grants;
import org.tallystick.projection.SqlProjection;
import org.tallystick.projection.Town;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A holder in a process of its own, which answers each line of its input with one. Nodes 0 to 3 validate; node 4 replaces 3. */
final class HolderProcess {
    static final String MARK = "MARKED-PLAIN-TEXT";

    final int number;
    final Path home;
    private final int firstPort;
    private volatile Process process;
    private volatile String declaredLoss = "";

    HolderProcess(Path directory, int number, int firstPort) {
        this.number = number;
        this.home = directory.resolve("node" + number);
        this.firstPort = firstPort;
    }

    private static Identity identity(int number) {
        return Identity.of(Town.key(30 + number), Optional.of(Town.key(40 + number)));
    }

    static Genesis genesis() {
        Genesis.Builder genesis = Genesis.builder("erasure", BftEngine.NAME, Instant.EPOCH)
                .closedNetwork()
                .node(identity(4).nodeId())
                .contract(AttachmentsContract.ID, 1)
                .contract(new Grants().ref())
                .governance(new Governance(
                        List.of(new Governor("council", Town.id(Town.MUNICIPALITY), Town.MUNICIPALITY.publicKey())),
                        1,
                        1));
        IntStream.range(0, 4).forEach(i -> genesis.validator(identity(i).validator("node" + i)));
        return genesis.build();
    }

    AttachmentStore store() {
        return FileAttachmentStore.at(home.resolve("attachments"));
    }

    KeyVault vault() {
        return FileKeyVault.at(home.resolve("vault"), "a passphrase".toCharArray());
    }

    void start() throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HolderProcess.class.getName(),
                        home.getParent().toString(),
                        "" + number,
                        "" + firstPort,
                        declaredLoss)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        Files.createDirectories(home).resolve("log").toFile()))
                .start();
    }

    /** For this and all later starts, as a setting that stays in a file. */
    void declareLoss(String code) {
        declaredLoss = code;
    }

    private String askOnce(String command) {
        Process now = process;
        try {
            now.outputWriter(StandardCharsets.UTF_8)
                    .append(command)
                    .append('\n')
                    .flush();
            return String.valueOf(now.inputReader(StandardCharsets.UTF_8).readLine());
        } catch (IOException e) {
            return e.toString();
        }
    }

    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** Repeats a command until it succeeds, for five minutes. */
    String ask(String command) throws InterruptedException {
        String answer = null;
        for (long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
                System.nanoTime() < end;
                TimeUnit.MILLISECONDS.sleep(300)) {
            answer = askOnce(command);
            if (answer.startsWith("ok ")) {
                return answer.substring(3);
            }
        }
        throw new IllegalStateException("node " + number + " cannot " + command.split(" ")[0] + ": " + answer);
    }

    public static void main(String[] words) throws IOException {
        HolderProcess self =
                new HolderProcess(Path.of(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2]));
        List<InetSocketAddress> all = IntStream.range(0, 5)
                .mapToObj(i -> new InetSocketAddress(InetAddress.getLoopbackAddress(), self.firstPort + i))
                .toList();
        LedgerBuilder builder = Ledger.builder()
                .genesis(genesis())
                .identity(identity(self.number))
                .contract(new Grants())
                .engine(new BftEngine())
                .storage(RocksDbStorage.at(self.home.resolve("store")))
                .transport(NettyTransport.listen(all.get(self.number)).bootstrap(all))
                .holdFor("node0")
                .attachments(self.store(), self.vault());
        Stream.of(words).skip(3).forEach(builder::declareLoss);
        try (Ledger ledger = (self.number == 4 ? builder.service(SqlProjection.embedded(self.home)) : builder).open()) {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(line -> {
                        try {
                            System.out.println("ok "
                                    + run(
                                            ledger,
                                            line.split(" ")[0],
                                            Stream.of(line.split(" ")).skip(1).toList()));
                        } catch (RuntimeException e) {
                            System.out.println(e.toString().replace('\n', ' '));
                        }
                    });
        }
    }

    private static Object run(Ledger ledger, String command, List<String> words) {
        AccountClient council = ledger.account(Town.MUNICIPALITY);
        Function<Call<?>, Object> decide = call -> council.call(
                        new GovernanceContract.Propose(ledger.governance().proposal(call)))
                .join()
                .resultOrThrow();
        require(ledger.health().isRunning(), ledger.health().describe());
        return switch (command) {
            case "loss" ->
                ledger.query(new DutiesOf(AccountCodec.idOf(identity(Integer.parseInt(words.get(0)))
                                .nodeId()
                                .key())))
                        .join()
                        .store()
                        .lossCode();
            case "holders" ->
                decide.apply(new SetClass(
                        new DataClass("node0", "benefits"),
                        365,
                        0,
                        words.stream()
                                .map(one ->
                                        identity(Integer.parseInt(one)).nodeId().key())
                                .toList()));
            case "controller" ->
                decide.apply(new AccessContract.Grant(
                        new AccessContract.Holder(AttachmentsContract.CONTROLLER, council.id(), ""),
                        AccessContract.Terms.UNLIMITED));
            case "epoch" ->
                decide.apply(new Change.SetParameters(ledger.config().parameters()));
            case "replace" ->
                decide.apply(new Change.ReplaceValidator(
                        identity(3).validator("old").key(), identity(4).validator("node4")));
            case "ready" ->
                council.call(new GovernanceContract.Ready(ledger.governance()
                                .readiness(Duration.ofMinutes(5))
                                .orElseThrow()))
                        .join()
                        .resultOrThrow();
            case "deposit" ->
                IntStream.range(0, 100)
                        .mapToObj(i -> council.call(new Grants.Prove(Attachment.of(
                                new Grants.Bill(MARK, Blob.of(Bytes.utf8(MARK.repeat(i == 0 ? 10_000 : 50))))))))
                        .toList()
                        .stream()
                        .map(call -> call.join().resultOrThrow().toHex())
                        .collect(Collectors.joining(" "));
            case "erase" ->
                ledger.query(new EntryOf(Hash.fromHex(words.get(0))))
                        .join()
                        .orElseThrow()
                        .erasure()
                        .orElseGet(() -> council.call(new Erase(
                                        words.stream().map(Hash::fromHex).toList()))
                                .join()
                                .resultOrThrow());
            case "backup" ->
                ledger.operations()
                        .backup(Path.of(String.join(" ", words)))
                        .join()
                        .height();
            case "receipt" ->
                ledger.prove(new ReceiptOf(Long.parseLong(words.get(0))))
                        .join()
                        .resultOrThrow()
                        .toBytes()
                        .toHex();
            default -> settled(ledger, Long.parseLong(words.get(0)));
        };
    }

    /** Fails until this node holds all but those of a number of orders, and has signed for these. */
    private static Object settled(Ledger ledger, long orders) {
        Duties duties = ledger.query(
                        new DutiesOf(AccountCodec.idOf(ledger.nodeId().key())))
                .join();
        LedgerAttachments.AttachmentUsage usage = ledger.attachments().usage();
        require(
                usage.count() - usage.unnamed() == duties.totals().entries() - 100 * orders
                        && usage.missing() + usage.openOrders() == 0
                        && duties.confirmed().orElse(0L) == orders,
                usage + " " + duties);
        return usage;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
