package org.tallystick.internal.common.codec;

import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;

/** Reads the {@linkplain ContractCode#encode encoding} of a version's code. It is not compressed, so its size bounds the memory that reading it takes. */
public final class ContractCodeCodec {
    private static final Bytes TAG = Bytes.utf8(ContractCode.TAG);
    private static final int MAX_ID = 64;

    private ContractCodeCodec() {}

    /** Decodes contract code, rejecting trailing bytes. */
    public static ContractCode decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "contract code", ContractCodeCodec::read);
    }

    private static ContractCode read(CanonicalReader in) throws MalformedException {
        if (!in.take(TAG)) {
            throw new MalformedException("this is not the code of a contract: it does not begin with tallystick/code");
        }
        in.version("contract code", ContractCode.FORMAT);
        return new ContractCode(
                new ContractId(in.text("contract", MAX_ID)),
                in.u32("version of the contract", Integer.MAX_VALUE),
                in.bytes32("schema", ContractRef.MAX_SCHEMA),
                in.text("main class", ContractCode.MAX_CLASS_NAME),
                in.bytes32("settings", ContractCode.MAX_SETTINGS),
                readClasses(in));
    }

    private static SortedMap<String, Bytes> readClasses(CanonicalReader in) throws MalformedException {
        SortedMap<String, Bytes> classes = new TreeMap<>();
        int count = in.u32("number of classes", ContractCode.MAX_CLASSES);
        for (int i = 0; i < count; i++) {
            String name = in.text("name of a class", ContractCode.MAX_CLASS_NAME);
            if (!classes.isEmpty() && name.compareTo(classes.lastKey()) <= 0) {
                throw new MalformedException("the names of the classes must ascend, without duplicates");
            }
            classes.put(name, in.bytes32("class file", ContractCode.MAX_BYTES));
        }
        return classes;
    }
}
