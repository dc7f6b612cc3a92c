package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.bank.SampleStatements.balance;
import static org.tallystick.officefiles.bank.SampleStatements.detail;
import static org.tallystick.officefiles.bank.SampleStatements.document;
import static org.tallystick.officefiles.bank.SampleStatements.entry;
import static org.tallystick.officefiles.bank.SampleStatements.statement;
import static org.tallystick.officefiles.internal.SampleFiles.fuzz;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.bank.Reconciliation.Finding;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

class ReconciliationTest {
    private static final Iban OWN = new Iban(SampleStatements.OWN);
    private static final String SHOP = "NL65TEST4170000100";
    private static final List<Ordered> OPEN = List.of(
            Ordered.open("TRANSFER-A", "FILE-0001", SHOP, 1000), Ordered.open("TRANSFER-B", "FILE-0001", SHOP, 250));
    private static final String A = detail("TRANSFER-A", "");
    private static final String B = detail("TRANSFER-B", "");
    private static final String DEBIT = entry("-10", "R1", A);
    private static final String REASON = "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>";
    private static final String RETURN = entry("10", "R2", detail("TRANSFER-A", "10", REASON));
    private static final String FILE = "<Btch><PmtInfId>FILE-0001</PmtInfId></Btch>";

    @Test
    void findsAReferenceInEachOfItsPlaces() throws Exception {
        expect("DEBITED", DEBIT.replace("EndToEndId", "InstrId"));
        expect(
                "DEBITED",
                entry("-10", "R", detail("NOTPROVIDED", "", "<RmtInf><Ustrd>x transfer-a.</Ustrd></RmtInf>")));
        expect(
                "DEBITED",
                entry("-10", "R").replace("</Ntry>", "<AddtlNtryInf>/EREF/TRANSFER-A/</AddtlNtryInf></Ntry>"));
    }

    @Test
    void matchesBatchesOnlyIfTheyAddUp() throws Exception {
        expect("DEBITED DEBITED", entry("-12.50", "R", FILE));
        expect("DEBITED DEBITED", entry("-12.50", "R", detail("FILE-0001", "").replace("EndToEndId", "PmtInfId")));
        expect("DEBITED DEBITED", entry("-12.50", "R", A, B));
        expect("BATCH_DIFFERS", entry("-12.51", "R", FILE));
        expect("BATCH_DIFFERS", entry("-12.50", "R", FILE.replace("</Btch>", "<NbOfTxs>3</NbOfTxs></Btch>")));
        expect("BATCH_DIFFERS BATCH_DIFFERS", entry("-13", "R", A, B));
        expect("DEBITED LOOKS_LIKE_OURS", entry("-99", "R", FILE, A, detail("SLIPPED-IN", "-89")));
    }

    @Test
    void acceptsOnlyTheOrderedAmountAndStatedCharges() throws Exception {
        String charges = "<Chrgs><Rcrd><Amt Ccy='EUR'>0.15</Amt></Rcrd></Chrgs>";
        expect("DEBITED", entry("-10.15", "R", detail("TRANSFER-A", "-10", charges)));
        expect("OTHER_AMOUNT", entry("-10.15", "R", detail("TRANSFER-A", "-10")));
        expect("OTHER_AMOUNT", entry("-10.001", "R", A));
        expect("OTHER_AMOUNT", DEBIT.replace("EUR", "USD"));
        expect("DEBITED OTHER_AMOUNT", DEBIT, entry("9.85", "R", detail("TRANSFER-A", "10", charges, REASON)));
    }

    @Test
    void noticesAnotherCreditor() throws Exception {
        expect("DEBITED", entry("-10", "R", detail("TRANSFER-A", "", creditor(SHOP))));
        expect("OTHER_CREDITOR", entry("-10", "R", detail("TRANSFER-A", "", creditor("NL59TEST0000000666"))));
    }

    @Test
    void distinguishesARepeatedReportFromASecondBooking() throws Exception {
        expect("DEBITED DEBITED_TWICE", DEBIT, DEBIT);
        expect("DEBITED RETURNED RETURNED_TWICE", DEBIT, RETURN, RETURN);
        List<Ordered> settled = reconcile(OPEN, DEBIT, RETURN).transfers();
        assertThat(conclusions(reconcile(settled, DEBIT, RETURN))).isEqualTo("ALREADY_KNOWN ALREADY_KNOWN");
        assertThat(conclusions(reconcile(settled, DEBIT, DEBIT))).isEqualTo("ALREADY_KNOWN DEBITED_TWICE");
        assertThat(conclusions(reconcile(settled, entry("-10", "R9", A)))).isEqualTo("DEBITED_TWICE");
    }

    @Test
    void knowsAReturnByEachOfItsSignsAndInAnyOrder() throws Exception {
        String credit = entry("10", "R2", A);
        for (String sign : List.of(
                "<RvslInd>true</RvslInd>",
                "<BkTxCd><Domn><Fmly><SubFmlyCd>RRTN</SubFmlyCd></Fmly></Domn></BkTxCd>",
                "<BkTxCd><Prtry><Cd>NRTI+159+00931</Cd></Prtry></BkTxCd>")) {
            expect("DEBITED RETURNED", credit.replace("<Sts>", sign + "<Sts>"), DEBIT);
        }
        expect("DEBITED UNCLEAR_DIRECTION", DEBIT, credit);
        expect("RETURN_WITHOUT_DEBIT", RETURN);
        expect("DEBITED RETURN_WITHOUT_DEBIT", DEBIT, RETURN.replace("01-04", "01-01"));
    }

    @Test
    void leavesNoEntryUnexplained() throws Exception {
        expect("NOT_OURS NOT_OURS", entry("-77", "R"), entry("10", "R"));
        expect("LOOKS_LIKE_OURS", entry("-12.50", "R"));
        expect("LOOKS_LIKE_OURS", entry("3", "R", detail("OTHER", "", REASON)));
        expect("NOT_BOOKED", DEBIT.replace("BOOK", "PDNG"));
    }

    @Test
    void changesNothingOnAStatementThatDoesNotAddUpOrIsNotOurs() throws Exception {
        Reconciliation result = reconcile(OPEN, balance("OPBD", "20"), balance("CLBD", "20"), DEBIT);
        assertThat(conclusions(result)).isEqualTo("BALANCES_DIFFER BALANCES_DIFFER");
        assertThat(result.stillOpen()).isEqualTo(OPEN);
        List<BankStatement> statements =
                BankStatement.read(document(statement(DEBIT)).getBytes(UTF_8));
        assertThat(conclusions(Reconciliation.of(new Iban(SHOP), OPEN, statements)))
                .isEqualTo("OTHER_ACCOUNT");
    }

    @Test
    void noticesThatACancelledTransferWasPaid() throws Exception {
        Ordered cancelled =
                new Ordered("TRANSFER-A", "FILE-0001", SHOP, 1000, true, Optional.empty(), Optional.empty());
        List<Ordered> transfers = List.of(cancelled, OPEN.get(1));
        assertThat(conclusions(reconcile(transfers, DEBIT, entry("-2.50", "R", FILE))))
                .isEqualTo("DEBITED_THOUGH_CANCELLED DEBITED");
        assertThat(conclusions(reconcile(transfers, entry("-10", "R"), entry("-12.50", "R"))))
                .as("without any reference, by itself or in the total of its file")
                .isEqualTo("LOOKS_LIKE_OURS LOOKS_LIKE_OURS");
    }

    @Test
    void givesEachTaskAStableKeyOfItsOwn() throws Exception {
        List<Finding> tasks = reconcile(OPEN, RETURN, RETURN).tasks();
        assertThat(tasks).hasSize(2).isEqualTo(reconcile(OPEN, RETURN, RETURN).tasks());
        assertThat(tasks).extracting(Finding::key).doesNotHaveDuplicates();
    }

    @Test
    @Tag("slow")
    void survivesCorruptStatements() {
        byte[] file =
                document(statement(entry("-12.50", "R", FILE, A, B), RETURN)).getBytes(UTF_8);
        fuzz(file, 1_500, corrupt -> Reconciliation.of(OWN, OPEN, BankStatement.read(corrupt)));
    }

    private static String creditor(String iban) {
        return "<RltdPties><CdtrAcct><Id><IBAN>" + iban + "</IBAN></Id></CdtrAcct></RltdPties>";
    }

    private static void expect(String conclusions, String... entries) throws UnreadableFileException {
        assertThat(conclusions(reconcile(OPEN, entries))).isEqualTo(conclusions);
    }

    private static String conclusions(Reconciliation result) {
        return result.findings().stream()
                .map(finding -> finding.conclusion().name())
                .collect(Collectors.joining(" "));
    }

    private static Reconciliation reconcile(List<Ordered> transfers, String... content) throws UnreadableFileException {
        return Reconciliation.of(
                OWN, transfers, BankStatement.read(document(statement(content)).getBytes(UTF_8)));
    }
}
