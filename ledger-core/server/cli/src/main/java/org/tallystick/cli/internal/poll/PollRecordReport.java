package org.tallystick.cli.internal.poll;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.PollRecords.Annulment;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.cli.internal.proof.TrustReport;
import org.tallystick.codec.JsonText;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.SafeText;
import org.tallystick.proof.VerificationResult;

/**
 * The {@code poll verify} report for a valid record. Text from the record is quoted, so that it cannot spoof a verdict.
 *
 * @param proof present if it ties the record to a ledger
 * @param trust what that proof rests on
 * @param rows what that proof shows of the poll, already compared with the record
 */
record PollRecordReport(
        PollVerifier.Valid record,
        Optional<VerificationResult.Verified> proof,
        Optional<TrustReport> trust,
        Optional<Overview> rows) {
    private boolean isVoid() {
        return phase().equals(Optional.of(Phase.VOID));
    }

    /** Whether the ledger shows that the poll has ended without a decryption, as its rules require. */
    boolean hasEndedUndecrypted() {
        return isVoid() || phase().equals(Optional.of(Phase.ANNULLED));
    }

    private Optional<String> annulment() {
        return rows.flatMap(poll -> poll.head().interventions().annulment()).map(Annulment::reason);
    }

    /** Returns the chain id, which the voter compares with the one in the letter, since a genesis file can belong to any ledger. */
    private Optional<String> chainId() {
        return proof.map(verified -> verified.proof().subject().chainId().toHex());
    }

    /** Returns the accepted recoveries that the proof depends on. */
    private List<String> recoveryIds() {
        return proof.stream()
                .flatMap(verified -> verified.recoveries().stream())
                .map(recovery -> recovery.id().toHex())
                .toList();
    }

    private Optional<Phase> phase() {
        return rows.map(poll -> poll.head().phase());
    }

    /**
     * Returns the option indexes of a question's winners, best first. Empty without a budget or without a proof, because a
     * record has no costs.
     */
    private Optional<List<Integer>> winnersOf(int question) {
        return rows.filter(
                        poll -> poll.terms().questions().get(question).budget().isPresent())
                .flatMap(poll -> poll.head().result())
                .map(result -> result.questions().get(question).winners());
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("Poll " + record.poll() + ": " + SafeText.quote(record.name()));
        lines.add("Trustees:    " + record.trustees() + ", of whom " + record.threshold() + " can decrypt"
                + (record.committees() == 1 ? "" : ", if they are of all " + record.committees() + " groups"));
        lines.add("Credentials: " + record.credentials() + (record.isWeighted() ? ", with weights" : "")
                + "; check manually that this matches the electorate");
        rows.filter(poll -> poll.terms().credentials().spares() > 0)
                .ifPresent(poll -> lines.add("Voters:      "
                        + poll.terms().credentials().voters() + "; the other credentials are spares. Cancelled: "
                        + poll.head().interventions().cancelled()));
        annulment().ifPresent(reason -> lines.add("Annulled:    " + SafeText.quote(reason)));
        lines.add("Ballots:     " + record.ballots()
                + (record.replacedBallots() == 0
                        ? ""
                        : ", and " + record.replacedBallots() + " replaced by a later one"));
        lines.add("Last event:  " + record.lastEvent().toHex());
        lines.add("Ledger:      "
                + proof.map(PollRecordReport::describeLedgerBinding)
                        .orElse("not checked; give --proof and --trust for that"));
        chainId().ifPresent(id -> lines.add("Chain id:    " + id));
        trust.ifPresent(report -> lines.addAll(report.lines()));
        record.result().ifPresent(counts -> {
            for (int i = 0; i < counts.size(); i++) {
                Question question = record.questions().get(i);
                lines.addAll(linesOf(question, counts.get(i)));
                winnersOf(i).ifPresent(winners -> lines.add("Winners within the budget: " + named(question, winners)));
            }
        });
        lines.add("");
        lines.add("Verdict: " + verdict());
        return String.join("\n", lines);
    }

    private static String describeLedgerBinding(VerificationResult.Verified verified) {
        BlockHeader block = verified.proof().subject();
        return "this is the poll's whole record as of block " + block.height() + ", "
                + Instant.ofEpochMilli(block.timestamp());
    }

    private static List<String> linesOf(Question question, List<Long> counts) {
        List<String> labels = new ArrayList<>(question.blank() ? List.of("(blank)") : List.of());
        question.options().forEach(option -> labels.add(SafeText.quote(option)));
        List<String> lines = new ArrayList<>(List.of("", SafeText.quote(question.text())));
        for (int choice = 0; choice < counts.size(); choice++) {
            lines.add(String.format(Locale.ROOT, "%10d  %s", counts.get(choice), labels.get(choice)));
        }
        return lines;
    }

    private static String named(Question question, List<Integer> indexes) {
        StringJoiner names = new StringJoiner(", ").setEmptyValue("none");
        indexes.forEach(place -> names.add(SafeText.quote(question.options().get(place))));
        return names.toString();
    }

    private String verdict() {
        if (annulment().isPresent() && record.result().isPresent()) {
            return "VALID but ANNULLED. The counts are right; the organiser annulled the poll after decryption began.";
        } else if (record.result().isPresent()) {
            return proof.isPresent()
                    ? "VALID. The counts are the sum of valid ballots of listed credentials."
                    : "VALID by the rules of Belenios. These let a trustee who also casts the last ballot shift the counts;"
                            + " only a ledger's proof shows that none has.";
        } else if (isVoid()) {
            return "VALID and VOID. The poll has closed below its minimum turnout, and has no result.";
        } else if (hasEndedUndecrypted()) {
            return "VALID and ANNULLED. The organiser has annulled the poll, and it has no result.";
        }
        return "NO RESULT. The record is right as far as it goes: "
                + phase().map(shown -> "at that block the poll is " + shown + ".")
                        .orElse("the poll is not counted, or the file is truncated.");
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>(recordJson());
        trust.ifPresent(report -> json.putAll(report.json()));
        return json;
    }

    private Map<String, Object> recordJson() {
        String withoutResult = hasEndedUndecrypted() ? phase().orElseThrow().name() : "NO_RESULT";
        return JsonText.object(
                "verdict",
                record.result().isPresent() ? "VALID" : withoutResult,
                "poll",
                record.poll(),
                "name",
                record.name(),
                "trustees",
                record.trustees(),
                "threshold",
                record.threshold(),
                "credentials",
                record.credentials(),
                "ballots",
                record.ballots(),
                "replacedBallots",
                record.replacedBallots(),
                "lastEvent",
                record.lastEvent().toHex(),
                "chainId",
                chainId().orElse(null),
                "block",
                proof.map(verified -> verified.proof().subject().height()).orElse(null),
                "recoveries",
                recoveryIds(),
                "phase",
                phase().orElse(null),
                "cancelled",
                rows.map(poll -> poll.head().interventions().cancelled()).orElse(null),
                "annulment",
                annulment().orElse(null),
                "result",
                record.result().orElse(null),
                "winners",
                rows.flatMap(poll -> poll.head().result())
                        .map(result -> result.questions().stream()
                                .map(QuestionResult::winners)
                                .toList())
                        .orElse(null));
    }
}
