package org.tallystick.internal.mempool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.brake.Brake;
import org.tallystick.internal.brake.BrakeLimits;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/**
 * Validates what needs no state: chain, size, contract, call, signatures. Remembers a bounded number of transactions whose
 * signatures it found good, so that none is checked twice. Safe for use by several threads.
 */
public final class TransactionValidator {
    /** Room for what a full pool holds, and some that have left it. */
    private static final int VERIFIED = 32_768;

    private final Hash chainId;
    private final Supplier<Parameters> settings;
    private final Supplier<ContractSet> contracts;
    private final SignatureVerifier verifier;
    private final VerifiedLeaves verified;

    /**
     * @param settings those in force for the next block
     * @param salt of {@link org.tallystick.internal.index.HashIndex}
     */
    public TransactionValidator(
            Hash chainId,
            Supplier<Parameters> settings,
            Supplier<ContractSet> contracts,
            SignatureVerifier verifier,
            int salt) {
        this.chainId = chainId;
        this.settings = settings;
        this.contracts = contracts;
        this.verifier = verifier;
        this.verified = new VerifiedLeaves(VERIFIED, salt);
    }

    /** Everything but the signatures, cheapest first; empty when there is nothing to object to. */
    public Optional<Rejection> checkForm(EncodedTransaction transaction) {
        Transaction body = transaction.transaction().body();
        if (!body.chainId().equals(chainId)) {
            return reject(
                    Reason.WRONG_CHAIN, "the transaction is for chain " + body.chainId() + ", this is " + chainId);
        }
        int most = settings.get().maxTransactionBytes();
        if (transaction.bytes().size() > most) {
            return reject(
                    Reason.TOO_LARGE,
                    "the transaction has " + transaction.bytes().size() + " bytes, at most " + most);
        }
        Optional<Rejection> rejection = checkCall(body.contract(), body.call(), Optional.empty());
        return rejection.isEmpty() && body.contract().equals(BatchContract.ID) ? checkParts(body) : rejection;
    }

    /** Checks the calls in a batch, all under one brake. */
    private Optional<Rejection> checkParts(Transaction batch) {
        Optional<Brake> brake = Optional.of(brakeFor(batch.call()));
        List<BatchContract.Part> parts = BatchContract.partsOf(batch);
        for (int i = 0; i < parts.size(); i++) {
            BatchContract.Part part = parts.get(i);
            Optional<Rejection> rejection = checkCall(new ContractId(part.contract()), part.call(), brake);
            if (rejection.isPresent()) {
                return reject(
                        rejection.get().reason(),
                        "call " + (i + 1) + ": " + rejection.get().message());
            }
        }
        return Optional.empty();
    }

    /** @param common the brake of the batch; a call on its own gets one only if it needs one, which a transfer does not */
    private Optional<Rejection> checkCall(ContractId id, Bytes call, Optional<Brake> common) {
        Contract<?> contract = contracts.get().byId().get(id);
        if (contract == null) {
            return reject(Reason.UNKNOWN_CONTRACT, "the ledger lists no contract " + id);
        }
        try {
            if (BuiltInContracts.runsOnlyOwnCode(contract)) {
                contract.decode(call);
            } else {
                common.orElseGet(() -> brakeFor(call)).run(() -> contract.decode(call));
            }
        } catch (ContractRevert e) {
            return reject(
                    Reason.BAD_CALL,
                    "version " + contract.version() + " of contract " + id + " cannot read the call: "
                            + e.getMessage());
        } catch (Throwable e) { // an Error too, as anybody may send such a call
            return reject(Reason.BAD_CALL, "contract " + id + " failed to read the call: " + ContractSet.describe(e));
        }
        return Optional.empty();
    }

    private static Brake brakeFor(Bytes call) {
        return new Brake(BrakeLimits.toDecode(call.size()));
    }

    /** Whether it is for this chain and small enough to stand in a block under some settings. */
    public boolean fitsBlock(EncodedTransaction transaction, Parameters parameters) {
        return transaction.transaction().body().chainId().equals(chainId)
                && transaction.bytes().size() <= parameters.maxTransactionBytes();
    }

    /** Whether every signature of every one of several transactions verifies. */
    public boolean allSignaturesGood(List<EncodedTransaction> transactions) {
        for (boolean good : signaturesGood(transactions)) {
            if (!good) {
                return false;
            }
        }
        return true;
    }

    /**
     * For each of several transactions, whether every signature of it verifies. Costs processor time, less for many
     * together, and none for what was found good before.
     */
    public boolean[] signaturesGood(List<EncodedTransaction> transactions) {
        boolean[] good = new boolean[transactions.size()];
        List<SignatureCheck> checks = new ArrayList<>(good.length);
        int[] ends = new int[good.length]; // where each transaction's part of the checks ends
        for (int i = 0; i < good.length; i++) {
            EncodedTransaction transaction = transactions.get(i);
            good[i] = true; // until a signature says otherwise
            if (!verified.contains(transaction.leaf())) {
                Bytes message = Bytes.wrap(TransactionCodec.signingMessage(chainId, transaction.id()));
                List<TransactionSignature> witnesses = transaction.transaction().witnesses();
                for (int j = 0; j < witnesses.size(); j++) {
                    TransactionSignature witness = witnesses.get(j);
                    checks.add(new SignatureCheck(witness.key(), message, witness.signature()));
                }
                List<TransactionSignature> ofSponsor = transaction.transaction().sponsorWitnesses();
                for (int j = 0; j < ofSponsor.size(); j++) {
                    Bytes consent = Bytes.wrap(TransactionCodec.sponsorMessage(chainId, transaction.id()));
                    checks.add(new SignatureCheck(
                            ofSponsor.get(j).key(), consent, ofSponsor.get(j).signature()));
                }
            }
            ends[i] = checks.size();
        }
        boolean[] verdicts = verifier.verifyAll(checks);
        int next = 0;
        for (int i = 0; i < good.length; i++) {
            boolean checked = next < ends[i];
            while (next < ends[i]) {
                good[i] &= verdicts[next++];
            }
            if (checked && good[i]) {
                verified.add(transactions.get(i).leaf());
            }
        }
        return good;
    }

    private static Optional<Rejection> reject(Reason reason, String message) {
        return Optional.of(new Rejection(reason, message));
    }

    /** Forgets which signatures were found good. */
    public void forgetVerified() {
        verified.clear();
    }
}
