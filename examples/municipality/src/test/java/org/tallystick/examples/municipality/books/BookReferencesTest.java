package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.books.BookReferences.PrintedNumber;
import org.tallystick.examples.municipality.books.BookReferences.TransferNumber;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class BookReferencesTest {
    private static final Party DELFT = new Party("delft");

    private final BookReferences references = new BookReferences(Sha256.hash(Bytes.utf8("ledger")), DELFT);

    @Test
    void aKeyDiffersForAnotherLedgerOrganisationOrContent() {
        assertThat(List.of(
                        references.keyOf(1, "a"),
                        references.keyOf(1, "b"),
                        new BookReferences(Hash.ZERO, DELFT).keyOf(1, "a"),
                        new BookReferences(references.chainId(), new Party("gouda")).keyOf(1, "a")))
                .doesNotHaveDuplicates();
        assertThat(references.keyOf(9, "a")).isLessThan(references.keyOf(10, "b"));
    }

    @Test
    void aReferenceIsReadBack() {
        InvoiceId outside = new InvoiceId(Party.outside("delft", 17), 2027, 12);
        assertThat(references.invoice(BookReferences.of(outside))).contains(outside);
        assertThat(references.invoice("2027-00012")).contains(new InvoiceId(DELFT, 2027, 12));
        assertThat(references.invoice("a/b/c:2027-00012")).isEmpty();
        SettlementPlan plan = new SettlementPlan(DELFT, outside.supplier(), List.of(outside), Amount.of(100), 1, false);
        Settled settled = new Settled(
                12,
                new SettlementRow(
                        plan, DELFT, TermsState.SIGNED, Hash.ZERO, 3, Instant.EPOCH, Amount.of(0), Amount.of(0)));
        String text = "EREF/" + references.ofTransfer(settled).toLowerCase(Locale.ROOT) + "/x";
        assertThat(references.transfersIn(text))
                .containsExactly(new TransferNumber(references.ofSettlement(settled), 12, 3));
        assertThat(new BookReferences(Hash.ZERO, DELFT).transfersIn(text)).isEmpty();
    }

    @Test
    void aDateOrALongerNumberIsNoInvoice() {
        assertThat(BookReferences.numbersIn("2027-03-05 12027-00001 nr.2027-00002"))
                .containsExactly(new PrintedNumber(2027, 2, ""));
    }

    @Test
    void aTextFullOfPossibleReferencesCostsFiftyLookupsAndStaysAsItIs() {
        String text = "20".repeat(1_000);
        AtomicInteger lookups = new AtomicInteger();

        String whole = BookReferences.withRepairedReferences(text, unknown -> lookups.incrementAndGet() < 0);

        assertThat(whole).isEqualTo(text);
        assertThat(lookups).hasValue(50);
    }

    @Test
    void aNumberHasTheCodeThatFollowsIt() {
        assertThat(BookReferences.numbersIn("2027-00001-2027-00002, kenmerk 2027-00002-7c2e55"))
                .containsExactly(new PrintedNumber(2027, 1, ""), new PrintedNumber(2027, 2, "7C2E55"));
    }
}
