package org.tallystick.node.cli;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.tallystick.contract.Contract;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Finds the contracts in the jars of a directory: their public classes that implement {@link Contract}. */
final class ContractJars {
    /** The tag of a class in a constant pool (JVM specification, section 4.4). */
    private static final int CONSTANT_CLASS = 7;

    /** No class has a hyphen in its name; this leaves out module-info, package-info and all below META-INF. */
    private static final String CLASS_FILE = "[^-]+\\.class";

    private final Map<String, byte[]> classes = new TreeMap<>();
    private final Map<String, Path> origins = new HashMap<>();

    private ContractJars() {}

    /** All jars share one class loader, as contracts ask one another with their classes. It lasts as long as the process. */
    static List<Contract<?>> load(NodeSettings settings) throws IOException {
        Path directory = settings.path(Setting.CONTRACTS);
        boolean isExpected = settings.given().containsKey(Setting.CONTRACTS) || Files.isSymbolicLink(directory);
        if (isExpected && !Files.isDirectory(directory)) {
            throw settings.wrong(Setting.CONTRACTS, "there is no directory " + directory);
        }
        ContractJars jars = new ContractJars();
        List<URL> urls = new ArrayList<>();
        for (Path jar : jarsIn(directory)) {
            jars.read(jar);
            urls.add(jar.toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), Contract.class.getClassLoader());
        return jars.classes.keySet().stream()
                .<Contract<?>>flatMap(name -> jars.contract(name, loader).stream())
                .toList();
    }

    private static List<Path> jarsIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private void read(Path file) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.getName().matches(CLASS_FILE)) {
                    continue;
                }
                String name = entry.getName().replace(".class", "");
                byte[] code = jar.getInputStream(entry).readAllBytes();
                byte[] earlier = classes.putIfAbsent(name, code);
                if (earlier != null && !Arrays.equals(code, earlier)) {
                    throw Exit.CONTRACTS.because(file + " and " + origins.get(name) + " have different classes " + name
                            + "; give each version its own class name");
                }
                origins.put(name, file);
            }
        } catch (IOException e) {
            throw Exit.CONTRACTS.because(file + " is not a readable jar; copy it again");
        }
    }

    private Optional<Contract<?>> contract(String name, ClassLoader loader) {
        try {
            requireComplete(name, loader);
            Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
            boolean canBeMade = Modifier.isPublic(type.getModifiers()) && !Modifier.isAbstract(type.getModifiers());
            if (!canBeMade || !Contract.class.isAssignableFrom(type)) {
                return Optional.empty();
            }
            Contract<?> contract = (Contract<?>) type.getConstructor().newInstance();
            contract.ref(); // checks its records
            return Optional.of(contract);
        } catch (ReflectiveOperationException | LinkageError | IllegalArgumentException e) {
            Object reason = e instanceof NoSuchMethodException
                    ? "it needs a public constructor without parameters"
                    : Objects.requireNonNullElse(e.getCause(), e);
            throw Exit.CONTRACTS.because(name + " of " + origins.get(name) + " cannot be used: " + reason);
        }
    }

    /** Checks that all classes that a class names exist. The JVM would notice a missing one only when a block needs it. */
    private void requireComplete(String name, ClassLoader loader) {
        for (String used : classesNamedIn(classes.get(name))) {
            if (loader.getResource(used + ".class") == null) {
                throw Exit.CONTRACTS.because(origins.get(name) + " lacks the class " + used.replace('/', '.')
                        + "; put the jar that has it beside it");
            }
        }
    }

    /** The classes in the constant pool of a class file; for an array, the class of its elements. */
    private static List<String> classesNamedIn(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        char[] buffer = new char[reader.getMaxStringLength()];
        List<String> names = new ArrayList<>();
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i); // just after the tag; 0 for the second slot of a long or double
            if (offset > 0 && reader.readByte(offset - 1) == CONSTANT_CLASS) {
                String name = reader.readUTF8(offset, buffer).replaceAll("^\\[+L|;$", "");
                boolean isArrayOfPrimitives = name.startsWith("[");
                if (!isArrayOfPrimitives) {
                    names.add(name);
                }
            }
        }
        return names;
    }
}
