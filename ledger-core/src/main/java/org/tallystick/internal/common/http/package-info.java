/** HTTP client for untrusted servers. */
package org.tallystick.internal.common.http;
