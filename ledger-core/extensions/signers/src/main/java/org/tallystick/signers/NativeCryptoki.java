package org.tallystick.signers;

import com.sun.jna.Function;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Bytes;

/**
 * Calls a vendor library through JNA. No other class depends on JNA.
 *
 * <p>On 64-bit Linux and macOS, {@code CK_ULONG} and pointers are both 8 bytes wide, so a {@code long[]} can represent a
 * struct.
 */
final class NativeCryptoki implements Cryptoki {
    private static final int WORD = Long.BYTES;
    private static final int RTLD_NOW = 2;
    private static final long CKF_OS_LOCKING_OK = 0x2;
    private static final long CKF_SERIAL_SESSION = 0x4;
    private static final long CKF_TOKEN_INITIALIZED = 0x400;
    private static final long CKF_USER_PIN_FINAL_TRY = 0x20000;
    private static final long CKU_USER = 1;
    private static final long CKA_CLASS = 0x0;
    private static final long CKA_LABEL = 0x3;
    private static final long CKA_KEY_TYPE = 0x100;
    private static final long CKA_ID = 0x102;
    private static final long CKA_EC_POINT = 0x181;
    private static final long CKK_EC_EDWARDS = 0x40;
    private static final long CKM_EDDSA = 0x1057;
    private static final int MAX_SLOTS = 4_096;
    private static final int MAX_RESPONSE_BYTES = 256;

    /** {@code CK_TOKEN_INFO} starts with strings of these lengths, in URI attribute order, followed by the flags. */
    private static final List<Integer> TOKEN_TEXT_BYTES = List.of(32, 32, 16, 16);

    private static final int TOKEN_INFO_BYTES = 208;

    /** The functions with their indexes in {@code CK_FUNCTION_LIST}; a library need not export them by name. */
    private enum Entry {
        C_Initialize(0),
        C_Finalize(1),
        C_GetSlotList(4),
        C_GetTokenInfo(6),
        C_OpenSession(12),
        C_CloseSession(13),
        C_Login(18),
        C_GetAttributeValue(24),
        C_FindObjectsInit(26),
        C_FindObjects(27),
        C_FindObjectsFinal(28),
        C_SignInit(42),
        C_Sign(43);

        private final int index;

        Entry(int index) {
            this.index = index;
        }
    }

    private final NativeLibrary library;
    private final Pointer functions;

    private NativeCryptoki(NativeLibrary library, Pointer functions) {
        this.library = library;
        this.functions = functions;
    }

    static Cryptoki load(Path module) {
        if (Native.LONG_SIZE != WORD || Native.POINTER_SIZE != WORD) {
            throw new DeviceException("PKCS #11 is supported on 64-bit Linux and macOS only");
        }
        NativeLibrary library =
                NativeLibrary.getInstance(module.toString(), Map.of(Library.OPTION_OPEN_FLAGS, RTLD_NOW));
        try {
            long[] list = new long[1];
            String name = "C_GetFunctionList";
            requireOk(name, library.getFunction(name).invokeLong(new Object[] {list}));
            return new NativeCryptoki(library, new Pointer(list[0]));
        } catch (RuntimeException | LinkageError e) {
            library.close();
            throw e;
        }
    }

    private long invoke(Entry entry, Object... arguments) {
        long afterVersion = WORD;
        return Function.getFunction(functions.getPointer(afterVersion + (long) entry.index * WORD))
                .invokeLong(arguments);
    }

    private void call(Entry entry, Object... arguments) {
        requireOk(entry.name(), invoke(entry, arguments));
    }

    private static void requireOk(String function, long result) {
        if (result != 0) {
            throw new Pkcs11Exception(function, result);
        }
    }

    @Override
    public boolean initialize() {
        long[] noMutexFunctionsThenFlags = {0, 0, 0, 0, CKF_OS_LOCKING_OK, 0};
        long result = invoke(Entry.C_Initialize, new Object[] {noMutexFunctionsThenFlags});
        if (result == Pkcs11Exception.ALREADY_INITIALIZED) {
            return false;
        }
        requireOk(Entry.C_Initialize.name(), result);
        return true;
    }

    @Override
    public void finish() {
        call(Entry.C_Finalize, new Object[] {Pointer.NULL});
    }

    @Override
    public List<Token> tokens() {
        byte withTokenOnly = 1;
        long[] count = new long[1];
        call(Entry.C_GetSlotList, withTokenOnly, Pointer.NULL, count); // only this variant rescans for new slots
        long[] slots = new long[MAX_SLOTS];
        count[0] = slots.length;
        call(Entry.C_GetSlotList, withTokenOnly, slots, count);
        List<Token> tokens = new ArrayList<>();
        Arrays.stream(slots).limit(count[0]).forEach(slot -> tokenIn(slot).ifPresent(tokens::add));
        return tokens;
    }

    /** A failing slot must not hide the others. */
    private Optional<Token> tokenIn(long slot) {
        byte[] info = new byte[TOKEN_INFO_BYTES];
        if (invoke(Entry.C_GetTokenInfo, slot, info) != 0) {
            return Optional.empty();
        }
        ByteBuffer fields = ByteBuffer.wrap(info).order(ByteOrder.nativeOrder());
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; i < TOKEN_TEXT_BYTES.size(); i++) {
            byte[] padded = new byte[TOKEN_TEXT_BYTES.get(i)];
            fields.get(padded);
            attributes.put(Pkcs11Uri.TOKEN_ATTRIBUTES.get(i), new String(padded, StandardCharsets.UTF_8).trim());
        }
        long flags = fields.getLong();
        return (flags & CKF_TOKEN_INITIALIZED) == 0
                ? Optional.empty()
                : Optional.of(new Token(slot, attributes, (flags & CKF_USER_PIN_FINAL_TRY) != 0));
    }

    @Override
    public long openSession(long slot) {
        long[] session = new long[1];
        call(Entry.C_OpenSession, slot, CKF_SERIAL_SESSION, Pointer.NULL, Pointer.NULL, session);
        return session[0];
    }

    @Override
    public void closeSession(long session) {
        call(Entry.C_CloseSession, session);
    }

    @Override
    public void login(long session, byte[] pin) {
        try (Memory copy = copyOf(pin)) {
            long result = invoke(Entry.C_Login, session, CKU_USER, copy, (long) pin.length);
            copy.clear();
            if (result != Pkcs11Exception.USER_ALREADY_LOGGED_IN) {
                requireOk(Entry.C_Login.name(), result);
            }
        }
    }

    @Override
    public List<Long> findKeys(long session, long objectClass, Optional<Bytes> label, Optional<Bytes> id) {
        Map<Long, Memory> values = new LinkedHashMap<>();
        try {
            values.put(CKA_CLASS, copyOf(objectClass));
            values.put(CKA_KEY_TYPE, copyOf(CKK_EC_EDWARDS));
            label.ifPresent(bytes -> values.put(CKA_LABEL, copyOf(bytes.toArray())));
            id.ifPresent(bytes -> values.put(CKA_ID, copyOf(bytes.toArray())));
            long[] template = values.entrySet().stream()
                    .flatMapToLong(value -> Arrays.stream(attribute(value.getKey(), value.getValue())))
                    .toArray();
            call(Entry.C_FindObjectsInit, session, template, (long) values.size());
            long[] handles = new long[2];
            long[] count = new long[1];
            call(Entry.C_FindObjects, session, handles, (long) handles.length, count);
            call(Entry.C_FindObjectsFinal, session);
            return Arrays.stream(handles).limit(count[0]).boxed().toList();
        } finally {
            values.values().forEach(Memory::close);
        }
    }

    @Override
    public byte[] point(long session, long key) {
        try (Memory value = new Memory(MAX_RESPONSE_BYTES)) {
            long[] attribute = attribute(CKA_EC_POINT, value);
            call(Entry.C_GetAttributeValue, session, key, attribute, 1L);
            return value.getByteArray(0, Math.toIntExact(attribute[2]));
        }
    }

    @Override
    public byte[] sign(long session, long key, byte[] message) {
        long[] mechanismWithoutParameters = {CKM_EDDSA, 0, 0};
        call(Entry.C_SignInit, session, mechanismWithoutParameters, key);
        byte[] signature = new byte[MAX_RESPONSE_BYTES];
        long[] length = {signature.length};
        call(Entry.C_Sign, session, message, (long) message.length, signature, length);
        return Arrays.copyOf(signature, (int) Math.min(length[0], signature.length));
    }

    @Override
    public void unload() {
        library.close();
    }

    /** A {@code CK_ATTRIBUTE}: type, address and length. */
    private static long[] attribute(long type, Memory value) {
        return new long[] {type, Pointer.nativeValue(value), value.size()};
    }

    private static Memory copyOf(long number) {
        Memory memory = new Memory(WORD);
        memory.setLong(0, number);
        return memory;
    }

    private static Memory copyOf(byte[] bytes) {
        Memory memory = new Memory(bytes.length);
        memory.write(0, bytes, 0, bytes.length);
        return memory;
    }
}
