package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.internal.secret.TrusteeSeed;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

class SeedFilesTest {
    private static final SeedNotes NOTES = new SeedNotes(Sha256.hash(Bytes.utf8("terms")), 2, Optional.empty());

    @TempDir
    private Path directory;

    private Path seeds;
    private SeedFiles files;
    private String seed;

    @BeforeEach
    void create() throws IOException {
        seeds = directory.resolve("seeds");
        files = new SeedFiles(seeds, "Poll");
        assertThat(SeedFiles.pollsIn(seeds)).isEmpty();
        seed = files.create(NOTES).seed().text(SecretAccess.granted());
    }

    @Test
    void keepsASeedForItsOwnerWithTheNotesOfTheLargestPoll() throws IOException {
        Bytes tally = Bytes.wrap(new byte[64 * (TrusteeRecords.MAX_OPTIONS + TrusteeRecords.MAX_QUESTIONS)]);
        Bytes used = Bytes.wrap(new byte[PollRecords.MAX_CREDENTIALS / Byte.SIZE]);
        SeedNotes later =
                NOTES.with(new AuditedBallots(Hash.ZERO, new EventChain(NOTES.terms(), 7), tally, used, true));
        assertThat(files.read().orElseThrow().notes()).isEqualTo(NOTES);

        files.write(later);

        SeedFiles.StoredSeed kept = new SeedFiles(seeds, "Poll").read().orElseThrow();
        assertThat(kept.notes()).isEqualTo(later);
        assertThat(kept.seed().text(SecretAccess.granted())).isEqualTo(seed);
        assertThat(AtomicFiles.exposure(seeds)).isEmpty();
        assertThat(AtomicFiles.exposure(seeds.resolve("Poll.seed"))).isEmpty();
        assertThat(SeedFiles.pollsIn(seeds)).containsExactly("Poll");
    }

    @Test
    void erasingOverwritesTheSeedWhereItLay() throws IOException {
        Path sameBlocks = Files.createLink(directory.resolve("link"), seeds.resolve("Poll.seed"));

        files.erase();

        assertThat(sameBlocks).hasBinaryContent(new byte[TrusteeSeed.LENGTH]);
        assertThat(seeds).isEmptyDirectory();
    }

    @Test
    void aDraftThatACrashHasLeftLinkedToTheSeedDoesNotHarmIt() throws IOException {
        Files.createLink(seeds.resolve("Poll.draft"), seeds.resolve("Poll.seed"));

        files.write(NOTES);

        assertThat(seeds.resolve("Poll.seed")).hasContent(seed);
    }

    @Test
    void corruptNotesAreNeverReadAsOthers() throws IOException {
        Path notes = seeds.resolve("Poll.notes");
        byte[] content = Files.readAllBytes(notes);
        content[content.length / 2] ^= 1;

        Files.write(notes, content);
        assertThat(files.read()).isEmpty();
        Files.write(notes, new byte[0]);
        assertThat(files.read()).isEmpty();
    }

    @Test
    void anIdInOtherCapitalsNeitherErasesNorReplacesTheSeed() throws IOException {
        SeedFiles twin = new SeedFiles(seeds, "pOLL"); // the same files on macOS and Windows

        twin.erase();
        assertThatThrownBy(() -> twin.create(NOTES)).hasMessageContaining("only in case");

        assertThat(twin.exist()).isFalse();
        assertThat(seeds.resolve("Poll.seed")).hasContent(seed);
    }

    @Test
    void anIdCannotNameAnotherDirectory() {
        assertThatThrownBy(() -> new SeedFiles(seeds, "../node")).isInstanceOf(AuditFailure.class);
    }
}
