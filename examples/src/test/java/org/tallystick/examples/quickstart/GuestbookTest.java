package org.tallystick.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.examples.quickstart.Guestbook.AlreadyWritten;
import org.tallystick.examples.quickstart.Guestbook.Entry;
import org.tallystick.examples.quickstart.Guestbook.Read;
import org.tallystick.examples.quickstart.Guestbook.Write;
import org.tallystick.examples.quickstart.Guestbook.Written;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;

class GuestbookTest {
    private final ContractTestHarness harness = new ContractTestHarness(new Guestbook());
    private final AccountId alice = harness.account("alice");

    @Test
    void anEntryCanBeRead() throws Exception {
        assertThat(harness.call(alice, new Write("Hello"))).isEqualTo(1);
        assertThat(harness.events()).containsExactly(new Written(1, alice));
        assertThat(harness.query(new Read(0))).containsExactly(new Entry(alice, "Hello"));
    }

    @Test
    void anAccountWritesOnce() throws Exception {
        harness.call(alice, new Write("Hello"));
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(alice, new Write("Again")))
                .satisfies(revert -> assertThat(revert.reason()).contains(new AlreadyWritten(1)));
    }
}
