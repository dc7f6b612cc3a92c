/** The base class of an application, and the mandate that authorises an organisation to run it. */
package org.tallystick.application.bootstrap;
