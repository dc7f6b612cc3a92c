package org.tallystick.anchor.notary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * An RFC 6962 Merkle tree over salted files, in which any subtree can be replaced by its hash. The owner's full proof and a
 * single-file proof thus share one format, and neither states the number of files.
 *
 * <p>Each leaf includes the signer, so a root that another account copies from the mempool and signs matches no file.
 */
sealed interface FileTree {
    /** The maximum number of branches above a leaf. */
    int MAX_DEPTH = 16;

    /** Tag bytes for the node types in a proof. */
    int LEAF = 0;

    int BRANCH = 1;
    int HIDDEN = 2;

    record Leaf(Hash salt, NotarizedFile file) implements FileTree {
        private void writeFields(CanonicalWriter out) {
            out.hash(salt).hash(file.digest()).u64(file.size()).text(file.name());
        }
    }

    record Branch(FileTree left, FileTree right) implements FileTree {}

    record Hidden(Hash hash) implements FileTree {}

    /** Builds the tree over at least one file. Leaves are sorted by salt, so their position reveals nothing. */
    static FileTree of(List<NotarizedFile> files, Supplier<Hash> salts) {
        return over(files.stream()
                .map(file -> new Leaf(salts.get(), file))
                .sorted(Comparator.comparing(Leaf::salt))
                .toList());
    }

    private static FileTree over(List<Leaf> leaves) {
        if (leaves.size() == 1) {
            return leaves.get(0);
        }
        int split = Integer.highestOneBit(leaves.size() - 1);
        return new Branch(over(leaves.subList(0, split)), over(leaves.subList(split, leaves.size())));
    }

    default Hash root(Optional<AccountId> signer) {
        if (this instanceof Leaf leaf) {
            CanonicalWriter out =
                    new CanonicalWriter(256).hash(signer.map(AccountId::hash).orElse(Hash.ZERO));
            return MerkleTree.leafHash(out.part(leaf::writeFields).toBytes());
        } else if (this instanceof Branch branch) {
            return MerkleTree.nodeHash(branch.left.root(signer), branch.right.root(signer));
        }
        return ((Hidden) this).hash;
    }

    /** Returns the disclosed files, from left to right. */
    default List<NotarizedFile> files() {
        List<NotarizedFile> files = new ArrayList<>();
        addFilesTo(files);
        return files;
    }

    private void addFilesTo(List<NotarizedFile> files) {
        if (this instanceof Leaf leaf) {
            files.add(leaf.file);
        } else if (this instanceof Branch branch) {
            branch.left.addFilesTo(files);
            branch.right.addFilesTo(files);
        }
    }

    /** Returns a tree with the same root that discloses only the matching files. */
    default FileTree only(Predicate<NotarizedFile> isShown, Optional<AccountId> signer) {
        FileTree cut = this instanceof Branch branch
                ? new Branch(branch.left.only(isShown, signer), branch.right.only(isShown, signer))
                : this;
        boolean showsNothing = cut instanceof Leaf leaf ? !isShown.test(leaf.file) : cut.hasOnlyHiddenChildren();
        return showsNothing ? new Hidden(cut.root(signer)) : cut;
    }

    private boolean hasOnlyHiddenChildren() {
        return this instanceof Branch branch && branch.left instanceof Hidden && branch.right instanceof Hidden;
    }

    default void write(CanonicalWriter out) {
        if (this instanceof Leaf leaf) {
            out.u8(LEAF).part(leaf::writeFields);
        } else if (this instanceof Branch branch) {
            out.u8(BRANCH).part(branch.left::write).part(branch.right::write);
        } else {
            out.u8(HIDDEN).hash(((Hidden) this).hash);
        }
    }

    /** Decodes a tree, which must disclose at least one file. */
    static FileTree read(CanonicalReader in) throws MalformedException {
        FileTree tree = read(in, 0);
        if (tree instanceof Hidden) {
            throw new MalformedException("the proof shows no file");
        }
        return tree;
    }

    private static FileTree read(CanonicalReader in, int depth) throws MalformedException {
        int kind = in.u8("the kind of a node");
        if (kind == LEAF) {
            return readLeaf(in);
        } else if (kind == HIDDEN) {
            return new Hidden(in.hash("a hidden subtree"));
        } else if (kind != BRANCH || depth == MAX_DEPTH) {
            throw new MalformedException("the tree has an unknown kind of node, or more than " + MAX_DEPTH + " levels");
        }
        FileTree branch = new Branch(read(in, depth + 1), read(in, depth + 1));
        if (branch.hasOnlyHiddenChildren()) {
            throw new MalformedException("a branch of the tree shows no file");
        }
        return branch;
    }

    private static Leaf readLeaf(CanonicalReader in) throws MalformedException {
        Hash salt = in.hash("a salt");
        Hash digest = in.hash("a file's hash");
        long size = in.u64("a file's size");
        String name = in.text("a file's name", NotarizedFile.MAX_NAME_BYTES);
        try {
            return new Leaf(salt, new NotarizedFile(name, size, digest));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }
}
