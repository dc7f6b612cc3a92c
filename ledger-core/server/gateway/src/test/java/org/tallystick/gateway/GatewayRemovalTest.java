package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.gateway.TownMembers.OTHER;
import static org.tallystick.gateway.TownMembers.OWN;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.store.InMemoryAttachments;

/** Access to a gateway ends with membership. Each test keeps one access token, and never waits for a cache to expire. */
@Tag("slow")
class GatewayRemovalTest extends GatewayFixture {
    private static final AccountId READER = Town.id(FAMILY);
    private static final String DENIED = "403 MissingRole";

    private TownMembers members;

    private void openClosed(int protocol) {
        InMemoryAttachments attachments = new InMemoryAttachments();
        open(Town.node(directory, genesis -> genesis.closedNetwork().protocol(protocol))
                .attachments(attachments, attachments));
        members = new TownMembers(ledger);
        signIn(FAMILY);
    }

    private String read() {
        return outcome(get("/v1/blocks"));
    }

    private static AccessContract.Holder localReader(String scope) {
        return new AccessContract.Holder("local-reader", READER, scope);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theRemovalOfItsOrganisationEndsAListedReadersAccessUntilItIsAdmittedAgain(int protocol) {
        gateway.reader(READER);
        openClosed(protocol);
        members.admit(OTHER, READER);
        assertThat(read()).isEqualTo("200");
        Stream<String> events = lines(request("/v1/streams/events?contract=grants"));

        Town.decide(ledger, new RemoveOrganisation(OTHER));
        Town.call(ledger, Town.grant(1, 1, "secret"));

        assertThat(read()).isEqualTo(DENIED);
        assertThat(Stream.of("genesis", "status", "contracts/token/rows/balances", "attachments/" + Hash.ZERO)
                        .map(path -> outcome(get("/v1/" + path))))
                .containsOnly(DENIED);
        assertThat(get("/v1/blocks").body()).contains(protocol < 3 ? "admit it again" : "tallystick admit " + READER);
        assertThat(events.collect(Collectors.joining())).contains("MissingRole").doesNotContain("secret");

        members.admit(OWN, READER);
        assertThat(read()).isEqualTo("200");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void onlyTheNodesOwnGatekeeperEndsAListedReadersAccess(int protocol) {
        gateway.reader(READER);
        openClosed(protocol);

        members.admitAndRemove(OTHER, READER);
        assertThat(read()).isEqualTo("200");

        members.admitAndRemove(OWN, READER);
        assertThat(read()).isEqualTo(DENIED);

        members.admit(OTHER, READER);
        assertThat(read()).as("another member cannot undo it").isEqualTo(DENIED);

        var holder = new AccessContract.Holder(HttpGateway.ROLE, READER, "");
        Town.decide(ledger, new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED));
        assertThat(read()).isEqualTo("200");
    }

    @Test
    void theGovernorsRemovalEndsAGuestsAccessToo() {
        openClosed(2);
        AccessContract.Holder guest = new AccessContract.Holder(HttpGateway.ROLE, READER, "");
        Town.decide(ledger, new AccessContract.GrantToGuest(guest, AccessContract.Terms.UNLIMITED));
        members.admitAndRemove(OTHER, READER);
        assertThat(read()).isEqualTo("200");

        Town.decide(ledger, new RemoveAccount(OTHER, READER));

        assertThat(read()).isEqualTo(DENIED);
        members.admit(OTHER, READER);
        assertThat(read()).isEqualTo(DENIED);
    }

    @Test
    void aListedReaderDepositsOnlyWhileItIsAdmitted() {
        gateway.reader(READER);
        openClosed(3);
        Town.decide(
                ledger,
                new SetClass(
                        new DataClass(OWN, "benefits"),
                        1,
                        0,
                        List.of(ledger.nodeId().key())));
        Map<String, String> bill = Map.of("name", "Saartje", "scan", "+/8=");

        var refused = post("/v1/deposits/grants/Bill", bill);
        assertThat(outcome(refused)).isEqualTo("422 NOT_ADMITTED");
        assertThat(refused.body()).contains("tallystick admit " + READER);
        assertThat(ledger.attachments().usage().count()).isZero();

        members.admit(OWN, READER);
        assertThat(outcome(post("/v1/deposits/grants/Bill", bill))).isEqualTo("200");
    }

    @Test
    void aGatekeeperGivesAccessOnlyAtItsOwnOrganisationsGateways() {
        openClosed(3);
        members.admit(OTHER, READER);
        members.call(OTHER, new AccessContract.Grant(localReader(OTHER), AccessContract.Terms.UNLIMITED));
        assertThat(read()).isEqualTo(DENIED);
        for (String scope : List.of(OWN, "")) {
            assertThatThrownBy(() -> members.call(
                            OTHER, new AccessContract.Grant(localReader(scope), AccessContract.Terms.UNLIMITED)))
                    .hasMessageContaining("MissingRole");
        }

        members.call(OWN, new AccessContract.Grant(localReader(OWN + "/client"), AccessContract.Terms.UNLIMITED));
        assertThat(outcome(get("/v1/genesis"))).isEqualTo("200");
        assertThat(read()).isEqualTo(DENIED);

        members.call(OWN, new AccessContract.Grant(localReader(OWN), AccessContract.Terms.UNLIMITED));
        assertThat(read()).isEqualTo("200");

        members.call(OWN, new AccessContract.Revoke(localReader(OWN)));
        assertThat(read()).isEqualTo(DENIED);
    }

    @Test
    void belowProtocol3TheLocalRoleIsAnOrdinaryOne() {
        openClosed(2);
        members.admit(OWN, READER);
        AccessContract.Grant grant = new AccessContract.Grant(localReader(OWN), AccessContract.Terms.UNLIMITED);

        assertThatThrownBy(() -> members.call(OWN, grant)).hasMessageContaining("MissingRole");
        Town.decide(ledger, grant);
        assertThat(read()).isEqualTo(DENIED);
    }
}
