package org.tallystick.internal.execution;

import java.util.List;
import org.tallystick.model.AccountId;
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
}
