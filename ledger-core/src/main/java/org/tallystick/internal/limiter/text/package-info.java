/**
 * Substitutes for the JDK's members for text, patterns, parsing, large numbers, encodings and logging, which the allow list names.
 *
 * <p>A public member has the name and meaning of the one that it replaces, and requires an active execution limiter. It gives
 * plain Java's result, or aborts the call. Results and charges are part of the protocol.
 */
package org.tallystick.internal.limiter.text;
