package org.tallystick.examples.municipality.books;

/** The financial system cannot be used now. It has no cause and quotes nothing, so that no secret reaches a log. */
public final class LinkFault extends Exception {
    private static final long serialVersionUID = 1L;

    /** What is wrong, with the remedy for an operator. The pages have their own words. */
    public enum Kind {
        FOLDER_MISSING("its folder lacks outgoing or incoming. Mount the folder, or make these two"),
        FOLDER_FAILS("its folder cannot be read or written. Check the rights and the free space"),
        FOLDER_IN_USE("another node delivers to its folder. Stop one of the two"),
        UNREACHABLE("it cannot be reached, or has dropped the connection. Check that it runs"),
        TOO_SLOW("it does not answer in time. Check its load"),
        UNTRUSTED("TLS fails. Check its certificate, and application.books.certificate-file"),
        NO_SECRET("application.books.secret-file cannot be read, is open to every user, or has no line of 16 to"
                + " 4,096 visible characters. Check it, and its mode, such as 600"),
        UNAUTHORISED("it does not accept the secret. Check application.books.secret-file"),
        REDIRECTED("it redirects, which is never followed. Put the final address into application.books.url"),
        ERROR_STATUS("it answers with an error. Read its log"),
        BAD_ANSWER("its answer is too large, or not the one that is specified. Check application.books.url"),
        NOT_READY("the next entry cannot be put together. Check that the nodes with its dossiers run");

        private final String remedy;

        Kind(String remedy) {
            this.remedy = remedy;
        }
    }

    private final Kind kind;
    private final int status;

    LinkFault(Kind kind) {
        this(kind, 0);
    }

    LinkFault(Kind kind, int status) {
        super(kind.remedy + (status == 0 ? "" : " (status " + status + ")"));
        this.kind = kind;
        this.status = status;
    }

    Kind kind() {
        return kind;
    }

    /** The status of HTTP; 0 without one. */
    int status() {
        return status;
    }
}
