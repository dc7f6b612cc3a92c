package org.tallystick.client;

import org.tallystick.testkit.architecture.ArchitectureContract;

class ClientArchitectureTest extends ArchitectureContract {}
