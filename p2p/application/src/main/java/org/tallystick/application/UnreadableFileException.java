package org.tallystick.application;

/** An uploaded file was refused as a whole. It names the reason and the place, and never quotes the file's data. */
public final class UnreadableFileException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Why a file was refused. A page has one sentence for each. */
    public enum Problem {
        /** The file has no content. */
        EMPTY,
        /** The file exceeds a bound, packed or unpacked. */
        TOO_LARGE,
        /** The archive or workbook is cut off or damaged, or needs a password. */
        DAMAGED,
        /** The file is not well-formed XML, or declares a document type. */
        BAD_XML,
        /** The file holds no statement, notification or report of the kind that was asked for. */
        OTHER_MESSAGE,
        /** An element that the message must have is absent. */
        MISSING_ELEMENT,
        /** An amount, date or code has an impossible value. */
        BAD_VALUE,
        /** A quotation mark in a CSV file is never closed. */
        OPEN_QUOTE,
        /** An xls file, or a workbook with a password: save it as xlsx without a password. */
        OLD_OR_PROTECTED_EXCEL,
        /** An OpenDocument file: save it as xlsx or CSV. */
        OPEN_DOCUMENT,
        /** A PDF file: ask for an export of the data. */
        PDF,
        /** The file is neither text in columns nor a workbook. */
        NOT_A_LIST
    }

    private final Problem problem;
    private final String place;

    /** The place may be empty if the problem concerns the whole file. */
    public UnreadableFileException(Problem problem, String place) {
        super(place.isEmpty() ? problem.name() : problem + " at " + place);
        this.problem = problem;
        this.place = place;
    }

    /** The reason for the refusal. */
    public Problem problem() {
        return problem;
    }

    /** Such as {@code march.xml:12 Ntry/Amt}: the member of an archive, the line and the element, as far as known. */
    public String place() {
        return place;
    }
}
