/**
 * The interfaces between a node and the module {@code tallystick-attachments}, which stores attachments on a custodian.
 * The node opens a {@link org.tallystick.spi.attachments.CustodianService} through the
 * {@link org.tallystick.spi.attachments.AttachmentProvider}; the service calls the node through an
 * {@link org.tallystick.spi.attachments.AttachmentLink}.
 *
 * <p>Nothing here takes part in execution. The {@code attachments} contract is in the core, so nodes with and without the module
 * compute the same receipts.
 */
@Experimental
@NullMarked
package org.tallystick.spi.attachments;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
