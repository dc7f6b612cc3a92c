package org.tallystick.contract.token;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

/** Creates harnesses with the token contract under a given protocol. */
final class ProtocolHarness {
    private ProtocolHarness() {}

    static ContractTestHarness of(int protocol) {
        return new ContractTestHarness(genesis(protocol).build());
    }

    static Genesis.Builder genesis(int protocol) {
        Governor governor = new Governor("chair", AccountCodec.idOf(key("chair")), key("recovery"));
        Genesis.Builder builder = Genesis.builder("tokens", "none", Instant.EPOCH)
                .protocol(protocol)
                .validator(new Validator("chair", key("votes"), new NodeId(key("node"))))
                .governance(new Governance(List.of(governor), 1, 1));
        Stream.of("access", "approvals", "token").forEach(name -> builder.contract(new ContractId(name), 1));
        return builder;
    }

    private static PublicKey key(String name) {
        return MockSigner.numbered(name.hashCode()).publicKey();
    }
}
