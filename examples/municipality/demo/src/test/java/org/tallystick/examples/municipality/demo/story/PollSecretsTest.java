package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;
import org.tallystick.model.Bytes;

class PollSecretsTest {
    private static final String TRUSTEE_SEED = "7hGq2mXkP9sWvRt4YzNbJd";
    private static final Bytes REGISTRAR_SEED = Sha256.hash(Bytes.utf8("seed")).toBytes();

    private final PollSecrets secrets = new PollSecrets(
            List.of("Olga Visser"),
            List.of(new PollLetter("K. Yilmaz", "Lindelaan 7, 9999 LL Kerfstede", "k3Fzq-8HwPxa-Ty5mN-Rv2WsG")));

    @TempDir
    private Path home;

    private void plant(String file, Bytes content) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.write(home.resolve(file), content.toArray());
    }

    private void plantSeeds() throws IOException {
        plant("seeds/poll.seed", Bytes.utf8(TRUSTEE_SEED));
        plant("seeds/poll.notes", Bytes.utf8("not a secret"));
        plant("poll-seeds/poll.seed", REGISTRAR_SEED);
    }

    @Test
    void oneOfEachKindIsFoundWhereItIsPlanted() throws IOException {
        plantSeeds();
        secrets.readSeeds(home);
        plant("code.log", Bytes.utf8("code=k3Fzq-8HwPxa-Ty5mN-Rv2WsG&"));
        plant("hex.log", Bytes.utf8("seed " + REGISTRAR_SEED.toHex()));
        plant("names.log", Bytes.utf8("Olga Visser has printed for K. Yilmaz of Lindelaan 7"));
        plant("clean.log", Bytes.utf8("code=k3Fzq-8HwPxa-Ty5mN-Rv2WsH, not a secret, Kerfstede"));

        PersonalDataSearch search = secrets.search();
        search.inFiles(home);
        search.inBytes("requests", Bytes.utf8("GET /voters/k3Fzq8HwPxaTy5mNRv2WsG HTTP/1.1"));

        assertThat(search.findings())
                .isEqualTo(Map.of(
                        "seeds/poll.seed",
                        1L,
                        "poll-seeds/poll.seed",
                        1L,
                        "code.log",
                        1L,
                        "hex.log",
                        1L,
                        "names.log",
                        3L,
                        "requests",
                        1L));
    }

    @Test
    void notesAreLeftOversButNoSeeds() throws IOException {
        assertThat(PollSecrets.filesOfSeeds(home)).isEmpty();
        plantSeeds();
        secrets.readSeeds(home);

        assertThat(PollSecrets.filesOfSeeds(home)).hasSize(3);
        assertThat(secrets.seeds()).isEqualTo(2);
    }
}
