package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The CLI with a node whose application has none of the optional extensions. */
@Tag("slow")
class OptionalCommandsTest extends Terminal {
    /** Loads the CLI's classes anew, where they find neither an extension nor the PostgreSQL driver. */
    private static final class WithoutExtensions extends ClassLoader {
        WithoutExtensions() {
            super(OptionalCommandsTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.matches("org\\.(postgresql|tallystick\\.(anchor|ballot|certificates|relay))\\..*")) {
                throw new ClassNotFoundException(name);
            } else if (!name.startsWith("org.tallystick.cli.")) {
                return super.loadClass(name, resolve);
            } else if (findLoadedClass(name) != null) {
                return findLoadedClass(name);
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @Test
    void onlyTheCommandsOfAnExtensionNeedIt() throws Exception {
        Map<Setting, String> given = Map.of(
                Setting.DEVELOPMENT, "true",
                Setting.DIRECTORY, directory.resolve("app").toString(),
                Setting.LISTEN, "127.0.0.1:0");
        try (NodeSettings settings = new NodeSettings("", given);
                Ledger ledger = settings.builder(List.of())
                        .service(serverWithoutExtensions(settings))
                        .open()) {
            ok("app", "status --wait");
            String account = AccountCodec.idOf(settings.account().publicKey()).toString();
            String transaction = member("id", "app", "call token Issue symbol=EUR amount=1 to=" + account);
            Jars.build(directory.resolve("counter.jar"), Jars.counter(1));
            for (String command : List.of(
                    "prove issue.proof " + transaction,
                    "propose release counter.jar",
                    "vote",
                    "checkpoint trusted",
                    "store backup copy",
                    "fork")) {
                ok("app", command);
            }

            assertNeeds("anchor", "anchor status");
            assertNeeds("anchor", "propose anchoring");
            assertNeeds("anchor", "propose notary");
            assertNeeds("anchor", "prove --anchor anchored.proof " + transaction);
            assertNeeds("ballot", "propose polls");
            assertNeeds("ballot", "propose poll terms.json list.txt");
            assertNeeds("ballot", "poll trustee some-poll");
            assertThat(helpWithoutExtensions()).contains("check-proof");
            assertThat(ledger.health().isRunning()).isTrue();
        }
    }

    private static LedgerService serverWithoutExtensions(NodeSettings settings) throws ReflectiveOperationException {
        return (LedgerService) new WithoutExtensions()
                .loadClass(ControlServer.class.getName())
                .getConstructor(NodeSettings.class)
                .newInstance(settings);
    }

    private static String helpWithoutExtensions() throws ReflectiveOperationException {
        StringWriter output = new StringWriter();
        new WithoutExtensions()
                .loadClass(TallystickCli.class.getName())
                .getMethod("run", Writer.class, Writer.class, String[].class)
                .invoke(null, output, output, new String[] {"--help"});
        return output.toString();
    }

    private void assertNeeds(String extension, String command) {
        Typed typed = type("app", command);
        assertThat(typed.exit()).as("%s: %s", command, typed).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("add the dependency org.tallystick:tallystick-" + extension);
    }
}
