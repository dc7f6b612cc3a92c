package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.FollowedAfter;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.contract.store.Content;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The {@link Orders} of one organisation. Their state comes from the {@code approvals} contract, and their calls from a dossier. */
final class OrderStore implements Orders {
    private static final long CACHE_BYTES = 2L * Dossiers.MAX_FILE_BYTES;

    private final RunningKit kit;
    private final String organisation;

    /** Keyed by commitment. Steps are not personal data, and are used only while their dossier is retained. */
    private final ErasableCache<List<ApprovalsContract.Step>> cache = new ErasableCache<>(CACHE_BYTES);

    OrderStore(RunningKit kit, String organisation) {
        this.kit = kit;
        this.organisation = organisation;
    }

    @Override
    public Optional<Content> find(Hash order) {
        return content(order).map(Content.class::cast);
    }

    Optional<OrderContent> content(Hash order) {
        return filed(order)
                .flatMap(version -> stepsOf(version)
                        .map(steps -> new OrderContent(kit, summary(order).orElseThrow(), version.value(), steps)));
    }

    /** The id commits to the dossier's entire content, so a later version cannot differ. */
    private Optional<Version<FiledOrder>> filed(Hash order) {
        return kit.dossiersOf(organisation)
                .version(order, 1, FiledOrder.class)
                .filter(version -> version.value()
                        .statement()
                        .id(kit.ledger().chainId(), version.value().preparer())
                        .equals(order));
    }

    private Optional<List<ApprovalsContract.Step>> stepsOf(Version<FiledOrder> version) {
        return cache.get(version.commitment()).or(() -> {
            Bytes file = kit.dossiersOf(organisation).file(version);
            Optional<List<ApprovalsContract.Step>> steps = version.value().steps(file);
            steps.ifPresent(found -> cache.put(version.commitment(), found, file.size(), cache.stamp()));
            return steps;
        });
    }

    @Override
    public Optional<Summary> summary(Hash id) {
        return kit.query(new OrderOf(id))
                .map(order -> summary(id, order))
                .or(() -> filed(id).map(version -> ofDraft(id, version.value().statement())))
                .filter(summary -> summary.office().scope().equals(organisation));
    }

    private Summary summary(Hash id, Order order) {
        Standing standing = Standing.valueOf(order.state().name());
        return new Summary(
                id,
                order.office(),
                order.kind(),
                order.hash(),
                order.steps(),
                order.expiresAt(),
                standing.hasEnded() || order.isOpenAt(kit.now()) ? standing : Standing.EXPIRED,
                Optional.of(signedBy(order.preparer())),
                order.approver().map(this::signedBy),
                order.rejecter().map(this::signedBy),
                order.progress().done(),
                order.progress().failed());
    }

    private Summary ofDraft(Hash id, PrepareOrder draft) {
        return new Summary(
                id,
                draft.office(),
                draft.kind(),
                draft.hash(),
                draft.steps(),
                draft.expiresAt(),
                kit.now().isBefore(draft.expiresAt()) ? Standing.DRAFT : Standing.EXPIRED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                0);
    }

    private SignedBy signedBy(Signatory signatory) {
        return new SignedBy(kit.staff(organisation, signatory.person()), signatory.at());
    }

    @Override
    public List<Summary> awaitingApproval() {
        return tracked().stream()
                .flatMap(id -> summary(id).stream())
                .filter(summary -> summary.state() == Standing.PREPARED)
                .toList();
    }

    @Override
    public boolean passesApproverCheck(Summary order, Hash person) {
        try {
            kit.orderKind(order.kind())
                    .ifPresent(kind -> find(order.order())
                            .ifPresent(
                                    content -> kind.approverCheck().accept(content, kit.staff(organisation, person))));
            return true;
        } catch (OperationRejectedException conflictOfInterest) {
            return false;
        }
    }

    @Override
    public List<Content> open(OrderKind kind) {
        return tracked().stream()
                .flatMap(id -> summary(id).stream())
                .filter(summary -> summary.kind().equals(kind.name()))
                .filter(summary -> summary.state() == Standing.PREPARED || summary.state() == Standing.APPROVED)
                .flatMap(summary -> find(summary.order()).stream())
                .toList();
    }

    /** The drafts and orders that the service has not closed. */
    List<Hash> tracked() {
        List<Hash> all = new ArrayList<>();
        List<Hash> page;
        do {
            Hash last = all.isEmpty() ? Hash.ZERO : all.get(all.size() - 1);
            page = kit.query(new FollowedAfter(new DossierId(organisation, last)));
            all.addAll(page);
        } while (page.size() == DossierContract.MAX_BATCH);
        return all;
    }
}
