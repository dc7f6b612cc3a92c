package org.tallystick.examples.market;

import org.tallystick.contract.Unit;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An amount of an asset of the token contract. Clients show and accept it with the asset's decimals. */
public record Price(Hash asset, @Unit("{asset}") Amount amount) {}
