package org.tallystick.officefiles.lists;

import com.anyascii.AnyAscii;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.officefiles.lists.ListSheet.Line;

/**
 * Maps a sheet's columns to fields. It is suggested from the headers, and the user may change it.
 *
 * @param headingLine the number of the line with the headings; 0 if there is none
 * @param sources the columns of each mapped field, by the field's key
 */
public record ColumnMapping(int headingLine, Map<String, List<Source>> sources) {
    private static final int MAX_TITLE_LINES = 30;
    private static final Pattern UNIT = Pattern.compile("\\([^()]{0,20}[%€/-][^()]{0,20}\\)");

    /** Copies the map, and leaves out fields without columns. */
    public ColumnMapping {
        Map<String, List<Source>> copy = new HashMap<>();
        sources.forEach((key, columns) -> copy.put(key, List.copyOf(columns)));
        copy.values().removeIf(List::isEmpty);
        sources = Collections.unmodifiableMap(copy); // Map.copyOf is quadratic for keys with colliding hash codes
    }

    /** A zero-based column, and the separator that joins it to the preceding columns. */
    public record Source(int column, String joiner) {
        /** Rejects a negative column, or a joiner longer than three characters. */
        public Source {
            if (column < 0 || joiner.length() > 3) {
                throw new IllegalArgumentException(
                        "The column must not be negative, and a joiner has at most 3 characters");
            }
        }
    }

    /**
     * A part of a field that may have its own column.
     *
     * @param essential whether the field is suggested only if this part is present
     * @param headings alternative headings, best first; case, accents, spaces and punctuation are ignored
     */
    public record Piece(boolean essential, String joiner, List<String> headings) {
        /** Copies the list. */
        public Piece {
            headings = List.copyOf(headings);
        }
    }

    /** A field that an application reads from each row. */
    public record ListField(String key, boolean required, List<Piece> pieces) {
        /** Copies the list. */
        public ListField {
            pieces = List.copyOf(pieces);
        }

        /** Creates a required single-column field. */
        public static ListField of(String key, String... headings) {
            return new ListField(key, true, List.of(new Piece(true, " ", List.of(headings))));
        }

        /** The field {@code name}: one column, or initials, prefix and surname. */
        public static ListField name() {
            Piece first = new Piece(false, "", List.of("voorletters", "initials", "voornaam", "first name"));
            Piece prefix = new Piece(false, " ", List.of("tussenvoegsel", "tussenvoegsels", "voorvoegsel", "prefix"));
            List<String> surname =
                    List.of("achternaam", "surname", "last name", "naam ouder", "ouder", "parent", "naam", "name");
            return new ListField("name", true, List.of(first, prefix, new Piece(true, " ", surname)));
        }

        /** The field {@code address}: one column, or street, number, addition, postcode and town. */
        public static ListField address() {
            return of("address", "straat", "straatnaam", "street", "adres", "address", "woonadres")
                    .then(" ", "huisnummer", "huisnr", "house number")
                    .then(" ", "huisletter")
                    .then(" ", "toevoeging", "huisnummertoevoeging", "toev", "addition")
                    .then(", ", "postcode", "postal code", "zip", "zip code")
                    .then(" ", "woonplaats", "plaats", "town", "city");
        }

        /** The field {@code iban}. */
        public static ListField iban() {
            return of(
                    "iban", "iban", "iban nummer", "rekeningnummer", "bankrekening", "bank account", "account number");
        }

        /** The field {@code bsn}. */
        public static ListField bsn() {
            return ofChildFirst("bsn", "bsn", "burgerservicenummer", "citizen service number");
        }

        /** The field {@code born}. */
        public static ListField born() {
            return ofChildFirst("born", "geboortedatum", "geb datum", "geboren", "date of birth", "born");
        }

        /** If a sheet has both a child's column and an unqualified one, the unqualified one is the parent's. */
        private static ListField ofChildFirst(String key, String... headings) {
            Stream<String> ofChild = Stream.of(
                            "~ kind", "~ van kind", "~ van het kind", "kind ~", "~ child", "~ of child", "child ~")
                    .flatMap(form -> Stream.of(headings).map(heading -> form.replace("~", heading)));
            return of(key, Stream.concat(ofChild, Stream.of(headings)).toArray(String[]::new));
        }

        /** Returns an optional copy of this field. */
        public ListField optional() {
            return new ListField(key, false, pieces);
        }

        /** Returns a copy with another column appended, if the sheet has it. */
        public ListField then(String joiner, String... headings) {
            Piece next = new Piece(false, joiner, List.of(headings));
            return new ListField(
                    key,
                    required,
                    Stream.concat(pieces.stream(), Stream.of(next)).toList());
        }
    }

    /**
     * Suggests a mapping. The header row is the one among the first 30 that matches the most fields. A column is assigned to
     * the first field that matches it. A field with a duplicate header is left for the user to map.
     */
    public static ColumnMapping suggest(ListSheet sheet, List<ListField> fields) {
        ColumnMapping best = new ColumnMapping(0, Map.of());
        for (Line line : sheet.lines().stream().limit(MAX_TITLE_LINES).toList()) {
            List<String> headings =
                    line.cells().stream().map(ColumnMapping::plain).toList();
            Set<Integer> taken = new HashSet<>();
            Map<String, List<Source>> found = new HashMap<>();
            for (ListField field : fields) {
                List<Source> columns = find(field, headings, taken);
                columns.forEach(source -> taken.add(source.column()));
                found.put(field.key(), columns);
            }
            ColumnMapping candidate = new ColumnMapping(line.number(), found);
            best = candidate.sources.size() > best.sources.size() ? candidate : best;
        }
        return best;
    }

    /** Returns a copy with different columns for a field; an empty list unmaps it. */
    public ColumnMapping with(String key, List<Source> columns) {
        Map<String, List<Source>> changed = new HashMap<>(sources);
        changed.put(key, columns);
        return new ColumnMapping(headingLine, changed);
    }

    /** The keys of the required fields that have no column. */
    public List<String> missing(List<ListField> fields) {
        return fields.stream()
                .filter(field -> field.required() && !sources.containsKey(field.key()))
                .map(ListField::key)
                .toList();
    }

    /** Returns the lines below the header row, skipping repeated header rows. */
    public List<Line> dataLines(ListSheet sheet) {
        List<String> headings = sheet.lines().stream()
                .filter(line -> line.number() == headingLine)
                .findFirst()
                .map(Line::cells)
                .orElse(List.of());
        return sheet.lines().stream()
                .filter(line -> line.number() > headingLine && !line.cells().equals(headings))
                .toList();
    }

    /** Returns a field's value in a line by joining its non-empty columns. Empty if the field is not mapped. */
    public String value(Line line, String key) {
        StringBuilder value = new StringBuilder();
        for (Source source : sources.getOrDefault(key, List.of())) {
            String cell = line.cell(source.column());
            if (!cell.isEmpty()) {
                value.append(value.isEmpty() ? "" : source.joiner()).append(cell);
            }
        }
        return value.toString();
    }

    private static List<Source> find(ListField field, List<String> headings, Set<Integer> taken) {
        List<Source> columns = new ArrayList<>();
        for (Piece piece : field.pieces()) {
            List<Integer> matches = piece.headings().stream()
                    .map(ColumnMapping::plain)
                    .map(synonym -> IntStream.range(0, headings.size())
                            .filter(column -> headings.get(column).equals(synonym) && !taken.contains(column))
                            .boxed()
                            .toList())
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .orElse(List.of());
            if (matches.size() > 1 || (matches.isEmpty() && piece.essential())) {
                return List.of();
            }
            matches.forEach(column -> columns.add(new Source(column, piece.joiner())));
        }
        return columns;
    }

    /** A unit or a format in brackets, as in "Geboortedatum (dd-mm-jjjj)", is left out. */
    private static String plain(String heading) {
        return AnyAscii.transliterate(UNIT.matcher(heading).replaceAll(""))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "");
    }
}
