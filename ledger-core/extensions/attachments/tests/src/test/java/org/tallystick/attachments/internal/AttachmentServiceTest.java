package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Projection;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.store.InMemoryAttachments;

/** One node's attachments on a {@link ScriptedLink}: a projection that lags, a chain that is replaced, and peers that lie. */
class AttachmentServiceTest {

    private static final Duration SOME_HEARTBEATS = Duration.ofSeconds(3);
    private static final NodeId SELF = new NodeId(ScriptedLink.SELF.publicKey());
    private static final NodeId CUSTODIAN = new NodeId(ScriptedLink.OTHER_CUSTODIAN.publicKey());
    private static final NodeId NON_MEMBER = new NodeId(MockSigner.numbered(3).publicKey());

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private final InMemoryAttachments disk = new InMemoryAttachments();
    private final List<ErasureOrder> told = new ArrayList<>();
    private AttachmentService service;

    private AttachmentService open() {
        CustodianOptions options = new CustodianOptions(Set.of(), Duration.ofDays(1), Set.of(), List.of(told::add));
        CustodianSetup setup =
                new CustodianSetup(disk, disk, ScriptedLink.SELF, SaltSource.SECURE, options, Optional.empty(), false);
        return AttachmentService.open(setup, link, time.nodeRuntime(), new MockVerifier());
    }

    @BeforeEach
    void start() {
        service = open();
        service.start(null);
        time.pass(SOME_HEARTBEATS);
    }

    @Test
    void aFinalBlockStartsTheErasureWithoutAHeartbeat() {
        time.pass(Duration.ofMillis(300));
        link.order(ScriptedLink.TOWN);
        service.onFinalBlocks();
        time.pass(Duration.ofMillis(200));
        assertThat(link.confirmed()).isOne();
    }

    @Test
    void anOrderThatDoesNotNameTheNodeReachesItsHostAndCostsNoCall() {
        ErasureOrder order = link.order(ScriptedLink.ARCHIVE);
        time.pass(SOME_HEARTBEATS);
        assertThat(told).containsExactly(order);
        assertThat(link.calls).noneMatch(Confirm.class::isInstance);
    }

    @Test
    void theNodeConfirmsOnlyAsFarAsItsProjectionHasErasedAndNotWithoutATableThatItHad() {
        link.projection = Optional.of(new Projection.Erased(-1, Set.of()));
        ErasureOrder first = link.order(ScriptedLink.TOWN);
        link.order(ScriptedLink.TOWN);
        time.pass(SOME_HEARTBEATS);
        assertThat(link.confirmed()).isZero();

        link.projection = Optional.of(new Projection.Erased(first.height(), Set.of("the table claims")));
        time.pass(SOME_HEARTBEATS);
        assertThat(link.confirmed()).isOne();

        link.projection = Optional.of(new Projection.Erased(Long.MAX_VALUE, Set.of()));
        time.pass(SOME_HEARTBEATS);
        assertThat(link.confirmed()).isOne();
        assertThat(service.warnings()).singleElement().asString().contains("the table claims", "declare-loss=");
    }

    @Test
    void afterItsChainIsReplacedTheNodeChecksInAndCarriesOutTheNewOrderOfAnOldTurn() {
        ErasureOrder lost = link.order(ScriptedLink.TOWN);
        time.pass(SOME_HEARTBEATS);
        link.calls.clear();

        link.loseHistory();
        ErasureOrder ofNewHistory = link.order(ScriptedLink.TOWN);
        time.pass(SOME_HEARTBEATS);

        assertThat(told).containsExactly(lost, ofNewHistory);
        assertThat(link.calls).hasExactlyElementsOfTypes(CheckIn.class, Confirm.class);
        assertThat(link.calls).endsWith(new Confirm(1, ofNewHistory.turnHash()));
    }

    @Test
    void aNodeWithoutTheVolumeThatItHadDoesNotOpen() {
        service.close();
        disk.files.clear();
        assertThatThrownBy(this::open)
                .isInstanceOfSatisfying(
                        StorageException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(StorageException.Kind.LOST));
    }

    private SealedChannel channelOf(NodeId peer) {
        return new SealedChannel(
                (to, payload) -> {
                    service.received(peer, payload);
                    return true;
                },
                node -> 0,
                time.runtime(),
                link.chainId());
    }

    /** Sends a request as a peer, and returns why the node has denied it. */
    private String denialOf(NodeId peer, Bytes request) {
        SealedChannel channel = channelOf(peer);
        CompletableFuture<Bytes> answer = channel.request(SELF, request, Duration.ofMinutes(1));
        time.pass(Duration.ofSeconds(10));
        while (!link.sent.isEmpty()) {
            channel.received(SELF, link.sent.remove());
        }
        time.passMoment();
        return SimulatedTime.failureOf(answer).getMessage();
    }

    private static DepositTerms termsValidFor(Duration time) {
        AccountId parent = new AccountId(Hash.ZERO);
        return new DepositTerms(
                "Bill", ScriptedLink.BENEFITS, parent, parent, Optional.empty(), ScriptedLink.NOW.plus(time));
    }

    private static Bytes offerValidFor(Duration time) {
        return PeerRequestCodec.encode(new PeerRequest.Offer(new Deposit(termsValidFor(time), Hash.ZERO, List.of())));
    }

    @Test
    void theNodeSignsNoOfferOfAnUnknownPeerOfAWrongTimeOrWithoutItsBytes() {
        Bytes timely = offerValidFor(AttachmentsContract.DEPOSIT_TTL);
        assertThat(denialOf(NON_MEMBER, timely)).contains("is not a custodian");
        assertThat(denialOf(CUSTODIAN, offerValidFor(Duration.ofSeconds(-1)))).contains("clocks differ");
        assertThat(denialOf(CUSTODIAN, offerValidFor(Duration.ofHours(1)))).contains("clocks differ");
        assertThat(denialOf(CUSTODIAN, timely)).isEqualTo("the request timed out");
        assertThat(service.usage().count()).isZero();
    }

    @Test
    void theNodeDeniesWhatIsMalformedTooLargeOrAboutAnAttachmentThatWasNotOffered() {
        assertThat(denialOf(CUSTODIAN, Bytes.fromHex("09"))).isEqualTo("unknown request 9");
        assertThat(denialOf(CUSTODIAN, Bytes.wrap(new byte[5_000]))).contains("too large");
        assertThat(denialOf(CUSTODIAN, PeerRequestCodec.encode(new PeerRequest.CopyChunk(Hash.ZERO, 0))))
                .contains("not its custodian");
        assertThat(denialOf(CUSTODIAN, PeerRequestCodec.encode(new PeerRequest.Readings(List.of(Hash.ZERO)))))
                .contains("not its custodian");
    }

    /** The other custodian, which offers one attachment and serves its chunks. */
    private final class Offerer {
        final List<Integer> served = new ArrayList<>();
        Consumer<Bytes> beforeOffer = offer -> {};
        private final ByteArrayOutputStream plain = new ByteArrayOutputStream();
        private final SealedChannel channel = channelOf(CUSTODIAN);

        CompletableFuture<Bytes> offer(int chunks) throws IOException, MalformedException {
            DepositTerms terms = termsValidFor(AttachmentsContract.DEPOSIT_TTL);
            Part scan = new Part("scan", true, Blob.of(Bytes.wrap(new byte[chunks * Chunk.SIZE])));
            Hash root = AttachmentContent.write(terms.hash(), List.of(scan), SaltSource.SECURE, plain)
                    .root();
            Bytes offer = PeerRequestCodec.encode(new PeerRequest.Offer(new Deposit(terms, root, List.of())));
            beforeOffer.accept(offer);
            CompletableFuture<Bytes> signature = channel.request(SELF, offer, Duration.ofMinutes(1));
            while (!signature.isDone()) {
                Optional<SealedChannel.IncomingRequest> asked =
                        Optional.ofNullable(link.sent.poll()).flatMap(message -> channel.received(SELF, message));
                if (asked.isPresent()) {
                    serve(asked.get());
                }
                time.passMoment();
            }
            return signature;
        }

        private void serve(SealedChannel.IncomingRequest asked) throws MalformedException {
            int index = ((PeerRequest.CopyChunk) PeerRequestCodec.decode(asked.body())).index();
            served.add(index);
            int from = (index == Chunk.LAST ? Chunk.countFor(plain.size()) - 1 : index) * Chunk.SIZE;
            byte[] bytes = Arrays.copyOfRange(plain.toByteArray(), from, Math.min(from + Chunk.SIZE, plain.size()));
            channel.respond(asked, PeerRequestCodec.encodeChunk(new Chunk(plain.size(), bytes)));
        }
    }

    @Test
    void aCustodianThatPassesAnOfferOnFirstAndStallsDoesNotMakeTheDepositFail() throws Exception {
        link.custodians.add(new Custodian(NON_MEMBER.key(), "village", Optional.empty()));
        Offerer honest = new Offerer();
        honest.beforeOffer = offer -> {
            CompletableFuture<Bytes> stalled = channelOf(NON_MEMBER).request(SELF, offer, Duration.ofMinutes(1));
            time.pass(Duration.ofMillis(100));
            assertThat(stalled).isNotDone();
            link.sent.clear(); // the request for its first chunk
        };

        assertThat(honest.offer(1)).isCompleted();
        assertThat(service.usage().count()).isOne();
    }

    /** A quarter of the volume is reserved for the town; the other custodian may use the rest. */
    private void leaveCapacityFor(int chunks) {
        disk.capacity.addAndGet((long) chunks * Chunk.SIZE * 4 / 3 - disk.freeBytes());
    }

    @Test
    void aCopyThatCannotFitBesideItsScratchFileIsDeniedBeforeItsFieldsAreFetched() throws Exception {
        int chunks = ChunkSpool.CHUNKS_IN_MEMORY + 1;
        leaveCapacityFor(chunks + 2);
        Offerer custodian = new Offerer();

        assertThat(SimulatedTime.failureOf(custodian.offer(chunks)))
                .hasMessageContaining("archive has used up its quota");

        assertThat(custodian.served).doesNotContain(0);
    }

    @Test
    void aCopyThatJustFitsIsStoredAndLeavesNoScratchFile() throws Exception {
        int chunks = ChunkSpool.CHUNKS_IN_MEMORY + 1;
        leaveCapacityFor(chunks + ChunkSpool.CHUNKS_IN_MEMORY + 1);

        assertThat(new Offerer().offer(chunks)).isCompleted();

        assertThat(service.usage().count()).isOne();
        assertThat(disk.files.keySet()).noneMatch(name -> name.startsWith(ChunkSpool.PREFIX));
    }

    private void loseTheEntryOfAnOldFile() throws Exception {
        assertThat(new Offerer().offer(1)).isCompleted();
        link.loseHistory();
        link.clock = ScriptedLink.NOW.plus(Duration.ofDays(1));
        link.blockTime = link.clock;
    }

    @Test
    void afterASetbackFilesWithoutAnEntryAreReportedForAnHourAndOnlyThenDestroyed() throws Exception {
        loseTheEntryOfAnOldFile();

        time.pass(Duration.ofMinutes(59));
        assertThat(service.usage().count()).isOne();
        assertThat(service.warnings()).singleElement().asString().contains("1 of", "restore a later backup");

        time.pass(Duration.ofMinutes(2));
        assertThat(service.usage().count()).isZero();
        assertThat(service.warnings()).isEmpty();
    }

    @Test
    void aNodeThatNoClassNamesAnyMoreReportsItsFilesAndItsHourStartsWhenOneDoes() throws Exception {
        loseTheEntryOfAnOldFile();
        link.isInvited = false;

        time.pass(Duration.ofMinutes(61));
        assertThat(service.warnings()).singleElement().asString().contains("No class", "has 1 attachments");

        link.invite();
        time.pass(Duration.ofMinutes(1));
        assertThat(service.warnings()).singleElement().asString().contains("within an hour");
    }

    private void restartWithAnErasureDue() {
        service.close();
        link.due = List.of("town");
        start();
    }

    private void assertThatTheErasureWaitsForAnHour(String... earlierWarnings) {
        time.pass(Duration.ofMinutes(59));
        assertThat(link.calls).noneMatch(Expire.class::isInstance);
        List<String> warnings = service.warnings();
        assertThat(warnings)
                .hasSize(earlierWarnings.length + 1)
                .last()
                .asString()
                .contains("erasures of town", "SetHold");
        for (int i = 0; i < earlierWarnings.length; i++) {
            assertThat(warnings.get(i)).contains(earlierWarnings[i]);
        }

        time.pass(Duration.ofSeconds(65));
        assertThat(link.calls).contains(new Expire("town"));
        assertThat(service.warnings()).isEmpty();
    }

    @Test
    void afterARestoreAnErasureThatIsDueWaitsSinceItsCancellationMayBeLost() throws Exception {
        assertThat(new Offerer().offer(1)).isCompleted();
        link.isStoreUnused = true;

        restartWithAnErasureDue();

        assertThatTheErasureWaitsForAnHour();
    }

    @Test
    void itAlsoWaitsWhenTheChainIsReplacedWhileTheNodeRuns() {
        link.loseHistory();
        link.due = List.of("town");

        assertThatTheErasureWaitsForAnHour();
    }

    @Test
    void itAlsoWaitsOnAnOlderCopyOfTheBlocks() throws Exception {
        assertThat(new Offerer().offer(1)).isCompleted();
        time.pass(SOME_HEARTBEATS);
        link.loseHistory();
        link.clock = ScriptedLink.NOW.plus(Duration.ofDays(1));
        link.blockTime = link.clock;

        restartWithAnErasureDue();

        assertThatTheErasureWaitsForAnHour("does not name 1");
    }

    @Test
    void itAlsoWaitsAtACustodianWithoutFilesSinceItsCallErasesThoseOfAllOthers() {
        link.isStoreUnused = true;

        restartWithAnErasureDue();

        assertThatTheErasureWaitsForAnHour();
    }

    private void restoreALedgerThatMakesNoBlocks() throws Exception {
        assertThat(new Offerer().offer(1)).isCompleted();
        link.isStoreUnused = true;
        link.isStalled = true;
        restartWithAnErasureDue();
    }

    @Test
    @Tag("slow")
    void theHourStartsOnlyWhenTheRestoredLedgerTakesCalls() throws Exception {
        restoreALedgerThatMakesNoBlocks();
        time.pass(Duration.ofMinutes(61));

        link.isStalled = false;

        assertThatTheErasureWaitsForAnHour();
    }

    @Test
    void aRestartBeforeThatDoesNotEndTheWait() throws Exception {
        restoreALedgerThatMakesNoBlocks();
        link.isStalled = false;

        restartWithAnErasureDue();

        assertThatTheErasureWaitsForAnHour();
    }

    @Test
    @Tag("slow")
    void theHourOfFilesWithoutAnEntryStartsOnlyThenToo() throws Exception {
        loseTheEntryOfAnOldFile();
        link.isStalled = true;
        time.pass(Duration.ofMinutes(61));

        link.isStalled = false;
        time.pass(Duration.ofMinutes(59));

        assertThat(service.usage().count()).isOne();
        assertThat(service.warnings()).singleElement().asString().contains("1 of", "restore a later backup");
    }

    @Test
    void anOrdinaryRestartDelaysNoErasure() throws Exception {
        assertThat(new Offerer().offer(1)).isCompleted();

        restartWithAnErasureDue();

        assertThat(link.calls).contains(new Expire("town"));
    }
}
