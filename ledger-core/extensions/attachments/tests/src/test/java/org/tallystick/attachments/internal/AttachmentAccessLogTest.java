package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.attachments.internal.AccessLogIndex.StoredLine;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.testkit.store.InMemoryAttachments;

class AttachmentAccessLogTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Hash BILL = Sha256.hash(Bytes.utf8("bill"));
    private static final Hash OTHER = Sha256.hash(Bytes.utf8("other"));

    private final InMemoryAttachments volume = new InMemoryAttachments();
    private Instant now = START;
    private VolumeQuotas shares;
    private AttachmentAccessLog log;

    @BeforeEach
    void start() throws IOException {
        Map<String, Long> found = volume.open();
        shares = new VolumeQuotas(volume);
        shares.reserveFor(List.of("town", "hostile"));
        VolumeMarker marker = new VolumeMarker(volume, found, VolumeMarkerRecord.NONE);
        log = new AttachmentAccessLog(volume, found, marker, shares, AttachmentAccessLog.MAX_LINES_PER_DAY, () -> now);
        log.initialize();
    }

    private void read(Hash commitment, String purpose, String payer) throws IOException {
        log.add(entry(commitment, new AccountId(Hash.ZERO)), new AccountId(OTHER), purpose, payer);
    }

    private void readOwn(String person, int attachments) throws IOException {
        AccountId subject = new AccountId(Sha256.hash(Bytes.utf8(person)));
        for (int number = 0; number < attachments; number++) {
            log.add(entry(Sha256.hash(Bytes.utf8(person + number)), subject), subject, "", "town");
        }
    }

    private Registration entry(Hash commitment, AccountId subject) {
        DepositTerms terms = new DepositTerms("Bill", new DataClass("a", "b"), subject, subject, Optional.empty(), now);
        return new Registration(
                commitment, terms, START, now, List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    private void flood(int lines) throws IOException {
        for (int line = 0; line < lines; line++) {
            read(OTHER, "purpose " + line, "hostile");
        }
    }

    private List<String> purposes(Hash... commitments) throws IOException {
        return AttachmentAccessLog.split(log.about(Set.of(commitments)))
                .flatMap(AttachmentAccessLog::parse)
                .map(Reading::purpose)
                .toList();
    }

    private String today() {
        return "log-" + AttachmentsContract.dayOf(now);
    }

    private void nextDay() {
        now = now.plus(Duration.ofDays(1));
    }

    @Test
    void readingsTakeCapacityInTheirOrganisationsShareUntilTheyExpire() throws IOException {
        volume.capacity.set(240_000);
        assertThatThrownBy(() -> flood(2_000)).hasMessageContaining("hostile has used up its quota");
        assertThat(log.linesOf(AttachmentsContract.dayOf(now)))
                .isGreaterThan(AttachmentAccessLog.GUARANTEED_LINES_PER_DAY);
        nextDay();
        read(BILL, "assessment", "town");

        start();
        assertThatThrownBy(() -> shares.requireCapacity("hostile", 0, 1_000)).hasMessageContaining("its quota");
        shares.requireCapacity("town", 0, 50_000);
        read(OTHER, "an assured one", "hostile");

        log.removeOld(now.plus(Duration.ofDays(731)));
        shares.requireCapacity("hostile", 0, 150_000);
        assertThat(purposes(BILL, OTHER)).containsExactly("assessment", "an assured one");
    }

    @Test
    void onePersonWhoReadsWithoutEndLeavesLinesToTheOthers() throws IOException {
        Map<String, Long> found = volume.open();
        log = new AttachmentAccessLog(
                volume, found, new VolumeMarker(volume, found, VolumeMarkerRecord.NONE), shares, 900, () -> now);
        assertThatThrownBy(() -> readOwn("greedy", 900)).hasMessageContaining("used up");

        readOwn("modest", 20);

        nextDay();
        readOwn("greedy", 300);
    }

    @Test
    void neitherAQuestionNorAStartReadsTheDaysOfAnotherAttachment() throws IOException {
        read(BILL, "assessment", "town");
        nextDay();
        flood(AttachmentAccessLog.MAX_RESPONSE_LINES + 1);
        String flooded = today();
        nextDay();
        read(BILL, "appeal", "town");
        assertThat(purposes(OTHER))
                .hasSize(AttachmentAccessLog.MAX_RESPONSE_LINES)
                .startsWith("purpose 1");
        assertThat(AttachmentAccessLog.isComplete(log.about(Set.of(OTHER)), START))
                .isFalse();

        Map<String, Long> found = volume.open();
        volume.files.remove(flooded); // reading it would throw
        VolumeMarker marker = new VolumeMarker(volume, found, VolumeMarkerRecord.NONE);
        log = new AttachmentAccessLog(volume, found, marker, shares, AttachmentAccessLog.MAX_LINES_PER_DAY, () -> now);
        assertThat(purposes(BILL)).containsExactly("assessment", "appeal");
        assertThat(AttachmentAccessLog.isComplete(log.about(Set.of(BILL)), START))
                .isTrue();
    }

    @Test
    void aSummaryThatIsAbsentOrCorruptAndALineThatIsTornHideNoReading() throws IOException {
        read(BILL, "assessment", "town");
        nextDay();
        read(BILL, "appeal", "town");
        byte[] torn = Arrays.copyOf(volume.files.get(today()), 2 * StoredLine.SIZE);
        System.arraycopy(BILL.toArray(), 0, torn, StoredLine.SIZE, Hash.SIZE);
        volume.files.put(today(), torn);
        volume.files.get(AccessLogIndex.FILE)[Long.BYTES] ^= 1;
        start();
        assertThat(purposes(BILL)).containsExactly("assessment", "appeal");

        volume.files.remove(AccessLogIndex.FILE);
        start();
        assertThat(purposes(BILL)).containsExactly("assessment", "appeal");
    }

    @Test
    void neitherAnOldDayThatIsPutBackNorAClockThatGoesBackHidesAReading() throws IOException {
        read(BILL, "expired", "town");
        String firstDay = today();
        byte[] backup = volume.files.get(firstDay);
        now = now.plus(Duration.ofDays(800));
        read(BILL, "assessment", "town");
        now = now.minus(Duration.ofDays(1));
        read(BILL, "appeal", "town");
        log.removeOld(now);
        volume.files.put(firstDay, backup);

        start();
        assertThat(purposes(BILL)).containsExactly("expired", "assessment", "appeal");
    }

    @Test
    void aCorruptLineMakesTheResponseIncomplete() throws IOException {
        read(BILL, "assessment", "town");
        read(BILL, "appeal", "town");
        volume.files.get(today())[0] ^= 1;
        assertThat(AttachmentAccessLog.isComplete(log.about(Set.of(BILL)), START))
                .isFalse();
    }
}
