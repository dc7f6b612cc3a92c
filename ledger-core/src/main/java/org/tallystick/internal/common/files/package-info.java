/** Opening of files that a user names. */
package org.tallystick.internal.common.files;
