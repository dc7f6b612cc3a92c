/** Writes the directories of new nodes. Not API. */
package org.tallystick.node.internal.setup;
