package org.tallystick.examples.municipality.shops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.PrintedCode;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.SimulatedDesk;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Tests what an unknown client's registration can cost the town. {@link ShopsIT} covers the queue and invitations. */
class RegistrationsTest {
    private static final PrivateKey KEY = PrivateKey.fromSeed(new byte[32]);
    private static final AccountId SHOP = AccountCodec.idOf(KEY.publicKey());
    private static final AccountId OTHER = new AccountId(Hash.ZERO);
    private static final Instant LATER = SimulatedDesk.NOW.plusSeconds(60);
    private static final ShopDetails DETAILS = new ShopDetails(
            "Tol",
            new Address("Markt", "1", "1234 AB", "Kerfstede"),
            "12345678",
            "Tol",
            "NL91ABNA0417164300",
            Trade.TOYS);

    private final SimulatedDesk desk = new SimulatedDesk();
    private final Registrations registrations = new Registrations(desk.town());

    private static Optional<Signed<OrganisationChoice>> choice(String organisation, Instant until) {
        OrganisationChoice choice = new OrganisationChoice(organisation, 1, until, Optional.empty());
        return Optional.of(new MembersContract().codec().sign(Hash.ZERO, choice, SHOP, KEY));
    }

    private void register(AccountId caller, Optional<Signed<OrganisationChoice>> choice) {
        registrations.register(new RegisterShop(DETAILS, Optional.empty(), choice), desk.requestOf(caller));
    }

    @Test
    void aChoiceThatWouldRevertIsNeverSent() {
        assertThatThrownBy(() -> register(OTHER, choice("town", LATER))).hasMessage("NotAllowed");
        assertThatThrownBy(() -> register(SHOP, choice("elsewhere", LATER))).hasMessage("NotAllowed");
        assertThatThrownBy(() -> register(SHOP, choice("town", SimulatedDesk.NOW)))
                .hasMessage("RequestExpired");
        desk.isSigned = false;
        assertThatThrownBy(() -> register(SHOP, choice("town", LATER))).hasMessage("WrongSignature");
        assertThat(desk.drafts).isEmpty();
    }

    @Test
    void aChoiceThatOnlyTheLedgerRejectsIsLeftOutSoThatTheRegistrationTakesItsPlace() {
        desk.whileDrafting = calls -> {
            if (!calls.isEmpty()) {
                throw new RevertedException("NumberUsed", "made for the test");
            }
        };
        register(SHOP, choice("town", LATER));
        assertThat(desk.drafts).extracting(List::size).containsExactly(1, 0);
    }

    @Test
    void clientsRegisterOneAtATimeAndAFailureReleasesThePermit() {
        desk.whileDrafting = calls -> register(OTHER, Optional.empty());
        assertThatThrownBy(() -> register(SHOP, Optional.empty())).isInstanceOf(LedgerBusyException.class);

        desk.whileDrafting = calls -> {};
        register(OTHER, Optional.empty());
        assertThat(desk.drafts).hasSize(2);
    }

    @Test
    void aForgedInvitationIsRejected() {
        RegisterShop wish =
                new RegisterShop(DETAILS, Optional.of(PrintedCode.random('N').text()), Optional.empty());
        assertThatThrownBy(() -> registrations.register(wish, desk.requestOf(SHOP)))
                .hasMessage("WrongInvitation");
        assertThat(desk.drafts).isEmpty();
    }
}
