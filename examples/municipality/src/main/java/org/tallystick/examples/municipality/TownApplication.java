package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.Access;
import org.tallystick.application.Application;
import org.tallystick.application.Application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Pages;
import org.tallystick.application.QrOperations;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.audit.AuditPart;
import org.tallystick.examples.municipality.families.FamiliesPart;
import org.tallystick.examples.municipality.figures.FiguresPart;
import org.tallystick.examples.municipality.holder.HolderPart;
import org.tallystick.examples.municipality.letters.LettersPart;
import org.tallystick.examples.municipality.paper.PaperPart;
import org.tallystick.examples.municipality.paper.Pins;
import org.tallystick.examples.municipality.payouts.PayoutsPart;
import org.tallystick.examples.municipality.requests.RequestsPart;
import org.tallystick.examples.municipality.schemes.SchemesPart;
import org.tallystick.examples.municipality.shops.ShopsPart;
import org.tallystick.examples.municipality.till.TillPart;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * The application that the setting {@code application=municipality} loads: at the town's node, and with {@code application.audits}
 * at the auditor's. The other organisations run plain nodes. {@code docs/run-a-town.md} has the steps.
 */
public final class TownApplication extends Application {
    /** The value of the setting {@code application}. */
    public static final String NAME = "municipality";

    private static final String PIN_SIGNER = "pin";

    /** Each registers what one package adds. */
    private static final List<BiConsumer<Town, Definition>> PARTS = List.of(
            SchemesPart::install,
            FamiliesPart::install,
            LettersPart::install,
            HolderPart::install,
            RequestsPart::install,
            TillPart::install,
            ShopsPart::install,
            PaperPart::install,
            PayoutsPart::install,
            AuditPart::install,
            FiguresPart::install);

    /** Asks what every page shows of the town. */
    public record AboutTown() implements Operation.Read<TownFacts> {}

    /**
     * The public part of the {@link TownSettings}.
     *
     * @param isOperator whether this is the town's node, and not the auditor's
     * @param isTrial whether its staff are made up
     * @param height of its last block
     */
    public record TownFacts(
            String name,
            String address,
            String help,
            String objections,
            String regulation,
            String publicUrl,
            boolean isOperator,
            boolean isTrial,
            long height) {}

    /** For the service loader. */
    public TownApplication() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    protected List<Contract<?>> ownContracts() {
        return List.of(new Entitlement(), new Offers(), new Pins());
    }

    @Override
    protected List<Option> ownOptions() {
        return Stream.of(TownSettings.OPTIONS, TownMandate.OPTIONS, StaffSignIn.OPTIONS)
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
    protected void define(Definition application) {
        Values values = application.setup().values();
        Kit kit = application.kit();
        boolean isOperator = kit.organisation().equals(kit.responsible());
        Optional<Signer> pinKey = isOperator ? Optional.of(pinKey(values, kit)) : Optional.empty();
        Town town = new Town(kit, TownSettings.read(application.setup(), isOperator), pinKey);

        StaffSignIn.fromSettings(values).install(application);
        application.oversight(isOperator ? Town.OFFICER : Town.AUDITOR);
        application.files(Pages.beside(TownApplication.class.getResource("pages/app.js")));
        boolean isTrial = values.text("sign-in.provider").equals("made-up");
        application.read(AboutTown.class, Access.of(caller -> true), (about, request) -> factsOf(town, isTrial));
        // The pages draw every QR code themselves, since each holds a secret.
        QrOperations.install(application, Access.of(caller -> false), town.shops());
        installParts(town, application);
    }

    /** Registers the dossiers, orders and operations of all subjects. These need nothing of the node but the kit. */
    static void installParts(Town town, Definition application) {
        application.keep(Household.KIND);
        application.keep(Business.KIND);
        PARTS.forEach(part -> part.accept(town, application));
    }

    private static Signer pinKey(Values values, Kit kit) {
        Signer key = values.signer(PIN_SIGNER);
        if (AccountCodec.idOf(key.publicKey()).equals(kit.service())
                || key.publicKey().equals(values.signer(StaffSignIn.SIGNER).publicKey())) {
            throw values.wrong(PIN_SIGNER + "-key", "it must be another key than that of the service and of sign-in");
        }
        return key;
    }

    private static TownFacts factsOf(Town town, boolean isTrial) {
        TownSettings settings = town.settings();
        return new TownFacts(
                settings.name(),
                settings.address(),
                settings.help(),
                settings.objections(),
                settings.regulation(),
                settings.publicUrl().toString(),
                town.isOperator(),
                isTrial,
                town.kit().ledger().head().height());
    }
}
