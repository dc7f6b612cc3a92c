package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.TransactionStatus;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.access.TransactionFilter;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.Documents.AccountDocument;
import org.tallystick.gateway.internal.response.Documents.AccountSeen;
import org.tallystick.gateway.internal.response.Documents.BlockDocument;
import org.tallystick.gateway.internal.response.Documents.BlockList;
import org.tallystick.gateway.internal.response.Documents.Standing;
import org.tallystick.gateway.internal.response.Documents.TransactionDocument;
import org.tallystick.gateway.internal.response.Documents.TransactionList;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Hash;

/** Blocks, transactions and accounts. A reader gets only the transactions that its {@link TransactionFilter} allows. */
public final class ChainRoutes {
    private static final long DEFAULT_PAGE_SIZE = 20;
    private static final long MAX_PAGE_SIZE = 100;
    /** The maximum number of blocks that one request scans. */
    private static final int MAX_BLOCKS_READ = 100;

    private static final int HASH_DIGITS = 2 * Hash.SIZE;

    private final Ledger ledger;
    private final ReaderAuthorizer authorizer;
    private final DocumentMapper documents;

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
                        .summary("The final transactions that match all filters, the newest first")
                        .query("account", "contract", "call", "status", "after", "limit")
                        .describeParameter("account", "The id of the sender")
                        .describeParameter("contract", "A contract that is called, also in a batch or by a contract")
                        .describeParameter("call", "The name of a call, such as Transfer")
                        .describeParameter("status", "SUCCEEDED, REPEATED, REVERTED or FAILED")
                        .respondJson(TransactionList.class, this::transactions),
                chain("/v1/transactions/{id}")
                        .id("getTransaction")
                        .summary("A transaction and its outcome")
                        .respondJson(TransactionDocument.class, this::transaction),
                chain("/v1/accounts/{account}")
                        .id("getAccount")
                        .summary("The keys of an account, unless it has only its first, and its organisation")
                        .access(RouteAccess.ALL)
                        .respondJson(AccountDocument.class, this::account),
                chain("/v1/accounts/{account}/seen")
                        .id("getAccountSeen")
                        .summary("Whether the ledger has seen an account; detects a mistyped id")
                        .access(RouteAccess.ALL)
                        .respondJson(AccountSeen.class, this::accountSeen));
    }

    private static Route.RouteBuilder chain(String path) {
        return Route.get(path).access(RouteAccess.CHAIN).on(RouteWorker.BLOCKS);
    }

    private BlockList blocks(AuthorizedRequest request) {
        long before = request.parameters().number("before", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE);
        long newest = Math.min(ledger.head().height(), before - 1);
        TransactionFilter filter = authorizer.transactionFilter(request);
        return new BlockList(blocksDownFrom(newest)
                .limit(pageSize(request))
                .map(block -> documents.blockLine(block, filter.isUnrestricted()))
                .toList());
    }

    private BlockDocument block(AuthorizedRequest request) {
        FinalBlock block = findBlock(request.parameters().get("block"));
        int first = request.parameters()
                .number("index", 0, Integer.MAX_VALUE)
                .orElse(0L)
                .intValue();
        TransactionFilter filter = authorizer.transactionFilter(request);
        TransactionPage page = new TransactionPage(documents, filter, (body, receipt) -> true, pageSize(request));
        for (int index = first; index < block.receipts().size() && !page.isFull(); index++) {
            page.offer(block, index);
        }
        return new BlockDocument(documents.blockLine(block, filter.isUnrestricted()), page.shown(), page.hidden());
    }

    private FinalBlock findBlock(String heightOrHash) {
        CompletableFuture<Optional<FinalBlock>> block = heightOrHash.length() == HASH_DIGITS
                ? ledger.chain().block(Hash.fromHex(heightOrHash))
                : ledger.chain().block(Long.parseLong(heightOrHash));
        return block.join().orElseThrow(() -> HttpProblem.notFound("block " + heightOrHash));
    }

    /** Walks down the chain. A position is the point before which the list continues. */
    private TransactionList transactions(AuthorizedRequest request) {
        TransactionCriteria criteria = new TransactionCriteria(request.parameters(), ledger);
        TransactionFilter filter = authorizer.transactionFilter(request);
        TransactionPage page = new TransactionPage(documents, filter, criteria::matches, pageSize(request));
        // A cursor that skips blocks would tell a reader where the sender's hidden transactions are.
        Optional<AccountId> indexedSender = criteria.sender().filter(sender -> filter.isUnrestricted());
        ChainPosition position = startOfList(request);
        for (int blocksRead = 0; ; blocksRead++) {
            long highest = position.seenHeight();
            long height = indexedSender
                    .map(sender -> ledger.chain().seekSender(sender, highest).join())
                    .orElse(highest);
            if (height == 0) { // the genesis has no transactions
                return new TransactionList(page.shown(), page.hidden(), Optional.empty(), Optional.empty());
            } else if (page.isFull() || blocksRead == MAX_BLOCKS_READ) {
                return new TransactionList(
                        page.shown(), page.hidden(), Optional.of(position.toString()), Optional.empty());
            }
            Optional<FinalBlock> block = ledger.chain().block(height).join();
            if (block.isEmpty()) {
                long firstRetained = Math.max(height + 1, ledger.chain().firstRetained());
                return new TransactionList(page.shown(), page.hidden(), Optional.empty(), Optional.of(firstRetained));
            }
            position = offerBefore(position, block.get(), page);
        }
    }

    private ChainPosition startOfList(AuthorizedRequest request) {
        Optional<String> after = request.parameters().find("after");
        if (after.isEmpty()) {
            return ChainPosition.after(ledger.head());
        }
        ChainPosition position = parseCursor(after.get());
        position.requireOn(ledger);
        return position;
    }

    private static ChainPosition parseCursor(String text) {
        try {
            ChainPosition position = ChainPosition.parse(text);
            if (position.seen().isPresent() && position.seenHeight() >= 0) {
                return position;
            }
        } catch (IllegalArgumentException e) {
            // reported below, like a position that is no cursor
        }
        throw HttpProblem.malformed("after must be the value of next from the previous page");
    }

    /** Offers a block's transactions before a position, from last to first, and returns the position that it has reached. */
    private static ChainPosition offerBefore(ChainPosition position, FinalBlock block, TransactionPage page) {
        int count = block.receipts().size();
        int index = position.height() == block.height() ? Math.min(position.index(), count) : count;
        while (index > 0 && !page.isFull()) {
            page.offer(block, --index);
        }
        Hash seen = index == 0 ? block.block().header().parent() : block.hash();
        return new ChainPosition(block.height(), index, Optional.of(seen));
    }

    /** Reads blocks lazily. Skips pruned blocks. */
    private Stream<FinalBlock> blocksDownFrom(long newest) {
        return LongStream.iterate(newest, height -> height >= 0, height -> height - 1)
                .limit(MAX_BLOCKS_READ)
                .boxed()
                .flatMap(height -> ledger.chain().block(height).join().stream());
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
            return documents.transaction(block, done.receipt().index());
        } else if (status instanceof TransactionStatus.Dropped dropped) {
            return new TransactionDocument(id, Standing.DROPPED, Optional.of(dropped.reason()), Optional.empty());
        } else if (status instanceof TransactionStatus.Pending) {
            return new TransactionDocument(id, Standing.PENDING, Optional.empty(), Optional.empty());
        }
        throw HttpProblem.notFound("transaction " + id);
    }

    private AccountSeen accountSeen(AuthorizedRequest request) {
        AccountId id = AccountId.fromHex(request.parameters().get("account"));
        return new AccountSeen(ledger.state().hasSeen(id).join());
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
