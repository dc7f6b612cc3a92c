import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes {@code THIRD-PARTY.txt} and the folder {@code licenses} of an archive. Fails if a library has no licence text, or
 * if it is under the Apache License and has neither a NOTICE nor a row in {@code notices.txt}.
 *
 * <p>A library gets the licence and notice files of its own jar, its maker's files that {@code notices.txt} names, and a
 * standard text for each of its rows in {@code components.txt}. The standard texts are those of the SPDX License List, which
 * CycloneDX's jar on the class path contains.
 *
 * <p>Arguments: the folder of those two files, the output directory, the archive's class path, and a regular expression for the
 * artifact ids that the archive leaves out.
 */
final class CollectLicenses {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(?!.*\\.class$)(.*/)?[^/]*(licen[cs]e|notice|copying)[^/]*");
    private static final Pattern NOTICE_FILE = Pattern.compile("(?i).*notice[^/]*");
    private static final Pattern SAMPLE_COPYRIGHT = Pattern.compile("(?m)^Copyright \\(c\\) .*\\n+");
    private static final String INTRODUCTION = """
            Third-party libraries

            The folder lib contains the following libraries. The name of each jar gives its version, and Maven Central has its
            sources. The folder licenses has their licence texts and notices, also for other projects' code inside them.
            """;

    /** A row of {@code components.txt}. */
    private record BundledCode(String artifacts, String name, String license, String copyright, String source) {
        String fileName() {
            return name.replace(' ', '-') + "." + license + ".txt";
        }

        byte[] text() throws IOException {
            try (InputStream standardText = ClassLoader.getSystemResourceAsStream("licenses/" + license + ".txt")) {
                if (standardText == null) {
                    throw new IllegalArgumentException(license + " in components.txt is not an SPDX licence id");
                }
                String terms = new String(standardText.readAllBytes(), UTF_8);
                if (license.matches("MIT|ISC|BSD-.*")) {
                    terms = SAMPLE_COPYRIGHT.matcher(terms).replaceAll("");
                }
                return (name + ", " + source + "\nCopyright (c) " + copyright + "\n\n" + terms).getBytes(UTF_8);
            }
        }
    }

    /** A row of {@code notices.txt}. */
    private record MakersFiles(String artifacts, String origin, String names) {
        SortedMap<String, byte[]> read(Path tools) throws IOException {
            SortedMap<String, byte[]> files = new TreeMap<>();
            if (origin.equals("none")) {
                return files;
            }
            for (String name : names.split(" ")) {
                files.put(name, origin.equals("copies") ? Files.readAllBytes(tools.resolve("copies/" + name)) : inJar(name));
            }
            return files;
        }

        private byte[] inJar(String name) throws IOException {
            for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
                Path jar = Path.of(element);
                byte[] content = artifactOf(jar).equals(origin) ? legalFilesIn(jar).get(name) : null;
                if (content != null) {
                    return content;
                }
            }
            throw new IllegalArgumentException("No jar of " + origin + " on the plugin's class path has " + name);
        }
    }

    public static void main(String[] args) throws IOException {
        Path tools = Path.of(args[0]);
        List<BundledCode> components = rows(tools.resolve("components.txt"), 5).stream()
                .map(cells -> new BundledCode(cells[0], cells[1], cells[2], cells[3], cells[4]))
                .toList();
        List<MakersFiles> notices = rows(tools.resolve("notices.txt"), 3).stream()
                .map(cells -> new MakersFiles(cells[0], cells[1], cells[2]))
                .toList();
        Path output = Path.of(args[1]);
        StringBuilder index = new StringBuilder(INTRODUCTION);
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, Path> library : libraries(args[2], args[3]).entrySet()) {
            String artifact = library.getKey();
            SortedMap<String, byte[]> files = legalFilesIn(library.getValue());
            for (BundledCode component : components) {
                if (artifact.matches(component.artifacts())) {
                    files.put(component.fileName(), component.text());
                }
            }
            boolean isNoticeKnown = files.keySet().stream().anyMatch(NOTICE_FILE.asMatchPredicate());
            for (MakersFiles row : notices) {
                if (artifact.matches(row.artifacts())) {
                    files.putAll(row.read(tools));
                    isNoticeKnown = true;
                }
            }
            if (files.keySet().stream().allMatch(NOTICE_FILE.asMatchPredicate())) {
                problems.add("The jar of " + artifact + " has no licence text. Add a row to components.txt.");
            } else if (!isNoticeKnown && files.values().stream().anyMatch(CollectLicenses::isApacheLicense)) {
                problems.add("The jar of " + artifact + " has no NOTICE. Look in its sources, and add a row to notices.txt.");
            }
            index.append('\n').append(artifact).append('\n');
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                String name = "licenses/" + artifact + "/" + file.getKey();
                Files.createDirectories(output.resolve(name).getParent());
                Files.write(output.resolve(name), file.getValue());
                index.append("  ").append(name).append('\n');
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalStateException("See " + tools + ":\n" + String.join("\n", problems));
        }
        Files.writeString(output.resolve("THIRD-PARTY.txt"), index);
    }

    private static List<String[]> rows(Path table, int cellCount) throws IOException {
        List<String[]> rows = new ArrayList<>();
        for (String line : Files.readAllLines(table)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] cells = line.split(" \\| ");
                if (cells.length != cellCount) {
                    throw new IllegalArgumentException("This row of " + table + " does not have " + cellCount + " cells: " + line);
                }
                rows.add(cells);
            }
        }
        return rows;
    }

    private static boolean isApacheLicense(byte[] text) {
        return new String(text, UTF_8).contains("Apache License");
    }

    /** In a Maven repository, a jar's path ends with ARTIFACT/VERSION/FILE. */
    private static String artifactOf(Path jar) {
        return jar.getParent().getParent().getFileName().toString();
    }

    /** Returns the third-party jars by artifact id. */
    private static SortedMap<String, Path> libraries(String classPath, String omitted) {
        SortedMap<String, Path> libraries = new TreeMap<>();
        for (String element : classPath.split(File.pathSeparator)) {
            Path jar = Path.of(element);
            String artifact = artifactOf(jar);
            boolean isOurs = jar.getParent().endsWith("target") || artifact.startsWith("tallystick");
            if (!isOurs && !artifact.matches(omitted)) {
                libraries.put(artifact, jar);
            }
        }
        return libraries;
    }

    private static SortedMap<String, byte[]> legalFilesIn(Path jar) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches() && !entry.getName().contains("..")) {
                    String name = entry.getName().replaceAll("^/+|META-INF/(licenses/)?", "");
                    files.put(name, zip.getInputStream(entry).readAllBytes());
                }
            }
        }
        return files;
    }
}
