package org.tallystick.examples.municipality.audit;

import java.util.ArrayList;
import org.tallystick.examples.municipality.Business;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.Comparator;
import java.util.function.Function;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.text.Normalizer;
import java.util.Optional;
import java.util.Set;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import java.util.stream.Stream;

/** The rules about shops that resemble each other. Branches of one firm share their number and their account, and are no finding. */
final class ShopFindings {
    /** Names of at least so many letters may differ in one, and those of twice as many in two. */
    private static final int LETTERS_PER_EDIT = 7;

    private static final int MAX_EDITS = 2;
    private static final Set<String> FILLERS = Set.of("de", "het", "en", "bv", "vof", "nv", "stichting");

    /** Cyrillic and Greek letters, and the Latin ones that they look like. */
    private static final String FOREIGN = "авекмнорстухіјѕαβεικνορτυχ";

    private static final String LATIN = "abekmhopctyxijsabeikvoptux";

    /** A name without what a reader overlooks: its words run together, the same words sorted, and its numbers. */
    private record Outline(String letters, String sorted, String numbers) {}

    private record Named(ShopTrail shop, List<Outline> names) {}

    private ShopFindings() {}

    static List<AuditFinding> of(Collection<ShopTrail> shops) {
        List<Named> named = shops.stream()
                .sorted(Comparator.comparing(shop -> shop.first().since()))
                .map(shop -> new Named(shop, values(shop, business -> outline(business.name())).stream().toList()))
                .toList();
        List<AuditFinding> found = new ArrayList<>();
        for (int i = 0; i < named.size(); i++) {
            for (Named older : named.subList(0, i)) {
                compare(older, named.get(i)).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<AuditFinding> compare(Named older, Named newer) {
        ShopState first = older.shop().last();
        ShopState second = newer.shop().last();
        boolean isOneFirm = first.business().chamberNumber().equals(second.business().chamberNumber());
        boolean sharesAccount = older.shop().states().stream()
                .anyMatch(one -> newer.shop().states().stream().anyMatch(other -> one.iban().equals(other.iban())));
        if (sharesAccount) {
            return isOneFirm ? Optional.empty() : Optional.of(pair(FindingRule.SHARED_ACCOUNT, older.shop(), newer.shop()));
        }
        boolean isAlike = older.names().stream().anyMatch(one -> newer.names().stream().anyMatch(other -> isAlike(one, other)));
        return isAlike ? Optional.of(pair(FindingRule.LOOK_ALIKE_SHOPS, older.shop(), newer.shop())) : Optional.empty();
    }

    private static AuditFinding pair(FindingRule rule, ShopTrail older, ShopTrail newer) {
        return AuditFinding.of(rule, AuditFacts.latest(List.of(older.last(), newer.last()), ShopState::since))
                .about(Stream.of(newer.account(), older.account()))
                .by(newer.states().stream().flatMap(state -> state.order().stream()));
    }

    private static <T> Set<T> values(ShopTrail shop, Function<Business, T> field) {
        return shop.states().stream().map(ShopState::business).map(field).collect(Collectors.toSet());
    }

    static boolean isAlike(String one, String other) {
        return isAlike(outline(one), outline(other));
    }

    /** "School 1" and "School 2" are told apart; "Van Dam" and "Van Dam 2" are not. */
    private static boolean isAlike(Outline one, Outline other) {
        if (!one.numbers().isEmpty() && !other.numbers().isEmpty() && !one.numbers().equals(other.numbers())) {
            return false;
        }
        int allowed = Math.min(MAX_EDITS, Math.min(one.letters().length(), other.letters().length()) / LETTERS_PER_EDIT);
        return one.sorted().equals(other.sorted()) || isNear(one.letters(), 0, other.letters(), 0, allowed);
    }

    private static Outline outline(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT).replaceAll("[\\p{M}\\p{C}.]", "");
        StringBuilder latin = new StringBuilder();
        plain.chars().forEach(c -> latin.append(FOREIGN.indexOf(c) < 0 ? (char) c : LATIN.charAt(FOREIGN.indexOf(c))));
        Map<Boolean, List<String>> words = Stream.of(latin.toString().split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !FILLERS.contains(word))
                .collect(Collectors.partitioningBy(word -> word.matches("\\d+")));
        List<String> letters = words.get(false);
        return new Outline(
                String.join("", letters), letters.stream().sorted().collect(Collectors.joining()), String.join(" ", words.get(true)));
    }

    /** Whether the rests of two texts differ by at most some letters that are added, dropped or replaced. */
    private static boolean isNear(String one, int from, String other, int otherFrom, int edits) {
        int i = from;
        int j = otherFrom;
        while (i < one.length() && j < other.length() && one.charAt(i) == other.charAt(j)) {
            i++;
            j++;
        }
        if (i == one.length() || j == other.length()) {
            return one.length() - i + other.length() - j <= edits;
        }
        return edits > 0
                && (isNear(one, i + 1, other, j + 1, edits - 1)
                        || isNear(one, i + 1, other, j, edits - 1)
                        || isNear(one, i, other, j + 1, edits - 1));
    }
}
