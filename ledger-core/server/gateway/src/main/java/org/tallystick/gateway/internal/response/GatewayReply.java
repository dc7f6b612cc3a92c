package org.tallystick.gateway.internal.response;

/** The result of handling a request: a buffered response, a download, an event stream, or the parts of a shared request. */
public sealed interface GatewayReply permits GatewayResponse, Download, EventStream, RequestParts {}
