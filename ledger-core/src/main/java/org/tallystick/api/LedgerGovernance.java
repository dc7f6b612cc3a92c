package org.tallystick.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.proof.Checkpoint;

/** How governors make calls together, and so change validators, parameters, roles, members and contracts. */
public interface LedgerGovernance {
    /** The open proposals and scheduled changes, as of the last final block; empty when the ledger has no governors. */
    CompletableFuture<Optional<GovernanceStatus>> status();

    /**
     * A proposal of calls for the present epoch, valid for 30 days. A governor sends it with {@code GovernanceContract.Propose}.
     *
     * @throws IllegalArgumentException when this node has no contract with one of the calls, or a call does not fit
     */
    Proposal proposal(Call<?>... calls);

    /**
     * The call that brings a contract or a new version of it into force, for a proposal. Reads the contract's class files.
     *
     * @param height of the first block that it is to execute; 0 for as soon as a quorum of validators carries it
     * @throws IllegalArgumentException when it cannot read the records of an earlier version, or its schema is too large
     */
    Release release(Contract<?> contract, long height);

    /** Runs the calls of a proposal on the state after the last final block, without any effect on the ledger. */
    CompletableFuture<Preview> preview(Proposal proposal, Locale reader);

    /**
     * Approves a proposal, provided that it would still do what the governor has seen. Fails as {@link CallResult#resultOrThrow}.
     *
     * @return empty when the approval is final; else nothing was sent, and this is the {@link Preview#since difference}
     * @throws IllegalArgumentException when the preview is of another proposal
     */
    CompletableFuture<List<String>> approve(AccountClient governor, OpenProposal proposal, Preview seen);

    /**
     * This node's signed statement that it has caught up. The governance contract requires it before a new voting key takes
     * effect. Send it as a call once {@link Ledger#health()} says that the node is in step.
     *
     * @param validFor at most an hour
     * @return empty when the node holds no key that awaits its epoch, or enough validators have not yet confirmed the epoch
     */
    Optional<Readiness> readiness(Duration validFor);

    /** The configuration of an epoch, or empty when it has not begun here. */
    CompletableFuture<Optional<LedgerConfig>> config(long epoch);

    /**
     * The verified proofs of equivocation that this node holds, a few of each validator and epoch. {@code EvidenceCodec}
     * gives their exported form, and the ids by which a proposal cites them.
     */
    List<Evidence> evidence();

    /**
     * Recovers a ledger without quorum, by a certificate for new validators that enough governors of this epoch have
     * signed. Call it on a node whose last final block is the one that the certificate names. The call is this operator's
     * consent, also while a quorum works; every other node needs its own, by this call or {@link #acceptRecovery}.
     */
    CompletableFuture<RecoveryResult> recover(RecoveryCertificate certificate);

    /**
     * Consents to a recovery: the node follows it when a peer offers it, and follows none without consent. The consent lasts
     * until the ledger is closed; a node that has followed needs it again only for an empty store. Does not block.
     *
     * @param id {@code RecoveryStatement.id}, as the present governors confirm it
     */
    void acceptRecovery(Hash id);

    /**
     * The last final block and the configuration after it, for verifiers and new nodes. With it they trust no key of an
     * earlier epoch. Does not block.
     */
    Checkpoint checkpoint();
}
