package org.tallystick.gateway.internal.reply;

import org.tallystick.model.Bytes;

/** Says that another process is to answer a request, which has arrived whole with this body. */
public record ForwardedBody(Bytes content) implements GatewayReply {}
