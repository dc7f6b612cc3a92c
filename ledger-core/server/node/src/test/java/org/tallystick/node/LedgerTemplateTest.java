package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.LedgerTemplate.Role;

class LedgerTemplateTest {
    private static final Member A = member("a", "a.example:1");
    private static final Member B = member("b", "b.example:1");
    private static final Member C = member("c", "c.example:1");
    private static final Genesis MODEL = NodeSettings.genesisBuilder("model", List.of())
            .timestamp(Instant.parse("2026-01-01T00:00:00Z"))
            .closedNetwork()
            .validator(C.validator())
            .governance(new Governance(List.of(C.governor()), 1, 1, 5_000))
            .build();
    private static final List<Role> ROLES = List.of(
            Role.ofEachMember("gatekeeper"), new Role("payer", Optional.of("c"), Optional.of(""), Amount.UNLIMITED));

    private final LedgerTemplate template = new LedgerTemplate(MODEL, List.of(A, B, C), ROLES);

    private static PublicKey key(String seed) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(seed)).toArray()).publicKey();
    }

    private static Member member(String name, String address) {
        return new Member(
                new Validator(name, key(name + " votes"), new NodeId(key(name + " connects"))),
                new Governor(name, AccountCodec.idOf(key(name + " signs")), key(name + " recovers")),
                List.of(address));
    }

    @Test
    void theGenesisDependsOnNameAndFoundersButNotOnOrderAddressesOrOtherMembers() {
        Genesis genesis = template.genesis("pair", List.of("a", "b"));
        LedgerTemplate another = new LedgerTemplate(MODEL, List.of(member("b", "moved.example:2"), A), List.of());

        assertThat(another.genesis("pair", List.of("b", "a", "b"))).isEqualTo(genesis);
        assertThat(template.genesis("other", List.of("a", "b"))).isNotEqualTo(genesis);
        assertThat(genesis.validators().validators()).containsExactly(A.validator(), B.validator());
        assertThat(genesis.admits(C.validator().node()))
                .as("the model's validator")
                .isFalse();
        assertThat(genesis.governance().orElseThrow())
                .extracting(Governance::threshold, Governance::delayMs)
                .containsExactly(2, 5_000L);
    }

    @Test
    void rolesGoToFoundersOnly() {
        assertThat(template.grants(List.of("b", "a")))
                .extracting(
                        grant -> grant.holder().role() + " " + grant.holder().scope())
                .containsExactly("gatekeeper a", "gatekeeper b");
        assertThat(template.grants(List.of("c")))
                .extracting(
                        grant -> grant.holder().role() + " " + grant.holder().scope())
                .containsExactly("gatekeeper c", "payer ");
    }

    @Test
    void itsFileIsReadBackAndAnErrorIsReported(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("towns.json");
        template.save(file);
        assertThat(LedgerTemplate.load(file)).isEqualTo(template);

        Files.writeString(file, Files.readString(file).replace("b.example:1", "b.example"));
        assertThatThrownBy(() -> LedgerTemplate.load(file)).hasMessageContainingAll("towns.json", "expected HOST:PORT");
    }

    @Test
    void wrongNamesAreRejected() {
        assertThatThrownBy(() -> template.genesis("pair", List.of("a", "B"))).hasMessageContaining("no members [B]");
        assertThatThrownBy(() -> new LedgerTemplate(MODEL, List.of(A, A), List.of()))
                .hasMessageContaining("with unique names");
        for (String name :
                List.of("", "Delft", "a_b", "a.b", "../a", "a/b", "a-", "xn--a", "1a", "é", "a\n", "a".repeat(41))) {
            assertThatThrownBy(() -> template.genesis(name, List.of("a"))).hasMessageContaining("a tenant's name");
        }
    }
}
