package org.tallystick.benchmarks.soak;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** Bulk-creates accounts with 32-byte keys and 40-byte values. A call contains the first number and the count. */
final class FillContract implements Contract<FillContract.Numbers> {
    static final ContractId ID = new ContractId("fill");
    private static final int VERSION = 1;

    /** The accounts per call; they fit within the default resource limit. */
    static final int MAX_SIZE = 5_000;

    /** The range of account numbers that one call covers. */
    record Numbers(int from, int count) {}

    /** Encodes a call that creates accounts. */
    static Bytes accounts(int from, int count) {
        return new CanonicalWriter(8).i32(from).i32(count).toBytes();
    }

    @Override
    public ContractId id() {
        return ID;
    }

    @Override
    public int version() {
        return VERSION;
    }

    @Override
    public Numbers decode(Bytes call) throws ContractRevert {
        try {
            CanonicalReader in = CanonicalReader.of(call);
            Numbers numbers = new Numbers(in.i32("from"), in.i32("count"));
            in.end("call");
            return numbers;
        } catch (MalformedException e) {
            throw new ContractRevert("malformed", "a call has 8 bytes");
        }
    }

    @Override
    public Bytes execute(Numbers call, CallContext context) {
        for (int number = call.from(); number < call.from() + call.count(); number++) {
            Hash key = Sha256.hash(new CanonicalWriter(4).i32(number).toBytes());
            context.put(
                    key.toBytes(), new CanonicalWriter(40).hash(key).i64(number).toBytes());
        }
        return Bytes.EMPTY;
    }
}
