/** The sign-in flow and its ledger transactions. Not part of the API. */
package org.tallystick.application.internal.signin;
