/** The built-in registry of off-chain attachments: custody, retention, read access and erasure. */
@NullMarked
package org.tallystick.contract.attachments;

import org.jspecify.annotations.NullMarked;
