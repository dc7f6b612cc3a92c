package org.tallystick.storage.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.testkit.store.AbstractAttachmentStoreContractTest;

class FileAttachmentStoreTest extends AbstractAttachmentStoreContractTest {
    @TempDir
    Path home;

    private Path directory() {
        return home.resolve("attachments");
    }

    @Override
    protected AttachmentStore newStore() {
        return FileAttachmentStore.at(directory());
    }

    private AttachmentStore opened() throws IOException {
        AttachmentStore store = newStore();
        store.open();
        return store;
    }

    @Test
    void a_node_that_holds_nothing_gets_no_directory() throws IOException {
        opened().delete(List.of());

        assertThat(directory()).doesNotExist();
    }

    @Test
    void opening_removes_the_draft_that_a_crash_has_left() throws IOException {
        Files.createDirectory(directory());
        Files.writeString(directory().resolve("1.draft"), "half a file");

        assertThat(newStore().open()).isEmpty();
        assertThat(directory()).isEmptyDirectory();
    }

    @Test
    void a_put_that_fails_removes_its_draft_immediately() throws IOException {
        AttachmentStore store = opened();

        assertThatIllegalStateException()
                .isThrownBy(() -> store.put(out -> {
                    out.write(1);
                    throw new IllegalStateException();
                }));

        assertThat(directory()).isEmptyDirectory();
    }

    private static AttachmentStore.FileContent file(String name, int bytes) {
        return out -> {
            out.write(new byte[bytes]);
            return name;
        };
    }

    @Test
    void at_its_limit_it_rejects_attachments_but_writes_keys_and_logs() throws IOException {
        FileAttachmentStore store = FileAttachmentStore.at(directory(), () -> 8_192);
        store.open();
        store.put(file("data-1", 4_097));

        assertThat(store.freeBytes()).isZero();
        assertThatThrownBy(() -> store.put(file("data-2", 1))).hasMessageContaining("disk quota");
        assertThatThrownBy(() -> store.write("spool-2", 0, new byte[1])).hasMessageContaining("disk quota");
        store.put(file("keys-0", 1));
        store.write("log-1", 0, new byte[1]);

        store.delete(List.of("data-1", "log-1"));
        store.put(file("data-2", 1));
    }

    @Test
    void its_size_follows_every_change_and_counts_a_file_that_is_being_written() throws IOException {
        FileAttachmentStore store = FileAttachmentStore.at(directory());
        store.open();
        store.put(file("keys-0", 9_000));
        store.put(file("keys-0", 1));
        store.write("log-1", 0, new byte[4_096]);
        store.write("log-1", 4_000, new byte[100]);
        store.delete(List.of("missing"));
        assertThatIllegalStateException()
                .isThrownBy(() -> store.put(out -> {
                    out.write(1);
                    assertThat(store.sizeInBytes()).isEqualTo(4 * 4_096);
                    throw new IllegalStateException();
                }));

        assertThat(store.sizeInBytes()).isEqualTo(3 * 4_096);
        store.open();
        assertThat(store.sizeInBytes()).isEqualTo(3 * 4_096);
    }

    @Test
    void a_directory_that_has_disappeared_is_not_made_again() throws IOException {
        AttachmentStore store = opened();
        store.write("log", 0, new byte[1]);

        Files.move(directory(), home.resolve("unmounted"));

        assertThatThrownBy(() -> store.put(out -> "keys")).hasMessageContaining("has disappeared");
        assertThatThrownBy(() -> store.delete(List.of("log")))
                .as("an erasure must not pass as done")
                .hasMessageContaining("has disappeared");
        assertThat(directory()).doesNotExist();
    }

    @Test
    void a_directory_that_exists_is_closed_to_other_users() throws IOException {
        assumeTrue(home.getFileSystem().supportedFileAttributeViews().contains("posix"));
        Files.createDirectory(directory());
        Files.setPosixFilePermissions(directory(), PosixFilePermissions.fromString("rwxrwxr-x"));

        opened();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory())))
                .isEqualTo("rwx------");
    }
}
