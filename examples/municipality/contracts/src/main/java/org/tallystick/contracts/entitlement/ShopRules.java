package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.replace;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.entitlement.SchemeRecords.Admission;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionSet;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Dismiss;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Shop;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopId;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.contracts.entitlement.SchemeRecords.SuspensionSet;
import org.tallystick.contracts.entitlement.SchemeRecords.Town;
import org.tallystick.contracts.entitlement.SchemeRecords.Wish;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** The calls of {@link Entitlement} that control shop participation. No call writes both a shop's request and the town's decision. */
record ShopRules(EntitlementTables tables, Authority authority) {
    private static final String ADMISSION = "admission";
    private static final String SUSPENSION = "suspension";

    void wish(CallContext context, Scheme scheme, Wish wish) throws ContractRevert {
        Payee shop = new Payee(scheme, context.sender());
        Admission old = tables.admission(context, shop);
        put(context, shop, new Admission(wish, old.admitted(), old.products()));
    }

    void admit(Admit call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        Payee shop = new Payee(call.scheme(), call.shop());
        Admission old = tables.admission(context, shop);
        Admission next = new Admission(old.wish(), true, call.products());
        if (!next.equals(old)) {
            replace(context, ADMISSION, tables.admissions().stateKey(shop));
        }
        put(context, shop, next);
    }

    void dismiss(Dismiss call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        Payee shop = new Payee(call.scheme(), call.shop());
        put(context, shop, new Admission(tables.admission(context, shop).wish(), false, List.of()));
        context.approvals().recordAction(ADMISSION, tables.admissions().stateKey(shop));
    }

    private void put(CallContext context, Payee shop, Admission admission) throws ContractRevert {
        tables.plan(context, shop.scheme()); // reverts if the scheme does not exist
        tables.register(context, shop.account(), EntitlementTables.Usage.SHOP);
        tables.admissions().put(context, shop, admission);
        context.emit(new AdmissionSet(shop.scheme(), shop.account(), admission));
    }

    void suspend(Suspend call, CallContext context) throws ContractRevert {
        authority.clerkOrIssuer(context, call.town().name(), Amount.ZERO);
        setSuspended(context, call.town(), call.shop(), true);
        context.approvals().recordAction(SUSPENSION, tables.shops().stateKey(new ShopId(call.town(), call.shop())));
    }

    void reinstate(Reinstate call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.town().name(), Amount.ZERO);
        context.approvals()
                .requireNotSuperseded(SUSPENSION, tables.shops().stateKey(new ShopId(call.town(), call.shop())));
        setSuspended(context, call.town(), call.shop(), false);
    }

    private void setSuspended(CallContext context, Town town, AccountId account, boolean suspended)
            throws ContractRevert {
        boolean isShop = tables.accounts().get(context, account).equals(Optional.of(EntitlementTables.Usage.SHOP));
        require(isShop, new NotAdmitted());
        Shop shop = tables.shop(context, town, account);
        if (shop.suspended() != suspended) {
            tables.shops().put(context, new ShopId(town, account), new Shop(suspended, shop.sales()));
            context.emit(new SuspensionSet(town, account, suspended));
        }
    }
}
