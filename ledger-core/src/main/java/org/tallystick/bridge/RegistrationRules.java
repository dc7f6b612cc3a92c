package org.tallystick.bridge;

import static org.tallystick.bridge.ProofChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract.BadCheckpoint;
import org.tallystick.bridge.BridgeContract.BadTrustingPeriod;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochKey;
import org.tallystick.bridge.BridgeContract.Freeze;
import org.tallystick.bridge.BridgeContract.KnownBlock;
import org.tallystick.bridge.BridgeContract.NotGovernors;
import org.tallystick.bridge.BridgeContract.OfferCheckpoint;
import org.tallystick.bridge.BridgeContract.Register;
import org.tallystick.bridge.BridgeContract.Registered;
import org.tallystick.bridge.BridgeContract.RegisteredAs;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;

/** Rules by which the governors register and freeze another ledger's client. */
record RegistrationRules(ClientTables tables, ProofChecks checks) {
    /**
     * The maximum number of the previous registration's epochs that a new one removes, to bound its cost. The rest are never
     * read.
     */
    private static final int MAX_REMOVED_EPOCHS = 256;

    Hash offer(OfferCheckpoint call, CallContext context) throws ContractRevert {
        Checkpoint checkpoint = ProofChecks.checkpoint(call.file());
        require(!checkpoint.chainId().equals(context.chainId()) && checks.canFollow(checkpoint), new BadCheckpoint());
        tables.offers().put(context, checkpoint.id(), call.file());
        return checkpoint.id();
    }

    void register(Register call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        tables.recordRegistration(context, call.ledger());
        Bytes file = tables.offers()
                .get(context, call.checkpoint())
                .orElseThrow(() -> new ContractRevert(new BadCheckpoint()));
        Checkpoint checkpoint = ProofChecks.checkpoint(file);
        Instant trustedUntil = trustExpiry(call, checkpoint, context.timestamp());
        String name = tables.names().get(context, checkpoint.chainId()).orElse(call.ledger());
        require(name.equals(call.ledger()), new RegisteredAs(name));

        Optional<Client> before = tables.find(context, name);
        before.ifPresent(client -> removeRegistration(context, name, client));
        long epoch = checkpoint.config().epoch();
        tables.offers().remove(context, call.checkpoint());
        tables.names().put(context, checkpoint.chainId(), name);
        tables.epochs().put(context, new EpochKey(name, epoch), new Epoch(file, Optional.empty()));
        tables.put(
                context,
                name,
                new Client(
                        checkpoint.chainId(),
                        before.map(Client::registration).orElse(0) + 1,
                        call.trustingPeriod(),
                        epoch,
                        epoch,
                        Optional.empty(),
                        checkpoint.height() == 0
                                ? List.of()
                                : List.of(new KnownBlock(checkpoint.height(), checkpoint.block())),
                        before.flatMap(
                                client -> client.frozen() ? Optional.of(context.timestamp()) : client.unfrozenAt()),
                        trustedUntil,
                        false));
        context.emit(new Registered(name, checkpoint.chainId(), epoch));
    }

    /** A proof-of-stake ledger's checkpoints specify a trusting period, which the governors may only shorten. */
    private static Instant trustExpiry(Register call, Checkpoint checkpoint, Instant now) throws ContractRevert {
        Duration period = call.trustingPeriod();
        Duration own = checkpoint.trust().map(Checkpoint.Trust::period).orElse(period);
        require(
                period.compareTo(Duration.ZERO) > 0
                        && period.compareTo(own) <= 0
                        && period.compareTo(BridgeContract.MAX_TRUSTING_PERIOD) <= 0
                        && !call.asOf().isAfter(now.plus(LightClient.MAX_CLOCK_DRIFT))
                        && call.asOf().isAfter(now.minus(period)),
                new BadTrustingPeriod());
        Instant end = (call.asOf().isAfter(now) ? now : call.asOf()).plus(period);
        Instant earliest = checkpoint.expiry().filter(end::isAfter).orElse(end);
        require(now.isBefore(earliest), new BadTrustingPeriod());
        return earliest;
    }

    private void removeRegistration(CallContext context, String ledger, Client client) {
        tables.names().remove(context, client.chainId());
        long count = Math.min(MAX_REMOVED_EPOCHS, client.epoch() - client.firstEpoch() + 1);
        for (long i = 0; i < count; i++) {
            tables.epochs().remove(context, new EpochKey(ledger, client.firstEpoch() + i));
        }
    }

    void freeze(Freeze call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        tables.freeze(context, call.ledger(), tables.known(context, call.ledger()), false);
    }

    private static void requireGovernors(CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new NotGovernors());
    }
}
