package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ProofRequest;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.MockSigner;

@Tag("slow")
class EventRelayTest {
    static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration MONTH = Duration.ofDays(30);

    private final RelayedLedger source = new RelayedLedger(new Outbox());
    private final RelayedLedger target = new RelayedLedger(new Letterbox());
    private final List<EventRelay> relays = new ArrayList<>();

    @AfterEach
    void close() {
        relays.forEach(EventRelay::close);
        source.close();
        target.close();
    }

    private EventRelay relay(int account) {
        EventRelay relay = EventRelay.from(
                "delft", () -> Optional.of(source.ledger), ledger -> ledger.account(MockSigner.numbered(account)));
        relays.add(relay);
        return relay;
    }

    private EventRelay start(int account) {
        EventRelay relay = relay(account).carry("outbox", Letterbox.Receive.class);
        relay.start(target.ledger);
        return relay;
    }

    private void register() {
        target.register(source, Duration.ZERO, MONTH);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private void awaitLetter(long number) {
        until(() -> target.countOf(number) > 0);
    }

    private static void awaitWarning(EventRelay relay, String words) {
        until(() -> relay.warnings().stream().anyMatch(warning -> warning.contains(words)));
    }

    private static long metric(EventRelay relay, String name) {
        return (long) relay.metrics().stream()
                .filter(series -> series.family().equals("tallystick_bridge_" + name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    /** Returns when a round has ended after the source's present head, so that its bookmark is written. */
    private static void awaitRest(EventRelay relay, long delivered) {
        until(() -> metric(relay, "delivered_total") == delivered
                && metric(relay, "lag_blocks") == 0
                && metric(relay, "trusted_until_seconds") > 0);
    }

    @Test
    void itWaitsForTheRegistrationAndThenCarriesWhatIsMeantForItsLedger() {
        source.send(target, 1);
        source.send(source, 2);
        EventRelay relay = start(1);
        awaitWarning(relay, "is not registered here");

        register();
        source.send(target, 3);

        awaitLetter(1);
        awaitLetter(3);
        awaitRest(relay, 2);
        until(() -> relay.warnings().isEmpty());
        assertThat(target.countOf(2)).isZero();
        assertThatIllegalStateException().isThrownBy(() -> relay.carry("outbox", Letterbox.Receive.class));
    }

    @Test
    void twoRelaysAndARestartDeliverEachEventOnce() {
        register();
        EventRelay first = start(1);
        start(2);
        source.send(target, LongStream.range(0, 40).toArray());
        awaitLetter(0);
        first.close();
        source.send(target, LongStream.range(40, 80).toArray());
        start(1);

        LongStream.range(0, 80).forEach(this::awaitLetter);

        assertThat(LongStream.range(0, 80).map(target::countOf)).containsOnly(1L);
    }

    @Test
    void anEventThatRevertsHoldsUpNoOtherAndOutlastsARestart() {
        register();
        source.send(target, -1, 1);
        EventRelay relay = start(1);
        awaitWarning(relay, "Unwelcome");
        source.send(target, 2);
        awaitRest(relay, 2);
        assertThat(metric(relay, "parked_events")).isOne();
        relay.close();

        target.call(new Letterbox.Relent());
        EventRelay restarted = start(1);

        awaitLetter(-1);
        until(() -> restarted.warnings().isEmpty());
    }

    /** Its copy of the event's record changes a value, so a negative letter never equals the proven one. */
    public static final class TidyInbox extends RecordContract {
        public record Sent(Hash destination, long number) implements Event {
            public Sent {
                number = Math.max(0, number);
            }
        }

        public record Receive(Proven<Sent> letter) implements Call<Void> {}

        public TidyInbox() {
            super("inbox", 1);
            voidCall(Receive.class, (call, context) -> context.bridge().accept(call.letter(), "delft", "outbox"));
        }
    }

    @Test
    void anEventThatTheTargetsRecordChangesHoldsUpNoOther() {
        try (RelayedLedger tidy = new RelayedLedger(new TidyInbox());
                EventRelay relay = relay(1).carry("outbox", TidyInbox.Receive.class)) {
            tidy.register(source, Duration.ZERO, MONTH);
            source.send(tidy, -1, 1);

            relay.start(tidy.ledger);

            awaitRest(relay, 1);
            awaitWarning(relay, "it proves something else");
            assertThat(metric(relay, "parked_events")).isOne();
        }
    }

    @Test
    void aStopParksNothingAndLosesNothing() {
        register();
        AccessContract.Veto veto = new AccessContract.Veto("inbox", "");
        target.decide(new AccessContract.Stop(
                veto,
                new AccessContract.Halt(
                        "", "leak", target.ledger.head().timestamp().plus(Duration.ofDays(1)))));
        source.send(target, 1, 2);
        EventRelay relay = start(1);
        awaitWarning(relay, "has been stopped");
        assertThat(metric(relay, "stalled")).isOne();
        assertThat(metric(relay, "parked_events")).isZero();

        target.decide(new AccessContract.Resume(veto));

        awaitRest(relay, 2);
    }

    @Test
    void itFollowsEpochsAndProvesOldEventsAlsoWhileTheNewestEpochHasNoBlock() {
        register();
        source.send(target, 1);
        source.endEpoch();
        source.send(target, 2);
        source.endEpoch();

        start(1);

        awaitLetter(1);
        awaitLetter(2);
        assertThat(target.client().latest().orElseThrow().endsEpoch()).isTrue();
        source.send(target, 3);
        awaitLetter(3);
        assertThat(target.client().epoch()).isEqualTo(2);
    }

    @Test
    void itRenewsTheTrustWithoutEventsAndWarnsWhileTheSourceHasNoBlock() {
        target.register(source, MONTH.minusDays(1), MONTH);
        EventRelay relay = relay(1);
        relay.start(target.ledger);
        awaitWarning(relay, "give it a heartbeat");

        source.send(source, 1);

        until(() -> relay.warnings().isEmpty());
        assertThat(target.client().trustedUntil()).isAfter(target.ledger.now().plus(MONTH.minusDays(1)));
    }

    @Test
    void itContinuesWhenTheSourceIsOpenedAgain() {
        register();
        EventRelay relay = start(1);
        source.send(target, 1);
        awaitRest(relay, 1);

        source.close();
        source.open();
        source.send(target, 2);

        awaitLetter(2);
    }

    @Test
    void itReportsAForkThatAnotherAccountHasFedToTheClient() {
        register();
        source.send(source, 1);
        Proof real = source.ledger.prove(ProofRequest.block(1)).join().resultOrThrow();
        BlockHeader header = real.attested();
        BlockHeader forged = new BlockHeader(
                header.chainId(),
                header.height(),
                header.parent(),
                header.timestamp(),
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                Hash.ZERO,
                header.stateRoot(),
                header.historyRoot(),
                header.configHash(),
                header.nextConfigHash(),
                header.engineFields());
        Bytes file = new Proof(List.of(), forged, real.certificate(), Optional.empty(), List.of()).toBytes();
        EventRelay relay = start(1);

        target.call(new BridgeContract.Update("delft", file));

        awaitWarning(relay, "is frozen");
        assertThat(target.client().frozen()).isTrue();
    }

    @Test
    void aWrongRouteIsNamedInHealth() {
        register();
        EventRelay noSuchCall = relay(1).carry("outbox", "inbox", "Relent");
        noSuchCall.start(target.ledger);

        awaitWarning(noSuchCall, "whose only field is a Proven");
    }
}
