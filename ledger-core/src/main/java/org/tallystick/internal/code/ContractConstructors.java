package org.tallystick.internal.code;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;

/**
 * The permitted constructors of a contract: a no-arg constructor, a settings constructor, or both. Any other would let two
 * instances with identical classes and settings behave differently.
 */
record ContractConstructors(Optional<Constructor<?>> plain, Optional<Constructor<?>> withSettings) {
    /** Finds the permitted constructors; throws {@link InvalidCodeException} if the class has any others. */
    static ContractConstructors of(Class<?> type, Bytes classFile) {
        if (!Contract.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            throw new InvalidCodeException(type.getName(), "it is abstract or not a contract; extend RecordContract");
        }
        Constructor<?> plain = null;
        Constructor<?> withSettings = null;
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            Class<?>[] parameters = constructor.getParameterTypes();
            if (parameters.length == 0) {
                plain = constructor;
            } else if (parameters.length == 1 && parameters[0].isRecord() && withSettings == null) {
                withSettings = constructor;
            } else {
                throw new InvalidCodeException(
                        type.getName(),
                        "a contract is a top-level or static class whose constructor takes nothing or one record."
                                + " Put what it is configured with in a record Settings, and pass that on:"
                                + " super(id, version, settings)");
            }
        }
        if (plain != null && withSettings != null && !onlyDelegates(classFile)) {
            throw new InvalidCodeException(
                    type.getName(),
                    "its constructor without parameters must do nothing but call the other: this(new Settings(…))");
        }
        return new ContractConstructors(Optional.ofNullable(plain), Optional.ofNullable(withSettings));
    }

    /** Returns the settings codec; empty if the contract has no settings. */
    Optional<ContractCodec.SettingsCodec> settingsCodec() {
        return withSettings.map(constructor ->
                new ContractCodec.SettingsCodec(constructor.getParameterTypes()[0].asSubclass(Record.class)));
    }

    /** Rejects a contract that takes settings but does not expose them. */
    void requireSettingsKept(Contract<?> contract) {
        if (withSettings.isPresent() && contract.settings().isEmpty()) {
            throw settingsNotKept(withSettings.get());
        }
    }

    static InvalidCodeException settingsNotKept(Constructor<?> constructor) {
        return new InvalidCodeException(
                constructor.getName(),
                "its constructor must pass its settings on unchanged: super(id, version, settings)");
    }

    /** Whether the no-arg constructor's last call is to another constructor of the same class. */
    private static boolean onlyDelegates(Bytes classFile) {
        ClassReader reader = BoundedReader.of(classFile);
        LastCall last = new LastCall(reader.getClassName());
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] thrown) {
                        return name.equals("<init>") && descriptor.equals("()V") ? last : null;
                    }
                },
                ClassReader.SKIP_DEBUG);
        return last.isOwnConstructor;
    }

    private static final class LastCall extends MethodVisitor {
        private final String self;
        private boolean isOwnConstructor;

        LastCall(String self) {
            super(Opcodes.ASM9);
            this.self = self;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            isOwnConstructor = owner.equals(self) && name.equals("<init>");
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            isOwnConstructor = false;
        }
    }
}
