package org.tallystick.internal.codec;

/**
 * The path of a value in a JSON text, for messages. Put together only when one is written, as a path for each of a million
 * values would take far more room than the text.
 *
 * @param above the place of the object or list that it is in; null for the outermost
 * @param step the name of a member, or the index of an item
 */
public record JsonPath(JsonPath above, Object step) {
    static final JsonPath ROOT = new JsonPath(null, "$");

    /** Of a member of the object that is here. */
    JsonPath member(String name) {
        return new JsonPath(this, name);
    }

    /** Of an item of the list that is here. */
    JsonPath item(int index) {
        return new JsonPath(this, index);
    }

    @Override
    public String toString() {
        if (above == null) {
            return step.toString();
        }
        if (step instanceof Integer) {
            return above + "[" + step + "]";
        }
        String name = step.toString();
        return above + "." + (name.matches("[!-~]*") ? JsonNode.shorten(name) : JsonNode.quote(name));
    }
}
