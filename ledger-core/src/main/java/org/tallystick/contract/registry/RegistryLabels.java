package org.tallystick.contract.registry;

/** Localised labels of the {@code registry} contract, in addition to those on its records. */
final class RegistryLabels {
    static final String ENGLISH = """
            Announce = Report that this validator {carries} version {release.version} of {release.name}.
            Cancelled = Version {release.version} of {release.name} was cancelled.
            EndGracePeriod = Report that the grace period of version {release.version} of {release.name} has elapsed.
            Released = Version {release.version} of {release.name} was released.
            carries.true = can run
            carries.false = can no longer run

            Announce.release = version
            Cancelled.release = version
            EndGracePeriod.release = version
            Released.release = version
            allVersions = all versions
            announce = announce code
            bytes = content
            carriers = validators with the code
            carries = has the code
            graceEndsAt = end of the grace period
            height = block
            index = part
            offset = starts at byte
            progressOf = progress of a release
            proposalOfCode = proposal that released code
            received = bytes received
            releasesOf = releases of a proposal
            size = size in bytes
            uploadsOf = uploads of a governor
            withdrawals = validators that withdrew
            """;

    static final String DUTCH = """
            Announce = Meld dat deze validator versie {release.version} van {release.name} {carries}.
            Cancelled = Versie {release.version} van {release.name} is geannuleerd.
            EndGracePeriod = Meld dat de wachttijd van versie {release.version} van {release.name} is verstreken.
            Released = Versie {release.version} van {release.name} is uitgebracht.
            carries.true = kan uitvoeren
            carries.false = niet meer kan uitvoeren

            Announce.release = versie
            Cancelled.release = versie
            EndGracePeriod.release = versie
            Released.release = versie
            all = alle
            allVersions = alle versies
            announce = code melden
            approvers = goedgekeurd door
            bytes = inhoud
            cancelRelease = komende versie annuleren
            cancelled = geannuleerd
            carriers = validators met de code
            carries = heeft de code
            code = code
            coming = komend
            endGracePeriod = wachttijd beëindigen
            found = gevonden hash
            graceEndsAt = einde van de wachttijd
            gracePeriod = wachttijd
            height = blok
            active = van kracht
            index = deel
            name = naam
            offset = begint bij byte
            parts = delen
            progress = voortgang
            progressOf = voortgang van een versie
            proposal = voorstel
            proposalOfCode = voorstel van code
            proposals = voorstellen
            received = ontvangen bytes
            release = versie uitbrengen
            released = uitgebracht
            releasesOf = versies van een voorstel
            removeUpload = upload verwijderen
            replaced = vervangen
            since = sinds
            size = grootte in bytes
            stated = opgegeven hash
            upload = upload
            uploadPart = deel uploaden
            uploader = geüpload door
            uploads = uploads
            uploadsOf = uploads van een bestuurder
            version = versie
            versions = versies
            withdrawals = teruggetrokken validators
            """;

    private RegistryLabels() {}
}
