package org.tallystick.application.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;

/** Hands messages to the mail system. Used by one thread at a time; may block for a bounded time. */
interface MailTransport {
    /** What the mail system did with a message. */
    enum Outcome {
        /** It has taken responsibility for the message. */
        ACCEPTED,
        /** It will never accept mail for this recipient. */
        NO_SUCH_RECIPIENT,
        /** It cannot accept this message now. */
        DEFERRED
    }

    /** Sends one message; throws if the failure is not specific to that message. */
    Outcome send(MimeMessage message) throws MessagingException, IOException;
}
