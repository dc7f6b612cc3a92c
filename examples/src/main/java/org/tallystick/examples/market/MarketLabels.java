package org.tallystick.examples.market;

import java.util.Map;

/** The optional labels with which the block explorer and the CLI describe each contract, by language. */
final class MarketLabels {
    static final Map<String, String> ITEMS = Map.of("en", """
            Mint = Register the item {description}.
            Approve = Allow {spender} to transfer item {item}.
            Transfer = Transfer item {item} from {from} to {to}.
            Transferred = Item {item} went from {from} to {to}.
            ItemOf = An item
            UnknownItem = Item {item} does not exist.
            NotOwner = {account} does not own item {item}.
            NotApproved = The owner of item {item} has not approved {account}.
            """, "nl", """
            Mint = Registreer het object {description}.
            Approve = Sta {spender} toe om object {item} over te dragen.
            Transfer = Draag object {item} over van {from} aan {to}.
            Transferred = Object {item} ging van {from} naar {to}.
            ItemOf = Een object
            UnknownItem = Object {item} bestaat niet.
            NotOwner = {account} is geen eigenaar van object {item}.
            NotApproved = De eigenaar van object {item} heeft {account} niet gemachtigd.
            account = account
            approve = machtigen
            description = omschrijving
            from = van
            issuer = uitgever
            item = object
            items = objecten
            lastNumber = laatste nummer
            mint = registreren
            owner = eigenaar
            spender = gemachtigde
            to = aan
            transfer = overdragen
            transferred = overgedragen
            """);

    static final Map<String, String> ESCROW = Map.of("en", """
            Buy = Buy item {item} from {seller} for {price}, to be delivered before {deadline}.
            Deliver = Deliver the item of trade {trade}.
            Refund = Refund trade {trade}.
            Price = {amount} (asset {asset})
            TradeOf = An open trade
            NotOpen = Trade {trade} is not open.
            NotSeller = Only the seller can deliver.
            TooLate = The deadline for delivery has passed.
            TooEarly = The seller can still deliver.
            """, "nl", """
            Buy = Koop object {item} van {seller} voor {price}, te leveren voor {deadline}.
            Deliver = Lever het object van koop {trade}.
            Refund = Betaal koop {trade} terug.
            Price = {amount} (tegoed {asset})
            TradeOf = Een open koop
            NotOpen = Koop {trade} staat niet open.
            NotSeller = Alleen de verkoper kan leveren.
            TooLate = De levertermijn is verstreken.
            TooEarly = De verkoper kan nog leveren.
            amount = bedrag
            asset = tegoed
            buy = kopen
            buyer = koper
            deadline = termijn
            deliver = leveren
            item = object
            lastNumber = laatste nummer
            price = prijs
            refund = terugbetalen
            seller = verkoper
            trade = koop
            trades = open kopen
            """);

    static final Map<String, String> AUCTION = Map.of("en", """
            Offer = Auction item {item} until {endsAt}, for at least {minimum}.
            Bid = Bid {price} on lot {lot}.
            Close = Close lot {lot}.
            Price = {amount} (asset {asset})
            LotOf = An open lot
            UnknownLot = Lot {lot} is not open.
            BidTooLow = Bid at least {minimum}.
            Ended = Bidding ended at {endsAt}.
            Refund = Refund the bid on lot {lot}.
            TooEarly = This is possible from {earliest} on.
            """, "nl", """
            Offer = Veil object {item} tot {endsAt}, voor minstens {minimum}.
            Bid = Bied {price} op kavel {lot}.
            Close = Sluit kavel {lot}.
            Price = {amount} (tegoed {asset})
            LotOf = Een open kavel
            UnknownLot = Kavel {lot} staat niet open.
            BidTooLow = Bied minstens {minimum}.
            Ended = Het bieden eindigde op {endsAt}.
            Refund = Betaal het bod op kavel {lot} terug.
            TooEarly = Dit kan vanaf {earliest}.
            amount = bedrag
            asset = tegoed
            bid = bieden
            bidder = bieder
            close = sluiten
            earliest = op zijn vroegst
            endsAt = einde
            highest = hoogste bod
            item = object
            lastNumber = laatste nummer
            lot = kavel
            lots = kavels
            minimum = minimum
            offer = aanbod
            price = prijs
            refund = terugbetalen
            seller = verkoper
            """);

    private MarketLabels() {}
}
