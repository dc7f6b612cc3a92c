package org.tallystick.gateway.internal.reply;

/** What a request is answered with: a whole response, a file in pieces, a stream of events, or by another process. */
public sealed interface GatewayReply permits HttpAnswer, Download, EventStream, ForwardedBody {}
