package org.tallystick.contract;

import org.tallystick.model.Amount;
import org.tallystick.support.Experimental;

/** Revert reason: an amount would exceed 2⁶³ − 1. */
@Label(in = "en", value = "{first} and {second} make more than can be counted.")
@Label(in = "nl", value = "{first} en {second} samen zijn meer dan geteld kan worden.")
@Experimental
public record AmountTooLarge(Amount first, Amount second) implements Reason {}
