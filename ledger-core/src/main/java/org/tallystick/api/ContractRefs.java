package org.tallystick.api;

import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.model.ContractRef;

/** Packages smart contracts for a genesis or a release. Thread-safe. */
public final class ContractRefs {
    private ContractRefs() {}

    /**
     * Returns a contract's genesis entry, with its code unless it is built in. Blocks while it reads and checks the class
     * files. A different compiler, or an edit that moves a line, changes the code and thus the chain id, so save the genesis to
     * a file.
     *
     * @throws IllegalArgumentException if the classes fail the code check; lists each problem with its line
     */
    public static ContractRef of(Contract<?> contract) {
        return contract instanceof RecordContract records && isBuiltIn(records)
                ? records.codec().ref()
                : ContractRef.of(CodePackager.of(contract));
    }

    private static boolean isBuiltIn(RecordContract contract) {
        String home = contract.getClass().getPackageName();
        return ReleaseRules.isBuiltIn(contract.id().name())
                && (home.startsWith(Contract.class.getPackageName()) || home.equals("org.tallystick.bridge"));
    }
}
