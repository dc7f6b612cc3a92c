package org.tallystick.contract.fees;

/** Display labels for the {@code fees} contract, in addition to those on its records. */
final class FeesLabels {
    static final String ENGLISH = """
            backlogMicros = backlog in microseconds
            basePrice = base price of one unit
            currentTariff = current tariff
            doublingMs = doubling time in milliseconds
            maxPrice = maximum price
            minPrice = minimum price
            """;

    static final String DUTCH = """
            allowances = vrije ruimte
            asset = tegoed
            at = op
            backlogMicros = achterstand in microseconden
            basePrice = basisprijs van één eenheid
            currentTariff = huidig tarief
            doublingMs = verdubbelingstijd in milliseconden
            feeTermsSet = voorwaarden gewijzigd
            maxPrice = hoogste prijs
            minPrice = laagste prijs
            setFeeTerms = voorwaarden wijzigen
            since = sinds
            targetUnitsPerSecond = streefaantal eenheden per seconde
            tariff = tarief
            terms = voorwaarden
            units = eenheden
            unitsPerByte = eenheden per byte
            """;

    private FeesLabels() {}
}
