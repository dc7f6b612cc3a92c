package org.tallystick.gateway.internal.access;

import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;

/** Authorizes requests to non-public routes. Thread-safe and non-blocking. */
public interface RequestAuthorizer {
    /** Completes when the request may read a scope, and otherwise fails with an {@link HttpProblem}. */
    CompletableFuture<AuthorizedRequest> authorize(GatewayRequest head, RequestProgress progress, AccessScope scope);
}
