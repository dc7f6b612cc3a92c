package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

class SearchTermsTest {
    record Tenant(String number, String name) {}

    private static final Index<Tenant> NUMBER = Index.unique(Tenant.class, "number", one -> List.of(one.number()));
    private static final Kind<Tenant> KIND = Kind.of(Tenant.class).with(NUMBER).searchedBy(one -> List.of(one.name()));

    private static SearchTerms terms(String organisation, String key) {
        return new SearchTerms(organisation, use -> Sha256.hash(Bytes.utf8(key + use)));
    }

    @Test
    void aValueHasItsKindItsIndexesItsWordsAndTheirBeginnings() {
        SearchTerms terms = terms("town", "key");
        Tenant tenant = new Tenant("7", "Ö Jansen");

        assertThat(terms.all(KIND, tenant))
                .containsExactly(
                        terms.ofKind(Tenant.class),
                        terms.ofValue(NUMBER, "7"),
                        terms.ofWord(Tenant.class, "o"),
                        terms.ofWord(Tenant.class, "jansen"),
                        terms.ofPrefix(Tenant.class, "jan"),
                        terms.ofPrefix(Tenant.class, "jansen"));
        assertThat(terms.unique(KIND, tenant)).isEqualTo(Map.of(terms.ofValue(NUMBER, "7"), "number"));
    }

    @Test
    void termsDifferByKeyAndOrganisation() {
        assertThat(Stream.of(terms("town", "key"), terms("town", "other"), terms("village", "key"))
                        .map(terms -> terms.ofValue(NUMBER, "7")))
                .doesNotHaveDuplicates();
    }

    @Test
    void eachWantedWordMustBeginAWord() {
        List<String> words = SearchWords.of(List.of("Zoë d'Ancona", "Markt 12-B"));
        assertThat(words).containsExactly("zoe", "d", "ancona", "markt", "12", "b");
        assertThat(SearchWords.match(List.of("anc", "1"), words)).isTrue();
        assertThat(SearchWords.match(List.of("anc", "cona"), words)).isFalse();
    }
}
