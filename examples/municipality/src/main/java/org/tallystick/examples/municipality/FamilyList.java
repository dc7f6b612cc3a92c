package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** A list of entitled families as an office exports it: CSV with a line for each child. A doubtful line is left out and reported. */
final class FamilyList {
    private static final int MAX_LINES = 30_000;
    private static final int MAX_CHILDREN = 20;
    private static final int MIN_YEAR_OF_BIRTH = 1900;

    /** The digits of a BSN, multiplied by these, add up to a multiple of 11. */
    private static final List<Integer> BSN_WEIGHTS = List.of(9, 8, 7, 6, 5, 4, 3, 2, -1);

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final DateTimeFormatter DATES = DateTimeFormatter.ofPattern(
                    "[uuuu-MM-dd][d-M-uuuu][d/M/uuuu][d.M.uuuu]", Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    /** Something that the officer should know about a line, which counts as in a spreadsheet. */
    record Remark(long line, String kind, String name) {}

    /** A family and its first line. All salts are new. */
    record Listed(long line, Family family, String childCount) {}

    private enum Heading {
        NUMBER("klantnummer|clientnummer|clientnumber"),
        PARENT("naam|ouder|name|parent"),
        ADDRESS("adres|address"),
        IBAN("iban"),
        INCOME("inkomen|income"),
        CHILD("kind|naamkind|child"),
        BSN("bsn|bsnkind"),
        BORN("geboortedatum|born|dateofbirth"),
        COUNT("aantalkinderen|children");

        private final String pattern;

        Heading(String pattern) {
            this.pattern = pattern;
        }
    }

    final List<Remark> remarks = new ArrayList<>();
    final Map<String, Listed> families = new LinkedHashMap<>();
    private final Map<Heading, Integer> columns = new EnumMap<>(Heading.class);
    private final Map<String, String> familyOfChild = new HashMap<>();
    private final Set<String> contradictory = new HashSet<>();

    FamilyList(byte[] file, LocalDate today) {
        String text = decode(file).replaceFirst("^\uFEFF?(sep=.\\R)?", "");

        CSVFormat format = CSVFormat.EXCEL
                .builder()
                .setDelimiter(delimiterOf(text))
                .setLenientEof(false)
                .get();
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (CSVRecord line : parser) {
                require(line.getRecordNumber() <= MAX_LINES, "ListTooLong");
                if (columns.isEmpty()) {
                    readHeadings(line);
                } else if (!line.stream().allMatch(String::isBlank)) {
                    read(line, today);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new OperationRejectedException("BadList");
        }
        require(!columns.isEmpty(), "BadList");
        families.keySet().removeAll(contradictory);
        families.values().forEach(this::noteMissingChildren);
    }

    private static char delimiterOf(String text) {
        String headings = text.lines().findFirst().orElse("");
        if (headings.contains(";")) {
            return ';';
        }
        return headings.contains("\t") ? '\t' : ',';
    }

    private void noteMissingChildren(Listed listed) {
        Family family = listed.family();
        boolean statesCount = listed.childCount().matches("\\d{1,2}");
        if (statesCount
                && Integer.parseInt(listed.childCount()) > family.children().size()) {
            remarks.add(new Remark(listed.line(), "FewerChildren", family.name()));
        }
    }

    /** UTF-16 by its mark; else each line as UTF-8 or Windows-1252, since lists get pasted together. */
    private static String decode(byte[] file) {
        if (hasUtf16Mark(file)) {
            return new String(file, StandardCharsets.UTF_16);
        }
        return new String(file, StandardCharsets.ISO_8859_1)
                .lines()
                .map(line -> line.getBytes(StandardCharsets.ISO_8859_1))
                .map(line -> utf8(line).orElseGet(() -> new String(line, WINDOWS)))
                .collect(Collectors.joining("\n"));
    }

    /** The byte order mark is FE FF or FF FE. Neither byte occurs in UTF-8. */
    private static boolean hasUtf16Mark(byte[] file) {
        return file.length > 1 && Byte.toUnsignedInt(file[0]) >= 0xfe && Byte.toUnsignedInt(file[1]) >= 0xfe;
    }

    /** Empty if the bytes are not valid UTF-8. */
    private static Optional<String> utf8(byte[] bytes) {
        return Optional.of(new String(bytes, StandardCharsets.UTF_8))
                .filter(text -> Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes));
    }

    private void readHeadings(CSVRecord line) {
        for (Heading heading : Heading.values()) {
            List<Integer> found = IntStream.range(0, line.size())
                    .filter(i -> Normalizer.normalize(line.get(i), Normalizer.Form.NFD)
                            .replaceAll("[^A-Za-z]", "")
                            .matches("(?i)" + heading.pattern))
                    .boxed()
                    .toList();
            require(found.size() <= 1, "TwoColumns");
            found.forEach(i -> columns.put(heading, i));
            require(heading == Heading.COUNT || columns.containsKey(heading), "BadList");
        }
    }

    /** Also mends UTF-8 that an earlier program has read as Windows-1252. */
    private String cell(CSVRecord line, Heading heading) {
        int column = columns.getOrDefault(heading, Integer.MAX_VALUE);
        String text = column < line.size() ? line.get(column) : "";
        return TownService.clean(
                WINDOWS.newEncoder().canEncode(text)
                        ? utf8(text.getBytes(WINDOWS)).orElse(text)
                        : text);
    }

    private void read(CSVRecord line, LocalDate today) {
        try {
            Family family = family(line);
            Child child = child(line, today);
            Listed first = families.getOrDefault(
                    family.number(), new Listed(line.getRecordNumber(), family, cell(line, Heading.COUNT)));
            Family known = first.family();
            if (!known.address().equalsIgnoreCase(family.address())
                    || !known.iban().equals(family.iban())
                    || known.income() != family.income()) {
                contradictory.add(family.number());
                throw new OperationRejectedException("Contradiction");
            }
            String earlier = familyOfChild.putIfAbsent(child.bsn(), family.number());
            require(earlier == null, family.number().equals(earlier) ? "DoubleLine" : "OtherFamily");
            require(known.children().size() < MAX_CHILDREN, "BadLine");
            known.children().add(child);
            families.put(family.number(), first);
        } catch (OperationRejectedException e) {
            String child = cell(line, Heading.CHILD);
            remarks.add(new Remark(
                    line.getRecordNumber(), e.getMessage(), child.isEmpty() ? cell(line, Heading.PARENT) : child));
        }
    }

    private Family family(CSVRecord line) {
        String number = cell(line, Heading.NUMBER).replaceFirst("^0+", "").toUpperCase(Locale.ROOT);
        String name = cell(line, Heading.PARENT);
        String address = cell(line, Heading.ADDRESS);
        String iban = cell(line, Heading.IBAN);
        String income = cell(line, Heading.INCOME);
        require(number.matches("[\\w.-]{1,30}") && name.matches(".{1,70}") && address.matches(".{1,140}"), "BadLine");
        require(!(name + address + cell(line, Heading.CHILD)).contains("\uFFFD"), "LostLetters");
        require(income.matches("(0|[1-9]\\d{1,2})([.,]\\d{1,2})? ?%?"), "BadIncome"); // 1,35 could mean 135 %
        int percent =
                (int) Math.ceil(Double.parseDouble(income.replace(',', '.').replace("%", "")));
        return new Family(
                number,
                name,
                address,
                iban.isEmpty() ? "" : SepaFiles.requireIban(iban),
                percent,
                new ArrayList<>(),
                PrintedCodes.random());
    }

    private static boolean passesElevenTest(String bsn) {
        int sum = 0;
        for (int i = 0; i < BSN_WEIGHTS.size(); i++) {
            sum += BSN_WEIGHTS.get(i) * Character.digit(bsn.charAt(i), 10);
        }
        return sum % 11 == 0;
    }

    private Child child(CSVRecord line, LocalDate today) {
        require(cell(line, Heading.CHILD).matches(".{1,70}"), "NoChild");
        String bsn = cell(line, Heading.BSN)
                .replaceAll("[ .]", "")
                .replaceFirst("^\\d{8}$", "0$0"); // spreadsheets drop the zero
        require(bsn.matches("(?!00)\\d{9}") && passesElevenTest(bsn), "BadBsn");
        try {
            LocalDate born = LocalDate.parse(cell(line, Heading.BORN), DATES);
            require(born.getYear() >= MIN_YEAR_OF_BIRTH && !born.isAfter(today), "BadDate");
            return new Child(bsn, cell(line, Heading.CHILD), born.toString(), PrintedCodes.random());
        } catch (DateTimeParseException e) {
            throw new OperationRejectedException("BadDate");
        }
    }
}
