package org.tallystick.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.internal.contract.ConfigChanges;

/**
 * Loads the classes of some contracts' packages, and of those below them, a second time: as they might run on another node, with
 * what {@link Elsewhere} changes.
 */
final class ElsewhereLoader extends ClassLoader {
    private static final String ELSEWHERE = Type.getInternalName(Elsewhere.class);

    private static final Map<List<?>, ElsewhereLoader> LOADERS = new ConcurrentHashMap<>();

    private final Set<String> prefixes;

    private ElsewhereLoader(ClassLoader parent, Set<String> prefixes) {
        super(parent);
        this.prefixes = prefixes;
    }

    /**
     * One loader for all contracts, as those that query one another must see the same record classes. If a contract
     * cannot be copied, its packages are left out, and the search begins again with fewer packages.
     */
    static ElsewhereLoader of(List<Contract<?>> contracts) {
        Set<String> prefixes = contracts.stream()
                .map(contract -> contract.getClass().getPackageName() + ".")
                .collect(Collectors.toCollection(HashSet::new));
        ClassLoader parent = contracts.get(0).getClass().getClassLoader();
        while (true) {
            Set<String> copied = Set.copyOf(prefixes);
            ElsewhereLoader loader =
                    LOADERS.computeIfAbsent(List.of(parent, copied), key -> new ElsewhereLoader(parent, copied));
            Optional<Contract<?>> uncopyable = contracts.stream()
                    .filter(contract ->
                            loader.isCopied(contract.getClass().getName()) && loader.copy(contract) == contract)
                    .findFirst();
            if (uncopyable.isEmpty()) {
                return loader;
            }
            prefixes.removeIf(uncopyable.get().getClass().getName()::startsWith);
        }
    }

    /** A contract as it is on another node that has just been opened; the same where it cannot be copied. */
    Contract<?> copy(Contract<?> contract) {
        try {
            return newInstance(loadClass(contract.getClass().getName()), contract);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("the class file of a contract must be on the class path", e);
        } catch (ReflectiveOperationException | IllegalArgumentException | InaccessibleObjectException e) {
            return contract;
        }
    }

    /** On the module path, a copy of a built-in contract could not reach the internal packages of the core. */
    private static boolean isInNamedCore(String name) {
        Module core = Contract.class.getModule();
        int lastDot = name.lastIndexOf('.');
        return core.isNamed() && lastDot > 0 && core.getPackages().contains(name.substring(0, lastDot));
    }

    private boolean isCopied(String name) {
        if (isInNamedCore(name)) {
            return false;
        }
        if (name.equals(ConfigChanges.class.getName())) {
            return true; // part of the governance contract outside its package; it must see the copied records
        }
        return prefixes.stream().anyMatch(name::startsWith) && !name.startsWith(Elsewhere.class.getName());
    }

    /**
     * Makes an instance of the copied class with the original's final fields: its configuration, and no memory of
     * calls.
     */
    private static Contract<?> newInstance(Class<?> other, Contract<?> contract) throws ReflectiveOperationException {
        Constructor<?> constructor = other.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object copy = constructor.newInstance();
        for (Field field : contract.getClass().getDeclaredFields()) {
            boolean own = Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers());
            if (own && !isTable(field)) {
                field.setAccessible(true);
                Field same = other.getDeclaredField(field.getName());
                same.setAccessible(true);
                same.set(copy, field.get(contract));
            }
        }
        return (Contract<?>) copy;
    }

    /** Whether a contract has nothing but tables, so that one copy does for all calls. */
    static boolean remembersNothing(Contract<?> contract) {
        return contract instanceof RecordContract
                && Stream.of(contract.getClass().getDeclaredFields())
                        .allMatch(field -> Modifier.isFinal(field.getModifiers())
                                && (Modifier.isStatic(field.getModifiers()) || isTable(field)));
    }

    private static boolean isTable(Field field) {
        return field.getType() == StateMap.class || field.getType() == StateValue.class;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isCopied(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            ClassReader reader = new ClassReader(in.readAllBytes());
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            reader.accept(new Redirector(writer), 0);
            byte[] changed = writer.toByteArray();
            return defineClass(name, changed, 0, changed.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a method of the JDK returns the time, a clock, or a collection whose order is not specified. */
    private static boolean returnsWhatDiffers(int opcode, String owner, String called) {
        if (owner.startsWith("java/time/")) {
            return called.equals("now") || called.startsWith("system");
        }
        if (owner.equals("java/util/stream/Stream") && called.equals("collect")) {
            return true;
        }
        return owner.startsWith("java/util/") && opcode == Opcodes.INVOKESTATIC && isCollectionFactory(called);
    }

    private static boolean isCollectionFactory(String called) {
        return called.equals("of") || called.equals("copyOf") || called.equals("ofEntries");
    }

    /** Sends what differs from node to node through {@link Elsewhere}. */
    private static final class Redirector extends ClassVisitor {
        private String superclass;

        Redirector(ClassWriter writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public void visit(
                int version, int access, String name, String signature, String superName, String[] interfaces) {
            superclass = superName;
            super.visit(version, access, name, signature, superName, interfaces);
        }

        /** The class to instantiate in place of another. A subclass must go on calling its own superclass's constructor. */
        private String replacementOf(String type) {
            if (type.equals(superclass)) {
                return type;
            }
            return switch (type) {
                case "java/util/HashMap" -> ELSEWHERE + "$ReversedMap";
                case "java/util/HashSet" -> ELSEWHERE + "$ReversedSet";
                default -> type;
            };
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
                @Override
                public void visitTypeInsn(int opcode, String type) {
                    super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? replacementOf(type) : type);
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String type, boolean isInterface) {
                    if (owner.equals("java/util/Date") && called.equals("<init>") && type.equals("()V")) {
                        callElsewhere("now", "()J"); // new Date() becomes new Date(Elsewhere.now())
                        super.visitMethodInsn(opcode, owner, called, "(J)V", isInterface);
                        return;
                    }
                    String target = called.equals("<init>") ? replacementOf(owner) : owner;
                    super.visitMethodInsn(opcode, target, called, type, isInterface);
                    if (owner.equals("java/lang/System") && type.equals("()J")) {
                        callElsewhere("later", "(J)J"); // after currentTimeMillis and nanoTime
                    } else if (returnsWhatDiffers(opcode, owner, called)) {
                        callElsewhere("other", "(Ljava/lang/Object;)Ljava/lang/Object;");
                        super.visitTypeInsn(
                                Opcodes.CHECKCAST, Type.getReturnType(type).getInternalName());
                    }
                }

                private void callElsewhere(String method, String type) {
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, ELSEWHERE, method, type, false);
                }
            };
        }
    }
}
