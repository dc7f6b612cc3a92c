package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.bank.BankStatement;

class BankUploadTest {
    private final FakeBank bank = new FakeBank(DemoTown.IBAN, 100);

    private byte[] statementAfter(long cents, int style) {
        bank.transferToTown("NL91ABNA0417164300", cents, "R&D", LocalDate.EPOCH);
        return bank.statement(Style.numbered(style));
    }

    private static BankUpload upload(byte[]... files) throws UnreadableFileException {
        return BankUpload.of(Hash.ZERO, LocalDate.EPOCH, BankStatement.read(FakeBank.zip(files)));
    }

    @Test
    void statementsInAnyOrderStartAndEndOnceUnlessOneIsMissing() throws UnreadableFileException {
        byte[] first = statementAfter(10, 0);
        byte[] second = statementAfter(20, 1);
        byte[] third = statementAfter(30, 6);
        assertThat(upload(third, first, second))
                .isEqualTo(new BankUpload(Hash.ZERO, LocalDate.EPOCH, 3, true, List.of("100"), List.of("160")));
        assertThat(upload(first, third).openings()).containsExactly("100", "130");
        assertThat(upload(bank.statement(Style.USUAL)).closings()).containsExactly("160");
        assertThat(upload(bank.notification(Style.USUAL)).addsUp()).isFalse();
    }
}
