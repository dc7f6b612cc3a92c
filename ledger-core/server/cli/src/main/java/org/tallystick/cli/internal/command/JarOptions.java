package org.tallystick.cli.internal.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.code.ContractJar;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import picocli.CommandLine.Option;

/**
 * Options for commands that accept jars, and the packaging of those jars.
 *
 * <p>Packaging runs contract constructors, so it happens in the CLI process and never in the node.
 */
public final class JarOptions {
    private static final int MAX_JAR_BYTES = 256 << 20;

    @Option(
            names = "--only",
            paramLabel = "CLASS",
            description = "Include only this contract from the jar. Repeatable.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "CLASS.FIELD=VALUE",
            description = "A setting of a contract, such as Fee.percent=3. Repeatable.")
    private List<String> assignments = new ArrayList<>();

    /** Validates and packages the contracts in the given jars. On failure, reports the problems in all of them. */
    public List<ContractCode> packageAll(List<Path> jars) throws IOException {
        return requireDistinctNames(packageAll(jars, List.of()));
    }

    /**
     * Packages jars, using on-chain settings for fields that {@code --set} omits. A contract is packaged once per set of
     * settings.
     */
    public List<ContractCode> packageAll(List<Path> jars, List<LedgerSettings> onLedger) throws IOException {
        Map<String, Object> settings = settingsByClass();
        Set<String> unusedNames = new TreeSet<>(only);
        unusedNames.addAll(settings.keySet());
        List<String> classes = new ArrayList<>();
        List<ContractCode> packaged = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Path file : jars) {
            ContractJar jar = open(file);
            classes.addAll(jar.contracts());
            for (String mainClass : jar.contracts()) {
                if (!isSelected(mainClass)) {
                    continue;
                }
                unusedNames.removeIf(name -> ContractJar.isNamed(mainClass, name));
                try {
                    packaged.addAll(
                            new JarContract(jar, mainClass, settingsOf(mainClass, settings)).packaged(onLedger));
                } catch (InvalidCodeException e) {
                    problems.add(mainClass + ":");
                    e.problems().forEach(problem -> problems.add("- " + problem));
                }
            }
        }
        if (!unusedNames.isEmpty()) {
            throw Exit.USAGE.because("--only or --set names " + String.join(", ", unusedNames)
                    + ", which is not taken from a jar; the contracts there are " + classes);
        } else if (!problems.isEmpty()) {
            throw Exit.CONTRACTS.because("no node would run this code; nothing was done", problems);
        }
        return packaged;
    }

    private static ContractJar open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw Exit.USAGE.because(file + " is a directory; name the jar that your build has made");
        }
        try (InputStream content = InputFiles.openFileOrPipe(file)) {
            byte[] bytes = content.readNBytes(MAX_JAR_BYTES + 1);
            if (bytes.length > MAX_JAR_BYTES) {
                throw Exit.CONTRACTS.because(file + " has more than 256 MiB; give the contracts a jar of their own");
            }
            return ContractJar.read(Bytes.wrap(bytes));
        } catch (InvalidCodeException e) {
            throw Exit.CONTRACTS.because(file + " cannot be used: " + String.join("; ", e.problems()));
        }
    }

    private boolean isSelected(String mainClass) {
        return only.isEmpty() || only.stream().anyMatch(name -> ContractJar.isNamed(mainClass, name));
    }

    /** Returns the {@code --set} values as nested JSON objects, keyed by simple class name. */
    private Map<String, Object> settingsByClass() {
        Map<String, Object> byClass = new TreeMap<>();
        for (String assignment : assignments) {
            String[] pathAndValue = assignment.split("=", 2);
            List<String> path = List.of(pathAndValue[0].split("\\.", -1));
            if (pathAndValue.length < 2 || path.size() < 2 || !put(byClass, path, jsonOf(pathAndValue[1]))) {
                throw Exit.USAGE.because("expected each setting once as --set CLASS.FIELD=VALUE, not " + assignment);
            }
        }
        return byClass;
    }

    /** Returns false if the path or one of its ancestors already has a value. */
    @SuppressWarnings("unchecked") // all maps in the tree have string keys
    private static boolean put(Map<String, Object> object, List<String> path, Object value) {
        if (path.size() == 1) {
            return object.putIfAbsent(path.get(0), value) == null;
        }
        return object.computeIfAbsent(path.get(0), name -> new TreeMap<>()) instanceof Map<?, ?> inner
                && put((Map<String, Object>) inner, path.subList(1, path.size()), value);
    }

    /** Lists are entered as JSON; other values are parsed from text according to the field's type. */
    private static Object jsonOf(String value) {
        try {
            return value.startsWith("[") ? JsonText.valueOf(JsonText.parse(value)) : value;
        } catch (MalformedException noList) {
            return value;
        }
    }

    private static Map<?, ?> settingsOf(String mainClass, Map<String, Object> settings) {
        return settings.entrySet().stream()
                .filter(named -> ContractJar.isNamed(mainClass, named.getKey()))
                .findFirst()
                .<Map<?, ?>>map(named -> (Map<?, ?>) named.getValue())
                .orElse(Map.of());
    }

    /** Returns the code, or throws if two entries have the same contract name. */
    public static List<ContractCode> requireDistinctNames(List<ContractCode> packaged) {
        Map<ContractId, String> classes = new HashMap<>();
        for (ContractCode code : packaged) {
            String other = classes.put(code.id(), code.mainClass());
            if (other != null) {
                throw Exit.CONTRACTS.because(other + " and " + code.mainClass() + " are both the contract "
                        + code.id().name() + "; remove one, or choose with --only");
            }
        }
        return packaged;
    }
}
