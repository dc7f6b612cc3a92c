package org.tallystick.examples.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** The examples of contracts that call contracts, in the test harness. */
@Tag("slow")
class MarketTest {
    private final ContractTestHarness harness =
            new ContractTestHarness(new ItemRegistry(), new Escrow(), new Auction());
    private final AccountId escrow = new ContractId("escrow").account();
    private final AccountId auction = new ContractId("auction").account();
    private final AccountId seller = harness.account("seller");
    private final AccountId buyer = harness.account("buyer");
    private final AccountId rival = harness.account("rival");
    private final Instant deadline = harness.now().plus(Duration.ofDays(1));
    private Hash euro;
    private long item;

    @BeforeEach
    void issue() throws ContractRevert {
        AccountId bank = harness.account("bank");
        euro = harness.call(bank, new TokenContract.CreateAsset("EUR", 2, Optional.empty()));
        harness.call(bank, new TokenContract.Issue("EUR", buyer, Amount.of(10_000)));
        harness.call(bank, new TokenContract.Issue("EUR", rival, Amount.of(10_000)));
        item = harness.call(seller, new ItemRegistry.Mint("a bicycle"));
    }

    private long balanceOf(AccountId account) throws ContractRevert {
        return harness.query(new TokenContract.BalanceOf(euro, account)).units();
    }

    private AccountId owner() throws ContractRevert {
        return harness.query(new ItemRegistry.ItemOf(item)).owner();
    }

    private Reason reasonOf(AccountId sender, Call<?> call) {
        return catchThrowableOfType(ContractRevert.class, () -> harness.call(sender, call))
                .reason()
                .orElseThrow();
    }

    private Price price(long cents) {
        return new Price(euro, Amount.of(cents));
    }

    private long buy(long cents) throws ContractRevert {
        TokenContract.Approve allow = new TokenContract.Approve(euro, escrow, Amount.of(cents), deadline);
        Escrow.Buy buy = new Escrow.Buy(seller, item, price(cents), deadline);
        return harness.call(buyer, CallBatch.of(allow, buy)).of(buy);
    }

    private Call<?> bid(long lot, long cents) {
        return CallBatch.of(
                new TokenContract.Approve(euro, auction, Amount.of(cents), deadline.plusSeconds(60)),
                new Auction.Bid(lot, price(cents)));
    }

    private long offer() throws ContractRevert {
        harness.call(seller, new ItemRegistry.Approve(item, Optional.of(auction)));
        return harness.call(seller, new Auction.Offer(item, price(1_000), deadline));
    }

    @Test
    void anApprovalServesOneTransferOfOneItem() throws ContractRevert {
        ItemRegistry.Transfer toBuyer = new ItemRegistry.Transfer(item, seller, buyer);
        assertThat(reasonOf(rival, toBuyer)).isEqualTo(new ItemRegistry.NotApproved(item, rival));

        harness.call(seller, new ItemRegistry.Approve(item, Optional.of(rival)));
        harness.call(rival, toBuyer);

        assertThat(owner()).isEqualTo(buyer);
        assertThat(reasonOf(rival, new ItemRegistry.Transfer(item, buyer, rival)))
                .isEqualTo(new ItemRegistry.NotApproved(item, rival));
    }

    @Test
    void theSellerIsPaidExactlyIfItDelivers() throws ContractRevert {
        long trade = buy(1_250);
        assertThat(balanceOf(escrow)).isEqualTo(1_250);

        ContractRevert revert =
                catchThrowableOfType(ContractRevert.class, () -> harness.call(seller, new Escrow.Deliver(trade)));
        assertThat(revert.reason()).contains(new ItemRegistry.NotApproved(item, escrow));
        assertThat(revert.path()).containsExactly(new ContractId("escrow"), new ContractId("items"));

        harness.call(seller, new ItemRegistry.Approve(item, Optional.of(escrow)));
        assertThat(reasonOf(buyer, new Escrow.Deliver(trade))).isEqualTo(new Escrow.NotSeller());
        harness.call(seller, new Escrow.Deliver(trade));

        assertThat(owner()).isEqualTo(buyer);
        assertThat(balanceOf(seller)).isEqualTo(1_250);
        assertThat(reasonOf(seller, new Escrow.Deliver(trade))).isEqualTo(new Escrow.NotOpen(trade));
    }

    @Test
    void onePaymentBuysOneItem() throws ContractRevert {
        Escrow.Buy first = new Escrow.Buy(seller, item, price(100), deadline);
        Escrow.Buy second = new Escrow.Buy(seller, item + 1, price(100), deadline);
        TokenContract.Approve approve = new TokenContract.Approve(euro, escrow, Amount.of(100), deadline);

        assertThat(reasonOf(buyer, CallBatch.of(approve, first, second)))
                .isInstanceOf(TokenContract.InsufficientAllowance.class);
    }

    @Test
    void theBuyerIsRefundedFromTheDeadlineOn() throws ContractRevert {
        long trade = buy(1_250);
        harness.call(seller, new ItemRegistry.Approve(item, Optional.of(escrow)));
        assertThat(reasonOf(buyer, new Escrow.Refund(trade))).isEqualTo(new Escrow.TooEarly());

        harness.advanceTo(deadline);
        assertThat(reasonOf(seller, new Escrow.Deliver(trade))).isEqualTo(new Escrow.TooLate());
        harness.call(rival, new Escrow.Refund(trade));

        assertThat(balanceOf(buyer)).isEqualTo(10_000);
        assertThat(harness.query(new Escrow.TradeOf(trade))).isEmpty();
    }

    @Test
    void theHighestBidderGetsTheItemAndTheOthersTheirTokens() throws ContractRevert {
        long lot = offer();
        assertThat(reasonOf(buyer, bid(lot, 999))).isEqualTo(new Auction.BidTooLow(price(1_000)));
        harness.call(rival, bid(lot, 1_000));
        assertThat(reasonOf(buyer, bid(lot, 1_000))).isEqualTo(new Auction.BidTooLow(price(1_001)));
        harness.call(buyer, bid(lot, 1_500));
        assertThat(reasonOf(seller, new Auction.Close(lot))).isEqualTo(new Auction.TooEarly(deadline));

        harness.advanceTo(deadline);
        assertThat(reasonOf(rival, bid(lot, 2_000))).isEqualTo(new Auction.Ended(deadline));
        harness.call(rival, new Auction.Close(lot));

        assertThat(owner()).isEqualTo(buyer);
        assertThat(balanceOf(seller)).isEqualTo(1_500);
        assertThat(balanceOf(rival)).isEqualTo(10_000);
        assertThat(balanceOf(auction)).isZero();
    }

    @Test
    void aBidIsRefundedIfTheRegistryBlocksTheItem() throws ContractRevert {
        long lot = offer();
        harness.call(buyer, bid(lot, 1_500));
        Instant weekLater = deadline.plus(Duration.ofDays(7));
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("items", ""), new AccessContract.Halt("", "audit", weekLater.plusSeconds(60))));
        harness.advanceTo(deadline);
        assertThat(reasonOf(buyer, new Auction.Close(lot))).isInstanceOf(AccessContract.Stopped.class);
        assertThat(reasonOf(buyer, new Auction.Refund(lot))).isEqualTo(new Auction.TooEarly(weekLater));

        harness.advanceTo(weekLater);
        harness.call(buyer, new Auction.Refund(lot));
        harness.call(buyer, new Auction.Refund(lot));
        assertThat(balanceOf(buyer)).isEqualTo(10_000);

        harness.advance(Duration.ofMinutes(1));
        harness.call(seller, new Auction.Close(lot));
        assertThat(owner()).isEqualTo(seller);
        assertThat(balanceOf(seller)).isZero();
    }

    @Test
    void anItemWithoutBidsReturnsToItsSeller() throws ContractRevert {
        long lot = offer();
        assertThat(owner()).isEqualTo(auction);

        harness.advanceTo(deadline);
        harness.call(seller, new Auction.Close(lot));

        assertThat(owner()).isEqualTo(seller);
    }

    @Test
    void theEscrowHasAtMostSixtyLinesOfCode() throws IOException {
        Path source = Path.of("src/main/java/org/tallystick/examples/market/Escrow.java");

        assertThat(Files.readAllLines(source))
                .filteredOn(line -> !line.isBlank() && !line.strip().matches("/?\\*.*"))
                .hasSizeLessThanOrEqualTo(60);
    }
}
