/**
 * The application API: open a ledger, submit transactions, read blocks and state, and subscribe to events. It exposes no
 * third-party types.
 */
package org.tallystick.api;
