package org.tallystick.internal.execution;

import java.util.List;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Says which released code the operator lets this node run. Safe for use by several threads; may block. */
@FunctionalInterface
public interface CodeConsent {
    /**
     * Whether the node may load a version.
     *
     * @param approvers the governors that approved its release, as the state has them
     */
    boolean covers(String name, int version, Hash code, List<AccountId> approvers);
}
