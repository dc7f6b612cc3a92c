package org.tallystick.examples.municipality.payouts;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.BankStatement;

/**
 * The ids that identify payment files and transfers to a bank. They are derived from the ledger alone, and each includes its
 * period.
 *
 * @param chainId keeps a rehearsal's ids apart from those of the real town
 */
record BankReferences(Hash chainId, String town) {
    private static final int FILE_DIGITS = 20;
    private static final int TRANSFER_DIGITS = 24;
    private static final Pattern OURS = Pattern.compile(String.format(
            Locale.ROOT,
            "\\b(?:(\\d{1,9})-\\p{XDigit}{%d}|\\p{XDigit}{%d}-(\\d{1,9}))\\b",
            TRANSFER_DIGITS,
            FILE_DIGITS));

    static BankReferences of(Town town) {
        return new BankReferences(town.kit().ledger().chainId(), town.id().name());
    }

    String fileId(long period) {
        return hash("file").toHex().substring(0, FILE_DIGITS) + "-" + period;
    }

    String reference(PayoutId payout) {
        String digits = hash("transfer " + describe(payout)).toHex().substring(0, TRANSFER_DIGITS);
        return payout.period() + "-" + digits.toUpperCase(Locale.ROOT);
    }

    /** Returns the hash that identifies a settlement's bank entry on the ledger. */
    Hash mark(PayoutId payout, Settlement settlement) {
        return hash(settlement + " " + describe(payout));
    }

    /** Extracts the periods of all possible ids in a text. */
    static Stream<Long> periodsIn(String text) {
        return OURS.matcher(text).results().map(id -> Long.valueOf(id.group(id.group(1) == null ? 2 : 1)));
    }

    /** Extracts the periods from all references and texts in a bank statement. */
    static Stream<Long> periodsIn(BankStatement statement) {
        return statement.entries().stream().flatMap(BankReferences::textsOf).flatMap(BankReferences::periodsIn);
    }

    private static Stream<String> textsOf(BankStatement.Entry entry) {
        Stream<String> ofDetails = entry.details().stream()
                .flatMap(detail -> Stream.concat(detail.references().stream(), Stream.of(detail.text())));
        return Stream.concat(Stream.concat(entry.batchIds().stream(), Stream.of(entry.text())), ofDetails);
    }

    private static String describe(PayoutId payout) {
        Payee payee = payout.payee();
        return payout.period() + " " + payee.scheme().name() + " "
                + payee.account().hash().toHex();
    }

    private Hash hash(String what) {
        return Sha256.hash(Bytes.utf8(chainId.toHex() + " " + town + " " + what));
    }
}
