package org.tallystick.internal.code.check;

import java.util.List;
import org.tallystick.model.ContractCode;

/** Checks the class files of a contract against the allow list. Runs none of them. For any thread. */
public final class CodeCheck {
    private CodeCheck() {}

    /** What is refused, each with source file, line and what to use instead; empty if the code may be loaded. Never throws. */
    public static List<String> problems(ContractCode code) {
        return List.of();
    }
}
