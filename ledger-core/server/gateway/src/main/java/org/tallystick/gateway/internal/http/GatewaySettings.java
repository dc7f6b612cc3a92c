package org.tallystick.gateway.internal.http;

import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;

/**
 * The configuration of one ledger's gateway.
 *
 * @param origins the origins allowed by CORS
 * @param readers the accounts and roles with full read access
 * @param publicScopes the scopes that need no authentication
 * @param application the host's own pages and operations
 * @param isAnnounced whether health is public on a shared port
 */
public record GatewaySettings(
        Set<String> origins,
        LocalReaders readers,
        Set<AccessScope> publicScopes,
        Optional<WebApplication> application,
        boolean isAnnounced) {}
