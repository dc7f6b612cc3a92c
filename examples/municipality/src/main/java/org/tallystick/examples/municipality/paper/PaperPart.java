package org.tallystick.examples.municipality.paper;

import org.tallystick.application.Definition;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.CheckPin;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.ListPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.MyPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.ReverseCoupon;
import org.tallystick.examples.municipality.paper.PaperOperations.TopUpCard;
import org.tallystick.examples.municipality.paper.PaperOperations.TracePaper;

/** Registers the {@link PaperOperations}. One person can block a card or coupon; issuing needs four-eyes approval. */
public final class PaperPart {
    /** Rate limit per shop, because each attempt uses the service's quota. */
    private static final int MAX_PIN_ATTEMPTS_PER_MINUTE = 600;

    private PaperPart() {}

    /** Registers the order kinds on both nodes, plus the operations for this node. */
    public static void install(Town town, Definition application) {
        PaperOrders orders = new PaperOrders(town);
        PaperRegister register = new PaperRegister(town);
        orders.kinds().forEach(application::order);
        application.read(TracePaper.class, Town.STAFF, (query, request) -> register.trace(query));
        if (!town.isOperator()) {
            return;
        }
        PinService pins = new PinService(town);
        application.write(IssueCoupons.class, Town.OFFICERS, orders::issueCoupons);
        application.write(IssuePinCard.class, Town.OFFICERS, orders::issueCard);
        application.write(TopUpCard.class, Town.OFFICERS, orders::topUp);
        application.write(ReverseCoupon.class, Town.OFFICERS, orders::reverse);
        application.voidWrite(BlockPaper.class, Town.OFFICERS.or(town.beneficiaries()), orders::block);
        application.read(ListPaper.class, Town.OFFICERS, (query, request) -> register.ofRights(query.rights(), true));
        application.read(
                MyPaper.class, town.beneficiaries(), (query, request) -> register.ofParent(town.beneficiary(request)));
        application.write(CheckPin.class, town.shops().rateLimitPerKey(MAX_PIN_ATTEMPTS_PER_MINUTE), pins::check);
    }
}
