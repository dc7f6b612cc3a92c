/** The built-in contract that says which versions of contracts are in force, and which come next. */
package org.tallystick.contract.registry;
