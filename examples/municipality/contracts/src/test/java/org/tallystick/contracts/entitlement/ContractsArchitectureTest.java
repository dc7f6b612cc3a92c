package org.tallystick.contracts.entitlement;

import org.tallystick.testkit.architecture.PluginArchitectureContract;

/** Applies the rules for library modules here. */
class ContractsArchitectureTest extends PluginArchitectureContract {}
