package org.tallystick.testkit.sim.conform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.MockSigner;

class AttackLedgerTest {

    private final AttackLedger ledger = newLedger();

    @Test
    void aBlockIsValidOnlyAfterItsParentAndWithItsOwnBody() {
        ProposedBlock first = build(ledger, ledger.head(), "a");
        ProposedBlock second = build(ledger, first, "b");
        AttackLedger peer = newLedger();

        assertThat(peer.check(second)).isInstanceOf(CheckResult.UnknownParent.class);
        assertThat(peer.check(new ProposedBlock(first.header(), first.hash(), second.body())))
                .isInstanceOf(CheckResult.Invalid.class);
        assertThat(peer.check(first)).isInstanceOf(CheckResult.Valid.class);
        assertThat(peer.check(second)).isInstanceOf(CheckResult.Valid.class);
    }

    @Test
    void aCommitAbandonsOtherBranchesAndSurvivesACrash() {
        ProposedBlock sibling = build(ledger, ledger.head(), "a");
        ProposedBlock tip = build(ledger, build(ledger, ledger.head(), "b"), "c");
        ProposedBlock pending = build(ledger, tip, "d");

        assertThat(ledger.commit(tip.hash(), Bytes.utf8("certificate"))).isTrue();
        assertThat(ledger.commit(sibling.hash(), Bytes.EMPTY)).isFalse();
        ledger.crash();
        assertThat(ledger.find(pending.hash())).isEmpty();

        AttackLedger peer = newLedger();
        assertThat(peer.copyFrom(ledger)).isTrue();
        assertThat(peer.head()).isEqualTo(tip);
        assertThat(peer.headCertificate()).isEqualTo(Bytes.utf8("certificate"));
    }

    static AttackLedger newLedger() {
        Signer signer = MockSigner.numbered(0);
        NodeId node = new NodeId(MockSigner.numbered(1).publicKey());
        ValidatorSet validators = new ValidatorSet(0, List.of(new Validator("v0", signer.publicKey(), node)));
        return new AttackLedger(
                new EngineContext(Hash.ZERO, validators, Parameters.DEFAULT, node, Optional.of(signer)),
                HeaderRule.NONE);
    }

    static ProposedBlock build(AttackLedger ledger, ProposedBlock parent, String transaction) {
        return ledger.build(new Effect.Build(1, parent.hash(), Bytes.EMPTY, false), Bytes.utf8(transaction), 1)
                .orElseThrow();
    }
}
