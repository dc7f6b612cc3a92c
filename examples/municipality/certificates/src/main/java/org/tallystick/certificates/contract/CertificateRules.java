package org.tallystick.certificates.contract;

import static org.tallystick.certificates.contract.CertificateTables.PAGE_BITS;
import static org.tallystick.certificates.contract.CertificateTables.VOUCHERS_PER_PAGE;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.CatalogueFull;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.Defined;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyAdmitted;
import org.tallystick.certificates.contract.CertificateRecords.KeyExpired;
import org.tallystick.certificates.contract.CertificateRecords.KeyRetired;
import org.tallystick.certificates.contract.CertificateRecords.KeyStolen;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.KindName;
import org.tallystick.certificates.contract.CertificateRecords.KnownKey;
import org.tallystick.certificates.contract.CertificateRecords.Mandate;
import org.tallystick.certificates.contract.CertificateRecords.NoIndex;
import org.tallystick.certificates.contract.CertificateRecords.NoKey;
import org.tallystick.certificates.contract.CertificateRecords.NotStolen;
import org.tallystick.certificates.contract.CertificateRecords.PageId;
import org.tallystick.certificates.contract.CertificateRecords.Point;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.RetireKey;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.certificates.contract.CertificateRecords.Revoked;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;
import org.tallystick.certificates.contract.CertificateRecords.Vouched;
import org.tallystick.certificates.contract.CertificateRecords.Vouchers;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The calls of {@link Certificates}. Calls that can validate a certificate need four-eyes approval; those that invalidate one
 * do not.
 */
record CertificateRules(CertificateTables tables) {
    private static final String DEFINITION = "definition";
    private static final String THEFT = "theft";

    int define(Define call, CallContext context) throws ContractRevert {
        Definition definition = call.definition();
        requireOrder(context, definition.issuer(), 1);
        CertificateTermsValidator.check(definition);
        KindName name = new KindName(definition.issuer(), definition.name());
        context.approvals().requireNotSuperseded(DEFINITION, tables.latest().stateKey(name));
        context.approvals().recordAction(DEFINITION, tables.latest().stateKey(name));
        int version = tables.latestKind(context, name).map(Kind::version).orElse(0) + 1;
        int number = tables.counts(context).kinds() + 1;
        tables.kinds().put(context, number, new Kind(number, version, definition));
        tables.latest().put(context, name, number);
        grow(context, 1, 0);
        context.emit(new Defined(number, name, version));
        return number;
    }

    int admit(AdmitKey call, CallContext context) throws ContractRevert {
        KeyTerms terms = call.terms();
        requireOrder(context, terms.issuer(), 1);
        CertificateTermsValidator.check(terms, context.timestamp());
        context.approvals()
                .requireNotSuperseded(THEFT, Bytes.utf8(terms.issuer())); // it may have been stored with the stolen key
        Point point = new Point(terms.publicKey());
        Optional<Integer> known = tables.numbers().get(context, point);
        if (known.isPresent()) { // otherwise a stolen key could be readmitted under a new number
            throw new ContractRevert(new KnownKey(known.get()));
        }
        int number = tables.counts(context).keys() + 1;
        tables.keys().put(context, number, new IssuerKey(number, terms, terms.until(), Optional.empty(), 0, 0));
        tables.numbers().put(context, point, number);
        grow(context, 0, 1);
        context.emit(new KeyAdmitted(number, terms.issuer()));
        return number;
    }

    void retire(RetireKey call, CallContext context) throws ContractRevert {
        IssuerKey key = key(context, call.key());
        requireRevoker(context, key, 0);
        if (key.signsUntil().isAfter(context.timestamp())) {
            endSigning(context, key, key.stolen());
            context.emit(new KeyRetired(key.number()));
        }
    }

    void reportStolen(ReportStolen call, CallContext context) throws ContractRevert {
        IssuerKey key = key(context, call.key());
        requireRevoker(context, key, key.stolen().isEmpty() ? CertificateRecords.LIST_SIZE : 0);
        if (key.stolen().isEmpty()) {
            endSigning(context, key, Optional.of(context.timestamp()));
            context.approvals().recordAction(THEFT, Bytes.utf8(key.terms().issuer()));
            context.emit(new KeyStolen(key.number()));
        }
    }

    private void endSigning(CallContext context, IssuerKey key, Optional<Instant> stolen) {
        Instant end = key.signsUntil().isAfter(context.timestamp()) ? context.timestamp() : key.signsUntil();
        put(context, new IssuerKey(key.number(), key.terms(), end, stolen, key.revoked(), key.vouched()));
    }

    void vouch(Vouch call, CallContext context) throws ContractRevert {
        IssuerKey key = key(context, call.key());
        int total = key.vouched() + call.fingerprints().size();
        int newPages = CertificateTables.voucherPages(total) - CertificateTables.voucherPages(key.vouched());
        requireOrder(context, key.terms().issuer(), newPages);
        require(key.stolen().isPresent(), new NotStolen(key.number()));
        requireUnexpired(context, key);
        append(context, key, call.fingerprints());
        put(context, new IssuerKey(key.number(), key.terms(), key.signsUntil(), key.stolen(), key.revoked(), total));
        grow(context, 0, 0);
        context.emit(new Vouched(key.number(), call.fingerprints().size()));
    }

    /** Appends to the key's last voucher page, overflowing into the next. */
    private void append(CallContext context, IssuerKey key, List<Hash> fingerprints) {
        int done = 0;
        while (done < fingerprints.size()) {
            PageId id = new PageId(key.number(), (key.vouched() + done) / VOUCHERS_PER_PAGE);
            List<Hash> page = new ArrayList<>(tables.vouchers()
                    .get(context, id)
                    .map(Vouchers::fingerprints)
                    .orElse(List.of()));
            while (done < fingerprints.size() && page.size() < VOUCHERS_PER_PAGE) {
                page.add(fingerprints.get(done));
                done++;
            }
            tables.vouchers().put(context, id, new Vouchers(page));
        }
    }

    void revoke(Revoke call, CallContext context) throws ContractRevert {
        IssuerKey key = key(context, call.key());
        int index = call.index();
        require(index >= 0 && index < CertificateRecords.LIST_SIZE, new NoIndex(index));
        PageId id = new PageId(key.number(), index / PAGE_BITS);
        byte[] page = tables.statusPage(context, id).toArray();
        int place = index % PAGE_BITS / 8;
        int mask = 1 << (index % 8);
        boolean isNew = (page[place] & mask) == 0;
        requireRevoker(context, key, isNew ? 1 : 0);
        requireUnexpired(context, key);
        if (isNew) {
            page[place] = (byte) (page[place] | mask);
            tables.statusPages().put(context, id, Bytes.copyOf(page));
            int revoked = key.revoked() + 1;
            put(
                    context,
                    new IssuerKey(key.number(), key.terms(), key.signsUntil(), key.stolen(), revoked, key.vouched()));
            context.emit(new Revoked(key.number(), index));
        }
    }

    private IssuerKey key(CallContext context, int number) throws ContractRevert {
        Optional<IssuerKey> key = tables.keys().get(context, number);
        require(key.isPresent(), new NoKey(number));
        return key.get();
    }

    private void put(CallContext context, IssuerKey key) {
        tables.keys().put(context, key.number(), key);
    }

    private void grow(CallContext context, int kinds, int keys) throws ContractRevert {
        tables.count(context, kinds, keys);
        require(tables.fitsOneProof(context), new CatalogueFull());
    }

    private void requireOrder(CallContext context, String issuer, int amount) throws ContractRevert {
        use(context, Certificates.CERTIFIER, issuer, amount);
        context.approvals().requireApproval();
    }

    /** Also accepts a certifiers' order, so that revocation remains possible when the revoker's allowance is exhausted. */
    private void requireRevoker(CallContext context, IssuerKey key, int amount) throws ContractRevert {
        String issuer = key.terms().issuer();
        if (context.approvals().order().isEmpty() || !isCertifier(context, issuer)) {
            use(context, Certificates.REVOKER, issuer, amount);
        }
    }

    private static boolean isCertifier(CallContext context, String issuer) {
        try {
            context.requireRole(Certificates.CERTIFIER, issuer, Amount.ZERO);
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }

    private void use(CallContext context, String role, String issuer, int amount) throws ContractRevert {
        if (amount == 0) {
            context.requireRole(role, issuer, Amount.ZERO);
            return;
        }
        Mandate mandate = new Mandate(context.sender(), role);
        long total = tables.mandates().get(context, mandate).orElse(0L) + amount;
        context.requireRole(role, issuer, Amount.of(total));
        tables.mandates().put(context, mandate, total);
    }

    private static void requireUnexpired(CallContext context, IssuerKey key) throws ContractRevert {
        require(key.terms().expires().isAfter(context.timestamp()), new KeyExpired(key.number()));
    }

    private static void require(boolean condition, Reason reason) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(reason);
        }
    }
}
