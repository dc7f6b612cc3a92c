package org.tallystick.gateway.internal.reply;

/** What a request is answered with: a whole response, a file in pieces, or a stream of events that stays open. */
public sealed interface GatewayReply permits HttpAnswer, Download, EventStream {}
