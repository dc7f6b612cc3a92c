/** Keeps, transfers and erases attachments, beside consensus and through the public API of the node. */
package org.tallystick.internal.attachment;
