package org.tallystick.officefiles.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.officefiles.bank.BankStatement.Detail;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

class TransferIndexTest {
    private static final Ordered BAKER = Ordered.open("PAY-0001", "FILE-001", "NL01", 1_000);
    private static final Ordered BUTCHER = Ordered.open("P2", "FILE-001", "NL02", 250);
    private static final Ordered CANCELLED = cancelled("PAY-0003", "FILE-001");
    private static final Ordered WITHDRAWN = cancelled("PAY-0004", "FILE-002");

    private final TransferIndex index = new TransferIndex(List.of(BAKER, BUTCHER, CANCELLED, WITHDRAWN));

    private static Ordered cancelled(String reference, String fileId) {
        return new Ordered(reference, fileId, "NL03", 70, true, Optional.empty(), Optional.empty());
    }

    private static Detail detail(String creditor, String text, String... references) {
        return new Detail(List.of(references), Optional.empty(), Optional.empty(), creditor, "", false, "", text);
    }

    @Test
    void aReferenceInAnyCaseGoesBeforeTheText() {
        assertThat(index.named(detail("", "PAY-0001", "p2", "P2"))).containsExactly(BUTCHER);
        assertThat(index.named(detail("", "/EREF/pay-0001/", "NOTPROVIDED"))).containsExactly(BAKER);
    }

    @Test
    void aTextNamesNoTransferByAShortReferenceOrPartOfAWord() {
        assertThat(index.named(detail("", "P2 PAY-00011 XPAY-0001"))).isEmpty();
    }

    @Test
    void aFileCoversItsCancelledTransfersOnlyIfItHasNoOthers() {
        assertThat(index.files(List.of("file-001", "other"), "FILE-001, FILE-002"))
                .containsExactly("FILE-001", "FILE-002");
        assertThat(index.members("FILE-001")).containsExactly(BAKER, BUTCHER);
        assertThat(index.members("FILE-002")).containsExactly(WITHDRAWN);
    }

    @Test
    void anUnnamedBookingResemblesOursByPayeeOpenAmountOrReturn() {
        Detail unrelated = detail("NL99", "");
        assertThat(index.resembles(unrelated, Optional.of(-250L), false)).isTrue();
        assertThat(index.resembles(unrelated, Optional.of(-1_250L), false)).isTrue();
        assertThat(index.resembles(unrelated, Optional.of(5L), true)).isTrue();
        assertThat(index.resembles(detail("NL03", ""), Optional.of(-70L), false))
                .isTrue();
        assertThat(index.resembles(unrelated, Optional.of(-70L), false))
                .as("the total of a cancelled file")
                .isTrue();

        assertThat(index.resembles(unrelated, Optional.of(-71L), false)).isFalse();
        assertThat(index.resembles(unrelated, Optional.of(250L), false)).isFalse();
    }

    @Test
    void referencesThatDifferOnlyInCaseAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TransferIndex(List.of(BAKER, cancelled("pay-0001", "FILE-002"))));
    }
}
