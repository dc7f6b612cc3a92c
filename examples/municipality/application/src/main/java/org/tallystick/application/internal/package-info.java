/** Implementation of the application kit. Not part of the API. */
package org.tallystick.application.internal;
