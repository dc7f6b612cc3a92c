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
 * The result of a dry run of a proposal.
 *
 * @param proposal the proposal
 * @param time the block timestamp used
 * @param language the language of the texts
 * @param sentences a description of each call, from its record's label; followed by all its arguments if the proposal would
 *     revert
 * @param obstacle why the calls would revert; empty if all succeed
 * @param changes the values that would change, ordered by path
 * @param validators quorum and fault tolerance before and after, if validators or parameters would change
 * @param releases a review of each released contract, present even if the proposal would revert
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
     * The result of a static review of contract code. It does not cover the contract's logic: read the source, and
     * {@linkplain LedgerGovernance#compare compare} the code with your own build.
     *
     * @param release the release, with the code hash
     * @param difference a readable diff against the active schema, followed by any settings
     * @param problems why the release would revert, or this node would not load the code
     */
    public record CodeReview(Release release, List<String> difference, List<String> problems) {
        /** Copies the lists. */
        public CodeReview {
            difference = List.copyOf(difference);
            problems = List.copyOf(problems);
        }

        /** Returns the hash, the diff and the problems as lines prefixed with the contract name. */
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
     * A change to a state value or list item.
     *
     * @param path contract, table, key and field, such as {@code governance.decided.parameters.maxLanes}
     * @param before the old value; empty for an addition
     * @param after the new value; empty for a removal
     */
    public record ValueChange(String path, Optional<String> before, Optional<String> after) {
        @Override
        public String toString() {
            return path + ": " + before.orElse("none") + " -> " + after.orElse("none");
        }
    }

    /** Returns a diff against an earlier preview: a "- " line for each removed effect and a "+ " line for each added one. */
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

    /** Returns the call descriptions, the revert reason or changes, and the warnings, one per line. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(sentences);
        effects().forEach(effect -> lines.add("  " + effect));
        validators.ifPresent(preview -> preview.warnings().forEach(warning -> lines.add("! " + warning.message())));
        lines.replaceAll(SafeText::line); // prevents a proposer from injecting lines into the preview
        return String.join("\n", lines);
    }
}
