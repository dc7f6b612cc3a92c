/** The JSON form of operations, responses and dossiers. */
package org.tallystick.application.internal.json;
