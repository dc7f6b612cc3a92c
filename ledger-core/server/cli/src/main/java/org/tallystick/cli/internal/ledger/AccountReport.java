package org.tallystick.cli.internal.ledger;

import static org.tallystick.cli.internal.ledger.ShowCommands.row;
import static org.tallystick.cli.internal.ledger.ShowCommands.rows;
import static org.tallystick.codec.JsonText.object;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection;
import org.tallystick.api.RevertedException;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.ProjectedRows;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.command.ValuePrinter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Describes an account. Its roles and assets are found through the projection, and then read from the node's state. */
final class AccountReport {
    private static final int MAX_ROWS = 100;
    private static final int MAX_TRANSACTIONS = 10;

    private static final Duration PROJECTION_TIMEOUT = Duration.ofSeconds(5);

    private final RunningNode node;
    private final Ledger ledger;
    private final ValuePrinter printer;
    private final AccountId account;
    private final List<String> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Object> json = new LinkedHashMap<>();

    AccountReport(RunningNode node, ValuePrinter printer, AccountId account) {
        this.node = node;
        this.ledger = node.ledger();
        this.printer = printer;
        this.account = account;
    }

    /** Call it once. */
    Reply reply() {
        lines.add(row("Account", printer.accounts().annotate(account.toString())));
        json.put("account", account);
        printer.accounts().nameOf(account).ifPresent(name -> json.put("name", name));
        addKeys();
        if (ledger.genesis().lists(MembersContract.ID)) {
            Optional<String> organisation =
                    ledger.query(new MembersContract.OrganisationOf(account)).join();
            lines.add(row("Organisation", organisation.map(RecordValue::show).orElse("(none)")));
            organisation.ifPresent(name -> json.put("organisation", name));
        }
        addProjected();
        addTransactions();
        lines.addAll(notes);
        json.put("notes", notes);
        return new Reply(Exit.OK, String.join("\n", lines), json);
    }

    private void addKeys() {
        Optional<AccountRecord> found = ledger.state().keys(account).join();
        if (found.isEmpty()) {
            boolean isContract = printer.accounts().show(account).startsWith(AccountNames.CONTRACT_PREFIX);
            lines.add(row("Keys", isContract ? "none" : "never changed"));
            return;
        }
        AccountRecord record = found.get();
        lines.addAll(rows("Keys", record.keys().stream().map(Object::toString).toList()));
        lines.add(row("Threshold", record.threshold()));
        lines.addAll(rows(
                "Delegates",
                record.delegates().stream().map(printer.accounts()::show).toList()));
        json.putAll(object("keys", record.keys(), "threshold", record.threshold(), "delegates", record.delegates()));
    }

    private void addProjected() {
        Optional<Projection> projection = ledger.service(Projection.class);
        if (projection.isEmpty()) {
            notes.add("Roles and balances are listed only with the setting projection=true. "
                    + "query token BalanceOf reads one balance.");
            return;
        }
        if (!ProjectedRows.awaitHead(ledger, PROJECTION_TIMEOUT)) {
            notes.add("The projection is behind, so recent roles and assets may be missing.");
        }
        try {
            addRoles();
            addBalances();
        } catch (LedgerBusyException e) {
            notes.add("Roles and balances are not available: " + SafeText.line(e.getMessage()));
        }
    }

    private List<RecordValue> keysIn(ContractId contract, String table, String what) {
        ProjectedRows rows = ProjectedRows.where(ledger, contract, table, "key.account", account.toString(), MAX_ROWS);
        if (rows.hasMore()) {
            notes.add("It may have more " + what + " than these; the block explorer lists all.");
        }
        return rows.entries().stream()
                .map(SchemaDecoder.Entry::key)
                .map(RecordValue.class::cast)
                .toList();
    }

    private void addRoles() {
        List<String> shown = new ArrayList<>();
        List<Object> roles = new ArrayList<>();
        for (RecordValue holder : keysIn(AccessContract.ID, "holders", "roles")) {
            Map<?, ?> fields = (Map<?, ?>) ValueJson.write(holder.type(), holder);
            String role = (String) fields.get("role");
            String scope = (String) fields.get("scope");
            boolean isActive = holds(role, scope);
            shown.add(RecordValue.show(role)
                    + (scope.isEmpty() ? "" : " for " + RecordValue.show(scope))
                    + (isActive ? "" : " (no longer active)"));
            roles.add(object("role", role, "scope", scope, "active", isActive));
        }
        addList("Roles", shown);
        json.put("roles", roles);
    }

    private boolean holds(String role, String scope) {
        try {
            ledger.query(new AccessContract.RequireRole(account, role, scope, Amount.ZERO, ledger.now()))
                    .join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof RevertedException) {
                return false;
            }
            throw e;
        }
    }

    private void addBalances() {
        List<String> shown = new ArrayList<>();
        List<Object> balances = new ArrayList<>();
        for (RecordValue holding : keysIn(TokenContract.ID, "balances", "assets")) {
            Hash asset = (Hash) holding.values().get(0);
            Amount amount =
                    ledger.query(new TokenContract.BalanceOf(asset, account)).join();
            printer.assets()
                    .find(asset)
                    .ifPresent(found -> shown.add(found.format(amount) + ", issued by "
                            + printer.accounts().show(found.issuer())));
            balances.add(object("asset", asset, "amount", amount.toString()));
        }
        addList("Balances", shown);
        json.put("balances", balances);
    }

    private void addList(String label, List<String> items) {
        lines.addAll(rows(label, items.isEmpty() ? List.of("none") : items));
    }

    /** Blocks that the node has not executed itself are not in its index of senders, and are read one by one. */
    private void addTransactions() {
        List<TransactionReport> sent = new ArrayList<>();
        long height = seek(ledger.head().height());
        int blocksRead = 0;
        int transactionsRead = 0;
        while (height > 0 && sent.size() < MAX_TRANSACTIONS) {
            boolean mayRead = blocksRead++ < Ids.MAX_BLOCKS_READ && transactionsRead < Ids.MAX_TRANSACTIONS_READ;
            Optional<FinalBlock> block = mayRead ? ledger.chain().block(height).join() : Optional.empty();
            if (block.isEmpty()) {
                notes.add("Blocks before " + (height + 1) + " were not searched for its transactions.");
                break;
            }
            transactionsRead += block.get().receipts().size();
            addSentIn(block.get(), sent);
            height = seek(height - 1);
        }
        addList("Last sent", sent.stream().map(TransactionReport::lineWithBlock).toList());
        json.put(
                "transactions",
                sent.stream().map(TransactionReport::summaryAsJson).toList());
        json.put("searchedFrom", Long.toString(height + 1));
    }

    private long seek(long maxHeight) {
        return ledger.chain().seekSender(account, maxHeight).join();
    }

    private void addSentIn(FinalBlock block, List<TransactionReport> sent) {
        for (int index = block.receipts().size() - 1; index >= 0 && sent.size() < MAX_TRANSACTIONS; index--) {
            if (block.block().transactions().get(index).body().sender().equals(account)) {
                sent.add(new TransactionReport(node, printer, block, index));
            }
        }
    }
}
