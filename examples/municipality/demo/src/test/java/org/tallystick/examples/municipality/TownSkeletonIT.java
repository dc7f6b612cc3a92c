package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.model.Parameters;

@Timeout(300)
@Tag("smoke")
class TownSkeletonIT {
    private final DemoTown town = SharedTown.get();

    @Test
    void aNewTownHasTheNewestProtocol() {
        assertThat(town.ledger().genesis().parameters().protocol()).isEqualTo(Parameters.MAX_PROTOCOL);
    }

    @Test
    void aKnownShopIsAdmittedToANewSchemeInWhichAPhoneIsActivated() {
        PrivateKey shop = Shopkeepers.admitted(town, Trade.TOYS);
        LocalDate today = town.today();
        Scheme scheme = town.carryOut(new CreateScheme(
                        SchemeDesk.budget("Bekend"), today, today.plusYears(1), 100_000, 1, true, true))
                .scheme();

        PrivateKey phone = Residents.activate(town, Residents.household(town, scheme), scheme);

        assertThat(town.query(new AdmissionOf(scheme, AccountCodec.idOf(shop.publicKey())))
                        .takesPart())
                .isTrue();
        assertThat(town.query(new CardOf(AccountCodec.idOf(phone.publicKey())))).isPresent();
    }
}
