/** Signs in the staff of an organisation. */
package org.tallystick.application.signin;
