package org.tallystick.examples.municipality.app;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.api.Ledger;
import org.tallystick.application.Access;
import org.tallystick.application.Branding;
import org.tallystick.application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Pages;
import org.tallystick.application.QrOperations;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.signin.ResidentSignIn;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.AccessFollowUp;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Households;
import org.tallystick.examples.municipality.Offers;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.SecretAddresses;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownSettings;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.TrialPlace;
import org.tallystick.examples.municipality.agreements.AgreementsPart;
import org.tallystick.examples.municipality.applications.ApplicationsPart;
import org.tallystick.examples.municipality.audit.AuditPart;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryPart;
import org.tallystick.examples.municipality.books.BooksPart;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.certificates.CertificatesPart;
import org.tallystick.examples.municipality.check.CheckPart;
import org.tallystick.examples.municipality.families.FamiliesPart;
import org.tallystick.examples.municipality.figures.StatisticsPart;
import org.tallystick.examples.municipality.invoices.InvoicesPart;
import org.tallystick.examples.municipality.letters.LettersPart;
import org.tallystick.examples.municipality.lookups.LookupsPart;
import org.tallystick.examples.municipality.notary.NotaryPart;
import org.tallystick.examples.municipality.overview.OverviewPart;
import org.tallystick.examples.municipality.paper.PaperPart;
import org.tallystick.examples.municipality.paper.Pins;
import org.tallystick.examples.municipality.parties.PartiesPart;
import org.tallystick.examples.municipality.payouts.PayoutsPart;
import org.tallystick.examples.municipality.polls.PollsPart;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisterSettings;
import org.tallystick.examples.municipality.requests.RequestsPart;
import org.tallystick.examples.municipality.results.ResultsPart;
import org.tallystick.examples.municipality.schemes.SchemesPart;
import org.tallystick.examples.municipality.shops.ShopsPart;
import org.tallystick.examples.municipality.statements.WorkPart;
import org.tallystick.examples.municipality.suppliers.SuppliersPart;
import org.tallystick.examples.municipality.till.TillPart;
import org.tallystick.examples.municipality.vote.VotePart;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Setup;
import org.tallystick.node.NodeApplication.Values;

/**
 * The application loaded by {@code application=municipality}. It runs on the node of every organisation that has a
 * {@link TownSubject} and, with {@code application.audits}, on the auditor's node. See {@code docs/run-a-town.md} for setup.
 */
public final class TownApplication extends Application {
    /** The value of the setting {@code application}. */
    public static final String NAME = "municipality";

    private static final String PIN_SIGNER = "pin";

    /** Installers for the benefits packages. */
    private static final List<BiConsumer<Town, Definition>> PARTS = List.of(
            SchemesPart::install,
            AccessFollowUp::install,
            FamiliesPart::install,
            LettersPart::install,
            BeneficiaryPart::install,
            RequestsPart::install,
            ApplicationsPart::install,
            TillPart::install,
            ShopsPart::install,
            PaperPart::install,
            PayoutsPart::install,
            AuditPart::install,
            StatisticsPart::install);

    /** Installers for agreements. */
    private static final List<BiConsumer<Organisation, Definition>> AGREEMENT_PARTS = List.of(
            PartiesPart::install,
            AgreementsPart::install,
            WorkPart::install,
            InvoicesPart::install,
            BooksPart::install,
            OverviewPart::install,
            SuppliersPart::install);

    /** Installers for certificates and the notary. */
    private static final List<BiConsumer<Organisation, Definition>> DOCUMENT_PARTS =
            List.of(CertificatesPart::install, CheckPart::install, NotaryPart::install);

    /** Installers for polls. */
    private static final List<BiConsumer<Organisation, Definition>> POLL_PARTS =
            List.of(PollsPart::install, VotePart::install, ResultsPart::install);

    /** Returns the town details shown on every page. */
    public record AboutTown() implements Operation.Read<TownFacts> {}

    /**
     * The public part of the {@link TownSettings}.
     *
     * @param organisation the name on the ledger of the organisation that runs this node
     * @param isOperator whether this is the town's node, and not the auditor's
     * @param isTrial whether it uses demo staff
     * @param region the organisations that a demo user can switch between
     * @param height of its last block
     */
    public record TownFacts(
            String name,
            String address,
            String help,
            String objections,
            String regulation,
            String publicUrl,
            List<TownSubject> subjects,
            String organisation,
            boolean isOperator,
            boolean isTrial,
            List<TrialPlace> region,
            long height) {}

    /** Called by the service loader. */
    public TownApplication() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    protected List<Contract<?>> ownContracts() {
        return List.of(
                new Entitlement(),
                new Offers(),
                new Pins(),
                new Agreement(),
                new Certificates(),
                new Notary(),
                new Anchors(),
                new Poll());
    }

    @Override
    protected List<Option> ownOptions() {
        return Stream.of(
                        List.of(TownSubject.OPTION, TrialPlace.OPTION, CertificatesPart.KEYS, NotaryPart.AUTHORITIES),
                        TownSettings.OPTIONS,
                        Branding.OPTIONS,
                        TownMandate.OPTIONS,
                        List.of(TrialLetterbox.OPTION, PolicyRegister.OPTION),
                        BooksPart.OPTIONS,
                        PayoutsPart.OPTIONS,
                        RegisterSettings.OPTIONS,
                        PollsPart.OPTIONS,
                        ResidentSignIn.OPTIONS,
                        StaffSignIn.OPTIONS)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    protected List<String> ownSigners() {
        return List.of(StaffSignIn.SIGNER, PIN_SIGNER);
    }

    @Override
    public List<Call<?>> mandate(Values values, Ledger ledger) {
        return TownMandate.calls(values, ledger);
    }

    @Override
    protected Optional<Hash> mailRecipient(Kit kit, AccountId caller) {
        Households households = new Households(kit);
        return super.mailRecipient(kit, caller)
                .or(() -> CarePart.mailRecipient(kit, caller))
                .or(() -> households
                        .byHandset(caller)
                        .map(parent ->
                                households.mailRecipientOf(parent.guardian().letter())));
    }

    @Override
    protected void define(Definition application) {
        Setup setup = application.setup();
        Kit kit = application.kit();
        Set<TownSubject> subjects = TownSubject.read(setup.values());
        boolean hasBenefits = subjects.contains(TownSubject.BENEFITS);
        boolean isOperator = kit.organisation().equals(kit.responsible());
        TownSettings settings =
                hasBenefits ? TownSettings.read(setup, isOperator) : TownSettings.withoutBenefits(setup);
        PopulationRegister register = RegisterSettings.read(setup.values());
        application.warnings(register::warnings);
        LookupsPart.install(register, application);
        if (hasBenefits && isOperator && !register.isConnected()) {
            application.warnings(() -> List.of("no population register is connected, so residents cannot apply, and the"
                    + " families and addresses that officers enter are not verified; set application.register.url"));
        }
        if (hasBenefits) {
            defineBenefits(application, settings, register, isOperator);
        }
        PolicyRegister policies = PolicyRegister.fromSettings(setup.values());
        installParts(
                new Organisation(kit, settings.name(), settings.publicUrl(), register, policies),
                subjects,
                application);

        StaffSignIn.fromSettings(setup.values()).install(application);
        TownReadRights.install(subjects, isOperator, application);
        ResidentSignIn.install(application);
        application.files(Pages.beside(Town.class.getResource("pages/app.js")));
        application.files(Branding.files(setup.values(), Map.of(kit.responsible(), settings.name())));
        VotePart.serveProtocol(application);
        boolean isTrial = setup.values().text("sign-in.provider").equals("demo");
        TrialLetterbox.install(application, isTrial);
        if (isOperator && !Set.of(TownSubject.AGREEMENTS, TownSubject.PAPERS).containsAll(subjects)) {
            application.warnings(kit.printService()::setupWarnings);
        }
        List<TrialPlace> region = isTrial ? setup.values().read(TrialPlace.OPTION.key(), TrialPlace::parse) : List.of();
        application.read(
                AboutTown.class,
                Access.of(caller -> true),
                (about, request) -> factsOf(kit, settings, subjects, isTrial, region));
    }

    private static void defineBenefits(
            Definition application, TownSettings settings, PopulationRegister register, boolean isOperator) {
        Kit kit = application.kit();
        Optional<Signer> pinKey =
                isOperator ? Optional.of(pinKey(application.setup().values(), kit)) : Optional.empty();
        Town town = new Town(kit, settings, pinKey, register, application.jobs());
        application.oversight(isOperator ? Town.OFFICER : Town.AUDITOR);
        // The web UI renders all QR codes locally, because they contain secrets.
        QrOperations.install(application, Access.of(caller -> false), town.shops());
        application.department(List.of(Town.OFFICER, Town.AUDITOR), () -> installParts(town, application));
    }

    /** Registers the dossiers, orders and operations for benefits. They depend only on the application kit. */
    public static void installParts(Town town, Definition application) {
        SecretAddresses secrets = new SecretAddresses(town.register());
        application.keep(Household.KIND.showsChanges(
                version -> secrets.redact(town.dossiers(), version).withoutAccess()));
        application.keep(Business.KIND);
        PARTS.forEach(part -> part.accept(town, application));
    }

    /** Registers the parts for agreements, care, certificates and polls, if the given subjects include them. */
    public static void installParts(Organisation organisation, Set<TownSubject> subjects, Definition application) {
        if (subjects.contains(TownSubject.AGREEMENTS)) {
            application.oversight(Organisation.BUDGET_HOLDER, Organisation.MANAGER);
            application.department(
                    Organisation.STAFF_ROLES,
                    () -> AGREEMENT_PARTS.forEach(part -> part.accept(organisation, application)));
        }
        if (subjects.contains(TownSubject.CARE)) {
            application.department(CarePart.STAFF_ROLES, () -> CarePart.install(organisation, application));
        }
        if (subjects.contains(TownSubject.PAPERS)) {
            application.oversight(Town.CERTIFICATE_OFFICER);
            application.department(
                    List.of(Town.CERTIFICATE_OFFICER),
                    () -> DOCUMENT_PARTS.forEach(part -> part.accept(organisation, application)));
        }
        if (subjects.contains(TownSubject.POLLS)) {
            application.oversight(Town.POLL_OFFICER);
            application.department(
                    List.of(Town.POLL_OFFICER),
                    () -> POLL_PARTS.forEach(part -> part.accept(organisation, application)));
        }
    }

    private static Signer pinKey(Values values, Kit kit) {
        Signer key = values.signer(PIN_SIGNER);
        if (AccountCodec.idOf(key.publicKey()).equals(kit.service())
                || key.publicKey().equals(values.signer(StaffSignIn.SIGNER).publicKey())) {
            throw values.wrong(PIN_SIGNER + "-key", "it must be another key than that of the service and of sign-in");
        }
        return key;
    }

    private static TownFacts factsOf(
            Kit kit, TownSettings settings, Set<TownSubject> subjects, boolean isTrial, List<TrialPlace> region) {
        return new TownFacts(
                settings.name(),
                settings.address(),
                settings.help(),
                settings.objections(),
                settings.regulation(),
                settings.publicUrl().toString(),
                List.copyOf(subjects),
                kit.organisation(),
                kit.organisation().equals(kit.responsible()),
                isTrial,
                region,
                kit.ledger().head().height());
    }
}
