package org.tallystick.attachments.internal;

import static org.tallystick.attachments.internal.IoFutures.step;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * A custodian's files, keys and access log, verified to be the ones that it last used. Three records cross-check each other:
 *
 * <ul>
 * <li>The vault's root key identifies the key index.
 * <li>The key index contains the store's label.
 * <li>The ledger records the last label that the node signed.
 * </ul>
 *
 * <p>A {@link VolumeMarker} covers later changes. Nothing is written while they disagree, unless the operator has declared the
 * loss. Check-ins must not overlap.
 *
 * <p>The label contains a mark: the store's random id and a monotonic generation. A check-in records the mark on-chain, so a
 * store restored from an older copy is detected by its lower generation.
 */
record CustodianStore(
        AttachmentStore volume,
        SealedFiles files,
        AttachmentAccessLog log,
        DerivedDataLocations derived,
        MirrorRecord mirrorRecord,
        Hash owner,
        Set<String> declaredLosses,
        SaltSource salts) {

    /** The on-chain registry operations that a store needs. */
    interface Registry {

        /** Completes when the call is final; yields false if it reverted because the ledger has recorded a different store. */
        CompletableFuture<Boolean> accepts(CheckIn call);

        /** Returns the store mark recorded on the ledger for this node. */
        StoreMark recorded();
    }

    /**
     * Opens the store.
     *
     * @param owner identifies the chain and the node
     * @param recorded what this node's copy of the ledger has; it may be behind, so {@link #checkIn} is authoritative
     * @param lacksALastCopy see {@link LastCopies#isAnyMissingFrom}; asked only if files are missing
     * @throws StoreLossException if a part is absent or older, and its code is not among the declared ones
     */
    static CustodianStore open(
            CustodianSetup setup,
            VolumeMarkerRecord note,
            Hash owner,
            StoreMark recorded,
            Predicate<Set<Hash>> lacksALastCopy,
            Supplier<Instant> clock)
            throws IOException {
        AttachmentStore volume = setup.store();
        Set<String> declared = setup.options().declaredLosses();
        Map<String, Long> existingFiles = volume.open();
        VolumeMarker marker = new VolumeMarker(volume, existingFiles, note);
        VolumeQuotas shares = new VolumeQuotas(volume);
        AttachmentAccessLog log = new AttachmentAccessLog(
                volume, existingFiles, marker, shares, AttachmentAccessLog.MAX_LINES_PER_DAY, clock);

        MirrorRecord mirror = new MirrorRecord(volume, existingFiles);
        KeyRing ring = openKeyRing(setup, existingFiles, log, mirror, owner);
        requireOwner(ring.label(), owner);

        Optional<StoreLossException> lostFiles = lossOfFiles(ring.label(), recorded, marker);
        if (lostFiles.isPresent()) {
            lostFiles.get().throwUnlessIn(declared);
            expectConfiguredMirror(setup, mirror);
        } else if (!ring.label().isNone() && !ring.label().lossDeclared()) {
            Optional<StoreLossException> lostCopies =
                    lossOfLastCopies(existingFiles, ring.label(), marker, lacksALastCopy);
            if (lostCopies.isPresent()) {
                lostCopies.get().throwUnlessIn(declared);
            }
        }
        boolean isCopyLost = existingFiles.containsKey(AttachmentStore.COPY_LOST);
        if (lostFiles.isPresent() || (isCopyLost && !ring.label().isNone())) {
            log.restart();
            ring.relabel(StoreLabel.afterLoss(owner, setup.salts()));
        } else {
            restartLogIfLost(log, ring.label(), marker, declared);
        }

        if (isCopyLost) {
            volume.delete(List.of(AttachmentStore.COPY_LOST));
        }
        DerivedDataLocations derived = new DerivedDataLocations(volume, existingFiles, declared);
        requireStoredOrDeclaredLost(derived, ring.label(), declared);
        SealedFiles files = new SealedFiles(volume, ring, marker, shares, existingFiles);
        return new CustodianStore(volume, files, log, derived, mirror, owner, declared, setup.salts());
    }

    /** The record may have been lost with the store. Without it, an unmounted mirror would be taken for a new one. */
    private static void expectConfiguredMirror(CustodianSetup setup, MirrorRecord mirror) throws IOException {
        if (setup.mirror().isPresent() && !mirror.exists()) {
            mirror.expectAny(setup.salts().next());
        }
    }

    /** If the keys are lost and the operator has declared the loss, restarts the log and replaces the key ring. */
    private static KeyRing openKeyRing(
            CustodianSetup setup,
            Map<String, Long> existingFiles,
            AttachmentAccessLog log,
            MirrorRecord mirror,
            Hash owner)
            throws IOException {
        try {
            return new KeyRing(setup.store(), setup.vault(), existingFiles);
        } catch (StoreLossException loss) {
            loss.throwUnlessIn(setup.options().declaredLosses());
            expectConfiguredMirror(setup, mirror);
            log.restart();
            return KeyRing.replacingLost(
                    setup.store(), setup.vault(), existingFiles, StoreLabel.afterLoss(owner, setup.salts()));
        }
    }

    private static void requireOwner(StoreLabel label, Hash owner) throws IOException {
        if (!label.isNone() && !label.owner().equals(owner)) {
            throw new IOException("they belong to another node or ledger; give this node its own directory and vault");
        }
    }

    /** A store whose id differs from the recorded one may be a successor that is not on this node's chain yet. */
    private static Optional<StoreLossException> lossOfFiles(StoreLabel label, StoreMark recorded, VolumeMarker marker) {
        boolean isComparable = label.isNone() || label.mark().id().equals(recorded.id());
        if (isComparable && !label.mark().continues(recorded)) {
            return Optional.of(StoreLossException.of(recorded));
        } else if (marker.missesFiles(label.mark().id())) {
            return Optional.of(StoreLossException.olderCopyOf(label.mark()));
        }
        return Optional.empty();
    }

    /**
     * Opening destroys the key of each missing file. One of several custodians can refetch it, but a sole custodian would lose
     * it permanently, even if the file merely has not been copied yet.
     */
    private static Optional<StoreLossException> lossOfLastCopies(
            Map<String, Long> existingFiles,
            StoreLabel label,
            VolumeMarker marker,
            Predicate<Set<Hash>> lacksALastCopy) {
        Set<Hash> present = SealedFile.commitmentsIn(existingFiles);
        long missing = marker.held() - present.size();
        if (missing <= 0 || !lacksALastCopy.test(present)) {
            return Optional.empty();
        }
        String finding = missing + " of the " + marker.held()
                + " files of attachments (data-*) are missing, and this node is the only custodian of some";
        return Optional.of(new StoreLossException(finding, missing + " files of " + label.mark()));
    }

    /** Throws {@link StoreLossException} instead if the operator has not declared the loss. */
    private static void restartLogIfLost(
            AttachmentAccessLog log, StoreLabel label, VolumeMarker marker, Set<String> declared) throws IOException {
        if (!label.isNone()
                && (!log.isIntact() || marker.missesReadings(label.mark().id(), log))) {
            new StoreLossException("files of the access log (log-*) are missing or truncated", "log " + label.mark())
                    .throwUnlessIn(declared);
            log.restart();
        }
    }

    /** A new or replacement store might not have the file yet. */
    private static void requireStoredOrDeclaredLost(
            DerivedDataLocations derived, StoreLabel label, Set<String> declared) throws IOException {
        if (!derived.isStored() && !label.isNone() && !label.lossDeclared()) {
            new StoreLossException(
                            "the file " + DerivedDataLocations.FILE + " is missing or corrupt",
                            "derived " + label.mark())
                    .throwUnlessIn(declared);
        }
    }

    /**
     * Has the ledger accept this store and the node's consent. When this completes, the node has every earlier block. It fails
     * with {@link StoreLossException} if the ledger has recorded another store, and that loss has not been declared.
     */
    CompletableFuture<Void> checkIn(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        StoreLabel label = files.label();
        return registry.accepts(new CheckIn(label.mark(), label.lossDeclared(), holdsFor))
                .thenCompose(step(accepted -> accepted ? IoFutures.done() : checkInAfterLoss(registry, holdsFor)));
    }

    private CompletableFuture<Void> checkInAfterLoss(Registry registry, List<String> holdsFor) throws IOException {
        StoreLossException.of(registry.recorded()).throwUnlessIn(declaredLosses);
        log.restart();
        files.relabel(StoreLabel.afterLoss(owner, salts));
        return checkIn(registry, holdsFor);
    }

    /**
     * Advances the generation, making all existing copies of the store stale. Call only after {@link #checkIn}, or a stale copy
     * would catch up.
     */
    CompletableFuture<Void> advance(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        log.initialize();
        derived.initialize();
        files.relabel(files.label().next(owner, salts));
        return checkIn(registry, holdsFor);
    }

    /** Logs a read after verifying the store's identity, and charges it to an organisation's log quota. */
    void logAccess(Registration entry, AccountId reader, String purpose, String payer) throws IOException {
        files.requireVolume();
        log.add(entry, reader, purpose, payer);
    }
}
