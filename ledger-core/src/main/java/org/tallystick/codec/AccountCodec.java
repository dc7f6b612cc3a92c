package org.tallystick.codec;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/** Canonical encoding of an account's keys and delegates, and derivation of account ids. */
public final class AccountCodec {
    private static final int VERSION = 1;
    private static final Bytes ID_TAG = Bytes.utf8("tallystick/acct ");

    private AccountCodec() {}

    /**
     * Derives an account id from its initial key: SHA-256 of the ASCII string {@code "tallystick/acct "}, the scheme tag and
     * the key.
     */
    public static AccountId idOf(PublicKey firstKey) {
        return new AccountId(Sha256.hash(
                new CanonicalWriter(64).raw(ID_TAG).publicKey(firstKey).toArray()));
    }

    public static Bytes encode(AccountRecord account) {
        return new CanonicalWriter(128).part(out -> write(account, out)).toBytes();
    }

    /** Decodes an account, rejecting trailing bytes. */
    public static AccountRecord decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "account", AccountCodec::read);
    }

    static void write(AccountRecord account, CanonicalWriter out) {
        out.u8(VERSION).u8(account.keys().size());
        account.keys().forEach(out::publicKey);
        out.u8(account.threshold()).u8(account.delegates().size());
        account.delegates().forEach(delegate -> out.hash(delegate.hash()));
    }

    static AccountRecord read(CanonicalReader in) throws MalformedException {
        in.version("account", VERSION);
        List<PublicKey> keys = in.list(in.u8("number of keys"), reader -> reader.publicKey("account key"));
        int threshold = in.u8("threshold");
        List<AccountId> delegates =
                in.list(in.u8("number of delegates"), reader -> new AccountId(reader.hash("delegate")));
        return in.part("account", reader -> new AccountRecord(keys, threshold, delegates));
    }

    /** Returns whether the keys can sign for an account. An account without a record has only its first key. */
    public static boolean areKeysOf(AccountId account, Optional<AccountRecord> record, Set<PublicKey> keys) {
        return record.map(has -> has.keys().containsAll(keys) && keys.size() >= has.threshold())
                .orElseGet(
                        () -> keys.size() == 1 && idOf(keys.iterator().next()).equals(account));
    }
}
