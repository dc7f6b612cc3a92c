package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.MemberCard;

/** The file in which governors collect their signatures. */
@Tag("slow")
class RecoverCommandTest extends Terminal {
    @Test
    void ofTwoSimultaneousCosignersEachHasSignedOrIsToldToRepeat() throws Exception {
        ok("a", "init a");
        ok("b", "init b");
        MemberCard a = MemberCard.read(directory.resolve("a").resolve(MemberCard.FILE));
        MemberCard b = MemberCard.read(directory.resolve("b").resolve(MemberCard.FILE));
        List<Governor> governors = Stream.of(a.governor(), b.governor())
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        Genesis genesis = NodeSettings.genesisBuilder("towns", List.of())
                .validator(a.validator())
                .governance(new Governance(governors, 2, 2))
                .build();
        GenesisFile.save(directory.resolve("a/genesis.json"), genesis);
        GenesisFile.save(directory.resolve("b/genesis.json"), genesis);
        RecoveryStatement statement =
                new RecoveryStatement(7, Hash.ZERO, 1, genesis.config().next(List.of(a.validator())));
        var first =
                RecoveryCertificate.sign(statement, GenesisCodec.chainId(genesis), PrivateKey.fromSeed(new byte[32]));
        Path file = Files.write(
                directory.resolve("signatures"),
                RecoveryCertificate.of(statement, List.of(first)).encode().toArray());

        List<CompletableFuture<Typed>> commands = Stream.of("a", "b")
                .map(node -> CompletableFuture.supplyAsync(
                        () -> type(node, "recover cosign signatures a"), task -> new Thread(task).start()))
                .toList();
        List<Exit> exits =
                commands.stream().map(command -> command.join().exit()).toList();

        assertThat(exits).contains(Exit.OK).isSubsetOf(Exit.OK, Exit.IN_USE);
        assertThat(RecoveryCertificate.decode(Bytes.wrap(Files.readAllBytes(file)))
                        .signatures())
                .hasSize(1 + Collections.frequency(exits, Exit.OK));
    }
}
