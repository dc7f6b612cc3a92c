package org.tallystick.gateway.internal.http;

import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;

/**
 * What the host has configured for the gateway of one ledger.
 *
 * @param origins the other sites whose pages may call
 * @param readers those who may read everything here
 * @param publicScopes what clients may read without signing in
 * @param application the host's own pages and operations
 * @param isAnnounced whether the host wants health to be public on a shared port
 */
public record GatewaySettings(
        Set<String> origins,
        LocalReaders readers,
        Set<AccessScope> publicScopes,
        Optional<WebApplication> application,
        boolean isAnnounced) {}
