package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.tallystick.api.Ledger;
import org.tallystick.application.ApplicationClient;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.model.AccountId;

/** Direct contract calls with which an attacker bypasses the web UI. */
final class RawCalls {
    private RawCalls() {}

    /** Submits an arbitrary call through the town's gateway, in a transaction signed by the client. */
    static void send(DemoTown town, ApplicationClient sender, Call<?> call) {
        sender.transact(town.ledger().state().codec(call.getClass()), call);
    }

    /** Signs a statement for the contract that declares the given call. */
    static <S extends Statement> Signed<S> sign(DemoTown town, Class<? extends Call<?>> call, S statement, Signer key) {
        Ledger ledger = town.ledger();
        return ledger.state().codec(call).sign(ledger.chainId(), statement, AccountCodec.idOf(key.publicKey()), key);
    }

    /** Returns a copy with the same statement and signatures but a different signer account. */
    static <S extends Statement> Signed<S> inTheNameOf(AccountId account, Signed<S> signed) {
        return new Signed<>(signed.ledger(), signed.contract(), signed.statement(), account, signed.signatures());
    }

    /** Returns a short expiry for a signed statement that is used immediately. */
    static Instant soon(DemoTown town) {
        return town.now().plus(Duration.ofMinutes(5)).truncatedTo(ChronoUnit.MILLIS);
    }
}
