package org.tallystick.signers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Bytes;

/** With {@link PinGuard} and {@link SharedModule}, against a library in Java. */
class Pkcs11DeviceTest {
    @TempDir
    private Path directory;

    private final FakeCryptoki library = new FakeCryptoki();
    private final List<Device> devices = new ArrayList<>();
    private long pinVersion;

    @BeforeEach
    void writeFiles() throws IOException {
        SecretFiles.write(directory.resolve("module.so"), "");
        writePin(FakeCryptoki.PIN + "\r\n");
    }

    @AfterEach
    void close() {
        devices.forEach(Device::close);
    }

    private void writePin(String pin) throws IOException {
        Files.setLastModifiedTime(
                SecretFiles.write(directory.resolve("pin"), pin), FileTime.fromMillis(1_000 * ++pinVersion));
    }

    private Device device(String path) {
        String address = "pkcs11:" + path + "?module-path=module.so&pin-source=file:pin";
        Device device = new Pkcs11Device(Pkcs11Uri.parse(address, directory), directory, module -> library);
        devices.add(device);
        return device;
    }

    private Device device() {
        return device("token=t;object=my%20key");
    }

    @Test
    void aUriIsDecoded() {
        assertThat(Pkcs11Uri.parse(
                        "pkcs11:token=Zo%C3%AB+;id=%01%ff;type=private?pin-source=file:///run/pin&module-path=/m.so",
                        directory))
                .isEqualTo(new Pkcs11Uri(
                        Path.of("/m.so"),
                        Map.of("token", "Zoë+"),
                        Optional.empty(),
                        Optional.of(Bytes.fromHex("01ff")),
                        Path.of("/run/pin")));
    }

    @Test
    void thePointIsReadWrappedOrBareAndOnlyOfEd25519() {
        assertThat(device().connect()).isEqualTo(library.key.publicKey());
        library.point = library.key.publicKey().encoded().toArray();
        assertThat(device().connect()).isEqualTo(library.key.publicKey());
        library.point = new byte[59];
        assertThatThrownBy(device()::connect).hasMessageContaining("another curve");
    }

    @Test
    void aWrongPinIsTriedOnceByAllSignersAndLaterProcesses() throws IOException {
        writePin("s3cret");
        Device first = device();
        for (Device device : List.of(first, first, device())) {
            assertThatThrownBy(device::connect)
                    .hasMessageContaining("rejected the PIN")
                    .hasMessageNotContaining("s3cret");
            device.close();
        }
        writePin(FakeCryptoki.PIN);
        first.connect();
        assertThat(library.triedPins).containsExactly("s3cret", FakeCryptoki.PIN);
    }

    /** As systemd writes a credential. */
    @Test
    void aWrongPinThatIsWrittenAtEachStartIsTriedTwice() throws IOException {
        for (int start = 0; start < 4; start++) {
            startWithWrongPin();
        }
        assertThat(library.triedPins).hasSize(2);

        writePin(FakeCryptoki.PIN);
        Path note;
        try (Stream<Path> files = Files.list(directory)) {
            note = files.filter(file -> file.getFileName().toString().startsWith("rejected-pin-"))
                    .findFirst()
                    .orElseThrow();
        }
        assertThatThrownBy(device()::connect).hasMessageContaining(note + " is deleted");
        Files.delete(note);
        assertThat(device().connect()).isEqualTo(library.key.publicKey());
    }

    @Test
    void theRightPinClearsEarlierRejections() throws IOException {
        for (int round = 0; round < 3; round++) {
            startWithWrongPin();
            writePin(FakeCryptoki.PIN);
            Device device = device();
            assertThat(device.connect()).isEqualTo(library.key.publicKey());
            device.close();
        }
    }

    private void startWithWrongPin() throws IOException {
        writePin("s3cret");
        Device device = device();
        assertThatThrownBy(device::connect).hasMessageContaining("rejected the PIN");
        device.close();
    }

    @Test
    void noPinIsTriedIfItIsEmptyOrTheLastOrMayBeOfAnotherToken() throws IOException {
        library.plugged = List.of(FakeCryptoki.token("t", true), FakeCryptoki.token("u", false));
        assertThatThrownBy(device()::connect).hasMessageContaining("one more wrong PIN");
        assertThatThrownBy(device("object=my%20key")::connect).hasMessageContaining("several tokens");
        writePin("\n");
        assertThatThrownBy(device("token=u;object=my%20key")::connect).hasMessageContaining("is empty");
        assertThat(library.triedPins).isEmpty();
    }

    @Test
    void aTokenThatComesBackIsFoundByRestartingTheLibrary() {
        library.plugged = List.of();
        Device device = device();
        assertThatThrownBy(device::connect).hasMessageContaining("the token is not present");
        library.plugged = List.of(FakeCryptoki.token("t", false));
        for (int withoutRestart = 0; withoutRestart < 3; withoutRestart++) {
            assertThatThrownBy(device::connect).hasMessageContaining("the token is not present");
        }
        assertThat(device.connect()).isEqualTo(library.key.publicKey());
    }

    @Test
    void afterAnotherSignersRestartASessionIsReplacedAndItsOldHandleLeftAlone() {
        Device old = device();
        old.connect();
        assertThatThrownBy(device("token=absent;object=k")::connect).hasMessageContaining("Present are [t]");
        Device withTheSameHandle = device();
        withTheSameHandle.connect();
        assertThat(old.sign(new byte[1])).isEqualTo(library.key.sign(new byte[1]));
        old.close();
        assertThat(library.sessions).contains(1L).hasSize(1);
        assertThat(withTheSameHandle.sign(new byte[1])).isEqualTo(library.key.sign(new byte[1]));
    }

    @Test
    void onlyTheLastSignerFinalisesTheLibrary() {
        device().connect();
        device().connect();
        devices.get(0).close();
        assertThat(library.sessions).hasSize(1);
        devices.get(1).close();
        assertThat(library.isInitialized).isFalse();
        assertThat(library.isUnloaded).isTrue();
    }

    @Test
    void aLibraryThatTheHostInitialisedIsNeverFinalised() {
        library.initialize();
        long ofHost = library.openSession(7);
        assertThatThrownBy(device("token=t;object=other")::connect).hasMessageContaining("no such private key");
        close();
        assertThat(library.sessions).containsExactly(ofHost);
    }
}
