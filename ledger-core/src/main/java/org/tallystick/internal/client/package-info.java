/**
 * The client's write path, which the embedded and the remote client share: lanes, signing, batching and retries. It knows a node
 * only as a {@link org.tallystick.internal.client.SigningBackend}.
 */
package org.tallystick.internal.client;
