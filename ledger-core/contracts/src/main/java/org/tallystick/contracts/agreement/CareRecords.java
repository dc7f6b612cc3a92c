package org.tallystick.contracts.agreement;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * The records of {@link Agreement} for care. A statement under terms with {@code minCases} bills one total for several cases. The
 * ledger has their random ids, the mothers' consents and salted hashes; hours, names and days stay with the two parties.
 */
public abstract class CareRecords extends InvoiceRecords {
    /** The least {@code minCases} of care: with two, one mother could work out the other's hours. */
    public static final int MIN_CASES = 3;

    /** The most cases in one statement. */
    public static final int MAX_CASES = 50;

    /** The function of staff that gives extra hours. */
    public static final String MIDWIFE = "midwife";

    CareRecords(String id, int version) {
        super(id, version);
    }

    /** A case, a word or a notice of one care organisation. */
    public record CareKey(@MaxBytes(84) String supplier, Hash id) {}

    /**
     * What a mother signs: that her case may go to an organisation, and that her answers are these.
     *
     * @param log a salted commitment to her answers and their total
     */
    public record CareConsent(
            Hash careCase,
            @MaxBytes(84) String supplier,
            @MaxBytes(84) String recipient,
            Hash log,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /** What a midwife signs: a salted commitment to a case and its extra hours. */
    public record MidwifeWord(CareKey word, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /** A statement that names a case, and the log that the mother had signed by then. */
    public record CaseBilling(Hash work, Hash log) {}

    /** A row of {@code cases}: the last consent, and the statements that still stood when the last was prepared, with that one. */
    public record CaseRow(@MaxBytes(84) String recipient, AccountId mother, Hash log, List<CaseBilling> billings) {}

    /**
     * How far a case is billed.
     *
     * @param last the last statement that has named it, whatever has become of that
     * @param standing those that are open, or accepted and not credited
     */
    public record CaseStanding(Optional<Hash> last, List<CaseBilling> standing) {}

    /** The supplier's clerk files consents, all at once before a statement, so that none has a time of its own. Harmless to repeat. */
    public record FileConsents(@MaxItems(MAX_CASES) List<Signed<CareConsent>> consents) implements Call<Void> {}

    /** The supplier's clerk relays the word of a person who is its midwife now, on a confirmed device. */
    public record FileWord(Signed<MidwifeWord> signed) implements Call<Void> {}

    /** The supplier's clerk starts the term of a notice to a mother. Only the first call counts. */
    public record FileNotice(CareKey notice) implements Call<Void> {}

    /** How far a case is billed; an unknown one is not at all. */
    public record CaseOf(CareKey careCase) implements Query<CaseStanding> {}

    /** The pseudonym of the midwife who has signed a word. */
    public record MidwifeOf(CareKey word) implements Query<Optional<Hash>> {}

    /** For how long a notice has stood, without the time of stops; zero if there is none. */
    public record NoticeAge(CareKey notice, Instant now) implements Query<Duration> {}

    /** The statement has fewer cases than the terms ask that no statement has named before. */
    public record TooFewCases(int minimum) implements Reason {}

    /** No consent of the mother to this client has been filed. */
    public record NoMothersConsent() implements Reason {}

    /** A case is named twice, or has a statement that is open or that rests on the same log. */
    public record CaseBilled() implements Reason {}

    /** A part of a statement of care could be one mother's hours. */
    public record CreditCareWhole() implements Reason {}
}
