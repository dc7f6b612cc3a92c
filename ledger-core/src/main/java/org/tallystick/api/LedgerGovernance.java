package org.tallystick.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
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
     * A proposal that releases code, as its governor has sent it.
     *
     * @param id by which other governors approve it; if one approval is enough, it has run already
     * @param releases name, version and hash of each contract
     */
    record OpenedRelease(Hash id, Proposal proposal, List<Release> releases) {
        /** Copies the list. */
        public OpenedRelease {
            releases = List.copyOf(releases);
        }
    }

    /**
     * The code of a contract, from the class files that it was loaded from. Needs no node; blocks while it reads and checks them.
     *
     * @throws IllegalArgumentException when it is built in, or no node would run it, with each problem and its line
     */
    static ContractCode codeOf(Contract<?> contract) {
        return contract.ref()
                .code()
                .orElseThrow(() -> new IllegalArgumentException(
                        contract.id() + " is built in and has no code; propose Release.builtIn"));
    }

    /**
     * The code of all contracts in a jar, as their constructors without parameters make them. Runs those, so give it only your own build. Needs no
     * node; blocks.
     *
     * @throws IllegalArgumentException when the file cannot be read, has no contract, or has one that no node would run
     */
    static List<ContractCode> codeIn(Path jar) {
        try (InputStream in = Files.newInputStream(jar)) {
            return CodePackager.ofJar(Bytes.wrap(in.readAllBytes()), Map.of());
        } catch (IOException e) {
            throw new IllegalArgumentException("the jar " + jar + " cannot be read: " + e, e);
        }
    }

    /**
     * Checks code, uploads it, and proposes its release, which replaces the governor's open proposal. After a failure, call it
     * again: an upload goes on where it ended. Otherwise as {@link #upload}.
     *
     * @param code one version each of one or more contracts; nothing is uploaded unless all pass the check
     * @param further calls that stand first in the same proposal; they run before the new versions are in force
     */
    CompletableFuture<OpenedRelease> release(AccountClient governor, List<ContractCode> code, Call<?>... further);

    /** {@link #release(AccountClient, List, Call...)} of {@linkplain #codeOf one contract's code}. */
    default CompletableFuture<OpenedRelease> release(AccountClient governor, Contract<?> contract, Call<?>... further) {
        return release(governor, List.of(codeOf(contract)), further);
    }

    /** {@link #release(AccountClient, List, Call...)} of {@linkplain #codeIn all contracts in a jar}. */
    default CompletableFuture<OpenedRelease> release(AccountClient governor, Path jar, Call<?>... further) {
        return release(governor, codeIn(jar), further);
    }

    /**
     * Checks code and uploads what the ledger lacks of it, for a proposal that you make yourself. No node runs any of it before
     * the governors decide.
     *
     * @return the call that releases it. Fails with {@link IllegalArgumentException} and all problems if the number is not above
     *     the one in force, the schema does not fit earlier ones, or the classes fail the check; else as {@link
     *     CallResult#resultOrThrow}.
     * @throws IllegalStateException when the ledger has no governors
     */
    CompletableFuture<Release> upload(AccountClient governor, ContractCode code);

    /**
     * What voters would be shown of some code, and all that {@link #upload} would refuse it for. Uploads and runs nothing.
     *
     * @throws IllegalStateException when the ledger has no governors
     */
    default CompletableFuture<Preview.CodeReview> review(ContractCode code, Locale reader) {
        return review(List.of(code), reader).thenApply(reviews -> reviews.get(0));
    }

    /** The same for contracts that are released together, in their order. It also finds queries whose class names clash among them. */
    CompletableFuture<List<Preview.CodeReview>> review(List<ContractCode> code, Locale reader);

    /** The code with a hash, if it is in the genesis, completely uploaded, coming or in force. Runs none of it. */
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
     * Consents, as this node's operator, to running the code with a hash once the governors have released it. The consent is kept
     * in the node's store, and cannot be taken back. A node that has stopped for lack of it catches up by itself.
     *
     * @return completes when the consent is on the disk
     */
    CompletableFuture<Void> acceptCode(Hash hash);

    /**
     * The governor whose approval of a release this node takes as its operator's consent; see {@link LedgerBuilder#governor}.
     * Empty if there is none. It may have left the governors since.
     */
    Optional<AccountId> ownGovernor();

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
