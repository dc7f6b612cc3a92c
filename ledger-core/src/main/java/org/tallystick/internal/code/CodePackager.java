package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.contract.Contract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/**
 * Packages a contract's classes as on-chain code. The same classes and settings give the same hash from a class path or a
 * jar. The result is test-loaded once, as a node would load it. Thread-safe.
 */
public final class CodePackager {
    private static final int MAX_CACHED_SETTINGS = 16;
    private static final ContractId UNKNOWN = new ContractId("contract");

    /** Cache keyed by encoded settings. Entries contain only bytes, and are collected with the contract's class. */
    private static final ClassValue<Map<Bytes, ContractCode>> CACHE = new ClassValue<>() {
        @Override
        protected Map<Bytes, ContractCode> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private CodePackager() {}

    /**
     * Packages a contract from its class loader's class files. The result is cached.
     *
     * @throws InvalidCodeException if nodes would reject the code
     */
    public static ContractCode of(Contract<?> contract) {
        Optional<ContractCode> loadedFrom = LoadedCode.codeOf(contract);
        if (loadedFrom.isPresent()) {
            return loadedFrom.get();
        }
        Map<Bytes, ContractCode> packaged = CACHE.get(contract.getClass());
        Bytes settings = LoadedCode.encodedSettings(contract);
        ContractCode code = packaged.get(settings);
        if (code == null || !code.id().equals(contract.id()) || code.version() != contract.version()) {
            code = pack(contract);
            if (packaged.size() >= MAX_CACHED_SETTINGS) {
                packaged.clear();
            }
            packaged.put(settings, code);
        }
        return code;
    }

    /** Whether a contract's class files or settings differ from the given code. Fast, as it skips validation and loading. */
    public static boolean isEdited(Contract<?> contract, ContractCode code) {
        Class<?> type = contract.getClass();
        try {
            return !type.getName().equals(code.mainClass())
                    || !LoadedCode.encodedSettings(contract).equals(code.settings())
                    || !ClassClosure.of(type.getName(), ClassSource.of(type.getClassLoader()))
                            .equals(code.classes());
        } catch (IllegalArgumentException unpackageable) {
            return true;
        }
    }

    private static ContractCode pack(Contract<?> contract) {
        Class<?> type = contract.getClass();
        ClassSource source = ClassSource.of(type.getClassLoader());
        try {
            ContractCode draft = draft(type.getName(), source);
            ContractConstructors.of(type, draft.classes().get(type.getName())).requireSettingsKept(contract);
            ContractCode code = LoadedCode.describe(contract, draft);
            LoadedCode.load(code);
            return code;
        } catch (InvalidCodeException e) {
            throw new CodeDiagnosis(type.getName(), source).ofOwnCode(e, LoadedCode.encodedSettings(contract));
        }
    }

    /**
     * Returns all findings in a contract that has just been compiled; empty if nodes would accept it. Findings that have a source
     * location start with {@code File.java:line: }. Runs its no-arg constructor, if it has one, under the execution limiter.
     *
     * @param mainClass the binary name of the contract class
     */
    public static List<String> findings(String mainClass, ClassSource source) {
        CodeDiagnosis diagnosis = new CodeDiagnosis(mainClass, source);
        try {
            ContractCode draft = draft(mainClass, source);
            if (LoadedCode.constructorsOf(draft).plain().isEmpty()) {
                return diagnosis.findingsWithoutSettings();
            }
            LoadedCode.load(LoadedCode.complete(draft, Optional.empty()));
            return List.of();
        } catch (InvalidCodeException e) {
            return diagnosis.ofOwnCode(e, Bytes.EMPTY).problems();
        }
    }

    /**
     * Packages every contract in a jar, sorted by class name. Runs their constructors after the code check.
     *
     * @param settings JSON objects keyed by the binary or simple name of the contract class; contracts without an entry use
     *     their no-arg constructor
     * @throws InvalidCodeException if the jar contains no contract, or one that nodes would reject
     */
    public static List<ContractCode> ofJar(Bytes jar, Map<String, String> settings) {
        ContractJar classes = ContractJar.read(jar);
        return ofJar(classes, classes.contracts(), settings);
    }

    /** Like {@link #ofJar(Bytes, Map)}, but only for the contracts with the given binary names. */
    public static List<ContractCode> ofJar(
            ContractJar classes, List<String> mainClasses, Map<String, String> settings) {
        Set<String> unused = new TreeSet<>(settings.keySet());
        List<ContractCode> codes = new ArrayList<>();
        for (String mainClass : mainClasses) {
            Optional<String> key = unused.stream()
                    .filter(name -> ContractJar.isNamed(mainClass, name))
                    .findFirst();
            key.ifPresent(unused::remove);
            codes.add(ofJar(classes, mainClass, key.map(settings::get)));
        }
        if (!unused.isEmpty()) {
            throw new InvalidCodeException(
                    "the jar", "there are settings for " + unused + ", but its contracts are " + mainClasses);
        }
        return List.copyOf(codes);
    }

    /**
     * Packages one contract from a jar.
     *
     * @param name the binary or simple class name
     * @param settings the settings as a JSON object; if empty, the no-arg constructor supplies them
     * @throws InvalidCodeException if the contract is not in the jar, or nodes would reject it
     */
    public static ContractCode ofJar(ContractJar jar, String name, Optional<String> settings) {
        String mainClass = jar.contract(name);
        try {
            ContractCode code = LoadedCode.complete(draft(mainClass, jar::find), settings);
            LoadedCode.load(code);
            return code;
        } catch (InvalidCodeException e) {
            throw new CodeDiagnosis(mainClass, jar::find).ofUntrustedCode(e);
        }
    }

    private static ContractCode draft(String mainClass, ClassSource source) {
        return draft(mainClass, ClassClosure.of(mainClass, source));
    }

    /** Wraps classes whose id, version, schema and settings are not known yet. */
    static ContractCode draft(String mainClass, SortedMap<String, Bytes> classes) {
        try {
            return new ContractCode(UNKNOWN, 1, Bytes.EMPTY, mainClass, Bytes.EMPTY, classes);
        } catch (IllegalArgumentException e) {
            throw new InvalidCodeException(mainClass, e.getMessage());
        }
    }
}
