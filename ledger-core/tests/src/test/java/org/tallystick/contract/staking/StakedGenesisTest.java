package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.testkit.CanonicalForm;

class StakedGenesisTest {
    private static final Instant TIME = Instant.parse("2027-01-01T00:00:00Z");

    private final Genesis genesis =
            StakedChain.genesis(TERMS, TIME, 2 * STAKE, 3 * STAKE).build();

    @Test
    void theBuilderDerivesWhatStakeNeeds() {
        assertThat(genesis.validators().powers()).containsExactly(2L, 3L);
        assertThat(genesis.openNetwork()).isTrue();
        assertThat(genesis.parameters().heartbeatMs()).isEqualTo(600_000);
        assertThat(genesis.trustingPeriod()).contains(Duration.ofMinutes(40));
    }

    @Test
    void bothFormsKeepTheTermsAndFounders() throws MalformedException {
        assertThat(GenesisCodec.decode(GenesisCodec.encode(genesis))).isEqualTo(genesis);
        assertThat(GenesisJson.parse(GenesisJson.print(genesis))).isEqualTo(genesis);
        assertThat(genesis.staking().orElseThrow().initialStakes().get(1).operator())
                .isEqualTo(id(1));
    }

    @Test
    void theTermsAndFoundersHaveOneBinaryForm() throws MalformedException {
        new CanonicalForm<Genesis>(GenesisCodec::encode, GenesisCodec::decode).check(genesis, new Random(1));
    }

    @Test
    void noNumberAndNoChangeInTheEconomyMakesATextFailOtherwiseThanByRejection() throws MalformedException {
        String text = GenesisJson.print(genesis);
        int start = text.indexOf("\"economy\"");
        Matcher number = Pattern.compile("(?<=: )[0-9]+").matcher(text).region(start, text.length());
        while (number.find()) {
            for (String other : List.of("0", "-1", "256", "2147483648", "9223372036854775807", "1e3", "null")) {
                readsBackOrIsRejected(
                        Bytes.utf8(text.substring(0, number.start()) + other + text.substring(number.end())));
            }
        }
        Random random = new Random(2);
        for (int i = 0; i < 300; i++) {
            Bytes changed = CanonicalForm.mutate(Bytes.utf8(text.substring(start)), random);
            readsBackOrIsRejected(
                    Bytes.fromHex(Bytes.utf8(text.substring(0, start)).toHex() + changed.toHex()));
        }
    }

    private static void readsBackOrIsRejected(Bytes text) throws MalformedException {
        Genesis read;
        try {
            read = GenesisJson.parse(text.toArray());
        } catch (MalformedException e) {
            assertThat(e.getMessage()).matches("(?s)[0-9]+:[0-9]+ at \\$.*: .+");
            return;
        }
        assertThat(GenesisJson.parse(GenesisJson.print(read))).isEqualTo(read);
        assertThat(GenesisCodec.decode(GenesisCodec.encode(read))).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "power": 2              | "power": 5              | follows from its stake
            "heartbeat_ms": 600000  | "heartbeat_ms": 0       | heartbeat_ms is from 1 to 600000
            "open_network": true    | "open_network": false   | open network
            "min_stake": 1000       | "min_stake": 2000001    | initial stake
            "max_validators": 5     | "max_validators": 1     | number of initial stakes
            "round_ms": 10000       | "round_ms": 70000       | at least a round
            "unbonding_ms": 3600000 | "unbonding_ms": 30060000 | 1 to 500 election intervals
            "slash_percent": 10     | "slash_percent": 0      | 1 to 100 percent
            """)
    void aTextThatDoesNotFitIsRejectedWithTheRule(String right, String wrong, String rule) {
        String text = GenesisJson.print(genesis).replace(right, wrong);

        assertThatThrownBy(() -> GenesisJson.parse(text))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(rule);
    }
}
