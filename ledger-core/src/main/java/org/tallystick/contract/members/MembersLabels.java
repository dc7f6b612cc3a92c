package org.tallystick.contract.members;

/** Localised labels of the {@code members} contract, in addition to those on its records. */
final class MembersLabels {
    static final String ENGLISH = """
            AccountChanged = The account {account} of {organisation} was {admitted}.
            NodeChanged = The node {node.key} of {organisation} was {admitted}.
            OrganisationChanged = The organisation {name} was {admitted}.
            AccountQuotaSet = {organisation} changed the limit of the account {account} (if none: of each).
            QuotaSet = The governors changed the quota of {payer.organisation} (if none: the default).
            Quota = {bytesPerDay} bytes per day and {stateBytes} bytes of state (limit per minute: {bytesPerMinute})
            admitted.true = admitted
            admitted.false = removed

            Purpose.CALLS = ordinary calls
            Purpose.CODE = uploads of code
            Purpose.OBJECTION = objections to a recovery
            Purpose.STOP = stops
            accountChanged = account admitted or removed
            accountQuotaSet = account limited
            allMembers = all members
            allQuotas = all quotas
            nodeChanged = node admitted or removed
            organisationChanged = organisation admitted or removed
            organisationOf = organisation of an account
            quotaOf = quota of an account
            removals = times removed
            requireQuorum = check for enough admitted nodes
            setAccountQuota = limit an account
            stateBytes = bytes of state
            """;

    static final String DUTCH = """
            AccountChanged = Het account {account} van {organisation} is {admitted}.
            NodeChanged = De node {node.key} van {organisation} is {admitted}.
            OrganisationChanged = De organisatie {name} is {admitted}.
            AccountQuotaSet = {organisation} wijzigde de limiet van het account {account} (indien geen: van elk).
            QuotaSet = De bestuurders wijzigden het quotum van {payer.organisation} (indien geen: de standaard).
            Quota = {bytesPerDay} bytes per dag en {stateBytes} bytes opslag (limiet per minuut: {bytesPerMinute})
            admitted.true = toegelaten
            admitted.false = verwijderd

            Purpose.CALLS = gewone opdrachten
            Purpose.CODE = code uploaden
            Purpose.ERASURE = wissen
            Purpose.GATEKEEPING = toelating
            Purpose.GOVERNANCE = bestuur
            Purpose.NODES = nodes
            Purpose.OBJECTION = bezwaar tegen herstel
            Purpose.OUTSIDERS = buitenstaanders
            Purpose.STOP = stilleggen
            account = account
            accountChanged = account toegelaten of verwijderd
            accountQuotaSet = account beperkt
            accounts = accounts
            admissions = toelatingen
            admitAccount = account toelaten
            admitNode = node toelaten
            admitOrganisation = organisatie toelaten
            admitted = toegelaten
            allMembers = alle leden
            allQuotas = alle quota
            asOf = stand van
            bytesPerDay = bytes per dag
            bytesPerMinute = bytes per minuut
            bytesUsed = gebruikte bytes
            choices = keuzes
            chooseOrganisation = organisatie kiezen
            defaultQuota = standaardquotum
            directory = ledenlijst
            eachAccount = per account
            key = sleutel
            left = over
            member = lid
            minuteBytesUsed = gebruikte bytes van de minuut
            name = naam
            names = namen
            needed = nodig
            node = node
            nodeChanged = node toegelaten of verwijderd
            nodes = nodes
            number = nummer
            organisation = organisatie
            organisationChanged = organisatie toegelaten of verwijderd
            organisationOf = organisatie van een account
            organisations = organisaties
            payer = ten laste van
            purpose = doel
            quorum = nodig voor een besluit
            quota = quotum
            quotaOf = quotum van een account
            quotaSet = quotum ingesteld
            quotas = quota
            removals = keren verwijderd
            removeAccount = account verwijderen
            removeNode = node verwijderen
            removeOrganisation = organisatie verwijderen
            requireQuorum = genoeg toegelaten nodes
            setAccountQuota = account beperken
            setDefaultQuota = standaardquotum instellen
            setQuota = quotum instellen
            signed = verklaring
            stateBytes = bytes opslag
            stateUsed = gebruikte opslag
            submitter = indiener
            usage = verbruik
            validUntil = geldig tot
            """;

    private MembersLabels() {}
}
