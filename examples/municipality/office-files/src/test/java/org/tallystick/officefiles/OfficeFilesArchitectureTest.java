package org.tallystick.officefiles;

import org.tallystick.testkit.architecture.ArchitectureContract;

/** Applies the rules for library modules here. */
class OfficeFilesArchitectureTest extends ArchitectureContract {}
