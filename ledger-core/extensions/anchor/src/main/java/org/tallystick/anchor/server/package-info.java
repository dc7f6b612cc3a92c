/**
 * Anchoring in a server: the route for a gateway, and the settings for a node. Using this package needs {@code tallystick-gateway}
 * or {@code tallystick-node}, which the rest of the module does not.
 */
@NullMarked
package org.tallystick.anchor.server;

import org.jspecify.annotations.NullMarked;
