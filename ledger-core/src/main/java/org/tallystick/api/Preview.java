package org.tallystick.api;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.governance.MembershipPreview;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.SafeText;

/**
 * What the calls of a proposal would do, found by running them on a state that is then thrown away.
 *
 * @param proposal what was run
 * @param time the block's time that the calls saw
 * @param language of the texts
 * @param sentences each call in words, from the label of its record; with an obstacle, followed by all its values
 * @param obstacle why the calls would have no effect; empty when all succeed
 * @param changes the values that would change, in the order of their paths
 * @param validators quorum and fault tolerance before and after, if validators or parameters would change
 * @param releases what is known of each code that the calls release; there even with an obstacle
 */
public record Preview(
        Proposal proposal,
        Instant time,
        Locale language,
        List<String> sentences,
        Optional<String> obstacle,
        List<ValueChange> changes,
        Optional<MembershipPreview> validators,
        List<CodeReview> releases) {
    /** Copies the lists. */
    public Preview {
        sentences = List.copyOf(sentences);
        changes = List.copyOf(changes);
        releases = List.copyOf(releases);
    }

    /**
     * What the bytes of some code tell, without running it. It says nothing of what the rules do: read their source, and
     * {@linkplain LedgerGovernance#compare compare} the code with your own build.
     *
     * @param release with the hash of the code
     * @param difference of its schema from the one in force, in words; then its settings, if it has any
     * @param problems why the release would revert, or this node would not load the code
     */
    public record CodeReview(Release release, List<String> difference, List<String> problems) {
        /** Copies the lists. */
        public CodeReview {
            difference = List.copyOf(difference);
            problems = List.copyOf(problems);
        }

        /** The hash, the difference and the problems, each on a line that names the contract. */
        public List<String> lines() {
            String name = release.name() + ": ";
            List<String> lines = new ArrayList<>();
            lines.add(name + "version " + release.version() + " has the code "
                    + release.code().orElseThrow());
            difference.forEach(line -> lines.add(name + line));
            problems.forEach(line -> lines.add(name + "WOULD NOT RUN: " + line));
            return lines;
        }
    }

    /**
     * A value of the state, or an item of a list in it.
     *
     * @param path contract, table, key and field, such as {@code governance.decided.parameters.maxLanes}
     * @param before empty when it is added
     * @param after empty when it is removed
     */
    public record ValueChange(String path, Optional<String> before, Optional<String> after) {
        @Override
        public String toString() {
            return path + ": " + before.orElse("none") + " -> " + after.orElse("none");
        }
    }

    /** The difference from an earlier preview: a line with "- " for each effect that is gone, with "+ " for each new one. */
    public List<String> since(Preview earlier) {
        List<String> then = earlier.effects();
        List<String> now = effects();
        return Stream.concat(
                        then.stream().filter(line -> !now.contains(line)).map(line -> "- " + line),
                        now.stream().filter(line -> !then.contains(line)).map(line -> "+ " + line))
                .toList();
    }

    private List<String> effects() {
        List<String> effects = new ArrayList<>();
        obstacle.ifPresent(why -> effects.add("WOULD REVERT: " + why));
        releases.forEach(review -> effects.addAll(review.lines()));
        changes.forEach(change -> effects.add(change.toString()));
        return effects;
    }

    /** The sentences, the obstacle or the changes, and the warnings, each on a line. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(sentences);
        effects().forEach(effect -> lines.add("  " + effect));
        validators.ifPresent(preview -> preview.warnings().forEach(warning -> lines.add("! " + warning.message())));
        lines.replaceAll(SafeText::line); // a proposer's text must not pass for lines of the preview
        return String.join("\n", lines);
    }
}
