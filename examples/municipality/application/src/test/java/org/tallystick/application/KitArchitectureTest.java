package org.tallystick.application;

import org.tallystick.testkit.architecture.ArchitectureContract;

/** Applies the rules for library modules here. */
class KitArchitectureTest extends ArchitectureContract {}
