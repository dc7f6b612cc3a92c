/**
 * Shared parts of the fork-choice engines: block tree, block exchange, block journal, and finality by depth. {@code poa} and
 * {@code pow} plug in their rules and block producers. Internal to this module; a custom engine may follow the same design.
 */
package org.tallystick.consensus.internal.forkchoice;
