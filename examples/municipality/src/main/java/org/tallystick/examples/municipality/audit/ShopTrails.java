package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Reads the shops' dossiers with their histories. */
record ShopTrails(Town town) {
    private static final String ADOPTIONS = """
            select a.version_number, a.block_time, d.order_ from ledger_dossiers_draft_adopted_events a
            left join ledger_approvals_step_done_events d on d.transaction_id = a.transaction_id
            where a.version_dossier_id = ? and a.version_dossier_organisation = ? order by a.row_key""";

    private record Adopted(int version, Instant at, Optional<Hash> order) {}

    Map<AccountId, ShopTrail> all() {
        Map<AccountId, ShopTrail> shops = new LinkedHashMap<>();
        for (Version<Business> shop :
                Versions.collectPages(after -> town.dossiers().all(Business.class, after, Dossiers.MAX_PAGE))) {
            find(new AccountId(shop.id())).ifPresent(trail -> shops.put(trail.account(), trail));
        }
        return shops;
    }

    Optional<ShopTrail> find(AccountId shop) {
        List<Adopted> adoptions = town.kit()
                .lists()
                .select(
                        ADOPTIONS,
                        row -> new Adopted(row.getInt(1), Columns.time(row, 2), Columns.hashIfAny(row, 3)),
                        shop,
                        town.id().name());
        List<ShopState> states = adoptions.stream()
                .flatMap(adopted -> town.dossiers().version(shop.hash(), adopted.version(), Business.class).stream()
                        .map(version -> new ShopState(adopted.at(), adopted.order(), version.value())))
                .toList();
        return states.isEmpty() ? Optional.empty() : Optional.of(new ShopTrail(shop, states));
    }
}
