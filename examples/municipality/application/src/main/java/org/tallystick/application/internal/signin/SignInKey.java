package org.tallystick.application.internal.signin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallResult;
import org.tallystick.application.Kit;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The key that enrols staff and grants their roles. It is first used when the node runs. Thread-safe; blocks. */
public final class SignInKey {
    private static final Duration VALIDITY = Duration.ofSeconds(30);

    private final Kit kit;
    private final Signer signer;

    // Guarded by this.
    private Optional<Secrets> secrets = Optional.empty();
    private Optional<AccountClient> account = Optional.empty();

    public SignInKey(Kit kit, Signer signer) {
        this.kit = kit;
        this.signer = signer;
    }

    public AccountId id() {
        return AccountCodec.idOf(signer.publicKey());
    }

    public synchronized Secrets secrets() {
        if (secrets.isEmpty()) {
            secrets = Optional.of(Secrets.of(signer, kit.ledger().chainId()));
        }
        return secrets.get();
    }

    /**
     * Derived rather than looked up, so concurrent first sign-ins agree. The provider's URL is excluded, so that moving the
     * provider does not change identities.
     */
    public Hash pseudonymOf(String subject) {
        return secrets().derive("person " + kit.organisation() + " " + subject);
    }

    /** Sends transactions concurrently, and returns when all have succeeded. */
    public void send(List<List<Call<?>>> transactions) {
        List<CompletableFuture<?>> sent = transactions.stream()
                .<CompletableFuture<?>>map(calls -> account()
                        .withValidity(VALIDITY)
                        .call(new CallBatch(calls))
                        .thenAccept(CallResult::value))
                .toList();
        sent.forEach(CompletableFuture::join);
    }

    private synchronized AccountClient account() {
        if (account.isEmpty()) {
            account = Optional.of(kit.ledger().account(signer));
        }
        return account.get();
    }
}
