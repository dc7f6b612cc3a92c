package org.tallystick.anchor.contract;

/** The localised labels of {@link Anchors}. */
final class AnchorLabels {
    static final String ENGLISH = """
            Cut = {sender} begins an anchor over all earlier blocks.
            Publish = {sender} publishes the signed checkpoint of the first {size} blocks.
            AddReceipt = {sender} adds the receipt of {stamp.witness} for the first {size} blocks.
            Renew = {sender} renews the first {count} stamps with one of {stamp.witness}.
            Witnessed = A receipt of {witness} dates the first {size} blocks no later than {time}.
            Renewed = A stamp of {witness} renews the first {count} stamps as of {time}.
            AnchorOf = Anchor
            LastAnchorOf = Last anchor of an account
            StandingOf = Progress with a witness
            EntryCount = Number of stamps
            EntryOf = Stamp
            Covering = Receipts that cover a block
            Renewers = Accounts that have renewed stamps
            RenewalsAfter = Renewals after a stamp
            PathOf = Path from a stamp to a root
            AlreadyCut = Block {size} has an anchor already; try again.
            NotOwnAnchor = The sender has begun no anchor in block {size}.
            AlreadyPublished = Anchor {size} has a checkpoint already.
            NotPublished = Anchor {size} has no checkpoint yet; publish that first.
            WrongNote = The note is not the checkpoint of anchor {size}, followed by signatures.
            TooManyReceipts = Anchor {size} has no room for another receipt.
            AlreadyStamped = An earlier stamp of this witness covers as much.
            IncompleteStamp = A stamp needs a kind, a witness and evidence, and cannot expire before its time.
            OutsideLog = That does not fit the {count} stamps that the ledger has.
            """;

    static final String DUTCH = """
            Cut = {sender} begint een anker over alle eerdere blokken.
            Publish = {sender} publiceert het ondertekende controlepunt van de eerste {size} blokken.
            AddReceipt = {sender} voegt het ontvangstbewijs van {stamp.witness} voor de eerste {size} blokken toe.
            Renew = {sender} vernieuwt de eerste {count} stempels met een stempel van {stamp.witness}.
            Witnessed = Een ontvangstbewijs van {witness} dateert de eerste {size} blokken op uiterlijk {time}.
            Renewed = Een stempel van {witness} vernieuwt de eerste {count} stempels per {time}.
            AnchorOf = Anker
            LastAnchorOf = Laatste anker van een account
            StandingOf = Voortgang bij een getuige
            EntryCount = Aantal stempels
            EntryOf = Stempel
            Covering = Ontvangstbewijzen die een blok dekken
            Renewers = Accounts die stempels hebben vernieuwd
            RenewalsAfter = Vernieuwingen na een stempel
            PathOf = Pad van een stempel naar een wortel
            AlreadyCut = Blok {size} heeft al een anker; probeer het opnieuw.
            NotOwnAnchor = De afzender is in blok {size} geen anker begonnen.
            AlreadyPublished = Anker {size} heeft al een controlepunt.
            NotPublished = Anker {size} heeft nog geen controlepunt; publiceer dat eerst.
            WrongNote = De notitie is niet het controlepunt van anker {size}, gevolgd door handtekeningen.
            TooManyReceipts = Anker {size} heeft geen plaats voor nog een ontvangstbewijs.
            AlreadyStamped = Een eerder stempel van deze getuige dekt evenveel.
            IncompleteStamp = Een stempel heeft een soort, een getuige en bewijs nodig, en verloopt niet vóór zijn tijd.
            OutsideLog = Dat past niet bij de {count} stempels die het grootboek heeft.
            cut = anker beginnen
            publish = controlepunt publiceren
            addReceipt = ontvangstbewijs toevoegen
            renew = stempels vernieuwen
            witnessed = anker vastgelegd
            renewed = vernieuwd
            after = na
            anchor = anker
            anchored = verankerd
            anchors = ankers
            at = op
            by = door
            calls = opdrachten
            count = aantal
            day = dag
            engagement = inzet van een getuige
            entries = stempels
            evidence = bewijs
            expires = verloopt
            first = eerste
            height = hoogte
            kind = soort
            lastAnchors = laatste ankers
            leaves = bladeren
            note = notitie
            number = nummer
            path = pad
            receipts = ontvangstbewijzen
            renewals = vernieuwingen
            renewers = vernieuwers
            renews = vernieuwt
            root = wortel
            size = aantal blokken
            stamp = stempel
            standings = voortgang
            subtrees = deelbomen
            time = tijd
            usage = gebruik
            witness = getuige
            """;

    private AnchorLabels() {}
}
