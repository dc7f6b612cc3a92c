/** Requests to HTTP servers that may be hostile. */
package org.tallystick.internal.http;
