package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.LedgerTemplate.Role;
import org.tallystick.node.internal.DefaultLedger;
import org.tallystick.node.internal.MemberCard;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the genesis template from which hosts create their ledgers. */
@Command(name = "template", description = "Write a template for many ledgers from the members' cards.")
final class TemplateCommand implements Local {
    private static final Pattern ROLE = Pattern.compile("([^@=]+)(?:@([^=]+))?(?:=(.*))?");
    private static final Duration MIN_HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration MAX_HEARTBEAT = Duration.ofDays(1);

    @Parameters(index = "0", paramLabel = "FILE", description = "The template.")
    private Path file;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "CARD=HOST:PORT,...",
            description = "A member, and where the others reach its host.")
    private List<String> cards;

    @Option(names = "--extend", description = "Add the members to the existing template in FILE.")
    private boolean extend;

    @Option(
            names = "--role",
            paramLabel = "ROLE[@MEMBER][=SCOPE]",
            description = "An initial role. Default: for each initial member, scoped to its name. Repeatable.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "For dates. Default: UTC.")
    private String timeZone;

    @Option(
            names = "--heartbeat",
            paramLabel = "DURATION",
            description =
                    "An empty block after this idle time, such as PT12H, for ledgers that others follow. Default: none.")
    private Duration heartbeat;

    @Option(
            names = "--jar",
            paramLabel = "JAR",
            description = "Include this jar's contracts in each genesis. Repeatable.")
    private List<Path> jars = new ArrayList<>();

    @CommandLine.Mixin
    private JarOptions jarOptions;

    @CommandLine.Mixin
    private OpenNetworkOption openNetwork;

    @Override
    public Reply run(CommandContext program) throws IOException {
        return extend ? AtomicFileWriter.withExclusiveLock(file.toRealPath(), () -> write(program)) : write(program);
    }

    private Reply write(CommandContext program) throws IOException {
        List<Member> members = new ArrayList<>();
        for (String card : cards) {
            members.add(member(program, card));
        }
        List<Role> allRoles =
                new ArrayList<>(roles.stream().map(TemplateCommand::role).toList());
        Genesis model;
        if (extend) {
            if (timeZone != null || heartbeat != null || !jars.isEmpty() || openNetwork.isGiven()) {
                throw Exit.USAGE.because("--extend adds members and roles; for other rules write a new template");
            }
            LedgerTemplate before = LedgerTemplate.load(file);
            members.addAll(before.members());
            allRoles.addAll(0, before.roles());
            model = before.model();
        } else if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        } else {
            model = model(program, members.get(0));
        }
        new LedgerTemplate(model, members, allRoles).save(file);
        Hash hash = Sha256.hash(Files.readAllBytes(file));
        return Reply.ok("Members: " + members.size() + ".\nSend " + file
                        + " to all members, and confirm its SHA-256 over a separate channel:\n" + hash)
                .with("sha256", hash);
    }

    private Genesis model(CommandContext program, Member any) throws IOException {
        Genesis.Builder model = program.settings().genesisBuilderWithApplication("template", List.of());
        jarOptions.packageAll(jars).stream().map(ContractRef::of).forEach(model::contract);
        openNetwork.applyTo(model);
        return DefaultLedger.build(model.parameters(parameters())
                .validator(any.validator())
                .governance(Governance.byMajority(List.of(any.governor()))));
    }

    private org.tallystick.model.Parameters parameters() {
        var zoned = NetworkSetupCommands.withTimeZone(timeZone == null ? "UTC" : timeZone);
        if (heartbeat == null) {
            return zoned;
        } else if (heartbeat.compareTo(MIN_HEARTBEAT) < 0 || heartbeat.compareTo(MAX_HEARTBEAT) > 0) {
            throw Exit.USAGE.because(
                    "--heartbeat is from " + MIN_HEARTBEAT + " to " + MAX_HEARTBEAT + ", not " + heartbeat);
        }
        return zoned.toBuilder().heartbeat(heartbeat).build();
    }

    private static Member member(CommandContext program, String word) throws IOException {
        int equals = word.lastIndexOf('=');
        if (equals < 0) {
            throw Exit.USAGE.because(
                    "expected a card and the address of its host, as in assen.json=assen.example:30303");
        }
        MemberCard card = MemberCard.read(program.file(word.substring(0, equals)));
        return new Member(
                card.validator(),
                card.governor(),
                List.of(word.substring(equals + 1).split(",")));
    }

    static Role role(String word) {
        Matcher parts = ROLE.matcher(word);
        if (!parts.matches()) {
            throw Exit.USAGE.because("expected --role ROLE, ROLE@MEMBER, ROLE=SCOPE or ROLE@MEMBER=SCOPE, not " + word);
        }
        return new Role(
                parts.group(1), Optional.ofNullable(parts.group(2)), Optional.ofNullable(parts.group(3)), Amount.ZERO);
    }
}
