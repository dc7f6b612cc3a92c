package org.tallystick.examples.municipality.polls;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Staff;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.examples.municipality.ListFile.ListLayout;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.officefiles.lists.ColumnMapping;

/** Officers' operations on polls, and their responses. None reveals who has voted. See {@code docs/polls.md}. */
public final class PollOperations {
    private PollOperations() {}

    /** Lists the organisation's polls and drafts before a cursor, most recently changed first. */
    public record ListPolls(Optional<Long> before) implements Operation.Read<PollPage> {}

    /** A page of polls and the next cursor. */
    public record PollPage(List<PollView> polls, Optional<Long> next) {}

    /** One poll or draft. */
    public record ShowPoll(String poll) implements Operation.Read<PollView> {}

    /**
     * A poll or its draft.
     *
     * @param outline from the ledger once it is proposed
     * @param order the proposal awaiting a second officer
     * @param head present once it is proposed
     */
    public record PollView(String poll, PollOutline outline, Optional<Hash> order, Optional<Head> head) {}

    /** Saves a draft and returns its id. Without an id, creates a new draft. */
    public record SavePollDraft(Optional<String> poll, PollOutline outline) implements Operation.Write<String> {}

    /** Removes a draft from the list. */
    public record DropPollDraft(String poll) implements Operation.Write<Void> {}

    /** Previews the first rows of a resident list and suggests a column mapping. */
    public record InspectResidents(Blob file, Optional<Integer> sheet) implements Operation.Read<ListLayout> {}

    /**
     * A resident list and its parsing options.
     *
     * @param sheet zero-based; defaults to the sheet whose headers match best
     * @param mapping defaults to the suggested mapping
     */
    public record ResidentFile(Blob file, Optional<Integer> sheet, Optional<ColumnMapping> mapping) {}

    /**
     * Counts a list's residents per district without storing anything. Declared as a write because it can exceed the read
     * timeout.
     */
    public record CountResidents(ResidentFile list) implements Operation.Write<ResidentCount> {}

    /** Valid rows by district (unnamed if the list has no districts) and excluded rows by reason. */
    public record ResidentCount(List<District> districts, List<LeftOut> leftOut) {}

    /** A district in a list. */
    public record District(String name, int residents) {}

    /** Why a row gets no letter. */
    public enum LineFlaw {
        /** The name or address is missing. */
        INCOMPLETE,
        /** The name or address does not fit on an envelope. */
        TOO_LONG,
        /** The row exactly duplicates an earlier one. */
        REPEATED,
        /** The row is hidden in the workbook. */
        HIDDEN
    }

    /** The count of rows with a flaw, and the first few row numbers. */
    public record LeftOut(LineFlaw flaw, int count, List<Integer> firstLines) {}

    /** Replaces a draft's voters with the residents of the given districts. No other rows or columns are stored. */
    public record ChooseVoters(
            String poll,
            ResidentFile list,
            @MaxItems(ResidentList.MAX_DISTRICTS) List<String> districts) implements Operation.Write<VoterRoll> {}

    /** Returns statistics on a poll's voters; empty before they are chosen and after their names are erased. */
    public record ShowVoterRoll(String poll) implements Operation.Read<Optional<VoterRoll>> {}

    /** Returns the first voters whose name and address match each search word by prefix. */
    public record FindVoters(String poll, @MaxBytes(200) String text) implements Operation.Read<List<ListedVoter>> {}

    /** A voter and their 1-based letter number. */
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
     * The print log for a poll's letters.
     *
     * @param maxPrints the print limit per part
     * @param reprints reprints of individual letters, newest first
     * @param maxReprints the overall limit on individual reprints
     * @param permittedLetters the lost letters that the caller may print now
     */
    public record PollLetterLog(
            List<LetterPart> parts,
            int maxPrints,
            List<Printed> reprints,
            int maxReprints,
            List<Integer> permittedLetters) {}

    /** A part (1-based), its first and last letter numbers, and whether the caller may print it now. */
    public record LetterPart(int part, int first, int last, List<Printed> prints, boolean isPermitted) {}

    /** Records that an officer received the codes for a part or a single letter. */
    public record Printed(int first, Staff officer, Instant at) {}

    /** Prepares an order that lets the caller print each of the given parts once. The poll must be open. */
    public record AskToPrintParts(String poll, int firstPart, int lastPart) implements Operation.Write<Draft> {}

    /** Prepares an order that lets the caller reprint one lost letter once. The poll must be open. */
    public record AskToReprintLetter(String poll, int number) implements Operation.Write<Draft> {}

    /** The letters of a part, with their codes, after {@link AskToPrintParts} is approved. */
    public record PrintPollLetters(String poll, int part) implements Operation.Write<List<PollLetter>> {}

    /** A lost letter, with the same code as before, after {@link AskToReprintLetter} is approved. */
    public record ReprintPollLetter(String poll, int number) implements Operation.Write<PollLetter> {}

    /** The voter-specific content of a poll letter. */
    public record PollLetter(ListedVoter voter, String code) {
        /** Omits the name and code, which must not be logged. */
        @Override
        public String toString() {
            return "letter " + voter.number();
        }
    }
}
