package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankTasks;
import org.tallystick.examples.municipality.payouts.BankOperations.SettleByHand;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskList;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Download;
import org.tallystick.examples.municipality.payouts.PayoutOperations.DownloadPaymentFile;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListOwed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodView;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ShowPeriod;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** HTTP client that simulates the payout screens. The first officer prepares, and the second approves. */
public record Treasury(DemoTown town) {
    /** Returns the amounts owed in the given schemes, or in all schemes if none is given. */
    public List<Owed> owed(Scheme... schemes) {
        return town.officer(0).call(new ListOwed()).owed().stream()
                .filter(owed -> schemes.length == 0
                        || List.of(schemes).contains(owed.payee().scheme()))
                .toList();
    }

    /**
     * Closes the period for the given schemes, or for all, and returns its number. Rejected with {@code NothingDue} if it is
     * empty.
     */
    public long closePeriod(Scheme... schemes) {
        return town.carryOut(PreparePeriod.of(schemes)).period();
    }

    /** The payment file of a period, in version .09. */
    public byte[] download(long period) {
        return download(period, PainVersion.V09);
    }

    /** The payment file of a period. */
    public byte[] download(long period, PainVersion version) {
        return bytesOf(town.officer(0).call(new DownloadPaymentFile(period, version)));
    }

    /** The content of a download. */
    public static byte[] bytesOf(Download download) {
        try (InputStream content = download.content().open()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uploads a bank's file, and has its returns and rejections approved. */
    public UploadReport upload(byte[] file) {
        return town.carryOut(new UploadBankFile(Blob.of(Bytes.copyOf(file))));
    }

    /** One officer uploads a bank's file. Its order, if any, stays an unsigned draft. */
    public UploadReport uploadAlone(byte[] file) {
        return town.officer(0).call(new UploadBankFile(Blob.of(Bytes.copyOf(file))));
    }

    /** Runs a full payout: closes the period, submits its file to the bank and reads the responses. The style varies per period. */
    public long payOut(FakeBank bank, Scheme... schemes) {
        long period = closePeriod(schemes);
        boolean isEven = period % 2 == 0;
        bank.submit(download(period, isEven ? PainVersion.V03 : PainVersion.V09))
                .ifPresent(this::upload);
        byte[] statement = bank.statement(Style.numbered(period));
        upload(isEven ? FakeBank.zip(statement) : statement);
        return period;
    }

    /** A period with its payouts. */
    public PeriodView period(long period) {
        return town.officer(0).call(new ShowPeriod(period));
    }

    /** The open tasks. */
    public TaskList tasks() {
        return town.officer(0).call(new ListBankTasks());
    }

    /** Settles payouts manually and closes the task, if given. */
    public void settle(Optional<Hash> task, Settlement settlement, PayoutId... payouts) {
        town.carryOut(
                new SettleByHand(task, List.of(payouts), Optional.of(settlement), "Gezien op de site van de bank"));
    }

    /** Closes a task without a booking. */
    public void close(Hash task) {
        town.carryOut(new SettleByHand(Optional.of(task), List.of(), Optional.empty(), "Uitgezocht met de bank"));
    }
}
