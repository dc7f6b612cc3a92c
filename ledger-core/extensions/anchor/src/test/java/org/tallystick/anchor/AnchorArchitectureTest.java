package org.tallystick.anchor;

import org.tallystick.testkit.architecture.ArchitectureContract;

class AnchorArchitectureTest extends ArchitectureContract {}
