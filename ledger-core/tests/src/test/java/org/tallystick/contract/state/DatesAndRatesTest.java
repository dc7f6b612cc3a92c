package org.tallystick.contract.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.example.invoices.Invoices;
import org.example.invoices.Invoices.Region;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.AmountTooLarge;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Personal;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.check.CodeCheck;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.NativeHarness;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

/** Dates, rates and the ledger's time zone, as a contract meets them. */
class DatesAndRatesTest {
    private static final ZoneId AMSTERDAM = ZoneId.of("Europe/Amsterdam");
    private static final Instant LATE_ON_NEW_YEARS_EVE = Instant.parse("2025-12-31T23:30:00Z");

    private final Invoices invoices = new Invoices.First();

    @Test
    void todayIsTheDateInTheLedgersZone() throws ContractRevert {
        ContractTestHarness harness = NativeHarness.of(invoices);
        harness.advance(Duration.between(harness.now(), LATE_ON_NEW_YEARS_EVE));
        Invoices.Quote quote = new Invoices.Quote(Amount.of(250), Decimal.parse("0.21"), Duration.ofDays(120));
        assertThat(harness.call(harness.account("clerk"), quote).day()).isEqualTo("2025-12-31");

        harness.timeZone(AMSTERDAM);
        assertThat(harness.call(harness.account("clerk"), quote))
                .isEqualTo(new Invoices.Quoted(
                        Amount.of(53),
                        LocalDate.of(2026, 1, 1),
                        YearMonth.of(2026, 1),
                        Instant.parse("2026-04-30T22:00:00Z")));
    }

    @Test
    void theCheckOfCodeAllowsDatesRatesAndIndexes() {
        assertThat(CodeCheck.problems(CodePackager.of(new Invoices.Second()))).isEmpty();
    }

    @Test
    void aProductThatIsTooLargeRevertsTheCall() {
        ContractTestHarness harness = NativeHarness.of(invoices);
        Invoices.Quote quote = new Invoices.Quote(Amount.of(Long.MAX_VALUE / 2), Decimal.of(3), Duration.ZERO);
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(harness.account("clerk"), quote))
                .matches(revert -> revert.reason().orElseThrow() instanceof AmountTooLarge);
    }

    @Test
    void theZoneIsPartOfTheGenesisInBothItsForms() throws Exception {
        Genesis.Builder builder =
                Genesis.builder("town", "bft", Instant.EPOCH).validator(new Generators(1).validator());
        Genesis inUtc = builder.build();
        Genesis zoned = builder.timeZone(AMSTERDAM).build();
        assertThat(GenesisCodec.chainId(zoned)).isNotEqualTo(GenesisCodec.chainId(inUtc));
        assertThat(GenesisCodec.decode(GenesisCodec.encode(zoned))).isEqualTo(zoned);
        assertThat(GenesisJson.parse(GenesisJson.print(zoned))).isEqualTo(zoned);
    }

    @Test
    void answersThatFollowFromTheZoneOrAnIndexAreProven() throws Exception {
        SoloLedger solo = new SoloLedger()
                .contract(invoices)
                .parameters(Parameters.DEFAULT.toBuilder().timeZone(AMSTERDAM).build());
        Invoices.InvoiceId id = new Invoices.InvoiceId(Region.SOUTH, 7);
        try (Ledger ledger = solo.open()) {
            Invoices.Put put = new Invoices.Put(id, new Invoices.Open("a", Optional.of(LocalDate.EPOCH)));
            ledger.account(MockSigner.numbered(1)).call(put).get();

            assertThat(proven(solo, ledger, new Invoices.DateOf(LATE_ON_NEW_YEARS_EVE)))
                    .isEqualTo("2026-01-01");
            assertThat(proven(solo, ledger, new Invoices.DueFrom(Region.SOUTH, LocalDate.EPOCH)))
                    .isEqualTo(List.of(id));
        }
    }

    private <R> R proven(SoloLedger solo, Ledger ledger, Query<R> query) throws Exception {
        ProofRequest request =
                ProofRequest.answer(invoices.id(), invoices.codec().encode(query));
        LightClient client = LightClient.of(solo.genesis(), new SequencerEngine()::finalityVerifier)
                .acceptingOneSigner()
                .with(new MockVerifier());
        VerificationResult result =
                client.verify(ledger.prove(request).get().resultOrThrow().toBytes());
        return ((VerificationResult.Verified) result).answer(invoices, query);
    }

    @Personal("application")
    record Applicant(LocalDate born, YearMonth since, Duration worked, Decimal share) {}

    @Test
    void aPersonalRecordHasTheseFieldsToo() throws Exception {
        Applicant applicant =
                new Applicant(LocalDate.of(1980, 2, 29), YearMonth.of(2020, 1), Duration.ofHours(36), Decimal.of(8, 1));
        PersonalCodec codec = PersonalCodec.of(Applicant.class);
        assertThat(codec.value(codec.parts(applicant))).isEqualTo(applicant);
    }

    private static final class Holder extends RecordContract {
        Holder(Class<?> type) {
            super("holder", 1);
            value("held", type);
        }
    }

    @Test
    void anImpossibleTypeIsRejectedWithItsReplacement() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Holder(BigDecimal.class))
                .withMessageContaining("use Decimal");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Holder(double.class))
                .withMessageContaining("use Decimal");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Holder(LocalDateTime.class))
                .withMessageContaining("use Instant");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Holder(byte[].class))
                .withMessageContaining("use Bytes");
    }
}
