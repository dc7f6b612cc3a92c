package org.tallystick.cli.internal.console;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import picocli.CommandLine.ITypeConverter;

/** Parses ids as users paste them: with or without {@code 0x}, and for the {@code show} commands also shortened. */
public final class Ids {
    /** Describes what {@link #resolve} accepts. */
    public static final String FORMS = "64 hexadecimal digits, or at least the first 8";

    /** A search of the chain ends after this many blocks, or transactions. */
    public static final int MAX_BLOCKS_READ = 1_000;

    public static final int MAX_TRANSACTIONS_READ = 100_000;

    private static final Pattern WHOLE = Pattern.compile("(?:0[xX])?(\\p{XDigit}{64})");
    private static final Pattern SHORTENED = Pattern.compile("(?:0[xX])?(\\p{XDigit}{8,63})(?:…|\\.{3})?");

    private Ids() {}

    /** Applies {@link #normalize} to an argument. */
    public static final class Normalizer implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return normalize(text);
        }
    }

    /** Returns the digits of a whole id in lower case, and any other text unchanged. */
    public static String normalize(String text) {
        Matcher whole = WHOLE.matcher(text);
        return whole.matches() ? whole.group(1).toLowerCase(Locale.ROOT) : text;
    }

    public static boolean isWhole(String text) {
        return WHOLE.matcher(text).matches();
    }

    /** Parses a whole id; throws {@link IllegalArgumentException} for any other text. */
    public static Hash parse(String text) {
        return Hash.fromHex(normalize(text));
    }

    /**
     * Returns a whole id, or the only id in the newest blocks that starts with a shortened one. Empty if the text is neither.
     *
     * @param kind what has the id, for error messages
     */
    public static Optional<Hash> resolve(
            String text, String kind, Ledger ledger, Function<FinalBlock, Stream<Hash>> idsIn) {
        Matcher shortened = SHORTENED.matcher(text);
        if (!shortened.matches()) {
            return Optional.of(text).filter(Ids::isWhole).map(Ids::parse);
        }
        String prefix = shortened.group(1).toLowerCase(Locale.ROOT);
        Set<Hash> found = new TreeSet<>();
        long head = ledger.head().height();
        long height = head;
        int transactionsRead = 0;
        for (; height >= 0 && head - height < MAX_BLOCKS_READ && transactionsRead < MAX_TRANSACTIONS_READ; height--) {
            Optional<FinalBlock> block = ledger.chain().block(height).join();
            if (block.isEmpty()) {
                break;
            }
            transactionsRead += block.get().receipts().size();
            idsIn.apply(block.get()).filter(id -> id.toHex().startsWith(prefix)).forEach(found::add);
        }
        if (found.isEmpty()) {
            throw Exit.UNKNOWN
                    .because("no " + kind + " in the blocks from " + (height + 1) + " to " + head
                            + " has an id that starts with " + prefix + "; give the whole id")
                    .with("reason", "NOT_FOUND");
        } else if (found.size() > 1) {
            List<String> candidates = found.stream().map(Hash::toHex).toList();
            throw Exit.USAGE.because(prefix + " is ambiguous; give one of these ids:", candidates);
        }
        return found.stream().findFirst();
    }
}
