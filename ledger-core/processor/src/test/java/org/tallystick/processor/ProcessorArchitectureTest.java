package org.tallystick.processor;

import org.tallystick.testkit.architecture.ArchitectureContract;

class ProcessorArchitectureTest extends ArchitectureContract {}
