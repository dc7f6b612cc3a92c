package org.tallystick.examples.municipality.beneficiary;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.ReportLost;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.examples.municipality.Handset;
import org.tallystick.examples.municipality.Handset.Passkey;
import org.tallystick.examples.municipality.Handset.Tenure;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.CodeStanding;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LinkRights;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MovePhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RelayDeeds;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.SetPasskey;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.examples.municipality.requests.Complaints;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Activates a phone with a letter, and moves the activation to later phones. */
record Activation(Town town, Handsets handsets) {
    /** Maximum phones per letter, after which a new letter is needed. Each can block the letter, so none is ever dropped. */
    private static final int MAX_PHONES = 50;

    /** Each new passkey adds a version that is retained for years and must be listed in an erasure. */
    private static final int MAX_VERSIONS = 4 * MAX_PHONES;

    void useLetter(UseLetter use, WriteRequest request) {
        Addressee addressee =
                new Printings(town).addresseeOf(request.caller()).orElseThrow(() -> Operation.rejection("UnknownCode"));
        handOver(
                addressee,
                use.phone(),
                use.sealedLetter(),
                request,
                handset -> Operation.require(handset.phones().isEmpty(), "UsedLetter"));
        new Printings(town).noteUse(addressee.guardian().letter(), request);
    }

    void move(MovePhone move, WriteRequest request) {
        handOver(bearerOf(request.caller()), move.phone(), move.sealedLetter(), request, handset -> {
            Operation.require(handset.isActiveOn(request.caller()), "OldCode");
            Operation.require(handset.phones().size() < MAX_PHONES, "TooManyPhones");
        });
    }

    private void handOver(
            Addressee addressee, AccountId phone, Bytes sealedLetter, WriteRequest request, Consumer<Handset> check) {
        if (handsets.stateOf(addressee).isActiveOn(phone)) {
            return;
        }
        Operation.require(!town.households().isBeingErased(addressee.household()), "BeingErased");
        request.file(handsets.change(addressee, handset -> {
            Operation.require(!handset.isBlocked(), "BlockedLetter");
            check.accept(handset);
            Operation.require(handsets.byAnyCode(phone).isEmpty(), "PhoneInUse");
            return handset.on(phone, sealedLetter, town.kit().now());
        }));
    }

    /** The contract accepts activations only from the service, which submits them only here, for the letter's current phone. */
    void link(LinkRights link, WriteRequest request) {
        Addressee addressee = town.beneficiary(request);
        Version<Handset> handset = handsets.of(addressee.guardian().letter())
                .filter(version -> version.value().isActiveOn(request.caller()))
                .orElseThrow(() -> Operation.rejection("NotAllowed"));
        List<Call<?>> calls = new ArrayList<>();
        for (Signed<Instruction> activation : link.activations()) {
            if (!(activation.statement().deed() instanceof Activate activate)) {
                throw Operation.rejection("NotAllowed");
            }
            Signed<Possession> key = activate.phone();
            AccountId right = key.statement().right();
            Operation.require(addressee.rights().contains(right), "NoRight");
            Letter letter = handsets.letterOf(addressee, right).orElseThrow(() -> Operation.rejection("NoRight"));
            if (!letter.phone().equals(Optional.of(key.signer()))) {
                Operation.require(letter.phone().isEmpty(), "UsedLetter");
                Operation.require(letter.key().equals(activation.signer()), "UnknownCode");
                calls.add(new Relay(activation));
            }
        }
        if (!calls.isEmpty()) {
            calls.add(town.dossiers().whileCurrent(handset));
            request.callTogether(calls);
        }
    }

    /** A parent cannot deactivate the other parent's phone here. */
    void relay(RelayDeeds deeds, WriteRequest request) {
        Addressee addressee = town.beneficiary(request);
        for (Signed<Instruction> signed : deeds.instructions()) {
            Optional<AccountId> ownCard = town.households()
                    .phoneCard(signed.signer())
                    .map(Card::right)
                    .filter(addressee.rights()::contains)
                    .flatMap(right -> handsets.letterOf(addressee, right))
                    .flatMap(Letter::phone);
            Operation.require(ownCard.equals(Optional.of(signed.signer())), "NoRight");
            Deed deed = signed.statement().deed();
            boolean endsPhone = deed instanceof ReportLost lost
                    && town.households().phoneCard(lost.card()).isPresent();
            Operation.require(!endsPhone && !(deed instanceof Claim) && !(deed instanceof Activate), "NotAllowed");
        }
        request.callTogether(deeds.instructions().stream().map(Relay::new).toList());
    }

    void setPasskey(SetPasskey operation, WriteRequest request) {
        Addressee addressee = town.beneficiary(request);
        Operation.require(!town.households().isBeingErased(addressee.household()), "BeingErased");
        int versions =
                handsets.of(addressee.guardian().letter()).map(Version::number).orElse(0);
        Operation.require(versions < MAX_VERSIONS, "TooManyPhones");
        request.file(handsets.change(addressee, handset -> {
            Operation.require(handset.isActiveOn(request.caller()), "NotAllowed");
            return handset.with(operation.passkey());
        }));
    }

    /** A passkey outlives a letter, so use the newest match. */
    Optional<Bytes> sealedCode(AccountId key) {
        return town.dossiers().lookup(Handset.BY_PASSKEY, key).stream()
                .reduce((earlier, later) -> later)
                .flatMap(handset -> handset.value().passkey())
                .map(Passkey::sealedCode);
    }

    CodeStanding standing(AccountId key) {
        Handset handset = handsets.stateOf(bearerOf(key));
        Optional<Instant> used = handset.phones().stream().map(Tenure::since).reduce((earlier, later) -> later);
        return new CodeStanding(
                used,
                handset.isActiveOn(key),
                handset.isBlocked(),
                handset.sealedLetter().filter(seal -> handset.isActiveOn(key)));
    }

    void reportTakeover(WriteRequest request) {
        Addressee addressee = bearerOf(request.caller());
        handsets.block(addressee, request);
        new Complaints(town).openForLetter(addressee, request);
    }

    private Addressee bearerOf(AccountId key) {
        return handsets.byAnyCode(key).orElseThrow(() -> Operation.rejection("UnknownCode"));
    }
}
