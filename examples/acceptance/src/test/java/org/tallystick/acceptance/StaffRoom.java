package org.tallystick.acceptance;

import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Pages;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.contract.access.AccessContract;

/** An application that has the sign-in with its settings, and one kind of order. */
public final class StaffRoom extends Application {
    static final String NAME = "staff-room";
    static final String ROLE = "officer";

    private static final Orders.OrderKind TRIAL = Orders.OrderKind.of("trial", ROLE);

    /** Prepares an order that does no harm. */
    public record PrepareTrial() implements Operation.Write<Orders.Draft> {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    protected List<Option> ownOptions() {
        return StaffSignIn.OPTIONS;
    }

    @Override
    protected List<String> ownSigners() {
        return List.of(StaffSignIn.SIGNER);
    }

    @Override
    protected void define(Definition application) {
        StaffSignIn.fromSettings(application.setup().values()).install(application);
        application.files(Pages.beside(StaffRoom.class.getResource("staff/app.js")));
        application.order(TRIAL);
        Orders.Step harmless = Orders.Step.of(new AccessContract.Renounce("none", ""));
        application.write(PrepareTrial.class, Access.staff(ROLE), (trial, request) -> request.prepare(TRIAL, harmless));
    }
}
