package org.tallystick.internal.node.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import org.example.invoices.Invoices;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

class HostResourcesTest {
    private final HostResources host = HostResources.unshared();

    @Test
    void codeWithTheSameHashIsLoadedOnceForEachHost() {
        ContractCode code = CodePackager.of(new Invoices.Second());
        Contract<?> loaded = host.load(code);

        assertThat(LoadedCode.codeOf(loaded)).contains(code);
        assertThat(host.load(code)).isSameAs(loaded);
        assertThat(HostResources.unshared().load(code)).isNotSameAs(loaded);
    }

    @Test
    void ledgersWithTheSameEngineShareTheBuiltInContractsAndTheVerifier() {
        Genesis genesis = new SoloLedger().genesis();

        assertThat(host.builtInContracts(genesis, new SequencerEngine()))
                .isSameAs(host.builtInContracts(genesis, new SequencerEngine()));
        assertThat(host.verifier(SignatureProvider.PORTABLE)).isSameAs(host.verifier(SignatureProvider.PORTABLE));
    }
}
