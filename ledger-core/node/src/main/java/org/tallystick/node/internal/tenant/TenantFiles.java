package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerStores;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * The directories of a host's tenants. A tenant's directory is filled as a draft, and gets its place after its record was written.
 * Each step can be repeated after a kill. Callers work on one tenant one at a time.
 *
 * @param home the host's directory
 */
public record TenantFiles(Path home) {
    /** In a tenant's directory, as in that of a single node: its store. */
    public static final String STORE = "store";

    /** Says that it has had a store. */
    public static final String STORE_WITNESS = "store.witness";

    /** The root key of its attachments. */
    public static final String VAULT = "vault";

    private static final String ATTACHMENTS = "attachments";
    private static final String LOST = "lost";
    private static final String NOT_ALONE = "not-alone";
    private static final String REMOVING = "removing";
    private static final String RESTORING = "restoring";
    private static final String RESTORED = "restored";

    /** The directory of a tenant. */
    public Path of(String name) {
        return tenants().resolve(TenantNames.require(name));
    }

    /** Whether anything is in the place of a tenant's directory, if only a broken link. */
    public boolean isTaken(String name) {
        return Files.exists(of(name), LinkOption.NOFOLLOW_LINKS);
    }

    private Path tenants() {
        return home.resolve("tenants");
    }

    private Path drafts() {
        return home.resolve("drafts");
    }

    private Path draftOf(TenantRecord tenant) {
        return drafts().resolve(tenant.name() + "." + tenant.chain().toHex());
    }

    /** An empty file that tells a removed directory from one whose volume is not mounted. */
    private Path removalNoteOf(TenantRecord tenant) {
        return drafts().resolve(tenant.chain().toHex() + "." + tenant.generation() + ".removed");
    }

    /** Makes the host's directories, and removes the drafts that a kill has left without a record. */
    public void prepare(TenantRegister register) throws IOException {
        FileTrees.makeDirectory(tenants());
        FileTrees.makeDirectory(drafts());
        if (!register.problems().isEmpty()) {
            return; // a draft may belong to a record that cannot be read
        }
        Set<Path> recorded = register.tenants().stream()
                .flatMap(tenant -> Stream.of(draftOf(tenant), removalNoteOf(tenant)))
                .collect(Collectors.toSet());
        for (String name : FileTrees.namesIn(drafts())) {
            if (!recorded.contains(drafts().resolve(name))) {
                shred(drafts().resolve(name));
            }
        }
    }

    /** The directories among the tenants' that have no record. A host neither opens nor removes them. */
    public List<Path> strays(TenantRegister register) throws IOException {
        return FileTrees.namesIn(tenants()).stream()
                .filter(name -> register.named(name).isEmpty())
                .map(tenants()::resolve)
                .filter(Files::exists) // else it was removed, with its record, since it was listed
                .toList();
    }

    /** An empty draft for a tenant. */
    public Path newDraft(TenantRecord tenant) throws IOException {
        discardDraft(tenant);
        return FileTrees.makeDirectory(draftOf(tenant));
    }

    /** Removes a draft that has no record. */
    public void discardDraft(TenantRecord tenant) throws IOException {
        shred(draftOf(tenant));
    }

    /** Completes what was prepared for a closed tenant: its draft, and a restored database. */
    public void complete(TenantRecord tenant) throws IOException {
        Path directory = of(tenant.name());
        if (Files.exists(draftOf(tenant))) {
            FileTrees.rename(draftOf(tenant), directory);
        }
        Path store = directory.resolve(STORE);
        FileTrees.delete(store.resolve(RESTORING));
        Path restored = store.resolve(RESTORED);
        for (String part : FileTrees.namesIn(restored)) {
            Path target = store.resolve(part);
            FileTrees.delete(target);
            FileTrees.rename(restored.resolve(part), target);
        }
        FileTrees.delete(restored);
    }

    /** Whether a ledger has a validator now whose node is not one of the genesis. */
    public static boolean hasOtherValidators(Ledger ledger) {
        ValidatorSet founders = ledger.genesis().validators();
        return ledger.config().validators().validators().stream()
                .anyMatch(validator -> founders.indexOf(validator.node()).isEmpty());
    }

    /** Notes for good, in the directory of a tenant or node, that a ledger which began with one validator has had others. */
    public static void noteNotAlone(Path directory) throws IOException {
        FileTrees.write(directory.resolve(NOT_ALONE), ""); // empty, so that a full disk takes it
    }

    /** Whether {@link #noteNotAlone} has been called for a directory. */
    public static boolean isNotedNotAlone(Path directory) {
        return !Files.notExists(directory.resolve(NOT_ALONE));
    }

    /** Whether the ledger in the directory of a tenant has never had another validator than its founder, as far as this was noted. */
    public static boolean wasAlwaysAlone(Path directory, Genesis genesis) {
        return genesis.validators().size() == 1 && !isNotedNotAlone(directory);
    }

    /**
     * Reads a backup into the directory or draft of a tenant, which may run meanwhile. It takes effect at {@link #complete}.
     * The vote journal stays, as when a damaged database is replaced; only a validator that was always alone begins a new one, since no peer has the
     * blocks of its later votes.
     */
    public static void prepareRestore(Path directory, Path backup, Genesis genesis) throws IOException {
        Path store = FileTrees.makeDirectory(directory.resolve(STORE)); // no rename crosses the edge of its volume
        Path work = store.resolve(RESTORING);
        FileTrees.delete(work);
        try {
            LedgerStores.restore(backup, RocksDbStorage.at(work), genesis);
            boolean keepsVotes = !wasAlwaysAlone(directory, genesis);
            for (String part : FileTrees.namesIn(work)) {
                if (!part.equals("db") && (keepsVotes || !part.equals("votes"))) {
                    FileTrees.delete(work.resolve(part));
                }
            }
            FileTrees.rename(work, store.resolve(RESTORED));
        } finally {
            FileTrees.delete(work);
        }
    }

    /** Whether {@link #complete} would replace a tenant's database; true if that cannot be known. */
    public boolean hasPreparedRestore(String name) {
        return !Files.notExists(of(name).resolve(STORE).resolve(RESTORED));
    }

    /** Removes the vote journal of a closed tenant, which then votes only when its peers have confirmed that it may. */
    public void forgetVotes(TenantRecord tenant) throws IOException {
        Path aside = of(tenant.name()).resolve("votes.forgotten"); // a part of a journal would count as damage
        Path votes = of(tenant.name()).resolve(STORE).resolve("votes");
        FileTrees.delete(aside);
        if (Files.exists(votes)) {
            FileTrees.rename(votes, aside);
            FileTrees.delete(aside);
        }
    }

    /** Makes later receipts of a closed tenant say that a readable copy of its attachments may be elsewhere. */
    public void declareCopyLost(TenantRecord tenant) throws IOException {
        Path attachments = of(tenant.name()).resolve(ATTACHMENTS);
        if (Files.isDirectory(attachments)) {
            FileTrees.write(attachments.resolve(AttachmentStore.COPY_LOST), "");
        }
    }

    /** Fails if a tenant's files are not here. They may be on a volume that is not mounted, and would stay behind there. */
    public void requirePresent(TenantRecord tenant) throws IOException {
        Path directory = of(tenant.name());
        if (Files.notExists(draftOf(tenant)) && FileTrees.namesIn(directory).isEmpty()) {
            throw absence(directory, directory);
        }
    }

    /** As {@link #requirePresent}, and also for its store and its attachments, which may have volumes of their own. */
    public void requireWhole(TenantRecord tenant) throws IOException {
        requirePresent(tenant);
        Path directory = of(tenant.name());
        if (Files.exists(directory.resolve(LOST))) {
            return;
        }
        Path store = directory.resolve(STORE);
        if (Files.exists(directory.resolve(STORE_WITNESS))
                && FileTrees.namesIn(store).isEmpty()) {
            throw absence(store, directory);
        }
        Path attachments = directory.resolve(ATTACHMENTS);
        if (Files.exists(directory.resolve(VAULT))
                && FileTrees.namesIn(attachments).isEmpty()) {
            throw absence(attachments, directory);
        }
    }

    /** For a tenant that has opened, and so is whole. A volume that is absent later may only be unmounted. */
    public void forgetLoss(TenantRecord tenant) throws IOException {
        FileTrees.delete(of(tenant.name()).resolve(LOST));
    }

    private static LedgerException absence(Path part, Path directory) {
        return new LedgerException(part + " is absent or empty; mount its volume."
                + " If its files are gone for good, say so with an empty file " + directory.resolve(LOST));
    }

    /** As {@link #requireWhole}, unless it is {@link #remove} that has taken the files. */
    public void requireRemovable(TenantRecord tenant) throws IOException {
        if (Files.notExists(removalNoteOf(tenant))) {
            requireWhole(tenant);
        }
    }

    /** Removes all files of a closed tenant, in such an order that {@link #requireRemovable} passes after a kill at any step. */
    public void remove(TenantRecord tenant) throws IOException {
        remove(tenant, () -> {});
    }

    /** The same for a test that crashes between two steps. */
    void remove(TenantRecord tenant, Runnable betweenSteps) throws IOException {
        Path directory = of(tenant.name());
        overwriteRootKey(directory);
        requireNoLinkedDirectory(directory);
        deleteInSubdirectories(directory.resolve(STORE)); // while its witness still shows an absent volume
        deleteAttachments(directory.resolve(ATTACHMENTS)); // while the vault does that for theirs
        betweenSteps.run();
        FileTrees.delete(directory.resolve(STORE_WITNESS));
        FileTrees.delete(directory.resolve(VAULT));
        betweenSteps.run();
        deleteInSubdirectories(directory);
        FileTrees.makeDirectory(drafts());
        FileTrees.write(removalNoteOf(tenant), ""); // only now, when a full disk has room again
        betweenSteps.run();
        discardDraft(tenant);
        FileTrees.delete(directory);
    }

    /** Ends a removal that the tenant's record has. */
    public void forgetRemoval(TenantRecord tenant) throws IOException {
        FileTrees.delete(removalNoteOf(tenant));
    }

    /** An empty file stays, so that the volume does not look absent. */
    private static void deleteAttachments(Path attachments) throws IOException {
        List<String> names = FileTrees.namesIn(attachments);
        if (!names.isEmpty() && !names.contains(REMOVING)) {
            FileTrees.write(attachments.resolve(REMOVING), "");
        }
        for (String name : names) {
            if (!name.equals(REMOVING)) {
                FileTrees.delete(attachments.resolve(name));
            }
        }
    }

    private static void deleteInSubdirectories(Path directory) throws IOException {
        for (String name : FileTrees.namesIn(directory)) {
            Path part = directory.resolve(name);
            if (Files.isDirectory(part)) {
                for (String inner : FileTrees.namesIn(part)) {
                    FileTrees.delete(part.resolve(inner));
                }
            }
        }
    }

    private static void shred(Path directory) throws IOException {
        overwriteRootKey(directory);
        requireNoLinkedDirectory(directory);
        FileTrees.delete(directory);
    }

    /** This comes first, so that what the disk keeps of removed attachments cannot be read. */
    private static void overwriteRootKey(Path directory) throws IOException {
        Path vault = directory.resolve(VAULT);
        if (Files.isRegularFile(vault)) {
            try (RandomAccessFile file = new RandomAccessFile(vault.toFile(), "rwd")) { // "d": each write is durable
                file.write(new byte[Math.toIntExact(file.length())]);
            }
        }
    }

    /** Removing a link would leave the tenant's data behind it, and following it could remove what is not the tenant's. */
    private static void requireNoLinkedDirectory(Path path) throws IOException {
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw new IOException(path + " is a link to nothing; mount its volume, or remove the link");
        }
        if (!Files.isDirectory(path)) {
            return;
        }
        if (Files.isSymbolicLink(path)) {
            throw new IOException(path + " is a link; remove it and the directory that it leads to yourself");
        }
        for (String name : FileTrees.namesIn(path)) {
            requireNoLinkedDirectory(path.resolve(name));
        }
    }
}
