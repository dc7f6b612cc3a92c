package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Retention;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import tools.jackson.databind.JsonNode;

/** The filters and pages of the list of transactions. */
@Tag("slow")
class GatewayTransactionListTest extends GatewayFixture {
    private static final String BY_FAMILY = "account=" + Town.id(FAMILY);

    /** Calls another contract. */
    public static final class Scribe extends RecordContract {
        public record Start() implements Call<Void> {}

        public Scribe() {
            super("scribe", 1);
            voidCall(Start.class, (start, context) -> context.call(new Desk.Note()));
        }
    }

    /** Emits no event, so only the receipt's calls show that it ran. */
    public static final class Desk extends RecordContract {
        public record Note() implements Call<Void> {}

        public Desk() {
            super("desk", 1);
            voidCall(Note.class, (note, context) -> {});
        }
    }

    private Receipt send(PrivateKey sender, Call<?> call) {
        return ledger.account(sender).callForOutcome(call).join().receiptOrThrow();
    }

    private static Call<?> grantRole(String role) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, Town.id(FAMILY), "town"), AccessContract.Terms.UNLIMITED);
    }

    private void addBlocks(int count) {
        IntStream.range(0, count).forEach(unused -> send(MUNICIPALITY, new Grants.Withdraw(404)));
    }

    private List<JsonNode> pagesOf(String query) {
        List<JsonNode> pages = new ArrayList<>();
        String after = "";
        while (true) {
            JsonNode page = json(get("/v1/transactions?" + query + after));
            assertThat(page.has("transactions")).as(page.toString()).isTrue();
            pages.add(page);
            if (!page.hasNonNull("next")) {
                return pages;
            }
            after = "&after=" + page.get("next").asString();
        }
    }

    private List<Hash> idsOf(String query) {
        return pagesOf(query).stream()
                .flatMap(page -> page.get("transactions").valueStream())
                .map(transaction -> Hash.fromHex(transaction.get("id").asString()))
                .toList();
    }

    @Test
    void aTransactionMatchesAllFiltersAlsoByThePartsOfItsBatch() {
        open();
        Hash given = send(MUNICIPALITY, Town.grant(1, 1, "")).transactionId();
        Hash reverted = send(FAMILY, new Grants.Withdraw(404)).transactionId();
        Hash batch = ledger.account(MUNICIPALITY)
                .callForOutcome(CallBatch.of(Town.grant(2, 1, ""), grantRole("officer")))
                .join()
                .receiptOrThrow()
                .transactionId();

        assertThat(idsOf(BY_FAMILY)).containsExactly(reverted);
        assertThat(idsOf("contract=grants")).containsExactly(batch, reverted, given);
        assertThat(idsOf("contract=batch")).containsExactly(batch);
        assertThat(idsOf("contract=access&call=Grant")).containsExactly(batch);
        assertThat(idsOf("call=Give&limit=1")).containsExactly(batch, given);
        assertThat(idsOf("status=REVERTED")).containsExactly(batch, reverted);
        assertThat(idsOf("status=succeeded&" + BY_FAMILY)).isEmpty();
        assertThat(idsOf("contract=token")).isEmpty();
    }

    @Test
    void aCallBetweenContractsMatchesByItsOwnContractAndName() {
        open(new Scribe(), new Desk());
        Hash started = Town.call(ledger, new Scribe.Start()).transactionId();
        addBlocks(1);

        assertThat(Stream.of("contract=desk", "call=Note", "contract=desk&call=Note"))
                .allSatisfy(query -> assertThat(idsOf(query)).containsExactly(started));
    }

    @Test
    void pagesListEachTransactionOnceAlsoWithinABlock() {
        open();
        List<Hash> newestFirst = IntStream.range(0, 30)
                .mapToObj(order -> ledger.account(MUNICIPALITY).callForOutcome(Town.grant(order, 1, "")))
                .toList()
                .stream()
                .map(outcome -> outcome.join().receiptOrThrow())
                .sorted(Comparator.comparingLong(Receipt::height)
                        .thenComparingInt(Receipt::index)
                        .reversed())
                .map(Receipt::transactionId)
                .toList();

        assertThat(idsOf("limit=1")).isEqualTo(newestFirst);
        assertThat(idsOf("limit=7&account=" + Town.id(MUNICIPALITY))).isEqualTo(newestFirst);
    }

    @Test
    void aBadFilterOrCursorIsNamed() {
        open();
        addBlocks(2);

        assertThat(Stream.of(
                        "account=alice",
                        "contract=grant",
                        "contract=token&call=Give",
                        "call=Take",
                        "status=PENDING",
                        "status=FAILED&status=REVERTED",
                        "after=1",
                        "after=x"))
                .allSatisfy(query -> {
                    assertThat(outcome(get("/v1/transactions?" + query))).isEqualTo("400 MALFORMED");
                    assertThat(json(get("/v1/transactions?" + query))
                                    .get("detail")
                                    .asString())
                            .containsAnyOf("account", "contract", "status", "after");
                });
        assertThat(outcome(get("/v1/transactions?after=2.0." + Hash.ZERO))).isEqualTo("409 LOST_HISTORY");
        assertThat(outcome(get("/v1/transactions?after=999.0." + Hash.ZERO))).isEqualTo("503 BEHIND");
    }

    @Test
    void aRequestReadsABoundedNumberOfBlocksAndTheListEndsWhereTheyArePruned() {
        open(Town.node(directory).retention(Retention.ofBlocks(Retention.MIN_BLOCKS)));
        send(FAMILY, new Grants.Withdraw(404));
        while (ledger.chain().firstRetained() <= 1) {
            addBlocks(1);
        }

        List<JsonNode> pages = pagesOf("status=FAILED");

        assertThat(pages).hasSizeGreaterThan(2);
        assertThat(pages.get(0).hasNonNull("firstRetained")).isFalse();
        assertThat(pages.get(pages.size() - 1).get("firstRetained").asString()).isNotEqualTo("1");
        assertThat(pagesOf(BY_FAMILY))
                .allMatch(page -> page.get("transactions").isEmpty())
                .last()
                .matches(page -> page.hasNonNull("firstRetained"));
    }

    @Test
    void oneRequestFindsAnAccountsTransactionBelowMoreBlocksThanItMayRead() {
        open();
        Hash reverted = send(FAMILY, new Grants.Withdraw(404)).transactionId();
        addBlocks(101);

        assertThat(pagesOf(BY_FAMILY + "&limit=1")).hasSize(1);
        assertThat(idsOf(BY_FAMILY)).containsExactly(reverted);
        assertThat(pagesOf("account=" + Town.id(Town.FOUNDATION))).hasSize(1);
    }

    @Test
    void sizesAreThoseOfTheEncodings() {
        open();
        Receipt receipt = send(MUNICIPALITY, Town.grant(1, 1, "note"));
        FinalBlock block = ledger.chain().block(receipt.height()).join().orElseThrow();
        int size = TransactionCodec.encode(block.block().transactions().get(0)).size();
        int headerSize = HeaderCodec.encode(block.block().header()).size();

        JsonNode document = json(get("/v1/blocks/" + receipt.height()));

        assertThat(document.at("/transactions/0/receipt/size").asInt()).isEqualTo(size);
        assertThat(document.at("/block/size").asInt()).isEqualTo(headerSize + 2 * Integer.BYTES + size);
        assertThat(json(get("/v1/blocks")).at("/blocks/0")).isEqualTo(document.get("block"));
    }

    @Test
    void aLimitedReaderLearnsNothingAboutHiddenTransactionsFromFiltersOrSizes() {
        gateway.readerRole("officer", "town", Set.of(new Grants().id()));
        open();
        Town.decide(ledger, grantRole("officer"));
        Receipt hidden = send(Town.FOUNDATION, grantRole("secret"));
        addBlocks(101);
        signIn(FAMILY);

        List<JsonNode> withoutMatch = pagesOf("contract=token");

        assertThat(withoutMatch)
                .hasSize(2)
                .last()
                .matches(page -> page.get("hidden").asInt() == 3);
        assertThat(Stream.of("account=" + Town.id(Town.FOUNDATION), BY_FAMILY, "contract=access", "call=Grant"))
                .allSatisfy(query -> assertThat(pagesOf(query)).isEqualTo(withoutMatch));
        assertThat(List.of(get("/v1/blocks"), get("/v1/blocks/" + hidden.height())))
                .allSatisfy(response ->
                        assertThat(response.body()).contains("stateRoot").doesNotContain("size"));
        assertThat(get("/v1/streams/blocks?from=1&wait=false").body())
                .contains("stateRoot")
                .doesNotContain("size");
    }
}
