/** A contract whose calls have personal data that can be erased. */
package org.tallystick.examples.claims;
