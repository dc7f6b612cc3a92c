package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.demo.CertificateDesk.HeldCertificate;
import tools.jackson.databind.json.JsonMapper;

/** An issued certificate and what the scenario has done to it, which alone determines its expected verdict. Not thread-safe. */
final class TrackedCertificate {
    private final Applicant applicant;
    private final CertificateView view;
    private final Map<String, String> values;
    private final Optional<HeldCertificate> phone;
    private final Instant keyExpires;
    private boolean isRevoked;
    private boolean isKeyStolen;
    private boolean isVouched;

    /** The two forms. */
    enum CodeForm {
        PAPER,
        WALLET
    }

    /**
     * Tracks a newly issued certificate.
     *
     * @param values the expected content, including derived values
     */
    TrackedCertificate(
            Applicant applicant,
            CertificateView view,
            Map<String, String> values,
            Optional<HeldCertificate> phone,
            Instant keyExpires) {
        this.applicant = applicant;
        this.view = view;
        this.values = values;
        this.phone = phone;
        this.keyExpires = keyExpires;
    }

    Applicant applicant() {
        return applicant;
    }

    CertificateView view() {
        return view;
    }

    Map<String, String> values() {
        return values;
    }

    Optional<HeldCertificate> phone() {
        return phone;
    }

    String text(CodeForm form) {
        return form == CodeForm.PAPER ? view.paper() : view.sdJwt();
    }

    /** Returns the status list index, read from the token payload as a wallet would. */
    int index() {
        byte[] payload = Base64.getUrlDecoder().decode(view.sdJwt().split("\\.", 3)[1]);
        return JsonMapper.shared()
                .readTree(payload)
                .at("/status/status_list/idx")
                .intValue();
    }

    /** Wallets do not support vouching, and their status list marks all certificates of an expired key as revoked. */
    boolean isRevokedForWallets(Instant now) {
        return isRevoked || isKeyStolen || !now.isBefore(keyExpires);
    }

    void revoke() {
        isRevoked = true;
    }

    void loseKey() {
        isKeyStolen = true;
    }

    /** The issuer vouches only for otherwise valid certificates. */
    void vouchIfGood(Instant now) {
        isVouched = !isRevoked && now.isBefore(view.line().validUntil());
    }

    /** Whether both formats are valid. */
    boolean isGood(Instant now) {
        return expected(CodeForm.WALLET, now) == Status.VALID;
    }

    /** Returns the verdict expected from an up-to-date verifier. */
    Status expected(CodeForm form, Instant now) {
        if (!now.isBefore(keyExpires)) {
            return Status.EXPIRED;
        } else if (isKeyStolen && !(isVouched && form == CodeForm.PAPER)) {
            return Status.KEY_STOLEN;
        } else if (isRevoked) {
            return Status.REVOKED;
        }
        return now.isBefore(view.line().validUntil()) ? Status.VALID : Status.EXPIRED;
    }
}
