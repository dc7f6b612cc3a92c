/** The execution limiter, which meters loaded contract code and aborts it at a limit. */
package org.tallystick.internal.limiter;
