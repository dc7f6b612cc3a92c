package org.tallystick.gateway.internal.response;

import org.tallystick.model.Bytes;

/** Indicates that a fully received request, with this body, is to be forwarded to another process. */
public record ForwardedBody(Bytes content) implements GatewayReply {}
