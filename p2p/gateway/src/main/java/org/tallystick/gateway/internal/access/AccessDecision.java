package org.tallystick.gateway.internal.access;

import java.util.Optional;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.model.AccountId;

/**
 * What an account that has signed in may do in one scope.
 *
 * @param mayRead whether the account itself is entitled to the scope; the scope may also be open to everyone
 * @param payer empty for an account that costs nothing to make, for which its address pays
 */
record AccessDecision(AccountId account, boolean mayRead, Optional<GatewayPayer> payer) {}
