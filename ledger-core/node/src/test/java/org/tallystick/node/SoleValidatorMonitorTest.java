package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockListener;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.Subscription;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.internal.tenant.TenantFiles;

class SoleValidatorMonitorTest {
    private static final Validator FOUNDER = new Validator("assen", key(1), new NodeId(key(2)));
    private static final Validator SECOND = new Validator("breda", key(3), new NodeId(key(4)));
    private static final Genesis GENESIS = Genesis.builder("towns", "bft", Instant.EPOCH)
            .validator(FOUNDER)
            .governance(new Governance(List.of(new Governor("assen", AccountCodec.idOf(key(5)), key(6))), 1, 1))
            .build();

    @TempDir
    private Path directory;

    private final List<BlockListener> subscribers = new ArrayList<>();
    private LedgerConfig config = new LedgerConfig(GENESIS.validators(), GENESIS.parameters());

    private static PublicKey key(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        seed[0] = (byte) number;
        return PrivateKey.fromSeed(seed).publicKey();
    }

    /** Creates a stub that responds based on the method name and arguments. */
    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> responses) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> responses.apply(method.getName(), arguments)));
    }

    private Subscription subscribe(BlockListener listener) {
        subscribers.add(listener);
        return fake(Subscription.class, (close, none) -> subscribers.remove(listener));
    }

    private SoleValidatorMonitor startAt(Validator node) {
        LedgerChain chain = fake(LedgerChain.class, (name, arguments) -> subscribe((BlockListener) arguments[1]));
        SoleValidatorMonitor watch = new SoleValidatorMonitor(directory);
        watch.start(fake(Ledger.class, (name, arguments) -> switch (name) {
            case "genesis" -> GENESIS;
            case "nodeId" -> node.node();
            case "config" -> config;
            case "chain" -> chain;
            case "head" -> new BlockRef(0, Hash.ZERO, Hash.ZERO, Instant.EPOCH);
            default -> throw new AssertionError(name);
        }));
        return watch;
    }

    private void addValidator() {
        config = config.next(List.of(FOUNDER, SECOND));
    }

    private boolean isNoted() {
        return TenantFiles.isMarkedNotAlone(directory);
    }

    @Test
    void theBlockThatBringsAValidatorIsNotedAndEndsTheWatch() {
        startAt(FOUNDER);
        subscribers.get(0).onBlock(null);
        assertThat(isNoted()).isFalse();

        addValidator();
        subscribers.get(0).onBlock(null);

        assertThat(isNoted()).isTrue();
        assertThat(subscribers).isEmpty();
    }

    @Test
    void aValidatorThatCameBeforeTheStartIsNoted() {
        addValidator();
        startAt(FOUNDER);

        assertThat(isNoted()).isTrue();
    }

    @Test
    void aBlockThatWasNotDeliveredIsNotedAtTheClose() {
        SoleValidatorMonitor watch = startAt(FOUNDER);
        addValidator();
        watch.close();

        assertThat(isNoted()).isTrue();
    }

    @Test
    void anotherNodeNotesNothing() {
        addValidator();
        startAt(SECOND).close();

        assertThat(isNoted()).isFalse();
    }
}
