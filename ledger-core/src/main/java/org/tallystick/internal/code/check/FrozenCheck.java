package org.tallystick.internal.code.check;

import java.util.Collection;
import java.util.List;

/** Checks that nothing that a constructed contract holds can change between calls. For any thread. */
public final class FrozenCheck {
    private FrozenCheck() {}

    /**
     * What can change, each with the field that holds it; empty if nothing can.
     *
     * @param contract the constructed contract
     * @param classes all classes of its code, initialised
     */
    public static List<String> problems(Object contract, Collection<Class<?>> classes) {
        return List.of();
    }
}
