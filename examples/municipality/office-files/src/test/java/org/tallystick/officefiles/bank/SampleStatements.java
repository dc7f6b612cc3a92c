package org.tallystick.officefiles.bank;

/** Builds fragments of synthetic bank statements. A negative amount is a debit. */
final class SampleStatements {
    static final String OWN = "NL22TEST4170000001";

    private SampleStatements() {}

    static String document(String statements) {
        return "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'><BkToCstmrStmt>" + statements
                + "</BkToCstmrStmt></Document>";
    }

    static String statement(String... content) {
        return "<Stmt><Id>S</Id><Acct><Id><IBAN>" + OWN + "</IBAN></Id></Acct>" + String.join("", content) + "</Stmt>";
    }

    static String balance(String type, String euros) {
        return "<Bal><Tp><CdOrPrtry><Cd>" + type + "</Cd></CdOrPrtry></Tp>" + amount(euros) + "</Bal>";
    }

    static String entry(String euros, String bankReference, String... details) {
        return "<Ntry>" + amount(euros) + "<Sts>BOOK</Sts><BookgDt><Dt>2027-01-04</Dt></BookgDt><AcctSvcrRef>"
                + bankReference + "</AcctSvcrRef><NtryDtls>" + String.join("", details) + "</NtryDtls></Ntry>";
    }

    static String detail(String reference, String euros, String... more) {
        return "<TxDtls><Refs><EndToEndId>" + reference + "</EndToEndId></Refs>"
                + (euros.isEmpty() ? "" : amount(euros)) + String.join("", more) + "</TxDtls>";
    }

    private static String amount(String euros) {
        return "<Amt Ccy='EUR'>" + euros.replace("-", "") + "</Amt><CdtDbtInd>"
                + (euros.startsWith("-") ? "DBIT" : "CRDT") + "</CdtDbtInd>";
    }
}
