package org.tallystick.officefiles.bank;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.officefiles.UnreadableFileException;

/**
 * A bank statement (camt.053), notification (camt.054) or intraday report (camt.052) for one account, with its pages merged.
 * Omitted text fields are empty. The content is not authenticated.
 *
 * @param location the archive entry, if any, and the starting line
 * @param account the IBAN or another account identifier, in upper case and without spaces
 * @param complete false if some pages are missing from the file
 */
public record BankStatement(
        String location, String id, String account, boolean complete, List<Balance> balances, List<Entry> entries) {

    /** Copies the lists. */
    public BankStatement {
        balances = List.copyOf(balances);
        entries = List.copyOf(entries);
    }

    /** An exact amount; negative for a debit or an overdraft. Trailing zeros are not significant. */
    public record Sum(BigDecimal value, String currency) {
        /** Normalises the scale to two decimals, or more if needed. */
        public Sum {
            value = value.setScale(Math.max(2, value.stripTrailingZeros().scale()));
        }

        /** Empty unless this is a whole number of euro cents, below 10<sup>14</sup>. */
        public Optional<Long> euroCents() {
            boolean isCents = currency.equals("EUR") && value.scale() == 2 && value.precision() <= 14;
            return isCents ? Optional.of(value.unscaledValue().longValueExact()) : Optional.empty();
        }
    }

    /** A balance with its ISO 20022 type, such as OPBD (opening) or CLBD (closing). */
    public record Balance(String type, Sum amount) {}

    /**
     * One booking, which may represent a batch of transactions.
     *
     * @param booked false while it is pending or only for information
     * @param date the booking date, else the value date
     * @param reversal it is marked as a reversal or a return
     * @param charges the fees that the bank states, as a positive amount
     * @param batchIds the PmtInfId and MsgId of the payment files that it names
     * @param batchSize the stated number of transactions; 0 if none is stated
     */
    public record Entry(
            String location,
            Sum amount,
            boolean booked,
            Optional<LocalDate> date,
            String bankReference,
            boolean reversal,
            Optional<Sum> charges,
            List<String> batchIds,
            int batchSize,
            String text,
            List<Detail> details) {
        /** Copies the lists. */
        public Entry {
            batchIds = List.copyOf(batchIds);
            details = List.copyOf(details);
        }
    }

    /**
     * One transaction of an entry.
     *
     * @param references its EndToEndId and InstrId, without placeholders such as NOTPROVIDED
     * @param reversal it is marked as a return
     * @param returnReason a code such as AC04 (account closed)
     * @param text the remittance information and the bank's remarks
     */
    public record Detail(
            List<String> references,
            Optional<Sum> amount,
            Optional<Sum> charges,
            String creditorAccount,
            String debtorAccount,
            boolean reversal,
            String returnReason,
            String text) {
        /** Copies the list. */
        public Detail {
            references = List.copyOf(references);
        }
    }

    /** Whether the opening balance and the booked entries add up to the closing balance. */
    public enum BalanceCheck {
        ADDS_UP,
        DIFFERS,
        /** A balance or a page is absent. Notifications never have balances. */
        NOT_POSSIBLE
    }

    /**
     * Parses all bank statements in an XML file or a ZIP of such files; returns at least one. Thread-safe.
     *
     * @param file at most 32 MiB, also when unpacked
     * @throws UnreadableFileException if any statement in it is invalid; none is then returned
     */
    public static List<BankStatement> read(byte[] file) throws UnreadableFileException {
        return CamtReader.read(file);
    }

    /** Checks the balances. Amounts in different currencies never add up. */
    public BalanceCheck checkBalances() {
        List<Sum> openings = balancesOf("OPBD", "PRCD");
        List<Sum> closings = balancesOf("CLBD");
        if (!complete || openings.isEmpty() || closings.isEmpty()) {
            return BalanceCheck.NOT_POSSIBLE;
        }
        Sum running = openings.get(0);
        for (Entry entry : entries.stream().filter(Entry::booked).toList()) {
            if (!entry.amount().currency().equals(running.currency())) {
                return BalanceCheck.DIFFERS;
            }
            running = new Sum(running.value().add(entry.amount().value()), running.currency());
        }
        return running.equals(closings.get(closings.size() - 1)) ? BalanceCheck.ADDS_UP : BalanceCheck.DIFFERS;
    }

    private List<Sum> balancesOf(String... types) {
        return balances.stream()
                .filter(balance -> List.of(types).contains(balance.type()))
                .map(Balance::amount)
                .toList();
    }
}
