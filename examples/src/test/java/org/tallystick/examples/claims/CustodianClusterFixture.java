package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.claims.SchoolCosts.Bill;
import org.tallystick.examples.claims.SchoolCosts.Claim;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.node.cluster.LocalCluster;

/** A closed ledger on sockets and disks: town, neighbour and archive hold bills, the auditor does not. Only the town validates. */
@Timeout(180)
abstract class CustodianClusterFixture {
    static final int TOWN = 0;
    static final int NEIGHBOUR = 1;
    static final int ARCHIVE = 2;
    static final int AUDITOR = 3;

    static final PrivateKey OFFICER = key(21);
    static final PrivateKey PARENT = key(22);
    static final PrivateKey COURT = key(23);
    static final DataClass BENEFITS = new DataClass("town", "benefits");
    static final String CHILD = "Saartje Jansen";

    @TempDir
    Path directory;

    LocalCluster cluster;

    static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, 32));
    }

    static AccountId id(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    PrivateKey nodeKey(int node) {
        return cluster.identity(node).nodeKey();
    }

    Ledger node(int node) {
        return cluster.node(node);
    }

    Path home(int node) {
        return cluster.directory(node);
    }

    /** Starts or restarts a node that consents to hold for the town. */
    void open(int node, UnaryOperator<LedgerBuilder> more) {
        cluster.start(node, builder -> more.apply(builder.holdFor("town")));
    }

    void open(int node) {
        open(node, UnaryOperator.identity());
    }

    /** Chooses immediate erasure, so that a test can follow an order to its receipt. */
    void defineClass(AccountClient controller, List<PublicKey> nodeKeys, Instant until) {
        controller.call(new SetClass(BENEFITS, 7 * 365, 0, nodeKeys)).join();
        controller
                .call(new AllowReading(BENEFITS, new ReadGrant("caseworker", "assessment", until)))
                .join();
    }

    @BeforeEach
    void createNetwork() {
        cluster = LocalCluster.in(directory)
                .validators(1)
                .nonMembers(3)
                .names("town", "neighbour", "archive", "auditor")
                .governors("council")
                .genesis(Genesis.Builder::closedNetwork)
                .genesis(genesis -> genesis.contract(AccessContract.ID, AccessContract.VERSION)
                        .contract(AttachmentsContract.ID, AttachmentsContract.VERSION))
                .contract(new SchoolCosts())
                .create();
        open(TOWN);
        List<Call<?>> calls = new ArrayList<>();
        for (int node = 1; node < 4; node++) {
            calls.addAll(List.of(
                    new MembersContract.AdmitOrganisation(cluster.name(node)),
                    new MembersContract.AdmitNode(
                            cluster.name(node), cluster.identity(node).nodeId())));
        }
        Stream.of(OFFICER, PARENT, COURT)
                .forEach(person -> calls.add(new MembersContract.AdmitAccount("town", id(person))));
        Map.of("controller", OFFICER, "caseworker", OFFICER, "legal-hold", COURT)
                .forEach((role, person) -> calls.add(new AccessContract.Grant(
                        new AccessContract.Holder(role, id(person), "town"), AccessContract.Terms.UNLIMITED)));
        cluster.decide(calls.toArray(Call<?>[]::new));
        defineClass(
                node(TOWN).account(OFFICER), custodianKeys(), node(TOWN).now().plus(Duration.ofDays(365)));
        long height = node(TOWN).head().height();
        open(NEIGHBOUR);
        open(ARCHIVE);
        until(() -> cluster.nodes().stream()
                .allMatch(node ->
                        node.operations().peers().size() == 2 && node.head().height() >= height));
        until(() -> cluster.nodes().stream()
                .allMatch(node ->
                        node.query(new RulesOf(BENEFITS)).join().invited().isEmpty()));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    <R> R call(PrivateKey sender, Call<R> call) {
        return node(TOWN).account(sender).callForOutcome(call).join().resultOrThrow();
    }

    static Attachment<Bill> bill(int scanBytes) {
        return Attachment.of(new Bill(CHILD, "NL00TEST0123456789", Blob.of(Bytes.wrap(new byte[scanBytes]))));
    }

    /** Returns when all three custodians store the attachment. */
    Hash claim(int scanBytes) {
        Hash commitment = call(PARENT, new Claim(bill(scanBytes), Amount.of(5_000)));
        until(() -> IntStream.range(0, 3)
                .allMatch(node -> file(node, commitment).isPresent()
                        && node(node).query(new EntryOf(commitment)).join().isPresent()));
        return commitment;
    }

    long erase(Hash commitment) {
        return call(OFFICER, new Erase(List.of(commitment)));
    }

    void setCancellationHours(int hours) {
        call(OFFICER, new SetClass(BENEFITS, 365, hours, custodianKeys()));
    }

    List<PublicKey> custodianKeys() {
        return Stream.of(TOWN, NEIGHBOUR, ARCHIVE)
                .map(node -> nodeKey(node).publicKey())
                .toList();
    }

    void cancelOrder(long order) {
        call(COURT, new CancelErasure(order));
    }

    static String lossCodeIn(String message) {
        return message.replaceFirst("(?s).*declare-loss=(\\w+).*", "$1");
    }

    void declareLossOfVault(int node) throws IOException {
        cluster.stop(node);
        Files.delete(home(node).resolve("vault"));
        String code = lossCodeIn(catchThrowable(() -> open(node)).getMessage());
        open(node, builder -> builder.declareLoss(code));
    }

    Optional<Path> file(int node, Hash commitment) {
        return Stream.ofNullable(home(node).resolve("attachments").toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(file -> file.toString().contains(commitment.toHex()))
                .findFirst();
    }

    void awaitMissing(long order, String... organisations) {
        until(() -> node(TOWN)
                .query(new ReceiptOf(order))
                .join()
                .filter(receipt -> receipt.missing().stream()
                        .map(Custodian::organisation)
                        .toList()
                        .equals(List.of(organisations)))
                .isPresent());
    }

    Bill read(int node, Hash commitment) {
        return node(node)
                .attachments()
                .read(commitment, id(OFFICER), "assessment", OFFICER)
                .as(Bill.class);
    }

    void openAuditor() {
        long height = node(TOWN).head().height();
        open(AUDITOR);
        until(() -> node(AUDITOR).head().height() >= height
                && node(AUDITOR).operations().peers().size()
                        == node(TOWN).operations().peers().size());
    }

    /** Restarts the custodians with their clocks advanced. */
    void later(Duration by, int... which) {
        cluster.stopAll();
        IntStream.of(which).forEach(node -> open(node, builder -> builder.clock(Clock.offset(Clock.systemUTC(), by))));
    }
}
