package org.tallystick.examples.municipality.demo.story;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.tallystick.application.bank.PaymentFile.PainVersion;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.examples.municipality.demo.MadeUpBank;
import org.tallystick.examples.municipality.demo.MadeUpBank.Style;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Hold;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.model.Bytes;

/** The town pays what it owes through a made-up bank, whose balances must then be those of the second books. For one thread. */
final class Payday {
    private final MadeUpTown town;
    private final SecondBooks books;
    private final Treasury treasury;
    private final MadeUpBank bank = new MadeUpBank(MadeUpTown.IBAN, MadeUpBank.OPENING_CENTS);

    Payday(MadeUpTown town, SecondBooks books) {
        this.town = town;
        this.books = books;
        this.treasury = new Treasury(town);
    }

    /** From now on transfers to an account come back. */
    void closeAccount(String iban) {
        bank.close(iban);
        books.setPayable(iban, false);
    }

    void reopenAccount(String iban) {
        bank.reopen(iban);
        books.setPayable(iban, true);
    }

    /** Every step twice, and each period in other formats. Returns the payment file. */
    byte[] payOut() {
        long period = closePeriod();
        books.mustFail("NothingDue", 0, treasury::closePeriod);
        PainVersion version = period % 2 == 0 ? PainVersion.V03 : PainVersion.V09;
        byte[] file = treasury.download(period, version);
        books.compare("the same payment file again", true, Arrays.equals(file, treasury.download(period, version)));
        bank.submit(file);
        byte[] statement = bank.statement(Style.numbered(period));
        treasury.upload(statement);
        treasury.upload(MadeUpBank.zip(statement));
        compareBalances();
        return file;
    }

    /** An officer changes the payment file on its way to the bank. Returns what the town makes of the bank's statement. */
    UploadReport payOutChanged(UnaryOperator<String> change) {
        String file = new String(treasury.download(closePeriod()), StandardCharsets.UTF_8);
        bank.submit(change.apply(file).getBytes(StandardCharsets.UTF_8));
        compareBalances();
        return treasury.upload(bank.statement(Style.USUAL));
    }

    /** The same, but the officer makes up a statement for the approved file, and a colleague uploads it too. Returns the bank's own. */
    byte[] payOutWithForgedStatement(UnaryOperator<String> change) {
        byte[] file = treasury.download(closePeriod());
        bank.submit(change.apply(new String(file, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
        compareBalances();
        byte[] forged = MadeUpBank.answer(file);
        treasury.upload(forged);
        town.officer(1).call(new UploadBankFile(Blob.of(Bytes.wrap(forged))));
        return bank.statement(Style.USUAL);
    }

    /** What has come back is tried again. */
    private long closePeriod() {
        List<Payee> returned = treasury.owed().stream()
                .filter(owed -> owed.hold().equals(Optional.of(Hold.RETURNED)))
                .map(Owed::payee)
                .toList();
        return town.carryOut(new PreparePeriod(List.of(), List.of(), returned)).period();
    }

    /** The sum shows money that has gone to an account which the books do not know. */
    private void compareBalances() {
        Map<String, Long> expected = books.payOut();
        expected.forEach((iban, cents) -> books.compare("the balance of " + iban, cents, bank.balanceOf(iban)));
        books.compare(
                "paid by the bank",
                expected.values().stream().mapToLong(Long::longValue).sum(),
                paid());
    }

    /** The cents that have left the town's account and have not come back. */
    long paid() {
        return MadeUpBank.OPENING_CENTS - bank.balanceOf(MadeUpTown.IBAN);
    }

    long balanceOf(String iban) {
        return bank.balanceOf(iban);
    }
}
