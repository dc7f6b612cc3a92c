package org.tallystick.internal.node.block;

import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.SignatureScheme;

/** A validator's message about a failed execution. */
sealed interface DisputeMessage {
    /** The first byte of a {@link ResultReport} among consensus messages. */
    int REPORT = 24;

    /** The first byte of a {@link QuarantineNotice} among consensus messages. */
    int NOTICE = 25;

    int MAX_CONTRACTS = 8;
    int MAX_NAME_BYTES = 64;

    byte[] encode();

    /** The sender's results for the leading transactions of a block, and whether it rejected the block. Unsigned. */
    record ResultReport(Hash block, boolean isRejected, List<ExecutionTrace.Fingerprint> fingerprints)
            implements DisputeMessage {
        @Override
        public byte[] encode() {
            CanonicalWriter out = new CanonicalWriter(64 + Long.BYTES * fingerprints.size());
            out.u8(REPORT).hash(block).u8(isRejected ? 1 : 0).u32(fingerprints.size());
            fingerprints.forEach(fingerprint -> out.i32(fingerprint.input()).i32(fingerprint.output()));
            return out.toArray();
        }
    }

    /** A validator has quarantined a transaction. Signed with its node key, so that any peer can forward it. */
    record QuarantineNotice(QuarantinedCall call, NodeId validator, Bytes signature) implements DisputeMessage {
        static QuarantineNotice sign(Hash chainId, QuarantinedCall call, Signer nodeKey) {
            return new QuarantineNotice(call, new NodeId(nodeKey.publicKey()), nodeKey.sign(message(chainId, call)));
        }

        static byte[] message(Hash chainId, QuarantinedCall call) {
            return SigningDomain.QUARANTINE.message(chainId, content(call).toArray());
        }

        @Override
        public byte[] encode() {
            return content(call).publicKey(validator.key()).bytes16(signature).toArray();
        }

        private static CanonicalWriter content(QuarantinedCall call) {
            List<ContractId> named =
                    call.contracts().stream().limit(MAX_CONTRACTS).toList();
            CanonicalWriter out = new CanonicalWriter(128)
                    .u8(NOTICE)
                    .hash(call.transaction())
                    .hash(call.sender().hash())
                    .text(call.cause().name())
                    .u32(named.size());
            named.forEach(contract -> out.text(contract.name()));
            return out;
        }
    }

    static DisputeMessage decode(byte[] payload) throws MalformedException {
        try {
            return CanonicalReader.whole(Bytes.wrap(payload), "dispute message", DisputeMessage::read);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("a quarantine notice has an invalid cause or contract name");
        }
    }

    private static DisputeMessage read(CanonicalReader in) throws MalformedException {
        if (in.u8("kind") == NOTICE) {
            Hash transaction = in.hash("transaction");
            AccountId sender = new AccountId(in.hash("sender"));
            QuarantinedCall.Cause cause = QuarantinedCall.Cause.valueOf(in.text("cause", MAX_NAME_BYTES));
            List<ContractId> contracts = in.list(
                    in.u32("count", MAX_CONTRACTS), item -> new ContractId(item.text("contract", MAX_NAME_BYTES)));
            return new QuarantineNotice(
                    new QuarantinedCall(transaction, sender, contracts, cause),
                    new NodeId(in.publicKey("validator")),
                    in.bytes16("signature", SignatureScheme.ED25519.signatureSize()));
        }
        return new ResultReport(
                in.hash("block"),
                in.u8("rejected") != 0,
                in.list(
                        in.u32("count", ReceiptCodec.MAX_RECEIPTS),
                        item -> new ExecutionTrace.Fingerprint(item.i32("input"), item.i32("output"))));
    }
}
