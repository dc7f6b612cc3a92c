package org.tallystick.internal.code;

import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Distinguishes changes to comments or formatting from changes to logic. Both change the code hash, as class files contain line
 * numbers.
 */
public final class DebugInformation {
    private DebugInformation() {}

    /** Whether two validated code packages are identical apart from line numbers, source file names and local variable names. */
    public static boolean isOnlyDifference(ContractCode first, ContractCode second) {
        return without(first).equals(without(second));
    }

    private static ContractCode without(ContractCode code) {
        SortedMap<String, Bytes> classes = new TreeMap<>(code.classes());
        classes.replaceAll((name, classFile) -> {
            ClassWriter writer = new ClassWriter(0);
            BoundedReader.of(classFile).accept(writer, ClassReader.SKIP_DEBUG);
            return Bytes.wrap(writer.toByteArray());
        });
        return new ContractCode(code.id(), code.version(), code.schema(), code.mainClass(), code.settings(), classes);
    }
}
