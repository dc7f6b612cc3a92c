package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.examples.municipality.demo.MadeUpBookkeeper.Booking;
import org.tallystick.examples.municipality.demo.MadeUpBookkeeper.Mood;
import tools.jackson.databind.json.JsonMapper;

/** The made-up financial system's side of a folder. It moves what it has read to {@code booked} or {@code refused}. For one thread. */
final class MadeUpFolderClerk {
    private static final Logger LOG = LoggerFactory.getLogger(MadeUpFolderClerk.class);

    private final Path folder;
    private final MadeUpBookkeeper books;
    private final Set<String> written = new HashSet<>();

    private MadeUpFolderClerk(Path folder, MadeUpBookkeeper books) {
        this.folder = folder;
        this.books = books;
    }

    static MadeUpFolderClerk in(Path folder, MadeUpBookkeeper books) throws IOException {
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
        return new MadeUpFolderClerk(folder, books);
    }

    void visit() {
        try {
            if (books.mood() == Mood.WELL) {
                takeEntries();
                takeAnswers();
                writeReports();
            }
        } catch (IOException e) {
            LOG.warn("the made-up financial system cannot use {}", folder, e);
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

    private void takeAnswers() throws IOException {
        for (Path file : filesIn(folder.resolve("answered"))) {
            MadeUpFinance.noteAnswer(books, JsonMapper.shared().readTree(Files.readAllBytes(file)));
            Files.delete(file);
            written.remove(file.getFileName().toString());
        }
    }

    private void writeReports() throws IOException {
        for (Map<String, Object> report : books.unanswered()) {
            String name = report.get("id") + ".json";
            if (!written.contains(name)) {
                Path hidden = Files.write(
                        folder.resolve("incoming/.next"), JsonMapper.shared().writeValueAsBytes(report));
                Files.move(hidden, hidden.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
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
