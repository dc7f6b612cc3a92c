package org.tallystick.cli.internal.node;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.OnHost;
import org.tallystick.cli.internal.command.RunningHost;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeHost.Tenant;
import org.tallystick.node.NodeSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tenant management commands for a running host. */
@Command(
        name = "tenant",
        description = "Create, add, move or destroy the ledgers of a host.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TemplateCommand.class,
            TenantCommands.CreateTenant.class,
            TenantCommands.AddTenant.class,
            TenantCommands.ListTenants.class,
            TenantCommands.ShowTenant.class,
            TenantCommands.ConfigureTenant.class,
            TenantCommands.SuspendTenant.class,
            TenantCommands.ResumeTenant.class,
            TenantCommands.RestoreTenant.class,
            TenantCommands.MoveTenant.class,
            TenantCommands.DestroyTenant.class
        })
public final class TenantCommands {
    /** A command whose first argument is a tenant name. */
    abstract static class TenantCommand implements OnHost {
        @Parameters(index = "0", paramLabel = "NAME", description = "The tenant: a-z, 0-9 and dashes.")
        String name;
    }

    /** A command that creates a tenant. */
    abstract static class NewTenant extends TenantCommand {
        @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting of this tenant. Repeatable.")
        Map<String, String> settings = new LinkedHashMap<>();
    }

    @Command(name = "create", description = "Create a ledger from a template; every initial member runs this.")
    static final class CreateTenant extends NewTenant {
        @Parameters(index = "1", paramLabel = "TEMPLATE", description = "A file written by tallystick tenant template.")
        private Path file;

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "MEMBER", description = "Members, in any order.")
        private List<String> initialMembers;

        @Option(names = "--dry-run", description = "Only show the id that it would have.")
        private boolean dryRun;

        @Override
        public Reply run(RunningHost running) throws MalformedException {
            LedgerTemplate template = LedgerTemplate.load(file);
            if (!dryRun) {
                running.host().createTenant(name, template, initialMembers, settings);
            }
            return GenesisParts.reply(template.genesis(name, initialMembers), template.roles());
        }
    }

    @Command(name = "add", description = "Add an existing ledger from its trust file or genesis.")
    static final class AddTenant extends NewTenant {
        @Parameters(
                index = "1",
                paramLabel = "FILE",
                description = "A member's trust file, or a new network's genesis.")
        private Path file;

        @Parameters(index = "2", paramLabel = "ID", description = "The chain id, as confirmed by the other members.")
        private Hash id;

        @Option(names = "--backup", paramLabel = "FILE", description = "Restore from this backup.")
        private Path backup;

        @Override
        public Reply run(RunningHost running) {
            TrustFile trust = TrustFile.load(file);
            Genesis genesis = trust.genesis();
            if (!GenesisCodec.chainId(genesis).equals(id)) {
                throw Exit.OTHER_LEDGER.because(
                        file + " is the genesis of another ledger than " + id + "; ask for both again");
            } else if (backup == null) {
                running.host().add(name, trust, settings);
            } else {
                running.host().add(name, genesis, settings, backup);
            }
            return Reply.ok(NetworkSetupCommands.summary(
                                    genesis, running.settings().engines()) + name + " was added.")
                    .with("id", id);
        }
    }

    @Command(name = "list", description = "Show the tenants of this host.")
    static final class ListTenants implements OnHost {
        @Override
        public Reply run(RunningHost running) {
            List<Tenant> all = running.host().tenants();
            String lines = all.stream()
                    .map(tenant -> String.format(
                            Locale.ROOT,
                            "%-20s %s %s",
                            tenant.name(),
                            tenant.chainId().shortHex(),
                            tenant.describe()))
                    .collect(Collectors.joining("\n"));
            return Reply.ok(all.isEmpty() ? "This host has no tenants." : lines)
                    .with("tenants", all.stream().map(RunningHost::json).toList());
        }
    }

    @Command(name = "show", description = "Show a tenant's chain id and the inputs it is derived from.")
    static final class ShowTenant extends TenantCommand {
        @Override
        public Reply run(RunningHost running) throws MalformedException {
            Tenant tenant = running.tenant(name);
            try (NodeSettings settings = running.settings().ofTenant(name)) {
                Reply parts = GenesisParts.reply(settings.genesis());
                Optional<URI> page = running.host()
                        .ledger(name)
                        .flatMap(ledger -> ledger.service(HttpGateway.class))
                        .map(HttpGateway::link);
                String heading = tenant.describe()
                        + page.map(link -> "\nBlock explorer: " + link).orElse("");
                return new Reply(Exit.OK, heading + "\n" + parts.text(), parts.json())
                        .with("tenant", RunningHost.json(tenant))
                        .with("page", page.orElse(null));
            }
        }
    }

    @Command(name = "set", description = "Show a tenant's own settings, or change them and reopen it.")
    static final class ConfigureTenant extends TenantCommand {
        @Parameters(index = "1..*", paramLabel = "KEY[=VALUE]", description = "A key without a value is removed.")
        private List<String> changes = new ArrayList<>();

        @Override
        public Reply run(RunningHost running) {
            Map<String, String> values = new TreeMap<>(running.host().configuration(name));
            for (String change : changes) {
                String[] keyAndValue = change.split("=", 2);
                if (keyAndValue.length == 2) {
                    values.put(keyAndValue[0], keyAndValue[1]);
                } else if (values.remove(change) == null) {
                    throw Exit.USAGE.because(
                            name + " has no setting " + change + " to remove; write KEY=VALUE to set it");
                }
            }
            if (!changes.isEmpty()) {
                running.host().configure(name, values);
            }
            String lines = values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
            return Reply.ok(lines).with("settings", values);
        }
    }

    @Command(name = "suspend", description = "Close a tenant until it is resumed; its files stay.")
    static final class SuspendTenant extends TenantCommand {
        @Override
        public Reply run(RunningHost running) {
            running.host().suspend(name);
            return Reply.ok(name + " is suspended.");
        }
    }

    @Command(name = "resume", description = "Open a tenant again.")
    static final class ResumeTenant extends TenantCommand {
        @Override
        public Reply run(RunningHost running) {
            running.host().resume(name);
            return Reply.ok(name + " is open.");
        }
    }

    @Command(name = "restore", description = "Replace a tenant's blocks and state by a backup.")
    static final class RestoreTenant extends TenantCommand {
        @Parameters(index = "1", paramLabel = "FILE", description = "The backup.")
        private Path file;

        @Override
        public Reply run(RunningHost running) {
            running.host().restore(name, file);
            return Reply.ok(
                    name
                            + " is restored, and fetches later blocks from its peers. If it then does not vote, its status gives the remedy.");
        }
    }

    @Command(name = "move", description = "Migrate a tenant to another host of this organisation.")
    static final class MoveTenant extends TenantCommand {
        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "That host's setting host.listen.")
        private String address;

        @Override
        public Reply run(RunningHost running) {
            running.host().move(name, address);
            return Reply.ok(name + " has moved to " + address + ", and its files here are removed.");
        }
    }

    @Command(name = "destroy", description = "Permanently delete a tenant, its attachments and its SQL tables.")
    static final class DestroyTenant extends TenantCommand {
        @Parameters(index = "1", paramLabel = "ID", description = "Its id, as a guard against a mistyped name.")
        private Hash id;

        @Override
        public Reply run(RunningHost running) {
            if (!running.tenant(name).chainId().equals(id)) {
                throw Exit.OTHER_LEDGER.because(
                        name + " has another id, which tallystick tenant show prints; nothing was done");
            }
            running.host().destroy(name);
            return Reply.ok(name + " is destroyed here. Backups and the other members' copies are not.");
        }
    }
}
