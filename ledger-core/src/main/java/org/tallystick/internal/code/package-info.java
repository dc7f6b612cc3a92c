/** Packaging, loading and instrumentation of on-chain contract code. */
package org.tallystick.internal.code;
