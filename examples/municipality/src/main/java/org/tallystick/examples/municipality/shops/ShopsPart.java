package org.tallystick.examples.municipality.shops;

import java.util.List;
import org.tallystick.application.Application;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.model.AccountId;

/** What this package adds to the application. */
public final class ShopsPart {
    /** Prepares a shop's dossier and its admission to some schemes. */
    public record AddSampleShop(AccountId shop, Trade trade, List<Scheme> schemes) implements Operation.Write<Draft> {}

    private ShopsPart() {}

    /** Registers its kinds of dossier and order at both nodes, and the operations that belong to this one. */
    public static void install(Town town, Application.Definition application) {
        OrderKind kind = Town.orderKind("sample-shop");
        application.order(kind);
        application.write(AddSampleShop.class, Town.OFFICERS, (wish, request) -> {
            String name = "Winkel " + wish.shop().hash().shortHex();
            Address address = new Address("Markt", "2", "9999 AA", "Kerfstede");
            Business shop =
                    new Business(name, address, "12345678", BankAccount.of(name, "NL91ABNA0417164300"), wish.trade());
            Step step = town.dossiers()
                    .adoption(request.draft(Edit.create(wish.shop().hash(), shop)))
                    .and(new MembersContract.AdmitAccount(town.id().name(), wish.shop()));
            for (Scheme scheme : wish.schemes()) {
                step = step.and(
                        new Admit(scheme, wish.shop(), List.of(wish.trade().product())));
            }
            return request.prepare(kind, step);
        });
    }
}
