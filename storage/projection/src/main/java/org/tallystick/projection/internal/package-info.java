/** What the projection shares with other modules of the library. Not part of the API. */
package org.tallystick.projection.internal;
