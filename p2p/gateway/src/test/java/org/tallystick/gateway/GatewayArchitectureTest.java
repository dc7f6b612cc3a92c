package org.tallystick.gateway;

import org.tallystick.testkit.architecture.ArchitectureContract;

class GatewayArchitectureTest extends ArchitectureContract {}
