package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakePolicyRecords;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/** Scans everything that the organisations store for personal data. Not thread-safe. */
final class PersonalDataSearch {
    private static final String DATABASE_ENDING = ".mv.db";
    private static final long MAX_MAPPED = 1L << 30;

    /** Chunks of a large file overlap by more than the longest search term. */
    private static final long OVERLAP = 1_024;

    private final TextSearch texts;
    private final Map<String, Long> findings = new TreeMap<>();

    PersonalDataSearch(Collection<String> personalData) {
        this(new TextSearch(personalData));
    }

    PersonalDataSearch(TextSearch texts) {
        this.texts = texts;
    }

    /** Returns the number of matches so far per location. */
    Map<String, Long> findings() {
        return new TreeMap<>(findings);
    }

    private void note(String place, long count) {
        if (count > 0) {
            findings.merge(place, count, Long::sum);
        }
    }

    /** Searches arbitrary data, such as a request. */
    void inBytes(String place, Bytes data) {
        note(place, texts.count(data));
    }

    /** Searches a single file in any location. */
    void inFile(String place, Path file) throws IOException {
        note(place, countInFile(file));
    }

    /** Searches all calls, receipts, events and state, and each node's metrics. */
    void inLedger(DemoTown town) {
        Ledger ledger = town.ledger();
        long head = ledger.head().height();
        for (long height = 1; height <= head; height++) {
            inBlock(ledger.chain().block(height).join().orElseThrow());
        }
        inStateAndMetrics(town);
    }

    /** Searches a block's calls, receipts and events. */
    void inBlock(FinalBlock block) {
        block.block()
                .transactions()
                .forEach(transaction -> note("calls", texts.count(TransactionCodec.encodeBody(transaction.body()))));
        block.receipts().forEach(this::inReceipt);
    }

    /** Searches the current state and each running node's metrics. */
    void inStateAndMetrics(DemoTown town) {
        try (LedgerState.StateScan state = town.ledger().state().scan()) {
            state.forEach(entry -> {
                note("state", texts.count(entry.key()));
                entry.value().ifPresent(value -> note("state", texts.count(value)));
            });
        }
        town.running().forEach(name -> note("metrics", texts.count(new NodeReader(town, name).get("/metrics"))));
    }

    private void inReceipt(Receipt receipt) {
        receipt.events().forEach(event -> note("events", texts.count(event.data())));
        if (receipt.outcome() instanceof Outcome.Succeeded done) {
            note("receipts", texts.count(done.result()));
        } else if (receipt.outcome() instanceof Outcome.Reverted reverted) {
            note("receipts", texts.count(reverted.values()));
        }
    }

    /**
     * Searches every file under a directory, including logs. Databases may be compressed, so they are also searched via SQL.
     * All nodes must be stopped. Skips the insurer's policy export, which is an input.
     */
    void inFiles(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            Path libraries = directory.resolve(DemoTown.NATIVE);
            files = all.filter(file -> Files.isRegularFile(file) && !file.startsWith(libraries))
                    .filter(file -> !file.equals(directory.resolve(FakePolicyRecords.FILE)))
                    .toList();
        }
        for (Path file : files) {
            String place = directory.relativize(file).toString();
            note(place, place.endsWith(".properties") ? countInSettings(file) : countInFile(file));
            if (place.endsWith(DATABASE_ENDING)) {
                note("SQL in " + place, countInDatabase(file));
            }
        }
    }

    /** Skips the lists of demo staff and residents, which replace the identity providers. */
    private long countInSettings(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.matches("application\\.(resident-)?sign-in\\.demo-persons=.*"))
                .mapToLong(texts::count)
                .sum();
    }

    private long countInFile(Path file) throws IOException {
        long count = 0;
        try (FileChannel channel = FileChannel.open(file)) {
            for (long start = 0; start < channel.size(); start += MAX_MAPPED - OVERLAP) {
                count += texts.count(channel.map(
                        FileChannel.MapMode.READ_ONLY, start, Math.min(MAX_MAPPED, channel.size() - start)));
            }
        }
        return count;
    }

    private long countInDatabase(Path file) throws IOException {
        String path = file.toString();
        String url = "jdbc:h2:" + path.substring(0, path.length() - DATABASE_ENDING.length()) + ";ACCESS_MODE_DATA=r";
        long count = 0;
        try (Connection database = DriverManager.getConnection(url);
                ResultSet tables = database.getMetaData().getTables(null, "PUBLIC", null, null)) {
            while (tables.next()) {
                count += countInTable(database, tables.getString("TABLE_NAME"));
            }
        } catch (SQLException e) {
            throw new IOException("cannot search the database " + file, e);
        }
        return count;
    }

    private long countInTable(Connection database, String table) throws SQLException {
        long count = 0;
        try (PreparedStatement select = database.prepareStatement("select * from \"" + table + "\"");
                ResultSet rows = select.executeQuery()) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                for (int column = 1; column <= columns; column++) {
                    Object value = rows.getObject(column);
                    count += value instanceof byte[] bytes
                            ? texts.count(ByteBuffer.wrap(bytes))
                            : texts.count(String.valueOf(value));
                }
            }
        }
        return count;
    }
}
