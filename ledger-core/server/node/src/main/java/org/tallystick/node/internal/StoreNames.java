package org.tallystick.node.internal;

/** The names of the store's files in a directory, for both tenants and single nodes. */
public final class StoreNames {
    /** The store's subdirectory. */
    public static final String DIRECTORY = "store";

    /** Marker file that records that a store has existed. */
    public static final String MARKER = "store.witness";

    private StoreNames() {}
}
