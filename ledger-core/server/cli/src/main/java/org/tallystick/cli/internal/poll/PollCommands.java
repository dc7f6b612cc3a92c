package org.tallystick.cli.internal.poll;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.Preview;
import org.tallystick.ballot.PollExport;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.PollRecords.Unfinished;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.ContractId;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for polls. Voting codes are generated in the CLI process, and no node ever reads them. */
@Command(
        name = "poll",
        description = "Organise a secret ballot, vote in it, or verify its result.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            PollCommands.GenerateCodes.class,
            PollCommands.UploadList.class,
            TrusteeCommand.class,
            PollVoteCommand.class,
            PollCommands.Export.class,
            VerifyPollCommand.class
        })
public final class PollCommands {
    /** The maximum size of a call in a proposal; see {@link org.tallystick.contract.EncodedCall}. */
    private static final int MAX_CALL_BYTES = 3_072;

    /** Returns the calls for a poll organised by the governors themselves. */
    public static List<Call<?>> proposal(RunningNode node, Path termsFile, Path listFile) throws IOException {
        requireContract(node);
        Terms terms = PollFiles.readTerms(termsFile, PollFiles.readList(listFile));
        int size = node.ledger()
                .state()
                .codec(Propose.class)
                .encode(new Propose(terms))
                .size();
        if (size > MAX_CALL_BYTES) {
            throw Exit.USAGE.because("these terms take " + size + " bytes, and a proposal of the governors holds "
                    + MAX_CALL_BYTES + "; shorten the texts, or have an office propose the poll with an order");
        }
        AccessContract.Holder governors =
                new AccessContract.Holder(Poll.ORGANISER, GovernanceContract.ACCOUNT, terms.organiser());
        return List.of(new AccessContract.GrantToGuest(governors, AccessContract.Terms.UNLIMITED), new Propose(terms));
    }

    /**
     * Throws if a proposal would lower the limits below what an unfinished poll needs. A node without the contract cannot check
     * this.
     *
     * @param outcome describes what was not done, for the error message
     */
    public static void requireCapacityForPolls(Ledger ledger, Preview preview, String outcome) {
        ContractId contract = new Poll().id();
        if (preview.validators().isEmpty()
                || !ledger.state().schemas().containsKey(contract.name())
                || ledger.state().codec(contract).isEmpty()) {
            return;
        }
        List<String> broken = unfinished(ledger).stream()
                .map(head -> ledger.query(new TermsOf(head.poll())).join())
                .filter(terms -> Poll.fits(terms, ledger.config().parameters())
                        && !Poll.fits(terms, preview.validators().get().config().parameters()))
                .map(Terms::poll)
                .toList();
        if (!broken.isEmpty()) {
            throw Exit.REJECTED.because(
                    outcome + ", as these limits are too low for unfinished polls. Wait for the end of:", broken);
        }
    }

    static List<Head> unfinished(Ledger ledger) {
        List<Head> heads = new ArrayList<>();
        List<Head> page;
        do {
            page = ledger.query(new Unfinished(
                            heads.isEmpty() ? "" : heads.get(heads.size() - 1).poll()))
                    .join();
            heads.addAll(page);
        } while (page.size() == PollRecords.MAX_PAGE);
        return heads;
    }

    static void requireContract(RunningNode node) {
        ContractId poll = new Poll().id();
        if (!node.ledger().state().schemas().containsKey(poll.name())) {
            throw Exit.CONTRACTS.because(whyNoPolls(node.versions()));
        } else if (node.ledger().state().codec(poll).isEmpty()) {
            throw Exit.USAGE.because(
                    "this node does not take part in polls; set trustee=true or relay=true, and restart it");
        }
    }

    static String whyNoPolls(Versions versions) {
        String name = new Poll().id().name();
        return versions.coming().stream().anyMatch(release -> release.name().equals(name))
                ? "the contract poll is approved, but not active yet; tallystick status shows what it waits for"
                : "this ledger has no polls; a governor adds them with tallystick propose polls, and the others vote";
    }

    static void requirePoll(RunningNode node, String poll) {
        requireContract(node);
        if (node.ledger().query(new HeadOf(poll)).join().isEmpty()) {
            throw Exit.REJECTED.because("the ledger has no such poll; its proposal may still need votes");
        }
    }

    @Command(
            name = "codes",
            description = {"Generate the id and voting codes of a new poll.", "It needs no node."})
    static final class GenerateCodes implements Local {
        @Parameters(index = "0", paramLabel = "COUNT", description = "The number of voters, at most 100000.")
        private int count;

        @Parameters(index = "1", paramLabel = "CODES", description = "The new secret file, with one code per line.")
        private Path codesFile;

        @Parameters(index = "2", paramLabel = "LIST", description = "The new public file, for propose poll.")
        private Path listFile;

        @Override
        public Reply run(CommandContext program) throws IOException {
            for (Path file : List.of(codesFile, listFile)) {
                if (Files.exists(file)) {
                    throw new FileAlreadyExistsException(file.toString());
                }
            }
            List<String> codes = Registrar.newCodes(count);
            Registrar list = Registrar.of(Registrar.newPollId(), codes);
            create(codesFile, codes);
            create(listFile, PollFiles.linesOf(list));
            String text = "The poll " + list.poll() + " has " + count + " codes.\nEach code in " + codesFile
                    + " is a vote: hand them out unseen, and destroy the file when the poll closes.";
            return Reply.ok(text)
                    .with("poll", list.poll())
                    .with("listHash", list.list().hash());
        }

        private static void create(Path file, List<String> lines) throws IOException {
            byte[] content = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
            AtomicFiles.createOwnerOnly(file, content, JdkProvider.random());
        }
    }

    @Command(
            name = "upload",
            description = {"Put the credentials of a proposed poll on the ledger.", "Idempotent."})
    static final class UploadList implements Remote {
        @CommandLine.Mixin
        private RunningNode.SigningOptions signing;

        @Parameters(paramLabel = "LIST", description = "The public file of poll codes.")
        private Path listFile;

        @Override
        public Reply run(RunningNode node) throws IOException, InterruptedException {
            Registrar list = PollFiles.readList(listFile);
            requirePoll(node, list.poll());
            list.upload(node.ledger(), signing.at(node));
            return Reply.ok("The ledger has all " + list.list().size() + " credentials of " + list.poll() + ".")
                    .with("poll", list.poll());
        }
    }

    @Command(
            name = "export",
            description = "Write a poll's record as POLL.bel, and the ledger's proof of it as POLL.proof.")
    static final class Export implements Remote {
        @Parameters(index = "0", paramLabel = "POLL", description = "The poll's id.")
        private String poll;

        @Parameters(index = "1", paramLabel = "DIR", description = "Where to write. Earlier files are replaced.")
        private Path directory;

        @Override
        public Reply run(RunningNode node) throws IOException {
            requirePoll(node, poll);
            PollExport export = PollExport.of(node.ledger(), poll)
                    .orElseThrow(() -> Exit.NOT_READY.because("the poll has no record, as it has not opened"));
            Path record = Files.createDirectories(directory).resolve(poll + ".bel");
            Path proof = directory.resolve(poll + ".proof");
            try (InputStream in = export.open()) {
                AtomicFileWriter.write(record, in::transferTo);
            }
            AtomicFileWriter.write(proof, export.proof().toBytes().toArray());
            Head head = export.head();
            String text = record + " has the record with " + head.turnout() + " ballots; the poll is " + head.phase()
                    + ".\ntallystick poll verify checks it, and with " + proof + " also that it is the ledger's.";
            return Reply.ok(text)
                    .with("file", record)
                    .with("proof", proof)
                    .with("phase", head.phase())
                    .with("ballots", head.turnout());
        }
    }
}
