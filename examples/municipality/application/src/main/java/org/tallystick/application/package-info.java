/** The application kit: building blocks for web applications on the ledger. */
package org.tallystick.application;
