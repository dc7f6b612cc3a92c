package org.tallystick.examples.municipality.books;

/** Thrown when the financial system is unavailable. It has no cause and quotes no input, so that secrets cannot be logged. */
public final class FinanceLinkException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The kind of failure, with a remedy for operators. The web UI has its own texts. */
    public enum Kind {
        FOLDER_MISSING("its folder lacks outgoing or incoming. Mount the folder, or create both directories"),
        FOLDER_FAILS("its folder cannot be read or written. Check the permissions and free space"),
        FOLDER_IN_USE("another node delivers to its folder. Stop one of the two"),
        UNREACHABLE("it cannot be reached, or has dropped the connection. Check that it runs"),
        TOO_SLOW("the request timed out. Check its load"),
        UNTRUSTED("TLS fails. Check its certificate, and application.books.certificate-file"),
        NO_SECRET("application.books.secret-file cannot be read, is open to every user, or has no line of 16 to"
                + " 4,096 visible characters. Check it, and its mode, such as 600"),
        UNAUTHORISED("it does not accept the secret. Check application.books.secret-file"),
        REDIRECTED("it redirects, which is never followed. Put the final address into application.books.url"),
        ERROR_STATUS("it returns an error. Check its log"),
        BAD_ANSWER("its response is too large or malformed. Check application.books.url"),
        NOT_READY("the next entry cannot be built. Check that the nodes with its dossiers are running");

        private final String remedy;

        Kind(String remedy) {
            this.remedy = remedy;
        }
    }

    private final Kind kind;
    private final int status;

    FinanceLinkException(Kind kind) {
        this(kind, 0);
    }

    FinanceLinkException(Kind kind, int status) {
        super(kind.remedy + (status == 0 ? "" : " (status " + status + ")"));
        this.kind = kind;
        this.status = status;
    }

    Kind kind() {
        return kind;
    }

    /** Returns the HTTP status, or 0 if there is none. */
    int status() {
        return status;
    }
}
