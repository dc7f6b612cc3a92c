package org.tallystick.gateway.internal.http;

import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.routes.PageFiles;
import org.tallystick.gateway.internal.shares.CacheShares;

/**
 * What a port gives the gateway of one ledger, so that many gateways need it only once.
 *
 * @param files of the page, and of the ledger's application
 * @param caches this gateway's part of the port's room
 * @param verifier keeps megabytes for the keys that it has seen
 */
record PortCommons(GatewayLimits limits, PageFiles files, CacheShares caches, SignatureVerifier verifier) {}
