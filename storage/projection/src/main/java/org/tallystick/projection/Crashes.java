package org.tallystick.projection;

/** What a writer must know and do about a database that a crash can damage. Safe for use by several threads. */
interface Crashes {
    /** Of a database that keeps its transactions whole. */
    Crashes NONE = new Crashes() {
        @Override
        public long count() {
            return 0;
        }

        @Override
        public void checkpoint() {}
    };

    /** How often a crash may have damaged the database. */
    long count();

    /** Tries to leave the database in a state that a crash does not damage. Call it often, between transactions. Does not fail. */
    void checkpoint();
}
