package org.tallystick.internal.code;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Where the packager finds class files. */
@FunctionalInterface
interface ClassSource {
    /**
     * The class file with a binary name, or empty if there is none.
     *
     * @throws InvalidCodeException when it cannot be read, or is larger than any contract
     */
    Optional<Bytes> find(String name);

    /** Reads what a class loader offers. Class files are open to all, also in a named module. */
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
