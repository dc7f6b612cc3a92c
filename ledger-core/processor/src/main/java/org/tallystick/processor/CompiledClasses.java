package org.tallystick.processor;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.PackageElement;
import javax.tools.Diagnostic;
import javax.tools.FileObject;
import javax.tools.StandardLocation;
import org.tallystick.internal.code.ClassSource;
import org.tallystick.model.Bytes;

/** The class files that a compilation has written, and those on its class path and module path. */
final class CompiledClasses implements ClassSource {
    private final ProcessingEnvironment environment;

    CompiledClasses(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Optional<Bytes> find(String name) {
        return read(StandardLocation.CLASS_OUTPUT, "", name)
                .or(() -> read(StandardLocation.CLASS_PATH, "", name))
                .or(() -> moduleOf(name).flatMap(module -> read(StandardLocation.MODULE_PATH, module + "/", name)));
    }

    @Override
    public boolean isInProject(String name) {
        return read(StandardLocation.CLASS_OUTPUT, "", name).isPresent();
    }

    private Optional<String> moduleOf(String name) {
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        for (PackageElement found : environment.getElementUtils().getAllPackageElements(packageName)) {
            ModuleElement module = environment.getElementUtils().getModuleOf(found);
            if (module != null && !module.isUnnamed()) {
                return Optional.of(module.getQualifiedName().toString());
            }
        }
        return Optional.empty();
    }

    private Optional<Bytes> read(StandardLocation location, String modulePrefix, String name) {
        try (InputStream in = file(location, modulePrefix, name).openInputStream()) {
            return Optional.of(ClassSource.read(name, in));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private FileObject file(StandardLocation location, String modulePrefix, String name) throws IOException {
        return environment.getFiler().getResource(location, modulePrefix, name.replace('.', '/') + ".class");
    }

    /** Deletes a class file that this compilation has written. The Filer's own file objects are read-only. */
    void delete(String name) {
        try {
            Files.deleteIfExists(
                    Path.of(file(StandardLocation.CLASS_OUTPUT, "", name).toUri()));
        } catch (IOException | RuntimeException e) {
            environment
                    .getMessager()
                    .printMessage(Diagnostic.Kind.WARNING, "Cannot delete the class " + name + ": " + e);
        }
    }
}
