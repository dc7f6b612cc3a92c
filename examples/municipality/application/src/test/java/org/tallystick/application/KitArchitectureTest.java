package org.tallystick.application;

import java.util.Optional;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.testkit.architecture.ArchitectureContract;

/** Applies the rules for library modules here. */
class KitArchitectureTest extends ArchitectureContract {
    @Override
    protected Optional<String> systemAdapter() {
        return Optional.of(SystemAdapter.class.getName());
    }
}
