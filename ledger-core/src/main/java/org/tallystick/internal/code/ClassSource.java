package org.tallystick.internal.code;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Supplies class files to the packager. */
@FunctionalInterface
public interface ClassSource {
    /**
     * Looks up a class file by binary name; empty if not found.
     *
     * @throws InvalidCodeException if it is unreadable or exceeds the maximum contract size
     */
    Optional<Bytes> find(String name);

    /** Whether a class is known to be compiled from the author's sources. Affects only where findings are reported. */
    default boolean isInProject(String name) {
        return false;
    }

    /** Reads class files from a class loader. They are accessible as resources even in named modules. */
    static ClassSource of(ClassLoader loader) {
        return new ClassSource() {
            @Override
            public Optional<Bytes> find(String name) {
                try (InputStream in = loader.getResourceAsStream(ClassNames.internal(name) + ".class")) {
                    return in == null ? Optional.empty() : Optional.of(read(name, in));
                } catch (IOException e) {
                    throw new InvalidCodeException(name, "its class file cannot be read: " + e.getMessage());
                }
            }

            @Override
            public boolean isInProject(String name) {
                URL location = loader.getResource(ClassNames.internal(name) + ".class");
                return location != null && location.getProtocol().equals("file"); // libraries are in jars
            }
        };
    }

    /** Reads a class file, or throws {@link InvalidCodeException} if it exceeds the maximum contract size. */
    static Bytes read(String name, InputStream in) throws IOException {
        byte[] classFile = in.readNBytes(ContractCode.MAX_BYTES + 1);
        if (classFile.length > ContractCode.MAX_BYTES) {
            throw tooLarge(name);
        }
        return Bytes.wrap(classFile);
    }

    static InvalidCodeException tooLarge(String name) {
        return new InvalidCodeException(name, "its class file has more than " + ContractCode.MAX_BYTES + " bytes");
    }
}
