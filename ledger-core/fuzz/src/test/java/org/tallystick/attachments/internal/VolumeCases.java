package org.tallystick.attachments.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.testkit.store.InMemoryAttachments;

/** A file of a custodian's volume, or the volume's marker in the database. The documented rejection is an {@link IOException}. */
public final class VolumeCases {
    private static final String PAYER = "town";
    private static final long DAY = 20_000;
    private static final Instant NOW = Instant.ofEpochSecond(DAY * 86_400);

    private final InMemoryAttachments original = new InMemoryAttachments();
    private final Hash commitment;

    /** A marker that never changes. */
    private record FixedMarker(Bytes content) implements VolumeMarkerRecord {
        @Override
        public Optional<byte[]> read() {
            return Optional.of(content.toArray());
        }

        @Override
        public void write(byte[] value) {}
    }

    private VolumeCases() throws IOException {
        PersonalCodec.Part field =
                new PersonalCodec.Part("note", false, () -> new ByteArrayInputStream(new byte[] {'1'}));
        Hash terms = SampleLedger.ASSET;
        commitment = new SealedFiles(original, original, original.open())
                .put(PAYER, NOW, () -> {}, out -> AttachmentContent.write(terms, List.of(field), () -> terms, out))
                .commitment();
        Reading reading = new Reading(commitment, SampleLedger.ACCOUNT, NOW, terms, "audit");
        AccessLogIndex.StoredLine line =
                new AccessLogIndex.StoredLine(reading.line(), AccessLogIndex.LogPosition.NONE, 1);
        original.write("log-" + DAY, 0, line.encode());
        accessLog(original, new VolumeMarker(original, original.open(), VolumeMarkerRecord.NONE))
                .restart();
        new DerivedDataLocations(original, original.open(), Set.of()).addAll(Set.of("projection"));
        new MirrorRecord(original, original.open()).write(new byte[VolumeMarker.RECORD_BYTES]);
    }

    public static List<FuzzCase> all() throws IOException {
        VolumeCases cases = new VolumeCases();
        Map<String, byte[]> files = new TreeMap<>(cases.original.files);
        List<String> names = List.copyOf(files.keySet());
        List<Bytes> seeds = new ArrayList<>();
        files.values().forEach(file -> seeds.add(FuzzCase.withChoices(Bytes.wrap(file), seeds.size())));
        return List.of(
                FuzzCase.of("file of a custodian", seeds, input -> {
                            CanonicalReader in = CanonicalReader.of(input);
                            String name = FuzzCase.choose(in, names);
                            Bytes content = FuzzCase.rest(in);
                            content = name.equals(AccessLogIndex.FILE) ? FuzzCase.withChecksum(content) : content;
                            cases.open(Map.of(name, content.toArray()), VolumeMarkerRecord.NONE);
                        })
                        .allocating(4),
                FuzzCase.of(
                                "marker of a custodian's volume",
                                List.of(Bytes.wrap(new byte[VolumeMarker.RECORD_BYTES])),
                                input -> cases.open(Map.of(), new FixedMarker(input)))
                        .allocating(4));
    }

    private static AttachmentAccessLog accessLog(InMemoryAttachments volume, VolumeMarker marker) throws IOException {
        return new AttachmentAccessLog(
                volume,
                volume.open(),
                marker,
                new VolumeQuotas(volume),
                AttachmentAccessLog.MAX_LINES_PER_DAY,
                () -> NOW);
    }

    private void open(Map<String, byte[]> replaced, VolumeMarkerRecord markerRecord) throws MalformedException {
        InMemoryAttachments volume = new InMemoryAttachments();
        volume.files.putAll(original.files);
        volume.files.putAll(replaced);
        try {
            volume.replace(original.root().orElseThrow());
            Map<String, Long> files = volume.open();
            AttachmentAccessLog log = accessLog(volume, new VolumeMarker(volume, files, markerRecord));
            List<Reading> readings = AttachmentAccessLog.split(log.about(Set.of(commitment)))
                    .flatMap(AttachmentAccessLog::parse)
                    .toList();
            log.root(DAY);
            MirrorRecord mirror = new MirrorRecord(volume, files);
            new VolumeMarker(volume, files, mirror)
                    .missesFiles(mirror.mirrorId().orElse(Hash.ZERO));
            new DerivedDataLocations(volume, files, Set.of()).requireAllIn(Set.of("projection"));
            FuzzCase.rejectUnless(new SealedFiles(volume, volume, files).verify(commitment), SealedFiles.CORRUPT);
            FuzzCase.rejectUnless(log.isIntact() && readings.size() == 1, readings);
        } catch (IOException documented) {
            throw new MalformedException(documented.getMessage(), documented);
        }
    }
}
