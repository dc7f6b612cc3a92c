package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/** The sources in {@code code-samples}, compiled once by the javac of the JDK that runs the tests. */
final class Samples {
    private static final List<String> NAMES =
            List.of("Ordinary", "Work", "Identity", "Host", "Callbacks", "Detours", "Fields", "Holders");
    private static final SortedMap<String, Bytes> CLASSES = compile();

    private Samples() {}

    static String source(String name) {
        try (InputStream in = Samples.class.getResourceAsStream("/code-samples/" + name + ".txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A sample's class with all that are nested in it. */
    static ContractCode code(String name) {
        String main = "sample." + name;
        return code(main, CLASSES.subMap(main, main + "%"));
    }

    static ContractCode code(String mainClass, Map<String, Bytes> classes) {
        return new ContractCode(
                new ContractId("sample"), 1, Bytes.EMPTY, mainClass, Bytes.EMPTY, new TreeMap<>(classes));
    }

    /** A new class loader for the samples, which neither checks nor instruments them. */
    static ClassLoader loader() {
        return new ClassLoader(Samples.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (!CLASSES.containsKey(name)) {
                    throw new ClassNotFoundException(name);
                }
                byte[] file = CLASSES.get(name).toArray();
                return defineClass(name, file, 0, file.length);
            }
        };
    }

    private static SortedMap<String, Bytes> compile() {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        SortedMap<String, Bytes> classes = new TreeMap<>();
        StringWriter messages = new StringWriter();
        URI library = URI.create(ContractCode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString());
        List<String> options =
                List.of("--release", "17", "-proc:none", "-cp", Path.of(library).toString());
        List<JavaFileObject> sources = NAMES.stream().map(Samples::sourceFile).toList();
        try (JavaFileManager files = writingTo(classes, javac.getStandardFileManager(null, null, null))) {
            boolean compiled =
                    javac.getTask(messages, files, null, options, null, sources).call();
            assertThat(compiled).as(messages.toString()).isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return classes;
    }

    private static JavaFileObject sourceFile(String name) {
        return new SimpleJavaFileObject(URI.create("sample:/" + name + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source(name);
            }
        };
    }

    private static JavaFileManager writingTo(Map<String, Bytes> classes, JavaFileManager standard) {
        return new ForwardingJavaFileManager<>(standard) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject source) {
                return new SimpleJavaFileObject(URI.create("sample:/" + name), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        return new ByteArrayOutputStream() {
                            @Override
                            public void close() {
                                classes.put(name, Bytes.copyOf(toByteArray()));
                            }
                        };
                    }
                };
            }
        };
    }
}
