package org.tallystick.examples.municipality;

import org.tallystick.application.Secrets;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Where a shop or a household is paid.
 *
 * @param holder the name on the account
 * @param iban checked, in capitals and without spaces
 * @param salt keeps readers of the ledger from guessing the account behind its commitment
 */
public record BankAccount(String holder, String iban, Hash salt) {
    /** A payee's first account. */
    public static BankAccount of(String holder, String iban) {
        return new BankAccount(holder, iban, Secrets.random());
    }

    /** The payee's next account. The salt stays, so the commitment changes exactly when the account does. */
    public BankAccount changedTo(String nextHolder, String nextIban) {
        return new BankAccount(nextHolder, nextIban, salt);
    }

    /** What a payout names on the ledger. A payment file is made only from an account that matches it. */
    public Hash commitment() {
        return Sha256.hash(Bytes.utf8("bank account " + salt.toHex() + " " + iban + " " + holder));
    }
}
