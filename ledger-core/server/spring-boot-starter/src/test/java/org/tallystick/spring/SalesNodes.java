package org.tallystick.spring;

import static org.awaitility.Awaitility.await;

import example.sales.Till;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;

/** Real nodes with a {@link Till}, which the guide's sales service writes to. */
final class SalesNodes {
    private static final long LAST_SALE = -1;

    private SalesNodes() {}

    @ImportAutoConfiguration(LedgerAutoConfiguration.class)
    static final class Node {}

    static ConfigurableApplicationContext start(Path directory, int gatewayPort, Class<?>... otherContracts) {
        return new SpringApplicationBuilder(Node.class, Till.class)
                .sources(otherContracts)
                .bannerMode(Banner.Mode.OFF)
                .run(
                        "--tallystick.development=true",
                        "--tallystick.directory=" + directory,
                        "--tallystick.listen=127.0.0.1:0",
                        "--tallystick.gateway.listen=127.0.0.1:" + gatewayPort);
    }

    /** Returns the sales of all events so far; a sale of its own marks their end. */
    static List<Long> sold(ApplicationContext node) {
        long height = node.getBean(AccountClient.class)
                .call(new Till.Sell(LAST_SALE, 1))
                .join()
                .receipt()
                .height();
        List<Long> sales = new CopyOnWriteArrayList<>();
        List<Long> ends = new CopyOnWriteArrayList<>();
        var subscription = node.getBean(Ledger.class).subscribe(Till.Sold.class, ChainCursor.START, sold -> {
            if (sold.event().sale() == LAST_SALE) {
                ends.add(sold.at().height());
            } else {
                sales.add(sold.event().sale());
            }
        });
        try (subscription) {
            await().atMost(Hosts.TIMEOUT).until(() -> ends.contains(height));
        }
        return sales;
    }

    /** Proposes a call as the only governor. */
    static void decide(ApplicationContext node, Call<?> call) {
        Proposal proposal = node.getBean(Ledger.class).governance().proposal(call);
        node.getBean(AccountClient.class)
                .call(new GovernanceContract.Propose(proposal))
                .join();
    }
}
