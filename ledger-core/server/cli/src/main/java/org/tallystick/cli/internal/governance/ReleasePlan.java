package org.tallystick.cli.internal.governance;

import static org.tallystick.codec.JsonText.object;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Preview;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * The release plan of {@code propose release} for the contracts in its jars.
 *
 * @param changed the code to upload and release
 * @param reviews the reviews of that code, in the same order
 * @param unchanged the code that is skipped because it is already active or approved
 */
record ReleasePlan(List<ContractCode> changed, List<Preview.CodeReview> reviews, List<ContractCode> unchanged) {
    /** Compares the code with the on-chain code without submitting anything; throws if any of it cannot be released. */
    static ReleasePlan of(RunningNode node, List<ContractCode> packaged) {
        List<ContractCode> changed = new ArrayList<>();
        List<ContractCode> unchanged = new ArrayList<>();
        packaged.forEach(code -> (isReleased(code.hash(), node.versions()) ? unchanged : changed).add(code));
        List<Preview.CodeReview> reviews = changed.isEmpty()
                ? List.of()
                : node.ledger().governance().review(changed, Locale.ENGLISH).join();
        requireNoProblems(reviews, "nothing was uploaded");
        return new ReleasePlan(changed, reviews, unchanged);
    }

    private static boolean isReleased(Hash code, Versions versions) {
        return Stream.concat(
                        versions.active().stream().map(Versions.ActiveVersion::code),
                        versions.coming().stream().map(Release::code))
                .anyMatch(Optional.of(code)::equals);
    }

    /** Throws if skipped code is pending with another grace period, which only a new release can change. */
    void requireSameGracePeriod(Versions versions, Duration period) {
        String cancellations = versions.coming().stream()
                .filter(release -> unchanged.stream().anyMatch(release::isOf))
                .filter(release -> !release.gracePeriod()
                        .orElse(Release.DEFAULT_GRACE_PERIOD)
                        .equals(period))
                .map(release -> "call registry CancelRelease name=" + release.name())
                .collect(Collectors.joining(" + "));
        if (!cancellations.isEmpty()) {
            throw Exit.REJECTED.because(
                    "nothing was proposed, as this code is pending with another grace period. Cancel that release,"
                            + " and repeat this command once the cancellation has been executed:",
                    List.of("tallystick propose " + cancellations));
        }
    }

    /** Throws if a review found problems; the message starts with {@code consequence}. */
    static void requireNoProblems(List<Preview.CodeReview> reviews, String consequence) {
        List<String> problems = reviews.stream()
                .flatMap(review -> review.problems().stream()
                        .map(problem -> review.release().name() + ": " + problem))
                .toList();
        if (!problems.isEmpty()) {
            throw Exit.CONTRACTS.because(consequence + ", as this code cannot be activated:", problems);
        }
    }

    /** Formats reviews as JSON. */
    static List<Map<String, Object>> json(List<Preview.CodeReview> reviews) {
        return reviews.stream()
                .map(review -> object(
                        "name", review.release().name(),
                        "version", review.release().version(),
                        "code", review.release().code().orElse(null),
                        "difference", review.difference(),
                        "problems", review.problems()))
                .toList();
    }

    /** Uploads the changed code and returns the calls that release it with the given timing. */
    List<Release> upload(
            LedgerGovernance governance, AccountClient governor, long height, Optional<Duration> gracePeriod) {
        return changed.stream()
                .map(code -> governance.upload(governor, code).join().from(height))
                .map(release -> gracePeriod.map(release::withGracePeriod).orElse(release))
                .toList();
    }

    /** Describes each version to be released and its changes, as newline-terminated lines. */
    String describeChanged() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < changed.size(); i++) {
            text.append("Would release ")
                    .append(CodeCommands.line(changed.get(i)))
                    .append(".\n");
            reviews.get(i).difference().forEach(line -> text.append("  " + SafeText.line(line) + "\n"));
        }
        return text.toString();
    }

    /** Describes each skipped version, as newline-terminated lines. */
    String describeUnchanged() {
        return unchanged.stream()
                .map(code -> "Unchanged, and left out: " + CodeCommands.line(code) + ".\n")
                .collect(Collectors.joining());
    }

    /** Formats the skipped versions as JSON. */
    List<Map<String, Object>> unchangedAsJson() {
        return unchanged.stream().map(CodeCommands::json).toList();
    }
}
