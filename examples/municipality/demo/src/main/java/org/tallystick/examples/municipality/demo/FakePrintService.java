package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintService;
import org.tallystick.application.PrintService.AboutPrinting;
import org.tallystick.application.print.LetterBatch;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.support.AtomicFiles;

/**
 * Simulates the print service and the post: it has the private key, and opens the letters that the nodes write to its folders.
 * Letters are listed oldest first. Thread-safe.
 */
public final class FakePrintService {
    private static final int KEY_BITS = 2_048;

    private final DemoTown town;
    private final Path directory;
    private final RSAPrivateKey key;
    private final Map<Path, LetterBatch> opened = new HashMap<>();

    FakePrintService(DemoTown town) throws IOException {
        this.town = town;
        this.directory = Files.createDirectories(town.directory().resolve("print-service"));
        if (!Files.exists(privateKeyFile())) {
            KeyPair pair = newKeyPair();
            AtomicFiles.replaceText(directory.resolve("public.pem"), pem("PUBLIC", pair.getPublic()));
            AtomicFiles.replaceOwnerOnly(
                    privateKeyFile(),
                    out -> out.write(
                            Bytes.utf8(pem("PRIVATE", pair.getPrivate())).toArray()));
        }
        byte[] encoded = Base64.getMimeDecoder()
                .decode(Files.readString(privateKeyFile()).replaceAll("-----[A-Z ]+-----", ""));
        try {
            this.key = (RSAPrivateKey) KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + privateKeyFile(), e);
        }
    }

    /** Generates the key pair of a print service. */
    public static KeyPair newKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Converts the result of {@link AboutPrinting} to the key that verifies batches. */
    public static PublicKey senderKeyOf(PrintService.PrintingKeys keys) {
        return new PublicKey(SignatureScheme.ED25519, Bytes.fromHex(keys.senderKey()));
    }

    /** Encodes a key in PEM; the type is {@code PUBLIC} or {@code PRIVATE}. */
    public static String pem(String type, Key key) {
        return "-----BEGIN " + type + " KEY-----\n" + Base64.getMimeEncoder().encodeToString(key.getEncoded())
                + "\n-----END " + type + " KEY-----\n";
    }

    /** Configures every organisation that runs the application. */
    void connect() {
        town.topology()
                .withApplication()
                .forEach(organisation -> set(
                        organisation,
                        Map.of(
                                "application.print.public-key",
                                "../print-service/public.pem",
                                "application.print.folder",
                                "../print-service/" + organisation)));
    }

    /** Lets any visitor read the letters at {@code #/letterbox}. Call it before the nodes start. */
    public void openLetterbox() {
        town.topology()
                .withApplication()
                .forEach(organisation ->
                        set(organisation, Map.of("application.trial-letterbox", "../print-service/private.pem")));
    }

    private void set(String organisation, Map<String, String> settings) {
        try {
            town.set(organisation, settings);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the settings", e);
        }
    }

    /** Returns the PEM file with the private key. */
    public Path privateKeyFile() {
        return directory.resolve("private.pem");
    }

    /** Returns the files that an organisation has delivered. */
    public List<Path> filesOf(String organisation) {
        Path folder = directory.resolve(organisation);
        try {
            return AtomicFiles.namesIn(folder).stream()
                    .filter(name -> name.endsWith(LetterBatch.EXTENSION))
                    .map(folder::resolve)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the letters that an organisation has delivered so far. Its node must be running. */
    public synchronized List<PostalLetter> lettersFrom(String organisation) {
        List<Path> files = filesOf(organisation);
        List<Path> fresh =
                files.stream().filter(file -> !opened.containsKey(file)).toList();
        if (!fresh.isEmpty()) {
            PublicKey sender = senderKeyOf(town.visitorAt(organisation).call(new AboutPrinting()));
            fresh.forEach(file -> opened.put(file, open(file, sender)));
        }
        return files.stream()
                .map(opened::get)
                .distinct()
                .sorted(Comparator.comparing(LetterBatch::createdAt))
                .flatMap(batch -> batch.letters().stream())
                .toList();
    }

    /** Returns the file that contains a letter from {@link #lettersFrom}. */
    public synchronized Path fileOf(PostalLetter letter) {
        return opened.entrySet().stream()
                .filter(entry -> entry.getValue().letters().contains(letter))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    private LetterBatch open(Path file, PublicKey sender) {
        try {
            return LetterBatch.open(Files.readString(file), sender, key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for at least {@code count} matching letters with a template, and returns all of them. */
    public List<PostalLetter> await(String organisation, String template, int count, Predicate<PostalLetter> filter) {
        Supplier<List<PostalLetter>> matching = () -> lettersFrom(organisation).stream()
                .filter(letter -> letter.template().equals(template))
                .filter(filter)
                .toList();
        DemoWait.await(
                count + " letters with the template " + template,
                () -> matching.get().size() >= count);
        return matching.get();
    }

    /** Waits for a matching letter with a template, and returns the newest. */
    public PostalLetter await(String organisation, String template, Predicate<PostalLetter> filter) {
        List<PostalLetter> letters = await(organisation, template, 1, filter);
        return letters.get(letters.size() - 1);
    }
}
