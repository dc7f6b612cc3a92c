package org.tallystick.relay;

import org.tallystick.testkit.architecture.PluginArchitectureContract;

class RelayArchitectureTest extends PluginArchitectureContract {}
