package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * A node's files, keys and log, once they are known to be the ones that it last used. Three parts witness one another: the vault's
 * root key names the index of the keys, the index has the store's label, and the ledger has the last label that the node has
 * signed. A {@link StoreWitness} covers what has happened since. Nothing is written while they disagree, unless the operator has declared the loss. For one thread at a time.
 */
record HolderStore(SealedFiles files, ReadingLog log, DerivedPlaces derived, Hash owner, Set<String> declaredLosses) {
    /** The register, as far as a store deals with it. */
    interface Registry {
        /** Returns when the call is final; false if it reverted because the ledger has recorded another store. */
        boolean accepts(CheckIn call) throws IOException;

        /** The mark that the ledger has of this node. */
        StoreMark recorded() throws IOException;
    }

    /**
     * Opens the store.
     *
     * @param owner identifies the chain and the node
     * @param recorded what this node's copy of the ledger has; it may be behind, so {@link #checkIn} has the last word
     * @throws StoreLoss if a part is absent or older, and its code is not among the declared ones
     */
    static HolderStore open(
            AttachmentStore store,
            KeyVault vault,
            StoreWitness.Note note,
            Hash owner,
            StoreMark recorded,
            Set<String> declaredLosses,
            Supplier<Instant> clock)
            throws IOException {
        Map<String, Long> found = store.open();
        StoreWitness witness = new StoreWitness(store, found, note);
        VolumeShares shares = new VolumeShares(store);
        ReadingLog log = new ReadingLog(store, found, witness, shares, ReadingLog.MAX_LINES_A_DAY, clock);
        KeyRing ring;
        try {
            ring = new KeyRing(store, vault, found);
        } catch (StoreLoss loss) {
            loss.throwUnlessIn(declaredLosses);
            log.restart();
            ring = KeyRing.replacingLost(store, vault, found, StoreLabel.afterLoss(owner));
        }
        StoreLabel label = ring.label();
        if (!label.isNone() && !label.owner().equals(owner)) {
            throw new IOException("they belong to another node or ledger; give this node its own directory and vault");
        }
        boolean isComparable = label.isNone() || label.mark().id().equals(recorded.id());
        if (isComparable && !label.mark().continues(recorded)) {
            StoreLoss.of(recorded).throwUnlessIn(declaredLosses);
            log.restart();
            ring.relabel(StoreLabel.afterLoss(owner));
        } else if (witness.missesFiles(label.mark().id())) {
            StoreLoss.olderCopyOf(label.mark()).throwUnlessIn(declaredLosses);
            log.restart();
            ring.relabel(StoreLabel.afterLoss(owner));
        } else if (!label.isNone()
                && (!log.isIntact() || witness.missesReadings(label.mark().id(), log))) {
            new StoreLoss("files of the log of readings (log-*) are missing or cut short", "log " + label.mark())
                    .throwUnlessIn(declaredLosses);
            log.restart();
        }
        DerivedPlaces derived = new DerivedPlaces(store, found, declaredLosses);
        if (!derived.isStored() && !ring.label().isNone() && !ring.label().lossDeclared()) {
            new StoreLoss("the file " + DerivedPlaces.FILE + " is missing or damaged", "derived " + label.mark())
                    .throwUnlessIn(declaredLosses);
        }
        return new HolderStore(
                new SealedFiles(store, ring, witness, shares, found), log, derived, owner, declaredLosses);
    }

    /**
     * Has the ledger accept this store and the node's consent. When this returns, the node has every earlier block.
     *
     * @throws StoreLoss if the ledger has recorded another store, and that loss has not been declared
     */
    void checkIn(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        StoreLabel label = files.label();
        if (!registry.accepts(new CheckIn(label.mark(), label.lossDeclared(), holdsFor))) {
            StoreLoss.of(registry.recorded()).throwUnlessIn(declaredLosses);
            log.restart();
            files.relabel(StoreLabel.afterLoss(owner));
            checkIn(registry, holdsFor);
        }
    }

    /** Makes every copy of the store that exists now an older one. Only after {@link #checkIn}, or an old copy would catch up. */
    void advance(Registry registry, List<String> holdsFor) throws IOException {
        files.requirePresent();
        log.begin();
        derived.begin();
        files.relabel(files.label().next(owner));
        checkIn(registry, holdsFor);
    }

    /** Logs a reading, on this store and no other, in an organisation's share of the log. */
    void logReading(Registration entry, AccountId reader, String purpose, String payer) throws IOException {
        files.requireVolume();
        log.add(entry, reader, purpose, payer);
    }
}
