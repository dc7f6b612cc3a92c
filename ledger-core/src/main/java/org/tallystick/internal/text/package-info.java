/** The rules for names and texts in the model. */
package org.tallystick.internal.text;
