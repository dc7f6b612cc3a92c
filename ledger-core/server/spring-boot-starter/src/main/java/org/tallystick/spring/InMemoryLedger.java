package org.tallystick.spring;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.Bean;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.node.NodeSettings;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryAttachments;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Test configuration for a fresh in-memory ledger without files or peers. Import it into a {@code @SpringBootTest}. The
 * {@link AccountClient} bean is its only governor. Requires {@code tallystick-testkit}.
 */
public final class InMemoryLedger {
    private final PrivateKey governor = key();

    private static PrivateKey key() {
        return PrivateKey.generate(JdkProvider.random());
    }

    @Bean
    LedgerBuilder inMemoryLedgerBuilder(List<Contract<?>> beans) {
        List<Contract<?>> contracts = ContractBeans.unwrap(beans);
        Identity identity = Identity.of(key(), Optional.of(key()));
        InMemoryAttachments attachments = new InMemoryAttachments();
        LedgerBuilder node = new LedgerBuilder()
                .genesis(NodeSettings.singleNodeGenesis(identity, governor.publicKey(), contracts))
                .identity(identity)
                .storage(new InMemoryStorage())
                .attachments(attachments, attachments)
                .transport(new NoTransport())
                .gatekeeper(ledger -> ledger.account(governor))
                .keeper(ledger -> ledger.account(governor))
                .engine(new BftEngine());
        contracts.forEach(node::contract);
        return node;
    }

    @Bean
    AccountClient inMemoryLedgerAccount(Ledger ledger) {
        return ledger.account(governor);
    }

    @Bean
    ListenerPositions inMemoryListenerPositions() {
        return new ListenerPositions.InMemory(new ConcurrentHashMap<>());
    }
}
