package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.application.KitOptions;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication;

/** Which secrets outlast a change of the service's key. */
class ServiceAccountTest {
    private static final String SERVICE_KEY = KitOptions.SERVICE + "-key";

    private final ServiceAccount before = linkWith(Map.of(SERVICE_KEY, "old.p12"));

    private static PrivateKey keyIn(String file) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(file)).toArray());
    }

    private static <T> T stub(Class<T> type, InvocationHandler responses) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, responses));
    }

    /** A link asks its settings only for texts and signers, and for a secret it asks its ledger only for the chain's id. */
    private static ServiceAccount linkWith(Map<String, String> settings) {
        NodeApplication.Values values = stub(
                NodeApplication.Values.class,
                (self, method, given) -> method.getName().equals("signer")
                        ? keyIn(settings.get(given[0] + "-key"))
                        : settings.getOrDefault((String) given[0], ""));
        ServiceAccount link = new ServiceAccount("town", values);
        link.start(stub(Ledger.class, (self, method, given) -> Hash.ZERO));
        return link;
    }

    @Test
    void aNewKeyAloneGivesOtherMarks() {
        ServiceAccount after = linkWith(Map.of(SERVICE_KEY, "new.p12"));

        assertThat(after.persistentSecret("mark")).isNotEqualTo(before.persistentSecret("mark"));
    }

    @Test
    void theFirstKeyKeepsTheMarksAndNeitherTheAccountNorTheIndex() {
        ServiceAccount after = linkWith(Map.of(SERVICE_KEY, "new.p12", KitOptions.FIRST_SERVICE_KEY, "old.p12"));

        assertThat(after.persistentSecret("mark")).isEqualTo(before.persistentSecret("mark"));
        assertThat(after.secret("term")).isNotEqualTo(before.secret("term"));
        assertThat(after.account()).isEqualTo(AccountCodec.idOf(keyIn("new.p12").publicKey()));
    }
}
