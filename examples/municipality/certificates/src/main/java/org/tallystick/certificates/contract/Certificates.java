package org.tallystick.certificates.contract;

import java.time.Instant;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.Flawed;
import org.tallystick.certificates.contract.CertificateRecords.Head;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyOf;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.KindName;
import org.tallystick.certificates.contract.CertificateRecords.KindOf;
import org.tallystick.certificates.contract.CertificateRecords.LatestOf;
import org.tallystick.certificates.contract.CertificateRecords.Mandate;
import org.tallystick.certificates.contract.CertificateRecords.NumberOf;
import org.tallystick.certificates.contract.CertificateRecords.PageId;
import org.tallystick.certificates.contract.CertificateRecords.Point;
import org.tallystick.certificates.contract.CertificateRecords.Refresh;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.RetireKey;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;
import org.tallystick.certificates.contract.CertificateRecords.Vouchers;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.model.Bytes;

/**
 * A smart contract that acts as the trust registry for certificates. It stores what a third party needs for verification: the
 * kinds, the issuers' keys with their signing periods, and revocation lists. Issuing needs no transaction, so the ledger does
 * not know which certificates exist, or for whom.
 *
 * <p>The records are defined in {@link CertificateRecords}. The issuing organisation's name is the scope of two roles, whose
 * amounts are cumulative limits per account. Stateless and thread-safe.
 */
@RecordGroups(CertificateRecords.class)
public final class Certificates extends RecordContract {
    /**
     * The role that can make certificates valid: it defines kinds, registers keys and vouches. Effective only in an order with
     * four-eyes approval. Each kind, key and page of vouchers uses 1 of its amount. It includes a revoker's permissions,
     * without limit.
     */
    public static final String CERTIFIER = "certifier";

    /**
     * The role that can only invalidate certificates and needs no second approval. Each revocation uses 1 unit of its allowance.
     * A theft report invalidates a whole status list, and uses {@link CertificateRecords#LIST_SIZE}.
     */
    public static final String REVOKER = "revoker";

    /** Version 1. */
    public Certificates() {
        super("certificates", 1);
        labels("en", CertificateLabels.ENGLISH);
        labels("nl", CertificateLabels.DUTCH);
        CertificateTables tables = new CertificateTables( // the order of the tables is part of the encoding
                value("head", Head.class),
                unorderedTable("kinds", Integer.class, Kind.class),
                unorderedTable("keys", Integer.class, IssuerKey.class),
                unorderedTable("statusPages", PageId.class, Bytes.class),
                unorderedTable("vouchers", PageId.class, Vouchers.class),
                unorderedTable("latest", KindName.class, Integer.class),
                unorderedTable("numbers", Point.class, Integer.class),
                unorderedTable("mandates", Mandate.class, Long.class));
        CertificateRules rules = new CertificateRules(tables);
        call(Define.class, rules::define);
        call(AdmitKey.class, rules::admit);
        voidCall(RetireKey.class, rules::retire);
        voidCall(ReportStolen.class, rules::reportStolen);
        voidCall(Vouch.class, rules::vouch);
        voidCall(Revoke.class, rules::revoke);
        voidCall(Refresh.class, (refresh, context) -> tables.count(context, 0, 0));
        query(Everything.class, (everything, state) -> tables.catalogue(state));
        query(KindOf.class, (of, state) -> tables.kinds().get(state, of.kind()));
        query(LatestOf.class, (of, state) -> tables.latestKind(state, of.name()));
        query(KeyOf.class, (of, state) -> tables.keys().get(state, of.key()));
        query(NumberOf.class, (of, state) -> tables.numbers().get(state, of.point()));
    }

    /** Throws the {@link Flawed} that {@link Define} would, so that a service can validate before requesting approval. */
    public static void checkForm(Definition definition) throws ContractRevert {
        CertificateTermsValidator.check(definition);
    }

    /** Performs the equivalent validation for {@link AdmitKey}. */
    public static void checkForm(KeyTerms terms, Instant now) throws ContractRevert {
        CertificateTermsValidator.check(terms, now);
    }
}
