/** Validation rules for names and strings in the model. */
package org.tallystick.internal.text;
