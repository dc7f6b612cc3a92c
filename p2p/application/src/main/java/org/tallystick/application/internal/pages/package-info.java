/** What the kit's pages need of the server. */
package org.tallystick.application.internal.pages;
