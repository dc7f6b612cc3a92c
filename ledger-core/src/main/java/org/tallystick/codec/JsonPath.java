package org.tallystick.codec;

/**
 * The path of a value in a JSON text, for error messages. Rendered lazily, since a string for each of a million values would
 * take far more memory than the text.
 *
 * @param parent the path of the enclosing object or list; null for the root
 * @param step the name of a member, or the index of an item
 */
record JsonPath(JsonPath parent, Object step) {
    static final JsonPath ROOT = new JsonPath(null, "$");

    /** The path of a member of this object. */
    JsonPath member(String name) {
        return new JsonPath(this, name);
    }

    /** The path of an item of this list. */
    JsonPath item(int index) {
        return new JsonPath(this, index);
    }

    @Override
    public String toString() {
        if (parent == null) {
            return step.toString();
        }
        if (step instanceof Integer) {
            return parent + "[" + step + "]";
        }
        String name = step.toString();
        return parent + "." + (name.matches("[!-~]*") ? JsonNode.shorten(name) : JsonNode.quote(name));
    }
}
