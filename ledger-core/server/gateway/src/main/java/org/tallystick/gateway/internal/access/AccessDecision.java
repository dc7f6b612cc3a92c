package org.tallystick.gateway.internal.access;

import java.util.Optional;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.model.AccountId;

/**
 * The authorization result for an authenticated account in one scope.
 *
 * @param mayRead whether the account itself is entitled to the scope; the scope may also be public
 * @param payer empty for an unknown account, which is free to generate; its address is charged instead
 */
record AccessDecision(AccountId account, boolean mayRead, Optional<GatewayPayer> payer) {}
