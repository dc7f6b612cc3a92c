package org.tallystick.examples.municipality.polls;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The file format of a {@link VoterRoll}: a salt line, then one line per voter with tab-separated name and address.
 *
 * @param salt a random value. The codes are derived from it and the poll's {@linkplain CodeSeeds seed}; neither reveals
 *     anything alone
 */
record RollFile(Hash salt, List<ListedVoter> voters) {
    static final int MAX_RESULTS = 20;

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern WORD_SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");

    static RollFile parse(Bytes file) {
        List<String> lines =
                new String(file.toArray(), StandardCharsets.UTF_8).lines().toList();
        List<ListedVoter> voters = new ArrayList<>();
        for (int number = 1; number < lines.size(); number++) {
            String[] cells = lines.get(number).split("\t", 2);
            voters.add(new ListedVoter(number, cells[0], cells[1]));
        }
        return new RollFile(Hash.fromHex(lines.get(0)), voters);
    }

    Bytes toBytes() {
        StringBuilder text = new StringBuilder(salt.toHex()).append('\n');
        voters.forEach(voter ->
                text.append(voter.name()).append('\t').append(voter.address()).append('\n'));
        return Bytes.utf8(text.toString());
    }

    /** Returns the first voters whose name and address match each search word by prefix. */
    List<ListedVoter> find(String text) {
        List<String> wanted =
                Stream.of(wordsOf(text).split(" ", -1)).map(word -> " " + word).toList();
        return voters.stream()
                .filter(voter ->
                        wanted.stream().allMatch((" " + wordsOf(voter.name() + " " + voter.address()))::contains))
                .limit(MAX_RESULTS)
                .toList();
    }

    /** Normalises to lower case, without accents and with single spaces. */
    static String wordsOf(String text) {
        String bare =
                ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFD)).replaceAll("");
        return WORD_SEPARATOR
                .matcher(bare.toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .strip();
    }

    /** Omits the salt and names, which must not be logged. */
    @Override
    public String toString() {
        return voters.size() + " voters";
    }
}
