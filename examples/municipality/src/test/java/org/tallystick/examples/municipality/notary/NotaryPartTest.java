package org.tallystick.examples.municipality.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.examples.municipality.BenchTown.assertRefused;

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
import org.tallystick.anchor.MadeUpAuthority;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.application.Mandate;
import org.tallystick.application.Operation;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.notary.Notary.Notarization;
import org.tallystick.contracts.notary.Notary.Ownership;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.bench.BenchKit;
import org.tallystick.examples.municipality.bench.BenchLedger;
import org.tallystick.examples.municipality.bench.BenchService;
import org.tallystick.examples.municipality.notary.NotaryPart.NotaryAuthorities;
import org.tallystick.examples.municipality.notary.NotaryPart.ProveRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordRoot;
import org.tallystick.examples.municipality.notary.NotaryPart.RecordSignedRoot;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.SettingException;
import org.tallystick.testkit.ContractBench;

class NotaryPartTest {
    private static final int ROOTS_A_DAY = 2;

    private final BenchLedger ledger = new BenchLedger();
    private final ContractBench bench = ledger.bench();
    private final BenchKit kit = new BenchKit(ledger);
    private final BenchService service = new BenchService(kit, Map.of(NotaryPart.AUTHORITIES.key(), ""));
    private final Organisation town = new Organisation(kit, "Kerfstede", URI.create("http://127.0.0.1/app/"));
    private final AccountId owner = bench.account("owner");
    private final AccountId stranger = bench.account("stranger");

    @BeforeEach
    void install() {
        ledger.decide(new Mandate(BenchKit.TOWN, kit.service(), bench.holders(BenchKit.TOWN)).calls());
        NotaryPart.install(town, service, ROOTS_A_DAY);
    }

    private static Hash root(long value) {
        return Hash.ofWords(value << 1, 0, 0, 0);
    }

    private <R> R visit(Operation<R> operation) {
        return service.call(stranger, operation);
    }

    private RecordSignedRoot signed(AccountId signer, Hash root, Optional<Hash> follows) {
        return new RecordSignedRoot(bench.sign(
                signer, NotaryProof.ownership(root, follows, bench.now().plusSeconds(300))));
    }

    @Test
    void aRepetitionSendsNothing() {
        Notarization plain = visit(new RecordRoot(root(1)));
        Notarization signed = visit(signed(owner, root(2), Optional.empty()));
        long height = bench.nextHeight();

        assertThat(visit(new RecordRoot(root(1)))).isEqualTo(plain);
        assertThat(visit(signed(owner, root(2), Optional.empty()))).isEqualTo(signed);
        assertThat(bench.nextHeight()).isEqualTo(height);
    }

    @Test
    void whatTheContractWouldRevertCostsNoTransaction() {
        visit(signed(owner, root(1), Optional.empty()));
        Signed<Ownership> own = signed(stranger, root(2), Optional.of(root(1))).signed();
        Signed<Ownership> posing = new Signed<>(own.ledger(), own.contract(), own.statement(), owner, own.signatures());
        long height = bench.nextHeight();

        assertRefused("NoEarlierVersion", () -> visit(new RecordSignedRoot(own)));
        assertRefused("WrongSignature", () -> visit(new RecordSignedRoot(posing)));
        assertRefused("RecordedOtherwise", () -> visit(signed(owner, root(1), Optional.of(root(1)))));

        assertThat(bench.nextHeight()).isEqualTo(height);
        assertThat(visit(signed(owner, root(2), Optional.of(root(1)))).version())
                .isEqualTo(2);
    }

    @Test
    void aFloodEndsAtTheLimitOfADayAndShowsInHealth() {
        visit(new RecordRoot(root(1)));
        assertThat(service.health()).isEmpty();
        visit(new RecordRoot(root(2)));

        assertRefused("NotaryFullToday", () -> visit(new RecordRoot(root(3))));
        assertThat(service.health()).singleElement().asString().contains("limit for today");

        bench.advance(Duration.ofDays(1));
        assertThat(service.health()).isEmpty();
        assertThat(visit(new RecordRoot(root(3))).version()).isEqualTo(1);
    }

    @Test
    void aFloodFromOneAddressLeavesMostOfTheDayToOthers() {
        int rootsADay = 60;
        BenchService large = new BenchService(kit, Map.of(NotaryPart.AUTHORITIES.key(), ""));
        NotaryPart.install(town, large, rootsADay);

        assertRefused(
                "NotaryFullToday",
                () -> LongStream.rangeClosed(0, rootsADay)
                        .forEach(next -> large.call(stranger, new RecordRoot(root(next + 1)))));

        assertThat(large.call(owner, new RecordRoot(root(100))).version()).isEqualTo(1);
        assertThat(large.health()).isEmpty();
    }

    @Test
    void onlyAnEntryThatExistsIsProven() {
        visit(new RecordRoot(root(1)));

        assertThat(visit(new ProveRoot(root(1), Optional.empty())).size()).isPositive();
        assertRefused("NotNotarized", () -> visit(new ProveRoot(root(1), Optional.of(owner))));
    }

    @Test
    void visitorsGetOnlyTheCertificatesOfTheFileOfAuthorities(@TempDir Path directory) throws IOException {
        String root = new MadeUpAuthority("Stamp Office", "seed", bench::now, Duration.ofDays(90)).rootPem();
        Path file = Files.writeString(directory.resolve("roots.pem"), root + "the passphrase is secret\n");
        Map<String, String> options = Map.of(NotaryPart.AUTHORITIES.key(), file.toString());
        BenchService trusting = new BenchService(kit, options);

        NotaryPart.install(town, trusting);

        assertThat(trusting.call(stranger, new NotaryAuthorities())).isEqualTo(root.strip());
        assertThat(visit(new NotaryAuthorities())).isEmpty();
        Files.writeString(file, "no certificate");
        assertThatExceptionOfType(SettingException.class)
                .isThrownBy(() -> NotaryPart.install(town, new BenchService(kit, options)));
    }
}
