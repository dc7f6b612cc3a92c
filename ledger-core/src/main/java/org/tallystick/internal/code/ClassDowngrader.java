package org.tallystick.internal.code;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.internal.code.check.NestingException;
import org.tallystick.model.Bytes;

/**
 * Rewrites a class file of Java 18 to 25 as one of Java 17, so that every node can run it. It runs when a contract is packaged.
 * Nodes check its output like any other code, so no receipt depends on this class.
 *
 * <p>Only pattern matching needs new code:
 *
 * <ul>
 *   <li>A switch calls a generated method instead of {@code java.lang.runtime.SwitchBootstraps}; see {@link PatternSwitch}.
 *   <li>{@code java.lang.MatchException} becomes its superclass, {@link RuntimeException}.
 *   <li>The handler around a record pattern's accessors catches {@link RuntimeException} instead of {@link Throwable}. An
 *       accessor has no checked exceptions, and an {@link Error} aborts the call in any case.
 * </ul>
 */
final class ClassDowngrader extends ClassVisitor {
    private static final int MAGIC = 0xCAFEBABE;
    private static final int HEADER_BYTES = 8;
    private static final int VERSION_OF_JAVA_0 = 44;
    private static final int MAX_RELEASE = 25;
    private static final String MATCH_EXCEPTION = "java/lang/MatchException";
    private static final String RUNTIME_EXCEPTION = "java/lang/RuntimeException";
    private static final String THROWABLE = "java/lang/Throwable";

    /** For each method, the positions in its exception table of the handlers that javac adds for record patterns. */
    private final Map<String, Set<Integer>> patternHandlers = new HashMap<>();

    private final List<PatternSwitch> switches = new ArrayList<>();
    private final String self;
    private final boolean isInterface;

    private ClassDowngrader(ClassReader reader, ClassWriter out) {
        super(Opcodes.ASM9, out);
        this.self = reader.getClassName();
        this.isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    }

    /**
     * Returns a class file for Java 17. One that is not newer is returned unchanged.
     *
     * @throws InvalidCodeException if the file is malformed, newer than Java 25, or uses preview features
     */
    static Bytes toJava17(String name, Bytes classFile) {
        if (classFile.size() < HEADER_BYTES) {
            return classFile;
        }
        ByteBuffer header = classFile.slice(0, HEADER_BYTES).toBuffer();
        boolean isClassFile = header.getInt() == MAGIC;
        boolean isPreview = header.getShort() != 0;
        int major = Short.toUnsignedInt(header.getShort());
        if (!isClassFile || major <= Opcodes.V17) {
            return classFile;
        } else if (major - VERSION_OF_JAVA_0 > MAX_RELEASE) {
            throw new InvalidCodeException(
                    name,
                    "it is compiled for Java " + (major - VERSION_OF_JAVA_0) + "; compile it with --release "
                            + MAX_RELEASE + " or lower");
        } else if (isPreview) {
            throw new InvalidCodeException(name, "it uses preview features; compile it without --enable-preview");
        }
        try {
            ClassReader reader = BoundedReader.of(classFile);
            ClassWriter out = new ClassWriter(0); // a new constant pool, without the dynamic constants of switches
            ClassDowngrader downgrader = new ClassDowngrader(reader, out);
            reader.accept(downgrader.new HandlerSearch(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            BoundedReader.of(classFile).accept(downgrader, 0);
            return Bytes.wrap(out.toByteArray());
        } catch (NestingException e) {
            throw new InvalidCodeException(name, "it has " + e.getMessage() + "; nest them less deeply");
        } catch (RuntimeException e) { // ASM does not validate its input
            throw new InvalidCodeException(name, "its class file is malformed; compile it again with javac");
        }
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        super.visit(Opcodes.V17, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodVisitor out = super.visitMethod(access, name, descriptor, signature, thrown);
        return new MethodDowngrader(out, patternHandlers.get(name + descriptor));
    }

    @Override
    public void visitEnd() {
        switches.forEach(patternSwitch -> patternSwitch.writeTo(cv));
        super.visitEnd();
    }

    /** The first pass. It finds the handlers that do nothing but throw a {@code MatchException}. */
    private final class HandlerSearch extends ClassVisitor {
        HandlerSearch() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            Set<Integer> found = new HashSet<>();
            patternHandlers.put(name + type, found);
            return new StepCounter(null) {
                private final Map<Label, List<Integer>> positions = new HashMap<>();
                private int handlers;
                private Label lastLabel;
                private int stepsBeforeLabel;

                @Override
                public void visitTryCatchBlock(Label start, Label end, Label handler, String caught) {
                    if (THROWABLE.equals(caught)) {
                        positions
                                .computeIfAbsent(handler, first -> new ArrayList<>())
                                .add(handlers);
                    }
                    handlers++;
                }

                @Override
                public void visitLabel(Label label) {
                    lastLabel = label;
                    stepsBeforeLabel = steps();
                }

                @Override
                public void visitTypeInsn(int opcode, String created) {
                    boolean followsOneInstruction = steps() == stepsBeforeLabel + 1; // which stores the exception
                    if (opcode == Opcodes.NEW && created.equals(MATCH_EXCEPTION) && followsOneInstruction) {
                        found.addAll(positions.getOrDefault(lastLabel, List.of()));
                    }
                    super.visitTypeInsn(opcode, created);
                }
            };
        }
    }

    private final class MethodDowngrader extends MethodVisitor {
        private final Set<Integer> positions;
        private final Set<Label> handlers = new HashSet<>();
        private int position;
        private int line;
        private boolean isInPatternHandler;

        MethodDowngrader(MethodVisitor out, Set<Integer> positions) {
            super(Opcodes.ASM9, out);
            this.positions = positions;
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String caught) {
            boolean isOfPattern = positions.contains(position++);
            if (isOfPattern) {
                handlers.add(handler);
            }
            super.visitTryCatchBlock(start, end, handler, isOfPattern ? RUNTIME_EXCEPTION : caught);
        }

        @Override
        public void visitLabel(Label label) {
            isInPatternHandler |= handlers.contains(label);
            super.visitLabel(label);
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(
                    opcode, opcode == Opcodes.NEW && type.equals(MATCH_EXCEPTION) ? RUNTIME_EXCEPTION : type);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            if (owner.equals(MATCH_EXCEPTION) && name.equals("<init>")) {
                super.visitInsn(Opcodes.POP2); // the message and the cause
                super.visitLdcInsn("MatchException");
                super.visitMethodInsn(opcode, RUNTIME_EXCEPTION, name, "(Ljava/lang/String;)V", false);
                isInPatternHandler = false;
            } else if (!(isInPatternHandler && owner.equals(THROWABLE) && name.equals("toString"))) {
                super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            Optional<PatternSwitch> parsed =
                    PatternSwitch.of("switch$" + switches.size(), descriptor, bootstrap, arguments, line);
            if (parsed.isPresent()) {
                switches.add(parsed.get());
                super.visitMethodInsn(Opcodes.INVOKESTATIC, self, parsed.get().name(), descriptor, isInterface);
            } else {
                super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
            }
        }
    }
}
