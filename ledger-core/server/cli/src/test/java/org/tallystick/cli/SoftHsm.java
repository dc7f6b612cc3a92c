package org.tallystick.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jna.Function;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.tallystick.fixtures.Programs;
import org.tallystick.support.AtomicFiles;

/** A real PKCS #11 token in a directory. This process uses the one that was made last. */
final class SoftHsm {
    static final String PIN = "pin-2718";
    private static final String MODULE = "/usr/lib/softhsm/libsofthsm2.so";

    private final Path home;
    private final Map<String, String> environment;

    SoftHsm(Path home, String... keys) throws IOException, InterruptedException {
        assumeTrue(Programs.isInstalled("pkcs11-tool") && Files.exists(Path.of(MODULE)), "needs softhsm2 and opensc");
        this.home = home;
        Path tokens = Files.createDirectories(home.resolve("tokens"));
        String configuration = Files.writeString(
                        home.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n")
                .toString();
        environment = Map.of("SOFTHSM2_CONF", configuration);
        Function.getFunction("c", "setenv").invokeInt(new Object[] {"SOFTHSM2_CONF", configuration, 1});
        AtomicFiles.restrictToOwner(Files.writeString(pinFile(), PIN + "\n"));
        run("softhsm2-util --init-token --free --label ledger --so-pin 5678 --pin " + PIN);
        for (String key : keys) {
            run("pkcs11-tool --module " + MODULE + " --login --pin " + PIN
                    + " --keypairgen --key-type EC:edwards25519 --label " + key);
        }
    }

    String run(String command) throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(command.split(" ", -1));
        program.environment().putAll(environment);
        return Programs.run(program);
    }

    /** What another process needs to see the token. */
    Map<String, String> environment() {
        return environment;
    }

    Path pinFile() {
        return home.resolve("pin");
    }

    String address(String key) {
        return "pkcs11:token=ledger;object=" + key + "?module-path=" + MODULE + "&pin-source=file:" + pinFile();
    }

    /** Whether a wrong PIN was tried since the last right one. */
    boolean hasSeenWrongPin() throws IOException, InterruptedException {
        return run("pkcs11-tool --module " + MODULE + " --list-token-slots").contains("user PIN count low");
    }

    void logInOnce() throws IOException, InterruptedException {
        run("pkcs11-tool --module " + MODULE + " --login --pin " + PIN + " --list-objects");
    }

    void unplug() throws IOException {
        Files.move(home.resolve("tokens"), home.resolve("away"));
    }

    void plugIn() throws IOException {
        Files.move(home.resolve("away"), home.resolve("tokens"));
    }
}
