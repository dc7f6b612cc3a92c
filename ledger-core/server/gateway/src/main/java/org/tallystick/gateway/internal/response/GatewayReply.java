package org.tallystick.gateway.internal.response;

/** The result of handling a request: a buffered response, a streamed download, an event stream, or forwarding to another process. */
public sealed interface GatewayReply permits GatewayResponse, Download, EventStream, ForwardedBody {}
