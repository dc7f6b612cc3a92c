/** Utilities shared by this module's packages. Not part of the API. */
package org.tallystick.node.internal;
