package org.tallystick.contract;

import org.tallystick.model.Amount;

/** Revert reason: an amount would become negative. */
@Label(in = "en", value = "Not enough: {available} is left, and {needed} is needed.")
@Label(in = "nl", value = "Niet genoeg: er is nog {available}, en {needed} is nodig.")
public record AmountBelowZero(Amount available, Amount needed) implements Reason {}
