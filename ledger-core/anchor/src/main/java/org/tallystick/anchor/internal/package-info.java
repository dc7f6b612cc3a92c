/** The parts behind the API of anchors. Nothing in here is promised to stay. */
package org.tallystick.anchor.internal;
