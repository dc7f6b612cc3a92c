package org.tallystick.officefiles.lists;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.internal.UploadedBytes;

/** Parses CSV, detecting the encoding and separator. */
final class CsvReader {
    private static final Pattern DECLARED_SEPARATOR = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[;,]*\\R");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");

    /** Matches the formula that some exporters use to preserve leading zeros in Excel. */
    private static final Pattern TEXT_FORMULA = Pattern.compile("^=\"([^\"]*+)\"$");

    /** Matches accented letters of the other legacy encodings when misread as Windows-1252. */
    private static final Pattern MISREAD = Pattern.compile("\\p{L}[‚ƒ„†‡ˆ‰‹‘•Ÿ¡¢£¤]|\\p{Ll}[ŠŽ]|\\p{L}”\\p{L}|\uFFFD");

    private static final String USUAL_ACCENTS = "áäçéèëíïñóöúü";

    private static final int SAMPLE_LINES = 50;
    private static final int MAX_SEPARATORS = 4_000_000;

    private CsvReader() {}

    static void read(byte[] file, ListReader target) throws UnreadableFileException {
        String text = decode(file).replaceFirst("^\uFEFF", "");
        if (text.indexOf(0) >= 0 || text.stripLeading().startsWith("<") || text.startsWith("{")) {
            throw new UnreadableFileException(Problem.NOT_A_LIST, "");
        }
        Matcher declared = DECLARED_SEPARATOR.matcher(text);
        boolean isDeclared = declared.lookingAt();
        char separator = isDeclared ? declared.group(1).charAt(0) : guessSeparator(text);
        if (text.chars().filter(character -> character == separator).count() > target.scaled(MAX_SEPARATORS)) {
            throw new UnreadableFileException(Problem.TOO_LARGE, "");
        }
        CSVFormat format = CSVFormat.EXCEL
                .builder()
                .setDelimiter(separator)
                .setLenientEof(false)
                .get();
        int number = 0;
        try (CSVParser parser = CSVParser.parse(isDeclared ? text.substring(declared.end()) : text, format)) {
            for (CSVRecord line : parser) {
                List<String> cells = line.stream()
                        .map(cell -> TEXT_FORMULA.matcher(cell).replaceFirst("$1"))
                        .toList();
                target.addLine(++number, false, cells);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableFileException(Problem.OPEN_QUOTE, ":" + (number + 1));
        }
        target.endSheet("", false);
    }

    /** Picks the separator that gives most lines the same column count; ties go to the one with more columns. */
    private static char guessSeparator(String text) {
        List<String> sample =
                QUOTED.matcher(text).replaceAll("").lines().limit(SAMPLE_LINES).toList();
        char best = ';';
        long bestScore = 0;
        for (char candidate : new char[] {';', '\t', '|', ','}) {
            Map<Long, Long> linesByCount = sample.stream()
                    .map(line -> line.chars()
                            .filter(character -> character == candidate)
                            .count())
                    .filter(count -> count > 0)
                    .collect(Collectors.groupingBy(count -> count, Collectors.counting()));
            for (Map.Entry<Long, Long> group : linesByCount.entrySet()) {
                long score = group.getValue() * MAX_SEPARATORS + group.getKey();
                if (score > bestScore) {
                    best = candidate;
                    bestScore = score;
                }
            }
        }
        return best;
    }

    /**
     * Detects UTF-16 by its BOM or zero bytes; otherwise decodes each line as UTF-8 or a legacy encoding, since files get
     * concatenated.
     */
    private static String decode(byte[] file) {
        if (UploadedBytes.startsWith(file, 0xff, 0xfe) || UploadedBytes.startsWith(file, 0xfe, 0xff)) {
            return new String(file, StandardCharsets.UTF_16);
        }
        if (file.length >= 4 && file[1] == 0 && file[3] == 0) {
            return new String(file, StandardCharsets.UTF_16LE);
        }
        if (file.length >= 4 && file[0] == 0 && file[2] == 0) {
            return new String(file, StandardCharsets.UTF_16BE);
        }
        LegacyEncoding legacy = legacyEncoding(file);
        StringBuilder text = new StringBuilder();
        new String(file, StandardCharsets.ISO_8859_1).lines().forEach(line -> {
            byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
            text.append(UploadedBytes.utf8(bytes).orElseGet(() -> legacy.decode(bytes)))
                    .append('\n');
        });
        return text.toString();
    }

    /** Picks Windows-1252, unless that yields implausible names and another encoding yields more common accents. */
    private static LegacyEncoding legacyEncoding(byte[] file) {
        byte[] legacy = new String(file, StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> UploadedBytes.utf8(line.getBytes(StandardCharsets.ISO_8859_1))
                        .isEmpty())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.ISO_8859_1);
        if (!MISREAD.matcher(LegacyEncoding.WINDOWS.decode(legacy)).find()) {
            return LegacyEncoding.WINDOWS;
        }
        return Stream.of(LegacyEncoding.values())
                .max(Comparator.comparing(encoding -> encoding.decode(legacy)
                        .chars()
                        .filter(letter -> USUAL_ACCENTS.indexOf(letter) >= 0)
                        .count()))
                .orElseThrow();
    }
}
