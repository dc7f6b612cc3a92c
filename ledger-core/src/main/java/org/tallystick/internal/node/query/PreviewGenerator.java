package org.tallystick.internal.node.query;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.api.Preview;
import org.tallystick.api.Preview.ValueChange;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.MembershipPreview;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.schema.LabelRenderer;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.CallSimulator;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ResourceMeter;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.health.findings.ApprovalThresholds;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.storage.StorageException;

/** Dry-runs the calls of a proposal, and describes them using their contracts' schemas. May block. Not thread-safe. */
final class PreviewGenerator {
    private final ContractSet contracts;
    private final ReleaseReview review;
    private final ChainView view;
    private final Locale reader;
    private final Map<String, Optional<ContractSchema>> schemas = new HashMap<>();

    PreviewGenerator(ContractSet contracts, ReleaseReview review, ChainView view, Locale reader) {
        this.contracts = contracts;
        this.review = review;
        this.view = view;
        this.reader = reader;
    }

    Preview generate(Proposal proposal, Instant time) {
        List<ValueChange> changes = new ArrayList<>();
        Optional<MembershipPreview> validators = Optional.empty();
        Optional<String> obstacle = Optional.empty();
        try {
            LedgerConfig config = view.head().epochInfo().config();
            if (!proposal.isValidAt(config.epoch(), time)) {
                throw new IllegalArgumentException("the proposal is for another epoch, or has expired");
            }
            validators = Optional.of(proposal.changes())
                    .filter(all -> !all.isEmpty())
                    .map(all -> MembershipPreview.of(config, all));
            validators.flatMap(next -> thresholdChange(config, next.config())).ifPresent(changes::add);
            CallSimulator simulator = new CallSimulator(contracts, view.head(), view::state, time.toEpochMilli());
            for (var change : simulator.changesOf(proposal).entrySet()) {
                describe(change.getKey(), change.getValue(), changes);
            }
        } catch (ContractRevert e) {
            obstacle = Optional.of(decodingError(proposal, e).orElseGet(() -> describe(e)));
        } catch (StorageException e) {
            throw e;
        } catch (Throwable e) { // a contract's exception must not fail the node
            obstacle = Optional.of(ContractSet.describe(e));
        }
        changes.sort(Comparator.comparing(ValueChange::path));
        boolean withValues = obstacle.isPresent();
        List<String> sentences = proposal.calls().stream()
                .map(call -> describe(call, withValues))
                .toList();
        return new Preview(proposal, time, reader, sentences, obstacle, changes, validators, releases(proposal));
    }

    /** The stored threshold alone does not show its weight, which also depends on the number of governors. */
    private static Optional<ValueChange> thresholdChange(LedgerConfig active, LedgerConfig next) {
        Optional<String> before = active.governance().map(ApprovalThresholds::describe);
        Optional<String> after = next.governance().map(ApprovalThresholds::describe);
        return before.equals(after)
                ? Optional.empty()
                : Optional.of(new ValueChange("governance.threshold", before, after));
    }

    /** Execution retains only the revert code of an undecodable call. This decodes it again to obtain the message. */
    private Optional<String> decodingError(Proposal proposal, ContractRevert revert) {
        ContractId by = revert.contract().orElseThrow();
        for (int i = 0; i < proposal.calls().size(); i++) {
            EncodedCall call = proposal.calls().get(i);
            if (call.contract().equals(by.name())) {
                Optional<ContractRevert> rejection = rejectionOf(by, call.call());
                if (rejection.isPresent() && rejection.get().code().equals(revert.code())) {
                    return Optional.of(by + " cannot read call " + (i + 1) + ": "
                            + rejection.get().getMessage());
                }
            }
        }
        return Optional.empty();
    }

    private Optional<ContractRevert> rejectionOf(ContractId id, Bytes call) {
        try {
            ResourceMeter.newLimiter(
                            ExecutionLimits.MAX,
                            view.head().epochInfo().config().parameters())
                    .run(() -> contracts.find(id).orElseThrow().decode(call));
            return Optional.empty();
        } catch (ContractRevert e) {
            return Optional.of(e);
        } catch (RuntimeException | Error e) { // unknown contract, or a call that the dry run did not reach
            return Optional.empty();
        }
    }

    private List<Preview.CodeReview> releases(Proposal proposal) {
        List<Release> withCode = proposal.calls().stream()
                .flatMap(call -> RegistryState.release(call).stream())
                .filter(release -> release.code().isPresent())
                .toList();
        return review.ofReleases(withCode, reader);
    }

    private Optional<ContractSchema> schema(String contract) {
        return schemas.computeIfAbsent(
                contract,
                name -> contracts
                        .find(new ContractId(name))
                        .flatMap(Contract::asRecords)
                        .map(PreviewGenerator::declaredSchema));
    }

    /** Uses the labels declared in the release, which the voters saw. Those in its classes may differ. */
    private static ContractSchema declaredSchema(RecordContract contract) {
        return LoadedCode.codeOf(contract)
                .map(code -> SchemaHistory.parse(code.schema()))
                .orElseGet(() -> contract.codec().schema());
    }

    private ContractSchema requireSchema(String contract) throws MalformedException {
        return schema(contract).orElseThrow(() -> new MalformedException(contract + " has no records"));
    }

    /** Labels omit values such as keys. A reverting proposal shows no state changes either, yet may execute later. */
    private String describe(EncodedCall call, boolean withValues) {
        try {
            SchemaDecoder decoder = new SchemaDecoder(requireSchema(call.contract()));
            RecordValue values = decoder.call(call.call());
            String sentence = new LabelRenderer(decoder.schema(), reader.getLanguage(), this::unitOfAsset).of(values);
            String all = show(call.contract() + ".", values);
            return withValues && !sentence.equals(all) ? sentence + " " + all : sentence;
        } catch (MalformedException e) {
            return call.contract() + ": " + call.call().toHex();
        }
    }

    private Optional<String> unitOfAsset(Hash id) {
        return BuiltInContracts.token()
                .assets()
                .get(view.head().of(TokenContract.ID), id)
                .map(asset -> Units.ofToken(asset.symbol(), asset.decimals()));
    }

    private String describe(ContractRevert revert) {
        ContractId by = revert.contract().orElseThrow();
        try {
            return new SchemaDecoder(requireSchema(by.name()))
                    .describe(new Outcome.Reverted(by, revert.code(), revert.values()), reader.getLanguage());
        } catch (MalformedException e) {
            return by + ": " + revert.getMessage();
        }
    }

    private void describe(HashedKey hashed, Optional<Bytes> after, List<ValueChange> changes)
            throws MalformedException {
        StateKey key = hashed.key();
        if (key.space().equals(RegistryContract.ID.name()) && RegistryState.isReleaseDetail(key.key())) {
            return; // implied by the release, which the preview shows
        }
        Optional<Bytes> before = Optional.ofNullable(view.state(hashed));
        Optional<SchemaDecoder> decoder = Optional.of(key.space())
                .filter(space -> !space.isEmpty())
                .flatMap(this::schema)
                .map(SchemaDecoder::new);
        if (decoder.isEmpty()) {
            compare(key.space() + "." + key.key().toHex(), before.map(Bytes::toHex), after.map(Bytes::toHex), changes);
            return;
        }
        Optional<SchemaDecoder.Entry> old = decoder.get().entry(key.key(), before);
        if (old.isPresent()) { // otherwise it is part of an index
            String path = key.space() + "." + old.get().table().name()
                    + (old.get().key() == null
                            ? ""
                            : "(" + RecordValue.show(old.get().key()) + ")");
            compare(
                    path,
                    old.get().value(),
                    decoder.get().entry(key.key(), after).orElseThrow().value(),
                    changes);
        }
    }

    /** Formats the value at a path. A release without a grace period has the default one, which "(none)" would deny. */
    private String show(String path, Object value) {
        String text = RecordValue.show(value, reader.getLanguage());
        String oneDay = reader.getLanguage().equals("nl") ? "(standaard: 1 dag)" : "(default: 1 day)";
        return path.startsWith(RegistryContract.ID.name() + ".")
                ? text.replace("gracePeriod=(none)", "gracePeriod=" + oneDay)
                : text;
    }

    /** Recursively collects the fields and items that differ. */
    private void compare(String path, Optional<?> before, Optional<?> after, List<ValueChange> changes) {
        Object old = before.orElse(null);
        Object now = after.orElse(null);
        int found = changes.size();
        if (old instanceof RecordValue earlier
                && now instanceof RecordValue later
                && earlier.type().equals(later.type())) {
            for (int i = 0; i < earlier.values().size(); i++) {
                compare(
                        path + "." + earlier.type().fields().get(i).name(),
                        Optional.of(earlier.values().get(i)),
                        Optional.of(later.values().get(i)),
                        changes);
            }
        } else if (old instanceof Optional<?> earlier
                && now instanceof Optional<?> later
                && earlier.isPresent()
                && later.isPresent()) {
            compare(path, earlier, later, changes);
        } else if (old instanceof List<?> earlier && now instanceof List<?> later) {
            earlier.stream()
                    .filter(item -> !later.contains(item))
                    .forEach(item -> compare(path, Optional.of(item), Optional.empty(), changes));
            later.stream()
                    .filter(item -> !earlier.contains(item))
                    .forEach(item -> compare(path, Optional.empty(), Optional.of(item), changes));
        }
        if (changes.size() == found && !Objects.equals(old, now)) {
            changes.add(new ValueChange(
                    path, before.map(value -> show(path, value)), after.map(value -> show(path, value))));
        }
    }
}
