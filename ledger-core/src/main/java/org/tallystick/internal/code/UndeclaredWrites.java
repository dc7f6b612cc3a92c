package org.tallystick.internal.code;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Event;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.ContractCode;

/**
 * Finds writes of a record-based contract that its schema does not describe. An undeclared event or reason fails on first use.
 * Raw keys and events cannot be decoded, and a later version's schema would misread them.
 */
final class UndeclaredWrites extends ClassVisitor {
    private static final String CONSTRUCTOR = "<init>";

    private final RecordContract contract;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<Class<?>> otherDeclarers = new HashSet<>();
    private String className;
    private String file;

    private UndeclaredWrites(RecordContract contract) {
        super(Opcodes.ASM9);
        this.contract = contract;
    }

    /** Returns each violation with its file and line. Runs no contract code. */
    static List<String> in(ContractCode code, RecordContract contract) {
        UndeclaredWrites search = new UndeclaredWrites(contract);
        code.classes().keySet().forEach(name -> search.addIfOtherContract(search.load(name)));
        code.classes().values().forEach(bytes -> BoundedReader.of(bytes).accept(search, ClassReader.SKIP_FRAMES));
        return List.copyOf(search.problems);
    }

    /** Code that uses another contract's constant or static method contains that contract, whose records are not this one's. */
    private void addIfOtherContract(Class<?> type) {
        if (RecordContract.class.isAssignableFrom(type) && !type.isInstance(contract)) {
            otherDeclarers.add(type);
            Optional.ofNullable(type.getDeclaredAnnotation(RecordGroups.class))
                    .ifPresent(groups -> otherDeclarers.addAll(List.of(groups.value())));
        }
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        className = name;
        file = name.replace('/', '.');
    }

    @Override
    public void visitSource(String source, String debug) {
        if (source != null) {
            file = source;
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] thrown) {
        return new Uses(method.equals(CONSTRUCTOR));
    }

    /** The constructors and methods that one method calls or refers to. */
    private final class Uses extends MethodVisitor {
        private final boolean inConstructor;
        private String location = file;

        Uses(boolean inConstructor) {
            super(Opcodes.ASM9);
            this.inConstructor = inConstructor;
        }

        @Override
        public void visitLineNumber(int line, Label start) {
            location = file + ":" + line;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            check(owner, name, descriptor);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle target) {
                    check(target.getOwner(), target.getName(), target.getDesc());
                }
            }
        }

        private void check(String owner, String name, String descriptor) {
            if (name.equals(CONSTRUCTOR)) {
                boolean delegates = inConstructor && owner.equals(className);
                if (!delegates) {
                    checkCreation(load(owner));
                }
            } else if (isRawWrite(name, descriptor) && CallContext.class.isAssignableFrom(load(owner))) {
                String replacement = name.equals("emit") ? "emit a record that implements Event" : "use a table";
                problems.add(location + ": CallContext." + name
                        + " writes raw bytes, which the schema cannot describe; " + replacement);
            }
        }

        private void checkCreation(Class<?> type) {
            boolean isEvent = Event.class.isAssignableFrom(type);
            if ((isEvent || Reason.class.isAssignableFrom(type))
                    && !contract.codec().types().contains(type)
                    && !otherDeclarers.contains(type.getDeclaringClass())) {
                problems.add(location + ": the " + (isEvent ? "event " : "reason ") + type.getName()
                        + " is not in the schema; declare it as a record directly inside "
                        + contract.getClass().getSimpleName() + " or a class that it extends");
            }
        }
    }

    private static boolean isRawWrite(String name, String descriptor) {
        return name.equals("put")
                || name.equals("delete")
                || (name.equals("emit") && descriptor.startsWith("(Ljava/lang/String;"));
    }

    private Class<?> load(String internalName) {
        try {
            return Class.forName(
                    internalName.replace('/', '.'), false, contract.getClass().getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("it uses " + internalName + ", which is not found", e);
        }
    }
}
