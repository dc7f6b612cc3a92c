/** The built-in contract that follows other ledgers as a light client, and lets contracts accept their final events. */
package org.tallystick.bridge;
