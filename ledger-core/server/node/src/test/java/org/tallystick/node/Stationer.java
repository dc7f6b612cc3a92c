package org.tallystick.node;

import java.util.List;
import org.tallystick.contract.Contract;

/** An application with a contract, a setting and a key. */
public final class Stationer implements NodeApplication {
    Setup setup;
    int pages;

    @Override
    public String name() {
        return "stationer";
    }

    @Override
    public List<Contract<?>> contracts() {
        return List.of(new Timer());
    }

    @Override
    public List<Option> options() {
        return List.of(new Option("book.page-count", "10", "The pages of a book"));
    }

    @Override
    public List<String> signers() {
        return List.of("service");
    }

    @Override
    public void configure(Setup given) {
        setup = given;
        pages = given.values().read("book.page-count", Integer::parseInt);
        given.values().signer("service");
    }
}
