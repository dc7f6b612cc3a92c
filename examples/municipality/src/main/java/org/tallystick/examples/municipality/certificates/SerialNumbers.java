package org.tallystick.examples.municipality.certificates;

import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Allocates each of a key's serial numbers at most once. The status list index is derived from the serial number.
 *
 * <p>The n-th version of a key's dossier reserves the n-th range of numbers. The ledger counts versions, so a restart, a
 * restored backup or a second server never reuses a range. A restart discards the rest of the current range. Thread-safe.
 */
final class SerialNumbers {
    static final int BLOCK = 128;

    /** Only the dossier's version numbers matter. */
    record SerialBlock(int key) {}

    static final Dossiers.Kind<SerialBlock> KIND =
            Dossiers.Kind.of(SerialBlock.class).listed();

    private final Kit kit;
    private int key; // guarded by this, as are the next two
    private int next;
    private int end;

    SerialNumbers(Kit kit) {
        this.kit = kit;
    }

    /** Rejects the operation when the key's serial numbers are exhausted. */
    synchronized int allocate(int ofKey, Clerk clerk) {
        if (ofKey != key || next == end) {
            int block = reserve(ofKey, clerk);
            key = ofKey;
            end = block * BLOCK;
            next = end - BLOCK;
        }
        Operation.require(next < CertificateRecords.LIST_SIZE, "IssuerKeyUsedUp");
        return next++;
    }

    private int reserve(int ofKey, Clerk clerk) {
        Hash id = Sha256.hash(Bytes.utf8("serial numbers of key " + ofKey));
        SerialBlock block = new SerialBlock(ofKey);
        Edit<SerialBlock> edit = kit.dossiers()
                .find(id, SerialBlock.class)
                .map(last -> last.revise(block))
                .orElseGet(() -> Edit.create(id, block));
        return clerk.file(edit).number();
    }
}
