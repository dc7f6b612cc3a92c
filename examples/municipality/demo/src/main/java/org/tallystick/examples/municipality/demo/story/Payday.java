package org.tallystick.examples.municipality.demo.story;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Hold;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.model.Bytes;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** Runs payouts through a fake bank, whose balances must then match the shadow accounts. Not thread-safe. */
final class Payday {
    private final DemoTown town;
    private final BenefitShadowBooks books;
    private final Treasury treasury;
    private final FakeBank bank = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);

    Payday(DemoTown town, BenefitShadowBooks books) {
        this.town = town;
        this.books = books;
        this.treasury = new Treasury(town);
    }

    /** Closes an account, so subsequent transfers to it are returned. */
    void closeAccount(String iban) {
        bank.close(iban);
        books.setPayable(iban, false);
    }

    void reopenAccount(String iban) {
        bank.reopen(iban);
        books.setPayable(iban, true);
    }

    /** Runs every step twice, varying the formats per period. Returns the payment file. */
    byte[] payOut() {
        long period = closePeriod();
        books.mustFail("NothingDue", 0, treasury::closePeriod);
        PainVersion version = period % 2 == 0 ? PainVersion.V03 : PainVersion.V09;
        byte[] file = treasury.download(period, version);
        books.compare("the same payment file again", true, Arrays.equals(file, treasury.download(period, version)));
        bank.submit(file);
        byte[] statement = bank.statement(Style.numbered(period));
        treasury.upload(statement);
        treasury.upload(FakeBank.zip(statement));
        compareBalances();
        return file;
    }

    /** An officer tampers with the payment file on its way to the bank. Returns the town's report on the resulting bank statement. */
    UploadReport payOutChanged(UnaryOperator<String> change) {
        String file = new String(treasury.download(closePeriod()), StandardCharsets.UTF_8);
        bank.submit(change.apply(file).getBytes(StandardCharsets.UTF_8));
        compareBalances();
        return treasury.upload(bank.statement(Style.USUAL));
    }

    /**
     * Alters the payment file and forges a bank statement for the approved one, which a colleague also uploads. Returns the
     * genuine bank statement.
     */
    byte[] payOutWithForgedStatement(UnaryOperator<String> change) {
        byte[] file = treasury.download(closePeriod());
        bank.submit(change.apply(new String(file, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
        compareBalances();
        byte[] forged = FakeBank.statementFor(file);
        treasury.upload(forged);
        town.officer(1).call(new UploadBankFile(Blob.of(Bytes.wrap(forged))));
        return bank.statement(Style.USUAL);
    }

    /** Returned payouts are retried. */
    private long closePeriod() {
        List<Payee> returned = treasury.owed().stream()
                .filter(owed -> owed.hold().equals(Optional.of(Hold.RETURNED)))
                .map(Owed::payee)
                .toList();
        return town.carryOut(new PreparePeriod(List.of(), List.of(), returned)).period();
    }

    /** The total reveals money sent to an account that is not in the books. */
    private void compareBalances() {
        Map<String, Long> expected = books.payOut();
        expected.forEach((iban, cents) -> books.compare("the balance of " + iban, cents, bank.balanceOf(iban)));
        books.compare(
                "paid by the bank",
                expected.values().stream().mapToLong(Long::longValue).sum(),
                paid());
    }

    /** Returns the net outflow from the town's account, in cents. */
    long paid() {
        return FakeBank.OPENING_CENTS - bank.balanceOf(DemoTown.IBAN);
    }

    long balanceOf(String iban) {
        return bank.balanceOf(iban);
    }
}
