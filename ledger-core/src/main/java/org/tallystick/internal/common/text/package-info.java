/** Validation rules for names and strings in the model, and the texts and stack traces of reverts. */
package org.tallystick.internal.common.text;
