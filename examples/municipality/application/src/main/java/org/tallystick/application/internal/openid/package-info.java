/** The OpenID Connect relying party. Not part of the API. */
package org.tallystick.application.internal.openid;
