package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.StoreNames;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;

/**
 * Manages the tenant directories of a host. A directory is staged first, and moved into place after the tenant record is
 * written. Every step can be repeated after a crash. Callers serialise access per tenant.
 *
 * @param home the host's directory
 */
public record TenantFiles(Path home) {
    /** The file holding the tenant's attachment root key. */
    public static final String VAULT = "vault";

    /** The signing watermark that arrived with a migration, until the tenant opens. Each host may keep it elsewhere. */
    public static final String MOVED_WATERMARK = "watermark.moved";

    /** The subdirectory of the attachments. */
    public static final String ATTACHMENTS = "attachments";

    /** The file with which an operator declares that a tenant's missing files are lost, and not just unmounted. */
    public static final String LOST = "lost";

    private static final String REMOVING = "removing";
    private static final String RESTORING = "restoring";
    private static final String RESTORED = "restored";

    /** The directory of a tenant. */
    public Path of(String name) {
        return tenants().resolve(TenantNames.require(name));
    }

    /** Whether anything exists at a tenant's directory path, even a broken link. */
    public boolean isTaken(String name) {
        return Files.exists(of(name), LinkOption.NOFOLLOW_LINKS);
    }

    private Path tenants() {
        return home.resolve("tenants");
    }

    private Path stagingRoot() {
        return home.resolve("drafts");
    }

    private Path stagingDirectoryOf(TenantRecord tenant) {
        return stagingRoot().resolve(tenant.name() + "." + tenant.chain().toHex());
    }

    /** Marker file that distinguishes a deleted directory from an unmounted volume. */
    private Path removalMarkerOf(TenantRecord tenant) {
        return stagingRoot().resolve(tenant.chain().toHex() + "." + tenant.generation() + ".removed");
    }

    /** Creates the host's directories, and deletes staging directories that a crash left without a record. */
    public void prepare(TenantRegistry register) throws IOException {
        createDirectory(tenants());
        createDirectory(stagingRoot());
        if (!register.problems().isEmpty()) {
            return; // a staging directory may belong to an unreadable record
        }
        Set<Path> recorded = register.tenants().stream()
                .flatMap(tenant -> Stream.of(stagingDirectoryOf(tenant), removalMarkerOf(tenant)))
                .collect(Collectors.toSet());
        for (String name : AtomicFiles.namesIn(stagingRoot())) {
            if (!recorded.contains(stagingRoot().resolve(name))) {
                shred(stagingRoot().resolve(name));
            }
        }
    }

    /** Returns the tenant directories without a registry record. The host neither opens nor removes them. */
    public List<Path> orphanedDirectories(TenantRegistry register) throws IOException {
        return AtomicFiles.namesIn(tenants()).stream()
                .filter(name -> register.named(name).isEmpty())
                .map(tenants()::resolve)
                .filter(Files::exists) // skip those removed, with their record, since the listing
                .toList();
    }

    /** Creates an empty staging directory for a tenant. */
    public Path newStagingDirectory(TenantRecord tenant) throws IOException {
        discardStagingDirectory(tenant);
        return createDirectory(stagingDirectoryOf(tenant));
    }

    /** Deletes a staging directory that has no record. */
    public void discardStagingDirectory(TenantRecord tenant) throws IOException {
        shred(stagingDirectoryOf(tenant));
    }

    /** Moves a closed tenant's staged directory and restored database into place. */
    public void complete(TenantRecord tenant) throws IOException {
        Path directory = of(tenant.name());
        if (Files.exists(stagingDirectoryOf(tenant))) {
            AtomicFiles.rename(stagingDirectoryOf(tenant), directory);
        }
        Path store = directory.resolve(StoreNames.DIRECTORY);
        AtomicFiles.deleteTree(store.resolve(RESTORING));
        Path restored = store.resolve(RESTORED);
        for (String part : AtomicFiles.namesIn(restored)) {
            Path target = store.resolve(part);
            AtomicFiles.deleteTree(target);
            AtomicFiles.rename(restored.resolve(part), target);
        }
        AtomicFiles.deleteTree(restored);
    }

    /**
     * Stages a backup in a tenant or staging directory; the tenant may keep running. The restore takes effect at
     * {@link #complete}. The vote journal is retained, as when a corrupt database is replaced. A ledger created with one validator
     * starts a new journal, because no peer may have the blocks of its later votes; its signing watermark still applies.
     */
    public static void prepareRestore(Path directory, Genesis genesis, Consumer<Storage> restore) throws IOException {
        Path store = createDirectory(directory.resolve(StoreNames.DIRECTORY)); // renames must stay within the volume
        Path work = store.resolve(RESTORING);
        AtomicFiles.deleteTree(work);
        try {
            restore.accept(RocksDbStorage.at(work));
            boolean keepsVotes = genesis.validators().size() > 1;
            for (String part : AtomicFiles.namesIn(work)) {
                if (!part.equals("db") && (keepsVotes || !part.equals("votes"))) {
                    AtomicFiles.deleteTree(work.resolve(part));
                }
            }
            AtomicFiles.rename(work, store.resolve(RESTORED));
        } finally {
            AtomicFiles.deleteTree(work);
        }
    }

    /** Whether {@link #complete} would replace a tenant's database; true if this cannot be determined. */
    public boolean hasPreparedRestore(String name) {
        return !Files.notExists(of(name).resolve(StoreNames.DIRECTORY).resolve(RESTORED));
    }

    /** Deletes a closed tenant's vote journal. The tenant then votes only after its peers confirm that it may. */
    public void deleteVoteJournal(TenantRecord tenant) throws IOException {
        Path aside = of(tenant.name()).resolve("votes.forgotten"); // a partially deleted journal would look corrupt
        Path votes = of(tenant.name()).resolve(StoreNames.DIRECTORY).resolve("votes");
        AtomicFiles.deleteTree(aside);
        if (Files.exists(votes)) {
            AtomicFiles.rename(votes, aside);
            AtomicFiles.deleteTree(aside);
        }
    }

    /** Records that a readable copy of a closed tenant's attachments may exist elsewhere, so that later receipts report it. */
    public void declareCopyLost(TenantRecord tenant) throws IOException {
        Path attachments = of(tenant.name()).resolve(ATTACHMENTS);
        if (Files.isDirectory(attachments)) {
            AtomicFiles.replaceText(attachments.resolve(AttachmentStore.COPY_LOST), "");
        }
    }

    /** Fails if a tenant's files are missing. They may be on an unmounted volume and would be left behind. */
    public void requirePresent(TenantRecord tenant) throws IOException {
        Path directory = of(tenant.name());
        if (Files.notExists(stagingDirectoryOf(tenant))
                && AtomicFiles.namesIn(directory).isEmpty()) {
            throw missingVolume(directory, directory);
        }
    }

    /** Like {@link #requirePresent}, but also checks the store and attachments, which may be on separate volumes. */
    public void requireAllVolumes(TenantRecord tenant) throws IOException {
        requirePresent(tenant);
        Path directory = of(tenant.name());
        if (Files.exists(directory.resolve(LOST))) {
            return;
        }
        Path store = directory.resolve(StoreNames.DIRECTORY);
        if (Files.exists(directory.resolve(StoreNames.MARKER))
                && AtomicFiles.namesIn(store).isEmpty()) {
            throw missingVolume(store, directory);
        }
        Path attachments = directory.resolve(ATTACHMENTS);
        if (Files.exists(directory.resolve(VAULT))
                && AtomicFiles.namesIn(attachments).isEmpty()) {
            throw missingVolume(attachments, directory);
        }
    }

    /** Clears the loss marker once a tenant has opened. A volume that goes missing later may only be unmounted. */
    public void clearLossMarker(TenantRecord tenant) throws IOException {
        AtomicFiles.deleteTree(of(tenant.name()).resolve(LOST));
    }

    private static LedgerException missingVolume(Path part, Path directory) {
        return new LedgerException(
                part + " is absent or empty; mount its volume. If its files are permanently lost, create the empty"
                        + " file " + directory.resolve(LOST));
    }

    /** As {@link #requireAllVolumes}, unless it is {@link #remove} that has taken the files. */
    public void requireRemovable(TenantRecord tenant) throws IOException {
        if (Files.notExists(removalMarkerOf(tenant))) {
            requireAllVolumes(tenant);
        }
    }

    /** Deletes all files of a closed tenant, ordered so that {@link #requireRemovable} still passes after a crash at any step. */
    public void remove(TenantRecord tenant) throws IOException {
        remove(tenant, () -> {});
    }

    /** Overload that lets tests inject a crash between steps. */
    void remove(TenantRecord tenant, Runnable betweenSteps) throws IOException {
        Path directory = of(tenant.name());
        overwriteRootKey(directory);
        requireNoLinkedDirectory(directory);
        deleteInSubdirectories(
                directory.resolve(StoreNames.DIRECTORY)); // while the store marker can still reveal a missing volume
        deleteAttachments(directory.resolve(ATTACHMENTS)); // while the vault can still reveal a missing volume
        betweenSteps.run();
        AtomicFiles.deleteTree(directory.resolve(StoreNames.MARKER));
        AtomicFiles.deleteTree(directory.resolve(VAULT));
        betweenSteps.run();
        deleteInSubdirectories(directory);
        createDirectory(stagingRoot());
        AtomicFiles.replaceText(removalMarkerOf(tenant), ""); // deferred until space has been freed on a full disk
        betweenSteps.run();
        discardStagingDirectory(tenant);
        AtomicFiles.deleteTree(directory);
    }

    /** Clears the marker once the tenant record reflects the removal. */
    public void clearRemovalMarker(TenantRecord tenant) throws IOException {
        AtomicFiles.deleteTree(removalMarkerOf(tenant));
    }

    /** Leaves an empty file, so that the volume does not appear to be missing. */
    private static void deleteAttachments(Path attachments) throws IOException {
        List<String> names = AtomicFiles.namesIn(attachments);
        if (!names.isEmpty() && !names.contains(REMOVING)) {
            AtomicFiles.replaceText(attachments.resolve(REMOVING), "");
        }
        for (String name : names) {
            if (!name.equals(REMOVING)) {
                AtomicFiles.deleteTree(attachments.resolve(name));
            }
        }
    }

    private static void deleteInSubdirectories(Path directory) throws IOException {
        for (String name : AtomicFiles.namesIn(directory)) {
            Path part = directory.resolve(name);
            if (Files.isDirectory(part)) {
                for (String inner : AtomicFiles.namesIn(part)) {
                    AtomicFiles.deleteTree(part.resolve(inner));
                }
            }
        }
    }

    private static void shred(Path directory) throws IOException {
        overwriteRootKey(directory);
        requireNoLinkedDirectory(directory);
        AtomicFiles.deleteTree(directory);
    }

    /** Runs first, so that remnants of deleted attachments on the disk cannot be decrypted. */
    private static void overwriteRootKey(Path directory) throws IOException {
        overwrite(directory.resolve(VAULT));
    }

    /** Destroys the root key in a vault file, if there is one. */
    public static void overwrite(Path vault) throws IOException {
        if (Files.isRegularFile(vault)) {
            try (RandomAccessFile file = new RandomAccessFile(vault.toFile(), "rw")) {
                file.write(new byte[Math.toIntExact(file.length())]);
            }
            AtomicFiles.syncContent(vault);
        }
    }

    /** Deleting a link would leave the tenant's data at its target, and following it could delete unrelated data. */
    private static void requireNoLinkedDirectory(Path path) throws IOException {
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw new IOException(path + " is a dangling link; mount its volume, or remove the link");
        }
        if (!Files.isDirectory(path)) {
            return;
        }
        if (Files.isSymbolicLink(path)) {
            throw new IOException(path + " is a link; remove it and its target directory manually");
        }
        for (String name : AtomicFiles.namesIn(path)) {
            requireNoLinkedDirectory(path.resolve(name));
        }
    }

    /** Syncs the entry of an existing directory too, since a killed process may have created it. */
    private static Path createDirectory(Path directory) throws IOException {
        AtomicFiles.createOwnerOnlyDirectory(directory);
        AtomicFiles.syncDirectory(directory.getParent());
        return directory;
    }
}
