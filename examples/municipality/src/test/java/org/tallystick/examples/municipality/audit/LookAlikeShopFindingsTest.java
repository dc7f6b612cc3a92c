package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.shop;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.state;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;

class LookAlikeShopFindingsTest {
    private static final ShopTrail REAL = shop("real", state(0, "Fietsen van Dam", "1", "A"));

    private static List<FindingRule> beside(ShopState... states) {
        return rules(LookAlikeShopFindings.of(List.of(shop("new", states), REAL)));
    }

    @Test
    void aNameThatLooksLikeAnothersIsFoundAlsoWithItsNumberAndAfterARenaming() {
        for (String name : List.of("Fietsen van Dam", "Fietsen van Dam 2", "Fiеtsen van Dam B.V.", "Van Dam Fietsen")) {
            assertThat(beside(state(9, name, "1", "B"), state(10, "Harmless", "1", "B")))
                    .containsExactly(FindingRule.LOOK_ALIKE_SHOPS);
        }
    }

    @Test
    void twoFirmsThatHaveEverSharedAnAccountAreFound() {
        assertThat(beside(state(9, "De Tol", "2", "A"), state(10, "De Tol", "2", "B")))
                .containsExactly(FindingRule.SHARED_ACCOUNT);
    }

    @Test
    void branchesNumberedSchoolsAndOtherNamesAreNoFindings() {
        assertThat(beside(state(9, "Fietsen van Dam", "1", "A"))).isEmpty();
        assertThat(beside(state(9, "Fietsen de Boer", "2", "B"))).isEmpty();
        assertThat(LookAlikeShopFindings.of(List.of(
                        shop("a", state(0, "Basisschool 1", "1", "A")),
                        shop("b", state(0, "Basisschool 2", "2", "B")))))
                .isEmpty();
    }
}
