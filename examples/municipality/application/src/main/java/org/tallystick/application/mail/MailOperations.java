package org.tallystick.application.mail;

import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.model.MaxBytes;

/** The operations with which recipients manage their own e-mail address. The page part {@code emailSettings} calls them. */
public final class MailOperations {
    /** The maximum length of an address, from RFC 5321. */
    public static final int MAX_ADDRESS_BYTES = 254;

    private MailOperations() {}

    /** Returns the caller's addresses. */
    public record ShowEmailAddress() implements Operation.Read<EmailAddresses> {}

    /**
     * A recipient's addresses.
     *
     * @param isAvailable whether this node can send e-mail
     * @param verified the address that receives notifications
     * @param unverified the address to which a confirmation code was sent
     */
    public record EmailAddresses(boolean isAvailable, Optional<String> verified, Optional<String> unverified) {}

    /**
     * Mails a confirmation code to an address. Rejected with {@code BadEmailAddress}, {@code TooManyEmailCodes} after five
     * requests in a day, or {@code EmailUnavailable}.
     *
     * @param language {@code en} or {@code nl}
     */
    public record RequestEmailCode(
            @MaxBytes(MAX_ADDRESS_BYTES) String address,
            @MaxBytes(2) String language) implements Operation.Write<Void> {}

    /**
     * Makes the address of the last request the verified one, and notifies the previous address. Rejected with
     * {@code WrongEmailCode}, also when the code is a day old.
     */
    public record ConfirmEmailCode(@MaxBytes(32) String code) implements Operation.Write<Void> {}

    /** Removes the caller's address, and notifies it of that. */
    public record RemoveEmailAddress() implements Operation.Write<Void> {}
}
