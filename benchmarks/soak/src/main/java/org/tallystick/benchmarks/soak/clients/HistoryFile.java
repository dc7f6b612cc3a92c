package org.tallystick.benchmarks.soak.clients;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The history that all processes append to, one JSON object a line. Each line is one system call on a file in append mode, so the
 * order of the lines is real-time order without a shared clock, and a line survives the kill of its process. Thread-safe.
 */
final class HistoryFile implements Closeable {
    private final JsonMapper mapper = new JsonMapper();
    private final OutputStream file;

    HistoryFile(Path path) throws IOException {
        file = new FileOutputStream(path.toFile(), /* append= */ true);
    }

    /** The line feed comes first, so that a line which a kill has cut short does not spoil the next one. */
    void append(String type, Map<String, ?> fields) {
        append(type, Map.of(), fields);
    }

    /** Appends a line with the fields of both maps. */
    void append(String type, Map<String, ?> header, Map<String, ?> fields) {
        Map<String, Object> line = new LinkedHashMap<>(Map.of("type", type));
        line.putAll(new TreeMap<>(header));
        line.putAll(new TreeMap<>(fields));
        try {
            file.write(("\n" + mapper.writeValueAsString(line)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
