/** Server-side support for the application kit's web UI. */
package org.tallystick.application.internal.pages;
