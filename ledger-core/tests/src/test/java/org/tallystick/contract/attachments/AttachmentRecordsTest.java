package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.MockSigner;

class AttachmentRecordsTest {
    private static final DataClass BILLS = new DataClass("town", "bills");
    private static final Custodian TOWN = custodian(1, "town");
    private static final Custodian ARCHIVE = custodian(2, "archive");
    private static final Custodian NEIGHBOUR = custodian(3, "neighbour");

    private static Custodian custodian(int number, String organisation) {
        return new Custodian(MockSigner.numbered(number).publicKey(), organisation, Optional.empty());
    }

    private static ClassRules rules(List<Custodian> custodians, List<Custodian> invited) {
        return new ClassRules(1, 0, custodians, invited, List.of());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, a term", "40001, 0, a term", "1, -1, a cancellation period", "1, 721, a cancellation period"})
    void termAndCancellationPeriodHaveBounds(int days, int cancellationHours, String complaint) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SetClass(BILLS, days, cancellationHours, List.of()))
                .withMessageStartingWith(complaint);
    }

    @Test
    void aGrantNamesARoleAndAPurpose() {
        assertThatIllegalArgumentException().isThrownBy(() -> new ReadGrant("", "audit", Instant.EPOCH));
        assertThatIllegalArgumentException().isThrownBy(() -> new ReadGrant("clerk", "", Instant.EPOCH));
    }

    @Test
    void custodyTakesTwoCustodiansOfWhichOneIsResponsible() {
        ClassRules rules = rules(List.of(TOWN, ARCHIVE, NEIGHBOUR), List.of());

        assertThat(rules.isCustody(List.of(TOWN.node(), ARCHIVE.node()), "town"))
                .isTrue();
        assertThat(rules.isCustody(List.of(TOWN.node(), TOWN.node()), "town")).isFalse();
        assertThat(rules.isCustody(List.of(NEIGHBOUR.node(), ARCHIVE.node()), "town"))
                .isFalse();
    }

    @Test
    void oneCustodianSufficesOnlyIfTheClassNamesNoOtherNode() {
        List<PublicKey> signed = List.of(TOWN.node());

        assertThat(rules(List.of(TOWN), List.of()).isCustody(signed, "town")).isTrue();
        assertThat(rules(List.of(TOWN), List.of(ARCHIVE)).isCustody(signed, "town"))
                .isFalse();
    }

    @Test
    void aFormerCustodianGetsNothingNew() {
        ClassRules rules = rules(List.of(TOWN, CustodianRegistry.endedBy(ARCHIVE, Instant.EPOCH)), List.of());

        assertThat(rules.present()).containsExactly(TOWN);
        assertThat(rules.isHeldBy(ARCHIVE.node())).isFalse();
    }

    @Test
    void withoutMembersAValidatorIsAnOrganisationOfItsName() {
        NodeId node = new NodeId(TOWN.node());
        ValidatorSet validators = new ValidatorSet(
                0, List.of(new Validator("town", MockSigner.numbered(9).publicKey(), node)));

        assertThat(AttachmentsContract.organisationOf(node, Optional.empty(), validators))
                .contains("town");
        assertThat(AttachmentsContract.isOfItsOrganisation(ARCHIVE, Optional.empty(), validators))
                .isFalse();
    }
}
