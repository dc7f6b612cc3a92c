package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;

class RegistrarTest {
    @Test
    void codesAreDistinctAndHaveTheFormOfBelenios() {
        assertThat(Registrar.newCodes(500))
                .hasSize(500)
                .doesNotHaveDuplicates()
                .allMatch(code -> code.matches("\\w{5}-\\w{6}-\\w{5}-\\w{6}") && !code.matches(".*[0OIl_].*"));
        assertThat(Registrar.newPollId()).hasSize(22).isNotEqualTo(Registrar.newPollId());
    }

    @Test
    void theListTellsNothingOfTheOrderOfTheCodes() {
        String poll = Registrar.newPollId();
        List<String> codes = new ArrayList<>(Registrar.newCodes(5));
        Registrar first = Registrar.of(poll, codes);
        Collections.reverse(codes);

        assertThat(Registrar.of(poll, codes).list()).isEqualTo(first.list());
        assertThat(first.credentials()).isSorted();
        assertThat(Registrar.of(Registrar.newPollId(), codes).credentials())
                .doesNotContainAnyElementsOf(first.credentials());
    }

    @Test
    @Tag("slow")
    void theContractTakesItsCalls() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.voters = PollRecords.BATCH_SIZE + 1;
        List<Bytes> credentials = draft.credentials();
        PollFixture poll = new PollFixture(draft).reach(Phase.PROPOSED);
        Registrar registrar = Registrar.ofCredentials(poll.id, credentials);

        for (ListCredentials call : registrar.calls()) {
            poll.send(call);
        }

        assertThat(registrar.list()).isEqualTo(poll.terms.credentials());
        assertThat(poll.head().listed()).isEqualTo(draft.voters);
    }

    @Test
    void noListIsEmptyTooLongOrHasACodeTwice() {
        String code = Registrar.newCodes(1).get(0);
        assertThatIllegalArgumentException().isThrownBy(() -> Registrar.of("poll", List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> Registrar.newCodes(PollRecords.MAX_CREDENTIALS + 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Registrar.of("poll", List.of(code, code.replace("-", ""))))
                .withMessageContaining("twice");
    }
}
