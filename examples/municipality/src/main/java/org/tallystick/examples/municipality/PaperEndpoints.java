package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.PlanarYUVLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import com.google.zxing.qrcode.QRCodeWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.Redeem;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetCard;
import org.tallystick.contracts.entitlement.EntitlementRecords.ShopOf;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.Credential;
import org.tallystick.examples.municipality.Casework.SetCredential;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.examples.municipality.TownService.Medium;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/**
 * Coupons, cards and QR pictures. The officer's browser makes the printed codes. A coupon is an account with the printed key. A
 * card is an account with two keys: the printed one, and one with which the office signs after the right PIN.
 */
final class PaperEndpoints {
    private static final int MAX_WRONG_PINS = 3;
    private static final int MAX_KEYS = 20;
    private static final int POSSIBLE_PINS = 10_000;

    /** The pixels on each side of a picture from a till's camera. */
    private static final int FRAME = 640;

    /** The public key of a printed code in one scheme, and the most that it may pay. */
    record PrintedKey(Owner owner, PublicKey key, Amount limit) {}

    /** The path of an SVG picture with {@code size} modules on each side. */
    record QrPicture(int size, String path) {}

    private final TownService town;

    /** Children whose PIN is being checked. One try at a time, and each is on the ledger before its answer. */
    private final Set<Hash> checking = ConcurrentHashMap.newKeySet();

    PaperEndpoints(TownService town) {
        this.town = town;
    }

    @Endpoint(Caller.OFFICER)
    void issueCoupons(List<PrintedKey> keys) {
        requirePrintable(keys);
        town.callAll(keys.stream()
                .map(coupon -> new IssueCoupon(coupon.owner(), AccountCodec.idOf(coupon.key()), coupon.limit()))
                .toList());
    }

    /** Replaces the card of a child, with a key for each of its schemes, and answers with the PIN. */
    @Endpoint(Caller.OFFICER)
    String issueCard(List<PrintedKey> keys) {
        Child child = requirePrintable(keys);
        List<SetCard> blockPaper = town.blocking(town.rightsOf(List.of(child)), Medium.PAPER);
        town.callAll(
                blockPaper.stream().filter(block -> hasTwoKeys(block.card())).toList()); // coupons stay
        renewPin(child);
        for (PrintedKey printed : keys) {
            AccountId card = cardOf(printed.key());
            if (!hasTwoKeys(card)) {
                addPrintedKey(card, printed.key());
            }
            town.call(new SetCard(printed.owner(), card, printed.limit()));
        }
        return pin(child);
    }

    /** The PIN follows from the edition, so the next edition has another PIN and no wrong tries. */
    private void renewPin(Child child) {
        Hash id = child.pseudonym("pin");
        Credential old = town.books.credential(id);
        town.call(new SetCredential(id, old, new Credential(old.edition() + 1, Optional.empty(), 0)));
    }

    /** From now on both keys must sign. The account is a member of the network only for this one call. */
    private void addPrintedKey(AccountId card, PublicKey printed) {
        PrivateKey second = secondKey(printed);
        List<PublicKey> both = Stream.of(printed, second.publicKey()).sorted().toList();
        AccountsContract.Keys keys = new AccountsContract.Keys(both, both.size(), List.of());
        town.call(new MembersContract.AdmitAccount(Casework.TOWN, card));
        town.ledger
                .account(second)
                .call(new AccountsContract.ChangeKeys(keys))
                .join()
                .resultOrThrow();
        town.call(new MembersContract.RemoveAccount(Casework.TOWN, card));
    }

    /** Blocks the card and all coupons of the child that has this right. */
    @Endpoint(Caller.OFFICER)
    void blockPaper(Owner owner) {
        town.callAll(town.blocking(town.rightsOf(List.of(childOf(owner))), Medium.PAPER));
    }

    /** Checks that the keys are for rights of one child that a till can accept, and returns that child. */
    private Child requirePrintable(List<PrintedKey> keys) {
        require(!keys.isEmpty() && keys.size() <= MAX_KEYS, "TooMany");
        Child child = childOf(keys.get(0).owner());
        for (PrintedKey printed : keys) {
            require(
                    town.offer(printed.owner().scheme()).form().atTill()
                            && childOf(printed.owner()).equals(child),
                    "NoRight");
            require(
                    printed.limit()
                                    .compareTo(
                                            town.right(printed.owner()).budget().granted())
                            <= 0,
                    "LimitReached");
        }
        return child;
    }

    private boolean hasTwoKeys(AccountId card) {
        return town.ledger
                .state()
                .keys(card)
                .join()
                .filter(keys -> keys.threshold() == 2)
                .isPresent();
    }

    private Child childOf(Owner owner) {
        return town.dossiers
                .relative(owner)
                .orElseThrow(() -> new OperationRejectedException("NoRight"))
                .child();
    }

    /** The key with which the office signs for a card. */
    private PrivateKey secondKey(PublicKey printed) {
        return PrivateKey.fromSeed(town.secret("card " + printed).toArray());
    }

    /** The account of a card. It began with the office's key, so the printed key alone never controlled it. */
    AccountId cardOf(PublicKey printed) {
        return AccountCodec.idOf(secondKey(printed).publicKey());
    }

    private String pin(Child child) {
        Hash secret = town.secret("pin " + child.salt() + " "
                + town.books.credential(child.pseudonym("pin")).edition());
        return String.format(Locale.ROOT, "%04d", Math.floorMod(secret.word(0), POSSIBLE_PINS));
    }

    /** The office's signature under a pass for the calling shop. */
    @Endpoint(Caller.SHOP)
    TransactionSignature checkPin(AccountId caller, PublicKey key, Pass pass, String pin) {
        AccountId card = cardOf(key);
        Owner owner = town.ownerOf(new Member(pass.scheme(), card))
                .orElseThrow(() -> new OperationRejectedException("UnknownCode"));
        require(town.cardsOf(owner, Medium.PAPER).contains(card), "CardBlocked");
        require(!town.hasEnded(town.plan(pass.scheme())), "Ended");
        require(
                pass.submitter().equals(Optional.of(caller))
                        && town.ask(new ShopOf(pass.scheme(), caller)).admission() == Admission.ADMITTED,
                "NotAdmitted");
        requirePin(childOf(owner), pin);
        return town.ledger
                .state()
                .codec(Redeem.class)
                .sign(town.ledger.chainId(), pass, card, secondKey(key))
                .signatures()
                .get(0);
    }

    /** Counts the wrong tries in a row on the ledger. */
    private void requirePin(Child child, String typed) {
        Hash id = child.pseudonym("pin");
        require(checking.add(id), "Overtaken");
        try {
            Credential old = town.books.credential(id);
            require(old.wrongPins() < MAX_WRONG_PINS, "PinBlocked");
            int wrong = pin(child).equals(typed) ? 0 : old.wrongPins() + 1;
            if (wrong != old.wrongPins()) {
                town.call(new SetCredential(id, old, new Credential(old.edition(), Optional.empty(), wrong)));
            }
            require(wrong == 0, wrong == MAX_WRONG_PINS ? "PinBlocked" : "WrongPin");
        } finally {
            checking.remove(id);
        }
    }

    @Endpoint({Caller.HOLDER, Caller.OFFICER})
    QrPicture drawQr(String text) throws WriterException {
        require(text.matches("[ -~]{1,1000}"), "BadText");
        BitMatrix modules = new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < modules.getHeight(); y++) {
            for (int x = 0; x < modules.getWidth(); x++) {
                path.append(modules.get(x, y) ? "M" + x + " " + y + "h1v1h-1z" : "");
            }
        }
        return new QrPicture(modules.getWidth(), path.toString());
    }

    /** For browsers that cannot read a QR code themselves: 640 by 640 grey values, with gzip. */
    @Endpoint(Caller.SHOP)
    Optional<String> readQr(byte[] frame) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(frame))) {
            byte[] grey = Arrays.copyOf(in.readNBytes(FRAME * FRAME), FRAME * FRAME);
            BinaryBitmap picture = new BinaryBitmap(
                    new HybridBinarizer(new PlanarYUVLuminanceSource(grey, FRAME, FRAME, 0, 0, FRAME, FRAME, false)));
            return Stream.of(new QRCodeMultiReader().decodeMultiple(picture, Map.of(DecodeHintType.TRY_HARDER, true)))
                    .findFirst()
                    .map(found -> found.getText());
        } catch (IOException | ReaderException e) {
            return Optional.empty();
        }
    }
}
