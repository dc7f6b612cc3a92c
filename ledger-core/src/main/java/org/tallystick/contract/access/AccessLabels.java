package org.tallystick.contract.access;

/** Localised labels of the {@code access} contract, in addition to those on its records. */
final class AccessLabels {
    static final String ENGLISH = """
            Renounce = Give up the role {role} in "{scope}".
            AdminRoleSet = Accounts with the role {admin} now grant and revoke the role {role}.
            StopWanted = {sender} asked to stop {veto.contract} until {halt.until}. Reason: {halt.reason}.
            StopEnded = {sender} withdrew the requests to stop {veto.contract}.

            admin = admin role
            admins = admin roles
            at = time
            bases = origins of roles
            grant = grant a role
            grantToGuest = grant a role to a guest
            granted = role granted
            halt = stop
            halts = stops
            holdersOf = accounts with a role
            millisBefore = stopped before (ms)
            removals = times removed
            renounce = give up a role
            requireRole = check a role
            requireRunning = check for a stop
            resume = end a stop
            revoke = revoke a role
            revoked = role revoked
            sponsorOf = sponsor of a guest
            stop = stop a contract
            stopRequestsFor = requests to stop a contract
            upTo = limit
            veto = asked by
            """;

    static final String DUTCH = """
            Renounce = Geef de rol {role} in "{scope}" op.
            AdminRoleSet = Wie de rol {admin} heeft, beheert nu de rol {role}.
            StopWanted = {sender} vroeg om {veto.contract} stil te leggen tot {halt.until}. Reden: {halt.reason}.
            StopEnded = {sender} trok de verzoeken in om {veto.contract} stil te leggen.

            account = account
            admin = beheerrol
            adminRoleSet = beheerrol ingesteld
            admins = beheerrollen
            after = na
            all = alle
            amount = bedrag
            at = tijdstip
            bases = herkomst van rollen
            call = opdracht
            contract = contract
            grant = rol geven
            grantToGuest = rol geven aan een gast
            granted = rol gegeven
            halt = stop
            halts = stops
            holder = houder
            holders = houders
            holdersOf = wie heeft een rol
            lapsed = vervallen
            millisBefore = eerder stilgelegd (ms)
            name = naam
            organisation = organisatie
            reason = reden
            removals = keren verwijderd
            renounce = rol opgeven
            requireRole = rol controleren
            requireRunning = stop controleren
            resume = stop opheffen
            revoke = rol intrekken
            revoked = rol ingetrokken
            role = rol
            scope = bereik
            setAdminRole = beheerrol instellen
            since = sinds
            sponsorOf = gastheer van een gast
            stop = contract stilleggen
            stopEnded = stop opgeheven
            stopRequests = stopverzoeken
            stopRequestsFor = stopverzoeken voor een contract
            stopWanted = stop gevraagd
            stops = stops
            terms = voorwaarden
            until = tot
            upTo = limiet
            veto = verzoeker
            """;

    private AccessLabels() {}
}
