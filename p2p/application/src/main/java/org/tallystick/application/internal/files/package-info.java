/** Bounded readers of ZIP, XML and text, and the formats of banks and offices on top of them. Not API. */
package org.tallystick.application.internal.files;
