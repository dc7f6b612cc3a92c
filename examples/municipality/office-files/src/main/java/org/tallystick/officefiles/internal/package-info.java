/** Resource-limited parsers for ZIP, XML and text. Not part of the API. */
package org.tallystick.officefiles.internal;
