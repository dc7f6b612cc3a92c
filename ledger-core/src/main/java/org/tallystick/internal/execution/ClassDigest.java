package org.tallystick.internal.execution;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.crypto.Sha256;

/**
 * A hash of the fields and instructions of a class, without what compilers choose freely: debug information, the order of
 * constants and members, the names of lambdas, the tables behind a switch over an enum, and some equivalent instructions.
 */
final class ClassDigest extends ClassVisitor {

    private static final Set<String> OF_OBJECT = Set.of(
            "toString()Ljava/lang/String;",
            "hashCode()I",
            "equals(Ljava/lang/Object;)Z",
            "getClass()Ljava/lang/Class;");
    private static final int MEANING =
            Opcodes.ACC_PUBLIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED | Opcodes.ACC_STATIC;

    private final String name;
    private final Function<String, byte[]> files;
    private final Consumer<String> used;
    private final List<String> parts = new ArrayList<>();
    private final List<String> constants = new ArrayList<>();
    private final Map<String, Code> methods = new TreeMap<>();

    private ClassDigest(String name, Function<String, byte[]> files, Consumer<String> used) {
        super(Opcodes.ASM9);
        this.name = name;
        this.files = files;
        this.used = used;
    }

    /**
     * @param files gives the class file of an internal name
     * @param used receives the classes that this one refers to
     */
    static String of(String name, Function<String, byte[]> files, Consumer<String> used) {
        ClassDigest digest = new ClassDigest(name, files, used).read();
        digest.methods.forEach((signature, code) -> {
            if (!code.isLambda) {
                digest.parts.add(signature + code.hash());
            }
        });
        return hash(digest.parts.stream().sorted());
    }

    private static String hash(Stream<String> texts) {
        CanonicalWriter out = new CanonicalWriter(1024);
        texts.forEach(text -> text.chars().forEach(out.u32(text.length())::u16));
        return Sha256.hash(out.toArray()).toString();
    }

    private ClassDigest read() {
        byte[] file = files.apply(name);
        file[7] = (byte)
                Math.min(file[7], Opcodes.V17); // ASM refuses versions after its own, whose instructions are the same
        new ClassReader(file).accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return this;
    }

    private String type(String internalName) {
        return types(Type.getObjectType(internalName).getDescriptor());
    }

    private String types(String descriptor) {
        SignatureVisitor classes = new SignatureVisitor(Opcodes.ASM9) {
            @Override
            public void visitClassType(String type) {
                used.accept(type);
            }
        };
        if (descriptor.startsWith("(")) {
            new SignatureReader(descriptor).accept(classes);
        } else {
            new SignatureReader(descriptor).acceptType(classes);
        }
        return descriptor;
    }

    @Override
    public void visit(int version, int access, String own, String signature, String parent, String[] interfaces) {
        parts.add(type(parent) + Stream.of(interfaces).map(this::type).sorted().toList());
    }

    @Override
    public void visitPermittedSubclass(String subclass) {
        parts.add("permits " + type(subclass));
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        if (descriptor.equals(Type.getDescriptor(AlwaysPossible.class))) {
            parts.add(descriptor);
        }
        return null;
    }

    @Override
    public FieldVisitor visitField(int access, String field, String descriptor, String signature, Object value) {
        parts.add((access & MEANING) + " " + field + " " + types(signature == null ? descriptor : signature) + value);
        if ((access & Opcodes.ACC_ENUM) != 0) {
            constants.add(field);
        }
        return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] thrown) {
        Code code = new Code((access & Opcodes.ACC_SYNTHETIC) != 0 && method.startsWith("lambda$"));
        code.add(access & MEANING, types(descriptor));
        methods.put(method + descriptor, code);
        return code;
    }

    /** The instructions of a method, each a list of its opcode and operands. */
    private final class Code extends MethodVisitor {
        private final boolean isLambda;
        private final List<List<?>> steps = new ArrayList<>();
        private final Map<Label, Integer> places = new HashMap<>();
        private final Deque<Map<Object, Object>> switchMaps = new ArrayDeque<>();
        private Map<Object, Object> cases = Map.of(); // what the keys of the next switch stand for

        Code(boolean isLambda) {
            super(Opcodes.ASM9);
            this.isLambda = isLambda;
        }

        String hash() {
            return ClassDigest.hash(steps.stream()
                    .flatMap(step -> Stream.concat(
                            Stream.of("" + step.size()), step.stream().map(this::text))));
        }

        private String text(Object operand) {
            if (operand instanceof Handle handle) {
                Code target = handle.getOwner().equals(name) ? methods.get(handle.getName() + handle.getDesc()) : null;
                return target != null && target.isLambda
                        ? target.hash()
                        : member(handle.getOwner(), handle.getName(), handle.getDesc());
            } else if (operand instanceof Type type) {
                return types(type.getDescriptor());
            }
            return operand instanceof Label label
                    ? "@" + places.get(label)
                    : operand.getClass().getSimpleName() + operand;
        }

        private String member(String owner, String member, String descriptor) {
            return (OF_OBJECT.contains(member + descriptor) ? "" : type(owner)) + member + types(descriptor);
        }

        private void add(Object... step) {
            steps.add(List.of(step));
        }

        /** The enum whose ordinal the last instruction has taken. */
        private Optional<String> ordinalOf() {
            List<?> step = steps.get(steps.size() - 1);
            return step.get(0).equals("ordinal") ? Optional.of((String) step.get(1)) : Optional.empty();
        }

        @Override
        public void visitLabel(Label label) {
            places.put(label, steps.size());
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
                visitLdcInsn(opcode - Opcodes.ICONST_0);
            } else if (opcode == Opcodes.IALOAD
                    && !switchMaps.isEmpty()
                    && ordinalOf().isPresent()) {
                cases = switchMaps.pop();
            } else {
                add(opcode);
            }
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            add(opcode == Opcodes.NEWARRAY ? opcode : Opcodes.LDC, operand);
        }

        @Override
        public void visitLdcInsn(Object value) {
            add(Opcodes.LDC, value);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            add(opcode, variable);
        }

        @Override
        public void visitIincInsn(int variable, int increment) {
            add(Opcodes.IINC, variable, increment);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            add(opcode, type(type));
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            add(Opcodes.MULTIANEWARRAY, types(descriptor), dimensions);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
            if (field.startsWith("$SwitchMap$") && !owner.equals(name)) {
                switchMaps.push(switchMap(owner, field));
            } else {
                add(opcode, field, type(owner), types(descriptor));
            }
        }

        /** Reads the statements {@code map[CONSTANT.ordinal()] = key} of the class that javac has made for them. */
        private Map<Object, Object> switchMap(String owner, String field) {
            List<List<?>> filling =
                    new ClassDigest(owner, files, other -> {}).read().methods.get("<clinit>()V").steps;
            Map<Object, Object> names = new HashMap<>();
            for (int i = 2; i < filling.size(); i++) {
                if (filling.get(i).get(0).equals("ordinal")
                        && filling.get(i - 2).contains(field)) {
                    names.put(filling.get(i + 1).get(1), filling.get(i - 1).get(1));
                }
            }
            return names;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean isInterface) {
            String called = member(owner, method, descriptor);
            if (opcode == Opcodes.INVOKEVIRTUAL && (method + descriptor).equals("ordinal()I")) {
                add("ordinal", owner);
            } else if (!called.equals("Ljava/lang/String;valueOf(Ljava/lang/Object;)Ljava/lang/String;")) {
                // javac 19 began to put that before a concatenation, and javac 18 to call Object's methods on
                // interfaces
                add(opcode == Opcodes.INVOKEINTERFACE ? Opcodes.INVOKEVIRTUAL : opcode, called);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String method, String descriptor, Handle bootstrap, Object... arguments) {
            boolean concatenates = bootstrap.getName().equals("makeConcatWithConstants");
            add(
                    Opcodes.INVOKEDYNAMIC,
                    method,
                    bootstrap,
                    concatenates ? descriptor.replaceAll("L[^;]+;", "L") : types(descriptor),
                    arguments.length);
            Stream.of(arguments).forEach(this::visitLdcInsn);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            add(opcode, label);
        }

        @Override
        public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
            visitLookupSwitchInsn(otherwise, IntStream.rangeClosed(min, max).toArray(), labels);
        }

        @Override
        public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
            List<String> byOrdinal = ordinalOf()
                    .filter(type -> cases.isEmpty())
                    .map(type -> new ClassDigest(type, files, other -> {}).read().constants)
                    .orElse(List.of());
            SortedMap<String, Label> targets = new TreeMap<>();
            for (int i = 0; i < keys.length; i++) {
                boolean named = keys[i] >= 0 && keys[i] < byOrdinal.size();
                targets.put(
                        named
                                ? byOrdinal.get(keys[i])
                                : cases.getOrDefault(keys[i], keys[i]).toString(),
                        labels[i]);
            }
            cases = Map.of();
            targets.values().removeIf(otherwise::equals);
            targets.forEach((key, label) -> add("case", key, label));
            add(Opcodes.LOOKUPSWITCH, otherwise);
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            add("catch", start, end, handler, type == null ? "" : type(type));
        }
    }
}
