package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.examples.claims.SoleCustodianFixture.eventually;
import static org.tallystick.examples.claims.SoleCustodianFixture.filesOf;
import static org.tallystick.examples.claims.SoleCustodianFixture.lossCodeIn;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.model.Hash;

/** A sole validator's clock was ahead for one write, so ledger time stays ahead. */
@Timeout(300)
class AttachmentClockJumpIT {
    private static final Duration TEN_YEARS = Duration.ofDays(3_653);

    @TempDir
    private Path directory;

    private SoleCustodianFixture node;

    @BeforeEach
    void start() throws IOException {
        node = new SoleCustodianFixture(directory);
        node.open(builder -> builder.development(true));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void jumpForOneWrite(Duration error) {
        Instant before = node.ledger.head().timestamp();
        node.clock.setAhead(error);
        node.ledger.log("orders").append("one write").join();
        node.clock.setAhead(Duration.ZERO);
        assertThat(node.ledger.head().timestamp()).isAfter(before.plus(error).minusSeconds(60));
    }

    /** Any account may send this call, and it goes by ledger time. */
    private void expire() {
        node.ledger.account().call(new Expire("town")).join();
    }

    @Test
    void aRetentionPeriodEndsByTheCorrectedClock() {
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");
        assertThat(node.read(bill)).isEqualTo("Saartje");
        LocalDate day = LocalDate.now(ZoneOffset.UTC);

        jumpForOneWrite(TEN_YEARS);

        node.awaitFinding("holds back erasures of town");
        assertThat(node.read(bill)).isEqualTo("Saartje");
        assertThat(Stream.of(day.minusDays(1), day).map(node.ledger.attachments()::readings))
                .anyMatch(readings -> !readings.isEmpty());

        node.clock.setAhead(Duration.ofDays(31));
        eventually().until(() -> filesOf(bill, node.home).isEmpty());
    }

    @Test
    void whatIsDueDoesNotTakeAlongWhatIsNot() {
        node.defineClass(1, 0);
        node.deposit("Daan");
        node.setClass(30, 0);
        Hash bill = node.deposit("Saartje");
        jumpForOneWrite(TEN_YEARS);

        node.clock.setAhead(Duration.ofDays(2));

        node.awaitFinding("holds back erasures of town");
        eventually().during(Duration.ofSeconds(8)).until(() -> node.read(bill).equals("Saartje"));
    }

    @Test
    void anOrderThatIsEarlyDestroysNothingAndABackupMakesItReadableAgain() throws IOException {
        node.defineClass(7, 72);
        Hash ordered = node.deposit("Daan");
        Hash expired = node.deposit("Saartje");
        long order = node.erase(ordered);
        node.backUp();
        jumpForOneWrite(Duration.ofDays(30));
        expire();
        expire();

        node.awaitFinding("erasure of 2 attachments");
        node.open(builder -> builder.development(true));
        node.awaitFinding("erasure of 2 attachments");
        assertThat(node.receipt(order).missing()).hasSize(1);

        node.restoreBlocks();
        String code = lossCodeIn(catchThrowable(() -> node.open(builder -> builder.development(true)))
                .getMessage());
        node.open(builder -> builder.development(true).setting("declare-loss", code));
        assertThat(node.read(ordered)).isEqualTo("Daan");
        assertThat(node.read(expired)).isEqualTo("Saartje");
    }

    @Test
    void anEarlyOrderDelaysNoOtherErasureAndTheOperatorCanReleaseIt() {
        node.defineClass(7, 0);
        Hash expired = node.deposit("Saartje");
        jumpForOneWrite(TEN_YEARS);
        expire();
        Hash later = node.deposit("Daan");
        long order = node.erase(later);

        eventually().until(() -> filesOf(later, node.home).isEmpty());
        String code = lossCodeIn(node.awaitFinding("erasure of 1 attachments"));
        assertThat(filesOf(expired, node.home)).hasSize(1);

        node.open(builder -> builder.development(true).setting("declare-loss", code));
        eventually().until(() -> node.receipt(order).isComplete());
        assertThat(filesOf(expired, node.home)).isEmpty();
    }
}
