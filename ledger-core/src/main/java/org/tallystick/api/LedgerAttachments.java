package org.tallystick.api;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Disclosure;

/**
 * The personal data beside the ledger. Classes, readers, holds and erasure are calls of {@link AttachmentsContract}. Safe for use by
 * several threads. Methods without a future block on the disk and on other nodes; they throw {@link RevertedException} with the
 * register's reason, and {@link LedgerBusyException} while no holder that is in step can answer.
 */
public interface LedgerAttachments extends LedgerService {
    /** The most bytes of an attachment's fields together. */
    int MAX_BYTES = 32 << 20;

    /** An attachment that is being read. */
    interface OpenAttachment {
        /** Its entry in the register. */
        Registration entry();

        /** Its fields, for readers without its class. */
        List<Part> parts();

        /** Its value; blobs are read when they are opened. */
        default <T extends Record> T as(Class<T> type) {
            return type.cast(PersonalCodec.of(type).value(parts()));
        }

        /** One field that is no blob, to show alone. */
        Disclosure disclose(String field);
    }

    /** A line of a holder's log. Readings by one account for one purpose within a minute are one. */
    record Reading(Hash commitment, AccountId reader, Instant at, Hash salt, String purpose) {
        /** The size of {@link #line()}. */
        public static final int SIZE = 140;

        /** The bytes that are a leaf of the day's root. */
        public Bytes line() {
            return Bytes.wrap(Arrays.copyOf(
                    new CanonicalWriter(SIZE)
                            .hash(commitment)
                            .hash(reader.hash())
                            .u64(at.toEpochMilli())
                            .hash(salt)
                            .string("purpose", purpose, 32)
                            .toArray(),
                    SIZE));
        }
    }

    /** An attachment about a person, with its holders, its readings, and the holders whose log could not be asked, or only in part. */
    record Holding(Registration entry, List<Custodian> holders, List<Reading> readings, List<Custodian> unanswered) {}

    /**
     * What this node holds.
     *
     * @param count of attachments
     * @param bytes of their files
     * @param unnamed those that no final call has named yet
     * @param oldestUnnamed the age of the oldest of these
     * @param missing those that it should hold and has not fetched yet
     * @param missingElsewhere copies that other holders did not show in the scheduled audit, asked twice; and
     *     attachments of which this node is the only holder left
     * @param openOrders erasure orders that it has not carried out yet
     * @param problem why it cannot fetch, erase or confirm, if so
     */
    record AttachmentUsage(
            long count,
            long bytes,
            long unnamed,
            Duration oldestUnnamed,
            long missing,
            long missingElsewhere,
            long openOrders,
            Optional<String> problem) {}

    /**
     * A personal record to deposit, for a program that has its schema and not its class.
     *
     * @param kind the name of the record
     * @param className that of its retention class
     * @param fields in the record's order; each is a blob, or JSON that the caller has checked against the schema
     * @param subject whom it is about; by default the sender
     * @param organisation the responsible one; by default that of this node
     * @param replaces the commitment of the version that it rectifies
     * @param random the depositor's contribution to the salts, which are sound if this or the node's is random and secret
     */
    record DepositDraft(
            String kind,
            String className,
            List<Part> fields,
            Optional<AccountId> subject,
            Optional<String> organisation,
            Optional<Hash> replaces,
            Hash random) {
        /** Copies the list. */
        public DepositDraft {
            fields = List.copyOf(fields);
        }

        /** Without what must not reach a log. */
        @Override
        public String toString() {
            return kind;
        }
    }

    /**
     * An attachment that is in custody.
     *
     * @param deposit for the call that names it
     * @param random this node's contribution to the salts. With it the depositor can compute the commitment; it is as secret as
     *     the data, and no erasure reaches it
     */
    record Deposited(Deposit deposit, Hash random) {
        /** Without the secret. */
        @Override
        public String toString() {
            return deposit.toString();
        }
    }

    /** A deposit was made at a node that does not hold its class. Nothing is stored; a holder's node can take it. */
    final class NotAHolderException extends LedgerException {
        private static final long serialVersionUID = 1L;

        /** With the class and what to do. */
        public NotAHolderException(String message) {
            super(message);
        }
    }

    /**
     * Stores an attachment here and collects custody; {@link AccountClient#call(org.tallystick.contract.Call)} does this by itself.
     * This node must be a holder of its class. What no final call names is removed after an hour.
     */
    CompletableFuture<Void> deposit(AccountId sender, Attachment<?> attachment);

    /**
     * The same without the record's class. Fails with {@link NotAHolderException}; with {@link RevertedException} if the
     * organisation has no such class; and with {@link LedgerBusyException} if a quota is used up or too few holders answer.
     *
     * @param sender an account that the application has authenticated; only it can name the attachment in a call
     */
    CompletableFuture<Deposited> deposit(AccountId sender, DepositDraft draft);

    /** Whether this node has an attachment that no final call has named yet; never blocks. */
    boolean isUnnamed(Hash commitment);

    /**
     * Opens an attachment, and logs that.
     *
     * @param reader an account that the application has authenticated
     * @param purpose that of a grant; the subject needs none
     * @param keys of the reader; needed only when this node is no holder
     */
    OpenAttachment read(Hash commitment, AccountId reader, String purpose, Signer... keys);

    /** What is or was held about a person: up to 100 attachments after a commitment. Holders tell their readings only to holders. */
    List<Holding> about(AccountId subject, Optional<Hash> after);

    /** This node's log of a day, to compare with the root on the ledger. Logs are kept for two years. */
    List<Reading> readings(LocalDate day);

    /** Reads an attachment from each present holder, of which this node must be one; gives those that did not deliver it. The node also {@linkplain LedgerBuilder#auditEvery audits on a schedule}. */
    List<Custodian> audit(Hash commitment);

    /** The figures; never blocks. */
    AttachmentUsage usage();
}
