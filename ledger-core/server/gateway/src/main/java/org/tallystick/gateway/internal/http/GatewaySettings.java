package org.tallystick.gateway.internal.http;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.AddressBook;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.spi.RouteProvider;

/**
 * The configuration of one ledger's gateway.
 *
 * @param origins the origins allowed by CORS
 * @param readers the accounts and roles with full read access
 * @param publicScopes the scopes that need no authentication
 * @param application the host's own pages and operations
 * @param providers the routes of extensions
 * @param addressBook the local names of accounts
 * @param isAnnounced whether health is public on a shared port
 */
public record GatewaySettings(
        Set<String> origins,
        LocalReaders readers,
        Set<AccessScope> publicScopes,
        Optional<WebApplication> application,
        List<RouteProvider> providers,
        AddressBook addressBook,
        boolean isAnnounced) {}
