/** How the kit works. Nothing here is promised to stay. */
package org.tallystick.application.internal;
