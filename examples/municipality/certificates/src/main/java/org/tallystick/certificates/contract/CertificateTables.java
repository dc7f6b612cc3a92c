package org.tallystick.certificates.contract;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.certificates.contract.CertificateRecords.Catalogue;
import org.tallystick.certificates.contract.CertificateRecords.Head;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.KindName;
import org.tallystick.certificates.contract.CertificateRecords.Mandate;
import org.tallystick.certificates.contract.CertificateRecords.PageId;
import org.tallystick.certificates.contract.CertificateRecords.Point;
import org.tallystick.certificates.contract.CertificateRecords.Vouchers;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.model.Bytes;

/**
 * The state of {@link Certificates}. The counts determine which entries exist, so a catalogue proof cannot omit any.
 *
 * @param head the number of kinds and keys
 * @param kinds the kinds by number
 * @param keys the keys by number
 * @param statusPages the pages with at least one bit set
 * @param vouchers voucher pages; all but a key's last page are full
 * @param latest the number of each kind's latest version
 * @param numbers the number of every public key ever admitted
 * @param mandates the allowance used, per account and role
 */
record CertificateTables(
        StateValue<Head> head,
        StateMap<Integer, Kind> kinds,
        StateMap<Integer, IssuerKey> keys,
        StateMap<PageId, Bytes> statusPages,
        StateMap<PageId, Vouchers> vouchers,
        StateMap<KindName, Integer> latest,
        StateMap<Point, Integer> numbers,
        StateMap<Mandate, Long> mandates) {
    static final int PAGE_BYTES = 4_096;
    static final int PAGE_BITS = PAGE_BYTES * 8;
    static final int STATUS_PAGES = CertificateRecords.LIST_SIZE / PAGE_BITS;
    static final int VOUCHERS_PER_PAGE = 1_000;

    /**
     * The catalogue's capacity and the maximum sizes of its parts, in KiB. This keeps it within a query's allocation limit and,
     * since no value counts for less than 4, within the 1,000 claims of one proof.
     */
    private static final int MAX_SIZE = 4_000;

    private static final int KIND_SIZE = 5;
    private static final int KEY_SIZE = 7;
    private static final int STATUS_LIST_SIZE = 17;
    private static final int VOUCHER_PAGE_SIZE = 32;

    Head counts(StateReader state) {
        return head.get(state).orElse(new Head(0, 0, Instant.EPOCH));
    }

    /** Counts new kinds and keys, and confirms the head as of this block. */
    void count(CallContext context, int newKinds, int newKeys) {
        Head old = counts(context);
        head.set(context, new Head(old.kinds() + newKinds, old.keys() + newKeys, context.timestamp()));
    }

    Optional<Kind> latestKind(StateReader state, KindName name) {
        return latest.get(state, name).flatMap(number -> kinds.get(state, number));
    }

    Bytes statusPage(StateReader state, PageId id) {
        return statusPages.get(state, id).orElse(Bytes.copyOf(new byte[PAGE_BYTES]));
    }

    static int voucherPages(int vouched) {
        return (vouched + VOUCHERS_PER_PAGE - 1) / VOUCHERS_PER_PAGE;
    }

    Catalogue catalogue(StateReader state) {
        Head counts = counts(state);
        List<Kind> allKinds = new ArrayList<>();
        for (int number = 1; number <= counts.kinds(); number++) {
            allKinds.add(kinds.get(state, number).orElseThrow());
        }
        List<KeyStatus> allKeys = new ArrayList<>();
        for (int number = 1; number <= counts.keys(); number++) {
            IssuerKey key = keys.get(state, number).orElseThrow();
            allKeys.add(hasLists(key, counts) ? withLists(state, key) : new KeyStatus(key, List.of(), List.of()));
        }
        return new Catalogue(allKinds, allKeys);
    }

    private KeyStatus withLists(StateReader state, IssuerKey key) {
        List<Bytes> list = new ArrayList<>();
        for (int page = 0; page < STATUS_PAGES; page++) {
            list.add(statusPage(state, new PageId(key.number(), page)));
        }
        List<Vouchers> pages = new ArrayList<>();
        for (int page = 0; page < voucherPages(key.vouched()); page++) {
            pages.add(vouchers.get(state, new PageId(key.number(), page)).orElseThrow());
        }
        return new KeyStatus(key, list, pages);
    }

    /** Whether one proof can hold what {@link #catalogue} reads. Status pages are counted up front, so revoking needs no capacity. */
    boolean fitsOneProof(StateReader state) {
        Head counts = counts(state);
        int size = counts.kinds() * KIND_SIZE + counts.keys() * KEY_SIZE;
        for (int number = 1; number <= counts.keys(); number++) {
            IssuerKey key = keys.get(state, number).orElseThrow();
            if (hasLists(key, counts)) {
                size += STATUS_LIST_SIZE + voucherPages(key.vouched()) * VOUCHER_PAGE_SIZE;
            }
        }
        return size <= MAX_SIZE;
    }

    private static boolean hasLists(IssuerKey key, Head counts) {
        return key.terms().expires().isAfter(counts.at());
    }
}
