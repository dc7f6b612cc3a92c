package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.MockVerifier;

/** A till asks a price list. Each is loaded from its own code, so the till has a copy of the list's records. */
class QueriesAcrossLoadersTest {
    private static final String SOURCE = """
            final class Prices extends RecordContract {
                record Settings(String name) {}
                enum Unit { PIECE, KILO }
                record Price(long cents, long fee, Unit unit) {}
                record PriceOf(int item) implements Query<Price> {}
                record SoldOut(int item) implements Reason {}
                record Secret() implements Reason {}
                Prices() { this(new Settings("prices")); }
                Prices(Settings settings) {
                    super(settings.name(), 1, settings);
                    query(PriceOf.class, (of, state) -> {
                        require(of.item() != 7, new SoldOut(7));
                        require(of.item() != 8, new Secret());
                        while (of.item() == 9) {}
                        return new Price(65, 1, Unit.values()[of.item()]);
                    });
                }
            }
            final class Till extends RecordContract {
                record Ring(int item) implements Query<Long> {}
                Till() {
                    super("till", 1);
                    query(Ring.class, (ring, state) -> {
                        try {
                            return state.query(new Prices.PriceOf(ring.item())).cents();
                        } catch (ContractRevert revert) {
                            if (revert.reason().orElse(null) instanceof Prices.SoldOut soldOut) {
                                return (long) soldOut.item();
                            }
                            throw revert;
                        }
                    });
                }
            }
            """;
    private static final Compiled FIRST = Compiled.of(SOURCE);
    private static final Contract<?> TILL = LoadedCode.load(FIRST.code("Till"));
    private static final Contract<?> PRICES = LoadedCode.load(FIRST.code("Prices"));

    private static long ring(int item, Contract<?>... others) throws ContractRevert {
        List<Contract<?>> all = new ArrayList<>(List.of(others));
        all.add(TILL);
        StateReader state = new ContractStateReader(ContractSet.of(all, new MockVerifier()), TILL.id(), key -> null);
        Bytes query =
                new CanonicalWriter(16).raw(Bytes.utf8("Ring\0")).i32(item).toBytes();
        Bytes answer = ExecutionLimiter.forQuery().run(() -> TILL.query(query, state));
        return answer.toArray()[Long.BYTES - 1];
    }

    private static Contract<?> pricesWith(String before, String after) {
        return LoadedCode.load(Compiled.of(SOURCE.replace(before, after)).code("Prices"));
    }

    @Test
    void theResultAndAReasonArriveInTheCallersOwnClasses() throws Exception {
        assertThat(ring(0, PRICES)).isEqualTo(65);
        assertThat(ring(7, PRICES)).isEqualTo(7);
    }

    @Test
    void aReasonThatTheCallerDoesNotKnowPassesThroughIt() {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> ring(8, PRICES))
                .satisfies(revert -> {
                    assertThat(revert.code()).isEqualTo("Secret");
                    assertThat(revert.contract()).contains(new ContractId("prices"));
                    assertThat(revert.reason()).isEmpty();
                });
    }

    @Test
    void theCallersLimiterCoversTheCallee() {
        assertThatExceptionOfType(ExecutionLimitError.class).isThrownBy(() -> ring(9, PRICES));
    }

    @Test
    void noCalleeOrSeveralFailTheQuery() {
        Contract<?> namesake = LoadedCode.load(
                CodePackager.ofJar(ContractJar.read(FIRST.jar()), "Prices", Optional.of("{\"name\": \"other\"}")));

        assertThatIllegalArgumentException().isThrownBy(() -> ring(0)).withMessageContaining("no contract");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ring(0, PRICES, namesake))
                .withMessageContaining("several contracts with shop.Prices$PriceOf");
    }

    @ParameterizedTest
    @CsvSource({"'long cents, long fee', 'long fee, long cents'", "'PIECE, KILO', 'KILO, PIECE'"})
    void aCopyOfAnotherFormIsRejectedThoughItsBytesWouldFit(String before, String after) throws Exception {
        ring(0, PRICES);
        Contract<?> changed = pricesWith(before, after);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ring(0, changed))
                .withMessageContaining("has a different type in version 1 of prices");
    }

    @Test
    void anEnumThatHasGrownServesAnOlderCallerWithTheValuesThatItKnows() throws Exception {
        Contract<?> grown = pricesWith("PIECE, KILO", "PIECE, KILO, LITRE");

        assertThat(ring(1, grown)).isEqualTo(65);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ring(2, grown))
                .withMessageContaining("have incompatible values");
    }

    @Test
    void recordsThatHaveGainedAFieldServeAnOlderCallerWhileItIsEmpty() throws Exception {
        String grown = SOURCE.replace("Unit unit)", "Unit unit, @Added Optional<Long> deposit)")
                .replace("[of.item()])", "[of.item()], of.item() == 0 ? Optional.empty() : Optional.of(15L))")
                .replace("record PriceOf(int item)", "record PriceOf(int item, @Added Optional<String> shop)")
                .replace("PriceOf(ring.item())", "PriceOf(ring.item(), Optional.empty())");
        Contract<?> prices = LoadedCode.load(Compiled.of(grown).code("Prices"));

        assertThat(ring(0, prices)).isEqualTo(65);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ring(1, prices))
                .withMessageContaining("has an added field that this version of the contract does not have");
    }

    @Test
    void aCopyIsNoQueryOfTheContractThatHoldsIt() throws Exception {
        ContractCode till = FIRST.code("Till");

        assertThat(till.classes()).containsKey("shop.Prices$PriceOf").doesNotContainKey("shop.Prices$Secret");
        assertThat(RequestNames.of(till, ContractSchema.parse(till.schema().toUtf8())))
                .containsExactly("shop.Till$Ring");
    }
}
