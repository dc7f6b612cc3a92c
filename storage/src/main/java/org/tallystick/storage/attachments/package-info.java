/** Files for attachments and for their root key. */
package org.tallystick.storage.attachments;
