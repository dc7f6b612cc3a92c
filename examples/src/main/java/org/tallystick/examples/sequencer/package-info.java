/** Example of a third-party consensus engine in one class; see {@code docs/extend/writing-an-engine.md}. */
package org.tallystick.examples.sequencer;
