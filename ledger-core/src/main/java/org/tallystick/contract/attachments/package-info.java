/** The built-in registry of off-chain attachments: custody, retention, read access and erasure. */
package org.tallystick.contract.attachments;
