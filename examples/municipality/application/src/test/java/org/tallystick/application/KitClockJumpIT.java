package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.OneOrganisationTest.assertRejected;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Club.DraftFellows;
import org.tallystick.application.Club.Fellow;
import org.tallystick.application.Club.FellowNumbered;
import org.tallystick.application.Club.Knock;
import org.tallystick.application.Club.LeaveRemark;
import org.tallystick.application.Club.MyRemarks;
import org.tallystick.application.DossierContract.JournalEntryOf;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.internal.ResidentSessionTable;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** A sole validator's clock is a month ahead for one write, and is then corrected. */
class KitClockJumpIT {
    private static final Duration MONTH = Duration.ofDays(30);

    private final Club club = new Club((order, clerk) -> {});
    private KitFixture fixture;
    private ApplicationClient anna;

    @BeforeEach
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, () -> club, "club");
        fixture.open(mandate -> mandate);
        anna = fixture.staff(0, "anna", "officer");
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void writeAMonthAhead() {
        fixture.advance(MONTH);
        fixture.appoint(0, fixture.nonMember(0).account());
        fixture.advance(MONTH.negated());
    }

    private static LeaveRemark remark(String text) {
        return new LeaveRemark(text, Optional.empty());
    }

    private Hash prepare(String number) {
        return anna.prepare(new DraftFellows(List.of(new Fellow(number, "Bea", "NL00"))));
    }

    @Test
    void oldAndNewClientsWriteAtOnce() {
        ApplicationClient bram = fixture.staff(0, "bram", "officer");
        ApplicationClient visitor = fixture.nonMember(0);
        visitor.call(remark("before"));
        bram.call(new Knock());
        SignedWrite stale = anna.sign(new Knock());

        writeAMonthAhead();

        visitor.call(remark("after"));
        fixture.nonMember(0).call(remark("new"));
        assertThat(visitor.call(new MyRemarks())).containsExactlyInAnyOrder("before", "after");
        assertRejected("RequestExpired", () -> anna.send(new Knock(), stale));
        anna.send(new Knock(), anna.sign(new Knock()));
        assertThat(bram.approve(prepare("1")).state()).isEqualTo(Orders.Standing.DONE);
    }

    @Test
    void aRepeatedReadIsJournalledAgainAfterTenMinutes() {
        fixture.staff(0, "bram", "officer").approve(prepare("1"));
        writeAMonthAhead();
        anna.call(new FellowNumbered("1"));
        anna.call(new FellowNumbered("1"));
        assertThat(journalledReads()).isOne();

        fixture.advance(Duration.ofMinutes(11));
        anna.call(new FellowNumbered("1"));

        assertThat(journalledReads()).isEqualTo(2);
    }

    private long journalledReads() {
        return LongStream.range(0, 20)
                .mapToObj(number -> fixture.ledger(0)
                        .query(new JournalEntryOf(new Numbered("club", number)))
                        .join())
                .flatMap(Optional::stream)
                .filter(entry -> entry.operation().equals("FellowNumbered"))
                .count();
    }

    @Test
    void aResidentsSessionEndsWhenItIsIdle() {
        writeAMonthAhead();
        AccountId key = fixture.nonMember(0).account();
        club.asTask((kit, clerk) -> ((ResidentSessionTable) kit.residents())
                .start(key, "999990019", Duration.ofMinutes(15), Duration.ofHours(1)));

        fixture.advance(Duration.ofMinutes(16));

        club.asTask((kit, clerk) -> assertThat(kit.residents().signedIn(key)).isEmpty());
    }
}
