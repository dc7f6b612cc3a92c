/** File storage for attachments and their root key. */
package org.tallystick.storage.attachments;
