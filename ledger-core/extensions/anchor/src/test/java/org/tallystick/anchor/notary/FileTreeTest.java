package org.tallystick.anchor.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FileTreeTest {
    private static final Optional<AccountId> SIGNER = Optional.of(new AccountId(Hash.ofWords(1, 2, 3, 4)));
    private static final FileTree HIDDEN = new FileTree.Hidden(Hash.ZERO);

    private static List<NotarizedFile> files(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> NotarizedFile.of("file " + index, Bytes.utf8("content " + index)))
                .toList();
    }

    /** Its salts count from 0, so the files keep their order. */
    private static FileTree treeOf(List<NotarizedFile> files) {
        AtomicLong salts = new AtomicLong();
        return FileTree.of(files, () -> Hash.ofWords(0, 0, 0, salts.getAndIncrement()));
    }

    private static FileTree writtenAndRead(FileTree tree) throws MalformedException {
        return CanonicalReader.whole(new CanonicalWriter(64).part(tree::write).toBytes(), "a tree", FileTree::read);
    }

    @Test
    void itsRootIsThatOfRfc6962OverTheDocumentedLeaves() {
        for (int count = 1; count <= 20; count++) {
            List<NotarizedFile> files = files(count);
            List<Bytes> leaves = IntStream.range(0, count)
                    .mapToObj(index -> new CanonicalWriter(128)
                            .hash(SIGNER.get().hash())
                            .hash(Hash.ofWords(0, 0, 0, index))
                            .hash(files.get(index).digest())
                            .u64(files.get(index).size())
                            .text(files.get(index).name())
                            .toBytes())
                    .toList();

            assertThat(treeOf(files).root(SIGNER)).isEqualTo(MerkleTree.rootOfLeaves(leaves));
        }
    }

    @Test
    void everyChoiceOfFilesKeepsTheRoot() throws MalformedException {
        List<NotarizedFile> files = files(7);
        FileTree whole = treeOf(files);
        for (int bits = 1; bits < 1 << files.size(); bits++) {
            int choice = bits;
            List<NotarizedFile> chosen = files.stream()
                    .filter(file -> (choice >> files.indexOf(file) & 1) == 1)
                    .toList();

            FileTree cut = writtenAndRead(whole.only(chosen::contains, SIGNER));

            assertThat(cut.files()).isEqualTo(chosen);
            assertThat(cut.root(SIGNER)).isEqualTo(whole.root(SIGNER));
        }
    }

    @Test
    void theSaltsDecideTheOrder() {
        AtomicLong salts = new AtomicLong(9);
        List<NotarizedFile> files = files(2);

        assertThat(FileTree.of(files, () -> Hash.ofWords(0, 0, 0, salts.getAndDecrement()))
                        .files())
                .containsExactly(files.get(1), files.get(0));
    }

    @Test
    void aTreeThatShowsNothingHasANeedlessBranchOrIsTooDeepIsNotRead() throws MalformedException {
        FileTree leaf = treeOf(files(1));
        FileTree deepest = leaf;
        for (int level = 0; level < FileTree.MAX_DEPTH; level++) {
            deepest = new FileTree.Branch(deepest, HIDDEN);
        }
        assertThat(writtenAndRead(deepest)).isEqualTo(deepest);
        assertThat(NotaryProof.MAX_FILES).isLessThanOrEqualTo(1 << FileTree.MAX_DEPTH);

        FileTree needless = new FileTree.Branch(leaf, new FileTree.Branch(HIDDEN, HIDDEN));
        for (FileTree bad : List.of(HIDDEN, needless, new FileTree.Branch(deepest, HIDDEN))) {
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> writtenAndRead(bad));
        }
    }
}
