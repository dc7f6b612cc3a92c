package org.tallystick.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.AddressBook;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governor;

class AccountNamesTest {
    private static final AccountId BOB = AccountId.fromHex("b0".repeat(32));
    private static final AccountId GOVERNOR = AccountId.fromHex("90".repeat(32));

    private static AccountNames withGovernorNamed(String name) {
        Governor governor = new Governor(
                name, GOVERNOR, PrivateKey.generate(new SecureRandom()).publicKey());
        return new AccountNames(new AddressBook(Map.of("bob", BOB)), List.of(governor), Set.of("token"));
    }

    @Test
    void aNameOfTwoAccountsIsRejectedWithBothIdsAndNeverShown() {
        AccountNames names = withGovernorNamed("bob");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> names.parse("bob"))
                .withMessageContainingAll("ambiguous", BOB + " (address book)", GOVERNOR + " (governor)");
        assertThat(names.show(BOB)).isEqualTo(BOB.toString());
        assertThat(names.show(GOVERNOR)).isEqualTo(GOVERNOR.toString());
    }

    @Test
    void aGovernorCannotPassForAnId() {
        assertThat(withGovernorNamed(BOB.toString()).parse(BOB.toString())).isEqualTo(BOB);
        assertThat(withGovernorNamed(BOB.toString()).nameOf(GOVERNOR)).isEmpty();
    }

    @Test
    void aNameOfSeveralWordsIsQuoted() {
        AccountNames names = withGovernorNamed("Den Haag");

        assertThat(names.parse("Den Haag")).isEqualTo(GOVERNOR);
        assertThat(names.annotate("to " + GOVERNOR + ".")).isEqualTo("to " + GOVERNOR + " (\"Den Haag\").");
    }
}
