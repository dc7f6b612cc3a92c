package org.tallystick.projection;

import org.tallystick.testkit.architecture.ArchitectureContract;

class ProjectionArchitectureTest extends ArchitectureContract {}
