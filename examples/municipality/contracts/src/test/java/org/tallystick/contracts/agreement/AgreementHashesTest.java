package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/** Changes each field in turn, so a field that is added to a record and left out of its hash fails here. */
class AgreementHashesTest {
    @Test
    void theHashOfTermsBindsEveryField() throws ReflectiveOperationException {
        AgreementTerms terms = new DraftTerms(new Party("delft"), new Party("gouda")).terms();

        assertThat(variantsOf(terms).stream().map(other -> ((AgreementTerms) other).hash()))
                .hasSizeGreaterThan(25)
                .doesNotHaveDuplicates()
                .doesNotContain(terms.hash());
    }

    @Test
    void theIdOfAStatementBindsEveryField() throws ReflectiveOperationException {
        Hash any = Hash.ZERO;
        WorkEntry entry = new WorkEntry(
                any,
                1,
                YearMonth.of(2027, 1),
                any,
                List.of(WorkItem.rate(0, 1)),
                any,
                any,
                Optional.of(any),
                List.of(any));

        assertThat(variantsOf(entry).stream().map(other -> ((WorkEntry) other).id()))
                .hasSizeGreaterThan(12)
                .doesNotHaveDuplicates()
                .doesNotContain(entry.id());
    }

    @Test
    void theCommitmentToParticularsBindsEveryFieldAndTheSalt() throws ReflectiveOperationException {
        Particulars particulars = PartiesFixture.particulars(PartiesFixture.oin(1), "");

        assertThat(variantsOf(particulars).stream().map(other -> ((Particulars) other).commitment(Hash.ZERO)))
                .doesNotHaveDuplicates()
                .doesNotContain(particulars.commitment(Hash.ZERO));
        assertThat(particulars.commitment(PartiesFixture.hash("salt"))).isNotEqualTo(particulars.commitment(Hash.ZERO));
    }

    /** Values that differ from one in a single place. */
    private static List<Object> variantsOf(Object value) throws ReflectiveOperationException {
        List<Object> variants = new ArrayList<>();
        if (value instanceof List<?> list) {
            variants.add(List.of());
            for (Object first : variantsOf(list.get(0))) {
                List<Object> changed = new ArrayList<>(list);
                changed.set(0, first);
                variants.add(changed);
            }
        } else if (value instanceof Optional<?> optional) {
            variants.add(Optional.empty());
            variantsOf(optional.orElseThrow()).forEach(other -> variants.add(Optional.of(other)));
        } else if (value instanceof Record record) {
            variants.addAll(variantsOfFields(record));
        } else {
            variants.add(otherThan(value));
        }
        return variants;
    }

    private static List<Object> variantsOfFields(Record record) throws ReflectiveOperationException {
        RecordComponent[] fields = record.getClass().getRecordComponents();
        Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            values[i] = fields[i].getAccessor().invoke(record);
        }
        List<Object> variants = new ArrayList<>();
        for (int i = 0; i < fields.length; i++) {
            for (Object other : variantsOf(values[i])) {
                Object[] changed = values.clone();
                changed[i] = other;
                variants.add(record.getClass().getConstructor(types).newInstance(changed));
            }
        }
        return variants;
    }

    private static Object otherThan(Object value) {
        if (value instanceof Enum<?> constant) {
            return Stream.of(constant.getDeclaringClass().getEnumConstants())
                    .filter(other -> !other.equals(constant))
                    .findFirst()
                    .orElseThrow();
        } else if (value instanceof String text) {
            return text + "x";
        } else if (value instanceof Integer number) {
            return number + 1;
        } else if (value instanceof Long number) {
            return number + 1;
        } else if (value instanceof Boolean truth) {
            return !truth;
        } else if (value instanceof Decimal number) {
            return number.plus(Decimal.of(1, 2));
        } else if (value instanceof LocalDate day) {
            return day.plusDays(1);
        } else if (value instanceof YearMonth month) {
            return month.plusMonths(1);
        }
        return Sha256.hash(((Hash) value).toBytes());
    }
}
