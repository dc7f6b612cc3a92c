package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.contract.Label;
import org.tallystick.contract.Reason;
import org.tallystick.internal.common.schema.SinceProtocol;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.support.Experimental;

/**
 * The names, limits and revert reasons that {@link LogContract} and {@link KeyValueContract} share.
 *
 * <p>A log or store belongs to the first account that writes to its name. A name that starts with an account id and a slash is
 * reserved for that account. From protocol 3, an account of another organisation writes only after accepting the owner.
 */
@Experimental
public final class StoreRecords {
    /** The maximum length of the name of a log or store. */
    public static final int MAX_NAME = 120;

    /** The maximum number of items in a page. */
    public static final int MAX_PAGE_SIZE = 500;

    /** A page ends with the item that brings its content to this size, in bytes. */
    public static final int FULL_PAGE_BYTES = 256 << 10;

    /** The maximum size of all content in one batch of writes, in bytes. It keeps a log segment within the limit for a value. */
    public static final int MAX_BATCH_BYTES = 62_000;

    /** The size of the nonce of a batch of writes, in bytes. */
    public static final int NONCE_SIZE = 16;

    /** The key of a table with one row per log or store. */
    record Name(@MaxBytes(MAX_NAME) String name) {}

    /** The key of a table with one row per log or store, and account. */
    record Writer(@MaxBytes(MAX_NAME) String name, AccountId account) {}

    /** The batch that this one names as its predecessor is not the sender's last successful one. */
    @Label(in = "en", value = "This batch for {name} does not directly follow the one that it names. Send it again.")
    @Label(in = "nl", value = "Deze reeks voor {name} volgt niet direct op de genoemde reeks. Stuur haar opnieuw.")
    public record OutOfOrder(@MaxBytes(MAX_NAME) String name) implements Reason {}

    /** The sender may not write to this log or store. */
    @Label(
            in = "en",
            value =
                    "Account {account} may not write to {name}. Ask its owner {owner} to allow it, or use another name.")
    @Label(
            in = "nl",
            value = "Account {account} mag niet schrijven in {name}. Vraag eigenaar {owner} om toegang, of kies een"
                    + " andere naam.")
    public record NotAWriter(@MaxBytes(MAX_NAME) String name, AccountId account, AccountId owner) implements Reason {}

    /**
     * The sender has not accepted the owner of this log or store, which is not of its organisation.
     *
     * @param organisation the owner's, if it has one
     */
    @Label(
            in = "en",
            value =
                    "{name} belongs to account {owner} (organisation: {organisation}). Use another name. Or, if you trust"
                            + " that owner with your data, accept it once: acceptOwner, or accept-owner in the CLI.")
    @Label(
            in = "nl",
            value = "{name} is van account {owner} (organisatie: {organisation}). Kies een andere naam, of accepteer"
                    + " die eigenaar eenmalig als u hem uw gegevens toevertrouwt.")
    @SinceProtocol(3)
    public record OwnerNotAccepted(
            @MaxBytes(MAX_NAME) String name, AccountId owner, Optional<@MaxBytes(64) String> organisation)
            implements Reason {}

    /** The account to accept does not own this log or store. */
    @Label(in = "en", value = "{name} does not belong to account {account}. Check the name, and who owns it.")
    @Label(in = "nl", value = "{name} is niet van account {account}. Controleer de naam en de eigenaar.")
    @SinceProtocol(3)
    public record NotOwnedBy(@MaxBytes(MAX_NAME) String name, AccountId account) implements Reason {}

    /** The new owner of a log or store has not accepted the current one. */
    @Label(
            in = "en",
            value = "Account {account} must first accept {owner} as the owner of {name}: acceptOwner, or accept-owner"
                    + " in the CLI.")
    @Label(in = "nl", value = "Account {account} moet eerst {owner} accepteren als eigenaar van {name}.")
    @SinceProtocol(3)
    public record TransferNotAccepted(@MaxBytes(MAX_NAME) String name, AccountId account, AccountId owner)
            implements Reason {}

    /** Only the owner may change who writes. */
    @Label(in = "en", value = "Only the owner of {name}, account {owner}, can change who may write to it.")
    @Label(in = "nl", value = "Alleen de eigenaar van {name}, account {owner}, bepaalt wie erin mag schrijven.")
    public record NotTheOwner(@MaxBytes(MAX_NAME) String name, AccountId owner) implements Reason {}

    /** The name starts with the id of another account, which has not used it yet. */
    @Label(in = "en", value = "The name {name} is reserved for the account that it starts with. Use another name.")
    @Label(
            in = "nl",
            value = "De naam {name} is gereserveerd voor het account waarmee hij begint. Kies een andere naam.")
    public record NameReserved(@MaxBytes(MAX_NAME) String name) implements Reason {}

    /** The list of writers is full. */
    @Label(in = "en", value = "{name} already has {limit} writers. Revoke one, or open it to all accounts.")
    @Label(
            in = "nl",
            value = "{name} heeft al {limit} schrijvers. Trek er een in, of stel het open voor alle accounts.")
    public record TooManyWriters(@MaxBytes(MAX_NAME) String name, int limit) implements Reason {}

    private StoreRecords() {}

    /**
     * Checks the name of a log or store, and returns it.
     *
     * @throws IllegalArgumentException unless it has 1 to {@link #MAX_NAME} ASCII letters, digits, '.', '_', '-' and '/'
     */
    public static String requireName(String name) {
        boolean isValid = !name.isEmpty() && name.length() <= MAX_NAME;
        for (int i = 0; isValid && i < name.length(); i++) {
            isValid = isAllowedInName(name.charAt(i));
        }
        if (!isValid) {
            throw new IllegalArgumentException("the name of a log or store has 1 to " + MAX_NAME
                    + " of a-z, A-Z, 0-9, '.', '_', '-', '/'; this has not: " + TextBounds.quoted(name, MAX_NAME));
        }
        return name;
    }

    /** Any prefix of the length of an account id counts, so that no name can imitate a reserved one. */
    static boolean isReserved(String name) {
        return name.indexOf('/') == 2 * Hash.SIZE;
    }

    static boolean isReservedFor(String name, AccountId account) {
        return isReserved(name) && name.startsWith(account.hash().toHex());
    }

    private static boolean isAllowedInName(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || "._-/".indexOf(c) >= 0;
    }

    /** Checks the size and the nonce of a batch of writes. */
    static void requireBatch(int writes, int maxWrites, long contentBytes, Bytes nonce) {
        if (writes < 1 || writes > maxWrites || contentBytes > MAX_BATCH_BYTES) {
            throw new IllegalArgumentException("a batch has 1 to " + maxWrites + " writes with at most "
                    + MAX_BATCH_BYTES + " bytes of content, not " + writes + " with " + contentBytes + "; split it");
        } else if (nonce.size() != NONCE_SIZE) {
            throw new IllegalArgumentException("a nonce is " + NONCE_SIZE + " random bytes, not " + nonce.size());
        }
    }

    static void requirePageSize(int limit) {
        if (limit < 1 || limit > MAX_PAGE_SIZE) {
            throw new IllegalArgumentException("the limit of a page is from 1 to " + MAX_PAGE_SIZE + ", not " + limit);
        }
    }

    static void requireNotNegative(String what, long number) {
        if (number < 0) {
            throw new IllegalArgumentException(what + " is at least 0, not " + number);
        }
    }
}
