package org.tallystick.ballot.contract.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * The hash chain of a record's events. Its last hash commits to the entire record.
 *
 * @param last the hash of the last event
 * @param length the number of events, which is the height of the next
 */
public record EventChain(Hash last, long length) {
    /** The chain before the setup. */
    public static final EventChain EMPTY = new EventChain(Hash.ZERO, 0);

    /**
     * An event with what it adds to the archive.
     *
     * @param data the files that precede the event, in order; the last is its payload
     * @param event the event's file
     * @param chain the chain that ends with this event
     */
    public record Step(List<String> data, String event, EventChain chain) {}

    /** The first event. The three files with these hashes precede its data, in this order. */
    public static Step setup(Hash election, Hash trustees, Hash credentials) {
        String setup = "{\"election\":\"" + election.toHex() + "\",\"trustees\":\"" + trustees.toHex()
                + "\",\"credentials\":\"" + credentials.toHex() + "\"}";
        return EMPTY.step("Setup", List.of(setup));
    }

    /** A ballot. Its JSON, whose hash is the tracker, precedes the event and is not among the step's data. */
    public Step ballot(Hash tracker) {
        return step("Ballot", List.of(), Optional.of(tracker));
    }

    /** The end of voting. */
    public Step endBallots() {
        return step("EndBallots", List.of(), Optional.empty());
    }

    /** Creates the encrypted tally event. For unweighted ballots, the total weight equals the ballot count. */
    public Step tally(String tallyJson, long ballots, long weight) {
        String sized = "{\"num_tallied\":" + ballots + ",\"total_weight\":" + weight + ",\"encrypted_tally\":\""
                + RecordJson.hash(tallyJson).toHex() + "\"}";
        return step("EncryptedTally", List.of(tallyJson, sized));
    }

    /** Creates the partial decryption event for a trustee (1-based). */
    public Step decryption(int trustee, String decryptionJson) {
        String owned = "{\"owner\":" + trustee + ",\"payload\":\""
                + RecordJson.hash(decryptionJson).toHex() + "\"}";
        return step("PartialDecryption", List.of(decryptionJson, owned));
    }

    /** The last event. */
    public Step result(String resultJson) {
        return step("Result", List.of(resultJson));
    }

    private Step step(String type, List<String> data) {
        return step(type, data, Optional.of(RecordJson.hash(data.get(data.size() - 1))));
    }

    /** An event of any type, with the hash of its payload. */
    public Step step(String type, List<String> data, Optional<Hash> payload) {
        String parent = length == 0 ? "" : "\"parent\":\"" + last.toHex() + "\",";
        String named = payload.isEmpty()
                ? ""
                : ",\"payload\":\"" + payload.orElseThrow().toHex() + "\"";
        String event = "{" + parent + "\"height\":" + length + ",\"type\":\"" + type + "\"" + named + "}";
        return new Step(data, event, new EventChain(RecordJson.hash(event), length + 1));
    }
}
