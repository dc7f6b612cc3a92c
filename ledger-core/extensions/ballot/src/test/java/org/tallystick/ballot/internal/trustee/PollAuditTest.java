package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PollAuditTest {
    @TempDir
    private Path directory;

    @Test
    void itDerivesTheElectionAndRejectsAnotherListCeremonyOrSetup() throws Exception {
        PollFixture poll = new PollFixture().reach(Phase.OPEN);
        HarnessTrustee trustee = new HarnessTrustee(poll, 1, directory);
        PollView view = new PollView(trustee, poll.head(), poll.terms, 1);
        PollAudit audit = new PollAudit(view);
        AuditedBallots start = audit.resume(Optional.empty());
        AuditedBallots ofAnother = new AuditedBallots(Hash.ZERO, start.chain(), start.tally(), start.used(), false);

        assertThat(audit.election()).isEqualTo(poll.election());
        assertThat(start.setup())
                .isEqualTo(poll.head().lastEvent().orElseThrow().hash());
        assertThatThrownBy(() -> audit.resume(Optional.of(ofAnother)))
                .hasMessageContaining("not the one that it has audited");

        List<Bytes> others =
                Stream.of(5, 6, 7, 8, 9).map(poll.draft::credential).sorted().toList();
        trustee.lie = (query, truth) -> query instanceof BatchOf ? Optional.of(new Batch(others, Hash.ZERO)) : truth;
        assertThatThrownBy(() -> new PollAudit(view))
                .hasMessageContaining("the credentials are not those of the terms");

        for (Step step : List.of(Step.CERTIFICATE, Step.POLYNOMIAL, Step.VERIFICATION_KEY)) {
            trustee.lie = (query, truth) ->
                    query instanceof MessagesOf of && of.step() == step ? swapped((List<?>) truth) : truth;
            assertThatThrownBy(() -> new PollAudit(view)).hasMessageContaining("the step " + step + " is invalid");
        }
    }

    @Test
    void aListWithTheIdentityIsNeverEndorsed() throws Exception {
        PollDraft draft = new PollDraft();
        Bytes identity = Bytes.fromHex("00".repeat(31) + "01");
        draft.listing =
                sorted -> Stream.concat(Stream.of(identity), sorted.stream()).toList();
        PollFixture poll = new PollFixture(draft).reach(Phase.CEREMONY);
        List<HarnessTrustee> trustees = HarnessTrustee.allOf(poll, directory);
        HarnessTrustee.settle(trustees);
        HarnessTrustee trustee = trustees.get(0);
        Head keyed = poll.head();
        Head listed = new Head(
                poll.id,
                keyed.terms(),
                keyed.phase(),
                keyed.deadline(),
                1,
                poll.terms.credentials().size(),
                0,
                Optional.empty(),
                Optional.empty(),
                Interventions.none());
        trustee.lie = (query, truth) -> { // whether or not the contract would take this list
            if (query instanceof BatchOf) {
                return Optional.of(new Batch(draft.credentials(), Hash.ZERO));
            }
            return query instanceof HeadOf ? Optional.of(listed) : truth;
        };

        trustee.step();

        assertThat(trustee.calls).noneMatch(Endorse.class::isInstance);
        assertThat(trustee.warnings()).contains("a credential is not a valid public key");
    }

    private static List<?> swapped(List<?> messages) {
        List<?> copy = new ArrayList<>(messages);
        Collections.swap(copy, 1, 2);
        return copy;
    }
}
