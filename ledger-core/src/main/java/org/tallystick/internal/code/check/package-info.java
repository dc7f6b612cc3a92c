/** The check that every node runs on the code of a contract: what the classes may use, and that their objects cannot change. */
package org.tallystick.internal.code.check;
