package org.tallystick.examples.municipality.statements;

import org.tallystick.application.Dossiers.Kind;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * A client's note to its supplier. A dispute note's id is its {@link #commitment}, which the dispute references. A credit
 * request has the id of its work statement.
 */
public record WorkNote(Hash salt, @MaxBytes(4_000) String text) {
    static final Kind<WorkNote> KIND = Kind.of(WorkNote.class).shared();

    static final int MAX_LENGTH = 1_000;

    /** SHA-256 of a label, the hex-encoded salt and the text. Must match {@code decisions.js}. */
    public Hash commitment() {
        return Sha256.hash(Bytes.utf8("work note " + salt.toHex() + text));
    }

    /** Omits the text, which must not be logged. */
    @Override
    public String toString() {
        return "note " + commitment().shortHex();
    }
}
