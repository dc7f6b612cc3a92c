package org.tallystick.gateway.internal.http;

import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;

/**
 * The resources that a port shares with each of its gateways.
 *
 * @param files the static files of the block explorer and the ledger's application
 * @param caches this gateway's share of the port's cache capacity
 * @param verifier shared, since it caches megabytes of key data
 */
record PortResources(GatewayLimits limits, StaticFiles files, CacheShares caches, SignatureVerifier verifier) {}
