/** Resource-limited parsers for ZIP, XML and text, and the bank and spreadsheet formats built on them. Not part of the API. */
package org.tallystick.application.internal.files;
