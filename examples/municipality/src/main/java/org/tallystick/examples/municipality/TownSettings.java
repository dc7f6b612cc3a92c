package org.tallystick.examples.municipality;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.KitOptions;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Setup;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.officefiles.bank.Iban;

/**
 * The town's configured details. On the auditor's node all but the name and the URL can be empty.
 *
 * @param name the display name, such as {@code Gemeente Kerfstede}
 * @param address the sender address of its letters, on one line
 * @param help help desk contact details
 * @param objections where to object to a decision
 * @param regulation the legal basis cited in letters; can be empty
 * @param norms for residents' applications, which are closed without them
 * @param iban the account from which it pays
 * @param bic of that account's bank, if the bank requires it
 * @param publicUrl the URL of the web UI, ending with {@code /app/}
 */
public record TownSettings(
        String name,
        String address,
        String help,
        String objections,
        String regulation,
        Optional<IncomeNorms> norms,
        String iban,
        Optional<String> bic,
        URI publicUrl) {
    private static final Option OWN_NAME = new Option("name", "", "Without benefits: the organisation's display name");
    private static final Option NAME = new Option("town.name", "", "The town's display name");
    private static final Option ADDRESS = new Option("town.address", "", "The sender of letters, on one line");
    private static final Option HELP = new Option("town.help", "", "Help desk contact details: telephone and counter");
    private static final Option OBJECTIONS =
            new Option("town.objections", "", "Where people object to a decision; the address if empty");
    private static final Option REGULATION =
            new Option("town.regulation", "", "The regulation cited in letters as the legal basis for decisions");
    private static final Option NORMS = new Option(
            "town.income-norms",
            "",
            "Social assistance norms in euros per month: single,couple. Residents can apply only if set");
    private static final Option IBAN = new Option("town.iban", "", "The account from which the town pays");
    private static final Option BIC = new Option("town.bic", "", "The BIC of that account, if the bank requires it");

    public static final List<Option> OPTIONS =
            List.of(OWN_NAME, NAME, ADDRESS, HELP, OBJECTIONS, REGULATION, NORMS, IBAN, BIC);

    /** Reads and validates the settings. Errors name the invalid setting. */
    public static TownSettings read(Setup setup, boolean isOperator) {
        Values values = setup.values();
        for (Option option : isOperator ? List.of(NAME, ADDRESS, HELP, IBAN) : List.of(NAME)) {
            if (values.text(option.key()).isEmpty()) {
                throw values.wrong(option.key(), "it is empty. " + option.meaning());
            }
        }
        String address = values.text(ADDRESS.key());
        return new TownSettings(
                values.text(NAME.key()),
                address,
                values.text(HELP.key()),
                given(values, OBJECTIONS).orElse(address),
                values.text(REGULATION.key()),
                given(values, NORMS).map(text -> values.read(NORMS.key(), IncomeNorms::parse)),
                isOperator ? values.read(IBAN.key(), Iban::new).value() : "",
                given(values, BIC).map(text -> values.read(BIC.key(), TownSettings::checkedBic)),
                pagesOf(setup.settings()));
    }

    /** Settings for an organisation without benefits, where all are optional. The name defaults to its name on the ledger. */
    public static TownSettings withoutBenefits(Setup setup) {
        Values values = setup.values();
        String name = given(values, OWN_NAME).orElse(values.text(KitOptions.ORGANISATION));
        return new TownSettings(
                name,
                values.text(ADDRESS.key()),
                values.text(HELP.key()),
                "",
                "",
                Optional.empty(),
                "",
                Optional.empty(),
                pagesOf(setup.settings()));
    }

    private static Optional<String> given(Values values, Option option) {
        return Optional.of(values.text(option.key())).filter(text -> !text.isEmpty());
    }

    private static String checkedBic(String typed) {
        if (!typed.matches("[A-Z]{6}[A-Z0-9]{2}([A-Z0-9]{3})?")) {
            throw new IllegalArgumentException("a BIC has 8 or 11 capitals and digits");
        }
        return typed;
    }

    /** Letters show the gateway's first address. */
    private static URI pagesOf(NodeSettings settings) {
        String scheme = settings.text(Setting.GATEWAY_KEY_STORE).isEmpty() ? "http://" : "https://";
        String addresses = settings.text(Setting.GATEWAY_ADDRESSES);
        String gateway = addresses.isEmpty()
                ? scheme + settings.text(Setting.GATEWAY_LISTEN)
                : addresses.split("[,\\s]", 2)[0];
        return URI.create(gateway.replaceFirst("/*$", "/app/"));
    }
}
