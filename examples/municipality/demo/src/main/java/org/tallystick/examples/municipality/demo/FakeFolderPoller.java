package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.Booking;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.FailureMode;
import org.tallystick.support.AtomicFiles;
import tools.jackson.databind.json.JsonMapper;

/** Polls a folder for the fake financial system, moving processed entries to {@code booked} or {@code refused}. Not thread-safe. */
final class FakeFolderPoller {
    private static final Logger LOG = LoggerFactory.getLogger(FakeFolderPoller.class);

    private final Path folder;
    private final FakeBookkeeper books;
    private final Set<String> written = new HashSet<>();

    private FakeFolderPoller(Path folder, FakeBookkeeper books) {
        this.folder = folder;
        this.books = books;
    }

    static FakeFolderPoller in(Path folder, FakeBookkeeper books) throws IOException {
        for (String name : List.of("outgoing", "incoming", "answered", "booked", "refused")) {
            Files.createDirectories(folder.resolve(name));
        }
        books.readsFrom(() -> {
            try {
                return !filesIn(folder.resolve("outgoing")).isEmpty();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return new FakeFolderPoller(folder, books);
    }

    void poll() {
        try {
            if (books.failureMode() == FailureMode.HEALTHY) {
                takeEntries();
                readResponses();
                writeReports();
            }
        } catch (IOException e) {
            LOG.warn("the fake financial system cannot use {}", folder, e);
        }
    }

    private void takeEntries() throws IOException {
        for (Path parcel : filesIn(folder.resolve("outgoing"))) {
            Map<String, byte[]> files = new HashMap<>();
            for (Path file : filesIn(parcel)) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
            Booking booking = new Booking(JsonMapper.shared().readTree(files.remove("entry.json")), files);
            boolean isBooked = books.receive(booking).isEmpty();
            if (!isBooked) {
                books.report(Map.of("kind", "refused", "reference", booking.text("reference")));
            }
            Path kept = folder.resolve(isBooked ? "booked" : "refused").resolve(parcel.getFileName());
            Files.move(parcel, Files.exists(kept) ? Path.of(kept + "-" + UUID.randomUUID()) : kept);
        }
    }

    private void readResponses() throws IOException {
        for (Path file : filesIn(folder.resolve("answered"))) {
            FakeFinanceServer.recordResponse(books, JsonMapper.shared().readTree(Files.readAllBytes(file)));
            Files.delete(file);
            written.remove(file.getFileName().toString());
        }
    }

    private void writeReports() throws IOException {
        for (Map<String, Object> report : books.unanswered()) {
            String name = report.get("id") + ".json";
            if (!written.contains(name)) {
                Path hidden = folder.resolve("incoming/.next");
                AtomicFiles.replace(
                        hidden.resolveSibling(name),
                        hidden,
                        out -> out.write(JsonMapper.shared().writeValueAsBytes(report)));
                written.add(name);
            }
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
