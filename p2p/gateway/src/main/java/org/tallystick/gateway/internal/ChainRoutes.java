package org.tallystick.gateway.internal;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.gateway.internal.DocumentMaker.InBlock;
import org.tallystick.gateway.internal.Documents.AccountDocument;
import org.tallystick.gateway.internal.Documents.BlockDocument;
import org.tallystick.gateway.internal.Documents.BlockList;
import org.tallystick.gateway.internal.Documents.Standing;
import org.tallystick.gateway.internal.Documents.TransactionDocument;
import org.tallystick.gateway.internal.Documents.TransactionList;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** Blocks, transactions, accounts and proofs. */
record ChainRoutes(Ledger ledger) {
    private static final int MAX_PAGE = 100;

    List<Route> routes() {
        return List.of(
                Route.of(
                        "listBlocks GET /v1/blocks before limit",
                        Route.ALL,
                        Worker.BLOCKS,
                        BlockList.class,
                        "The blocks below a height, the newest first",
                        request -> new BlockList(newest(request)
                                .limit(limit(request))
                                .map(new DocumentMaker(ledger)::line)
                                .toList())),
                Route.of(
                        "getBlock GET /v1/blocks/{block} index limit",
                        Route.ALL,
                        Worker.BLOCKS,
                        BlockDocument.class,
                        "A block by height or hash, with its transactions from an index on",
                        this::block),
                Route.of(
                        "listTransactions GET /v1/transactions limit",
                        Route.ALL,
                        Worker.BLOCKS,
                        TransactionList.class,
                        "The newest transactions of the last 100 blocks",
                        this::latest),
                Route.of(
                        "getTransaction GET /v1/transactions/{id}",
                        Route.ALL,
                        Worker.BLOCKS,
                        TransactionDocument.class,
                        "A transaction and its outcome",
                        request -> transaction(Hash.fromHex(request.get("id")))),
                Route.of(
                        "getAccount GET /v1/accounts/{account}",
                        Route.ALL,
                        Worker.BLOCKS,
                        AccountDocument.class,
                        "The keys of an account, unless it has only its first, and its organisation",
                        request -> account(AccountId.fromHex(request.get("account")))),
                proof(
                        "proveBlock GET /v1/proofs/blocks/{height}",
                        Route.ALL,
                        "a block is final",
                        request -> ProofRequest.block(request.number("height", 0, 0, Long.MAX_VALUE))),
                proof(
                        "proveTransaction GET /v1/proofs/transactions/{id}",
                        Route.ALL,
                        "a transaction is final, with its outcome",
                        request -> ProofRequest.transaction(Hash.fromHex(request.get("id")))),
                proof(
                        "proveState GET /v1/proofs/state/{contract}/{key}",
                        Route.CONTRACT,
                        "a state key has a value, or none",
                        request -> ProofRequest.value(
                                new ContractId(request.get("contract")), Bytes.fromHex(request.get("key")))),
                proof(
                        "proveSchema GET /v1/proofs/schemas/{contract}",
                        Route.CLIENT,
                        "a contract has a schema",
                        request ->
                                ProofRequest.ledgerValue(StateKeys.schema(new ContractId(request.get("contract"))))));
    }

    private Route proof(String line, String scope, String claim, Function<GatewayRequest, ProofRequest> wanted) {
        return Route.of(line + " since", scope, Worker.BLOCKS, Route.BYTES, "A proof file that " + claim, request -> {
            long since = request.number("since", 0, 0, Integer.MAX_VALUE);
            ProofResult result =
                    ledger.prove(wanted.apply(request).since(since)).join();
            if (result instanceof ProofResult.Pruned pruned) {
                throw new HttpProblem(410, "PRUNED", pruned.message());
            } else if (result instanceof ProofResult.NotFinalYet early) {
                throw new HttpProblem(404, "NOT_FINAL_YET", early.message());
            } else if (result instanceof ProofResult.Unknown unknown) {
                throw new HttpProblem(404, "NOT_FOUND", unknown.message());
            }
            return new HttpAnswer(200, Route.BYTES, result.resultOrThrow().toBytes(), false);
        });
    }

    private static long limit(GatewayRequest request) {
        return request.number("limit", 20, 1, MAX_PAGE);
    }

    private Stream<FinalBlock> newest(GatewayRequest request) {
        long first = Math.min(ledger.head().height(), request.number("before", Long.MAX_VALUE, 0, Long.MAX_VALUE) - 1);
        return LongStream.iterate(first, height -> height >= 0 && height > first - MAX_PAGE, height -> height - 1)
                .boxed()
                .flatMap(height -> ledger.chain().block(height).join().stream());
    }

    private TransactionList latest(GatewayRequest request) {
        Stream<InBlock> places = newest(request)
                .flatMap(block -> IntStream.iterate(block.receipts().size() - 1, i -> i >= 0, i -> i - 1)
                        .mapToObj(i -> new InBlock(block, i)));
        return new TransactionList(new DocumentMaker(ledger).transactions(places, limit(request)));
    }

    private BlockDocument block(GatewayRequest request) {
        String name = request.get("block");
        FinalBlock block = (name.length() == 2 * Hash.SIZE
                        ? ledger.chain().block(Hash.fromHex(name))
                        : ledger.chain().block(Long.parseLong(name)))
                .join()
                .orElseThrow(() -> HttpProblem.notFound("block " + name));
        IntStream indices = IntStream.range(
                (int) request.number("index", 0, 0, Integer.MAX_VALUE),
                block.receipts().size());
        DocumentMaker maker = new DocumentMaker(ledger);
        return new BlockDocument(
                maker.line(block), maker.transactions(indices.mapToObj(i -> new InBlock(block, i)), limit(request)));
    }

    private TransactionDocument transaction(Hash id) {
        TransactionStatus status = ledger.chain().status(id).join();
        if (status instanceof TransactionStatus.Final done) {
            FinalBlock block = ledger.chain()
                    .block(done.receipt().height())
                    .join()
                    .orElseThrow(() -> HttpProblem.notFound("block with " + id));
            return new DocumentMaker(ledger)
                    .transactions(Stream.of(new InBlock(block, done.receipt().index())), 1)
                    .get(0);
        } else if (status instanceof TransactionStatus.Dropped dropped) {
            return new TransactionDocument(id, Standing.DROPPED, Optional.of(dropped.reason()), Optional.empty());
        } else if (status instanceof TransactionStatus.Pending) {
            return new TransactionDocument(id, Standing.PENDING, Optional.empty(), Optional.empty());
        }
        throw HttpProblem.notFound("transaction " + id);
    }

    private AccountDocument account(AccountId id) {
        return new AccountDocument(
                id,
                ledger.state().keys(id).join(),
                ledger.genesis().lists(MembersContract.ID)
                        ? ledger.query(new MembersContract.OrganisationOf(id)).join()
                        : Optional.empty());
    }
}
