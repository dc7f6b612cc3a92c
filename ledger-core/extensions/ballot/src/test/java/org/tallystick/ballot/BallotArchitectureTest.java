package org.tallystick.ballot;

import org.tallystick.testkit.architecture.ArchitectureContract;

class BallotArchitectureTest extends ArchitectureContract {}
