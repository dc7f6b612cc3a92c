/**
 * Signs in the staff of an organisation. {@link org.tallystick.application.signin.StaffSignIn} gives a browser's key its roles
 * after an {@link org.tallystick.application.signin.IdentityProvider} has named the person.
 */
package org.tallystick.application.signin;
