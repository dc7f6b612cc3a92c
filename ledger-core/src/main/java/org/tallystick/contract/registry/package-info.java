/** Built-in registry of active and pending contract versions. */
package org.tallystick.contract.registry;
