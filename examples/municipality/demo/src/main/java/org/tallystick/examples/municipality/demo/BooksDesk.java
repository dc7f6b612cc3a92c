package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.books.DeliveryOperations.DeliveryStatus;
import org.tallystick.examples.municipality.books.DeliveryOperations.RetryLinkNow;
import org.tallystick.examples.municipality.books.DeliveryOperations.ShowDeliveries;
import org.tallystick.examples.municipality.books.SettlementOperations.BalanceSheet;
import org.tallystick.examples.municipality.books.SettlementOperations.FetchTransferFile;
import org.tallystick.examples.municipality.books.SettlementOperations.ImportStatement;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PreparePayments;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementDetails;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementView;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowBalances;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowSettlement;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.StatementResult;
import org.tallystick.examples.municipality.books.SettlementOperations.TransferFile;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/**
 * HTTP client that simulates an organisation's payment and financial system screens. Stateless; each step can be retried after
 * a node is killed. Thread-safe; methods block.
 */
public record BooksDesk(DemoOrganisation organisation) {
    /** The node delivers once per second, so faster polling only adds load. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Returns the organisation's fake financial system. */
    public FakeBookkeeper bookkeeper() {
        return organisation.region().finance().of(organisation.id());
    }

    /** Returns the link status without any entries. */
    public DeliveryStatus deliveries() {
        return organisation.manager().call(new ShowDeliveries(Optional.of(1L)));
    }

    /** Waits until all entries are delivered and all reports are acknowledged. */
    public void awaitDelivered() {
        organisation.manager().call(new RetryLinkNow());
        DemoWait.await("the financial system of " + organisation.id(), () -> {
            BookProgress progress = deliveries().progress();
            boolean isDone =
                    progress.handled() == progress.last() && bookkeeper().isIdle();
            if (!isDone) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            return isDone;
        });
    }

    /** Returns the open balances and the settlements. */
    public BalanceSheet balances() {
        return organisation.manager().call(new ShowBalances(Optional.empty()));
    }

    /**
     * Has two budget holders propose netting all open items with another organisation. Returns false unless both have invoiced
     * each other.
     */
    public boolean proposeNetting(DemoOrganisation other) {
        return unless(
                List.of("NothingToNet", "NettingProposed"),
                new PrepareNetting(new Party(other.id()), Optional.empty()));
    }

    /** Has two budget holders sign all pending nettings. Returns the number signed. */
    public int signNettings() {
        List<SettlementView> waiting = at(SettlementStage.TO_SIGN);
        waiting.forEach(netting -> organisation.carryOut(new SignNetting(netting.number())));
        return waiting.size();
    }

    /** Proposes a netting, which the other organisation signs. Returns whether there was one. */
    public boolean net(DemoOrganisation other) {
        organisation.catchUpWith(other);
        proposeNetting(other);
        other.catchUpWith(organisation);
        boolean isNetted = new BooksDesk(other).signNettings() > 0;
        organisation.catchUpWith(other);
        return isNetted;
    }

    /** Has two budget holders order payment of all open items. Returns false if there are none. */
    public boolean orderPayments() {
        return unless(List.of("NothingToPay"), new PreparePayments(List.of(), Optional.empty()));
    }

    /** Downloads every payment file that has no debits yet. */
    public List<byte[]> fetchFiles() {
        Map<String, byte[]> files = new LinkedHashMap<>();
        Set<String> covered = new HashSet<>();
        for (SettlementView view : at(SettlementStage.TO_FETCH, SettlementStage.SENT)) {
            if (covered.stream().noneMatch(text -> text.contains(view.reference() + "-"))) {
                TransferFile file =
                        organisation.manager().call(new FetchTransferFile(view.number(), PainVersion.V09, true));
                files.put(file.name(), bytesOf(file));
                covered.add(new String(files.get(file.name()), StandardCharsets.UTF_8));
            }
        }
        return List.copyOf(files.values());
    }

    /** Uploads a bank statement. */
    public StatementResult upload(byte[] statement) {
        return organisation.manager().call(new ImportStatement(Blob.of(Bytes.copyOf(statement))));
    }

    /** Orders all payments, submits each file to a fake bank, and uploads the bank statement. Returns the files. */
    public List<byte[]> pay() {
        orderPayments();
        List<byte[]> files = fetchFiles();
        files.forEach(file -> upload(FakeBank.statementFor(file)));
        return files;
    }

    /** Has the financial system report incoming payments, and waits for the node's acknowledgement. */
    public void receive() {
        awaitDelivered();
        for (SettlementView view : at(SettlementStage.AWAITED)) {
            SettlementDetails details = organisation.manager().call(new ShowSettlement(view.number()));
            long unnoted = details.otherWord().orElse(0L) - details.ownWord();
            if (unnoted > 0) {
                bookkeeper()
                        .notePayment(
                                view.reference(), unnoted, organisation.region().today());
            }
        }
        awaitDelivered();
    }

    /** The content of a download. */
    public static byte[] bytesOf(TransferFile file) {
        try (InputStream content = file.content().open()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<SettlementView> at(SettlementStage... stages) {
        return balances().settlements().stream()
                .filter(view -> List.of(stages).contains(view.stage()))
                .toList();
    }

    private boolean unless(List<String> harmless, Operation.Write<Draft> operation) {
        try {
            organisation.carryOut(operation);
            return true;
        } catch (OperationRejectedException rejection) {
            if (harmless.contains(rejection.getMessage())) {
                return false;
            }
            throw rejection;
        }
    }
}
