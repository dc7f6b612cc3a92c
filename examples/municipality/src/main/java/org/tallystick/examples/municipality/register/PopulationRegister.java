package org.tallystick.examples.municipality.register;

import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.register.RegisteredHousehold.ParentalAuthority;
import org.tallystick.examples.municipality.register.RegisteredHousehold.RegisteredChild;
import org.tallystick.examples.municipality.register.RegisteredPerson.RecordStatus;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Client of the BRP API Personen. It stores and caches nothing. Thread-safe; queries block.
 *
 * <p>An empty result means that the register has no such person. Any failure rejects the operation with
 * {@code RegisterUnavailable}, which the user can retry, and is a health finding until a query succeeds. Without the settings,
 * the rejection is {@code RegisterNotConnected}.
 */
public final class PopulationRegister {
    /** The API's maximum number of BSNs in one request. */
    public static final int BATCH_SIZE = 20;

    private static final String BSN = "burgerservicenummer";
    private static final Pattern NINE_DIGITS = Pattern.compile("[0-9]{9}");
    private static final List<String> RELATIVES =
            List.of("kinderen." + BSN, "partners." + BSN, "partners.ontbindingHuwelijkPartnerschap");

    private final Optional<RegisterTransport> transport;
    private final String municipality;
    private final boolean offersAuthority;
    private final boolean acceptsUnknown;
    private volatile Optional<String> lastFailure = Optional.empty();

    /**
     * Creates a client without contacting the register.
     *
     * @param municipality the town's code, of four digits
     * @param offersAuthority whether the town is authorised for the field {@code gezag}
     */
    public PopulationRegister(RegisterTransport transport, String municipality, boolean offersAuthority) {
        this(Optional.of(transport), municipality, offersAuthority, /* acceptsUnknown= */ false);
    }

    private PopulationRegister(
            Optional<RegisterTransport> transport,
            String municipality,
            boolean offersAuthority,
            boolean acceptsUnknown) {
        this.acceptsUnknown = acceptsUnknown;
        this.transport = transport;
        this.municipality = municipality;
        this.offersAuthority = offersAuthority;
    }

    /** Returns the register of an organisation that has no access to it. */
    public static PopulationRegister notConnected() {
        return new PopulationRegister(Optional.empty(), "", /* offersAuthority= */ false, /* acceptsUnknown= */ true);
    }

    /** Returns a copy with which the town also grants to persons whom the register does not know, as test data needs. */
    public PopulationRegister acceptingUnknownPersons() {
        return new PopulationRegister(transport, municipality, offersAuthority, /* acceptsUnknown= */ true);
    }

    /** Whether a person whom the register does not know can get an entitlement; always true if it is not connected. */
    public boolean acceptsUnknownPersons() {
        return acceptsUnknown;
    }

    /** Whether the node has the settings for the register. */
    public boolean isConnected() {
        return transport.isPresent();
    }

    /** Finds a person, whatever the {@link RegisteredPerson#status} and the municipality. */
    public Optional<RegisteredPerson> person(String bsn, PersonField... fields) {
        return Optional.ofNullable(persons(List.of(bsn), fields).get(bsn));
    }

    /** Finds persons by BSN, with one request for each {@link #BATCH_SIZE}. Unknown and malformed numbers have no entry. */
    public Map<String, RegisteredPerson> persons(Collection<String> bsns, PersonField... fields) {
        return lookUp(bsns, setOf(fields), List.of());
    }

    /** Finds a person with partner and children. All of them have the given fields and {@link PersonField#DWELLING}. */
    public Optional<RegisteredHousehold> household(String bsn, PersonField... fields) {
        Set<PersonField> asked = setOf(fields);
        asked.add(PersonField.DWELLING);
        List<String> relations = new ArrayList<>(RELATIVES);
        if (offersAuthority) {
            relations.add("gezag");
        }
        return Optional.ofNullable(lookUp(List.of(bsn), asked, relations).get(bsn))
                .map(person -> withRelatives(person, asked));
    }

    /** Returns the BSNs of all living persons who are registered in a person's {@link RegisteredPerson#dwelling}. */
    public List<String> occupants(String dwelling) {
        return livingIn(dwelling).map(RegisteredPerson::bsn).toList();
    }

    /** Whether one of the {@link #occupants} has a secrecy flag. */
    public boolean hasSecretOccupant(String dwelling) {
        return livingIn(dwelling).anyMatch(RegisteredPerson::isSecret);
    }

    private Stream<RegisteredPerson> livingIn(String dwelling) {
        ObjectNode query = query("ZoekMetAdresseerbaarObjectIdentificatie", List.of(BSN))
                .put("adresseerbaarObjectIdentificatie", dwelling);
        return send(query, person -> new RegisteredPerson(person, Set.of(), municipality)).stream()
                .filter(person -> person.status() == RecordStatus.CURRENT);
    }

    /** Returns a health finding if the latest query has failed. Does not block. */
    public List<String> warnings() {
        return lastFailure.stream()
                .map(cause -> "the latest query of the population register failed: " + cause
                        + "; check the settings application.register.* and ask the register's operator")
                .toList();
    }

    private RegisteredHousehold withRelatives(RegisteredPerson person, Set<PersonField> fields) {
        Optional<String> partner = person.json()
                .path("partners")
                .valueStream()
                .filter(entry -> !entry.has("ontbindingHuwelijkPartnerschap"))
                .map(PopulationRegister::bsnOf)
                .findFirst();
        Map<String, ParentalAuthority> children = new LinkedHashMap<>();
        for (JsonNode child : person.json().path("kinderen")) {
            children.put(bsnOf(child), offersAuthority ? ParentalAuthority.NO : ParentalAuthority.UNKNOWN);
        }
        for (JsonNode relation : person.json().path("gezag")) {
            String minor = bsnOf(relation.path("minderjarige"));
            if (!minor.equals(person.bsn())) { // a minor's own record lists those with authority over it
                children.put(minor, authorityOf(person.bsn(), relation));
            }
        }
        List<String> relatives = new ArrayList<>(children.keySet());
        partner.ifPresent(relatives::add);
        Map<String, RegisteredPerson> found = lookUp(relatives, fields, List.of());
        found.values().removeIf(relative -> relative.status() != RecordStatus.CURRENT);
        return new RegisteredHousehold(
                person,
                partner.map(found::get),
                children.entrySet().stream()
                        .filter(child -> found.containsKey(child.getKey()))
                        .map(child -> new RegisteredChild(found.get(child.getKey()), child.getValue()))
                        .toList());
    }

    private static ParentalAuthority authorityOf(String adult, JsonNode relation) {
        if (relation.path("inOnderzoek").asBoolean(false)
                || relation.path("type").asString("").equals("GezagNietTeBepalen")) {
            return ParentalAuthority.UNKNOWN;
        }
        return relation.findValuesAsString(BSN).contains(adult) ? ParentalAuthority.YES : ParentalAuthority.NO;
    }

    private Map<String, RegisteredPerson> lookUp(
            Collection<String> bsns, Set<PersonField> fields, List<String> morePaths) {
        Set<String> paths = new LinkedHashSet<>(List.of(BSN));
        fields.forEach(field -> paths.addAll(field.paths()));
        paths.addAll(morePaths);
        List<String> numbers =
                bsns.stream().filter(NINE_DIGITS.asMatchPredicate()).distinct().toList();
        Map<String, RegisteredPerson> found = new LinkedHashMap<>();
        for (int from = 0; from < numbers.size(); from += BATCH_SIZE) {
            List<String> batch = numbers.subList(from, Math.min(numbers.size(), from + BATCH_SIZE));
            ObjectNode query = query("RaadpleegMetBurgerservicenummer", paths);
            batch.forEach(query.putArray(BSN)::add);
            for (RegisteredPerson person : send(query, json -> parse(json, fields, batch))) {
                // A record that was suspended as an error can share its BSN with the correct one.
                found.merge(
                        person.bsn(),
                        person,
                        (first, second) -> first.status() == RecordStatus.SUSPENDED ? second : first);
            }
        }
        return found;
    }

    private RegisteredPerson parse(JsonNode json, Set<PersonField> fields, List<String> asked) {
        if (!asked.contains(bsnOf(json))) {
            throw new IllegalArgumentException("the response is for another query");
        }
        return new RegisteredPerson(json, fields, municipality);
    }

    private List<RegisteredPerson> send(ObjectNode query, Function<JsonNode, RegisteredPerson> parser) {
        RegisterTransport connected = transport.orElseThrow(() -> Operation.rejection("RegisterNotConnected"));
        try {
            JsonNode response = connected.send(query);
            // A proxy's own page can have status 200, and must not read as "no such person".
            if (!response.path("type").equals(query.get("type"))
                    || !response.path("personen").isArray()) {
                throw new IOException("the response is not that of the BRP API Personen");
            }
            List<RegisteredPerson> persons =
                    response.get("personen").valueStream().map(parser).toList();
            lastFailure = Optional.empty();
            return persons;
        } catch (IOException e) {
            lastFailure = Optional.of(String.valueOf(e.getMessage()));
        } catch (JacksonException | DateTimeException | IllegalArgumentException e) {
            lastFailure = Optional.of("the response is malformed"); // the message can quote personal data
        }
        throw Operation.rejection("RegisterUnavailable");
    }

    private static ObjectNode query(String type, Collection<String> paths) {
        ObjectNode query = JsonNodeFactory.instance.objectNode().put("type", type);
        paths.forEach(query.putArray("fields")::add);
        return query;
    }

    private static String bsnOf(JsonNode person) {
        return person.path(BSN).asString("");
    }

    private static Set<PersonField> setOf(PersonField... fields) {
        Set<PersonField> set = EnumSet.noneOf(PersonField.class);
        Collections.addAll(set, fields);
        return set;
    }
}
