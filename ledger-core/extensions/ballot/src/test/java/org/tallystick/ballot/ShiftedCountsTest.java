package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.PollRecords.LastEvent;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveWriter;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.ballot.internal.record.RecordStream;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** Attack in which one trustee, using its own share and one voter code, flips a 3-1 result for yes into 3-1 for no. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ShiftedCountsTest {
    private static final int CHEAT = 1;
    private static final List<Integer> TRUSTEES = List.of(CHEAT, 2, 3);
    private static final List<Integer> SHIFTS = List.of(0, -2, 2);
    private static final List<Integer> FALSE_COUNTS = List.of(0, 1, 3);

    private final Group group = Group.unmetered();
    private final PollFixture poll = new PollFixture();
    private final List<Bytes> messages = new ArrayList<>();
    private Decryptions tally;

    /** The cheat's proof for a choice, the multiple of the generator that it adds to the factor, and what its ballot must hide. */
    private record Plan(SigmaProof proof, Scalar error, Scalar randomness) {}

    @BeforeAll
    void voteLastAndDecrypt() throws ContractRevert {
        poll.reach(Phase.OPEN);
        for (int voter = 0; voter < 3; voter++) {
            poll.vote(voter, 0);
        }
        List<Plan> plans = new ArrayList<>();
        for (int choice = 0; choice < SHIFTS.size(); choice++) {
            plans.add(planFor(choice));
        }
        poll.cast(new BallotEncryptor(poll.election(), drawing(plans))
                .createBallot(PollDraft.code(3), List.of(List.of(1))));
        poll.close();

        tally = new Decryptions(group, poll.election(), poll.tally());
        List<Bytes> words = new ArrayList<>();
        for (int choice = 0; choice < plans.size(); choice++) {
            Plan plan = plans.get(choice);
            words.add(group.encode(group.combine(alpha(choice), poll.share(CHEAT), group.generator(), plan.error())));
            words.add(plan.proof().toBytes());
        }
        messages.add(poll.trustee(CHEAT).withProofOfClaim(poll.share(CHEAT), tally, Words.join(words)));
        messages.add(poll.decryption(2, 0));
        messages.add(poll.decryption(3, 0));
    }

    /** It commits to the alpha before its ballot. The ballot's randomness then makes up for the error in the factor. */
    private Plan planFor(int choice) throws ContractRevert {
        Scalar nonce = group.scalar(100 + choice);
        Bytes key = group.encode(group.multiply(group.generator(), poll.share(CHEAT)));
        Scalar challenge = SigmaProof.challenge(
                group,
                Decryptions.proofPrefix(poll.election().fingerprint(), key),
                group.encode(List.of(group.multiply(group.generator(), nonce), group.multiply(alpha(choice), nonce))));
        Scalar lagrange = new Decryptions(group, poll.election(), poll.tally())
                .interpolate(TRUSTEES, Collections.nCopies(3, Bytes.EMPTY))
                .get(0)
                .exponent();
        Scalar error = group.multiply(group.scalar(-SHIFTS.get(choice)), group.invert(lagrange));
        return new Plan(
                new SigmaProof(challenge, group.subtract(nonce, group.multiply(poll.share(CHEAT), challenge))),
                error,
                group.negate(group.multiply(group.multiply(error, challenge), group.invert(nonce))));
    }

    private Element alpha(int choice) throws ContractRevert {
        return group.element(Words.at(poll.tally(), 2 * choice)).orElseThrow();
    }

    /** A maker draws the randomness of the choices first. */
    private static Random drawing(List<Plan> plans) {
        Queue<Plan> left = new ArrayDeque<>(plans);
        return new Random(1) {
            @Override
            public void nextBytes(byte[] wide) {
                super.nextBytes(wide);
                if (!left.isEmpty()) {
                    Arrays.fill(wide, (byte) 0);
                    byte[] chosen = left.remove().randomness().toBytes().toArray();
                    System.arraycopy(chosen, 0, wide, wide.length - chosen.length, chosen.length);
                }
            }
        };
    }

    @Test
    void theContractRejectsItsDecryption() {
        ContractRevert revert = assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> poll.send(CHEAT, new Decrypt(poll.id, CHEAT, messages.get(0))))
                .actual();

        assertThat(revert.reason()).contains(new Invalid(PollFault.DECRYPTION));
    }

    @Test
    void theRulesOfBeleniosAcceptItsRecordAndTheComparisonWithALedgerDoesNot(@TempDir Path directory) throws Exception {
        Overview closed = poll.harness.query(new OverviewOf(poll.id));
        Path file = Files.write(directory.resolve("poll.bel"), withFalseResult(closed));

        PollVerifier.Valid record = (PollVerifier.Valid) PollVerifier.verify(file, 1);

        assertThat(record.result()).contains(List.of(List.of(0L, 1L, 3L)));
        Head head = closed.head();
        List<Bytes> proofs = messages.stream().map(Decryptions::proofOfClaim).toList();
        Head ofLaxContract = new Head(
                poll.id,
                head.terms(),
                Phase.COUNTED,
                head.deadline(),
                head.attempt(),
                head.listed(),
                head.turnout(),
                Optional.of(new LastEvent(0, record.lastEvent())),
                Optional.of(new Result(poll.terms.resultsOf(FALSE_COUNTS), TRUSTEES, proofs)),
                Interventions.none());
        assertThat(record.differenceFrom(new Overview(ofLaxContract, closed.terms(), closed.election())))
                .contains("the ledger's result does not prove that the record's decryptions are right");
    }

    private byte[] withFalseResult(Overview closed) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ArchiveWriter writer = new ArchiveWriter(out, Instant.EPOCH);
        out.reset(); // the export has a header of its own
        new RecordStream(new HarnessPollQueries(poll.harness), closed, Long.MAX_VALUE).transferTo(out);
        LastEvent last = closed.head().lastEvent().orElseThrow();
        EventChain chain = new EventChain(last.hash(), last.height() + 1L);
        List<ArchiveEntry> entries = new ArrayList<>();
        for (int place = 0; place < TRUSTEES.size(); place++) {
            EventChain.Step step = chain.decryption(TRUSTEES.get(place), tally.json(messages.get(place)));
            entries.addAll(ArchiveEntry.of(step));
            chain = step.chain();
        }
        List<Long> counts = FALSE_COUNTS.stream().map(Long::valueOf).toList();
        entries.addAll(ArchiveEntry.of(chain.result(RecordJson.result(poll.terms.protocolQuestions(), counts))));
        for (ArchiveEntry entry : entries) {
            writer.write(entry);
        }
        return out.toByteArray();
    }
}
