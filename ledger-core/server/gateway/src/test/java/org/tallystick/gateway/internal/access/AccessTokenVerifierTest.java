package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

class AccessTokenVerifierTest {
    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    private static final URI GATEWAY = URI.create("https://town.example");
    private static final URI OTHER_GATEWAY = URI.create("https://village.example");
    private static final PrivateKey FIRST = Town.FAMILY;
    private static final Signer SECOND = PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]);
    private static final AccountId ACCOUNT = Town.id(FIRST);
    private static final AccountRecord BOTH_KEYS = new AccountRecord(
            Stream.of(FIRST, SECOND).map(Signer::publicKey).sorted().toList(), 2, List.of());

    private Instant now = NOW;
    private Optional<AccountRecord> keys = Optional.empty();
    private int lookUps;

    private final LedgerState state = stub(LedgerState.class, Map.of("keysBlocking", () -> {
        lookUps++;
        return keys;
    }));
    private final AccessTokenVerifier verifier = new AccessTokenVerifier(
            stub(Ledger.class, Map.of("hostTime", () -> now, "chainId", () -> Hash.ZERO, "state", () -> state)),
            SignatureProvider.PORTABLE.verifier());

    private static <T> T stub(Class<T> type, Map<String, Supplier<?>> responses) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> responses.get(method.getName()).get()));
    }

    private static AccessToken signed(URI gateway, Signer... signers) {
        return AccessToken.sign(Hash.ZERO, gateway, ACCOUNT, NOW.plus(AccessToken.MAX_VALIDITY), signers);
    }

    private void verifyNew(AccessToken statement) {
        verifier.verifyNew(statement, List.of(GATEWAY));
    }

    private static void assertRejected(String reason, ThrowingCallable check) {
        assertThatThrownBy(check)
                .isInstanceOfSatisfying(
                        HttpProblem.class,
                        problem -> assertThat(problem.reason()).isEqualTo(reason));
    }

    @Test
    void aStatementCountsOnlyInTheTenMinutesBeforeItsEnd() {
        AccessToken statement = signed(GATEWAY, FIRST);
        verifyNew(statement);
        now = statement.until().minusMillis(1);
        verifier.verifyAgain(statement);

        now = statement.until();
        assertRejected("EXPIRED", () -> verifier.verifyAgain(statement));
        now = NOW.minusMillis(1);
        assertRejected("VALID_TOO_LONG", () -> verifyNew(statement));
    }

    @Test
    void aStatementForAnotherGatewayIsRejectedBeforeTheStateIsRead() {
        AccessToken statement = signed(OTHER_GATEWAY, FIRST);
        assertRejected("BAD_SIGNATURE", () -> verifyNew(statement));
        assertThat(lookUps).isZero();

        verifier.verifyNew(statement, List.of(GATEWAY, OTHER_GATEWAY));
    }

    @Test
    void onlyEnoughOfThePresentKeysCount() {
        assertRejected("WRONG_SIGNERS", () -> verifyNew(signed(GATEWAY, SECOND)));

        keys = Optional.of(BOTH_KEYS);
        verifyNew(signed(GATEWAY, FIRST, SECOND));
        assertRejected("WRONG_SIGNERS", () -> verifier.verifyAgain(signed(GATEWAY, FIRST)));
        assertRejected("WRONG_SIGNERS", () -> verifyNew(signed(GATEWAY, FIRST, FIRST)));
    }

    @Test
    void aGoodFirstSignatureDoesNotCarryAWrongSecondOne() {
        keys = Optional.of(BOTH_KEYS);
        AccessToken good = signed(GATEWAY, FIRST);
        List<TransactionSignature> mixed = List.of(
                good.signatures().get(0),
                signed(OTHER_GATEWAY, SECOND).signatures().get(0));

        assertRejected("BAD_SIGNATURE", () -> verifyNew(new AccessToken(ACCOUNT, good.until(), mixed)));
    }
}
