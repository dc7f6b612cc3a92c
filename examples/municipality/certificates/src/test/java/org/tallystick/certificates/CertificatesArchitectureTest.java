package org.tallystick.certificates;

import org.tallystick.testkit.architecture.ArchitectureContract;

class CertificatesArchitectureTest extends ArchitectureContract {}
