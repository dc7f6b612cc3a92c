package org.tallystick.certificates;

import java.util.Optional;
import org.tallystick.testkit.architecture.ArchitectureContract;

class CertificatesArchitectureTest extends ArchitectureContract {
    @Override
    protected Optional<String> systemAdapter() {
        return Optional.of(RandomBytes.class.getName());
    }
}
