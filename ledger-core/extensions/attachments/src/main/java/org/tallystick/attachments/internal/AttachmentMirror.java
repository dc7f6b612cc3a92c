package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.MirrorSetup;

/**
 * A custodian's second copies. The mirror is a store with its own keys and vault, so it is readable without the node's own
 * store, and an erasure destroys a key in each. Thread-safe. The synchronized methods block on the mirror's disk.
 *
 * <p>The mirror is opened on first use, and again after it was unreachable. Once the {@link MirrorRecord} exists, only that
 * mirror is accepted, until the operator declares it lost. Receipts report that loss like that of the node's own store.
 * Without that record, a mirror that has files is accepted only if the ledger names one of them.
 */
final class AttachmentMirror {

    /** How an operator sets a mirror. */
    static final String SETTING = "set attachment-mirror to an existing directory on another disk (in Spring:"
            + " tallystick.attachment-mirror; with LedgerBuilder: attachmentMirror)";

    /** The mirror has no quotas of its own, so all its files have one payer. */
    private static final String PAYER = "mirror";

    /** Thrown if the mirror cannot be used. The message is shown in the health status. */
    static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        private UnavailableException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private final Optional<MirrorSetup> setup;
    private final boolean isRequired;
    private final CustodianStore own;
    private final MirrorRecord record;
    private final AttachmentLink link;
    private volatile Optional<SealedFiles> opened = Optional.empty(); // written under this
    private volatile Optional<String> writeFailure = Optional.empty(); // of the last copy

    AttachmentMirror(CustodianSetup node, CustodianStore own, AttachmentLink link) throws IOException {
        this.setup = node.mirror();
        this.isRequired = node.needsSecondCopy();
        this.own = own;
        this.record = own.mirrorRecord();
        this.link = link;
        if (record.lossCode().filter(own.declaredLosses()::contains).isPresent()) {
            declareLossUnlessReachable();
        }
    }

    private void declareLossUnlessReachable() throws IOException {
        try {
            files();
        } catch (UnavailableException lost) {
            own.files().relabel(StoreLabel.afterLoss(own.owner(), own.salts()));
            record.delete();
        }
    }

    boolean isConfigured() {
        return setup.isPresent();
    }

    /** Whether the node has no mirror, and must therefore refuse to be a sole custodian. */
    boolean isLacking() {
        return isRequired && setup.isEmpty();
    }

    /** Whether a mirror is configured, or an earlier one is unaccounted for. */
    boolean exists() {
        return setup.isPresent() || record.exists();
    }

    /** False only if it is certain that there is no intact copy in a mirror. Never blocks. */
    boolean mayHave(Hash commitment) {
        return exists() && opened.map(files -> files.hasIntact(commitment)).orElse(true);
    }

    /** Returns the mirror's files after checking that they are present; a new object after each interruption. */
    synchronized SealedFiles files() throws UnavailableException {
        if (opened.isPresent() && isPresent(opened.get())) {
            return opened.get();
        }
        opened = Optional.empty();
        requireKnownToLedger();
        try {
            opened = Optional.of(open(setup.orElseThrow(() -> new IOException("attachment-mirror is no longer set"))));
            return opened.get();
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /**
     * Throws if the mirror's files are all that is left of an earlier run. Using it would destroy them as unreferenced deposits,
     * although a backup may name them. Call only while the node is in sync.
     */
    synchronized void requireKnownToLedger() throws UnavailableException {
        if (setup.isEmpty() || record.exists()) {
            return;
        }
        Set<Hash> held = listAttachments(setup.get());
        if (held.isEmpty() || (link.hasRegistry() && held.stream().anyMatch(this::isRegistered))) {
            return;
        }
        String finding = "This node has run before: the attachment mirror" + place() + " has " + held.size()
                + " attachments, and the ledger names none of them";
        StoreLossException loss =
                new StoreLossException(finding, "blocks of " + held.size() + " files " + fingerprintOf(held));
        if (!own.declaredLosses().contains(loss.code())) {
            throw new UnavailableException(
                    finding + ". The node keeps them, and accepts no deposit as a sole custodian. Stop it, and restore"
                            + " its latest backup. If there is none, set attachment-mirror to an empty directory, or"
                            + " have them destroyed with the setting declare-loss=" + loss.code()
                            + " (in Java: LedgerBuilder.declareLoss).",
                    loss);
        }
    }

    /** Makes the loss code specific to these files, so that it does not cover a later loss. */
    private static long fingerprintOf(Set<Hash> commitments) {
        return commitments.stream()
                .mapToLong(commitment -> commitment.toHex().hashCode())
                .sum();
    }

    private Set<Hash> listAttachments(MirrorSetup mirror) throws UnavailableException {
        try {
            return SealedFile.commitmentsIn(mirror.store().open());
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private boolean isRegistered(Hash commitment) {
        return link.query(new EntryOf(commitment)).isPresent();
    }

    private static boolean isPresent(SealedFiles files) {
        try {
            files.requirePresent();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private SealedFiles open(MirrorSetup mirror) throws IOException {
        Optional<Path> parent = mirror.store().location().map(Path::getParent);
        if (parent.isPresent() && !Files.isDirectory(parent.get())) {
            throw new IOException("there is no directory " + parent.get());
        }
        Map<String, Long> existingFiles = mirror.store().open();
        KeyRing ring = new KeyRing(mirror.store(), mirror.vault(), existingFiles);
        VolumeMarker marker = new VolumeMarker(mirror.store(), existingFiles, record);
        requireRecorded(ring.label(), marker, existingFiles);
        own.files().requireVolume();
        if (ring.label().isNone()) {
            ring.relabel(new StoreLabel(own.owner(), new StoreMark(own.salts().next(), 1), false));
        }
        SealedFiles files =
                new SealedFiles(mirror.store(), ring, marker, new VolumeQuotas(mirror.store()), existingFiles);
        files.reserveFor(List.of(PAYER));
        marker.save();
        return files;
    }

    /** Opening destroys the keys of missing files, which may be the last copies if the node has lost its own store. */
    private void requireRecorded(StoreLabel label, VolumeMarker marker, Map<String, Long> existingFiles)
            throws IOException {
        Hash id = label.mark().id();
        long present = existingFiles.keySet().stream()
                .filter(name -> name.startsWith(SealedFile.PREFIX))
                .count();
        if (label.isNone() && record.exists()) {
            throw new IOException("it has none of this node's files");
        } else if (!label.isNone() && !label.owner().equals(own.owner())) {
            throw new IOException("it belongs to another node or ledger");
        } else if (!record.mirrorId().orElse(id).equals(id) || marker.missesFiles(id)) {
            throw new IOException("it is another mirror than this node last used, or an older copy");
        } else if (record.exists() && record.mirrorId().isEmpty() && present < marker.held()) {
            throw new IOException((marker.held() - present) + " of its files are missing");
        }
    }

    private UnavailableException unreachable(IOException cause) {
        String remedy = record.lossCode()
                .map(code -> "Mount it or put it back. If it is permanently lost, start the node with an empty mirror"
                        + " directory and the setting declare-loss=" + code + " (in Java: LedgerBuilder.declareLoss).")
                .orElse("Mount or create it, or empty it if its files are unusable.");
        return new UnavailableException(
                "The attachment mirror" + place() + " is unreachable: " + cause.getMessage()
                        + ". Meanwhile this node confirms no erasure, and accepts no deposit as a sole custodian. "
                        + remedy,
                cause);
    }

    private UnavailableException unwritable(IOException cause) {
        return new UnavailableException(
                "The attachment mirror" + place() + " cannot be written: " + cause.getMessage()
                        + ". Check its disk and its free space.",
                cause);
    }

    private String place() {
        return setup.flatMap(mirror -> mirror.store().location())
                .map(directory -> " " + directory)
                .orElse("");
    }

    /** Durably copies one of the node's attachments, unless the mirror has it. Fails if the node has no intact copy. */
    synchronized void store(Hash commitment, Runnable beforeChunk) throws IOException {
        SealedFiles mirror = files();
        if (mirror.hasIntact(commitment)) {
            return;
        }
        try {
            mirror.putCopy(own.files(), commitment, PAYER, beforeChunk);
            writeFailure = Optional.empty();
        } catch (IOException e) {
            if (!own.files().hasIntact(commitment)) {
                throw e;
            }
            UnavailableException failure = unwritable(e);
            writeFailure = Optional.of(failure.getMessage());
            throw failure;
        }
    }

    /** Reports a failed copy until the next one succeeds. Never blocks. */
    List<String> warnings() {
        return writeFailure.stream().toList();
    }

    /** Destroys the mirror's copies. Call after the node's own are erased, so that none is copied again. */
    synchronized void erase(Collection<Hash> commitments) throws UnavailableException {
        SealedFiles mirror = files();
        try {
            mirror.erase(commitments);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }
}
