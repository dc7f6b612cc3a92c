/** What the storage shares with other modules of Tallystick. Nothing here is promised to stay. */
package org.tallystick.storage.internal;
