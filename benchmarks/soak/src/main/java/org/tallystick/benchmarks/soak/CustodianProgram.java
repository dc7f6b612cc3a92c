package org.tallystick.benchmarks.soak;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.benchmarks.launch.LaunchedProcess;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasks;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;

/** The entry point of a custodian process. Responds to each command on standard input with one line: a result or an exception. */
final class CustodianProgram {
    /** The prefix of a successful response. */
    static final String SUCCESS = "ok ";

    /** Attachments per deposit and per order. */
    static final int BATCH = 100;

    private static final int RETENTION_DAYS = 365;
    private static final int MARKS_IN_A_LARGE_BILL = 10_000;
    private static final int MARKS_IN_A_SMALL_BILL = 50;
    private static final Duration READINESS_LIFETIME = Duration.ofMinutes(5);
    private static final int LEAVER = 3;
    private static final int NEWCOMER = 4;

    private final LocalCluster cluster;
    private final Ledger ledger;
    private final AccountClient council;

    private CustodianProgram(LocalCluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.council = ledger.account(cluster.governorKey(0));
    }

    /** Arguments: the cluster directory, the node index and, optionally, the code of a declared loss. */
    public static void main(String[] args) {
        int index = Integer.parseInt(args[1]);
        try (LocalCluster cluster = LocalCluster.attach(Path.of(args[0]))) {
            Ledger ledger = cluster.start(index, node -> {
                Stream.of(args).skip(2).forEach(node::declareLoss);
                if (index == NEWCOMER) {
                    node.service(SqlProjection.embedded(cluster.directory(index)));
                }
                return node.contract(new Grants()).holdFor(cluster.name(0));
            });
            LaunchedProcess.serve(new CustodianProgram(cluster, ledger)::respond);
        }
    }

    private String respond(String line) {
        List<String> args = List.of(line.split(" "));
        try {
            if (line.equals("connected")) { // also true of a suspended validator
                return SUCCESS + connected();
            }
            require(ledger.health().isRunning(), ledger.health().describe());
            return SUCCESS + run(args.get(0), args.subList(1, args.size()));
        } catch (RuntimeException e) {
            return e.toString().replace('\n', ' ');
        }
    }

    private Object run(String command, List<String> arguments) {
        return switch (command) {
            case "controller" -> decide(makeTheCouncilController());
            case "holders" -> decide(setCustodians(arguments));
            case "epoch" -> decide(new Change.SetParameters(ledger.config().parameters()));
            case "replace" ->
                decide(new Change.ReplaceValidator(cluster.validator(LEAVER).key(), cluster.validator(NEWCOMER)));
            case "ready" -> announceReadiness();
            case "deposit" -> deposit();
            case "erase" -> erase(arguments.stream().map(Hash::fromHex).toList());
            case "loss" -> lossCode(arguments.get(0));
            case "backup" -> backUp(Path.of(String.join(" ", arguments)));
            case "receipt" -> receipt(Long.parseLong(arguments.get(0)));
            case "settled" -> settled(Long.parseLong(arguments.get(0)));
            default -> throw new IllegalArgumentException("there is no command " + command);
        };
    }

    private String decide(Call<?> call) {
        cluster.decide(call);
        return "decided";
    }

    private Call<?> makeTheCouncilController() {
        return new AccessContract.Grant(
                new AccessContract.Holder(AttachmentsContract.CONTROLLER, council.id(), ""),
                AccessContract.Terms.UNLIMITED);
    }

    private Call<?> setCustodians(List<String> indexes) {
        List<PublicKey> custodians = indexes.stream().map(this::nodeKey).toList();
        return new SetClass(new DataClass(cluster.name(0), "benefits"), RETENTION_DAYS, 0, custodians);
    }

    private PublicKey nodeKey(String index) {
        return cluster.identity(Integer.parseInt(index)).nodeId().key();
    }

    /** Fails until this node is connected to all other validators. */
    private int connected() {
        int peers = ledger.operations().peers().size();
        require(peers >= ledger.config().validators().size() - 1, peers + " peers");
        return peers;
    }

    private Object announceReadiness() {
        Call<?> ready = new GovernanceContract.Ready(
                ledger.governance().readiness(READINESS_LIFETIME).orElseThrow());
        return council.call(ready).join().value();
    }

    /** Deposits one large bill and many small ones concurrently, and returns their commitments. */
    private String deposit() {
        List<CompletableFuture<CallResult<Hash>>> calls = IntStream.range(0, BATCH)
                .mapToObj(number -> bill(number == 0 ? MARKS_IN_A_LARGE_BILL : MARKS_IN_A_SMALL_BILL))
                .map(bill -> council.call(new Grants.Prove(Attachment.of(bill))))
                .toList();
        return calls.stream().map(call -> call.join().value().toHex()).collect(Collectors.joining(" "));
    }

    private static Grants.Bill bill(int marks) {
        return new Grants.Bill(CustodianNode.MARK, Blob.of(Bytes.utf8(CustodianNode.MARK.repeat(marks))));
    }

    /** Returns the order number. An attempt before a kill may already have placed the order. */
    private long erase(List<Hash> commitments) {
        Optional<Long> earlierOrder = ledger.query(new EntryOf(commitments.get(0)))
                .join()
                .orElseThrow()
                .erasure();
        return earlierOrder.orElseGet(
                () -> council.call(new Erase(commitments)).join().value());
    }

    private String lossCode(String index) {
        return ledger.query(new CustodianTasksOf(AccountCodec.idOf(nodeKey(index))))
                .join()
                .store()
                .lossCode();
    }

    private long backUp(Path file) {
        return ledger.operations().backup(file).join().height();
    }

    private String receipt(long order) {
        return ledger.prove(new ReceiptOf(order))
                .join()
                .resultOrThrow()
                .toBytes()
                .toHex();
    }

    /** Fails until this node has confirmed the given number of erasure orders and stores all other attachments. */
    private Object settled(long orders) {
        CustodianTasks duties = ledger.query(
                        new CustodianTasksOf(AccountCodec.idOf(ledger.nodeId().key())))
                .join();
        LedgerAttachments.AttachmentUsage usage = ledger.attachments().usage();
        require(
                usage.count() - usage.unnamed() == duties.totals().entries() - BATCH * orders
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
