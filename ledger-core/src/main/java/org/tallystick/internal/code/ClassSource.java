package org.tallystick.internal.code;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Supplies class files to the packager. */
@FunctionalInterface
interface ClassSource {
    /**
     * Looks up a class file by binary name; empty if not found.
     *
     * @throws InvalidCodeException if it is unreadable or exceeds the maximum contract size
     */
    Optional<Bytes> find(String name);

    /** Reads class files from a class loader. They are accessible as resources even in named modules. */
    static ClassSource of(ClassLoader loader) {
        return name -> {
            try (InputStream in = loader.getResourceAsStream(ClassNames.internal(name) + ".class")) {
                if (in == null) {
                    return Optional.empty();
                }
                byte[] classFile = in.readNBytes(ContractCode.MAX_BYTES + 1);
                if (classFile.length > ContractCode.MAX_BYTES) {
                    throw tooLarge(name);
                }
                return Optional.of(Bytes.wrap(classFile));
            } catch (IOException e) {
                throw new InvalidCodeException(name, "its class file cannot be read: " + e.getMessage());
            }
        };
    }

    static InvalidCodeException tooLarge(String name) {
        return new InvalidCodeException(name, "its class file has more than " + ContractCode.MAX_BYTES + " bytes");
    }
}
