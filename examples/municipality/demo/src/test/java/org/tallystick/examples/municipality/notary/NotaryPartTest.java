package org.tallystick.examples.municipality.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.application.Operation;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.contract.Signed;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.harness.HarnessService;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.notary.NotaryPart.NotaryAuthorities;
import org.tallystick.examples.municipality.notary.NotaryPart.ProveRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordSignedRoot;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.SettingException;
import org.tallystick.testkit.ContractTestHarness;

class NotaryPartTest {
    private static final int ROOTS_A_DAY = 2;

    private final TownHarnessLedger ledger = new TownHarnessLedger();
    private final ContractTestHarness harness = ledger.harness();
    private final HarnessKit kit = new HarnessKit(ledger);
    private final HarnessService service = new HarnessService(kit, Map.of(NotaryPart.AUTHORITIES.key(), ""));
    private final Organisation town = new Organisation(kit, "Kerfstede", URI.create("http://127.0.0.1/app/"));
    private final AccountId owner = harness.account("owner");
    private final AccountId thirdParty = harness.account("stranger");

    @BeforeEach
    void install() {
        ledger.decide(new Mandate(HarnessKit.TOWN, kit.service(), harness.custodians(HarnessKit.TOWN))
                .printService(HarnessService.printerKey())
                .calls());
        NotaryPart.install(town, service, ROOTS_A_DAY);
    }

    private static Hash root(long value) {
        return Hash.ofWords(value << 1, 0, 0, 0);
    }

    private <R> R visit(Operation<R> operation) {
        return service.call(thirdParty, operation);
    }

    private RecordSignedRoot signed(AccountId signer, Hash root, Optional<Hash> follows) {
        return new RecordSignedRoot(harness.sign(
                signer, NotaryProof.ownership(root, follows, harness.now().plusSeconds(300))));
    }

    @Test
    void aRepetitionSendsNothing() {
        Notarization plain = visit(new RecordRoot(root(1)));
        Notarization signed = visit(signed(owner, root(2), Optional.empty()));
        long height = harness.nextHeight();

        assertThat(visit(new RecordRoot(root(1)))).isEqualTo(plain);
        assertThat(visit(signed(owner, root(2), Optional.empty()))).isEqualTo(signed);
        assertThat(harness.nextHeight()).isEqualTo(height);
    }

    @Test
    void whatTheContractWouldRevertCostsNoTransaction() {
        visit(signed(owner, root(1), Optional.empty()));
        Signed<Ownership> own =
                signed(thirdParty, root(2), Optional.of(root(1))).signed();
        Signed<Ownership> posing = new Signed<>(own.ledger(), own.contract(), own.statement(), owner, own.signatures());
        long height = harness.nextHeight();

        assertRejected("NoEarlierVersion", () -> visit(new RecordSignedRoot(own)));
        assertRejected("WrongSignature", () -> visit(new RecordSignedRoot(posing)));
        assertRejected("RecordedOtherwise", () -> visit(signed(owner, root(1), Optional.of(root(1)))));

        assertThat(harness.nextHeight()).isEqualTo(height);
        assertThat(visit(signed(owner, root(2), Optional.of(root(1)))).version())
                .isEqualTo(2);
    }

    @Test
    void aFloodEndsAtTheLimitOfADayAndShowsInHealth() {
        visit(new RecordRoot(root(1)));
        assertThat(service.health()).isEmpty();
        visit(new RecordRoot(root(2)));

        assertRejected("NotaryFullToday", () -> visit(new RecordRoot(root(3))));
        assertThat(service.health()).singleElement().asString().contains("limit for today");

        harness.advance(Duration.ofDays(1));
        assertThat(service.health()).isEmpty();
        assertThat(visit(new RecordRoot(root(3))).version()).isEqualTo(1);
    }

    @Test
    void aFloodFromOneAddressLeavesMostOfTheDayToOthers() {
        int rootsADay = 60;
        HarnessService large = new HarnessService(kit, Map.of(NotaryPart.AUTHORITIES.key(), ""));
        NotaryPart.install(town, large, rootsADay);

        assertRejected(
                "NotaryFullToday",
                () -> LongStream.rangeClosed(0, rootsADay)
                        .forEach(next -> large.call(thirdParty, new RecordRoot(root(next + 1)))));

        assertThat(large.call(owner, new RecordRoot(root(100))).version()).isEqualTo(1);
        assertThat(large.health()).isEmpty();
    }

    @Test
    void onlyAnEntryThatExistsIsProven() {
        visit(new RecordRoot(root(1)));

        assertThat(visit(new ProveRoot(root(1), Optional.empty())).size()).isPositive();
        assertRejected("NotNotarized", () -> visit(new ProveRoot(root(1), Optional.of(owner))));
    }

    @Test
    void visitorsGetOnlyTheCertificatesOfTheFileOfAuthorities(@TempDir Path directory) throws IOException {
        String root = new FakeTimeStampAuthority("Stamp Office", "seed", harness::now, Duration.ofDays(90)).rootPem();
        Path file = Files.writeString(directory.resolve("roots.pem"), root + "the passphrase is secret\n");
        Map<String, String> options = Map.of(NotaryPart.AUTHORITIES.key(), file.toString());
        HarnessService trusting = new HarnessService(kit, options);

        NotaryPart.install(town, trusting);

        assertThat(trusting.call(thirdParty, new NotaryAuthorities())).isEqualTo(root.strip());
        assertThat(visit(new NotaryAuthorities())).isEmpty();
        Files.writeString(file, "no certificate");
        assertThatExceptionOfType(SettingException.class)
                .isThrownBy(() -> NotaryPart.install(town, new HarnessService(kit, options)));
    }
}
