package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.contract.Blob;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.polls.PollOperations.District;
import org.tallystick.examples.municipality.polls.PollOperations.LeftOut;
import org.tallystick.examples.municipality.polls.PollOperations.LineFlaw;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.examples.municipality.polls.PollOperations.ResidentCount;
import org.tallystick.examples.municipality.polls.PollOperations.ResidentFile;
import org.tallystick.model.Bytes;

@Tag("slow")
class ResidentListTest {
    private static final String LIST = """
            Voorletters;Achternaam;Straat;Huisnummer;Postcode;Woonplaats;Wijk;Geboren
            A.;Smit;Kade;1;9999 AB;Kerfstede;Oost;1950
            A.;Smit;Kade;1;9999 AB;Kerfstede;Oost;1980
            A.;Smit;Kade;1;9999 AB;Kerfstede;Oost;1980
            ;;Kade;2;9999 AB;Kerfstede;Oost;1980
            B.;%s;Kade;3;9999 AB;Kerfstede;Oost;1980
            C.;Bos;Dijk;4;9999 AC;Kerfstede;West;1990
            """.formatted("x".repeat(200));

    private static ResidentList packed(byte[] content, int cut) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        Blob file = Blob.of(Bytes.wrap(Arrays.copyOf(packed.toByteArray(), packed.size() - cut)));
        return ResidentList.read(new ResidentFile(file, Optional.empty(), Optional.empty()));
    }

    @Test
    void countsEachDistrictAndNamesTheLinesThatItLeavesOut() throws IOException {
        ResidentCount count = ResidentList.read(HarnessPolls.csv(LIST)).count();
        assertThat(count.districts()).containsExactly(new District("Oost", 2), new District("West", 1));
        assertThat(count.leftOut())
                .containsExactly(
                        new LeftOut(LineFlaw.INCOMPLETE, 1, List.of(5)),
                        new LeftOut(LineFlaw.TOO_LONG, 1, List.of(6)),
                        new LeftOut(LineFlaw.REPEATED, 1, List.of(4)));
    }

    @Test
    void keepsOnlyNameAndAddressOfTheChosenDistricts() throws IOException {
        ResidentList list = ResidentList.read(HarnessPolls.csv(LIST));
        assertThat(list.votersOf(Set.of("West")))
                .containsExactly(new ListedVoter(1, "C. Bos", "Dijk 4, 9999 AC Kerfstede"));
        HarnessTown.assertRejected("NoVoters", () -> list.votersOf(Set.of()));
        HarnessTown.assertRejected("NoVoters", () -> list.votersOf(Set.of("West", "Noord")));
    }

    /** If each line were compared with all others, this would take minutes, while the uploads of all staff wait. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void linesWithOneHashCodeTakeNoLongerThanOthers() throws IOException {
        int count = 1 << 15;
        String lines = IntStream.range(count, 2 * count)
                .mapToObj(
                        line -> Integer.toBinaryString(line).replace("0", "an").replace("1", "c0") + ";Kade;O\n")
                .collect(Collectors.joining());

        List<ListedVoter> voters =
                ResidentList.read(HarnessPolls.csv("Naam;Adres;Wijk\n" + lines)).votersOf(Set.of("O"));

        assertThat(VoterRoll.of("park", Set.of("O"), voters).voters()).isEqualTo(count);
    }

    @Test
    void aPollHasNoMoreVotersThanTheContractTakes() throws IOException {
        String lines = IntStream.range(0, PollRecords.MAX_CREDENTIALS)
                .mapToObj(line -> "A;" + line + ";O\n")
                .collect(Collectors.joining());
        ResidentList list = packed(("Naam;Adres;Wijk\nB;1;W\n" + lines).getBytes(StandardCharsets.UTF_8), 0);
        assertThat(list.votersOf(Set.of("O"))).hasSize(PollRecords.MAX_CREDENTIALS);
        HarnessTown.assertRejected("TooManyVoters", () -> list.votersOf(Set.of("O", "W")));
    }

    @Test
    void aPackedListIsWholeAndBounded() {
        HarnessTown.assertRejected("ListDAMAGED", () -> packed(LIST.getBytes(StandardCharsets.UTF_8), 12));
        HarnessTown.assertRejected("ListTOO_LARGE", () -> packed(new byte[33 << 20], 0));
    }
}
