/** The remote client. Start with {@link org.tallystick.client.RemoteLedger}; the guide is {@code start/java-client.md}. */
@NullMarked
package org.tallystick.client;

import org.jspecify.annotations.NullMarked;
