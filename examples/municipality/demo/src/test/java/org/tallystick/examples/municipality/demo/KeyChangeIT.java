package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.application.signin.StaffSignIn.ListStaff;
import org.tallystick.application.signin.StaffSignIn.StaffMember;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.DeviceRecords.WithdrawDevice;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.model.AccountId;
import org.tallystick.node.NodeSettings;

/** Does what {@code who-can-do-what.md} says for each of the town's three keys. */
@Timeout(600)
class KeyChangeIT {
    private static final Quantity TEN_EUROS = Quantity.cents(1_000);

    private final DemoTown town;
    private final Path home;

    KeyChangeIT(@TempDir Path directory) throws IOException {
        town = DemoTown.start(directory);
        home = town.home(DemoTown.TOWN);
    }

    @AfterEach
    void end() {
        town.close();
    }

    @Test
    void theTownWorksOnWithNewKeys() throws IOException {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Sleutels"));
        Resident resident = Residents.household(town, scheme);

        replace("pin");
        changeServiceKey();

        assertThat(FamiliesDesk.household(town, resident.id())).isEqualTo(resident.household());
        Phone.activate(town, Postroom.replace(town, resident.id(), Parent.FIRST));
        PrivateKey shop = Shopkeepers.admitted(town, Trade.TOYS, scheme);
        var card = PaperDesk.card(town, resident.right(scheme), TEN_EUROS, TEN_EUROS);
        new Till(town, shop, Trade.TOYS).book(PaperDesk.cardSale(town, card, scheme, shop, Trade.TOYS, TEN_EUROS));

        ApplicationClient before = town.officer(0);
        changeSignInKey(before.call(new ListStaff(false)));

        assertThatThrownBy(() -> before.call(new ListStaff(false))).hasMessage("NotAllowed");
        ApplicationClient first = signedIn(0);
        CreateScheme next = new CreateScheme(
                SchemeDesk.budget("Daarna"), town.today(), town.today().plusYears(1), 100_000, 1, true, true);
        Summary order = signedIn(1).approve(first.submit(first.call(next).order()));
        assertThat(order.done()).isEqualTo(order.steps());
    }

    private void changeServiceKey() throws IOException {
        town.decide(new RemoveAccount(DemoTown.TOWN, replace(KitOptions.SERVICE)));
        startWithMandate();
    }

    private void changeSignInKey(List<StaffMember> staff) throws IOException {
        town.decide(Stream.<Call<?>>concat(
                        Stream.of(new RemoveAccount(DemoTown.TOWN, replace(StaffSignIn.SIGNER))),
                        staff.stream()
                                .flatMap(member -> member.devices().stream())
                                .map(device -> new WithdrawDevice(DemoTown.TOWN, device.device())))
                .toArray(Call<?>[]::new));
        startWithMandate();
    }

    /** Returns the account of the old key. */
    private AccountId replace(String name) throws IOException {
        AccountId old = AccountCodec.idOf(town.signer(name).publicKey());
        Path file = home.resolve(name + ".p12");
        Files.delete(file);
        KeyFile.create(
                file,
                NodeSettings.ACCOUNT_KEY,
                town.key("second " + name),
                Files.readString(home.resolve("passphrase")).toCharArray());
        return old;
    }

    private void startWithMandate() throws IOException {
        town.start(DemoTown.TOWN);
        try (NodeSettings settings = DemoTownNode.settingsIn(home)) {
            List<Call<?>> calls =
                    new TownApplication().mandate(settings.applicationValues().orElseThrow(), town.ledger());
            for (int from = 0; from < calls.size(); from += Proposal.MAX_CALLS) {
                town.decide(calls.stream().skip(from).limit(Proposal.MAX_CALLS).toArray(Call<?>[]::new));
            }
        }
        town.awaitServing(DemoTown.TOWN);
    }

    private ApplicationClient signedIn(int officer) {
        ApplicationClient client = town.client(town.key("new sign-in " + officer));
        DemoIdentityProvider.signIn(client, DemoTown.OFFICERS.get(officer));
        return client;
    }
}
