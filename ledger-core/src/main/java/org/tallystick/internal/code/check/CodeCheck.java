package org.tallystick.internal.code.check;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.Problems.SourceLocation;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Static determinism check for contract bytecode. It verifies that the classes use only the {@link AllowList}, and only in ways
 * that give the same receipt on every node. See {@code docs/reference/contract-code.md} for the rules.
 *
 * <p>The check neither loads nor runs the classes. Its result depends only on their bytes, and its cost is linear in their
 * size. It relies on the JVM's bytecode verifier at load time. Thread-safe.
 */
public final class CodeCheck {
    static final String COMPILE_WITH_JAVAC = "compile the source with javac, and let no tool change the classes";

    private static final int MAGIC = 0xCAFEBABE;
    private static final int HEADER_BYTES = 8;

    private static final List<String> RESERVED_PACKAGES = List.of(
            "java.",
            "javax.",
            "jdk.",
            "sun.",
            "com.sun.",
            "org.ietf.jgss.",
            "org.slf4j.",
            "org.w3c.dom.",
            "org.xml.sax.",
            "org.tallystick.api.",
            "org.tallystick.bridge.",
            "org.tallystick.codec.",
            "org.tallystick.contract.",
            "org.tallystick.crypto.",
            "org.tallystick.internal.",
            "org.tallystick.model.",
            "org.tallystick.proof.",
            "org.tallystick.schema.",
            "org.tallystick.spi.");

    private CodeCheck() {}

    /**
     * Returns up to 100 violations, each with source file, line and replacement; empty if the code may be loaded. A malformed
     * class file is reported as a violation, not thrown.
     */
    public static List<String> problems(ContractCode code) {
        return problems(code.mainClass(), code.classes(), Map.of());
    }

    /**
     * Like {@link #problems(ContractCode)}, for classes that need not be complete.
     *
     * @param files class files by binary name
     * @param adviceByOmittedClass what to report at each use of a class that is not among the files, by binary name
     */
    public static List<String> problems(
            String mainClass, Map<String, Bytes> files, Map<String, String> adviceByOmittedClass) {
        Problems problems = new Problems(adviceByOmittedClass);
        List<OwnClass> classes = new ArrayList<>();
        files.forEach((name, file) -> declarations(name, file, problems).ifPresent(classes::add));
        if (problems.isEmpty()) { // otherwise every use of an unreadable class would be reported too
            checkEnclosingClasses(classes, problems);
            checkClasses(mainClass, files, classes, problems);
        }
        return problems.messages();
    }

    /** Whether a binary class name is in a package of the JDK, the core or SLF4J, where contracts may not define classes. */
    public static boolean isReserved(String className) {
        return RESERVED_PACKAGES.stream().anyMatch(className::startsWith);
    }

    /** Returns the first protocol version in which contracts may use a class, by its internal name. */
    public static int firstProtocol(String name) {
        return LibraryRecords.firstProtocol(name);
    }

    private static Optional<OwnClass> declarations(String name, Bytes file, Problems problems) {
        SourceLocation place = new SourceLocation(name, 0);
        if (isReserved(name)) {
            problems.add(place, "a class in a package of the JDK or the library", "move it to a package of your own");
            return Optional.empty();
        }
        try {
            Optional<String> error = headerError(file);
            if (error.isEmpty()) {
                BoundedReader reader = BoundedReader.of(file);
                if (reader.hasDynamicConstant()) {
                    error = Optional.of("a dynamic constant");
                } else if (!reader.getClassName().equals(name.replace('.', '/'))) {
                    error = Optional.of("the file holds the class " + reader.getClassName());
                } else {
                    return Optional.of(OwnClass.read(reader));
                }
            }
            problems.add(place, error.get(), COMPILE_WITH_JAVAC);
        } catch (RuntimeException e) {
            rejectAsUnreadable(name, e, problems);
        }
        return Optional.empty();
    }

    /** Older class file versions may omit the stack map frames this check needs; newer ones do not load on Java 17. */
    private static Optional<String> headerError(Bytes file) {
        ByteBuffer header = file.slice(0, HEADER_BYTES).toBuffer();
        if (header.getInt() != MAGIC) {
            return Optional.of("not a class file");
        }
        int minor = Short.toUnsignedInt(header.getShort());
        int major = Short.toUnsignedInt(header.getShort());
        return major >= Opcodes.V1_8 && major <= Opcodes.V17 && minor == 0
                ? Optional.empty()
                : Optional.of("class file version " + major + "." + minor + ", where 52.0 to 61.0 are possible");
    }

    private static void checkClasses(
            String mainClass, Map<String, Bytes> files, List<OwnClass> classes, Problems problems) {
        MemberResolver members = new MemberResolver(classes);
        Purity purity = new Purity();
        List<String> contract = members.ancestors(mainClass.replace('.', '/'));
        for (OwnClass type : classes) {
            String name = type.name().replace('/', '.');
            try {
                BoundedReader reader = BoundedReader.of(files.get(name));
                ClassCheck.run(new CheckSite(type, members, purity, problems), reader, contract.contains(type.name()));
            } catch (RuntimeException e) {
                rejectAsUnreadable(name, e, problems);
            }
        }
        purity.report(problems);
    }

    /** Reflection follows the enclosing classes by recursion, for example to resolve a type variable. */
    private static void checkEnclosingClasses(List<OwnClass> classes, Problems problems) {
        Set<String> tooDeep =
                NestingLimit.tooDeep(classes.stream().collect(Collectors.toMap(OwnClass::name, OwnClass::enclosing)));
        for (OwnClass type : classes) {
            if (tooDeep.contains(type.name())) {
                SourceLocation place = new SourceLocation(type.name().replace('/', '.'), 0);
                problems.add(place, NestingLimit.describe("classes"), NestingLimit.ADVICE);
            }
        }
    }

    /** Omits the message of any other exception than the check's own, since it may differ between JDKs. */
    private static void rejectAsUnreadable(String name, RuntimeException cause, Problems problems) {
        SourceLocation place = new SourceLocation(name, 0);
        if (cause instanceof NestingException) {
            problems.add(place, cause.getMessage(), NestingLimit.ADVICE);
        } else {
            problems.add(place, "a class file that is malformed, or too complex to check", COMPILE_WITH_JAVAC);
        }
    }
}
