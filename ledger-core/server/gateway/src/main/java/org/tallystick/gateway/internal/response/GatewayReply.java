package org.tallystick.gateway.internal.response;

/** The result of handling a request: a buffered response, a streamed download, or an event stream. */
public sealed interface GatewayReply permits GatewayResponse, Download, EventStream {}
