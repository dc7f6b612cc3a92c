package org.tallystick.examples.municipality.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;

/** Audit rules for look-alike shops. Branches of one firm share a number and an account, and are not reported. */
final class LookAlikeShopFindings {
    /** A name and its trailing number, which may be empty. */
    private record ShopName(PlainName plain, String number) {
        static ShopName of(String name) {
            return new ShopName(PlainName.of(name), name.replaceFirst("^.*?( \\d+)?$", "$1"));
        }

        /** "School 1" and "School 2" count as distinct; "Van Dam" and "Van Dam 2" do not. */
        boolean resembles(ShopName other) {
            return (number.isEmpty() || other.number.isEmpty() || number.equals(other.number))
                    && plain.resembles(other.plain);
        }
    }

    /** A shop with all its current and past names and accounts. */
    private record Known(ShopTrail shop, Set<ShopName> names, Set<String> ibans) {}

    private LookAlikeShopFindings() {}

    static List<AuditFinding> of(Collection<ShopTrail> shops) {
        List<Known> known = shops.stream()
                .sorted(Comparator.comparing(shop -> shop.first().since()))
                .map(shop -> new Known(
                        shop, all(shop, state -> ShopName.of(state.business().name())), all(shop, ShopState::iban)))
                .toList();
        List<AuditFinding> found = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            Known newer = known.get(i);
            for (Known older : known.subList(0, i)) {
                ruleFor(older, newer).ifPresent(rule -> found.add(finding(rule, older.shop(), newer.shop())));
            }
        }
        return found;
    }

    private static <T> Set<T> all(ShopTrail shop, Function<ShopState, T> field) {
        return shop.states().stream().map(field).collect(Collectors.toSet());
    }

    private static Optional<FindingRule> ruleFor(Known one, Known other) {
        if (one.ibans().stream().anyMatch(other.ibans()::contains)) {
            boolean isOneFirm = one.shop()
                    .last()
                    .business()
                    .chamberNumber()
                    .equals(other.shop().last().business().chamberNumber());
            return isOneFirm ? Optional.empty() : Optional.of(FindingRule.SHARED_ACCOUNT);
        }
        boolean isAlike =
                one.names().stream().anyMatch(name -> other.names().stream().anyMatch(name::resembles));
        return isAlike ? Optional.of(FindingRule.LOOK_ALIKE_SHOPS) : Optional.empty();
    }

    private static AuditFinding finding(FindingRule rule, ShopTrail older, ShopTrail newer) {
        return AuditFinding.of(rule, AuditFacts.latest(List.of(older.last(), newer.last()), ShopState::since))
                .withAccounts(Stream.of(newer.account(), older.account()))
                .withOrders(newer.states().stream().flatMap(state -> state.order().stream()));
    }
}
