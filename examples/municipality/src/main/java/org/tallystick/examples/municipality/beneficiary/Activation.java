package org.tallystick.examples.municipality.beneficiary;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.ResidentDevices.NewDevice;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Move;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.ReportLost;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ActivateRequestedPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.CodeStanding;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ContestPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.HeldRight;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LinkRights;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.NewPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RecoverPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RelayDeeds;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.examples.municipality.requests.Complaints;
import org.tallystick.model.AccountId;

/** Activates a phone with a letter, and replaces it with a recovery code. */
record Activation(Town town, Handsets handsets) {
    /** This many moves fit in the transaction that files the new phone. */
    private static final int MOVES_PER_TRANSACTION = 25;

    void useLetter(UseLetter use, WriteRequest request) {
        Printings printings = new Printings(town);
        Addressee addressee = printings
                .addresseeOf(request.caller())
                .filter(parent -> !printings.isRequested(parent.guardian().letter()))
                .orElseThrow(() -> Operation.rejection("UnknownCode"));
        DeviceOrigin byPost = handsets.isReplacement(addressee) ? DeviceOrigin.NEW_LETTER : DeviceOrigin.LETTER;
        boolean isAtDesk = printings.isAtDesk(addressee.guardian().letter());
        activate(addressee, isAtDesk ? DeviceOrigin.DESK : byPost, use.phone(), request);
    }

    /** The code waits in a browser for days, so it is useless without a new sign-in. */
    void activateRequested(ActivateRequestedPhone operation, WriteRequest request) {
        Addressee addressee = handsets.byRequestedCode(request.resident().bsn(), operation.code())
                .orElseThrow(() -> Operation.rejection("UnknownCode"));
        activate(addressee, DeviceOrigin.SIGN_IN, operation.phone(), request);
    }

    private void activate(Addressee addressee, DeviceOrigin origin, NewPhone phone, WriteRequest request) {
        if (!handsets.stateOf(addressee).isActiveOn(phone.key())) {
            town.kit().devices().activate(request, handsets.holderOf(addressee), origin, deviceOf(addressee, phone));
        }
    }

    private NewDevice deviceOf(Addressee addressee, NewPhone phone) {
        Operation.require(!town.households().isBeingErased(addressee.household()), "BeingErased");
        Printings printings = new Printings(town);
        Operation.require(
                Stream.of(phone.key(), phone.recoveryKey())
                        .allMatch(key -> printings.addresseeOf(key).isEmpty()),
                "PhoneInUse");
        return new NewDevice(phone.key(), Optional.of(phone.recoveryKey()), Optional.of(phone.sealedLetter()));
    }

    /** The old phone's keys end here on the ledger, whatever the client does next. A retry changes nothing. */
    void recover(RecoverPhone recover, WriteRequest request) {
        Addressee addressee = bearerOf(request.caller());
        DeviceLog log = handsets.stateOf(addressee);
        if (log.isActiveOn(recover.phone().key())) {
            return;
        }
        Operation.require(!log.isBlocked(), "BlockedLetter");
        Operation.require(log.isRecoverableBy(request.caller()), "OldCode");
        Map<AccountId, Signed<Instruction>> moves = new LinkedHashMap<>();
        for (Signed<Instruction> signed : recover.moves()) {
            if (!(signed.statement().deed() instanceof Move move)) {
                throw Operation.rejection("NotAllowed");
            }
            Operation.require(town.kit().isSigned(signed, Relay.class), "WrongSignature");
            moves.put(move.phone().statement().right(), signed);
        }
        Set<AccountId> held = heldRights(addressee).stream().map(HeldRight::id).collect(Collectors.toSet());
        Operation.require(moves.keySet().equals(held), "RightsChanged");

        List<Relay> calls = moves.values().stream().map(Relay::new).toList();
        town.kit()
                .devices()
                .recover(
                        request,
                        handsets.holderOf(addressee),
                        request.caller(),
                        deviceOf(addressee, recover.phone()),
                        calls.stream().limit(MOVES_PER_TRANSACTION).toArray(Call<?>[]::new));
        try {
            request.callEach(calls.stream().skip(MOVES_PER_TRANSACTION).toList());
        } finally {
            blockCardsExcept(addressee, moves.values(), request);
        }
    }

    /** The old phone may have linked another right meanwhile, or a move may have reverted. */
    private void blockCardsExcept(Addressee addressee, Collection<Signed<Instruction>> moves, Clerk clerk) {
        Set<AccountId> moved = moves.stream()
                .map(signed -> ((Move) signed.statement().deed()).phone().signer())
                .collect(Collectors.toSet());
        clerk.callEach(addressee.rights().stream()
                .flatMap(right -> handsets.cardOf(addressee, right).stream())
                .filter(card -> !moved.contains(card))
                .map(BlockCard::new)
                .toList());
    }

    private List<HeldRight> heldRights(Addressee addressee) {
        return addressee.rights().stream()
                .filter(right -> handsets.cardOf(addressee, right).isPresent())
                .flatMap(right -> handsets.letterOf(addressee, right).stream()
                        .map(letter -> new HeldRight(right, Handsets.keyPurposeOf(right, letter))))
                .toList();
    }

    /** The contract accepts activations only from the service, which submits them only here, for the letter's current phone. */
    void link(LinkRights link, WriteRequest request) {
        Addressee addressee = town.beneficiary(request);
        Version<DeviceLog> log = town.kit()
                .devices()
                .find(addressee.guardian().letter().hash())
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
            calls.add(town.dossiers().whileCurrent(log));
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

    CodeStanding standing(AccountId key) {
        Addressee addressee = bearerOf(key);
        DeviceLog log = handsets.stateOf(addressee);
        boolean isRecoverable = log.isRecoverableBy(key);
        return new CodeStanding(
                log.views(),
                isRecoverable,
                log.isBlocked(),
                log.backup().filter(seal -> isRecoverable || log.isActiveOn(key)),
                isRecoverable ? heldRights(addressee) : List.of());
    }

    void reportTakeover(WriteRequest request) {
        contest(bearerOf(request.caller()), request);
    }

    void contestSignedIn(ContestPhone contest, WriteRequest request) {
        Addressee addressee = town.households().byParentBsn(request.resident().bsn()).stream()
                .filter(own -> own.household().id().equals(contest.household()))
                .findFirst()
                .orElseThrow(() -> Operation.rejection("NotFound"));
        contest(addressee, request);
    }

    private void contest(Addressee addressee, Clerk clerk) {
        handsets.contest(addressee, clerk);
        new Complaints(town).openForLetter(addressee, clerk);
    }

    private Addressee bearerOf(AccountId key) {
        return handsets.byAnyCode(key).orElseThrow(() -> Operation.rejection("UnknownCode"));
    }
}
