package org.tallystick.node;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.contract.Contract;
import org.tallystick.gateway.spi.AccessRule;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.gateway.spi.RouteRegistry;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** A test extension that shows a text at {@code /signboard}. It has no service file, so other tests do not discover it. */
public final class SignboardExtension implements NodeExtension {
    static final Setting TEXT = Setting.of("signboard.text", "", "The text; disabled if empty");
    static final Setting FONT = Setting.of("signboard.font", "font.ttf", "The font", Setting.Trait.HOST_FILE);
    static final Setting OWNER = Setting.of("signboard.owner", "", "The owner", Setting.Trait.NOT_INHERITED);
    static final Setting LAMPS = Setting.of("signboard.lamps", "1", "The number of lamps", Setting.Trait.HOST_LEVEL);

    static final class Signboard implements LedgerService, RouteProvider {
        final NodeSettings settings;
        final boolean isOfTenant;
        volatile AccountId account;

        Signboard(InstallContext node) {
            this.settings = node.settings();
            this.isOfTenant = node.tenants().isPresent();
        }

        @Override
        public void start(Ledger ledger) {
            account = settings.client(ledger).id();
        }

        @Override
        public String prefix() {
            return "/signboard";
        }

        @Override
        public void addRoutes(RouteRegistry routes, Ledger ledger) {
            routes.get("", "getSignboard", "The text")
                    .access(AccessRule.ANYONE)
                    .respondBytes(request -> Bytes.utf8(settings.text(TEXT)));
        }

        @Override
        public boolean makesLedgerVisible() {
            return true;
        }

        @Override
        public void close() {}
    }

    /** Runs an action with a context class loader whose service file names a class. */
    static <T> T discovering(String className, Path directory, Callable<T> action) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {serviceFile(className, directory)}, previous)) {
            thread.setContextClassLoader(loader);
            return action.call();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private static URL serviceFile(String className, Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
        Files.writeString(services.resolve(NodeExtension.class.getName()), className);
        return directory.resolve("classes").toUri().toURL();
    }

    @Override
    public List<Setting> settings() {
        return List.of(TEXT, FONT, OWNER, LAMPS);
    }

    @Override
    public List<Contract<?>> contracts(NodeSettings settings) {
        return settings.text(TEXT).isEmpty() ? List.of() : List.of(new Notebook());
    }

    @Override
    public void validate(NodeSettings settings) {
        if (settings.text(TEXT).length() > 20) {
            throw settings.wrong(TEXT, "it is too long");
        }
    }

    @Override
    public void install(InstallContext node) {
        if (!node.settings().text(TEXT).isEmpty()) {
            Signboard signboard = new Signboard(node);
            node.service(signboard);
            node.routes(signboard);
        }
    }
}
