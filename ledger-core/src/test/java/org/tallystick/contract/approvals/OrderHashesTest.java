package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class OrderHashesTest {
    private static final Office OFFICE = new Office("officer", "delft", "manager");

    private static Part part(String contract, String hex) {
        return new Part(contract, Bytes.fromHex(hex));
    }

    private static Hash hashOfBytes(String hex) {
        return Hash.of(Bytes.fromHex(hex.repeat(Hash.SIZE)).toArray());
    }

    /** The JavaScript client's tests read the same file. */
    @Test
    void theHashesAreThoseOfTheTestVectors() throws IOException {
        Hash steps = ApprovalsContract.hashOf(List.of(
                new Step(List.of(part("till", "0102"), part("token", ""))), new Step(List.of(part("till", "03")))));
        Instant time = Instant.ofEpochMilli(1_700_000_000_000L);
        Hash id = new PrepareOrder(OFFICE, "pay", steps, 2, time, -7, time, Optional.empty())
                .id(hashOfBytes("11"), new AccountId(hashOfBytes("22")));

        assertThat(Files.readAllLines(Path.of("src/test/resources/formats/orders.txt")))
                .containsExactly("office = " + OFFICE.account(), "steps = " + steps, "order = " + id);
    }

    @Test
    void theSameCallsInOtherStepsOrInAnotherSequenceHaveAnotherHash() {
        Part first = part("till", "01");
        Part second = part("till", "02");

        assertThat(Stream.of(
                                List.of(new Step(List.of(first, second))),
                                List.of(new Step(List.of(second, first))),
                                List.of(new Step(List.of(part("till", "0102")))),
                                List.of(new Step(List.of(first)), new Step(List.of(second))),
                                List.of(new Step(List.of(second)), new Step(List.of(first))))
                        .map(ApprovalsContract::hashOf))
                .doesNotHaveDuplicates();
    }

    @Test
    void eachPartOfAnOfficeChangesItsAccount() {
        assertThat(Stream.of(
                                OFFICE,
                                new Office("officer", "delft"),
                                new Office("officerd", "elft", "manager"),
                                new Office("manager", "delft", "officer"))
                        .map(Office::account))
                .doesNotHaveDuplicates();
    }
}
