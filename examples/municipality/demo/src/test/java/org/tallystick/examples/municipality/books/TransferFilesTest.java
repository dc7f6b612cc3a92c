package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.books.SettlementOperations.FetchTransferFile;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareUndo;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementView;
import org.tallystick.examples.municipality.demo.BooksDesk;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

class TransferFilesTest extends HarnessBooks {
    private static final FetchTransferFile AGAIN = new FetchTransferFile(1, PainVersion.V09, true);

    /** Its length and check digits are right, but a Dutch bank has four letters. */
    private static final String DIGITS_AS_BANK = "NL5312340417164300";

    private FakeBank bank;

    @BeforeEach
    void orderAPayment() {
        createRegion(Map.of());
        bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
        purchase(10);
    }

    private HarnessOrganisation secondSupplier() {
        HarnessOrganisation third = HarnessTerms.member(region, "duinoord");
        HarnessDeal deal = deal(town, third);
        region.advance(Duration.ofDays(1));
        deal.billed(deal.hours(1, 2));
        return third;
    }

    @Test
    void oneOrderMakesOneValidFile() throws Exception {
        HarnessOrganisation third = secondSupplier();
        town.carryOut(payAll());
        byte[] file = fetch(town, 2);
        bank.submit(file);
        assertThat(bank.balanceOf(ibanOf(neighbour))).isEqualTo(10 * HOUR);
        assertThat(bank.balanceOf(ibanOf(third))).isEqualTo(2 * HOUR);
        assertThat(upload(town, bank.statement(new Style(2, FakeBank.Layout.BATCH_ONLY))))
                .containsExactly(ReportOutcome.NOTED);
        assertThat(sheet(town).settlements()).map(SettlementView::stage).containsOnly(SettlementStage.PAID);

        Path schema = Path.of(System.getProperty("tallystick.vectors", "absent"), "iso20022/pain.001.001.09.xsd");
        assumeTrue(Files.exists(schema));
        SchemaFactory.newDefaultInstance()
                .newSchema(schema.toFile())
                .newValidator()
                .validate(new StreamSource(new ByteArrayInputStream(file)));
    }

    @Test
    void aSecondDownloadMustBeAskedForAndIsTheSameFileUntilItIsPaid() {
        town.carryOut(payAll());
        byte[] file = fetch(town, 1);
        region.advance(Duration.ofDays(9));
        town.rejects("FileFetchedBefore", town.budgetHolder(0), fetching(1));
        assertThat(BooksDesk.bytesOf(town.call(town.manager(), AGAIN))).isEqualTo(file);
        upload(town, FakeBank.statementFor(file));
        town.rejects("FileOutdated", town.manager(), AGAIN);
    }

    @Test
    void aTransferWhoseAccountHasChangedIsLeftOutUntilItIsOrderedAgain() {
        HarnessOrganisation third = secondSupplier();
        town.carryOut(payAll());
        String oldAccount = ibanOf(third);
        changeAccount(third);
        assertThat(stage(town)).isEqualTo(SettlementStage.HELD);
        town.rejects("FileOutdated", town.manager(), fetching(2));
        bank.submit(fetch(town, 1));

        town.carryOut(new PrepareUndo(referenceOf(town)));
        bank.submit(fetch(town, 2));
        assertThat(bank.balanceOf(oldAccount)).isZero();
        assertThat(bank.balanceOf(NEW_IBAN)).isEqualTo(2 * HOUR);
        assertThat(bank.balanceOf(ibanOf(neighbour))).isEqualTo(10 * HOUR);
    }

    @Test
    void aTransferThatCameBackIsSentAgainOnlyByOrder() {
        town.carryOut(payAll());
        bank.close(ibanOf(neighbour));
        bank.submit(fetch(town, 1));
        byte[] statement = bank.statement(Style.USUAL);
        assertThat(upload(town, statement)).containsExactly(ReportOutcome.NOTED, ReportOutcome.RETURNED);
        assertThat(stage(town)).isEqualTo(SettlementStage.PAID);

        Draft undo = town.call(town.budgetHolder(0), new PrepareUndo(referenceOf(town)));
        assertThat(town.notes(undo).get(0).isWarning()).isTrue();
        town.approve(undo);
        assertThat(upload(town, statement)).containsExactly(ReportOutcome.DUPLICATE, ReportOutcome.RETURNED);
        assertThat(stage(town)).isEqualTo(SettlementStage.TO_FETCH);

        bank.reopen(ibanOf(neighbour));
        assertThat(bank.submit(fetch(town, 1))).isEmpty();
        assertThat(upload(town, bank.statement(Style.USUAL))).containsExactly(ReportOutcome.NOTED);
        assertThat(bank.balanceOf(ibanOf(neighbour))).isEqualTo(10 * HOUR);
    }

    @Test
    void theDebitOfAReplacedFileIsNamedAndStopsTheNewOne() {
        town.carryOut(payAll());
        byte[] old = fetch(town, 1);
        town.carryOut(new PrepareUndo(referenceOf(town)));
        assertThat(upload(town, FakeBank.statementFor(old))).containsExactly(ReportOutcome.OLD_FILE);
        town.rejects("FileOutdated", town.manager(), fetching(1));
    }

    @Test
    void whatThePayeeHasReceivedIsNeitherFetchedNorOrderedAgain() {
        town.carryOut(payAll());
        FakeBank theirs = new FakeBank(ibanOf(neighbour), 0);
        theirs.transferToTown(ibanOf(town), 10 * HOUR, referenceOf(town), DAY);
        assertThat(upload(neighbour, theirs.statement(Style.USUAL))).containsExactly(ReportOutcome.NOTED);
        town.rejects("FileOutdated", town.manager(), fetching(1));
        town.rejects("PayeeHasIt", town.budgetHolder(0), new PrepareUndo(referenceOf(town)));
    }

    @Test
    void aFileThatWasAlteredShowsInTheStatement() {
        town.carryOut(payAll());
        String altered = new String(fetch(town, 1), StandardCharsets.UTF_8).replace(ibanOf(neighbour), NEW_IBAN);
        upload(town, FakeBank.statementFor(altered.getBytes(StandardCharsets.UTF_8)));
        assertThat(discrepancies(town)).containsExactly(ReportOutcome.WRONG_ACCOUNT);
        assertThat(stage(town)).isEqualTo(SettlementStage.SENT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anAlteredFileDoesNotPassForAReplacedOne(int claimedAttempt) {
        town.carryOut(payAll());
        town.carryOut(new PrepareUndo(referenceOf(town)));
        String altered = new String(fetch(town, 1), StandardCharsets.UTF_8)
                .replace(ibanOf(neighbour), NEW_IBAN)
                .replace(referenceOf(town) + "-2<", referenceOf(town) + "-" + claimedAttempt + "<");
        upload(town, FakeBank.statementFor(altered.getBytes(StandardCharsets.UTF_8)));
        assertThat(discrepancies(town)).containsExactly(ReportOutcome.WRONG_ACCOUNT);
        assertThat(stage(town)).isEqualTo(SettlementStage.SENT);
    }

    @Test
    void anAccountThatNoBankTakesHoldsUpNoOtherPayee() {
        HarnessOrganisation third = secondSupplier();
        Particulars old = TermsDesk.particulars("Gemeente duinoord");
        Particulars next = new Particulars(
                old.name(),
                old.street(),
                old.postcode(),
                old.city(),
                old.kind(),
                old.number(),
                old.vatNumber(),
                DIGITS_AS_BANK);
        third.order(new PublishParticulars(third.organisation().party(), 2, next));
        town.carryOut(payAll());

        bank.submit(fetch(town, 1));

        assertThat(bank.balanceOf(ibanOf(neighbour))).isEqualTo(10 * HOUR);
        assertThat(stage(town)).isEqualTo(SettlementStage.HELD);
        neighbour.rejects("WrongIban", neighbour.budgetHolder(0), new ChangeParticulars(next));
    }
}
