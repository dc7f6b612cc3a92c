/** Modules for Jackson 2 and 3 with the JSON forms of the HTTP gateway. The application brings its version of Jackson. */
module org.tallystick.jackson {
    requires transitive org.tallystick.core;
    requires static com.fasterxml.jackson.databind;
    requires static tools.jackson.databind;

    exports org.tallystick.jackson;
}
