package org.tallystick.signers;

import org.tallystick.testkit.architecture.ArchitectureContract;

class SignersArchitectureTest extends ArchitectureContract {}
