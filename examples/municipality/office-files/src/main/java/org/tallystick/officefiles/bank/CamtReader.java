package org.tallystick.officefiles.bank;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.BankStatement.Balance;
import org.tallystick.officefiles.bank.BankStatement.Entry;
import org.tallystick.officefiles.internal.UploadedBytes;
import org.tallystick.officefiles.internal.XmlElement;

/** Finds the bank statements in a file or archive, and merges their pages. */
final class CamtReader {
    /** The element names of a message and of the bank statements in it. */
    private record MessageKind(String root, String statement) {}

    private record Page(BankStatement content, boolean last) {}

    /** Identifies the pages of one bank statement. */
    private record StatementKey(String kind, String account, String id) {}

    /** The position of a page in its bank statement. */
    private record Paging(int number, boolean last) {
        static final Paging ONLY_PAGE = new Paging(1, true);

        static Paging of(XmlElement element) throws UnreadableFileException {
            int number = Math.max(1, CamtEntries.count(element.first("PgNb")));
            return new Paging(number, !element.textAt("LastPgInd").matches("(?i)false|0|no"));
        }
    }

    /** The bank statements that share a key. An archive can contain a download twice, and a bank can reuse an id. */
    private record StatementGroup(List<SortedMap<Integer, Page>> statements, Map<Integer, Integer> countsByPage) {
        StatementGroup() {
            this(new ArrayList<>(), new TreeMap<>());
        }

        /** The first statement that lacks a page with this number; a new one if none does. */
        SortedMap<Integer, Page> nextFor(int number) {
            int earlier = countsByPage.merge(number, 1, Integer::sum) - 1;
            if (earlier == statements.size()) {
                statements.add(new TreeMap<>());
            }
            return statements.get(earlier);
        }
    }

    private static final List<MessageKind> KINDS = List.of(
            new MessageKind("BkToCstmrStmt", "Stmt"),
            new MessageKind("BkToCstmrDbtCdtNtfctn", "Ntfctn"),
            new MessageKind("BkToCstmrAcctRpt", "Rpt"));

    private final List<SortedMap<Integer, Page>> statements = new ArrayList<>();

    /** A sorted map, since a crafted file could cause hash collisions. */
    private final Map<StatementKey, StatementGroup> paged = new TreeMap<>(Comparator.comparing(StatementKey::kind)
            .thenComparing(StatementKey::account)
            .thenComparing(StatementKey::id));

    private CamtReader() {}

    /** See {@link BankStatement#read}. */
    static List<BankStatement> read(byte[] file) throws UnreadableFileException {
        CamtReader reader = new CamtReader();
        for (Map.Entry<String, byte[]> member : documents(file).entrySet()) {
            XmlElement document = XmlElement.parse(UploadedBytes.label(member.getKey()), member.getValue());
            for (MessageKind kind : KINDS) {
                for (XmlElement message : document.descendants(kind.root())) {
                    reader.addAll(message, kind);
                }
            }
        }
        if (reader.statements.isEmpty()) {
            throw new UnreadableFileException(Problem.OTHER_MESSAGE, "");
        }
        return reader.statements.stream().map(CamtReader::join).toList();
    }

    /**
     * Returns the file itself, or the XML entries of an archive. Nested archives are rejected, since they may hide bank
     * statements.
     */
    static Map<String, byte[]> documents(byte[] file) throws UnreadableFileException {
        UploadedBytes.check(file);
        if (!UploadedBytes.isZip(file)) {
            return Map.of("", file);
        }
        Map<String, byte[]> documents = new TreeMap<>();
        for (Map.Entry<String, byte[]> member : UploadedBytes.unzip(file).entrySet()) {
            String name = member.getKey();
            byte[] content = member.getValue();
            if (name.matches("(?is).*\\.zip")) {
                throw new UnreadableFileException(Problem.OTHER_MESSAGE, UploadedBytes.label(name));
            }
            String start = new String(content, 0, Math.min(content.length, 2_000), StandardCharsets.ISO_8859_1);
            boolean isResourceFork = name.matches("(?s)(.*/)?\\._.*");
            if (!isResourceFork && (name.matches("(?is).*\\.xml") || start.contains("iso:20022"))) {
                documents.put(name, content);
            }
        }
        return documents;
    }

    /** Reads the header only once, since each search of a message traverses all its statements. */
    private void addAll(XmlElement message, MessageKind kind) throws UnreadableFileException {
        message.required(kind.statement());
        Optional<XmlElement> inHeader = message.first("GrpHdr/MsgPgntn");
        Paging ofMessage = inHeader.isPresent() ? Paging.of(inHeader.get()) : Paging.ONLY_PAGE;
        for (XmlElement statement : message.all(kind.statement())) {
            Optional<XmlElement> own = statement.first("StmtPgntn", "NtfctnPgntn", "RptPgntn");
            add(statement, own.isPresent() ? Paging.of(own.get()) : ofMessage);
        }
    }

    private void add(XmlElement statement, Paging paging) throws UnreadableFileException {
        int number = paging.number();
        Page page = new Page(content(statement), paging.last());
        StatementKey key = new StatementKey(
                statement.name(), page.content().account(), page.content().id());
        SortedMap<Integer, Page> pages = paging.equals(Paging.ONLY_PAGE)
                ? new TreeMap<>()
                : paged.computeIfAbsent(key, first -> new StatementGroup()).nextFor(number);
        if (pages.isEmpty()) {
            statements.add(pages);
        }
        pages.put(number, page);
    }

    private static BankStatement content(XmlElement statement) throws UnreadableFileException {
        String account = CamtEntries.account(statement, "Acct");
        if (account.isEmpty()) {
            throw statement.missing("Acct/Id");
        }
        List<Balance> balances = new ArrayList<>();
        for (XmlElement balance : statement.all("Bal")) {
            String type = balance.textAt("Tp/CdOrPrtry/Cd", "Tp/CdOrPrtry/Prtry", "Tp/Cd");
            balances.add(new Balance(type, CamtEntries.sum(balance.required("Amt"), CamtEntries.isDebit(balance))));
        }
        List<Entry> entries = new ArrayList<>();
        for (XmlElement entry : statement.all("Ntry")) {
            entries.add(CamtEntries.entry(entry));
        }
        return new BankStatement(statement.location(), statement.textAt("Id"), account, true, balances, entries);
    }

    private static BankStatement join(SortedMap<Integer, Page> pages) {
        List<BankStatement> parts = pages.values().stream().map(Page::content).toList();
        BankStatement first = parts.get(0);
        return new BankStatement(
                first.location(),
                first.id(),
                first.account(),
                pages.lastKey() == pages.size() && pages.get(pages.lastKey()).last(),
                parts.stream().flatMap(part -> part.balances().stream()).toList(),
                parts.stream().flatMap(part -> part.entries().stream()).toList());
    }
}
