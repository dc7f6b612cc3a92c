/** The stages of a request: its immutable head, its progress, and the authorized request passed to a handler. */
package org.tallystick.gateway.internal.request;
