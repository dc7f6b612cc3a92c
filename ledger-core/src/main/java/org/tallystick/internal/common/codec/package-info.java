/** Node-internal encodings and a strict JSON parser. */
package org.tallystick.internal.common.codec;
