package org.tallystick.spring;

import java.util.List;
import org.tallystick.node.NodeApplication;

/** An application with a setting and a key. */
public final class Belfry implements NodeApplication {
    String tune;

    @Override
    public String name() {
        return "belfry";
    }

    @Override
    public List<Option> options() {
        return List.of(new Option("noon-tune", "", "What is played at noon"));
    }

    @Override
    public List<String> signers() {
        return List.of("ringer");
    }

    @Override
    public void configure(Setup setup) {
        tune = setup.values().text("noon-tune");
    }
}
