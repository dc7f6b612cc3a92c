package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.internal.secret.TrusteeSecrets;
import org.tallystick.ballot.internal.secret.TrusteeSeed;
import org.tallystick.contract.Call;

class CeremonyParticipantTest {
    private final PollFixture poll = new PollFixture();
    private final List<CeremonyParticipant> participants = new ArrayList<>();
    private HarnessTrustee node;

    @BeforeEach
    void consent(@TempDir Path directory) throws Exception {
        poll.reach(Phase.CEREMONY);
        node = new HarnessTrustee(poll, 1, directory);
        for (int trustee = 1; trustee <= 4; trustee++) {
            TrusteeSeed seed =
                    TrusteeSeed.parse(("" + trustee).repeat(TrusteeSeed.LENGTH)).orElseThrow();
            participants.add(new CeremonyParticipant(
                    new PollView(node, poll.head(), poll.terms, trustee), new TrusteeSecrets(seed, 4, 3, trustee)));
        }
    }

    @Test
    void itTakesEachStepOnlyWhenAllHaveTakenTheOneBefore() throws Exception {
        for (Class<?> step : List.of(Certify.class, Commit.class, Deal.class, Confirm.class)) {
            for (int trustee = 1; trustee <= 3; trustee++) {
                assertThat(take(trustee)).isInstanceOf(step);
            }
            assertThat(participants.get(0).next()).isEmpty();
            take(4);
        }

        assertThat(participants.get(0).next()).isEmpty();
        assertThat(participants.get(0).keyShare().verificationKey())
                .isEqualTo(participants
                        .get(0)
                        .view()
                        .messages(Step.VERIFICATION_KEY)
                        .get(0)
                        .body());
    }

    @Test
    void itComplainsOfTheDealerOfAFalseShareAndHasNoKeyThen() throws Exception {
        allTake(2);
        for (int trustee = 1; trustee <= 4; trustee++) {
            Deal deal = (Deal) participants.get(trustee - 1).next().orElseThrow();
            poll.send(
                    trustee, trustee == 3 ? new Deal(poll.id, 1, 3, deal.commitments(), PollFixture.shares(4)) : deal);
        }

        assertThat(participants.get(0).next()).contains(new Complain(poll.id, 1, 1, 3));
        assertThatThrownBy(participants.get(0)::keyShare).isInstanceOf(AuditFailure.class);
    }

    @Test
    void itDealsToNoCertificateThatItHasNotChecked() throws Exception {
        allTake(2);
        List<Message> swapped = new ArrayList<>(participants.get(0).view().messages(Step.CERTIFICATE));
        swapped.set(3, new Message(4, swapped.get(2).body(), List.of()));
        node.lie = (query, truth) -> query.equals(new MessagesOf(poll.id, 1, Step.CERTIFICATE)) ? swapped : truth;

        assertThatThrownBy(participants.get(0)::next).hasMessageContaining("CERTIFICATE is invalid");
    }

    private void allTake(int steps) throws Exception {
        for (int call = 0; call < 4 * steps; call++) {
            take(call % 4 + 1);
        }
    }

    private Call<?> take(int trustee) throws Exception {
        Call<?> call = participants.get(trustee - 1).next().orElseThrow();
        poll.send(trustee, call);
        return call;
    }
}
