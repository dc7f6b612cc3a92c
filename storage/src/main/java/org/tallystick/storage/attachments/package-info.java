/** File storage for attachments and their root key. */
@NullMarked
package org.tallystick.storage.attachments;

import org.jspecify.annotations.NullMarked;
