package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.schema.RecordValue;

/** Reads a contract's settings for display to voters without running its code. Enum constants are read from the class file. */
final class DeclaredSettings {
    private DeclaredSettings() {}

    /** Reads the settings; the contract must have a settings constructor. */
    static RecordValue of(ContractCode code, ContractConstructors constructors) throws MalformedException {
        Class<?> settings = constructors.withSettings().orElseThrow().getParameterTypes()[0];
        return ContractCodec.SettingsCodec.read(
                settings.asSubclass(Record.class), type -> constantNames(type, code), code.settings());
    }

    /**
     * Rejects a forged enum whose initialiser gives the settings a different meaning from the one shown to voters. Runs
     * contract code.
     */
    static void requireConsistent(ContractCode code, ContractConstructors constructors) throws MalformedException {
        if (constructors.withSettings().isPresent()
                && !constructors
                        .settingsCodec()
                        .orElseThrow()
                        .read(code.settings())
                        .equals(of(code, constructors))) {
            throw new IllegalArgumentException("an enum in its settings has other constants than its class declares");
        }
    }

    private static List<String> constantNames(Class<?> enumType, ContractCode code) {
        if (ClassNames.isProvided(enumType.getName())) {
            return Arrays.stream(enumType.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name())
                    .toList();
        }
        return constantNames(code.classes().get(enumType.getName()));
    }

    private static List<String> constantNames(Bytes classFile) {
        List<String> names = new ArrayList<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                if ((access & Opcodes.ACC_ENUM) != 0) {
                    names.add(name);
                }
                return null;
            }
        };
        BoundedReader.of(classFile).accept(collector, ClassReader.SKIP_CODE);
        return names;
    }
}
