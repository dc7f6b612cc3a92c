package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.store.InMemoryAttachments;

class CustodianStoreTest {
    private static final Hash OWNER = Sha256.hash(Bytes.utf8("this node"));

    private final InMemoryAttachments volume = new InMemoryAttachments();
    private final CustodianRuntime runtime = new SimulatedTime().runtime();
    private final ScriptedLink link = new ScriptedLink();
    private final LastCopies lastCopies = new LastCopies(link, ScriptedLink.SELF.publicKey());
    private InMemoryAttachments vault = new InMemoryAttachments();
    private StoreMark onLedger = StoreMark.NONE;
    private Optional<byte[]> besideBlocks = Optional.empty();
    private int declarations;
    private int checkIns;
    private long nanoTime;
    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private Map<String, byte[]> olderFiles;
    private byte[] olderRoot;
    private CustodianStore running;
    private CheckInSchedule schedule;
    private Hash held;

    private final CustodianStore.Registry registry = new CustodianStore.Registry() {
        @Override
        public CompletableFuture<Boolean> accepts(CheckIn call) {
            checkIns++;
            if (!call.lossDeclared() && !call.store().continues(onLedger)) {
                return completedFuture(false);
            }
            declarations += call.lossDeclared() ? 1 : 0;
            onLedger = call.store();
            return completedFuture(true);
        }

        @Override
        public StoreMark recorded() {
            return onLedger;
        }
    };

    private final VolumeMarkerRecord note = new VolumeMarkerRecord() {
        @Override
        public Optional<byte[]> read() {
            return besideBlocks;
        }

        @Override
        public void write(byte[] value) {
            besideBlocks = Optional.of(value);
        }
    };

    private enum Mishap {
        NO_VOLUME,
        NO_VAULT,
        NEITHER,
        OLDER_VOLUME,
        OLDER_VAULT,
        OLDER_BOTH,
        FOREIGN_VAULT,
        DAMAGED_KEYS
    }

    private void suffer(Mishap mishap) throws IOException {
        if (Set.of(Mishap.NO_VOLUME, Mishap.NEITHER, Mishap.OLDER_VOLUME, Mishap.OLDER_BOTH)
                .contains(mishap)) {
            volume.files.clear();
        }
        if (mishap == Mishap.OLDER_VOLUME || mishap == Mishap.OLDER_BOTH) {
            volume.files.putAll(olderFiles);
        }
        switch (mishap) {
            case NO_VAULT, NEITHER -> vault = new InMemoryAttachments();
            case OLDER_VAULT, OLDER_BOTH -> vault.replace(olderRoot);
            case FOREIGN_VAULT -> vault.replace(new byte[32]);
            case DAMAGED_KEYS ->
                volume.files.replaceAll((name, bytes) -> name.startsWith("keys-") ? new byte[200] : bytes);
            default -> {}
        }
    }

    private CustodianSetup setup(String... declared) {
        CustodianOptions options = new CustodianOptions(Set.of(), Duration.ofDays(1), Set.of(declared), List.of());
        return new CustodianSetup(
                volume, vault, MockSigner.numbered(1), SaltSource.SECURE, options, Optional.empty(), false);
    }

    private void checkIn() throws IOException {
        runtime.await(() -> schedule.checkInNow(List.of()));
    }

    private void markNewFiles() throws IOException {
        runtime.await(() -> schedule.afterNewFiles(List.of()));
    }

    private void open(StoreMark known, String... declared) throws IOException {
        running = CustodianStore.open(setup(declared), note, OWNER, known, lastCopies::isAnyMissingFrom, () -> now);
        schedule = new CheckInSchedule(running, registry, () -> nanoTime);
    }

    private void start(String... declared) throws IOException {
        open(onLedger, declared);
        checkIn();
    }

    private StoreLossException openFailure(String... declared) {
        StoreLossException loss = catchThrowableOfType(StoreLossException.class, () -> open(onLedger, declared));
        assertThat(loss).isNotNull();
        return loss;
    }

    private Hash put() throws IOException {
        List<Part> parts = List.of(new Part("scan", true, Blob.of(Bytes.utf8("a bill"))));
        return running.files()
                .put("town", now, () -> {}, out -> AttachmentContent.write(Hash.ZERO, parts, SaltSource.SECURE, out))
                .commitment();
    }

    private void read(String purpose) throws IOException {
        running.logAccess(entry(), new AccountId(OWNER), purpose, "town");
    }

    private Registration entry() {
        AccountId subject = new AccountId(Hash.ZERO);
        DepositTerms terms = new DepositTerms("Bill", new DataClass("a", "b"), subject, subject, Optional.empty(), now);
        return new Registration(held, terms, now, now, List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    /** The older copy is one of the running node, without its last attachment. */
    @BeforeEach
    void holdOne() throws IOException {
        start();
        put();
        olderFiles = Map.copyOf(volume.files);
        olderRoot = vault.root().orElseThrow();
        held = put();
        markNewFiles();
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsOpenedOrWrittenUntilThisVeryLossIsDeclared(Mishap mishap) throws IOException {
        suffer(mishap);
        Map<String, byte[]> files = Map.copyOf(volume.files);
        Optional<Bytes> root = vault.root().map(Bytes::copyOf);
        String code = openFailure("another code").code();
        assertThat(volume.files).isEqualTo(files);
        assertThat(vault.root().map(Bytes::copyOf)).isEqualTo(root);

        start(code);
        assertThat(declarations).isEqualTo(1);
        assertThat(running.files().all()).doesNotContain(held);
        Hash later = put();
        start(code);
        assertThat(running.files().verify(later)).isTrue();
        assertThat(declarations).isEqualTo(1);
        suffer(mishap);
        assertThatThrownBy(() -> start(code)).isInstanceOf(StoreLossException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"NEITHER", "OLDER_BOTH"})
    void withoutItsBlocksTheNodeLearnsOfTheLossFromTheLedgerHoweverOftenItRestarts(Mishap mishap) throws IOException {
        suffer(mishap);
        besideBlocks = Optional.empty();
        for (int restart = 0; restart < 5; restart++) {
            open(StoreMark.NONE);
            assertThatThrownBy(this::checkIn).isInstanceOf(StoreLossException.class);
        }
        int sent = checkIns;
        StoreLossException loss = catchThrowableOfType(StoreLossException.class, this::checkIn);
        assertThat(checkIns).as("a refused check-in is not repeated at once").isEqualTo(sent);
        open(StoreMark.NONE, loss.code());
        checkIn();
        assertThat(declarations).isEqualTo(1);
    }

    private void copyNow() {
        olderFiles = Map.copyOf(volume.files);
        olderRoot = vault.root().orElseThrow();
    }

    @Test
    void aCopySinceTheLastCheckInThatLacksOneFileIsALoss() throws IOException {
        copyNow();
        put();
        suffer(Mishap.OLDER_BOTH);
        assertThatThrownBy(() -> running.files().requirePresent()).isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThatThrownBy(this::put).isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThat(openFailure().code()).isEqualTo(onLedger.lossCode());
        start(onLedger.lossCode());
        start();
        assertThat(declarations).isEqualTo(1);
    }

    @Test
    void theOnlyCustodianDestroysNoKeyOfAFileThatAnUnfinishedCopyLacks() throws IOException {
        copyNow();
        removeFileOfHeld();

        StoreLossException loss = catchThrowableOfType(StoreLossException.class, this::start);
        assertThat(vault.root().orElseThrow()).isEqualTo(olderRoot);
        assertThat(loss).hasMessageContaining("1 of the 2 files");

        volume.files.putAll(olderFiles);
        start();
        assertThat(running.files().verify(held)).isTrue();
    }

    /** The register then lists this node as the only custodian of {@code held}. */
    private void removeFileOfHeld() {
        link.custodians.remove(ScriptedLink.ARCHIVE);
        link.entries.put(held, entry());
        volume.files.keySet().removeIf(name -> name.startsWith(SealedFile.PREFIX + held));
    }

    @Test
    void aFileThatIsDeclaredLostCostsNoOtherAndDeclaresNoLaterLoss() throws IOException {
        Hash stays = put();
        removeFileOfHeld();
        String code = openFailure().code();

        start(code);
        start();

        assertThat(running.files().verify(stays)).isTrue();
        assertThat(declarations).isZero();
        held = stays;
        removeFileOfHeld();
        assertThat(openFailure(code)).hasMessageContaining("1 of the 2 files");
    }

    @Test
    void aCustodianThatCanFetchAMissingFileStartsWithoutIt() throws IOException {
        removeFileOfHeld();
        link.custodians.add(ScriptedLink.ARCHIVE);

        start();

        assertThat(running.files().all()).hasSize(1);
    }

    @Test
    void aCrashAtAnyStepOfAnErasureIsNoLoss() throws IOException {
        link.custodians.remove(ScriptedLink.ARCHIVE);
        for (int steps = 0; steps < 12; steps++) {
            Hash goes = put();
            held = goes;
            link.entries.put(goes, entry());
            volume.stepsLeft.set(steps);
            assertThatThrownBy(() -> running.files().erase(List.of(goes))).hasMessage("the power is off");
            volume.stepsLeft.set(Long.MAX_VALUE);
            start();
        }
        assertThat(declarations).isZero();
    }

    @Test
    void aCopyThatHasGoneAstrayIsSignedAsALossOnceAndCostsNoAttachment() throws IOException {
        volume.files.put(AttachmentStore.COPY_LOST, new byte[0]);

        start();
        start();

        assertThat(declarations).isEqualTo(1);
        assertThat(running.files().verify(held)).isTrue();
    }

    @Test
    void aNodeThatHasNeverHadAStoreHasNoCopyToLose() throws IOException {
        suffer(Mishap.NEITHER);
        onLedger = StoreMark.NONE;
        besideBlocks = Optional.empty();
        volume.files.put(AttachmentStore.COPY_LOST, new byte[0]);

        start();
        start();

        assertThat(declarations).isZero();
    }

    @Test
    void aCopyThatLacksOneReadingIsALossOfTheLog() throws IOException {
        read("assessment");
        copyNow();
        read("appeal");
        suffer(Mishap.OLDER_BOTH);
        assertThat(openFailure()).hasMessageContaining("access log");
        start(openFailure().code());
        start();
        assertThat(declarations).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aCrashAtAnyStepOfADeclaredLossStillSignsIt(Mishap mishap) throws IOException {
        suffer(mishap);
        StoreLossException loss = openFailure();
        for (int steps = 0; loss != null; steps++) { // each start gets a step further
            String code = loss.code();
            volume.stepsLeft.set(steps);
            assertThatThrownBy(() -> start(code)).hasMessage("the power is off");
            volume.stepsLeft.set(Long.MAX_VALUE);
            loss = catchThrowableOfType(StoreLossException.class, this::start);
        }

        assertThat(declarations).isEqualTo(1);
        assertThat(running.files().all()).doesNotContain(held);
    }

    @Test
    void aCrashAtAnyStepOfANewFileIsNoLoss() throws IOException {
        for (int steps = 0; steps < 4; steps++) {
            volume.stepsLeft.set(steps);
            assertThatThrownBy(this::put).hasMessage("the power is off");
            volume.stepsLeft.set(Long.MAX_VALUE);
            start();
        }
        assertThat(declarations).isZero();
    }

    @Test
    void aLedgerThatIsBehindOrWasSetBackIsNoLoss() throws IOException {
        StoreMark ofLostStore = onLedger;
        suffer(Mishap.NEITHER);
        start(openFailure().code());
        open(ofLostStore);
        checkIn();
        onLedger = new StoreMark(onLedger.id(), 1);
        start();
        assertThat(declarations).isEqualTo(1);
    }

    @Test
    void theStoreOfAnotherNodeIsLeftAlone() {
        Map<String, byte[]> files = Map.copyOf(volume.files);
        assertThatThrownBy(() -> CustodianStore.open(
                        setup(), note, Hash.ZERO, StoreMark.NONE, lastCopies::isAnyMissingFrom, () -> now))
                .hasMessageContaining("another node");
        assertThat(volume.files).isEqualTo(files);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_VOLUME", "OLDER_VOLUME", "OLDER_VAULT", "FOREIGN_VAULT"})
    void whatDisappearsWhileTheNodeRunsErasesNothingAndLosesNothing(Mishap mishap) throws IOException {
        Hash goes = put();
        Map<String, byte[]> files = Map.copyOf(volume.files);
        byte[] root = vault.root().orElseThrow();
        suffer(mishap);
        byte[] inVault = vault.root().orElseThrow();
        assertThatThrownBy(() -> running.files().erase(List.of(goes)))
                .isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThatThrownBy(this::checkIn).isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThat(vault.root().orElseThrow()).isEqualTo(inVault);

        volume.files.putAll(files);
        vault.replace(root);
        running.files().erase(List.of());
        start();
        assertThat(running.files().all()).contains(held).doesNotContain(goes);
    }

    @Test
    void withoutItsVolumeTheNodeTakesAndLogsNothing() {
        volume.files.clear();
        assertThatThrownBy(this::put).isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThatThrownBy(() -> read("assessment")).isInstanceOf(KeyRing.VolumeChangedException.class);
        assertThat(volume.files).isEmpty();
    }

    @Test
    void aLogThatIsAbsentOrCutShortIsALossOfTheLogOnly() throws IOException {
        String today = "log-" + now.getEpochSecond() / 86_400;
        List<Runnable> mishaps = List.of(
                () -> volume.files.remove(today),
                () -> volume.files.compute(today, (name, bytes) -> Arrays.copyOf(bytes, bytes.length - 1)),
                () -> volume.files.keySet().removeIf(name -> name.startsWith("log-")));
        for (Runnable mishap : mishaps) {
            Instant before = now;
            read("assessment");
            start();
            assertThat(AttachmentAccessLog.isComplete(running.log().about(Set.of(held)), before))
                    .isTrue();
            mishap.run();
            now = now.plusSeconds(100);
            start(openFailure().code());
            assertThat(AttachmentAccessLog.isComplete(running.log().about(Set.of(held)), before))
                    .isFalse();
        }
        assertThat(declarations).isZero();
        assertThat(running.files().all()).contains(held);
    }

    @Test
    void aListOfDerivedPlacesThatIsCutShortAnywhereIsALoss() throws IOException {
        running.derived().addAll(Set.of("a listener", "a table"));
        byte[] whole = volume.files.get(DerivedDataLocations.FILE);

        for (int length = 0; length < whole.length; length++) {
            volume.files.put(DerivedDataLocations.FILE, Arrays.copyOf(whole, length));
            assertThat(openFailure()).hasMessageContaining("the file derived is missing or corrupt");
        }
        volume.files.put(DerivedDataLocations.FILE, whole);
        start();
        assertThat(running.derived().containsAll(Set.of("a listener", "a table")))
                .isTrue();
    }

    @Test
    void aDayThatDisappearsWhileTheNodeRunsIsNotFilledWithZeros() throws IOException {
        read("assessment");
        volume.files.keySet().removeIf(name -> name.matches("log-[0-9]+"));
        assertThatThrownBy(() -> read("appeal")).isInstanceOf(IOException.class);
        assertThat(openFailure()).hasMessageContaining("access log");
    }

    @Test
    void anOrganisationThatReadsWithoutEndLeavesLinesOfTheLogToTheOthers() throws IOException {
        InMemoryAttachments empty = new InMemoryAttachments();
        AttachmentAccessLog log = new AttachmentAccessLog(
                empty, Map.of(), new VolumeMarker(empty, Map.of(), note), new VolumeQuotas(empty), 10, () -> now);
        AccountId reader = new AccountId(OWNER);
        for (int line = 0; line < 5; line++) {
            log.add(entry(), reader, "purpose " + line, "hostile");
        }
        assertThatThrownBy(() -> log.add(entry(), reader, "one more", "hostile"))
                .hasMessageContaining("its quota");
        log.add(entry(), reader, "assessment", "town");
        now = now.plusSeconds(86_400);
        log.add(entry(), reader, "one more", "hostile");
    }

    @Test
    void daysThatHaveBeenRemovedAreNoLoss() throws IOException {
        read("assessment");
        running.log().removeOld(now.plusSeconds(800 * 86_400L));
        start();
        assertThat(running.log().isIntact()).isTrue();
    }

    @Test
    void aCrashAtAnyStepOfTheFirstStartIsNoLoss() throws IOException {
        for (int steps = 0; steps < 4; steps++) {
            volume.files.clear();
            vault = new InMemoryAttachments();
            onLedger = StoreMark.NONE;
            volume.stepsLeft.set(steps);
            assertThatThrownBy(this::start).hasMessage("the power is off");
            volume.stepsLeft.set(Long.MAX_VALUE);
            start();
        }
        assertThat(declarations).isZero();
    }

    @Test
    void newFilesCauseAtMostOneCheckInAMinute() throws IOException {
        int sent = checkIns;
        put();
        markNewFiles();
        assertThat(checkIns).isEqualTo(sent);
        for (int minute = 0; minute < 3; minute++) {
            nanoTime += CheckInSchedule.INTERVAL.toNanos();
            markNewFiles();
        }
        assertThat(checkIns).isEqualTo(sent + 1);
    }
}
