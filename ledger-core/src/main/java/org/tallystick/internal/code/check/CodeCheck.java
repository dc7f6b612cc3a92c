package org.tallystick.internal.code.check;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.Problems.Place;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Checks that the class files of a contract use only what is on the {@link AllowList}, and only in ways that give the same
 * receipt on every node. {@code docs/reference/contract-code.md} has the rules and their reasons.
 *
 * <p>The check neither loads nor runs the classes. Its verdict depends on their bytes alone, not on the running JDK, and its
 * work is in proportion to their size. It relies on the JVM to verify the classes when they are loaded. For any thread.
 */
public final class CodeCheck {
    static final String COMPILE_WITH_JAVAC =
            "compile the source with javac --release 17, and let no tool change the classes";

    private static final int MAGIC = 0xCAFEBABE;
    private static final int HEADER_BYTES = 8;

    private static final List<String> RESERVED_PACKAGES = List.of(
            "java.",
            "javax.",
            "jdk.",
            "sun.",
            "com.sun.",
            "org.ietf.jgss.",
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
     * What is refused, each with source file, line and what to use instead; empty if the code may be loaded. Lists at most a
     * hundred problems. A malformed class file is a problem too, not an exception.
     */
    public static List<String> problems(ContractCode code) {
        Problems problems = new Problems();
        List<OwnClass> classes = new ArrayList<>();
        code.classes()
                .forEach((name, file) -> declarations(name, file, problems).ifPresent(classes::add));
        if (problems.isEmpty()) { // else every use of a class that could not be read would be reported too
            checkClasses(code, classes, problems);
        }
        return problems.inWords();
    }

    /** Whether a class, by its binary name, is in a package of the JDK or of the core, where no contract may have one. */
    public static boolean isReserved(String className) {
        return RESERVED_PACKAGES.stream().anyMatch(className::startsWith);
    }

    private static Optional<OwnClass> declarations(String name, Bytes file, Problems problems) {
        Place place = new Place(name, 0);
        if (isReserved(name)) {
            problems.add(place, "a class in a package of the JDK or the library", "move it to a package of your own");
            return Optional.empty();
        }
        try {
            Optional<String> fault = faultOfHeader(file);
            if (fault.isEmpty()) {
                BoundedReader reader = new BoundedReader(file);
                if (reader.hasDynamicConstant()) {
                    fault = Optional.of("a dynamic constant");
                } else if (!reader.getClassName().equals(name.replace('.', '/'))) {
                    fault = Optional.of("the file holds the class " + reader.getClassName());
                } else {
                    return Optional.of(OwnClass.read(reader));
                }
            }
            problems.add(place, fault.get(), COMPILE_WITH_JAVAC);
        } catch (RuntimeException | AssertionError e) { // ASM throws both
            refuseAsMalformed(name, problems);
        }
        return Optional.empty();
    }

    /** Older versions need no stack map frames, on which the check relies; newer ones do not load on Java 17. */
    private static Optional<String> faultOfHeader(Bytes file) {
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

    private static void checkClasses(ContractCode code, List<OwnClass> classes, Problems problems) {
        Members members = new Members(classes);
        Purity purity = new Purity();
        List<String> contract = members.ancestors(code.mainClass().replace('.', '/'));
        for (OwnClass type : classes) {
            String name = type.name().replace('/', '.');
            try {
                BoundedReader reader = new BoundedReader(code.classes().get(name));
                ClassCheck.run(new Site(type, members, purity, problems), reader, contract.contains(type.name()));
            } catch (RuntimeException | AssertionError e) { // ASM throws both
                refuseAsMalformed(name, problems);
            }
        }
        purity.report(problems);
    }

    /** The exception is left out, since its text may differ between JDKs. */
    private static void refuseAsMalformed(String name, Problems problems) {
        problems.add(
                new Place(name, 0), "a class file that is malformed, or too intricate to check", COMPILE_WITH_JAVAC);
    }
}
