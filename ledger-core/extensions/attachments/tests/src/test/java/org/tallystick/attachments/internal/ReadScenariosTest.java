package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments.Holding;
import org.tallystick.api.LedgerAttachments.OpenAttachment;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCustodians;

/** {@link AttachmentReader}, {@link AttachmentServer} and {@link SubjectAccess} on simulated nodes of a closed network. */
@Tag("slow")
class ReadScenariosTest extends CustodianScenarioFixture {

    ReadScenariosTest() {
        super(true);
    }

    private OpenAttachment open(int machine, Hash commitment, AccountId reader, Signer... keys) {
        return sim.await(
                sim.request(machine, ledger -> service(machine).readAsync(commitment, reader, "", List.of(keys))));
    }

    private List<Holding> about(int machine) {
        return sim.await(sim.request(machine, ledger -> service(machine).aboutAsync(sim.clerkId(), Optional.empty())));
    }

    @Test
    void aNodeThatIsNotACustodianReadsOnlyWithTheKeyOfAnEntitledReader() {
        Hash commitment = depositEverywhere(THREE_CHUNKS);
        Signer nonMember = MockSigner.numbered(99);

        assertThat(read(AUDITOR, commitment).name()).isEqualTo(CHILD);
        assertThatThrownBy(() -> open(AUDITOR, commitment, sim.clerkId()))
                .hasMessageContaining("needs the reader's keys");
        assertThatThrownBy(() -> open(AUDITOR, commitment, sim.clerkId(), nonMember))
                .hasMessageContainingAll(
                        "no custodian delivered", "v1: a node that is not a custodian needs the reader's keys");
        assertThatThrownBy(() -> open(TOWN, commitment, AccountCodec.idOf(nonMember.publicKey())))
                .hasMessageContaining("may not read");
    }

    @Test
    void aTicketExpiresByTheHostsClockWhileLedgerTimeIsAhead() {
        Duration hour = Duration.ofHours(1);
        setClocks(List.of(TOWN, NEIGHBOUR, ARCHIVE, AUDITOR), hour);
        Hash commitment = depositEverywhere(0);
        setClocks(List.of(TOWN, NEIGHBOUR, ARCHIVE, AUDITOR), Duration.ZERO);
        assertThat(cluster.machine(AUDITOR).ledger().now())
                .isAfter(Instant.ofEpochMilli(SimClock.EPOCH_MS).plus(hour));
        assertThat(read(AUDITOR, commitment).name()).isEqualTo(CHILD);

        setClocks(CUSTODIANS, ReadTicket.LIFETIME.multipliedBy(2));

        assertThatThrownBy(() -> read(AUDITOR, commitment)).hasMessageContaining("ticket has expired");
    }

    private void setClocks(List<Integer> machines, Duration ahead) {
        machines.forEach(machine -> cluster.machine(machine).clock().setOffset(ahead.toMillis()));
        pass(Duration.ofSeconds(30));
    }

    @Test
    void aCustodianWithACorruptCopyReadsAnothersWithoutKeysAndFetchesIt() {
        Hash commitment = depositEverywhere(0);
        sim.on(ARCHIVE).volume().corrupt(commitment);
        assertThat(open(ARCHIVE, commitment, sim.clerkId())
                        .as(SimCustodians.SimDocument.class)
                        .name())
                .isEqualTo(CHILD);
        until(() -> holds(ARCHIVE, commitment));
    }

    @Test
    void anOpenAttachmentGivesNothingAfterItsErasure() throws IOException {
        Hash commitment = depositEverywhere(THREE_CHUNKS);
        OpenAttachment local = open(TOWN, commitment, sim.clerkId());
        OpenAttachment remote = open(AUDITOR, commitment, sim.clerkId(), sim.clerk());
        InputStream scan = local.as(SimCustodians.SimDocument.class).scan().open();
        pass(Duration.ofSeconds(2));
        assertThat(remote.disclose("name").isOf(commitment)).isTrue();
        assertThatThrownBy(() -> local.disclose("scan")).hasMessageContaining("no field scan that can be shown alone");
        assertThat(scan.read()).isNotNegative();

        erase(commitment);
        until(this::haveOneHead);

        assertThatThrownBy(scan::readAllBytes).hasMessageContaining("erased by order 1");
        assertThatThrownBy(remote::parts).hasMessageContaining("erased by order 1");
    }

    @Test
    void aPersonSeesTheReadingsAtAllCustodiansThatAnswer() {
        Hash commitment = depositEverywhere(0);
        read(NEIGHBOUR, commitment);
        LocalDate today =
                LocalDate.ofInstant(cluster.machine(NEIGHBOUR).ledger().now(), ZoneOffset.UTC);
        List<Reading> logged = service(NEIGHBOUR).readings(today);
        assertThat(logged).extracting(Reading::reader).containsExactly(sim.clerkId());
        cluster.crash(ARCHIVE);

        Holding holding = about(TOWN).get(0);
        assertThat(holding.readings()).isEqualTo(logged);
        assertThat(holding.unanswered()).extracting(Custodian::organisation).containsExactly("v2");
        assertThat(about(AUDITOR).get(0).unanswered())
                .as("only custodians are notified")
                .hasSize(3);
    }

    @Test
    void aClosedNodeFailsWhatIsInFlightAndAllThatFollows() {
        Hash commitment = depositEverywhere(0);
        AttachmentService service = service(TOWN);
        CompletableFuture<Hash> inFlight = sim.deposit(TOWN, SimCustodians.SimDocument.of(CHILD, 0));
        service.close();

        assertThatThrownBy(() -> sim.await(inFlight)).hasCauseInstanceOf(LedgerClosedException.class);
        assertThatThrownBy(() -> service.read(commitment, sim.clerkId(), "")).isInstanceOf(LedgerClosedException.class);
        assertThatThrownBy(() -> deposit(0)).hasCauseInstanceOf(LedgerClosedException.class);
    }
}
