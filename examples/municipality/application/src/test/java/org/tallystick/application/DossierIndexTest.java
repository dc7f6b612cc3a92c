package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Club.AcceptVendors;
import org.tallystick.application.Club.Locker;
import org.tallystick.application.Club.RegisterVendor;
import org.tallystick.application.Club.Vendor;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.internal.client.OperationSender;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** The index of dossiers when the node or its database has lost something. */
@Tag("slow")
class DossierIndexTest {
    private static final Locker LOCKER = new Locker(1, "boathouse", "Anna");

    private Club club;

    private Club newClub() {
        club = new Club((order, clerk) -> {});
        return club;
    }

    /** Both histories have as many changes, and their last ones are about the same version. */
    @Test
    void aDraftThatOnlyALostHistoryDiscardedIsFoundAgain(@TempDir Path directory) throws IOException {
        try (KitFixture fixture = new KitFixture(directory.resolve("club"), this::newClub, "club")) {
            fixture.open(UnaryOperator.identity());
            ApplicationClient anna = fixture.staff(0, "anna", "officer");
            ApplicationClient bram = fixture.staff(0, "bram", "officer");
            fixture.nonMember(0).call(new RegisterVendor("Bakker"));
            Hash order = anna.prepare(new AcceptVendors());
            Path backup = directory.resolve("backup");
            copy(fixture.stop(0), backup);

            fixture.start(0);
            club.asTask((kit, clerk) -> {
                drafts(kit).forEach(clerk::discard);
                assertThat(drafts(kit)).isEmpty();
            });
            Path node = fixture.stop(0);
            Files.move(node, directory.resolve("lost"));
            Files.move(backup, node);

            // The index misses the start of the new history, as when a node syncs it from its peers.
            fixture.database(place -> SqlProjection.embedded(directory.resolve("other database")))
                    .start(0);
            bram.approve(order);
            fixture.database(SqlProjection::embedded).start(0);
            club.asTask((kit, clerk) -> assertThat(kit.dossiers().search(Vendor.class, "bakker", 5))
                    .extracting(Version::value)
                    .containsExactly(new Vendor("Bakker")));
        }
    }

    @Test
    void termsThatACrashOfTheDatabaseHasLostAreFoundAgain(@TempDir Path directory) throws IOException, SQLException {
        try (KitFixture fixture = new KitFixture(directory.resolve("club"), this::newClub, "club")) {
            fixture.open(UnaryOperator.identity());
            fixture.nonMember(0).call(new RegisterVendor("Bakker"));
            club.asTask((kit, clerk) -> assertThat(drafts(kit)).hasSize(1));
            Path database = fixture.stop(0).resolveSibling("sql-0");
            try (Connection lists =
                            SqlProjection.embedded(database).dataSource().getConnection();
                    Statement statement = lists.createStatement()) {
                statement.execute("delete from kit_terms; checkpoint sync; shutdown immediately");
            }

            fixture.start(0);

            club.asTask((kit, clerk) -> assertThat(drafts(kit)).hasSize(1));
        }
    }

    @Test
    void aVersionThatNoCustodianHasIsReportedAndBlocksOnlyItsShelfUntilItIsErased(@TempDir Path directory)
            throws IOException {
        try (KitFixture fixture = new KitFixture(directory.resolve("club"), this::newClub, "club")) {
            fixture.open(UnaryOperator.identity());
            fixture.nonMember(0).call(new RegisterVendor("Bakker"));
            List<Path> copies = copiesOfOnlyAttachmentIn(directory.resolve("club"));
            fixture.nonMember(0).call(new RegisterVendor("Slager"));
            List<Version<Vendor>> filed = new ArrayList<>();
            club.asTask((kit, clerk) -> {
                filed.addAll(drafts(kit));
                clerk.file(Edit.create(LOCKER));
            });
            Version<Vendor> lost = filed.get(0);
            fixture.stop(0);
            for (Path file : copies) {
                byte[] corrupt = Files.readAllBytes(file);
                corrupt[corrupt.length - 1] ^= 1;
                Files.write(file, corrupt);
            }

            fixture.database(place -> SqlProjection.embedded(directory.resolve("empty database")))
                    .start(0);
            awaitHealth(fixture, "dossier " + lost.id() + ", which is the attachment " + lost.commitment());
            club.asTask((kit, clerk) -> {
                assertThat(lockers(kit)).as("on another shelf").containsExactly(LOCKER);
                assertThatThrownBy(() -> drafts(kit)).isInstanceOf(LedgerBusyException.class);
                assertThatThrownBy(() -> clerk.draft(Edit.create(lost.value())))
                        .as("its unique value")
                        .isInstanceOf(LedgerBusyException.class);
            });
            fixture.decide(List.of(new Erase(List.of(lost.commitment()))));

            club.asTask((kit, clerk) -> assertThat(drafts(kit)).containsExactly(filed.get(1)));
        }
    }

    @Test
    void aVersionThatAFaultyReleaseCouldNotReadIsNamedAndFoundAgain(@TempDir Path directory) {
        try (KitFixture fixture = new KitFixture(directory.resolve("club"), this::newClub, "club")) {
            fixture.open(UnaryOperator.identity());
            club.asTask((kit, clerk) -> clerk.file(Edit.create(LOCKER)));
            fixture.stop(0);

            Locker.REJECTED_ROOM.set(LOCKER.room());
            try {
                fixture.database(place -> SqlProjection.embedded(directory.resolve("empty database")))
                        .start(0);
                club.asTask((kit, clerk) -> assertThat(lockers(kit)).isEmpty());
                awaitHealth(fixture, "cannot be decoded as their kind");
                fixture.stop(0);
            } finally {
                Locker.REJECTED_ROOM.set("");
            }
            fixture.start(0);

            club.asTask((kit, clerk) -> assertThat(lockers(kit)).containsExactly(LOCKER));
        }
    }

    @Test
    void aVersionWhoseTermIsExtendedAfterARestoreIsFoundAgain(@TempDir Path directory) throws IOException {
        try (KitFixture fixture = new KitFixture(directory.resolve("club"), this::newClub, "club")) {
            fixture.open(mandate -> mandate.retainFor(1));
            List<Hash> filed = new ArrayList<>();
            club.asTask(
                    (kit, clerk) -> filed.add(clerk.file(Edit.create(LOCKER)).commitment()));
            Path backup = directory.resolve("backup");
            fixture.ledger(0).operations().backup(backup).join();
            fixture.restore(0, backup);
            fixture.advance(Duration.ofDays(2));

            fixture.database(place -> SqlProjection.embedded(directory.resolve("empty database")))
                    .start(0);
            awaitHealth(fixture, "holds back the erasures of club");
            club.asTask((kit, clerk) -> assertThat(lockers(kit)).isEmpty());
            fixture.decide(List.of(
                    new KeepUntil(filed.get(0), fixture.clock().instant().plus(Duration.ofDays(9)))));

            club.asTask((kit, clerk) -> assertThat(lockers(kit)).containsExactly(LOCKER));
        }
    }

    private static void awaitHealth(KitFixture fixture, String part) {
        KitFixture.await(part, () -> fixture.ledger(0).health().toString().contains(part));
    }

    private static List<Locker> lockers(Kit kit) {
        return OperationSender.until("an answer", () -> lookUp(kit)).stream()
                .map(Version::value)
                .toList();
    }

    /** Empty while the node is busy, as it can be just after its start. */
    private static Optional<List<Version<Locker>>> lookUp(Kit kit) {
        try {
            return Optional.of(kit.dossiers().lookup(Club.BY_DOOR, LOCKER.number()));
        } catch (LedgerBusyException e) {
            return Optional.empty();
        }
    }

    /** Returns the node's file and the mirror's. */
    private static List<Path> copiesOfOnlyAttachmentIn(Path cluster) throws IOException {
        try (Stream<Path> files = Files.walk(cluster)) {
            List<Path> attachments = files.filter(
                            file -> file.getFileName().toString().startsWith("data-"))
                    .toList();
            assertThat(attachments).hasSize(2);
            return attachments;
        }
    }

    private static List<Version<Vendor>> drafts(Kit kit) {
        return kit.dossiers().drafts(Vendor.class, 0, 5).versions();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
