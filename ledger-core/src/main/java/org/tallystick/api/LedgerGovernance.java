package org.tallystick.api;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;

/** On-chain governance API: proposals that change validators, parameters, roles, members and contracts. */
public interface LedgerGovernance {
    /** The open proposals and scheduled changes, as of the last final block; empty when the ledger has no governors. */
    CompletableFuture<Optional<GovernanceStatus>> status();

    /**
     * Builds a proposal for the current epoch, valid for 30 days. A governor submits it with
     * {@code GovernanceContract.Propose}. If it adds governors and names no thresholds, it raises them to at least a majority.
     *
     * @throws IllegalArgumentException when this node has no contract with one of the calls, or a call does not fit
     */
    Proposal proposal(Call<?>... calls);

    /**
     * A submitted release proposal.
     *
     * @param id the id with which other governors approve it; if one approval suffices, it has already executed
     * @param releases name, version and hash of each contract
     */
    record OpenedRelease(Hash id, Proposal proposal, List<Release> releases) {
        /** Copies the list. */
        public OpenedRelease {
            releases = List.copyOf(releases);
        }
    }

    /**
     * Packages a contract's code from the class files that it was loaded from. Needs no node; blocks while it reads and checks
     * them.
     *
     * @throws IllegalArgumentException if the contract is built in or fails the code check; lists each problem with its line
     */
    static ContractCode codeOf(Contract<?> contract) {
        return ContractRefs.of(contract)
                .code()
                .orElseThrow(() -> new IllegalArgumentException(
                        contract.id() + " is built in and has no code; propose Release.builtIn"));
    }

    /**
     * Packages all contracts in a jar. Executes their no-argument constructors, so only pass your own build. Needs no node;
     * blocks.
     *
     * @throws IllegalArgumentException if the file is unreadable, contains no contract, or contains one that fails the code
     *     check
     */
    static List<ContractCode> codeIn(Path jar) {
        try {
            return CodePackager.ofJar(Bytes.wrap(InputFiles.readJar(jar)), Map.of());
        } catch (IOException e) {
            throw new IllegalArgumentException("the jar " + jar + " cannot be read: " + e, e);
        }
    }

    /**
     * Checks code, uploads it, and proposes its release, replacing the governor's open proposal. Safe to retry: an interrupted
     * upload resumes. Otherwise like {@link #upload}.
     *
     * @param code one version each of one or more contracts; nothing is uploaded unless all pass the check
     * @param additionalCalls calls placed first in the same proposal; they execute before the new versions take effect
     */
    CompletableFuture<OpenedRelease> release(
            AccountClient governor, List<ContractCode> code, Call<?>... additionalCalls);

    /** Calls {@link #release(AccountClient, List, Call...)} with {@linkplain #codeOf one contract's code}. */
    default CompletableFuture<OpenedRelease> release(
            AccountClient governor, Contract<?> contract, Call<?>... additionalCalls) {
        return release(governor, List.of(codeOf(contract)), additionalCalls);
    }

    /** Calls {@link #release(AccountClient, List, Call...)} with {@linkplain #codeIn all contracts in a jar}. */
    default CompletableFuture<OpenedRelease> release(AccountClient governor, Path jar, Call<?>... additionalCalls) {
        return release(governor, codeIn(jar), additionalCalls);
    }

    /**
     * Checks code and uploads the missing parts, for a proposal that you build yourself. No node runs the code before the
     * proposal is approved.
     *
     * @return the call that releases it. Fails with an {@link IllegalArgumentException} that lists all problems if the version
     *     is not higher than the active one, the schema is incompatible with earlier ones, or the classes fail the check;
     *     otherwise fails like {@link AccountClient#call}.
     * @throws IllegalStateException if the ledger has no governors
     */
    CompletableFuture<Release> upload(AccountClient governor, ContractCode code);

    /**
     * Returns the review that voters would see, including every reason for which {@link #upload} would reject the code. Neither
     * uploads nor runs it.
     *
     * @throws IllegalStateException when the ledger has no governors
     */
    default CompletableFuture<Preview.CodeReview> review(ContractCode code, Locale locale) {
        return review(List.of(code), locale).thenApply(reviews -> reviews.get(0));
    }

    /** Reviews contracts that are released together, in order. Also detects collisions between their query class names. */
    CompletableFuture<List<Preview.CodeReview>> review(List<ContractCode> code, Locale locale);

    /** Returns the code with a hash, if it is in the genesis, fully uploaded, pending or active. Does not run it. */
    CompletableFuture<Optional<ContractCode>> code(Hash hash);

    /**
     * Compares code on the ledger with your own build.
     *
     * @return {@link ContractCode#differencesFrom}; fails with {@link LedgerException} if the ledger has no such code
     */
    default CompletableFuture<List<String>> compare(Hash hash, ContractCode own) {
        return code(hash)
                .thenApply(found -> found.orElseThrow(() -> new LedgerException("the ledger has no code " + hash))
                        .differencesFrom(own));
    }

    /**
     * Gives the operator's consent to run the code with this hash once the governors have released it. Consent is persisted in
     * the node's store, and cannot be revoked. A node that stalled for lack of consent catches up automatically.
     *
     * @return completes when the consent is on the disk
     */
    CompletableFuture<Void> acceptCode(Hash hash);

    /**
     * Returns the governor whose approval of a release counts as this operator's consent, if any; see
     * {@link org.tallystick.api.bootstrap.LedgerBuilder#governor}. The account may no longer be a governor.
     */
    Optional<AccountId> ownGovernor();

    /** Dry-runs a proposal against the state of the latest final block. */
    CompletableFuture<Preview> preview(Proposal proposal, Locale locale);

    /**
     * Approves a proposal if its effects still match the preview. If it has meanwhile executed and released code, the approval
     * is consent to that code. Fails like {@link AccountClient#call}.
     *
     * @return empty when the approval is final; else nothing was sent, and this is the {@link Preview#since difference}
     * @throws IllegalArgumentException when the preview is of another proposal
     */
    CompletableFuture<List<String>> approve(AccountClient governor, OpenProposal proposal, Preview seen);

    /**
     * Returns this node's signed statement that it has caught up. The governance contract requires it before a new voting key
     * takes effect. Submit it as a call once {@link Ledger#health()} reports that the node is in sync. In a closed or hybrid
     * network, the account of the node's key can send it without being admitted, once the proposal's timelock has elapsed.
     *
     * @param validFor at most an hour
     * @return empty when the node holds no key that awaits its epoch, or enough validators have not yet confirmed the epoch
     */
    Optional<Readiness> readiness(Duration validFor);

    /** Returns an epoch's configuration, or empty if this node has not reached that epoch. */
    CompletableFuture<Optional<LedgerConfig>> config(long epoch);

    /**
     * Returns this node's verified equivocation evidence, a few items per validator and epoch. {@code EvidenceCodec} provides
     * the export format, and the ids by which a proposal cites them.
     */
    List<Evidence> evidence();

    /**
     * Recovers a ledger that has lost its quorum, using a certificate for new validators signed by enough governors of this
     * epoch. Call it on a node whose head is the block in the certificate. The call counts as this operator's consent, even if
     * a quorum is still working. Every other node needs its own consent, through this method or {@link #acceptRecovery}.
     */
    CompletableFuture<RecoveryResult> recover(RecoveryCertificate certificate);

    /**
     * Consents to a recovery, which the node then applies when a peer offers it. No recovery is applied without consent.
     * Consent lasts until the ledger is closed; once the recovery is applied, it is needed again only with an empty store.
     * Non-blocking.
     *
     * @param id the {@code RecoveryStatement.id}, as confirmed by the current governors
     */
    void acceptRecovery(Hash id);

    /**
     * Returns a checkpoint for verifiers and new nodes: the latest final block and the configuration after it. It excludes all
     * keys of earlier epochs from trust. Does not block.
     */
    Checkpoint checkpoint();
}
