/** The built-in register of attachments: who holds what and until when, who may read it, and what was erased. */
package org.tallystick.contract.attachments;
