package org.tallystick.examples.documents;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.CallBatch;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Subscription;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.ReleasedSchemas;

/** The pieces of code in the documents, so that they compile; see {@link DocumentsTest}. Nothing runs them. */
abstract class Snippets {
    abstract void alarm(String text);

    void read(Ledger ledger, AccountClient alice) throws Exception {
        Hash asset = TokenContract.assetId(alice.id(), "EUR");
        Amount balance =
                ledger.query(new TokenContract.BalanceOf(asset, alice.id())).get();
        System.out.println(balance);
    }

    Subscription follow(Ledger ledger) {
        Subscription subscription = ledger.chain().subscribe(ledger.head().height() + 1, block -> {
            for (Receipt receipt : block.receipts()) {
                for (ContractEvent event : receipt.events()) {
                    System.out.println(event.name());
                }
            }
        });
        return subscription;
    }

    abstract void process(FinalBlock block, ChainCursor cursor);

    void resume(Ledger ledger, long height, Hash hash) {
        ChainCursor cursor = ChainCursor.after(height, hash);
        if (cursor.check(ledger).join() == ChainCursor.Status.RESUMABLE) {
            ledger.chain().block(cursor.nextHeight()).join().ifPresent(block -> {
                cursor.advance(block).ifPresent(next -> process(block, next));
            });
        }
    }

    void followEvents(Ledger ledger, ChainCursor from) {
        ledger.subscribe(Guestbook.Written.class, from, written -> {
            System.out.println(written.event().number() + " at " + written.at());
        });
    }

    void requireRole(CallContext context, Amount amount) throws ContractRevert {
        context.requireRole("payer", "delft/sport", amount);
    }

    long severalCalls(AccountClient account, Hash asset, AccountId shop) throws Exception {
        TokenContract.Transfer pay = new TokenContract.Transfer(asset, shop, Amount.of(30), Bytes.EMPTY);
        Guestbook.Write write = new Guestbook.Write("Paid");
        long number = account.call(CallBatch.of(pay, write)).get().value().of(write);
        return number;
    }

    void schemas() throws Exception {
        ReleasedSchemas.check(new Guestbook(), Path.of("src/test/resources/schemas"));
    }

    long guestbook(Ledger ledger, AccountClient alice) throws Exception {
        long number = alice.call(new Guestbook.Write("Hello")).get().value();
        List<Guestbook.Entry> entries = ledger.query(new Guestbook.Read(0)).get();
        System.out.println("Entry " + number + " is the last of " + entries);
        return number;
    }

    Validator keys(Path keyFile, char[] passphrase) {
        Identity identity = Identity.openOrCreate(keyFile, passphrase);
        Validator validator = identity.validator("amsterdam");
        System.out.println(validator.key() + " " + validator.node().key());
        return validator;
    }

    Hash createNetwork(
            Validator validator,
            String votingKey,
            String nodeKey,
            List<Governor> governors,
            int threshold,
            int recoveryThreshold,
            Path genesisFile) {
        Genesis genesis = Genesis.builder("land-register", BftEngine.NAME, Instant.now())
                .validator(validator)
                .validator(new Validator("bergen", PublicKey.parse(votingKey), new NodeId(PublicKey.parse(nodeKey))))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .governance(new Governance(governors, threshold, recoveryThreshold))
                .closedNetwork()
                .protocol(3)
                .build();
        GenesisFile.save(genesisFile, genesis);
        Hash chainId = GenesisCodec.chainId(GenesisFile.load(genesisFile));
        return chainId;
    }

    Ledger start(
            Path genesisFile,
            Path keyFile,
            char[] passphrase,
            Path directory,
            PrivateKey accountKey,
            List<InetSocketAddress> addressesOfOthers) {
        Ledger ledger = new LedgerBuilder()
                .genesis(GenesisFile.load(genesisFile))
                .identity(Identity.openOrCreate(keyFile, passphrase))
                .gatekeeper(node -> node.account(accountKey))
                .storage(RocksDbStorage.at(directory))
                .transport(NettyTransport.listen("0.0.0.0", 30303).bootstrap(addressesOfOthers))
                .engine(new BftEngine())
                .open();
        ledger.ready().join();
        return ledger;
    }

    LedgerBuilder watch(LedgerBuilder builder) {
        return builder.onHealthChange(health -> {
            for (Health.Finding finding : health.findings()) {
                if (finding.needsAttention()) {
                    alarm(finding.cause() + ": " + finding.text() + " " + finding.remedy());
                }
            }
        });
    }

    void join(Ledger newNode, Identity identity) {
        Optional<Readiness> readiness = newNode.governance().readiness(Duration.ofMinutes(10));
        if (readiness.isPresent()) {
            newNode.account(identity.nodeKey()).call(new GovernanceContract.Ready(readiness.get()));
        }
    }

    BlockRef backup(Ledger ledger, Path file, Genesis genesis, Path emptyDirectory) {
        BlockRef saved = ledger.operations().backup(file).join();
        LedgerStores.restore(file, RocksDbStorage.at(emptyDirectory), genesis, new BftEngine());
        return saved;
    }

    void restore() throws Exception {
        Genesis genesis = GenesisFile.load(Path.of("ledger/genesis.json"));
        RocksDbStorage store = RocksDbStorage.at(Path.of("ledger/store"));
        LedgerStores.restore(Path.of("ledger.backup"), store, genesis, new BftEngine());
    }

    BlockRef recover(
            Ledger ledger,
            BlockRef head,
            Hash chainId,
            Ledger otherNode,
            List<Validator> validators,
            Signer recoveryKey,
            List<TransactionSignature> signatures)
            throws Exception {
        LedgerConfig next = ledger.config().next(validators);
        RecoveryStatement statement = new RecoveryStatement(
                head.height(), head.hash(), head.timestamp().toEpochMilli() + 1, next);
        TransactionSignature signature = RecoveryCertificate.sign(statement, chainId, recoveryKey);
        signatures.add(signature);
        RecoveryCertificate certificate = RecoveryCertificate.of(statement, signatures);
        BlockRef first = ledger.governance().recover(certificate).get().resultOrThrow();
        otherNode.governance().acceptRecovery(statement.id(chainId));
        return first;
    }

    void prove(Ledger ledger, Hash id, Path file) throws Exception {
        Proof proof = ledger.prove(ProofRequest.transaction(id)).get().resultOrThrow();
        Files.write(file, proof.toBytes().toArray());
    }

    void check(Path trustFile, Path file) throws Exception {
        TrustFile trust = TrustFile.load(trustFile);
        LightClient client = trust.lightClient(new BftEngine()::finalityVerifier);
        VerificationResult result = client.verify(Bytes.wrap(Files.readAllBytes(file)));
        if (result instanceof VerificationResult.Verified verified && verified.isLinkedTo(trust.checkpoint())) {
            new TrustFile(trust.genesis(), verified.checkpoint()).save(trustFile);
        }
    }

    static LedgerBuilder keepAttachments(LedgerBuilder builder, Path home, char[] passphrase) {
        return builder.attachments(
                FileAttachmentStore.at(home.resolve("attachments")),
                FileKeyVault.at(home.resolve("vault"), passphrase));
    }
}
