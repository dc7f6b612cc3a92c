package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    private Path file;
    private Path draft;

    @BeforeEach
    void writeFile(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("file"), "the old content");
        draft = directory.resolve("draft");
    }

    @Test
    void aFinishedDraftReplacesTheFileAlsoOnAnInterruptedThread() throws IOException {
        Files.writeString(draft, "new");

        Thread.currentThread().interrupt();
        try {
            AtomicFiles.replaceBy(file, draft);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(file).hasContent("new");
        assertThat(draft).doesNotExist();
    }

    @Test
    void linesAreAppendedAlsoOnAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try {
            AtomicFiles.appendLine(draft, "first");
            AtomicFiles.appendLine(draft, "second");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(Files.readString(draft)).isEqualTo("first\nsecond\n");
    }

    /** Half a setting can be a valid one, such as an address with a shorter port. */
    @Test
    void aFullDiskLeavesNoPartOfALine() {
        AtomicFiles.Content cutShort = out -> {
            out.write("peers=breda.example:303".getBytes(StandardCharsets.UTF_8));
            throw new IOException("No space left on device");
        };

        assertThatThrownBy(() -> AtomicFiles.append(file, cutShort)).hasMessage("No space left on device");

        assertThat(file).hasContent("the old content");
    }

    /** As when two nodes write their backups to one name on a shared volume. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no keys")
    void aDraftThatAnotherWriterHasTakenOverIsNeitherPublishedNorRemoved() {
        Path backup = file.resolveSibling("backup");
        AtomicFiles.Content overtaken = out -> {
            Files.delete(draft);
            Files.writeString(draft, "half of the other's");
        };

        assertThatThrownBy(() -> AtomicFiles.create(backup, draft, overtaken)).hasMessageContaining("another writer");

        assertThat(backup).doesNotExist();
        assertThat(draft).hasContent("half of the other's");
    }

    @Test
    void aSecretGetsItsFolderAndTakesThePlaceOfAnEarlierOne() throws IOException {
        Path secret = AtomicFiles.createDirectories(file.resolveSibling("polls/seeds"))
                .resolve("one.seed");

        AtomicFiles.replaceOwnerOnly(secret, text("the first"));
        AtomicFiles.replaceOwnerOnly(secret, text("next"));

        assertThat(secret).hasContent("next");
        assertThat(AtomicFiles.exposure(secret)).isEmpty();
        assertThat(AtomicFiles.namesIn(secret.getParent())).containsExactly("one.seed");
    }

    @Test
    void aFailureLeavesNoDraftWithTheSecret() throws IOException {
        Path occupied = Files.createDirectories(file.resolveSibling("seeds/one.seed/in the way"))
                .getParent();

        assertThatThrownBy(() -> AtomicFiles.replaceOwnerOnly(occupied, text("secret")))
                .isInstanceOf(IOException.class);

        assertThat(AtomicFiles.namesIn(occupied.getParent())).containsExactly("one.seed");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void anExistingDirectoryIsRestrictedToItsOwner() throws IOException {
        Path directory = Files.createDirectory(draft);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        AtomicFiles.createOwnerOnlyDirectory(directory);

        assertThat(Files.getPosixFilePermissions(directory)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void copyingAndDeletingATreeFollowNoLinks() throws IOException {
        Path outside = Files.createDirectory(file.resolveSibling("outside"));
        Files.writeString(outside.resolve("kept"), "kept");
        Path tree = Files.createDirectories(file.resolveSibling("tree/branch")).getParent();
        Files.writeString(tree.resolve("branch/leaf"), "leaf");
        Files.createSymbolicLink(tree.resolve("link"), outside);

        AtomicFiles.copyTree(tree, draft);
        AtomicFiles.deleteTree(tree);
        AtomicFiles.deleteTree(tree);

        assertThat(tree).doesNotExist();
        assertThat(outside.resolve("kept")).exists();
        assertThat(AtomicFiles.namesIn(draft)).containsExactly("branch");
        assertThat(draft.resolve("branch/leaf")).hasContent("leaf");
    }

    @Test
    void afterAnyWriteTheFileHasItsLastCompleteContentAndNothingElseIsLeft() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        SplittableRandom random = new SplittableRandom(seed);
        String expected = Files.readString(file);
        for (int run = 0; run < 30; run++) {
            String next = "version " + run;
            boolean fails = random.nextBoolean();
            int method = random.nextInt(3);
            AtomicFiles.Content content = out -> {
                text(next).writeTo(out);
                if (fails) {
                    throw new IOException("No space left on device");
                }
            };

            Throwable thrown = catchThrowable(() -> {
                switch (method) {
                    case 0 -> AtomicFiles.replace(file, draft, content);
                    case 1 -> AtomicFiles.replaceOwnerOnly(file, content);
                    default -> AtomicFiles.createOwnerOnly(file, draft, content);
                }
            });

            assertThat(thrown != null).as("seed %d", seed).isEqualTo(fails || method == 2);
            expected = thrown == null ? next : expected;
            assertThat(file).as("seed %d", seed).hasContent(expected);
            assertThat(AtomicFiles.namesIn(file.getParent()))
                    .as("seed %d", seed)
                    .containsExactly("file");
        }
    }

    private static AtomicFiles.Content text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aMissingDraftLeavesTheFile() {
        assertThatThrownBy(() -> AtomicFiles.replaceBy(file, draft)).isInstanceOf(NoSuchFileException.class);

        assertThat(file).hasContent("the old content");
    }
}
