/** Sends operations and transactions to a gateway over HTTP. */
package org.tallystick.application.internal.client;
