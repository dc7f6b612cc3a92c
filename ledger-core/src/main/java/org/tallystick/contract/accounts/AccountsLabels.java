package org.tallystick.contract.accounts;

/** Localised labels of the {@code accounts} contract, in addition to those on its records. */
final class AccountsLabels {
    static final String ENGLISH = """
            ChangeKeys = Give this account the keys {keys.keys}, of which {keys.threshold} must sign. Delegates: \
            {keys.delegates}.
            Complete = Complete the recovery of {account} with the keys {keys.keys}.
            PublishEncryptionKey = Publish the encryption key {key}.
            Recover = Ask to give {account} the keys {keys.keys}, of which {keys.threshold} must sign. Delegates: \
            {keys.delegates}.
            StopRecovery = Stop the recovery of this account.
            RecoveryRequested = {delegate} asked to recover {account}. Its owner can stop that until {until}.
            RecoveryStopped = The recovery of {account} was stopped.

            complete = complete a recovery
            encryptionKeyOf = encryption key of an account
            height = block
            history = earlier keys
            keysAt = keys at a block
            keysOf = keys of an account
            recover = ask for a recovery
            removals = times removed
            requests = requests for recovery
            requestsFor = requests to recover an account
            threshold = signatures needed
            """;

    static final String DUTCH = """
            ChangeKeys = Geef dit account de sleutels {keys.keys}, waarvan er {keys.threshold} moeten tekenen. \
            Gevolmachtigden: {keys.delegates}.
            Complete = Rond het herstel van {account} af met de sleutels {keys.keys}.
            PublishEncryptionKey = Publiceer de sleutel voor versleuteling {key}.
            Recover = Vraag voor {account} de sleutels {keys.keys}, waarvan er {keys.threshold} moeten tekenen. \
            Gevolmachtigden: {keys.delegates}.
            StopRecovery = Stop het herstel van dit account.
            RecoveryRequested = {delegate} vroeg om herstel van {account}. De eigenaar kan dat stoppen tot {until}.
            RecoveryStopped = Het herstel van {account} is gestopt.

            account = account
            changeKeys = sleutels wijzigen
            complete = herstel afronden
            delegate = gevolmachtigde
            delegates = gevolmachtigden
            encryptionKeyOf = sleutel voor versleuteling
            encryptionKeys = sleutels voor versleuteling
            from = vanaf
            height = blok
            history = eerdere sleutels
            key = sleutel
            keys = sleutels
            keysAt = sleutels bij een blok
            keysChanged = sleutels gewijzigd
            keysOf = sleutels van een account
            publishEncryptionKey = sleutel voor versleuteling publiceren
            recover = herstel vragen
            recoveryRequested = herstel gevraagd
            recoveryStopped = herstel gestopt
            removals = keren verwijderd
            requests = herstelverzoeken
            requestsFor = herstelverzoeken voor een account
            stopRecovery = herstel stoppen
            threshold = benodigde handtekeningen
            until = tot
            """;

    private AccountsLabels() {}
}
