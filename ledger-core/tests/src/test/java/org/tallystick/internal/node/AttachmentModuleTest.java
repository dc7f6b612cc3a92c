package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.time.Instant;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.attachments.AttachmentProvider;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.store.InMemoryAttachments;
import org.tallystick.testkit.store.InMemoryStorage;

/** Opens nodes with and without the attachments module on the class path. */
@Tag("slow")
class AttachmentModuleTest {
    private static final String ARTIFACT = "org.tallystick:tallystick-attachments";

    private static LedgerBuilder node() {
        byte[] validatorSeed = new byte[PrivateKey.SEED_SIZE];
        validatorSeed[0] = 1;
        Identity identity = Identity.of(
                PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]), Optional.of(PrivateKey.fromSeed(validatorSeed)));
        Genesis genesis = Genesis.builder("module", "sequencer", Instant.parse("2020-01-01T00:00:00Z"))
                .validator(identity.validator("alone"))
                .contract(AccessContract.ID, 1)
                .contract(AttachmentsContract.ID, 1)
                .build();
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new SequencerEngine());
    }

    private static LedgerBuilder custodian() {
        InMemoryAttachments attachments = new InMemoryAttachments();
        return node().attachments(attachments, attachments);
    }

    private static void runWithoutModule(Class<? extends Runnable> scenario) throws ReflectiveOperationException {
        Class<?> reloaded = new LoaderWithoutModule().loadClass(scenario.getName());
        ((Runnable) reloaded.getConstructor().newInstance()).run();
    }

    @Test
    void aCustodianFindsTheModule() {
        try (Ledger ledger = custodian().open()) {
            assertThat(ledger.attachments().usage().count()).isZero();
        }
    }

    @Test
    void aCustodianWithoutTheModuleRefusesToStartAndNamesTheArtifact() throws Exception {
        runWithoutModule(OpenCustodian.class);
    }

    @Test
    void anotherNodeWithoutTheModuleRunsTheContractAndNamesTheArtifactOnUse() throws Exception {
        runWithoutModule(UseAttachments.class);
    }

    public static final class OpenCustodian implements Runnable {
        @Override
        public void run() {
            assertThatExceptionOfType(LedgerException.class)
                    .isThrownBy(custodian()::open)
                    .withMessageContaining(ARTIFACT);
        }
    }

    public static final class UseAttachments implements Runnable {
        @Override
        public void run() {
            try (Ledger ledger = node().open()) {
                assertThat(ledger.query(new CustodianTasksOf(new AccountId(Hash.ZERO)))
                                .join()
                                .store())
                        .isEqualTo(StoreMark.NONE);
                assertThatExceptionOfType(LedgerException.class)
                        .isThrownBy(ledger::attachments)
                        .withMessageContaining(ARTIFACT);
            }
        }
    }

    /** Loads the project's classes again, except those of the module, and hides the module's service entry. */
    private static final class LoaderWithoutModule extends ClassLoader {
        LoaderWithoutModule() {
            super(AttachmentModuleTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.tallystick.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null || name.startsWith("org.tallystick.attachments.")) {
                    throw new ClassNotFoundException(name);
                }
                byte[] classFile = in.readAllBytes();
                return defineClass(name, classFile, 0, classFile.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return name.endsWith(AttachmentProvider.class.getName())
                    ? Collections.emptyEnumeration()
                    : super.getResources(name);
        }
    }
}
