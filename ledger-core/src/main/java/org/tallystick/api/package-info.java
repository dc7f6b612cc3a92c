/**
 * The application API: open a ledger, submit transactions, read blocks and state, and subscribe to events. It exposes no
 * third-party types.
 */
@NullMarked
package org.tallystick.api;

import org.jspecify.annotations.NullMarked;
