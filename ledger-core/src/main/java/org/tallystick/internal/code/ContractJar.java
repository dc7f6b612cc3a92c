package org.tallystick.internal.code;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.objectweb.asm.ClassReader;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Reads the class files of a jar, including a Spring Boot executable jar. Runs no code. To resist zip bombs, limits apply to
 * the bytes actually inflated, not to declared sizes. Not thread-safe.
 */
public final class ContractJar {
    /** Maximum number of bytes inflated per pass. */
    static final long MAX_INFLATED_BYTES = 512L << 20;

    /** Maximum total size of retained class files, in bytes. */
    static final long MAX_CLASS_BYTES = 64L << 20;

    /** Maximum number of entries per pass. */
    static final int MAX_ENTRIES = 200_000;

    /** Each package requires a scan of the nested libraries. */
    private static final int MAX_LIBRARY_PACKAGES = 16;

    private static final int MAX_ENTRY_NAME = 1_000;
    private static final Pattern CLASS_ENTRY =
            Pattern.compile("(?:BOOT-INF/classes/)?(META-INF/versions/\\d+/)?([^.]+)\\.class");
    private static final Pattern LIBRARY_ENTRY = Pattern.compile("BOOT-INF/lib/[^/]+\\.jar");

    private final Bytes jar;
    private final SortedMap<String, Bytes> classes = new TreeMap<>();
    private final Map<String, Bytes> libraryClasses = new HashMap<>();
    private final Set<String> searchedPackages = new HashSet<>();
    private final Set<String> versioned = new HashSet<>();
    private final Set<String> oversized = new HashSet<>();
    private boolean hasLibraries;
    private long classBytes;
    private List<String> contracts;

    private ContractJar(Bytes jar) {
        this.jar = jar;
    }

    /**
     * Reads a jar.
     *
     * @throws InvalidCodeException if the input is not a jar, exceeds a limit, or contains a duplicate class or no contract
     */
    public static ContractJar read(Bytes jar) {
        ContractJar read = new ContractJar(jar);
        read.new Pass(Optional.empty()).run();
        if (read.classes.isEmpty() && read.oversized.isEmpty()) {
            throw invalid("it is not a jar, or has no classes");
        }
        read.contracts = read.findContracts();
        if (read.contracts.isEmpty()) {
            throw invalid("none of its classes extends RecordContract or implements Contract");
        }
        return read;
    }

    /** Returns the binary names of the contract classes in order, excluding nested libraries. Never empty. */
    public List<String> contracts() {
        return contracts;
    }

    /** Resolves a binary or simple name to the binary name of the single matching contract. */
    public String contract(String name) {
        List<String> named = contracts.contains(name)
                ? List.of(name)
                : contracts.stream().filter(type -> isNamed(type, name)).toList();
        if (named.size() != 1) {
            throw invalid(name + " must name exactly one of its contracts " + contracts);
        }
        return named.get(0);
    }

    /** Whether a name is the binary or the simple name of a class. */
    public static boolean isNamed(String binaryName, String name) {
        return binaryName.equals(name) || binaryName.endsWith("." + name) || binaryName.endsWith("$" + name);
    }

    /** Searches the jar, then its nested libraries, then Tallystick's reusable contracts. */
    Optional<Bytes> find(String name) {
        if (hasLibraries && !classes.containsKey(name) && searchedPackages.add(packageOf(name))) {
            if (searchedPackages.size() > MAX_LIBRARY_PACKAGES) {
                throw invalid("a contract needs more than " + MAX_LIBRARY_PACKAGES
                        + " packages of its libraries, such as that of " + name);
            }
            new Pass(Optional.of(packageOf(name))).run();
        }
        if (oversized.contains(name)) {
            throw ClassSource.tooLarge(name);
        } else if (versioned.contains(name)) {
            throw new InvalidCodeException(
                    name, "the jar has it under META-INF/versions; a contract has the same classes on every JDK");
        }
        Bytes found = classes.getOrDefault(name, libraryClasses.get(name));
        return found == null && name.startsWith("org.tallystick.")
                ? ClassSource.of(ContractJar.class.getClassLoader()).find(name)
                : Optional.ofNullable(found);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.') + 1);
    }

    /** Searches from the two base types downwards, so that each class is read once however many subclasses it has. */
    private List<String> findContracts() {
        Map<String, Set<String>> children = new HashMap<>();
        classes.forEach((name, classFile) -> parentsIn(classFile)
                .forEach(parent -> children.computeIfAbsent(parent, first -> new HashSet<>())
                        .add(name)));
        SortedSet<String> subtypes = new TreeSet<>();
        Deque<String> unread = new ArrayDeque<>(List.of(Contract.class.getName(), RecordContract.class.getName()));
        while (!unread.isEmpty()) {
            for (String child : children.getOrDefault(unread.remove(), Set.of())) {
                if (subtypes.add(child)) {
                    unread.add(child);
                }
            }
        }
        return subtypes.stream()
                .filter(name -> ClassReferences.of(name, classes.get(name)).isConcrete())
                .toList();
    }

    private static List<String> parentsIn(Bytes classFile) {
        try {
            byte[] bytes = classFile.toArray();
            bytes[6] = 0; // ASM rejects unknown class file versions, but can read this part of any
            bytes[7] = 61;
            ClassReader reader = BoundedReader.of(Bytes.wrap(bytes));
            return Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                    .map(ClassNames::binary)
                    .toList();
        } catch (RuntimeException malformed) {
            return List.of(); // reported later if a contract needs the class
        }
    }

    private static InvalidCodeException invalid(String problem) {
        return new InvalidCodeException("the jar", problem);
    }

    /** A single scan of the jar, for either its own classes or one package in its nested libraries. */
    private final class Pass {
        private final Optional<String> libraryPackage;
        private long inflated;
        private int entries;

        Pass(Optional<String> libraryPackage) {
            this.libraryPackage = libraryPackage;
        }

        void run() {
            try (ZipInputStream zip = new CountingZipStream(new ByteArrayInputStream(jar.toArray()))) {
                for (ZipEntry entry = next(zip); entry != null; entry = next(zip)) {
                    boolean isLibrary = LIBRARY_ENTRY.matcher(entry.getName()).matches();
                    hasLibraries |= isLibrary;
                    if (libraryPackage.isEmpty()) {
                        collect(entry, zip, classes);
                    } else if (isLibrary) {
                        readLibrary(zip);
                    }
                }
            } catch (InvalidCodeException e) {
                throw e;
            } catch (IOException | IllegalArgumentException e) {
                throw invalid("it is corrupt: " + e.getMessage());
            }
        }

        private void readLibrary(InputStream outer) throws IOException {
            InputStream staysOpen = new FilterInputStream(outer) {
                @Override
                public void close() {}
            };
            try (ZipInputStream zip = new CountingZipStream(staysOpen)) {
                for (ZipEntry entry = next(zip); entry != null; entry = next(zip)) {
                    collect(entry, zip, libraryClasses);
                }
            }
        }

        private ZipEntry next(ZipInputStream zip) throws IOException {
            if (++entries > MAX_ENTRIES) {
                throw invalid("it has more than " + MAX_ENTRIES + " entries");
            }
            return zip.getNextEntry();
        }

        private void collect(ZipEntry entry, InputStream content, Map<String, Bytes> kept) throws IOException {
            Matcher path = CLASS_ENTRY.matcher(entry.getName());
            if (entry.getName().length() > MAX_ENTRY_NAME || !path.matches()) {
                return;
            }
            String name = ClassNames.binary(path.group(2));
            if (ClassNames.isProvided(name)
                    || name.endsWith("-info")
                    || !libraryPackage.map(packageOf(name)::equals).orElse(true)) {
                return;
            }
            byte[] classFile = path.group(1) == null ? content.readNBytes(ContractCode.MAX_BYTES + 1) : new byte[0];
            classBytes += classFile.length + name.length();
            if (classBytes > MAX_CLASS_BYTES) {
                throw invalid("its classes have more than " + MAX_CLASS_BYTES
                        + " bytes; give the contracts a jar of their own");
            } else if (path.group(1) != null) {
                versioned.add(name);
            } else if (classFile.length > ContractCode.MAX_BYTES) {
                oversized.add(name);
            } else if (kept.put(name, Bytes.wrap(classFile)) != null) {
                throw invalid("it has the class " + name + " twice");
            }
        }

        /** Counts all inflated bytes, including those of skipped entries. */
        private final class CountingZipStream extends ZipInputStream {
            CountingZipStream(InputStream in) {
                super(in);
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = super.read(into, offset, length);
                inflated += Math.max(count, 0);
                if (inflated > MAX_INFLATED_BYTES) {
                    throw invalid("it inflates to more than " + MAX_INFLATED_BYTES + " bytes");
                }
                return count;
            }
        }
    }
}
