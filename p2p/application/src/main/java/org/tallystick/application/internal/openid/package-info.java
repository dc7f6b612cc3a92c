/** The relying party of OpenID Connect. Not part of the API. */
package org.tallystick.application.internal.openid;
