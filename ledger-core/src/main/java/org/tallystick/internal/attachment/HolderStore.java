package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * A node's files, keys and log, once they are known to be the ones that it last used. Three parts witness one another:
 *
 * <ul>
 *   <li>The vault's root key names the index of the keys.
 *   <li>The index has the store's label.
 *   <li>The ledger has the last label that the node has signed.
 * </ul>
 *
 * <p>A {@link StoreWitness} covers what has happened since. Nothing is written while they disagree, unless the operator has
 * declared the loss. One check-in at a time.
 *
 * <p>The label has a mark: the store's random id, and a generation that only rises. A check-in is the call that records
 * the mark on the ledger. A store that is put back from an older copy has a lower generation, and so is noticed.
 */
record HolderStore(
        SealedFiles files,
        ReadingLog log,
        DerivedPlaces derived,
        Hash owner,
        Set<String> declaredLosses,
        SaltSource salts) {

    /** The register, as far as a store deals with it. */
    interface Registry {

        /** Completes when the call is final; with false if it reverted because the ledger has recorded another store. */
        CompletableFuture<Boolean> accepts(CheckIn call);

        /** The mark that the ledger has of this node. */
        StoreMark recorded();
    }

    /**
     * Opens the store.
     *
     * @param owner identifies the chain and the node
     * @param recorded what this node's copy of the ledger has; it may be behind, so {@link #checkIn} has the last word
     * @param lacksALastCopy see {@link LastCopies#isAnyMissingFrom}; asked only if files are missing
     * @throws StoreLoss if a part is absent or older, and its code is not among the declared ones
     */
    static HolderStore open(
            HolderSetup setup,
            WitnessNote note,
            Hash owner,
            StoreMark recorded,
            Predicate<Set<Hash>> lacksALastCopy,
            Supplier<Instant> clock)
            throws IOException {
        AttachmentStore volume = setup.store();
        Set<String> declared = setup.options().declaredLosses();
        Map<String, Long> found = volume.open();
        StoreWitness witness = new StoreWitness(volume, found, note);
        VolumeShares shares = new VolumeShares(volume);
        ReadingLog log = new ReadingLog(volume, found, witness, shares, ReadingLog.MAX_LINES_A_DAY, clock);

        KeyRing ring = openKeyRing(setup, found, log, owner);
        requireOwner(ring.label(), owner);

        Optional<StoreLoss> lostFiles = lossOfFiles(ring.label(), recorded, witness);
        if (lostFiles.isPresent()) {
            lostFiles.get().throwUnlessIn(declared);
        } else if (!ring.label().isNone() && !ring.label().lossDeclared()) {
            Optional<StoreLoss> lostCopies = lossOfLastCopies(found, ring.label(), witness, lacksALastCopy);
            if (lostCopies.isPresent()) {
                lostCopies.get().throwUnlessIn(declared);
            }
        }
        boolean isCopyLost = found.containsKey(AttachmentStore.COPY_LOST);
        if (lostFiles.isPresent() || (isCopyLost && !ring.label().isNone())) {
            log.restart();
            ring.relabel(StoreLabel.afterLoss(owner, setup.salts()));
        } else {
            restartLogIfLost(log, ring.label(), witness, declared);
        }

        if (isCopyLost) {
            volume.delete(List.of(AttachmentStore.COPY_LOST));
        }
        DerivedPlaces derived = new DerivedPlaces(volume, found, declared);
        requireStoredOrDeclaredLost(derived, ring.label(), declared);
        SealedFiles files = new SealedFiles(volume, ring, witness, shares, found);
        return new HolderStore(files, log, derived, owner, declared, setup.salts());
    }

    /** If the keys are lost and the operator has declared it, restarts the log and replaces the ring. */
    private static KeyRing openKeyRing(HolderSetup setup, Map<String, Long> found, ReadingLog log, Hash owner)
            throws IOException {
        try {
            return new KeyRing(setup.store(), setup.vault(), found);
        } catch (StoreLoss loss) {
            loss.throwUnlessIn(setup.options().declaredLosses());
            log.restart();
            return KeyRing.replacingLost(
                    setup.store(), setup.vault(), found, StoreLabel.afterLoss(owner, setup.salts()));
        }
    }

    private static void requireOwner(StoreLabel label, Hash owner) throws IOException {
        if (!label.isNone() && !label.owner().equals(owner)) {
            throw new IOException("they belong to another node or ledger; give this node its own directory and vault");
        }
    }

    /** A store with another id than the recorded one may be its successor, which the node's chain does not have yet. */
    private static Optional<StoreLoss> lossOfFiles(StoreLabel label, StoreMark recorded, StoreWitness witness) {
        boolean isComparable = label.isNone() || label.mark().id().equals(recorded.id());
        if (isComparable && !label.mark().continues(recorded)) {
            return Optional.of(StoreLoss.of(recorded));
        } else if (witness.missesFiles(label.mark().id())) {
            return Optional.of(StoreLoss.olderCopyOf(label.mark()));
        }
        return Optional.empty();
    }

    /**
     * Opening destroys the key of each file that is absent. One of several holders fetches it again. The only one would
     * lose it for good, although its file may merely not have been copied yet.
     */
    private static Optional<StoreLoss> lossOfLastCopies(
            Map<String, Long> found, StoreLabel label, StoreWitness witness, Predicate<Set<Hash>> lacksALastCopy) {
        Set<Hash> present = found.entrySet().stream()
                .flatMap(file -> SealedFile.named(file.getKey(), file.getValue()).stream())
                .map(SealedFile::commitment)
                .collect(Collectors.toSet());
        long missing = witness.held() - present.size();
        if (missing <= 0 || !lacksALastCopy.test(present)) {
            return Optional.empty();
        }
        String finding = missing + " of the " + witness.held()
                + " files of attachments (data-*) are missing, and this node is the only holder of some";
        return Optional.of(new StoreLoss(finding, missing + " files of " + label.mark()));
    }

    /** Throws {@link StoreLoss} instead if the operator has not declared the loss. */
    private static void restartLogIfLost(ReadingLog log, StoreLabel label, StoreWitness witness, Set<String> declared)
            throws IOException {
        if (!label.isNone()
                && (!log.isIntact() || witness.missesReadings(label.mark().id(), log))) {
            new StoreLoss("files of the log of readings (log-*) are missing or cut short", "log " + label.mark())
                    .throwUnlessIn(declared);
            log.restart();
        }
    }

    /** A new store, or one that replaces a lost one, need not have the file yet. */
    private static void requireStoredOrDeclaredLost(DerivedPlaces derived, StoreLabel label, Set<String> declared)
            throws IOException {
        if (!derived.isStored() && !label.isNone() && !label.lossDeclared()) {
            new StoreLoss("the file " + DerivedPlaces.FILE + " is missing or damaged", "derived " + label.mark())
                    .throwUnlessIn(declared);
        }
    }

    /**
     * Has the ledger accept this store and the node's consent. When this completes, the node has every earlier block. It fails
     * with {@link StoreLoss} if the ledger has recorded another store, and that loss has not been declared.
     */
    CompletableFuture<Void> checkIn(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        StoreLabel label = files.label();
        return registry.accepts(new CheckIn(label.mark(), label.lossDeclared(), holdsFor))
                .thenCompose(step(accepted -> accepted ? Steps.done() : checkInAfterLoss(registry, holdsFor)));
    }

    private CompletableFuture<Void> checkInAfterLoss(Registry registry, List<String> holdsFor) throws IOException {
        StoreLoss.of(registry.recorded()).throwUnlessIn(declaredLosses);
        log.restart();
        files.relabel(StoreLabel.afterLoss(owner, salts));
        return checkIn(registry, holdsFor);
    }

    /** Makes every copy of the store that exists now an older one. Only after {@link #checkIn}, or an old copy would catch up. */
    CompletableFuture<Void> advance(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        log.begin();
        derived.begin();
        files.relabel(files.label().next(owner, salts));
        return checkIn(registry, holdsFor);
    }

    /** Logs a reading, on this store and no other, in an organisation's share of the log. */
    void logReading(Registration entry, AccountId reader, String purpose, String payer) throws IOException {
        files.requireVolume();
        log.add(entry, reader, purpose, payer);
    }
}
