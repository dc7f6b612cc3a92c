package org.tallystick.internal.execution;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/** Policy that decides which released code the operator allows this node to run. Thread-safe; may block. */
@FunctionalInterface
public interface CodeConsent {
    /**
     * Whether the node may load a version.
     *
     * @param approvers the governors that approved its release, as recorded in the state
     */
    boolean covers(String name, int version, Hash code, List<AccountId> approvers);

    /** Records the versions that are active in a verified final state. Consent to one of them then covers its predecessors. */
    default void learnActiveVersions(StateReads state) {}

    /** Returns the {@linkplain #learnActiveVersions learned} version that has replaced the given one, if any. */
    default Optional<ActiveVersion> successorOf(ActiveVersion version) {
        return Optional.empty();
    }

    /** Returns the code of a learned version, which the operator can then review before the node has reached its release. */
    default Optional<ContractCode> learnedCode(Hash code) {
        return Optional.empty();
    }
}
