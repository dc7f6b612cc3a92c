package org.tallystick.examples.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.examples.market.MarketModel.Case;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

/**
 * A property test: {@link HostileContract}s and honest users trade with the token and the three examples, and {@link MarketModel}
 * predicts every outcome, balance and owner. {@link HostileContractsIT} compares the receipts between JVMs.
 */
@LongRun
@Tag("slow")
class HostileContractsTest {
    @Test
    void supplyIsConservedNoBalanceFallsWithoutConsentAndEveryTradeIsWholeOrAbsent() throws ContractRevert {
        long firstSeed = Long.getLong("seed", System.nanoTime());
        System.out.println("HostileContractsTest plays with -Dseed=" + firstSeed);
        Map<Case, Integer> cases = new EnumMap<>(Case.class);

        for (int run = 0; run < RunLength.of(6, 300); run++) {
            HostileMarket.play(firstSeed + run).cases.forEach((seen, count) -> cases.merge(seen, count, Integer::sum));
        }

        System.out.println("HostileContractsTest has seen " + cases);
        assertThat(cases).containsOnlyKeys(Case.values());
    }
}
