package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.acceptance.PageIT.go;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;

/** The screen with validators, stake and rewards, and a delegator's calls from it. */
class StakePageIT extends InBrowser {
    private static final AccountId DELEGATOR = Town.id(Town.FAMILY);
    private static final AccountId FOUNDER = Town.id(Town.MUNICIPALITY);
    private static final Amount STAKE = Amount.of(4_000_000_000L);

    /** No election comes while the test runs, so the stake that it unbonds keeps its power. */
    private static final StakingTerms TERMS = new StakingTerms(
            31, Amount.of(1_000_000_000), Duration.ofDays(14), Duration.ofHours(1), Duration.ofSeconds(1), 60, 10);

    @TempDir
    private Path directory;

    private final HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");

    private static Genesis stakedNetwork() {
        Economy economy = Economy.of("TALLY", Map.of(DELEGATOR, STAKE))
                .withStaking(TERMS, List.of(new Economy.InitialStake(FOUNDER, STAKE, 10)));
        return Genesis.builder("open", BftEngine.NAME, Instant.now())
                .validator(new Validator(
                        "Assen",
                        Town.key(11).publicKey(),
                        new NodeId(Town.key(10).publicKey())))
                .governance(new Governance(
                        List.of(new Governor("Assen", FOUNDER, Town.key(12).publicKey())), 1, 1))
                .economy(economy)
                .contract(ContractRefs.of(new Grants()))
                .build();
    }

    private Page asDelegator(String language, int width) throws IOException {
        Page page = visitor(language, width, gateway.uri() + "#/key");
        page.setInputFiles(
                "[type=file]",
                Files.writeString(directory.resolve("key.pem"), Town.FAMILY.toPem(SecretAccess.granted())));
        page.click("main form button");
        page.waitForSelector("main dl");
        go(page, "stake");
        return page;
    }

    private static void pay(Page page, String button, String amount) {
        page.fill("main input", amount);
        page.click("main button:text-is('" + button + "')");
        page.click("dialog#fee button.primary");
    }

    @Test
    void aDelegatorBondsAndUnbondsAndSeesPowerAndRewards() throws IOException {
        try (Ledger ledger =
                Town.node(directory).genesis(stakedNetwork()).service(gateway).open()) {
            ledger.ready().join();
            Page page = asDelegator("en", 1_280);
            see(page, "This account has no stake.");

            pay(page, "Bond", "1000000000");
            see(page, "5,000,000,000");
            pay(page, "Unbond", "250000000");
            see(page, "unbonding, still counts as power");
            page.waitForSelector("td[data-head='Rewards']:not(:has(div:text-is('0')))");
            inspect(page, "stake-en");
            page.context().close();

            Page phone = asDelegator("nl", 390);
            see(phone, "4.750.000.000");
            inspect(phone, "stake-nl-phone");
            phone.context().close();
        }
        assertThat(errors).isEmpty();
    }
}
