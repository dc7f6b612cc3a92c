package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/** Parses the list of public credentials and their weights, the only file that is too large for the JSON parser. */
final class CredentialWeights {
    static final int MAX_CREDENTIALS = 500_000;
    static final long MAX_TOTAL_WEIGHT = 1_000_000_000;

    private static final int CREDENTIALS_PER_CHECK = 100;

    /** Matches an item followed by either a comma and another item, or the end of the list. */
    private static final Pattern ITEM =
            Pattern.compile("\"([0-9a-f]{64})(?:,(0|[1-9][0-9]{0,17}))?\"(?:,(?=\")|\\]\\z)");

    private CredentialWeights() {}

    /** Parses the list and checks that all credentials are distinct public keys. */
    static Map<Bytes, Long> check(Bytes json, CheckQueue checks) throws RecordRejected, IOException {
        Map<Bytes, Long> weights = read(json.toUtf8());
        List<Bytes> credentials = List.copyOf(weights.keySet());
        for (int first = 0; first < credentials.size(); first += CREDENTIALS_PER_CHECK) {
            List<Bytes> part = credentials.subList(first, Math.min(credentials.size(), first + CREDENTIALS_PER_CHECK));
            checks.add("the list of credentials", () -> {
                requirePublicKeys(part);
                return () -> {};
            });
        }
        return weights;
    }

    private static Map<Bytes, Long> read(String json) throws RecordRejected {
        Map<Bytes, Long> weights = new LinkedHashMap<>();
        if (json.equals("[]")) {
            return weights;
        }
        require(json.startsWith("[\""), PollFault.MALFORMED, "the credentials are not a compact JSON list of strings");
        Matcher item = ITEM.matcher(json);
        long total = 0;
        for (int next = 1; next < json.length(); next = item.end()) {
            int number = weights.size() + 1;
            require(
                    item.region(next, json.length()).lookingAt(),
                    PollFault.MALFORMED,
                    "credential " + number + " is malformed");
            long weight = item.group(2) == null ? 1 : Long.parseLong(item.group(2));
            total += weight;
            require(
                    number <= MAX_CREDENTIALS && total <= MAX_TOTAL_WEIGHT,
                    PollFault.TOO_LARGE,
                    "there are more than " + MAX_CREDENTIALS + " credentials, or they weigh more than "
                            + MAX_TOTAL_WEIGHT);
            boolean isNew = weights.put(Bytes.fromHex(item.group(1)), weight) == null;
            require(isNew, PollFault.CREDENTIAL_LIST, "credential " + number + " is listed twice");
        }
        return weights;
    }

    private static void requirePublicKeys(List<Bytes> credentials) throws RecordRejected {
        for (Bytes credential : credentials) {
            if (Words.publicKey(Group.unmetered(), credential).isEmpty()) {
                throw new RecordRejected(
                        PollFault.CREDENTIAL_LIST, credential.toHex() + " is the identity, or not a group element");
            }
        }
    }
}
