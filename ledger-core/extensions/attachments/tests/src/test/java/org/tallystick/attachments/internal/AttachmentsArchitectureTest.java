package org.tallystick.attachments.internal;

import org.tallystick.testkit.architecture.PluginArchitectureContract;

class AttachmentsArchitectureTest extends PluginArchitectureContract {}
