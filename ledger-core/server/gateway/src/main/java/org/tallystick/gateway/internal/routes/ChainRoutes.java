package org.tallystick.gateway.internal.routes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.TransactionStatus;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.access.TransactionFilter;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.AccountDocument;
import org.tallystick.gateway.internal.response.Documents.BlockDocument;
import org.tallystick.gateway.internal.response.Documents.BlockList;
import org.tallystick.gateway.internal.response.Documents.Standing;
import org.tallystick.gateway.internal.response.Documents.TransactionDocument;
import org.tallystick.gateway.internal.response.Documents.TransactionList;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/** Blocks, transactions and accounts. A reader gets only the transactions that its {@link TransactionFilter} allows. */
public final class ChainRoutes {
    private static final long DEFAULT_PAGE_SIZE = 20;
    private static final long MAX_PAGE_SIZE = 100;
    /** A page of transactions ends early once their calls and events have this size. */
    private static final int MAX_PAGE_BYTES = 512 << 10;
    /** The maximum number of blocks that one request scans. */
    private static final int MAX_BLOCKS_READ = 100;

    /** The maximum number of hidden transactions that one request skips. */
    private static final int MAX_HIDDEN = 1_000;

    private static final int HASH_DIGITS = 2 * Hash.SIZE;

    private final Ledger ledger;
    private final ReaderAuthorizer authorizer;
    private final DocumentMapper documents;

    /** @param hidden the number of transactions that were skipped; empty if none was */
    private record TransactionPage(List<TransactionDocument> shown, Optional<Integer> hidden) {}

    /** A finalised transaction, by block and index. */
    private record TransactionInBlock(FinalBlock block, int index) {
        Transaction body() {
            return block.block().transactions().get(index).body();
        }

        Receipt receipt() {
            return block.receipts().get(index);
        }

        int bytesOfCallAndEvents() {
            int ofEvents = receipt().events().stream()
                    .mapToInt(event -> event.data().size())
                    .sum();
            return body().call().size() + ofEvents;
        }
    }

    public ChainRoutes(Ledger ledger, ReaderAuthorizer authorizer) {
        this.authorizer = authorizer;
        this.ledger = ledger;
        this.documents = new DocumentMapper(ledger);
    }

    public List<Route> routes() {
        return List.of(
                chain("/v1/blocks")
                        .id("listBlocks")
                        .summary("The blocks below a height, the newest first")
                        .query("before", "limit")
                        .respondJson(BlockList.class, this::blocks),
                chain("/v1/blocks/{block}")
                        .id("getBlock")
                        .summary("A block by height or hash, with its transactions from an index on")
                        .query("index", "limit")
                        .respondJson(BlockDocument.class, this::block),
                chain("/v1/transactions")
                        .id("listTransactions")
                        .summary("The newest transactions of the last " + MAX_BLOCKS_READ + " blocks")
                        .query("limit")
                        .respondJson(TransactionList.class, this::newestTransactions),
                chain("/v1/transactions/{id}")
                        .id("getTransaction")
                        .summary("A transaction and its outcome")
                        .respondJson(TransactionDocument.class, this::transaction),
                chain("/v1/accounts/{account}")
                        .id("getAccount")
                        .summary("The keys of an account, unless it has only its first, and its organisation")
                        .access(RouteAccess.ALL)
                        .respondJson(AccountDocument.class, this::account));
    }

    private static Route.RouteBuilder chain(String path) {
        return Route.get(path).access(RouteAccess.CHAIN).on(RouteWorker.BLOCKS);
    }

    private BlockList blocks(AuthorizedRequest request) {
        long before = request.parameters().number("before", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE);
        long newest = Math.min(ledger.head().height(), before - 1);
        return new BlockList(blocksDownFrom(newest)
                .limit(pageSize(request))
                .map(documents::blockLine)
                .toList());
    }

    private BlockDocument block(AuthorizedRequest request) {
        FinalBlock block = findBlock(request.parameters().get("block"));
        int first = request.parameters()
                .number("index", 0, Integer.MAX_VALUE)
                .orElse(0L)
                .intValue();
        Stream<TransactionInBlock> transactions =
                IntStream.range(first, block.receipts().size()).mapToObj(index -> new TransactionInBlock(block, index));
        TransactionPage page = page(transactions, request);
        return new BlockDocument(documents.blockLine(block), page.shown(), page.hidden());
    }

    private FinalBlock findBlock(String heightOrHash) {
        CompletableFuture<Optional<FinalBlock>> block = heightOrHash.length() == HASH_DIGITS
                ? ledger.chain().block(Hash.fromHex(heightOrHash))
                : ledger.chain().block(Long.parseLong(heightOrHash));
        return block.join().orElseThrow(() -> HttpProblem.notFound("block " + heightOrHash));
    }

    private TransactionList newestTransactions(AuthorizedRequest request) {
        Stream<TransactionInBlock> transactions =
                blocksDownFrom(ledger.head().height()).flatMap(ChainRoutes::lastToFirst);
        TransactionPage page = page(transactions, request);
        return new TransactionList(page.shown(), page.hidden());
    }

    private static Stream<TransactionInBlock> lastToFirst(FinalBlock block) {
        return IntStream.iterate(block.receipts().size() - 1, index -> index >= 0, index -> index - 1)
                .mapToObj(index -> new TransactionInBlock(block, index));
    }

    /** Reads blocks lazily. Skips pruned blocks. */
    private Stream<FinalBlock> blocksDownFrom(long newest) {
        return LongStream.iterate(newest, height -> height >= 0, height -> height - 1)
                .limit(MAX_BLOCKS_READ)
                .boxed()
                .flatMap(height -> ledger.chain().block(height).join().stream());
    }

    /** Returns the first page of the transactions; it is shorter than the page size if they are large. */
    private TransactionPage page(Stream<TransactionInBlock> transactions, AuthorizedRequest request) {
        TransactionFilter filter = authorizer.transactionFilter(request);
        long pageSize = pageSize(request);
        List<TransactionDocument> page = new ArrayList<>();
        Iterator<TransactionInBlock> remaining = transactions.iterator();
        int bytes = 0;
        int hidden = 0;
        while (page.size() < pageSize && bytes < MAX_PAGE_BYTES && hidden < MAX_HIDDEN && remaining.hasNext()) {
            TransactionInBlock next = remaining.next();
            if (filter.allows(next.body(), next.receipt())) {
                bytes += next.bytesOfCallAndEvents();
                page.add(documentOf(next));
            } else {
                hidden++;
            }
        }
        return new TransactionPage(page, Optional.of(hidden).filter(count -> count > 0));
    }

    private static long pageSize(AuthorizedRequest request) {
        return request.parameters().number("limit", 1, MAX_PAGE_SIZE).orElse(DEFAULT_PAGE_SIZE);
    }

    private TransactionDocument transaction(AuthorizedRequest request) {
        Hash id = Hash.fromHex(request.parameters().get("id"));
        authorizer.requireTransaction(request, id);
        TransactionStatus status = ledger.chain().status(id).join();
        if (status instanceof TransactionStatus.Final done) {
            FinalBlock block = ledger.chain()
                    .block(done.receipt().height())
                    .join()
                    .orElseThrow(() -> HttpProblem.notFound("block with " + id));
            return documentOf(new TransactionInBlock(block, done.receipt().index()));
        } else if (status instanceof TransactionStatus.Dropped dropped) {
            return new TransactionDocument(id, Standing.DROPPED, Optional.of(dropped.reason()), Optional.empty());
        } else if (status instanceof TransactionStatus.Pending) {
            return new TransactionDocument(id, Standing.PENDING, Optional.empty(), Optional.empty());
        }
        throw HttpProblem.notFound("transaction " + id);
    }

    private TransactionDocument documentOf(TransactionInBlock transaction) {
        Instant time = transaction.block().timestamp();
        return documents.transaction(transaction.body(), transaction.receipt(), Optional.of(time));
    }

    private AccountDocument account(AuthorizedRequest request) {
        AccountId id = AccountId.fromHex(request.parameters().get("account"));
        Optional<AccountRecord> keys = ledger.state().keys(id).join();
        Optional<String> organisation = ledger.genesis().lists(MembersContract.ID)
                ? ledger.query(new MembersContract.OrganisationOf(id)).join()
                : Optional.empty();
        return new AccountDocument(id, keys, organisation);
    }
}
