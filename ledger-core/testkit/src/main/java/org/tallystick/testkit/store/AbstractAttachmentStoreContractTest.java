package org.tallystick.testkit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * The conformance tests for {@link AttachmentStore}; a plug-in extends this class. They cannot verify that a write reaches the
 * disk.
 */
public abstract class AbstractAttachmentStoreContractTest {
    private static final int MAX_NAME_LENGTH = 160;
    private static final int WRITERS = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private AttachmentStore store;

    /**
     * Returns an unopened store. Its location is empty at a test's first call; later calls in that test use the same location,
     * as after a restart.
     */
    protected abstract AttachmentStore newStore() throws Exception;

    @BeforeEach
    void openStore() throws Exception {
        store = newStore();
        assertThat(store.open()).as("the files of a new store").isEmpty();
    }

    /** Returns the size of each file by its name. */
    private Map<String, Long> restart() throws Exception {
        store = newStore();
        return store.open();
    }

    private void put(String name, String text) throws IOException {
        store.put(out -> {
            out.write(text.getBytes(UTF_8));
            return name;
        });
    }

    private String read(String name, long position, int length) throws IOException {
        return new String(store.read(name, position, length), UTF_8);
    }

    @Test
    void files_come_back_after_a_restart() throws Exception {
        String longestName = "a-0".repeat(MAX_NAME_LENGTH).substring(0, MAX_NAME_LENGTH);
        put("data-1", "a bill");
        put(longestName, "");

        assertThat(restart()).isEqualTo(Map.of("data-1", 6L, longestName, 0L));
        assertThat(read("data-1", 0, 6)).isEqualTo("a bill");
        assertThat(read("data-1", 2, 3)).isEqualTo("bil");
    }

    @Test
    void a_put_replaces_the_whole_file() throws Exception {
        put("keys", "a long first version");

        put("keys", "second");

        assertThat(restart()).isEqualTo(Map.of("keys", 6L));
        assertThat(read("keys", 0, 6)).isEqualTo("second");
    }

    @Test
    void a_put_is_invisible_until_it_is_complete() throws Exception {
        put("keys", "old");

        store.put(out -> {
            out.write("new".getBytes(UTF_8));
            out.flush();
            assertThat(read("keys", 0, 3)).isEqualTo("old");
            return "keys";
        });

        assertThat(read("keys", 0, 3)).isEqualTo("new");
    }

    @Test
    void a_put_whose_content_fails_passes_that_on_and_leaves_nothing() throws Exception {
        IOException failure = new IOException("the sender hung up");

        assertThatThrownBy(() -> store.put(out -> {
                    out.write(1);
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(restart()).isEmpty();
    }

    @Test
    void a_write_makes_extends_and_overwrites_a_file() throws Exception {
        store.write("log", 0, "abc".getBytes(UTF_8));
        store.write("log", 3, "def".getBytes(UTF_8));
        store.write("log", 0, "X".getBytes(UTF_8));

        assertThat(restart()).isEqualTo(Map.of("log", 6L));
        assertThat(read("log", 0, 6)).isEqualTo("Xbcdef");
    }

    @Test
    void a_read_of_a_missing_file_or_beyond_its_end_throws() throws Exception {
        put("data-1", "abc");

        assertThatThrownBy(() -> store.read("data-2", 0, 1)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.read("data-1", 1, 3)).isInstanceOf(IOException.class);
    }

    @Test
    void a_delete_removes_the_named_files_and_ignores_missing_ones() throws Exception {
        put("erased", "a");
        put("kept", "b");

        store.delete(List.of("missing", "erased"));
        store.delete(List.of());

        assertThatThrownBy(() -> store.read("erased", 0, 1)).isInstanceOf(IOException.class);
        assertThat(restart()).containsOnlyKeys("kept");
    }

    @Test
    void a_new_store_reports_its_capacity() throws Exception {
        assertThat(store.freeBytes()).isNotNegative();
    }

    @Test
    void puts_of_different_names_can_run_concurrently() throws Exception {
        CountDownLatch allWriting = new CountDownLatch(WRITERS);
        List<Callable<String>> puts = IntStream.range(0, WRITERS)
                .<Callable<String>>mapToObj(number -> () -> putConcurrently("data-" + number, allWriting))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try {
            for (Future<String> written : threads.invokeAll(puts)) {
                String name = written.get();
                assertThat(read(name, 0, name.length())).isEqualTo(name);
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Writes a file whose content is its name, and completes it only after all writers have started. */
    private String putConcurrently(String name, CountDownLatch allWriting) throws IOException {
        store.put(out -> {
            out.write(name.getBytes(UTF_8));
            allWriting.countDown();
            try {
                assertThat(allWriting.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .as("a slow sender delays no other put")
                        .isTrue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            return name;
        });
        return name;
    }
}
