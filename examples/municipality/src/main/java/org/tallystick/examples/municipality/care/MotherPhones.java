package org.tallystick.examples.municipality.care;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.RevertedException;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.ResidentDevices.CredentialHolder;
import org.tallystick.application.ResidentDevices.NewDevice;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.MotherConsent.UsedLetter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Binds a mother's letters to phones, finds the case of a phone, and lets her contest a letter or phone that is not hers. */
record MotherPhones(Kit kit, CareCases cases, CareLetters letters) {
    /** Whether a key belongs to a latest letter, to a present or former phone, or to the notice about one. */
    boolean isKnown(AccountId key) {
        return logOf(key).isPresent() || letterOf(key).isPresent();
    }

    private Optional<DeviceLog> logOf(AccountId key) {
        return kit.devices()
                .byKey(key)
                .filter(log -> kit.dossiers().find(log.owner(), CareCase.class).isPresent());
    }

    private Optional<CareLetter> letterOf(AccountId code) {
        return kit.dossiers().lookup(CareLetter.BY_CODE, code).stream()
                .map(Version::value)
                .findFirst();
    }

    /** Returns the case for which a phone may sign. */
    Optional<StoredCase> find(AccountId phone) {
        return logOf(phone)
                .filter(log -> log.isActiveOn(phone))
                .flatMap(log -> Optional.of(cases.get(log.owner()))
                        .filter(kept -> kept.now().consent().lastCredential().equals(Optional.of(log.credential()))));
    }

    /** Like {@link #find}, but rejects the operation. A former phone learns only that it can contest. */
    StoredCase caseOf(AccountId phone) {
        return find(phone)
                .orElseThrow(
                        () -> Operation.rejection(logOf(phone).isPresent() ? "CarePhoneEnded" : "CarePhoneUnknown"));
    }

    /** The phone is announced first, and can sign only once the case has recorded it. A retry completes either step. */
    void useLetter(UseCareLetter use, WriteRequest request) {
        CareLetter letter = letterOf(request.caller()).orElseThrow(() -> Operation.rejection("CareLetterUnknown"));
        StoredCase kept = cases.get(letter.careCase());
        MotherConsent consent = kept.now().consent();
        Operation.require(
                letter.covers(kept.now().mother()) && !letters.isBlocked(letter.credential()), "CareLetterUnknown");
        // Single use, since the letter is kept in the home where the carer works.
        Operation.require(
                kit.devices()
                        .find(letter.credential())
                        .map(log -> log.value().isActiveOn(use.phone()))
                        .orElse(!use.phone().equals(letter.code())),
                "CareLetterUsed");
        List<CareLetter> all = letters.all(kept.id());
        CredentialHolder holder = new CredentialHolder(
                letter.credential(), kept.id(), List.of(kept.id()), noticeAddress(all, consent), MotherNotices.ROUTE);
        DeviceOrigin byPost = all.size() == 1 ? DeviceOrigin.LETTER : DeviceOrigin.NEW_LETTER;
        kit.devices()
                .activate(request, holder, letter.isFromDesk() ? DeviceOrigin.DESK : byPost, NewDevice.of(use.phone()));
        if (consent.positionOf(letter.credential()) < 0) {
            consent.lastCredential().ifPresent(former -> kit.devices().block(request, former, kept.id()));
            boolean isRedirected = !all.stream().allMatch(earlier -> earlier.covers(letter.mother()));
            UsedLetter used = new UsedLetter(
                    letter.credential(), letter.mother().addressKey(), letter.isFromDesk(), isRedirected, kit.now());
            kept.save(kept.now().withLetter(used), request);
        }
    }

    /** Returns the address of the previous phone's letter, or else of the first letter, so a new address cannot divert the notice. */
    private static List<String> noticeAddress(List<CareLetter> newestFirst, MotherConsent consent) {
        return newestFirst.stream()
                .filter(letter -> consent.lastCredential().equals(Optional.of(letter.credential())))
                .findFirst()
                .orElse(newestFirst.get(newestFirst.size() - 1))
                .recipient();
    }

    /** A phone contests the letters after its own, and the code in a notice also the phone that it announces. */
    void contest(WriteRequest request) {
        DeviceLog own = logOf(request.caller()).orElseThrow(() -> Operation.rejection("CareLetterUnknown"));
        StoredCase kept = cases.get(own.owner());
        MotherConsent consent = kept.now().consent();
        boolean isPhone = own.devices().stream().anyMatch(device -> device.key().equals(request.caller()));
        int position = consent.positionOf(own.credential());
        List<Hash> phones = consent.letters().stream()
                .skip(position < 0 ? consent.letters().size() : position + (isPhone ? 1L : 0L))
                .map(UsedLetter::credential)
                .toList();
        List<Hash> contested = new ArrayList<>(phones);
        letters.unused(kept).ifPresent(letter -> contested.add(letter.value().credential()));
        Operation.require(!contested.isEmpty(), "NoNewerCareLetter");
        CareCase next = phones.isEmpty() ? kept.now() : kept.now().withConsent(consent.contested());
        kept.save(next, request);
        contested.forEach(credential -> kit.devices().contest(request, credential, kept.id()));
        try {
            new ContestedBills(kit).report(next, request);
        } catch (RevertedException e) {
            if (!e.code().equals(AccessContract.Stopped.class.getSimpleName())) { // after a pause, the task reports it
                throw e;
            }
        }
    }
}
