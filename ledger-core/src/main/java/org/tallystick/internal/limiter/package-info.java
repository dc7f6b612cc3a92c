/**
 * The execution limiter, which meters loaded contract code and aborts it at a limit. It is in the layer of {@code internal.common}.
 * The pinned digests of the allow list contain the names of its classes, so they must not change.
 */
package org.tallystick.internal.limiter;
