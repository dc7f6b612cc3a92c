package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.node.NodeApplication.Setup;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;

class TownSettingsTest {
    private final Map<Setting, String> node =
            new HashMap<>(Map.of(Setting.APPLICATION, TownApplication.NAME, Setting.GATEWAY_LISTEN, "127.0.0.1:8640"));
    private final Map<String, String> town = new HashMap<>(Map.of(
            "town.name", "Delft",
            "town.address", "Markt 1",
            "town.help", "14 015",
            "town.iban", "nl91 abna 0417 1643 00"));

    private TownSettings read(boolean isOperator) {
        return withSetup(setup -> TownSettings.read(setup, isOperator));
    }

    private <T> T withSetup(Function<Setup, T> reader) {
        try (NodeSettings settings = new NodeSettings("", node, town)) {
            Values values = settings.applicationValues().orElseThrow();
            return reader.apply(new Setup(settings, values, new LedgerBuilder(), Optional.empty(), Optional.empty()));
        }
    }

    @Test
    void lettersNameTheFirstAddressOfTheGateway() {
        assertThat(read(true).publicUrl()).hasToString("http://127.0.0.1:8640/app/");
        node.put(Setting.GATEWAY_ADDRESSES, "https://delft.example/pas/, https://other.example");
        assertThat(read(true).publicUrl()).hasToString("https://delft.example/pas/app/");
    }

    @Test
    void theAccountIsCheckedAndObjectionsGoToTheAddress() {
        assertThat(read(true).iban()).isEqualTo("NL91ABNA0417164300");
        assertThat(read(true).objections()).isEqualTo("Markt 1");
    }

    @ParameterizedTest
    @CsvSource({"town.name, ''", "town.address, ''", "town.help, ''", "town.iban, NL92ABNA0417164300", "town.bic, ABN"})
    void aWrongSettingIsNamed(String key, String value) {
        town.put(key, value);
        assertThatThrownBy(() -> read(true))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("application." + key);
    }

    @Test
    void anOrganisationWithoutBenefitsNeedsNoneOfThem() {
        town.clear();
        town.put("organisation", "insurer");
        assertThat(withSetup(TownSettings::withoutBenefits).name()).isEqualTo("insurer");
        town.put("name", "Eendracht");
        assertThat(withSetup(TownSettings::withoutBenefits).name()).isEqualTo("Eendracht");
    }

    @Test
    void subjectsAreAListAndBenefitsByDefault() {
        assertThat(subjects()).containsExactly(TownSubject.BENEFITS);
        town.put("subjects", "care, agreements");
        assertThat(subjects()).containsExactly(TownSubject.AGREEMENTS, TownSubject.CARE);
    }

    @ParameterizedTest
    @CsvSource({
        "care, '', add agreements",
        "invoices, '', not \"invoices\"",
        "'', '', expected",
        "agreements, delft, audits"
    })
    void wrongSubjectsAreExplained(String subjects, String audits, String advice) {
        town.putAll(Map.of("subjects", subjects, "audits", audits));
        assertThatThrownBy(this::subjects).hasMessageContainingAll("application.subjects", advice);
    }

    private Set<TownSubject> subjects() {
        return withSetup(setup -> TownSubject.read(setup.values()));
    }

    @Test
    void theAuditorNeedsOnlyTheName() {
        town.keySet().retainAll(Set.of("town.name"));
        assertThat(read(false).name()).isEqualTo("Delft");
    }
}
