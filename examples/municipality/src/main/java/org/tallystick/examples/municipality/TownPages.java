package org.tallystick.examples.municipality;

import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The files of the town's pages. They are listed by name because a class loader cannot list a folder. */
final class TownPages {
    private static final List<String> NAMES = List.of(
            "index.html",
            "town.css",
            "example.csv",
            "town.js",
            "router.js",
            "frame.js",
            "welcome.js",
            "offline.js",
            "common/amounts.js",
            "common/base64.js",
            "common/claims.js",
            "common/codes.js",
            "common/errors.js",
            "common/format.js",
            "common/forms.js",
            "common/keys.js",
            "common/passes.js",
            "common/questions.js",
            "common/rights.js",
            "common/server.js",
            "common/state.js",
            "common/sum.js",
            "common/time.js",
            "common/widgets.js",
            "texts/en.js",
            "texts/labels.js",
            "texts/nl.js",
            "texts/reasons-en.js",
            "texts/reasons-nl.js",
            "texts/texts.js",
            "holder/activation.js",
            "holder/costs.js",
            "holder/credit.js",
            "holder/family.js",
            "holder/help.js",
            "holder/pay.js",
            "holder/places.js",
            "holder/role.js",
            "holder/spent.js",
            "till/camera.js",
            "till/charge.js",
            "till/consent.js",
            "till/install.js",
            "till/lookup.js",
            "till/money.js",
            "till/offline-scanner.js",
            "till/outbox.js",
            "till/paper-list.js",
            "till/registration.js",
            "till/role.js",
            "till/sales.js",
            "till/scan.js",
            "till/shop.js",
            "till/unbooked.js",
            "office/bank-account.js",
            "office/cards-and-coupons.js",
            "office/erase-family.js",
            "office/erasures.js",
            "office/families.js",
            "office/family.js",
            "office/inbox.js",
            "office/letters.js",
            "office/new-scheme.js",
            "office/payouts.js",
            "office/printing.js",
            "office/right.js",
            "office/role.js",
            "office/rules.js",
            "office/schemes.js",
            "office/shops.js",
            "office/upload.js",
            "auditor/breakdown.js",
            "auditor/csv.js",
            "auditor/bookings.js",
            "auditor/evidence.js",
            "auditor/journal.js",
            "auditor/lines.js",
            "auditor/role.js",
            "auditor/totals.js");

    private TownPages() {}

    /** Each file by its path under {@code /app/}. */
    static Map<String, URL> files() {
        return NAMES.stream().collect(Collectors.toMap(Function.identity(), TownPages.class::getResource));
    }
}
