package org.tallystick.node.cli;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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
    private static final int CONSTANT_CLASS = 7;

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
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                jars.read(jar);
                urls.add(jar.toUri().toURL());
            }
        }
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), Contract.class.getClassLoader());
        return jars.classes.keySet().stream()
                .<Contract<?>>flatMap(name -> jars.contract(name, loader).stream())
                .toList();
    }

    private void read(Path file) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : jar.stream()
                    .filter(candidate -> candidate.getName().matches("[^-]+\\.class"))
                    .toList()) {
                String name = entry.getName().replace(".class", "");
                byte[] code = jar.getInputStream(entry).readAllBytes();
                if (!Arrays.equals(code, classes.computeIfAbsent(name, unused -> code))) {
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
            if (!Contract.class.isAssignableFrom(type)
                    || Modifier.isAbstract(type.getModifiers())
                    || !Modifier.isPublic(type.getModifiers())) {
                return Optional.empty();
            }
            Contract<?> contract = (Contract<?>) type.getConstructor().newInstance();
            contract.ref(); // checks its records
            return Optional.of(contract);
        } catch (ReflectiveOperationException | LinkageError | IllegalArgumentException e) {
            throw Exit.CONTRACTS.because(name + " of " + origins.get(name) + " cannot be used: "
                    + (e instanceof NoSuchMethodException
                            ? "it needs a public constructor without parameters"
                            : Objects.requireNonNullElse(e.getCause(), e)));
        }
    }

    /** Java would miss a class only when a block needs it. */
    private void requireComplete(String name, ClassLoader loader) {
        ClassReader reader = new ClassReader(classes.get(name));
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            String used = at > 0 && reader.readByte(at - 1) == CONSTANT_CLASS
                    ? reader.readUTF8(at, buffer).replaceAll("^\\[+L|;$", "")
                    : "[";
            if (!used.startsWith("[") && loader.getResource(used + ".class") == null) {
                throw Exit.CONTRACTS.because(origins.get(name) + " lacks the class " + used.replace('/', '.')
                        + "; put the jar that has it beside it");
            }
        }
    }
}
