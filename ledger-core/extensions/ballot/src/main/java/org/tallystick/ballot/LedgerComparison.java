package org.tallystick.ballot;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.LastEvent;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.internal.FactorClaim;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** Compares a poll's on-chain rows with its verified election record. */
final class LedgerComparison {
    private LedgerComparison() {}

    static Optional<String> difference(PollVerifier.Valid record, Overview ledger) {
        Head head = ledger.head();
        Terms terms = ledger.terms();
        if (!head.lastEvent().map(LastEvent::hash).equals(Optional.of(record.lastEvent()))) {
            return Optional.of("the record does not end with the ledger's last event: it is older, newer, or another");
        } else if (!isElectionOf(record, ledger)) {
            return Optional.of("the record's election is not the one of the ledger's terms");
        } else if (record.committees() != 1
                || record.trustees() != terms.trustees().size()
                || record.threshold() != terms.threshold()) {
            return Optional.of("the record has other groups of trustees, or another threshold, than the terms");
        } else if (!record.credentialList().equals(terms.credentials().hash())
                || record.credentials() != terms.credentials().size()) {
            return Optional.of("the record has another list of credentials than the terms");
        } else if (record.replacedBallots() > 0 || record.isWeighted()) {
            return Optional.of("the record has second votes or weights, which the ledger does not allow");
        } else if (record.ballots() != head.turnout()) {
            return Optional.of(
                    "the record has " + record.ballots() + " ballots, and the ledger says " + head.turnout());
        } else if (!areFactorsProved(record, head)) {
            return Optional.of("the ledger's result does not prove that the record's decryptions are right");
        } else if (!resultsOf(record, terms).equals(head.result().map(Result::questions))
                || record.result().isPresent() != (head.phase() == Phase.COUNTED)) {
            return Optional.of("the ledger shows other counts or winners than follow from the record");
        } else if (record.result().isPresent() && record.ballots() < terms.minTurnout()) {
            return Optional.of("the poll was decrypted below its minimum turnout");
        } else if (head.phase() == Phase.VOID && record.ballots() >= terms.minTurnout()) {
            return Optional.of("the poll was declared void although it has reached its minimum turnout");
        }
        return Optional.empty();
    }

    /** Whether the stored election matches both the record and the terms. */
    private static boolean isElectionOf(PollVerifier.Valid record, Overview ledger) {
        Terms terms = ledger.terms();
        try {
            return ledger.election()
                    .filter(fixed -> Sha256.hash(fixed.json()).equals(record.election()))
                    .map(fixed -> RecordJson.election(
                            terms.poll(), terms.name(), terms.description(), fixed.key(), terms.protocolQuestions()))
                    .filter(written -> RecordJson.hash(written).equals(record.election()))
                    .isPresent();
        } catch (IllegalArgumentException textsThatNoElectionHas) {
            return false;
        }
    }

    /** Whether the record contains the decryptions that the result lists and proves. Without a result, it must contain none. */
    private static boolean areFactorsProved(PollVerifier.Valid record, Head head) {
        List<Integer> trustees = head.result().map(Result::trustees).orElse(List.of());
        List<Bytes> proofs = head.result().map(Result::proofs).orElse(List.of());
        if (!trustees.equals(record.factors().keySet().stream().sorted().toList())
                || proofs.size() != trustees.size()) {
            return false;
        }
        String fingerprint = RecordJson.base64(record.election());
        return IntStream.range(0, trustees.size())
                .allMatch(place -> new FactorClaim(
                                Group.unmetered(), fingerprint, record.factors().get(trustees.get(place)))
                        .isProvedBy(proofs.get(place)));
    }

    private static Optional<List<QuestionResult>> resultsOf(PollVerifier.Valid record, Terms terms) {
        return record.result()
                .map(counts -> terms.resultsOf(counts.stream()
                        .flatMap(List::stream)
                        .map(Math::toIntExact)
                        .toList()));
    }
}
