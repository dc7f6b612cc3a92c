/** Helpers that the packages of this module share. Not part of the API. */
package org.tallystick.node.internal;
