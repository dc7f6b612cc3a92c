package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.books.SampleParcels.assertFault;
import static org.tallystick.examples.municipality.books.SampleParcels.key;
import static org.tallystick.examples.municipality.books.SampleParcels.numbered;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.examples.municipality.books.FinanceLink.Answer;
import org.tallystick.examples.municipality.books.FinanceLinkException.Kind;
import org.tallystick.examples.municipality.books.FinanceReport.Booked;
import org.tallystick.examples.municipality.books.FinanceReport.Malformed;
import org.tallystick.examples.municipality.books.FinanceReport.Paid;
import org.tallystick.examples.municipality.books.FolderFinanceLink.DeliveryStage;

class FolderFinanceLinkTest {
    private static final Instant NOW = Instant.parse("2027-03-05T10:00:00Z");
    private static final String BOOKED = "{\"kind\":\"booked\",\"reference\":\"F-1\"}";

    @TempDir
    Path root;

    private Path folder;
    private final List<String> taken = new ArrayList<>();

    @BeforeEach
    void mount() throws IOException {
        folder = root.resolve("share");
        Files.createDirectories(folder.resolve("outgoing"));
        Files.createDirectories(folder.resolve("incoming"));
    }

    private FolderFinanceLink link() {
        return link(moment -> {});
    }

    private FolderFinanceLink link(Consumer<DeliveryStage> observer) {
        return new FolderFinanceLink(folder, () -> NOW, observer);
    }

    private void crashAt(DeliveryStage crash) {
        FolderFinanceLink dying = link(moment -> {
            if (moment == crash) {
                throw new IllegalStateException("crash");
            }
        });
        assertThatThrownBy(() -> dying.deliver(numbered(1))).hasMessage("crash");
    }

    /** A receiver that takes away all it sees, which must be whole. */
    private void consume() throws IOException {
        try (Stream<Path> parcels = Files.list(folder.resolve("outgoing"))) {
            for (Path parcel : parcels.toList()) {
                assertThat(parcel.resolve("invoice.xml")).hasContent("<Invoice>1</Invoice>");
                taken.add(LinkJson.text(LinkJson.read(Files.readAllBytes(parcel.resolve("entry.json"))), "key"));
                Files.move(parcel, root.resolve("taken-" + taken.size()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(DeliveryStage.class)
    void afterACrashAReceiverThatTakesFilesAwayGetsTheParcelOnceAndWhole(DeliveryStage crash) throws Exception {
        crashAt(crash);
        for (int restart = 0; restart < 2; restart++) {
            consume();
            assertThat(link().deliver(numbered(1))).isEmpty();
        }
        consume();
        assertThat(taken).containsExactly(key(1));
    }

    /** The standalone node's umask restricts new files to the node's own user. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theGroupOfOutgoingCanReadAndRemoveEntriesAndAnswers() throws Exception {
        Files.setPosixFilePermissions(folder.resolve("outgoing"), PosixFilePermissions.fromString("rwxrwx---"));

        link().deliver(numbered(1));
        link().acknowledge(List.of(new Answer("b-1", ReportOutcome.NOTED)));

        Path parcel = folder.resolve("outgoing").resolve(key(1));
        for (Path directory : List.of(parcel, folder.resolve("answered"))) {
            assertThat(modeOf(directory)).startsWith("rwxrwx");
        }
        for (Path file : List.of(
                parcel.resolve("entry.json"), parcel.resolve("invoice.xml"), folder.resolve("answered/b-1.json"))) {
            assertThat(modeOf(file)).startsWith("rw-r");
        }
    }

    private static String modeOf(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void aCrashAtEachMomentInTurnDeliversOnce() throws Exception {
        for (DeliveryStage crash : DeliveryStage.values()) {
            crashAt(crash);
            consume();
        }
        link().deliver(numbered(1));
        consume();
        assertThat(taken).containsExactly(key(1));
    }

    @Test
    void nothingIsWrittenUnderAShareThatIsNotMounted() throws Exception {
        crashAt(DeliveryStage.MARKED);
        Files.move(folder, root.resolve("away"));
        assertFault(Kind.FOLDER_MISSING, () -> link().deliver(numbered(1)));
        Files.createDirectory(folder);
        assertFault(Kind.FOLDER_MISSING, () -> link().deliver(numbered(1)));
        assertFault(Kind.FOLDER_MISSING, link()::reports);
        assertThat(folder).isEmptyDirectory();

        Files.move(root.resolve("away"), folder, StandardCopyOption.REPLACE_EXISTING);
        link().deliver(numbered(1));
        consume();
        assertThat(taken).containsExactly(key(1));
    }

    @Test
    void aShareThatGoesAwayHalfWayIsNoDelivery() {
        FolderFinanceLink link = link(moment -> {
            if (moment == DeliveryStage.MARKED) {
                assertThat(folder.toFile().renameTo(root.resolve("away").toFile()))
                        .isTrue();
            }
        });
        assertFault(Kind.FOLDER_FAILS, () -> link.deliver(numbered(1)));
    }

    @Test
    void aSecondNodeWaitsForTheFirst() throws Exception {
        link(moment -> assertFault(Kind.FOLDER_IN_USE, () -> link().deliver(numbered(1))))
                .deliver(numbered(1));
        consume();
        assertThat(taken).containsExactly(key(1));
    }

    private void report(String name, String content, int secondsAgo) throws IOException {
        Path file = Files.writeString(folder.resolve("incoming").resolve(name), content);
        Files.setLastModifiedTime(file, FileTime.from(NOW.minusSeconds(secondsAgo)));
    }

    @Test
    void aReportIsReadUntilItIsAnswered() throws Exception {
        report("a.json", BOOKED, 0);
        report("b.json", "{\"kind\":\"paid\",\"reference\":\"F-1\",\"cents\":-5,\"date\":\"2027-03-04\",\"x\":1}", 0);
        Paid paid = new Paid("b", "F-1", -5, LocalDate.of(2027, 3, 4), "");
        assertThat(link().reports()).containsExactly(new Booked("a", "F-1"), paid);

        link().acknowledge(List.of(new Answer("a", ReportOutcome.NOTED)));
        assertThat(link().reports()).containsExactly(paid);
        assertThat(folder.resolve("answered/a.json")).hasContent("{\"id\":\"a\",\"result\":\"NOTED\"}");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aFileThatMayStillGrowWaitsAndLinksAreNotFollowed() throws Exception {
        report("young.json", BOOKED.substring(0, 20), 59);
        report("old.json", BOOKED.substring(0, 20), 60);
        report("huge.json", "{\"a\":\"" + "x".repeat(20_000) + "\"}", 60);
        report("other.tmp", BOOKED, 60);
        Files.createSymbolicLink(
                folder.resolve("incoming/link.json"), Files.writeString(root.resolve("secret"), BOOKED));
        assertThat(link().reports()).containsExactly(new Malformed("huge"), new Malformed("old"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameInAnotherEncodingIsAnsweredAndHoldsUpNoReport() throws Exception {
        Files.writeString(Path.of(URI.create(folder.resolve("incoming").toUri() + "caf%E9.json")), BOOKED);
        report("d.json", BOOKED, 0);
        FolderFinanceLink link = link();

        link.acknowledge(link.reports().stream()
                .map(report -> new Answer(report.id(), ReportOutcome.UNREADABLE))
                .toList());

        assertThat(link.reports()).isEmpty();
    }
}
