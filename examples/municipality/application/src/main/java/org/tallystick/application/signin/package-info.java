/**
 * Staff single sign-on. {@link org.tallystick.application.signin.StaffSignIn} grants roles to a browser's key after an
 * {@link org.tallystick.application.signin.IdentityProvider} has authenticated the user.
 */
package org.tallystick.application.signin;
