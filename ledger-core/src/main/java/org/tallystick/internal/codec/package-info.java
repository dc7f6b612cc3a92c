/** The encodings that only nodes read and write, and a strict reader of JSON. */
package org.tallystick.internal.codec;
