package org.tallystick.internal.code;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.internal.code.check.CodeCheck;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Finds the library's records that contract code uses although a ledger's protocol lacks them. Runs no code. */
public final class ProtocolNeeds {
    private ProtocolNeeds() {}

    /** Describes each such record, with the remedy. The code must have passed the code check. */
    public static List<String> problems(ContractCode code, int protocol) {
        return code.classes().entrySet().stream()
                .flatMap(file -> usedBy(file.getKey(), file.getValue()))
                .distinct()
                .filter(used -> firstProtocol(used) > protocol)
                .map(used -> used + " needs protocol " + firstProtocol(used) + ", and the ledger has " + protocol
                        + "; first run: tallystick propose protocol " + firstProtocol(used))
                .toList();
    }

    /** The JVM ignores a malformed generic signature, so one must not stop the review. */
    private static Stream<String> usedBy(String name, Bytes classFile) {
        try {
            return ClassReferences.of(name, classFile).used().stream();
        } catch (InvalidCodeException e) {
            return Stream.empty();
        }
    }

    private static int firstProtocol(String className) {
        return CodeCheck.firstProtocol(ClassNames.internal(className));
    }
}
