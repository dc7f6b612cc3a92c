package org.tallystick.examples.municipality;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Makes a method an operation under its name. Parameters come from the request's JSON by name; {@code caller} is who signed in. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface Endpoint {
    /** Who may call it. */
    Caller[] value();

    enum Caller {
        ANYONE,
        OFFICER,
        AUDITOR,
        HOLDER,
        /** A shop that has been admitted to a scheme at some time. */
        SHOP
    }
}
