package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.attachments.internal.ScriptedLink.NOW;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class LastCopiesTest {
    private final ScriptedLink link = new ScriptedLink();
    private final LastCopies lastCopies = new LastCopies(link, ScriptedLink.SELF.publicKey());

    private Hash register(String name, Optional<Long> erasure) {
        Hash commitment = Sha256.hash(Bytes.utf8(name));
        AccountId subject = new AccountId(Hash.ZERO);
        DepositTerms terms = new DepositTerms("Bill", ScriptedLink.BENEFITS, subject, subject, Optional.empty(), NOW);
        link.entries.put(
                commitment,
                new Registration(commitment, terms, NOW, NOW, List.of(), Optional.empty(), erasure, List.of()));
        return commitment;
    }

    @Test
    void theOnlyCustodianNeedsEachFileThatIsNotErased() {
        link.custodians.remove(ScriptedLink.ARCHIVE);
        Hash first = register("first", Optional.empty());
        Hash second = register("second", Optional.empty());
        register("erased", Optional.of(1L));

        assertThat(lastCopies.isAnyMissingFrom(Set.of(first, second))).isFalse();
        assertThat(lastCopies.isAnyMissingFrom(Set.of(first))).isTrue();
        assertThat(lastCopies.isAnyMissingFrom(Set.of(second))).isTrue();
    }

    @Test
    void aFileThatAnotherNodeHoldsIsNoLastCopy() {
        register("bill", Optional.empty());
        assertThat(lastCopies.isAnyMissingFrom(Set.of())).isFalse();

        link.custodians.remove(ScriptedLink.TOWN);
        assertThat(lastCopies.isAnyMissingFrom(Set.of())).isFalse();
    }
}
