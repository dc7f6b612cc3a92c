package org.tallystick.examples.municipality.demo.story;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Recomputes every total in a UBL file to the cent from its quantities and prices. The official rules tolerate VAT that is 99
 * cents off, and NLCIUS also accepts an incorrect line, a 19-digit OIN and a credit note with no invoice reference.
 */
final class InvoiceSums {
    private static final String OIN_SCHEME = "0190";

    private final UblElement root;
    private final boolean isCreditNote;
    private final List<String> faults = new ArrayList<>();
    private final Map<TaxGroup, BigDecimal> taxable = new TreeMap<>();

    /** VAT is rounded once for each category and rate. */
    private record TaxGroup(String category, BigDecimal percent) implements Comparable<TaxGroup> {
        static TaxGroup of(UblElement owner, String path) {
            return new TaxGroup(owner.text(path + "/ID"), owner.number(path + "/Percent"));
        }

        @Override
        public int compareTo(TaxGroup other) {
            int byCategory = category.compareTo(other.category);
            return byCategory != 0 ? byCategory : percent.compareTo(other.percent);
        }
    }

    private InvoiceSums(UblElement root) {
        this.root = root;
        this.isCreditNote = root.element().getLocalName().equals("CreditNote");
    }

    /** Returns the errors in a schema-valid file. */
    static List<String> faults(UblElement root) {
        InvoiceSums sums = new InvoiceSums(root);
        sums.checkTotals();
        sums.checkRegistrations();
        if (sums.isCreditNote
                && root.text("BillingReference/InvoiceDocumentReference/ID").isEmpty()) {
            sums.faults.add("the credit note names no invoice");
        }
        return sums.faults;
    }

    private void checkTotals() {
        BigDecimal lines = BigDecimal.ZERO;
        for (UblElement line : root.all(isCreditNote ? "CreditNoteLine" : "InvoiceLine")) {
            lines = lines.add(checkLine(line));
        }
        BigDecimal net = lines;
        for (UblElement change : root.all("AllowanceCharge")) {
            net = net.add(signed(change));
            taxable.merge(TaxGroup.of(change, "TaxCategory"), signed(change), BigDecimal::add);
        }
        BigDecimal gross = net.add(checkVat());
        BigDecimal payable = gross.subtract(root.number("LegalMonetaryTotal/PrepaidAmount"))
                .add(root.number("LegalMonetaryTotal/PayableRoundingAmount"));
        expect("the sum of the lines", root.number("LegalMonetaryTotal/LineExtensionAmount"), lines);
        expect("the total without VAT", root.number("LegalMonetaryTotal/TaxExclusiveAmount"), net);
        expect("the total with VAT", root.number("LegalMonetaryTotal/TaxInclusiveAmount"), gross);
        expect("the amount to pay", root.number("LegalMonetaryTotal/PayableAmount"), payable);
    }

    /** Returns the line's stated amount, so that an incorrect line causes only one error. */
    private BigDecimal checkLine(UblElement line) {
        BigDecimal base = line.optionalNumber("Price/BaseQuantity")
                .filter(quantity -> quantity.signum() != 0)
                .orElse(BigDecimal.ONE);
        BigDecimal amount = line.number(isCreditNote ? "CreditedQuantity" : "InvoicedQuantity")
                .multiply(line.number("Price/PriceAmount"))
                .divide(base, 2, RoundingMode.HALF_UP);
        for (UblElement change : line.all("AllowanceCharge")) {
            amount = amount.add(signed(change));
        }
        BigDecimal stated = line.number("LineExtensionAmount");
        expect("line " + line.text("ID"), stated, amount);
        taxable.merge(TaxGroup.of(line, "Item/ClassifiedTaxCategory"), stated, BigDecimal::add);
        return stated;
    }

    /** Returns the expected VAT. */
    private BigDecimal checkVat() {
        Map<TaxGroup, BigDecimal> statedBases = new TreeMap<>();
        Map<TaxGroup, BigDecimal> statedVat = new TreeMap<>();
        for (UblElement subtotal : root.all("TaxTotal/TaxSubtotal")) {
            TaxGroup group = TaxGroup.of(subtotal, "TaxCategory");
            statedBases.merge(group, subtotal.number("TaxableAmount"), BigDecimal::add);
            statedVat.merge(group, subtotal.number("TaxAmount"), BigDecimal::add);
            taxable.putIfAbsent(group, BigDecimal.ZERO);
        }
        BigDecimal total = BigDecimal.ZERO;
        for (Map.Entry<TaxGroup, BigDecimal> base : taxable.entrySet()) {
            TaxGroup group = base.getKey();
            BigDecimal vat =
                    base.getValue().multiply(group.percent()).movePointLeft(2).setScale(2, RoundingMode.HALF_UP);
            String name = " of category " + group.category();
            expect("the base" + name, statedBases.getOrDefault(group, BigDecimal.ZERO), base.getValue());
            expect("the VAT" + name, statedVat.getOrDefault(group, BigDecimal.ZERO), vat);
            total = total.add(vat);
        }
        for (UblElement tax : root.all("TaxTotal")) {
            if (!tax.all("TaxSubtotal").isEmpty()) { // a total without subtotals is in another currency
                expect("the VAT", tax.number("TaxAmount"), total);
            }
        }
        return total;
    }

    private void checkRegistrations() {
        for (String party : List.of("AccountingSupplierParty", "AccountingCustomerParty")) {
            for (String place : List.of("EndpointID", "PartyLegalEntity/CompanyID")) {
                root.all(party + "/Party/" + place).forEach(this::checkRegistration);
            }
        }
    }

    private void checkRegistration(UblElement number) {
        boolean isOin = number.element().getAttribute("schemeID").equals(OIN_SCHEME);
        if (isOin && !number.text().matches("[0-9]{20}")) {
            faults.add("the OIN " + number.text() + " must have 20 digits");
        }
    }

    private static BigDecimal signed(UblElement change) {
        boolean isCharge = List.of("true", "1").contains(change.text("ChargeIndicator"));
        return isCharge ? change.number("Amount") : change.number("Amount").negate();
    }

    private void expect(String what, BigDecimal stated, BigDecimal computed) {
        if (stated.compareTo(computed) != 0) {
            faults.add(what + " is " + stated.toPlainString() + " and should be " + computed.toPlainString());
        }
    }
}
