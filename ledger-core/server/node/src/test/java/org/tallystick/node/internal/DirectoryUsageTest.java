package org.tallystick.node.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.internal.DirectoryUsage.Sizes;

class DirectoryUsageTest {
    @TempDir
    private Path home;

    private long now;

    private DirectoryUsage usageOf(String name) {
        Path directory = home.resolve(name);
        return new DirectoryUsage(directory, directory.resolve("store"), directory.resolve("attachments"), () -> now);
    }

    private void write(String name, int bytes) throws IOException {
        Path file = home.resolve("node").resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, new byte[bytes]);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void everyFileCountsOnceButForTheAttachmentsAlsoThroughALink() throws IOException {
        write("store/db/1.sst", 1);
        write("store/votes/1", 2);
        write("store/db.damaged/1.sst", 10);
        write("lists/lists.mv.db", 20);
        write("of-an-application/attachments/file", 40);
        write("attachments/data-1", 100);
        Files.createSymbolicLink(home.resolve("link"), home.resolve("node"));

        assertThat(usageOf("node").now()).isEqualTo(new Sizes(3, 70));
        assertThat(usageOf("link").now()).isEqualTo(new Sizes(3, 70));
    }

    @Test
    void aMeasurementThatHasHungLastsTenSeconds() throws IOException {
        Path node = home.resolve("node");
        long tenSeconds = Duration.ofSeconds(10).toNanos();
        DirectoryUsage usage =
                new DirectoryUsage(node, node.resolve("store"), node.resolve("attachments"), () -> now += tenSeconds);
        assertThat(usage.now().total()).isZero();

        write("lists/lists.mv.db", 20);

        assertThat(usage.now().total()).isEqualTo(20);
    }

    @Test
    void aMeasurementLastsASecond() throws IOException {
        DirectoryUsage usage = usageOf("node");
        assertThat(usage.now().total()).isZero();
        write("lists/lists.mv.db", 20);
        assertThat(usage.now().total()).isZero();

        now += Duration.ofSeconds(1).toNanos();

        assertThat(usage.now().total()).isEqualTo(20);
    }
}
