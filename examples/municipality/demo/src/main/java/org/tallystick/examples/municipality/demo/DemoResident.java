package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import org.tallystick.examples.municipality.demo.DemoPeople.DemoFamily;

/** The named residents, whom the register of every {@link DemoTown} contains once it is open. */
public enum DemoResident {
    /** A parent of two children, of 6 and 13, who has not applied for anything. */
    NEW_PARENT("Sanne de Boer", "999990019"),
    /** The parent of the first {@link DemoPeople#family}, to which the demo data gives benefits. */
    PARENT_WITH_BENEFITS("Anouk de Vries", DemoPeople.parentBsn(0)),
    /** An adult of 67 who lives alone, for the city pass. */
    SINGLE_ADULT("Henk Willems", "999990020"),
    /** A parent with a child of 9. Both have a secrecy flag. */
    WITH_SECRECY("Mirjam Vos", "999990032");

    private final String fullName;
    private final String bsn;

    DemoResident(String fullName, String bsn) {
        this.fullName = fullName;
        this.bsn = bsn;
    }

    /** Returns the name in the register. */
    public String fullName() {
        return fullName;
    }

    /** Returns the citizen service number. */
    public String bsn() {
        return bsn;
    }

    /** Adds all of them, with the ages that they have on the town's first day. */
    public static void addAll(FakePopulation population, LocalDate firstDay) {
        LocalDate birthday = firstDay.minusDays(100);
        FakePerson parent =
                NEW_PARENT.addTo(population, birthday.minusYears(36)).livesAt("Beukenlaan", 12, "9999 BL");
        population.addChild(parent, "999990044", "Mila de Boer", birthday.minusYears(6));
        population.addChild(
                parent, "999990056", "Tim de Boer", birthday.minusYears(13).minusDays(45));
        SINGLE_ADULT.addTo(population, birthday.minusYears(67)).livesAt("Havenkade", 3, "9999 HK");
        FakePerson secret = WITH_SECRECY
                .addTo(population, birthday.minusYears(41))
                .livesAt("Stille Steeg", 8, "9999 ST")
                .secret();
        population
                .addChild(secret, "999990068", "Lars Vos", birthday.minusYears(9))
                .secret();
        addFamily(population, 0, PARENT_WITH_BENEFITS.fullName, firstDay);
    }

    /** Adds the parent and the children of a {@link DemoPeople#family}, and returns the parent. */
    public static FakePerson addFamily(FakePopulation population, int number, String parentName, LocalDate firstDay) {
        DemoFamily family = DemoPeople.family(number, firstDay);
        FakePerson parent = population
                .add(
                        DemoPeople.parentBsn(number),
                        parentName,
                        firstDay.minusYears(44).minusDays(100))
                .livesAt(family.street(), family.house(), "9999 KS");
        family.children().forEach(child -> population.addChild(parent, child.bsn(), child.name(), child.born()));
        return parent;
    }

    private FakePerson addTo(FakePopulation population, LocalDate born) {
        return population.add(bsn, fullName, born);
    }
}
