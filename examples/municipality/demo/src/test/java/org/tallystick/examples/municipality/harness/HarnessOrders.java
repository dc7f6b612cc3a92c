package org.tallystick.examples.municipality.harness;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.DossierOf;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Staff;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.FailureOf;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Reject;
import org.tallystick.contract.approvals.ApprovalsContract.RejectOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.store.Content;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * One organisation's orders, signed and run through the contract {@code approvals}.
 *
 * @param steps of all orders; shared by the organisation and its auditor
 */
record HarnessOrders(TownHarnessLedger ledger, HarnessDossiers dossiers, Map<Hash, List<Step>> steps)
        implements Orders {
    /** The preparer signs immediately. */
    Draft prepare(AccountId preparer, OrderKind kind, List<Step> wanted) {
        Operation.require(!wanted.isEmpty(), "NothingToDo");
        Instant now = ledger.harness().now();
        PrepareOrder statement = new PrepareOrder(
                new Office(kind.role(), dossiers.owner(), kind.approverRole()),
                kind.name(),
                ApprovalsContract.hashOf(encoded(wanted)),
                wanted.size(),
                now.plus(kind.openFor()),
                ledger.nextNumber(),
                now.plusSeconds(60),
                Optional.empty());
        Hash order = relay(new Prepare(ledger.harness().sign(preparer, statement)));
        steps.put(order, List.copyOf(wanted));
        return new Draft(order);
    }

    /** Also runs all steps. */
    void approve(AccountId approver, Hash order) {
        Summary summary = summary(order).orElseThrow();
        Instant end = ledger.harness().now().plusSeconds(60);
        ApproveOrder statement =
                new ApproveOrder(summary.office(), order, summary.hash(), ledger.nextNumber(), end, Optional.empty());
        relay(new Approve(ledger.harness().sign(approver, statement)));
        ApprovalsContract.runsOf(order, encoded(steps.get(order))).forEach(this::relay);
    }

    void reject(AccountId rejecter, Hash order) {
        Instant end = ledger.harness().now().plusSeconds(60);
        relay(new Reject(
                ledger.harness().sign(rejecter, new RejectOrder(order, ledger.nextNumber(), end, Optional.empty()))));
    }

    AccountId service() {
        return ledger.harness().account("service of " + dossiers.owner());
    }

    private <R> R relay(Call<R> call) {
        return ledger.send(service(), call);
    }

    private static List<ApprovalsContract.Step> encoded(List<Step> plain) {
        return plain.stream()
                .map(step -> ApprovalsContract.Step.of(step.calls(), TownHarnessLedger::codecOf))
                .toList();
    }

    @Override
    public Optional<Content> find(Hash order) {
        return summary(order).map(summary -> new KnownOrder(this, summary));
    }

    @Override
    public Optional<Summary> summary(Hash id) {
        ledger.race().step();
        return ledger.query(new OrderOf(id)).map(order -> {
            Standing standing = Standing.valueOf(order.state().name());
            return new Summary(
                    id,
                    order.office(),
                    order.kind(),
                    order.hash(),
                    order.steps(),
                    order.expiresAt(),
                    standing.hasEnded() || order.isOpenAt(ledger.harness().now()) ? standing : Standing.EXPIRED,
                    Optional.of(signedBy(order.preparer())),
                    order.approver().map(HarnessOrders::signedBy),
                    order.rejecter().map(HarnessOrders::signedBy),
                    order.progress().done(),
                    order.progress().failed());
        });
    }

    private static SignedBy signedBy(Signatory signatory) {
        return new SignedBy(new Staff(signatory.person(), ""), signatory.at());
    }

    /** The harness does not know the kinds, so it applies no check. */
    @Override
    public boolean passesApproverCheck(Summary order, Hash person) {
        return true;
    }

    @Override
    public List<Summary> awaitingApproval() {
        return steps.keySet().stream()
                .flatMap(id -> summary(id).stream())
                .filter(summary -> summary.state() == Standing.PREPARED)
                .toList();
    }

    @Override
    public List<Content> open(OrderKind kind) {
        return steps.keySet().stream()
                .flatMap(order -> find(order).stream())
                .filter(order -> order.summary().kind().equals(kind.name()))
                .filter(order -> !order.summary().state().hasEnded())
                .toList();
    }

    /** The reason of each step that has failed. */
    List<String> failures(Hash order) {
        return IntStream.range(0, steps.get(order).size())
                .mapToObj(index -> ledger.query(new FailureOf(order, index)))
                .flatMap(Optional::stream)
                .map(StepFailure::code)
                .toList();
    }

    private record KnownOrder(HarnessOrders orders, Summary summary) implements Content {
        private List<Step> steps() {
            return orders.steps().get(summary.order());
        }

        private static <C> List<C> callsIn(Stream<Step> some, Class<C> type) {
            return some.flatMap(step -> step.calls().stream())
                    .filter(type::isInstance)
                    .map(type::cast)
                    .toList();
        }

        @Override
        public <C extends Call<?>> List<C> calls(Class<C> type) {
            return callsIn(steps().stream(), type);
        }

        @Override
        public <C extends Call<?>> List<C> executedCalls(Class<C> type) {
            Stream<Step> done = IntStream.range(0, summary.done() + summary.failed())
                    .filter(index -> orders.ledger()
                            .query(new FailureOf(summary.order(), index))
                            .isEmpty())
                    .mapToObj(steps()::get);
            return callsIn(done, type);
        }

        @Override
        public <T> List<Adoption<T>> adoptions(Class<T> kind) {
            HarnessDossiers dossiers = orders.dossiers();
            List<Adoption<T>> found = new ArrayList<>();
            for (Adopt adopt : calls(Adopt.class)) {
                Hash id = adopt.version().dossier().id();
                int base = dossiers.status(adopt.version()).stored().base();
                dossiers.version(id, adopt.version().number(), kind)
                        .ifPresent(after -> found.add(new Adoption<>(dossiers.version(id, base, kind), after)));
            }
            return found;
        }

        @Override
        public List<Hash> erasures() {
            return calls(Erase.class).stream()
                    .flatMap(erase -> erase.commitments().stream())
                    .flatMap(commitment -> orders.ledger().query(new DossierOf(commitment)).stream())
                    .distinct()
                    .toList();
        }
    }
}
