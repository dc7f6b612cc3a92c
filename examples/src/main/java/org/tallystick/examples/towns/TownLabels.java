package org.tallystick.examples.towns;

/** Localised labels of the two contracts. */
final class TownLabels {
    static final String PASS_ENGLISH = """
            Honour = Honour a ticket of {guarantee.event.amount}.
            Issue = Add {amount} to the pass of {holder}.
            Pay = Pay {amount} to {shop}.
            PayWithTicket = Pay {amount} to {shop} with a ticket.
            Reserve = Move {amount} to the ticket {ticket}.
            Reserved = The ticket {ticket} is worth {amount} in the neighbouring town.
            Spent = A guest has paid {amount}.
            NoAmount = The amount must be more than zero.
            NoNeighbour = This town settles with no other.
            budgetOf = what is left on a pass
            takingsOf = what a shop has earned
            ticketOf = what is left on a ticket
            """;

    static final String PASS_DUTCH = """
            Honour = Erken een kaartje van {guarantee.event.amount}.
            Issue = Zet {amount} op de pas van {holder}.
            Pay = Betaal {amount} aan {shop}.
            PayWithTicket = Betaal {amount} aan {shop} met een kaartje.
            Reserve = Zet {amount} over op het kaartje {ticket}.
            Reserved = Het kaartje {ticket} is in de buurgemeente {amount} waard.
            Spent = Een gast heeft {amount} betaald.
            NoAmount = Het bedrag moet meer dan nul zijn.
            NoNeighbour = Deze gemeente verrekent met geen andere.
            amount = bedrag
            budgetOf = wat er nog op een pas staat
            budgets = tegoeden
            destination = bestemming
            guarantee = garantie
            holder = pashouder
            honour = erkennen
            issue = toekennen
            pay = betalen
            payWithTicket = betalen met een kaartje
            reserve = overzetten
            reserved = overgezet
            shop = winkel
            spent = besteed
            takings = ontvangsten
            takingsOf = wat een winkel heeft ontvangen
            ticket = kaartje
            ticketOf = wat er nog op een kaartje staat
            tickets = kaartjes
            """;

    static final String SETTLEMENT_ENGLISH = """
            Charge = Charge {payment.event.amount} that a guest has paid in {payment.ledger}.
            Guarantee = Guarantee a ticket of {reservation.event.amount} from {reservation.ledger}.
            Settle = Confirm that {debtor} has paid {amount}.
            Guaranteed = The ticket {ticket} is guaranteed for {amount}.
            NoSuchTown = That town has no part in these books.
            positionOf = what a town has guaranteed and owes
            """;

    static final String SETTLEMENT_DUTCH = """
            Charge = Breng {payment.event.amount} in rekening, door een gast betaald in {payment.ledger}.
            Guarantee = Garandeer een kaartje van {reservation.event.amount} uit {reservation.ledger}.
            Settle = Bevestig dat {debtor} {amount} heeft betaald.
            Guaranteed = Het kaartje {ticket} is gegarandeerd voor {amount}.
            NoSuchTown = Die gemeente heeft geen deel aan deze boeken.
            amount = bedrag
            charge = in rekening brengen
            debtor = schuldenaar
            destination = bestemming
            guarantee = garanderen
            guaranteed = gegarandeerd
            owed = verschuldigd
            payment = betaling
            positionOf = wat een gemeente garandeert en verschuldigd is
            positions = standen
            reservation = reservering
            settle = vereffenen
            ticket = kaartje
            town = gemeente
            """;

    private TownLabels() {}
}
