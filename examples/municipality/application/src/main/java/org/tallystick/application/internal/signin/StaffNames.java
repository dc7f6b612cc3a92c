package org.tallystick.application.internal.signin;

import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.application.internal.VersionConflicts;
import org.tallystick.model.Hash;

/** Stores each user's name in a dossier, as last reported by the identity provider. */
public final class StaffNames {
    static final int MAX_LENGTH = 100;

    private StaffNames() {}

    /** Sanitises a name to one line without invisible characters, since some providers let users edit their name. */
    public static String sanitise(String name) {
        String visible =
                name.replaceAll("[\\s\\p{Z}]+", " ").replaceAll("\\p{C}", "").strip();
        int length = Math.min(MAX_LENGTH, visible.codePointCount(0, visible.length()));
        return visible.substring(0, visible.offsetByCodePoints(0, length));
    }

    /** Files a name, unless it is the current one. */
    public static void store(Dossiers dossiers, Clerk clerk, Hash person, StaffName wanted) {
        Optional<Version<StaffName>> current = dossiers.find(person, StaffName.class);
        if (current.isPresent() && current.get().value().equals(wanted)) {
            return;
        }
        try {
            clerk.file(current.map(version -> version.revise(wanted)).orElseGet(() -> Edit.create(person, wanted)));
        } catch (RuntimeException e) {
            if (!VersionConflicts.isConflict(
                    e)) { // a conflict means that another browser of this user has filed the name
                throw e;
            }
        }
    }
}
