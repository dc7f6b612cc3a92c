package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.InvalidExportException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogExportWriter;
import org.tallystick.proof.LogHead;

/** Exports of a log and their heads, as an auditor reads and verifies them. */
final class ExportCases {
    private static final String LOG = "audit";

    private ExportCases() {}

    static List<FuzzCase> all() throws Exception {
        SampleLedger sample = new SampleLedger();
        sample.append(LOG, Content.of("one"), Content.of("twee én"), Content.of(Bytes.fromHex("00ff")));
        sample.append(LOG, Content.of("=4"));
        sample.append(LOG, Content.of("five"), Content.of(""));
        List<LogEntry> entries =
                sample.await(ledger -> ledger.log(LOG).read(0, 10)).entries();
        List<Bytes> exports = List.of(export(sample, 0, 6, 0), export(sample, 1, 5, 0), export(sample, 3, 4, 1));
        LightClient verifier = sample.lightClient().acceptingOneSigner();
        Path file = Files.createTempFile(Path.of("target"), "export", "");
        LogExport.verify(LOG, Files.write(file, exports.get(0).toArray()), verifier)
                .head()
                .save(file);
        return List.of(
                FuzzCase.of("export", exports, input -> verify(Files.write(file, input.toArray()), verifier, entries)),
                FuzzCase.of(
                        "head",
                        List.of(Bytes.wrap(Files.readAllBytes(file))),
                        input -> readHead(Files.write(file, input.toArray()))));
    }

    private static Bytes export(SampleLedger sample, long from, long to, int margin) throws Exception {
        LogContract contract = new LogContract();
        LogExportWriter.ProofSource source =
                (query, keys, epoch, links) -> CompletableFuture.completedFuture(sample.prove(
                        ProofRequest.answer(LogContract.ID, contract.codec().encode(query))
                                .since(epoch)
                                .linking(links)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new LogExportWriter(LOG, from, to, source).write(from - margin, to + margin, out, written -> {});
        return Bytes.wrap(out.toByteArray());
    }

    /** With honest validators, a verified export has the log's own entries. */
    private static void verify(Path file, LightClient verifier, List<LogEntry> entries) throws MalformedException {
        LogExport export;
        try {
            export = LogExport.verify(LOG, file, verifier);
        } catch (InvalidExportException e) {
            throw new MalformedException(e.getMessage(), e);
        }
        List<LogEntry> yielded = new ArrayList<>();
        export.forEach(yielded::add);
        assertThat(yielded).isEqualTo(entries.subList((int) export.from(), (int) export.to()));
    }

    private static void readHead(Path file) throws MalformedException {
        try {
            assertThat(LogHead.load(file).from()).isNotNegative();
        } catch (LedgerException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }
}
