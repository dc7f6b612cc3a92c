/** Delivers the e-mail of {@link org.tallystick.application.Notifications}, and lets recipients set their address. */
package org.tallystick.application.mail;
