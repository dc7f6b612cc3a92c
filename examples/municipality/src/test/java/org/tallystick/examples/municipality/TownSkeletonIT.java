package org.tallystick.examples.municipality;

@Timeout(300)
class TownSkeletonIT {
    private final MadeUpTown town = SharedTown.get();

    @Test
    void aKnownShopIsAdmittedToANewSchemeInWhichAPhoneIsActivated() {
        PrivateKey shop = Shopkeepers.admitted(town, Trade.TOYS);
        LocalDate today = town.today();
        Scheme scheme = town.carryOut(new CreateScheme(SchemeDesk.budget("Bekend"), today, today.plusYears(1), 100_000, 1, true, true)).scheme();

        PrivateKey phone = Residents.activate(town, Residents.household(town, scheme), scheme);

        assertThat(town.query(new AdmissionOf(scheme, AccountCodec.idOf(shop.publicKey()))).takesPart()).isTrue();
        assertThat(town.query(new CardOf(AccountCodec.idOf(phone.publicKey())))).isPresent();
    }
}
