package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

class OperatorConsentTest {
    private static final Genesis GENESIS = new SoloLedger().genesis();
    private static final NodeId SELF = GENESIS.validators().get(0).node();
    private static final Hash CODE = hash("code");
    private static final Hash OTHER_CODE = hash("other code");
    private static final AccountId OWN_GOVERNOR = new AccountId(hash("own"));
    private static final AccountId OTHER_GOVERNOR = new AccountId(hash("other"));

    private final LedgerStore store = new InMemoryStorage().open(Hash.ZERO, 1);

    private static Hash hash(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }

    /** A node that has just been started with a policy. */
    private static OperatorConsent started(CodePolicy policy) {
        return new OperatorConsent(policy, GENESIS, SELF, Optional.empty());
    }

    private static OperatorConsent startedIn(Path directory, Genesis genesis, NodeId node) {
        return new OperatorConsent(CodePolicy.DEFAULT, genesis, node, Optional.of(directory));
    }

    private boolean covers(OperatorConsent consent, Hash code, AccountId... approvers) {
        return consent.with(store).covers("shop", 2, code, List.of(approvers));
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    @Test
    void ofAllApprovalsOnlyThatOfTheOwnGovernorIsConsent() {
        OperatorConsent consent = started(new CodePolicy(List.of(), Optional.of(OWN_GOVERNOR), Set.of(), false));

        assertThat(covers(consent, CODE, OTHER_GOVERNOR)).isFalse();
        assertThat(covers(consent, CODE, OTHER_GOVERNOR, OWN_GOVERNOR)).isTrue();
    }

    @Test
    void anAcceptedHashOutlastsARestartAndCoversNoOtherCode() {
        started(CodePolicy.DEFAULT).accept(CODE, store);

        assertThat(covers(started(CodePolicy.DEFAULT), CODE)).isTrue();
        assertThat(covers(started(CodePolicy.DEFAULT), OTHER_CODE)).isFalse();
    }

    @Test
    void afterTheSettingForAllCodeIsRemovedOnlyWhatRanStaysCovered() {
        assertThat(covers(started(new CodePolicy(List.of(), Optional.empty(), Set.of(), true)), CODE))
                .isTrue();

        assertThat(covers(started(CodePolicy.DEFAULT), CODE)).isTrue();
        assertThat(covers(started(CodePolicy.DEFAULT), OTHER_CODE)).isFalse();
    }

    @Test
    void consentOutlastsTheStoreOnlyForTheSameNodeChainAndCode(@TempDir Path parent) {
        Path directory = parent.resolve("watermarks");
        try (LedgerStore lost = new InMemoryStorage().open(Hash.ZERO, 1)) {
            startedIn(directory, GENESIS, SELF).accept(CODE, lost);
        }
        NodeId otherNode = new NodeId(MockSigner.numbered(99).publicKey());
        Genesis otherChain = new SoloLedger().code(FeeLedger.code(1, 1)).genesis();

        assertThat(covers(startedIn(directory, GENESIS, otherNode), CODE)).isFalse();
        assertThat(covers(startedIn(directory, otherChain, SELF), CODE)).isFalse();
        assertThat(covers(startedIn(directory, GENESIS, SELF), OTHER_CODE)).isFalse();
        assertThat(covers(startedIn(directory, GENESIS, SELF), CODE)).isTrue();
    }

    @Test
    void anUnwritableDirectoryDoesNotPreventConsent(@TempDir Path parent) throws IOException {
        Path occupied = Files.createFile(parent.resolve("watermarks"));
        startedIn(occupied, GENESIS, SELF).accept(CODE, store);

        assertThat(covers(startedIn(occupied, GENESIS, SELF), CODE)).isTrue();
    }

    @Test
    void theStoreOfAnotherNodeBringsNoConsentAlong() {
        NodeId other = new NodeId(MockSigner.numbered(99).publicKey());
        new OperatorConsent(CodePolicy.DEFAULT, GENESIS, other, Optional.empty()).accept(CODE, store);

        assertThat(covers(started(CodePolicy.DEFAULT), CODE)).isFalse();
    }
}
