/** The remote client. Start with {@link org.tallystick.client.RemoteLedger}; the guide is {@code start/remote-client.md}. */
package org.tallystick.client;
