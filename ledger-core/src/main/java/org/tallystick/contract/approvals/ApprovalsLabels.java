package org.tallystick.contract.approvals;

/** Localised labels for the queries, fields and tables of {@link ApprovalsContract}. Sentence labels are on the records. */
final class ApprovalsLabels {
    static final String ENGLISH = """
            FailureOf = Why a step has failed
            IsConfirmed = Whether a key is confirmed
            OfficeOf = The office of an account
            OrderOf = An order
            PersonOf = The person of an account
            """;

    static final String DUTCH = """
            FailureOf = Waarom een stap is mislukt
            IsConfirmed = Of een sleutel bevestigd is
            OfficeOf = Het bureau van een account
            OrderOf = Een opdracht
            PersonOf = De persoon van een account
            account = account
            answers = antwoorden
            appointDevice = apparaat aanwijzen
            approve = goedkeuren
            approver = goedkeurder
            approverRole = rol van de goedkeurder
            at = tijdstip
            call = aanroep
            calls = aanroepen
            code = reden
            confirm = bevestigen
            confirmers = bevestigd door
            contract = contract
            device = apparaat
            deviceChanged = apparaat gewijzigd
            devices = apparaten
            done = gelukt
            enrol = inschrijven
            enrolled = ingeschreven
            enrolments = inschrijvingen
            expiresAt = verloopt op
            failed = mislukt
            failure = fout
            failures = mislukte stappen
            hash = hash van de stappen
            index = plaats van de stap
            kind = soort
            left = nog te gaan
            limit = maximum
            next = volgende stap
            number = nummer
            office = bureau
            offices = bureaus
            open = open opdrachten
            order = opdracht
            orderApproved = opdracht goedgekeurd
            orderPrepared = opdracht voorbereid
            orderRejected = opdracht afgewezen
            orders = opdrachten
            path = pad
            person = persoon
            prepare = voorbereiden
            preparer = voorbereider
            progress = voortgang
            registrar = ingeschreven door
            reject = afwijzen
            rejecter = afgewezen door
            rest = hash van de overige stappen
            role = rol
            run = stap uitvoeren
            scope = bereik
            signed = verklaring
            since = sinds
            state = status
            step = stap
            stepDone = stap uitgevoerd
            stepFailed = stap mislukt
            steps = stappen
            submitter = indiener
            validUntil = geldig tot
            values = waarden
            vouch = instaan voor
            vouchers = apparaten van sleutels
            withdrawDevice = apparaat intrekken
            """;

    private ApprovalsLabels() {}
}
