package org.tallystick.examples.municipality.agreements;

import java.time.Duration;
import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.CheckTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.CountProposals;
import org.tallystick.examples.municipality.agreements.AgreementOperations.DeclineAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.GiveNotice;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SendSupplierWord;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.agreements.TermsTemplates.ListTemplates;
import org.tallystick.examples.municipality.agreements.TermsTemplates.SaveTemplate;

/** The contract generator: terms, signatures, amendments, notice and transfer. */
public final class AgreementsPart {
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);
    private static final int MAX_SUPPLIER_CALLS_PER_MINUTE = 30;

    private AgreementsPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        Agreements agreements = new Agreements(organisation);
        TermsOrders orders = new TermsOrders(organisation);
        application.keep(Wording.KIND);
        List.of(orders.propose, orders.sign, orders.notice).forEach(application::order);
        application.every(RENEWAL_INTERVAL, new WordingRenewal(organisation, agreements)::run);
        installReads(organisation, agreements, orders, application);

        TermsSigning signing = new TermsSigning(organisation, agreements, orders);
        application.write(ProposeAgreement.class, Organisation.BUDGET_HOLDERS, signing::propose);
        application.write(SignAgreement.class, Organisation.BUDGET_HOLDERS, signing::sign);
        application.voidWrite(DeclineAgreement.class, Organisation.BUDGET_HOLDERS, signing::decline);
        application.write(GiveNotice.class, Organisation.BUDGET_HOLDERS, signing::giveNotice);
        application.voidWrite(
                SendSupplierWord.class,
                organisation.suppliers().rateLimitPerKey(MAX_SUPPLIER_CALLS_PER_MINUTE),
                signing::relay);

        TermsTemplates templates = new TermsTemplates(organisation);
        application.keep(TermsTemplates.KIND);
        application.read(ListTemplates.class, Organisation.STAFF, (list, request) -> templates.list());
        application.voidWrite(SaveTemplate.class, Organisation.BUDGET_HOLDERS, templates::save);
    }

    private static void installReads(
            Organisation organisation, Agreements agreements, TermsOrders orders, Definition application) {
        TermsTexts texts = new TermsTexts(organisation, agreements);
        AgreementViews views = new AgreementViews(organisation, agreements, orders, texts);
        Access parties = organisation.staffOrSuppliers();
        application.read(ListAgreements.class, parties, (list, request) -> views.list(organisation.partyOf(request)));
        application.read(
                CountProposals.class,
                parties,
                (count, request) ->
                        agreements.awaiting(organisation.partyOf(request)).size());
        application.read(ShowAgreement.class, parties, views::show);
        application.read(ShowTerms.class, Organisation.STAFF, (show, request) -> texts.ofCall(show));
        application.read(CheckTerms.class, Organisation.STAFF, (check, request) -> texts.ofOffer(check.offer()));
    }
}
