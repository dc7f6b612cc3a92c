package org.tallystick.testkit.sim;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.PublicKey;

/** Wraps the parts of a node so that their work takes the time in its {@link SimCosts}. Without costs, nothing is wrapped. */
record CostDecorators(SimRuntime runtime) {
    Signer signer(Signer signer) {
        return runtime.costs().isFree() ? signer : new ChargedSigner(signer, runtime);
    }

    SignatureVerifier verifier(SignatureVerifier verifier) {
        return runtime.costs().isFree() ? verifier : new ChargedVerifier(verifier, runtime);
    }

    Contract<?> contract(Contract<?> contract) {
        return runtime.costs().isFree() ? contract : new ChargedContract<>(contract, runtime);
    }

    private record ChargedSigner(Signer signer, SimRuntime runtime) implements Signer {
        @Override
        public PublicKey publicKey() {
            return signer.publicKey();
        }

        @Override
        public Bytes sign(byte[] message) {
            runtime.occupyCore(runtime.costs().sign());
            return signer.sign(message);
        }
    }

    private record ChargedVerifier(SignatureVerifier verifier, SimRuntime runtime) implements SignatureVerifier {
        @Override
        public boolean verify(PublicKey key, byte[] message, Bytes signature) {
            runtime.occupyCore(runtime.costs().verify());
            return verifier.verify(key, message, signature);
        }

        @Override
        public boolean[] verifyAll(List<SignatureCheck> checks) {
            runtime.occupyCore(runtime.costs().ofVerifying(checks.size()));
            return verifier.verifyAll(checks);
        }
    }

    private record ChargedContract<C>(Contract<C> contract, SimRuntime runtime) implements Contract<C> {
        @Override
        public ContractId id() {
            return contract.id();
        }

        @Override
        public int version() {
            return contract.version();
        }

        @Override
        public Optional<Record> settings() {
            return contract.settings();
        }

        @Override
        public Optional<RecordContract> asRecords() {
            return contract.asRecords();
        }

        @Override
        public C decode(Bytes call) throws ContractRevert {
            return contract.decode(call);
        }

        @Override
        public Bytes execute(C call, CallContext context) throws ContractRevert {
            runtime.occupyCore(runtime.costs().execute());
            return contract.execute(call, context);
        }

        @Override
        public Bytes query(Bytes request, StateReader state) throws ContractRevert {
            return contract.query(request, state);
        }
    }
}
