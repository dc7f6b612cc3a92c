/** Internal implementation of anchoring. No compatibility guarantees. */
package org.tallystick.anchor.internal;
