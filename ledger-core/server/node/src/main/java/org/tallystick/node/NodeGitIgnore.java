package org.tallystick.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.TrustFile;
import org.tallystick.node.internal.JoinCheckpoint;
import org.tallystick.node.internal.JoiningConsent;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.StoreNames;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.signers.DeviceSigner;
import org.tallystick.support.GitIgnore;

/** Keeps the files of a node, or of a host with its tenants, out of Git. */
final class NodeGitIgnore {
    private static final List<Setting> PRIVATE_FILES =
            List.of(Setting.KEYS, Setting.ACCOUNT, Setting.RECOVERY_KEY, Setting.PASSPHRASE_FILE, Setting.WATERMARKS);

    private static final List<String> OF_EVERY_NODE =
            List.of(Setting.GENESIS.preset(), MemberCard.FILE, JoiningConsent.FILE, "lock", "lock.socket", "control");
    private static final List<String> OF_ONE_LEDGER = List.of(
            StoreNames.DIRECTORY,
            StoreNames.MARKER,
            TenantFiles.VAULT,
            TrustFile.NAME,
            TrustFile.NAME + ".draft",
            JoinCheckpoint.FILE,
            "attachments",
            "restoring",
            "restore.lock");
    private static final List<String> OF_HOST = List.of("register", "tenants", "drafts");
    private static final String SQL_TABLES = "lists";

    /** Entries of a node's directory that are not ignored in a directory with other uses, where they may be the user's. */
    private static final Set<String> OPTIONAL =
            Set.of("tallystick.properties", SQL_TABLES, "engines", "anchors", "seeds", "tmp", "node.log", "lost+found");

    private static final Pattern KEY_FILE = Pattern.compile(".*\\.p12(\\.ledgers)?");

    private NodeGitIgnore() {}

    /** Writes the missing rules, if the node's directory exists. Blocks. */
    static void write(NodeSettings settings) {
        Path directory = settings.path(Setting.DIRECTORY);
        List<String> own = new ArrayList<>(OF_EVERY_NODE);
        own.addAll(settings.flag(Setting.TENANTS) ? OF_HOST : OF_ONE_LEDGER);
        if (settings.flag(Setting.PROJECTION)) {
            own.add(SQL_TABLES);
        }
        List<Path> files = privateFiles(settings).map(Path::normalize).toList();
        files.stream()
                .filter(file -> directory.equals(file.getParent()))
                .forEach(file -> own.add(file.getFileName().toString()));
        GitIgnore.directory(
                directory,
                own,
                name -> OPTIONAL.contains(name) || KEY_FILE.matcher(name).matches());
        files.forEach(GitIgnore::ifInRepository);
    }

    private static Stream<Path> privateFiles(NodeSettings settings) {
        Stream<Path> configured = PRIVATE_FILES.stream()
                .filter(setting -> !settings.text(setting).isEmpty() && !DeviceSigner.isAddress(settings.text(setting)))
                .map(settings::path);
        return Stream.concat(configured, Stream.of(Path.of(settings.path(Setting.KEYS) + ".ledgers")));
    }
}
