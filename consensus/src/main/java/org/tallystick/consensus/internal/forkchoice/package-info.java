/**
 * The common parts of fork-choice engines: the block tree, exchange of blocks, a journal of own blocks, and finality by
 * depth. {@code poa} and {@code pow} put their rules and their way of making blocks into it. Not for use from outside this
 * module; an engine of your own may copy the idea.
 */
package org.tallystick.consensus.internal.forkchoice;
