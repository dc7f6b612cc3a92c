package org.tallystick.internal.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.tallystick.contract.Contract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Classes of the package {@code shop} that a test has compiled, so that it can have several of one name. */
record Compiled(SortedMap<String, Bytes> entries) {
    private static final String HEAD =
            "package shop; import java.util.*; import org.tallystick.contract.*; import org.tallystick.model.*; ";
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES = files();

    private static StandardJavaFileManager files() {
        try {
            StandardJavaFileManager files = COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
            URI core = Contract.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI();
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of(Path.of(core)));
            return files;
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Compiles one file, {@code Shop.java}, whose classes are not public. */
    static synchronized Compiled of(String source) {
        SortedMap<String, Bytes> entries = new TreeMap<>();
        JavaFileObject file = new SimpleJavaFileObject(URI.create("text:///Shop.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreErrors) {
                return HEAD + source;
            }
        };
        JavaFileManager inMemory = new ForwardingJavaFileManager<>(FILES) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
                return output(name.replace('.', '/') + ".class", entries);
            }
        };
        StringWriter messages = new StringWriter();
        List<String> options = List.of("-g", "-proc:none", "-source", "17", "-target", "17");
        if (!COMPILER.getTask(messages, inMemory, null, options, null, List.of(file))
                .call()) {
            throw new AssertionError(messages.toString());
        }
        return new Compiled(entries);
    }

    private static JavaFileObject output(String path, Map<String, Bytes> entries) {
        return new SimpleJavaFileObject(URI.create("bytes:///" + path), JavaFileObject.Kind.CLASS) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        entries.put(path, Bytes.wrap(toByteArray()));
                    }
                };
            }
        };
    }

    /** The code of one of its contracts, by its simple name. */
    ContractCode code(String name) {
        return CodePackager.ofJar(ContractJar.read(jar()), name, Optional.empty());
    }

    Bytes jar() {
        return zip(entries);
    }

    static Bytes zip(Map<String, Bytes> entries) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, Bytes> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().toArray());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(bytes.toByteArray());
    }
}
