/** The steps of a sign-in, and what it writes on the ledger. Not part of the API. */
package org.tallystick.application.internal.signin;
