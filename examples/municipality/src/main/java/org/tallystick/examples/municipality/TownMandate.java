package org.tallystick.examples.municipality;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.Application;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Mandate;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** What the governors give the town, or its auditor, before the application can work. {@code docs/who-can-do-what.md} says why. */
final class TownMandate {
    private static final Option SECOND_HOLDER =
            new Option("second-holder", "", "The organisation whose node holds the second copy of all dossiers");
    private static final Option AUDITOR =
            new Option("auditor", "", "The organisation that audits the town, and holds its listed dossiers");

    static final List<Option> OPTIONS = List.of(SECOND_HOLDER, AUDITOR);

    /** Seven years after the end of the last right. */
    private static final int RETENTION_DAYS = 9 * 366;

    /** Long enough for a weekend. */
    private static final int CALL_OFF_HOURS = 72;

    private TownMandate() {}

    /** The calls for the organisation whose settings these are. */
    static List<Call<?>> calls(Values values, Ledger ledger) {
        AccountId service = accountOf(values, Application.SERVICE);
        List<PublicKey> holders =
                List.of(nodeOf(Application.ORGANISATION, values, ledger), nodeOf(SECOND_HOLDER.key(), values, ledger));
        Mandate mandate = new Mandate(values.text(Application.ORGANISATION), service, holders)
                .keepFor(RETENTION_DAYS)
                .callOffWithin(CALL_OFF_HOURS);
        AccountId signIn = accountOf(values, StaffSignIn.SIGNER);
        String audited = values.text(Application.AUDITS);
        if (!audited.isEmpty()) {
            Call<?> inspect = new AccessContract.Grant(
                    new AccessContract.Holder(DossierContract.INSPECTOR, service, audited),
                    AccessContract.Terms.UNLIMITED);
            return Stream.concat(mandate.signIn(signIn, Town.AUDITOR).calls().stream(), Stream.of(inspect))
                    .toList();
        }
        PublicKey auditor = nodeOf(AUDITOR.key(), values, ledger);
        return mandate.signIn(signIn, Town.OFFICER)
                .office(Town.OFFICER, Entitlement.ISSUER, Entitlement.PAYER, MembersContract.GATEKEEPER)
                .listedHolders(Stream.concat(holders.stream(), Stream.of(auditor))
                        .distinct()
                        .toList())
                .calls();
    }

    private static AccountId accountOf(Values values, String signer) {
        return AccountCodec.idOf(values.signer(signer).publicKey());
    }

    /** The node of the validator that a setting names. */
    private static PublicKey nodeOf(String setting, Values values, Ledger ledger) {
        List<Validator> validators = ledger.config().validators().validators();
        return validators.stream()
                .filter(validator -> validator.name().equals(values.text(setting)))
                .map(validator -> validator.node().key())
                .findFirst()
                .orElseThrow(() -> values.wrong(
                        setting,
                        "give one of the organisations "
                                + validators.stream().map(Validator::name).toList()));
    }
}
