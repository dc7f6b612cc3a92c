package org.tallystick.examples.municipality.harness;

import java.security.KeyPair;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.print.LetterBatch;
import org.tallystick.application.print.PrintChannel;
import org.tallystick.examples.municipality.demo.FakePrintService;
import org.tallystick.model.PublicKey;

/** A print service in memory, behind the kit's real outbox. */
final class HarnessPrinter implements PrintChannel {
    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<PostalLetter> printed = new ArrayList<>();

    /** Generated once, on first use. */
    private static final class LazyKey {
        static final KeyPair PAIR = FakePrintService.newKeyPair();
    }

    @Override
    public RSAPublicKey printerKey() {
        return (RSAPublicKey) LazyKey.PAIR.getPublic();
    }

    @Override
    public void deliver(String fileName, String content) {
        files.put(fileName, content);
    }

    @Override
    public List<String> uncollected() {
        return List.of();
    }

    /** Returns all letters so far, oldest first. */
    List<PostalLetter> letters(PublicKey sender) {
        files.values()
                .forEach(file ->
                        printed.addAll(LetterBatch.open(file, sender, (RSAPrivateKey) LazyKey.PAIR.getPrivate())
                                .letters()));
        files.clear();
        return List.copyOf(printed);
    }
}
