package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.model.AccountId;

/** Records for the auditor that a code for these entitlements was issued at an address that the register does not confirm. */
public record UnverifiedMailing(List<AccountId> rights) {
    public static final Kind<UnverifiedMailing> KIND =
            Kind.of(UnverifiedMailing.class).listed().guarded();

    /** Returns the warning for the approver of an order that adopts any. */
    public static Optional<Note> warningFor(Content order) {
        int count = order.adoptions(UnverifiedMailing.class).size();
        return count == 0 ? Optional.empty() : Optional.of(Note.warning("LetterToNewAddress", "count", count));
    }
}
