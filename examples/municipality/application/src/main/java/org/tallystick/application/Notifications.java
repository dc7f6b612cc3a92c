package org.tallystick.application;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Notification.Text;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/**
 * The durable outbox for e-mail. Each recipient has one private dossier with a verified address and the unsent mails, so the
 * outbox survives a restart or takeover, and erasing that dossier removes both. A background task delivers each mail at least
 * once. Only the recipient can set an address; no staff operation reads or changes it.
 *
 * <p>A recipient is any pseudonym that the application chooses; see {@code Application.mailRecipient}. Thread-safe; methods
 * block.
 */
public final class Notifications {
    /** The maximum number of unsent mails for one recipient. */
    public static final int MAX_UNSENT = 16;

    /** The number of a recipient's latest events that {@link #send} recognises. */
    public static final int MAX_EVENTS = 512;

    private static final int EVENT_HEX_DIGITS = 16;
    private static final int MAX_ATTEMPTS = 8;

    /** Finds a recipient's mailbox. */
    public static final Index<Mailbox> BY_RECIPIENT =
            Index.unique(Mailbox.class, "recipient", mailbox -> List.of(mailbox.recipient()));

    /** Finds the mailboxes that have unsent mail, under the value {@code true}. */
    public static final Index<Mailbox> WITH_UNSENT =
            Index.of(Mailbox.class, "unsent", mailbox -> mailbox.unsent().isEmpty() ? List.of() : List.of(true));

    /** The dossier kind, which every application has. */
    public static final Kind<Mailbox> KIND =
            Kind.of(Mailbox.class).with(BY_RECIPIENT).with(WITH_UNSENT);

    /** An e-mail address, and the language in which to write to it. */
    public record Contact(String address, String language) {
        /** Omits the address, which must not be logged. */
        @Override
        public String toString() {
            return "a contact";
        }
    }

    /**
     * An address that its owner has yet to confirm with the code mailed to it.
     *
     * @param salt from which the service derives the code; empty once the code is used or withdrawn
     */
    public record AddressRequest(Contact contact, Optional<Hash> salt, Instant at) {}

    /**
     * An unsent mail.
     *
     * @param id random; also its {@code Message-ID}, by which a receiver recognises a duplicate
     * @param route the page that it links to, if any
     */
    public record Mail(Hash id, Contact to, Text text, Optional<String> route, Instant queued) {}

    /**
     * A recipient's dossier.
     *
     * @param contact the verified address
     * @param requests the address requests of the last day, oldest first; only the last can be confirmed
     * @param events keyed hashes of the latest events that were mailed
     */
    public record Mailbox(
            Hash recipient,
            Optional<Contact> contact,
            List<AddressRequest> requests,
            List<Mail> unsent,
            List<String> events) {
        /** Returns a copy with another verified address, or none. */
        public Mailbox withContact(Optional<Contact> next) {
            return new Mailbox(recipient, next, requests, unsent, events);
        }

        /** Returns a copy with other address requests. */
        public Mailbox withRequests(List<AddressRequest> next) {
            return new Mailbox(recipient, contact, next, unsent, events);
        }

        /** Returns a copy with other unsent mails. */
        public Mailbox withUnsent(List<Mail> next) {
            return new Mailbox(recipient, contact, requests, next, events);
        }

        /** Returns a copy with one more unsent mail. */
        public Mailbox plus(Contact to, Notification notification, Instant now) {
            Optional<String> route = Optional.of(notification.route()).filter(text -> !text.isEmpty());
            Mail mail = new Mail(Secrets.random(), to, notification.texts().get(to.language()), route, now);
            return withUnsent(Stream.concat(unsent.stream(), Stream.of(mail)).toList());
        }

        private Mailbox after(String event) {
            List<String> latest = Stream.concat(events.stream(), Stream.of(event))
                    .skip(Math.max(0, events.size() + 1 - MAX_EVENTS))
                    .toList();
            return new Mailbox(recipient, contact, requests, unsent, latest);
        }
    }

    private final Kit kit;

    Notifications(Kit kit) {
        this.kit = kit;
    }

    /**
     * Queues a mail, unless one was already queued for this recipient and event. It is durable on return. Since repeating the call
     * is harmless, call it where a crash leads to a retry: in a task, in an order's {@code onEnded}, or before the change that
     * it announces.
     *
     * @param event identifies what happened, such as {@code "decision " + id}; stored only as a keyed hash
     * @return false if the recipient has no verified address, or {@link #MAX_UNSENT} unsent mails; then send a letter instead
     */
    public boolean send(Clerk clerk, Hash recipient, String event, Notification notification) {
        String marker = kit.secret("kit mail event " + event).toHex().substring(0, EVENT_HEX_DIGITS);
        Mailbox result = update(
                clerk,
                recipient,
                mailbox -> mailbox.contact()
                        .filter(any -> !mailbox.events().contains(marker)
                                && mailbox.unsent().size() < MAX_UNSENT)
                        .map(contact ->
                                mailbox.plus(contact, notification, kit.now()).after(marker))
                        .orElse(mailbox));
        return result.contact().isPresent() && result.events().contains(marker);
    }

    /** Returns the recipient for the shared mailbox of the staff with a role, from {@code application.mail.staff}. */
    public Hash team(String role) {
        return kit.secret("kit mail team " + role);
    }

    /** Returns whether a recipient has a verified address. An address that the mail server rejects for good is removed. */
    public boolean isReachable(Hash recipient) {
        return find(recipient).flatMap(version -> version.value().contact()).isPresent();
    }

    /** Returns whether the mail server has accepted all mail for a recipient, who still has an address. */
    public boolean isDelivered(Hash recipient) {
        return find(recipient)
                .map(Version::value)
                .filter(mailbox ->
                        mailbox.contact().isPresent() && mailbox.unsent().isEmpty())
                .isPresent();
    }

    /** Sets an address without verifying it. Use it only for one that the recipient or the node's operator vouches for. */
    public void setContact(Clerk clerk, Hash recipient, Contact contact) {
        update(clerk, recipient, mailbox -> mailbox.withContact(Optional.of(contact)));
    }

    /** Returns a recipient's unsent mails, oldest first. */
    public List<Mail> unsent(Hash recipient) {
        return find(recipient).map(version -> version.value().unsent()).orElse(List.of());
    }

    /** Returns a recipient's dossier, if any. Erase it together with the recipient's other dossiers. */
    public Optional<Version<Mailbox>> find(Hash recipient) {
        return kit.dossiersOf(kit.organisation()).lookup(BY_RECIPIENT, recipient).stream()
                .findFirst();
    }

    /**
     * Changes a recipient's dossier, and retries if it changes concurrently. Files nothing if the change has no effect.
     *
     * @return the dossier after the change
     */
    public Mailbox update(Clerk clerk, Hash recipient, UnaryOperator<Mailbox> change) {
        for (int attempt = 1; ; attempt++) {
            Optional<Version<Mailbox>> current = find(recipient);
            Mailbox before = current.map(Version::value)
                    .orElseGet(() -> new Mailbox(recipient, Optional.empty(), List.of(), List.of(), List.of()));
            Mailbox after = change.apply(before);
            try {
                if (!after.equals(before)) {
                    clerk.file(current.map(version -> version.revise(after)).orElseGet(() -> Edit.create(after)));
                }
                return after;
            } catch (RevertedException | OperationRejectedException e) {
                String reason = e instanceof RevertedException reverted ? reverted.code() : e.getMessage();
                if ("AwaitsErasure".equals(reason)) {
                    return before.withContact(Optional.empty());
                } else if (attempt == MAX_ATTEMPTS
                        || !List.of("Overtaken", "AlreadyInUse").contains(reason)) {
                    throw e;
                }
            }
        }
    }
}
