package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDiskTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong inDatabase = new AtomicLong();

    @TempDir
    private Path directory;

    private NodeDisk withQuota(int mebibytes) throws IOException {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.toString(), Setting.QUOTA_MB, String.valueOf(mebibytes)));
        NodeDisk disk = NodeDisk.of(settings, inDatabase::get);
        Files.createDirectories(directory.resolve("attachments"));
        disk.attachments().open();
        return disk;
    }

    @Test
    void attachmentsGetWhatFilesAndTheDatabaseLeaveOfThreeQuarters() throws IOException {
        Files.write(directory.resolve("anchors"), new byte[2 * MIB]);
        NodeDisk disk = withQuota(16);
        assertThat(disk.attachments().freeBytes()).isEqualTo(10 * MIB);

        inDatabase.set(3 * MIB);
        assertThat(disk.attachments().freeBytes()).isEqualTo(7 * MIB);

        inDatabase.set(11 * MIB);
        assertThat(disk.attachments().freeBytes()).isZero();
    }

    @Test
    void withoutAQuotaOnlyTheDiskCounts() throws IOException {
        inDatabase.set(Long.MAX_VALUE / 2);

        assertThat(withQuota(0).attachments().freeBytes()).isPositive();
    }
}
