package org.tallystick.examples.municipality.polls;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Staff;
import org.tallystick.application.lists.ColumnMapping;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Terms;
import org.tallystick.contracts.poll.TrusteeRecords;
import org.tallystick.examples.municipality.ListFile.ListLayout;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Officers' operations on polls, and their responses. None reveals who has voted. See {@code docs/polls.md}. */
public final class PollOperations {
    private PollOperations() {}

    /** The organisation's polls and drafts, the last changed first, before a position. */
    public record ListPolls(Optional<Long> before) implements Operation.Read<PollPage> {}

    /** Some polls, and where to continue. */
    public record PollPage(List<PollView> polls, Optional<Long> next) {}

    /** One poll or draft. */
    public record ShowPoll(String poll) implements Operation.Read<PollView> {}

    /**
     * A poll or its draft.
     *
     * @param outline from the ledger once it is proposed
     * @param order the proposal that waits for a second officer
     * @param head present once it is proposed
     */
    public record PollView(String poll, PollOutline outline, Optional<Hash> order, Optional<Head> head) {}

    /** Saves a draft and returns its id. Without an id, creates a new draft. */
    public record SavePollDraft(Optional<String> poll, PollOutline outline) implements Operation.Write<String> {}

    /** Takes a draft off the list. */
    public record DropPollDraft(String poll) implements Operation.Write<Void> {}

    /** Shows the first lines of a list of residents, and suggests its columns. */
    public record InspectResidents(Blob file, Optional<Integer> sheet) implements Operation.Read<ListLayout> {}

    /**
     * A list of residents, and how to read it.
     *
     * @param sheet counted from 0; by default the one whose headings fit best
     * @param mapping by default the suggested one
     */
    public record ResidentFile(Blob file, Optional<Integer> sheet, Optional<ColumnMapping> mapping) {}

    /** Counts the residents of each district in a list, and keeps nothing. A write, since it can outlast a read's timeout. */
    public record CountResidents(ResidentFile list) implements Operation.Write<ResidentCount> {}

    /** The usable lines by district, whose name is empty if the list has none, and the others by their flaw. */
    public record ResidentCount(List<District> districts, List<LeftOut> leftOut) {}

    /** A district in a list. */
    public record District(String name, int residents) {}

    /** Why a line gets no letter. */
    public enum LineFlaw {
        /** It has no name or no address. */
        INCOMPLETE,
        /** Name or address does not fit an envelope. */
        TOO_LONG,
        /** It equals an earlier line in every cell. */
        REPEATED,
        /** The workbook hides it. */
        HIDDEN
    }

    /** The number of lines with a flaw, and the numbers of the first few. */
    public record LeftOut(LineFlaw flaw, int count, List<Integer> firstLines) {}

    /** Makes the residents of some districts the voters of a draft, in the place of earlier ones. Keeps no other line or column. */
    public record ChooseVoters(
            String poll,
            ResidentFile list,
            @MaxItems(ResidentList.MAX_DISTRICTS) List<String> districts) implements Operation.Write<VoterRoll> {}

    /** Returns statistics on a poll's voters; empty before they are chosen and after their names are erased. */
    public record ShowVoterRoll(String poll) implements Operation.Read<Optional<VoterRoll>> {}

    /** Returns the first voters whose name and address match each search word by prefix. */
    public record FindVoters(String poll, @MaxBytes(200) String text) implements Operation.Read<List<ListedVoter>> {}

    /** A voter, and the number of that voter's letter, from 1. */
    public record ListedVoter(int number, String name, String address) {}

    /** Prepares the order that proposes a draft to the trustees, and sets the day on which its names are erased. */
    public record ProposePoll(String poll) implements Operation.Write<Draft> {}

    /** Prepares the order that withdraws a poll before voting begins. */
    public record WithdrawPoll(String poll) implements Operation.Write<Draft> {}

    /** Returns the progress of a proposed poll. Reads no personal data, so the UI may call it repeatedly. */
    public record FollowPoll(String poll) implements Operation.Read<PollProgress> {}

    /**
     * The progress of a proposed poll.
     *
     * @param deadline of its phase, extended by any pauses
     * @param hasCodes whether this server can print its letters
     * @param codesDestroyed when the service destroyed the seed of the codes
     * @param namesKeptUntil when the custodians start erasing the names
     * @param namesErased the custodians' erasure receipt
     */
    public record PollProgress(
            Terms terms,
            Head head,
            Instant now,
            Instant deadline,
            List<TrusteeProgress> trustees,
            boolean hasCodes,
            Optional<Instant> codesDestroyed,
            Optional<Instant> namesKeptUntil,
            Optional<ErasureReceipt> namesErased) {}

    /** Whether an organisation has consented, and the steps that its trustee has taken in the latest attempt. */
    public record TrusteeProgress(String organisation, boolean hasConsented, List<TrusteeRecords.Step> steps) {}

    /** The ledger's proof of {@link PollProgress#namesErased}. */
    public record ProveVotersErased(String poll) implements Operation.Read<Blob> {}

    /** Which letters have been printed, and by whom. */
    public record ShowPollLetters(String poll) implements Operation.Read<PollLetterLog> {}

    /**
     * The printing of a poll's letters so far.
     *
     * @param maxPrints of one part
     * @param reprints of single letters, the newest first
     * @param maxReprints of all single letters together
     * @param permittedLetters the lost letters that the caller may print now
     */
    public record PollLetterLog(
            List<LetterPart> parts,
            int maxPrints,
            List<Printed> reprints,
            int maxReprints,
            List<Integer> permittedLetters) {}

    /** A part, counted from 1, with the numbers of its first and last letter, and whether the caller may print it now. */
    public record LetterPart(int part, int first, int last, List<Printed> prints, boolean isPermitted) {}

    /** That an officer was given the codes of a part, or of one letter. */
    public record Printed(int first, Staff officer, Instant at) {}

    /** Prepares the order that lets the caller print each of some parts once. For an open poll. */
    public record AskToPrintParts(String poll, int firstPart, int lastPart) implements Operation.Write<Draft> {}

    /** The same for one lost letter. */
    public record AskToReprintLetter(String poll, int number) implements Operation.Write<Draft> {}

    /** The letters of a part, with their codes, after {@link AskToPrintParts} is approved. */
    public record PrintPollLetters(String poll, int part) implements Operation.Write<List<PollLetter>> {}

    /** A lost letter, with the same code as before, after {@link AskToReprintLetter} is approved. */
    public record ReprintPollLetter(String poll, int number) implements Operation.Write<PollLetter> {}

    /** What differs between the letters of a poll. */
    public record PollLetter(ListedVoter voter, String code) {
        /** Without name and code, which must not reach a log. */
        @Override
        public String toString() {
            return "letter " + voter.number();
        }
    }
}
