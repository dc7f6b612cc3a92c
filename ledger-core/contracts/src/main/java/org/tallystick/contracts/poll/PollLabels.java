package org.tallystick.contracts.poll;

/** The sentences and words of {@link Poll}. */
final class PollLabels {
    static final String ENGLISH = """
            Propose = Propose the poll {terms.name}, from {terms.opens} until {terms.closes}.
            """;

    static final String DUTCH = """
            Propose = Stel de peiling {terms.name} voor, van {terms.opens} tot {terms.closes}.
            """;

    private PollLabels() {}
}
